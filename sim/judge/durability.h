/* Judges limits on loss.rto and loss.rpo. One run often cannot decide them, so it asks for reruns: for longer, if its
 * clients are not served again in good time; and with clients that stop at the loss, so that no later write hides a
 * lost one. These answer with a struct loss_recovery or a struct loss_damage. */
#ifndef SIM_JUDGE_DURABILITY_H
#define SIM_JUDGE_DURABILITY_H

#include "sim/judge/result.h"

/* "Never" and "all" are violations without a value. The reason says what happened. */
struct run_expectation durability_judge(const struct run *run, struct run_expectation row);

bool reason_is_loss_of_all_copies(const struct reason *reason);

#endif
