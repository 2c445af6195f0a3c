/* Findings in the table of service: outages, regions without service, failures, slowness and recovery. */
#include "sim/account/findings/detectors.h"

#include "sim/run/cut_off_doubt.h"

#include <math.h>

#define NORMAL_FAILURES 0.01 /* the table shows a smaller share, but it is no news */
#define FAULT_FAILURES 0.05
#define PAUSE_S 0.5     /* users hardly notice less */
#define MUCH_WORSE 0.25 /* a region is only down if its share of failures is this far above that of the best one */
#define SLOW_FACTOR 5.0
#define SLOW_S 0.05

enum { FEW = 3 }; /* so few failed requests can be chance */

/* One period of faults. */
struct view {
    const struct choice_setting *setting;
    const struct period_cells *normal, *cells;
    uint32_t index;
    struct period_words words;
    const struct scenario *scenario;
    const struct fault_periods *periods;
    bool is_closed;
    uint32_t down[ACCESS_COUNT];     /* a bit for each region */
    bool is_only_slow[OUTAGE_KINDS]; /* its outage is no longer than its requests take */
    double outage_s[OUTAGE_KINDS];   /* 0: it is too short to notice */
};

static const char *noun_of(const struct view *view, int kind) {
    const bool has_noun = kind < ACCESS_COUNT && view->setting->nouns[kind].text[0] != '\0';
    return has_noun ? view->setting->nouns[kind].text : "request";
}

static bool has_enough_failures(const struct view *view, const struct cell *cell) {
    return cell->failed >= (view->is_closed ? PAUSE_S : FEW);
}

/* ---- Outages ---- */

/* A success in any region ends an outage, so the fastest region counts. */
static double least_median(const struct period_cells *period, int kind) {
    double least_s = (double)NAN;
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        if (kind == OUTAGE_OF_ALL || kind == (int)(i % ACCESS_COUNT)) {
            least_s = fmin(least_s, period->cells[i / ACCESS_COUNT][i % ACCESS_COUNT].median_s);
        }
    }
    return least_s;
}

/* Slow requests are no outage, so it must be well above what requests take. */
static void find_outages(struct view *view) {
    const double much_longer = 3;
    for (int kind = 0; kind < OUTAGE_KINDS; kind++) {
        const double length_s = view->cells->outages[kind].length_s;
        const double usual_s = fmax(least_median(view->normal, kind), least_median(view->cells, kind));
        view->is_only_slow[kind] = length_s <= much_longer * usual_s;
        view->outage_s[kind] = length_s >= PAUSE_S && !view->is_only_slow[kind] ? length_s : 0;
    }
}

static void add_outage(const struct view *view, int kind, const char *noun, struct findings *findings) {
    const struct outage *outage = &view->cells->outages[kind];
    const sim_time begun = (sim_time)((outage->from_s + PAUSE_S) * 1e9); /* it begins with a request in flight */
    const bool is_long = outage->length_s >= OUTAGE_S;
    findings_add(findings, &(struct run_finding){
                               .kind = is_long ? FINDING_OUTAGE : FINDING_PAUSE,
                               .subject = phrase_of("%s", noun),
                               .when = periods_after_words(view->scenario, view->periods, view->index - 1, begun),
                               .period = view->index,
                               .most = outage->length_s,
                               .is_bound = outage->is_open,
                               .detail = phrase_of("%s", outage->is_open ? "it has not ended" : "")});
}

/* A rare kind of request notices a recovery later, so it only gets its own finding if its outage is much longer. */
static void add_outages(const struct view *view, struct findings *findings) {
    const double all_s = view->outage_s[OUTAGE_OF_ALL];
    if (all_s > 0) {
        add_outage(view, OUTAGE_OF_ALL, "request", findings);
    }
    for (int access = 0; access < ACCESS_COUNT; access++) {
        const double least_s = all_s > 0 ? fmax(2 * all_s, all_s + 1) : 0;
        if (view->outage_s[access] > least_s) {
            add_outage(view, access, noun_of(view, access), findings);
        }
    }
}

/* ---- Regions ---- */

static void find_down_regions(struct view *view, int access) {
    double best = 1;
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        const struct cell *cell = &view->cells->cells[region][access];
        if (cell->asked > 0) {
            best = fmin(best, cell_failed_share(cell));
        }
    }
    if (best >= NOT_SERVED_SHARE && view->outage_s[access] == 0) {
        return; /* no region is served, and no outage explains that */
    }
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        const struct cell *cell = &view->cells->cells[region][access];
        const double share = cell_failed_share(cell);
        if (share >= NOT_SERVED_SHARE && share >= best + MUCH_WORSE && has_enough_failures(view, cell)) {
            view->down[access] |= 1u << region;
        }
    }
}

/* `kind` is an access, or OUTAGE_OF_ALL for both. */
static struct cell sum_cells(const struct view *view, uint32_t regions, int kind) {
    struct cell sum = {0};
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        const uint32_t region = i / ACCESS_COUNT, access = i % ACCESS_COUNT;
        if ((regions >> region & 1) != 0 && (kind == OUTAGE_OF_ALL || kind == (int)access)) {
            sum.asked += view->cells->cells[region][access].asked;
            sum.failed += view->cells->cells[region][access].failed;
        }
    }
    return sum;
}

static void add_down(const struct view *view, enum finding_kind finding, uint32_t regions, int kind,
                     struct findings *findings) {
    if (regions != 0) {
        const struct cell sum = sum_cells(view, regions, kind);
        findings_add(findings, &(struct run_finding){.kind = finding,
                                                     .subject = choice_places(view->setting, regions),
                                                     .when = view->words.span,
                                                     .period = view->index,
                                                     .most = cell_failed_share(&sum)});
    }
}

/* The regions that get this kind of request served. */
static uint32_t find_served(const struct view *view, int access) {
    uint32_t served = 0;
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        const struct cell *cell = &view->cells->cells[region][access];
        if (cell->asked > 0 && cell_failed_share(cell) < NOT_SERVED_SHARE) {
            served |= 1u << region;
        }
    }
    return served;
}

static void add_regions(const struct view *view, struct findings *findings) {
    const uint32_t served = find_served(view, ACCESS_READ) | find_served(view, ACCESS_WRITE);
    const uint32_t down = (view->down[ACCESS_READ] | view->down[ACCESS_WRITE]) & ~served;
    add_down(view, FINDING_REGION_DOWN, down, OUTAGE_OF_ALL, findings);
    add_down(view, FINDING_READS_DOWN, view->down[ACCESS_READ] & ~down, ACCESS_READ, findings);
    add_down(view, FINDING_WRITES_DOWN, view->down[ACCESS_WRITE] & ~down, ACCESS_WRITE, findings);
}

/* ---- Other failures, and slowness ---- */

/* Requests that begin shortly before an outage fail too, so it explains more than its own length. */
static bool has_unexplained_failures(const struct view *view, int access) {
    const struct cell rest = sum_cells(view, ~view->down[access], access);
    const double share = cell_failed_share(&rest);
    const double explained_s = view->is_only_slow[access] ? 0 : 1.5 * view->cells->outages[access].length_s;
    const bool is_explained = share * view->cells->stretch_s <= explained_s;
    return share > FAULT_FAILURES && has_enough_failures(view, &rest) && !is_explained;
}

static void add_failures_of(const struct view *view, const char *noun, struct cell sum, struct findings *findings) {
    const struct phrase what = view->is_closed ? phrase_of("the clients' time goes to %ss that fail or time out", noun)
                                               : phrase_of("the %ss fail", noun);
    findings_add(findings, &(struct run_finding){.kind = FINDING_REQUESTS_FAIL,
                                                 .subject = what,
                                                 .when = view->words.span,
                                                 .period = view->index,
                                                 .most = cell_failed_share(&sum)});
}

static void add_failures(const struct view *view, struct findings *findings) {
    const bool reads = has_unexplained_failures(view, ACCESS_READ),
               writes = has_unexplained_failures(view, ACCESS_WRITE);
    const struct cell others = {.asked = view->cells->others_asked, .failed = view->cells->others_failed};
    if (reads || writes) {
        const int kind = reads && writes ? OUTAGE_OF_ALL : reads ? ACCESS_READ : ACCESS_WRITE;
        add_failures_of(view, noun_of(view, kind), sum_cells(view, UINT32_MAX, kind), findings);
    }
    const struct cell writes_sum = sum_cells(view, UINT32_MAX, ACCESS_WRITE);
    if (cell_failed_share(&others) > cell_failed_share(&writes_sum) + MUCH_WORSE && others.failed >= FEW) {
        add_failures_of(view, "follows, unfollows and retraction", others, findings);
    }
}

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
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (fault_harms(it->kind, HARM_DOWN | HARM_PAUSE | HARM_PARTITION) &&
            1 + periods_index(scenario, view->periods, it) == view->index) {
            return true;
        }
    }
    return false;
}

/* The latency of a region that is not served, or of a period that is mostly an outage, is no further news. */
static void add_slowness(const struct view *view, int access, struct findings *findings) {
    const uint32_t served = find_served(view, access);
    uint32_t slow = 0;
    double factor = 0, least_s = (double)INFINITY;
    if (2 * view->outage_s[access] >= view->cells->stretch_s) {
        return;
    }
    for (uint32_t region = 0; region < view->setting->region_count; region++) {
        const double normal_s = view->normal->cells[region][access].median_s;
        const double median_s = view->cells->cells[region][access].median_s;
        if ((served >> region & 1) != 0 && normal_s > 0 &&
            median_s >= fmax(SLOW_FACTOR * normal_s, normal_s + SLOW_S)) {
            slow |= 1u << region;
            factor = fmax(factor, median_s / normal_s);
            least_s = fmin(least_s, median_s);
        }
    }
    if (slow != 0) {
        const struct phrase where = choice_in_places(view->setting, slow);
        const struct phrase cause = silences_nodes(view) ? timeout_words(view->scenario, least_s) : (struct phrase){""};
        findings_add(findings, &(struct run_finding){.kind = FINDING_SLOW,
                                                     .subject = phrase_of("%ss%s", noun_of(view, access), where.text),
                                                     .when = view->words.span,
                                                     .period = view->index,
                                                     .most = factor,
                                                     .detail = cause});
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

static void detect_in_period(const struct inquiry *inquiry, const struct fault_periods *periods, uint32_t index,
                             struct findings *findings) {
    const struct scenario *scenario = inquiry->run->scenario;
    struct view view = {.setting = inquiry->setting,
                        .normal = &inquiry->cells->periods[NORMAL_PERIOD],
                        .cells = &inquiry->cells->periods[1 + index],
                        .index = 1 + index,
                        .words = periods_describe(scenario, periods, index),
                        .scenario = scenario,
                        .periods = periods};
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        view.is_closed |= scenario->workloads[i].arrivals == ARRIVALS_CLOSED;
    }
    find_outages(&view);
    for (int access = 0; access < ACCESS_COUNT; access++) {
        find_down_regions(&view, access);
        add_slowness(&view, access, findings);
    }
    add_outages(&view, findings);
    add_regions(&view, findings);
    add_failures(&view, findings);
    add_lasting(&view, findings);
    if (view.words.late_s > 0 && view.cells->has_touched) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_LATE_FAULT,
                                                     .subject = phrase_clock((sim_time)round(view.words.late_s * 1e9)),
                                                     .period = view.index});
    }
}

void detect_service(const struct inquiry *inquiry, struct findings *findings) {
    const struct run *run = inquiry->run;
    const struct fault_periods periods = periods_find(run->scenario);
    if (inquiry->cells->failed_after_start > NORMAL_FAILURES) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_FAILS_WITHOUT_FAULT,
                                                     .most = inquiry->cells->failed_after_start});
    }
    for (uint32_t i = 0; i < periods.count && run->scenario->workload_count > 0; i++) {
        if (inquiry->cells->periods[1 + i].has_happened) {
            detect_in_period(inquiry, &periods, i, findings);
        }
    }
    const struct cut_off requests = cut_off_doubt_requests(run);
    if (requests.is_hidden && !run->was_stopped) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_REQUESTS_HANG,
                                                     .most = (double)requests.hanging,
                                                     .detail = phrase_of("the longest has waited %s",
                                                                         phrase_seconds(requests.longest_s).text)});
    }
}
