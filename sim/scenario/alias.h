/* Alternative names of keys: the column `alias` of struct field. They are replaced while a scenario is read, so that
 * everything after that, including its hash and its stored text, uses released names only. */
#ifndef SIM_SCENARIO_ALIAS_H
#define SIM_SCENARIO_ALIAS_H

#include "sim/base/text.h"
#include "sim/scenario/source.h"

/* Renames the keys of a scenario's tree. Adds a problem for each key that is given by both of its names. */
void alias_replace_keys(struct source *source, cJSON *tree);

/* Rewrites "workload.extra_operations=VALUE" as "workload.besides=VALUE"; "=VALUE" is optional. */
void alias_replace_in_path(const char *setting, struct text *out);

#endif
