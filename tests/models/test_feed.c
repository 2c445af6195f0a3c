/* News feeds, in whole runs of small scenarios. Every message takes a millisecond. */
#include "sim/base/text.h"

#include <stdio.h>
#include <string.h>

#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

struct plan {
    const char *params, *graph, *workload, *faults, *store, *uses; /* NULL: see below */
};

#define OR(given, otherwise) ((given) != NULL ? (given) : (otherwise))
#define EVERYTHING                                                                                                     \
    "\"mix\": {\"load\": 0.5, \"post\": 0.25, \"follow\": 0.1, \"unfollow\": 0.1, \"retract\": 0.05}, "                \
    "\"arrivals\": {\"poisson\": \"200/s\"}"

static const char *write_scenario(struct text *text, struct plan plan) {
    text_add(
        text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"inputs\": {\"graph\": {\"users\": 200, %s}}, \"systems\": {"
        "\"feed\": {\"model\": \"feed\", \"nodes\": 3, \"params\": {%s}, \"uses\": {\"timelines\": \"store\", "
        "\"posts\": \"store\", \"follows\": \"store\", \"queue\": \"queue\"%s}}, "
        "\"store\": %s, \"pages\": {\"model\": \"memory\", \"nodes\": 1}, "
        "\"queue\": {\"model\": \"queue\", \"nodes\": 1, \"params\": {\"visibility\": \"1s\"}}}, \"faults\": [%s], "
        "\"workload\": {\"kind\": \"feed\", \"target\": \"feed\", \"clients\": 10, \"until\": \"12s\", %s}, "
        "\"expect\": [{\"check\": \"timelines\"}]}",
        OR(plan.graph, "\"followers\": {\"power\": {\"least\": 5}}, \"active\": 0.8"), plan.params, OR(plan.uses, ""),
        OR(plan.store, "{\"model\": \"memory\", \"nodes\": 3}"), OR(plan.faults, ""), OR(plan.workload, EVERYTHING));
    return text->bytes;
}

static double measure(struct plan plan, const char *metric) {
    struct text text = {0};
    double value = whole_run(write_scenario(&text, plan), 1, metric);
    text_free(&text);
    return value;
}

static struct check_result judge(struct plan plan, uint64_t seed) {
    struct text text = {0};
    struct check_result result = whole_run_judged(write_scenario(&text, plan), seed, "timelines");
    text_free(&text);
    return result;
}

/* ---- Pages of users ---- */

#define RAFT "{\"model\": \"raft\", \"nodes\": 3}"

static const struct plan right_ones[] = {
    {.params = "\"fanout\": \"push\""},
    {.params = "\"fanout\": \"pull\""},
    {.params = "\"threshold\": 8"},
    {.params = "\"threshold\": 8, \"acknowledge\": \"each\", \"batch\": 1, \"window\": 1, \"workers\": 1"},
    {.params = "\"threshold\": 8", .store = RAFT},
    {.params = "\"fanout\": \"pull\"", .store = RAFT},
    {.params = "\"threshold\": 8, \"fresh\": \"1s\"", .uses = ", \"cache\": \"pages\""},
};

START_TEST(pages_have_what_they_should_have) {
    struct check_result result = judge(right_ones[_i], 1);
    ck_assert_msg(result.verdict == VERDICT_HOLDS, "%s: %s", right_ones[_i].params, result.detail);
    ck_assert_uint_gt(result.looked_at, 900);
}
END_TEST

/* Each feed node crashes now and then, in the middle of its work. */
#define DEATHS                                                                                                         \
    "{\"at\": \"1s\", \"every\": \"900ms\", \"count\": 10, \"for\": \"100ms\", \"crash\": \"feed/1\"}, "               \
    "{\"at\": \"1.3s\", \"every\": \"900ms\", \"count\": 10, \"for\": \"100ms\", \"crash\": \"feed/2\"}"

/* A user who only follows users that never posted has an empty page, which is judged like any other. */
START_TEST(empty_pages_are_judged_too) {
    struct plan plan = {.params = "\"fanout\": \"push\"",
                        .workload = "\"mix\": {\"load\": 1}, \"arrivals\": {\"uniform\": \"10/s\"}"};
    struct check_result result = judge(plan, 1);
    ck_assert_int_eq(result.verdict, VERDICT_INCONCLUSIVE); /* without a post, no page could be wrong */
    ck_assert_uint_ge(result.looked_at, 120);               /* loads within 12 s, plus the final loads */
}
END_TEST

START_TEST(no_post_is_lost_when_workers_die) {
    struct plan plan = {.params = "\"fanout\": \"push\", \"batch\": 1, \"window\": 1", .faults = DEATHS};
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct check_result result = judge(plan, seed);
        ck_assert_msg(result.verdict == VERDICT_HOLDS, "seed %d: %s", (int)seed, result.detail);
    }
}
END_TEST

#define SLOWLY "\"fanout\": \"push\", \"batch\": 1, \"window\": 1, "
#define QUEUE_AWAY "{\"at\": \"5s\", \"for\": \"3s\", \"crash\": \"queue/1\"}"

static const struct {
    struct plan plan;
    const char *accusation;
} broken_ones[] = {
    {{.params = "\"fanout\": \"push\", \"bug\": \"F01\"",
      .workload = "\"mix\": {\"post\": 0.7, \"follow\": 0.3}, \"arrivals\": {\"poisson\": \"300/s\"}, "
                  "\"posters\": {\"uniform\": {\"count\": 10}}, \"page\": 64"},
     "must have arrived"},
    {{.params = SLOWLY "\"bug\": \"F02\"", .faults = DEATHS}, "twice"},
    {{.params = SLOWLY "\"bug\": \"early-acknowledgement\"", .faults = DEATHS}, "must have arrived"},
    {{.params = "\"threshold\": 8, \"bug\": \"two-counts\""}, "must have arrived"},
    {{.params = "\"fanout\": \"push\", \"bug\": \"unsure-job\"", .faults = QUEUE_AWAY}, "must have arrived"},
};

START_TEST(each_broken_rule_shows) {
    struct plan right = broken_ones[_i].plan;
    struct check_result result = judge(right, 1);
    ck_assert_msg(result.verdict == VERDICT_VIOLATED, "%s", right.params);
    ck_assert_msg(strstr(result.detail, broken_ones[_i].accusation) != NULL, "%s", result.detail);
}
END_TEST

/* ---- Cost ---- */

/* Only user 1 posts. That user has 150 followers. */
#define CELEBRITY "\"followers\": {\"power\": {\"least\": 5, \"most\": 20}}, \"celebrities\": [150]"
#define HE_POSTS                                                                                                       \
    "\"mix\": {\"post\": 0.5, \"load\": 0.5}, \"posters\": {\"uniform\": {\"count\": 1}}, "                            \
    "\"arrivals\": {\"poisson\": \"2/s\"}"

START_TEST(a_post_is_pushed_to_each_follower_below_the_threshold) {
    struct plan plan = {.params = "\"threshold\": 151", .graph = CELEBRITY, .workload = HE_POSTS};
    ck_assert_double_eq(measure(plan, "feed.writes.mean"), 150);
    plan.params = "\"threshold\": 150";
    ck_assert_double_eq(measure(plan, "feed.writes.max"), 0);
}
END_TEST

/* A batch of ten takes two milliseconds. There are fifteen batches, sent one after another or all at once. */
START_TEST(no_more_batches_are_under_way_than_the_window_lets) {
    struct plan plan = {.params = "\"fanout\": \"push\", \"batch\": 10, \"window\": 1",
                        .graph = CELEBRITY,
                        .workload = HE_POSTS,
                        .store = "{\"model\": \"memory\", \"nodes\": 1}"};
    double one = measure(plan, "feed.last.time.min");
    plan.params = "\"fanout\": \"push\", \"batch\": 10, \"window\": 15";
    ck_assert_double_eq_tol(one - measure(plan, "feed.last.time.min"), 14 * 0.002, 1e-9);
}
END_TEST

/* One round trip goes to the feed, one fetches the lists, and one fetches the posts. */
START_TEST(a_page_takes_three_round_trips) {
    struct plan plan = {.params = "\"fanout\": \"pull\"", .graph = CELEBRITY, .workload = HE_POSTS};
    ck_assert_double_eq_tol(measure(plan, "load.latency.max"), 0.006, 1e-9);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("feed");
    TCase *tests = tcase_create("feed");
    tcase_set_timeout(tests, 60);
    tcase_add_loop_test(tests, pages_have_what_they_should_have, 0, (int)(sizeof right_ones / sizeof right_ones[0]));
    tcase_add_test(tests, empty_pages_are_judged_too);
    tcase_add_test(tests, no_post_is_lost_when_workers_die);
    tcase_add_loop_test(tests, each_broken_rule_shows, 0, (int)(sizeof broken_ones / sizeof broken_ones[0]));
    tcase_add_test(tests, a_post_is_pushed_to_each_follower_below_the_threshold);
    tcase_add_test(tests, no_more_batches_are_under_way_than_the_window_lets);
    tcase_add_test(tests, a_page_takes_three_round_trips);
    suite_add_tcase(suite, tests);
    return suite;
}
