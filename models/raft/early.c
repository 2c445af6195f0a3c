/* Appends that have overtaken others, with keeps_early.
 *
 * Real servers use ordered connections (dissertation 10.2.2). On a network that reorders, a follower that refused each
 * early append would make its leader probe again and again. So it keeps the append until the gap is filled, and refuses
 * it only if the gap lasts. For safety, that is the same as a message that arrives later. */
#include "models/raft/raft.h"

#include <assert.h>
#include <string.h>

enum { MOST_EARLY = 1024 }; /* the longest pipeline */

static const struct rf_append *early_at(const struct raft *raft, uint32_t place) {
    return raft->early[place].message.body;
}

static bool is_of_leader(const struct raft *raft, const struct rf_append *append) {
    return append->term == raft->ballot.term && raft->role == RF_FOLLOWER;
}

/* A leader that still looks for the end of this log needs its refusals at once. */
bool rf_keep_early(struct node *node, struct raft *raft, const struct message *message) {
    const struct rf_append *append = message->body;
    if (!rf_params(node)->keeps_early || append->prev_index <= rf_last_index(raft) ||
        append->term != raft->matched_term || raft->early_count == MOST_EARLY) {
        return false;
    }
    if (raft->early_count == raft->early_capacity) {
        raft->early_capacity = raft->early_capacity == 0 ? 16 : 2 * raft->early_capacity;
        raft->early = node_resize(node, raft->early, raft->early_capacity * sizeof *raft->early);
    }
    uint32_t place = raft->early_count++;
    for (; place > 0 && early_at(raft, place - 1)->prev_index > append->prev_index; place--) {
        raft->early[place] = raft->early[place - 1];
    }
    const sim_time wait = rf_params(node)->heartbeat / 4;
    raft->early[place] = (struct rf_early){*message, node_monotonic(node) + wait};
    raft->early[place].message.body = memcpy(node_alloc(node, message->body_bytes), append, message->body_bytes);
    if (!node_is_armed(node, RF_TIMER_EARLY)) {
        node_arm(node, RF_TIMER_EARLY, wait);
    }
    return true;
}

void rf_take_early(struct node *node, struct raft *raft) {
    uint32_t taken = 0;
    for (const uint32_t count = raft->early_count; taken < count; taken++) {
        const struct rf_append *append = early_at(raft, taken);
        if (is_of_leader(raft, append)) {
            if (append->prev_index > rf_last_index(raft)) {
                break;
            }
            rf_take_append(node, raft, &raft->early[taken].message);
            assert(raft->early_count == count); /* it was no longer early */
        }
        node_free(node, (void *)append);
    }
    if (taken > 0) {
        raft->early_count -= taken;
        memmove(raft->early, raft->early + taken, raft->early_count * sizeof *raft->early);
    }
}

/* The gap has lasted, so a message is lost. The refused appends stay, because the leader will fill the gap. */
void rf_early_timeout(struct node *node, struct raft *raft) {
    const sim_time now = node_monotonic(node);
    sim_time next = SIM_NEVER;
    for (uint32_t i = 0; i < raft->early_count; i++) {
        struct rf_early *early = &raft->early[i];
        if (early->due_at > now) {
            next = early->due_at < next ? early->due_at : next;
            continue;
        }
        early->due_at = SIM_NEVER;
        if (is_of_leader(raft, early_at(raft, i)) && early_at(raft, i)->prev_index > rf_last_index(raft)) {
            rf_refuse_append(node, raft, &early->message);
        }
    }
    if (next != SIM_NEVER) {
        node_arm(node, RF_TIMER_EARLY, next - now);
    }
}
