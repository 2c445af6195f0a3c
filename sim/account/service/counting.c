#include "sim/account/service/counting.h"

#include "sim/base/memory.h"
#include "sim/measure/quantile.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { ENOUGH_VALUES = 5 }; /* reads that found a value; with fewer, reads of empty keys count too */

enum { MOST_LISTS = CHOICE_MOST_REGIONS * ACCESS_COUNT };

static double seconds(sim_time time) {
    return (double)time / 1e9;
}

static bool is_within(struct interval time, sim_time at) {
    return at >= time.from && at < time.until;
}

/* It began in the period, or was in flight at its start, or began while the design recovered. */
static bool is_blamed(const struct noted_request *request, const struct period_times *times) {
    return is_within(times->blamed, request->invoked) && request->completed >= times->during.from;
}

/* Whether the fault stops these requests until it ends: none of its second half is served, and not just by chance. */
static bool is_stopped(const struct request_list *list, const struct period_times *times, double normal_p99_s) {
    const sim_time half = (times->during.until - times->during.from) / 2;
    bool has_evidence = false;
    for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
        if (!is_within(times->during, it->invoked)) {
            continue;
        }
        const bool is_in_time = !it->has_failed && it->completed <= times->during.until;
        if (is_in_time && it->completed >= times->during.from + half) {
            return false;
        }
        const double wait_s = seconds(it->completed - it->invoked);
        const bool is_early = it->invoked < times->during.from + half && wait_s > seconds(SHORTEST_PERIOD) / 2;
        const bool waits_long = !(wait_s <= 2 * normal_p99_s) && (it->has_timed_out || is_early);
        has_evidence = has_evidence || it->has_failed || (!is_in_time && waits_long);
    }
    return has_evidence;
}

static bool has_waited(const struct noted_request *request, const struct period_times *times, bool is_stopped) {
    return !request->has_failed && is_stopped && request->completed > times->during.until;
}

static double client_seconds(const struct noted_request *request, struct interval time) {
    const sim_time end = request->completed + request->think;
    const sim_time from = request->invoked > time.from ? request->invoked : time.from;
    const sim_time until = end < time.until ? end : time.until;
    return until > from ? seconds(until - from) : 0;
}

static void count_open(const struct noted_request *request, const struct period_times *times, bool is_stopped,
                       struct cell *cell) {
    if (request->has_failed ? is_blamed(request, times) : is_within(times->during, request->invoked)) {
        const bool waits = has_waited(request, times, is_stopped);
        cell->asked += request->weight;
        cell->failed += request->has_failed || waits ? request->weight : 0;
        cell->waited += waits ? request->weight : 0;
    }
}

static bool has_blocked(const struct noted_request *request, const struct period_times *times, bool is_stopped) {
    return !request->has_failed && times->is_fault &&
           (request->has_timed_out || has_waited(request, times, is_stopped));
}

static void count_closed(const struct noted_request *request, const struct period_times *times, bool is_stopped,
                         struct cell *cell) {
    const bool waits = has_blocked(request, times, is_stopped);
    const struct interval time = {times->during.from, request->has_failed ? times->blamed.until : times->during.until};
    const double time_s = request->weight * client_seconds(request, time);
    cell->asked += time_s;
    cell->failed += request->has_failed || waits ? time_s : 0;
    cell->waited += waits ? time_s : 0;
}

static void measure_times(const struct request_list *list, const struct period_times *times, bool is_stopped,
                          struct cell *cell) {
    int64_t *values = memory_new(list->count, sizeof *values);
    uint32_t count = 0;
    for (int takes_empty = 0; takes_empty < 2 && count < ENOUGH_VALUES; takes_empty++) {
        for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
            if (it->is_empty == takes_empty && it->weight > 0 && !it->has_failed &&
                is_within(times->during, it->invoked) && !has_waited(it, times, is_stopped)) {
                values[count++] = it->completed - it->invoked;
            }
        }
    }
    cell->median_s = count > 0 ? seconds(quantile_of(values, count, 500)) : (double)NAN;
    cell->p99_s = count > 0 ? seconds(values[quantile_rank(count, 990) - 1]) : (double)NAN;
    free(values);
}

static void count_stale(const struct request_list *list, const struct period_times *times,
                        struct period_cells *period) {
    for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
        if (it->is_stale ? is_blamed(it, times) : is_within(times->during, it->invoked)) {
            period->stale.reads += it->count;
            period->stale.stale += it->is_stale;
            period->oldest_s = fmax(period->oldest_s, seconds(it->age));
        }
    }
}

static void count_region(const struct request_list *lists, const bool *are_stopped, const struct period_times *times,
                         struct cell *cells) {
    for (int access = 0; access < ACCESS_COUNT; access++) {
        const struct request_list *list = &lists[access];
        for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
            if (!it->is_closed) {
                count_open(it, times, are_stopped[access], &cells[access]);
            }
            for (int each = 0; each < ACCESS_COUNT && it->is_closed; each++) {
                if (lists[each].count > 0) {
                    count_closed(it, times, are_stopped[access], &cells[each]);
                }
            }
        }
        measure_times(list, times, are_stopped[access], &cells[access]);
    }
}

void counting_note_waits(struct run_requests *requests, const struct period_times *times) {
    assert(times->is_fault);
    for (uint32_t i = 0; i < MOST_LISTS; i++) {
        const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        const struct request_list *list = &requests->of[region][access];
        const bool stops = is_stopped(list, times, times->normal->cells[region][access].p99_s);
        for (struct noted_request *it = list->items; it < list->items + list->count; it++) {
            if (it->is_closed) {
                it->has_waited |= has_blocked(it, times, stops) && client_seconds(it, times->during) > 0;
            } else {
                it->has_waited |= has_waited(it, times, stops) && is_within(times->during, it->invoked);
            }
        }
    }
}

/* ---- The pause ---- */

/* Call it for each request, from the last to the first. `gap` is the time from the end of the failures so far until
 * the next request that does not fail, or else until `until` if a request comes after that. */
static sim_time idle_time_after(const struct noted_request *request, sim_time until, struct interval *gap) {
    if (!request->has_failed || request->invoked >= until) {
        *gap = (struct interval){0, request->invoked < until ? request->invoked : until};
        return 0;
    }
    if (request->completed > gap->from) {
        gap->from = request->completed;
    }
    return gap->until > gap->from ? gap->until - gap->from : 0;
}

/* The time from a request's start until it, or a later one of these lists, succeeds. The system may have been
 * back since the last failure, so the idle time from there to the next request is left out. The lists are merged from
 * their ends. */
static struct outage longest_wait(const struct request_list *const *all, uint32_t count, struct interval during) {
    uint32_t left[MOST_LISTS] = {0}, used = 0;
    const struct request_list *lists[MOST_LISTS] = {NULL};
    sim_time next_success = SIM_NEVER, last_end = 0;
    struct interval gap = {0};
    struct outage longest = {0};
    assert(count <= MOST_LISTS);
    for (uint32_t i = 0; i < count; i++) {
        if (all[i]->count > 0) {
            lists[used] = all[i];
            left[used++] = all[i]->count;
        }
    }
    for (;;) {
        const struct noted_request *last = NULL;
        uint32_t owner = 0;
        for (uint32_t i = 0; i < used; i++) {
            if (left[i] > 0 && (last == NULL || lists[i]->items[left[i] - 1].invoked > last->invoked)) {
                last = &lists[i]->items[left[i] - 1];
                owner = i;
            }
        }
        if (last == NULL) {
            return longest;
        }
        left[owner]--;
        if (last->completed <= during.from) {
            continue;
        }
        if (!last->has_failed && last->completed < during.until && last->completed < next_success) {
            next_success = last->completed;
        }
        last_end = last->completed > last_end ? last->completed : last_end;
        /* Without a success, nothing is known about the time after the clients have stopped. */
        const bool is_open = next_success == SIM_NEVER;
        const sim_time known_until = last_end < during.until ? last_end : during.until;
        const sim_time from = last->invoked > during.from ? last->invoked : during.from;
        const sim_time idle = idle_time_after(last, during.until, &gap);
        const double wait_s = seconds((is_open ? known_until : next_success) - from - idle);
        if (wait_s > longest.length_s) {
            longest = (struct outage){.length_s = wait_s, .from_s = seconds(from), .is_open = is_open};
        }
    }
}

static bool is_served(const struct period_cells *period, uint32_t region, size_t access) {
    const struct cell *cell = &period->cells[region][access];
    return cell->asked > 0 && cell_failed_share(cell) < NOT_SERVED_SHARE;
}

/* While some regions or kinds of request are served, the failures of the others begin no outage. If they did, any gap
 * between two requests that are served would be one. */
void counting_find_outages(const struct run_requests *requests, struct interval time, struct period_cells *period) {
    const struct request_list *lists[MOST_LISTS] = {NULL}, *served[MOST_LISTS] = {NULL};
    uint32_t count = 0, served_count = 0;
    for (size_t access = 0; access < ACCESS_COUNT; access++) {
        const uint32_t first = count;
        bool serves_any = false;
        for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
            serves_any |= is_served(period, region, access);
        }
        for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
            if (!serves_any || is_served(period, region, access)) {
                lists[count++] = &requests->of[region][access];
            }
            if (is_served(period, region, access)) {
                served[served_count++] = &requests->of[region][access];
            }
        }
        period->outages[access] = longest_wait(&lists[first], count - first, time);
    }
    period->outages[OUTAGE_OF_ALL] =
        served_count > 0 ? longest_wait(served, served_count, time) : longest_wait(lists, count, time);
}

/* Slow requests are no pause, so it must be well above what these requests usually take. A success in any region ends
 * a pause, so the fastest region counts. */
static bool is_pause(const struct period_cells *period) {
    double usual_s = 0;
    for (int access = 0; access < ACCESS_COUNT; access++) {
        double least_s = (double)NAN;
        for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
            least_s = fmin(least_s, period->cells[region][access].median_s);
        }
        usual_s = fmax(usual_s, least_s);
    }
    return period->pause_s > 3 * usual_s;
}

void counting_fill(const struct run_requests *requests, const struct period_times *times, struct period_cells *period) {
    const struct request_list *served[ACCESS_COUNT][CHOICE_MOST_REGIONS];
    uint32_t served_count[ACCESS_COUNT] = {0};
    assert(times->blamed.from <= times->during.from && times->during.until <= times->blamed.until);
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        const struct request_list *lists = requests->of[region];
        bool are_stopped[ACCESS_COUNT];
        for (int access = 0; access < ACCESS_COUNT; access++) {
            are_stopped[access] =
                times->is_fault && is_stopped(&lists[access], times, times->normal->cells[region][access].p99_s);
        }
        count_region(lists, are_stopped, times, period->cells[region]);
        count_stale(&requests->judged[region], times, period);
        for (int access = 0; access < ACCESS_COUNT; access++) {
            if (!are_stopped[access] && !isnan(period->cells[region][access].median_s)) {
                served[access][served_count[access]++] = &lists[access];
            }
        }
    }
    for (int access = 0; access < ACCESS_COUNT && times->is_fault; access++) {
        period->pause_s =
            fmax(period->pause_s, longest_wait(served[access], served_count[access], times->during).length_s);
    }
    if (!is_pause(period)) {
        period->pause_s = 0;
    }
    struct cell others = {0};
    for (uint32_t i = 0; i < requests->others.count; i++) {
        count_open(&requests->others.items[i], times, false, &others);
    }
    period->others_asked = others.asked;
    period->others_failed = others.failed;
}
