/* The variables of an entry in a list of programs. With the key "variables", its commands, "env" and mounted texts have
 * ${NAME} as in Compose. Values come from the environment, or else from the files under that key. "env_file" names
 * files whose variables the program gets. */
#ifndef SIM_EXT_PROGRAMS_COMPOSE_ENTRY_VARIABLES_H
#define SIM_EXT_PROGRAMS_COMPOSE_ENTRY_VARIABLES_H

#include "sim/format/json.h"

bool entry_has_variables(const cJSON *entry);

/* Fills in the values, and removes those two keys. `path` is the list's. Adds lines to `warnings`, and on failure to
 * `error`; they never have a value. */
bool entry_fill_variables(cJSON *entry, const char *path, const struct json_places *places, struct text *warnings,
                          struct text *error);

#endif
