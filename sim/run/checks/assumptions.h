/* What a claim assumes, apart from its model's parameters and the kinds of faults that it bears. */
#ifndef SIM_RUN_CHECKS_ASSUMPTIONS_H
#define SIM_RUN_CHECKS_ASSUMPTIONS_H

#include "sim/check/checks.h"
#include "sim/run/run.h"

enum assumption {
    ASSUMES_NOTHING,
    ASSUMES_CLOCKS,       /* they drift no more than the model allows */
    ASSUMES_DISKS,        /* they acknowledge only what is durable, or no fault cuts the power */
    ASSUMES_DEPENDENCIES, /* the systems that it uses lose no data, and return no old data */
    ASSUMES_CLIENTS       /* their way to acknowledge or retry cannot break the check */
};

/* The first one that a run of the scenario could break; ASSUMES_NOTHING: none. */
enum assumption assumption_broken_by(const struct scenario *scenario, const struct check *check, uint32_t system);
bool assumption_needs_clocks(const struct scenario *scenario, const struct check *check, uint32_t system);
bool assumption_forbids_retries(const struct check *check); /* it counts effects, which a retry can double */
bool assumption_of_dependencies_is_broken(const struct scenario *scenario, uint32_t system);
bool assumption_of_clients_is_broken(const struct scenario *scenario, const struct check *check);

/* Replicas cannot converge if a round trip outlasts the election timeout. */
bool assumption_of_replies_is_broken(const struct scenario *scenario, const char *check, uint32_t system);

/* The parameter that bounds the skew of the system's wall clocks, if this claim assumes that (TRAIT_SKEW_BOUND). */
const char *assumption_skew_parameter(const struct system_config *system, const struct check *check);
struct broken_skew {
    const char *parameter; /* nullptr: the clocks have kept its bound, or the claim assumes none */
    const char *fault;     /* that has broken it; nullptr: none has */
};
struct broken_skew assumption_find_skew(const struct run *run, uint32_t system, const struct check *check,
                                        sim_time until);

/* The first loss of power, by that time, that has taken writes which the system's disks had acknowledged; nullptr:
 * none. No invariant of a log survives that. */
const struct fault_occurrence *run_find_lost_log(const struct run *run, uint32_t system, sim_time until);

#endif
