/* A node's journal: every change that it made or learned, in memory and on disk. It sends the durable changes to the
 * other nodes, in order, and repeats them until they are confirmed.
 *
 * This is anti-entropy with acknowledged positions, as in Almeida and others, Delta State Replicated Data Types, 2018,
 * algorithm 2. Not modelled: removing changes that all nodes have. */
#ifndef MODELS_CONSENSUS_JOURNAL_H
#define MODELS_CONSENSUS_JOURNAL_H

#include "sim/spacelike.h"

struct change {
    uint64_t session, sequence, settled; /* the client's operation; 0: none */
    uint64_t key;
    int64_t value, expected;
    uint64_t stamp; /* for last write wins */
    uint32_t value_bytes;
    uint16_t kind;   /* enum operation_kind */
    uint16_t origin; /* index of the node that made it */
};

struct journal {
    struct change *changes;
    disk_ticket *tickets; /* disk tickets of the changes */
    uint32_t count, capacity;
    uint32_t durable; /* changes before this position are durable */
    disk_ticket cut;  /* the write that removes damaged records from the log's end; 0: there were none */
    /* The truncation failed. It must be repeated before the next change is written, or that change would follow the
     * damaged records. */
    bool is_cut_due;
    uint32_t *confirmed; /* by node: that node has all changes before this position */
};

/* Every model with a journal lists these messages first, in this order. */
enum { JOURNAL_BATCH, JOURNAL_CONFIRMATION, JOURNAL_MESSAGES };

/* Changes of the sender from position `from` to `to`. Those that the receiver itself made are left out. */
struct journal_batch {
    uint32_t from, to, count, unused;
    struct change changes[];
};

void journal_begin(struct node *node, struct journal *journal); /* loads the journal from disk */
disk_ticket journal_add(struct node *node, struct journal *journal, const struct change *change);
disk_ticket journal_ticket(const struct journal *journal); /* ticket of the last change */
/* Call this from disk_done. Returns true if writes failed: their changes are removed from the journal, and the caller
 * must rebuild its state. */
bool journal_written(const struct node *node, struct journal *journal, disk_ticket ticket, bool failed);

/* Sends each other node the changes that it lacks. With a deliberate bug, `waits` is false, and sent changes count as
 * confirmed. */
void journal_spread(struct node *node, struct journal *journal, bool waits);
/* Confirms that this node has the sender's changes up to `position`, once everything in its journal is durable. */
void journal_confirm(struct node *node, const struct journal *journal, node_id to, uint32_t position);
/* Handles a confirmation, and immediately sends any further changes. */
void journal_on_confirmation(struct node *node, struct journal *journal, const struct message *message);

#endif
