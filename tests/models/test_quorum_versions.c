/* Versions of a key in the leaderless store: which one wins, siblings, and what happens to deletions. */
#include "tests/models/quorum_lab.h"

#include <string.h>

#include "tests/support/check_main.h"

START_TEST(the_later_stamp_wins_in_whatever_order_writes_come) {
    struct quorum_params params = quorum_lab_params();
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    struct request late = {.kind = OP_WRITE, .key = 7, .value = 72, .session = 1, .sequence = 1, .clock = 2000};
    struct request early = {.kind = OP_WRITE, .key = 7, .value = 71, .session = 2, .sequence = 1, .clock = 1000};
    cluster_call(test, 0, 0, late, 60 * SIM_SECOND);
    ck_assert_int_eq(cluster_call(test, 1, 1, early, 60 * SIM_SECOND)->reply.status, REPLY_OK);
    ck_assert_int_eq(quorum_lab_read(test, 2, 2, 7)->reply.value, 72);
    cluster_end(test);
}
END_TEST

START_TEST(concurrent_writes_are_kept_as_siblings_until_a_write_replaces_what_it_read) {
    struct quorum_params params = quorum_lab_params();
    params.versions = QUORUM_SIBLINGS;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    cluster_ask(test, 0, 0, (struct request){.kind = OP_WRITE, .key = 7, .value = 71, .session = 1, .clock = 1});
    cluster_ask(test, 1, 1, (struct request){.kind = OP_WRITE, .key = 7, .value = 72, .session = 2, .clock = 2});
    cluster_run_until(test, SIM_SECOND);
    int64_t values[4];
    for (node_id node = 0; node < 3; node++) {
        ck_assert_uint_eq(cluster_siblings(test->cluster, node, 7, values, 4), 2);
        ck_assert(values[0] == 71 && values[1] == 72);
    }
    quorum_lab_write(test, 2, 2, 7, 73);
    cluster_run_until(test, 2 * SIM_SECOND);
    for (node_id node = 0; node < 3; node++) {
        ck_assert_uint_eq(cluster_siblings(test->cluster, node, 7, values, 4), 1);
        ck_assert_int_eq(values[0], 73);
    }
    cluster_end(test);
}
END_TEST

/* The first write of client 1 arrives again after its second one, because the network has duplicated it. */
START_TEST(a_copy_of_a_write_does_not_replace_a_later_one) {
    struct quorum_params params = quorum_lab_params();
    params.versions = QUORUM_SIBLINGS;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    struct request first = {.kind = OP_WRITE, .key = 7, .value = 71, .session = 1, .sequence = 1, .clock = 1000};
    struct request second = {.kind = OP_WRITE, .key = 7, .value = 72, .session = 1, .sequence = 2, .clock = 2000};
    cluster_call(test, 0, 0, first, 60 * SIM_SECOND);
    cluster_call(test, 0, 0, second, 60 * SIM_SECOND);
    cluster_call(test, 0, 1, first, 60 * SIM_SECOND);
    ck_assert_int_eq(quorum_lab_read(test, 2, 2, 7)->reply.value, 72);
    int64_t values[4];
    ck_assert_uint_eq(cluster_siblings(test->cluster, 0, 7, values, 4), 2);
    cluster_end(test);
}
END_TEST

/* Merging is commutative, associative and idempotent: any two replicas that know the same writes agree. */
START_TEST(merging_obeys_the_laws_of_a_semilattice) {
    enum { ACTORS = 3, STEPS = 400 };
    _Alignas(8) char room[8][1024]; /* 16 siblings and a clock take 808 bytes */
    ck_assert_uint_eq(quorum_most_data_bytes(&(struct quorum_params){.versions = QUORUM_SIBLINGS}, ACTORS), 808);
    struct quorum_data *replicas[ACTORS], *spare[5];
    for (int i = 0; i < 8; i++) {
        *(i < 3 ? &replicas[i] : &spare[i - 3]) = (struct quorum_data *)(void *)room[i];
    }
    uint64_t chance = 5;
    for (uint32_t i = 0; i < ACTORS; i++) {
        quorum_supersede(replicas[i], NULL, NULL, i, ACTORS, 0,
                         (struct quorum_version){.stamp = i, .value = (int64_t)i + 1});
        replicas[i]->key = 7;
    }
    for (int step = 0; step < STEPS; step++) {
        chance = probe_hash(chance, (uint64_t)step);
        uint32_t a = (uint32_t)(chance % ACTORS), b = (uint32_t)(chance / 8 % ACTORS),
                 c = (uint32_t)(chance / 64 % ACTORS);
        quorum_merge(spare[0], replicas[a], replicas[b]);
        quorum_merge(spare[1], replicas[b], replicas[a]);
        ck_assert(quorum_digest(spare[0]) == quorum_digest(spare[1]));
        quorum_merge(spare[2], spare[0], replicas[c]);
        quorum_merge(spare[3], replicas[b], replicas[c]);
        quorum_merge(spare[4], replicas[a], spare[3]);
        ck_assert(quorum_digest(spare[2]) == quorum_digest(spare[4]));
        quorum_merge(spare[3], spare[2], spare[2]);
        ck_assert(quorum_digest(spare[3]) == quorum_digest(spare[2]));
        if (chance / 512 % 2 == 0) { /* a writes after seeing c's version, or hears from b */
            struct quorum_version version = {.stamp = step + 10, .value = step + 10};
            quorum_supersede(spare[1], replicas[a], replicas[c], a, ACTORS, 0, version);
            quorum_merge(spare[0], replicas[a], spare[1]);
            ck_assert(quorum_digest(spare[0]) == quorum_digest(spare[1]));
        }
        memcpy(replicas[a], spare[0], quorum_data_bytes(spare[0]));
    }
}
END_TEST

START_TEST(a_tombstone_is_purged_after_its_grace) {
    struct quorum_params params = quorum_lab_params();
    params.tombstone_grace = 4 * SIM_SECOND;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    quorum_lab_write(test, 0, 0, 7, 70);
    quorum_lab_write(test, 0, 0, 7, 0);
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 0, "tombstones"), 1);
    ck_assert_int_eq(quorum_lab_read(test, 0, 1, 7)->reply.value, 0);
    cluster_run_until(test, 6 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 0, "tombstones"), 0);
    ck_assert_int_eq(cluster_number(test, 0, "tombstones purged"), 1);
    ck_assert_int_eq(cluster_number(test, 0, "keys"), 0);
    ck_assert_int_eq(quorum_lab_read(test, 0, 1, 7)->reply.value, 0);
    cluster_end(test);
}
END_TEST

/* Node 2 purges at other times than the others, because it restarts in the middle of their interval. */
static struct test_cluster *with_another_beat(const struct quorum_params *params) {
    struct test_cluster *test = quorum_cluster(params, &(struct test_options){0});
    cluster_run_until(test, SIM_SECOND / 2);
    cluster_crash(test->cluster, 2);
    cluster_restart(test->cluster, 2);
    return test;
}

START_TEST(a_write_after_a_purged_deletion_is_not_mistaken_for_an_old_one) {
    struct quorum_params params = quorum_lab_params();
    params.versions = QUORUM_SIBLINGS;
    params.r = 1; /* the coordinator reads its own copy, which it has purged */
    params.read_repair = QUORUM_REPAIR_NONE;
    params.tombstone_grace = 4 * SIM_SECOND;
    struct test_cluster *test = with_another_beat(&params);
    quorum_lab_write(test, 0, 0, 7, 70);
    quorum_lab_write(test, 0, 0, 7, 0);
    cluster_run_until(test, 5100 * SIM_MILLISECOND);
    ck_assert_int_eq(cluster_number(test, 0, "keys"), 0);
    ck_assert_int_eq(cluster_number(test, 2, "tombstones"), 1);
    ck_assert_int_eq(quorum_lab_write(test, 0, 0, 7, 71)->reply.status, REPLY_OK);
    cluster_run_until(test, 10 * SIM_SECOND);
    for (node_id node = 0; node < 3; node++) {
        ck_assert_int_eq(quorum_lab_held(test, node, 7), 71);
    }
    cluster_end(test);
}
END_TEST

START_TEST(replicas_do_not_give_one_another_purged_tombstones_for_ever) {
    struct quorum_params params = quorum_lab_params();
    params.anti_entropy = SIM_SECOND / 10;
    params.tombstone_grace = 4 * SIM_SECOND;
    struct test_cluster *test = with_another_beat(&params);
    for (uint64_t key = 1; key <= 20; key++) {
        quorum_lab_write(test, 0, (node_id)(key % 3), key, 0);
    }
    cluster_run_until(test, 4 * SIM_SECOND);
    for (node_id node = 0; node < 3; node++) {
        ck_assert_int_eq(cluster_number(test, node, "tombstones"), 20);
    }
    cluster_run_until(test, 7 * SIM_SECOND); /* the grace period, and the delay of the purge */
    for (node_id node = 0; node < 3; node++) {
        ck_assert_int_eq(cluster_number(test, node, "keys"), 0);
        ck_assert_int_eq(cluster_number(test, node, "tombstones purged"), 20);
    }
    cluster_end(test);
}
END_TEST

START_TEST(deletions_side_by_side_are_purged_too) {
    struct quorum_params params = quorum_lab_params();
    params.versions = QUORUM_SIBLINGS;
    params.tombstone_grace = 4 * SIM_SECOND;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    cluster_ask(test, 0, 0, (struct request){.kind = OP_WRITE, .key = 7, .session = 1, .clock = 1});
    cluster_ask(test, 1, 1, (struct request){.kind = OP_WRITE, .key = 7, .session = 2, .clock = 2});
    cluster_run_until(test, SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 0, "most siblings"), 2);
    cluster_run_until(test, 6 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 0, "keys"), 0);
    cluster_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("quorum versions");
    TCase *versions = tcase_create("versions");
    tcase_add_test(versions, the_later_stamp_wins_in_whatever_order_writes_come);
    tcase_add_test(versions, concurrent_writes_are_kept_as_siblings_until_a_write_replaces_what_it_read);
    tcase_add_test(versions, a_copy_of_a_write_does_not_replace_a_later_one);
    tcase_add_test(versions, merging_obeys_the_laws_of_a_semilattice);
    tcase_add_test(versions, a_tombstone_is_purged_after_its_grace);
    tcase_add_test(versions, a_write_after_a_purged_deletion_is_not_mistaken_for_an_old_one);
    tcase_add_test(versions, replicas_do_not_give_one_another_purged_tombstones_for_ever);
    tcase_add_test(versions, deletions_side_by_side_are_purged_too);
    suite_add_tcase(suite, versions);
    return suite;
}
