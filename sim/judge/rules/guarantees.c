/* A sparse load can miss a loss of writes. So a limit of 0 s on loss.rpo cannot hold if the design may acknowledge a
 * write that only the destroyed nodes have. A limit of 0 on write.lost is then inconclusive, and also if keys have no
 * copy that is up. Likewise, a check that the design does not guarantee is inconclusive as a requirement. */
#include "sim/judge/rules/rules.h"

#include "sim/analysis/analysis.h"
#include "sim/analysis/survival/survival.h"
#include "sim/base/memory.h"
#include "sim/measure/clients/loss.h"
#include "sim/run/checks/claimed.h"

#include <stdlib.h>

static bool allows_no_loss(const struct expectation *limit) {
    const bool counts_writes = limit->kind == EXPECT_METRIC && text_is_same(limit->subject, "write.lost") &&
                               limit->window == NULL && limit->until == 0 && !limit->is_effect;
    return (counts_writes || expectation_is_rpo(limit)) && !expectation_allows(limit, 1e-9) &&
           expectation_allows(limit, 0);
}

/* One run says little of a check that nothing in the design enforces, so as a requirement it cannot hold. */
static bool is_unclaimed_requirement(const struct scenario *scenario, const struct expectation *goal) {
    const struct scenario calm = scenario_without_faults(scenario);
    return scenario->is_case && goal->kind == EXPECT_CHECK && !goal->is_violated && scenario->design == NULL &&
           claimed_is_to_clients(goal->subject) && !claimed_is_unknown(scenario) &&
           !claimed_holds(&calm, goal->subject);
}

/* Where no plan says which nodes a write waits for, the models must at least guarantee their writes in a partition. */
static bool acknowledges_early(const struct scenario *scenario) {
    const struct check *kept = check_find("no-lost-writes");
    const struct survival_limit writes = survival_of(scenario).of[ACCESS_WRITE];
    return writes.is_asked && !writes.is_known && scenario->design == NULL && !claimed_is_unknown(scenario) &&
           check_understands(kept, &scenario->workloads[0]) && !claimed_in_partition(scenario, kept->name) &&
           !claimed_in_partition(scenario, "linearizable");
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

bool guarantees_apply_to(const struct scenario *scenario, const struct expectation *expectation) {
    return is_unclaimed_requirement(scenario, expectation) ||
           (scenario->fault_count > 0 && (allows_no_loss(expectation) || expectation_is_rpo(expectation)));
}

/* The run's own figure says nothing about the design. */
static struct run_expectation without_value(struct run_expectation row) {
    row.has_value = false;
    return row;
}

struct run_expectation guarantees_demand_copies(const struct run *run, struct run_expectation row) {
    const bool is_open = expectation_is_rpo(row.expectation) && row.verdict == VERDICT_INCONCLUSIVE;
    return is_open && cells_lose_all_copies(&run->analysis->cells)
               ? row_violated(without_value(row), (struct reason){.code = REASON_NO_COPY_OF_SOME_DATA})
               : row;
}

struct run_expectation guarantees_demand_claim(const struct run *run, struct run_expectation row) {
    return row.verdict == VERDICT_HOLDS && is_unclaimed_requirement(run->scenario, row.expectation)
               ? row_inconclusive(without_value(row), (struct reason){.code = REASON_NOT_GUARANTEED})
               : row;
}

struct run_expectation guarantees_demand_durability(const struct run *run, struct run_expectation row) {
    if (!allows_no_loss(row.expectation) || row.verdict == VERDICT_VIOLATED || row.is_gone || run->was_stopped) {
        return row;
    }
    if (expectation_is_rpo(row.expectation)) {
        const bool can_lose = risks_writes(run) || (run->scenario->is_case && acknowledges_early(run->scenario));
        return can_lose ? row_violated(without_value(row), (struct reason){.code = REASON_ACKNOWLEDGES_EARLY}) : row;
    }
    if (row.verdict == VERDICT_HOLDS && risks_writes(run)) {
        return row_inconclusive(without_value(row), (struct reason){.code = REASON_CRASH_HIDES_LOSS});
    }
    if (row.verdict == VERDICT_HOLDS && loss_damage(run->measures).bare_keys > 0) {
        return row_inconclusive(without_value(row), (struct reason){.code = REASON_NO_LIVE_COPY});
    }
    return row;
}
