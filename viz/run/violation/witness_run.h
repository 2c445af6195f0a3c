/* Explains why the operations of a run are not linearizable. */
#ifndef VIZ_RUN_WITNESS_RUN_H
#define VIZ_RUN_WITNESS_RUN_H

#include "sim/check/linear/witness.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"

/*
 * Finds the counterexample for one workload. Returns false, with an empty witness, if its operations are linearizable
 * or the check does not apply to them. This repeats the check, because a run only keeps the verdict. Call witness_free
 * in either case.
 */
bool witness_of_workload(const struct run *run, uint16_t workload, struct witness *witness);

/* Like witness_of_workload, for any check: it has a witness only if it is a violated "linearizable". */
bool witness_of_check(const struct run *run, const struct run_check *check, struct witness *witness);

/* Like witness_of_workload, for the first workload or pair of endpoints that is not linearizable. */
bool witness_of_run(const struct run *run, struct witness *witness);

#endif
