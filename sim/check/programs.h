/* The checks of a user's own programs. */
#ifndef SIM_CHECK_PROGRAMS_H
#define SIM_CHECK_PROGRAMS_H

#include "sim/check/checks.h"

check_judge programs_judge_exits, programs_judge_tests, programs_judge_assertion;

/* True, with an inconclusive result, if a program has written something to its file for assertions that was not read.
 */
bool programs_find_unread(const struct cluster *cluster, struct check_result *result);
/* The result of a run in which an assertion of a model has failed. */
struct check_result programs_tell_failed_assertion(const struct cluster *cluster);
/* A node whose program has opened that file, has written nothing, and has not ended; NODE_NONE: there is none. */
node_id programs_find_silent(const struct cluster *cluster);

#endif
