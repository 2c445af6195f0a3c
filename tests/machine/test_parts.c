/* Lent parts and lists can be looked up by number for as long as they are needed. */
#include "sim/machine/internal.h"
#include "tests/machine/lab.h"

#include "tests/support/check_main.h"

static struct lab lab;

static void set_up(void) {
    lab_prepare(&lab, 1, 1);
    lab_start(&lab, 1);
}

static void tear_down(void) {
    lab_free(&lab);
}

static int64_t lend(uint32_t count, int64_t first) {
    struct operation_part parts[PARTS_MOST] = {0};
    for (uint32_t i = 0; i < count; i++) {
        parts[i] = (struct operation_part){.kind = OP_POST, .key = i, .value = first + i};
    }
    return node_parts_lend(lab.nodes[0], parts, count);
}

static bool is_there(int64_t number, uint32_t count, int64_t first) {
    uint32_t found;
    const struct operation_part *parts = node_parts(lab.nodes[0], number, &found);
    for (uint32_t i = 0; i < found; i++) {
        ck_assert_int_eq(parts[i].value, first + i);
    }
    return found == count;
}

/* Lends enough parts for the ring to grow, wrap around and free its oldest entries. */
START_TEST(what_is_lent_is_there_for_its_time_and_then_gone) {
    enum { ROUNDS = 40, EACH = 100 };
    int64_t numbers[ROUNDS][EACH];
    for (int round = 0; round < ROUNDS; round++) {
        lab_run(&lab, round * SIM_SECOND);
        for (int i = 0; i < EACH; i++) {
            numbers[round][i] = lend(1 + (uint32_t)(i * 7 % PARTS_MOST), round * 1000 + i);
        }
        for (int earlier = 0; earlier <= round; earlier++) {
            for (int i = 0; i < EACH; i++) {
                uint32_t count = 1 + (uint32_t)(i * 7 % PARTS_MOST);
                bool lives = round - earlier <= PARTS_LIFETIME / SIM_SECOND;
                ck_assert(is_there(numbers[earlier][i], lives ? count : 0, earlier * 1000 + i));
            }
        }
    }
}
END_TEST

START_TEST(nothing_and_too_much_are_not_lent) {
    ck_assert_int_eq(node_parts_lend(lab.nodes[0], NULL, 0), 0);
    ck_assert_int_eq(node_parts_lend(lab.nodes[0], NULL, PARTS_MOST + 1), 0);
    ck_assert(is_there(0, 0, 0));
    ck_assert(is_there(INT64_MAX, 0, 0));
}
END_TEST

START_TEST(replaced_parts_are_gone_and_their_memory_is_used_again) {
    struct operation_part parts[PARTS_MOST] = {0};
    int64_t other = node_parts_replace(lab.nodes[0], 0, parts, 1), number = 0;
    size_t used = 0;
    for (uint32_t round = 0; round < 10 * PARTS_MOST; round++) {
        uint32_t count = 1 + round % PARTS_MOST;
        for (uint32_t i = 0; i < count; i++) {
            parts[i].value = round + i;
        }
        int64_t before = number;
        number = node_parts_replace(lab.nodes[0], before, parts, count);
        ck_assert(is_there(number, count, round) && is_there(before, 0, 0) && is_there(other, 1, 0));
        used = round == PARTS_MOST ? lab.cluster->arena->used : used;
    }
    ck_assert_uint_eq(lab.cluster->arena->used, used);
}
END_TEST

START_TEST(a_list_is_read_from_its_end) {
    struct node_table store = {0};
    int64_t elements[8];
    for (int64_t i = 1; i <= 5; i++) {
        stored_apply(lab.nodes[0], &store, &(struct request){.kind = OP_APPEND, .key = 3, .value = 10 * i});
    }
    int64_t list = stored_get(&store, 3).value;
    ck_assert_uint_eq(node_list(lab.nodes[0], list, elements, 3), 3);
    ck_assert(elements[0] == 50 && elements[1] == 40 && elements[2] == 30);
    ck_assert_uint_eq(node_list(lab.nodes[0], list, elements, 8), 5);
    ck_assert_int_eq(elements[4], 10);
    ck_assert_uint_eq(node_list(lab.nodes[0], 0, elements, 8), 0);
}
END_TEST

/* Keys 3 and 7 hold a value, key 5 no longer does. */
START_TEST(a_transaction_finds_the_last_key_of_a_range_with_its_value) {
    static const struct operation_part parts[] = {{.kind = OP_WRITE, .key = 7, .value = 70},
                                                  {.kind = OP_LOWER, .key = 9, .expected = 2},
                                                  {.kind = OP_LOWER, .key = 7, .expected = 2},
                                                  {.kind = OP_LOWER, .key = 7, .expected = 3}};
    static const int64_t found[][2] = {{7, 70}, {3, 30}, {0, 0}};
    struct node_table store = {0};
    stored_apply(lab.nodes[0], &store, &(struct request){.kind = OP_WRITE, .key = 3, .value = 30});
    stored_apply(lab.nodes[0], &store, &(struct request){.kind = OP_WRITE, .key = 5, .value = 50});
    stored_apply(lab.nodes[0], &store, &(struct request){.kind = OP_WRITE, .key = 5, .value = 0});
    struct request request = {.kind = OP_TRANSACTION, .value = node_parts_add(lab.nodes[0], parts, 4)};
    uint32_t count;
    const struct operation_part *done = node_parts(lab.nodes[0], stored_apply(lab.nodes[0], &store, &request), &count);
    ck_assert_uint_eq(count, 4);
    for (int i = 0; i < 3; i++) {
        ck_assert_int_eq(done[i + 1].value, found[i][0]);
        ck_assert_int_eq(done[i + 1].expected, found[i][1]);
    }
}
END_TEST

static struct reply last_reply;

static void keep_reply(void *context, node_id client, const struct reply *reply) {
    (void)context, (void)client;
    last_reply = *reply;
}

START_TEST(a_watching_client_gets_the_value_and_the_token) {
    struct node_table store = {0};
    struct stored_watches watches = {0};
    cluster_on_reply(lab.cluster, keep_reply, NULL);
    struct request watch = {.from = 1, .call = 5, .kind = OP_READ, .key = 3, .version = stored_get(&store, 3).version};
    stored_watch(lab.nodes[0], &watches, &watch);
    stored_notify(lab.nodes[0], &watches, &store, 3, 8); /* nothing has changed */
    ck_assert_uint_eq(watches.count, 1);
    stored_apply(lab.nodes[0], &store, &(struct request){.kind = OP_WRITE, .key = 3, .value = 30});
    stored_notify(lab.nodes[0], &watches, &store, 4, 9);
    stored_notify(lab.nodes[0], &watches, &store, 3, 9);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(watches.count, 0);
    ck_assert(last_reply.call == 5 && last_reply.value == 30 && last_reply.token == 9);
}
END_TEST

/* The only node of the cluster is down, so the hash covers only the parts that these two numbers refer to. */
static uint64_t digest_of_parts(int64_t first, int64_t second) {
    struct operation_part parts[] = {{.kind = OP_WRITE, .key = 1, .value = first},
                                     {.kind = OP_WRITE, .key = 2, .value = second}};
    uint64_t hash;
    lab_prepare(&lab, 1, 1);
    lab_start(&lab, 1);
    node_parts_add(lab.nodes[0], parts, 2);
    cluster_crash(lab.cluster, 0);
    ck_assert(cluster_digest_parts(lab.cluster, &hash));
    lab_free(&lab);
    return hash;
}

START_TEST(a_digest_sees_every_part) {
    lab_free(&lab);
    ck_assert_uint_eq(digest_of_parts(10, 20), digest_of_parts(10, 20));
    ck_assert_uint_ne(digest_of_parts(10, 20), digest_of_parts(10, 21));
    ck_assert_uint_ne(digest_of_parts(10, 20), digest_of_parts(11, 20));
    lab_prepare(&lab, 1, 1);
    lab_start(&lab, 1);
}
END_TEST

/* A search of all event orders may skip only messages that have no effect, and never a reply to a client. */
START_TEST(what_a_client_gets_is_not_ignored) {
    const struct event to_client = {.kind = EVENT_DELIVER, .node = cluster_node_count(lab.cluster)};
    const struct event timer = {.kind = EVENT_TIMER, .node = 0};
    ck_assert(!cluster_ignores(lab.cluster, &to_client));
    ck_assert(!cluster_ignores(lab.cluster, &timer));
}
END_TEST

START_TEST(parts_stay_readable_while_others_are_added) {
    int64_t (*const add)(struct node *, const struct operation_part *, uint32_t) =
        _i == 0 ? node_parts_add : node_parts_lend;
    static int64_t numbers[200000];
    numbers[0] = add(lab.nodes[0], &(struct operation_part){.kind = OP_WRITE}, 1);
    uint32_t changed = 0, count;
    for (uint32_t i = 1; i < sizeof numbers / sizeof numbers[0]; i++) {
        const struct operation_part *held = node_parts(lab.nodes[0], numbers[i / 2], &count);
        numbers[i] = add(lab.nodes[0], &(struct operation_part){.kind = OP_WRITE, .value = i}, 1);
        changed += held->value != i / 2;
        arena_alloc(lab.cluster->arena, 8); /* so that no array can grow in place */
    }
    ck_assert_uint_eq(changed, 0);
}
END_TEST

static Suite *make_suite(void) {
    TCase *tests = tcase_create("parts");
    tcase_add_checked_fixture(tests, set_up, tear_down);
    tcase_add_test(tests, what_is_lent_is_there_for_its_time_and_then_gone);
    tcase_add_loop_test(tests, parts_stay_readable_while_others_are_added, 0, 2);
    tcase_add_test(tests, nothing_and_too_much_are_not_lent);
    tcase_add_test(tests, replaced_parts_are_gone_and_their_memory_is_used_again);
    tcase_add_test(tests, a_list_is_read_from_its_end);
    tcase_add_test(tests, a_transaction_finds_the_last_key_of_a_range_with_its_value);
    tcase_add_test(tests, a_watching_client_gets_the_value_and_the_token);
    tcase_add_test(tests, a_digest_sees_every_part);
    tcase_add_test(tests, what_a_client_gets_is_not_ignored);
    Suite *suite = suite_create("parts of operations");
    suite_add_tcase(suite, tests);
    return suite;
}
