/* Judges limits on loss.rto and loss.rpo. One run often cannot decide them, so it asks for reruns: for longer, if its
 * clients are not served again in good time; and with clients that stop at the loss, so that no later write hides a
 * lost one. These answer with a struct aftermath or a struct loss_damage. */
#ifndef SIM_JUDGE_DURABILITY_H
#define SIM_JUDGE_DURABILITY_H

#include "sim/judge/result.h"

/* "Never" and "all" are violations without a value. The reason says what happened. */
struct run_expectation durability_judge(const struct run *run, struct run_expectation row);

bool reason_is_loss_of_all_copies(const struct reason *reason);

/* For an RPO, after the analysis, which may show that no copy is left. */
[[nodiscard]] struct run_expectation durability_judge_by_table(const struct run *run, struct run_expectation row);
/* For any row. A sparse load can miss a loss. So a limit of 0 s on loss.rpo is violated if the design may acknowledge a
 * write that only the destroyed nodes have. A limit of 0 on write.lost is then inconclusive, and also if keys have no
 * copy that is up. */
[[nodiscard]] struct run_expectation durability_demand_design(const struct run *run, struct run_expectation row);

#endif
