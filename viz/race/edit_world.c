/* Changes of what all designs share: the load, the seed, the round trips and the regions. */
#include "viz/race/edit.h"

#include "sim/scenario/derive.h"
#include "sim/scenario/regions.h"

#include <string.h>

void race_step_load(struct race *race, bool is_more) {
    const cJSON *control = race->sides[0].load;
    cJSON *value = edit_next_value(control, is_more);
    struct edit edit;
    edit_begin(race, &edit);
    if (value == NULL) {
        edit_refuse(&edit, "The load cannot go further.");
        return;
    }
    designs_put(edit_object(edit_workload(&edit), "arrivals"), strrchr(json_get(control, "path")->valuestring, '.') + 1,
                value);
    edit_commit(&edit);
}

void race_step_seed(struct race *race, bool is_more) {
    const uint64_t seed = race->sides[0].scenario->seed;
    struct edit edit;
    edit_begin(race, &edit);
    if (seed == (is_more ? UINT64_MAX : 0)) {
        edit_refuse(&edit, "The seed cannot go further.");
        return;
    }
    derive_set_seed(edit.root, is_more ? seed + 1 : seed - 1);
    edit_commit(&edit);
}

/* ---- The forms of "regions" ---- */

static cJSON *regions_of(const struct edit *edit) {
    return cJSON_GetObjectItemCaseSensitive(json_get(edit->root, "network"), "regions");
}

static cJSON *names_of(const struct edit *edit) {
    cJSON *regions = regions_of(edit);
    return cJSON_IsArray(regions) ? regions : cJSON_GetObjectItemCaseSensitive(regions, "names");
}

static bool is_text(const cJSON *item, const char *text) {
    return cJSON_IsString(item) && strcmp(item->valuestring, text) == 0;
}

/* A row such as ["us-east-1", "eu-west-1", "68ms"], unlike one of a matrix. */
static bool is_pair(const cJSON *row) {
    sim_time time;
    return cJSON_GetArraySize(row) == 3 && cJSON_IsString(row->child) && cJSON_IsString(row->child->next) &&
           !json_read_time(row->child, &time) && !json_read_time(row->child->next, &time) &&
           (cJSON_IsNumber(row->child->next->next) || json_read_time(row->child->next->next, &time));
}

/* A preset and a matrix are closed: no region and no pair can be added to them. */
static bool is_closed(const struct race *race, const cJSON *regions) {
    const cJSON *table = json_get(regions, "round_trip");
    return region_preset_of(&race->sides[0].scenario->network) != NULL || (table != NULL && !is_pair(table->child));
}

bool race_takes_any_region(const struct race *race) {
    cJSON *resolved = cJSON_Parse(race->sides[0].scenario->resolved);
    bool takes_any = !is_closed(race, json_get(json_get(resolved, "network"), "regions"));
    cJSON_Delete(resolved);
    for (uint32_t i = 0; i < race->map->count; i++) {
        takes_any = takes_any && race->map->places[i].has_location;
    }
    return takes_any;
}

/* ---- Round trips ---- */

static void set_pair(struct edit *edit, const char *a, const char *b, sim_time time) {
    cJSON *network = edit_object(edit->root, "network"), *regions = regions_of(edit);
    if (regions != NULL && !cJSON_IsObject(regions)) {
        cJSON *whole = cJSON_CreateObject();
        cJSON_AddItemToObject(whole, cJSON_IsArray(regions) ? "names" : "cloud", cJSON_Duplicate(regions, true));
        designs_put(network, "regions", whole);
    }
    cJSON *table = edit_array(edit_object(network, "regions"), "round_trip");
    for (int i = cJSON_GetArraySize(table); i-- > 0;) {
        const cJSON *first = cJSON_GetArrayItem(table, i)->child;
        if (first != NULL &&
            ((is_text(first, a) && is_text(first->next, b)) || (is_text(first, b) && is_text(first->next, a)))) {
            cJSON_DeleteItemFromArray(table, i);
        }
    }
    cJSON *row = cJSON_CreateStringArray((const char *const[]){a, b}, 2);
    cJSON_AddItemToArray(row, edit_time(time));
    edit_insert(table, cJSON_GetArraySize(table), row);
}

static void set_link(struct edit *edit, const char *from, const char *to, sim_time latency) {
    cJSON *links = edit_array(edit_object(edit->root, "network"), "links"), *link = cJSON_CreateObject();
    for (int i = cJSON_GetArraySize(links); i-- > 0;) {
        const cJSON *old = cJSON_GetArrayItem(links, i);
        if (is_text(json_get(old, "from"), from) && is_text(json_get(old, "to"), to) &&
            json_get(old, "latency") != NULL && cJSON_GetArraySize(old) == 3) {
            cJSON_DeleteItemFromArray(links, i);
        }
    }
    cJSON_AddStringToObject(link, "from", from);
    cJSON_AddStringToObject(link, "to", to);
    cJSON_AddItemToObject(link, "latency", edit_time(latency));
    edit_insert(links, cJSON_GetArraySize(links), link);
}

/* The table of round trips is the better place, because the designs' timeouts and leaders follow from it. */
void race_set_round_trip(struct race *race, uint32_t a, uint32_t b, sim_time time) {
    const struct map_place *one = &race->map->places[a], *other = &race->map->places[b];
    struct edit edit;
    edit_begin(race, &edit);
    if (one->is_region && other->is_region && !is_closed(race, regions_of(&edit)) &&
        race->sides[0].scenario->network.link_count == 0) {
        set_pair(&edit, one->name, other->name, time);
    } else {
        set_link(&edit, one->name, other->name, time / 2);
        set_link(&edit, other->name, one->name, time / 2);
    }
    edit_commit(&edit);
}

/* ---- Regions ---- */

static void tell_added_nodes(struct race *race, const uint32_t *before) {
    struct text words = {0};
    for (uint32_t side = 0; side < race->side_count; side++) {
        const struct scenario *design = race->sides[side].scenario;
        if (design->node_count > before[side]) {
            text_add(&words, "“%s” now has %u nodes, not %u. ", designs_chosen_name(design), design->node_count,
                     before[side]);
        }
    }
    if (words.length > 0) {
        text_add(&words, "Each region gets a node, and their number is odd, so that two halves cannot tie.");
        race_notify(race, words.bytes);
    }
    text_free(&words);
}

void race_add_region(struct race *race, const char *name) {
    const struct network_config *network = &race->sides[0].scenario->network;
    struct edit edit;
    edit_begin(race, &edit);
    cJSON *clients = cJSON_GetObjectItemCaseSensitive(edit_workload(&edit), "clients");
    if (!cJSON_IsObject(clients)) {
        edit_refuse(&edit, "The users of this scenario have no regions.");
        return;
    }
    bool is_known = false;
    for (uint32_t i = 0; i < network->region_count; i++) {
        is_known = is_known || strcmp(network->regions[i], name) == 0;
    }
    uint32_t fewest = UINT32_MAX;
    for (uint32_t i = 0; i < race->map->count; i++) {
        const uint32_t count = race->map->places[i].clients[0];
        fewest = count > 0 && count < fewest ? count : fewest;
    }
    designs_put(clients, name, cJSON_CreateNumber(fewest));
    if (!is_known && names_of(&edit) != NULL) {
        edit_insert(names_of(&edit), cJSON_GetArraySize(names_of(&edit)), cJSON_CreateString(name));
    }
    uint32_t before[RACE_SIDES] = {0};
    for (uint32_t side = 0; side < race->side_count; side++) {
        before[side] = race->sides[side].scenario->node_count;
    }
    if (edit_commit(&edit)) {
        tell_added_nodes(race, before);
    }
}

static bool mentions(const cJSON *item, const char *name) {
    for (const cJSON *child = item->child; child != NULL; child = child->next) {
        if (mentions(child, name)) {
            return true;
        }
    }
    return is_text(item, name);
}

/* Removes the elements that mention the name. An array that becomes empty goes too. */
static void remove_mentions(cJSON *object, const char *key, const char *name) {
    cJSON *array = cJSON_GetObjectItemCaseSensitive(object, key);
    for (int i = cJSON_IsArray(array) ? cJSON_GetArraySize(array) : 0; i-- > 0;) {
        if (mentions(cJSON_GetArrayItem(array, i), name)) {
            cJSON_DeleteItemFromArray(array, i);
        }
    }
    if (cJSON_IsArray(array) && array->child == NULL) {
        cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    }
}

/* A placement may also be an object of counts. Its sum is the number of nodes. */
static void remove_count(cJSON *system, const char *name) {
    cJSON *counts = cJSON_GetObjectItemCaseSensitive(system, "placement");
    if (!cJSON_IsObject(counts) || cJSON_GetObjectItemCaseSensitive(counts, name) == NULL) {
        return;
    }
    cJSON_DeleteItemFromObjectCaseSensitive(counts, name);
    cJSON_DeleteItemFromObjectCaseSensitive(system, "nodes");
    if (counts->child == NULL) {
        cJSON_DeleteItemFromObjectCaseSensitive(system, "placement");
    }
}

static void remove_from_systems(cJSON *item, const char *name) {
    if (cJSON_IsObject(item)) {
        remove_mentions(item, "placement", name);
        remove_count(item, name);
        remove_mentions(item, "leaders", name);
        for (cJSON *child = item->child; child != NULL; child = child->next) {
            remove_from_systems(child, name);
        }
    }
}

/* Its requests and faults go with it. */
void race_remove_region(struct race *race, uint32_t place) {
    const char *name = race->map->places[place].name;
    struct edit edit;
    edit_begin(race, &edit);
    cJSON *workload = edit_workload(&edit), *clients = cJSON_GetObjectItemCaseSensitive(workload, "clients");
    cJSON *network = cJSON_GetObjectItemCaseSensitive(edit.root, "network"), *regions = regions_of(&edit);
    cJSON_DeleteItemFromObjectCaseSensitive(clients, name);
    if (cJSON_IsObject(clients) && clients->child == NULL) {
        edit_refuse(&edit, "At least one region needs users.");
        return;
    }
    remove_mentions(workload, edit_requests_key(&edit), name);
    remove_mentions(edit.root, "faults", name);
    remove_mentions(network, "links", name);
    remove_from_systems(edit.root, name);
    if (!is_closed(race, regions)) {
        remove_mentions(regions, "round_trip", name);
        remove_mentions(regions, "names", name);
        remove_mentions(network, "regions", name);
    }
    if (cJSON_Compare(edit.root, edit.source.tree, true)) {
        edit_refuse(&edit, "This region has no users. It holds a node that breaks ties between the others.");
        return;
    }
    edit_commit(&edit);
}
