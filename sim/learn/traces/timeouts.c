/* Timeouts in the traces of other systems. Their spans only say that a call failed. It timed out if the called service
 * took longer than its caller waited; or if several calls failed after the same time, and hardly any successful call
 * took that long. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/visits.h"

#include <stdlib.h>

enum { LEAST_EQUAL = 3, SUCCESSES_PER_SLOW_ONE = 20, TOLERANCE_PARTS = 20 };

static sim_time time_of_call(const struct visit *visit) {
    return visit->returned - visit->called;
}

static bool is_about(sim_time time, sim_time timeout) {
    return llabs(time - timeout) <= timeout / TOLERANCE_PARTS;
}

/* People set timeouts to whole milliseconds with at most three digits, and a caller notices its timeout a little late.
 */
static sim_time round_down(sim_time time) {
    sim_time unit = time < 10 * SIM_MILLISECOND ? 1 : SIM_MILLISECOND;
    while (time / unit >= 1000) {
        unit *= 10;
    }
    return time / unit * unit;
}

/* Returns the timeout of `calls`, which go from one service to another, or 0 if they show none. Other errors come
 * sooner, and a few calls notice their timeout late. So this takes the longest duration that enough failures share. */
static sim_time find_timeout(const struct visits *visits, const struct sort_entry *calls, uint32_t count) {
    sim_time *failures = memory_new(count, sizeof *failures), timeout = 0;
    uint32_t failed = 0, slow = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct visit *visit = &visits->items[calls[i].what];
        if (visit->has_failed) {
            failures[failed++] = time_of_call(visit);
        }
    }
    sort_integers(failures, failed);
    for (uint32_t end = failed; end >= LEAST_EQUAL && timeout == 0; end--) {
        timeout = is_about(failures[end - 1], failures[end - LEAST_EQUAL]) ? failures[end - LEAST_EQUAL] : 0;
    }
    free(failures);
    for (uint32_t i = 0; i < count; i++) {
        const struct visit *visit = &visits->items[calls[i].what];
        slow += !visit->has_failed && (time_of_call(visit) > timeout || is_about(time_of_call(visit), timeout));
    }
    return (uint64_t)slow * SUCCESSES_PER_SLOW_ONE < count - failed ? timeout : 0;
}

/* A call that fails because a call further down timed out takes about as long, but it got a reply. */
static void mark_timeouts(struct visits *visits, const struct sort_entry *calls, uint32_t count) {
    sim_time timeout = find_timeout(visits, calls, count);
    for (uint32_t i = 0; i < count; i++) {
        struct visit *visit = &visits->items[calls[i].what];
        bool is_outlasted = visit->until - visit->from > time_of_call(visit);
        bool has_ended = !visit->is_unseen && visit->until < visit->returned;
        if (visit->has_failed &&
            (is_outlasted || (!has_ended && timeout > 0 && is_about(time_of_call(visit), timeout)))) {
            visit->returned = visit->called + round_down(time_of_call(visit));
            visit->is_unanswered = visit->is_repeated = true;
            visit->is_error = visits->items[visit->caller].is_error = false;
        }
    }
}

void visits_find_timeouts(struct visits *visits) {
    struct sort_entry *order = memory_new(visits->count, sizeof *order),
                      *spare = memory_new(visits->count, sizeof *spare);
    uint32_t count = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (!visit->is_exact && visit->caller != NO_VISIT) {
            order[count++] = (struct sort_entry){
                .key = (uint64_t)visits->items[visit->caller].service << 32 | visit->service, .what = i};
        }
    }
    sort_entries(order, spare, count);
    for (uint32_t from = 0, until; from < count; from = until) {
        for (until = from; until < count && order[until].key == order[from].key; until++) {
        }
        mark_timeouts(visits, order + from, until - from);
    }
    free(order);
    free(spare);
}
