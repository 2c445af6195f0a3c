/* The bugs that the parameter `bug` plants in Raft. Each function that begins with rf_bug_ does nothing unless
 * its bug is chosen, so a reader of the protocol can skip the lines that call them. */
#ifndef MODELS_RAFT_BUGS_H
#define MODELS_RAFT_BUGS_H

#include "sim/spacelike.h"

#include <assert.h>

struct grant;
struct grant_basis;
struct raft;
struct rf_append;
struct rf_snapshot;
struct rf_vote;

/* Deliberate bugs. results/bugs has a scenario and a story for each. */
enum rf_bug {
    RF_BUG_NONE,
    RF_BUG_R01,
    RF_BUG_R02,
    RF_BUG_R03,
    RF_BUG_R05,
    RF_BUG_R06,
    RF_BUG_R08,
    RF_BUG_R09,
    RF_BUG_R10,
    RF_BUG_R11,
    RF_BUG_R12,
    RF_BUG_R13,
    RF_BUG_R14,
    RF_BUG_R15,
    RF_BUG_R16,
    RF_BUG_R17,
    RF_BUG_R18,
    RF_BUG_R19,
    RF_BUG_R20,
    RF_BUG_R21,
    RF_BUG_R22,
    RF_BUG_R26,
    RF_BUG_R30,
    RF_BUG_OVERWRITE_LEADER_LOG,
    RF_BUG_LATE_GRANT,
    RF_BUG_LONG_GRANT,
    RF_BUG_EARLY_SNAPSHOT
};

bool rf_has_bug(const struct node *node, enum rf_bug bug);

/* Asserts a rule that this bug breaks on purpose. */
#define rf_assert_unless(node, bug, condition) assert((condition) || rf_has_bug(node, bug))
/* Asserts a rule that rests on others, so that any bug may break it. */
#define rf_assert_sound(node, condition) assert(!rf_has_bug(node, RF_BUG_NONE) || (condition))

void rf_bug_count_older_terms(const struct node *node, bool *is_countable);
void rf_bug_vote_before_sync(const struct node *node, disk_ticket *ticket);
void rf_bug_forget_vote(struct node *node, struct raft *raft, uint64_t term);
void rf_bug_truncate_after_message(struct node *node, struct raft *raft, const struct rf_append *append);
void rf_bug_commit_unverified(const struct node *node, const struct raft *raft, uint64_t *covered);
void rf_bug_conflict_with_snapshot(struct node *node, struct raft *raft, uint64_t prev_index, bool *is_match);
void rf_bug_misjudge_log(const struct node *node, const struct raft *raft, uint64_t index, bool *is_kept);
void rf_bug_drop_after_snapshot(struct node *node, struct raft *raft, uint64_t index);
void rf_bug_trim_dropped_entries(const struct node *node, const struct raft *raft, uint64_t *index);
void rf_bug_change_before_first_commit(const struct node *node, bool *is_allowed);
void rf_bug_read_unconfirmed(const struct node *node, bool *has_lease);
void rf_bug_read_before_first_commit(const struct node *node, uint64_t *least_index);
void rf_bug_lease_by_wall_clock(const struct node *node, sim_time *now);
void rf_bug_stretch_lease(const struct node *node, sim_time *length, bool *is_void);
void rf_bug_compare_lengths(const struct node *node, const struct raft *raft, const struct rf_vote *asked,
                            bool *is_up_to_date);
void rf_bug_count_old_replies(const struct node *node, bool *is_stale);
void rf_bug_confirm_uncommitted(const struct node *node, struct reply *reply);
void rf_bug_acknowledge_before_sync(const struct node *node, const struct rf_append *append, uint64_t *covered,
                                    disk_ticket *ticket);
void rf_bug_count_before_sync(const struct node *node, const struct raft *raft, uint64_t *reached);
void rf_bug_postpone_position(const struct node *node, struct raft *raft);
bool rf_bug_write_position(struct node *node, struct raft *raft);
void rf_bug_read_position(const struct node *node, struct rf_snapshot *snapshot);
void rf_bug_switch_off(const struct node *node, bool *is_on);
void rf_bug_leave_joint_at_once(struct node *node, struct raft *raft);
void rf_bug_ignore_session(const struct node *node, bool *has_session);
void rf_bug_trim_before_save(struct node *node, struct raft *raft, uint64_t limit, disk_ticket *after);
void rf_bug_clean_log(struct node *node, struct raft *raft);
void rf_bug_count_from_arrival(const struct node *node, struct grant *grant);
void rf_bug_grant_whole_lease(const struct node *node, struct grant_basis *basis);
void rf_bug_save_before_term(const struct node *node, bool *is_durable);

#endif
