#include "sim/judge/claims.h"

#include "sim/analysis/requests.h"
#include "sim/check/progress/progress.h"
#include "sim/judge/checks.h"
#include "sim/judge/claim_scope.h"
#include "sim/judge/excuse.h"
#include "sim/load/judged.h"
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

bool claims_needs_silence(const struct check *check) {
    return check->needs == CHECK_NEEDS_SILENCE || check->needs == CHECK_NEEDS_CATCHING_UP;
}

bool claims_has_quiet_end(const struct run *run) {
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
    if (is_about_end(check) && !claims_has_quiet_end(run)) {
        return (struct reason){.code = REASON_FAULTS_AT_END};
    }
    for (uint32_t w = 0; claims_needs_silence(check) && w < scenario->workload_count; w++) {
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

bool claims_time_may_mend(const struct check *check, const struct check_result *violation) {
    const enum violation_kind kind = violation->kind;
    assert(violation->verdict == VERDICT_VIOLATED);
    return check->is_eventual && (kind == VIOLATION_LOST || kind == VIOLATION_INCOMPLETE ||
                                  kind == VIOLATION_DIVERGED || kind == VIOLATION_STUCK);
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
    if (!is_early || (check->is_timely && excuse_find_delay(trial->run, check, &early.result).code != REASON_NONE)) {
        return false;
    }
    *row = early;
    row->judged_until = fault;
    return true;
}

/* For a run that has forgotten its successes. Returns what would excuse any violation; no code: the row has a verdict.
 */
static struct reason judge_from_counts(const struct trial *trial, struct run_check *row) {
    const struct run *run = trial->run;
    assert(trial->check->is_timely && run->scenario->fault_count == 0);
    const struct load_ended ended = load_ended(run->load);
    double outage_s = 0;
    measures_value(run->measures, "outage.longest", measures_find_window(run->measures, "all"), &outage_s);
    row->result.looked_at = load_count(run->load);
    const bool only_aborts = ended.fail + ended.unknown == 0 || load_calm_aborted_part(run->load) == 1;
    const bool may_be_stuck = !only_aborts && trial->check->needs != CHECK_NEEDS_LASTING_CUT; /* that needs an outage */
    if (!may_be_stuck && requests_unfinished(run).hanging == 0 && outage_s == 0) {
        return (struct reason){};
    }
    const struct reason delay = excuse_find_in_counts(run);
    if (delay.code != REASON_NONE) {
        return delay;
    }
    if (judge_again(trial, (struct rerun){RERUN_AS_IT_IS, .needs_operations = true}, row) != RERUN_RAN) {
        row->result.verdict = VERDICT_INCONCLUSIVE;
        row->reason.code = REASON_NOT_REPEATED;
    }
    return (struct reason){};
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
    const struct reason excuse =
        result->verdict == VERDICT_VIOLATED ? excuse_find(run, trial->check, trial->system, result) : (struct reason){};
    if (checks_lacks_chance(result)) {
        add_unchecked(run, trial, (struct reason){.code = REASON_CLAIM_WITHOUT_CHANCE});
    } else if (result->verdict == VERDICT_INCONCLUSIVE && !is_from_counts && !has_given_up(trial->check, result)) {
        add_unchecked(run, trial, run_check_reason(run, row));
    } else if (excuse.code == REASON_EXCUSE_UNKNOWN) {
        struct run_check open = *row;
        open.result.verdict = VERDICT_INCONCLUSIVE;
        open.reason = excuse;
        checks_add(run, &open);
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
    const struct reason delay = is_from_counts ? judge_from_counts(&trial, &row) : (struct reason){};
    if (delay.code != REASON_NONE) {
        add_unchecked(run, &trial, delay);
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
