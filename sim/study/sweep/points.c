#include "sim/study/sweep/points.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/measure/metric.h"
#include "sim/report/findings/finding_list.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static char *copy(sqlite3_stmt *statement, int column) {
    return memory_text(store_text(statement, column));
}

static bool is_same(const char *name, sqlite3_stmt *statement, int column) {
    return strcmp(name, store_text(statement, column)) == 0;
}

static bool prepare(struct store *store, const char *sql, uint64_t point, sqlite3_stmt **statement,
                    struct text *error) {
    if (sqlite3_prepare_v2(store_database(store), sql, -1, statement, NULL) != SQLITE_OK) {
        text_add(error, "%s: %s\n", store_path(store), sqlite3_errmsg(store_database(store)));
        return false;
    }
    sqlite3_bind_int64(*statement, 1, (sqlite3_int64)point);
    return true;
}

/* ---- One point ---- */

static bool read_verdicts(struct store *store, struct point_summary *summary, struct text *error) {
    sqlite3_stmt *statement;
    if (!prepare(store, "SELECT seed, verdict FROM runs WHERE point=? ORDER BY seed", summary->point, &statement,
                 error)) {
        return false;
    }
    while (sqlite3_step(statement) == SQLITE_ROW) {
        summary->runs++;
        summary->holds += is_same("holds", statement, 1);
        summary->violated += is_same("violated", statement, 1);
        summary->inconclusive += is_same("inconclusive", statement, 1);
        summary->crashed += is_same("crashed", statement, 1);
        if (!is_same("holds", statement, 1) && summary->failing_count < POINTS_FAILING_KEPT) {
            summary->failing = memory_grow(summary->failing, summary->failing_count, sizeof *summary->failing);
            summary->failing[summary->failing_count++] = (uint64_t)sqlite3_column_int64(statement, 0);
        }
    }
    return store_finish(store, statement, error);
}

/* The rows come sorted by name, window and value. */
/* Only model metrics can be negative. */
static double least_of(const struct point_metric *metric) {
    bool is_negative = false;
    for (size_t i = 0; i < metric->count; i++) {
        is_negative = is_negative || metric->values[i] < 0;
    }
    return is_negative ? -INFINITY : 0;
}

/* `values` ascend. */
static struct estimate mean_of(const struct point_metric *metric, const double *values) {
    if (isinf(values[metric->count - 1])) {
        return (struct estimate){INFINITY, INFINITY, INFINITY};
    }
    return statistics_within(statistics_mean_t(values, metric->count, POINTS_LEVEL), least_of(metric),
                             metric_unit(metric->name) == UNIT_SHARE ? 1 : INFINITY);
}

struct bounds points_mean_bounds(const struct point_metric *metric) {
    return (struct bounds){{.value = mean_of(metric, metric->lows).value},
                           {.value = mean_of(metric, metric->highs).value}};
}

struct estimate points_mean_interval(const struct point_metric *metric) {
    return (struct estimate){metric->mean.value, mean_of(metric, metric->lows).low,
                             mean_of(metric, metric->highs).high};
}

struct bounds points_quantile_bounds(const struct point_metric *metric, double share) {
    const double high = statistics_quantile(metric->highs, metric->count, share); /* NaN: between infinities */
    return (struct bounds){{.value = statistics_quantile(metric->lows, metric->count, share)},
                           {.value = isnan(high) ? (double)INFINITY : high}};
}

static bool read_metrics(struct store *store, struct point_summary *summary, struct text *error) {
    sqlite3_stmt *statement;
    if (!prepare(store,
                 "SELECT metric, window, value, coalesce(low, value), coalesce(high, value)"
                 " FROM metrics LEFT JOIN bounds USING(point, seed, metric, window) WHERE point=? AND value IS NOT NULL"
                 " ORDER BY metric, window, value",
                 summary->point, &statement, error)) {
        return false;
    }
    struct point_metric *metric = NULL;
    while (sqlite3_step(statement) == SQLITE_ROW) {
        if (metric == NULL || !is_same(metric->name, statement, 0) || !is_same(metric->window, statement, 1)) {
            summary->metrics = memory_grow(summary->metrics, summary->metric_count, sizeof *summary->metrics);
            metric = &summary->metrics[summary->metric_count++];
            *metric = (struct point_metric){.name = copy(statement, 0), .window = copy(statement, 1)};
        }
        metric->values = memory_grow(metric->values, metric->count, sizeof *metric->values);
        metric->lows = memory_grow(metric->lows, metric->count, sizeof *metric->lows);
        metric->highs = memory_grow(metric->highs, metric->count, sizeof *metric->highs);
        metric->lows[metric->count] = sqlite3_column_double(statement, 3);
        metric->highs[metric->count] = sqlite3_column_double(statement, 4);
        metric->values[metric->count++] = sqlite3_column_double(statement, 2);
    }
    bool is_good = store_finish(store, statement, error);
    for (uint32_t i = 0; i < summary->metric_count; i++) {
        metric = &summary->metrics[i];
        metric->without = summary->runs - metric->count;
        metric->mean = mean_of(metric, metric->values);
        qsort(metric->lows, metric->count, sizeof *metric->lows, compare_doubles);
        qsort(metric->highs, metric->count, sizeof *metric->highs, compare_doubles);
    }
    return is_good;
}

static bool read_checks(struct store *store, struct point_summary *summary, struct text *error) {
    sqlite3_stmt *statement;
    if (!prepare(store,
                 "SELECT iif(kind='gone', 'expectation', kind) AS sort, name, sum(kind<>'gone' AND verdict='holds'),"
                 " sum(kind<>'gone'), sum(kind='gone') FROM checks WHERE point=? AND kind NOT IN ('hanging', "
                 "'finding', 'service') GROUP BY sort, name"
                 " ORDER BY sort, min(number), name",
                 summary->point, &statement, error)) {
        return false;
    }
    while (sqlite3_step(statement) == SQLITE_ROW) {
        summary->checks = memory_grow(summary->checks, summary->check_count, sizeof *summary->checks);
        struct point_check *check = &summary->checks[summary->check_count++];
        *check = (struct point_check){.kind = copy(statement, 0),
                                      .name = copy(statement, 1),
                                      .held = (uint64_t)sqlite3_column_int64(statement, 2),
                                      .judged = (uint64_t)sqlite3_column_int64(statement, 3),
                                      .gone = (uint64_t)sqlite3_column_int64(statement, 4)};
        if (strcmp(check->kind, "pacelc") == 0) {
            check->judged = summary->runs; /* each row is a run that has this label */
        }
        check->share = statistics_share(check->held, check->judged, POINTS_LEVEL);
    }
    return store_finish(store, statement, error);
}

/* `name` is that of a row: "store: PA/EL". */
static struct point_label *label_of(struct point_summary *summary, const char *name) {
    char *system = memory_format("%.*s", (int)strcspn(name, ":"), name);
    for (uint32_t i = 0; i < summary->label_count; i++) {
        if (strcmp(summary->labels[i].system, system) == 0) {
            free(system);
            return &summary->labels[i];
        }
    }
    summary->labels = memory_grow(summary->labels, summary->label_count, sizeof *summary->labels);
    summary->labels[summary->label_count] = (struct point_label){.system = system};
    return &summary->labels[summary->label_count++];
}

static bool read_findings(struct store *store, struct point_summary *summary, struct text *error) {
    sqlite3_stmt *statement;
    struct findings *pool = memory_new(1, sizeof *pool);
    pool->runs = summary->runs;
    const bool is_prepared =
        prepare(store, "SELECT detail FROM checks WHERE point=? AND kind='finding'", summary->point, &statement, error);
    while (is_prepared && sqlite3_step(statement) == SQLITE_ROW) {
        struct run_finding finding;
        if (record_read_finding(store_text(statement, 0), &finding)) {
            findings_pool_one(pool, &finding);
        }
    }
    summary->findings = findings_copy(pool);
    free(pool);
    return is_prepared && store_finish(store, statement, error);
}

static bool read_labels(struct store *store, struct point_summary *summary, struct text *error) {
    sqlite3_stmt *statement;
    if (!prepare(store, "SELECT name, detail FROM checks WHERE point=? AND kind='pacelc' ORDER BY seed, number",
                 summary->point, &statement, error)) {
        return false;
    }
    while (sqlite3_step(statement) == SQLITE_ROW) {
        char *name = copy(statement, 0), *detail = copy(statement, 1);
        struct pacelc_evidence evidence;
        if (record_read_evidence(detail, &evidence)) {
            pacelc_pool(&label_of(summary, name)->evidence, &evidence);
        }
        free(name);
        free(detail);
    }
    return store_finish(store, statement, error);
}

/* ---- All points ---- */

bool points_read(struct store *store, struct point_summary **summaries, uint64_t *count, struct text *error) {
    *summaries = NULL;
    *count = 0;
    sqlite3_stmt *statement;
    if (!prepare(store, "SELECT DISTINCT point FROM runs ORDER BY point", 0, &statement, error)) {
        return false;
    }
    while (sqlite3_step(statement) == SQLITE_ROW) {
        *summaries = memory_grow(*summaries, *count, sizeof **summaries);
        (*summaries)[(*count)++] = (struct point_summary){.point = (uint64_t)sqlite3_column_int64(statement, 0)};
    }
    bool is_good = store_finish(store, statement, error);
    for (uint64_t i = 0; i < *count && is_good; i++) {
        struct point_summary *summary = &(*summaries)[i];
        is_good = read_verdicts(store, summary, error) && read_metrics(store, summary, error) &&
                  read_checks(store, summary, error) && read_labels(store, summary, error) &&
                  read_findings(store, summary, error);
    }
    return is_good;
}

void points_free(struct point_summary *summaries, uint64_t count) {
    for (uint64_t i = 0; i < count; i++) {
        struct point_summary *summary = &summaries[i];
        for (uint32_t m = 0; m < summary->metric_count; m++) {
            free(summary->metrics[m].name);
            free(summary->metrics[m].window);
            free(summary->metrics[m].values);
            free(summary->metrics[m].lows);
            free(summary->metrics[m].highs);
        }
        for (uint32_t c = 0; c < summary->check_count; c++) {
            free(summary->checks[c].kind);
            free(summary->checks[c].name);
        }
        for (uint32_t k = 0; k < summary->label_count; k++) {
            free(summary->labels[k].system);
        }
        free(summary->findings);
        free(summary->labels);
        free(summary->metrics);
        free(summary->checks);
        free(summary->failing);
    }
    free(summaries);
}

const struct point_metric *points_metric(const struct point_summary *summary, const char *name, const char *window) {
    for (uint32_t i = 0; i < summary->metric_count; i++) {
        if (strcmp(summary->metrics[i].name, name) == 0 && strcmp(summary->metrics[i].window, window) == 0) {
            return &summary->metrics[i];
        }
    }
    char in_feed[64];
    return metric_name_in_feed(name, in_feed, sizeof in_feed) ? points_metric(summary, in_feed, window) : NULL;
}
