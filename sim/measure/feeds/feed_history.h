/* The posts, retractions and follows of one feed, indexed for those that judge its pages. Operations that certainly
 * failed are left out. */
#ifndef SIM_MEASURE_FEEDS_FEED_HISTORY_H
#define SIM_MEASURE_FEEDS_FEED_HISTORY_H

#include "sim/load/history.h"

struct feed_post {
    const struct operation *posted;
    const struct operation *retraction; /* NULL: none */
    int64_t greatest;                   /* the greatest number among this and the author's earlier acknowledged posts */
};

struct feed_history {
    const struct graph *graph;
    struct feed_post *posts; /* by author, in the order of posting */
    uint32_t post_count;
    struct feed_author {
        uint64_t user;
        uint32_t first, count; /* its posts; count 0: the slot is free */
    } * authors;               /* a hash table of the authors, at most half full */
    uint32_t author_mask;
    struct feed_value {
        int64_t value;
        struct feed_post *post;
    } * values;                       /* ascending */
    const struct operation **changes; /* follows and unfollows: by user, then by author, then by time */
    uint32_t change_count;
};

/* `is_of_feed` has an element for each of the first `workload_count` workloads. */
struct feed_history feed_history_make(const struct history *history, const struct graph *graph, const bool *is_of_feed,
                                      uint32_t workload_count);
void feed_history_free(struct feed_history *feed);

const struct feed_post *feed_history_find_post(const struct feed_history *feed, int64_t value); /* NULL: none */
/* A post that a client invokes after this time is certainly newer than the post `value`, whatever their numbers say.
 * Feeds sort only roughly, so it is a little after the acknowledgement. SIM_NEVER: there was none. */
sim_time feed_history_older_by(const struct feed_history *feed, int64_t value);
const struct feed_post *feed_history_posts_of(const struct feed_history *feed, uint64_t author, uint32_t *count);
const struct operation *const *feed_history_changes_of(const struct feed_history *feed, uint64_t user, uint64_t author,
                                                       uint32_t *count);
bool feed_history_follows_at_first(const struct feed_history *feed, uint64_t user, uint64_t author);

/* Where a page ends: at its oldest post if it is full, and otherwise before all posts. */
struct page_end {
    int64_t number; /* the lowest that the model has given to a post of the page */
    sim_time time;  /* the earliest feed_history_older_by among them */
};

struct page_end feed_history_page_end(const struct feed_history *feed, const struct operation *load,
                                      const struct operation_part *parts, uint32_t count);

/* Whether a post is new enough for the page. The model's numbers may add posts, but never excuse one. */
static inline bool page_end_admits(struct page_end end, const struct operation *posted) {
    return posted->invoked > end.time || posted->result > end.number;
}

/* The user, and all authors that the user ever follows or unfollows, each once. free() the result. */
uint64_t *feed_history_authors_of(const struct feed_history *feed, uint64_t user, uint32_t *count);

#endif
