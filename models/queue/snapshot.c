/* Compaction: from time to time a node saves the state of its queues, and drops the log that it covers (Raft 7).
 * Acknowledged messages then take no room. All copies take snapshots at the same entries. The larger the state, the
 * further apart the snapshots are. */
#include "models/queue/queue.h"

#include <assert.h>
#include <string.h>

static void publish(struct node *node, const struct mq_node *mq) {
    if (!mq->is_alone) {
        node_probe(node, PROBE_SNAPSHOT, mq->snapshot->index, mq->snapshot->chain, mq->snapshot->checksum);
    }
}

/* A follower takes every committed entry for a match (follow.c). That is true only for leaders from the term of the
 * commit on (Raft 5.4). A crash may keep the snapshot and lose the record of that term, so the snapshot has it too. */
static void save(struct node *node, struct mq_node *mq) {
    if (mq->snapshot->term < mq->ballot.term) {
        mq->snapshot->term = mq->ballot.term;
    }
    node_disk_extra(node, (size_t)mq->snapshot->value_bytes);
    mq->snapshot_ticket = node_record_put(node, MQ_RECORD_SNAPSHOT, mq->snapshot, mq_image_bytes(mq->snapshot));
    mq->is_trim_due = true;
}

void mq_take_snapshot(struct node *node, struct mq_node *mq) {
    uint64_t last = mq->snapshot != NULL ? mq->snapshot->index : 0, since = mq->applied - last;
    if (since < (uint64_t)mq_params(node)->snapshot_every || since < mq->broker.tables[MQ_MESSAGES].count) {
        return;
    }
    struct mq_image *image = mq_save(node, &mq->broker);
    image->index = mq->applied;
    image->index_term = mq_term_at(mq, mq->applied);
    image->chain = mq->chain;
    image->first_record = durable_log_record(&mq->log, mq->applied + 1);
    mq_seal(image);
    node_free(node, mq->snapshot);
    mq->snapshot = image;
    publish(node, mq);
    save(node, mq);
    assert(mq->snapshot_ticket == node_disk_last(node)); /* Raft 7: the log is trimmed once this write is durable */
    mq_log_forget(mq, last);                             /* later entries stay, for followers that lag only slightly */
}

void mq_snapshot_synced(struct node *node, struct mq_node *mq) {
    if (mq->is_trim_due && node_disk_done(node, mq->snapshot_ticket)) {
        mq->is_trim_due = false;
        node_write_needs(node, "trims its log", "the snapshot", mq->snapshot_ticket);
        node_log_trim(node, mq->snapshot->first_record);
    }
}

static bool adopt(struct node *node, struct mq_node *mq, const struct mq_image *image, size_t bytes) {
    if (!mq_load(node, &mq->broker, image, bytes)) {
        return false;
    }
    node_free(node, mq->snapshot);
    mq->snapshot = node_alloc(node, bytes);
    memcpy(mq->snapshot, image, bytes);
    durable_log_restart(&mq->log, image->index);
    mq->term_before = image->index_term;
    mq->committed = mq->applied = image->index;
    mq->chain = image->chain;
    publish(node, mq);
    return true;
}

/* The snapshot replaces the log, so all earlier records become invalid. */
void mq_install_snapshot(struct node *node, struct mq_node *mq, const struct message *message) {
    const struct mq_image *image = message->body;
    assert(image->index > mq->applied); /* a late snapshot does not undo entries */
    mq_log_cut(node, mq, image->index + 1);
    if (adopt(node, mq, image, message->body_bytes)) {
        mq->snapshot->first_record = mq->log.next_record;
        if (message->encoded_bytes == MQ_HEADER_BYTES) { /* a copy has brought it */
            node_disk_in_place(node);
        }
        save(node, mq);
    }
}

/* A crash may leave a snapshot without the last records before it. Then the log continues at an earlier record than
 * the snapshot says. */
void mq_recover_snapshot(struct node *node, struct mq_node *mq) {
    size_t bytes = 0;
    const struct mq_image *image = node_record_get(node, MQ_RECORD_SNAPSHOT, &bytes);
    mq->log.next_record = node_log_first(node);
    if (!adopt(node, mq, image, bytes)) {
        return;
    }
    if (mq->snapshot->first_record > node_log_end(node)) {
        mq->snapshot->first_record = node_log_end(node);
        save(node, mq);
    }
    mq->log.next_record = mq->snapshot->first_record;
}
