/* How many seeds a case needs. It gets more than one only where luck could still turn a result. */
#ifndef SIM_STUDY_CASES_CASE_SEEDS_H
#define SIM_STUDY_CASES_CASE_SEEDS_H

#include "sim/study/cases/case_results.h"

/* Both count from the first seed. Those from `full` up to `light` run with probes alone (cases_lighten). */
struct case_seeds {
    uint32_t full, light;
    bool tries_leaders; /* it also needs a seed for each place in which an election can put the first leader */
};

/* `results` are those of the design so far, which include the case's first seed. */
struct case_seeds case_seeds_needed(const struct scenario *design, const struct scenario_case *which,
                                    const struct case_result *results, uint32_t count);

#endif
