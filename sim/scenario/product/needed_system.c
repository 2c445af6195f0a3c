#include "sim/scenario/product/needed_system.h"

#include "sim/scenario/designs.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/read/spelling.h"
#include "sim/scenario/read/warnings.h"

static bool lacks_system(const struct reader *reader, const cJSON *system, const struct product *product) {
    const struct model *model = spelling_find_model(reader, product->model);
    if (model == NULL || product->need == NULL || json_get(system, "uses") != NULL) {
        return false;
    }
    cJSON *whole = cJSON_Duplicate(system, true);
    like_write_out(whole);
    const bool lacks =
        traits_apply(&(struct traits){.model = model, .given = json_get(whole, "params")}, product->need->when);
    cJSON_Delete(whole);
    return lacks;
}

static bool has_within(const struct network_config *network, const cJSON *places_in, uint32_t outer) {
    for (const cJSON *it = places_in->child; it != NULL; it = it->next) {
        if (network_is_within(network, region_index(network, cJSON_GetStringValue(it)), outer)) {
            return true;
        }
    }
    return false;
}

/* The first places of its user that are in different regions, and then the first of the others. */
static cJSON *copy_placement(const struct network_config *network, const cJSON *placement, uint32_t nodes) {
    cJSON *left = cJSON_Duplicate(placement, true);
    if (!cJSON_IsArray(left)) {
        return left;
    }
    cJSON *taken = cJSON_CreateArray();
    for (int is_any = 0; is_any < 2; is_any++) {
        for (cJSON *it = left->child, *next; it != NULL && cJSON_GetArraySize(taken) < (int)nodes; it = next) {
            next = it->next;
            if (is_any || !has_within(network, taken,
                                      network_region_of(network, region_index(network, cJSON_GetStringValue(it))))) {
                cJSON_AddItemToArray(taken, cJSON_DetachItemViaPointer(left, it));
            }
        }
    }
    cJSON_Delete(left);
    return taken;
}

static cJSON *make_system(const struct network_config *network, const struct product_need *need, const cJSON *user) {
    const cJSON *placement = json_get(user, "placement"), *sync = json_get(json_get(user, "disk"), "sync");
    cJSON *system = cJSON_CreateObject();
    cJSON_AddStringToObject(system, "like", need->like);
    cJSON_AddNumberToObject(system, "nodes", need->nodes);
    if (placement != NULL) {
        cJSON_AddItemToObject(system, "placement", copy_placement(network, placement, need->nodes));
    }
    if (sync != NULL) {
        cJSON_AddItemToObject(cJSON_AddObjectToObject(system, "disk"), "sync", cJSON_Duplicate(sync, true));
    }
    return system;
}

/* Beside other systems, one of those may be the one that its author means. */
void needed_system_write_out(struct reader *reader) {
    cJSON *root = reader->source->tree, *systems = cJSON_GetObjectItemCaseSensitive(root, "systems");
    cJSON *system = cJSON_IsObject(systems) && cJSON_GetArraySize(systems) == 1 ? systems->child : NULL;
    const struct product *product = like_product(system);
    if (product == NULL || !lacks_system(reader, system, product)) {
        return;
    }
    const struct product_need *need = product->need;
    const char *name = arena_format(&reader->source->arena, "%s-%s", system->string, need->use);
    designs_add(systems, name, make_system(&reader->scenario->network, need, system));
    designs_add(designs_object_at(system, "uses"), need->use, cJSON_CreateString(name));
    designs_name_target(root, system->string);
    note_reading(reader, json_get(system, "like"),
                 "\"%s\" needs another system as its \"%s\", so it gets \"%s\": {\"like\": \"%s\", \"nodes\": %u}",
                 system->string, need->use, name, need->like, need->nodes);
}
