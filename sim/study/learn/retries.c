/* How callers repeat a call that failed. */
#include "sim/study/learn/learning.h"

#include <stdlib.h>

void retries_add(struct learned_retries *retries, const struct visit *visit) {
    if (!visit->is_retry) {
        return;
    }
    retries->most = visit->attempt > retries->most ? visit->attempt : retries->most;
    durations_add(&retries->pauses, visit->paused > 0 ? visit->paused : 0);
    if (visit->timeout > 0) {
        durations_add(&retries->timeouts, visit->timeout);
    }
}

void retries_sort(struct learned_retries *retries) {
    durations_sort(&retries->pauses);
    durations_sort(&retries->timeouts);
}

void retries_free(struct learned_retries *retries) {
    free(retries->pauses.items);
    free(retries->timeouts.items);
}
