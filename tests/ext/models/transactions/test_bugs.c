/* Databases with a broken rule are caught in whole runs under load, and correct ones are not reported. */
#include "sim/base/text.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#include <string.h>

static struct check_result judge(const char *params, const char *faults, const char *check) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"network\": {\"latency\": \"0.2ms\"}, "
        "\"systems\": {\"db\": {\"model\": \"transactions\", \"disk\": {\"sync\": \"0.5ms\"}, \"params\": {%s}}}, "
        "\"faults\": [%s], \"workload\": {\"kind\": \"append\", \"clients\": 10, \"arrivals\": {\"poisson\": "
        "\"500/s\"}, \"until\": \"18s\", \"keys\": {\"uniform\": {\"count\": 10}}}, \"expect\": [{\"check\": \"%s\"}]}",
        params, faults, check);
    struct check_result result = whole_run_judged(text.bytes, 1, check);
    text_free(&text);
    return result;
}

#define POWER_FAILS "{\"at\": \"1s\", \"every\": \"1s\", \"count\": 15, \"for\": \"50ms\", \"torn-write\": \"db/1\"}"

static const struct {
    const char *params, *bug, *faults, *check;
} broken_ones[] = {
    {"\"control\": \"snapshot\", \"level\": \"repeatable_read\"", "T01", "", "snapshot-isolation"},
    {"\"control\": \"snapshot\"", "T02", "", "strict-serializable"},
    {"\"control\": \"optimistic\"", "T03", "", "strict-serializable"},
    {"\"control\": \"locks\"", "T04", POWER_FAILS, "strict-serializable"},
};

START_TEST(broken_rule_is_caught_and_the_right_one_is_not_accused) {
    struct text broken = {0};
    text_add(&broken, "%s, \"bug\": \"%s\"", broken_ones[_i].params, broken_ones[_i].bug);
    struct check_result result = judge(broken.bytes, broken_ones[_i].faults, broken_ones[_i].check);
    ck_assert_msg(result.verdict == VERDICT_VIOLATED, "%s", broken.bytes);
    result = judge(broken_ones[_i].params, broken_ones[_i].faults, broken_ones[_i].check);
    ck_assert_msg(result.verdict == VERDICT_HOLDS, "%s: %s", broken_ones[_i].params, result.detail);
    ck_assert_uint_gt(result.looked_at, 7000);
    text_free(&broken);
}
END_TEST

/* At the boot, the torn end of the log is truncated, but the disk may be too full for that. */
START_TEST(what_follows_a_torn_record_survives_the_next_crash) {
    struct check_result result =
        judge("\"control\": \"locks\"",
              POWER_FAILS
              ", {\"at\": \"1.04s\", \"every\": \"1s\", \"count\": 15, \"for\": \"30ms\", \"full-disk\": \"db/1\"}",
              "strict-serializable");
    ck_assert_msg(result.verdict == VERDICT_HOLDS, "%s", result.detail);
}
END_TEST

/* Writes to such a disk take no time, whether it accepts them or not. */
START_TEST(a_torn_record_on_a_full_disk_does_not_stop_the_clock) {
    double served = whole_run(
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"17s\", \"systems\": {\"db\": {\"model\": "
        "\"transactions\", \"disk\": "
        "{\"when\": {\"every\": \"80ms\"}}}}, \"faults\": [" POWER_FAILS
        ", {\"at\": \"1.04s\", \"every\": \"1s\", \"count\": 15, \"for\": \"30ms\", \"full-disk\": \"db/1\"}], "
        "\"workload\": {\"kind\": \"append\", \"clients\": 10, \"arrivals\": {\"poisson\": \"100/s\"}}}",
        1, "transaction.availability");
    ck_assert_double_gt(served, 0.8);
}
END_TEST

/* ---- Invalid databases ---- */

static const struct {
    const char *settings, *problem;
} refusals[] = {
    {"\"nodes\": 3", "the model \"transactions\" is a single server; expected \"nodes\": 1"},
    {"\"params\": {\"control\": \"snapshot\", \"level\": \"read_uncommitted\"}", "expected the level read_committed"},
    {"\"params\": {\"control\": \"optimistic\", \"level\": \"read_committed\"}", "expected serializable"},
};

START_TEST(combination_without_sense_is_refused_with_the_reason) {
    struct text text = {0};
    text_add(&text,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {\"db\": {\"model\": "
             "\"transactions\", %s}}}",
             refusals[_i].settings);
    whole_run_refused(text.bytes, refusals[_i].problem);
    text_free(&text);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("bugs of transactions");
    TCase *cases = tcase_create("bugs");
    tcase_set_timeout(cases, 60);
    tcase_add_loop_test(cases, broken_rule_is_caught_and_the_right_one_is_not_accused, 0,
                        (int)(sizeof broken_ones / sizeof broken_ones[0]));
    tcase_add_test(cases, what_follows_a_torn_record_survives_the_next_crash);
    tcase_add_test(cases, a_torn_record_on_a_full_disk_does_not_stop_the_clock);
    tcase_add_loop_test(cases, combination_without_sense_is_refused_with_the_reason, 0,
                        (int)(sizeof refusals / sizeof refusals[0]));
    suite_add_tcase(suite, cases);
    return suite;
}
