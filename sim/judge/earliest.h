/* The earliest counterexample to linearizability in a run with one workload. */
#ifndef SIM_JUDGE_EARLIEST_H
#define SIM_JUDGE_EARLIEST_H

#include "sim/judge/result.h"

/* `check` is violated. The result has its counts. */
struct check_result earliest_example(const struct run *run, const struct run_check *check);

#endif
