/* The bugs that the parameter `bug` plants in the feed. Each function that begins with feed_bug_ does nothing unless
 * its bug is chosen, so a reader of the protocol can skip the lines that call them. */
#ifndef MODELS_FEED_BUGS_H
#define MODELS_FEED_BUGS_H

#include "sim/spacelike.h"

#include <assert.h>

struct feed;
struct feed_task;

enum feed_bug {
    FEED_BUG_NONE,
    FEED_BUG_F01,
    FEED_BUG_F02,
    FEED_BUG_EARLY,
    FEED_BUG_COUNTS,
    FEED_BUG_UNSURE,
    FEED_BUG_CAP,
    FEED_BUG_SHORT_IDS
};

bool feed_has_bug(const struct node *node, enum feed_bug bug);

/* Asserts a rule that this bug breaks on purpose. */
#define feed_assert_unless(node, bug, condition) assert((condition) || feed_has_bug(node, bug))

bool feed_bug_records_follow_last(struct node *node, struct feed *feed, struct feed_task *task);
void feed_bug_keep_duplicate(const struct node *node, bool *is_double);
void feed_bug_acknowledge_early(struct node *node, struct feed *feed, uint32_t posts);
void feed_bug_skip_acknowledgement(const struct node *node, bool *is_due);
void feed_bug_count_author(const struct node *node, const struct feed *feed, uint64_t author, bool *is_pushed);
bool feed_bug_replies_before_queue(const struct node *node);
bool feed_bug_caps_by_arrival(const struct node *node);
void feed_bug_wrap_time(const struct node *node, sim_time *at);

#endif
