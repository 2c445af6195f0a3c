#include "sim/scenario/defaults/roles.h"

#include "sim/scenario/real_server.h"

#include <string.h>

#define UNREACHED UINT64_MAX
#define ONE_CALL (UINT64_C(1) << 32)

/* A model that names its dependencies lists the main one first, as a feed lists its stores before its queue. The order
 * of those that a scenario names does not count. */
static uint64_t cost_of_call(const struct system_config *caller, uint32_t use) {
    const struct model_use *rows = caller->model->uses;
    uint32_t row = 0;
    while (rows != NULL && row < use && rows[row].name != NULL && rows[row + 1].name != NULL) {
        row++;
    }
    return ONE_CALL + row;
}

/* By system: the cost of the shortest chain of calls from any client. */
static uint64_t *measure_distances(const struct reader *reader) {
    const struct scenario *scenario = reader->scenario;
    uint64_t *distances = arena_alloc(&reader->source->arena, scenario->system_count * sizeof *distances);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        distances[i] = UNREACHED;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        distances[scenario->workloads[i].target] = 0;
    }
    for (bool has_changed = true; has_changed;) {
        has_changed = false;
        for (uint32_t from = 0; from < scenario->system_count; from++) {
            const struct system_config *caller = &scenario->systems[from];
            for (uint32_t use = 0; use < caller->use_count && distances[from] != UNREACHED; use++) {
                const uint32_t to = caller->uses[use].system;
                if (to != UINT32_MAX && distances[from] + cost_of_call(caller, use) < distances[to]) {
                    distances[to] = distances[from] + cost_of_call(caller, use);
                    has_changed = true;
                }
            }
        }
    }
    return distances;
}

enum holder { HOLDS_LEADER, HOLDS_MAJORITY, HOLDS_NODES };

static bool holds_role(const struct reader *reader, const struct system_config *system, enum holder holder) {
    if (holder == HOLDS_NODES || real_server_is(json_get(json_get(reader->source->tree, "systems"), system->name))) {
        return true;
    }
    if (holder == HOLDS_LEADER) {
        return system->model->has_leader;
    }
    return system->nodes - system->client_nodes > 1 && (system->is_replicated || system->model->has_leader);
}

struct nearest_holders {
    uint32_t count;
    uint32_t first; /* by name, so that the order of "systems" does not count; UINT32_MAX: there is none */
};

static struct nearest_holders find_holders(const struct reader *reader, const uint64_t *distances, enum holder holder) {
    const struct system_config *systems = reader->scenario->systems;
    struct nearest_holders found = {0, UINT32_MAX};
    for (uint32_t i = 0; i < reader->scenario->system_count; i++) {
        if (distances[i] == UNREACHED || !holds_role(reader, &systems[i], holder)) {
            continue;
        }
        if (found.count == 0 || distances[i] < distances[found.first]) {
            found = (struct nearest_holders){1, i};
        } else if (distances[i] == distances[found.first]) {
            found.count++;
            found.first = strcmp(systems[i].name, systems[found.first].name) < 0 ? i : found.first;
        }
    }
    return found;
}

/* Only a run shows which programs have a leader. */
static bool has_several_leaders(const struct scenario *scenario) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        count += scenario->systems[i].model->has_leader;
    }
    return count > 1 && !scenario_has_programs(scenario);
}

/* Depends on: the targets of the workloads, and the dependencies of the systems. */
uint32_t roles_find_system(const struct reader *reader, enum selector_kind role) {
    const struct scenario *scenario = reader->scenario;
    if (scenario->system_count < 2 || !scenario->defaults.has_nearest_roles || reader->source->problems.count > 0) {
        return UINT32_MAX;
    }
    if ((role == SELECT_LEADER || role == SELECT_FOLLOWERS) && has_several_leaders(scenario)) {
        const struct nearest_holders leaders = find_holders(reader, measure_distances(reader), HOLDS_LEADER);
        return leaders.count == 1 ? leaders.first : UINT32_MAX;
    }
    if (role == SELECT_MINORITY || role == SELECT_MAJORITY) {
        const uint64_t *distances = measure_distances(reader);
        const struct nearest_holders groups = find_holders(reader, distances, HOLDS_MAJORITY);
        return groups.count > 0 ? groups.first : find_holders(reader, distances, HOLDS_NODES).first;
    }
    return UINT32_MAX;
}
