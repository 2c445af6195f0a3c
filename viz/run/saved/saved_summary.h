/* What pictures take from the summary of a saved run. Its findings and figures stay as they were saved, even if this
 * version would judge the same events differently. The file may have been edited, so a wrong value counts as missing.
 */
#ifndef VIZ_RUN_SAVED_SUMMARY_H
#define VIZ_RUN_SAVED_SUMMARY_H

#include "sim/report/findings/finding_list.h"
#include "viz/run/facts.h"

const char *saved_text(const cJSON *object, const char *key);                  /* "": it is missing */
double saved_amount(const cJSON *object, const char *key);                     /* at least 0; NAN: it is missing */
uint64_t saved_count(const cJSON *object, const char *key);                    /* 0: it is missing */
sim_time saved_time(const cJSON *object, const char *key, sim_time otherwise); /* from seconds */
node_id saved_node(const struct facts *facts, const char *name);               /* NODE_NONE: there is none */

enum verdict saved_verdict(const cJSON *summary);
void saved_take_findings(const cJSON *summary, struct findings *findings);
/* Adds the faults, the absences, and a story of the faults and violations. The facts have their duration. */
void saved_take_events(const cJSON *summary, struct facts *facts);

/* Whether the clients of these facts are in the regions in which the saved run had them. */
bool saved_has_same_clients(const cJSON *summary, const struct facts *facts);
/* For a run without timeline.csv: the marks of its operations, in a lane for each region if the facts know those. */
struct request_marks *saved_marks_of_operations(const cJSON *summary, const struct facts *facts);

#endif
