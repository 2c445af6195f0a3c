/* Changes of a system's machines: it moves a node, spreads the nodes, adds some, or adds cores. */
#include "sim/search/cure/change.h"

#include "sim/run/setting.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/places/cables.h"
#include "sim/scenario/places/regions.h"

enum { MOST_PLACES = 10, MOST_ADDED = 4, MOST_PLACED_NODES = 16, NEARBY_REGIONS = 2, SPREAD_PLACES = 3 };

struct site {
    const char *name, *shown;
    const char *region; /* its own name, unless it is a zone */
    bool is_new;        /* the scenario does not have it */
};

struct building {
    struct changes *changes;
    const struct scenario *scenario;
    uint32_t index;
    const struct system_config *system;
    struct site sites[MOST_PLACES]; /* those with its nodes come first */
    uint32_t site_count, used_sites;
    uint32_t node_sites[MOST_PLACED_NODES + MOST_ADDED];
};

static void add_count(const struct building *building, const char *key, uint32_t from, uint32_t to) {
    struct arena *arena = building->changes->arena;
    struct change change =
        change_of_system(arena, building->scenario, building->index, key, arena_format(arena, "%s %u", key, to));
    change.size = 1 + change_distance(from, to);
    change_add_set(arena, &change, arena_format(arena, "%s=%u", change.family, to));
    changes_add(building->changes, &change);
}

/* ---- Where nodes can be ---- */

/* Returns its index; MOST_PLACES: there is no room. */
static uint32_t add_site(struct building *building, struct site site) {
    uint32_t at = 0;
    while (at < building->site_count && !text_is_same(building->sites[at].shown, site.shown)) {
        at++;
    }
    if (at == building->site_count && at < MOST_PLACES) {
        building->sites[building->site_count++] = site;
    }
    return at;
}

static uint32_t add_own_site(struct building *building, uint32_t region) {
    const struct network_config *network = &building->scenario->network;
    return add_site(building, (struct site){.name = network->regions[region],
                                            .shown = region_place(network, region),
                                            .region = network->regions[network_region_of(network, region)]});
}

static bool has_city(const struct network_config *network, const char *city) {
    for (uint32_t i = 0; i < network->region_count; i++) {
        const struct region_location *location = region_location(network, i);
        if (location != NULL && text_is_same(location->city, city)) {
            return true;
        }
    }
    return false;
}

/* The nearest other regions of the same cloud. */
static void add_nearby_sites(struct building *building, uint32_t region) {
    const struct network_config *network = &building->scenario->network;
    const struct place *home = place_of_name(network->regions[region], regions_cloud(network));
    sim_time reached = 0;
    for (int found = 0; found < NEARBY_REGIONS && home != NULL && region_preset_of(network) == NULL; found++) {
        const struct place *nearest = NULL;
        sim_time least = SIM_NEVER;
        for (const struct place *it = places; it < places + place_count; it++) {
            if (it->cloud != home->cloud || place_is_restricted(it) || has_city(network, it->city)) {
                continue;
            }
            sim_time round_trips[4];
            cables_estimate((struct coordinates[]){home->at, it->at}, 2, round_trips);
            if (round_trips[1] > reached && round_trips[1] < least) {
                nearest = it;
                least = round_trips[1];
            }
        }
        if (nearest != NULL) {
            add_site(building, (struct site){nearest->name, nearest->city, nearest->name, true});
            reached = least;
        }
    }
}

/* A cloud's zones have the name of their region and a letter. The reader refuses those that do not exist. */
static void add_other_zones(struct building *building, uint32_t region) {
    const struct network_config *network = &building->scenario->network;
    const char *home = network->regions[region];
    for (int letter = 0; letter < SPREAD_PLACES; letter++) {
        const char *name = arena_format(building->changes->arena, "%s%c", home, 'a' + letter);
        bool is_new = true;
        for (uint32_t i = 0; i < network->region_count; i++) {
            is_new = is_new && !text_is_same(network->regions[i], name);
        }
        if (is_new) {
            add_site(building, (struct site){name, name, home, true});
        }
    }
}

/* False: some node has no place, or there are too many. */
static bool find_sites(struct building *building) {
    const struct system_config *system = building->system;
    const struct network_config *network = &building->scenario->network;
    if (system->regions == NULL || system->nodes > MOST_PLACED_NODES || system->client_nodes > 0) {
        return false;
    }
    for (uint32_t i = 0; i < system->nodes; i++) {
        building->node_sites[i] =
            system->regions[i] != CONFIG_NO_REGION ? add_own_site(building, system->regions[i]) : MOST_PLACES;
        if (building->node_sites[i] == MOST_PLACES) {
            return false;
        }
    }
    building->used_sites = building->site_count;
    const uint32_t home = network_region_of(network, system->regions[0]);
    for (uint32_t i = 0; i < network->region_count; i++) {
        const bool is_zone_at_home = i != home && network_region_of(network, i) == home;
        if (is_zone_at_home || (i != home && region_clients(building->scenario, i) > 0)) {
            add_own_site(building, i);
        }
    }
    if (home != system->regions[0] && place_of_name(network->regions[home], regions_cloud(network)) != NULL) {
        add_other_zones(building, home);
    }
    add_nearby_sites(building, home);
    for (uint32_t i = 0; i < network->region_count; i++) {
        if (!region_has_zones(network, i)) {
            add_own_site(building, i);
        }
    }
    return true;
}

/* ---- Placements ---- */

/* A scenario that lists its regions takes no others, so the list has to grow. */
static void list_new_regions(const struct building *building, struct change *change, const uint32_t *sites,
                             uint32_t nodes) {
    struct scenario *changed = derive_from_origin(building->scenario, change->sets, change->set_count);
    cJSON *tree = derive_tree(building->scenario);
    cJSON *regions = cJSON_GetObjectItemCaseSensitive(json_get(tree, "network"), "regions");
    cJSON *names = cJSON_IsObject(regions) ? cJSON_GetObjectItemCaseSensitive(regions, "names") : regions;
    for (uint32_t site = 0; site < building->site_count; site++) {
        bool is_used = false;
        for (uint32_t i = 0; i < nodes; i++) {
            is_used = is_used || sites[i] == site;
        }
        if (is_used && building->sites[site].is_new && cJSON_IsArray(names)) {
            cJSON_AddItemToArray(names, cJSON_CreateString(building->sites[site].name));
        }
    }
    if (changed == NULL && cJSON_IsArray(names)) {
        char *list = cJSON_PrintUnformatted(names);
        change_add_set(
            building->changes->arena, change,
            arena_format(building->changes->arena, "network.regions%s=%s", names != regions ? ".names" : "", list));
        cJSON_free(list);
    }
    cJSON_Delete(tree);
    scenario_free(changed);
}

static void add_placement(const struct building *building, const uint32_t *sites, uint32_t nodes, const char *words) {
    struct arena *arena = building->changes->arena;
    const uint32_t before = building->system->nodes;
    struct change change =
        change_of_system(arena, building->scenario, building->index, nodes == before ? "placement" : "nodes", words);
    change.rank = nodes == before ? RANK_MOVE : RANK_HARDWARE;
    change.size = 1 + change_distance(before, nodes);
    const char *list = "";
    bool has_new_site = false;
    for (uint32_t i = 0; i < nodes; i++) {
        list = arena_format(arena, "%s%s\"%s\"", list, i > 0 ? "," : "", building->sites[sites[i]].name);
        has_new_site = has_new_site || building->sites[sites[i]].is_new;
    }
    change_add_set(arena, &change, arena_format(arena, "systems.%s.placement=[%s]", building->system->name, list));
    if (nodes != before || !building->scenario->defaults.fills_systems) { /* a placement with counts implies it */
        change_add_set(arena, &change, arena_format(arena, "systems.%s.nodes=%u", building->system->name, nodes));
    }
    if (has_new_site) {
        list_new_regions(building, &change, sites, nodes);
    }
    changes_add(building->changes, &change);
}

/* The last node of a place moves, because the first one may be the leader. */
static void add_moves(const struct building *building) {
    const uint32_t nodes = building->system->nodes;
    uint32_t sites[MOST_PLACED_NODES + MOST_ADDED];
    for (uint32_t node = nodes; node-- > 0;) {
        const uint32_t from = building->node_sites[node];
        for (uint32_t to = 0; to < building->site_count; to++) {
            memcpy(sites, building->node_sites, sizeof sites);
            sites[node] = to;
            if (to != from) {
                add_placement(building, sites, nodes,
                              arena_format(building->changes->arena, "a node moves from %s to %s",
                                           building->sites[from].shown, building->sites[to].shown));
            }
        }
    }
}

/* For a system in one place that is far from its clients. */
static void add_relocations(const struct building *building) {
    uint32_t sites[MOST_PLACED_NODES];
    for (uint32_t to = 1; to < building->site_count && building->used_sites == 1 && building->system->nodes > 1; to++) {
        for (uint32_t i = 0; i < building->system->nodes; i++) {
            sites[i] = to;
        }
        add_placement(building, sites, building->system->nodes,
                      arena_format(building->changes->arena, "all nodes move to %s", building->sites[to].shown));
    }
}

/* Two places are not enough for a majority that survives the loss of either. It takes the first three sites, or the
 * first three in different regions. */
static void add_spread(const struct building *building, uint32_t nodes, bool needs_regions) {
    const struct site *all = building->sites;
    uint32_t sites[MOST_PLACED_NODES + MOST_ADDED], count = 0;
    for (uint32_t site = 0; site < building->site_count && count < SPREAD_PLACES; site++) {
        bool is_apart = true;
        for (uint32_t i = 0; i < count && needs_regions; i++) {
            is_apart = is_apart && !text_is_same(all[sites[i]].region, all[site].region);
        }
        if (is_apart) {
            sites[count++] = site;
        }
    }
    if (count < SPREAD_PLACES || nodes < SPREAD_PLACES) {
        return;
    }
    for (uint32_t i = SPREAD_PLACES; i < nodes; i++) {
        sites[i] = sites[i % SPREAD_PLACES];
    }
    add_placement(building, sites, nodes,
                  arena_format(building->changes->arena, "%u nodes in %s, %s and %s", nodes, all[sites[0]].shown,
                               all[sites[1]].shown, all[sites[2]].shown));
}

/* One more node anywhere. One more raises the majority of an odd number, so also two more, where there are fewest. */
static void add_nodes(const struct building *building) {
    struct arena *arena = building->changes->arena;
    const uint32_t nodes = building->system->nodes;
    uint32_t sites[MOST_PLACED_NODES + MOST_ADDED];
    memcpy(sites, building->node_sites, sizeof sites);
    for (uint32_t to = 0; to < building->site_count; to++) {
        sites[nodes] = to;
        add_placement(building, sites, nodes + 1,
                      arena_format(arena, "one more node, in %s", building->sites[to].shown));
    }
    for (uint32_t to = 0; to < building->site_count; to++) {
        sites[nodes] = to;
        sites[nodes + 1] = building->used_sites > 1 ? (to + 1) % building->site_count : to;
        add_placement(building, sites, nodes + 2,
                      arena_format(arena, "two more nodes, in %s and %s", building->sites[to].shown,
                                   building->sites[sites[nodes + 1]].shown));
    }
}

void changes_add_machines(struct changes *changes, const struct scenario *scenario, uint32_t system) {
    const struct system_config *config = &scenario->systems[system];
    const uint32_t servers = config->nodes - config->client_nodes;
    struct building building = {.changes = changes, .scenario = scenario, .index = system, .system = config};
    const bool needs_cores = dist_mean(&config->service) > 0 || config->has_request_service ||
                             config->has_key_service || config->has_costs || config->type_services != NULL;
    if (find_sites(&building)) {
        add_moves(&building);
        add_nodes(&building);
        for (uint32_t added = 0; added <= MOST_ADDED; added++) {
            add_spread(&building, config->nodes + added, false);
            add_spread(&building, config->nodes + added, true);
        }
        add_relocations(&building);
    } else {
        for (uint32_t added = 1; added <= MOST_ADDED; added++) {
            add_count(&building, "nodes", servers, servers + added);
        }
    }
    for (uint32_t factor = 2; factor <= 8 && needs_cores; factor *= 2) {
        add_count(&building, "cores", config->cores, factor * config->cores);
        add_count(&building, "nodes", servers, factor * servers);
    }
}
