/* The prices of a scenario and of its systems, and what each system pays them for. */
#include "sim/machine/operation.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/read/reader.h"

#define PRICE(key, kind, of)                                                                                           \
    { .name = key, .type = FIELD_REAL, .offset = (kind) * sizeof(double), .low = 0, .high = 1e12, .meaning = of }

static const struct field price_fields[PRICE_KINDS + 1] = {
    PRICE("node_hour", PRICE_NODE_HOUR, "Price of a server for an hour, busy or idle"),
    PRICE("cross_region_gib", PRICE_CROSS_REGION_GIB, "Price per GiB sent to another region"),
    PRICE("network_gib", PRICE_NETWORK_GIB, "Price per GiB sent, to any destination"),
    PRICE("disk_gib", PRICE_DISK_GIB, "Price per GiB written to disks"),
    PRICE("million_syncs", PRICE_MILLION_SYNCS, "Price per million disk syncs"),
    PRICE("stored_gib_month", PRICE_STORED_GIB_MONTH,
          "Price of storing a GiB for a month. Each copy of the existing keys counts"),
    PRICE("million_reads", PRICE_MILLION_READS, "Price per million reads, whatever their size"),
    PRICE("million_writes", PRICE_MILLION_WRITES, "Price per million writes, whatever their size"),
    {.name = nullptr}};

const struct object_type prices_type = {
    .name = "prices", .what = "an object of names and amounts, such as {\"node_hour\": 0.096}", .fields = price_fields};

/* Replaces the prices that the owner states. */
static void read_own(struct reader *reader, const cJSON *owner, struct tariff *tariff) {
    if (json_get(owner, "prices") != nullptr) {
        const size_t mark = reader_enter(reader, "prices");
        reader_object(reader, &prices_type, json_get(owner, "prices"), tariff->prices);
        reader_leave(reader, mark);
    }
}

static bool has_price(const cJSON *root, const cJSON *system, enum price_kind kind) {
    return json_get(json_get(root, "prices"), price_fields[kind].name) != nullptr ||
           json_get(json_get(system, "prices"), price_fields[kind].name) != nullptr;
}

/* A count of a few seconds would be off by some percent. */
static void add_rates(const struct scenario *scenario, uint32_t system, struct tariff *tariff) {
    tariff->has_rates = scenario->phase_count == 0;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        tariff->has_rates &= !system_uses(&scenario->systems[i], system);
    }
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        if (it->target != system) {
            continue;
        }
        tariff->has_rates &= it->kind == WORKLOAD_KV && workload_has_rate(it) && it->ramp_count == 0 &&
                             !it->read_modify_write && it->from <= scenario->warmup && it->until >= scenario->duration;
        for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
            *(operation_kinds[kind].reads ? &tariff->reads_per_s : &tariff->writes_per_s) += it->rate * it->mix[kind];
        }
    }
}

/* A service charges for one copy in each region, however many it keeps there. */
static void add_servers(const struct scenario *scenario, uint32_t system, bool is_service, struct tariff *tariff) {
    uint32_t regions = 0;
    for (const struct server_config *it = scenario->servers; it < scenario->servers + scenario->server_count; it++) {
        if (it->system != system) {
            continue;
        }
        tariff->servers++;
        tariff->stored_bytes += it->stored_bytes;
        const struct server_config *first = scenario->servers;
        while (is_service && (first->system != system || network_region_of(&scenario->network, first->zone) !=
                                                             network_region_of(&scenario->network, it->zone))) {
            first++;
        }
        regions += first == it;
    }
    if (is_service) {
        tariff->service_regions = regions;
        tariff->stored_bytes = regions * system_existing_bytes(&scenario->systems[system]);
    }
}

void read_prices(struct reader *reader) {
    struct scenario *scenario = reader->scenario;
    const cJSON *root = reader->source->tree;
    struct tariff shared = {}, *tariffs = reader_alloc(reader, scenario->system_count, sizeof *tariffs);
    bool has_any = json_get(root, "prices") != nullptr && json_get(root, "prices")->child != nullptr;
    read_own(reader, root, &shared);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const cJSON *item = json_get(json_get(root, "systems"), scenario->systems[i].name);
        const size_t mark = reader_enter(reader, "systems");
        reader_enter(reader, scenario->systems[i].name);
        tariffs[i] = shared;
        read_own(reader, item, &tariffs[i]);
        reader_leave(reader, mark);
        has_any |= json_get(item, "prices") != nullptr;
    }
    for (uint32_t i = 0; has_any && i < scenario->system_count; i++) {
        const cJSON *item = json_get(json_get(root, "systems"), scenario->systems[i].name);
        const bool is_service = like_product(item) != nullptr && like_product(item)->is_serverless;
        add_servers(scenario, i, is_service, &tariffs[i]);
        add_rates(scenario, i, &tariffs[i]);
        tariffs[i].lacks_server_price =
            !is_service && tariffs[i].servers > 0 && !has_price(root, item, PRICE_NODE_HOUR);
        tariffs[i].lacks_prices =
            is_service && !(has_price(root, item, PRICE_MILLION_READS) && has_price(root, item, PRICE_MILLION_WRITES));
    }
    scenario->tariffs = has_any ? tariffs : nullptr;
}
