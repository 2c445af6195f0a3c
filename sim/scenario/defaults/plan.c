#include "sim/scenario/defaults/plan.h"

#include "sim/scenario/designs.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/product/product_setting.h"

#include <stdlib.h>
#include <string.h>

/* ---- Reading ---- */

uint32_t fair_count_of(const cJSON *item) {
    return cJSON_IsNumber(item) && item->valuedouble >= 1 && item->valuedouble <= SCENARIO_MOST_ENDPOINTS
               ? (uint32_t)item->valuedouble
               : 0;
}

uint32_t fair_greater(uint32_t a, uint32_t b) {
    return a > b ? a : b;
}

bool fair_calls(const struct fair_facts *facts, const cJSON *workload) {
    return designs_target_of(facts->root, workload) == facts->system;
}

static struct fair_users read_users(const struct fair_facts *facts) {
    const struct network_config *network = &facts->reader->scenario->network;
    const cJSON *root = facts->root;
    struct fair_users users = {.network = network, .places_by_latency = facts->defaults->places_by_latency};
    for (uint32_t region = 0; region < network->region_count; region++) {
        uint64_t clients = 0;
        for (const cJSON *load = designs_next_workload(root, NULL); load != NULL;
             load = designs_next_workload(root, load)) {
            if (fair_calls(facts, load)) {
                clients += fair_count_of(json_get(json_get(load, "clients"), network->regions[region]));
            }
        }
        fair_users_add(&users, region, clients);
    }
    return users;
}

/* The share of writes in the system's first workload. Without a mix, it reads as often as it writes. */
static double read_write_share(const struct fair_facts *facts) {
    const cJSON *load = designs_next_workload(facts->root, NULL);
    while (load != NULL && !fair_calls(facts, load)) {
        load = designs_next_workload(facts->root, load);
    }
    const cJSON *mix = json_get(load, "mix"), *item;
    double all = 0, writes = 0;
    cJSON_ArrayForEach(item, mix) {
        const double share = cJSON_IsString(item) ? strtod(item->valuestring, NULL) / 100 : item->valuedouble;
        all += share;
        writes += item->string != NULL && strcmp(item->string, "read") != 0 ? share : 0;
    }
    return all > 0 && writes >= 0 && writes <= all ? writes / all : 0.5;
}

struct fair_places fair_read_places(const struct network_config *network, const cJSON *placement) {
    struct fair_places places = {.count = 0};
    const cJSON *item = cJSON_IsArray(placement) ? placement->child : placement;
    for (; item != NULL; item = item != placement ? item->next : NULL) {
        const uint32_t region = region_index(network, cJSON_GetStringValue(item));
        if (region == CONFIG_NO_REGION || places.count == FAIR_MOST_PLACES) {
            return (struct fair_places){.count = 0};
        }
        places.regions[places.count++] = region;
    }
    return places;
}

uint32_t fair_given_count(const struct fair_facts *facts, enum trait_kind kind, bool adds) {
    uint32_t result = 0;
    for (const struct model_trait *it = NULL; (it = traits_next(&facts->traits, kind, it)) != NULL;) {
        const uint32_t count = it->parameter != NULL ? fair_count_of(traits_given(&facts->traits, it->parameter)) : 0;
        result = adds ? result + count : count > result ? count : result;
    }
    return result;
}

const char *fair_open_parameter(const struct fair_facts *facts, const struct model_trait *trait) {
    const bool exists =
        trait != NULL && trait->parameter != NULL && traits_parameter(facts->traits.model, trait->parameter) != NULL;
    return exists && traits_given(&facts->traits, trait->parameter) == NULL ? trait->parameter : NULL;
}

const char *fair_open_of_kind(const struct fair_facts *facts, enum trait_kind kind) {
    return fair_open_parameter(facts, traits_next(&facts->traits, kind, NULL));
}

/* ---- Words ---- */

cJSON *fair_time_value(sim_time time) {
    char text[48];
    return cJSON_CreateString(units_write_duration(text, sizeof text, time));
}

cJSON *fair_places_value(const struct network_config *network, const struct fair_places *places) {
    cJSON *list = cJSON_CreateArray();
    for (uint32_t i = 0; i < places->count; i++) {
        cJSON_AddItemToArray(list, cJSON_CreateString(network->regions[places->regions[i]]));
    }
    return list;
}

struct text *fair_next_clause(struct text *words) {
    text_add(words, "%s", words->length > 0 ? "; " : "");
    return words;
}

void fair_say_time(struct text *words, const char *what, sim_time time) {
    char text[48];
    text_add(fair_next_clause(words), "%s %s", what, units_print_duration(text, sizeof text, (double)time / 1e9));
}

/* ---- The system ---- */

struct fair_places fair_regions_of(const struct network_config *network, const uint32_t *places_in, uint32_t count) {
    struct fair_places regions = {.count = 0};
    for (uint32_t i = 0; i < count; i++) {
        if (!fair_has_place(&regions, network_region_of(network, places_in[i]))) {
            regions.regions[regions.count++] = network_region_of(network, places_in[i]);
        }
    }
    return regions;
}

struct fair_places fair_regions_of_system(const cJSON *system, const struct fair_users *users) {
    const cJSON *placement = json_get(system, "placement");
    const struct fair_places stated = fair_read_places(users->network, placement);
    return placement != NULL ? fair_regions_of(users->network, stated.regions, stated.count)
                             : fair_regions_of(users->network, users->homes, users->home_count);
}

/* Whether the row can have its replicas in each region, and the clients need no leader there. */
static bool suits_replicas(const struct product *row, const struct model *model, const cJSON *root, const cJSON *system,
                           uint32_t regions) {
    const cJSON *placement = json_get(system, "placement");
    bool suits = json_get(system, "nodes") == NULL &&
                 (placement == NULL || cJSON_GetArraySize(placement) == (int)regions) &&
                 regions * row->region_replicas <= traits_parameter(model, "n")->high;
    for (const cJSON *load = designs_next_workload(root, NULL); load != NULL;
         load = designs_next_workload(root, load)) {
        const cJSON *share, *mix = json_get(load, "mix");
        const char *ycsb = cJSON_GetStringValue(json_get(load, "ycsb"));
        suits = suits && (ycsb == NULL || !text_is_same(ycsb, "F"));
        cJSON_ArrayForEach(share, mix) {
            suits = suits && share->string != NULL && text_has_word("read write delete", share->string);
        }
    }
    return suits;
}

/* Parameters of the product's usual model, or transactions, keep that model. */
static bool suits_row(const struct reader *reader, const struct product *row, const cJSON *system, uint32_t regions) {
    const struct model *model = model_list_find(reader->options->models, row->model);
    const cJSON *item, *params = json_get(system, "params"), *root = reader->source->tree;
    if (model == NULL || (row->region_replicas > 0 && !suits_replicas(row, model, root, system, regions))) {
        return false;
    }
    cJSON_ArrayForEach(item, params) {
        struct named_setting setting;
        if (item->string == NULL ||
            (traits_parameter(model, item->string) == NULL && !product_setting_find(row, item->string, &setting))) {
            return false;
        }
    }
    for (item = designs_next_workload(root, NULL); item != NULL; item = designs_next_workload(root, item)) {
        const char *kind = cJSON_GetStringValue(json_get(item, "kind"));
        if (kind == NULL || !text_has_word("kv staleness", kind) || json_get(item, "lifetime") != NULL) {
            return false;
        }
    }
    return true;
}

/* Over regions, a product may be another design.
 * Depends on: the regions of the nodes, the names of the stated parameters, and the kinds of the workloads. */
static void choose_product_row(const struct reader *reader, cJSON *system) {
    const char *like = cJSON_GetStringValue(json_get(system, "like"));
    const struct fair_users users = read_users(&(struct fair_facts){
        .reader = reader, .root = reader->source->tree, .defaults = &reader->scenario->defaults, .system = system});
    const uint32_t regions = fair_regions_of_system(system, &users).count;
    for (const struct product *const *row = product_table; *row != NULL && like != NULL && regions > 1; row++) {
        if (json_get(system, "model") == NULL && (*row)->is_for_regions && product_is_named((*row)->names, like) &&
            suits_row(reader, *row, system, regions)) {
            designs_add(system, "model", cJSON_CreateString((*row)->model));
        }
    }
}

void fair_defaults_choose_products(struct reader *reader) {
    const cJSON *root = reader->source->tree, *systems = json_get(root, "systems");
    const bool fills = reader->source->designs != NULL || reader->scenario->defaults.fills_systems;
    if (fills && reader->source->problems.count == 0 && cJSON_IsObject(systems)) {
        for (cJSON *system = systems->child; system != NULL; system = system->next) {
            if (json_get(system, "like") != NULL && designs_is_target(root, system)) {
                choose_product_row(reader, system);
            }
        }
    }
}

/* `whole` is the system with its "like" written out. */
struct traits fair_traits_of(const struct reader *reader, const cJSON *whole) {
    const char *model = cJSON_GetStringValue(json_get(whole, "model"));
    return (struct traits){.model = model_list_find(reader->options->models, model),
                           .given = json_get(whole, "params")};
}

bool fair_has_system_that(const struct reader *reader, bool (*test)(const struct traits *traits)) {
    const cJSON *system, *systems = json_get(reader->source->tree, "systems");
    bool has = false;
    cJSON_ArrayForEach(system, systems) {
        cJSON *whole = cJSON_Duplicate(system, true);
        like_write_out(whole);
        const struct traits traits = fair_traits_of(reader, whole);
        has = has || (traits.model != NULL && test(&traits));
        cJSON_Delete(whole);
    }
    return has;
}

struct fair_facts fair_read_facts(const struct reader *reader, cJSON *system) {
    struct fair_facts facts = {.reader = reader,
                               .root = reader->source->tree,
                               .defaults = &reader->scenario->defaults,
                               .name = system->string,
                               .system = system,
                               .duration = reader->scenario->duration};
    facts.users = read_users(&facts);
    facts.write_share = read_write_share(&facts);
    facts.whole = cJSON_Duplicate(system, true);
    like_write_out(facts.whole);
    facts.product = like_product(system);
    facts.traits = fair_traits_of(reader, facts.whole);
    facts.traits.copies = fair_copies(facts.users.home_count);
    return facts;
}

struct fair_plan fair_make_plan(const struct fair_facts *facts) {
    struct fair_plan plan = {.system = cJSON_CreateObject(), .workloads = cJSON_CreateArray()};
    plan.params = cJSON_AddObjectToObject(plan.system, "params");
    fair_decide_layout(facts, &plan);
    fair_choose_timeout(facts, &plan);
    return plan;
}

void fair_free_plan(struct fair_plan *plan) {
    cJSON_Delete(plan->system);
    cJSON_Delete(plan->workloads);
    text_free(&plan->own);
    text_free(&plan->shared);
    text_free(&plan->stand_in);
}
