/* The groups are placed as CockroachDB places the replicas of a regional table (its manual, "When to Use ZONE vs.
 * REGION Survival Goals"). The tree is rewritten, so everything after this step sees ordinary systems. */
#include "sim/scenario/read/network/homes.h"

#include "sim/base/extensions.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/product/like.h"

#include <string.h>

enum { MOST_HOMES = 32, MOST_SLOTS_A_HOME = 256, USUAL_KEYS = 1000 };
enum { ZONE_VOTERS = 3, REGION_VOTERS = 5, VOTERS_A_REGION = 2 };
enum survival { SURVIVES_ZONE, SURVIVES_REGION };

static const char *const survival_names[] = {"zone", "region", NULL};
static const char *const survival_meanings[] = {
    "three voters in the home's zones", "five voters: two at home, two in the nearest region, one in the next", NULL};

static const struct field homes_fields[] = {
    {.name = "survive",
     .type = FIELD_CHOICE,
     .choices = survival_names,
     .choice_meanings = survival_meanings,
     .preset = "\"zone\"",
     .meaning = "The loss that each group survives. If Raft's followers answer reads, other homes get a learner"},
    {.name = "placement",
     .type = FIELD_CUSTOM,
     .schema = "{\"type\": \"object\", \"additionalProperties\": {\"type\": \"array\", \"minItems\": 1, \"items\": "
               "{\"type\": \"string\"}}}",
     .expected = "places by home, such as {\"eu-west-1\": [\"eu-west-1\", \"eu-west-3\", \"eu-central-1\"]}",
     .meaning = "A region or zone for each voter of a home's group; the first one leads, and there are no learners. "
                "Other homes follow \"survive\""},
    {.name = NULL}};

const struct object_type homes_type = {
    .name = "homes", .what = "an object such as {\"survive\": \"zone\"}", .fields = homes_fields};

struct homes {
    uint32_t regions[MOST_HOMES + 1];
    uint32_t count; /* more than MOST_HOMES: there are too many */
};

static bool has_clients(const struct reader *reader, uint32_t region) {
    const struct network_config *network = &reader->scenario->network;
    const cJSON *root = reader->source->tree;
    for (const cJSON *load = designs_next_workload(root, NULL); load != NULL;
         load = designs_next_workload(root, load)) {
        for (uint32_t place = 0; place < network->region_count; place++) {
            if (network_is_within(network, place, region) &&
                cJSON_GetNumberValue(json_get(json_get(load, "clients"), network->regions[place])) > 0) {
                return true;
            }
        }
    }
    return false;
}

static struct homes list_homes(const struct reader *reader) {
    const struct network_config *network = &reader->scenario->network;
    struct homes homes = {.count = 0};
    for (uint32_t region = 0; region < network->region_count && homes.count <= MOST_HOMES; region++) {
        if (network_region_of(network, region) == region && has_clients(reader, region)) {
            uint32_t at = homes.count++; /* in order, because a home's number decides its keys */
            for (; at > 0 && regions_compare(network, region, homes.regions[at - 1]) < 0; at--) {
                homes.regions[at] = homes.regions[at - 1];
            }
            homes.regions[at] = region;
        }
    }
    return homes;
}

/* ---- The workload's keys ---- */

static const cJSON *keys_of(const cJSON *workload) {
    return json_get(json_get(workload, "keys"), "homes");
}

static double keys_a_home(const cJSON *workload) {
    const cJSON *count = json_get(keys_of(workload), "count");
    return cJSON_IsNumber(count) ? count->valuedouble : USUAL_KEYS;
}

static const cJSON *first_with_homes(const cJSON *root) {
    const cJSON *load = designs_next_workload(root, NULL);
    while (load != NULL && keys_of(load) == NULL) {
        load = designs_next_workload(root, load);
    }
    return load;
}

/* NULL: the keys can have homes. */
static const char *refuse_keys(struct reader *reader, const struct workload_config *workload,
                               const struct homes *homes) {
    const cJSON *first = first_with_homes(reader->source->tree);
    if (workload->kind != WORKLOAD_KV) {
        return "only the kind kv has keys with homes; expected that kind, or another choice of keys";
    }
    if (workload->client_regions == NULL) {
        return "a home is a region with clients; expected \"clients\" by region, such as {\"us-east-1\": 5}";
    }
    if (homes->count > MOST_HOMES) {
        return "too many homes; expected clients in at most 32 regions";
    }
    if (homes->count == 1 && workload->keys.foreign > 0) {
        return "all clients are in one region, so no key is foreign; expected \"foreign\": 0, or further regions";
    }
    const bool has_valid_counts = reader->source->problems.count == 0;
    if (first != NULL && has_valid_counts && keys_a_home(first) != (double)workload->keys.count) {
        return "workloads share their keys; expected the same \"count\" in each";
    }
    return NULL;
}

void homes_complete_keys(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    if (workload->keys.kind != KEYS_HOMES) {
        return;
    }
    const struct homes homes = list_homes(reader);
    const char *refusal = refuse_keys(reader, workload, &homes);
    if (refusal != NULL) {
        const size_t mark = reader_enter(reader, "keys.homes");
        reader_fail(reader, keys_of(item), "%s", refusal);
        reader_leave(reader, mark);
        return;
    }
    const struct network_config *network = &reader->scenario->network;
    uint32_t *by_place = reader_alloc(reader, network->region_count, sizeof *by_place);
    for (uint32_t place = 0; place < network->region_count; place++) {
        while (by_place[place] < homes.count && !network_is_within(network, place, homes.regions[by_place[place]])) {
            by_place[place]++;
        }
    }
    workload->keys.homes = by_place;
    workload->keys.home_count = homes.count;
    workload->keys.count *= homes.count;
}

/* ---- Places ---- */

static uint32_t count_zones(const struct network_config *network, uint32_t region) {
    uint32_t count = 0;
    for (uint32_t zone = 0; zone < network->region_count; zone++) {
        count += zone != region && network_is_within(network, zone, region);
    }
    return count;
}

/* Adds nodes in the region's zones in turn, or in the region itself if it has none. */
static void place_nodes(const struct network_config *network, uint32_t region, uint32_t nodes, cJSON *placement) {
    const bool has_zones = count_zones(network, region) > 0;
    for (uint32_t place = 0; nodes > 0; place = (place + 1) % network->region_count) {
        if (network_is_within(network, place, region) && (place != region) == has_zones) {
            cJSON_AddItemToArray(placement, cJSON_CreateString(network->regions[place]));
            nodes--;
        }
    }
}

static bool is_listed(const struct homes *list, uint32_t region) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->regions[i] == region) {
            return true;
        }
    }
    return false;
}

/* Adds the nearest region that has no voter yet: a home if one is left. False: there is none. */
static bool add_nearest(const struct network_config *network, const struct homes *homes, struct homes *voting) {
    const sim_time *trips = &network->round_trip[(size_t)voting->regions[0] * network->region_count];
    uint32_t best = CONFIG_NO_REGION;
    for (uint32_t region = 0; region < network->region_count; region++) {
        const bool is_free = network_region_of(network, region) == region && !is_listed(voting, region);
        const bool suits = is_listed(homes, region) || voting->count >= homes->count;
        if (is_free && suits && (best == CONFIG_NO_REGION || trips[region] < trips[best])) {
            best = region;
        }
    }
    voting->regions[voting->count++] = best;
    return best != CONFIG_NO_REGION;
}

/* ---- The systems ---- */

struct expansion {
    const struct network_config *network;
    const struct model *model;
    struct homes homes;
    int32_t survival; /* enum survival */
    cJSON *root;
    cJSON *system;                       /* as it is written, but without "homes" */
    const cJSON *placed[MOST_HOMES + 1]; /* by home: the places of its voters; NULL: `survival` decides */
};

static bool reads_nearby(const struct expansion *it) {
    cJSON *whole = cJSON_Duplicate(it->system, true);
    like_write_out(whole);
    const bool does =
        traits_have(&(struct traits){.model = it->model, .given = json_get(whole, "params")}, TRAIT_READS_NEARBY);
    cJSON_Delete(whole);
    return does;
}

/* A learner takes a home's data to another region, so there are only those that answer reads. */
static bool has_learners(const struct expansion *it) {
    return traits_parameter(it->model, "learners") != NULL && reads_nearby(it);
}

static cJSON *make_placed_group(const struct expansion *it, const cJSON *places) {
    cJSON *group = cJSON_Duplicate(it->system, true), *leaders = cJSON_CreateArray();
    for (const cJSON *place = places->child; place != NULL; place = place->next) {
        const cJSON *first = places->child;
        while (!text_is_same(first->valuestring, place->valuestring)) {
            first = first->next;
        }
        if (first == place) {
            cJSON_AddItemToArray(leaders, cJSON_CreateString(place->valuestring));
        }
    }
    designs_add(designs_object_at(group, "params"), "leaders", leaders);
    designs_add(group, "nodes", cJSON_CreateNumber(cJSON_GetArraySize(places)));
    designs_add(group, "placement", cJSON_Duplicate(places, true));
    return group;
}

/* Whether the group of home number `index` has a voter outside that home. */
static bool leaves_home(const struct expansion *it, uint32_t index) {
    if (it->placed[index] == NULL) {
        return it->survival == SURVIVES_REGION;
    }
    for (const cJSON *place = it->placed[index]->child; place != NULL; place = place->next) {
        if (!network_is_within(it->network, region_index(it->network, place->valuestring), it->homes.regions[index])) {
            return true;
        }
    }
    return false;
}

static cJSON *make_group(const struct expansion *it, uint32_t home) {
    const struct network_config *network = it->network;
    cJSON *group = cJSON_Duplicate(it->system, true), *params = designs_object_at(group, "params");
    cJSON *placement = cJSON_CreateArray(), *leaders = cJSON_CreateArray();
    const uint32_t voters = it->survival == SURVIVES_ZONE ? ZONE_VOTERS : REGION_VOTERS;
    struct homes voting = {.regions = {home}, .count = 1};
    for (uint32_t left = voters; left > 0;) {
        const uint32_t region = voting.regions[voting.count - 1];
        const uint32_t here = it->survival == SURVIVES_ZONE || left < VOTERS_A_REGION ? left : VOTERS_A_REGION;
        place_nodes(network, region, here, placement);
        cJSON_AddItemToArray(leaders, cJSON_CreateString(network->regions[region]));
        left -= here;
        if (left > 0) {
            add_nearest(network, &it->homes, &voting);
        }
    }
    for (uint32_t i = 0; i < it->homes.count && has_learners(it); i++) {
        place_nodes(network, it->homes.regions[i], !is_listed(&voting, it->homes.regions[i]), placement);
    }
    const uint32_t nodes = (uint32_t)cJSON_GetArraySize(placement);
    designs_add(group, "nodes", cJSON_CreateNumber(nodes));
    designs_add(group, "placement", placement);
    designs_add(params, "leaders", leaders);
    if (nodes > voters || (like_product(group) != NULL && like_product(group)->group_voters > 0)) {
        designs_add(params, "voters", cJSON_CreateNumber(voters));
    }
    if (nodes > voters) {
        designs_add(params, "learners", cJSON_CreateNumber(nodes - voters));
    }
    return group;
}

/* A gateway calls a group as the first workload's clients would. */
static cJSON *make_use(const struct expansion *it, uint32_t index, const char *group) {
    static const char *const copied[] = {"deadline", "retries"};
    const cJSON *load = first_with_homes(it->root);
    cJSON *use = cJSON_CreateObject();
    cJSON_AddStringToObject(use, "system", group);
    for (size_t i = 0; i < sizeof copied / sizeof copied[0]; i++) {
        if (json_get(load, copied[i]) != NULL) {
            cJSON_AddItemToObject(use, copied[i], cJSON_Duplicate(json_get(load, copied[i]), true));
        }
    }
    /* If all replicas are far away, the nearest one saves nothing, and its redirect costs a second long trip. */
    if ((has_learners(it) && it->placed[index] == NULL) || (reads_nearby(it) && leaves_home(it, index))) {
        cJSON_AddStringToObject(use, "route", "nearest");
        if (json_get(load, "avoid_down") != NULL) {
            cJSON_AddItemToObject(use, "avoid_down", cJSON_Duplicate(json_get(load, "avoid_down"), true));
        }
    } else {
        cJSON_DeleteItemFromObjectCaseSensitive(cJSON_GetObjectItemCaseSensitive(use, "retries"), "nearest_again");
    }
    return use;
}

/* A home has a server in each of three zones, or as many as its own placement has voters there. Each has a gateway. */
static uint32_t count_servers(const struct expansion *it, uint32_t index) {
    const uint32_t home = it->homes.regions[index];
    uint32_t count = 0;
    if (it->placed[index] == NULL) {
        return ZONE_VOTERS;
    }
    for (const cJSON *place = it->placed[index]->child; place != NULL; place = place->next) {
        count += network_is_within(it->network, region_index(it->network, place->valuestring), home);
    }
    return count > 0 ? count : 1;
}

static cJSON *make_gateways(const struct expansion *it) {
    const double keys = keys_a_home(first_with_homes(it->root));
    cJSON *gateways = cJSON_CreateObject(), *placement = cJSON_CreateArray();
    for (uint32_t i = 0; i < it->homes.count; i++) {
        place_nodes(it->network, it->homes.regions[i], count_servers(it, i), placement);
    }
    if (json_get(it->system, "prices") != NULL) {
        cJSON_AddItemToObject(gateways, "prices", cJSON_Duplicate(json_get(it->system, "prices"), true));
    }
    cJSON_AddStringToObject(gateways, "model", "shards");
    cJSON_AddNumberToObject(gateways, "nodes", cJSON_GetArraySize(placement));
    cJSON_AddItemToObject(gateways, "placement", placement);
    cJSON *params = cJSON_AddObjectToObject(gateways, "params");
    cJSON_AddStringToObject(params, "scheme", "range");
    cJSON_AddNumberToObject(params, "keys", keys * it->homes.count);
    cJSON_AddNumberToObject(params, "slots", (keys < MOST_SLOTS_A_HOME ? keys : MOST_SLOTS_A_HOME) * it->homes.count);
    cJSON_AddObjectToObject(gateways, "uses");
    return gateways;
}

static const struct model *find_model(const struct reader *reader, const cJSON *system) {
    const struct product *product = like_product(system);
    const char *name = product != NULL ? product->model : cJSON_GetStringValue(json_get(system, "model"));
    return model_list_find(reader->options->models, name);
}

/* The first key of the system that would say where its nodes are, or what they do; NULL: there is none. */
static const cJSON *find_own_placing(const cJSON *system) {
    static const char *const of_system[] = {"nodes", "placement", "servers"}, *const of_params[] = {
                                                                                  "leaders", "first_leader", "voters",
                                                                                  "learners", "witnesses"};
    const cJSON *found = NULL;
    for (size_t i = 0; i < sizeof of_system / sizeof of_system[0] && found == NULL; i++) {
        found = json_get(system, of_system[i]);
    }
    for (size_t i = 0; i < sizeof of_params / sizeof of_params[0] && found == NULL; i++) {
        found = json_get(json_get(system, "params"), of_params[i]);
    }
    return found;
}

static bool can_expand(struct reader *reader, const struct expansion *it, const cJSON *item) {
    const struct traits traits = {.model = it->model, .given = json_get(it->system, "params")};
    const cJSON *load = first_with_homes(it->root), *own = find_own_placing(it->system);
    struct homes voting = {.regions = {it->homes.regions[0]}, .count = 1};
    if (!traits_have(&traits, TRAIT_LEADERS) || !traits_have(&traits, TRAIT_QUORUM)) {
        return reader_fail(reader, item, "\"%s\" has no consensus groups; expected a model such as raft or paxos",
                           it->model->name);
    }
    if (load == NULL || it->homes.count == 0) {
        return reader_fail(reader, item,
                           "no key has a home; expected \"clients\" by region in the workload, and \"keys\": "
                           "{\"homes\": {\"count\": 100}}");
    }
    if (own != NULL) {
        return reader_fail(reader, own, "\"homes\" places the nodes and their leaders itself; expected no \"%s\"",
                           own->string);
    }
    if (it->survival == SURVIVES_REGION &&
        !(add_nearest(it->network, &it->homes, &voting) && add_nearest(it->network, &it->homes, &voting))) {
        return reader_fail(reader, item,
                           "a group survives a region only if it is in three; expected more in \"network.regions\"");
    }
    /* The rest is wrong in the workload or in "params", whose own readers say so. */
    const cJSON *params = json_get(it->system, "params");
    return it->homes.count <= MOST_HOMES && keys_a_home(load) >= 1 && (params == NULL || cJSON_IsObject(params));
}

/* The name of a system has fewer kinds of characters than that of a region. */
static const char *name_group(struct reader *reader, const char *system, const char *region) {
    char *name = arena_format(&reader->source->arena, "%s-%s", system, region);
    const char *const allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    for (char *at = name + strspn(name, allowed); *at != '\0'; at += strspn(at, allowed)) {
        *at = '_';
    }
    return name;
}

static void expand(struct reader *reader, cJSON *systems, const struct expansion *it) {
    const char *name = arena_text(&reader->source->arena, it->system->string);
    cJSON *gateways = make_gateways(it);
    for (uint32_t i = 0; i < it->homes.count; i++) {
        const char *group = name_group(reader, name, it->network->regions[it->homes.regions[i]]);
        if (json_get(systems, group) != NULL) {
            reader_fail(reader, json_get(systems, group), "\"%s\" is the name of a home's group; expected another one",
                        group);
        }
        cJSON *added =
            it->placed[i] != NULL ? make_placed_group(it, it->placed[i]) : make_group(it, it->homes.regions[i]);
        designs_add(added, "servers", cJSON_CreateString(name));
        cJSON_AddItemToObject(systems, group, added);
        cJSON_AddItemToObject(cJSON_GetObjectItemCaseSensitive(gateways, "uses"), group, make_use(it, i, group));
    }
    designs_place(gateways, it->system->valueint);
    cJSON_ReplaceItemInObjectCaseSensitive(systems, name, gateways);
}

static void read_placement(struct reader *reader, const cJSON *item, struct expansion *it) {
    enum { MOST_VOTERS = 15 };
    if (item == NULL) {
        return;
    }
    const size_t mark = reader_enter(reader, "placement");
    if (!cJSON_IsObject(item)) {
        reader_fail_expected(reader, item, homes_fields[1].expected);
    }
    for (const cJSON *entry = cJSON_IsObject(item) ? item->child : NULL; entry != NULL; entry = entry->next) {
        const size_t inner = reader_enter(reader, entry->string);
        const uint32_t region = reader_region(reader, entry, true, entry->string);
        uint32_t index = 0;
        while (index < it->homes.count && it->homes.regions[index] != region) {
            index++;
        }
        if (region != CONFIG_NO_REGION && index == it->homes.count) {
            reader_fail(reader, entry, "\"%s\" is no home; expected a region with clients", entry->string);
        } else if (region != CONFIG_NO_REGION &&
                   reader_array(reader, entry, 1, MOST_VOTERS, "an array with a place for each voter") != UINT32_MAX) {
            it->placed[index] = entry;
            for (const cJSON *place = entry->child; place != NULL; place = place->next) {
                const char *name = reader_text(reader, place, "a region or zone");
                if (name != NULL) {
                    reader_region(reader, place, false, name);
                }
            }
        }
        reader_leave(reader, inner);
    }
    reader_leave(reader, mark);
}

static void write_out_system(struct reader *reader, cJSON *systems, cJSON *system) {
    struct expansion it = {.network = &reader->scenario->network,
                           .model = find_model(reader, system),
                           .homes = list_homes(reader),
                           .root = reader->source->tree,
                           .system = system};
    cJSON *item = cJSON_DetachItemFromObjectCaseSensitive(system, "homes");
    const uint32_t before = reader->source->problems.count;
    const size_t mark = reader_enter(reader, "systems");
    reader_enter(reader, system->string);
    reader_enter(reader, "homes");
    reader_object(reader, &homes_type, item, &it.survival);
    read_placement(reader, json_get(item, "placement"), &it);
    if (reader->source->problems.count == before && it.model != NULL && can_expand(reader, &it, item)) {
        if (cJSON_GetArraySize(systems) == 1) {
            designs_name_target(it.root, system->string);
        }
        expand(reader, systems, &it);
    }
    reader_leave(reader, mark);
    cJSON_Delete(item);
}

void homes_mark_regions(const struct reader *reader, const cJSON *system, bool *marks) {
    if (json_get(system, "homes") == NULL) {
        return;
    }
    const char *survival = cJSON_GetStringValue(json_get(json_get(system, "homes"), "survive"));
    const cJSON *placement = json_get(json_get(system, "homes"), "placement");
    const struct network_config *network = &reader->scenario->network;
    const bool spreads = survival != NULL && text_is_same(survival, survival_names[SURVIVES_REGION]);
    const struct homes homes = list_homes(reader);
    for (uint32_t i = 0; i < homes.count; i++) {
        struct homes voting = {.regions = {homes.regions[i]}, .count = 1};
        const cJSON *places = json_get(placement, network->regions[homes.regions[i]]);
        for (const cJSON *place = cJSON_IsArray(places) ? places->child : NULL; place != NULL; place = place->next) {
            const uint32_t region = network_region_of(network, region_index(network, cJSON_GetStringValue(place)));
            if (region != CONFIG_NO_REGION) {
                marks[region] = true;
            }
        }
        for (uint32_t placed = VOTERS_A_REGION; spreads && places == NULL && placed < REGION_VOTERS;
             placed += VOTERS_A_REGION) {
            add_nearest(&reader->scenario->network, &homes, &voting);
        }
        for (uint32_t k = 0; k < voting.count && voting.regions[k] != CONFIG_NO_REGION; k++) {
            marks[voting.regions[k]] = true;
        }
    }
}

void homes_write_out(struct reader *reader) {
    cJSON *systems = cJSON_GetObjectItemCaseSensitive(reader->source->tree, "systems");
    for (cJSON *system = cJSON_IsObject(systems) ? systems->child : NULL, *next; system != NULL; system = next) {
        next = system->next;
        if (json_get(system, "homes") != NULL && has_extensions) { /* the gateways are an extension */
            write_out_system(reader, systems, system);
        }
    }
}
