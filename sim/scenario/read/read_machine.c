/* The key "machine", and what it fills in for each system. A system's own keys come first. */
#include "sim/scenario/read/reader.h"

#include "sim/scenario/designs.h"

#define COST(key, of)                                                                                                  \
    {                                                                                                                  \
        .name = #key, .type = FIELD_DURATION, .offset = offsetof(struct machine_config, costs.key), .low = 0,          \
        .high = 1, .meaning = "Processor time of a replicated store for " of                                           \
    }

static const struct field machine_fields[] = {
    {.name = "cores",
     .type = FIELD_COUNT,
     .offset = offsetof(struct machine_config, cores),
     .low = 1,
     .high = 100000,
     .meaning = "Cores of each node. Default: 8"},
    {.name = "bandwidth",
     .type = FIELD_BANDWIDTH,
     .offset = offsetof(struct machine_config, bits_per_second),
     .meaning = "Bandwidth of each node's port, per direction. Default: as in \"network\", or else 10 Gbit/s"},
    COST(read, "a client's read, with its reply. Default: 154us. All five defaults fit etcd. Other software can differ "
               "severalfold, so scale them to a benchmark of your own (docs/concepts/machine.md)"),
    COST(write, "a client's write, with its reply. Default: 140us"),
    COST(message,
         "sending a message to a peer, and again for receiving it. Default: 30us; published figures allow 5 to 60"),
    COST(entry, "each entry of its log, on every replica. Work on one log is serial. Default: 20us"),
    COST(kilobyte, "each 1,000 bytes of its log, likewise. Default: 7.5us"),
    {.name = NULL}};

const struct object_type machine_type = {
    .name = "machine",
    .what = "\"typical\", \"ideal\", or an object of what differs, such as {\"cores\": 4}",
    .fields = machine_fields,
    .short_schema = "{\"enum\": [\"typical\", \"ideal\"]}"};

bool read_machine(struct reader *reader, const struct field *field, const cJSON *item, void *to) {
    struct machine_config *machine = to;
    const uint32_t before = reader->source->problems.count;
    *machine = typical_machine;
    if (cJSON_IsString(item) && text_is_same(item->valuestring, "typical")) {
        return true;
    }
    if (cJSON_IsString(item) && text_is_same(item->valuestring, "ideal")) {
        *machine = (struct machine_config){.is_ideal = true};
        return true;
    }
    reader_object(reader, field->object, item, machine);
    machine->has_own_cores = json_get(item, "cores") != NULL;
    machine->has_own_port = json_get(item, "bandwidth") != NULL;
    machine->has_own_costs = cJSON_GetArraySize(item) > machine->has_own_cores + machine->has_own_port;
    return reader->source->problems.count == before;
}

void machine_choose(struct reader *reader) {
    struct scenario *scenario = reader->scenario;
    cJSON *root = reader->source->tree;
    if (json_get(root, "machine") != NULL) {
        return;
    }
    if (scenario->defaults.has_ideal_machine) {
        scenario->machine = (struct machine_config){.is_ideal = true, .is_assumed = true};
        return;
    }
    scenario->machine = reader->is_untimed ? (struct machine_config){.is_ideal = true} : typical_machine;
    designs_add(root, "machine", cJSON_CreateString(reader->is_untimed ? "ideal" : "typical"));
}

static void fill_feed_store(struct system_config *store) {
    if (store->has_default_service) {
        return;
    }
    if (!store->has_request_service) {
        store->request_service = dist_constant(FEED_STORE_REQUEST);
    }
    if (!store->has_key_service) {
        store->key_service = dist_constant(FEED_STORE_KEY);
    }
    store->has_request_service = store->has_key_service = true;
}

void machine_fill(struct reader *reader) {
    const struct scenario *scenario = reader->scenario;
    const struct machine_config *machine = &scenario->machine;
    if (machine->is_ideal) {
        return;
    }
    const bool fills_ports = machine->has_own_port || scenario->network.base.bits_per_second == 0;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        struct system_config *system = &reader->systems[i];
        if (fills_ports && system->port_bits_per_second == 0) {
            system->port_bits_per_second = machine->bits_per_second;
        }
        if (machine_is_feed_store(scenario, i)) {
            fill_feed_store(system);
        } else if (system->is_replicated) {
            system->has_costs = true;
            system->costs = machine->costs;
        }
    }
}
