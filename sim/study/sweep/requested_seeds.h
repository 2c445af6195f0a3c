/* The seeds that a sweep was asked to run. They distinguish missing runs from runs that were never requested: a task
 * may have crashed, or done the work of another one. */
#ifndef SIM_STUDY_SWEEP_REQUESTED_SEEDS_H
#define SIM_STUDY_SWEEP_REQUESTED_SEEDS_H

#include "sim/study/sweep/store.h"

/* Records that all points are wanted with the seeds from `first` to `last`, divided into `shards` shards. */
bool requested_seeds_add(struct store *store, uint64_t first, uint64_t last, uint32_t shards, struct text *error);

/* How many shards the sweep in this file was divided into; 0 if there is no such file, or it does not say. */
uint64_t requested_seeds_shards(const char *path);

/* From now on, the store only shows these seeds, and accepts no more runs. */
bool requested_seeds_only(struct store *store, uint64_t first, uint64_t last, struct text *error);

struct requested_seeds_gaps {
    uint64_t asked, missing; /* runs */
    struct text words;       /* "seeds 7, 17 to 20, ...", listed by point for a grid; free with text_free */
};
bool requested_seeds_find_gaps(struct store *store, struct requested_seeds_gaps *gaps, struct text *error);

#endif
