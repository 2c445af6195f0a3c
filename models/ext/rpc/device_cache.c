/* A device's cache of replies: resources by their address, which the server can validate (RFC 9110, 13.1.2:
 * If-None-Match), and the values of keys that a page shows while they change, by polling or streaming.
 *
 * Not modelled: replies that stay fresh for a while without asking the server. */
#include "models/ext/rpc/rpc.h"

/* ---- Replies by address ---- */

static bool has_address(const struct node *node, const struct rpc_content *content) {
    return rpc_params(node)->validates && rpc_params(node)->style == RPC_REST && content->endpoint <= RPC_FRIENDS;
}

static uint64_t address_of(const struct rpc_content *content) {
    return content->key << 2 | content->endpoint;
}

void rpc_keep_ask(const struct node *node, const struct rpc *rpc, struct rpc_content *content) {
    if (has_address(node, content)) {
        const struct rpc_kept *kept = node_table_find(&rpc->kept, address_of(content));
        content->known = kept != NULL ? kept->answer : 0;
    }
}

void rpc_keep_answer(struct node *node, struct rpc *rpc, const struct rpc_call *call,
                     const struct rpc_content *answer) {
    if (has_address(node, &call->content) && answer->status == REPLY_OK) {
        struct rpc_kept *kept = node_table_add(node, &rpc->kept, address_of(&call->content), sizeof *kept);
        kept->answer = answer->value;
    }
}

/* ---- Values that change ---- */

bool rpc_watch_find(const struct node *node, const struct rpc *rpc, const struct request *request, int64_t *value) {
    const struct rpc_watched *watched = node_table_find(&rpc->watched, request->key);
    if (rpc_params(node)->updates == RPC_ASKED || request->kind != OP_READ || watched == NULL) {
        return false;
    }
    *value = watched->value;
    return true;
}

static void poll_or_watch(struct node *node, struct rpc *rpc, uint64_t key) {
    bool is_streamed = rpc_params(node)->updates == RPC_STREAMED;
    rpc_call(node, rpc, 0, 0,
             (struct rpc_content){.endpoint = is_streamed ? RPC_WATCH : RPC_PASS, .kind = OP_READ, .key = key});
}

void rpc_watch_begin(struct node *node, struct rpc *rpc, uint64_t key, int64_t value) {
    const struct rpc_params *params = rpc_params(node);
    if (params->updates == RPC_ASKED || node_table_find(&rpc->watched, key) != NULL) {
        return;
    }
    struct rpc_watched *watched = node_table_add(node, &rpc->watched, key, sizeof *watched);
    watched->value = value;
    if (params->updates == RPC_STREAMED) {
        poll_or_watch(node, rpc, key);
    } else if (!node_is_armed(node, RPC_TIMER_POLL)) {
        node_arm_periodic(node, RPC_TIMER_POLL, params->poll);
    }
}

void rpc_watch_poll(struct node *node, struct rpc *rpc) {
    for (uint32_t i = 0; i < rpc->watched.count; i++) {
        poll_or_watch(node, rpc, ((const struct rpc_watched *)rpc->watched.entries)[i].key);
    }
    node_arm(node, RPC_TIMER_POLL, rpc_params(node)->poll);
}

void rpc_watch_answer(struct node *node, struct rpc *rpc, const struct rpc_call *call,
                      const struct rpc_content *answer) {
    struct rpc_watched *watched = node_table_find(&rpc->watched, call->content.key);
    bool is_streamed = call->content.endpoint == RPC_WATCH;
    uint32_t bytes = answer->bytes + (is_streamed ? 0 : call->content.bytes);
    node_probe(node, PROBE_MEASURE, RPC_METRIC_UPDATES, bytes, 0);
    if (answer->status == REPLY_OK && watched != NULL) {
        watched->value = answer->value;
    }
    if (is_streamed && answer->is_last && rpc_params(node)->bug != RPC_BUG_P02) { /* the connection closed */
        poll_or_watch(node, rpc, call->content.key);
    }
}
