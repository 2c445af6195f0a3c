/* An entry of the event queue, and the order of entries. */
#ifndef SIM_ENGINE_ENTRY_H
#define SIM_ENGINE_ENTRY_H

#include "sim/spacelike.h"

#include <stdbool.h>

enum { QUEUE_SLOT_BITS = 24, QUEUE_SEQUENCE_BITS = 40 };

struct queue_entry {
    sim_time time;  /* not negative */
    uint64_t order; /* sequence << QUEUE_SLOT_BITS | slot */
};

typedef void (*entry_visitor)(void *context, const struct queue_entry *entry);

static inline uint32_t queue_entry_slot(const struct queue_entry *entry) {
    return (uint32_t)(entry->order & ((1u << QUEUE_SLOT_BITS) - 1));
}
static inline uint64_t queue_entry_sequence(const struct queue_entry *entry) {
    return entry->order >> QUEUE_SLOT_BITS;
}

/* Combines time and order into one number, so that comparing two entries needs no branch. A processor would mispredict
 * half of these branches. */
static inline unsigned __int128 entry_rank(const struct queue_entry *entry) {
    return (unsigned __int128)(uint64_t)entry->time << 64 | entry->order;
}
static inline bool entry_is_before(const struct queue_entry *a, const struct queue_entry *b) {
    return entry_rank(a) < entry_rank(b);
}

#endif
