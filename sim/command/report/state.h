/* The state of a run at a given time: what each node holds, which faults are active, and which messages are in
 * flight. */
#ifndef SIM_COMMAND_REPORT_STATE_H
#define SIM_COMMAND_REPORT_STATE_H

#include "sim/command/report/report.h"
#include "sim/format/json_write.h"

void state_show(const struct run *run, const struct report_style *style, FILE *to);

/* One JSON object. */
void state_json(const struct run *run, struct json_writer *json);

#endif
