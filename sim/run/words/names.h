/* The one name that readers see for a node, and for a written value. What people type stays "store/2". */
#ifndef SIM_RUN_WORDS_NAMES_H
#define SIM_RUN_WORDS_NAMES_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* A node is named by its place: "Ireland", or "Oregon 1" if its system has several nodes there. If several systems have
 * regions, it is "queue in Ireland". It stays "store/2" without a region, among services, and in a very large system.
 */
struct phrase names_node(const struct scenario *scenario, node_id node);
bool names_by_place(const struct scenario *scenario, node_id node);
/* Where a fault may also hit a whole region, "Ireland" becomes "the node in Ireland". */
struct phrase names_target(const struct scenario *scenario, node_id node);

/* A node in a list, with its comma: "store/1, 2, 3", or "Oregon 1, Ireland". `before` is NODE_NONE for the first. */
struct phrase names_next(const struct scenario *scenario, node_id before, node_id node);
/* Such a list, or "nobody". `members` has a bit for each node in the system of `node`. */
struct phrase names_members(const struct scenario *scenario, node_id node, uint64_t members);

/* Gives the nodes in a text these names. The value of a key's fourth write becomes "version 4", and the value of an
 * empty key "nothing". The names are left out if they do not fit into `size` bytes. It also shortens the times. */
void names_replace(const struct run *run, char *text, size_t size);
/* Adds the text with these names, and leaves its times as they are. Only with `has_values` does it name values. */
void names_add(const struct run *run, const char *text, bool has_values, struct text *out);

#endif
