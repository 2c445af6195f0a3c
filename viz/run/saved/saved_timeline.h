/* What a saved run keeps for its timeline and its overview, beyond the summary and the operations. timeline.json has
 * the story, the leaders and the words of faults and lanes. timeline.csv has a mark for each request. */
#ifndef VIZ_RUN_SAVED_TIMELINE_H
#define VIZ_RUN_SAVED_TIMELINE_H

#include "sim/format/csv.h"
#include "sim/format/json.h"
#include "viz/run/facts.h"

enum { SAVED_TIMELINE_FORMAT = 1 };

void saved_timeline_write(struct run *run, const struct run_report *report, struct text *json, struct text *csv);

extern const char *const saved_timeline_columns[];

/* Adds them to facts that have their nodes and faults, but no marks. `root` must outlive the facts. `marks` is
 * timeline.csv, opened with the columns above; it gets any problem. */
void saved_timeline_read(const cJSON *root, struct csv_table *marks, struct facts *facts);

#endif
