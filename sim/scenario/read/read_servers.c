/* The list of servers: their zones, the nodes that run on them, and what they store. */
#include "sim/check/trait_values.h"
#include "sim/machine/cluster.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/places/regions.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/read/reader.h"

#include <assert.h>
#include <string.h>

struct listing {
    struct reader *reader;
    const struct network_config *network;
    struct server_config *servers;
    uint32_t count, capacity;
    bool *has_zones; /* by place: implied ones */
    uint32_t *turns; /* by place: the servers there of the system that is being listed */
};

/* ---- Zones ---- */

static void imply_zones(struct listing *it) {
    struct network_config *network = &it->reader->scenario->network;
    const uint32_t count = network->region_count, all = (1 + IMPLIED_ZONES) * count;
    if (count == 0 || all > MOST_REGIONS) {
        return;
    }
    const char **names = (const char **)reader_alloc(it->reader, all, sizeof *names);
    for (uint32_t region = 0; region < count; region++) {
        const char *name = names[region] = network->regions[region];
        const struct place *place = place_of_name(name, regions_cloud(network));
        const struct zone_style style = zone_style_of(name);
        it->has_zones[region] = place != nullptr && place_zones(place)[0] != '\0' &&
                                network_region_of(network, region) == region && !region_has_zones(network, region);
        for (uint32_t i = 0; i < IMPLIED_ZONES; i++) {
            names[network_implied_zone(network, region, i)] =
                arena_format(it->reader->arena, "%s%s%c", name, style.separator, style.signs[i]);
        }
    }
    network->regions = names;
    network->implied_count = all - count;
}

/* The servers of a system take a region's zones in turn. One skips the zone `apart`. */
static uint32_t next_zone(const struct listing *it, uint32_t place, uint32_t apart) {
    if (place == CONFIG_NO_REGION || !it->has_zones[place]) {
        return place;
    }
    it->turns[place] += network_implied_zone(it->network, place, it->turns[place]) == apart;
    return network_implied_zone(it->network, place, it->turns[place]++);
}

/* ---- Data ---- */

/* A cache or a gateway passes its data on. */
static bool keeps_data(const struct system_config *system) {
    for (uint32_t i = 0; i < system->use_count && system->model->uses != nullptr; i++) {
        if (system->uses[i].system != UINT32_MAX && model_use_at(system->model, i)->is_passed_on) {
            return false;
        }
    }
    return true;
}

static bool stores(const struct system_config *system, uint32_t node) {
    const bool is_master =
        node == 0 && traits_have(&(struct traits){.model = system->model, .params = system->params}, TRAIT_MASTER);
    const bool is_witness = node < 64 && (trait_nodes(system, TRAIT_WITNESSES) >> node & 1) != 0;
    return !is_master && !is_witness &&
           node + traits_integer(system, "arbiters") < system->nodes - system->client_nodes;
}

/* The bytes of each node that stores data. */
static double bytes_of_node(const struct system_config *system) {
    if (system->existing_count == 0 || !keeps_data(system)) {
        return 0;
    }
    uint32_t storing = 0;
    for (uint32_t node = 0; node < system->nodes; node++) {
        storing += stores(system, node);
    }
    const uint32_t copies = system->is_replicated ? count_copies(system) : 1;
    return storing > 0 ? system_existing_bytes(system) * (copies < storing ? copies : storing) / storing : 0;
}

/* ---- Servers ---- */

static struct server_config *add_server(struct listing *it, const struct system_config *system, uint32_t zone) {
    it->servers = arena_array_reserve(it->reader->arena, it->servers, it->count, &it->capacity, sizeof *it->servers);
    it->servers[it->count] = (struct server_config){.system = (uint32_t)(system - it->reader->systems), .zone = zone};
    return &it->servers[it->count++];
}

static void add_node(const struct listing *it, struct server_config *server, node_id node, double bytes) {
    node_id *nodes = reader_alloc(it->reader, server->node_count + 1, sizeof *nodes);
    for (uint32_t i = 0; i < server->node_count; i++) {
        nodes[i] = server->nodes[i];
    }
    nodes[server->node_count++] = node;
    server->nodes = nodes;
    server->stored_bytes += bytes;
}

/* The emptiest server of `owner` in this place that has no node of the system yet; nullptr: there is none. */
static struct server_config *find_shared(const struct listing *it, uint32_t owner, const struct system_config *system,
                                         uint32_t place) {
    struct server_config *best = nullptr;
    for (uint32_t i = 0; i < it->count && owner != UINT32_MAX; i++) {
        struct server_config *server = &it->servers[i];
        const bool is_free = server->system == owner && network_is_within(it->network, server->zone, place) &&
                             !system_has_node(system, server->nodes[server->node_count - 1]);
        best = is_free && (best == nullptr || server->node_count < best->node_count) ? server : best;
    }
    return best;
}

/* A product may have replicas that its model keeps within each node. If the product counts them among its "nodes", the
 * "placement" goes on for them. */
static void add_replicas(struct listing *it, const struct system_config *system, const cJSON *item, double bytes) {
    cJSON *whole = cJSON_Duplicate(item, true);
    like_write_out(whole);
    const struct product *product = like_product(item);
    const uint32_t counted = like_servers_per_node(whole);
    const uint32_t each = product != nullptr && product->servers_of_node > 0 ? product->servers_of_node : counted;
    const cJSON *placement = json_get(item, "placement");
    const uint32_t listed = cJSON_IsArray(placement) && counted > 1 ? (uint32_t)cJSON_GetArraySize(placement) : 0;
    for (uint32_t i = system->nodes; i < each * system->nodes; i++) {
        const uint32_t node = i % system->nodes,
                       own = system->regions != nullptr ? system->regions[node] : CONFIG_NO_REGION;
        const uint32_t place =
            listed > 0
                ? region_index(it->network, cJSON_GetStringValue(cJSON_GetArrayItem(placement, (int)(i % listed))))
                : own;
        add_node(it, add_server(it, system, next_zone(it, place, system_zone_of(system, node))),
                 system->first_node + node, bytes);
    }
    cJSON_Delete(whole);
}

static void add_system(struct listing *it, struct system_config *system, const cJSON *item, uint32_t owner) {
    uint32_t *zones = reader_alloc(it->reader, system->nodes, sizeof *zones);
    const double bytes = bytes_of_node(system);
    memset(it->turns, 0, it->network->region_count * sizeof *it->turns);
    for (uint32_t node = 0; node < system->nodes; node++) {
        zones[node] = system->regions != nullptr ? system->regions[node] : CONFIG_NO_REGION;
        if (node < system->nodes - system->client_nodes) {
            struct server_config *server = find_shared(it, owner, system, zones[node]);
            server = server != nullptr ? server : add_server(it, system, next_zone(it, zones[node], CONFIG_NO_REGION));
            add_node(it, server, system->first_node + node, bytes > 0 && stores(system, node) ? bytes : 0);
            zones[node] = server->zone;
        }
    }
    system->zones = zones;
    if (like_product(item) != nullptr) {
        add_replicas(it, system, item, bytes);
    }
}

/* The system that "servers" names; UINT32_MAX: there is none. */
static uint32_t read_owner(struct reader *reader, const cJSON *systems, const cJSON *item) {
    const cJSON *stated = json_get(item, "servers");
    const size_t mark = reader_enter(reader, "systems");
    reader_enter(reader, item->string);
    reader_enter(reader, "servers");
    const char *name = reader_text(reader, stated, "the name of a system");
    const uint32_t owner = name != nullptr ? reader_system(reader, stated, name) : UINT32_MAX;
    if (owner != UINT32_MAX && json_get(json_get(systems, name), "servers") != nullptr) {
        reader_fail(reader, stated, "\"%s\" has no servers of its own; expected a system without \"servers\"", name);
    }
    reader_leave(reader, mark);
    return owner;
}

void read_servers(struct reader *reader) {
    struct scenario *scenario = reader->scenario;
    const cJSON *systems = json_get(reader->source->tree, "systems");
    const uint32_t places_named = scenario->network.region_count;
    struct listing it = {.reader = reader,
                         .network = &scenario->network,
                         .has_zones = arena_alloc(&reader->source->arena, (places_named + 1) * sizeof *it.has_zones),
                         .turns = arena_alloc(&reader->source->arena, (places_named + 1) * sizeof *it.turns)};
    imply_zones(&it);
    for (int shares = 0; shares < 2; shares++) {
        struct system_config *system = reader->systems;
        for (const cJSON *item = systems != nullptr ? systems->child : nullptr; item != nullptr;
             item = item->next, system++) {
            assert(system < reader->systems + scenario->system_count);
            if ((json_get(item, "servers") != nullptr) == shares) {
                add_system(&it, system, item, shares ? read_owner(reader, systems, item) : UINT32_MAX);
            }
        }
    }
    scenario->servers = it.servers;
    scenario->server_count = it.count;
}
