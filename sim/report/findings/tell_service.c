/* The words of the findings in the table of service. */
#include "sim/report/findings/tell.h"

#include "sim/judge/findings/detectors.h"
#include "sim/report/findings/missing.h"
#include "sim/report/period_words.h"

#include <assert.h>
#include <string.h>

/* A period of faults, or a phase. */
struct view {
    const struct run *run;
    const struct scenario *scenario;
    const struct choice_setting *setting;
    const struct period_cells *cells;
    struct fault_periods periods;
    uint32_t index; /* in the table */
    struct period_words words;
};

static struct view view_of(const struct run *run, uint32_t index) {
    assert(index != NORMAL_PERIOD);
    struct view view = {run,
                        run->scenario,
                        &run->analysis->setting,
                        &run->analysis->cells.periods[index],
                        periods_find(run->scenario),
                        .index = index};
    view.words = periods_describe(run->scenario, &view.periods, index - 1);
    return view;
}

static const char *noun_of(const struct view *view, int kind) {
    const bool has_noun = kind < ACCESS_COUNT && view->setting->nouns[kind].text[0] != '\0';
    return has_noun ? view->setting->nouns[kind].text : "request";
}

/* For a finding about the time that the figures of the period's cells cover. */
static void tell_time(const struct view *view, struct run_finding *finding) {
    const struct period_words *words = &view->words;
    finding->when = phrase_of("%s%s", period_shows_worst(words) ? "at the worst time " : "", words->span.text);
    finding->lacks_suspected_cause = finding->is_told_by_detail || strcmp(words->span.text, words->during.text) != 0;
}

static struct phrase after_words(const struct view *view, sim_time at) {
    return periods_after_words(view->scenario, &view->periods, view->index - 1, at);
}

/* ---- Outages and regions ---- */

/* The words of a fault that repeats say "while", which is wrong for a stop that begins between its occurrences. Returns
 * the words for such a stop, and "" for any other. */
static struct phrase between_words(const struct view *view, sim_time begun) {
    const struct fault_occurrence *ended = NULL;
    for (uint32_t i = 0; i < cluster_occurrence_count(view->run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(view->run->cluster, i);
        const struct fault_config *fault = &view->scenario->faults[it->fault];
        if (it->start > begun || 1 + periods_index(view->scenario, &view->periods, fault) != view->index) {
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

void tell_outage(const struct run *run, struct run_finding *finding) {
    const struct view view = view_of(run, finding->fact.period);
    const struct outage *outage = &view.cells->outages[finding->fact.requests];
    const sim_time begun = (sim_time)((outage->from_s + PAUSE_S) * 1e9); /* a fault may have struck just after it */
    const struct phrase after = after_words(&view, begun);
    const bool names_fault = strcmp(after.text, view.words.during.text) == 0;
    const struct phrase between = names_fault ? between_words(&view, begun) : (struct phrase){""};
    const struct phrase missing = missing_in_outage(run, outage, finding->fact.requests);
    const char *doubt = outage->is_open     ? "it has not ended"
                        : outage->is_unsure ? "too few requests to tell how long"
                                            : "";
    finding->subject = phrase_of("%s", noun_of(&view, finding->fact.requests));
    finding->when = between.text[0] != '\0' ? between : after;
    finding->lacks_suspected_cause = !names_fault;
    finding->detail = phrase_of("%s%s%s", doubt, doubt[0] != '\0' && missing.text[0] != '\0' ? "; " : "", missing.text);
}

void tell_untried_outage(const struct run *run, struct run_finding *finding) {
    const struct view view = view_of(run, finding->fact.index);
    finding->subject = phrase_of("whether there is an outage");
    finding->detail = phrase_of("clients in %s send too few requests %s; raise the rate",
                                choice_places(view.setting, finding->fact.regions).text, view.words.span.text);
}

void tell_down(const struct run *run, struct run_finding *finding) {
    const struct view view = view_of(run, finding->fact.period);
    finding->subject = choice_places(view.setting, finding->fact.regions);
    if (finding->fact.lacks_quorum) {
        finding->detail = missing_in_regions(&finding->fact.reach);
    }
    tell_time(&view, finding);
}

/* ---- Other failures ---- */

static const char other_noun[] = "follows, unfollows and retraction";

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

static struct phrase failures_subject(const struct view *view, const struct finding *fact) {
    const char *noun = fact->form == FOUND_OTHER_REQUESTS ? other_noun : noun_of(view, fact->requests);
    const uint32_t counted = fact->regions & ((1u << view->setting->region_count) - 1);
    const struct phrase where =
        fact->regions != UINT32_MAX ? choice_in_places(view->setting, counted) : (struct phrase){""};
    if (!fact->is_of_time) {
        return phrase_of("the %ss fail%s%s", noun, fact->failures.mostly_wait ? " or wait" : "", where.text);
    }
    return phrase_of("the clients' time goes to %ss that %s%s", noun,
                     fact->kind == FINDING_CLIENTS_WAIT ? "succeed only after a timeout" : "fail or time out",
                     where.text);
}

static struct phrase usual_failures_words(const struct view *view, const struct finding *fact) {
    const uint32_t regions = fact->failures.regions;
    const struct unserved_requests requests = cells_sum(view->cells, regions, fact->failures.requests).unserved;
    if (requests.count == 0) { /* those that block a closed load have begun in an earlier period */
        return (struct phrase){""};
    }
    const struct phrase count =
        count_words(requests, noun_of(view, fact->failures.requests), choice_in_places(view->setting, regions).text);
    /* A blocked client sends few, so the share stays in front. */
    return fact->is_of_time ? phrase_of("in all, %s", count.text) : count;
}

void tell_failures(const struct run *run, struct run_finding *finding) {
    const struct finding *fact = &finding->fact;
    const struct view view = view_of(run, fact->period);
    const struct cell *others = &view.cells->others;
    struct phrase detail = fact->form != FOUND_OTHER_REQUESTS ? usual_failures_words(&view, fact) : (struct phrase){""};
    if (fact->form != FOUND_USUAL_REQUESTS && !fact->is_of_time) {
        detail = phrase_of("%s%s%s", detail.text, fact->form == FOUND_ALL_REQUESTS ? "; " : "",
                           count_words(others->unserved, other_noun, "").text);
    } else if (fact->form == FOUND_ALL_REQUESTS) {
        detail = phrase_of("%s%sfor %ss, the share is %s", detail.text, detail.text[0] != '\0' ? "; " : "", other_noun,
                           phrase_share(cell_failed_share(others)).text);
    }
    finding->subject = failures_subject(&view, fact);
    finding->detail = detail;
    finding->is_told_by_detail = !fact->is_of_time && detail.text[0] != '\0'; /* it counts the requests */
    tell_time(&view, finding);
}

/* ---- Slowness, staleness and recovery ---- */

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
            1 + periods_index(scenario, &view->periods, it) == view->index) {
            return true;
        }
    }
    return false;
}

void tell_slowness(const struct run *run, struct run_finding *finding) {
    const struct finding *fact = &finding->fact;
    const struct view view = view_of(run, fact->period);
    finding->subject =
        phrase_of("%ss%s", noun_of(&view, fact->requests), choice_in_places(view.setting, fact->regions).text);
    if (silences_nodes(&view)) {
        finding->detail = timeout_words(view.scenario, fact->seconds);
    }
    tell_time(&view, finding);
}

void tell_staleness(const struct run *run, struct run_finding *finding) {
    const struct finding *fact = &finding->fact;
    if (fact->period == NORMAL_PERIOD) {
        finding->when = phrase_of("without a fault");
        if (fact->figure > fact->value) {
            finding->detail = phrase_of("writes overlap, so up to %s may be", phrase_share(fact->figure).text);
        }
        return;
    }
    const struct view view = view_of(run, fact->period);
    if (fact->form == FOUND_IN_RECOVERY) {
        finding->when = phrase_of("in the recovery %s", after_words(&view, SIM_NEVER).text);
    } else if (view.words.length_s > 0 || period_shows_worst(&view.words)) {
        tell_time(&view, finding);
    } else {
        finding->when = after_words(&view, SIM_NEVER);
    }
}

void tell_lasting(const struct run *run, struct run_finding *finding) {
    const struct finding *fact = &finding->fact;
    const struct view view = view_of(run, fact->period);
    const struct phrase where =
        fact->regions != 0 ? choice_in_places(view.setting, fact->regions) : (struct phrase){""};
    finding->when = after_words(&view, SIM_NEVER);
    if (fact->kind == FINDING_NO_RECOVERY) {
        finding->subject = where;
        return;
    }
    const char *states = !fact->stays.stale ? "slower" : !fact->stays.slow ? "staler" : "slower and staler";
    finding->detail = phrase_of("requests%s stay %s", where.text, states);
}

/* ---- The whole run ---- */

void tell_normal_failures(const struct run *run, struct run_finding *finding) {
    const struct run_cells *cells = &run->analysis->cells;
    if (finding->fact.is_only_in_control) {
        finding->detail = phrase_of("with the faults, it is %s", phrase_share(cells->overall.share).text);
    } else if (finding->fact.form == FOUND_ONE_REGION) {
        finding->detail =
            phrase_of("%s of those%s", phrase_share(cells->without_faults.worst_share).text,
                      choice_in_places(&run->analysis->setting, 1u << cells->without_faults.worst_region).text);
    }
}

void tell_missing_normal(const struct run *run, struct run_finding *finding) {
    static const char *const obstacles[] = {
        [CONTROL_HAS_PROGRAMS] = "real programs take too long for a second run",
        [CONTROL_TOO_LARGE] = "a run of over two million events is repeated only if its verdict depends on that",
        [CONTROL_NO_MEMORY] = "there is too little memory for a second run",
        [CONTROL_INTERRUPTED] = "the second run was interrupted"};
    finding->subject = phrase_of("whether it works without a fault");
    finding->detail = phrase_of("requests fail, none ends before the first fault, and %s. Let that fault begin later",
                                obstacles[run->analysis->control_obstacle]);
}

void tell_hanging(const struct run *, struct run_finding *finding) {
    finding->detail = phrase_of("the longest has waited %s", phrase_seconds(finding->fact.seconds).text);
}
