#include "sim/ext/programs/command/new_comparison.h"

#include "models/templates/templates.h"
#include "sim/ext/programs/command/paired_scenario.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/programs/process/commands/tool.h"
#include "sim/format/output.h"
#include "sim/run/words/phrase.h"

#include <assert.h>
#include <inttypes.h>

/* ---- Reading ---- */

static const struct real_product *find_product(const struct scenario *scenario) {
    cJSON *root = cJSON_Parse(scenario->resolved);
    const struct real_product *product = NULL;
    for (const cJSON *it = json_get(root, "systems")->child; it != NULL && product == NULL; it = it->next) {
        product = real_product_of(it);
    }
    cJSON_Delete(root);
    return product;
}

static void refuse_product(const char *path, struct text *error) {
    text_add(error, "%s: found no product whose real server can take the place of its model; expected \"like\":", path);
    for (const struct real_product *it = real_products; it->name != NULL; it++) {
        text_add(error, "%s \"%s\"", it > real_products ? " or" : "", it->name);
    }
    text_add(error, "\nThese servers have a starter with a scenario of its own, from %sspacelike new program NAME:",
             program_folder());
    for (const struct server_starter *it = server_starters; it->name != NULL; it++) {
        text_add(error, " %s%s", it->name, it[1].name != NULL ? "," : "\n");
    }
}

/* The scenario, or its first design that has such a product. NULL: `error` says why there is none. */
static struct scenario *read_given(const char *path, struct text *error) {
    struct scenario_options options = {.models = built_in_models()};
    struct scenario *scenario = scenario_read(path, &options, error);
    while (scenario != NULL && find_product(scenario) == NULL) {
        struct scenario *next = NULL;
        if (scenario->designs.chosen + 1 < scenario->designs.count) {
            options.design = scenario->designs.names[scenario->designs.chosen + 1];
            next = scenario_read(path, &options, error);
        } else {
            refuse_product(path, error);
        }
        scenario_free(scenario);
        scenario = next;
    }
    return scenario;
}

/* ---- Packages ---- */

/* A file of that name in the current folder does not count. */
static bool has_library(const char *python, const struct real_product *product) {
    return tool_run((const char *const[]){python, "-c",
                                          phrase_of("import sys; del sys.path[0]; import %s", product->library).text,
                                          NULL},
                    NULL, NULL);
}

/* Debian's libraries are for its own Python, which need not be the first on the path. */
static const char *choose_python(const struct real_product *product) {
    static const char debian[] = "/usr/bin/python3";
    return commands_can_run(debian) && (has_library(debian, product) || !has_library("python3", product)) ? debian
                                                                                                          : "python3";
}

static void print_missing(const struct real_product *product, const char *python) {
    struct text missing = {0};
    for (const struct real_package *it = product->packages; it->name != NULL; it++) {
        if (!tool_run((const char *const[]){"/bin/sh", "-c", it->test, NULL}, NULL, NULL)) {
            text_add(&missing, " %s", it->name);
        }
    }
    if (!has_library(python, product)) {
        text_add(&missing, " python3-%s", product->library);
    }
    if (missing.length > 0) {
        printf("Install what is missing. On Debian:\n\n  sudo apt install%s\n\n", missing.bytes);
    }
    text_free(&missing);
}

/* ---- Writing ---- */

static struct output_file copy_file(const struct starter_file *files, const char *name) {
    struct output_file copy = {.name = name};
    while (strcmp(files->name, name) != 0) {
        files++;
        assert(files->name != NULL);
    }
    text_add(&copy.content, "%s", files->text);
    return copy;
}

static struct output_file json_file(const char *name, const cJSON *root) {
    struct output_file file = {.name = name};
    json_print(root, &file.content);
    text_add(&file.content, "\n");
    return file;
}

static bool write_folder(const char *folder, const struct real_product *product, const struct paired_scenario *pair,
                         const char *python, struct text *error) {
    const struct server_starter *starter = server_starters;
    while (strcmp(starter->name, product->name) != 0) {
        starter++;
    }
    cJSON *list = cJSON_CreateObject(),
          *entry = cJSON_AddObjectToObject(list, json_get(pair->root, "systems")->child->string);
    cJSON_AddStringToObject(entry, "command", phrase_of("sh node.sh %s %s server.sh", python, product->relay).text);
    cJSON_AddStringToObject(entry, "leader", product->leader);
    cJSON_AddItemToObject(entry, "env", cJSON_Duplicate(pair->env, true));
    struct output_file files[] = {json_file("scenario.json", pair->root), json_file("programs.json", list),
                                  copy_file(starter->files, "server.sh"), copy_file(starter->files, "adapter.py"),
                                  copy_file(relay_files, "node.sh"),      copy_file(relay_files, product->relay)};
    const size_t count = sizeof files / sizeof files[0];
    bool is_written = true;
    for (size_t i = 0; i < count && is_written; i++) {
        struct text path = {0};
        text_add(&path, "%s/%s", folder, files[i].name);
        is_written = output_check_unchanged(path.bytes, &files[i].content, "use --out DIR for another folder", error);
        text_free(&path);
    }
    is_written = is_written && output_write(folder, files, count, error);
    for (size_t i = 0; i < count; i++) {
        text_free(&files[i].content);
    }
    cJSON_Delete(list);
    return is_written;
}

static void print_lines(const char *heading, const struct text *lines) {
    if (lines->length == 0) {
        return;
    }
    printf("%s\n", heading);
    for (const char *at = lines->bytes; *at != '\0'; at += strcspn(at, "\n") + 1) {
        printf("  %.*s\n", (int)strcspn(at, "\n"), at);
    }
    printf("\n");
}

static void print_command(const char *folder, const char *system, const struct paired_scenario *pair) {
    struct text word = {0};
    shell_word(&word, folder);
    printf("Compare them. With these seeds, the model's first leader is %s/%u:\n\n"
           "  %sspacelike compare %s/scenario.json --program %s/programs.json --seeds %" PRIu64 "-%" PRIu64 "\n",
           system, pair->leader + 1, program_folder(), word.bytes, word.bytes, pair->first_seed, pair->last_seed);
    text_free(&word);
}

static bool write_comparison(const char *command, const struct scenario *given, const char *folder) {
    const struct real_product *product = find_product(given);
    struct paired_scenario pair;
    struct text error = {0};
    const bool is_paired = paired_scenario_make(given, product, &pair, &error);
    const char *python = is_paired ? choose_python(product) : NULL;
    const bool is_written = is_paired && write_folder(folder, product, &pair, python, &error);
    if (is_written) {
        printf("Wrote %s, with two designs: the model of %s, and the real server.\n", folder, product->name);
        if (given->designs.count > 1) {
            printf("They stand for the design \"%s\".\n", given->designs.names[given->designs.chosen]);
        }
        printf("\n");
        print_lines("Changed in both:", &pair.changes);
        print_lines("Not carried over to the server:", &pair.differences);
        print_missing(product, python);
        print_command(folder, given->systems[0].name, &pair);
    } else if (is_paired) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    } else {
        fprintf(stderr, "%s: %s\n", given->path, error.bytes);
    }
    paired_scenario_free(&pair);
    text_free(&error);
    return is_written;
}

enum exit_status new_comparison(const char *command, const char *path, const char *folder) {
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path, *dot = strrchr(name, '.');
    struct text error = {0}, usual = {0};
    commands_are_needed(false);
    struct scenario *given = read_given(path, &error);
    text_add(&usual, "%.*s-real", (int)(dot != NULL ? (size_t)(dot - name) : strlen(name)), name);
    const bool is_written = given != NULL && write_comparison(command, given, folder != NULL ? folder : usual.bytes);
    if (given == NULL) {
        fputs(error.bytes, stderr);
    }
    scenario_free(given);
    text_free(&error);
    text_free(&usual);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}
