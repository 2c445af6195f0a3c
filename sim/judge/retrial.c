#include "sim/judge/retrial.h"

#include "sim/base/interrupt.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/run/crash.h"

#include <math.h>

enum { LEAST_BUDGET = 2000000, RUNS_IN_BUDGET = 8, MOST_OTHER_SEEDS = 3 };

/* A suspect is to blame if a fifth of the symptom goes with it. Less may be chance, because a change shifts all later
 * random numbers. */
static const double most_remaining = 0.8;

uint64_t retrials_budget(const struct run *run) {
    const uint64_t events = RUNS_IN_BUDGET * run->events;
    if (scenario_has_programs(run->scenario) || run->was_stopped) {
        return 0;
    }
    return events > LEAST_BUDGET ? events : LEAST_BUDGET;
}

uint64_t retrials_left(const struct run *run) {
    const uint64_t budget = retrials_budget(run);
    return budget > *run->retried_events ? budget - *run->retried_events : 0;
}

void retrials_spend(const struct run *run, uint64_t events) {
    *run->retried_events += events;
}

static bool is_within_budget(void *context, const struct run_progress *progress) {
    return progress->events <= retrials_left(context);
}

/* Whether the symptom's run has reached its time `harmless_at`, with every request served so far. */
static bool has_come_through(struct run *run, const struct run_symptom *symptom) {
    if (symptom->harmless_at == 0 || symptom->harmless_at >= run->scenario->duration) {
        return false;
    }
    run_until(run, symptom->harmless_at);
    return !run->was_stopped && measures_follow(run->measures).failed == 0;
}

bool retrial_measure(const struct run *own, const struct scenario *scenario, uint64_t seed,
                     const struct run_symptom *symptom, double *amount) {
    if (retrials_left(own) == 0 || interrupt_is_asked() || !range_can_spare(room_for_run())) {
        return false;
    }
    struct scenario tried = *scenario;
    tried.seed = seed;
    tried.answer = NULL;
    tried.expectations = symptom->expectation;
    tried.expectation_count = symptom->expectation != NULL;
    tried.is_changed = false;
    const struct run_options options = {.tie_salt = own->options.tie_salt,
                                        .linear_steps = own->options.linear_steps,
                                        .is_lean = !symptom->needs_operations,
                                        .skips_claims = true,
                                        .progress = is_within_budget,
                                        .progress_context = (void *)own};
    struct run *run = run_prepare(&tried, &options);
    if (has_come_through(run, symptom)) {
        *amount = 0;
    } else if (!run->was_stopped) {
        run_until(run, symptom->until > 0 && symptom->until < tried.duration ? symptom->until : tried.duration);
        if (!run->was_stopped) {
            run_conclude(run);
            *amount = symptom->measure(symptom, run);
        }
    }
    const bool is_whole = !run->was_stopped;
    retrials_spend(own, world_events(run->world));
    run_free(run);
    crash_about(own->cluster);
    return is_whole;
}

/* A rare failure also vanishes by luck when anything changes. So a second seed has to show it, and to lose it. */
enum blame retrial_blame(const struct run *run, const struct scenario *without, const struct run_symptom *symptom,
                         double *remaining) {
    if (symptom->amount <= 0 || !retrial_measure(run, without, run->seed, symptom, remaining)) {
        return BLAME_UNPROVEN;
    }
    if (*remaining >= most_remaining * symptom->amount) {
        return BLAME_INNOCENT;
    }
    for (uint64_t seed = run->seed + 1; seed != run->seed + 1 + MOST_OTHER_SEEDS; seed++) {
        double with_suspect, without_suspect;
        if (!retrial_measure(run, run->scenario, seed, symptom, &with_suspect)) {
            return BLAME_UNPROVEN;
        }
        if (with_suspect > 0) {
            const bool is_weaker = retrial_measure(run, without, seed, symptom, &without_suspect) &&
                                   without_suspect < most_remaining * with_suspect;
            return is_weaker ? BLAME_GUILTY : BLAME_UNPROVEN;
        }
    }
    return BLAME_UNPROVEN;
}

double retrial_failed_share(const struct run *run, const struct window *window) {
    double nines;
    return window != NULL && measures_value(run->measures, "nines", window, &nines) ? pow(10, -nines) : 0;
}

uint32_t retrial_leader_changes(const struct run *run, uint32_t system) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        count += cluster_system_of(run->cluster, measures_leadership(run->measures, i)->leader) == system;
    }
    return count > 0 ? count - 1 : 0;
}
