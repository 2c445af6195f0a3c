#include "sim/evaluate/control_run.h"

#include "sim/analysis/load/backlog_trend.h"
#include "sim/base/interrupt.h"
#include "sim/base/memory.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/run/crash.h"

#include <math.h>
#include <stdlib.h>

#define MOST_REPEATED_EVENTS 2e6

static sim_time grain_of(const struct scenario *scenario) {
    enum { GRAINS = 1000 };
    return scenario->duration / GRAINS + 1;
}

void hit_list_watch(struct run *run) {
    const struct scenario *scenario = run->scenario;
    node_id *first_clients = memory_new(scenario->workload_count, sizeof *first_clients);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        first_clients[i] = scenario->workloads[i].first_client;
    }
    cluster_watch_limits(run->cluster, grain_of(scenario), first_clients, scenario->workload_count);
    free(first_clients);
}

struct hit_list hit_list_of(const struct run *run) {
    struct hit_list list = {.grain = grain_of(run->scenario)};
    list.items = cluster_limit_hits(run->cluster, &list.count);
    return list;
}

static struct hit_list copy_hits(struct hit_list list) {
    struct limit_hits *items = memory_new(list.count, sizeof *items);
    for (uint32_t i = 0; i < list.count; i++) {
        items[i] = list.items[i];
    }
    list.items = items;
    return list;
}

void twin_free(struct twin *twin) {
    if (twin->backlogs != NULL) {
        backlogs_free(twin->backlogs);
        free((void *)twin->hits.items);
    }
}

bool twin_is_needed(const struct run *run) {
    if (run->was_stopped || world_is_stopped(run->world)) {
        return false;
    }
    return run->scenario->workload_count > 0 && periods_find(run->scenario).count > 0;
}

const char *twin_obstacle(const struct run *run, bool can_matter) {
    if (scenario_has_programs(run->scenario)) {
        return "real programs take too long for a second run";
    }
    if ((double)run->events > MOST_REPEATED_EVENTS && !can_matter) {
        return "a run of over two million events is repeated only if its verdict depends on that";
    }
    if (!range_can_spare(room_for_run())) {
        return "there is too little memory for a second run";
    }
    return NULL;
}

struct twin twin_continue(struct run *run, struct backlogs *backlogs, struct request_collector *collector,
                          struct table_measuring *table) {
    run->watcher = NULL;
    cluster_cancel_faults(run->cluster);
    run_stop_judging(run);
    backlogs_follow(backlogs, run);
    if (!run->was_stopped) {
        run_until(run, run->scenario->duration);
    }
    run_finish_measures(run);
    if (run->was_stopped && interrupt_is_asked()) {
        requests_abandon(collector);
        backlogs_free(backlogs);
        return (struct twin){.backlogs = NULL};
    }
    table_take_twin(table, run, collector);
    return (struct twin){backlogs, backlogs_find_growth(backlogs, false), copy_hits(hit_list_of(run)),
                         twin_cost_of(run)};
}

struct twin twin_repeat(const struct run *run, const struct choice_setting *setting, struct table_measuring *table) {
    const struct run_options options = {
        .tie_salt = run->options.tie_salt, .is_lean = run->options.is_lean, .skips_claims = true};
    struct run *calm = run_prepare(run->scenario, &options);
    hit_list_watch(calm);
    const struct twin twin = twin_continue(calm, backlogs_new(calm), requests_begin(calm, setting), table);
    run_free(calm);
    crash_about(run->cluster);
    return twin;
}

bool twin_is_small(const struct run *run, sim_time at) {
    return (double)world_events(run->world) * (double)run->scenario->duration <= MOST_REPEATED_EVENTS * (double)at;
}

void twin_carry(struct twin *twin, const struct run *run, struct parcel *parcel) {
    struct backlogs *backlogs = parcel->out == NULL ? backlogs_new(run) : twin->backlogs;
    parcel_carry(parcel, twin, sizeof *twin);
    twin->backlogs = backlogs;
    backlogs_carry(backlogs, parcel);
    twin->hits.items = parcel_carry_array(parcel, twin->hits.items, twin->hits.count, sizeof *twin->hits.items);
}

struct backlog_trouble twin_compare_backlogs(const struct twin *twin, const struct run *run, const struct backlogs *own,
                                             struct backlog_growth growth) {
    const bool grows = growth.words.text[0] != '\0';
    const enum backlog_trend in_twin = backlog_trend_find(run, true, twin->backlogs, &twin->growth);
    if (in_twin != BACKLOG_SETTLES) {
        const double usual = backlogs_last_level(twin->backlogs, &twin->growth);
        const bool has_half = 2 * backlogs_last_level(own, &twin->growth) >= usual;
        const bool is_unsure = in_twin == BACKLOG_UNKNOWN && !growth.is_clear;
        return (struct backlog_trouble){twin->growth.words, grows || has_half, true, is_unsure};
    }
    if (grows && twin->backlogs != NULL) {
        const double usual = backlogs_last_level(twin->backlogs, &growth); /* it varies by about its root */
        if (backlogs_last_level(own, &growth) <= usual + sqrt(usual)) {
            return (struct backlog_trouble){.is_in_run = false};
        }
    }
    const enum backlog_trend in_run = backlog_trend_find(run, false, own, &growth);
    if (in_run == BACKLOG_SETTLES) {
        return (struct backlog_trouble){.is_in_run = false};
    }
    return (struct backlog_trouble){growth.words, true, false, in_run == BACKLOG_UNKNOWN};
}

double twin_cost_of(const struct run *run) {
    double cost;
    const struct window *all = measures_find_window(run->measures, "all");
    return run->scenario->price_count > 0 && measures_value(run->measures, "cost.per_million_ops", all, &cost) ? cost
                                                                                                               : 0;
}
