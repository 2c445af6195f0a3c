#include "sim/evaluate/evaluate.h"

#include "sim/analysis/analysis.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluation.h"
#include "sim/judge/judge.h"

#include <assert.h>
#include <stdlib.h>

const struct evaluation_plan evaluation_of_rows = {.skips_findings = true};

struct evaluation *evaluation_of(const struct run *run) {
    assert(run->planner != nullptr); /* the run comes from evaluation_begin */
    return (struct evaluation *)run->planner;
}

static void detach(struct run *run) {
    analysis_free(run->analysis);
    free(evaluation_of(run));
}

struct run *evaluation_begin(const struct scenario *scenario, const struct run_options *options,
                             const struct evaluation_plan *plan) {
    struct evaluation *evaluation = memory_new(1, sizeof *evaluation);
    evaluation->plan = plan != nullptr ? *plan : (struct evaluation_plan){};
    plan = &evaluation->plan;
    assert(!plan->measures_periods || (!plan->skips_findings && (options->keep & KEEP_ONLY_METRICS) == 0));
    struct run_options keeping = *options;
    keeping.keep |= !plan->skips_findings ? KEEP_LOGS : 0;
    struct run *run = evaluation->run = run_prepare(scenario, &keeping);
    planner_begin(evaluation);
    run->planner = &evaluation->planner;
    run->scenario = plan->later_scenario != nullptr ? plan->later_scenario : scenario;
    run->analysis = plan->skips_findings ? nullptr : analysis_begin(run, plan->setting, plan->measures_periods);
    run->scenario = scenario;
    run->result = arena_alloc(world_state(run->world), sizeof *run->result);
    run->detach = detach;
    return run;
}

void evaluation_judge_rows(struct run *run) {
    assert(run->result != nullptr);
    run_finish(run);
    judge_rows(run);
}

void evaluation_finish(struct run *run) {
    const struct evaluation_plan *plan = &evaluation_of(run)->plan;
    if (!run->result->has_rows) {
        evaluation_judge_rows(run);
    }
    if (!plan->skips_findings) {
        analysis_take_run(run->analysis);
        control_run_after(run);
        analysis_end(run->analysis);
        judge_rows_by_analysis(run);
    }
    if (plan->confirms_effects) {
        judge_gone_effects(run);
    }
    if (!plan->skips_findings) {
        judge_findings(run);
    }
}

struct run *evaluate(const struct scenario *scenario, const struct run_options *options,
                     const struct evaluation_plan *plan) {
    struct run *run = evaluation_begin(scenario, options, plan);
    if (run->analysis != nullptr && options->watch == nullptr) { /* an observer would see the control run too */
        control_run_on_the_way(run);
    }
    if (!run->was_stopped) {
        run_until(run, scenario->duration);
    }
    evaluation_finish(run);
    return run;
}
