#include "sim/judge/findings/missing.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/requests.h"
#include "sim/check/progress/majority.h"
#include "sim/judge/findings/missing_need.h"
#include "sim/machine/disk/long_boot.h"
#include "sim/report/fault_words.h"
#include "sim/report/findings/limit_words.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MOST_NODES = 64 };

/* The system that the clients call, at one moment. Sets have a bit for each node of the cluster. */
struct moment {
    const struct run *run;
    uint32_t system;
    sim_time at;
    uint64_t nodes, members, down, stalled;
    uint64_t cuts[MOST_NODES]; /* in either direction */
    uint32_t needed;           /* of the members; 0: the model has no such simple quorum */
    bool has_new_members;
    bool is_final; /* no request succeeds after it */
    const char *noun;
};

static uint32_t count_of(uint64_t nodes) {
    return (uint32_t)__builtin_popcountll(nodes);
}

static uint64_t first_nodes(const struct system_config *system, size_t count) {
    assert(count > 0 && system->first_node + count <= MOST_NODES);
    return UINT64_MAX >> (MOST_NODES - count) << system->first_node;
}

static uint64_t targets_of(const struct fault_occurrence *it) {
    uint64_t targets = 0;
    for (uint32_t i = 0; i < it->target_count; i++) {
        targets |= it->targets[i] < MOST_NODES ? UINT64_C(1) << it->targets[i] : 0;
    }
    return targets;
}

/* ---- The moment ---- */

/* A store whose nodes all have each key, and whose quorums are counts of any of them. 0: it is another one. */
static uint32_t count_needed_replicas(const struct system_config *system, int kind) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (!traits_apply(&traits, "read_level=counts write_level=counts scope=global handoff=none|hints") ||
        traits_integer(system, "n") != system->nodes) {
        return 0;
    }
    const uint32_t r = (uint32_t)traits_integer(system, "r"), w = (uint32_t)traits_write_count(system);
    const uint32_t to_read = traits_apply(&traits, "read_repair=write_back") && w > r ? w : r;
    if (kind == OUTAGE_OF_ALL) {
        return to_read < w ? to_read : w;
    }
    return kind == ACCESS_READ ? to_read : w;
}

/* False: the occurrence leaves the members or the links unknown. */
static bool add_occurrence(struct moment *moment, const struct fault_occurrence *it) {
    const enum fault_kind kind = moment->run->scenario->faults[it->fault].kind;
    const uint64_t targets = targets_of(it);
    if (fault_kinds[kind].acts_on == FAULT_ON_MEMBERS && (targets & moment->nodes) != 0) {
        /* It does not record when it took effect. But nothing takes effect once the system has stopped for good. */
        const bool is_done = it->nodes == it->target_count && (it->end <= moment->at || moment->is_final);
        moment->members = kind == FAULT_MEMBER_ADD ? moment->members | targets : moment->members & ~targets;
        moment->has_new_members = true;
        return is_done && (kind == FAULT_MEMBER_ADD || kind == FAULT_MEMBER_REMOVE);
    }
    if (kind == FAULT_RESTART) {
        moment->down &= ~targets;
    } else if (it->end > moment->at && kind == FAULT_STALL_DISK) {
        moment->stalled |= targets;
    } else if (it->end > moment->at && fault_harms(kind, HARM_DOWN | HARM_PAUSE)) {
        moment->down |= targets;
    } else if (it->end > moment->at && fault_harms(kind, HARM_PARTITION)) {
        for (node_id from = 0; it->cuts != NULL && from < moment->run->scenario->node_count; from++) {
            moment->cuts[from] |= it->cuts[from];
            for (uint64_t left = it->cuts[from]; left != 0; left &= left - 1) {
                moment->cuts[__builtin_ctzll(left)] |= UINT64_C(1) << from;
            }
        }
        return it->cuts != NULL;
    }
    return true;
}

/* False: its nodes or links are not known. */
static bool find_moment(const struct run *run, sim_time at, bool is_final, int kind, struct moment *moment) {
    const struct scenario *scenario = run->scenario;
    const uint32_t index = scenario->workloads[0].target;
    const struct system_config *system = &scenario->systems[index];
    const struct quorum_rule rule = majority_rule(system);
    const bool has_voters =
        system->model->quorum_rule != NULL &&
        !traits_have(&(struct traits){.model = system->model, .params = system->params}, TRAIT_REPLICAS);
    for (uint32_t i = 1; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].target != index) {
            return false;
        }
    }
    if (scenario->node_count > MOST_NODES || rule.voters == 0 || scenario_has_programs(scenario)) {
        return false;
    }
    *moment = (struct moment){.run = run,
                              .system = index,
                              .at = at,
                              .is_final = is_final,
                              .nodes = first_nodes(system, system->nodes),
                              .members = first_nodes(system, rule.voters),
                              .needed = has_voters ? (uint32_t)rule.size : count_needed_replicas(system, kind),
                              .noun = has_voters ? "voters" : "replicas"};
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start <= at && !add_occurrence(moment, it)) {
            return false;
        }
    }
    if (moment->has_new_members) {
        moment->needed = has_voters ? count_of(moment->members) / 2 + 1 : 0;
    }
    if (rule.voters < 2) {
        moment->needed = 0;
    }
    return true;
}

/* The most members that one of these nodes reaches. With flexible quorums, a leader needs fewer than `needed` to go
 * on, so nothing is missing for clients that reach one. */
static uint32_t count_reached(const struct moment *moment, uint64_t nodes) {
    const node_id leader = leader_at(moment->run, moment->system, moment->at);
    const bool is_flexible = flexible_electing_quorum(&moment->run->scenario->systems[moment->system]) > 0;
    uint32_t most = 0;
    for (uint64_t left = nodes & moment->nodes & ~moment->down; left != 0; left &= left - 1) {
        const node_id node = (node_id)__builtin_ctzll(left);
        if (is_flexible && node == leader) {
            return moment->needed;
        }
        const uint32_t reached = count_of(moment->members & ~moment->down & ~moment->cuts[node]);
        most = reached > most ? reached : most;
    }
    return most;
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
static struct phrase lost_state_words(const struct moment *moment, struct interval outage) {
    const struct run *run = moment->run;
    if (traits_parameter(run->scenario->systems[moment->system].model, "view_timeout") == NULL) {
        return (struct phrase){""};
    }
    uint64_t crashed = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (fault_harms(run->scenario->faults[it->fault].kind, HARM_DOWN) && it->end >= outage.from &&
            it->start <= moment->at) {
            crashed |= targets_of(it) & moment->members;
        }
    }
    if (count_of(moment->members & ~crashed) >= moment->needed) {
        return (struct phrase){""};
    }
    return phrase_of("%u of %u replicas have lost their state in a crash, and only a majority can restore it",
                     count_of(crashed), count_of(moment->members));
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

static struct phrase timeout_words(const struct moment *moment, const char *waiting, const char *name) {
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
    struct moment first; /* the last success may have come a little before the fault */
    const sim_time half = (outage.until - outage.from) / 2;
    if (!find_moment(run, outage.from + (half < SIM_SECOND ? half : SIM_SECOND), false, kind, &first)) {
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
        lost |= (uint64_t)(2 * count_of(first.cuts[node] & first.nodes) >= system->nodes) << node;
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

struct phrase missing_in_outage(const struct run *run, const struct outage *outage, int kind, bool *lacks_quorum) {
    const struct interval time = {(sim_time)round(outage->from_s * 1e9),
                                  (sim_time)round((outage->from_s + outage->length_s) * 1e9)};
    struct moment moment;
    const bool is_known = find_moment(run, time.from + (time.until - time.from) / 2, outage->is_open, kind, &moment);
    const uint32_t reached = is_known ? count_reached(&moment, UINT64_MAX) : 0;
    *lacks_quorum = is_known && reached < moment.needed;
    const uint32_t system = run->scenario->workloads[0].target;
    const struct system_config *config = &run->scenario->systems[system];
    const bool is_replicated = is_known && config->nodes > 1 && system_copies_keys(config);
    if ((*lacks_quorum || is_replicated) && (moment.nodes & ~moment.down) == 0) {
        return phrase_of("all nodes are down or paused");
    }
    if (*lacks_quorum) {
        const bool counts_dead = moment.has_new_members && (moment.members & moment.down) != 0;
        const struct phrase rule = phrase_of(". A dead voter counts until a %s", fault_kind_name(FAULT_MEMBER_REMOVE));
        return phrase_of("%u of %u %s %s up and connected, and %u %s needed%s", reached, count_of(moment.members),
                         moment.noun, reached == 1 ? "is" : "are", moment.needed, moment.needed == 1 ? "is" : "are",
                         counts_dead ? rule.text : "");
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

static uint64_t nodes_in_reach(const struct moment *moment, uint32_t client) {
    uint64_t nodes = moment->nodes;
    for (uint32_t i = 0; i < cluster_occurrence_count(moment->run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(moment->run->cluster, i);
        if (it->client_cuts != NULL && it->start <= moment->at && it->end > moment->at) {
            nodes &= ~it->client_cuts[client];
        }
    }
    return nodes;
}

struct phrase missing_in_regions(const struct run *run, const struct choice_setting *setting, uint32_t columns,
                                 struct interval time, int kind) {
    const struct scenario *scenario = run->scenario;
    const sim_time until = time.until < run->ended ? time.until : run->ended;
    struct moment moment;
    if (!find_moment(run, time.from + (until - time.from) / 2, false, kind, &moment)) {
        return (struct phrase){""};
    }
    uint32_t least = UINT32_MAX, most = 0;
    for (node_id client = scenario->node_count; client < scenario->endpoint_count; client++) {
        const uint32_t column = choice_region_index(setting, scenario, cluster_region_of(run->cluster, client));
        if (column < setting->region_count && (columns >> column & 1) != 0) {
            const uint32_t reached = count_reached(&moment, nodes_in_reach(&moment, client - scenario->node_count));
            least = reached < least ? reached : least;
            most = reached > most ? reached : most;
        }
    }
    if (least > most || most >= moment.needed) {
        return (struct phrase){""};
    }
    return phrase_of("they reach %s%u of %u %s, and need %u", least < most ? "at most " : "", most,
                     count_of(moment.members), moment.noun, moment.needed);
}
