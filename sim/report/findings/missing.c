#include "sim/report/findings/missing.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/requests.h"
#include "sim/check/progress/majority.h"
#include "sim/diagnose/limit_setting.h"
#include "sim/machine/disk/long_boot.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/findings/missing_need.h"
#include "sim/scenario/model_traits.h"

#include <stdlib.h>

static const char *noun_of(bool has_voters) {
    return has_voters ? "voters" : "replicas";
}

/* ---- Outages ---- */

/* From a fault that hits the leader to the last election in the outage, if that is most of the outage. */
static struct phrase election_words(const struct run *run, uint32_t system, struct interval outage) {
    const struct leadership *elected = NULL;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (cluster_system_of(run->cluster, it->leader) == system && it->from <= outage.until) {
            elected = it;
        }
    }
    if (elected == NULL || elected->from - outage.from < (outage.until - outage.from) / 2) {
        return (struct phrase){""};
    }
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const bool spans_election = it->start <= outage.from + SIM_SECOND && it->end > elected->from;
        const bool hits_leader = it->start > 0 && leader_at(run, system, it->start - 1) != NODE_NONE &&
                                 fault_hits_node(it, leader_at(run, system, it->start - 1));
        if (spans_election && hits_leader && it->start >= outage.from - SIM_SECOND) {
            return phrase_of("the election took %s", phrase_time(elected->from - it->start).text);
        }
    }
    return (struct phrase){""};
}

/* The nodes of the system that are still starting in the middle of the outage. */
static struct phrase restart_words(const struct run *run, uint32_t system, struct interval outage) {
    const sim_time middle = outage.from + (outage.until - outage.from) / 2;
    uint32_t count, starting = 0;
    struct long_boot *boots = cluster_long_boots(run->cluster, &count), most = {.read_bytes = 0};
    for (const struct long_boot *it = boots; it < boots + count; it++) {
        if (cluster_system_of(run->cluster, it->node) == system && it->began <= middle && middle < it->ended) {
            most = starting++ == 0 || it->read_bytes > most.read_bytes ? *it : most;
        }
    }
    free(boots);
    if (starting == 0) {
        return (struct phrase){""};
    }
    char bytes[48];
    const struct phrase who =
        starting > 1 ? phrase_of("%u nodes are", starting) : phrase_of("%s is", cluster_name(run->cluster, most.node));
    if (most.read_bytes == 0) {
        return phrase_of("%s still copying the data from a peer, after a restart", who.text);
    }
    return phrase_of("%s still reading %s of data from disk, after a restart", who.text,
                     units_print_bytes(bytes, sizeof bytes, (double)most.read_bytes));
}

/* Viewstamped Replication keeps nothing on a disk. So it never serves again once too many replicas have crashed. */
static struct phrase lost_state_words(const struct quorum_moment *moment, struct interval outage) {
    const struct run *run = moment->run;
    if (traits_parameter(run->scenario->systems[moment->system].model, "view_timeout") == NULL) {
        return (struct phrase){""};
    }
    uint64_t crashed = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (fault_harms(run->scenario->faults[it->fault].kind, HARM_DOWN) && it->end >= outage.from &&
            it->start <= moment->at) {
            crashed |= moment_targets_of(it) & moment->members;
        }
    }
    if (moment_count_nodes(moment->members & ~crashed) >= moment->needed) {
        return (struct phrase){""};
    }
    return phrase_of("%u of %u replicas have lost their state in a crash, and only a majority can restore it",
                     moment_count_nodes(crashed), moment_count_nodes(moment->members));
}

/* NODE_NONE: the system has had none so far. */
static node_id find_last_leader(const struct run *run, uint32_t system, sim_time at) {
    node_id leader = NODE_NONE;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        leader = it->from <= at && cluster_system_of(run->cluster, it->leader) == system ? it->leader : leader;
    }
    return leader;
}

static struct phrase timeout_words(const struct quorum_moment *moment, const char *waiting, const char *name) {
    const struct system_config *system = &moment->run->scenario->systems[moment->system];
    const struct parameter *parameter = name != NULL ? traits_parameter(system->model, name) : NULL;
    if (parameter == NULL) { /* a plug-in's trait need not name one */
        return (struct phrase){""};
    }
    bool is_written;
    const struct phrase setting = limit_setting_name(moment->run->scenario, system, parameter->name, &is_written);
    return phrase_of("%s only after %s%s%s", waiting, phrase_time(traits_integer(system, name)).text,
                     setting.text[0] != '\0' ? " because of " : "", setting.text);
}

/* For an outage that has ended: the timeout for which the system has waited for a lost node. */
static struct phrase waiting_words(const struct run *run, struct interval outage, int kind) {
    static const struct {
        const char *timeout, *when;
    } waits[] = {
        {"broker_timeout", NULL}, {"semi_sync_timeout", "replication=semi_sync"}, {"down_after", "handoff=sloppy"}};
    struct quorum_moment first; /* the last success may have come a little before the fault */
    const sim_time half = (outage.until - outage.from) / 2;
    if (!moment_find(run, outage.from + (half < SIM_SECOND ? half : SIM_SECOND), false, kind, &first)) {
        return (struct phrase){""};
    }
    const struct system_config *system = &run->scenario->systems[first.system];
    const struct traits traits = {.model = system->model, .params = system->params};
    const struct model_trait *election = traits_next(&traits, TRAIT_ELECTION_TIMEOUT, NULL);
    election = election != NULL ? election : traits_next(&traits, TRAIT_FIRST_ELECTION, NULL);
    uint64_t lost = first.down & first.nodes;
    if (lost == first.nodes) {
        return phrase_of("all nodes are down or paused%s", election != NULL ? ", and then they need a leader" : "");
    }
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        lost |= (uint64_t)(2 * moment_count_nodes(first.cuts[node] & first.nodes) >= system->nodes) << node;
    }
    const node_id leader = find_last_leader(run, first.system, outage.from);
    const bool only_controls = traits_parameter(system->model, "broker_timeout") != NULL; /* partitions have others */
    if (leader != NODE_NONE && (lost >> leader & 1) != 0 && !only_controls) {
        const char *state = (first.down >> leader & 1) != 0 ? "down or paused" : "cut off";
        const struct phrase words = phrase_of("the leader is %s, and can be replaced", state);
        /* If a successor leads for most of the outage, the wait for it is not the cause. */
        const bool is_replaced = find_last_leader(run, first.system, outage.from + half) != leader;
        return election != NULL && !is_replaced ? timeout_words(&first, words.text, election->parameter)
                                                : (struct phrase){""};
    }
    for (size_t i = 0; i < sizeof waits / sizeof waits[0] && lost != 0; i++) {
        const sim_time timeout = traits_apply(&traits, waits[i].when) ? traits_integer(system, waits[i].timeout) : 0;
        if (outage.until - outage.from <= 2 * timeout) { /* a longer outage has another cause */
            return timeout_words(&first, "a replica is down or cut off, and is given up", waits[i].timeout);
        }
    }
    return (struct phrase){""};
}

struct phrase missing_in_outage(const struct run *run, const struct outage *outage, int kind) {
    const struct interval time = outage_time(outage);
    struct quorum_moment moment;
    const bool is_known = moment_find(run, time.from + (time.until - time.from) / 2, outage->is_open, kind, &moment);
    const uint32_t reached = is_known ? moment_count_reached(&moment, UINT64_MAX) : 0;
    const bool lacks_quorum = is_known && reached < moment.needed;
    const uint32_t system = run->scenario->workloads[0].target;
    const struct system_config *config = &run->scenario->systems[system];
    const bool is_replicated = is_known && config->nodes > 1 && system_copies_keys(config);
    if ((lacks_quorum || is_replicated) && (moment.nodes & ~moment.down) == 0) {
        return phrase_of("all nodes are down or paused");
    }
    if (lacks_quorum) {
        const bool counts_dead = moment.has_new_members && (moment.members & moment.down) != 0;
        const struct phrase rule = phrase_of(". A dead voter counts until a %s", fault_kind_name(FAULT_MEMBER_REMOVE));
        return phrase_of("%u of %u %s %s up and connected, and %u %s needed%s", reached,
                         moment_count_nodes(moment.members), noun_of(moment.has_voters), reached == 1 ? "is" : "are",
                         moment.needed, moment.needed == 1 ? "is" : "are", counts_dead ? rule.text : "");
    }
    const bool has_waited = is_replicated && !outage->is_open;
    const struct phrase waiting = has_waited ? waiting_words(run, time, kind) : (struct phrase){""};
    /* Before the timeout, it does not matter what a successor would have needed. */
    const bool is_only_waiting = waiting.text[0] != '\0' && time.until - time.from < least_election_timeout(config) / 2;
    if (is_known && !moment.has_new_members && !is_only_waiting) {
        const struct lost_nodes lost = {moment.down, moment.stalled, moment.cuts, leader_at(run, system, moment.at)};
        const struct phrase need = missing_need_words(run->scenario, system, kind, &lost);
        if (need.text[0] != '\0') {
            return need;
        }
    }
    const struct phrase restart = restart_words(run, system, time);
    if (restart.text[0] != '\0') {
        return restart;
    }
    if (outage->is_open) {
        return is_known ? lost_state_words(&moment, time) : (struct phrase){""};
    }
    const struct phrase election = election_words(run, system, time);
    return election.text[0] != '\0' ? election : waiting;
}

/* ---- Regions ---- */

struct phrase missing_in_regions(const struct quorum_reach *reach) {
    return phrase_of("they reach %s%u of %u %s, and need %u", reach->least < reach->most ? "at most " : "", reach->most,
                     reach->members, noun_of(reach->has_voters), reach->needed);
}
