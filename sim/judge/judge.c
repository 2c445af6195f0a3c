#include "sim/judge/judge.h"

#include "sim/judge/checks.h"
#include "sim/judge/effects.h"
#include "sim/judge/evidence.h"
#include "sim/judge/expectations.h"
#include "sim/judge/vacuous.h"
#include "sim/machine/inspect/step_watcher.h"

#include <assert.h>

/* A trial of a search needs no evidence, and a failed assertion says enough. */
static void judge_evidence(struct run *run) {
    struct run_result *result = run->result;
    const bool is_needed = !run_skips_claims(run) && cluster_failed_assertion(run->cluster) == nullptr;
    result->evidence = (struct run_condition){.weight = is_needed ? WEIGHT_COUNTS : WEIGHT_LISTED};
    result->evidence.reason = vacuous_find_reason(run, result_verdict(result));
}

void judge_rows(struct run *run) {
    struct run_result *result = run->result;
    assert(run->is_finished && !result->has_rows);
    checks_judge(run);
    expectations_judge(run);
    result->validity.reason = evidence_weigh_run(run);
    checks_weigh(run);
    judge_evidence(run);
    result->has_rows = true;
}

void judge_rows_by_analysis(struct run *run) {
    assert(run->result->has_rows && run->analysis != nullptr);
    expectations_judge_by_table(run);
    judge_evidence(run);
}

void judge_gone_effects(struct run *run) {
    if (cluster_failed_assertion(run->cluster) == nullptr) { /* the unchanged scenario might end the process */
        effects_confirm(run);
    }
}
