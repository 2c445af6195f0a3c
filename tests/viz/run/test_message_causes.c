/* Cause and effect among messages: a write of Raft, from the client's request to its reply. */
#include "models/registry.h"
#include "viz/run/replay/message_causes.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct scenario *scenario;
static struct message_causes *causes;

static void set_up_with(const char *const *sets, uint32_t set_count) {
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets, .set_count = set_count};
    struct run_options running = {0};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/raft/healthy.json", getenv("TEST_ROOT"));
    scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    causes = message_causes_new(scenario, &running, 4 * SIM_SECOND, 4200 * SIM_MILLISECOND);
    ck_assert_uint_gt(causes->count, 500);
}

static void tear_down(void) {
    message_causes_free(causes);
    scenario_free(scenario);
}

static const struct caused_message *cause_of(const struct caused_message *message) {
    return message->cause != MESSAGE_NONE ? &causes->messages[message->cause] : NULL;
}

/* Number of replies with this chain of causes, such as "raft.append_reply raft.append request". */
static uint32_t count_replies(const char *way) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < causes->count; i++) {
        char found[256] = "";
        size_t length = 0;
        const struct caused_message *message = &causes->messages[i];
        if (strcmp(message->transit.type, "reply") != 0) {
            continue;
        }
        for (message = cause_of(message); message != NULL && length < 200; message = cause_of(message)) {
            length += (size_t)snprintf(found + length, sizeof found - length, "%s%s", length > 0 ? " " : "",
                                       message->transit.type);
        }
        count += strcmp(found, way) == 0;
    }
    return count;
}

START_TEST(a_write_is_followed_back_to_its_client) {
    set_up_with(NULL, 0);
    ck_assert_uint_gt(count_replies("raft.append_reply raft.append request"), 20);
    for (uint32_t i = 0; i < causes->count; i++) {
        const struct caused_message *message = &causes->messages[i];
        ck_assert_int_le(message->caused, message->transit.sent);
        if (strcmp(message->transit.type, "request") == 0) {
            ck_assert_str_eq(message->root, "a client");
        }
        if (message->cause != MESSAGE_NONE) { /* the cause had arrived at the node that sent this message */
            ck_assert_uint_eq(cause_of(message)->transit.to, message->transit.from);
            ck_assert_int_le(cause_of(message)->transit.ends, message->transit.sent);
        }
    }
}
END_TEST

START_TEST(waiting_for_a_core_does_not_cut_the_chain) {
    static const char *const sets[] = {"systems.store.service={\"default\": \"100us\"}", "systems.store.cores=1"};
    set_up_with(sets, 2);
    ck_assert_uint_gt(count_replies("raft.append_reply raft.append request"), 20);
}
END_TEST

START_TEST(heartbeats_come_of_a_timer) {
    uint32_t count = 0;
    set_up_with(NULL, 0);
    for (uint32_t i = 0; i < causes->count; i++) {
        const struct caused_message *message = &causes->messages[i];
        count += strcmp(message->transit.type, "raft.append") == 0 && message->root != NULL &&
                 strcmp(message->root, "heartbeat") == 0;
    }
    ck_assert_uint_gt(count, 0);
}
END_TEST

START_TEST(messages_are_found_by_their_arrival_and_know_their_effects) {
    set_up_with(NULL, 0);
    uint32_t found = 0;
    for (uint32_t i = 0; i < causes->count && i < 300; i++) {
        const struct message_transit *transit = &causes->messages[i].transit;
        uint32_t same = message_causes_find(causes, transit->to, transit->ends);
        ck_assert_uint_ne(same, MESSAGE_NONE);
        for (uint32_t k = message_causes_effect(causes, i, MESSAGE_NONE); k != MESSAGE_NONE;
             k = message_causes_effect(causes, i, k)) {
            ck_assert_uint_eq(causes->messages[k].cause, i);
            found++;
        }
    }
    ck_assert_uint_gt(found, 100);
    ck_assert_uint_eq(message_causes_find(causes, 0, 1), MESSAGE_NONE);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("chain");
    TCase *tests = tcase_create("chain");
    tcase_add_checked_fixture(tests, NULL, tear_down);
    tcase_add_test(tests, a_write_is_followed_back_to_its_client);
    tcase_add_test(tests, waiting_for_a_core_does_not_cut_the_chain);
    tcase_add_test(tests, heartbeats_come_of_a_timer);
    tcase_add_test(tests, messages_are_found_by_their_arrival_and_know_their_effects);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
