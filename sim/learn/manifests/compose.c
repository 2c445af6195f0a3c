/* Docker Compose files: services, with what they extend and include. A later file overrides single values of an
 * earlier one, and adds to its lists.
 *
 * Source: the Compose Specification (compose-spec/compose-spec): "Services", "Deploy", "Merge" and "Include". */
#include "sim/format/file.h"
#include "sim/learn/manifests/reading.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_DEPTH = 20, MOST_FILES = 1000 };

static const struct unit_factor plain_number[] = {{"", 1}, {NULL, 0}};
static const struct unit_factor byte_units[] = {
    {"", 1},        {"b", 1},       {"B", 1},        {"k", 0x1p10}, {"K", 0x1p10}, {"kb", 0x1p10},
    {"kB", 0x1p10}, {"KB", 0x1p10}, {"KiB", 0x1p10}, {"m", 0x1p20}, {"M", 0x1p20}, {"mb", 0x1p20},
    {"Mb", 0x1p20}, {"MB", 0x1p20}, {"MiB", 0x1p20}, {"g", 0x1p30}, {"G", 0x1p30}, {"gb", 0x1p30},
    {"Gb", 0x1p30}, {"GB", 0x1p30}, {"GiB", 0x1p30}, {NULL, 0}};

static bool is_replaced(const struct keyed *at) {
    return at->value != NULL && at->value->replaces;
}

/* ---- Other files ---- */

static const char *path_beside(struct reading_state *state, const char *file, const char *path) {
    const char *slash = strrchr(file, '/');
    int length = slash != NULL && path[0] != '/' ? (int)(slash + 1 - file) : 0;
    return arena_format(&state->manifests->arena, "%.*s%.4000s", length, file, path);
}

/* Returns the first document of the file that a value names. After a problem, the result is a missing value. */
static struct keyed read_named_file(struct reading_state *state, const struct keyed *at) {
    const char *name = reading_text(state, at), *problem = "too many files";
    if (name == NULL) {
        return (struct keyed){0};
    }
    const char *path = path_beside(state, at->value->file, name);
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
        if (is_replaced(&at)) {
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
        service->cpus = is_replaced(&cpus) ? 0 : service->cpus;
        service->memory = is_replaced(&memory) ? 0 : service->memory;
        reading_quantity(state, &cpus, plain_number, 10000, "a number of CPUs up to 10000, such as 0.5",
                         &service->cpus);
        reading_quantity(state, &memory, byte_units, 0x1p60, "a size such as 512M", &service->memory);
    }
}

static bool is_check_disabled(struct reading_state *state, const struct keyed *check) {
    const char *disable = reading_text_at(state, check, "disable");
    struct keyed test = reading_get(state, check, "test");
    return (disable != NULL && text_has_word("true True TRUE yes on", disable)) ||
           (reading_has(&test) && test.value->count > 0 && strcmp(test.value->members[0].value->text, "NONE") == 0);
}

static void read_healthcheck(struct reading_state *state, const struct keyed *item, struct health_probe *probe) {
    const struct health_probe usual = {
        .is_given = true, .every = 30 * SIM_SECOND, .timeout = 30 * SIM_SECOND, .failures = 3, .successes = 1};
    struct keyed check = reading_get(state, item, "healthcheck");
    probe->is_given = probe->is_given && !is_replaced(&check);
    if (!reading_has(&check)) {
        return;
    }
    struct keyed every = reading_get(state, &check, "interval"), timeout = reading_get(state, &check, "timeout"),
                 delay = reading_get(state, &check, "start_period"), failures = reading_get(state, &check, "retries");
    *probe = probe->is_given ? *probe : usual;
    reading_duration(state, &every, &probe->every);
    reading_duration(state, &timeout, &probe->timeout);
    reading_duration(state, &delay, &probe->delay);
    reading_whole(state, &failures, 0, 1000000, &probe->failures);
    probe->every = probe->every > 0 ? probe->every : usual.every; /* to Docker, 0 means the default */
    probe->timeout = probe->timeout > 0 ? probe->timeout : usual.timeout;
    probe->failures = probe->failures > 0 ? probe->failures : usual.failures;
    probe->is_given = !is_check_disabled(state, &check);
}

/* A list of names, or a mapping with them as keys. What follows a colon is left out: "db:database". */
static void read_names(struct reading_state *state, const struct keyed *item, const char *key,
                       struct named_texts *names) {
    struct keyed at = reading_get(state, item, key);
    bool is_mapping = reading_has(&at) && at.value->shape == SHAPE_MAPPING;
    uint32_t count = reading_count(state, &at, is_mapping ? SHAPE_MAPPING : SHAPE_LIST);
    names->count = is_replaced(&at) ? 0 : names->count;
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed member = reading_member(&at, i);
        const char *name = is_mapping ? at.value->members[i].key : reading_text(state, &member);
        if (name != NULL && reading_spend(state, &member, strlen(name))) {
            name = arena_format(&state->manifests->arena, "%.*s", (int)strcspn(name, ":"), name);
            reading_put(state, &member, names, name, NULL);
        }
    }
}

/* A mapping, or a list of "NAME=value". A name alone takes the value of that variable. */
static void read_environment(struct reading_state *state, const struct keyed *item, struct deployed *service) {
    struct keyed at = reading_get(state, item, "environment");
    bool is_mapping = reading_has(&at) && at.value->shape == SHAPE_MAPPING;
    uint32_t count = reading_count(state, &at, is_mapping ? SHAPE_MAPPING : SHAPE_LIST);
    service->environment.count = is_replaced(&at) ? 0 : service->environment.count;
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed member = reading_member(&at, i);
        const char *text = variables_replace(state, &member, member.value->text, false);
        if (text == NULL) {
            return;
        }
        size_t length = strcspn(text, "=");
        const char *name =
            is_mapping ? at.value->members[i].key : arena_format(&state->manifests->arena, "%.*s", (int)length, text);
        bool has_value = is_mapping ? reading_has(&member) : text[length] == '=';
        reading_put(state, &member, &service->environment, name,
                    !has_value   ? variables_get(state, name)
                    : is_mapping ? text
                                 : text + length + 1);
    }
}

/* A path, or a list of paths or of mappings with a "path". */
static void read_environment_files(struct reading_state *state, const struct keyed *item, struct deployed *service) {
    struct keyed at = reading_get(state, item, "env_file");
    bool is_list = reading_has(&at) && at.value->shape == SHAPE_LIST;
    uint32_t count = is_list ? reading_count(state, &at, SHAPE_LIST) : reading_has(&at);
    for (uint32_t i = 0; i < count && reading_spend(state, &at, 10000); i++) {
        struct keyed entry = is_list ? reading_member(&at, i) : at;
        struct keyed path = entry.value->shape == SHAPE_MAPPING ? reading_get(state, &entry, "path") : entry;
        const char *name = reading_text(state, &path);
        if (name != NULL &&
            !variables_read(state, path_beside(state, entry.value->file, name), &service->environment)) {
            text_add(&state->manifests->notes, "The file of %s cannot be read, so calls of %s may be missing.\n",
                     path.path, service->name);
        }
    }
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
    service->is_exposed = service->is_exposed && !is_replaced(&ports);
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

static void add_definition(struct reading_state *state, const struct keyed *root, const struct keyed *item,
                           struct deployed *service) {
    struct arena *arena = &state->manifests->arena;
    struct keyed *kept = arena_alloc(arena, sizeof *kept);
    *kept = *item;
    service->definitions = arena_array_reserve(arena, service->definitions, service->definition_count,
                                               &service->definition_capacity, sizeof *service->definitions);
    service->definitions[service->definition_count++] = (struct definition){.item = kept, .root = root->value};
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
        read_service(state, &other, &base, service, depth + 1);
    }
}

static void read_service(struct reading_state *state, const struct keyed *root, const struct keyed *item,
                         struct deployed *service, uint32_t depth) {
    struct keyed extends = reading_get(state, item, "extends"), image = reading_get(state, item, "image");
    if (reading_has(&extends)) {
        read_extended(state, root, &extends, service, depth);
    }
    add_definition(state, root, item, service);
    reading_image(state, &image, service);
    read_replicas(state, item, service);
    read_limits(state, item, service);
    read_healthcheck(state, item, &service->readiness);
    read_names(state, item, "depends_on", &service->needs);
    read_names(state, item, "links", &service->needs);
    read_names(state, item, "profiles", &service->profiles);
    read_environment_files(state, item, service);
    read_environment(state, item, service);
    reading_arguments(state, item, "command", service);
    read_network_aliases(state, item, service);
    read_ports(state, item, service);
    reading_put(state, item, &service->aliases, reading_text_at(state, item, "container_name"), NULL);
    reading_put(state, item, &service->aliases, reading_text_at(state, item, "hostname"), NULL);
}

static void read_project(struct reading_state *state, const struct keyed *root, uint32_t depth);

/* Each entry is a path, or has one or several under "path". */
static void read_includes(struct reading_state *state, const struct keyed *root, uint32_t depth) {
    struct keyed includes = reading_get(state, root, "include");
    uint32_t count = reading_count(state, &includes, SHAPE_LIST);
    if (count > 0 && depth == MOST_DEPTH) {
        reading_fail(state, &includes, "files include each other in a cycle, or too often; expected at most %d steps",
                     MOST_DEPTH);
    }
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed entry = reading_member(&includes, i);
        struct keyed paths = entry.value->shape == SHAPE_MAPPING ? reading_get(state, &entry, "path") : entry;
        bool is_list = reading_has(&paths) && paths.value->shape == SHAPE_LIST;
        for (uint32_t k = 0; k < (is_list ? paths.value->count : 1) && reading_spend(state, &entry, 1000); k++) {
            struct keyed path = is_list ? reading_member(&paths, k) : paths, included = read_named_file(state, &path);
            read_project(state, &included, depth + 1);
        }
    }
}

static void read_project(struct reading_state *state, const struct keyed *root, uint32_t depth) {
    struct keyed services = reading_get(state, root, "services");
    uint32_t count = reading_count(state, &services, SHAPE_MAPPING);
    read_includes(state, root, depth);
    for (uint32_t i = 0; i < count && !state->has_failed; i++) {
        struct keyed item = reading_member(&services, i);
        struct deployed *service = reading_service(state, &item, NULL, services.value->members[i].key);
        if (service == NULL) {
            return;
        }
        if (is_replaced(&item)) {
            *service = (struct deployed){.name = service->name,
                                         .kind = service->kind,
                                         .place = reading_place(state, item.value),
                                         .replicas = reading_has(&item) ? 1 : 0};
        }
        if (reading_has(&item)) {
            read_service(state, root, &item, service, 0);
        }
    }
}

void compose_read(struct reading_state *state, const struct yaml_value *document) {
    if (!state->has_variables) {
        variables_read(state, path_beside(state, document->file, ".env"), NULL);
        state->has_variables = true;
    }
    state->interpolates = true;
    read_project(state, &(struct keyed){.value = document}, 0);
    state->interpolates = false;
}

bool compose_is_started(const struct reading_state *state, const struct deployed *service) {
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
