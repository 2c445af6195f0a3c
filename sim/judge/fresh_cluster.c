#include "sim/judge/fresh_cluster.h"

#include "sim/base/memory.h"
#include "sim/run/crash.h"

#include <assert.h>
#include <stdlib.h>

#define WARM_UP SIM_SECOND /* in which clients find their nodes */

static bool is_named(const struct selector_group *group) {
    for (uint32_t i = 0; i < group->count; i++) {
        const enum selector_kind kind = group->members[i].kind;
        if (kind != SELECT_NODE && kind != SELECT_SYSTEM && kind != SELECT_REGION && kind != SELECT_CLIENTS &&
            kind != SELECT_ALL) {
            return false;
        }
    }
    return true;
}

static bool names_its_links(const struct fault_config *fault) {
    for (uint32_t i = 0; i < fault->group_count; i++) {
        if (!is_named(&fault->groups[i])) {
            return false;
        }
    }
    const bool is_drawn = fault->kind == FAULT_PARTITION && fault->group_count == 0;
    return !is_drawn && is_named(&fault->targets) && is_named(&fault->to);
}

/* `selectors` has room for the occurrence's targets. */
static struct fault_config from_start(const struct fault_config *given, const struct fault_occurrence *occurrence,
                                      struct selector *selectors) {
    struct fault_config fault = *given;
    fault.schedule = FAULT_ONCE;
    fault.at = 0;
    fault.length = SIM_NEVER;
    fault.drawn_length = fault.drawn_every = fault.drawn_jitter = NULL;
    fault.is_each = false;
    fault.after_steps = NULL;
    fault.on = (struct fault_trigger){0};
    if (fault_kinds[fault.kind].acts_on != FAULT_ON_LINKS) {
        for (uint32_t i = 0; i < occurrence->target_count; i++) {
            selectors[i] = (struct selector){SELECT_NODE, occurrence->targets[i], UINT32_MAX};
        }
        fault.targets = (struct selector_group){selectors, occurrence->target_count};
    }
    return fault;
}

static size_t count_lasting_targets(const struct cluster *cluster) {
    size_t count = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(cluster, i);
        count += it->end == SIM_NEVER ? it->target_count : 0;
    }
    return count;
}

static bool list_lasting(const struct run *run, struct fault_config *faults, uint32_t *count,
                         struct selector *selectors) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const struct fault_config *given = &run->scenario->faults[it->fault];
        const bool is_on_links = fault_kinds[given->kind].acts_on == FAULT_ON_LINKS;
        if (it->end != SIM_NEVER || (!is_on_links && it->target_count == 0)) {
            continue;
        }
        if (is_on_links && !names_its_links(given)) {
            return false;
        }
        faults[(*count)++] = from_start(given, it, selectors);
        selectors += it->target_count;
    }
    return true;
}

static struct workload_config begin_late(struct workload_config workload, sim_time from) {
    workload.from = workload.from > from ? workload.from : from;
    workload.until = workload.until > workload.from ? workload.until : workload.from;
    while (workload.besides_count > 0 && workload.besides[0] < from) {
        workload.besides++;
        workload.besides_count--;
        workload.aims = workload.aims != NULL ? workload.aims + 1 : NULL;
    }
    return workload;
}

bool fresh_cluster_run(const struct run *run, uint32_t number, sim_time clients_from,
                       const struct expectation *expectation, void (*use)(void *context, const struct run *fresh),
                       void *context) {
    struct scenario fresh = *run->scenario;
    struct fault_config *faults = memory_new(cluster_occurrence_count(run->cluster) + 1, sizeof *faults);
    struct selector *selectors = memory_new(count_lasting_targets(run->cluster) + 1, sizeof *selectors);
    struct workload_config *workloads = memory_new(fresh.workload_count + 1, sizeof *workloads);
    for (uint32_t i = 0; i < fresh.workload_count; i++) {
        workloads[i] = begin_late(fresh.workloads[i], clients_from);
    }
    fresh.seed = run->seed + number;
    fresh.workloads = workloads;
    fresh.expectations = expectation;
    fresh.expectation_count = expectation != NULL;
    fresh.faults = faults;
    fresh.fault_count = 0;
    bool is_possible = list_lasting(run, faults, &fresh.fault_count, selectors);
    if (is_possible) {
        struct run *again = run_execute(
            &fresh,
            &(struct run_options){.tie_salt = run->options.tie_salt, .skips_claims = true, .catches_assertions = true});
        is_possible = !again->was_stopped;
        if (is_possible) {
            use(context, again);
        }
        run_free(again);
        crash_about(run->cluster);
    }
    free(workloads);
    free(selectors);
    free(faults);
    return is_possible;
}

/* ---- For the check of speed ---- */

struct sampling {
    struct speed_window window;
    struct speed_sample *sample;
};

static void take_sample(void *context, const struct run *fresh) {
    const struct sampling *sampling = context;
    speed_take_sample(load_history(fresh->load), sampling->window, sampling->sample);
}

static bool measure_fresh(const void *run, uint32_t number, struct speed_window window, struct speed_sample *sample) {
    assert(window.from >= WARM_UP);
    return fresh_cluster_run(run, number, window.from - WARM_UP, NULL, take_sample, &(struct sampling){window, sample});
}

struct fresh_runs fresh_cluster_runs(const struct run *run, uint32_t workload) {
    const sim_time until = run->scenario->workloads[workload].until;
    return (struct fresh_runs){measure_fresh, run, until < run->scenario->duration ? until : run->scenario->duration};
}
