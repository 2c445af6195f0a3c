/* The newest changes of a shard (Redis: the replication backlog). */
#include "models/memory/memory.h"

#include <assert.h>

static struct memory_change *place_of(const struct memory_backlog *backlog, uint64_t offset) {
    return &backlog->changes[offset & (backlog->capacity - 1)];
}

const struct memory_change *memory_backlog_get(const struct memory_backlog *backlog, uint64_t offset) {
    const struct memory_change *change = backlog->capacity > 0 ? place_of(backlog, offset) : NULL;
    return change != NULL && change->offset == offset && offset != 0 ? change : NULL;
}

static void grow(struct node *node, struct memory_backlog *backlog) {
    struct memory_backlog before = *backlog;
    backlog->capacity = before.capacity == 0 ? 64 : 2 * before.capacity;
    backlog->changes = node_alloc(node, backlog->capacity * sizeof *backlog->changes);
    for (uint32_t i = 0; i < before.capacity; i++) {
        if (before.changes[i].offset != 0) {
            *place_of(backlog, before.changes[i].offset) = before.changes[i];
        }
    }
    node_free(node, before.changes);
}

bool memory_backlog_put(struct node *node, struct memory_backlog *backlog, const struct memory_change *change,
                        uint64_t applied) {
    uint64_t most = (uint64_t)memory_params(node)->backlog;
    if (change->offset > applied + most) {
        return false;
    }
    if (backlog->capacity == 0) {
        backlog->first = applied;
        grow(node, backlog);
    }
    while (backlog->capacity < most && change->offset - backlog->first >= backlog->capacity) {
        grow(node, backlog);
    }
    /* A change that waits for earlier ones is not overwritten. */
    assert(place_of(backlog, change->offset)->offset <= applied ||
           place_of(backlog, change->offset)->offset == change->offset);
    *place_of(backlog, change->offset) = *change;
    return true;
}

void memory_backlog_clear(struct node *node, struct memory_backlog *backlog) {
    node_free(node, backlog->changes);
    *backlog = (struct memory_backlog){0};
}

void memory_backlog_cut(struct memory_backlog *backlog, uint64_t offset) {
    for (uint32_t i = 0; i < backlog->capacity; i++) {
        if (backlog->changes[i].offset > offset) {
            backlog->changes[i].offset = 0;
        }
    }
}
