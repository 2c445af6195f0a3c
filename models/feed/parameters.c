/* Parameters, and the model's claims. */
#include "models/feed/feed.h"

#include <string.h>

static const char *const fanout_choices[] = {"push", "pull", "hybrid", "rates", NULL};
static const char *const fanout_meanings[] = {
    "a new post goes to the timelines of all followers",
    "posts are not pushed: a page is assembled from the lists of all authors that its reader follows",
    "push, but readers fetch the posts of users with `threshold` followers or more",
    "push to the followers who load at least as often as the author posts; the others fetch (Feeding Frenzy)", NULL};

static const char *const acknowledge_choices[] = {"together", "each", NULL};
static const char *const acknowledge_meanings[] = {
    "acknowledges all received posts together, before receiving more; suits logs",
    "acknowledges each post once it is pushed, so that none waits behind a celebrity's post; suits queues", NULL};

static const char *const bug_choices[] = {
    "none", "F01", "F02", "early-acknowledgement", "two-counts", "unsure-job", "cap-by-arrival", "short-ids", NULL};
static const char *const bug_meanings[] = {
    "no bug",
    "a new follower first gets older posts, and counts as a follower a little later: a post in between is missing",
    "pages do not leave out duplicates, and a push that is started again delivers the post to the same followers twice",
    "a node acknowledges a post before it is pushed: if the node crashes, the other followers never get it",
    "only the push counts authors as their own followers: at the threshold, a post is neither pushed nor fetched",
    "the author gets a reply before the queue has the post, which may then never be pushed",
    "the cap keeps the entries that arrived last, so the older posts of new followees push out the newest posts",
    "the time in a post's id overflows every 4.3 s, so new posts sort below old ones",
    NULL};

const struct parameter feed_parameters[] = {
    SPACELIKE_PARAM_CHOICE(struct feed_params, fanout, "hybrid", fanout_choices, fanout_meanings,
                           "How posts get to their readers."),
    SPACELIKE_PARAM_COUNT(struct feed_params, threshold, "10000", 1, 1e9,
                          "With hybrid: users with at least this many followers at the start of the run are "
                          "celebrities, whose posts are not pushed."),
    SPACELIKE_PARAM_COUNT(struct feed_params, cap, "800", 64, 100000,
                          "Number of newest posts in a timeline or an author's list that a page can show."),
    SPACELIKE_PARAM_COUNT(struct feed_params, batch, "64", 1, PARTS_MOST,
                          "Timelines on the same node that get a post in one batch."),
    SPACELIKE_PARAM_COUNT(struct feed_params, window, "16", 1, 10000, "Batches of a post in flight at the same time."),
    SPACELIKE_PARAM_COUNT(struct feed_params, workers, "8", 1, PARTS_MOST,
                          "Posts that a node pushes at the same time."),
    SPACELIKE_PARAM_CHOICE(struct feed_params, acknowledge, "together", acknowledge_choices, acknowledge_meanings,
                           "When a node acknowledges posts to the queue."),
    SPACELIKE_PARAM_DURATION(struct feed_params, extend_every, "0s", 0, 3600,
                             "How often a node restarts the queue's `visibility` for the posts that it still pushes, "
                             "so that no other node gets them; 0s: never."),
    SPACELIKE_PARAM_COUNT(struct feed_params, backfill, "64", 0, PARTS_MOST,
                          "Number of older posts that a new follower gets."),
    SPACELIKE_PARAM_COUNT(struct feed_params, follow_limit, "0", 0, 1e9,
                          "With push, hybrid or rates: a user who starts with n times this many followees gets one in "
                          "n pushed posts (Bluesky's "
                          "lossy timelines); 0: no limit."),
    SPACELIKE_PARAM_DURATION(struct feed_params, fresh, "2s", 0.001, 9,
                             "With a cache: how long a page is served from it."),
    SPACELIKE_PARAM_CHOICE(struct feed_params, bug, "none", bug_choices, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    {.name = NULL},
};

const char *feed_check_params(const void *given, size_t nodes) {
    (void)given;
    (void)nodes;
    return NULL;
}

const char *feed_check_use(const void *given, uint32_t use, const struct model *used) {
    const struct feed_params *params = given;
    if (use != FEED_JOBS || used == NULL || params->extend_every == 0) {
        return NULL;
    }
    const bool can_extend = strcmp(used->name, "queue") == 0 || strcmp(used->name, "pubsub") == 0;
    return can_extend ? NULL : "\"extend_every\" needs a visibility timeout; expected the model queue or pubsub";
}

const struct claim feed_claims[] = {
    {"timelines", "*",
     "backfill is below 64, or cap is below 800; or follow_limit is set; or a store loses writes, or the queue loses "
     "messages; or the queue is a "
     "log, and acknowledge is each; or a page needs older posts than the backfill or the cap allows; or a clock "
     "fault hits clients, because their clocks order posts and follows"},
    {"majority-serves", "*", "a system that it uses is down or overloaded"},
    {NULL, NULL, NULL},
};

const struct boundary feed_boundaries[] = {
    {"timelines", NULL, "backfill=0", "A new follower does not see an author's older posts."},
    {NULL, NULL, NULL, NULL},
};

bool feed_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct feed_params *params = given;
    (void)nodes;
    if (strcmp(claim->check, "timelines") != 0) {
        return true;
    }
    return params->backfill == 64 && params->cap >= 800 && params->follow_limit == 0 &&
           params->acknowledge == FEED_TOGETHER;
}
