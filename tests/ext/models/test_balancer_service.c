/* What a balancer does in addition to choosing a server: connections, TLS, weights, health checks, rules, hashing and
 * scaling. Each case is a small scenario with limits for one metric: clients call "front" 100 times a second for 20 s,
 * and a message takes 1 ms in each direction. The first 5 s do not count. */
#include "models/registry.h"
#include "tests/models/whole_run.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

struct expected {
    const char *about, *params, *faults, *more; /* params: the balancer's parameters; more: settings of the workload */
    const char *metric;
    double low, high;
};

#define DEAD "{\"at\": \"7s\", \"crash\": \"desks/1\"}"
#define KILLED "{\"at\": \"7s\", \"kill-process\": \"desks/1\"}"
#define REFUSES "{\"at\": \"10s\", \"refuse\": \"desks/1\"}"
#define MOST_DEAD "{\"at\": \"7s\", \"crash\": [\"desks/1\", \"desks/2\", \"desks/3\"]}"
#define MOST_REFUSE "{\"at\": \"7s\", \"refuse\": [\"desks/1\", \"desks/2\", \"desks/3\"]}"
#define REFUSES_FOR_3S "{\"at\": \"10s\", \"for\": \"3s\", \"refuse\": \"desks/1\"}"
#define LATE_START "{\"at\": \"0s\", \"for\": \"2s\", \"crash\": \"desks/1\"}"

#define L4 "\"layer\": \"l4\", \"policy\": \"round_robin\""
#define CHECKED "\"check_every\": \"100ms\", \"policy\": \"round_robin\""
#define EJECTS "\"eject_after\": 3, \"policy\": \"round_robin\""
#define HASHED "\"policy\": \"hash\", \"table\": 101"
#define SCALED "\"least\": 1, \"load\": 0.5, \"scale_every\": \"1s\", \"warm_up\": \"1s\", \"drain\": \"1s\""

#define ONE_KEY "\"kind\": \"kv\", \"keys\": {\"uniform\": {\"count\": 1}}"
#define READS "\"kind\": \"kv\", \"mix\": {\"read\": 1}"
#define WRITES "\"kind\": \"kv\", \"mix\": {\"write\": 1}"
#define BUSY "\"kind\": \"requests\", \"arrivals\": {\"uniform\": \"1000/s\"}"
#define CALMS "\"kind\": \"requests\", \"arrivals\": {\"uniform\": \"1000/s\", \"ramp\": [[\"3s\", 1], [\"4s\", 0.01]]}"

static const struct expected cases[] = {
    {"a connection stays", L4, "", NULL, "balancer.server.share.max", 1, 1},
    {"until its server's machine crashes", L4, DEAD, NULL, "balancer.connections.count", 1, 1},
    {"or its server's process", L4, KILLED, NULL, "request.availability", 0.998, 0.9995},
    {"but errors do not close it", L4, REFUSES, NULL, "balancer.connections.count", 0, 0},
    {"however many there are", L4 ", \"eject_after\": 3", REFUSES, NULL, "request.availability", 0.33, 0.34},
    {"unless it has a maximum age", L4 ", \"connection_age\": \"5s\"", "", NULL, "balancer.connections.count", 3, 3},
    {"a session returns", "\"sticky\": true", "", NULL, "balancer.server.share.max", 1, 1},
    {"and moves if it has to", "\"sticky\": true, " EJECTS, REFUSES, NULL, "request.availability", 0.997, 0.9985},

    {"TLS 1.3 takes two round trips", "\"tls\": \"tls13\", \"connection_age\": \"8s\", \"round_trip\": \"10ms\"", "",
     NULL, "request.latency.max", 0.024, 0.024},
    {"TLS 1.2 takes three", "\"tls\": \"tls12\", \"connection_age\": \"8s\", \"round_trip\": \"10ms\"", "", NULL,
     "request.latency.max", 0.034, 0.034},
    {"and later requests take none", "\"tls\": \"tls12\", \"round_trip\": \"10ms\"", "", NULL, "request.latency.max",
     0.004, 0.004},

    {"weights in round robin", "\"policy\": \"round_robin\", \"weighted\": 1, \"weight\": 3", "", NULL,
     "balancer.server.share.max", 0.49, 0.51},
    {"and with random choice", "\"weighted\": 1, \"weight\": 7", "", BUSY, "balancer.server.share.max", 0.68, 0.76},
    {"a slow start", CHECKED ", \"slow_start\": \"10000s\"", LATE_START, BUSY, "balancer.server.share.min", 0.03,
     0.035},

    {"crashed servers are taken out", CHECKED, DEAD, NULL, "balancer.servers.min", 3, 3},
    {"after three checks", CHECKED, DEAD, NULL, "request.availability", 0.99, 0.996},
    {"but never almost all of them", CHECKED, MOST_DEAD, NULL, "balancer.servers.min", 4, 4},
    {"unless the panic threshold is off", CHECKED ", \"panic\": 0", MOST_DEAD, NULL, "balancer.servers.min", 1, 1},
    {"errors eject", EJECTS, REFUSES, NULL, "request.availability", 0.997, 0.9985},
    {"one at a time", EJECTS, MOST_REFUSE, NULL, "balancer.servers.min", 3, 3},
    {"none if one is more than the share", EJECTS ", \"eject_one\": false", MOST_REFUSE, NULL, "balancer.servers.min",
     4, 4},
    {"and never more than the share", EJECTS ", \"eject_most\": 0.4", MOST_REFUSE, NULL, "balancer.servers.min", 3, 3},
    {"or more if allowed", EJECTS ", \"eject_most\": 0.5", MOST_REFUSE, NULL, "balancer.servers.min", 2, 2},
    {"three failed checks in a row are slow to notice", CHECKED, REFUSES_FOR_3S, NULL, "balancer.notice.time.max", 0.2,
     0.4},
    {"and recovery takes two more checks", CHECKED, REFUSES_FOR_3S, NULL, "balancer.repair.time.max", 2.7, 3.1},
    {"three failed requests are noticed sooner", EJECTS, REFUSES_FOR_3S, NULL, "balancer.notice.time.max", 0.08, 0.08},
    {"an ejection lasts as long as set", EJECTS ", \"eject_for\": \"4s\"", REFUSES_FOR_3S, NULL,
     "balancer.repair.time.max", 4, 4},

    {"reads go elsewhere", "\"policy\": \"random\"", MOST_REFUSE, READS, "read.availability", 1, 1},
    {"writes do not", "\"policy\": \"random\"", MOST_REFUSE, WRITES, "write.availability", 0.2, 0.5},

    {"a key stays with its server", HASHED, "", ONE_KEY, "balancer.server.share.max", 1, 1},
    {"a server that leaves moves few keys", HASHED ", \"check_every\": \"100ms\"", DEAD, NULL,
     "balancer.table.needless.share.max", 0, 0.15},
    {"only its own keys move", HASHED ", \"check_every\": \"100ms\"", DEAD, NULL, "balancer.table.moved.share.max",
     0.24, 0.26},
    {"a load limit spreads the requests for a key", HASHED ", \"bound\": 1", "", BUSY, "balancer.server.share.max",
     0.25, 0.5},

    {"servers are added under load", SCALED, "", BUSY, "balancer.servers.max", 4, 4},
    {"and removed afterwards", SCALED, "", CALMS, "balancer.servers.min", 1, 1},
};

START_TEST(a_balancer_keeps_its_word) {
    const struct expected *expected = &cases[_i];
    char scenario[2048];
    snprintf(
        scenario, sizeof scenario,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"warmup\": \"5s\", \"network\": "
        "{\"latency\": "
        "\"1ms\"}, \"systems\": {\"front\": {\"model\": \"balancer\", \"uses\": {\"servers\": \"desks\", \"reads\": "
        "\"readers\"}, \"params\": {%s}}, \"desks\": {\"model\": \"station\", \"nodes\": 4}, \"readers\": {\"model\": "
        "\"station\"}}, \"faults\": [%s], \"workload\": {\"target\": \"front\", \"deadline\": \"50ms\"%s%s%s}}",
        expected->params, expected->faults,
        expected->more != NULL && strstr(expected->more, "arrivals") != NULL
            ? ""
            : ", \"arrivals\": {\"uniform\": \"100/s\"}",
        ", ", expected->more != NULL ? expected->more : "\"kind\": \"requests\"");
    double value = whole_run(scenario, 1, expected->metric);
    ck_assert_msg(value >= expected->low - 1e-9 && value <= expected->high + 1e-9, "%s: %s is %g, expected %g to %g",
                  expected->about, expected->metric, value, expected->low, expected->high);
}
END_TEST

/* ---- Health checks ---- */

/* All servers are down for 2 s, and healthy again at 7 s. */
START_TEST(servers_that_are_well_again_serve_again) {
    static const char *const bugs[] = {"none", "L01"};
    char scenario[1024];
    snprintf(scenario, sizeof scenario,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"15s\", \"systems\": {\"front\": "
             "{\"model\": \"balancer\", \"uses\": "
             "{\"servers\": \"desks\"}, \"params\": {\"check_every\": \"100ms\", \"panic\": 0, \"bug\": \"%s\"}}, "
             "\"desks\": {\"model\": \"station\", \"nodes\": 2}}, \"faults\": [{\"at\": \"5s\", \"for\": \"2s\", "
             "\"crash\": [\"desks/1\", \"desks/2\"]}], \"workload\": {\"kind\": \"requests\", \"target\": \"front\", "
             "\"arrivals\": {\"uniform\": \"20/s\"}}, \"expect\": [{\"check\": \"progress\"}]}",
             bugs[_i]);
    ck_assert_int_eq(whole_run_judged(scenario, 1, "progress").verdict, _i == 0 ? VERDICT_HOLDS : VERDICT_VIOLATED);
}
END_TEST

/* A server hangs from 5.5 s on. The checks at 6, 7 and 8 s fail, the last one after its timeout of 200 ms. So for
 * 2.7 s the server gets 10 requests a second. Without a separate timeout for checks, this lasts until 9 s. */
START_TEST(requests_go_to_a_hanging_server_until_the_third_check_has_failed) {
    static const struct {
        const char *params;
        double failed;
    } checks[] = {{", \"check_timeout\": \"200ms\"", 27}, {"", 35}};
    for (size_t i = 0; i < sizeof checks / sizeof checks[0]; i++) {
        char scenario[1024];
        snprintf(
            scenario, sizeof scenario,
            "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"network\": {\"latency\": "
            "\"0ms\"}, \"systems\": {\"front\": "
            "{\"model\": \"balancer\", \"uses\": {\"servers\": \"desks\"}, \"params\": {\"policy\": \"round_robin\", "
            "\"check_every\": \"1s\"%s}}, \"desks\": {\"model\": \"station\", \"nodes\": 10}}, \"faults\": [{\"at\": "
            "\"5.5s\", \"pause\": \"desks/1\"}], \"workload\": {\"kind\": \"requests\", \"target\": \"front\", "
            "\"arrivals\": {\"uniform\": \"100/s\"}, \"clients\": 200, \"deadline\": \"1s\"}}",
            checks[i].params);
        double failed = (1 - whole_run(scenario, 1, "request.availability")) * 2000;
        ck_assert_msg(failed > checks[i].failed - 1.5 && failed < checks[i].failed + 1.5, "%g requests failed", failed);
    }
}
END_TEST

/* From 9.9 s on, the first server is 20 times slower, and needs 2 s for a request or a probe. It misses the probes
 * at 10, 11 and 12 s, is killed at 12.5 s, and serves again from 17.5 s on. */
START_TEST(a_server_that_is_too_slow_is_restarted) {
    static const char scenario[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"30s\", \"network\": {\"latency\": \"0ms\"}, "
        "\"systems\": {\"front\": "
        "{\"model\": \"balancer\", \"uses\": {\"servers\": \"desks\"}, \"params\": {\"policy\": \"round_robin\", "
        "\"liveness_every\": \"1s\", \"liveness_timeout\": \"500ms\", \"liveness_start_up\": \"5s\"}}, \"desks\": "
        "{\"model\": \"station\", \"nodes\": 2, \"service\": {\"request\": \"100ms\"}}}, \"faults\": [{\"at\": "
        "\"9.9s\", \"for\": \"3s\", \"slow-node\": {\"of\": \"desks/1\", \"times\": 20}}], \"workload\": {\"kind\": "
        "\"requests\", \"target\": \"front\", \"arrivals\": {\"uniform\": \"2/s\"}}}";
    ck_assert_double_eq(whole_run(scenario, 1, "balancer.restarts.count"), 1);
    ck_assert_double_eq(whole_run(scenario, 1, "balancer.servers.min"), 1);
    ck_assert_double_eq_tol(whole_run(scenario, 1, "majority.availability"), 25.0 / 30, 1e-9);
}
END_TEST

/* Two of six servers crash, and then the database. From then on, a deep check fails at all servers, so the balancer
 * uses all of them again. A shallow check fails only at the two crashed servers. */
START_TEST(dead_servers_stay_out_when_a_shallow_check_ignores_the_database) {
    static const struct {
        const char *check;
        double servers;
    } checks[] = {{"deep", 6}, {"shallow", 4}};
    for (size_t i = 0; i < sizeof checks / sizeof checks[0]; i++) {
        char scenario[1024];
        snprintf(
            scenario, sizeof scenario,
            "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"25s\", \"warmup\": \"20s\", \"systems\": "
            "{\"nginx\": {\"model\": "
            "\"balancer\", \"uses\": {\"servers\": \"app\"}, \"params\": {\"check_every\": \"1s\", \"check\": "
            "\"%s\"}}, \"app\": {\"model\": \"station\", \"nodes\": 6, \"uses\": {\"postgres\": \"postgres\"}}, "
            "\"postgres\": {\"model\": \"leader\", \"params\": {\"failover\": \"never\"}}}, \"faults\": [{\"at\": "
            "\"5s\", \"crash\": [\"app/1\", \"app/2\"]}, {\"at\": \"10s\", \"crash\": \"postgres\"}], \"workload\": "
            "{\"kind\": \"kv\", \"target\": \"nginx\", \"arrivals\": {\"uniform\": \"10/s\"}}}",
            checks[i].check);
        ck_assert_double_eq(whole_run(scenario, 1, "balancer.servers.min"), checks[i].servers);
        ck_assert_double_eq(whole_run(scenario, 1, "balancer.servers.max"), checks[i].servers);
    }
}
END_TEST

/* In some systems, the reply comes from a different node than the one that got the request. */
START_TEST(every_store_replies_to_calls_on_behalf_of_a_client) {
    for (uint32_t i = 0; i < model_registry_count; i++) {
        const struct model *model = model_registry[i];
        if ((model->operations & 1u << OP_WRITE) == 0 || model->uses != NULL || model_lacks(model) != NULL) {
            continue;
        }
        char scenario[512];
        snprintf(
            scenario, sizeof scenario,
            "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"10s\", \"warmup\": \"5s\", \"systems\": "
            "{\"front\": "
            "{\"model\": \"balancer\", \"uses\": {\"servers\": \"store\"}}, \"store\": {\"model\": \"%s\", \"nodes\": "
            "%d}}, \"workload\": {\"kind\": \"kv\", \"target\": \"front\", \"arrivals\": {\"uniform\": \"50/s\"}}}",
            model->name, model->is_single ? 1 : 3);
        ck_assert_msg(whole_run(scenario, 1, "write.availability") >= 0.99, "writes to %s", model->name);
        ck_assert_msg(whole_run(scenario, 1, "read.availability") >= 0.99, "reads from %s", model->name);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("balancer_service");
    TCase *tests = tcase_create("balancer_service");
    tcase_set_timeout(tests, 60);
    tcase_add_loop_test(tests, a_balancer_keeps_its_word, 0, sizeof cases / sizeof cases[0]);
    tcase_add_loop_test(tests, servers_that_are_well_again_serve_again, 0, 2);
    tcase_add_test(tests, requests_go_to_a_hanging_server_until_the_third_check_has_failed);
    tcase_add_test(tests, a_server_that_is_too_slow_is_restarted);
    tcase_add_test(tests, dead_servers_stay_out_when_a_shallow_check_ignores_the_database);
    tcase_add_test(tests, every_store_replies_to_calls_on_behalf_of_a_client);
    suite_add_tcase(suite, tests);
    return suite;
}
