/* Shared by the commands that run sweeps: their options, and the steps from a scenario's path to its stored results. */
#ifndef SIM_COMMAND_SWEEP_SWEEPING_H
#define SIM_COMMAND_SWEEP_SWEEPING_H

#include "sim/command/base/command.h"
#include "sim/study/sweep/sweep.h"

struct sweep_plan {
    const char *command;
    const char *window; /* NULL: not given */
    const char **vary, **metrics;
    const char **counted; /* metrics that runs only compute on request; ends with NULL */
    uint32_t counted_count;
    uint32_t vary_count, metric_count;
    struct sweep_options options; /* settings, seeds, jobs and shard; filled in by sweep_plan_read */
    /* If the scenario cannot run here, sweeping_open says so and succeeds, with `scenario` NULL. */
    bool skips_lacking;
    bool is_quiet; /* the time taken is not printed */
};

/*
 * Takes --seeds, --jobs and --metric, and those of --vary, --set and --window that the command has. Prints a message
 * and returns EXIT_INPUT if the seeds cannot be stored. Call sweep_plan_free in both cases.
 */
enum exit_status sweep_plan_read(struct sweep_plan *plan, const struct invocation *line);
void sweep_plan_free(struct sweep_plan *plan);

/* Enables any of these metrics that runs compute only on request. sweep_plan_read does this for plan->metrics. */
void sweep_plan_count(struct sweep_plan *plan, const char *const *metrics, uint32_t count);
/*
 * For a metric with a prefix, such as "db/queue.wait.mean", checks that the scenario has a system or workload of that
 * name.
 */
enum exit_status sweep_check_owners(const struct sweep_plan *plan, const struct scenario *scenario);

struct sweeping {
    const struct sweep_plan *plan;
    struct sweep_options options;
    struct scenario *scenario; /* the base scenario, without any point's settings */
    struct grid grid;
    struct store *store;
    const char *label;            /* name in the line that reports the time taken; NULL: the scenario's path */
    bool replaces;                /* replaces other results in the file, instead of reporting an error */
    bool shows_part;              /* after an interruption, the caller shows partial results and then calls stop_as */
    bool takes_more;              /* sweeping_extend may follow */
    int stopped;                  /* with shows_part, the signal that stopped it; 0: complete */
    struct sweep_progress result; /* result of sweeping_run */
    double wall_s;
};

/* Reads the scenario and fills the grid from --vary or, with `with_vary`, from the scenario's own "vary". */
enum exit_status sweeping_open(struct sweeping *sweeping, const struct sweep_plan *plan, const char *path,
                               bool with_vary);

#define SWEEP_UNKEPT ":memory:" /* the path for a store that exists only in memory */

/* Runs whatever is missing in the file `db`, shows progress on a terminal, and prints the time taken. */
enum exit_status sweeping_run(struct sweeping *sweeping, const char *db);

/* When all points have had their first `seeds`, `skip_points` sets the `skipped_points` of those that need no more. */
struct sweeping_pause {
    uint64_t seeds;
    void (*skip_points)(void *context, struct sweeping *sweepings, uint32_t count);
    void *context;
};

/*
 * Runs several sweeps of one plan, whose results are not kept, in turns of a few seeds each. So after an interruption
 * (`stopped`), all points that are not skipped have the same seeds: `seeds` of them, which may be 0. `pause` may be
 * NULL.
 */
enum exit_status sweeping_run_in_turns(struct sweeping *sweepings, uint32_t count, const struct sweeping_pause *pause,
                                       uint64_t *seeds);

/* Adds runs until there are this many seeds. Returns false if it cannot: either something went wrong and it printed a
 * message, or the command was interrupted (`stopped`). */
bool sweeping_extend(struct sweeping *sweeping, uint64_t seeds);

void sweeping_close(struct sweeping *sweeping); /* also frees the store, unless it is NULL */

#endif
