#include "models/consensus/round_trip.h"

#include <assert.h>

enum { MOST_DOUBLINGS = 16, HEARTBEATS_BELIEVED = 10 };

static sim_time doubled(sim_time time, uint32_t tries) {
    return time << (tries < MOST_DOUBLINGS ? tries : MOST_DOUBLINGS);
}

/* A reply may have waited out a pause of the peer, which says nothing about the link. On a link that is really slow,
 * heartbeats overtake the message and cause tries. So only tries raise the estimate beyond a few heartbeats. */
sim_time round_trip_update(sim_time estimate, sim_time took, uint32_t tries, sim_time heartbeat) {
    assert(took >= 0); /* both ends of a round trip are read from the sender's monotonic clock */
    sim_time believed = HEARTBEATS_BELIEVED * heartbeat;
    sim_time most = doubled(estimate > believed ? estimate : believed, tries);
    took = took < most ? took : most;
    return took > estimate ? took : estimate - (estimate - took) / 8;
}

sim_time round_trip_timeout(sim_time estimate, uint32_t tries, sim_time heartbeat) {
    return doubled(2 * (estimate > 0 ? estimate : heartbeat), tries);
}
