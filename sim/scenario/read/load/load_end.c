/* Some loads stop before the end of the run, to leave time for a final audit. Such a load must not miss a fault, so
 * the run grows until the audit can come after all of them. */
#include "sim/scenario/read/load/load_end.h"

#include "sim/format/json.h"
#include "sim/scenario/designs.h"

#include <assert.h>

/* SIM_NEVER: it lasts to the end of the run, or its times are open. */
static sim_time last_end(const struct fault_config *fault, sim_time duration) {
    if (fault_is_random(fault) || (fault->schedule == FAULT_EVERY && fault->count == 0)) {
        return SIM_NEVER;
    }
    const double repeats = fault->schedule == FAULT_EVERY ? (double)(fault->count - 1) * (double)fault->every : 0;
    const double length = fault_kinds[fault->kind].span == FAULT_INSTANT ? 0 : (double)fault->length;
    const double end = (double)fault->at + repeats + (double)fault->jitter + length;
    return end < (double)duration ? (sim_time)end : SIM_NEVER;
}

/* The time until which the workload has to go on; its own `until` if it meets all faults. */
static sim_time needed_end(const struct scenario *scenario, const struct workload_config *workload) {
    const sim_time deadline = workload->policy.deadline;
    sim_time needed = workload->until;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        const sim_time end = last_end(it, scenario->duration), last_change = end != SIM_NEVER ? end : it->at;
        if (last_change >= workload->until) {
            const sim_time met =
                deadline < scenario->duration - last_change ? last_change + deadline : scenario->duration;
            needed = met > needed ? met : needed;
        }
    }
    return needed;
}

/* False: the run is long enough. */
static bool lengthen(struct reader *reader) {
    struct scenario *scenario = reader->scenario;
    cJSON *root = reader->source->tree;
    sim_time duration = scenario->duration;
    const cJSON *item = NULL;
    for (uint32_t i = 0; i < scenario->workload_count && (item = designs_next_workload(root, item)) != NULL; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        const sim_time needed = json_get(item, "until") == NULL ? needed_end(scenario, it) : 0;
        while (workload_usual_end(it, duration) < needed) {
            duration += ((needed - workload_usual_end(it, duration)) / SIM_SECOND + 1) * SIM_SECOND;
        }
    }
    if (duration == scenario->duration) {
        return false;
    }
    assert(duration > scenario->duration);
    scenario->duration = duration;
    json_set_time(root, "duration", duration);
    item = NULL;
    for (uint32_t i = 0; i < scenario->workload_count && (item = designs_next_workload(root, item)) != NULL; i++) {
        if (json_get(item, "until") == NULL) {
            reader->workloads[i].until = workload_usual_end(&scenario->workloads[i], duration);
        }
    }
    return true;
}

/* A fault that outlasted the run may end within the longer one. */
void load_end_fill(struct reader *reader) {
    while (lengthen(reader)) {
    }
}
