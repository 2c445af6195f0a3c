/* Following and unfollowing.
 *
 * A new follower gets the author's latest posts after the follow is recorded. A post is added to its author's list
 * before it is pushed (post.c). So either the pushing node sees the new follower, or the follower finds the post in the
 * list. A post that arrives by both routes is shown once (merge.c).
 *
 * With sets that merge, each of the two may miss the other. So pages then also fetch new followees' lists (load.c). */
#include "models/feed/feed.h"

#include <assert.h>

enum { STEP_FOLLOWEES, STEP_FOLLOWERS };

static void note(struct node *node, struct feed *feed, struct feed_task *task, enum feed_list list, uint64_t user,
                 uint64_t other, uint32_t step) {
    struct request append = node_step(node, &task->request, step);
    append.kind = OP_APPEND;
    append.key = feed_key(list, user);
    append.value = feed_number(&feed->numbers, task->request.clock, other, task->request.kind == OP_FOLLOW);
    append.value_bytes = sizeof append.value;
    assert(feed_number_is_odd(append.value) == (task->request.kind == OP_FOLLOW));
    feed_ask_write(node, feed, task, FEED_FOLLOWS, &append);
}

void feed_follow_record(struct node *node, struct feed *feed, struct feed_task *task) {
    uint64_t user = task->request.key, other = (uint64_t)task->request.value;
    note(node, feed, task, FEED_LIST_FOLLOWEES, user, other, STEP_FOLLOWEES);
    note(node, feed, task, FEED_LIST_FOLLOWERS, other, user, STEP_FOLLOWERS);
    task->step = FEED_FOLLOW_CHANGED;
}

void feed_follow_read_posts(struct node *node, struct feed *feed, struct feed_task *task) {
    assert(task->open == 0); /* a post that this read misses is pushed to the new follower */
    feed_read_add(node, feed, task, FEED_POSTS, feed_key(FEED_LIST_POSTS, (uint64_t)task->request.value));
    feed_ask_reads(node, feed, task);
    task->step = FEED_FOLLOW_READ;
}

/* Copies the author's latest posts to the new follower's timeline. Returns false if there are none. */
bool feed_follow_fill(struct node *node, struct feed *feed, struct feed_task *task) {
    int64_t numbers[PARTS_MOST];
    struct operation_part appends[PARTS_MOST];
    size_t count =
        feed_newest_of_list(node, feed, task->reads[0].value, numbers, (uint32_t)feed_params(node)->backfill);
    for (size_t i = 0; i < count; i++) {
        appends[i] = (struct operation_part){
            .kind = OP_APPEND, .key = feed_key(FEED_LIST_TIMELINE, task->request.key), .value = numbers[count - 1 - i]};
    }
    if (count > 0 && feed->jobs > 0) {
        node_reached(node, "a follow copies older posts while a push runs");
    }
    task->step = FEED_FOLLOW_FILLED;
    if (count > 0) {
        task->open +=
            feed_ask_appends(node, feed, appends, (uint32_t)count, task->request.deadline, feed_tag(task->id));
    }
    return count > 0;
}

bool feed_follow_needs_posts(const struct node *node, const struct feed *feed, const struct request *request) {
    return request->kind == OP_FOLLOW && feed_is_pushed(node, feed, (uint64_t)request->value, request->key) &&
           feed_has_timeline(node, feed, request->key) && feed_params(node)->backfill > 0;
}

/* The change is recorded before the author's older posts are copied. A post in between is then pushed to the new
 * follower, or copied, or both. */
void feed_follow_go_on(struct node *node, struct feed *feed, struct feed_task *task) {
    if (task->has_failed || (task->step == FEED_FOLLOW_FILLED && task->result == 0)) {
        feed_task_end(node, feed, task, (struct reply){.status = REPLY_UNKNOWN});
    } else if (feed_bug_records_follow_last(node, feed, task)) {
        return;
    } else if (task->step == FEED_FOLLOW_BEGIN) {
        feed_follow_record(node, feed, task);
    } else if (task->step == FEED_FOLLOW_CHANGED && feed_follow_needs_posts(node, feed, &task->request)) {
        feed_follow_read_posts(node, feed, task);
    } else if (task->step != FEED_FOLLOW_READ || !feed_follow_fill(node, feed, task)) {
        assert(!task->has_failed); /* only the client's retry would bring the older posts */
        feed_task_end(node, feed, task, (struct reply){.status = REPLY_OK});
    }
}
