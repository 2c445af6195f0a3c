/* A machine that replaces a removed one of the same name.
 *
 * Old entries of the log name its predecessor, perhaps as the only voter. With such a configuration it could elect
 * itself, and lack committed entries. A real cluster gives the new machine another id instead. So a newcomer stands for
 * election only after it has once had all committed entries. A record on its disk says so, also after a restart. */
#include "models/raft/raft.h"

#include <assert.h>

static void set_catching_up(struct node *node, struct raft *raft, bool is_catching_up) {
    const uint64_t record = is_catching_up;
    raft->is_catching_up = is_catching_up;
    node_record_put(node, RF_RECORD_CATCHING_UP, &record, sizeof record);
}

void rf_welcome_newcomer(struct node *node, struct raft *raft) {
    assert(raft->is_newcomer && raft->leader != NODE_NONE);
    raft->is_newcomer = false;
    set_catching_up(node, raft, true);
}

void rf_recover_newcomer(const struct node *node, struct raft *raft) {
    size_t bytes = 0;
    const uint64_t *record = node_record_get(node, RF_RECORD_CATCHING_UP, &bytes);
    raft->is_catching_up = record != NULL && bytes == sizeof *record && *record != 0;
}

/* An entry of the leader's term follows all that earlier leaders have committed (Raft 5.4.1). */
void rf_note_catch_up(struct node *node, struct raft *raft, const struct rf_append *append) {
    assert(raft->is_catching_up);
    const uint64_t covered = append->prev_index + append->count;
    const uint64_t durable = rf_durable_index(node, raft, covered);
    if (durable >= append->commit_index && rf_term_at(raft, durable) == append->term) {
        set_catching_up(node, raft, false);
    }
}
