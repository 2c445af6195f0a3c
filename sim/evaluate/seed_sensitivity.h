/* Whether a run has met its expectations only by luck. If the leader's place or a narrow margin could turn one of them,
 * the next seeds are tried, within the planner's budget. This leaves the verdict of the run's own seed alone. */
#ifndef SIM_EVALUATE_SEED_SENSITIVITY_H
#define SIM_EVALUATE_SEED_SENSITIVITY_H

#include "sim/run/run.h"

enum { MOST_OTHER_SEEDS = 20 };

struct seed_sensitivity {
    uint64_t first_seed, last_seed; /* that have run to their end; the first is the run's own */
    bool has_failed;                /* with the last seed; all others meet the expectations */
};

/* Whether an election chooses the first leader of some system among several places. */
bool seeds_place_leader(const struct scenario *scenario);
bool seeds_place_leader_of(const struct system_config *system);

struct other_seeds {
    uint64_t items[MOST_OTHER_SEEDS];
    uint32_t count;
};

/* Later seeds than these `count`, with which a first leader is elected in yet another place. It runs only the first
 * election of each seed. */
struct other_seeds seeds_with_other_leaders(const struct scenario *scenario, uint64_t first_seed, uint32_t count);

/* False: it runs once, because it states its seed, has a script or a program, or expects nothing. */
bool seed_sensitivity_applies(const struct scenario *scenario);

/* `run` must be evaluated. Nothing is tried unless it holds. `announce` gets the scenario before each further run,
 * and may be NULL. */
struct seed_sensitivity seed_sensitivity_try(const struct run *run,
                                             void (*announce)(void *context, const struct scenario *scenario),
                                             void *context);

#endif
