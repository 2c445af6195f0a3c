/* Findings in the table of service: outages, regions without service, failures, slowness and recovery. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/requests.h"
#include "sim/judge/findings/levels.h"
#include "sim/measure/evidence.h"

#include <assert.h>
#include <math.h>

#define SLOW_FACTOR 5.0
#define SLOW_S 0.05

enum { BOTH_KINDS = (1 << ACCESS_COUNT) - 1 };
enum { FEW = 3 }; /* so few late failures can be chance */

/* One period of faults, or a phase. */
struct view {
    const struct choice_setting *setting;
    const struct period_cells *normal, *cells;
    uint32_t index;
    const struct run *run;
    const struct scenario *scenario;
    const struct fault_periods *periods;
    bool is_closed;
    bool knows_control_fails;    /* another finding tells of the requests that fail without a fault */
    uint32_t down[ACCESS_COUNT]; /* a bit for each region */
};

static uint8_t bits_of(int kind) {
    return (uint8_t)(kind == OUTAGE_OF_ALL ? BOTH_KINDS : 1 << kind);
}

/* The share of the requests that the period makes fail, or wait out a long stop. */
static double harmed_share(const struct view *view, const struct cell *cell) {
    const double anyway = cell->held + (view->knows_control_fails ? cell->failed_in_control : 0);
    return cell->failed > anyway ? (cell->failed - anyway) / cell->asked : 0;
}

/* ---- Stops of all regions ---- */

/* The regions that normally send this kind of request. */
static uint32_t find_senders(const struct view *view, int kind) {
    uint32_t senders = 0;
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        if (!view->setting->regions[region].is_foreign && cells_sum(view->normal, 1u << region, kind).asked > 0) {
            senders |= 1u << region;
        }
    }
    return senders;
}

/* A long stop is an outage only if most regions have tried. Returns the others if they have not, and otherwise 0. */
static uint32_t find_untried(const struct view *view, int kind) {
    const struct outage *outage = &view->cells->outages[kind];
    const uint32_t untried = find_senders(view, kind) & ~outage->regions;
    const bool are_many = __builtin_popcount(untried) >= __builtin_popcount(outage->regions);
    return outage->length_s >= OUTAGE_S && are_many ? untried : 0;
}

/* Whether a long stop of these requests has no finding "outage". */
static bool is_outage_in_doubt(const struct view *view, int access) {
    const bool stops_all = view->cells->outages[OUTAGE_OF_ALL].length_s >= OUTAGE_S;
    if (view->cells->outages[access].length_s >= OUTAGE_S && find_untried(view, access) == 0) {
        return false;
    }
    return find_untried(view, stops_all ? OUTAGE_OF_ALL : access) != 0;
}

/* Whether the clients send no other kind of request than "request" itself. */
static bool is_only_kind(const struct view *view, int kind) {
    const char *noun = view->setting->nouns[kind].text;
    return noun[0] == '\0' || text_is_same(noun, operation_name(OP_REQUEST));
}

static void add_outage(const struct view *view, int kind) {
    const struct outage *outage = &view->cells->outages[kind];
    const bool is_long = outage->length_s >= OUTAGE_S;
    finding_add(view->run,
                (struct finding){.kind = is_long ? FINDING_OUTAGE : FINDING_PAUSE,
                                 .value = outage->length_s,
                                 .period = view->index,
                                 .requests = kind,
                                 .unserved = is_long ? bits_of(kind) : 0,
                                 .is_bound = outage->is_open || outage->is_unsure,
                                 .stops_all = is_long && (kind == OUTAGE_OF_ALL || is_only_kind(view, kind)),
                                 .lacks_quorum = is_long && quorum_is_missing_in_outage(view->run, outage, kind)});
}

/* One kind of request gets its own finding if that is more serious, or twice as long. */
static void add_outages(const struct view *view) {
    const double all_s = view->cells->outages[OUTAGE_OF_ALL].length_s;
    double least_s = PAUSE_S;
    if (all_s >= PAUSE_S && find_untried(view, OUTAGE_OF_ALL) == 0) {
        add_outage(view, OUTAGE_OF_ALL);
        least_s = all_s < OUTAGE_S ? fmin(2 * all_s, OUTAGE_S) : 2 * all_s;
    }
    for (int access = 0; access < ACCESS_COUNT; access++) {
        if (view->cells->outages[access].length_s >= least_s && find_untried(view, access) == 0) {
            add_outage(view, access);
        }
    }
}

/* ---- Regions ---- */

/* The regions that get this kind of request served. */
static uint32_t find_served(const struct view *view, int access) {
    uint32_t served = 0;
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        const struct cell *cell = &view->cells->cells[region][access];
        if (cell->failed - cell->held < NOT_SERVED_SHARE * cell->asked) {
            served |= 1u << region;
        }
    }
    return served;
}

/* If a failover takes long, most requests of the other regions fail too. */
static void find_down_regions(struct view *view, int access) {
    const bool serves_others = find_served(view, access) != 0;
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        const struct cell *cell = &view->cells->cells[region][access];
        if (harmed_share(view, cell) >= NOT_SERVED_SHARE && (serves_others || cell->is_cut_off)) {
            view->down[access] |= 1u << region;
        }
    }
}

static void add_down(const struct view *view, enum finding_kind kind, uint32_t regions, int requests) {
    if (regions == 0) {
        return;
    }
    const struct cell sum = cells_sum(view->cells, regions, requests);
    struct finding finding = {kind,
                              .value = cell_failed_share(&sum),
                              .period = view->index,
                              .regions = regions,
                              .requests = requests,
                              .unserved = bits_of(requests)};
    /* No single moment stands for a period with several stretches. */
    finding.lacks_quorum =
        !periods_has_stretches(view->scenario, view->periods, view->index - 1) &&
        quorum_is_missing_in_regions(view->run, view->setting, regions, view->cells->time, requests, &finding.reach);
    finding_add(view->run, finding);
}

static void add_regions(const struct view *view) {
    const uint32_t served = find_served(view, ACCESS_READ) | find_served(view, ACCESS_WRITE);
    const uint32_t down = (view->down[ACCESS_READ] | view->down[ACCESS_WRITE]) & ~served;
    add_down(view, FINDING_REGION_DOWN, down, OUTAGE_OF_ALL);
    add_down(view, FINDING_READS_DOWN, view->down[ACCESS_READ] & ~down, ACCESS_READ);
    add_down(view, FINDING_WRITES_DOWN, view->down[ACCESS_WRITE] & ~down, ACCESS_WRITE);
}

/* A stop that may be an outage must not pass where the scenario denies one. */
static void add_doubted_outage(const struct view *view) {
    const struct finding_list *denied = &view->scenario->denied;
    uint32_t silent = 0;
    for (int access = 0; access < ACCESS_COUNT; access++) {
        silent |= is_outage_in_doubt(view, access) ? find_untried(view, access) | find_untried(view, OUTAGE_OF_ALL) : 0;
    }
    if (silent != 0 && (finding_list_has(denied, FINDING_OUTAGE) || finding_list_has(denied, FINDING_PAUSE))) {
        finding_add(view->run,
                    (struct finding){FINDING_UNDECIDED, FOUND_OUTAGE_UNTRIED, .index = view->index, .regions = silent});
    }
}

/* ---- Other failures ---- */

/* The counts of these regions, without what an outage or a region without service accounts for. */
static struct cell count_rest(const struct view *view, uint32_t regions, int kind) {
    struct cell rest = {0};
    for (int access = 0; access < ACCESS_COUNT; access++) {
        if (kind == OUTAGE_OF_ALL || kind == access) {
            struct cell more = cells_sum(view->cells, regions & ~view->down[access], access);
            more.failed -= is_outage_in_doubt(view, access) ? 0 : more.in_outage;
            cell_add(&rest, &more);
        }
    }
    return rest;
}

static double rest_share(const struct view *view, uint32_t regions, int kind) {
    const struct cell rest = count_rest(view, regions, kind);
    return harmed_share(view, &rest);
}

/* Notes the regions and kinds that have failures which no other finding tells of. */
static void note_rest(const struct view *view, struct finding *finding) {
    uint32_t kinds = 0;
    for (uint32_t i = 0; i < view->setting->region_count * ACCESS_COUNT; i++) {
        const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        if (count_rest(view, 1u << region, (int)access).failed > 0) {
            finding->failures.regions |= 1u << region;
            kinds |= 1u << access;
        }
    }
    assert(kinds != 0);
    finding->failures.requests = kinds == BOTH_KINDS ? OUTAGE_OF_ALL : __builtin_ctz(kinds);
}

static struct finding failures_of(const struct view *view, enum finding_form form, struct cell sum) {
    const bool only_waits = view->is_closed && sum.waited >= sum.failed && sum.unserved.waited >= sum.unserved.count;
    return (struct finding){.kind = only_waits ? FINDING_CLIENTS_WAIT : FINDING_REQUESTS_FAIL,
                            .form = form,
                            .value = cell_failed_share(&sum),
                            .period = view->index,
                            .regions = UINT32_MAX,
                            .is_of_time = view->is_closed,
                            .failures.mostly_wait = 2 * sum.waited > sum.failed};
}

/* Returns false if too few reads and writes fail. */
static bool find_failures(const struct view *view, struct finding *found) {
    const bool reads = rest_share(view, UINT32_MAX, ACCESS_READ) > MANY_FAILURES;
    const bool writes = rest_share(view, UINT32_MAX, ACCESS_WRITE) > MANY_FAILURES;
    uint32_t failing = 0; /* regions */
    uint8_t unserved = 0;
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        failing |= (uint32_t)(rest_share(view, 1u << region, OUTAGE_OF_ALL) > MANY_FAILURES) << region;
        for (int access = 0; access < ACCESS_COUNT; access++) {
            unserved |= rest_share(view, 1u << region, access) >= NOT_SERVED_SHARE ? bits_of(access) : 0;
        }
    }
    if (!reads && !writes && failing == 0 && unserved == 0) {
        return false;
    }
    int kind = OUTAGE_OF_ALL;
    if (reads != writes) {
        kind = reads ? ACCESS_READ : ACCESS_WRITE;
    }
    const uint32_t regions = reads || writes || failing == 0 ? ~(view->down[0] & view->down[1]) : failing;
    *found = failures_of(view, FOUND_USUAL_REQUESTS, cells_sum(view->cells, regions, kind));
    found->regions = regions;
    found->requests = kind;
    found->unserved = unserved;
    note_rest(view, found);
    return true;
}

/* Follows are writes too, so they are only named if they fail much more often. */
static void add_failures(const struct view *view) {
    constexpr double much_more = 0.25;
    const struct cell writes = cells_sum(view->cells, UINT32_MAX, ACCESS_WRITE), *others = &view->cells->others;
    const bool fail_others = harmed_share(view, others) > cell_failed_share(&writes) + much_more;
    struct finding finding;
    if (find_failures(view, &finding)) {
        finding.form = fail_others ? FOUND_ALL_REQUESTS : FOUND_USUAL_REQUESTS;
        finding_add(view->run, finding);
    } else if (fail_others) {
        finding_add(view->run, failures_of(view, FOUND_OTHER_REQUESTS, *others));
    }
}

/* ---- Slowness and staleness ---- */

/* The latency of a region that is not served is no further news. */
static void add_slowness(const struct view *view, int access) {
    const uint32_t served = find_served(view, access);
    uint32_t slow = 0;
    double factor = 0, least_s = (double)INFINITY;
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        const double normal_s = view->normal->cells[region][access].median_s;
        const double median_s = view->cells->cells[region][access].median_s;
        if ((served >> region & 1) != 0 && normal_s > 0 && isfinite(median_s) &&
            median_s >= fmax(SLOW_FACTOR * normal_s, normal_s + SLOW_S)) {
            slow |= 1u << region;
            factor = fmax(factor, median_s / normal_s);
            least_s = fmin(least_s, median_s);
        }
    }
    if (slow != 0) {
        finding_add(view->run, (struct finding){.kind = FINDING_SLOW,
                                                .value = factor,
                                                .period = view->index,
                                                .regions = slow,
                                                .requests = access,
                                                .seconds = least_s});
    }
}

/* A read counts as stale only if that is certain, so many more may be. */
static void add_usual_staleness(const struct run *run, struct stale_reads reads) {
    const struct window *calm = measures_find_window(run->measures, WINDOW_NORMAL);
    const double most =
        requests_most_stale_share(run, calm != nullptr ? calm : measures_find_window(run->measures, "all"), FILTER_ANY);
    finding_add(run, (struct finding){.kind = FINDING_STALE_READS, .value = cells_stale_share(reads), .figure = most});
}

/* A period in which stale reads are about as common as usual adds nothing to the finding of normal operation. */
static void add_staleness(const struct view *view) {
    const double usual = cells_stale_share(view->normal->stale), during = cells_stale_share(view->cells->stale);
    if (during > 2 * usual) {
        finding_add(view->run, (struct finding){.kind = FINDING_STALE_READS, .value = during, .period = view->index});
    } else if (view->cells->stale_after.stale > 0 && usual == 0) {
        finding_add(view->run,
                    (struct finding){FINDING_STALE_READS, FOUND_IN_RECOVERY,
                                     .value = cells_stale_share(view->cells->stale_after), .period = view->index});
    }
}

/* ---- Recovery ---- */

static void add_lasting(const struct view *view) {
    const uint32_t *lasting = view->cells->lasting;
    const uint32_t degraded = lasting[SYMPTOM_SLOW] | lasting[SYMPTOM_STALE];
    const bool fails_late = view->cells->late_failures >= FEW;
    if (lasting[SYMPTOM_FAILS] != 0 || fails_late) {
        finding_add(view->run, (struct finding){.kind = FINDING_NO_RECOVERY,
                                                .value = fails_late ? view->cells->late_failures : 0,
                                                .period = view->index,
                                                .regions = lasting[SYMPTOM_FAILS]});
    } else if (degraded != 0) {
        finding_add(view->run, (struct finding){.kind = FINDING_STAYS_DEGRADED,
                                                .period = view->index,
                                                .regions = degraded,
                                                .stays = {lasting[SYMPTOM_SLOW] != 0, lasting[SYMPTOM_STALE] != 0}});
    }
}

/* ---- The table ---- */

/* Returns whether the run has the finding. */
static bool add_normal_failures(const struct run *run) {
    const struct failure_shares *calm = &run->analysis->cells.without_faults, *own = &run->analysis->cells.overall;
    if (calm->share <= NORMAL_FAILURES && calm->worst_share <= MANY_FAILURES) {
        return false;
    }
    struct finding finding = {.kind = FINDING_FAILS_WITHOUT_FAULT, .value = calm->share, .unserved = calm->unserved};
    const double not_aborted = calm->share * (1 - load_calm_aborted_part(run->load));
    finding.is_of_aborts = not_aborted < calm->share && not_aborted <= MANY_FAILURES;
    const double worth_a_word = calm->share > MANY_FAILURES ? MANY_FAILURES : NORMAL_FAILURES;
    if (analysis_has_control(run->analysis) && own->share <= worth_a_word && own->worst_share <= MANY_FAILURES) {
        finding.is_only_in_control = true;
    } else if (calm->share <= NORMAL_FAILURES) {
        finding.form = FOUND_ONE_REGION;
    }
    finding_add(run, finding);
    return !finding.is_only_in_control;
}

static void detect_in_period(const struct run *run, const struct fault_periods *periods, uint32_t index,
                             bool knows_control_fails) {
    const struct scenario *scenario = run->scenario;
    struct view view = {.setting = &run->analysis->setting,
                        .normal = &run->analysis->cells.periods[NORMAL_PERIOD],
                        .cells = &run->analysis->cells.periods[1 + index],
                        .index = 1 + index,
                        .run = run,
                        .scenario = scenario,
                        .periods = periods,
                        .knows_control_fails = knows_control_fails};
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        view.is_closed |= scenario->workloads[i].arrivals == ARRIVALS_CLOSED;
    }
    for (int access = 0; access < ACCESS_COUNT; access++) {
        find_down_regions(&view, access);
        add_slowness(&view, access);
    }
    add_outages(&view);
    add_regions(&view);
    add_failures(&view);
    add_doubted_outage(&view);
    add_staleness(&view);
    add_lasting(&view);
}

void detect_service(const struct run *run) {
    const struct fault_periods periods = periods_find(run->scenario);
    const bool knows_control_fails = add_normal_failures(run);
    const struct period_cells *normal = &run->analysis->cells.periods[NORMAL_PERIOD];
    if (normal->stale.stale > 0) {
        add_usual_staleness(run, normal->stale);
    }
    for (uint32_t i = 0; i + 1 < run->analysis->cells.period_count && run->scenario->workload_count > 0; i++) {
        if (run->analysis->cells.periods[1 + i].has_happened) {
            detect_in_period(run, &periods, i, knows_control_fails);
        }
    }
    const bool lacks_normal = run->analysis->control_obstacle != CONTROL_NO_OBSTACLE && cells_total(normal).asked == 0;
    if (lacks_normal && run->analysis->cells.overall.share > MANY_FAILURES &&
        !levels_tolerate(run->scenario, FINDING_FAILS_WITHOUT_FAULT)) {
        finding_add(run, (struct finding){.kind = FINDING_UNDECIDED, .form = FOUND_NO_NORMAL_TIME});
    }
    const struct cut_off requests = requests_unfinished(run);
    if (requests.is_hidden && !run->was_stopped) {
        finding_add(run, (struct finding){.kind = FINDING_REQUESTS_HANG,
                                          .value = (double)requests.hanging,
                                          .seconds = requests.longest_s});
    }
}
