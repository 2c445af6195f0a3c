#include "sim/study/choice/cells.h"

#include "sim/base/memory.h"
#include "sim/run/covered_loss.h"
#include "sim/run/pacelc.h"
#include "sim/run/stale_doubt.h"
#include "sim/run/words/fault_words.h"
#include "sim/study/choice/counting.h"
#include "sim/study/choice/stretches.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SHORTEST_PERIOD SIM_SECOND /* so that a fault that takes no time has requests too */
#define NOTICEABLE_FAILURES 0.01   /* from this share on, a further run looks for overload */

/* What has happened to the writes since the start. */
struct damage {
    double lost_writes, split_keys;
};

struct measuring {
    const struct choice_setting *setting;
    struct fault_periods periods;
    struct run_requests calm, troubled;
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

static void measure_calm(const struct run *run, struct measuring *measuring) {
    struct run_cells *cells = measuring->cells;
    struct period_cells *period = &cells->periods[NORMAL_PERIOD];
    const struct interval time = {later(run->scenario->warmup, run->scenario->designs.settled), run->ended};
    const uint32_t system = pacelc_system(run, 0);
    requests_collect(run, measuring->setting, &measuring->calm);
    counting_fill(&measuring->calm, &(struct period_times){.during = time, .blamed = time}, period);
    measuring->damage[NORMAL_PERIOD] = find_damage(run);
    period->has_happened = true;
    period->lost_writes = measuring->damage[NORMAL_PERIOD].lost_writes;
    period->recovery_s = (double)NAN;
    period->leader_region = find_leader_region(run, time);
    if (system != UINT32_MAX) {
        cells->normal_reads = measures_normal_reads(run->measures, system);
        cells->first_share = system_is_led(&run->scenario->systems[system]) ? find_first_share(run, time.from) : 0;
        cells->stale_at_most = stale_doubt_share(run, &(struct window){.intervals = &time, .count = 1}, system);
    }
    cells->fan_out[ACCESS_READ] = metric_of(run, "feed.reads.mean");
    cells->fan_out[ACCESS_WRITE] = metric_of(run, "feed.writes.mean");
}

static bool fails_noticeably(const struct period_cells *period) {
    double asked = period->others_asked, failed = period->others_failed;
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        asked += period->cells[i / ACCESS_COUNT][i % ACCESS_COUNT].asked;
        failed += period->cells[i / ACCESS_COUNT][i % ACCESS_COUNT].failed;
    }
    return failed > NOTICEABLE_FAILURES * asked;
}

/* ---- Faults ---- */

static bool has_touched(const struct run *run, const struct fault_periods *periods, uint32_t index) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
        if (periods_index(run->scenario, periods, fault) == index && occurrence->start < run->ended &&
            fault_touched_total(fault, occurrence) > 0) {
            return true;
        }
    }
    return false;
}

static uint32_t count_idle_faults(const struct run *run, const struct fault_periods *periods, uint32_t index) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->scenario->fault_count; i++) {
        const struct fault_config *fault = &run->scenario->faults[i];
        bool has_begun = false, has_touched = false;
        for (uint32_t at = 0; at < cluster_occurrence_count(run->cluster); at++) {
            const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, at);
            if (occurrence->fault == i && occurrence->start < run->ended) {
                has_begun = true;
                has_touched = has_touched || fault_touched_total(fault, occurrence) > 0;
            }
        }
        count += has_begun && !has_touched && periods_index(run->scenario, periods, fault) == index;
    }
    return count;
}

/* Counts the requests of one stretch, and of the recovery from it until `next`. Returns the times that it has counted.
 */
static struct period_times measure_stretch(const struct run *run, const struct measuring *measuring,
                                           struct interval stretch, sim_time next, struct period_cells *counts) {
    const sim_time counted_until = measuring->counted_until;
    struct period_times times = {.is_fault = true};
    times.during.from = later(earlier(later(stretch.from, run->scenario->warmup), next), counted_until);
    times.during.until =
        later(earlier(later(stretch.until, times.during.from + SHORTEST_PERIOD), next), times.during.from);
    times.blamed = (struct interval){counted_until, times.during.until};
    counts->recovery_s = (double)NAN;
    if (stretch.until < next) {
        const struct recovery recovery =
            recovery_find(&measuring->troubled, &measuring->calm, (struct interval){stretch.until, next});
        const bool lasts =
            (recovery.lasting[SYMPTOM_FAILS] | recovery.lasting[SYMPTOM_SLOW] | recovery.lasting[SYMPTOM_STALE]) != 0;
        memcpy(counts->lasting, recovery.lasting, sizeof counts->lasting);
        counts->recovery_s = lasts ? (double)INFINITY : (double)(recovery.until - stretch.until) / 1e9;
        times.blamed.until = later(times.during.until, lasts ? next : earlier(recovery.until, next));
    }
    counting_fill(&measuring->troubled, &times, counts);
    return times;
}

static void measure_period(const struct run *run, struct measuring *measuring, uint32_t index) {
    const struct fault_periods *periods = &measuring->periods;
    const sim_time next = index + 1 < periods->count ? periods->items[index + 1].from : run->ended;
    struct period_cells *period = &measuring->cells->periods[1 + index];
    uint32_t count;
    struct interval *stretches = stretches_find(run, periods, index, &count), whole = {0};
    struct period_cells *counts = memory_new(count, sizeof *counts);
    for (uint32_t i = 0; i < count; i++) {
        const struct period_times times =
            measure_stretch(run, measuring, stretches[i], i + 1 < count ? stretches[i + 1].from : next, &counts[i]);
        measuring->counted_until = times.blamed.until;
        whole = (struct interval){i == 0 ? times.during.from : whole.from, times.during.until};
    }
    if (count > 0) {
        stretches_merge(counts, count, period);
        counting_find_outages(&measuring->troubled, (struct interval){whole.from, next}, period);
        period->has_happened = true;
        period->has_touched = has_touched(run, periods, index);
        period->idle_faults = count_idle_faults(run, periods, index);
        period->recovery_s = counts[count - 1].recovery_s;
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

static void measure_faults(const struct run *run, struct measuring *measuring) {
    struct damage before = measuring->damage[NORMAL_PERIOD];
    requests_collect(run, measuring->setting, &measuring->troubled);
    for (uint32_t i = 0; i < measuring->periods.count; i++) {
        struct period_cells *period = &measuring->cells->periods[1 + i];
        measure_period(run, measuring, i);
        if (period->has_happened) {
            period->lost_writes = fmax(measuring->damage[1 + i].lost_writes - before.lost_writes, 0);
            period->split_keys = fmax(measuring->damage[1 + i].split_keys - before.split_keys, 0);
            before.lost_writes += period->lost_writes;
            before.split_keys += period->split_keys;
        }
    }
    requests_free(&measuring->troubled);
}

static enum verdict find_covered_loss(const struct run *run, const struct run_cells *cells) {
    for (uint32_t i = 0; i < cells->period_count; i++) {
        if (cells->periods[i].lost_writes > 0) {
            return VERDICT_HOLDS;
        }
    }
    for (const struct run_check *it = run->checks; it < run->checks + run->check_count; it++) {
        if (strcmp(it->name, "no-lost-writes") == 0 && it->result.verdict == VERDICT_VIOLATED) {
            return VERDICT_VIOLATED;
        }
    }
    struct check_result result = {.verdict = VERDICT_HOLDS};
    covered_loss_check(run, &result);
    return result.verdict;
}

/* ---- Running ---- */

static void run_calm(struct run *run, struct measuring *measuring) {
    cluster_cancel_faults(run->cluster);
    run_stop_judging(run);
    run_until(run, run->scenario->duration);
    run_finish_measures(run);
    measure_calm(run, measuring);
}

/* Only the end of a run shows which writes are lost. So a copy of the run ends before each further fault. */
static void run_in_steps(struct run *run, struct measuring *measuring) {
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

struct run *cells_execute(const struct scenario *scenario, const struct run_options *options,
                          const struct choice_setting *setting, struct run_cells *cells) {
    assert(!options->is_lean);
    struct measuring measuring = {.setting = setting, .periods = periods_find(scenario), .cells = cells};
    const uint32_t count = measuring.periods.count;
    const bool can_be_saved = !scenario_has_programs(scenario);
    memset(cells, 0, sizeof *cells);
    cells->period_count = 1 + count;
    if (count > 0 && !can_be_saved) {
        struct run *calm = run_prepare(scenario, options);
        run_calm(calm, &measuring);
        run_free(calm);
    }
    struct run *run = run_prepare(scenario, options);
    if (can_be_saved) {
        run_in_steps(run, &measuring);
    }
    run_until(run, scenario->duration);
    run_conclude(run);
    if (count == 0) {
        measure_calm(run, &measuring);
    } else {
        measuring.damage[count] = find_damage(run);
        measure_faults(run, &measuring);
    }
    requests_free(&measuring.calm);
    cells->covered_loss = find_covered_loss(run, cells);
    if (can_be_saved && !run->was_stopped && fails_noticeably(&cells->periods[NORMAL_PERIOD])) {
        cells->overload = causes_overload(run);
    }
    return run;
}
