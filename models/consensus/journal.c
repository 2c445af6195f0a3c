#include "models/consensus/journal.h"

#include <assert.h>
#include <string.h>

enum { MOST_SENT = 64 }; /* maximum changes in a message */

static void reserve(struct node *node, struct journal *journal) {
    if (journal->count == journal->capacity) {
        journal->capacity = journal->capacity > 0 ? 2 * journal->capacity : 64;
        journal->changes = node_resize(node, journal->changes, journal->capacity * sizeof *journal->changes);
        journal->tickets = node_resize(node, journal->tickets, journal->capacity * sizeof *journal->tickets);
    }
}

/* The journal ends before the first record that is torn or unreadable: no other node has heard of later ones. */
void journal_begin(struct node *node, struct journal *journal) {
    size_t nodes = node_count(node);
    *journal = (struct journal){.confirmed = node_alloc(node, nodes * sizeof *journal->confirmed)};
    for (uint64_t number = 0; number < node_log_end(node); number++) {
        size_t bytes;
        const struct change *change = node_log_read(node, number, &bytes);
        if (change == NULL || bytes != sizeof *change) {
            journal->cut = node_log_truncate(node, number);
            break;
        }
        reserve(node, journal);
        journal->changes[journal->count++] = *change;
    }
    journal->durable = journal->count;
}

disk_ticket journal_add(struct node *node, struct journal *journal, const struct change *change) {
    if (journal->is_cut_due) {
        journal->cut = node_log_truncate(node, journal->count);
        journal->is_cut_due = false;
    }
    reserve(node, journal);
    journal->changes[journal->count] = *change;
    node_disk_extra(node, change->value_bytes);
    journal->tickets[journal->count] = node_log_append(node, change, sizeof *change);
    return journal->tickets[journal->count++];
}

disk_ticket journal_ticket(const struct journal *journal) {
    return journal->count > 0 ? journal->tickets[journal->count - 1] : 0;
}

/* After a failed write, all later ones fail, too. */
bool journal_written(const struct node *node, struct journal *journal, disk_ticket ticket, bool failed) {
    uint32_t before = journal->count;
    journal->is_cut_due = journal->is_cut_due || (failed && ticket == journal->cut);
    while (failed && journal->count > journal->durable && journal->tickets[journal->count - 1] >= ticket) {
        journal->count--;
    }
    while (journal->durable < journal->count && node_disk_done(node, journal->tickets[journal->durable])) {
        journal->durable++;
    }
    /* No change that depends on a lost one stays. */
    assert(!failed || journal_ticket(journal) < ticket);
    return journal->count < before;
}

/* ---- Sending ---- */

static void send_batch(struct node *node, struct journal *journal, size_t index) {
    uint32_t from = journal->confirmed[index], left = journal->durable - from, bytes = 0;
    size_t room = sizeof(struct journal_batch) + (left < MOST_SENT ? left : MOST_SENT) * sizeof(struct change);
    struct journal_batch *batch = node_alloc(node, room);
    batch->from = batch->to = from;
    for (; batch->to < journal->durable && batch->count < MOST_SENT; batch->to++) {
        const struct change *change = &journal->changes[batch->to];
        if (change->origin != index) {
            batch->changes[batch->count++] = *change;
            bytes += change->value_bytes;
        }
    }
    assert(batch->to > from); /* an empty batch would be confirmed and repeated forever */
    /* No other node hears of a change that a crash could undo. */
    assert(node_disk_done(node, journal->tickets[batch->to - 1]));
    size_t size = sizeof *batch + batch->count * sizeof(struct change);
    node_send(node, node_peer(node, index), (struct outgoing){JOURNAL_BATCH, (uint32_t)size + bytes, batch, size});
    node_free(node, batch);
}

void journal_spread(struct node *node, struct journal *journal, bool waits) {
    for (size_t index = 0; index < node_count(node); index++) {
        if (index != node_index(node) && journal->confirmed[index] < journal->durable) {
            send_batch(node, journal, index);
            journal->confirmed[index] = waits ? journal->confirmed[index] : journal->durable;
        }
    }
}

void journal_confirm(struct node *node, const struct journal *journal, node_id to, uint32_t position) {
    node_send_after(node, journal_ticket(journal), to,
                    (struct outgoing){JOURNAL_CONFIRMATION, sizeof position, &position, sizeof position});
}

/* A late confirmation may name an earlier position. Then some changes are sent again, which does no harm. */
void journal_on_confirmation(struct node *node, struct journal *journal, const struct message *message) {
    size_t index = node_peer_index(node, message->from);
    uint32_t position;
    memcpy(&position, message->body, sizeof position);
    bool advances = position > journal->confirmed[index];
    journal->confirmed[index] = position < journal->durable ? position : journal->durable;
    if (advances && journal->confirmed[index] < journal->durable) {
        send_batch(node, journal, index);
    }
}
