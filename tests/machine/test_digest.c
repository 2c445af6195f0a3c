/* Hashes of clusters and messages, by which `explore` recognises a state. Two hashes are equal if both states continue
 * in the same way, regardless of when and how they were reached. Otherwise they differ. */
#include "tests/machine/lab.h"

#include <string.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static struct lab lab;

/* The state is a counter. The hash includes the first eight bytes of pings and pongs. */
static bool digest(const struct node *node, const void *state, const struct message *message, uint64_t *hash) {
    (void)node;
    memcpy(hash, message != NULL ? message->body : state, sizeof *hash);
    return true;
}

static bool ignores(const struct node *node, const void *state, const struct message *message) {
    (void)node, (void)state;
    return message->type == TOY_PONG;
}

static void tell(enum toy_task task, uint64_t argument, node_id to) {
    lab_tell(&lab, 0, task, argument, to);
    lab_run(&lab, world_now(lab.world));
}

static void wait(sim_time time) {
    lab_run(&lab, world_now(lab.world) + time);
}

/* Uses the log, and leaves it empty again. */
static void use_log(void) {
    for (uint64_t i = 0; i < 3; i++) {
        tell(TASK_APPEND, 100 + i, 0);
    }
    wait(20 * MS);
    tell(TASK_TRIM, node_log_end(lab.nodes[0]), 0);
    wait(20 * MS);
}

static void nothing(void) {}
static void only_time(void) {
    wait(30 * MS);
}
static void count_five(void) {
    tell(TASK_COUNT_UP, 5, 0);
}
static void count_two_and_three(void) {
    tell(TASK_COUNT_UP, 2, 0);
    wait(MS);
    tell(TASK_COUNT_UP, 3, 0);
}
static void append_seven(void) {
    tell(TASK_APPEND, 7, 0);
}
static void append_seven_and_eight(void) {
    tell(TASK_APPEND, 7, 0);
    tell(TASK_APPEND, 8, 0);
}
static void append_both_to_a_used_log(void) {
    use_log();
    append_seven_and_eight();
}
static void append_eight_and_seven(void) {
    tell(TASK_APPEND, 8, 0);
    tell(TASK_APPEND, 7, 0);
}
static void append_and_wait(void) {
    tell(TASK_APPEND, 7, 0);
    wait(20 * MS);
}
static void append_to_a_used_log_and_wait(void) {
    use_log();
    append_and_wait();
}
static void append_another_and_wait(void) {
    tell(TASK_APPEND, 8, 0);
    wait(20 * MS);
}
static void append_three(void) {
    append_seven_and_eight();
    tell(TASK_APPEND, 9, 0);
    wait(20 * MS);
}
static void truncate_one(void) {
    append_three();
    tell(TASK_TRUNCATE, node_log_end(lab.nodes[0]) - 1, 0);
}
static void truncate_one_of_a_used_log(void) {
    use_log();
    truncate_one();
}
static void truncate_two(void) {
    append_three();
    tell(TASK_TRUNCATE, node_log_end(lab.nodes[0]) - 2, 0);
}
static void trim_one(void) {
    append_three();
    tell(TASK_TRIM, node_log_first(lab.nodes[0]) + 1, 0);
}
static void put_seven(void) {
    tell(TASK_PUT, 7, 0);
}
static void put_eight(void) {
    tell(TASK_PUT, 8, 0);
}
static void put_seven_and_wait(void) {
    tell(TASK_PUT, 7, 0);
    wait(20 * MS);
}
static void put_eight_then_seven_and_wait(void) {
    tell(TASK_PUT, 8, 0);
    wait(20 * MS);
    put_seven_and_wait();
}
static void put_eight_and_wait(void) {
    tell(TASK_PUT, 8, 0);
    wait(20 * MS);
}
static void send_after_append(void) {
    tell(TASK_APPEND_SEND, 7, 1);
}
static void send_after_append_to_a_used_log(void) {
    use_log();
    tell(TASK_APPEND_SEND, 7, 1);
}
static void send_after_append_to_itself(void) {
    tell(TASK_APPEND_SEND, 7, 0);
}
static void arm_the_first(void) {
    node_arm(lab.nodes[0], TOY_A, 10 * MS);
}
static void arm_the_first_for_later(void) {
    node_arm(lab.nodes[0], TOY_A, 20 * MS);
}
static void arm_the_second(void) {
    node_arm(lab.nodes[0], TOY_B, 10 * MS);
}
static void arm_both(void) {
    arm_the_first();
    arm_the_second();
}
static void arm_and_cancel(void) {
    arm_the_first();
    node_cancel(lab.nodes[0], TOY_A);
}
static void crash(void) {
    cluster_crash(lab.cluster, 0);
}
static void count_and_crash(void) {
    count_five();
    cluster_crash(lab.cluster, 0);
}
static void crash_the_other(void) {
    cluster_crash(lab.cluster, 1);
}
static void crash_and_restart(void) {
    cluster_crash(lab.cluster, 0);
    wait(MS);
    cluster_restart(lab.cluster, 0);
    wait(MS);
}

/* Entries with the same number continue in the same way. */
static const struct {
    void (*happens)(void);
    int state;
} ways[] = {
    {nothing, 0},
    {only_time, 0},
    {arm_and_cancel, 0},
    {crash_and_restart, 0},
    {count_five, 1},
    {count_two_and_three, 1},
    {append_seven, 2},
    {append_seven_and_eight, 3},
    {append_both_to_a_used_log, 3},
    {append_eight_and_seven, 4},
    {append_and_wait, 5},
    {append_to_a_used_log_and_wait, 5},
    {append_another_and_wait, 6},
    {put_seven, 7},
    {put_eight, 8},
    {put_seven_and_wait, 9},
    {put_eight_then_seven_and_wait, 9},
    {put_eight_and_wait, 10},
    {send_after_append, 11},
    {send_after_append_to_a_used_log, 11},
    {send_after_append_to_itself, 12},
    {arm_the_first, 13},
    {arm_the_first_for_later, 13},
    {arm_the_second, 14},
    {arm_both, 15},
    {crash, 16},
    {count_and_crash, 16},
    {crash_the_other, 17},
    {append_three, 18},
    {truncate_one, 19},
    {truncate_one_of_a_used_log, 19},
    {truncate_two, 20},
    {trim_one, 21},
};

enum { WAYS = sizeof ways / sizeof ways[0] };

static struct model digested;

static void set_up(void) {
    digested = toy_model;
    digested.digest = digest;
    digested.ignores = ignores;
    lab_prepare(&lab, 2, 1);
    lab.systems[0].model = &digested;
    lab.systems[0].disk_sync = dist_constant(5 * MS);
    lab_start(&lab, 1);
}

static uint64_t digest_all(bool has_crashes) {
    uint64_t sum, node;
    ck_assert(cluster_digest_parts(lab.cluster, &sum));
    for (node_id id = 0; id < cluster_node_count(lab.cluster); id++) {
        ck_assert(cluster_digest_node(lab.cluster, id, has_crashes, &node));
        sum += node;
    }
    return sum;
}

START_TEST(states_that_go_on_alike_have_one_hash) {
    uint64_t hashes[WAYS];
    for (int i = 0; i < WAYS; i++) {
        set_up();
        ways[i].happens();
        hashes[i] = digest_all(true);
        lab_free(&lab);
        for (int k = 0; k < i; k++) {
            ck_assert_msg((hashes[i] == hashes[k]) == (ways[i].state == ways[k].state), "ways %d and %d", k, i);
        }
    }
}
END_TEST

/* Durable data only matters for a node that may crash. */
START_TEST(without_crashes_a_disk_that_is_done_does_not_count) {
    uint64_t before, after, pending, again;
    set_up();
    before = digest_all(false);
    tell(TASK_APPEND, 7, 0);
    pending = digest_all(false);
    wait(20 * MS);
    after = digest_all(false);
    tell(TASK_APPEND, 7, 0);
    again = digest_all(false);
    lab_free(&lab);
    ck_assert_uint_eq(before, after);
    ck_assert_uint_ne(before, pending);
    ck_assert_uint_eq(pending, again); /* nor does it count while another write is pending */
}
END_TEST

/* ---- Messages ---- */

struct found {
    uint64_t hash;
    uint32_t count, ignored;
};

static void look(void *context, sim_time at, uint64_t order, const struct event *event) {
    struct found *found = context;
    node_id from;
    (void)at, (void)order;
    if (cluster_event_is_delivery(event, &from)) {
        ck_assert(cluster_digest_event(lab.cluster, event, &found->hash));
        found->ignored += cluster_ignores(lab.cluster, event);
        found->count++;
    }
}

static struct found only_message(void) {
    struct found found = {0};
    world_each_pending(lab.world, look, &found);
    ck_assert_uint_eq(found.count, 1);
    return found;
}

static void send(node_id from, uint32_t type, uint64_t number) {
    struct outgoing message = {.type = type, .encoded_bytes = 8, .body = &(uint64_t[2]){number, 0}, .body_bytes = 16};
    node_send(lab.nodes[from], 1 - from, message);
}

static void ask(struct request request) {
    cluster_request(lab.cluster, 2, 0, &request);
}

/* The first two are the same message at different times. All others are different messages. */
static void send_one(int number) {
    static const struct request base = {
        .kind = OP_WRITE, .session = 1, .sequence = 2, .key = 3, .value = 4, .expected = 5, .version = 6};
    struct request request = base;
    switch (number) {
    case 0:
    case 1:
        wait(number * MS);
        send(0, TOY_PING, 7);
        return;
    case 2:
        send(0, TOY_PING, 8);
        return;
    case 3:
        send(0, TOY_PONG, 7);
        return;
    case 4:
        send(1, TOY_PING, 7);
        return;
    case 5:
        break;
    case 6:
        request.kind = OP_CAS;
        break;
    case 7:
        request.session++;
        break;
    case 8:
        request.sequence++;
        break;
    case 9:
        request.key++;
        break;
    case 10:
        request.value++;
        break;
    case 11:
        request.expected++;
        break;
    default:
        request.version++;
    }
    ask(request);
}

START_TEST(messages_differ_in_all_that_they_say) {
    enum { MESSAGES = 13 };
    uint64_t hashes[MESSAGES];
    for (int i = 0; i < MESSAGES; i++) {
        set_up();
        send_one(i);
        struct found found = only_message();
        lab_free(&lab);
        hashes[i] = found.hash;
        ck_assert_uint_eq(found.ignored, i == 3);
        for (int k = 0; k < i; k++) {
            ck_assert_msg((hashes[i] == hashes[k]) == (i == 1), "messages %d and %d", k, i);
        }
    }
}
END_TEST

START_TEST(a_node_that_is_down_ignores_nothing) {
    set_up();
    send(0, TOY_PONG, 7);
    ck_assert_uint_eq(only_message().ignored, 1);
    cluster_crash(lab.cluster, 1);
    ck_assert_uint_eq(only_message().ignored, 0);
    lab_free(&lab);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("digest");
    TCase *tcase = tcase_create("digest");
    tcase_add_test(tcase, states_that_go_on_alike_have_one_hash);
    tcase_add_test(tcase, without_crashes_a_disk_that_is_done_does_not_count);
    tcase_add_test(tcase, messages_differ_in_all_that_they_say);
    tcase_add_test(tcase, a_node_that_is_down_ignores_nothing);
    suite_add_tcase(suite, tcase);
    return suite;
}
