/* Faults that only break something in a certain order, close together, and on one node. Random faults hardly ever
 * coincide like this.
 *
 * Each sequence is one that broke real systems: a leader that is paused, isolated and resumed; messages that arrive
 * just before a timeout, and then none; a machine whose disk, power and clock fail in turn; old messages that reach
 * later leaders. */
#include "sim/format/json.h"
#include "sim/scenario/common_name.h"
#include "sim/scenario/like.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>
#include <string.h>

struct sequence {
    struct swarm *swarm;
    struct draw draw;
    cJSON *faults;
    const char *node;       /* target of the whole sequence */
    sim_time begins, every; /* start of the first occurrence; time from one to the next */
    sim_time timeout;       /* the system's shortest timeout to suspect a node or to end a lease */
    int64_t count;
    uint32_t steps;
};

/* ---- The shortest timeout ---- */

static sim_time shorter(const cJSON *value, sim_time than) {
    sim_time time = 0;
    const cJSON *first = cJSON_IsArray(value) ? value->child : value;
    return json_read_time(first, &time) && time > 0 && time < than ? time : than;
}

/* The shortest lease or timeout among the parameters: drawn values, or else defaults. */
static sim_time shortest_timeout(const struct swarm *swarm) {
    sim_time shortest = SIM_NEVER;
    const cJSON *systems = cJSON_GetObjectItemCaseSensitive(swarm->root, "systems");
    for (uint32_t i = 0; i < swarm->system_count; i++) {
        cJSON *system = cJSON_Duplicate(json_get(systems, swarm->systems[i].name), true);
        like_write_out(system);
        const cJSON *params = json_get(system, "params");
        for (const struct parameter *parameter = swarm->systems[i].model->parameters;
             parameter != NULL && parameter->name != NULL; parameter++) {
            bool counts = strstr(parameter->name, "timeout") != NULL || strstr(parameter->name, "lease") != NULL;
            const cJSON *given = common_name_given(params, swarm->systems[i].model->name, parameter->name);
            cJSON *preset = counts && given == NULL ? cJSON_Parse(parameter->preset) : NULL;
            shortest = counts ? shorter(given != NULL ? given : preset, shortest) : shortest;
            cJSON_Delete(preset);
        }
        cJSON_Delete(system);
    }
    return shortest < SIM_NEVER ? shortest : (sim_time)(150 * swarm->scale) * SIM_MILLISECOND;
}

/* A random duration between `low` and `high` times the timeout, rounded. */
static sim_time share(struct sequence *sequence, double low, double high) {
    double timeout_ms = (double)sequence->timeout / 1e6;
    return swarm_time(&sequence->draw, low * timeout_ms, high * timeout_ms);
}

/* ---- Steps ---- */

/* Adds a fault that begins `after` the start of the sequence. A `length` of 0 means an instant. The caller adds its
 * kind. */
static cJSON *add_step(struct sequence *sequence, sim_time after, sim_time length) {
    char name[40];
    sim_time begins = sequence->begins + after;
    cJSON *fault = cJSON_CreateObject();
    snprintf(name, sizeof name, "sequence-%u", ++sequence->steps);
    cJSON_AddStringToObject(fault, "name", name);
    json_set_time(fault, "at", begins);
    json_set_time(fault, "every", sequence->every);
    cJSON_AddNumberToObject(fault, "count", (double)sequence->count);
    if (length > 0) {
        json_set_time(fault, "for", length);
    }
    cJSON_AddItemToArray(sequence->faults, fault);
    return fault;
}

static void strike(struct sequence *sequence, enum fault_kind kind, sim_time after, sim_time length) {
    cJSON_AddStringToObject(add_step(sequence, after, length), fault_kind_name(kind), sequence->node);
}

static cJSON *add_what(struct sequence *sequence, enum fault_kind kind, sim_time after, sim_time length) {
    return cJSON_AddObjectToObject(add_step(sequence, after, length), fault_kind_name(kind));
}

/* The node is isolated before another one takes over, and resumes while it is isolated. */
static void sleep_and_cut(struct sequence *sequence) {
    sim_time sleeps = share(sequence, 1, 6), later = share(sequence, 0.05, 0.5);
    strike(sequence, FAULT_PAUSE, 0, sleeps);
    cJSON_AddStringToObject(add_what(sequence, FAULT_PARTITION, later, sleeps + share(sequence, 0.5, 4)), "isolate",
                            sequence->node);
}

static void add_ends(cJSON *link, const char *from, const char *to) {
    cJSON_AddStringToObject(link, "from", from);
    cJSON_AddStringToObject(link, "to", to);
}

/* Messages from the node, or to it, arrive almost too late, and then not at all. */
static void delay_and_mute(struct sequence *sequence) {
    bool is_mute = swarm_chance(&sequence->draw, 0.6);
    const char *from = is_mute ? sequence->node : "all", *to = is_mute ? "all" : sequence->node;
    sim_time slow = share(sequence, 2, 6);
    cJSON *link = add_what(sequence, FAULT_DEGRADE, 0, slow);
    add_ends(link, from, to);
    json_set_time(link, "delay", share(sequence, 0.6, 0.99));
    cJSON *partition = add_what(sequence, FAULT_PARTITION, slow, share(sequence, 1, 5));
    add_ends(cJSON_AddObjectToObject(partition, "one-way"), from, to);
}

static void fail_in_turn(struct sequence *sequence) {
    sim_time stalls = share(sequence, 0.3, 2), down = share(sequence, 0.05, 2);
    strike(sequence, FAULT_STALL_DISK, 0, stalls);
    strike(sequence, FAULT_CRASH, stalls / 2, down);
    cJSON *jump = add_what(sequence, FAULT_CLOCK_JUMP, stalls / 2 + down + share(sequence, 0.01, 0.5), 0);
    cJSON_AddStringToObject(jump, "of", sequence->node);
    json_set_time(jump, "by", (swarm_chance(&sequence->draw, 0.5) ? 1 : -1) * share(sequence, 0.5, 10));
}

/* Duplicate messages arrive after one, two or more leader changes. */
static void replay_and_hand_over(struct sequence *sequence) {
    sim_time next = share(sequence, 1, 3);
    cJSON *link = add_what(sequence, FAULT_DEGRADE, 0, 3 * next);
    cJSON_AddNumberToObject(link, "duplicate", (double)draw_between(&sequence->draw, 2, 6) / 20);
    json_set_time(link, "replay_after", share(sequence, 1, 8));
    for (int i = 1; i <= 3; i++) {
        cJSON_AddStringToObject(add_step(sequence, i * next, next / 2), fault_kind_name(FAULT_TRANSFER_LEADER),
                                "followers");
    }
}

/* ---- Choosing a sequence and its times ---- */

static const struct {
    void (*add)(struct sequence *sequence);
    uint32_t kinds;     /* bits 1 << enum fault_kind: faults of the sequence */
    double lasts;       /* longest duration, in timeouts */
    bool is_of_machine; /* each occurrence strikes the same node, whether it leads or not */
} sequences[] = {
    {sleep_and_cut, 1u << FAULT_PAUSE | 1u << FAULT_PARTITION, 10.5, false},
    {delay_and_mute, 1u << FAULT_DEGRADE | 1u << FAULT_PARTITION, 11, false},
    {fail_in_turn, 1u << FAULT_STALL_DISK | 1u << FAULT_CRASH | 1u << FAULT_CLOCK_JUMP, 3.5, true},
    {replay_and_hand_over, 1u << FAULT_DEGRADE | 1u << FAULT_TRANSFER_LEADER, 10.5, false},
};

void swarm_draw_sequence(struct swarm *swarm, cJSON *faults) {
    const double chance = 0.35;
    char node[96];
    struct sequence sequence = {.swarm = swarm, .draw = swarm_topic(swarm, "sequence"), .faults = faults, .node = node};
    bool is_drawn = swarm_chance(&sequence.draw, chance);
    uint64_t which = draw_below(&sequence.draw, sizeof sequences / sizeof sequences[0]);
    swarm->is_focused = false;
    if (!is_drawn || (sequences[which].kinds & ~swarm->allowed) != 0) {
        return;
    }
    swarm_draw_node(swarm, &sequence.draw, node, sizeof node);
    if (swarm_has_leader(swarm) && !sequences[which].is_of_machine && swarm_chance(&sequence.draw, 0.8)) {
        snprintf(node, sizeof node, "leader");
    }
    sequence.timeout = shortest_timeout(swarm);
    /* The factor leaves a margin for rounding. */
    sim_time lasts = (sim_time)(1.1 * sequences[which].lasts * (double)sequence.timeout);
    sequence.every = lasts + swarm_draw_gap(swarm, &sequence.draw, SWARM_LIGHT);
    sequence.begins = SWARM_FAULTS_BEGIN + (sim_time)draw_below(&sequence.draw, (uint64_t)sequence.every);
    if (sequence.begins + lasts <= swarm->faults_end) {
        sequence.count = (swarm->faults_end - sequence.begins - lasts) / sequence.every + 1;
        sequences[which].add(&sequence);
        swarm->is_focused = swarm_chance(&sequence.draw, 0.8);
    }
}
