/* Finds out which invariants an exploration can judge. */
#include "sim/check/checks.h"
#include "sim/check/own_checks.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/explore/search/explore_internal.h"
#include "sim/machine/laws/laws.h"

bool explore_judges_own(const struct system_config *system, const char *invariant) {
    const struct model *model = system->model;
    const struct claim *claim = check_claimed_by(model, invariant);
    for (const struct model_invariant *it = model->invariants; it != NULL && it->name != NULL; it++) {
        if (text_is_same(it->name, invariant)) {
            return !it->runs_at_end && (claim == NULL || model->claim_stands == NULL ||
                                        model->claim_stands(claim, system->params, system->nodes));
        }
    }
    return false;
}

bool explore_has_own_invariants(const struct scenario *scenario) {
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        const struct model_invariant *it = scenario->systems[s].model->invariants;
        for (; it != NULL && it->name != NULL; it++) {
            if (explore_judges_own(&scenario->systems[s], it->name)) {
                return true;
            }
        }
    }
    return false;
}

bool explore_has_own_memories(const struct scenario *scenario) {
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        const struct model_invariant *it = scenario->systems[s].model->invariants;
        for (; it != NULL && it->name != NULL; it++) {
            if (it->memory_bytes > 0) {
                return true;
            }
        }
    }
    return false;
}

static bool has_judged_own(const struct run *run, uint32_t system) {
    const struct model_invariant *it = run->scenario->systems[system].model->invariants;
    for (; it != NULL && it->name != NULL; it++) {
        if (cluster_own_verdict(run->cluster, system, it->name)->steps > 0) {
            return true;
        }
    }
    return false;
}

uint32_t explore_judged(const struct run *run, uint32_t invariants) {
    uint32_t judged = 0;
    for (uint32_t s = 0; s < run->scenario->system_count; s++) {
        if ((invariants >> OWN_CHECKS_VARIANT & 1) != 0 && has_judged_own(run, s)) {
            judged |= 1u << OWN_CHECKS_VARIANT;
        }
        for (int kind = 0; kind < INVARIANT_COUNT; kind++) {
            if ((invariants >> kind & 1) != 0 &&
                invariants_result(run->invariants[s], (enum invariant_kind)kind).looked_at > 0) {
                judged |= 1u << kind;
            }
        }
    }
    return judged;
}

uint32_t explore_judged_laws(const struct run *run) {
    uint32_t judged = 0;
    for (uint32_t s = 0; s < run->scenario->system_count; s++) {
        for (int law = 0; law < LAW_COUNT; law++) {
            const struct own_verdict *verdict = cluster_law_verdict(run->cluster, s, (enum law)law);
            judged |= verdict != NULL && verdict->steps > 0 ? 1u << law : 0;
        }
    }
    return judged;
}

static bool claims_any(const struct system_config *config, uint32_t invariants) {
    const struct model *model = config->model;
    for (const struct claim *claim = model->claims; claim != NULL && claim->check != NULL; claim++) {
        const struct check *check = check_find(claim->check);
        bool stands = model->claim_stands == NULL || model->claim_stands(claim, config->params, config->nodes);
        if (stands && check != NULL && check->evidence == CHECK_PROBES && (invariants >> check->variant & 1) != 0) {
            return true;
        }
    }
    return false;
}

/* Nodes may report probes for an invariant even though their model claims no invariant. An ordinary run soon shows
 * whether they do. */
bool explore_can_judge(const struct scenario *scenario) {
    enum { PART = 1000, MOST = 200000 };
    struct run *run =
        evaluation_begin(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    uint32_t invariants = run_judged_invariants(run);
    bool can = explore_has_own_invariants(scenario) ||
               explore_judges_history(scenario, &(struct explore_bounds){.operations = 2});
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        can = can || claims_any(&scenario->systems[i], invariants);
    }
    while (!can && world_events(run->world) < MOST && run_advance(run, scenario->duration, PART) > 0) {
        can = explore_judged(run, invariants) != 0;
    }
    run_free(run);
    return can;
}
