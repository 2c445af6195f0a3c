#include "sim/scenario/places/placement.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/places/places.h"
#include "sim/scenario/product/like.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NODES = 10000 }; /* as many as a list may have */

/* A product may count replicas as nodes, where its model has only the primaries. */
static uint32_t servers_per_node(const cJSON *system) {
    cJSON *whole = cJSON_Duplicate(system, true);
    like_write_out(whole);
    const uint32_t servers = like_servers_per_node(whole);
    cJSON_Delete(whole);
    return servers;
}

static const cJSON *check_counts(const cJSON *system, uint32_t each, uint32_t *sum, struct text *why) {
    const cJSON *counts = json_get(system, "placement"), *nodes = json_get(system, "nodes");
    for (const cJSON *it = counts->child; it != NULL; it = it->next) {
        char shown[80];
        const double count = it->valuedouble;
        if (!cJSON_IsNumber(it) || count != floor(count) || count < 0 || count > MOST_NODES - *sum) {
            text_add(why, "found %s; expected a number of nodes, at most %d in all", json_show(it, shown, sizeof shown),
                     MOST_NODES);
            return it;
        }
        if ((uint32_t)count % each != 0) {
            text_add(why, "found %.0f; expected a multiple of %u, because each primary comes with its replicas", count,
                     each);
            return it;
        }
        *sum += (uint32_t)count;
    }
    if (*sum == 0) {
        text_add(why, "found no node; expected counts such as {\"us-east-1\": 2, \"eu-west-1\": 1}");
        return counts;
    }
    if (cJSON_IsNumber(nodes) && nodes->valuedouble != *sum) {
        text_add(why, "the counts add up to %u, but \"nodes\" is %g; expected the same number, or no \"nodes\"", *sum,
                 nodes->valuedouble);
        return counts;
    }
    return NULL;
}

struct counted_place {
    const cJSON *count;
    const char *code; /* the same for a city and its region */
    double clients;
};

static const char *code_of(const char *name) {
    const struct place *place = place_of_name(name, CLOUD_NONE);
    return place != NULL ? place->name : name;
}

static double count_clients_in(const cJSON *root, const char *code) {
    double sum = 0;
    for (const cJSON *load = designs_next_workload(root, NULL); load != NULL;
         load = designs_next_workload(root, load)) {
        const cJSON *clients = json_get(load, "clients");
        for (const cJSON *it = cJSON_IsObject(clients) ? clients->child : NULL; it != NULL; it = it->next) {
            sum += cJSON_IsNumber(it) && text_is_same(code_of(it->string), code) ? it->valuedouble : 0;
        }
    }
    return sum;
}

static int compare_counted_places(const void *left, const void *right) {
    const struct counted_place *a = left, *b = right;
    if (a->clients != b->clients) {
        return a->clients > b->clients ? -1 : 1;
    }
    if (a->count->valuedouble != b->count->valuedouble) {
        return a->count->valuedouble > b->count->valuedouble ? -1 : 1;
    }
    return compare_then(strcmp(a->code, b->code), strcmp(a->count->string, b->count->string));
}

/* Some models let the first node lead. So the place with the most clients comes first, and then that with most nodes.
 */
static cJSON *list_places(const cJSON *root, const cJSON *counts, uint32_t each) {
    struct counted_place *ranked = memory_new((size_t)cJSON_GetArraySize(counts), sizeof *ranked);
    size_t count = 0;
    for (const cJSON *it = counts->child; it != NULL; it = it->next) {
        ranked[count++] = (struct counted_place){it, code_of(it->string), count_clients_in(root, code_of(it->string))};
    }
    qsort(ranked, count, sizeof *ranked, compare_counted_places);
    cJSON *list = cJSON_CreateArray();
    list->valueint = counts->valueint;
    for (const struct counted_place *it = ranked; it < ranked + count; it++) {
        for (uint32_t i = 0; i < (uint32_t)it->count->valuedouble / each; i++) {
            cJSON *name = cJSON_CreateString(it->count->string);
            name->valueint = it->count->valueint;
            cJSON_AddItemToArray(list, name);
        }
    }
    free(ranked);
    return list;
}

const cJSON *placement_write_out(const cJSON *root, cJSON *system, struct text *refusal) {
    const cJSON *counts = json_get(system, "placement");
    if (!cJSON_IsObject(counts)) {
        return NULL;
    }
    struct text unsaid = {0};
    const uint32_t each = servers_per_node(system);
    uint32_t sum = 0;
    const cJSON *wrong = check_counts(system, each, &sum, refusal != NULL ? refusal : &unsaid);
    text_free(&unsaid);
    if (wrong != NULL) {
        return wrong;
    }
    cJSON_ReplaceItemInObjectCaseSensitive(system, "placement", list_places(root, counts, each));
    if (json_get(system, "nodes") == NULL) {
        designs_add(system, "nodes", cJSON_CreateNumber(sum));
    }
    return NULL;
}

void placement_trim(cJSON *system) {
    cJSON *list = cJSON_GetObjectItemCaseSensitive(system, "placement");
    const cJSON *nodes = json_get(system, "nodes");
    if (!cJSON_IsArray(list) || !cJSON_IsNumber(nodes)) {
        return;
    }
    const int placed = (int)ceil(nodes->valuedouble / servers_per_node(system));
    while (cJSON_GetArrayItem(list, placed) != NULL) {
        cJSON_DeleteItemFromArray(list, placed);
    }
}
