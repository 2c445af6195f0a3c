#include "viz/run/violation/witness_run.h"

#include "sim/check/additions.h"

#include <stdlib.h>
#include <string.h>

bool witness_of_workload(const struct run *run, uint16_t workload, struct witness *witness) {
    struct linear_witness found;
    struct linear_options options = {.max_steps = run->options.linear_steps};
    *witness = (struct witness){0};
    if (workload_kinds[run->scenario->workloads[workload].kind].family != FAMILY_REGISTERS) {
        return false;
    }
    if (linear_check(run->data.history, run->data.first[workload], &options, &found).verdict == VERDICT_VIOLATED) {
        witness_of_history(witness, run->data.history, &found);
    }
    linear_witness_free(&found);
    return witness->count > 0;
}

bool witness_of_check(const struct run *run, const struct run_check *check, struct witness *witness) {
    *witness = (struct witness){0};
    if (strcmp(check->name, "linearizable") != 0 || check->result.verdict != VERDICT_VIOLATED) {
        return false;
    }
    if (check->about == NULL) {
        return check->workload != UINT16_MAX && witness_of_workload(run, check->workload, witness);
    }
    uint64_t *ids = NULL;
    struct history history = {0};
    FOR_ADDITIONS(it, check_additions, registers) {
        history = (*it)->registers(run->measures, check->about, &ids);
    }
    struct linear_witness found = {0};
    if (linear_check(&history, 0, &(struct linear_options){.max_steps = run->options.linear_steps}, &found).verdict ==
        VERDICT_VIOLATED) {
        witness_of_history(witness, &history, &found);
    }
    linear_witness_free(&found);
    free(history.operations);
    free(ids);
    return witness->count > 0;
}

bool witness_of_run(const struct run *run, struct witness *witness) {
    *witness = (struct witness){0};
    for (uint32_t w = 0; w < run->scenario->workload_count; w++) {
        if (witness_of_workload(run, (uint16_t)w, witness)) {
            return true;
        }
        witness_free(witness);
    }
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run->result->checks[i].about != NULL && witness_of_check(run, &run->result->checks[i], witness)) {
            return true;
        }
        witness_free(witness);
    }
    return false;
}
