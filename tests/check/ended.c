#include "tests/check/ended.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { CLIENTS = ENDED_SYSTEMS * ENDED_CLIENTS };

struct ended ended;

/* ---- The systems ---- */

struct holder {
    node_id id;
};

static void start(struct node *node, void *state) {
    ((struct holder *)state)->id = node_self(node);
    /* Keeps the node handle so that tests can act through it; models must not do this. */
    ended.nodes[node_self(node)] = node;
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    *value = key < ENDED_KEYS ? ended.values[((const struct holder *)state)->id][key] : 0;
    return *value != 0;
}

static bool holds(const void *state, uint64_t topic, uint64_t group, int64_t message) {
    return ended.messages[((const struct holder *)state)->id][topic][group] >> message & 1;
}

static enum node_role member(const void *state, size_t index) {
    (void)state;
    return ended.is_removed[index] ? ROLE_NONE : ROLE_FOLLOWER;
}

static const struct parameter no_parameters[] = {{.name = NULL}};
static const struct message_type no_messages[] = {{.name = NULL}};
static const struct claim no_claims[] = {{.check = NULL}};
static const struct model model = {.abi = SPACELIKE_ABI,
                                   .name = "holder",
                                   .state_bytes = sizeof(struct holder),
                                   .parameters = no_parameters,
                                   .messages = no_messages,
                                   .claims = no_claims,
                                   .start = start,
                                   .peek = peek,
                                   .holds = holds,
                                   .member = member};

/* ---- The run ---- */

static const char *const client_names[CLIENTS] = {"mail/a", "mail/b", "mail/c", "mail/d",
                                                  "shop/a", "shop/b", "shop/c", "shop/d"};
static const uint32_t client_regions[CLIENTS] = {CONFIG_NO_REGION, CONFIG_NO_REGION, CONFIG_NO_REGION,
                                                 CONFIG_NO_REGION, CONFIG_NO_REGION, CONFIG_NO_REGION,
                                                 CONFIG_NO_REGION, CONFIG_NO_REGION};
static struct workload_config workloads[ENDED_SYSTEMS] = {
    {.name = "mail", .clients = ENDED_CLIENTS, .keys.count = 1},
    {.name = "shop", .target = 1, .clients = ENDED_CLIENTS, .keys.count = 1}};
static struct operation operations[ENDED_MOST];

struct ended_setup ended_usual(void) {
    return (struct ended_setup){
        .nodes = {ENDED_NODES, ENDED_NODES}, .network = {.base = {.given = PATH_LATENCY}}, .models = {model, model}};
}

void ended_begin(const struct fault_config *fault) {
    struct ended_setup setup = ended_usual();
    setup.faults = fault;
    setup.fault_count = fault != NULL;
    ended_begin_with(&setup);
}

void ended_begin_with(const struct ended_setup *given) {
    static struct ended_setup setup;
    static struct system_config systems[ENDED_SYSTEMS];
    static struct cluster_config config;
    static struct measures_config measured;
    static const struct load_config load = {workloads, ENDED_SYSTEMS, NULL, 0, 0};
    uint32_t nodes = given->nodes[0] + given->nodes[1];
    assert(nodes <= ENDED_MOST_NODES);
    setup = *given;
    for (uint32_t i = 0; i < ENDED_SYSTEMS; i++) {
        systems[i] = (struct system_config){.name = workloads[i].name,
                                            .model = &setup.models[i],
                                            .nodes = setup.nodes[i],
                                            .first_node = i * setup.nodes[0],
                                            .cores = 1,
                                            .queue_limit = 10};
        workloads[i].first_client = nodes + i * ENDED_CLIENTS;
    }
    config = (struct cluster_config){.network = &setup.network,
                                     .systems = systems,
                                     .system_count = ENDED_SYSTEMS,
                                     .faults = setup.faults,
                                     .fault_count = setup.fault_count,
                                     .node_count = nodes,
                                     .client_count = CLIENTS,
                                     .client_regions = client_regions,
                                     .client_names = client_names,
                                     .inputs = {.graph = ended.graph}};
    measured = (struct measures_config){.workloads = workloads,
                                        .workload_count = ENDED_SYSTEMS,
                                        .faults = setup.faults,
                                        .fault_count = setup.fault_count,
                                        .duration = ENDED_S * SIM_SECOND};
    ended.world = world_new((struct world_options){.seed = 1, .state_bytes = 1 << 26, .record_bytes = 1 << 26});
    ended.cluster = cluster_new(ended.world, &config);
    ended.measures = measures_new(ended.cluster, load_new(calls_new(ended.cluster), &load), &measured);
    cluster_start(ended.cluster);
}

void ended_run(sim_time until) {
    world_run(ended.world, until, UINT64_MAX);
}

void ended_finish(void) {
    ended_run(ENDED_S * SIM_SECOND);
    measures_finish(ended.measures);
    ended_clear();
}

void ended_limit(uint32_t workload, sim_time lifetime) {
    workloads[workload].lifetime = lifetime;
}

void ended_free(void) {
    ended_limit(0, 0);
    ended_limit(1, 0);
    memset(ended.is_removed, 0, sizeof ended.is_removed);
    measures_free(ended.measures);
    world_free(ended.world);
}

/* ---- The judged history ---- */

void ended_clear(void) {
    ended.history = (struct history){.operations = operations};
    memset(ended.values, 0, sizeof ended.values);
    memset(ended.messages, 0, sizeof ended.messages);
}

struct operation *ended_add(uint32_t client, enum operation_kind kind, enum outcome outcome, sim_time invoked,
                            sim_time completed) {
    assert(ended.history.count < ENDED_MOST);
    struct operation *operation = &operations[ended.history.count++];
    *operation = (struct operation){.invoked = invoked,
                                    .completed = completed,
                                    .process = client,
                                    .served_by = NODE_NONE,
                                    .kind = (uint8_t)kind,
                                    .outcome = (uint8_t)outcome,
                                    .workload = (uint16_t)(client / ENDED_CLIENTS)};
    return operation;
}

void ended_judge(void) {
    lazy_free(ended.measures);
    ended.measures->lazy = memory_new(1, sizeof *ended.measures->lazy);
    ended.measures->evidence.history = &ended.history;
}

const char *ended_time(sim_time time) {
    static char texts[3][24];
    static uint32_t next;
    char *text = texts[next++ % 3];
    snprintf(text, sizeof texts[0], "%d.%03d s", (int)(time / SIM_SECOND), (int)(time / SIM_MILLISECOND % 1000));
    return text;
}

const char *ended_client(const struct operation *operation) {
    return cluster_name(ended.cluster, cluster_node_count(ended.cluster) + operation->process);
}
