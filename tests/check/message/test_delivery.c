/* Checks of messages on small random histories. For comparison, plain rules search the whole history for each
 * message. Verdicts, counts and texts must agree. Two systems have histories at the same time, and each must be
 * judged by its own. */
#include "sim/check/message/delivery.h"
#include "sim/check/message/message_transactions.h"
#include "tests/check/ended.h"
#include "tests/check/random_messages.h"
#include "tests/check/wanted.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
enum { MOST_GROUPS = 4 };

/* ---- The rules ---- */

static const struct operation *at(uint32_t index) {
    return &ended.history.operations[index];
}

struct group {
    uint64_t topic;
    int64_t number;
    sim_time since;
};

/* The groups of a system, in the order of their first polls. */
static uint32_t find_groups(uint32_t system, struct group *groups) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *asked = at(i);
        if (asked->workload != system || asked->kind != OP_RECEIVE) {
            continue;
        }
        uint32_t place = 0;
        while (place < count && (groups[place].topic != asked->key || groups[place].number != asked->expected)) {
            place++;
        }
        if (place == count) {
            groups[count++] = (struct group){asked->key, asked->expected, SIM_NEVER};
        }
        if (asked->outcome == OUTCOME_OK && asked->completed < groups[place].since) {
            groups[place].since = asked->completed;
        }
    }
    return count;
}

struct work {
    uint32_t received, handled, cut, open;
    const struct operation *first;
};

static struct work work_on(const struct group *group, const struct operation *sent) {
    struct work work = {0};
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *done = at(i);
        if (done->kind != OP_HANDLE || done->workload != sent->workload || done->key != group->topic ||
            done->expected != group->number || done->value != sent->value) {
            continue;
        }
        work.received++;
        if (sent->outcome != OUTCOME_FAIL) {
            bool is_first =
                done->outcome == OUTCOME_OK && (work.first == NULL || done->completed < work.first->completed);
            work.first = is_first ? done : work.first;
            work.handled += done->outcome == OUTCOME_OK;
            work.cut += done->outcome == OUTCOME_INFO && done->completed != SIM_NEVER;
            work.open += done->outcome == OUTCOME_INFO && done->completed == SIM_NEVER;
        }
    }
    return work;
}

static bool are_together(const struct operation *a, const struct operation *b) {
    const struct operation *first = a < b ? a : b, *last = a < b ? b : a;
    while (first->kind == OP_SEND && first->process == a->process && first->invoked == a->invoked &&
           first > ended.history.operations) {
        first--;
    }
    return first->kind == OP_TRANSACTION && first->process == a->process && first->invoked == a->invoked &&
           last->process == a->process && last->invoked == a->invoked && last->kind == OP_SEND;
}

static enum message_state state_of(const struct group *group, const struct operation *sent) {
    struct work work = work_on(group, sent);
    struct group groups[MOST_GROUPS];
    uint32_t group_count = find_groups(sent->workload, groups), rivals = 0;
    bool is_torn = false;
    for (uint32_t g = 0; g < group_count; g++) {
        rivals += groups[g].topic == group->topic;
    }
    for (uint32_t i = 0; i < ended.history.count; i++) {
        is_torn = is_torn || (at(i)->kind == OP_SEND && at(i)->key == group->topic && are_together(at(i), sent) &&
                              work_on(group, at(i)).received > 0);
    }
    bool is_owed = (rivals == 1 || sent->invoked > group->since) &&
                   (sent->outcome == OUTCOME_OK || (sent->outcome == OUTCOME_INFO && work.received == 0 && is_torn));
    if (work.handled > 0 || work.open > 0 || !is_owed) {
        return work.handled > 0 ? MESSAGE_HANDLED : work.open > 0 ? MESSAGE_WAITS : MESSAGE_NOT_OWED;
    }
    bool is_down = false;
    for (uint32_t n = sent->workload * ENDED_NODES; n < (sent->workload + 1u) * ENDED_NODES; n++) {
        is_down = is_down || !cluster_is_up(ended.cluster, n);
        if (cluster_is_up(ended.cluster, n) && (ended.messages[n][group->topic][group->number] >> sent->value & 1)) {
            return MESSAGE_WAITS;
        }
    }
    return is_down ? MESSAGE_UNCLEAR : sent->outcome == OUTCOME_OK ? MESSAGE_LOST : MESSAGE_TORN;
}

/* Whether a later message with the same client and key was already handled. */
static bool is_late(const struct group *group, const struct operation *sent) {
    struct work work = work_on(group, sent);
    bool is_late = false;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *other = at(i);
        if (other->kind == OP_SEND && other->process == sent->process && other->key == sent->key &&
            other->expected == sent->expected && other->invoked > sent->completed) {
            struct work earlier = work_on(group, other);
            is_late = is_late || (earlier.handled > 0 && earlier.first->completed < work.first->completed);
        }
    }
    return is_late && sent->outcome == OUTCOME_OK;
}

/* ---- Expected results of the checks ---- */

/* "mail/a sent to topic 1 at 0.100 s" */
static const char *sending(const struct operation *sent) {
    static char text[100];
    snprintf(text, sizeof text, "%s sent to topic %d at %s", ended_client(sent), (int)sent->key,
             ended_time(sent->invoked));
    return text;
}

static uint32_t judge_message(const struct group *group, const struct operation *sent, enum delivery_promise promise,
                              uint32_t *unclear, uint32_t *cut) {
    struct work work = work_on(group, sent);
    enum message_state state = state_of(group, sent);
    *unclear += state == MESSAGE_UNCLEAR;
    *cut += work.cut > 0 && work.cut + work.handled > 1;
    wanted.looked_at += promise == DELIVERY_AT_LEAST_ONCE ? state < MESSAGE_UNCLEAR : work.handled > 0;
    if (promise == DELIVERY_AT_LEAST_ONCE && state == MESSAGE_LOST) {
        wanted_accuse(ENDED_S * SIM_SECOND,
                      "message %d, which %s, was acknowledged, but group %d never handled it, and no node has it now",
                      (int)sent->value, sending(sent), (int)group->number);
        return 1;
    }
    if (promise == DELIVERY_AT_MOST_ONCE && work.handled > 1) {
        wanted_accuse(work.first->completed, "message %d, which %s, was handled %u times by group %d", (int)sent->value,
                      sending(sent), work.handled, (int)group->number);
        return 1;
    }
    if (promise == DELIVERY_IN_ORDER && work.handled > 0 && is_late(group, sent)) {
        wanted_accuse(
            work.first->completed,
            "message %d, which %s, was handled by group %d after a newer one from the same client, for the same key",
            (int)sent->value, sending(sent), (int)group->number);
        return 1;
    }
    return 0;
}

static void find_strangers(uint32_t system, const struct group *group) {
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *done = at(i);
        bool was_sent = false;
        for (uint32_t k = 0; k < ended.history.count; k++) {
            was_sent = was_sent || (at(k)->kind == OP_SEND && at(k)->workload == system && at(k)->key == done->key &&
                                    at(k)->value == done->value && at(k)->outcome != OUTCOME_FAIL);
        }
        if (done->kind == OP_HANDLE && done->workload == system && done->key == group->topic &&
            done->expected == group->number && !was_sent) {
            wanted_accuse(done->invoked, "%s received message %d at %s, but no client sent it, or the send had failed",
                          ended_client(done), (int)done->value, ended_time(done->invoked));
        }
    }
}

static void want_delivery(uint32_t system, int variant) {
    enum delivery_promise promise = (enum delivery_promise)variant;
    struct group groups[MOST_GROUPS];
    uint32_t group_count = find_groups(system, groups), wrong = 0, unclear = 0, cut = 0;
    for (uint32_t g = 0; g < group_count; g++) {
        for (uint32_t i = 0; i < ended.history.count; i++) {
            if (at(i)->kind == OP_SEND && at(i)->workload == system && at(i)->key == groups[g].topic) {
                wrong += judge_message(&groups[g], at(i), promise, &unclear, &cut);
            }
        }
    }
    if (wrong > 1) {
        size_t length = strlen(wanted.detail);
        snprintf(wanted.detail + length, sizeof wanted.detail - length, "; %u such messages in total", wrong);
    }
    for (uint32_t g = 0; g < group_count && promise == DELIVERY_AT_MOST_ONCE; g++) {
        find_strangers(system, &groups[g]);
    }
    if (promise == DELIVERY_AT_MOST_ONCE && cut > 0) {
        wanted_doubt("a crash interrupted the processing of %u messages, which then started again: it is unknown how "
                     "far it had got",
                     cut);
    }
    if (promise == DELIVERY_AT_LEAST_ONCE && unclear > 0) {
        wanted_doubt("%u acknowledged messages were not handled, and a node that may have them is unreachable",
                     unclear);
    }
}

/* ---- Places ---- */

struct sight {
    int64_t place, message;
    const struct operation *receipt;
};

static void want_places(uint32_t system, int promise) {
    struct sight sights[ENDED_MOST * 3];
    uint32_t count = 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        bool is_told = at(i)->kind == OP_RECEIVE && at(i)->workload == system && at(i)->outcome == OUTCOME_OK;
        uint32_t part_count = 0;
        const struct operation_part *parts = is_told ? cluster_parts(ended.cluster, at(i)->result, &part_count) : NULL;
        for (uint32_t p = 0; p < part_count; p++) {
            if (parts[p].expected > 0) {
                sights[count++] =
                    (struct sight){(int64_t)parts[p].key * 100 + parts[p].expected, parts[p].value, at(i)};
            }
        }
    }
    wanted.looked_at = count;
    for (int64_t message = 0; message < 20 && promise == PLACES_DIFFER; message++) {
        const struct sight *before = NULL;
        for (int64_t place = 100; place < 300; place++) {
            for (uint32_t i = 0; i < count; i++) {
                if (sights[i].message != message || sights[i].place != place) {
                    continue;
                }
                if (before != NULL && before->place != place) {
                    wanted_accuse(sights[i].receipt->completed,
                                  "message %d is at offset %d of log %d, and at offset %d of log %d", (int)message,
                                  (int)before->place % 100, (int)before->place / 100, (int)place % 100,
                                  (int)place / 100);
                }
                before = &sights[i];
            }
        }
    }
    for (int64_t place = 100; place < 300 && promise == PLACES_HOLD_ONE_MESSAGE; place++) {
        const struct sight *before = NULL;
        for (uint32_t i = 0; i < count; i++) {
            if (sights[i].place == place && before != NULL && before->message != sights[i].message) {
                wanted_accuse(sights[i].receipt->completed,
                              "at offset %d of log %d, one reader found message %d and another one message %d",
                              (int)place % 100, (int)place / 100, (int)before->message, (int)sights[i].message);
            }
            before = sights[i].place == place ? &sights[i] : before;
        }
    }
}

/* ---- Transactions ---- */

static void want_all_or_none(uint32_t system, int variant) {
    struct group groups[MOST_GROUPS];
    uint32_t group_count = find_groups(system, groups);
    (void)variant;
    for (uint32_t g = 0; g < group_count; g++) {
        for (uint32_t t = 0; t < ended.history.count; t++) {
            const struct operation *received = NULL, *gone = NULL, *transaction = at(t);
            for (uint32_t i = t; i < ended.history.count && transaction->kind == OP_TRANSACTION; i++) {
                if (at(i)->key != groups[g].topic || !are_together(transaction, at(i)) || at(i)->workload != system) {
                    continue;
                }
                enum message_state state = state_of(&groups[g], at(i));
                bool was_received = work_on(&groups[g], at(i)).received > 0;
                received = received == NULL && was_received ? at(i) : received;
                gone = gone == NULL && !was_received && (state == MESSAGE_LOST || state == MESSAGE_TORN) ? at(i) : gone;
            }
            wanted.looked_at += received != NULL;
            if (received == NULL || (gone == NULL && transaction->outcome != OUTCOME_FAIL)) {
                continue;
            }
            char rest[100] = "which had failed";
            if (transaction->outcome != OUTCOME_FAIL) {
                snprintf(rest, sizeof rest, "but never message %d of the same transaction, and no node has it now",
                         (int)gone->value);
            }
            wanted_accuse(ENDED_S * SIM_SECOND,
                          "group %d received message %d of the transaction that %s started at %s, %s",
                          (int)groups[g].number, (int)received->value, ended_client(received),
                          ended_time(received->invoked), rest);
        }
    }
}

/* ---- Comparing ---- */

static struct check_result check_delivery(uint32_t system, int promise) {
    return delivery_check(ended.cluster, &ended.history, ended.measures, system, (enum delivery_promise)promise);
}

static struct check_result check_places(uint32_t system, int promise) {
    return delivery_check_places(ended.cluster, &ended.history, (uint16_t)system, (enum place_promise)promise);
}

static struct check_result check_all_or_none(uint32_t system, int variant) {
    (void)variant;
    return message_transactions_check(ended.cluster, &ended.history, ended.measures, system);
}

static const struct wanted_case cases[] = {
    {"at-least-once", want_delivery, check_delivery, DELIVERY_AT_LEAST_ONCE, false, true},
    {"at-most-once", want_delivery, check_delivery, DELIVERY_AT_MOST_ONCE, true, true},
    {"message-order", want_delivery, check_delivery, DELIVERY_IN_ORDER, false, false},
    {"offsets", want_places, check_places, PLACES_HOLD_ONE_MESSAGE, false, false},
    {"appended-once", want_places, check_places, PLACES_DIFFER, false, false},
    {"all-or-none", want_all_or_none, check_all_or_none, 0, false, false}};
/* In the second run a node of the first system is down, so its contents are unknown. */
START_TEST(messages_as_by_looking_for_each) {
    ended_begin(NULL);
    if (_i == 1) {
        cluster_crash(ended.cluster, 1);
    }
    ended_finish();
    wanted_compare(cases, sizeof cases / sizeof cases[0], random_messages);
    ended_free();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("delivery");
    TCase *tests = tcase_create("messages");
    tcase_add_loop_test(tests, messages_as_by_looking_for_each, 0, 2);
    suite_add_tcase(suite, tests);
    return suite;
}
