#include "sim/study/baseline/baseline_judge.h"

#include "sim/statistics/statistics.h"

#include <math.h>

#define LAST_TEST_SHARE 0.75 /* of the error probability; the earlier tests share the rest */

/* Number of pairs in which the old and new value contradict the direction in which the metric moved. Equal values
 * count, too. */
static size_t count_misplaced(const struct baseline_values *old, const struct baseline_values *new, bool has_risen) {
    size_t misplaced = 0;
    for (size_t i = 0; i < old->count; i++) {
        for (size_t k = 0; k < new->count; k++) {
            misplaced += has_risen ? old->items[i] >= new->items[k] : old->items[i] <= new->items[k];
        }
    }
    return misplaced;
}

/* The number of new seeds needed for a verdict even if some values overlap. */
static size_t seeds_needed(size_t old, double luck) {
    const double room = 4;
    size_t seeds = old;
    if (old < BASELINE_MOST_SEEDS) { /* more than three times as many add little to what the old ones allow */
        seeds = 3 * old < BASELINE_MOST_SEEDS ? 3 * old : BASELINE_MOST_SEEDS;
    }
    while (seeds < BASELINE_MOST_SEEDS && statistics_rank_chance(old, seeds, 0) > luck / room) {
        seeds++;
    }
    return seeds;
}

bool baseline_can_judge(size_t seeds, double luck) {
    return seeds > 1 && statistics_rank_chance(seeds, seeds_needed(seeds, luck), 0) < luck * LAST_TEST_SHARE;
}

/* The next number of seeds, up to `needed`. */
static enum baseline_verdict ask_for_more(const struct baseline_values *new, size_t needed, size_t *wanted) {
    *wanted = 3 * new->seeds < needed ? 3 * new->seeds : needed;
    return BASELINE_UNKNOWN;
}

enum baseline_verdict baseline_judge(const struct baseline_values *old, const struct baseline_values *new, double limit,
                                     double luck, size_t *wanted) {
    if (old->count < 2) {
        return BASELINE_SAME;
    }
    if (new->count == 0) {
        const size_t needed = seeds_needed(old->count, luck);
        return old->count < old->seeds ? BASELINE_SAME
               : new->seeds < needed   ? ask_for_more(new, needed, wanted)
                                       : BASELINE_LOST;
    }
    double was = statistics_mean(old->items, old->count), is = statistics_mean(new->items, new->count);
    if (fabs(is - was) <= limit || new->count < 2) {
        return BASELINE_SAME;
    }
    const size_t needed = seeds_needed(old->count, luck);
    double chance = statistics_rank_chance(old->count, new->count, count_misplaced(old, new, is > was));
    /* Testing after every few seeds would eventually find a difference by chance. So the early tests, of which there
     * are at most five, share a quarter of `luck`. */
    if (new->seeds >= needed) {
        return chance < luck * LAST_TEST_SHARE ? BASELINE_MOVED : BASELINE_UNCLEAR;
    }
    if (chance < luck / 20) {
        return BASELINE_MOVED;
    }
    bool is_hopeless = chance > 1 / (2.0 * (double)new->count);
    return is_hopeless ? BASELINE_UNCLEAR : ask_for_more(new, needed, wanted);
}
