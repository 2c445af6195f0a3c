/* The nodes that a caller has marked as down, as database drivers do (`avoid_down` of its policy). If a node gives no
 * reply and the caller cannot connect to it, the caller tries all nodes, and marks those to which it cannot connect. A
 * node that is only slow, or cut off from its peers, is not marked.
 *
 * Drivers connect in the background, so no request waits for that. Here it takes no messages and no time either: it
 * succeeds if the node's process runs, and no partition lies between the two. */
#ifndef SIM_CALLER_DOWN_NODES_H
#define SIM_CALLER_DOWN_NODES_H

#include "sim/caller/caller.h"

/* Call it when a node has not replied in time, or its machine has refused the connection. */
void down_nodes_suspect(struct caller *caller, const struct cluster *cluster, node_id node);
/* Tries to connect to the marked nodes whose time is over. Call it before choosing a node. */
void down_nodes_reconnect(struct caller *caller, const struct cluster *cluster);

bool down_nodes_has(const struct caller *caller, node_id node);
/* The node that the route chooses if the marked ones are left out. It is `marked` itself if all nodes are marked. */
node_id down_nodes_replace(struct caller *caller, const struct cluster *cluster, node_id marked);

#endif
