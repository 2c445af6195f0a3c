/* Evaluates a branch of a run (sim/run/branch.h). */
#ifndef SIM_EVALUATE_BRANCHES_H
#define SIM_EVALUATE_BRANCHES_H

#include "sim/evaluate/evaluate.h"
#include "sim/run/branch.h"

struct branch {
    const struct scenario *trunk, *changed; /* `changed` is nullptr for the branch without changes */
    sim_time at;
    bool changes_settings; /* and not only the seed or the faults */
};

/* Simulates the trunk again, because an analysis cannot be saved. nullptr, with a sentence in `error`, as for
 * run_change. */
[[nodiscard]] struct run *branch_evaluate(struct branch branch, const struct run_options *options, struct text *error);

#endif
