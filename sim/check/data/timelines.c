#include "sim/check/data/timelines.h"

#include "sim/base/memory.h"
#include "sim/check/data/late_posts.h"
#include "sim/inputs/graph.h"
#include "sim/measure/feeds/feed_history.h"
#include "sim/measure/feeds/pages.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Posts and follows ---- */

enum certainty { SURELY_NOT, PERHAPS, SURELY };

struct feed_truth {
    const struct check_question *question;
    struct feed_history feed;
    sim_time quiet_since;
    bool *is_lost;    /* by post */
    bool is_cut;      /* the page being judged was loaded during a partition, or just after it */
    sim_time settled; /* later events may or may not be on the page being judged */
};

static enum certainty is_there(const struct feed_truth *truth, const struct feed_post *post) {
    const struct operation *last = post->retraction != NULL ? post->retraction : post->posted;
    if (last->outcome != OUTCOME_OK || last->completed > truth->settled) {
        return PERHAPS;
    }
    return post->retraction != NULL ? SURELY_NOT : SURELY;
}

/* Whether the user follows the other one in the end. The last change decides. But an unanswered change may take effect
 * at any time, and either of two simultaneous changes may be the last. */
static enum certainty follows(const struct feed_truth *truth, uint64_t user, uint64_t other) {
    if (user == other) {
        return SURELY;
    }
    uint32_t count;
    const struct operation *const *changes = feed_history_changes_of(&truth->feed, user, other, &count), *last = NULL;
    for (uint32_t i = 0; i < count; i++) {
        const struct operation *change = changes[i];
        if (change->outcome == OUTCOME_INFO || change->completed > truth->settled) {
            return PERHAPS;
        }
        if (last != NULL && last->kind != change->kind && last->completed > change->invoked) {
            return PERHAPS;
        }
        last = last == NULL || change->completed > last->completed ? change : last;
    }
    bool does = last != NULL ? last->kind == OP_FOLLOW : feed_history_follows_at_first(&truth->feed, user, other);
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
static const char *user_text(char text[static USER_BYTES], const struct graph *graph, uint64_t user) {
    const char *name = graph_name(graph, user);
    snprintf(text, USER_BYTES, name != NULL ? "user %" PRIu64 " (%.40s)" : "user %" PRIu64, user, name);
    return text;
}

static bool accuse(const struct feed_truth *truth, const struct page_of *page, const struct operation_part *part,
                   const char *what, struct check_result *result) {
    char at[VERDICT_TIME_BYTES], user[USER_BYTES];
    if (result->verdict != VERDICT_VIOLATED) {
        verdict_violate(result, VIOLATION_WRONG, page->load->completed);
        verdict_name_reply(result, page->load);
        const struct feed_post *post = feed_history_find_post(&truth->feed, part->value);
        if (post != NULL) {
            verdict_name_sending(result, post->posted);
        }
        snprintf(result->detail, sizeof result->detail, "the page that %s loaded at %s has post %" PRId64 " %s",
                 user_text(user, truth->feed.graph, page->load->key), verdict_time(at, page->load->invoked),
                 part->value, what);
    }
    return false;
}

/* Looks for errors that no order of events explains. */
static bool is_sound(const struct feed_truth *truth, const struct page_of *page, struct check_result *result) {
    sim_time older_by = SIM_NEVER; /* a post that is invoked later is newer than one of those above */
    for (uint32_t i = 0; i < page->count; i++) {
        const struct operation_part *part = &page->parts[i];
        const struct feed_post *post = feed_history_find_post(&truth->feed, part->value);
        const bool is_old = graph_old_author(truth->feed.graph, part->value) != 0;
        if (!is_old && (post == NULL || post->posted->invoked > page->load->completed)) {
            return accuse(truth, page, part, "on it, which no user had posted", result);
        }
        for (uint32_t k = 0; k < i; k++) {
            if (page->parts[k].value == part->value) {
                return accuse(truth, page, part, "on it twice", result);
            }
        }
        const bool is_newer = post != NULL && post->posted->invoked > older_by;
        if (is_newer || (i > 0 && part->expected > page->parts[i - 1].expected)) {
            return accuse(truth, page, part, "below an older one", result);
        }
        const sim_time own = feed_history_older_by(&truth->feed, part->value);
        older_by = own < older_by ? own : older_by;
    }
    return true;
}

static bool has_nothing_else(const struct feed_truth *truth, const struct page_of *page, struct check_result *result) {
    for (uint32_t i = 0; i < page->count; i++) {
        const int64_t value = page->parts[i].value;
        const struct feed_post *post = feed_history_find_post(&truth->feed, value);
        const uint64_t author = post != NULL ? post->posted->key : graph_old_author(truth->feed.graph, value);
        if (follows(truth, page->load->key, author) == SURELY_NOT) {
            return accuse(truth, page, &page->parts[i], "on it, whose author this user does not follow", result);
        }
        if (post != NULL && is_there(truth, post) == SURELY_NOT) {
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

/* A page that is wrong during a partition, or just after it, may come from a replica that will catch up. */
static void excuse(struct check_result *result) {
    if (result->verdict == VERDICT_HOLDS) {
        result->verdict = VERDICT_INCONCLUSIVE;
        verdict_add(result,
                    "the final pages are out of date, but a partition has left the replicas no time to catch up");
    }
}

/* Then no longer run would deliver a post. */
static bool has_dead_queue(const struct check_question *question) {
    const struct system_config *feed = cluster_system(question->cluster, question->system);
    for (uint32_t i = 0; i < feed->use_count; i++) {
        if (feed->uses[i].system == UINT32_MAX || strcmp(feed->uses[i].name, "queue") != 0) {
            continue;
        }
        const struct system_config *queue = cluster_system(question->cluster, feed->uses[i].system);
        uint32_t up = 0;
        for (node_id node = queue->first_node; node < queue->first_node + queue->nodes; node++) {
            up += cluster_is_up(question->cluster, node);
        }
        return up == 0;
    }
    return false;
}

static void tell_missing(const struct feed_truth *truth, const struct page_of *page, const struct operation *posted,
                         enum post_delay delay, struct check_result *result) {
    static const char *const reasons[] = {
        [POST_IS_DUE] = "although it must have arrived",
        [POST_IS_DROPPED] = "although it must have arrived",
        [POST_IS_QUEUED] = "but it was still queued; a longer run with an earlier \"until\" tells whether it arrives",
        [POST_IS_STUCK] = "and is stuck in the queue: no post has moved for a minute without faults"};
    char at[VERDICT_TIME_BYTES], loaded[VERDICT_TIME_BYTES], user[USER_BYTES], author[USER_BYTES];
    const char *reason = reasons[delay];
    if (delay == POST_IS_QUEUED) {
        result->verdict = VERDICT_INCONCLUSIVE;
        if (has_dead_queue(truth->question)) {
            reason = "but the queue is still down at the end, so the post cannot arrive; let the fault end";
        }
    } else {
        verdict_violate(result, delay == POST_IS_STUCK ? VIOLATION_STUCK : VIOLATION_LOST, page->load->completed);
        verdict_name_sending(result, posted);
        verdict_name_reply(result, page->load);
    }
    snprintf(result->detail, sizeof result->detail,
             "%s follows %s, whose post %" PRId64 " of %s is missing from the page loaded at %s, %s",
             user_text(user, truth->feed.graph, page->load->key), user_text(author, truth->feed.graph, posted->key),
             posted->value, verdict_time(at, posted->invoked), verdict_time(loaded, page->load->invoked), reason);
}

/* Whether the page lacks a post of that author that is not on its way. */
static bool lacks_one_of(const struct feed_truth *truth, const struct page_of *page, uint64_t author,
                         struct page_end end, struct check_result *result) {
    uint32_t count;
    bool lacks = false;
    const struct feed_post *posts = feed_history_posts_of(&truth->feed, author, &count);
    for (uint32_t i = 0; i < count; i++) {
        const struct operation *posted = posts[i].posted;
        if (is_there(truth, &posts[i]) != SURELY || !page_end_admits(end, posted) || is_on(page, posted->value)) {
            continue;
        }
        const enum post_delay delay = late_posts_delay(truth->question, posted, truth->settled, truth->quiet_since);
        if (delay == POST_IS_DUE && truth->is_cut) {
            excuse(result);
            continue;
        }
        if (result->verdict == VERDICT_HOLDS || (result->verdict == VERDICT_INCONCLUSIVE && delay != POST_IS_QUEUED)) {
            tell_missing(truth, page, posted, delay, result);
        }
        if (delay == POST_IS_DUE || delay == POST_IS_DROPPED) {
            truth->is_lost[&posts[i] - truth->feed.posts] = true;
        }
        lacks = lacks || delay != POST_IS_QUEUED;
    }
    return lacks;
}

/* Whether the page has all posts that the user should see, down to the oldest post of a full page. */
static bool is_complete(const struct feed_truth *truth, const struct page_of *page, struct check_result *result) {
    uint64_t user = page->load->key;
    bool lacks = false;
    const struct page_end end = feed_history_page_end(&truth->feed, page->load, page->parts, page->count);
    uint32_t count;
    uint64_t *authors = feed_history_authors_of(&truth->feed, user, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (follows(truth, user, authors[i]) == SURELY && lacks_one_of(truth, page, authors[i], end, result)) {
            lacks = true;
        }
    }
    free(authors);
    return !lacks;
}

static bool passes_audit(struct feed_truth *truth, const struct page_of *page, struct check_result *result) {
    truth->is_cut = late_posts_has_partition(truth->question->cluster, truth->settled, page->load->completed);
    if (!truth->is_cut) {
        return has_nothing_else(truth, page, result) && is_complete(truth, page, result);
    }
    if (!has_nothing_else(truth, page, &(struct check_result){0})) {
        excuse(result);
    }
    return is_complete(truth, page, result);
}

/* ---- All pages ---- */

static void judge_pages(struct feed_truth *truth, struct check_result *result) {
    const struct check_question *question = truth->question;
    uint64_t wrong = 0, audited = 0;
    for (uint32_t i = 0; i < question->history->count; i++) {
        const struct operation *load = &question->history->operations[i];
        struct page_of page = {.load = load};
        if (load->workload != question->workload || load->kind != OP_LOAD || load->outcome != OUTCOME_OK ||
            load->offset == PAGE_DROPPED) {
            continue;
        }
        page.parts = cluster_parts(question->cluster, load->result, &page.count);
        truth->settled = load->invoked - question->settles;
        result->looked_at++;
        audited += load->offset == PAGE_AUDITED;
        wrong +=
            !is_sound(truth, &page, result) || (load->offset == PAGE_AUDITED && !passes_audit(truth, &page, result));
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

static struct check_result audit(const struct check_question *question, uint64_t *lost) {
    struct check_result result = {.verdict = VERDICT_HOLDS, .at = -1};
    const uint32_t workloads = question->workload + 1u;
    bool *is_of_feed = memory_new(workloads, sizeof *is_of_feed);
    is_of_feed[question->workload] = true;
    const struct graph *graph = cluster_configuration(question->cluster)->inputs.graph;
    struct feed_truth truth = {.question = question,
                               .feed = feed_history_make(question->history, graph, is_of_feed, workloads),
                               .quiet_since = late_posts_quiet_since(question)};
    truth.is_lost = memory_new(truth.feed.post_count, sizeof *truth.is_lost);
    judge_pages(&truth, &result);
    *lost = 0;
    for (uint32_t i = 0; i < truth.feed.post_count; i++) {
        *lost += truth.is_lost[i];
    }
    free(truth.is_lost);
    feed_history_free(&truth.feed);
    free(is_of_feed);
    return result;
}

struct check_result timelines_check(const struct check_question *question) {
    uint64_t lost;
    return audit(question, &lost);
}

uint64_t timelines_count_lost(const struct check_question *question) {
    uint64_t lost;
    audit(question, &lost);
    return lost;
}

/* ---- Session guarantees ---- */

static void tell_lack(const struct graph *graph, const struct judged_page *page, enum page_flaw flaw,
                      struct check_result *result) {
    char user[USER_BYTES], loaded[VERDICT_TIME_BYTES], acknowledged[VERDICT_TIME_BYTES];
    const struct operation *posted = page->lacks[flaw];
    verdict_violate(result, VIOLATION_STALE, page->load->completed);
    verdict_name_reply(result, page->load);
    verdict_name_reply(result, posted);
    verdict_add(result,
                "the page that %s loaded at %s lacks post %" PRId64 ", acknowledged at %s, which this user had %s",
                user_text(user, graph, page->load->key), verdict_time(loaded, page->load->invoked), posted->value,
                verdict_time(acknowledged, posted->completed), flaw == PAGE_OWN_MISSING ? "written" : "seen before");
}

bool timelines_check_session(const struct check_question *question, struct check_result *result) {
    const enum page_flaw flaw = question->variant == SESSION_READ_YOUR_WRITES ? PAGE_OWN_MISSING : PAGE_VANISHED;
    const struct judged_pages *pages = measures_pages(question->measures);
    for (uint32_t i = 0; i < pages->count; i++) {
        const struct judged_page *page = &pages->items[i];
        if (page->feed != question->system) {
            continue;
        }
        result->looked_at++;
        result->harmless += !page->could_lack[flaw];
        if (page->has[flaw] && result->count++ == 0) {
            tell_lack(cluster_configuration(question->cluster)->inputs.graph, page, flaw, result);
        }
    }
    if (result->count > 1) {
        verdict_add(result, "; %" PRIu64 " such pages in total", result->count);
    }
    return true;
}
