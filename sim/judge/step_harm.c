#include "sim/judge/step_harm.h"

#include "sim/check/checks.h"

bool step_harm_is_step(const struct run_check *check) {
    return check_is_of_steps(check_find(check->name));
}

bool step_harm_is_expected(const struct run *run, const struct run_check *check) {
    return step_harm_is_step(check) && scenario_expects_violation(run->scenario);
}

static const struct run_check *first_harm(const struct run *run, sim_time since) {
    const struct run_check *first = NULL;
    for (const struct run_check *it = run->checks; it < run->checks + run->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && it->result.at >= since && !step_harm_is_step(it) &&
            (first == NULL || it->result.at < first->result.at)) {
            first = it;
        }
    }
    return first;
}

void step_harm_tell(struct run *run) {
    for (struct run_check *step = run->checks; step < run->checks + run->check_count; step++) {
        if (step->result.verdict != VERDICT_VIOLATED || !step_harm_is_step(step)) {
            continue;
        }
        const struct run_check *harm = first_harm(run, step->result.at);
        char at[VERDICT_TIME_BYTES];
        if (harm != NULL) {
            verdict_add(&step->result, "\nHarm follows: %s is violated at %s.", harm->name,
                        verdict_time(at, harm->result.at));
        } else {
            verdict_add(&step->result, "\nNo other check fails after it in this run.");
        }
    }
}
