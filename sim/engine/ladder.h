/* Entries for the more distant future, in buckets of time (after Tang, Goh and Thng, Ladder queue, ACM TOMACS 15(3),
 * 2005).
 *
 * New entries beyond the rungs are collected, unsorted, in the top. When the rungs are used up, the top is distributed
 * over the buckets of a first rung; a bucket with too many entries to sort at once is distributed over a new, lower
 * rung. So each entry is moved only a few times, however many entries there are. */
#ifndef SIM_ENGINE_LADDER_H
#define SIM_ENGINE_LADDER_H

#include "sim/base/arena.h"
#include "sim/engine/entry.h"

enum { LADDER_RUNGS = 12 };

struct rung {
    uint64_t start, end; /* the span of its buckets; `end` is exclusive */
    uint32_t shift;      /* a bucket is 2^shift ns wide */
    uint32_t at, count;  /* buckets before `at` are used up */
    uint32_t most;       /* a bucket with more entries is split before it is sorted */
    /* The next free place in each bucket. If it is NULL or at the end of a chunk, the bucket needs a new chunk. */
    struct queue_entry **buckets;
};

struct ladder {
    struct rung rungs[LADDER_RUNGS]; /* each covers one bucket of the rung before it */
    uint32_t rung_count;
    struct queue_entry *top; /* unsorted entries beyond the rungs, stored like a bucket */
    struct chunk *free;
    struct queue_entry *row, *loose; /* the row returned last, and a buffer of the same size */
    uint32_t capacity;               /* capacity of `row` and of `loose` */
    uint32_t *cells;                 /* scratch space for sorting */
    struct arena *arena;
};

/* The entry must not be before the horizon that ladder_next returned last. */
void ladder_push(struct ladder *ladder, struct queue_entry entry);

/* Reinserts entries that are all before the horizon, as a new lowest rung. False if there is no room for another
 * rung. */
bool ladder_push_before(struct ladder *ladder, const struct queue_entry *entries, uint32_t count, uint64_t horizon);

/* Moves the first entries, sorted, into ladder->row, and returns how many. No other entry is before `*horizon`, which
 * is UINT64_MAX if the ladder is now empty. Returns 0 if it was empty before. */
uint32_t ladder_next(struct ladder *ladder, uint64_t *horizon);

void ladder_each(const struct ladder *ladder, entry_visitor visit, void *context);

#endif
