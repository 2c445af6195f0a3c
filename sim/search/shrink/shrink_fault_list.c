/* Shrinks a bare list of faults, whose candidates the caller judges. */
#include "sim/format/json.h"
#include "sim/search/shrink/shrink_internal.h"

#include <assert.h>

bool shrink_try_list(struct shrink *shrink, cJSON *candidate) {
    if (!shrink->fails(shrink->context, json_get(candidate, "faults"))) {
        cJSON_Delete(candidate);
        return false;
    }
    cJSON_Delete(shrink->best);
    shrink->best = candidate;
    return true;
}

void shrink_fault_list(const cJSON *faults, bool rounds_times, shrink_judge *fails, void *context) {
    assert(cJSON_IsArray(faults));
    struct shrink shrink = {.fails = fails, .context = context, .best = cJSON_CreateObject()};
    cJSON_AddItemToObject(shrink.best, "faults", cJSON_Duplicate(faults, true));
    shrink_fault_count(&shrink);
    for (int i = 0; rounds_times && i < cJSON_GetArraySize(json_get(shrink.best, "faults")); i++) {
        shrink_round_times(&shrink, i);
    }
    cJSON_Delete(shrink.best);
}
