/* Links copied from web pages (viz/ext/web/page/links.js). What follows "#" has one of two forms. In both, "packed"
 * means compressed with deflate, and encoded in base64 for URLs.
 *
 *   version 3   v=3,PACKED: a JSON object with "path" and "text", and perhaps "sets" (settings as for --set), "seed"
 *               (digits), and "at" (seconds). Only the page reads the rest: "view", "inside", "asked", "places" and
 *               "cells" of boxes, a challenge's "choices", and "program". Version 2 has the same form.
 *   version 1   PATH,TEXT,CHANGES,PROGRAM, each but PATH packed. TEXT is left out if the scenario comes with Spacelike.
 *               CHANGES has a setting on each line.
 *
 * The program is JavaScript for the nodes. The command line starts only programs that its own arguments name. */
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

/* The moment that the page showed when the link was copied; -1: the link has none. */
sim_time link_moment(const char *link);

#endif
