/* The keys of a Compose service that say how to run it. The reader of manifests has the others: image, replicas,
 * environment, dependencies and names.
 *
 * Source: the Compose Specification (compose-spec/compose-spec): "Services", "Build" and "Merge". */
#include "sim/learn/application/container.h"

#include <stdlib.h>
#include <string.h>

static const char translated_keys[] =
    "image build command entrypoint working_dir environment env_file depends_on links healthcheck restart deploy scale "
    "volumes secrets configs ports expose extends profiles container_name hostname networks";
/* These change nothing that a run could show. */
static const char harmless_keys[] = "labels annotations logging tty stdin_open user platform pull_policy init develop "
                                    "attach shm_size cap_drop security_opt";

static bool is_shape(const struct keyed *at, enum yaml_shape shape) {
    return at->value != NULL && at->value->shape == shape;
}

static bool is_replaced(const struct keyed *at) {
    return at->value != NULL && at->value->replaces;
}

/* A path is relative to the file that names it. */
static const char *project_path(struct translation *translation, const struct keyed *at, const char *path) {
    const char *first = translation->request->path, *slash = strrchr(first, '/'), *file = at->value->file;
    size_t length = slash != NULL ? (size_t)(slash + 1 - first) : 0;
    file = path_join(translation, translation->project, strncmp(file, first, length) == 0 ? file + length : file);
    return path_join(translation, path_join(translation, file, ".."), path);
}

/* ---- Commands ---- */

static void read_list(struct translation *translation, const struct keyed *at, uint32_t first,
                      struct word_array *words) {
    for (uint32_t i = first, count = reading_count(translation->state, at, SHAPE_LIST); i < count; i++) {
        struct keyed member = reading_member(at, i);
        const char *word = reading_text(translation->state, &member);
        word_array_add(translation, words, word != NULL ? word : "");
    }
}

static void read_command(struct translation *translation, const struct keyed *item, const char *key,
                         struct word_array *words) {
    struct keyed at = reading_get(translation->state, item, key);
    if (at.value != NULL) {
        *words = (struct word_array){.is_given = reading_has(&at)};
    }
    if (is_shape(&at, SHAPE_LIST)) {
        read_list(translation, &at, 0, words);
        return;
    }
    const char *text = reading_text(translation->state, &at);
    if (text != NULL && !word_array_split(translation, words, text)) {
        reading_fail_expected(translation->state, &at, "a command whose quotation marks are closed");
    }
}

static void read_health(struct translation *translation, const struct keyed *item, struct container *container) {
    struct reading_state *state = translation->state;
    struct keyed check = reading_get(state, item, "healthcheck"), test = reading_get(state, &check, "test");
    struct word_array words = {0};
    if (is_shape(&test, SHAPE_LIST)) {
        read_list(translation, &test, 0, &words);
        const char *form = words.count > 0 ? words.items[0] : "NONE";
        container->health = (struct word_array){.is_given = true};
        if (strcmp(form, "CMD") == 0) {
            read_list(translation, &test, 1, &container->health);
        } else if (strcmp(form, "CMD-SHELL") == 0 && words.count > 1) {
            struct text line = {0};
            for (uint32_t i = 1; i < words.count; i++) {
                text_add(&line, "%s%s", i > 1 ? " " : "", words.items[i]);
            }
            container->health = word_array_for_shell(
                translation, arena_format(translation->arena, "%s", line.length > 0 ? line.bytes : ""));
            text_free(&line);
        } else if (strcmp(form, "NONE") != 0) {
            reading_fail_expected(state, &test, "CMD or CMD-SHELL and then a command, or NONE");
        }
    } else if (reading_has(&test)) {
        const char *line = reading_text(state, &test);
        container->health = word_array_for_shell(translation, line != NULL ? line : "true");
    }
    if (check.value != NULL && !container->service->readiness.is_given) {
        container->health = (struct word_array){.is_given = true};
    }
}

/* Calls `take` for each variable of a mapping, or of a list of "NAME=value". The value is NULL if there is only a name.
 */
static void each_variable(struct translation *translation, const struct keyed *at, struct container *container,
                          void (*take)(struct translation *, const struct keyed *, struct container *,
                                       struct named_text)) {
    bool is_mapping = is_shape(at, SHAPE_MAPPING);
    uint32_t count = reading_count(translation->state, at, is_mapping ? SHAPE_MAPPING : SHAPE_LIST);
    for (uint32_t i = 0; i < count && !translation->state->has_failed; i++) {
        struct keyed member = reading_member(at, i);
        const char *text = reading_text(translation->state, &member);
        struct named_text variable = {.name = at->value->members[i].key, .text = text};
        if (is_mapping && text == NULL && reading_has(&member)) {
            variable.text = "";
        } else if (!is_mapping && text != NULL) {
            size_t length = strcspn(text, "=");
            variable.name = arena_format(translation->arena, "%.*s", (int)length, text);
            variable.text = text[length] == '=' ? text + length + 1 : NULL;
        }
        if (variable.name != NULL) {
            take(translation, &member, container, variable);
        }
    }
}

static void take_unset(struct translation *translation, const struct keyed *at, struct container *container,
                       struct named_text variable) {
    if (variable.text == NULL && variables_get(translation->state, variable.name) == NULL &&
        reading_spend(translation->state, at, container->service->environment.count)) {
        word_array_add(translation, &container->unset, variable.name);
    }
}

static void take_argument(struct translation *translation, const struct keyed *at, struct container *container,
                          struct named_text variable) {
    const char *text = variable.text != NULL ? variable.text : variables_get(translation->state, variable.name);
    if (text != NULL) {
        reading_put(translation->state, at, &container->build_arguments, variable.name, text);
    }
}

static void take_text(struct translation *translation, const struct keyed *from, const char *key, const char **to) {
    const char *text = reading_text_at(translation->state, from, key);
    *to = text != NULL ? text : *to;
}

static void read_build(struct translation *translation, const struct keyed *item, struct container *container) {
    struct keyed build = reading_get(translation->state, item, "build");
    const char *context = NULL;
    if (is_replaced(&build)) {
        container->context = container->dockerfile = container->stage = NULL;
    }
    if (is_shape(&build, SHAPE_MAPPING)) {
        struct keyed arguments = reading_get(translation->state, &build, "args");
        take_text(translation, &build, "context", &context);
        take_text(translation, &build, "dockerfile", &container->dockerfile);
        take_text(translation, &build, "target", &container->stage);
        each_variable(translation, &arguments, container, take_argument);
    } else {
        context = reading_text(translation->state, &build);
    }
    if (context != NULL || (reading_has(&build) && container->context == NULL)) {
        container->context = project_path(translation, &build, context != NULL ? context : ".");
    }
}

/* ---- Files ---- */

/* "./data:/data:ro", "name:/data", "/data", or a mapping with "source" and "target". */
static void read_volume(struct translation *translation, const struct keyed *at, struct container *container) {
    const char *source = NULL, *target = NULL;
    bool is_path = false;
    if (is_shape(at, SHAPE_MAPPING)) {
        const char *type = reading_text_at(translation->state, at, "type");
        is_path = type != NULL && strcmp(type, "bind") == 0;
        take_text(translation, at, "source", &source);
        take_text(translation, at, "target", &target);
    } else {
        target = reading_text(translation->state, at);
        const char *colon = target != NULL ? strchr(target, ':') : NULL;
        if (colon != NULL) {
            source = arena_format(translation->arena, "%.*s", (int)(colon - target), target);
            target = arena_format(translation->arena, "%.*s", (int)strcspn(colon + 1, ":"), colon + 1);
            is_path = source[0] == '.';
        }
    }
    if (target == NULL || source == NULL) {
        return; /* a volume without a name only keeps files of the image */
    }
    const char *path = project_path(translation, at, source);
    if (source[0] == '/' || source[0] == '~') {
        is_path = source[0] == '/' && path_below(translation->project, path) != NULL;
    }
    mounts_add(translation, container,
               (struct mount){.source = is_path ? path : NULL, .target = path_join(translation, "/", target)});
}

/* A secret or a config is a file that the top level of the Compose file names. */
static void read_granted(struct translation *translation, const struct keyed *root, const struct keyed *item,
                         const char *key, struct container *container) {
    struct reading_state *state = translation->state;
    struct keyed list = reading_get(state, item, key), defined = reading_get(state, root, key);
    for (uint32_t i = 0, count = reading_count(state, &list, SHAPE_LIST); i < count; i++) {
        struct keyed entry = reading_member(&list, i), file = {0};
        bool is_long = is_shape(&entry, SHAPE_MAPPING);
        const char *name = is_long ? reading_text_at(state, &entry, "source") : reading_text(state, &entry);
        const char *target = is_long ? reading_text_at(state, &entry, "target") : NULL;
        for (uint32_t k = 0, known = reading_count(state, &defined, SHAPE_MAPPING); k < known && name != NULL; k++) {
            if (strcmp(defined.value->members[k].key, name) == 0) {
                struct keyed definition = reading_member(&defined, k);
                file = reading_get(state, &definition, "file");
            }
        }
        const char *path = reading_text(state, &file), *folder = strcmp(key, "secrets") == 0 ? "/run/secrets" : "/";
        if (name != NULL && path != NULL) {
            mounts_add(translation, container,
                       (struct mount){.source = project_path(translation, &file, path),
                                      .target = path_join(translation, folder, target != NULL ? target : name)});
        } else if (name != NULL) {
            container_mark(translation, container, "%s: %.60s, which is not a file", key, name);
        }
    }
}

/* ---- Starting ---- */

/* "8080:80", "127.0.0.1:8080:80/tcp", "80", or a mapping with "target". */
static void read_port(struct translation *translation, const struct keyed *item, const char *key,
                      struct container *container) {
    struct keyed ports = reading_get(translation->state, item, key);
    uint32_t count = reading_count(translation->state, &ports, SHAPE_LIST);
    for (uint32_t i = 0; i < count && container->port == 0; i++) {
        struct keyed port = reading_member(&ports, i);
        const char *text = NULL, *protocol = "tcp";
        if (is_shape(&port, SHAPE_MAPPING)) {
            take_text(translation, &port, "target", &text);
            take_text(translation, &port, "protocol", &protocol);
        } else {
            text = variables_replace(translation->state, &port, port.value->text, false);
        }
        if (text != NULL && strstr(text, "/udp") == NULL && strcmp(protocol, "tcp") == 0) {
            const char *colon = strrchr(text, ':');
            unsigned long number = strtoul(colon != NULL ? colon + 1 : text, NULL, 10);
            container->port = number <= UINT16_MAX ? (uint32_t)number : 0;
        }
    }
}

static void read_restart(struct translation *translation, const struct keyed *item, struct container *container) {
    struct reading_state *state = translation->state;
    struct keyed restart = reading_get(state, item, "restart"),
                 policy = reading_get(state, item, "deploy.restart_policy");
    const char *text = reading_text(state, &restart), *condition = reading_text_at(state, &policy, "condition");
    if (text != NULL && !text_has_word("no false always unless-stopped", text) &&
        strncmp(text, "on-failure", 10) != 0) {
        reading_fail_expected(state, &restart, "no, always, on-failure or unless-stopped");
    }
    if (restart.value != NULL) {
        container->restarts = text != NULL && !text_has_word("no false", text);
    }
    if (reading_has(&policy)) {
        container->restarts = condition == NULL || strcmp(condition, "none") != 0;
    }
}

static void read_awaited(struct translation *translation, const struct keyed *item, struct container *container) {
    struct keyed needs = reading_get(translation->state, item, "depends_on");
    for (uint32_t i = 0; is_shape(&needs, SHAPE_MAPPING) && i < needs.value->count; i++) {
        struct keyed need = reading_member(&needs, i);
        const char *condition = reading_text_at(translation->state, &need, "condition");
        if (condition != NULL && strcmp(condition, "service_completed_successfully") == 0) {
            word_array_add(translation, &container->awaited, needs.value->members[i].key);
        }
    }
}

/* "x-spacelike" makes a service a test. It has the parameters of that role. */
static void read_test(struct translation *translation, const struct keyed *item, struct container *container) {
    struct reading_state *state = translation->state;
    struct keyed test = reading_get(state, item, "x-spacelike");
    if (reading_has(&test) && container->when == NULL) {
        container->when = "during";
    }
    for (uint32_t i = 0, count = reading_count(state, &test, SHAPE_MAPPING); i < count; i++) {
        struct keyed member = reading_member(&test, i);
        const char *key = test.value->members[i].key, *text = reading_text(state, &member);
        bool is_when = strcmp(key, "when") == 0;
        if (!is_when && strcmp(key, "verdict") != 0) {
            reading_fail(state, &member, "unknown key; expected \"when\" or \"verdict\"");
        } else if (text == NULL || !text_has_word(is_when ? "start during end" : "true false", text)) {
            reading_fail_expected(state, &member, is_when ? "start, during or end" : "true or false");
        } else if (is_when) {
            container->when = text;
        } else {
            container->has_no_verdict = strcmp(text, "false") == 0;
        }
    }
}

static void mark_other_keys(struct translation *translation, const struct keyed *at, const char *prefix,
                            const char *known, struct container *container) {
    for (uint32_t i = 0, count = reading_count(translation->state, at, SHAPE_MAPPING); i < count; i++) {
        const char *key = at->value->members[i].key;
        if (!text_has_word(known, key) && !text_has_word(harmless_keys, key) && strncmp(key, "x-", 2) != 0) {
            container_mark(translation, container, "the key %s%.60s", prefix, key);
        }
    }
}

static void read_definition(struct translation *translation, const struct keyed *root, const struct keyed *item,
                            struct container *container) {
    struct reading_state *state = translation->state;
    struct keyed volumes = reading_get(state, item, "volumes"), deploy = reading_get(state, item, "deploy"),
                 environment = reading_get(state, item, "environment");
    read_build(translation, item, container);
    read_command(translation, item, "entrypoint", &container->entrypoint);
    read_command(translation, item, "command", &container->command);
    read_health(translation, item, container);
    take_text(translation, item, "working_dir", &container->directory);
    each_variable(translation, &environment, container, take_unset);
    container->mount_count = is_replaced(&volumes) ? 0 : container->mount_count;
    for (uint32_t i = 0, count = reading_count(state, &volumes, SHAPE_LIST); i < count; i++) {
        struct keyed volume = reading_member(&volumes, i);
        if (reading_spend(state, &volume, 1000)) {
            read_volume(translation, &volume, container);
        }
    }
    read_granted(translation, root, item, "secrets", container);
    read_granted(translation, root, item, "configs", container);
    read_port(translation, item, "ports", container);
    read_port(translation, item, "expose", container);
    read_restart(translation, item, container);
    read_awaited(translation, item, container);
    read_test(translation, item, container);
    mark_other_keys(translation, item, "", translated_keys, container);
    mark_other_keys(translation, &deploy, "deploy.", "replicas restart_policy", container);
}

void service_keys_read(struct translation *translation, struct container *container) {
    const struct deployed *service = container->service;
    container->image = service->image;
    for (uint32_t i = 0; i < service->definition_count && !translation->state->has_failed; i++) {
        read_definition(translation, &(struct keyed){.value = service->definitions[i].root},
                        service->definitions[i].item, container);
    }
}
