/* Posting and retracting.
 *
 * The post is written first, then the author's list and timeline, and then the job that pushes it. So any node that
 * reads a post's number finds the post, and a post that is being pushed is already in the list that new followers get
 * (follow.c). The author gets a reply when the queue has the job; otherwise a crash could leave a post that no follower
 * ever sees. A retry takes the same steps with the same number. */
#include "models/feed/feed.h"

#include <assert.h>

enum step { BEGIN, CLAIMED, LOOKED, LISTED, SENT };
enum { STEP_POST, STEP_LIST, STEP_TIMELINE, STEP_JOB };

static int64_t number_of(const struct node *node, const struct feed *feed, const struct request *post) {
    uint64_t low = probe_hash(probe_hash(0, post->session), post->sequence);
    sim_time at = post->clock;
    feed_bug_wrap_time(node, &at);
    return feed_number(&feed->numbers, at, post->key, low);
}

/* Writes only if the key is empty: a late duplicate of this request must not restore a post that was retracted
 * meanwhile. A set keeps its retraction anyway. */
static void claim(struct node *node, struct feed *feed, struct feed_task *task) {
    struct request post = node_step(node, &task->request, STEP_POST);
    post.kind = feed->used[FEED_POSTS].has_sets ? OP_PUT : OP_CAS;
    post.key = (uint64_t)number_of(node, feed, &task->request);
    post.value = task->request.value;
    post.value_bytes = task->request.value_bytes;
    assert(feed_number_user(&feed->numbers, (int64_t)post.key) == task->request.key); /* a number names its author */
    node_start_stopwatch(node, post.key, &task->request);
    feed_ask_write(node, feed, task, FEED_POSTS, &post);
}

static void append(struct node *node, struct feed *feed, struct feed_task *task, enum feed_use use, uint64_t key,
                   uint32_t step) {
    struct request append = node_step(node, &task->request, step);
    append.kind = OP_APPEND;
    append.key = key;
    append.value = number_of(node, feed, &task->request);
    append.value_bytes = sizeof append.value;
    feed_ask_write(node, feed, task, use, &append);
}

static void list(struct node *node, struct feed *feed, struct feed_task *task) {
    assert(task->open == 0); /* a reader that finds the number in a list also finds the post */
    uint64_t author = task->request.key;
    append(node, feed, task, FEED_POSTS, feed_key(FEED_LIST_POSTS, author), STEP_LIST);
    if (feed_has_timeline(node, feed, author)) {
        append(node, feed, task, FEED_TIMELINES, feed_key(FEED_LIST_TIMELINE, author), STEP_TIMELINE);
    }
}

static void send(struct node *node, struct feed *feed, struct feed_task *task) {
    assert(task->open == 0); /* a follower that the job misses finds the post in its list */
    struct request job = node_step(node, &task->request, STEP_JOB);
    job.kind = OP_SEND;
    job.key = FEED_QUEUE;
    job.value = number_of(node, feed, &task->request);
    job.value_bytes = sizeof job.value;
    feed_ask_write(node, feed, task, FEED_JOBS, &job);
}

static void finish_post(struct node *node, struct feed *feed, struct feed_task *task, enum reply_status status) {
    assert(status != REPLY_OK || task->step == SENT);
    feed_task_end(node, feed, task, (struct reply){.status = status, .value = number_of(node, feed, &task->request)});
}

/* Called when the number is already taken. Returns true if an earlier attempt of this post took it, and false if
 * another post with the same author and time did. */
static bool is_mine(const struct feed_task *task) {
    int64_t there = task->reads[0].value;
    return there == task->request.value || there == FEED_RETRACTED;
}

/* Page loads use the same set of celebrities (feed->pulled), so that every post is either pushed or fetched. */
static bool is_pushed(const struct node *node, const struct feed *feed, uint64_t author) {
    bool is_for_timelines = feed_params(node)->fanout != FEED_PULL && author > feed->pulled;
    feed_bug_count_author(node, feed, author, &is_for_timelines);
    return is_for_timelines;
}

static void report_pending(struct node *node, int64_t post) {
    static const uint32_t metrics[] = {FEED_WAIT, FEED_DELIVERY, FEED_LAST};
    const sim_time age = feed_age(node, post);
    for (size_t i = 0; i < sizeof metrics / sizeof metrics[0]; i++) {
        node_probe(node, PROBE_PENDING, metrics[i], (uint64_t)post, (uint64_t)age);
    }
}

void feed_post_go_on(struct node *node, struct feed *feed, struct feed_task *task) {
    if (task->has_failed) {
        feed_mark_post(node, feed, &task->request, number_of(node, feed, &task->request),
                       task->step == SENT ? FEED_NOT_QUEUED : FEED_NOT_STORED);
        finish_post(node, feed, task, REPLY_UNKNOWN);
        return;
    }
    switch ((enum step)task->step) {
    case BEGIN:
        task->step = CLAIMED;
        node_probe(node, PROBE_REACH, (uint64_t)number_of(node, feed, &task->request), 0, 0);
        claim(node, feed, task);
        break;
    case CLAIMED:
        if (task->result == 0) {
            node_reached(node, "a retry finds the number of its post taken");
            task->step = LOOKED;
            feed_read_add(node, feed, task, FEED_POSTS, (uint64_t)number_of(node, feed, &task->request));
            feed_ask_reads(node, feed, task);
            break;
        }
        task->step = LISTED;
        list(node, feed, task);
        break;
    case LOOKED:
        if (!is_mine(task)) {
            finish_post(node, feed, task, REPLY_FAIL);
            break;
        }
        task->step = LISTED;
        list(node, feed, task);
        break;
    case LISTED:
        task->step = SENT;
        if (!is_pushed(node, feed, task->request.key)) {
            feed_measure_work(node, FEED_WRITES, 0);
            feed_mark_post(node, feed, &task->request, number_of(node, feed, &task->request), FEED_FETCHED);
        } else {
            feed_mark_post(node, feed, &task->request, number_of(node, feed, &task->request), FEED_QUEUED);
            send(node, feed, task);
            if (!feed_bug_replies_before_queue(node)) {
                break; /* the reply waits for the queue, or a confirmed post might never be pushed */
            }
        }
        finish_post(node, feed, task, REPLY_OK);
        break;
    default:
        report_pending(node, number_of(node, feed, &task->request));
        finish_post(node, feed, task, REPLY_OK);
    }
}

void feed_retract_go_on(struct node *node, struct feed *feed, struct feed_task *task) {
    if (task->step == BEGIN) {
        struct request write = node_step(node, &task->request, STEP_POST);
        write.kind = OP_WRITE;
        write.key = (uint64_t)task->request.expected;
        write.value = FEED_RETRACTED;
        if (feed->used[FEED_POSTS].has_sets) {
            write.kind = OP_PUT;
            write.value = -task->request.value;
        }
        task->step = SENT;
        feed_ask_write(node, feed, task, FEED_POSTS, &write);
    } else {
        feed_task_end(node, feed, task, (struct reply){.status = task->has_failed ? REPLY_UNKNOWN : REPLY_OK});
    }
}
