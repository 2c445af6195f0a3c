/* Nodes that call another system, here a scripted one: the test decides how each server replies, and every request is
 * recorded. A message takes 1 ms in each direction. */
#include "sim/caller/node_calls.h"
#include "tests/support/check_main.h"

#include <stdlib.h>

enum { APPS = 2, SERVERS = 3, MOST = 1000 };
static const node_id client = APPS + SERVERS;
static const sim_time ms = SIM_MILLISECOND;

struct seen {
    sim_time at;
    node_id node;
    struct request request;
};

struct lab {
    struct world *world;
    struct cluster *cluster;
    struct call_policy policy;
    struct use_config use;
    struct system_config systems[2];
    struct network_config network;
    struct cluster_config config;
    /* Computes a server's reply to a request. Returns false if the server does not reply. */
    bool (*answer)(struct lab *lab, node_id server, const struct request *request, struct reply *reply);
    void (*ask)(struct node *node, const struct request *request); /* how an app handles a request */
    /* Requests that servers received, and replies that apps received. */
    struct seen requests[MOST], answers[MOST];
    struct reply replies[MOST]; /* beside answers */
    uint32_t request_count, answer_count;
};

static struct lab *lab_of(const struct node *node) {
    return *(struct lab *const *)node_params(node);
}

/* ---- The two models ---- */

static void boot(struct node *node, void *state) {
    (void)node;
    (void)state;
}

static void serve(struct node *node, void *state, const struct request *request) {
    (void)state;
    struct lab *lab = lab_of(node);
    lab->requests[lab->request_count++ % MOST] = (struct seen){world_now(lab->world), node_self(node), *request};
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE, .value = 7};
    if (lab->answer == NULL || lab->answer(lab, node_self(node), request, &reply)) {
        node_reply(node, request, reply);
    }
}

static void on_request(struct node *node, void *state, const struct request *request) {
    (void)state;
    lab_of(node)->ask(node, request);
}

static void on_reply(struct node *node, void *state, const struct reply *reply) {
    (void)state;
    struct lab *lab = lab_of(node);
    lab->replies[lab->answer_count % MOST] = *reply;
    lab->answers[lab->answer_count++ % MOST] = (struct seen){.at = world_now(lab->world), .node = node_self(node)};
}

static const struct model_use uses[] = {{.name = "store", .meaning = "what it asks"}, {.name = NULL}};
static const struct model app = {.abi = SPACELIKE_ABI,
                                 .name = "app",
                                 .state_bytes = 8,
                                 .params_bytes = sizeof(struct lab *),
                                 .operations = OPERATIONS_ON_KEYS | 1u << OP_REQUEST,
                                 .start = boot,
                                 .request = on_request,
                                 .reply = on_reply,
                                 .uses = uses};
static const struct model server = {.abi = SPACELIKE_ABI,
                                    .name = "server",
                                    .state_bytes = 8,
                                    .params_bytes = sizeof(struct lab *),
                                    .operations = OPERATIONS_ON_KEYS | 1u << OP_REQUEST,
                                    .has_leader = true,
                                    .start = boot,
                                    .request = serve};

static void pass_on(struct node *node, const struct request *request) {
    node_rpc(node, 0, request, request->key);
}

static struct lab *lab_new(void) {
    struct lab *lab = calloc(1, sizeof *lab);
    struct lab **params = malloc(sizeof(struct lab *));
    *params = lab;
    lab->ask = pass_on;
    lab->policy = (struct call_policy){.route = ROUTE_LEADER,
                                       .deadline = SIM_SECOND,
                                       .retries = {.attempts = 1, .multiplier = 1, .timeout = SIM_NEVER}};
    lab->use = (struct use_config){.name = "store", .system = 1, .policy = &lab->policy};
    lab->network.base = (struct path_config){.given = 31, .latency = dist_constant(ms)};
    lab->systems[0] = (struct system_config){.name = "app",
                                             .model = &app,
                                             .params = params,
                                             .nodes = APPS,
                                             .cores = 1,
                                             .queue_limit = MOST,
                                             .uses = &lab->use,
                                             .use_count = 1};
    lab->systems[1] = (struct system_config){.name = "store",
                                             .model = &server,
                                             .params = params,
                                             .nodes = SERVERS,
                                             .first_node = APPS,
                                             .cores = 1,
                                             .queue_limit = MOST};
    return lab;
}

static void lab_start(struct lab *lab) {
    static const char *const names[] = {"client/1"};
    lab->config.network = &lab->network;
    lab->config.systems = lab->systems;
    lab->config.system_count = 2;
    lab->config.node_count = APPS + SERVERS;
    lab->config.client_count = 1;
    lab->config.client_names = names;
    lab->world =
        world_new((struct world_options){.seed = 1, .state_bytes = (size_t)1 << 28, .record_bytes = (size_t)1 << 28});
    lab->cluster = cluster_new(lab->world, &lab->config);
    node_calls_new(calls_new(lab->cluster));
    cluster_start(lab->cluster);
}

static void lab_free(struct lab *lab) {
    world_free(lab->world);
    free((void *)(uintptr_t)lab->systems[0].params);
    free(lab);
}

/* The client sends a request to an app at that moment; `key` comes back as the tag. */
static void ask_app(struct lab *lab, node_id node, sim_time at, uint64_t key, sim_time left) {
    world_run(lab->world, at, UINT64_MAX);
    struct request request = {.kind = OP_WRITE,
                              .call = 1000 + key,
                              .session = 1,
                              .sequence = key,
                              .settled = key - 1,
                              .key = key,
                              .value = 5,
                              .deadline = left};
    cluster_request(lab->cluster, client, node, &request);
}

static void run_until(struct lab *lab, sim_time at) {
    world_run(lab->world, at, UINT64_MAX);
}

/* The request arrives at 1 ms and is served for 5 ms. The store's reply is back 2 ms later. */
START_TEST(replies_have_a_service_time_of_their_own) {
    static const sim_time handled[] = {(1 + 5 + 2 + 5) * ms, (1 + 5 + 2 + 1) * ms};
    for (int is_given = 0; is_given <= 1; is_given++) {
        struct lab *lab = lab_new();
        lab->systems[0].has_request_service = true;
        lab->systems[0].request_service = dist_constant(5 * ms);
        lab->systems[0].has_reply_service = is_given;
        lab->systems[0].reply_service = dist_constant(ms);
        lab_start(lab);
        ask_app(lab, 0, 0, 1, 0);
        run_until(lab, SIM_SECOND);
        ck_assert_uint_eq(lab->answer_count, 1);
        ck_assert_int_eq(lab->answers[0].at, handled[is_given]);
        lab_free(lab);
    }
}
END_TEST

/* ---- On whose behalf a node calls ---- */

START_TEST(a_request_is_passed_on_as_the_clients_own) {
    struct lab *lab = lab_new();
    lab_start(lab);
    ask_app(lab, 0, 10 * ms, 3, 100 * ms);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 1);
    const struct request *seen = &lab->requests[0].request;
    ck_assert_uint_eq(seen->session, 1);
    ck_assert_uint_eq(seen->sequence, 3);
    ck_assert_uint_eq(seen->settled, 2);
    ck_assert_int_eq(seen->value, 5);
    ck_assert_uint_eq(seen->from, 0);
    /* The client had 100 ms left. That time starts again at each arrival. */
    ck_assert_int_eq(seen->deadline, 112 * ms);
    ck_assert_uint_eq(lab->answer_count, 1);
    ck_assert_uint_eq(lab->replies[0].call, 3);
    ck_assert_int_eq(lab->replies[0].status, REPLY_OK);
    ck_assert_int_eq(lab->replies[0].value, 7);
    lab_free(lab);
}
END_TEST

static void two_steps(struct node *node, const struct request *request) {
    for (uint32_t step = 1; step <= 2; step++) {
        struct request part = node_step(node, request, step);
        part.kind = OP_INCREMENT;
        part.key = step;
        node_rpc(node, 0, &part, step);
    }
}

START_TEST(a_step_has_the_same_name_through_another_node) {
    struct lab *lab = lab_new();
    lab->ask = two_steps;
    lab_start(lab);
    ask_app(lab, 0, 0, 9, 0);
    ask_app(lab, 1, 100 * ms, 9, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 4);
    const struct seen *seen = lab->requests;
    for (uint32_t i = 0; i < 2; i++) {
        ck_assert_uint_eq(seen[i].request.session, seen[i + 2].request.session);
        ck_assert_uint_eq(seen[i].request.sequence, 9);
        ck_assert_uint_eq(seen[i].request.settled, 8);
    }
    ck_assert_uint_ne(seen[0].request.session, seen[1].request.session);
    ck_assert_uint_ne(seen[0].request.session, 1);
    lab_free(lab);
}
END_TEST

static void own_work(struct node *node, const struct request *request) {
    struct request work = {.kind = OP_WRITE, .key = 1, .value = 2};
    node_rpc(node, 0, &work, request->key);
}

START_TEST(own_work_is_numbered_since_the_boot) {
    struct lab *lab = lab_new();
    lab->ask = own_work;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    ask_app(lab, 0, 10 * ms, 2, 0);
    run_until(lab, 20 * ms);
    cluster_crash(lab->cluster, 0);
    cluster_restart(lab->cluster, 0);
    ask_app(lab, 0, 30 * ms, 3, 0);
    run_until(lab, SIM_SECOND);
    const struct seen *seen = lab->requests;
    ck_assert_uint_eq(lab->request_count, 3);
    ck_assert_uint_eq(seen[0].request.sequence, 1);
    ck_assert_uint_eq(seen[1].request.sequence, 2);
    ck_assert_uint_eq(seen[1].request.settled, 1);
    ck_assert_uint_eq(seen[1].request.session, seen[0].request.session);
    ck_assert_uint_eq(seen[2].request.sequence, 1);
    ck_assert_uint_ne(seen[2].request.session, seen[0].request.session);
    lab_free(lab);
}
END_TEST

/* ---- Finding an answer ---- */

static bool last_leads(struct lab *lab, node_id node, const struct request *request, struct reply *reply) {
    (void)lab;
    (void)request;
    if (node != APPS + SERVERS - 1) {
        *reply = (struct reply){.status = REPLY_REDIRECT, .hint = APPS + SERVERS - 1};
    }
    return true;
}

START_TEST(the_leader_is_found_once) {
    struct lab *lab = lab_new();
    lab->answer = last_leads;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    ask_app(lab, 0, 100 * ms, 2, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 3);
    ck_assert_uint_eq(lab->requests[1].node, APPS + SERVERS - 1);
    ck_assert_uint_eq(lab->requests[2].node, APPS + SERVERS - 1);
    ck_assert_uint_eq(lab->answer_count, 2);
    lab_free(lab);
}
END_TEST

static node_id place_of(uint64_t key) {
    return APPS + (node_id)node_place(key, SERVERS);
}

static bool next_has_taken_over(struct lab *lab, node_id node, const struct request *request, struct reply *reply) {
    node_id next = APPS + (place_of(request->key) - APPS + 1) % SERVERS;
    (void)lab;
    if (node != next) {
        *reply = (struct reply){.status = REPLY_REDIRECT, .hint = next};
    }
    return true;
}

START_TEST(the_node_of_a_key_is_found_once) {
    struct lab *lab = lab_new();
    lab->answer = next_has_taken_over;
    lab->policy.route = ROUTE_KEY;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    ask_app(lab, 0, 100 * ms, 1, 0);
    uint64_t other = 2;
    while (place_of(other) == place_of(1)) {
        other++;
    }
    ask_app(lab, 0, 200 * ms, other, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 5);
    ck_assert_uint_eq(lab->requests[0].node, place_of(1));
    ck_assert_uint_eq(lab->requests[2].node, lab->requests[1].node);
    ck_assert_uint_eq(lab->requests[3].node, place_of(other));
    ck_assert_uint_eq(lab->answer_count, 3);
    lab_free(lab);
}
END_TEST

static bool first_is_silent(struct lab *lab, node_id node, const struct request *request, struct reply *reply) {
    (void)lab;
    (void)request;
    (void)reply;
    return node != APPS;
}

START_TEST(silence_is_tried_again_elsewhere_under_the_same_name) {
    struct lab *lab = lab_new();
    lab->answer = first_is_silent;
    lab->policy.retries =
        (struct retries_config){.attempts = 3, .backoff = dist_constant(10 * ms), .multiplier = 1, .timeout = 50 * ms};
    lab_start(lab);
    ask_app(lab, 0, 0, 4, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 2);
    ck_assert_int_eq(lab->requests[1].at, (1 + 50 + 10 + 1) * ms);
    ck_assert_uint_ne(lab->requests[1].node, lab->requests[0].node);
    ck_assert_uint_eq(lab->requests[1].request.sequence, 4);
    ck_assert_uint_eq(lab->answer_count, 1);
    ck_assert_int_eq(lab->replies[0].status, REPLY_OK);
    ck_assert_uint_eq(lab->replies[0].failed, 1 + APPS);
    lab_free(lab);
}
END_TEST

static bool only_key_1_is_lost(struct lab *lab, node_id node, const struct request *request, struct reply *reply) {
    (void)lab;
    (void)node;
    (void)reply;
    return request->key != 1;
}

static void read_key_2(struct node *node, const struct request *request) {
    struct request passed = *request;
    passed.kind = request->key == 2 ? OP_READ : OP_WRITE;
    node_rpc(node, 0, &passed, request->key);
}

/* The call for key 1 times out at 500 ms. The leader served another call at 302 ms, so callers still treat it as the
 * leader. But a read does not prove that the others still follow it. */
START_TEST(a_late_timeout_does_not_count_against_a_node_that_has_served_since) {
    for (int reads = 0; reads <= 1; reads++) {
        struct lab *lab = lab_new();
        lab->answer = only_key_1_is_lost;
        lab->ask = reads ? read_key_2 : pass_on;
        lab_start(lab);
        ask_app(lab, 0, 0, 1, 500 * ms);
        ask_app(lab, 0, 300 * ms, 2, 0);
        ask_app(lab, 0, 600 * ms, 3, 0);
        run_until(lab, SIM_SECOND);
        ck_assert_uint_eq(lab->request_count, 3);
        ck_assert_uint_eq(lab->requests[1].node, APPS);
        ck_assert_uint_eq(lab->requests[2].node, APPS + (node_id)reads);
        lab_free(lab);
    }
}
END_TEST

/* The leader's first reply took 2 ms. The second request leaves it 1 ms, which is too short. The third leaves it 5
 * ms, but it stays silent. */
START_TEST(a_node_without_time_to_reply_stays_leader) {
    struct lab *lab = lab_new();
    lab_start(lab);
    ask_app(lab, 0, 0, 2, 0);
    ask_app(lab, 0, 100 * ms, 3, ms);
    ask_app(lab, 0, 200 * ms, 4, 0);
    run_until(lab, 300 * ms);
    lab->answer = only_key_1_is_lost;
    ask_app(lab, 0, 300 * ms, 1, 5 * ms);
    ask_app(lab, 0, 400 * ms, 5, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 5);
    ck_assert_uint_eq(lab->requests[2].node, APPS);
    ck_assert_uint_eq(lab->requests[3].node, APPS);
    ck_assert_uint_eq(lab->requests[4].node, APPS + 1);
    lab_free(lab);
}
END_TEST

START_TEST(the_answer_says_that_a_process_is_dead) {
    for (int dies = 0; dies <= 1; dies++) {
        struct lab *lab = lab_new();
        const struct selector first = {.kind = SELECT_NODE, .index = APPS};
        const struct fault_config fault = {.name = "fault",
                                           .kind = dies ? FAULT_KILL_PROCESS : FAULT_REFUSE,
                                           .schedule = FAULT_ONCE,
                                           .at = ms,
                                           .length = SIM_SECOND,
                                           .targets = {&first, 1}};
        lab->config.faults = &fault;
        lab->config.fault_count = 1;
        lab_start(lab);
        ask_app(lab, 0, 10 * ms, 1, 0);
        run_until(lab, SIM_SECOND / 2);
        ck_assert_uint_eq(lab->answer_count, 1);
        ck_assert_int_eq(lab->replies[0].status, REPLY_FAIL);
        ck_assert_uint_eq(lab->replies[0].failed, 1 + APPS);
        ck_assert_int_eq(lab->replies[0].is_disconnected, dies != 0);
        lab_free(lab);
    }
}
END_TEST

static bool nobody_answers(struct lab *lab, node_id node, const struct request *request, struct reply *reply) {
    (void)lab;
    (void)node;
    (void)request;
    (void)reply;
    return false;
}

static bool all_refuse(struct lab *lab, node_id node, const struct request *request, struct reply *reply) {
    (void)lab;
    (void)node;
    (void)request;
    reply->status = REPLY_FAIL;
    return true;
}

START_TEST(the_clients_deadline_ends_the_call) {
    struct lab *lab = lab_new();
    lab->answer = nobody_answers;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 30 * ms);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->answer_count, 1);
    ck_assert_int_eq(lab->answers[0].at, 31 * ms);
    ck_assert_int_eq(lab->replies[0].status, REPLY_UNKNOWN);
    lab_free(lab);
}
END_TEST

START_TEST(what_all_refused_is_surely_not_done) {
    struct lab *lab = lab_new();
    lab->answer = all_refuse;
    lab->policy.retries.attempts = 3;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 3);
    ck_assert_uint_eq(lab->answer_count, 1);
    ck_assert_int_eq(lab->replies[0].status, REPLY_FAIL);
    lab_free(lab);
}
END_TEST

START_TEST(a_crash_forgets_what_was_asked) {
    struct lab *lab = lab_new();
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    run_until(lab, 1500 * SIM_MICROSECOND); /* the request is in flight to the store */
    cluster_crash(lab->cluster, 0);
    cluster_restart(lab->cluster, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 1);
    ck_assert_uint_eq(lab->answer_count, 0);
    lab_free(lab);
}
END_TEST

START_TEST(a_node_that_stood_still_hears_of_its_deadline_first) {
    struct lab *lab = lab_new();
    const struct selector app_1 = {.kind = SELECT_NODE, .index = 0};
    const struct fault_config pause = {.name = "pause",
                                       .kind = FAULT_PAUSE,
                                       .schedule = FAULT_ONCE,
                                       .at = 2 * ms,
                                       .length = 100 * ms,
                                       .targets = {&app_1, 1}};
    lab->policy.deadline = 10 * ms;
    lab->config.faults = &pause;
    lab->config.fault_count = 1;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 1);
    ck_assert_uint_eq(lab->answer_count, 1);
    ck_assert_int_eq(lab->answers[0].at, 102 * ms);
    ck_assert_int_eq(lab->replies[0].status, REPLY_UNKNOWN);
    lab_free(lab);
}
END_TEST

/* ---- Limits ---- */

static void ask_many(struct node *node, const struct request *request) {
    for (uint32_t i = 0; i < 10; i++) {
        struct request part = node_step(node, request, i);
        node_rpc(node, 0, &part, i);
    }
}

START_TEST(a_pool_bounds_what_is_under_way) {
    struct lab *lab = lab_new();
    lab->ask = ask_many;
    lab->policy.pool = 3;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 10);
    for (uint32_t i = 0; i < 10; i++) { /* three at a time, 2 ms each */
        ck_assert_int_eq(lab->requests[i].at, (2 + 2 * (i / 3)) * ms);
    }
    ck_assert_uint_eq(lab->answer_count, 10);
    lab_free(lab);
}
END_TEST

START_TEST(a_call_that_waits_for_a_connection_until_its_deadline_fails) {
    struct lab *lab = lab_new();
    lab->ask = ask_many;
    lab->answer = nobody_answers;
    lab->policy.pool = 3;
    lab->policy.deadline = 20 * ms;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    run_until(lab, SIM_SECOND);
    uint32_t unknown = 0, failed = 0;
    for (uint32_t i = 0; i < lab->answer_count; i++) {
        unknown += lab->replies[i].status == REPLY_UNKNOWN;
        failed += lab->replies[i].status == REPLY_FAIL;
    }
    ck_assert_uint_eq(unknown + failed, 10);
    ck_assert_uint_eq(unknown, lab->request_count);
    ck_assert_uint_ge(failed, 1);
    lab_free(lab);
}
END_TEST

static bool fail_at_first(struct lab *lab, node_id node, const struct request *request, struct reply *reply) {
    (void)node;
    (void)request;
    reply->status = world_now(lab->world) < 100 * ms ? REPLY_FAIL : REPLY_OK;
    return true;
}

START_TEST(a_breaker_opens_and_lets_one_attempt_find_out) {
    struct lab *lab = lab_new();
    lab->answer = fail_at_first;
    lab->policy.breaker = (struct breaker_config){.open_at = 0.5, .of_last = 4, .length = 200 * ms};
    lab_start(lab);
    for (uint32_t i = 0; i < 4; i++) {
        ask_app(lab, 0, (1 + i) * 10 * ms, i + 1, 0);
    }
    ask_app(lab, 0, 150 * ms, 5, 0); /* open: no request is sent */
    run_until(lab, 152 * ms);
    ck_assert_uint_eq(lab->request_count, 4);
    ck_assert_uint_eq(lab->answer_count, 5);
    ck_assert_int_eq(lab->replies[4].status, REPLY_FAIL);
    ck_assert_int_eq(lab->answers[4].at, 151 * ms);
    ask_app(lab, 0, 300 * ms, 6, 0); /* the probe, and a call while the probe is in flight */
    ask_app(lab, 0, 301 * ms, 7, 0);
    ask_app(lab, 0, 310 * ms, 8, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 6);
    ck_assert_uint_eq(lab->answer_count, 8);
    ck_assert_int_eq(lab->replies[7].status, REPLY_OK);
    lab_free(lab);
}
END_TEST

START_TEST(a_hedge_asks_a_second_node) {
    struct lab *lab = lab_new();
    lab->answer = first_is_silent;
    lab->policy.hedge = 20 * ms;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 2);
    ck_assert_int_eq(lab->requests[1].at, 22 * ms);
    ck_assert_uint_eq(lab->answer_count, 1);
    ck_assert_int_eq(lab->replies[0].status, REPLY_OK);
    ck_assert_int_eq(lab->answers[0].at, 23 * ms);
    lab_free(lab);
}
END_TEST

/* ---- Cancelling ---- */

START_TEST(a_cancelled_request_leaves_the_queue) {
    for (int cancels = 0; cancels <= 1; cancels++) {
        struct lab *lab = lab_new();
        lab->ask = ask_many;
        lab->policy.deadline = 25 * ms;
        lab->policy.route = ROUTE_STICKY;
        lab->policy.cancels = cancels != 0;
        lab->systems[1].request_service = dist_constant(10 * ms);
        lab->systems[1].has_request_service = true;
        lab_start(lab);
        ask_app(lab, 0, 0, 1, 0);
        run_until(lab, SIM_SECOND);
        /* Service ends at 12, 22 and 32 ms. At 27 ms the store learns that the remaining requests are cancelled. */
        ck_assert_uint_eq(lab->request_count, cancels ? 3 : 10);
        ck_assert_uint_eq(lab->answer_count, 10);
        lab_free(lab);
    }
}
END_TEST

static uint64_t asked;

static void ask_and_keep(struct node *node, const struct request *request) {
    if (request->key == 1) {
        asked = node_rpc(node, 0, request, 1);
    } else {
        node_rpc_cancel(node, asked);
    }
}

START_TEST(no_answer_comes_to_what_is_not_wanted) {
    struct lab *lab = lab_new();
    lab->ask = ask_and_keep;
    lab_start(lab);
    ask_app(lab, 0, 0, 1, 0);
    ask_app(lab, 0, ms / 2, 2, 0);
    run_until(lab, SIM_SECOND);
    ck_assert_uint_eq(lab->request_count, 1);
    ck_assert_uint_eq(lab->answer_count, 0);
    struct node_call_counts counts = node_calls_counts(lab->cluster, 0, 0);
    ck_assert_uint_eq(counts.calls, 1);
    ck_assert_uint_eq(counts.attempts, 1);
    ck_assert_uint_eq(counts.failed + counts.unknown, 0);
    lab_free(lab);
}
END_TEST

/* Two of three servers never reply. Each app sends requests to one of them and to the server that returns errors. */
static bool fail_or_stay_silent(struct lab *lab, node_id to, const struct request *request, struct reply *reply) {
    (void)lab, (void)to;
    reply->status = REPLY_FAIL;
    return request->key == 1;
}

START_TEST(calls_of_all_nodes_are_counted_by_their_outcome) {
    struct lab *lab = lab_new();
    lab->answer = fail_or_stay_silent;
    lab_start(lab);
    for (uint32_t app_number = 0; app_number < APPS; app_number++) {
        ask_app(lab, app_number, 0, 1, 0);
        ask_app(lab, app_number, 0, 2, 0);
    }
    run_until(lab, SIM_SECOND / 2);
    struct node_call_counts counts = node_calls_counts(lab->cluster, 0, 0);
    ck_assert_uint_eq(counts.calls, 2);
    ck_assert_uint_eq(counts.open, 2);
    run_until(lab, 3 * SIM_SECOND);
    counts = node_calls_counts(lab->cluster, 0, 0);
    ck_assert_uint_eq(counts.open, 0);
    ck_assert_uint_eq(counts.calls, 4);
    ck_assert_uint_eq(counts.attempts, 4);
    ck_assert_uint_eq(counts.failed, 2);
    ck_assert_uint_eq(counts.unknown, 2);
    ck_assert_uint_eq(counts.unasked, 0);
    lab_free(lab);
}
END_TEST

START_TEST(what_callers_do_has_words) {
    static const char *const words[] = {"abandons a request at its deadline",
                                        "ends an attempt, or starts the next one"};
    struct lab *lab = lab_new();
    lab_start(lab);
    for (uint8_t i = 0; i < 2; i++) {
        char text[256];
        struct event event = {.kind = (uint8_t)(17 + i), .node = client};
        cluster_describe(lab->cluster, SIM_SECOND, &event, text, sizeof text);
        ck_assert_msg(strstr(text, words[i]) != NULL, "%s", text);
    }
    lab_free(lab);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("ask");
    TCase *tcase = tcase_create("node_ask");
    tcase_add_test(tcase, a_request_is_passed_on_as_the_clients_own);
    tcase_add_test(tcase, replies_have_a_service_time_of_their_own);
    tcase_add_test(tcase, a_step_has_the_same_name_through_another_node);
    tcase_add_test(tcase, own_work_is_numbered_since_the_boot);
    tcase_add_test(tcase, the_leader_is_found_once);
    tcase_add_test(tcase, the_node_of_a_key_is_found_once);
    tcase_add_test(tcase, silence_is_tried_again_elsewhere_under_the_same_name);
    tcase_add_test(tcase, a_late_timeout_does_not_count_against_a_node_that_has_served_since);
    tcase_add_test(tcase, a_node_without_time_to_reply_stays_leader);
    tcase_add_test(tcase, the_clients_deadline_ends_the_call);
    tcase_add_test(tcase, the_answer_says_that_a_process_is_dead);
    tcase_add_test(tcase, what_all_refused_is_surely_not_done);
    tcase_add_test(tcase, a_crash_forgets_what_was_asked);
    tcase_add_test(tcase, a_node_that_stood_still_hears_of_its_deadline_first);
    tcase_add_test(tcase, a_pool_bounds_what_is_under_way);
    tcase_add_test(tcase, a_call_that_waits_for_a_connection_until_its_deadline_fails);
    tcase_add_test(tcase, a_breaker_opens_and_lets_one_attempt_find_out);
    tcase_add_test(tcase, a_hedge_asks_a_second_node);
    tcase_add_test(tcase, a_cancelled_request_leaves_the_queue);
    tcase_add_test(tcase, no_answer_comes_to_what_is_not_wanted);
    tcase_add_test(tcase, calls_of_all_nodes_are_counted_by_their_outcome);
    tcase_add_test(tcase, what_callers_do_has_words);
    suite_add_tcase(suite, tcase);
    return suite;
}
