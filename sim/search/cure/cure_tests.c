/* The tests that a change must pass after it has helped with one seed. */
#include "sim/search/cure/cure_runs.h"

#include "sim/base/memory.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/host/stop.h"
#include "sim/search/cure/aim.h"
#include "sim/search/hunt/hunt.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

enum {
    /* A change that does nothing passes all seeds with a chance of about e to the minus this. */
    TELLING_SEEDS = 6,
    MOST_SEEDS = 100,
    FIRST_SEEDS = 3,
    MOST_AIMS = 16,
    MOST_CRASHED = 7
};

static struct cure_run *new_runs(void) {
    return memory_new(CURE_BATCH, sizeof(struct cure_run));
}

static struct cure_run own_run(const struct cure_search *search, const struct change *change, const char *const *more,
                               uint32_t more_count) {
    return (struct cure_run){
        .change = change, .more = more, .more_count = more_count, .seed = search->goal.scenario->seed};
}

/* Runs the seeds after the scenario's own, from number `first` until before `end`, but at most a batch. */
static uint32_t run_seeds(struct cure_search *search, const struct change *change, uint32_t first, uint32_t end,
                          struct cure_run *runs) {
    const uint32_t count = end - first < CURE_BATCH ? end - first : CURE_BATCH;
    for (uint32_t i = 0; i < count; i++) {
        runs[i] = (struct cure_run){.change = change, .seed = search->goal.scenario->seed + first + i};
    }
    cure_runs_do(search, runs, count);
    return count;
}

static const struct run_finding *find_again(const struct cure_search *search, const struct cure_run *run) {
    return run->result.exists ? judge_find_again(&search->goal, &run->result.report.findings) : NULL;
}

static void keep_usual(struct cure_search *search, const struct cure_run *runs, uint32_t count) {
    for (uint32_t i = 0; i < count && search->usual_count < CURE_LEAST_SEEDS; i++) {
        search->usual[search->usual_count++] = runs[i].result.symptom;
    }
}

/* A guarantee needs no statistics, however rare the violation is. */
bool cure_count_seeds(struct cure_search *search) {
    const bool needs_guarantee = judge_needed_guarantees(&search->goal).text[0] != '\0';
    struct cure_run *runs = new_runs();
    search->seeds = search->failing_seeds = search->first_failing_seeds = search->usual_count = 1;
    search->usual[0] = search->goal.symptom;
    while (search->failing_seeds <= TELLING_SEEDS && search->seeds < (needs_guarantee ? FIRST_SEEDS : MOST_SEEDS)) {
        const uint32_t end = needs_guarantee ? FIRST_SEEDS : search->seeds + TELLING_SEEDS;
        const uint32_t count = run_seeds(search, NULL, search->seeds, end, runs);
        keep_usual(search, runs, count);
        for (uint32_t i = 0; i < count; i++, search->seeds++) {
            const bool fails = find_again(search, &runs[i]) != NULL;
            search->failing_seeds += fails;
            search->first_failing_seeds += fails && search->seeds < FIRST_SEEDS;
        }
    }
    free(runs);
    search->test_seeds = search->seeds > CURE_LEAST_SEEDS ? search->seeds : CURE_LEAST_SEEDS;
    return needs_guarantee || search->failing_seeds > TELLING_SEEDS;
}

static bool has_unseen_warning(const struct findings *seen, const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->fact.level != FINDING_NOTE && findings_find_alike(seen, it) == NULL) {
            return true;
        }
    }
    return false;
}

/* An offer's findings come from many seeds. The scenario's own seed may just have been lucky. */
void cure_pool_unchanged(struct cure_search *search) {
    struct cure_run *runs = new_runs();
    search->unchanged = arena_alloc(&search->arena, sizeof *search->unchanged);
    findings_pool(search->unchanged, &search->goal.report.findings);
    uint32_t done = 1;
    for (uint32_t offer = 0; offer < search->offer_count; offer++) {
        while (done < search->test_seeds && has_unseen_warning(search->unchanged, search->offers[offer]->findings)) {
            const uint32_t count = run_seeds(search, NULL, done, search->test_seeds, runs);
            for (uint32_t i = 0; i < count; i++) {
                findings_pool(search->unchanged, &runs[i].result.report.findings);
            }
            done += count;
        }
    }
    free(runs);
}

/* `when` is the test, as the start of a clause. `may_help`: the run has another seed, so its symptom cannot be compared
 * with the goal's. */
static void judge_again(const struct cure_search *search, struct tried_change *tried, const struct cure_run *run,
                        const char *when, bool may_help) {
    struct judgement judgement = {.effect = CHANGE_FALSE, .reason = phrase_of("the run has no result")};
    if (run->result.exists) {
        judgement = judge_run(&search->goal, &tried->change, &run->result.report, run->result.symptom,
                              run->result.early_faults, false);
    }
    if (judgement.effect == CHANGE_USELESS && may_help &&
        judge_is_harmless(&search->goal, &run->result.report, run->result.early_faults)) {
        judgement.effect = CHANGE_HELPS;
    }
    if (judgement.effect < tried->judgement.effect && tried->judgement.effect > CHANGE_FALSE) {
        tried->judgement.effect = judgement.effect == CHANGE_USELESS ? CHANGE_FALSE : judgement.effect;
        tried->judgement.kind = judgement.kind;
        tried->judgement.reason = phrase_of("%s, %s", when, judgement.reason.text);
    }
}

static void test_margin(struct cure_search *search, struct tried_change *tried, struct cure_run *runs) {
    const struct change *change = &tried->change;
    if (change->half_count == 0) {
        return;
    }
    runs[0] = own_run(search, change, change->halves, change->half_count);
    struct scenario *halved = cure_search_apply(search, change, change->halves, change->half_count);
    if (halved != NULL) {
        tried->has_margin = true;
        cure_runs_do(search, runs, 1);
        judge_again(search, tried, &runs[0], "it has no margin: with the changed duration halved", false);
    }
    scenario_free(halved);
}

/* A longer run can miss a bound on a count, so only the finding itself matters here. */
static void test_later(struct cure_search *search, struct tried_change *tried, struct cure_run *runs) {
    const char *sets[LATER_MOST_SETS];
    const struct scenario *scenario = search->goal.scenario;
    const sim_time odd = 7 * SIM_MILLISECOND; /* so that the faults also meet the timers at another moment */
    const sim_time delay = scenario->duration / 3 / SIM_MILLISECOND * SIM_MILLISECOND + odd;
    runs[0] = own_run(search, &tried->change, sets, aim_later(&search->arena, scenario, delay, sets));
    cure_runs_do(search, runs, runs[0].more_count > 0);
    tried->has_later_fault = runs[0].result.exists;
    if (find_again(search, &runs[0]) != NULL) {
        judge_again(search, tried, &runs[0], "with the faults at a later time", false);
    }
}

/* Returns their number. The faults may name the nodes of any system. */
static uint32_t list_aims(struct cure_search *search, const struct scenario *changed, struct aimed_faults *aims) {
    uint32_t count = 0;
    for (uint32_t system = 0; system < changed->system_count && changed->fault_count > 0; system++) {
        for (uint32_t shift = 0; shift < changed->systems[system].nodes && count < MOST_AIMS; shift++) {
            aims[count] = aim_faults(&search->arena, search->goal.scenario, changed, system, shift);
            bool is_new = aims[count].set != NULL;
            for (uint32_t i = 0; i < count && is_new; i++) {
                is_new = !text_is_same(aims[i].set, aims[count].set);
            }
            count += is_new;
        }
    }
    return count;
}

/* The worst aim counts. A change that lowers the symptom with each still helps. */
static void test_aims(struct cure_search *search, struct tried_change *tried) {
    const struct cure_goal *goal = &search->goal;
    struct scenario *changed = cure_search_apply(search, &tried->change, NULL, 0);
    struct cure_run *runs = memory_new(MOST_AIMS, sizeof *runs);
    struct aimed_faults aims[MOST_AIMS];
    const uint32_t count = list_aims(search, changed, aims);
    const bool cures = tried->judgement.effect == CHANGE_CURES;
    struct phrase worst = {""};
    bool is_lower = true;
    for (uint32_t i = 0; i < count; i++) {
        runs[i] = own_run(search, &tried->change, &aims[i].set, 1);
    }
    cure_runs_do(search, runs, count);
    tried->aims = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct cure_result *result = &runs[i].result;
        const struct run_finding *left =
            result->exists ? judge_aimed_run(goal, &result->report, result->cut_off) : NULL;
        const bool is_less = left != NULL && (left->fact.kind == goal->finding.fact.kind || !cures) &&
                             symptom_is_lower(goal->symptom, result->symptom);
        const double miss = cure_result_miss(goal, result);
        tried->aims += result->exists && (left == NULL || is_less);
        is_lower = is_lower && (left == NULL || is_less);
        if (left != NULL && (worst.text[0] == '\0' || miss > tried->miss)) {
            tried->miss = miss;
            worst = phrase_of("%s: %s", aims[i].words, finding_words(left).text);
        }
    }
    if (!is_lower) {
        tried->judgement = (struct judgement){
            cures ? CHANGE_TRADE : CHANGE_FALSE,
            phrase_of("it only avoids the nodes that the faults hit. If they hit %s", worst.text), FINDING_KINDS};
    } else if (cures && worst.text[0] != '\0') {
        tried->judgement =
            (struct judgement){CHANGE_HELPS, phrase_of("it fails if the faults hit %s", worst.text), FINDING_KINDS};
    }
    free(runs);
    scenario_free(changed);
}

/* A cure that turns out to be a trade is tested to the end. */
static void test_seeds(struct cure_search *search, struct tried_change *tried, struct cure_run *runs) {
    for (uint32_t done = 0; done < search->test_seeds && tried->judgement.effect >= CHANGE_TRADE;) {
        const uint32_t count = run_seeds(search, &tried->change, done, search->test_seeds, runs);
        for (uint32_t i = 0; i < count; i++) {
            judge_again(search, tried, &runs[i], phrase_of("with seed %" PRIu64, runs[i].seed).text,
                        runs[i].result.exists);
            findings_pool(tried->findings, &runs[i].result.report.findings);
        }
        done += count;
    }
}

/* Each seed is compared with the same seed of the unchanged scenario. The sum of the symptoms must be clearly lower,
 * and too many seeds must gain for that to be luck: a sign test, at about 2.5 standard deviations. */
static void test_help(struct cure_search *search, struct tried_change *tried, struct cure_run *runs) {
    int gains = 0, losses = 0;
    double before = 0, after = 0;
    bool is_harmless = true;
    for (uint32_t done = 0; done < CURE_LEAST_SEEDS && is_harmless && (done == 0 || gains > losses);) {
        if (search->usual_count < done + CURE_BATCH && search->usual_count < CURE_LEAST_SEEDS) {
            keep_usual(search, runs, run_seeds(search, NULL, search->usual_count, CURE_LEAST_SEEDS, runs));
        }
        const uint32_t count = run_seeds(search, &tried->change, done, CURE_LEAST_SEEDS, runs);
        for (uint32_t i = 0; i < count; i++, done++) {
            const struct cure_result *result = &runs[i].result;
            const double usual = search->usual[done].amount, amount = result->symptom.amount;
            is_harmless = is_harmless && result->exists &&
                          judge_is_harmless(&search->goal, &result->report, result->early_faults);
            gains += amount < usual && !result->symptom.is_bound;
            losses += amount > usual;
            before += usual;
            after += amount;
            findings_pool(tried->findings, &result->report.findings);
        }
    }
    const bool is_beyond_luck =
        gains > losses && (gains - losses) * (gains - losses) >= TELLING_SEEDS * (gains + losses);
    if (!is_harmless || !is_beyond_luck || after > SYMPTOM_CLEARLY_LESS * before) {
        tried->judgement.effect = CHANGE_FALSE;
        if (!tried->seemed_to_cure || tried->lacks_needed) {
            tried->judgement.reason = phrase_of("other seeds do not confirm it");
        }
    }
}

static void test_by_hunt(struct cure_search *search, struct tried_change *tried, const struct scenario *changed) {
    const struct swarm_options swarm = {.models = changed->origin.models,
                                        .scenario = changed->resolved,
                                        .scenario_path = changed->path,
                                        .varies_own_faults = true};
    const struct hunt_options options = {
        .swarm = &swarm, .given = changed, .seed_first = 1, .seed_last = CURE_HUNTED_RUNS, .jobs = search->jobs};
    struct hunt_result *result = memory_new(1, sizeof *result);
    hunt_run(&options, result);
    tried->hunted_runs = (uint32_t)hunt_clean(result);
    search->runs += CURE_HUNTED_RUNS;
    if (result->finding_count > 0) {
        tried->judgement = (struct judgement){.effect = CHANGE_FALSE,
                                              .reason = phrase_of("a hunt breaks it with seed %" PRIu64 ": %s",
                                                                  result->findings[0].seed,
                                                                  result->findings[0].trial.fingerprint.text)};
    }
    free(result->doubts);
    assertion_tally_free(&result->assertions);
    free(result);
}

void cure_screen_change(struct cure_search *search, struct tried_change *tried) {
    struct tried_change screened = *tried;
    struct cure_run *runs = new_runs();
    const bool helps = tried->judgement.effect == CHANGE_HELPS;
    if (!helps) {
        test_margin(search, &screened, runs);
    }
    if (screened.judgement.effect > CHANGE_HELPS || helps) {
        test_later(search, &screened, runs);
    }
    if (screened.judgement.effect == (helps ? CHANGE_HELPS : CHANGE_CURES)) {
        test_aims(search, &screened);
    }
    screened.is_screened = helps || screened.judgement.effect != CHANGE_HELPS; /* that needs tests of its own */
    if (stop_signal() == 0) {
        *tried = screened;
    }
    free(runs);
}

void cure_test_change(struct cure_search *search, struct tried_change *tried) {
    struct tried_change tested = *tried;
    struct scenario *changed = cure_search_apply(search, &tried->change, NULL, 0);
    struct cure_run *runs = new_runs();
    tested.findings = arena_alloc(&search->arena, sizeof *tested.findings);
    if (tested.judgement.effect == CHANGE_HELPS) {
        test_help(search, &tested, runs);
    } else {
        test_seeds(search, &tested, runs);
    }
    tested.judgement = judge_pool(tested.findings, tested.judgement);
    tested.is_tested = tested.judgement.effect != CHANGE_HELPS || tried->judgement.effect == CHANGE_HELPS;
    tested.is_screened = tested.is_tested;
    if (tested.judgement.effect == CHANGE_CURES && judge_needed_guarantees(&search->goal).text[0] != '\0') {
        test_by_hunt(search, &tested, changed);
    }
    if (stop_signal() == 0) {
        *tried = tested;
    }
    free(runs);
    scenario_free(changed);
}

/* ---- The worst node ---- */

/* The mean latency, s. A failure counts as a long wait, and one after the failover as a much longer one. */
static double measure_harm(const struct cure_goal *goal, const struct period_cells *cells) {
    const double failure_s = 10, lasting_s = 1000;
    double sum_s = 0, asked = 0;
    for (uint32_t i = 0; i < goal->setting.region_count * ACCESS_COUNT; i++) {
        const struct cell *cell = &cells->cells[i / ACCESS_COUNT][i % ACCESS_COUNT];
        sum_s += failure_s * cell->failed + lasting_s * cell->settled_failed;
        sum_s += isnan(cell->served_mean_s) ? 0 : cell->served_mean_s * (cell->asked - cell->failed);
        asked += cell->asked;
    }
    return asked > 0 ? sum_s / asked : 0;
}

/* The leader comes first and wins a tie, because its number differs between seeds. */
struct worst_node cure_find_worst_node(struct cure_search *search, const struct change *change) {
    change = change != NULL && change->ends_stall ? NULL : change; /* these runs have no slow disk */
    struct scenario *changed = cure_search_apply(search, change, NULL, 0);
    const struct system_config *system = node_down_system(changed);
    const uint32_t servers = system->nodes - system->client_nodes,
                   nodes = servers < MOST_CRASHED ? servers : MOST_CRASHED;
    struct cure_run *runs = memory_new(1 + MOST_CRASHED, sizeof *runs);
    struct node_down downs[1 + MOST_CRASHED];
    const char *names[1 + MOST_CRASHED] = {NULL};
    uint32_t count = 0;
    for (uint32_t i = system->model->has_leader ? 0 : 1; i <= nodes; i++) {
        names[count] = i == 0 ? arena_format(&search->arena, "%s/leader", system->name)
                              : arena_format(&search->arena, "%s/%u", system->name, i * servers / nodes);
        downs[count] = node_down_alone(&search->arena, changed, names[count], false);
        if (downs[count].period == 0) {
            break;
        }
        runs[count] = own_run(search, change, downs[count].sets, NODE_DOWN_SETS);
        count++;
    }
    cure_runs_do(search, runs, count);
    struct worst_node worst = {.name = names[0]};
    double most = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct period_cells *cells = &runs[i].result.report.cells.periods[downs[i].period];
        const double harm = measure_harm(&search->goal, cells);
        if (harm > most) {
            most = harm;
            worst = (struct worst_node){names[i],
                                        {judge_unserved(&search->goal, cells, ACCESS_READ),
                                         judge_unserved(&search->goal, cells, ACCESS_WRITE)}};
        }
    }
    if (worst.unserved[ACCESS_READ] != 0 || worst.unserved[ACCESS_WRITE] != 0) { /* votes may only have split */
        const struct node_down down = node_down_alone(&search->arena, changed, worst.name, true);
        runs[0] = own_run(search, change, down.sets, NODE_DOWN_SETS);
        cure_runs_do(search, runs, down.period != 0);
        for (int access = 0; access < ACCESS_COUNT && runs[0].result.exists; access++) {
            worst.unserved[access] &=
                judge_unserved(&search->goal, &runs[0].result.report.cells.periods[down.period], access);
        }
    }
    free(runs);
    scenario_free(changed);
    return worst;
}
