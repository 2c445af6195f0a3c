/* Findings about the state of the systems: what is full, unused, halted, behind or without a leader. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/faults.h"
#include "sim/analysis/lagging_nodes.h"
#include "sim/analysis/leaders.h"
#include "sim/analysis/requests.h"
#include "sim/analysis/service/received.h"
#include "sim/base/memory.h"
#include "sim/judge/findings/levels.h"
#include "sim/machine/disk/copy.h"
#include "sim/machine/halted.h"
#include "sim/measure/clients/retry_storm.h"
#include "sim/run/planner.h"

#include <stdlib.h>

/* ---- What is full ---- */

/* A disk that syncs all the time is not full. Cores or ports can also be full at times, or in turn. */
static bool find_full(const struct run *run, struct finding *finding) {
    const struct utilisation *utilisation = &run->analysis->utilisation;
    if (utilisation->count == 0) {
        return false;
    }
    const bool is_one_full =
        utilisation->resources[0].share >= FULL_SHARE && utilisation->resources[0].kind != RESOURCE_SYNCS;
    *finding = (struct finding){.kind = FINDING_FULL, .form = is_one_full ? FOUND_PLAIN : FOUND_AT_TIMES};
    return is_one_full || utilisation->crowded_time >= run->ended / 10;
}

/* ---- A collapse ---- */

/* Requests that hang count as failed. */
static void read_failed_share(const struct run *patient, const struct rerun *, void *share) {
    *(double *)share = requests_failed_or_hanging_share(patient);
}

/* Whether many requests still fail in the second half of the last fault, which does not end, or long after it. */
static bool has_collapsed_in_fault(const struct run *run, double collapsed) {
    const uint32_t faults = periods_find(run->scenario).count;
    const struct period_cells *last = &run->analysis->cells.periods[faults];
    const struct cell total = cells_total(last);
    if (faults == 0 || !last->has_happened) {
        return false;
    }
    const bool lasts = last->time.until >= run->ended;
    return lasts ? total.settled_failed > collapsed * total.settled_asked : last->lasting[SYMPTOM_FAILS] != 0;
}

/* Requests that pile up during a cold start or a failover, or by chance, can make their own retries an overload. That
 * is tested: with one attempt for each request, the second half of the time after the start or the fault must be
 * healthy. */
static bool is_kept_down_by_retries(const struct run *run) {
    const double collapsed = 0.05, healthy = 0.01;
    const struct scenario *scenario = run->scenario;
    const bool needs_no_fault = run->analysis->cells.without_faults.share > collapsed;
    if (!needs_no_fault && !has_collapsed_in_fault(run, collapsed)) {
        return false;
    }
    if (!run->analysis->backlog.is_in_run && !find_full(run, &(struct finding){})) {
        return false;
    }
    bool has_retries = false;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has_retries = has_retries || scenario->workloads[i].policy.retries.attempts > 1;
    }
    sim_time since = scenario->warmup;
    if (!needs_no_fault) {
        const struct interval fault = run->analysis->cells.periods[periods_find(scenario).count].time;
        since = fault.until < scenario->duration ? fault.until : fault.from;
    }
    const struct rerun patient = {RERUN_NO_RETRIES, .at = since + (scenario->duration - since) / 2,
                                  .without_faults = needs_no_fault, .read = read_failed_share};
    double failed = 1;
    return has_retries && run_again(run, &patient, &failed) == RERUN_RAN && failed <= healthy;
}

/* ---- Systems that get no requests ---- */

/*
 * Whether a system is known to forward its requests to this dependency. That is not known if keys are spread over
 * several systems, or if the model calls the dependency for its own purposes, depending on its parameters.
 */
static bool is_passed_on(const struct system_config *system, uint32_t use) {
    return system->uses[use].system != UINT32_MAX && system->uses[use].policy != NULL && system->model->home == NULL &&
           system->model->uses != NULL && model_use_at(system->model, use)->is_passed_on;
}

/* Warns if a system got requests, but its dependency got none. */
static bool check_use(const struct run *run, uint32_t system, uint32_t used) {
    const struct received caller = received_by(run, system), called = received_by(run, used);
    const struct system_config *systems = run->scenario->systems;
    const struct model *model = systems[used].model;
    bool is_store =
        model->peek != NULL && (model->uses == NULL || model->has_leader) && (model->operations & 1u << OP_WRITE) != 0;
    const bool is_idle = called.calls == 0;
    if (caller.calls == 0 || (!is_idle && (!is_store || called.changes > 0 || caller.changes == 0))) {
        return false;
    }
    finding_add(run, (struct finding){FINDING_UNUSED_SYSTEM, is_idle ? FOUND_PLAIN : FOUND_NO_WRITE, .index = used,
                                      .figure = system});
    return true;
}

static void add_unused_systems(const struct run *run) {
    uint32_t count = run->scenario->system_count;
    bool *is_told = memory_new(count, sizeof *is_told);
    for (uint32_t s = 0; s < count; s++) {
        const struct system_config *system = &run->scenario->systems[s];
        for (uint32_t i = 0; i < system->use_count; i++) {
            uint32_t used = system->uses[i].system;
            if (is_passed_on(system, i) && !is_told[used]) {
                is_told[used] = check_use(run, s, used);
            }
        }
    }
    free(is_told);
}

/* ---- Nodes ---- */

/* A store that has never written to a disk has nothing to read after a crash. Copies on other nodes may refill it. */
static void add_empty_restart(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const bool restarts = fault_does(run, it, HARM_DOWN) && it->end < run->ended && it->nodes > 0;
        for (uint32_t k = 0; restarts && k < it->target_count; k++) {
            const uint32_t system = cluster_system_of(run->cluster, it->targets[k]);
            const struct model *model = run->scenario->systems[system].model;
            const bool is_store = model->peek != NULL && (model->operations & 1u << OP_WRITE) != 0;
            if (is_store && model->check_system == NULL && received_stays_in_memory(run, system)) {
                finding_add(run,
                            (struct finding){.kind = FINDING_RESTARTS_EMPTY, .index = it->targets[k], .time = it->end});
                return;
            }
        }
    }
}

static bool has_lost_disk(const struct run *run, node_id node) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (run->scenario->faults[it->fault].kind == FAULT_LOSE_DISK && fault_hits_node(it, node)) {
            return true;
        }
    }
    return false;
}

static enum finding_form form_of_lag(const struct run *run, node_id node) {
    uint32_t count, failed = 0;
    const struct copy_record *copies = cluster_copies(run->cluster, &count);
    for (const struct copy_record *it = copies; it < copies + count; it++) {
        if (it->to == node && it->ended != SIM_NEVER) {
            failed = it->sent_bytes < it->bytes ? failed + 1 : 0;
        }
    }
    if (failed > 1) {
        return FOUND_COPIES_GIVEN_UP;
    }
    return has_lost_disk(run, node) ? FOUND_DISK_LOST : FOUND_PLAIN;
}

/* A system that is down at the end has replicas that differ. That is no further news. */
static bool is_down_at_end(const struct run *run) {
    const struct fault_periods periods = periods_find(run->scenario);
    const struct period_cells *last = &run->analysis->cells.periods[periods.count];
    for (int kind = 0; kind < OUTAGE_KINDS && periods.count > 0 && last->has_happened; kind++) {
        if (last->outages[kind].is_open && last->outages[kind].length_s >= OUTAGE_S) {
            return true;
        }
    }
    return false;
}

static void add_troubled_nodes(const struct run *run, bool is_down) {
    enum { MOST_NAMED = 3 };
    sim_time *lags_since = lagging_since(run);
    const uint32_t halted = cluster_count_halted(run->cluster, run->scenario->faults, run->scenario->node_count);
    uint32_t lagging = 0;
    for (node_id node = 0; node < run->scenario->node_count && !is_down; node++) {
        if (lags_since[node] != SIM_NEVER && !cluster_has_halted(run->cluster, node) && lagging++ < MOST_NAMED) {
            finding_add(run, (struct finding){FINDING_REPLICA_LAGS, form_of_lag(run, node), .index = node});
        }
    }
    if (halted > 0) {
        finding_add(run, (struct finding){.kind = FINDING_NODES_HALTED, .value = halted});
    }
    free(lags_since);
}

/* A run whose requests fail has no backlog, but it has not removed the control run's trouble. */
static void add_backlog(const struct run *run) {
    const struct backlog_trouble *backlog = &run->analysis->backlog;
    const bool is_removed =
        backlog->is_in_control && !backlog->is_in_run && run->analysis->cells.overall.share <= NORMAL_FAILURES;
    if (backlog->is_unsure && !is_removed && !levels_tolerate(run->scenario, FINDING_BACKLOG_GROWS)) {
        finding_add(run, (struct finding){.kind = FINDING_UNDECIDED, .form = FOUND_BACKLOG_MAY_SETTLE});
    } else if (backlog->is_in_run || backlog->is_in_control) {
        finding_add(run, (struct finding){.kind = FINDING_BACKLOG_GROWS, .is_only_in_control = is_removed});
    } else if (backlog->growth.worked_off_at > 0) {
        finding_add(run, (struct finding){.kind = FINDING_BACKLOG_GROWS, .form = FOUND_WORKED_OFF});
    }
}

static void add_leaders(const struct run *run, uint32_t system) {
    const struct leaderless leaderless = leaders_find_gaps(run, system);
    struct far_leader far;
    if (leaderless.time > 0) {
        finding_add(run, (struct finding){.kind = FINDING_NO_LEADER, .index = system, .leaderless = leaderless});
    }
    if (leaders_find_far(run, system, &far)) {
        finding_add(run, (struct finding){.kind = FINDING_FAR_LEADER, .index = system, .far_leader = far});
    }
}

void detect_systems(const struct run *run) {
    struct finding full;
    add_backlog(run);
    if (find_full(run, &full)) {
        finding_add(run, full);
    }
    add_empty_restart(run);
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        if (measures_retry_storm(run->measures, i, &(struct retry_storm){})) {
            finding_add(run, (struct finding){.kind = FINDING_RETRY_STORM, .index = i});
        }
        add_leaders(run, i);
        detect_disks(run, i);
    }
    const bool is_told = result_find(run->result, FINDING_RETRY_STORM) != nullptr &&
                         run->analysis->cells.without_faults.share <= NORMAL_FAILURES;
    if (!is_told && is_kept_down_by_retries(run)) {
        finding_add(run, (struct finding){.kind = FINDING_RETRY_STORM, .form = FOUND_COLLAPSE});
    }
    add_unused_systems(run);
    add_troubled_nodes(run, is_down_at_end(run));
}
