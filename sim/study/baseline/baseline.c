#include "sim/study/baseline/baseline_internal.h"

#include "sim/base/memory.h"
#include "sim/measure/direction.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/results.h"
#include "sim/scenario/upgrade.h"
#include "sim/statistics/statistics.h"
#include "sim/study/baseline/baseline_judge.h"
#include "sim/study/sweep/points.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

char *baseline_name(struct store *store) {
    cJSON *sets = cJSON_Parse(store_provenance(store, "sets"));
    const char *last = cJSON_GetStringValue(cJSON_GetArrayItem(sets, cJSON_GetArraySize(sets) - 1));
    struct text name = {0};
    text_add(&name, "%s", store_provenance(store, "scenario"));
    if (last != NULL && designs_named_by(last) != NULL) {
        text_add(&name, " %s", last);
    }
    const cJSON *set;
    cJSON_ArrayForEach(set, sets) {
        const char *named_case = cases_named_by(set->valuestring);
        if (named_case != NULL && !text_is_same(named_case, CASE_OWN_RUN)) {
            text_add(&name, " %s", set->valuestring);
        }
    }
    cJSON_Delete(sets);
    return name.bytes;
}

size_t baseline_path_length(const char *name) {
    const char *design = strstr(name, " " DESIGN_SETTING);
    const char *rest = design != NULL ? design : strstr(name, " " CASE_SETTING);
    return rest != NULL ? (size_t)(rest - name) : strlen(name);
}

static const char *text_of(const cJSON *object, const char *key) {
    const char *text = cJSON_GetStringValue(json_get(object, key));
    return text != NULL ? text : "";
}

static bool has_hash(const cJSON *kept, const char *key, uint64_t hash) {
    return json_get(kept, key) != NULL && strtoull(text_of(kept, key), NULL, 16) == hash;
}

static bool is_same_scenario(const cJSON *kept, struct store *store) {
    return has_hash(kept, "hash", strtoull(store_provenance(store, "scenario_hash"), NULL, 16));
}

bool baseline_has_other_rules(const struct baseline *baseline) {
    return upgrade_results_of(baseline->stored.tree) != RESULTS_NUMBER;
}

/* "hash" also covers the defaults and the files of measurements. Other rules fill in other defaults, so then only the
 * scenario as it was written can tell. */
bool baseline_is_changed(const struct baseline *baseline, const cJSON *kept, struct store *store,
                         const struct scenario *scenario) {
    return !is_same_scenario(kept, store) &&
           !(baseline_has_other_rules(baseline) && has_hash(kept, "written_hash", scenario->written_hash));
}

/* Returns the part of the name that follows its path; NULL: there is no such file. */
static const char *find_file(const char *name, struct stat *file) {
    const char *rest = name + baseline_path_length(name);
    char *path = memory_format("%.*s", (int)(rest - name), name);
    const bool exists = stat(path, file) == 0;
    free(path);
    return exists ? rest : NULL;
}

bool baseline_is_same_name(const char *one, const char *other) {
    struct stat files[2];
    const char *design = find_file(one, &files[0]), *other_design = find_file(other, &files[1]);
    if (design == NULL || other_design == NULL) {
        return strcmp(one, other) == 0;
    }
    return files[0].st_dev == files[1].st_dev && files[0].st_ino == files[1].st_ino &&
           strcmp(design, other_design) == 0;
}

const cJSON *baseline_find_kept(const struct baseline *baseline, struct store *store) {
    char *name = baseline_name(store);
    const cJSON *scenarios = json_get(baseline->stored.tree, "scenarios"), *kept = json_get(scenarios, name);
    for (const cJSON *other = scenarios->child; other != NULL && kept == NULL; other = other->next) {
        kept = baseline_is_same_name(other->string, name) ? other : NULL;
    }
    free(name);
    for (const cJSON *other = scenarios->child; other != NULL && kept == NULL; other = other->next) {
        kept = is_same_scenario(other, store) ? other : NULL;
    }
    return kept;
}

static uint64_t count_seeds(const struct baseline *baseline, const cJSON *kept) {
    const cJSON *own = json_get(kept, "seed_count");
    return own != NULL ? (uint64_t)own->valuedouble : baseline->last - baseline->first + 1;
}

uint64_t baseline_seed_count(const struct baseline *baseline, struct store *store) {
    return count_seeds(baseline, baseline_find_kept(baseline, store));
}

const char *baseline_scenario(const struct baseline *baseline, uint32_t index) {
    const cJSON *scenario = cJSON_GetArrayItem(json_get(baseline->stored.tree, "scenarios"), (int)index);
    return scenario != NULL ? scenario->string : NULL;
}

/* ---- Writing ---- */

void baseline_begin(struct json_writer *json, const char *version, const char *commit, uint64_t first, uint64_t last) {
    json_begin_object_lines(json, NULL);
    json_put_count(json, "schema", BASELINE_FORMAT);
    json_put_string(json, "version", version);
    json_put_string(json, "commit", commit);
    json_put_count(json, "results", RESULTS_NUMBER);
    json_put_bool(json, "by_region", true);
    json_begin_array(
        json,
        "seeds"); /* numbers however large they are: the format says so, and stored_json_whole reads them exactly */
    json_put_count(json, NULL, first);
    json_put_count(json, NULL, last);
    json_end(json);
    baseline_put_known_warnings(json);
    json_begin_object_lines(json, "scenarios");
}

void baseline_end(struct json_writer *json) {
    json_end(json);
    json_end(json);
}

struct writer {
    struct json_writer *json;
    char *metric, *window; /* metric and window of the previous row */
};

static bool write_trace(void *context, bool is_header, int columns, const struct store_cell *cells) {
    (void)columns;
    if (!is_header) {
        json_put_string(context, NULL, cells[0].text);
    }
    return true;
}

static void replace(char **name, const char *by) {
    free(*name);
    *name = memory_text(by);
}

/* Rows of metric, window, value, in the order of seeds. */
static bool write_value(void *context, bool is_header, int columns, const struct store_cell *cells) {
    struct writer *writer = context;
    (void)columns;
    if (is_header) {
        return true;
    }
    bool is_new_metric = writer->metric == NULL || strcmp(writer->metric, cells[0].text) != 0;
    bool is_new_window = is_new_metric || strcmp(writer->window, cells[1].text) != 0;
    if (is_new_window && writer->metric != NULL) {
        json_end(writer->json);
    }
    if (is_new_metric && writer->metric != NULL) {
        json_end(writer->json);
    }
    if (is_new_metric) {
        json_begin_object(writer->json, cells[0].text);
        replace(&writer->metric, cells[0].text);
    }
    if (is_new_window) {
        json_begin_array(writer->json, cells[1].text);
        replace(&writer->window, cells[1].text);
    }
    json_put_raw(writer->json, NULL, cells[2].text);
    return true;
}

static bool write_traces(struct json_writer *json, const char *key, struct store *store, struct text *error) {
    json_begin_array(json, key);
    bool is_good =
        store_query(store, "SELECT trace_hash FROM runs WHERE point=0 ORDER BY seed", write_trace, json, error);
    json_end(json);
    return is_good;
}

static bool write_summary(struct json_writer *json, struct store *store, struct text *error) {
    struct point_summary *points = NULL;
    uint64_t count = 0;
    const bool is_good = points_read(store, &points, &count, error);
    json_begin_object(json, "labels");
    for (uint32_t i = 0; is_good && count > 0 && i < points->label_count; i++) {
        const struct pacelc_verdict verdict = pacelc_judge(&points->labels[i].evidence);
        json_put_string(json, points->labels[i].system, verdict.label);
    }
    json_end(json);
    if (is_good && count > 0) {
        json_put_count(json, "seed_count", points->runs);
        baseline_put_warnings(json, points->findings);
    }
    points_free(points, count);
    return is_good;
}

bool baseline_add(struct json_writer *json, struct store *store, const struct scenario *scenario, struct text *error) {
    struct writer writer = {.json = json};
    char *name = baseline_name(store);
    json_begin_object_lines(json, name);
    free(name);
    json_put_string(json, "hash", store_provenance(store, "scenario_hash"));
    json_put_string(json, "written_hash", phrase_of("%016" PRIx64, scenario->written_hash).text);
    baseline_put_scope(json, scenario);
    bool is_good = write_traces(json, "traces", store, error) && write_summary(json, store, error);
    json_begin_object_lines(json, "metrics");
    is_good = is_good && store_query(store,
                                     "SELECT metric, \"window\", value FROM metrics WHERE point=0"
                                     " ORDER BY metric, \"window\", seed",
                                     write_value, &writer, error);
    if (writer.metric != NULL) {
        json_end(json);
        json_end(json);
    }
    json_end(json);
    json_end(json);
    free(writer.metric);
    free(writer.window);
    return is_good;
}

/* ---- Comparing ---- */

void baseline_add_finding(struct baseline_result *result, enum baseline_change change, const char *metric,
                          const char *window, double was, double is) {
    result->findings = memory_grow(result->findings, result->finding_count, sizeof *result->findings);
    struct baseline_finding *finding = &result->findings[result->finding_count++];
    *finding = (struct baseline_finding){.change = change, .was = was, .is = is};
    replace(&finding->metric, metric);
    replace(&finding->window, window);
}

void baseline_free_result(struct baseline_result *result) {
    for (uint32_t i = 0; i < result->finding_count; i++) {
        free(result->findings[i].metric);
        free(result->findings[i].window);
    }
    free(result->findings);
    *result = (struct baseline_result){0};
}

static void take_value(struct baseline_values *values, const double *value) {
    values->seeds++;
    if (value != NULL) {
        values->items = memory_grow(values->items, values->count, sizeof *values->items);
        values->items[values->count++] = *value;
    }
}

static void read_old(const cJSON *array, struct baseline_values *values) {
    const cJSON *item;
    values->count = values->seeds = 0;
    cJSON_ArrayForEach(item, array) {
        take_value(values, cJSON_IsNumber(item) ? &item->valuedouble : NULL);
    }
}

static bool take_new(void *context, bool is_header, int columns, const struct store_cell *cells) {
    (void)columns;
    if (!is_header) {
        double value = cells[0].text != NULL ? strtod(cells[0].text, NULL) : 0;
        take_value(context, cells[0].text != NULL ? &value : NULL);
    }
    return true;
}

static bool read_new(struct store *store, const char *metric, const char *window, struct baseline_values *values,
                     struct text *error) {
    char *sql = sqlite3_mprintf("SELECT value FROM " STORE_METRICS_BY_SEED
                                " WHERE point=0 AND metric=%Q AND \"window\"=%Q ORDER BY seed",
                                metric, window);
    values->count = values->seeds = 0;
    bool is_good = store_query(store, sql, take_new, values, error);
    sqlite3_free(sql);
    return is_good;
}

static void compare_exactly(struct baseline_result *result, const char *metric, const char *window,
                            const struct baseline_values *old, const struct baseline_values *new) {
    bool is_same = old->count == new->count;
    for (size_t i = 0; i < old->count && is_same; i++) {
        is_same = old->items[i] == new->items[i];
    }
    result->compared += old->seeds;
    if (!is_same) {
        baseline_add_finding(result, BASELINE_DIFFERS, metric, window, statistics_mean(old->items, old->count),
                             statistics_mean(new->items, new->count));
    }
}

/* ---- Compared metrics ---- */

void baseline_choose(struct baseline *baseline, const char *const *metrics, uint32_t count, size_t scenarios) {
    baseline->metrics = metrics;
    baseline->metric_count = count;
    baseline->scenarios = scenarios;
}

/* The median and p99 stand for a distribution. Throughput follows the offered load, and the others that are left out
 * restate the availability. */
static bool is_noticed(const char *metric) {
    const char *last = metric + strlen(metric);
    while (last > metric && strchr("./", last[-1]) == NULL) {
        last--;
    }
    const bool is_rate = metric_ends_with(metric, METRIC_SHARE, METRIC_MEAN); /* each sample may be 0 or 1 */
    const bool is_redundant = !is_rate && text_has_word("sum mean min p90 p999 max throughput nines mtbf mttr", last);
    return direction_is_noticed(metric) && (!is_redundant || metric_is_usual(metric));
}

/* What feeds differ in. The slowest post counts, because those of celebrities can be too rare for a p99. */
#define FAN_OUT_METRICS "feed.writes.mean feed.reads.mean feed.last.time.max " RECORD_AUTHOR_METRICS

bool baseline_is_usual(const char *metric, const char *window) {
    if (text_has_word(RESTATING_WINDOWS, window)) {
        return false;
    }
    if (strcmp(metric, "messages_per_op") == 0) {
        return text_has_word("all " WINDOW_NORMAL, window);
    }
    if (metric_is_longest_election(metric, METRIC_TIME)) {
        return true;
    }
    if (metric_is_longest_election(metric, METRIC_LEADERLESS)) { /* unlike a first commit, it waits for no retry */
        return strcmp(window, "all") == 0;
    }
    return is_noticed(metric) || text_has_word(FAN_OUT_METRICS, metric);
}

static bool is_chosen(const struct baseline *baseline, const char *metric, const char *window) {
    for (uint32_t i = 0; i < baseline->metric_count; i++) {
        if (strcmp(metric, baseline->metrics[i]) == 0) {
            return true;
        }
    }
    return baseline->metric_count == 0 && baseline_is_usual(metric, window);
}

/* The error probability for each metric of this scenario, so that all together have BASELINE_LUCK. */
static double luck_of_each(const struct baseline *baseline, const cJSON *metrics) {
    size_t count = 0;
    for (const cJSON *metric = metrics != NULL ? metrics->child : NULL; metric != NULL; metric = metric->next) {
        for (const cJSON *window = metric->child; window != NULL; window = window->next) {
            count += is_chosen(baseline, metric->string, window->string);
        }
    }
    return BASELINE_LUCK / (double)(count > 0 ? count : 1) /
           (double)(baseline->scenarios > 0 ? baseline->scenarios : 1);
}

static enum baseline_change change_of(const char *metric, double was, double is) {
    return !metric_has_direction(metric)                 ? BASELINE_CHANGED
           : (is > was) == metric_more_is_better(metric) ? BASELINE_BETTER
                                                         : BASELINE_WORSE;
}

double baseline_limit(const char *metric, double was, double band) {
    if (metric_unit(metric) != UNIT_SHARE) {
        return band * fabs(was);
    }
    double limit = BASELINE_SHARE_BAND;
    if (metric_has_direction(metric) && direction_is_noticed(metric)) {
        const double failing = metric_more_is_better(metric) ? 1 - was : was;
        limit = fmin(limit, fmax(BASELINE_FAILING_BAND * failing, BASELINE_LEAST_SHARE_BAND));
    }
    return limit * band / BASELINE_BAND;
}

struct bands {
    const struct baseline *baseline;
    double band, luck;
    size_t old_seeds, new_seeds;
    bool tests_less;      /* a fault or a region is dropped, which may be why a figure looks better */
    bool has_other_fault; /* likewise, but not for normal operation */
    bool is_light;        /* so a figure over all requests depends on how many of them are probes */
};

/* Metrics that were not chosen are only checked for existence. */
static void compare_within(struct baseline_result *result, const struct bands *bands, const char *metric,
                           const char *window, struct baseline_values *old, struct baseline_values *new) {
    const bool is_mixed = bands->is_light && bands->baseline->metric_count == 0 &&
                          !metric_has_word(metric, METRIC_OUTAGE | METRIC_ELECTION | METRIC_LOST);
    const bool chosen = !is_mixed && is_chosen(bands->baseline, metric, window);
    if (result->is_changed && !chosen) {
        return; /* the change may have removed its system or its window */
    }
    if (result->is_changed && new->seeds == 0 && old->count > 0) {
        baseline_add_finding(result, BASELINE_REMOVED, metric, window, statistics_mean(old->items, old->count), NAN);
        return;
    }
    result->compared += old->seeds;
    old->seeds = bands->old_seeds; /* runs without the metric have no value, but count as seeds */
    new->seeds = bands->new_seeds;
    double was = statistics_mean(old->items, old->count), is = statistics_mean(new->items, new->count);
    double limit = baseline_limit(metric, was, bands->band);
    if (record_is_of_table(window) && metric_unit(metric) == UNIT_SECONDS) {
        limit = fmax(limit, BASELINE_LEAST_STOP_BAND * bands->band / BASELINE_BAND);
    }
    const bool is_normal = strncmp(window, WINDOW_NORMAL, strlen(WINDOW_NORMAL)) == 0;
    const bool may_be_milder = bands->tests_less || (bands->has_other_fault && !is_normal);
    if (may_be_milder && new->count > 0 && change_of(metric, was, is) == BASELINE_BETTER) {
        return;
    }
    size_t wanted = 0;
    switch (baseline_judge(old, new, chosen ? limit : INFINITY, bands->luck, &wanted)) {
    case BASELINE_MOVED:
        baseline_add_finding(result, change_of(metric, was, is), metric, window, was, is);
        break;
    case BASELINE_LOST:
        baseline_add_finding(result, result->is_changed ? BASELINE_REMOVED : BASELINE_GONE, metric, window, was, is);
        break;
    case BASELINE_UNKNOWN:
    case BASELINE_UNCLEAR:
        baseline_add_finding(result, BASELINE_UNDECIDED, metric, window, was, is);
        result->wanted = wanted > result->wanted ? wanted : result->wanted;
        break;
    case BASELINE_SAME:
        break;
    }
}

static bool take_count(void *context, bool is_header, int columns, const struct store_cell *cells) {
    size_t *count = context;
    (void)columns;
    *count = is_header || cells[0].text == NULL ? 0 : strtoul(cells[0].text, NULL, 10);
    return true;
}

static bool compare_traces(const cJSON *kept, struct store *store, struct baseline_result *result, struct text *error) {
    struct text traces = {0};
    bool is_good = write_traces(&(struct json_writer){.out = &traces}, NULL, store, error);
    cJSON *now = cJSON_Parse(traces.bytes);
    if (is_good && !cJSON_Compare(now, json_get(kept, "traces"), true)) {
        baseline_add_finding(result, BASELINE_DIFFERS, "trace", "all", NAN, NAN);
    }
    cJSON_Delete(now);
    text_free(&traces);
    return is_good;
}

static bool compare_warnings(const struct baseline *baseline, const cJSON *kept, struct store *store,
                             struct baseline_result *result, struct text *error) {
    struct point_summary *points = NULL;
    uint64_t count = 0;
    const bool is_good = points_read(store, &points, &count, error);
    if (is_good && count > 0) {
        baseline_compare_warnings(baseline, kept, points->findings, result);
    }
    points_free(points, count);
    return is_good;
}

bool baseline_compare(const struct baseline *baseline, struct store *store, const struct baseline_scope *scope,
                      double band, struct baseline_result *result, struct text *error) {
    *result = (struct baseline_result){0};
    const cJSON *kept = baseline_find_kept(baseline, store);
    result->is_known = kept != NULL;
    result->is_changed = scope->is_changed;
    if (!result->is_known) {
        return true;
    }
    result->kept_as = kept->string;
    result->has_other_rules = baseline_has_other_rules(baseline);
    result->knows_changes = !result->has_other_rules || json_get(kept, "written_hash") != NULL;
    result->is_exact = !result->is_changed && !result->has_other_rules &&
                       strcmp(text_of(baseline->stored.tree, "version"), store_provenance(store, "version")) == 0 &&
                       strcmp(text_of(baseline->stored.tree, "commit"), store_provenance(store, "commit")) == 0;
    const cJSON *metrics = json_get(kept, "metrics");
    struct bands bands = {.baseline = baseline,
                          .band = band,
                          .tests_less = scope->dropped_count > 0,
                          .has_other_fault = scope->changed_fault != NULL,
                          .is_light = scope->is_light,
                          .luck = luck_of_each(baseline, metrics),
                          .old_seeds = (size_t)count_seeds(baseline, kept)};
    result->is_blind = !result->is_exact && !baseline_can_judge(bands.old_seeds, bands.luck);
    bool is_good = store_query(store, "SELECT count(*) FROM runs WHERE point=0", take_count, &bands.new_seeds, error) &&
                   (!result->is_exact || compare_traces(kept, store, result, error));
    if (is_good && !cJSON_IsTrue(json_get(baseline->stored.tree, "by_region"))) {
        size_t rows = 0;
        is_good = store_query(store, "SELECT count(*) FROM metrics WHERE \"window\" LIKE 'all" RECORD_FROM_REGION "%'",
                              take_count, &rows, error);
        result->lacks_regions = rows > 0;
    }
    if (is_good && json_get(json_get(metrics, "write.lost"), RECORD_UNCOVERED) == NULL) {
        size_t rows = 0;
        is_good = store_query(store, "SELECT count(*) FROM metrics WHERE \"window\"='" RECORD_UNCOVERED "' AND value>0",
                              take_count, &rows, error);
        result->lacks_losses = rows > 0;
    }
    if (is_good && json_get(kept, "warnings") == NULL) {
        size_t rows = 0;
        is_good = store_query(store, "SELECT count(*) FROM metrics WHERE \"window\" LIKE '" RECORD_TABLE "%'",
                              take_count, &rows, error);
        result->lacks_stops = rows > 0;
    } else if (is_good && !result->is_exact && baseline->metric_count == 0) {
        is_good = compare_warnings(baseline, kept, store, result, error);
    }
    struct baseline_values old = {0}, new = {0};
    for (const cJSON *metric = metrics != NULL ? metrics->child : NULL; metric != NULL && is_good;
         metric = metric->next) {
        for (const cJSON *window = metric->child; window != NULL && is_good; window = window->next) {
            read_old(window, &old);
            const struct phrase today = baseline_find_window(scope, window->string);
            is_good = read_new(store, metric->string, today.text, &new, error);
            if (is_good && result->is_exact) {
                compare_exactly(result, metric->string, window->string, &old, &new);
            } else if (is_good) {
                compare_within(result, &bands, metric->string, today.text[0] != '\0' ? today.text : window->string,
                               &old, &new);
            }
        }
    }
    free(old.items);
    free(new.items);
    return is_good;
}

bool baseline_compare_labels(const struct baseline *baseline, struct store *store, struct baseline_labels *changed,
                             struct text *error) {
    const cJSON *kept = json_get(baseline_find_kept(baseline, store), "labels");
    struct point_summary *points = NULL;
    uint64_t count = 0;
    const bool is_good = cJSON_GetArraySize(kept) == 0 || points_read(store, &points, &count, error);
    *changed = (struct baseline_labels){0};
    for (uint32_t i = 0; is_good && count > 0 && i < points->label_count; i++) {
        const struct pacelc_verdict now = pacelc_judge(&points->labels[i].evidence);
        const bool is_only = points->label_count == 1 && cJSON_GetArraySize(kept) == 1; /* it may have a new name */
        const cJSON *old = is_only ? kept->child : json_get(kept, points->labels[i].system);
        if (old != NULL && strcmp(old->valuestring, now.label) != 0) {
            changed->items = memory_grow(changed->items, changed->count, sizeof *changed->items);
            struct baseline_label *label = &changed->items[changed->count++];
            *label = (struct baseline_label){.system = old->string, .was = old->valuestring};
            snprintf(label->is, sizeof label->is, "%s", now.label);
        }
    }
    points_free(points, count);
    return is_good;
}
