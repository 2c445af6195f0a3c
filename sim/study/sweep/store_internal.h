/* Shared by the files of the store. */
#ifndef SIM_STUDY_SWEEP_STORE_INTERNAL_H
#define SIM_STUDY_SWEEP_STORE_INTERNAL_H

#include "sim/study/sweep/store.h"

enum { STORE_FORMAT = 1 };

struct store {
    sqlite3 *database;
    char *path;
    char *uri;      /* the name passed to SQLite: the path, plus parameters if the folder is read-only */
    bool is_writer; /* the file belongs to us, and is open for writing */
    bool is_settled;
    double settled_at, settling_s; /* when the log was last moved into the file, and how long that took */
    sqlite3_stmt *has, *put_run, *put_metric, *put_bounds, *put_check;
    char **values; /* provenance values that were requested */
    uint32_t value_count;
};

/* Each returns false, with SQLite's message in `error`. */
bool store_fail(const struct store *store, struct text *error);
bool store_execute(struct store *store, const char *sql, struct text *error);
bool store_prepare(struct store *store, const char *sql, sqlite3_stmt **statement, struct text *error);
/* Runs a statement that returns no rows, and resets it for its next use. */
bool store_step(struct store *store, sqlite3_stmt *statement, struct text *error);
bool store_count(struct store *store, const char *sql, uint64_t *count, struct text *error); /* the first value */

/* Describes the property in which two results differ, and which prevents mixing them. */
struct store_identity {
    const char *key, *what, *value;
};
bool store_check_identity(struct store *store, const struct store_identity *identity, const char *other,
                          struct text *error);
/* `resolved` is the text of the scenario whose results are to be added. */
bool store_check_scenario(struct store *store, const char *resolved, const char *other, struct text *error);

#endif
