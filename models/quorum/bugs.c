/* The wrong versions of the rules of the leaderless store. Each changes the result of the correct rule, or adds a wrong
 * step. */
#include "models/quorum/bugs.h"

#include "models/quorum/quorum.h"

bool quorum_has_bug(const struct node *node, enum quorum_bug bug) {
    return quorum_params(node)->bug == (int32_t)bug;
}

/* Q01: one reply is enough, whatever the parameters say. */
void quorum_bug_need_one_reply(const struct node *node, uint32_t *needed) {
    if (quorum_has_bug(node, QUORUM_BUG_Q01)) {
        *needed = 1;
    }
}

/* Q02: stand-ins count towards a write's quorum, although reads do not ask them. */
void quorum_bug_count_stand_ins(const struct node *node, bool may_write, bool *is_sloppy) {
    if (quorum_has_bug(node, QUORUM_BUG_Q02) && may_write) {
        *is_sloppy = true;
    }
}

/* Q03: a repair stores its version without comparing it. Returns true if it has done so. */
bool quorum_bug_repairs_blindly(struct node *node, struct quorum *quorum, const struct quorum_data *data,
                                disk_ticket *ticket) {
    if (!quorum_has_bug(node, QUORUM_BUG_Q03)) {
        return false;
    }
    *ticket = quorum_replace(node, quorum, data);
    return true;
}

/* Q04: writes are always ordered by the coordinator's wall clock. */
void quorum_bug_stamp_by_coordinator(const struct node *node, int32_t *source) {
    if (quorum_has_bug(node, QUORUM_BUG_Q04)) {
        *source = QUORUM_STAMP_COORDINATOR;
    }
}

/* Q05: a read returns its value without the second phase. */
void quorum_bug_skip_repair(const struct node *node, int32_t *repair) {
    if (quorum_has_bug(node, QUORUM_BUG_Q05)) {
        *repair = QUORUM_REPAIR_NONE;
    }
}

/* Q06: hints are deleted without waiting for an acknowledgement. */
void quorum_bug_forget_sent_hints(struct node *node, struct quorum *quorum, uint32_t home) {
    for (; quorum_has_bug(node, QUORUM_BUG_Q06) && quorum->hints_in_flight[home] > 0; quorum->hints_in_flight[home]--) {
        const uint64_t key = quorum_cell_at(&quorum->hints[home], 0)->key;
        quorum_discard(node, quorum, home, quorum_cell_at(&quorum->hints[home], 0));
        quorum_mark_hint(node, quorum, key, true);
    }
}

/* unstored-write, unstored-repair: a node acknowledges a key that is foreign in its own view, and does not store it. */
bool quorum_bug_skips_foreign_key(const struct node *node, const struct quorum *quorum, uint64_t key, uint32_t type) {
    return quorum_has_bug(node, type == QUORUM_WRITE_ACK ? QUORUM_BUG_UNSTORED_WRITE : QUORUM_BUG_UNSTORED_REPAIR) &&
           quorum_is_foreign(node, quorum, key) && node_table_find(&quorum->table, key) == NULL;
}

/* old-hint, moved-key: a hint, or a key that has moved away, is removed only from memory. */
bool quorum_bug_skips_removal(const struct node *node, const struct quorum *quorum, uint32_t home, uint64_t key) {
    if (home != QUORUM_NO_HOME) {
        return quorum_has_bug(node, QUORUM_BUG_OLD_HINT);
    }
    return quorum_has_bug(node, QUORUM_BUG_MOVED_KEY) && quorum_is_foreign(node, quorum, key);
}

/* one-giver: only the owner that loses a key streams it, even to another region. */
void quorum_bug_ignore_regions(const struct node *node, bool *needs_all) {
    if (quorum_has_bug(node, QUORUM_BUG_ONE_GIVER)) {
        *needs_all = false;
    }
}

/* unstored-deletion: a deletion that seems older than the grace period is acknowledged, and not stored. */
void quorum_bug_skip_old_deletion(const struct node *node, bool *may_skip) {
    if (quorum_has_bug(node, QUORUM_BUG_UNSTORED_DELETION)) {
        *may_skip = true;
    }
}
