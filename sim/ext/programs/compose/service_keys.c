/* The keys of a Compose service that say how to run it. The reader of manifests has the others: image, replicas,
 * environment, dependencies and names.
 *
 * Source: the Compose Specification (compose-spec/compose-spec): "Services", "Build" and "Merge". */
#include "sim/ext/programs/compose/container.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

static const char translated_keys[] =
    "image build command entrypoint working_dir environment env_file depends_on links healthcheck restart deploy scale "
    "volumes tmpfs stop_signal secrets configs ports expose extends profiles container_name hostname networks "
    "tty stdin_open pull_policy";
/* These change nothing that a run could show. */
static const char harmless_keys[] = "labels annotations logging user platform init develop "
                                    "attach shm_size cap_drop security_opt";

static bool is_shape(const struct keyed *at, enum yaml_shape shape) {
    return at->value != NULL && at->value->shape == shape;
}

/* ---- Commands ---- */

static void read_list(struct translation *translation, const struct keyed *at, uint32_t first,
                      struct word_array *words) {
    for (uint32_t i = first, count = reading_count(translation->state, at, SHAPE_LIST); i < count; i++) {
        struct keyed member = reading_member(at, i);
        const char *word = references_keep(translation, &member);
        word_array_add(translation, words, word != NULL ? word : "");
    }
}

static void read_command(struct translation *translation, const struct keyed *item, const char *key,
                         struct container *container, struct word_array *words) {
    struct keyed at = reading_get(translation->state, item, key);
    if (at.value != NULL) {
        *words = (struct word_array){.is_given = reading_has(&at)};
    }
    if (is_shape(&at, SHAPE_LIST)) {
        read_list(translation, &at, 0, words);
        return;
    }
    const char *text = references_keep(translation, &at);
    const char *rest =
        word_array_split(translation, words, references_mark_bare(translation, text != NULL ? text : ""));
    if (strspn(rest, ";&|<>()`") > 0) {
        container_mark(translation, container, "its %s from \"%.60s\" on; that needs sh -c, in Compose too", key, rest);
    } else if (rest[0] != '\0') {
        reading_fail_expected(translation->state, &at, "a command whose quotation marks are closed");
    }
}

static void read_health(struct translation *translation, const struct keyed *item, struct container *container) {
    struct reading_state *state = translation->state;
    struct keyed check = reading_get(state, item, "healthcheck"), test = reading_get(state, &check, "test");
    struct word_array words = {0};
    if (reading_is_replaced(&check)) {
        container->health = words;
    }
    if (is_shape(&test, SHAPE_LIST)) {
        read_list(translation, &test, 0, &words);
        const char *form = words.count > 0 ? variables_resolve(state, words.items[0]) : "NONE";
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
        const char *line = references_keep(translation, &test);
        container->health = word_array_for_shell(translation, line != NULL ? line : "true");
    }
}

static void take_text(struct translation *translation, const struct keyed *from, const char *key, const char **to) {
    const struct keyed at = reading_get(translation->state, from, key);
    if (reading_has(&at) || reading_is_replaced(&at)) {
        *to = reading_text(translation->state, &at);
    }
}

static void take_flag(struct translation *translation, const struct keyed *from, const char *key, bool *to) {
    const char *text = *to ? "true" : NULL;
    take_text(translation, from, key, &text);
    *to = text != NULL && (strcasecmp(text, "true") == 0 || text_has_word("yes on y", text));
}

static void mark_other_keys(struct translation *translation, const struct keyed *at, const char *prefix,
                            const char *known, struct container *container) {
    for (uint32_t i = 0, count = reading_count(translation->state, at, SHAPE_MAPPING); i < count; i++) {
        const char *key = at->value->members[i].key;
        const struct yaml_value *value = at->value->members[i].value;
        const bool is_empty = value->shape != SHAPE_SCALAR && value->count == 0;
        if (!is_empty && !text_has_word(known, key) && !text_has_word(harmless_keys, key) &&
            strncmp(key, "x-", 2) != 0) {
            container_mark(translation, container, "the key %s%.60s", prefix, key);
        }
    }
}

static void read_build(struct translation *translation, const struct definition *definition,
                       struct container *container) {
    struct keyed build = reading_get(translation->state, definition->item, "build");
    const char *context = NULL;
    if (reading_is_replaced(&build)) {
        container->context = container->dockerfile = container->dockerfile_text = container->stage = NULL;
        container->build_arguments.count = container->unset_arguments.count = 0;
    }
    if (is_shape(&build, SHAPE_MAPPING)) {
        struct keyed arguments = reading_get(translation->state, &build, "args");
        take_text(translation, &build, "context", &context);
        take_text(translation, &build, "dockerfile", &container->dockerfile);
        translation->state->keeps_references = true;
        take_text(translation, &build, "dockerfile_inline", &container->dockerfile_text);
        translation->state->keeps_references = false;
        take_text(translation, &build, "target", &container->stage);
        environment_read_list(translation->state, &arguments, &container->build_arguments, &container->unset_arguments);
        mark_other_keys(translation, &build, "build.",
                        "context dockerfile dockerfile_inline target args cache_from cache_to tags", container);
    } else {
        context = reading_text(translation->state, &build);
    }
    if (context != NULL && (strstr(context, "://") != NULL || strncmp(context, "git@", 4) == 0)) {
        container_mark(translation, container, "the remote context of its build; expected a folder");
    }
    if (context != NULL || (reading_has(&build) && container->context == NULL)) {
        container->context = path_in_project(translation, definition, context != NULL ? context : ".");
    }
}

/* ---- Starting ---- */

/* "8080:80", "127.0.0.1:8080:80/tcp", "80", or a mapping with "target". */
static void read_port(struct translation *translation, const struct keyed *item, const char *key, uint32_t *first) {
    struct keyed ports = reading_get(translation->state, item, key);
    uint32_t count = reading_count(translation->state, &ports, SHAPE_LIST);
    *first = reading_is_replaced(&ports) ? 0 : *first;
    for (uint32_t i = 0; i < count && *first == 0; i++) {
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
            *first = number <= UINT16_MAX ? (uint32_t)number : 0;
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

static void read_conditions(struct translation *translation, const struct keyed *item, struct container *container) {
    struct reading_state *state = translation->state;
    const struct keyed needs = reading_get(state, item, "depends_on");
    const bool is_long = is_shape(&needs, SHAPE_MAPPING);
    if (reading_is_replaced(&needs)) {
        container->conditions.count = 0;
    }
    for (uint32_t i = 0; reading_has(&needs) && i < needs.value->count; i++) {
        const struct keyed need = reading_member(&needs, i);
        const char *name = is_long ? needs.value->members[i].key : reading_text(state, &need);
        reading_put(state, &need, &container->conditions, name,
                    is_long ? reading_text_at(state, &need, "condition") : NULL);
    }
}

/* "db:database" gives the service db another name. */
static void read_links(struct translation *translation, const struct keyed *item, struct container *container) {
    const struct keyed at = reading_get(translation->state, item, "links");
    if (reading_is_replaced(&at)) {
        container->links.count = 0;
    }
    if (is_shape(&at, SHAPE_LIST)) {
        read_list(translation, &at, 0, &container->links);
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

static void read_definition(struct translation *translation, const struct definition *definition,
                            struct container *container) {
    const struct keyed *item = definition->item, deploy = reading_get(translation->state, item, "deploy");
    read_build(translation, definition, container);
    read_command(translation, item, "entrypoint", container, &container->entrypoint);
    word_array_drop_empty(&container->entrypoint);
    read_command(translation, item, "command", container, &container->command);
    read_health(translation, item, container);
    take_text(translation, item, "image", &container->reference);
    take_text(translation, item, "working_dir", &container->directory);
    take_text(translation, item, "stop_signal", &container->stop_signal);
    if (translation->request->has_images) {
        take_text(translation, item, "user", &container->user);
        take_text(translation, item, "pull_policy", &container->pull_policy);
        take_flag(translation, item, "stdin_open", &container->has_open_input);
        take_flag(translation, item, "tty", &container->has_terminal);
    }
    service_files_read(translation, definition, container);
    read_restart(translation, item, container);
    read_conditions(translation, item, container);
    read_links(translation, item, container);
    read_test(translation, item, container);
    if (reading_text_at(translation->state, item, "hostname") != NULL) {
        container_mark(translation, container,
                       "its hostname: others reach it by that name, but it calls itself %.60s-1",
                       container->service->name);
    }
    mark_other_keys(translation, item, "", translated_keys, container);
    mark_other_keys(translation, &deploy, "deploy.", "replicas restart_policy", container);
}

void service_keys_read(struct translation *translation, struct container *container) {
    const struct deployed *service = container->service;
    struct variable_scope *scope = translation->state->scope;
    uint32_t published = 0, exposed = 0;
    container->image = service->image;
    for (uint32_t i = 0; i < service->definition_count && !translation->state->has_failed; i++) {
        translation->state->scope = service->definitions[i].scope;
        read_definition(translation, &service->definitions[i], container);
        read_port(translation, service->definitions[i].item, "ports", &published);
        read_port(translation, service->definitions[i].item, "expose", &exposed);
    }
    if (service->readiness.is_disabled) {
        container->health = (struct word_array){.is_given = true};
    }
    container->port = published != 0 ? published : exposed;
    translation->state->scope = scope;
}
