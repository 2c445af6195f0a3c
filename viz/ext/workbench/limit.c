/* "Find the limit" (search.h). */
#include "viz/ext/workbench/finding.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/capacity/study/capacity.h"
#include "sim/ext/services/design/nesting.h"
#include "sim/format/json.h"
#include "sim/report/design/load_words.h"
#include "sim/report/metric_words.h"
#include "sim/scenario/derive.h"

#include <stdlib.h>
#include <string.h>

enum {
    USUAL_RUNS = 12,
    FEW_REQUESTS = 50000,  /* beyond these, a run is shortened if it can be, because people are waiting */
    MOST_REQUESTS = 400000 /* the page plays the last run with all its steps, which take some kilobytes a request */
};
#define SHORT_LOAD (20 * SIM_SECOND)
#define WARMING (10 * SIM_SECOND)

struct watcher {
    const struct search_order *order;
    uint32_t runs;
    double cold_limit; /* the load that has held with empty caches; 0: no search has warmed them yet */
};

static bool on_progress(void *context, uint64_t seed, const char *load) {
    struct watcher *watcher = context;
    (void)seed;
    watcher->runs++;
    return finding_goes_on(watcher->order, watcher->runs / (watcher->runs + USUAL_RUNS / 2.0),
                           phrase_of("Trying %s", load).text);
}

static bool bounds_metric(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].kind == EXPECT_METRIC && !scenario->expectations[i].is_effect) {
            return true;
        }
    }
    return false;
}

/* Only a run tells which kinds of operations there are. NULL: there are none. */
static struct scenario *with_usual_goals(const struct search_order *order, const struct scenario *scenario) {
    cJSON *tree = derive_tree(scenario), *goals = cJSON_GetObjectItemCaseSensitive(tree, "expect");
    goals = goals != NULL ? goals : cJSON_AddArrayToObject(tree, "expect");
    struct run *run = evaluate(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    uint32_t added = 0;
    for (uint32_t i = 0; i < measures_metric_count(run->measures); i++) {
        const char *name = measures_metric_name(run->measures, i);
        double value;
        if (strchr(name, '/') == NULL && strcmp(metric_of_requests(name), "availability") == 0 &&
            measures_value(run->measures, name, measures_find_window(run->measures, "all"), &value)) {
            cJSON *goal = cJSON_CreateObject();
            cJSON_AddStringToObject(goal, "metric", name);
            cJSON_AddNumberToObject(goal, "at_least", 0.99);
            added += (uint32_t)cJSON_AddItemToArray(goals, goal);
        }
    }
    struct scenario *bounded = added > 0 ? finding_read(order, tree) : NULL;
    run_free(run);
    cJSON_Delete(tree);
    return bounded;
}

static struct phrase load_words(const struct capacity *capacity, double load) {
    return phrase_fill(capacity->counts_clients ? "{} {client|clients}" : "{} {request|requests} a second",
                       phrase_count(load).text, load == 1, "");
}

static char *play_at(const struct search_order *order, const struct scenario *scenario, double load,
                     struct sentence *sentence) {
    const struct load_dial dial = load_dial_of(scenario);
    cJSON *sets = cJSON_CreateArray();
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        struct text set = {0};
        if (load_dial_setting(&dial, &scenario->workloads[i], load, &set)) {
            cJSON_AddItemToArray(sets, cJSON_CreateString(set.bytes));
        }
        text_free(&set);
    }
    return finding_play(order, (struct finding_change){.sets = sets}, sentence);
}

/* The run's own occasion would name the load again. */
static struct phrase failure_words(const struct capacity *capacity, const struct sentence *shown, double load) {
    return phrase_of("At %s: %s%s.", load_words(capacity, load).text, shown->lead.text,
                     shown->suspected_cause.kind == SUSPECTED_LOAD ? "" : shown->rest.text);
}

static bool has_hot_row(const struct utilisation *utilisation) {
    for (uint32_t i = 0; i < utilisation->count; i++) {
        if (strcmp(utilisation->resources[i].name, "hot row") == 0 && utilisation->resources[i].share >= 0.1) {
            return true;
        }
    }
    return false;
}

static struct phrase fullest_words(const struct capacity *capacity) {
    struct text name = {0};
    if (capacity->utilisation.count == 0 || capacity->utilisation.resources[0].share < 0.5) {
        return phrase_of("%s", "");
    }
    resource_words(&capacity->utilisation.resources[0], &name);
    const struct phrase words = phrase_of("The bottleneck is the %s, %.0f%% in use. ", name.bytes,
                                          100 * capacity->utilisation.resources[0].share);
    text_free(&name);
    return words;
}

static void put_capacity(const struct search_order *order, const struct scenario *scenario,
                         const struct capacity *capacity, bool is_shortened, double cold_limit,
                         struct json_writer *json) {
    const char *goals = bounds_metric(scenario) ? "The goals are met" : "99% of the requests succeed";
    struct sentence told = {0}, shown = {0};
    char *text = capacity->outcome != CAPACITY_UNLIMITED ? play_at(order, scenario, capacity->failed, &shown) : NULL;
    struct phrase failure = phrase_of("%s", "");
    if (capacity->is_backlog && shown.tone != TONE_BAD) {
        failure = phrase_of("At %s, %s.", load_words(capacity, capacity->failed).text, capacity->failure.bytes);
    } else if (text != NULL && shown.tone != TONE_GOOD) {
        failure = failure_words(capacity, &shown, capacity->failed);
    }
    if (capacity->outcome == CAPACITY_FOUND) {
        told.lead = phrase_of("%s up to %s", goals, load_words(capacity, capacity->held).text);
        told.rest = phrase_of("; your load was %s", phrase_count(capacity->own).text);
        told.cause = phrase_of("%s%s", fullest_words(capacity).text, failure.text);
        /* Mean shares explain neither a short overload nor the queue for a row. */
        if (shown.tone == TONE_BAD &&
            (fullest_words(capacity).text[0] == '\0' || has_hot_row(&capacity->utilisation))) {
            told.cause = phrase_of("%s %s", failure.text, shown.cause.text);
        }
        if (is_shortened && cold_limit == 0) {
            told.cause = phrase_of("%s To afford that load, the run now lasts %s.", told.cause.text,
                                   phrase_clock(scenario->duration).text);
        }
        told.tone = capacity->held >= capacity->own ? TONE_PLAIN : TONE_BAD;
    } else if (capacity->outcome == CAPACITY_NONE) {
        told = (struct sentence){.lead = phrase_of("Less load does not help"), .cause = failure, .tone = TONE_BAD};
        free(text);
        text = NULL;
    } else {
        told.lead = phrase_of("%s even at %s", goals, load_words(capacity, capacity->load).text);
        told.cause =
            phrase_of("A page cannot afford more in a run of this length. Shorten it, or use “spacelike capacity”.");
    }
    if (cold_limit > 0) {
        told.cause =
            phrase_of("For that, the load first rises for %s to warm the cache. An empty cache allows only %s. %s",
                      phrase_time(WARMING).text, load_words(capacity, cold_limit).text, told.cause.text);
    }
    finding_put(&told, text, json);
    free(text);
}

/* When all of the load has begun and counts; SIM_NEVER if the scenario has times of its own. */
static sim_time steady_from(const struct scenario *scenario) {
    sim_time begins = scenario->warmup;
    bool is_steady = scenario->fault_count == 0 && scenario->phase_count == 0 &&
                     (scenario->design == NULL || scenario->design->ticker_count == 0);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        is_steady = is_steady && it->until >= scenario->duration && it->ramp_count == 0;
        begins = it->from > begins ? it->from : begins;
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        is_steady = is_steady && scenario->expectations[i].until == 0;
    }
    return is_steady ? begins : SIM_NEVER;
}

/* The length of a run with the same start, and just enough of the load; 0 if the scenario has times of its own, or is
 * not much longer. */
static sim_time short_length(const struct scenario *scenario) {
    const sim_time begins = steady_from(scenario);
    return begins != SIM_NEVER && scenario->duration > begins + 2 * SHORT_LOAD ? begins + SHORT_LOAD : 0;
}

/* The text of such a run, to be freed; NULL: there is none. */
static char *shorten(const struct search_order *order, const struct scenario *scenario) {
    char length[32];
    if (short_length(scenario) == 0) {
        return NULL;
    }
    units_write_duration(length, sizeof length, short_length(scenario));
    cJSON *sets = cJSON_CreateArray();
    cJSON_AddItemToArray(sets, cJSON_CreateString(phrase_of("duration=%s", length).text));
    return finding_bake(order, (struct finding_change){.sets = sets});
}

/* The text of a run whose load rises during a longer warm-up, to be freed. NULL if the start with empty caches cannot
 * be the limit, or if the scenario has times of its own. */
static char *warm_caches(const struct search_order *order, const struct scenario *scenario,
                         const struct capacity *cold) {
    const sim_time begins = steady_from(scenario);
    const bool is_full = cold->utilisation.count > 0 && cold->utilisation.resources[0].share >= 0.9;
    if (cold->outcome != CAPACITY_FOUND || is_full || begins == SIM_NEVER || !design_has_cache(scenario->design)) {
        return NULL;
    }
    char from[32], warm[32], length[32];
    units_write_duration(from, sizeof from, begins);
    units_write_duration(warm, sizeof warm, begins + WARMING);
    units_write_duration(length, sizeof length, begins + WARMING + SHORT_LOAD);
    cJSON *sets = cJSON_CreateArray();
    cJSON_AddItemToArray(sets, cJSON_CreateString(phrase_of("duration=%s", length).text));
    cJSON_AddItemToArray(sets, cJSON_CreateString(phrase_of("warmup=%s", warm).text));
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const char *name = scenario->workloads[i].name;
        const struct phrase ramp = phrase_of("%s%s.ramp=[[\"%s\", 0.05], [\"%s\", 1]]",
                                             name[0] == '\0' ? "workload" : "workloads.", name, from, warm);
        cJSON_AddItemToArray(sets, cJSON_CreateString(ramp.text));
    }
    return finding_bake(order, (struct finding_change){.sets = sets});
}

static bool search_from(const struct search_order *order, struct watcher *watcher, double start,
                        struct json_writer *json);

/* Searches again in a shorter run, or with warm caches, if that may find a higher limit. True: it has answered. */
static bool search_further(const struct search_order *order, struct watcher *watcher, const struct scenario *scenario,
                           const struct capacity *capacity, struct json_writer *json) {
    const bool shortens = capacity->outcome == CAPACITY_UNLIMITED;
    char *text = shortens ? shorten(order, scenario) : warm_caches(order, scenario, capacity);
    if (text == NULL) {
        return false;
    }
    struct search_order changed = *order;
    changed.text = text;
    watcher->cold_limit = shortens ? 0 : capacity->held;
    const bool has_answered = search_from(&changed, watcher, capacity->held, json);
    free(text);
    return has_answered;
}

/* `start` is 0, or the load that has held in an earlier search. False: warm caches hardly help, so nothing is written.
 */
static bool search_from(const struct search_order *order, struct watcher *watcher, double start,
                        struct json_writer *json) {
    struct scenario *scenario = finding_begin(order, json);
    if (scenario == NULL) {
        return true;
    }
    const bool has_load = load_dial_of(scenario).own > 0;
    struct scenario *bounded = has_load && !bounds_metric(scenario) ? with_usual_goals(order, scenario) : NULL;
    const struct capacity_options options = {.models = order->models,
                                             .first_seed = scenario->seed,
                                             .seed_count = 1,
                                             .start = start,
                                             .most_operations =
                                                 short_length(scenario) > 0 ? FEW_REQUESTS : MOST_REQUESTS,
                                             .progress = on_progress,
                                             .context = watcher};
    struct capacity capacity;
    struct text errors = {0};
    const double cold_limit = watcher->cold_limit, clearly_more = 1.1;
    bool has_answered = true;
    if (!capacity_find(bounded != NULL ? bounded : scenario, &options, &capacity, &errors)) {
        finding_put_error(
            watcher->runs == 0 ? "This scenario has no load that could be raised." : "The search ended early.", json);
    } else if (capacity.held < clearly_more * cold_limit) {
        has_answered = false;
    } else if (!search_further(order, watcher, scenario, &capacity, json)) {
        put_capacity(order, scenario, &capacity, start > 0, cold_limit, json);
    }
    capacity_free(&capacity);
    text_free(&errors);
    scenario_free(bounded);
    scenario_free(scenario);
    return has_answered;
}

void search_limit(const struct search_order *order, struct json_writer *json) {
    struct watcher watcher = {.order = order};
    search_from(order, &watcher, 0, json);
}
