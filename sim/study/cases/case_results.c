#include "sim/study/cases/case_results.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/faults.h"
#include "sim/analysis/requests.h"
#include "sim/base/memory.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/evaluate/seed_sensitivity.h"
#include "sim/judge/aftermath.h"
#include "sim/judge/durability.h"
#include "sim/measure/metric_name.h"
#include "sim/report/design/product_gaps.h"
#include "sim/report/expectation.h"
#include "sim/report/findings/missing.h"
#include "sim/report/goals.h"
#include "sim/report/metric_words.h"
#include "sim/report/reasons.h"
#include "sim/scenario/loss_case.h"
#include "sim/scenario/places/cables.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/places/regions.h"
#include "sim/trace/medians.h"

#include <assert.h>
#include <math.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BEYOND_ALL 1e18 /* a strain that no measured value reaches */

static void show(struct case_result *result, const char *text) {
    snprintf(result->shown, sizeof result->shown, "%.*s", (int)sizeof result->shown - 1, text);
}

/* ---- Where it happened ---- */

static struct phrase lost_words(const struct scenario *design, const struct scenario_case *which) {
    const enum loss_unit unit = design->expectations[which->requirement].unit;
    if (unit == LOSS_OF_NODE) {
        char name[CASE_NAME_BYTES];
        loss_case_name_node(design, design->servers[which->lost].nodes[0], name);
        return phrase_of("%s", name);
    }
    const char *place = region_place(&design->network, which->lost);
    const bool lacks_zone = unit == LOSS_OF_ZONE && network_region_of(&design->network, which->lost) == which->lost;
    return phrase_of(lacks_zone ? "the one zone of %s" : "%s", place);
}

static struct phrase in_case(const struct scenario *design, const struct scenario_case *which, const struct run *run,
                             const char *clause) {
    if (which->kind == CASE_LOSS) {
        return phrase_of("after the loss of %s, %s", lost_words(design, which).text, clause);
    }
    if (which->kind != CASE_LOAD) {
        return phrase_of("%s", clause);
    }
    double rate = 0;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        rate += run->scenario->workloads[i].rate;
    }
    return phrase_of("at %s requests a second, %s", phrase_count(rate).text, clause);
}

/* ---- Metrics ---- */

/* 1: the value is at its bound. */
static double strain_of(const struct expectation *goal, double value) {
    if (goal->has_equal) {
        return fabs(value - goal->equal);
    }
    const double above = !goal->has_high ? -BEYOND_ALL : goal->high > 0 ? value / goal->high : value - goal->high;
    if (!goal->has_low) {
        return above;
    }
    if (metric_unit(goal->subject) == UNIT_SHARE && goal->low < 1) {
        return fmax(above, (1 - value) / (1 - goal->low));
    }
    return fmax(above, value > 0 ? goal->low / value : BEYOND_ALL);
}

static struct phrase cost_words(const struct run *run) {
    const sim_time waited = load_waited_until(run->load), warmup = run->scenario->warmup;
    const double hours = (double)(run->ended - (waited > warmup ? waited : warmup)) / 3.6e12;
    const struct bill bill = measures_bill(run->cluster, run->scenario->tariffs, hours);
    const double amounts[] = {bill.servers, bill.traffic, bill.storage, bill.requests};
    static const char *const names[] = {"servers", "traffic", "storage", "requests"};
    struct phrase list = {""};
    for (size_t i = 0; i < countof(amounts); i++) {
        const double monthly = round(amounts[i] / hours * HOURS_OF_MONTH);
        if (monthly > 0) {
            list = phrase_of("%s%s%s %s", list.text, list.text[0] != '\0' ? ", " : "", names[i],
                             phrase_count(monthly).text);
        }
    }
    return list;
}

/* Two digits suffice for a time, unless they would hide on which side of its limit it is. */
static struct phrase value_words(const struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (text_is_same(goal->subject, METRIC_MONTHLY_COST)) {
        return phrase_count(judged->value >= 100 ? round(judged->value) : judged->value);
    }
    if (goal->kind != EXPECT_METRIC) {
        return phrase_count(judged->value);
    }
    if (bounds_words(metric_unit(goal->subject), &judged->bounds).text[0] != '\0') {
        return goal_reached_words(judged);
    }
    const struct phrase brief = judged->value > 0 ? phrase_seconds(judged->value) : phrase_of("0 s");
    const bool is_clear = !goal->has_high || !text_is_same(brief.text, phrase_seconds(goal->high).text);
    return metric_unit(goal->subject) == UNIT_SECONDS && is_clear ? brief : goal_reached_words(judged);
}

static struct phrase read_loss_limit(const struct run_expectation *judged, struct case_result *result) {
    const bool is_rto = expectation_is_rto(judged->expectation);
    result->part = is_rto ? PART_RTO : PART_RPO;
    if (judged->reason.code == REASON_ACKNOWLEDGES_EARLY) {
        show(result, "at risk");
        result->strain = 0;
    } else if (!is_rto && judged->has_value && judged->value > 0 && judged->bounds.high.value < 1e-6) {
        show(result, "some"); /* they were acknowledged at the very moment of the loss */
    } else if (judged->verdict == VERDICT_VIOLATED && !judged->has_value) {
        const bool is_bare = reason_is_loss_of_all_copies(&judged->reason);
        show(result, is_rto ? "never" : is_bare ? "all" : "some");
        result->strain = is_bare ? 2 * BEYOND_ALL : BEYOND_ALL;
    }
    return reason_words(&judged->reason);
}

static struct phrase scope_words(const struct scenario *scenario, const struct expectation *goal) {
    return phrase_of("%s%s", goal_scope_words(scenario, goal).text, goal_window_words(scenario, goal).text);
}

/* Returns why it does not hold. */
static struct phrase read_metric(const struct run *run, const struct run_expectation *judged,
                                 struct case_result *result) {
    const struct expectation narrow = limit_for_clients(run, judged->expectation, judged->clients), *goal = &narrow;
    const struct phrase wanted = goal_words(run->scenario, goal);
    if (expectation_is_rto(goal) || expectation_is_rpo(goal)) {
        return read_loss_limit(judged, result);
    }
    const struct phrase scope = scope_words(run->scenario, goal);
    const struct reason *low = &judged->bounds.low.reason;
    const double failed = !judged->has_value && low->code == REASON_FAILURES_ARE_SLOWER ? low->figures[0] : 0;
    if (failed > 0) {
        show(result, phrase_of("%s fail", phrase_share(failed).text).text);
        result->strain = BEYOND_ALL * (1 + failed);
        uint32_t kind = OP_REQUEST;
        metric_find(goal->subject, &kind);
        return phrase_of("%s of the %s%s fail", phrase_share(failed).text, operation_plural((enum operation_kind)kind),
                         scope.text);
    }
    if (!judged->has_value || judged->verdict == VERDICT_INCONCLUSIVE) {
        return phrase_of("the run cannot tell whether %s: %s", wanted.text, reason_words(&judged->reason).text);
    }
    if (text_is_same(goal->subject, METRIC_MONTHLY_COST)) {
        result->bill = cost_words(run);
        return phrase_of("the monthly bill has %s", result->bill.text);
    }
    result->is_latency = goal_limits_latency(goal);
    result->is_near = judged->verdict == VERDICT_VIOLATED && goal_limits_latency(goal) &&
                      result->strain <= 1 + CABLES_MEDIAN_ERROR_PERCENT / 100.0 &&
                      regions_are_estimated(&run->scenario->network);
    struct expectation plain = *goal;
    plain.goal = NULL;
    return phrase_of("%s%s", metric_result_words(&plain, judged->value, result->shown).text, scope.text);
}

/* ---- Results ---- */

static struct phrase outcome_words(const struct run_expectation *judged) {
    struct text words = {0};
    expectation_outcome(judged, &words);
    const struct phrase outcome = phrase_of("%s", words.bytes);
    text_free(&words);
    return outcome;
}

static struct phrase read_expectation(const struct run *run, const struct run_expectation *judged,
                                      struct case_result *result) {
    static const char *const answers[] = {
        [VERDICT_HOLDS] = "yes", [VERDICT_VIOLATED] = "no", [VERDICT_INCONCLUSIVE] = "unknown"};
    const struct expectation *goal = judged->expectation;
    result->verdict = judged->verdict;
    result->limit = goal->has_high    ? goal->high
                    : goal->has_low   ? goal->low
                    : goal->has_equal ? goal->equal
                                      : (double)NAN;
    show(result, judged->has_value ? value_words(judged).text : answers[judged->verdict]);
    if (judged->has_value) {
        result->value = judged->value;
        const double high = goal->kind == EXPECT_METRIC && goal->has_high ? judged->bounds.high.value : 0;
        result->strain = strain_of(goal, isfinite(high) && high > judged->value ? high : judged->value);
    }
    if (goal->kind == EXPECT_CHECK && judged->verdict == VERDICT_HOLDS &&
        claim_is_regional(run->scenario, goal->subject)) {
        show(result, "within a region");
    }
    if (judged->reason.code == REASON_NOT_GUARANTEED) {
        show(result, "no guarantee");
    }
    if (goal->kind == EXPECT_METRIC) {
        return read_metric(run, judged, result);
    }
    if (goal->kind == EXPECT_STAY) {
        const struct network_config *network = &run->scenario->network;
        const char *home = goal->keys != NULL ? region_place(network, region_index(network, goal->keys)) : NULL;
        return phrase_of("the keys%s%s are %s", home != NULL ? " of " : "", home != NULL ? home : "",
                         reason_words(&judged->reason).text);
    }
    return judged->verdict == VERDICT_VIOLATED && goal->kind == EXPECT_CHECK && !goal->is_violated
               ? phrase_of("%s is violated", goal->subject)
               : outcome_words(judged);
}

/* What the clients lack after a loss; "": it is not known. */
static struct phrase find_cause_of_stop(const struct run *run, const struct run_report *report) {
    static const enum finding_kind causes[] = {FINDING_REGION_DOWN, FINDING_WRITES_DOWN, FINDING_READS_DOWN,
                                               FINDING_FULL};
    struct phrase cause = {""};
    for (int kind = OUTAGE_OF_ALL; kind >= 0 && report->cells.period_count > 1 && cause.text[0] == '\0'; kind--) {
        const struct outage *outage = &report->cells.periods[1].outages[kind];
        cause = outage->length_s >= OUTAGE_S ? missing_in_outage(run, outage, kind) : cause;
    }
    for (size_t i = 0; i < sizeof causes / sizeof causes[0] && cause.text[0] == '\0'; i++) {
        const struct run_finding *finding = findings_find(&report->findings, causes[i]);
        cause = finding != NULL ? finding->detail : cause;
    }
    return cause;
}

/* Why a limit is violated; "": it is not known. */
static struct phrase find_cause(const struct run *run, const struct run_report *report,
                                const struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (judged->verdict != VERDICT_VIOLATED || goal->kind != EXPECT_METRIC || metric_is_cost(goal->subject) ||
        expectation_is_rpo(goal) || reason_is_loss_of_all_copies(&judged->reason)) {
        return (struct phrase){""};
    }
    const struct run_finding *full = findings_find(&report->findings, FINDING_FULL);
    if (expectation_is_rto(goal) && (full == NULL || judged->has_value)) {
        return judged->reason.code == REASON_OVERLOADED_AFTER_LOSS ? (struct phrase){""}
                                                                   : find_cause_of_stop(run, report);
    }
    for (const struct run_finding *it = report->findings.items; it < report->findings.items + report->findings.count;
         it++) {
        if (it->limit.words[0] != '\0' && it->fact.level == FINDING_FAILURE) {
            return phrase_of("%s", it->limit.words);
        }
    }
    return full != NULL ? full->detail : (struct phrase){""};
}

/* What fails the run, apart from its expectations. */
static struct phrase read_rest(const struct run *run, const struct run_report *report, struct case_result *result) {
    result->verdict = VERDICT_VIOLATED;
    show(result, "no");
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (!it->was_asked && run_check_is_unexpected(it)) {
            return phrase_of("%s is violated", it->label);
        }
    }
    if (run_report_first_failure(report) != NULL) {
        return finding_words(run_report_first_failure(report));
    }
    bool is_explained = result_verdict(run->result) == VERDICT_HOLDS;
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        is_explained |= run->result->expectations[i].verdict == result_verdict(run->result);
    }
    const struct run_finding *doubt = findings_find_doubt(&report->findings);
    result->verdict = is_explained ? VERDICT_HOLDS : result_verdict(run->result);
    result->strain = -BEYOND_ALL;
    show(result, is_explained ? "yes" : "unknown");
    return doubt != NULL ? finding_words(doubt) : phrase_of("the run is %s", verdict_name(result_verdict(run->result)));
}

static bool falls_behind(const struct run *run, const struct run_report *report) {
    return run->scenario->fault_count == 0 && (findings_find(&report->findings, FINDING_BACKLOG_GROWS) != NULL ||
                                               findings_find(&report->findings, FINDING_REPLICA_LAGS) != NULL);
}

static void describe_run(const struct run *run, const struct run_report *report, struct case_result *result) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->system_count && scenario->fault_count > 0; i++) {
        const struct system_config *system = &scenario->systems[i];
        const bool has_election = system_is_led(system) && run_leader_changes(run, i) > 0;
        result->has_election |= has_election;
        result->has_lucky_leader |= has_election && placed_leader(system) == UINT32_MAX &&
                                    workloads_call(scenario->workloads, scenario->workload_count, i);
    }
    result->is_repeated = run->result->aftermath != NULL && run->result->aftermath->is_repeated;
    result->falls_behind = falls_behind(run, report);
    result->events = run->events + run->result->further_events;
}

void case_results_take(const struct scenario *design, const struct scenario_case *which, const struct run *run,
                       const struct run_report *report, struct text *out) {
    for (uint32_t i = 0; i <= run->result->expectation_count; i++) {
        struct case_result result = {.expectation = RESULT_OF_REST,
                                     .own_expectation = RESULT_OF_REST,
                                     .value = (double)NAN,
                                     .limit = (double)NAN,
                                     .seed = run->seed};
        memcpy(result.case_name, which->name, sizeof result.case_name);
        struct phrase why;
        if (i < run->result->expectation_count) {
            const struct run_expectation *judged = &run->result->expectations[i];
            result.own_expectation = (uint32_t)(judged->expectation - run->scenario->expectations);
            result.expectation = cases_origin_of(design, which, result.own_expectation);
            why = read_expectation(run, judged, &result);
            const struct phrase cause = find_cause(run, report, judged);
            why = cause.text[0] != '\0' ? phrase_of("%s: %s", why.text, cause.text) : why;
            result.is_latency &= cause.text[0] == '\0';
        } else {
            why = read_rest(run, report, &result);
            describe_run(run, report, &result);
            for (uint32_t system = 0; system < run->scenario->system_count && result.gap.text[0] == '\0'; system++) {
                result.gap = product_gaps_words(run, system, 0);
            }
        }
        if (which->kind == CASE_LOAD) {
            result.expectation = which->requirement;
        }
        if (result.expectation != RESULT_OF_REST && design->expectations[result.expectation].kind != EXPECT_SURVIVE) {
            result.part = PART_WHOLE;
        }
        if (result.verdict != VERDICT_HOLDS) {
            result.reason = in_case(design, which, run, why.text);
        }
        text_add_bytes(out, (const char *)&result, sizeof result);
    }
}

uint64_t case_results_run(const struct scenario *design, const struct scenario_case *which, uint64_t seed,
                          struct text *out) {
    struct scenario *scenario = cases_derive(design, which, seed, NULL);
    assert(scenario != NULL);     /* the reader has checked the requirements */
    scenario->is_changed = false; /* every expectation is a goal */
    struct run_report *report = memory_new(1, sizeof *report);
    const struct run_options options = {.keep = KEEP_ONLY_METRICS,
                                        .checks = CHECKS_DEFER_SOMETIMES | (which->is_light ? CHECKS_NO_CLAIMS : 0)};
    /* The healthy case is a loss's control run. */
    const struct evaluation_plan plan = {.control = which->kind == CASE_LOSS ? CONTROL_NEVER : CONTROL_IF_AFFORDABLE};
    struct run *run = evaluate(scenario, &options, &plan);
    const bool lacks_cause = which->kind != CASE_LOSS && result_verdict(run->result) == VERDICT_VIOLATED &&
                             result_find(run->result, FINDING_FULL) == NULL;
    run_report_take(run, lacks_cause ? diagnose_limits(run) : NULL, report);
    const uint64_t events = run->events + run->result->further_events;
    case_results_take(design, which, run, report, out);
    run_free(run);
    free(report);
    scenario_free(scenario);
    return events;
}

/* A request of the goal's kind and clients that took this long; UINT32_MAX: there is none, as for a mean. */
static uint32_t find_request(const struct run *run, const struct expectation *goal, double time_s) {
    const struct history *history = load_history(run->load);
    uint32_t kind = OPERATION_COUNT;
    metric_find(metric_name_of(goal->subject).own, &kind);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (it->kind == kind && measures_is_served(run->measures, it) &&
            it->completed - it->invoked == llround(time_s * 1e9) &&
            (goal->scope.places == NULL || goal->scope.places[run->cluster_config.client_regions[it->process]])) {
            return i;
        }
    }
    return UINT32_MAX;
}

/* "if the leader is elected in Oregon, "; "": no election chooses among places. */
static struct phrase leader_words(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    const struct system_config *system = &scenario->systems[scenario->workloads[0].target];
    const node_id leader = cluster_leader(run->cluster, scenario->workloads[0].target);
    if (!seeds_place_leader(scenario) || scenario->fault_count > 0 || leader == NODE_NONE || system->regions == NULL) {
        return (struct phrase){""};
    }
    return phrase_of("if the leader is elected in %s, ",
                     region_place(&scenario->network, system->regions[leader - system->first_node]));
}

void case_results_explain(const struct scenario *design, struct case_result *result) {
    if (result->verdict != VERDICT_VIOLATED || !result->is_latency || scenario_has_programs(design)) {
        return;
    }
    struct scenario_case which;
    if (!cases_find(design, result->case_name, &which)) {
        return;
    }
    struct scenario *scenario = cases_derive(design, &which, result->seed, NULL);
    struct run *run = evaluate(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    const struct run_expectation *judged = run->result->expectations;
    while (judged->expectation != &scenario->expectations[result->own_expectation]) {
        judged++;
    }
    const struct expectation narrow = limit_for_clients(run, judged->expectation, judged->clients), *goal = &narrow;
    result->events = 2 * run->events + run->result->further_events; /* the explanation repeats it */
    const uint32_t request = find_request(run, goal, result->value);
    struct text sum = {0};
    if (request != UINT32_MAX && !run->was_stopped) {
        medians_explain_one(run, request, &sum);
        const struct phrase clause =
            phrase_of("%sthe %s%s is %s", leader_words(run).text, metric_label_words(goal->subject).text,
                      scope_words(scenario, goal).text, sum.bytes);
        result->reason = in_case(design, &which, run, clause.text);
    }
    text_free(&sum);
    run_free(run);
    scenario_free(scenario);
}

struct case_result case_results_at(const char *bytes, size_t index) {
    struct case_result result;
    memcpy(&result, bytes + index * sizeof result, sizeof result);
    return result;
}

bool case_result_is_worse(const struct case_result *one, const struct case_result *other) {
    if (one->verdict != other->verdict) {
        return one->verdict == VERDICT_VIOLATED || other->verdict == VERDICT_HOLDS;
    }
    if (one->strain != other->strain) {
        return one->strain > other->strain;
    }
    const int by_case = strcmp(one->case_name, other->case_name); /* so the order of the results does not matter */
    return by_case != 0 ? by_case < 0 : one->seed < other->seed;
}
