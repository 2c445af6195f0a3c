#include "sim/command/base/command.h"

#include "sim/base/memory.h"
#include "sim/base/visible.h"
#include "sim/command/base/additions.h"
#include "sim/report/summary/summary.h"

#include <stdarg.h>
#include <stdlib.h>

enum exit_status exit_worse(enum exit_status a, enum exit_status b) {
    static const int rank[] = {
        [EXIT_HELD] = 0, [EXIT_INCONCLUSIVE] = 1, [EXIT_BROKE] = 2, [EXIT_INPUT] = 3, [EXIT_OWN_FAULT] = 4};
    return rank[a] >= rank[b] ? a : b;
}

/* Returns the row at `*index`. If there are fewer rows, subtracts their number and returns NULL. */
static const struct option_row *row_at(const struct option_row *rows, size_t *index) {
    for (const struct option_row *row = rows; row != NULL && row->name != NULL; row++) {
        if (*index == 0) {
            return row;
        }
        --*index;
    }
    return NULL;
}

const struct option_row *command_option(const struct command *command, size_t index) {
    const struct option_row *row = row_at(command->options, &index);
    for (const struct run_addition *const *it = command->additions; row == NULL && it != NULL && *it != NULL; it++) {
        row = row_at((*it)->options, &index);
    }
    return row;
}

void print_model_names(void) {
    const struct model_list *models = built_in_models();
    for (size_t i = 0; i < models->count; i++) {
        printf("%s%s", i > 0 ? " " : "", models->models[i]->name);
    }
}

enum exit_status usage_error(const char *command, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    const size_t size = (size_t)vsnprintf(NULL, 0, format, arguments) + 1;
    va_end(arguments);
    char *message = memory_new(size, 1);
    va_start(arguments, format);
    vsnprintf(message, size, format, arguments);
    va_end(arguments);
    message[size - 1 - (size > 1 && message[size - 2] == '\n')] = '\0';
    struct text line = {0};
    text_add_visible(&line, message); /* it quotes what the user typed, and has one line */
    fprintf(stderr, "spacelike %s: %s\nFor help: spacelike %s --help\n", command, line.bytes, command);
    text_free(&line);
    free(message);
    return EXIT_INPUT;
}

static const char *build_settings(void) {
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

const char *build_description(void) {
    static char words[256];
    if (text_is_same(build_commit_tag(), "unknown")) {
        return build_settings();
    }
    snprintf(words, sizeof words, "commit %s, %s", build_commit_tag(), build_settings());
    return words;
}

void command_add(struct text *out, const char *command, const char *path) {
    text_add(out, "%sspacelike %s ", program_folder(), command);
    shell_path(out, path);
}

void command_print(FILE *to, const char *before, const char *command, const char *path) {
    struct text line = {0};
    command_add(&line, command, path);
    fprintf(to, "%s%s%s\n", before, line.bytes, summary_plugins());
    text_free(&line);
}

enum exit_status extension_error(const char *command, const char *what, const char *name) {
    fprintf(stderr, "spacelike %s: " EXTENSIONS_ERROR "\n", command, what, name);
    return EXIT_INPUT;
}
