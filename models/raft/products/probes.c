/* Probes that carry entries, with eager_probes (etcd 3.4, raft/raft.go). Other leaders probe with empty messages. */
#include "models/raft/products/internal.h"

#include <assert.h>

bool rf_probes_with_entries(const struct node *node, const struct raft *raft, const struct rf_peer *peer) {
    return peer->state == RF_PEER_PROBING && rf_params(node)->eager_probes && !rf_needs_snapshot(raft, peer) &&
           peer->next_index <= rf_last_to_send(node, raft);
}

/* etcd sends it however many copies are still on their way (maybeSendAppend and MsgHeartbeatResp in raft/raft.go). */
void rf_send_probe(struct node *node, struct raft *raft, uint32_t to) {
    const uint64_t most_bytes = 1 << 20; /* maxSizePerMsg */
    const uint64_t first = raft->peers[to].next_index;
    uint64_t count = 0;
    for (uint64_t bytes = 0; first + count <= rf_last_to_send(node, raft) && count < (uint64_t)rf_params(node)->batch;
         count++) {
        bytes += RF_ENTRY_BYTES + rf_entry_at(raft, first + count)->value_bytes;
        if (count > 0 && bytes > most_bytes) {
            break;
        }
    }
    assert(count > 0);
    rf_send_entries(node, raft, to, first - 1, count);
}

/* A follower whose process has ended gets no entries until it replies again (MsgUnreachable in etcd). */
void rf_on_closed(struct node *node, void *state, node_id from) {
    struct raft *raft = state;
    for (uint32_t i = 0; i < raft->peer_count && raft->role == RF_LEADER; i++) {
        struct rf_peer *peer = &raft->peers[i];
        if (node_peer(node, i) == from && peer->marks[RF_MARK_MATCH] >= raft->log.first &&
            !rf_needs_snapshot(raft, peer)) {
            rf_peer_become_probing(peer, peer->marks[RF_MARK_MATCH] + 1);
        }
    }
}
