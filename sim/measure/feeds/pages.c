/* Pages are judged reader by reader, so that one mark for each post can say when the reader first saw it. */
#include "sim/measure/feeds/pages.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/inputs/graph.h"
#include "sim/load/feed_sample.h"
#include "sim/measure/feeds/feed_history.h"

#include <stdlib.h>

const char *const page_flaw_names[PAGE_FLAW_COUNT] = {"stale", "own_missing", "withdrawn", "vanished"};

struct sighting {
    const struct operation *load; /* the last judged one that showed the post; NULL: none */
    sim_time first;               /* when that load's reader first got the post */
};

struct judge {
    const struct cluster *cluster;
    struct feed_history feed;
    struct sighting *sightings; /* by post */
};

static bool ends_before(const struct operation *one, const struct operation *other) {
    return one->outcome == OUTCOME_OK && one->completed <= other->invoked;
}

/* Whether the last follow or unfollow is certainly of this kind, all through the load. */
static bool is_surely(const struct feed_history *feed, const struct operation *load, uint64_t author,
                      enum operation_kind kind) {
    if (author == load->key) {
        return kind == OP_FOLLOW;
    }
    uint32_t count;
    const struct operation *const *changes = feed_history_changes_of(feed, load->key, author, &count), *last = NULL;
    for (uint32_t i = 0; i < count; i++) {
        if (changes[i]->kind == kind && ends_before(changes[i], load)) {
            last = changes[i];
        }
    }
    for (uint32_t i = 0; i < count && changes[i]->invoked <= load->completed; i++) {
        if (changes[i]->kind != kind && (last == NULL || !ends_before(changes[i], last))) {
            return false;
        }
    }
    return last != NULL || feed_history_follows_at_first(feed, load->key, author) == (kind == OP_FOLLOW);
}

static void take_shown(const struct judge *judge, struct judged_page *page, int64_t value) {
    const struct operation *load = page->load;
    const struct feed_post *post = feed_history_find_post(&judge->feed, value);
    const uint64_t author = post != NULL ? post->posted->key : graph_old_author(judge->feed.graph, value);
    if (author != 0 && is_surely(&judge->feed, load, author, OP_UNFOLLOW)) {
        page->has[PAGE_WITHDRAWN] = true;
    }
    if (post == NULL) {
        return;
    }
    if (post->retraction != NULL && ends_before(post->retraction, load)) {
        page->has[PAGE_WITHDRAWN] = true;
    }
    struct sighting *sighting = &judge->sightings[post - judge->feed.posts];
    if (sighting->load == NULL || sighting->load->key != load->key || load->completed < sighting->first) {
        sighting->first = load->completed;
    }
    sighting->load = load;
}

static void note_post(struct judged_page *page, enum page_flaw flaw, const struct operation *posted, bool is_missing) {
    page->could_lack[flaw] = true;
    if (is_missing && (!page->has[flaw] || posted->completed < page->lacks[flaw]->completed)) {
        page->lacks[flaw] = posted;
        page->has[flaw] = true;
    }
}

static void take_belonging(const struct judge *judge, struct judged_page *page, const struct feed_post *post) {
    const struct sighting *sighting = &judge->sightings[post - judge->feed.posts];
    const struct operation *load = page->load;
    const bool is_missing = sighting->load != load;
    if (page->latest == NULL || post->posted->completed > page->latest->completed) {
        page->latest = post->posted;
    }
    page->missing += is_missing;
    note_post(page, PAGE_STALE, post->posted, is_missing);
    if (post->posted->key == load->key) {
        note_post(page, PAGE_OWN_MISSING, post->posted, is_missing);
    }
    if (sighting->load != NULL && sighting->load->key == load->key && sighting->first <= load->invoked) {
        note_post(page, PAGE_VANISHED, post->posted, is_missing);
    }
}

static uint32_t count_begun_by(const struct feed_post *posts, uint32_t count, sim_time at) {
    uint32_t low = 0;
    while (low < count) {
        const uint32_t middle = low + (count - low) / 2;
        if (posts[middle].posted->invoked <= at) {
            low = middle + 1;
        } else {
            count = middle;
        }
    }
    return low;
}

/* Whether this post, or an earlier one of its author, may be new enough for the page. */
static bool may_reach(const struct feed_post *post, struct page_end end) {
    return post->greatest > end.number || post->posted->invoked > end.time;
}

static void take_author(const struct judge *judge, struct judged_page *page, uint64_t author, struct page_end end) {
    const struct operation *load = page->load;
    uint32_t count;
    const struct feed_post *posts = feed_history_posts_of(&judge->feed, author, &count);
    count = count_begun_by(posts, count, load->invoked);
    if (count == 0 || !may_reach(&posts[count - 1], end) || !is_surely(&judge->feed, load, author, OP_FOLLOW)) {
        return;
    }
    for (; count > 0 && may_reach(&posts[count - 1], end); count--) {
        const struct feed_post *post = &posts[count - 1];
        const bool may_be_gone = post->retraction != NULL && post->retraction->invoked <= load->completed;
        if (ends_before(post->posted, load) && page_end_admits(end, post->posted) && !may_be_gone) {
            take_belonging(judge, page, post);
        }
    }
}

static void judge_page(const struct judge *judge, struct judged_page *page) {
    uint32_t count, author_count;
    const struct operation_part *parts = cluster_parts(judge->cluster, page->load->result, &count);
    const struct page_end end = feed_history_page_end(&judge->feed, page->load, parts, count);
    for (uint32_t i = 0; i < count; i++) {
        take_shown(judge, page, parts[i].value);
    }
    uint64_t *authors = feed_history_authors_of(&judge->feed, page->load->key, &author_count);
    for (uint32_t i = 0; i < author_count; i++) {
        take_author(judge, page, authors[i], end);
    }
    free(authors);
}

/* Judges the pages of all workloads whose data is in `system`. */
static void judge_feed(const struct cluster *cluster, const struct evidence *evidence, uint32_t system,
                       const struct judged_pages *pages) {
    const uint32_t workloads = evidence->config->workload_count;
    bool *is_of_feed = memory_new(workloads, sizeof *is_of_feed);
    for (uint32_t w = 0; w < workloads; w++) {
        is_of_feed[w] = evidence_keeper_of(evidence, w) == system;
    }
    struct sort_entry *order = memory_new(2 * (size_t)pages->count, sizeof *order);
    uint32_t count = 0;
    for (uint32_t i = 0; i < pages->count; i++) {
        if (pages->items[i].feed == system) {
            order[count++] = (struct sort_entry){pages->items[i].load->key, i};
        }
    }
    if (count > 0) {
        const struct graph *graph = cluster_configuration(cluster)->inputs.graph;
        struct judge judge = {.cluster = cluster,
                              .feed = feed_history_make(evidence->history, graph, is_of_feed, workloads)};
        judge.sightings = memory_new(judge.feed.post_count, sizeof *judge.sightings);
        sort_entries(order, order + count, count);
        for (uint32_t i = 0; i < count; i++) {
            judge_page(&judge, &pages->items[order[i].what]);
        }
        free(judge.sightings);
        feed_history_free(&judge.feed);
    }
    free(order);
    free(is_of_feed);
}

static bool is_judged(const struct cluster *cluster, const struct evidence *evidence, const struct operation *it) {
    if (it->kind != OP_LOAD || it->outcome != OUTCOME_OK || it->offset == PAGE_DROPPED) {
        return false;
    }
    const struct workload_config *workload = &evidence->config->workloads[it->workload];
    return workload->kind == WORKLOAD_FEED &&
           feed_sample_has_user(workload, world_seed(cluster_world(cluster)), it->key);
}

struct judged_pages pages_judge(const struct cluster *cluster, const struct evidence *evidence) {
    const struct cluster_config *config = cluster_configuration(cluster);
    struct judged_pages pages = {0};
    for (uint32_t i = 0; config->inputs.graph != NULL && i < evidence->history->count; i++) {
        const struct operation *load = &evidence->history->operations[i];
        if (is_judged(cluster, evidence, load)) {
            const uint32_t region = cluster_region_of(cluster, cluster_node_count(cluster) + load->process);
            pages.items = memory_grow(pages.items, pages.count, sizeof *pages.items);
            pages.items[pages.count++] = (struct judged_page){
                .load = load, .region = region, .feed = evidence_keeper_of(evidence, load->workload)};
        }
    }
    for (uint32_t system = 0; pages.count > 0 && system < config->system_count; system++) {
        judge_feed(cluster, evidence, system, &pages);
    }
    return pages;
}

sim_time page_staleness(const struct judged_page *page) {
    return page->has[PAGE_STALE] ? page->load->invoked - page->lacks[PAGE_STALE]->completed : 0;
}

static int compare_starts(const void *page, const void *wanted) {
    return compare_signed(((const struct judged_page *)page)->load->invoked, *(const sim_time *)wanted);
}

uint32_t pages_first_from(const struct judged_pages *pages, sim_time at) {
    return compare_find_first(&at, pages->items, pages->count, sizeof *pages->items, compare_starts);
}
