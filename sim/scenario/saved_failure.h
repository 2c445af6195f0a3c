/* A saved failure is a scenario that a search has written because it fails. It states its "revision", so that it keeps
 * the defaults with which it failed (corrections.h). */
#ifndef SIM_SCENARIO_SAVED_FAILURE_H
#define SIM_SCENARIO_SAVED_FAILURE_H

#include "sim/scenario/scenario.h"

#include <cjson/cJSON.h>

#define FOUND_BY_HUNT "Found by a hunt with seed " /* begins the answer of a failure that a hunt has saved */

void saved_failure_mark(cJSON *root); /* states the newest revision, unless the tree has one */

/* States the revision of a failure that an earlier release has saved without one. The tree still has its "let".
 * `is_file` is false for a text that was only derived from the file at `path`. */
void saved_failure_recognise(cJSON *root, const char *path, bool is_file);

/* For a scenario that passes. If it is a saved failure, adds the corrections that may be the cause, and the option that
 * undoes them, as a sentence without a full stop. Adds nothing if there are none. */
void saved_failure_add_corrections(const struct scenario *scenario, struct text *out);

#endif
