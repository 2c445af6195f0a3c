/* The work that no client waits for: messages, and steps in the background. */
#ifndef SIM_EXT_SERVICES_ANALYSIS_LATER_WORK_H
#define SIM_EXT_SERVICES_ANALYSIS_LATER_WORK_H

#include "sim/ext/services/measure/published.h"
#include "sim/run/run.h"

struct later_work {
    double lost, count; /* the share that is gone without having succeeded, and of how many */
    const char *words;  /* "messages are dropped, or fail for good" */
};

struct later_work later_work_of(const struct run *run); /* the kind that loses most, in a concluded run */
bool later_work_is_gone(const struct journal *journal, const struct published_fate *fate); /* and was never handled */

#endif
