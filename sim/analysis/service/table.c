#include "sim/analysis/service/table.h"

#include "sim/analysis/faults.h"
#include "sim/analysis/requests.h"
#include "sim/analysis/service/faults.h"
#include "sim/analysis/service/normal.h"
#include "sim/analysis/service/stretches.h"
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* What has happened to the writes since the start. */
struct damage {
    double lost_writes, split_keys;
};

struct table_measuring {
    const struct choice_setting *setting;
    struct fault_periods periods;
    struct request_collector *collector;
    struct run_requests normal,
        own; /* those of the control run, or else those before the first fault; those of the run */
    bool has_control, is_compared;
    struct damage damage[MOST_PERIODS]; /* at the end of each period */
    struct run_cells *cells;
};

static sim_time earlier(sim_time a, sim_time b) {
    return a < b ? a : b;
}

static sim_time later(sim_time a, sim_time b) {
    return a > b ? a : b;
}

static double metric_of(const struct run *run, const char *name) {
    const uint32_t system = run_called_system(run, 0);
    double value;
    const bool has_value =
        system != UINT32_MAX &&
        measures_value_of(run->measures, system, name, measures_find_window(run->measures, "all"), &value);
    return has_value ? value : (double)NAN;
}

static struct damage find_damage(const struct run *run) {
    struct damage damage = {.lost_writes = fmax(metric_of(run, "write.lost"), 0)};
    if (run_has_partition(run) && run->scenario->workload_count > 0 &&
        workload_kinds[run->scenario->workloads[0].kind].family == FAMILY_REGISTERS) {
        damage.split_keys = (double)measures_side_writes(run->measures, run_called_system(run, 0)).split_keys;
    }
    return damage;
}

/* A leader that is cut off may keep its role, so a term ends when a higher one begins. */
static uint32_t find_leader_region(const struct run *run, struct interval time) {
    const uint32_t system = run_called_system(run, 0), count = measures_leadership_count(run->measures);
    if (system == UINT32_MAX || !system_is_led(&run->scenario->systems[system])) {
        return CONFIG_NO_REGION;
    }
    uint32_t region = CONFIG_NO_REGION;
    sim_time longest = 0, next = time.until;
    for (uint32_t i = count; i-- > 0;) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (cluster_system_of(run->cluster, it->leader) != system) {
            continue;
        }
        const sim_time length = earlier(it->until, next) - later(it->from, time.from);
        if (length > longest) {
            longest = length;
            region = cluster_region_of(run->cluster, it->leader);
        }
        next = earlier(next, it->from);
    }
    return region;
}

/* ---- Normal operation ---- */

static double find_first_share(const struct run *run, sim_time from) {
    const struct history *history = load_history(run->load);
    bool *has_asked = memory_new(run->scenario->endpoint_count - run->scenario->node_count, sizeof *has_asked);
    uint32_t first = 0, all = 0;
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        if (it->invoked >= from) {
            first += !has_asked[it->process];
            all++;
        }
        has_asked[it->process] = true;
    }
    free(has_asked);
    return all > 0 ? (double)first / all : 0;
}

static struct interval normal_time(const struct run *run, sim_time until) {
    const sim_time from = later(run->scenario->warmup, run->scenario->designs.settled);
    return (struct interval){earlier(from, until), until};
}

static void add_compared_figures(const struct run *run, struct interval time, struct table_measuring *measuring) {
    struct run_cells *cells = measuring->cells;
    const uint32_t system = run_called_system(run, 0);
    measuring->damage[NORMAL_PERIOD] = find_damage(run);
    cells->periods[NORMAL_PERIOD].lost_writes = measuring->damage[NORMAL_PERIOD].lost_writes;
    if (system != UINT32_MAX) {
        cells->normal_reads = measures_normal_reads(run->measures, system);
        cells->first_share = system_is_led(&run->scenario->systems[system]) ? find_first_share(run, time.from) : 0;
        cells->stale_at_most = requests_most_stale_share(run, &(struct window){.intervals = &time, .count = 1}, system);
    }
}

static struct failure_shares count_failures(const struct run *run, const struct run_requests *requests,
                                            sim_time until) {
    return normal_count_failures(requests, normal_time(run, until), time_series_started(run));
}

/* `run` had no fault before `until`. */
static void measure_normal(const struct run *run, const struct run_requests *requests, sim_time until,
                           struct table_measuring *measuring) {
    const struct fault_periods *plan = &measuring->periods;
    const struct interval time = normal_time(run, until);
    const uint32_t system = run_called_system(run, 0);
    struct run_cells *cells = measuring->cells;
    normal_measure(requests, plan, time, cells->periods);
    cells->periods[NORMAL_PERIOD].leader_region = find_leader_region(run, time);
    for (uint32_t i = 1 + plan->count; i < cells->period_count; i++) {
        cells->periods[i].leader_region = find_leader_region(run, cells->periods[i].time);
    }
    cells->without_faults = count_failures(run, requests, until);
    /* A post that a fault or a phase catches on its way says nothing about normal operation. */
    sim_time calm_until = until < run->ended ? until : SIM_NEVER;
    if (plan->phase_count > 0 && plan->items[plan->count].from > time.from) {
        calm_until = earlier(calm_until, plan->items[plan->count].from);
    }
    if (system != UINT32_MAX) {
        const struct window *window = measures_find_window(run->measures, until < run->ended ? WINDOW_NORMAL : "all");
        cells->fan_out = fan_out_measure(run->measures, system, window, calm_until);
    }
    if (measuring->is_compared && until == run->ended) {
        add_compared_figures(run, time, measuring);
    }
}

/* ---- Faults ---- */

static void find_touched(const struct run *run, struct table_measuring *measuring) {
    enum { NOT_BEGUN, IDLE, TOUCHED };
    const struct scenario *scenario = run->scenario;
    uint8_t *states = memory_new(scenario->fault_count, sizeof *states);
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start < run->ended && states[it->fault] != TOUCHED) {
            states[it->fault] = fault_touched_total(&scenario->faults[it->fault], it) > 0 ? TOUCHED : IDLE;
        }
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const uint32_t index = periods_index(scenario, &measuring->periods, &scenario->faults[i]);
        if (index < measuring->periods.count) {
            measuring->cells->periods[1 + index].idle_faults += states[i] == IDLE;
            measuring->cells->periods[1 + index].has_touched |= states[i] == TOUCHED;
        }
    }
    free(states);
}

static struct intervals find_cuts(const struct run *run) {
    struct intervals cuts = {0};
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (fault_does(run, it, HARM_PARTITION) && it->start < it->end && it->end < run->ended) {
            intervals_add(&cuts, it->start, it->end);
        }
    }
    return cuts;
}

static void measure_faults(const struct run *run, struct table_measuring *measuring) {
    const struct fault_periods *plan = &measuring->periods;
    struct fault_comparison comparison = {&measuring->own,
                                          &measuring->normal,
                                          measuring->has_control,
                                          run->scenario->warmup,
                                          run_progress_limit(run->scenario),
                                          find_cuts(run),
                                          NULL,
                                          0};
    comparison.boots = cluster_long_boots(run->cluster, &comparison.boot_count);
    struct fault_times times[MOST_FAULT_PERIODS];
    for (uint32_t i = 0; i < plan->count; i++) {
        times[i].stretches = stretches_find(run, plan, i, &times[i].count);
        times[i].next = i + 1 < plan->count ? earlier(plan->items[i + 1].from, run->ended) : run->ended;
    }
    faults_measure(&comparison, times, plan->count, measuring->cells->periods);
    intervals_free(&comparison.cuts);
    free(comparison.boots);
    for (uint32_t i = 0; i < plan->count; i++) {
        struct period_cells *period = &measuring->cells->periods[1 + i];
        if (period->has_happened) {
            period->leader_region = find_leader_region(run, period->time);
            period->causes = causes_find(run, measuring->setting, plan, i, period->time);
        }
        free(times[i].stretches);
    }
    find_touched(run, measuring);
}

static void share_out_damage(struct table_measuring *measuring) {
    struct damage before = measuring->damage[NORMAL_PERIOD];
    for (uint32_t i = 1; i <= measuring->periods.count; i++) {
        struct period_cells *period = &measuring->cells->periods[i];
        if (period->has_happened) {
            period->lost_writes = fmax(measuring->damage[i].lost_writes - before.lost_writes, 0);
            period->split_keys = fmax(measuring->damage[i].split_keys - before.split_keys, 0);
            before.lost_writes += period->lost_writes;
            before.split_keys += period->split_keys;
        }
    }
}

/* ---- A run ---- */

struct table_measuring *table_begin(const struct run *run, const struct choice_setting *setting, bool is_compared,
                                    struct run_cells *cells) {
    struct table_measuring *measuring = memory_new(1, sizeof *measuring);
    measuring->setting = setting;
    measuring->periods = periods_find(run->scenario);
    measuring->collector = requests_begin(run, setting);
    measuring->is_compared = is_compared;
    measuring->cells = cells;
    memset(cells, 0, sizeof *cells);
    cells->period_count = 1 + measuring->periods.count + measuring->periods.phase_count;
    cells->fan_out = fan_out_none();
    return measuring;
}

void table_take_control(struct table_measuring *measuring, const struct run *control,
                        struct request_collector *collector) {
    assert(!measuring->has_control);
    requests_end(collector, &measuring->normal);
    measuring->has_control = true;
    measure_normal(control, &measuring->normal, control->ended, measuring);
}

struct request_collector *table_give_collector(struct table_measuring *measuring) {
    struct request_collector *collector = measuring->collector;
    measuring->collector = NULL;
    return collector;
}

void table_carry_control(struct table_measuring *measuring, struct parcel *parcel) {
    assert(!measuring->is_compared && measuring->has_control == (parcel->out != NULL));
    const struct failure_shares own = measuring->cells->overall;
    parcel_carry(parcel, measuring->cells, sizeof *measuring->cells);
    measuring->cells->overall = own;
    requests_carry(&measuring->normal, parcel);
    measuring->has_control = true;
}

void table_take_damage(struct table_measuring *measuring, const struct run *run, uint32_t period) {
    assert(period > NORMAL_PERIOD && period <= measuring->periods.count);
    measuring->damage[period] = find_damage(run);
}

static void measure_without_control(const struct run *run, struct table_measuring *measuring) {
    struct intervals before = {0};
    const sim_time until = earlier(measuring->periods.items[0].from, run->ended);
    intervals_add(&before, 0, until);
    requests_copy_within(&measuring->own, &before, &measuring->normal);
    intervals_free(&before);
    measure_normal(run, measuring->periods.phase_count > 0 ? &measuring->own : &measuring->normal, until, measuring);
}

void table_take_run(struct table_measuring *measuring, const struct run *run) {
    requests_end(measuring->collector, &measuring->own);
    measuring->collector = NULL;
    measuring->cells->overall = count_failures(run, &measuring->own, run->ended);
}

static bool is_load_steady(const struct scenario *scenario, sim_time from) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].ramp_count > 0 || scenario->workloads[i].from >= from) {
            return false;
        }
    }
    return scenario->phase_count == 0;
}

struct calm_start table_calm_start(const struct table_measuring *measuring, const struct run *run) {
    assert(measuring->collector == NULL && measuring->periods.count > 0);
    const struct interval calm = normal_time(run, measuring->periods.items[0].from);
    struct calm_start start = {.is_typical = is_load_steady(run->scenario, calm.until)};
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        const struct request_list *all = &measuring->own.of[i / ACCESS_COUNT][i % ACCESS_COUNT];
        const struct request_list list = request_list_around(all, calm);
        const uint64_t before = start.ended;
        for (const struct noted_request *it = list.items; it < list.items + list.count; it++) {
            const bool is_calm = it->invoked >= calm.from && it->completed < calm.until;
            start.ended += is_calm;
            start.failed += is_calm && it->has_failed;
        }
        start.is_typical &= all->count == 0 || start.ended > before;
    }
    return start;
}

void table_end(struct table_measuring *measuring, const struct run *run, struct run_requests *kept) {
    const uint32_t count = measuring->periods.count;
    assert(measuring->collector == NULL);
    if (count == 0) {
        measure_normal(run, &measuring->own, run->ended, measuring);
    } else {
        if (!measuring->has_control) {
            measure_without_control(run, measuring);
        }
        measure_faults(run, measuring);
    }
    if (count > 0 && measuring->is_compared) {
        table_take_damage(measuring, run, count);
        share_out_damage(measuring);
    }
    if (kept != NULL) {
        requests_drop_uncounted(&measuring->own);
        *kept = measuring->own;
    } else {
        requests_free(&measuring->own);
    }
    requests_free(&measuring->normal);
    free(measuring);
}

void table_abandon(struct table_measuring *measuring) {
    requests_abandon(measuring->collector);
    requests_free(&measuring->normal);
    free(measuring);
}

void cells_of_finished(const struct run *run, const struct choice_setting *setting, struct run_cells *cells,
                       struct run_requests *requests) {
    assert(!run_is_streaming(run));
    struct table_measuring *measuring = table_begin(run, setting, false, cells);
    table_take_run(measuring, run);
    table_end(measuring, run, requests);
}

struct time_series table_time_series(const struct run *run) {
    if (run_is_streaming(run) || run->scenario->workload_count == 0 || run->scenario->fault_count == 0) {
        return time_series_of(run, NULL);
    }
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    struct run_cells *cells = memory_new(1, sizeof *cells);
    bool *has_waited = memory_new(load_history(run->load)->count, sizeof *has_waited);
    struct run_requests requests;
    choice_setting_add(setting, run->scenario);
    cells_of_finished(run, setting, cells, &requests);
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        const struct request_list *list = &requests.of[i / ACCESS_COUNT][i % ACCESS_COUNT];
        for (uint32_t k = 0; k < list->count; k++) {
            has_waited[list->items[k].operation] = list->items[k].has_waited;
        }
    }
    const struct time_series series = time_series_of(run, has_waited);
    requests_free(&requests);
    free(has_waited);
    free(cells);
    free(setting);
    return series;
}
