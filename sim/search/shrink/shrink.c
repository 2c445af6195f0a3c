#include "sim/search/shrink/shrink.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/check/progress/progress.h"
#include "sim/format/json.h"
#include "sim/host/stop.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/settle.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/figure.h"
#include "sim/scenario/guess.h"
#include "sim/scenario/places/placement.h"
#include "sim/scenario/real_server.h"
#include "sim/search/shrink/shrink_internal.h"
#include "sim/search/trial/additions.h"
#include "sim/search/trial/pin_faults.h"
#include "sim/search/trial/quiet_time.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_RUNS = 10000, MORE_SEEDS = 40, SOUND_SEEDS = 8 };

/* ---- Trying ---- */

struct shrink_size shrink_size_of(const struct scenario *scenario) {
    struct shrink_size size = {.nodes = scenario->node_count,
                               .clients = scenario->endpoint_count - scenario->node_count,
                               .faults = scenario->fault_count,
                               .duration = scenario->duration,
                               .bytes = strlen(scenario->resolved)};
    cJSON *root = derive_tree(scenario);
    const cJSON *system;
    cJSON_ArrayForEach(system, json_get(root, "systems")) {
        size.params += (uint32_t)cJSON_GetArraySize(json_get(system, "params"));
    }
    cJSON_Delete(root);
    return size;
}

static struct scenario *parse(const struct shrink *shrink, const cJSON *root) {
    return scenario_of_tree(root, shrink->path, &(struct scenario_options){.models = shrink->options->models});
}

static void show(struct shrink *shrink) {
    const struct shrink_options *options = shrink->options;
    if (options->progress != NULL && !options->progress(options->progress_context, &shrink->progress)) {
        shrink->is_over = true;
    }
}

static void keep(struct shrink *shrink, cJSON *candidate, const struct trial *trial) {
    cJSON_Delete(shrink->best);
    shrink->best = candidate;
    shrink->failed_at = trial->failed_at;
    shrink->events = trial->events;
    struct scenario *scenario = parse(shrink, candidate);
    if (scenario != NULL) {
        shrink->progress.size = shrink_size_of(scenario);
        shrink->progress.size.operations = shrink->has_servers ? trial->operations : 0;
    }
    scenario_free(scenario);
}

static void keep_the_rule(cJSON *root) {
    cJSON *system;
    cJSON_ArrayForEach(system, cJSON_GetObjectItemCaseSensitive(root, "systems")) {
        cJSON_DeleteItemFromObjectCaseSensitive(cJSON_GetObjectItemCaseSensitive(system, "params"), "bug");
    }
}

static void drop_faults(cJSON *root) {
    derive_drop(root, KEY_FAULTS);
}

/* Whether the candidate still fails after `mend` removed the cause, with its own seed or some others. */
static bool fails_mended(struct shrink *shrink, const cJSON *candidate, void (*mend)(cJSON *root),
                         uint64_t more_seeds) {
    cJSON *mended = cJSON_Duplicate(candidate, true);
    mend(mended);
    struct text text = {0};
    json_print(mended, &text);
    const struct trial_order order = {.models = shrink->options->models,
                                      .more = more_seeds,
                                      .workers = shrink->options->workers,
                                      .checker_steps = shrink->checker_steps,
                                      .judges_findings = fingerprint_is_finding(&shrink->wanted)};
    struct trial trial = trial_run_seeds(text.bytes, text.length, &order);
    shrink->progress.runs += trial.runs > 0 ? trial.runs : 1;
    text_free(&text);
    cJSON_Delete(mended);
    return trial.fingerprint.text[0] != '\0';
}

/* Trials skip the claims, so they miss that a step has broken the design in another way. */
static bool breaks_claim_without_bug(const struct shrink *shrink, const cJSON *candidate) {
    cJSON *mended = cJSON_Duplicate(candidate, true);
    keep_the_rule(mended);
    struct scenario *scenario = parse(shrink, mended);
    struct scenario *expecting = scenario != NULL ? trial_expect_broken_claim(scenario) : NULL;
    const bool breaks = expecting != NULL;
    scenario_free(expecting);
    scenario_free(scenario);
    cJSON_Delete(mended);
    return breaks;
}

/* Whether the models claim the broken check for this candidate, too. */
static bool is_promised(const struct shrink *shrink, const cJSON *candidate) {
    char check[FINGERPRINT_BYTES];
    struct scenario *scenario = parse(shrink, candidate);
    fingerprint_check_name(&shrink->wanted, check, sizeof check);
    bool is_promised = scenario != NULL && claimed_holds(scenario, check);
    scenario_free(scenario);
    return is_promised;
}

/* Whether the violation is still there after quiet time. */
static bool lasts(struct shrink *shrink, const cJSON *candidate) {
    struct text text = {0};
    json_print(candidate, &text);
    const struct trial_order order = {
        .models = shrink->options->models, .checker_steps = shrink->checker_steps, .has_quiet_time = true};
    const struct trial trial = trial_run_seeds(text.bytes, text.length, &order);
    shrink->progress.runs++;
    text_free(&text);
    return fingerprint_is_same(&trial.fingerprint, &shrink->wanted);
}

/* True if the candidate fails for a different reason: it fails even without the original cause, the models no longer
 * claim the check, or it only ends too early. */
static bool has_drifted(struct shrink *shrink, const cJSON *candidate) {
    return (shrink->keeps_promise && !is_promised(shrink, candidate)) ||
           (shrink->blames_bug && fails_mended(shrink, candidate, keep_the_rule, shrink->sound_seeds)) ||
           (shrink->keeps_claims && breaks_claim_without_bug(shrink, candidate)) ||
           (shrink->blames_faults && fails_mended(shrink, candidate, drop_faults, 0)) ||
           (shrink->is_lasting && !lasts(shrink, candidate));
}

static void trim_placements(cJSON *root) {
    cJSON *system;
    cJSON_ArrayForEach(system, cJSON_GetObjectItemCaseSensitive(root, "systems")) {
        placement_trim(system);
    }
}

bool shrink_try(struct shrink *shrink, cJSON *candidate) {
    trim_placements(candidate);
    if (shrink->is_over || cJSON_Compare(candidate, shrink->best, true)) {
        cJSON_Delete(candidate);
        return false;
    }
    if (shrink->fails != NULL) {
        return shrink_try_list(shrink, candidate);
    }
    struct text text = {0};
    json_print(candidate, &text);
    bool is_crash = shrink->wanted.ends_process; /* a crashed process cannot report its seed */
    const struct trial_order order = {.models = shrink->options->models,
                                      .wanted = &shrink->wanted,
                                      .more = is_crash ? 0 : shrink->more_seeds,
                                      .workers = shrink->options->workers,
                                      .checker_steps = shrink->checker_steps,
                                      .judges_findings = fingerprint_is_finding(&shrink->wanted)};
    struct trial trial = trial_run_seeds(text.bytes, text.length, &order);
    text_free(&text);
    shrink->progress.runs += trial.runs > 0 ? trial.runs : 1;
    shrink->is_over = shrink->progress.runs >= shrink->progress.most_runs;
    bool is_good = fingerprint_is_same(&trial.fingerprint, &shrink->wanted);
    if (is_good && !is_crash && trial.seed < (UINT64_C(1) << 53)) {
        cJSON_ReplaceItemInObjectCaseSensitive(candidate, "seed", cJSON_CreateNumber((double)trial.seed));
    }
    /* A stop signal may have cut the run short, so the candidate is rejected after one. */
    is_good = is_good && trial.calm >= shrink->calm && !has_drifted(shrink, candidate) && stop_signal() == 0;
    if (is_good) {
        keep(shrink, candidate, &trial);
    } else {
        cJSON_Delete(candidate);
    }
    show(shrink);
    return is_good;
}

cJSON *shrink_copy(const struct shrink *shrink) {
    return cJSON_Duplicate(shrink->best, true);
}

/* Tries the candidate without `count` elements, starting at `from`. */
static bool try_without(struct shrink *shrink, cJSON *(*find)(cJSON *root), int from, int count) {
    cJSON *candidate = shrink_copy(shrink), *array = find(candidate);
    for (int i = 0; i < count; i++) {
        cJSON_DeleteItemFromArray(array, from);
    }
    return shrink_try(shrink, candidate);
}

/* Starts at the end, because late elements depend on early ones. */
void shrink_array(struct shrink *shrink, cJSON *(*find)(cJSON *root)) {
    int size = cJSON_GetArraySize(find(shrink->best));
    for (int chunk = size > 1 ? size / 2 : 1; chunk >= 1 && size > 0; chunk /= 2) {
        bool is_smaller = true;
        while (is_smaller && !shrink->is_over) {
            is_smaller = false;
            for (int end = cJSON_GetArraySize(find(shrink->best)); end > 0 && !shrink->is_over; end -= chunk) {
                int from = end > chunk ? end - chunk : 0;
                is_smaller = try_without(shrink, find, from, end - from) || is_smaller;
            }
            is_smaller = is_smaller && chunk == 1;
        }
    }
}

/* ---- Before the rounds ---- */

static void expect_only(struct shrink *shrink, const struct scenario *scenario, const struct trial *trial) {
    cJSON *candidate = shrink_copy(shrink);
    trial_expect_only(trial, scenario, candidate);
    derive_drop(candidate, KEY_STUDY | KEY_MEASUREMENT);
    cJSON_DeleteItemFromObjectCaseSensitive(candidate, "size");
    shrink_try(shrink, candidate);
}

static void resolve(struct shrink *shrink, bool keeps_chance, bool has_times) {
    struct scenario *scenario = parse(shrink, shrink->best);
    if (scenario == NULL || shrink->is_over || shrink->wanted.ends_process) { /* running it would crash this process */
        scenario_free(scenario);
        return;
    }
    cJSON *candidate = shrink_copy(shrink), *times = cJSON_CreateArray();
    pin_faults(scenario, candidate, shrink->failed_at >= 0 ? shrink->failed_at : scenario->duration, keeps_chance,
               times);
    cJSON *workload = cJSON_GetObjectItemCaseSensitive(candidate, "workload");
    if (has_times && workload != NULL && cJSON_GetArraySize(times) > 0) {
        cJSON *arrivals = cJSON_CreateObject();
        cJSON_AddItemToObject(arrivals, "trace", times);
        cJSON_DeleteItemFromObjectCaseSensitive(workload, "arrivals");
        cJSON_DeleteItemFromObjectCaseSensitive(workload, "ramp");
        cJSON_AddItemToObject(workload, "arrivals", arrivals);
    } else {
        cJSON_Delete(times);
    }
    scenario_free(scenario);
    shrink_try(shrink, candidate);
}

static bool end_at(struct shrink *shrink, sim_time duration) {
    cJSON *candidate = shrink_copy(shrink), *faults = cJSON_GetObjectItemCaseSensitive(candidate, "faults"), *next;
    for (cJSON *fault = faults != NULL ? faults->child : NULL; fault != NULL; fault = next) {
        int64_t at = 0;
        next = fault->next;
        if (json_read_time(json_get(fault, "at"), &at) && at >= duration) {
            cJSON_Delete(cJSON_DetachItemViaPointer(faults, fault));
        }
    }
    json_set_time(candidate, "duration", duration);
    return shrink_try(shrink, candidate);
}

/* Events after the failure did not cause it. Some failures only show at the end of a run; for these, shorter durations
 * are tried. */
void shrink_cut_off(struct shrink *shrink) {
    if (shrink->keeps_quiet_period) {
        return;
    }
    const sim_time unit = 10 * SIM_MILLISECOND;
    sim_time duration = 0, needed = (shrink->failed_at / unit + 1) * unit;
    json_read_time(json_get(shrink->best, "duration"), &duration);
    if (shrink->failed_at >= 0 && needed < duration) {
        /* Checks of a design may count an effect only once its request has ended. */
        sim_time more = 10 * unit;
        while (!end_at(shrink, needed) && shrink->is_design && needed + more < duration) {
            needed += more;
            more *= 4;
        }
        return;
    }
    for (sim_time less = duration / 2; shrink->failed_at >= 0 && less >= SIM_SECOND; less /= 2) {
        sim_time shorter = (duration - less) / unit * unit;
        duration = end_at(shrink, shorter) ? shorter : duration;
    }
}

/* If many faults seem necessary, they often only change the random draws: without one of them, the run may still fail
 * with another seed. */
static void shrink_chances(struct shrink *shrink) {
    enum { MANY_FAULTS = 10, SEEDS = 60 };
    uint64_t before = shrink->more_seeds;
    if (cJSON_GetArraySize(cJSON_GetObjectItemCaseSensitive(shrink->best, "faults")) <= MANY_FAULTS) {
        return;
    }
    shrink->more_seeds = SEEDS;
    shrink_fault_origins(shrink);
    shrink->more_seeds = before;
    shrink_faults(shrink);
}

/* With fewer nodes, a failure may need more luck: one crash has to hit several writes in flight, for example. Readers
 * gain most from fewer nodes, so small scenarios are tried with many more seeds. */
static bool shrink_nodes_patiently(struct shrink *shrink) {
    enum { MOST_SEEDS = 600, MOST_EVENTS = 3000000 };
    uint64_t before = shrink->more_seeds, affordable = MOST_EVENTS / (shrink->events + 1);
    if (affordable <= before) {
        return false;
    }
    shrink->progress.step = "nodes";
    shrink->more_seeds = affordable < MOST_SEEDS ? affordable : MOST_SEEDS;
    bool is_smaller = shrink_nodes(shrink);
    shrink->more_seeds = before;
    return is_smaller;
}

/* ---- The whole ---- */

/* Finds the conditions that candidates must preserve, so that the failure keeps its cause. */
static void find_reasons(struct shrink *shrink, const struct trial *trial) {
    char name[FINGERPRINT_BYTES];
    const struct check *check = check_find(fingerprint_check_name(&shrink->wanted, name, sizeof name));
    shrink->is_bound = trial->expectation >= 0;
    const bool is_of_service = shrink->is_bound || fingerprint_is_finding(&shrink->wanted);
    shrink->keeps_ends = is_of_service || (check != NULL && (check->evidence == CHECK_END || check->is_timely));
    shrink->keeps_quiet_period = shrink->has_programs && shrink->keeps_ends;
    shrink->calm = !shrink->keeps_ends ? -1 : trial->calm < PROGRESS_LEAST_CALM ? trial->calm : PROGRESS_LEAST_CALM;
    shrink->blames_bug = !shrink->has_programs && !fails_mended(shrink, shrink->best, keep_the_rule, 0);
    bool is_sound = shrink->blames_bug && !fails_mended(shrink, shrink->best, keep_the_rule, SOUND_SEEDS);
    shrink->sound_seeds = is_sound ? SOUND_SEEDS : 0;
    shrink->keeps_claims = shrink->blames_bug && !breaks_claim_without_bug(shrink, shrink->best);
    /* Almost anything can break a bound, even a smaller machine. An invariant breaks for few reasons. */
    bool may_drift = is_of_service || (check != NULL && check->evidence != CHECK_PROBES && !shrink->blames_bug);
    shrink->blames_faults = may_drift && !fails_mended(shrink, shrink->best, drop_faults, 0);
    shrink->keeps_promise = is_promised(shrink, shrink->best);
    shrink->is_lasting = trial->may_mend && lasts(shrink, shrink->best);
}

/* Returns false if an earlier round ended with this same tree. Rounds then only move times earlier and round them
 * back. */
static bool is_new(struct shrink *shrink) {
    struct text text = {0};
    json_print(shrink->best, &text);
    uint64_t hash = hash_text(text.bytes);
    text_free(&text);
    for (uint32_t i = 0; i < shrink->seen_count; i++) {
        if (shrink->seen[i] == hash) {
            return false;
        }
    }
    shrink->seen = memory_grow(shrink->seen, shrink->seen_count, sizeof *shrink->seen);
    shrink->seen[shrink->seen_count++] = hash;
    return true;
}

static void run_rounds(struct shrink *shrink) {
    shrink->seen_count = 0;
    static const struct {
        const char *name;
        bool (*step)(struct shrink *shrink);
    } steps[] = {
        {"faults", shrink_repeats},  {"faults", shrink_faults},     {"nodes", shrink_nodes}, {"load", shrink_load},
        {"network", shrink_network}, {"machines", shrink_machines}, {"times", shrink_times},
    };
    bool is_smaller = true;
    while (is_smaller && !shrink->is_over) {
        is_smaller = false;
        for (size_t i = 0; i < sizeof steps / sizeof steps[0] && !shrink->is_over; i++) {
            shrink->progress.step = steps[i].name;
            is_smaller = steps[i].step(shrink) || is_smaller;
            shrink_cut_off(shrink);
        }
        is_smaller = is_smaller && is_new(shrink);
    }
}

/* Removing nodes and operations makes all later runs cheaper. */
static void shrink_programs(struct shrink *shrink, int32_t expectation) {
    shrink_fault_count(shrink);
    FOR_ADDITIONS(it, hunt_additions, shrink) {
        (*it)->shrink(shrink, SHRINKING_SETTINGS);
    }
    shrink->progress.step = "nodes";
    shrink_nodes(shrink);
    resolve(shrink, true, expectation < 0);
    shrink->progress.step = "load";
    shrink_arrivals(shrink);
    shrink_cut_off(shrink);
    do {
        run_rounds(shrink);
    } while (!shrink->is_over && shrink_sets(shrink));
}

static void shrink_failure(struct shrink *shrink, int32_t expectation) {
    FOR_ADDITIONS(it, hunt_additions, shrink) {
        (*it)->shrink(shrink, SHRINKING_BEGINS);
    }
    resolve(shrink, true, false);
    resolve(shrink, false, false);
    shrink_cut_off(shrink);
    shrink->progress.step = "faults";
    if (shrink->has_programs) {
        shrink_programs(shrink, expectation);
        return;
    }
    shrink_faults(shrink);
    shrink_chances(shrink);
    shrink_aims(shrink);
    resolve(shrink, true, expectation < 0); /* a bound is about all operations, not about a few */
    run_rounds(shrink);
    /* Elements that seem necessary often only change the random draws; other seeds may fail without them. */
    shrink->more_seeds = MORE_SEEDS;
    do {
        run_rounds(shrink);
    } while (!shrink->is_over && (shrink_sets(shrink) || shrink_nodes_patiently(shrink)));
}

/* Candidates are short, because that is faster. The result gets its quiet time back. */
static void restore_quiet_time(struct shrink *shrink, const struct trial *first) {
    struct scenario *scenario = parse(shrink, shrink->best);
    assert(scenario != NULL);
    if (scenario->duration < QUIET_TIME) {
        quiet_time_add(scenario, first, shrink->best);
        json_read_time(json_get(shrink->best, "duration"), &shrink->progress.size.duration);
    }
    scenario_free(scenario);
}

void shrink_scenario(const struct scenario *scenario, const struct shrink_options *options,
                     struct shrink_result *result) {
    struct shrink shrink = {.options = options, .path = scenario->path, .best = derive_tree(scenario)};
    shrink.progress = (struct shrink_progress){.most_runs = options->most_runs > 0 ? options->most_runs : MOST_RUNS,
                                               .size = shrink_size_of(scenario),
                                               .step = "resolve"};
    cJSON_DeleteItemFromObjectCaseSensitive(shrink.best, "guesses"); /* they would forbid changes to their settings */
    shrink.has_programs = scenario_has_programs(scenario);
    shrink.has_servers = real_server_count(shrink.best) > 0;
    shrink.is_design = scenario->design != NULL;
    *result = (struct shrink_result){.before = shrink.progress.size};
    derive_set_seed(shrink.best, scenario->seed);
    struct text text = {0};
    json_print(shrink.best, &text);
    struct trial_order order = {
        .models = options->models, .checker_steps = TRIAL_CHECKER_STEPS, .judges_findings = true};
    struct trial trial = trial_run_seeds(text.bytes, text.length, &order);
    shrink.checker_steps = TRIAL_CHECKER_STEPS;
    if (trial.fingerprint.text[0] == '\0' && trial.is_inconclusive) { /* retry with a larger budget */
        shrink.checker_steps = order.checker_steps = 0;
        trial = trial_run_seeds(text.bytes, text.length, &order);
    }
    text_free(&text);
    result->first = trial;
    result->fingerprint = shrink.wanted = trial.fingerprint;
    shrink.failed_at = trial.failed_at;
    shrink.events = trial.events;
    result->before.operations = shrink.progress.size.operations = shrink.has_servers ? trial.operations : 0;
    if (trial.fingerprint.text[0] != '\0') {
        find_reasons(&shrink, &trial);
        expect_only(&shrink, scenario, &trial);
        shrink_failure(&shrink, trial.expectation);
        if (shrink.is_lasting && !trial.needs_clients) {
            restore_quiet_time(&shrink, &trial);
        }
        guesses_keep_unchanged(shrink.best, scenario->resolved);
        if (figure_find(scenario->answer) != NULL) { /* what its figures name may be gone */
            cJSON_DeleteItemFromObjectCaseSensitive(shrink.best, "answer");
        }
        derive_mark_failure(shrink.best);
        json_print(shrink.best, &result->scenario);
        text_add(&result->scenario, "\n");
    }
    result->after = shrink.progress.size;
    result->runs = shrink.progress.runs;
    result->sets_tried = shrink.is_over ? 0 : shrink.sets_tried;
    result->ran_out = shrink.is_over;
    cJSON_Delete(shrink.best);
    free(shrink.seen);
}
