/* Orders between two systems. What does a provider do with orders that are repeated, late or changed? What does a
 * service lose or repeat if it crashes between two writes, or gets a request twice? Every message takes 1 ms. */
#include "models/ext/payments/provider.h"
#include "sim/base/dist.h"
#include "sim/base/text.h"
#include "tests/models/cluster.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

/* ---- A provider: one request after another, each with a reply after 12 ms ---- */

struct asked {
    uint64_t order;
    int64_t amount;
    sim_time at;
    enum reply_status status;
    int64_t result, held; /* held: value stored for the order after the reply */
};

static void try(sim_time keys, const struct asked *asked, size_t count) {
    const struct dist ten_ms = {.kind = DIST_CONSTANT, .a = 10 * MS};
    struct provider_params params = {.keys = keys, .time = &ten_ms};
    struct test_options options = {.model = &provider_model, .params = &params, .nodes = 1};
    struct test_cluster *test = cluster_make(&options);
    cluster_begin(test);
    for (size_t i = 0; i < count; i++) {
        int64_t held;
        cluster_run_until(test, asked[i].at);
        const struct test_reply *answer = cluster_call(
            test, 0, 0, (struct request){.kind = OP_ORDER, .key = asked[i].order, .value = asked[i].amount},
            asked[i].at + 20 * MS);
        ck_assert_ptr_nonnull(answer);
        ck_assert_int_eq(answer->at, asked[i].at + 12 * MS);
        ck_assert_int_eq(answer->reply.status, asked[i].status);
        ck_assert_int_eq(answer->reply.value, asked[i].result);
        ck_assert(cluster_peek(test->cluster, 0, asked[i].order, &held));
        ck_assert_int_eq(held, asked[i].held);
    }
    cluster_end(test);
}

START_TEST(an_order_that_comes_again_is_done_once_until_its_number_is_forgotten) {
    const struct asked asked[] = {{7, 40, 0, REPLY_OK, 1, 40},
                                  {7, 40, 100 * MS, REPLY_OK, 1, 40},
                                  {8, 5, 200 * MS, REPLY_OK, 1, 5},
                                  {7, 40, 1100 * MS, REPLY_OK, 1, 80}};
    try(SIM_SECOND, asked, 4);
}
END_TEST

START_TEST(a_provider_without_keys_executes_every_request) {
    const struct asked asked[] = {{7, 40, 0, REPLY_OK, 1, 40}, {7, 40, 100 * MS, REPLY_OK, 1, 80}};
    try(0, asked, 2);
}
END_TEST

START_TEST(another_amount_under_the_same_number_is_refused) {
    const struct asked asked[] = {{7, 40, 0, REPLY_OK, 1, 40}, {7, 50, 100 * MS, REPLY_FAIL, 1, 40}};
    try(SIM_SECOND, asked, 2);
}
END_TEST

START_TEST(an_order_that_comes_after_it_was_taken_back_is_refused) {
    const struct asked asked[] = {{7, 0, 0, REPLY_OK, 1, 0},
                                  {7, 40, 100 * MS, REPLY_OK, 0, 0},
                                  {8, 40, 200 * MS, REPLY_OK, 1, 40},
                                  {8, 0, 300 * MS, REPLY_OK, 1, 0}};
    try(SIM_SECOND, asked, 4);
}
END_TEST

/* ---- Services ---- */

static double measure(const char *service, const char *others, const char *rest, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"60s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"shop\": {%s}, \"db\": {\"model\": \"raft\", \"nodes\": 1}, %s}, "
        "\"workload\": {\"kind\": \"payments\", \"target\": \"shop\", \"clients\": 20, \"from\": \"2s\", "
        "\"arrivals\": {\"poisson\": \"100/s\"}, %s}",
        service, others, rest);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

#define SHOP                                                                                                           \
    "\"model\": \"payments\", \"nodes\": 2, \"uses\": {\"store\": \"db\", \"provider\": \"bank\"}, \"params\": "
#define BANK "\"bank\": {\"model\": \"provider\", \"params\": {\"keys\": \"0s\", \"time\": [\"300ms\", \"300ms\"]}}"
#define IMPATIENT "\"deadline\": \"5s\", \"retries\": {\"attempts\": 3, \"timeout\": \"200ms\"}}"

/* All clients retry before the provider has replied, and the provider executes every request. */
START_TEST(a_retry_meets_the_first_attempt_under_way) {
    const double all = 1e6;
    ck_assert_double_eq(measure(SHOP "{\"guard\": \"keys\"}", BANK, IMPATIENT, "orders.doubled"), 0);
    ck_assert_double_eq(measure(SHOP "{\"guard\": \"constraint\"}", BANK, IMPATIENT, "orders.doubled"), 0);
    ck_assert_double_eq(measure(SHOP "{\"guard\": \"none\"}", BANK, IMPATIENT, "orders.doubled"), all);
    ck_assert_double_eq(measure(SHOP "{\"bug\": \"O03\"}", BANK, IMPATIENT, "orders.doubled"), all);
}
END_TEST

#define DEATHS                                                                                                         \
    "\"deadline\": \"1s\"}, \"faults\": [{\"name\": \"death\", \"at\": \"3s\", \"every\": \"500ms\", \"count\": 80, "  \
    "\"for\": \"50ms\", \"crash\": \"shop/1\"}]"
#define TELLER(params)                                                                                                 \
    "\"model\": \"outbox\", \"nodes\": 1, \"uses\": {\"orders\": \"db\", \"events\": \"queue\", \"shipments\": "       \
    "\"db\"}, "                                                                                                        \
    "\"params\": {" params "}"
#define QUEUE "\"queue\": {\"model\": \"queue\", \"nodes\": 1, \"params\": {\"visibility\": \"1s\"}}"

static const struct {
    const char *service;
    bool loses, doubles, sticks;
} designs[] = {
    {.service = TELLER("\"publish\": \"write_first\""), .loses = true},
    {.service = TELLER("\"publish\": \"event_first\""), .sticks = true},
    {.service = TELLER("\"publish\": \"polled\"")},
    {.service = TELLER("\"publish\": \"captured\"")},
    {.service = TELLER("\"publish\": \"captured\", \"inbox\": false"), .doubles = true},
    {.service = TELLER("\"publish\": \"captured\", \"bug\": \"O01\""), .doubles = true},
};

START_TEST(a_service_that_dies_again_and_again_loses_or_doubles_what_its_design_says) {
    ck_assert_int_eq(measure(designs[_i].service, QUEUE, DEATHS, "orders.lost") > 0, designs[_i].loses);
    ck_assert_int_eq(measure(designs[_i].service, QUEUE, DEATHS, "orders.doubled") > 0, designs[_i].doubles);
    ck_assert_int_eq(measure(designs[_i].service, QUEUE, DEATHS, "orders.stuck") > 0, designs[_i].sticks);
}
END_TEST

/* The provider runs at a fifth of its capacity. When it is back, waiting orders are retried a few at a time, so that
 * it can handle them. */
START_TEST(a_provider_that_was_down_serves_again) {
    static const char scenario[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"110s\", \"warmup\": \"70s\", \"systems\": "
        "{\"shop\": {\"model\": "
        "\"payments\", \"uses\": {\"store\": \"db\", \"provider\": \"bank\"}}, \"db\": {\"model\": \"leader\"}, "
        "\"bank\": {\"model\": \"provider\", \"service\": {\"request\": \"100ms\"}}}, \"workload\": {\"kind\": "
        "\"payments\", \"target\": \"shop\", \"clients\": 20, \"arrivals\": {\"uniform\": \"2/s\"}, \"until\": "
        "\"100s\"}, \"faults\": [{\"at\": \"10s\", \"for\": \"40s\", \"crash\": \"bank\"}]}";
    ck_assert_double_eq(whole_run(scenario, 1, "order.availability"), 1);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("payments");
    TCase *provider = tcase_create("provider"), *services = tcase_create("services");
    tcase_add_test(provider, an_order_that_comes_again_is_done_once_until_its_number_is_forgotten);
    tcase_add_test(provider, a_provider_without_keys_executes_every_request);
    tcase_add_test(provider, another_amount_under_the_same_number_is_refused);
    tcase_add_test(provider, an_order_that_comes_after_it_was_taken_back_is_refused);
    tcase_add_test(services, a_provider_that_was_down_serves_again);
    tcase_add_test(services, a_retry_meets_the_first_attempt_under_way);
    tcase_add_loop_test(services, a_service_that_dies_again_and_again_loses_or_doubles_what_its_design_says, 0,
                        sizeof designs / sizeof designs[0]);
    suite_add_tcase(suite, provider);
    suite_add_tcase(suite, services);
    return suite;
}
