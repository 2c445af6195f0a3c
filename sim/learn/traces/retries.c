/* How callers repeat a call that failed. */
#include "sim/base/maths.h"
#include "sim/base/memory.h"
#include "sim/learn/traces/learning.h"

#include <stdlib.h>

enum { LEAST_PAUSES = 20, FIRST_RETRIES = 4 };

void retries_add(struct learned_retries *retries, const struct visit *visit) {
    if (!visit->is_retry) {
        return;
    }
    retries->most = visit->attempt > retries->most ? visit->attempt : retries->most;
    retries->numbers = memory_grow(retries->numbers, retries->pauses.count, sizeof *retries->numbers);
    retries->numbers[retries->pauses.count] = visit->attempt;
    durations_add(&retries->pauses, visit->paused > 0 ? visit->paused : 0);
    if (visit->timeout > 0) {
        durations_add(&retries->timeouts, visit->timeout);
    }
}

/* Only the first retries count: a deadline cuts off the long pauses of later ones. */
static double find_multiplier(const struct learned_retries *retries) {
    double sums[FIRST_RETRIES + 1] = {0};
    uint32_t counts[FIRST_RETRIES + 1] = {0}, last = 1;
    for (uint32_t i = 0; i < retries->pauses.count; i++) {
        if (retries->numbers[i] <= FIRST_RETRIES) {
            sums[retries->numbers[i]] += (double)retries->pauses.items[i];
            counts[retries->numbers[i]]++;
        }
    }
    while (last < FIRST_RETRIES && counts[last + 1] >= LEAST_PAUSES) {
        last++;
    }
    if (last == 1 || counts[1] < LEAST_PAUSES || sums[1] == 0) {
        return 1;
    }
    double multiplier = maths_pow(sums[last] / counts[last] / (sums[1] / counts[1]), 1.0 / (last - 1));
    return multiplier < 1.2 ? 1 : multiplier > 1000 ? 1000 : (double)(int)(10 * multiplier + 0.5) / 10;
}

void retries_finish(struct learned_retries *retries) {
    struct durations *pauses = &retries->pauses;
    retries->multiplier = find_multiplier(retries);
    if (retries->multiplier > 1) {
        uint32_t kept = 0;
        for (uint32_t i = 0; i < pauses->count; i++) {
            if (retries->numbers[i] <= FIRST_RETRIES) {
                double factor = maths_pow(retries->multiplier, retries->numbers[i] - 1);
                pauses->items[kept++] = (sim_time)((double)pauses->items[i] / factor);
            }
        }
        pauses->count = kept;
    }
    durations_sort(&retries->pauses);
    durations_sort(&retries->timeouts);
}

void retries_free(struct learned_retries *retries) {
    free(retries->numbers);
    free(retries->pauses.items);
    free(retries->timeouts.items);
}
