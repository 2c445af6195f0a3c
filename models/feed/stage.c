/* What a node shows on the stage: posts on their way to the followers, and the pages that it merges. The stage's key is
 * the number of a post. */
#include "models/feed/feed.h"

#include <inttypes.h>
#include <stdio.h>

enum { MOST_READERS = 4 /* per node: finding one takes a pass over the followers */, MOST_PARTS = 64 };

/* ---- What is so now ---- */

static bool mark_reader(const struct feed *feed, struct inspector *to, uint64_t reader) {
    uint64_t author = feed_number_user(&feed->numbers, (int64_t)to->key);
    if (!feed_is_user(feed, author) || !feed_followed_at_first(feed, reader, author)) {
        return false;
    }
    size_t count, place = 0;
    const uint32_t *followers = feed_followers(feed, author, &count);
    while (place < count && followers[place] != reader) {
        place++;
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_READER, .index = place, .whole = count});
    return true;
}

void feed_mark_stage(const struct feed *feed, struct inspector *to) {
    static const char *const rules[] = {
        [FEED_PUSH] = "Each post is pushed to the timeline of every follower.",
        [FEED_PULL] = "No post is pushed. Each page is merged from the lists of all authors that its reader follows.",
        [FEED_HYBRID] = "Posts are pushed, except those of celebrities, which each page fetches.",
        [FEED_RATES] =
            "Posts are pushed to followers who load more often than the author posts. The others fetch them."};
    const struct feed_task *tasks = feed->tasks.entries;
    char text[16];
    snprintf(text, sizeof text, "%u", feed->jobs);
    to->mark(to, &(struct stage_mark){.kind = STAGE_BADGE,
                                      .text = text,
                                      .legend = "number: posts that it is pushing",
                                      .colour = feed->jobs > 0,
                                      .is_hollow = feed->jobs == 0});
    for (uint32_t i = 0, readers = 0; i < feed->tasks.count && readers < MOST_READERS; i++) {
        if (tasks[i].job == NULL && tasks[i].request.kind == OP_LOAD &&
            feed_has_timeline(to->self, feed, tasks[i].request.key)) {
            readers += mark_reader(feed, to, tasks[i].request.key);
        }
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE,
                                      .text = "No post is on its way",
                                      .note = rules[feed_params(to->self)->fanout]});
}

/* ---- What happens ---- */

static struct stage_mark spread_of(const struct feed *feed, int64_t post, char author[32]) {
    uint64_t user = feed_number_user(&feed->numbers, post);
    size_t followers;
    feed_followers(feed, user, &followers);
    snprintf(author, 32, "user %" PRIu64, user);
    return (struct stage_mark){.kind = STAGE_SPREAD,
                               .text = author,
                               .title = "post",
                               .legend = "followers",
                               .whole = followers,
                               .has_key = true,
                               .key = (uint64_t)post};
}

void feed_mark_post(const struct node *node, const struct feed *feed, const struct request *request, int64_t post,
                    enum feed_fate fate) {
    struct inspector *to = node_stage(node);
    if (to == NULL) {
        return;
    }
    char author[32];
    struct stage_mark spread = spread_of(feed, post, author);
    spread.request = request;
    if (fate == FEED_FETCHED) {
        spread.index = spread.whole;
        spread.note = "is not pushed: each page fetches it";
    } else if (fate == FEED_NOT_STORED) {
        spread.failed = 1;
        spread.note = "fails: the store does not take it";
    } else {
        spread.is_hollow = true;
        spread.failed = fate == FEED_NOT_QUEUED;
        spread.note = fate == FEED_NOT_QUEUED ? "fails: the queue does not take it" : NULL;
    }
    to->mark(to, &spread);
}

void feed_mark_push(const struct node *node, const struct feed *feed, const struct feed_job *job) {
    struct inspector *to = node_stage(node);
    if (to == NULL) {
        return;
    }
    char author[32];
    struct stage_mark spread = spread_of(feed, job->received.value, author);
    spread.legend = "active followers";
    spread.index = job->reached;
    spread.whole = job->readers;
    to->mark(to, &spread);
}

/* The posts that are over a millisecond newer than the one above them, as bits. */
static uint64_t find_misplaced(const struct node *node, const struct operation_part *posts, uint32_t count) {
    uint64_t misplaced = 0;
    for (uint32_t i = 1; i < count; i++) {
        const sim_time age = feed_age(node, posts[i].expected), above = feed_age(node, posts[i - 1].expected);
        misplaced |= (uint64_t)(age > 0 && age + SIM_MILLISECOND < above) << i;
    }
    return misplaced;
}

void feed_mark_unread(const struct node *node, const struct feed_task *load) {
    struct inspector *to = node_stage(node);
    if (to == NULL) {
        return;
    }
    char text[48];
    snprintf(text, sizeof text, "page of user %" PRIu64, load->request.key);
    to->mark(to, &(struct stage_mark){.kind = STAGE_MERGE,
                                      .text = text,
                                      .note = "leaves out a list's early arrivals",
                                      .failed = 1,
                                      .is_hollow = true,
                                      .request = &load->request});
}

void feed_mark_page(const struct node *node, const struct feed *feed, const struct feed_task *load,
                    const struct operation_part *posts, uint32_t count) {
    struct inspector *to = node_stage(node);
    if (to == NULL) {
        return;
    }
    bool has_timeline = feed_has_timeline(node, feed, load->request.key);
    char text[48];
    snprintf(text, sizeof text, "page of user %" PRIu64, load->request.key);
    struct stage_mark merge = {.kind = STAGE_MERGE,
                               .text = text,
                               .title = has_timeline ? "own timeline" : NULL,
                               .legend = "authors' lists",
                               .whole = count < MOST_PARTS ? count : MOST_PARTS,
                               .is_hollow = posts == NULL,
                               .request = &load->request};
    uint32_t lists = load->lists > 0 ? load->lists : load->read_count;
    for (uint32_t i = 0; i < lists; i++) {
        merge.index += load->reads[i].key != feed_key(FEED_LIST_FOLLOWEES, load->request.key) &&
                       load->reads[i].key != feed_key(FEED_LIST_TIMELINE, load->request.key);
    }
    if (merge.index == 1) {
        merge.legend = "author's list";
    }
    for (uint32_t i = 0; posts != NULL && i < merge.whole; i++) {
        merge.members |= (uint64_t)(!has_timeline || !feed_is_pushed(node, feed, posts[i].key, load->request.key)) << i;
        merge.failed |= (uint64_t)(i > 0 && posts[i].value == posts[i - 1].value) << i;
    }
    const uint64_t misplaced = posts != NULL ? find_misplaced(node, posts, count) : 0;
    if (load->has_failed) {
        merge.failed = 1;
        merge.note = "failed: a store did not reply";
    } else if (merge.failed != 0) {
        merge.note = "shows the same post twice";
    } else if (misplaced != 0) {
        merge.failed = misplaced;
        merge.note = "has a post below an older one";
    } else if (lists == 0) {
        merge.title = "cached page";
    }
    to->mark(to, &merge);
}

void feed_tell_push(const struct node *node, const struct feed *feed, const struct feed_job *job) {
    const int64_t post = job->received.value;
    const struct deed deed = {
        .kind = DEED_STEP, .item = (uint64_t)post, .is_key = true, .count = job->readers, .time = feed_age(node, post)};
    const uint64_t author = feed_number_user(&feed->numbers, post);
    const char *noun = job->readers == 1 ? "follower" : "followers";
    if (job->reached == 0 && job->readers > 0 && node_follow(node, deed.item, &(struct request){0}, job->readers)) {
        node_narrate(node, &deed,
                     "begins to push a post of user %" PRIu64 " to {count} active %s, {time} after it was written",
                     author, noun);
    } else if (job->reached == job->readers && job->readers > 0) {
        node_narrate(node, &deed,
                     "has pushed the post of user %" PRIu64 " to {count} active %s, {time} after it was written",
                     author, noun);
    }
}

void feed_tell_acknowledgement(const struct node *node, int64_t received) {
    uint32_t count = 0;
    const struct operation_part *posts = node_parts(node, received, &count);
    for (uint32_t i = 0; i < count; i++) {
        const struct deed deed = {.kind = DEED_STEP, .item = (uint64_t)posts[i].value, .is_key = true};
        node_narrate(node, &deed, "acknowledges the post to the queue");
    }
}
