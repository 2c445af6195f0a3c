/* The faults of a drawn scenario: their kinds, weights, times and targets. */
#include "sim/format/json.h"
#include "sim/search/hunt/swarm_steps.h"

#include <stdio.h>

/* Draws two different ends. If one end is a chosen target, the other is all other nodes, or a few of them. */
static void draw_one_way(struct swarm_plan *plan, cJSON *one_way) {
    cJSON *one = swarm_draw_target(plan), *other = NULL;
    if (plan->aim == NULL) {
        other = swarm_draw_target(plan);
    } else {
        other = swarm_chance(&plan->draw, 0.5) ? cJSON_CreateString("all") : swarm_random_nodes(plan, 3);
    }
    bool is_mute = swarm_chance(&plan->draw, 0.5); /* otherwise it cannot receive */
    cJSON_AddItemToObject(one_way, "from", is_mute ? one : other);
    cJSON_AddItemToObject(one_way, "to", is_mute ? other : one);
}

/* One node and some others do not hear each other, while the rest hear them all. Often that node is the leader. */
static void draw_link(struct swarm_plan *plan, const struct swarm_system *system, cJSON *groups) {
    char name[96];
    int64_t nodes = system->nodes, one = draw_between(&plan->draw, 1, nodes);
    int64_t first = draw_between(&plan->draw, 0, nodes - 2);
    int64_t count = swarm_chance(&plan->draw, 0.4) ? 1 : draw_between(&plan->draw, 1, nodes - 2);
    bool is_leader = system->has_leader && swarm_chance(&plan->draw, 0.6);
    cJSON *alone = cJSON_CreateArray(), *others = cJSON_CreateArray();
    snprintf(name, sizeof name, "%s/%d", system->name, (int)one);
    cJSON_AddItemToArray(alone, cJSON_CreateString(is_leader ? "leader" : name));
    for (int64_t i = 0; i < count; i++) {
        int64_t other = (first + i) % (nodes - 1) + 1;
        snprintf(name, sizeof name, "%s/%d", system->name, (int)(other + (other >= one)));
        cJSON_AddItemToArray(others, cJSON_CreateString(name));
    }
    cJSON_AddItemToArray(groups, alone);
    cJSON_AddItemToArray(groups, others);
}

static void draw_partition(struct swarm_plan *plan) {
    static const char *const named[] = {"halves", "majorities-ring", "bridge"};
    uint64_t which = draw_below(&plan->draw, 10);
    if (which < 3 && plan->aim == NULL) {
        cJSON_AddStringToObject(plan->fault, fault_kind_name(plan->kind), named[which]);
        return;
    }
    cJSON *partition = cJSON_AddObjectToObject(plan->fault, fault_kind_name(plan->kind));
    const struct swarm_system *system = swarm_draw_system(plan->swarm, &plan->draw);
    if (which >= 6 && which < 8 && system->nodes > 2) {
        draw_link(plan, system, cJSON_AddArrayToObject(partition, "groups"));
    } else if (which < 8) {
        cJSON_AddItemToObject(partition, "isolate", swarm_draw_target(plan));
    } else {
        draw_one_way(plan, cJSON_AddObjectToObject(partition, "one-way"));
    }
}

/* ---- Arguments of faults ---- */

/* Draws times of very different lengths: some outlast an election. */
static void draw_lognormal(struct swarm_plan *plan, cJSON *what, const char *key, double low_ms, double high_ms,
                           double sigma) {
    double scale = plan->swarm->scale;
    cJSON *shape = cJSON_AddObjectToObject(cJSON_AddObjectToObject(what, key), "lognormal");
    json_set_time(shape, "median", swarm_time(&plan->draw, low_ms * scale, high_ms * scale));
    cJSON_AddNumberToObject(shape, "sigma", sigma);
}

/* The arguments depend on each other, and most runs have only a few of them. */
static void draw_degrade(struct swarm_plan *plan, cJSON *what) {
    if (swarm_chance(&plan->draw, 0.5)) {
        cJSON_AddItemToObject(what, "from", swarm_draw_target(plan));
    }
    if (swarm_chance(&plan->draw, 0.5)) {
        cJSON_AddItemToObject(what, "to", swarm_draw_target(plan));
    }
    if (swarm_chance(&plan->draw, 0.8)) {
        draw_lognormal(plan, what, "delay", 5, 80, 1.2);
    } else { /* longer than any lease, but short compared with the quiet period */
        draw_lognormal(plan, what, "delay", 80, 500, 0.3);
    }
    if (swarm_chance(&plan->draw, 0.3)) {
        cJSON_AddNumberToObject(what, "loss", (double)draw_between(&plan->draw, 1, 6) / 20);
    }
    if (swarm_chance(&plan->draw, 0.3)) {
        cJSON_AddNumberToObject(what, "duplicate", (double)draw_between(&plan->draw, 1, 6) / 20);
        if (swarm_chance(&plan->draw, 0.5)) { /* copies of messages from an earlier term, or from before a restart */
            draw_lognormal(plan, what, "replay_after", 50, 2000, 1);
        }
    }
}

/* A drift that a boundary requires is at least half of the largest drift, in either direction; otherwise two clocks
 * often hardly differ. */
static int64_t draw_drift(struct swarm_plan *plan) {
    int64_t most = (int64_t)plan->swarm->drift_ppm, ppm = draw_between(&plan->draw, -most, most);
    if (swarm_is_forced(plan->swarm, plan->kind)) {
        return ppm < 0 ? ppm / 2 - most / 2 : ppm / 2 + most / 2;
    }
    bool is_extreme = swarm_chance(&plan->draw, 0.5);
    return !is_extreme ? ppm : ppm < 0 ? -most : most;
}

static void draw_argument(struct swarm_plan *plan, const struct fault_argument *argument, cJSON *what) {
    struct draw *draw = &plan->draw;
    const char *key = argument->name;
    double least = argument->least, most = argument->most;
    switch (argument->type) {
    case ARGUMENT_NODES:
    case ARGUMENT_ENDPOINTS:
        cJSON_AddItemToObject(what, key, swarm_draw_target(plan));
        break;
    case ARGUMENT_MESSAGE:
        cJSON_AddStringToObject(what, key, swarm_draw_message_type(plan->swarm, draw));
        break;
    case ARGUMENT_TIMER: /* only used by a fault kind that hunts do not draw */
        break;
    case ARGUMENT_FLAG:
        cJSON_AddBoolToObject(what, key, swarm_chance(draw, 0.5));
        break;
    case ARGUMENT_COUNT:
        cJSON_AddNumberToObject(what, key, (double)draw_between(draw, (int64_t)least, (int64_t)most));
        break;
    case ARGUMENT_REAL:
        cJSON_AddNumberToObject(what, key, (double)(int64_t)swarm_log_uniform(draw, least, most));
        break;
    case ARGUMENT_RATE:
        cJSON_AddNumberToObject(what, key, (double)draw_drift(plan));
        break;
    case ARGUMENT_SHARE:
        cJSON_AddNumberToObject(what, key, (double)draw_between(draw, 1, 10) / 10);
        break;
    case ARGUMENT_DURATION:
        json_set_time(what, key, swarm_time(draw, least, most));
        break;
    case ARGUMENT_SIGNED_DURATION: {
        const int sign = swarm_chance(draw, 0.5) ? 1 : -1;
        json_set_time(what, key, sign * swarm_time(draw, least, most));
        break;
    }
    case ARGUMENT_DIST:
        if (most > 0) { /* without a range, it keeps its default */
            draw_lognormal(plan, what, key, least, most, 1);
        }
        break;
    }
}

void swarm_draw_what(struct swarm_plan *plan) {
    const struct fault_description *kind = &fault_kinds[plan->kind];
    if (plan->kind == FAULT_PARTITION) {
        draw_partition(plan);
    } else if (plan->kind == FAULT_DEGRADE) {
        draw_degrade(plan, cJSON_AddObjectToObject(plan->fault, kind->name));
    } else if (kind->arguments == NULL) {
        cJSON_AddItemToObject(plan->fault, kind->name, swarm_draw_target(plan));
    } else {
        cJSON *what = cJSON_AddObjectToObject(plan->fault, kind->name);
        for (const struct fault_argument *argument = kind->arguments; argument->name != NULL; argument++) {
            if (!argument->is_alternative || argument->most > 0) {
                draw_argument(plan, argument, what);
            }
        }
    }
}

/* ---- When ---- */

/* Time from one occurrence to the next. */
sim_time swarm_draw_gap(const struct swarm *swarm, struct draw *draw, enum swarm_weight weight) {
    double scale = swarm->scale, storm_ms = (double)(swarm->faults_end - SWARM_FAULTS_BEGIN) / 1e6;
    struct draw hurry = swarm_topic(swarm, "hurry");
    /* One factor for all faults of the run: the rarer they are, the longer they last. */
    double patience = swarm_log_uniform(&hurry, 1, 4);
    double least = weight == SWARM_HEAVY ? 100 * scale * patience : 600 * scale * patience;
    double most = least * 8 < storm_ms / 2 ? least * 8 : storm_ms / 2;
    return swarm_time(draw, least < most ? least : most, most);
}

/* All occurrences end before the storm does. */
static void draw_when(struct swarm_plan *plan) {
    const struct swarm *swarm = plan->swarm;
    sim_time gap = swarm_draw_gap(swarm, &plan->draw, plan->weight);
    bool is_long = fault_harms(plan->kind, HARM_SPEED | HARM_CHANCE);
    double gap_ms = (double)gap / 1e6;
    if (is_long && swarm_chance(&plan->draw, 0.4)) { /* all the time */
        json_set_time(plan->fault, "at", SWARM_FAULTS_BEGIN);
        json_set_time(plan->fault, "for", swarm->faults_end - SWARM_FAULTS_BEGIN);
        return;
    }
    double shortest = swarm_is_forced(swarm, plan->kind) ? gap_ms / 4 : gap_ms / 100;
    sim_time length = fault_kinds[plan->kind].span == FAULT_INSTANT
                          ? 0
                          : swarm_time(&plan->draw, shortest < 1 ? 1 : shortest, gap_ms * 0.7 + 1);
    int64_t count = (swarm->faults_end - SWARM_FAULTS_BEGIN - gap - length) / gap + 1;
    json_set_time(plan->fault, "at", SWARM_FAULTS_BEGIN);
    json_set_time(plan->fault, "every", gap);
    json_set_time(plan->fault, "jitter", swarm_chance(&plan->draw, 0.8) ? gap : gap / 10);
    cJSON_AddNumberToObject(plan->fault, "count", count > 1 ? (double)count : 1);
    if (length > 0) {
        json_set_time(plan->fault, "for", length);
    }
}

/* ---- The mix ---- */

/* When a boundary is hunted, its faults are rare enough for each to take its full effect, and few others interfere. The
 * same applies to a fault sequence. */
static enum swarm_weight draw_weight(const struct swarm *swarm, struct draw *draw, uint32_t kind) {
    double off = swarm->forced != 0 || swarm->is_focused ? 0.9 : fault_kinds[kind].hunted > 1 ? 0.25 : 0.65;
    double at = draw_unit(draw);
    if (swarm_is_forced(swarm, kind)) {
        return SWARM_LIGHT;
    }
    return at < off ? SWARM_OFF : at < off + (1 - off) / 2 ? SWARM_LIGHT : SWARM_HEAVY;
}

static void add_fault(struct swarm *swarm, cJSON *faults, uint32_t kind, uint32_t number) {
    char name[64];
    snprintf(name, sizeof name, "%s-%u", fault_kind_name((enum fault_kind)kind), number);
    struct swarm_plan plan = {.swarm = swarm, .draw = swarm_topic(swarm, name), .kind = (enum fault_kind)kind};
    plan.weight = draw_weight(swarm, &plan.draw, kind);
    if (plan.weight == SWARM_OFF) {
        return;
    }
    plan.fault = cJSON_CreateObject();
    cJSON_AddStringToObject(plan.fault, "name", name);
    draw_when(&plan);
    swarm_draw_what(&plan);
    cJSON_AddItemToArray(faults, plan.fault);
}

/* ---- Changes of members, in the seeds that test an extension of a claim ---- */

static cJSON *add_change(cJSON *faults, const char *name, sim_time at) {
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", name);
    json_set_time(fault, "at", at);
    cJSON_AddItemToArray(faults, fault);
    return fault;
}

/* One or two machines are replaced; more would soon leave no majority, and nothing to judge. Where that is not claimed,
 * a node leaves and returns. */
void swarm_draw_changes(struct swarm *swarm, cJSON *faults) {
    struct swarm_plan plan = {.swarm = swarm, .draw = swarm_topic(swarm, "changes"), .kind = FAULT_REPLACE};
    const double half_ms = (double)swarm->faults_end / 2e6;
    const sim_time first = swarm_time(&plan.draw, half_ms / 6, half_ms * 0.9);
    const sim_time gap = swarm_time(&plan.draw, half_ms / 6, half_ms * 0.9);
    if (swarm_is_allowed(swarm, FAULT_REPLACE)) {
        swarm->allowed &= ~(1u << FAULT_REPLACE);
        plan.fault = add_change(faults, "replace-1", first);
        swarm_draw_what(&plan);
        if (swarm_chance(&plan.draw, 0.5)) {
            plan.fault = add_change(faults, "replace-2", first + gap);
            swarm_draw_what(&plan);
        }
    } else if (swarm_is_allowed(swarm, FAULT_MEMBER_REMOVE) && swarm_is_allowed(swarm, FAULT_MEMBER_ADD)) {
        char node[96];
        swarm_draw_node(swarm, &plan.draw, node, sizeof node);
        cJSON *leaves = add_change(faults, "leaves", first), *returns = add_change(faults, "returns", first + gap);
        json_set_time(leaves, "for", gap);
        cJSON_AddStringToObject(leaves, fault_kind_name(FAULT_MEMBER_REMOVE), node);
        json_set_time(returns, "for", swarm->faults_end - first - gap);
        cJSON_AddStringToObject(returns, fault_kind_name(FAULT_MEMBER_ADD), node);
    }
}

/* ---- Repairs of lasting damage ---- */

bool swarm_has_kind(const cJSON *faults, enum fault_kind kind) {
    const cJSON *fault;
    bool has_it = false;
    cJSON_ArrayForEach(fault, faults) {
        has_it = has_it || cJSON_HasObjectItem(fault, fault_kind_name(kind));
    }
    return has_it;
}

/* Some faults leave damage that an operator would repair with a restart, such as a node that stopped when its disk was
 * full. Without such faults most seeds have no restart, because it would also hide a node that is stuck. */
static void add_repair(const struct swarm *swarm, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, "repair");
    bool needs = false;
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        needs = needs || (fault_harms((enum fault_kind)kind, HARM_UNTIL_RESTART) &&
                          swarm_has_kind(faults, (enum fault_kind)kind));
    }
    if (!needs && (swarm->profile->ending != ENDING_NONE || !swarm_chance(&draw, 0.3))) {
        return;
    }
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", "repair");
    json_set_time(fault, "at", swarm->faults_end);
    json_set_time(fault, "for", 10 * SIM_MILLISECOND);
    enum fault_kind kind = swarm_is_allowed(swarm, FAULT_CRASH) ? FAULT_CRASH : FAULT_KILL_PROCESS;
    cJSON_AddStringToObject(fault, fault_kind_name(kind), "all");
    cJSON_AddItemToArray(faults, fault);
}

/* While messages are lost all the time, renewals and acknowledgements are missing just when the clients rush in. */
static void draw_lasting_loss(const struct swarm *swarm, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, "lasting loss");
    if (swarm_is_allowed(swarm, FAULT_DEGRADE) && swarm_reads_by_lease(swarm) && swarm_chance(&draw, 0.2)) {
        cJSON *fault = add_change(faults, "lasting-loss", SWARM_FAULTS_BEGIN);
        json_set_time(fault, "for", swarm->faults_end - SWARM_FAULTS_BEGIN);
        cJSON *what = cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_DEGRADE));
        cJSON_AddNumberToObject(what, "loss", (double)draw_between(&draw, 1, 6) / 20);
    }
}

void swarm_draw_faults(struct swarm *swarm) {
    cJSON *faults = cJSON_AddArrayToObject(swarm->root, "faults");
    if (swarm_draw_siege(swarm, faults)) {
        return;
    }
    const struct profile *profile = swarm->profile;
    const bool has_usual_course = !profile->combines && profile->draw_load == NULL && profile->ending == ENDING_NONE;
    if (has_usual_course && swarm_draw_sequence_with_clients(swarm, faults)) {
        draw_lasting_loss(swarm, faults);
        return;
    }
    if (swarm_tests_extension(swarm)) {
        swarm_draw_changes(swarm, faults);
    }
    swarm_draw_pairs(swarm, faults);
    if (swarm->options->boundary == NULL && !profile->combines) {
        swarm_draw_sequences(swarm, faults);
    }
    if (profile->draw_faults != NULL) {
        profile->draw_faults(swarm, faults);
    }
    for (uint32_t i = 0; i < fault_hunted_count(); i++) {
        enum fault_kind kind = fault_hunted(i);
        uint32_t most = fault_kinds[kind].hunted > 1 ? fault_kinds[kind].hunted : 1;
        for (uint32_t number = 1; number <= most && swarm_is_allowed(swarm, kind); number++) {
            add_fault(swarm, faults, kind, number);
        }
    }
    if (swarm->options->boundary == NULL && !swarm->is_focused) {
        swarm_draw_bursts(swarm, faults);
    }
    if (swarm->profile->stops_clients_early && swarm->allowed != 0 && swarm->options->boundary == NULL) {
        swarm_draw_last_fault(swarm, faults);
    }
    if (swarm_is_allowed(swarm, FAULT_CRASH) || swarm_is_allowed(swarm, FAULT_KILL_PROCESS)) {
        add_repair(swarm, faults);
    }
}
