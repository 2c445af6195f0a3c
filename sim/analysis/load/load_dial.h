/* A scenario's load as one number that can be turned up and down.
 *
 * The load is the sum of the rates of all workloads that have one, and they keep their proportions. If none has, it is
 * the number of clients in closed workloads. All other workloads stay as they are. */
#ifndef SIM_ANALYSIS_LOAD_LOAD_DIAL_H
#define SIM_ANALYSIS_LOAD_LOAD_DIAL_H

#include "sim/scenario/scenario.h"

struct load_dial {
    const struct scenario *scenario;
    bool counts_clients;
    double own;             /* the scenario's load; 0: it has none that can be changed */
    double least, most;     /* the loads that are worth a run, and that a run can afford */
    sim_time begins;        /* workloads that the dial turns wait until then */
    sim_time warmup;        /* in place of the scenario's own; 0: none */
    double most_operations; /* that one run can afford */
};

struct load_dial load_dial_of(const struct scenario *scenario);
void load_dial_afford(struct load_dial *dial, double operations); /* lowers `most` to runs of this size */

bool load_dial_turns(const struct load_dial *dial, const struct workload_config *workload); /* it is part of the load */

/* Closed clients send as fast as they are served, so only a run tells how many of them the next one can afford. */
void load_dial_note(struct load_dial *dial, double load, uint64_t operations);

/* The nearest load within the dial's range that has three digits, or is a whole number of clients. */
double load_dial_round(const struct load_dial *dial, double load);

/* Adds "path=value" for a workload's part of this load. False if the dial leaves the workload as it is. */
bool load_dial_setting(const struct load_dial *dial, const struct workload_config *workload, double load,
                       struct text *out);

/* The scenario at this load and with this seed; NULL, with `errors`, if that is not valid. */
struct scenario *load_dial_turn(const struct load_dial *dial, const struct model_list *models, double load,
                                uint64_t seed, struct text *errors);

double load_dial_three_digits(double value);

#endif
