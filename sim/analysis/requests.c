#include "sim/analysis/requests.h"

#include "sim/measure/data/stale_ceiling.h"
#include "sim/measure/evidence.h"
#include "sim/run/checks/claimed.h"

#include <math.h>

uint32_t run_called_system(const struct run *run, uint32_t index) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        bool is_first = true;
        for (uint32_t before = 0; before < w; before++) {
            is_first = is_first && scenario->workloads[before].target != scenario->workloads[w].target;
        }
        if (is_first && index-- == 0) {
            return scenario->workloads[w].target;
        }
    }
    return UINT32_MAX;
}

bool run_has_partition(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        if (fault_harms(run->scenario->faults[occurrence->fault].kind, HARM_PARTITION)) {
            return true;
        }
    }
    return false;
}

uint32_t run_leader_changes(const struct run *run, uint32_t system) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        count += cluster_system_of(run->cluster, measures_leadership(run->measures, i)->leader) == system;
    }
    return count > 0 ? count - 1 : 0;
}

struct cut_off requests_unfinished(const struct run *run) {
    return measures_cut_off(run->measures, "nines", measures_find_window(run->measures, "all"));
}

double requests_failed_share(const struct run *run) {
    const struct window *all = measures_find_window(run->measures, "all");
    double nines;
    return all != nullptr && measures_value(run->measures, "nines", all, &nines) ? pow(10, -nines) : 0;
}

double requests_failed_or_hanging_share(const struct run *run) {
    const struct cut_off unfinished = requests_unfinished(run);
    return unfinished.hanging > 0 ? 1 - unfinished.worst : requests_failed_share(run);
}

double requests_most_stale_share(const struct run *run, const struct window *window, uint32_t system) {
    if (claimed_holds(run->scenario, "linearizable")) {
        return 0;
    }
    const struct stale_ceiling ceiling =
        stale_ceiling_find(run->measures, window, FILTER_ANY, system, STALE_CEILING_OLDEST);
    return stale_ceiling_is_far(ceiling.least_share, ceiling.most_share) ? ceiling.most_share : 0;
}

bool system_is_led(const struct system_config *system) {
    return system->model->has_leader && !system->model->has_offsets && system->nodes > 1;
}

node_id leader_at(const struct run *run, uint32_t system, sim_time at) {
    const struct leadership *highest = NULL;
    if (!system_is_led(&run->scenario->systems[system])) {
        return NODE_NONE;
    }
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (it->from <= at && (at < it->until || it->until >= run->ended) &&
            cluster_system_of(run->cluster, it->leader) == system && (highest == NULL || it->term >= highest->term)) {
            highest = it;
        }
    }
    return highest != NULL ? highest->leader : NODE_NONE;
}
