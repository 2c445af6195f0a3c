/* Row locks: a write holds its key until it is committed, and other writes to that key wait. So one key takes at most
 * one write per commit time, however many writes the log could take at once. */
#include "models/leader/leader.h"

static bool needs_lock(const struct node *node, const struct request *request) {
    return leader_params(node)->row_locks && (OPERATIONS_ON_KEYS & 1u << request->kind) != 0;
}

bool leader_lock_row(struct node *node, struct leader_node *ld, const struct request *request) {
    if (!needs_lock(node, request)) {
        return true;
    }
    if (node_table_find(&ld->locked, request->key) == NULL) {
        node_table_add(node, &ld->locked, request->key, sizeof request->key);
        return true;
    }
    if (ld->blocked_count == ld->blocked_capacity) {
        ld->blocked_capacity = ld->blocked_capacity > 0 ? 2 * ld->blocked_capacity : 16;
        ld->blocked = node_resize(node, ld->blocked, ld->blocked_capacity * sizeof *ld->blocked);
    }
    ld->blocked[ld->blocked_count++] = *request;
    return false;
}

/* The waiting writes continue from a timer, because the log must not grow while it is being applied. */
void leader_unlock_row(struct node *node, struct leader_node *ld, const struct request *request) {
    if (!needs_lock(node, request)) {
        return;
    }
    node_table_remove(node, &ld->locked, node_table_find(&ld->locked, request->key));
    if (ld->blocked_count > 0 && !node_is_armed(node, LEADER_TIMER_UNLOCK)) {
        node_arm(node, LEADER_TIMER_UNLOCK, 0);
    }
}

/* A write whose caller has given up is cancelled; another attempt of it may be in the log. */
void leader_resume_blocked(struct node *node, struct leader_node *ld) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < ld->blocked_count && ld->role != LEADER_HALTED; i++) {
        struct request request = ld->blocked[i];
        if (request.deadline != 0 && request.deadline <= node_monotonic(node)) {
            node_reply(node, &request, (struct reply){.status = REPLY_UNKNOWN, .hint = NODE_NONE});
        } else if (node_table_find(&ld->locked, request.key) != NULL) {
            ld->blocked[kept++] = request;
        } else {
            leader_on_request(node, ld, &request);
        }
    }
    ld->blocked_count = kept;
}
