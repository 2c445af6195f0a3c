/* Checks at the end of a run with two systems, of which only one is faulty. The other must not be reported, and the
 * texts must name the right nodes, keys and clients. */
#include "sim/base/draw.h"
#include "sim/check/data/final.h"
#include "sim/check/data/fresh_reads.h"
#include "sim/check/data/returning_values.h"
#include "sim/check/message/message_transactions.h"
#include "sim/check/message/missed_messages.h"
#include "sim/check/progress/progress.h"
#include "tests/check/ended.h"
#include "tests/check/wanted.h"
#ifndef CORE_ALONE
#include "sim/ext/models/check/members.h"
#endif

#include <string.h>

#include "tests/support/check_main.h"

enum { MAIL, SHOP, MAIL_1 = 0, MAIL_2, MAIL_3, SHOP_1, SHOP_2, SHOP_3 };

static void expect(struct check_result result, enum verdict verdict, uint64_t looked_at, const char *detail) {
    ck_assert_str_eq(result.detail, detail);
    ck_assert(verdict == VERDICT_VIOLATED || result.at == -1);
    ck_assert_int_eq(result.verdict, verdict);
    ck_assert_uint_eq(result.looked_at, looked_at);
}

/* ---- Membership ---- */

static void suspect(node_id by, node_id about, enum suspicion what) {
    node_probe(ended.nodes[by], PROBE_SUSPECT, about, what, 0);
}

/* Whether the summary of the run has this metric. */
static bool is_listed(const char *metric) {
    const struct names *names = lazy_names(ended.measures);
    bool is_there = false;
    for (uint32_t i = 0; i < names->count; i++) {
        is_there = is_there || strcmp(names->items[i], metric) == 0;
    }
    return is_there;
}

#ifndef CORE_ALONE
START_TEST(live_nodes_that_are_considered_failed) {
    ended_begin(NULL);
    ended_run(SIM_SECOND);
    suspect(SHOP_3, SHOP_1, SUSPECT_FAILED);
    suspect(SHOP_2, SHOP_1, SUSPECT_FAILED);
    suspect(SHOP_2, SHOP_3, SUSPECT_FAILED);
    suspect(SHOP_2, SHOP_3, SUSPECT_ALIVE); /* it has corrected its mistake */
    suspect(SHOP_1, SHOP_2, SUSPECT_SUSPECTED);
    ended_finish();
    expect(members_check(ended.cluster, ended.measures, SHOP), VERDICT_VIOLATED, 3,
           "shop/2 suspects shop/1, although it is up (false suspicions in total: 2)");
    expect(members_check(ended.cluster, ended.measures, MAIL), VERDICT_INCONCLUSIVE, 0,
           "the nodes of this system do not detect failures");
    ck_assert(is_listed("detection.time.p50"));
    ended_free();
}
END_TEST

/* Nodes are down for 40 s, with and without being suspected, and for 29 s. */
START_TEST(nodes_that_are_gone_and_not_missed) {
    ended_begin(NULL);
    ended_run(60 * SIM_SECOND);
    cluster_crash(ended.cluster, MAIL_2);
    cluster_crash(ended.cluster, SHOP_1);
    suspect(SHOP_2, SHOP_1, SUSPECT_SUSPECTED);
    ended_run(71 * SIM_SECOND);
    cluster_crash(ended.cluster, SHOP_3);
    suspect(MAIL_1, MAIL_3, SUSPECT_ALIVE);
    ended_finish();
    expect(members_check_losses(ended.cluster, ended.measures, MAIL), VERDICT_VIOLATED, 1,
           "mail/2 has been down for more than 30 s, and no node suspects it");
    expect(members_check_losses(ended.cluster, ended.measures, SHOP), VERDICT_HOLDS, 1, "");
    expect(members_check(ended.cluster, ended.measures, MAIL), VERDICT_HOLDS, 3, "");
    ended_free();
}
END_TEST

/* The run has to go on for 2 s after the last fault. */
START_TEST(suspicions_just_after_a_fault) {
    static const struct selector other = {.kind = SELECT_NODE, .index = MAIL_1};
    for (sim_time late = 0; late < 2; late++) {
        const struct fault_config fault = {.kind = FAULT_CRASH,
                                           .name = "crash",
                                           .at = 90 * SIM_SECOND,
                                           .length = 8 * SIM_SECOND + late,
                                           .targets = {&other, 1}};
        ended_begin(&fault);
        ended_run(SIM_SECOND);
        suspect(SHOP_2, SHOP_1, SUSPECT_FAILED);
        ended_finish();
        struct check_result result = members_check(ended.cluster, ended.measures, SHOP);
        if (late > 0) {
            expect(result, VERDICT_INCONCLUSIVE, 0, "the run ends too soon after the last fault");
        } else {
            expect(result, VERDICT_VIOLATED, 3,
                   "shop/2 suspects shop/1, although it is up (false suspicions in total: 1)");
        }
        ended_free();
    }
}
END_TEST
#endif

/* ---- Progress ---- */

static struct check_result judge_progress(uint32_t system) {
    return progress_check(
        &(struct progress_question){ended.cluster, &ended.history, (uint16_t)system, system, 0, 0, NULL, false});
}

START_TEST(one_workload_that_gets_nowhere) {
    ended_begin(NULL);
    ended_finish();
    for (int i = 0; i < PROGRESS_LEAST_ASKED; i++) {
        /* The last operation had no time to finish. */
        ended_add(1, OP_READ, OUTCOME_INFO, (2 * i + 2) * SIM_SECOND, SIM_NEVER);
        ended_add(5, OP_READ, OUTCOME_FAIL, (i + 1) * SIM_SECOND, 20 * SIM_SECOND);
    }
    expect(judge_progress(MAIL), VERDICT_INCONCLUSIVE, 4, "clients sent too few requests after the last fault");
    expect(judge_progress(SHOP), VERDICT_VIOLATED, 5,
           "no operation succeeded within 10.000 s after the start at 0.000 s, although clients sent 5\n"
           "shop/1: up\nshop/2: up\nshop/3: up");
    ck_assert(!is_listed("detection.time.p50")); /* no node judges another one */
    struct operation *last = ended_add(5, OP_READ, OUTCOME_OK, 10 * SIM_SECOND, 10 * SIM_SECOND + 1);
    ck_assert_int_eq(judge_progress(SHOP).verdict, VERDICT_VIOLATED);
    last->completed = 10 * SIM_SECOND;
    expect(judge_progress(SHOP), VERDICT_HOLDS, 6, "");
    ended_free();
}
END_TEST

/* ---- Data at the end ---- */

static void write_value(uint32_t client, uint64_t key, int64_t value, sim_time at) {
    struct operation *done = ended_add(client, OP_WRITE, OUTCOME_OK, at, at + SIM_SECOND);
    done->key = key;
    done->value = value;
}

static void hold(uint64_t key, const int64_t *values) {
    for (uint32_t n = 0; n < ENDED_SYSTEMS * ENDED_NODES; n++) {
        ended.values[n][key] = values[n];
    }
}

START_TEST(replicas_that_differ) {
    static const int64_t first[] = {4, 4, 4, 5, 5, 5}, second[] = {6, 6, 6, 7, 8, 7}, third[] = {1, 1, 1, 2, 2, 3};
    ended_begin(NULL);
    ended_finish();
    for (uint64_t key = 1; key <= 2; key++) {
        write_value(0, key, key == 1 ? 4 : 6, (sim_time)key * SIM_SECOND);
        write_value(4, key, key == 1 ? 5 : 8, (sim_time)key * SIM_SECOND);
        write_value(4, key, key == 1 ? 5 : 7, (sim_time)(key + 2) * SIM_SECOND);
    }
    hold(1, first);
    hold(2, second);
    ended_judge();
    expect(
        final_check_replicas(ended.cluster, ended.measures), VERDICT_VIOLATED, 4,
        "1 key has different values on live replicas at the end of the run; key 2: shop/1 has 7, shop/2 has 8, shop/3 "
        "has 7");
    struct check_result told = {.detail = "They differ."};
    final_tell_state(ended.cluster, ended.measures, MAIL, &told);
    ck_assert_str_eq(told.detail, "They differ.");
    final_tell_state(ended.cluster, ended.measures, SHOP, &told);
    ck_assert_str_eq(told.detail, "They differ; key 2: shop/1 has 7, shop/2 has 8, shop/3 has 7");
    write_value(4, 3, 2, 97 * SIM_SECOND);
    write_value(4, 3, 3, 98 * SIM_SECOND); /* its copies may still be in flight */
    hold(2, first);
    hold(3, third);
    ended_judge();
    ck_assert_int_eq(final_check_replicas(ended.cluster, ended.measures).verdict, VERDICT_HOLDS);
    ended_free();
}
END_TEST

START_TEST(writes_that_are_lost) {
    static const int64_t first[] = {4, 4, 4, 5, 5, 5}, second[] = {6, 6, 6, 7, 7, 7};
    ended_begin(NULL);
    ended_finish();
    write_value(0, 1, 4, SIM_SECOND);
    write_value(4, 1, 5, SIM_SECOND);
    write_value(0, 2, 6, 3 * SIM_SECOND);
    write_value(4, 2, 7, 3 * SIM_SECOND);
    write_value(4, 2, 8, 5 * SIM_SECOND);
    hold(1, first);
    hold(2, second);
    ended_judge();
    expect(final_check_writes(ended.cluster, &ended.history, ended.measures), VERDICT_VIOLATED, 5,
           "1 acknowledged write is missing at the end, and no later write can have replaced it.\n"
           "The first is the write of the value 8 to key 2, acknowledged at 6.000 s.\n"
           "At the end, the key's value is 7.");
    ended.history.operations[4].kind = OP_CAS;
    ended.history.operations[4].result = 1;
    ended_judge();
    ck_assert_ptr_nonnull(
        strstr(final_check_writes(ended.cluster, &ended.history, ended.measures).detail, "cas of the value 8 to"));
    ended_free();
}
END_TEST

static void read_value(uint32_t client, uint64_t key, int64_t value, sim_time at) {
    struct operation *done = ended_add(client, OP_READ, OUTCOME_OK, at, at + 1);
    done->key = key;
    done->result = value;
}

/* Nothing has failed, so reads count from the first minute on. The second value is acknowledged at 6 s. */
START_TEST(reads_that_stay_out_of_date) {
    ended_begin(NULL);
    ended_finish();
    for (uint32_t client = 0; client <= ENDED_CLIENTS; client += ENDED_CLIENTS) {
        write_value(client, 1, 4 + client, SIM_SECOND);
        write_value(client, 1, 5 + client, 5 * SIM_SECOND);
        read_value(client + 1, 1, 5 + client, 90 * SIM_SECOND);
    }
    read_value(5, 1, 8, 60 * SIM_SECOND - 1);
    read_value(5, 1, 8, 66 * SIM_SECOND - 1); /* outdated for less than a minute */
    ended_judge();
    expect(fresh_reads_check(ended.cluster, &ended.history, ended.measures, SHOP), VERDICT_HOLDS, 2, "");
    read_value(5, 1, 8, 66 * SIM_SECOND);
    read_value(6, 1, 8, 70 * SIM_SECOND);
    ended_judge();
    expect(fresh_reads_check(ended.cluster, &ended.history, ended.measures, MAIL), VERDICT_HOLDS, 1, "");
    struct check_result found = fresh_reads_check(ended.cluster, &ended.history, ended.measures, SHOP);
    ck_assert_int_eq(found.at, 70 * SIM_SECOND);
    expect(found, VERDICT_VIOLATED, 4,
           "2 reads returned a value that was replaced a minute or longer before; the worst: at 70.000 s, shop/c "
           "read 8 from key 1, 64.000 s after a newer write was acknowledged");
    ended_clear();
    ended_judge();
    expect(fresh_reads_check(ended.cluster, &ended.history, ended.measures, SHOP), VERDICT_INCONCLUSIVE, 0,
           "no read can be judged: it has to begin a minute after the last fault, or later");
    ended_free();
}
END_TEST

/* The limit is three lifetimes of 10 s, plus 2 s, after the last write. */
START_TEST(keys_that_outlive_their_lifetime) {
    static const int64_t empty[6], left[] = {4, 4, 4, 5, 5, 5};
    ended_begin(NULL);
    ended_limit(SHOP, 10 * SIM_SECOND);
    ended_finish();
    write_value(0, 1, 4, SIM_SECOND); /* mail never expires */
    write_value(4, 1, 5, 67 * SIM_SECOND);
    write_value(4, 2, 6, 67 * SIM_SECOND + 1); /* it may still be there */
    hold(1, left);
    hold(2, left);
    ended_judge();
    expect(final_check_expiry(ended.cluster, ended.measures), VERDICT_VIOLATED, 1,
           "1 key should have expired, but still has a value at the end; the first: key 1 has 5");
    hold(1, empty);
    ended_judge();
    expect(final_check_expiry(ended.cluster, ended.measures), VERDICT_HOLDS, 1, "");
    ended_free();
}
END_TEST

static void at_node(struct operation *done, node_id node) {
    done->served_by = node;
    done->attempts = 1;
}

static void use_node(uint32_t client, node_id node, enum operation_kind kind, int64_t value, int at) {
    struct operation *done = ended_add(client, kind, OUTCOME_OK, at * SIM_SECOND, at * SIM_SECOND + 1);
    done->key = 1;
    done->value = done->result = value;
    at_node(done, node);
}

START_TEST(values_that_return_after_a_newer_write) {
    ended_begin(NULL);
    ended_finish();
    use_node(4, SHOP_1, OP_WRITE, 7, 1);
    use_node(4, SHOP_2, OP_READ, 7, 2);
    use_node(4, SHOP_1, OP_WRITE, 8, 3);
    use_node(4, SHOP_2, OP_READ, 7, 4); /* this node does not know the newer value yet */
    /* The node returns this value for the first time, so the older write may have arrived later. */
    use_node(5, SHOP_1, OP_READ, 7, 5);
    ended_judge();
    expect(returning_values_check(ended.cluster, &ended.history, SHOP), VERDICT_HOLDS, 1, "");
    use_node(4, SHOP_1, OP_WRITE, 9, 6);
    use_node(5, SHOP_1, OP_READ, 7, 7);
    ended_judge();
    struct check_result found = returning_values_check(ended.cluster, &ended.history, SHOP);
    expect(
        found, VERDICT_VIOLATED, 2,
        "at 7.000 s, shop/b read 7 from key 1 at shop/1, although that node had returned it by 5.000000001 s and then "
        "acknowledged a newer write");
    expect(returning_values_check(ended.cluster, &ended.history, MAIL), VERDICT_HOLDS, 0, "");
    ended.history.operations[0].attempts = 2; /* it may have happened again */
    expect(returning_values_check(ended.cluster, &ended.history, SHOP), VERDICT_HOLDS, 0, "");
    ended_free();
}
END_TEST

START_TEST(nobody_is_left_to_ask) {
    ended_begin(NULL);
    for (node_id node = SHOP_1; node <= SHOP_3; node++) {
        cluster_crash(ended.cluster, node);
    }
    ended_finish();
    write_value(0, 1, 4, SIM_SECOND);
    hold(1, (const int64_t[]){4, 4, 4, 0, 0, 0});
    ended_judge();
    expect(final_check_writes(ended.cluster, &ended.history, ended.measures), VERDICT_HOLDS, 1, "");
    struct check_result told = {.detail = "One was stale."}, silent = told;
    final_tell_state(ended.cluster, ended.measures, MAIL, &told);
    ck_assert_str_eq(told.detail, "One was stale; at the end of the run, all replicas have the same values");
    write_value(4, 1, 5, 2 * SIM_SECOND);
    ended_judge();
    final_tell_state(ended.cluster, ended.measures, MAIL, &silent); /* no node reports the data of the shop */
    ck_assert_str_eq(silent.detail, "One was stale.");
    static const char nobody[] = "no leader or live replica could report the final values";
    expect(final_check_writes(ended.cluster, &ended.history, ended.measures), VERDICT_INCONCLUSIVE, 1, nobody);
    expect(final_check_replicas(ended.cluster, ended.measures), VERDICT_INCONCLUSIVE, 1, nobody);
    ended_free();
}
END_TEST

/* ---- Message outcomes ---- */

static void message(uint32_t client, enum operation_kind kind, uint64_t topic, int64_t value, int64_t expected,
                    int at) {
    struct operation *done = ended_add(client, kind, OUTCOME_OK, at * SIM_SECOND, at * SIM_SECOND + 1);
    done->key = topic;
    done->value = value;
    done->expected = expected;
}

/* The second consumer of the shop publishes messages in topic 2 for those in topic 1, and the third one receives
 * them. */
START_TEST(messages_with_two_outcomes_or_none) {
    for (uint32_t system = 0; system < ENDED_SYSTEMS; system++) {
        uint32_t sender = system * ENDED_CLIENTS, maker = sender + 1, reader = sender + 2;
        ended_begin(NULL);
        ended_finish();
        message(maker, OP_RECEIVE, 1, 0, 1, 1);
        message(reader, OP_RECEIVE, 2, 0, 3, 1);
        for (int i = 1; i <= 2; i++) {
            message(sender, OP_SEND, 1, i, 9, 2 * i);
            message(maker, OP_SEND, 2, 10 * i, i, 2 * i + 1);
            message(maker, OP_HANDLE, 1, i, 1, 2 * i + 1);
        }
        message(reader, OP_HANDLE, 2, 10, 3, 7);
        message(reader, OP_HANDLE, 2, 20, 3, 8);
        ended_judge();
        expect(message_transactions_check_outcomes(ended.cluster, &ended.history, ended.measures, system),
               VERDICT_HOLDS, 2, "");
        message(sender, OP_SEND, 1, 3, 9, 10);
        ended_judge();
        expect(message_transactions_check_outcomes(ended.cluster, &ended.history, ended.measures, system),
               VERDICT_VIOLATED, 2, "message 3 was acknowledged, but has no result, and no node has it now");
        message(maker, OP_SEND, 2, 21, 1, 11);
        message(reader, OP_HANDLE, 2, 21, 3, 12);
        ended_judge();
        expect(message_transactions_check_outcomes(ended.cluster, &ended.history, ended.measures, system),
               VERDICT_VIOLATED, 3,
               system == MAIL
                   ? "message 1 had two results, and group 3 received both: 10, which mail/b sent at 3.000 s, and 21, "
                     "which mail/b sent at 11.000 s"
                   : "message 1 had two results, and group 3 received both: 10, which shop/b sent at 3.000 s, and 21, "
                     "which shop/b sent at 11.000 s");
        expect(message_transactions_check_outcomes(ended.cluster, &ended.history, ended.measures, 1 - system),
               VERDICT_HOLDS, 0, "");
        ended_free();
    }
}
END_TEST

/* The group has received a message at 2 s, and waits for the next one from 3 s to 20 s. */
START_TEST(messages_that_a_waiting_group_misses) {
    ended_begin(NULL);
    ended_finish();
    message(5, OP_RECEIVE, 1, 0, 1, 1);
    message(4, OP_SEND, 1, 1, 9, 1);
    message(5, OP_HANDLE, 1, 1, 1, 2);
    message(5, OP_RECEIVE, 1, 0, 1, 3);
    ended.history.operations[3].completed = 20 * SIM_SECOND;
    ended.history.operations[3].attempts = 1;
    message(4, OP_SEND, 1, 2, 9, 10);
    message(4, OP_SEND, 1, 3, 9, 19); /* the reply may have been in flight */
    message(4, OP_SEND, 1, 4, 9, 30); /* no consumer waits */
    for (node_id node = SHOP_1; node <= SHOP_3; node++) {
        ended.messages[node][1][1] = 1 << 2;
    }
    ended_judge();
    expect(missed_messages_check(ended.cluster, &ended.history, ended.measures, SHOP), VERDICT_HOLDS, 2, "");
    memset(ended.messages, 0, sizeof ended.messages);
    ended_judge();
    expect(missed_messages_check(ended.cluster, &ended.history, ended.measures, SHOP), VERDICT_VIOLATED, 2,
           "group 1 waited for messages of topic 1 when shop/a sent message 2 at 10.000 s, but never received it, and "
           "no node has it now");
    expect(missed_messages_check(ended.cluster, &ended.history, ended.measures, MAIL), VERDICT_HOLDS, 0, "");
    ended_free();
}
END_TEST

/* ---- Values that return, in random histories ---- */

/* Operations overlap, and many begin or end at the same time. Some values are written twice, or never. */
static void make_reads_and_writes(uint64_t round) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 40), round);
    int64_t written = 0;
    ended_clear();
    for (sim_time step = 0; step < 40; step++) {
        uint32_t system = draw_below(&draw, 5) == 0;
        bool is_write = draw_below(&draw, 3) == 0;
        sim_time invoked = step / 2 * SIM_SECOND;
        struct operation *it =
            ended_add(system * ENDED_CLIENTS + (uint32_t)draw_below(&draw, ENDED_CLIENTS),
                      is_write ? OP_WRITE : OP_READ, draw_below(&draw, 12) == 0 ? OUTCOME_INFO : OUTCOME_OK, invoked,
                      invoked + draw_between(&draw, 0, is_write ? 5 : 2) * SIM_SECOND);
        it->key = 1 + (draw_below(&draw, 4) == 0);
        it->served_by = draw_below(&draw, 20) == 0 ? NODE_NONE : system * ENDED_NODES + (draw_below(&draw, 4) == 0);
        it->attempts = 1 + (draw_below(&draw, 10) == 0);
        written += is_write && draw_below(&draw, 8) > 0;
        *(is_write ? &it->value : &it->result) = is_write ? written : draw_between(&draw, written / 3, written);
    }
    ended_judge();
}

static bool has_succeeded(const struct operation *it, enum operation_kind kind, const struct operation *like) {
    return it->kind == kind && it->outcome == OUTCOME_OK && it->served_by != NODE_NONE &&
           it->workload == like->workload && it->key == like->key && (kind == OP_READ ? it->result : it->value) != 0;
}

/* Returns when the read's node first returned this value, or SIM_NEVER if the read is not judged. Sets `*replaced` to
 * the latest invocation of a write that the node had acknowledged before the read. */
static sim_time first_return(const struct operation *read, sim_time *replaced) {
    const struct operation *all = ended.history.operations;
    sim_time first = SIM_NEVER;
    uint32_t requests = 0;
    *replaced = -1;
    for (const struct operation *it = all; it < all + ended.history.count; it++) {
        bool is_write = has_succeeded(it, OP_WRITE, read), is_there = it->served_by == read->served_by;
        requests += is_write && it->value == read->result ? it->attempts : 0;
        if (is_write && is_there && it->completed <= read->invoked && it->invoked > *replaced) {
            *replaced = it->invoked;
        }
        if (has_succeeded(it, OP_READ, read) && is_there && it->result == read->result && it->completed < first) {
            first = it->completed;
        }
    }
    return requests == 1 && *replaced >= 0 ? first : SIM_NEVER;
}

/* The message names the read that completed first. Ties go to the lowest key, value and node. */
static int64_t rank_of(const struct operation *read) {
    return read->completed + (int64_t)read->key * 10000 + read->result * 100 + read->served_by;
}

static void want_no_return(uint32_t system, int variant) {
    const struct operation *all = ended.history.operations, *wrong = NULL;
    sim_time replaced;
    (void)variant;
    for (const struct operation *it = all; it < all + ended.history.count; it++) {
        bool is_read = it->workload == system && has_succeeded(it, OP_READ, it);
        sim_time first = is_read ? first_return(it, &replaced) : SIM_NEVER;
        wanted.looked_at += first != SIM_NEVER;
        if (first != SIM_NEVER && first <= replaced && (wrong == NULL || rank_of(it) < rank_of(wrong))) {
            wrong = it;
        }
    }
    if (wrong != NULL) {
        wanted_accuse(wrong->completed,
                      "at %s, %s read %d from key %d at %s, although that node had returned it by %s and then "
                      "acknowledged a newer write",
                      ended_time(wrong->invoked), ended_client(wrong), (int)wrong->result, (int)wrong->key,
                      cluster_name(ended.cluster, wrong->served_by), ended_time(first_return(wrong, &replaced)));
    }
}

static struct check_result check_no_return(uint32_t system, int variant) {
    (void)variant;
    return returning_values_check(ended.cluster, &ended.history, (uint16_t)system);
}

START_TEST(returning_values_as_by_comparing_all_pairs) {
    static const struct wanted_case rule = {"returning values", want_no_return, check_no_return, 0, false, false};
    ended_begin(NULL);
    ended_finish();
    wanted_compare(&rule, 1, make_reads_and_writes);
    ended_free();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("two systems");
    TCase *tests = tcase_create("ends");
#ifndef CORE_ALONE
    tcase_add_test(tests, live_nodes_that_are_considered_failed);
    tcase_add_test(tests, nodes_that_are_gone_and_not_missed);
    tcase_add_test(tests, suspicions_just_after_a_fault);
#endif
    tcase_add_test(tests, one_workload_that_gets_nowhere);
    tcase_add_test(tests, replicas_that_differ);
    tcase_add_test(tests, writes_that_are_lost);
    tcase_add_test(tests, reads_that_stay_out_of_date);
    tcase_add_test(tests, keys_that_outlive_their_lifetime);
    tcase_add_test(tests, values_that_return_after_a_newer_write);
    tcase_add_test(tests, messages_that_a_waiting_group_misses);
    tcase_add_test(tests, nobody_is_left_to_ask);
    tcase_add_test(tests, messages_with_two_outcomes_or_none);
    tcase_add_test(tests, returning_values_as_by_comparing_all_pairs);
    suite_add_tcase(suite, tests);
    return suite;
}
