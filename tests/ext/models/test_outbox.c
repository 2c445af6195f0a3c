/* How relays share the work of an outbox. Every message takes 1 ms, and disks take no time, so the moments at which a
 * relay does something follow from counting its messages. */
#include "sim/base/text.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

static double measure(const char *params, const char *nodes, const char *duration, const char *load,
                      const char *metric) {
    struct text text = {0};
    text_add(&text,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"%s\", \"network\": {\"latency\": "
             "\"1ms\"}, \"systems\": {"
             "\"shop\": {\"model\": \"outbox\", \"nodes\": %s, \"params\": {%s}, "
             "\"uses\": {\"orders\": \"db\", \"events\": \"queue\", \"shipments\": \"db\"}}, "
             "\"db\": {\"model\": \"memory\", \"nodes\": 1}, "
             "\"queue\": {\"model\": \"queue\", \"nodes\": 1, \"params\": {\"mirrors\": \"none\"}}}, "
             "\"workload\": {\"kind\": \"payments\", \"target\": \"shop\", %s}",
             duration, nodes, params, load);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

#define HUNDRED_ORDERS                                                                                                 \
    "\"clients\": 100, \"from\": \"1s\", \"until\": \"1.01s\", \"arrivals\": {\"uniform\": \"10000/s\"}}"

/* The relay gets the rows at 1024 ms. Sending a batch takes 2 ms, and recording it as sent takes 2 ms. So the relay
 * begins a batch every 4 ms: 20 of them until 1101 ms. */
START_TEST(a_relay_sends_one_batch_after_the_other) {
    ck_assert_double_eq(measure("\"batch\": 1", "1", "1101ms", HUNDRED_ORDERS, "outbox.sent.count"), 20);
    ck_assert_double_eq(measure("\"batch\": 3", "1", "1101ms", HUNDRED_ORDERS, "outbox.sent.count"), 60);
    ck_assert_double_eq(measure("\"batch\": 1000", "1", "1025ms", HUNDRED_ORDERS, "outbox.sent.count"), 100);
}
END_TEST

/* The queue has all events at 1025 ms, and delivers the first one to the waiting receiver. It is shipped at 1028 ms.
 * Acknowledging, receiving and shipping take 2 ms each, so the next batch follows every 6 ms. */
START_TEST(a_receiver_ships_one_batch_after_the_other) {
    ck_assert_double_eq(measure("\"receive_batch\": 1", "1", "1041ms", HUNDRED_ORDERS, "outbox.known.count"), 3);
    ck_assert_double_eq(measure("\"receive_batch\": 10", "1", "1041ms", HUNDRED_ORDERS, "outbox.known.count"), 21);
}
END_TEST

/* All relays read the outbox at the same moments. */
START_TEST(only_relays_that_lock_nothing_send_rows_of_one_another) {
    ck_assert_double_eq(measure("\"relays\": \"partitioned\"", "3", "3s", HUNDRED_ORDERS, "outbox.sent.count"), 100);
    ck_assert_double_eq(measure("\"relays\": \"locked\"", "3", "3s", HUNDRED_ORDERS, "outbox.sent.count"), 100);
    ck_assert_double_eq(measure("\"relays\": \"unlocked\"", "3", "3s", HUNDRED_ORDERS, "outbox.sent.count"), 300);
    ck_assert_double_eq(measure("\"relays\": \"unlocked\"", "3", "3s", HUNDRED_ORDERS, "outbox.known.sum"), 200);
}
END_TEST

#define ONE_ORDER(crashed)                                                                                             \
    "\"from\": \"1s\", \"until\": \"1.001s\", \"arrivals\": {\"uniform\": \"1000/s\"}}, "                              \
    "\"faults\": [{\"at\": \"1023.5ms\", \"crash\": \"" crashed "\"}]"

/* Both relays find the row of the order at 1022 ms, and try to lock it. The relay of shop/1 gets the lock, and crashes
 * before it sends the event. The other relay reads again, finds the lock at 1026 ms, and reads the outbox every 102 ms
 * from then on. At 2046 ms the lock expires, after a second. The relay locks the row (2 ms) and sends the event to the
 * queue (1 ms), from which a receiver gets it (1 ms) and ships the order (2 ms). */
START_TEST(another_relay_sends_what_a_crashed_one_had_locked) {
    const char *locked = "\"relays\": \"locked\", \"lock_time\": \"1s\"", *load = ONE_ORDER("shop/1");
    ck_assert_double_eq_tol(measure(locked, "2", "5s", load, "outbox.delivery.time.max"), 1.052, 1e-9);
    ck_assert_double_eq(measure(locked, "2", "5s", load, "outbox.taken_over.sum"), 1);
}
END_TEST

/* Either the node that wrote the row crashes, or the other one. */
START_TEST(a_partitioned_row_waits_for_its_node) {
    double first = measure("", "2", "5s", ONE_ORDER("shop/1"), "outbox.sent.count");
    double second = measure("", "2", "5s", ONE_ORDER("shop/2"), "outbox.sent.count");
    ck_assert_double_eq(first + second, 1);
}
END_TEST

START_TEST(relays_share_no_outbox_that_notifies_them) {
    whole_run_refused("{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {\"shop\": "
                      "{\"model\": \"outbox\", "
                      "\"params\": {\"publish\": \"captured\", \"relays\": \"locked\"}, \"uses\": {\"orders\": \"db\", "
                      "\"events\": \"queue\", \"shipments\": \"db\"}}, \"db\": {\"model\": \"raft\"}, \"queue\": "
                      "{\"model\": \"queue\"}}, \"workload\": {\"kind\": \"payments\", \"target\": \"shop\"}}",
                      "expected relays partitioned");
}
END_TEST

START_TEST(the_delivery_time_ignores_the_clocks) {
    const char *skewed = "1, \"clock\": {\"offset\": [\"60s\"]}";
    ck_assert_double_eq(measure("", skewed, "2s", HUNDRED_ORDERS, "outbox.delivery.time.max"),
                        measure("", "1", "2s", HUNDRED_ORDERS, "outbox.delivery.time.max"));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("outbox");
    TCase *relays = tcase_create("relays");
    tcase_add_test(relays, a_relay_sends_one_batch_after_the_other);
    tcase_add_test(relays, a_receiver_ships_one_batch_after_the_other);
    tcase_add_test(relays, only_relays_that_lock_nothing_send_rows_of_one_another);
    tcase_add_test(relays, another_relay_sends_what_a_crashed_one_had_locked);
    tcase_add_test(relays, a_partitioned_row_waits_for_its_node);
    tcase_add_test(relays, relays_share_no_outbox_that_notifies_them);
    tcase_add_test(relays, the_delivery_time_ignores_the_clocks);
    suite_add_tcase(suite, relays);
    return suite;
}
