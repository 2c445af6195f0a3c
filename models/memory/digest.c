/* Hashes everything in a state that affects its future, for searches that try every order of events. It supports only
 * keys that are on a single node, never expire, and are never evicted. */
#include "models/memory/memory.h"

bool memory_digest(const struct node *node, const void *state, const struct message *message, uint64_t *hash) {
    const struct memory_node *mem = state;
    if (message != NULL || mem->config != NULL || memory_params(node)->most_keys > 0) {
        return false;
    }
    const struct memory_shard *shard = &mem->shards[0];
    *hash = probe_hash(stored_state_hash(&shard->state), shard->floor);
    *hash = probe_hash(probe_hash(*hash, mem->written), mem->log_length);
    return shard->watches.count == 0 && shard->expiries.count == 0 && mem->unwritten_count == 0 && !mem->is_stuck &&
           mem->base_ticket == 0;
}
