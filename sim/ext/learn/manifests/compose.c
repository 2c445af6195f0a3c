/* Docker Compose files: services, with what they extend and include. A later file overrides single values of an
 * earlier one, and adds to its lists.
 *
 * Source: the Compose Specification (compose-spec/compose-spec): "Services", "Deploy", "Merge" and "Include". */
#include "sim/ext/learn/manifests/reading.h"
#include "sim/format/file.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_DEPTH = 20, MOST_FILES = 1000 };

static const struct unit_factor plain_number[] = {{"", 1}, {NULL, 0}};
static const struct unit_factor byte_units[] = {
    {"", 1},        {"b", 1},       {"B", 1},        {"k", 0x1p10}, {"K", 0x1p10}, {"kb", 0x1p10},
    {"kB", 0x1p10}, {"KB", 0x1p10}, {"KiB", 0x1p10}, {"m", 0x1p20}, {"M", 0x1p20}, {"mb", 0x1p20},
    {"Mb", 0x1p20}, {"MB", 0x1p20}, {"MiB", 0x1p20}, {"g", 0x1p30}, {"G", 0x1p30}, {"gb", 0x1p30},
    {"Gb", 0x1p30}, {"GB", 0x1p30}, {"GiB", 0x1p30}, {NULL, 0}};

/* ---- Other files ---- */

const char *compose_path(struct reading_state *state, const char *folder, const char *path) {
    return arena_format(&state->manifests->arena, "%.4000s%.4000s", path[0] != '/' ? folder : "", path);
}

static const char *folder_of(struct reading_state *state, const char *file) {
    const char *slash = strrchr(file, '/');
    return arena_format(&state->manifests->arena, "%.*s", slash != NULL ? (int)(slash + 1 - file) : 0, file);
}

/* Returns the first document of the file that a value names. After a problem, the result is a missing value. */
static struct keyed read_named_file(struct reading_state *state, const struct keyed *at) {
    const char *name = reading_text(state, at), *problem = "too many files";
    if (name == NULL) {
        return (struct keyed){0};
    }
    const char *path = compose_path(state, state->folder, name);
    const struct yaml_value *documents = name_table_get(&state->trees, path);
    if (documents == NULL && reading_spend(state, at, strlen(path))) {
        size_t length = 0;
        char *text = state->trees.count < MOST_FILES ? file_read(path, MANIFESTS_MOST_BYTES, &length, &problem) : NULL;
        if (text == NULL) {
            reading_fail(state, at, "cannot read %.200s: %s; expected a Compose file", path, problem);
        } else if (reading_spend(state, at, length)) {
            documents = yaml_tree_read(&state->manifests->arena, path, text, length, &state->budget, state->error);
            state->has_failed = documents == NULL;
            name_table_put(&state->trees, path, documents);
        }
        free(text);
    }
    return (struct keyed){.value = documents != NULL && documents->count > 0 ? documents->members[0].value : NULL};
}

/* ---- The keys of a service ---- */

static void read_replicas(struct reading_state *state, const struct keyed *item, struct deployed *service) {
    static const char *const paths[] = {"scale", "deploy.replicas"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        struct keyed at = reading_get(state, item, paths[i]);
        if (reading_is_replaced(&at)) {
            service->replicas = 1;
        }
        reading_whole(state, &at, 0, MANIFESTS_MOST_REPLICAS, &service->replicas);
    }
    service->has_replicas = true; /* only these keys can change the number of replicas */
}

static void read_limits(struct reading_state *state, const struct keyed *item, struct deployed *service) {
    static const char *const paths[][2] = {{"cpus", "mem_limit"},
                                           {"deploy.resources.limits.cpus", "deploy.resources.limits.memory"}};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        struct keyed cpus = reading_get(state, item, paths[i][0]), memory = reading_get(state, item, paths[i][1]);
        service->cpus = reading_is_replaced(&cpus) ? 0 : service->cpus;
        service->memory = reading_is_replaced(&memory) ? 0 : service->memory;
        reading_quantity(state, &cpus, plain_number, 10000, "a number of CPUs up to 10000, such as 0.5",
                         &service->cpus);
        reading_quantity(state, &memory, byte_units, 0x1p60, "a size such as 512M", &service->memory);
    }
}

/* Each of the two keys holds until a later file gives it again. */
static void read_disabling(struct reading_state *state, const struct keyed *check, struct health_probe *probe) {
    const char *disable = reading_text_at(state, check, "disable");
    struct keyed test = reading_get(state, check, "test");
    if (disable != NULL) {
        probe->is_disabled = text_has_word("true True TRUE yes on", disable);
    }
    if (reading_has(&test)) {
        probe->has_no_test = test.value->count > 0 && strcmp(test.value->members[0].value->text, "NONE") == 0;
    }
    probe->is_given = !probe->is_disabled && !probe->has_no_test;
}

static void read_healthcheck(struct reading_state *state, const struct keyed *item, struct health_probe *probe) {
    const struct health_probe usual = {
        .is_given = true, .every = 30 * SIM_SECOND, .timeout = 30 * SIM_SECOND, .failures = 3, .successes = 1};
    struct keyed check = reading_get(state, item, "healthcheck");
    if (reading_is_replaced(&check)) {
        *probe = (struct health_probe){0};
    }
    if (!reading_has(&check)) {
        return;
    }
    struct keyed every = reading_get(state, &check, "interval"), timeout = reading_get(state, &check, "timeout"),
                 delay = reading_get(state, &check, "start_period"), failures = reading_get(state, &check, "retries");
    *probe = probe->every > 0 ? *probe : usual;
    reading_duration(state, &every, &probe->every);
    reading_duration(state, &timeout, &probe->timeout);
    reading_duration(state, &delay, &probe->delay);
    reading_whole(state, &failures, 0, 1000000, &probe->failures);
    probe->every = probe->every > 0 ? probe->every : usual.every; /* to Docker, 0 means the default */
    probe->timeout = probe->timeout > 0 ? probe->timeout : usual.timeout;
    probe->failures = probe->failures > 0 ? probe->failures : usual.failures;
    read_disabling(state, &check, probe);
}

/* A list of names, or a mapping with them as keys. What follows a colon is left out: "db:database". */
static void read_names(struct reading_state *state, const struct keyed *item, const char *key,
                       struct named_texts *names) {
    struct keyed at = reading_get(state, item, key);
    bool is_mapping = reading_has(&at) && at.value->shape == SHAPE_MAPPING;
    uint32_t count = reading_count(state, &at, is_mapping ? SHAPE_MAPPING : SHAPE_LIST);
    names->count = reading_is_replaced(&at) ? 0 : names->count;
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed member = reading_member(&at, i);
        const char *name = is_mapping ? at.value->members[i].key : reading_text(state, &member);
        if (name != NULL && reading_spend(state, &member, strlen(name))) {
            name = arena_format(&state->manifests->arena, "%.*s", (int)strcspn(name, ":"), name);
            reading_put(state, &member, names, name, NULL);
        }
    }
}

/* A name under this key replaces the earlier one. */
static void read_own_name(struct reading_state *state, const struct keyed *item, const char *key,
                          struct named_texts *aliases) {
    const struct keyed at = reading_get(state, item, key);
    for (uint32_t i = 0; at.value != NULL && i < aliases->count; i++) {
        if (strcmp(aliases->items[i].text, key) == 0) {
            aliases->items[i] = aliases->items[--aliases->count];
        }
    }
    reading_put(state, item, aliases, reading_text(state, &at), key);
}

/* Under each of its networks, a service may have more names. */
static void read_network_aliases(struct reading_state *state, const struct keyed *item, struct deployed *service) {
    struct keyed at = reading_get(state, item, "networks");
    uint32_t count =
        reading_has(&at) && at.value->shape == SHAPE_MAPPING ? reading_count(state, &at, SHAPE_MAPPING) : 0;
    for (uint32_t i = 0; i < count; i++) {
        struct keyed network = reading_member(&at, i);
        read_names(state, &network, "aliases", &service->aliases);
    }
}

/* A port without a colon is published on a random host port, which no client knows. */
static void read_ports(struct reading_state *state, const struct keyed *item, struct deployed *service) {
    struct keyed ports = reading_get(state, item, "ports");
    uint32_t count = reading_count(state, &ports, SHAPE_LIST);
    service->is_exposed = service->is_exposed && !reading_is_replaced(&ports);
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed port = reading_member(&ports, i);
        if (port.value->shape == SHAPE_MAPPING) {
            struct keyed published = reading_get(state, &port, "published");
            service->is_exposed = service->is_exposed || reading_has(&published);
        } else {
            const char *text = variables_replace(state, &port, port.value->text, false);
            service->is_exposed = service->is_exposed || (text != NULL && strchr(text, ':') != NULL);
        }
    }
}

/* ---- Services ---- */

static void read_service(struct reading_state *state, const struct keyed *root, const struct keyed *item,
                         struct deployed *service, uint32_t depth);

static struct definition definition_of(struct reading_state *state, const struct keyed *item) {
    struct keyed *kept = arena_alloc(&state->manifests->arena, sizeof *kept);
    *kept = *item;
    return (struct definition){.item = kept, .folder = state->folder, .scope = state->scope};
}

static void add_definition(struct reading_state *state, const struct keyed *item, struct deployed *service) {
    service->definitions =
        arena_array_reserve(&state->manifests->arena, service->definitions, service->definition_count,
                            &service->definition_capacity, sizeof *service->definitions);
    service->definitions[service->definition_count++] = definition_of(state, item);
}

static void read_extended(struct reading_state *state, const struct keyed *root, const struct keyed *extends,
                          struct deployed *service, uint32_t depth) {
    bool is_short = extends->value->shape == SHAPE_SCALAR;
    struct keyed named = is_short ? *extends : reading_get(state, extends, "service");
    struct keyed file = is_short ? (struct keyed){0} : reading_get(state, extends, "file");
    struct keyed other = reading_has(&file) ? read_named_file(state, &file) : *root;
    struct keyed services = reading_get(state, &other, "services");
    const char *name = reading_text(state, &named);
    uint32_t count = name != NULL ? reading_count(state, &services, SHAPE_MAPPING) : 0, index = 0;
    while (index < count && strcmp(services.value->members[index].key, name) != 0) {
        index++;
    }
    if (index == count) {
        reading_fail_expected(state, named.value != NULL ? &named : extends, "the name of a service to extend");
    } else if (depth == MOST_DEPTH) {
        reading_fail(state, extends, "services extend each other in a cycle, or too often; expected at most %d steps",
                     MOST_DEPTH);
    } else {
        struct keyed base = reading_member(&services, index);
        const char *folder = state->folder;
        state->folder = reading_has(&file) ? folder_of(state, base.value->file) : folder;
        read_service(state, &other, &base, service, depth + 1);
        state->folder = folder;
    }
}

static void read_service(struct reading_state *state, const struct keyed *root, const struct keyed *item,
                         struct deployed *service, uint32_t depth) {
    struct keyed extends = reading_get(state, item, "extends"), image = reading_get(state, item, "image");
    if (reading_has(&extends)) {
        read_extended(state, root, &extends, service, depth);
    }
    add_definition(state, item, service);
    reading_image(state, &image, service);
    read_replicas(state, item, service);
    read_limits(state, item, service);
    read_healthcheck(state, item, &service->readiness);
    read_names(state, item, "depends_on", &service->needs);
    read_names(state, item, "links", &service->needs);
    read_names(state, item, "profiles", &service->profiles);
    reading_arguments(state, item, "command", service);
    read_network_aliases(state, item, service);
    read_ports(state, item, service);
    read_own_name(state, item, "container_name", &service->aliases);
    read_own_name(state, item, "hostname", &service->aliases);
}

static void read_project(struct reading_state *state, const struct keyed *root, uint32_t depth);

/* An included project has its own folder, and adds its own variables. `options` may be missing. */
static struct definition enter_included(struct reading_state *state, const struct keyed *options, const char *file) {
    const char *directory = reading_text_at(state, options, "project_directory");
    const struct keyed files = reading_get(state, options, "env_file");
    struct definition project = {.folder = folder_of(state, file),
                                 .scope = arena_alloc(&state->manifests->arena, sizeof *project.scope)};
    if (directory != NULL) {
        project.folder = arena_format(&state->manifests->arena, "%s/", compose_path(state, state->folder, directory));
    }
    project.scope->outer = state->scope;
    state->scope = project.scope;
    if (reading_has(&files)) {
        environment_read_files(state, options, state->folder, "that project");
    } else {
        env_file_read(state,
                      (struct variable_file){.path = compose_path(state, project.folder, ".env"), .is_optional = true});
    }
    return project;
}

/* The entry is a path, or has one or several under "path". */
static void read_included(struct reading_state *state, const struct keyed *entry, uint32_t depth) {
    const bool is_long = entry->value->shape == SHAPE_MAPPING;
    const struct keyed paths = is_long ? reading_get(state, entry, "path") : *entry;
    const bool is_list = reading_has(&paths) && paths.value->shape == SHAPE_LIST;
    const struct definition outer = {.folder = state->folder, .scope = state->scope};
    struct definition inner = {0};
    for (uint32_t i = 0; i < (is_list ? paths.value->count : 1) && reading_spend(state, entry, 10000); i++) {
        const struct keyed path = is_list ? reading_member(&paths, i) : paths, included = read_named_file(state, &path);
        if (included.value == NULL) {
            continue;
        }
        if (inner.scope == NULL) {
            inner = enter_included(state, is_long ? entry : &(struct keyed){0}, included.value->file);
        }
        state->folder = inner.folder;
        state->scope = inner.scope;
        read_project(state, &included, depth);
        state->folder = outer.folder;
        state->scope = outer.scope;
    }
}

static void read_includes(struct reading_state *state, const struct keyed *root, uint32_t depth) {
    struct keyed includes = reading_get(state, root, "include");
    uint32_t count = reading_count(state, &includes, SHAPE_LIST);
    if (count > 0 && depth == MOST_DEPTH) {
        reading_fail(state, &includes, "files include each other in a cycle, or too often; expected at most %d steps",
                     MOST_DEPTH);
    }
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed entry = reading_member(&includes, i);
        read_included(state, &entry, depth + 1);
    }
}

static void read_project(struct reading_state *state, const struct keyed *root, uint32_t depth) {
    struct keyed services = reading_get(state, root, "services");
    uint32_t count = reading_count(state, &services, SHAPE_MAPPING);
    read_includes(state, root, depth);
    state->documents = arena_array_reserve(&state->manifests->arena, state->documents, state->document_count,
                                           &state->document_capacity, sizeof *state->documents);
    state->documents[state->document_count++] = definition_of(state, root);
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed item = reading_member(&services, i);
        struct deployed *service = reading_service(state, &item, NULL, services.value->members[i].key);
        if (service == NULL) {
            return;
        }
        if (reading_is_replaced(&item)) {
            *service = (struct deployed){.name = service->name,
                                         .kind = service->kind,
                                         .place = reading_place(state, item.value),
                                         .replicas = reading_has(&item) ? 1 : 0};
        }
        if (reading_has(&item)) {
            read_service(state, root, &item, service, 0);
            environment_read(state, service);
        }
    }
}

/* The name has only small letters, digits, '-' and '_', and begins with neither of the last two. */
static void name_project(struct reading_state *state, const struct keyed *root) {
    const char *given = reading_text_at(state, root, "name");
    if (variables_get(state, "COMPOSE_PROJECT_NAME") != NULL) {
        return;
    }
    char *name = arena_text(&state->manifests->arena, given != NULL ? given : state->folder_name), *end = name;
    for (const char *at = name; *at != '\0'; at++) {
        if (isalnum((unsigned char)*at) || (end > name && (*at == '-' || *at == '_'))) {
            *end++ = (char)tolower((unsigned char)*at);
        }
    }
    *end = '\0';
    reading_put(state, root, &state->scope->variables, "COMPOSE_PROJECT_NAME", name);
}

void compose_read(struct reading_state *state, const struct yaml_value *document) {
    const struct keyed root = {.value = document};
    if (state->scope == NULL || !state->runs_services) {
        state->folder = folder_of(state, document->file);
    }
    if (state->scope == NULL) {
        state->scope = arena_alloc(&state->manifests->arena, sizeof *state->scope);
        env_file_read(state,
                      (struct variable_file){.path = compose_path(state, state->folder, ".env"), .is_optional = true});
    }
    state->interpolates = true;
    if (state->runs_services) {
        name_project(state, &root);
    }
    read_project(state, &root, 0);
    state->interpolates = false;
}

bool compose_is_started(struct reading_state *state, const struct deployed *service) {
    const char *active = variables_get(state, "COMPOSE_PROFILES");
    bool is_started = service->profiles.count == 0;
    while (active != NULL && *active != '\0' && !is_started) {
        size_t length = strcspn(active, ",");
        for (uint32_t i = 0; i < service->profiles.count; i++) {
            const char *profile = service->profiles.items[i].name;
            is_started =
                is_started || active[0] == '*' || (strncmp(profile, active, length) == 0 && profile[length] == '\0');
        }
        active += length + (active[length] == ',');
    }
    return is_started;
}
