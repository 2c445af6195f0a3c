/* The claims that a run judges although its scenario does not ask for them.
 *
 * Nobody has shaped the scenario for these checks. So a violation may have an excuse (excuse.h).
 * A streaming run without faults forgets its successes. Its claims of liveness hold if all requests were served, and
 * otherwise take a rerun. */
#ifndef SIM_JUDGE_CLAIMS_H
#define SIM_JUDGE_CLAIMS_H

#include "sim/check/checks.h"
#include "sim/judge/result.h"

/* Adds a row of a check or an unchecked claim, if a model claims the check for this owner. */
void claims_judge(struct run *run, const struct check *check, uint32_t owner, struct check_memory *memory);

bool claims_needs_silence(const struct check *check); /* at the end of the run */
bool claims_has_quiet_end(const struct run *run);     /* its faults have ended long enough before it does */
bool claims_time_may_mend(const struct check *check, const struct check_result *violation);

#endif
