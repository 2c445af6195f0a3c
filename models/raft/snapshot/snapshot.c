/* Snapshots and log compaction (Raft 7; dissertation 5.1): from time to time each node saves its state, independently
 * of the others, and then drops the entries that it covers.
 *
 * All nodes take snapshots at the same indices, so that their states can be compared there (PROBE_SNAPSHOT). A snapshot
 * is written only when the term and the log that it covers are durable, since a crash can keep any subset of the
 * unfinished writes: for example the snapshot, but not the truncation of a conflicting log. The log's head is trimmed
 * only when the snapshot is durable. A few entries before it stay in memory, for followers that lag only a little. */
#include "models/raft/raft.h"

#include "models/raft/reads/reads.h"

#include <assert.h>
#include <string.h>

/* ---- The image ---- */

uint64_t rf_image_bytes(const struct rf_snapshot *snapshot) {
    return sizeof *snapshot - offsetof(struct rf_snapshot, position) + snapshot->word_count * sizeof snapshot->words[0];
}

struct rf_snapshot *rf_snapshot_of_image(struct node *node, const void *image, size_t bytes) {
    const size_t head = offsetof(struct rf_snapshot, words) - offsetof(struct rf_snapshot, position);
    if (image == NULL || bytes < head || (bytes - head) % sizeof(uint64_t) != 0) {
        return NULL;
    }
    struct rf_snapshot *snapshot = node_alloc(node, offsetof(struct rf_snapshot, position) + bytes);
    snapshot->references = 1;
    snapshot->word_count = (bytes - head) / sizeof(uint64_t);
    memcpy(&snapshot->position, image, bytes);
    if (!rf_is_sound(snapshot)) {
        rf_release_snapshot(node, snapshot);
        return NULL;
    }
    return snapshot;
}

void rf_release_snapshot(struct node *node, struct rf_snapshot *snapshot) {
    if (snapshot != NULL && --snapshot->references == 0) {
        node_free(node, snapshot);
    }
}

/* ---- Taking a snapshot ---- */

/* The sync of the log that the snapshot has to wait for. Only a bug can have truncated its last entry. */
static disk_ticket covered_ticket(const struct raft *raft) {
    const uint64_t index = raft->snapshot->position.index;
    return raft->is_installing || index > rf_last_index(raft) ? raft->log_ticket : rf_ticket_at(raft, index);
}

/* State and position are one record, so that no crash can keep one without the other. A database has the state
 * on disk already, so a node that has one does not write the values again. */
static void save(struct node *node, struct raft *raft) {
    rf_assert_sound(node, raft->is_installing || raft->snapshot->position.index <= rf_last_index(raft));
    rf_assert_sound(node, node_disk_done(node, covered_ticket(raft)));
    node_write_needs(node, "writes a snapshot", "its term", raft->ballot.ticket);
    node_write_needs(node, "writes a snapshot", "the log that it covers", covered_ticket(raft));
    const bool has_database = rf_params(node)->save_every > 0;
    if (!has_database) {
        node_disk_extra(node, (size_t)raft->snapshot->value_bytes);
    }
    if (has_database || raft->is_snapshot_copied) {
        node_disk_in_place(node);
    }
    raft->is_snapshot_copied = false;
    raft->snapshot_ticket =
        node_record_put(node, RF_RECORD_SNAPSHOT, &raft->snapshot->position, rf_image_bytes(raft->snapshot));
    raft->is_save_due = false;
    raft->is_trim_due = true;
    rf_bug_postpone_position(node, raft);
    if (raft->is_installing) {
        raft->base_ticket = raft->snapshot_ticket;
    }
    rf_answer_installed(node, raft);
}

void rf_save_snapshot(struct node *node, struct raft *raft, disk_ticket after) {
    raft->snapshot_ticket = after;
    raft->is_save_due = true;
    raft->is_trim_due = raft->is_position_due = false;
    rf_snapshot_progress(node, raft);
}

static void publish(struct node *node, const struct raft *raft) {
    const struct rf_position *position = &raft->snapshot->position;
    node_probe(node, PROBE_SNAPSHOT, position->index, position->chain, rf_state_hash(raft));
}

/* A leader keeps the entries after an older snapshot while a responsive follower is still receiving it (dissertation
 * 5.1.3: otherwise that follower would need the next snapshot as soon as it has this one). */
static uint64_t trim_limit(struct node *node, const struct raft *raft) {
    const struct rf_params *params = rf_params(node);
    uint64_t trailing = (uint64_t)params->snapshot_trailing, index = raft->snapshot->position.index;
    uint64_t limit = index > trailing ? index - trailing : 0;
    if (raft->role != RF_LEADER || params->trims_in_transfer) {
        return limit;
    }
    for (uint32_t i = 0; i < raft->peer_count; i++) {
        const struct rf_peer *peer = &raft->peers[i];
        const bool gets_snapshot = peer->state == RF_PEER_GETS_SNAPSHOT;
        const uint64_t needed = gets_snapshot ? peer->shipment.snapshot->position.index : peer->marks[RF_MARK_MATCH];
        if ((gets_snapshot || peer->holds_log) && rf_is_responsive(node, peer) && limit > needed) {
            node_reached(node, "a leader keeps old entries for a copy");
            limit = needed;
        }
    }
    return limit;
}

static struct rf_position position_of(const struct raft *raft) {
    uint64_t index = raft->applied_index;
    const struct rf_config *config = rf_config_at(raft, index);
    return (struct rf_position){.index = index,
                                .term = rf_term_at(raft, index),
                                .chain = raft->applied_chain,
                                .members_index = config->index,
                                .members = config->members,
                                .next_record = durable_log_record(&raft->log, index + 1)};
}

void rf_take_snapshot(struct node *node, struct raft *raft) {
    if (raft->is_trim_due || raft->is_save_due || raft->is_installing) {
        return; /* the previous snapshot is not finished yet */
    }
    assert(raft->snapshot == NULL || raft->applied_index > raft->snapshot->position.index); /* snapshots only advance */
    struct rf_snapshot *snapshot = rf_image_of_state(node, raft);
    snapshot->position = position_of(raft);
    /* Raft 7: it has the configuration as of its last entry. A later one may still be removed from the log. */
    assert(snapshot->position.members_index <= snapshot->position.index);
    rf_release_snapshot(node, raft->snapshot);
    raft->snapshot = snapshot;
    publish(node, raft);
    if (rf_params(node)->save_every == 0) { /* the data from before the run is written again too */
        node_copy(node, (struct copy_order){.to = node_self(node), .bytes = rf_existing_bytes(node, snapshot)});
    }
    disk_ticket after = rf_ticket_at(raft, raft->snapshot->position.index);
    rf_bug_trim_before_save(node, raft, trim_limit(node, raft), &after);
    rf_save_snapshot(node, raft, after);
}

/* A restart reads a whole database too (etcd 3.4, mvcc/backend/config_linux.go, and restore in mvcc/kvstore.go). */
static void note_checkpoint(struct node *node, const struct rf_snapshot *snapshot) {
    const uint64_t in_database = rf_params(node)->save_every > 0 ? snapshot->value_bytes : 0;
    node_disk_checkpoint(node, snapshot->position.next_record, in_database + rf_existing_bytes(node, snapshot));
}

/* A follower takes every compacted entry for a match (append.c). That is true only for leaders from the term of the
 * commit on (Raft 5.4), so a node with the snapshot must never return to an earlier term. */
static bool is_term_durable(const struct node *node, const struct raft *raft) {
    bool is_durable = node_disk_done(node, raft->ballot.ticket);
    rf_bug_save_before_term(node, &is_durable);
    return is_durable;
}

void rf_snapshot_progress(struct node *node, struct raft *raft) {
    if ((!raft->is_trim_due && !raft->is_save_due) || !node_disk_done(node, raft->snapshot_ticket)) {
        return;
    }
    if (raft->is_save_due) {
        if (is_term_durable(node, raft)) {
            save(node, raft);
        }
    } else if (!rf_bug_write_position(node, raft)) {
        raft->is_trim_due = raft->is_installing = false;
        note_checkpoint(node, raft->snapshot);
        node_write_needs(node, "trims its log", "the snapshot", raft->snapshot_ticket);
        rf_log_trim(node, raft, trim_limit(node, raft));
    }
}

/* ---- Restoring from a snapshot ---- */

/* The snapshot replaces the log. It is written only after all writes to the old log are durable, and nothing is
 * appended until the snapshot is durable too. Otherwise the records on disk might not continue where the snapshot
 * ends. */
void rf_begin_installing(struct node *node, struct raft *raft) {
    raft->is_installing = true;
    raft->base_ticket = UINT64_MAX; /* not written yet, so this ticket is never durable */
    rf_save_snapshot(node, raft, node_disk_last(node));
}

void rf_adopt_snapshot(struct node *node, struct raft *raft, struct rf_snapshot *snapshot) {
    rf_release_snapshot(node, raft->snapshot);
    raft->snapshot = snapshot;
    rf_state_of_image(node, raft, snapshot);
    rf_release_watches(node, raft); /* any key may have changed */
    raft->commit_index = raft->applied_index = snapshot->position.index;
    raft->applied_chain = snapshot->position.chain;
    publish(node, raft);
}

/* Only a disk that lost acknowledged writes has the snapshot without the records before it. Then the snapshot is
 * written again, with the log's new position, before anything is appended. */
void rf_recover_snapshot(struct node *node, struct raft *raft) {
    size_t bytes = 0;
    const void *image = node_record_get(node, RF_RECORD_SNAPSHOT, &bytes);
    struct rf_snapshot *snapshot = rf_snapshot_of_image(node, image, bytes);
    if (snapshot == NULL) {
        return;
    }
    rf_bug_read_position(node, snapshot);
    rf_adopt_snapshot(node, raft, snapshot);
    rf_log_restart(raft, snapshot->position.index, snapshot->position.term);
    raft->log.next_record = snapshot->position.next_record;
    rf_members_reset(node, raft, snapshot);
    if (node_log_end(node) < snapshot->position.next_record) {
        snapshot->position.next_record = raft->log.next_record = node_log_end(node);
        rf_begin_installing(node, raft);
    }
}
