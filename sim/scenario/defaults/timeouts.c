/* The defaults that follow from the longest round trip of a design: timeouts, windows and the warm-up. */
#include "sim/scenario/defaults/plan.h"

#include "sim/machine/family.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/read/network/homes.h"
#include "sim/scenario/read/warnings.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum {
    /* The slowest operation takes one round trip to the leader, and two between the nodes. */
    TIMEOUT_ROUND_TRIPS = 3,
    HEARTBEATS = 10, /* in an election timeout */
    LONGEST_PIPELINE = 1024,
    UNBATCHED_RATE = 5000 /* writes a second that a pipeline carries with a message for each */
};
#define TIME_STEP (50 * SIM_MILLISECOND) /* timeouts are multiples of it */
#define LEAST_TIMEOUT (300 * SIM_MILLISECOND)

/* ---- The round trip ---- */

/* Marks the places of the first `nodes` nodes; 0: of all that the placement lists. */
static void mark_placement(const struct network_config *network, const cJSON *placement, uint32_t nodes, bool *marks) {
    const cJSON *item = cJSON_IsArray(placement) ? placement->child : placement;
    for (uint32_t i = 0; item != NULL && (nodes == 0 || i < nodes); i++) {
        const uint32_t region = region_index(network, cJSON_GetStringValue(item));
        if (region != CONFIG_NO_REGION) {
            marks[region] = true;
        }
        item = item != placement ? item->next : NULL;
    }
}

/* By place: whether a node of any system may be there. The nodes of a region go to its zones. */
static bool *mark_nodes(const struct fair_facts *facts, const struct fair_plan *plan) {
    const struct network_config *network = facts->users.network;
    bool *marks = arena_alloc(&facts->reader->source->arena, network->region_count * sizeof *marks);
    const cJSON *system, *systems = json_get(facts->root, "systems");
    mark_placement(network, json_get(plan->system, "placement"), plan->nodes, marks);
    cJSON_ArrayForEach(system, systems) {
        mark_placement(network, json_get(system, "placement"), fair_count_of(json_get(system, "nodes")), marks);
        homes_mark_regions(facts->reader, system, marks);
    }
    for (uint32_t place = 0; place < network->region_count; place++) {
        marks[place] = marks[place] || marks[network_region_of(network, place)];
    }
    return marks;
}

static bool *mark_clients(const struct fair_facts *facts) {
    const struct network_config *network = facts->users.network;
    bool *marks = arena_alloc(&facts->reader->source->arena, network->region_count * sizeof *marks);
    for (const cJSON *load = designs_next_workload(facts->root, NULL); load != NULL;
         load = designs_next_workload(facts->root, load)) {
        const cJSON *count, *clients = json_get(load, "clients");
        cJSON_ArrayForEach(count, clients) {
            const uint32_t region = region_index(network, count->string);
            if (region != CONFIG_NO_REGION && fair_count_of(count) > 0) {
                marks[region] = true;
            }
        }
    }
    return marks;
}

/* Between two nodes, or a node and a client. */
static double longest_round_trip(const struct fair_facts *facts, const struct fair_plan *plan) {
    const struct network_config *network = facts->users.network;
    double longest = 2 * dist_mean(&network->base.latency);
    if (network->round_trip == NULL) {
        return longest;
    }
    const bool *has_nodes = mark_nodes(facts, plan), *has_clients = mark_clients(facts);
    const double jitter = 2 * dist_mean(&network->region_jitter);
    for (size_t i = 0; i < (size_t)network->region_count * network->region_count; i++) {
        const size_t from = i / network->region_count, to = i % network->region_count;
        const bool reaches_node = has_nodes[to] && (has_nodes[from] || has_clients[from]);
        const bool reaches_client = has_nodes[from] && has_clients[to];
        if (reaches_node || reaches_client) {
            longest = fmax(longest, (double)network->round_trip[i] + jitter);
        }
    }
    return longest;
}

/* Depends on: the places of the nodes of all systems, and those of the clients. That of an attempt also depends on
 * the times of work. */
void fair_choose_timeout(const struct fair_facts *facts, struct fair_plan *plan) {
    plan->round_trip = longest_round_trip(facts, plan);
    plan->timeout = 60 * SIM_SECOND;
    if (plan->round_trip * TIMEOUT_ROUND_TRIPS < (double)plan->timeout) {
        const sim_time timeout = ((sim_time)plan->round_trip * TIMEOUT_ROUND_TRIPS / TIME_STEP + 1) * TIME_STEP;
        plan->timeout = timeout > LEAST_TIMEOUT ? timeout : LEAST_TIMEOUT;
    }
    const sim_time of_work = (facts->timeout_of_work + TIME_STEP - 1) / TIME_STEP * TIME_STEP;
    plan->attempt = of_work > plan->timeout ? of_work : plan->timeout;
}

/* ---- Parameters ---- */

static void decide_time(struct fair_plan *plan, const char *name, sim_time time) {
    cJSON_AddItemToObject(plan->params, name, fair_time_value(time));
    fair_say_time(&plan->own, name, time);
}

static bool is_default_below(const struct fair_facts *facts, const char *name, sim_time time) {
    cJSON *preset = cJSON_Parse(traits_parameter(facts->traits.model, name)->preset);
    sim_time usual = time;
    json_read_time(preset, &usual);
    cJSON_Delete(preset);
    return usual < time;
}

/* A tenth of the timeout, or of a shorter election timeout. 0: the model's default stays.
 * Depends on: the timeout, and the value of the election timeout. */
static sim_time choose_heartbeat(const struct fair_facts *facts, const struct fair_plan *plan) {
    const struct model_trait *election = traits_next(&facts->traits, TRAIT_ELECTION_TIMEOUT, NULL);
    if (fair_open_parameter(facts, election) != NULL) {
        return plan->timeout / HEARTBEATS;
    }
    if (election == NULL || facts->product != NULL) {
        return 0;
    }
    const cJSON *given = traits_given(&facts->traits, election->parameter);
    sim_time shortest = 0;
    json_read_time(cJSON_IsArray(given) ? given->child : given, &shortest);
    return (shortest < plan->timeout ? shortest : plan->timeout) / HEARTBEATS;
}

/* Depends on: the timeout. */
void fair_decide_timeouts(const struct fair_facts *facts, struct fair_plan *plan) {
    const char *election = fair_open_of_kind(facts, TRAIT_ELECTION_TIMEOUT),
               *heartbeat = fair_open_of_kind(facts, TRAIT_HEARTBEAT),
               *timeout = fair_open_of_kind(facts, TRAIT_TIMEOUT);
    if (election != NULL && traits_parameter(facts->traits.model, election)->type == PARAM_DURATION) {
        decide_time(plan, election, plan->timeout);
    } else if (election != NULL) {
        cJSON *range = cJSON_AddArrayToObject(plan->params, election);
        cJSON_AddItemToArray(range, fair_time_value(plan->timeout));
        cJSON_AddItemToArray(range, fair_time_value(2 * plan->timeout));
        fair_say_time(&plan->own, "election timeout from", plan->timeout);
    }
    if (heartbeat != NULL && is_default_below(facts, heartbeat, choose_heartbeat(facts, plan))) {
        decide_time(plan, heartbeat, choose_heartbeat(facts, plan));
    }
    if (timeout != NULL) {
        decide_time(plan, timeout, plan->timeout);
    }
    const sim_time wait = plan->timeout / 2; /* one and a half round trips */
    for (const struct model_trait *it = NULL; (it = traits_next(&facts->traits, TRAIT_ROUND_TRIP, it)) != NULL;) {
        if (fair_open_parameter(facts, it) != NULL && plan->timeout > LEAST_TIMEOUT &&
            is_default_below(facts, it->parameter, wait)) {
            decide_time(plan, it->parameter, wait);
        }
    }
}

/* Depends on: the round trip. */
void fair_decide_pipeline(const struct fair_facts *facts, struct fair_plan *plan) {
    const char *name = fair_open_of_kind(facts, TRAIT_PIPELINE);
    const bool sizes_window = facts->defaults->suits_load;
    if (name == NULL || (!sizes_window && facts->users.home_count == 0)) {
        return;
    }
    const double in_flight = plan->round_trip / SIM_SECOND * UNBATCHED_RATE;
    const double high = traits_parameter(facts->traits.model, name)->high;
    int pipeline = FAIR_PIPELINE;
    while (sizes_window && pipeline < in_flight && pipeline < LONGEST_PIPELINE) {
        pipeline *= 2;
    }
    if (high > 0 && pipeline > high) {
        pipeline = (int)high;
    }
    cJSON_AddNumberToObject(plan->params, name, pipeline);
    text_add(fair_next_clause(&plan->own), "pipeline %d", pipeline);
}

/* A constant time is a string, and a distribution is not. */
static bool has_random_delay(const cJSON *item) {
    for (const cJSON *child = item != NULL ? item->child : NULL; child != NULL; child = child->next) {
        const bool is_delay = child->string != NULL && text_has_word("latency jitter delay", child->string);
        if (is_delay ? !cJSON_IsString(child) : has_random_delay(child)) {
            return true;
        }
    }
    return false;
}

/* Where nothing reorders, a gap is a loss, and waiting for it to close would only delay the repair.
 * Depends on: the stated delays of the network and the faults. */
void fair_decide_reordering(const struct fair_facts *facts, struct fair_plan *plan) {
    const char *name = fair_open_of_kind(facts, TRAIT_KEEPS_EARLY);
    const bool reorders =
        has_random_delay(json_get(facts->root, "network")) || has_random_delay(json_get(facts->root, "faults"));
    if (name != NULL && reorders && facts->defaults->suits_load) {
        cJSON_AddTrueToObject(plan->params, name);
        text_add(fair_next_clause(&plan->own), "followers keep early messages");
    }
}

/* Read leases and a bound on staleness need a leader with a lease, and a bound that distant replicas can keep. Homes
 * need it to read without leaving their region.
 * Depends on: the values of these settings, and the timeout. */
void fair_decide_local_reads(const struct fair_facts *facts, struct fair_plan *plan) {
    const bool has_homes = json_get(facts->system, "homes") != NULL;
    const char *setting =
        has_homes || traits_need_lease(&facts->traits) ? traits_lease_setting(facts->traits.model) : NULL;
    const char *equals = setting != NULL ? strchr(setting, '=') : NULL;
    char name[64];
    if (equals != NULL) {
        snprintf(name, sizeof name, "%.*s", (int)(equals - setting), setting);
        if (traits_given(&facts->traits, name) == NULL) {
            cJSON_AddStringToObject(plan->params, name, equals + 1);
            text_add(fair_next_clause(&plan->own), "the leader reads under a lease");
        }
    }
    const char *bound = fair_open_of_kind(facts, TRAIT_STALENESS_BOUND);
    if (bound != NULL && is_default_below(facts, bound, plan->timeout)) {
        decide_time(plan, bound, plan->timeout);
    }
}

/* ---- The start ---- */

/* The first election ends within three timeouts, unless the design's own timeout is longer than all three. One
 * beyond `horizon` is not waited for. */
static sim_time time_to_settle(const struct fair_facts *facts, const struct fair_plan *plan, sim_time horizon) {
    const sim_time usual = (3 * plan->timeout / SIM_SECOND + 1) * SIM_SECOND;
    const struct model_trait *election = traits_next(&facts->traits, TRAIT_FIRST_ELECTION, NULL);
    if (election == NULL) {
        return usual;
    }
    const cJSON *range = traits_given(&facts->traits, election->parameter);
    sim_time shortest = 0, longest = 0;
    if (json_read_time(range, &shortest)) {
        longest = shortest < horizon ? 2 * shortest : shortest;
    }
    json_read_time(cJSON_GetArrayItem(range, 0), &shortest);
    json_read_time(cJSON_GetArrayItem(range, 1), &longest);
    return shortest >= usual && longest < horizon ? longest + usual : usual;
}

/* Half of the time before the first fault is still measured.
 * Depends on: the timeout, the election timeout, the duration, and the time of the first fault. */
void fair_decide_warmup(const struct fair_facts *facts, struct fair_plan *plan) {
    const cJSON *fault, *faults = json_get(facts->root, "faults");
    sim_time calm = facts->duration;
    if (json_get(facts->root, "warmup") != NULL) {
        return;
    }
    cJSON_ArrayForEach(fault, faults) {
        sim_time at = calm;
        json_read_time(json_get(fault, "at"), &at);
        calm = at < calm ? at : calm;
    }
    const sim_time wanted = time_to_settle(facts, plan, facts->duration);
    plan->settled = time_to_settle(facts, plan, 3600 * SIM_SECOND);
    plan->warmup = wanted < calm / 2 ? wanted : calm / 2;
}

/* Without traits, nothing says which of a plug-in's durations are timeouts. */
void fair_warn_of_missing_traits(const struct fair_facts *facts, const struct fair_plan *plan) {
    const struct model *model = facts->traits.model;
    if (model->traits != NULL || !family_is_plugin(model->name) || plan->timeout <= LEAST_TIMEOUT) {
        return;
    }
    const sim_time round_trip = (sim_time)plan->round_trip;
    struct text names = {0};
    for (const struct parameter *it = model->parameters; it != NULL && it->name != NULL; it++) {
        if (it->type == PARAM_DURATION && traits_given(&facts->traits, it->name) == NULL &&
            is_default_below(facts, it->name, round_trip)) {
            text_add(fair_next_clause(&names), "%s (%.*s)", it->name, (int)strlen(it->preset) - 2, it->preset + 1);
        }
    }
    if (names.length > 0) {
        char trip[48];
        warn_of_no_effect(facts->reader, json_get(facts->system, "model"),
                          "the model %s has no `traits`, so its timeouts were not filled in; a round trip takes up to "
                          "%s, which is longer than: %s",
                          model->name, units_print_duration(trip, sizeof trip, (double)round_trip / 1e9), names.bytes);
    }
    text_free(&names);
}
