/* A sparse load can miss a loss of writes. So a limit of 0 s on loss.rpo cannot hold if the design may acknowledge a
 * write that only the destroyed nodes have. A limit of 0 on write.lost is then inconclusive, and also if keys have no
 * copy that is up. Likewise, a check that the design does not guarantee is inconclusive as a requirement. */
#ifndef SIM_JUDGE_LOSS_RISK_H
#define SIM_JUDGE_LOSS_RISK_H

#include "sim/analysis/service/cells.h"
#include "sim/run/run.h"

#define LOSS_RISK_WORDS "writes can be lost before they are copied"

bool loss_risk_matters(const struct scenario *scenario);              /* it has such a limit */
void loss_risk_judge(struct run *run, const struct run_cells *cells); /* call it after run_conclude */

#endif
