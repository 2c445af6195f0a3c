/* What an illegal step means for its run. The step is a mistake even if nothing comes of it, so the run goes on. */
#ifndef SIM_JUDGE_STEP_HARM_H
#define SIM_JUDGE_STEP_HARM_H

#include "sim/run/run.h"

bool step_harm_is_step(const struct run_check *check);

/* Whether the check is about steps, and the scenario expects some violation: illegal steps are how that comes about. */
bool step_harm_is_expected(const struct run *run, const struct run_check *check);

/* Call it when all checks are judged. Adds to each illegal step which check fails after it, or that none does. */
void step_harm_tell(struct run *run);

#endif
