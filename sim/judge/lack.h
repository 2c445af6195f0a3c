/* A pass needs evidence. A run that would hold is inconclusive if a workload sends no request. Without expectations, it
 * holds only by its claims, so it is also inconclusive if it had no way to refute them, or if no check has
 * judged the answers of a store or a program. */
#ifndef SIM_JUDGE_LACK_H
#define SIM_JUDGE_LACK_H

#include "sim/run/run.h"

/* For a run whose checks have been judged: a clause, such as "no request succeeded". NULL: it lacks nothing. */
const char *lack_reason(const struct run *run);
/* The same in sentences that also say what to do. A run that skips the claims lacks nothing. */
const char *lack_of_run(const struct run *run);

bool lack_has_judged_answers(const struct run *run); /* by a check, or by an attempt at a claim */

/* A capacity or a search needs more: every workload has sent a request, and some request began after the warm-up. */
bool lack_has_measured_load(const struct run *run);
extern const char lack_of_measured_load[]; /* says so, and what to do */

/* Without clients, the queues hold only what the nodes tell each other, and their balance tests no design. */
bool lack_is_idle_check(const struct run *run, const struct run_check *check);

#endif
