#include "sim/report/headline.h"

#include <string.h>

#include "sim/report/causes/suspected_cause_words.h"
#include "sim/report/period_words.h"

/* ---- Findings ---- */

static struct interval time_of_stop(struct outage stop) {
    return (struct interval){(sim_time)(stop.from_s * 1e9), (sim_time)((stop.from_s + stop.length_s) * 1e9)};
}

static struct interval find_longest_stop(const struct run_cells *cells) {
    struct outage longest = {0};
    for (uint32_t i = 0; i < cells->period_count; i++) {
        if (cells->periods[i].stop.length_s > longest.length_s) {
            longest = cells->periods[i].stop;
        }
    }
    return time_of_stop(longest);
}

/* The first that is no note, or else the first note about what clients get. Goals have their own words. NULL: none. */
static const struct run_finding *find_first(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        const bool is_of_goal = it->fact.kind == FINDING_VIOLATED || it->fact.kind == FINDING_UNDECIDED;
        if (!is_of_goal && !it->fact.is_only_in_control &&
            (it->fact.level != FINDING_NOTE || finding_kinds[it->fact.kind].is_of_service)) {
            return it;
        }
    }
    return NULL;
}

static struct interval time_of_finding(const struct run *run, const struct run_cells *cells,
                                       const struct run_finding *finding) {
    const struct period_cells *period = &cells->periods[finding->fact.period];
    if (finding->fact.kind == FINDING_OUTAGE || finding->fact.kind == FINDING_PAUSE) {
        return time_of_stop(period->stop);
    }
    if (finding->fact.kind == FINDING_NO_RECOVERY || finding->fact.kind == FINDING_STAYS_DEGRADED) {
        return (struct interval){period->time.until, run->ended};
    }
    return period->time;
}

/* ", while Tokyo is cut off", " at 200 requests a second" */
static struct phrase suspected_cause_of_finding(const struct sentence_source *source,
                                                const struct run_finding *finding) {
    const struct run *run = source->run;
    if (finding->fact.period == NORMAL_PERIOD) {
        const bool is_of_load =
            finding->fact.kind == FINDING_FAILS_WITHOUT_FAULT || finding->fact.kind == FINDING_BACKLOG_GROWS;
        return is_of_load ? suspected_cause_words(run, suspected_cause_of_load(source->series), false)
                          : (struct phrase){""};
    }
    const struct fault_periods periods = periods_find(run->scenario);
    const struct period_words words = periods_describe(run->scenario, &periods, finding->fact.period - 1);
    return finding->lacks_suspected_cause ? phrase_of(", %s", words.during.text) : (struct phrase){""};
}

static struct sentence tell_finding(const struct sentence_source *source, const struct run_cells *cells,
                                    const struct run_finding *finding) {
    const enum finding_kind kind = finding->fact.kind;
    struct sentence it = {.lead = finding_words(finding),
                          .rest = suspected_cause_of_finding(source, finding),
                          .tone = finding->fact.level == FINDING_NOTE ? TONE_PLAIN : TONE_BAD,
                          .is_of_fault = true,
                          .is_about_failures =
                              finding_kinds[kind].denies_service || kind == FINDING_FAILS_WITHOUT_FAULT};
    const bool is_about_time = kind == FINDING_SLOW || kind == FINDING_BACKLOG_GROWS || kind == FINDING_PAUSE ||
                               kind == FINDING_REQUESTS_HANG || kind == FINDING_STAYS_DEGRADED;
    if (it.is_about_failures || is_about_time) {
        it.period = time_of_finding(source->run, cells, finding);
        it.cause = sentence_find_cause(source, it.period, is_about_time, it.is_about_failures);
    }
    return it;
}

/* Too few fail for a finding. */
static struct sentence tell_few_failures(const struct sentence_source *source, const struct run_cells *cells) {
    struct sentence it = {.is_about_failures = true, .is_overall = true};
    double most = 0;
    for (uint32_t i = 0; i < cells->period_count; i++) {
        const struct cell total = cells_total(&cells->periods[i]);
        if (cell_failed_share(&total) > most) {
            most = cell_failed_share(&total);
            it.period = cells->periods[i].time;
        }
    }
    const struct phrase share = phrase_share(cells->overall.share);
    it.lead = phrase_of("%s of the requests fail", share.text);
    if (source->run->scenario->workloads[0].arrivals == ARRIVALS_CLOSED) {
        it.lead = phrase_of("clients spend %s of their time on requests that fail", share.text);
    }
    it.cause = sentence_find_cause(source, it.period, false, true);
    return it;
}

/* Short or rare waits cause no finding, but these requests were not served. False: there are none. */
static bool tell_waits(const struct run_cells *cells, const struct time_series *series, struct sentence *it) {
    double count = 0;
    for (uint32_t i = 0; i < cells->period_count; i++) {
        const struct cell total = cells_total(&cells->periods[i]);
        count += total.held > 0 ? total.unserved.waited : 0;
    }
    const char *when = "until a partition heals";
    if (count == 0) {
        count = (double)series->waited;
        when = "during a fault";
    }
    *it = (struct sentence){
        .lead = phrase_fill("{} {request waits|requests wait} {*}", phrase_count(count).text, count == 1, when)};
    return count > 0;
}

/* The first finding may be about something else. */
static void add_no_recovery(const struct findings *findings, const struct run_finding *told, struct sentence *it) {
    if (findings_find(findings, FINDING_NO_RECOVERY) != NULL &&
        (told == NULL || told->fact.kind != FINDING_NO_RECOVERY)) {
        it->rest = phrase_of("%s, and it does not recover", it->rest.text);
    }
}

/* Names each further fault during which clients lack service. */
static void add_other_faults(const struct run *run, const struct findings *findings, const struct run_finding *told,
                             struct sentence *it) {
    const struct fault_periods periods = periods_find(run->scenario);
    uint32_t failing = 0; /* a bit for each period */
    for (const struct run_finding *other = findings->items; other < findings->items + findings->count; other++) {
        if (other->fact.unserved != 0 || other->fact.kind == FINDING_REQUESTS_FAIL ||
            other->fact.kind == FINDING_CLIENTS_WAIT) {
            failing |= 1u << other->fact.period;
        }
    }
    failing &= ~(1u << NORMAL_PERIOD | 1u << told->fact.period);
    if (failing == 0) {
        return;
    }
    const int more = __builtin_popcount(failing) - 1;
    const struct period_words first = periods_describe(run->scenario, &periods, (uint32_t)__builtin_ctz(failing) - 1);
    struct phrase rest = {""};
    if (more == 1) {
        rest = phrase_of(", and %s",
                         periods_describe(run->scenario, &periods, (uint32_t)__builtin_ctz(failing & (failing - 1)) - 1)
                             .during.text);
    } else if (more > 1) {
        rest = phrase_of(", and at %d other times", more);
    }
    it->cause = phrase_of("%s%sRequests also fail %s%s.", it->cause.text, it->cause.text[0] != '\0' ? " " : "",
                          first.during.text, rest.text);
}

/* ---- The whole ---- */

static struct sentence tell(const struct sentence_source *source, const struct run_report *report) {
    const struct run_finding *first = find_first(&report->findings);
    struct sentence it;
    if (sentence_of_broken_goal(source, &it)) {
        if (it.is_about_failures) {
            add_no_recovery(&report->findings, NULL, &it);
        }
        return it;
    }
    if ((first == NULL || first->fact.level == FINDING_NOTE) && sentence_of_effect(source, &it)) {
        return it;
    }
    if (first != NULL) {
        it = tell_finding(source, &report->cells, first);
        add_no_recovery(&report->findings, first, &it);
        add_other_faults(source->run, &report->findings, first, &it);
    } else if (report->cells.overall.share > 0) {
        it = tell_few_failures(source, &report->cells);
    } else if (!tell_waits(&report->cells, source->series, &it)) {
        return sentence_of_success(source);
    }
    sentence_put_goals_first(source->run, &it);
    return it;
}

struct sentence headline_of(const struct run *run, const struct run_report *report, const struct time_series *series,
                            const struct sentence_notes *notes) {
    const struct sentence_source source = {run, series, notes, find_longest_stop(&report->cells)};
    struct sentence it = tell(&source, report);
    it.lead = phrase_capital(it.lead.text, run->scenario);
    return it;
}

bool headline_is_finding(const struct sentence *headline, const struct findings *findings) {
    const struct run_finding *first = find_first(findings);
    return first != NULL && strcmp(phrase_capital(finding_words(first).text, NULL).text,
                                   phrase_capital(headline->lead.text, NULL).text) == 0;
}
