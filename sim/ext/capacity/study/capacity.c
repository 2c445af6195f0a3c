#include "sim/ext/capacity/study/capacity.h"

#include "sim/analysis/load/backlog.h"
#include "sim/analysis/load/load_dial.h"
#include "sim/analysis/service/unserved.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/evaluate/seed_sensitivity.h"
#include "sim/ext/capacity/study/feed_knee.h"
#include "sim/ext/capacity/study/feed_posts.h"
#include "sim/ext/capacity/study/knee.h"
#include "sim/ext/services/analysis/later_work.h"
#include "sim/format/json.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/judge/measurement.h"
#include "sim/judge/vacuous.h"
#include "sim/report/design/load_words.h"
#include "sim/report/expectation.h"
#include "sim/report/findings/tell.h"
#include "sim/report/reasons.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { SEEDS_FOR_ONE_FAILURE = 20, STEADY_SEEDS = 5, LARGEST_ROUND = 16 };

static const double precision = 0.02;       /* bisection ends when two loads differ by at most this share */
static const double short_precision = 0.05; /* of short runs, likewise */
/* A run cannot tell a backlog that grows slowly from a steady one, so the capacity is this share below the lowest load
 * at which one was seen to grow. */
static const double headroom = 0.03;
static const double few_failures = 0.01; /* beyond those that happen at any load */
static const double full_share = 0.97;
static const double suggested_share = 0.85;     /* of the fullest resource; most limits lie near it */
static const double least_telling_share = 0.04; /* if nothing is busier, what limits the load may not be measured */

struct search {
    const struct capacity_options *options;
    struct load_dial dial;
    struct text *errors;
    uint32_t runs;
    double most_failed; /* share of the operations that may fail */
    double most_lost;   /* the same for the work that follows their replies; 0: not measured yet */
    bool has_load;      /* in some whole run, as vacuous_has_measured_load says */
    bool has_failed;    /* a scenario was not valid, or the search was stopped */
};

/* What is known about one seed. */
struct bracket {
    uint64_t seed;
    double held, failed; /* the highest load that held, and the lowest that failed; 0: none so far */
    struct text failure;
    bool is_backlog; /* one grows at `failed` */
    struct utilisation utilisation;
    struct findings *findings; /* as in struct capacity */
    struct scenario *brief;    /* as in struct capacity */
    double settling_s;         /* with `brief`, as in struct knee */
};

/* ---- One run ---- */

/* An expectation that demonstrates a fault or a weakness is no requirement. */
static bool is_requirement(const struct expectation *expectation) {
    return !expectation->is_effect &&
           (expectation->kind == EXPECT_METRIC || (expectation->kind == EXPECT_CHECK && !expectation->is_violated));
}

static bool has_goals(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].kind == EXPECT_METRIC && is_requirement(&scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

/* An overloaded system leaves requests that hang at the end, so a limit that they could break is not met. */
static bool is_met(const struct run *run, const struct run_expectation *judged) {
    if (!judged->has_value || !expectation_allows(judged->expectation, judged->value)) {
        return false;
    }
    const struct measurement figure =
        measurement_of_limit(run, judged->expectation, WIDEN_UNFINISHED | WIDEN_CLOSED_LOAD);
    return !figure.is_known || bounds_verdict(&figure.bounds, judged->expectation) == VERDICT_HOLDS;
}

/* Adds the first requirement that the run fails to `failure`. A metric without a value fails: nothing succeeded. */
static bool meets_requirements(const struct run *run, struct text *failure) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        struct run_expectation judged = run->result->expectations[i];
        if (judged.expectation->kind == EXPECT_METRIC && is_requirement(judged.expectation) && !is_met(run, &judged)) {
            judged.verdict = VERDICT_VIOLATED; /* the run may excuse it, because its load was changed */
            judged.is_gone = false;
            expectation_outcome(&judged, failure);
            return false;
        }
    }
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run_check_is_unexpected(&run->result->checks[i])) {
            text_add(failure, "%s is violated", run->result->checks[i].label);
            return false;
        }
    }
    return true;
}

/* What one run shows. */
struct trial {
    struct text failure; /* empty: the load holds */
    bool is_backlog;
    struct utilisation utilisation;
    struct findings *findings; /* only if the load holds */
    struct so_far operations;
    struct later_work later;
    uint64_t successes; /* including the warm-up */
};

static void trial_free(struct trial *trial) {
    text_free(&trial->failure);
    utilisation_free(&trial->utilisation);
    free(trial->findings);
}

static bool on_progress(void *context, const struct run_progress *progress) {
    (void)progress;
    struct backlogs *const *backlogs = (struct backlogs *const *)context;
    if (*backlogs != NULL) {
        backlogs_look(*backlogs);
    }
    return stop_signal() == 0;
}

static void stop_search(struct search *search) {
    text_add(search->errors, "the search was stopped\n");
    search->has_failed = true;
}

static double failed_share(struct so_far operations) {
    return operations.failed > 0 ? (double)operations.failed / (double)(operations.ok + operations.failed) : 0;
}

/* The share of the resource that fills up first; 0: none is measured. */
static double fullest_share(const struct utilisation *utilisation) {
    double share = 0;
    for (uint32_t i = 0; i < utilisation->count; i++) {
        share = utilisation->resources[i].kind != RESOURCE_SYNCS ? fmax(share, utilisation->resources[i].share) : share;
    }
    return share;
}

static void judge_trial(const struct search *search, const struct run *run, struct backlogs *backlogs,
                        struct trial *trial) {
    const struct backlog_growth growth =
        backlogs_find_growth(backlogs, fullest_share(&trial->utilisation) >= full_share);
    trial->is_backlog = growth.per_second > 0;
    if (meets_requirements(run, &trial->failure)) {
        if (trial->is_backlog) {
            text_add(&trial->failure, "%s", backlog_growth_words(run->scenario, &growth).text);
        } else if (failed_share(trial->operations) > search->most_failed) {
            text_add(&trial->failure, "%.1f%% of the operations fail", 100 * failed_share(trial->operations));
        }
    }
}

static struct run_options trial_options(struct backlogs **backlogs) {
    return (struct run_options){.keep = KEEP_ONLY_METRICS,
                                .checks = CHECKS_DEFER_SOMETIMES,
                                .progress = on_progress,
                                .progress_context = (void *)backlogs};
}

static void add_failure(const struct run_finding *failure, struct trial *trial) {
    text_add(&trial->failure, "%s: %s", finding_kinds[failure->fact.kind].name, finding_words(failure).text);
}

/* The findings take time, so only a load that holds otherwise gets them. */
static void take_findings(struct run *run, struct run_report *report, struct trial *trial) {
    if (run->was_stopped || trial->failure.length > 0) {
        return;
    }
    evaluation_finish(run);
    run_report_take(run, NULL, report);
    trial->findings = findings_copy(&report->findings);
    const struct run_finding *failure = run_report_first_failure(report);
    for (const struct run_expectation *it = run->result->expectations;
         it < run->result->expectations + run->result->expectation_count; it++) {
        const bool is_bound = it->expectation->kind == EXPECT_METRIC && is_requirement(it->expectation);
        if (is_bound && it->verdict == VERDICT_INCONCLUSIVE && limit_is_on_uptime(it->expectation) &&
            trial->failure.length == 0 && failure == NULL) {
            expectation_outcome(it, &trial->failure);
        }
    }
    if (failure != NULL) {
        add_failure(failure, trial);
    }
}

/* Runs the scenario at `load`. The trial is empty if the search has failed. */
static struct trial run_trial(struct search *search, uint64_t seed, double load) {
    const struct capacity_options *options = search->options;
    struct trial trial = {.is_backlog = false};
    char words[48];
    load_dial_print(search->dial.counts_clients, load, words, sizeof words);
    if (options->progress != NULL && !options->progress(options->context, seed, words)) {
        stop_search(search);
        return trial;
    }
    struct scenario *scenario = load_dial_turn(&search->dial, options->models, load, seed, search->errors);
    if (scenario == NULL) {
        search->has_failed = true;
        return trial;
    }
    struct backlogs *backlogs = NULL;
    const struct run_options running = trial_options(&backlogs);
    struct run_report *report = memory_new(1, sizeof *report);
    struct run *run = evaluation_begin(scenario, &running, &(struct evaluation_plan){.control = CONTROL_IF_NEEDED});
    backlogs = backlogs_new(run);
    trial.utilisation = utilisation_measure(run);
    if (run->was_stopped) {
        utilisation_free(&trial.utilisation);
        stop_search(search);
    } else {
        trial.operations = measures_follow(run->measures);
        evaluation_judge_rows(run);
        search->runs++;
        search->has_load = search->has_load || vacuous_has_measured_load(run);
        trial.successes = load_ended(run->load).ok;
        trial.later = later_work_of(run);
        judge_trial(search, run, backlogs, &trial);
    }
    take_findings(run, report, &trial);
    free(report);
    backlogs_free(backlogs);
    run_free(run);
    scenario_free(scenario);
    return trial;
}

/* Hardly more than the usual share: one point, plus three standard errors. */
static double allowed_share(double usual, double count) {
    return usual + few_failures + 3 * sqrt(usual * (1 - usual) / (count + 1));
}

/* Work that is dropped, or fails after its reply, is not kept up with. Faults and errors lose some at any load, so the
 * load is lowered until that no longer helps. */
static void judge_later_work(struct search *search, uint64_t seed, double load, struct trial *trial) {
    if (trial->failure.length > 0 || trial->later.lost <= few_failures) {
        return;
    }
    struct later_work usual = trial->later;
    for (bool helps = search->most_lost == 0; helps && load > search->dial.least && !search->has_failed;) {
        load = load_dial_round(&search->dial, load / 4);
        struct trial lower = run_trial(search, seed, load);
        const bool is_clearly_less = allowed_share(lower.later.lost, lower.later.count) < usual.lost;
        const bool is_busy = fullest_share(&lower.utilisation) >= 0.5;
        helps = lower.later.lost > 0 && (is_busy || is_clearly_less);
        usual = lower.later;
        trial_free(&lower);
    }
    if (search->most_lost == 0) {
        search->most_lost = allowed_share(usual.lost, usual.count) + 3 / (usual.count + 1); /* few can hide that many */
    }
    if (trial->later.lost > search->most_lost) {
        text_add(&trial->failure, "%.1f%% of the %s", 100 * trial->later.lost, trial->later.words);
        trial->is_backlog = true;
    }
}

/* A trial that leaves out the start-up is another run than the scenario's own, and may be luckier with its faults. */
static void judge_as_written(const struct search *search, uint64_t seed, double load, struct trial *trial) {
    struct load_dial dial = search->dial;
    const bool differs = dial.begins > 0 || dial.warmup > 0;
    if (trial->failure.length > 0 || !differs || load != dial.own) {
        return;
    }
    dial.begins = dial.warmup = 0;
    struct scenario *scenario = load_dial_turn(&dial, search->options->models, load, seed, search->errors);
    if (scenario == NULL) {
        return;
    }
    struct backlogs *none = NULL;
    const struct run_options running = trial_options(&none);
    struct run *run = evaluate(scenario, &running, NULL);
    const struct run_finding failure = run_report_failure_of(run);
    if (failure.fact.kind != FINDING_KINDS && !run->was_stopped) {
        add_failure(&failure, trial);
    }
    run_free(run);
    scenario_free(scenario);
}

/* Runs the scenario at `load`, and narrows the bracket. */
static void try_load(struct search *search, struct bracket *bracket, double load) {
    struct trial trial = run_trial(search, bracket->seed, load);
    judge_later_work(search, bracket->seed, load, &trial);
    judge_as_written(search, bracket->seed, load, &trial);
    if (search->has_failed) {
        trial_free(&trial);
        return;
    }
    const bool holds = trial.failure.length == 0;
    if (holds || bracket->held == 0) {
        utilisation_free(&bracket->utilisation);
        bracket->utilisation = trial.utilisation;
    } else {
        utilisation_free(&trial.utilisation);
    }
    if (holds) {
        if (bracket->failed == 0) {
            load_dial_note(&search->dial, load, trial.successes);
        }
        bracket->held = load;
        free(bracket->findings);
        bracket->findings = trial.findings;
    } else {
        free(trial.findings);
        bracket->failed = load;
        bracket->is_backlog = trial.is_backlog;
        text_free(&bracket->failure);
        bracket->failure = trial.failure;
    }
}

static void bracket_free(struct bracket *bracket) {
    text_free(&bracket->failure);
    utilisation_free(&bracket->utilisation);
    free(bracket->findings);
    scenario_free(bracket->brief);
}

/* ---- What is no overload ---- */

/* Expectations about elections are about the start, too. */
static bool needs_start(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->kind == EXPECT_METRIC && is_requirement(expectation) &&
            strstr(expectation->subject, "election.") != NULL) {
            return true;
        }
    }
    return false;
}

/* When the last system has its first leader, of those that have one by `until`. */
static sim_time ready_at(struct run *run, sim_time until) {
    run_until(run, until);
    run->was_stopped = true;
    run_finish_measures(run);
    sim_time *first = memory_new(run->scenario->system_count, sizeof *first), ready = 0;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *leadership = measures_leadership(run->measures, i);
        sim_time *of_system = &first[cluster_system_of(run->cluster, leadership->leader)];
        if (*of_system == 0 || leadership->from + 1 < *of_system) {
            *of_system = leadership->from + 1;
        }
    }
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        ready = first[i] > ready ? first[i] : ready;
    }
    free(first);
    return ready;
}

/* Requests fail or wait at any load until the systems have elected their leaders, and near the limit that backlog would
 * last. So the load begins after the elections, and the warm-up lasts as long again, while callers find the leaders. */
static void skip_start_up(struct search *search, uint64_t seed) {
    const struct scenario *scenario = search->dial.scenario;
    sim_time begins = scenario->duration, ends = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        begins = workload->from < begins ? workload->from : begins;
        ends = workload->until > ends ? workload->until : ends;
    }
    const sim_time counts_from = scenario->warmup > begins ? scenario->warmup : begins;
    const sim_time longest =
        (ends < scenario->duration ? ends : scenario->duration) / 4; /* half remains to be judged */
    search->dial.warmup = search->dial.begins = 0;
    if (counts_from >= longest || needs_start(scenario)) {
        return;
    }
    struct text errors = {0}; /* the first trial reports them */
    struct scenario *idle = load_dial_turn(&search->dial, search->options->models, search->dial.least, seed, &errors);
    if (idle != NULL) {
        struct backlogs *none = NULL;
        struct run *run = evaluation_begin(idle,
                                           &(struct run_options){.checks = CHECKS_NO_CLAIMS | CHECKS_DEFER_SOMETIMES,
                                                                 .progress = on_progress,
                                                                 .progress_context = (void *)&none},
                                           &evaluation_of_rows);
        const sim_time ready = ready_at(run, longest);
        if (ready > counts_from + 1) {
            search->dial.warmup = ((2 * ready - begins) / SIM_MILLISECOND + 1) * SIM_MILLISECOND;
        }
        if (ready > begins + 1) {
            search->dial.begins = (ready / SIM_MILLISECOND + 1) * SIM_MILLISECOND;
        }
        run_free(run);
    }
    scenario_free(idle);
    text_free(&errors);
}

/* Deadlines and bounded queues turn an overload into failures instead of a backlog. So without goals, hardly more may
 * fail than at a load at which nothing is half full: one point, plus three standard errors of that share. */
static void allow_usual_failures(struct search *search, uint64_t seed, double start) {
    search->most_failed = 1;
    if (has_goals(search->dial.scenario)) {
        return;
    }
    double load = load_dial_round(&search->dial, start);
    struct trial trial = run_trial(search, seed, load);
    while (!search->has_failed && trial.operations.failed > 0 && fullest_share(&trial.utilisation) >= 0.5 &&
           load > search->dial.least) {
        trial_free(&trial);
        load = load_dial_round(&search->dial, load / 4);
        trial = run_trial(search, seed, load);
    }
    const double usual = failed_share(trial.operations);
    const double count = (double)(trial.operations.ok + trial.operations.failed);
    search->most_failed = fmin(allowed_share(usual, count), 0.5);
    trial_free(&trial);
}

/* ---- One seed ---- */

/* The next load to try after `last`; 0 if the search is over. A step changes the load by at most the share `growth`,
 * and goes at most halfway through a bracket. */
static double next_load(const struct search *search, const struct bracket *bracket, double last, double growth) {
    const struct load_dial *dial = &search->dial;
    double held = bracket->held, failed = bracket->failed, step = dial->counts_clients ? 1 : 0;
    double load = last == held ? fmax(held * (1 + growth), held + step) : fmin(failed / (1 + growth), failed - step);
    if (held > 0 && failed > 0) {
        if (failed <= held * (1 + precision)) {
            return 0;
        }
        load = last == held ? fmin(load, (held + failed) / 2) : fmax(load, (held + failed) / 2);
    }
    load = load_dial_round(dial, load);
    return load == held || load == failed ? 0 : load;
}

/* The load at which the fullest resource would be nearly full; 0 if that is no better a step than doubling. */
static double suggested_load(const struct load_dial *dial, const struct bracket *bracket) {
    const double share = fullest_share(&bracket->utilisation);
    if (dial->counts_clients || bracket->failed > 0 || share < least_telling_share || share > suggested_share / 2) {
        return 0;
    }
    const double load = load_dial_round(dial, bracket->held * suggested_share / share);
    return load > bracket->held ? load : 0;
}

/* Goes back to a lower load than the highest that held. Near the limit, randomness decides whether a backlog grows, so
 * that load can fail too. The search then goes further back, in growing steps. */
static void step_back(struct search *search, struct bracket *bracket, double load) {
    bracket->held = 0;
    for (double growth = headroom; load > 0 && bracket->held == 0 && !search->has_failed;) {
        try_load(search, bracket, load);
        load = next_load(search, bracket, load, growth);
        growth = fmin(2 * growth, 1);
    }
    assert(bracket->held < bracket->failed);
}

/* Narrows the bracket until it has the seed's limit, beginning with `load`. */
static void close_in(struct search *search, struct bracket *bracket, double load, double growth) {
    while (load > 0 && !search->has_failed) {
        try_load(search, bracket, load);
        const double suggested = growth == 1 ? suggested_load(&search->dial, bracket) : 0;
        load = suggested > 0 ? suggested : next_load(search, bracket, load, growth);
        growth = suggested > 0 ? (1 - suggested_share) : fmin(2 * growth, 1);
    }
    const double safe = load_dial_round(&search->dial, bracket->failed * (1 - headroom));
    if (bracket->is_backlog && safe < bracket->held && !search->has_failed) {
        step_back(search, bracket, safe);
    }
}

static struct bracket search_seed(struct search *search, uint64_t seed, double start, double growth) {
    struct bracket bracket = {.seed = seed};
    close_in(search, &bracket, load_dial_round(&search->dial, start), growth);
    return bracket;
}

/* Short runs check nothing, so a whole run at a low load has to hold too. */
static bool holds_lightly(struct search *search, uint64_t seed, double limit) {
    struct bracket light = {.seed = seed};
    try_load(search, &light, load_dial_round(&search->dial, fmin(search->dial.own, limit / 20)));
    bracket_free(&light);
    return light.held > 0 && search->has_load;
}

/* `first` is the result of an earlier seed; NULL: there is none. Later seeds start there, with small steps. */
static struct bracket find_limit(struct search *search, uint64_t seed, const struct bracket *first, double start) {
    const struct scenario *scenario = search->dial.scenario;
    const double near = search->options->near;
    if (near > 0) {
        allow_usual_failures(search, seed, fmin(search->dial.own, near / 20));
        return search_seed(search, seed, near, precision);
    }
    struct knee knee = {0};
    if (first == NULL || first->brief != NULL) {
        knee = feed_posts_can_be_weighed(scenario)
                   ? feed_knee_find(scenario, search->options, seed)
                   : knee_find(scenario, search->options, seed, first != NULL ? first->failed : 0);
        search->runs += knee.runs;
    }
    if (first == NULL) {
        allow_usual_failures(search, seed, knee.held > 0 ? fmin(search->dial.own, knee.held / 20) : search->dial.own);
    }
    if (knee.held == 0 || !holds_lightly(search, seed, knee.held)) {
        knee_free(&knee);
        return search_seed(search, seed, start, first != NULL ? precision : 1);
    }
    if (capacity_needs_whole_runs(scenario)) {
        knee_free(&knee);
        return knee.failed > 0 ? search_seed(search, seed, knee.held, 2 * short_precision)
                               : search_seed(search, seed, start, 1);
    }
    struct bracket bracket = {.seed = seed,
                              .held = knee.held,
                              .failed = knee.failed,
                              .is_backlog = knee.failed > 0,
                              .utilisation = knee.utilisation,
                              .brief = knee.brief,
                              .settling_s = knee.settling_s};
    if (knee.failed > 0) {
        text_add(&bracket.failure, "a backlog grows");
    }
    return bracket;
}

/* ---- What would be full next ---- */

/* Cores, disks and ports have a base load and a cost for each operation, which two runs separate. The time for which
 * threads and connections are held grows near the limit, because they wait for what is full: for them, only the run
 * at half the load counts. */
static double estimate_full_at(const struct resource *resource, double load, const struct resource *before,
                               double load_before) {
    double share_before = before != NULL ? before->share : 0;
    if (resource->kind == RESOURCE_SYNCS || resource->share <= share_before * (1 + precision)) {
        return INFINITY;
    }
    if (resource->kind == RESOURCE_POOL || resource->kind == RESOURCE_OF_MODEL) {
        return share_before > 0 ? fmax(load, load_before / share_before) : load / resource->share;
    }
    return load + (1 - resource->share) * (load - load_before) / (resource->share - share_before);
}

/* The resource after the first that would be full at the lowest load; 0: none. Threads and connections that are about
 * as full as the first only wait for it. */
static uint32_t find_next(const struct capacity *capacity) {
    const struct resource *resources = capacity->utilisation.resources;
    double lowest = INFINITY;
    uint32_t next = 0;
    for (uint32_t i = 1; i < capacity->utilisation.count; i++) {
        bool only_waits = resource_may_wait_for(&resources[i], &resources[0]) &&
                          resources[i].share >= resources[0].share * (1 - 2 * precision);
        if (!only_waits && capacity->full_at[i] < lowest) {
            lowest = capacity->full_at[i];
            next = i;
        }
    }
    return next;
}

/* What was already as full at half the load is not what broke the expectations, such as slow consumers. */
static void pass_over_steady(const struct capacity *capacity) {
    struct resource *resources = capacity->utilisation.resources;
    uint32_t next = find_next(capacity);
    if (next > 0 && isinf(capacity->full_at[0]) && resources[0].kind != RESOURCE_SYNCS) {
        const struct resource steady = resources[0];
        resources[0] = resources[next];
        resources[next] = steady;
        capacity->full_at[0] = capacity->full_at[next];
        capacity->full_at[next] = INFINITY;
    }
}

static void look_ahead(struct search *search, struct capacity *capacity) {
    const struct utilisation *utilisation = &capacity->utilisation;
    struct bracket half = {.seed = capacity->seed};
    const struct load_dial whole = search->dial;
    const bool is_skipped = (capacity->brief != NULL && search->options->skips_next) || search->options->near > 0;
    if (capacity->brief != NULL) {
        search->dial = load_dial_of(capacity->brief);
    }
    double load = load_dial_round(&search->dial, capacity->held / 2);
    if (load < capacity->held && utilisation->count > 0 && !search->has_failed && !is_skipped) {
        try_load(search, &half, load);
    } else {
        load = 0;
    }
    search->dial = whole;
    free(capacity->full_at);
    capacity->full_at = memory_new(utilisation->count, sizeof *capacity->full_at);
    for (uint32_t i = 0; i < utilisation->count; i++) {
        const struct resource *resource = &utilisation->resources[i];
        capacity->full_at[i] =
            estimate_full_at(resource, capacity->held, utilisation_find(&half.utilisation, resource), load);
    }
    /* Closed clients keep the limiting resource busy over a wide range, and so does a leader that batches. */
    if (!capacity->counts_clients && capacity->brief == NULL) {
        pass_over_steady(capacity);
    }
    if (utilisation->count > 0 && isfinite(capacity->full_at[0]) && utilisation->resources[0].kind >= RESOURCE_POOL) {
        /* The first is the cause, so it does not merely wait for something else. */
        capacity->full_at[0] = fmin(capacity->full_at[0], capacity->held / utilisation->resources[0].share);
    }
    capacity->next = find_next(capacity);
    bracket_free(&half);
}

/* ---- All seeds ---- */

static bool can_search(const struct scenario *scenario, const struct load_dial *dial, struct text *errors) {
    const bool has_limit = has_goals(scenario) || !dial->counts_clients; /* closed clients wait for their replies */
    if (dial->own == 0) {
        text_add(errors,
                 "%s: there is no load to raise; expected a workload with poisson, uniform or closed arrivals\n",
                 scenario->path);
    } else if (!has_limit) {
        text_add(errors,
                 "%s: nothing says when the load is too high; with closed clients, expected a metric in \"expect\" "
                 "that is not marked \"effect\", such as {\"metric\": \"read.latency.p99\", \"at_most\": \"100ms\"}\n",
                 scenario->path);
    }
    return dial->own > 0 && has_limit;
}

static void adopt(struct capacity *capacity, struct bracket *bracket) {
    capacity->outcome = bracket->held == 0 ? CAPACITY_NONE : bracket->failed == 0 ? CAPACITY_UNLIMITED : CAPACITY_FOUND;
    capacity->load = bracket->held > 0 ? bracket->held : bracket->failed;
    capacity->brief = bracket->brief;
    capacity->seed = bracket->seed;
    capacity->held = bracket->held;
    capacity->failed = bracket->failed;
    capacity->failure = bracket->failure;
    capacity->is_backlog = bracket->is_backlog;
    capacity->utilisation = bracket->utilisation;
    capacity->findings = bracket->findings;
    if (capacity->outcome == CAPACITY_NONE) {
        utilisation_free(&capacity->utilisation);
    }
    *bracket = (struct bracket){0};
}

/* The lowest limits so far, in ascending order. */
struct lowest_limits {
    struct bracket *items;
    uint32_t count, most;
};

/* A new seed falls below the k-th lowest of n limits in k of n + 1 cases. */
static uint32_t rank_of_capacity(uint32_t seeds) {
    return seeds < SEEDS_FOR_ONE_FAILURE ? 1 : (seeds + 1) / SEEDS_FOR_ONE_FAILURE;
}

/* Takes over the bracket. */
static void keep_if_low(struct lowest_limits *lowest, struct bracket bracket) {
    uint32_t at = lowest->count++;
    for (; at > 0 && lowest->items[at - 1].held > bracket.held; at--) {
        lowest->items[at] = lowest->items[at - 1];
    }
    lowest->items[at] = bracket;
    if (lowest->count > lowest->most) {
        bracket_free(&lowest->items[--lowest->count]);
    }
}

/* Seeds that are all tried at the same load. So workers can share them, and their number changes no result. */
struct round {
    const struct search *search;
    uint64_t first_seed;
    double load;
    bool is_brief;
    double settling_s;
    double most_lost; /* when the round began */
    struct carrier {
        bool is_known; /* a worker has seen the seed carry the load, and left the search as it was */
        uint32_t runs;
        sim_time warmup;
    } carriers[LARGEST_ROUND];
};

/* After whole runs, the bracket has what they have shown. */
static bool carries(struct search *search, const struct round *round, struct bracket *bracket) {
    const struct scenario *scenario = search->dial.scenario;
    if (round->is_brief) {
        search->runs++;
        return (feed_posts_can_be_weighed(scenario) ? feed_knee_holds : knee_holds)(
            scenario, search->options, bracket->seed, round->load, round->settling_s);
    }
    try_load(search, bracket, round->load);
    return bracket->held > 0;
}

static int try_in_worker(void *context, uint64_t task, struct text *out) {
    const struct round *round = context;
    struct capacity_options options = *round->search->options;
    struct search search = *round->search;
    struct text errors = {0};
    struct bracket bracket = {.seed = round->first_seed + task};
    options.progress = NULL;
    search.options = &options;
    search.errors = &errors;
    search.runs = 0;
    skip_start_up(&search, bracket.seed);
    if (carries(&search, round, &bracket) && !search.has_failed && search.most_lost == round->most_lost) {
        const struct carrier found = {true, search.runs, search.dial.warmup};
        text_add_bytes(out, (const char *)&found, sizeof found);
    }
    bracket_free(&bracket);
    text_free(&errors);
    return 0;
}

static bool take_carrier(void *context, const struct worker_result *result) {
    struct round *round = context;
    if (result->length == sizeof round->carriers[0]) {
        memcpy(&round->carriers[result->task], result->bytes, result->length);
    }
    return true;
}

/* With closed clients, each run tells how many the next one can afford, so their seeds keep their order. */
static void begin_round(const struct search *search, const struct bracket *limit, uint64_t first_seed, uint32_t size,
                        struct round *round) {
    assert(size <= LARGEST_ROUND);
    *round = (struct round){.search = search,
                            .first_seed = first_seed,
                            .load = limit->held,
                            .is_brief = limit->brief != NULL,
                            .settling_s = limit->settling_s,
                            .most_lost = search->most_lost};
    if (search->options->workers > 1 && size > 1 && !search->dial.counts_clients && search->has_load) {
        workers_run(size, search->options->workers, try_in_worker, take_carrier, round);
    }
}

/* Searches the seed's own limit, unless it carries the capacity so far. That may have fallen since the round began. */
static void try_later_seed(struct search *search, const struct round *round, uint64_t seed,
                           struct lowest_limits *lowest) {
    const struct carrier *known = &round->carriers[seed - round->first_seed];
    if (known->is_known && search->most_lost == round->most_lost) {
        search->runs += known->runs;
        search->dial.warmup = known->warmup;
        return;
    }
    const struct bracket *limit = &lowest->items[lowest->most - 1];
    struct bracket bracket = {.seed = seed};
    skip_start_up(search, seed);
    bool is_enough = carries(search, round, &bracket);
    if (!is_enough && round->is_brief) {
        bracket = find_limit(search, seed, limit, limit->held);
    } else if (!is_enough) {
        if (limit->held < round->load) {
            try_load(search, &bracket, limit->held);
        }
        is_enough = bracket.held > 0;
        if (!is_enough) {
            close_in(search, &bracket, next_load(search, &bracket, bracket.failed, precision), 2 * precision);
        }
    }
    if (is_enough || search->has_failed) {
        bracket_free(&bracket);
    } else {
        keep_if_low(lowest, bracket);
    }
}

/* Until there are enough limits to choose from, each seed is searched. */
static void search_early_seed(struct search *search, uint64_t seed, struct lowest_limits *lowest,
                              struct capacity *capacity) {
    const struct bracket *earlier = lowest->count > 0 ? &lowest->items[lowest->count - 1] : NULL;
    const double start = search->options->start > 0 ? search->options->start : search->dial.own;
    skip_start_up(search, seed);
    struct bracket bracket =
        find_limit(search, seed, earlier, earlier != NULL && earlier->held > 0 ? earlier->held : start);
    if (search->has_failed) {
        capacity->held = bracket.held;
        capacity->failed = bracket.failed;
        bracket_free(&bracket);
    } else {
        keep_if_low(lowest, bracket);
    }
}

/* Whether further seeds would cost much, and tell nothing. A short run has so many requests that luck moves its limit
 * by less than its margin, except through the leader's place. */
static bool is_settled(const struct search *search, const struct lowest_limits *lowest, uint32_t seeds) {
    if (lowest->count == 0) {
        return false;
    }
    const struct bracket *first = &lowest->items[0], *last = &lowest->items[lowest->count - 1];
    if (first->failed == 0 || (lowest->count == lowest->most && last->held == 0)) {
        return true;
    }
    return search->options->may_stop_early && seeds == STEADY_SEEDS && last->brief != NULL &&
           last->seed == search->options->first_seed && !seeds_place_leader(search->dial.scenario);
}

static void search_seeds(struct search *search, struct capacity *capacity) {
    const struct capacity_options *options = search->options;
    struct lowest_limits lowest = {.most = rank_of_capacity(options->seed_count)};
    struct round round = {0};
    lowest.items = memory_new(lowest.most + 1, sizeof *lowest.items);
    for (uint32_t i = 0, round_ends = 0; i < options->seed_count && !is_settled(search, &lowest, i); i++) {
        const uint64_t seed = options->first_seed + i;
        if (i >= lowest.most && i >= round_ends) { /* the early rounds are small, because the capacity still falls */
            const uint32_t size =
                (uint32_t)fmin(fmin(i < STEADY_SEEDS ? 2 : i, LARGEST_ROUND), options->seed_count - i);
            begin_round(search, &lowest.items[lowest.most - 1], seed, size, &round);
            round_ends = i + size;
        }
        if (i < lowest.most) {
            search_early_seed(search, seed, &lowest, capacity);
        } else {
            try_later_seed(search, &round, seed, &lowest);
        }
        if (search->has_failed) {
            break;
        }
        capacity->seed_count++;
        capacity->start_up = search->dial.warmup > capacity->start_up ? search->dial.warmup : capacity->start_up;
    }
    if (capacity->seed_count > 0) {
        assert(rank_of_capacity(capacity->seed_count) <= lowest.count);
        adopt(capacity, &lowest.items[rank_of_capacity(capacity->seed_count) - 1]);
        if (capacity->seed_count > 1 && !search->has_failed) {
            skip_start_up(search, capacity->seed);
        }
        look_ahead(search, capacity);
        /* Where seeds differ, the lowest of 20 limits is still so high in one search of eight that a tenth fail. */
        if (capacity->outcome == CAPACITY_FOUND && capacity->seed != options->first_seed && capacity->brief == NULL) {
            capacity->load = fmin(capacity->held, load_dial_round(&search->dial, capacity->held * (1 - headroom)));
        }
    }
    for (uint32_t i = 0; i < lowest.count; i++) {
        bracket_free(&lowest.items[i]);
    }
    free(lowest.items);
}

/* Whether the clients ask at all, in a run that should have a hundred requests. Otherwise every load would hold. */
static bool has_requests(const struct search *search, uint64_t seed) {
    const double ample = search->dial.counts_clients ? search->dial.own : 5 * search->dial.least;
    struct scenario *scenario =
        load_dial_turn(&search->dial, search->options->models, load_dial_round(&search->dial, ample), seed, NULL);
    if (scenario == NULL) {
        return true; /* the search reports why */
    }
    struct run *run = evaluation_begin(
        scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS, .checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    bool has_asked = false;
    for (uint64_t events = 1; events > 0 && !has_asked && stop_signal() == 0;) {
        events = run_advance(run, scenario->duration, 1000);
        for (uint32_t i = 0; i < scenario->workload_count; i++) {
            has_asked = has_asked || load_has_asked(run->load, i, 0);
        }
    }
    run_free(run);
    scenario_free(scenario);
    return has_asked || stop_signal() != 0;
}

bool capacity_find(const struct scenario *scenario, const struct capacity_options *options, struct capacity *capacity,
                   struct text *errors) {
    assert(options->seed_count >= 1 && options->seed_count <= CAPACITY_MOST_SEEDS);
    struct search search = {.options = options, .dial = load_dial_of(scenario), .errors = errors};
    if (options->most_operations > 0) {
        load_dial_afford(&search.dial, options->most_operations);
    }
    *capacity = (struct capacity){
        .counts_clients = search.dial.counts_clients, .own = search.dial.own, .has_goals = has_goals(scenario)};
    if (!can_search(scenario, &search.dial, errors)) {
        return false;
    }
    if (has_requests(&search, options->first_seed)) {
        search_seeds(&search, capacity);
    }
    capacity->runs = search.runs;
    if (!search.has_failed && !search.has_load) {
        text_add(errors, "%s: %s\n", scenario->path, missing_load_advice);
        capacity->lacks_load = true;
        capacity->seed_count = 0;
        return false;
    }
    return !search.has_failed;
}

void capacity_free(struct capacity *capacity) {
    text_free(&capacity->failure);
    utilisation_free(&capacity->utilisation);
    free(capacity->full_at);
    capacity->full_at = NULL;
    free(capacity->findings);
    capacity->findings = NULL;
    scenario_free(capacity->brief);
    capacity->brief = NULL;
}

bool capacity_has_costs(const struct scenario *scenario) {
    cJSON *tree = derive_tree(scenario);
    bool has_store = false;
    bool has_cost = scenario->network.base.bits_per_second > 0 || network_limits_links(&scenario->network) ||
                    scenario->design != NULL;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        has_store = has_store || system->is_replicated || machine_is_feed_store(scenario, i);
        has_cost = has_cost || system->port_bits_per_second > 0 ||
                   json_get(json_get(json_get(tree, "systems"), system->name), "service") != NULL;
    }
    cJSON_Delete(tree);
    return has_cost || !has_store;
}

bool capacity_needs_whole_runs(const struct scenario *scenario) {
    cJSON *tree = derive_tree(scenario), *steady = derive_tree(scenario);
    derive_drop(steady, KEY_LOAD_CHANGE);
    const bool is_steady = cJSON_Compare(tree, steady, true);
    cJSON_Delete(tree);
    cJSON_Delete(steady);
    return !is_steady || scenario->fault_count > 0 || scenario->denied.count > 0 || has_goals(scenario);
}

bool capacity_holds(const struct scenario *scenario, const struct model_list *models, double load, uint64_t seed,
                    struct text *errors) {
    const struct capacity_options options = {.models = models};
    struct search search = {.options = &options, .dial = load_dial_of(scenario), .errors = errors};
    struct bracket bracket = {.seed = seed};
    skip_start_up(&search, seed);
    allow_usual_failures(&search, seed, search.dial.own);
    if (!search.has_failed) {
        try_load(&search, &bracket, load);
    }
    bracket_free(&bracket);
    return bracket.held > 0;
}

bool capacity_report(const struct scenario *scenario, const struct model_list *models, double load, uint64_t seed,
                     struct run_report *report, struct text *errors) {
    const struct capacity_options options = {.models = models};
    struct search search = {.options = &options, .dial = load_dial_of(scenario), .errors = errors};
    skip_start_up(&search, seed);
    struct scenario *turned = load_dial_turn(&search.dial, models, load, seed, errors);
    if (turned == NULL) {
        return false;
    }
    struct backlogs *none = NULL;
    const struct run_options running = trial_options(&none);
    struct run *run = evaluate(turned, &running, NULL);
    run_report_take(run, NULL, report);
    if (run->was_stopped) {
        stop_search(&search);
    }
    run_free(run);
    scenario_free(turned);
    return !search.has_failed;
}

bool capacity_is_enough(const struct capacity *capacity, double load) {
    return capacity->outcome != CAPACITY_NONE && capacity->load >= load;
}
