/* The results of a sweep in SQLite. Every finished run is committed as a whole: whenever the program crashes, the file
 * holds complete runs only, and the sweep can continue from them.
 *
 * Users can query the tables with SQL; docs/reference/files.md describes them. */
#ifndef SIM_STUDY_SWEEP_STORE_H
#define SIM_STUDY_SWEEP_STORE_H

#include "sim/study/sweep/grid.h"
#include "sim/study/sweep/record.h"

#include <sqlite3.h>

/* The values, as texts, that must be equal for results to be comparable. Stores in which they differ are never
 * mixed. */
struct provenance {
    const char *version, *commit;
    const char *scenario; /* the scenario's path, which may differ between stores */
    const char *plugins;  /* " --plugin ./mine.so" for replays, or ""; paths may differ, as `commit` has their hashes */
    const char *scenario_hash, *scenario_text;
    const char *sets;     /* JSON array of the --set options of the whole sweep */
    const char *vary;     /* as grid_write writes it */
    const char *measures; /* JSON array of the stored metrics; NULL: all */
};

struct store;

/* Opens or creates the file; ":memory:" keeps nothing. On failure, returns NULL with a newline-terminated message in
 * `error`. */
struct store *store_open(const char *path, struct text *error);
struct store *store_open_existing(const char *path, struct text *error); /* read-only: must be a sweep's results */
void store_close(struct store *store);
const char *store_path(const struct store *store);
sqlite3 *store_database(struct store *store);

/* Writes provenance and parameters if the store has none. False with a message if it has different ones. */
bool store_claim(struct store *store, const struct provenance *provenance, const struct grid *grid, struct text *error);

/* The value of a provenance key; "" if there is none. Valid until the store is closed. */
const char *store_provenance(struct store *store, const char *key);

/* True if the store has the run, and the run did not crash. */
bool store_has(struct store *store, uint64_t point, uint64_t seed);
/* Counts the runs for which store_has is true, in one shard (sweep.h) and with seeds from `first` to `last`. */
bool store_count_shard(struct store *store, uint64_t first, uint64_t last, uint32_t shard, uint32_t shards,
                       uint64_t *count, struct text *error);

/* Writes a run in a transaction of its own, and replaces an existing one. */
bool store_put(struct store *store, const struct record *record, struct text *error);

/* Moves new data from the write-ahead log into the file itself, so that a copy of the file alone has it. store_put
 * does this whenever it costs little; call this function when there is time. */
void store_settle(struct store *store);

/* Copies all runs of another store. False with a message if the two may not be mixed, or if they disagree about a run.
 */
bool store_merge(struct store *store, const char *path, uint64_t *added, struct text *error);

/* For callers with their own SQL statements. Returns the text in a column of the current row, or "" for null, which a
 * damaged file may have anywhere. */
const char *store_text(sqlite3_stmt *statement, int column);
bool store_finish(struct store *store, sqlite3_stmt *statement, struct text *error);

/* Use it instead of the table to read one metric. The table's key begins with the seed, so SQLite would otherwise read
 * all metrics of the point. */
#define STORE_METRICS_BY_SEED "runs CROSS JOIN metrics USING(point, seed)"

/* A value of a row. */
struct store_cell {
    const char *text; /* NULL: null */
    bool is_number;
};

/* Runs a user's SQL query. Calls `row` with the names of the columns (`is_header`), and then with the values of each
 * row. */
typedef bool (*store_row)(void *context, bool is_header, int columns, const struct store_cell *cells);
bool store_query(struct store *store, const char *sql, store_row row, void *context, struct text *error);

#endif
