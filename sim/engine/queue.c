#include "sim/engine/queue.h"

#include <string.h>

enum { MOST_IN_HEAP = 64, MOST_MOVED = 24 };

void queue_init(struct queue *queue, struct arena *arena, bool only_heap) {
    *queue = (struct queue){.horizon = UINT64_MAX, .most_in_heap = only_heap ? UINT32_MAX : MOST_IN_HEAP};
    queue->heap.arena = queue->ladder.arena = arena;
}

/* Called when the heap has too many entries: moves them onto the ladder, with the rest of the row. */
static __attribute__((noinline)) void relieve(struct queue *queue) {
    struct heap *heap = &queue->heap;
    if (heap->count <= queue->row_end - queue->row_at) {
        return; /* moving a long row back pays off only once there are as many new entries as the row holds */
    }
    while (queue->row_at < queue->row_end) {
        heap_push(heap, queue->row[queue->row_at++]);
    }
    if (queue->horizon == UINT64_MAX) {
        const struct queue_entry *entries = heap_entries(heap);
        for (uint32_t i = 0; i < heap->count; i++) {
            ladder_push(&queue->ladder, entries[i]);
        }
        queue->horizon = 0;
    } else {
        if (!ladder_push_before(&queue->ladder, heap_entries(heap), heap->count, queue->horizon)) {
            return;
        }
        queue->row_end = ladder_next(&queue->ladder, &queue->horizon);
        queue->row = queue->ladder.row;
        queue->row_at = queue->row_near = 0;
    }
    heap->count = 0;
    heap->has_gap = false;
}

/* Events that schedule others for the same time would fill the heap with ties. So an entry that ties with the row's
 * last entry, and comes after it, is appended to the row if there is room. */
static bool extend_row(struct queue *queue, struct queue_entry entry) {
    const struct queue_entry *last = &queue->row[queue->row_end - 1];
    if (entry.time != last->time || entry.order < last->order) {
        return false;
    }
    if (queue->row_end == queue->ladder.capacity) {
        uint32_t left = queue->row_end - queue->row_at;
        if (left > queue->row_at) {
            return false;
        }
        memcpy(queue->row, queue->row + queue->row_at, left * sizeof entry);
        queue->row_at = queue->row_near = 0;
        queue->row_end = left;
    }
    queue->row[queue->row_end++] = entry;
    return true;
}

/* Most events schedule another one for very soon. It goes near the front of the row, where the entries that have left
 * make room. Moving a few entries there costs less than the heap. */
static inline bool insert_in_row(struct queue *queue, struct queue_entry entry) {
    struct queue_entry *at = queue->row + queue->row_at, *end = queue->row + queue->row_end;
    if (end - at > MOST_MOVED && entry_is_before(&at[MOST_MOVED], &entry)) {
        return false;
    }
    queue->row_at--;
    for (; at < end && entry_is_before(at, &entry); at++) {
        at[-1] = *at;
    }
    at[-1] = entry;
    return true;
}

void queue_push(struct queue *queue, sim_time time, uint64_t sequence, uint32_t slot) {
    struct queue_entry entry = {time, sequence << QUEUE_SLOT_BITS | slot};
    if ((uint64_t)time >= queue->horizon) {
        ladder_push(&queue->ladder, entry);
        return;
    }
    if ((queue->row_at < queue->row_end && extend_row(queue, entry)) ||
        (queue->row_at > 0 && insert_in_row(queue, entry))) {
        return;
    }
    heap_push(&queue->heap, entry);
    if (queue->heap.count > queue->most_in_heap) {
        relieve(queue);
    }
}

/* Called when the row and the heap are empty: takes the next row from the ladder. False if the ladder is empty, too. */
static __attribute__((noinline)) bool refill(struct queue *queue) {
    if (queue->horizon == UINT64_MAX) {
        return false;
    }
    queue->row_at = 0;
    queue->row_end = ladder_next(&queue->ladder, &queue->horizon);
    queue->row = queue->ladder.row;
    if (queue->row_end == 0) {
        queue->horizon = UINT64_MAX;
    }
    queue->row_near = 0;
    return queue->row_end > 0;
}

/* Returns the first entry of the row if it comes before `in_heap`, which is the heap's first entry or NULL. */
static inline const struct queue_entry *first_in_row(struct queue *queue, const struct queue_entry *in_heap) {
    if (queue->row_at == queue->row_end && (in_heap != NULL || !refill(queue))) {
        return NULL;
    }
    const struct queue_entry *in_row = &queue->row[queue->row_at];
    return in_heap == NULL || entry_is_before(in_row, in_heap) ? in_row : NULL;
}

const struct queue_entry *queue_peek(struct queue *queue) {
    const struct queue_entry *in_heap = heap_peek(&queue->heap), *in_row = first_in_row(queue, in_heap);
    return in_row != NULL ? in_row : in_heap;
}

bool queue_pop(struct queue *queue, sim_time until, struct queue_entry *entry) {
    const struct queue_entry *in_heap = heap_peek(&queue->heap), *in_row = first_in_row(queue, in_heap);
    if (in_row != NULL) {
        *entry = *in_row;
        queue->row_at += entry->time <= until;
        return entry->time <= until;
    }
    if (in_heap == NULL || in_heap->time > until) {
        return false;
    }
    *entry = *in_heap;
    heap_drop(&queue->heap);
    return true;
}

void queue_each(const struct queue *queue, entry_visitor visit, void *context) {
    const struct queue_entry *entries = heap_entries(&queue->heap);
    for (uint32_t i = 0; i < queue->heap.count; i++) {
        visit(context, &entries[i]);
    }
    for (uint32_t i = queue->row_at; i < queue->row_end; i++) {
        visit(context, &queue->row[i]);
    }
    ladder_each(&queue->ladder, visit, context);
}
