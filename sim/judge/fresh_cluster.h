/* The fresh cluster of a run: the same scenario without the faults that have ended. Those that last are there from the
 * start, on the nodes that they have hit. */
#ifndef SIM_JUDGE_FRESH_CLUSTER_H
#define SIM_JUDGE_FRESH_CLUSTER_H

#include "sim/check/progress/speed.h"
#include "sim/run/run.h"

/* Runs it with the run's seed plus `number`. No client begins before `clients_from`. It judges only `expectation`,
 * which may be NULL. `use` gets the finished run. False: a lasting partition has drawn its nodes, and nothing has run.
 */
bool fresh_cluster_run(const struct run *run, uint32_t number, sim_time clients_from,
                       const struct expectation *expectation, void (*use)(void *context, const struct run *fresh),
                       void *context);

struct fresh_runs fresh_cluster_runs(const struct run *run, uint32_t workload); /* for the check of speed */

#endif
