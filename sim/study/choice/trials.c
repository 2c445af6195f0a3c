#include "sim/study/choice/trials.h"

#include "sim/analysis/service/unserved.h"
#include "sim/judge/vacuous.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/measure/time/interval.h"
#include "sim/report/reasons.h"
#include "sim/scenario/places/regions.h"
#include "sim/study/cases/case_results.h"
#include "sim/study/choice/home_candidates.h"
#include "sim/study/choice/placements.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SHORTEST_OUTAGE SIM_SECOND /* a shorter one may be a failover */

static void add_miss(struct trial_result *result, double miss, struct phrase failure) {
    if (result->miss == 0 && miss > 0) {
        result->failure = failure;
    }
    result->miss += miss;
}

/* Whether a latency goal covers a time in the second half of this fault, in which all its requests fail or wait. */
static bool hides_outage(const struct run *run, const struct expectation *goal, const struct fault_occurrence *fault) {
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, goal, &own, &interval);
    const struct metric_sibling metric = metric_with_quantity(goal->subject, "availability"),
                                silence = metric_with_quantity(goal->subject, "outage.longest");
    const sim_time end = fault->end < run->ended ? fault->end : run->ended;
    const double most = 0.75; /* of the time, without a success */
    const sim_time middle = fault->start + (end - fault->start) / 2;
    for (uint32_t i = 0; window != NULL && i < window->count; i++) {
        const struct interval *it = &window->intervals[i];
        const struct interval part = {it->from > middle ? it->from : middle, it->until < end ? it->until : end};
        const struct window own_part = {"own", &part, 1};
        double served, silent_s;
        if (part.until < part.from + SHORTEST_OUTAGE) {
            continue;
        }
        if ((measures_value(run->measures, metric.name, &own_part, &served) && served < 1 - PACELC_AVAILABLE_AT) ||
            (measures_value(run->measures, silence.name, &own_part, &silent_s) &&
             silent_s > most * (double)(part.until - part.from) / 1e9)) {
            return true;
        }
    }
    return false;
}

/* A bit for each of the first 64 faults during which this goal's requests all fail. */
static uint64_t find_outages(const struct run *run, const struct expectation *goal) {
    uint64_t faults = 0;
    for (uint32_t i = 0; goal_limits_latency(goal) && i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        if (occurrence->fault < 64 && hides_outage(run, goal, occurrence)) {
            faults |= (uint64_t)1 << occurrence->fault;
        }
    }
    return faults;
}

/* A latency has no value if the failures of an outage reach it. That is the nearest miss. */
static double miss_of(const struct run *run) {
    const double least = 1e-6;
    double miss = 0;
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        const bool lacks_value = judged->verdict == VERDICT_VIOLATED && !judged->has_value; /* too many requests fail */
        if ((judged->verdict == VERDICT_INCONCLUSIVE || lacks_value) && find_outages(run, judged->expectation) != 0) {
            miss += least;
        } else if (judged->verdict != VERDICT_HOLDS) {
            miss += judged->has_value ? goal_miss(judged->expectation, judged->value) : 1;
        }
    }
    return miss > 0 ? miss : 1;
}

/* The same for all reads, or all writes, whatever the goals are. */
static uint64_t find_any_outages(const struct run *run) {
    const struct expectation reads = {.kind = EXPECT_METRIC, .subject = "read.latency.max", .has_high = true},
                             writes = {.kind = EXPECT_METRIC, .subject = "write.latency.max", .has_high = true};
    return find_outages(run, &reads) | find_outages(run, &writes);
}

static uint64_t find_survived(const struct search_problem *problem, const struct candidate *candidate) {
    struct scenario *scenario = candidate_scenario(problem, candidate, NULL);
    assert(scenario != NULL); /* its variant is valid */
    struct run *run = evaluate(scenario, &(struct run_options){.checks = CHECKS_DEFER_SOMETIMES}, &evaluation_of_rows);
    uint64_t outages = find_any_outages(run);
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        outages |= find_outages(run, &scenario->expectations[i]);
    }
    run_free(run);
    scenario_free(scenario);
    return ~outages;
}

uint64_t trial_survivable_faults(const struct search_problem *problem) {
    const struct scenario *sample = problem->sample;
    const struct variant *hardiest = NULL;
    for (const struct variant *it = problem->variants; it < problem->variants + problem->variant_count; it++) {
        const bool needs_one = !it->has_leader && it->quorums[ACCESS_READ] == 1 && it->quorums[ACCESS_WRITE] == 1;
        hardiest = hardiest == NULL && it->is_valid && needs_one ? it : hardiest;
    }
    if (sample->fault_count == 0 || hardiest == NULL) {
        return 0;
    }
    struct candidate candidate = placements_spread(problem, hardiest);
    uint64_t survived = find_survived(problem, &candidate);
    for (uint32_t host = 0; host < problem->hosts.count && survived != UINT64_MAX; host++) {
        memset(candidate.regions, problem->hosts.items[host], sizeof candidate.regions);
        survived |= find_survived(problem, &candidate);
    }
    return survived;
}

/* A goal that is not violated only because the design is down while another is not; NULL: there is none. */
static const struct expectation *find_hollow_goal(const struct search_problem *problem, const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        if (judged->verdict != VERDICT_VIOLATED &&
            (find_outages(run, judged->expectation) & problem->survivable_faults) != 0) {
            return judged->expectation;
        }
    }
    return NULL;
}

/* A goal of availability pools the regions, so the others can hide one that is not served. Returns a bit for each such
 * goal, and says why the first is missed. */
static uint64_t find_unserved_goals(const struct search_problem *problem, const struct run *run, struct phrase *why) {
    uint64_t goals = 0;
    for (uint32_t i = 0; i < run->result->expectation_count && i < 64; i++) {
        const struct expectation *goal = run->result->expectations[i].expectation;
        if (goal->kind != EXPECT_METRIC || !goal->has_low ||
            metric_name_of(goal->subject).last != METRIC_AVAILABILITY || metric_has_owner(goal->subject) ||
            !run->result->expectations[i].has_value || !expectation_allows(goal, run->result->expectations[i].value)) {
            continue;
        }
        for (uint32_t column = 0; column < problem->setting.region_count; column++) {
            const double served = unserved_measure_uptime(run, goal, column);
            if (served < goal->low && goals == 0) {
                *why = phrase_of("%s is only %s in %s, which is not served during a fault", goal->subject,
                                 phrase_share(served).text, problem->setting.regions[column].place.text);
            }
            goals |= (uint64_t)(served < goal->low) << i;
        }
    }
    return goals;
}

/* The home in which most requests fail although no fault is active, if over 5% do; NULL: there is none.
 * A design may then be fast only because its slow requests time out. */
static const char *find_failing_home(const struct search_problem *problem, const struct run_cells *cells) {
    const struct failure_shares *failures = &cells->without_faults;
    const double most = 0.05;
    return failures->worst_share > most ? problem->setting.regions[failures->worst_region].place.text : NULL;
}

enum trial_kind {
    TRIAL_PLAIN,
    TRIAL_CUT, /* of a design whose goals have been tried */
    TRIAL_SCORED /* it sets the score's outage */,
    TRIAL_SHOWN /* it also fills the table */
};

static struct run *execute(const struct search_problem *problem, const struct scenario *scenario, enum trial_kind kind,
                           struct run_report *report) {
    const struct evaluation_plan plan = {.setting = &problem->setting,
                                         .control = kind == TRIAL_CUT ? CONTROL_NEVER : CONTROL_IF_AFFORDABLE,
                                         .measures_periods = kind == TRIAL_SHOWN};
    struct run *run = evaluate(scenario, &(struct run_options){.checks = CHECKS_DEFER_SOMETIMES}, &plan);
    run_report_take(run, NULL, report);
    return run;
}

/* Frees the scenario, and returns how far the run misses its expectations. */
static double run_once(const struct search_problem *problem, struct scenario *scenario, uint64_t seed,
                       enum trial_kind kind, struct trial_result *result, struct run_figures *figures) {
    assert(scenario != NULL); /* its variant is valid, and a placement cannot change that */
    scenario->seed = seed;
    const bool with_label = kind == TRIAL_SHOWN;
    struct run *run = execute(problem, scenario, kind, &figures->report);
    const struct expectation *hollow = find_hollow_goal(problem, run);
    const bool has_no_goals = scenario->expectation_count == 0 && result_missing_evidence(run->result) != NULL;
    const bool misses_nothing = result_verdict(run->result) == VERDICT_HOLDS || has_no_goals;
    double miss = (misses_nothing ? 0 : miss_of(run)) + (hollow != NULL);
    for (uint32_t i = 0; i < run->result->expectation_count && i < 64 &&
                         run->result->expectation_count == problem->sample->expectation_count;
         i++) {
        result->missed_goals |= (uint64_t)(run->result->expectations[i].verdict != VERDICT_HOLDS) << i;
    }
    run_figures_measure(run, with_label, figures);
    if (figures->failure.text[0] == '\0' && run_report_first_failure(&figures->report) != NULL) {
        figures->failure = finding_words(run_report_first_failure(&figures->report));
    }
    if (hollow != NULL && result_verdict(run->result) == VERDICT_HOLDS) {
        figures->failure = phrase_of("%s holds only because all its requests fail during a fault", hollow->subject);
    }
    if (kind != TRIAL_CUT && scenario->goals_from == NULL) { /* the goals do not cover a cut that the search adds */
        struct phrase why = {""};
        const uint64_t unserved = find_unserved_goals(problem, run, &why);
        result->missed_goals |= unserved;
        if (unserved != 0 && result_verdict(run->result) != VERDICT_VIOLATED) {
            figures->failure = why;
        }
        miss += unserved != 0;
    }
    const bool is_scored = kind == TRIAL_SCORED || kind == TRIAL_SHOWN;
    const char *failing = is_scored ? find_failing_home(problem, &figures->report.cells) : NULL;
    if (failing != NULL && miss == 0 && goals_limit_latency(scenario)) {
        figures->failure = phrase_of("requests from %s fail without a fault, and a latency leaves them out", failing);
        miss = 1;
    }
    if (with_label && result_verdict(run->result) == VERDICT_HOLDS && figures->failure.text[0] != '\0') {
        findings_add(&figures->report.findings,
                     &(struct run_finding){.fact.kind = FINDING_VIOLATED, .subject = figures->failure});
    }
    if (failing != NULL || (is_scored && (find_any_outages(run) & problem->survivable_faults) != 0)) {
        result->score.has_outage = true;
    }
    result->runs++;
    result->events += run->events;
    run_free(run);
    scenario_free(scenario);
    return miss;
}

/* The column of a home's requests for its own keys, or for those of other homes. */
static uint32_t column_of(const struct search_problem *problem, uint32_t home, bool is_foreign) {
    const uint32_t own = choice_region_index(&problem->setting, problem->sample, problem->homes.items[home]);
    return is_foreign ? choice_foreign_column(&problem->setting, own) : own;
}

static struct run *run_first_of(const struct search_problem *problem, bool has_leader, uint64_t seed,
                                struct scenario **scenario) {
    const struct candidate *candidate = problem->candidates;
    while (candidate + 1 < problem->candidates + problem->candidate_count &&
           (candidate->variant->has_leader != has_leader ||
            (!has_leader && candidate->variant->quorums[ACCESS_WRITE] > 1))) {
        candidate++;
    }
    const struct candidate spread = placements_spread(problem, candidate->variant);
    *scenario = candidate_scenario(problem, &spread, NULL);
    (*scenario)->seed = seed;
    return evaluate(*scenario, &(struct run_options){.checks = CHECKS_DEFER_SOMETIMES}, &evaluation_of_rows);
}

/* Why a goal is inconclusive, and what would help. */
static struct phrase explain_inconclusive(const struct run *run, const struct run_expectation *judged) {
    const char *name = judged->expectation->window;
    const struct window *window = name != NULL ? measures_find_window(run->measures, name) : NULL;
    if (name == NULL || (window != NULL && window->count > 0)) {
        return phrase_of("%s; expected a goal that the workload puts to the test", reason_words(&judged->reason).text);
    }
    if (text_has_word("partition healing", name) && !run_has_partition(run)) {
        return phrase_of("its window is \"%s\", but the scenario has no partition; expected one in \"faults\"", name);
    }
    return phrase_of("its window \"%s\" is empty; expected a window that covers a part of the run", name);
}

enum trial_evidence trial_find_evidence(const struct search_problem *problem, uint64_t seed, struct text *error) {
    struct scenario *scenarios[2];
    struct run *runs[2];
    runs[0] = run_first_of(problem, true, seed, &scenarios[0]);
    runs[1] = run_first_of(problem, false, seed, &scenarios[1]);
    const size_t before = error->length;
    const bool has_load = vacuous_has_measured_load(runs[0]) || vacuous_has_measured_load(runs[1]);
    if (!has_load) {
        text_add(error, "%s: %s\n", problem->path, missing_load_advice);
    }
    for (uint32_t i = 0; has_load && i < runs[0]->result->expectation_count && i < runs[1]->result->expectation_count;
         i++) {
        const struct run_expectation *judged = &runs[0]->result->expectations[i];
        if (!judged->has_value && judged->verdict == VERDICT_INCONCLUSIVE &&
            runs[1]->result->expectations[i].verdict == VERDICT_INCONCLUSIVE) {
            text_add(error, "%s:%u:%u: expect.%u: \"%s\" cannot be judged, so no design can meet it: %s\n",
                     problem->path, judged->expectation->line, judged->expectation->column, i,
                     judged->expectation->subject, explain_inconclusive(runs[0], judged).text);
        }
    }
    for (size_t i = 0; i < 2; i++) {
        run_free(runs[i]);
        scenario_free(scenarios[i]);
    }
    if (!has_load) {
        return TRIAL_LACKS_LOAD;
    }
    return error->length == before ? TRIAL_HAS_EVIDENCE : TRIAL_LACKS_GOAL;
}

void trial_goals(const struct search_problem *problem, const struct candidate *candidate, uint64_t seed,
                 struct trial_result *result) {
    struct run_figures figures;
    const double miss =
        run_once(problem, candidate_scenario(problem, candidate, NULL), seed, TRIAL_SCORED, result, &figures);
    const struct period_cells *normal = &figures.report.cells.periods[NORMAL_PERIOD];
    add_miss(result, miss, figures.failure);
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        double times[SEARCH_MOST_HOMES] = {0};
        for (uint32_t home = 0; home < problem->homes.count; home++) {
            const struct cell *there = &normal->cells[column_of(problem, home, false)][access];
            const struct cell *foreign = &normal->cells[column_of(problem, home, true)][access];
            if (candidate->variant->homes_survive != FAILURE_USUAL) { /* a median would hide the foreign keys */
                times[home] = home_mean_time(problem, candidate->variant, home, access, there->served_mean_s,
                                             foreign->served_mean_s);
            } else if (problem->shares[access][home] > 0) { /* a region with few requests may have no sample */
                times[home] =
                    !isfinite(there->median_s) ? bounds_time(problem, candidate, home, access) : there->median_s;
            }
        }
        result->score.time_s[access] = score_weigh(problem, access, times);
    }
    result->score.stale = score_stale(candidate->variant, cells_stale_share(normal->stale));
    result->score.nodes = candidate_count_machines(candidate);
}

static void take_case_result(const struct case_result *it, struct trial_result *result) {
    if (it->part == PART_RTO && it->verdict == VERDICT_HOLDS) {
        result->failover_s = fmax(result->failover_s, it->value);
    }
    if (it->verdict != VERDICT_HOLDS) {
        add_miss(result, it->strain > 1 ? 1 - 1 / it->strain : 1, it->reason);
    }
}

void trial_cases(const struct search_problem *problem, const struct candidate *candidate, uint64_t seed,
                 struct trial_result *result) {
    if (!problem->has_cases || result->miss > 0) {
        return;
    }
    struct scenario *design = candidate_required(problem, candidate);
    uint32_t count;
    struct scenario_case *cases = cases_list(design, &count);
    for (uint32_t i = 1; i < count && result->miss == 0; i++) {
        struct text results = {0};
        result->events += case_results_run(design, &cases[i], seed, &results);
        result->runs++;
        for (size_t k = 0; k < results.length / sizeof(struct case_result); k++) {
            const struct case_result it = case_results_at(results.bytes, k);
            take_case_result(&it, result);
        }
        text_free(&results);
    }
    result->cut_seeds += problem->survives_loss;
    free(cases);
    scenario_free(design);
}

/* How long these clients wait for the failover; INFINITY: their requests still fail after it. */
static double failover_of(const struct search_problem *problem, const struct cell *cell) {
    const bool fails = cell->settled_failed > (1 - problem->sample->pacelc_available) * cell->settled_asked;
    const bool has_ended = !cell->is_cut_off && !cell->stop.is_open;
    return fails || !has_ended ? (double)INFINITY : cell->stop.length_s;
}

/* Returns the share of all requests that were served after the failover. */
static double judge_cut(const struct search_problem *problem, const struct candidate *candidate,
                        const struct period_cells *during, uint32_t cut, struct trial_result *result) {
    const double limit_s = (double)problem->failover / 1e9;
    const char *place = region_place(&problem->sample->network, cut);
    double served = 0, pause_s = 0;
    for (uint32_t home = 0; home < problem->homes.count; home++) {
        const uint32_t region = problem->homes.items[home];
        for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
            if (problem->shares[access][home] <= 0) {
                continue;
            }
            const uint32_t own = column_of(problem, home, false), foreign = column_of(problem, home, true);
            const struct cell there = cells_sum(during, 1u << own | 1u << foreign, (int)access);
            const double share = there.settled_asked > 0 ? 1 - there.settled_failed / there.settled_asked
                                                         : bounds_can_serve(problem, candidate, cut, region, access);
            served += problem->shares[access][home] * share;
            if (!search_is_within(problem, region, cut)) {
                pause_s = fmax(pause_s, failover_of(problem, &during->cells[own][access]));
                pause_s = fmax(pause_s, failover_of(problem, &during->cells[foreign][access]));
            }
        }
    }
    if (problem->survives_loss) {
        return served;
    }
    result->failover_s = fmax(result->failover_s, pause_s);
    if (limit_s > 0 && isinf(pause_s)) {
        add_miss(result, 1, phrase_of("while %s is cut off, the others are not served", place));
    } else if (limit_s > 0 && pause_s > limit_s) {
        add_miss(result, 1 - limit_s / pause_s,
                 phrase_of("when %s is cut off, the others wait %s", place, phrase_seconds(pause_s).text));
    }
    return served;
}

void trial_cuts(const struct search_problem *problem, const struct candidate *candidate, uint64_t seed,
                struct trial_result *result) {
    struct scenario *design = candidate_scenario(problem, candidate, NULL);
    struct region_set cuts = {0};
    for (uint32_t node = 0; node < candidate->variant->nodes; node++) { /* the leader's is the likeliest to fail */
        region_set_add(&cuts, search_unit_of(problem, candidate->regions[node]));
    }
    for (uint32_t i = 0; i < problem->cuts.count; i++) {
        region_set_add(&cuts, problem->cuts.items[i]);
    }
    double served = 0;
    for (uint32_t i = 0; i < cuts.count && result->miss == 0; i++) {
        const uint32_t cut = cuts.items[i];
        const bool has_clients = region_set_find(&problem->cuts, cut) < problem->cuts.count;
        const bool may_be_denied = has_clients && problem->sample->denied.count > 0;
        if (candidate_nodes_in(problem, candidate, cut) == 0 && !may_be_denied) { /* only its own clients notice */
            served += has_clients ? 1 - search_region_share(problem, cut) : 0;
            result->most_lost = fmax(result->most_lost, search_region_share(problem, cut));
        } else if (has_clients || (problem->failover > 0 && !problem->survives_loss)) {
            struct run_figures figures;
            const double miss =
                run_once(problem, candidate_cut(problem, design, cut), seed, TRIAL_CUT, result, &figures);
            add_miss(result, miss,
                     phrase_of("%s, while %s is cut off", figures.failure.text,
                               region_place(&problem->sample->network, cut)));
            const double share = judge_cut(problem, candidate, &figures.report.cells.periods[1], cut, result);
            served += has_clients ? share : 0;
            result->most_lost = fmax(result->most_lost, 1 - share);
        }
    }
    result->cut_seeds += !problem->survives_loss;
    result->score.served = result->miss == 0 ? served / problem->cuts.count : 0;
    scenario_free(design);
}

struct scenario *trial_shown_scenario(const struct search_problem *problem, const struct candidate *candidate) {
    struct scenario *design = candidate_scenario(problem, candidate, NULL);
    if (design->fault_count > 0) {
        return design;
    }
    struct scenario *cut = candidate_cut(problem, design, problem->cuts.items[0]);
    assert(cut != NULL); /* a cut cannot make a valid design invalid */
    cut->goals_from = problem->sample;
    scenario_free(design);
    return cut;
}

void trial_again(const struct search_problem *problem, const struct candidate *candidate, uint64_t seed,
                 struct trial_result *result, struct run_figures *shown) {
    double miss = run_once(problem, trial_shown_scenario(problem, candidate), seed, TRIAL_SHOWN, result, shown);
    if (problem->sample->fault_count == 0 && miss == 0) {
        struct run_figures own;
        miss = run_once(problem, candidate_scenario(problem, candidate, NULL), seed, TRIAL_PLAIN, result, &own);
        shown->failure = own.failure;
    }
    add_miss(result, miss, shown->failure);
}
