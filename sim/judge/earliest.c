#include "sim/judge/earliest.h"

#include "sim/base/memory.h"
#include "sim/load/judged.h"

#include <assert.h>
#include <stdlib.h>

/* The verdict is known already, so a better example gets a small budget. */
enum { LEAST_STEPS = 200000, STEPS_PER_OPERATION = 20 };

/* The history as it was just before this time. `before` has room for all of `whole`. */
static void cut_history(const struct history *whole, sim_time at, struct history *before) {
    for (before->count = 0; before->count < whole->count && whole->operations[before->count].invoked < at;
         before->count++) {
        struct operation *it = &before->operations[before->count];
        *it = whole->operations[before->count];
        if (it->completed >= at) {
            it->completed = SIM_NEVER;
            it->outcome = OUTCOME_INFO;
        }
    }
}

struct check_result earliest_example(const struct run *run, const struct run_check *check) {
    assert(check->result.verdict == VERDICT_VIOLATED);
    const struct history *whole = load_checker_history(run->load);
    const uint64_t steps = LEAST_STEPS + (uint64_t)STEPS_PER_OPERATION * load_count(run->load);
    const struct linear_options options = {.max_steps =
                                               run->options.linear_steps != 0 ? run->options.linear_steps : steps};
    struct history before = {.operations = memory_new(whole->count, sizeof *before.operations)};
    struct check_result earliest = check->result;
    for (;;) {
        cut_history(whole, earliest.at, &before);
        const struct check_result found = linear_check(&before, check->workload, &options, NULL);
        if (found.verdict != VERDICT_VIOLATED || found.at < 0 || found.at >= earliest.at) {
            break;
        }
        earliest = found;
    }
    free(before.operations);
    earliest.looked_at = check->result.looked_at;
    earliest.harmless = check->result.harmless;
    return earliest;
}
