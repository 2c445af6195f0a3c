/* The members of a run's JSON summary that are about a design. Each adds nothing where it does not apply. */
#ifndef SIM_EXT_SERVICES_REPORT_SUMMARY_DESIGN_H
#define SIM_EXT_SERVICES_REPORT_SUMMARY_DESIGN_H

#include "sim/analysis/utilisation.h"
#include "sim/format/json_write.h"
#include "sim/judge/result.h"

void summary_add_handlers(const struct run *run, struct json_writer *json); /* "handlers", "failed_requests" */
void summary_add_story(const struct run *run, const struct run_check *check, struct json_writer *json); /* "story" */
void summary_add_ids(const struct check_result *result, struct json_writer *json); /* "keys", "requests" */

#endif
