/* A node that runs libraft, and the functions that the files of this folder share.
 *
 * The library keeps its state in `raft`, and uses disk, network, clock and random numbers through `io`. All of its
 * memory belongs to the node, so a crash erases it. docs/reference/models/libraft.md has the details. */
#ifndef MODELS_LIBRAFT_LIBRAFT_H
#define MODELS_LIBRAFT_LIBRAFT_H

#include "models/ext/libraft/messages.h"
#include "models/ext/libraft/model.h"
#include "models/ext/libraft/parameters.h"
#include "sim/spacelike/laws.h"

#include <raft.h>

enum { LR_TIMER_TICK };
enum { LR_RECORD_METADATA, LR_RECORD_SNAPSHOT };
enum { LR_STREAM_ELECTION, LR_STREAM_TICK };

enum { LR_MOST_WAITING = 1 << 16 }; /* operations waiting at one node; more are rejected */

/* Term and vote, which the library's own I/O code calls metadata. */
struct lr_metadata {
    uint64_t term, voted_for;
    uint64_t is_newcomer; /* the node joined a running system with an empty disk */
};

/* A pending request from the library. Requests complete in order. */
struct lr_pending {
    enum lr_pending_kind { LR_SENT, LR_GOT_SNAPSHOT, LR_APPENDED, LR_PUT_SNAPSHOT } kind;
    void *request;
    /* Only some requests use the following fields. */
    disk_ticket ticket;
    uint64_t term; /* term in which it was requested */
    struct lr_snapshot *snapshot;
    uint64_t trailing; /* entries to keep before the snapshot; 0: it replaces the log */
};

struct lr_queue {
    FIFO_OF(struct lr_pending);
};

enum lr_phase {
    LR_STARTING,
    LR_RUNNING,
    LR_CLOSED /* the disk failed, or its contents cannot be loaded, so the node is silent until it restarts */
};

struct libraft {
    struct raft raft;
    struct raft_io io;
    struct raft_fsm fsm;
    struct raft_heap heap;
    struct node *node; /* valid while a handler runs; otherwise NULL */
    enum lr_phase phase;
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;
    bool is_answering_late; /* term or role changed after the entries that the library now reports were written */
    /* While an append is being handled: the index up to which the message has shown the logs to match. Otherwise 0. */
    uint64_t checked_index;

    /* disk.c */
    struct lr_metadata metadata;
    disk_ticket metadata_ticket;
    struct raft_entry first_entry;      /* on a server that has just received its first configuration */
    uint64_t first_index, next_index;   /* next index of the disk's log */
    uint64_t record_shift;              /* entry number i is record number i - record_shift */
    struct lr_snapshot *saved_snapshot; /* the newest durable one, or NULL */
    struct lr_queue writes;             /* these complete when they are durable */
    struct lr_queue done;               /* these complete when the call into the library has returned */

    /* machine.c */
    struct stored_state state;
    struct reply answer; /* reply to the operation that was applied last */

    /* observe.c: what was published last */
    enum node_role role;
    uint64_t term, voters;
    uint64_t commit_index, applied_index;
    uint64_t chain; /* hash of the log up to applied_index */

    /* request.c, change.c */
    uint32_t waiting;
    struct raft_change change;
    struct raft_transfer transfer;

    struct lr_append *outbox; /* room for the largest message so far */
    size_t outbox_bytes;
};

/* ---- library.c: lr_enter and lr_leave enclose every call into the library ---- */
void lr_enter(struct node *node, struct libraft *lr);
void lr_leave(struct libraft *lr);
/* Completes sends and reads; never called while the library is issuing them. */
void lr_finish_requests(struct libraft *lr);
void lr_set_up(struct libraft *lr); /* prepares the library without starting it */
void lr_bootstrap(struct libraft *lr);
void lr_start(struct libraft *lr);
void lr_close(struct libraft *lr);
/* The library numbers servers from 1, and does not interpret addresses. */
enum { LR_ADDRESS_BYTES = 8 };
const char *lr_address(char text[static LR_ADDRESS_BYTES], size_t index);
/* A new machine has the address of the one that it replaces, but another id. Ids begin at 1. */
raft_id lr_id_of(size_t index, uint32_t incarnation);
size_t lr_index_of(raft_id id);
void lr_read_members(const struct raft_configuration *from, struct lr_members *to);
int lr_write_members(const struct lr_members *from, struct raft_configuration *to);

/* ---- queue.c ---- */
void lr_push(struct node *node, struct lr_queue *queue, struct lr_pending pending);
struct lr_pending lr_pop(struct lr_queue *queue);
const struct lr_pending *lr_first(const struct lr_queue *queue); /* NULL: the queue is empty */

/* ---- disk.c, log.c, snapshot.c, network.c: what the library requests through raft_io ---- */
int lr_set_term(struct raft_io *io, raft_term term);
int lr_set_vote(struct raft_io *io, raft_id server);
int lr_first_configuration(struct raft_io *io, const struct raft_configuration *configuration);
int lr_load(struct raft_io *io, raft_term *term, raft_id *voted_for, struct raft_snapshot **snapshot,
            raft_index *start_index, struct raft_entry *entries[], size_t *count);
void lr_read_metadata(struct libraft *lr);
void lr_save_metadata(struct libraft *lr);
void lr_disk_progress(struct libraft *lr);

int lr_append_entries(struct raft_io *io, struct raft_io_append *request, const struct raft_entry entries[],
                      unsigned count, raft_io_append_cb done);
int lr_truncate(struct raft_io *io, raft_index index);
disk_ticket lr_log_write(struct libraft *lr, const struct raft_entry *entry);
int lr_log_load(struct libraft *lr, struct raft_entry *entries[], size_t *count);
void lr_log_trim(struct libraft *lr, uint64_t first_index);
void lr_log_restart(struct libraft *lr, uint64_t next_index);

int lr_snapshot_put(struct raft_io *io, unsigned trailing, struct raft_io_snapshot_put *request,
                    const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb done);
int lr_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *request, raft_io_snapshot_get_cb done);
void lr_snapshot_saved(struct libraft *lr, const struct lr_pending *put);
bool lr_snapshot_load(struct libraft *lr);                              /* from disk; false: it is damaged */
struct raft_snapshot *lr_snapshot_copy(const struct lr_snapshot *from); /* a copy for the library */
size_t lr_snapshot_bytes(const struct lr_snapshot *snapshot);

int lr_send(struct raft_io *io, struct raft_io_send *request, const struct raft_message *message, raft_io_send_cb done);
void lr_on_message(struct libraft *lr, const struct message *message);

/* ---- entry.c: flat entries, and the library's entries ---- */
size_t lr_entry_bytes(const struct lr_entry *entry); /* including its payload */
void lr_flatten(const struct raft_entry *from, uint64_t index, struct lr_entry *to);
size_t lr_flat_bytes(const struct raft_entry *entry);
uint32_t lr_value_bytes(const struct raft_entry *entry); /* nominal size of the value in its payload */
uint64_t lr_entry_hash(const struct raft_entry *entry);
/* Returns the entry from the library's log, or NULL if it is not there. */
const struct raft_entry *lr_entry_at(const struct raft *raft, uint64_t index);

/* ---- machine.c: the replicated store, as raft_fsm ---- */
int lr_apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result);
int lr_save_state(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count);
int lr_restore_state(struct raft_fsm *fsm, struct raft_buffer *saved);

/* ---- observe.c: probes, from the library's state ---- */
void lr_publish_role(struct libraft *lr);
void lr_publish_log(struct libraft *lr); /* call it at boot */
void lr_publish_progress(struct libraft *lr);

/* ---- request.c ---- */
void lr_on_request(struct libraft *lr, const struct request *request);
void lr_begin_term(struct libraft *lr); /* called on a new leader */

/* ---- change.c ---- */
enum admin_answer lr_on_admin(struct libraft *lr, const struct admin_request *request);

#endif
