/* Edits of what happens during a run: its faults, and single operations. */
#include "sim/scenario/derive.h"
#include "sim/scenario/edit/edit.h"

#include <assert.h>
#include <string.h>

static bool is_taken(const cJSON *faults, const char *name) {
    const cJSON *fault;
    cJSON_ArrayForEach(fault, faults) {
        const char *own = cJSON_GetStringValue(json_get(fault, "name"));
        if (own != NULL && strcmp(own, name) == 0) {
            return true;
        }
    }
    return false;
}

/* A design with faults of its own does not see those of the text. */
static cJSON *faults_of(struct edit *edit) {
    const char *design = designs_chosen_name(edit->scenario);
    if (design != NULL && json_get(json_get(json_get(edit->root, "designs"), design), "faults") != NULL) {
        edit_refuse(edit, "The design “%s” has its own faults. Change them in the file.", design);
    }
    return edit_array(edit, edit->root, "faults");
}

/* Its name is unique, because random draws depend on it. */
cJSON *edit_append_fault(struct edit *edit, enum fault_kind kind, sim_time at, cJSON *what) {
    cJSON *faults = faults_of(edit);
    if (faults == NULL) {
        cJSON_Delete(what);
        return NULL;
    }
    struct edit_words name = edit_words_of("%s" EDIT_BY_HAND, fault_kind_name(kind));
    for (int number = 2; is_taken(faults, name.text); number++) {
        name = edit_words_of("%s" EDIT_BY_HAND "-%d", fault_kind_name(kind), number);
    }
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", name.text);
    cJSON_AddItemToObject(fault, "at", edit_time(at));
    cJSON_AddItemToObject(fault, fault_kind_name(kind), what);
    edit_insert(faults, cJSON_GetArraySize(faults), fault);
    return fault;
}

void edit_limit_fault(struct edit *edit, uint32_t index, sim_time length) {
    assert(index < edit->scenario->fault_count);
    cJSON *fault = cJSON_GetArrayItem(faults_of(edit), (int)index);
    if (edit->scenario->faults[index].schedule != FAULT_ONCE || designs_put(fault, "for", edit_time(length)) == NULL) {
        edit_refuse(edit, "This fault recurs, or waits for something. It cannot be ended by hand.");
    }
}

/* A window is "during:NAME", and a metric may end with "@during:NAME". */
static bool names_fault(const cJSON *item, const char *name) {
    for (const cJSON *child = item->child; child != NULL; child = child->next) {
        if (names_fault(child, name)) {
            return true;
        }
    }
    const char *colon = cJSON_IsString(item) ? strrchr(item->valuestring, ':') : NULL;
    return cJSON_IsString(item) && strcmp(colon != NULL ? colon + 1 : item->valuestring, name) == 0;
}

void edit_remove_fault(struct edit *edit, uint32_t index) {
    assert(index < edit->scenario->fault_count);
    const struct edit_words lock = edit_lock(edit, edit_words_of("faults.%u.name", index).text);
    if (lock.text[0] != '\0') {
        edit_refuse(edit, "%s", lock.text);
        return;
    }
    cJSON *faults = faults_of(edit), *expectations = cJSON_GetObjectItemCaseSensitive(edit->root, "expect");
    cJSON_DeleteItemFromArray(faults, (int)index);
    if (cJSON_GetArraySize(faults) == 0) {
        cJSON_DeleteItemFromObjectCaseSensitive(edit->root, "faults");
    }
    for (int i = cJSON_IsArray(expectations) ? cJSON_GetArraySize(expectations) : 0; i-- > 0;) {
        if (names_fault(cJSON_GetArrayItem(expectations, i), edit->scenario->faults[index].name)) {
            cJSON_DeleteItemFromArray(expectations, i);
            edit->notice = edit_words_of("The expectations about that fault are gone too.");
        }
    }
}

void edit_add_operation(struct edit *edit, uint32_t workload, sim_time at, cJSON *entry) {
    assert(workload < edit->scenario->workload_count);
    const struct workload_config *config = &edit->scenario->workloads[workload];
    int earlier = 0;
    for (uint32_t i = 0; i < config->besides_count; i++) {
        earlier += config->besides[i] <= at;
    }
    cJSON *object = config->name[0] == '\0'
                        ? edit_object(edit, edit->root, "workload")
                        : edit_object(edit, edit_object(edit, edit->root, "workloads"), config->name);
    edit_insert(edit_array(edit, object, "extra_operations"), earlier, entry);
}

void edit_lengthen(struct edit *edit, sim_time more) {
    const struct scenario *scenario = edit->scenario;
    designs_put(edit->root, "duration", edit_time(scenario->duration + more));
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (json_get(derive_workload(edit->root, i), "until") != NULL) {
            designs_put(derive_workload(edit->root, i), "until", edit_time(scenario->workloads[i].until + more));
        }
    }
}
