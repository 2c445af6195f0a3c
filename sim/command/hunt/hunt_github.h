/* The findings of a hunt, as marks and in the summary of a job on GitHub. */
#ifndef SIM_COMMAND_HUNT_HUNT_GITHUB_H
#define SIM_COMMAND_HUNT_HUNT_GITHUB_H

#include "sim/search/hunt/hunt.h"

/* Appends a line that says what failed, and one that begins with "replay: " if it was saved at `path`. */
void hunt_describe_finding(const struct hunt_options *options, const struct hunt_finding *finding, const char *path,
                           struct text *out);

/* `operand` is the hunted scenario or model. `paths` has the saved scenario of each finding. */
void hunt_tell_github(const struct hunt_options *options, const struct hunt_result *result, const char *operand,
                      char *const *paths, bool is_stdout_taken);

#endif
