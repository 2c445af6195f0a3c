/* The bugs that the parameter `bug` plants in the leaderless store. Each function that begins with quorum_bug_ does
 * nothing unless its bug is chosen, so a reader of the protocol can skip the lines that call them. */
#ifndef MODELS_QUORUM_BUGS_H
#define MODELS_QUORUM_BUGS_H

#include "sim/spacelike.h"

#include <assert.h>

struct quorum;
struct quorum_data;

/* Deliberate bugs. results/bugs has a scenario and a story for each. */
enum quorum_bug {
    QUORUM_BUG_NONE,
    QUORUM_BUG_Q01,
    QUORUM_BUG_Q02,
    QUORUM_BUG_Q03,
    QUORUM_BUG_Q04,
    QUORUM_BUG_Q05,
    QUORUM_BUG_Q06,
    QUORUM_BUG_UNSTORED_WRITE,
    QUORUM_BUG_UNSTORED_REPAIR,
    QUORUM_BUG_OLD_HINT,
    QUORUM_BUG_MOVED_KEY,
    QUORUM_BUG_ONE_GIVER,
    QUORUM_BUG_UNSTORED_DELETION
};

bool quorum_has_bug(const struct node *node, enum quorum_bug bug);

/* Asserts a rule that this bug breaks on purpose. */
#define quorum_assert_unless(node, bug, condition) assert((condition) || quorum_has_bug(node, bug))
/* Asserts a rule that rests on others, so that any bug may break it. */
#define quorum_assert_sound(node, condition) assert(quorum_params(node)->bug != QUORUM_BUG_NONE || (condition))

void quorum_bug_need_one_reply(const struct node *node, uint32_t *needed);
void quorum_bug_count_stand_ins(const struct node *node, bool may_write, bool *is_sloppy);
bool quorum_bug_repairs_blindly(struct node *node, struct quorum *quorum, const struct quorum_data *data,
                                disk_ticket *ticket);
void quorum_bug_stamp_by_coordinator(const struct node *node, int32_t *source);
void quorum_bug_skip_repair(const struct node *node, int32_t *repair);
void quorum_bug_forget_sent_hints(struct node *node, struct quorum *quorum, uint32_t home);
bool quorum_bug_skips_foreign_key(const struct node *node, const struct quorum *quorum, uint64_t key, uint32_t type);
bool quorum_bug_skips_removal(const struct node *node, const struct quorum *quorum, uint32_t home, uint64_t key);
void quorum_bug_ignore_regions(const struct node *node, bool *needs_all);
void quorum_bug_skip_old_deletion(const struct node *node, bool *may_skip);

#endif
