/*
 * Nodes that do almost nothing, so that only the simulator's time is measured: PHOLD, and messages with a timer. They
 * are ordinary models that use only the public header, except for their random draws, which they share with the
 * baseline that runs without a simulator.
 */
#include "sim/ext/bench/command/bench.h"

#include "sim/base/memory.h"
#include "sim/base/ziggurat.h"

#include <stdlib.h>

enum { STRETCHES = 3 };

/* ---- PHOLD (Fujimoto, Performance of Time Warp under synthetic workloads, 1990): each event goes to a process of its
 * own ---- */

enum { EVENTS_A_PROCESS = 10 };

struct process {
    struct draw draw;
    uint64_t events;
    uint64_t rest[6]; /* 64 bytes in all */
};

static sim_time process_event(struct process *process) {
    process->events++;
    return SIM_SECOND / 10 + (sim_time)(0.9e9 * ziggurat_exponential(&process->draw));
}

static void phold_start(struct node *node, void *state) {
    struct process *process = state;
    process->draw = draw_at(node_index(node), 0);
    for (uint32_t i = 0; i < EVENTS_A_PROCESS; i++) {
        node_arm(node, i, process_event(process));
    }
}

static void phold_timer(struct node *node, void *state, uint32_t timer) {
    node_arm(node, timer, process_event(state));
}

static const struct parameter no_parameters[] = {{.name = NULL}};
static const struct message_type no_messages[] = {{NULL, NULL}};
static const char *const phold_timers[] = {"one",   "two",   "three", "four", "five", "six",
                                           "seven", "eight", "nine",  "ten",  NULL};
static const struct claim no_claims[] = {{NULL, NULL, NULL}};

static const struct model phold_model = {
    .abi = SPACELIKE_ABI,
    .name = "phold",
    .summary = "processes with ten events each",
    .source = "Fujimoto 1990",
    .state_bytes = sizeof(struct process),
    .parameters = no_parameters,
    .messages = no_messages,
    .timers = phold_timers,
    .claims = no_claims,
    .start = phold_start,
    .timer = phold_timer,
};

/* ---- Messages that circulate forever; each arrival postpones a timeout ---- */

struct hop {
    uint64_t count, way, rest[2]; /* 32 bytes in all */
};

enum { MESSAGES_A_NODE = 4 };

/* Each of a node's messages has its own route: to the next node, or to the one a half, a quarter or an eighth of the
 * way around. */
static void send_on(struct node *node, const struct hop *hop) {
    size_t count = node_count(node), to = node_index(node) + 1 + (hop->way == 0 ? 0 : count >> hop->way);
    node_send(node, node_peer(node, to < count ? to : to - count),
              (struct outgoing){.encoded_bytes = 64, .body = hop, .body_bytes = sizeof *hop});
}

static void hop_start(struct node *node, void *state) {
    (void)state;
    for (uint64_t way = 0; way < MESSAGES_A_NODE; way++) {
        send_on(node, &(struct hop){.way = way});
    }
}

static void hop_message(struct node *node, void *state, const struct message *message) {
    struct hop hop = *(const struct hop *)message->body;
    hop.count++;
    *(uint64_t *)state += 1;
    node_arm(node, 0, SIM_SECOND);
    send_on(node, &hop);
}

static void hop_timer(struct node *node, void *state, uint32_t timer) {
    (void)state;
    node_arm(node, timer, SIM_SECOND);
}

static const struct message_type hop_messages[] = {{"hop", "forwarded to the next node"}, {NULL, NULL}};
static const char *const hop_timers[] = {"silence", NULL};

static const struct model hop_model = {
    .abi = SPACELIKE_ABI,
    .name = "hop",
    .summary = "messages that are forwarded forever",
    .source = "this benchmark",
    .state_bytes = sizeof(uint64_t),
    .parameters = no_parameters,
    .messages = hop_messages,
    .timers = hop_timers,
    .claims = no_claims,
    .start = hop_start,
    .message = hop_message,
    .timer = hop_timer,
};

static const struct model *const models[] = {&phold_model, &hop_model};
static const struct model_list model_list = {models, sizeof models / sizeof models[0]};

/* ---- The baseline: PHOLD's handler without a simulator ---- */

struct entry {
    sim_time time;
    uint64_t process;
};

struct ring {
    struct process *processes;
    struct entry *entries;
    size_t count, at;
};

static struct ring ring_new(size_t pending) {
    size_t processes = pending / EVENTS_A_PROCESS;
    struct ring ring = {memory_new(processes, sizeof *ring.processes), memory_new(pending, sizeof *ring.entries),
                        pending, 0};
    for (size_t i = 0; i < pending; i++) {
        ring.entries[i].process = i / EVENTS_A_PROCESS;
        struct draw draw = draw_at(1, i);
        size_t other = draw_below(&draw, i + 1); /* in random order, as a simulation calls its processes */
        struct entry swapped = ring.entries[i];
        ring.entries[i] = ring.entries[other];
        ring.entries[other] = swapped;
    }
    for (size_t i = 0; i < processes; i++) {
        ring.processes[i].draw = draw_at(i, 0);
    }
    return ring;
}

static void ring_run(struct ring *ring, uint64_t events) {
    for (uint64_t i = 0; i < events; i++) {
        struct entry *entry = &ring->entries[ring->at];
        entry->time += process_event(&ring->processes[entry->process]);
        ring->at = ring->at + 1 == ring->count ? 0 : ring->at + 1;
    }
}

static void ring_free(struct ring *ring) {
    free(ring->processes);
    free(ring->entries);
}

/* ---- Measuring ---- */

static struct run *prepare(const char *model, uint64_t nodes, struct scenario **scenario) {
    char text[400];
    snprintf(text, sizeof text,
             "{\"title\": \"bench\", \"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"100000000s\","
             " \"network\": {\"latency\": {\"shifted\": {\"by\": \"0.1ms\", \"of\": {\"exponential\": {\"mean\": "
             "\"0.9ms\"}}}}},"
             " \"systems\": {\"%s\": {\"model\": \"%s\", \"nodes\": %llu}}}",
             model, model, (unsigned long long)nodes);
    *scenario = bench_scenario(text, &model_list, NULL);
    return run_prepare(*scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS});
}

static double fastest(double best, double start, uint64_t units) {
    double ns = (bench_seconds() - start) * 1e9 / (double)units;
    return best == 0 || ns < best ? ns : best;
}

static void measure_phold(struct bench *bench, uint64_t pending, uint64_t events) {
    struct scenario *scenario;
    struct run *run = prepare("phold", pending / EVENTS_A_PROCESS, &scenario);
    struct ring ring = ring_new(pending);
    double ns = 0, floor_ns = 0;
    run_advance(run, SIM_NEVER - 1, events); /* warms the caches, and lets event times reach their steady state */
    ring_run(&ring, events);
    for (int i = 0; i < STRETCHES; i++) {
        double start = bench_seconds();
        ring_run(&ring, events);
        floor_ns = fastest(floor_ns, start, events);
        start = bench_seconds();
        run_advance(run, SIM_NEVER - 1, events);
        ns = fastest(ns, start, events);
    }
    double bytes = (double)world_state(run->world)->used / (double)pending;
    ring_free(&ring);
    run_free(run);
    scenario_free(scenario);
    char name[32];
    snprintf(name, sizeof name, "%llu", (unsigned long long)pending);
    cJSON *group = json_object_at(json_object_at(bench->figures, "phold"), name);
    bench_add(group, "ns", 2, ns);
    bench_add(group, "floor_ns", 2, floor_ns);
    bench_add(group, "bytes", 1, bytes);
    bench_say(bench,
              "phold            %8s pending  %6.1f ns per event, %.1f times the floor of %.1f ns;  %.0f B per event\n",
              name, ns, ns / floor_ns, floor_ns, bytes);
}

void bench_phold(struct bench *bench) {
    uint64_t most = bench->quick ? 100000 : 10000000;
    for (uint64_t pending = 1000; pending <= most; pending *= pending == 1000 ? 100 : 10) {
        /* Long enough to include rare, slow operations of the queue. */
        uint64_t events = bench->quick ? 100000 : pending > 1000000 ? 3000000 : 1000000;
        measure_phold(bench, pending, events);
    }
}

static void measure_messages(struct bench *bench, uint64_t nodes, uint64_t messages) {
    struct scenario *scenario;
    struct run *run = prepare("hop", nodes, &scenario);
    double ns = 0;
    run_advance(run, SIM_NEVER - 1, messages);
    for (int i = 0; i < STRETCHES; i++) {
        double start = bench_seconds();
        run_advance(run, SIM_NEVER - 1, messages);
        ns = fastest(ns, start, messages);
    }
    run_free(run);
    scenario_free(scenario);
    char name[32];
    snprintf(name, sizeof name, "%llu", (unsigned long long)nodes);
    bench_add(json_object_at(json_object_at(bench->figures, "message_timer"), name), "ns", 2, ns);
    bench_say(bench, "message          %8s nodes    %6.1f ns per message with its timer\n", name, ns);
}

void bench_messages(struct bench *bench) {
    measure_messages(bench, 100, bench->quick ? 100000 : 2000000);
    measure_messages(bench, 10000, bench->quick ? 100000 : 2000000);
    if (!bench->quick) {
        measure_messages(bench, 100000, 2000000);
    }
}
