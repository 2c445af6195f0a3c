/* Checks must not report correct systems as violated. Tests this, and the cost of reads, in whole runs of small
 * scenarios. */
#include "sim/base/extensions.h"
#include "tests/models/whole_run.h"

#include "tests/support/check_main.h"

/* The fast queue has the same topic and group as the slow one, whose backlog grows. No message is stuck in the fast
 * queue. */
static const char two_queues[] =
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"200s\", \"network\": "
    "{\"latency\": \"1ms\"}, \"systems\": "
    "{\"slow\": {\"model\": \"queue\"}, \"fast\": {\"model\": \"queue\"}}, \"workloads\": {"
    "\"slow\": {\"kind\": \"queue\", \"target\": \"slow\", \"clients\": 2, \"consumers\": 1, \"arrivals\": "
    "{\"uniform\": "
    "\"20/s\"}, \"work\": \"100ms\"}, "
    "\"fast\": {\"kind\": \"queue\", \"target\": \"fast\", \"clients\": 2, \"consumers\": 2, \"arrivals\": "
    "{\"uniform\": "
    "\"20/s\"}, \"work\": \"1ms\"}}, \"expect\": [{\"check\": \"no-stuck-messages\"}]}";

START_TEST(a_backlog_is_not_stuck_beside_a_fast_queue) {
    ck_assert_int_eq(whole_run_judged(two_queues, 1, "no-stuck-messages").verdict, VERDICT_HOLDS);
}
END_TEST

/* After the crash, users who have used up their limit are rejected until the two minutes end. */
static const char limiter[] =
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"60s\", \"network\": {\"latency\": \"1ms\"}, "
    "\"systems\": {"
    "\"limiter\": {\"model\": \"ratelimit\", \"nodes\": 3, \"uses\": {\"store\": \"store\"}, \"params\": {\"where\": "
    "\"store\", \"most\": 50, \"per\": \"2m\"}}, \"store\": {\"model\": \"memory\"}}, \"workload\": {\"kind\": "
    "\"requests\", \"target\": \"limiter\", \"limit\": {\"most\": 50, \"per\": \"2m\"}, \"clients\": 20, \"arrivals\": "
    "{\"poisson\": \"100/s\"}, \"keys\": {\"zipf\": {\"count\": 200}}, \"deadline\": \"1s\", \"route\": \"random\"}, "
    "\"faults\": [{\"crash\": \"limiter/1\", \"at\": \"20s\", \"for\": \"2s\"}], \"expect\": [{\"check\": "
    "\"progress\"}]}";

START_TEST(a_limiter_that_rejects_a_user_makes_progress) {
    ck_assert_int_eq(whole_run_judged(limiter, 1, "progress").verdict, VERDICT_HOLDS);
}
END_TEST

/* A value of 1 MB takes 80 ms at 100 Mbit/s, whether a client wrote it or the scenario did. */
#define READS(systems, mix)                                                                                            \
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\", "       \
    "\"bandwidth\": "                                                                                                  \
    "\"100Mbit/s\"}, \"systems\": {" systems "}, \"workload\": {\"kind\": \"kv\", \"clients\": 1, \"arrivals\": "      \
    "{\"uniform\": \"2/s\"}, \"mix\": {" mix "}, \"keys\": {\"uniform\": {\"count\": 1}}, \"value_size\": \"1MB\", "   \
    "\"deadline\": \"10s\"}}"

static const struct {
    const char *scenario;
} reads[] = {
    {READS("\"db\": {\"model\": \"transactions\"}", "\"read\": 1")},
    {READS("\"db\": {\"model\": \"transactions\"}", "\"read\": 0.5, \"write\": 0.5")},
    {READS("\"db\": {\"model\": \"paxos\", \"nodes\": 1, \"params\": {\"decrees\": \"single\"}}", "\"read\": 1")},
};

START_TEST(a_read_takes_as_long_as_its_value) {
    double half = whole_run(reads[_i].scenario, 1, "read.latency.p50");
    ck_assert_double_ge(half, 0.080);
    ck_assert_double_le(half, 0.100);
}
END_TEST

/* Consumers take several messages at a time, and send a result for each. */
static const char results[] =
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, "
    "\"systems\": {"
    "\"store\": {\"model\": \"log\", \"params\": {\"brokers\": 1, \"replication\": 1, \"min_insync\": 1, \"topics\": "
    "2}}}, "
    "\"workloads\": {\"messages\": {\"kind\": \"log\", \"clients\": 1, \"consumers\": 2, \"arrivals\": {\"uniform\": "
    "\"50/s\"}, \"until\": \"10s\", \"parts\": 4, \"work\": \"2ms\", \"outcome_topic\": 2, \"acknowledge\": "
    "\"after_work\"}, "
    "\"outcomes\": {\"kind\": \"log\", \"topic\": 2, \"clients\": 0, \"consumers\": 1}}, \"expect\": [{\"check\": "
    "\"exactly-once\"}]}";

START_TEST(each_message_has_one_result) {
    struct check_result result = whole_run_judged(results, 1, "exactly-once");
    ck_assert_msg(result.verdict == VERDICT_HOLDS, "%s", result.detail);
    ck_assert_uint_ge(result.looked_at, 500);
}
END_TEST

/* The backlog is only for replicas that reconnect. A connected replica applies all changes that arrive, however many
 * there are. */
static const char short_backlog[] =
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, "
    "\"systems\": {"
    "\"store\": {\"model\": \"memory\", \"nodes\": 3, \"params\": {\"copies\": 1, \"wait\": 1, \"backlog\": 1}}}, "
    "\"workload\": {\"kind\": \"kv\", \"clients\": 4, \"arrivals\": {\"uniform\": \"40/s\"}, \"mix\": {\"write\": 1}, "
    "\"deadline\": \"1s\"}, \"faults\": [{\"partition\": {\"isolate\": \"store/2\"}, \"at\": \"5s\", \"for\": "
    "\"300ms\"}]}";

START_TEST(a_short_backlog_does_not_hold_up_writes) {
    ck_assert_double_ge(whole_run(short_backlog, 1, "write.availability"), 0.98);
}
END_TEST

/* ---- Each broken model is reported, and the same model without its bug is not ---- */

/* After 100 s, both consumers crash with unacknowledged messages. */
#define DYING_CONSUMERS(bug)                                                                                           \
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"200s\", \"network\": {\"latency\": \"1ms\"}, "     \
    "\"systems\": "                                                                                                    \
    "{\"queue\": {\"model\": \"queue\", \"params\": {\"visibility\": \"20s\", \"bug\": \"" bug "\"}}}, \"workload\": " \
    "{\"kind\": \"queue\", \"clients\": 2, \"consumers\": 2, \"arrivals\": {\"uniform\": \"20/s\"}, \"work\": "        \
    "\"20ms\", "                                                                                                       \
    "\"time_to_crash\": \"100s\", \"downtime\": \"1s\"}, \"expect\": [{\"check\": \"no-stuck-messages\"}]}"

/* Both devices lose their connection for 15 s, and close it after 10 s. */
#define LOST_STREAMS(bug)                                                                                              \
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"200s\", \"network\": {\"latency\": \"10ms\"}, "    \
    "\"systems\": {"                                                                                                   \
    "\"shop\": {\"model\": \"rpc\", \"nodes\": 3, \"uses\": {\"store\": \"store\"}, \"params\": {\"updates\": "        \
    "\"stream\", "                                                                                                     \
    "\"bug\": \"" bug                                                                                                  \
    "\"}}, \"store\": {\"model\": \"raft\", \"nodes\": 3}}, \"workload\": {\"kind\": \"kv\", \"target\": "             \
    "\"shop\", \"clients\": 2, \"arrivals\": {\"uniform\": \"4/s\"}, \"keys\": {\"uniform\": {\"count\": 2}}, "        \
    "\"route\": "                                                                                                      \
    "\"sticky\"}, \"faults\": [{\"partition\": {\"isolate\": \"shop/3\"}, \"at\": \"20s\", \"for\": \"15s\"}], "       \
    "\"expect\": "                                                                                                     \
    "[{\"check\": \"fresh-reads\"}]}"

static const struct {
    const char *scenario, *check;
    enum verdict verdict;
} broken[] = {
    {DYING_CONSUMERS("none"), "no-stuck-messages", VERDICT_HOLDS},
    {DYING_CONSUMERS("M01"), "no-stuck-messages", VERDICT_VIOLATED},
    {LOST_STREAMS("none"), "fresh-reads", VERDICT_HOLDS},
    {LOST_STREAMS("P02"), "fresh-reads", VERDICT_VIOLATED},
};

START_TEST(what_never_arrives_is_noticed) {
    ck_assert_int_eq(whole_run_judged(broken[_i].scenario, 1, broken[_i].check).verdict, broken[_i].verdict);
}
END_TEST

/* No consumer has to read the dead-letter queue, so messages may wait there forever. */
#define DEAD_LETTERS(params)                                                                                           \
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"9s\", \"systems\": {\"queue\": {\"model\": "       \
    "\"queue\", "                                                                                                      \
    "\"params\": {" params "}}}, \"workload\": {\"kind\": \"queue\", \"clients\": 2, \"consumers\": 1, \"arrivals\": " \
    "{\"uniform\": \"20/s\"}}}"

START_TEST(dead_letters_may_wait) {
    const char *check = "no-stuck-messages";
    ck_assert(whole_run_claims(DEAD_LETTERS("\"dead_letters\": 4"), check));
    ck_assert(whole_run_claims(DEAD_LETTERS("\"max_deliveries\": 1"), check)); /* dropped */
    ck_assert(!whole_run_claims(DEAD_LETTERS("\"dead_letters\": 4, \"max_deliveries\": 1"), check));
    ck_assert(!whole_run_claims(DEAD_LETTERS("\"dead_letters\": 4, \"full\": \"dead_letter\""), check));
}
END_TEST

/* The leader goes deaf, and its clock is so fast that it stands again before the timer of any other node can fire. */
static const char deaf_candidate[] =
    "{\"defaults\": \"textbook\", \"duration\": \"8s\", \"systems\": {\"store\": {\"model\": \"paxos\", \"nodes\": 3, "
    "\"params\": "
    "{\"leader_timeout\": [\"210ms\", \"260ms\"], \"first_leader\": 2}, \"clock\": {\"drift_ppm\": [0, 300000, 0]}}}, "
    "\"workload\": {\"kind\": \"kv\", \"clients\": 3, \"arrivals\": {\"poisson\": \"20/s\"}, \"deadline\": \"300ms\"}, "
    "\"faults\": [{\"at\": \"1s\", \"for\": \"6s\", \"partition\": {\"one-way\": {\"from\": [\"store/1\", "
    "\"store/3\"], "
    "\"to\": \"store/2\"}}}], \"expect\": [{\"check\": \"majority-serves\"}]}";

START_TEST(a_deaf_candidate_does_not_hold_up_the_others) {
    ck_assert_int_eq(whole_run_judged(deaf_candidate, (uint64_t)_i, "majority-serves").verdict, VERDICT_HOLDS);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("accused");
    TCase *tests = tcase_create("accused");
    tcase_add_test(tests, a_backlog_is_not_stuck_beside_a_fast_queue);
    if (has_extensions) {
        tcase_add_test(tests, a_limiter_that_rejects_a_user_makes_progress);
    }
    /* The first two rows of `reads` and the last two of `broken` have models of extensions. */
    tcase_add_loop_test(tests, a_read_takes_as_long_as_its_value, has_extensions ? 0 : 2,
                        (int)(sizeof reads / sizeof reads[0]));
    tcase_add_test(tests, each_message_has_one_result);
    tcase_add_test(tests, a_short_backlog_does_not_hold_up_writes);
    tcase_add_loop_test(tests, what_never_arrives_is_noticed, 0,
                        has_extensions ? (int)(sizeof broken / sizeof broken[0]) : 2);
    tcase_add_test(tests, dead_letters_may_wait);
    tcase_add_loop_test(tests, a_deaf_candidate_does_not_hold_up_the_others, 1, 4);
    suite_add_tcase(suite, tests);
    return suite;
}
