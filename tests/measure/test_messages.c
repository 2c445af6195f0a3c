/* Message outcomes in histories made by hand. */
#include "sim/base/draw.h"
#include "sim/measure/messages/messages.h"

#include "tests/support/check_main.h"

enum { TOPIC = 1, SENDER = 0, CONSUMER = 1 };

static struct operation sent(int64_t message, sim_time invoked, enum outcome outcome) {
    return (struct operation){.invoked = invoked,
                              .completed = invoked + 1,
                              .key = TOPIC,
                              .value = message,
                              .expected = 7,
                              .process = SENDER,
                              .kind = OP_SEND,
                              .outcome = (uint8_t)outcome};
}

static struct operation handled(int64_t message, int64_t group, sim_time completed, enum outcome outcome) {
    return (struct operation){.invoked = completed - 1,
                              .completed = completed,
                              .key = TOPIC,
                              .value = message,
                              .expected = group,
                              .process = CONSUMER,
                              .kind = OP_HANDLE,
                              .outcome = (uint8_t)outcome};
}

static struct operation received(int64_t group, sim_time completed) {
    return (struct operation){.completed = completed,
                              .key = TOPIC,
                              .expected = group,
                              .process = CONSUMER,
                              .kind = OP_RECEIVE,
                              .outcome = OUTCOME_OK};
}

/* The system still has message 100, but nothing is known about message 200. */
static bool has(const void *context, uint32_t system, uint64_t topic, uint64_t group, int64_t message, bool *is_known) {
    (void)context, (void)system, (void)group;
    ck_assert_uint_le(topic, TOPIC + 1);
    *is_known = message != 200;
    return message == 100;
}

static struct messages trace(struct operation *operations, uint32_t count) {
    struct history history = {.operations = operations, .count = count};
    struct measures_config config = {0};
    struct evidence evidence = {.history = &history, .config = &config};
    return messages_trace(&evidence, &(struct message_holders){.has = has});
}

START_TEST(a_message_is_late_behind_one_that_was_sent_after_its_acknowledgement) {
    enum outcome outcomes[] = {OUTCOME_OK, OUTCOME_INFO};
    for (int i = 0; i < 2; i++) { /* without a reply, the client does not know when the message was sent */
        struct operation operations[] = {received(1, 1), sent(1, 2, outcomes[i]), sent(2, 4, OUTCOME_OK),
                                         handled(2, 1, 10, OUTCOME_OK), handled(1, 1, 12, OUTCOME_OK)};
        struct messages messages = trace(operations, 5);
        ck_assert_uint_eq(messages.count, 2);
        ck_assert_int_eq(messages.fates[0].is_late, outcomes[i] == OUTCOME_OK);
        ck_assert(!messages.fates[1].is_late);
        messages_free(&messages);
    }
}
END_TEST

START_TEST(only_values_that_no_node_has_are_lost) {
    struct operation operations[] = {sent(1, 2, OUTCOME_OK),   sent(2, 3, OUTCOME_INFO),
                                     sent(100, 4, OUTCOME_OK), sent(200, 5, OUTCOME_OK),
                                     received(1, 6),           handled(3, 1, 8, OUTCOME_OK),
                                     sent(4, 9, OUTCOME_OK),   handled(4, 1, 12, OUTCOME_FAIL)};
    static const enum message_state states[] = {MESSAGE_LOST, MESSAGE_NOT_OWED, MESSAGE_LOST, MESSAGE_WAITS,
                                                MESSAGE_UNCLEAR};
    struct messages messages = trace(operations, 8);
    ck_assert_uint_eq(messages.count, 5); /* 1, 2, 4, 100, 200 */
    for (uint32_t i = 0; i < 5; i++) {
        ck_assert_int_eq(messages.fates[i].state, states[i]);
    }
    ck_assert_uint_eq(messages.groups[0].strangers, 1); /* 3 */
    messages_free(&messages);
}
END_TEST

/* The consumer derived 51, 52 and 53 from messages 1 to 3, and crashed each time before it was done. A consumer
 * received the first one, the second is in its topic, and the third does not exist anywhere. */
START_TEST(work_that_was_cut_short_counts_if_its_outcome_is_there) {
    struct operation made[] = {sent(51, 11, OUTCOME_INFO), sent(100, 11, OUTCOME_INFO), sent(53, 11, OUTCOME_INFO)};
    struct operation outcome = received(9, 12), read = handled(51, 9, 20, OUTCOME_OK);
    for (int i = 0; i < 3; i++) {
        made[i].process = CONSUMER;
        made[i].key = TOPIC + 1;
        made[i].expected = i + 1;
    }
    outcome.key = read.key = TOPIC + 1;
    outcome.process = read.process = CONSUMER + 1;
    struct operation operations[] = {sent(1, 1, OUTCOME_OK),
                                     sent(2, 2, OUTCOME_OK),
                                     sent(3, 3, OUTCOME_OK),
                                     received(1, 4),
                                     handled(1, 1, 11, OUTCOME_INFO),
                                     handled(2, 1, 11, OUTCOME_INFO),
                                     handled(3, 1, 11, OUTCOME_INFO),
                                     made[0],
                                     made[1],
                                     made[2],
                                     outcome,
                                     read};
    static const enum message_state states[] = {MESSAGE_HANDLED, MESSAGE_WAITS, MESSAGE_LOST};
    struct messages messages = trace(operations, 12);
    for (uint32_t i = 0; i < 3; i++) {
        ck_assert_int_eq(messages.fates[i].state, states[i]);
        ck_assert_uint_eq(messages.fates[i].handled, i == 0);
        ck_assert_uint_eq(messages.fates[i].cut, i == 1); /* the work may have taken effect */
    }
    messages_free(&messages);
}
END_TEST

/* A group received the first of two messages of a transaction whose outcome is unknown. */
START_TEST(a_transaction_of_which_a_message_came_owes_the_others) {
    struct operation transaction = sent(0, 2, OUTCOME_INFO);
    transaction.kind = OP_TRANSACTION;
    struct operation operations[] = {
        transaction,    sent(1, 2, OUTCOME_INFO),    sent(2, 2, OUTCOME_INFO), sent(3, 5, OUTCOME_INFO),
        received(1, 6), handled(1, 1, 8, OUTCOME_OK)};
    struct messages messages = trace(operations, 6);
    ck_assert_int_eq(messages.fates[0].state, MESSAGE_HANDLED);
    ck_assert_int_eq(messages.fates[1].state, MESSAGE_TORN);
    ck_assert_int_eq(messages.fates[2].state, MESSAGE_NOT_OWED);
    messages_free(&messages);
}
END_TEST

START_TEST(a_group_among_several_is_owed_what_was_sent_since_it_was_known) {
    struct operation operations[] = {sent(1, 1, OUTCOME_OK),
                                     received(1, 2),
                                     received(2, 5),
                                     sent(2, 7, OUTCOME_OK),
                                     handled(1, 1, 9, OUTCOME_OK),
                                     handled(2, 1, 10, OUTCOME_OK)};
    struct messages messages = trace(operations, 6);
    ck_assert_uint_eq(messages.count, 4);
    ck_assert_int_eq(messages.fates[2].state, MESSAGE_NOT_OWED); /* message 1 for group 2 */
    ck_assert_int_eq(messages.fates[3].state, MESSAGE_LOST);
    messages_free(&messages);
}
END_TEST

/* The first group handles the messages in order, the second in alternating order. Message 3 has a different key, and 4
 * a different sender. */
START_TEST(each_group_sender_and_key_has_an_order_of_its_own) {
    struct operation other_key = sent(3, 8, OUTCOME_OK), other_sender = sent(4, 10, OUTCOME_OK);
    other_key.expected = 8;
    other_sender.process = CONSUMER + 1;
    struct operation operations[] = {received(1, 1),
                                     received(2, 1),
                                     sent(1, 4, OUTCOME_OK),
                                     sent(2, 6, OUTCOME_OK),
                                     other_key,
                                     other_sender,
                                     handled(4, 1, 20, OUTCOME_OK),
                                     handled(3, 1, 22, OUTCOME_OK),
                                     handled(1, 1, 24, OUTCOME_OK),
                                     handled(2, 1, 26, OUTCOME_OK),
                                     handled(2, 2, 23, OUTCOME_OK),
                                     handled(1, 2, 25, OUTCOME_OK)};
    struct messages messages = trace(operations, 12);
    ck_assert_uint_eq(messages.count, 8);
    for (uint32_t i = 0; i < 8; i++) { /* the first message of the second group */
        ck_assert_int_eq(messages.fates[i].is_late, i == 4);
    }
    messages_free(&messages);
}
END_TEST

/* ---- Random messages, each judged separately ---- */

enum { SENDINGS = 40, WORKS = 80, EVENTS = 2 + SENDINGS + WORKS, GROUPS = 2 };

/* Two groups receive the messages that two clients send with two keys. The second group is known from 31 ns on. Some
 * work fails, and multiples of 7 stay in the system. */
static bool waits(const void *context, uint32_t system, uint64_t topic, uint64_t group, int64_t message,
                  bool *is_known) {
    (void)context, (void)system, (void)topic, (void)group;
    *is_known = message % 5 != 0;
    return message % 7 == 0;
}

static int by_invocation(const void *a, const void *b) {
    const struct operation *one = a, *other = b;
    return one->invoked != other->invoked ? (one->invoked > other->invoked) - (one->invoked < other->invoked)
           : one->kind == OP_HANDLE       ? 1
                                          : -1;
}

static void make_random(struct draw *draw, struct operation *all) {
    all[0] = received(1, 0);
    all[1] = received(2, 31); /* in the middle of a send */
    for (int i = 0; i < SENDINGS; i++) {
        uint64_t fate = draw_below(draw, 10);
        struct operation *it = &all[2 + i];
        *it = sent(i + 1, 1 + 2 * i, fate < 7 ? OUTCOME_OK : fate < 8 ? OUTCOME_FAIL : OUTCOME_INFO);
        it->completed = it->invoked + draw_between(draw, 1, 9);
        it->expected = (int64_t)draw_below(draw, 2);
        it->process = draw_below(draw, 2) == 0 ? SENDER : CONSUMER + 1;
    }
    for (int i = 0; i < WORKS; i++) {
        int64_t message = draw_between(draw, 1, SENDINGS + 2);
        all[2 + SENDINGS + i] = handled(message, draw_between(draw, 1, GROUPS), 2 * message + draw_between(draw, 5, 30),
                                        draw_below(draw, 5) == 0 ? OUTCOME_FAIL : OUTCOME_OK);
        all[2 + SENDINGS + i].invoked -= draw_between(draw, 0, 3);
    }
    qsort(all + 2, EVENTS - 2, sizeof *all, by_invocation);
}

static bool is_work(const struct operation *work, const struct operation *sending, int64_t group) {
    return work->kind == OP_HANDLE && work->expected == group && work->value == sending->value;
}

/* When the group first handled the message; SIM_NEVER if it never did. */
static sim_time first_handled(const struct operation *all, const struct operation *sending, int64_t group) {
    sim_time first = SIM_NEVER;
    for (int i = 0; i < EVENTS && sending->outcome != OUTCOME_FAIL; i++) {
        bool is_one = is_work(&all[i], sending, group) && all[i].outcome == OUTCOME_OK;
        first = is_one && all[i].completed < first ? all[i].completed : first;
    }
    return first;
}

static void expect_fate(const struct operation *all, const struct message_fate *fate, int64_t group) {
    const struct operation *sending = &all[fate->sent];
    uint32_t handled_count = 0, received_count = 0;
    sim_time first = first_handled(all, sending, group);
    bool is_late = false, is_owed = sending->outcome == OUTCOME_OK && sending->invoked > (group == 2 ? 31 : 0);
    for (int i = 0; i < EVENTS; i++) {
        received_count += is_work(&all[i], sending, group);
        handled_count += is_work(&all[i], sending, group) && all[i].outcome == OUTCOME_OK;
        bool is_same_way = all[i].kind == OP_SEND && all[i].process == sending->process &&
                           all[i].expected == sending->expected && all[i].invoked > sending->completed;
        is_late = is_late || (is_same_way && first != SIM_NEVER && first_handled(all, &all[i], group) < first);
    }
    /* The send failed, so the message came from elsewhere. */
    handled_count = sending->outcome == OUTCOME_FAIL ? 0 : handled_count;
    ck_assert_uint_eq(fate->received, received_count);
    ck_assert_uint_eq(fate->handled, handled_count);
    ck_assert(handled_count == 0 || all[fate->at].completed == first);
    ck_assert_int_eq(fate->is_late, is_late && sending->outcome == OUTCOME_OK);
    ck_assert_int_eq(fate->state, handled_count > 0         ? MESSAGE_HANDLED
                                  : !is_owed                ? MESSAGE_NOT_OWED
                                  : sending->value % 7 == 0 ? MESSAGE_WAITS
                                  : sending->value % 5 == 0 ? MESSAGE_UNCLEAR
                                                            : MESSAGE_LOST);
}

START_TEST(each_group_has_a_fate_for_each_message) {
    struct draw draw = draw_at(draw_key(13, DRAW_TEST, 1), 0);
    uint32_t late = 0;
    for (int round = 0; round < 50; round++) {
        struct operation all[EVENTS];
        struct measures_config config = {0};
        struct history history = {.operations = all, .count = EVENTS};
        struct evidence evidence = {.history = &history, .config = &config};
        make_random(&draw, all);
        struct messages messages = messages_trace(&evidence, &(struct message_holders){.has = waits});
        ck_assert_uint_eq(messages.count, GROUPS * SENDINGS);
        for (uint32_t i = 0; i < messages.count; i++) {
            expect_fate(all, &messages.fates[i], (int64_t)messages.groups[messages.fates[i].group].number);
            late += messages.fates[i].is_late;
        }
        messages_free(&messages);
    }
    ck_assert_uint_gt(late, 50);
}
END_TEST

static Suite *make_suite(void) {
    TCase *all = tcase_create("messages");
    tcase_add_test(all, a_message_is_late_behind_one_that_was_sent_after_its_acknowledgement);
    tcase_add_test(all, only_values_that_no_node_has_are_lost);
    tcase_add_test(all, work_that_was_cut_short_counts_if_its_outcome_is_there);
    tcase_add_test(all, a_transaction_of_which_a_message_came_owes_the_others);
    tcase_add_test(all, a_group_among_several_is_owed_what_was_sent_since_it_was_known);
    tcase_add_test(all, each_group_sender_and_key_has_an_order_of_its_own);
    tcase_add_test(all, each_group_has_a_fate_for_each_message);
    Suite *suite = suite_create("messages");
    suite_add_tcase(suite, all);
    return suite;
}
