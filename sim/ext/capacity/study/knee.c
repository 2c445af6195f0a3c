#include "sim/ext/capacity/study/knee.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/host/stop.h"
#include "sim/report/design/load_words.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum {
    LIGHT_LOAD = 500,          /* requests a second */
    MEASURED_REQUESTS = 20000, /* chance then moves a share by under 1% */
    LARGE_RUN = 200000,        /* requests; below this, short runs save little */
    HIGH_RATE = 5000,          /* requests a second */
    LARGEST_SHORT_RUN = 600000,
    MOST_SHORT_RUNS = 16
};

static const double unnoticed = 0.015; /* share of the requests that may pile up or fail by chance */
static const double overshoot = 1.15;  /* a run is aimed this far above the estimate */
static const double near_limit = 1.5;  /* a greater overload has other batches, and says little about the limit */
static const double margin = 0.97;     /* as the headroom of the search with whole runs */

struct knee_search {
    const struct scenario *scenario;
    const struct capacity_options *options;
    uint64_t seed;
    double settling_s; /* until the requests in flight are as many as they will stay */
};

struct short_run {
    struct scenario *scenario; /* NULL: it was stopped, or is not valid */
    struct utilisation utilisation;
    double unserved, slowest_s;
};

/* ---- One run ---- */

/* An idle system takes few events, so it gets ample time for its elections. */
static struct scenario *shorten(const struct knee_search *search, double load, double measured_s) {
    const sim_time ample = 60 * SIM_SECOND;
    const sim_time begins = search->scenario->duration < ample ? search->scenario->duration : ample;
    const sim_time warmup = begins + (sim_time)ceil(1000 * search->settling_s) * SIM_MILLISECOND;
    cJSON *tree = derive_tree(search->scenario);
    derive_drop(tree, KEY_EXPERIMENT | KEY_LOAD_START);
    for (uint32_t i = 0; i < search->scenario->workload_count; i++) {
        json_set_time(derive_workload(tree, i), "from", begins);
    }
    json_set_time(tree, "warmup", warmup);
    json_set_time(tree, "duration", warmup + (sim_time)ceil(1000 * measured_s) * SIM_MILLISECOND);
    struct scenario *brief = derive_read(search->scenario, tree, NULL), *turned = NULL;
    if (brief != NULL) {
        const struct load_dial dial = load_dial_of(brief);
        turned = load_dial_turn(&dial, search->options->models, load, search->seed, NULL);
    }
    scenario_free(brief);
    cJSON_Delete(tree);
    return turned;
}

double knee_count_unfinished(const struct run *run) {
    const struct load_ended ended = load_ended(run->load);
    uint32_t *asked = memory_new(run->scenario->node_count, sizeof *asked);
    const uint32_t open = load_under_way(run->load, asked);
    free(asked);
    return (double)(ended.fail - ended.aborted + ended.unknown + open);
}

/* One full node may have few of all clients. */
static double most_unserved_at_node(const struct scenario *scenario, const struct utilisation *utilisation) {
    double most = 0;
    for (node_id node = 0; node < scenario->node_count; node++) {
        const double *counts = utilisation->rates[node].counts;
        if (counts[WORK_UNSERVED] > 0) {
            most = fmax(most, counts[WORK_UNSERVED] / (counts[WORK_READS] + counts[WORK_WRITES]));
        }
    }
    return most;
}

static double slowest_latency(struct run *run) {
    double slowest = 0, value;
    run_finish_measures(run);
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        const char *name = operation_name((enum operation_kind)kind);
        if (name != NULL && measures_value(run->measures, phrase_of("%s.latency.p99", name).text,
                                           measures_find_window(run->measures, "all"), &value)) {
            slowest = fmax(slowest, value);
        }
    }
    return slowest;
}

/* Timeouts waste work, so such a run does not tell how far above the limit it is. */
static bool has_timeouts(const struct run *run, double slowest_s) {
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        if (slowest_s * SIM_SECOND >= (double)run->scenario->workloads[i].policy.retries.timeout) {
            return true;
        }
    }
    return load_ended(run->load).unknown > 0;
}

static struct short_run run_briefly(const struct knee_search *search, double load, double measured_s) {
    const struct capacity_options *options = search->options;
    char words[48];
    load_dial_print(false, load, words, sizeof words);
    if (stop_signal() != 0 ||
        (options->progress != NULL && !options->progress(options->context, search->seed, words))) {
        return (struct short_run){0};
    }
    struct short_run it = {.scenario = shorten(search, load, measured_s)};
    if (it.scenario == NULL) {
        return it;
    }
    struct run *run = evaluation_begin(
        it.scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS, .checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    run_stop_judging(run);
    run_until(run, it.scenario->warmup);
    const double before = knee_count_unfinished(run);
    it.utilisation = utilisation_measure(run);
    assert(it.utilisation.rates != NULL);
    it.unserved = fmax((knee_count_unfinished(run) - before) / (load * measured_s),
                       most_unserved_at_node(it.scenario, &it.utilisation));
    it.slowest_s = slowest_latency(run);
    if (it.unserved > unnoticed && has_timeouts(run, it.slowest_s)) {
        it.unserved = 1;
    }
    run_free(run);
    return it;
}

/* ---- The search ---- */

/* Cores and windows are elastic: they are full long before their limit. The others grow in proportion to the load. */
static double greatest_share(const struct utilisation *utilisation, bool with_elastic) {
    double share = 0;
    for (const struct resource *it = utilisation->resources; it < utilisation->resources + utilisation->count; it++) {
        const bool is_elastic = it->kind == RESOURCE_CORES || it->kind == RESOURCE_OF_MODEL;
        if (it->kind != RESOURCE_SYNCS && (with_elastic || !is_elastic)) {
            share = fmax(share, it->share);
        }
    }
    return share;
}

static bool keeps_up(const struct short_run *run) {
    const double saturated = 0.995; /* a full port may hold up too few of the requests to notice */
    return !(run->unserved > unnoticed) && greatest_share(&run->utilisation, false) < saturated;
}

static struct short_run run_at(const struct knee_search *search, double load) {
    return run_briefly(search, load, fmax(search->settling_s, MEASURED_REQUESTS / load));
}

/* Takes over what the run owns. */
static void narrow(struct knee *knee, struct short_run *run, double load) {
    knee->runs++;
    if (!keeps_up(run)) {
        knee->failed = load;
        knee->unserved = fmin(fmax(run->unserved, 0), 1);
        utilisation_free(&run->utilisation);
        scenario_free(run->scenario);
        return;
    }
    knee_free(knee);
    knee->held = load;
    knee->utilisation = run->utilisation;
    knee->brief = run->scenario;
}

/* 0: the limit is found. */
static double next_short_load(const struct knee *knee) {
    const double least_step = 1.35; /* with `overshoot`, it stays below `near_limit` */
    const double ceiling = knee->held / greatest_share(&knee->utilisation, false);
    if (knee->failed == 0) {
        const double full = knee->held / greatest_share(&knee->utilisation, true);
        return fmin(fmax(overshoot * full, least_step * knee->held), overshoot * ceiling);
    }
    const double limit = fmin(knee->failed * (1 - knee->unserved), ceiling), aim = margin * limit;
    const bool is_near = knee->failed <= near_limit * limit;
    const bool is_confirmed = is_near && knee->held >= margin * aim && margin * knee->held <= limit;
    if (is_confirmed || knee->held >= margin * margin * knee->failed) {
        return 0;
    }
    if (aim <= knee->held) { /* the overload has lowered the throughput */
        return sqrt(knee->held * knee->failed);
    }
    return is_near ? aim : overshoot * limit;
}

static bool is_open_store(const struct scenario *scenario, const struct load_dial *dial) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].kind != WORKLOAD_KV || !load_dial_turns(dial, &scenario->workloads[i])) {
            return false;
        }
    }
    return scenario->system_count == 1 && scenario->systems[0].is_replicated && !dial->counts_clients;
}

/* Returns whether short runs pay, and sets their length. A leader that batches can carry many times the first estimate,
 * so at a high rate they also pay for a short scenario. */
static bool try_light_load(struct knee_search *search, struct knee *knee) {
    const double light_s = 5, least_s = 0.05;
    search->settling_s = light_s / 2;
    struct short_run light = run_briefly(search, LIGHT_LOAD, light_s);
    if (light.scenario == NULL) {
        return false;
    }
    search->settling_s = fmax(1.5 * light.slowest_s, least_s);
    narrow(knee, &light, LIGHT_LOAD);
    const double estimate = knee->held > 0 ? next_short_load(knee) : 0;
    return estimate >= HIGH_RATE || estimate * (double)search->scenario->duration / SIM_SECOND >= LARGE_RUN;
}

struct knee knee_find(const struct scenario *scenario, const struct capacity_options *options, uint64_t seed,
                      double start) {
    struct knee_search search = {.scenario = scenario, .options = options, .seed = seed};
    struct load_dial dial = load_dial_of(scenario);
    struct knee knee = {0};
    const bool can_afford = options->most_operations == 0 || options->most_operations >= LARGEST_SHORT_RUN;
    if (can_afford && is_open_store(scenario, &dial) && try_light_load(&search, &knee)) {
        knee.settling_s = search.settling_s;
        const double affordable = LARGEST_SHORT_RUN / (2 * search.settling_s);
        dial.most = capacity_has_costs(scenario) ? affordable : fmin(affordable, dial.most);
        for (double next = start > 0 ? start : next_short_load(&knee); knee.runs < MOST_SHORT_RUNS;) {
            const double load = load_dial_round(&dial, next);
            if (load <= knee.held) {
                return knee;
            }
            struct short_run run = run_at(&search, load);
            if (run.scenario == NULL) {
                break;
            }
            narrow(&knee, &run, load);
            next = next_short_load(&knee);
        }
    }
    knee_free(&knee);
    return (struct knee){.runs = knee.runs};
}

bool knee_holds(const struct scenario *scenario, const struct capacity_options *options, uint64_t seed, double load,
                double settling_s) {
    struct short_run run = run_at(&(struct knee_search){scenario, options, seed, settling_s}, load);
    const bool holds = run.scenario != NULL && keeps_up(&run);
    utilisation_free(&run.utilisation);
    scenario_free(run.scenario);
    return holds;
}

void knee_free(struct knee *knee) {
    utilisation_free(&knee->utilisation);
    scenario_free(knee->brief);
    knee->brief = NULL;
}
