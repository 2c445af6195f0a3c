/* Nodes that join and leave the leaderless store while it serves: they get the data before they take over, and
 * nothing is lost. */
#include "tests/models/quorum_lab.h"

#include "tests/support/check_main.h"

enum { NODES = 5, KEYS = 60 };

/* Requests of the sessions ADDS and REMOVES act as an operator's requests to add or remove node `key`. */
enum { ADDS = 1, REMOVES = 2 };

static void ask_or_operate(struct node *node, void *state, const struct request *request) {
    if (request->kind != OP_REQUEST) {
        quorum_model.request(node, state, request);
        return;
    }
    node_id target = node_peer(node, request->key);
    struct admin_request wanted = {request->session == ADDS ? ADMIN_MEMBER_ADD : ADMIN_MEMBER_REMOVE, &target, 1};
    node_reply(node, request, (struct reply){.value = quorum_model.admin(node, state, &wanted)});
}

struct town {
    struct quorum_params params;
    struct model model;
    struct test_cluster *test;
    int64_t written[KEYS + 1]; /* by key: the latest acknowledged value */
    int64_t next;
    uint64_t calls;
};

static void settle(struct town *town, int64_t members, uint64_t seed, double loss) {
    *town = (struct town){.params = quorum_lab_params(), .model = quorum_model};
    town->params.members = members;
    town->params.read_repair = QUORUM_REPAIR_NONE; /* keys reach their new owners only through the ring change */
    town->params.handoff = QUORUM_HANDOFF_NONE;
    town->model.request = ask_or_operate;
    town->test = cluster_make(&(struct test_options){.model = &town->model,
                                                     .params = &town->params,
                                                     .nodes = NODES,
                                                     .sync_ns = SIM_MILLISECOND,
                                                     .seed = seed,
                                                     .loss = loss});
    cluster_begin(town->test);
}

static enum admin_answer operate(struct town *town, uint64_t what, node_id at, uint64_t target) {
    struct request request = {.kind = OP_REQUEST, .session = what, .key = target};
    const struct test_reply *reply = cluster_call(town->test, 7, at, request, cluster_now(town->test) + SIM_SECOND);
    return reply == NULL ? ADMIN_REFUSED : (enum admin_answer)reply->reply.value;
}

/* Follows redirects, as a client does. */
static const struct test_reply *ask(struct town *town, node_id to, uint64_t key, int64_t value) {
    const struct test_reply *reply;
    do {
        reply = value != 0 ? quorum_lab_write(town->test, 0, to, key, value) : quorum_lab_read(town->test, 0, to, key);
        to = reply != NULL ? reply->reply.hint : to;
    } while (reply != NULL && reply->reply.status == REPLY_REDIRECT);
    return reply;
}

static void write_on(struct town *town, node_id to) {
    uint64_t key = 1 + (uint64_t)town->next % KEYS;
    int64_t value = ++town->next;
    const struct test_reply *reply = ask(town, to, key, value);
    if (reply != NULL && reply->reply.status == REPLY_OK) {
        town->written[key] = value;
    }
}

/* Later writes without an acknowledgement may have taken effect. */
static void expect_fresh(struct town *town, node_id to) {
    for (uint64_t key = 1; key <= KEYS; key++) {
        const struct test_reply *reply = NULL;
        for (int i = 0; i < 20 && (reply == NULL || reply->reply.status != REPLY_OK); i++) {
            reply = ask(town, to, key, 0);
        }
        ck_assert_ptr_nonnull(reply);
        ck_assert_int_eq(reply->reply.status, REPLY_OK);
        ck_assert_int_ge(reply->reply.value, town->written[key]);
    }
}

/* Runs a membership change until the member with the lowest number reports that it is done. Writes continue
 * meanwhile. */
static bool change(struct town *town, uint64_t what, uint64_t target, node_id spokesman) {
    for (int i = 0; i < 3000; i++) {
        if (operate(town, what, spokesman, target) == ADMIN_DONE) {
            return true;
        }
        write_on(town, (node_id)(i % NODES));
        ask(town, (node_id)((i + 1) % NODES), 1 + (uint64_t)i % KEYS, 0);
    }
    return false;
}

static uint32_t holders_of(const struct town *town, uint64_t key) {
    uint32_t count = 0;
    for (node_id node = 0; node < NODES; node++) {
        count += quorum_lab_held(town->test, node, key) > 0;
    }
    return count;
}

START_TEST(a_node_that_joins_has_its_keys_before_it_counts) {
    struct town town;
    settle(&town, 4, 1, 0);
    for (int i = 0; i < KEYS; i++) {
        write_on(&town, (node_id)(i % NODES)); /* the last node redirects its clients */
    }
    ck_assert_int_eq(cluster_number(town.test, 4, "keys"), 0);
    ck_assert_int_eq(operate(&town, ADDS, 1, 4), ADMIN_REFUSED); /* this node cannot do that */
    ck_assert(change(&town, ADDS, 4, 0));
    cluster_run_until(town.test, cluster_now(town.test) + SIM_SECOND);
    ck_assert_int_gt(cluster_number(town.test, 4, "keys"), KEYS / 4); /* the node owns 3/5 of the keys */
    for (uint64_t key = 1; key <= KEYS; key++) {
        ck_assert_uint_eq(holders_of(&town, key), 3); /* former owners no longer hold the key */
    }
    expect_fresh(&town, 4);
    cluster_end(town.test);
}
END_TEST

START_TEST(a_node_that_leaves_hands_its_keys_on) {
    struct town town;
    settle(&town, 0, 1, 0);
    for (int i = 0; i < KEYS; i++) {
        write_on(&town, (node_id)(i % NODES));
    }
    ck_assert(change(&town, REMOVES, 0, 0) || change(&town, REMOVES, 0, 1)); /* the node that led the change is gone */
    cluster_run_until(town.test, cluster_now(town.test) + SIM_SECOND);
    ck_assert_int_eq(cluster_number(town.test, 0, "keys"), 0);
    ck_assert_int_eq(cluster_number(town.test, 1, "ring members"), 4);
    cluster_crash(town.test->cluster, 0);
    expect_fresh(&town, 2);
    ck_assert(change(&town, REMOVES, 4, 1));
    ck_assert_int_eq(operate(&town, REMOVES, 1, 3), ADMIN_REFUSED); /* a key needs three */
    cluster_end(town.test);
}
END_TEST

START_TEST(a_change_waits_for_a_node_that_is_away_and_the_ring_serves) {
    struct town town;
    settle(&town, 4, 1, 0);
    for (int i = 0; i < KEYS; i++) {
        write_on(&town, 1);
    }
    cluster_crash(town.test->cluster, 2);
    ck_assert_int_eq(operate(&town, ADDS, 0, 4), ADMIN_ACCEPTED);
    cluster_run_until(town.test, cluster_now(town.test) + 10 * SIM_SECOND);
    ck_assert_int_eq(operate(&town, ADDS, 0, 4), ADMIN_REFUSED); /* not now */
    for (int i = 0; i < KEYS; i++) {
        write_on(&town, 1);
        ck_assert_int_eq(town.written[1 + i % KEYS], town.next);
    }
    expect_fresh(&town, 1);
    cluster_restart(town.test->cluster, 2);
    cluster_run_until(town.test, cluster_now(town.test) + 10 * SIM_SECOND);
    ck_assert_int_eq(operate(&town, ADDS, 0, 4), ADMIN_DONE);
    expect_fresh(&town, 4);
    cluster_end(town.test);
}
END_TEST

static const struct test_reply *call_once(struct town *town, node_id to, struct request request) {
    request.session = 1;
    request.sequence = ++town->calls;
    request.clock = cluster_now(town->test);
    return cluster_call(town->test, 0, to, request, cluster_now(town->test) + 100 * SIM_MILLISECOND);
}

/* Writes the next value of a key, and reads another key. Replies may be missing, but not wrong. */
static void try_both(struct town *town, node_id to, uint64_t read) {
    struct request write = {.kind = OP_WRITE, .key = 1 + (uint64_t)town->next % KEYS, .value = town->next + 1};
    town->next++;
    const struct test_reply *reply = call_once(town, to, write);
    if (reply != NULL && reply->reply.status == REPLY_OK) {
        town->written[write.key] = write.value;
    }
    reply = call_once(town, to, (struct request){.kind = OP_READ, .key = read});
    if (reply != NULL && reply->reply.status == REPLY_OK) {
        ck_assert_int_ge(reply->reply.value, town->written[read]);
    }
}

/* Nodes crash in the middle of their work, and every fifth message is lost. So replicas miss many writes, and only
 * overlapping quorums find the acknowledged ones. One node joins, and then another leaves. */
START_TEST(crashes_during_changes_lose_nothing) {
    struct town town;
    settle(&town, 4, (uint64_t)_i + 1, 0.2);
    uint64_t chance = (uint64_t)_i;
    node_id down = NODES;
    bool has_joined = false, has_left = false;
    for (int i = 0; i < 2000 && !has_left; i++) {
        chance = probe_hash(chance, (uint64_t)i);
        if (chance % 16 == 0) {
            if (down < NODES) {
                cluster_restart(town.test->cluster, down);
            }
            down = down < NODES ? NODES : (node_id)(chance / 16 % NODES);
            if (down < NODES) {
                cluster_crash(town.test->cluster, down);
            }
        }
        if (down != 0) {
            has_joined = has_joined || operate(&town, ADDS, 0, 4) == ADMIN_DONE;
            has_left = has_joined && operate(&town, REMOVES, 0, 1 + (uint64_t)_i % 3) == ADMIN_DONE;
        }
        node_id to = (node_id)(chance / 256 % NODES);
        if (to != down) {
            try_both(&town, to, 1 + chance / 4096 % KEYS);
        }
    }
    ck_assert(has_joined);
    if (down < NODES) {
        cluster_restart(town.test->cluster, down);
    }
    cluster_run_until(town.test, cluster_now(town.test) + 5 * SIM_SECOND);
    expect_fresh(&town, 0);
    cluster_end(town.test);
}
END_TEST

static void garble_ring(struct node *node, void *state, const struct request *request) {
    if (request->kind != OP_REQUEST) {
        quorum_model.request(node, state, request);
        return;
    }
    uint64_t view[] = {0, QUORUM_STEP_STREAMING, UINT64_C(1) << 25 | 3, 7}; /* epoch, step, members, next */
    node_record_put(node, QUORUM_RECORD_RING, view, sizeof view);
    node_reply(node, request, (struct reply){.status = REPLY_OK});
}

/* The garbled ring names node 26, but there are only 5 nodes. */
START_TEST(a_garbled_ring_is_not_believed) {
    struct town town;
    settle(&town, NODES, 1, 0);
    town.model.request = garble_ring;
    operate(&town, ADDS, 0, 0);
    cluster_run_until(town.test, cluster_now(town.test) + 100 * SIM_MILLISECOND);
    cluster_crash(town.test->cluster, 0);
    cluster_restart(town.test->cluster, 0);
    cluster_run_until(town.test, cluster_now(town.test) + SIM_SECOND);
    write_on(&town, 0);
    ck_assert_int_eq(town.written[1], 1);
    cluster_end(town.test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("quorum members");
    TCase *members = tcase_create("members");
    tcase_add_test(members, a_node_that_joins_has_its_keys_before_it_counts);
    tcase_add_test(members, a_node_that_leaves_hands_its_keys_on);
    tcase_add_test(members, a_change_waits_for_a_node_that_is_away_and_the_ring_serves);
    tcase_add_loop_test(members, crashes_during_changes_lose_nothing, 0, 40);
    tcase_add_test(members, a_garbled_ring_is_not_believed);
    suite_add_tcase(suite, members);
    return suite;
}
