#include "sim/evaluate/control_run.h"

#include "sim/analysis/analysis.h"
#include "sim/analysis/service/unserved.h"
#include "sim/base/interrupt.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/evaluate/evaluation.h"
#include "sim/run/crash.h"

#include <assert.h>

static constexpr double most_repeated_events = 2e6;

/* ---- Whether there is one ---- */

static bool is_needed(const struct run *run) {
    return run_is_whole(run) && run->scenario->workload_count > 0 && periods_find(run->scenario).count > 0;
}

/* Whether a backlog or one of the scenario's limits is measured against the control run. */
static bool is_a_measure(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    bool has_short_limit = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        has_short_limit |= limit_is_on_short_outages(scenario, &scenario->expectations[i]);
    }
    return run->analysis->growth.per_second > 0 || backlogs_have_risen(run->analysis->backlogs) ||
           scenario->denied.count > 0 || has_short_limit;
}

/* Trouble that only the control run has is a note. So it matters if the run has trouble to explain, or if nothing else
 * shows what is normal. */
static bool can_matter(const struct run *run) {
    const struct failure_shares *failures = &run->analysis->cells.overall;
    return failures->share > 0 || failures->worst_share > MANY_FAILURES || /* a few can be "no-recovery" */
           is_a_measure(run) || table_calm_start(run->analysis->table, run).ended == 0;
}

static bool start_shows_normal(const struct run *run) {
    constexpr uint64_t ample_requests = 100;
    const struct calm_start start = table_calm_start(run->analysis->table, run);
    return start.ended >= ample_requests && start.failed == 0 && start.is_typical;
}

static bool is_wanted(const struct run *run) {
    const enum control_use use = evaluation_of(run)->plan.control;
    return use == CONTROL_IF_NEEDED ? is_a_measure(run) || !start_shows_normal(run) : use == CONTROL_IF_AFFORDABLE;
}

static enum control_obstacle find_obstacle(const struct run *run, bool is_worth_much) {
    if (scenario_has_programs(run->scenario)) {
        return CONTROL_HAS_PROGRAMS;
    }
    if ((double)run->events > most_repeated_events && !is_worth_much) {
        return CONTROL_TOO_LARGE;
    }
    return range_can_spare(room_for_run()) ? CONTROL_NO_OBSTACLE : CONTROL_NO_MEMORY;
}

/* ---- Running it ---- */

/* Makes `run` the control run, before any fault has begun, and gives the table what it shows. It takes `backlogs` and
 * `collector`, which have watched that run. */
static struct control go_on_without_faults(struct run *run, struct backlogs *backlogs,
                                           struct request_collector *collector, struct table_measuring *table) {
    run->watcher = nullptr;
    cluster_cancel_faults(run->cluster);
    run_stop_judging(run);
    backlogs_follow(backlogs, run);
    if (!run->was_stopped) {
        run_until(run, run->scenario->duration);
    }
    run_finish_measures(run);
    if (run->was_stopped && interrupt_is_asked()) {
        requests_abandon(collector);
        backlogs_free(backlogs);
        return (struct control){};
    }
    table_take_control(table, run, collector);
    return control_of_run(run, backlogs);
}

static struct run *repeat(const struct run *run, bool streams, const struct choice_setting *setting,
                          struct table_measuring *table, struct control *control) {
    const struct run_options options = {
        .keep = streams ? KEEP_ONLY_METRICS : 0, .checks = CHECKS_NO_CLAIMS, .tie_salt = run->options.tie_salt};
    struct run *calm = run_prepare(run->scenario, &options);
    hit_list_watch(calm);
    struct backlogs *backlogs = backlogs_new(calm);
    *control = go_on_without_faults(calm, backlogs, requests_begin(calm, setting), table);
    return calm;
}

static void end_repetition(struct run *calm, const struct run *run) {
    run_free(calm);
    crash_about(run->cluster);
}

struct run *control_run_replay(const struct run *run, const struct choice_setting *setting,
                               struct table_measuring *table) {
    if (!is_needed(run) || find_obstacle(run, true) != CONTROL_NO_OBSTACLE) {
        return nullptr;
    }
    [[gnu::cleanup(control_free)]] struct control control = {};
    struct run *calm = repeat(run, false, setting, table, &control);
    if (control.backlogs == nullptr) {
        end_repetition(calm, run);
        return nullptr;
    }
    return calm;
}

/* As in a repetition, only an interruption ends it early. */
static void stop_watching(struct run *run) {
    run->options.progress = nullptr;
    run->options.catches_assertions = false;
}

static void branch_off(struct run *run, bool is_watched) {
    struct snapshot *snapshot = run_save(run, nullptr);
    struct analysis *analysis = run->analysis;
    if (!is_watched) {
        stop_watching(run);
    }
    struct backlogs *backlogs = backlogs_copy(analysis->backlogs);
    analysis->control = go_on_without_faults(run, backlogs, requests_begin(run, &analysis->setting), analysis->table);
    run_restore(run, snapshot);
    snapshot_free(snapshot);
}

/* ---- In this process ---- */

sim_time control_run_branching_time(const struct run *run) {
    const bool can_branch = is_needed(run) && run->player == nullptr && !scenario_has_programs(run->scenario);
    const sim_time first = can_branch ? periods_find(run->scenario).items[0].from : 0;
    return first > 1 && first < run->scenario->duration ? first - 1 : 0;
}

/* The control run branches off at the first fault. Only the end of a run shows which writes are lost, so a copy of the
 * run ends before each further fault. */
static void measure_periods(struct run *run) {
    const struct fault_periods periods = periods_find(run->scenario);
    for (uint32_t i = 0; i < periods.count; i++) {
        if (periods.items[i].from > 0) {
            run_until(run, periods.items[i].from - 1);
        }
        if (i == 0) {
            branch_off(run, true);
            continue;
        }
        struct snapshot *snapshot = run_save(run, nullptr);
        run_finish_measures(run);
        table_take_damage(run->analysis->table, run, i);
        run_restore(run, snapshot);
        snapshot_free(snapshot);
    }
}

void control_run_on_the_way(struct run *run) {
    const struct evaluation_plan *plan = &evaluation_of(run)->plan;
    if (run_is_streaming(run) || scenario_has_programs(run->scenario)) { /* it cannot be saved */
        return;
    }
    if (plan->measures_periods) {
        measure_periods(run);
        return;
    }
    const sim_time at = control_run_branching_time(run);
    if (at == 0 || plan->control != CONTROL_IF_AFFORDABLE || run->options.stop_at_violation) {
        return;
    }
    run_until(run, at);
    const bool is_small =
        (double)world_events(run->world) * (double)run->scenario->duration <= most_repeated_events * (double)at;
    if (is_needed(run) && is_small) {
        branch_off(run, false);
    }
}

/* ---- In a copy of the process ---- */

static void carry(struct run *run, struct parcel *parcel) {
    control_carry(&run->analysis->control, run, parcel);
    table_carry_control(run->analysis->table, parcel);
}

void control_run_become(struct run *run, struct text *out) {
    struct analysis *analysis = run->analysis;
    assert(world_now(run->world) == control_run_branching_time(run));
    stop_watching(run);
    analysis->control =
        go_on_without_faults(run, analysis->backlogs, table_give_collector(analysis->table), analysis->table);
    if (analysis_has_control(analysis)) {
        carry(run, &(struct parcel){.out = out});
    }
}

void control_run_expect(struct run *run, struct control_source source) {
    evaluation_of(run)->control_source = source;
}

static bool fetch(struct run *run) {
    const struct control_source *source = &evaluation_of(run)->control_source;
    [[gnu::cleanup(text_free)]] struct text bytes = {};
    if (source->fetch == nullptr || !source->fetch(source->context, &bytes)) {
        return false;
    }
    struct parcel parcel = parcel_open(bytes.bytes, bytes.length);
    carry(run, &parcel);
    assert(parcel.at == parcel.end);
    return true;
}

void control_run_after(struct run *run) {
    struct analysis *analysis = run->analysis;
    if (analysis_has_control(analysis) || !is_needed(run) || !is_wanted(run)) {
        return;
    }
    analysis->control_obstacle = find_obstacle(run, can_matter(run));
    if (analysis->control_obstacle == CONTROL_NO_OBSTACLE && !fetch(run)) {
        end_repetition(repeat(run, run_is_streaming(run), &analysis->setting, analysis->table, &analysis->control),
                       run);
        analysis->control_obstacle = analysis_has_control(analysis) ? CONTROL_NO_OBSTACLE : CONTROL_INTERRUPTED;
    }
}
