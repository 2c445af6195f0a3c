#include "sim/account/service/cells.h"

#include "sim/account/service/counting.h"
#include "sim/account/service/recovery.h"
#include "sim/account/service/stretches.h"
#include "sim/base/memory.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/run/crash.h"
#include "sim/run/pacelc.h"
#include "sim/run/stale_doubt.h"
#include "sim/run/words/course.h"
#include "sim/run/words/fault_words.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* The time before the first fault shows what is normal if it has this much. If none of 300 requests fails, less than
 * 1% of such requests do, with 95% confidence. */
#define LEAST_NORMAL_TIME (2 * SIM_SECOND)
enum { LEAST_NORMAL_REQUESTS = 300 };
#define QUICK_RECOVERY_S 1.0 /* a longer one is checked against a run without faults */
/* A larger run is not repeated without faults, because that would need its time and memory once more. */
#define MOST_REPEATED_EVENTS 2e6

/* What has happened to the writes since the start. */
struct damage {
    double lost_writes, split_keys;
};

struct cells_measuring {
    const struct choice_setting *setting;
    struct fault_periods periods;
    struct request_collector *collector;
    struct run_requests calm, troubled;
    bool has_calm, has_branches; /* a run without faults has been measured; cells_branch has been called */
    struct run_requests *kept;   /* for cells_of_finished; else NULL */
    uint32_t idle_faults[MOST_FAULT_PERIODS];
    bool has_touched[MOST_FAULT_PERIODS];
    sim_time counted_until;             /* earlier failures belong to a period already */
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
    const uint32_t system = pacelc_system(run, 0);
    double value;
    const bool has_value =
        system != UINT32_MAX &&
        measures_value_of(run->measures, system, name, measures_find_window(run->measures, "all"), &value);
    return has_value ? value : (double)NAN;
}

static struct damage find_damage(const struct run *run) {
    struct damage damage = {.lost_writes = fmax(metric_of(run, "write.lost"), 0)};
    if (pacelc_has_partition(run) && run->scenario->workload_count > 0 &&
        workload_kinds[run->scenario->workloads[0].kind].family == FAMILY_REGISTERS) {
        damage.split_keys = (double)measures_side_writes(run->measures, pacelc_system(run, 0)).split_keys;
    }
    return damage;
}

/* A leader that is cut off may keep its role, so a term ends when a higher one begins. */
static uint32_t find_leader_region(const struct run *run, struct interval time) {
    const uint32_t system = pacelc_system(run, 0), count = measures_leadership_count(run->measures);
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

static void count_normal(const struct run *run, const struct run_requests *requests, struct interval time,
                         struct period_cells *period) {
    *period = (struct period_cells){.has_happened = true,
                                    .stretch_s = (double)(time.until - time.from) / 1e9,
                                    .recovery_s = (double)NAN,
                                    .leader_region = find_leader_region(run, time)};
    counting_fill(requests, &(struct period_times){.during = time, .blamed = time}, period);
}

/* Requests that fail before the first election say nothing about the design, unless the start takes half the run. */
static double find_failed_after_start(const struct run *run, const struct run_requests *requests, struct interval time,
                                      const struct period_cells *normal) {
    struct cell total = cells_total(normal);
    const sim_time started = total.failed > 0 ? course_started(run) : 0;
    if (started > time.from && started - time.from < time.until - started) {
        struct period_cells after;
        count_normal(run, requests, (struct interval){started, time.until}, &after);
        total = cells_total(&after);
    }
    return cell_failed_share(&total);
}

static void add_compared_figures(const struct run *run, struct interval time, struct cells_measuring *measuring) {
    struct run_cells *cells = measuring->cells;
    const uint32_t system = pacelc_system(run, 0);
    measuring->damage[NORMAL_PERIOD] = find_damage(run);
    cells->periods[NORMAL_PERIOD].lost_writes = measuring->damage[NORMAL_PERIOD].lost_writes;
    if (system != UINT32_MAX) {
        cells->normal_reads = measures_normal_reads(run->measures, system);
        cells->first_share = system_is_led(&run->scenario->systems[system]) ? find_first_share(run, time.from) : 0;
        cells->stale_at_most = stale_doubt_share(run, &(struct window){.intervals = &time, .count = 1}, system);
    }
}

/* `until` is the start of the first fault: a post that it catches on its way says nothing about normal operation. */
static struct fan_out_figures measure_fan_out(const struct run *run, const char *window, sim_time until) {
    const uint32_t system = pacelc_system(run, 0);
    if (system == UINT32_MAX) {
        return fan_out_none();
    }
    return fan_out_measure(run->measures, system, measures_find_window(run->measures, window), until);
}

/* `run` had no fault, and `collector` has watched it. */
static void measure_calm(const struct run *run, struct request_collector *collector,
                         struct cells_measuring *measuring) {
    struct run_cells *cells = measuring->cells;
    const struct interval time = normal_time(run, run->ended);
    requests_end(collector, &measuring->calm);
    measuring->has_calm = true;
    count_normal(run, &measuring->calm, time, &cells->periods[NORMAL_PERIOD]);
    cells->failed_after_start = find_failed_after_start(run, &measuring->calm, time, &cells->periods[NORMAL_PERIOD]);
    cells->fan_out = measure_fan_out(run, "all", SIM_NEVER);
    if (measuring->has_branches) {
        add_compared_figures(run, time, measuring);
    }
}

static void run_calm(struct run *run, struct cells_measuring *measuring) {
    struct request_collector *collector = requests_begin(run, measuring->setting);
    run->watcher = NULL;
    cluster_cancel_faults(run->cluster);
    run_stop_judging(run);
    run_until(run, run->scenario->duration);
    run_finish_measures(run);
    measure_calm(run, collector, measuring);
}

static bool can_be_repeated(const struct run *run) {
    return !scenario_has_programs(run->scenario) && !run->was_stopped && (double)run->events <= MOST_REPEATED_EVENTS &&
           range_can_spare(room_for_state() + range_affordable(ROOM_FOR_RECORDS));
}

static void repeat_without_faults(const struct run *run, struct cells_measuring *measuring) {
    const struct run_options options = {
        .tie_salt = run->options.tie_salt, .is_lean = run->options.is_lean, .skips_claims = true};
    struct run *calm = run_prepare(run->scenario, &options);
    run_calm(calm, measuring);
    run_free(calm);
    crash_about(run->cluster);
}

/* ---- Faults ---- */

static void find_touched(const struct run *run, struct cells_measuring *measuring) {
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
            measuring->idle_faults[index] += states[i] == IDLE;
            measuring->has_touched[index] |= states[i] == TOUCHED;
        }
    }
    free(states);
}

/* What the requests of a fault's period are compared with. */
struct reference {
    const struct run_requests *requests;
    const struct period_cells *cells;
};

/* Counts the requests of one stretch, and of the recovery from it until `next`. Returns the times that it has counted.
 */
static struct period_times measure_stretch(const struct run *run, const struct cells_measuring *measuring,
                                           struct reference normal, struct interval stretch, sim_time next,
                                           struct period_cells *counts) {
    const sim_time counted_until = measuring->counted_until;
    struct period_times times = {.is_fault = true, .normal = normal.cells};
    times.during.from = later(earlier(later(stretch.from, run->scenario->warmup), next), counted_until);
    times.during.until =
        later(earlier(later(stretch.until, times.during.from + SHORTEST_PERIOD), next), times.during.from);
    times.blamed = (struct interval){counted_until, times.during.until};
    counts->recovery_s = (double)NAN;
    if (stretch.until < next) {
        const struct recovery recovery =
            recovery_find(&measuring->troubled, normal.requests, (struct interval){stretch.until, next});
        const bool lasts =
            (recovery.lasting[SYMPTOM_FAILS] | recovery.lasting[SYMPTOM_SLOW] | recovery.lasting[SYMPTOM_STALE]) != 0;
        memcpy(counts->lasting, recovery.lasting, sizeof counts->lasting);
        const struct interval late = {stretch.until + run_progress_limit(run->scenario), recovery.failing_until};
        counts->late_failures = late.from < late.until ? (double)requests_count_failed(&measuring->troubled, late) : 0;
        counts->recovery_s = lasts ? (double)INFINITY : (double)(recovery.until - stretch.until) / 1e9;
        times.blamed.until = later(times.during.until, lasts ? next : earlier(recovery.until, next));
    }
    counting_fill(&measuring->troubled, &times, counts);
    return times;
}

static void measure_period(const struct run *run, struct cells_measuring *measuring, struct reference normal,
                           uint32_t index) {
    const struct fault_periods *periods = &measuring->periods;
    const sim_time next = index + 1 < periods->count ? earlier(periods->items[index + 1].from, run->ended) : run->ended;
    struct period_cells *period = &measuring->cells->periods[1 + index];
    uint32_t count;
    struct interval *stretches = stretches_find(run, periods, index, &count), whole = {0};
    struct period_cells *counts = memory_new(count, sizeof *counts);
    *period = (struct period_cells){0};
    for (uint32_t i = 0; i < count; i++) {
        const struct period_times times = measure_stretch(run, measuring, normal, stretches[i],
                                                          i + 1 < count ? stretches[i + 1].from : next, &counts[i]);
        measuring->counted_until = times.blamed.until;
        if (measuring->kept != NULL) {
            counting_note_waits(&measuring->troubled, &times);
        }
        period->stretch_s = fmax(period->stretch_s, (double)(times.during.until - times.during.from) / 1e9);
        whole = (struct interval){i == 0 ? times.during.from : whole.from, times.during.until};
    }
    if (count > 0) {
        stretches_merge(counts, count, period);
        counting_find_outages(&measuring->troubled, (struct interval){whole.from, next}, period);
        period->has_happened = true;
        period->has_touched = measuring->has_touched[index];
        period->idle_faults = measuring->idle_faults[index];
        period->recovery_s = counts[count - 1].recovery_s;
        period->late_failures = counts[count - 1].late_failures;
        memcpy(period->lasting, counts[count - 1].lasting, sizeof period->lasting);
        period->leader_region = find_leader_region(run, whole);
        period->causes = causes_find(run, measuring->setting, periods, index, whole);
        const uint32_t down = stretches_first_down(counts, count);
        if (down > 0 && down < count && whole.until >= run->ended && stretches_are_joined(stretches, down, count)) {
            period->down_from_s = (double)stretches[down].from / 1e9;
        }
    }
    free(counts);
    free(stretches);
}

/* Returns whether the system is normal again soon after each period that ends. */
static bool measure_periods(const struct run *run, struct cells_measuring *measuring, struct reference normal) {
    bool recovers_quickly = true;
    measuring->counted_until = 0;
    for (uint32_t i = 0; i < measuring->periods.count; i++) {
        measure_period(run, measuring, normal, i);
        if (measuring->cells->periods[1 + i].recovery_s > QUICK_RECOVERY_S) {
            recovers_quickly = false;
        }
    }
    return recovers_quickly;
}

/* All commands first take the time before the faults as their reference, so that they all get the same cells. */
static void measure_faults(const struct run *run, struct cells_measuring *measuring) {
    struct run_cells *cells = measuring->cells;
    const struct interval time = normal_time(run, earlier(measuring->periods.items[0].from, run->ended));
    struct run_requests before;
    struct period_cells normal;
    requests_copy_before(&measuring->troubled, time.until, &before);
    count_normal(run, &before, time, &normal);
    const struct request_counts counts = requests_count(&before);
    const bool is_telling =
        time.until - time.from >= LEAST_NORMAL_TIME && counts.all >= LEAST_NORMAL_REQUESTS && counts.failed == 0;
    const bool can_continue = measuring->has_calm || (measuring->kept == NULL && can_be_repeated(run));
    bool needs_calm = can_continue && !is_telling;
    if (!needs_calm) {
        needs_calm = !measure_periods(run, measuring, (struct reference){&before, &normal}) && can_continue;
    }
    if (needs_calm && !measuring->has_calm) {
        repeat_without_faults(run, measuring);
    }
    if (needs_calm) {
        measure_periods(run, measuring, (struct reference){&measuring->calm, &cells->periods[NORMAL_PERIOD]});
    }
    if (!measuring->has_calm) {
        cells->periods[NORMAL_PERIOD] = normal;
        cells->failed_after_start = find_failed_after_start(run, &before, time, &normal);
        cells->fan_out = measure_fan_out(run, WINDOW_NORMAL, time.until);
    }
    requests_free(&before);
}

static void share_out_damage(struct cells_measuring *measuring) {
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

struct cells_measuring *cells_begin(const struct run *run, const struct choice_setting *setting,
                                    struct run_cells *cells) {
    struct cells_measuring *measuring = memory_new(1, sizeof *measuring);
    measuring->setting = setting;
    measuring->periods = periods_find(run->scenario);
    measuring->collector = requests_begin(run, setting);
    measuring->cells = cells;
    memset(cells, 0, sizeof *cells);
    cells->period_count = 1 + measuring->periods.count;
    cells->fan_out = fan_out_none();
    return measuring;
}

/* Only the end of a run shows which writes are lost. So a copy of the run ends before each further fault. */
void cells_branch(struct cells_measuring *measuring, struct run *run) {
    assert(!run->options.is_lean);
    measuring->has_branches = true;
    if (scenario_has_programs(run->scenario)) { /* they cannot be saved */
        return;
    }
    for (uint32_t i = 0; i < measuring->periods.count; i++) {
        const sim_time start = measuring->periods.items[i].from;
        if (start > 0) {
            run_until(run, start - 1);
        }
        struct snapshot *snapshot = run_save(run, NULL);
        if (i == 0) {
            run_calm(run, measuring);
        } else {
            run_finish_measures(run);
            measuring->damage[i] = find_damage(run);
        }
        run_restore(run, snapshot);
        snapshot_free(snapshot);
    }
}

void cells_end(struct cells_measuring *measuring, const struct run *run) {
    const uint32_t count = measuring->periods.count;
    if (count == 0) {
        measure_calm(run, measuring->collector, measuring);
    } else {
        requests_end(measuring->collector, &measuring->troubled);
        find_touched(run, measuring);
        if (measuring->has_branches && !measuring->has_calm) {
            repeat_without_faults(run, measuring);
        }
        measure_faults(run, measuring);
    }
    if (count > 0 && measuring->has_branches) {
        measuring->damage[count] = find_damage(run);
        share_out_damage(measuring);
    }
    if (measuring->kept != NULL) {
        struct run_requests *own = count > 0 ? &measuring->troubled : &measuring->calm;
        *measuring->kept = *own;
        memset(own, 0, sizeof *own);
    }
    requests_free(&measuring->troubled);
    requests_free(&measuring->calm);
    free(measuring);
}

void cells_abandon(struct cells_measuring *measuring) {
    requests_abandon(measuring->collector);
    requests_free(&measuring->calm);
    free(measuring);
}

void cells_of_finished(const struct run *run, const struct choice_setting *setting, struct run_cells *cells,
                       struct run_requests *requests) {
    assert(!run->options.is_lean);
    struct cells_measuring *measuring = cells_begin(run, setting, cells);
    measuring->kept = requests;
    cells_end(measuring, run);
}

struct cell cells_total(const struct period_cells *period) {
    struct cell total = {period->others_asked, period->others_failed, 0, (double)NAN, (double)NAN};
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        const struct cell *cell = &period->cells[i / ACCESS_COUNT][i % ACCESS_COUNT];
        total.asked += cell->asked;
        total.failed += cell->failed;
        total.waited += cell->waited;
    }
    return total;
}

double cell_failed_share(const struct cell *cell) {
    return cell->asked > 0 ? cell->failed / cell->asked : 0;
}
