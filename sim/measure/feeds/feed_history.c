#include "sim/measure/feeds/feed_history.h"

#include "sim/base/compare.h"
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/inputs/graph.h"

#include <stdlib.h>

/* Operations are in one array, in the order of their invocation. */
static int compare_places(const struct operation *one, const struct operation *other) {
    return (one > other) - (one < other);
}

static int compare_posts(const void *a, const void *b) {
    const struct feed_post *one = a, *other = b;
    return compare_then(compare_unsigned(one->posted->key, other->posted->key),
                        compare_places(one->posted, other->posted));
}

static int compare_values(const void *a, const void *b) {
    const struct feed_value *one = a, *other = b;
    return compare_signed(one->value, other->value);
}

static int compare_pairs(const void *a, const void *b) {
    const struct operation *const *one = a, *const *other = b;
    return compare_then(compare_unsigned((*one)->key, (*other)->key), compare_signed((*one)->value, (*other)->value));
}

static int compare_changes(const void *a, const void *b) {
    const struct operation *const *one = a, *const *other = b;
    return compare_then(compare_pairs(a, b), compare_places(*one, *other));
}

static struct feed_post *find_post(const struct feed_history *feed, int64_t value) {
    const struct feed_value wanted = {.value = value};
    const uint32_t at = compare_find_first(&wanted, feed->values, feed->post_count, sizeof wanted, compare_values);
    return at < feed->post_count && feed->values[at].value == value ? feed->values[at].post : NULL;
}

static struct feed_author *slot_of_author(const struct feed_history *feed, uint64_t user) {
    uint32_t at = (uint32_t)hash_mix(user) & feed->author_mask;
    while (feed->authors[at].count > 0 && feed->authors[at].user != user) {
        at = (at + 1) & feed->author_mask;
    }
    return &feed->authors[at];
}

static void index_authors(struct feed_history *feed) {
    while (feed->author_mask / 2 < feed->post_count) {
        feed->author_mask = 2 * feed->author_mask + 1;
    }
    feed->authors = memory_new((size_t)feed->author_mask + 1, sizeof *feed->authors);
    for (uint32_t i = feed->post_count; i-- > 0;) {
        struct feed_author *author = slot_of_author(feed, feed->posts[i].posted->key);
        *author = (struct feed_author){feed->posts[i].posted->key, i, author->count + 1};
    }
}

static void index_posts(struct feed_history *feed) {
    qsort(feed->posts, feed->post_count, sizeof *feed->posts, compare_posts);
    feed->values = memory_new(feed->post_count, sizeof *feed->values);
    for (uint32_t i = 0; i < feed->post_count; i++) {
        struct feed_post *post = &feed->posts[i];
        const bool is_first = i == 0 || post[-1].posted->key != post->posted->key;
        post->greatest = is_first ? INT64_MIN : post[-1].greatest;
        if (post->posted->outcome == OUTCOME_OK && post->posted->result > post->greatest) {
            post->greatest = post->posted->result;
        }
        feed->values[i] = (struct feed_value){post->posted->value, post};
    }
    qsort(feed->values, feed->post_count, sizeof *feed->values, compare_values);
}

struct feed_history feed_history_make(const struct history *history, const struct graph *graph, const bool *is_of_feed,
                                      uint32_t workload_count) {
    struct feed_history feed = {.graph = graph,
                                .posts = memory_new(history->count, sizeof *feed.posts),
                                .changes = (const struct operation **)memory_new(history->count, sizeof *feed.changes)};
    uint32_t *retractions = memory_new(history->count, sizeof *retractions), retraction_count = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (it->workload >= workload_count || !is_of_feed[it->workload] || it->outcome == OUTCOME_FAIL) {
            continue;
        }
        if (it->kind == OP_POST) {
            feed.posts[feed.post_count++].posted = it;
        } else if (it->kind == OP_FOLLOW || it->kind == OP_UNFOLLOW) {
            feed.changes[feed.change_count++] = it;
        } else if (it->kind == OP_RETRACT) {
            retractions[retraction_count++] = i;
        }
    }
    index_posts(&feed);
    index_authors(&feed);
    qsort((void *)feed.changes, feed.change_count, sizeof *feed.changes, compare_changes);
    for (uint32_t i = 0; i < retraction_count; i++) { /* clients retract no post twice */
        struct feed_post *post = find_post(&feed, history->operations[retractions[i]].value);
        if (post != NULL) {
            post->retraction = &history->operations[retractions[i]];
        }
    }
    free(retractions);
    return feed;
}

void feed_history_free(struct feed_history *feed) {
    free(feed->posts);
    free(feed->authors);
    free(feed->values);
    free((void *)feed->changes);
}

const struct feed_post *feed_history_find_post(const struct feed_history *feed, int64_t value) {
    return find_post(feed, value);
}

sim_time feed_history_older_by(const struct feed_history *feed, int64_t value) {
    constexpr sim_time resolution = SIM_MILLISECOND; /* of Snowflake's ids */
    const struct feed_post *post = find_post(feed, value);
    if (post == NULL) {
        return graph_old_author(feed->graph, value) != 0 ? -1 : SIM_NEVER;
    }
    return post->posted->outcome == OUTCOME_OK ? post->posted->completed + resolution : SIM_NEVER;
}

struct page_end feed_history_page_end(const struct feed_history *feed, const struct operation *load,
                                      const struct operation_part *parts, uint32_t count) {
    if (count < load->value) {
        return (struct page_end){.number = INT64_MIN, .time = -1};
    }
    struct page_end end = {.number = INT64_MAX, .time = SIM_NEVER};
    for (uint32_t i = 0; i < count; i++) {
        const sim_time time = feed_history_older_by(feed, parts[i].value);
        end.number = parts[i].expected < end.number ? parts[i].expected : end.number;
        end.time = time < end.time ? time : end.time;
    }
    return end;
}

const struct feed_post *feed_history_posts_of(const struct feed_history *feed, uint64_t author, uint32_t *count) {
    const struct feed_author *found = slot_of_author(feed, author);
    *count = found->count;
    return feed->posts + found->first;
}

/* The index of the user's first follow or unfollow of the author, or the index where it would be. */
static uint32_t first_change(const struct feed_history *feed, uint64_t user, uint64_t author) {
    const struct operation pair = {.key = user, .value = (int64_t)author}, *wanted = &pair;
    return compare_find_first((const void *)&wanted, (const void *)feed->changes, feed->change_count,
                              sizeof *feed->changes, compare_pairs);
}

const struct operation *const *feed_history_changes_of(const struct feed_history *feed, uint64_t user, uint64_t author,
                                                       uint32_t *count) {
    const uint32_t first = first_change(feed, user, author);
    *count = first_change(feed, user, author + 1) - first;
    return feed->changes + first;
}

bool feed_history_follows_at_first(const struct feed_history *feed, uint64_t user, uint64_t author) {
    size_t count;
    const uint32_t *followees = graph_followees(feed->graph, user, &count), wanted = (uint32_t)author;
    const uint32_t at = compare_find_first(&wanted, followees, (uint32_t)count, sizeof wanted, compare_uint32s);
    return at < count && followees[at] == author;
}

uint64_t *feed_history_authors_of(const struct feed_history *feed, uint64_t user, uint32_t *count) {
    size_t followee_count;
    const uint32_t *followees = graph_followees(feed->graph, user, &followee_count);
    const uint32_t first = first_change(feed, user, 0), end = first_change(feed, user + 1, 0);
    uint64_t *authors = memory_new(1 + followee_count + (end - first), sizeof *authors);
    authors[0] = user;
    *count = 1;
    for (size_t i = 0; i < followee_count; i++) {
        authors[(*count)++] = followees[i];
    }
    for (uint32_t i = first; i < end; i++) {
        const uint64_t author = (uint64_t)feed->changes[i]->value;
        if (author != user && author != authors[*count - 1] && !feed_history_follows_at_first(feed, user, author)) {
            authors[(*count)++] = author;
        }
    }
    return authors;
}
