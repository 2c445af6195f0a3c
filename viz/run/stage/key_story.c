#include "viz/run/stage/key_story.h"

#include "sim/check/relevance.h"
#include "sim/evaluate/evaluate.h"
#include "sim/machine/family.h"
#include "sim/report/story/deed_story.h"
#include "sim/run/words/names.h"
#include "viz/run/violation/blame.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { MOST_TOLD = 4 }; /* marks; faults need room too */

static const struct operation *find_kind(const struct key_story *story, enum operation_kind kind) {
    for (uint32_t i = story->count; i-- > 0;) {
        if (story->operations[i]->kind == kind) {
            return story->operations[i];
        }
    }
    return NULL;
}

uint32_t key_story_count(const struct key_story *story) {
    return story->log != NULL && !story->log->is_cut_short ? story->mark_count : 0;
}

static void take_release(struct key_story *story, const struct run *again) {
    uint32_t count;
    const struct told_deed *deeds = deeds_told(again->cluster, &count);
    for (const struct told_deed *it = deeds; it < deeds + count; it++) {
        if (it->words != NULL &&
            (strstr(it->words, "acknowledges the post") != NULL || strstr(it->words, "does not stream") != NULL)) {
            story->release = deed_line(story->run, it);
            story->releaser = it->node;
            story->newcomer = it->deed.others;
        }
    }
    names_replace(story->run, story->release.text, sizeof story->release.text);
}

bool key_story_watch(struct key_story *story, const struct counterexample *it) {
    const struct scenario *scenario = story->run->scenario;
    const struct operation *post = find_kind(story, OP_POST);
    const bool is_quorum =
        scenario->system_count == 1 && strcmp(family_of_model(scenario->systems[0].model->name), "quorum") == 0;
    if (post == NULL && !(is_quorum && it->result.key_count == 1)) {
        return false;
    }
    struct run_options options = blame_options(story->run);
    options.keep |= KEEP_LOGS;
    struct run *again = evaluation_begin(scenario, &options, &evaluation_of_rows);
    story->log = stage_log_new(again);
    story->log->has_only_key =
        post == NULL || relevance_without_result(post) == NULL; /* only its reply has a post's number */
    story->log->only_key = post != NULL ? (uint64_t)post->result : it->result.keys[0];
    deeds_follow(again->cluster, post != NULL ? scenario->workloads[post->workload].target : 0, story->log->only_key);
    run_advance(again, it->at, UINT64_MAX);
    take_release(story, again);
    story->mark_count = story->log->marks.count;
    for (node_id node = 0; node < scenario->node_count && node < STAGE_MOST_NODES; node++) {
        story->skews[node] = cluster_wall(again->cluster, node) - world_now(again->world);
    }
    if (post == NULL) { /* to see when a missed write arrives */
        run_advance(again, it->at + SIM_SECOND < story->run->ended ? it->at + SIM_SECOND : story->run->ended,
                    UINT64_MAX);
    }
    run_free(again);
    story->log->inspector.run = NULL;
    return true;
}

/* ---- A key of a quorum store ---- */

const struct stage_item *key_story_copy(const struct key_story *story, uint32_t end, node_id node, bool is_hint) {
    while (end-- > 0) {
        const struct stage_item *mark = &story->log->marks.items[end];
        if (mark->kind == STAGE_VERSION && mark->node == node && mark->is_hollow == is_hint) {
            return mark;
        }
    }
    return NULL;
}

const struct stage_item *key_story_replies(const struct key_story *story, const struct operation *operation) {
    for (uint32_t i = key_story_count(story); i-- > 0;) {
        const struct stage_item *mark = &story->log->marks.items[i];
        if (mark->kind == STAGE_REPLIES && mark->at <= operation->completed && mark->node == operation->served_by &&
            stage_item_is_about(mark, operation, story->run->scenario->node_count)) {
            return mark;
        }
    }
    return NULL;
}

const struct stage_item *key_story_answer(const struct key_story *story, const struct operation *read) {
    const struct stage_item *replies = key_story_replies(story, read);
    for (uint32_t i = 0; replies != NULL && i < key_story_count(story); i++) {
        const struct stage_item *it = &story->log->marks.items[i];
        if (it->kind == STAGE_REPLIES && it->at >= read->invoked && it->caller == NODE_NONE &&
            it->owner == replies->node && it->index == replies->index && (replies->members >> it->node & 1) != 0) {
            const struct stage_item *own = key_story_copy(story, i, it->node, false);
            if (own != NULL ? own->whole <= 1 && own->index == (uint64_t)read->result : read->result == 0) {
                return it;
            }
        }
    }
    return NULL;
}

struct phrase key_story_holders(const struct key_story *story, const struct operation *operation) {
    const int64_t value = operation->kind == OP_READ ? operation->result : operation->value;
    struct phrase names = {""};
    uint32_t end = key_story_count(story), count = 0;
    if (end == 0 || value == 0 || (operation->kind != OP_READ && operation->kind != OP_WRITE)) {
        return names;
    }
    const struct stage_item *answer =
        operation->kind == OP_READ ? key_story_answer(story, operation) : key_story_replies(story, operation);
    while (end > 0 && story->log->marks.items[end - 1].at > (answer != NULL ? answer->at : operation->completed)) {
        end--;
    }
    for (uint32_t i = 0; i < 2 * story->run->scenario->node_count; i++) {
        const struct stage_item *copy = key_story_copy(story, end, i / 2, i % 2 == 1);
        if (copy != NULL && copy->whole > 1) { /* a mark names only one of several siblings */
            return (struct phrase){""};
        }
        if (copy != NULL && copy->index == (uint64_t)value) {
            names = phrase_of("%s%s%s%s", names.text, count > 0 ? ", " : "",
                              names_node(story->run->scenario, copy->node).text, copy->is_hollow ? " (as a hint)" : "");
            count++;
        }
    }
    return phrase_of("; that version was %son %s", count == 1 ? "only " : "", count > 0 ? names.text : "no replica");
}

static const struct operation *find_write(const struct key_story *story, uint64_t value) {
    for (uint32_t i = 0; i < story->count; i++) {
        if (story->operations[i]->kind == OP_WRITE && (uint64_t)story->operations[i]->value == value) {
            return story->operations[i];
        }
    }
    return NULL;
}

bool key_story_goes_back(const struct key_story *story, const struct stage_item *from, const struct stage_item *to) {
    const struct operation *newer = find_write(story, from->index), *older = find_write(story, to->index);
    return newer != NULL && (to->whole == 0 || (older != NULL && older->invoked < newer->invoked));
}

static struct phrase version_words(const struct key_story *story, const struct stage_item *mark) {
    struct phrase words = mark->index != 0 ? phrase_of("%" PRIu64, mark->index) : phrase_of("nothing");
    names_replace(story->run, words.text, sizeof words.text);
    return words;
}

void key_story_tell_replicas(const struct key_story *story, struct counterexample *it) {
    for (uint32_t i = key_story_count(story), told = 0; i-- > 0 && told < MOST_TOLD && it->page == NULL;) {
        const struct stage_item *mark = &story->log->marks.items[i];
        if (mark->kind != STAGE_VERSION) {
            continue;
        }
        const struct stage_item *before = key_story_copy(story, i, mark->node, mark->is_hollow);
        struct phrase deed;
        if (before != NULL && !mark->is_hollow && key_story_goes_back(story, before, mark)) {
            deed = phrase_of("goes back from %s to %s", version_words(story, before).text,
                             version_words(story, mark).text);
        } else if (story->count > 0 || mark->index == (before != NULL ? before->index : 0)) {
            continue;
        } else if (mark->is_hollow && mark->whole == 0) {
            deed = phrase_of("drops its hint");
        } else {
            deed = phrase_of("%s %s", mark->is_hollow ? "keeps a hint with" : "has", version_words(story, mark).text);
        }
        const struct phrase how =
            mark->note[0] != '\0' && !mark->is_hollow ? phrase_of(" (%s)", mark->note) : (struct phrase){""};
        counterexample_add_cause(
            it, mark->at, phrase_of("%s %s%s", names_node(story->run->scenario, mark->node).text, deed.text, how.text));
        told++;
    }
}

/* ---- A post ---- */

/* "": the push only goes on. */
static struct phrase spread_words(const struct key_story *story, const struct stage_item *mark,
                                  const struct stage_item *next) {
    const struct phrase name = names_node(story->run->scenario, mark->node);
    const char *node = name.text;
    if (mark->note[0] != '\0') {
        return phrase_of("at %s, the post %s", node, mark->note);
    }
    if (mark->is_hollow) {
        return phrase_of("%s sends the post to the queue%s", node, next == NULL ? "; no node begins to push it" : "");
    }
    if (next != NULL && !next->is_hollow && next->index > mark->index) {
        return (struct phrase){""};
    }
    const char *end = next == NULL && mark->index < mark->whole ? "; no node finishes that" : "";
    if (mark->index == 0) {
        return phrase_of("%s begins to push the post%s", node, end);
    }
    return phrase_of("%s has pushed the post to %" PRIu64 " of %" PRIu64 " %s%s", node, mark->index, mark->whole,
                     mark->legend, end);
}

/* The picture of a feed stays with the wrong page, so only the story has this step. */
static void set_step(struct counterexample *it, sim_time at, node_id node, struct phrase words) {
    it->step = (struct story_line){.at = at};
    it->step_node = node;
    snprintf(it->step.text, sizeof it->step.text, "%.*s", (int)sizeof it->step.text - 1, words.text);
}

static void tell_spread(const struct key_story *story, const struct operation *post, struct counterexample *it) {
    const struct stage_item *first = NULL, *next = NULL;
    for (uint32_t i = 0; i < key_story_count(story) && first == NULL; i++) {
        const struct stage_item *mark = &story->log->marks.items[i];
        if (mark->kind == STAGE_SPREAD && stage_item_is_about(mark, post, story->run->scenario->node_count)) {
            first = mark;
        }
    }
    for (uint32_t i = key_story_count(story), told = 0; first != NULL && i-- > 0 && told < MOST_TOLD;) {
        const struct stage_item *mark = &story->log->marks.items[i];
        const bool is_old_attempt = mark->failed != 0 && post->attempts > 1 && mark->at > post->completed;
        if (mark->kind == STAGE_SPREAD && mark->key == first->key && !is_old_attempt) {
            const struct phrase words = spread_words(story, mark, next);
            if (words.text[0] != '\0') {
                const bool ends_early = mark->is_hollow || mark->index < mark->whole || mark->note[0] != '\0';
                const bool is_last_step = next == NULL && ends_early && it->result.kind == VIOLATION_LOST;
                const struct story_line *release = &story->release;
                if (is_last_step && release->text[0] != '\0' && story->releaser == mark->node &&
                    release->at <= mark->at) {
                    set_step(it, release->at, mark->node, phrase_of("%s, before it has pushed it", release->text));
                    counterexample_add_cause(it, mark->at, words);
                } else if (is_last_step) {
                    set_step(it, mark->at, mark->node, words);
                } else {
                    counterexample_add_cause(it, mark->at, words);
                }
                told++;
            }
            next = mark;
        }
    }
}

static void tell_request(struct counterexample *it, const struct operation *request, struct phrase words,
                         const char *noun) {
    const bool is_over = relevance_without_result(request) == NULL && request->completed <= it->at;
    if (is_over) {
        const struct phrase attempts = phrase_of(", after the client has sent it %u times", request->attempts);
        counterexample_add_cause(
            it, request->completed,
            phrase_of("the %s is acknowledged%s", noun, request->attempts > 1 ? attempts.text : ""));
    }
    counterexample_add_cause(
        it, request->invoked,
        phrase_of("user %" PRIu64 " %s%s", request->key, words.text, is_over ? "" : ", which is not acknowledged"));
}

/* The last request that changes whether the post belongs on the page. Returns it; or NULL. */
static const struct operation *tell_change(const struct key_story *story, const struct operation *post,
                                           struct counterexample *it) {
    for (const struct operation *other = it->page; other > load_history(story->run->load)->operations;) {
        other--;
        if (other->kind == OP_RETRACT && other->value == post->value) {
            tell_request(it, other, phrase_of("retracts the post"), "retraction");
            return other;
        }
        if ((other->kind == OP_FOLLOW || other->kind == OP_UNFOLLOW) && other->key == it->page->key &&
            (uint64_t)other->value == post->key) {
            const char *verb = other->kind == OP_FOLLOW ? "follow" : "unfollow";
            tell_request(it, other, phrase_of("asks to %s user %" PRIu64, verb, post->key), verb);
            return other;
        }
    }
    return NULL;
}

/* The post has gone its whole way. So a follow that overlaps it has missed it, or the page is merged wrongly. */
static void tell_other_step(const struct key_story *story, const struct operation *post, const struct operation *change,
                            struct counterexample *it) {
    const struct scenario *scenario = story->run->scenario;
    for (uint32_t i = key_story_count(story); i-- > 0;) {
        const struct stage_item *mark = &story->log->marks.items[i];
        if (mark->kind == STAGE_MERGE && mark->failed != 0 &&
            stage_item_is_about(mark, it->page, scenario->node_count)) {
            set_step(it, mark->at, mark->node,
                     phrase_of("%s merges the page, which %s", names_node(scenario, mark->node).text, mark->note));
            return;
        }
    }
    if (change != NULL && change->kind == OP_FOLLOW && relevance_without_result(change) == NULL &&
        change->served_by < scenario->node_count && change->invoked < post->completed &&
        post->invoked < change->completed && it->result.kind == VIOLATION_LOST) {
        set_step(
            it, change->completed, change->served_by,
            phrase_of(
                "%s has completed the follow, although neither it nor the push has brought the post to user %" PRIu64,
                names_node(scenario, change->served_by).text, change->key));
    }
}

bool key_story_tell_page(const struct key_story *story, struct counterexample *it) {
    const struct operation *post = find_kind(story, OP_POST), *page = find_kind(story, OP_LOAD);
    if (post == NULL || page == NULL || strcmp(it->check->name, "timelines") != 0) {
        return false;
    }
    it->page = page;
    it->headline = phrase_of("The page of user %" PRIu64 " %s a post of user %" PRIu64, page->key,
                             it->result.kind == VIOLATION_WRONG ? "is wrong about" : "lacks", post->key);
    if (it->result.kind == VIOLATION_LOST) {
        it->explanation = phrase_of("The reader follows its author. The post is %s old, and should have arrived.",
                                    phrase_time(page->invoked - post->invoked).text);
    }
    counterexample_add_cause(it, page->invoked, phrase_of("user %" PRIu64 " loads the page", page->key));
    const struct operation *change = tell_change(story, post, it);
    tell_request(it, post, phrase_of("posts"), "post");
    tell_spread(story, post, it);
    if (it->step.text[0] == '\0') {
        tell_other_step(story, post, change, it);
    }
    return true;
}
