#include "sim/run/checks/claimed.h"

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/caller/route.h"
#include "sim/check/checks.h"
#include "sim/machine/cluster.h"
#include "sim/machine/family.h"
#include "sim/scenario/model_traits.h"

#include <stdlib.h>
#include <string.h>

static bool bears_all(const struct claim *claim, const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (!fault_is_borne(claim->faults, scenario->faults[i].kind)) {
            return false;
        }
    }
    return true;
}

/* A disk that acknowledges writes before they are durable loses votes with the power, whatever the model does. */
bool claimed_loses_power(const struct scenario *scenario, const struct system_config *config) {
    bool loses_power = false;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const enum fault_kind kind = scenario->faults[i].kind;
        loses_power = loses_power || kind == FAULT_CRASH || kind == FAULT_TORN_WRITE;
    }
    return loses_power && config->disk_delay > 0;
}

/* An asynchronous leader, a write quorum of one, or many leaders that resolve conflicts later. */
static bool replicates_later(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    const bool waits_for_one =
        traits_parameter(system->model, "write_level") != NULL
            ? traits_apply(&traits, "write_level=counts w=1") || traits_apply(&traits, "write_level=one")
            : traits_apply(&traits, "w=1");
    return system->nodes > 1 && (traits_apply(&traits, "replication=async") || waits_for_one ||
                                 traits_parameter(system->model, "conflicts") != NULL);
}

bool claimed_risks_last_writes(const struct scenario *scenario, const struct system_config *config) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_CRASH) {
            return replicates_later(config);
        }
    }
    return false;
}

static bool relies_on_skewed_clients(const struct scenario *scenario, const struct system_config *config,
                                     const char *check) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (fault_skews_clients(&scenario->faults[i])) {
            return claimed_is_to_clients(check) && !text_has_word("convergence progress majority-serves", check) &&
                   traits_have(&(struct traits){.model = config->model, .params = config->params}, TRAIT_TIMESTAMPS);
        }
    }
    return false;
}

static bool stands(const struct system_config *config, const char *check) {
    const struct claim *claim = check_claimed_by(config->model, check);
    return claim != NULL &&
           (config->model->claim_stands == NULL || config->model->claim_stands(claim, config->params, config->nodes));
}

uint32_t claimed_maker(const struct scenario *scenario, uint32_t system, const char *check) {
    const struct system_config *router = &scenario->systems[system];
    if (router->model->home == NULL || !text_has_word("linearizable strict-serializable bounded-staleness", check)) {
        return system;
    }
    uint32_t maker = system;
    for (uint32_t i = 0; i < router->use_count; i++) {
        const uint32_t index = router->uses[i].system;
        const struct system_config *shard = index != UINT32_MAX ? &scenario->systems[index] : NULL;
        if (shard == NULL || check_claimed_by(shard->model, "bounded-staleness") == NULL ||
            stands(shard, "linearizable")) {
            continue;
        }
        if (!stands(shard, "bounded-staleness")) {
            return index;
        }
        maker = index;
    }
    return maker;
}

static bool spans_regions(const struct scenario *scenario, const struct system_config *system) {
    for (uint32_t i = 1; system->regions != nullptr && i < system->nodes; i++) {
        if (network_region_of(&scenario->network, system->regions[i]) !=
            network_region_of(&scenario->network, system->regions[0])) {
            return true;
        }
    }
    return false;
}

/* Its claim of this check holds only for a client that stays in one region. */
static bool is_regional(const struct scenario *scenario, const struct system_config *config, const char *check) {
    return text_has_word("read-your-writes monotonic-reads", check) && spans_regions(scenario, config) &&
           traits_have(&(struct traits){.model = config->model, .params = config->params}, TRAIT_LOCAL_SESSIONS);
}

static bool do_clients_stay(const struct scenario *scenario, uint32_t system) {
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        if (it->target != system || !it->policy.local_only || route_learns(it->policy.route) ||
            it->client_regions == nullptr) {
            return false;
        }
    }
    return true;
}

bool claimed_by(const struct scenario *scenario, uint32_t system, const char *check) {
    const struct system_config *config = &scenario->systems[claimed_maker(scenario, system, check)];
    if (strcmp(check, "promises-kept") == 0 && claimed_loses_power(scenario, config)) {
        return false;
    }
    if (relies_on_skewed_clients(scenario, config, check) ||
        (is_regional(scenario, config, check) && !do_clients_stay(scenario, system))) {
        return false;
    }
    for (const struct claim *claim = config->model->claims; claim != NULL && claim->check != NULL; claim++) {
        bool stands =
            config->model->claim_stands == NULL || config->model->claim_stands(claim, config->params, config->nodes);
        if (strcmp(claim->check, check) == 0 && stands && bears_all(claim, scenario)) {
            return true;
        }
    }
    return false;
}

bool claimed_is_to_clients(const char *name) {
    const struct check *check = check_find(name);
    return check != NULL && (check->evidence == CHECK_HISTORY || check->evidence == CHECK_END) &&
           check->owner != CHECK_OF_SYSTEM;
}

/* Marks `system` and the dependencies that hold its data. */
static void mark_below(const struct scenario *scenario, uint32_t system, bool *marks) {
    const struct system_config *config = &scenario->systems[system];
    marks[system] = true;
    for (uint32_t i = 0; config->model->uses != NULL && i < config->use_count; i++) {
        uint32_t next = config->uses[i].system;
        if (next != UINT32_MAX && !marks[next] && model_use_at(config->model, i)->is_passed_on) {
            mark_below(scenario, next, marks);
        }
    }
}

bool claimed_is_bypassed(const struct scenario *scenario, const char *name) {
    const struct check *check = check_find(name);
    uint32_t count = scenario->system_count;
    bool *marks = memory_new(2 * (size_t)count + 1, sizeof *marks), *others = marks + count, is_bypassed = false;
    for (uint32_t front = 0; check != NULL && check->evidence == CHECK_HISTORY && front < count; front++) {
        memset(marks, 0, count * sizeof *marks);
        mark_below(scenario, front, marks);
        marks[front] = false;
        for (uint32_t w = 0; scenario->systems[front].model->peek != NULL && w < scenario->workload_count; w++) {
            memset(others, 0, count * sizeof *others);
            mark_below(scenario, scenario->workloads[w].target, others);
            for (uint32_t i = 0; i < count && !others[front]; i++) {
                is_bypassed = is_bypassed || (marks[i] && others[i]);
            }
        }
    }
    free(marks);
    return is_bypassed;
}

bool claimed_holds(const struct scenario *scenario, const char *check) {
    bool is_to_clients = claimed_is_to_clients(check), is_claimed = false;
    if (claimed_is_bypassed(scenario, check)) {
        return false;
    }
    for (uint32_t w = 0; is_to_clients && w < scenario->workload_count; w++) {
        is_claimed = claimed_by(scenario, scenario->workloads[w].target, check);
        if (!is_claimed) {
            return false;
        }
    }
    for (uint32_t i = 0; !is_to_clients && i < scenario->system_count; i++) {
        is_claimed = is_claimed || claimed_by(scenario, i, check);
    }
    return is_claimed;
}

const char *claimed_source(const struct scenario *scenario, uint32_t system, const char *check) {
    if (claimed_by(scenario, system, check)) {
        return check;
    }
    for (const struct check *it = checks; it->name != nullptr; it++) {
        if (it->implies != nullptr && check_implies(it, check) && claimed_by(scenario, system, it->name)) {
            return it->name;
        }
    }
    return nullptr;
}

bool claimed_or_implied(const struct scenario *scenario, const char *check) {
    if (!claimed_is_to_clients(check)) {
        return claimed_holds(scenario, check);
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const char *source = claimed_source(scenario, scenario->workloads[i].target, check);
        if (source == nullptr || claimed_is_bypassed(scenario, source)) {
            return false;
        }
    }
    return scenario->workload_count > 0;
}

bool claimed_only_within_region(const struct scenario *scenario, uint32_t system, const char *check) {
    return is_regional(scenario, &scenario->systems[system], check) && claimed_by(scenario, system, check);
}

bool claimed_by_author(const struct scenario *scenario, uint32_t system) {
    const struct system_config *config = &scenario->systems[system];
    const struct traits traits = {.model = config->model, .params = config->params};
    const bool is_program = text_is_same(config->model->name, "program") && traits_apply(&traits, "role=node");
    if (!is_program &&
        (!family_is_plugin(config->model->name) || check_claimed_by(config->model, "linearizable") != NULL)) {
        return false;
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->kind == EXPECT_CHECK && !it->is_violated && text_is_same(it->subject, "linearizable")) {
            return true;
        }
    }
    return false;
}

bool claimed_is_unknown(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (scenario->systems[i].model->claims != NULL && scenario->systems[i].model->claims->check != NULL) {
            return scenario_has_programs(scenario);
        }
    }
    return true;
}

const struct parameter *claimed_drift_parameter(const struct model *model) {
    const struct parameter *parameter = model->parameters;
    while (parameter != NULL && parameter->name != NULL && strcmp(parameter->name, CLAIMED_DRIFT_PARAMETER) != 0) {
        parameter++;
    }
    return parameter != NULL && parameter->name != NULL ? parameter : NULL;
}

bool claimed_drift_bound(const struct system_config *system, double *ppm) {
    const struct parameter *parameter = claimed_drift_parameter(system->model);
    if (parameter != NULL) {
        *ppm = (double)*(const int64_t *)(const void *)((const char *)system->params + parameter->offset);
    }
    return parameter != NULL;
}

struct scenario scenario_without_faults(const struct scenario *scenario) {
    struct scenario calm = *scenario;
    calm.fault_count = 0;
    return calm;
}

bool claimed_in_partition(const struct scenario *scenario, const char *check) {
    struct scenario parted = *scenario;
    parted.faults = &(struct fault_config){.kind = FAULT_PARTITION};
    parted.fault_count = 1;
    return claimed_holds(&parted, check);
}
