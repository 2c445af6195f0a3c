/* The wrong versions of the rules of Raft. Each changes the result of the correct rule, or adds a wrong step. */
#include "models/raft/bugs.h"

#include "models/raft/raft.h"

bool rf_has_bug(const struct node *node, enum rf_bug bug) {
    return rf_params(node)->bug == (int32_t)bug;
}

/* R01: a leader commits an older term's entry by counting its replicas. */
void rf_bug_count_older_terms(const struct node *node, bool *is_countable) {
    if (rf_has_bug(node, RF_BUG_R01)) {
        *is_countable = true;
    }
}

/* R02: a vote is sent before it is durable. */
void rf_bug_vote_before_sync(const struct node *node, disk_ticket *ticket) {
    if (rf_has_bug(node, RF_BUG_R02)) {
        *ticket = 0;
    }
}

/* R03: a node that steps down within its term forgets its vote. */
void rf_bug_forget_vote(struct node *node, struct raft *raft, uint64_t term) {
    if (rf_has_bug(node, RF_BUG_R03) && term == raft->ballot.term) {
        raft->ballot.voted_for = NODE_NONE;
        ballot_enter(node, &raft->ballot, term, NODE_NONE);
    }
}

/* R05: all entries after the message's last one are truncated, with or without a conflict. Compacted entries stay. */
void rf_bug_truncate_after_message(struct node *node, struct raft *raft, const struct rf_append *append) {
    if (!rf_has_bug(node, RF_BUG_R05)) {
        return;
    }
    uint64_t end = append->prev_index + append->count + 1;
    end = end < raft->log.first ? raft->log.first : end;
    if (end <= rf_last_index(raft)) {
        rf_log_truncate(node, raft, end);
    }
}

/* R06: a follower takes its whole log for the leader's. */
void rf_bug_commit_unverified(const struct node *node, const struct raft *raft, uint64_t *covered) {
    if (rf_has_bug(node, RF_BUG_R06)) {
        *covered = rf_last_index(raft);
    }
}

/* R08: compacted entries have no term in this log, which is mistaken for a conflict. */
void rf_bug_conflict_with_snapshot(struct node *node, struct raft *raft, uint64_t prev_index, bool *is_match) {
    if (!rf_has_bug(node, RF_BUG_R08) || prev_index == 0 || prev_index + 1 >= raft->log.first) {
        return;
    }
    const uint64_t first = raft->snapshot->position.index + 1;
    if (first <= rf_last_index(raft)) {
        rf_log_truncate(node, raft, first);
    }
    *is_match = false;
}

/* R09: a snapshot always replaces the log. R10: the log is kept whenever it is long enough. */
void rf_bug_misjudge_log(const struct node *node, const struct raft *raft, uint64_t index, bool *is_kept) {
    if (rf_has_bug(node, RF_BUG_R09)) {
        *is_kept = false;
    } else if (rf_has_bug(node, RF_BUG_R10)) {
        *is_kept = index <= rf_last_index(raft);
    }
}

/* R09: the entries after a snapshot are dropped even if its message is late. */
void rf_bug_drop_after_snapshot(struct node *node, struct raft *raft, uint64_t index) {
    if (rf_has_bug(node, RF_BUG_R09) && index >= raft->log.first && index < rf_last_index(raft)) {
        rf_log_truncate(node, raft, index + 1);
    }
}

/* A bug such as R05 or R09 may have dropped applied entries, which then cannot be trimmed. */
void rf_bug_trim_dropped_entries(const struct node *node, const struct raft *raft, uint64_t *index) {
    if (!rf_has_bug(node, RF_BUG_NONE) && *index > rf_last_index(raft)) {
        *index = rf_last_index(raft);
    }
}

/* R11: a leader changes the members before an entry of its term is committed. */
void rf_bug_change_before_first_commit(const struct node *node, bool *is_allowed) {
    if (rf_has_bug(node, RF_BUG_R11)) {
        *is_allowed = true;
    }
}

/* R12: any node that believes that it is leader answers at once. */
void rf_bug_read_unconfirmed(const struct node *node, bool *has_lease) {
    if (rf_has_bug(node, RF_BUG_R12)) {
        *has_lease = true;
    }
}

/* R13: a new leader trusts its commit index as it is. */
void rf_bug_read_before_first_commit(const struct node *node, uint64_t *least_index) {
    if (rf_has_bug(node, RF_BUG_R13)) {
        *least_index = 0;
    }
}

/* R14: leases are measured by the wall clock, which may jump. */
void rf_bug_lease_by_wall_clock(const struct node *node, sim_time *now) {
    if (rf_has_bug(node, RF_BUG_R14)) {
        *now = node_wall(node);
    }
}

/* R14: a lease has no margin for drift. R15: it outlasts a transfer of leadership. */
void rf_bug_stretch_lease(const struct node *node, sim_time *length, bool *is_void) {
    if (rf_has_bug(node, RF_BUG_R14)) {
        *length = rf_params(node)->election_timeout[0];
    } else if (rf_has_bug(node, RF_BUG_R15)) {
        *is_void = false;
    }
}

/* R16: the longer log gets the vote, whatever the term of its last entry. */
void rf_bug_compare_lengths(const struct node *node, const struct raft *raft, const struct rf_vote *asked,
                            bool *is_up_to_date) {
    if (rf_has_bug(node, RF_BUG_R16)) {
        *is_up_to_date = asked->last_index >= rf_last_index(raft);
    }
}

/* R17: votes and acknowledgements of earlier terms count. */
void rf_bug_count_old_replies(const struct node *node, bool *is_stale) {
    if (rf_has_bug(node, RF_BUG_R17)) {
        *is_stale = false;
    }
}

/* R18: a leader that steps down reports an operation as done, because its entry is still there. */
void rf_bug_confirm_uncommitted(const struct node *node, struct reply *reply) {
    if (rf_has_bug(node, RF_BUG_R18)) {
        reply->status = REPLY_OK;
    }
}

/* R19: a follower acknowledges entries that are only in memory. */
void rf_bug_acknowledge_before_sync(const struct node *node, const struct rf_append *append, uint64_t *covered,
                                    disk_ticket *ticket) {
    if (rf_has_bug(node, RF_BUG_R19)) {
        *covered = append->prev_index + append->count;
        *ticket = 0;
    }
}

/* R19: and a leader counts its own. */
void rf_bug_count_before_sync(const struct node *node, const struct raft *raft, uint64_t *reached) {
    if (rf_has_bug(node, RF_BUG_R19)) {
        *reached = rf_last_index(raft);
    }
}

/* R20: a snapshot's position is a record of its own, which is written after the state. */
void rf_bug_postpone_position(const struct node *node, struct raft *raft) {
    raft->is_position_due = rf_has_bug(node, RF_BUG_R20);
}

/* R20: returns true if the position was still to be written. */
bool rf_bug_write_position(struct node *node, struct raft *raft) {
    if (!raft->is_position_due) {
        return false;
    }
    raft->is_position_due = false;
    raft->snapshot_ticket =
        node_record_put(node, RF_RECORD_POSITION, &raft->snapshot->position, sizeof raft->snapshot->position);
    return true;
}

/* R20: after a crash, the position may belong to an earlier state. */
void rf_bug_read_position(const struct node *node, struct rf_snapshot *snapshot) {
    size_t bytes = 0;
    const struct rf_position *position = node_record_get(node, RF_RECORD_POSITION, &bytes);
    if (rf_has_bug(node, RF_BUG_R20) && position != NULL && bytes == sizeof *position) {
        snapshot->position = *position;
    }
}

/* R21: no pre-vote and no quorum check, whatever the parameters say. */
void rf_bug_switch_off(const struct node *node, bool *is_on) {
    if (rf_has_bug(node, RF_BUG_R21)) {
        *is_on = false;
    }
}

/* R22: the new voters decide alone before the joint configuration is committed. */
void rf_bug_leave_joint_at_once(struct node *node, struct raft *raft) {
    if (rf_has_bug(node, RF_BUG_R22) && raft->members.outgoing != 0) {
        rf_leave_joint(node, raft);
    }
}

/* R26: retries are not recognised. */
void rf_bug_ignore_session(const struct node *node, bool *has_session) {
    if (rf_has_bug(node, RF_BUG_R26)) {
        *has_session = false;
    }
}

/* R30: the log is trimmed first, and the snapshot is written after that. */
void rf_bug_trim_before_save(struct node *node, struct raft *raft, uint64_t limit, disk_ticket *after) {
    if (rf_has_bug(node, RF_BUG_R30)) {
        rf_log_trim(node, raft, limit);
        *after = node_disk_last(node);
    }
}

/* overwrite-leader-log: a new leader drops the entries that it does not know to be committed. */
void rf_bug_clean_log(struct node *node, struct raft *raft) {
    if (rf_has_bug(node, RF_BUG_OVERWRITE_LEADER_LOG) && rf_last_index(raft) > raft->commit_index) {
        rf_log_truncate(node, raft, raft->commit_index + 1);
    }
}

/* late-grant: a replica counts from the arrival of the leader's reply, however long that has travelled. */
void rf_bug_count_from_arrival(const struct node *node, struct grant *grant) {
    if (rf_has_bug(node, RF_BUG_LATE_GRANT)) {
        grant->asked_at = node_monotonic(node);
    }
}

/* long-grant: a read lease may outlast the leader's own. */
void rf_bug_grant_whole_lease(const struct node *node, struct grant_basis *basis) {
    if (rf_has_bug(node, RF_BUG_LONG_GRANT)) {
        basis->lease_left = basis->lease;
    }
}

/* early-snapshot: a snapshot waits only for the entries that it covers. */
void rf_bug_save_before_term(const struct node *node, bool *is_durable) {
    if (rf_has_bug(node, RF_BUG_EARLY_SNAPSHOT)) {
        *is_durable = true;
    }
}
