/* The search for designs, against running the candidates without any closed form. With TEST_ALL, every candidate in
 * four regions is run, for ten random sets of goals; otherwise a sample of them, for two. TEST_GOALS picks other sets.
 */
#include "sim/base/extensions.h"
#include "sim/study/choice/search.h"

#include "models/registry.h"
#include "sim/base/draw.h"
#include "sim/base/memory.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/places/places.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SETS = 10, SEARCH_SEED = 2 /* the one after the seed that confirms */ };

static const char regions[] =
    "\"defaults\": \"textbook\", \"duration\": \"16s\", \"network\": {\"regions\": {\"names\": [\"a\", \"b\", \"c\", "
    "\"d\"], \"round_trip\": ["
    "[\"1ms\", \"78ms\", \"150ms\", \"24ms\"], [\"80ms\", \"1ms\", \"210ms\", \"95ms\"],"
    "[\"150ms\", \"210ms\", \"2ms\", \"120ms\"], [\"24ms\", \"95ms\", \"120ms\", \"1ms\"]]}},"
    "\"workload\": {\"kind\": \"kv\", \"clients\": {\"a\": 4, \"b\": 3, \"c\": 2}, \"arrivals\": {\"poisson\": "
    "\"60/s\"},"
    "\"mix\": {\"read\": 0.7, \"write\": 0.3}, \"keys\": {\"uniform\": {\"count\": 30}}},"
    "\"faults\": [{\"at\": \"8s\", \"for\": \"5s\", \"partition\": \"c\"}]";

struct goals {
    struct text text;
    uint32_t first, count; /* among the goals of all sets */
    sim_time failover;
};

struct measured {
    uint64_t missed; /* a bit for each goal of all sets */
    struct score score;
};

static struct search_problem *open_in(const char *world, const char *goals, sim_time failover) {
    static struct model_list models;
    struct search_problem *problem = memory_new(1, sizeof *problem);
    struct text error = {0};
    models = (struct model_list){model_registry, model_registry_count};
    problem->path = "goals.json";
    problem->text = memory_format("{%s, \"expect\": [%s]}", world, goals);
    problem->reading.models = &models;
    problem->failover = failover;
    ck_assert_msg(search_problem_open(problem, &error), "%s", error.bytes);
    return problem;
}

static struct search_problem *open_problem(const char *goals, sim_time failover) {
    return open_in(regions, goals, failover);
}

static void close_problem(struct search_problem *problem) {
    free((char *)(uintptr_t)problem->text); // NOLINT(performance-no-int-to-ptr)
    search_problem_close(problem);
    free(problem);
}

static struct goals draw_goals(uint64_t number) {
    static const char *const figures[] = {"p50", "p90", "p99", "mean"};
    static const char *const others[] = {
        "{\"check\": \"linearizable\"}", "{\"check\": \"linearizable\"}", "{\"check\": \"no-lost-writes\"}",
        "{\"metric\": \"read.stale.share\", \"window\": \"normal\", \"at_most\": 0.01}"};
    struct draw draw = draw_at(1, number);
    struct goals goals = {.count = 3, .failover = draw_below(&draw, 4) > 0 ? 5 * SIM_SECOND : 0};
    text_add(&goals.text, "%s", others[draw_below(&draw, 4)]);
    for (int i = 0; i < 2; i++) {
        const char *figure = figures[draw_below(&draw, 4)];
        text_add(&goals.text, ", {\"metric\": \"%s.latency.%s\", \"window\": \"normal\", \"at_most\": \"%dms\"}",
                 i == 0 ? "read" : "write", figure, (int)draw_between(&draw, 20, 260));
    }
    if (draw_below(&draw, 3) == 0) {
        text_add(&goals.text, ", {\"metric\": \"%s.availability\", \"at_least\": 0.99}",
                 draw_below(&draw, 2) == 0 ? "read" : "write");
        goals.count++;
    }
    return goals;
}

static struct measured measure(const struct search_problem *all, const struct candidate *candidate) {
    static const double weights[] = {4.0 / 9, 3.0 / 9, 2.0 / 9};
    struct scenario *scenario = candidate_scenario(all, candidate, NULL);
    struct measured measured = {.score = {.nodes = scenario->node_count, .served = 1}};
    struct run_report report;
    scenario->seed = SEARCH_SEED;
    struct run *run = evaluate(scenario, &(struct run_options){0}, &(struct evaluation_plan){.setting = &all->setting});
    run_report_take(run, NULL, &report);
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct expectation *goal = run->result->expectations[i].expectation;
        const bool is_luck = goal->kind == EXPECT_CHECK && !claimed_holds(scenario, goal->subject);
        measured.missed |= (uint64_t)(run->result->expectations[i].verdict != VERDICT_HOLDS || is_luck) << i;
    }
    const struct period_cells *normal = &report.cells.periods[NORMAL_PERIOD];
    for (uint32_t region = 0; region < 3; region++) {
        for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
            const double median_s = normal->cells[region][access].median_s,
                         least_s = bounds_time(all, candidate, region, access);
            if (!(median_s > least_s - 1e-8)) {
                ck_abort_msg("region %u, access %d: %g s is below the bound %g s: %s", region, access, median_s,
                             least_s, candidate->variant->name.text);
            }
            measured.score.time_s[access] += weights[region] * median_s;
        }
    }
    measured.score.stale = score_stale(candidate->variant, (double)normal->stale.stale / (double)normal->stale.reads);
    run_free(run);
    scenario_free(scenario);
    return measured;
}

static bool beats(const struct score *a, const struct score *b) {
    const double ours[] = {a->time_s[0], a->time_s[1], a->stale, a->nodes, b->served};
    const double theirs[] = {b->time_s[0], b->time_s[1], b->stale, b->nodes, a->served};
    bool is_better = false, is_worse = false;
    for (int i = 0; i < 5; i++) {
        is_better = is_better || ours[i] < 0.95 * theirs[i];
        is_worse = is_worse || ours[i] > theirs[i] * (1 + 1e-9);
    }
    return is_better && !is_worse;
}

static bool was_overlooked(const struct search_outcome *outcome, const struct score *score) {
    bool was = !outcome->is_met;
    for (uint32_t i = 0; i < outcome->choice->row_count; i++) {
        was = was || beats(score, &outcome->scores[i]);
    }
    return was;
}

/* The cuts are run only for a candidate that would refute the search if it served everybody in them. */
static bool refutes(const struct search_problem *problem, const struct candidate *candidate, struct score score,
                    const struct search_outcome *outcome) {
    struct trial_result result = {.score = score};
    struct run_figures figures;
    if (!was_overlooked(outcome, &score)) {
        return false;
    }
    trial_cuts(problem, candidate, SEARCH_SEED, &result);
    if (result.miss > 0 || !was_overlooked(outcome, &result.score)) {
        return false;
    }
    trial_again(problem, candidate, 1, &result, &figures);
    trial_cuts(problem, candidate, 1, &result);
    return result.miss == 0;
}

static uint32_t count_refutations(const struct goals *goals, const struct measured *measured, uint32_t stride) {
    struct search_problem *problem = open_problem(goals->text.bytes, goals->failover);
    struct design_search *search = design_search_new(problem, 1, 1);
    design_search_complete(search);
    const struct search_outcome outcome = design_search_outcome(search);
    uint32_t meeting = 0, refuting = 0;
    for (uint32_t i = 0; i < problem->candidate_count; i += stride) {
        const struct candidate *candidate = &problem->candidates[i];
        if ((measured[i].missed >> goals->first & ((1U << goals->count) - 1)) != 0) {
            continue;
        }
        meeting++;
        if (refutes(problem, candidate, measured[i].score, &outcome)) {
            printf("# overlooked: %s, %s\n", candidate->variant->name.text, candidate_places(problem, candidate).text);
            refuting++;
        }
    }
    printf("# %s: %u meet these; the search tries %u, and finds %u\n", goals->text.bytes, meeting,
           design_search_counts(search).tried, outcome.is_met ? outcome.choice->row_count : 0);
    fflush(stdout);
    choice_free(outcome.choice);
    design_search_free(search);
    close_problem(problem);
    return refuting;
}

START_TEST(no_candidate_refutes_the_search) {
    const bool is_all = getenv("TEST_ALL") != NULL;
    const char *other = getenv("TEST_GOALS");
    const uint32_t sets = is_all ? SETS : 2, stride = is_all ? 1 : 37;
    struct goals goals[SETS];
    struct text every = {0};
    for (uint32_t i = 0; i < sets; i++) {
        goals[i] = draw_goals(i + (other != NULL ? strtoull(other, NULL, 10) : 0));
        goals[i].first = i > 0 ? goals[i - 1].first + goals[i - 1].count : 0;
        text_add(&every, "%s%s", i > 0 ? ", " : "", goals[i].text.bytes);
    }
    struct search_problem *all = open_problem(every.bytes, 0);
    struct measured *measured = memory_new(all->candidate_count, sizeof *measured);
    /* With a leader, 3 and 5 nodes have 4 * C(5, 2) and 4 * C(7, 4) placements; without, C(6, 3) and C(8, 5). */
    ck_assert_uint_eq(all->candidate_count, 40 * (7 + 9 + 7) + 140 * (7 + 12 + 7) + 20 * (1 + 11) + 56 * (1 + 29));
    for (uint32_t i = 0; i < all->candidate_count; i += stride) {
        measured[i] = measure(all, &all->candidates[i]);
    }
    uint32_t refuting = 0;
    for (uint32_t i = 0; i < sets; i++) {
        refuting += count_refutations(&goals[i], measured, stride);
        text_free(&goals[i].text);
    }
    free(measured);
    text_free(&every);
    close_problem(all);
    ck_assert_uint_eq(refuting, 0);
}
END_TEST

/* ---- Cloud regions ---- */

/* Clients in the first `homes` of `count` random regions of AWS; with `is_open`, nodes may be in any of its regions. */
static struct search_problem *open_cloud(uint64_t number, uint32_t count, uint32_t homes, bool is_open) {
    struct draw draw = draw_at(2, number);
    struct text names = {0}, clients = {0}, world = {0};
    for (uint32_t found = 0; found < count;) {
        const struct place *place = &places[draw_below(&draw, place_count)];
        if (place->cloud == CLOUD_AWS && (found == 0 || strstr(names.bytes, place->name) == NULL)) {
            text_add(&names, "%s\"%s\"", found > 0 ? ", " : "", place->name);
            if (found++ < homes) {
                text_add(&clients, "%s\"%s\": %d", found > 1 ? ", " : "", place->name, (int)draw_between(&draw, 1, 6));
            }
        }
    }
    text_add(&world,
             "\"defaults\": \"textbook\", \"duration\": \"12s\", \"network\": {\"regions\": {%s\"names\": [%s]}}, "
             "\"workload\": {\"kind\": \"kv\", "
             "\"clients\": {%s}, \"arrivals\": {\"poisson\": \"60/s\"}, \"mix\": {\"read\": 0.7, \"write\": 0.3}}",
             is_open ? "\"cloud\": \"aws\", " : "", names.bytes, clients.bytes);
    struct search_problem *problem = open_in(world.bytes, "{\"check\": \"linearizable\"}", 5 * SIM_SECOND);
    text_free(&names);
    text_free(&clients);
    text_free(&world);
    return problem;
}

/* INFINITY: it cannot meet the goals. */
static double closed_time(const struct search_problem *problem, const struct candidate *candidate) {
    const struct closed_forms forms = bounds_of(problem, candidate);
    const bool may_meet = candidate->variant->keeps_demands && bounds_allow_failover(problem, candidate);
    return may_meet ? score_time(&forms.score, 0.7) : (double)INFINITY;
}

/* Its mean time as a share of the winner's, if it meets the goals and the failover; otherwise at least 1. */
static double time_beside(const struct search_problem *problem, const struct candidate *candidate, double winner_s) {
    struct trial_result result = {0};
    trial_goals(problem, candidate, SEARCH_SEED, &result);
    const double share = score_time(&result.score, 0.7) / winner_s;
    if (share < 1 && result.miss == 0 && candidate->variant->keeps_demands) {
        trial_cuts(problem, candidate, SEARCH_SEED, &result);
    }
    return result.miss == 0 && candidate->variant->keeps_demands ? share : 1;
}

START_TEST(in_seven_regions_no_good_or_random_candidate_beats_the_winner_by_8_percent) {
    const bool is_all = getenv("TEST_ALL") != NULL;
    for (uint32_t set = 0; set < (is_all ? 5 : 1); set++) {
        struct search_problem *problem = open_cloud(set, 7, 3 + set % 3, false);
        struct design_search *search = design_search_new(problem, 1, 1);
        design_search_complete(search);
        const struct search_outcome outcome = design_search_outcome(search);
        ck_assert(outcome.is_met);
        const double winner_s = score_time(&outcome.scores[0], 0.7);
        double *times = memory_new(problem->candidate_count, sizeof *times), least = 1;
        for (uint32_t i = 0; i < problem->candidate_count; i++) {
            times[i] = closed_time(problem, &problem->candidates[i]);
        }
        struct draw draw = draw_at(3, set);
        for (uint32_t round = 0; round < (is_all ? 200 : 5); round++) {
            uint32_t best = 0;
            for (uint32_t i = 0; i < problem->candidate_count; i++) {
                best = times[i] < times[best] ? i : best;
            }
            times[best] = INFINITY;
            least = fmin(least, time_beside(problem, &problem->candidates[best], winner_s));
            least = fmin(least, time_beside(problem, &problem->candidates[draw_below(&draw, problem->candidate_count)],
                                            winner_s));
        }
        printf("# the winner takes %.1f ms, and the fastest other %.1f%% of that\n", winner_s * 1e3, least * 100);
        ck_assert_double_lt(1 / least, 1.08);
        free(times);
        choice_free(outcome.choice);
        design_search_free(search);
        close_problem(problem);
    }
}
END_TEST

static double least_of_all(const struct search_problem *problem, struct candidate candidate, uint32_t node,
                           uint32_t first) {
    double least = node == candidate.variant->nodes ? closed_time(problem, &candidate) : (double)INFINITY;
    for (uint32_t host = first;
         node < candidate.variant->nodes && node < CANDIDATE_MOST_NODES && host < problem->hosts.count; host++) {
        candidate.regions[node] = problem->hosts.items[host];
        least = fmin(least,
                     least_of_all(problem, candidate, node + 1, node == 0 && candidate.variant->has_leader ? 0 : host));
    }
    return least;
}

/* Five nodes have millions of placements, so they are listed only with TEST_ALL, and for only one way to read at a
 * leader. */
START_TEST(in_a_whole_cloud_the_candidates_include_the_best_placement) {
    const bool is_all = getenv("TEST_ALL") != NULL;
    struct search_problem *problem = open_cloud(7, 5, 5, true);
    uint32_t compared = 0;
    ck_assert_uint_eq(problem->hosts.count, 34);
    for (const struct variant *it = problem->variants; it < problem->variants + problem->variant_count; it++) {
        double found = INFINITY;
        for (uint32_t i = 0; i < problem->candidate_count; i++) {
            found = problem->candidates[i].variant == it ? fmin(found, closed_time(problem, &problem->candidates[i]))
                                                         : found;
        }
        const bool is_typical = !it->has_leader || strcmp(it->name.text, "Raft, reads by lease") == 0;
        if (it->keeps_demands && (it->nodes == 3 || (is_all && is_typical))) {
            const double least = least_of_all(problem, (struct candidate){.variant = it}, 0, 0);
            ck_assert_msg(found <= (it->nodes == 3 ? 1.01 : 1.05) * least, "%s, %u nodes: %g s, but %g s is possible",
                          it->name.text, it->nodes, found, least);
            compared += !isinf(least);
        }
    }
    ck_assert_uint_ge(compared, 8);
    close_problem(problem);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("search for designs");
    TCase *cases = tcase_create("search");
    if (has_extensions) { /* the core has fewer candidates */
        tcase_add_test(cases, no_candidate_refutes_the_search);
    }
    suite_add_tcase(suite, cases);
    cases = tcase_create("clouds");
    tcase_add_test(cases, in_seven_regions_no_good_or_random_candidate_beats_the_winner_by_8_percent);
    suite_add_tcase(suite, cases);
    cases = tcase_create("placements");
    tcase_add_test(cases, in_a_whole_cloud_the_candidates_include_the_best_placement);
    suite_add_tcase(suite, cases);
    return suite;
}

#include "tests/support/check_main.h"
