/* Nodes of another system as consumers of a log. Two readers form a group; workloads send 100 messages a second to
 * each of two topics, for five seconds. */
#include "models/log/log.h"
#include "sim/evaluate/evaluate.h"
#include "sim/run/run.h"
#include "tests/support/check_main.h"

enum { TOPICS = 2, ACKNOWLEDGED = TOPICS, MESSAGES = 1000 };

struct reader_params {
    bool has_sessions; /* each topic has its own session; otherwise the node's calls share one */
};

struct reader {
    uint64_t session, sequence, tokens[TOPICS];
};

static void call(struct node *node, struct reader *reader, uint64_t tag, struct request request) {
    const struct reader_params *params = node_params(node);
    request.key = 1 + tag % TOPICS;
    if (params->has_sessions) {
        request.session = reader->session + request.key;
        request.sequence = ++reader->sequence;
        request.token = reader->tokens[tag % TOPICS];
    }
    node_rpc(node, 0, &request, tag);
}

static void receive(struct node *node, void *state, uint32_t topic) {
    call(node, state, topic, (struct request){.kind = OP_RECEIVE, .value = 1});
}

static void start(struct node *node, void *state) {
    struct reader *reader = state;
    reader->session = (uint64_t)node_draw(node, 0, INT64_C(1) << 40, INT64_C(1) << 60);
    for (uint32_t topic = 0; topic < TOPICS; topic++) {
        receive(node, reader, topic);
    }
}

static void on_reply(struct node *node, void *state, const struct reply *reply) {
    struct reader *reader = state;
    uint32_t topic = (uint32_t)(reply->call % TOPICS);
    if (reply->call < ACKNOWLEDGED && reply->status == REPLY_OK && reply->value != 0) {
        node_probe(node, PROBE_MEASURE, 0, 1, 0);
        reader->tokens[topic] = reply->token;
        call(node, reader, ACKNOWLEDGED + topic, (struct request){.kind = OP_ACKNOWLEDGE, .value = reply->value});
    } else {
        node_arm(node, topic, SIM_MILLISECOND);
    }
}

static const struct model reader_model = {
    .abi = SPACELIKE_ABI,
    .name = "reader",
    .state_bytes = sizeof(struct reader),
    .params_bytes = sizeof(struct reader_params),
    .parameters =
        (const struct parameter[]){SPACELIKE_PARAM_FLAG(struct reader_params, has_sessions, "false", "."), {0}},
    .timers = (const char *const[]){"first", "second", NULL},
    .metrics = (const struct model_metric[]){{"handled", "Messages."}, {0}},
    .uses = (const struct model_use[]){{.name = "log", .operations = 1u << OP_RECEIVE | 1u << OP_ACKNOWLEDGE}, {0}},
    .start = start,
    .timer = receive,
    .reply = on_reply,
};

struct reading {
    double handled, expelled;
};

#define SENDER                                                                                                         \
    "\"kind\": \"log\", \"target\": \"log\", \"consumers\": 0, \"from\": \"2s\", \"until\": \"7s\", "                  \
    "\"arrivals\": {\"uniform\": \"100/s\"}, \"keys\": {\"uniform\": {\"count\": 1000}}"

/* Sessions end after 1 s; a consumer that merely stops polling would stay for 300 s. */
static struct reading run_readers(bool has_sessions, const char *faults) {
    struct text text = {0}, errors = {0};
    struct reading outcome = {0};
    text_add(&text,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"15s\", \"faults\": [%s], \"systems\": {"
             "\"log\": {\"model\": \"log\", \"nodes\": 3, \"params\": {\"topics\": 2, \"poll_interval\": \"300s\", "
             "\"rebalance_timeout\": \"300s\", \"commit_interval\": \"2s\"}}, "
             "\"readers\": {\"model\": \"reader\", \"nodes\": 2, \"uses\": {\"log\": \"log\"}, "
             "\"params\": {\"has_sessions\": %s}}}, "
             "\"workloads\": {\"a\": {\"topic\": 1, " SENDER "}, \"b\": {\"topic\": 2, " SENDER "}}}",
             faults, has_sessions ? "true" : "false");
    const struct model_list list = {(const struct model *const[]){&lg_model, &reader_model}, 2};
    struct scenario *scenario =
        scenario_parse(text.bytes, text.length, "test.json", &(struct scenario_options){.models = &list}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    const struct window *all = measures_find_window(run->measures, "all");
    measures_value(run->measures, "reader.handled.count", all, &outcome.handled);
    measures_value(run->measures, "log.expelled.count", all, &outcome.expelled);
    run_free(run);
    scenario_free(scenario);
    text_free(&text);
    return outcome;
}

START_TEST(a_node_reads_two_topics_once) {
    struct reading outcome = run_readers(_i == 1, "");
    ck_assert_double_eq(outcome.handled, MESSAGES);
    ck_assert_double_eq(outcome.expelled, 0);
}
END_TEST

static const char *const silences[] = {
    "{\"at\": \"5s\", \"crash\": \"readers/1\"}",
    "{\"at\": \"5s\", \"for\": \"1ms\", \"crash\": \"readers/1\"}",
    "{\"at\": \"5s\", \"pause\": \"readers/1\"}",
};

/* The node has handled at most half of 200 messages a second since its last commit, up to 2 s ago. */
START_TEST(the_messages_of_a_silent_node_come_again) {
    struct reading outcome = run_readers(_i % 2 == 1, silences[_i / 2]);
    ck_assert_double_eq(outcome.expelled, TOPICS);
    ck_assert_double_gt(outcome.handled, MESSAGES);
    ck_assert_double_le(outcome.handled, MESSAGES + 240);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("nodes as consumers of a log");
    TCase *tests = tcase_create("nodes as consumers of a log");
    tcase_add_loop_test(tests, a_node_reads_two_topics_once, 0, 2);
    tcase_add_loop_test(tests, the_messages_of_a_silent_node_come_again, 0, 2 * sizeof silences / sizeof silences[0]);
    suite_add_tcase(suite, tests);
    return suite;
}
