/* Opening and closing the file of a store. */
#include "sim/study/sweep/store_internal.h"

#include "sim/base/interrupt.h"
#include "sim/base/memory.h"
#include "sim/study/sweep/store_files.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { APPLICATION = 0x53504c4b /* "SPLK": distinguishes our files from other SQLite files */ };

#define STORE_BOUNDS_TABLE                                                                                             \
    "bounds(point INTEGER NOT NULL, seed INTEGER NOT NULL, metric TEXT NOT NULL, window TEXT NOT NULL,"                \
    " low REAL NOT NULL, high REAL NOT NULL, PRIMARY KEY(point, seed, metric, window)) WITHOUT ROWID"

static const char *const schema =
    "CREATE TABLE IF NOT EXISTS provenance(key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS parameters(point INTEGER NOT NULL, path TEXT NOT NULL, value TEXT NOT NULL,"
    " PRIMARY KEY(point, path)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS runs(point INTEGER NOT NULL, seed INTEGER NOT NULL, verdict TEXT NOT NULL,"
    " trace_hash TEXT, events INTEGER, simulated_s REAL, detail TEXT NOT NULL, PRIMARY KEY(point, seed)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS metrics(point INTEGER NOT NULL, seed INTEGER NOT NULL, metric TEXT NOT NULL,"
    " window TEXT NOT NULL, value REAL, PRIMARY KEY(point, seed, metric, window)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS " STORE_BOUNDS_TABLE ";"
    "CREATE TABLE IF NOT EXISTS checks(point INTEGER NOT NULL, seed INTEGER NOT NULL, number INTEGER NOT NULL,"
    " kind TEXT NOT NULL, name TEXT NOT NULL, verdict TEXT NOT NULL, at_s REAL, detail TEXT NOT NULL,"
    " PRIMARY KEY(point, seed, number)) WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS asked(first INTEGER NOT NULL, last INTEGER NOT NULL, shards INTEGER NOT NULL,"
    " PRIMARY KEY(first, last, shards)) WITHOUT ROWID;";

/* ---- Opening ---- */

enum { BUSY_WAIT_MS = 5, MOST_BUSY_WAITS = 12000 /* a minute */ };

/* Other processes may read the results during a sweep, or add their own. False: the wait is over. */
static bool wait_for_turn(int waits) {
    if (waits >= MOST_BUSY_WAITS || interrupt_is_overdue()) {
        return false;
    }
    sqlite3_sleep(BUSY_WAIT_MS);
    return true;
}

static int on_busy(void *context, int waits) {
    (void)context;
    return wait_for_turn(waits);
}

static struct store *open_file(const char *path, const char *uri, int flags, struct text *error) {
    if (strcmp(path, ":memory:") != 0 && !store_has_files(error)) {
        return NULL;
    }
    struct store *store = memory_new(1, sizeof *store);
    store->path = memory_text(path);
    store->uri = memory_text(uri);
    if (sqlite3_open_v2(uri, &store->database, flags | SQLITE_OPEN_URI, NULL) != SQLITE_OK) {
        store_fail(store, error);
        store_close(store);
        return NULL;
    }
    sqlite3_busy_handler(store->database, on_busy, NULL);
    return store;
}

/* The file must be empty, or have our format in a known version. */
static bool check_owner(struct store *store, struct text *error) {
    uint64_t application = 0, tables = 0;
    /* In this order, because a sweep that creates the tables sets the id with them. */
    if (!store_count(store, "SELECT count(*) FROM sqlite_master", &tables, error) ||
        !store_count(store, "PRAGMA application_id", &application, error)) {
        return false;
    }
    if (tables > 0 && application != APPLICATION) {
        text_add(error, "%s: this file does not contain the results of a sweep\n", store->path);
        return false;
    }
    uint64_t format = 0;
    if (tables > 0 &&
        !store_count(store, "SELECT coalesce(max(CAST(value AS INTEGER)), 0) FROM provenance WHERE key='format'",
                     &format, error)) {
        return false;
    }
    if (format > STORE_FORMAT) {
        text_add(error,
                 "%s: found results of format %" PRIu64 "; expected format %d or older; read this file with the "
                 "newer Spacelike that wrote it\n",
                 store->path, format, STORE_FORMAT);
        return false;
    }
    return true;
}

/* In one transaction, because another sweep may do the same at this moment. */
static bool take_file(struct store *store, struct text *error) {
    char mark[64];
    snprintf(mark, sizeof mark, "PRAGMA application_id=%d", APPLICATION);
    if (!store_execute(store, "BEGIN IMMEDIATE", error)) {
        return false;
    }
    const bool is_ours =
        check_owner(store, error) && store_execute(store, mark, error) && store_execute(store, schema, error);
    return store_execute(store, is_ours ? "COMMIT" : "ROLLBACK", error) && is_ours;
}

/* With a write-ahead log and "normal", a commit survives a crash of the program. After a power failure, the last few
 * commits may be missing, but none is incomplete. SQLite does not wait for the lock that this change needs. */
static bool begin_log(struct store *store, struct text *error) {
    int status = SQLITE_BUSY;
    for (int waits = 0; status == SQLITE_BUSY && (waits == 0 || wait_for_turn(waits)); waits++) {
        status = sqlite3_exec(store->database, "PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL", NULL, NULL, NULL);
    }
    return status == SQLITE_OK || store_fail(store, error);
}

struct store *store_open(const char *path, struct text *error) {
    struct store *store = open_file(path, path, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, error);
    if (store == NULL) {
        return NULL;
    }
    store->is_writer = take_file(store, error);
    bool is_open =
        store->is_writer && begin_log(store, error) &&
        store_prepare(store, "SELECT 1 FROM runs WHERE point=? AND seed=? AND verdict<>'crashed'", &store->has,
                      error) &&
        store_prepare(store, "INSERT OR REPLACE INTO runs VALUES(?,?,?,?,?,?,?)", &store->put_run, error) &&
        store_prepare(store, "INSERT OR REPLACE INTO metrics VALUES(?,?,?,?,?)", &store->put_metric, error) &&
        store_prepare(store, "INSERT OR REPLACE INTO bounds VALUES(?,?,?,?,?,?)", &store->put_bounds, error) &&
        store_prepare(store, "INSERT OR REPLACE INTO checks VALUES(?,?,?,?,?,?,?,?)", &store->put_check, error);
    if (!is_open) {
        store_close(store);
        return NULL;
    }
    return store;
}

/* SQLite wants to write beside a file that has, or may have, a write-ahead log. If it cannot write there, and there is
 * no such log, the file is complete by itself. */
static bool is_complete_alone(const char *path) {
    struct text log = {0};
    struct stat status;
    text_add(&log, "%s-wal", path);
    bool has_log = stat(log.bytes, &status) == 0 && status.st_size > 0;
    text_free(&log);
    return !has_log && stat(path, &status) == 0;
}

static void write_uri(const char *path, struct text *uri) {
    text_add(uri, "file:");
    for (; *path != '\0'; path++) {
        text_add(uri, strchr("%?#", *path) != NULL ? "%%%02x" : "%c", (unsigned char)*path);
    }
    text_add(uri, "?immutable=1");
}

static struct store *open_to_read(const char *path, struct text *error) {
    struct store *store = open_file(path, path, SQLITE_OPEN_READONLY, error);
    uint64_t tables;
    struct text ignored = {0}, uri = {0};
    if (store != NULL && !store_count(store, "SELECT count(*) FROM sqlite_master", &tables, &ignored) &&
        is_complete_alone(path)) {
        store_close(store);
        write_uri(path, &uri);
        store = open_file(path, uri.bytes, SQLITE_OPEN_READONLY, error);
    }
    text_free(&ignored);
    text_free(&uri);
    return store;
}

/* Older results lack that table, and get an empty one beside the file. */
static bool provide_bounds(struct store *store, struct text *error) {
    uint64_t tables = 0;
    return store_count(store, "SELECT count(*) FROM sqlite_master WHERE name='bounds'", &tables, error) &&
           (tables > 0 ||
            store_execute(store, "PRAGMA temp_store=MEMORY; CREATE TEMP TABLE " STORE_BOUNDS_TABLE, error));
}

struct store *store_open_existing(const char *path, struct text *error) {
    struct store *store = open_to_read(path, error);
    if (store != NULL &&
        (!check_owner(store, error) || store_provenance(store, "format")[0] == '\0' || !provide_bounds(store, error))) {
        if (error->length == 0) {
            text_add(error, "%s: this file contains no results\n", path);
        }
        store_close(store);
        return NULL;
    }
    return store;
}

/* Moves the log into the file, which can then be copied by itself, and read from a read-only folder. If another process
 * is reading the file, the log stays, and nothing is lost. */
static void join_log(struct store *store) {
    sqlite3_busy_timeout(store->database, 1000);
    sqlite3_exec(store->database, "PRAGMA journal_mode=DELETE", NULL, NULL, NULL);
}

void store_close(struct store *store) {
    if (store == NULL) {
        return;
    }
    sqlite3_finalize(store->has);
    sqlite3_finalize(store->put_run);
    sqlite3_finalize(store->put_metric);
    sqlite3_finalize(store->put_bounds);
    sqlite3_finalize(store->put_check);
    if (store->is_writer) {
        join_log(store);
    }
    sqlite3_close(store->database);
    for (uint32_t i = 0; i < store->value_count; i++) {
        free(store->values[i]);
    }
    free(store->values);
    free(store->path);
    free(store->uri);
    free(store);
}

const char *store_path(const struct store *store) {
    return store->path;
}

sqlite3 *store_database(struct store *store) {
    return store->database;
}
