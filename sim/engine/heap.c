#include "sim/engine/heap.h"

static inline uint32_t earliest_child(const struct queue_entry *entries, uint32_t first, uint32_t end) {
    if (first + 4 <= end) {
        uint32_t left = first + entry_is_before(&entries[first + 1], &entries[first]);
        uint32_t right = first + 2 + entry_is_before(&entries[first + 3], &entries[first + 2]);
        return entry_is_before(&entries[right], &entries[left]) ? right : left;
    }
    uint32_t best = first;
    for (uint32_t child = first + 1; child < end; child++) {
        best = entry_is_before(&entries[child], &entries[best]) ? child : best;
    }
    return best;
}

/* Inserts an entry at the empty root, and sifts it down to its place. */
static void sink(struct heap *heap, struct queue_entry entry) {
    struct queue_entry *entries = heap->entries;
    uint32_t end = heap->count + HEAP_FIRST, at = HEAP_FIRST;
    for (uint32_t child = 4 * at - 8; child < end; child = 4 * at - 8) {
        uint32_t best = earliest_child(entries, child, end);
        if (!entry_is_before(&entries[best], &entry)) {
            break;
        }
        entries[at] = entries[best];
        at = best;
    }
    entries[at] = entry;
}

void heap_fill_gap(struct heap *heap, sim_time time, uint64_t order) {
    heap->has_gap = false;
    heap->count++;
    sink(heap, (struct queue_entry){time, order});
}

void heap_append(struct heap *heap, struct queue_entry entry) {
    if (heap->count + HEAP_FIRST >= heap->capacity) {
        heap->entries =
            arena_array_reserve(heap->arena, heap->entries, heap->count + HEAP_FIRST, &heap->capacity, sizeof entry);
    }
    struct queue_entry *entries = heap->entries;
    uint32_t at = heap->count++ + HEAP_FIRST;
    while (at > HEAP_FIRST) {
        uint32_t parent = at / 4 + 2;
        if (!entry_is_before(&entry, &entries[parent])) {
            break;
        }
        entries[at] = entries[parent];
        at = parent;
    }
    entries[at] = entry;
}

void heap_close_gap(struct heap *heap) {
    heap->has_gap = false;
    if (heap->count > 0) {
        sink(heap, heap->entries[heap->count + HEAP_FIRST]);
    }
}

struct queue_entry *heap_entries(const struct heap *heap) {
    return heap->count == 0 ? NULL : heap->entries + HEAP_FIRST + heap->has_gap;
}
