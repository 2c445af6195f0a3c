#include "sim/check/data/timelines.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/inputs/graph.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Posts and follows ---- */

enum certainty { SURELY_NOT, PERHAPS, SURELY };

struct post {
    uint64_t author;
    int64_t value, number; /* `number` is assigned by the system; 0 if the reply never arrived */
    uint32_t index;        /* index in the history */
    uint8_t is_there;      /* enum certainty: whether it was done and not undone */
    sim_time changed;      /* when it was done or undone */
};

struct change { /* a follow or unfollow */
    uint64_t user, other;
    uint32_t index;
};

struct feed_truth {
    const struct cluster *cluster;
    const struct history *history;
    const struct graph *graph;
    struct post *posts; /* by author, in the order of posting */
    uint32_t post_count;
    struct post **by_value; /* ascending */
    struct change *changes; /* by user, then by the user followed */
    uint32_t change_count;
    sim_time settled; /* later events may or may not be on the page being judged */
};

static int compare_posts(const void *a, const void *b) {
    const struct post *one = a, *other = b;
    return compare_then(compare_unsigned(one->author, other->author), compare_unsigned(one->index, other->index));
}

static int compare_values(const void *a, const void *b) {
    const struct post *one = *(struct post *const *)a, *other = *(struct post *const *)b;
    return compare_signed(one->value, other->value);
}

static int compare_changes(const void *a, const void *b) {
    const struct change *one = a, *other = b;
    int order = compare_then(compare_unsigned(one->user, other->user), compare_unsigned(one->other, other->other));
    return compare_then(order, compare_unsigned(one->index, other->index));
}

static struct post *find_post(const struct feed_truth *truth, int64_t value) {
    struct post wanted = {.value = value}, *key = &wanted;
    struct post **found = truth->post_count == 0 ? NULL
                                                 : bsearch(&key, truth->by_value, truth->post_count,
                                                           sizeof *truth->by_value, compare_values);
    return found == NULL ? NULL : *found;
}

static void take_back(const struct feed_truth *truth, const struct operation *retraction) {
    struct post *post = find_post(truth, retraction->value);
    if (post != NULL && retraction->outcome != OUTCOME_FAIL) {
        post->is_there = retraction->outcome == OUTCOME_OK ? SURELY_NOT : PERHAPS;
        post->changed = retraction->completed;
    }
}

static void collect(struct feed_truth *truth, uint16_t workload) {
    const struct operation *operations = truth->history->operations;
    for (uint32_t i = 0; i < truth->history->count; i++) {
        const struct operation *operation = &operations[i];
        if (operation->workload != workload || operation->outcome == OUTCOME_FAIL) {
            continue;
        }
        bool is_done = operation->outcome == OUTCOME_OK;
        if (operation->kind == OP_POST) {
            truth->posts = memory_grow(truth->posts, truth->post_count, sizeof *truth->posts);
            truth->posts[truth->post_count++] = (struct post){.author = operation->key,
                                                              .value = operation->value,
                                                              .number = is_done ? operation->result : 0,
                                                              .index = i,
                                                              .is_there = is_done ? SURELY : PERHAPS,
                                                              .changed = operation->completed};
        } else if (operation->kind == OP_FOLLOW || operation->kind == OP_UNFOLLOW) {
            truth->changes = memory_grow(truth->changes, truth->change_count, sizeof *truth->changes);
            truth->changes[truth->change_count++] = (struct change){operation->key, (uint64_t)operation->value, i};
        }
    }
    truth->by_value = memory_new(truth->post_count + 1, sizeof *truth->by_value);
    if (truth->post_count > 0) {
        qsort(truth->posts, truth->post_count, sizeof *truth->posts, compare_posts);
    }
    for (uint32_t i = 0; i < truth->post_count; i++) {
        truth->by_value[i] = &truth->posts[i];
    }
    qsort(truth->by_value, truth->post_count, sizeof *truth->by_value, compare_values);
    if (truth->change_count > 0) {
        qsort(truth->changes, truth->change_count, sizeof *truth->changes, compare_changes);
    }
    for (uint32_t i = 0; i < truth->history->count; i++) {
        if (operations[i].workload == workload && operations[i].kind == OP_RETRACT) {
            take_back(truth, &operations[i]);
        }
    }
}

/* The index of the user's first follow or unfollow of the other user, or the index where it would be. */
static uint32_t first_change(const struct feed_truth *truth, uint64_t user, uint64_t other) {
    const struct change wanted = {.user = user, .other = other};
    return compare_find_first(&wanted, truth->changes, truth->change_count, sizeof wanted, compare_changes);
}

static bool follows_at_first(const struct feed_truth *truth, uint64_t user, uint64_t other) {
    size_t count, low = 0;
    const uint32_t *followees = graph_followees(truth->graph, user, &count);
    for (size_t high = count; low < high;) {
        size_t middle = low + (high - low) / 2;
        low = followees[middle] < other ? middle + 1 : low;
        high = followees[middle] < other ? high : middle;
    }
    return low < count && followees[low] == other;
}

static enum certainty is_there(const struct feed_truth *truth, const struct post *post) {
    return post->changed > truth->settled ? PERHAPS : (enum certainty)post->is_there;
}

/* Whether the user follows the other one in the end. The last change decides. But an unanswered change may take effect
 * at any time, and either of two simultaneous changes may be the last. */
static enum certainty follows(const struct feed_truth *truth, uint64_t user, uint64_t other) {
    const struct operation *operations = truth->history->operations, *last = NULL;
    if (user == other) {
        return SURELY;
    }
    for (uint32_t i = first_change(truth, user, other);
         i < truth->change_count && truth->changes[i].user == user && truth->changes[i].other == other; i++) {
        const struct operation *change = &operations[truth->changes[i].index];
        if (change->outcome == OUTCOME_INFO || change->completed > truth->settled) {
            return PERHAPS;
        }
        if (last != NULL && last->kind != change->kind && last->completed > change->invoked) {
            return PERHAPS;
        }
        last = last == NULL || change->completed > last->completed ? change : last;
    }
    bool does = last != NULL ? last->kind == OP_FOLLOW : follows_at_first(truth, user, other);
    return does ? SURELY : SURELY_NOT;
}

/* ---- A page ---- */

struct page_of {
    const struct operation *load;
    const struct operation_part *parts; /* the newest first */
    uint32_t count;
};

enum { USER_BYTES = 80 };

/* "user 17 (anna)" */
static const char *user_text(char text[static USER_BYTES], const struct feed_truth *truth, uint64_t user) {
    const char *name = graph_name(truth->graph, user);
    snprintf(text, USER_BYTES, name != NULL ? "user %" PRIu64 " (%.40s)" : "user %" PRIu64, user, name);
    return text;
}

static bool accuse(const struct feed_truth *truth, const struct page_of *page, const struct operation_part *part,
                   const char *what, struct check_result *result) {
    char at[VERDICT_TIME_BYTES], user[USER_BYTES];
    if (result->verdict != VERDICT_VIOLATED) {
        verdict_violate(result, VIOLATION_WRONG, page->load->completed);
        verdict_name_reply(result, page->load);
        snprintf(result->detail, sizeof result->detail, "the page that %s loaded at %s has post %" PRId64 " %s",
                 user_text(user, truth, page->load->key), verdict_time(at, page->load->invoked), part->value, what);
    }
    return false;
}

/* Looks for errors that no order of events explains. */
static bool is_sound(const struct feed_truth *truth, const struct page_of *page, struct check_result *result) {
    for (uint32_t i = 0; i < page->count; i++) {
        const struct operation_part *part = &page->parts[i];
        const struct post *post = find_post(truth, part->value);
        if (post == NULL || truth->history->operations[post->index].invoked > page->load->completed) {
            return accuse(truth, page, part, "on it, which no user had posted", result);
        }
        for (uint32_t k = 0; k < i; k++) {
            if (page->parts[k].value == part->value) {
                return accuse(truth, page, part, "on it twice", result);
            }
        }
        if (i > 0 && part->expected > page->parts[i - 1].expected) {
            return accuse(truth, page, part, "below an older one", result);
        }
    }
    return true;
}

static bool has_nothing_else(const struct feed_truth *truth, const struct page_of *page, struct check_result *result) {
    for (uint32_t i = 0; i < page->count; i++) {
        const struct post *post = find_post(truth, page->parts[i].value);
        if (follows(truth, page->load->key, post->author) == SURELY_NOT) {
            return accuse(truth, page, &page->parts[i], "on it, whose author this user does not follow", result);
        }
        if (is_there(truth, post) == SURELY_NOT) {
            return accuse(truth, page, &page->parts[i], "on it, which was retracted", result);
        }
    }
    return true;
}

static bool is_on(const struct page_of *page, int64_t value) {
    uint32_t i = 0;
    while (i < page->count && page->parts[i].value != value) {
        i++;
    }
    return i < page->count;
}

static void tell_missing(const struct feed_truth *truth, const struct page_of *page, const struct post *post,
                         struct check_result *result) {
    const struct operation *posted = &truth->history->operations[post->index];
    char at[VERDICT_TIME_BYTES], loaded[VERDICT_TIME_BYTES], user[USER_BYTES], author[USER_BYTES];
    verdict_violate(result, VIOLATION_LOST, page->load->completed);
    verdict_name_sending(result, posted);
    verdict_name_reply(result, page->load);
    snprintf(result->detail, sizeof result->detail,
             "%s follows %s, whose post %" PRId64
             " of %s is missing from the page loaded at %s, although it must have arrived",
             user_text(user, truth, page->load->key), user_text(author, truth, post->author), post->value,
             verdict_time(at, posted->invoked), verdict_time(loaded, page->load->invoked));
}

/* Whether the page lacks a post of that author. */
static bool lacks_one_of(const struct feed_truth *truth, const struct page_of *page, uint64_t author, int64_t oldest,
                         struct check_result *result) {
    const struct post wanted = {.author = author};
    uint32_t low = compare_find_first(&wanted, truth->posts, truth->post_count, sizeof wanted, compare_posts);
    for (; low < truth->post_count && truth->posts[low].author == author; low++) {
        const struct post *post = &truth->posts[low];
        if (is_there(truth, post) == SURELY && post->number > oldest && !is_on(page, post->value)) {
            if (result->verdict != VERDICT_VIOLATED) {
                tell_missing(truth, page, post, result);
            }
            return true;
        }
    }
    return false;
}

/* Whether the page has all posts that the user should see, down to the oldest post of a full page. */
static bool is_complete(const struct feed_truth *truth, const struct page_of *page, struct check_result *result) {
    uint64_t user = page->load->key;
    bool is_full = page->count >= (uint32_t)page->load->value;
    int64_t oldest = is_full ? page->parts[page->count - 1].expected : INT64_MIN;
    size_t count;
    const uint32_t *followees = graph_followees(truth->graph, user, &count);
    if (lacks_one_of(truth, page, user, oldest, result)) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        if (follows(truth, user, followees[i]) == SURELY && lacks_one_of(truth, page, followees[i], oldest, result)) {
            return false;
        }
    }
    for (uint32_t i = first_change(truth, user, 0); i < truth->change_count && truth->changes[i].user == user; i++) {
        uint64_t other = truth->changes[i].other;
        if (follows(truth, user, other) == SURELY && lacks_one_of(truth, page, other, oldest, result)) {
            return false;
        }
    }
    return true;
}

/* ---- All pages ---- */

static void judge_pages(struct feed_truth *truth, uint16_t workload, sim_time settles, struct check_result *result) {
    uint64_t wrong = 0, audited = 0;
    for (uint32_t i = 0; i < truth->history->count; i++) {
        const struct operation *load = &truth->history->operations[i];
        struct page_of page = {.load = load};
        if (load->workload != workload || load->kind != OP_LOAD || load->outcome != OUTCOME_OK ||
            load->offset == PAGE_DROPPED) {
            continue;
        }
        page.parts = cluster_parts(truth->cluster, load->result, &page.count);
        truth->settled = load->invoked - settles;
        result->looked_at++;
        audited += load->offset == PAGE_AUDITED;
        wrong += !is_sound(truth, &page, result) ||
                 (load->offset == PAGE_AUDITED &&
                  (!has_nothing_else(truth, &page, result) || !is_complete(truth, &page, result)));
    }
    result->count = wrong;
    if (wrong > 1) {
        verdict_add(result, "; %" PRIu64 " such pages in total", wrong);
    } else if (wrong == 0 && audited == 0) {
        result->verdict = VERDICT_INCONCLUSIVE;
        snprintf(result->detail, sizeof result->detail,
                 "no page was loaded at the end, when all posts must have arrived");
    }
}

struct check_result timelines_check(const struct cluster *cluster, const struct history *history, uint16_t workload,
                                    sim_time settles) {
    struct check_result result = {.verdict = VERDICT_HOLDS, .at = -1};
    struct feed_truth truth = {
        .cluster = cluster, .history = history, .graph = cluster_configuration(cluster)->inputs.graph};
    collect(&truth, workload);
    judge_pages(&truth, workload, settles, &result);
    free(truth.posts);
    free(truth.by_value);
    free(truth.changes);
    return result;
}
