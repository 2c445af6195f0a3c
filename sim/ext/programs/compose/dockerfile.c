/* What a Dockerfile says about running its image: the base image, files, variables, working directory and commands.
 * Nothing is built, and what is not followed is marked.
 *
 * Source: Docker's "Dockerfile reference". */
#include "sim/ext/programs/compose/dockerfile_lines.h"
#include "sim/format/file.h"

#include <cjson/cJSON.h>
#include <fnmatch.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { MOST_BYTES = 1 << 20, MOST_STAGES = 100 };

struct building {
    struct translation *translation;
    struct container *container;
    const char *name;   /* of the file, for marks */
    struct keyed place; /* the service, for problems */
    struct instructions all;
    const struct instruction *current;
    struct variable_scope globals;                /* the arguments before the first stage */
    struct variable_scope environment, arguments; /* the first take precedence */
    struct container image;                       /* what the instructions have set so far */
    struct word_array shell;
    bool has_own_command;            /* this stage has a CMD */
    const char *exposed;             /* the first port; NULL: none */
    uint32_t skipped, first_skipped; /* steps that build something: their number, and the line of the first */
};

static void mark(struct building *building, const char *what) {
    container_mark(building->translation, building->container, "%.150s in line %u of %.150s", what,
                   building->current->line, building->name);
}

/* ---- Words ---- */

static bool is_named(const struct instruction *instruction, const char *name) {
    return strcmp(instruction->name, name) == 0;
}

/* A variable that the file does not set may be the base image's. PATH has a mark of its own. */
static const char *expand(struct building *building, const char *text) {
    struct docker_word word = {.scope = is_named(building->current, "FROM") ? &building->globals : &building->arguments,
                               .escape = building->all.escape};
    const char *result = variables_replace_in_dockerfile(building->translation->state, &building->place, text, &word);
    if (word.is_unknown) {
        mark(building, text);
    } else if (word.unset != NULL && strcmp(word.unset, "PATH") != 0) {
        mark(building, arena_format(building->translation->arena, "what the base image may give $%s", word.unset));
    }
    const bool is_variable = is_named(building->current, "ENV") || is_named(building->current, "ARG");
    return is_variable ? result : variables_resolve(building->translation->state, result);
}

/* Reads the form ["a", "b"]. The list is not given if the text has another form. */
static struct word_array read_json(struct building *building, const char *text) {
    cJSON *list = text[0] == '[' ? cJSON_ParseWithOpts(text, NULL, true) : NULL;
    struct word_array words = {.is_given = list != NULL};
    for (const cJSON *item = list != NULL ? list->child : NULL; item != NULL; item = item->next) {
        if (cJSON_IsString(item)) {
            word_array_add(building->translation, &words, arena_text(building->translation->arena, item->valuestring));
        } else {
            mark(building, "a word without quotation marks");
        }
    }
    cJSON_Delete(list);
    return words;
}

static struct word_array read_command(struct building *building, const char *text) {
    struct word_array words = read_json(building, text);
    if (words.is_given) {
        return words;
    }
    if (building->shell.count == 0 ||
        !reading_spend(building->translation->state, &building->place, 8 * (uint64_t)building->shell.count)) {
        return word_array_for_shell(building->translation, text);
    }
    for (uint32_t i = 0; i < building->shell.count; i++) {
        word_array_add(building->translation, &words, building->shell.items[i]);
    }
    word_array_add(building->translation, &words, text);
    return words;
}

static const char *skip_word(const char *text) {
    text += strcspn(text, " \t");
    return text + strspn(text, " \t");
}

static const char *skip_options(const char *text) {
    while (strncmp(text, "--", 2) == 0) {
        text = skip_word(text);
    }
    return text;
}

static struct word_array read_words(struct building *building, const char *text) {
    struct word_array words = read_json(building, skip_options(text));
    if (!words.is_given) {
        words = word_array_split_raw(building->translation, skip_options(text));
    }
    for (uint32_t i = 0; i < words.count; i++) {
        words.items[i] = expand(building, words.items[i]);
    }
    return words;
}

/* ---- Variables ---- */

static void put(struct building *building, struct variable_scope *scope, const char *name, const char *value) {
    reading_put(building->translation->state, &building->place, &scope->variables, name, value);
}

static void set_variables(struct building *building, const char *rest) {
    struct arena *arena = building->translation->arena;
    const size_t first = strcspn(rest, "= \t");
    if (rest[first] != '=') { /* the old form: ENV NAME VALUE */
        put(building, &building->environment, arena_format(arena, "%.*s", (int)first, rest),
            expand(building, skip_word(rest)));
        return;
    }
    const struct word_array words = read_words(building, rest);
    for (uint32_t i = 0; i < words.count; i++) {
        const char *word = words.items[i], *sign = strchr(word, '=');
        if (sign != NULL) {
            put(building, &building->environment, arena_format(arena, "%.*s", (int)(sign - word), word), sign + 1);
        } else {
            mark(building, word);
        }
    }
}

static void set_arguments(struct building *building, const char *rest) {
    const struct word_array words = read_words(building, rest);
    for (uint32_t i = 0; i < words.count; i++) {
        const char *word = words.items[i], *end = word + strcspn(word, "=");
        const char *name = arena_format(building->translation->arena, "%.*s", (int)(end - word), word);
        const char *value = reading_find(&building->container->build_arguments, name);
        if (value == NULL) {
            value = *end == '=' ? end + 1 : reading_find(&building->globals.variables, name);
        }
        if (value != NULL || reading_find(&building->arguments.variables, name) == NULL) {
            put(building, &building->arguments, name, value);
        }
    }
}

/* ---- Files ---- */

static void skip_step(struct building *building) {
    if (building->skipped++ == 0) {
        building->first_skipped = building->current->line;
    }
}

static void copy_one(struct building *building, const char *source, const char *to) {
    struct translation *translation = building->translation;
    const char *target = path_join(translation, building->image.directory, to), *name = strrchr(source, '/') + 1;
    const char *last = strrchr(to, '/') != NULL ? strrchr(to, '/') + 1 : to;
    const bool is_into_folder =
        last[0] == '\0' || strcmp(last, ".") == 0 || strcmp(target, building->image.directory) == 0 ||
        text_has_word("/docker-entrypoint-initdb.d /etc/nginx /etc/nginx/conf.d /usr/local/bin", target);
    if (is_named(building->current, "ADD") && (strstr(name, ".tar") != NULL || strstr(name, ".tgz") != NULL)) {
        mark(building, "the archive");
        return;
    }
    if (path_is_file(source) && is_into_folder) {
        target = path_join(translation, target, name);
    }
    mounts_add(translation, building->container, (struct mount){.source = source, .target = target, .is_copy = true});
}

static void copy_matches(struct building *building, const char *from, const char *to) {
    struct translation *translation = building->translation;
    struct text pattern = {0};
    glob_t found = {0};
    for (const char *at = building->container->context; *at != '\0'; at++) {
        text_add(&pattern, "%s%c", strchr("*?[\\", *at) != NULL ? "\\" : "", *at);
    }
    text_add(&pattern, "%s", path_join(translation, "/", from));
    if (glob(pattern.bytes, 0, NULL, &found) != 0 && (strpbrk(from, "*?[") == NULL || strstr(from, "://") != NULL)) {
        mark(building, arena_format(translation->arena, "%.100s, which the project lacks,", from));
    }
    for (size_t i = 0; i < found.gl_pathc && reading_spend(translation->state, &building->place, 10000); i++) {
        const char *source = path_join(translation, "/", found.gl_pathv[i]);
        if (path_below(building->container->context, source) != NULL) { /* ".*" also matches ".." */
            copy_one(building, source, to);
        }
    }
    globfree(&found);
    text_free(&pattern);
}

static void copy_files(struct building *building, const char *rest) {
    if (building->current->has_document || strstr(rest, "--from=") != NULL) {
        skip_step(building);
        return;
    }
    if (strstr(rest, "--chmod") != NULL || strstr(rest, "--parents") != NULL || strstr(rest, "--exclude") != NULL) {
        mark(building, "the options");
    }
    const struct word_array words = read_words(building, rest);
    for (uint32_t i = 0; i + 1 < words.count && reading_spend(building->translation->state, &building->place, 10000);
         i++) {
        copy_matches(building, words.items[i], words.items[words.count - 1]);
    }
}

/* Programs read such a file by themselves, so it matters that the image lacks it. */
static void mark_ignored_variables(struct translation *translation, struct container *container) {
    const char *problem, *path = path_join(translation, container->context, ".dockerignore");
    size_t length;
    if (!path_is_file(path) || !path_is_file(path_join(translation, container->context, ".env"))) {
        return;
    }
    char *text = file_read(path, MOST_BYTES, &length, &problem), *rest = NULL;
    for (const char *line = text != NULL ? strtok_r(text, "\r\n", &rest) : NULL; line != NULL;
         line = strtok_r(NULL, "\r\n", &rest)) {
        if (fnmatch(line, ".env", 0) == 0 || fnmatch(line, "/.env", 0) == 0) {
            container_mark(translation, container, ".dockerignore, so the program sees .env");
        }
    }
    free(text);
}

/* ---- Other instructions ---- */

/* install.sh does the same as the steps that only install a list of libraries. */
static void run_step(struct building *building, const char *rest) {
    const struct word_array words = word_array_split_raw(building->translation, skip_options(rest));
    bool only_installs = words.count >= 2 && text_has_word("npm pip pip3", words.items[0]) &&
                         text_has_word("install ci", words.items[1]);
    for (uint32_t i = 2; i < words.count && only_installs; i++) {
        only_installs = text_has_word(
            "-r requirements.txt --no-cache-dir --upgrade --production --only=production --omit=dev", words.items[i]);
    }
    if (only_installs) {
        building->container->library_list = words.items[0][0] == 'n' ? "package.json" : "requirements.txt";
    } else {
        skip_step(building);
    }
}

static void set_directory(struct building *building, const char *rest) {
    building->image.directory = path_join(building->translation, building->image.directory, expand(building, rest));
}

static void set_command(struct building *building, const char *rest) {
    building->image.command = read_command(building, rest);
    building->has_own_command = true;
}

static void set_entrypoint(struct building *building, const char *rest) {
    building->image.entrypoint = read_command(building, rest);
    word_array_drop_empty(&building->image.entrypoint);
    if (!building->has_own_command) {
        building->image.command = (struct word_array){0};
    }
}

static void set_health(struct building *building, const char *rest) {
    const char *text = skip_options(rest);
    building->image.health =
        strncasecmp(text, "CMD", 3) == 0 ? read_command(building, skip_word(text)) : (struct word_array){0};
}

static void set_shell(struct building *building, const char *rest) {
    building->shell = read_json(building, rest);
}

static void set_stop_signal(struct building *building, const char *rest) {
    building->image.stop_signal = expand(building, rest);
}

static void expose(struct building *building, const char *rest) {
    building->exposed = building->exposed != NULL ? building->exposed : expand(building, rest);
}

static void apply(struct building *building, const struct instruction *instruction) {
    static const struct {
        const char *name;
        void (*apply)(struct building *building, const char *rest);
    } known[] = {{"ENV", set_variables},
                 {"ARG", set_arguments},
                 {"WORKDIR", set_directory},
                 {"CMD", set_command},
                 {"ENTRYPOINT", set_entrypoint},
                 {"HEALTHCHECK", set_health},
                 {"SHELL", set_shell},
                 {"STOPSIGNAL", set_stop_signal},
                 {"EXPOSE", expose},
                 {"COPY", copy_files},
                 {"ADD", copy_files},
                 {"RUN", run_step}};
    building->current = instruction;
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (is_named(instruction, known[i].name)) {
            known[i].apply(building, instruction->rest);
            return;
        }
    }
    if (!text_has_word("LABEL MAINTAINER USER", instruction->name)) {
        mark(building, instruction->name);
    }
}

/* ---- Stages ---- */

/* The index of the last FROM before `end` that begins a stage of this name, or of any if it is NULL; else `end`. */
static uint32_t find_stage(const struct building *building, const char *name, uint32_t end) {
    for (uint32_t i = end; i-- > 0;) {
        const struct instruction *it = &building->all.items[i];
        if (is_named(it, "FROM") &&
            (name == NULL || strcasecmp(skip_word(skip_word(skip_options(it->rest))), name) == 0)) {
            return i;
        }
    }
    return end;
}

static void apply_until_stage(struct building *building, uint32_t at) {
    building->has_own_command = false;
    for (; at < building->all.count && !is_named(&building->all.items[at], "FROM"); at++) {
        apply(building, &building->all.items[at]);
    }
}

static void apply_stage(struct building *building, uint32_t from, uint32_t depth) {
    building->current = &building->all.items[from];
    struct word_array words = read_words(building, building->current->rest);
    const char *base = words.count > 0 ? words.items[0] : "";
    uint32_t earlier = find_stage(building, base, from);
    if (earlier < from && depth < MOST_STAGES) {
        apply_stage(building, earlier, depth + 1);
    } else {
        base = strrchr(base, '/') != NULL ? strrchr(base, '/') + 1 : base;
        building->image.image = arena_format(building->translation->arena, "%.*s", (int)strcspn(base, ":@"), base);
    }
    apply_until_stage(building, from + 1);
}

/* EXPOSE promises nothing, so no run waits for that port. */
static void take_image(struct building *building, struct container *container) {
    const struct container *image = &building->image;
    const bool runs_own_command = container->command.is_given || container->entrypoint.is_given;
    container->image = image->image;
    container->environment = building->environment.variables;
    if (!runs_own_command) {
        container->command = image->command;
    }
    if (!container->entrypoint.is_given) {
        container->entrypoint = image->entrypoint;
    }
    if (!container->health.is_given) {
        container->health = image->health;
    }
    if (container->directory == NULL) {
        container->directory = image->directory;
    }
    if (container->stop_signal == NULL) {
        container->stop_signal = image->stop_signal;
    }
    if (building->exposed != NULL && !runs_own_command && container->port == 0 && container->health.count == 0) {
        container_mark(building->translation, container,
                       "EXPOSE %.60s; to wait for that port, name it under \"expose\"", building->exposed);
    }
}

void dockerfile_read(struct translation *translation, struct container *container) {
    const char *problem = "it is not a file";
    const char *path = path_join(translation, container->context,
                                 container->dockerfile != NULL ? container->dockerfile : "Dockerfile");
    const char *name =
        container->dockerfile_text != NULL ? "dockerfile_inline" : path_from(translation, translation->project, path);
    size_t length = 0;
    char *text = container->dockerfile_text != NULL ? strdup(container->dockerfile_text) : NULL;
    if (text == NULL && path_is_file(path)) {
        text = file_read(path, MOST_BYTES, &length, &problem);
    }
    if (text == NULL) {
        container_mark(translation, container, "%.200s cannot be read: %s", name, problem);
        return;
    }
    struct building *building = arena_alloc(translation->arena, sizeof *building);
    building->translation = translation;
    building->container = container;
    building->name = name;
    building->place = *container->service->definitions[0].item;
    building->image.directory = "/";
    if (reading_spend(translation->state, &building->place, 10 * (uint64_t)strlen(text))) {
        dockerfile_split(translation, text, &building->all);
    }
    free(text);
    apply_until_stage(building, 0);
    building->globals = building->arguments;
    building->arguments = (struct variable_scope){.outer = &building->environment};
    uint32_t from = find_stage(building, container->stage, building->all.count);
    if (from == building->all.count || building->all.count == DOCKERFILE_MOST_INSTRUCTIONS) {
        container_mark(translation, container, "%.200s, which is too long or lacks the stage to build", name);
        return;
    }
    apply_stage(building, from, 0);
    take_image(building, container);
    mark_ignored_variables(translation, container);
    if (building->all.escape != '\\') {
        container_mark(translation, container, "the directive escape of %.200s, where it comes before a blank", name);
    }
    if (building->skipped > 0) {
        container_mark(translation, container, "%u step%s of %.200s that build%s or install%s, from line %u on",
                       building->skipped, building->skipped == 1 ? "" : "s", name, building->skipped == 1 ? "s" : "",
                       building->skipped == 1 ? "s" : "", building->first_skipped);
    }
}
