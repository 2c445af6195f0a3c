#include "sim/study/capacity/capacity.h"

#include "sim/base/memory.h"
#include "sim/run/words/expectation.h"
#include "sim/study/capacity/load_dial.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

static const double precision = 0.02; /* bisection ends when two loads differ by at most this share */
static const double level = 0.95;

struct search {
    const struct capacity_options *options;
    struct load_dial dial;
    struct text *errors;
    uint32_t runs;
    bool has_failed; /* a scenario was not valid, or the search was stopped */
};

/* What is known about one seed. */
struct bracket {
    uint64_t seed;
    double held, failed; /* the highest load that held, and the lowest that failed; 0: none so far */
    struct text failure;
    struct fullness fullness;
};

/* ---- One run ---- */

/* An expectation that demonstrates a fault or a weakness is no requirement. */
static bool is_requirement(const struct expectation *expectation) {
    return !expectation->is_effect &&
           (expectation->kind == EXPECT_METRIC || (expectation->kind == EXPECT_CHECK && !expectation->is_violated));
}

/* Adds the first requirement that the run fails to `failure`. A metric without a value fails: nothing succeeded. */
static bool meets_requirements(const struct run *run, struct text *failure) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct run_expectation *judged = &run->expectations[i];
        if (judged->expectation->kind == EXPECT_METRIC && is_requirement(judged->expectation) &&
            judged->verdict != VERDICT_HOLDS) {
            expectation_outcome(judged, failure);
            return false;
        }
    }
    for (uint32_t i = 0; i < run->check_count; i++) {
        if (run_check_is_unexpected(run, &run->checks[i])) {
            text_add(failure, "%s is violated", run->checks[i].label);
            return false;
        }
    }
    return true;
}

/* Runs the scenario at `load`, and narrows the bracket. */
static void try_load(struct search *search, struct bracket *bracket, double load) {
    const struct capacity_options *options = search->options;
    char words[48];
    load_dial_print(search->dial.counts_clients, load, words, sizeof words);
    if (options->progress != NULL && !options->progress(options->context, bracket->seed, words)) {
        text_add(search->errors, "the search was stopped\n");
        search->has_failed = true;
        return;
    }
    struct scenario *scenario = load_dial_turn(&search->dial, options->models, load, bracket->seed, search->errors);
    if (scenario == NULL) {
        search->has_failed = true;
        return;
    }
    struct text failure = {0};
    struct run *run = run_prepare(scenario, &(struct run_options){.is_one_of_many = true, .is_lean = true});
    struct fullness fullness = fullness_measure(run);
    run_conclude(run);
    search->runs++;
    if (meets_requirements(run, &failure)) {
        if (bracket->failed == 0) {
            load_dial_note(&search->dial, load, load_ended(run->load).ok);
        }
        bracket->held = load;
        fullness_free(&bracket->fullness);
        bracket->fullness = fullness;
    } else {
        bracket->failed = load;
        text_free(&bracket->failure);
        bracket->failure = failure;
        if (bracket->held == 0) {
            fullness_free(&bracket->fullness);
            bracket->fullness = fullness;
        } else {
            fullness_free(&fullness);
        }
    }
    run_free(run);
    scenario_free(scenario);
}

static void bracket_free(struct bracket *bracket) {
    text_free(&bracket->failure);
    fullness_free(&bracket->fullness);
}

/* ---- One seed ---- */

/* The next load to try; 0 if the search is over. `growth` is the share by which a step widens the range. */
static double next_load(const struct load_dial *dial, const struct bracket *bracket, double growth) {
    double held = bracket->held, failed = bracket->failed, step = dial->counts_clients ? 1 : 0, load;
    if (failed == 0) {
        load = fmax(held * (1 + growth), held + step);
    } else if (held == 0) {
        load = fmin(failed / (1 + growth), failed - step);
    } else {
        load = failed > held * (1 + precision) ? (held + failed) / 2 : held;
    }
    load = load_dial_round(dial, load);
    return load == held || load == failed ? 0 : load;
}

static struct bracket search_seed(struct search *search, uint64_t seed, double start, double growth) {
    struct bracket bracket = {.seed = seed};
    double load = load_dial_round(&search->dial, start);
    while (load > 0 && !search->has_failed) {
        try_load(search, &bracket, load);
        load = next_load(&search->dial, &bracket, growth);
        growth = fmin(2 * growth, 1);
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
    const struct resource *resources = capacity->fullness.resources;
    double lowest = INFINITY;
    uint32_t next = 0;
    for (uint32_t i = 1; i < capacity->fullness.count; i++) {
        bool only_waits = resources[i].kind >= RESOURCE_POOL && resources[0].kind < RESOURCE_POOL &&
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
    struct resource *resources = capacity->fullness.resources;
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
    const struct fullness *fullness = &capacity->fullness;
    struct bracket half = {.seed = capacity->seed};
    double load = load_dial_round(&search->dial, capacity->held / 2);
    if (load < capacity->held && fullness->count > 0) {
        try_load(search, &half, load);
    } else {
        load = 0;
    }
    capacity->full_at = memory_new(fullness->count, sizeof *capacity->full_at);
    for (uint32_t i = 0; i < fullness->count; i++) {
        const struct resource *resource = &fullness->resources[i];
        capacity->full_at[i] =
            estimate_full_at(resource, capacity->held, fullness_find(&half.fullness, resource), load);
    }
    if (!capacity->counts_clients) { /* closed clients keep the limiting resource busy over a wide range */
        pass_over_steady(capacity);
    }
    capacity->next = find_next(capacity);
    bracket_free(&half);
}

/* ---- All seeds ---- */

static bool can_search(const struct scenario *scenario, const struct load_dial *dial, struct text *errors) {
    bool has_requirement = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        has_requirement = has_requirement || (expectation->kind == EXPECT_METRIC && is_requirement(expectation));
    }
    if (dial->own == 0) {
        text_add(errors,
                 "%s: there is no load to raise; expected a workload with poisson, uniform or closed arrivals\n",
                 scenario->path);
    } else if (!has_requirement) {
        text_add(errors,
                 "%s: nothing says when the load is too high; expected a metric in \"expect\", such as {\"metric\": "
                 "\"read.latency.p99\", \"at_most\": \"100ms\"}\n",
                 scenario->path);
    }
    return dial->own > 0 && has_requirement;
}

static void adopt(struct capacity *capacity, struct bracket *bracket) {
    text_free(&capacity->failure);
    fullness_free(&capacity->fullness);
    capacity->outcome = bracket->held == 0 ? CAPACITY_NONE : bracket->failed == 0 ? CAPACITY_UNLIMITED : CAPACITY_FOUND;
    capacity->seed = bracket->seed;
    capacity->held = bracket->held;
    capacity->failed = bracket->failed;
    capacity->failure = bracket->failure;
    capacity->fullness = bracket->fullness;
    if (capacity->outcome == CAPACITY_NONE) {
        fullness_free(&capacity->fullness);
    }
}

/* Later seeds start at the first one's result, with small steps. */
static void search_seeds(struct search *search, struct capacity *capacity) {
    const struct capacity_options *options = search->options;
    double *limits = memory_new(options->seed_count, sizeof *limits), blur = 0;
    for (uint32_t i = 0; i < options->seed_count && capacity->outcome == CAPACITY_FOUND && !search->has_failed; i++) {
        double start = i > 0 ? capacity->held : options->start > 0 ? options->start : search->dial.own;
        struct bracket bracket = search_seed(search, options->first_seed + i, start, i > 0 ? precision : 1);
        double half_gap = (bracket.failed - bracket.held - (search->dial.counts_clients ? 1 : 0)) / 2;
        limits[i] = bracket.held + half_gap;
        blur += half_gap / options->seed_count;
        if (i == 0 || bracket.held == 0 || bracket.failed == 0) {
            adopt(capacity, &bracket);
        } else {
            bracket_free(&bracket);
        }
    }
    if (capacity->outcome == CAPACITY_FOUND) {
        capacity->load = statistics_mean_t(limits, options->seed_count, level);
        capacity->load.low = options->seed_count > 1 ? fmax(0, capacity->load.low - blur) : -INFINITY;
        capacity->load.high += blur;
    } else {
        capacity->load = (struct estimate){capacity->held + capacity->failed, -INFINITY, INFINITY};
    }
    free(limits);
}

bool capacity_find(const struct scenario *scenario, const struct capacity_options *options, struct capacity *capacity,
                   struct text *errors) {
    assert(options->seed_count >= 1 && options->seed_count <= CAPACITY_MOST_SEEDS);
    struct search search = {.options = options, .dial = load_dial_of(scenario), .errors = errors};
    *capacity = (struct capacity){.counts_clients = search.dial.counts_clients, .own = search.dial.own};
    if (!can_search(scenario, &search.dial, errors)) {
        return false;
    }
    search_seeds(&search, capacity);
    if (!search.has_failed) {
        look_ahead(&search, capacity);
    }
    capacity->runs = search.runs;
    return !search.has_failed;
}

void capacity_free(struct capacity *capacity) {
    text_free(&capacity->failure);
    fullness_free(&capacity->fullness);
    free(capacity->full_at);
    capacity->full_at = NULL;
}

bool capacity_holds(const struct scenario *scenario, const struct model_list *models, double load, uint64_t seed,
                    struct text *errors) {
    const struct capacity_options options = {.models = models};
    struct search search = {.options = &options, .dial = load_dial_of(scenario), .errors = errors};
    struct bracket bracket = {.seed = seed};
    try_load(&search, &bracket, load);
    bracket_free(&bracket);
    return bracket.held > 0;
}

bool capacity_is_enough(const struct capacity *capacity, double load) {
    double surely = isfinite(capacity->load.low) ? capacity->load.low : capacity->held;
    return capacity->outcome != CAPACITY_NONE && surely >= load;
}
