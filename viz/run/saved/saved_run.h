/* A run that `spacelike run --out` has saved: its scenario, the facts in its files, and whether a replay is the same
 * run. The files do not contain the state of nodes, or messages in flight. */
#ifndef VIZ_RUN_SAVED_RUN_H
#define VIZ_RUN_SAVED_RUN_H

#include "sim/format/stored_json.h"
#include "sim/measure/feeds/pages.h"
#include "sim/report/findings/finding_list.h"
#include "viz/run/facts.h"

/* It does not end with .json, so it never replaces a user's scenario, and `test` does not run it. */
#define SAVED_SCENARIO "run.scenario"

struct saved_run {
    char *folder;
    char *scenario; /* path, as it was given at the time */
    uint64_t seed, tie_salt, trace_hash;
    char **sets; /* settings of the scenario, "path=value" */
    uint32_t set_count;
    struct stored_json summary;
    struct stored_json timeline; /* without a tree: an earlier release has saved the run, and not its scenario */

    /* saved_run_facts fills these. */
    struct operation *operations;
    struct judged_pages pages;
    struct findings findings;
};

/* On failure, returns NULL with a message that ends with a line break. */
struct saved_run *saved_run_read(const char *folder, struct text *error);
void saved_run_free(struct saved_run *saved);

/* `run` is prepared but not started; it provides the names and places of nodes. It is NULL if the scenario is lost.
 * `saved` and `run` must outlive the facts; free them with facts_free. On failure, returns NULL with a message that
 * names the file and the line. */
struct facts *saved_run_facts(struct saved_run *saved, const struct run *run, struct text *error);

/* What to say wherever a concluded replay is shown. "": it is the saved run. */
struct phrase saved_run_difference(const struct saved_run *saved, const struct run *replay);

#endif
