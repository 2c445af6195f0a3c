/* Finds the newest posts in the lists of a page load.
 *
 * A list is in order of arrival, which is nearly the order of post numbers. But retries and the old posts of a new
 * followee (follow.c) arrive late, so a list is read backwards until all earlier posts are too old for the page. For
 * the same reason, `cap` and `backfill` keep the greatest numbers, and not the last arrivals.
 *
 * Posts from before the run count as the beginning of these lists. They are computed, so that no store has to hold
 * them. */
#include "models/feed/feed.h"

#include <string.h>

enum { DISORDER = 16 }; /* how far most posts are from their sorted places */

static void make_room(struct node *node, struct feed *feed, size_t count) {
    if (feed->found_capacity < count) {
        feed->found_capacity = 2 * count;
        feed->found = node_resize(node, feed->found, feed->found_capacity * sizeof *feed->found);
    }
}

/* The end of the descending run that begins at `first`. */
static size_t end_of_run(const int64_t *numbers, size_t first, size_t count) {
    size_t end = first < count ? first + 1 : count;
    while (end < count && numbers[end - 1] >= numbers[end]) {
        end++;
    }
    return end;
}

/* Sorts `count` numbers of `found`, the greatest first, and overwrites those after them. They mostly consist of a few
 * descending runs, so it merges neighbouring runs until one is left. */
static void sort_found(struct node *node, struct feed *feed, size_t first, size_t count) {
    make_room(node, feed, first + 2 * count);
    int64_t *numbers = feed->found + first;
    while (end_of_run(numbers, 0, count) < count) {
        int64_t *merged = numbers + count;
        for (size_t at = 0; at < count;) {
            const size_t middle = end_of_run(numbers, at, count), end = end_of_run(numbers, middle, count);
            for (size_t left = at, right = middle; at < end; at++) {
                const bool takes_left = right == end || (left < middle && numbers[left] >= numbers[right]);
                merged[at] = takes_left ? numbers[left++] : numbers[right++];
            }
        }
        memcpy(numbers, merged, count * sizeof *numbers);
    }
}

/* Reads the last `depth` entries of a list into `found`, from `first` on, and returns how many it keeps: those with the
 * `limit` greatest numbers. No number from `*floor` on is missing among them. */
static size_t read_end(struct node *node, struct feed *feed, int64_t list, size_t first, size_t depth, size_t limit,
                       int64_t *floor) {
    make_room(node, feed, first + depth);
    int64_t unread;
    const size_t count = node_list_end(node, list, feed->found + first, depth, &unread);
    *floor = count == depth ? unread + (unread > 0 && unread < INT64_MAX) : 0;
    if (count < limit) {
        return count;
    }
    sort_found(node, feed, first, count);
    const int64_t *numbers = feed->found + first;
    size_t kept = 0, distinct = 0;
    for (; kept < count; kept++) {
        const bool is_new = kept == 0 || numbers[kept] != numbers[kept - 1];
        if (is_new && distinct == limit) {
            break;
        }
        distinct += is_new;
    }
    if (distinct == limit && numbers[kept - 1] >= unread) { /* all unread numbers are beyond the limit */
        *floor = 0;
    }
    return kept;
}

/* Collects the ends of the lists; no post above `*floor` is missing. */
static size_t collect(struct node *node, struct feed *feed, const struct feed_task *load, size_t depth,
                      int64_t *floor) {
    const size_t cap = (size_t)feed_params(node)->cap;
    const bool stops_at_cap = depth >= cap && feed_bug_caps_by_arrival(node);
    size_t count = 0;
    *floor = 0;
    for (uint32_t i = 0; i < load->lists; i++) {
        const struct feed_read *list = &load->reads[i];
        if (list->value == 0 || list->key == feed_key(FEED_LIST_FOLLOWEES, load->request.key)) {
            continue;
        }
        int64_t sure;
        count += read_end(node, feed, list->value, count, stops_at_cap ? cap : depth, cap, &sure);
        if (stops_at_cap && sure > 0) {
            feed_mark_unread(node, load);
        } else if (sure > *floor) {
            *floor = sure;
        }
    }
    return count;
}

uint32_t feed_newest_of_list(struct node *node, struct feed *feed, int64_t list, int64_t *numbers, uint32_t most) {
    assert(most > 0);
    size_t count = 0;
    int64_t floor = INT64_MAX;
    for (size_t depth = most; floor != 0; depth *= 2) {
        count = read_end(node, feed, list, 0, depth, most, &floor);
    }
    sort_found(node, feed, 0, count);
    uint32_t chosen = 0;
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || feed->found[i] != feed->found[i - 1]) {
            numbers[chosen++] = feed->found[i];
        }
    }
    return chosen;
}

static uint32_t choose(const struct node *node, const struct feed *feed, const struct feed_task *load, size_t count,
                       int64_t floor, int64_t *numbers, uint32_t most) {
    uint32_t chosen = 0;
    for (size_t i = 0; i < count && chosen < most && feed->found[i] >= floor; i++) {
        int64_t number = feed->found[i];
        /* A push that starts again delivers a post twice, so the page leaves out duplicates. */
        bool is_double = i > 0 && feed->found[i - 1] == number;
        feed_bug_keep_duplicate(node, &is_double);
        if (number < load->below && !is_double && feed_follows(feed, load, feed_number_user(&feed->numbers, number))) {
            numbers[chosen++] = number;
        }
    }
    return chosen;
}

/* Old posts are ordered by their index, and then by their author. */
static uint32_t choose_old(struct node *node, struct feed *feed, const struct feed_task *load, int64_t *numbers,
                           uint32_t most) {
    if (feed->numbers.old_posts == 0 || most == 0) {
        return 0;
    }
    size_t count;
    const uint32_t *followees = feed_followees(feed, load->request.key, &count);
    make_room(node, feed, count + load->change_count + 1);
    int64_t *authors = feed->found;
    for (size_t i = 0; i < count; i++) {
        authors[i] = followees[count - 1 - i];
    }
    for (uint32_t i = 0; i < load->change_count; i++) {
        authors[count++] = (int64_t)load->changes[i].other;
    }
    authors[count++] = (int64_t)load->request.key;
    sort_found(node, feed, 0, count);
    authors = feed->found;
    uint32_t chosen = 0;
    int64_t below = load->below;
    for (uint32_t index = feed->numbers.old_posts; index-- > 0;) {
        for (size_t i = 0; i < count && chosen < most; i++) {
            const int64_t number = feed_old_number(&feed->numbers, (uint64_t)authors[i], index);
            if (number < below && feed_follows(feed, load, (uint64_t)authors[i])) {
                numbers[chosen++] = below = number;
            }
        }
    }
    return chosen;
}

uint32_t feed_newest(struct node *node, struct feed *feed, const struct feed_task *load, int64_t *numbers,
                     uint32_t most) {
    size_t depth = most + 2 * DISORDER;
    while (true) {
        int64_t floor;
        size_t count = collect(node, feed, load, depth, &floor);
        sort_found(node, feed, 0, count);
        uint32_t chosen = choose(node, feed, load, count, floor, numbers, most);
        if (chosen == most || floor == 0) {
            return chosen + choose_old(node, feed, load, numbers + chosen, most - chosen);
        }
        depth *= 2;
    }
}
