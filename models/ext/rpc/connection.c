/* Connections: their handshakes, their end, and their timers.
 *
 * The first request has to wait for several round trips (RFC 9293, 5246, 8446 and 9000): one for TCP, then two for
 * TLS 1.2 or one for TLS 1.3; with QUIC, one in total. A lost message of a handshake is sent again after a second,
 * and that time doubles each time (RFC 6298). Not modelled: resumed sessions, and data in the first message. */
#include "models/ext/rpc/rpc.h"

#include <assert.h>

enum { MOST_TRIES = 5, MOST_TIMEOUTS = 6 };
enum { HELLO_BYTES = 300, CERTIFICATE_BYTES = 3000, DATAGRAM_BYTES = 1200 /* RFC 9000, 8.1: minimum size */ };

struct greeting {
    uint64_t connection;
    uint32_t step; /* round trip of the handshake, from 0 */
};

struct rpc_connection *rpc_connection(const struct rpc *rpc, uint64_t id) {
    const struct rpc_entry *entry = node_table_find(&rpc->connections, id);
    return entry != NULL ? entry->connection : NULL;
}

bool rpc_is_open(const struct rpc_connection *connection) {
    return connection->step == connection->steps;
}

bool rpc_is_old(const struct node *node, const struct rpc_connection *connection) {
    sim_time age = rpc_params(node)->age;
    return age > 0 && node_monotonic(node) - connection->opened >= age;
}

/* ---- Timers ---- */

static void arm(struct node *node, struct rpc *rpc, sim_time at) {
    sim_time now = node_monotonic(node);
    if (at != SIM_NEVER && (!node_is_armed(node, RPC_TIMER_CONNECTIONS) || at < rpc->wakes)) {
        rpc->wakes = at;
        node_arm(node, RPC_TIMER_CONNECTIONS, at > now ? at - now : 0);
    }
}

void rpc_wake(struct node *node, struct rpc *rpc, struct rpc_connection *connection, sim_time at) {
    connection->deadline = at;
    arm(node, rpc, at);
}

/* How long a connection may stay silent. A server waits longer than its devices, so that they do not call it on a
 * closed connection. */
static sim_time rest_of(const struct node *node, const struct rpc *rpc, const struct rpc_connection *connection) {
    const struct rpc_params *params = rpc_params(node);
    return rpc->is_server                 ? 2 * (params->keep + params->patience)
           : connection->calls > 0        ? params->patience
           : rpc_is_old(node, connection) ? 0
                                          : params->keep;
}

static bool is_busy(const struct rpc_connection *connection) {
    return connection->out.next > connection->out.acknowledged;
}

void rpc_rest(struct node *node, struct rpc *rpc, struct rpc_connection *connection) {
    if (rpc_is_open(connection) && !is_busy(connection)) {
        rpc_wake(node, rpc, connection, connection->used + rest_of(node, rpc, connection));
    }
}

/* ---- Beginning ---- */

static struct rpc_connection *add(struct node *node, struct rpc *rpc, uint64_t id, node_id peer) {
    struct rpc_entry *entry = node_table_add(node, &rpc->connections, id, sizeof *entry);
    struct rpc_connection *connection = entry->connection = node_alloc(node, sizeof *connection);
    connection->id = id;
    connection->peer = peer;
    connection->deadline = SIM_NEVER;
    connection->used = connection->opened = node_monotonic(node);
    rpc_sender_init(&connection->out);
    rpc_receiver_clear(node, &connection->in);
    return connection;
}

static uint32_t round_trips(const struct rpc_params *params) {
    return params->protocol == RPC_HTTP3 ? 1 : params->tls == RPC_TLS12 ? 3 : params->tls == RPC_TLS13 ? 2 : 1;
}

/* TCP begins with an empty segment. The server's certificates come with its first reply to TLS. */
static uint32_t greeting_bytes(const struct rpc_params *params, uint32_t step, bool is_server) {
    if (params->protocol == RPC_HTTP3) {
        return is_server ? CERTIFICATE_BYTES : DATAGRAM_BYTES;
    }
    return RPC_HEADER_BYTES + (step == 0 ? 0 : is_server && step == 1 ? CERTIFICATE_BYTES : HELLO_BYTES);
}

static void greet(struct node *node, node_id to, struct greeting greeting, bool is_server) {
    node_send(node, to,
              (struct outgoing){.type = is_server ? RPC_WELCOME : RPC_HELLO,
                                .encoded_bytes = greeting_bytes(rpc_params(node), greeting.step, is_server),
                                .body = &greeting,
                                .body_bytes = sizeof greeting});
}

/* Picks one of the servers behind the address, as a balancer would. */
static node_id choose_server(struct node *node) {
    int64_t servers = rpc_params(node)->servers;
    return node_peer(node, node_count(node) - 1 - (size_t)node_draw(node, 0, 0, servers - 1));
}

static void take_step(struct node *node, struct rpc *rpc, struct rpc_connection *connection) {
    if (connection->step == 0 && connection->tries > 0) {
        connection->peer = choose_server(node);
    }
    greet(node, connection->peer, (struct greeting){connection->id, connection->step}, false);
    rpc_wake(node, rpc, connection, node_monotonic(node) + (SIM_SECOND << connection->tries));
}

struct rpc_connection *rpc_connect(struct node *node, struct rpc *rpc) {
    assert(!rpc->is_server);
    const struct rpc_params *params = rpc_params(node);
    const node_id server = choose_server(node);
    struct rpc_connection *connection = add(node, rpc, (uint64_t)node_draw(node, 1, 1, INT64_MAX), server);
    connection->steps = round_trips(params);
    connection->rounds = connection->steps;
    node_probe(node, PROBE_MEASURE, RPC_METRIC_OPENED, 1, 0);
    take_step(node, rpc, connection);
    return connection;
}

void rpc_on_handshake(struct node *node, struct rpc *rpc, const struct message *message) {
    const struct greeting *greeting = message->body;
    struct rpc_connection *connection = rpc_connection(rpc, greeting->connection);
    if (message->type == RPC_HELLO) {
        if (connection == NULL) {
            rpc_rest(node, rpc, add(node, rpc, greeting->connection, message->from));
        }
        greet(node, message->from, *greeting, true);
    } else if (connection != NULL && greeting->step == connection->step) {
        assert(!rpc_is_open(connection)); /* a late reply does not prolong the handshake */
        connection->step++;
        connection->tries = 0;
        if (rpc_is_open(connection)) {
            connection->used = node_monotonic(node);
            rpc_rest(node, rpc, connection);
            rpc_pump(node, rpc, connection);
        } else {
            take_step(node, rpc, connection);
        }
    }
}

/* ---- End ---- */

static void drop(struct node *node, struct rpc *rpc, struct rpc_connection *connection) {
    node_table_remove(node, &rpc->connections, node_table_find(&rpc->connections, connection->id));
    if (!rpc->is_server) {
        rpc_on_lost_connection(node, rpc, connection);
    }
    rpc_sender_clear(node, &connection->out);
    rpc_receiver_clear(node, &connection->in);
    node_free(node, connection);
}

void rpc_refuse(struct node *node, node_id to, uint64_t connection) {
    node_send(node, to,
              (struct outgoing){.type = RPC_CLOSE,
                                .encoded_bytes = RPC_HEADER_BYTES,
                                .body = &connection,
                                .body_bytes = sizeof connection});
}

void rpc_on_close(struct node *node, struct rpc *rpc, const struct message *message) {
    uint64_t id = *(const uint64_t *)message->body;
    struct rpc_connection *connection = rpc_connection(rpc, id);
    if (connection != NULL) {
        drop(node, rpc, connection);
    }
}

/* ---- The timer ---- */

static void attend(struct node *node, struct rpc *rpc, struct rpc_connection *connection) {
    bool is_silent = connection->used + rest_of(node, rpc, connection) <= node_monotonic(node);
    connection->deadline = SIM_NEVER;
    if (!rpc_is_open(connection) && connection->tries < MOST_TRIES) {
        connection->tries++;
        take_step(node, rpc, connection);
    } else if (rpc_is_open(connection) && is_busy(connection) && connection->out.timeouts < MOST_TIMEOUTS) {
        rpc_on_silence(node, rpc, connection);
    } else if (rpc_is_open(connection) && !is_busy(connection) && !is_silent) {
        rpc_rest(node, rpc, connection);
    } else { /* no request waits for the connection, or it was idle for too long */
        rpc_refuse(node, connection->peer, connection->id);
        drop(node, rpc, connection);
    }
}

void rpc_on_timer(struct node *node, struct rpc *rpc) {
    sim_time now = node_monotonic(node), next = SIM_NEVER;
    for (uint32_t i = rpc->connections.count;
         i-- > 0;) { /* backwards, because the last connection takes the place of one that ends */
        struct rpc_connection *connection = ((struct rpc_entry *)rpc->connections.entries)[i].connection;
        if (connection->deadline <= now) {
            attend(node, rpc, connection);
        }
    }
    for (uint32_t i = 0; i < rpc->connections.count; i++) {
        sim_time deadline = ((struct rpc_entry *)rpc->connections.entries)[i].connection->deadline;
        next = deadline < next ? deadline : next;
    }
    arm(node, rpc, next);
}
