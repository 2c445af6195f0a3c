/* How long a peer takes to acknowledge a message, for senders that repeat a message when its reply is overdue. */
#ifndef MODELS_CONSENSUS_ROUND_TRIP_H
#define MODELS_CONSENSUS_ROUND_TRIP_H

#include "sim/spacelike.h"

/* Returns the estimate after a reply that `took` this long; 0: there is none yet. `tries`: how often the message was
 * repeated because the peer replied to heartbeats, but lacked it. */
sim_time round_trip_update(sim_time estimate, sim_time took, uint32_t tries, sim_time heartbeat);

/* Time without progress after which a message is repeated. It doubles with each try (RFC 6298, 5.5). */
sim_time round_trip_timeout(sim_time estimate, uint32_t tries, sim_time heartbeat);

#endif
