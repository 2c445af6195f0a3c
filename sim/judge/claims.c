#include "sim/judge/claims.h"

#include "sim/analysis/requests.h"
#include "sim/check/little.h"
#include "sim/check/progress/progress.h"
#include "sim/judge/checks.h"
#include "sim/judge/claim_scope.h"
#include "sim/load/judged.h"
#include "sim/machine/halted.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/chosen.h"
#include "sim/run/planner.h"
#include "sim/run/script/scope.h"
#include "sim/run/settle.h"

#include <assert.h>

/* A claim of one system, while it is judged. */
struct trial {
    const struct run *run;
    const struct check *check;
    uint32_t owner, system;
};

/* ---- What a claim needs of the run ---- */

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

static struct reason find_obstacle(const struct run *run, const struct check *check) {
    const struct scenario *scenario = run->scenario;
    if (run->settled_for > 0 && !run->was_stopped && check->judges_settled_data) {
        return (struct reason){};
    }
    if (is_about_end(check) && !ends_without_faults(run)) {
        return (struct reason){.code = REASON_FAULTS_AT_END};
    }
    for (uint32_t w = 0; needs_silence(check) && w < scenario->workload_count; w++) {
        if (scenario->workloads[w].until > run->ended - QUIET_END) {
            return (struct reason){.code = REASON_CLIENTS_AT_END};
        }
    }
    const struct script_step *step =
        scenario->script != nullptr ? script_find_unclaimed_step(scenario, check) : nullptr;
    if (step == nullptr) {
        return (struct reason){};
    }
    const char *word = script_has(step, SCRIPT_CLOCK) ? "clock=" : script_kind_word(step->kind);
    return (struct reason){REASON_BEYOND_CLAIMED_STEPS, .figures = {step->line}, .names = {word}};
}

/* ---- Broken assumptions ---- */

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

bool claims_time_may_mend(const struct check *check, const struct check_result *violation) {
    const enum violation_kind kind = violation->kind;
    assert(violation->verdict == VERDICT_VIOLATED);
    return check->is_eventual && (kind == VIOLATION_LOST || kind == VIOLATION_INCOMPLETE ||
                                  kind == VIOLATION_DIVERGED || kind == VIOLATION_STUCK);
}

static void read_lasting_violation(const struct run *longer, const struct rerun *rerun, void *stays) {
    const struct trial *trial = rerun->context;
    *(bool *)stays = longer->result->expectations[0].verdict == VERDICT_VIOLATED && ends_without_faults(longer) &&
                     claim_find_uncovered(longer, trial->check, trial->system) == nullptr;
}

/* The rerun gets the time that a hunt would add (sim/search/trial/quiet_time.h). */
static bool stays_violated(const struct trial *trial) {
    const struct scenario *scenario = trial->run->scenario;
    const bool needs_clients = trial->check->needs == CHECK_NEEDS_RECOVERY;
    const struct rerun longer = {RERUN_QUIET_END,
                                 .longer = needs_clients ? run_progress_limit(scenario) : settle_quiet_time(scenario),
                                 .clients_longer = needs_clients ? run_progress_limit(scenario) : 0,
                                 .only = &(struct expectation){.kind = EXPECT_CHECK, .subject = trial->check->name},
                                 .read = read_lasting_violation,
                                 .context = trial};
    bool stays = false;
    return run_again(trial->run, &longer, &stays) == RERUN_RAN && stays;
}

static enum reason_code find_broken_assumption(const struct trial *trial, const struct check_result *violation) {
    static const enum reason_code reasons[] = {[ASSUMES_CLOCKS] = REASON_CLOCK_DRIFTS,
                                               [ASSUMES_DISKS] = REASON_DISKS_LIE,
                                               [ASSUMES_DEPENDENCIES] = REASON_UNSAFE_DEPENDENCY,
                                               [ASSUMES_CLIENTS] = REASON_UNSAFE_CLIENTS};
    const struct run *run = trial->run;
    const struct check *check = trial->check;
    const enum assumption broken = assumption_broken_by(run->scenario, check, trial->system);
    /* Overload is a likelier cause of lateness than old data is. */
    const bool may_be_overloaded = check->is_timely && !has_time_and_capacity(run, violation);
    if (broken != ASSUMES_NOTHING && !(may_be_overloaded && broken == ASSUMES_DEPENDENCIES)) {
        return reasons[broken];
    }
    if (check->is_timely && cluster_count_halted(run->cluster, run->scenario->faults, run->scenario->node_count) > 0) {
        return REASON_NODES_HALTED;
    }
    if (may_be_overloaded) {
        return REASON_OVERLOAD;
    }
    if (assumption_of_replies_is_broken(run->scenario, check->name, trial->system)) {
        return REASON_SLOW_ROUND_TRIP;
    }
    const bool may_mend = claims_time_may_mend(check, violation) || needs_silence(check);
    return may_mend && !stays_violated(trial) ? REASON_NEEDS_MORE_TIME : REASON_NONE;
}

/* Why a violation does not refute the claim; no code: it does. */
static struct reason find_excuse(const struct trial *trial, const struct check_result *violation) {
    const struct broken_skew skew = assumption_find_skew(trial->run, trial->system, trial->check, violation->at);
    if (skew.parameter == nullptr) {
        return (struct reason){.code = find_broken_assumption(trial, violation)};
    }
    return (struct reason){skew.fault != nullptr ? REASON_CLOCKS_DIFFER_AFTER : REASON_CLOCKS_DIFFER,
                           .names = {skew.parameter, skew.fault}};
}

/* ---- Reruns that judge only this check ---- */

static void read_violation(const struct run *other, const struct rerun *rerun, void *answer) {
    const struct trial *trial = rerun->context;
    const enum check_owner scope = trial->check->owner;
    struct run_check *row = answer;
    for (uint32_t i = 0; i < other->result->check_count; i++) {
        const struct run_check *it = &other->result->checks[i];
        const uint32_t owner = scope == CHECK_OF_SYSTEM ? it->system : it->workload;
        if (text_is_same(it->name, trial->check->name) && (scope == CHECK_OF_RUN || owner == trial->owner) &&
            it->result.verdict == VERDICT_VIOLATED) {
            row->result = it->result;
            row->reason = it->reason; /* that of a violation has no pointers */
            return;
        }
    }
}

/* Changes the row only if the rerun violates the check. */
static enum rerun_end judge_again(const struct trial *trial, struct rerun rerun, struct run_check *row) {
    rerun.only = &(struct expectation){.kind = EXPECT_CHECK, .subject = trial->check->name};
    rerun.read = read_violation;
    rerun.context = trial;
    return run_again(trial->run, &rerun, row);
}

/* Whether a violated check is violated already before the first fault that ends or excuses the claim. If so, the row
 * gets that violation. The time of the run's own one would not do: a checker may name a later one, or only the end. */
static bool take_violation_before_fault(const struct trial *trial, struct run_check *row) {
    const struct check *check = trial->check;
    const struct fault_occurrence *fault = claim_find_end(trial->run, check, trial->system);
    if (fault == nullptr || is_about_end(check)) {
        return false;
    }
    struct run_check early = *row;
    bool is_early = row->result.at < fault->start; /* probes are judged as they come */
    if (check->evidence != CHECK_PROBES) {
        early.result.verdict = VERDICT_HOLDS;
        is_early = fault->start > 1 &&
                   judge_again(trial, (struct rerun){RERUN_AS_IT_IS, .until = fault->start - 1}, &early) == RERUN_RAN &&
                   early.result.verdict == VERDICT_VIOLATED;
    }
    if (!is_early || (check->is_timely && !has_time_and_capacity(trial->run, &early.result))) {
        return false;
    }
    *row = early;
    row->judged_until = fault;
    return true;
}

/* For a run that has forgotten its successes. False: no violation could count. */
static bool judge_from_counts(const struct trial *trial, struct run_check *row) {
    const struct run *run = trial->run;
    assert(trial->check->is_timely && run->scenario->fault_count == 0);
    const struct load_ended ended = load_ended(run->load);
    double outage_s = 0;
    measures_value(run->measures, "outage.longest", measures_find_window(run->measures, "all"), &outage_s);
    row->result.looked_at = load_count(run->load);
    if (ended.fail + ended.unknown + requests_unfinished(run).hanging == 0 && outage_s == 0) {
        return true;
    }
    if (may_lack_time_or_capacity(run)) {
        return false;
    }
    if (judge_again(trial, (struct rerun){RERUN_AS_IT_IS, .needs_operations = true}, row) != RERUN_RAN) {
        row->result.verdict = VERDICT_INCONCLUSIVE;
        row->reason.code = REASON_NOT_REPEATED;
    }
    return true;
}

/* ---- The row ---- */

static void add_unchecked(struct run *run, const struct trial *trial, struct reason reason) {
    checks_add_unchecked(run, (struct unchecked_claim){trial->check->name, trial->system, .reason = reason});
}

static struct reason reason_beyond(const struct run *run, enum reason_code code, const struct fault_occurrence *fault) {
    return (struct reason){code, .times = {fault->start}, .names = {run->scenario->faults[fault->fault].name}};
}

/* A history never lacks time or a quorum. So a search that had a chance, but has no verdict, has used up its budget. */
static bool has_given_up(const struct check *check, const struct check_result *result) {
    const bool is_search = check->family == CHECK_REGISTERS || check->family == CHECK_TRANSACTIONS;
    return is_search && check->evidence == CHECK_HISTORY && result->verdict == VERDICT_INCONCLUSIVE &&
           verdict_chances(result) > 0;
}

/* For a row whose claim covers all faults of the run. */
static void add_covered(struct run *run, const struct trial *trial, const struct run_check *row, bool is_from_counts) {
    const struct check_result *result = &row->result;
    if (trial->check->is_quiet && result->verdict == VERDICT_HOLDS) {
        return;
    }
    const struct reason excuse = result->verdict == VERDICT_VIOLATED ? find_excuse(trial, result) : (struct reason){};
    if (checks_lacks_chance(result)) {
        add_unchecked(run, trial, (struct reason){.code = REASON_CLAIM_WITHOUT_CHANCE});
    } else if (result->verdict == VERDICT_INCONCLUSIVE && !is_from_counts && !has_given_up(trial->check, result)) {
        add_unchecked(run, trial, run_check_reason(run, row));
    } else if (excuse.code != REASON_NONE) {
        checks_add_unchecked(run, (struct unchecked_claim){row->name, trial->system, true, excuse});
    } else {
        checks_add(run, row);
    }
}

void claims_judge(struct run *run, const struct check *check, uint32_t owner, struct check_memory *memory) {
    const struct trial trial = {run, check, owner, claim_find_system(run, check, owner)};
    if (trial.system == UINT32_MAX) {
        return;
    }
    const struct fault_occurrence *uncovered = claim_find_uncovered(run, check, trial.system);
    const struct reason obstacle = find_obstacle(run, check);
    if (obstacle.code != REASON_NONE) {
        add_unchecked(run, &trial,
                      uncovered != nullptr ? reason_beyond(run, REASON_BEYOND_CLAIM, uncovered) : obstacle);
        return;
    }
    struct check_question question = checks_question(run, check, owner, memory);
    const bool is_sampled = claims_are_sampled(run->scenario);
    if (check->needs_all_keys && check->owner != CHECK_OF_DATA && is_sampled) {
        question.history = load_judged(run->load);
    }
    struct run_check row = checks_new_row(run, check, owner);
    row.is_claim = true;
    const bool is_from_counts = check->needs_all_keys && !is_sampled && question.history->count < load_count(run->load);
    if (is_from_counts && !judge_from_counts(&trial, &row)) {
        add_unchecked(run, &trial, (struct reason){.code = REASON_FAILS_MAYBE_BY_OVERLOAD});
        return;
    }
    if (!is_from_counts &&
        (!checks_ask(run, &question, &row) || (check->is_supporting && checks_lacks_chance(&row.result)))) {
        return;
    }
    const bool is_violated = row.result.verdict == VERDICT_VIOLATED;
    if (is_violated && take_violation_before_fault(&trial, &row)) {
        checks_add(run, &row);
    } else if (uncovered != nullptr) {
        add_unchecked(run, &trial,
                      reason_beyond(run, is_violated ? REASON_VIOLATED_BEYOND_CLAIM : REASON_BEYOND_CLAIM, uncovered));
    } else {
        add_covered(run, &trial, &row, is_from_counts);
    }
}
