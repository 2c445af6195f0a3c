/* Keys with a home region, for a model that spreads keys over several systems. Each of those gets a region, a range of
 * the keys, and clients that mostly ask for them. */
#include "sim/base/units.h"
#include "sim/format/json.h"
#include "sim/scenario/model_traits.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>

static void set(cJSON *object, const char *key, cJSON *value) {
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    cJSON_AddItemToObject(object, key, value);
}

/* The round trips are like those that the network has anyway, for which the timeouts and the load were drawn. */
void swarm_draw_regions(const struct swarm *swarm, struct draw *draw, const cJSON *names) {
    cJSON *network = cJSON_GetObjectItemCaseSensitive(swarm->root, "network");
    sim_time median = 0;
    json_read_time(json_get(json_get(json_get(network, "latency"), "lognormal"), "median"), &median);
    cJSON *regions = cJSON_AddObjectToObject(network, "regions");
    cJSON_AddItemToObject(regions, "names", cJSON_Duplicate(names, true));
    cJSON *pairs = cJSON_AddArrayToObject(regions, "round_trip");
    for (const cJSON *from = names->child; from != NULL; from = from->next) {
        for (const cJSON *to = from->next; to != NULL; to = to->next) {
            char time[40];
            units_write_duration(time, sizeof time, median * draw_between(draw, 1, 3));
            const char *const pair[] = {from->valuestring, to->valuestring, time};
            cJSON_AddItemToArray(pairs, cJSON_CreateStringArray(pair, sizeof pair / sizeof pair[0]));
        }
    }
}

void swarm_draw_homes(const struct swarm *swarm) {
    const struct model *model = swarm->options->model;
    struct draw draw = swarm_topic(swarm, "homes");
    cJSON *workload = cJSON_GetObjectItemCaseSensitive(swarm->root, "workload");
    const cJSON *uniform = json_get(json_get(workload, "keys"), "uniform"), *kind = json_get(workload, "kind");
    const bool is_kv = kind == NULL || text_is_same(kind->valuestring, "kv");
    if (model->home == NULL || traits_parameter(model, "scheme") == NULL || uniform == NULL || !is_kv ||
        swarm->tried != NULL || !swarm_chance(&draw, 0.3)) {
        return;
    }
    cJSON *systems = cJSON_GetObjectItemCaseSensitive(swarm->root, "systems");
    cJSON *routers = cJSON_GetObjectItemCaseSensitive(systems, swarm->systems[0].name), *names = cJSON_CreateArray();
    const cJSON *use;
    cJSON_ArrayForEach(use, json_get(routers, "uses")) {
        if (!text_is_same(use->string, model->uses[0].name)) { /* that is the store of the map */
            char region[64];
            snprintf(region, sizeof region, "home-%s", use->string);
            cJSON_AddItemToArray(names, cJSON_CreateString(region));
            cJSON_AddStringToObject(cJSON_GetObjectItemCaseSensitive(systems, use->string), "placement", region);
        }
    }
    const int64_t homes = cJSON_GetArraySize(names);
    const int64_t each = ((int64_t)json_get(uniform, "count")->valuedouble + homes - 1) / homes;
    const int64_t clients = ((int64_t)json_get(workload, "clients")->valuedouble + homes - 1) / homes;
    swarm_draw_regions(swarm, &draw, names);
    cJSON *by_region = cJSON_CreateObject(), *keys = cJSON_CreateObject(),
          *params = cJSON_GetObjectItemCaseSensitive(routers, "params");
    for (const cJSON *name = names->child; name != NULL; name = name->next) {
        cJSON_AddNumberToObject(by_region, name->valuestring, (double)clients);
    }
    cJSON *with_homes = cJSON_AddObjectToObject(keys, "homes");
    cJSON_AddNumberToObject(with_homes, "count", (double)each);
    cJSON_AddNumberToObject(with_homes, "foreign", (double)draw_between(&draw, 0, 5) / 10);
    set(workload, "clients", by_region);
    set(workload, "keys", keys);
    set(params, "scheme", cJSON_CreateString("range"));
    set(params, "keys", cJSON_CreateNumber((double)(each * homes)));
    set(routers, "placement", names);
}
