#include "sim/judge/checks.h"

#include "sim/base/memory.h"
#include "sim/check/additions.h"
#include "sim/check/programs.h"
#include "sim/check/progress/speed.h"
#include "sim/judge/claims.h"
#include "sim/judge/earliest.h"
#include "sim/judge/evidence.h"
#include "sim/judge/excuse.h"
#include "sim/judge/hidden_loss.h"
#include "sim/judge/vacuous.h"
#include "sim/load/judged.h"
#include "sim/machine/application.h"
#include "sim/machine/inspect/step_watcher.h"
#include "sim/run/checks/chosen.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/planner.h"
#include "sim/scenario/cases.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* ---- Rows ---- */

static struct run_check row_of_run(const struct run *run, const struct check *check) {
    return (struct run_check){.name = check->name,
                              .system = UINT32_MAX,
                              .data = UINT32_MAX,
                              .workload = UINT16_MAX,
                              .was_asked = check_is_asked(run, check->name),
                              .violation_expected = check_is_expected_to_break(run, check->name),
                              .result.at = -1};
}

struct run_check checks_new_row(const struct run *run, const struct check *check, uint32_t owner) {
    struct run_check row = row_of_run(run, check);
    if (check->owner == CHECK_OF_SYSTEM) {
        row.system = owner;
    } else if (check->owner == CHECK_OF_ASSERTION) {
        row.assertion = application_assertion(run->cluster, owner)->name;
    } else if (check->owner != CHECK_OF_RUN) {
        row.workload = (uint16_t)owner;
        row.data = check->owner == CHECK_OF_DATA && run->data.is_shared[owner] ? run->data.system[owner] : UINT32_MAX;
    }
    return row;
}

void checks_add(struct run *run, const struct run_check *row) {
    struct run_result *result = run->result;
    result->checks = arena_array_reserve(world_state(run->world), result->checks, result->check_count,
                                         &result->check_capacity, sizeof *result->checks);
    result->checks[result->check_count++] = *row;
}

void checks_add_unchecked(struct run *run, struct unchecked_claim claim) {
    struct run_result *result = run->result;
    assert(claim.reason.code != REASON_NONE);
    result->unchecked = arena_array_reserve(world_state(run->world), result->unchecked, result->unchecked_count,
                                            &result->unchecked_capacity, sizeof *result->unchecked);
    result->unchecked[result->unchecked_count++] = claim;
}

bool run_check_is_for(const struct run_check *check, const struct expectation *expectation) {
    const bool has_subjects = check->about != nullptr && expectation->about != nullptr;
    return text_is_same(check->name, expectation->subject) &&
           (has_subjects ? text_is_same(check->about_text, expectation->about_text) : expectation->about == nullptr);
}

struct reason run_check_reason(const struct run *run, const struct run_check *check) {
    if (check->reason.code != REASON_NONE) {
        return check->reason;
    }
    const char *detail = check->result.detail;
    const char *line = arena_format(world_state(run->world), "%.*s", (int)strcspn(detail, "\n"), detail);
    return (struct reason){REASON_QUOTED, .names = {line}};
}

struct reason reason_without_chance(const char *check, const struct check_subject *about) {
    const struct check *row = check_find(check);
    if (about != nullptr) {
        return (struct reason){REASON_NO_CHANCE,
                               .names = {row->chance_of_services != nullptr ? row->chance_of_services : row->chance}};
    }
    return (struct reason){REASON_NO_CHANCE, .names = {row->chance, row->remedy}};
}

bool checks_lacks_chance(const struct check_result *result) {
    return result->verdict == VERDICT_HOLDS && verdict_chances(result) == 0;
}

/* ---- Asking a checker ---- */

static sim_time stated_limit(const struct scenario *scenario, const struct check *check) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->within > 0 && strcmp(expectation->subject, check->name) == 0) {
            return expectation->within;
        }
    }
    return 0;
}

struct check_question checks_question(const struct run *run, const struct check *check, uint32_t owner,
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

static void read_speed(const struct run *fresh, const struct rerun *rerun, void *sample) {
    speed_take_sample(load_history(fresh->load), *(const struct speed_window *)rerun->context, sample);
}

static bool measure_fresh_cluster(const void *run, uint32_t number, struct speed_window window,
                                  struct speed_sample *sample) {
    constexpr sim_time warm_up = SIM_SECOND; /* in which clients find their nodes */
    assert(window.from >= warm_up);
    const struct rerun fresh = {RERUN_FRESH_CLUSTER, .later_seed = number, .at = window.from - warm_up,
                                .read = read_speed, .context = &window};
    return run_again(run, &fresh, sample) == RERUN_RAN;
}

/* In a test of a loss: how old a write may be that it destroys. Without a limit, any may be lost. */
static sim_time find_allowed_loss(const struct scenario *scenario) {
    sim_time allowed = 0;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (expectation_is_rpo(&scenario->expectations[i])) {
            return (sim_time)(scenario->expectations[i].high * 1e9);
        }
        allowed = expectation_is_rto(&scenario->expectations[i]) ? SIM_NEVER : allowed;
    }
    return allowed;
}

/* A write that the limit on the RPO allows to be lost must not count twice. So it may or may not have happened, and
 * the reads that could have seen it are left out. */
static void forgive_loss(const struct run *run, struct check_question question, struct run_check *row) {
    const struct probes_config *probes = &run->scenario->workloads[question.workload].probes;
    const sim_time allowed = probes->are_sent && probes->loss != SIM_NEVER ? find_allowed_loss(run->scenario) : 0;
    if (allowed == 0) {
        return;
    }
    struct history history = *question.history;
    history.operations = memory_new(history.count + (size_t)1, sizeof *history.operations);
    for (uint32_t i = 0; i < history.count; i++) {
        struct operation *it = &history.operations[i];
        *it = question.history->operations[i];
        if (it->outcome == OUTCOME_OK && it->invoked < probes->loss && probes->loss - it->completed <= allowed) {
            it->outcome = it->kind == OP_READ ? OUTCOME_FAIL : OUTCOME_INFO;
        }
    }
    struct check_memory *memory = memory_new(1, sizeof *memory);
    question.history = &history;
    question.memory = memory;
    row->result = (struct check_result){.at = -1};
    question.check->judge(&question, &row->result);
    free(memory);
    free(history.operations);
}

bool checks_ask(const struct run *run, const struct check_question *question, struct run_check *row) {
    const struct check *check = question->check;
    if (check->owner == CHECK_OF_DATA && run->data.is_unclear[question->workload]) {
        row->result.verdict = VERDICT_INCONCLUSIVE;
        row->reason.code = REASON_UNCLEAR_SHARING;
        return true;
    }
    struct check_question asked = *question;
    struct fresh_runs fresh = {measure_fresh_cluster, run, run->scenario->duration};
    if (check->needs == CHECK_NEEDS_ENDING && !scenario_has_programs(run->scenario)) {
        const sim_time until = run->scenario->workloads[question->workload].until;
        fresh.clients_stop = until < fresh.clients_stop ? until : fresh.clients_stop;
        asked.fresh = &fresh;
    }
    if (!check->judge(&asked, &row->result)) {
        return false;
    }
    if (text_is_same(check->name, "no-lost-writes")) {
        hidden_loss_judge(run, row);
    } else if (row->result.verdict == VERDICT_VIOLATED && check->owner == CHECK_OF_DATA &&
               cases_keep_check(check->name)) {
        forgive_loss(run, asked, row);
    }
    evidence_weigh_check(run, question, row);
    return true;
}

/* ---- The chosen checks ---- */

static uint32_t count_owners(const struct run *run, const struct check *check) {
    if (check->owner == CHECK_OF_ASSERTION) {
        return application_assertion_count(run->cluster);
    }
    return check->owner == CHECK_OF_WORKLOAD || check->owner == CHECK_OF_DATA ? run->scenario->workload_count
           : check->owner == CHECK_OF_SYSTEM                                  ? run->scenario->system_count
                                                                              : 1;
}

/* Data that several workloads share are judged once, under the first of them. */
static bool can_judge(const struct run *run, const struct check *check, uint32_t owner) {
    bool has_workload = check->owner == CHECK_OF_WORKLOAD || check->owner == CHECK_OF_DATA;
    return check->judge != NULL && (!has_workload || check_understands(check, &run->scenario->workloads[owner])) &&
           (check->owner != CHECK_OF_DATA || run->data.first[owner] == owner);
}

static void judge_owner(struct run *run, const struct check *check, uint32_t owner, struct check_memory *memory) {
    if (!can_judge(run, check, owner)) {
        return;
    }
    if (!check->is_always && !check_is_asked(run, check->name)) {
        claims_judge(run, check, owner, memory);
        return;
    }
    const struct check_question question = checks_question(run, check, owner, memory);
    struct run_check row = checks_new_row(run, check, owner);
    if (!checks_ask(run, &question, &row) ||
        (check->is_quiet && row.result.verdict == VERDICT_HOLDS && !row.was_asked)) {
        return;
    }
    const bool may_be_excused =
        check->evidence == CHECK_PROBES && row.result.verdict == VERDICT_VIOLATED && !row.was_asked;
    const struct reason excuse = may_be_excused ? excuse_of_lost_log(run, owner, row.result.at) : (struct reason){};
    if (excuse.code != REASON_NONE) {
        checks_add_unchecked(run, (struct unchecked_claim){check->name, owner, true, excuse});
    } else if (!check->is_always || !checks_lacks_chance(&row.result)) {
        checks_add(run, &row);
    }
}

/* Whether another row of the same check, from `first` on, says at least as much as this one, which had no chance. */
static bool has_better_row(const struct run_result *result, uint32_t first, uint32_t index) {
    for (uint32_t i = first; i < result->check_count; i++) {
        const struct run_check *other = &result->checks[i];
        if (i != index && text_is_same(other->name, result->checks[index].name) &&
            (i < index || verdict_chances(&other->result) > 0)) {
            return true;
        }
    }
    return false;
}

/* Makes the rows that had nothing to judge inconclusive. If a check has several owners, an owner to which it does not
 * apply must not make the whole check so, and loses its row. */
static void mark_vacuous(struct run_result *result, uint32_t first) {
    uint32_t kept = first;
    for (uint32_t i = first; i < result->check_count; i++) {
        struct run_check *row = &result->checks[i];
        row->is_vacuous = checks_lacks_chance(&row->result);
        if (row->is_vacuous) {
            row->result.verdict = VERDICT_INCONCLUSIVE;
            if (row->result.detail[0] == '\0') { /* otherwise the checker has said what it lacks */
                row->reason = reason_without_chance(row->name, row->about);
            }
        }
        if (!row->is_vacuous || !has_better_row(result, first, i)) {
            result->checks[kept++] = *row;
        }
    }
    result->check_count = kept;
}

/* Judges the given rows of the table of checks. One that is always judged and was asked for, but has no probes, is
 * listed once as inconclusive. */
static void judge_group(struct run *run, const struct check *first, const struct check *end) {
    const uint32_t before = run->result->check_count;
    for (uint32_t owner = 0; owner < count_owners(run, first); owner++) {
        struct check_memory memory; /* too large to be cleared for each row */
        memory.has_sessions = false;
        for (const struct check *check = first; check < end; check++) {
            judge_owner(run, check, owner, &memory);
        }
    }
    if (run->result->check_count == before && first->is_always && check_is_asked(run, first->name)) {
        const struct run_check row = row_of_run(run, first);
        checks_add(run, &row);
    }
    mark_vacuous(run->result, before);
}

static void judge_groups(struct run *run, enum check_evidence evidence, enum check_owner owner) {
    for (const struct check *check = checks, *end; check->name != NULL; check = end) {
        for (end = check + 1; end->is_with_previous; end++) {
        }
        if (check->evidence == evidence && check->owner == owner) {
            judge_group(run, check, end);
        }
    }
}

/* A check of services is judged once for each subject that an expectation names. */
static void judge_subject(struct run *run, const struct expectation *expectation) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run_check_is_for(&run->result->checks[i], expectation)) {
            return;
        }
    }
    const struct check *check = check_find(expectation->subject);
    struct check_memory memory = {.has_sessions = false};
    const struct check_question question = {.check = check,
                                            .cluster = run->cluster,
                                            .measures = run->measures,
                                            .systems = run->scenario->systems,
                                            .variant = check->variant,
                                            .max_steps = run->options.linear_steps,
                                            .subject = expectation->about,
                                            .memory = &memory};
    struct run_check row = row_of_run(run, check);
    row.about = expectation->about;
    row.about_text = expectation->about_text;
    row.was_asked = true;
    row.violation_expected = expectation->is_violated;
    judge_added(&question, &row.result);
    checks_add(run, &row);
    mark_vacuous(run->result, run->result->check_count - 1);
}

/* A line that cannot be read may be a false assertion. */
static void judge_assertion_files(struct run *run) {
    struct run_check row = row_of_run(run, check_find("assertion"));
    if (programs_find_unread(run->cluster, &row.result)) {
        checks_add(run, &row);
    }
    const node_id silent = programs_find_silent(run->cluster);
    if (silent != NODE_NONE) {
        checks_add_unchecked(run, (struct unchecked_claim){row.name, cluster_system_of(run->cluster, silent),
                                                           .reason.code = REASON_NO_ASSERTIONS_WRITTEN});
    }
}

/* A store whose settings guarantee nothing still must not lose writes. This lists that check where it holds; a loss is
 * a finding, which the scenario may allow. */
static void judge_unclaimed_store(struct run *run) {
    const struct check *check = check_find("no-lost-writes");
    if (run_skips_claims(run) || run->scenario->expectation_count > 0 || run->scenario->script != nullptr ||
        claimed_is_unknown(run->scenario) || vacuous_has_judged_answers(run->result)) {
        return;
    }
    struct check_memory memory = {.has_sessions = false};
    const struct check_question question = checks_question(run, check, 0, &memory);
    struct run_check row = row_of_run(run, check);
    if (checks_ask(run, &question, &row) && row.result.verdict == VERDICT_HOLDS && !checks_lacks_chance(&row.result)) {
        checks_add(run, &row);
    }
}

/* ---- The rows together ---- */

/* With two leaders, no claim can hold. And illegal steps are how an expected violation comes about. */
static bool is_consequence(const struct run *run, const struct run_check *check) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *other = &run->result->checks[i];
        if (other->violation_expected && other->result.verdict == VERDICT_VIOLATED &&
            other->result.at <= check->result.at) {
            return true;
        }
    }
    return run_check_is_step(check) && scenario_expects_violation(run->scenario);
}

static enum row_weight weight_of(const struct run *run, const struct run_check *check) {
    if (check->result.verdict == VERDICT_INCONCLUSIVE) {
        return check->is_claim || check_find(check->name)->must_decide ? WEIGHT_COUNTS : WEIGHT_LISTED;
    }
    if (check->result.verdict == VERDICT_VIOLATED && check->violation_expected) {
        return WEIGHT_LISTED;
    }
    return check->result.verdict == VERDICT_VIOLATED && is_consequence(run, check) ? WEIGHT_CONSEQUENCE : WEIGHT_COUNTS;
}

void checks_weigh(struct run *run) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        run->result->checks[i].weight = weight_of(run, &run->result->checks[i]);
    }
}

static uint32_t count_failures(const struct run *run) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        count += check->result.verdict == VERDICT_VIOLATED && weight_of(run, check) == WEIGHT_COUNTS;
    }
    return count;
}

/* The check of linearizability stops at any key that fails, but the earliest example is the easiest to follow. An
 * example must not decide the verdict, as it could by coming before an expected violation. */
static void take_earliest_example(const struct run *run, struct run_check *row) {
    if (row->result.verdict != VERDICT_VIOLATED || !text_is_same(row->name, "linearizable") || row->about != nullptr ||
        run_skips_claims(run) || run->scenario->workload_count != 1) {
        return;
    }
    const struct check_result found = row->result;
    const uint32_t failures = count_failures(run);
    row->result = earliest_example(run, row);
    if (count_failures(run) != failures) {
        row->result = found;
    } else if (row->result.at != found.at) {
        row->judged_until = nullptr;
    }
}

static const char *label_of(const struct run *run, const struct run_check *check) {
    bool has_namesake = false;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        has_namesake |= &run->result->checks[i] != check && text_is_same(run->result->checks[i].name, check->name);
    }
    return check_label(run, check->name, check->about != nullptr ? check->about_text : nullptr, check->assertion,
                       has_namesake ? run_check_owner(run, check) : nullptr);
}

static const struct run_check *find_harm(const struct run_result *result, const struct run_check *step) {
    const struct run_check *first = nullptr;
    for (const struct run_check *it = result->checks; it < result->checks + result->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && it->result.at >= step->result.at && !run_check_is_step(it) &&
            (first == nullptr || it->result.at < first->result.at)) {
            first = it;
        }
    }
    return first;
}

/* The run is cut off inside a step, so nothing else counts. */
static void add_failed_assertion(struct run *run) {
    struct run_check row = row_of_run(run, check_find("assertion"));
    row.result = programs_tell_failed_assertion(run->cluster);
    row.label = row.name;
    checks_add(run, &row);
}

void checks_judge(struct run *run) {
    const struct scenario *scenario = run->scenario;
    struct run_result *result = run->result;
    if (cluster_failed_assertion(run->cluster) != nullptr) {
        add_failed_assertion(run);
        return;
    }
    for (int evidence = 0; evidence < CHECK_EVIDENCE_COUNT; evidence++) {
        for (int owner = 0; owner < CHECK_OWNER_COUNT; owner++) {
            judge_groups(run, (enum check_evidence)evidence, (enum check_owner)owner);
        }
    }
    if (scenario_has_programs(scenario)) {
        judge_assertion_files(run);
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].about != nullptr && !expectation_is_deferred(run, &scenario->expectations[i])) {
            judge_subject(run, &scenario->expectations[i]);
        }
    }
    judge_unclaimed_store(run);
    for (uint32_t i = 0; i < result->check_count; i++) {
        take_earliest_example(run, &result->checks[i]);
    }
    for (struct run_check *row = result->checks; row < result->checks + result->check_count; row++) {
        row->label = label_of(run, row);
        row->harm =
            row->result.verdict == VERDICT_VIOLATED && run_check_is_step(row) ? find_harm(result, row) : nullptr;
    }
}
