/* The nodes that a caller has marked as down, and those outside its region that it never uses (`avoid_down` and
 * `local_only` of its policy). If a node gives no reply and the caller cannot connect to it, the caller tries all
 * nodes, and marks those to which it cannot connect. That is the best case. With `avoid_after`, it marks only that
 * node, and only after such a long silence or a refused connection, as database drivers do. A node that is only slow,
 * or cut off from its peers, is not marked.
 *
 * Drivers connect in the background, so no request waits for that. Here it takes no messages and no time either: it
 * succeeds if the node's process runs, and no partition lies between the two. */
#ifndef SIM_CALLER_DOWN_NODES_H
#define SIM_CALLER_DOWN_NODES_H

#include "sim/caller/caller.h"

void down_nodes_init(struct caller *caller, const struct cluster *cluster); /* once it has its policy and its route */
/* With `local_only`: from now on, the caller keeps to the nearest region in which a node is up. */
void down_nodes_leave_dead_region(struct caller *caller, const struct cluster *cluster);

/* Call it when the call's node has not replied in time, or its machine has refused the connection. */
void down_nodes_suspect(const struct call *call, const struct cluster *cluster, bool is_refused);
void down_nodes_note_reply(struct caller *caller, node_id node);
/* Tries to connect to the marked nodes whose time is over. Call it before choosing a node. */
void down_nodes_reconnect(struct caller *caller, const struct cluster *cluster);

bool down_nodes_has(const struct caller *caller, node_id node);
bool down_nodes_is_remote(const struct caller *caller, const struct cluster *cluster, node_id node);
/* The node that the route chooses if the marked and the remote ones are left out. If all nodes are marked, it is
 * `avoided` itself, or one that is not remote. */
node_id down_nodes_replace(struct caller *caller, const struct cluster *cluster, node_id avoided);

#endif
