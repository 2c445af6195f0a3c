/* Acknowledged writes that a fault destroys, and whose keys are written again before the run ends.
 *
 * The final values do not show such a loss. So the run is repeated with clients that stop when the fault begins. Up to
 * then both runs are the same, and afterwards nothing covers the loss. This is done for the last fault that takes nodes
 * down or damages their disks, and for the one that hits most nodes. It is not done for a model that claims to lose
 * nothing under these faults, or that lists the writes that it holds. */
#ifndef SIM_JUDGE_COVERED_LOSS_H
#define SIM_JUDGE_COVERED_LOSS_H

#include "sim/run/run.h"

/* For a result of no-lost-writes that is not violated. It becomes violated if the loss is certain, and inconclusive if
 * the repeated run may have lost the write at a later time than the fault. */
void covered_loss_check(const struct run *run, struct check_result *result);

/* An upper bound on write.lost that holds becomes inconclusive if the repeated run exceeds it. */
void covered_loss_metric(const struct run *run, struct run_expectation *judged);

struct covered_loss {
    double writes; /* the most that are lost in this run or in a repeated one */
    sim_time stop; /* when the clients of that run stop; SIM_NEVER if it is this run */
};

/* False if the run has no write.lost, or no such fault while its clients send. */
bool covered_loss_count(const struct run *run, struct covered_loss *loss);

#endif
