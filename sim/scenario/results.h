/* One number stands for all the rules that make a run's figures: defaults, models, and what a metric means. Baselines
 * and saved failures state it. Raise it with each release in which an unchanged file gives another result. */
#ifndef SIM_SCENARIO_RESULTS_H
#define SIM_SCENARIO_RESULTS_H

#include <string.h>

enum { RESULTS_NUMBER = 13 };

#define FOUND_BY_HUNT "Found by a hunt with seed " /* begins the answer of a failure that a hunt has saved */

static inline bool answer_is_of_hunt(const char *answer) {
    return answer != NULL && strncmp(answer, FOUND_BY_HUNT, strlen(FOUND_BY_HUNT)) == 0;
}

#endif
