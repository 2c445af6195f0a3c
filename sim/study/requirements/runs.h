/* The runs that a table of requirements needs. */
#ifndef SIM_STUDY_REQUIREMENTS_RUNS_H
#define SIM_STUDY_REQUIREMENTS_RUNS_H

#include "sim/study/requirements/table.h"

struct requirement_run {
    uint32_t row; /* of the design */
    struct scenario_case which;
    uint64_t seed;
};

struct requirement_runs {
    struct requirement_run *items; /* free() them */
    uint32_t count;
    uint64_t first_seed;
    bool has_all_seeds; /* the user has chosen them */
};

/* Each case of each design with these seeds. With a `seed_count` of 0, it lists the first seed only. */
struct requirement_runs requirement_runs_list(struct scenario *const *designs, uint32_t design_count,
                                              uint64_t first_seed, uint32_t seed_count);
/* Call it whenever the table has the results of all runs. It adds the seeds that could still turn a cell. False: there
 * are none. */
bool requirement_runs_extend(struct requirement_runs *runs, const struct requirement_table *table);

#endif
