/* Fan-out jobs, from receipt to acknowledgement: a job is acknowledged when all followers have the post. If this node
 * crashes before that, the queue gives the job to another node, which starts from the beginning. */
#include "models/feed/feed.h"

#include <assert.h>
#include <string.h>

#define PATIENCE (2 * SIM_SECOND)     /* longest wait at an empty queue, and for a lost reply */
#define PAUSE (100 * SIM_MILLISECOND) /* wait after a failure */

enum step { BEGIN, KNOWN };

void feed_try_later(struct node *node) {
    if (!node_is_armed(node, FEED_TIMER_AGAIN)) {
        node_arm(node, FEED_TIMER_AGAIN, PAUSE);
    }
}

/* ---- The queue ---- */

void feed_receive(struct node *node, struct feed *feed) {
    const struct feed_params *params = feed_params(node);
    bool is_full =
        params->acknowledge == FEED_EACH ? feed->jobs >= params->workers : feed->jobs > 0 || feed->acknowledging != 0;
    if (params->fanout == FEED_PULL || feed->receiving != 0 || is_full) {
        return;
    }
    assert(feed->jobs < params->workers);
    /* A log would deliver the unacknowledged posts again. */
    feed_assert_unless(node, FEED_BUG_EARLY,
                       params->acknowledge == FEED_EACH || (feed->acknowledging == 0 && feed->batches.count == 0));
    feed->receiving = ++feed->last_id;
    struct request request = {.kind = OP_RECEIVE,
                              .key = FEED_QUEUE,
                              .value = params->workers - feed->jobs,
                              .deadline = node_monotonic(node) + PATIENCE};
    node_rpc(node, FEED_JOBS, &request, feed_tag(feed->receiving));
}

/* No task waits for the reply, but with `together` the node requests more jobs only after it arrives. If the
 * acknowledgement is lost, the queue delivers the job again. */
void feed_acknowledge(struct node *node, struct feed *feed, int64_t received) {
    /* A log takes an acknowledgement for all earlier posts, too. */
    feed_assert_unless(node, FEED_BUG_EARLY, feed->jobs == 0 || feed_params(node)->acknowledge == FEED_EACH);
    feed_tell_acknowledgement(node, received);
    struct request request = {.kind = OP_ACKNOWLEDGE, .key = FEED_QUEUE, .value = received};
    feed->acknowledging = ++feed->last_id;
    node_rpc(node, FEED_JOBS, &request, feed_tag(feed->acknowledging));
}

void feed_acknowledged(struct node *node, struct feed *feed) {
    feed->acknowledging = 0;
    feed_receive(node, feed);
}

static void extend_later(struct node *node) {
    const sim_time every = feed_params(node)->extend_every;
    if (every > 0) {
        node_arm(node, FEED_TIMER_EXTEND, every);
    }
}

/* With `together`, a post that has been pushed still waits for the others of its reply. Returns their number. */
static uint32_t list_unacknowledged(const struct node *node, const struct feed *feed, struct operation_part *posts) {
    uint32_t count = 0;
    if (feed_params(node)->acknowledge == FEED_TOGETHER) {
        const struct operation_part *received = node_parts(node, feed->received, &count);
        assert(count >= feed->jobs);
        memcpy(posts, received, count * sizeof *posts);
        return count;
    }
    const struct feed_task *tasks = feed->tasks.entries;
    for (uint32_t i = 0; i < feed->tasks.count; i++) {
        if (tasks[i].job != NULL) {
            posts[count++] = tasks[i].job->received;
        }
    }
    return count;
}

/* No task waits for the reply. If the request is lost, the next one may still be in time. */
void feed_extend(struct node *node, struct feed *feed) {
    assert(feed->jobs > 0 && feed->jobs <= PARTS_MOST);
    node_reached(node, "a long job keeps its post from other nodes");
    struct operation_part posts[PARTS_MOST];
    const uint32_t count = list_unacknowledged(node, feed, posts);
    for (uint32_t i = 0; i < count; i++) {
        posts[i].kind = OP_HANDLE;
    }
    struct request request = {.kind = OP_ACKNOWLEDGE,
                              .key = FEED_QUEUE,
                              .value = node_parts_add(node, posts, count),
                              .deadline = node_monotonic(node) + PATIENCE};
    node_rpc(node, FEED_JOBS, &request, feed_tag(++feed->last_id));
    extend_later(node);
}

/* A job that takes longer than the queue's timeout is delivered again while it is still in progress. */
static struct feed_task *find_job(const struct feed *feed, int64_t post) {
    struct feed_task *tasks = feed->tasks.entries;
    for (uint32_t i = 0; i < feed->tasks.count; i++) {
        if (tasks[i].job != NULL && tasks[i].job->received.value == post) {
            return &tasks[i];
        }
    }
    return NULL;
}

static void begin(struct node *node, struct feed *feed, const struct operation_part *received) {
    struct feed_task *task = find_job(feed, received->value);
    if (task == NULL) {
        static const struct request nobody = {0};
        task = feed_task_add(node, feed, &nobody);
        task->job = node_alloc(node, sizeof *task->job);
        task->job->received = *received;
        if (feed->jobs++ == 0) {
            extend_later(node);
        }
        feed_measure(node, FEED_WAIT, feed_age(node, received->value));
        if (feed->jobs == feed_params(node)->workers) {
            node_hit_limit(node, "workers", "the fan-out", feed_params(node)->workers, 0, node_self(node));
        }
        node_probe(node, PROBE_SETTLED, FEED_WAIT, (uint64_t)received->value, 0);
        feed_job_go_on(node, feed, task);
    } else {
        node_reached(node, "a job is delivered again while it runs");
        task->job->received = *received;
    }
}

void feed_received(struct node *node, struct feed *feed, const struct reply *reply) {
    uint32_t count = 0;
    const struct operation_part *jobs = node_parts(node, reply->status == REPLY_OK ? reply->value : 0, &count);
    feed->receiving = 0;
    feed->received = reply->value;
    feed_bug_acknowledge_early(node, feed, count);
    for (uint32_t i = 0; i < count; i++) {
        begin(node, feed, &jobs[i]);
    }
    if (reply->status == REPLY_OK) {
        feed_receive(node, feed);
    } else {
        feed_try_later(node);
    }
}

/* ---- A job ---- */

static void read_changes(struct node *node, struct feed *feed, struct feed_task *task) {
    uint64_t author = feed_number_user(&feed->numbers, task->job->received.value);
    task->read_count = task->asked = 0;
    task->has_failed = false;
    task->step = KNOWN;
    feed_read_add(node, feed, task, FEED_FOLLOWS, feed_key(FEED_LIST_FOLLOWERS, author));
    feed_ask_reads(node, feed, task);
}

void feed_job_go_on(struct node *node, struct feed *feed, struct feed_task *task) {
    if (task->step == BEGIN) {
        read_changes(node, feed, task);
    } else if (task->has_failed) {
        task->step = BEGIN;
        node_reached(node, "a job cannot read the followers");
        task->is_waiting = true;
        feed_try_later(node);
    } else {
        feed_take_changes(node, feed, task, task->reads[0].value);
        feed_push_begin(node, feed, task);
        feed_push_on(node, feed, task);
    }
}

void feed_job_pushed(struct node *node, struct feed *feed, struct feed_task *task) {
    const struct feed_params *params = feed_params(node);
    const struct operation_part received = task->job->received;
    assert(task->job->reached == task->job->readers); /* every follower has the post */
    assert(feed->jobs > 0);
    feed_measure_work(node, FEED_WRITES, (int64_t)task->job->readers);
    feed_measure(node, FEED_LAST, feed_age(node, received.value));
    node_probe(node, PROBE_SETTLED, FEED_DELIVERY, (uint64_t)received.value, 0);
    node_probe(node, PROBE_SETTLED, FEED_LAST, (uint64_t)received.value, 0);
    feed_task_end(node, feed, task, (struct reply){0});
    if (--feed->jobs == 0 && params->extend_every > 0) {
        node_cancel(node, FEED_TIMER_EXTEND);
    }
    /* Only a pushed post is acknowledged, so that the queue delivers it again if this node crashes first. */
    bool is_due = params->acknowledge == FEED_EACH || feed->jobs == 0;
    feed_bug_skip_acknowledgement(node, &is_due);
    if (is_due) {
        feed_acknowledge(node, feed,
                         params->acknowledge == FEED_EACH ? node_parts_add(node, &received, 1) : feed->received);
    }
    feed_receive(node, feed);
}

void feed_work_again(struct node *node, struct feed *feed) {
    for (uint32_t i = 0; i < feed->tasks.count; i++) {
        struct feed_task *task = (struct feed_task *)feed->tasks.entries + i;
        if (task->is_waiting) {
            task->is_waiting = false;
            feed_go_on(node, feed, task);
        }
    }
    feed_push_again(node, feed);
    feed_receive(node, feed);
}
