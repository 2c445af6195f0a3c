/* Writes the texts of scenario.json, programs.json and install.sh. */
#include "sim/ext/programs/compose/container.h"
#include "sim/machine/fault/fault_kind.h"

#include <string.h>

/* The first seed of a hunt strikes the first server, so systems are written in this order. */
enum rank { RANK_WORKER, RANK_SERVICE, RANK_PRODUCT, RANK_TEST, RANK_LEFT_OUT, RANK_COUNT };

static enum rank rank_of(const struct translation *translation, const struct container *container) {
    if (container->line == NULL) {
        return RANK_LEFT_OUT;
    }
    if (container->when != NULL) {
        return RANK_TEST;
    }
    if (container->is_product) {
        return RANK_PRODUCT;
    }
    for (uint32_t i = 0; i < translation->count; i++) {
        if (word_array_has(&translation->containers[i].after, container->service->name)) {
            return RANK_SERVICE;
        }
    }
    return container->port > 0 ? RANK_SERVICE : RANK_WORKER;
}

/* ---- programs.json ---- */

static bool has_variables(struct translation *translation, const struct container *it) {
    const char *const commands[] = {it->line, it->ready, word_array_join(translation, &it->entrypoint)};
    bool has = it->service->env_files.count > 0 || it->service->unset.count > 0;
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        has = has || variables_has_reference(translation->state, commands[i]);
    }
    for (uint32_t i = 0; i < it->environment.count; i++) {
        has = has || variables_has_reference(translation->state, it->environment.items[i].text);
    }
    for (uint32_t i = 0; i < it->mount_count; i++) {
        has = has || (it->mounts[i].is_mounted && variables_has_reference(translation->state, it->mounts[i].text));
    }
    return has;
}

/* A text of the entry that is being written, which a run may fill with values. NULL stays NULL. */
static const char *with_references(struct translation *translation, const char *text, bool is_command) {
    return text != NULL && translation->entry_has_variables ? references_for_list(translation, text, is_command) : text;
}

/* Null passes a variable on by its name. */
static void add_variable(struct text *out, const char *indent, bool is_first, const char *name, const char *value) {
    text_add(out, is_first ? ",\n%s  \"env\": {\n%s    " : ",\n%s%.0s    ", indent, indent);
    text_add_json(out, name);
    text_add(out, value != NULL ? ": " : ": null");
    if (value != NULL) {
        text_add_json(out, value);
    }
}

static void add_environment(struct translation *translation, struct text *out, const char *indent,
                            const struct container *container) {
    const struct named_texts *variables = &container->environment, *unset = &container->service->unset;
    uint32_t count = 0;
    for (uint32_t i = 0; i < variables->count; i++) {
        const struct named_text *it = &variables->items[i];
        add_variable(out, indent, count++ == 0, it->name,
                     container_passes_on(translation, it) ? NULL : with_references(translation, it->text, false));
    }
    for (uint32_t i = 0; i < unset->count; i++) {
        if (reading_find(variables, unset->items[i].name) == NULL && strchr(unset->items[i].name, '=') == NULL) {
            add_variable(out, indent, count++ == 0, unset->items[i].name, NULL);
        }
    }
    if (count > 0) {
        text_add(out, "\n%s  }", indent);
    }
}

static void add_variable_files(struct translation *translation, struct text *out, const char *indent,
                               const struct container *container) {
    const struct variable_files *own = &container->service->env_files;
    for (uint32_t i = 0; i < own->count; i++) {
        const struct variable_file *it = &own->items[i];
        const bool is_long = it->is_raw || it->is_optional;
        text_add(out, i == 0 ? ",\n%s  \"env_file\": [" : ", %.0s", indent);
        text_add(out, "%s", is_long ? "{\"path\": " : "");
        text_add_json(out, references_path(translation, it));
        text_add(out, "%s%s%s%s", it->is_optional ? ", \"required\": false" : "",
                 it->is_raw ? ", \"format\": \"raw\"" : "", is_long ? "}" : "", i + 1 == own->count ? "]" : "");
    }
    const struct word_array files = references_files(translation, container);
    text_add(out, ",\n%s  \"variables\": [", indent);
    for (uint32_t i = 0; i < files.count; i++) {
        text_add(out, "%s", i > 0 ? ", " : "");
        text_add_json(out, files.items[i]);
    }
    const char *project = reading_find(&translation->state->scope->variables, "COMPOSE_PROJECT_NAME");
    if (translation->state->uses_project_name && project != NULL) {
        text_add(out, ", {\"COMPOSE_PROJECT_NAME\": ");
        text_add_json(out, project);
        text_add(out, "}");
    }
    text_add(out, "]");
}

/* A value that is NULL is left out. */
static void add_key(struct text *out, const char *indent, const char *key, const char *value) {
    if (value != NULL) {
        text_add(out, "%s\n%s  \"%s\": ", out->bytes[out->length - 1] == '{' ? "" : ",", indent, key);
        text_add_json(out, value);
    }
}

static void add_names(struct text *out, const char *indent, const char *key, const struct word_array *names) {
    for (uint32_t i = 0; i < names->count; i++) {
        if (i == 0) {
            text_add(out, ",\n%s  \"%s\": [", indent, key);
        }
        text_add_json(out, names->items[i]);
        text_add(out, i + 1 < names->count ? ", " : "]");
    }
}

static void add_mount(struct translation *translation, struct text *out, const struct mount *mount) {
    const bool is_short = mount->source != NULL && !mount->is_read_only;
    text_add_json(out, mount->target);
    text_add(out, is_short ? ": " : ": {");
    if (mount->source != NULL) { /* a path such as /etc/localtime does not move with the project */
        const bool is_near =
            strncmp(mount->source, translation->project, strcspn(translation->project + 1, "/") + 1) == 0;
        text_add(out, "%s", is_short ? "" : "\"source\": ");
        text_add_json(out, is_near ? path_from(translation, translation->folder, mount->source) : mount->source);
    } else if (mount->text != NULL) {
        text_add(out, "\"text\": ");
        text_add_json(out, with_references(translation, mount->text, false));
    } else {
        text_add(out, "\"type\": \"%s\"", mount->is_memory ? "tmpfs" : "volume");
    }
    text_add(out, "%s%s", mount->is_read_only ? ", \"read_only\": true" : "", is_short ? "" : "}");
}

static void add_mounts(struct translation *translation, struct text *out, const struct container *container) {
    bool has_any = false;
    for (uint32_t i = 0; i < container->mount_count; i++) {
        if (container->mounts[i].is_mounted) {
            text_add(out, has_any ? ",\n      " : ",\n    \"mounts\": {\n      ");
            add_mount(translation, out, &container->mounts[i]);
            has_any = true;
        }
    }
    text_add(out, "%s", has_any ? "\n    }" : "");
}

static void add_start(struct translation *translation, struct text *out, const char *indent,
                      const struct container *it) {
    if (translation->request->has_images) {
        add_key(out, indent, "image", it->reference);
        add_key(out, indent, "entrypoint",
                it->entrypoint.is_given
                    ? with_references(translation, word_array_join(translation, &it->entrypoint), true)
                    : NULL);
        add_key(out, indent, "command", it->command.is_given ? with_references(translation, it->line, true) : NULL);
        add_key(out, indent, "user", it->user);
        add_key(out, indent, "workdir", it->directory != NULL ? path_join(translation, "/", it->directory) : NULL);
        if (it->has_open_input || it->has_terminal) { /* the input of a terminal never ends either */
            text_add(out, ",\n%s  \"stdin_open\": true", indent);
        }
    } else {
        add_key(out, indent, "prepare", with_references(translation, it->prepare, true));
        add_key(out, indent, "command", it->line != NULL ? with_references(translation, it->line, true) : "");
        add_key(out, indent, "writable",
                it->writable != NULL ? path_from(translation, translation->folder, it->writable) : NULL);
    }
}

static void add_readiness(struct translation *translation, struct text *out, const char *indent,
                          const struct container *container) {
    if (container->ready != NULL || container->ready_log != NULL) {
        text_add(out, ",\n%s  \"ready\": {\"%s\": ", indent, container->ready != NULL ? "command" : "log");
        text_add_json(out, container->ready != NULL ? with_references(translation, container->ready, true)
                                                    : container->ready_log);
        text_add(out, "}");
    } else if (container->port > 0) {
        text_add(out, ",\n%s  \"ready\": {\"port\": %u}", indent, container->port);
    } else if (container->health.is_given && translation->request->has_images) {
        text_add(out, ",\n%s  \"ready\": false", indent);
    }
}

/* A service that is left out is a comment, which the user can complete. */
static void add_program(struct translation *translation, const struct container *container, bool is_last) {
    struct text *out = &translation->result->programs;
    const char *indent = container->line != NULL ? "  " : "  // ";
    for (uint32_t i = 0; i < container->marks.count; i++) {
        text_add(out, "  // NOT TRANSLATED: %s\n", container->marks.items[i]);
    }
    text_add(out, "%s\"%s\": {", indent, container->service->name);
    translation->entry_has_variables = has_variables(translation, container);
    add_start(translation, out, indent, container);
    add_environment(translation, out, indent, container);
    if (translation->entry_has_variables) {
        add_variable_files(translation, out, indent, container);
    }
    add_mounts(translation, out, container);
    if (container->when == NULL) {
        add_readiness(translation, out, indent, container);
    }
    add_names(out, indent, "after", &container->after);
    add_names(out, indent, "aliases", &container->aliases);
    add_key(out, indent, "stop_signal", container->stop_signal);
    if (container->restarts) {
        text_add(out, ",\n%s  \"restart\": true", indent);
    }
    text_add(out, "\n%s}%s\n", indent, is_last ? "" : ",");
}

/* ---- scenario.json ---- */

static void add_system(struct text *out, const struct container *container, bool is_last) {
    text_add(out,
             "    \"%s\": {\"model\": \"program\", \"nodes\": %u, \"params\": {\"role\": ", container->service->name,
             container->service->replicas);
    if (container->when != NULL) {
        text_add(out, "\"test\", \"when\": \"%s\"%s}", container->when,
                 container->has_no_verdict ? ", \"verdict\": false" : "");
    } else {
        text_add(out, "\"server\"}, \"disk\": {\"sync\": \"2ms\"}");
    }
    text_add(out, "}%s\n", is_last ? "" : ",");
}

static void begin_scenario(const struct translation *translation, struct text *out) {
    const char *name = strrchr(translation->project, '/') + 1;
    text_add(out, "{\n  \"defaults\": \"textbook\",\n  \"title\": ");
    text_add_json(out, arena_format(translation->arena, "The application %.60s survives faults", name));
    text_add(out, ",\n  \"duration\": \"10s\", // then the tests with \"when\": \"end\" begin\n"
                  "  \"network\": {\"latency\": {\"uniform\": [\"0.5ms\", \"2ms\"]}},\n"
                  "  \"systems\": { // the seeds of a hunt strike them in turn\n");
}

static void end_scenario(const struct translation *translation, const struct container *first, struct text *out) {
    text_add(out, "  }");
    if (first->when == NULL) {
        text_add(out, ",\n  \"faults\": [{\"at\": \"2s\", \"for\": \"1s\", \"%s\": \"%s/1\"}]",
                 fault_kind_name(FAULT_KILL_PROCESS), first->service->name);
    }
    if (translation->result->tests == 0) {
        text_add(out, ",\n  \"expect\": [{\"check\": \"no-exits\"}]");
    }
    text_add(out, "\n}\n");
}

/* ---- install.sh ---- */

static void write_install(const struct translation *translation, struct text *out) {
    const struct text *packages = &translation->result->packages;
    text_add(out, "#!/bin/sh\n# %s\nset -e\ncd \"$(dirname \"$0\")\"\n",
             translation->request->has_images ? "Pulls and builds the images. Run it again when your code has changed."
                                              : "Installs what the programs need, on Debian or Ubuntu.");
    if (packages->length > 0) {
        text_add(out,
                 "missing=\n"
                 "for package in %.*s; do\n"
                 "    dpkg-query -W -f '${Status}' \"$package\" 2>/dev/null | grep -q 'ok installed' && continue\n"
                 "    case $package in nodejs | npm) command -v npm >/dev/null && continue ;; esac\n"
                 "    missing=\"$missing $package\"\n"
                 "done\n"
                 "if [ -n \"$missing\" ]; then\n"
                 "    [ \"$(id -u)\" = 0 ] && sudo= || sudo=sudo\n"
                 "    $sudo sh -c \"apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y$missing\"\n"
                 "fi\n",
                 (int)packages->length - 1, packages->bytes);
    }
    for (uint32_t i = 0; i < translation->install.count; i++) {
        text_add(out, "%s\n", translation->install.items[i]);
    }
}

void files_write(struct translation *translation) {
    struct application *result = translation->result;
    const struct container *first = NULL;
    unsigned written = 0;
    begin_scenario(translation, &result->scenario);
    text_add(&result->programs, "{\n");
    for (enum rank rank = 0; rank < RANK_COUNT; rank++) {
        for (uint32_t i = 0; i < translation->count; i++) {
            const struct container *container = &translation->containers[i];
            if (rank_of(translation, container) != rank) {
                continue;
            }
            first = first != NULL ? first : container;
            add_program(translation, container, ++written >= result->systems);
            if (rank != RANK_LEFT_OUT) {
                add_system(&result->scenario, container, written == result->systems);
            }
            for (uint32_t k = 0; k < container->marks.count; k++) {
                text_add(&result->notes, "%s: %s\n", container->service->name, container->marks.items[k]);
            }
        }
    }
    text_add(&result->programs, "}\n");
    if (first != NULL) {
        end_scenario(translation, first, &result->scenario);
    }
    write_install(translation, &result->install);
}
