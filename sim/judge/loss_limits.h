/* Judges limits on loss.rto and loss.rpo. One run often cannot decide them, so it is repeated: for longer, if its
 * clients are not served again in good time; and with clients that stop at the loss, so that no later write hides a
 * lost one. */
#ifndef SIM_JUDGE_LOSS_LIMITS_H
#define SIM_JUDGE_LOSS_LIMITS_H

#include "sim/run/run.h"

#define LOSS_NO_COPY "no copy of " /* begins the detail if keys are gone altogether */

bool loss_limits_is_rto(const struct expectation *expectation);
bool loss_limits_is_rpo(const struct expectation *expectation);

/* For one of those two. "Never" and "all" are violations without a value. The detail says what happened, as a clause.
 */
void loss_limits_judge(const struct run *run, struct run_expectation *judged);

#endif
