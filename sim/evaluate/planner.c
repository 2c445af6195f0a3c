/* The planner makes the reruns that the stages ask for (sim/run/planner.h). It alone knows what they may cost, and it
 * refuses one if the budget or the memory does not suffice, or after an interruption. Budgets count events, not
 * seconds, so a verdict is the same on every machine. */
#include "sim/evaluate/evaluation.h"

#include "sim/analysis/analysis.h"
#include "sim/analysis/load/backlog_trend.h"
#include "sim/base/interrupt.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/evaluate/variation.h"
#include "sim/run/crash.h"

#include <assert.h>

enum rerun_budget {
    BUDGET_DECIDING,    /* for each rerun, so that no verdict depends on earlier ones: twice the run's events, and five
                           million */
    BUDGET_SHARED,      /* for explanations: eight times the run's events, or two million if that is more */
    BUDGET_SETTINGS,    /* half of what is left of that when the first one is tried; the rest is for other causes */
    BUDGET_SEEDS,       /* half as much, apart from it: a verdict must not depend on what explanations have spent */
    BUDGET_LONGER_LOAD, /* for each rerun: two million events */
    BUDGET_NONE         /* the user has asked for what only this rerun can show */
};

enum ending { JUDGED, MEASURED, ANALYSED, BACKLOGS_WATCHED };

static const struct policy {
    enum rerun_budget budget;
    enum ending ending;
    bool keeps_expectations;
    bool streams;            /* unless the rerun needs its operations */
    bool catches_assertions; /* one that is only measured does so if the run itself does */
} policies[RERUN_CHANGES] = {
    [RERUN_AS_IT_IS] = {BUDGET_DECIDING, JUDGED, .streams = true},
    [RERUN_CLIENTS_STOP] = {BUDGET_DECIDING, JUDGED, .streams = true},
    [RERUN_NO_RETRIES] = {BUDGET_SHARED, JUDGED, .streams = true},
    [RERUN_FAST_DISKS] = {BUDGET_SHARED, JUDGED, .streams = true},
    [RERUN_SCENARIO] = {BUDGET_SHARED, JUDGED, .streams = true},
    [RERUN_QUIET_END] = {BUDGET_DECIDING, JUDGED, .streams = false},
    [RERUN_AFTER_LOSS] = {BUDGET_NONE, MEASURED, .keeps_expectations = true},
    [RERUN_RECOVERY] = {BUDGET_NONE, ANALYSED, .keeps_expectations = true, .streams = true},
    [RERUN_WITHOUT_LOSS] = {BUDGET_NONE, MEASURED, .keeps_expectations = true},
    [RERUN_READ_BACK] = {BUDGET_NONE, MEASURED, .keeps_expectations = true},
    [RERUN_FRESH_CLUSTER] = {BUDGET_NONE, JUDGED, .catches_assertions = true},
    [RERUN_LONGER_LOAD] = {BUDGET_LONGER_LOAD, BACKLOGS_WATCHED, .streams = true},
    [RERUN_OTHER_SEED] = {BUDGET_SEEDS, JUDGED, .keeps_expectations = true, .streams = true,
                          .catches_assertions = true},
    [RERUN_SETTING] = {BUDGET_SETTINGS, JUDGED, .keeps_expectations = true, .streams = true,
                       .catches_assertions = true},
    [RERUN_UNCHANGED] = {BUDGET_NONE, JUDGED, .keeps_expectations = true, .streams = true},
};

/* ---- Budgets ---- */

/* In events. It is in the memory of the run's world, so each branch of a run has the whole budgets. */
struct spending {
    uint64_t shared, on_seeds, on_settings;
};

static uint64_t less(uint64_t amount, uint64_t spent) {
    return amount > spent ? amount - spent : 0;
}

/* Real programs are too slow for any rerun that the user has not asked for. */
static uint64_t shared_budget(const struct run *run) {
    constexpr uint64_t least = 2'000'000;
    constexpr uint64_t runs = 8;
    if (scenario_has_programs(run->scenario) || run->was_stopped) {
        return 0;
    }
    return runs * run->events > least ? runs * run->events : least;
}

struct allowance {
    bool can_begin;
    uint64_t most_events; /* after which it is stopped */
};

static struct allowance allowance_of(const struct evaluation *evaluation, const struct rerun *rerun) {
    constexpr uint64_t most_on_settings = 4'000'000;
    constexpr uint64_t most_of_longer_load = 2'000'000;
    constexpr uint64_t least_to_decide = 5'000'000;
    const struct run *run = evaluation->run;
    const struct spending *spent = evaluation->spending;
    switch (policies[rerun->change].budget) {
    case BUDGET_SHARED: {
        const uint64_t left = less(shared_budget(run), spent->shared);
        return (struct allowance){left > 0, left};
    }
    case BUDGET_SETTINGS: {
        const uint64_t half = less(shared_budget(run), spent->shared - spent->on_settings) / 2;
        const uint64_t left = less(half < most_on_settings ? half : most_on_settings, spent->on_settings);
        return (struct allowance){left >= run->events, left};
    }
    case BUDGET_SEEDS:
        return (struct allowance){spent->on_seeds + run->events <= shared_budget(run) / 2, UINT64_MAX};
    case BUDGET_LONGER_LOAD: /* retries can make an overloaded run much larger than its length suggests */
        return (struct allowance){rerun->expected_events <= most_of_longer_load &&
                                      !scenario_has_programs(run->scenario),
                                  2 * most_of_longer_load};
    case BUDGET_DECIDING:
        return (struct allowance){shared_budget(run) > 0, 2 * run->events + least_to_decide};
    default:
        return (struct allowance){true, UINT64_MAX};
    }
}

static void spend(struct spending *spent, enum rerun_budget budget, uint64_t events) {
    spent->shared += budget == BUDGET_SHARED || budget == BUDGET_SETTINGS ? events : 0;
    spent->on_settings += budget == BUDGET_SETTINGS ? events : 0;
    spent->on_seeds += budget == BUDGET_SEEDS ? events : 0;
}

static bool has_memory(const struct rerun *rerun) {
    if (rerun->change == RERUN_UNCHANGED) { /* a page may have no room for a second run of this size */
        return !range_is_scarce() || room_for_state() <= range_affordable(ROOM_FOR_STATE);
    }
    const enum rerun_budget budget = policies[rerun->change].budget;
    return budget == BUDGET_NONE || range_can_spare(room_for_run());
}

/* ---- Running ---- */

static bool is_within_allowance(void *allowance, const struct run_progress *progress) {
    return progress->events <= ((const struct allowance *)allowance)->most_events;
}

static struct run_options options_of(const struct run *run, const struct rerun *rerun, struct allowance *allowance) {
    const struct policy *policy = &policies[rerun->change];
    const bool is_setting = rerun->change == RERUN_SETTING;
    struct run_options options = {.keep = policy->streams && !rerun->needs_operations ? KEEP_ONLY_METRICS : 0,
                                  .checks = !rerun->needs_claims ? CHECKS_NO_CLAIMS : 0,
                                  .tie_salt = run->options.tie_salt,
                                  .linear_steps = run->options.linear_steps,
                                  .watch = rerun->watch,
                                  .watch_context = rerun->watcher,
                                  .catches_assertions = policy->ending == MEASURED || policy->ending == ANALYSED
                                                            ? run->options.catches_assertions
                                                            : policy->catches_assertions};
    options.checks |= rerun->change == RERUN_OTHER_SEED ? CHECKS_DEFER_SOMETIMES : 0;
    options.checks |= is_setting ? run->options.checks & (CHECKS_DEFER_SOMETIMES | CHECKS_TRADE_OFFS) : 0;
    if (rerun->change ==
        RERUN_UNCHANGED) { /* it takes as long as the run itself, so the user sees it, and can stop it */
        options.progress = run->options.progress;
        options.progress_context = run->options.progress_context;
    } else if (allowance->most_events != UINT64_MAX) {
        options.progress = is_within_allowance;
        options.progress_context = allowance;
    }
    return options;
}

/* The next three advance a rerun and give its answer. They return false if it has not got far enough for that. */

static bool judge(struct run *other, const struct rerun *rerun, void *answer) {
    const sim_time duration = other->scenario->duration;
    if (rerun->harmless_at > 0 && rerun->harmless_at < duration) {
        run_until(other, rerun->harmless_at);
        if (!other->was_stopped && measures_follow(other->measures).failed == 0) {
            return true;
        }
    }
    if (!other->was_stopped) {
        run_until(other, rerun->until > 0 && rerun->until < duration ? rerun->until : duration);
    }
    if (!other->was_stopped) {
        evaluation_finish(other);
    }
    if (other->was_stopped || (rerun->change == RERUN_OTHER_SEED && interrupt_is_asked())) {
        return false;
    }
    if (rerun->read != nullptr) {
        rerun->read(other, rerun, answer);
    }
    return true;
}

static bool measure(struct run *other, const struct rerun *rerun, void *answer) {
    run_stop_judging(other);
    run_until(other, other->scenario->duration);
    run_finish_measures(other);
    if (run_is_whole(other) && other->analysis != nullptr) {
        analysis_take_run(other->analysis);
        analysis_end(other->analysis);
    }
    if (run_is_whole(other)) {
        rerun->read(other, rerun, answer);
    }
    return run_is_whole(other);
}

static bool watch_backlogs(struct run *other, const struct rerun *rerun, struct backlog_sighting *sighting) {
    struct backlogs *backlogs = backlogs_new(other);
    if (rerun->without_faults) {
        cluster_cancel_faults(other->cluster);
    }
    run_stop_judging(other);
    backlogs_follow(backlogs, other);
    const bool is_whole = backlogs_next(backlogs) == SIM_NEVER;
    if (is_whole) {
        run_finish_measures(other);
        sighting->growth = backlogs_find_growth(backlogs, false);
        sighting->level = backlogs_last_level(backlogs, rerun->context);
        sighting->events = world_events(other->world);
    }
    backlogs_free(backlogs);
    return is_whole;
}

static enum rerun_end execute(struct evaluation *evaluation, const struct rerun *rerun, struct scenario *scenario,
                              struct allowance allowance, void *answer) {
    const struct policy *policy = &policies[rerun->change];
    if (!policy->keeps_expectations) {
        scenario->expectations = rerun->only;
        scenario->expectation_count = rerun->only != nullptr;
        scenario->answer = nullptr;
        scenario->is_changed = false;
    }
    const struct run_options options = options_of(evaluation->run, rerun, &allowance);
    const struct evaluation_plan usual = {.skips_findings = policy->ending != ANALYSED, .control = CONTROL_NEVER};
    struct run *other = evaluation_begin(scenario, &options, rerun->plan != nullptr ? rerun->plan : &usual);
    const bool has_answer = policy->ending == JUDGED             ? judge(other, rerun, answer)
                            : policy->ending == BACKLOGS_WATCHED ? watch_backlogs(other, rerun, answer)
                                                                 : measure(other, rerun, answer);
    const uint64_t events = world_events(other->world);
    const bool is_interrupted = interrupt_is_asked() || (other->was_stopped && rerun->change == RERUN_UNCHANGED);
    spend(evaluation->spending, policy->budget, events);
    evaluation->run->result->further_events += events + other->result->further_events;
    run_free(other);
    if (has_answer || is_interrupted) {
        return has_answer ? RERUN_RAN : RERUN_INTERRUPTED;
    }
    return events > allowance.most_events ? RERUN_NO_BUDGET : RERUN_IMPOSSIBLE;
}

static enum rerun_end read_callers_run(const struct evaluation *evaluation, const struct rerun *rerun, void *answer) {
    const struct run *unchanged = nullptr;
    const enum rerun_end end = evaluation->plan.find_unchanged(evaluation->plan.context, evaluation->run, &unchanged);
    if (end == RERUN_RAN) {
        rerun->read(unchanged, rerun, answer);
    }
    return end;
}

static enum rerun_end plan_and_run(struct evaluation *evaluation, const struct rerun *rerun, void *answer) {
    if (rerun->change == RERUN_UNCHANGED && evaluation->plan.find_unchanged != nullptr) {
        return read_callers_run(evaluation, rerun, answer);
    }
    const struct allowance allowance = allowance_of(evaluation, rerun);
    if (interrupt_is_asked()) {
        return RERUN_INTERRUPTED;
    }
    if (!allowance.can_begin) {
        return RERUN_NO_BUDGET;
    }
    if (!has_memory(rerun)) {
        return RERUN_NO_MEMORY;
    }
    [[gnu::cleanup(variation_free)]] struct variation variation = {};
    return variation_make(&variation, evaluation->run, rerun)
               ? execute(evaluation, rerun, &variation.scenario, allowance, answer)
               : RERUN_IMPOSSIBLE;
}

static enum rerun_end answer_rerun(struct planner *planner, const struct rerun *rerun, void *answer) {
    struct evaluation *evaluation = (struct evaluation *)planner;
    assert(evaluation->run->is_finished && rerun->change < RERUN_CHANGES);
    const enum rerun_end end = plan_and_run(evaluation, rerun, answer);
    crash_about(evaluation->run->cluster);
    return end;
}

void planner_begin(struct evaluation *evaluation) {
    evaluation->planner.rerun = answer_rerun;
    evaluation->spending = arena_alloc(world_state(evaluation->run->world), sizeof *evaluation->spending);
}
