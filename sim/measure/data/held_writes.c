#include "sim/measure/data/held_writes.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"

#include <stdlib.h>

/* Packs session and sequence into one number. The sessions and sequences of clients are small enough to fit. Those of
 * nodes are not, but they are never looked up. */
static uint64_t name_of(uint64_t session, uint64_t sequence) {
    return session <= UINT32_MAX && sequence <= UINT32_MAX ? session << 32 | sequence : 0;
}

static void tell(void *context, uint64_t session, uint64_t sequence) {
    struct held_writes *held = context;
    uint64_t name = name_of(session, sequence);
    if (name != 0) {
        held->names = memory_reserve(held->names, held->count, &held->capacity, sizeof *held->names);
        held->names[held->count++] = name;
    }
}

void held_writes_collect(struct held_writes *held, const struct cluster *cluster, uint32_t system) {
    const struct system_config *config = cluster_system(cluster, system);
    const node_id leader = cluster_serving_leader(cluster, system);
    for (node_id node = config->first_node; node < config->first_node + config->nodes; node++) {
        /* What only a deposed leader has is never served again, even if it never learns of its successor. */
        if (leader == NODE_NONE || node == leader) {
            cluster_writes(cluster, node, tell, held);
        }
    }
    if (held->count > 0) {
        qsort(held->names, held->count, sizeof *held->names, compare_uint64s);
    }
    held->is_made = true;
}

void held_writes_free(struct held_writes *held) {
    free(held->names);
    *held = (struct held_writes){0};
}

bool held_writes_has(const struct held_writes *held, const struct load *load, const struct operation *operation) {
    uint64_t name = name_of(load_session_of(load, operation->process), operation->sequence);
    return held->count > 0 && bsearch(&name, held->names, held->count, sizeof name, compare_uint64s) != NULL;
}
