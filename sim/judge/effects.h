/* People often change a scenario to fix the problem that it shows. So a changed scenario need not show an expected
 * violation, or an effect. Only its author knows which bounds are effects: a cap on a throughput may be a quota. */
#ifndef SIM_JUDGE_EFFECTS_H
#define SIM_JUDGE_EFFECTS_H

#include "sim/judge/result.h"

bool effects_may_go(const struct scenario *scenario, const struct expectation *expectation);
[[nodiscard]] struct run_expectation effects_let_go(const struct run *run, struct run_expectation row);
void effects_confirm(
    struct run *run); /* an effect is only gone if the unchanged scenario has it; this asks for that run */

#endif
