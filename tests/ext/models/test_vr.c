/* Viewstamped Replication: every message takes 10 ms. Replica 0 is the primary of view 1, replica 1 of view 2. */
#include "models/ext/vr/vr.h"
#include "tests/models/cluster.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = 10 * MS;

static struct vr_params defaults(void) {
    return (struct vr_params){.view_timeout = {150 * MS, 150 * MS},
                              .heartbeat = 50 * MS,
                              .max_clock_drift_ppm = 500,
                              .crash_vectors = true,
                              .batch = 64,
                              .pipeline = 16,
                              .checkpoint_trailing = 10};
}

static struct test_cluster *begin_with_faults(const struct vr_params *params, uint32_t nodes,
                                              const struct fault_config *faults, uint32_t fault_count) {
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &vr_model,
                                                                    .params = params,
                                                                    .nodes = nodes,
                                                                    .latency_ns = hop,
                                                                    .faults = faults,
                                                                    .fault_count = fault_count});
    cluster_begin(test);
    return test;
}

/* The primary sends its commit-number every 50 ms, and each test begins between two of these messages. */
static struct test_cluster *begin(const struct vr_params *params, uint32_t nodes) {
    struct test_cluster *test = begin_with_faults(params, nodes, NULL, 0);
    cluster_run_until(test, 212 * MS);
    return test;
}

static void end(struct test_cluster *test) {
    cluster_print_violations(test);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}

static struct request operation(enum operation_kind kind, int64_t value, uint64_t sequence) {
    return (struct request){.kind = kind,
                            .session = 1,
                            .sequence = sequence,
                            .settled = sequence > 0 ? sequence - 1 : 0,
                            .key = 5,
                            .value = value};
}

/* Sends a request, expects `ok`, and returns how long the reply took. */
static sim_time ask(struct test_cluster *test, node_id to, struct request request, int64_t result) {
    sim_time from = cluster_now(test);
    const struct test_reply *reply = cluster_call(test, 0, to, request, from + 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    ck_assert_int_eq(reply->reply.value, result);
    return reply->at - from;
}

static sim_time increment(struct test_cluster *test, node_id to, int64_t result) {
    return ask(test, to, operation(OP_INCREMENT, 1, (uint64_t)result), result);
}

/* Counts messages, including those of clients, but not those that a replica sends to itself. */
static uint64_t messages(const struct test_cluster *test) {
    return cluster_traffic(test->cluster).messages_sent;
}

/* ---- Normal operation (4.1) ---- */

/* An operation goes from the client to the primary, to the backups, and back. PREPARE and PREPAREOK are 2 (n - 1)
 * messages, request and reply are 2. */
START_TEST(an_operation_takes_two_round_trips) {
    const uint32_t nodes = _i == 0 ? 3 : 5;
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, nodes);
    uint64_t before = messages(test);
    ck_assert_int_eq(increment(test, 0, 1), 4 * hop);
    ck_assert_uint_eq(messages(test) - before, 2 * (nodes - 1) + 2);
    end(test);
}
END_TEST

/* PREPARE leaves at 222 ms. No other operation follows, so COMMIT leaves 50 ms later. */
START_TEST(backups_hear_of_the_commit_when_clients_are_silent) {
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    increment(test, 0, 1);
    uint64_t before = messages(test);
    cluster_run_until(test, 281 * MS);
    ck_assert_int_eq(cluster_number(test, 0, "commit-number"), 1);
    ck_assert_int_eq(cluster_number(test, 1, "commit-number"), 0);
    cluster_run_until(test, 282 * MS);
    ck_assert_int_eq(cluster_number(test, 1, "commit-number"), 1);
    ck_assert_int_eq(cluster_number(test, 2, "commit-number"), 1);
    ck_assert_uint_eq(messages(test) - before, 2);
    end(test);
}
END_TEST

/* The first operation is sent alone. The four behind it wait for its commit, and share the next message. */
START_TEST(operations_that_wait_share_a_message) {
    struct vr_params params = defaults();
    params.pipeline = 1;
    struct test_cluster *test = begin(&params, 3);
    uint64_t before = messages(test), call = 0;
    sim_time from = cluster_now(test);
    for (uint64_t i = 1; i <= 5; i++) {
        call = cluster_ask(test, 0, 0, operation(OP_INCREMENT, 1, i));
    }
    cluster_run_until(test, from + 6 * hop);
    ck_assert_int_eq(cluster_reply_to(test, 1)->at - from, 4 * hop);
    ck_assert_int_eq(cluster_reply_to(test, call)->at - from, 6 * hop);
    ck_assert_uint_eq(messages(test) - before, 5 + 2 * 4 + 5);
    end(test);
}
END_TEST

/* The second attempt arrives while the first is in the log, the third when it is executed. */
START_TEST(a_retry_is_executed_once) {
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    uint64_t before = messages(test);
    sim_time from = cluster_now(test);
    cluster_ask(test, 0, 0, operation(OP_INCREMENT, 1, 1));
    cluster_run_until(test, from + hop / 2);
    ck_assert_int_eq(increment(test, 0, 1), 4 * hop - hop / 2);
    ck_assert_uint_eq(messages(test) - before, 2 + 4 + 1);
    ck_assert_int_eq(increment(test, 0, 1), 2 * hop);
    increment(test, 0, 2);
    end(test);
}
END_TEST

START_TEST(a_backup_names_the_primary) {
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    const struct test_reply *reply = cluster_call(test, 0, 2, operation(OP_READ, 0, 0), SIM_SECOND);
    ck_assert_int_eq(reply->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply->reply.hint, 0);
    end(test);
}
END_TEST

/* With leases from the backups, the primary replies at once. Without them, a read is an operation like any other. */
START_TEST(a_lease_saves_a_read_its_round_trip) {
    struct vr_params params = defaults();
    for (int32_t reads = VR_READS_LOG; reads <= VR_READS_LEASE; reads++) {
        params.reads = reads;
        struct test_cluster *test = begin(&params, 3);
        increment(test, 0, 1);
        ck_assert_int_eq(ask(test, 0, operation(OP_READ, 0, 0), 1), reads == VR_READS_LEASE ? 2 * hop : 4 * hop);
        end(test);
    }
}
END_TEST

static const struct selector primary[] = {{.kind = SELECT_NODE, .index = 0}};
static const struct selector second[] = {{.kind = SELECT_NODE, .index = 1}};
static const struct selector third[] = {{.kind = SELECT_NODE, .index = 2}};
static const struct selector second_and_third[] = {{.kind = SELECT_NODE, .index = 1},
                                                   {.kind = SELECT_NODE, .index = 2}};
static const struct selector fourth_and_fifth[] = {{.kind = SELECT_NODE, .index = 3},
                                                   {.kind = SELECT_NODE, .index = 4}};

static struct fault_config cut_off(const char *name, const struct selector_group *groups, enum partition_form form,
                                   sim_time from, sim_time until) {
    return (struct fault_config){.name = name,
                                 .kind = FAULT_PARTITION,
                                 .at = from,
                                 .length = until - from,
                                 .form = form,
                                 .groups = groups,
                                 .group_count = 2};
}

/* Replicas 3 and 4 hear nothing from the primary after 110 ms, and change to view 2 at 260 ms. The others take part
 * at 270 ms, but the primary does not hear of that. Its lease lasts for 200 ms, so no other replica may lead until
 * 350 ms. */
START_TEST(no_view_begins_before_a_lease_has_ended) {
    static const struct selector_group deaf[] = {{primary, 1}, {fourth_and_fifth, 2}};
    static const struct selector_group unheard[] = {{second_and_third, 2}, {primary, 1}};
    const struct fault_config faults[] = {cut_off("deaf", deaf, PARTITION_GROUPS, 111 * MS, SIM_SECOND),
                                          cut_off("unheard", unheard, PARTITION_ONE_WAY, 265 * MS, SIM_SECOND)};
    struct vr_params params = defaults();
    for (int32_t reads = VR_READS_LOG; reads <= VR_READS_LEASE; reads++) {
        params.reads = reads;
        struct test_cluster *test = begin_with_faults(&params, 5, faults, 2);
        cluster_run_until(test, 349 * MS);
        ck_assert_uint_eq(cluster_current_leader(test), reads == VR_READS_LEASE ? 0 : 1);
        end(test);
    }
}
END_TEST

/* ---- View changes (4.2) ---- */

/* The last message of the primary arrives at 210 ms, so both backups change to view 2 at 360 ms. STARTVIEWCHANGE takes
 * a hop, and so does DOVIEWCHANGE. Live replicas send STARTVIEWCHANGE to all others. Those that are not the next
 * primary send DOVIEWCHANGE, and the next primary sends STARTVIEW to all others. */
START_TEST(a_view_change_takes_a_timeout_and_a_round_trip) {
    const uint32_t nodes = _i == 0 ? 3 : 5, live = nodes - 1;
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, nodes);
    cluster_crash(test->cluster, 0);
    uint64_t before = messages(test);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 0, SIM_SECOND), 1);
    ck_assert_int_eq(cluster_now(test), 210 * MS + 150 * MS + 2 * hop);
    ck_assert_uint_eq(cluster_term(test, 1), 2);
    cluster_run_until(test, cluster_now(test) + hop);
    ck_assert_uint_eq(messages(test) - before, live * (nodes - 1) + (live - 1) + (nodes - 1));
    increment(test, 1, 1);
    end(test);
}
END_TEST

/* The backups have the operation, and the primary crashes before it knows that. */
START_TEST(the_next_primary_commits_what_was_prepared) {
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    cluster_ask(test, 0, 0, operation(OP_INCREMENT, 1, 1));
    cluster_run_until(test, cluster_now(test) + 2 * hop + MS);
    cluster_crash(test->cluster, 0);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 0, SIM_SECOND), 1);
    ck_assert_int_eq(cluster_number(test, 1, "commit-number"), 0);
    /* PREPAREOK replies to STARTVIEW while the retry is in flight, so the retry finds the operation in the log. */
    ck_assert_int_eq(increment(test, 1, 1), 3 * hop);
    ck_assert_int_eq(cluster_number(test, 1, "op-number"), 1);
    increment(test, 1, 2);
    end(test);
}
END_TEST

/* Clients have stopped when replica 1 takes over. It has nothing to commit, but its state counts. */
START_TEST(a_primary_without_operations_tells_what_is_left) {
    const char *scenario =
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"5s\", \"systems\": {\"store\": {\"model\": "
        "\"vr\", "
        "\"nodes\": 3}},"
        " \"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"clients\": 2, \"arrivals\": {\"uniform\": "
        "\"50/s\"},"
        "              \"mix\": {\"write\": 1}, \"keys\": {\"uniform\": {\"count\": 5}}, \"until\": \"1s\"},"
        " \"faults\": [{\"at\": \"2s\", \"for\": \"1s\", \"crash\": \"store/1\"}], \"expect\": [{\"check\": "
        "\"no-lost-writes\"}]}";
    ck_assert_int_eq(whole_run_judged(scenario, 1, "no-lost-writes").verdict, VERDICT_HOLDS);
}
END_TEST

/* ---- Recovery (4.3) ---- */

/* Recovery takes a RECOVERY message to the two other replicas, and their replies. */
START_TEST(a_backup_recovers_in_a_round_trip) {
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    for (int64_t i = 1; i <= 5; i++) {
        increment(test, 0, i);
    }
    cluster_crash(test->cluster, 2);
    cluster_restart(test->cluster, 2);
    uint64_t before = messages(test);
    sim_time from = cluster_now(test);
    ck_assert_int_eq(cluster_number(test, 2, "op-number"), 0);
    cluster_run_until(test, from + 2 * hop);
    ck_assert_int_eq(cluster_number(test, 2, "last normal view"), 1);
    ck_assert_int_eq(cluster_number(test, 2, "commit-number"), 5);
    ck_assert_uint_eq(messages(test) - before, 4);
    cluster_crash(test->cluster, 1);
    ck_assert_int_eq(increment(test, 0, 6), 4 * hop);
    end(test);
}
END_TEST

/* f = 2: three other replicas have to report their views, and until 300 ms replica 4 hears from only two. It asks again
 * every 50 ms, at 312 ms. */
START_TEST(two_responses_are_too_few_for_a_recovery) {
    static const struct selector fifth[] = {{.kind = SELECT_NODE, .index = 4}};
    static const struct selector_group deaf[] = {{fifth, 1}, {second_and_third, 2}};
    const struct fault_config cut = cut_off("deaf", deaf, PARTITION_GROUPS, 200 * MS, 300 * MS);
    struct vr_params params = defaults();
    struct test_cluster *test = begin_with_faults(&params, 5, &cut, 1);
    cluster_run_until(test, 212 * MS);
    cluster_crash(test->cluster, 4);
    cluster_restart(test->cluster, 4);
    cluster_run_until(test, 312 * MS + 2 * hop - 1);
    ck_assert_int_eq(cluster_number(test, 4, "last normal view"), 0);
    cluster_run_until(test, 312 * MS + 2 * hop);
    ck_assert_int_eq(cluster_number(test, 4, "last normal view"), 1);
    end(test);
}
END_TEST

/* The others know the latest view, but only its primary could send the log. They have to change the view first. */
START_TEST(a_primary_recovers_in_the_next_view) {
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    increment(test, 0, 1);
    cluster_crash(test->cluster, 0);
    cluster_restart(test->cluster, 0);
    cluster_run_until(test, cluster_now(test) + 100 * MS);
    ck_assert_int_eq(cluster_number(test, 0, "last normal view"), 0);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 0, SIM_SECOND), 1);
    cluster_run_until(test, cluster_now(test) + 100 * MS);
    ck_assert_int_eq(cluster_number(test, 0, "last normal view"), 2);
    increment(test, 1, 2);
    end(test);
}
END_TEST

/* f = 1: with two of three recovering, no complete state is left, and no replica may claim to have it. */
START_TEST(more_crashes_than_f_stop_the_system_for_good) {
    struct vr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    increment(test, 0, 1);
    cluster_crash(test->cluster, 0);
    cluster_crash(test->cluster, 1);
    cluster_restart(test->cluster, 0);
    cluster_restart(test->cluster, 1);
    cluster_run_until(test, cluster_now(test) + 10 * SIM_SECOND);
    ck_assert_uint_eq(cluster_current_leader(test), NODE_NONE);
    ck_assert_int_eq(cluster_number(test, 0, "last normal view"), 0);
    ck_assert_int_eq(cluster_number(test, 1, "last normal view"), 0);
    end(test);
}
END_TEST

START_TEST(a_replica_that_needs_a_trimmed_part_of_the_log_gets_a_checkpoint) {
    struct vr_params params = defaults();
    params.checkpoint_every = 20;
    struct test_cluster *test = begin(&params, 3);
    cluster_crash(test->cluster, 2);
    for (int64_t i = 1; i <= 50; i++) {
        increment(test, 0, i);
    }
    ck_assert_int_eq(cluster_number(test, 0, "first op-number"), 31);
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, cluster_now(test) + 2 * hop);
    ck_assert_int_eq(cluster_number(test, 2, "checkpoint"), 40);
    ck_assert_int_eq(cluster_number(test, 2, "commit-number"), 50);
    increment(test, 0, 51);
    end(test);
}
END_TEST

/* ---- State transfer (5.2) ---- */

static const struct selector_group from_primary_to_third[] = {{primary, 1}, {third, 1}};

/* The backup misses PREPARE, and learns of the operation from COMMIT at 282 ms. A quarter of a heartbeat later it
 * requests the operation. */
START_TEST(a_backup_fetches_what_it_has_missed) {
    static const struct fault_config cut = {.name = "cut",
                                            .kind = FAULT_PARTITION,
                                            .at = 215 * MS,
                                            .length = 50 * MS,
                                            .form = PARTITION_ONE_WAY,
                                            .groups = from_primary_to_third,
                                            .group_count = 2};
    struct vr_params params = defaults();
    struct test_cluster *test = begin_with_faults(&params, 3, &cut, 1);
    cluster_run_until(test, 212 * MS);
    increment(test, 0, 1);
    const sim_time fetched_at = 282 * MS + params.heartbeat / 4 + 2 * hop;
    cluster_run_until(test, fetched_at - 1);
    ck_assert_int_eq(cluster_number(test, 2, "op-number"), 0);
    cluster_run_until(test, fetched_at);
    ck_assert_int_eq(cluster_number(test, 2, "commit-number"), 1);
    end(test);
}
END_TEST

/* Replica 2 misses the beginning of view 2, and learns of it from PREPARE for the first operation. The second
 * operation waits for the first (pipeline), but arrives with the state. Both are then committed, and replaced by a
 * checkpoint. */
START_TEST(state_transfer_may_overtake_the_pipeline) {
    const struct fault_config drop = {
        .name = "drop", .kind = FAULT_DROP_MESSAGES, .length = SIM_SECOND, .message = "vr.startview", .probability = 1};
    struct vr_params params = defaults();
    params.pipeline = 1;
    params.checkpoint_every = 1;
    params.checkpoint_trailing = 0;
    struct test_cluster *test = begin_with_faults(&params, 3, &drop, 1);
    cluster_run_until(test, 212 * MS);
    cluster_crash(test->cluster, 0);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 0, SIM_SECOND), 1);
    sim_time from = cluster_now(test);
    uint64_t first = cluster_ask(test, 0, 1, operation(OP_INCREMENT, 1, 1));
    uint64_t next = cluster_ask(test, 0, 1, operation(OP_INCREMENT, 1, 2));
    cluster_run_until(test, from + 6 * hop);
    ck_assert_int_eq(cluster_reply_to(test, first)->at - from, 6 * hop);
    ck_assert_int_eq(cluster_reply_to(test, next)->at - from, 6 * hop);
    end(test);
}
END_TEST

/* ---- Reconfiguration (7) ---- */

static struct fault_config change(enum fault_kind kind, const struct selector *targets, uint32_t count) {
    return (struct fault_config){
        .name = "change", .kind = kind, .at = 212 * MS, .length = SIM_SECOND, .targets = {targets, count}};
}

/* The operation is committed after a round trip. A hop later the backups have heard that from the primary, so a
 * majority has finished the old epoch; the primary hears of that another hop later. New members learn of it after the
 * first hop, and have to fetch the state, which takes three more. */
START_TEST(new_members_get_the_state_first) {
    const struct fault_config add = change(FAULT_MEMBER_ADD, fourth_and_fifth, 2);
    struct vr_params params = defaults();
    params.replicas = 3;
    struct test_cluster *test = begin_with_faults(&params, 5, &add, 1);
    cluster_run_until(test, 100 * MS);
    increment(test, 0, 1);
    const sim_time committed_at = 212 * MS + 2 * hop;
    const struct {
        node_id node;
        sim_time hops;
    } begin_epoch[] = {{1, 1}, {0, 2}, {3, 4}};
    for (size_t i = 0; i < 3; i++) {
        cluster_run_until(test, committed_at + begin_epoch[i].hops * hop - 1);
        ck_assert_int_eq(cluster_number(test, begin_epoch[i].node, "epoch"), 0);
        cluster_run_until(test, committed_at + begin_epoch[i].hops * hop);
        ck_assert_int_eq(cluster_number(test, begin_epoch[i].node, "epoch"), 1);
    }
    ck_assert_int_eq(cluster_number(test, 3, "commit-number"), 2);
    cluster_crash(test->cluster, 1);
    cluster_crash(test->cluster, 2); /* too many crashes for three replicas, but not for five */
    increment(test, 0, 2);
    end(test);
}
END_TEST

START_TEST(a_removed_primary_names_the_next_one) {
    const struct fault_config remove = change(FAULT_MEMBER_REMOVE, primary, 1);
    struct vr_params params = defaults();
    struct test_cluster *test = begin_with_faults(&params, 4, &remove, 1);
    cluster_run_until(test, 100 * MS);
    increment(test, 0, 1);
    cluster_run_until(test, 400 * MS);
    ck_assert_uint_eq(cluster_current_leader(test), 1);
    const struct test_reply *reply = cluster_call(test, 0, 0, operation(OP_READ, 0, 0), SIM_SECOND);
    ck_assert_int_eq(reply->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply->reply.hint, 1);
    cluster_crash(test->cluster, 0);
    increment(test, 1, 2);
    end(test);
}
END_TEST

/* Replica 0 is isolated, and would be the first primary of the new epoch. Its view 1 ends without it, and an operation
 * is committed in view 2. When it learns of all that, it is too late to lead. */
START_TEST(a_late_replica_does_not_lead_the_first_view_of_an_epoch) {
    static const struct selector_group alone = {primary, 1};
    struct fault_config faults[] = {cut_off("alone", &alone, PARTITION_ISOLATE, 111 * MS, 600 * MS),
                                    change(FAULT_MEMBER_ADD, &fourth_and_fifth[1], 1)};
    faults[0].group_count = 1;
    faults[1].at = 300 * MS;
    struct vr_params params = defaults();
    params.replicas = 4;
    struct test_cluster *test = begin_with_faults(&params, 5, faults, 2);
    cluster_run_until(test, 550 * MS);
    ck_assert_uint_eq(cluster_current_leader(test), 1);
    ck_assert_uint_eq(cluster_term(test, 1), VR_EPOCH_VIEWS + 2);
    increment(test, 1, 1);
    cluster_run_until(test, 800 * MS);
    ck_assert_int_eq(cluster_number(test, 0, "last normal view"), VR_EPOCH_VIEWS + 2);
    uint32_t led = 0;
    for (uint32_t i = 0; i < test->probe_count; i++) {
        const struct probe *probe = &test->probes[i];
        led += probe->kind == PROBE_ROLE && probe->node == 0 && probe->a == ROLE_LEADER;
    }
    ck_assert_uint_eq(led, 1);
    end(test);
}
END_TEST

/* ---- Crash vectors ---- */

static const struct selector_group first_and_second[] = {{primary, 1}, {second, 1}};
static const struct selector_group from_third_to_primary[] = {{third, 1}, {primary, 1}};

static struct fault_config delay(const char *name, const struct selector *from, const struct selector *to, sim_time at,
                                 sim_time by) {
    return (struct fault_config){.name = name,
                                 .kind = FAULT_DEGRADE,
                                 .at = at,
                                 .length = 10 * MS,
                                 .targets = {from, 1},
                                 .to = {to, 1},
                                 .delay = dist_constant(by)};
}

/* Replica 1 hears nothing from the primary, asks replica 2 to change to view 2, crashes, and recovers in view 1. Its
 * message comes late: replica 2 votes for view 2, crashes, and recovers in view 1 as well, where it helps to commit a
 * write. Then its old vote arrives. With the protocol as published, replica 1 now begins view 2 without the write,
 * although no more than one replica was ever down. */
START_TEST(a_vote_from_before_a_crash_does_not_count) {
    const bool is_published = _i == 1;
    const struct fault_config faults[] = {
        cut_off("silence", first_and_second, PARTITION_GROUPS, 211 * MS, 371 * MS),
        delay("late-start", second, third, 355 * MS, 200 * MS), /* sent at 360 ms, arrives at 570 ms */
        cut_off("unheard", from_third_to_primary, PARTITION_ONE_WAY, 565 * MS, 581 * MS),
        delay("late-vote", third, second, 565 * MS, 100 * MS), /* sent at 570 ms, arrives at 680 ms */
        cut_off("silence-again", first_and_second, PARTITION_GROUPS, 603 * MS, 900 * MS),
    };
    struct vr_params params = defaults();
    params.crash_vectors = !is_published;
    struct test_cluster *test = begin_with_faults(&params, 3, faults, 5);
    cluster_run_until(test, 372 * MS);
    ck_assert_int_eq(cluster_number(test, 1, "view"), 2);
    cluster_crash(test->cluster, 1);
    cluster_restart(test->cluster, 1);
    cluster_run_until(test, 582 * MS);
    ck_assert_int_eq(cluster_number(test, 1, "last normal view"), 1);
    ck_assert_int_eq(cluster_number(test, 2, "view"), 2);
    cluster_crash(test->cluster, 2);
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, 620 * MS);
    ck_assert_int_eq(cluster_number(test, 2, "last normal view"), 1);
    ck_assert_int_eq(increment(test, 0, 1), 4 * hop);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 0, SIM_SECOND), 1);
    ck_assert_int_eq(cluster_now(test), is_published ? 680 * MS : 700 * MS);
    ck_assert_int_eq(cluster_number(test, 1, "op-number"), is_published ? 0 : 1);
    ck_assert_uint_eq(test->broken, is_published ? 1u << INVARIANT_LEADER_COMPLETENESS : 0);
    cluster_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("vr");
    TCase *tests = tcase_create("vr");
    tcase_add_loop_test(tests, an_operation_takes_two_round_trips, 0, 2);
    tcase_add_test(tests, backups_hear_of_the_commit_when_clients_are_silent);
    tcase_add_test(tests, operations_that_wait_share_a_message);
    tcase_add_test(tests, a_retry_is_executed_once);
    tcase_add_test(tests, a_backup_names_the_primary);
    tcase_add_test(tests, a_lease_saves_a_read_its_round_trip);
    tcase_add_test(tests, no_view_begins_before_a_lease_has_ended);
    tcase_add_loop_test(tests, a_view_change_takes_a_timeout_and_a_round_trip, 0, 2);
    tcase_add_test(tests, the_next_primary_commits_what_was_prepared);
    tcase_add_test(tests, a_primary_without_operations_tells_what_is_left);
    tcase_add_test(tests, a_backup_recovers_in_a_round_trip);
    tcase_add_test(tests, two_responses_are_too_few_for_a_recovery);
    tcase_add_test(tests, a_primary_recovers_in_the_next_view);
    tcase_add_test(tests, more_crashes_than_f_stop_the_system_for_good);
    tcase_add_test(tests, a_replica_that_needs_a_trimmed_part_of_the_log_gets_a_checkpoint);
    tcase_add_test(tests, a_backup_fetches_what_it_has_missed);
    tcase_add_test(tests, state_transfer_may_overtake_the_pipeline);
    tcase_add_test(tests, new_members_get_the_state_first);
    tcase_add_test(tests, a_late_replica_does_not_lead_the_first_view_of_an_epoch);
    tcase_add_test(tests, a_removed_primary_names_the_next_one);
    tcase_add_loop_test(tests, a_vote_from_before_a_crash_does_not_count, 0, 2);
    suite_add_tcase(suite, tests);
    return suite;
}
