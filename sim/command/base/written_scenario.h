/* Tells a scenario that the program wrote from one that a person wrote or edited.
 *
 * The mark is a checksum under "let". That is plain JSON, every version reads it, and it does not affect a run. */
#ifndef SIM_COMMAND_BASE_WRITTEN_SCENARIO_H
#define SIM_COMMAND_BASE_WRITTEN_SCENARIO_H

#include "sim/base/text.h"

enum written_origin {
    WRITTEN_UNCHANGED, /* it has the mark, and the checksum is right */
    WRITTEN_UNMARKED,  /* it has the program's layout but no mark, so an edited value would not show */
    WRITTEN_BY_HAND,   /* anything else, also if it cannot be read */
};

/* Adds the scenario with its mark. `scenario` comes from json_print, and has no "let". */
void written_scenario_mark(const struct text *scenario, struct text *out);

enum written_origin written_scenario_origin(const char *path);

#endif
