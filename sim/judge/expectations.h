/* The rows of a scenario's expectations. */
#ifndef SIM_JUDGE_EXPECTATIONS_H
#define SIM_JUDGE_EXPECTATIONS_H

#include "sim/judge/result.h"

void expectations_judge_by_table(struct run *run); /* again, those that limits_need_table names */
void expectations_judge(struct run *run);          /* after the checks. Only for sim/judge */

/* The verdict of one run on an expectation about a check, a label or a reached state, even if the expectation is about
 * many seeds. */
enum verdict expectation_verdict_in(const struct run *run, const struct expectation *expectation);

#endif
