/* How often `spacelike baseline check` mistakes chance for a change, and how often it finds a real one. Prints TAP.
 *
 * Each scenario runs with many seeds. Then, thousands of times, a few random seeds serve as the baseline, and others as
 * the present build. That build is either unchanged, so that each finding is a false alarm, or has all latencies a
 * fifth longer, or one more lost write in each run. Figures are for a check of as many scenarios as `spacelike` has.
 *
 * usage: baseline_rates SCENARIO... */
#include "models/registry.h"
#include "sim/base/draw.h"
#include "sim/base/memory.h"
#include "sim/measure/metric.h"
#include "sim/statistics/statistics.h"
#include "sim/study/baseline/baseline.h"
#include "sim/study/baseline/baseline_judge.h"
#include "sim/study/sweep/sweep.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { OLD_SEEDS = 5, SEEDS = OLD_SEEDS + BASELINE_MOST_SEEDS, TRIALS = 4000, IN_ALL = 460 /* scenarios */ };

struct column {
    char *metric, *window;
    double values[SEEDS]; /* NaN: none */
    bool is_judged;
};

struct results {
    struct column *columns;
    size_t count, judged;
};

struct plant {
    const char *name, *ending; /* of the metrics that change */
    double factor, more;
};

static const struct plant plants[] = {{"nothing changed", "none", 1, 0},
                                      {"latencies 20% longer", "latency", 1.2, 0},
                                      {"one more lost write", "write.lost", 1, 1}};
enum { PLANTS = sizeof plants / sizeof *plants };

/* ---- Runs ---- */

static struct column *column_of(struct results *results, const struct record_metric *metric) {
    for (size_t i = 0; i < results->count; i++) {
        struct column *column = &results->columns[i];
        if (strcmp(column->metric, metric->name) == 0 && strcmp(column->window, metric->window) == 0) {
            return column;
        }
    }
    results->columns = memory_grow(results->columns, results->count, sizeof *results->columns);
    struct column *column = &results->columns[results->count++];
    column->metric = memory_text(metric->name);
    column->window = memory_text(metric->window);
    column->is_judged = baseline_is_usual(metric->name, metric->window);
    results->judged += column->is_judged;
    for (size_t i = 0; i < SEEDS; i++) {
        column->values[i] = NAN;
    }
    return column;
}

static struct results run_all(struct scenario *scenario) {
    struct results results = {0};
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        struct record record;
        sweep_record(scenario, 0, seed + 1, &record);
        for (uint32_t i = 0; i < record.metric_count; i++) {
            column_of(&results, &record.metrics[i])->values[seed] = record.metrics[i].value;
        }
        record_free(&record);
    }
    return results;
}

static void free_results(struct results *results) {
    for (size_t i = 0; i < results->count; i++) {
        free(results->columns[i].metric);
        free(results->columns[i].window);
    }
    free(results->columns);
}

/* ---- Checks ---- */

static bool is_planted(const struct plant *plant, const char *metric) {
    return strstr(metric, plant->ending) != NULL;
}

static void pick(const struct column *column, const uint32_t *seeds, size_t count, const struct plant *plant,
                 struct baseline_values *values) {
    bool changes = plant != NULL && is_planted(plant, column->metric);
    values->count = 0;
    values->seeds = count;
    for (size_t i = 0; i < count; i++) {
        double value = column->values[seeds[i]];
        if (!isnan(value)) {
            values->items[values->count++] = changes ? value * plant->factor + plant->more : value;
        }
    }
}

/* Works like `check`: adds seeds for as long as some metric needs them. True if the check fails. */
static bool check(const struct results *results, const uint32_t *seeds, const struct plant *plant, size_t *used) {
    double luck = BASELINE_LUCK / IN_ALL / (double)results->judged;
    double items[2][SEEDS];
    struct baseline_values old = {items[0], 0, 0}, new = {items[1], 0, 0};
    bool has_failed = false;
    for (size_t wanted = OLD_SEEDS; wanted > 0;) {
        size_t count = wanted;
        assert(OLD_SEEDS + count <= SEEDS);
        *used = count;
        wanted = 0;
        has_failed = false;
        for (size_t i = 0; i < results->count; i++) {
            const struct column *column = &results->columns[i];
            if (!column->is_judged && !isnan(column->values[seeds[OLD_SEEDS]])) {
                continue; /* it only has to exist */
            }
            size_t more = 0;
            pick(column, seeds, OLD_SEEDS, NULL, &old);
            pick(column, seeds + OLD_SEEDS, count, plant, &new);
            double was = statistics_mean(old.items, old.count), is = statistics_mean(new.items, new.count);
            double limit =
                column->is_judged && is != was ? baseline_limit(column->metric, was, BASELINE_BAND) : INFINITY;
            enum baseline_verdict verdict = baseline_judge(&old, &new, limit, luck, &more);
            bool is_worse = verdict == BASELINE_MOVED && (is > was) != metric_more_is_better(column->metric);
            has_failed = has_failed || verdict == BASELINE_LOST || is_worse;
            wanted = verdict == BASELINE_UNKNOWN && more > wanted ? more : wanted;
        }
    }
    return has_failed;
}

/* The share of checks that fail. Sets `runs` to the mean number of seeds they take. */
static double share_failed(const struct results *results, const struct plant *plant, double *runs) {
    uint32_t seeds[SEEDS] = {0}, failed = 0;
    size_t all = 0;
    for (uint32_t trial = 0; trial < TRIALS; trial++) {
        struct draw draw = draw_at(draw_key(1, DRAW_TEST, 7), trial);
        for (uint32_t i = 0; i < SEEDS; i++) { /* a random order */
            uint32_t other = (uint32_t)draw_below(&draw, i + 1);
            seeds[i] = seeds[other];
            seeds[other] = i;
        }
        size_t used;
        failed += check(results, seeds, plant, &used);
        all += used;
    }
    *runs = (double)all / TRIALS;
    return (double)failed / TRIALS;
}

static bool has_metric(const struct results *results, const struct plant *plant) {
    for (size_t i = 0; i < results->count; i++) {
        if (results->columns[i].is_judged && is_planted(plant, results->columns[i].metric)) {
            return true;
        }
    }
    return false;
}

int main(int argc, char **argv) {
    const struct model_list models = {model_registry, model_registry_count};
    double sums[PLANTS] = {0}, runs = 0;
    uint32_t counts[PLANTS] = {0};
    for (int i = 1; i < argc; i++) {
        struct text errors = {0};
        struct scenario_options reading = {.models = &models};
        struct scenario *scenario = scenario_read(argv[i], &reading, &errors);
        if (scenario == NULL) {
            fprintf(stderr, "%s", errors.bytes);
            return 2;
        }
        struct results results = run_all(scenario);
        printf("# %s:", argv[i]);
        for (int plant = 0; plant < PLANTS; plant++) {
            double taken = 0;
            if (plant == 0 || has_metric(&results, &plants[plant])) {
                double share = share_failed(&results, &plants[plant], &taken);
                sums[plant] += share;
                counts[plant]++;
                runs += plant == 0 ? taken : 0;
                printf(" %s %g%%;", plants[plant].name, 100 * share);
            }
        }
        printf("\n");
        fflush(stdout);
        free_results(&results);
        scenario_free(scenario);
        text_free(&errors);
    }
    double alarms = IN_ALL * sums[0] / counts[0], found = sums[1] / counts[1], lost = sums[2] / counts[2];
    printf("# %u scenarios, %d checks of each; %.3g seeds a scenario\n", counts[0], TRIALS, runs / counts[0]);
    printf("%s 1 - a check of %d unchanged scenarios fails in %.2g%% of all cases\n", alarms < 0.01 ? "ok" : "not ok",
           IN_ALL, 100 * alarms);
    printf("%s 2 - latencies that are 20%% longer are found in %.0f%% of the scenarios\n",
           found > 0.8 ? "ok" : "not ok", 100 * found);
    printf("%s 3 - one more lost write in each run is found in %.0f%%\n", lost > 0.9 ? "ok" : "not ok", 100 * lost);
    printf("1..3\n");
    return 0;
}
