#include "sim/judge/loss_risk.h"

#include "sim/analysis/survival/survival.h"
#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/judge/loss_limits.h"
#include "sim/measure/clients/loss.h"
#include "sim/run/checks/claimed.h"

#include <stdio.h>
#include <stdlib.h>

static bool allows_no_loss(const struct expectation *limit) {
    const bool counts_writes = limit->kind == EXPECT_METRIC && text_is_same(limit->subject, "write.lost") &&
                               limit->window == NULL && limit->until == 0 && !limit->is_effect;
    return (counts_writes || loss_limits_is_rpo(limit)) && !expectation_allows(limit, 1e-9) &&
           expectation_allows(limit, 0);
}

/* One run says little of a check that nothing in the design enforces, so as a requirement it cannot hold. */
static bool is_left_to_luck(const struct scenario *scenario, const struct expectation *goal) {
    struct scenario calm = *scenario;
    calm.fault_count = 0;
    return scenario->is_case && goal->kind == EXPECT_CHECK && !goal->is_violated && scenario->design == NULL &&
           claimed_is_to_clients(goal->subject) && !claimed_is_unknown(scenario) &&
           !claimed_holds(&calm, goal->subject);
}

/* Where no plan says which nodes a write waits for, the models must at least guarantee their writes in a partition. */
static bool acknowledges_early(const struct scenario *scenario) {
    const struct check *kept = check_find("no-lost-writes");
    const struct fault_config cut = {.kind = FAULT_PARTITION};
    struct scenario parted = *scenario;
    parted.faults = &cut;
    parted.fault_count = 1;
    const struct survival_limit writes = survival_of(scenario).of[ACCESS_WRITE];
    return writes.is_asked && !writes.is_known && scenario->design == NULL && !claimed_is_unknown(scenario) &&
           check_understands(kept, &scenario->workloads[0]) && !claimed_holds(&parted, kept->name) &&
           !claimed_holds(&parted, "linearizable");
}

bool loss_risk_matters(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (is_left_to_luck(scenario, &scenario->expectations[i])) {
            return true;
        }
    }
    for (uint32_t i = 0; i < scenario->expectation_count && scenario->fault_count > 0; i++) {
        if (allows_no_loss(&scenario->expectations[i]) || loss_limits_is_rpo(&scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

static bool risks_writes(const struct run *run) {
    bool *is_lost = memory_new(run->scenario->node_count, sizeof *is_lost);
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[it->fault];
        const bool is_final =
            (fault->kind == FAULT_LOSE_DISK || fault->length == SIM_NEVER) && fault_harms(fault->kind, HARM_DOWN);
        for (uint32_t k = 0; is_final && k < it->target_count && it->targets[k] < run->scenario->node_count; k++) {
            is_lost[it->targets[k]] = !cluster_is_up(run->cluster, it->targets[k]);
        }
    }
    const bool does = survival_risks_writes(run->scenario, is_lost);
    free(is_lost);
    return does;
}

static void overrule(struct run *run, struct run_expectation *judged, enum verdict verdict, const char *why) {
    judged->has_value = false;
    judged->verdict = verdict;
    run->verdict = run->verdict == VERDICT_VIOLATED ? VERDICT_VIOLATED : verdict;
    snprintf(judged->detail, sizeof judged->detail, "%s", why);
}

static bool destroys_all_copies(const struct run_cells *cells) {
    for (uint32_t i = NORMAL_PERIOD + 1; i < cells->period_count; i++) {
        if (cells->periods[i].causes.loses_all_copies) {
            return true;
        }
    }
    return false;
}

void loss_risk_judge(struct run *run, const struct run_cells *cells) {
    for (struct run_expectation *it = run->expectations; it < run->expectations + run->expectation_count; it++) {
        if (loss_limits_is_rpo(it->expectation) && it->verdict == VERDICT_INCONCLUSIVE && destroys_all_copies(cells)) {
            overrule(run, it, VERDICT_VIOLATED, LOSS_NO_COPY "some data is left");
        }
        if (it->verdict == VERDICT_HOLDS && is_left_to_luck(run->scenario, it->expectation)) {
            overrule(run, it, VERDICT_INCONCLUSIVE, "it held in this run, but the design does not guarantee it");
        }
        if (!allows_no_loss(it->expectation) || it->verdict == VERDICT_VIOLATED || it->is_gone || run->was_stopped) {
            continue;
        }
        if (loss_limits_is_rpo(it->expectation)) {
            if (risks_writes(run) || (run->scenario->is_case && acknowledges_early(run->scenario))) {
                overrule(run, it, VERDICT_VIOLATED, LOSS_RISK_WORDS);
            }
        } else if (it->verdict == VERDICT_HOLDS && risks_writes(run)) {
            overrule(run, it, VERDICT_INCONCLUSIVE,
                     "what a node has sent before its crash still arrives, which hides a loss; \"survive\" tests it");
        } else if (it->verdict == VERDICT_HOLDS && loss_damage(run->measures).bare_keys > 0) {
            overrule(run, it, VERDICT_INCONCLUSIVE, "no node that is up has a copy of some keys");
        }
    }
}
