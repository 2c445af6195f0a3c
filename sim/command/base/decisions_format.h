/* The format version of FILE.decisions. It comes before the fingerprint, in the first line. Files without a version
 * have version 1. */
#ifndef SIM_COMMAND_BASE_DECISIONS_FORMAT_H
#define SIM_COMMAND_BASE_DECISIONS_FORMAT_H

#include "sim/search/trial/decisions.h"

/* Adds the version to the decisions of a file. */
void decisions_add_format(struct text *decisions);

/* Removes the version from the fingerprint that was read from the record beside `scenario`. Prints a message and
 * returns false if a newer program wrote the record, because then the difference means nothing. */
bool decisions_take_format(const char *command, const char *scenario, struct decisions_difference *difference);

#endif
