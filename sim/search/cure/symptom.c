#include "sim/search/cure/symptom.h"

#include "sim/measure/direction.h"
#include "sim/search/cure/judge.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>

enum symptom_source { FROM_METRIC, FROM_STOP, FROM_FAILURES, FROM_REGIONS, FROM_FINDING };

static enum symptom_source source_of(const struct cure_goal *goal) {
    switch (goal->finding.fact.kind) {
    case FINDING_PAUSE:
    case FINDING_OUTAGE:
        return FROM_STOP;
    case FINDING_REQUESTS_FAIL:
    case FINDING_CLIENTS_WAIT:
        return FROM_FAILURES;
    case FINDING_REGION_DOWN:
    case FINDING_READS_DOWN:
    case FINDING_WRITES_DOWN:
        return FROM_REGIONS;
    default:
        return goal->metric != NULL ? FROM_METRIC : FROM_FINDING;
    }
}

/* A violated check has no figure, but the loss that violates it has. NULL: no finding has one for the goal. */
static const struct run_finding *find_measured(const struct cure_goal *goal) {
    const struct findings *findings = &goal->report.findings;
    if (goal->finding.fact.kind != FINDING_VIOLATED) {
        return finding_kinds[goal->finding.fact.kind].unit != FINDING_NO_VALUE && goal->finding.fact.value > 0
                   ? &goal->finding
                   : NULL;
    }
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        const bool is_loss = it->fact.kind == FINDING_WRITES_LOST || it->fact.kind == FINDING_WORK_LOST;
        if (is_loss && text_has_word(finding_kinds[it->fact.kind].expected_by, goal->finding.fact.about)) {
            return it;
        }
    }
    return NULL;
}

/* ---- Measuring ---- */

static struct cure_symptom symptom_of(double value) {
    assert(value >= 0);
    return (struct cure_symptom){.value = value, .amount = value};
}

static struct cure_symptom measure_metric(const struct cure_goal *goal, const struct run *run) {
    const struct expectation *bound = NULL;
    double value = (double)NAN;
    if (goal->expectation < 0) {
        if (!measures_value(run->measures, goal->metric, measures_find_window(run->measures, "all"), &value)) {
            value = (double)NAN;
        }
    } else if ((uint32_t)goal->expectation < run->result->expectation_count &&
               run->result->expectations[goal->expectation].has_value) {
        bound = run->result->expectations[goal->expectation].expectation;
        value = run->result->expectations[goal->expectation].value;
    }
    if (isnan(value)) {
        return (struct cure_symptom){.value = value, .amount = (double)INFINITY};
    }
    double amount = fabs(value);
    if (bound != NULL && bound->has_equal) {
        amount = fabs(value - bound->equal);
    } else if (bound != NULL && bound->has_low && bound->has_high) {
        amount = fmax(fmax(bound->low - value, value - bound->high), 0);
    } else if (bound != NULL ? bound->has_low : direction_of(goal->metric) == BETTER_MORE) {
        amount = goal->unit == UNIT_SHARE ? fmax(1 - value, 0) : 1 / fabs(value);
    }
    return (struct cure_symptom){.value = value, .amount = amount};
}

static struct cure_symptom measure_stop(const struct cure_goal *goal, const struct period_cells *cells) {
    const int kind = goal->finding.fact.requests;
    const struct outage *stop = &cells->outages[kind];
    struct cure_symptom symptom = symptom_of(stop->length_s >= SHORT_STOP_S ? stop->length_s : 0);
    symptom.is_bound = stop->is_open && stop->length_s >= PAUSE_S;
    return symptom;
}

/* The failures of the clients and requests that were not served. */
static double measure_same_clients(const struct cure_goal *goal, const struct period_cells *cells) {
    const struct period_cells *before = &goal->report.cells.periods[goal->finding.fact.period];
    struct cell sum = {0};
    for (uint32_t region = 0; region < goal->setting.region_count; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            if ((goal->finding.fact.unserved >> access & 1) != 0 &&
                cell_failed_share(&before->cells[region][access]) >= NOT_SERVED_SHARE) {
                cell_add(&sum, &cells->cells[region][access]);
            }
        }
    }
    return cell_failed_share(&sum);
}

static struct cure_symptom measure_finding(const struct cure_goal *goal, const struct findings *findings) {
    const struct run_finding *measured = find_measured(goal);
    struct cure_symptom symptom = symptom_of(measured == NULL && judge_find_again(goal, findings) != NULL);
    for (const struct run_finding *it = findings->items; measured != NULL && it < findings->items + findings->count;
         it++) {
        if (it->fact.kind == measured->fact.kind && it->fact.period == measured->fact.period &&
            it->fact.value > symptom.amount) {
            symptom = symptom_of(it->fact.value);
            symptom.is_bound = it->fact.is_bound;
        }
    }
    return symptom;
}

struct cure_symptom symptom_measure(const struct cure_goal *goal, const struct run_report *report,
                                    const struct run *run) {
    const struct period_cells *cells = &report->cells.periods[goal->finding.fact.period];
    const struct run_finding *again = judge_find_again(goal, &report->findings);
    switch (source_of(goal)) {
    case FROM_METRIC:
        return measure_metric(goal, run);
    case FROM_STOP:
        return measure_stop(goal, cells);
    case FROM_FAILURES:
        return symptom_of(cells->all_asked > 0 ? cells->all_failed / cells->all_asked : 0);
    case FROM_REGIONS:
        return symptom_of(again != NULL ? again->fact.value : measure_same_clients(goal, cells));
    default:
        return measure_finding(goal, &report->findings);
    }
}

bool symptom_is_lower(struct cure_symptom before, struct cure_symptom after) {
    return !after.is_bound && after.amount < before.amount && after.amount <= SYMPTOM_CLEARLY_LESS * before.amount;
}

/* ---- Words ---- */

struct run_finding symptom_as_finding(const struct cure_goal *goal, struct cure_symptom symptom) {
    assert(goal->metric != NULL && goal->expectation < 0);
    struct run_finding finding = {.fact.kind = FINDING_VIOLATED,
                                  .fact.level = FINDING_NOTE,
                                  .subject = phrase_of("%s", goal->metric),
                                  .is_told_by_detail = true,
                                  .detail =
                                      phrase_of("%s is %s", goal->metric, symptom_value_words(goal, symptom).text),
                                  .runs = 1};
    snprintf(finding.fact.about, sizeof finding.fact.about, "%s", goal->metric);
    return finding;
}

static struct phrase name_figure(const struct run_finding *finding) {
    switch (finding->fact.kind) {
    case FINDING_STALE_READS:
        return phrase_of("the share of stale reads");
    case FINDING_WRITES_LOST:
        return phrase_of("the number of lost writes");
    case FINDING_WORK_LOST:
        return phrase_of("the number of lost %s", finding->subject.text);
    case FINDING_WORK_DOUBLED:
        return phrase_of("the number of doubled %s", finding->subject.text);
    case FINDING_NEEDLESS_FAILOVER:
        return phrase_of("the number of needless elections");
    case FINDING_FAILS_WITHOUT_FAULT:
        return phrase_of("the share of requests that fail without a fault");
    default:
        return phrase_of("the figure of %s", finding_kinds[finding->fact.kind].name);
    }
}

struct phrase symptom_name(const struct cure_goal *goal) {
    const struct run_finding *measured = find_measured(goal);
    switch (source_of(goal)) {
    case FROM_METRIC:
        return phrase_of("%s", goal->metric);
    case FROM_STOP:
        return phrase_of("the longest stall of all %ss", goal->finding.subject.text);
    case FROM_FAILURES:
        return phrase_of("the share of failed requests during the fault");
    case FROM_REGIONS:
        return phrase_of("the share of failed requests in the regions that lost service");
    default:
        return measured != NULL ? name_figure(measured) : (struct phrase){""};
    }
}

struct phrase symptom_value_words(const struct cure_goal *goal, struct cure_symptom symptom) {
    static const enum unit units[] = {[FINDING_NO_VALUE] = UNIT_COUNT,
                                      [FINDING_COUNT] = UNIT_COUNT,
                                      [FINDING_SHARE] = UNIT_SHARE,
                                      [FINDING_SECONDS] = UNIT_SECONDS,
                                      [FINDING_FACTOR] = UNIT_COUNT};
    const struct run_finding *measured = find_measured(goal);
    const enum unit unit = source_of(goal) == FROM_METRIC ? goal->unit
                           : measured != NULL             ? units[finding_kinds[measured->fact.kind].unit]
                                                          : UNIT_COUNT;
    char text[48];
    if (isnan(symptom.value)) {
        return phrase_of("unknown");
    }
    units_print(text, sizeof text, unit, symptom.value);
    return phrase_of("%s%s", symptom.is_bound ? "at least " : "", text);
}
