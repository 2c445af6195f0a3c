#include "sim/search/why/late_list.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A message is late if it takes this many times as long as its link's mean, and the least lateness, too. */
enum { USUAL_TIMES = 4 };
#define LEAST_LATENESS SIM_MILLISECOND

struct flight {
    struct message_notice notice;
    sim_time written, sent; /* they differ if it has waited for the sender's disk */
    uint32_t sender_boots, receiver_boots;
    uint64_t wait; /* its name while it waits at the receiver; 0: it has not arrived */
    bool met_pause;
};

struct term {
    uint64_t number;
    sim_time since;
};

struct listing {
    struct cluster *cluster;
    struct term *terms;     /* by node */
    sim_time held_since;    /* when the message that is being sent began to wait for the disk; -1: it did not wait */
    struct flight *flights; /* under way, or waiting at their receivers */
    uint32_t flight_count;
    struct flight arrived; /* the message of the current event */
    bool has_arrived, is_noted;
    uint64_t waits;
    struct late_list late;
};

static uint32_t boots_of(const struct cluster *cluster, node_id endpoint) {
    return endpoint < cluster_node_count(cluster) ? cluster_boots(cluster, endpoint) : 0;
}

static void add_flight(struct listing *listing, struct flight flight) {
    listing->flights = memory_resize(listing->flights, listing->flight_count + (size_t)1, sizeof *listing->flights);
    listing->flights[listing->flight_count++] = flight;
}

static struct flight take_flight(struct listing *listing, uint32_t index) {
    assert(index < listing->flight_count);
    const struct flight flight = listing->flights[index];
    listing->flights[index] = listing->flights[--listing->flight_count];
    return flight;
}

/* On a connection, a message may arrive later than planned. It is then the earliest one that is due. */
static uint32_t find_flight(const struct listing *listing, const struct message_notice *notice) {
    uint32_t found = UINT32_MAX;
    for (uint32_t i = 0; i < listing->flight_count; i++) {
        const struct message_notice *each = &listing->flights[i].notice;
        if (listing->flights[i].wait != 0 || each->from != notice->from || each->to != notice->to ||
            each->arrives > notice->arrives || strcmp(each->type, notice->type) != 0) {
            continue;
        }
        if (each->arrives == notice->arrives) {
            return i;
        }
        if (found == UINT32_MAX || each->arrives < listing->flights[found].notice.arrives) {
            found = i;
        }
    }
    return found;
}

/* Terms mean nothing to clients and to other systems. */
static bool has_outlived_term(const struct listing *listing, const struct flight *flight) {
    const node_id from = flight->notice.from, to = flight->notice.to;
    return from < cluster_node_count(listing->cluster) &&
           cluster_system_of(listing->cluster, from) == cluster_system_of(listing->cluster, to) &&
           listing->terms[to].since > flight->written;
}

static bool is_late(const struct listing *listing, const struct flight *flight, sim_time now, enum lateness *lateness) {
    const struct cluster *cluster = listing->cluster;
    const struct message_notice *notice = &flight->notice;
    const sim_time age = now - flight->sent;
    if (boots_of(cluster, notice->from) != flight->sender_boots) {
        *lateness = LATE_SENDER_RESTARTED;
    } else if (boots_of(cluster, notice->to) != flight->receiver_boots) {
        *lateness = LATE_RECEIVER_RESTARTED;
    } else if (age > LEAST_LATENESS &&
               (double)age > USUAL_TIMES * cluster_mean_latency(cluster, notice->from, notice->to)) {
        *lateness = flight->met_pause ? LATE_PAUSED : LATE_DELAYED;
    } else if (has_outlived_term(listing, flight)) {
        *lateness = LATE_TERM_CHANGED;
    } else {
        return false;
    }
    return true;
}

/* Adds the message to the list if it is late now. */
static bool note(struct listing *listing, const struct flight *flight) {
    struct late_message message = {.from = flight->notice.from,
                                   .to = flight->notice.to,
                                   .sent = flight->written,
                                   .arrived = flight->notice.arrives,
                                   .handled = world_now(cluster_world(listing->cluster))};
    if (!is_late(listing, flight, message.handled, &message.lateness)) {
        return false;
    }
    snprintf(message.type, sizeof message.type, "%s", flight->notice.type);
    listing->late.items = memory_grow(listing->late.items, listing->late.count, sizeof *listing->late.items);
    listing->late.items[listing->late.count++] = message;
    return true;
}

/* ---- Watching ---- */

static void on_probe(void *context, const struct probe *probe) {
    struct listing *listing = context;
    if (probe->kind == PROBE_ROLE && probe->b != listing->terms[probe->node].number) {
        listing->terms[probe->node] = (struct term){probe->b, probe->at};
    }
}

static void on_sent(void *context, const struct message_notice *notice) {
    struct listing *listing = context;
    const struct cluster *cluster = listing->cluster;
    const sim_time now = world_now(cluster_world(cluster));
    if (notice->arrives != SIM_NEVER && notice->to < cluster_node_count(cluster)) {
        add_flight(listing, (struct flight){.notice = *notice,
                                            .written = listing->held_since >= 0 ? listing->held_since : now,
                                            .sent = now,
                                            .sender_boots = boots_of(cluster, notice->from),
                                            .receiver_boots = boots_of(cluster, notice->to)});
    }
}

static void on_lost(void *context, const struct message_notice *notice) {
    struct listing *listing = context;
    const uint32_t index = notice->arrives != SIM_NEVER ? find_flight(listing, notice) : UINT32_MAX;
    if (index != UINT32_MAX) {
        take_flight(listing, index);
    }
}

/* Assumes that the node handles the message at once; on_wait corrects that. */
static void on_delivered(void *context, const struct message_notice *notice) {
    struct listing *listing = context;
    const uint32_t index = find_flight(listing, notice);
    if (index != UINT32_MAX) {
        listing->arrived = take_flight(listing, index);
        listing->arrived.notice.arrives = notice->arrives;
        listing->arrived.met_pause = cluster_is_paused(listing->cluster, notice->to);
        listing->has_arrived = true;
        listing->is_noted = note(listing, &listing->arrived);
    }
}

/* The name of a wait for the disk is its time, plus one. */
static uint64_t on_wait(void *context, enum wait_kind what) {
    struct listing *listing = context;
    if (what == WAIT_SEND) {
        return (uint64_t)world_now(cluster_world(listing->cluster)) + 1;
    }
    listing->waits++;
    if (what == WAIT_INPUT && listing->has_arrived) {
        listing->late.count -= listing->is_noted;
        listing->arrived.wait = listing->waits;
        add_flight(listing, listing->arrived);
    }
    listing->has_arrived = false;
    return listing->waits;
}

static void on_wait_end(void *context, enum wait_kind what, uint64_t name) {
    struct listing *listing = context;
    listing->held_since = what == WAIT_SEND ? (sim_time)name - 1 : -1;
    for (uint32_t i = 0; what == WAIT_INPUT && name != 0 && i < listing->flight_count; i++) {
        if (listing->flights[i].wait == name) {
            const struct flight flight = take_flight(listing, i);
            note(listing, &flight);
            return;
        }
    }
}

/* The messages that wait at a node are lost with its memory. */
static void on_crashed(void *context, node_id node) {
    struct listing *listing = context;
    for (uint32_t i = listing->flight_count; i-- > 0;) {
        if (listing->flights[i].wait != 0 && listing->flights[i].notice.to == node) {
            take_flight(listing, i);
        }
    }
}

struct late_list late_list_of(struct run *run, uint64_t most) {
    enum { MOST_FLIGHTS = 4096 }; /* more would make each arrival slow to find */
    struct listing *listing = arena_alloc(world_state(run->world), sizeof *listing);
    listing->cluster = run->cluster;
    listing->terms = arena_alloc(world_state(run->world), run->scenario->node_count * sizeof *listing->terms);
    cluster_observe(run->cluster, (struct cluster_observer){.context = listing,
                                                            .probe = on_probe,
                                                            .crashed = on_crashed,
                                                            .sent = on_sent,
                                                            .delivered = on_delivered,
                                                            .lost = on_lost});
    cluster_record(run->cluster, (struct cluster_recorder){.context = listing, .hold = on_wait, .go_on = on_wait_end});
    for (uint64_t i = 0; i < most && listing->flight_count < MOST_FLIGHTS; i++) {
        listing->has_arrived = false;
        listing->held_since = -1;
        if (run_advance(run, run->scenario->duration, 1) == 0) {
            break;
        }
    }
    free(listing->flights);
    listing->flights = NULL;
    listing->flight_count = 0;
    return listing->late;
}
