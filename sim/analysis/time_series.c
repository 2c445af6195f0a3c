#include "sim/analysis/time_series.h"

#include "sim/base/memory.h"
#include "sim/load/feed_sample.h"
#include "sim/measure/quantile.h"
#include "sim/run/additions.h"

#include <math.h>
#include <stdlib.h>

sim_time time_series_time(const struct time_series *series, uint32_t slice) {
    return series->duration / COURSE_SLICES * slice + series->duration % COURSE_SLICES * slice / COURSE_SLICES;
}

uint32_t time_series_slice_at(const struct time_series *series, sim_time at) {
    double place = floor((double)at * COURSE_SLICES / (double)series->duration);
    return place < 0 ? 0 : place < COURSE_SLICES ? (uint32_t)place : COURSE_SLICES - 1;
}

bool time_series_counts(const struct run *run, const struct operation *operation) {
    return evidence_is_asked(operation->kind) && !operation->is_expiry && operation->completed <= world_now(run->world);
}

static double quantile_s(int64_t *times, uint32_t count, uint32_t permille) {
    return count > 0 ? (double)quantile_of(times, count, permille) / 1e9 : NAN;
}

/* `times` holds the latencies in the order of their slices, and `first` is where the warm-up ends in it. */
static void take_latencies(struct time_series *series, int64_t *times, uint32_t count, uint32_t first) {
    int64_t medians[COURSE_SLICES];
    uint32_t median_count = 0;
    int64_t *measured = memory_new(count - first, sizeof *measured);
    for (uint32_t i = first; i < count; i++) {
        measured[i - first] = times[i];
    }
    series->p99_s = quantile_s(measured, count - first, 990);
    free(measured);
    for (struct time_slice *slice = series->slices; slice < series->slices + COURSE_SLICES; slice++) {
        slice->p99_s = quantile_s(times, slice->ok, 990);
        if (slice->ok > 0) {
            medians[median_count++] = quantile_of(times, slice->ok, 500);
        }
        times += slice->ok;
    }
    series->calm_s = quantile_s(medians, median_count, 50);
}

sim_time time_series_started(const struct run *run) {
    bool *has_led = memory_new(run->scenario->system_count, sizeof *has_led);
    sim_time started = 0, fault = cluster_occurrence_count(run->cluster) > 0
                                      ? cluster_occurrence(run->cluster, 0)->start
                                      : SIM_NEVER;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        bool *is_led = &has_led[cluster_system_of(run->cluster, it->leader)];
        started = !*is_led && it->from > started && it->from < fault ? it->from : started;
        *is_led = true;
    }
    free(has_led);
    return started;
}

uint64_t time_series_failures(const struct run *run) {
    const struct load_ended ended = load_ended(run->load);
    return ended.fail + ended.unknown;
}

static double round_rate(const struct scenario *scenario, double measured) {
    double own = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        own += scenario->workloads[i].arrivals != ARRIVALS_CLOSED ? scenario->workloads[i].rate : 0;
    }
    const double unit = measured > 0 ? pow(10, floor(log10(measured)) - 1) : 1;
    return fabs(measured - own) <= 0.15 * own ? own : round(measured / unit) * unit;
}

static void take_requests(struct time_series *series, const struct run *run, const bool *has_waited) {
    const struct history *history = load_history(run->load);
    int64_t *times = memory_new(history->count, sizeof *times);
    uint32_t count = 0, first = 0;
    sim_time began = SIM_NEVER, paused = 0, ended = 0;
    double requests = 0; /* without those of a final audit, which follows a pause */
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (it->is_expiry || !measures_is_decided(run->measures, it)) {
            continue;
        }
        struct time_slice *slice = &series->slices[time_series_slice_at(series, it->invoked)];
        const bool waits = has_waited != NULL && has_waited[i];
        const bool is_ok = !waits && measures_is_served(run->measures, it);
        *(is_ok ? &slice->ok : &slice->failed) += 1;
        if (is_ok) {
            times[count++] = it->completed - it->invoked;
        }
        if (it->invoked < run->scenario->warmup) {
            first = count;
        } else {
            *(is_ok ? &series->ok : &series->failed) += feed_sample_weight(it);
            series->waited += waits ? feed_sample_weight(it) : 0;
            series->rejected +=
                is_ok && run->scenario->workloads[it->workload].kind == WORKLOAD_API && it->expected != 0;
            series->failed_at_start += !is_ok && it->invoked < series->started ? feed_sample_weight(it) : 0;
            if (workload_kinds[run->scenario->workloads[it->workload].kind].start == NULL ||
                it->offset != PAGE_AUDITED) {
                requests += feed_sample_weight(it);
                paused = it->invoked;
            }
            began = began < it->invoked ? began : it->invoked;
            ended = it->invoked;
        }
    }
    if (ended > began) {
        series->active = (struct interval){began, ended};
    }
    if (paused > began) {
        series->rate = round_rate(run->scenario, requests * 1e9 / (double)(paused - began));
    }
    take_latencies(series, times, count, first);
    free(times);
}

struct time_series time_series_of(const struct run *run, const bool *has_waited) {
    struct time_series series = {.duration = run->scenario->duration, .started = time_series_started(run)};
    take_requests(&series, run, has_waited);
    FOR_ADDITIONS(it, evidence_additions, add_to_time_series) {
        (*it)->add_to_time_series(run, &series);
    }
    return series;
}

double time_series_slow_s(double calm_s) {
    return fmax(fmin(20 * calm_s, 1), 0.1);
}

const struct operation *time_series_slowest(const struct run *run, struct interval period) {
    const struct history *history = load_history(run->load);
    const struct operation *slowest = NULL;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked < period.until; i++) {
        const struct operation *it = &history->operations[i];
        if (it->invoked < period.from || !time_series_counts(run, it) || !measures_is_served(run->measures, it)) {
            continue;
        }
        if (slowest == NULL || it->completed - it->invoked > slowest->completed - slowest->invoked) {
            slowest = it;
        }
    }
    return slowest;
}
