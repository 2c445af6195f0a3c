#include "sim/diagnose/steps.h"

#include "sim/base/interrupt.h"
#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/check/linear/witness.h"
#include "sim/measure/evidence.h"
#include "sim/run/crash.h"
#include "sim/run/transcript/past.h"
#include "sim/run/transcript/recorder.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/real_server.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

/* The second replay goes on after the last step, to learn the outcomes of its writes and messages. */
static const sim_time aftermath = 6 * SIM_SECOND;

struct cause_search {
    const struct run *run;
    struct step_recorder_order order;
    struct step_recorder *recorder;
    struct run_call calls[VERDICT_EVENTS];
    bool is_change[VERDICT_EVENTS];    /* by call: it may change data */
    uint32_t attempts[VERDICT_EVENTS]; /* by such a call: those that a node has taken */
    sim_time last_failure;             /* of such a call; it may come after the read that has seen its effect */
    struct past past;
    struct past_choice choice;
    struct causes *causes;
    int64_t last_values[CAUSES_MOST_HOLDERS]; /* by node, in the first replay; 0: none */
    const struct cluster *cluster;            /* of the replay */
    struct held_values *awaited;              /* those after a chosen step, which has begun; NULL: none */
};

/* ---- Values ---- */

/* `booting` is a node whose state is not ready yet, or NODE_NONE. */
static struct held_values find_held_values(const struct cause_search *search, node_id booting) {
    const struct topic *topic = &search->past.topic;
    struct held_values held = {0};
    for (node_id node = 0; node < search->past.node_count && node < CAUSES_MOST_HOLDERS; node++) {
        if (node == booting || !cluster_is_up(search->cluster, node)) {
            held.down |= UINT64_C(1) << node;
        } else if (topic->has_key && cluster_held_value(search->cluster, node, topic->key, &held.values[node])) {
            held.known |= UINT64_C(1) << node;
        }
    }
    return held;
}

static void take_awaited_values(struct cause_search *search, node_id booting) {
    if (search->awaited != NULL) {
        *search->awaited = find_held_values(search, booting);
        search->awaited = NULL;
    }
}

/* ---- Replays ---- */

static void watch_replay(void *context, struct run *replay) {
    struct cause_search *search = context;
    search->cluster = replay->cluster;
    search->recorder = step_recorder_new(replay->cluster, &search->order);
}

/* It never goes beyond the last event of the run, because what would follow is unknown. */
static void replay_until(struct cause_search *search, sim_time until) {
    const struct run *run = search->run;
    const sim_time duration = run->scenario->duration;
    const struct run_options options = {.checks = CHECKS_NO_CLAIMS,
                                        .tie_salt = run->options.tie_salt,
                                        .catches_assertions = true,
                                        .watch = watch_replay,
                                        .watch_context = search};
    struct run *replay = run_prepare(run->scenario, &options);
    run_stop_judging(replay);
    run_advance(replay, until < duration ? until : duration, run->events);
    if (until > duration && run->settled_for > 0) {
        run_finish_tests(replay);
    }
    take_awaited_values(search, NODE_NONE);
    step_recorder_flush(search->recorder);
    run_free(replay);
    step_recorder_free(search->recorder);
    crash_about(run->cluster);
}

static enum step_detail choose_outline(void *context, const struct run_step *step) {
    (void)context, (void)step;
    return DETAIL_OUTLINE;
}

static bool goes_back(struct cause_search *search, const struct run_step *step) {
    if (step->node >= CAUSES_MOST_HOLDERS || (!step->changes_key && step->kind != RUN_STEP_CRASH)) {
        return false;
    }
    const struct history *history = load_history(search->run->load);
    const int64_t before = search->last_values[step->node];
    search->last_values[step->node] = step->held_value;
    if (before == 0 || step->held_value == 0 || step->held_value == before) {
        return false;
    }
    const uint32_t version = witness_version(history, step->held_value);
    return version > 0 && version < witness_version(history, before);
}

static void take_outline(void *context, struct run_step *step) {
    struct cause_search *search = context;
    struct outline outline = {.at = step->at,
                              .key = step->own.key,
                              .slot = step->own.slot,
                              .term = step->own.term,
                              .cause = (uint32_t)step->cause,
                              .node = step->node,
                              .kind = (uint8_t)step->kind,
                              .has_key = step->own.has_key,
                              .has_slot = step->own.has_slot,
                              .has_term = step->own.has_term,
                              .is_on_key = step->is_on_key,
                              .is_on_slot = step->is_on_slot,
                              .is_on_term = step->is_on_term,
                              .answers_call = step->answers_call,
                              .changes_role = step->changes_role,
                              .violates = step->violates,
                              .goes_back = goes_back(search, step),
                              .changes = step->write_count > 0 || step->publishes || step->changes_key,
                              .acts = step->write_count + step->send_count > 0 || step->publishes,
                              .loses_write = step->lost_writes > 0};
    for (uint32_t i = 0; i < step->write_count; i++) {
        outline.loses_write = outline.loses_write || step->writes[i].fate == WRITE_LOST;
    }
    for (uint32_t i = 0; i < search->order.call_count; i++) {
        if (step->call.client == search->calls[i].client && step->call.sequence == search->calls[i].sequence) {
            const bool is_idle = !outline.changes && step->is_answered && step->send_count == 1;
            outline.call = step->redirects && is_idle ? 0 : (uint8_t)(i + 1);
            search->attempts[i] += search->is_change[i] && !step->redirects && !is_idle;
        }
    }
    struct past *past = &search->past;
    assert(step->number == past->count);
    past->steps = memory_reserve(past->steps, past->count, &past->capacity, sizeof outline);
    past->steps[past->count++] = outline;
    run_step_free(step);
}

static enum step_detail choose_cause(void *context, const struct run_step *step) {
    struct cause_search *search = context;
    const struct past_choice *choice = &search->choice;
    const node_id booting = step->kind == RUN_STEP_BOOT ? step->node : NODE_NONE;
    take_awaited_values(search, booting);
    for (uint32_t i = 0; i < choice->count; i++) {
        if (choice->numbers[i] == step->number) {
            search->causes->before[i] = find_held_values(search, booting);
            search->awaited = &search->causes->after[i];
            return DETAIL_WORDS;
        }
    }
    return DETAIL_NONE;
}

static void take_cause(void *context, struct run_step *step) {
    struct causes *causes = ((struct cause_search *)context)->causes;
    assert(causes->count < CAUSES_MOST);
    causes->steps[causes->count++] = step;
}

/* ---- The violation ---- */

static const struct run_check *violation_to_explain(const struct run *run, bool is_expected) {
    const struct run_check *check = run_explained_violation(run);
    if (check == NULL || (!is_expected && !run_check_is_unexpected(check))) {
        return NULL;
    }
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && check_is_of_steps(check_find(it->name))) {
            return NULL;
        }
    }
    return check;
}

static bool has_real_servers(const struct scenario *scenario) {
    if (!scenario_has_programs(scenario)) {
        return false;
    }
    cJSON *root = derive_tree(scenario);
    const bool has_them = real_server_is_near(root);
    cJSON_Delete(root);
    return has_them;
}

static void find_calls(struct cause_search *search, const struct check_result *violation) {
    const struct history *history = load_history(search->run->load);
    uint32_t *count = &search->order.call_count;
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        bool is_named = false;
        for (const struct verdict_event *event = violation->events; event < violation->events + violation->event_count;
             event++) {
            is_named = is_named || (event->is_client && event->who == it->process &&
                                    (event->at == it->invoked || event->at == it->completed));
        }
        if (is_named && *count < VERDICT_EVENTS) {
            search->is_change[*count] = operation_changes((enum operation_kind)it->kind, it->expected);
            if (search->is_change[*count] && !operation_may_have_written(it) && it->completed > search->last_failure) {
                search->last_failure = it->completed;
            }
            search->calls[(*count)++] =
                (struct run_call){search->run->scenario->node_count + it->process, it->sequence};
        }
    }
}

static void find_causes(struct cause_search *search) {
    const struct check_result *violation = &search->causes->check->result;
    const struct run *run = search->run;
    struct past *past = &search->past;
    *past = (struct past){.count = 1,
                          .node_count = run->scenario->node_count,
                          .violation = violation,
                          .topic = violation->topic,
                          .is_of_invariant = !text_is_same(search->causes->check->name, "assertion"),
                          .is_topic_given = violation->key_count > 0};
    past->steps = memory_reserve(NULL, 0, &past->capacity, sizeof *past->steps);
    past->steps[0] = (struct outline){.node = NODE_NONE};
    past->topic.has_key = violation->key_count > 0;
    past->topic.key = violation->keys[0];
    search->order = (struct step_recorder_order){.context = search,
                                                 .choose = choose_outline,
                                                 .take = take_outline,
                                                 .has_no_words = true,
                                                 .keys = violation->keys,
                                                 .key_count = violation->key_count,
                                                 .topic = violation->topic,
                                                 .calls = search->calls};
    find_calls(search, violation);
    const sim_time end = run->ended + run->settled_for;
    const sim_time until = violation->at > search->last_failure ? violation->at : search->last_failure;
    replay_until(search, violation->at >= 0 && until < run->ended ? until : end);
    search->choice = past_choose(past, CAUSES_MOST);
    if (search->choice.count == 0) {
        return;
    }
    search->order.choose = choose_cause;
    search->order.take = take_cause;
    search->order.has_no_words = false;
    if (violation->key_count == 0 && past->topic.has_key) {
        search->order.keys = &past->topic.key;
        search->order.key_count = 1;
    }
    const sim_time last = past->steps[search->choice.numbers[search->choice.count - 1]].at;
    replay_until(search, last > run->ended ? end : last + aftermath < run->ended ? last + aftermath : run->ended);
}

struct causes *causes_of(const struct run *run, bool is_expected) {
    const struct run_check *check = violation_to_explain(run, is_expected);
    if (check == NULL || run->scenario->design != NULL || has_real_servers(run->scenario) || run->was_stopped ||
        interrupt_is_asked()) {
        return NULL;
    }
    struct causes *causes = memory_new(1, sizeof *causes);
    causes->check = check;
    if (run->events > CAUSES_MOST_EVENTS) {
        return causes;
    }
    struct cause_search search = {.run = run, .causes = causes};
    find_causes(&search);
    free(search.past.steps);
    causes->topic = search.past.topic;
    causes->here = search.choice.here;
    causes->left_out = search.choice.left_out;
    for (uint32_t i = 0; i < search.order.call_count; i++) {
        causes->repeats = search.attempts[i] > causes->repeats ? search.attempts[i] : causes->repeats;
    }
    if (causes->count == 0) {
        causes_free(causes);
        return NULL;
    }
    return causes;
}

void causes_free(struct causes *causes) {
    for (uint32_t i = 0; causes != NULL && i < causes->count; i++) {
        run_step_free(causes->steps[i]);
    }
    free(causes);
}
