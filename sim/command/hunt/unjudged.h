/* The expectations of a scenario that a hunt did not judge. A hunt replaces the scenario's faults, so by itself it
 * judges only checks. "None failed" must not be taken to mean more. */
#ifndef SIM_COMMAND_HUNT_UNJUDGED_H
#define SIM_COMMAND_HUNT_UNJUDGED_H

#include "sim/format/json_write.h"
#include "sim/search/hunt/hunt.h"

/* Adds a heading, and a line for each expectation with the way to have it judged; nothing if all were judged. */
void unjudged_describe(const struct hunt_options *options, const struct hunt_result *result, struct text *out);

/* Whether the runs had a check that the scenario expects, and none of them gave it a verdict. */
bool unjudged_has_open_check(const struct hunt_options *options, const struct hunt_result *result);

/* Whether a hunted plug-in claims a check whose probes no run has seen. */
bool unjudged_lacks_probes(const struct hunt_options *options, const struct hunt_result *result);

/* An array of {"expectation": words, "options": the words to add to the command line, or none if no hunt can judge
 * it}. A claim of a plug-in also has "missing_probes". */
void unjudged_json(const struct hunt_options *options, const struct hunt_result *result, const char *key,
                   struct json_writer *json);

#endif
