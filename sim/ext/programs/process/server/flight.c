#include "sim/ext/programs/process/server/flight.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { BURST_BYTES = 65536 }; /* the most that Linux hands to a network card at once */
/* Linux: TCP_RTO_MIN, and TCP_TIMEOUT_MIN_US, which it adds to the timers of RFC 8985. */
static const sim_time least_margin = 200 * SIM_MILLISECOND, timer_margin = 2 * SIM_MILLISECOND;

enum segment_state { SEGMENT_FLYING, SEGMENT_LOST, SEGMENT_ARRIVED };

struct sent_segment {
    uint64_t from, to;
    sim_time sent_at; /* of its last copy */
    uint64_t number;  /* of that copy; many are sent at one instant, so their times do not order them */
    enum segment_state state;
    bool is_repeated;
};

/* A very late packet may echo the clock that the machine had before it restarted. */
static sim_time trip_of(const struct wire *wire, sim_time now) {
    return wire->echo < now ? now - wire->echo : 0;
}

void flight_begin(struct flight *flight, uint32_t segment_bytes, const struct wire *handshake, sim_time now) {
    const sim_time handshake_trip = trip_of(handshake, now);
    assert(flight->segments == NULL);
    *flight = (struct flight){.segment_bytes = segment_bytes,
                              .sent_at = now,
                              .trip = handshake_trip,
                              .trip_deviation = handshake_trip / 2,
                              .least_trip = handshake_trip,
                              .loss_at = SIM_NEVER,
                              .probe_at = SIM_NEVER,
                              .congestion = congestion_new(now)};
}

void flight_free(struct flight *flight) {
    free(flight->segments);
    flight->segments = NULL;
    flight->count = flight->capacity = 0;
}

sim_time flight_timeout(const struct flight *flight) {
    return flight->trip + (4 * flight->trip_deviation > least_margin ? 4 * flight->trip_deviation : least_margin);
}

static uint32_t count_segments(const struct flight *flight, enum segment_state state) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < flight->count; i++) {
        count += flight->segments[i].state == state;
    }
    return count;
}

static void change_segments(struct flight *flight, enum segment_state from, enum segment_state to) {
    for (uint32_t i = 0; i < flight->count; i++) {
        if (flight->segments[i].state == from) {
            flight->segments[i].state = to;
        }
    }
}

/* RFC 8985, 7.2. A peer may delay the acknowledgement of a single segment. */
static void plan_probe(struct flight *flight, sim_time now) {
    flight->probe_at = SIM_NEVER;
    if (flight->count > 0 && flight->phase == FLIGHT_OPEN && flight->segments[0].from >= flight->probed_to &&
        count_segments(flight, SEGMENT_ARRIVED) == 0) {
        flight->probe_at = now + 2 * flight->trip + (flight->count == 1 ? least_margin : timer_margin);
    }
}

/* ---- Sending ---- */

/* Returns how many it has taken. Only the last may be short, so that the range splits into the same segments. */
static uint32_t take_lost(struct flight *flight, uint32_t most, sim_time now, struct stream_range *range) {
    uint32_t taken = 0;
    for (uint32_t i = 0; i < flight->count && taken < most; i++) {
        struct sent_segment *it = &flight->segments[i];
        const bool follows = taken == 0 || it->from == range->from + (uint64_t)taken * flight->segment_bytes;
        if (it->state == SEGMENT_LOST && follows && (taken == 0 || it->from == range->to)) {
            *range = (struct stream_range){taken++ == 0 ? it->from : range->from, it->to};
            *it = (struct sent_segment){it->from, it->to, now, ++flight->sent, SEGMENT_FLYING, true};
        }
    }
    return taken;
}

static uint32_t take_new(struct flight *flight, uint32_t most, uint64_t end, sim_time now, struct stream_range *range) {
    uint32_t taken = 0;
    range->from = flight->next;
    for (; taken < most && flight->next < end; taken++) {
        range->to = end - flight->next > flight->segment_bytes ? flight->next + flight->segment_bytes : end;
        flight->segments = memory_reserve(flight->segments, flight->count, &flight->capacity, sizeof *flight->segments);
        flight->segments[flight->count++] =
            (struct sent_segment){flight->next, range->to, now, ++flight->sent, SEGMENT_FLYING, false};
        flight->next = range->to;
    }
    if (taken > 0) {
        plan_probe(flight, now);
    }
    return taken;
}

bool flight_take(struct flight *flight, uint64_t end, sim_time now, struct stream_range *range) {
    assert(flight->next <= end);
    if (flight->count == 0 && flight->next < end) {
        congestion_rest(&flight->congestion, now - flight->sent_at, flight_timeout(flight));
    }
    const uint32_t flying = count_segments(flight, SEGMENT_FLYING);
    const uint32_t window =
        flight->phase == FLIGHT_RECOVERING ? flight->recovery.window : (uint32_t)flight->congestion.window;
    const uint32_t room = window > flying ? window - flying : flight->may_exceed_window;
    const uint32_t burst = BURST_BYTES / flight->segment_bytes, most = room < burst ? room : burst;
    flight->may_exceed_window = false;
    uint32_t taken = take_lost(flight, most, now, range);
    if (taken == 0) {
        taken = take_new(flight, most, end, now, range);
    }
    if (taken > 0) {
        flight->sent_at = now;
        flight->recovery.sent += taken;
        congestion_use(&flight->congestion, flying + taken, flight_timeout(flight), now);
    }
    return taken > 0;
}

/* ---- Losses ---- */

/* Short segments are sent again as one: tcp_retrans_collapse in tcp(7). */
static void join_lost(struct flight *flight) {
    uint32_t last = 0;
    assert(flight->count > 0);
    for (uint32_t i = 1; i < flight->count; i++) {
        struct sent_segment *before = &flight->segments[last];
        const struct sent_segment it = flight->segments[i];
        if (before->state == SEGMENT_LOST && it.state == SEGMENT_LOST &&
            it.to - before->from <= flight->segment_bytes) {
            before->to = it.to;
        } else {
            flight->segments[++last] = it;
        }
    }
    flight->count = last + 1;
}

static void begin_phase(struct flight *flight, enum flight_phase phase) {
    if (flight->phase == FLIGHT_OPEN) {
        flight->before_loss = flight->congestion;
        flight->may_undo = true;
        congestion_reduce(&flight->congestion);
    }
    flight->phase = phase;
    flight->recovers_at = flight->next;
    flight->recovery.arrived = flight->recovery.sent = flight->recovery.window = 0;
    flight->probe_at = SIM_NEVER;
    flight->may_exceed_window = true;
}

static bool is_overtaken(const struct flight *flight, const struct sent_segment *it) {
    return it->number < flight->newest.number;
}

/* RFC 8985, 6.2, step 4 */
static sim_time reordering_time(const struct flight *flight) {
    enum { DUPLICATES = 3 };
    if (flight->reorderings == 0) {
        const bool is_sure = flight->phase != FLIGHT_OPEN || count_segments(flight, SEGMENT_ARRIVED) >= DUPLICATES;
        return is_sure ? 0 : flight->least_trip / 4;
    }
    const sim_time time = flight->reorderings * (flight->least_trip / 4);
    return time < flight->trip ? time : flight->trip;
}

/* RFC 8985, 6.2, step 5 */
void flight_find_losses(struct flight *flight, sim_time now) {
    const sim_time allowed = flight->newest.trip + reordering_time(flight);
    bool has_found = false;
    flight->loss_at = SIM_NEVER;
    for (uint32_t i = 0; i < flight->count; i++) {
        struct sent_segment *it = &flight->segments[i];
        if (it->state != SEGMENT_FLYING || !is_overtaken(flight, it)) {
            continue;
        }
        if (it->sent_at + allowed <= now) {
            it->state = SEGMENT_LOST;
            has_found = true;
        } else {
            flight->loss_at = it->sent_at + allowed + timer_margin;
        }
    }
    if (has_found) {
        join_lost(flight);
        if (flight->phase == FLIGHT_OPEN) {
            begin_phase(flight, FLIGHT_RECOVERING);
        }
    }
}

/* RFC 8985, 7.3: a new segment if there is one, and otherwise the last one again. */
void flight_probe(struct flight *flight, uint64_t end) {
    assert(flight->count > 0 && flight->phase == FLIGHT_OPEN);
    if (flight->next == end) {
        flight->segments[flight->count - 1].state = SEGMENT_LOST;
    }
    flight->probed_to = flight->next;
    flight->probe_at = SIM_NEVER;
    flight->may_exceed_window = true;
}

/* RFC 5681, 3.1, and RFC 9438, 4.8 */
void flight_time_out(struct flight *flight) {
    change_segments(flight, SEGMENT_FLYING, SEGMENT_LOST);
    join_lost(flight);
    begin_phase(flight, FLIGHT_TIMED_OUT);
    flight->congestion.window = 1;
    flight->congestion.peak = 0;
    flight->congestion.peak_at = flight->loss_at = SIM_NEVER;
}

/* ---- Acknowledgements ---- */

static bool is_covered(const struct sent_segment *it, const struct wire *wire) {
    for (size_t i = 0; i < WIRE_BLOCKS; i++) {
        if (it->from >= wire->received + wire->blocks[i].from && it->to <= wire->received + wire->blocks[i].to) {
            return true;
        }
    }
    return it->to <= wire->received;
}

/* A needless retransmission gives the window back (RFC 4015). A probe that was needed costs it (RFC 8985, 7.4). */
static void judge_repetition(struct flight *flight, const struct sent_segment *it, bool was_needed) {
    if (flight->phase == FLIGHT_OPEN) {
        if (was_needed && it->to == flight->probed_to && it->from == flight->segments[0].from) {
            congestion_reduce(&flight->congestion);
        }
    } else if (!was_needed && flight->may_undo) {
        flight->reorderings += flight->phase == FLIGHT_RECOVERING;
        flight->congestion = flight->before_loss;
        flight->phase = FLIGHT_OPEN;
        change_segments(flight, SEGMENT_LOST, SEGMENT_FLYING);
    }
    flight->may_undo = false;
}

/* RFC 8985, 6.2, steps 2 and 3 */
static void note_arrival(struct flight *flight, struct sent_segment *it, const struct wire *wire, sim_time now) {
    const bool is_earlier_copy = wire->echo < it->sent_at;
    it->state = SEGMENT_ARRIVED;
    if (it->is_repeated) {
        judge_repetition(flight, it, !is_earlier_copy && !wire->has_duplicate);
    }
    if (!is_earlier_copy && !is_overtaken(flight, it)) {
        flight->newest.number = it->number;
        flight->newest.trip = now - it->sent_at;
        flight->newest.to = it->to;
    } else if (!it->is_repeated && it->to < flight->newest.to && flight->reorderings == 0) {
        flight->reorderings = 1;
    }
}

/* RFC 6298, 2.3 */
static void measure_trip(struct flight *flight, sim_time trip) {
    assert(trip >= 0);
    flight->trip_deviation += (llabs(trip - flight->trip) - flight->trip_deviation) / 4;
    flight->trip += (trip - flight->trip) / 8;
    flight->least_trip = trip < flight->least_trip ? trip : flight->least_trip;
}

/* RFC 6937: in a recovery, only segments that arrive make room for others. */
static void pace_recovery(struct flight *flight, uint32_t arrived) {
    const double flying = count_segments(flight, SEGMENT_FLYING), aim = flight->congestion.threshold;
    flight->recovery.arrived += arrived;
    const double all_arrived = flight->recovery.arrived, sent = flight->recovery.sent;
    const double room = flying > aim ? ceil(all_arrived * aim / flight->before_loss.window) - sent
                                     : fmin(aim - flying, fmax(all_arrived - sent, arrived));
    flight->recovery.window = (uint32_t)(flying + fmax(room, 0));
}

static void forget_before(struct flight *flight, uint64_t place) {
    uint32_t left = 0;
    for (uint32_t i = 0; i < flight->count; i++) {
        if (flight->segments[i].to > place) {
            flight->segments[left++] = flight->segments[i];
        }
    }
    flight->count = left;
    if (left > 0 && flight->segments[0].from < place) { /* a part of joined segments has arrived after all */
        flight->segments[0].from = place;
    }
}

void flight_acknowledge(struct flight *flight, const struct wire *wire, sim_time now) {
    uint32_t arrived = 0;
    for (uint32_t i = 0; i < flight->count; i++) {
        if (flight->segments[i].state != SEGMENT_ARRIVED && is_covered(&flight->segments[i], wire)) {
            note_arrival(flight, &flight->segments[i], wire, now);
            arrived++;
        }
    }
    forget_before(flight, wire->received);
    if (arrived == 0) {
        return;
    }
    measure_trip(flight, trip_of(wire, now));
    if (wire->received >= flight->recovers_at) {
        flight->phase = FLIGHT_OPEN;
    }
    flight_find_losses(flight, now);
    if (flight->phase == FLIGHT_RECOVERING) {
        pace_recovery(flight, arrived);
    } else {
        congestion_grow(&flight->congestion, arrived, trip_of(wire, now), flight->least_trip, now);
    }
    plan_probe(flight, now);
}
