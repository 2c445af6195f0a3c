/* A 4-ary heap of queue entries: four children share a cache line. A pop leaves a gap at the root, because most events
 * schedule another one. The next push fills the gap. If no push follows, the last entry fills it. */
#ifndef SIM_ENGINE_HEAP_H
#define SIM_ENGINE_HEAP_H

#include "sim/base/arena.h"
#include "sim/engine/entry.h"

struct heap {
    struct queue_entry *entries; /* from entries[HEAP_FIRST] on: the children of i are 4i-8 .. 4i-5 */
    uint32_t count, capacity;
    bool has_gap; /* entries[HEAP_FIRST] is free, and the `count` entries begin after it */
    struct arena *arena;
};

/* The slow paths of the functions below. */
void heap_close_gap(struct heap *heap);
void heap_fill_gap(struct heap *heap, sim_time time, uint64_t order);
void heap_append(struct heap *heap, struct queue_entry entry);

enum { HEAP_FIRST = 3 }; /* index of the root; it makes the four children of an entry begin at a multiple of 64 bytes */

static inline void heap_push(struct heap *heap, struct queue_entry entry) {
    if (heap->has_gap) {
        heap_fill_gap(heap, entry.time, entry.order);
    } else {
        heap_append(heap, entry);
    }
}

/* Returns the first entry without removing it; NULL if there is none. */
static inline const struct queue_entry *heap_peek(struct heap *heap) {
    if (heap->has_gap) {
        heap_close_gap(heap);
    }
    return heap->count == 0 ? NULL : &heap->entries[HEAP_FIRST];
}

/* Removes the entry that heap_peek just returned. */
static inline void heap_drop(struct heap *heap) {
    heap->count--;
    heap->has_gap = true;
}

/* All heap->count entries, in no particular order. */
struct queue_entry *heap_entries(const struct heap *heap);

#endif
