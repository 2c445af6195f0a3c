/* Links copied from the laboratory's web pages: "...lab.html#PATH,TEXT,CHANGES,PROGRAM" (viz/web/page.js). TEXT is the
 * scenario, and is left out if it comes with Spacelike. CHANGES are settings, one per line. Both are compressed with
 * deflate and encoded in base64 for URLs. PROGRAM is JavaScript for the nodes, which only the page runs: the command
 * line starts only programs that its own arguments name. */
#ifndef SIM_COMMAND_BASE_LINK_H
#define SIM_COMMAND_BASE_LINK_H

#include "sim/scenario/scenario.h"

/* Whether an operand is a link, not a path. */
bool is_link(const char *operand);

/*
 * Reads the scenario of a link. The link's settings are applied before those in `reading`. On failure, returns NULL
 * with messages in `errors`.
 */
struct scenario *link_read(const char *link, const struct scenario_options *reading, struct text *errors);

#endif
