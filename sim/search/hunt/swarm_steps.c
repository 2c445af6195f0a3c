#include "sim/search/hunt/swarm_steps.h"

#include "sim/format/json.h"
#include "sim/scenario/common_name.h"
#include "sim/scenario/product/like.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* ---- The unit of time ---- */

/* A weighted choice among durations that are offered one after the other. */
struct choice {
    struct draw *draw;
    sim_time shortest, longest, chosen;
    uint64_t weights;
};

/* Offers all durations in a value, at any depth. */
static void offer(struct choice *choice, const cJSON *value, uint64_t weight) {
    const cJSON *item;
    sim_time time = 0;
    if (json_read_time(value, &time) && time >= choice->shortest && time <= choice->longest) {
        choice->weights += weight;
        choice->chosen = draw_below(choice->draw, choice->weights) < weight ? time : choice->chosen;
    }
    cJSON_ArrayForEach(item, value) {
        offer(choice, item, weight);
    }
}

static bool is_timeout(const struct parameter *parameter) {
    return strstr(parameter->name, "timeout") != NULL || strstr(parameter->name, "lease") != NULL;
}

/* Timeouts and leases weigh most, because a node acts on a guess when they end. */
static void offer_parameters(struct choice *choice, const struct model *model, const cJSON *params, bool is_hunted) {
    for (const struct parameter *parameter = model->parameters; parameter != NULL && parameter->name != NULL;
         parameter++) {
        if (parameter->type != PARAM_DURATION && parameter->type != PARAM_DURATION_RANGE &&
            parameter->type != PARAM_DISTRIBUTION) {
            continue;
        }
        const cJSON *given = common_name_given(params, model->name, parameter->name);
        cJSON *preset = given == NULL ? cJSON_Parse(parameter->preset) : NULL;
        offer(choice, given != NULL ? given : preset, !is_hunted ? 1 : is_timeout(parameter) ? 20 : 10);
        cJSON_Delete(preset);
    }
}

/* One of the durations of the models, their disks, their calls and the network. */
static sim_time draw_unit_of_time(const struct swarm *swarm, struct draw *draw) {
    struct choice choice = {.draw = draw,
                            .shortest = SIM_MILLISECOND / 10,
                            .longest = swarm->faults_end / 4,
                            .chosen = (sim_time)(150 * swarm->scale) * SIM_MILLISECOND};
    for (uint32_t i = 0; i < swarm->system_count; i++) {
        cJSON *system = cJSON_Duplicate(json_get(json_get(swarm->root, "systems"), swarm->systems[i].name), true);
        bool is_hunted = i == 0 || swarm->options->model == NULL;
        like_write_out(system);
        offer_parameters(&choice, swarm->systems[i].model, json_get(system, "params"), is_hunted);
        offer(&choice, json_get(system, "disk"), is_hunted ? 3 : 1);
        offer(&choice, json_get(system, "uses"), 1);
        cJSON_Delete(system);
    }
    offer(&choice, json_get(swarm->root, "network"), 3);
    offer(&choice, json_get(json_get(swarm->root, "workload"), "deadline"), 2);
    return choice.chosen;
}

struct sequence sequence_begin(struct swarm *swarm, const char *name) {
    struct sequence sequence = {.swarm = swarm, .name = name, .draw = swarm_topic(swarm, name)};
    sequence.unit = draw_unit_of_time(swarm, &sequence.draw);
    return sequence;
}

/* The unit must leave time for a write and a read. Of a range, only the shortest time counts, because a lease must end
 * before it. */
struct sequence sequence_begin_with_clients(struct swarm *swarm, const char *name) {
    struct sequence sequence = sequence_begin(swarm, name);
    struct choice choice = {.draw = &sequence.draw,
                            .shortest = (sim_time)(2e9 * swarm->operation_s),
                            .longest = swarm->faults_end / 4,
                            .chosen = sequence.unit};
    for (const struct parameter *parameter = swarm->options->model->parameters;
         parameter != NULL && parameter->name != NULL; parameter++) {
        cJSON *value = swarm_parameter(swarm, parameter->name);
        offer(&choice, cJSON_IsArray(value) ? value->child : value, is_timeout(parameter) ? 20 : 1);
        cJSON_Delete(value);
    }
    sequence.unit = choice.chosen;
    sequence.aims_clients = sequence.is_frequent = true;
    return sequence;
}

sim_time sequence_time(struct sequence *sequence, double low, double high) {
    double unit_ms = (double)sequence->unit / 1e6;
    return swarm_time(&sequence->draw, low * unit_ms, high * unit_ms);
}

sim_time sequence_moment(struct sequence *sequence) {
    double least_ms = 0.2 * sequence->swarm->scale, most_ms = (double)sequence->unit / 2e6;
    return swarm_time(&sequence->draw, least_ms, most_ms > least_ms ? most_ms : least_ms);
}

/* ---- Steps ---- */

cJSON *sequence_add(struct sequence *sequence, sim_time after, sim_time length) {
    assert(sequence->count < SEQUENCE_MOST_STEPS);
    cJSON *fault = cJSON_CreateObject();
    sequence->steps[sequence->count++] = (struct sequence_step){fault, after, length};
    return fault;
}

cJSON *sequence_add_kind(struct sequence *sequence, enum fault_kind kind, sim_time after, sim_time length) {
    return cJSON_AddObjectToObject(sequence_add(sequence, after, length), fault_kind_name(kind));
}

void sequence_strike(struct sequence *sequence, enum fault_kind kind, const char *node, sim_time after,
                     sim_time length) {
    cJSON_AddStringToObject(sequence_add(sequence, after, length), fault_kind_name(kind), node);
}

void sequence_add_any(struct sequence *sequence, enum fault_kind kind, const char *node, sim_time after,
                      sim_time length) {
    struct swarm_plan plan = {.swarm = sequence->swarm,
                              .draw = sequence->draw,
                              .kind = kind,
                              .weight = SWARM_LIGHT,
                              .aim = node,
                              .fault =
                                  sequence_add(sequence, after, fault_kinds[kind].span == FAULT_INSTANT ? 0 : length)};
    swarm_draw_what(&plan);
    sequence->draw = plan.draw;
}

enum direction { OUTWARDS, INWARDS, BOTH_WAYS, DIRECTIONS };

static void add_ends(cJSON *link, const char *node, const char *others, uint64_t direction) {
    cJSON_AddStringToObject(link, "from", direction == INWARDS ? others : node);
    cJSON_AddStringToObject(link, "to", direction == INWARDS ? node : others);
}

void sequence_cut_both_ways(struct sequence *sequence, const char *node, const char *others, sim_time after,
                            sim_time length) {
    cJSON *partition = sequence_add_kind(sequence, FAULT_PARTITION, after, length);
    if (strcmp(others, "all") == 0) {
        cJSON_AddStringToObject(partition, "isolate", node);
        return;
    }
    cJSON *groups = cJSON_AddArrayToObject(partition, "groups");
    cJSON_AddItemToArray(groups, cJSON_CreateStringArray(&node, 1));
    cJSON_AddItemToArray(groups, cJSON_CreateStringArray(&others, 1));
}

void sequence_cut(struct sequence *sequence, const char *node, const char *others, sim_time after, sim_time length) {
    uint64_t direction = draw_below(&sequence->draw, DIRECTIONS);
    if (direction == BOTH_WAYS) {
        sequence_cut_both_ways(sequence, node, others, after, length);
    } else {
        cJSON *partition = sequence_add_kind(sequence, FAULT_PARTITION, after, length);
        add_ends(cJSON_AddObjectToObject(partition, "one-way"), node, others, direction);
    }
}

void sequence_delay(struct sequence *sequence, const char *node, const char *others, sim_time after, sim_time length,
                    sim_time by) {
    uint64_t drawn = draw_below(&sequence->draw, DIRECTIONS);
    for (uint64_t direction = OUTWARDS; direction <= INWARDS; direction++) {
        if (drawn == direction || drawn == BOTH_WAYS) {
            cJSON *link = sequence_add_kind(sequence, FAULT_DEGRADE, after, length);
            add_ends(link, node, others, direction);
            json_set_time(link, "delay", by);
        }
    }
    sequence->trails = by > sequence->trails ? by : sequence->trails;
}

/* ---- Repetitions ---- */

static cJSON *write_step(const struct sequence *sequence, uint32_t index, const struct sequence_rhythm *rhythm) {
    char name[64];
    const struct sequence_step *step = &sequence->steps[index];
    cJSON *fault = cJSON_CreateObject();
    snprintf(name, sizeof name, "%s-%u", sequence->name, index + 1);
    cJSON_AddStringToObject(fault, "name", name);
    json_set_time(fault, "at", rhythm->begins + (sequence->message == NULL ? step->after : 0));
    json_set_time(fault, "every", rhythm->every);
    cJSON_AddNumberToObject(fault, "count", (double)rhythm->count);
    if (sequence->message != NULL) {
        cJSON *on = cJSON_AddObjectToObject(fault, "on");
        cJSON_AddStringToObject(on, "message", sequence->message);
        json_set_time(on, "within", rhythm->every);
        if (step->after > 0) {
            json_set_time(on, "delay", step->after);
        }
    }
    if (step->length > 0) {
        json_set_time(fault, "for", step->length);
    }
    cJSON_AddItemToObject(fault, step->fault->child->string, cJSON_Duplicate(step->fault->child, true));
    return fault;
}

/* A sequence that waits for a message is soon ready again, because it may not come often. */
bool sequence_finish(struct sequence *sequence, cJSON *faults) {
    const struct swarm *swarm = sequence->swarm;
    sim_time lasts = 0;
    for (uint32_t i = 0; i < sequence->count; i++) {
        sim_time end = sequence->steps[i].after + sequence->steps[i].length;
        lasts = end > lasts ? end : lasts;
    }
    bool waits = sequence->message != NULL;
    sim_time gap = waits ? swarm_time(&sequence->draw, 40 * swarm->scale, 1500 * swarm->scale)
                         : swarm_draw_gap(swarm, &sequence->draw, sequence->is_frequent ? SWARM_HEAVY : SWARM_LIGHT);
    struct sequence_rhythm rhythm = {.every = (lasts + gap) / SIM_MILLISECOND * SIM_MILLISECOND + SIM_MILLISECOND};
    sim_time room = swarm->faults_end - SWARM_FAULTS_BEGIN - lasts - sequence->trails - (waits ? rhythm.every : 0);
    if (room > 0) {
        sim_time offset = (sim_time)draw_below(&sequence->draw, (uint64_t)(room < rhythm.every ? room : rhythm.every));
        offset = sequence->begins_at_once ? 0 : offset;
        rhythm.begins = SWARM_FAULTS_BEGIN + offset;
        rhythm.count = (room - offset) / rhythm.every + 1;
    }
    if (room > 0 && sequence->aims_clients) {
        sequence_aim_clients(sequence, &rhythm);
    }
    for (uint32_t i = 0; i < sequence->count; i++) {
        if (room > 0) {
            cJSON_AddItemToArray(faults, write_step(sequence, i, &rhythm));
        }
        cJSON_Delete(sequence->steps[i].fault);
    }
    return room > 0;
}
