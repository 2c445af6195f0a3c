/* Chooses the node to call, and learns from the replies. */
#ifndef SIM_CALLER_ROUTE_H
#define SIM_CALLER_ROUTE_H

#include "sim/base/draw.h"
#include "sim/caller/policy.h"
#include "sim/machine/cluster.h"

struct route {
    enum route_kind kind;
    node_id first; /* the nodes of the target: first .. first + count - 1 */
    uint32_t count;
    node_id preferred; /* the presumed leader, the nearest node, or the caller's sticky node */
    node_id library;   /* the node in the caller's region that runs its client library; NODE_NONE: there is none */
    bool is_pinned;    /* no node can stand in for the one that a key is routed to */
    uint32_t turn;     /* round-robin position */
    node_id silent;    /* the presumed leader, or the nearest node, that last gave no reply */
    uint32_t skipped;  /* nodes after it that were passed over then */
    uint32_t circles;  /* attempts since the last success that followed hints in vain */
    node_id endpoint;  /* of the caller */
    const struct cluster *distances; /* NULL: the next node is the one with the next number */
    uint64_t silent_nodes; /* with `distances`: a bit for each presumed leader that was silent since the last success */
    uint64_t gone_nodes; /* a bit for each of the first 64 that was silent, and has served nothing since another did */
    /* For the route "key", by node: the node believed to serve that node's keys; NULL: each node serves its own. */
    node_id *servers;
    sim_time fastest; /* shortest round trip of a successful request so far; 0: none yet */
    struct last_success {
        sim_time change, any;
    } * successes; /* successes by node, recorded while several calls are open; NULL: none so far */
};

/* Whether replies tell such a route where to go. It then leaves a silent node by itself. */
static inline bool route_learns(enum route_kind kind) {
    return kind == ROUTE_LEADER || kind == ROUTE_KEY;
}

/* A route from `endpoint` to a system. `index` is the caller's number. Initially the route prefers the node with that
 * number, modulo the number of nodes. */
void route_init(struct route *route, const struct cluster *cluster, const struct call_policy *policy, uint32_t system,
                node_id endpoint, uint32_t index);

/* Before a new operation. A caller uses another node's library only while its own is down. */
void route_return_to_library(struct route *route, const struct cluster *cluster);
/* The first node to call for a new operation on this key. A random one comes from draw_at(chance, number). */
node_id route_first(struct route *route, uint64_t key, uint64_t chance, uint64_t number);
/* The node that is nearest to another one. Callers take turns among equally near nodes. */
node_id route_nearest_to(const struct route *route, const struct cluster *cluster, node_id other);
/* `tried` belongs to the call, and begins as 0. With `by_distance`, these set a bit in it for each node that was asked.
 */
node_id route_again(const struct route *route, node_id asked, uint64_t *tried); /* for a retry after `asked` */
/* After a redirect. Without a hint, `skips_gone` passes over the nodes that an earlier failover has left behind. */
node_id route_redirect(struct route *route, node_id asked, node_id hint, bool skips_gone, uint64_t *tried);
/* After a timeout: whether `asked` is the nearest node, and has replied since it was last forgiven one. */
bool route_forgives_nearest(struct route *route, node_id asked);
/* `key`: the operation's key. The arena holds what a route by "key" learns. */
void route_served(struct route *route, struct arena *arena, uint64_t key, node_id by);
void route_unanswered(struct route *route, struct arena *arena, uint64_t key, node_id asked, uint64_t tried);
/* Records that a node has served a call. `changes`: the call was a write or another change, which needs a leader with
 * followers. */
void route_note_success(struct route *route, struct arena *arena, node_id by, bool changes, sim_time now);
/* Whether the node has served a call since the given time. If `changes` is set, only calls that change data count. */
bool route_has_succeeded(const struct route *route, node_id node, bool changes, sim_time since);

#endif
