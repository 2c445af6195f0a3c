/* Copies the runs of one store into another. */
#include "sim/study/sweep/store_internal.h"

#include <inttypes.h>

static bool check_mixable(struct store *store, struct store *other, bool *is_new, struct text *error) {
    static const char *const keys[][2] = {{"format", "result format"},    {"version", "version"},
                                          {"commit", "commit"},           {"sets", "choice of --set"},
                                          {"vary", "grid of parameters"}, {"measures", "choice of metrics"}};
    *is_new = store_provenance(store, "format")[0] == '\0';
    bool is_good = true;
    for (size_t i = 0; i < sizeof keys / sizeof keys[0] && is_good && !*is_new; i++) {
        struct store_identity identity = {keys[i][0], keys[i][1], store_provenance(other, keys[i][0])};
        is_good = store_check_identity(store, &identity, store_path(other), error);
    }
    const char *resolved = store_provenance(other, "scenario_text");
    return is_good && (*is_new || store_check_scenario(store, resolved, store_path(other), error));
}

/* A run that did not crash replaces one that crashed. */
static bool copy_runs(struct store *store, const char *path, bool is_new, uint64_t *added, struct text *error) {
    uint64_t before = 0, after = 0, conflicts = 0;
    if (is_new && !store_execute(store,
                                 "INSERT INTO provenance SELECT * FROM other.provenance;"
                                 "INSERT INTO parameters SELECT * FROM other.parameters",
                                 error)) {
        return false;
    }
    bool is_good = store_count(
        store,
        "SELECT count(*) FROM runs a JOIN other.runs b USING(point, seed) WHERE a.trace_hash <> b.trace_hash"
        " AND a.verdict <> 'crashed' AND b.verdict <> 'crashed'",
        &conflicts, error);
    if (conflicts > 0) {
        text_add(error,
                 "%s: %" PRIu64 " runs differ from the same runs in other files; expected equal runs for equal seeds\n",
                 path, conflicts);
        is_good = false;
    }
    is_good =
        is_good && store_count(store, "SELECT count(*) FROM runs", &before, error) &&
        store_execute(store,
                      "CREATE TEMP TABLE fresh AS SELECT point, seed FROM other.runs b WHERE NOT EXISTS"
                      " (SELECT 1 FROM runs a WHERE a.point = b.point AND a.seed = b.seed"
                      "  AND (a.verdict <> 'crashed' OR b.verdict = 'crashed'));"
                      "INSERT OR REPLACE INTO runs SELECT b.* FROM fresh JOIN other.runs b USING(point, seed);"
                      "INSERT OR REPLACE INTO metrics SELECT b.* FROM fresh JOIN other.metrics b USING(point, seed);"
                      "INSERT OR REPLACE INTO checks SELECT b.* FROM fresh JOIN other.checks b USING(point, seed);"
                      "DROP TABLE fresh",
                      error) &&
        store_count(store, "SELECT count(*) FROM runs", &after, error);
    *added = after - before;
    return is_good;
}

/* Older files lack some tables. */
static bool copy_table(struct store *store, const char *table, struct text *error) {
    [[gnu::cleanup(text_free)]] struct text finding = {}, copying = {};
    text_add(&finding, "SELECT count(*) FROM other.sqlite_master WHERE name='%s'", table);
    text_add(&copying, "INSERT OR IGNORE INTO %s SELECT * FROM other.%s", table, table);
    uint64_t has_table = 0;
    return store_count(store, finding.bytes, &has_table, error) &&
           (has_table == 0 || store_execute(store, copying.bytes, error));
}

static bool attach(struct store *store, const struct store *other, struct text *error) {
    sqlite3_stmt *statement;
    if (!store_prepare(store, "ATTACH ? AS other", &statement, error)) {
        return false;
    }
    sqlite3_bind_text(statement, 1, other->uri, -1, SQLITE_STATIC);
    bool is_attached = store_step(store, statement, error);
    sqlite3_finalize(statement);
    return is_attached;
}

bool store_merge(struct store *store, const char *path, uint64_t *added, struct text *error) {
    bool is_new = false;
    *added = 0;
    struct store *other = store_open_existing(path, error);
    if (other == NULL) {
        return false;
    }
    bool is_good = check_mixable(store, other, &is_new, error) && attach(store, other, error);
    if (is_good) {
        is_good = store_execute(store, "BEGIN IMMEDIATE", error) && copy_runs(store, path, is_new, added, error) &&
                  copy_table(store, "asked", error) && copy_table(store, "bounds", error);
        is_good = store_execute(store, is_good ? "COMMIT" : "ROLLBACK", error) && is_good;
        sqlite3_exec(store->database, "DETACH other", NULL, NULL, NULL);
    }
    store_close(other);
    return is_good;
}
