/* Pages and calls over connections. Compares the cost of handshakes, windows and lost segments with closed forms,
 * and checks that each API style shows the same rows, and what happens to duplicate calls. A segment takes 50 ms
 * unless a test says otherwise. */
#include "sim/base/text.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#include <math.h>

#define NEAR 1e-5 /* in seconds; latencies keep five digits */

/* A scenario with one device and its server. `params` configures the model, and `workload` the clients. */
static char *one_device(const char *link, const char *params, const char *workload) {
    struct text text = {0};
    text_add(&text,
             "{\"title\": \"one device\", \"defaults\": \"textbook\", \"duration\": \"%s\", \"network\": {\"latency\": "
             "\"0s\", \"links\": "
             "[{\"from\": \"shop\", \"to\": \"shop\", \"latency\": \"50ms\"%s}]}, \"systems\": {\"shop\": {\"model\": "
             "\"rpc\", \"nodes\": 2, \"uses\": {\"store\": \"store\"}, \"params\": {%s}}, \"store\": {\"model\": "
             "\"storage\"}}, \"workload\": {\"kind\": \"kv\", \"target\": \"shop\", \"route\": \"sticky\", "
             "\"keys\": {\"uniform\": {\"count\": 1}}, \"deadline\": \"1000s\", %s}}",
             link[0] != '\0' ? "1000s" : "10s", link, params, workload);
    return text.bytes;
}

static double measured(char *scenario, uint64_t seed, const char *metric) {
    double value = whole_run(scenario, seed, metric);
    free(scenario);
    return value;
}

/* ---- Round trips ---- */

#define ONE_BY_ONE "\"clients\": 1, \"arrivals\": {\"closed\": {\"think\": \"1s\"}}"
#define READS ONE_BY_ONE ", \"mix\": {\"read\": 1}"

START_TEST(the_first_answer_takes_the_round_trips_of_its_handshake_and_one) {
    static const struct {
        const char *params;
        double rounds;
    } kinds[] = {{"\"protocol\": \"http2\", \"tls\": \"none\", \"keep\": \"0s\"", 2},
                 {"\"protocol\": \"http1\", \"tls\": \"tls13\", \"keep\": \"0s\"", 3},
                 {"\"protocol\": \"http2\", \"tls\": \"tls12\", \"keep\": \"0s\"", 4},
                 {"\"protocol\": \"http3\", \"keep\": \"0s\"", 2}};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        ck_assert_double_eq_tol(measured(one_device("", kinds[i].params, READS), 1, "read.latency.max"),
                                0.1 * kinds[i].rounds, NEAR);
    }
    ck_assert_double_eq_tol(measured(one_device("", "", READS), 1, "read.latency.p50"), 0.1, NEAR);
}
END_TEST

/* The window is ten segments, then twenty, forty and eighty. So n segments take log2(n / 10 + 1) round trips, rounded
 * up. */
START_TEST(a_window_doubles_in_each_round_trip) {
    static const int segments[] = {1, 10, 11, 30, 31, 70, 71, 128};
    for (size_t i = 0; i < sizeof segments / sizeof segments[0]; i++) {
        struct text workload = {0};
        int header = 50; /* the actual header is smaller, so that it fits into the last segment */
        text_add(&workload, ONE_BY_ONE ", \"mix\": {\"write\": 1}, \"value_size\": \"%dB\"",
                 segments[i] * 1460 - header);
        double rounds = ceil(log2(segments[i] / 10.0 + 1));
        ck_assert_double_eq_tol(
            measured(one_device("", "\"tls\": \"none\", \"keep\": \"0s\"", workload.bytes), 1, "write.latency.max"),
            0.1 * (1 + rounds), 0.001); /* includes some time on the store's disk */
        text_free(&workload);
    }
}
END_TEST

/* ---- Loss ---- */

/* Four reads, 10 ms apart, on an open connection. The first request is lost; the acknowledgement of the fourth reveals
 * this after 130 ms. The repeated request arrives 50 ms later, and its reply 50 ms after that. */
START_TEST(a_lost_segment_holds_up_the_others_over_tcp_and_only_its_own_call_over_quic) {
    static const char *const protocols[] = {"http2", "http3"};
    static const double latencies[][2] = {{0.2, 0.22}, {0.1, 0.1}}; /* the minimum, and the median of five */
    for (size_t i = 0; i < 2; i++) {
        struct text params = {0}, scenario = {0};
        text_add(&params, "\"protocol\": \"%s\"", protocols[i]);
        char *plain = one_device("", params.bytes,
                                 "\"clients\": 5, \"mix\": {\"read\": 1}, \"arrivals\": {\"trace\": [\"1s\", \"5s\", "
                                 "\"5.01s\", \"5.02s\", \"5.03s\"]}");
        plain[strlen(plain) - 1] = '\0';
        text_add(&scenario,
                 "%s, \"faults\": [{\"at\": \"4.999s\", \"for\": \"5ms\", \"drop-messages\": {\"type\": "
                 "\"rpc.segment\", \"probability\": 1}}]}",
                 plain);
        ck_assert_double_eq_tol(whole_run(scenario.bytes, 1, "read.latency.p50"), latencies[i][1], NEAR);
        ck_assert_double_eq_tol(whole_run(scenario.bytes, 1, "rpc.first.time.min"), latencies[i][0], NEAR);
        free(plain);
        text_free(&params);
        text_free(&scenario);
    }
}
END_TEST

/* Mathis, Semke, Mahdavi and Ott, 1997: with a share p of random losses, a connection transfers C / sqrt(p) segments
 * per round trip, with C = 1.31. After each loss, the window does not grow for one round trip, which lowers the
 * throughput; the rarer the losses, the smaller this effect. */
static double share_of_formula(double loss) {
    double sum = 0;
    struct text link = {0};
    text_add(&link, ", \"loss\": %g", loss);
    for (uint64_t seed = 1; seed <= 4; seed++) {
        double took = measured(one_device(link.bytes, "\"patience\": \"1000s\"",
                                          "\"clients\": 1, \"mix\": {\"write\": 1}, \"value_size\": \"10MB\""),
                               seed, "write.latency.mean");
        sum += 10e6 / took / (1460 / 0.1 * 1.31 / sqrt(loss)) / 4;
    }
    text_free(&link);
    return sum;
}

START_TEST(losses_bound_what_comes_through_as_the_formula_says) {
    double few = share_of_formula(0.001), many = share_of_formula(0.01);
    ck_assert_double_ge(few, 0.88);
    ck_assert_double_le(few, 1);
    ck_assert_double_ge(many, 0.78);
    ck_assert_double_le(many, few);
}
END_TEST

/* ---- Pages ---- */

static char *pages(const char *params, const char *more) {
    struct text text = {0};
    text_add(&text,
             "{\"title\": \"pages\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"inputs\": {\"graph\": "
             "{\"users\": 40, \"followers\": "
             "{\"power\": {\"least\": 3}}}}, \"network\": {\"latency\": \"1ms\", \"links\": [{\"from\": \"shop\", "
             "\"to\": \"shop\", \"latency\": \"50ms\", \"loss\": 0.02}]}, \"systems\": {\"shop\": {\"model\": \"rpc\", "
             "\"nodes\": 5, \"uses\": {\"database\": \"db\"}, \"params\": {%s}}, \"db\": {\"model\": \"storage\", "
             "\"params\": {\"data\": \"document\", \"purchases\": true}}}, \"workload\": {\"kind\": \"questions\", "
             "\"target\": \"shop\", \"clients\": 4, \"route\": \"sticky\", \"mix\": {\"home\": 1}, \"arrivals\": "
             "{\"poisson\": \"5/s\"}, \"deadline\": \"10s\"}, \"expect\": [{\"check\": \"right-answers\"}]%s}",
             params, more);
    return text.bytes;
}

START_TEST(each_style_shows_the_same_rows) {
    static const char *const params[] = {
        "\"style\": \"rest\", \"protocol\": \"http1\"",
        "\"style\": \"rest\", \"validates\": true",
        "\"style\": \"grpc\", \"protocol\": \"http3\"",
        "\"style\": \"grpc\", \"resolvers\": \"each\"",
        "\"style\": \"graphql\", \"resolvers\": \"each\", \"format\": \"avro\"",
        "\"style\": \"graphql\", \"protocol\": \"http3\"",
    };
    char *scenario = pages(params[_i], "");
    struct check_result result = whole_run_judged(scenario, 1, "right-answers");
    ck_assert_int_eq(result.verdict, VERDICT_HOLDS);
    ck_assert_uint_gt(result.looked_at, 50);
    free(scenario);
}
END_TEST

START_TEST(a_page_takes_the_round_trips_and_queries_of_its_style) {
    static const struct {
        const char *params;
        double rounds, calls, queries;
    } styles[] = {{"\"style\": \"rest\"", 2, 12, 12},
                  {"\"style\": \"grpc\"", 1, 3, 4},
                  {"\"style\": \"graphql\"", 1, 1, 3},
                  {"\"style\": \"graphql\", \"resolvers\": \"each\"", 1, 1, 12}};
    for (size_t i = 0; i < sizeof styles / sizeof styles[0]; i++) {
        char *scenario = pages(styles[i].params, "");
        ck_assert_double_eq(whole_run(scenario, 1, "rpc.page.rounds.p50"), styles[i].rounds);
        ck_assert_double_eq(whole_run(scenario, 1, "rpc.page.calls.max"), styles[i].calls);
        ck_assert_double_eq(whole_run(scenario, 1, "rpc.page.queries.max"), styles[i].queries);
        free(scenario);
    }
}
END_TEST

START_TEST(what_has_not_changed_is_not_sent_again) {
    double all = measured(pages("\"style\": \"rest\"", ""), 1, "rpc.page.down.bytes.sum");
    double validated = measured(pages("\"style\": \"rest\", \"validates\": true", ""), 1, "rpc.page.down.bytes.sum");
    ck_assert_double_lt(validated, 0.8 * all);
}
END_TEST

/* ---- Invalid settings ---- */

START_TEST(settings_that_cannot_work_are_refused) {
    char *scenario = pages("\"style\": \"grpc\", \"protocol\": \"http1\"", "");
    whole_run_refused(scenario, "gRPC makes several calls at once on one connection");
    free(scenario);
    scenario = pages("\"servers\": 5", "");
    whole_run_refused(scenario, "no node is left to be a device");
    free(scenario);
    scenario = pages("", "");
    char *purchases = strstr(scenario, ", \"purchases\": true");
    memset(purchases, ' ', strlen(", \"purchases\": true"));
    whole_run_refused(scenario, "does not store what a customer has bought");
    free(scenario);
    scenario = one_device("", "\"updates\": \"stream\"", READS);
    whole_run_refused(scenario, "cannot tell when a key changes");
    free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("rpc");
    TCase *connections = tcase_create("connections"), *shown = tcase_create("pages");
    tcase_add_test(connections, the_first_answer_takes_the_round_trips_of_its_handshake_and_one);
    tcase_add_test(connections, a_window_doubles_in_each_round_trip);
    tcase_add_test(connections, a_lost_segment_holds_up_the_others_over_tcp_and_only_its_own_call_over_quic);
    tcase_add_test(connections, losses_bound_what_comes_through_as_the_formula_says);
    tcase_add_loop_test(shown, each_style_shows_the_same_rows, 0, 6);
    tcase_add_test(shown, a_page_takes_the_round_trips_and_queries_of_its_style);
    tcase_add_test(shown, what_has_not_changed_is_not_sent_again);
    tcase_add_test(shown, settings_that_cannot_work_are_refused);
    suite_add_tcase(suite, connections);
    suite_add_tcase(suite, shown);
    return suite;
}
