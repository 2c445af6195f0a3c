#include "sim/analysis/quorum.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/requests.h"
#include "sim/analysis/service/cells.h"
#include "sim/check/progress/majority.h"
#include "sim/check/trait_values.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <math.h>

uint32_t moment_count_nodes(uint64_t nodes) {
    return (uint32_t)__builtin_popcountll(nodes);
}

static uint64_t first_nodes(const struct system_config *system, size_t count) {
    assert(count > 0 && system->first_node + count <= MOMENT_MOST_NODES);
    return UINT64_MAX >> (MOMENT_MOST_NODES - count) << system->first_node;
}

uint64_t moment_targets_of(const struct fault_occurrence *it) {
    uint64_t targets = 0;
    for (uint32_t i = 0; i < it->target_count; i++) {
        targets |= it->targets[i] < MOMENT_MOST_NODES ? UINT64_C(1) << it->targets[i] : 0;
    }
    return targets;
}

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
static bool add_occurrence(struct quorum_moment *moment, const struct fault_occurrence *it) {
    const enum fault_kind kind = moment->run->scenario->faults[it->fault].kind;
    const uint64_t targets = moment_targets_of(it);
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

bool moment_find(const struct run *run, sim_time at, bool is_final, int kind, struct quorum_moment *moment) {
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
    if (scenario->node_count > MOMENT_MOST_NODES || rule.voters == 0 || scenario_has_programs(scenario)) {
        return false;
    }
    *moment = (struct quorum_moment){.run = run,
                                     .system = index,
                                     .at = at,
                                     .is_final = is_final,
                                     .nodes = first_nodes(system, system->nodes),
                                     .members = first_nodes(system, rule.voters),
                                     .needed = has_voters ? (uint32_t)rule.size : count_needed_replicas(system, kind),
                                     .has_voters = has_voters};
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start <= at && !add_occurrence(moment, it)) {
            return false;
        }
    }
    if (moment->has_new_members) {
        moment->needed = has_voters ? moment_count_nodes(moment->members) / 2 + 1 : 0;
    }
    if (rule.voters < 2) {
        moment->needed = 0;
    }
    return true;
}

/* With flexible quorums, a leader needs fewer than `needed` to go
 * on, so nothing is missing for clients that reach one. */
uint32_t moment_count_reached(const struct quorum_moment *moment, uint64_t nodes) {
    const node_id leader = leader_at(moment->run, moment->system, moment->at);
    const bool is_flexible = flexible_electing_quorum(&moment->run->scenario->systems[moment->system]) > 0;
    uint32_t most = 0;
    for (uint64_t left = nodes & moment->nodes & ~moment->down; left != 0; left &= left - 1) {
        const node_id node = (node_id)__builtin_ctzll(left);
        if (is_flexible && node == leader) {
            return moment->needed;
        }
        const uint32_t reached = moment_count_nodes(moment->members & ~moment->down & ~moment->cuts[node]);
        most = reached > most ? reached : most;
    }
    return most;
}

static uint64_t nodes_in_reach(const struct quorum_moment *moment, uint32_t client) {
    uint64_t nodes = moment->nodes;
    for (uint32_t i = 0; i < cluster_occurrence_count(moment->run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(moment->run->cluster, i);
        if (it->client_cuts != NULL && it->start <= moment->at && it->end > moment->at) {
            nodes &= ~it->client_cuts[client];
        }
    }
    return nodes;
}

bool quorum_is_missing_in_regions(const struct run *run, const struct choice_setting *setting, uint32_t columns,
                                  struct interval time, int kind, struct quorum_reach *reach) {
    const struct scenario *scenario = run->scenario;
    const sim_time until = time.until < run->ended ? time.until : run->ended;
    struct quorum_moment moment;
    if (!moment_find(run, time.from + (until - time.from) / 2, false, kind, &moment)) {
        return false;
    }
    uint32_t least = UINT32_MAX, most = 0;
    for (node_id client = scenario->node_count; client < scenario->endpoint_count; client++) {
        const uint32_t column = choice_region_index(setting, scenario, cluster_region_of(run->cluster, client));
        if (column < setting->region_count && (columns >> column & 1) != 0) {
            const uint32_t reached =
                moment_count_reached(&moment, nodes_in_reach(&moment, client - scenario->node_count));
            least = reached < least ? reached : least;
            most = reached > most ? reached : most;
        }
    }
    *reach = (struct quorum_reach){least, most, moment_count_nodes(moment.members), moment.needed, moment.has_voters};
    return least <= most && most < moment.needed;
}

struct interval outage_time(const struct outage *outage) {
    return (struct interval){(sim_time)round(outage->from_s * 1e9),
                             (sim_time)round((outage->from_s + outage->length_s) * 1e9)};
}

bool quorum_is_missing_in_outage(const struct run *run, const struct outage *outage, int kind) {
    const struct interval time = outage_time(outage);
    struct quorum_moment moment;
    return moment_find(run, time.from + (time.until - time.from) / 2, outage->is_open, kind, &moment) &&
           moment_count_reached(&moment, UINT64_MAX) < moment.needed;
}
