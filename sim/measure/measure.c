/* Sets up and finishes the metrics of a run, and gives access to the recorded data. */
#include "sim/base/memory.h"
#include "sim/load/judged.h"
#include "sim/measure/clients/operations.h"
#include "sim/measure/clients/series.h"
#include "sim/measure/feeds/catching_up.h"
#include "sim/measure/feeds/feed_copies.h"
#include "sim/measure/internal.h"
#include "sim/measure/quantile.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* Whether the system and all that it forwards operations to can only forward them, as stations do. A model that has no
 * `peek` may still have data. */
static bool has_no_data(const struct cluster *cluster, uint32_t system) {
    uint32_t count = cluster_configuration(cluster)->system_count;
    bool *reached = memory_new(count, sizeof *reached), has_none = true;
    cluster_reach(cluster, system, reached);
    for (uint32_t i = 0; i < count; i++) {
        const struct model *model = cluster_system(cluster, i)->model;
        has_none = has_none && (!reached[i] || (model_passes_on(model) && model->peek == NULL));
    }
    free(reached);
    return has_none;
}

static void find_keepers(struct measures *measures) {
    const struct measures_config *config = measures->evidence.config;
    struct arena *arena = world_state(cluster_world(measures->cluster));
    uint32_t *keepers = arena_alloc(arena, config->workload_count * sizeof *keepers);
    bool *lacks_data = arena_alloc(arena, config->workload_count * sizeof *lacks_data);
    for (uint32_t w = 0; w < config->workload_count; w++) {
        keepers[w] = cluster_keeper(measures->cluster, config->workloads[w].target);
        lacks_data[w] = has_no_data(measures->cluster, config->workloads[w].target);
    }
    measures->evidence.keepers = keepers;
    measures->evidence.has_no_data = lacks_data;
}

struct measures *measures_new(struct cluster *cluster, struct load *load, const struct measures_config *config) {
    assert(config->fault_count == cluster_configuration(cluster)->fault_count);
    struct measures *measures = arena_alloc(world_state(cluster_world(cluster)), sizeof *measures);
    measures->cluster = cluster;
    measures->load = load;
    measures->recorder = recorder_new(cluster);
    measures->feed_copies = feed_copies_new(cluster);
    measures->sides = partition_sides_new(cluster, config);
    measures->edges = window_edges_new(cluster, load, config, measures->recorder);
    measures->evidence.config = config;
    measures->evidence.fault_edges = &measures->edges->faults;
    measures->recorder->model_metrics.borders = &measures->edges->notes;
    measures->recorder->model_metrics.warmup = config->warmup;
    measures->recorder->model_metrics.lean = config->is_lean ? config : NULL;
    find_keepers(measures);
    return measures;
}

struct so_far measures_follow(struct measures *measures) {
    if (measures->pass == NULL) {
        measures->pass = pass_new(measures);
    }
    struct pass *pass = measures->pass;
    struct spread *latencies = &pass->latencies;
    pass_follow(pass, measures);
    const double none = __builtin_nan("");
    struct so_far so_far = {pass->ok, pass->failed, none, none};
    if (pass->ok + pass->failed > 0) {
        so_far.availability = (double)pass->ok / (double)(pass->ok + pass->failed);
    }
    bool is_over = world_now(cluster_world(measures->cluster)) >= measures->evidence.config->duration;
    const uint64_t ended = pass->ok + pass->failed;
    if (ended > pass->ranked + (is_over ? 0 : pass->ranked / 16)) {
        const uint64_t rank = quantile_rank_with_failures(latencies->count, pass->ok, pass->failed, 990);
        pass->ranked = ended;
        pass->p99 = rank <= latencies->count ? spreads_at_rank(&latencies, 1, rank, false) : SIM_NEVER;
    }
    if (pass->ranked > 0 && pass->p99 != SIM_NEVER) {
        so_far.latency_p99_s = (double)pass->p99 / 1e9;
    }
    return so_far;
}

void measures_give_operations(struct measures *measures, struct operation_taker taker) {
    assert(measures->evidence.config->is_lean && measures->pass == NULL);
    measures->taker = taker;
}

void measures_forget(struct measures *measures) {
    assert(!measures->evidence.config->is_lean);
    pass_free(measures->pass);
    measures->pass = NULL;
}

size_t measures_bytes(const struct measures *measures) {
    return measures->pass != NULL ? tally_bytes(measures->pass->tally) + spread_bytes(&measures->pass->latencies) : 0;
}

void measures_note(struct measures *measures) {
    traffic_note(&measures->edges->notes, measures->cluster);
}

struct windows measures_make_windows(const struct measures *measures, uint32_t system, uint32_t *asked_systems) {
    const struct measures_config *config = measures->evidence.config;
    struct convergences convergences = {.heals = measures->heals,
                                        .heal_count = measures->heal_count,
                                        .sees = measures->sees,
                                        .system_count = measures->recorder->system_count};
    bool *groups = memory_new(((size_t)config->workload_count + 1) * convergences.system_count, sizeof *groups);
    for (uint32_t w = 0; w < config->workload_count; w++) {
        uint32_t target = config->workloads[w].target;
        bool is_taken = system == FILTER_ANY || system == target;
        for (uint32_t before = 0; before < w; before++) {
            is_taken = is_taken && config->workloads[before].target != target;
        }
        if (is_taken) {
            cluster_depend(measures->cluster, target,
                           &groups[(size_t)convergences.group_count++ * convergences.system_count]);
        }
    }
    *asked_systems = convergences.group_count;
    if (convergences.group_count == 0) { /* without clients, all systems count */
        memset(groups, true, convergences.system_count * sizeof *groups);
        convergences.group_count = 1;
    }
    convergences.groups = groups;
    struct windows windows = windows_make(&measures->evidence, &convergences);
    free(groups);
    return windows;
}

/* The pass of a lean run may sift the operations itself. */
static void finish_history(struct measures *measures) {
    struct load *load = measures->load;
    measures->lazy->pass = measures->pass;
    measures->pass = NULL;
    measures->evidence.history = load_history(load);
    if (measures->evidence.config->is_lean) {
        lazy_tally(measures, NULL);
    }
    if (load_is_sampled(load)) {
        load_begin_sifting(load);
        while (load_sifted(load) < load_count(load)) {
            load_sift(load, load_judges(load, load_numbered(load, load_sifted(load))));
        }
    }
    measures->evidence.history = load_judged(load);
}

void measures_finish(struct measures *measures) {
    struct evidence *evidence = &measures->evidence;
    assert(measures->occurrences == NULL);
    sim_time now = world_now(cluster_world(measures->cluster));
    evidence->ended = now < evidence->config->duration ? now : evidence->config->duration;
    evidence->inspected = now;
    evidence->occurrence_count = cluster_occurrence_count(measures->cluster);
    measures->occurrences = memory_new(evidence->occurrence_count, sizeof *measures->occurrences);
    for (uint32_t i = 0; i < evidence->occurrence_count; i++) {
        measures->occurrences[i] = *cluster_occurrence(measures->cluster, i);
        if (measures->occurrences[i].end > cluster_measured_until(measures->cluster)) {
            measures->occurrences[i].end = SIM_NEVER;
        }
    }
    evidence->occurrences = measures->occurrences;
    const struct recorder *recorder = measures->recorder;
    recorder_finish(measures->recorder, evidence->ended);
    partition_sides_finish(measures->sides, evidence->ended);
    measures->sees = memory_new(recorder->system_count, sizeof *measures->sees);
    measures->heals = window_edges_heals(measures->edges, &measures->heal_count, measures->sees);
    measures->lazy = memory_new(1, sizeof *measures->lazy);
    finish_history(measures);
    catching_up_add_heals(measures);
    measures->windows = measures_make_windows(measures, FILTER_ANY, &measures->asked_systems);
    measures->successions =
        elections_measure(evidence, recorder->tenures, recorder->tenure_count, &measures->succession_count);
}

const struct history *measures_all_operations(const struct measures *measures) {
    return load_is_sampled(measures->load) ? load_history(measures->load) : measures->evidence.history;
}

void measures_free(struct measures *measures) {
    free(measures->occurrences);
    pass_free(measures->pass);
    lazy_free(measures);
    windows_free(&measures->windows);
    free(measures->successions);
    free(measures->heals);
    free(measures->sees);
    measures->occurrences = NULL;
    measures->pass = NULL;
    measures->successions = NULL;
    measures->heals = NULL;
    measures->sees = NULL;
    measures->succession_count = 0;
}

sim_time measures_next_mark(struct measures *measures) {
    return window_edges_next(measures->edges);
}

void measures_mark(struct measures *measures) {
    window_edges_read(measures->edges);
}

uint32_t measures_window_count(const struct measures *measures) {
    return measures->windows.count;
}

const struct window *measures_window(const struct measures *measures, uint32_t index) {
    return &measures->windows.items[index];
}

const struct window *measures_find_window(const struct measures *measures, const char *name) {
    return windows_find(&measures->windows, name);
}

const struct window *measures_find_window_of(const struct measures *measures, uint32_t system, const char *name) {
    return windows_find(measures->asked_systems > 1 ? lazy_windows(measures, system) : &measures->windows, name);
}

const struct window *measures_normal_window(const struct measures *measures, uint32_t system) {
    const bool has_own = measures->asked_systems > 1 && system != FILTER_ANY;
    const struct windows *windows = has_own ? lazy_windows(measures, system) : &measures->windows;
    return &windows->items[windows->count - 1];
}

uint32_t measures_metric_count(const struct measures *measures) {
    return lazy_names(measures)->count;
}

const char *measures_metric_name(const struct measures *measures, uint32_t index) {
    return lazy_names(measures)->items[index];
}

sim_time measures_last_election(const struct measures *measures, sim_time since) {
    for (uint32_t i = 0; i < measures_leadership_count(measures); i++) {
        const sim_time from = measures_leadership(measures, i)->from;
        since = from > since ? from : since;
    }
    return since;
}

uint32_t measures_leadership_count(const struct measures *measures) {
    return measures->recorder->tenure_count;
}

const struct leadership *measures_leadership(const struct measures *measures, uint32_t index) {
    return &measures->recorder->tenures[index].seen;
}

const struct model_metrics_series *measures_own(const struct measures *measures, uint32_t system, uint32_t metric) {
    return &measures->recorder->model_metrics.systems[system][metric];
}

uint32_t measures_side_count(const struct measures *measures) {
    return lazy_sides(measures)->count;
}

const struct partition_side *measures_side(const struct measures *measures, uint32_t index) {
    return &lazy_sides(measures)->items[index];
}

const struct partition_side *measures_side_other(const struct measures *measures, uint32_t system) {
    return &lazy_sides(measures)->items[lazy_sides(measures)->count + system];
}

struct stale_reads measures_stale_reads(const struct measures *measures, const struct window *window, uint32_t system) {
    const struct filter filter = {&measures->evidence, window, FILTER_ANY, FILTER_ANY, system};
    const struct stale_count count = staleness_count(lazy_reads(measures), &filter);
    return (struct stale_reads){.reads = count.judged + lazy_fresh_reads(measures, &filter), .stale = count.stale};
}

/* `numbers` gives each judged operation its place among `count`; NULL: it keeps its index. */
static sim_time *list_ages(const struct measures *measures, uint32_t count, const uint32_t *numbers) {
    const struct judged_read *reads = lazy_reads(measures);
    sim_time *ages = memory_new(count, sizeof *ages);
    for (uint32_t i = 0; i < count; i++) {
        ages[i] = READ_AGE_UNJUDGED;
    }
    for (uint32_t i = 0; i < measures->evidence.history->count; i++) {
        if (reads[i].state != READ_UNJUDGED) {
            ages[numbers != NULL ? numbers[i] : i] = reads[i].state == READ_STALE ? reads[i].age : READ_AGE_FRESH;
        }
    }
    return ages;
}

sim_time *measures_read_ages(const struct measures *measures) {
    assert(!measures->evidence.config->is_lean);
    return list_ages(measures, measures_all_operations(measures)->count, measures->evidence.history->numbers);
}

sim_time *measures_judged_ages(const struct measures *measures) {
    return list_ages(measures, measures->evidence.history->count, NULL);
}

bool measures_is_decided(const struct measures *measures, const struct operation *operation) {
    const enum operation_answer answer = operations_answer(&measures->evidence, operation);
    return evidence_is_counted(&measures->evidence, operation->kind, operation->workload) && answer != ANSWER_OPEN &&
           answer != ANSWER_REFUSED;
}

bool measures_is_served(const struct measures *measures, const struct operation *operation) {
    return operations_answer(&measures->evidence, operation) == ANSWER_SERVED;
}

const struct operation *measures_stale_read(const struct measures *measures, uint32_t rank) {
    const struct samples *versions = &lazy_staleness(measures)->versions;
    if (rank >= versions->count) {
        return NULL;
    }
    const struct sample *sample = &versions->items[versions->count - 1 - rank];
    return sample->value > 0 ? &measures->evidence.history->operations[sample->operation] : NULL;
}

struct stalest_read measures_stalest_read(const struct measures *measures, const struct window *window,
                                          uint32_t workload, sim_time least) {
    const struct filter filter = {&measures->evidence, window, FILTER_ANY, workload, FILTER_ANY};
    const struct samples *ages = &lazy_staleness(measures)->age;
    struct stalest_read stalest = {0};
    for (uint32_t i = 0; i < ages->count; i++) {
        if (samples_is_chosen(&ages->items[i], &filter)) {
            stalest.judged++;
            stalest.outdated += ages->items[i].value >= least;
            /* The samples are ascending, so the last one is the stalest. */
            stalest.operation = ages->items[i].operation;
            stalest.age = ages->items[i].value;
        }
    }
    return stalest;
}

struct workload_counts measures_workload(const struct measures *measures, uint32_t workload) {
    struct workload_counts sum = {0};
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        const struct filter filter = {&measures->evidence, NULL, kind, workload, FILTER_ANY};
        struct tally_choice choice = lazy_clients(measures, &filter);
        struct tally_counts counts = tally_count(&choice);
        sum.count += counts.count;
        sum.ok += counts.ok;
        sum.changes += counts.changes;
    }
    return sum;
}

bool measures_has_kind(const struct measures *measures, enum operation_kind kind) {
    return lazy_occurs(measures, &(struct filter){&measures->evidence, NULL, kind, FILTER_ANY, FILTER_ANY});
}

static struct series_bucket *series_of(const struct measures *measures, const struct staleness *staleness,
                                       sim_time width, uint32_t *count) {
    const struct evidence *evidence = &measures->evidence;
    if (width == evidence->config->series_width) {
        return series_make(evidence, lazy_tally(measures, NULL), staleness, width, count);
    }
    struct pass *pass = pass_new_for(measures, &(struct window){NULL, &(struct interval){0, SIM_NEVER}, 1});
    series_add_borders(pass->tally, width, evidence->ended);
    pass_take_clients(pass, measures);
    struct series_bucket *buckets = series_make(evidence, pass->tally, staleness, width, count);
    pass_free(pass);
    return buckets;
}

struct series_bucket *measures_series(const struct measures *measures, sim_time width, uint32_t *count) {
    return series_of(measures, lazy_staleness(measures), width, count);
}

struct series_bucket *measures_series_counts(const struct measures *measures, sim_time width, uint32_t *count) {
    return series_of(measures, NULL, width, count);
}
