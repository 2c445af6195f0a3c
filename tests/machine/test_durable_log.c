/* The log of a replica, on a disk whose sync takes 5 ms: when entries count as durable, and which ones survive
 * crashes, torn writes, corruption and a full disk. */
#include "tests/machine/lab.h"

#include <check.h>

#define MS SIM_MILLISECOND

static struct lab lab;
static struct durable_log kept;
static const struct selector first = {.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX};
static const struct selector_group first_node = {&first, 1};

static void set_up(void) {
    lab_prepare(&lab, 1, 1);
    lab.systems[0].disk_sync = dist_constant(5 * MS);
    durable_log_begin(&kept, sizeof(uint64_t));
}

static void tear_down(void) {
    lab_free(&lab);
}

static void fail_first(const char *name, enum fault_kind kind, sim_time at, sim_time length) {
    lab_add_fault(&lab, name, kind, at, length)->targets = first_node;
}

/* The disk begins a sync at the end of a handler. */
static void let_sync(void) {
    lab_tell(&lab, 0, TASK_COUNT_UP, 0, 0);
}

static void append(uint64_t value) {
    durable_log_append(lab.nodes[0], &kept, &value, sizeof value);
    let_sync();
}

static void check_entries(uint64_t index, const uint64_t *values, uint64_t count) {
    ck_assert_uint_eq(kept.first, index);
    ck_assert_uint_eq(kept.count, count);
    for (uint64_t i = 0; i < count; i++) {
        ck_assert_uint_eq(*(const uint64_t *)durable_log_at(&kept, index + i), values[i]);
    }
}

/* Recovers like a model whose records are its entries. A record of the wrong size counts as torn. */
static void recover(void) {
    uint64_t value;
    durable_log_begin(&kept, sizeof value);
    while (durable_log_read(lab.nodes[0], &kept, &value, sizeof value) == sizeof value) {
        *(uint64_t *)durable_log_restore(lab.nodes[0], &kept, durable_log_last(&kept) + 1) = value;
    }
    if (kept.next_record == node_log_end(lab.nodes[0])) { /* there is no other record */
        ck_assert_uint_eq(durable_log_read(lab.nodes[0], &kept, &value, sizeof value), 0);
    }
    durable_log_recovered(lab.nodes[0], &kept);
    let_sync();
}

static uint64_t durable_at(sim_time at) {
    lab_run(&lab, at);
    durable_log_advance(lab.nodes[0], &kept);
    return kept.durable;
}

START_TEST(entries_are_durable_when_their_sync_ends) {
    lab_start(&lab, 1);
    append(11);
    append(12);
    lab_run(&lab, 2 * MS);
    append(13); /* the sync that began at 0 does not cover it */
    ck_assert_uint_eq(durable_at(4 * MS), 0);
    ck_assert_uint_eq(durable_at(5 * MS), 2);
    ck_assert_uint_eq(durable_at(9 * MS), 2);
    ck_assert_uint_eq(durable_at(10 * MS), 3);
    check_entries(1, (uint64_t[]){11, 12, 13}, 3);
    ck_assert_ptr_null(durable_log_at(&kept, 0));
    ck_assert_ptr_null(durable_log_at(&kept, 4));
}
END_TEST

START_TEST(a_truncated_end_gives_its_record_numbers_to_what_follows) {
    lab_start(&lab, 1);
    for (uint64_t value = 11; value <= 14; value++) {
        append(value);
    }
    ck_assert_uint_eq(durable_at(10 * MS), 4);
    durable_log_truncate(lab.nodes[0], &kept, 3);
    ck_assert_uint_eq(kept.durable, 2);
    append(23);
    ck_assert_uint_eq(durable_log_record(&kept, 3), 2);
    ck_assert_uint_eq(durable_log_record(&kept, 4), 3); /* the number that the next record gets */
    ck_assert_uint_eq(durable_at(14 * MS), 2);
    ck_assert_uint_eq(durable_at(15 * MS), 3);
    recover();
    check_entries(1, (uint64_t[]){11, 12, 23}, 3);
    ck_assert_uint_eq(kept.durable, 3);
}
END_TEST

/* A torn write never leaves the oldest pending write whole. So the log ends before it, even if later writes have
 * reached the disk, and new entries replace them. */
START_TEST(a_torn_write_ends_the_log_before_the_first_one_that_was_under_way) {
    fail_first("torn", FAULT_TORN_WRITE, 20 * MS, 10 * MS);
    lab_start(&lab, (uint64_t)_i);
    append(11);
    append(12);
    lab_run(&lab, 18 * MS);
    for (uint64_t value = 13; value <= 18; value++) {
        append(value);
    }
    lab_run(&lab, 40 * MS);
    recover();
    check_entries(1, (uint64_t[]){11, 12}, 2);
    append(23);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(node_log_end(lab.nodes[0]), 3);
    recover();
    check_entries(1, (uint64_t[]){11, 12, 23}, 3);
}
END_TEST

START_TEST(an_unreadable_record_ends_the_log) {
    lab_add_fault(&lab, "rot", FAULT_CORRUPT_DISK, 20 * MS, SIM_NEVER)->targets = first_node;
    lab.faults[0].records = 1;
    lab.faults[0].is_detected = true;
    lab_start(&lab, (uint64_t)_i);
    for (uint64_t value = 11; value <= 15; value++) {
        append(value);
    }
    lab_run(&lab, 30 * MS);
    uint64_t number = 0;
    size_t bytes;
    while (node_log_read(lab.nodes[0], number, &bytes) != NULL) {
        number++;
    }
    ck_assert_uint_lt(number, 5);
    recover();
    check_entries(1, (uint64_t[]){11, 12, 13, 14, 15}, number);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(node_log_end(lab.nodes[0]), number);
}
END_TEST

/* The disk is full from 10 to 30 ms. A failed write never counts, and neither does anything after it. After a
 * restart the log continues where it was. */
START_TEST(a_failed_write_and_those_behind_it_never_become_durable) {
    fail_first("full", FAULT_FULL_DISK, 10 * MS, 20 * MS);
    lab_start(&lab, 1);
    append(11);
    lab_run(&lab, 12 * MS);
    append(12);
    lab_run(&lab, 40 * MS);
    append(13);
    ck_assert_uint_eq(durable_at(SIM_SECOND), 1);
    cluster_crash(lab.cluster, 0);
    cluster_restart(lab.cluster, 0);
    lab_run(&lab, 2 * SIM_SECOND);
    recover();
    check_entries(1, (uint64_t[]){11, 13}, 2); /* the failed record got no number; a model would have stopped */
}
END_TEST

START_TEST(the_beginning_goes_from_memory_first_and_then_from_the_disk) {
    lab_start(&lab, 1);
    for (uint64_t value = 11; value <= 15; value++) {
        append(value);
    }
    durable_log_drop(&kept, 2);
    check_entries(3, (uint64_t[]){13, 14, 15}, 3);
    ck_assert_uint_eq(durable_at(10 * MS), 5);
    ck_assert_uint_eq(node_log_first(lab.nodes[0]), 0);
    durable_log_trim(lab.nodes[0], &kept);
    durable_log_restart(&kept, 100); /* a snapshot replaces the log */
    append(201);
    lab_run(&lab, 20 * MS);
    ck_assert_uint_eq(node_log_first(lab.nodes[0]), 2);
    ck_assert_uint_eq(durable_log_record(&kept, 101), 5);
    check_entries(101, (uint64_t[]){201}, 1);
    durable_log_trim(lab.nodes[0], &kept);
    let_sync();
    lab_run(&lab, 30 * MS);
    ck_assert_uint_eq(node_log_first(lab.nodes[0]), 5);
}
END_TEST

/* As in Paxos, slots are filled in any order, and more than once. */
START_TEST(entries_made_before_their_turn_are_zero_and_not_durable_until_written) {
    static const uint64_t value = 7;
    lab_start(&lab, 1);
    *(uint64_t *)durable_log_make(lab.nodes[0], &kept, 3) = value;
    durable_log_write(lab.nodes[0], &kept, 3, &value, sizeof value);
    let_sync();
    check_entries(1, (uint64_t[]){0, 0, 7}, 3);
    ck_assert_uint_eq(durable_at(10 * MS), 0);
    durable_log_write(lab.nodes[0], &kept, 1, &value, sizeof value);
    durable_log_write(lab.nodes[0], &kept, 2, &value, sizeof value);
    durable_log_write(lab.nodes[0], &kept, 3, &value, sizeof value);
    durable_log_trim(lab.nodes[0], &kept); /* the first record is replaced */
    let_sync();
    ck_assert_uint_eq(durable_at(20 * MS), 3);
    ck_assert_uint_eq(node_log_first(lab.nodes[0]), 1);
    *(uint64_t *)durable_log_at(&kept, 2) = value;
    durable_log_cut(&kept, 2);
    *(uint64_t *)durable_log_make(lab.nodes[0], &kept, 3) = value;
    check_entries(1, (uint64_t[]){0, 0, 7}, 3); /* the truncated entries are gone */
    ck_assert_uint_eq(kept.durable, 1);
    ck_assert_uint_eq(node_log_end(lab.nodes[0]), 4);
}
END_TEST

/* ---- Shared entries ---- */

static struct durable_log shared[2];

static void set_up_two(void) {
    lab_prepare(&lab, 2, 1);
    lab.systems[0].disk_sync = dist_constant(5 * MS);
}

static void start_sharing(uint64_t seed) {
    lab_start(&lab, seed);
    for (uint32_t i = 0; i < 2; i++) {
        durable_log_begin_shared(lab.nodes[i], &shared[i], 2 * sizeof(uint64_t));
    }
}

static void append_at(uint32_t node, uint64_t value) {
    durable_log_append(lab.nodes[node], &shared[node], &value, sizeof value);
    lab_tell(&lab, node, TASK_COUNT_UP, 0, 0);
}

static const uint64_t *shared_at(uint32_t node, uint64_t index) {
    return durable_log_at(&shared[node], index);
}

static uint64_t record_at(uint32_t node, uint64_t number) {
    size_t bytes = 0;
    const uint64_t *record = node_log_read(lab.nodes[node], number, &bytes);
    ck_assert_uint_eq(bytes, sizeof *record);
    return *record;
}

START_TEST(replicas_share_equal_entries_and_keep_different_ones) {
    start_sharing(1);
    append_at(0, 11);
    append_at(0, 12);
    append_at(1, 11);
    append_at(1, 99);
    ck_assert_ptr_eq(shared_at(0, 1), shared_at(1, 1));
    ck_assert_uint_eq(shared_at(0, 1)[1], 0); /* the part that was not given */
    ck_assert_uint_eq(*shared_at(0, 2), 12);
    ck_assert_uint_eq(*shared_at(1, 2), 99);
    durable_log_truncate(lab.nodes[0], &shared[0], 1);
    append_at(0, 13);
    lab_run(&lab, 20 * MS);
    append_at(0, 14); /* it would get the memory of an entry that was freed too early */
    ck_assert_uint_eq(*shared_at(1, 1), 11);
    ck_assert_uint_eq(record_at(1, 0), 11);
    ck_assert_uint_eq(record_at(0, 0), 13);
}
END_TEST

START_TEST(corruption_changes_one_disk_and_no_memory) {
    lab_add_fault(&lab, "rot", FAULT_CORRUPT_DISK, 10 * MS, SIM_NEVER)->targets = first_node;
    lab.faults[0].records = 1;
    start_sharing(1);
    append_at(0, 11);
    append_at(1, 11);
    lab_run(&lab, 20 * MS);
    ck_assert_uint_ne(record_at(0, 0), 11);
    ck_assert_uint_eq(record_at(1, 0), 11);
    ck_assert_uint_eq(*shared_at(0, 1), 11);
    ck_assert_uint_eq(*shared_at(1, 1), 11);
}
END_TEST

static void write_at(uint32_t node, uint64_t index, uint64_t value) {
    durable_log_write(lab.nodes[node], &shared[node], index, &value, sizeof value);
    lab_tell(&lab, node, TASK_COUNT_UP, 0, 0);
}

START_TEST(shared_entries_are_written_in_any_order_and_restored) {
    start_sharing(1);
    write_at(0, 3, 13);
    write_at(1, 3, 13);
    ck_assert_ptr_eq(shared_at(0, 3), shared_at(1, 3));
    ck_assert_ptr_null(shared_at(0, 2));
    write_at(0, 3, 33);
    write_at(0, 1, 11);
    lab_run(&lab, 20 * MS);
    ck_assert_uint_eq(*shared_at(0, 3), 33);
    ck_assert_uint_eq(*shared_at(1, 3), 13);
    ck_assert_uint_eq(record_at(0, 0), 13);
    durable_log_restart(&shared[0], 0);
    shared[0].next_record = 0;
    ck_assert_ptr_eq(durable_log_restore(lab.nodes[0], &shared[0], 3), shared_at(1, 3));
    durable_log_restore(lab.nodes[0], &shared[0], 3);
    durable_log_restore(lab.nodes[0], &shared[0], 1);
    ck_assert_uint_eq(*shared_at(0, 1), 11);
    ck_assert_ptr_null(shared_at(0, 2));
    ck_assert_uint_eq(*shared_at(0, 3), 33);
}
END_TEST

START_TEST(entries_that_no_log_needs_are_freed) {
    start_sharing(1);
    size_t used = 0;
    for (uint64_t round = 1; round <= 200; round++) {
        for (uint32_t node = 0; node < 2; node++) {
            append_at(node, round);
        }
        for (uint32_t node = 0; node < 2; node++) {
            durable_log_drop(&shared[node], round);
            durable_log_trim(lab.nodes[node], &shared[node]);
        }
        lab_run(&lab, (sim_time)round * 20 * MS);
        used = round == 100 ? world_state(lab.world)->used : used;
    }
    ck_assert_uint_eq(world_state(lab.world)->used, used);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("durable_log");
    TCase *tcase = tcase_create("durable_log");
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase, entries_are_durable_when_their_sync_ends);
    tcase_add_test(tcase, a_truncated_end_gives_its_record_numbers_to_what_follows);
    tcase_add_loop_test(tcase, a_torn_write_ends_the_log_before_the_first_one_that_was_under_way, 1, 20);
    tcase_add_loop_test(tcase, an_unreadable_record_ends_the_log, 1, 10);
    tcase_add_test(tcase, a_failed_write_and_those_behind_it_never_become_durable);
    tcase_add_test(tcase, the_beginning_goes_from_memory_first_and_then_from_the_disk);
    tcase_add_test(tcase, entries_made_before_their_turn_are_zero_and_not_durable_until_written);
    suite_add_tcase(suite, tcase);
    TCase *sharing = tcase_create("shared entries");
    tcase_add_checked_fixture(sharing, set_up_two, tear_down);
    tcase_add_test(sharing, replicas_share_equal_entries_and_keep_different_ones);
    tcase_add_test(sharing, corruption_changes_one_disk_and_no_memory);
    tcase_add_test(sharing, shared_entries_are_written_in_any_order_and_restored);
    tcase_add_test(sharing, entries_that_no_log_needs_are_freed);
    suite_add_tcase(suite, sharing);
    return suite;
}

#include "tests/support/check_main.h"
