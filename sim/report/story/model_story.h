/* What models add to the story of a run: the samples of their metrics, in words (struct metric_story). */
#ifndef SIM_REPORT_STORY_MODEL_STORY_H
#define SIM_REPORT_STORY_MODEL_STORY_H

#include "sim/report/story/story.h"

/* Returns the lines in no particular order; free() them. */
struct story_line *model_story(const struct run *run, uint32_t *count);

#endif
