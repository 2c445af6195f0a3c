/* The story of a run, with what its report adds: who is not served, and when a stop ends. */
#ifndef SIM_REPORT_STORY_SERVICE_STORY_H
#define SIM_REPORT_STORY_SERVICE_STORY_H

#include "sim/evaluate/evaluate.h"
#include "sim/report/run_report.h"
#include "sim/report/story/story.h"

/* `account` may be NULL. The wish has no lines of service yet. */
void service_story_tell(const struct run *run, const struct run_report *report, struct story_wish wish,
                        struct story *story);

#endif
