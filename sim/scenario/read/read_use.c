/* Dependencies between systems: which system serves which dependency of a model, and how it is called. */
#include "sim/machine/cluster.h"
#include "sim/scenario/read/reader.h"

#include <assert.h>
#include <string.h>

struct use_reading {
    struct call_policy policy;
    sim_time pool_wait; /* only checked here; read_services.c takes it */
    bool passes_deadline;
    double share;
    uint32_t count;
};

#define SYSTEMS_SCHEMA "{\"type\": [\"string\", \"array\"], \"minItems\": 1, \"items\": {\"type\": \"string\"}}"

static const struct field use_fields[] = {
    {.name = "system",
     .type = FIELD_CUSTOM,
     .is_required = true,
     .schema = SYSTEMS_SCHEMA,
     .expected = "the name of a system",
     .meaning = "The system to call. For a feed's queue also an array, with a system for each region"},
    {.name = "pool_wait",
     .is_of_extension = true,
     .type = FIELD_DURATION,
     .offset = offsetof(struct use_reading, pool_wait),
     .meaning =
         "For a service: the longest wait for a connection of the \"pool\", after which the step fails. Default: "
         "until the deadline"},
    {.name = "pass_deadline",
     .type = FIELD_FLAG,
     .offset = offsetof(struct use_reading, passes_deadline),
     .preset = "true",
     .meaning = "Whether deadlines travel with calls, as in gRPC. With false, as in most HTTP services, a call goes on "
                "after the request's deadline, and the called system learns of no deadline"},
    {.name = "share",
     .type = FIELD_SHARE,
     .offset = offsetof(struct use_reading, share),
     .preset = "1",
     .meaning =
         "Share of the requests that call this system; only for models that let the scenario name their dependencies"},
    {.name = "count",
     .type = FIELD_COUNT,
     .offset = offsetof(struct use_reading, count),
     .low = 1,
     .high = 1000,
     .preset = "1",
     .meaning = "Number of calls that a request makes if it calls this system; only for models that let the scenario "
                "name their "
                "dependencies"},
    {.name = NULL}};

const struct object_type use_type = {.name = "use",
                                     .what = "the name of a system, or an object such as {\"system\": \"store\", "
                                             "\"retries\": {\"attempts\": 3}}",
                                     .fields = use_fields,
                                     .also = &policy_type,
                                     .also_offset = offsetof(struct use_reading, policy),
                                     .short_schema = SYSTEMS_SCHEMA};

/* ---- The dependencies that a model declares ---- */

static bool is_open(const struct model_use *use) {
    return strcmp(use->name, "*") == 0;
}

static uint32_t count_declared(const struct model *model) {
    uint32_t count = 0;
    while (model != NULL && model->uses != NULL && model->uses[count].name != NULL && !is_open(&model->uses[count])) {
        count++;
    }
    return count;
}

/* The row that describes a dependency with this name; NULL: the model has none. */
static const struct model_use *find_declared(const struct model *model, const char *name) {
    const struct model_use *use = model->uses;
    while (use->name != NULL && !is_open(use) && strcmp(use->name, name) != 0) {
        use++;
    }
    return use->name != NULL ? use : NULL;
}

static void fail_unknown_use(struct reader *reader, const cJSON *at, const struct model *model) {
    uint32_t count = count_declared(model);
    const char **names = arena_alloc(&reader->source->arena, (count + 1) * sizeof *names);
    for (uint32_t i = 0; i < count; i++) {
        names[i] = model->uses[i].name;
    }
    if (count == 0) {
        reader_fail(reader, at, "the model \"%s\" calls no other system; remove \"%s\"", model->name, at->string);
    } else {
        reader_fail_unknown(reader, at, true, "use", at->string, names, count);
    }
}

static void check_suited(struct reader *reader, const cJSON *at, const struct system_config *system, uint32_t use,
                         uint32_t used) {
    const struct model *model = system->model, *asked = reader->systems[used].model;
    const char *wrong = model->check_use != NULL && asked != NULL && system->params != NULL
                            ? model->check_use(system->params, use, asked)
                            : NULL;
    if (wrong == NULL && model->check_used != NULL && asked != NULL && system->params != NULL &&
        reader->systems[used].params != NULL) {
        wrong = model->check_used(system->params, use, asked, reader->systems[used].params);
    }
    if (wrong != NULL) {
        reader_fail(reader, at, "the model \"%s\" of \"%s\" cannot be used as \"%s\": %s", asked->name,
                    reader->systems[used].name, at->string, wrong);
    }
}

static void check_apart(struct reader *reader, const cJSON *uses, const struct model *model,
                        const struct use_config *configs, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (configs[i].system != UINT32_MAX && configs[i].system == configs[k].system &&
                model_use_at(model, i)->is_apart && model_use_at(model, k)->is_apart) {
                reader_fail(reader, uses, "\"%s\" and \"%s\" are both \"%s\"; expected a separate system for each",
                            configs[k].name, configs[i].name, reader->systems[configs[i].system].name);
                return;
            }
        }
    }
}

/* A dependency must support the operations that a system requests from it or forwards to it. */
static void check_served(struct reader *reader, const cJSON *at, const struct system_config *system,
                         const struct model_use *use, uint32_t used) {
    const struct model *asked = reader->systems[used].model;
    if (asked == NULL || use->operations == 0 || (use->operations & ~asked->operations) == 0) {
        return;
    }
    if (use->other_operations != 0 && (use->other_operations & ~asked->operations) == 0) {
        return;
    }
    struct text missing = {0};
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        if ((use->operations & ~asked->operations & 1u << kind) != 0) {
            text_add(&missing, "%s%s", missing.length > 0 ? ", " : "", operation_name((enum operation_kind)kind));
        }
    }
    reader_fail(reader, at, "\"%s\" calls its \"%s\" for %s, which the model \"%s\" of \"%s\" does not support",
                system->name, use->name, missing.bytes, asked->name, reader->systems[used].name);
    text_free(&missing);
}

static_assert(ABILITY_COUNT <= 64, "sets of operations and abilities have a bit for each");

uint64_t reader_abilities(const struct model *model) {
    return model->operations | (uint64_t)model->has_versions << ABILITY_VERSIONS |
           (uint64_t)model->has_lifetimes << ABILITY_LIFETIMES | (uint64_t)model->has_groups << ABILITY_GROUPS |
           (uint64_t)model->has_fences << ABILITY_FENCES;
}

const char *reader_ability_name(uint32_t ability) {
    return ability == ABILITY_VERSIONS    ? "cas by version"
           : ability == ABILITY_LIFETIMES ? "write with a lifetime"
           : ability == ABILITY_GROUPS    ? "receive in several groups"
           : ability == ABILITY_FENCES    ? "write with a fencing token"
                                          : operation_name((enum operation_kind)ability);
}

static void follow_operations(struct reader *reader, const cJSON *at, uint32_t system, uint64_t abilities, bool *seen) {
    const struct system_config *config = &reader->systems[system];
    uint32_t declared = count_declared(config->model);
    seen[system] = true;
    for (uint32_t i = 0; config->model != NULL && config->model->uses != NULL && i < config->use_count; i++) {
        const struct model_use *use = &config->model->uses[i < declared ? i : declared];
        uint32_t next = config->uses[i].system;
        const struct model *model = next == UINT32_MAX ? NULL : reader->systems[next].model;
        if (!use->is_passed_on || model == NULL || seen[next]) {
            continue;
        }
        /* Operations that the system handles without forwarding them. */
        uint64_t kept = use->operations == 0 ? 0 : ((UINT64_C(1) << OPERATION_COUNT) - 1) & ~use->operations;
        for (uint32_t kind = 0; kind < ABILITY_COUNT; kind++) {
            if ((abilities & ~kept & ~reader_abilities(model) & UINT64_C(1) << kind) != 0) {
                reader_fail(reader, at,
                            "\"%s\" forwards operations to \"%s\", but the model \"%s\" has no operation \"%s\"",
                            config->name, reader->systems[next].name, model->name, reader_ability_name(kind));
                return;
            }
        }
        follow_operations(reader, at, next, abilities, seen);
    }
}

static bool *none_seen(struct reader *reader) {
    return arena_alloc(&reader->source->arena, reader->scenario->system_count * sizeof(bool));
}

void check_passed_on(struct reader *reader, const cJSON *at, uint32_t system, uint64_t abilities) {
    follow_operations(reader, at, system, abilities, none_seen(reader));
}

/* ---- Cycles ---- */

/* Marks the direct and indirect dependencies of `from`. */
static void mark_asked(const struct reader *reader, uint32_t from, bool *seen) {
    const struct system_config *config = &reader->systems[from];
    for (uint32_t i = 0; i < config->use_count; i++) {
        uint32_t next = config->uses[i].system;
        if (next != UINT32_MAX && !seen[next]) {
            seen[next] = true;
            mark_asked(reader, next, seen);
        }
    }
}

/* Systems that depend on each other in a cycle would call each other forever. Without latency, simulated time would
 * never advance. */
static void check_circle(struct reader *reader, const cJSON *item, uint32_t system) {
    const struct dist *latency = &reader->scenario->network.base.latency;
    if (latency->kind != DIST_CONSTANT || latency->a > 0) {
        return;
    }
    bool *seen = none_seen(reader);
    mark_asked(reader, system, seen);
    if (seen[system]) {
        size_t mark = reader_enter(reader, "uses");
        reader_fail(reader, json_get(item, "uses"),
                    "\"%s\" calls itself through other systems, and the network has no latency: its requests would "
                    "loop forever at one instant",
                    reader->systems[system].name);
        reader_leave(reader, mark);
    }
}

/* ---- Reading ---- */

static const cJSON *systems_of(const cJSON *use) {
    return cJSON_IsObject(use) ? json_get(use, "system") : use;
}

/* `name` is the text in `item` that names the system. */
static struct use_config read_use(struct reader *reader, const cJSON *item, const cJSON *name,
                                  const struct system_config *system) {
    struct use_reading reading = {.policy = {.retries = {.timeout = SIM_NEVER}}};
    cJSON *short_form = cJSON_IsObject(item) ? NULL : cJSON_CreateObject();
    const cJSON *outer = reader->preset_of;
    struct use_config use = {.name = arena_text(reader->arena, item->string), .system = UINT32_MAX};
    if (short_form != NULL) {
        cJSON_AddItemToObject(short_form, "system", cJSON_CreateString(""));
        reader->preset_of = item;
    }
    reader_object(reader, &use_type, short_form != NULL ? short_form : item, &reading);
    reader->preset_of = outer;
    if (!cJSON_IsObject(item) || json_get(item, "deadline") == NULL) {
        /* A node that calls on behalf of a client waits as long as the client does. */
        reading.policy.deadline = SIM_NEVER;
    }
    read_late_replies(reader, item, system->is_service, &reading.policy);
    reading.policy.hides_deadline = !reading.passes_deadline;
    const char *text = name == NULL ? NULL : reader_text(reader, name, use_type.what);
    use.system = text == NULL ? UINT32_MAX : reader_system(reader, name, text);
    if (use.system != UINT32_MAX) {
        read_route(reader, short_form != NULL ? short_form : item, use.system, system_is_placed(system),
                   &reading.policy);
        const struct model *used = reader->systems[use.system].model;
        use.asks_followers = used != NULL && used->has_leader && reading.policy.route != ROUTE_LEADER;
        if (&reader->systems[use.system] == system) {
            reader_fail(reader, name, "the system calls itself; expected another one");
        }
    }
    struct call_policy *policy = reader_alloc(reader, 1, sizeof *policy);
    *policy = reading.policy;
    use.policy = policy;
    use.share = reading.share;
    use.count = reading.count;
    cJSON_Delete(short_form);
    return use;
}

struct use_config read_plain_use(struct reader *reader, const cJSON *at, const struct system_config *system,
                                 const char *name, uint32_t used) {
    struct use_reading reading = {.policy = {.retries = {.timeout = SIM_NEVER}}};
    const cJSON *outer = reader->preset_of;
    cJSON *plain = cJSON_CreateObject();
    cJSON_AddItemToObject(plain, "system", cJSON_CreateString(""));
    reader->preset_of = at;
    reader_object(reader, &use_type, plain, &reading);
    read_route(reader, plain, used, system_is_placed(system), &reading.policy);
    reader->preset_of = outer;
    cJSON_Delete(plain);
    struct call_policy *policy = reader_alloc(reader, 1, sizeof *policy);
    *policy = reading.policy;
    policy->deadline = SIM_NEVER;
    return (struct use_config){.name = arena_text(reader->arena, name),
                               .system = used,
                               .policy = policy,
                               .share = reading.share,
                               .count = reading.count};
}

/* `at` is the system's "uses", or the system itself if it has none. `configs` has `count` dependencies; those that the
 * model declares come first. `like` is the product that the system names, or NULL. */
static void check_missing(struct reader *reader, const cJSON *at, const char *like, const struct system_config *system,
                          const struct use_config *configs, uint32_t count) {
    const struct model *model = system->model;
    uint32_t declared = count_declared(model);
    const struct model_use *open = &model->uses[declared];
    bool has_own_parts = open->name != NULL && open->order_part != NULL && count > declared;
    for (uint32_t i = 0; i < declared; i++) {
        const struct model_use *use = &model->uses[i];
        if (configs[i].policy != NULL) { /* it is given but invalid, which is reported elsewhere */
            continue;
        }
        const char *wrong = use->is_optional && model->check_use != NULL && system->params != NULL
                                ? model->check_use(system->params, i, NULL)
                                : NULL;
        if (wrong != NULL && like != NULL) {
            reader_fail(reader, at,
                        "\"%s\" needs another system as its \"%s\": %s; expected \"uses\": {\"%s\": ...} with the name "
                        "of that system",
                        like, use->name, wrong, use->name);
        } else if (wrong != NULL) {
            reader_fail(reader, at, "the model \"%s\" has no \"%s\": %s; expected \"uses\": {\"%s\": ...}", model->name,
                        use->name, wrong, use->name);
        }
        if (!use->is_optional && !(has_own_parts && use->order_part != NULL)) {
            reader_fail(reader, at,
                        "the model \"%s\" needs a system as its \"%s\" (%s); expected \"uses\": {\"%s\": ...}",
                        model->name, use->name, use->meaning, use->name);
        }
    }
    if (open->name != NULL && !open->is_optional && count == declared) {
        reader_fail(reader, at,
                    "the model \"%s\" needs at least one system (%s); expected \"uses\" with a name for each, such as "
                    "{\"first\": \"store\"}",
                    model->name, open->meaning);
    }
}

/* Limits the number of systems in an order, because a larger order could not be checked. */
static void check_order_parts(struct reader *reader, const cJSON *uses, const struct model *model,
                              const struct use_config *configs, uint32_t count) {
    uint32_t parts = 0;
    for (uint32_t i = 0; i < count; i++) {
        parts += configs[i].system != UINT32_MAX && model_use_at(model, i)->order_part != NULL;
    }
    if (parts > ORDER_PARTS_MOST) {
        reader_fail(reader, uses, "an order takes %u systems; expected at most %d", parts, ORDER_PARTS_MOST);
    }
}

/* ---- A system for each region ---- */

static bool is_per_region(const struct model *model, const cJSON *item) {
    const struct model_use *use = model != NULL && model->uses != NULL ? find_declared(model, item->string) : NULL;
    return use != NULL && use->is_per_region && cJSON_IsArray(systems_of(item)) && systems_of(item)->child != NULL;
}

static bool has_node_in(const struct reader *reader, const struct system_config *system, uint32_t region) {
    for (uint32_t i = 0; system->regions != NULL && i < system->nodes; i++) {
        if (network_is_within(&reader->scenario->network, system->regions[i],
                              network_region_of(&reader->scenario->network, region))) {
            return true;
        }
    }
    return false;
}

/* The first of the systems has been read. The others become further dependencies of the same name. A node calls the
 * first system that is in its region, or else the first of all. */
static void read_per_region(struct reader *reader, const cJSON *item, struct system_config *system) {
    const struct model_use *row = find_declared(system->model, item->string);
    const uint32_t first = (uint32_t)(row - system->model->uses), before = reader->source->problems.count;
    struct use_config *uses =
        reader_alloc(reader, system->use_count + (uint32_t)cJSON_GetArraySize(systems_of(item)), sizeof *uses);
    uint32_t *by_node = reader_alloc(reader, system->nodes, sizeof *by_node);
    memcpy(uses, system->uses, system->use_count * sizeof *uses);
    for (uint32_t i = 0; i < system->nodes; i++) {
        by_node[i] = first;
    }
    uses[first].by_node = by_node;
    system->uses = uses;
    for (const cJSON *name = systems_of(item)->child->next; name != NULL; name = name->next) {
        const struct use_config use = read_use(reader, item, name, system);
        if (reader->source->problems.count > before) {
            return;
        }
        check_served(reader, item, system, row, use.system);
        check_suited(reader, item, system, first, use.system);
        bool is_called = false;
        for (uint32_t i = 0; system->regions != NULL && i < system->nodes; i++) {
            const bool is_served = has_node_in(reader, &reader->systems[uses[by_node[i]].system], system->regions[i]);
            if (!is_served && has_node_in(reader, &reader->systems[use.system], system->regions[i])) {
                by_node[i] = system->use_count;
                is_called = true;
            }
        }
        if (!is_called) {
            reader_fail(reader, name,
                        "no node of \"%s\" would call \"%s\"; expected one system for each region of its \"placement\"",
                        system->name, name->valuestring);
        }
        uses[system->use_count++] = use;
    }
}

static void read_all_per_region(struct reader *reader, const cJSON *uses, struct system_config *system) {
    const cJSON *child;
    cJSON_ArrayForEach(child, uses) {
        if (reader->source->problems.count == 0 && is_per_region(system->model, child)) {
            size_t mark = reader_enter(reader, "uses");
            reader_enter(reader, child->string);
            read_per_region(reader, child, system);
            reader_leave(reader, mark);
        }
    }
}

/* ---- All dependencies ---- */

/* Dependencies that the model declares are in the order of its table, whether given or not; others follow. */
static void read_uses_of(struct reader *reader, const cJSON *item, struct system_config *system) {
    const cJSON *uses = json_get(item, "uses"), *child;
    const struct model *model = system->model;
    uint32_t declared = count_declared(model), count = declared;
    if (uses != NULL && !cJSON_IsObject(uses)) {
        size_t mark = reader_enter(reader, "uses");
        reader_fail_expected(reader, uses, "an object of systems, such as {\"db\": \"store\"}");
        reader_leave(reader, mark);
        return;
    }
    struct use_config *configs = reader_alloc(reader, declared + (uint32_t)cJSON_GetArraySize(uses), sizeof *configs);
    for (uint32_t i = 0; i < declared; i++) {
        configs[i] = (struct use_config){.name = model->uses[i].name, .system = UINT32_MAX};
    }
    size_t mark = reader_enter(reader, "uses");
    cJSON_ArrayForEach(child, uses) {
        size_t inner = reader_enter(reader, child->string);
        const struct model_use *use = NULL;
        const cJSON *name = is_per_region(model, child) ? systems_of(child)->child : systems_of(child);
        struct use_config config = read_use(reader, child, name, system);
        if (model != NULL && model->uses != NULL) {
            use = find_declared(model, child->string);
            if (use == NULL) {
                fail_unknown_use(reader, child, model);
            } else if (config.system != UINT32_MAX) {
                check_served(reader, child, system, use, config.system);
                check_suited(reader, child, system, (uint32_t)(use - model->uses), config.system);
            }
        } else if (model != NULL && model->reply == NULL) { /* it could not take a reply */
            fail_unknown_use(reader, child, model);
        }
        configs[use != NULL && !is_open(use) ? (uint32_t)(use - model->uses) : count++] = config;
        reader_leave(reader, inner);
    }
    reader_leave(reader, mark);
    if (model != NULL && model->uses != NULL) {
        uint32_t described = model->uses[declared].name != NULL ? count : declared; /* others are unknown */
        const char *like = cJSON_GetStringValue(json_get(item, "like"));
        check_missing(reader, uses != NULL ? uses : item, like, system, configs, count);
        check_apart(reader, uses != NULL ? uses : item, model, configs, described);
        check_order_parts(reader, uses != NULL ? uses : item, model, configs, described);
    }
    system->uses = configs;
    system->use_count = count;
    read_all_per_region(reader, uses, system);
}

void read_uses(struct reader *reader, const cJSON *systems) {
    const cJSON *child;
    uint32_t at = 0;
    cJSON_ArrayForEach(child, systems) {
        size_t mark = reader_enter(reader, child->string);
        if (cJSON_IsObject(child)) {
            read_uses_of(reader, child, &reader->systems[at]);
        }
        at++;
        reader_leave(reader, mark);
    }
    at = 0;
    cJSON_ArrayForEach(child, systems) {
        size_t mark = reader_enter(reader, child->string);
        check_circle(reader, child, at++);
        reader_leave(reader, mark);
    }
}
