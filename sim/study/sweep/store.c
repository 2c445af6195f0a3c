#include "sim/study/sweep/store_internal.h"

#include "sim/base/memory.h"
#include "sim/base/wall_clock.h"
#include "sim/scenario/identity.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SETTLING_SHARE = 100 }; /* moving the log may take at most 1/SETTLING_SHARE of the time */

bool store_fail(const struct store *store, struct text *error) {
    text_add(error, "%s: %s\n", store->path, sqlite3_errmsg(store->database));
    return false;
}

bool store_execute(struct store *store, const char *sql, struct text *error) {
    return sqlite3_exec(store->database, sql, NULL, NULL, NULL) == SQLITE_OK || store_fail(store, error);
}

bool store_prepare(struct store *store, const char *sql, sqlite3_stmt **statement, struct text *error) {
    return sqlite3_prepare_v2(store->database, sql, -1, statement, NULL) == SQLITE_OK || store_fail(store, error);
}

bool store_step(struct store *store, sqlite3_stmt *statement, struct text *error) {
    bool is_done = sqlite3_step(statement) == SQLITE_DONE || store_fail(store, error);
    sqlite3_reset(statement);
    return is_done;
}

bool store_count(struct store *store, const char *sql, uint64_t *count, struct text *error) {
    sqlite3_stmt *statement;
    if (!store_prepare(store, sql, &statement, error)) {
        return false;
    }
    bool is_read = sqlite3_step(statement) == SQLITE_ROW || store_fail(store, error);
    *count = is_read ? (uint64_t)sqlite3_column_int64(statement, 0) : 0;
    sqlite3_finalize(statement);
    return is_read;
}

const char *store_text(sqlite3_stmt *statement, int column) {
    const char *text = (const char *)sqlite3_column_text(statement, column);
    return text != NULL ? text : "";
}

bool store_finish(struct store *store, sqlite3_stmt *statement, struct text *error) {
    return sqlite3_finalize(statement) == SQLITE_OK || store_fail(store, error);
}

/* ---- Provenance ---- */

const char *store_provenance(struct store *store, const char *key) {
    sqlite3_stmt *statement = NULL;
    struct text value = {0};
    if (sqlite3_prepare_v2(store->database, "SELECT value FROM provenance WHERE key=?", -1, &statement, NULL) ==
        SQLITE_OK) {
        sqlite3_bind_text(statement, 1, key, -1, SQLITE_STATIC);
        if (sqlite3_step(statement) == SQLITE_ROW) {
            text_add(&value, "%s", store_text(statement, 0));
        }
    }
    sqlite3_finalize(statement);
    if (value.bytes == NULL) {
        return "";
    }
    uint32_t i = 0;
    while (i < store->value_count && strcmp(store->values[i], value.bytes) != 0) {
        i++;
    }
    if (i == store->value_count) {
        store->values = memory_grow(store->values, store->value_count, sizeof *store->values);
        store->values[store->value_count++] = memory_text(value.bytes);
    }
    text_free(&value);
    return store->values[i];
}

static bool put_provenance(struct store *store, const char *key, const char *value, struct text *error) {
    sqlite3_stmt *statement;
    if (!store_prepare(store, "INSERT OR REPLACE INTO provenance VALUES(?,?)", &statement, error)) {
        return false;
    }
    sqlite3_bind_text(statement, 1, key, -1, SQLITE_STATIC);
    sqlite3_bind_text(statement, 2, value, -1, SQLITE_STATIC);
    bool is_put = store_step(store, statement, error);
    sqlite3_finalize(statement);
    return is_put;
}

static bool put_parameters(struct store *store, const struct grid *grid, struct text *error) {
    sqlite3_stmt *statement;
    if (!store_prepare(store, "INSERT OR REPLACE INTO parameters VALUES(?,?,?)", &statement, error)) {
        return false;
    }
    bool is_put = true;
    for (uint64_t point = 0; point < grid_point_count(grid) && is_put; point++) {
        for (uint32_t a = 0; a < grid->axis_count && is_put; a++) {
            sqlite3_bind_int64(statement, 1, (sqlite3_int64)point);
            sqlite3_bind_text(statement, 2, grid->axes[a].path, -1, SQLITE_STATIC);
            sqlite3_bind_text(statement, 3, grid_value(grid, point, a), -1, SQLITE_STATIC);
            is_put = store_step(store, statement, error);
        }
    }
    sqlite3_finalize(statement);
    return is_put;
}

bool store_check_identity(struct store *store, const struct store_identity *identity, const char *other,
                          struct text *error) {
    const char *own = store_provenance(store, identity->key);
    if (strcmp(own, identity->value) == 0) {
        return true;
    }
    bool is_long = strlen(own) > 80 || strlen(identity->value) > 80;
    text_add(error, "%s: its results have a different %s than %s", store->path, identity->what, other);
    if (!is_long) {
        text_add(error, ": %s, not %s", own[0] != '\0' ? own : "the usual",
                 identity->value[0] != '\0' ? identity->value : "the usual");
    }
    text_add(error, "; they cannot be mixed\n");
    return false;
}

/* Compares the texts, because the hash in an older file also depends on the scenario's title, question and answer. The
 * expectations must be the same too: the file keeps the verdicts on them. */
bool store_check_scenario(struct store *store, const char *resolved, const char *other, struct text *error) {
    struct scenario_identity own = scenario_identity_of_text(store_provenance(store, "scenario_text")),
                             theirs = scenario_identity_of_text(resolved);
    const bool is_same_run = own.run == theirs.run;
    const bool is_same = is_same_run && own.expectations == theirs.expectations;
    if (!is_same) {
        text_add(error, "%s: its results are for %s than %s; they cannot be mixed\n", store->path,
                 is_same_run ? "other expectations" : "another scenario", other);
    }
    return is_same;
}

bool store_claim(struct store *store, const struct provenance *provenance, const struct grid *grid,
                 struct text *error) {
    static const char asked_for[] = "this command";
    char format[16];
    snprintf(format, sizeof format, "%d", STORE_FORMAT);
    const struct store_identity identities[] = {
        {"format", "result format", format},
        {"version", "version", provenance->version},
        {"commit", "commit", provenance->commit},
        {"sets", "choice of --set", provenance->sets},
        {"vary", "grid of parameters", provenance->vary},
        {"measures", "choice of metrics", provenance->measures != NULL ? provenance->measures : ""},
    };
    enum { COUNT = sizeof identities / sizeof identities[0] };
    if (!store_execute(store, "BEGIN IMMEDIATE", error)) {
        return false;
    }
    bool is_new = store_provenance(store, "format")[0] == '\0', is_good = true;
    for (int i = 0; i < COUNT && is_good; i++) {
        is_good = is_new ? put_provenance(store, identities[i].key, identities[i].value, error)
                         : store_check_identity(store, &identities[i], asked_for, error);
    }
    if (!is_new) {
        is_good = is_good && store_check_scenario(store, provenance->scenario_text, asked_for, error);
    } else {
        is_good = is_good && put_provenance(store, "scenario", provenance->scenario, error) &&
                  put_provenance(store, "plugins", provenance->plugins, error) &&
                  put_provenance(store, "scenario_hash", provenance->scenario_hash, error) &&
                  put_provenance(store, "scenario_text", provenance->scenario_text, error) &&
                  put_parameters(store, grid, error);
    }
    return store_execute(store, is_good ? "COMMIT" : "ROLLBACK", error) && is_good;
}

/* ---- Runs ---- */

bool store_has(struct store *store, uint64_t point, uint64_t seed) {
    sqlite3_bind_int64(store->has, 1, (sqlite3_int64)point);
    sqlite3_bind_int64(store->has, 2, (sqlite3_int64)seed);
    bool has = sqlite3_step(store->has) == SQLITE_ROW;
    sqlite3_reset(store->has);
    return has;
}

bool store_count_shard(struct store *store, uint64_t first, uint64_t last, uint32_t shard, uint32_t shards,
                       uint64_t *count, struct text *error) {
    struct text sql = {0};
    text_add(&sql,
             "SELECT count(*) FROM runs WHERE verdict<>'crashed' AND seed BETWEEN %" PRIu64 " AND %" PRIu64
             " AND (point * %" PRIu64 " + (seed - %" PRIu64 ") %% %u) %% %u = %u",
             first, last, (last - first + 1) % shards, first, shards, shards, shard - 1);
    bool is_counted = store_count(store, sql.bytes, count, error);
    text_free(&sql);
    return is_counted;
}

static void bind_key(sqlite3_stmt *statement, const struct record *record) {
    sqlite3_bind_int64(statement, 1, (sqlite3_int64)record->point);
    sqlite3_bind_int64(statement, 2, (sqlite3_int64)record->seed);
}

static void bind_text(sqlite3_stmt *statement, int column, const char *text) {
    sqlite3_bind_text(statement, column, text, -1, SQLITE_TRANSIENT);
}

static bool put_bounds(struct store *store, const struct record *record, const struct record_metric *metric,
                       struct text *error) {
    if (isnan(metric->value) || (metric->low == metric->value && metric->high == metric->value)) {
        return true;
    }
    bind_key(store->put_bounds, record);
    bind_text(store->put_bounds, 3, metric->name);
    bind_text(store->put_bounds, 4, metric->window);
    sqlite3_bind_double(store->put_bounds, 5, metric->low);
    sqlite3_bind_double(store->put_bounds, 6, metric->high);
    return store_step(store, store->put_bounds, error);
}

/* SQLite keeps a NaN as null. */
static bool put_record(struct store *store, const struct record *record, struct text *error) {
    char hash[32];
    snprintf(hash, sizeof hash, "%016" PRIx64, record->trace_hash);
    bind_key(store->put_run, record);
    bind_text(store->put_run, 3, record->verdict);
    bind_text(store->put_run, 4, hash);
    sqlite3_bind_int64(store->put_run, 5, (sqlite3_int64)record->events);
    sqlite3_bind_double(store->put_run, 6, record->simulated_s);
    bind_text(store->put_run, 7, record->detail);
    bool is_put = store_step(store, store->put_run, error);
    for (uint32_t i = 0; i < record->metric_count && is_put; i++) {
        const struct record_metric *metric = &record->metrics[i];
        bind_key(store->put_metric, record);
        bind_text(store->put_metric, 3, metric->name);
        bind_text(store->put_metric, 4, metric->window);
        sqlite3_bind_double(store->put_metric, 5, metric->value);
        is_put = store_step(store, store->put_metric, error) && put_bounds(store, record, metric, error);
    }
    for (uint32_t i = 0; i < record->check_count && is_put; i++) {
        const struct record_check *check = &record->checks[i];
        bind_key(store->put_check, record);
        sqlite3_bind_int64(store->put_check, 3, i);
        bind_text(store->put_check, 4, check->kind);
        bind_text(store->put_check, 5, check->name);
        bind_text(store->put_check, 6, check->verdict);
        sqlite3_bind_double(store->put_check, 7, check->at_s);
        bind_text(store->put_check, 8, check->detail);
        is_put = store_step(store, store->put_check, error);
    }
    return is_put;
}

void store_settle(struct store *store) {
    if (!store->is_settled) {
        double began = wall_seconds();
        sqlite3_wal_checkpoint_v2(store->database, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, NULL);
        store->is_settled = true;
        store->settled_at = wall_seconds();
        store->settling_s = store->settled_at - began;
    }
}

bool store_put(struct store *store, const struct record *record, struct text *error) {
    if (!store_execute(store, "BEGIN IMMEDIATE", error)) {
        return false;
    }
    bool is_put = put_record(store, record, error);
    is_put = store_execute(store, is_put ? "COMMIT" : "ROLLBACK", error) && is_put;
    store->is_settled = false;
    if (wall_seconds() - store->settled_at > SETTLING_SHARE * store->settling_s) {
        store_settle(store);
    }
    return is_put;
}

/* ---- Queries ---- */

/* A real number in the shortest form that reads back the same; SQLite's own text has 15 digits. */
static void fill_cell(sqlite3_stmt *statement, int column, struct store_cell *cell, struct text *number) {
    int type = sqlite3_column_type(statement, column);
    cell->is_number = type == SQLITE_INTEGER || type == SQLITE_FLOAT;
    if (type == SQLITE_FLOAT) {
        number->length = 0;
        text_add_json_number(number, sqlite3_column_double(statement, column));
        cell->text = number->bytes;
    } else {
        cell->text = (const char *)sqlite3_column_text(statement, column);
    }
}

/* Rejects several statements or an empty text. SQLite would silently run only the first statement, or nothing. */
static bool prepare_one(struct store *store, const char *sql, sqlite3_stmt **statement, struct text *error) {
    const char *rest = sql;
    sqlite3_stmt *second = NULL;
    *statement = NULL;
    if (sqlite3_prepare_v2(store->database, sql, -1, statement, &rest) != SQLITE_OK) {
        return store_fail(store, error);
    }
    bool has_more = sqlite3_prepare_v2(store->database, rest, -1, &second, NULL) != SQLITE_OK || second != NULL;
    sqlite3_finalize(second);
    if (*statement == NULL || has_more) {
        text_add(error, "expected one SQL statement, found %s\n", has_more ? "more" : "none");
        sqlite3_finalize(*statement);
        return false;
    }
    return true;
}

bool store_query(struct store *store, const char *sql, store_row row, void *context, struct text *error) {
    sqlite3_stmt *statement;
    if (!prepare_one(store, sql, &statement, error)) {
        return false;
    }
    int columns = sqlite3_column_count(statement), status = SQLITE_DONE;
    struct store_cell *cells = memory_new((size_t)columns + 1, sizeof *cells);
    struct text *numbers = memory_new((size_t)columns + 1, sizeof *numbers);
    for (int i = 0; i < columns; i++) {
        cells[i] = (struct store_cell){sqlite3_column_name(statement, i), false};
    }
    bool goes_on = row(context, true, columns, cells);
    while (goes_on && (status = sqlite3_step(statement)) == SQLITE_ROW) {
        for (int i = 0; i < columns; i++) {
            fill_cell(statement, i, &cells[i], &numbers[i]);
        }
        goes_on = row(context, false, columns, cells);
    }
    bool is_good = status == SQLITE_DONE || status == SQLITE_ROW || store_fail(store, error);
    for (int i = 0; i < columns; i++) {
        text_free(&numbers[i]);
    }
    sqlite3_finalize(statement);
    free(cells);
    free(numbers);
    return is_good;
}
