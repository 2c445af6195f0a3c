#include "sim/judge/excuse.h"

#include "sim/analysis/delays.h"
#include "sim/analysis/dependencies.h"
#include "sim/base/memory.h"
#include "sim/caller/node_calls.h"
#include "sim/check/progress/progress.h"
#include "sim/judge/claim_scope.h"
#include "sim/judge/claims.h"
#include "sim/load/judged.h"
#include "sim/machine/halted.h"
#include "sim/measure/evidence.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/planner.h"
#include "sim/run/settle.h"
#include "sim/scenario/model_traits.h"

#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>

/* A violated claim. */
struct accusation {
    const struct run *run;
    const struct check *check;
    uint32_t system;
    const struct check_result *violation;
    const bool *is_needed; /* by system: the claiming one, and those that it depends on */
};

static constexpr struct reason unknown = {.code = REASON_EXCUSE_UNKNOWN};

/* ---- Clocks and disks ---- */

static struct reason drift_of(const struct run *run, node_id node, double ppm, sim_time since) {
    return (struct reason){REASON_CLOCK_DRIFTS, .figures = {fabs(ppm)}, .times = {since},
                           .names = {cluster_name(run->cluster, node)}};
}

static struct reason find_drift_in(const struct run *run, const struct system_config *system, sim_time until) {
    double bound;
    if (!claimed_drift_bound(system, &bound)) {
        return (struct reason){};
    }
    for (uint32_t i = 0; system->clock_drifts != nullptr && i < system->nodes; i++) {
        if (fabs(system->clock_drifts[i]) > bound) {
            return drift_of(run, system->first_node + i, system->clock_drifts[i], 0);
        }
    }
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[it->fault];
        const bool drifts = fault->kind == FAULT_CLOCK_DRIFT && fabs(fault->ppm) > bound && it->start < until;
        for (uint32_t k = 0; drifts && k < it->target_count; k++) {
            if (system_has_node(system, it->targets[k])) {
                return drift_of(run, it->targets[k], fault->ppm, it->start);
            }
        }
    }
    return (struct reason){};
}

static struct reason find_drift(const struct accusation *it) {
    const struct scenario *scenario = it->run->scenario;
    struct reason found = {};
    for (uint32_t i = 0; i < scenario->system_count && found.code == REASON_NONE; i++) {
        if (it->is_needed[i] && (i != it->system || assumption_needs_clocks(scenario, it->check, i))) {
            found = find_drift_in(it->run, &scenario->systems[i], it->violation->at);
        }
    }
    return found;
}

static struct reason find_skew(const struct accusation *it) {
    const struct broken_skew skew = assumption_find_skew(it->run, it->system, it->check, it->violation->at);
    if (skew.parameter == nullptr) {
        return (struct reason){};
    }
    return (struct reason){skew.fault != nullptr ? REASON_CLOCKS_DIFFER_AFTER : REASON_CLOCKS_DIFFER,
                           .names = {skew.parameter, skew.fault}};
}

struct reason excuse_of_lost_log(const struct run *run, uint32_t system, sim_time until) {
    const struct fault_occurrence *loss = run_find_lost_log(run, system, until);
    return loss != nullptr ? (struct reason){REASON_DISKS_LIE, .times = {loss->start},
                                             .names = {run->scenario->faults[loss->fault].name}}
                           : (struct reason){};
}

static struct reason find_lost_log(const struct accusation *it) {
    return excuse_of_lost_log(it->run, it->system, it->violation->at);
}

/* ---- Other systems ---- */

static void watch_calls(void *log, struct run *run) {
    call_log_watch(log, run);
}

static void read_breach(const struct run *again, const struct rerun *rerun, void *breach) {
    const struct accusation *it = rerun->context;
    const struct system_config *system = &again->scenario->systems[it->system];
    const struct dependency_needs needs = {
        .fresh_reads =
            !traits_have(&(struct traits){.model = system->model, .params = system->params}, TRAIT_BEARS_STALE_READS),
        .service = it->check->is_timely || claims_time_may_mend(it->check, it->violation)};
    *(struct breach *)breach = call_log_find_breach(rerun->watcher, again, it->system, needs, it->violation->at);
}

static struct reason find_breach(const struct accusation *it) {
    static const enum reason_code codes[] = {[BREACH_LOST_WRITE] = REASON_DEPENDENCY_LOSES_WRITE,
                                             [BREACH_OLD_VALUE] = REASON_DEPENDENCY_IS_STALE,
                                             [BREACH_LOST_MESSAGE] = REASON_DEPENDENCY_LOSES_MESSAGE,
                                             [BREACH_REFUSAL] = REASON_DEPENDENCY_REFUSES,
                                             [BREACH_REPEATED_REQUEST] = REASON_DEPENDENCY_REPEATS};
    const struct scenario *scenario = it->run->scenario;
    if (!assumption_of_dependencies_is_broken(scenario, it->system)) {
        return (struct reason){};
    }
    struct call_log *log = call_log_new();
    struct breach breach = {};
    const struct rerun again = {RERUN_AS_IT_IS, .needs_operations = true, .watch = watch_calls,
                                .watcher = log, .read = read_breach,      .context = it};
    const enum rerun_end end = run_again(it->run, &again, &breach);
    call_log_free(log);
    return end != RERUN_RAN ? unknown
                            : (struct reason){codes[breach.kind], .times = {breach.acknowledged, breach.seen},
                                              .names = {scenario->systems[breach.system].name}};
}

/* ---- Clients ---- */

static struct reason reason_of_client(const struct run *run, enum reason_code code, const struct operation *operation) {
    return (struct reason){code, .times = {operation->invoked}, .names = {verdict_client(run->cluster, operation)}};
}

static bool is_named(const struct check_result *violation, const struct operation *sending) {
    for (const struct verdict_event *it = violation->events; it < violation->events + violation->event_count; it++) {
        if (it->is_client && it->who == sending->process && it->at == sending->invoked) {
            return true;
        }
    }
    return false;
}

/* Why consumers have made two results of this message. */
static struct reason find_second_delivery(const struct run *run, int64_t message) {
    const struct history *history = load_judged(run->load);
    struct reason retry = {};
    uint32_t handled = 0;
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        const int32_t acknowledges = run->scenario->workloads[it->workload].consumers.acknowledge;
        if (it->value == message && it->kind == OP_SEND && it->attempts > 1) {
            retry = reason_of_client(run, REASON_CLIENT_RETRIES, it);
        }
        handled += it->value == message && it->kind == OP_HANDLE && acknowledges != ACKNOWLEDGE_WITH_OUTCOME;
        if (handled > 1) {
            return reason_of_client(run, REASON_MESSAGE_REDELIVERED, it);
        }
    }
    return retry;
}

/* Most retries do no harm, so only those of the repeated message count. */
static struct reason find_repetition(const struct accusation *it) {
    const struct history *history = load_judged(it->run->load);
    struct reason found = {};
    for (uint32_t i = 0; i < history->count && found.code == REASON_NONE; i++) {
        const struct operation *sending = &history->operations[i];
        if (sending->kind != OP_SEND || !is_named(it->violation, sending)) {
            continue;
        }
        if (sending->attempts > 1) {
            found = reason_of_client(it->run, REASON_CLIENT_RETRIES, sending);
        } else if (text_is_same(it->check->name, "exactly-once")) {
            found = find_second_delivery(it->run, sending->expected);
        }
    }
    return found;
}

static struct reason find_client_event(const struct accusation *it) {
    const struct run *run = it->run;
    const struct history *history = load_judged(run->load);
    if (!assumption_of_clients_is_broken(run->scenario, it->check)) {
        return (struct reason){};
    }
    if (it->violation->kind == VIOLATION_REPEATED && assumption_forbids_retries(it->check)) {
        return find_repetition(it);
    }
    for (const struct operation *operation = history->operations;
         operation < history->operations + history->count && operation->invoked <= it->violation->at; operation++) {
        const int32_t acknowledges = run->scenario->workloads[operation->workload].consumers.acknowledge;
        const bool has_crashed = (operation->kind == OP_HANDLE && operation->outcome != OUTCOME_OK) ||
                                 (operation->kind == OP_RECEIVE && operation->offset > 0);
        if (has_crashed && acknowledges != ACKNOWLEDGE_WITH_OUTCOME) {
            return reason_of_client(run, REASON_CONSUMER_CRASHES, operation);
        }
    }
    return (struct reason){};
}

/* ---- Delays ---- */

static struct reason find_halt(const struct accusation *it) {
    const struct run *run = it->run;
    const bool has_halted = it->check->is_timely &&
                            cluster_count_halted(run->cluster, run->scenario->faults, run->scenario->node_count) > 0;
    for (node_id node = 0; has_halted && node < run->scenario->node_count; node++) {
        if (it->is_needed[cluster_system_of(run->cluster, node)] && cluster_has_halted(run->cluster, node)) {
            return (struct reason){REASON_NODES_HALTED, .names = {cluster_name(run->cluster, node)}};
        }
    }
    return (struct reason){};
}

static struct reason find_message_loss(const struct run *run) {
    const struct network_config *network = &run->scenario->network;
    bool is_lossy = network->base.loss > 0;
    for (uint32_t i = 0; i < network->link_count; i++) {
        is_lossy |= network->links[i].path.loss > 0;
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        is_lossy |= network->messages[i].path.loss > 0;
    }
    const struct traffic traffic = cluster_traffic(run->cluster);
    const uint64_t lost = is_lossy ? traffic.messages_lost : traffic.queue_drops;
    return (struct reason){lost > 0 ? REASON_MESSAGES_LOST : REASON_NONE, .figures = {(double)lost}};
}

struct reason excuse_find_in_counts(const struct run *run) {
    const uint64_t late = node_calls_late_successes(run->cluster);
    return late > 0 ? (struct reason){REASON_REPLIES_LATE, .figures = {(double)late}} : find_message_loss(run);
}

/* The design does not suit its load or its network: most requests failed before the trouble, or none ever succeeded. */
static struct reason find_early_failures(const struct run *run, sim_time trouble, sim_time violated) {
    const struct history *history = load_judged(run->load);
    const sim_time fault =
        cluster_occurrence_count(run->cluster) > 0 ? cluster_occurrence(run->cluster, 0)->start : SIM_NEVER;
    const sim_time calm = fault < violated ? fault : violated;
    uint64_t ended[2] = {}, succeeded[2] = {}; /* before the trouble, and in the time without a fault */
    for (const struct operation *it = history->operations;
         it < history->operations + history->count && it->invoked < calm; it++) {
        for (int i = it->completed < trouble ? 0 : 1; i < 2 && it->completed < calm && evidence_is_asked(it->kind);
             i++) {
            ended[i]++;
            succeeded[i] += it->outcome == OUTCOME_OK;
        }
    }
    const int period = succeeded[1] == 0 ? 1 : 0;
    if (ended[period] == 0 || 2 * succeeded[period] > ended[period]) {
        return (struct reason){};
    }
    return (struct reason){REASON_FAILS_FROM_START, .figures = {1 - (double)succeeded[period] / (double)ended[period]}};
}

static void watch_delays(void *watch, struct run *run) {
    delay_watch_begin(watch, run);
}

static struct reason find_delay_in(const struct run *run, struct interval period) {
    static const enum reason_code codes[] = {[DELAY_OF_MESSAGE] = REASON_SLOW_MESSAGE,
                                             [DELAY_OF_SYNC] = REASON_SLOW_SYNC,
                                             [DELAY_OF_SERVICE] = REASON_SLOW_SERVICE};
    constexpr sim_time steps_of_request = 4; /* two round trips, as for an election, or a write at a follower */
    struct delay_watch *watch = delay_watch_new(period);
    const enum rerun_end end = run_again(
        run, &(struct rerun){RERUN_AS_IT_IS, .until = period.until, .watch = watch_delays, .watcher = watch}, nullptr);
    const struct delays delays = delay_watch_end(watch);
    if (end != RERUN_RAN) {
        return unknown;
    }
    if (delays.is_full) {
        return (struct reason){REASON_OVERLOAD, .figures = {delays.resource.share}, .times = {period.from},
                               .names = {cluster_name(run->cluster, delays.resource.node),
                                         arena_text(world_state(run->world), delays.resource.name)}};
    }
    const struct timed_step *step = &delays.slowest;
    if (step->timeout > 0 && step->took >= step->timeout / steps_of_request) {
        return (struct reason){codes[step->kind], .figures = {(double)step->timeout / 1e9}, .times = {step->took},
                               .names = {cluster_name(run->cluster, step->from), cluster_name(run->cluster, step->to)}};
    }
    return (struct reason){delays.late_replies > 0 ? REASON_REPLIES_LATE : REASON_NONE,
                           .figures = {(double)delays.late_replies}};
}

struct reason excuse_find_delay(const struct run *run, const struct check *check,
                                const struct check_result *violation) {
    const sim_time until = violation->at < run->ended ? violation->at : run->ended;
    const sim_time began = check->needs == CHECK_NEEDS_LULL ? progress_last_change(run->cluster)
                           : violation->event_count > 0     ? violation->events[0].at
                                                            : until;
    const sim_time from = began < until - SIM_SECOND ? began : until > SIM_SECOND ? until - SIM_SECOND : 0;
    struct reason found = find_early_failures(run, from, until);
    if (found.code == REASON_NONE && from < until) {
        found = find_delay_in(run, (struct interval){from, until});
    }
    return found.code != REASON_NONE ? found : find_message_loss(run);
}

static struct reason find_delay(const struct accusation *it) {
    if (assumption_of_replies_is_broken(it->run->scenario, it->check->name, it->system)) {
        return (struct reason){.code = REASON_SLOW_ROUND_TRIP};
    }
    return it->check->is_timely ? excuse_find_delay(it->run, it->check, it->violation) : (struct reason){};
}

/* ---- The end of the run ---- */

static void read_lasting_violation(const struct run *longer, const struct rerun *rerun, void *stays) {
    const struct accusation *it = rerun->context;
    *(bool *)stays = longer->result->expectations[0].verdict == VERDICT_VIOLATED && claims_has_quiet_end(longer) &&
                     claim_find_uncovered(longer, it->check, it->system) == nullptr;
}

/* The rerun gets the time that a hunt would add (sim/search/trial/quiet_time.h). */
static struct reason find_early_end(const struct accusation *it) {
    const struct scenario *scenario = it->run->scenario;
    if (!claims_time_may_mend(it->check, it->violation) && !claims_needs_silence(it->check)) {
        return (struct reason){};
    }
    const bool needs_clients = it->check->needs == CHECK_NEEDS_RECOVERY;
    const struct rerun longer = {RERUN_QUIET_END,
                                 .longer = needs_clients ? run_progress_limit(scenario) : settle_quiet_time(scenario),
                                 .clients_longer = needs_clients ? run_progress_limit(scenario) : 0,
                                 .only = &(struct expectation){.kind = EXPECT_CHECK, .subject = it->check->name},
                                 .read = read_lasting_violation,
                                 .context = it};
    bool stays = false;
    if (run_again(it->run, &longer, &stays) != RERUN_RAN) {
        return unknown;
    }
    return (struct reason){stays ? REASON_NONE : REASON_NEEDS_MORE_TIME, .times = {longer.longer}};
}

/* ---- All of them ---- */

struct reason excuse_find(const struct run *run, const struct check *check, uint32_t system,
                          const struct check_result *violation) {
    /* Those that need no rerun come first. Overload is a likelier cause of lateness than old data is. */
    static struct reason (*const finders[])(const struct accusation *) = {
        find_skew, find_drift, find_lost_log, find_client_event, find_halt, find_delay, find_breach, find_early_end};
    bool *is_needed = memory_new(run->scenario->system_count, sizeof *is_needed);
    cluster_depend(run->cluster, system, is_needed);
    const struct accusation accusation = {run, check, system, violation, is_needed};
    struct reason found = {};
    for (size_t i = 0; i < countof(finders) && found.code == REASON_NONE; i++) {
        found = finders[i](&accusation);
    }
    free(is_needed);
    return found;
}
