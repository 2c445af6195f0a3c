/* Findings about the state of the systems: what is full, unused, halted, behind or without a leader. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/requests.h"
#include "sim/analysis/service/received.h"
#include "sim/base/memory.h"
#include "sim/machine/disk/copy.h"
#include "sim/machine/halted.h"
#include "sim/machine/inspect/usage.h"
#include "sim/measure/cut_off.h"
#include "sim/report/causes/lagging_nodes.h"
#include "sim/report/causes/storm_words.h"
#include "sim/report/fault_words.h"
#include "sim/report/story/quorum_events.h"
#include "sim/run/planner.h"

#include <stdlib.h>

/* ---- What is full ---- */

static struct phrase core_work_words(const struct run *run, const struct system_config *system) {
    static const char *const names[CORE_WORK_COUNT] = {[CORE_WORK_REQUESTS] = "requests",
                                                       [CORE_WORK_REPLIES] = "replies of other systems",
                                                       [CORE_WORK_MESSAGES] = "messages between its nodes",
                                                       [CORE_WORK_OWN] = "timers and work of its own",
                                                       [CORE_WORK_LOG] = "its log"};
    sim_time sums[CORE_WORK_COUNT] = {0}, all = 0;
    int most = 0;
    for (int kind = 0; kind < CORE_WORK_COUNT; kind++) {
        for (uint32_t i = 0; i < system->nodes; i++) {
            sums[kind] += cluster_core_work(run->cluster, system->first_node + i, (enum core_work)kind);
        }
        all += sums[kind];
        most = sums[kind] > sums[most] ? kind : most;
    }
    if (all == 0) {
        return phrase_of("%s", "");
    }
    return phrase_of("; \"%s\" spends %s of its CPU time on %s", system->name,
                     phrase_share((double)sums[most] / (double)all).text, names[most]);
}

/* For cores or ports that are only full at times, or in turn. */
static struct phrase crowding_words(const struct run *run, const struct fullness *fullness) {
    const struct system_config *system = &run->scenario->systems[fullness->crowded_system];
    if (fullness->crowded_time < run->ended / 10) {
        return phrase_of("%s", "");
    }
    if (fullness->crowded_kind == RESOURCE_PORT) {
        return phrase_of("a node of \"%s\" uses all its outgoing bandwidth for about %s of %s", system->name,
                         phrase_time(fullness->crowded_time).text, phrase_time(run->ended).text);
    }
    return phrase_of("a node of \"%s\" has all its cores busy for about %s of %s%s", system->name,
                     phrase_time(fullness->crowded_time).text, phrase_time(run->ended).text,
                     core_work_words(run, system).text);
}

/* A disk that syncs all the time is not full. */
static struct phrase fullness_words(const struct run *run, const struct fullness *fullness) {
    if (fullness->count == 0) {
        return phrase_of("%s", "");
    }
    const struct resource *fullest = &fullness->resources[0];
    if (fullest->share < FULL_SHARE || fullest->kind == RESOURCE_SYNCS) {
        return crowding_words(run, fullness);
    }
    struct text name = {0};
    resource_words(fullest, &name);
    const struct phrase work = fullest->kind == RESOURCE_CORES
                                   ? core_work_words(run, &run->scenario->systems[fullest->system])
                                   : phrase_of("%s", "");
    const struct phrase words =
        phrase_of("the %s: busy for %s of the time%s", name.bytes, phrase_share(fullest->share).text, work.text);
    text_free(&name);
    return words;
}

/* ---- A collapse ---- */

/* Requests that hang count as failed. */
static void read_failed_share(const struct run *patient, const struct rerun *, void *share) {
    *(double *)share = requests_failed_or_hanging_share(patient);
}

/* Whether many requests still fail in the second half of the last fault, which does not end, or long after it. */
static bool has_collapsed_in_fault(const struct analysis *analysis, double collapsed) {
    const uint32_t faults = periods_find(analysis->run->scenario).count;
    const struct period_cells *last = &analysis->cells.periods[faults];
    const struct cell total = cells_total(last);
    if (faults == 0 || !last->has_happened) {
        return false;
    }
    const bool lasts = last->time.until >= analysis->run->ended;
    return lasts ? total.settled_failed > collapsed * total.settled_asked : last->lasting[SYMPTOM_FAILS] != 0;
}

/* Requests that pile up during a cold start or a failover, or by chance, can make their own retries an overload. That
 * is tested: with one attempt for each request, the second half of the time after the start or the fault must be
 * healthy. */
static bool is_kept_down_by_retries(const struct analysis *analysis) {
    const double collapsed = 0.05, healthy = 0.01;
    const struct scenario *scenario = analysis->run->scenario;
    const bool needs_no_fault = analysis->cells.without_faults.share > collapsed;
    if (!needs_no_fault && !has_collapsed_in_fault(analysis, collapsed)) {
        return false;
    }
    if (!analysis->backlog.is_in_run && fullness_words(analysis->run, &analysis->fullness).text[0] == '\0') {
        return false;
    }
    bool has_retries = false;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has_retries = has_retries || scenario->workloads[i].policy.retries.attempts > 1;
    }
    sim_time since = scenario->warmup;
    if (!needs_no_fault) {
        const struct interval fault = analysis->cells.periods[periods_find(scenario).count].time;
        since = fault.until < scenario->duration ? fault.until : fault.from;
    }
    const struct rerun patient = {RERUN_NO_RETRIES, .at = since + (scenario->duration - since) / 2,
                                  .without_faults = needs_no_fault, .read = read_failed_share};
    double failed = 1;
    return has_retries && run_again(analysis->run, &patient, &failed) == RERUN_RAN && failed <= healthy;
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
static bool check_use(const struct run *run, uint32_t system, uint32_t used, struct findings *findings) {
    const struct received caller = received_by(run, system), called = received_by(run, used);
    const struct system_config *systems = run->scenario->systems;
    const struct model *model = systems[used].model;
    bool is_store =
        model->peek != NULL && (model->uses == NULL || model->has_leader) && (model->operations & 1u << OP_WRITE) != 0;
    const bool is_idle = called.calls == 0;
    if (caller.calls == 0 || (!is_idle && (!is_store || called.changes > 0 || caller.changes == 0))) {
        return false;
    }
    findings_add_detail(findings, FINDING_UNUSED_SYSTEM, systems[used].name,
                        phrase_of("%s never got a %s, although %s uses it and got %s", systems[used].name,
                                  is_idle ? "request" : "write", systems[system].name,
                                  phrase_count((double)(is_idle ? caller.calls : caller.changes)).text));
    return true;
}

static void add_unused_systems(const struct run *run, struct findings *findings) {
    uint32_t count = run->scenario->system_count;
    bool *is_told = memory_new(count, sizeof *is_told);
    for (uint32_t s = 0; s < count; s++) {
        const struct system_config *system = &run->scenario->systems[s];
        for (uint32_t i = 0; i < system->use_count; i++) {
            uint32_t used = system->uses[i].system;
            if (is_passed_on(system, i) && !is_told[used]) {
                is_told[used] = check_use(run, s, used, findings);
            }
        }
    }
    free(is_told);
}

/* ---- Nodes ---- */

/* A store that has never written to a disk has nothing to read after a crash. Copies on other nodes may refill it. */
static struct phrase empty_restart_words(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const bool restarts = fault_does(run, it, HARM_DOWN) && it->end < run->ended && it->nodes > 0;
        for (uint32_t k = 0; restarts && k < it->target_count; k++) {
            const uint32_t system = cluster_system_of(run->cluster, it->targets[k]);
            const struct model *model = run->scenario->systems[system].model;
            const bool is_store = model->peek != NULL && (model->operations & 1u << OP_WRITE) != 0;
            if (is_store && model->check_system == NULL && received_stays_in_memory(run, system)) {
                return phrase_of("at %s, %s restarts empty, because it keeps nothing on disk",
                                 phrase_clock(it->end).text, node_words(run, it->targets[k]).text);
            }
        }
    }
    return phrase_of("%s", "");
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

static const char *lag_reason(const struct run *run, node_id node) {
    uint32_t count, failed = 0;
    const struct copy_record *copies = cluster_copies(run->cluster, &count);
    for (const struct copy_record *it = copies; it < copies + count; it++) {
        if (it->to == node && it->ended != SIM_NEVER) {
            failed = it->sent_bytes < it->bytes ? failed + 1 : 0;
        }
    }
    if (failed > 1) {
        return "its copies of the data are given up before they end, so a timeout may be too short for them";
    }
    return has_lost_disk(run, node) ? "it has lost its disk, and only the fault \"replace\" adds it again" : "";
}

/* A system that is down at the end has replicas that differ. That is no further news. */
static bool is_down_at_end(const struct analysis *analysis) {
    const struct fault_periods periods = periods_find(analysis->run->scenario);
    const struct period_cells *last = &analysis->cells.periods[periods.count];
    for (int kind = 0; kind < OUTAGE_KINDS && periods.count > 0 && last->has_happened; kind++) {
        if (last->outages[kind].is_open && last->outages[kind].length_s >= OUTAGE_S) {
            return true;
        }
    }
    return false;
}

static void add_troubled_nodes(const struct run *run, bool is_down, struct findings *findings) {
    enum { MOST_NAMED = 3 };
    sim_time *lags_since = lagging_since(run);
    const uint32_t halted = cluster_count_halted(run->cluster, run->scenario->faults, run->scenario->node_count);
    uint32_t lagging = 0;
    for (node_id node = 0; node < run->scenario->node_count && !is_down; node++) {
        if (lags_since[node] != SIM_NEVER && !cluster_has_halted(run->cluster, node) && lagging++ < MOST_NAMED) {
            findings_add(findings, &(struct run_finding){.kind = FINDING_REPLICA_LAGS,
                                                         .subject = phrase_of("%s", cluster_name(run->cluster, node)),
                                                         .detail = phrase_of("%s", lag_reason(run, node))});
        }
    }
    if (halted > 0) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_NODES_HALTED, .most = halted});
    }
    free(lags_since);
}

/* Names the last fault that lasts to the end, or else the last one. */
static struct phrase cause_words(const struct run *run) {
    const struct fault_occurrence *last = NULL;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (last == NULL || it->end >= run->ended || last->end < run->ended) {
            last = it;
        }
    }
    if (last == NULL) {
        return phrase_of("%s", "");
    }
    const struct fault_config *fault = &run->scenario->faults[last->fault];
    if (fault_kinds[fault->kind].acts_on == FAULT_ON_LINKS) {
        return phrase_of(", but only after the fault \"%s\" begins", fault->name);
    }
    return phrase_of(", but only after %s", fault_event_words(run, last).text);
}

/* A run whose requests fail has no backlog, but it has not removed the twin's trouble. */
static void add_backlog(const struct analysis *analysis, struct findings *findings) {
    const struct backlog_trouble *backlog = &analysis->backlog;
    struct run_finding finding = {.kind = FINDING_BACKLOG_GROWS};
    struct phrase cause = {""};
    if (backlog->is_in_control) {
        finding.is_only_in_twin = !backlog->is_in_run && analysis->cells.overall.share <= NORMAL_FAILURES;
        cause = phrase_of(finding.is_only_in_twin ? ", but only without the faults" : ", even without a fault");
    } else if (analysis_has_control(analysis)) {
        cause = cause_words(analysis->run);
    }
    const struct scenario *scenario = analysis->run->scenario;
    if (backlog->is_unsure && !finding.is_only_in_twin && !levels_tolerate(scenario, FINDING_BACKLOG_GROWS)) {
        findings_add_detail(
            findings, FINDING_UNDECIDED, "whether a backlog settles",
            phrase_of("%s, but the run is too short to tell; give the load more time", backlog->growth.words.text));
    } else if (backlog->is_in_run || backlog->is_in_control) {
        const sim_time end = backlogs_time(scenario).until;
        const struct phrase until = phrase_of("until its load ends at %s", phrase_clock(end).text);
        const char *endless = backlog->is_unsure ? "so far" : "without end";
        finding.detail = phrase_of("%s %s%s", backlog->growth.words.text,
                                   end < scenario->duration ? until.text : endless, cause.text);
        findings_add(findings, &finding);
    }
}

void detect_systems(const struct analysis *analysis, struct findings *findings) {
    const struct run *run = analysis->run;
    add_backlog(analysis, findings);
    findings_add_detail(findings, FINDING_FULL, "", fullness_words(run, &analysis->fullness));
    findings_add_detail(findings, FINDING_RESTARTS_EMPTY, "", empty_restart_words(run));
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        const char *name = run->scenario->systems[i].name;
        findings_add_detail(findings, FINDING_RETRY_STORM, name, retry_storm_words(run, i));
        findings_add_detail(findings, FINDING_NO_LEADER, name, missing_leader_words(run, i));
        findings_add_detail(findings, FINDING_SLOW_SYNCS, name, slow_sync_words(run, i));
        findings_add_detail(findings, FINDING_DISK_TOO_SLOW, name, sync_advice_words(run->scenario, i));
        findings_add_detail(findings, FINDING_FAR_LEADER, name, far_leader_words(run, i));
    }
    const bool is_told =
        findings_find(findings, FINDING_RETRY_STORM) != NULL && analysis->cells.without_faults.share <= NORMAL_FAILURES;
    if (!is_told && is_kept_down_by_retries(analysis)) {
        findings_add_detail(
            findings, FINDING_RETRY_STORM, "",
            phrase_of("retries keep a collapse alive: without them, the system serves this load. To see "
                      "that, give the clients \"retries\": {\"attempts\": 1}"));
    }
    add_unused_systems(run, findings);
    add_troubled_nodes(run, is_down_at_end(analysis), findings);
}
