/* The steps of a job after its scenarios: the comparison with a baseline, and the hunts. Each comparison and each hunt
 * becomes a point of the test, so that all share one report. */
#ifndef SIM_COMMAND_TEST_JOB_H
#define SIM_COMMAND_TEST_JOB_H

#include "sim/command/test/test_results.h"

bool job_is_asked(const struct invocation *line);
enum exit_status job_check_options(const struct invocation *line); /* prints a message if they are wrong */
/* Call it when the scenarios have run. After an interruption, the remaining steps count as skipped. */
void job_run(struct test *test, const struct invocation *line);

#endif
