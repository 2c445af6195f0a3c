/* The results of a sweep as JSON and CSV. */
#include "sim/base/memory.h"
#include "sim/format/json_write.h"
#include "sim/study/sweep/points.h"

#include "sim/judge/pacelc.h"
#include "sim/report/findings/finding_list.h"
#include "sim/report/summary/pacelc_json.h"
#include "sim/report/summary/summary.h"
#include "sim/study/sweep/requested_seeds.h"

#include <cjson/cJSON.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

void points_replay(struct store *store, const struct grid *grid, uint64_t point, uint64_t seed, struct text *out) {
    cJSON *given = cJSON_Parse(store_provenance(store, "sets"));
    uint32_t count = (uint32_t)cJSON_GetArraySize(given);
    const char **sets = memory_new(count + 1, sizeof *sets);
    for (uint32_t i = 0; i < count; i++) {
        const char *set = cJSON_GetStringValue(cJSON_GetArrayItem(given, (int)i));
        sets[i] = set != NULL ? set : "";
    }
    const char **all = grid_sets(grid, point, sets, count);
    summary_replay_of(store_provenance(store, "scenario"), seed, all, count + grid->axis_count, out);
    text_add(out, "%s", summary_plugins()[0] == '\0' ? store_provenance(store, "plugins") : "");
    grid_free_sets(grid, all, count);
    free(sets);
    cJSON_Delete(given);
}

/* ---- JSON ---- */

void points_put_bounds(const struct point_metric *metric, struct json_writer *json) {
    const struct bounds bounds = points_mean_bounds(metric);
    if (bounds.low.value != bounds.high.value) {
        json_begin_array(json, "bounds");
        json_put_number(json, nullptr, bounds.low.value);
        json_put_number(json, nullptr, bounds.high.value);
        json_end(json);
    }
}

static void add_metric(const struct point_metric *metric, struct json_writer *json) {
    static const struct {
        const char *name;
        double share;
    } quantiles[] = {{"p50", 0.5}, {"p90", 0.9}, {"p99", 0.99}};
    json_begin_object(json, metric->window);
    json_put_count(json, "runs", metric->count);
    json_put_count(json, "without", metric->without);
    json_put_number(json, "mean", metric->mean.value);
    json_put_number(json, "low", metric->mean.low);
    json_put_number(json, "high", metric->mean.high);
    points_put_bounds(metric, json);
    json_put_number(json, "stddev", sqrt(statistics_variance(metric->values, metric->count)));
    json_put_number(json, "min", metric->values[0]);
    for (int q = 0; q < 3; q++) {
        struct estimate quantile =
            statistics_quantile_interval(metric->values, metric->count, quantiles[q].share, POINTS_LEVEL);
        json_begin_array(json, quantiles[q].name);
        json_put_number(json, NULL, quantile.value);
        json_put_number(json, NULL, quantile.low);
        json_put_number(json, NULL, quantile.high);
        json_end(json);
    }
    json_put_number(json, "max", metric->values[metric->count - 1]);
    json_end(json);
}

static void add_metrics(const struct point_summary *summary, struct json_writer *json) {
    json_begin_object_lines(json, "metrics");
    for (uint32_t i = 0; i < summary->metric_count;) {
        const char *name = summary->metrics[i].name;
        json_begin_object_lines(json, name);
        for (; i < summary->metric_count && strcmp(summary->metrics[i].name, name) == 0; i++) {
            add_metric(&summary->metrics[i], json);
        }
        json_end(json);
    }
    json_end(json);
}

static void add_checks(const struct point_summary *summary, struct json_writer *json) {
    json_begin_array_lines(json, "checks");
    for (uint32_t i = 0; i < summary->check_count; i++) {
        const struct point_check *check = &summary->checks[i];
        json_begin_object(json, NULL);
        json_put_string(json, "kind", check->kind);
        json_put_string(json, "name", check->name);
        json_put_count(json, "held", check->held);
        json_put_count(json, "judged", check->judged);
        json_put_number(json, "share", check->share.value);
        json_put_number(json, "low", check->share.low);
        json_put_number(json, "high", check->share.high);
        json_end(json);
    }
    json_end(json);
}

void points_put_labels(const struct point_summary *summary, const char *key, struct json_writer *json) {
    json_begin_array(json, key);
    for (uint32_t i = 0; i < summary->label_count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "system", summary->labels[i].system);
        pacelc_put_label(&summary->labels[i].evidence, json);
        json_end(json);
    }
    json_end(json);
}

static void add_point(struct store *store, const struct grid *grid, const struct point_summary *summary,
                      struct json_writer *json) {
    json_begin_object(json, NULL);
    json_put_count(json, "point", summary->point);
    json_begin_object(json, "parameters");
    for (uint32_t a = 0; a < grid->axis_count; a++) {
        json_put_string(json, grid->axes[a].path, grid_value(grid, summary->point, a));
    }
    json_end(json);
    json_put_count(json, "runs", summary->runs);
    json_put_count(json, "holds", summary->holds);
    json_put_count(json, "violated", summary->violated);
    json_put_count(json, "inconclusive", summary->inconclusive);
    json_put_count(json, "crashed", summary->crashed);
    add_metrics(summary, json);
    add_checks(summary, json);
    points_put_labels(summary, "pacelc", json);
    findings_put(summary->findings, json);
    json_begin_array_lines(json, "failing");
    for (uint32_t i = 0; i < summary->failing_count; i++) {
        struct text replay = {0};
        points_replay(store, grid, summary->point, summary->failing[i], &replay);
        json_begin_object(json, NULL);
        json_put_seed(json, "seed", summary->failing[i]);
        json_put_string(json, "replay", replay.bytes);
        json_end(json);
        text_free(&replay);
    }
    json_end(json);
    json_end(json);
}

void points_json(struct store *store, const struct grid *grid, const struct point_summary *summaries, uint64_t count,
                 struct text *out) {
    static const char *const keys[] = {"scenario", "scenario_hash", "version", "commit"};
    struct json_writer json = {.out = out};
    json_begin_object(&json, NULL);
    json_put_count(&json, "schema", 1);
    for (int i = 0; i < 4; i++) {
        json_put_string(&json, keys[i], store_provenance(store, keys[i]));
    }
    struct requested_seeds_gaps gaps;
    struct text ignored = {0};
    if (requested_seeds_find_gaps(store, &gaps, &ignored) && gaps.asked > 0) {
        json_put_count(&json, "asked", gaps.asked);
        json_put_count(&json, "missing", gaps.missing);
    }
    text_free(&gaps.words);
    text_free(&ignored);
    json_put_number(&json, "level", POINTS_LEVEL);
    json_begin_array_lines(&json, "points");
    for (uint64_t i = 0; i < count; i++) {
        add_point(store, grid, &summaries[i], &json);
    }
    json_end(&json);
    json_end(&json);
}

/* ---- CSV ---- */

static void add_cell(struct text *out, const char *text) {
    text_add(out, ",");
    text_add_csv(out, text);
}

struct columns {
    char **names; /* "metric@window", sorted as SQLite sorts them */
    double *values;
    uint32_t count;
};

static const char *const column_sql = "CASE \"window\" WHEN 'all' THEN metric ELSE metric || '@' || \"window\" END";

static bool list_columns(struct store *store, struct columns *columns, struct text *error) {
    struct text sql = {0};
    text_add(&sql, "SELECT DISTINCT %s AS name FROM metrics ORDER BY name", column_sql);
    sqlite3_stmt *statement;
    int status = sqlite3_prepare_v2(store_database(store), sql.bytes, -1, &statement, NULL);
    text_free(&sql);
    if (status != SQLITE_OK) {
        text_add(error, "%s: %s\n", store_path(store), sqlite3_errmsg(store_database(store)));
        return false;
    }
    while (sqlite3_step(statement) == SQLITE_ROW) {
        columns->names = memory_resize(columns->names, columns->count + 1, sizeof *columns->names);
        columns->values = memory_resize(columns->values, columns->count + 1, sizeof *columns->values);
        columns->names[columns->count++] = memory_text(store_text(statement, 0));
    }
    return store_finish(store, statement, error);
}

static int by_name(const void *key, const void *name) {
    return strcmp(key, *(char *const *)name);
}

/* False if the rows ended with an error. */
static bool read_values(sqlite3_stmt *statement, const struct columns *columns) {
    for (uint32_t i = 0; i < columns->count; i++) {
        columns->values[i] = NAN;
    }
    while (sqlite3_step(statement) == SQLITE_ROW) {
        char **place =
            bsearch(store_text(statement, 0), columns->names, columns->count, sizeof *columns->names, by_name);
        if (place != NULL && sqlite3_column_type(statement, 1) != SQLITE_NULL) {
            columns->values[place - columns->names] = sqlite3_column_double(statement, 1);
        }
    }
    return sqlite3_reset(statement) == SQLITE_OK;
}

static bool add_runs(const struct grid *grid, const struct columns *columns, sqlite3_stmt *runs, sqlite3_stmt *metrics,
                     struct text *out) {
    bool is_good = true;
    while (is_good && sqlite3_step(runs) == SQLITE_ROW) {
        sqlite3_int64 point = sqlite3_column_int64(runs, 0), seed = sqlite3_column_int64(runs, 1);
        text_add(out, "%lld", (long long)point);
        for (uint32_t a = 0; a < grid->axis_count; a++) {
            add_cell(out, grid_value(grid, (uint64_t)point, a));
        }
        text_add(out, ",%lld", (long long)seed);
        add_cell(out, store_text(runs, 2));
        add_cell(out, store_text(runs, 3));
        sqlite3_bind_int64(metrics, 1, point);
        sqlite3_bind_int64(metrics, 2, seed);
        is_good = read_values(metrics, columns);
        for (uint32_t i = 0; i < columns->count; i++) {
            text_add(out, ",");
            if (isfinite(columns->values[i])) {
                text_add_json_number(out, columns->values[i]);
            }
        }
        text_add(out, "\n");
    }
    return is_good;
}

bool points_csv(struct store *store, const struct grid *grid, struct text *out, struct text *error) {
    struct columns columns = {0};
    struct text sql = {0};
    sqlite3_stmt *runs = NULL, *metrics = NULL;
    text_add(&sql, "SELECT %s, value FROM metrics WHERE point=? AND seed=?", column_sql);
    bool is_good = list_columns(store, &columns, error) &&
                   sqlite3_prepare_v2(store_database(store),
                                      "SELECT point, seed, verdict, trace_hash FROM runs ORDER BY point, seed", -1,
                                      &runs, NULL) == SQLITE_OK &&
                   sqlite3_prepare_v2(store_database(store), sql.bytes, -1, &metrics, NULL) == SQLITE_OK;
    if (is_good) {
        text_add(out, "point");
        for (uint32_t a = 0; a < grid->axis_count; a++) {
            add_cell(out, grid->axes[a].path);
        }
        text_add(out, ",seed,verdict,trace_hash");
        for (uint32_t i = 0; i < columns.count; i++) {
            add_cell(out, columns.names[i]);
        }
        text_add(out, "\n");
        if (!add_runs(grid, &columns, runs, metrics, out)) {
            text_add(error, "%s: %s\n", store_path(store), sqlite3_errmsg(store_database(store)));
            is_good = false;
        }
    }
    is_good = store_finish(store, metrics, error) && is_good;
    is_good = store_finish(store, runs, error) && is_good;
    text_free(&sql);
    for (uint32_t i = 0; i < columns.count; i++) {
        free(columns.names[i]);
    }
    free(columns.names);
    free(columns.values);
    return is_good;
}
