/* Findings about data: what is lost, doubled, in conflict or at risk. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/additions.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/pacelc.h"
#include "sim/judge/rules/rules.h"
#include "sim/machine/disk/copy.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"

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
        const bool is_bound = goal->kind == EXPECT_METRIC && phrase_ends_with(goal->subject, "write.lost");
        if ((is_check || is_bound) && !goal->is_violated && !goal->is_effect && judged->verdict == VERDICT_HOLDS) {
            return true;
        }
    }
    return false;
}

/* A store that evicts keys promises to keep none, so it has lost nothing when it is empty. */
static bool has_only_caches(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct system_config *target = &scenario->systems[scenario->workloads[i].target];
        const struct traits traits = {.model = target->model, .params = target->params};
        if (!traits_apply(&traits, "evict=random|lru") || traits_integer(target, "most_keys") <= 0) {
            return false;
        }
    }
    return scenario->workload_count > 0;
}

bool account_fails_on(const struct scenario *scenario, enum finding_kind loss) {
    return !levels_accept(scenario, loss) && !(loss == FINDING_WRITES_LOST && has_only_caches(scenario));
}

static bool add_lost_writes(const struct run *run, struct findings *findings) {
    if ((run->result->validity.reason.code == REASON_OUTLIVES_PRODUCT)) {
        return false;
    }
    struct run_finding finding = {.kind = FINDING_WRITES_LOST, .most = value_of(run, "write.lost")};
    struct hidden_loss covered;
    if (finding.most == 0 && !passes_as_durable(run) && hidden_loss_count(run, &covered) && covered.writes > 0) {
        finding.most = covered.writes;
        finding.detail = phrase_of("later writes hide the loss, unless clients stop at the fault at %s",
                                   phrase_clock(covered.stop).text);
    }
    if (finding.most > 0) {
        findings_add(findings, &finding);
    }
    return finding.most > 0;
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

/* What a node sent before its crash still arrives, so a run seldom shows the loss of a write without a second copy. */
static struct phrase find_risk(const struct analysis *analysis) {
    const struct scenario *scenario = analysis->run->scenario;
    bool is_touched = false;
    for (uint32_t i = 1; i < analysis->cells.period_count; i++) {
        const struct period_cells *period = &analysis->cells.periods[i];
        if (period->causes.loses_a_quorum) {
            return phrase_of("as many nodes lose data as a write waits for, so acknowledged writes can be lost");
        }
        is_touched |= period->has_touched;
    }
    for (uint32_t w = 0; w < scenario->workload_count && is_touched; w++) {
        const uint32_t target = scenario->workloads[w].target;
        if (access_share(&scenario->workloads[w], ACCESS_WRITE) > 0 &&
            claimed_risks_last_writes(scenario, &scenario->systems[target]) &&
            (!claimed_by(scenario, target, "no-lost-writes") || has_final_crash(analysis->run))) {
            return phrase_of("%s acknowledges writes before they have a second copy, so a crash can lose them",
                             scenario->systems[target].name);
        }
    }
    return (struct phrase){""};
}

/* Posts and sets merge, so only registers can be in conflict. */
static void add_conflicts(const struct run *run, struct findings *findings) {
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
        findings_add(findings, &(struct run_finding){.kind = FINDING_CONFLICTING_WRITES, .most = keys});
    }
}

/* ---- Other work ---- */

static void add_work(const struct run *run, struct findings *findings) {
    static const struct {
        const char *metric, *subject;
        enum finding_kind kind;
    } rows[] = {
        {"messages.lost", "messages", FINDING_WORK_LOST}, {"messages.doubled", "messages", FINDING_WORK_DOUBLED},
        {"orders.lost", "orders", FINDING_WORK_LOST},     {"orders.doubled", "orders", FINDING_WORK_DOUBLED},
        {"orders.stuck", "orders", FINDING_WORK_STUCK},   {"ids.doubled", "ids", FINDING_WORK_DOUBLED}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const double value = value_of(run, rows[i].metric);
        if (value > 0) {
            const char *unit = metric_is_per_million(rows[i].metric) ? " per million" : "";
            findings_add(findings, &(struct run_finding){.kind = rows[i].kind,
                                                         .subject = phrase_of("%s%s", rows[i].subject, unit),
                                                         .most = value});
        }
    }
}

static void add_losses(const struct analysis *analysis, struct findings *findings) {
    const struct run *run = analysis->run;
    bool is_destroyed = false;
    for (uint32_t i = 1; i < analysis->cells.period_count; i++) {
        is_destroyed |= analysis->cells.periods[i].causes.loses_all_copies;
    }
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        is_destroyed |= cluster_has_lost_existing_data(run->cluster, i);
    }
    if (is_destroyed) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_COPIES_DESTROYED});
        FOR_ADDITIONS(it, account_additions, add_lost_changes) {
            (*it)->add_lost_changes(run, findings);
        }
    }
    if (!add_lost_writes(run, findings) && !is_destroyed) {
        findings_add_detail(findings, FINDING_WRITES_AT_RISK, "", find_risk(analysis));
    }
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        const struct system_config *system = &run->scenario->systems[i];
        if (claimed_loses_power(run->scenario, system)) {
            findings_add(findings,
                         &(struct run_finding){.kind = FINDING_LAZY_SYNC, .subject = phrase_of("%s", system->name)});
        }
    }
}

void detect_data(const struct analysis *analysis, struct findings *findings) {
    const struct run *run = analysis->run;
    if (!has_only_caches(run->scenario)) {
        add_losses(analysis, findings);
    }
    add_conflicts(run, findings);
    add_work(run, findings);
}
