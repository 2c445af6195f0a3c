#include "sim/run/script/scope.h"

#include "sim/scenario/script/script.h"

#include <assert.h>

static bool bears_step(const struct claim *claim, const struct check *check, const struct script_step *step) {
    const enum fault_kind fault = script_fault_of(step->kind);
    if (check->evidence == CHECK_HISTORY && script_has(step, SCRIPT_CLOCK)) {
        return false; /* the claim may rest on the clocks of clients */
    }
    return fault == FAULT_KIND_COUNT || fault_is_borne(claim->faults, fault);
}

/* The number of steps that the system's best claim of this check bears; all of them if it makes none. A model may claim
 * a check in several rows, each with its own faults and conditions. */
static uint32_t count_borne(const struct script *script, const struct system_config *system,
                            const struct check *check) {
    const struct model *model = system->model;
    uint32_t most = 0;
    bool is_claimed = false;
    for (const struct claim *it = model->claims; it != NULL && it->check != NULL; it++) {
        if (!text_is_same(it->check, check->name) ||
            (model->claim_stands != NULL && !model->claim_stands(it, system->params, system->nodes))) {
            continue;
        }
        uint32_t borne = 0;
        while (borne < script->count && bears_step(it, check, &script->steps[borne])) {
            borne++;
        }
        most = borne > most ? borne : most;
        is_claimed = true;
    }
    return is_claimed ? most : script->count;
}

const struct script_step *script_find_unclaimed_step(const struct scenario *scenario, const struct check *check) {
    const struct script *script = scenario->script;
    assert(script != NULL);
    uint32_t borne = script->count;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const uint32_t own = count_borne(script, &scenario->systems[i], check);
        borne = own < borne ? own : borne;
    }
    return borne < script->count ? &script->steps[borne] : NULL;
}
