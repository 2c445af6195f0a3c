/* Terms, votes and majorities, shared by Raft, queues and single-leader stores. */
#include "models/consensus/ballot.h"
#include "tests/machine/lab.h"

#include <check.h>

static struct lab lab;
static struct ballot ballot;

static void set_up(void) {
    lab_prepare(&lab, 3, 1);
    lab.systems[0].disk_sync = dist_constant(5 * SIM_MILLISECOND);
    lab_start(&lab, 1);
    ballot_begin(&ballot, 0);
}

static void tear_down(void) {
    lab_free(&lab);
}

START_TEST(a_term_has_one_vote_and_a_repeated_request_gets_it_again) {
    struct node *node = lab.nodes[0];
    ballot_enter(node, &ballot, 4, NODE_NONE);
    ck_assert(!ballot_grant(node, &ballot, 1, 3));
    ck_assert(!ballot_grant(node, &ballot, 1, 5));
    ck_assert(ballot_grant(node, &ballot, 1, 4));
    ck_assert(!ballot_grant(node, &ballot, 2, 4));
    disk_ticket written = ballot.ticket;
    ck_assert(ballot_grant(node, &ballot, 1, 4));
    ck_assert_uint_eq(ballot.ticket, written);
    ballot_stand(node, &ballot);
    ck_assert_uint_eq(ballot.term, 5);
    ck_assert(!ballot_grant(node, &ballot, 1, 5));
}
END_TEST

START_TEST(a_vote_survives_a_restart_unless_the_log_has_a_later_term) {
    struct node *node = lab.nodes[0];
    ballot_enter(node, &ballot, 4, 2);
    lab_tell(&lab, 0, TASK_COUNT_UP, 0, 0); /* a sync begins at the end of a handler */
    lab_run(&lab, SIM_SECOND);
    struct ballot after;
    ballot_begin(&after, 0);
    ballot_recover(node, &after, 4);
    ck_assert_uint_eq(after.term, 4);
    ck_assert_uint_eq(after.voted_for, 2);
    ballot_recover(node, &after, 6);
    ck_assert_uint_eq(after.term, 6);
    ck_assert_uint_eq(after.voted_for, NODE_NONE);
}
END_TEST

START_TEST(the_later_last_term_wins_and_then_the_longer_log) {
    ck_assert(ballot_is_up_to_date(3, 1, 2, 9));
    ck_assert(!ballot_is_up_to_date(2, 9, 3, 1));
    ck_assert(ballot_is_up_to_date(2, 5, 2, 5));
    ck_assert(!ballot_is_up_to_date(2, 4, 2, 5));
}
END_TEST

START_TEST(a_majority_is_more_than_half_of_the_voters) {
    ck_assert(ballot_has_majority(0x3, 0x7));
    ck_assert(!ballot_has_majority(0x3, 0xf));  /* two of four */
    ck_assert(!ballot_has_majority(0x38, 0x7)); /* of no voter */
    ck_assert(ballot_has_majority(ballot_first_nodes(33), ballot_first_nodes(64)));
    ck_assert(!ballot_has_majority(ballot_first_nodes(32), ballot_first_nodes(64)));
    ck_assert_uint_eq(ballot_majority_value((uint64_t[]){7, 9, 3}, 3), 7);
    ck_assert_uint_eq(ballot_majority_value((uint64_t[]){7, 9, 3, 8}, 4), 7); /* three of four have it */
    ck_assert_uint_eq(ballot_majority_value((uint64_t[]){5}, 1), 5);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("ballot");
    TCase *tcase = tcase_create("ballot");
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase, a_term_has_one_vote_and_a_repeated_request_gets_it_again);
    tcase_add_test(tcase, a_vote_survives_a_restart_unless_the_log_has_a_later_term);
    tcase_add_test(tcase, the_later_last_term_wins_and_then_the_longer_log);
    tcase_add_test(tcase, a_majority_is_more_than_half_of_the_voters);
    suite_add_tcase(suite, tcase);
    return suite;
}

#include "tests/support/check_main.h"
