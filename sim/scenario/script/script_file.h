/* A file NAME.steps as the source of a scenario. Its head gives the tree, and its other lines become the "steps". */
#ifndef SIM_SCENARIO_SCRIPT_SCRIPT_FILE_H
#define SIM_SCENARIO_SCRIPT_SCRIPT_FILE_H

#include "sim/scenario/scenario.h"
#include "sim/scenario/source.h"

/* Whether the text is a script. The path of a scenario that was derived from one has that ending too. */
bool script_file_is(const char *path, const char *text, size_t length);

/* Each function returns false if it added problems. The first one takes the place of source_load. */
bool script_file_load(struct source *source, const char *path, const char *text, size_t length);
/* Call it when the design is chosen. Applies the rest of the head, and adds the steps. */
bool script_file_apply(struct source *source, const struct model_list *models);

#endif
