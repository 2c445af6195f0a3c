/* Faults on the leader, for a design that has none. */
#include "sim/scenario/defaults/plan.h"

#include "sim/machine/family.h"
#include "sim/scenario/places/regions.h"

#include <string.h>

/* Returns how many targets it has replaced. */
static uint32_t replace_leader(cJSON *item, const char *system, const char *node) {
    const char *text = cJSON_GetStringValue(item);
    const size_t length = strlen(system);
    if (text != NULL && (item->string == NULL || !text_is_same(item->string, "name"))) {
        const bool names_system = strncmp(text, system, length) == 0 && text[length] == '/';
        return strcmp(names_system ? text + length + 1 : text, "leader") == 0 &&
               cJSON_SetValuestring(item, node) != NULL;
    }
    uint32_t count = 0;
    for (cJSON *child = item != NULL ? item->child : NULL; child != NULL; child = child->next) {
        count += replace_leader(child, system, node);
    }
    return count;
}

static bool may_have_leader(const struct traits *traits) {
    const bool gets_stores = text_is_same(family_of_model(traits->model->name), "feed");    /* they are added later */
    return traits->model->has_leader || gets_stores || traits->model->check_system != NULL; /* a program may name one */
}

/* Depends on: the places of the design's own nodes, and those of the clients. */
void fair_aim_at_stand_in(const struct fair_facts *facts, struct fair_plan *plan) {
    const struct reader *reader = facts->reader;
    const struct network_config *network = facts->users.network;
    cJSON *faults = cJSON_GetObjectItemCaseSensitive(reader->source->tree, "faults");
    const bool is_design = reader->source->designs != NULL || traits_have(&facts->traits, TRAIT_COPIES);
    if (faults == NULL || !is_design || fair_has_system_that(reader, may_have_leader)) {
        return;
    }
    uint32_t region = CONFIG_NO_REGION;
    if (plan->places.count > 0 && plan->nodes > 0 && facts->users.home_count > 0) {
        region = fair_rank_leaders(&facts->users, &plan->places, plan->nodes, 1).regions[0];
    }
    const bool is_placed = region != CONFIG_NO_REGION && plan->places.count > 0;
    const uint32_t index = is_placed ? fair_nearest_node(network, &plan->places, plan->nodes, region) : 0;
    const char *node = arena_format(&reader->source->arena, "%s/%u", facts->name, index + 1);
    if (replace_leader(faults, facts->name, node) > 0) {
        text_add(fair_next_clause(&plan->own), "faults on the leader hit %s%s%s", node, is_placed ? " in " : "",
                 is_placed ? network->regions[plan->places.regions[index]] : "");
        text_add(&plan->stand_in, "faults on the leader hit %s*%s%s", node, is_placed ? " in " : "",
                 is_placed ? region_place(network, plan->places.regions[index]) : "");
    }
}
