#include "sim/analysis/control.h"

#include "sim/analysis/analysis.h"
#include "sim/analysis/load/backlog_trend.h"
#include "sim/base/memory.h"

#include <math.h>
#include <stdlib.h>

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

struct control control_of_run(const struct run *run, struct backlogs *backlogs) {
    const struct backlog_growth growth = backlogs_find_growth(backlogs, false);
    return (struct control){backlogs, growth, copy_hits(hit_list_of(run)), analysis_cost_of(run)};
}

void control_carry(struct control *control, const struct run *run, struct parcel *parcel) {
    struct backlogs *backlogs = parcel->out == NULL ? backlogs_new(run) : control->backlogs;
    parcel_carry(parcel, control, sizeof *control);
    control->backlogs = backlogs;
    backlogs_carry(backlogs, parcel);
    control->hits.items =
        parcel_carry_array(parcel, control->hits.items, control->hits.count, sizeof *control->hits.items);
}

void control_free(struct control *control) {
    if (control->backlogs != NULL) {
        backlogs_free(control->backlogs);
        free((void *)control->hits.items);
    }
}

struct backlog_trouble control_compare_backlogs(const struct control *control, const struct run *run,
                                                const struct backlogs *own, struct backlog_growth growth) {
    const bool grows = growth.per_second > 0;
    const enum backlog_trend in_control = backlog_trend_find(run, true, control->backlogs, &control->growth);
    if (in_control != BACKLOG_SETTLES) {
        const double usual = backlogs_last_level(control->backlogs, &control->growth);
        const bool has_half = 2 * backlogs_last_level(own, &control->growth) >= usual;
        const bool is_unsure = in_control == BACKLOG_UNKNOWN && !growth.is_clear;
        return (struct backlog_trouble){control->growth, grows || has_half, true, is_unsure};
    }
    if (growth.worked_off_at > 0) {
        return (struct backlog_trouble){.growth = growth};
    }
    if (grows && control->backlogs != NULL) {
        const double usual = backlogs_last_level(control->backlogs, &growth); /* it varies by about its root */
        if (backlogs_last_level(own, &growth) <= usual + sqrt(usual)) {
            return (struct backlog_trouble){.is_in_run = false};
        }
    }
    const enum backlog_trend in_run = backlog_trend_find(run, false, own, &growth);
    if (in_run == BACKLOG_SETTLES) {
        return (struct backlog_trouble){.is_in_run = false};
    }
    return (struct backlog_trouble){growth, true, false, in_run == BACKLOG_UNKNOWN};
}
