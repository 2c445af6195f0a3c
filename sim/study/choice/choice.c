#include "sim/study/choice/choice.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/feed_facts.h"
#include "sim/analysis/survival/survival.h"
#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/base/visible.h"
#include "sim/check/trait_values.h"
#include "sim/evaluate/seed_sensitivity.h"
#include "sim/report/design/simulated.h"
#include "sim/report/design/survival_words.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"
#include "sim/statistics/statistics.h"
#include "sim/study/choice/enough_seeds.h"
#include "sim/study/choice/fan_out_rows.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

struct choice *choice_new(uint64_t wanted_seeds) {
    struct choice *choice = memory_new(1, sizeof *choice);
    choice->wanted_seeds = wanted_seeds;
    return choice;
}

void choice_free(struct choice *choice) {
    for (uint32_t i = 0; choice != NULL && i < choice->row_count; i++) {
        for (uint32_t k = 0; k < choice->rows[i].seed_count; k++) {
            free(choice->rows[i].seeds[k].figures);
        }
        free(choice->rows[i].seeds);
        free(choice->rows[i].survives_json);
    }
    if (choice != NULL) {
        free(choice->first_seeds);
    }
    free(choice);
}

static void add_goals(struct choice_row *row, const struct scenario *scenario) {
    const struct latency_goals goals = latency_goals_of(scenario);
    memcpy(row->goal_median_s, goals.median_s, sizeof row->goal_median_s);
    memcpy(row->goal_p99_s, goals.p99_s, sizeof row->goal_p99_s);
}

static uint32_t find_place(struct choice *choice, const char *name) {
    const struct phrase place = phrase_of("%s", name);
    uint32_t at = 0;
    while (at < choice->place_count && strcmp(choice->places[at].text, place.text) != 0) {
        at++;
    }
    if (at == choice->place_count && at < CHOICE_MOST_PLACES) {
        choice->places[choice->place_count++] = place;
    }
    return at;
}

static void add_nodes(struct choice *choice, struct choice_row *row, const struct scenario *scenario,
                      const struct system_config *system) {
    row->needs_clocks = row->needs_clocks || reads_under_lease(system);
    row->has_holders = row->has_holders || trait_nodes(system, TRAIT_READ_LEASES) != 0;
    for (uint32_t i = 0; system->regions != NULL && i < system->nodes - system->client_nodes; i++) {
        const uint32_t region = system->regions[i];
        const uint32_t place = region != CONFIG_NO_REGION ? find_place(choice, region_place(&scenario->network, region))
                                                          : CHOICE_MOST_PLACES;
        if (place < CHOICE_MOST_PLACES) {
            row->nodes[place]++;
            row->regions[place] = region;
        }
    }
}

static struct phrase witness_words(const struct scenario *scenario, const struct system_config *system) {
    const uint64_t witnesses = system->regions != NULL ? trait_nodes(system, TRAIT_WITNESSES) : 0;
    struct phrase list = {""};
    for (uint64_t left = witnesses; left != 0; left &= left - 1) {
        const uint32_t region = system->regions[__builtin_ctzll(left)];
        const char *place = region != CONFIG_NO_REGION ? region_place(&scenario->network, region) : "";
        if (strstr(list.text, place) == NULL) {
            list = phrase_of("%s%s%s", list.text, list.text[0] != '\0' ? " and " : "", place);
        }
    }
    if (list.text[0] == '\0') {
        return list;
    }
    return phrase_of("%s in %s", __builtin_popcountll(witnesses) == 1 ? "A witness" : "Witnesses", list.text);
}

static void add_feed(struct choice *choice, struct choice_row *row, const struct scenario *scenario,
                     const struct system_config *feed) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (system_uses(feed, i)) {
            add_nodes(choice, row, scenario, &scenario->systems[i]);
        }
    }
    row->data_places = feed_data_places(scenario, feed);
    row->threshold = feed_threshold(feed);
    row->feed = feed_design_of(scenario, feed);
}

/* Routers and feeds hold no data, so such a design has the nodes of the systems that do. */
static void add_stores(struct choice *choice, struct choice_row *row, const struct scenario *scenario,
                       const struct system_config *target) {
    if (system_is_feed(target)) {
        add_feed(choice, row, scenario, target);
        return;
    }
    if (target->model->home == NULL) {
        add_nodes(choice, row, scenario, target);
        row->duties = witness_words(scenario, target);
        if ((target->model->operations & 1u << OP_WRITE) != 0) {
            struct single_point *points;
            const uint32_t count = survival_find_single_points(scenario, scenario->workloads[0].target, &points);
            row->fatal_places = survival_name_points(scenario, points, count);
            free(points);
        }
        if (traits_apply(&(struct traits){.model = target->model, .params = target->params}, "stale_reads=any")) {
            row->duties = phrase_of("%s%sReads are local, and nothing bounds their age", row->duties.text,
                                    row->duties.text[0] != '\0' ? ". " : "");
        }
        return;
    }
    for (uint32_t i = 0; i < target->use_count; i++) {
        if (target->uses[i].system != UINT32_MAX) {
            const struct system_config *group = &scenario->systems[target->uses[i].system];
            add_nodes(choice, row, scenario, group);
            if (scenario->workloads[0].keys.kind == KEYS_HOMES && traits_integer(group, "learners") > 0) {
                row->duties = phrase_of("Learners keep copies of each region's keys in the other regions");
            } else if (scenario->workloads[0].keys.kind == KEYS_HOMES &&
                       traits_have(&(struct traits){.model = group->model, .params = group->params},
                                   TRAIT_READS_NEARBY)) {
                row->duties = phrase_of("It has no learners, so a key is read nearby only in regions with its voters");
            }
        }
    }
}

static struct phrase visible_name(const char *name) {
    struct text visible = {0};
    text_add_visible(&visible, name);
    const struct phrase phrase = phrase_of("%s", visible.length > 0 ? visible.bytes : "");
    text_free(&visible);
    return phrase;
}

/* "": the period has several faults, or is a phase. */
static struct phrase name_only_fault(const struct scenario *scenario, const struct fault_periods *periods,
                                     uint32_t index) {
    const char *name = "";
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->fault_count && index < periods->count; i++) {
        if (periods_index(scenario, periods, &scenario->faults[i]) == index) {
            name = scenario->faults[i].name;
            count++;
        }
    }
    return visible_name(count == 1 ? name : "");
}

/* The words for a period whose faults hit nodes with other names in each design. */
static struct phrase shared_fault_words(const struct choice *choice, uint32_t period) {
    if (choice->by_places[period].text[0] != '\0') {
        return choice->by_places[period];
    }
    if (choice->fault_names[period].text[0] != '\0') {
        return phrase_of("during \"%s\"", choice->fault_names[period].text);
    }
    return period == 1 ? phrase_of("while each design's own fault lasts")
                       : phrase_of("while each design's fault number %u lasts", period);
}

static void add_periods(struct choice *choice, struct choice_row *row, const struct scenario *scenario) {
    const struct fault_periods periods = periods_find(scenario);
    const struct fault_config *fault = choice_fault(scenario);
    choice->periods[NORMAL_PERIOD].during = phrase_of("without a fault");
    const uint32_t count = periods.count + periods.phase_count;
    for (uint32_t i = 0; i < count; i++) {
        const struct period_words words = periods_describe(scenario, &periods, i);
        struct period_words *shared = &choice->periods[1 + i];
        const struct phrase name = name_only_fault(scenario, &periods, i);
        const struct phrase by_places = periods_during_by_places(scenario, &periods, i);
        if (strcmp(choice->by_places[1 + i].text, by_places.text) != 0) {
            choice->by_places[1 + i] = (struct phrase){""};
        }
        if (1 + i >= choice->period_count) {
            *shared = words;
            choice->by_places[1 + i] = by_places;
            choice->fault_names[1 + i] = name;
        } else if (strcmp(shared->during.text, words.during.text) != 0) {
            if (strcmp(choice->fault_names[1 + i].text, name.text) != 0) {
                choice->fault_names[1 + i] = (struct phrase){""};
            }
            shared->during = shared_fault_words(choice, 1 + i);
            shared->span = shared->during;
        }
        shared->is_phase = shared->is_phase && words.is_phase;
        shared->starts_differ = shared->starts_differ || shared->from_s != words.from_s;
        shared->spares_clients = shared->spares_clients || words.spares_clients;
        shared->has_stretches = shared->has_stretches || words.has_stretches;
        shared->late_s = fmax(shared->late_s, words.late_s);
        shared->length_s = shared->length_s == words.length_s ? words.length_s : 0;
    }
    choice->period_count = 1 + count > choice->period_count ? 1 + count : choice->period_count;
    const uint32_t index = fault != NULL ? periods_index(scenario, &periods, fault) : periods.count;
    row->main_period = index < periods.count ? 1 + index : NORMAL_PERIOD;
}

static void add_limits(struct choice *choice, const struct scenario *scenario) {
    const struct fault_periods periods = periods_find(scenario);
    const struct longest_way way = limits_longest_way(scenario);
    const bool is_first = choice->row_count == 1;
    if (is_first || way.time_s < choice->longest_way.time_s) {
        choice->longest_way = way;
    }
    for (uint32_t i = 0; i < MOST_FAULT_PERIODS; i++) {
        const bool divides = i < periods.count && limits_divides_clients(scenario, &periods, i);
        choice->divides_clients[1 + i] = divides && (is_first || choice->divides_clients[1 + i]);
    }
}

static void add_facts(struct choice_row *row, const struct scenario *scenario) {
    const struct survival survival = survival_of(scenario);
    struct text json = {0};
    survival_put(scenario, &survival, NULL, &(struct json_writer){.out = &json, .is_part = true});
    row->survives_json = json.bytes;
    row->survives = visible_name(survival_words(scenario, &survival).text);
    assumed_list_facts(scenario, &row->facts);
    for (int fact = 0; fact < FACTS_OF_DESIGN; fact++) {
        row->facts.of[fact] = visible_name(row->facts.of[fact].text);
    }
    row->has_rivals = scenario->designs.count > 1;
}

struct choice_row *choice_add_row(struct choice *choice, const char *name, const struct scenario *scenario) {
    assert(choice->row_count < DESIGNS_MOST);
    struct choice_row *row = &choice->rows[choice->row_count++];
    const struct named_designs *designs = &scenario->designs;
    choice_setting_add(&choice->setting, scenario);
    add_periods(choice, row, scenario);
    add_limits(choice, scenario);
    if (scenario->workload_count > 0) {
        const struct system_config *system = &scenario->systems[scenario->workloads[0].target];
        add_stores(choice, row, scenario, system);
        row->staleness_bound_s = (double)trait_staleness_bound(scenario->systems, system) / 1e9;
        row->orders_by_clocks = orders_by_clocks(system);
        row->risks_last_writes = claimed_risks_last_writes(scenario, system);
        row->electing_quorum = flexible_electing_quorum(system);
        if (scenario->workloads[0].policy.route == ROUTE_NEAREST &&
            scenario->workloads[0].policy.retries.timeout != SIM_NEVER) {
            row->nearest_timeout_s = (double)scenario->workloads[0].policy.retries.timeout / 1e9;
        }
    }
    row->has_latency_goal = goals_limit_latency(scenario);
    row->has_lucky_leader = seeds_place_leader(scenario);
    add_goals(row, scenario);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        choice->is_closed = choice->is_closed || scenario->workloads[i].arrivals == ARRIVALS_CLOSED;
    }
    choice->is_estimated = choice->is_estimated || regions_are_estimated(&scenario->network);
    row->name = visible_name(name);
    row->is_never_stale = claimed_holds(scenario, "linearizable") && choice_meets_conditions(scenario, "linearizable");
    if (scenario->workload_count > 0 && claimed_by_author(scenario, scenario->workloads[0].target)) {
        row->is_never_stale = true; /* the runs must agree: choice_is_never_stale */
    }
    row->quorums_overlap = quorums_always_overlap(scenario) && choice_meets_conditions(scenario, "read-your-writes");
    row->is_never_stale = row->is_never_stale || row->quorums_overlap;
    add_facts(row, scenario);
    if (!row->is_never_stale && scenario->workload_count > 0) {
        row->stale_reason = stale_reason_of(scenario);
    }
    row->defaults = phrase_of("%s", designs->own_defaults);
    row->kind = simulated_kind(scenario);
    row->simulated = visible_name(simulated_design(scenario).text); /* it may name another design */
    row->clients = simulated_clients(scenario);
    row->decisive = simulated_parameters(scenario);
    if (choice->row_count == 1) {
        choice->defaults = phrase_of("%s", designs->shared_defaults);
    } else if (designs->shared_defaults[0] != '\0' && strcmp(choice->defaults.text, designs->shared_defaults) != 0) {
        row->defaults = phrase_of("%s%s%s", designs->own_defaults, designs->own_defaults[0] != '\0' ? "; " : "",
                                  designs->shared_defaults);
    }
    return row;
}

void choice_add_run(struct choice_row *row, uint64_t seed, const struct run_figures *figures) {
    uint32_t at = row->seed_count;
    row->seeds = memory_grow(row->seeds, row->seed_count++, sizeof *row->seeds);
    for (; at > 0 && row->seeds[at - 1].seed > seed; at--) {
        row->seeds[at] = row->seeds[at - 1];
    }
    const size_t bytes = offsetof(struct run_figures, report.findings) + findings_bytes(&figures->report.findings);
    row->seeds[at] = (struct seed_figures){seed, memcpy(memory_new(bytes, 1), figures, bytes)};
}

void choice_add_report(struct choice_row *row, uint64_t seed, const struct run_report *report) {
    struct run_figures *figures = memory_new(1, sizeof *figures);
    figures->report = *report;
    choice_add_run(row, seed, figures);
    free(figures);
}

struct choice *choice_of_run(const struct run *run, const struct run_report *report) {
    struct choice *choice = choice_new(1);
    choice_add_report(choice_add_row(choice, run->scenario->title, run->scenario), run->seed, report);
    choice_pool(choice, run->seed);
    return choice;
}

struct finding_groups choice_group_findings(const struct choice *choice) {
    const struct findings *pools[DESIGNS_MOST];
    for (uint32_t i = 0; i < choice->row_count; i++) {
        pools[i] = &choice->rows[i].findings;
    }
    return findings_group(pools, choice->row_count);
}

void choice_run(struct scenario *scenario, uint64_t seed, const struct choice_setting *setting,
                struct run_figures *figures) {
    scenario->seed = seed;
    struct run *run = evaluate(scenario, &(struct run_options){.checks = CHECKS_DEFER_SOMETIMES | CHECKS_TRADE_OFFS},
                               &(struct evaluation_plan){.setting = setting, .measures_periods = true});
    run_report_take(run, NULL, &figures->report);
    run_figures_measure(run, true, figures);
    run_free(run);
}

/* ---- Pooling ---- */

static int compare_values(const void *a, const void *b) {
    return compare_real(*(const double *)a, *(const double *)b);
}

/* Leaves out NAN, and reorders the values. */
static double median_of(double *values, uint32_t count) {
    uint32_t known = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!isnan(values[i])) {
            values[known++] = values[i];
        }
    }
    qsort(values, known, sizeof *values, compare_values);
    return known > 0 ? values[(known - 1) / 2] : (double)NAN;
}

static double share_of(double part, double whole) {
    return whole > 0 ? part / whole : (double)NAN;
}

static const struct period_cells *period_of(const struct choice_row *row, uint32_t run, uint32_t period) {
    return &row->seeds[run].figures->report.cells.periods[period];
}

/* The median over the runs of the double at `offset` in their periods; NAN if failures reach it. */
static double pool_time(const struct choice_row *row, uint32_t period, size_t offset, double *values) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < row->runs; i++) {
        if (period_of(row, i, period)->has_happened) {
            memcpy(&values[count++], (const char *)period_of(row, i, period) + offset, sizeof *values);
        }
    }
    const double median = median_of(values, count);
    return isfinite(median) ? median : (double)NAN;
}

/* The values of the double at `offset` in the runs that have one. Returns their number. */
static uint32_t collect(const struct choice_row *row, uint32_t period, size_t offset, double *values) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < row->runs; i++) {
        memcpy(&values[count], (const char *)period_of(row, i, period) + offset, sizeof *values);
        count += period_of(row, i, period)->has_happened && !isnan(values[count]);
    }
    return count;
}

/* Half the width of the interval of their mean. */
static double pool_noise(const struct choice_row *row, uint32_t period, size_t offset, double *values) {
    const uint32_t count = collect(row, period, offset, values);
    if (count < 2) {
        return 0;
    }
    const struct estimate mean = statistics_mean_t(values, count, 0.95);
    return (mean.high - mean.low) / 2;
}

/* Twice the standard error. Student's interval of two or three seeds is so wide that it would mark steady figures. */
static double spread_of(const double *values, uint32_t count) {
    if (count < 2) {
        return 0;
    }
    return 2 * sqrt(statistics_variance(values, count) / count);
}

static double pool_spread(const struct choice_row *row, uint32_t period, size_t offset, double *values) {
    return spread_of(values, collect(row, period, offset, values));
}

static double pool_failed_spread(const struct choice_row *row, uint32_t period, uint32_t region, uint32_t access,
                                 double *values) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct cell *cell = &period_of(row, i, period)->cells[region][access];
        if (cell->asked > 0) {
            values[count++] = cell_failed_share(cell);
        }
    }
    return spread_of(values, count);
}

static double count_normally(const struct choice_row *row, uint32_t region, uint32_t access) {
    double asked = 0;
    for (uint32_t i = 0; i < row->runs; i++) {
        asked += period_of(row, i, NORMAL_PERIOD)->cells[region][access].asked;
    }
    return asked;
}

static void pool_cells(const struct choice *choice, struct choice_row *row, uint32_t period, double *values) {
    struct row_period *pooled = &row->periods[period];
    struct cell all = {0}, others = {0}, regions[CHOICE_MOST_REGIONS] = {{0}};
    for (uint32_t index = 0; index < choice->setting.region_count * ACCESS_COUNT; index++) {
        const uint32_t region = index / ACCESS_COUNT, access = index % ACCESS_COUNT;
        const size_t offset = offsetof(struct period_cells, cells) + index * sizeof(struct cell);
        struct cell sum = {0};
        for (uint32_t i = 0; i < row->runs; i++) {
            cell_add(&sum, &period_of(row, i, period)->cells[region][access]);
        }
        pooled->cells[region][access] = (struct row_cell){
            .failed = share_of(sum.failed, sum.asked),
            .waited = share_of(sum.waited, sum.asked),
            .median_s = pool_time(row, period, offset + offsetof(struct cell, median_s), values),
            .p99_s = pool_time(row, period, offset + offsetof(struct cell, p99_s), values),
            .stop_s = pool_time(row, period, offset + offsetof(struct cell, stop.length_s), values),
            .noise_s = pool_noise(row, period, offset + offsetof(struct cell, median_s), values),
            .median_spread_s = pool_spread(row, period, offset + offsetof(struct cell, median_s), values),
            .p99_spread_s = pool_spread(row, period, offset + offsetof(struct cell, p99_s), values),
            .failed_spread = pool_failed_spread(row, period, region, access, values)};
        const double weight = choice->periods[period].has_stretches ? count_normally(row, region, access) : 0;
        if (weight > 0 && sum.asked > 0) { /* the worst times of reads and of writes may differ in length */
            sum = (struct cell){.asked = weight, .failed = weight * sum.failed / sum.asked};
        }
        cell_add(&regions[region], &sum);
    }
    pooled->worst_region_failed = (double)NAN;
    for (uint32_t i = 0; i < choice->setting.region_count; i++) {
        pooled->worst_region_failed = fmax(pooled->worst_region_failed, share_of(regions[i].failed, regions[i].asked));
    }
    for (uint32_t i = 0; i < row->runs; i++) {
        cell_add(&others, &period_of(row, i, period)->others);
        all.asked += period_of(row, i, period)->all_asked;
        all.failed += period_of(row, i, period)->all_failed;
    }
    pooled->others_failed = share_of(others.failed, others.asked);
    pooled->failed = share_of(all.failed, all.asked);
}

/* The median over the runs of the double at `offset`. Of two middle values, the greater one counts. */
static double pool_worse(const struct choice_row *row, uint32_t period, size_t offset, double *values) {
    for (uint32_t i = 0; i < row->runs; i++) {
        memcpy(&values[i], (const char *)period_of(row, i, period) + offset, sizeof *values);
        values[i] = period_of(row, i, period)->has_happened ? -values[i] : (double)NAN;
    }
    return -median_of(values, row->runs);
}

static void pool_stops(const struct choice *choice, struct choice_row *row, uint32_t period, double *values) {
    struct row_period *pooled = &row->periods[period];
    enum { LEAST_FOR_STOP = 3 }; /* with fewer requests, a run without a stop shows nothing */
    bool is_always_down = row->runs > 0;
    double asked = 0;
    pooled->stop_s = (double)NAN;
    if (period != NORMAL_PERIOD && !choice->periods[period].is_phase) {
        pooled->stop_s = pool_worse(row, period, offsetof(struct period_cells, stop.length_s), values);
        pooled->stop_spread_s = pool_spread(row, period, offsetof(struct period_cells, stop.length_s), values);
    }
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct period_cells *one = period_of(row, i, period);
        asked += one->all_asked;
        pooled->worst_stop_s = fmax(pooled->worst_stop_s, one->stop.length_s);
        pooled->is_stop_open |= one->stop.length_s == pooled->stop_s && one->stop.is_open;
        pooled->is_stop_unsure |= one->stop.length_s == pooled->stop_s && one->stop.is_unsure;
        is_always_down = is_always_down && one->outages[OUTAGE_OF_ALL].is_open;
        for (int kind = 0; kind < OUTAGE_KINDS; kind++) {
            if (one->outages[kind].length_s > pooled->outages[kind].length_s) {
                pooled->outages[kind] = one->outages[kind];
            }
            if (kind != OUTAGE_OF_ALL && !one->outages[kind].is_open) {
                pooled->pause_s = fmax(pooled->pause_s, one->outages[kind].length_s);
            }
        }
    }
    pooled->is_stop_unsure |= pooled->stop_s < SHORT_STOP_S && asked < LEAST_FOR_STOP * row->runs;
    pooled->down_from_s = is_always_down ? pooled->outages[OUTAGE_OF_ALL].from_s : 0;
}

static void pool_period(const struct choice *choice, struct choice_row *row, uint32_t period, double *values) {
    struct row_period *pooled = &row->periods[period];
    struct stale_reads stale = {0}, after = {0};
    *pooled = (struct row_period){0};
    pool_cells(choice, row, period, values);
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct period_cells *one = period_of(row, i, period);
        pooled->has_happened = pooled->has_happened || one->has_happened;
        pooled->has_touched = pooled->has_touched || one->has_touched;
        pooled->idle_faults = i == 0 || one->idle_faults < pooled->idle_faults ? one->idle_faults : pooled->idle_faults;
        stale.reads += one->stale.reads;
        stale.stale += one->stale.stale;
        pooled->oldest_s = fmax(pooled->oldest_s, one->oldest_s);
        after.reads += one->stale_after.reads;
        after.stale += one->stale_after.stale;
        causes_pool(&pooled->causes, &one->causes);
        pooled->lost_writes += one->lost_writes;
        pooled->split_keys += one->split_keys;
        pooled->unrecovered_runs += isinf(one->recovery_s) != 0;
        for (int symptom = 0; symptom < SYMPTOM_COUNT; symptom++) {
            pooled->lasting[symptom] |= one->lasting[symptom];
        }
        for (uint32_t place = 0; place < choice->place_count && one->has_happened; place++) {
            pooled->leader_runs[place] += row->nodes[place] > 0 && row->regions[place] == one->leader_region;
        }
    }
    pooled->stale = share_of((double)stale.stale, (double)stale.reads);
    pooled->lost_writes = share_of(pooled->lost_writes, row->runs);
    pooled->split_keys = share_of(pooled->split_keys, row->runs);
    pooled->stale_after = cells_stale_share(after);
    pooled->recovery_s = pool_worse(row, period, offsetof(struct period_cells, recovery_s), values);
    pool_stops(choice, row, period, values);
}

static struct leeway pool_leeway(const struct choice_row *row, uint32_t period, size_t offset, double median,
                                 double level, double *values) {
    if (enough_seeds_lack(row)) {
        return (struct leeway){fmax(median, 0), (double)INFINITY};
    }
    return leeway_of_median(median, values, isnan(median) ? 0 : collect(row, period, offset, values), level);
}

static struct leeway leeway_of_shares(double *shares, uint32_t runs, double level) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < runs; i++) {
        shares[count] = shares[i];
        count += isnan(shares[i]) ? 0 : 1;
    }
    const double both = leeway_of_mean(shares, count, level);
    return (struct leeway){both, both};
}

static void pool_leeways(const struct choice *choice, struct choice_row *row, uint32_t period, double level,
                         double *values) {
    struct row_period *pooled = &row->periods[period];
    for (uint32_t index = 0; index < choice->setting.region_count * ACCESS_COUNT; index++) {
        const uint32_t region = index / ACCESS_COUNT, access = index % ACCESS_COUNT;
        const size_t offset = offsetof(struct period_cells, cells) + index * sizeof(struct cell);
        struct row_cell *cell = &pooled->cells[region][access];
        cell->median_leeway =
            pool_leeway(row, period, offset + offsetof(struct cell, median_s), cell->median_s, level, values);
        cell->p99_leeway = pool_leeway(row, period, offset + offsetof(struct cell, p99_s), cell->p99_s, level, values);
        for (uint32_t i = 0; i < row->runs; i++) {
            const struct cell *one = &period_of(row, i, period)->cells[region][access];
            values[i] = share_of(one->failed, one->asked);
        }
        cell->failed_leeway = leeway_of_shares(values, row->runs, level);
    }
    pooled->stop_leeway =
        pool_leeway(row, period, offsetof(struct period_cells, stop.length_s), pooled->stop_s, level, values);
    pooled->recovery_leeway =
        pool_leeway(row, period, offsetof(struct period_cells, recovery_s), pooled->recovery_s, level, values);
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct stale_reads *one = &period_of(row, i, period)->stale;
        values[i] = share_of((double)one->stale, (double)one->reads);
    }
    pooled->stale_leeway = leeway_of_shares(values, row->runs, level);
}

/* Any two designs can differ in any cell. */
static double find_level(const struct choice *choice) {
    const double pairs = (double)choice->row_count * (choice->row_count - 1) / 2;
    return leeway_level(pairs * choice->period_count * choice->setting.region_count * ACCESS_COUNT);
}

static void pool_sides(const struct choice_setting *setting, struct choice_row *row) {
    const struct row_period *main = &row->periods[row->main_period];
    const uint32_t runs = row->main_period != NORMAL_PERIOD ? row->runs : 0;
    uint32_t regions[CHOICE_SIDES] = {0};
    for (uint32_t region = 0; region < setting->region_count; region++) {
        regions[setting->regions[region].is_cut_off ? SIDE_CUT_OFF : SIDE_REST] |= 1u << region;
    }
    for (int i = 0; i < CHOICE_SIDES * ACCESS_COUNT; i++) {
        const int side = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        struct cell sum = {0};
        for (uint32_t run = 0; run < runs; run++) {
            const struct cell one = cells_sum(period_of(row, run, row->main_period), regions[side], access);
            cell_add(&sum, &one);
        }
        row->served[side][access] = 1 - share_of(sum.failed, sum.asked);
    }
    row->pause_s = runs > 0 ? main->stop_s : 0;
    if (main->is_stop_open || row->served[SIDE_REST][ACCESS_READ] == 0 || row->served[SIDE_REST][ACCESS_WRITE] == 0) {
        row->pause_s = (double)INFINITY;
    }
}

/* Returns in how many runs the row has findings of this kind, and sets `words` to the first of them. */
static uint32_t take_released_text(const struct choice_row *row, enum finding_kind kind, struct phrase *words) {
    const struct run_finding *finding = findings_find(&row->findings, kind);
    *words = (struct phrase){""};
    if (finding == NULL) {
        return 0;
    }
    *words = finding->subject.text[0] != '\0' ? finding->subject : finding->detail;
    return (uint32_t)finding->runs;
}

static void pool_verdicts(struct choice_row *row) {
    struct pacelc_evidence evidence = {0};
    row->failed_runs = row->covered_loss_runs = row->doubted_loss_runs = 0;
    row->stale_at_most = 0;
    row->first_share = row->cost = 0;
    memset(&row->findings, 0, sizeof row->findings);
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct run_figures *figures = row->seeds[i].figures;
        pacelc_pool(&evidence, &figures->evidence);
        findings_pool(&row->findings, &figures->report.findings);
        row->covered_loss_runs += figures->covered_loss == VERDICT_VIOLATED;
        row->doubted_loss_runs += figures->covered_loss == VERDICT_INCONCLUSIVE;
        row->cost += figures->report.cost / row->runs;
        row->first_share += figures->report.cells.first_share / row->runs;
        row->stale_at_most = fmax(row->stale_at_most, figures->report.cells.stale_at_most);
        if (figures->failure.text[0] != '\0' && row->failed_runs++ == 0) {
            row->failure = figures->failure;
        }
    }
    row->excused_runs = take_released_text(row, FINDING_EXCUSED, &row->excused);
    take_released_text(row, FINDING_PRODUCT_DIFFERS, &row->gaps);
    if (findings_find(&row->findings, FINDING_FAILS_WITHOUT_FAULT) != NULL) {
        take_released_text(row, FINDING_FULL, &row->overload);
    }
    row->label = phrase_of("%s", pacelc_judge(&evidence).label);
    row->claims_linearizable = evidence.runs > 0 ? evidence.claiming_runs == evidence.runs : row->is_never_stale;
}

static bool is_avoided_by_all(const struct choice *choice, const struct run_finding *idle) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        bool has_it = false;
        for (uint32_t i = 0; i < row->findings.count; i++) {
            has_it = has_it || finding_is_same(&row->findings.items[i], idle);
        }
        if (!has_it) {
            return false;
        }
    }
    return true;
}

bool choice_has_idle_fault(const struct choice *choice) {
    const struct findings *first = &choice->rows[0].findings;
    for (uint32_t i = 0; i < first->count; i++) {
        if (first->items[i].fact.is_avoided && is_avoided_by_all(choice, &first->items[i])) {
            return true;
        }
    }
    return false;
}

void choice_pool(struct choice *choice, uint64_t last_seed) {
    const double level = find_level(choice);
    for (struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        row->runs = row->seed_count;
        while (row->runs > 0 && row->seeds[row->runs - 1].seed > last_seed) {
            row->runs--;
        }
        double *values = memory_new(row->runs, sizeof *values);
        for (uint32_t period = 0; period < choice->period_count; period++) {
            pool_period(choice, row, period, values);
            pool_leeways(choice, row, period, level, values);
        }
        free(values);
        fan_out_pool(row, level);
        pool_sides(&choice->setting, row);
        pool_verdicts(row);
    }
}
