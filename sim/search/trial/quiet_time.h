/* Some checks say that something happens in the end: replicas converge, a message arrives, operations succeed again. A
 * run may simply have ended too early for that, for example before a product's session timeout. So searches report such
 * a violation only if it is still there after ten quiet minutes.
 *
 * Runs of real programs are not extended, because their idle time is not cheap. */
#ifndef SIM_SEARCH_TRIAL_QUIET_TIME_H
#define SIM_SEARCH_TRIAL_QUIET_TIME_H

#include "sim/judge/claims.h"
#include "sim/search/trial/trial.h"

/* Whether more time may mend the violation. */
bool quiet_time_may_mend(const struct run_check *check);

/* Adds the quiet time to `root`, the JSON tree of the scenario in which `failed` happened. Clients stop when they did,
 * unless the check needs them. Bounds on metrics and on elections are removed, because they are about the original
 * duration. */
void quiet_time_add(const struct scenario *scenario, const struct trial *failed, cJSON *root);

/* The scenario with its quiet time. NULL: it cannot be made longer. */
struct scenario *quiet_time_scenario(const struct scenario *scenario, const struct trial *failed);

/* Like trial_of. If time may mend the failure, the result is that of a second run, with quiet time. */
struct trial quiet_time_trial(const struct scenario *scenario, uint64_t checker_steps);

#endif
