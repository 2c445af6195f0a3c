/* Connections that behave like TCP: loss becomes delay, messages arrive in order, and none arrives twice.
 *
 * Lost messages are retransmitted. After a timeout, the first missing segment is sent again, and the timeout doubles.
 * The timeout adapts to the measured round trips (RFC 6298). Its minimum is 200 ms, as in Linux, unless the scenario
 * sets another. A segment is resent sooner if three later segments arrived: their acknowledgements tell the sender what
 * is missing (RFC 5681, with selective acknowledgements as in RFC 6675). Segments that arrived behind a missing one
 * wait for it. After MOST_TIMEOUTS timeouts in a row the connection is closed, and everything that waits in it is lost.
 *
 * A product does not wait that long (TRANSPORT_RECONNECTING_TCP). It closes a connection that has been stuck for 5 s,
 * as etcd does (ConnReadTimeout in rafthttp). Then it dials with each message, and drops those that do not get through.
 *
 * Not modelled: the handshake (a connection exists when it is needed), windows (no sender is told to send less),
 * segments (each message is one segment, whatever its length), port time for retransmissions, and unnecessary copies of
 * late messages: a timeout that is shorter than a round trip costs nothing here. A machine that loses its power, or
 * receives data on an unknown connection, ends the connection. A machine whose process is down
 * refuses the requests on it. */
#include "sim/machine/internal.h"

enum { MOST_TIMEOUTS = 15 /* tcp_retries2 of Linux */, ENOUGH_LATER = 3 };
enum resend { AFTER_TIMEOUT, AFTER_ACKNOWLEDGEMENT }; /* flags of an EVENT_RESEND */

static const sim_time usual_least_timeout = 200 * SIM_MILLISECOND, most_timeout = 120 * SIM_SECOND;
static const sim_time patience_of_products = 5 * SIM_SECOND;

struct segment {
    struct segment *next;
    struct packet *packet; /* NULL: the segment's connection is gone, and nothing waits for the segment */
    uint32_t number;       /* draw number of the segment's first attempt */
    uint32_t attempts;
    sim_time sent, arrives; /* the last time */
    bool is_lost, is_received;
    bool is_adopted; /* it left as a plain message; such segments come first */
    uint64_t cause;  /* the recorder's id for the segment's cause */
};

/* One direction of a connection between two endpoints. */
struct connection {
    struct segment *first, *last;   /* segments that were sent, but not yet passed on to the receiver */
    sim_time round_trip, deviation; /* SRTT and RTTVAR of RFC 6298 */
    bool is_measured;               /* a message has been acknowledged since the connection was made */
    sim_time known_until;           /* the sender knows which of the segments sent up to this time are missing */
    sim_time stuck_since;           /* when the first of the timeouts began */
    bool is_dialling;               /* a product has closed the connection, and nothing has arrived since */
    uint32_t timeouts;              /* in a row */
    uint32_t later;                 /* number of segments that arrived while the first segment was missing */
    uint16_t turn;                  /* number of the newest scheduled retransmission; older ones are ignored */
    uint8_t from_epoch, to_epoch;   /* epochs of the sender's port and of the receiver */
};

/* ---- Timeouts ---- */

static void see_round_trip(struct connection *connection, sim_time seen) {
    sim_time off = connection->round_trip > seen ? connection->round_trip - seen : seen - connection->round_trip;
    connection->deviation += (off - connection->deviation) / 4;
    connection->round_trip += (seen - connection->round_trip) / 8;
    connection->is_measured = true;
}

static sim_time timeout_of(const struct connection *connection, const struct network_config *network) {
    sim_time least = network->tcp_rto_min > 0 ? network->tcp_rto_min : usual_least_timeout;
    sim_time timeout = time_add(connection->round_trip, time_add(2 * connection->deviation, 2 * connection->deviation));
    timeout = timeout > least ? timeout : least;
    if (!connection->is_measured && network->tcp_rto_initial > 0) {
        timeout = network->tcp_rto_initial;
    }
    for (uint32_t i = 0; i < connection->timeouts && timeout < most_timeout; i++) {
        timeout *= 2;
    }
    return timeout < most_timeout ? timeout : most_timeout;
}

/* The time until the sender closes a connection that stays stuck. */
static sim_time patience_left(const struct cluster *cluster, const struct link *link) {
    const struct connection *connection = link->connection;
    if (link->path->transport != TRANSPORT_RECONNECTING_TCP) {
        return SIM_NEVER;
    }
    const sim_time stuck = world_now(cluster->world) - connection->stuck_since;
    return stuck < patience_of_products ? patience_of_products - stuck : 0;
}

/* Schedules a retransmission, replacing any earlier one. */
static void plan(struct cluster *cluster, const struct link *link, enum resend why) {
    struct connection *connection = link->connection;
    sim_time in = why == AFTER_TIMEOUT ? timeout_of(connection, cluster->config->network) : connection->round_trip / 2;
    if (connection->timeouts == 0) {
        connection->stuck_since = world_now(cluster->world);
    } else if (in > patience_left(cluster, link)) {
        in = patience_left(cluster, link);
    }
    world_schedule(cluster->world, time_add(world_now(cluster->world), in),
                   (struct event){.kind = EVENT_RESEND,
                                  .flags = (uint8_t)why,
                                  .small = ++connection->turn,
                                  .node = (node_id)link->key,
                                  .word = link->key});
}

/* ---- Connections ---- */

/* The epoch increases when the machine loses power and when its process restarts, because the new process has none of
 * the old connections. Messages that a process sent before it crashed are still transmitted. */
static uint8_t receiver_epoch(const struct cluster *cluster, node_id endpoint) {
    uint32_t boots = endpoint < cluster->node_count ? cluster->nodes[endpoint].boots : 0;
    return (uint8_t)(cluster->ports[endpoint].epoch + boots);
}

static void end_connection(struct cluster *cluster, const struct link *link) {
    struct connection *connection = link->connection;
    for (struct segment *segment = connection->first, *next; segment != NULL; segment = next) {
        next = segment->next;
        cluster->traffic[segment->packet->system].messages_lost++;
        packet_release(cluster, segment->packet);
        segment->packet = NULL;
        cluster->net.adopted_count -= segment->is_adopted;
        if (segment->is_lost || segment->is_received) { /* a segment that is still in flight is freed when it arrives */
            arena_free(cluster->arena, segment, sizeof *segment);
        }
    }
    connection->first = connection->last = NULL;
    connection->timeouts = connection->later = 0;
    connection->is_measured = false;
    connection->turn++;
}

static bool is_alive(const struct cluster *cluster, const struct link *link) {
    return link->connection->from_epoch == cluster->ports[link->key >> 32].epoch &&
           link->connection->to_epoch == receiver_epoch(cluster, (node_id)link->key);
}

static struct connection *connect(struct cluster *cluster, struct link *link, const struct path_config *path) {
    struct connection *connection = link->connection;
    if (connection == NULL) {
        double usual = dist_mean(&path->latency);
        connection = link->connection = arena_alloc(cluster->arena, sizeof *connection);
        connection->round_trip = usual < 1e17 ? 2 * (sim_time)usual : (sim_time)2e17;
        connection->deviation = connection->round_trip / 2; /* RFC 6298, 2.2: as after the handshake */
        if (path->transport == TRANSPORT_RECONNECTING_TCP) {
            connection->deviation /= 8; /* its earlier messages needed no segments, but were round trips too */
        }
    } else if (!is_alive(cluster, link)) {
        end_connection(cluster, link);
    }
    connection->from_epoch = cluster->ports[link->key >> 32].epoch;
    connection->to_epoch = receiver_epoch(cluster, (node_id)link->key);
    return connection;
}

/* ---- Sending ---- */

/* Each attempt has its own random draws. The first attempt uses the same draws as a message sent without TCP. */
static void transmit(struct cluster *cluster, struct link *link, struct segment *segment) {
    struct connection *connection = link->connection;
    struct path_config merged;
    const struct path_config *path = path_of(cluster, link, segment->packet->type, &merged);
    uint64_t number = segment->number | (uint64_t)segment->attempts++ << 32;
    segment->sent = world_now(cluster->world);
    segment->is_lost = net_loses(cluster, link, path, segment->packet, number, &segment->arrives);
    if (!segment->is_lost) {
        if (path->transport == TRANSPORT_RECONNECTING_TCP && segment->arrives < link->last_delivery) {
            segment->arrives = link->last_delivery; /* of the plain messages before it */
        }
        world_schedule(cluster->world, segment->arrives,
                       (struct event){.kind = EVENT_SEGMENT,
                                      .small = (uint16_t)segment->packet->type,
                                      .node = (node_id)link->key,
                                      .word = link->key,
                                      .payload = segment});
    } else if (segment == connection->first) {
        connection->later = 0;
        plan(cluster, link, AFTER_TIMEOUT);
    }
}

void tcp_send(struct cluster *cluster, struct link *link, const struct path_config *path, struct packet *packet,
              uint32_t number) {
    struct connection *connection = connect(cluster, link, path);
    struct segment *segment = arena_alloc(cluster->arena, sizeof *segment);
    segment->packet = packet;
    segment->number = number;
    segment->cause = cluster_wait_begins(cluster, WAIT_SEGMENT);
    if (connection->first == NULL) {
        connection->first = segment;
    } else {
        connection->last->next = segment;
    }
    connection->last = segment;
    transmit(cluster, link, segment);
    if (connection->is_dialling && connection->first->is_lost) {
        end_connection(cluster, link);
    }
}

bool tcp_is_idle(const struct link *link) {
    return link->connection == NULL || (link->connection->first == NULL && !link->connection->is_dialling);
}

bool tcp_adopt(struct cluster *cluster, struct link *link, struct packet *packet, bool is_stopped) {
    if (link->path->transport != TRANSPORT_RECONNECTING_TCP) {
        return false;
    }
    struct connection *connection = connect(cluster, link, link->path);
    struct segment **place = &connection->first;
    while (*place != NULL && (*place)->is_adopted) {
        place = &(*place)->next;
    }
    const bool is_first = place == &connection->first;
    if (is_first && !is_stopped) {
        return false;
    }
    struct segment *segment = arena_alloc(cluster->arena, sizeof *segment);
    *segment = (struct segment){.next = *place,
                                .packet = packet,
                                .number = link->messages++,
                                .attempts = 1,
                                .is_lost = is_stopped,
                                .is_received = !is_stopped,
                                .is_adopted = true,
                                .cause = cluster_wait_begins(cluster, WAIT_SEGMENT)};
    *place = segment;
    cluster->net.adopted_count++;
    if (segment->next == NULL) {
        connection->last = segment;
    }
    if (is_first) {
        connection->later = 0;
        plan(cluster, link, AFTER_TIMEOUT);
    }
    return true;
}

void tcp_resend(struct cluster *cluster, const struct event *event) {
    struct link *link = net_link(cluster, (node_id)(event->word >> 32), (node_id)event->word);
    struct connection *connection = link->connection;
    if (event->small != connection->turn) {
        return;
    }
    bool is_timeout = event->flags == AFTER_TIMEOUT;
    if (!is_alive(cluster, link) || (is_timeout && connection->timeouts == MOST_TIMEOUTS)) {
        end_connection(cluster, link);
        return;
    }
    if (is_timeout && patience_left(cluster, link) == 0) {
        end_connection(cluster, link);
        connection->is_dialling = true;
        return;
    }
    connection->timeouts += is_timeout;
    sim_time now = world_now(cluster->world), until = is_timeout ? now : connection->known_until;
    for (struct segment *segment = connection->first; segment != NULL; segment = segment->next) {
        if (segment->is_lost && segment->sent <= until) {
            net_count_again(cluster, segment->packet, (node_id)event->word);
            transmit(cluster, link, segment);
        }
        if (is_timeout) { /* a timeout resends only one segment; the others follow when it has arrived */
            return;
        }
    }
}

/* ---- Receiving ---- */

static void hand_over(struct cluster *cluster, const struct link *link) {
    struct connection *connection = link->connection;
    while (connection->first != NULL && connection->first->is_received) {
        struct segment *segment = connection->first;
        connection->first = segment->next;
        connection->is_dialling = false;
        cluster->net.adopted_count -= segment->is_adopted;
        cluster_wait_ends(cluster, WAIT_SEGMENT, segment->cause);
        net_hand_over(cluster, (node_id)link->key, segment->packet);
        arena_free(cluster->arena, segment, sizeof *segment);
    }
    cluster_wait_ends(cluster, WAIT_NONE, 0);
}

/* The reset reaches the sender, and with it ends every request on the connection. */
static void refuse_waiting(struct node *node, const struct connection *connection) {
    for (const struct segment *segment = connection->first; segment != NULL; segment = segment->next) {
        process_refuse(node, segment->packet);
    }
}

void tcp_arrive(struct cluster *cluster, const struct event *event) {
    struct segment *segment = event->payload;
    if (segment->packet == NULL) {
        arena_free(cluster->arena, segment, sizeof *segment);
        return;
    }
    struct link *link = net_link(cluster, (node_id)(event->word >> 32), event->node);
    struct connection *connection = link->connection;
    bool is_first = segment == connection->first, is_again = segment->attempts > 1;
    sim_time sent = segment->sent;
    if (connection->to_epoch != receiver_epoch(cluster, event->node) ||
        (event->node < cluster->node_count && !cluster->nodes[event->node].is_up)) {
        if (event->node < cluster->node_count) {
            refuse_waiting(&cluster->nodes[event->node], connection);
        }
        /* Makes end_connection free the segment; it has arrived, so no later event would free it. */
        segment->is_lost = true;
        end_connection(cluster, link);
        return;
    }
    if (cluster->link_faults > 0 && faults_stop_message(cluster, segment->packet, event->node, false)) {
        segment->is_lost = true;
        if (is_first) {
            connection->later = 0;
            plan(cluster, link, AFTER_TIMEOUT);
        }
        return;
    }
    segment->is_received = true;
    if (!is_again) { /* RFC 6298, 3: after a retransmission it is unknown which copy was acknowledged */
        see_round_trip(connection, 2 * (segment->arrives - sent));
    }
    if (is_first) {
        hand_over(cluster, link);
        connection->timeouts = connection->later = 0;
        connection->turn++;
    }
    const struct segment *missing = connection->first;
    if (missing == NULL || !missing->is_lost) {
        return;
    }
    if (is_first && !(is_again && missing->sent <= sent)) {
        plan(cluster, link, AFTER_TIMEOUT);
    } else if (is_first || (missing->sent <= sent && ++connection->later == ENOUGH_LATER)) {
        connection->known_until = sent;
        plan(cluster, link, AFTER_ACKNOWLEDGEMENT);
    }
}
