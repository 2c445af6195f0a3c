/* Prints the findings of a hunt and the states that it reached on stdout, as text or as JSON. */
#ifndef SIM_COMMAND_HUNT_HUNT_PRINT_H
#define SIM_COMMAND_HUNT_HUNT_PRINT_H

#include "sim/report/findings/finding_list.h"
#include "sim/search/hunt/hunt.h"

#include <stdio.h>

/* Prints how many runs failed, and how many were inconclusive. `is_verbose` adds the speed and the coverage. */
void hunt_tell(const struct hunt_options *options, const struct hunt_result *result, bool is_verbose);
void hunt_tell_finding(const struct hunt_options *options, const struct hunt_finding *finding, const char *path,
                       bool is_verbose);
/* One path per finding. */
void hunt_tell_json(const struct hunt_options *options, const struct hunt_result *result, char *const *paths,
                    const struct findings *findings);

#endif
