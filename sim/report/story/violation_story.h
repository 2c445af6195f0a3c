/* The lines of a story that belong to its violation: what clients did with its key or its users, and for a failure of
 * liveness, the role of each node. */
#ifndef SIM_REPORT_STORY_VIOLATION_STORY_H
#define SIM_REPORT_STORY_VIOLATION_STORY_H

#include "sim/report/story/story.h"

enum { VIOLATION_STORY_LINES = 4 };

struct violation_story {
    struct story_line lines[VIOLATION_STORY_LINES]; /* in no order; none is later than the violation */
    uint32_t count;
    sim_time lost_after; /* the time of the operation that is lost; 0: the violation is no loss */
};

void violation_story_tell(const struct run *run, struct violation_story *story); /* of run_explained_violation */
/* The line of a write that is under way at this time, and is lost later; or no line. */
void violation_story_of_loss(const struct run *run, sim_time at, struct violation_story *story);

#endif
