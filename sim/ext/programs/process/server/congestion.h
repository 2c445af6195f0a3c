/* TCP's congestion window, as Linux keeps it by default: slow start (RFC 5681) that ends when the round trip grows
 * (RFC 9406), then CUBIC (RFC 9438). A window that is not used shrinks (RFC 2861). Windows count segments. */
#ifndef SIM_PROCESS_SERVER_CONGESTION_H
#define SIM_PROCESS_SERVER_CONGESTION_H

#include "sim/ext/programs/process/host.h"

struct congestion {
    double window;           /* at least 1 */
    double threshold;        /* slow start ends here */
    double peak;             /* the window at which the cubic curve is flat */
    double reno;             /* the window that Reno would have */
    sim_time peak_at;        /* when the curve reaches `peak`; SIM_NEVER: it has not begun */
    sim_time full_at;        /* when the sender last needed the whole window */
    sim_time round_at;       /* beginning of this round trip of slow start */
    sim_time round_trip;     /* the shortest one since then */
    uint32_t round_segments; /* acknowledged since then */
    uint32_t most_used;      /* greatest number of segments in flight since `judged_at` */
    sim_time judged_at;      /* when the window was last full, or shrank because it was not */
};

struct congestion congestion_new(sim_time now);
/* After a send that leaves `flying` segments in flight. `timeout` is that of retransmissions. */
void congestion_use(struct congestion *it, uint32_t flying, sim_time timeout, sim_time now);
void congestion_rest(struct congestion *it, sim_time idle, sim_time timeout); /* before a send with none in flight */
/* `count` segments have arrived. The last took `trip` there and back, and the connection's fastest `least_trip`. */
void congestion_grow(struct congestion *it, uint32_t count, sim_time trip, sim_time least_trip, sim_time now);
void congestion_reduce(struct congestion *it); /* once for all losses of a round trip */

#endif
