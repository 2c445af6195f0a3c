#include "sim/judge/effects.h"

#include "sim/base/memory.h"
#include "sim/run/planner.h"

#include <stdlib.h>

bool effects_may_go(const struct scenario *scenario, const struct expectation *expectation) {
    return scenario->is_changed &&
           (expectation->is_violated || (expectation->is_effect && expectation->kind != EXPECT_CHECK));
}

/* An effect has also gone if nothing is left to measure, such as the time of elections. */
static bool lacks_samples(const struct run_expectation *row) {
    return row->expectation->kind == EXPECT_METRIC && !row->has_value;
}

struct run_expectation effects_let_go(const struct run *run, struct run_expectation row) {
    row.is_gone = effects_may_go(run->scenario, row.expectation) &&
                  (lacks_samples(&row) ? !run->was_stopped : row.verdict == VERDICT_VIOLATED);
    row.verdict = row.is_gone ? VERDICT_HOLDS : row.verdict;
    return row;
}

/* A change may have altered the expectation's bounds, so it is recognised by its place in the file. */
static bool shows_effect(const struct run_result *unchanged, const struct expectation *effect) {
    for (uint32_t i = 0; i < unchanged->expectation_count; i++) {
        const struct expectation *own = unchanged->expectations[i].expectation;
        if (own->line == effect->line && own->column == effect->column && own->is_violated == effect->is_violated) {
            return unchanged->expectations[i].verdict == VERDICT_HOLDS;
        }
    }
    return false;
}

/* The answer has a bool for each row of the changed run. */
static void read_effects(const struct run *unchanged, const struct rerun *rerun, void *answer) {
    const struct run_result *changed = rerun->context;
    bool *is_shown = answer;
    for (uint32_t i = 0; i < changed->expectation_count; i++) {
        is_shown[i] = shows_effect(unchanged->result, changed->expectations[i].expectation);
    }
}

/* Where the unchanged scenario lacks the effect too, or is not valid, the expectation fails after all. */
static struct run_expectation confirm(struct run_expectation row, enum rerun_end end, bool is_shown) {
    if (!row.is_gone || is_shown) {
        return row;
    }
    row.is_gone = false;
    if (end != RERUN_RAN && end != RERUN_IMPOSSIBLE) {
        return row_inconclusive(row, (struct reason){.code = end == RERUN_INTERRUPTED ? REASON_EFFECT_INTERRUPTED
                                                                                      : REASON_EFFECT_UNCONFIRMED});
    }
    return lacks_samples(&row) ? row_inconclusive(row, row.reason) : row_violated(row, row.reason);
}

void effects_confirm(struct run *run) {
    struct run_result *result = run->result;
    bool has_gone = false;
    for (uint32_t i = 0; i < result->expectation_count; i++) {
        has_gone |= result->expectations[i].is_gone;
    }
    if (!has_gone) {
        return;
    }
    bool *is_shown = memory_new(result->expectation_count, sizeof *is_shown);
    const enum rerun_end end =
        run_again(run, &(struct rerun){RERUN_UNCHANGED, .read = read_effects, .context = result}, is_shown);
    for (uint32_t i = 0; i < result->expectation_count; i++) {
        result->expectations[i] = confirm(result->expectations[i], end, is_shown[i]);
    }
    free(is_shown);
}
