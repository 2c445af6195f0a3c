/* Endings: the faults end at a random moment. A smallest sufficient core of nodes is healed, and the others are harmed
 * for good. Then the core must serve patient clients, or it must converge without any requests. The idea is that of
 * TigerBeetle's liveness mode: while all nodes are healthy, one of them can make up for another that is stuck.
 *
 * The core is drawn before the run. If the voters have changed by then, it may be no quorum, and nothing is judged. */
#include "sim/analysis/design_facts.h"
#include "sim/check/progress/majority.h"
#include "sim/format/json.h"
#include "sim/judge/claims.h"
#include "sim/run/settle.h"
#include "sim/scenario/derive.h"
#include "sim/search/hunt/swarm_internal.h"

#include <assert.h>
#include <stdio.h>

enum outsiders_harm { OUTSIDERS_DIE, OUTSIDERS_SPLIT_OFF, OUTSIDERS_LOSE_LINKS, OUTSIDERS_STALL };

struct core {
    struct swarm *swarm;
    const struct system_config *system;
    struct quorum_rule rule;
    struct draw draw;
    uint64_t outsiders; /* a bit for each node of the system */
    enum outsiders_harm harm;
    bool has_only_leader; /* the target "leader" means the leader of this system, and no other */
    bool kills_leader;    /* whichever node leads then, in place of one outsider */
    sim_time lifetime;    /* of the keys, if they are to expire in this ending; otherwise 0 */
    sim_time harmed_at;
    sim_time last_change; /* no fault begins or ends later */
};

void swarm_draw_end_of_faults(struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "end of faults");
    const int64_t most_ms = swarm->faults_end / SIM_MILLISECOND * 2 / 3;
    const int64_t least_ms = swarm->profile->draw_load != NULL ? 1000 : 3000; /* the usual mix needs room */
    if (most_ms > least_ms) {
        swarm->faults_end = draw_between(&draw, least_ms, most_ms) * SIM_MILLISECOND;
    }
}

static sim_time draw_span(struct core *core, double low_ms, double high_ms) {
    return swarm_time(&core->draw, low_ms * core->swarm->scale, high_ms * core->swarm->scale);
}

/* ---- The storm ---- */

/* Members change in only a few endings, because the core is then often no quorum. */
static void draw_storm(struct core *core) {
    struct swarm *swarm = core->swarm;
    const bool changes_members = swarm_chance(&core->draw, 0.15);
    const uint32_t changes = 1u << FAULT_MEMBER_ADD | 1u << FAULT_MEMBER_REMOVE | 1u << FAULT_LEARNER_ADD;
    const bool replaces = swarm_is_allowed(swarm, FAULT_REPLACE);
    if (!changes_members && (replaces || !swarm_tests_extension(swarm))) {
        swarm->allowed &= ~changes;
    }
    if (swarm->profile->draw_load == NULL) {
        swarm_draw_faults(swarm);
        swarm_draw_long_faults(swarm, draw_between(&core->draw, 0, 2));
        return;
    }
    cJSON *faults = cJSON_AddArrayToObject(swarm->root, "faults");
    if (swarm_tests_extension(swarm)) {
        swarm_draw_changes(swarm, faults);
    }
    swarm_draw_long_faults(swarm, draw_between(&core->draw, 2, 8));
}

/* ---- The core ---- */

static uint32_t draw_one_of(struct core *core, uint64_t nodes) {
    assert(nodes != 0);
    for (uint64_t skipped = draw_below(&core->draw, (uint64_t)__builtin_popcountll(nodes)); skipped > 0; skipped--) {
        nodes &= nodes - 1;
    }
    return (uint32_t)__builtin_ctzll(nodes);
}

static uint64_t first_nodes(size_t count) {
    return UINT64_MAX >> (64 - count);
}

/* A live outsider may lead, and need not reach the whole core. So replicas converge only if outsiders are down. */
static enum outsiders_harm draw_harm(struct core *core) {
    static const enum outsiders_harm harms[] = {
        OUTSIDERS_DIE, OUTSIDERS_DIE,       OUTSIDERS_DIE,        OUTSIDERS_DIE,        OUTSIDERS_DIE,
        OUTSIDERS_DIE, OUTSIDERS_SPLIT_OFF, OUTSIDERS_LOSE_LINKS, OUTSIDERS_LOSE_LINKS, OUTSIDERS_STALL};
    const enum outsiders_harm harm = harms[draw_below(&core->draw, sizeof harms / sizeof harms[0])];
    const bool is_allowed = swarm_is_allowed(core->swarm, harm == OUTSIDERS_STALL ? FAULT_PAUSE : FAULT_PARTITION);
    return is_allowed && core->swarm->profile->ending == ENDING_SERVES ? harm : OUTSIDERS_DIE;
}

static void draw_core(struct core *core) {
    const uint64_t voters = first_nodes(core->rule.voters);
    core->outsiders = first_nodes(core->system->nodes);
    for (size_t i = 0; i < core->rule.size; i++) {
        core->outsiders &= ~(UINT64_C(1) << draw_one_of(core, core->outsiders & voters));
    }
    core->harm = draw_harm(core);
    core->kills_leader = core->harm == OUTSIDERS_DIE && core->has_only_leader && (core->outsiders & voters) != 0 &&
                         swarm_chance(&core->draw, core->lifetime > 0 ? 0.3 : 0.6);
    if (core->kills_leader) {
        core->outsiders &= ~(UINT64_C(1) << draw_one_of(core, core->outsiders & voters));
    }
}

/* ---- The last moments of the storm ---- */

/* The caller says what it cuts. */
static cJSON *add_last_cut(const struct core *core, const char *name, sim_time length, sim_time until) {
    length = length < until - SWARM_FAULTS_BEGIN ? length : until - SWARM_FAULTS_BEGIN;
    return derive_add_cut(core->swarm->root, name, until - length, length);
}

/* Each twist leaves the core uneven, in a way that only an outsider could have repaired easily. */
static void draw_twists(struct core *core) {
    const struct swarm *swarm = core->swarm;
    const uint64_t inside = first_nodes(core->system->nodes) & ~core->outsiders;
    const bool has_leader = core->has_only_leader && core->rule.timeout > 0;
    const bool follows_election = has_leader && swarm_chance(&core->draw, 0.35);
    core->harmed_at = swarm->faults_end;
    if (!follows_election && swarm_chance(&core->draw, 0.6)) { /* all nodes are healthy for a moment */
        core->harmed_at += draw_span(core, 1, 200);
    }
    if (!swarm_is_allowed(swarm, FAULT_PARTITION)) {
        return;
    }
    if (follows_election) { /* the old leader has entries that the new one lacks */
        const double timeout_ms = (double)core->rule.timeout / SIM_MILLISECOND;
        const sim_time length = swarm_time(&core->draw, 0.6 * timeout_ms, 1.6 * timeout_ms);
        cJSON_AddItemToObject(add_last_cut(core, "last-election", length, swarm->faults_end), "isolate",
                              cJSON_CreateString("leader"));
    } else if (swarm_chance(&core->draw, 0.4)) { /* a node lags, and may have heard how far */
        cJSON *node = swarm_name_member(core->system, draw_one_of(core, inside));
        cJSON *cut = add_last_cut(core, "last-laggard", draw_span(core, 100, 2500), swarm->faults_end);
        cJSON_AddItemToObject(cut, "isolate", node);
    }
    if (has_leader && swarm_chance(&core->draw, 0.4)) { /* the leader's links fail one by one */
        cJSON *cut = add_last_cut(core, "last-link", draw_span(core, 2, 100), core->harmed_at);
        cJSON *one_way = cJSON_AddObjectToObject(cut, "one-way");
        cJSON *node = swarm_name_member(core->system, draw_one_of(core, inside));
        const bool is_deaf = swarm_chance(&core->draw, 0.5);
        cJSON_AddItemToObject(one_way, is_deaf ? "from" : "to", cJSON_CreateString("leader"));
        cJSON_AddItemToObject(one_way, is_deaf ? "to" : "from", node);
    }
}

/* ---- Lasting harm ---- */

static cJSON *name_members(const struct core *core, uint64_t nodes) {
    cJSON *names = cJSON_CreateArray();
    for (; nodes != 0; nodes &= nodes - 1) {
        cJSON_AddItemToArray(names, swarm_name_member(core->system, (uint32_t)__builtin_ctzll(nodes)));
    }
    return names;
}

static void cut_outsiders(struct core *core) {
    const uint64_t inside = first_nodes(core->system->nodes) & ~core->outsiders;
    cJSON *partition = cJSON_CreateObject();
    cJSON *parts = cJSON_AddArrayToObject(partition, core->harm == OUTSIDERS_LOSE_LINKS ? "links" : "groups");
    if (core->harm == OUTSIDERS_LOSE_LINKS) {
        swarm_draw_links(core->system, inside, &core->draw, parts);
    } else {
        cJSON_AddItemToArray(parts, name_members(core, inside));
        cJSON_AddItemToArray(parts, name_members(core, core->outsiders));
    }
    if (parts->child != NULL) {
        swarm_add_lasting(core->swarm, "ending-cut", core->harmed_at, FAULT_PARTITION, partition);
    } else {
        cJSON_Delete(partition);
    }
}

static void harm_outsiders(struct core *core) {
    const struct swarm *swarm = core->swarm;
    core->last_change = core->harmed_at;
    if (core->kills_leader) {
        swarm_add_lasting(swarm, "ending-leader", core->harmed_at, FAULT_CRASH, cJSON_CreateString("leader"));
    }
    if (core->outsiders == 0) {
        return;
    }
    if (core->harm == OUTSIDERS_SPLIT_OFF || core->harm == OUTSIDERS_LOSE_LINKS) {
        cut_outsiders(core);
    } else if (core->harm == OUTSIDERS_STALL) {
        const bool stalls = swarm_is_allowed(swarm, FAULT_STALL_DISK) && swarm_chance(&core->draw, 0.5);
        swarm_add_lasting(swarm, "ending-stall", core->harmed_at, stalls ? FAULT_STALL_DISK : FAULT_PAUSE,
                          name_members(core, core->outsiders));
    } else {
        swarm_add_lasting(swarm, "ending-crash", core->harmed_at, FAULT_CRASH, name_members(core, core->outsiders));
    }
    /* An operator who does not know of the harm hands the lead to an outsider. */
    const bool may_hand_over = swarm_is_allowed(swarm, FAULT_TRANSFER_LEADER) &&
                               fault_is_understood(core->system->model, FAULT_TRANSFER_LEADER);
    if (may_hand_over && swarm_chance(&core->draw, core->lifetime > 0 ? 0.8 : 0.4)) {
        const sim_time at = core->harmed_at + draw_span(core, 1, 500), length = 300 * SIM_MILLISECOND;
        cJSON_AddItemToObject(derive_add_fault(swarm->root, "ending-handover", at, length),
                              fault_kind_name(FAULT_TRANSFER_LEADER),
                              swarm_name_member(core->system, draw_one_of(core, core->outsiders)));
        core->last_change = at + length;
    }
}

/* ---- Clients ---- */

static void stop_workload_at(cJSON *workload, sim_time until) {
    cJSON *besides = cJSON_GetObjectItemCaseSensitive(workload, "extra_operations");
    for (int i = cJSON_GetArraySize(besides); i-- > 0;) {
        const cJSON *item = cJSON_GetArrayItem(besides, i);
        sim_time at = 0;
        json_read_time(cJSON_IsObject(item) ? json_get(item, "at") : item, &at);
        if (at >= until) {
            cJSON_DeleteItemFromArray(besides, i);
        }
    }
    if (besides != NULL && besides->child == NULL) {
        cJSON_DeleteItemFromObjectCaseSensitive(workload, "extra_operations");
    }
    json_set_time(workload, "until", until);
}

/* Workloads that end before the faults do stay as they are. */
static void set_clients_end(const struct core *core, const struct scenario *draft, sim_time until) {
    for (uint32_t i = 0; i < draft->workload_count; i++) {
        const struct workload_config *it = &draft->workloads[i];
        if (it->from < until && (it->until > until || it->until >= core->swarm->faults_end)) {
            stop_workload_at(derive_workload(core->swarm->root, i), until);
        }
    }
}

static void make_patient(const struct core *core, cJSON *workload) {
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "route");
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "retries");
    cJSON_AddStringToObject(workload, "route", core->swarm->systems[0].has_leader ? "leader" : "sticky");
    json_set_time(workload, "deadline", (sim_time)swarm_round(2e9 * core->swarm->scale));
    cJSON *retries = cJSON_AddObjectToObject(workload, "retries");
    cJSON_AddNumberToObject(retries, "attempts", 30);
    json_set_time(retries, "timeout", (sim_time)swarm_round(4e8 * core->swarm->scale));
    json_set_time(retries, "backoff", 10 * SIM_MILLISECOND);
    cJSON_AddNumberToObject(retries, "multiplier", 1);
}

/* They ask for the same as the clients of the storm, but wait for each reply. So they overload nothing. */
static void add_patient_clients(const struct core *core, sim_time until) {
    cJSON *root = core->swarm->root;
    if (json_get(root, "workloads") == NULL) {
        cJSON *only = cJSON_DetachItemFromObjectCaseSensitive(root, "workload");
        cJSON_AddItemToObject(cJSON_AddObjectToObject(root, "workloads"), "storm", only);
    }
    cJSON *patient = cJSON_Duplicate(derive_workload(root, 0), true);
    cJSON_AddItemToObject(cJSON_GetObjectItemCaseSensitive(root, "workloads"), "patient", patient);
    cJSON_DeleteItemFromObjectCaseSensitive(patient, "extra_operations");
    cJSON_DeleteItemFromObjectCaseSensitive(patient, "arrivals");
    cJSON_ReplaceItemInObjectCaseSensitive(patient, "clients", cJSON_CreateNumber(3));
    cJSON *closed = cJSON_AddObjectToObject(cJSON_AddObjectToObject(patient, "arrivals"), "closed");
    json_set_time(cJSON_AddObjectToObject(cJSON_AddObjectToObject(closed, "think"), "exponential"), "mean",
                  80 * SIM_MILLISECOND);
    json_set_time(patient, "from", core->harmed_at);
    json_set_time(patient, "until", until);
    make_patient(core, patient);
}

/* Returns when the run can end. */
static sim_time demand_service(struct core *core, const struct scenario *draft, const cJSON *expected) {
    const struct swarm *swarm = core->swarm;
    sim_time limit = majority_usual_limit(core->system);
    json_read_time(json_get(swarm_find_given(expected, MAJORITY_CHECK), "within"), &limit);
    const sim_time until = core->last_change + limit + SIM_SECOND;
    const struct model *model = swarm->options->model;
    if (model != NULL && !swarm_lingers(model)) {
        set_clients_end(core, draft, core->harmed_at);
        add_patient_clients(core, until);
        return until;
    }
    set_clients_end(core, draft, until);
    if (model != NULL) { /* a feed has one workload for its users */
        make_patient(core, derive_workload(swarm->root, 0));
    }
    return until + swarm->quiet_period;
}

static sim_time demand_rest(struct core *core, const struct scenario *draft) {
    /* Keys should still wait for their end when the outsiders go. */
    const sim_time silence = draw_span(core, 1, core->lifetime > 0 ? 50 : 1500), soonest = 2 * SWARM_FAULTS_BEGIN;
    const sim_time stop = core->swarm->faults_end - silence > soonest ? core->swarm->faults_end - silence : soonest;
    set_clients_end(core, draft, stop);
    const sim_time rest = core->swarm->quiet_period > QUIET_END ? core->swarm->quiet_period : QUIET_END;
    return core->last_change + 2 * core->rule.timeout + rest + (core->lifetime < QUIET_TIME ? core->lifetime : 0);
}

/* ---- The whole ---- */

/* Without this claim, a system may need any of its nodes, such as a master, or the only one that has a write. In a hunt
 * of a model, a store needs only to copy its keys, but those of a scenario must make the claim themselves. */
static bool spares_nodes(const struct core *core, const struct scenario *draft, uint32_t target) {
    const bool has_replicas = (core->swarm->options->model != NULL && system_copies_keys(core->system)) ||
                              check_claimed_by(core->system->model, MAJORITY_CHECK) != NULL;
    return has_replicas && check_claimed_by(draft->systems[target].model, MAJORITY_CHECK) != NULL &&
           swarm_is_allowed(core->swarm, FAULT_CRASH);
}

static bool is_possible(const struct core *core, const struct scenario *draft) {
    const struct swarm *swarm = core->swarm;
    const bool serves = swarm->profile->ending == ENDING_SERVES;
    if (core->system->nodes > 64 || core->rule.size > core->rule.voters || draft->design != NULL) {
        return false;
    }
    if (swarm->options->model != NULL) {
        return true; /* settings may void the claim, but the other claims still count */
    }
    if (draft->workload_count == 0 ||
        (serves && !majority_clients_move(&draft->workloads[draft->workload_count - 1].policy))) {
        return false;
    }
    return draft->phase_count == 0 && swarm_claims_check(swarm, draft, serves ? MAJORITY_CHECK : "convergence");
}

bool swarm_draw_ending(struct swarm *swarm, const struct scenario *draft, const cJSON *expected) {
    const uint32_t target = draft->workload_count > 0 ? draft->workloads[draft->workload_count - 1].target : 0;
    struct core core = {.swarm = swarm,
                        .system = &draft->systems[majority_system(draft->systems, draft->system_count, target)],
                        .draw = swarm_topic(swarm, "core")};
    swarm_find_limits(swarm, draft);
    core.rule = majority_rule(core.system);
    if (!spares_nodes(&core, draft, target)) {
        core.rule.voters = core.rule.size = core.system->nodes;
    }
    if (swarm->profile->ending == ENDING_RESTS) {
        json_read_time(json_get(derive_workload(swarm->root, 0), "lifetime"), &core.lifetime);
    }
    uint32_t leaders = 0;
    for (uint32_t i = 0; i < draft->system_count; i++) {
        leaders += draft->systems[i].model->has_leader;
    }
    core.has_only_leader = core.system->model->has_leader && leaders == 1;
    if (!is_possible(&core, draft)) {
        swarm->profile = swarm_profiles;
        return false;
    }
    draw_storm(&core);
    draw_core(&core);
    draw_twists(&core);
    harm_outsiders(&core);
    swarm->end =
        swarm->profile->ending == ENDING_SERVES ? demand_service(&core, draft, expected) : demand_rest(&core, draft);
    json_set_time(swarm->root, "duration", swarm->end);
    return true;
}
