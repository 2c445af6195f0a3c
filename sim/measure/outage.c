/* One pass over invocations and completions in order of time. */
#include "sim/measure/outage.h"

#include "sim/base/memory.h"

#include <stdlib.h>

struct samples outages_completions(const struct evidence *evidence) {
    struct samples completions = {0};
    for (uint32_t i = 0; i < evidence->history->count; i++) {
        if (evidence->history->operations[i].completed != SIM_NEVER) {
            samples_add(&completions, evidence, evidence->history->operations[i].completed, i);
        }
    }
    samples_sort(&completions);
    return completions;
}

struct outage_walk outage_walk_make(const struct filter *filter, const struct samples *completions,
                                    sim_time outage_after) {
    const struct history *history = filter->evidence->history;
    struct interval always = {INT64_MIN, INT64_MAX};
    struct window whole = {NULL, &always, 1};
    struct filter anytime = *filter;
    anytime.window = &whole;
    struct outage_walk walk = {
        .invoked = memory_new(history->count, sizeof *walk.invoked),
        .completed = memory_new(completions->count, sizeof *walk.completed),
        .is_ok = memory_new(completions->count, sizeof *walk.is_ok),
        .outage_after = outage_after,
    };
    for (uint32_t i = 0; i < history->count; i++) {
        if (filter_matches_operation(&anytime, i)) {
            walk.invoked[walk.invoked_count++] = history->operations[i].invoked;
        }
    }
    for (uint32_t i = 0; i < completions->count; i++) {
        const struct sample *completion = &completions->items[i];
        if (samples_is_chosen(completion, &anytime)) {
            walk.completed[walk.completed_count] = completion->value;
            walk.is_ok[walk.completed_count++] = history->operations[completion->operation].outcome == OUTCOME_OK;
        }
    }
    return walk;
}

void outage_walk_free(struct outage_walk *walk) {
    free(walk->invoked);
    free(walk->completed);
    free(walk->is_ok);
}

/* Moves on to time `at`. Returns the next time at which a client is waiting: `at` if an operation is open, else the
 * next invocation; SIM_NEVER if there is none. */
static sim_time first_waiting(struct outage_walk *walk, sim_time at) {
    while (walk->begun < walk->invoked_count && walk->invoked[walk->begun] <= at) {
        walk->begun++;
    }
    while (walk->ended < walk->completed_count && walk->completed[walk->ended] <= at) {
        walk->ended++;
    }
    if (walk->begun > walk->ended) {
        return at;
    }
    return walk->begun < walk->invoked_count ? walk->invoked[walk->begun] : SIM_NEVER;
}

/* Checks for an outage between two successes, or between a success and either end of the interval. */
static void judge_gap(const struct outage_walk *walk, sim_time from, sim_time until, sim_time waiting,
                      bool after_success, struct outages *outages) {
    if (waiting >= until || until - waiting < walk->outage_after) {
        return;
    }
    bool was_idle = !after_success || waiting - from >= walk->outage_after;
    sim_time length = until - (was_idle ? waiting : from);
    outages->count++;
    outages->total += length;
    outages->longest = length > outages->longest ? length : outages->longest;
}

/* The time until which a client was waiting: `until`, or the last reply before it if no operation was invoked after
 * that reply. */
static sim_time last_waiting(const struct outage_walk *walk, sim_time until) {
    uint32_t begun = walk->begun, ended = walk->ended;
    while (begun < walk->invoked_count && walk->invoked[begun] < until) {
        begun++;
    }
    while (ended < walk->completed_count && walk->completed[ended] < until) {
        ended++;
    }
    return begun > ended || ended == 0 ? until : walk->completed[ended - 1];
}

/* Whether clients invoke operations after the last success. If not, the load is over, and a few old operations that are
 * still retried do not make an outage. */
static bool has_new_requests(const struct outage_walk *walk, sim_time since, sim_time until) {
    return (walk->begun > 0 && walk->invoked[walk->begun - 1] >= since) ||
           (walk->begun < walk->invoked_count && walk->invoked[walk->begun] < until);
}

static bool walk_interval(struct outage_walk *walk, struct interval interval, struct outages *outages) {
    sim_time from = interval.from;
    sim_time waiting = first_waiting(walk, from);
    bool was_asked = waiting < interval.until, after_success = false;
    for (uint32_t i = walk->ended; i < walk->completed_count && walk->completed[i] < interval.until; i++) {
        if (!walk->is_ok[i]) {
            continue;
        }
        judge_gap(walk, from, walk->completed[i], waiting, after_success, outages);
        from = walk->completed[i];
        waiting = first_waiting(walk, from);
        after_success = true;
    }
    if (!after_success || has_new_requests(walk, from, interval.until)) {
        judge_gap(walk, from, last_waiting(walk, interval.until), waiting, after_success, outages);
    }
    return was_asked;
}

bool outages_measure(struct outage_walk *walk, const struct window *window, struct outages *outages) {
    bool was_asked = false;
    *outages = (struct outages){0};
    walk->begun = walk->ended = 0;
    for (uint32_t i = 0; i < window->count; i++) {
        was_asked = walk_interval(walk, window->intervals[i], outages) || was_asked;
    }
    return was_asked;
}
