#include "sim/measure/pass.h"

#include "sim/base/memory.h"
#include "sim/load/feed_sample.h"
#include "sim/load/judged.h"
#include "sim/load/quota.h"
#include "sim/measure/additions.h"
#include "sim/measure/clients/series.h"
#include "sim/measure/internal.h"

#include <assert.h>
#include <stdlib.h>

enum { FETCHED = 64 }; /* operations whose keys are fetched into the cache together */

/* ---- Beginning ---- */

static struct pass *make(const struct measures *measures, struct interval time) {
    const struct measures_config *config = measures->evidence.config;
    struct pass *pass = memory_new(1, sizeof *pass);
    pass->tally = tally_new(config->most_exact != 0 ? config->most_exact : TALLY_MOST_EXACT, config->outage_after);
    pass->time = time;
    spread_round(&pass->latencies);
    return pass;
}

static void add_borders(struct tally *tally, const struct window *window) {
    for (uint32_t i = 0; i < window->count; i++) {
        tally_add_border(tally, window->intervals[i].from);
        tally_add_border(tally, window->intervals[i].until);
    }
}

/* Consumers look at their old operations, and error budgets need all of them. */
static bool can_release(const struct measures_config *config) {
    bool can = config->is_lean && config->needs < NEEDS_ALL;
    for (uint32_t w = 0; w < config->workload_count; w++) {
        can = can && !workload_has_messages(&config->workloads[w]) && config->workloads[w].objective.share <= 0;
    }
    return can;
}

struct pass *pass_new(const struct measures *measures) {
    const struct measures_config *config = measures->evidence.config;
    struct pass *pass = make(measures, (struct interval){0, SIM_NEVER});
    pass->taker = measures->taker;
    tally_add_border(pass->tally, config->warmup);
    for (uint32_t i = 0; i < config->phase_count; i++) {
        const struct phase_config *phase = &config->phases[i];
        tally_add_border(pass->tally, phase->at);
        tally_add_border(pass->tally, phase->length < SIM_NEVER - phase->at ? phase->at + phase->length : SIM_NEVER);
    }
    add_borders(pass->tally, &(struct window){NULL, config->own_intervals, config->own_interval_count});
    for (uint32_t w = 0; w < config->workload_count; w++) {
        if (workload_kinds[config->workloads[w].kind].start != NULL) { /* rates end where the audit's pause begins */
            tally_add_border(pass->tally, config->workloads[w].until);
        }
    }
    if (config->series_width > 0) {
        series_add_borders(pass->tally, config->series_width, config->duration);
    }
    pass->leaves_out_reads = can_release(config) && config->needs == NEEDS_WRITES && !load_is_sampled(measures->load) &&
                             fresh_reads_can_be_found(&measures->evidence);
    pass->releases = pass->leaves_out_reads || (can_release(config) && load_is_sampled(measures->load));
    if (pass->releases) {
        load_begin_sifting(measures->load);
    }
    if (pass->leaves_out_reads) {
        struct arena *arena = world_state(cluster_world(measures->cluster));
        pass->fresh_reads = (struct fresh_reads){
            .arena = arena, .newest = arena_alloc(arena, measures->recorder->system_count * sizeof(struct number_map))};
    }
    return pass;
}

struct pass *pass_new_for(const struct measures *measures, const struct window *window) {
    assert(!measures->evidence.config->is_lean && window->count > 0);
    struct pass *pass =
        make(measures, (struct interval){window->intervals[0].from, window->intervals[window->count - 1].until});
    add_borders(pass->tally, window);
    pass->notes = measures->edges->notes.count;
    return pass;
}

void pass_free(struct pass *pass) {
    if (pass != NULL) {
        tally_free(pass->tally);
        spread_free(&pass->latencies);
        free(pass);
    }
}

bool pass_reaches(const struct pass *pass, sim_time from, sim_time until) {
    return from < pass->time.until && until >= pass->time.from;
}

/* ---- Clients ---- */

/* True for a read that is left out because it is fresh. Requests without data are only needed if they fail. */
static bool sift(struct pass *pass, const struct measures *measures, const struct operation *operation) {
    bool is_kept = load_judges(measures->load, operation), is_fresh = false;
    if (is_kept && pass->leaves_out_reads) {
        const struct history *judged = load_judged(measures->load);
        bool is_long = judged->count >= PASS_SHORT_HISTORY;
        is_fresh = fresh_reads_take(&pass->fresh_reads, &measures->evidence, judged, operation) && is_long;
        is_kept = !is_fresh && !(is_long && operation->kind == OP_REQUEST && operation->outcome == OUTCOME_OK);
    }
    load_sift(measures->load, is_kept);
    return is_fresh;
}

static void take_operation(struct pass *pass, const struct measures *measures, const struct operation *operation) {
    bool is_fresh = pass->releases && sift(pass, measures, operation), is_ok = operation->outcome == OUTCOME_OK;
    if (pass->taker.take != NULL) {
        pass->taker.take(pass->taker.context, operation, is_fresh);
    }
    if (feed_sample_weight(operation) == 0) {
        return;
    }
    node_id client = measures->recorder->node_count + operation->process;
    bool has_region = operation->process < cluster_configuration(measures->cluster)->client_count;
    struct tally_subject subject = {.source = TALLY_CLIENTS,
                                    .kind = operation->kind,
                                    .workload = operation->workload,
                                    .region =
                                        has_region ? cluster_region_of(measures->cluster, client) : CONFIG_NO_REGION,
                                    .detail = operation->kind == OP_REQUEST ? operation->offset : 0};
    const struct measures_config *config = measures->evidence.config;
    if (config->splits_homes && subject.region != CONFIG_NO_REGION &&
        config->workloads[operation->workload].keys.kind == KEYS_HOMES) {
        const struct keys_config *keys = &config->workloads[operation->workload].keys;
        const uint32_t home = keys_home_of(keys, operation->key);
        subject.home = (uint8_t)(home + 1);
        subject.is_foreign = home != keys->homes[subject.region];
    }
    tally_add_operation(pass->tally, subject, &measures->evidence, operation, is_fresh);
    if (!pass->is_complete && !operation_is_left_out(operation) &&
        operation->invoked >= measures->evidence.config->warmup &&
        evidence_is_counted(&measures->evidence, operation->kind, operation->workload)) {
        uint32_t all = feed_sample_weight(operation);
        *(is_ok ? &pass->ok : &pass->failed) += all;
        if (is_ok) {
            spread_add(&pass->latencies, operation->completed - operation->invoked);
        }
    }
}

/* Fetches for the operations from the next one on. */
static void fetch_operations(const struct pass *pass, const struct measures *measures) {
    uint32_t left = load_count(measures->load) - pass->operations;
    fresh_reads_fetch(&pass->fresh_reads, &measures->evidence, load_judged(measures->load),
                      load_numbered(measures->load, pass->operations), left < FETCHED ? left : FETCHED);
}

static void take_operations(struct pass *pass, const struct measures *measures, sim_time before) {
    const struct history *all = pass->is_complete && !pass->releases ? measures_all_operations(measures) : NULL;
    for (uint32_t count = all != NULL ? all->count : load_count(measures->load); pass->operations < count;
         pass->operations++) {
        const struct operation *operation =
            all != NULL ? &all->operations[pass->operations] : load_numbered(measures->load, pass->operations);
        if (operation->invoked >= before || (!pass->is_complete && !load_is_final(measures->load, pass->operations))) {
            break;
        }
        if (pass->leaves_out_reads && pass->operations % FETCHED == 0) {
            fetch_operations(pass, measures);
        }
        if (pass_reaches(pass, operation->invoked, operation->completed)) {
            take_operation(pass, measures, operation);
        }
    }
    if (pass->releases) {
        load_release(measures->load);
    }
}

/* ---- The pass ---- */

/* Counters are read wherever a window begins or ends. */
static void take_borders(struct pass *pass, const struct measures *measures) {
    for (const struct traffic_notes *notes = &measures->edges->notes; pass->notes < notes->count; pass->notes++) {
        tally_add_border(pass->tally, notes->items[pass->notes].at);
    }
}

static void take_added(struct pass *pass, const struct measures *measures, sim_time before) {
    FOR_ADDITIONS(it, metric_additions, take_records) {
        (*it)->take_records(pass, measures, before);
    }
}

/* The present instant may still become a border. */
void pass_follow(struct pass *pass, const struct measures *measures) {
    sim_time now = world_now(cluster_world(measures->cluster));
    take_borders(pass, measures);
    take_operations(pass, measures, now);
    if (measures->evidence.config->is_lean) {
        take_added(pass, measures, now);
    }
}

void pass_take_clients(struct pass *pass, const struct measures *measures) {
    pass->is_complete = true;
    take_operations(pass, measures, pass->time.until);
}

void pass_complete(struct pass *pass, const struct measures *measures) {
    if (pass->is_complete) {
        return;
    }
    take_borders(pass, measures);
    tally_add_border(pass->tally, measures->evidence.ended);
    pass_take_clients(pass, measures);
    take_added(pass, measures, SIM_NEVER);
}
