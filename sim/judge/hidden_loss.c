#include "sim/judge/hidden_loss.h"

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

static bool needs_rerun(const struct run *run, const struct fault_occurrence *suspect) {
    return suspect != nullptr && !run->was_stopped && may_hide_loss(run->scenario) && !is_case_with_rpo(run->scenario);
}

static bool rerun_quietly(const struct run *run, const struct fault_occurrence *suspect, struct rerun rerun,
                          void *answer) {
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
void hidden_loss_judge(const struct run *run, struct run_check *row) {
    struct check_result *result = &row->result;
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {};
    if (result->verdict != VERDICT_VIOLATED) {
        find_suspects(run, suspects);
    }
    for (int i = 0; i < SUSPECT_COUNT; i++) {
        struct check_result found = {};
        if (needs_rerun(run, suspects[i]) &&
            !rerun_quietly(run, suspects[i], (struct rerun){.read = read_lost_writes}, &found) &&
            result->verdict == VERDICT_HOLDS && verdict_chances(result) > 0) {
            result->verdict = VERDICT_INCONCLUSIVE;
            row->reason.code = REASON_LOSS_NOT_REPEATED;
        }
        if (found.count == 0) {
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

struct hidden_loss hidden_loss_measure(const struct run *run, const struct expectation *limit) {
    const struct rerun rerun = {.needs_operations = limit->until != 0, .read = read_metric, .context = limit};
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {};
    struct hidden_loss loss = {.stop = SIM_NEVER};
    find_suspects(run, suspects);
    for (int i = 0; i < SUSPECT_COUNT; i++) {
        double lost = 0;
        loss.is_refused |= needs_rerun(run, suspects[i]) && !rerun_quietly(run, suspects[i], rerun, &lost);
        if (lost > loss.writes) {
            loss.writes = lost;
            loss.stop = suspects[i]->start;
        }
    }
    return loss;
}

bool hidden_loss_count(const struct run *run, struct hidden_loss *loss) {
    const struct expectation whole = {.subject = "write.lost", .window = "all"};
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {};
    double own;
    find_suspects(run, suspects);
    if ((suspects[LAST] == nullptr && suspects[WIDEST] == nullptr) ||
        !measures_value(run->measures, whole.subject, measures_find_window(run->measures, whole.window), &own)) {
        return false;
    }
    *loss = hidden_loss_measure(run, &whole);
    if (own >= loss->writes) {
        loss->writes = own;
        loss->stop = SIM_NEVER;
    }
    return true;
}
