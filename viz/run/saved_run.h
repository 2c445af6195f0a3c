/* A run saved as files (summary.json, ops.csv, series.csv): its scenario and settings, and the facts in the files.
 * The files do not contain leaders or messages in flight. */
#ifndef VIZ_RUN_SAVED_RUN_H
#define VIZ_RUN_SAVED_RUN_H

#include "sim/format/stored_json.h"
#include "viz/run/facts.h"

struct saved_run {
    char *folder;
    char *scenario; /* path, as it was given at the time */
    uint64_t seed, tie_salt, trace_hash;
    char **sets; /* settings of the scenario, "path=value" */
    uint32_t set_count;
    struct operation *operations; /* filled by saved_run_facts */
    struct stored_json summary;
};

/* On failure, returns NULL with a message that ends with a line break. */
struct saved_run *saved_run_read(const char *folder, struct text *error);
void saved_run_free(struct saved_run *saved);

/*
 * `run` is prepared but not started; it provides the names and places of nodes. `saved` and `run` must outlive the
 * facts; free them with facts_free. On failure, returns NULL with a message that names the file and the line.
 */
struct facts *saved_run_facts(struct saved_run *saved, const struct run *run, struct text *error);

#endif
