#include "sim/analysis/service/faults.h"

#include "sim/analysis/service/counting.h"
#include "sim/analysis/service/pairs.h"
#include "sim/analysis/service/recovery.h"
#include "sim/analysis/service/stops.h"
#include "sim/analysis/service/stretches.h"
#include "sim/analysis/service/waits.h"
#include "sim/base/memory.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

struct measuring {
    const struct fault_comparison *comparison;
    struct run_stops stops;
    struct usual_service usual;
    sim_time end;           /* of the run */
    sim_time counted_until; /* earlier requests belong to a stretch already */
};

static sim_time earlier(sim_time a, sim_time b) {
    return a < b ? a : b;
}

static sim_time later(sim_time a, sim_time b) {
    return a > b ? a : b;
}

/* The time from which a system can recover: when the nodes that the fault has left booting have started. */
static sim_time started_at(const struct fault_comparison *comparison, struct interval after) {
    sim_time at = after.from;
    for (uint32_t i = 0; i < comparison->boot_count; i++) {
        if (comparison->boots[i].began < after.until) {
            at = later(at, earlier(comparison->boots[i].ended, after.until));
        }
    }
    return at;
}

static sim_time next_of(const struct fault_times *times, uint32_t stretch) {
    return stretch + 1 < times->count ? times->stretches[stretch + 1].from : times->next;
}

/* The time in which the requests of a stretch begin. */
static struct interval counted_time(const struct fault_times *times, uint32_t stretch, sim_time warmup) {
    const sim_time next = next_of(times, stretch), from = earlier(later(times->stretches[stretch].from, warmup), next);
    return (struct interval){from, earlier(later(times->stretches[stretch].until, from + SHORTEST_PERIOD), next)};
}

static void keep_longer(struct outage *longest, struct outage other) {
    if (other.length_s > longest->length_s) {
        *longest = other;
    }
}

/* Call it when the requests of the stretch are counted. */
static void measure_stops(const struct measuring *measuring, struct interval during, sim_time next,
                          struct period_cells *counts) {
    const struct interval time = {during.from, next};
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        const struct stops *own = &measuring->stops.of_cell[region][access];
        struct cell *cell = &counts->cells[region][access];
        cell->stop = stops_longest(own, time, measuring->end, 0);
        if (cell_failed_share(cell) >= NOT_SERVED_SHARE) {
            const struct outage other = stops_longest(own, time, measuring->end, (uint8_t)(1u << access));
            const struct stop *lasting = stops_find_lasting(own, during);
            const bool is_left_out = lasting != NULL && (lasting->left_out >> access & 1) != 0;
            const bool is_still_out = other.length_s < cell->stop.length_s; /* since an earlier stretch */
            cell->is_cut_off = is_left_out || is_still_out;
        }
        if (cell->is_cut_off) { /* its last retries belong to its recovery */
            cell->stop = (struct outage){0};
        }
    }
}

static struct period_times measure_stretch(struct measuring *measuring, const struct fault_times *faults,
                                           uint32_t index, struct period_cells *counts) {
    const struct fault_comparison *comparison = measuring->comparison;
    const struct interval during = counted_time(faults, index, comparison->warmup);
    const struct interval after = {faults->stretches[index].until, next_of(faults, index)};
    struct period_times times = {.during = during,
                                 .blamed = {earlier(measuring->counted_until, during.from), during.until},
                                 .next = after.until < measuring->end ? after.until : 0};
    counts->recovery_s = (double)NAN;
    if (after.from < after.until) {
        const struct recovery recovery = recovery_measure(comparison->requests, &measuring->usual, after, counts);
        const struct interval late = {started_at(comparison, after) + comparison->progress_limit,
                                      recovery.failing_until};
        if (late.from < late.until) {
            counts->late_failures = (double)requests_count_failed(comparison->requests, late);
        }
        times.blamed.until = later(during.until, recovery.until);
    }
    counting_fill(comparison->requests, &times, counts);
    measure_stops(measuring, during, after.until, counts);
    measuring->counted_until = during.until;
    return times;
}

/* A finding counts the failures of the whole period, including those between its stretches. */
static void count_all_unserved(const struct run_requests *requests, struct period_times first, struct period_times last,
                               struct period_cells *period) {
    const struct period_times times = {period->time, {first.blamed.from, last.blamed.until}, last.next, true};
    struct period_cells *whole = memory_new(1, sizeof *whole);
    counting_fill(requests, &times, whole);
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        period->cells[i / ACCESS_COUNT][i % ACCESS_COUNT].unserved =
            whole->cells[i / ACCESS_COUNT][i % ACCESS_COUNT].unserved;
    }
    period->others.unserved = whole->others.unserved;
    free(whole);
}

static void measure_period(struct measuring *measuring, const struct fault_times *faults, struct period_cells *period) {
    const sim_time warmup = measuring->comparison->warmup;
    const uint32_t last = faults->count - 1;
    struct period_cells *counts = memory_new(faults->count, sizeof *counts);
    const struct period_times first_times = measure_stretch(measuring, faults, 0, &counts[0]);
    struct period_times last_times = first_times;
    for (uint32_t i = 1; i <= last; i++) {
        last_times = measure_stretch(measuring, faults, i, &counts[i]);
    }
    *period =
        (struct period_cells){.has_happened = true,
                              .time = {counted_time(faults, 0, warmup).from, counted_time(faults, last, warmup).until},
                              .recovery_s = counts[last].recovery_s,
                              .late_failures = counts[last].late_failures};
    memcpy(period->lasting, counts[last].lasting, sizeof period->lasting);
    stretches_merge(counts, faults->count, period);
    if (last > 0) {
        count_all_unserved(measuring->comparison->requests, first_times, last_times, period);
    }
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        struct cell *cell = &period->cells[i / ACCESS_COUNT][i % ACCESS_COUNT];
        for (const struct period_cells *it = counts; it <= &counts[last]; it++) {
            keep_longer(&cell->stop, it->cells[i / ACCESS_COUNT][i % ACCESS_COUNT].stop);
            cell->is_cut_off |= it->cells[i / ACCESS_COUNT][i % ACCESS_COUNT].is_cut_off;
        }
        keep_longer(&period->stop, cell->stop);
    }
    for (int kind = 0; kind < OUTAGE_KINDS; kind++) {
        period->outages[kind] = stops_longest(&measuring->stops.everywhere[kind],
                                              (struct interval){period->time.from, faults->next}, measuring->end, 0);
        keep_longer(&period->stop, period->outages[kind]);
    }
    period->stop.is_unsure = period->outages[OUTAGE_OF_ALL].is_unsure; /* a single cell often has few requests */
    free(counts);
}

void faults_measure(const struct fault_comparison *comparison, const struct fault_times *times, uint32_t count,
                    struct period_cells *periods) {
    struct measuring measuring = {.comparison = comparison, .end = times[count - 1].next};
    struct intervals faults = {0};
    for (const struct fault_times *it = times; it < times + count; it++) {
        for (uint32_t i = 0; i < it->count; i++) {
            const struct interval time = counted_time(it, i, comparison->warmup);
            intervals_add(&faults, time.from, time.until);
        }
    }
    pairs_compare(comparison->requests, comparison->has_control ? comparison->normal : NULL, &periods[NORMAL_PERIOD]);
    stops_find(comparison->requests, &faults, &measuring.stops);
    waits_mark(comparison->requests, &measuring.stops, &faults, &comparison->cuts);
    usual_service_measure(comparison->normal, comparison->has_control, &measuring.usual);
    for (uint32_t i = 0; i < count; i++) {
        if (times[i].count > 0) {
            measure_period(&measuring, &times[i], &periods[1 + i]);
        }
    }
    stops_free(&measuring.stops);
    intervals_free(&faults);
}
