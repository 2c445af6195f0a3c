/* Fencing (Kleppmann, How to do distributed locking, 2016): a client whose token is lower than one already seen has
 * lost its lock, whether it knows that or not.
 *
 * The highest token is stored as a separate value next to the key, as a Redis script would store it, so replicas and
 * the disk have it too. The upper half of the key space is reserved for these values. */
#include "models/memory/memory.h"

#include <assert.h>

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
        assert(stored_get(&shard->state.values, note.key).value == note.value); /* older tokens fail from now on */
    }
    return note.value >= greatest;
}
