#include "sim/ext/workbench/search/weak_spot.h"

#include "sim/analysis/service/table.h"
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/services/design/design.h"
#include "sim/format/json.h"
#include "sim/report/goals.h"
#include "sim/scenario/derive.h"
#include "sim/search/hunt/swarm.h"
#include "sim/search/shrink/shrink.h"
#include "sim/search/trial/pin_faults.h"
#include "sim/search/trial/trial.h"

#include <assert.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_SINGLES = 24, MOST_SEEDS = 30, LEAST_TRIES = 5, MOST_SHRINKING_RUNS = 60, MOST_EVENTS = 40000000 };
static const double hunting_share = 0.7, more_failures = 0.001;

struct weakness {
    enum {
        WEAK_NOWHERE,
        WEAK_FAILURES,
        WEAK_BOUND,
        WEAK_USUAL,
        WEAK_CHECK
    } kind;             /* from the least to the most telling */
    struct phrase name; /* says which goal */
    double failed_share;
    uint32_t usual_goal; /* for WEAK_USUAL */
};

struct variant {
    uint64_t seed;
    sim_time duration;
    cJSON *faults;  /* in addition to the scenario's own */
    bool is_single; /* one plain fault, which needs no shrinking */
};

struct hunt {
    const struct weak_spot_order *order;
    const struct scenario *scenario;
    cJSON *tree;            /* of the scenario */
    struct weakness *known; /* what breaks without further faults */
    uint32_t known_count;
    double failed_share; /* without further faults */
    bool has_checks, has_goals;
    uint32_t tries, shrinking_runs;
    uint64_t events;
    bool is_stopped;
};

/* ---- A variant as a scenario ---- */

static struct phrase exact(sim_time time) {
    struct phrase words = {""};
    units_write_duration(words.text, sizeof words.text, time);
    return words;
}

/* In a longer run, the clients still stop when they did. */
static cJSON *tree_of(const struct hunt *hunt, const struct variant *variant) {
    cJSON *tree = cJSON_Duplicate(hunt->tree, true), *faults = cJSON_GetObjectItemCaseSensitive(tree, "faults");
    faults = faults != NULL ? faults : cJSON_AddArrayToObject(tree, "faults");
    for (const cJSON *fault = variant->faults->child; fault != NULL; fault = fault->next) {
        cJSON_AddItemToArray(faults, cJSON_Duplicate(fault, true));
    }
    derive_set_seed(tree, variant->seed);
    json_set_time(tree, "duration", variant->duration);
    for (uint32_t i = 0; i < hunt->scenario->workload_count; i++) {
        const struct workload_config *it = &hunt->scenario->workloads[i];
        cJSON *workload = derive_workload(tree, i);
        if (variant->duration > hunt->scenario->duration && json_get(workload, "until") == NULL) {
            json_set_time(workload, "until",
                          it->until < hunt->scenario->duration ? it->until : hunt->scenario->duration);
        }
    }
    return tree;
}

/* NULL if the tree is not a valid scenario. */
static struct scenario *read_tree(const struct hunt *hunt, const cJSON *tree) {
    return scenario_of_tree(tree, hunt->scenario->path, &(struct scenario_options){.models = hunt->order->models});
}

static void add_set(cJSON *sets, const struct phrase set) {
    cJSON_AddItemToArray(sets, cJSON_CreateString(set.text));
}

/* The same changes as in tree_of, apart from the faults. */
static cJSON *sets_of(const struct hunt *hunt, const struct variant *variant) {
    const struct scenario *scenario = hunt->scenario;
    cJSON *sets = cJSON_CreateArray();
    if (variant->seed != scenario->seed) {
        add_set(sets, phrase_of("seed=%" PRIu64, variant->seed));
    }
    if (variant->duration > scenario->duration) {
        add_set(sets, phrase_of("duration=%s", exact(variant->duration).text));
        for (const struct workload_config *it = scenario->workloads;
             it < scenario->workloads + scenario->workload_count; it++) {
            add_set(sets, phrase_of("%s%s.until=%s", it->name[0] == '\0' ? "workload" : "workloads.", it->name,
                                    exact(it->until < scenario->duration ? it->until : scenario->duration).text));
        }
    }
    return sets;
}

/* ---- What breaks ---- */

static double failed_share(const struct run *run) {
    const struct time_series course = table_time_series(run);
    return course.failed > 0 ? (double)course.failed / (double)(course.ok + course.failed) : 0;
}

static uint32_t own_goal_count(const struct hunt *hunt) {
    return hunt->scenario->expectation_count - hunt->order->usual_goals;
}

static bool is_usual(const struct hunt *hunt, const struct run *run, const struct run_check *check) {
    for (uint32_t i = own_goal_count(hunt); i < run->scenario->expectation_count; i++) {
        if (goal_violated_check(run, &run->scenario->expectations[i]) == check) {
            return true;
        }
    }
    return false;
}

/* Returns their number; free() the list. Its first is the most telling. */
static uint32_t list_weaknesses(const struct hunt *hunt, const struct run *run, struct weakness **list) {
    uint32_t count = 0;
    *list = memory_new((size_t)run->result->check_count + run->result->expectation_count + 1, sizeof **list);
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run_check_is_unexpected(&run->result->checks[i]) && !is_usual(hunt, run, &run->result->checks[i])) {
            (*list)[count++] =
                (struct weakness){.kind = WEAK_CHECK, .name = phrase_of("%s", run->result->checks[i].label)};
        }
    }
    for (uint32_t i = 0; i < hunt->order->usual_goals; i++) {
        if (goal_violated_check(run, &run->scenario->expectations[own_goal_count(hunt) + i]) != NULL) {
            (*list)[count++] = (struct weakness){.kind = WEAK_USUAL, .name = phrase_of("%u", i), .usual_goal = i};
        }
    }
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        if (run->result->expectations[i].expectation->kind == EXPECT_METRIC &&
            goal_is_missed(&run->result->expectations[i])) {
            (*list)[count++] = (struct weakness){.kind = WEAK_BOUND, .name = phrase_of("%u", i)};
        }
    }
    if (!hunt->has_goals && failed_share(run) >= hunt->failed_share + more_failures) {
        (*list)[count++] = (struct weakness){.kind = WEAK_FAILURES};
    }
    return count;
}

static bool is_among(const struct weakness *list, uint32_t count, const struct weakness *weakness) {
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].kind == weakness->kind && strcmp(list[i].name.text, weakness->name.text) == 0) {
            return true;
        }
    }
    return false;
}

/* The first new weakness that the variant shows; with `wanted`, only that one counts. */
static struct weakness try_variant(struct hunt *hunt, const struct variant *variant, const struct weakness *wanted) {
    struct weakness found = {.kind = WEAK_NOWHERE}, *list;
    cJSON *tree = tree_of(hunt, variant);
    struct scenario *scenario = read_tree(hunt, tree);
    cJSON_Delete(tree);
    if (scenario != NULL) {
        struct run *run =
            evaluate(scenario, &(struct run_options){.linear_steps = TRIAL_CHECKER_STEPS}, &evaluation_of_rows);
        for (uint32_t i = list_weaknesses(hunt, run, &list); i-- > 0;) {
            found =
                (wanted != NULL ? is_among(wanted, 1, &list[i]) : !is_among(hunt->known, hunt->known_count, &list[i]))
                    ? list[i]
                    : found;
        }
        found.failed_share = found.kind != WEAK_NOWHERE ? failed_share(run) : 0;
        hunt->events += run->events;
        free(list);
        run_free(run);
        scenario_free(scenario);
    }
    return found;
}

/* ---- Hunting ---- */

/* A hunt's faults begin with the run. Here they begin when the measured load does. */
static sim_time measured_from(const struct scenario *scenario) {
    sim_time start = scenario->workload_count > 0 ? scenario->workloads[0].from : 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        start = scenario->workloads[i].from < start ? scenario->workloads[i].from : start;
    }
    return start > scenario->warmup ? start : scenario->warmup;
}

static bool is_own_fault(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const size_t length = strlen(scenario->faults[i].name);
        if (strncmp(name, scenario->faults[i].name, length) == 0 && strchr("._", name[length]) != NULL) {
            return true; /* pinning adds a number to the name; strchr also finds its end */
        }
    }
    return false;
}

/* A fault keeps its name from now on, because its draws depend on it. */
static void name_fault(const struct scenario *own, cJSON *fault, uint32_t *number) {
    do {
        ++*number;
    } while (is_own_fault(own, phrase_of("found-%u", *number).text));
    cJSON_DeleteItemFromObjectCaseSensitive(fault, "name");
    cJSON_AddStringToObject(fault, "name", phrase_of("found-%u", *number).text);
}

static struct variant draw_variant(const struct hunt *hunt, uint64_t seed) {
    const struct scenario *own = hunt->scenario;
    const struct swarm_options options = {
        .models = hunt->order->models, .scenario = own->resolved, .scenario_path = own->path, .has_no_triggers = true};
    struct text errors = {0};
    struct scenario *drawn = swarm_draw(&options, seed, &errors);
    cJSON *tree = drawn != NULL ? derive_tree(drawn) : NULL;
    struct variant variant = {
        .seed = seed, .duration = own->duration, .faults = cJSON_DetachItemFromObjectCaseSensitive(tree, "faults")};
    variant.faults = variant.faults != NULL ? variant.faults : cJSON_CreateArray();
    uint32_t number = 0;
    for (cJSON *fault = variant.faults->child; fault != NULL; fault = fault->next) {
        int64_t at = 0;
        json_read_time(json_get(fault, "at"), &at);
        json_set_time(fault, "at", at + measured_from(own));
        name_fault(own, fault, &number);
    }
    if (drawn != NULL && drawn->duration < own->duration) {
        variant.duration = own->duration;
    } else if (drawn != NULL) {
        variant.duration = (drawn->duration + measured_from(own) + SIM_SECOND - 1) / SIM_SECOND * SIM_SECOND;
    }
    cJSON_Delete(tree);
    scenario_free(drawn);
    text_free(&errors);
    return variant;
}

/* `after` is NULL, or the step that the fault waits for. */
static void add_single(const struct scenario *own, cJSON *singles, enum fault_kind kind, uint32_t system,
                       const struct design_step *after) {
    const sim_time start = measured_from(own), fifth = (own->duration - start) / 5, longest = 5 * SIM_SECOND;
    const sim_time length = fifth > longest ? longest : fifth > SIM_SECOND ? fifth / SIM_SECOND * SIM_SECOND : fifth;
    const struct system_config *it = &own->systems[system];
    uint32_t number = 0;
    cJSON *fault = cJSON_CreateObject();
    name_fault(own, fault, &number);
    json_set_time(fault, "at", start + length * 3 / 2); /* at a round time, periodic work has just been done */
    json_set_time(fault, "for", length);
    if (after != NULL) {
        cJSON_AddStringToObject(fault, "after",
                                phrase_of("%s: %s", own->design->handlers[after->handler].name, after->text).text);
    }
    cJSON_AddStringToObject(fault, fault_kind_name(kind),
                            after != NULL || it->nodes == 1 ? it->name : phrase_of("%s/1", it->name).text);
    cJSON_AddItemToArray(singles, fault);
}

/* The faults that are easiest to understand: one node crashes right after it has changed something, or at any time, or
 * it stalls. */
static cJSON *single_faults(const struct scenario *own) {
    cJSON *singles = cJSON_CreateArray();
    for (uint32_t i = 0;
         own->design != NULL && i < own->design->step_count && cJSON_GetArraySize(singles) < MOST_SINGLES / 2; i++) {
        const struct design_step *step = &own->design->steps[i];
        if (step->kind == STEP_TRANSACTION || (step_has_effect(step) && !step->is_in_transaction)) {
            add_single(own, singles, FAULT_CRASH, own->design->handlers[step->handler].system, step);
        }
    }
    for (uint32_t i = 0; i < 2 * own->system_count && cJSON_GetArraySize(singles) < MOST_SINGLES; i++) {
        add_single(own, singles, i < own->system_count ? FAULT_CRASH : FAULT_PAUSE, i % own->system_count, NULL);
    }
    return singles;
}

static bool goes_on(struct hunt *hunt, double share, const char *words) {
    if (!hunt->is_stopped && hunt->order->progress != NULL) {
        hunt->is_stopped = !hunt->order->progress(hunt->order->context, share, words);
    }
    return !hunt->is_stopped;
}

/* Takes the variant's faults over. */
static void keep_worst(struct hunt *hunt, struct variant variant, struct variant *best, struct weakness *worst) {
    const struct weakness found = variant.faults->child != NULL ? try_variant(hunt, &variant, NULL) : *worst;
    const bool is_worse = found.kind > worst->kind ||
                          (found.kind == worst->kind && variant.is_single && found.failed_share > worst->failed_share);
    cJSON_Delete(is_worse ? best->faults : variant.faults);
    *best = is_worse ? variant : *best;
    *worst = is_worse ? found : *worst;
}

static bool may_try(struct hunt *hunt, const struct weakness *worst, uint32_t most, const char *words) {
    const double share = fmin(fmax((double)hunt->tries / most, (double)hunt->events / MOST_EVENTS), 1);
    const bool is_done = worst->kind == WEAK_CHECK || (worst->kind == WEAK_USUAL && !hunt->has_checks);
    const bool may = !is_done && (hunt->tries < LEAST_TRIES || hunt->events < MOST_EVENTS) &&
                     goes_on(hunt, hunting_share * share, words);
    hunt->tries += may;
    return may;
}

static struct weakness find_variant(struct hunt *hunt, struct variant *best) {
    struct weakness worst = {.kind = WEAK_NOWHERE};
    const struct variant usual = draw_variant(hunt, 1); /* a hunt knows how long effects may take */
    cJSON *singles = single_faults(hunt->scenario);
    const uint32_t most = (uint32_t)cJSON_GetArraySize(singles) + MOST_SEEDS;
    for (const cJSON *it = singles->child; it != NULL && may_try(hunt, &worst, most, "Trying one fault at a time");
         it = it->next) {
        const struct variant variant = {hunt->scenario->seed, usual.duration, cJSON_CreateArray(), true};
        cJSON_AddItemToArray(variant.faults, cJSON_Duplicate(it, true));
        keep_worst(hunt, variant, best, &worst);
    }
    for (uint64_t seed = 1; seed <= MOST_SEEDS && (worst.kind == WEAK_NOWHERE || hunt->has_checks) &&
                            worst.kind != WEAK_USUAL && may_try(hunt, &worst, most, "Trying mixes of faults");
         seed++) {
        keep_worst(hunt, draw_variant(hunt, seed), best, &worst);
    }
    cJSON_Delete(singles);
    cJSON_Delete(usual.faults);
    return worst;
}

/* ---- Shrinking ---- */

/* Takes the candidate's faults over, and makes it the variant if it still shows the weakness. */
static bool try_smaller(struct hunt *hunt, struct variant *variant, struct variant candidate,
                        const struct weakness *weakness) {
    const double share = hunting_share + (1 - hunting_share) * hunt->shrinking_runs / MOST_SHRINKING_RUNS;
    const bool is_kept = candidate.faults->child != NULL && hunt->shrinking_runs++ < MOST_SHRINKING_RUNS &&
                         goes_on(hunt, share, "A goal broke. Leaving out the faults that do not matter") &&
                         try_variant(hunt, &candidate, weakness).kind != WEAK_NOWHERE;
    cJSON_Delete(is_kept ? variant->faults : candidate.faults);
    *variant = is_kept ? candidate : *variant;
    return is_kept;
}

static struct variant copy_of(const struct variant *variant) {
    return (struct variant){variant->seed, variant->duration, cJSON_Duplicate(variant->faults, true),
                            variant->is_single};
}

/* Makes a single fault on named nodes of each occurrence. */
static void pin(struct hunt *hunt, struct variant *variant, const struct weakness *weakness) {
    cJSON *tree = tree_of(hunt, variant);
    struct scenario *scenario = read_tree(hunt, tree);
    pin_faults(scenario, tree, variant->duration, true, NULL);
    struct variant candidate = {variant->seed, variant->duration, cJSON_CreateArray(), false};
    for (const cJSON *fault = json_get(tree, "faults")->child; fault != NULL; fault = fault->next) {
        const cJSON *name = json_get(fault, "name");
        if (name != NULL && !is_own_fault(hunt->scenario, name->valuestring)) {
            cJSON_AddItemToArray(candidate.faults, cJSON_Duplicate(fault, true));
        }
    }
    try_smaller(hunt, variant, candidate, weakness);
    scenario_free(scenario);
    cJSON_Delete(tree);
}

struct shrinking {
    struct hunt *hunt;
    struct variant *variant;
    const struct weakness *weakness;
};

static bool try_faults(void *context, const cJSON *faults) {
    const struct shrinking *it = context;
    struct variant candidate = *it->variant;
    candidate.faults = cJSON_Duplicate(faults, true);
    return try_smaller(it->hunt, it->variant, candidate, it->weakness);
}

static void shrink(struct hunt *hunt, struct variant *variant, const struct weakness *weakness) {
    if (!variant->is_single) {
        struct shrinking shrinking = {hunt, variant, weakness};
        shrink_fault_list(variant->faults, false, try_faults, &shrinking);
        pin(hunt, variant, weakness);
        shrink_fault_list(variant->faults, true, try_faults, &shrinking);
    }
    if (variant->duration != hunt->scenario->duration) {
        struct variant candidate = copy_of(variant);
        candidate.duration = hunt->scenario->duration;
        try_smaller(hunt, variant, candidate, weakness);
    }
    if (variant->seed != hunt->scenario->seed) {
        struct variant candidate = copy_of(variant);
        candidate.seed = hunt->scenario->seed;
        try_smaller(hunt, variant, candidate, weakness);
    }
}

/* ---- The search ---- */

static void run_unchanged(struct hunt *hunt) {
    for (uint32_t i = 0; i < own_goal_count(hunt); i++) {
        const struct expectation *goal = &hunt->scenario->expectations[i];
        hunt->has_goals = hunt->has_goals || goal_is_wish(goal);
        hunt->has_checks = hunt->has_checks || (goal_is_wish(goal) && goal->kind == EXPECT_CHECK);
    }
    struct run *run =
        evaluate(hunt->scenario, &(struct run_options){.linear_steps = TRIAL_CHECKER_STEPS}, &evaluation_of_rows);
    hunt->failed_share = failed_share(run);
    hunt->known_count = list_weaknesses(hunt, run, &hunt->known);
    run_free(run);
}

static bool has_own_weakness(const struct hunt *hunt) {
    for (uint32_t i = 0; i < hunt->known_count; i++) {
        if (hunt->known[i].kind != WEAK_USUAL) {
            return true;
        }
    }
    return false;
}

struct weak_spot weak_spot_find(const struct scenario *scenario, const struct weak_spot_order *order) {
    assert(!scenario_has_programs(scenario));
    struct hunt hunt = {.order = order, .scenario = scenario, .tree = derive_tree(scenario)};
    struct variant variant = {0};
    run_unchanged(&hunt);
    const struct weakness weakness = find_variant(&hunt, &variant);
    struct weak_spot spot = {.tries = hunt.tries,
                             .has_own_weakness = has_own_weakness(&hunt),
                             .is_usual = weakness.kind == WEAK_USUAL,
                             .usual_goal = weakness.usual_goal};
    if (weakness.kind != WEAK_NOWHERE) {
        shrink(&hunt, &variant, &weakness);
    }
    spot.is_stopped = hunt.is_stopped;
    if (weakness.kind != WEAK_NOWHERE && !hunt.is_stopped) {
        spot.sets = sets_of(&hunt, &variant);
        spot.faults = variant.faults;
    } else {
        cJSON_Delete(variant.faults);
    }
    free(hunt.known);
    cJSON_Delete(hunt.tree);
    return spot;
}
