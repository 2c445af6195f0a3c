/* Applications that work under a lock, in whole runs of small scenarios: every message takes 1 ms, and apart from
 * that only the work takes time. */
#include "tests/support/check_main.h"

#include "sim/base/text.h"

#include "tests/models/whole_run.h"

struct plan {
    /* params: the lock's parameters; locks: the system that stores it; NULL: none. */
    const char *params, *locks, *faults, *work;
    int clients;
};

#define STORE "\"model\": \"memory\", \"nodes\": 1"
#define FIVE_STORES "\"model\": \"memory\", \"nodes\": 5"
#define ZOOKEEPER "\"model\": \"zab\", \"nodes\": 3"

/* Each client has its own application, and increments one key through it from the first second on. */
static double measure(struct plan plan, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"app\": {\"model\": \"lock\", \"nodes\": %d, \"uses\": {\"resource\": \"data\", "
        "\"locks\": \"locks\"}, \"params\": {\"work\": %s, %s}}, \"locks\": {%s}, "
        "\"data\": {\"model\": \"memory\", \"nodes\": 1, \"params\": {\"remember\": true}}}, "
        "\"faults\": [%s], \"workload\": {\"kind\": \"lock\", \"target\": \"app\", \"clients\": %d, "
        "\"route\": \"sticky\", \"arrivals\": {\"closed\": {\"think\": \"1ms\"}}, "
        "\"from\": \"1s\", \"until\": \"15s\", \"deadline\": \"10s\"}}",
        plan.clients, plan.work != NULL ? plan.work : "\"10ms\"", plan.params, plan.locks,
        plan.faults != NULL ? plan.faults : "", plan.clients);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

/* ---- Cost of a free lock ---- */

static const struct {
    const char *params, *locks;
    double wait;
} costs[] = {
    {"\"lock\": \"none\"", STORE, 0},
    {"\"lock\": \"redlock\"", FIVE_STORES, 0.002}, /* all nodes at once */
    {"\"lock\": \"lease\"", STORE, 0.004},         /* a read, and a cas */
    {"\"lock\": \"row\"", STORE, 0.004},
};

START_TEST(free_lock_takes_as_many_round_trips_as_it_has_steps) {
    struct plan plan = {.params = costs[_i].params, .locks = costs[_i].locks, .clients = 1};
    ck_assert_double_eq_tol(measure(plan, "lock.wait.time.max"), costs[_i].wait, 1e-9);
    ck_assert_double_eq_tol(measure(plan, "lock.hold.time.max"), 0.014, 1e-9); /* a read, the work, a write */
}
END_TEST

/* About 500 work times with mean 20 ms and standard deviation 5 ms: four standard errors are 0.9 ms. */
START_TEST(holder_works_as_long_as_a_distribution_says) {
    struct plan plan = {.params = costs[0].params,
                        .locks = STORE,
                        .work = "{\"gamma\": {\"shape\": 16, \"mean\": \"20ms\"}}",
                        .clients = 1};
    ck_assert_double_eq_tol(measure(plan, "lock.hold.time.mean"), 0.024, 0.0009); /* a read, the work, a write */
}
END_TEST

/* ---- Waiting applications ---- */

static double woken_per_release(const char *params, const char *locks) {
    struct plan plan = {.params = params, .locks = locks, .clients = 8};
    double releases = measure(plan, "lock.releases.count");
    ck_assert_double_ge(releases, 300);
    return measure(plan, "lock.woken.count") / releases;
}

START_TEST(in_a_queue_one_is_woken) {
    ck_assert_double_eq_tol(woken_per_release("\"lock\": \"sequential\"", ZOOKEEPER), 1, 0.05);
}
END_TEST

START_TEST(without_a_queue_all_are_woken) {
    ck_assert_double_ge(woken_per_release("\"lock\": \"lease\"", STORE), 6);
    ck_assert_double_ge(woken_per_release("\"lock\": \"sequential\", \"herd\": true", ZOOKEEPER), 6);
}
END_TEST

#define DEATH "{\"name\": \"death\", \"at\": \"5s\", \"for\": \"10s\", \"crash\": \"app/1\"}"

#define MOST_DIE                                                                                                       \
    "{\"name\": \"death\", \"at\": \"5s\", \"for\": \"10s\", \"crash\": [\"app/1\", \"app/2\", \"app/3\", \"app/4\"]}"

START_TEST(lock_of_a_dead_holder_is_free_when_it_expires) {
    struct plan plan = {.params = "\"lock\": \"sequential\", \"ttl\": \"3s\"",
                        .work = "\"100ms\"",
                        .locks = ZOOKEEPER,
                        .faults = MOST_DIE,
                        .clients = 5};
    double wait = measure(plan, "takeover.time.max");
    ck_assert_double_ge(wait, 2); /* a third of the lease had passed at the last renewal */
    ck_assert_double_le(wait, 3.5);
}
END_TEST

#define FAR_AWAY                                                                                                       \
    "{\"name\": \"far\", \"at\": \"0s\", \"for\": \"20s\", \"degrade\": {\"to\": \"locks\", \"delay\": \"400ms\"}}"

START_TEST(an_application_that_gets_an_expired_lock_does_not_work) {
    struct plan plan = {.params = "\"lock\": \"lease\", \"ttl\": \"300ms\", \"gives_up\": true",
                        .locks = STORE,
                        .faults = FAR_AWAY,
                        .clients = 2};
    ck_assert_double_eq(measure(plan, "lock.hold.time.count"), 0);
    plan.params = "\"lock\": \"lease\", \"ttl\": \"1s\", \"gives_up\": true";
    ck_assert_double_gt(measure(plan, "lock.hold.time.count"), 0);
}
END_TEST

START_TEST(row_of_a_dead_holder_stays_locked) {
    struct plan plan = {.params = "\"lock\": \"row\", \"ttl\": \"0s\"", .locks = STORE, .faults = DEATH, .clients = 2};
    double before = measure(plan, "lock.releases.count");
    plan.params = "\"lock\": \"row\", \"ttl\": \"1s\"";
    ck_assert_double_ge(measure(plan, "lock.releases.count"), before + 100);
}
END_TEST

/* ---- Unsuitable systems ---- */

static const struct {
    const char *lock, *uses, *problem;
} refusals[] = {
    {"sequential", "\"resource\": \"data\", \"locks\": \"etcd\"",
     "the model \"raft\" of \"etcd\" cannot be used as \"locks\": the lock is sequential; expected a store that keeps "
     "its "
     "keys "
     "in order"},
    {"redlock", "\"resource\": \"data\", \"locks\": \"etcd\"", "expected independent nodes"},
    {"lease", "\"resource\": \"etcd\", \"locks\": \"etcd\"", "it does not look at fencing tokens"},
    {"lease", "\"resource\": \"data\"", "the model \"lock\" has no \"locks\": expected a system that keeps the locks"},
};

START_TEST(system_that_will_not_do_is_refused_with_the_reason) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"1s\", \"systems\": {\"app\": {\"model\": "
        "\"lock\", "
        "\"uses\": {%s}, \"params\": {\"lock\": \"%s\"}}, \"etcd\": {\"model\": \"raft\", \"nodes\": 3}, \"data\": "
        "{\"model\": \"memory\"}}, \"workload\": {\"kind\": \"lock\", \"target\": \"app\"}}",
        refusals[_i].uses, refusals[_i].lock);
    whole_run_refused(text.bytes, refusals[_i].problem);
    text_free(&text);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("lock");
    TCase *cases = tcase_create("lock");
    tcase_add_loop_test(cases, free_lock_takes_as_many_round_trips_as_it_has_steps, 0,
                        (int)(sizeof costs / sizeof costs[0]));
    tcase_add_test(cases, holder_works_as_long_as_a_distribution_says);
    tcase_add_test(cases, in_a_queue_one_is_woken);
    tcase_add_test(cases, without_a_queue_all_are_woken);
    tcase_add_test(cases, lock_of_a_dead_holder_is_free_when_it_expires);
    tcase_add_test(cases, an_application_that_gets_an_expired_lock_does_not_work);
    tcase_add_test(cases, row_of_a_dead_holder_stays_locked);
    tcase_add_loop_test(cases, system_that_will_not_do_is_refused_with_the_reason, 0,
                        (int)(sizeof refusals / sizeof refusals[0]));
    suite_add_tcase(suite, cases);
    return suite;
}
