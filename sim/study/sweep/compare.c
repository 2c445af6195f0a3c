#include "sim/study/sweep/compare.h"

#include "sim/base/memory.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A design's values of a metric, with their seeds, ascending. */
struct series {
    sqlite3_int64 *seeds;
    double *values;
    size_t count;
};

static bool read_named(const struct design *design, const char *metric, const char *window, struct series *series,
                       struct text *error) {
    *series = (struct series){0};
    sqlite3 *database = store_database(design->store);
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(database,
                           "SELECT seed, value FROM " STORE_METRICS_BY_SEED
                           " WHERE point=? AND metric=? AND \"window\"=? AND value IS NOT NULL ORDER BY seed",
                           -1, &statement, NULL) != SQLITE_OK) {
        text_add(error, "%s: %s\n", store_path(design->store), sqlite3_errmsg(database));
        return false;
    }
    sqlite3_bind_int64(statement, 1, (sqlite3_int64)design->point);
    sqlite3_bind_text(statement, 2, metric, -1, SQLITE_STATIC);
    sqlite3_bind_text(statement, 3, window, -1, SQLITE_STATIC);
    while (sqlite3_step(statement) == SQLITE_ROW) {
        series->seeds = memory_grow(series->seeds, series->count, sizeof *series->seeds);
        series->values = memory_grow(series->values, series->count, sizeof *series->values);
        series->seeds[series->count] = sqlite3_column_int64(statement, 0);
        series->values[series->count++] = sqlite3_column_double(statement, 1);
    }
    return store_finish(design->store, statement, error);
}

/* A feed's loads count as reads, and its posts as writes. */
static bool read_series(const struct design *design, const char *metric, const char *window, struct series *series,
                        struct text *error) {
    char of_feed[128];
    if (!read_named(design, metric, window, series, error)) {
        return false;
    }
    return series->count > 0 || !metric_name_in_feed(metric, of_feed, sizeof of_feed) ||
           read_named(design, of_feed, window, series, error);
}

static void free_series(struct series *series) {
    free(series->seeds);
    free(series->values);
}

static void compare_series(const struct series *one, const struct series *reference, double level,
                           struct compared *result) {
    size_t most = one->count < reference->count ? one->count : reference->count;
    double *a = memory_new(most + 1, sizeof *a), *b = memory_new(most + 1, sizeof *b);
    *result = (struct compared){.runs = one->count, .mean = statistics_mean_t(one->values, one->count, COMPARE_LEVEL)};
    for (size_t i = 0, k = 0; i < one->count && k < reference->count;) {
        if (one->seeds[i] == reference->seeds[k]) {
            a[result->pairs] = one->values[i++];
            b[result->pairs++] = reference->values[k++];
        } else if (one->seeds[i] < reference->seeds[k]) {
            i++;
        } else {
            k++;
        }
    }
    result->difference = statistics_paired_t(a, b, result->pairs, level);
    result->is_different = result->difference.low > 0 || result->difference.high < 0;
    free(a);
    free(b);
}

bool compare_metric(const struct design *designs, uint32_t count, const char *metric, const char *window, double level,
                    struct compared *results, struct text *error) {
    struct series reference;
    if (!read_series(&designs[0], metric, window, &reference, error)) {
        return false;
    }
    bool is_good = true;
    for (uint32_t d = 0; d < count && is_good; d++) {
        struct series series;
        is_good = read_series(&designs[d], metric, window, &series, error);
        if (is_good) {
            compare_series(&series, &reference, level, &results[d]);
        }
        if (is_good && d > 0 && (designs[0].lacks_seeds || designs[d].lacks_seeds)) {
            results[d].difference = (struct estimate){results[d].difference.value, -INFINITY, INFINITY};
            results[d].is_different = false;
        }
        free_series(&series);
    }
    free_series(&reference);
    return is_good;
}

/* The share of a design's runs in which failures reach a latency, which then has no value. `valued` is the rest. */
static bool find_endless_share(const struct design *design, const char *metric, const char *window, uint64_t valued,
                               double *share, struct text *error) {
    struct series asked = {0};
    *share = 0;
    if (!metric_is_latency_of_kind(metric)) {
        return true;
    }
    const bool is_good = read_series(design, metric_with_quantity(metric, "availability").name, window, &asked, error);
    if (asked.count > valued) {
        *share = 1 - (double)valued / (double)asked.count;
    }
    free_series(&asked);
    return is_good;
}

/* Compares two designs on one objective. Above 0 means that `one` is better, below 0 that it is worse, and 0 that
 * neither is known. */
static bool judge(const struct design *one, const struct design *other, const char *objective, const char *window,
                  double level, int *sign, struct text *error) {
    struct design pair[2] = {*other, *one};
    struct compared results[2];
    if (!compare_metric(pair, 2, objective, window, level, results, error)) {
        return false;
    }
    *sign = 0;
    if (results[1].is_different) {
        *sign = (results[1].difference.value > 0) == metric_more_is_better(objective) ? 1 : -1;
    }
    double own, rival;
    if (!find_endless_share(one, objective, window, results[1].runs, &own, error) ||
        !find_endless_share(other, objective, window, results[0].runs, &rival, error)) {
        return false;
    }
    if ((own == 1 && rival == 0) || (own == 0 && rival == 1)) {
        *sign = own == 0 ? 1 : -1;
    } else if (*sign * (own - rival) > 0) { /* no design wins by failing */
        *sign = 0;
    }
    return true;
}

/* The whole run can hide that `one` is worse during a fault, so each window is judged too. Only sets `is_worse`. */
static bool judge_windows(const struct design *one, const struct design *other, const char *objective, bool *is_worse,
                          struct text *error) {
    sqlite3 *database = store_database(one->store);
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(database, "SELECT DISTINCT \"window\" FROM metrics WHERE point=?", -1, &statement, NULL) !=
        SQLITE_OK) {
        text_add(error, "%s: %s\n", store_path(one->store), sqlite3_errmsg(database));
        return false;
    }
    sqlite3_bind_int64(statement, 1, (sqlite3_int64)one->point);
    bool is_good = true;
    while (sqlite3_step(statement) == SQLITE_ROW) {
        int sign = 0;
        is_good = is_good && judge(one, other, objective, (const char *)sqlite3_column_text(statement, 0),
                                   COMPARE_LEVEL, &sign, error);
        *is_worse = *is_worse || sign < 0;
    }
    return store_finish(one->store, statement, error) && is_good;
}

/* `query` is about the design's point. Its result is 0 if the design has no runs. */
static bool read_share(const struct design *design, const char *query, double *share, struct text *error) {
    sqlite3 *database = store_database(design->store);
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(database, query, -1, &statement, NULL) != SQLITE_OK) {
        text_add(error, "%s: %s\n", store_path(design->store), sqlite3_errmsg(database));
        return false;
    }
    sqlite3_bind_int64(statement, 1, (sqlite3_int64)design->point);
    *share = 0;
    while (sqlite3_step(statement) == SQLITE_ROW) {
        *share = sqlite3_column_double(statement, 0);
    }
    return store_finish(design->store, statement, error);
}

bool compare_hanging_share(const struct design *design, double *share, struct text *error) {
    return read_share(design,
                      "SELECT avg(seed IN (SELECT seed FROM checks WHERE point=?1 AND kind='hanging'))"
                      " FROM runs WHERE point=?1",
                      share, error);
}

/* The share of a design's runs that are violated, crash, or end with requests that hang. */
static bool read_failing_share(const struct design *design, double *share, struct text *error) {
    return read_share(design,
                      "SELECT avg(verdict NOT IN ('holds', 'inconclusive')"
                      " OR seed IN (SELECT seed FROM checks WHERE point=?1 AND kind='hanging'))"
                      " FROM runs WHERE point=?1",
                      share, error);
}

bool compare_front(const struct design *designs, uint32_t count, const char *const *objectives,
                   uint32_t objective_count, const char *window, double level, int32_t *beaten_by, struct text *error) {
    for (uint32_t d = 0; d < count; d++) {
        double failing, other_failing;
        if (!read_failing_share(&designs[d], &failing, error)) {
            return false;
        }
        beaten_by[d] = COMPARE_ON_FRONT;
        for (uint32_t other = 0; other < count && beaten_by[d] == COMPARE_ON_FRONT; other++) {
            if (!read_failing_share(&designs[other], &other_failing, error)) {
                return false;
            }
            bool is_better = false, is_worse = other_failing > failing;
            for (uint32_t o = 0; o < objective_count && other != d; o++) {
                int sure, likely;
                if (!judge(&designs[other], &designs[d], objectives[o], window, level, &sure, error) ||
                    !judge(&designs[other], &designs[d], objectives[o], window, COMPARE_LEVEL, &likely, error)) {
                    return false;
                }
                is_better = is_better || sure > 0;
                is_worse = is_worse || likely < 0;
            }
            for (uint32_t o = 0; o < objective_count && is_better && !is_worse && strcmp(window, "all") == 0; o++) {
                if (!judge_windows(&designs[other], &designs[d], objectives[o], &is_worse, error)) {
                    return false;
                }
            }
            beaten_by[d] = is_better && !is_worse ? (int32_t)other : COMPARE_ON_FRONT;
        }
    }
    return true;
}
