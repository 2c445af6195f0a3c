/* Snapshots: one record on disk, and one message to another node.
 *
 * The library decides when to take and when to install one. The entries that a snapshot replaces are removed when it
 * is durable. */
#include "models/ext/libraft/libraft.h"

#include <assert.h>
#include <string.h>

size_t lr_snapshot_bytes(const struct lr_snapshot *snapshot) {
    return sizeof *snapshot + (size_t)snapshot->bytes;
}

static struct lr_snapshot *flatten(const struct libraft *lr, const struct raft_snapshot *from) {
    const struct lr_state *state = from->bufs[0].base;
    struct lr_snapshot *to = node_alloc(lr->node, sizeof *to + from->bufs[0].len);
    to->term = lr->metadata.term; /* its own record may still be in progress (disk.c) */
    to->last_index = from->index;
    to->last_term = from->term;
    to->members_index = from->configuration_index;
    lr_read_members(&from->configuration, &to->members);
    to->value_bytes = state->value_bytes;
    to->bytes = from->bufs[0].len;
    memcpy(to->state, state, from->bufs[0].len);
    return to;
}

int lr_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *request,
                    const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb done) {
    struct libraft *lr = io->impl;
    struct lr_snapshot *flat = flatten(lr, snapshot);
    request->cb = done;
    node_disk_extra(lr->node, (size_t)flat->value_bytes);
    disk_ticket ticket = node_record_put(lr->node, LR_RECORD_SNAPSHOT, flat, lr_snapshot_bytes(flat));
    lr_push(lr->node, &lr->writes,
            (struct lr_pending){.kind = LR_PUT_SNAPSHOT,
                                .request = request,
                                .ticket = ticket,
                                .term = lr->metadata.term,
                                .snapshot = flat,
                                .trailing = trailing});
    return 0;
}

/* A snapshot from another server replaces the whole log. For such a snapshot, the library asks to keep no entries. */
void lr_snapshot_saved(struct libraft *lr, const struct lr_pending *put) {
    assert(node_disk_done(lr->node, put->ticket)); /* entries are dropped only when the snapshot is on disk */
    node_write_needs(lr->node, "trims its log", "the snapshot", put->ticket);
    uint64_t last = put->snapshot->last_index;
    node_free(lr->node, lr->saved_snapshot);
    lr->saved_snapshot = put->snapshot;
    if (put->trailing == 0) {
        if (lr->next_index > last + 1) {
            node_probe(lr->node, PROBE_TRUNCATE, last + 1, 0, 0);
        }
        lr_log_restart(lr, last + 1);
    } else if (last > put->trailing) {
        lr_log_trim(lr, last - put->trailing + 1);
    }
}

/* ---- Snapshots for the library ---- */

struct raft_snapshot *lr_snapshot_copy(const struct lr_snapshot *from) {
    struct raft_snapshot *to = raft_calloc(1, sizeof *to);
    to->index = from->last_index;
    to->term = from->last_term;
    to->configuration_index = from->members_index;
    lr_write_members(&from->members, &to->configuration);
    to->bufs = raft_calloc(1, sizeof *to->bufs);
    to->n_bufs = 1;
    to->bufs[0] = (struct raft_buffer){.base = raft_malloc((size_t)from->bytes), .len = (size_t)from->bytes};
    memcpy(to->bufs[0].base, from->state, (size_t)from->bytes);
    return to;
}

int lr_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *request, raft_io_snapshot_get_cb done) {
    struct libraft *lr = io->impl;
    request->cb = done;
    lr_push(lr->node, &lr->done, (struct lr_pending){.kind = LR_GOT_SNAPSHOT, .request = request});
    return 0;
}

bool lr_snapshot_load(struct libraft *lr) {
    size_t bytes = 0;
    const struct lr_snapshot *saved = node_record_get(lr->node, LR_RECORD_SNAPSHOT, &bytes);
    if (saved == NULL) {
        return true;
    }
    if (bytes < sizeof *saved || bytes != lr_snapshot_bytes(saved) || saved->members.count > LR_MOST_NODES) {
        return false;
    }
    lr->saved_snapshot = node_alloc(lr->node, bytes);
    memcpy(lr->saved_snapshot, saved, bytes);
    return true;
}
