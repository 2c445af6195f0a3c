/* The words of the findings about data, nodes and resources. */
#include "sim/report/findings/tell.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/analysis/service/received.h"
#include "sim/judge/findings/detectors.h"
#include "sim/machine/inspect/usage.h"
#include "sim/measure/clients/retry_storm.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/design/load_words.h"
#include "sim/run/words/names.h"
#include "sim/scenario/places/regions.h"
#include "sim/scenario/product/product_name.h"

/* ---- Data ---- */

void tell_lost_writes(const struct run *, struct run_finding *finding) {
    if (finding->fact.form == FOUND_HIDDEN_BY_WRITES) {
        finding->detail = phrase_of("later writes hide the loss, unless clients stop at the fault at %s",
                                    phrase_clock(finding->fact.time).text);
    }
}

void tell_risk(const struct run *run, struct run_finding *finding) {
    if (finding->fact.form == FOUND_RIVAL_LEADER) {
        finding->detail = phrase_of(
            "%s has made itself leader while it is cut off, so the writes that it lacks can be lost when the cut heals",
            names_node(run->scenario, finding->fact.index).text);
        return;
    }
    finding->detail =
        finding->fact.form == FOUND_SINGLE_COPY
            ? phrase_of("%s acknowledges writes before they have a second copy, so a crash can lose them",
                        subject_of_system(run, finding).text)
            : phrase_of("as many nodes lose data as a write waits for, so acknowledged writes can be lost");
}

void tell_work(const struct run *run, struct run_finding *finding) {
    static const char *const nouns[] = {[FOUND_MESSAGES] = "messages",
                                        [FOUND_ORDERS] = "orders",
                                        [FOUND_IDS] = "ids",
                                        [FOUND_PUSHES] = "pushes of posts"};
    const struct finding *fact = &finding->fact;
    finding->subject = fact->form == FOUND_CHANGES
                           ? phrase_of("changes in %s", run->scenario->services.tables[fact->index].name)
                           : phrase_of("%s%s", nouns[fact->form], fact->is_per_million ? " per million" : "");
}

/* ---- Load ---- */

static struct phrase core_work_words(const struct run *run, const struct system_config *system) {
    static const char *const names[CORE_WORK_COUNT] = {[CORE_WORK_REQUESTS] = "requests",
                                                       [CORE_WORK_REPLIES] = "replies of other systems",
                                                       [CORE_WORK_MESSAGES] = "messages between its nodes",
                                                       [CORE_WORK_OWN] = "timers and work of its own",
                                                       [CORE_WORK_LOG] = "its log"};
    sim_time sums[CORE_WORK_COUNT] = {0}, all = 0;
    int most = 0;
    for (int kind = 0; kind < CORE_WORK_COUNT; kind++) {
        for (uint32_t i = 0; i < system->nodes; i++) {
            sums[kind] += cluster_core_work(run->cluster, system->first_node + i, (enum core_work)kind);
        }
        all += sums[kind];
        most = sums[kind] > sums[most] ? kind : most;
    }
    if (all == 0) {
        return phrase_of("%s", "");
    }
    return phrase_of("; \"%s\" spends %s of its CPU time on %s", system->name,
                     phrase_share((double)sums[most] / (double)all).text, names[most]);
}

static struct phrase crowding_words(const struct run *run, const struct utilisation *utilisation) {
    const struct system_config *system = &run->scenario->systems[utilisation->crowded_system];
    if (utilisation->crowded_kind == RESOURCE_PORT) {
        return phrase_of("a node of \"%s\" uses all its outgoing bandwidth for about %s of %s", system->name,
                         phrase_time(utilisation->crowded_time).text, phrase_time(run->ended).text);
    }
    return phrase_of("a node of \"%s\" has all its cores busy for about %s of %s%s", system->name,
                     phrase_time(utilisation->crowded_time).text, phrase_time(run->ended).text,
                     core_work_words(run, system).text);
}

void tell_full(const struct run *run, struct run_finding *finding) {
    const struct utilisation *utilisation = &run->analysis->utilisation;
    if (finding->fact.form == FOUND_AT_TIMES) {
        finding->detail = crowding_words(run, utilisation);
        return;
    }
    const struct resource *fullest = &utilisation->resources[0];
    [[gnu::cleanup(text_free)]] struct text name = {};
    resource_words(fullest, &name);
    const struct phrase work = fullest->kind == RESOURCE_CORES
                                   ? core_work_words(run, &run->scenario->systems[fullest->system])
                                   : (struct phrase){""};
    finding->detail =
        phrase_of("the %s: busy for %s of the time%s", name.bytes, phrase_share(fullest->share).text, work.text);
}

struct phrase backlog_growth_words(const struct scenario *scenario, const struct backlog_growth *growth) {
    struct phrase name = phrase_of("the number of operations that clients wait for");
    char rate[48];
    if (growth->kind == GAUGE_TABLE) {
        name = phrase_of("the backlog of %s", scenario->services.tables[growth->index].name);
    } else if (growth->kind == GAUGE_MESSAGES) {
        name = phrase_of("the backlog of %s", scenario->systems[growth->index].name);
    } else if (growth->kind == GAUGE_CORES) {
        name = phrase_of("the queue for the cores of %s", scenario->systems[growth->index].name);
    } else if (growth->kind == GAUGE_FOLLOWERS) {
        name = phrase_of("the number of writes that only the leader of %s has", scenario->systems[growth->index].name);
    }
    return phrase_of("%s grows by %s", name.text, load_dial_print(false, growth->per_second, rate, sizeof rate));
}

/* Names the last fault that lasts to the end, or else the last one. */
static struct phrase cause_words(const struct run *run) {
    const struct fault_occurrence *last = NULL;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (last == NULL || it->end >= run->ended || last->end < run->ended) {
            last = it;
        }
    }
    if (last == NULL) {
        return phrase_of("%s", "");
    }
    const struct fault_config *fault = &run->scenario->faults[last->fault];
    if (fault_kinds[fault->kind].acts_on == FAULT_ON_LINKS) {
        return phrase_of(", but only after the fault \"%s\" begins", fault->name);
    }
    return phrase_of(", but only after %s", fault_event_words(run, last).text);
}

void tell_backlog(const struct run *run, struct run_finding *finding) {
    const struct backlog_trouble *backlog = &run->analysis->backlog;
    const struct phrase growth = backlog_growth_words(run->scenario, &backlog->growth);
    if (finding->fact.form == FOUND_BACKLOG_MAY_SETTLE) {
        finding->subject = phrase_of("whether a backlog settles");
        finding->detail = phrase_of("%s, but the run is too short to tell; give the load more time", growth.text);
        return;
    }
    struct phrase cause = {""};
    if (backlog->is_in_control) {
        cause =
            phrase_of(finding->fact.is_only_in_control ? ", but only without the faults" : ", even without a fault");
    } else if (analysis_has_control(run->analysis)) {
        cause = cause_words(run);
    }
    const sim_time end = backlogs_time(run->scenario).until;
    const struct phrase until = phrase_of("until its load ends at %s", phrase_clock(end).text);
    if (finding->fact.form == FOUND_WORKED_OFF) {
        const sim_time took = backlog->growth.worked_off_at - end;
        finding->detail = phrase_of("%s %s, and is worked off %s later", growth.text, until.text,
                                    phrase_seconds((double)took / 1e9).text);
        return;
    }
    const char *endless = backlog->is_unsure ? "so far" : "without end";
    finding->detail =
        phrase_of("%s %s%s", growth.text, end < run->scenario->duration ? until.text : endless, cause.text);
}

struct phrase retry_storm_words(const struct run *run, uint32_t system) {
    struct retry_storm storm;
    char since[32];
    if (!measures_retry_storm(run->measures, system, &storm)) {
        return (struct phrase){""};
    }
    return phrase_of(
        "retries keep %s overloaded: the last fault or peak ended at %s, but each request still reaches it "
        "%.1f times as often as before, and %s is %.0f%% busy (before: %.0f%%)",
        run->scenario->systems[system].name, units_print_moment(since, sizeof since, storm.since), storm.repeats,
        names_node(run->scenario, storm.node).text, 100 * storm.busy, 100 * storm.busy_before);
}

void tell_retry_storm(const struct run *run, struct run_finding *finding) {
    if (finding->fact.form == FOUND_COLLAPSE) {
        finding->detail = phrase_of("retries keep a collapse alive: without them, the system serves this load. To see "
                                    "that, give the clients \"retries\": {\"attempts\": 1}");
        return;
    }
    finding->subject = subject_of_system(run, finding);
    finding->detail = retry_storm_words(run, finding->fact.index);
}

void tell_hidden_failures(const struct run *run, struct run_finding *finding) {
    static const char *const nouns[] = {
        [ACCESS_READ] = "reads", [ACCESS_WRITE] = "writes", [OUTAGE_OF_ALL] = "requests"};
    const struct finding *fact = &finding->fact;
    const char *name = run->scenario->workloads[fact->index].name;
    finding->subject = phrase_of("%s", name[0] != '\0' ? name : "the clients");
    finding->detail = phrase_of("nodes that are up and connected fail %s %s", nouns[fact->requests],
                                phrase_span(fact->span.from, fact->span.until).text);
}

void tell_machine(const struct run *run, struct run_finding *finding) {
    static const char *const parts[] = {[FOUND_CORES] = "cores", [FOUND_LOG] = "log", [FOUND_PORT] = "port"};
    const struct finding *fact = &finding->fact;
    finding->subject = phrase_of("%s", scenario_system_of(run->scenario, fact->index)->name);
    finding->detail = phrase_of("on a typical machine, this load would need %.0f%% of the %s of %s; state "
                                "\"machine\": \"typical\" or \"ideal\"",
                                100 * fact->figure, parts[fact->form], cluster_name(run->cluster, fact->index));
}

void tell_unused(const struct run *run, struct run_finding *finding) {
    const uint32_t user = (uint32_t)finding->fact.figure;
    const struct received got = received_by(run, user);
    const bool is_idle = finding->fact.form != FOUND_NO_WRITE;
    finding->subject = subject_of_system(run, finding);
    finding->detail = phrase_of("%s never got a %s, although %s uses it and got %s", finding->subject.text,
                                is_idle ? "request" : "write", run->scenario->systems[user].name,
                                phrase_count((double)(is_idle ? got.calls : got.changes)).text);
}

/* ---- Nodes and their disks ---- */

void tell_lag(const struct run *run, struct run_finding *finding) {
    finding->subject = phrase_of("%s", cluster_name(run->cluster, finding->fact.index));
    if (finding->fact.form == FOUND_COPIES_GIVEN_UP) {
        finding->detail =
            phrase_of("its copies of the data are given up before they end, so a timeout may be too short for them");
    } else if (finding->fact.form == FOUND_DISK_LOST) {
        finding->detail = phrase_of("it has lost its disk, and only the fault \"replace\" adds it again");
    }
}

void tell_empty_restart(const struct run *run, struct run_finding *finding) {
    finding->detail = phrase_of("at %s, %s restarts empty, because it keeps nothing on disk",
                                phrase_clock(finding->fact.time).text, node_words(run, finding->fact.index).text);
}

void tell_slow_syncs(const struct run *run, struct run_finding *finding) {
    const struct system_config *system = &run->scenario->systems[finding->fact.index];
    const double remaining = finding->fact.figure;
    finding->subject = subject_of_system(run, finding);
    finding->detail =
        phrase_of("the disks of %s cause elections, because waits for syncs outlast the election timeout of %s: "
                  "the run has %u, and with fast disks %s",
                  system->name, phrase_time(least_election_timeout(system)).text,
                  run_leader_changes(run, finding->fact.index), remaining > 0 ? phrase_count(remaining).text : "none");
}

void tell_slow_disk(const struct run *run, struct run_finding *finding) {
    const struct system_config *system = &run->scenario->systems[finding->fact.index];
    char name[PRODUCT_NAME_BYTES];
    const struct product *product = system_product(run->scenario, system, name);
    finding->subject = subject_of_system(run, finding);
    finding->detail = phrase_of("the syncs of %s have a p99 of %s; %s advises less than %s", system->name,
                                phrase_time(finding->fact.time).text, name, phrase_time(product->advised_sync).text);
}

/* ---- Leaders ---- */

void tell_no_leader(const struct run *run, struct run_finding *finding) {
    const struct leaderless *leaderless = &finding->fact.leaderless;
    const struct phrase elections = phrase_of("; it elects %u leaders during the run", leaderless->leaders);
    finding->subject = subject_of_system(run, finding);
    finding->detail = phrase_of("for %s of %s, %s has no leader%s", phrase_time(leaderless->time).text,
                                phrase_time(run->ended - run->scenario->warmup).text, finding->subject.text,
                                leaderless->leaders > 1 ? elections.text : "");
}

static struct phrase term_words(const struct run *run, struct interval period) {
    if (period.until >= run->ended) {
        return phrase_of("from %s on", phrase_clock(period.from).text);
    }
    return phrase_span(period.from, period.until);
}

/* "db/2 in Tokyo" */
static struct phrase placed_node_words(const struct run *run, node_id node) {
    const uint32_t region = cluster_region_of(run->cluster, node);
    if (region == CONFIG_NO_REGION || names_by_place(run->scenario, node)) {
        return names_node(run->scenario, node);
    }
    return phrase_of("%s in %s", cluster_name(run->cluster, node), region_place(&run->scenario->network, region));
}

void tell_far_leader(const struct run *run, struct run_finding *finding) {
    const struct seat *far = &finding->fact.far_leader.far, *nearest = &finding->fact.far_leader.nearest;
    finding->subject = subject_of_system(run, finding);
    finding->detail = phrase_of(
        "%s, the leader is far away: with all nodes up, a round trip from %s takes %s to the clients and "
        "%s to a majority; from %s, these would take %s and %s",
        term_words(run, far->period).text, placed_node_words(run, far->leader).text, phrase_time(far->to_clients).text,
        phrase_time(far->to_majority).text, placed_node_words(run, nearest->leader).text,
        phrase_time(nearest->to_clients).text, phrase_time(nearest->to_majority).text);
}
