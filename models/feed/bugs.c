/* The wrong versions of the rules of the feed. Each changes the result of the correct rule, or adds a wrong step. */
#include "models/feed/bugs.h"

#include "models/feed/feed.h"

bool feed_has_bug(const struct node *node, enum feed_bug bug) {
    return feed_params(node)->bug == (int32_t)bug;
}

/* F01: a follow copies the older posts first, and records the change a little later. Returns true if it took the step.
 */
bool feed_bug_records_follow_last(struct node *node, struct feed *feed, struct feed_task *task) {
    if (!feed_has_bug(node, FEED_BUG_F01) || !feed_follow_needs_posts(node, feed, &task->request)) {
        return false;
    }
    if (task->step == FEED_FOLLOW_BEGIN) {
        feed_follow_read_posts(node, feed, task);
    } else if (task->step == FEED_FOLLOW_READ && feed_follow_fill(node, feed, task)) {
        return true;
    } else if (task->step == FEED_FOLLOW_FILLED) {
        task->step = FEED_FOLLOW_WAITED;
        task->is_waiting = true;
        feed_try_later(node);
    } else if (task->step == FEED_FOLLOW_WAITED) {
        feed_follow_record(node, feed, task);
    } else {
        feed_task_end(node, feed, task, (struct reply){.status = REPLY_OK});
    }
    return true;
}

/* F02: a page shows a post as often as it was pushed. */
void feed_bug_keep_duplicate(const struct node *node, bool *is_double) {
    if (feed_has_bug(node, FEED_BUG_F02)) {
        *is_double = false;
    }
}

/* early-acknowledgement: posts are acknowledged when they arrive from the queue. */
void feed_bug_acknowledge_early(struct node *node, struct feed *feed, uint32_t posts) {
    if (feed_has_bug(node, FEED_BUG_EARLY) && posts > 0) {
        feed_acknowledge(node, feed, feed->received);
    }
}

/* early-acknowledgement: and not when they are pushed. */
void feed_bug_skip_acknowledgement(const struct node *node, bool *is_due) {
    if (feed_has_bug(node, FEED_BUG_EARLY)) {
        *is_due = false;
    }
}

/* two-counts: the push counts authors as their own followers, but pages do not. */
void feed_bug_count_author(const struct node *node, const struct feed *feed, uint64_t author, bool *is_pushed) {
    if (feed_has_bug(node, FEED_BUG_COUNTS) && feed_params(node)->fanout == FEED_HYBRID) {
        size_t count;
        feed_followers(feed, author, &count);
        *is_pushed = count + 1 < (size_t)feed_params(node)->threshold;
    }
}

/* unsure-job: the author gets the reply before the queue has the post. */
bool feed_bug_replies_before_queue(const struct node *node) {
    return feed_has_bug(node, FEED_BUG_UNSURE);
}

/* cap-by-arrival: a list keeps the entries that arrived last, however old their posts are. */
bool feed_bug_caps_by_arrival(const struct node *node) {
    return feed_has_bug(node, FEED_BUG_CAP);
}

/* short-ids: a post's number has only 32 bits for nanoseconds, so later posts get lower numbers. */
void feed_bug_wrap_time(const struct node *node, sim_time *at) {
    if (feed_has_bug(node, FEED_BUG_SHORT_IDS)) {
        *at %= INT64_C(1) << 32;
    }
}
