/* Findings about data: what is lost, doubled, in conflict or at risk. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/requests.h"
#include "sim/judge/findings/levels.h"
#include "sim/judge/hidden_loss.h"
#include "sim/machine/disk/copy.h"
#include "sim/measure/metric_name.h"
#include "sim/run/additions.h"
#include "sim/run/checks/claimed.h"

#include <stdcountof.h>

static double value_of(const struct run *run, const char *metric) {
    double value;
    return measures_value(run->measures, metric, measures_find_window(run->measures, "all"), &value) ? value : 0;
}

/* ---- Writes ---- */

/* Such an expectation has looked for hidden losses already. */
static bool passes_as_durable(const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        const struct expectation *goal = judged->expectation;
        const bool is_check = goal->kind == EXPECT_CHECK && text_is_same(goal->subject, "no-lost-writes");
        const bool is_bound = goal->kind == EXPECT_METRIC && metric_ends_with(goal->subject, METRIC_WRITE, METRIC_LOST);
        if ((is_check || is_bound) && !goal->is_violated && !goal->is_effect && judged->verdict == VERDICT_HOLDS) {
            return true;
        }
    }
    return false;
}

static bool add_lost_writes(const struct run *run) {
    if (run->result->validity.reason.code == REASON_OUTLIVES_PRODUCT) {
        return false;
    }
    struct finding finding = {.kind = FINDING_WRITES_LOST, .value = value_of(run, "write.lost")};
    struct hidden_loss hidden = {};
    if (finding.value == 0 && !passes_as_durable(run) && hidden_loss_count(run, &hidden)) {
        finding =
            (struct finding){FINDING_WRITES_LOST, FOUND_HIDDEN_BY_WRITES, .value = hidden.writes, .time = hidden.stop};
    }
    if (finding.value > 0) {
        finding_add(run, finding);
    } else if (hidden.is_refused && !levels_tolerate(run->scenario, FINDING_WRITES_LOST)) {
        finding_add(run, (struct finding){.kind = FINDING_UNDECIDED, .form = FOUND_LOSS_NOT_REPEATED});
    }
    return finding.value > 0;
}

/* A design may guarantee its writes only because a node comes back with its disk. */
static bool has_final_crash(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (run->scenario->faults[it->fault].kind != FAULT_CRASH || it->end != SIM_NEVER) {
            continue;
        }
        for (uint32_t target = 0; target < it->target_count; target++) {
            if (it->targets[target] < run->scenario->node_count && !cluster_is_up(run->cluster, it->targets[target])) {
                return true;
            }
        }
    }
    return false;
}

/* A node that is cut off has made itself leader. When the cut heals, its term wins, and so does its data. */
static bool add_rival_leader(const struct run *run, uint32_t system) {
    const node_id serving = cluster_serving_leader(run->cluster, system);
    uint64_t term;
    if (serving == NODE_NONE || claimed_by(run->scenario, system, "no-lost-writes")) {
        return false;
    }
    cluster_role(run->cluster, serving, &term);
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (cluster_system_of(run->cluster, it->leader) == system && it->term > term &&
            cluster_is_up(run->cluster, it->leader) && !cluster_can_talk(run->cluster, it->leader, serving)) {
            finding_add(run, (struct finding){FINDING_WRITES_AT_RISK, FOUND_RIVAL_LEADER, .index = it->leader});
            return true;
        }
    }
    return false;
}

/* What a node sent before its crash still arrives, so a run seldom shows the loss of a write without a second copy. */
static void add_risk(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    bool is_touched = false;
    for (uint32_t i = 1; i < run->analysis->cells.period_count; i++) {
        const struct period_cells *period = &run->analysis->cells.periods[i];
        if (period->causes.loses_a_quorum) {
            finding_add(run, (struct finding){.kind = FINDING_WRITES_AT_RISK, .form = FOUND_QUORUM_LOSES_DATA});
            return;
        }
        is_touched |= period->has_touched;
    }
    for (uint32_t w = 0; w < scenario->workload_count && is_touched; w++) {
        const uint32_t target = scenario->workloads[w].target;
        const bool writes = access_share(&scenario->workloads[w], ACCESS_WRITE) > 0;
        if (writes && add_rival_leader(run, target)) {
            return;
        }
        if (writes && claimed_risks_last_writes(scenario, &scenario->systems[target]) &&
            (!claimed_by(scenario, target, "no-lost-writes") || has_final_crash(run))) {
            finding_add(run,
                        (struct finding){.kind = FINDING_WRITES_AT_RISK, .form = FOUND_SINGLE_COPY, .index = target});
            return;
        }
    }
}

/* Posts and sets merge, so only registers can be in conflict. */
static void add_conflicts(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    if (!run_has_partition(run) || scenario->workload_count == 0 ||
        workload_kinds[scenario->workloads[0].kind].family != FAMILY_REGISTERS) {
        return;
    }
    double keys = 0;
    for (uint32_t i = 0; run_called_system(run, i) != UINT32_MAX; i++) {
        keys += (double)measures_side_writes(run->measures, run_called_system(run, i)).split_keys;
    }
    if (keys > 0) {
        finding_add(run, (struct finding){.kind = FINDING_CONFLICTING_WRITES, .value = keys});
    }
}

/* ---- Other work ---- */

static void add_work(const struct run *run) {
    static const struct {
        const char *metric;
        enum finding_kind kind;
        enum finding_form form;
    } rows[] = {{"messages.lost", FINDING_WORK_LOST, FOUND_MESSAGES},
                {"messages.doubled", FINDING_WORK_DOUBLED, FOUND_MESSAGES},
                {"orders.lost", FINDING_WORK_LOST, FOUND_ORDERS},
                {"orders.doubled", FINDING_WORK_DOUBLED, FOUND_ORDERS},
                {"orders.stuck", FINDING_WORK_STUCK, FOUND_ORDERS},
                {"ids.doubled", FINDING_WORK_DOUBLED, FOUND_IDS}};
    for (size_t i = 0; i < countof(rows); i++) {
        const double value = value_of(run, rows[i].metric);
        if (value > 0) {
            finding_add(run, (struct finding){rows[i].kind, rows[i].form, .value = value,
                                              .is_per_million = metric_is_per_million(rows[i].metric)});
        }
    }
}

static void add_lost_changes(const struct run *run) {
    for (uint32_t i = 0; i < run->scenario->services.table_count; i++) {
        FOR_ADDITIONS(it, evidence_additions, count_lost_changes) {
            const double lost = (*it)->count_lost_changes(run, i);
            if (lost > 0) {
                finding_add(run, (struct finding){FINDING_WORK_LOST, FOUND_CHANGES, .value = lost, .index = i});
            }
        }
    }
}

static void add_losses(const struct run *run) {
    bool is_destroyed = cells_lose_all_copies(&run->analysis->cells);
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        is_destroyed |= cluster_has_lost_existing_data(run->cluster, i);
    }
    if (is_destroyed) {
        finding_add(run, (struct finding){.kind = FINDING_COPIES_DESTROYED});
        add_lost_changes(run);
    }
    if (!add_lost_writes(run) && !is_destroyed) {
        add_risk(run);
    }
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        if (claimed_loses_power(run->scenario, &run->scenario->systems[i])) {
            finding_add(run, (struct finding){.kind = FINDING_LAZY_SYNC, .index = i});
        }
    }
}

void detect_data(const struct run *run) {
    if (!scenario_has_only_caches(run->scenario)) {
        add_losses(run);
    }
    add_conflicts(run);
    add_work(run);
}
