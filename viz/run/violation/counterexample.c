#include "viz/run/violation/counterexample.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/check/checks.h"
#include "sim/check/invariant/illegal_step.h"
#include "sim/machine/family.h"
#include "sim/run/words/check_words.h"
#include "sim/run/words/goals.h"
#include "sim/run/words/names.h"
#include "viz/run/message_names.h"
#include "viz/run/stage/key_story.h"
#include "viz/run/violation/blame.h"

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

void counterexample_add_cause(struct counterexample *it, sim_time at, bool is_named, struct phrase words) {
    struct story_line line = {.at = at, .is_violation = is_named};
    snprintf(line.text, sizeof line.text, "%.*s", (int)sizeof line.text - 1, words.text);
    story_insert(&it->causes, &line);
}

/* A page has no room for a second large run. */
static bool can_repeat(void) {
    return !range_is_scarce() || room_for_state() <= range_affordable(ROOM_FOR_STATE);
}

static struct phrase first_line(const struct run *run, const struct run_check *check) {
    const struct named_detail detail = names_detail(run, check);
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
    it->node = step->node;
    it->culprit = step->culprit;
    it->evidence = step->evidence;
    const bool blames_other = step->culprit != step->node && step->culprit != NODE_NONE;
    counterexample_add_cause(it, it->at, true, it->headline);
    for (const struct step_sentence *fact = step->facts; fact < step->facts + step->fact_count; fact++) {
        if (fact->at >= 0) {
            counterexample_add_cause(it, fact->at, true, named(run, phrase_of("%s", fact->text)));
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
static void tell_nodes(struct counterexample *it, const struct run *run, const struct facts *facts) {
    const struct check_result *result = &it->result;
    if (result->event_count == 0 || result->events[0].who >= facts->node_count || result->kind == VIOLATION_DIVERGED) {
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
    if (result->event_count > 1 && !earlier->is_client && earlier->who < facts->node_count && words != NULL) {
        counterexample_add_cause(it, earlier->at, true, phrase_of("%s %s", fact_node_name(facts, earlier->who), words));
    }
}

/* ---- Of operations ---- */

/* The operations that the counterexample names, in the order of their requests. Returns their number. */
static uint32_t find_operations(const struct facts *facts, const struct check_result *result,
                                const struct operation *found[VERDICT_EVENTS]) {
    uint32_t count = 0;
    for (const struct operation *it = facts->operations; it < facts->operations + facts->operation_count; it++) {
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

static struct phrase operation_words(const struct run *run, const struct facts *facts, const struct operation *it,
                                     bool is_over) {
    char asked[64];
    operation_print((enum operation_kind)it->kind, it->key, asked, sizeof asked);
    const char *node = it->served_by < facts->node_count ? fact_node_name(facts, it->served_by) : "the system";
    const struct phrase what =
        it->kind == OP_WRITE ? phrase_of("%s (%s)", asked, value_words(run, it).text) : phrase_of("%s", asked);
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

/* Says in one sentence what contradicts a read, if that is a later write or an earlier read. */
static void tell_read(struct counterexample *it, const struct run *run, const struct operation *read,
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
        return;
    }
    const struct phrase value = value_words(run, read), other = value_words(run, rival);
    it->explanation = (struct phrase){""};
    const struct phrase start = phrase_of("A read of key %" PRIu64 " returns", read->key);
    if (rival->kind == OP_WRITE) {
        it->headline = phrase_of("%s %s, although %s was acknowledged", start.text, value.text, other.text);
    } else if (written >= 0 && written <= rival->invoked) {
        it->headline = phrase_of("%s %s, and a later one %s, which was acknowledged before both", start.text,
                                 other.text, value.text);
    } else {
        it->headline = phrase_of("%s %s, although an earlier read returned %s", start.text, value.text, other.text);
    }
}

/* A wrong read follows from its operations alone, so they become the symptom. */
static void tell_operations(struct counterexample *it, const struct run *run, const struct facts *facts,
                            const struct key_story *key, struct symptom *symptom) {
    enum { MOST_TOLD = 7 };
    const struct operation *const *operations = key->operations;
    for (uint32_t i = key->count; i-- > 0 && key->count - i <= MOST_TOLD;) {
        const struct operation *operation = operations[i];
        const bool is_over = operation->outcome == OUTCOME_OK && operation->completed <= it->at;
        counterexample_add_cause(it, is_over ? operation->completed : operation->invoked, true,
                                 phrase_of("%s%s", operation_words(run, facts, operation, is_over).text,
                                           is_over ? key_story_holders(key, operation).text : ""));
        if (is_over && operation->completed == it->at && operation->kind == OP_READ && symptom->operation_count == 0) {
            it->node = operation->served_by < facts->node_count ? operation->served_by : NODE_NONE;
            tell_read(it, run, operation, operations, key->count);
            symptom->operation_count = key->count;
        }
    }
}

/* ---- From the harm to the step ---- */

static int by_completion(const void *a, const void *b) {
    const struct operation *one = *(const struct operation *const *)a, *other = *(const struct operation *const *)b;
    return compare_then(compare_int64s(&one->completed, &other->completed), (one > other) - (one < other));
}

/* Among the writes that the check names, or among all if it names none. */
static bool find_early_reply(const struct counterexample *it, const struct run *run, const struct facts *facts,
                             struct illegal_step *step, struct symptom *symptom) {
    const struct operation **writes =
        memory_new(facts->operation_count + (size_t)VERDICT_EVENTS, sizeof(const struct operation *));
    const uint32_t named_count = find_operations(facts, &it->result, writes);
    uint32_t count = 0;
    for (uint32_t i = 0; i < (named_count > 0 ? named_count : facts->operation_count); i++) {
        const struct operation *one = named_count > 0 ? writes[i] : &facts->operations[i];
        if (one->kind != OP_READ && one->outcome == OUTCOME_OK && one->completed <= it->at &&
            one->served_by < facts->node_count) {
            writes[count++] = one;
        }
    }
    qsort(writes, count, sizeof(const struct operation *), by_completion);
    const struct operation *found = count > 0 ? blame_find_early_reply(run, writes, count, step) : NULL;
    if (found != NULL) {
        symptom->operations[0] = found;
        symptom->operation_count = 1;
    }
    free(writes);
    return found != NULL;
}

/* Only Raft and Paxos have rules about steps. With several systems, a step of one may not cause the harm. */
static void go_back_to_step(struct counterexample *it, const struct run *run, const struct facts *facts,
                            struct symptom *symptom) {
    struct illegal_step step;
    if (!can_repeat() || facts->system_count > 1 ||
        !text_has_word("raft paxos", family_of_model(run->scenario->systems[0].model->name))) {
        return;
    }
    const bool is_of_clients = check_find(it->check->name)->evidence != CHECK_PROBES;
    if (blame_find_step(run, it->at, &step)) {
        symptom->deed = phrase_of("%s", step.deed.text);
    } else if (!is_of_clients || !find_early_reply(it, run, facts, &step, symptom)) {
        return;
    }
    const struct phrase harm = is_of_clients ? phrase_of("%s.", it->headline.text) : it->explanation;
    const struct phrase when =
        step.deed.at < it->at ? phrase_of("%s later", phrase_time(it->at - step.deed.at).text) : phrase_of("at once");
    it->at = step.deed.at;
    it->state_count = it->causes.count = 0;
    tell_step(it, run, &step);
    it->explanation = phrase_of("Harm follows %s: %s", when.text, harm.text);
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
    text_add(&words, "%s\n", it->headline.text);
    for (uint32_t i = 0; i < it->causes.count; i++) {
        text_add(&words, "%s\n", it->causes.lines[i].text);
    }
    for (uint32_t i = 0; i < it->state_count; i++) {
        text_add(&words, "%s\n", it->states[i].text);
    }
    /* A leader's step belongs to its term. */
    for (uint32_t i = 0; i < measures_leadership_count(run->measures) && it->is_of_step; i++) {
        const struct leadership *led = measures_leadership(run->measures, i);
        if (led->leader == it->node && led->from <= it->at && it->at <= led->until) {
            text_add(&words, "%s %" PRIu64 "\n", story_round_name(run->scenario, it->node), led->term);
        }
    }
    const bool is_of_nodes = it->is_of_step || check_find(it->check->name)->evidence == CHECK_PROBES;
    story_add_causes(run, &(struct story_causes){it->at, is_spared, words.bytes, is_of_nodes, is_of_one_key},
                     &it->causes);
    text_free(&words);
    free(is_spared);
}

/* The same words come again, or the check tells of the same node at the same moment. */
static bool is_repeated(const struct story_line *line, const struct story_line *later) {
    const bool has_same_subject = strncmp(line->text, later->text, strcspn(line->text, " ") + 1) == 0;
    return strcmp(line->text, later->text) == 0 || (later->is_violation && later->at == line->at && has_same_subject);
}

/* Of a line that repeats, the last is enough. The headline already has the words of the last line. */
static void trim_causes(struct counterexample *it) {
    struct story *causes = &it->causes;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < causes->count; i++) {
        bool is_needless = false;
        for (uint32_t later = i + 1; later + 1 < causes->count; later++) {
            is_needless = is_needless || is_repeated(&causes->lines[i], &causes->lines[later]);
        }
        if (causes->lines[i].is_violation || !is_needless) {
            causes->lines[kept++] = causes->lines[i];
        } else {
            causes->lines[i + 1].left_out += causes->lines[i].left_out;
        }
    }
    assert(kept > 0);
    causes->count = kept;
    snprintf(causes->lines[kept - 1].text, sizeof causes->lines[0].text, "%s",
             it->is_of_step ? "the wrong step" : "the violation");
}

/* ---- The whole ---- */

static sim_time time_of(const struct run *run, const struct run_check *check) {
    return check->result.at >= 0 ? check->result.at : run->ended;
}

struct counterexample *counterexample_of(const struct run *run, const struct facts *facts) {
    const struct run_check *first = run_explained_violation(run);
    if (first == NULL || run->scenario->design != NULL) {
        return NULL;
    }
    const struct check *row = check_find(first->name);
    const struct check_result *result = &first->result;
    const struct phrase missed = check_missed_words(run, first, goal_text_of_check(run, first));
    const bool is_of_clients = result->event_count > 0 && result->events[0].is_client;
    struct counterexample *it = memory_new(1, sizeof *it);
    it->check = first;
    it->result = *result;
    it->at = time_of(run, first);
    it->node = it->culprit = NODE_NONE;
    struct symptom symptom = {.check = first};
    bool is_of_one_key = false;
    if (check_is_of_steps(row)) {
        const struct illegal_step *step = steps_illegal(run->invariants[first->system], (enum step_check)row->variant);
        assert(step != NULL);
        tell_step(it, run, step);
        symptom.deed = phrase_of("%s", step->deed.text);
    } else {
        it->headline = phrase_capital(missed.text, run->scenario);
        it->explanation = first_line(run, first);
        it->rule = phrase_of("The rule: %c%s.", tolower((unsigned char)row->meaning[0]), row->meaning + 1);
        counterexample_add_cause(it, it->at, true, it->explanation); /* it names the nodes whose events count */
        struct key_story key = {run, facts, symptom.operations, find_operations(facts, result, symptom.operations),
                                NULL};
        is_of_one_key = can_repeat() && key_story_watch(&key, it);
        if (!is_of_clients) {
            tell_nodes(it, run, facts);
        } else if (!key_story_tell_page(&key, it)) {
            tell_operations(it, run, facts, &key, &symptom);
        }
        key_story_tell_replicas(&key, it);
        stage_log_free(key.log);
        go_back_to_step(it, run, facts, &symptom);
    }
    symptom.at = it->at;
    add_events(it, run, &symptom, is_of_one_key);
    trim_causes(it);
    return it;
}

void counterexample_find_message(struct counterexample *it, const struct facts *facts,
                                 const struct trace_slice *slice) {
    const struct check_result *result = &it->result;
    if (it->has_message || it->node == NODE_NONE || (!it->is_of_step && result->events[0].is_client)) {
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
    if (it->has_message) {
        const char *sender =
            it->message.from < facts->node_count ? fact_node_name(facts, it->message.from) : "a client";
        const sim_time after_its_causes = it->message.sent + (it->message.sent < it->at);
        counterexample_add_cause(it, after_its_causes, blames_sender,
                                 phrase_of("%s sends “%s” to %s", sender, message_name(transit_type(&it->message)).text,
                                           fact_node_name(facts, it->node)));
    }
}
