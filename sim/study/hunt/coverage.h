/* What the runs of a hunt reached, counted in runs: what was never reached was never tested. */
#ifndef SIM_STUDY_HUNT_COVERAGE_H
#define SIM_STUDY_HUNT_COVERAGE_H

#include "sim/base/text.h"
#include "sim/measure/states.h"

struct hunt_coverage {
    uint64_t drawn[STATES_MOST]; /* runs with such a fault, by state */
    uint64_t alone[STATES_MOST];
    uint64_t during[STATES_MOST][STATES_MOST]; /* [what happened][the state that lasted] */
};

/* `drawn`: bits 1 << state of the faults that the run's scenario has. */
void hunt_coverage_add(struct hunt_coverage *reached, const struct states_reached *run, uint64_t drawn);
uint64_t hunt_coverage_drawn(const struct fault_config *faults, uint32_t count);

/* Adds a few lines about states that no run reached; nothing if all were reached. */
void hunt_coverage_describe(const struct hunt_coverage *reached, bool has_leaders, struct text *out);

/* {"crash": {"runs": 12, "drawn": 14, "while": {"partition": 3, ...}}, ...}: all states, and all that lasted. */
void hunt_coverage_json(const struct hunt_coverage *reached, struct text *out);

#endif
