/* The check of messages that wait forever, on small random histories. For comparison, a plain rule looks for each
 * group's request that gives the strongest evidence. Times lie on a grid of seconds, so that many are exactly at the
 * bound. */
#include "sim/check/message/stuck_messages.h"

#include "sim/base/draw.h"
#include "tests/check/ended.h"
#include "tests/check/wanted.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

#define S SIM_SECOND
enum { STEPS = 32, MOST_MESSAGES = 60, CONSUMERS = 3 };

/* The first client of a system sends; each of the others is a group of its own. */
static const struct group {
    uint64_t topic;
    int64_t number;
} groups[CONSUMERS] = {{1, 1}, {1, 2}, {2, 1}};

/* The outcome of each message in each group. */
enum fate { NOT_OWED, HANDLED, WAITS, GONE };
static enum fate fates[MOST_MESSAGES][CONSUMERS];
static sim_time healed;

static const struct operation *at(uint32_t index) {
    return &ended.history.operations[index];
}

static struct operation *ask(uint32_t system, uint32_t group, enum outcome outcome, sim_time invoked,
                             sim_time completed) {
    struct operation *asked = ended_add(system * ENDED_CLIENTS + 1 + group, OP_RECEIVE, outcome, invoked, completed);
    asked->key = groups[group].topic;
    asked->expected = groups[group].number;
    asked->attempts = 1;
    return asked;
}

static void draw_receipt(struct draw *draw, uint32_t system, sim_time now) {
    uint32_t group = (uint32_t)draw_below(draw, CONSUMERS), count = 0;
    uint64_t luck = draw_below(draw, 16), most = draw_below(draw, 3);
    struct operation_part parts[2];
    enum outcome outcome = luck > 1 ? OUTCOME_OK : luck == 1 ? OUTCOME_INFO : OUTCOME_FAIL;
    struct operation *asked =
        ask(system, group, outcome, now, outcome == OUTCOME_INFO && most == 0 ? SIM_NEVER : now + S);
    asked->attempts = luck == 2 ? 2 : 1;
    for (uint32_t i = ended.history.count; i-- > 0 && count < most;) { /* the newest messages are the most frequent */
        if (at(i)->kind == OP_SEND && at(i)->workload == system && at(i)->key == asked->key &&
            draw_below(draw, 3) > 0) {
            parts[count++] = (struct operation_part){.kind = OP_SEND, .key = asked->key, .value = at(i)->value};
        }
    }
    asked->result = outcome == OUTCOME_OK && count > 0 ? cluster_parts_add(ended.cluster, parts, count) : 0;
}

static void end_message(struct draw *draw, const struct operation *sent, uint32_t group) {
    uint64_t luck = draw_below(draw, 8);
    enum fate *fate = &fates[sent->value][group];
    *fate = sent->outcome != OUTCOME_OK ? NOT_OWED : luck < 3 ? HANDLED : luck < 7 ? WAITS : GONE;
    if (*fate == HANDLED) {
        struct operation *done =
            ended_add((uint32_t)sent->workload * ENDED_CLIENTS + 1 + group, OP_HANDLE, OUTCOME_OK, 99 * S, 99 * S + 1);
        done->key = groups[group].topic;
        done->expected = groups[group].number;
        done->value = sent->value;
    } else if (*fate == WAITS) {
        uint64_t node = sent->workload * ENDED_NODES + draw_below(draw, ENDED_NODES);
        ended.messages[node][groups[group].topic][groups[group].number] |= UINT64_C(1) << sent->value;
    }
}

static void make_messages(uint64_t round) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 11), round);
    int64_t message = 0;
    ended_clear();
    memset(fates, 0, sizeof fates);
    for (uint32_t i = 0; i < ENDED_SYSTEMS * CONSUMERS; i++) { /* all groups exist from the start */
        ask(i / CONSUMERS, i % CONSUMERS, OUTCOME_OK, 0, 1);
    }
    for (sim_time step = 1; step <= STEPS; step++) {
        sim_time now = (3 * step - draw_between(&draw, 0, 2)) * S;
        uint32_t system = (uint32_t)draw_below(&draw, ENDED_SYSTEMS);
        if (step > STEPS / 2 ? draw_below(&draw, 6) > 0 : draw_below(&draw, 3) == 0) {
            draw_receipt(&draw, system, now);
            continue;
        }
        enum outcome outcome = draw_below(&draw, 6) > 0 ? OUTCOME_OK : OUTCOME_INFO;
        struct operation *sent =
            ended_add(system * ENDED_CLIENTS, OP_SEND, outcome, now, now + draw_between(&draw, 0, 3) * S);
        sent->key = 1 + draw_below(&draw, 2);
        sent->value = ++message;
    }
    for (uint32_t i = 0, count = ended.history.count; i < count; i++) {
        for (uint32_t group = 0; group < CONSUMERS; group++) {
            if (at(i)->kind == OP_SEND && at(i)->key == groups[group].topic) {
                end_message(&draw, at(i), group);
            }
        }
    }
    ended_judge();
}

/* ---- The rule ---- */

/* Returns the send time of the oldest message that the request received, or of the request itself if it received none.
 * Sets `*was_received` if `value` is among the messages. */
static sim_time oldest_in(const struct operation *asked, int64_t value, bool *was_received) {
    sim_time oldest = asked->invoked;
    uint32_t count = 0;
    const struct operation_part *parts = cluster_parts(ended.cluster, asked->result, &count);
    for (uint32_t k = 0; k < count; k++) {
        *was_received = *was_received || parts[k].value == value;
        for (uint32_t i = 0; i < ended.history.count; i++) {
            bool is_it = at(i)->kind == OP_SEND && at(i)->value == parts[k].value && at(i)->outcome != OUTCOME_FAIL;
            oldest = is_it && at(i)->completed < oldest ? at(i)->completed : oldest;
        }
    }
    return oldest;
}

/* Whether the consumer may have been sent messages that it did not get. */
static bool may_miss(const struct operation *asked) {
    return asked->outcome != OUTCOME_OK || asked->attempts > 1;
}

/* Finds a request of the group that received only the latest messages, long after any request that may have missed
 * some. */
static const struct operation *find_proof(uint32_t system, const struct group *group, sim_time *reach) {
    const struct operation *proof = NULL;
    *reach = 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *asked = at(i);
        bool is_sure = asked->kind == OP_RECEIVE && asked->workload == system && asked->key == group->topic &&
                       asked->expected == group->number && !may_miss(asked),
             ignored = false;
        for (uint32_t k = 0; k < i && is_sure; k++) {
            bool is_its = at(k)->kind == OP_RECEIVE && at(k)->workload == system && at(k)->key == group->topic &&
                          at(k)->expected == group->number;
            sim_time end = at(k)->completed == SIM_NEVER ? at(k)->invoked : at(k)->completed;
            is_sure = !is_its || !may_miss(at(k)) || end + STUCK_BOUND <= asked->invoked;
        }
        sim_time oldest = is_sure ? oldest_in(asked, 0, &ignored) : 0;
        proof = oldest > *reach ? asked : proof;
        *reach = oldest > *reach ? oldest : *reach;
    }
    return proof;
}

static sim_time last_received(const struct operation *sent) {
    sim_time last = -STUCK_BOUND;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        bool was_received = false;
        if (at(i)->kind == OP_RECEIVE && at(i)->outcome == OUTCOME_OK && at(i)->workload == sent->workload) {
            oldest_in(at(i), sent->value, &was_received);
        }
        last = was_received ? at(i)->completed : last;
    }
    return last;
}

static void want_none_stuck(uint32_t system, int variant) {
    uint32_t stuck = 0;
    (void)variant;
    for (uint32_t group = 0; group < CONSUMERS; group++) {
        sim_time reach;
        const struct operation *proof = find_proof(system, &groups[group], &reach);
        for (uint32_t i = 0; i < ended.history.count && proof != NULL; i++) {
            const struct operation *sent = at(i);
            enum fate fate = sent->kind == OP_SEND && sent->workload == system && sent->key == groups[group].topic
                                 ? fates[sent->value][group]
                                 : GONE;
            if ((fate != HANDLED && fate != WAITS) || sent->completed + STUCK_BOUND > reach ||
                healed + STUCK_BOUND > proof->invoked) {
                continue;
            }
            wanted.looked_at++;
            if (fate == WAITS && last_received(sent) + STUCK_BOUND <= proof->invoked) {
                stuck++;
                wanted_accuse(ENDED_S * S,
                              "message %d, which %s sent to topic %d at %s, still waits, although group %d asked for "
                              "messages at %s",
                              (int)sent->value, ended_client(sent), (int)sent->key, ended_time(sent->invoked),
                              (int)groups[group].number, ended_time(proof->invoked));
            }
        }
    }
    if (stuck > 1) {
        size_t length = strlen(wanted.detail);
        snprintf(wanted.detail + length, sizeof wanted.detail - length, "; %u such messages in total", stuck);
    }
    if (wanted.looked_at == 0) {
        wanted_doubt(
            "no message was due: 60 s after it was sent and after the last fault, with replies to all its consumers");
    }
}

static struct check_result check_stuck(uint32_t system, int variant) {
    (void)variant;
    return stuck_messages_check(ended.cluster, &ended.history, ended.measures, (uint16_t)system, system);
}

static const struct wanted_case stuck_case = {"no-stuck-messages", want_none_stuck, check_stuck, 0, true, true};
static const struct selector second = {.kind = SELECT_NODE, .index = 1};

/* In the second run, a node is down for a while. */
START_TEST(waiting_messages_as_by_looking_for_requests) {
    const struct fault_config fault = {
        .kind = FAULT_CRASH, .name = "crash", .at = 10 * S, .length = 12 * S, .targets = {&second, 1}};
    healed = _i == 1 ? 22 * S : 0;
    ended_begin(_i == 1 ? &fault : NULL);
    ended_finish();
    wanted_compare(&stuck_case, 1, make_messages);
    ended_free();
}
END_TEST

START_TEST(a_lasting_fault_decides_nothing) {
    const struct fault_config fault = {
        .kind = FAULT_CRASH, .name = "crash", .at = 10 * S, .length = SIM_NEVER, .targets = {&second, 1}};
    ended_begin(&fault);
    ended_finish();
    make_messages(1);
    struct check_result result = check_stuck(0, 0);
    ck_assert_int_eq(result.verdict, VERDICT_INCONCLUSIVE);
    ck_assert_str_eq(result.detail, "a fault lasts until the end of the run");
    ended_free();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("stuck messages");
    TCase *tests = tcase_create("stuck messages");
    tcase_add_loop_test(tests, waiting_messages_as_by_looking_for_requests, 0, 2);
    tcase_add_test(tests, a_lasting_fault_decides_nothing);
    suite_add_tcase(suite, tests);
    return suite;
}
