/* Acknowledged writes that a fault destroys, and whose keys are written again before the run ends.
 *
 * The final values do not show such a loss. So this asks for a rerun whose clients stop when the fault begins. Up
 * to then both runs are the same, and afterwards nothing hides the loss. It does that for the last fault that takes
 * nodes down or damages their disks, and for the one that hits most nodes. It does not for a model that claims to lose
 * nothing under these faults, or that lists the writes that it holds. */
#ifndef SIM_JUDGE_HIDDEN_LOSS_H
#define SIM_JUDGE_HIDDEN_LOSS_H

#include "sim/judge/result.h"

struct hidden_loss {
    double writes;   /* the most that are lost in a rerun */
    sim_time stop;   /* when the clients of that rerun stop */
    bool is_refused; /* a rerun is needed, but was not made, so any number may be lost */
};
[[nodiscard]] struct hidden_loss hidden_loss_measure(const struct run *run,
                                                     const struct expectation *limit); /* on write.lost */
/* For the whole run, and with its own loss, for which `stop` is SIM_NEVER. False if the run has no write.lost, or no
 * fault that could destroy writes while its clients send. */
bool hidden_loss_count(const struct run *run, struct hidden_loss *loss);
void hidden_loss_judge(const struct run *run, struct run_check *row); /* of no-lost-writes, after its checker */

#endif
