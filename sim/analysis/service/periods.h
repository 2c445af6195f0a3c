/* The periods of the table of service. Each fault is one, and faults that overlap share one. Each phase that changes
 * the load is one too. They follow from the scenario alone, so all seeds have the same. */
#ifndef SIM_ANALYSIS_SERVICE_PERIODS_H
#define SIM_ANALYSIS_SERVICE_PERIODS_H

#include "sim/scenario/scenario.h"

enum { MOST_FAULT_PERIODS = 7, MOST_PHASE_PERIODS = 4 }; /* the last of each also takes all further ones */

#define SHORTEST_PERIOD SIM_SECOND /* so that a fault that takes no time has requests too */

struct fault_period {
    sim_time from, until; /* the earliest start and the latest end of its faults; SIM_NEVER: they may not end */
};

struct fault_periods {
    /* Those of the faults, and then those of the phases, which lie between the warm-up and `end`. Each part ascends. */
    struct fault_period items[MOST_FAULT_PERIODS + MOST_PHASE_PERIODS];
    uint32_t count, phase_count; /* `count`: of the faults */
    sim_time end;                /* of the run */
};

/* Whether the fault's period goes on after its end. A replacement takes a few seconds, which differ between designs,
 * and the new machine matters for longer. */
bool periods_outlasts(const struct fault_config *fault);
bool periods_is_late(const struct scenario *scenario,
                     const struct fault_config *fault); /* the run ends soon after it */
/* Faults that begin after the end of the run have no period. */
struct fault_periods periods_find(const struct scenario *scenario);
/* The index of a fault's period; `count`: it has none. */
uint32_t periods_index(const struct scenario *scenario, const struct fault_periods *periods,
                       const struct fault_config *fault);

bool periods_waits_for_trigger(const struct fault_config *fault);

sim_time periods_latest_end(const struct scenario *scenario, const struct fault_config *fault);

bool periods_takes_no_time(const struct fault_config *fault);

struct fault_period periods_time_of_phase(const struct scenario *scenario, const struct phase_config *phase);

/* Whether the fault is one of those that make this period. A restart that only ends a crash is not. */
bool periods_is_part_of(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index,
                        const struct fault_config *fault);
/* Whether the period has several faults, or one that repeats. */
bool periods_has_stretches(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index);

const struct phase_config *periods_phase_after(const struct scenario *scenario, sim_time after);

#endif
