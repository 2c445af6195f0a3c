#include "sim/search/why/turning_point.h"

#include "sim/base/memory.h"
#include "sim/base/wall_clock.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/cores.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/report/run_report.h"
#include "sim/run/branch.h"
#include "sim/search/why/turning_point_event.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { USUAL_FUTURES = 24, FIRST_MOMENTS = 13, FEW_FUTURES = 6, FEW_MOMENTS = 8 };

struct search {
    const struct turning_options *options;
    struct turning_point *turning;
    struct run *run;
    struct snapshot *snapshots[TURNING_MOMENTS]; /* one per moment */
    enum turning_outcome *outcomes;              /* outcomes of each moment's branches */
    uint32_t asked, done; /* index of the moment whose branches are running, and how many of them are done */
    double ends_at;       /* in real time; 0: never */
    bool is_hurried;      /* there is no time to spread moments, so the search only halves */
};

/* ---- Branches ---- */

static bool fails_alike(const struct fingerprint *a, const struct fingerprint *b) {
    char names[2][64];
    return a->text[0] != '\0' && strcmp(fingerprint_check_name(a, names[0], sizeof names[0]),
                                        fingerprint_check_name(b, names[1], sizeof names[1])) == 0;
}

static enum turning_outcome *outcomes_of(const struct search *search, uint32_t moment) {
    return search->outcomes + (size_t)moment * search->turning->futures;
}

/* An analysis watches its run from the start, so such a branch cannot begin with a snapshot. */
static bool future_has_finding(const struct search *search, uint64_t future) {
    const struct turning_moment *moment = &search->turning->moments[search->asked];
    struct scenario scenario = *search->run->scenario;
    struct run_report *report = memory_new(1, sizeof *report);
    struct run *run = evaluation_begin(&scenario, &search->run->options, NULL);
    run_until(run, moment->at - 1);
    run_advance(run, moment->at, moment->events - world_events(run->world));
    run_choose_future(run, future);
    if (scenario.chance.seed == 0 || scenario.chance.from > moment->at) { /* so that the control run branches too */
        scenario.chance = (struct chance_config){moment->at, future};
    }
    run_until(run, scenario.duration);
    evaluation_finish(run);
    run_report_take(run, NULL, report);
    bool has_it = false;
    for (uint32_t i = 0; i < findings_count(&report->findings, FINDING_FAILURE); i++) {
        const struct fingerprint fingerprint = fingerprint_of_finding(report->findings.items[i].fact.kind);
        has_it = has_it || fingerprint_is_same(&fingerprint, &search->turning->trial.fingerprint);
    }
    run_free(run);
    free(report);
    return has_it;
}

/* Runs in another process, so this process's run does not change. */
static int run_future(void *context, uint64_t task, struct text *out) {
    const struct search *search = context;
    struct run *run = search->run;
    (void)out;
    trial_watch();
    if (fingerprint_is_finding(&search->turning->trial.fingerprint)) {
        return future_has_finding(search, task + 1);
    }
    run_restore(run, search->snapshots[search->asked]);
    run_choose_future(run, task + 1);
    run_until(run, search->turning->until);
    evaluation_finish(run);
    struct fingerprint fingerprint = fingerprint_of(run);
    return fails_alike(&fingerprint, &search->turning->trial.fingerprint);
}

static bool count_failure(void *context, const struct worker_result *result) {
    struct search *search = context;
    search->turning->moments[search->asked].failed += result->status == 1;
    outcomes_of(search, search->asked)[result->task] = result->status == 1   ? FUTURE_FAILS
                                                       : result->status == 0 ? FUTURE_HOLDS
                                                                             : FUTURE_UNKNOWN;
    search->done++;
    if (search->options->progress != NULL) {
        search->options->progress(search->options->progress_context, search->turning, search->done);
    }
    search->turning->is_late = search->ends_at > 0 && wall_seconds() > search->ends_at;
    return !search->turning->is_late;
}

/* ---- Moments ---- */

/* Moves the moments from index `from` onwards so that they start at index `to`. */
static void move_moments(struct search *search, uint32_t from, uint32_t to) {
    struct turning_point *turning = search->turning;
    uint32_t count = turning->count - from;
    memmove(&turning->moments[to], &turning->moments[from], count * sizeof turning->moments[0]);
    memmove(&search->snapshots[to], &search->snapshots[from], count * sizeof search->snapshots[0]);
    memmove(outcomes_of(search, to), outcomes_of(search, from),
            (size_t)count * turning->futures * sizeof *search->outcomes);
    turning->count = to + count;
}

/* Returns false if the process received a request to stop meanwhile. */
static bool advance(struct run *run, uint64_t events) {
    enum { STEP = 100000 };
    while (events > 0 && stop_signal() == 0) {
        uint64_t most = events < STEP ? events : STEP;
        events -= run_advance(run, run->scenario->duration, most) == most ? most : events;
    }
    return stop_signal() == 0;
}

/* Adds the moment after `events` events at `index`, continuing from the moment before it. Returns false, without adding
 * the moment, if the process received a request to stop. */
static bool add_moment(struct search *search, uint32_t index, uint64_t events) {
    struct turning_point *turning = search->turning;
    if (turning->is_late) {
        return false;
    }
    if (index > 0) {
        run_restore(search->run, search->snapshots[index - 1]);
    }
    turning->is_stopped = !advance(search->run, index > 0 ? events - turning->moments[index - 1].events : 0);
    if (turning->is_stopped) {
        return false;
    }
    move_moments(search, index, index + 1);
    search->snapshots[index] = run_save(search->run, index > 0 ? search->snapshots[index - 1] : NULL);
    turning->moments[index] =
        (struct turning_moment){.events = world_events(search->run->world), .at = world_now(search->run->world)};
    search->asked = index;
    search->done = 0;
    workers_run(turning->futures, search->options->jobs, run_future, count_failure, search);
    turning->is_stopped = search->done < turning->futures;
    if (turning->is_stopped) {
        snapshot_free(search->snapshots[index]);
        move_moments(search, index + 1, index);
    }
    return !turning->is_stopped;
}

static int rise_after(const struct turning_point *turning, uint32_t index) {
    return (int)turning->moments[index + 1].failed - (int)turning->moments[index].failed;
}

/* Finds the steepest rise between the moments `first` and `last`; the first one wins a tie. */
static uint32_t steepest(const struct turning_point *turning, uint32_t first, uint32_t last) {
    uint32_t best = first;
    for (uint32_t i = first + 1; i < last; i++) {
        best = rise_after(turning, i) > rise_after(turning, best) ? i : best;
    }
    return best;
}

/* Whether the failing share rises significantly from one moment to the next: by more than twice the standard error of a
 * difference between two shares. */
static bool tells_apart(uint32_t futures, uint32_t before, uint32_t after) {
    double count = futures, share = ((double)before + after) / (2 * count);
    return (double)after - before > 2 * sqrt(2 * count * share * (1 - share));
}

static bool is_rise(const struct turning_point *turning, uint32_t index) {
    return tells_apart(turning->futures, turning->moments[index].failed, turning->moments[index + 1].failed);
}

/* ---- How long branches run ---- */

#define LEAST_ROOM SIM_SECOND

/* Returns the scenario with another duration. Clients that ran to the old end run to the new end. `workloads` must have
 * room for the scenario's workloads. */
static struct scenario lasting(const struct scenario *scenario, sim_time duration, struct workload_config *workloads) {
    struct scenario longer = *scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        workloads[i] = scenario->workloads[i];
        if (workloads[i].until == workload_usual_end(&workloads[i], scenario->duration)) {
            workloads[i].until = workload_usual_end(&workloads[i], duration);
        }
    }
    longer.workloads = workloads;
    longer.duration = duration;
    return longer;
}

/* Some runs end right after their failure, as shrunk ones do. Branches in which the same failure comes a little later
 * need more time, so they start from a longer run, provided that it fails in the same way. */
static struct scenario with_room(const struct scenario *scenario, const struct trial *trial,
                                 struct workload_config *workloads) {
    if (trial->failed_at < 0 || trial->failed_at > scenario->duration) { /* the user's tests may end after it */
        return *scenario;
    }
    sim_time share = trial->failed_at / 5, room = share > LEAST_ROOM ? share : LEAST_ROOM;
    struct scenario other = lasting(scenario, trial->failed_at + room, workloads);
    struct trial again = trial_of_scenario(&other, false);
    bool is_same = again.failed_at == trial->failed_at && fails_alike(&again.fingerprint, &trial->fingerprint);
    return is_same ? other : *scenario;
}

/* ---- The whole ---- */

static bool goes_on(void *context, const struct run_progress *progress) {
    (void)context;
    (void)progress;
    return stop_signal() == 0;
}

static uint64_t events_until(const struct scenario *scenario, const struct run_options *options, sim_time at) {
    struct run_options watched = *options;
    watched.progress = goes_on;
    struct run *run = evaluation_begin(scenario, &watched, &evaluation_of_rows);
    run_until(run, at);
    uint64_t events = world_events(run->world);
    run_free(run);
    return events;
}

/* Narrows the rise down to one event, if a single event causes it. For a gradual rise, the result is the closest pair
 * of moments with most of the rise between them. */
static void narrow(struct search *search) {
    struct turning_point *turning = search->turning;
    uint32_t at = steepest(turning, 0, turning->count - 1);
    int whole = rise_after(turning, at);
    bool is_event = false;
    while (is_rise(turning, at) && !is_event) {
        uint64_t first = turning->moments[at].events, last = turning->moments[at + 1].events;
        is_event = last - first <= 1;
        if (is_event || 4 * rise_after(turning, at) >= 3 * whole) {
            turning->before = at;
            turning->after = at + 1;
        }
        if (is_event || turning->count == TURNING_MOMENTS) {
            break;
        }
        if (!add_moment(search, at + 1, first + (last - first) / 2)) {
            break;
        }
        turning->after++; /* the new moment was inserted before it */
        at = steepest(turning, at, at + 2);
    }
    if (is_event) {
        turning_name_event(turning, search->run, search->snapshots[turning->before],
                           outcomes_of(search, turning->before));
    }
}

/* Spreads moments from the beginning to the failure, at most one for each event. If so many branches fail from the
 * beginning that no rise could be significant, the first and the last moment are enough. */
static void spread(struct search *search, uint64_t events) {
    struct turning_point *turning = search->turning;
    uint64_t steps = 0, most = events < FIRST_MOMENTS ? events : FIRST_MOMENTS - 1;
    if (add_moment(search, 0, 0)) {
        uint32_t failed = turning->moments[0].failed;
        bool is_certain =
            failed * 10 >= turning->futures * 9 && !tells_apart(turning->futures, failed, turning->futures);
        steps = is_certain || most == 0 || search->is_hurried ? 1 : most;
    }
    for (uint32_t i = 1; i <= steps && add_moment(search, i, events * i / steps); i++) {
    }
}

/* Fewer branches reveal only large differences, but that is better than no answer. Some runs are needed besides them.
 */
static void plan_time(struct search *search, double began, double run_s) {
    const struct turning_options *options = search->options;
    struct turning_point *turning = search->turning;
    const double jobs = options->jobs > 0 ? options->jobs : cores_given();
    search->ends_at = began + options->seconds - 2 * run_s;
    const double runs = (search->ends_at - wall_seconds()) / (run_s + 1e-6) * jobs;
    search->is_hurried = runs < (double)TURNING_USUAL_MOMENTS * turning->futures;
    if (options->futures == 0 && runs < (double)FEW_MOMENTS * turning->futures) {
        turning->futures = runs > FEW_MOMENTS * FEW_FUTURES ? (uint32_t)(runs / FEW_MOMENTS) : FEW_FUTURES;
    }
}

void turning_find(const struct scenario *scenario, const struct turning_options *options,
                  struct turning_point *turning) {
    const struct run_options running = trial_options(scenario, 0);
    memset(turning, 0, sizeof *turning);
    turning->before = UINT32_MAX;
    turning->node = NODE_NONE;
    turning->futures = options->futures > 0 ? options->futures : USUAL_FUTURES;
    const double began = wall_seconds();
    turning->trial = trial_of_scenario(scenario, true);
    const double run_s = wall_seconds() - began;
    turning->is_stopped = stop_signal() != 0;
    bool is_crash = turning->trial.fingerprint.ends_process; /* running it would crash this process */
    if (turning->is_stopped || turning->trial.fingerprint.text[0] == '\0' || is_crash) {
        return;
    }
    sim_time failed_at = turning->trial.failed_at >= 0 ? turning->trial.failed_at : turning->trial.ended;
    struct workload_config *workloads = memory_new(scenario->workload_count + 1, sizeof *workloads);
    const struct scenario roomy = with_room(scenario, &turning->trial, workloads);
    uint64_t events = events_until(&roomy, &running, failed_at);
    turning->until = roomy.duration;
    struct search search = {
        .options = options, .turning = turning, .run = evaluation_begin(&roomy, &running, &evaluation_of_rows)};
    if (options->seconds > 0) {
        plan_time(&search, began, run_s);
    }
    search.outcomes = memory_new((size_t)TURNING_MOMENTS * turning->futures, sizeof *search.outcomes);
    spread(&search, events);
    if (turning->count > 1) {
        narrow(&search);
    }
    run_free(search.run);
    free(search.outcomes);
    free(workloads);
}

/* ---- For an existing run ---- */

/* True if the run failed for any reason other than a missing expected violation. */
static bool fails_by_itself(const struct run *run) {
    const struct run_expectation *broken = fingerprint_expectation(run);
    return broken != NULL ? broken->expectation->kind != EXPECT_CHECK : result_verdict(run->result) == VERDICT_VIOLATED;
}

bool turning_has_failure(const struct run *run) {
    bool is_violated = false;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        is_violated = is_violated || run->result->checks[i].result.verdict == VERDICT_VIOLATED;
    }
    return is_violated || fails_by_itself(run);
}

void turning_of_run(const struct run *run, const struct turning_options *options, struct turning_point *turning) {
    struct scenario scenario = *run->scenario;
    struct expectation *to_hold = memory_new(scenario.expectation_count + 1, sizeof *to_hold);
    for (uint32_t i = 0; i < scenario.expectation_count; i++) {
        to_hold[i] = scenario.expectations[i];
        to_hold[i].is_violated = to_hold[i].is_violated && fails_by_itself(run);
    }
    const struct run_check *failure = run_first_failure(run);
    if (failure != NULL && failure->is_claim) {
        to_hold[scenario.expectation_count++] = (struct expectation){.kind = EXPECT_CHECK, .subject = failure->name};
    }
    scenario.expectations = to_hold;
    scenario.seed = run->seed;
    scenario.tie_salt = run->options.tie_salt != 0 ? run->options.tie_salt : scenario.tie_salt;
    turning_find(&scenario, options, turning);
    free(to_hold);
}

sim_time turning_decided_at(const struct turning_point *turning) {
    return turning->before != UINT32_MAX ? turning->moments[turning->after].at : -1;
}
