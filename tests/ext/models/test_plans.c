/* DNS plans: a late enactor restores an old plan, unless it compares the plans' ages. */
#include "tests/models/whole_run.h"

#include "tests/support/check_main.h"

#define SCENARIO(guard, fault)                                                                                         \
    "{\"title\": \"plans\", \"defaults\": \"textbook\", \"duration\": \"120s\","                                       \
    " \"systems\": {\"names\": {\"model\": \"plans\", \"nodes\": 3, \"params\": {\"guard\": \"" guard                  \
    "\", \"takes\": [\"500ms\", \"600ms\"]}, \"uses\": {\"store\": \"store\"}}, \"store\": {\"model\": \"raft\", "     \
    "\"nodes\": 3}},"                                                                                                  \
    " \"workload\": {\"kind\": \"requests\", \"target\": \"names\", \"arrivals\": {\"uniform\": \"10/s\"}, \"from\": " \
    "\"15s\"}," fault "}"
/* The first enactor reads the plan at 41.7 s and would write at 42.2 s. */
#define LATE "\"faults\": [{\"at\": \"42s\", \"for\": \"40s\", \"pause\": \"names/2\"}]"

START_TEST(a_late_enactor_deletes_the_record_for_ever) {
    ck_assert_double_gt(whole_run(SCENARIO("none", LATE), 1, "plans.stuck.count"), 5);
    ck_assert_double_lt(whole_run(SCENARIO("none", LATE), 1, "request.availability"), 0.7);
}
END_TEST

START_TEST(one_that_compares_does_no_harm) {
    ck_assert(!(whole_run(SCENARIO("compare", LATE), 1, "plans.stuck.count") > 0));
    ck_assert(!(whole_run(SCENARIO("none", "\"faults\": []"), 1, "plans.stuck.count") > 0));
    ck_assert_double_eq(whole_run(SCENARIO("none", "\"faults\": []"), 1, "request.availability"), 1);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("plans");
    TCase *tests = tcase_create("plans");
    tcase_add_test(tests, a_late_enactor_deletes_the_record_for_ever);
    tcase_add_test(tests, one_that_compares_does_no_harm);
    suite_add_tcase(suite, tests);
    return suite;
}
