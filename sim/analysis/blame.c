#include "sim/analysis/blame.h"

/* A suspect is to blame if a fifth of the symptom goes with it. Less may be chance, because a change shifts all later
 * random numbers. */
static constexpr double most_remaining = 0.8;
static constexpr uint64_t most_other_seeds = 3;

/* A rare failure also vanishes by luck when anything changes. So a second seed has to show it, and to lose it. */
enum blame blame_test(const struct run *run, struct rerun without, double amount, double *remaining) {
    if (amount <= 0 || run_again(run, &without, remaining) != RERUN_RAN) {
        return BLAME_UNPROVEN;
    }
    if (*remaining >= most_remaining * amount) {
        return BLAME_INNOCENT;
    }
    struct rerun with = without;
    with.change = RERUN_AS_IT_IS;
    for (uint64_t later = 1; later <= most_other_seeds; later++) {
        double with_suspect = 0, without_suspect = 0;
        with.later_seed = without.later_seed = later;
        if (run_again(run, &with, &with_suspect) != RERUN_RAN) {
            return BLAME_UNPROVEN;
        }
        if (with_suspect > 0) {
            const bool is_weaker = run_again(run, &without, &without_suspect) == RERUN_RAN &&
                                   without_suspect < most_remaining * with_suspect;
            return is_weaker ? BLAME_GUILTY : BLAME_UNPROVEN;
        }
    }
    return BLAME_UNPROVEN;
}
