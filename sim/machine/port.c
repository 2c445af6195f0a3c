/* Ports: every endpoint has a network port, with limited bandwidth in each direction.
 *
 * A message leaves when its last bit has passed the port and, if the link is slower still, the link. Messages queue for
 * both at the sender, and are lost when the sender loses power. At the receiver, messages that arrive together come in
 * one after the other. Without contention, a message's size delays it once, not twice: its first bits come in while its
 * last ones are still leaving.
 *
 * A message that fits in one packet does not wait behind long messages on other connections: it is sent between their
 * packets, as in fair queueing (RFC 8290), and delays them by its own transmission time. */
#include "sim/machine/internal.h"

enum { PACKET_BYTES = 1500 }; /* of Ethernet */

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

sim_time port_leave(struct cluster *cluster, node_id from, struct link *link, double link_speed, uint32_t bytes) {
    struct port *port = &cluster->ports[from];
    sim_time start = later(world_now(cluster->world), port->out.until);
    sim_time passed = pass(cluster, &port->out, bytes, speed_of(cluster, from));
    if (link_speed <= 0) {
        return passed;
    }
    if (link->epoch != port->epoch) { /* messages that waited for the link were lost with the power */
        link->epoch = port->epoch;
        link->busy_until = 0;
    }
    sim_time begun = bytes > PACKET_BYTES ? start : world_now(cluster->world);
    link->busy_until = time_add(later(begun, link->busy_until), duration_of(bytes, link_speed));
    return later(passed, link->busy_until);
}

sim_time port_enter(struct cluster *cluster, node_id to, uint32_t bytes) {
    struct port_side *side = &cluster->ports[to].in;
    sim_time now = world_now(cluster->world), takes = duration_of(bytes, speed_of(cluster, to));
    sim_time *until = bytes > PACKET_BYTES ? &side->until : &side->short_until;
    *until = later(now, time_add(*until, takes));
    cluster->ports[to].in_time = time_add(cluster->ports[to].in_time, takes);
    return *until;
}

void port_lose_power(struct cluster *cluster, node_id node) {
    struct port *port = &cluster->ports[node];
    port->epoch++;
    port->out = port->in = (struct port_side){0};
}
