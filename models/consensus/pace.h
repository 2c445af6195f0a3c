/* Sends a long log at the pace of the network, as a full socket buffer makes a real server do. Messages stay in order
 * in a port, so a log that was sent at once would hold up the heartbeats to all peers. */
#ifndef MODELS_CONSENSUS_PACE_H
#define MODELS_CONSENSUS_PACE_H

#include "sim/spacelike.h"

/* Whether the earlier messages to this node have nearly left. If not, `timer` fires by the time that they have. */
bool pace_allows(struct node *node, node_id to, sim_time heartbeat, uint32_t timer);
/* A message that has reached this size gets no further entry. */
uint32_t pace_message_bytes(const struct node *node, node_id to, sim_time heartbeat);

#endif
