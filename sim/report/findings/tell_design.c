/* The words of the findings about settings, and about the scenario itself. */
#include "sim/report/findings/tell.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/survival/survival.h"
#include "sim/judge/findings/detectors.h"
#include "sim/report/design/survival_words.h"
#include "sim/report/period_words.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>
#include <string.h>

/* ---- Elections ---- */

void tell_short_timeout(const struct run *run, struct run_finding *finding) {
    const struct system_config *system = &run->scenario->systems[finding->fact.index];
    const char *name = election_timeouts[(int)finding->fact.figure];
    finding->subject = subject_of_system(run, finding);
    finding->detail =
        phrase_of("%s: %s can be as short as %s, but a round trip to a majority takes up to %s", system->name, name,
                  phrase_time(system_time_parameter(system, name)).text, phrase_time(finding->fact.time).text);
}

void tell_election_quorum(const struct run *run, struct run_finding *finding) {
    const struct network_config *network = &run->scenario->network;
    const struct system_config *system = &run->scenario->systems[finding->fact.index];
    [[gnu::cleanup(text_free)]] struct text names = {};
    for (uint32_t region = 0; region < network->region_count; region++) {
        if (election_needs_region(system, region)) {
            text_add(&names, "%s%s", names.length > 0 ? " or " : "", region_place(network, region));
        }
    }
    finding->subject = subject_of_system(run, finding);
    finding->detail = phrase_of("an election needs %u of %u nodes, so no leader is elected if %s is lost",
                                flexible_electing_quorum(system), system->nodes, names.bytes);
}

/* ---- What clients depend on ---- */

void tell_single_point(const struct run *run, struct run_finding *finding) {
    const struct scenario *scenario = run->scenario;
    const struct finding *fact = &finding->fact;
    if (fact->form != FOUND_PLAIN) {
        finding->subject = phrase_of("all %s depend on %s", fact->form == FOUND_FEED_STOPS ? "clients" : "posts",
                                     region_place(&scenario->network, (uint32_t)fact->figure));
        finding->detail = phrase_of("\"%s\" cannot work without its nodes there", scenario->systems[fact->index].name);
        return;
    }
    struct single_point *points = nullptr;
    const uint32_t count = survival_find_single_points(scenario, fact->index, &points);
    finding->subject = phrase_of("%swrites stop if %s is lost", points->stops_all ? "all " : "",
                                 survival_name_points(scenario, points, count).text);
    finding->detail = points->is_out_of_reach
                          ? phrase_of("the routes and retries of the callers reach no other node of %s that can serve",
                                      points->system->name)
                          : phrase_of("\"%s\" would have too few nodes left", points->system->name);
    free(points);
}

void tell_clocks(const struct run *, struct run_finding *finding) {
    finding->subject = finding->detail = phrase_of(finding->fact.form == FOUND_STALENESS_BOUND
                                                       ? "the bound on staleness holds only if clocks are accurate"
                                                       : "inaccurate clocks can make reads stale");
}

void tell_survival(const struct run *run, struct run_finding *finding) {
    const struct scenario *scenario = run->scenario;
    const struct finding *fact = &finding->fact;
    const struct fault_periods periods = periods_find(scenario);
    const struct survival survival = survival_of(scenario);
    finding->detail = phrase_of(
        "%ss are %sserved %s, although the handler plan_survival of %s gives \"%s\"",
        run->analysis->setting.nouns[fact->requests].text, fact->form == FOUND_SURVIVES ? "" : "not ",
        periods_describe(scenario, &periods, fact->index).during.text,
        scenario->systems[scenario->workloads[0].target].model->name, survival_words(scenario, &survival).text);
}

/* ---- Advice ---- */

static struct phrase advice_words(const struct scenario *scenario, const struct finding *fact) {
    char size[48], limit[48];
    switch (fact->form) {
    case FOUND_LOCKSTEP:
        return phrase_of(
            "with constant times, the clients run in lockstep, which hides conflicts. Give the statements' time "
            "a range, such as [\"19ms\", \"21ms\"]");
    case FOUND_LARGE_VALUES:
        return phrase_of(
            "it rejects each write, because a value has %s, and queue.value_limit allows %s",
            units_print_bytes(size, sizeof size, fact->figure),
            units_print_bytes(limit, sizeof limit, (double)scenario->systems[fact->index].value_limit_bytes));
    case FOUND_IDLE_CAP:
        return phrase_of(
            "no page reaches \"cap\", because readers load only the newest posts; scrolling is not modelled");
    case FOUND_VISIBILITY:
        return phrase_of("a post is pushed again if its push outlasts the queue's \"visibility\"; set \"extend_every\" "
                         "to less than that");
    default: {
        const char *advice = model_advice(scenario, fact->index, fact->form == FOUND_RUN_ADVICE);
        return phrase_of("%.*s", (int)strlen(advice) - phrase_ends_with(advice, "."), advice);
    }
    }
}

void tell_advice(const struct run *run, struct run_finding *finding) {
    finding->subject = finding->detail =
        phrase_of("%s: %s", subject_of_system(run, finding).text, advice_words(run->scenario, &finding->fact).text);
}

void tell_far_workers(const struct run *run, struct run_finding *finding) {
    finding->subject = subject_of_system(run, finding);
    finding->detail = phrase_of("a distant worker needs %.0f round trips of %s to the store to push the post "
                                "with the most followers; a larger \"window\" keeps more batches in flight",
                                finding->fact.figure, phrase_seconds(finding->fact.seconds).text);
}

/* ---- Faults ---- */

/* Why a fault never began. */
static struct phrase trigger_words(const struct fault_config *fault) {
    if (fault->after_text != NULL) {
        return phrase_of("no target completed \"%s\" while it waited", fault->after_text);
    }
    if (fault->on.message != NULL) {
        return phrase_of("no message \"%s\" arrived in time", fault->on.message);
    }
    if (fault->on.is_call) {
        return phrase_of("%s number %u did not come in time", fault_call_names[fault->on.call], fault->on.number);
    }
    return phrase_of("the run ended before it began");
}

void tell_idle_fault(const struct run *run, struct run_finding *finding) {
    const struct fault_config *fault = &run->scenario->faults[finding->fact.index];
    finding->subject = phrase_of("%s", fault->name);
    switch (finding->fact.form) {
    case FOUND_NOT_BEGUN:
        finding->detail = phrase_of("the fault \"%s\" affected nothing: %s", fault->name, trigger_words(fault).text);
        break;
    case FOUND_AFTER_LOAD:
        finding->detail =
            phrase_of("the fault \"%s\" met no request: let the clients go on, or expect only checks", fault->name);
        break;
    case FOUND_TOO_LATE:
        finding->detail = phrase_of("the run ends too soon after the fault \"%s\": increase \"duration\"", fault->name);
        break;
    default:
        finding->detail = phrase_of("the fault \"%s\" affected nothing", fault->name);
    }
}

void tell_unfinished_fault(const struct run *run, struct run_finding *finding) {
    finding->subject = phrase_of("%s", run->scenario->faults[finding->fact.index].name);
}

/* ---- Clients ---- */

void tell_start(const struct run *, struct run_finding *finding) {
    const sim_time started = finding->fact.time;
    finding->detail = phrase_of("requests fail while the system starts: it has no leader for the first %s. To "
                                "leave that time out: \"warmup\": \"%llds\"",
                                phrase_time(started).text, (long long)started / SIM_SECOND + 1);
}

void tell_idle_clients(const struct run *run, struct run_finding *finding) {
    const struct workload_config *workload = &run->scenario->workloads[finding->fact.index];
    finding->subject = phrase_of("%s", workload->name);
    finding->detail =
        phrase_of("each of the %s clients sends a request only every %s, and pays a failed attempt "
                  "to learn that its node is lost; fewer \"clients\" at this rate would do better",
                  phrase_count(workload->clients).text, phrase_seconds(workload->clients / workload->rate).text);
}

void tell_few_clients(const struct run *run, struct run_finding *finding) {
    const struct finding *fact = &finding->fact;
    const struct workload_config *workload = &run->scenario->workloads[fact->index];
    const bool has_place = workload->client_regions != nullptr;
    finding->subject = phrase_of("%s", workload->name);
    finding->detail =
        phrase_of("%u client%s%s%s cannot share %u equally near nodes evenly", fact->crowd.clients,
                  fact->crowd.clients == 1 ? "" : "s", has_place ? " in " : "",
                  has_place ? region_place(&run->scenario->network, fact->crowd.region) : "", fact->crowd.nodes);
}
