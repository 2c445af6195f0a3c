/* Snapshots: from time to time each node saves its state, and drops the slots that it covers. A node that needs those
 * slots gets the snapshot instead. A large one is copied first (node_copy). The node then gets the newest snapshot,
 * as if the copy had included the writes that came meanwhile.
 *
 * All nodes take snapshots at the same slots, so that their states can be compared there (PROBE_SNAPSHOT). */
#include "models/paxos/paxos.h"

#include <assert.h>
#include <string.h>

enum { SNAPSHOT_HEADER_BYTES = PX_HEADER_BYTES + 3 * PX_NUMBER_BYTES }; /* all that is left to send after a copy */

static size_t size_of(const struct px_state *state) {
    return sizeof *state + state->image_bytes;
}

static void save(struct node *node, struct paxos *px) {
    node_disk_extra(node, (size_t)px->snapshot->value_bytes);
    px->snapshot_ticket = node_record_put(node, PX_RECORD_SNAPSHOT, px->snapshot, size_of(px->snapshot));
    px->is_trim_due = true;
}

/* Called when the snapshot and the replica have the same state. */
static void publish(struct node *node, struct paxos *px) {
    const struct node_table *values = &px->replica.values;
    px->existing_bytes = node_existing_bytes(node, values->entries, values->count, values->entry_bytes);
    node_probe(node, PROBE_SNAPSHOT, px->snapshot->slot, px->snapshot->chain, stored_state_hash(&px->replica));
}

void px_take_snapshot(struct node *node, struct paxos *px) {
    if (px->is_trim_due) {
        return; /* the previous snapshot is not finished yet */
    }
    assert(px->snapshot == NULL || px->applied > px->snapshot->slot); /* snapshots only advance */
    size_t bytes;
    uint64_t value_bytes;
    void *image = stored_state_save(node, &px->replica, &bytes, &value_bytes);
    node_free(node, px->snapshot);
    px->snapshot = node_alloc(node, sizeof *px->snapshot + bytes);
    *px->snapshot =
        (struct px_state){.slot = px->applied, .chain = px->chain, .value_bytes = value_bytes, .image_bytes = bytes};
    memcpy(px->snapshot->image, image, bytes);
    node_free(node, image);
    publish(node, px);
    /* The data from before the run is written again too. */
    node_copy(node, (struct copy_order){.to = node_self(node), .bytes = px->existing_bytes});
    save(node, px);
    px_snapshot_progress(node, px);
}

void px_snapshot_progress(struct node *node, struct paxos *px) {
    if (!px->is_trim_due || !node_disk_done(node, px->snapshot_ticket)) {
        return;
    }
    uint64_t trailing = (uint64_t)px_params(node)->snapshot_trailing;
    px->is_trim_due = false;
    assert(px->snapshot->slot <= px->applied);
    node_disk_checkpoint(node, durable_log_record(&px->log, px->snapshot->slot + 1), px->existing_bytes);
    if (px->snapshot->slot > trailing) {
        durable_log_drop(&px->log, px->snapshot->slot - trailing);
    }
    assert(px->log.first <= px->snapshot->slot + 1); /* every slot is in the snapshot or in the log */
    node_write_needs(node, "trims its log", "the snapshot", px->snapshot_ticket);
    durable_log_trim(node, &px->log);
}

/* Returns false, and changes nothing, if the snapshot is damaged. */
static bool adopt(struct node *node, struct paxos *px, const struct px_state *state, size_t bytes) {
    if (state == NULL || bytes < sizeof *state || bytes != size_of(state) ||
        !stored_state_load(node, &px->replica, state->image, (size_t)state->image_bytes)) {
        return false;
    }
    node_free(node, px->snapshot);
    px->snapshot = node_alloc(node, bytes);
    memcpy(px->snapshot, state, bytes);
    px->decided = px->applied = state->slot;
    px->chain = state->chain;
    durable_log_drop(&px->log, state->slot);
    publish(node, px);
    return true;
}

void px_recover_snapshot(struct node *node, struct paxos *px) {
    size_t bytes = 0;
    const void *state = node_record_get(node, PX_RECORD_SNAPSHOT, &bytes);
    adopt(node, px, state, bytes);
}

void px_send_snapshot(struct node *node, struct paxos *px, node_id to) {
    if (px->snapshot == NULL) {
        return;
    }
    const uint32_t peer = (uint32_t)node_peer_index(node, to);
    const uint64_t from = px->peers[peer].catch_up.from;
    const bool is_just_restored = from == 1 && node_existing_data(node, to) == EXISTING_RESTORED;
    const uint64_t existing = is_just_restored ? 0 : px->existing_bytes;
    const uint64_t bytes = px->snapshot->image_bytes + px->snapshot->value_bytes + existing;
    const enum copy_state state =
        node_copy(node, (struct copy_order){.to = to, .type = PX_SNAPSHOT, .id = from, .bytes = bytes});
    if (state == COPY_RUNS) {
        return;
    }
    assert(state == COPY_IS_SMALL || state == COPY_IS_DONE); /* the message carries the bytes, or follows them */
    px->snapshot->ballot = px->highest;
    px->snapshot->decided = px->decided;
    node_send(node, to,
              (struct outgoing){.type = PX_SNAPSHOT,
                                .encoded_bytes = SNAPSHOT_HEADER_BYTES + (state == COPY_IS_SMALL ? (uint32_t)bytes : 0),
                                .body = px->snapshot,
                                .body_bytes = size_of(px->snapshot)});
    px_note_backlog(node, px, peer, from, px->log.first - 1);
}

void px_on_snapshot(struct node *node, struct paxos *px, const struct message *message) {
    const struct px_state *state = message->body;
    px->highest = state->ballot > px->highest ? state->ballot : px->highest;
    if (state->slot <= px->decided || !adopt(node, px, state, message->body_bytes)) {
        return;
    }
    assert(px->log.first == px->applied + 1); /* older values of the slots that it covers are gone */
    if (px->role == PX_LEADER) {
        node_reached(node, "a leader gets a snapshot");
    }
    if (px->is_trim_due) {
        node_reached(node, "a snapshot arrives while another is being written");
    }
    if (px->role == PX_LEADER && state->slot > px->known_decided) { /* another leader has filled its slots */
        px_tell_step_down(node, px, "a snapshot shows that another leader has filled its slots");
        px_become_follower(node, px, NODE_NONE);
    }
    if (message->encoded_bytes == SNAPSHOT_HEADER_BYTES) {
        node_reached(node, "a snapshot arrives after a copy");
        node_disk_in_place(node);
    }
    save(node, px);
    px_go_on_learning(node, px);
    px_serve_reads(node, px);
    px_fetch(node, px);
    if (px->role == PX_LEADER) {
        px_go_on(node, px);
    }
}
