/* Pushing a post to its author's followers, in batches for the nodes that have their timelines.
 *
 * The number of batches in flight is limited, so a post reaches a million followers as fast as the timelines accept
 * it. Posts are not pushed to users who have been offline for a long time: when they return, they read the lists of
 * their followees. */
#include "models/feed/feed.h"

#include <assert.h>
#include <string.h>

enum { PROBES = 50 }; /* maximum number of progress probes per post */

struct feed_batch {
    uint64_t id, task;
    uint32_t count, open; /* open: missing replies */
    bool has_failed;
    uint32_t users[PARTS_MOST];
};

/* ---- Followers ---- */

/* Bluesky's lossy timelines. A hash decides, so a push that starts again drops the same writes. */
static bool is_dropped(const struct node *node, const struct feed *feed, int64_t post, uint64_t user) {
    const uint64_t limit = (uint64_t)feed_params(node)->follow_limit;
    if (limit == 0) {
        return false;
    }
    size_t followees;
    feed_followees(feed, user, &followees);
    return followees > limit && probe_hash(probe_hash(0, (uint64_t)post), user) % followees >= limit;
}

static bool is_reader(const struct node *node, const struct feed *feed, int64_t post, uint64_t user) {
    const uint64_t author = feed_number_user(&feed->numbers, post);
    return user != author && feed_has_timeline(node, feed, user) && feed_is_pushed(node, feed, author, user) &&
           !is_dropped(node, feed, post, user);
}

/* The next follower that should get the post; 0: none. */
static uint64_t next_reader(const struct node *node, const struct feed *feed, struct feed_task *task) {
    struct feed_job *job = task->job;
    uint64_t author = feed_number_user(&feed->numbers, job->received.value);
    while (job->next < job->follower_count) {
        uint64_t user = job->followers[job->next++];
        const struct feed_change *change = task->change_count > 0 ? feed_find_change(task, user) : NULL;
        if ((change == NULL || feed_number_is_odd(change->number)) &&
            is_reader(node, feed, job->received.value, user)) {
            return user;
        }
    }
    while (job->next - job->follower_count < task->change_count) {
        const struct feed_change *change = &task->changes[job->next++ - job->follower_count];
        if (feed_number_is_odd(change->number) && is_reader(node, feed, job->received.value, change->other) &&
            !feed_followed_at_first(feed, change->other, author)) {
            return change->other;
        }
    }
    return 0;
}

void feed_push_begin(struct node *node, struct feed *feed, struct feed_task *task) {
    struct feed_job *job = task->job;
    assert(task->open == 0 && !task->has_failed); /* it knows the changes to the followers */
    uint32_t places = feed->used[FEED_TIMELINES].places;
    job->followers = feed_followers(feed, feed_number_user(&feed->numbers, job->received.value), &job->follower_count);
    while (next_reader(node, feed, task) != 0) {
        job->readers++;
    }
    job->next = 0;
    feed_mark_push(node, feed, job);
    feed_tell_push(node, feed, job);
    job->rooms = node_alloc(node, places * PARTS_MOST * sizeof *job->rooms);
    job->filled = node_alloc(node, places * sizeof *job->filled);
}

/* ---- Batches ---- */

static void append_to_timelines(struct node *node, struct feed *feed, struct feed_batch *batch, int64_t number) {
    struct operation_part appends[PARTS_MOST];
    for (uint32_t i = 0; i < batch->count; i++) {
        appends[i] = (struct operation_part){
            .kind = OP_APPEND, .key = feed_key(FEED_LIST_TIMELINE, batch->users[i]), .value = number};
    }
    batch->open = feed_ask_appends(node, feed, appends, batch->count, 0, feed_tag(batch->id));
}

static void send(struct node *node, struct feed *feed, struct feed_task *task, uint32_t place) {
    struct feed_job *job = task->job;
    struct feed_batch *batch = node_table_add(node, &feed->batches, ++feed->last_id, sizeof *batch);
    batch->task = task->id;
    batch->count = job->filled[place];
    assert(batch->count > 0 && batch->count <= feed_params(node)->batch);
    assert(job->under_way < feed_params(node)->window);
    memcpy(batch->users, job->rooms + (size_t)place * PARTS_MOST, batch->count * sizeof *batch->users);
    job->filled[place] = 0;
    job->under_way++;
    append_to_timelines(node, feed, batch, job->received.value);
}

void feed_push_on(struct node *node, struct feed *feed, struct feed_task *task) {
    struct feed_job *job = task->job;
    const struct feed_params *params = feed_params(node);
    uint32_t places = feed->used[FEED_TIMELINES].places;
    while (!job->is_through && job->under_way < params->window) {
        uint64_t user = next_reader(node, feed, task);
        uint32_t place = feed_place(feed, FEED_TIMELINES, feed_key(FEED_LIST_TIMELINE, user));
        if (user == 0) {
            job->is_through = true;
            break;
        }
        job->rooms[place * PARTS_MOST + job->filled[place]++] = (uint32_t)user;
        if (job->filled[place] == params->batch) {
            send(node, feed, task, place);
        }
    }
    if (!job->is_through) {
        node_hit_limit(node, "window", "the fan-out of a post", params->window, 0, node_self(node));
    }
    for (; job->is_through && job->flushed < places && job->under_way < params->window; job->flushed++) {
        if (job->filled[job->flushed] > 0) {
            send(node, feed, task, job->flushed);
        }
    }
    if (job->flushed == places && job->under_way == 0) {
        feed_job_pushed(node, feed, task);
    }
}

/* ---- Replies ---- */

static void report_progress(struct node *node, const struct feed *feed, struct feed_job *job, uint32_t count) {
    job->reached += count;
    feed_measure(node, FEED_DELIVERY, feed_age(node, job->received.value));
    if (job->reached * PROBES / job->readers > job->told) {
        job->told = job->reached * PROBES / job->readers;
        node_probe(node, PROBE_REACH, (uint64_t)job->received.value, job->reached, job->readers);
        feed_mark_push(node, feed, job);
        feed_tell_push(node, feed, job);
    }
}

bool feed_push_answered(struct node *node, struct feed *feed, uint64_t id, const struct reply *reply) {
    struct feed_batch *batch = node_table_find(&feed->batches, id);
    if (batch == NULL) {
        return false;
    }
    assert(batch->open > 0);                                                  /* one attempt at a time */
    const bool is_void = reply->request->kind != OP_PUT && reply->value == 0; /* its parts had been forgotten */
    if (reply->status != REPLY_OK || is_void) {
        batch->has_failed = true;
    }
    if (--batch->open > 0) {
        return true;
    }
    if (batch->has_failed) {
        feed_try_later(node);
        return true;
    }
    assert(batch->open == 0 && !batch->has_failed); /* every timeline of the batch has the post */
    struct feed_task *task = node_table_find(&feed->tasks, batch->task);
    assert(task->job->under_way > 0);
    task->job->under_way--;
    report_progress(node, feed, task->job, batch->count);
    node_table_remove(node, &feed->batches, batch);
    feed_push_on(node, feed, task);
    return true;
}

/* Some timelines may already have the post. That is harmless, because pages remove duplicates. */
void feed_push_again(struct node *node, struct feed *feed) {
    for (uint32_t i = 0; i < feed->batches.count; i++) {
        struct feed_batch *batch = (struct feed_batch *)feed->batches.entries + i;
        if (batch->has_failed && batch->open == 0) {
            const struct feed_task *task = node_table_find(&feed->tasks, batch->task);
            node_reached(node, "a batch is sent again");
            batch->has_failed = false;
            append_to_timelines(node, feed, batch, task->job->received.value);
        }
    }
}
