#include "sim/search/cure/cure_runs.h"

#include "sim/base/memory.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/run/retrial.h"
#include "sim/scenario/derive.h"
#include "sim/search/cure/aim.h"
#include "sim/search/trial/trial.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

struct batch {
    struct cure_search *search;
    struct cure_run *runs;
};

struct scenario *cure_search_apply(const struct cure_search *search, const struct change *change,
                                   const char *const *more, uint32_t more_count) {
    const char *sets[2 * CHANGE_MOST_SETS];
    uint32_t count = 0;
    assert(more_count <= CHANGE_MOST_SETS);
    for (uint32_t i = 0; change != NULL && i < change->set_count; i++) {
        sets[count++] = change->sets[i];
    }
    for (uint32_t i = 0; i < more_count; i++) {
        sets[count++] = more[i];
    }
    struct scenario *changed = derive_from_origin(search->goal.scenario, sets, count);
    if (changed != NULL && search->goal.finding.kind == FINDING_VIOLATED) {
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
    for (const struct run_expectation *it = run->expectations; it < run->expectations + run->expectation_count; it++) {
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
    const struct findings *findings = &result->account.findings;
    const struct run_finding *again = judge_find_again(goal, findings);
    double miss = result->missed_bounds + result->account.cells.overall.share;
    if (again != NULL) {
        miss += goal->finding.most > 0 ? again->most / goal->finding.most : 1;
    }
    return miss + findings_count(findings, FINDING_FAILURE) + findings_count(findings, FINDING_DOUBT);
}

static int do_run(void *context, uint64_t task, struct text *out) {
    const struct batch *batch = context;
    const struct cure_run *order = &batch->runs[task];
    struct scenario *scenario = cure_search_apply(batch->search, order->change, order->more, order->more_count);
    if (scenario == NULL) {
        return 0;
    }
    struct cure_result *result = memory_new(1, sizeof *result);
    const struct run_options options = {
        .is_one_of_many = true, .progress = is_small_enough, .progress_context = batch->search};
    scenario->seed = order->seed;
    trial_watch();
    struct run *run = account_execute(scenario, &options, &batch->search->goal.setting, &result->account);
    result->exists = !run->was_stopped;
    result->events = run->events;
    result->cut_off = aim_cut_off_columns(&batch->search->goal.setting, scenario);
    result->elections = retrial_leader_changes(run, scenario->workloads[0].target);
    result->trace_hash = run->trace_hash;
    result->missed_bounds = sum_missed_bounds(run);
    text_add_bytes(out, (const char *)result, sizeof *result);
    run_free(run);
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
