/* The migration of stored files. It rewrites the tree of an old file before the reader sees it, so that the file says
 * the same in today's words. It brings no old rule back. docs/reference/compatibility.md lists the formats. */
#ifndef SIM_SCENARIO_UPGRADE_H
#define SIM_SCENARIO_UPGRADE_H

#include "sim/scenario/source.h"

/* The keys that upgrade_scenario replaces, as members of a JSON Schema's "properties". */
#define UPGRADE_SCHEMA                                                                                                 \
    "\"version\": {\"deprecated\": true, \"enum\": [1, 2, null]}, \"revision\": {\"deprecated\": true}"

/* Rewrites the keys at the top of a scenario. Call it again after settings and "let" have brought further keys. */
void upgrade_scenario(struct source *source, cJSON *tree);
/* The same for the tree of one file, which Spacelike itself may have written. */
void upgrade_file(struct source *source, cJSON *tree, const char *path);
/* For a scenario inside a stored file. Spacelike now states "defaults" there, so one without any is old. */
void upgrade_inner_scenario(cJSON *tree);
/* Adds the text of a link's scenario, with the same comments and layout. A text that is no JSON stays as it is. */
void upgrade_link_text(uint64_t link_version, const char *text, struct text *out);

/* Today's name of a key in an object of this type; NULL: the key has no other name. */
const char *upgrade_key(const char *type, const char *key, size_t length);
const char *upgrade_old_key(const char *type, const char *name); /* the reverse */

uint32_t upgrade_results_of(const cJSON *baseline); /* its number of results.h; 0: it is older than all numbers */

#endif
