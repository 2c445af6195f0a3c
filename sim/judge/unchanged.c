#include "sim/judge/unchanged.h"

#include <stdio.h>

bool unchanged_confirm_effects(struct run *run) {
    if (!run_has_gone_effect(run)) {
        return true;
    }
    const struct run_options options = {.is_lean = true,
                                        .skips_claims = true,
                                        .tie_salt = run->options.tie_salt,
                                        .progress = run->options.progress,
                                        .progress_context = run->options.progress_context};
    struct scenario *scenario = scenario_unchanged(run->scenario, &run->scenario->seed);
    struct run *unchanged = scenario != NULL ? run_execute(scenario, &options) : NULL;
    const bool was_stopped = unchanged != NULL && unchanged->was_stopped;
    if (was_stopped) {
        unchanged_doubt_effects(run);
    } else {
        run_confirm_gone_effects(run, unchanged);
    }
    run_free(unchanged);
    scenario_free(scenario);
    return !was_stopped;
}

void unchanged_doubt_effects(struct run *run) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        struct run_expectation *judged = &run->expectations[i];
        if (!judged->is_gone) {
            continue;
        }
        judged->is_gone = false;
        judged->verdict = VERDICT_INCONCLUSIVE;
        snprintf(judged->detail, sizeof judged->detail, "this run lacks the effect, and the unchanged one did not run");
        if (run->verdict == VERDICT_HOLDS) {
            run->verdict = VERDICT_INCONCLUSIVE;
        }
    }
}
