#include "sim/search/cure/node_down.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/feed_facts.h"
#include "sim/analysis/service/periods.h"
#include "sim/format/json.h"
#include "sim/run/run.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/model_traits.h"

#define LEAST_DOWN (10 * SIM_SECOND)
#define CALM (5 * SIM_SECOND) /* after the node is back */

static bool has_endless_load(const struct scenario *scenario) {
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        if (it->until < scenario->duration || it->arrivals == ARRIVALS_TRACE) {
            return false;
        }
    }
    return true;
}

static bool ends_its_faults(const struct scenario *scenario) {
    const struct fault_periods periods = periods_find(scenario);
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (it->schedule != FAULT_ONCE || it->at >= scenario->duration) {
            return false;
        }
    }
    return periods.count == 0 ||
           (periods.count < MOST_FAULT_PERIODS && periods.items[periods.count - 1].until < scenario->duration);
}

static const char *write_member(struct arena *arena, const cJSON *tree, const char *key) {
    char *value = cJSON_PrintUnformatted(json_get(tree, key));
    const char *set = arena_format(arena, "%s=%s", key, value != NULL ? value : "[]");
    cJSON_free(value);
    return set;
}

const struct system_config *node_down_system(const struct scenario *scenario) {
    const struct system_config *system = &scenario->systems[scenario->workloads[0].target];
    return system_is_feed(system) ? &scenario->systems[system->uses[0].system] : system;
}

/* A random timeout is up to twice the least one, and a node may look only once in that time. */
static sim_time longest_failover(const struct scenario *scenario) {
    const struct system_config *system = node_down_system(scenario);
    const bool fails_over_parts = traits_integer(system, "copies") > 0 || system->model->has_leader;
    const bool has_trait =
        traits_have(&(struct traits){.model = system->model, .params = system->params}, TRAIT_COPIES);
    return fails_over_parts && !has_trait ? 2 * system->failover : 3 * least_election_timeout(system);
}

static struct interval time_of_crash(const struct scenario *scenario, sim_time at, bool is_long) {
    const sim_time length = 2 * (is_long ? 2 * run_progress_limit(scenario) : longest_failover(scenario));
    return (struct interval){at, at + (length > LEAST_DOWN ? length : LEAST_DOWN)};
}

/* Frees the tree. Bounds on metrics were not meant for this fault. */
static struct node_down add_crash(struct arena *arena, const struct scenario *scenario, cJSON *tree, const char *node,
                                  struct interval time, sim_time calm) {
    struct node_down down = {.period = 0};
    cJSON_AddStringToObject(derive_add_fault(tree, "one node down", time.from, time.until - time.from),
                            fault_kind_name(FAULT_CRASH), node);
    cJSON *expect = cJSON_GetObjectItemCaseSensitive(tree, "expect");
    for (int i = cJSON_GetArraySize(expect) - 1; i >= 0; i--) {
        if (json_get(cJSON_GetArrayItem(expect, i), "check") == NULL) {
            cJSON_DeleteItemFromArray(expect, i);
        }
    }
    json_set_time(tree, "duration", time.until + calm);
    down.sets[0] = write_member(arena, tree, "faults");
    down.sets[1] = write_member(arena, tree, "expect");
    down.sets[2] = write_member(arena, tree, "duration");
    cJSON_Delete(tree);
    struct scenario *longer = derive_from_origin(scenario, down.sets, NODE_DOWN_SETS);
    down.period = longer != NULL ? periods_find(longer).count : 0;
    scenario_free(longer);
    return down;
}

struct node_down node_down_after(struct arena *arena, const struct scenario *scenario, const char *node) {
    if (!has_endless_load(scenario) || !ends_its_faults(scenario)) {
        return (struct node_down){.period = 0};
    }
    return add_crash(arena, scenario, derive_tree(scenario), node, time_of_crash(scenario, scenario->duration, false),
                     CALM);
}

struct node_down node_down_alone(struct arena *arena, const struct scenario *scenario, const char *node, bool is_long) {
    if (!has_endless_load(scenario)) {
        return (struct node_down){.period = 0};
    }
    cJSON *tree = derive_tree(scenario);
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "faults");
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "expect");
    const sim_time at = scenario->warmup + longest_failover(scenario) + SIM_SECOND;
    const struct node_down down =
        add_crash(arena, scenario, tree, node, time_of_crash(scenario, at, is_long), SIM_SECOND);
    /* Other keys, such as windows, may need the scenario's own faults or duration. */
    return down.period != 0 ? down : node_down_after(arena, scenario, node);
}
