#include "sim/search/cure/cure_runs.h"

#include "sim/analysis/requests.h"
#include "sim/base/memory.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/machine/disk/copy.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"
#include "sim/scenario/derive.h"
#include "sim/search/cure/aim.h"
#include "sim/search/trial/trial.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

struct batch {
    struct cure_search *search;
    struct cure_run *runs;
};

static bool changes_fault(const char *set) {
    return strncmp(set, "faults.", strlen("faults.")) == 0;
}

/* Takes the scenario. */
static struct scenario *delay_faults(struct scenario *scenario, sim_time delay) {
    enum { ARENA_BYTES = 1 << 26 };
    struct arena arena;
    const char *sets[LATER_MOST_SETS];
    arena_init(&arena, "the later faults", ARENA_BYTES);
    struct scenario *later = derive_from_origin(scenario, sets, aim_later(&arena, scenario, delay, sets));
    arena_free_all(&arena);
    scenario_free(scenario);
    return later;
}

/* `more` may replace all faults, so what the change does to them comes after it. */
struct scenario *cure_search_apply(const struct cure_search *search, const struct change *change,
                                   const char *const *more, uint32_t more_count) {
    const uint32_t own_count = change != NULL ? change->set_count - change->delay_sets : 0;
    const char **sets = (const char **)memory_new((size_t)more_count + own_count, sizeof *sets);
    uint32_t count = 0;
    for (uint32_t i = 0; i < own_count; i++) {
        if (!changes_fault(change->sets[i])) {
            sets[count++] = change->sets[i];
        }
    }
    for (uint32_t i = 0; i < more_count; i++) {
        sets[count++] = more[i];
    }
    for (uint32_t i = 0; i < own_count; i++) {
        if (changes_fault(change->sets[i])) {
            sets[count++] = change->sets[i];
        }
    }
    struct scenario *changed = derive_from_origin(search->goal.scenario, sets, count);
    free((void *)sets);
    if (changed != NULL && change != NULL && change->delay > 0) {
        changed = delay_faults(changed, change->delay);
    }
    if (changed != NULL && search->goal.finding.fact.kind == FINDING_VIOLATED &&
        search->goal.finding.fact.level != FINDING_NOTE) {
        changed->is_changed = search->goal.scenario->is_changed; /* or a missed "effect" would always hold */
    }
    return changed;
}

static bool is_small_enough(void *context, const struct run_progress *progress) {
    const struct cure_search *search = context;
    return search->most_run_events == 0 || progress->events <= search->most_run_events;
}

static double sum_missed_bounds(const struct run *run) {
    double sum = 0;
    for (const struct run_expectation *it = run->result->expectations;
         it < run->result->expectations + run->result->expectation_count; it++) {
        const struct expectation *goal = it->expectation;
        if (goal->kind != EXPECT_METRIC || it->verdict != VERDICT_VIOLATED || !it->has_value) {
            continue;
        }
        const double bound = goal->has_high && it->value > goal->high ? goal->high : goal->low;
        const double greater = fmax(fabs(bound), fabs(it->value));
        sum += greater > 0 ? fabs(it->value - bound) / greater : 0;
    }
    return sum;
}

/* Each part is 0 at the goal, and about 1 far from it. */
double cure_result_miss(const struct cure_goal *goal, const struct cure_result *result) {
    const struct findings *findings = &result->report.findings;
    const struct run_finding *again = judge_find_again(goal, findings);
    double miss = result->missed_bounds + result->report.cells.overall.share;
    if (goal->metric != NULL) {
        miss += again != NULL;
    } else if (goal->symptom.amount > 0) {
        miss += result->symptom.amount / goal->symptom.amount;
    }
    return miss + findings_count(findings, FINDING_FAILURE) + findings_count(findings, FINDING_DOUBT);
}

static void describe_failure(const struct run *run, struct run_outcome *outcome) {
    const struct run_check *check = run_first_failure(run);
    const struct run_expectation *expectation = fingerprint_expectation(run);
    struct text words = {0};
    if (check != NULL) {
        const struct check_detail detail = check_detail(run, check);
        text_add(&words, "%s: %.*s", check->label, detail.first_line, detail.text);
    } else if (expectation != NULL) {
        expectation_outcome(expectation, &words);
        outcome->expectation = (int32_t)(expectation - run->result->expectations);
    }
    snprintf(outcome->failure, sizeof outcome->failure, "%s", words.length > 0 ? words.bytes : "");
    outcome->fingerprint = fingerprint_of(run);
    text_free(&words);
}

static struct run *judge_only(const struct scenario *scenario, int32_t expectation, struct run_outcome *outcome) {
    struct run *run = evaluate(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, NULL);
    const struct run_finding finding = run_report_failure_of(run);
    *outcome = (struct run_outcome){.holds = result_verdict(run->result) != VERDICT_VIOLATED, .expectation = -1};
    if (!outcome->holds) {
        describe_failure(run, outcome);
    }
    if (outcome->failure[0] == '\0' && finding.fact.kind != FINDING_KINDS) {
        snprintf(outcome->failure, sizeof outcome->failure, "%s", finding_words(&finding).text);
        outcome->fingerprint = fingerprint_of_finding(finding.fact.kind);
    }
    if (expectation >= 0) {
        struct text value = {0};
        outcome->holds = outcome->holds && run->result->expectations[expectation].verdict == VERDICT_HOLDS;
        expectation_result(&run->result->expectations[expectation], &value);
        snprintf(outcome->value, sizeof outcome->value, "%s", value.length > 0 ? value.bytes : "");
        text_free(&value);
    }
    return run;
}

static bool lacks_copy(const struct run *run) {
    uint32_t count;
    const struct copy_record *copies = cluster_copies(run->cluster, &count);
    return count > 0 && copies[count - 1].sent_bytes < copies[count - 1].bytes;
}

static void measure_symptom(const struct cure_goal *goal, const struct run *run, struct cure_result *result) {
    result->symptom = symptom_measure(goal, &result->report, run);
    if (goal->metric != NULL && goal->expectation < 0 && result->symptom.amount > goal->symptom.amount / 2) {
        const struct run_finding finding = symptom_as_finding(goal, result->symptom);
        findings_pool_one(&result->report.findings, &finding);
    }
}

static struct run *make_report(struct cure_search *search, const struct scenario *scenario, bool names_limits,
                               struct cure_result *result) {
    const struct run_options options = {
        .checks = CHECKS_DEFER_SOMETIMES, .progress = is_small_enough, .progress_context = search};
    const bool is_trial = !names_limits && !findings_need_no_fault(&search->goal.report.findings);
    struct run *run =
        evaluate(scenario, &options,
                 &(struct evaluation_plan){.setting = &search->goal.setting,
                                           .control = is_trial ? CONTROL_IF_NEEDED : CONTROL_IF_AFFORDABLE});
    run_report_take(run, names_limits ? diagnose_limits(run) : NULL, &result->report);
    result->cut_off = aim_cut_off_columns(&search->goal.setting, scenario);
    result->elections = run_leader_changes(run, scenario->workloads[0].target);
    result->early_faults = count_early_faults(run);
    result->has_leader = cluster_leader(run->cluster, scenario->workloads[0].target) != NODE_NONE;
    result->lacks_copy = lacks_copy(run);
    result->missed_bounds = sum_missed_bounds(run);
    if (search->goal.finding.runs > 0) {
        measure_symptom(&search->goal, run, result);
    }
    return run;
}

static struct scenario *scenario_of_order(const struct cure_search *search, const struct cure_run *order) {
    if (order->only_judged == NULL) {
        return cure_search_apply(search, order->change, order->more, order->more_count);
    }
    const struct change change = order->change != NULL ? *order->change : (struct change){.set_count = 0};
    return derive_with_settings(order->only_judged, change.sets, change.set_count, NULL);
}

static int do_run(void *context, uint64_t task, struct text *out) {
    const struct batch *batch = context;
    const struct cure_run *order = &batch->runs[task];
    struct scenario *scenario = scenario_of_order(batch->search, order);
    struct cure_result *result = memory_new(1, sizeof *result);
    result->is_invalid = scenario == NULL;
    if (scenario != NULL) {
        scenario->seed = order->seed;
        trial_watch();
        struct run *run = order->only_judged != NULL
                              ? judge_only(scenario, order->expectation, &result->outcome)
                              : make_report(batch->search, scenario, order->names_limits, result);
        result->exists = !run->was_stopped;
        result->events = run->events;
        result->trace_hash = run->trace_hash;
        run_free(run);
    }
    text_add_bytes(out, (const char *)result, sizeof *result);
    free(result);
    scenario_free(scenario);
    return 0;
}

static bool take_run(void *context, const struct worker_result *done) {
    const struct batch *batch = context;
    struct cure_result *result = &batch->runs[done->task].result;
    if (done->length == sizeof *result) {
        memcpy(result, done->bytes, sizeof *result);
    }
    batch->search->runs++;
    batch->search->events += result->events;
    if (batch->search->progress != NULL) {
        batch->search->progress(batch->search);
    }
    return stop_signal() == 0;
}

void cure_runs_do(struct cure_search *search, struct cure_run *runs, uint32_t count) {
    if (count > 0 && stop_signal() == 0) {
        workers_run(count, search->jobs, do_run, take_run, &(struct batch){search, runs});
    }
}
