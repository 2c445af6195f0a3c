/* The hashes that released versions gave to the scenarios that come with Spacelike. Those hashes also depended on the
 * title, the question and the answer. A baseline identifies its scenarios by hash alone. */
#ifndef SIM_STUDY_SWEEP_RELEASED_SCENARIOS_H
#define SIM_STUDY_SWEEP_RELEASED_SCENARIOS_H

#include <stdint.h>

/* Converts the hash of a released scenario to today's hash (scenario.h); 0 if no released scenario has the hash
 * `released`. */
uint64_t released_scenario_hash(uint64_t released);

#endif
