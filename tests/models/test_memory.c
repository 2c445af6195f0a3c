/* An in-memory store without copies: the placement of keys, transactions, versions, expiry, a size limit, and the
 * disk. */
#include "tests/models/memory_lab.h"
#include "tests/support/check_main.h"

static struct memory_lab lab;

static void set_up(void) {
    memory_prepare(&lab);
}

static void tear_down(void) {
    memory_end(&lab);
}

/* ---- Places ---- */

START_TEST(key_lies_on_one_node_and_others_name_it) {
    memory_begin(&lab);
    uint64_t key = memory_key(2, 0);
    struct reply reply = memory_ask(&lab, 0, (struct request){.kind = OP_WRITE, .key = key, .value = 7}, 2 * MS);
    ck_assert_int_eq(reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply.hint, 2);
    memory_put(&lab, 2, OP_WRITE, key, 7);
    ck_assert_int_eq(memory_get(&lab, 2, key), 7);
    int64_t value;
    ck_assert(!cluster_peek(lab.test->cluster, 0, key, &value));
    ck_assert(cluster_peek(lab.test->cluster, 2, key, &value));
    ck_assert_int_eq(value, 7);
}
END_TEST

static struct reply transact(node_id to, const struct operation_part *parts, uint32_t count) {
    int64_t number = cluster_parts_add(lab.test->cluster, parts, count);
    return memory_ask(&lab, to, (struct request){.kind = OP_TRANSACTION, .value = number}, 2 * MS);
}

START_TEST(transaction_has_all_its_keys_on_one_node) {
    memory_begin(&lab);
    uint64_t here = memory_key(1, 0), also = memory_key(1, 1), elsewhere = memory_key(2, 0);
    struct operation_part parts[] = {{.kind = OP_APPEND, .key = here, .value = 5},
                                     {.kind = OP_APPEND, .key = also, .value = 5},
                                     {.kind = OP_READ, .key = here}};
    struct reply reply = transact(1, parts, 3);
    uint32_t count;
    const struct operation_part *done = cluster_parts(lab.test->cluster, reply.value, &count);
    ck_assert_uint_eq(count, 3);
    ck_assert_int_eq(done[2].value, operation_append(0, 5));
    ck_assert_int_eq(memory_get(&lab, 1, also), operation_append(0, 5));
    ck_assert_int_eq(transact(0, parts, 3).status, REPLY_REDIRECT);
    parts[1].key = elsewhere;
    ck_assert_int_eq(transact(1, parts, 3).status, REPLY_FAIL);
    ck_assert_int_eq(memory_get(&lab, 1, here), operation_append(0, 5));
}
END_TEST

/* ---- Versions and lifetimes ---- */

START_TEST(watch_tells_when_a_key_expires) {
    memory_begin(&lab);
    uint64_t key = memory_key(0, 0);
    struct request write = {.kind = OP_WRITE, .key = key, .value = 7, .lifetime = 50 * MS};
    struct reply reply = memory_ask(&lab, 0, write, 2 * MS);
    struct request watch = {.kind = OP_READ, .key = key, .version = reply.version};
    reply = memory_ask(&lab, 0, watch, 50 * MS); /* the watch began 1 ms ago, and the notification takes 1 ms */
    ck_assert_int_eq(reply.value, 0);
    ck_assert_int_eq(cluster_number(lab.test, 0, "keys"), 0);
    ck_assert_int_eq(cluster_number(lab.test, 0, "expired keys"), 1);
}
END_TEST

START_TEST(no_version_comes_twice_and_no_old_lifetime_ends_a_later_value) {
    memory_begin(&lab);
    uint64_t key = memory_key(0, 0);
    struct request write = {.kind = OP_WRITE, .key = key, .value = 7, .lifetime = 50 * MS};
    uint32_t first = memory_ask(&lab, 0, write, 2 * MS).version;
    memory_put(&lab, 0, OP_WRITE, key, 0);
    ck_assert_int_eq(cluster_number(lab.test, 0, "keys"), 0);
    write.lifetime = 0;
    uint32_t second = memory_ask(&lab, 0, write, 2 * MS).version;
    ck_assert_uint_gt(second, first);
    struct request late = {.kind = OP_CAS, .key = key, .value = 8, .version = first};
    ck_assert_int_eq(memory_ask(&lab, 0, late, 2 * MS).value, 0);
    cluster_run_until(lab.test, SIM_SECOND);
    ck_assert_int_eq(memory_get(&lab, 0, key), 7);
}
END_TEST

/* ---- Retries ---- */

static int64_t count_twice(void) {
    struct request increment = {
        .kind = OP_INCREMENT, .session = 5, .sequence = 1, .key = memory_key(0, 0), .value = 10};
    memory_ask(&lab, 0, increment, 2 * MS);
    return memory_ask(&lab, 0, increment, 2 * MS).value;
}

START_TEST(retry_counts_twice) {
    memory_begin(&lab);
    ck_assert_int_eq(count_twice(), 20);
}
END_TEST

START_TEST(retry_counts_once_where_results_are_kept) {
    lab.params.remember = true;
    memory_begin(&lab);
    ck_assert_int_eq(count_twice(), 10);
}
END_TEST

/* ---- Bounded memory ---- */

START_TEST(full_store_refuses_more_keys_and_changes_those_it_has) {
    lab.params.most_keys = 2;
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 0), 7);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 1), 7);
    struct request third = {.kind = OP_WRITE, .key = memory_key(0, 2), .value = 7};
    ck_assert_int_eq(memory_ask(&lab, 0, third, 2 * MS).status, REPLY_FAIL);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 1), 8);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 0), 0);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 2), 7);
}
END_TEST

/* There are 200 keys, and 100 fit into memory. Ten of them are read constantly. A sample of five keys nearly always
 * contains an unused one. */
START_TEST(keys_in_use_stay_and_others_are_evicted) {
    lab.params.most_keys = 100;
    lab.params.evict = MEMORY_EVICT_LRU;
    memory_begin(&lab);
    for (uint64_t i = 0; i < 200; i++) {
        memory_put(&lab, 0, OP_WRITE, memory_key(0, i), 7);
        for (uint64_t used = 0; used < 10 && used <= i; used++) {
            ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, used)), 7);
        }
    }
    ck_assert_int_eq(cluster_number(lab.test, 0, "keys"), 100);
    ck_assert_int_eq(cluster_number(lab.test, 0, "evicted keys"), 100);
}
END_TEST

/* ---- The disk ---- */

static void restart(void) {
    cluster_crash(lab.test->cluster, 0);
    cluster_restart(lab.test->cluster, 0);
    cluster_run_until(lab.test, cluster_now(lab.test) + 10 * MS);
}

START_TEST(node_that_restarts_is_empty) {
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 0), 7);
    restart();
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 0)), 0);
}
END_TEST

START_TEST(answers_wait_for_the_disk) {
    lab.params.persist = MEMORY_ALWAYS;
    lab.options.sync_ns = 5 * MS;
    memory_begin(&lab);
    uint64_t key = memory_key(0, 0);
    memory_ask(&lab, 0, (struct request){.kind = OP_WRITE, .key = key, .value = 7}, 7 * MS);
    restart();
    ck_assert_int_eq(memory_get(&lab, 0, key), 7);
}
END_TEST

START_TEST(last_second_is_lost) {
    lab.params.persist = MEMORY_EVERY_SECOND;
    lab.options.sync_ns = 5 * MS;
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 0), 7);
    cluster_run_until(lab.test, 1200 * MS);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 1), 7);
    restart();
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 0)), 7);
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 1)), 0);
}
END_TEST

START_TEST(file_is_rewritten_when_it_is_much_longer_than_its_values) {
    lab.params.persist = MEMORY_ALWAYS;
    memory_begin(&lab);
    for (int64_t i = 1; i <= 10005; i++) {
        ck_assert_int_eq(memory_put(&lab, 0, OP_INCREMENT, memory_key(0, 0), 1), i);
    }
    ck_assert_int_eq(cluster_number(lab.test, 0, "changes in the log"), 5);
    restart();
    ck_assert_int_eq(cluster_number(lab.test, 0, "changes in the log"), 5);
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 0)), 10005);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("memory");
    TCase *cases = tcase_create("memory");
    tcase_add_checked_fixture(cases, set_up, tear_down);
    tcase_add_test(cases, key_lies_on_one_node_and_others_name_it);
    tcase_add_test(cases, transaction_has_all_its_keys_on_one_node);
    tcase_add_test(cases, watch_tells_when_a_key_expires);
    tcase_add_test(cases, no_version_comes_twice_and_no_old_lifetime_ends_a_later_value);
    tcase_add_test(cases, retry_counts_twice);
    tcase_add_test(cases, retry_counts_once_where_results_are_kept);
    tcase_add_test(cases, full_store_refuses_more_keys_and_changes_those_it_has);
    tcase_add_test(cases, keys_in_use_stay_and_others_are_evicted);
    tcase_add_test(cases, node_that_restarts_is_empty);
    tcase_add_test(cases, answers_wait_for_the_disk);
    tcase_add_test(cases, last_second_is_lost);
    tcase_add_test(cases, file_is_rewritten_when_it_is_much_longer_than_its_values);
    suite_add_tcase(suite, cases);
    return suite;
}
