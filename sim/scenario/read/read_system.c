/* The systems: their models, and the number and properties of their machines. */
#include "sim/scenario/common_name.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/placement.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/product.h"
#include "sim/scenario/product/products.h"
#include "sim/scenario/read/additions.h"
#include "sim/scenario/read/count_limits.h"
#include "sim/scenario/read/network/homes.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/real_server.h"

#include <string.h>

static const char *const full_choices[] = {"drop", "reject", NULL};       /* in the order of enum full_queue_policy */
static const char *const order_choices[] = {"first-in", "last-in", NULL}; /* enum queue_order */
static const char *const queue_bug_choices[] = {"none", "late-count", NULL};

/* Linux writes data older than 30 s to disk (vm.dirty_expire_centisecs), even if the program has not requested a
 * sync. */
static const sim_time patience_of_systems = 30 * SIM_SECOND;

static const struct field periodic_fields[] = {
    {.name = "every",
     .type = FIELD_DURATION,
     .low = 1e-9,
     .high = -1,
     .is_required = true,
     .meaning = "Time between two syncs; a crash loses all writes since the last one"},
    {.name = NULL}};

const struct object_type periodic_sync_type = {.name = "periodic-sync",
                                               .what =
                                                   "\"always\", \"never\", or an object such as {\"every\": \"10s\"}",
                                               .fields = periodic_fields,
                                               .is_whole = true,
                                               .short_schema = "{\"enum\": [\"always\", \"never\"]}"};

static bool read_when(struct reader *reader, const struct field *field, const cJSON *item, void *to) {
    static const char *const names[] = {"always", "never"};
    (void)field;
    sim_time *delay = to;
    if (!cJSON_IsString(item)) {
        uint32_t before = reader->source->problems.count;
        reader_object(reader, &periodic_sync_type, item, to);
        return reader->source->problems.count == before;
    }
    for (uint32_t i = 0; i < 2; i++) {
        if (strcmp(names[i], item->valuestring) == 0) {
            *delay = i == 0 ? 0 : patience_of_systems;
            return true;
        }
    }
    return reader_fail_expected(reader, item, periodic_sync_type.what);
}

static const struct field disk_fields[] = {
    {.name = "sync",
     .type = FIELD_DIST,
     .offset = offsetof(struct system_config, disk_sync),
     .preset = "\"0ms\"",
     .meaning = "Time that a sync takes to make data durable, excluding the time to transfer the bytes"},
    {.name = "throughput",
     .type = FIELD_BANDWIDTH,
     .offset = offsetof(struct system_config, disk_bits_per_second),
     .preset = "\"500MB/s\"",
     .meaning = "Throughput of syncs, and of reading the disk after a restart"},
    {.name = "read",
     .type = FIELD_DIST,
     .offset = offsetof(struct system_config, disk_read),
     .preset = "\"0ms\"",
     .meaning = "How long a running node takes to read one block, excluding the time to transfer its bytes; only some "
                "models read blocks. Reads and syncs wait in the same queue"},
    {.name = "when",
     .type = FIELD_CUSTOM,
     .offset = offsetof(struct system_config, disk_delay),
     .object = &periodic_sync_type,
     .read = read_when,
     .preset = "\"always\"",
     .meaning = "always: a write finishes when a sync has made it durable. {\"every\": \"10s\"}: it finishes "
                "immediately, and a power failure loses all writes since the last sync. never: the operating system "
                "chooses when to sync, so up to 30 s of writes can be lost"},
    {.name = "sync_state",
     .type = FIELD_FLAG,
     .offset = offsetof(struct system_config, disk_syncs_state),
     .preset = "false",
     .meaning = "Whether \"when\" delays only the syncs of a node's log. Its other records, such as its term and vote, "
                "are then durable at once, as in Kafka"},
    {.name = "checkpoint_every",
     .type = FIELD_DURATION,
     .offset = offsetof(struct system_config, checkpoint_every),
     .meaning = "Longest time between two checkpoints. With checkpoints, a restart reads only the log since the last "
                "one, and a clean stop ends with one. Default: no limit"},
    {.name = "checkpoint_size",
     .type = FIELD_BYTES,
     .offset = offsetof(struct system_config, checkpoint_bytes),
     .meaning = "Longest log between two checkpoints. Default: no limit"},
    {.name = NULL}};

const struct object_type disk_type = {
    .name = "disk", .what = "an object that describes the disks", .fields = disk_fields};

static const struct field clock_fields[] = {
    {.name = "offset",
     .type = FIELD_CUSTOM,
     .expected = "a duration such as \"-5ms\", or an array of them",
     .schema = "{\"anyOf\": [{\"$ref\": \"#/$defs/signed-duration\"}, {\"type\": \"array\", \"minItems\": 1, "
               "\"items\": {\"$ref\": \"#/$defs/signed-duration\"}}]}",
     .meaning =
         "Wall clock minus true time, or an array with one value per node. A shorter array is repeated. Default: 0"},
    {.name = "drift_ppm",
     .type = FIELD_CUSTOM,
     .expected = "a number, or an array of them",
     .schema = "{\"anyOf\": [{\"type\": \"number\"}, {\"type\": \"array\", \"minItems\": 1, \"items\": {\"type\": "
               "\"number\"}}]}",
     .meaning = "How much faster than true time both clocks run, in parts per million, or an array with one value per "
                "node. A shorter array is repeated. Default: 0"},
    {.name = NULL}};

const struct object_type clock_type = {
    .name = "clock", .what = "an object with \"offset\" or \"drift_ppm\"", .fields = clock_fields};

static const struct field queue_fields[] = {
    {.name = "limit",
     .type = FIELD_COUNT,
     .offset = offsetof(struct system_config, queue_limit),
     .low = 0,
     .high = 1e9,
     .preset = "10000",
     .meaning = "Maximum number of messages waiting for a core, excluding those in service"},
    {.name = "value_limit",
     .type = FIELD_BYTES,
     .offset = offsetof(struct system_config, value_limit_bytes),
     .meaning =
         "Largest value or message that a node accepts. It rejects the write of a larger one. Default: no limit"},
    {.name = "when_full",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct system_config, when_full),
     .choices = full_choices,
     .preset = "\"drop\"",
     .meaning = "reject: requests fail immediately, and all other messages are dropped"},
    {.name = "order",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct system_config, queue_order),
     .choices = order_choices,
     .preset = "\"first-in\"",
     .meaning =
         "Which request is served next: the oldest, or with last-in the newest. Other messages keep their order"},
    {.name = "bug",
     .type = FIELD_CHOICE,
     .offset = offsetof(struct system_config, queue_bug),
     .choices = queue_bug_choices,
     .preset = "\"none\"",
     .meaning = "late-count: measures the length of the queue incorrectly, to test the check of Little's law"},
    {.name = NULL}};

const struct object_type queue_type = {
    .name = "queue", .what = "an object with \"limit\" or \"when_full\"", .fields = queue_fields};

#define HANDLERS_SCHEMA                                                                                                \
    "{\"type\": \"object\", \"additionalProperties\": {\"type\": \"array\", \"items\": {\"$ref\": \"#/$defs/step\"}}}"

static const struct field system_fields[] = {
    {.name = "model",
     .type = FIELD_CUSTOM,
     .is_required = true,
     .schema = "{\"type\": \"string\"}",
     .expected = "the name of a model",
     .meaning = "The model that runs on the nodes"},
    {.name = "like",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"string\"}",
     .expected = "the name of a product",
     .meaning = "A product, such as \"postgres\", instead of \"model\". It stands for the model and the settings that "
                "behave as the product does by default; `spacelike explain postgres` shows them. Other keys override "
                "them, and \"params\" merge"},
    {.name = "nodes",
     .type = FIELD_COUNT,
     .offset = offsetof(struct system_config, nodes),
     .low = 1,
     .high = SCENARIO_MOST_ENDPOINTS,
     .preset = "1",
     .meaning = "Number of nodes"},
    {.name = "params",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"object\"}",
     .expected = "an object of parameters",
     .meaning = "The model's parameters"},
    {.name = "disk", .type = FIELD_OBJECT, .object = &disk_type, .preset = "{}", .meaning = "Disks of the nodes"},
    {.name = "clock", .type = FIELD_CUSTOM, .object = &clock_type, .meaning = "Clocks of the nodes"},
    {.name = "cores",
     .type = FIELD_COUNT,
     .offset = offsetof(struct system_config, cores),
     .low = 1,
     .high = 100000,
     .preset = "1",
     .meaning = "Cores per node: how many messages it can process at the same time. The typical machine has 8"},
    {.name = "service",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"object\", \"additionalProperties\": {\"$ref\": \"#/$defs/distribution\"}}",
     .expected = "an object of message types and durations",
     .meaning =
         "Processing time per message type (\"raft.append\"), \"request\", \"reply\" (from systems that it calls; "
         "default as \"request\"), \"timer\" (including disk completions) or \"default\" (everything else; default 0). "
         "\"key\" is added for each key of a request"},
    {.name = "queue",
     .type = FIELD_OBJECT,
     .object = &queue_type,
     .preset = "{}",
     .meaning = "The queue for the cores"},
    {.name = "placement",
     .type = FIELD_CUSTOM,
     .schema = "{\"anyOf\": [{\"type\": \"string\"}, {\"type\": \"array\", \"minItems\": 1, \"items\": {\"type\": "
               "\"string\"}}, {\"type\": \"object\", \"additionalProperties\": {\"$ref\": \"#/$defs/count\"}}]}",
     .expected = "an array of regions, or their numbers of nodes",
     .meaning = "Regions or zones of the nodes, repeated if there are fewer of them than nodes. Or counts, such as "
                "{\"us-east-1\": 2, \"eu-west-1\": 1}, whose sum is the default of \"nodes\""},
    {.name = "homes",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .object = &homes_type,
     .meaning =
         "For keys with homes: each home gets a group of this model, named like \"store-us-east-1\", which leads "
         "there. Clients ask the nearest gateway"},
    {.name = "servers",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"string\"}",
     .expected = "the name of a system",
     .meaning = "Another system, on whose servers these nodes run: each on a different one in its own place, as far as "
                "there are some. They are paid for once, and lost together. Default: each node has a server"},
    {.name = "prices",
     .role = KEY_MEASUREMENT,
     .type = FIELD_CUSTOM,
     .object = &prices_type,
     .meaning = "Prices of this system, in place of the scenario's"},
    {.name = "uses",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"object\", \"additionalProperties\": {\"$ref\": \"#/$defs/use\"}}",
     .expected = "an object of systems, such as {\"db\": \"store\"}",
     .meaning = "Other systems that this one calls, under the names that its model gives them"},
    {.name = "endpoints",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .schema = HANDLERS_SCHEMA,
     .expected = "an object of names and steps, such as {\"get\": [{\"read\": \"db.items\"}]}",
     .meaning = "For the model service: the steps that each endpoint runs for a request"},
    {.name = "consumes",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .schema = HANDLERS_SCHEMA,
     .expected = "an object such as {\"kafka.edits\": [{\"write\": \"search.items\"}]}",
     .meaning =
         "For the model service: the steps that it runs for each message of a queue or topic, or for each change "
         "of a table"},
    {.name = "every",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"object\", \"additionalProperties\": {\"type\": \"string\"}}",
     .expected = "an object of periods and endpoints, such as {\"10s\": \"sweep\"}",
     .meaning = "For the model service: endpoints that each node calls periodically, by its wall clock"},
    {.name = "named_keys",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"object\", \"additionalProperties\": {\"anyOf\": [{\"$ref\": \"#/$defs/keys\"}, {\"type\": "
               "\"object\", \"required\": [\"of\", \"count\"], \"additionalProperties\": false, \"properties\": "
               "{\"of\": {\"const\": \"request\"}, \"count\": {\"type\": \"integer\", \"minimum\": 1}}}]}}",
     .expected =
         "an object such as {\"to\": {\"uniform\": {\"count\": 100}}, \"host\": {\"of\": \"request\", \"count\": 10}}",
     .meaning = "For the model service: keys that steps can name. Each is drawn once for a request, or is the "
                "remainder of the request's key divided by \"count\""},
    {.name = "env",
     .is_of_extension = true,
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"object\", \"additionalProperties\": {\"type\": \"string\"}}",
     .expected = "an object of variables and values",
     .meaning = "For the model program: chooses among the values that the list of programs has for each variable"},
    {.name = "bandwidth",
     .type = FIELD_BANDWIDTH,
     .offset = offsetof(struct system_config, port_bits_per_second),
     .meaning = "Bandwidth of each node's network port, per direction. Default: as in \"network\""},
    {.name = NULL}};

const struct object_type system_type = {
    .name = "system", .what = "an object that describes a system", .fields = system_fields};

/* Reports an unknown model. The user may have given a product's name, or left out --plugin for a plug-in's model. */
static bool fail_model(struct reader *reader, const cJSON *at, const char *name, const char *const *names,
                       size_t count) {
    struct text models = {0};
    bool is_product = product_models(name, &models);
    if (is_product) {
        product_differences(name, &models);
        reader_fail(reader, at, "unknown model \"%s\"; expected %s%s", name, models.bytes,
                    product_find(name, NULL) != NULL ? "; did you mean \"like\" instead of \"model\"?" : "");
    } else if (text_suggest(name, names, count) != NULL) {
        reader_fail_unknown(reader, at, false, "model", name, names, count);
    } else {
        reader_fail(
            reader, at,
            "unknown model \"%.100s\"; expected one listed by spacelike models, or your own with --plugin FILE.so",
            name);
    }
    text_free(&models);
    return false;
}

static void read_model(struct reader *reader, const cJSON *item, struct system_config *system) {
    const struct model_list *models = reader->options->models;
    const cJSON *name = json_get(item, "model");
    uint32_t count = models == NULL ? 0 : models->count;
    if (name == NULL) {
        return; /* already reported */
    }
    size_t mark = reader_enter(reader, "model");
    const char **names = arena_alloc(&reader->source->arena, (count + 1) * sizeof *names);
    for (uint32_t i = 0; i < count; i++) {
        names[i] = models->models[i]->name;
        if (cJSON_IsString(name) && strcmp(names[i], name->valuestring) == 0) {
            system->model = models->models[i];
        }
    }
    if (!cJSON_IsString(name)) {
        reader_fail_expected(reader, name, "the name of a model");
    } else if (system->model == NULL && !has_extensions) {
        reader_fail_extension(reader, name, "model", name->valuestring);
    } else if (system->model == NULL) {
        fail_model(reader, name, name->valuestring, names, count);
    }
    reader_leave(reader, mark);
}

static sim_time *duration_named(const struct model *model, void *params, const char *name) {
    for (const struct parameter *it = model->parameters; it != NULL && it->name != NULL; it++) {
        if (it->type == PARAM_DURATION && strcmp(it->name, name) == 0) {
            return (sim_time *)((char *)params + it->offset);
        }
    }
    return NULL;
}

/* Whether the scenario sets the parameter. A value that comes from "like" has the place of that key. */
static bool is_own_value(const cJSON *system, const struct model *model, const char *name) {
    const cJSON *value = common_name_given(json_get(system, "params"), model->name, name);
    const cJSON *like = json_get(system, "like");
    return value != NULL && (like == NULL || value->valueint != like->valueint);
}

/* A scenario with common names must suit every model, so it cannot set Zab's init_limit. If the default of that limit
 * is too short for the election timeout, it becomes twice as long as the timeout, as in ZooKeeper. */
static void follow_election_timeout(const cJSON *system, const struct model *model, void *params) {
    if (strcmp(model->name, "zab") != 0 || is_own_value(system, model, "init_limit")) {
        return;
    }
    const sim_time *timeout = duration_named(model, params, "sync_limit");
    sim_time *limit = duration_named(model, params, "init_limit");
    if (timeout != NULL && limit != NULL && *limit < *timeout) {
        *limit = 2 * *timeout;
    }
}

/* A model's refusal may name a duration that the scenario does not set. The user needs to know its value. */
static void add_defaults(const cJSON *system, const struct model *model, const char *refusal, struct text *out) {
    struct text words = {0};
    for (const char *at = refusal; *at != '\0'; at++) {
        text_add_bytes(&words, strchr(",;:.", *at) != NULL ? " " : at, 1);
    }
    for (const struct parameter *it = model->parameters; it != NULL && it->name != NULL && words.length > 0; it++) {
        bool is_duration = it->type == PARAM_DURATION || it->type == PARAM_DURATION_RANGE;
        if (!is_duration || !text_has_word(words.bytes, it->name) || is_own_value(system, model, it->name)) {
            continue;
        }
        const cJSON *of_product = json_get(json_get(system, "params"), it->name);
        text_add(out, "; %s is ", it->name);
        if (of_product != NULL) {
            json_print(of_product, out);
        } else {
            text_add(out, "%s", it->preset);
        }
        text_add(out, " by default");
    }
    text_free(&words);
}

static void fail_params(struct reader *reader, const cJSON *item, const cJSON *at, const struct system_config *system,
                        const char *refusal) {
    struct text message = {0};
    const char *quoted = strstr(refusal, "{nodes}");
    if (quoted != NULL) {
        text_add(&message, "%.*s%u%s", (int)(quoted - refusal), refusal, system->nodes, quoted + strlen("{nodes}"));
    } else {
        text_add(&message, "%s", refusal);
    }
    add_defaults(item, system->model, refusal, &message);
    reader_fail(reader, at, "%s", message.bytes);
    text_free(&message);
}

/* An unknown parameter of a product may ask for something that its model lacks, and that no run can meet. */
static void add_unasked_gaps(struct problems *problems, uint32_t first, const struct product *product) {
    struct problem *unknown = NULL;
    for (uint32_t i = first; i < problems->kept && unknown == NULL; i++) {
        const char *message = problems->items[i].message;
        if (strstr(message, "unknown key") != NULL &&
            message[strlen(message) - 1] != '?') { /* it suggests no other key */
            unknown = &problems->items[i];
        }
    }
    if (unknown == NULL || product == NULL) {
        return;
    }
    unknown->message = arena_format(problems->arena, "%s; or a setting that spacelike explain %.*s lists",
                                    unknown->message, (int)strcspn(product->names, " "), product->names);
    const char *before = ". Not modelled: ";
    for (const struct product_gap *gap = product->not_modelled; gap != NULL && gap->text != NULL; gap++) {
        if (gap->conditions == GAP_UNASKED) {
            unknown->message = arena_format(problems->arena, "%s%s%s", unknown->message, before, gap->text);
            before = "; ";
        }
    }
}

static void read_params(struct reader *reader, const cJSON *item, struct system_config *system) {
    if (system->model == NULL) {
        return;
    }
    const struct object_type *type = fields_of_parameters(&reader->source->arena, system->model);
    const cJSON *given = json_get(item, "params");
    cJSON *empty = given == NULL ? cJSON_CreateObject() : NULL;
    void *params = reader_alloc(reader, system->model->params_bytes, 1);
    uint32_t before = reader->source->problems.count;
    size_t mark = reader_enter(reader, "params");
    if (given == NULL) {
        json_set_place(&reader->source->places, empty, json_place_of(&reader->source->places, item));
        given = empty;
    }
    read_common_names(reader, system->model, cJSON_GetObjectItemCaseSensitive(item, "params"));
    reader_object(reader, type, given, params);
    add_unasked_gaps(&reader->source->problems, before, like_product(item));
    follow_election_timeout(item, system->model, params);
    if (reader->source->problems.count == before && system->model->check_params != NULL && system->nodes > 0) {
        const char *wrong = system->model->check_params(params, system->nodes);
        if (wrong != NULL) {
            struct text mismatches = {0};
            count_limits_describe(item, system, params, &mismatches);
            fail_params(reader, item, given, system, mismatches.length > 0 ? mismatches.bytes : wrong);
            text_free(&mismatches);
        }
    }
    reader_leave(reader, mark);
    system->params =
        reader->source->problems.count == before ? params : NULL; /* later code must not use invalid values */
    cJSON_Delete(empty);
}

/* Reads one value per node with `read`, from a single value or from an array that is repeated as needed. */
static bool read_cycled(struct reader *reader, const cJSON *item, const struct field *element, void *values,
                        size_t size, uint32_t nodes) {
    if (!cJSON_IsArray(item)) {
        if (!reader_field(reader, element, item, values)) {
            return false;
        }
        for (uint32_t i = 1; i < nodes; i++) {
            memcpy((char *)values + i * size, values, size);
        }
        return true;
    }
    uint32_t count =
        reader_array(reader, item, 1, SCENARIO_MOST_ENDPOINTS, "one value per node, or fewer, which are repeated");
    if (count == UINT32_MAX) {
        return false;
    }
    bool is_good = true;
    const cJSON *child = item->child;
    double ignored; /* for checking elements that no node uses */
    for (uint32_t i = 0; i < count; i++, child = child->next) {
        size_t mark = reader_enter_element(reader, i);
        is_good =
            reader_field(reader, element, child, i < nodes ? (void *)((char *)values + i * size) : (void *)&ignored) &&
            is_good;
        reader_leave(reader, mark);
    }
    for (uint32_t i = count; i < nodes; i++) {
        memcpy((char *)values + i * size, (char *)values + (i - count) * size, size);
    }
    return is_good;
}

static void read_clock(struct reader *reader, const cJSON *item, struct system_config *system) {
    static const struct field offset = {.name = "", .type = FIELD_SIGNED_DURATION};
    static const struct field drift = {.name = "", .type = FIELD_REAL, .low = -999999, .high = 1e9};
    const cJSON *clock = json_get(item, "clock");
    if (clock == NULL) {
        return;
    }
    size_t mark = reader_enter(reader, "clock");
    reader_object(reader, &clock_type, clock, system);
    const cJSON *offsets = json_get(clock, "offset"), *drifts = json_get(clock, "drift_ppm");
    if (offsets != NULL) {
        size_t inner = reader_enter(reader, "offset");
        sim_time *values = reader_alloc(reader, system->nodes, sizeof *values);
        read_cycled(reader, offsets, &offset, values, sizeof *values, system->nodes);
        system->clock_offsets = values;
        reader_leave(reader, inner);
    }
    if (drifts != NULL) {
        size_t inner = reader_enter(reader, "drift_ppm");
        double *values = reader_alloc(reader, system->nodes, sizeof *values);
        read_cycled(reader, drifts, &drift, values, sizeof *values, system->nodes);
        system->clock_drifts = values;
        reader_leave(reader, inner);
    }
    reader_leave(reader, mark);
}

/* A server may seed its random numbers with the time, as etcd does. With equal clocks, every vote would be split. */
static void separate_clocks(struct reader *reader, const cJSON *item, struct system_config *system) {
    const sim_time step = 101; /* ns */
    if (!real_server_is(item) || cJSON_IsArray(json_get(json_get(item, "clock"), "offset"))) {
        return;
    }
    sim_time *offsets = reader_alloc(reader, system->nodes, sizeof *offsets);
    for (uint32_t i = 0; i < system->nodes; i++) {
        offsets[i] = (system->clock_offsets != NULL ? system->clock_offsets[i] : 0) + i * step;
    }
    system->clock_offsets = offsets;
}

enum { COMMON_SERVICES = 5 };

/* Names for suggestions: the model's message types, and the keys that every system has. */
static const char **service_names(struct reader *reader, const struct model *model, size_t *types) {
    *types = 0;
    while (model->messages != NULL && model->messages[*types].name != NULL) {
        (*types)++;
    }
    const char **names = arena_alloc(&reader->source->arena, (*types + COMMON_SERVICES) * sizeof *names);
    for (size_t i = 0; i < *types; i++) {
        names[i] = model->messages[i].name;
    }
    names[*types] = "default";
    names[*types + 1] = "request";
    names[*types + 2] = "timer";
    names[*types + 3] = "reply";
    names[*types + 4] = "key";
    return names;
}

static void read_service(struct reader *reader, const cJSON *item, struct system_config *system) {
    const cJSON *service = json_get(item, "service");
    if (service == NULL || system->model == NULL) {
        return;
    }
    size_t mark = reader_enter(reader, "service"), types;
    const char **names = service_names(reader, system->model, &types);
    if (!cJSON_IsObject(service)) {
        reader_fail_expected(reader, service, "an object such as {\"default\": \"20us\"}");
        reader_leave(reader, mark);
        return;
    }
    struct dist *type_services = reader_alloc(reader, types, sizeof *type_services);
    bool *type_has_service = reader_alloc(reader, types, sizeof *type_has_service);
    const cJSON *child;
    cJSON_ArrayForEach(child, service) {
        size_t index = 0, inner = reader_enter(reader, child->string);
        while (index < types + COMMON_SERVICES && strcmp(names[index], child->string) != 0) {
            index++;
        }
        if (index < types) {
            type_has_service[index] = reader_dist(reader, child, &type_services[index]);
        } else if (index == types) {
            system->has_default_service = reader_dist(reader, child, &system->service);
        } else if (index == types + 1) {
            system->has_request_service = reader_dist(reader, child, &system->request_service);
        } else if (index == types + 2) {
            system->has_timer_service = reader_dist(reader, child, &system->timer_service);
        } else if (index == types + 3) {
            system->has_reply_service = reader_dist(reader, child, &system->reply_service);
        } else if (index == types + 4) {
            system->has_key_service = reader_dist(reader, child, &system->key_service);
        } else {
            reader_fail_unknown(reader, child, true, "message type", child->string, names, types + COMMON_SERVICES);
        }
        reader_leave(reader, inner);
    }
    system->type_services = type_services;
    system->type_has_service = type_has_service;
    reader_leave(reader, mark);
}

/* A node in a region with zones goes to the zone that has the fewest nodes of its system. */
static void spread_over_zones(struct reader *reader, uint32_t *regions, uint32_t nodes) {
    const struct network_config *network = &reader->scenario->network;
    if (network->zone_regions == NULL || reader->source->problems.count > 0) {
        return;
    }
    uint32_t *sizes = arena_alloc(&reader->source->arena, network->region_count * sizeof *sizes);
    for (uint32_t node = 0; node < nodes; node++) {
        sizes[regions[node]]++;
    }
    for (uint32_t node = 0; node < nodes; node++) {
        const uint32_t region = regions[node];
        for (uint32_t zone = 0; zone < network->region_count; zone++) {
            const bool is_emptier = regions[node] == region || sizes[zone] < sizes[regions[node]];
            regions[node] =
                zone != region && network->zone_regions[zone] == region && is_emptier ? zone : regions[node];
        }
        sizes[regions[node]] += regions[node] != region;
    }
}

static void read_placement(struct reader *reader, const cJSON *item, struct system_config *system) {
    const cJSON *placement = json_get(item, "placement");
    if (placement == NULL || cJSON_IsObject(placement)) { /* counts that are still there have been refused */
        return;
    }
    size_t mark = reader_enter(reader, "placement");
    uint32_t count = 1;
    const cJSON *child = placement;
    if (!cJSON_IsString(placement)) {
        count = reader_array(reader, placement, 1, READER_MOST_ELEMENTS,
                             "an array of regions, such as [\"us-east-1\", \"eu-west-1\"]");
        child = placement->child;
    }
    if (count != UINT32_MAX) {
        uint32_t *cycle = reader_alloc(reader, count, sizeof *cycle);
        uint32_t *regions = reader_alloc(reader, system->nodes, sizeof *regions);
        for (uint32_t i = 0; i < count; i++, child = child->next) {
            size_t inner = child == placement ? reader->path_length : reader_enter_element(reader, i);
            const char *name = reader_text(reader, child, "the name of a region");
            cycle[i] = name == NULL ? CONFIG_NO_REGION : reader_region(reader, child, false, name);
            reader_leave(reader, inner);
        }
        for (uint32_t i = 0; i < system->nodes; i++) {
            regions[i] = cycle[i % count];
        }
        spread_over_zones(reader, regions, system->nodes);
        system->regions = regions;
    }
    reader_leave(reader, mark);
}

static void check_system(struct reader *reader, const cJSON *item, const struct system_config *system) {
    const char *wrong = system->model != NULL && system->model->check_system != NULL && item->string != NULL
                            ? system->model->check_system(item->string)
                            : NULL;
    const char *name = wrong != NULL ? strstr(wrong, "{system}") : NULL;
    if (name != NULL) {
        reader_fail(reader, item, "%.*s%s%s", (int)(name - wrong), wrong, item->string, name + strlen("{system}"));
    } else if (wrong != NULL) {
        reader_fail(reader, item, "%s", wrong);
    }
}

static enum restart_kind restart_of(const cJSON *item, const struct system_config *system,
                                    const struct traits *traits) {
    const struct product *product = like_product(item);
    if (product != NULL && product->restart != PRODUCT_RESTARTS_AS_MODEL) {
        return product->restart == PRODUCT_LOADS_DATA ? RESTART_LOADS_DATA : RESTART_OPENS_FILES;
    }
    if (system_has_checkpoints(system)) {
        return RESTART_OPENS_FILES;
    }
    return traits_have(traits, TRAIT_LOADS_DATA) ? RESTART_LOADS_DATA : RESTART_READS_RECORDS;
}

static void read_system(struct reader *reader, const cJSON *item, struct system_config *system) {
    struct scenario *scenario = reader->scenario;
    system->nodes = 0;
    reader_object(reader, &system_type, item, system);
    if (!cJSON_IsObject(item)) {
        return;
    }
    if (!scenario->machine.is_ideal && json_get(item, "cores") == NULL) {
        system->cores = scenario->machine.cores;
    }
    read_model(reader, item, system);
    check_system(reader, item, system);
    system->nodes = read_like_nodes(reader, item, system->nodes);
    if (cJSON_IsObject(json_get(item, "placement"))) { /* its counts have been refused, so the number is unknown */
        system->nodes = 0;
    }
    if (system->nodes > SCENARIO_MOST_ENDPOINTS - scenario->node_count) {
        reader_fail(reader, item, "too many nodes in total; expected at most %d", SCENARIO_MOST_ENDPOINTS);
        system->nodes = 0; /* later checks treat the number of nodes as unknown */
    }
    if (system->model != NULL && system->model->is_single && system->nodes > 1) {
        reader_fail(reader, json_get(item, "nodes"), "the model \"%s\" is a single server; expected \"nodes\": 1",
                    system->model->name);
    }
    system->first_node = scenario->node_count;
    scenario->node_count += system->nodes;
    read_placement(reader, item, system); /* parameters may name regions */
    reader->system = system;
    read_params(reader, item, system);
    if (system->model != NULL && system->params != NULL) {
        const struct traits traits = {.model = system->model, .params = system->params};
        system->is_replicated = traits_have(&traits, TRAIT_COPIES);
        system->is_restored = system->is_replicated && !traits_have(&traits, TRAIT_COPIES_TO_EMPTY);
        const struct model_trait *throttle = traits_next(&traits, TRAIT_COPY_THROTTLE, NULL);
        system->restore_throttle = throttle != NULL ? (uint64_t)traits_integer(system, throttle->parameter) : 0;
        system->restart = restart_of(item, system, &traits);
    }
    read_like_client_nodes(reader, item, system);
    read_clock(reader, item, system);
    separate_clocks(reader, item, system);
    read_added(reader, &(struct reading_step){.kind = READING_SYSTEM, .item = item, .system = system});
    read_service(reader, item, system);
}

static void read_system_like(struct reader *reader, cJSON *item, struct system_config *system) {
    cJSON *whole = read_like(reader, item);
    if (whole != NULL) {
        read_system(reader, whole, system);
        read_like_end(item, whole);
    }
}

void read_placement_counts(struct reader *reader) {
    const cJSON *systems = json_get(reader->source->tree, "systems");
    for (cJSON *system = cJSON_IsObject(systems) ? systems->child : NULL; system != NULL; system = system->next) {
        struct text refusal = {0};
        const cJSON *wrong = placement_write_out(reader->source->tree, system, &refusal);
        if (wrong != NULL) {
            const size_t mark = reader_enter(reader, "systems");
            reader_enter(reader, system->string);
            reader_enter(reader, "placement");
            reader_fail(reader, wrong, "%s", refusal.bytes);
            reader_leave(reader, mark);
            reader->lacks_regions = true;
        }
        text_free(&refusal);
    }
}

void read_systems(struct reader *reader, const cJSON *systems) {
    struct scenario *scenario = reader->scenario;
    if (!cJSON_IsObject(systems)) {
        reader_fail_expected(reader, systems,
                             "an object of systems, such as {\"store\": {\"model\": \"raft\", \"nodes\": 3}}");
        return;
    }
    if (systems->child == NULL) {
        reader_fail(reader, systems,
                    "found no system; expected at least one, such as {\"store\": {\"model\": \"raft\", \"nodes\": 3}}");
        return;
    }
    uint32_t count = (uint32_t)cJSON_GetArraySize(systems), at = 0;
    reader->systems = reader_alloc(reader, count, sizeof *reader->systems);
    cJSON *child;
    cJSON_ArrayForEach(child, systems) { /* names first: systems refer to each other */
        reader->systems[at++].name = arena_text(reader->arena, child->string);
    }
    scenario->systems = reader->systems;
    scenario->system_count = count;
    at = 0;
    cJSON_ArrayForEach(child, systems) {
        size_t mark = reader_enter(reader, child->string);
        if (reader_check_name(reader, child, true, child->string, reader_target_words)) {
            for (uint32_t i = 0; i < scenario->network.region_count; i++) {
                if (strcmp(scenario->network.regions[i], child->string) == 0) {
                    reader_fail(reader, child, "a region has the same name; expected different names");
                }
            }
        }
        if (json_get(child, "like") != NULL) {
            read_system_like(reader, child, &reader->systems[at]);
        } else if (!reader_fail_set_name(reader, systems, child, "system", "model")) {
            read_system(reader, child, &reader->systems[at]);
        }
        at++;
        reader_leave(reader, mark);
    }
    read_uses(reader, systems);
    read_added(reader, &(struct reading_step){.kind = READING_SYSTEMS, .item = systems});
}
