/* Fencing (Kleppmann, How to do distributed locking, 2016): a client with a lower token than an earlier client's has
 * lost its lock, whether it knows that or not. The highest token is stored as a value of its own next to the key, as a
 * Redis script would do, so replicas and the disk have it, too. For that, the upper half of all key numbers is
 * reserved. */
#include "models/memory/memory.h"

bool memory_lets_pass(struct node *node, struct memory_node *mem, struct memory_shard *shard,
                      const struct request *request) {
    if (request->fence == 0) {
        return true;
    }
    struct request note = {
        .kind = OP_WRITE, .key = ~request->key, .value = (int64_t)request->fence, .value_bytes = sizeof request->fence};
    int64_t greatest = stored_get(&shard->state.values, note.key).value;
    if (note.value > greatest) {
        memory_do(node, mem, shard, &note);
    }
    return note.value >= greatest;
}
