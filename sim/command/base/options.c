#include "sim/base/arena.h"
#include "sim/base/text.h"
#include "sim/command/base/command.h"
#include "sim/command/base/paths.h"
#include "sim/format/output.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum exit_status exit_worse(enum exit_status a, enum exit_status b) {
    static const int rank[] = {
        [EXIT_HELD] = 0, [EXIT_INCONCLUSIVE] = 1, [EXIT_BROKE] = 2, [EXIT_INPUT] = 3, [EXIT_OWN_FAULT] = 4};
    return rank[a] >= rank[b] ? a : b;
}

enum exit_status usage_error(const char *command, const char *format, ...) {
    fprintf(stderr, "spacelike %s: ", command);
    va_list arguments;
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fprintf(stderr, "\nFor help: spacelike %s --help\n", command);
    return EXIT_INPUT;
}

static int unknown_option(const char *command, const char *option, const struct option_spec *specs) {
    const char *names[64];
    size_t count = 0;
    for (; count < 63 && specs->name != NULL; specs++) {
        names[count++] = specs->name;
        if (specs->alias != NULL) {
            names[count++] = specs->alias;
        }
    }
    const char *near = text_suggest(option, names, count);
    if (near != NULL) {
        usage_error(command, "there is no option %s; did you mean %s?", option, near);
    } else {
        usage_error(command, "there is no option %s", option);
    }
    return -1;
}

/* Lives as long as the process. */
static struct arena metric_names;

static const char *released_metric(const char *name) {
    if (metric_names.base == NULL) {
        arena_init(&metric_names, "names of metrics", 1 << 20);
    }
    return metric_released_name(name, &metric_names);
}

static bool is_called(const struct option_spec *spec, const char *name) {
    return strcmp(spec->name, name) == 0 || (spec->alias != NULL && strcmp(spec->alias, name) == 0);
}

bool option_can_write(const char *command, const struct option_spec *spec, const char *path) {
    struct text error = {0};
    bool is_good =
        spec->output == OPTION_READS ||
        (spec->output == OPTION_WRITES_FILE ? output_check_file(path, &error) : output_check_folder(path, &error));
    if (!is_good) {
        fprintf(stderr, "spacelike %s: %s: %s", command, spec->name, error.bytes);
    }
    text_free(&error);
    return is_good;
}

/* Stores the option at argv[*at], and advances past its value. */
static int take_option(int argc, char **argv, int *at, const struct option_spec *specs) {
    char name[64];
    const char *equals = strchr(argv[*at], '=');
    size_t length = equals != NULL ? (size_t)(equals - argv[*at]) : strlen(argv[*at]);
    snprintf(name, sizeof name, "%.*s", (int)length, argv[*at]);
    const struct option_spec *spec = specs;
    while (spec->name != NULL && !is_called(spec, name)) {
        spec++;
    }
    if (spec->name == NULL) {
        return unknown_option(argv[0], name, specs);
    }
    if (!spec->takes_value) {
        if (equals != NULL) {
            usage_error(argv[0], "%s takes no value", name);
            return -1;
        }
        *spec->flag = true;
        return 0;
    }
    const char *value = equals != NULL ? equals + 1 : *at + 1 < argc ? argv[++*at] : NULL;
    if (value == NULL) {
        usage_error(argv[0], "%s needs a value", name);
        return -1;
    }
    if (!option_can_write(argv[0], spec, value)) {
        return -1;
    }
    value = spec->is_metric ? released_metric(value) : value;
    if (spec->values != NULL) {
        spec->values[(*spec->value_count)++] = value;
    } else {
        *spec->value = value;
    }
    return 0;
}

int options_parse(int argc, char **argv, const struct option_spec *specs) {
    int operands = 0;
    bool only_operands = false;
    for (int i = 1; i < argc; i++) {
        if (!only_operands && strcmp(argv[i], "--") == 0) {
            only_operands = true;
        } else if (!only_operands && argv[i][0] == '-' && argv[i][1] != '\0') {
            if (take_option(argc, argv, &i, specs) != 0) {
                return -1;
            }
        } else if (paths_check_name(argv[0], argv[i]) != EXIT_HELD) {
            return -1;
        } else {
            argv[++operands] = shipped_path(argv[i]);
        }
    }
    return operands;
}

static bool read_u64(const char *text, uint64_t *value) {
    char *end;
    errno = 0;
    *value = strtoull(text, &end, 10);
    return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0;
}

bool options_read_u64(const char *command, const char *option, const char *text, uint64_t *value) {
    if (!read_u64(text, value)) {
        usage_error(command, "%s %s: expected a whole number from 0 to 18446744073709551615", option, text);
        return false;
    }
    return true;
}

bool options_read_range(const char *command, const char *option, const char *text, uint64_t *first, uint64_t *last) {
    const char *dash = strchr(text, '-');
    char low[24];
    snprintf(low, sizeof low, "%.*s", (int)(dash != NULL && dash - text < 23 ? dash - text : 23), text);
    if (!read_u64(low, first) || !read_u64(dash != NULL ? dash + 1 : text, last)) {
        usage_error(command, "%s %s: expected a whole number such as 3, or a range such as 1-100", option, text);
        return false;
    }
    if (*first > *last) {
        usage_error(command, "%s %s: expected a first number that is not greater than the last", option, text);
        return false;
    }
    return true;
}

const char *build_description(void) {
    return SPACELIKE_BUILD " "
#if defined(__clang__)
                           "clang " __clang_version__
#else
                           "gcc " __VERSION__
#endif
                           " "
#if defined(__x86_64__)
                           "x86-64";
#elif defined(__aarch64__)
                           "aarch64";
#elif defined(__s390x__)
                           "s390x";
#elif defined(__wasm__)
                           "WebAssembly";
#else
                           "other";
#endif
}

void shell_word(struct text *out, const char *word) {
    if (word[0] != '\0' && word[strcspn(word, " \t\n\r\"'$&|;<>()*?[]{}\\`!#~")] == '\0') {
        text_add(out, "%s", word);
        return;
    }
    text_add(out, "'");
    for (; *word != '\0'; word++) {
        text_add(out, *word == '\'' ? "'\\''" : "%c", *word);
    }
    text_add(out, "'");
}

/* ---- Metrics ---- */

static bool is_of_a_model(const char *name) {
    const struct model_list *list = built_in_models();
    for (uint32_t i = 0; i < list->count; i++) {
        if (metric_is_of_model(name, list->models[i])) {
            return true;
        }
    }
    return false;
}

enum exit_status options_check_metrics(const char *command, const char *const *metrics, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        const char *slash = strrchr(metrics[i], '/');
        const char *name = slash != NULL ? slash + 1 : metrics[i];
        if (!metric_is_known(name) && !is_of_a_model(name)) {
            size_t known;
            const char **names = metric_list(&known), *near = text_suggest(name, names, known);
            enum exit_status status =
                usage_error(command, "there is no metric \"%s\"%s%s%s", name, near != NULL ? "; did you mean \"" : "",
                            near != NULL ? near : "", near != NULL ? "\"?" : "");
            free(names);
            return status;
        }
    }
    return EXIT_HELD;
}
