#include "viz/board/glance.h"

#include "sim/base/memory.h"
#include "sim/report/design/fault_words.h"
#include "viz/run/additions.h"

#include <stdlib.h>
#include <string.h>

static enum node_state state_under(const struct run *run, const struct fault_occurrence *occurrence) {
    return fault_does(run, occurrence, HARM_DOWN)                  ? NODE_IS_DOWN
           : fault_does(run, occurrence, HARM_PAUSE)               ? NODE_IS_PAUSED
           : fault_does(run, occurrence, HARM_PARTITION)           ? NODE_IS_CUT
           : fault_does(run, occurrence, HARM_SPEED | HARM_CHANCE) ? NODE_IS_SLOW
                                                                   : NODE_IS_UP;
}

/* Faults give exact times, which the readings lack. */
static void take_faults(struct glance *glance) {
    const struct run *run = glance->run;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const bool is_restart = run->scenario->faults[it->fault].kind == FAULT_RESTART;
        if (it->start > glance->at || (it->end <= glance->at && !is_restart)) {
            continue;
        }
        const enum node_state state = state_under(run, it);
        for (uint32_t t = 0; t < it->target_count && it->targets[t] < run->scenario->node_count; t++) {
            uint8_t *node = &glance->nodes[it->targets[t]];
            struct glance_system *system = &glance->systems[cluster_system_of(run->cluster, it->targets[t])];
            if (!is_restart) {
                *node = state > *node ? (uint8_t)state : *node;
                const bool is_lesser = system->fault != NULL && system->fault->start > it->start - 2 * SIM_SECOND &&
                                       fault_hits_leader(run, system->fault) && !fault_hits_leader(run, it);
                system->fault = is_lesser ? system->fault : it;
            } else if (*node == NODE_IS_DOWN) {
                *node = NODE_IS_UP;
                system->fault = NULL;
            }
        }
    }
}

static node_id find_leader(const struct glance *glance, uint32_t system) {
    const struct architecture_part *part = glance->systems[system].part;
    if (glance->run->ended > 0) {
        return leader_at(glance->run, system, glance->at);
    }
    for (uint32_t i = 0; i < part->count; i++) {
        if (part->looks[i].is_up && part->looks[i].role == ROLE_LEADER) {
            return part->first_node + i;
        }
    }
    return NODE_NONE;
}

static void take_nodes(struct glance *glance, uint32_t index) {
    struct glance_system *system = &glance->systems[index];
    const struct system_config *config = &glance->run->scenario->systems[index];
    for (uint32_t i = 0; i < config->nodes; i++) {
        system->working += glance->nodes[config->first_node + i] < NODE_IS_PAUSED;
    }
    system->leader = system_is_led(config) ? find_leader(glance, index) : NODE_NONE;
    system->lacks_leader = system->leader == NODE_NONE && system_needs_leader(glance->run, index);
    if (system->leader != NODE_NONE && glance->nodes[system->leader] == NODE_IS_UP) {
        glance->nodes[system->leader] = NODE_IS_LEADER;
    }
}

static void take_calls(struct glance *glance) {
    const struct architecture *architecture = glance->architecture;
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        const struct architecture_call *call = &architecture->calls[i];
        struct glance_system *system = &glance->systems[call->to - glance->first_system];
        const double failures = system->failed * system->asked + call->failed * call->rate;
        system->asked += call->rate;
        system->failed = system->asked > 0 ? failures / system->asked : 0;
        system->waiting += call->waiting;
        system->has_waiting = system->has_waiting || architecture_waits(call);
    }
}

struct glance glance_at(const struct run *run, const struct readings *readings, sim_time at) {
    const struct scenario *scenario = run->scenario;
    const struct history *history = load_history(run->load);
    /* Rates over a second in which the clients began would be too low, so their first full second stands for it. */
    const sim_time first =
        history->count > 0 ? history->operations[0].invoked - history->operations[0].invoked % readings->gap : 0;
    const sim_time full = first + readings_span(readings);
    struct glance glance = {.run = run,
                            .at = at,
                            .architecture = readings_architecture(readings, run, at >= first && at < full ? full : at),
                            .systems = memory_new(scenario->system_count, sizeof *glance.systems),
                            .nodes = memory_new(scenario->node_count, sizeof *glance.nodes)};
    glance.first_system = glance.architecture->part_count - scenario->system_count;
    take_faults(&glance);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        glance.systems[i].part = &glance.architecture->parts[glance.first_system + i];
        glance.systems[i].consumer = UINT32_MAX;
        take_nodes(&glance, i);
    }
    take_calls(&glance);
    FOR_ADDITIONS(it, picture_additions, add_to_glance) {
        (*it)->add_to_glance(&glance);
    }
    return glance;
}

void glance_free(struct glance *glance) {
    architecture_free(glance->architecture);
    free(glance->systems);
    free(glance->nodes);
    *glance = (struct glance){0};
}
