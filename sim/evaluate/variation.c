#include "sim/evaluate/variation.h"

#include "sim/analysis/load/backlog.h"
#include "sim/base/memory.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void *copy_array(const void *items, uint32_t count, size_t size) {
    void *copy = memory_new(count + (size_t)1, size);
    return count > 0 ? memcpy(copy, items, count * size) : copy;
}

/* ---- Clients ---- */

static void stop_clients(struct variation *variation, sim_time stop) {
    for (uint32_t i = 0; i < variation->scenario.workload_count; i++) {
        struct workload_config *it = &variation->workloads[i];
        if (it->until > stop) {
            it->until = stop > it->from ? stop : it->from;
        }
    }
}

static void add_quiet_end(struct variation *variation, const struct rerun *rerun) {
    struct scenario *scenario = &variation->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        struct workload_config *it = &variation->workloads[i];
        it->until = (it->until < scenario->duration ? it->until : scenario->duration) + rerun->clients_longer;
    }
    scenario->duration += rerun->longer;
}

static void go_on_longer(struct variation *variation, sim_time longer) {
    struct scenario *scenario = &variation->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        struct workload_config *it = &variation->workloads[i];
        if (it->until >= workload_usual_end(it, scenario->duration)) {
            it->until += longer;
            it->probes.tail += longer;
        }
    }
    scenario->duration += longer;
}

static void keep_real_load(struct variation *variation) {
    for (uint32_t i = 0; i < variation->scenario.workload_count; i++) {
        variation->workloads[i].probes.real_load = REAL_LOAD_ALWAYS;
    }
}

/* The reads follow the duration. A read may fail, so each key has several. */
static void add_reads(struct variation *variation, const struct rerun *rerun) {
    constexpr uint32_t rounds = 3;
    constexpr sim_time gap = 10 * SIM_MILLISECOND;
    const uint32_t keys = rerun->read_count;
    assert(keys > 0);
    variation->reads = memory_new((size_t)rounds * keys, sizeof *variation->reads);
    variation->read_times = memory_new((size_t)rounds * keys, sizeof *variation->read_times);
    for (uint32_t i = 0; i < rounds * keys; i++) {
        variation->reads[i] = rerun->reads[i % keys];
        variation->read_times[i] = variation->scenario.duration + i * gap + i / keys * SIM_SECOND;
    }
    struct workload_config *workload = &variation->workloads[0];
    workload->aims = variation->reads;
    workload->besides = variation->read_times;
    workload->besides_count = rounds * keys;
    workload->judged = 1;
    variation->scenario.duration += rounds * (keys * gap + SIM_SECOND) + workload->policy.deadline;
}

static void forbid_retries(struct variation *variation, const struct rerun *rerun) {
    for (uint32_t i = 0; i < variation->scenario.workload_count; i++) {
        variation->workloads[i].policy.retries.attempts = 1;
        variation->workloads[i].policy.retries.timeout = SIM_NEVER;
    }
    variation->scenario.fault_count = rerun->without_faults ? 0 : variation->scenario.fault_count;
    variation->scenario.warmup = rerun->at;
}

/* Whatever lasts to the end of the load lasts `factor` times as long. A trace of arrivals cannot go on. */
static bool stretch_load(struct variation *variation, int64_t factor) {
    struct scenario *scenario = &variation->scenario;
    if (scenario->duration >= SIM_NEVER / 4 / factor) {
        return false;
    }
    const struct interval loaded = backlogs_time(scenario);
    const sim_time more = (factor - 1) * (loaded.until - loaded.from);
    for (struct workload_config *it = variation->workloads; it < variation->workloads + scenario->workload_count;
         it++) {
        if (it->trace_count > 0) {
            return false;
        }
        it->from += it->from >= loaded.until ? more : 0;
        it->until += it->until >= loaded.until && it->until != SIM_NEVER ? more : 0;
    }
    scenario->phases = variation->phases =
        copy_array(scenario->phases, scenario->phase_count, sizeof *scenario->phases);
    for (struct phase_config *it = variation->phases; it < variation->phases + scenario->phase_count; it++) {
        if (it->at >= loaded.until) {
            it->at += more;
        } else if (it->length >= scenario->duration - it->at) {
            it->length = factor * scenario->duration - it->at;
        }
    }
    scenario->duration *= factor; /* a final audit takes a share of it */
    return true;
}

/* ---- The fresh cluster ---- */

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

/* False: a lasting partition has drawn its nodes. */
static bool keep_lasting_faults(struct variation *variation, const struct run *run, sim_time clients_from) {
    struct scenario *scenario = &variation->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        variation->workloads[i] = begin_late(variation->workloads[i], clients_from);
    }
    scenario->faults = variation->faults =
        memory_new(cluster_occurrence_count(run->cluster) + 1, sizeof *variation->faults);
    scenario->fault_count = 0;
    variation->selectors = memory_new(count_lasting_targets(run->cluster) + 1, sizeof *variation->selectors);
    return list_lasting(run, variation->faults, &scenario->fault_count, variation->selectors);
}

/* ---- All changes ---- */

static bool apply_change(struct variation *variation, const struct run *run, const struct rerun *rerun) {
    struct scenario *scenario = &variation->scenario;
    switch (rerun->change) {
    case RERUN_AFTER_LOSS:
        go_on_longer(variation, rerun->longer);
        [[fallthrough]];
    case RERUN_CLIENTS_STOP:
        stop_clients(variation, rerun->at);
        return true;
    case RERUN_WITHOUT_LOSS:
        scenario->fault_count = 0;
        [[fallthrough]];
    case RERUN_RECOVERY:
        go_on_longer(variation, rerun->longer);
        if (rerun->at_real_load) {
            keep_real_load(variation);
        }
        return true;
    case RERUN_READ_BACK:
        stop_clients(variation, rerun->at);
        add_reads(variation, rerun);
        return true;
    case RERUN_NO_RETRIES:
        forbid_retries(variation, rerun);
        return true;
    case RERUN_FAST_DISKS:
        scenario->systems = variation->systems =
            copy_array(scenario->systems, scenario->system_count, sizeof *scenario->systems);
        variation->systems[rerun->system].disk_sync = dist_constant(0);
        return true;
    case RERUN_QUIET_END:
        add_quiet_end(variation, rerun);
        return true;
    case RERUN_FRESH_CLUSTER:
        return keep_lasting_faults(variation, run, rerun->at);
    case RERUN_LONGER_LOAD:
        return stretch_load(variation, rerun->factor);
    case RERUN_AS_IT_IS:
    case RERUN_SCENARIO:
    case RERUN_OTHER_SEED:
    case RERUN_SETTING:
    case RERUN_UNCHANGED:
    case RERUN_CHANGES:
        break;
    }
    return true;
}

bool variation_make(struct variation *variation, const struct run *run, const struct rerun *rerun) {
    const struct scenario *base = run->scenario;
    if (rerun->change == RERUN_SCENARIO || rerun->change == RERUN_SETTING) {
        base = rerun->scenario;
    } else if (rerun->change == RERUN_UNCHANGED) {
        base = variation->read_again = scenario_unchanged(base, &base->seed);
    }
    if (base == nullptr) {
        return false;
    }
    variation->scenario = *base;
    variation->scenario.seed = run->seed + rerun->later_seed;
    variation->scenario.workloads = variation->workloads =
        copy_array(base->workloads, base->workload_count, sizeof *base->workloads);
    return apply_change(variation, run, rerun);
}

void variation_free(struct variation *variation) {
    free(variation->workloads);
    free(variation->systems);
    free(variation->phases);
    free(variation->faults);
    free(variation->selectors);
    free(variation->reads);
    free(variation->read_times);
    scenario_free(variation->read_again);
}
