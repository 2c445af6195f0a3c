/* "Find the limit" (search.h). */
#include "viz/board/finding.h"

#include "sim/format/json.h"
#include "sim/run/words/metric_words.h"
#include "sim/study/capacity/capacity.h"
#include "sim/study/capacity/load_dial.h"

#include <stdlib.h>
#include <string.h>

enum { USUAL_RUNS = 12 };

struct watcher {
    const struct search_order *order;
    uint32_t runs;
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
    cJSON *tree = cJSON_Parse(scenario->resolved), *goals = cJSON_GetObjectItemCaseSensitive(tree, "expect");
    goals = goals != NULL ? goals : cJSON_AddArrayToObject(tree, "expect");
    struct run *run = run_execute(scenario, &(struct run_options){0});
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
    return finding_play(order, sets, NULL, sentence);
}

/* The run's own occasion would name the load again. */
static struct phrase failure_words(const struct capacity *capacity, const struct sentence *shown, double load) {
    return phrase_of("At %s: %s%s.", load_words(capacity, load).text, shown->lead.text,
                     strncmp(shown->rest.text, " at ", strlen(" at ")) == 0 ? "" : shown->rest.text);
}

static struct phrase fullest_words(const struct capacity *capacity) {
    struct text name = {0};
    if (capacity->fullness.count == 0 || capacity->fullness.resources[0].share < 0.5) {
        return phrase_of("%s", "");
    }
    resource_words(&capacity->fullness.resources[0], &name);
    const struct phrase words =
        phrase_of("The bottleneck is the %s, %.0f%% in use. ", name.bytes, 100 * capacity->fullness.resources[0].share);
    text_free(&name);
    return words;
}

static void put_capacity(const struct search_order *order, const struct scenario *scenario,
                         const struct capacity *capacity, struct json_writer *json) {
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
        told.tone = capacity->held >= capacity->own ? TONE_PLAIN : TONE_BAD;
    } else if (capacity->outcome == CAPACITY_NONE) {
        told = (struct sentence){.lead = phrase_of("Less load does not help"), .cause = failure, .tone = TONE_BAD};
        free(text);
        text = NULL;
    } else {
        told.lead = phrase_of("%s even at %s", goals, load_words(capacity, capacity->load.value).text);
        told.cause = phrase_of("That is the most that a run of this length can afford.");
    }
    finding_put(&told, text, json);
    free(text);
}

void search_limit(const struct search_order *order, struct json_writer *json) {
    struct scenario *scenario = finding_begin(order, json);
    if (scenario == NULL) {
        return;
    }
    const bool has_load = load_dial_of(scenario).own > 0;
    struct scenario *bounded = has_load && !bounds_metric(scenario) ? with_usual_goals(order, scenario) : NULL;
    struct watcher watcher = {.order = order};
    const struct capacity_options options = {.models = order->models,
                                             .first_seed = scenario->seed,
                                             .seed_count = 1,
                                             .progress = on_progress,
                                             .context = &watcher};
    struct capacity capacity;
    struct text errors = {0};
    if (capacity_find(bounded != NULL ? bounded : scenario, &options, &capacity, &errors)) {
        put_capacity(order, scenario, &capacity, json);
    } else {
        finding_put_error(
            watcher.runs == 0 ? "This scenario has no load that could be raised." : "The search ended early.", json);
    }
    capacity_free(&capacity);
    text_free(&errors);
    scenario_free(bounded);
    scenario_free(scenario);
}
