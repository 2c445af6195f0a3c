#include "viz/run/violation/key_step.h"

#include "sim/report/story/deed_story.h"
#include "sim/run/words/names.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

static const struct stage_item *marks_of(const struct key_story *story) {
    return story->log->marks.items;
}

static const struct stage_item *copy_at(const struct key_story *story, const struct stage_item *mark, node_id node,
                                        bool is_hint) {
    return key_story_copy(story, (uint32_t)(mark - marks_of(story)), node, is_hint);
}

static bool has_value(const struct stage_item *copy, int64_t value) {
    return copy != NULL && copy->index == (uint64_t)value;
}

static struct phrase value_words(int64_t value) {
    return value != 0 ? phrase_of("%" PRId64, value) : phrase_of("nothing");
}

/* `words` follow the node's name. Returns true. */
static bool set_step(const struct key_story *story, const struct stage_item *mark, struct phrase words,
                     struct counterexample *it) {
    words = phrase_of("%s %s", cluster_name(story->run->cluster, mark->node), words.text);
    names_replace(story->run, words.text, sizeof words.text);
    it->at = mark->at;
    it->node = it->culprit = mark->node;
    it->step = (struct story_line){.at = mark->at};
    snprintf(it->step.text, sizeof it->step.text, "%.*s", (int)sizeof it->step.text - 1, words.text);
    return true;
}

/* The replies that a coordinator has counted. */
static void add_replies(const struct stage_item *replies, const char *type, struct counterexample *it) {
    const uint64_t own = UINT64_C(1) << replies->node;
    assert(it->step.leg_count == 0);
    if ((replies->members & ~own) != 0) {
        it->step.legs[it->step.leg_count++] = (struct story_leg){type, 0, replies->members & ~own, own, false};
    }
}

/* ---- Wrong steps. Each returns whether it has found its kind. ---- */

static bool tell_regress(const struct key_story *story, const struct operation *read, struct counterexample *it) {
    for (uint32_t i = key_story_count(story); i-- > 0;) {
        const struct stage_item *mark = &marks_of(story)[i], *before = copy_at(story, mark, mark->node, false);
        if (mark->kind == STAGE_VERSION && !mark->is_hollow && has_value(mark, read->result) && before != NULL &&
            key_story_goes_back(story, before, mark)) {
            const struct phrase how = mark->note[0] != '\0' ? phrase_of(" (%s)", mark->note) : (struct phrase){""};
            return set_step(story, mark,
                            phrase_of("goes back from %s to %s%s", value_words((int64_t)before->index).text,
                                      value_words(read->result).text, how.text),
                            it);
        }
    }
    return false;
}

/* A write gets its timestamp where it has its first mark. NULL: it has none. */
static const struct stage_item *start_of(const struct key_story *story, const struct operation *write) {
    for (const struct stage_item *mark = marks_of(story); mark < marks_of(story) + key_story_count(story); mark++) {
        if (mark->kind == STAGE_REPLIES && mark->node == write->served_by &&
            stage_item_is_about(mark, write, story->run->scenario->node_count)) {
            return mark;
        }
    }
    return NULL;
}

/* No replica takes the write, and one ignores it. Returns the copy that this one keeps; or NULL. */
static const struct stage_item *find_ignoring(const struct key_story *story, const struct stage_item *start,
                                              const struct operation *write) {
    const struct stage_item *ignoring = NULL;
    for (const struct stage_item *mark = start; mark < marks_of(story) + key_story_count(story); mark++) {
        if (mark->kind == STAGE_VERSION && has_value(mark, write->value)) {
            return NULL;
        }
        if (mark->kind == STAGE_VERSION && !mark->is_hollow && mark->failed != 0 && mark->at <= write->completed) {
            ignoring = mark;
        }
    }
    return ignoring;
}

/* If the clocks of the two coordinators explain the order, the one that is further off is to blame. Otherwise those of
 * the clients may be. */
static bool tell_low_stamp(const struct key_story *story, const struct operation *write, struct counterexample *it) {
    const struct stage_item *start = start_of(story, write), *older = NULL;
    const struct stage_item *kept = start != NULL ? find_ignoring(story, start, write) : NULL;
    if (kept == NULL) {
        return false;
    }
    for (uint32_t i = 0; i < story->count; i++) {
        older = story->operations[i]->kind == OP_WRITE && has_value(kept, story->operations[i]->value)
                    ? start_of(story, story->operations[i])
                    : older;
    }
    const struct phrase lost = value_words(write->value), winner = value_words((int64_t)kept->index);
    const sim_time ahead = older != NULL ? story->skews[older->node] : 0, behind = -story->skews[start->node];
    const bool is_of_nodes = older != NULL && ahead + behind >= start->at - older->at;
    if (is_of_nodes && ahead >= start->at - older->at && behind >= start->at - older->at) { /* either would be enough */
        set_step(story, start,
                 phrase_of("stamps %s by a clock that is %s behind, and %s has stamped %s by one that is %s ahead, so "
                           "the replicas keep %s",
                           lost.text, phrase_time(behind).text, cluster_name(story->run->cluster, older->node),
                           winner.text, phrase_time(ahead).text, winner.text),
                 it);
        it->culprit = NODE_NONE;
        return true;
    }
    if (is_of_nodes && ahead > behind) {
        return set_step(story, older,
                        phrase_of("stamps %s by a clock that is %s ahead, so the replicas will ignore the later %s",
                                  winner.text, phrase_time(ahead).text, lost.text),
                        it);
    }
    if (is_of_nodes) {
        return set_step(story, start,
                        phrase_of("stamps %s by a clock that is %s behind, so the replicas keep the earlier %s",
                                  lost.text, phrase_time(behind).text, winner.text),
                        it);
    }
    set_step(story, start,
             phrase_of("starts the write of %s, whose timestamp is below that of %s, so the replicas ignore it",
                       lost.text, winner.text),
             it);
    it->culprit = NODE_NONE;
    return true;
}

static bool tell_counted_hint(const struct key_story *story, const struct operation *write, struct counterexample *it) {
    const struct stage_item *replies = key_story_replies(story, write);
    uint64_t stand_ins = 0;
    for (node_id node = 0; replies != NULL && node < story->run->scenario->node_count; node++) {
        const bool has_hint = has_value(copy_at(story, replies, node, true), write->value) &&
                              !has_value(copy_at(story, replies, node, false), write->value);
        stand_ins |= replies->members & (uint64_t)has_hint << node;
    }
    if (stand_ins == 0) {
        return false;
    }
    set_step(story, replies,
             phrase_of("acknowledges %s, although it counts %s, where that is only a hint",
                       value_words(write->value).text, deed_members(story->run, 0, stand_ins).text),
             it);
    add_replies(replies, "quorum.write_ack", it);
    return true;
}

static bool tell_short_quorum(const struct key_story *story, const struct operation *operation,
                              struct counterexample *it) {
    const struct stage_item *replies = key_story_replies(story, operation);
    const bool is_read = operation->kind == OP_READ;
    if (replies == NULL || replies->failed <= (uint64_t)__builtin_popcountll(replies->members)) {
        return false;
    }
    set_step(story, replies,
             phrase_of("%s %s, although only %s replied, and its settings ask for %" PRIu64 " nodes",
                       is_read ? "returns" : "acknowledges",
                       value_words(is_read ? operation->result : operation->value).text,
                       deed_members(story->run, 0, replies->members).text, replies->failed),
             it);
    add_replies(replies, is_read ? "quorum.read_reply" : "quorum.write_ack", it);
    return true;
}

static uint64_t holders_of(const struct key_story *story, const struct stage_item *mark, int64_t value) {
    uint64_t holders = 0;
    for (node_id node = 0; mark != NULL && node < story->run->scenario->node_count; node++) {
        holders |= (uint64_t)has_value(copy_at(story, mark, node, false), value) << node;
    }
    return holders;
}

/* A write that was acknowledged too early does no harm once it has reached as many nodes as it should have. */
static bool is_still_short(const struct key_story *story, const struct operation *write, const struct operation *read) {
    const struct stage_item *replies = key_story_replies(story, write);
    const uint64_t holders = holders_of(story, key_story_answer(story, read), write->value);
    return replies != NULL && (uint64_t)__builtin_popcountll(holders) < replies->failed;
}

/* An earlier read has shown a value that a later quorum can miss. */
static bool tell_early_read(const struct key_story *story, const struct operation *earlier, struct counterexample *it) {
    const struct stage_item *replies = key_story_replies(story, earlier);
    const uint64_t holders = holders_of(story, replies, earlier->result);
    if (holders == 0 || (replies->members & ~holders) == 0) {
        return false;
    }
    set_step(story, replies,
             phrase_of("returns %s, although that is only on %s, and not yet written back",
                       value_words(earlier->result).text, deed_members(story->run, 0, holders).text),
             it);
    add_replies(replies, "quorum.read_reply", it);
    return true;
}

/* The key's last change is the loss of a hint, so no node has got it. */
static bool tell_dropped_hint(const struct key_story *story, struct counterexample *it) {
    for (uint32_t i = key_story_count(story); i-- > 0;) {
        const struct stage_item *mark = &marks_of(story)[i], *before = copy_at(story, mark, mark->node, true);
        if (mark->kind == STAGE_VERSION) {
            return mark->is_hollow && mark->failed != 0 && before != NULL && before->whole > 0 && mark->whole == 0 &&
                   set_step(story, mark,
                            phrase_of("drops its hint with %s, although no replica has confirmed it",
                                      value_words((int64_t)before->index).text),
                            it);
        }
    }
    return false;
}

/* A node has the write, and a new replica, which later answers without it, does not get it from there. Whether this
 * node had to send it depends on the levels, so no node is the culprit. */
static bool tell_unstreamed(const struct key_story *story, const struct operation *write, const struct operation *read,
                            struct counterexample *it) {
    const struct stage_item *answer = key_story_answer(story, read);
    const struct story_line *release = &story->release;
    if (answer == NULL || release->text[0] == '\0' || story->newcomer != UINT64_C(1) << answer->node ||
        release->at < write->completed || release->at > answer->at) {
        return false;
    }
    const struct stage_item *after = marks_of(story);
    while (after < answer && after->at <= release->at) {
        after++;
    }
    if (!has_value(copy_at(story, after, story->releaser, false), write->value)) {
        return false;
    }
    const struct stage_item step = {.at = release->at, .node = story->releaser};
    set_step(story, &step,
             phrase_of("has %s, but does not stream it to the new replica %s", value_words(write->value).text,
                       cluster_name(story->run->cluster, answer->node)),
             it);
    it->culprit = NODE_NONE;
    return true;
}

/* ---- A replica that is late ---- */

/* The node's next copy of the write, after the mark; NULL: it gets none soon. */
static const struct stage_item *arrival_of(const struct key_story *story, const struct stage_item *after,
                                           const struct operation *write) {
    for (const struct stage_item *it = after; it < marks_of(story) + story->log->marks.count; it++) {
        if (it->kind == STAGE_VERSION && !it->is_hollow && it->node == after->node && has_value(it, write->value)) {
            return it;
        }
    }
    return NULL;
}

static void tell_answer(const struct key_story *story, const struct operation *read, const struct operation *missed,
                        struct counterexample *it) {
    const struct stage_item *answer = key_story_answer(story, read);
    if (answer == NULL) {
        return;
    }
    const struct stage_item *arrival = missed != NULL ? arrival_of(story, answer, missed) : NULL;
    const struct stage_item *confirmed = missed != NULL ? key_story_replies(story, missed) : NULL;
    struct phrase words = phrase_of("answers the read with %s", value_words(read->result).text);
    if (arrival != NULL) {
        words = phrase_of("%s, because %s reaches it only %s later", words.text, value_words(missed->value).text,
                          phrase_time(arrival->at - answer->at).text);
    }
    set_step(story, answer, words, it);
    it->culprit = NODE_NONE;
    if (arrival != NULL && arrival->note[0] == '\0' && confirmed != NULL && confirmed->node != it->node) {
        it->step.legs[it->step.leg_count++] =
            (struct story_leg){"quorum.write", 0, UINT64_C(1) << confirmed->node, UINT64_C(1) << it->node, false};
    }
    it->explanation = phrase_of("%s.", it->step.text);
    if (confirmed != NULL) {
        it->explanation = phrase_of("%s %s confirmed the write, and the read heard from %s.", it->explanation.text,
                                    deed_members(story->run, 0, confirmed->members).text,
                                    deed_members(story->run, 0, key_story_replies(story, read)->members).text);
        names_replace(story->run, it->explanation.text, sizeof it->explanation.text);
    }
}

void key_step_tell(const struct key_story *story, const struct operation *read, const struct operation *rival,
                   struct counterexample *it) {
    if (key_story_count(story) == 0 || story->run->scenario->system_count > 1 ||
        story->run->scenario->node_count > STAGE_MOST_NODES) {
        return;
    }
    /* A mark does not tell a deleted key from one that was never written. */
    const struct operation *write = rival != NULL && rival->kind == OP_WRITE && rival->value != 0 ? rival : NULL;
    bool is_wrong = read != NULL ? tell_regress(story, read, it) : story->count == 0 && tell_dropped_hint(story, it);
    if (!is_wrong && write != NULL) {
        is_wrong = tell_low_stamp(story, write, it) || tell_counted_hint(story, write, it) ||
                   tell_unstreamed(story, write, read, it) ||
                   (is_still_short(story, write, read) && tell_short_quorum(story, write, it));
    }
    if (!is_wrong && rival != NULL) {
        is_wrong = tell_short_quorum(story, read, it) || (rival->kind == OP_READ && tell_early_read(story, rival, it));
    }
    if (is_wrong) {
        it->is_of_step = true;
        it->headline = phrase_of("%s", it->step.text);
    } else if (rival != NULL) {
        tell_answer(story, read, write, it);
    }
}
