#include "viz/run/violation/counterexample.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/check/checks.h"
#include "sim/check/invariant/illegal_step.h"
#include "sim/machine/family.h"
#include "sim/machine/inspect/deeds.h"
#include "sim/report/check_words.h"
#include "sim/report/goals.h"
#include "sim/report/reasons.h"
#include "sim/run/words/names.h"
#include "viz/run/stage/key_story.h"
#include "viz/run/violation/blame.h"
#include "viz/run/violation/key_step.h"
#include "viz/run/violation/silent_step.h"
#include "viz/run/violation/slot_story.h"

#include <assert.h>
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static_assert((int)ILLEGAL_STEP_FACTS <= (int)COUNTEREXAMPLE_STATES, "there is room for all facts of a step");

static struct phrase named(const struct run *run, struct phrase words) {
    names_replace(run, words.text, sizeof words.text);
    return words;
}

void counterexample_add_cause(struct counterexample *it, sim_time at, struct phrase words) {
    struct story_line line = {.at = at};
    snprintf(line.text, sizeof line.text, "%.*s", (int)sizeof line.text - 1, words.text);
    story_insert(&it->story, &line);
}

/* A page has no room for a second large run. */
static bool can_repeat(void) {
    return !range_is_scarce() || room_for_state() <= range_affordable(ROOM_FOR_STATE);
}

static struct phrase first_line(const struct run *run, const struct run_check *check) {
    const struct check_detail detail = check_detail_with_names(run, check);
    const struct phrase line = phrase_of("%.*s", detail.first_line, detail.text);
    const bool is_whole = line.text[0] == '\0' || phrase_ends_with(line.text, ".");
    return phrase_capital(phrase_of("%s%s", line.text, is_whole ? "" : ".").text, run->scenario);
}

/* ---- Of nodes ---- */

static void tell_step(struct counterexample *it, const struct run *run, const struct illegal_step *step) {
    it->headline = named(run, phrase_of("%s", step->deed.text));
    it->explanation = phrase_of("%s.", step->danger);
    it->rule = phrase_of("The rule (%s): %s.", step->rule->source, step->rule->words);
    it->is_of_step = true;
    it->at = step->deed.at;
    it->state_count = 0;
    it->node = step->node;
    it->culprit = step->culprit;
    it->evidence = step->evidence;
    const bool blames_other = step->culprit != step->node && step->culprit != NODE_NONE;
    for (const struct step_sentence *fact = step->facts; fact < step->facts + step->fact_count; fact++) {
        if (fact->at >= 0) {
            counterexample_add_cause(it, fact->at, named(run, phrase_of("%s", fact->text)));
        } else if (!blames_other || it->state_count == 0) { /* the others are not about the culprit */
            it->states[it->state_count++] = named(run, phrase_of("%s", fact->text));
        }
    }
    if (it->state_count == 0 && step->fact_count > 0) {
        const struct step_sentence *last = &step->facts[step->fact_count - 1];
        const struct phrase ago = last->at < it->at ? phrase_of(", %s earlier", phrase_time(it->at - last->at).text)
                                                    : phrase_of(", at the same moment");
        it->states[it->state_count++] = named(run, phrase_of("%s%s", last->text, ago.text));
    }
}

/* NULL: the check is no invariant, or its violation contradicts no earlier step. */
static const char *earlier_words(const struct run *run, const struct run_check *check) {
    for (int kind = 0; kind < INVARIANT_COUNT; kind++) {
        if (strcmp(check->name, invariant_name((enum invariant_kind)kind)) == 0) {
            return invariants_earlier_words(run->invariants[check->system], (enum invariant_kind)kind);
        }
    }
    return NULL;
}

/* An invariant compares nodes, and does not know which of them is wrong. Only two are rules for a single node. */
static void tell_nodes(struct counterexample *it, const struct run *run) {
    const struct check_result *result = &it->result;
    if (result->event_count == 0 || result->events[0].who >= run->scenario->node_count ||
        result->kind == VIOLATION_DIVERGED) {
        return;
    }
    it->node = result->events[0].who;
    if (result->topic.has_slot && result->topic.slot > 0) {
        it->evidence = (struct step_evidence){.entries = {{NODE_NONE, result->topic.slot}}, .entry_count = 1};
    }
    const char *words = earlier_words(run, it->check);
    if (strcmp(it->check->name, invariant_name(INVARIANT_LEADER_APPEND_ONLY)) == 0) {
        it->culprit = it->node;
    } else if (strcmp(it->check->name, invariant_name(INVARIANT_PROMISES_KEPT)) == 0 && words != NULL) {
        const bool is_counted_later = strstr(words, "goes back") != NULL;
        it->culprit = result->events[is_counted_later].who;
    }
    const struct verdict_event *earlier = &result->events[1];
    if (result->event_count > 1 && !earlier->is_client && earlier->who < run->scenario->node_count && words != NULL) {
        counterexample_add_cause(it, earlier->at,
                                 phrase_of("%s %s", names_node(run->scenario, earlier->who).text, words));
    }
}

/* ---- Of operations ---- */

/* The operations that the counterexample names, in the order of their requests. Returns their number. */
static uint32_t find_operations(const struct run *run, const struct check_result *result,
                                const struct operation *found[VERDICT_EVENTS]) {
    uint32_t count = 0;
    for (const struct operation *it = load_history(run->load)->operations;
         it < load_history(run->load)->operations + load_history(run->load)->count; it++) {
        bool has_key = result->key_count == 0 || operation_kinds[it->kind].family != FAMILY_REGISTERS;
        for (uint32_t i = 0; i < result->key_count; i++) {
            has_key = has_key || result->keys[i] == it->key;
        }
        for (uint32_t i = 0; i < result->event_count && count < VERDICT_EVENTS && has_key; i++) {
            const struct verdict_event *event = &result->events[i];
            const bool is_sent = event->at == it->invoked && result->key_count > 0 &&
                                 (it->outcome != OUTCOME_OK || !operation_kinds[it->kind].reads || i == 0);
            if (event->is_client && event->who == it->process && (event->at == it->completed || is_sent)) {
                found[count++] = it;
                break;
            }
        }
    }
    return count;
}

/* "version 4", "nothing" */
static struct phrase value_words(const struct run *run, const struct operation *operation) {
    const int64_t value = operation->kind == OP_READ ? operation->result : operation->value;
    return value == 0 ? phrase_of("nothing") : named(run, phrase_of("%" PRId64, value));
}

static struct phrase operation_words(const struct run *run, const struct operation *it, bool is_over) {
    char asked[64];
    operation_print((enum operation_kind)it->kind, it->key, asked, sizeof asked);
    const struct phrase server =
        it->served_by < run->scenario->node_count ? names_node(run->scenario, it->served_by) : phrase_of("the system");
    const char *node = server.text;
    struct phrase what = phrase_of("%s", asked);
    if (it->kind == OP_WRITE) {
        what = it->value != 0 ? phrase_of("%s (%s)", asked, value_words(run, it).text)
                              : phrase_of("delete of key %" PRIu64, it->key);
    }
    if (!is_over) {
        return phrase_of("client %u begins a %s, which is not acknowledged", it->process + 1, what.text);
    }
    if (it->kind == OP_READ) {
        return phrase_of("%s answers client %u's %s with %s, after %s", node, it->process + 1, asked,
                         value_words(run, it).text, phrase_time(it->completed - it->invoked).text);
    }
    return phrase_of("%s %s client %u's %s", node, operation_kinds[it->kind].reads ? "answers" : "acknowledges",
                     it->process + 1, what.text);
}

/* Says in one sentence what contradicts a read, if that is a later write or an earlier read. Returns that; or NULL. */
static const struct operation *tell_read(struct counterexample *it, const struct run *run, const struct operation *read,
                                         const struct operation *const *operations, uint32_t count) {
    sim_time written = -1;
    for (uint32_t i = 0; i < count; i++) {
        if (operations[i]->kind == OP_WRITE && operations[i]->value == read->result) {
            written = operations[i]->outcome == OUTCOME_OK ? operations[i]->completed : SIM_NEVER;
        }
    }
    const bool is_known = written >= 0 || read->result == 0;
    const struct operation *rival = NULL;
    for (uint32_t i = 0; i < count; i++) {
        const struct operation *other = operations[i];
        if (other == read || other->outcome != OUTCOME_OK || other->completed > read->completed) {
            continue;
        }
        if (other->kind == OP_WRITE && is_known && other->invoked > written && other->completed <= read->invoked) {
            rival = other;
        } else if (other->kind == OP_READ && other->result != read->result && rival == NULL) {
            rival = other;
        }
    }
    if (rival == NULL) {
        return NULL;
    }
    const struct phrase value = value_words(run, read), other = value_words(run, rival);
    it->explanation = (struct phrase){""};
    const struct phrase start = phrase_of("A read of key %" PRIu64 " returns", read->key);
    if (rival->kind == OP_WRITE) {
        it->headline = phrase_of("%s %s, although %s was acknowledged", start.text, value.text,
                                 rival->value != 0 ? other.text : "a delete");
    } else if (written >= 0 && written <= rival->invoked) {
        it->headline = phrase_of("%s %s, and a later one %s, which was acknowledged before both", start.text,
                                 other.text, value.text);
    } else {
        it->headline = phrase_of("%s %s, although an earlier read returned %s", start.text, value.text, other.text);
    }
    return rival;
}

/* A wrong read follows from its operations alone, so they become the symptom. Returns what contradicts it; or NULL. */
static const struct operation *tell_operations(struct counterexample *it, const struct run *run,
                                               const struct key_story *key, struct symptom *symptom) {
    enum { MOST_TOLD = 6 };
    const struct operation *rival = NULL;
    const struct operation *const *operations = key->operations;
    for (uint32_t i = key->count; i-- > 0 && key->count - i <= MOST_TOLD;) {
        const struct operation *operation = operations[i];
        const bool is_over = operation->outcome == OUTCOME_OK && operation->completed <= it->at;
        counterexample_add_cause(it, is_over ? operation->completed : operation->invoked,
                                 phrase_of("%s%s", operation_words(run, operation, is_over).text,
                                           is_over ? key_story_holders(key, operation).text : ""));
        if (is_over && operation->completed == it->at && operation->kind == OP_READ && symptom->operation_count == 0) {
            it->node = operation->served_by < run->scenario->node_count ? operation->served_by : NODE_NONE;
            rival = tell_read(it, run, operation, operations, key->count);
            symptom->operation_count = key->count;
            symptom->read = operation;
        }
    }
    return rival;
}

/* ---- From the harm to the step ---- */

static int by_completion(const void *a, const void *b) {
    const struct operation *one = *(const struct operation *const *)a, *other = *(const struct operation *const *)b;
    return compare_then(compare_int64s(&one->completed, &other->completed), (one > other) - (one < other));
}

/* Among the writes that the check names, or among all if it names none. */
static bool find_early_reply(const struct counterexample *it, const struct run *run, struct illegal_step *step,
                             struct symptom *symptom) {
    const struct operation **writes =
        memory_new(load_history(run->load)->count + (size_t)VERDICT_EVENTS, sizeof(const struct operation *));
    const uint32_t named_count = find_operations(run, &it->result, writes);
    uint32_t count = 0;
    for (uint32_t i = 0; i < (named_count > 0 ? named_count : load_history(run->load)->count); i++) {
        const struct operation *one = named_count > 0 ? writes[i] : &load_history(run->load)->operations[i];
        if (one->kind != OP_READ && one->outcome == OUTCOME_OK && one->completed <= it->at &&
            one->served_by < run->scenario->node_count) {
            writes[count++] = one;
        }
    }
    qsort(writes, count, sizeof(const struct operation *), by_completion);
    const struct operation *found = count > 0 ? blame_find_early_reply(run, writes, count, step) : NULL;
    if (found != NULL) {
        symptom->operations[0] = found;
        symptom->operation_count = 1;
        symptom->at = found->completed;
    }
    free(writes);
    return found != NULL;
}

/* With several systems, a step of one may not cause the harm. */
static bool is_only(const struct run *run, const char *families) {
    return run->scenario->system_count == 1 &&
           text_has_word(families, family_of_model(run->scenario->systems[0].model->name));
}

static bool believes_to_lead(const struct run *run, node_id node, sim_time at) {
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (it->leader == node && it->from <= at && at <= it->until) {
            return true;
        }
    }
    return false;
}

/* No rule is broken, so the moment to look at is that of the answer. */
static void go_back_to_answer(struct counterexample *it, const struct run *run, const struct operation *read) {
    it->at = blame_reply_time(run, read);
    snprintf(it->step.text, sizeof it->step.text, "%.100s answers the read with %.100s",
             names_node(run->scenario, it->node).text, value_words(run, read).text);
    it->explanation =
        phrase_of("%s.%s%s", it->step.text, it->explanation.text[0] != '\0' ? " " : "", it->explanation.text);
}

static bool find_step(const struct counterexample *it, const struct run *run, struct illegal_step *step,
                      struct symptom *symptom) {
    if (blame_find_step(run, it->at, symptom->read, step)) {
        symptom->deed = phrase_of("%s", step->deed.text);
        symptom->at = step->deed.at;
        return true;
    }
    if (check_find(it->check->name)->evidence == CHECK_PROBES) {
        return it->node != NODE_NONE && text_is_same(it->check->name, invariant_name(INVARIANT_LOG_MATCHING)) &&
               silent_step_find_trim(run, it->node, it->at, step);
    }
    return find_early_reply(it, run, step, symptom) ||
           (symptom->read != NULL && silent_step_find_repeat(run, symptom->read, step));
}

/* Only Raft and Paxos have rules about steps. Of the operations, the last ones stay. */
static void go_back_to_step(struct counterexample *it, const struct run *run, struct symptom *symptom) {
    enum { MOST_OPERATIONS = 3 };
    struct illegal_step step;
    if (!can_repeat() || !is_only(run, "raft paxos")) {
        return;
    }
    const bool is_of_clients = check_find(it->check->name)->evidence != CHECK_PROBES;
    if (!find_step(it, run, &step, symptom)) {
        if (symptom->read != NULL && it->node != NODE_NONE) {
            go_back_to_answer(it, run, symptom->read);
        }
        return;
    }
    /* A leader that answers from its own state needs no other node's mistake to be wrong. */
    if (symptom->read != NULL && step.rule->check == STEP_CHECK_LEASE && step.node == symptom->read->served_by &&
        believes_to_lead(run, step.node, step.deed.at)) {
        step.culprit = step.node;
    }
    const uint32_t kept = is_of_clients ? (it->story.count < MOST_OPERATIONS ? it->story.count : MOST_OPERATIONS) : 0;
    memmove(it->story.lines, it->story.lines + it->story.count - kept, kept * sizeof *it->story.lines);
    it->story.count = kept;
    tell_step(it, run, &step);
}

/* Names the values of Paxos, in the wrong step and in its harm. Returns the harm, if it has better words for that.
 * `earlier` gets a rule if another node's mistake has caused the wrong step. */
static struct phrase tell_slot(struct counterexample *it, const struct run *run, const struct run_check *harm,
                               struct illegal_step *earlier) {
    const bool is_of_slot = harm != NULL && harm->result.topic.has_slot;
    if (!can_repeat() || !is_only(run, "paxos") || (it->evidence.entry_count == 0 && !is_of_slot)) {
        return (struct phrase){""};
    }
    const uint64_t slot = it->evidence.entry_count > 0 ? it->evidence.entries[0].index : harm->result.topic.slot;
    const bool is_harmed = is_of_slot && harm->result.topic.slot == slot && harm->result.at >= it->at;
    const struct phrase words = slot_story_tell(run, slot, is_harmed ? harm->result.at : it->at, it, earlier);
    if (earlier->rule == NULL && it->is_of_step && it->culprit == NODE_NONE) {
        silent_step_find_skip(run, slot, it->at, earlier);
    }
    return is_harmed ? words : (struct phrase){""};
}

/* If the node of the wrong step is not known to be at fault, the sender of its message may be. So that gets a moment.
 */
static void tell_sender(struct counterexample *it, const struct run *run) {
    if (it->step.text[0] == '\0' || it->step.leg_count > 0 || it->culprit == it->node || !can_repeat() ||
        !is_only(run, "raft paxos") || run->scenario->node_count > DEEDS_MOST_NODES) {
        return;
    }
    /* The culprit's last message may have waited for a core. */
    const struct interval arrival = {it->culprit != NODE_NONE ? 0 : it->at, it->at};
    const struct blamed_sending sent = blame_find_sending(run, it->culprit, it->node, arrival);
    const uint32_t last = story_line_at(&it->story, sent.at);
    if (sent.from >= run->scenario->node_count || sent.from == it->node ||
        (last < it->story.count && it->story.lines[last].at == sent.at)) {
        return;
    }
    struct story_line line = {.at = sent.at,
                              .legs = {{sent.type, 0, UINT64_C(1) << sent.from, UINT64_C(1) << it->node, true}},
                              .leg_count = 1};
    snprintf(line.text, sizeof line.text, "%.40s sends %.140s to %.40s", names_node(run->scenario, sent.from).text,
             named(run, sent.words).text, names_node(run->scenario, it->node).text);
    story_insert(&it->story, &line);
}

/* ---- Faults and elections ---- */

static void add_events(struct counterexample *it, const struct run *run, const struct symptom *symptom,
                       bool is_of_one_key) {
    bool *is_spared = memory_new(run->scenario->fault_count + (size_t)1, sizeof *is_spared);
    /* The events of other systems, such as real servers, do not tell how long a repeat takes. */
    const char *model =
        run->scenario->systems[it->check->system < run->scenario->system_count ? it->check->system : 0].model->name;
    if (can_repeat() && text_has_word("raft paxos quorum feed", family_of_model(model))) {
        blame_spare_faults(run, symptom, is_spared);
    }
    struct text words = {0};
    text_add(&words, "%s\n%s\n", it->headline.text, it->is_of_step ? "" : first_line(run, it->check).text);
    for (uint32_t i = 0; i < it->story.count; i++) {
        const struct story_line *line = &it->story.lines[i];
        text_add(&words, "%s\n", line->at <= it->at ? line->text : "");
    }
    for (uint32_t i = 0; i < it->state_count; i++) {
        text_add(&words, "%s\n", it->states[i].text);
    }
    /* A leader's step belongs to its term. */
    for (uint32_t i = 0; i < measures_leadership_count(run->measures) && it->is_of_step; i++) {
        const struct leadership *led = measures_leadership(run->measures, i);
        if (led->leader == it->node && led->from <= it->at && (it->at < led->until || led->until >= run->ended)) {
            text_add(&words, "%s %" PRIu64 "\n", story_round_name(run->scenario, it->node), led->term);
        }
    }
    const bool is_of_nodes =
        (it->is_of_step && !is_of_one_key) || check_find(it->check->name)->evidence == CHECK_PROBES;
    story_add_causes(run, &(struct story_causes){it->at, is_spared, words.bytes, is_of_nodes, is_of_one_key},
                     &it->story);
    text_free(&words);
    free(is_spared);
}

/* The same words come again, or the wrong step tells of the same node at the same moment. Stepping down is never the
 * wrong step itself. */
static bool is_repeated(const struct story_line *line, const struct story_line *later) {
    const bool has_same_subject = strncmp(line->text, later->text, strcspn(line->text, " ") + 1) == 0;
    return strcmp(line->text, later->text) == 0 || (later->at == line->at && has_same_subject && later->is_wrong_step &&
                                                    strstr(line->text, " steps down") == NULL);
}

/* A checker knows that a node has become leader or has decided, and the node itself also why. */
static bool is_told_better(const struct story_line *line, const struct story_line *earlier) {
    static const char *const pairs[][2] = {{" became leader ", " is elected "}, {" decides ", " learns that "}};
    bool is_better = false;
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0] && earlier->at == line->at; i++) {
        is_better |= strstr(line->text, pairs[i][0]) != NULL && strstr(earlier->text, pairs[i][1]) != NULL;
    }
    return is_better;
}

/* Of a line that repeats, the last is enough. */
static void trim_story(struct story *story) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < story->count; i++) {
        bool is_needless =
            i + 1 < story->count && kept > 0 && is_told_better(&story->lines[i], &story->lines[kept - 1]);
        for (uint32_t later = i + 1; later < story->count; later++) {
            is_needless = is_needless || is_repeated(&story->lines[i], &story->lines[later]);
        }
        if (story->lines[i].is_violation || !is_needless) {
            story->lines[kept++] = story->lines[i];
        } else {
            story->lines[i + 1].left_out += story->lines[i].left_out;
        }
    }
    story->count = kept;
}

/* After the lines of its time. If the story is full, its first line makes room. */
static void add_last(struct story *story, const struct story_line *line) {
    if (story->count == STORY_LINES) {
        story->lines[1].left_out += story->lines[0].left_out + 1;
        memmove(story->lines, story->lines + 1, --story->count * sizeof *story->lines);
    }
    uint32_t place = story->count++;
    for (; place > 0 && story->lines[place - 1].at > line->at; place--) {
        story->lines[place] = story->lines[place - 1];
    }
    story->lines[place] = *line;
}

/* `words` replace the check's own, unless they are "". */
static struct story_line line_of_check(const struct run *run, const struct run_check *check, struct phrase words) {
    struct story_line line = story_of_violation(run, check);
    if (words.text[0] != '\0' && line.lead_bytes > 0) {
        snprintf(line.text + line.lead_bytes, sizeof line.text - line.lead_bytes, ": %.180s", words.text);
    }
    return line;
}

/* ---- The whole ---- */

static sim_time time_of(const struct run *run, const struct run_check *check) {
    return check->result.at >= 0 ? check->result.at : run->ended;
}

/* The usual story knows the roles of a system that is stuck, and more about other models. */
bool counterexample_has_story(const struct run *run) {
    const struct run_check *check = run_explained_violation(run);
    if (check == NULL || run->scenario->design != NULL || text_is_same(check->name, "assertion")) {
        return false;
    }
    const struct check *row = check_find(check->name);
    const struct model *model =
        run->scenario->systems[check->system < run->scenario->system_count ? check->system : 0].model;
    const bool is_stuck = check->result.kind == VIOLATION_STUCK || row->is_timely ||
                          (check->result.kind == VIOLATION_DIVERGED && model->has_leader);
    return !is_stuck &&
           (check_is_of_steps(row) || is_only(run, "raft paxos quorum") || text_is_same(check->name, "timelines"));
}

bool counterexample_is_told_by(const struct counterexample *it, const struct story_line *line) {
    return line->is_violation && line->at == it->at &&
           line->is_wrong_step == (it->step.is_wrong_step && it->page == NULL);
}

/* The first check other than one of steps that breaks after the wrong step; NULL: none does. */
static const struct run_check *find_later_harm(const struct run *run, sim_time step) {
    const struct run_check *first = NULL;
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && !check_is_of_steps(check_find(it->name)) &&
            time_of(run, it) >= step && (first == NULL || time_of(run, it) < time_of(run, first))) {
            first = it;
        }
    }
    return first;
}

/* The headline is the wrong step. `harm` is a whole sentence. */
static void tell_harm_follows(struct counterexample *it, sim_time harmed_at, struct phrase harm) {
    const struct phrase when =
        it->at < harmed_at ? phrase_of("%s later", phrase_time(harmed_at - it->at).text) : phrase_of("at once");
    it->explanation = phrase_of("Harm follows %s: %s", when.text, harm.text);
    snprintf(it->step.text, sizeof it->step.text, "%.*s", (int)sizeof it->step.text - 1, it->headline.text);
}

static void add_wrong_step(struct counterexample *it) {
    it->step.at = it->page != NULL ? it->step.at : it->at;
    it->step.is_violation = it->step.is_wrong_step = true;
    add_last(&it->story, &it->step);
}

/* The check is about the step itself. */
static void tell_illegal(struct counterexample *it, const struct run *run, struct symptom *symptom) {
    const struct illegal_step *step =
        steps_illegal(run->invariants[it->check->system], (enum step_check)check_find(it->check->name)->variant);
    const struct run_check *harm = find_later_harm(run, it->at);
    assert(step != NULL);
    tell_step(it, run, step);
    struct illegal_step earlier = {0};
    const struct phrase words = tell_slot(it, run, harm, &earlier);
    const struct story_line told = it->step;
    symptom->deed = phrase_of("%s", step->deed.text);
    symptom->at = it->at;
    it->step = line_of_check(run, it->check, it->headline);
    memcpy(it->step.legs, told.legs, sizeof told.legs);
    it->step.leg_count = told.leg_count;
    add_last(&it->story, &it->step);
    if (harm != NULL) {
        const struct story_line line = line_of_check(run, harm, words);
        add_last(&it->story, &line);
    }
    if (earlier.rule != NULL) {
        const struct phrase said = phrase_of("%s.", it->headline.text);
        it->step = (struct story_line){0};
        tell_step(it, run, &earlier);
        tell_harm_follows(it, symptom->at, said);
        add_wrong_step(it);
    }
    add_events(it, run, symptom, false);
}

/* The check is about a harm, and an earlier step may have done it. */
static void tell_harm(struct counterexample *it, const struct run *run, struct symptom *symptom) {
    const struct check *row = check_find(it->check->name);
    const sim_time harmed_at = symptom->at = it->at;
    const struct phrase missed =
        phrase_capital(check_missed_words(run, it->check, goal_text_of_check(run, it->check)).text, run->scenario);
    it->headline = missed;
    it->explanation = first_line(run, it->check);
    it->rule = phrase_of("The rule: %c%s.", tolower((unsigned char)row->meaning[0]), row->meaning + 1);
    struct key_story key = {
        .run = run, .operations = symptom->operations, .count = find_operations(run, &it->result, symptom->operations)};
    const bool is_of_one_key = can_repeat() && key_story_watch(&key, it);
    const struct operation *rival = NULL;
    if (it->result.event_count == 0 || !it->result.events[0].is_client) {
        tell_nodes(it, run);
    } else if (!key_story_tell_page(&key, it)) {
        rival = tell_operations(it, run, &key, symptom);
    }
    key_story_tell_replicas(&key, it);
    const bool has_own_words = strcmp(it->headline.text, missed.text) != 0;
    struct phrase harm = has_own_words
                             ? phrase_of("%c%s", tolower((unsigned char)it->headline.text[0]), it->headline.text + 1)
                             : (struct phrase){""};
    const struct phrase said = row->evidence != CHECK_PROBES ? phrase_of("%s.", it->headline.text) : it->explanation;
    key_step_tell(&key, symptom->read, rival, it);
    stage_log_free(key.log);
    go_back_to_step(it, run, symptom);
    struct illegal_step earlier = {0};
    const struct phrase of_slot = tell_slot(it, run, it->check, &earlier);
    harm = of_slot.text[0] != '\0' ? of_slot : harm;
    if (earlier.rule != NULL) {
        counterexample_add_cause(it, it->at, it->headline);
        it->step = (struct story_line){0};
        tell_step(it, run, &earlier);
    }
    if (it->is_of_step) {
        tell_harm_follows(it, harmed_at, of_slot.text[0] != '\0' ? phrase_of("%s.", of_slot.text) : said);
    }
    if (it->step.text[0] != '\0') {
        add_wrong_step(it);
    }
    const struct story_line line = line_of_check(run, it->check, harm);
    add_last(&it->story, &line);
    if (counterexample_has_story(run)) {
        add_events(it, run, symptom, is_of_one_key);
    }
}

struct counterexample *counterexample_of(const struct run *run) {
    const struct run_check *first = run_explained_violation(run);
    if (first == NULL || run->scenario->design != NULL) {
        return NULL;
    }
    struct counterexample *it = memory_new(1, sizeof *it);
    struct symptom symptom = {.check = first};
    it->check = first;
    it->result = first->result;
    it->at = time_of(run, first);
    it->node = it->culprit = it->step_node = NODE_NONE;
    (check_is_of_steps(check_find(first->name)) ? tell_illegal : tell_harm)(it, run, &symptom);
    trim_story(&it->story);
    if (counterexample_has_story(run)) {
        tell_sender(it, run);
    } else {
        it->story.count = 0;
        it->step.is_wrong_step = false;
    }
    return it;
}

void counterexample_find_message(struct counterexample *it, const struct trace_slice *slice) {
    const struct check_result *result = &it->result;
    if (it->has_message || it->step.leg_count > 0 || it->node == NODE_NONE ||
        (!it->is_of_step && result->events[0].is_client)) {
        return;
    }
    const bool blames_sender = it->culprit != it->node && it->culprit != NODE_NONE;
    for (const struct message_transit *transit = slice->transits; transit < slice->transits + slice->transit_count;
         transit++) {
        /* The culprit's last message may have waited for a core. */
        const bool has_caused =
            blames_sender ? transit->from == it->culprit && transit->ends <= it->at : transit->ends == it->at;
        if (transit->to == it->node && transit->fate == FATE_ARRIVES && has_caused) {
            it->has_message = true;
            it->message = *transit;
        }
    }
}
