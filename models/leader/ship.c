/* Log shipping, the leader's side: what to send to each follower, and what to send again.
 *
 * The leader sends entries at once, without waiting for earlier acknowledgements. A long message spends time in
 * ports and links, so a late reply does not mean that it is lost: if the leader sent it again, copies would fill the
 * link and delay each other. The leader measures how long messages with entries take, as TCP does (RFC 6298). If a
 * follower still replies to other messages but has received no new entries for twice that time, the leader sends one
 * message again; the next time it waits four times as long. The reply shows what else is lost, since messages
 * stay in order in a port. */
#include "models/leader/leader.h"

#include "models/consensus/pace.h"
#include "models/consensus/round_trip.h"

#include <assert.h>

/* An asynchronous leader ships only what is on its own disk, so that followers may apply it on arrival (PostgreSQL's
 * XLogSendPhysical reads up to the flushed position). So does one with the replay `flushed`. Other leaders ship
 * entries while they are still writing them to disk. */
static uint64_t ships_up_to(const struct node *node, const struct leader_node *ld) {
    const struct leader_params *params = leader_params(node);
    const bool syncs_first = params->replication == LEADER_ASYNC || params->replay == LEADER_REPLAY_FLUSHED;
    return syncs_first ? ld->log.durable : ld->log.count;
}

/* Bounded staleness: this message tells the follower everything that was committed when the follower sent its newest
 * reply. That holds only if this leader knows of all those commits. */
static sim_time echo_for(const struct node *node, const struct leader_node *ld, const struct leader_peer *peer) {
    bool knows_all = ld->commit_index >= ld->epoch_start && node_monotonic(node) < leader_is_alone_until(node, ld);
    return knows_all ? peer->asked_at : -1;
}

static void send_to(struct node *node, struct leader_node *ld, uint32_t to, uint64_t prev, uint64_t count,
                    bool wants_reply) {
    assert(ld->role == LEADER_LEADER);
    assert(count <= (uint64_t)leader_params(node)->batch);
    struct leader_peer *peer = &ld->peers[to];
    struct leader_ship *ship = ld->outbox;
    *ship = (struct leader_ship){.epoch = ld->epoch,
                                 .prev_index = prev,
                                 .prev_epoch = leader_epoch_at(ld, prev),
                                 .commit_index = ld->commit_index,
                                 .sent_at = wants_reply ? node_monotonic(node) : -1,
                                 .echo = echo_for(node, ld, peer),
                                 .count = count};
    uint32_t encoded = LEADER_HEADER_BYTES + 5 * LEADER_NUMBER_BYTES;
    for (uint64_t i = 0; i < count; i++) {
        ship->entries[i] = *leader_entry_at(ld, prev + 1 + i);
        encoded += LEADER_ENTRY_BYTES + ship->entries[i].value_bytes;
        encoded += ship->entries[i].has_lifetime ? LEADER_NUMBER_BYTES : 0;
    }
    peer->told_commit = ld->commit_index;
    node_send_after(node, ld->epoch_ticket, node_peer(node, to),
                    (struct outgoing){.type = LEADER_SHIP,
                                      .encoded_bytes = encoded,
                                      .body = ship,
                                      .body_bytes = sizeof *ship + count * sizeof ship->entries[0]});
}

/* How many of the entries after `prev`, up to `end`, fit into a message; at least one. */
static uint64_t batch_after(const struct node *node, const struct leader_node *ld, uint32_t to, uint64_t prev,
                            uint64_t end) {
    const struct leader_params *params = leader_params(node);
    const uint64_t most_bytes = end > prev + 1 ? pace_message_bytes(node, node_peer(node, to), params->heartbeat) : 0;
    uint64_t count = 1;
    for (uint64_t bytes = 0; prev + count < end && count < (uint64_t)params->batch; count++) {
        bytes += LEADER_ENTRY_BYTES + leader_entry_at(ld, prev + count)->value_bytes;
        if (bytes >= most_bytes) {
            break;
        }
    }
    return count;
}

/* Sends the next entries, at most one batch; false if there are none to send, or if the port is full. */
static bool ship_batch(struct node *node, struct leader_node *ld, uint32_t to) {
    struct leader_peer *peer = &ld->peers[to];
    uint64_t end = ships_up_to(node, ld);
    if (peer->is_probing || peer->next_index > end || leader_is_arbiter(node, to) ||
        !pace_allows(node, node_peer(node, to), leader_params(node)->heartbeat, LEADER_TIMER_SEND)) {
        return false;
    }
    uint64_t prev = peer->next_index - 1, count = batch_after(node, ld, to, prev, end);
    /* Followers of an asynchronous leader apply entries on arrival, so it must not lose them itself. */
    assert(prev + count <= ld->log.durable || leader_params(node)->replication != LEADER_ASYNC);
    if (peer->received >= prev) { /* nothing else is in flight */
        peer->quiet_since = node_monotonic(node);
    }
    peer->next_index += count;
    send_to(node, ld, to, prev, count, true);
    return true;
}

/* A follower that lags gets further batches, as many as it can keep if they arrive out of order. */
static void fill_window(struct node *node, struct leader_node *ld, uint32_t to) {
    const struct leader_peer *peer = &ld->peers[to];
    const uint64_t window = LEADER_MOST_EARLY * (uint64_t)leader_params(node)->batch;
    for (bool goes_on = true; goes_on && peer->next_index <= peer->received + window;) {
        goes_on = ship_batch(node, ld, to);
    }
    if (peer->next_index > peer->received + window && peer->next_index <= ld->log.count) {
        node_hit_limit(node, "batch", "replication", leader_params(node)->batch, 0, node_peer(node, to));
    }
}

static bool ship_to(struct node *node, struct leader_node *ld, uint32_t to) {
    if (!ship_batch(node, ld, to)) {
        return false;
    }
    fill_window(node, ld, to);
    return true;
}

/* A busy leader sends one batch after the inputs that already wait, or as soon as a batch is full. */
static bool waits_for_inputs(struct node *node, struct leader_node *ld) {
    if (ld->peer_count > 1 && ld->log.count < ld->batched_from + (uint64_t)leader_params(node)->batch &&
        node_defer(node)) {
        return true;
    }
    ld->batched_from = ld->log.count;
    return false;
}

void leader_ship(struct node *node, struct leader_node *ld, bool is_heartbeat) {
    if (!is_heartbeat && waits_for_inputs(node, ld)) {
        return;
    }
    for (uint32_t i = 0; i < ld->peer_count; i++) {
        if (i != ld->self && !ship_to(node, ld, i) && is_heartbeat) {
            send_to(node, ld, i, ld->peers[i].base_index, 0, true);
        }
    }
}

/* Followers apply only committed entries; without this message they would wait for the next heartbeat. */
void leader_tell_commit(struct node *node, struct leader_node *ld) {
    if (waits_for_inputs(node, ld)) {
        return;
    }
    for (uint32_t i = 0; i < ld->peer_count; i++) {
        const struct leader_peer *peer = &ld->peers[i];
        if (i == ld->self || leader_is_arbiter(node, i)) {
            continue;
        }
        if (!ship_to(node, ld, i) && peer->told_commit < ld->commit_index && !peer->is_probing) {
            send_to(node, ld, i, peer->base_index, 0, false);
        }
    }
}

static void report_lost_lease(const struct node *node) {
    const struct leader_params *params = leader_params(node);
    const bool is_early =
        params->fencing && params->fence_after > 0 && params->fence_after < params->failover_timeout[0];
    const bool holds_key = params->failover == LEADER_LEASE;
    const sim_time waiting = holds_key ? params->renew_every : 0; /* before a renewal begins */
    node_hit_limit(node, is_early ? "fence_after" : "failover_timeout",
                   holds_key ? "a renewal of the lease" : "a reply of the majority",
                   is_early ? params->fence_after - waiting : params->failover_timeout[0], 0,
                   holds_key ? node_self(node) : NODE_NONE);
}

/* A fenced leader steps down if it cannot reach a majority, or the store of its lease: others may have promoted a
 * successor by now. With steps_down, so does an unfenced one, but it serves until then. */
void leader_heartbeat(struct node *node, struct leader_node *ld) {
    const struct leader_params *params = leader_params(node);
    sim_time now = node_monotonic(node);
    bool holds_key = params->failover == LEADER_LEASE;
    bool watches_majority = params->fencing || (params->steps_down && params->failover == LEADER_QUORUM);
    if (watches_majority && now >= leader_is_alone_until(node, ld) &&
        now - ld->led_since >= (holds_key ? params->heartbeat : params->failover_timeout[0])) {
        if (holds_key) {
            node_probe(node, PROBE_MEASURE, LEADER_METRIC_LEASE_LOST, 1, 0);
        }
        report_lost_lease(node);
        leader_become_follower(node, ld, ld->epoch, NODE_NONE);
        return;
    }
    leader_ship(node, ld, true);
    node_arm_periodic(node, LEADER_TIMER_HEARTBEAT, params->heartbeat);
}

/* ---- Replies ---- */

/* The timeout doubles with each attempt, up to a limit. Without the limit, a follower would keep lagging after a long
 * period of message loss, for as long as that period lasted. */
static sim_time retransmit_timeout(const struct leader_params *params, const struct leader_peer *peer) {
    sim_time usual = peer->round_trip > 0 ? peer->round_trip : params->heartbeat;
    sim_time timeout = round_trip_timeout(peer->round_trip, peer->tries, params->heartbeat);
    sim_time limit = 8 * usual > 3 * params->failover_timeout[1] ? 8 * usual : 3 * params->failover_timeout[1];
    return timeout < limit ? timeout : limit;
}

/* Called when the follower has not received everything that was sent to it. */
static void ship_again(struct node *node, struct leader_node *ld, uint32_t to, const struct leader_ship_reply *reply) {
    struct leader_peer *peer = &ld->peers[to];
    sim_time now = node_monotonic(node);
    if (reply->count > 0 && reply->sent_at == peer->resent_at && peer->received < peer->sent_before) {
        peer->next_index = peer->received + 1; /* anything sent before this message would have arrived before it */
        return;
    }
    if (now - peer->quiet_since <= retransmit_timeout(leader_params(node), peer)) {
        return;
    }
    peer->tries++;
    peer->resent_at = peer->quiet_since = now;
    peer->sent_before = peer->next_index - 1;
    send_to(node, ld, to, peer->received, batch_after(node, ld, to, peer->received, peer->sent_before), true);
}

/* `is_latest`: this reply was sent after all others that have arrived from this peer. */
static void on_match(struct node *node, struct leader_node *ld, uint32_t from, const struct leader_ship_reply *reply,
                     bool is_news, bool is_latest) {
    struct leader_peer *peer = &ld->peers[from];
    peer->match_index = reply->match_index > peer->match_index ? reply->match_index : peer->match_index;
    peer->base_index = peer->match_index > peer->base_index ? peer->match_index : peer->base_index;
    if (is_latest && peer->is_probing) {
        peer->is_probing = false;
        peer->reshipped_at = node_monotonic(node);
        peer->base_index = reply->received;
        peer->next_index = reply->received + 1;
    }
    if (is_latest && reply->received < peer->received) { /* the follower has restarted and lost what it had in memory */
        peer->next_index = reply->received + 1;
    }
    const bool has_moved = is_latest && reply->received != peer->received;
    if (has_moved) {
        peer->received = reply->received;
        peer->quiet_since = node_monotonic(node);
        peer->tries = 0;
    }
    peer->next_index = peer->next_index > peer->received ? peer->next_index : peer->received + 1;
    if (is_news && peer->received + 1 < peer->next_index) {
        ship_again(node, ld, from, reply);
    }
    const bool waits_for_batch = peer->next_index > ld->batched_from && node_defer(node);
    if (is_news && !waits_for_batch) {
        ship_to(node, ld, from); /* if the follower lags by more than a batch */
    } else if (has_moved && !waits_for_batch) {
        fill_window(node, ld, from);
    }
    leader_advance_commit(node, ld);
}

/* Goes back to an index at which the logs may match, and probes there. The follower's hint is ignored if it is below an
 * index that is known to match. A follower that reports less gets the missing entries with the next message; if it has
 * lost its disk, no message helps. */
static void on_mismatch(struct node *node, struct leader_node *ld, uint32_t from,
                        const struct leader_ship_reply *reply) {
    struct leader_peer *peer = &ld->peers[from];
    bool is_guess = reply->match_index < peer->match_index;
    uint64_t base = is_guess ? peer->match_index : reply->match_index;
    if (base + 1 >= peer->next_index || reply->sent_at < peer->reshipped_at) {
        return; /* the reply is to a message that was sent before the leader went back */
    }
    peer->base_index = peer->received = base;
    peer->next_index = base + 1;
    peer->is_probing = true;
    peer->reshipped_at = node_monotonic(node);
    if (!is_guess) {
        send_to(node, ld, from, base, 0, true);
    }
}

/* The leader reacts only to the first reply to each message: otherwise a network that duplicates messages would
 * multiply them while a follower lags. Heartbeats overtake long messages, so the two kinds are tracked separately. */
static bool is_first_answer(struct leader_peer *peer, const struct leader_ship_reply *reply) {
    sim_time *newest = reply->count > 0 ? &peer->answered_at : &peer->heard_at;
    bool is_first = reply->sent_at > *newest;
    *newest = is_first ? reply->sent_at : *newest;
    return is_first;
}

void leader_on_ship_reply(struct node *node, struct leader_node *ld, const struct message *message) {
    const struct leader_ship_reply *reply = message->body;
    if (reply->epoch > ld->epoch) {
        leader_become_follower(node, ld, reply->epoch, NODE_NONE);
        return;
    }
    /* A node that refuses a message of an earlier epoch names the present one, but has not heard its leader. */
    const bool is_of_earlier_epoch =
        reply->epoch < ld->epoch || (reply->sent_at >= 0 && reply->sent_at < ld->led_since);
    if (ld->role != LEADER_LEADER || is_of_earlier_epoch) {
        return;
    }
    uint32_t from = (uint32_t)node_peer_index(node, message->from);
    struct leader_peer *peer = &ld->peers[from];
    bool is_news = is_first_answer(peer, reply), is_latest = reply->asked_at >= peer->asked_at;
    peer->acked_sent_at = reply->sent_at > peer->acked_sent_at ? reply->sent_at : peer->acked_sent_at;
    peer->asked_at = is_latest ? reply->asked_at : peer->asked_at;
    if (is_news && reply->count > 0) {
        peer->round_trip = round_trip_update(peer->round_trip, node_monotonic(node) - reply->sent_at, peer->tries,
                                             leader_params(node)->heartbeat);
    }
    leader_note_backing(node, ld);
    if (reply->is_matching) {
        on_match(node, ld, from, reply, is_news, is_latest);
    } else {
        on_mismatch(node, ld, from, reply);
    }
    leader_go_on_with_switch(node, ld);
}
