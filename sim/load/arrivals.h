/* When a client invokes its next operation. Each client has its own stream of arrivals. With Poisson arrivals, each
 * client gets an equal share of the workload's rate. The combined arrivals are again Poisson, and removing one client
 * leaves the others unchanged. */
#ifndef SIM_LOAD_ARRIVALS_H
#define SIM_LOAD_ARRIVALS_H

#include "sim/load/load.h"

/* The rate of a workload over time, prepared so that computing an arrival costs about the same for any number of
 * phases. */
struct arrivals {
    const struct workload_config *workload;
    sim_time duration;
    struct phase_step {
        sim_time from; /* start of the step, which is when a phase begins or ends; a step lasts until the next one */
        double factor; /* product of the rates of all phases in progress */
    } * steps;         /* ordered by time; before the first step, the factor is 1 */
    uint32_t step_count;
    double most; /* the greatest factor */
};

/* The workload must outlive the result. */
struct arrivals arrivals_prepare(struct arena *arena, const struct workload_config *workload,
                                 const struct load_config *config);

/* The factor that multiplies the rate at a given time: the ramp's factor times the phases' factor. */
double arrivals_factor(const struct arrivals *arrivals, sim_time at);

/* The mean number of arrivals in the whole run. It is 0 for a closed loop, in which the system sets the pace. */
double arrivals_expected(const struct arrivals *arrivals);

/* For open arrivals: the first arrival after `before` for the workload's client number `client`; SIM_NEVER: none. `key`
 * is the client's draw key, and `*number` counts its draws. */
sim_time arrivals_next(const struct arrivals *arrivals, uint32_t client, sim_time before, uint64_t key,
                       uint64_t *number);

#endif
