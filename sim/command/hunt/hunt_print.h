/* Prints the findings of a hunt and the states that it reached on stdout, as text or as JSON. */
#ifndef SIM_COMMAND_HUNT_HUNT_PRINT_H
#define SIM_COMMAND_HUNT_HUNT_PRINT_H

#include "sim/search/hunt/hunt.h"

#include <stdio.h>

/* Prints how many runs failed, how many were inconclusive and, if none failed, which states no run reached. */
void hunt_tell(const struct hunt_options *options, const struct hunt_result *result);
void hunt_tell_finding(const struct hunt_options *options, const struct hunt_finding *finding, const char *path);
/* One path per finding. */
void hunt_tell_json(const struct hunt_options *options, const struct hunt_result *result, char *const *paths);

/* The last lines of a hunt whose failures do not change its exit status; otherwise nothing. */
void hunt_tell_tolerated(const struct hunt_options *options, const struct hunt_result *result, FILE *to);

#endif
