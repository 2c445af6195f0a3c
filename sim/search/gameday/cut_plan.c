/* What comes before the trials of cut_trial.h: the scenario without faults, its steady state, and which of its nodes
 * are interchangeable. And what comes after them: a trial as a scenario. */
#include "sim/check/progress/stability.h"
#include "sim/search/gameday/cut_trial.h"

#include "sim/base/memory.h"
#include "sim/check/progress/majority.h"
#include "sim/check/trait_values.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/judge/claims.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/derive.h"
#include "sim/search/gameday/cut_clients.h"

#include <stdlib.h>

/* Within a calm time, a leader can give up, and a follower can time out several times. */
enum { TIMEOUTS_A_CALM = 4, LATENCIES_A_CALM = 4, OPERATIONS_A_CALM = 20, OPERATIONS_A_LAG = 5 };
#define LEAST_START (30 * SIM_SECOND) /* real servers may need this long to start */

/* ---- The scenario ---- */

/* The others need a long quiet time at the end. */
static bool is_of_safety(const struct check *check) {
    return !check->is_timely && !check->is_eventual &&
           (check->needs == CHECK_NEEDS_NOTHING || check->needs == CHECK_NEEDS_OFFICE);
}

bool cut_plan_drops(const struct expectation *expectation) {
    return expectation->kind != EXPECT_CHECK || expectation->is_violated ||
           !is_of_safety(check_find(expectation->subject));
}

bool cut_plan_checks(const struct cut_plan *plan, const char *check) {
    return scenario_find_check(plan->scenario, check) != NULL;
}

static bool is_claimed_of_data(const struct scenario *parted, const struct check *check) {
    return check->judge != NULL && !check->is_always && check->owner == CHECK_OF_DATA && is_of_safety(check) &&
           check_understands(check, &parted->workloads[0]) && claimed_holds(parted, check->name) &&
           assumption_broken_by(parted, check, parted->workloads[0].target) == ASSUMES_NOTHING;
}

/* A stronger claim saves the time of this one. */
static bool is_implied(const struct scenario *parted, const struct check *check) {
    for (const struct check *it = checks; it->name != nullptr; it++) {
        if (it != check && check_implies(it, check->name) && is_claimed_of_data(parted, it)) {
            return true;
        }
    }
    return false;
}

/* Keeps the scenario's checks of safety, and adds those that its models claim under partitions. */
static void expect_safety(const struct scenario *scenario, cJSON *root) {
    cJSON *given = cJSON_DetachItemFromObjectCaseSensitive(root, "expect"),
          *expect = cJSON_AddArrayToObject(root, "expect");
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (!cut_plan_drops(&scenario->expectations[i])) {
            cJSON_AddItemToArray(expect, cJSON_Duplicate(cJSON_GetArrayItem(given, (int)i), true));
        }
    }
    cJSON_Delete(given);
    struct scenario parted = *scenario;
    parted.faults = &(struct fault_config){.kind = FAULT_PARTITION};
    parted.fault_count = 1;
    for (const struct check *check = checks; check->name != NULL; check++) {
        const bool is_main = text_has_word("linearizable bounded-staleness no-lost-writes", check->name);
        const bool is_wanted =
            is_main ? check_understands(check, &scenario->workloads[0]) && claimed_holds(&parted, check->name)
                    : is_claimed_of_data(&parted, check) && !is_implied(&parted, check);
        if (is_wanted && scenario_find_check(scenario, check->name) == NULL) {
            derive_add_check(root, check->name);
        }
    }
}

/* The scenario keeps its expectations until expect_safety has chosen among them. */
static const unsigned replaced_keys = KEY_EXPERIMENT & ~(unsigned)KEY_EXPECTATIONS;

bool cut_plan_replaces(const char *set) {
    return strncmp(set, "duration=", strlen("duration=")) == 0 ||
           derive_drops_setting(set, KEY_FAULTS | KEY_LOAD_CHANGE);
}

static struct scenario *with_steady_load(const struct scenario *scenario, sim_time duration, struct text *error) {
    cJSON *root = derive_tree(scenario);
    derive_drop(root, replaced_keys);
    cJSON_DeleteItemFromObjectCaseSensitive(root, "seed");
    json_set_time(root, "duration", duration);
    expect_safety(scenario, root);
    struct scenario *calm = derive_read(scenario, root, error);
    cJSON_Delete(root);
    return calm;
}

/* ---- Nodes ---- */

static bool has_own_link(const struct network_config *network, node_id node) {
    for (uint32_t i = 0; i < network->link_count; i++) {
        const struct link_config *link = &network->links[i];
        if ((link->from.kind == SELECT_NODE && link->from.index == node) ||
            (link->to.kind == SELECT_NODE && link->to.index == node)) {
            return true;
        }
    }
    return false;
}

static bool share_duty(const struct system_config *system, enum trait_kind kind, uint32_t a, uint32_t b) {
    const uint64_t nodes = trait_nodes(system, kind);
    return nodes == 0 || (nodes >> a & 1) == (nodes >> b & 1);
}

static bool are_interchangeable(const struct cut_plan *plan, uint32_t a, uint32_t b) {
    const struct system_config *system = plan->system;
    return stability_rank(system, a) == stability_rank(system, b) && share_duty(system, TRAIT_WITNESSES, a, b) &&
           share_duty(system, TRAIT_READ_LEASES, a, b) &&
           (system->regions == NULL || system->regions[a] == system->regions[b]) &&
           (a < plan->rule.voters) == (b < plan->rule.voters) &&
           !has_own_link(&plan->scenario->network, system->first_node + a) &&
           !has_own_link(&plan->scenario->network, system->first_node + b);
}

static void place_nodes(struct cut_plan *plan, node_id leader) {
    plan->has_leader = leader != NODE_NONE;
    if (plan->has_leader) {
        plan->members[plan->space.nodes++] = (uint8_t)(leader - plan->system->first_node);
    }
    for (uint32_t member = 0; member < plan->system->nodes - plan->system->client_nodes; member++) {
        if (plan->system->first_node + member == leader) {
            continue;
        }
        const uint32_t position = plan->space.nodes++;
        uint32_t like = plan->has_leader;
        while (like < position && !are_interchangeable(plan, plan->members[like], member)) {
            like++;
        }
        plan->members[position] = (uint8_t)member;
        plan->space.kinds[position] = (uint8_t)like;
    }
}

/* ---- The steady state ---- */

static sim_time round_up(sim_time time, sim_time unit) {
    return (time + unit - 1) / unit * unit;
}

static sim_time longer(sim_time a, sim_time b) {
    return a > b ? a : b;
}

/* Returns for how long the run has served under one leader, with hardly a failure; 0: it never did. */
static sim_time run_until_steady(struct cut_plan *plan, struct run *run, sim_time from, sim_time until) {
    const sim_time step = SIM_SECOND / 2;
    for (sim_time now = round_up(from, step) + step; now <= until && !run->was_stopped; now += step) {
        uint32_t elections;
        run_until(run, now);
        plan->steady = cut_measure(plan, run, from, now);
        if (cut_last_change(plan, run, from, &elections) > from || plan->steady.failed > plan->steady.served / 2) {
            from = now;
        } else if (plan->steady.served >= OPERATIONS_A_CALM && now - from >= LATENCIES_A_CALM * plan->steady.longest) {
            /* Operations that have waited for the first leader say nothing about the usual latency. */
            if (plan->saved_at == from && from > 0) {
                return now - from;
            }
            from = plan->saved_at = now;
        }
    }
    return 0;
}

static bool find_times(struct cut_plan *plan, sim_time from, sim_time until, struct text *error) {
    struct run *run =
        evaluation_begin(plan->scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    const sim_time steady = run_until_steady(plan, run, from, until);
    plan->saved_at = world_now(run->world);
    place_nodes(plan, cluster_leader(run->cluster, (uint32_t)(plan->system - plan->scenario->systems)));
    run_free(run);
    if (steady == 0) {
        text_add(error, "even without faults, %s does not serve %d %s in a row within %s; expected a steady load\n",
                 plan->system->name, 2 * OPERATIONS_A_CALM, plan->has_writes ? "writes" : "operations",
                 phrase_time(until).text);
        return false;
    }
    const sim_time gap = steady / plan->steady.served, unit = 10 * SIM_MILLISECOND;
    if (OPERATIONS_A_CALM * gap > plan->limit) {
        text_add(error,
                 "only one %s comes in %s; expected at least %d within the time limit of %s: more load, or a longer "
                 "\"within\" of " MAJORITY_CHECK "\n",
                 plan->has_writes ? "write" : "operation", phrase_time(gap).text, OPERATIONS_A_CALM,
                 phrase_time(plan->limit).text);
        return false;
    }
    const sim_time calm = plan->rule.timeout > 0 ? TIMEOUTS_A_CALM * plan->rule.timeout : plan->limit / 2;
    plan->calm = round_up(longer(calm, longer(OPERATIONS_A_CALM * gap, LATENCIES_A_CALM * plan->steady.longest)), unit);
    plan->lag_at = plan->saved_at + unit;
    plan->cut_at = round_up(plan->lag_at + OPERATIONS_A_LAG * gap, 10 * unit);
    return true;
}

bool cut_plan_make(struct cut_plan *plan, const struct scenario *scenario, struct text *error) {
    *plan = (struct cut_plan){0};
    if (scenario->workload_count == 0) {
        text_add(error, "there are no clients; expected a workload\n");
        return false;
    }
    const uint32_t index = majority_system(scenario->systems, scenario->system_count, scenario->workloads[0].target);
    const struct system_config *system = &scenario->systems[index];
    const uint32_t nodes = system->nodes - system->client_nodes;
    if (nodes < 2 || nodes > SHAPE_MOST_NODES) {
        text_add(error, "%s has %u node%s; expected 2 to %d\n", system->name, nodes, nodes == 1 ? "" : "s",
                 SHAPE_MOST_NODES);
        return false;
    }
    const struct expectation *stated = scenario_find_check(scenario, MAJORITY_CHECK);
    plan->rule = majority_rule(system);
    plan->limit = stated != NULL && stated->within > 0 ? stated->within : majority_usual_limit(system);
    sim_time from = scenario->warmup;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        from = longer(from, workload->from);
        plan->is_client = memory_grow(plan->is_client, i, sizeof *plan->is_client);
        plan->is_client[i] = majority_system(scenario->systems, scenario->system_count, workload->target) == index;
        plan->has_moving_clients |= plan->is_client[i] && majority_clients_move(&workload->policy);
        for (uint32_t kind = 0; kind < OPERATION_COUNT && plan->is_client[i]; kind++) {
            plan->has_writes |= workload->mix[kind] > 0 && !operation_kinds[kind].reads;
        }
    }
    /* Some workloads fall silent in the last part of a run. No trial gets that far. */
    const sim_time longest = CUT_LIMITS * longer(plan->limit, TIMEOUTS_A_CALM * plan->rule.timeout);
    const sim_time started = from + LEAST_START + longest;
    plan->scenario = with_steady_load(scenario, 4 * (started + longest), error);
    if (plan->scenario == NULL) {
        return false;
    }
    plan->system = &plan->scenario->systems[index];
    if (!find_times(plan, from, started, error)) {
        return false;
    }
    plan->cuts_clients = cut_clients_may_be_cut(plan);
    plan->length = CUT_LIMITS * longer(plan->limit, plan->calm);
    return true;
}

sim_time cut_delay(const struct cut_plan *plan, uint64_t seed) {
    struct draw draw = draw_at(seed, 0);
    return seed == plan->scenario->seed
               ? 0
               : round_up(draw_between(&draw, 0, plan->calm / TIMEOUTS_A_CALM), SIM_MILLISECOND);
}

void cut_plan_free(struct cut_plan *plan) {
    cut_plan_rest(plan);
    scenario_free(plan->scenario);
    free(plan->is_client);
}

/* ---- A trial as a scenario ---- */

static cJSON *name_of(const struct cut_plan *plan, uint32_t position) {
    return cJSON_CreateString(phrase_of("%s/%u", plan->system->name, plan->members[position] + 1u).text);
}

static cJSON *add_cut(const struct cut_plan *plan, const struct shape *shape, const char *name, struct interval time,
                      cJSON *root) {
    cJSON *links = cJSON_AddArrayToObject(derive_add_cut(root, name, time.from, time.until - time.from), "links");
    struct shape_link cut[SHAPE_MOST_LINKS];
    const uint32_t count = shape_links(shape, cut);
    for (uint32_t i = 0; i < count; i++) {
        cJSON *link = cut[i].is_both ? cJSON_CreateArray() : cJSON_CreateObject();
        cJSON_AddItemToArray(links, link);
        if (cut[i].is_both) {
            cJSON_AddItemToArray(link, name_of(plan, cut[i].from));
            cJSON_AddItemToArray(link, name_of(plan, cut[i].to));
        } else {
            cJSON_AddItemToObject(link, "from", name_of(plan, cut[i].from));
            cJSON_AddItemToObject(link, "to", name_of(plan, cut[i].to));
        }
    }
    return links;
}

static void add_region_link(const struct cut_plan *plan, uint32_t region, bool is_outgoing, uint32_t positions,
                            cJSON *links) {
    if (positions == 0) {
        return;
    }
    cJSON *link = cJSON_CreateObject();
    cJSON_AddItemToArray(links, link);
    cJSON_AddStringToObject(link, is_outgoing ? "from" : "to", plan->scenario->network.regions[region]);
    cJSON *nodes = cJSON_AddArrayToObject(link, is_outgoing ? "to" : "from");
    for (uint32_t position = 0; position < plan->space.nodes; position++) {
        if ((positions >> position & 1) != 0) {
            cJSON_AddItemToArray(nodes, name_of(plan, position));
        }
    }
}

void cut_add_scenario(const struct cut_plan *plan, const struct shape *shape, const struct cut_result *result,
                      const char *title, struct text *out) {
    const bool is_exact = result->broken[0] != '\0' && result->ended_at > 0;
    const sim_time delay = cut_delay(plan, result->variant.seed), cut_at = plan->cut_at + delay;
    const sim_time healed_at = is_exact ? result->healed_at : cut_at + plan->length;
    cJSON *root = derive_tree(plan->scenario);
    derive_set_title(root, title);
    json_set_time(root, "duration", is_exact ? result->ended_at : healed_at + plan->limit);
    derive_set_seed(root, plan->scenario->seed);
    if (result->variant.seed != plan->scenario->seed) {
        cJSON *chance = cJSON_AddObjectToObject(root, "reseed");
        json_set_time(chance, "from", plan->saved_at);
        derive_set_seed(chance, result->variant.seed);
    }
    if (result->variant.behind != CUT_NOBODY) {
        const struct shape alone = shape_isolating(plan->space.nodes, result->variant.behind);
        add_cut(plan, &alone, "lag", (struct interval){plan->lag_at + delay, cut_at}, root);
    }
    cJSON *links = add_cut(plan, shape, "cut", (struct interval){cut_at, healed_at}, root);
    const struct cut_clients clients = cut_clients_of(plan, shape);
    for (const struct cut_region *it = clients.regions; it < clients.regions + clients.count; it++) {
        add_region_link(plan, it->region, true, it->to, links);
        add_region_link(plan, it->region, false, it->from, links);
    }
    if (!is_exact && plan->has_moving_clients && cut_connected_quorum(plan, shape) != 0 &&
        cut_clients_some_reach(plan, shape)) {
        json_set_time(derive_add_check(root, MAJORITY_CHECK), "within", plan->limit);
    }
    json_print(root, out);
    text_add(out, "\n");
    cJSON_Delete(root);
}
