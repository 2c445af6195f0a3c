/* The segments that a TCP sender has in flight: which have arrived (RFC 2018), which are lost (RFC 8985), how long a
 * round trip takes (RFC 6298), and what may be sent next. It knows places in the stream, and no bytes. */
#ifndef SIM_PROCESS_SERVER_FLIGHT_H
#define SIM_PROCESS_SERVER_FLIGHT_H

#include "sim/ext/programs/process/server/congestion.h"

struct stream_range {
    uint64_t from, to; /* `to` is the place after the last */
};

enum flight_phase { FLIGHT_OPEN, FLIGHT_RECOVERING, FLIGHT_TIMED_OUT };

struct flight {
    struct sent_segment *segments; /* in the stream's order, from the first that is not acknowledged up to `next` */
    uint32_t count, capacity;
    uint32_t segment_bytes;
    uint64_t next;    /* the first place that was never sent */
    sim_time sent_at; /* of the last segment */
    uint64_t sent;    /* number of segments, with their copies */

    sim_time trip, trip_deviation, least_trip; /* the first two are smoothed */
    struct {
        sim_time trip;
        uint64_t number, to;
    } newest;               /* of the segments that have arrived, the one that was sent last */
    uint32_t reorderings;   /* 0: no segment has overtaken another; otherwise 1 + the needless recoveries */
    sim_time loss_at;       /* when an overtaken segment counts as lost; SIM_NEVER: none is overtaken */
    sim_time probe_at;      /* when a probe asks whether the last segments are lost; SIM_NEVER: never */
    uint64_t probed_to;     /* no further probe is sent before this place is acknowledged */
    bool may_exceed_window; /* by one segment: a probe, or the first of a recovery */

    enum flight_phase phase;
    uint64_t recovers_at; /* the phase ends when this place is acknowledged */
    struct {
        uint32_t arrived, sent, window;
    } recovery;    /* segments since it began, and its window in place of the usual one */
    bool may_undo; /* no retransmission of this phase has proved necessary */
    struct congestion congestion, before_loss;
};

void flight_begin(struct flight *flight, uint32_t segment_bytes, const struct wire *handshake, sim_time now);
void flight_free(struct flight *flight);
sim_time flight_timeout(const struct flight *flight); /* of the first retransmission */

/* Takes the next adjacent segments that may be sent, of a stream that has `end` places so far. False: none. */
bool flight_take(struct flight *flight, uint64_t end, sim_time now, struct stream_range *range);

/* After each of these, flight_take may have more. */
void flight_acknowledge(struct flight *flight, const struct wire *wire, sim_time now);
void flight_find_losses(struct flight *flight, sim_time now); /* at `loss_at` */
void flight_probe(struct flight *flight, uint64_t end);       /* at `probe_at` */
void flight_time_out(struct flight *flight);

#endif
