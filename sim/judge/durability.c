#include "sim/judge/durability.h"

#include "sim/analysis/analysis.h"
#include "sim/analysis/survival/survival.h"
#include "sim/base/memory.h"
#include "sim/check/data/timelines.h"
#include "sim/judge/aftermath.h"
#include "sim/judge/measurement.h"
#include "sim/load/judged.h"
#include "sim/measure/clients/loss.h"
#include "sim/measure/evidence.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/planner.h"
#include "sim/scenario/places/regions.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* `reason` tells of the measured time, which is `low_s`. */
static struct run_expectation by_time(const struct run *run, const struct expectation *limit, double low_s,
                                      double high_s, struct reason reason) {
    struct measurement figure = {true, low_s, .bounds = bounds_exactly(low_s)};
    bounds_widen(&figure.bounds, high_s, reason);
    measurement_add_gaps(run, limit, &figure);
    struct run_expectation row = row_of_figure(limit, low_s, figure.bounds);
    row.reason = row.reason.code != REASON_NONE ? row.reason : reason;
    return row;
}

static struct run_expectation endlessly(const struct run *run, const struct expectation *limit, struct reason reason) {
    return by_time(run, limit, (double)INFINITY, (double)INFINITY, reason);
}

static struct run_expectation without_copies(const struct run *run, struct run_expectation row,
                                             const struct loss_damage *damage) {
    const bool is_all = damage->bare_keys == damage->keys;
    return endlessly(run, row.expectation,
                     (struct reason){.code = is_all ? REASON_NO_COPY_OF_ANY_KEY : REASON_NO_COPY_OF_SOME_KEYS});
}

bool reason_is_loss_of_all_copies(const struct reason *reason) {
    return reason->code == REASON_NO_COPY_OF_ANY_KEY || reason->code == REASON_NO_COPY_OF_SOME_KEYS ||
           reason->code == REASON_NO_COPY_OF_SOME_DATA;
}

/* ---- RTO ---- */

static struct reason about_group(const struct run *run, enum reason_code code, const struct request_group *group) {
    const struct scenario *scenario = run->scenario;
    return (struct reason){
        code,
        .names = {group->place != CONFIG_NO_REGION ? region_place(&scenario->network, group->place) : nullptr,
                  group->endpoint > 0 ? scenario->services.endpoints[group->endpoint - 1] : nullptr},
        .operation = (enum operation_kind)group->kind};
}

/* A time that only the gaps between requests, or an assumption, put over the limit is no violation. */
static struct run_expectation judge_time(const struct run *run, const struct expectation *limit,
                                         const struct loss_recovery *recovery) {
    struct reason reason = about_group(run, REASON_RECOVERS, &recovery->slowest);
    reason.times[0] = recovery->time;
    const double time_s = (double)recovery->time / 1e9;
    /* A longer failover delays only the clients that wait for it. */
    const double service_s = (double)recovery->of_service / 1e9;
    const struct bound longest = by_time(run, limit, service_s, service_s, reason).bounds.high;
    struct bounds bounds = by_time(run, limit, time_s, time_s, reason).bounds;
    bounds.high = longest.value > time_s ? longest : bounds_exactly(time_s).high;
    struct run_expectation row = row_of_figure(limit, time_s, bounds);
    row.reason = row.reason.code != REASON_NONE ? row.reason : reason;
    if (row.verdict == VERDICT_VIOLATED && expectation_allows(limit, (double)recovery->without_reconnect / 1e9)) {
        bounds_widen(&bounds, (double)recovery->without_reconnect / 1e9,
                     (struct reason){REASON_RECONNECT_ASSUMED, .times = {USUAL_RECONNECT}});
    } else if (row.verdict == VERDICT_VIOLATED && expectation_allows(limit, (double)recovery->between_requests / 1e9)) {
        bounds_widen(&bounds, (double)recovery->between_requests / 1e9,
                     (struct reason){.code = REASON_REQUESTS_TOO_RARE});
    } else if (row.verdict == VERDICT_HOLDS && recovery->has_untried) {
        return row_inconclusive((struct run_expectation){.expectation = limit},
                                about_group(run, REASON_KIND_UNTRIED, &recovery->untried));
    } else {
        return row;
    }
    return row_of_figure(limit, time_s, bounds);
}

static struct run_expectation judge_rto(const struct run *run, struct run_expectation row) {
    const struct loss_damage damage = loss_damage(run->measures);
    if (damage.bare_keys > 0) {
        return without_copies(run, row, &damage);
    }
    const struct aftermath *aftermath = aftermath_of(run);
    const struct loss_recovery *recovery = &aftermath->recovery;
    if (recovery->is_unserved) {
        return row_inconclusive(row, (struct reason){.code = REASON_UNSERVED_BEFORE_LOSS});
    }
    if (!recovery->is_known || !aftermath->is_clear) {
        return row_inconclusive(row, (struct reason){.code = recovery->is_known ? REASON_CLIENTS_STOP_EARLY
                                                                                : REASON_NO_REQUEST_AFTER_LOSS});
    }
    if (aftermath->is_recovered) {
        return aftermath->has_backlog
                   ? endlessly(run, row.expectation, (struct reason){.code = REASON_BACKLOG_AFTER_LOSS})
                   : judge_time(run, row.expectation, recovery);
    }
    struct reason reason = about_group(
        run, aftermath->is_repeated ? REASON_OVERLOADED_AFTER_LOSS : REASON_NEVER_RECOVERS, &recovery->slowest);
    reason.figures[0] = recovery->troubled_share;
    reason.times[0] = recovery->watched;
    return endlessly(run, row.expectation, reason);
}

/* ---- RPO ---- */

/* The last pages of a feed show which posts are lost, but not when they were acknowledged. */
static void add_posts(const struct run *run, struct loss_damage *damage) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        if (workload->kind != WORKLOAD_FEED) {
            continue;
        }
        const struct check_question question = {.cluster = run->cluster,
                                                .history = load_history(run->load),
                                                .measures = run->measures,
                                                .systems = scenario->systems,
                                                .system = workload->target,
                                                .workload = (uint16_t)i,
                                                .is_whole = true,
                                                .settles = load_settles(workload, scenario->duration)};
        const struct check_result pages = timelines_check(&question);
        const uint64_t lost = timelines_count_lost(&question);
        bool has_audit = false;
        for (const struct operation *it = question.history->operations;
             it < question.history->operations + question.history->count; it++) {
            has_audit |= it->workload == i && it->offset == PAGE_AUDITED && measures_is_served(run->measures, it);
        }
        const bool are_others_known = damage->is_known || scenario->workload_count == 1;
        damage->is_known = are_others_known && has_audit && lost == 0 && pages.verdict != VERDICT_INCONCLUSIVE;
        damage->writes += lost;
    }
}

static struct loss_damage damage_of(const struct run *run) {
    struct loss_damage damage = loss_damage(run->measures);
    add_posts(run, &damage);
    return damage;
}

/* A client that is served at the end of the run; UINT32_MAX: there is none. */
static uint32_t find_served_client(const struct run *run, uint32_t workload) {
    const struct history *history = load_judged(run->load);
    const struct workload_config *config = &run->scenario->workloads[workload];
    for (uint32_t i = history->count; i > 0 && history->operations[i - 1].invoked > loss_moment(run->measures); i--) {
        const struct operation *it = &history->operations[i - 1];
        if (it->workload == workload && measures_is_served(run->measures, it)) {
            return run->scenario->node_count + it->process - config->first_client;
        }
    }
    return UINT32_MAX;
}

/* A key has lost a write if its last read is stale. */
static void read_last_values(const struct run *run, const struct rerun *rerun, void *answer) {
    const struct history *history = load_history(run->load);
    const sim_time loss = rerun->at, start = run->scenario->workloads[0].besides[0];
    sim_time *ages = measures_read_ages(run->measures);
    struct loss_damage damage = {.is_known = true};
    for (uint32_t k = 0; k < rerun->read_count; k++) {
        uint32_t last = history->count;
        while (last > 0 && history->operations[last - 1].invoked >= start &&
               (history->operations[last - 1].key != rerun->reads[k].key || ages[last - 1] == READ_AGE_UNJUDGED)) {
            last--;
        }
        const bool is_read = last > 0 && history->operations[last - 1].invoked >= start;
        damage.is_known &= is_read;
        if (is_read && ages[last - 1] != READ_AGE_FRESH) {
            const sim_time acknowledged = history->operations[last - 1].invoked - ages[last - 1];
            const sim_time age = acknowledged < loss ? loss - acknowledged : 1;
            damage.age = age > damage.age ? age : damage.age;
            damage.writes++;
        }
    }
    free(ages);
    *(struct loss_damage *)answer = damage;
}

/* For a model that does not show what its nodes hold: a client reads the keys of the last writes before the loss. */
static struct loss_damage read_back(const struct run *run) {
    constexpr uint32_t most_keys = 2000;
    const struct workload_config *workload = &run->scenario->workloads[0];
    const uint32_t client = find_served_client(run, 0);
    struct loss_damage damage = {.is_known = false};
    if (run->scenario->workload_count > 1 || workload_kinds[workload->kind].family != FAMILY_REGISTERS ||
        workload->besides_count > 0 || workload->lifetime > 0 || client == UINT32_MAX) {
        return damage;
    }
    const struct history *history = load_judged(run->load);
    struct aim *reads = memory_new(most_keys, sizeof *reads);
    struct rerun rerun = {RERUN_READ_BACK, .at = loss_moment(run->measures), .reads = reads, .read = read_last_values};
    for (uint32_t i = history->count; i > 0 && rerun.read_count < most_keys; i--) {
        const struct operation *it = &history->operations[i - 1];
        bool is_new = it->invoked < rerun.at && operation_has_written(it);
        for (uint32_t k = 0; k < rerun.read_count && is_new; k++) {
            is_new = reads[k].key != it->key;
        }
        if (is_new) {
            reads[rerun.read_count++] = (struct aim){true, OP_READ, it->key, NODE_NONE, client};
        }
    }
    damage.is_known = rerun.read_count > 0 && run_again(run, &rerun, &damage) == RERUN_RAN && damage.is_known;
    free(reads);
    return damage;
}

static void read_damage(const struct run *quiet, const struct rerun *, void *damage) {
    *(struct loss_damage *)damage = damage_of(quiet);
}

static struct loss_damage damage_without_later_writes(const struct run *run, sim_time longer) {
    const struct rerun quiet = {RERUN_AFTER_LOSS, .at = loss_moment(run->measures), .longer = longer,
                                .read = read_damage};
    struct loss_damage damage;
    return run_again(run, &quiet, &damage) == RERUN_RAN ? damage : (struct loss_damage){.is_known = false};
}

static bool has_feed(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].kind == WORKLOAD_FEED) {
            return true;
        }
    }
    return false;
}

static bool has_only_registers(const struct scenario *scenario) {
    bool has = true;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has &= workload_kinds[scenario->workloads[i].kind].family == FAMILY_REGISTERS &&
               scenario->workloads[i].lifetime == 0;
    }
    return has;
}

/* The worse of the run's own damage, and of that without later writes. */
static struct loss_damage find_damage(const struct run *run, struct loss_damage damage) {
    if (damage.is_known && has_only_registers(run->scenario) && !loss_is_overwritten(run->measures)) {
        return damage;
    }
    struct loss_damage quiet = damage_without_later_writes(run, 0);
    if (!quiet.is_known && quiet.writes == 0) { /* a new leader may need more time */
        quiet = damage_without_later_writes(run, aftermath_longest_watch(run->scenario));
    }
    if (!quiet.is_known && quiet.writes == 0) {
        quiet = read_back(run);
    }
    damage.is_known = quiet.is_known && (damage.is_known || damage.writes == 0);
    damage.writes = quiet.writes > damage.writes ? quiet.writes : damage.writes;
    damage.age = quiet.age > damage.age ? quiet.age : damage.age;
    if (damage.is_known && has_feed(run->scenario)) {
        /* A store that has not failed over has not lost its last posts yet. */
        damage.is_known = aftermath_of(run)->is_clear && aftermath_of(run)->is_recovered;
    }
    return damage;
}

static struct run_expectation judge_rpo(const struct run *run, struct run_expectation row) {
    const struct expectation *limit = row.expectation;
    const struct loss_damage own = damage_of(run);
    if (own.bare_keys > 0) {
        return without_copies(run, row, &own);
    }
    const struct loss_damage damage = find_damage(run, own);
    const double age_s = (double)damage.age / 1e9, writes = (double)damage.writes;
    if (damage.is_known || damage.age > 0) {
        return by_time(run, limit, age_s, damage.is_known ? age_s : (double)INFINITY,
                       (struct reason){REASON_WRITES_LOST, .figures = {writes}});
    }
    /* A lost write has some age. */
    const struct bounds unknown = {{.value = writes > 0 ? 1e-9 : 0}, {.value = (double)INFINITY}};
    if (bounds_verdict(&unknown, limit) == VERDICT_VIOLATED) {
        return row_violated(row, (struct reason){REASON_WRITES_LOST, .figures = {writes}});
    }
    return row_inconclusive(row, (struct reason){writes > 0 ? REASON_WRITES_LOST_OF_UNKNOWN_AGE : REASON_LOSS_UNKNOWN,
                                                 .figures = {writes}});
}

struct run_expectation durability_judge(const struct run *run, struct run_expectation row) {
    if (loss_moment(run->measures) == SIM_NEVER) {
        return row_inconclusive(row, (struct reason){.code = REASON_NO_FAULT});
    }
    if (run->was_stopped || world_is_stopped(run->world)) {
        return row_inconclusive(row, (struct reason){.code = REASON_STOPPED});
    }
    if (aftermath_awaits_analysis(run)) {
        return row_inconclusive(row, (struct reason){});
    }
    assert(expectation_is_rto(row.expectation) || expectation_is_rpo(row.expectation));
    return expectation_is_rto(row.expectation) ? judge_rto(run, row) : judge_rpo(run, row);
}

struct run_expectation durability_judge_by_table(const struct run *run, struct run_expectation row) {
    const bool is_bare = row.verdict == VERDICT_INCONCLUSIVE && cells_lose_all_copies(&run->analysis->cells);
    return is_bare ? endlessly(run, row.expectation, (struct reason){.code = REASON_NO_COPY_OF_SOME_DATA}) : row;
}

/* ---- Limits that allow no loss ---- */

static bool allows_no_loss(const struct expectation *limit) {
    const bool counts_writes = limit->kind == EXPECT_METRIC && text_is_same(limit->subject, "write.lost") &&
                               limit->window == NULL && limit->until == 0 && !limit->is_effect;
    return (counts_writes || expectation_is_rpo(limit)) && !expectation_allows(limit, 1e-9) &&
           expectation_allows(limit, 0);
}

/* Where no plan says which nodes a write waits for, the models must at least guarantee their writes in a partition. */
static bool acknowledges_early(const struct scenario *scenario) {
    const struct check *kept = check_find("no-lost-writes");
    const struct survival_limit writes = survival_of(scenario).of[ACCESS_WRITE];
    return writes.is_asked && !writes.is_known && scenario->design == NULL && !claimed_is_unknown(scenario) &&
           check_understands(kept, &scenario->workloads[0]) && !claimed_in_partition(scenario, kept->name) &&
           !claimed_in_partition(scenario, "linearizable");
}

static bool risks_writes(const struct run *run) {
    bool *is_lost = memory_new(run->scenario->node_count, sizeof *is_lost);
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[it->fault];
        const bool is_final =
            (fault->kind == FAULT_LOSE_DISK || fault->length == SIM_NEVER) && fault_harms(fault->kind, HARM_DOWN);
        for (uint32_t k = 0; is_final && k < it->target_count && it->targets[k] < run->scenario->node_count; k++) {
            is_lost[it->targets[k]] = !cluster_is_up(run->cluster, it->targets[k]);
        }
    }
    const bool does = survival_risks_writes(run->scenario, is_lost);
    free(is_lost);
    return does;
}

/* The run's own figure says nothing about the design, so the row has none. */
struct run_expectation durability_demand_design(const struct run *run, struct run_expectation row) {
    const struct run_expectation bare = {.expectation = row.expectation};
    if (!allows_no_loss(row.expectation) || row.verdict == VERDICT_VIOLATED || run->scenario->fault_count == 0 ||
        run->was_stopped) {
        return row;
    }
    if (expectation_is_rpo(row.expectation)) {
        const bool can_lose = risks_writes(run) || (run->scenario->is_case && acknowledges_early(run->scenario));
        return can_lose ? row_violated(bare, (struct reason){.code = REASON_ACKNOWLEDGES_EARLY}) : row;
    }
    if (row.verdict == VERDICT_HOLDS && risks_writes(run)) {
        return row_inconclusive(bare, (struct reason){.code = REASON_CRASH_HIDES_LOSS});
    }
    if (row.verdict == VERDICT_HOLDS && loss_damage(run->measures).bare_keys > 0) {
        return row_inconclusive(bare, (struct reason){.code = REASON_NO_LIVE_COPY});
    }
    return row;
}
