#include "sim/judge/claims.h"

#include "sim/base/memory.h"
#include "sim/check/little.h"
#include "sim/check/progress/changes.h"
#include "sim/check/progress/progress.h"
#include "sim/judge/cut_off_doubt.h"
#include "sim/judge/retrial.h"
#include "sim/load/judged.h"
#include "sim/machine/halted.h"
#include "sim/run/checks/claim_bound.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/crash.h"
#include "sim/run/script/scope.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/script/script.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MOST_QUIET_EVENTS = 5000000 };

static bool is_named(const struct check *check, const char *names) {
    return text_has_word(names, check->name);
}

/* ---- Which claims apply ---- */

bool claims_fit_script(const struct scenario *scenario, const struct check *check) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (claim_bound_of(scenario->systems[i].model, check->name) != NULL) {
            return false; /* it rests on times */
        }
    }
    return !check->is_timely && !check->is_eventual && !check->has_time_limit && check->evidence != CHECK_END;
}

/* After an expected violation, no claim can hold. What a user's program promises, only the user knows. */
static bool is_open(const struct run *run, const struct check *check) {
    const struct scenario *scenario = run->scenario;
    if (run->options.skips_claims || check->is_always || check->needs == CHECK_NEEDS_ENDING ||
        scenario_has_programs(scenario)) {
        return false;
    }
    if (scenario->script != NULL && !claims_fit_script(scenario, check)) {
        return false;
    }
    if (changes_are_needed_by(check) && !changes_are_among(scenario->faults, scenario->fault_count)) {
        return false;
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->is_violated ||
            (it->kind == EXPECT_CHECK && it->about == NULL && text_is_same(it->subject, check->name))) {
            return false;
        }
    }
    return true;
}

static bool is_judged_with(const struct run *run, const struct check *check, uint32_t owner, uint32_t workload) {
    if (check->owner == CHECK_OF_WORKLOAD) {
        return workload == owner;
    }
    if (check->owner == CHECK_OF_DATA) {
        return run->data.first[workload] == owner;
    }
    return check_understands(check, &run->scenario->workloads[workload]);
}

static struct scenario without_faults(const struct scenario *scenario) {
    struct scenario calm = *scenario;
    calm.fault_count = 0;
    return calm;
}

typedef bool claim_test(const struct scenario *scenario, const struct check *check, uint32_t system);

static bool is_claimed(const struct scenario *scenario, const struct check *check, uint32_t system) {
    return claimed_by(scenario, system, check->name);
}

static bool is_binding(const struct scenario *scenario, const struct check *check, uint32_t system) {
    return is_claimed(scenario, check, system) && claims_find_broken_condition(scenario, check, system) == NULL;
}

/* The first occurrence with which the faults that have begun fail the test. NULL: none, or it fails without faults. */
static const struct fault_occurrence *find_first_beyond(const struct run *run, const struct check *check,
                                                        uint32_t system, claim_test *test) {
    const struct scenario *scenario = run->scenario;
    struct scenario so_far = without_faults(scenario);
    if (test(scenario, check, system) || !test(&so_far, check, system)) {
        return NULL;
    }
    struct fault_config *begun = memory_new(scenario->fault_count, sizeof *begun);
    bool *has_begun = memory_new(scenario->fault_count, sizeof *has_begun);
    const struct fault_occurrence *found = NULL;
    so_far.faults = begun;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && found == NULL; i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        assert(it->fault < scenario->fault_count);
        if (!has_begun[it->fault]) {
            has_begun[it->fault] = true;
            begun[so_far.fault_count++] = scenario->faults[it->fault];
            found = test(&so_far, check, system) ? NULL : it;
        }
    }
    free(begun);
    free(has_begun);
    return found;
}

const struct fault_occurrence *claims_find_uncovered(const struct run *run, const struct check *check,
                                                     uint32_t system) {
    const struct fault_occurrence *beyond = find_first_beyond(run, check, system, is_claimed);
    const struct fault_occurrence *excess = claim_bound_find_excess(run, system, check->name);
    return excess != NULL && (beyond == NULL || excess->start < beyond->start) ? excess : beyond;
}

static sim_time end_of_claim(const struct run *run, const struct check *check, uint32_t system) {
    const struct fault_occurrence *uncovered = claims_find_uncovered(run, check, system);
    return uncovered != NULL ? uncovered->start : SIM_NEVER;
}

uint32_t claims_find_system(const struct run *run, const struct check *check, uint32_t owner) {
    if (!is_open(run, check)) {
        return UINT32_MAX;
    }
    const struct scenario calm = without_faults(run->scenario);
    if (check->owner == CHECK_OF_SYSTEM) {
        return is_claimed(&calm, check, owner) ? owner : UINT32_MAX;
    }
    uint32_t system = UINT32_MAX;
    for (uint32_t w = 0; w < calm.workload_count; w++) {
        if (!is_judged_with(run, check, owner, w)) {
            continue;
        }
        const uint32_t maker = claimed_maker(&calm, calm.workloads[w].target, check->name);
        if (!is_claimed(&calm, check, maker)) {
            return UINT32_MAX;
        }
        if (system == UINT32_MAX || end_of_claim(run, check, maker) <= end_of_claim(run, check, system)) {
            system = maker;
        }
    }
    return system == UINT32_MAX || claimed_is_bypassed(&calm, check->name) ? UINT32_MAX : system;
}

bool claims_may_judge(const struct run *run, const struct check *check) {
    const struct scenario *scenario = run->scenario;
    if (!is_open(run, check)) {
        return false;
    }
    const struct scenario calm = without_faults(scenario);
    if (check->owner == CHECK_OF_SYSTEM) {
        return claimed_holds(&calm, check->name);
    }
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const struct workload_config *it = &scenario->workloads[w];
        if (check_understands(check, it) && is_claimed(&calm, check, it->target)) {
            return true;
        }
    }
    return false;
}

/* ---- The quiet end ---- */

sim_time claims_quiet_time(const struct scenario *scenario) {
    const sim_time limit = run_progress_limit(scenario);
    return limit > QUIET_TIME ? limit : QUIET_TIME;
}

static sim_time end_of(const struct scenario *scenario, const struct workload_config *workload) {
    return workload->until < scenario->duration ? workload->until : scenario->duration;
}

static bool needs_silence(const struct check *check) {
    return check->needs == CHECK_NEEDS_SILENCE || check->needs == CHECK_NEEDS_CATCHING_UP;
}

static bool ends_without_faults(const struct run *run) {
    sim_time healed;
    return !run->was_stopped && progress_is_healed(run->cluster, &healed) && run->ended - healed >= QUIET_END;
}

static bool is_about_end(const struct check *check) {
    return check->is_eventual || (check->needs != CHECK_NEEDS_NOTHING && check->needs != CHECK_NEEDS_LOSS &&
                                  check->needs != CHECK_NEEDS_LASTING_CUT);
}

const char *claims_find_obstacle(const struct run *run, const struct check *check) {
    if (run->settled_for > 0 && !run->was_stopped && is_named(check, "convergence no-lost-writes")) {
        return NULL;
    }
    if (is_about_end(check) && !ends_without_faults(run)) {
        return "the run must end with 3.5 s without faults";
    }
    for (uint32_t w = 0; needs_silence(check) && w < run->scenario->workload_count; w++) {
        if (run->scenario->workloads[w].until > run->ended - QUIET_END) {
            return "the run must end with 3.5 s without clients";
        }
    }
    return script_scope_find_obstacle(run, check);
}

bool claims_time_may_mend(const struct check *check, const struct check_result *violation) {
    const enum violation_kind kind = violation->kind;
    assert(violation->verdict == VERDICT_VIOLATED);
    return check->is_eventual && (kind == VIOLATION_LOST || kind == VIOLATION_INCOMPLETE ||
                                  kind == VIOLATION_DIVERGED || kind == VIOLATION_STUCK);
}

static bool is_within_budget(void *most_events, const struct run_progress *progress) {
    return progress->events <= *(const uint64_t *)most_events;
}

/* Repeats the run with the time that a hunt would add (sim/search/trial/quiet_time.h). */
static bool stays_violated(const struct run *run, const struct check *check, uint32_t system) {
    const bool needs_clients = check->needs == CHECK_NEEDS_RECOVERY;
    const struct expectation only = {.kind = EXPECT_CHECK, .subject = check->name};
    const sim_time limit = run_progress_limit(run->scenario);
    struct scenario longer = *run->scenario;
    struct workload_config *workloads = memory_new(longer.workload_count, sizeof *workloads);
    longer.duration += needs_clients ? limit : claims_quiet_time(run->scenario);
    for (uint32_t w = 0; w < longer.workload_count; w++) {
        workloads[w] = longer.workloads[w];
        workloads[w].until = end_of(run->scenario, &workloads[w]) + (needs_clients ? limit : 0);
    }
    longer.workloads = workloads;
    longer.expectations = &only;
    longer.expectation_count = 1;
    uint64_t most_events = 2 * run->events + MOST_QUIET_EVENTS;
    struct run *again = run_execute(&longer, &(struct run_options){.tie_salt = run->options.tie_salt,
                                                                   .skips_claims = true,
                                                                   .progress = is_within_budget,
                                                                   .progress_context = &most_events});
    const bool stays = again->expectations[0].verdict == VERDICT_VIOLATED && ends_without_faults(again) &&
                       claims_find_uncovered(again, check, system) == NULL;
    run_free(again);
    crash_about(run->cluster);
    free(workloads);
    return stays;
}

/* ---- Conditions of claims that are not parameters of their model ---- */

static bool drifts_too_far(const struct scenario *scenario, const struct system_config *system) {
    double drift = 0, bound;
    for (uint32_t i = 0; system->clock_drifts != NULL && i < system->nodes; i++) {
        drift = fmax(drift, fabs(system->clock_drifts[i]));
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_CLOCK_DRIFT) {
            drift = fmax(drift, fabs(scenario->faults[i].ppm));
        }
    }
    return claimed_drift_bound(system, &bound) && drift > bound;
}

#define UNSAFE_DEPENDENCY "violated, but a system that it uses may lose data or return old data"

/* Whether all systems that it calls, directly or not, claim to keep their data. `depth` ends a cycle of calls. */
static bool has_safe_dependencies(const struct scenario *scenario, const struct system_config *system, uint32_t depth) {
    for (uint32_t i = 0; i < system->use_count && depth < scenario->system_count; i++) {
        const uint32_t index = system->uses[i].system;
        if (index == UINT32_MAX) {
            continue;
        }
        const struct system_config *used = &scenario->systems[index];
        const bool has_data = (used->model->operations & (1u << OP_WRITE | 1u << OP_SEND | 1u << OP_ORDER)) != 0;
        const bool keeps_data = claimed_by(scenario, index, "linearizable") ||
                                claimed_by(scenario, index, "at-least-once") ||
                                claimed_by(scenario, index, "no-double-orders");
        if ((has_data && !keeps_data) || claimed_loses_power(scenario, used) || drifts_too_far(scenario, used) ||
            !has_safe_dependencies(scenario, used, depth + 1)) {
            return false;
        }
    }
    return true;
}

static bool are_clients_to_blame(const struct scenario *scenario, const struct check *check) {
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const struct workload_config *it = &scenario->workloads[w];
        const int32_t when = it->consumers.acknowledge;
        if (!workload_has_messages(it)) {
            continue;
        }
        if (check->family == CHECK_MESSAGES && (when == ACKNOWLEDGE_BEFORE_WORK || when == ACKNOWLEDGE_NEVER)) {
            return true;
        }
        if (is_named(check, "exactly-once") && it->consumers.outcome_topic != 0 && when != ACKNOWLEDGE_WITH_OUTCOME) {
            return true;
        }
        if (is_named(check, "exactly-once appended-once") && it->policy.retries.attempts > 1) {
            return true;
        }
    }
    return false;
}

/* Without a fault, only a queue that has grown can stop a system, and the last successes would have waited in it. */
static bool was_quick_until(const struct run *run, sim_time at) {
    const struct history *history = load_judged(run->load);
    const struct operation *last = NULL;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked < at; i++) {
        last = history->operations[i].outcome == OUTCOME_OK ? &history->operations[i] : last;
    }
    return last != NULL &&
           last->completed - last->invoked < run->scenario->workloads[last->workload].policy.deadline / 10;
}

/* Cores with service times may be overloaded, and stay so. */
static bool may_lack_time_or_capacity(const struct run *run) {
    const struct network_config *network = &run->scenario->network;
    const bool is_even = network->region_count <= 1 && network->link_count == 0 && network->message_count == 0;
    return !is_even || network->base.loss > 0 || little_check(run->cluster).looked_at > 0;
}

/* If all links are alike, timeouts suit them if most operations succeeded before the first fault, under one leader. */
static bool has_time_and_capacity(const struct run *run, const struct check_result *violation) {
    if (may_lack_time_or_capacity(run)) {
        return false;
    }
    const bool has_fault = cluster_occurrence_count(run->cluster) > 0;
    if (!has_fault && (violation->event_count == 0 || !was_quick_until(run, violation->events[0].at))) {
        return false;
    }
    const struct history *history = load_judged(run->load);
    const sim_time trouble = has_fault ? cluster_occurrence(run->cluster, 0)->start : violation->events[0].at;
    uint32_t count = 0, succeeded = 0, leaders = 0;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        leaders += !has_fault || measures_leadership(run->measures, i)->from < trouble;
    }
    for (; count < history->count && history->operations[count].invoked < trouble; count++) {
        succeeded += history->operations[count].outcome == OUTCOME_OK;
    }
    return succeeded > count / 2 && leaders <= run->scenario->system_count;
}

/* Whether the model can read under a lease, but does not with these parameters. */
static bool forgoes_leases(const struct system_config *config) {
    bool has_leases = false;
    for (const struct model_trait *it = config->model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        has_leases = has_leases || it->kind == TRAIT_READS_BY_LEASE;
    }
    return has_leases &&
           !traits_have(&(struct traits){.model = config->model, .params = config->params}, TRAIT_READS_BY_LEASE);
}

const char *claims_find_broken_condition(const struct scenario *scenario, const struct check *check, uint32_t system) {
    const struct system_config *config = &scenario->systems[system];
    const bool needs_no_clock = text_has_word("raft-steps paxos-steps", check->name) ||
                                (text_is_same(check->name, "linearizable") && forgoes_leases(config));
    if (!needs_no_clock && drifts_too_far(scenario, config)) {
        return "violated, but a clock drifts by more than " CLAIMED_DRIFT_PARAMETER;
    }
    if (claimed_loses_power(scenario, config)) {
        return CLAIMS_LAZY_DISKS;
    }
    if (!has_safe_dependencies(scenario, config, 0)) {
        return UNSAFE_DEPENDENCY;
    }
    if (are_clients_to_blame(scenario, check)) {
        return "violated, but the way in which clients acknowledge or retry can cause that";
    }
    return NULL;
}

bool claims_has_lost_log(const struct run *run, uint32_t system, sim_time until) {
    assert(system < run->scenario->system_count);
    const struct system_config *config = &run->scenario->systems[system];
    for (uint32_t i = 0; config->disk_delay > 0 && i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const enum fault_kind kind = run->scenario->faults[it->fault].kind;
        const bool loses_writes = (kind == FAULT_CRASH || kind == FAULT_TORN_WRITE) && it->disk_writes > 0;
        for (uint32_t k = 0; loses_writes && it->start <= until && k < it->target_count; k++) {
            if (cluster_system_of(run->cluster, it->targets[k]) == system) {
                return true;
            }
        }
    }
    return false;
}

bool claims_rely_on_dependencies(const struct scenario *scenario, uint32_t system) {
    return !has_safe_dependencies(scenario, &scenario->systems[system], 0);
}

bool claims_rely_on_clients(const struct scenario *scenario, const struct check *check) {
    return are_clients_to_blame(scenario, check);
}

/* Such a node can give up on its leader before each reply, and so never catch up. */
static bool times_out_before_reply(const struct scenario *scenario, const struct system_config *system) {
    enum { MOST_NODES = 64 };
    const struct network_config *network = &scenario->network;
    const struct model_trait *trait =
        traits_next(&(struct traits){.model = system->model, .params = system->params}, TRAIT_ELECTION_TIMEOUT, NULL);
    const sim_time timeout = trait != NULL ? traits_integer(system, trait->parameter) : 0;
    const uint32_t nodes = timeout > 0 && system->regions != NULL && system->nodes <= MOST_NODES ? system->nodes : 0;
    for (uint32_t i = 0; i < nodes * nodes; i++) {
        const uint32_t from = system->regions[i / nodes], to = system->regions[i % nodes];
        if (from != CONFIG_NO_REGION && to != CONFIG_NO_REGION &&
            network->round_trip[(size_t)from * network->region_count + to] >= timeout) {
            return true;
        }
    }
    return false;
}

bool claims_lacks_time_to_reply(const struct scenario *scenario, const char *check, uint32_t system) {
    return text_is_same(check, "convergence") && times_out_before_reply(scenario, &scenario->systems[system]);
}

const char *claims_find_excuse(const struct run *run, const struct check *check, uint32_t system,
                               const struct check_result *violation) {
    const char *broken = claims_find_broken_condition(run->scenario, check, system);
    /* Overload is a likelier cause of lateness than old data is. */
    const bool may_be_overloaded = check->is_timely && !has_time_and_capacity(run, violation);
    if (broken != NULL && !(may_be_overloaded && text_is_same(broken, UNSAFE_DEPENDENCY))) {
        return broken;
    }
    if (check->is_timely && cluster_count_halted(run->cluster, run->scenario->faults, run->scenario->node_count) > 0) {
        return "violated, but a full disk has halted nodes, and nothing restarts them";
    }
    if (may_be_overloaded) {
        return "violated, but overload or timeouts that are too short can cause that";
    }
    if (claims_lacks_time_to_reply(run->scenario, check->name, system)) {
        return "violated, but a round trip outlasts the election timeout";
    }
    if ((claims_time_may_mend(check, violation) || needs_silence(check)) && !stays_violated(run, check, system)) {
        return "violated at the end, but more time may mend that";
    }
    return NULL;
}

/* ---- The time before a fault ---- */

struct early_search {
    const struct check *check;
    uint32_t owner;
    struct check_result *found;
};

static double find_early_violation(const struct run_symptom *symptom, const struct run *run) {
    const struct early_search *search = symptom->context;
    const enum check_owner scope = search->check->owner;
    for (const struct run_check *it = run->checks; it < run->checks + run->check_count; it++) {
        const uint32_t owner = scope == CHECK_OF_SYSTEM ? it->system : it->workload;
        if (text_is_same(it->name, search->check->name) && (scope == CHECK_OF_RUN || owner == search->owner) &&
            it->result.verdict == VERDICT_VIOLATED) {
            *search->found = it->result;
            return 1;
        }
    }
    return 0;
}

/* The time of the run's own violation would not do: a checker may name a later one, or only the end of the run. */
static bool is_violated_until(const struct run *run, const struct early_search *search, sim_time until) {
    const struct expectation only = {.kind = EXPECT_CHECK, .subject = search->check->name};
    const struct run_symptom symptom = {
        .measure = find_early_violation, .context = search, .until = until, .expectation = &only};
    double amount = 0;
    return until > 0 && retrial_measure(run, run->scenario, run->seed, &symptom, &amount) && amount > 0;
}

bool claims_is_violated_before_fault(const struct run *run, const struct check *check, uint32_t system, uint32_t owner,
                                     struct check_result *result) {
    assert(result->verdict == VERDICT_VIOLATED);
    const struct fault_occurrence *fault = find_first_beyond(run, check, system, is_binding);
    if (fault == NULL || is_about_end(check)) {
        return false;
    }
    struct check_result found = *result;
    const bool is_early = check->evidence == CHECK_PROBES /* these are judged as they come */
                              ? result->at < fault->start
                              : is_violated_until(run, &(struct early_search){check, owner, &found}, fault->start - 1);
    if (!is_early || (check->is_timely && !has_time_and_capacity(run, &found))) {
        return false;
    }
    char start[VERDICT_TIME_BYTES];
    *result = found;
    verdict_add(result, "\nOnly the time before %s counts: the claim does not cover the fault \"%s\".",
                verdict_time(start, fault->start), run->scenario->faults[fault->fault].name);
    return true;
}

/* ---- A run that has forgotten its successes ---- */

const char *claims_judge_forgotten(const struct run *run, const struct check *check, uint32_t owner,
                                   struct check_result *result) {
    assert(check->is_timely && run->scenario->fault_count == 0);
    const struct load_ended ended = load_ended(run->load);
    double outage_s = 0;
    measures_value(run->measures, "outage.longest", measures_find_window(run->measures, "all"), &outage_s);
    *result = (struct check_result){.verdict = VERDICT_HOLDS, .at = -1, .looked_at = load_count(run->load)};
    if (ended.fail + ended.unknown + cut_off_doubt_requests(run).hanging == 0 && outage_s == 0) {
        return NULL;
    }
    if (may_lack_time_or_capacity(run)) {
        return "requests fail, but overload or timeouts that are too short can cause that";
    }
    const struct expectation only = {.kind = EXPECT_CHECK, .subject = check->name};
    const struct run_symptom symptom = {.measure = find_early_violation,
                                        .context = &(struct early_search){check, owner, result},
                                        .expectation = &only,
                                        .needs_operations = true};
    double amount;
    if (!retrial_measure(run, run->scenario, run->seed, &symptom, &amount)) {
        result->verdict = VERDICT_INCONCLUSIVE;
        verdict_add(result,
                    "requests fail, and the run could not be repeated with all of them; add the check to \"expect\"");
    }
    return NULL;
}
