/* Findings in the table of service: outages, regions without service, failures, slowness and recovery. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/requests.h"
#include "sim/judge/findings/missing.h"
#include "sim/measure/evidence.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#define SLOW_FACTOR 5.0
#define SLOW_S 0.05

enum { BOTH_KINDS = (1 << ACCESS_COUNT) - 1 };
enum { FEW = 3 }; /* so few late failures can be chance */

/* One period of faults, or a phase. */
struct view {
    const struct choice_setting *setting;
    const struct period_cells *normal, *cells;
    uint32_t index;
    struct period_words words;
    struct phrase when; /* the time that the figures of its cells are about */
    const struct run *run;
    const struct scenario *scenario;
    const struct fault_periods *periods;
    bool is_closed;
    bool knows_twin_fails;       /* another finding tells of the requests that fail without a fault */
    uint32_t down[ACCESS_COUNT]; /* a bit for each region */
};

static const char *noun_of(const struct view *view, int kind) {
    const bool has_noun = kind < ACCESS_COUNT && view->setting->nouns[kind].text[0] != '\0';
    return has_noun ? view->setting->nouns[kind].text : "request";
}

static uint8_t bits_of(int kind) {
    return (uint8_t)(kind == OUTAGE_OF_ALL ? BOTH_KINDS : 1 << kind);
}

/* The share of the requests that the period makes fail, or wait out a long stop. */
static double harmed_share(const struct view *view, const struct cell *cell) {
    const double anyway = cell->held + (view->knows_twin_fails ? cell->failed_in_twin : 0);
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

/* Adds a finding whose `when` is that of the view. */
static void add_in_period(const struct view *view, struct run_finding finding, struct findings *findings) {
    finding.lacks_occasion = finding.is_told_by_detail || strcmp(view->words.span.text, view->words.during.text) != 0;
    findings_add(findings, &finding);
}

/* The words of a fault that repeats say "while", which is wrong for a stop that begins between its occurrences. Returns
 * the words for such a stop, and "" for any other. */
static struct phrase between_words(const struct view *view, sim_time begun) {
    const struct fault_occurrence *ended = NULL;
    for (uint32_t i = 0; i < cluster_occurrence_count(view->run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(view->run->cluster, i);
        const struct fault_config *fault = &view->scenario->faults[it->fault];
        if (it->start > begun || 1 + periods_index(view->scenario, view->periods, fault) != view->index) {
            continue;
        }
        if (it->end > begun || it->end - it->start < SHORTEST_PERIOD) {
            return (struct phrase){""};
        }
        ended = ended == NULL || it->end > ended->end ? it : ended;
    }
    if (ended == NULL) {
        return (struct phrase){""};
    }
    const struct fault_config *fault = &view->scenario->faults[ended->fault];
    const bool isolates = fault->kind == FAULT_PARTITION && fault->form == PARTITION_ISOLATE;
    if (isolates && fault->group_count > 0 && fault->groups[0].count == 1 &&
        fault->groups[0].members[0].kind == SELECT_FOLLOWERS && fault->groups[0].members[0].index == 1) {
        return phrase_of("when the follower returns, after \"%s\"", fault->name);
    }
    return phrase_of("when \"%s\" ends", fault->name);
}

static void add_outage(const struct view *view, int kind, struct findings *findings) {
    const struct outage *outage = &view->cells->outages[kind];
    const sim_time begun = (sim_time)((outage->from_s + PAUSE_S) * 1e9); /* a fault may have struck just after it */
    const bool is_long = outage->length_s >= OUTAGE_S;
    const struct phrase after = periods_after_words(view->scenario, view->periods, view->index - 1, begun);
    const bool names_fault = strcmp(after.text, view->words.during.text) == 0;
    const struct phrase between = names_fault ? between_words(view, begun) : (struct phrase){""};
    bool lacks_quorum = false;
    struct phrase detail = missing_in_outage(view->run, outage, kind, &lacks_quorum);
    if (outage->is_open) {
        detail = phrase_of("it has not ended%s%s", detail.text[0] != '\0' ? "; " : "", detail.text);
    } else if (outage->is_unsure) {
        detail = phrase_of("too few requests to tell how long%s%s", detail.text[0] != '\0' ? "; " : "", detail.text);
    }
    findings_add(findings, &(struct run_finding){.kind = is_long ? FINDING_OUTAGE : FINDING_PAUSE,
                                                 .subject = phrase_of("%s", noun_of(view, kind)),
                                                 .when = between.text[0] != '\0' ? between : after,
                                                 .lacks_occasion = !names_fault,
                                                 .lacks_quorum = is_long && lacks_quorum,
                                                 .period = view->index,
                                                 .most = outage->length_s,
                                                 .unserved = is_long ? bits_of(kind) : 0,
                                                 .is_bound = outage->is_open || outage->is_unsure,
                                                 .detail = detail});
}

/* One kind of request gets its own finding if that is more serious, or twice as long. */
static void add_outages(const struct view *view, struct findings *findings) {
    const double all_s = view->cells->outages[OUTAGE_OF_ALL].length_s;
    double least_s = PAUSE_S;
    if (all_s >= PAUSE_S && find_untried(view, OUTAGE_OF_ALL) == 0) {
        add_outage(view, OUTAGE_OF_ALL, findings);
        least_s = all_s < OUTAGE_S ? fmin(2 * all_s, OUTAGE_S) : 2 * all_s;
    }
    for (int access = 0; access < ACCESS_COUNT; access++) {
        if (view->cells->outages[access].length_s >= least_s && find_untried(view, access) == 0) {
            add_outage(view, access, findings);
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

static void add_down(const struct view *view, enum finding_kind finding, uint32_t regions, int kind,
                     struct findings *findings) {
    if (regions != 0) {
        const struct cell sum = cells_sum(view->cells, regions, kind);
        struct phrase detail = {""};
        if (!view->words.has_stretches) { /* otherwise no single moment stands for the period */
            detail = missing_in_regions(view->run, view->setting, regions, view->cells->time, kind);
        }
        add_in_period(view,
                      (struct run_finding){.kind = finding,
                                           .subject = choice_places(view->setting, regions),
                                           .when = view->when,
                                           .period = view->index,
                                           .most = cell_failed_share(&sum),
                                           .unserved = bits_of(kind),
                                           .lacks_quorum = detail.text[0] != '\0',
                                           .detail = detail},
                      findings);
    }
}

static void add_regions(const struct view *view, struct findings *findings) {
    const uint32_t served = find_served(view, ACCESS_READ) | find_served(view, ACCESS_WRITE);
    const uint32_t down = (view->down[ACCESS_READ] | view->down[ACCESS_WRITE]) & ~served;
    add_down(view, FINDING_REGION_DOWN, down, OUTAGE_OF_ALL, findings);
    add_down(view, FINDING_READS_DOWN, view->down[ACCESS_READ] & ~down, ACCESS_READ, findings);
    add_down(view, FINDING_WRITES_DOWN, view->down[ACCESS_WRITE] & ~down, ACCESS_WRITE, findings);
}

/* A stop that may be an outage must not pass where the scenario denies one. */
static void add_doubted_outage(const struct view *view, struct findings *findings) {
    const struct finding_list *denied = &view->scenario->denied;
    uint32_t silent = 0;
    for (int access = 0; access < ACCESS_COUNT; access++) {
        silent |= is_outage_in_doubt(view, access) ? find_untried(view, access) | find_untried(view, OUTAGE_OF_ALL) : 0;
    }
    if (silent != 0 && (finding_list_has(denied, FINDING_OUTAGE) || finding_list_has(denied, FINDING_PAUSE))) {
        findings_add_detail(findings, FINDING_UNDECIDED, "whether there is an outage",
                            phrase_of("clients in %s send too few requests %s; raise the rate",
                                      choice_places(view->setting, silent).text, view->words.span.text));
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

static struct phrase nearest_clock(sim_time at) {
    return phrase_clock(at < SIM_SECOND ? at : at + SIM_SECOND / 20); /* it would drop the hundredths */
}

/* "32 requests fail in Oregon, from 10 s to 10.5 s" */
static struct phrase count_words(struct unserved_requests requests, const char *noun, const char *where) {
    assert(requests.first <= requests.last);
    const struct phrase first = nearest_clock(requests.first), last = nearest_clock(requests.last);
    const char *pattern = requests.waited > 0 ? "{} {*}{ fails or waits|s fail or wait}" : "{} {*}{ fails|s fail}";
    if (requests.waited >= requests.count) {
        pattern = "{} {*}{ waits|s wait}";
    }
    const struct phrase what = phrase_fill(pattern, phrase_count(requests.count).text, requests.count == 1, noun);
    const char *comma = where[0] != '\0' ? "," : "";
    if (strcmp(first.text, last.text) == 0) {
        return phrase_of("%s%s%s at %s", what.text, where, comma, first.text);
    }
    return phrase_of("%s%s%s from %s to %s", what.text, where, comma, first.text, last.text);
}

/* The words for all regions and kinds that have failures which no other finding tells of. */
static struct phrase count_rest_words(const struct view *view) {
    uint32_t regions = 0, kinds = 0;
    for (uint32_t i = 0; i < view->setting->region_count * ACCESS_COUNT; i++) {
        const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        if (count_rest(view, 1u << region, (int)access).failed > 0) {
            regions |= 1u << region;
            kinds |= 1u << access;
        }
    }
    assert(kinds != 0);
    const int kind = kinds == BOTH_KINDS ? OUTAGE_OF_ALL : __builtin_ctz(kinds);
    const struct unserved_requests requests = cells_sum(view->cells, regions, kind).unserved;
    if (requests.count == 0) { /* those that block a closed load have begun in an earlier period */
        return (struct phrase){""};
    }
    return count_words(requests, noun_of(view, kind), choice_in_places(view->setting, regions).text);
}

static struct run_finding failures_of(const struct view *view, const char *noun, struct cell sum) {
    struct phrase what = phrase_of("the %ss fail%s", noun, 2 * sum.waited > sum.failed ? " or wait" : "");
    const bool only_waits = view->is_closed && sum.waited >= sum.failed && sum.unserved.waited >= sum.unserved.count;
    if (view->is_closed) {
        what = phrase_of("the clients' time goes to %ss that %s", noun,
                         only_waits ? "succeed only after a timeout" : "fail or time out");
    }
    return (struct run_finding){.kind = only_waits ? FINDING_CLIENTS_WAIT : FINDING_REQUESTS_FAIL,
                                .subject = what,
                                .when = view->when,
                                .period = view->index,
                                .most = cell_failed_share(&sum),
                                .is_of_time = view->is_closed};
}

/* Returns false if too few reads and writes fail. */
static bool find_failures(const struct view *view, struct run_finding *found) {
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
    struct run_finding finding = failures_of(view, noun_of(view, kind), cells_sum(view->cells, regions, kind));
    if (regions != UINT32_MAX) { /* the share is not that of all clients */
        const uint32_t counted = regions & ((1u << view->setting->region_count) - 1);
        finding.subject = phrase_of("%s%s", finding.subject.text, choice_in_places(view->setting, counted).text);
    }
    finding.unserved = unserved;
    finding.detail = count_rest_words(view);
    if (view->is_closed &&
        finding.detail.text[0] != '\0') { /* a blocked client sends few, so the share stays in front */
        finding.detail = phrase_of("in all, %s", finding.detail.text);
    }
    *found = finding;
    return true;
}

/* Follows are writes too, so they are only named if they fail much more often. */
static void add_failures(const struct view *view, struct findings *findings) {
    const double much_more = 0.25;
    const char *const noun = "follows, unfollows and retraction";
    const struct cell writes = cells_sum(view->cells, UINT32_MAX, ACCESS_WRITE), *others = &view->cells->others;
    const bool fail_others = harmed_share(view, others) > cell_failed_share(&writes) + much_more;
    struct run_finding finding = failures_of(view, noun, *others);
    const bool fail_usual = find_failures(view, &finding);
    if (fail_others && !view->is_closed) {
        finding.detail = phrase_of("%s%s%s", finding.detail.text, fail_usual ? "; " : "",
                                   count_words(others->unserved, noun, "").text);
    } else if (fail_others && fail_usual) {
        finding.detail =
            phrase_of("%s%sfor %ss, the share is %s", finding.detail.text, finding.detail.text[0] != '\0' ? "; " : "",
                      noun, phrase_share(cell_failed_share(others)).text);
    }
    if (fail_usual || fail_others) {
        finding.is_told_by_detail = !view->is_closed && finding.detail.text[0] != '\0'; /* it counts the requests */
        add_in_period(view, finding, findings);
    }
}

/* ---- Slowness and staleness ---- */

/* Clients that always begin with their nearest node do not learn that it is out. */
static struct phrase timeout_words(const struct scenario *scenario, double median_s) {
    const struct call_policy *policy = &scenario->workloads[0].policy;
    if (scenario->workload_count > 1 || policy->route != ROUTE_NEAREST || policy->avoid_down > 0 ||
        policy->retries.attempts < 2 || median_s < (double)policy->retries.timeout / 1e9) {
        return (struct phrase){""};
    }
    return phrase_of("that includes a timeout of %s. Each request tries the nearest node first, even if it is down",
                     phrase_time(policy->retries.timeout).text);
}

/* Without such a fault, a timeout has another cause than a nearest node that does not answer. */
static bool silences_nodes(const struct view *view) {
    const struct scenario *scenario = view->scenario;
    if (view->words.is_phase) {
        return false;
    }
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (fault_harms(it->kind, HARM_DOWN | HARM_PAUSE | HARM_PARTITION) &&
            1 + periods_index(scenario, view->periods, it) == view->index) {
            return true;
        }
    }
    return false;
}

/* The latency of a region that is not served is no further news. */
static void add_slowness(const struct view *view, int access, struct findings *findings) {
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
        const struct phrase where = choice_in_places(view->setting, slow);
        const struct phrase cause = silences_nodes(view) ? timeout_words(view->scenario, least_s) : (struct phrase){""};
        add_in_period(view,
                      (struct run_finding){.kind = FINDING_SLOW,
                                           .subject = phrase_of("%ss%s", noun_of(view, access), where.text),
                                           .when = view->when,
                                           .period = view->index,
                                           .most = factor,
                                           .detail = cause},
                      findings);
    }
}

static struct run_finding staleness_of(double share, uint32_t period, struct phrase when) {
    return (struct run_finding){.kind = FINDING_STALE_READS, .when = when, .period = period, .most = share};
}

/* A read counts as stale only if that is certain, so many more may be. */
static void add_usual_staleness(const struct run *run, struct stale_reads reads, struct findings *findings) {
    struct run_finding finding = staleness_of(cells_stale_share(reads), NORMAL_PERIOD, phrase_of("without a fault"));
    const struct window *calm = measures_find_window(run->measures, WINDOW_NORMAL);
    const double most =
        requests_most_stale_share(run, calm != NULL ? calm : measures_find_window(run->measures, "all"), FILTER_ANY);
    if (most > finding.most) {
        finding.detail = phrase_of("writes overlap, so up to %s may be", phrase_share(most).text);
    }
    findings_add(findings, &finding);
}

/* A period in which stale reads are about as common as usual adds nothing to the finding of normal operation. */
static void add_staleness(const struct view *view, struct findings *findings) {
    const double usual = cells_stale_share(view->normal->stale), during = cells_stale_share(view->cells->stale);
    const struct phrase after = periods_after_words(view->scenario, view->periods, view->index - 1, SIM_NEVER);
    struct run_finding finding = staleness_of(during, view->index, after);
    if (during > 2 * usual && (view->words.length_s > 0 || period_shows_worst(&view->words))) {
        finding.when = view->when;
        add_in_period(view, finding, findings);
    } else if (during > 2 * usual) {
        findings_add(findings, &finding);
    } else if (view->cells->stale_after.stale > 0 && usual == 0) {
        finding.most = cells_stale_share(view->cells->stale_after);
        finding.when = phrase_of("in the recovery %s", after.text);
        findings_add(findings, &finding);
    }
}

/* ---- Recovery ---- */

static void add_lasting(const struct view *view, struct findings *findings) {
    const uint32_t *lasting = view->cells->lasting;
    const uint32_t degraded = lasting[SYMPTOM_SLOW] | lasting[SYMPTOM_STALE];
    struct run_finding finding = {
        .when = periods_after_words(view->scenario, view->periods, view->index - 1, SIM_NEVER), .period = view->index};
    const bool fails_late = view->cells->late_failures >= FEW;
    if (lasting[SYMPTOM_FAILS] != 0 || fails_late) {
        finding.kind = FINDING_NO_RECOVERY;
        finding.most = fails_late ? view->cells->late_failures : 0;
        if (lasting[SYMPTOM_FAILS] != 0) {
            finding.subject = choice_in_places(view->setting, lasting[SYMPTOM_FAILS]);
        }
        findings_add(findings, &finding);
    } else if (degraded != 0) {
        const char *states = lasting[SYMPTOM_STALE] == 0  ? "slower"
                             : lasting[SYMPTOM_SLOW] == 0 ? "staler"
                                                          : "slower and staler";
        finding.kind = FINDING_STAYS_DEGRADED;
        finding.detail = phrase_of("requests%s stay %s", choice_in_places(view->setting, degraded).text, states);
        findings_add(findings, &finding);
    }
}

/* ---- The table ---- */

/* Returns whether the run has the finding. */
static bool add_normal_failures(const struct analysis *analysis, struct findings *findings) {
    const struct failure_shares *twin = &analysis->cells.without_faults, *own = &analysis->cells.overall;
    if (twin->share <= NORMAL_FAILURES && twin->worst_share <= MANY_FAILURES) {
        return false;
    }
    struct run_finding finding = {.kind = FINDING_FAILS_WITHOUT_FAULT, .most = twin->share, .unserved = twin->unserved};
    const double not_aborted = twin->share * (1 - load_calm_aborted_part(analysis->run->load));
    finding.is_of_aborts = not_aborted < twin->share && not_aborted <= MANY_FAILURES;
    const double worth_a_word = twin->share > MANY_FAILURES ? MANY_FAILURES : NORMAL_FAILURES;
    if (analysis_has_control(analysis) && own->share <= worth_a_word && own->worst_share <= MANY_FAILURES) {
        finding.is_only_in_twin = true;
        finding.detail = phrase_of("with the faults, it is %s", phrase_share(own->share).text);
    } else if (twin->share <= NORMAL_FAILURES) {
        finding.detail = phrase_of("%s of those%s", phrase_share(twin->worst_share).text,
                                   choice_in_places(&analysis->setting, 1u << twin->worst_region).text);
    }
    findings_add(findings, &finding);
    return !finding.is_only_in_twin;
}

static void detect_in_period(const struct analysis *analysis, const struct fault_periods *periods, uint32_t index,
                             bool knows_twin_fails, struct findings *findings) {
    const struct scenario *scenario = analysis->run->scenario;
    struct view view = {.setting = &analysis->setting,
                        .normal = &analysis->cells.periods[NORMAL_PERIOD],
                        .cells = &analysis->cells.periods[1 + index],
                        .index = 1 + index,
                        .words = periods_describe(scenario, periods, index),
                        .run = analysis->run,
                        .scenario = scenario,
                        .periods = periods,
                        .knows_twin_fails = knows_twin_fails};
    view.when = phrase_of("%s%s", period_shows_worst(&view.words) ? "at the worst time " : "", view.words.span.text);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        view.is_closed |= scenario->workloads[i].arrivals == ARRIVALS_CLOSED;
    }
    for (int access = 0; access < ACCESS_COUNT; access++) {
        find_down_regions(&view, access);
        add_slowness(&view, access, findings);
    }
    add_outages(&view, findings);
    add_regions(&view, findings);
    add_failures(&view, findings);
    add_doubted_outage(&view, findings);
    add_staleness(&view, findings);
    add_lasting(&view, findings);
}

void detect_service(const struct analysis *analysis, struct findings *findings) {
    const struct run *run = analysis->run;
    const struct fault_periods periods = periods_find(run->scenario);
    const bool knows_twin_fails = add_normal_failures(analysis, findings);
    const struct period_cells *normal = &analysis->cells.periods[NORMAL_PERIOD];
    if (normal->stale.stale > 0) {
        add_usual_staleness(run, normal->stale, findings);
    }
    for (uint32_t i = 0; i + 1 < analysis->cells.period_count && run->scenario->workload_count > 0; i++) {
        if (analysis->cells.periods[1 + i].has_happened) {
            detect_in_period(analysis, &periods, i, knows_twin_fails, findings);
        }
    }
    static const char *const obstacles[] = {
        "", "real programs take too long for a second run",
        "a run of over two million events is repeated only if its verdict depends on that",
        "there is too little memory for a second run", "the second run was interrupted"};
    const bool lacks_normal = analysis->control_obstacle != CONTROL_NO_OBSTACLE && cells_total(normal).asked == 0;
    if (lacks_normal && analysis->cells.overall.share > MANY_FAILURES &&
        !levels_tolerate(run->scenario, FINDING_FAILS_WITHOUT_FAULT)) {
        findings_add_detail(findings, FINDING_UNDECIDED, "whether it works without a fault",
                            phrase_of("requests fail, none ends before the first fault, and %s. Let that fault begin "
                                      "later",
                                      obstacles[analysis->control_obstacle]));
    }
    const struct cut_off requests = requests_unfinished(run);
    if (requests.is_hidden && !run->was_stopped) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_REQUESTS_HANG,
                                                     .most = (double)requests.hanging,
                                                     .detail = phrase_of("the longest has waited %s",
                                                                         phrase_seconds(requests.longest_s).text)});
    }
}
