/* Replication between leaders. A leader sends each change immediately, as the key's whole state, and repeats it until
 * it is acknowledged. So neither crashes nor lost messages lose a change permanently, and changes may arrive in any
 * order.
 *
 * A change is sent only once it is on this leader's disk. Otherwise a crash could undo a change that others know, and
 * its number would be used twice. */
#include "models/ext/multileader/multileader.h"

#include <assert.h>
#include <string.h>

bool multileader_is_neighbour(const struct node *node, size_t index) {
    size_t self = node_index(node);
    switch ((enum multileader_topology)multileader_params(node)->topology) {
    case MULTILEADER_RING:
        return index != self && index == (self + 1) % node_count(node);
    case MULTILEADER_STAR: /* the first node is its centre */
        return index != self && (self == 0 || index == 0);
    case MULTILEADER_ALL:
        break;
    }
    return index != self;
}

static void send_update(struct node *node, struct multileader_key *key, size_t to) {
    assert(key->links[to].owed <= key->version); /* otherwise no acknowledgement would end the retries */
    enum multileader_conflicts conflicts = multileader_kind(node, key->is_list);
    struct multileader_update update = multileader_update_of(key);
    uint32_t encoded = MULTILEADER_HEADER_BYTES + 2 * MULTILEADER_NUMBER_BYTES +
                       multileader_value_encoded(conflicts, &key->value, node_count(node));
    key->links[to].sent_at = node_monotonic(node);
    node_send_after(node, key->ticket, node_peer(node, to),
                    (struct outgoing){.type = MULTILEADER_UPDATE,
                                      .encoded_bytes = encoded,
                                      .body = &update,
                                      .body_bytes = offsetof(struct multileader_update, value) +
                                                    multileader_value_bytes(conflicts)});
}

/* If all leaders send to each other, each sends only its own changes. In a ring or a star, leaders also forward other
 * leaders' changes, as long as these have an effect. With S03 every change has an effect, so forwarding stops before
 * the change returns to its origin. */
void multileader_spread(struct node *node, struct multileader_key *key, size_t from) {
    /* The change waits for its own write. Without a ticket, it was read from the disk. */
    assert(key->ticket == 0 || key->ticket == node_disk_last(node));
    size_t self = node_index(node);
    bool is_passed_on = multileader_params(node)->topology != MULTILEADER_ALL;
    for (size_t i = 0; i < node_count(node); i++) {
        bool is_home = multileader_has_bug(node, MULTILEADER_BUG_S03) && i == key->origin;
        if (multileader_is_neighbour(node, i) && (from == self || (is_passed_on && i != from && !is_home))) {
            key->links[i].owed = key->version;
            send_update(node, key, i);
        }
    }
}

static void acknowledge(struct node *node, const struct multileader_key *key, node_id to, uint64_t version) {
    struct multileader_ack ack = {.key = key->key, .version = version};
    node_send_after(node, key->ticket, to,
                    (struct outgoing){.type = MULTILEADER_ACK,
                                      .encoded_bytes = MULTILEADER_HEADER_BYTES + 2 * MULTILEADER_NUMBER_BYTES,
                                      .body = &ack,
                                      .body_bytes = sizeof ack});
}

void multileader_on_update(struct node *node, struct multileader_node *ml, const struct message *message) {
    const struct multileader_update *update = message->body;
    struct multileader_key *key = multileader_key_of(node, ml, update->key);
    key->is_list = update->is_list != 0;
    const enum multileader_conflicts conflicts = multileader_kind(node, key->is_list);
    union multileader_value from = {.counter = {{0}, {0}}};
    memcpy(&from, &update->value, multileader_value_bytes(conflicts));
    if (multileader_value_merge(node, conflicts, &key->value, &from)) {
        key->version++;
        key->origin = update->origin;
        bool has_stamp = conflicts == MULTILEADER_LAST_WRITE || conflicts == MULTILEADER_REGISTER;
        if (has_stamp && key->value.one.stamp > ml->latest) {
            ml->latest = key->value.one.stamp;
        }
        multileader_store_key(node, key);
        multileader_spread(node, key, node_peer_index(node, message->from));
        assert(key->ticket != 0); /* the acknowledgement promises that the merged value is on disk */
    }
    /* A hybrid clock is not behind any timestamp that its node has seen. */
    assert(conflicts != MULTILEADER_REGISTER || ml->latest >= key->value.one.stamp);
    acknowledge(node, key, message->from, update->version);
}

/* A neighbour that has not answered the last retry gets only one change. Returns whether there was any to send. */
static bool send_again(struct node *node, struct multileader_node *ml, size_t to) {
    const sim_time now = node_monotonic(node), retry = multileader_params(node)->retry;
    bool has_sent = false;
    for (uint32_t k = 0; k < ml->keys.count && !(has_sent && ml->is_silent[to]); k++) {
        struct multileader_key *key = multileader_key_at(ml, k);
        const struct multileader_link *link = &key->links[to];
        if (link->acked < link->owed && now - link->sent_at >= retry) {
            send_update(node, key, to);
            has_sent = true;
        }
    }
    return has_sent;
}

void multileader_on_ack(struct node *node, struct multileader_node *ml, const struct message *message) {
    const struct multileader_ack *ack = message->body;
    const size_t from = node_peer_index(node, message->from);
    struct multileader_link *link = &multileader_key_of(node, ml, ack->key)->links[from];
    link->acked = ack->version > link->acked ? ack->version : link->acked;
    if (ml->is_silent[from]) {
        ml->is_silent[from] = false;
        send_again(node, ml, from);
    }
}

void multileader_retry(struct node *node, struct multileader_node *ml) {
    for (size_t i = 0; i < node_count(node); i++) {
        ml->is_silent[i] |= multileader_is_neighbour(node, i) && send_again(node, ml, i);
    }
    node_arm(node, MULTILEADER_TIMER_RETRY, multileader_params(node)->retry);
}
