/* Judges "stay_in": every node that may store the keys is in one of the listed places. */
#ifndef SIM_JUDGE_RESIDENCY_H
#define SIM_JUDGE_RESIDENCY_H

#include "sim/run/run.h"

/* The detail of a violation names the other places: "also stored in Virginia and Tokyo". */
void residency_judge(const struct run *run, struct run_expectation *judged);

#endif
