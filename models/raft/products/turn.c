/* A node that works in turns, with heartbeats_wait (etcd 3.4, start in etcdserver/raft.go).
 *
 * In each turn, etcd's Raft loop hands on the committed entries and the read indices, and syncs the new entries. A
 * leader sends its messages before that sync, and a follower after it. What happens during the sync waits for the next
 * turn. So a slow disk delays all that a node does, even if the others have committed without it.
 *
 * The log and the database each ask for one sync at a time, so they alternate at the disk. A node of the model writes
 * its entries at once, and they would share the database's sync. So such a turn asks for one more. */
#include "models/raft/products/internal.h"

bool rf_is_in_turn(const struct node *node, const struct raft *raft) {
    return !node_disk_done(node, raft->products->turn.ticket);
}

static bool has_new_entries(const struct raft *raft) {
    return !raft->is_installing && rf_ticket_at(raft, rf_last_index(raft)) > raft->products->turn.taken;
}

disk_ticket rf_turn_ticket(const struct node *node, const struct raft *raft) {
    if (rf_params(node)->heartbeats_wait && raft->role != RF_LEADER && has_new_entries(raft)) {
        return rf_ticket_at(raft, rf_last_index(raft));
    }
    return raft->products->turn.ticket;
}

/* etcd's Raft loop sends a batch, syncs it, and only then takes the next one (etcdserver/raft.go). So a message waits
 * for the sync that is under way, unless its own entries are part of that sync. */
disk_ticket rf_append_ticket(const struct node *node, struct raft *raft, uint64_t prev_index, uint64_t count) {
    if (!rf_params(node)->heartbeats_wait) {
        return 0;
    }
    const struct rf_turn *turn = &raft->products->turn;
    const uint64_t last = count > 0 ? prev_index : rf_last_index(raft);
    const uint64_t durable = rf_durable_index(node, raft, last);
    const disk_ticket ticket = durable < last ? rf_ticket_at(raft, durable + 1) : 0;
    const bool is_of_turn = count > 0 && rf_ticket_at(raft, prev_index + count) == turn->taken;
    return is_of_turn || ticket > turn->added ? ticket : turn->added;
}

/* An entry that is committed before this node has synced it waits for that sync too (shouldWaitWALSync). */
uint64_t rf_hand_on_entries(const struct node *node, struct raft *raft) {
    struct rf_turn *turn = &raft->products->turn;
    if (!rf_is_in_turn(node, raft)) {
        const uint64_t durable = rf_durable_index(node, raft, raft->commit_index);
        turn->last_to_apply = durable < raft->commit_index ? durable : raft->commit_index;
    }
    return turn->last_to_apply;
}

void rf_take_turn(struct node *node, struct raft *raft) {
    struct rf_turn *turn = &raft->products->turn;
    if (raft->role == RF_HALTED || rf_is_in_turn(node, raft)) {
        return;
    }
    raft->products->loop.awaits_turn = false;
    if (raft->applied_index < raft->commit_index) {
        rf_resume_applying(node, raft);
    }
    if (has_new_entries(raft)) {
        turn->taken = rf_ticket_at(raft, rf_last_index(raft));
        const bool has_shared = turn->added > 0 && turn->ticket == turn->added && node_disk_done(node, turn->taken);
        if (rf_is_saving(raft) || has_shared) {
            turn->added = rf_ask_for_sync(node, raft);
        }
        turn->ticket = turn->added > turn->taken ? turn->added : turn->taken;
    }
}
