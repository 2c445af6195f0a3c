/* Finds the newest posts in the lists of a page load.
 *
 * A list is in order of arrival, which is nearly the order of post numbers. So only the end of an author's list is
 * read, and more of it only if the page needs older posts. In a timeline, old posts of a new followee arrive late
 * (follow.c), so a timeline is read backwards until all earlier posts are too old for the page. */
#include "models/feed/feed.h"

#include <stdlib.h>

enum { DISORDER = 16 }; /* how far a post may be from its sorted place in its author's list */

static int compare_numbers(const void *a, const void *b) {
    int64_t one = *(const int64_t *)a, other = *(const int64_t *)b;
    return (one < other) - (one > other);
}

static void make_room(struct node *node, struct feed *feed, size_t count) {
    if (feed->found_capacity < count) {
        feed->found_capacity = 2 * count;
        feed->found = node_resize(node, feed->found, feed->found_capacity * sizeof *feed->found);
    }
}

/* Given only the last `count` numbers of a longer list, returns the lowest number above which no post is missing. */
static int64_t sure_down_to(const int64_t *numbers, size_t count) {
    int64_t newest = 0;
    for (size_t i = count - DISORDER; i < count; i++) {
        newest = numbers[i] > newest ? numbers[i] : newest;
    }
    return newest;
}

/* Collects the ends of the lists; no post above `*floor` is missing. */
static size_t collect(struct node *node, struct feed *feed, const struct feed_task *load, size_t depth,
                      int64_t *floor) {
    size_t cap = (size_t)feed_params(node)->cap, count = 0;
    *floor = 0;
    for (uint32_t i = 0; i < load->lists; i++) {
        const struct feed_read *list = &load->reads[i];
        bool is_timeline = list->key == feed_key(FEED_LIST_TIMELINE, load->request.key);
        size_t most = depth > cap ? cap : depth;
        if (list->value == 0 || list->key == feed_key(FEED_LIST_FOLLOWEES, load->request.key)) {
            continue;
        }
        make_room(node, feed, count + most);
        int64_t unread;
        size_t found = node_list_end(node, list->value, feed->found + count, most, &unread);
        if (found == most && most < cap) {
            int64_t sure =
                is_timeline ? unread + (unread > 0 && unread < INT64_MAX) : sure_down_to(feed->found + count, found);
            *floor = sure > *floor ? sure : *floor;
        }
        count += found;
    }
    return count;
}

static uint32_t choose(const struct node *node, const struct feed *feed, const struct feed_task *load, size_t count,
                       int64_t floor, int64_t *numbers, uint32_t most) {
    bool keeps_doubles = feed_params(node)->bug == FEED_BUG_F02;
    uint32_t chosen = 0;
    for (size_t i = 0; i < count && chosen < most && feed->found[i] >= floor; i++) {
        int64_t number = feed->found[i];
        bool is_double = i > 0 && feed->found[i - 1] == number && !keeps_doubles;
        if (number < load->below && !is_double && feed_follows(feed, load, feed_number_user(&feed->numbers, number))) {
            numbers[chosen++] = number;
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
        if (count > 1) {
            qsort(feed->found, count, sizeof *feed->found, compare_numbers);
        }
        uint32_t chosen = choose(node, feed, load, count, floor, numbers, most);
        if (chosen == most || floor == 0) {
            return chosen;
        }
        depth *= 2;
    }
}
