/* A sweep: many runs of a scenario, for every point of a grid and every seed of a range, on worker processes, into a
 * store.
 *
 * Work is numbered: item = point * seeds + (seed - first). Shard i of n runs the items whose number is i - 1 modulo n,
 * and skips those that the store already has. A run's results depend only on its point and seed, so the stored rows are
 * the same however the work was divided and interrupted. A run that crashes its process is recorded as crashed, and
 * only that one is lost. */
#ifndef SIM_STUDY_SWEEP_SWEEP_H
#define SIM_STUDY_SWEEP_SWEEP_H

#include "sim/evaluate/evaluate.h"
#include "sim/study/sweep/store.h"

/* The greatest seed that SQLite can store, because its integers are signed. */
#define SWEEP_LAST_SEED ((uint64_t)INT64_MAX)

struct sweep_progress {
    uint64_t runs, done; /* counts for this call; `done` includes failed runs */
    uint64_t before;     /* runs that the store already had */
    uint64_t violated, crashed;
};

/* Data of a fixed size that the caller wants of each run, besides its record. Such runs keep all their operations. */
struct sweep_attachment {
    size_t bytes;
    void (*adjust)(void *context, struct run_options *options, struct evaluation_plan *plan); /* in a worker */
    void (*write)(void *context, struct run *run, struct text *out);                          /* in a worker */
    void (*take)(void *context, uint64_t point, uint64_t seed, const char *bytes);
    void *context;
};

struct sweep_options {
    const char *path; /* the scenario's path */
    const struct model_list *models;
    const char *const *sets; /* applied to all points, before the grid's values */
    uint32_t set_count;
    const struct grid *grid;
    const char *design;  /* one of the file's "designs"; NULL: as in struct scenario_options */
    bool varies_designs; /* the values of the grid's first axis are names of designs, and no settings */
    uint64_t seed_first, seed_last;
    uint64_t skipped_points;                   /* a bit for each that gets no runs; only without shards */
    uint32_t shard, shards;                    /* counted from 1; shard 1 of 1 is the whole sweep */
    uint32_t jobs;                             /* number of worker processes; 0 means cores_given */
    const char *const *kept;                   /* only these metrics are stored; ends with NULL. NULL: all */
    const char *const *metrics;                /* names of additional metrics to compute; ends with NULL. NULL: none */
    const struct study_metric *extra;          /* an additional study metric; NULL means none */
    const struct sweep_attachment *attachment; /* NULL: none */
    bool is_by_region;                         /* also stores what the clients of each region get (record.h) */
    bool uncovers_losses;                      /* also stores the losses that later writes hide (record.h) */
    bool has_findings;                         /* also stores each run's findings; not with an attachment */
    bool has_cells;                            /* with `has_findings`, also what plots need of its table of service */
    bool ignores_effects;                      /* makes no further run to confirm that an effect is gone */
    /* Called after each run; returning false stops. NULL: no callback. */
    bool (*progress)(void *context, const struct sweep_progress *progress);
    void *progress_context;
};

/* Returns false with messages in `error` if the scenario cannot be read at some point of the grid, or the store cannot
 * be written. The runs stored so far are valid. `result` holds the counts at the end. */
bool sweep_run(struct store *store, const struct sweep_options *options, struct sweep_progress *result,
               struct text *error);

/* Reads the scenario at a point of the grid. On failure, returns NULL with messages. */
struct scenario *sweep_read(const struct sweep_options *options, uint64_t point, struct text *errors);

/* Executes one run in this process, and returns its record, as for a baseline; free with record_free. */
void sweep_record(struct scenario *scenario, uint64_t point, uint64_t seed, struct record *record);

#endif
