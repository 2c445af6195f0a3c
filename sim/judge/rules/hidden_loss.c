/* Acknowledged writes that a fault destroys, and whose keys are written again before the run ends.
 *
 * The final values do not show such a loss. So these rules ask for a rerun whose clients stop when the fault begins. Up
 * to then both runs are the same, and afterwards nothing hides the loss. They do that for the last fault that takes
 * nodes down or damages their disks, and for the one that hits most nodes. They do not for a model that claims to lose
 * nothing under these faults, or that lists the writes that it holds. */
#include "sim/judge/rules/rules.h"

#include "sim/check/data/final.h"
#include "sim/load/judged.h"
#include "sim/measure/metric_name.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/planner.h"

enum { LAST, WIDEST, SUSPECT_COUNT };

static bool may_hide_loss(const struct scenario *scenario) {
    const struct check *check = check_find("no-lost-writes");
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const uint32_t system = scenario->workloads[w].target;
        if (!check_understands(check, &scenario->workloads[w]) || scenario->systems[system].model->writes != NULL) {
            continue;
        }
        if (!claimed_by(scenario, system, check->name) ||
            assumption_broken_by(scenario, check, system) != ASSUMES_NOTHING) {
            return true;
        }
    }
    return false;
}

/* Its judge asks for the same rerun, and tells of each loss that the case does not allow. */
static bool is_case_with_rpo(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count && scenario->is_case; i++) {
        if (expectation_is_rpo(&scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

static bool has_clients_after(const struct scenario *scenario, sim_time at) {
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        if (scenario->workloads[w].until > at) {
            return true;
        }
    }
    return false;
}

/* Leaves NULL where there is no such fault, or where a rerun would show nothing new. */
static void find_suspects(const struct run *run, const struct fault_occurrence *suspects[static SUSPECT_COUNT]) {
    const struct fault_occurrence *last = NULL, *widest = NULL;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const enum fault_kind kind = cluster_configuration(run->cluster)->faults[it->fault].kind;
        if (!fault_harms(kind, HARM_DOWN) && kind != FAULT_LOSE_DISK && kind != FAULT_CORRUPT_DISK) {
            continue;
        }
        last = it;
        if (widest == NULL || it->target_count > widest->target_count) {
            widest = it;
        }
    }
    if (last == NULL) {
        return;
    }
    if (has_clients_after(run->scenario, last->start)) {
        suspects[LAST] = last;
    }
    if (widest->start < last->start && has_clients_after(run->scenario, widest->start)) {
        suspects[WIDEST] = widest;
    }
}

/* False: the rerun is not needed, or is refused. */
static bool rerun_quietly(const struct run *run, const struct fault_occurrence *suspect, struct rerun rerun,
                          void *answer) {
    if (suspect == nullptr || !may_hide_loss(run->scenario) || is_case_with_rpo(run->scenario)) {
        return false;
    }
    rerun.change = RERUN_CLIENTS_STOP;
    rerun.at = suspect->start;
    return run_again(run, &rerun, answer) == RERUN_RAN;
}

/* ---- The check ---- */

static void read_lost_writes(const struct run *quiet, const struct rerun *, void *result) {
    *(struct check_result *)result = final_check_writes(quiet->cluster, load_judged(quiet->load), quiet->measures);
}

/* The write of the counterexample, if this run has acknowledged it too, by the time `until`; otherwise NULL. */
static const struct operation *find_write(const struct run *run, const struct check_result *found, sim_time until) {
    const struct history *history = load_judged(run->load);
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked <= until; i++) {
        const struct operation *it = &history->operations[i];
        if (it->outcome == OUTCOME_OK && it->completed <= until && verdict_names_reply(found, it)) {
            return it;
        }
    }
    return NULL;
}

/* The loss is certain for the last fault. After an earlier one, the rerun may have lost the write at a later time. */
void hidden_loss_check(const struct run *run, const struct check_question *, struct run_check *row) {
    struct check_result *result = &row->result;
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {};
    if (result->verdict != VERDICT_VIOLATED) {
        find_suspects(run, suspects);
    }
    for (int i = 0; i < SUSPECT_COUNT; i++) {
        struct check_result found;
        if (!rerun_quietly(run, suspects[i], (struct rerun){.read = read_lost_writes}, &found) || found.count == 0) {
            continue;
        }
        const struct operation *write = i == LAST ? find_write(run, &found, suspects[i]->start) : nullptr;
        row->reason =
            (struct reason){REASON_MAY_HIDE_LOSS, .figures = {(double)found.count}, .times = {suspects[i]->start}};
        if (write == nullptr) {
            result->verdict = VERDICT_INCONCLUSIVE;
            return;
        }
        verdict_violate(result, VIOLATION_LOST, found.at);
        verdict_name_reply(result, write);
        result->count = found.count;
        result->looked_at = found.looked_at > result->looked_at ? found.looked_at : result->looked_at;
        row->reason.code = REASON_HIDDEN_LOSS;
        row->reason.times[1] = write->completed;
        row->reason.key = write->key;
        row->reason.operation = (enum operation_kind)write->kind;
        return;
    }
}

/* ---- The metric ---- */

static void read_metric(const struct run *quiet, const struct rerun *rerun, void *answer) {
    const struct expectation *limit = rerun->context;
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(quiet, limit, &own, &interval);
    double lost;
    *(double *)answer = window != nullptr && measures_value(quiet->measures, limit->subject, window, &lost) ? lost : 0;
}

/* 0: nothing is lost, or there is no rerun. */
static double measure_quietly(const struct run *run, const struct fault_occurrence *suspect,
                              const struct expectation *limit) {
    const struct rerun rerun = {.needs_operations = limit->until != 0, .read = read_metric, .context = limit};
    double lost = 0;
    return rerun_quietly(run, suspect, rerun, &lost) ? lost : 0;
}

struct run_expectation hidden_loss_bound_limit(const struct run *run, struct run_expectation row) {
    const struct expectation *limit = row.expectation;
    const bool is_cap = !limit->has_low && (limit->has_high || (limit->has_equal && limit->equal == 0));
    if (row.verdict != VERDICT_HOLDS || !is_cap || !metric_is(limit->subject, "write.lost")) {
        return row;
    }
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {};
    find_suspects(run, suspects);
    for (int i = 0; i < SUSPECT_COUNT; i++) {
        const double lost = measure_quietly(run, suspects[i], limit);
        if (lost > row.value && !expectation_allows(limit, lost)) {
            row.has_value = false;
            return row_inconclusive(
                row, (struct reason){REASON_LOSS_UNDERCOUNTED, .figures = {lost}, .times = {suspects[i]->start}});
        }
    }
    return row;
}

bool hidden_loss_count(const struct run *run, struct hidden_loss *loss) {
    const struct expectation whole = {.subject = "write.lost", .window = "all"};
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {};
    find_suspects(run, suspects);
    if ((suspects[LAST] == nullptr && suspects[WIDEST] == nullptr) ||
        !measures_value(run->measures, whole.subject, measures_find_window(run->measures, whole.window),
                        &loss->writes)) {
        return false;
    }
    loss->stop = SIM_NEVER;
    for (int i = 0; i < SUSPECT_COUNT; i++) {
        const double lost = measure_quietly(run, suspects[i], &whole);
        if (lost > loss->writes) {
            *loss = (struct hidden_loss){.writes = lost, .stop = suspects[i]->start};
        }
    }
    return true;
}
