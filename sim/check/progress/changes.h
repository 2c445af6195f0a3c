/* Liveness of changes of members: once all nodes are up and connected, a change completes or is abandoned.
 *
 * A new member may have any amount of data to fetch, so the time limit counts from the last sign of work: a step of the
 * change, an entry or key that the change waits for, or a copy. */
#ifndef SIM_CHECK_PROGRESS_CHANGES_H
#define SIM_CHECK_PROGRESS_CHANGES_H

#include "sim/check/checks.h"

#define CHANGES_LIMIT (3 * SIM_SECOND)

bool changes_judge(const struct check_question *question, struct check_result *result);

/* Whether the check has nothing to judge unless members change. `check` may be NULL. */
bool changes_are_needed_by(const struct check *check);
bool changes_are_among(const struct fault_config *faults, uint32_t count);

#endif
