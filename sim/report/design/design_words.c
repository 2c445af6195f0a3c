#include "sim/report/design/design_words.h"

#include "sim/analysis/weak_reads.h"
#include "sim/inputs/celebrities.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"

#include <math.h>
#include <string.h>

/* A workload without a rate counts by its clients. */
static double loads_per_post(const struct scenario *scenario) {
    double loads = 0, posts = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        const double rate = workload->rate > 0 ? workload->rate : workload->clients;
        loads += rate * workload->mix[OP_LOAD];
        posts += rate * workload->mix[OP_POST];
    }
    return loads > 0 && posts > 0 ? loads / posts : (double)NAN;
}

struct feed_design feed_design_of(const struct scenario *scenario, const struct system_config *feed) {
    struct feed_design design = {.fanout = phrase_of("%s", feed_fanout(feed)),
                                 .users = scenario->graph.users,
                                 .celebrities = scenario->graph.celebrity_count,
                                 .loads_per_post = loads_per_post(scenario)};
    if (feed_has_setting(feed, "fanout=pull")) {
        design.fetched_authors = design.users;
    } else if (feed_threshold(feed) > 0 && design.users > 0) {
        design.fetched_authors = graph_users_with(graph_of(&scenario->graph), (size_t)feed_threshold(feed));
    }
    return design;
}

static bool has_fixed_leader(const struct system_config *system) {
    return system->nodes > 1 && traits_parameter(system->model, "failover") != NULL &&
           feed_has_setting(system, "failover=never") && system->model->has_leader;
}

static bool is_first_in_region(const struct system_config *system, uint32_t node) {
    for (uint32_t before = 0; before < node; before++) {
        if (system->regions[before] == system->regions[node]) {
            return false;
        }
    }
    return system->regions[node] != CONFIG_NO_REGION;
}

static struct phrase places_of(const struct scenario *scenario, const struct system_config *system) {
    struct phrase list = {""};
    for (uint32_t i = 0; system->regions != NULL && i < system->nodes; i++) {
        if (is_first_in_region(system, i)) {
            list = phrase_of("%s%s%s%s", list.text, list.text[0] != '\0' ? ", " : "",
                             region_place(&scenario->network, system->regions[i]),
                             i == 0 && has_fixed_leader(system) ? " (leader)" : "");
        }
    }
    return list;
}

struct phrase feed_data_places(const struct scenario *scenario, const struct system_config *feed) {
    struct phrase list = {""};
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct phrase where = places_of(scenario, &scenario->systems[i]);
        if (system_uses(feed, i) && where.text[0] != '\0') {
            list = phrase_of("%s%s%s in %s", list.text, list.text[0] != '\0' ? "; " : "", scenario->systems[i].name,
                             where.text);
        }
    }
    return list;
}

struct phrase stale_reason_of(const struct scenario *scenario) {
    const struct system_config *system = &scenario->systems[scenario->workloads[0].target];
    const struct traits traits = {.model = system->model, .params = system->params};
    if (weak_reads_are_allowed(scenario, system)) {
        const bool has_quorums = traits_parameter(system->model, "r") != NULL;
        return phrase_of("%s; fewer keys or more jitter may show it",
                         has_quorums ? "r + w ≤ n" : "a replica answers alone");
    }
    if (traits_apply(&traits, "fanout=push|hybrid|rates")) {
        return phrase_of("a post is pushed after it is acknowledged");
    }
    if (system_claims_fresh_reads(scenario)) {
        return phrase_of("the guarantee does not cover these clocks, disks or dependencies");
    }
    const struct scenario calm = scenario_without_faults(scenario);
    if (system_claims_fresh_reads(&calm)) {
        return phrase_of("the guarantee does not cover the scenario's faults");
    }
    return phrase_of("these settings do not guarantee fresh reads (see spacelike explain %s)", system->model->name);
}
