/* What the deeds of nodes add to the story of a run: its elections, and the steps of one request. For a model that
 * tells no deeds, the changes of leader come from its probes. */
#ifndef SIM_REPORT_STORY_DEED_STORY_H
#define SIM_REPORT_STORY_DEED_STORY_H

#include "sim/machine/inspect/deeds.h"
#include "sim/report/story/story.h"

/* Return the lines in no particular order; free() them. The second leaves out the steps of a request, and the third
 * has only who begins or ceases to lead. */
struct story_line *deed_story(const struct run *run, uint32_t *count);
struct story_line *deed_story_of_elections(const struct run *run, uint32_t *count);
struct story_line *deed_story_of_leaders(const struct run *run, uint32_t *count);

/* One deed that has words, with its messages. It may be from a repetition of the run. */
struct story_line deed_line(const struct run *run, const struct told_deed *told);
/* "store/1 and store/3". `members` has a bit for each node in the system of `node`. */
struct phrase deed_members(const struct run *run, node_id node, uint64_t members);

#endif
