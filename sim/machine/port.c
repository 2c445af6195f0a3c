/* Ports: every endpoint has a network port, with limited bandwidth in each direction.
 *
 * A message leaves when its last bit has passed the port and, if the link is slower still, the link. Messages queue for
 * both at the sender, and are lost when the sender loses power. At the receiver, messages that arrive together come in
 * one after the other. Without contention, a message's size delays it once, not twice: its first bits come in while its
 * last ones are still leaving.
 *
 * A message that fits in one packet does not wait behind long messages on other connections: it is sent between their
 * packets, as in fair queueing (RFC 8290), and delays them by its own transmission time. But it waits for the earlier
 * messages of its own link, at both ports: bandwidth alone never reorders a link. */
#include "sim/machine/internal.h"

#include <assert.h>

enum { PACKET_BYTES = 1500 }; /* of Ethernet */

/* The messages of one link that wait at its two ends. A time of 0 means that no such message has waited. */
struct link_queue {
    sim_time busy_until;  /* when the last bit will have passed a link that has a bandwidth of its own */
    sim_time long_out;    /* when the last message of more than one packet leaves the sender */
    sim_time ordered_out; /* when the last message leaves the sender */
    sim_time ordered_in;  /* when the last message has passed the receiver's port */
    uint8_t epoch;        /* epoch of the sender's port when a message last waited here */
};

static sim_time duration_of(uint32_t bytes, double bits_per_second) {
    return bits_per_second > 0 ? time_of((double)bytes * 8e9 / bits_per_second) : 0;
}

static double speed_of(const struct cluster *cluster, node_id endpoint) {
    if (endpoint < cluster->node_count && cluster->nodes[endpoint].system->port_bits_per_second > 0) {
        return cluster->nodes[endpoint].system->port_bits_per_second;
    }
    return cluster->config->network->base.bits_per_second;
}

static sim_time later(sim_time a, sim_time b) {
    return a > b ? a : b;
}

/* The time at which a message that reaches this side of a port now will have passed through it. */
static sim_time pass(struct cluster *cluster, struct port_side *side, uint32_t bytes, double speed) {
    sim_time now = world_now(cluster->world), takes = duration_of(bytes, speed);
    if (bytes > PACKET_BYTES) {
        side->until = time_add(later(now, side->until), takes);
        return side->until;
    }
    side->short_until = time_add(later(now, side->short_until), takes);
    side->until = later(side->short_until, time_add(side->until, takes));
    return side->short_until;
}

static struct link_queue *queue_of(struct cluster *cluster, struct link *link) {
    if (link->queue == NULL) {
        link->queue = arena_alloc(cluster->arena, sizeof *link->queue);
    }
    uint8_t epoch = cluster->ports[link->key >> 32].epoch;
    if (link->queue->epoch != epoch) { /* messages that waited at the sender were lost with its power */
        *link->queue = (struct link_queue){.ordered_in = link->queue->ordered_in, .epoch = epoch};
    }
    return link->queue;
}

/* Returns when a message passes a port that would let it through at `alone`, if it must follow the message that passes
 * at `*last`. A message that passes at once has no event, so it would also overtake one that is due at this instant. */
static sim_time keep_order(sim_time *last, sim_time now, sim_time alone, sim_time takes) {
    bool overtakes = *last > 0 && (alone < *last || (alone == *last && alone == now));
    sim_time passes = overtakes ? time_add(*last, later(takes, 1)) : alone;
    assert(passes >= *last);
    if (passes > now) {
        *last = passes;
    }
    return passes;
}

sim_time port_leave(struct cluster *cluster, struct link *link, const struct path_config *path, uint32_t bytes) {
    node_id from = (node_id)(link->key >> 32);
    struct port_side *side = &cluster->ports[from].out;
    double speed = speed_of(cluster, from);
    sim_time now = world_now(cluster->world), begins = bytes > PACKET_BYTES ? later(now, side->until) : now;
    sim_time leaves = pass(cluster, side, bytes, speed);
    if (path->bits_per_second > 0) {
        struct link_queue *queue = queue_of(cluster, link);
        queue->busy_until = time_add(later(begins, queue->busy_until), duration_of(bytes, path->bits_per_second));
        leaves = later(leaves, queue->busy_until);
    }
    leaves = keep_order(&queue_of(cluster, link)->ordered_out, now, leaves, duration_of(bytes, speed));
    if (bytes > PACKET_BYTES) {
        struct link_queue *queue = queue_of(cluster, link);
        queue->long_out = later(queue->long_out, leaves);
    }
    return leaves;
}

sim_time port_enter(struct cluster *cluster, struct link *link, uint32_t bytes) {
    node_id to = (node_id)link->key;
    struct port_side *side = &cluster->ports[to].in;
    sim_time now = world_now(cluster->world), takes = duration_of(bytes, speed_of(cluster, to));
    sim_time *until = bytes > PACKET_BYTES ? &side->until : &side->short_until;
    *until = later(now, time_add(*until, takes));
    cluster->ports[to].in_time = time_add(cluster->ports[to].in_time, takes);
    if (bytes <= PACKET_BYTES && side->until > now) {
        side->until = time_add(side->until, takes);
    }
    return keep_order(&queue_of(cluster, link)->ordered_in, now, *until, takes);
}

/* Queues a chunk behind the work that ends at `*until`, and returns its own time. */
static sim_time queue_chunk(sim_time *until, sim_time now, uint32_t bytes, double speed) {
    const sim_time takes = duration_of(bytes, speed);
    *until = time_add(later(now, *until), takes);
    return takes;
}

/* A copy is a steady stream, so the receiver's port is charged when a chunk leaves, and not one latency later. */
sim_time port_pass_chunk(struct cluster *cluster, struct link *link, const struct path_config *path, uint32_t bytes) {
    const node_id from = (node_id)(link->key >> 32), to = (node_id)link->key;
    const sim_time now = world_now(cluster->world);
    struct port *sender = &cluster->ports[from], *receiver = &cluster->ports[to];
    struct link_queue *queue = queue_of(cluster, link);
    queue_chunk(&sender->out.until, now, bytes, speed_of(cluster, from));
    queue_chunk(&queue->busy_until, now, bytes, path->bits_per_second);
    receiver->in_time =
        time_add(receiver->in_time, queue_chunk(&receiver->in.until, now, bytes, speed_of(cluster, to)));
    return later(later(sender->out.until, queue->busy_until), receiver->in.until);
}

double port_speed(const struct cluster *cluster, const struct link *link, const struct path_config *path) {
    const double speeds[] = {speed_of(cluster, (node_id)(link->key >> 32)), speed_of(cluster, (node_id)link->key),
                             path->bits_per_second};
    double slowest = 0;
    for (size_t i = 0; i < sizeof speeds / sizeof speeds[0]; i++) {
        if (speeds[i] > 0 && (slowest == 0 || speeds[i] < slowest)) {
            slowest = speeds[i];
        }
    }
    return slowest;
}

sim_time port_backlog(struct cluster *cluster, node_id from, node_id to) {
    if (!cluster->has_speeds || !net_has_link(cluster, from, to)) {
        return 0;
    }
    struct link *link = net_link(cluster, from, to);
    return link->queue == NULL ? 0 : later(queue_of(cluster, link)->long_out - world_now(cluster->world), 0);
}

void port_lose_power(struct cluster *cluster, node_id node) {
    struct port *port = &cluster->ports[node];
    port->epoch++;
    port->out = port->in = (struct port_side){0};
}
