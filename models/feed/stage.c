/* What a node shows on the stage: the posts that it pushes, and the pages that it merges. */
#include "models/feed/feed.h"

#include <inttypes.h>
#include <stdio.h>

enum { COLOUR_PAGE = 1, COLOUR_POST = 3, MOST_PAGES = 2 };
enum { RANK_IDLE, RANK_PAGE, RANK_POST }; /* among posts, the one with the most readers gets the sentence */

static const char title[] = "Posts on their way, and pages being merged";
static const char legend[] = "orange: a post is pushed · blue: a page is read";

static void mark_post(const struct feed *feed, struct inspector *to, const struct feed_job *job) {
    uint64_t author = feed_number_user(&feed->numbers, job->received.value);
    char text[128], note[128];
    snprintf(text, sizeof text, "post of user %" PRIu64, author);
    to->mark(to, &(struct stage_mark){.kind = STAGE_BAR,
                                      .text = text,
                                      .note = "timelines",
                                      .title = title,
                                      .legend = legend,
                                      .index = job->reached,
                                      .whole = job->readers,
                                      .colour = COLOUR_POST});
    snprintf(text, sizeof text, "A post of user %" PRIu64 " has reached %" PRIu64 " of %" PRIu64 " timelines", author,
             job->reached, job->readers);
    snprintf(note, sizeof note, "%s pushes it in batches. Batches in flight: %u.", to->name(to, node_index(to->self)),
             job->under_way);
    to->mark(to, &(struct stage_mark){
                     .kind = STAGE_SENTENCE, .text = text, .note = note, .index = RANK_POST + job->readers});
}

static void mark_page(struct inspector *to, const struct feed_task *load) {
    char text[128], note[64];
    snprintf(text, sizeof text, "page of user %" PRIu64, load->request.key);
    to->mark(to, &(struct stage_mark){.kind = STAGE_BAR,
                                      .text = text,
                                      .note = load->lists == 1 ? "list" : "lists to merge",
                                      .title = title,
                                      .legend = legend,
                                      .index = load->lists,
                                      .colour = COLOUR_PAGE});
    snprintf(text, sizeof text, "The page of user %" PRIu64 " is being merged", load->request.key);
    snprintf(note, sizeof note, "Lists that it is made of: %u.", load->lists);
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE, .text = text, .note = note, .index = RANK_PAGE});
}

void feed_mark_stage(const struct feed *feed, struct inspector *to) {
    static const char *const rules[] = {
        [FEED_PUSH] = "Each post is copied to the timeline of every follower.",
        [FEED_PULL] = "A page is merged from the lists of everybody whom its reader follows.",
        [FEED_HYBRID] = "Posts are pushed, except those of celebrities, which readers fetch."};
    const struct feed_task *tasks = feed->tasks.entries;
    char text[16], note[48];
    uint32_t pages = 0;
    snprintf(text, sizeof text, "%u", feed->jobs);
    snprintf(note, sizeof note, "%u requests open", feed->tasks.count - feed->jobs);
    to->mark(to, &(struct stage_mark){.kind = STAGE_BADGE,
                                      .text = text,
                                      .note = note,
                                      .legend = "number: posts that it is pushing",
                                      .colour = feed->jobs > 0 ? COLOUR_POST : 0});
    for (uint32_t i = 0; i < feed->tasks.count; i++) {
        if (tasks[i].job != NULL && tasks[i].job->readers > 0) {
            mark_post(feed, to, tasks[i].job);
        } else if (tasks[i].job == NULL && tasks[i].lists > 0 && pages++ < MOST_PAGES) {
            mark_page(to, &tasks[i]);
        }
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE,
                                      .text = "No post is being pushed",
                                      .note = rules[feed_params(to->self)->fanout],
                                      .index = RANK_IDLE});
}
