#include "sim/study/choice/region_edit.h"

#include "sim/run/setting.h"
#include "sim/scenario/places/regions.h"

/* The region of each preset that is nearest to each region of the other one. */
static const uint8_t counterparts[REGION_PRESETS][8] = {{0, 1, 0, 2, 4, 4, 3, 4}, {0, 1, 3, 6, 5}};

static void cut_off(struct edit *edit, const char *region) {
    const struct scenario *scenario = edit->scenario;
    const struct fault_config *old = choice_fault(scenario);
    cJSON *faults = edit_array(edit, edit->root, "faults"), *partition = cJSON_CreateObject();
    cJSON *fault = old != NULL ? cJSON_GetArrayItem(faults, (int)(old - scenario->faults)) : NULL;
    if (json_get(fault, fault_kind_name(FAULT_PARTITION)) == NULL && faults != NULL) {
        const sim_time third = scenario->duration / 3 / SIM_MILLISECOND * SIM_MILLISECOND;
        fault = cJSON_CreateObject();
        json_set_time(fault, "at", third);
        json_set_time(fault, "for", third);
        edit_insert(faults, cJSON_GetArraySize(faults), fault);
    }
    cJSON_AddStringToObject(partition, "isolate", region);
    designs_put(fault, fault_kind_name(FAULT_PARTITION), partition);
}

static void change_clients(struct edit *edit, uint32_t region, bool is_more) {
    const uint32_t count = region_clients(edit->scenario, region);
    edit_set_users(edit, edit->scenario->network.regions[region], edit_next_count(count, is_more));
}

static void change_preset(struct edit *edit, uint32_t index) {
    const struct region_preset *preset = &region_presets[index];
    cJSON *network = edit_object(edit, edit->root, "network"), *clients = cJSON_CreateObject();
    cJSON *regions = cJSON_GetObjectItemCaseSensitive(network, "regions");
    designs_put(cJSON_IsObject(regions) ? regions : network, cJSON_IsObject(regions) ? "preset" : "regions",
                cJSON_CreateString(preset->name));
    for (uint32_t region = 0; region < edit->scenario->network.region_count; region++) {
        const char *name = preset->names[counterparts[index][region]];
        const cJSON *before = json_get(clients, name);
        const uint32_t count = region_clients(edit->scenario, region);
        if (count > 0) {
            designs_put(clients, name, cJSON_CreateNumber(count + (before != NULL ? before->valuedouble : 0)));
        }
        if (choice_cuts_off(edit->scenario, region)) {
            cut_off(edit, name);
        }
    }
    if (clients->child != NULL) {
        edit_put(edit, edit_workload_path(edit->scenario, "clients").text, clients);
    } else {
        cJSON_Delete(clients);
    }
}

void region_edit_apply(struct edit *edit, enum region_edit kind, uint32_t index) {
    const struct scenario *scenario = edit->scenario;
    const struct region_preset *preset = region_preset_of(&scenario->network);
    if (kind == EDIT_PRESET ? preset == NULL || preset == &region_presets[index]
                            : index >= scenario->network.region_count) {
        edit_refuse(edit, "The regions have changed meanwhile.");
    } else if (kind == EDIT_CUT_OFF && choice_cuts_off(scenario, index)) {
        edit_refuse(edit, "That region is cut off already.");
    } else if (kind == EDIT_CUT_OFF) {
        cut_off(edit, scenario->network.regions[index]);
    } else if (kind == EDIT_PRESET) {
        change_preset(edit, index);
    } else {
        change_clients(edit, index, kind == EDIT_MORE_CLIENTS);
    }
}
