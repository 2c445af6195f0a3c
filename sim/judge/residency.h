/* Judges "stay_in": every node that may store the keys is in one of the listed places. */
#ifndef SIM_JUDGE_RESIDENCY_H
#define SIM_JUDGE_RESIDENCY_H

#include "sim/judge/result.h"

struct run_expectation residency_judge(const struct run *run, struct run_expectation row);

#endif
