#include "sim/judge/covered_loss.h"

#include "sim/base/memory.h"
#include "sim/check/data/final.h"
#include "sim/judge/claims.h"
#include "sim/judge/loss_limits.h"
#include "sim/judge/retrial.h"
#include "sim/load/judged.h"
#include "sim/run/checks/claimed.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LAST, WIDEST, SUSPECT_COUNT };

static bool may_cover_loss(const struct scenario *scenario) {
    const struct check *check = check_find("no-lost-writes");
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const uint32_t system = scenario->workloads[w].target;
        if (!check_understands(check, &scenario->workloads[w]) || scenario->systems[system].model->writes != NULL) {
            continue;
        }
        if (!claimed_by(scenario, system, check->name) ||
            claims_find_broken_condition(scenario, check, system) != NULL) {
            return true;
        }
    }
    return false;
}

/* Its judge repeats the run in the same way, and tells of each loss that the case does not allow. */
static bool is_case_with_rpo(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count && scenario->is_case; i++) {
        if (loss_limits_is_rpo(&scenario->expectations[i])) {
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

/* Leaves NULL where there is no such fault, or where a repeated run would show nothing new. */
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

/* Measures the symptom in a run whose clients stop at `stop`. 0: it is absent, or the run is not repeated. */
static double measure_without_later_writes(const struct run *run, sim_time stop, const struct run_symptom *symptom) {
    if (!may_cover_loss(run->scenario) || is_case_with_rpo(run->scenario)) {
        return 0;
    }
    struct scenario quiet = *run->scenario;
    struct workload_config *workloads = memory_new(quiet.workload_count, sizeof *workloads);
    for (uint32_t w = 0; w < quiet.workload_count; w++) {
        workloads[w] = quiet.workloads[w];
        if (workloads[w].until > stop) {
            workloads[w].until = stop > workloads[w].from ? stop : workloads[w].from;
        }
    }
    quiet.workloads = workloads;
    double amount = 0;
    const bool is_measured = retrial_measure(run, &quiet, run->seed, symptom, &amount);
    free(workloads);
    return is_measured ? amount : 0;
}

/* ---- The check ---- */

struct finding {
    struct check_result *result;
};

static double count_lost(const struct run_symptom *symptom, const struct run *run) {
    const struct finding *finding = symptom->context;
    *finding->result = final_check_writes(run->cluster, load_judged(run->load), run->measures);
    return (double)finding->result->count;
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

void covered_loss_check(const struct run *run, struct check_result *result) {
    assert(result->verdict != VERDICT_VIOLATED);
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {NULL};
    find_suspects(run, suspects);
    for (int i = 0; i < SUSPECT_COUNT; i++) {
        struct check_result found = {0};
        const struct run_symptom symptom = {.measure = count_lost, .context = &(struct finding){&found}};
        if (suspects[i] == NULL || measure_without_later_writes(run, suspects[i]->start, &symptom) == 0) {
            continue;
        }
        char stop[VERDICT_TIME_BYTES], acknowledged[VERDICT_TIME_BYTES];
        const struct operation *write = i == LAST ? find_write(run, &found, suspects[i]->start) : NULL;
        result->detail[0] = '\0';
        verdict_add(result, "%" PRIu64 " acknowledged write%s missing at the end if clients stop at the fault at %s",
                    found.count, found.count == 1 ? " is" : "s are", verdict_time(stop, suspects[i]->start));
        if (write == NULL) {
            result->verdict = VERDICT_INCONCLUSIVE;
            verdict_add(result, "; here, later writes may hide such a loss");
            return;
        }
        verdict_violate(result, VIOLATION_LOST, found.at);
        result->count = found.count;
        result->looked_at = found.looked_at > result->looked_at ? found.looked_at : result->looked_at;
        verdict_name_reply(result, write);
        verdict_add(
            result, "; here, later writes only hide the loss; the first: %s of key %" PRIu64 ", acknowledged at %s",
            operation_name((enum operation_kind)write->kind), write->key, verdict_time(acknowledged, write->completed));
        return;
    }
}

/* ---- The metric ---- */

static double measure_metric(const struct run_symptom *symptom, const struct run *run) {
    const struct expectation *expectation = symptom->context;
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, expectation, &own, &interval);
    double lost;
    return window != NULL && measures_value(run->measures, expectation->subject, window, &lost) ? lost : 0;
}

void covered_loss_metric(const struct run *run, struct run_expectation *judged) {
    const struct expectation *expectation = judged->expectation;
    const char *slash = strrchr(expectation->subject, '/');
    if (!text_is_same(slash != NULL ? slash + 1 : expectation->subject, "write.lost")) {
        return;
    }
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {NULL};
    const struct run_symptom symptom = {
        .measure = measure_metric, .context = expectation, .needs_operations = expectation->until != 0};
    const bool is_cap = expectation->has_high || (expectation->has_equal && expectation->equal == 0);
    if (is_cap && !expectation->has_low) {
        find_suspects(run, suspects);
    }
    for (int i = 0; i < SUSPECT_COUNT && judged->verdict == VERDICT_HOLDS; i++) {
        const double lost = suspects[i] != NULL ? measure_without_later_writes(run, suspects[i]->start, &symptom) : 0;
        if (lost > judged->value && !expectation_allows(expectation, lost)) {
            char stop[VERDICT_TIME_BYTES];
            judged->has_value = false;
            judged->verdict = VERDICT_INCONCLUSIVE;
            snprintf(judged->detail, sizeof judged->detail,
                     "later writes hide losses: it is %.0f if clients stop at the fault at %s", lost,
                     verdict_time(stop, suspects[i]->start));
        }
    }
}

bool covered_loss_count(const struct run *run, struct covered_loss *loss) {
    const struct expectation whole = {.subject = "write.lost", .window = "all"};
    const struct run_symptom symptom = {.measure = measure_metric, .context = &whole};
    const struct fault_occurrence *suspects[SUSPECT_COUNT] = {NULL};
    find_suspects(run, suspects);
    if ((suspects[LAST] == NULL && suspects[WIDEST] == NULL) ||
        !measures_value(run->measures, whole.subject, measures_find_window(run->measures, whole.window),
                        &loss->writes)) {
        return false;
    }
    loss->stop = SIM_NEVER;
    for (int i = 0; i < SUSPECT_COUNT; i++) {
        if (suspects[i] == NULL) {
            continue;
        }
        const double lost = measure_without_later_writes(run, suspects[i]->start, &symptom);
        if (lost > loss->writes) {
            *loss = (struct covered_loss){.writes = lost, .stop = suspects[i]->start};
        }
    }
    return true;
}
