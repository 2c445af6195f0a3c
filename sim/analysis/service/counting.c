#include "sim/analysis/service/counting.h"

#include "sim/base/memory.h"
#include "sim/measure/quantile.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

static double seconds(sim_time time) {
    return (double)time / 1e9;
}

static bool is_within(struct interval time, sim_time at) {
    return at >= time.from && at < time.until;
}

static bool is_blamed(const struct noted_request *request, const struct period_times *times) {
    if (request->is_like_control && !request->has_waited) {
        return false;
    }
    if (times->next > 0 && request->invoked >= times->during.until && request->completed >= times->next) {
        return false;
    }
    return is_within(times->blamed, request->invoked) && request->completed >= times->during.from;
}

/* What the request counts for in this time. */
static double amount_in(const struct noted_request *request, struct interval time) {
    if (!request->is_closed) {
        return is_within(time, request->invoked) ? request->weight : 0;
    }
    const sim_time end = request->completed + request->think;
    const sim_time from = request->invoked > time.from ? request->invoked : time.from;
    const sim_time until = end < time.until ? end : time.until;
    return until > from ? request->weight * seconds(until - from) : 0;
}

static void count_request(const struct noted_request *request, const struct period_times *times, struct cell *cell) {
    const struct interval during = times->during;
    const bool fails = request->has_failed || request->has_waited;
    const double settled =
        amount_in(request, (struct interval){during.from + (during.until - during.from) / 2, during.until});
    double amount = amount_in(request, during);
    if (request->is_closed && request->has_failed && !request->is_like_control) {
        amount = amount_in(request, (struct interval){during.from, times->blamed.until});
    } else if (!request->is_closed && fails && is_blamed(request, times)) {
        amount = request->weight;
    }
    cell->asked += amount;
    cell->settled_asked += settled;
    if (request->due == SIM_NEVER) {
        cell->failed_in_control += amount;
    }
    if (fails) {
        cell->failed += amount;
        cell->settled_failed += request->is_held ? 0 : settled;
        cell->held += request->is_held ? amount : 0;
        cell->waited += request->has_failed ? 0 : amount;
        cell->in_outage += request->is_in_outage ? amount : 0;
    }
}

static void count_unserved(const struct noted_request *request, const struct period_times *times, struct cell *cell) {
    const bool belongs = is_within(times->during, request->invoked) || is_blamed(request, times);
    if (belongs && (request->has_failed || request->has_waited)) {
        unserved_add(&cell->unserved,
                     (struct unserved_requests){request->weight, request->has_failed ? 0 : request->weight,
                                                request->invoked, request->invoked});
    }
}

/* `values` ascend, and stand for `served` requests. */
static double quantile_s(const int64_t *values, uint32_t count, uint64_t served, uint64_t failed, uint32_t permille) {
    if (served + failed == 0) {
        return (double)NAN;
    }
    const uint64_t rank = quantile_rank_with_failures(count, served, failed, permille);
    return rank <= count ? seconds(values[rank - 1]) : (double)INFINITY;
}

static void measure_times(const struct request_list *list, const struct period_times *times, struct cell *cell) {
    int64_t *values = memory_new(list->count, sizeof *values);
    uint32_t count = 0;
    uint64_t served = 0, failed = 0;
    double sum_s = 0;
    for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
        const bool is_only_retried = it->is_closed && !it->is_stalled && !it->is_held && !it->is_open;
        const bool is_served = !it->has_failed && (!it->has_waited || is_only_retried);
        const bool is_during = is_within(times->during, it->invoked);
        if (!request_is_counted(it) || it->weight == 0) {
            continue;
        }
        if (is_served && is_during) {
            values[count++] = it->completed - it->invoked;
            served += it->weight;
            sum_s += seconds(it->completed - it->invoked);
        } else if (!is_served && (is_during || is_blamed(it, times))) {
            failed += it->weight;
        }
    }
    sort_integers(values, count);
    cell->median_s = quantile_s(values, count, served, failed, 500);
    cell->p99_s = quantile_s(values, count, served, failed, 990);
    cell->served_p99_s = quantile_s(values, count, served, 0, 990);
    cell->served_mean_s = count > 0 ? sum_s / count : (double)NAN;
    free(values);
}

/* `other` is the cell in which a closed load's requests count too; it may be NULL. */
static void count_list(const struct request_list *whole, const struct period_times *times, struct cell *cell,
                       struct cell *other) {
    const struct request_list list = request_list_around(whole, times->blamed);
    for (const struct noted_request *it = list.items; it < list.items + list.count; it++) {
        if (request_is_counted(it)) {
            count_request(it, times, cell);
            count_unserved(it, times, cell);
        }
        if (request_is_counted(it) && it->is_closed && other != NULL) {
            count_request(it, times, other);
        }
    }
    if (!times->skips_times) {
        measure_times(&list, times, cell);
    }
}

/* A read that waits counts as failed, and gets its value in the recovery. */
static void count_stale(const struct request_list *whole, const struct period_times *times,
                        struct period_cells *period) {
    const struct request_list list = request_list_around(whole, times->blamed);
    for (const struct noted_request *it = list.items; it < list.items + list.count; it++) {
        const bool is_during = is_within(times->during, it->invoked) && !it->has_waited;
        const bool is_stale = it->is_stale && (is_during || is_blamed(it, times));
        struct stale_reads *reads = is_during ? &period->stale : &period->stale_after;
        if (is_stale || it->invoked >= times->during.from) {
            reads->reads += it->count;
        }
        if (is_stale) {
            reads->stale++;
            period->oldest_s = fmax(period->oldest_s, seconds(it->age));
        }
    }
}

static void assert_sums(const struct cell *cell) {
    assert(cell->held <= cell->waited);
    assert(cell->waited <= cell->failed);
    assert(cell->in_outage <= cell->failed);
    assert(cell->failed <= cell->asked);
    assert(cell->failed_in_control <= cell->asked);
    assert(cell->settled_failed <= cell->settled_asked);
    assert(!(cell->median_s > cell->p99_s));
}

void counting_fill(const struct run_requests *requests, const struct period_times *times, struct period_cells *period) {
    assert(times->blamed.from <= times->during.from);
    assert(times->during.until <= times->blamed.until);
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        const struct request_list *reads = &requests->of[region][ACCESS_READ];
        const struct request_list *writes = &requests->of[region][ACCESS_WRITE];
        struct cell *cells = period->cells[region];
        count_list(reads, times, &cells[ACCESS_READ], writes->count > 0 ? &cells[ACCESS_WRITE] : NULL);
        count_list(writes, times, &cells[ACCESS_WRITE], reads->count > 0 ? &cells[ACCESS_READ] : NULL);
        count_stale(&requests->judged[region], times, period);
        assert_sums(&cells[ACCESS_READ]);
        assert_sums(&cells[ACCESS_WRITE]);
    }
    count_list(&requests->others, times, &period->others, NULL);
    const struct cell total = cells_total(period);
    period->all_asked = total.asked;
    period->all_failed = total.failed;
    assert(period->stale.stale <= period->stale.reads);
}
