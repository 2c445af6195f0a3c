/* Term and vote on disk, and the data that the library loads at the start.
 *
 * The library assumes that term and vote are durable as soon as it has set them, but here the write is still in
 * progress. So every message waits for that write, and no other node hears of a term or vote that a crash could
 * undo. */
#include "models/ext/libraft/libraft.h"

#include <assert.h>

static void publish_promise(const struct libraft *lr) {
    uint64_t server = lr->metadata.voted_for;
    node_id vote = server != 0 && lr_index_of(server) < node_count(lr->node) ? node_peer(lr->node, lr_index_of(server))
                                                                             : NODE_NONE;
    node_probe(lr->node, PROBE_PROMISE, 0, lr->metadata.term, vote);
}

void lr_save_metadata(struct libraft *lr) {
    publish_promise(lr);
    lr->metadata_ticket = node_record_put(lr->node, LR_RECORD_METADATA, &lr->metadata, sizeof lr->metadata);
}

void lr_read_metadata(struct libraft *lr) {
    size_t bytes = 0;
    const struct lr_metadata *metadata = node_record_get(lr->node, LR_RECORD_METADATA, &bytes);
    if (metadata != NULL && bytes == sizeof *metadata) {
        lr->metadata = *metadata;
    }
}

int lr_set_term(struct raft_io *io, raft_term term) {
    struct libraft *lr = io->impl;
    assert(term > lr->metadata.term); /* Raft 5.2: a vote is forgotten only in a later term */
    lr->metadata.term = term;
    lr->metadata.voted_for = 0;
    lr_save_metadata(lr);
    return 0;
}

int lr_set_vote(struct raft_io *io, raft_id server) {
    struct libraft *lr = io->impl;
    lr->metadata.voted_for = server;
    lr_save_metadata(lr);
    if (server != 0) {
        node_probe(lr->node, PROBE_VOTE, node_peer(lr->node, lr_index_of(server)), lr->metadata.term, 0);
    }
    return 0;
}

/* The library expects the first configuration as the first entry, in term 1, on each server that it names. The
 * library starts while this entry is still being written, so it cannot read it from the disk. */
int lr_first_configuration(struct raft_io *io, const struct raft_configuration *configuration) {
    struct libraft *lr = io->impl;
    struct raft_entry entry = {.term = 1, .type = RAFT_CHANGE};
    int error = raft_configuration_encode(configuration, &entry.buf);
    if (error != 0) {
        return error;
    }
    lr_log_restart(lr, 1);
    lr_log_write(lr, &entry);
    lr->first_entry = entry;
    lr->metadata = (struct lr_metadata){.term = 1};
    lr_save_metadata(lr);
    return 0;
}

int lr_load(struct raft_io *io, raft_term *term, raft_id *voted_for, struct raft_snapshot **snapshot,
            raft_index *start_index, struct raft_entry *entries[], size_t *count) {
    struct libraft *lr = io->impl;
    if (lr->first_entry.buf.base != NULL) {
        *count = 1;
        *entries = raft_calloc(1, sizeof **entries);
        **entries = lr->first_entry;
        *term = *start_index = 1;
        *voted_for = 0;
        *snapshot = NULL;
        return 0;
    }
    lr_read_metadata(lr);
    if (!lr_snapshot_load(lr)) {
        return RAFT_CORRUPT;
    }
    int error = lr_log_load(lr, entries, count);
    if (error != 0) {
        return error;
    }
    /* A log entry or a snapshot may survive a crash although the term that was written before it does not. In that case
     * the node has sent nothing in that term. */
    const uint64_t logged = *count > 0 ? (*entries)[*count - 1].term : 0;
    const uint64_t saved = lr->saved_snapshot != NULL ? lr->saved_snapshot->term : 0;
    const uint64_t newest = logged > saved ? logged : saved;
    if (newest > lr->metadata.term) {
        lr->metadata.term = newest;
        lr->metadata.voted_for = 0;
        lr_save_metadata(lr);
    }
    publish_promise(lr);
    *term = lr->metadata.term;
    *voted_for = lr->metadata.voted_for;
    *start_index = lr->first_index;
    *snapshot = lr->saved_snapshot != NULL ? lr_snapshot_copy(lr->saved_snapshot) : NULL;
    return 0;
}

/* Called after a sync. A completed request may start the next one. */
void lr_disk_progress(struct libraft *lr) {
    while (lr->writes.count > 0 && node_disk_done(lr->node, lr_first(&lr->writes)->ticket)) {
        struct lr_pending write = lr_pop(&lr->writes);
        lr->is_answering_late = write.term != lr->metadata.term || raft_state(&lr->raft) != RAFT_FOLLOWER;
        if (write.kind == LR_APPENDED) {
            struct raft_io_append *request = write.request;
            request->cb(request, 0);
        } else {
            struct raft_io_snapshot_put *request = write.request;
            lr_snapshot_saved(lr, &write);
            request->cb(request, 0);
        }
        lr->is_answering_late = false;
        lr_finish_requests(lr); /* before the next write, which may bring another snapshot */
    }
}
