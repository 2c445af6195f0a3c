/* Computes the verdict of a run: which checks are judged, and whether checks, metrics and faults met their
 * expectations. */
#include "sim/run/run.h"

#include "sim/check/additions.h"
#include "sim/check/checks.h"
#include "sim/check/programs.h"
#include "sim/check/progress/progress.h"
#include "sim/load/judged.h"
#include "sim/machine/application.h"
#include "sim/machine/inspect/step_watcher.h"
#include "sim/machine/outside.h"
#include "sim/measure/cut_off.h"
#include "sim/run/bounds/final_invariants.h"
#include "sim/run/pacelc.h"
#include "sim/run/script/review.h"
#include "sim/run/verdict/claimed.h"
#include "sim/run/verdict/claims.h"
#include "sim/run/verdict/covered_loss.h"
#include "sim/run/verdict/cut_off_doubt.h"
#include "sim/run/verdict/earliest.h"
#include "sim/run/verdict/fresh_cluster.h"
#include "sim/run/verdict/lack.h"
#include "sim/run/verdict/lax.h"
#include "sim/run/verdict/loss_limits.h"
#include "sim/run/verdict/residency.h"
#include "sim/run/verdict/stale_doubt.h"
#include "sim/run/verdict/step_harm.h"
#include "sim/run/words/phrase.h"
#include "sim/run/words/product_gaps.h"
#include "sim/scenario/skew_bound.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* ---- Checks ---- */

static bool is_left_to_caller(const struct run *run, const struct expectation *expectation) {
    return run->options.leaves_own_seeds && expectation->seed_last != 0 && !expectation->is_violated;
}

static bool is_asked(const struct run *run, const char *check, bool *violation_expected) {
    bool asked = false;
    *violation_expected = false;
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        const struct expectation *expectation = &run->scenario->expectations[i];
        if (is_left_to_caller(run, expectation)) {
            continue;
        }
        if (expectation->kind == EXPECT_CHECK && expectation->about == NULL &&
            strcmp(expectation->subject, check) == 0) {
            asked = true;
            *violation_expected = *violation_expected || expectation->is_violated;
        }
    }
    return asked;
}

static bool is_judged(const struct run *run, const struct check *check) {
    bool expected;
    return check->is_always || is_asked(run, check->name, &expected) || claims_may_judge(run, check);
}

bool run_judges_check(const struct run *run, const char *name) {
    return is_judged(run, check_find(name));
}

bool run_fails_by_invariants(const struct run *run, uint32_t system, uint32_t broken) {
    if (!claims_has_lost_log(run, system, world_now(run->world))) {
        return (broken & run_judged_invariants(run)) != 0;
    }
    bool expected;
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (check->evidence == CHECK_PROBES && (broken >> check->variant & 1) != 0 &&
            is_asked(run, check->name, &expected)) {
            return true;
        }
    }
    return false;
}

uint32_t run_judged_invariants(const struct run *run) {
    uint32_t judged = 0;
    for (const struct check *check = checks; check->name != NULL; check++) {
        judged |= check->evidence == CHECK_PROBES && is_judged(run, check) ? 1u << check->variant : 0;
    }
    return judged;
}

/* All claims are then judged on the share of the keys, so that the run can forget the others. */
static bool is_sampled(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (workload_is_sampled(&scenario->workloads[i])) {
            return true;
        }
    }
    return false;
}

/* A run with a partition, or with an expected label, gets its consistency levels. */
enum operations_needed run_operations_needed(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    bool needs_reads = false, needs_all = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        const struct check *check = expectation->kind == EXPECT_CHECK ? check_find(expectation->subject) : NULL;
        needs_reads = needs_reads || expectation->kind == EXPECT_PACELC || (check != NULL && !check->ignores_reads);
        needs_all = needs_all || (check != NULL && check->needs_all_keys) || loss_limits_is_rto(expectation);
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        needs_reads = needs_reads || fault_harms(scenario->faults[i].kind, HARM_PARTITION);
    }
    for (const struct check *check = checks; check->name != NULL; check++) {
        const bool may_forget = check->needs_all_keys && scenario->fault_count == 0 && !is_sampled(scenario);
        if (claims_may_judge(run, check) && !may_forget) { /* see claims_judge_forgotten */
            needs_reads = needs_reads || !check->ignores_reads;
            needs_all = needs_all || (check->needs_all_keys && !is_sampled(scenario));
        }
    }
    return needs_all ? NEEDS_ALL : needs_reads ? NEEDS_READS : NEEDS_WRITES;
}

/* The earlier checks may move. */
static struct run_check *add_check(struct run *run, const struct check *check, uint32_t system, uint16_t workload) {
    run->checks = arena_array_reserve(world_state(run->world), run->checks, run->check_count, &run->check_capacity,
                                      sizeof *run->checks);
    struct run_check *added = &run->checks[run->check_count++];
    bool is_shared = check->owner == CHECK_OF_DATA && workload != UINT16_MAX && run->data.is_shared[workload];
    *added = (struct run_check){.name = check->name,
                                .system = system,
                                .data = is_shared ? run->data.system[workload] : UINT32_MAX,
                                .workload = workload,
                                .result.at = -1};
    added->was_asked = is_asked(run, check->name, &added->violation_expected);
    return added;
}

static uint32_t count_owners(const struct run *run, const struct check *check) {
    if (check->owner == CHECK_OF_ASSERTION) {
        return application_assertion_count(run->cluster);
    }
    return check->owner == CHECK_OF_WORKLOAD || check->owner == CHECK_OF_DATA ? run->scenario->workload_count
           : check->owner == CHECK_OF_SYSTEM                                  ? run->scenario->system_count
                                                                              : 1;
}

static void set_inconclusive(struct check_result *result, const char *why) {
    result->verdict = VERDICT_INCONCLUSIVE;
    snprintf(result->detail, sizeof result->detail, "%s", why);
}

static sim_time stated_limit(const struct scenario *scenario, const struct check *check) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->within > 0 && strcmp(expectation->subject, check->name) == 0) {
            return expectation->within;
        }
    }
    return 0;
}

sim_time run_failover_time(const struct scenario *scenario) {
    return progress_failover(scenario->systems, scenario->system_count);
}

sim_time run_progress_limit(const struct scenario *scenario) {
    return progress_limit(run_failover_time(scenario));
}

static void tell_missing_chance(const char *name, const struct check_subject *about, char *text, size_t size) {
    const struct check *check = check_find(name);
    const bool is_of_services = about != NULL && check->chance_of_services != NULL;
    const bool has_remedy = about == NULL && check->remedy != NULL;
    snprintf(text, size, "there was nothing to judge: no %s%s%s",
             is_of_services ? check->chance_of_services : check->chance, has_remedy ? "; " : "",
             has_remedy ? check->remedy : "");
}

/* The rule for all checks: what could not have failed does not hold. */
static bool lacks_chance(const struct check_result *result) {
    return result->verdict == VERDICT_HOLDS && verdict_chances(result) == 0;
}

static struct check_question question_of(const struct run *run, const struct check *check, uint32_t owner,
                                         struct check_memory *memory) {
    const struct scenario *scenario = run->scenario;
    bool is_of_data = check->owner == CHECK_OF_DATA, is_of_workload = check->owner == CHECK_OF_WORKLOAD;
    sim_time settles = is_of_data ? load_settles(&scenario->workloads[owner], scenario->duration) : 0;
    return (struct check_question){.check = check,
                                   .cluster = run->cluster,
                                   .history = is_of_data              ? run->data.history
                                              : check->needs_all_keys ? load_history(run->load)
                                                                      : load_judged(run->load),
                                   .measures = run->measures,
                                   .invariants = run->invariants,
                                   .systems = scenario->systems,
                                   .system = is_of_data                        ? run->data.system[owner]
                                             : is_of_workload                  ? scenario->workloads[owner].target
                                             : check->owner == CHECK_OF_SYSTEM ? owner
                                                                               : UINT32_MAX,
                                   .workload = is_of_data || is_of_workload ? (uint16_t)owner : UINT16_MAX,
                                   .variant = check->variant,
                                   .assertion = owner,
                                   .is_whole = !run->was_stopped && run->ended >= scenario->duration,
                                   .limit = is_of_data ? &scenario->workloads[owner].limit : NULL,
                                   .settles = settles,
                                   .within = stated_limit(scenario, check),
                                   .policy = is_of_workload ? &scenario->workloads[owner].policy : NULL,
                                   .max_steps = run->options.linear_steps,
                                   .memory = memory};
}

/* Data that several workloads share are judged once, under the first of them. */
static bool can_judge(const struct run *run, const struct check *check, uint32_t owner) {
    bool has_workload = check->owner == CHECK_OF_WORKLOAD || check->owner == CHECK_OF_DATA;
    return check->judge != NULL && (!has_workload || check_understands(check, &run->scenario->workloads[owner])) &&
           (check->owner != CHECK_OF_DATA || run->data.first[owner] == owner);
}

/* False: the check does not apply. */
static bool ask_judge(const struct run *run, const struct check *check, const struct check_question *question,
                      struct check_result *result) {
    if (check->owner == CHECK_OF_DATA && run->data.is_unclear[question->workload]) {
        set_inconclusive(result, "these operations use several systems, and other clients also use one of them, so it "
                                 "is unknown which clients share data");
        return true;
    }
    struct check_question asked = *question;
    struct fresh_runs fresh;
    if (check->needs == CHECK_NEEDS_ENDING && !scenario_has_programs(run->scenario)) {
        fresh = fresh_cluster_runs(run, question->workload);
        asked.fresh = &fresh;
    }
    if (!check->judge(&asked, result)) {
        return false;
    }
    if (question->within > 0 && result->verdict == VERDICT_HOLDS && strcmp(check->name, "bounded-staleness") == 0) {
        stale_doubt_check(run, question->workload, question->within, result);
    }
    if (result->verdict == VERDICT_HOLDS && verdict_chances(result) > 0 && strcmp(check->name, "linearizable") == 0) {
        lax_doubt_check(run, question->system, result);
    }
    if (result->verdict != VERDICT_VIOLATED && strcmp(check->name, "no-lost-writes") == 0) {
        covered_loss_check(run, result);
    }
    return true;
}

static struct unchecked_claim *add_unchecked(struct run *run, const char *name, uint32_t system, const char *why) {
    const char *first_line = arena_format(world_state(run->world), "%.*s", (int)strcspn(why, "\n"), why);
    struct unchecked_claim *added = &run->unchecked[run->unchecked_count++];
    *added = (struct unchecked_claim){.name = name, .why = first_line, .system = system};
    return added;
}

static void add_claim(struct run *run, const struct check *check, uint32_t owner, uint16_t workload,
                      const struct check_result *result) {
    struct run_check *added = add_check(run, check, check->owner == CHECK_OF_SYSTEM ? owner : UINT32_MAX, workload);
    added->result = *result;
    added->is_claim = true;
}

static void add_uncovered(struct run *run, const struct check *check, uint32_t system,
                          const struct fault_occurrence *fault, bool is_violated) {
    const struct phrase why =
        phrase_of("%snot claimed under the fault \"%s\", which begins at %s", is_violated ? "violated, but " : "",
                  run->scenario->faults[fault->fault].name, phrase_clock(fault->start).text);
    add_unchecked(run, check->name, system, why.text);
}

/* A history never lacks time or a quorum. So a search that had a chance, but has no verdict, has used up its budget. */
static bool has_given_up(const struct check *check, const struct check_result *result) {
    const bool is_search = check->family == CHECK_REGISTERS || check->family == CHECK_TRANSACTIONS;
    return is_search && check->evidence == CHECK_HISTORY && result->verdict == VERDICT_INCONCLUSIVE &&
           verdict_chances(result) > 0;
}

static void judge_claim(struct run *run, const struct check *check, uint32_t owner, struct check_memory *memory) {
    const uint32_t system = claims_find_system(run, check, owner);
    if (system == UINT32_MAX) {
        return;
    }
    const struct fault_occurrence *uncovered = claims_find_uncovered(run, check, system);
    const char *why = claims_find_obstacle(run, check);
    if (why != NULL && uncovered != NULL) {
        add_uncovered(run, check, system, uncovered, false);
        return;
    }
    if (why != NULL) {
        add_unchecked(run, check->name, system, why);
        return;
    }
    struct check_question question = question_of(run, check, owner, memory);
    struct check_result result = {.at = -1};
    if (check->needs_all_keys && check->owner != CHECK_OF_DATA && is_sampled(run->scenario)) {
        question.history = load_judged(run->load);
    }
    const bool has_forgotten =
        check->needs_all_keys && !is_sampled(run->scenario) && question.history->count < load_count(run->load);
    if (has_forgotten) {
        why = claims_judge_forgotten(run, check, owner, &result);
    } else if (!ask_judge(run, check, &question, &result) || (check->is_supporting && lacks_chance(&result))) {
        return;
    }
    if (why != NULL) {
        add_unchecked(run, check->name, system, why);
        return;
    }
    const bool is_violated = result.verdict == VERDICT_VIOLATED;
    if (is_violated && claims_is_violated_before_fault(run, check, system, owner, &result)) {
        add_claim(run, check, owner, question.workload, &result);
        return;
    }
    if (uncovered != NULL) {
        add_uncovered(run, check, system, uncovered, is_violated);
        return;
    }
    if (check->is_quiet && result.verdict == VERDICT_HOLDS) {
        return;
    }
    if (lacks_chance(&result)) {
        why = "no chance to fail";
    } else if (result.verdict == VERDICT_INCONCLUSIVE && !has_forgotten && !has_given_up(check, &result)) {
        why = result.detail;
    } else if (is_violated) {
        why = skew_bound_find_excuse(run->cluster, system, check->name, result.at);
        why = why != NULL ? why : claims_find_excuse(run, check, system, &result);
    }
    if (why != NULL) {
        add_unchecked(run, check->name, system, why)->is_excused = is_violated;
        return;
    }
    add_claim(run, check, owner, question.workload, &result);
}

static void judge_owner(struct run *run, const struct check *check, uint32_t owner, struct check_memory *memory) {
    bool expected;
    if (!can_judge(run, check, owner)) {
        return;
    }
    if (!check->is_always && !is_asked(run, check->name, &expected)) {
        judge_claim(run, check, owner, memory);
        return;
    }
    struct check_question question = question_of(run, check, owner, memory);
    struct check_result result = {.at = -1};
    if (!ask_judge(run, check, &question, &result)) {
        return;
    }
    if (check->is_quiet && result.verdict == VERDICT_HOLDS && !is_asked(run, check->name, &expected)) {
        return;
    }
    const bool follows_lost_log = check->evidence == CHECK_PROBES && result.verdict == VERDICT_VIOLATED &&
                                  !is_asked(run, check->name, &expected) && claims_has_lost_log(run, owner, result.at);
    if (follows_lost_log) {
        add_unchecked(run, check->name, owner, CLAIMS_LAZY_DISKS)->is_excused = true;
    } else if (!check->is_always || !lacks_chance(&result)) {
        uint32_t system = check->owner == CHECK_OF_SYSTEM ? owner : UINT32_MAX;
        struct run_check *added = add_check(run, check, system, question.workload);
        added->result = result;
        added->assertion = check->owner == CHECK_OF_ASSERTION ? application_assertion(run->cluster, owner)->name : NULL;
    }
}

/* Drops verdicts that had nothing to judge. If a check has several owners, an owner to which it does not apply must not
 * make the whole check inconclusive. */
static void drop_baseless(struct run *run, uint32_t first) {
    uint32_t kept = first;
    for (uint32_t i = first; i < run->check_count; i++) {
        struct run_check *check = &run->checks[i];
        bool is_baseless = lacks_chance(&check->result), has_better = false;
        for (uint32_t other = first; other < run->check_count && is_baseless; other++) {
            has_better = has_better || (other != i && strcmp(run->checks[other].name, check->name) == 0 &&
                                        (other < i || verdict_chances(&run->checks[other].result) > 0));
        }
        check->is_baseless = is_baseless;
        if (is_baseless && check->result.detail[0] == '\0') { /* otherwise the checker has said what it lacks */
            tell_missing_chance(check->name, check->about, check->result.detail, sizeof check->result.detail);
        }
        if (is_baseless) {
            check->result.verdict = VERDICT_INCONCLUSIVE;
        }
        if (!has_better) {
            run->checks[kept++] = *check;
        }
    }
    run->check_count = kept;
}

/* Judges the given rows in order. A check that is always judged and was requested, but has no probes, is listed once as
 * inconclusive. */
static void judge_rows(struct run *run, const struct check *first, const struct check *end) {
    uint32_t before = run->check_count;
    bool expected;
    for (uint32_t owner = 0; owner < count_owners(run, first); owner++) {
        struct check_memory memory; /* too large to be cleared for each row */
        memory.has_sessions = false;
        for (const struct check *check = first; check < end; check++) {
            judge_owner(run, check, owner, &memory);
        }
    }
    if (run->check_count == before && first->is_always && is_asked(run, first->name, &expected)) {
        add_check(run, first, UINT32_MAX, UINT16_MAX);
    }
    drop_baseless(run, before);
}

static void judge_evidence(struct run *run, enum check_evidence evidence, enum check_owner owner) {
    for (const struct check *check = checks, *end; check->name != NULL; check = end) {
        for (end = check + 1; end->is_with_previous; end++) {
        }
        if (check->evidence == evidence && check->owner == owner) {
            judge_rows(run, check, end);
        }
    }
}

static bool is_for(const struct run_check *check, const struct expectation *expectation) {
    bool has_subjects = check->about != NULL && expectation->about != NULL;
    return strcmp(check->name, expectation->subject) == 0 &&
           (has_subjects ? strcmp(check->about_text, expectation->about_text) == 0 : expectation->about == NULL);
}

/* A check of services is judged once for each subject that an expectation names. */
static void judge_subject(struct run *run, const struct expectation *expectation) {
    for (uint32_t i = 0; i < run->check_count; i++) {
        if (is_for(&run->checks[i], expectation)) {
            return;
        }
    }
    const struct check *check = check_find(expectation->subject);
    struct check_memory memory = {.has_sessions = false};
    struct check_question question = {.check = check,
                                      .cluster = run->cluster,
                                      .measures = run->measures,
                                      .systems = run->scenario->systems,
                                      .variant = check->variant,
                                      .max_steps = run->options.linear_steps,
                                      .subject = expectation->about,
                                      .memory = &memory};
    struct run_check *added = add_check(run, check, UINT32_MAX, UINT16_MAX);
    added->about = expectation->about;
    added->about_text = expectation->about_text;
    added->was_asked = true;
    added->violation_expected = expectation->is_violated;
    judge_added(&question, &added->result);
    drop_baseless(run, run->check_count - 1);
}

const char *run_check_owner(const struct run *run, const struct run_check *check) {
    const struct scenario *scenario = run->scenario;
    uint32_t system = check->data != UINT32_MAX ? check->data : check->system;
    if (system != UINT32_MAX) {
        return scenario->system_count > 1 ? scenario->systems[system].name : NULL;
    }
    return check->workload != UINT16_MAX && scenario->workload_count > 1 ? scenario->workloads[check->workload].name
                                                                         : NULL;
}

/* Returns the check's name, plus its owner if another check has the same name. */
static const char *label_of(const struct run *run, const struct run_check *check) {
    const char *owner = run_check_owner(run, check);
    if (check->about != NULL) {
        return arena_format(world_state(run->world), "%s %s", check->name, check->about_text);
    }
    if (check->assertion != NULL) {
        return arena_format(world_state(run->world), "%s \"%s\"", check->name, check->assertion);
    }
    for (uint32_t i = 0; i < run->check_count && owner != NULL; i++) {
        if (&run->checks[i] != check && strcmp(run->checks[i].name, check->name) == 0) {
            return arena_format(world_state(run->world), "%s of %s", check->name, owner);
        }
    }
    return check->name;
}

/* A line that cannot be read may be a false assertion. */
static void judge_assertion_files(struct run *run) {
    const struct check *check = check_find("assertion");
    struct check_result result = {.at = -1};
    if (programs_find_unread(run->cluster, &result)) {
        add_check(run, check, UINT32_MAX, UINT16_MAX)->result = result;
    }
    const node_id silent = programs_find_silent(run->cluster);
    if (silent != NODE_NONE) {
        add_unchecked(run, check->name, cluster_system_of(run->cluster, silent),
                      "the program opened the file for assertions, which stayed empty; does it flush its lines?");
    }
}

static void add_failed_assertion(struct run *run, const struct failed_assertion *failed) {
    struct check_result *result = &add_check(run, check_find("assertion"), UINT32_MAX, UINT16_MAX)->result;
    result->looked_at = 1;
    verdict_violate(result, VIOLATION_EXIT, failed->at);
    verdict_name_node(result, failed->node, failed->at);
    verdict_add(result, "%s finds that \"%s\" is false, at %s", cluster_name(run->cluster, failed->node),
                failed->condition, failed->place);
}

/* A store whose settings guarantee nothing still must not lose writes. This lists that check where it holds; a loss is
 * a finding, which the scenario may allow. */
static void judge_unclaimed_store(struct run *run) {
    const struct check *check = check_find("no-lost-writes");
    if (run->options.skips_claims || run->scenario->expectation_count > 0 || run->scenario->script != NULL ||
        claimed_is_unknown(run->scenario) || lack_has_judged_answers(run)) {
        return;
    }
    struct check_memory memory = {.has_sessions = false};
    const struct check_question question = question_of(run, check, 0, &memory);
    struct check_result result = {.at = -1};
    if (ask_judge(run, check, &question, &result) && result.verdict == VERDICT_HOLDS && !lacks_chance(&result)) {
        add_check(run, check, UINT32_MAX, UINT16_MAX)->result = result;
    }
}

static uint32_t count_unexpected(const struct run *run) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->check_count; i++) {
        count += run_check_is_unexpected(run, &run->checks[i]);
    }
    return count;
}

/* The check of linearizability stops at any key that fails, but the earliest example is the easiest to follow. An
 * example must not decide the verdict, as it could by coming before an expected violation. */
static void take_earliest_examples(struct run *run) {
    if (run->options.skips_claims || run->scenario->workload_count != 1) {
        return;
    }
    for (struct run_check *it = run->checks; it < run->checks + run->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && strcmp(it->name, "linearizable") == 0 && it->about == NULL) {
            const struct check_result found = it->result;
            const uint32_t unexpected = count_unexpected(run);
            it->result = earliest_example(run, it);
            if (count_unexpected(run) != unexpected) {
                it->result = found;
            }
        }
    }
}

static void judge_checks(struct run *run) {
    uint32_t most = run->scenario->expectation_count;
    run->data = data_share(world_state(run->world), run->cluster, load_checker_history(run->load),
                           run->scenario->workloads, run->scenario->workload_count);
    for (const struct check *check = checks; check->name != NULL; check++) {
        most += count_owners(run, check) + 1;
    }
    run->unchecked = arena_alloc(world_state(run->world), most * sizeof *run->unchecked);
    if (cluster_failed_assertion(run->cluster) != NULL) { /* the run is cut off inside a step, so nothing else counts */
        add_failed_assertion(run, cluster_failed_assertion(run->cluster));
        run->checks[0].label = run->checks[0].name;
        return;
    }
    for (int evidence = 0; evidence < CHECK_EVIDENCE_COUNT; evidence++) {
        for (int owner = 0; owner < CHECK_OWNER_COUNT; owner++) {
            judge_evidence(run, (enum check_evidence)evidence, (enum check_owner)owner);
        }
    }
    if (scenario_has_programs(run->scenario)) {
        judge_assertion_files(run);
    }
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        if (run->scenario->expectations[i].about != NULL && !is_left_to_caller(run, &run->scenario->expectations[i])) {
            judge_subject(run, &run->scenario->expectations[i]);
        }
    }
    judge_unclaimed_store(run);
    take_earliest_examples(run);
    for (uint32_t i = 0; i < run->check_count; i++) {
        run->checks[i].label = label_of(run, &run->checks[i]);
    }
}

/* ---- Expectations ---- */

const struct window *run_expectation_window(const struct run *run, const struct expectation *expectation,
                                            struct window *own, struct interval *interval) {
    if (expectation->window == NULL && expectation->until != 0) {
        *interval = (struct interval){expectation->from, expectation->until};
        *own = (struct window){.name = "own", .intervals = interval, .count = 1};
        return own;
    }
    return measures_find_window(run->measures, expectation->window != NULL ? expectation->window : "all");
}

bool expectation_allows(const struct expectation *expectation, double value) {
    return (!expectation->has_low || value >= expectation->low) &&
           (!expectation->has_high || value <= expectation->high) &&
           (!expectation->has_equal || value == expectation->equal);
}

/* The cores of nodes without service times are never busy, so their metrics are 0 whatever happens. */
static bool lacks_inputs(const struct run *run, const char *metric) {
    const char *slash = strrchr(metric, '/'), *own = slash != NULL ? slash + 1 : metric;
    char name[256];
    double inputs;
    snprintf(name, sizeof name, "%.*squeue.inputs", (int)(own - metric), metric);
    return text_has_word("queue.length.mean queue.number.mean queue.utilisation", own) &&
           measures_value(run->measures, name, measures_find_window(run->measures, "all"), &inputs) && inputs == 0;
}

static void judge_metric(struct run *run, struct run_expectation *judged) {
    const struct expectation *expectation = judged->expectation;
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, expectation, &own, &interval);
    judged->has_value = window != NULL && measures_value_for(run->measures, &expectation->scope, expectation->subject,
                                                             window, &judged->value);
    const bool is_met = judged->has_value && expectation_allows(expectation, judged->value);
    const bool may_be_endless = window != NULL && !judged->has_value;
    const double failed =
        may_be_endless
            ? measures_cut_off_for(run->measures, &expectation->scope, expectation->subject, window).failed_share
            : 0;
    if (expectation->is_vacuous) {
        judged->has_value = false;
        judged->verdict = VERDICT_INCONCLUSIVE;
        snprintf(judged->detail, sizeof judged->detail,
                 "no endpoint always changes this table; the check at-least-once can name one");
    } else if (judged->value == 0 && lacks_inputs(run, expectation->subject)) {
        judged->has_value = false;
        judged->verdict = VERDICT_INCONCLUSIVE;
        snprintf(judged->detail, sizeof judged->detail,
                 "it has no samples: no input reached a node with service times");
    } else if (failed > 0) {
        judged->verdict = expectation_allows(expectation, (double)INFINITY) ? VERDICT_HOLDS : VERDICT_VIOLATED;
        snprintf(judged->detail, sizeof judged->detail, "a failed request counts as slower than that, and %.20s fail",
                 phrase_share(failed).text);
        return;
    } else if (!judged->has_value) {
        judged->verdict = VERDICT_INCONCLUSIVE;
        snprintf(judged->detail, sizeof judged->detail, "it has no samples");
    } else if (is_met) {
        judged->verdict = VERDICT_HOLDS;
        stale_doubt_metric(run, window, judged);
        covered_loss_metric(run, judged);
    } else {
        judged->verdict = VERDICT_VIOLATED;
    }
    cut_off_doubt_metric(run, window, judged);
}

static void judge_fault(struct run *run, struct run_expectation *judged) {
    const struct expectation *expectation = judged->expectation;
    uint64_t touched = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
        if (strcmp(fault->name, expectation->subject) == 0) {
            touched += fault_touched_total(fault, occurrence);
        }
    }
    judged->has_value = true;
    judged->value = (double)touched;
    judged->verdict = expectation_allows(expectation, judged->value) ? VERDICT_HOLDS : VERDICT_VIOLATED;
}

/* With several systems or workloads, the worst verdict counts: violated, then inconclusive, then holds. A check that
 * had nothing to judge does not count as holding; if all are like that, the verdict is inconclusive. */
static void judge_check(const struct run *run, struct run_expectation *judged) {
    const struct expectation *expectation = judged->expectation;
    bool is_violated = false;
    const struct run_check *open = NULL;
    uint64_t looked_at = 0;
    for (uint32_t i = 0; i < run->check_count; i++) {
        const struct run_check *check = &run->checks[i];
        if (is_for(check, expectation)) {
            is_violated = is_violated || check->result.verdict == VERDICT_VIOLATED;
            open = open == NULL && check->result.verdict == VERDICT_INCONCLUSIVE ? check : open;
            looked_at += check->result.looked_at;
        }
    }
    if (!is_violated && open == NULL && looked_at == 0) {
        judged->verdict = VERDICT_INCONCLUSIVE;
        tell_missing_chance(expectation->subject, expectation->about, judged->detail, sizeof judged->detail);
    } else if (!is_violated && open != NULL) {
        judged->verdict = VERDICT_INCONCLUSIVE;
        const char *detail = verdict_chances(&open->result) > 0 ? "no verdict was reached" : open->result.detail;
        snprintf(judged->detail, sizeof judged->detail, "%.*s", (int)strcspn(detail, "\n"), detail);
    } else {
        judged->verdict = is_violated == expectation->is_violated ? VERDICT_HOLDS : VERDICT_VIOLATED;
    }
}

static void judge_label(struct run *run, struct run_expectation *judged) {
    judged->verdict =
        pacelc_judge_expectation(run, judged->expectation->subject, judged->detail, sizeof judged->detail);
}

/* A run that does not reach the state is not a failure, because another seed may reach it. */
static void judge_sometimes(struct run *run, struct run_expectation *judged) {
    struct state_pair pair;
    const char *at;
    struct states_reached reached = states_reached(run->states);
    states_read(judged->expectation->subject, &pair, &at);
    judged->verdict = states_has(&reached, pair) ? VERDICT_HOLDS : VERDICT_INCONCLUSIVE;
    if (judged->verdict != VERDICT_HOLDS) {
        snprintf(judged->detail, sizeof judged->detail, "not with this seed; try others with test --seeds 1-20");
    }
}

enum verdict run_judge_check(struct run *run, const struct expectation *expectation) {
    struct run_expectation judged = {.expectation = expectation};
    if (expectation->kind == EXPECT_PACELC) {
        judge_label(run, &judged);
    } else if (expectation->kind == EXPECT_SOMETIMES) {
        judge_sometimes(run, &judged);
    } else {
        judge_check(run, &judged);
    }
    return judged.verdict;
}

/* People often change a scenario to fix the problem that it shows. So a changed scenario need not show an expected
 * violation, or an effect. Only its author knows which bounds are effects: a cap on a throughput may be a quota. An
 * effect has also gone if nothing is left to measure, such as the time of elections. */
static bool is_gone(const struct run *run, const struct run_expectation *judged) {
    const struct expectation *expectation = judged->expectation;
    if (!run->scenario->is_changed || (!expectation->is_violated && !expectation->is_effect)) {
        return false;
    }
    if (expectation->kind == EXPECT_METRIC && !judged->has_value) {
        return !run->was_stopped;
    }
    if (expectation->kind == EXPECT_CHECK && !expectation->is_violated) {
        return false;
    }
    return judged->verdict == VERDICT_VIOLATED;
}

/* True for a failure that the rest of a stopped run could not have undone: a check that should hold has broken. */
static bool is_broken_for_good(const struct expectation *expectation) {
    return expectation->kind == EXPECT_CHECK && !expectation->is_violated;
}

static void judge_expectations(struct run *run) {
    const struct scenario *scenario = run->scenario;
    run->expectations = arena_alloc(world_state(run->world), scenario->expectation_count * sizeof *run->expectations);
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->seed_last != 0) {
            continue; /* the expectation is about many seeds, so one run cannot judge it */
        }
        struct run_expectation *judged = &run->expectations[run->expectation_count++];
        judged->expectation = expectation;
        if (expectation->needs_case) {
            judged->verdict = VERDICT_INCONCLUSIVE;
            snprintf(judged->detail, sizeof judged->detail,
                     "only other runs can tell; compare and test make them, and --case chooses one");
        } else if (expectation->kind == EXPECT_STAY) {
            residency_judge(run, judged);
        } else if (loss_limits_is_rto(expectation) || loss_limits_is_rpo(expectation)) {
            loss_limits_judge(run, judged);
        } else if (expectation->kind == EXPECT_CHECK) {
            judge_check(run, judged);
        } else if (expectation->kind == EXPECT_METRIC) {
            judge_metric(run, judged);
        } else if (expectation->kind == EXPECT_PACELC) {
            judge_label(run, judged);
        } else if (expectation->kind == EXPECT_SOMETIMES) {
            judge_sometimes(run, judged);
        } else if (expectation->kind == EXPECT_LINES) {
            script_judge_lines(run, judged);
        } else {
            judge_fault(run, judged);
        }
        if (run->was_stopped && judged->verdict == VERDICT_VIOLATED && !is_broken_for_good(expectation)) {
            judged->verdict = VERDICT_INCONCLUSIVE;
        }
        judged->is_gone = is_gone(run, judged);
        judged->verdict = judged->is_gone ? VERDICT_HOLDS : judged->verdict;
    }
}

/* ---- The overall verdict ---- */

bool run_check_is_unexpected(const struct run *run, const struct run_check *check) {
    if (check->result.verdict != VERDICT_VIOLATED || check->violation_expected || step_harm_is_expected(run, check)) {
        return false;
    }
    for (uint32_t i = 0; i < run->check_count; i++) {
        const struct run_check *other = &run->checks[i];
        if (other->violation_expected && other->result.verdict == VERDICT_VIOLATED &&
            other->result.at <= check->result.at) {
            return false;
        }
    }
    return true;
}

static enum verdict worse_of(enum verdict a, enum verdict b) {
    if (a == VERDICT_VIOLATED || b == VERDICT_VIOLATED) {
        return VERDICT_VIOLATED;
    }
    return a == VERDICT_INCONCLUSIVE || b == VERDICT_INCONCLUSIVE ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS;
}

bool run_has_gone_effect(const struct run *run) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        if (run->expectations[i].is_gone) {
            return true;
        }
    }
    return false;
}

/* A change may have altered the expectation's bounds, so it is recognised by its place in the file. */
static bool shows_effect(const struct run *unchanged, const struct expectation *effect) {
    for (uint32_t i = 0; unchanged != NULL && i < unchanged->expectation_count; i++) {
        const struct expectation *own = unchanged->expectations[i].expectation;
        if (own->line == effect->line && own->column == effect->column && own->is_violated == effect->is_violated) {
            return unchanged->expectations[i].verdict == VERDICT_HOLDS;
        }
    }
    return false;
}

void run_confirm_gone_effects(struct run *run, const struct run *unchanged) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        struct run_expectation *judged = &run->expectations[i];
        if (judged->is_gone && !shows_effect(unchanged, judged->expectation)) {
            const bool lacks_samples = judged->expectation->kind == EXPECT_METRIC && !judged->has_value;
            judged->is_gone = false;
            judged->verdict = lacks_samples ? VERDICT_INCONCLUSIVE : VERDICT_VIOLATED;
            run->verdict = worse_of(run->verdict, judged->verdict);
        }
    }
}

/* A lean run cannot go on, so its checks and metrics can have the memory that further events would need. */
static void make_room(struct run *run) {
    cluster_forget_logs(run->cluster);
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        invariants_finish(run->invariants[i]);
    }
}

void run_finish_measures(struct run *run) {
    run_finish_tests(run);
    if (run->options.is_lean) {
        make_room(run);
    }
    load_finish(run->load);
    measures_finish(run->measures);
    run->ended = cluster_measured_until(run->cluster);
    run->settled_for = world_now(run->world) - run->ended;
    run->trace_hash = world_hash(run->world);
    run->events = world_events(run->world);
}

void run_conclude(struct run *run) {
    run_finish_measures(run);
    final_invariants_judge(run);
    judge_checks(run);
    step_harm_tell(run);
    judge_expectations(run);
    product_gaps_doubt(run);
    if (outside_has_given_up(run->cluster) || run->has_outlived_product) {
        run->verdict = VERDICT_INCONCLUSIVE;
    }
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        bool is_left = run->options.is_one_of_many && run->expectations[i].expectation->kind == EXPECT_SOMETIMES;
        run->verdict = is_left ? run->verdict : worse_of(run->verdict, run->expectations[i].verdict);
    }
    for (uint32_t i = 0; i < run->check_count; i++) {
        const bool must_decide = run->checks[i].is_claim || check_find(run->checks[i].name)->must_decide;
        if (run->checks[i].result.verdict == VERDICT_INCONCLUSIVE && must_decide) {
            run->verdict = worse_of(run->verdict, VERDICT_INCONCLUSIVE);
        }
        if (run_check_is_unexpected(run, &run->checks[i])) {
            run->verdict = VERDICT_VIOLATED;
        }
    }
    if (lack_of_run(run) != NULL && cluster_failed_assertion(run->cluster) == NULL) {
        run->verdict = VERDICT_INCONCLUSIVE;
    }
}

/* Invariants come first, then what the scenario expects, then other claims. Within a rank, checks keep the order of
 * reports, in which linearizability is first. */
static int rank_of(const struct run_check *check) {
    if (check->is_claim) {
        return 2;
    }
    return check->system != UINT32_MAX ? 0 : 1;
}

const struct run_check *run_first_failure(const struct run *run) {
    const struct run_check *found = NULL;
    for (uint32_t i = 0; i < run->check_count; i++) {
        const struct run_check *check = &run->checks[i];
        if (!run_check_is_unexpected(run, check)) {
            continue;
        }
        bool is_first = found == NULL || rank_of(check) < rank_of(found) ||
                        (rank_of(check) == 0 && rank_of(found) == 0 && check->result.at < found->result.at);
        found = is_first ? check : found;
    }
    return found;
}

/* At the same moment, a step says more than the harm that it does. */
static bool comes_before(const struct run *run, const struct run_check *one, const struct run_check *other) {
    const sim_time at = one->result.at >= 0 ? one->result.at : run->ended;
    const sim_time other_at = other->result.at >= 0 ? other->result.at : run->ended;
    if (at != other_at) {
        return at < other_at;
    }
    return check_is_of_steps(check_find(one->name)) && !check_is_of_steps(check_find(other->name));
}

const struct run_check *run_explained_violation(const struct run *run) {
    const struct run_check *failure = run_first_failure(run), *first = NULL;
    for (const struct run_check *it = run->checks; it < run->checks + run->check_count; it++) {
        bool counts = it->result.verdict == VERDICT_VIOLATED;
        if (failure != NULL) {
            counts = it->system != UINT32_MAX && run_check_is_unexpected(run, it);
        }
        if (counts && (first == NULL || comes_before(run, it, first))) {
            first = it;
        }
    }
    return first != NULL ? first : failure;
}
