/* The scenario of a rerun: a copy of the run's own one, with the change that the rerun names. */
#ifndef SIM_EVALUATE_VARIATION_H
#define SIM_EVALUATE_VARIATION_H

#include "sim/run/planner.h"

struct variation {
    struct scenario scenario; /* it shares all that it does not change with the original */
    /* Its own memory. */
    struct workload_config *workloads;
    struct system_config *systems;
    struct phase_config *phases;
    struct fault_config *faults;
    struct selector *selectors;
    struct aim *reads;
    sim_time *read_times;
    struct scenario *read_again;
};

/* `variation` must be all zero. False: the scenario cannot be changed in that way. Free it in both cases. */
[[nodiscard]] bool variation_make(struct variation *variation, const struct run *run, const struct rerun *rerun);
void variation_free(struct variation *variation);

#endif
