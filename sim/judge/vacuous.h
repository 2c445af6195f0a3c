/* A pass needs evidence. A run that would hold is inconclusive if a workload sends no request. Without expectations, it
 * holds only by its claims, so it is also inconclusive if it had no way to refute them, or if no check has judged the
 * answers of a store or a program. */
#ifndef SIM_JUDGE_VACUOUS_H
#define SIM_JUDGE_VACUOUS_H

#include "sim/judge/result.h"

/* What the run lacks, if its other rows combine to `of_rows`. Others read it in result_missing_evidence. */
struct reason vacuous_find_reason(const struct run *run, enum verdict of_rows);

bool vacuous_has_judged_answers(const struct run_result *result); /* by a check, or by an attempt at a claim */

/* A capacity or a search needs more: every workload has sent a request, and some request began after the warm-up. */
bool vacuous_has_measured_load(const struct run *run);

/* Without clients, the queues hold only what the nodes tell each other, and their balance tests no design. */
bool vacuous_is_idle_check(const struct run *run, const struct run_check *check);

#endif
