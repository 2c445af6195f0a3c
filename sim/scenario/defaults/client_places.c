/* Where clients are, if the scenario gives only their number. Without a region they would be next to every node, and
 * no place on earth is. */
#include "sim/scenario/defaults/plan.h"

#include "sim/scenario/designs.h"
#include "sim/scenario/places/region_names.h"

/* The different regions of the system's nodes, in the order of the nodes. Zones count as their region. */
static struct fair_places regions_of_nodes(const struct network_config *network, const cJSON *system) {
    const struct fair_places places = fair_read_places(network, json_get(system, "placement"));
    const uint32_t nodes = fair_count_of(json_get(system, "nodes"));
    return fair_regions_of(network, places.regions, nodes > 0 && nodes < places.count ? nodes : places.count);
}

/* Gateways are where the clients of keys with homes are. */
static struct fair_places regions_of_homes(const struct network_config *network, const cJSON *root) {
    const cJSON *load = designs_next_workload(root, NULL);
    while (load != NULL && json_get(json_get(load, "keys"), "homes") == NULL) {
        load = designs_next_workload(root, load);
    }
    struct fair_places places = {.count = 0};
    const cJSON *clients = json_get(load, "clients");
    for (const cJSON *it = cJSON_IsObject(clients) ? clients->child : NULL; it != NULL; it = it->next) {
        const uint32_t place = region_index(network, it->string);
        if (place != CONFIG_NO_REGION && places.count < FAIR_MOST_PLACES) {
            places.regions[places.count++] = place;
        }
    }
    return fair_regions_of(network, places.regions, places.count);
}

/* Depends on: the number of clients, and the places of their target. */
bool fair_spread_clients(const struct reader *reader, const cJSON *system, const cJSON *planned) {
    bool has_spread = false;
    const struct network_config *network = &reader->scenario->network;
    const cJSON *root = reader->source->tree;
    for (cJSON *load = designs_next_workload(root, NULL); load != NULL; load = designs_next_workload(root, load)) {
        const cJSON *stated = json_get(load, "clients"), *target = designs_target_of(root, load);
        const struct fair_places regions = json_get(target, "homes") != NULL
                                               ? regions_of_homes(network, root)
                                               : regions_of_nodes(network, target == system ? planned : target);
        const uint32_t count = stated != NULL ? fair_count_of(stated) : regions.count;
        if (!cJSON_IsObject(load) || regions.count < 2 || count == 0 ||
            (stated != NULL && stated->valuedouble != count)) {
            continue;
        }
        cJSON *clients = cJSON_CreateObject();
        for (uint32_t i = 0; i < regions.count && i < count; i++) {
            const uint32_t share = count / regions.count + (i < count % regions.count);
            cJSON_AddNumberToObject(clients, network->regions[regions.regions[i]], share);
        }
        designs_place(clients, (stated != NULL ? stated : load)->valueint);
        if (stated != NULL) {
            cJSON_ReplaceItemInObjectCaseSensitive(load, "clients", clients);
        } else {
            cJSON_AddItemToObject(load, "clients", clients);
        }
        has_spread = true;
    }
    return has_spread;
}
