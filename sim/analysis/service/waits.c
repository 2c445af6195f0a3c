#include "sim/analysis/service/waits.h"

#include "sim/base/memory.h"
#include "sim/measure/quantile.h"

#include <assert.h>
#include <stdlib.h>

static void mark_stalled(const struct request_list *whole, const struct intervals *faults) {
    for (uint32_t i = 0; i < whole->count; i++) {
        whole->items[i].has_waited = whole->items[i].is_stalled && whole->items[i].is_open;
    }
    for (uint32_t i = 0; i < faults->count; i++) {
        const struct request_list list = request_list_around(whole, faults->items[i]);
        for (struct noted_request *it = list.items; it < list.items + list.count; it++) {
            it->has_waited |= it->is_stalled && it->completed > faults->items[i].from;
        }
    }
}

/* A few clients of a closed load can be blocked for long, while the others leave no gap between successes. */
static void mark_blocked(const struct request_list *whole, struct interval fault) {
    const struct request_list list = request_list_around(whole, fault);
    for (struct noted_request *it = list.items; it < list.items + list.count; it++) {
        const bool is_blocked = it->is_closed && it->has_timed_out && !it->is_like_control && !it->has_failed;
        it->has_waited |= is_blocked && it->completed > fault.from;
    }
}

/* A quantile of the times of the requests served in the second half of the cut, and so after a failover; 0: none is. */
static sim_time find_usual_time(const struct request_list *list, struct interval cut, uint32_t permille) {
    const sim_time middle = cut.from + (cut.until - cut.from) / 2;
    int64_t *times = memory_new(list->count, sizeof *times);
    uint32_t count = 0;
    for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
        if (it->invoked >= middle && it->completed < cut.until && !it->has_failed) {
            times[count++] = it->completed - it->invoked;
        }
    }
    const sim_time usual = count > 0 ? quantile_of(times, count, permille) : 0;
    free(times);
    return usual;
}

static void hold_judged(const struct request_list *judged, const struct noted_request *read) {
    const struct request_list list = request_list_around(judged, (struct interval){read->invoked, read->invoked + 1});
    for (uint32_t i = list.count; i > 0 && list.items[i - 1].invoked == read->invoked; i--) {
        list.items[i - 1].has_waited |= list.items[i - 1].completed == read->completed;
    }
}

/* Some requests are in flight at any moment, and a detour can make them late. So a request has waited for the heal only
 * if its cell has stopped, or if it times out and is clearly slower than most that are served. A closed client
 * spends most of its time in its slowest requests, so there it must be slower than all. `judged` may be NULL. */
static void mark_held(const struct request_list *whole, const struct request_list *judged, const struct stops *stops,
                      struct interval cut) {
    assert(cut.from < cut.until);
    const struct request_list list = request_list_around(whole, cut);
    const bool has_stopped = stops_find_lasting(stops, cut) != NULL;
    const sim_time median = find_usual_time(&list, cut, 500), slowest = find_usual_time(&list, cut, 1000);
    for (struct noted_request *it = list.items; it < list.items + list.count; it++) {
        if (it->completed < cut.until || it->has_failed || it->has_waited) {
            continue;
        }
        const double limit = CLEARLY_SLOWER * (double)(it->is_closed ? slowest : median);
        const bool is_slow =
            it->has_timed_out && request_is_overdue(it) && (double)(it->completed - it->invoked) > limit;
        it->has_waited = has_stopped || is_slow;
        it->is_held = it->has_waited && (double)(it->completed - it->invoked) < OUTAGE_S * 1e9;
        if (it->has_waited && judged != NULL) {
            hold_judged(judged, it);
        }
    }
}

void waits_mark(struct run_requests *requests, const struct run_stops *stops, const struct intervals *faults,
                const struct intervals *cuts) {
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        mark_stalled(&requests->judged[region], faults);
        for (int access = 0; access < ACCESS_COUNT; access++) {
            const struct request_list *list = &requests->of[region][access];
            const struct request_list *judged = access == ACCESS_READ ? &requests->judged[region] : NULL;
            mark_stalled(list, faults);
            for (uint32_t i = 0; i < cuts->count && list->count > 0; i++) {
                mark_held(list, judged, &stops->of_cell[region][access], cuts->items[i]);
            }
            for (uint32_t i = 0; i < faults->count; i++) {
                mark_blocked(list, faults->items[i]);
            }
        }
    }
}
