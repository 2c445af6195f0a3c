#include "sim/analysis/service/stretches.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/statistics/statistics.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

#define SHORTEST_PART (2 * SIM_SECOND) /* in a shorter one, a slow request would look as if it waited for the end */
#define SURE 0.99

/* ---- Finding ---- */

struct edge {
    sim_time at;
    int step; /* 1: a fault begins; -1: it ends */
};

/* A fault that begins when another one ends leaves no gap. */
static int compare_edges(const void *a, const void *b) {
    const struct edge *one = a, *other = b;
    return compare_then(compare_signed(one->at, other->at), compare_signed(other->step, one->step));
}

static struct edge *list_edges(const struct run *run, const struct fault_periods *periods, uint32_t index,
                               uint32_t *count) {
    struct edge *edges = memory_new(2 * (size_t)cluster_occurrence_count(run->cluster), sizeof *edges);
    const sim_time last = periods->items[index].until;
    *count = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (periods_index(run->scenario, periods, &run->scenario->faults[it->fault]) == index &&
            it->start < run->ended) {
            const sim_time end =
                it->end < last && !periods_outlasts(&run->scenario->faults[it->fault]) ? it->end : last;
            edges[(*count)++] = (struct edge){it->start, 1};
            edges[(*count)++] = (struct edge){end > it->start ? end : it->start, -1};
        }
    }
    qsort(edges, *count, sizeof *edges, compare_edges);
    return edges;
}

/* The edge at which no fault is active any more, from an edge before which none was. */
static uint32_t find_gap(const struct edge *edges, uint32_t first) {
    uint32_t last = first;
    for (int active = edges[first].step; active > 0; active += edges[last].step) {
        last++;
    }
    return last;
}

struct interval *stretches_find(const struct run *run, const struct fault_periods *periods, uint32_t index,
                                uint32_t *count) {
    uint32_t edge_count;
    struct edge *edges = list_edges(run, periods, index, &edge_count);
    struct interval *stretches = memory_new(edge_count, sizeof *stretches);
    *count = 0;
    for (uint32_t first = 0; first < edge_count;) {
        const uint32_t last = find_gap(edges, first);
        assert(last < edge_count); /* every fault has both edges */
        const sim_time end = edges[last].at < run->ended ? edges[last].at : run->ended;
        sim_time from = edges[first].at;
        for (uint32_t i = first + 1; i < last; i++) {
            if (edges[i].at - from >= SHORTEST_PART && end - edges[i].at >= SHORTEST_PART) {
                stretches[(*count)++] = (struct interval){from, edges[i].at};
                from = edges[i].at;
            }
        }
        stretches[(*count)++] = (struct interval){from, edges[last].at};
        first = last + 1;
    }
    free(edges);
    return stretches;
}

/* ---- Merging ---- */

/* The least share that chance can explain. */
static double sure_share(double part, double whole) {
    assert(part <= whole);
    return statistics_share((uint64_t)llround(fmax(part, 0)), (uint64_t)llround(whole), SURE).low;
}

/* A stretch with a smaller share is clearly better than this one, so it must not improve the figure. */
static double least_like(double part, double whole) {
    return whole > 0 ? fmax(part / whole / 2, sure_share(part, whole)) : 0;
}

/* Sums the stretches in which at least this share of the requests fails. */
static struct cell sum_cells(const struct period_cells *stretches, uint32_t count, uint32_t region, int access,
                             double least) {
    struct cell merged = {.median_s = (double)NAN, .p99_s = (double)NAN, .served_mean_s = (double)NAN};
    for (uint32_t i = 0; i < count; i++) {
        const struct cell *cell = &stretches[i].cells[region][access];
        if (cell_failed_share(cell) >= least) {
            cell_add(&merged, cell);
            merged.median_s = fmax(merged.median_s, cell->median_s);
            merged.p99_s = fmax(merged.p99_s, cell->p99_s);
            merged.served_mean_s = fmax(merged.served_mean_s, cell->served_mean_s);
        }
    }
    return merged;
}

static struct cell merge_cell(const struct period_cells *stretches, uint32_t count, uint32_t region, int access) {
    double least = 0, beside_outage = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct cell *cell = &stretches[i].cells[region][access];
        least = fmax(least, least_like(cell->failed, cell->asked));
        beside_outage = fmax(beside_outage, sure_share(cell->failed - cell->in_outage - cell->held, cell->asked));
    }
    const struct cell bad = sum_cells(stretches, count, region, access, least),
                      dead = sum_cells(stretches, count, region, access, 1);
    struct cell merged = 2 * dead.asked > bad.asked ? dead : bad;
    /* An outage in one stretch does not explain the failures of another. */
    merged.in_outage = fmin(merged.in_outage, fmax(0, merged.failed - beside_outage * merged.asked));
    if (merged.failed < merged.asked) { /* the slowest stretch need not be the one in which most requests fail */
        const struct cell all = sum_cells(stretches, count, region, access, 0);
        merged.median_s = all.median_s;
        merged.p99_s = all.p99_s;
    }
    return merged;
}

void stretches_merge(const struct period_cells *stretches, uint32_t count, struct period_cells *period) {
    double least_stale = 0;
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            period->cells[region][access] = merge_cell(stretches, count, region, access);
        }
    }
    for (const struct period_cells *it = stretches; it < stretches + count; it++) {
        least_stale = fmax(least_stale, least_like((double)it->stale.stale, (double)it->stale.reads));
        period->oldest_s = fmax(period->oldest_s, it->oldest_s);
        period->stale_after.reads += it->stale_after.reads;
        period->stale_after.stale += it->stale_after.stale;
        cell_add(&period->others, &it->others);
        period->all_asked += it->all_asked;
        period->all_failed += it->all_failed;
    }
    for (const struct period_cells *it = stretches; it < stretches + count; it++) {
        if (cells_stale_share(it->stale) >= least_stale) {
            period->stale.reads += it->stale.reads;
            period->stale.stale += it->stale.stale;
        }
    }
}
