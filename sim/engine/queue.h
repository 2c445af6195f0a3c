/* The event queue: entries ordered by (time, sequence), and by nothing else.
 *
 * An entry has 16 bytes: one word for the time, and one for the sequence (40 bits) and the slot (24 bits). So comparing
 * two entries means comparing two pairs of words. The slot identifies the event; the queue does not look at it.
 *
 * A small queue is just a heap. In a large queue, only the entries before the horizon are kept in order: in a sorted
 * row, and in a heap for added entries that find no room near its front. The others wait on a ladder, in buckets of
 * time, until they are needed.
 *
 * Ties: entries of equal time leave in the order of their sequences, which is the order in which they were scheduled.
 * With a salt other than 0, sequences are scrambled by a bijection of their 40 bits, so that ties leave in a different
 * order, which depends only on the salt. */
#ifndef SIM_ENGINE_QUEUE_H
#define SIM_ENGINE_QUEUE_H

#include "sim/base/arena.h"
#include "sim/engine/entry.h"
#include "sim/engine/heap.h"
#include "sim/engine/ladder.h"

struct queue {
    /* Entries before this time are in the row or the heap; UINT64_MAX: all entries are, and the ladder is empty. */
    uint64_t horizon;
    struct queue_entry *row; /* sorted; the remaining entries are row[row_at] .. row[row_end - 1] */
    uint32_t row_at, row_end;
    uint32_t row_near;     /* how far prefetching of events has advanced in the row; 0 in a new row */
    uint32_t most_in_heap; /* size limit of the heap; further entries go onto the ladder */
    struct heap heap;
    struct ladder ladder;
};

/* `only_heap` disables the ladder, however many entries there are. Tests use this mode as a reference. */
void queue_init(struct queue *queue, struct arena *arena, bool only_heap);
void queue_push(struct queue *queue, sim_time time, uint64_t sequence, uint32_t slot);

/* Removes the first entry. False if there is none up to and including `until`; `entry` is then undefined. */
bool queue_pop(struct queue *queue, sim_time until, struct queue_entry *entry);

/* Returns the first entry without removing it; NULL if there is none. Valid until the next push or pop. */
const struct queue_entry *queue_peek(struct queue *queue);

/* Visits all entries, in no particular order. */
void queue_each(const struct queue *queue, entry_visitor visit, void *context);

#endif
