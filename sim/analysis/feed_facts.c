#include "sim/analysis/feed_facts.h"

#include "sim/inputs/celebrities.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"

#include <math.h>
#include <string.h>

static bool has_setting(const struct system_config *system, const char *setting) {
    return traits_apply(&(struct traits){.model = system->model, .params = system->params}, setting);
}

bool system_is_feed(const struct system_config *system) {
    return strcmp(system->model->name, "feed") == 0;
}

double feed_threshold(const struct system_config *system) {
    const bool is_hybrid = system_is_feed(system) && has_setting(system, "fanout=hybrid");
    return is_hybrid ? (double)traits_integer(system, "threshold") : 0;
}

const char *feed_fanout(const struct system_config *feed) {
    const struct parameter *fanout = traits_parameter(feed->model, "fanout");
    int32_t choice;
    memcpy(&choice, (const char *)feed->params + fanout->offset, sizeof choice);
    return fanout->choices[choice];
}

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
    if (has_setting(feed, "fanout=pull")) {
        design.fetched_authors = design.users;
    } else if (feed_threshold(feed) > 0 && design.users > 0) {
        design.fetched_authors = graph_users_with(graph_of(&scenario->graph), (size_t)feed_threshold(feed));
    }
    return design;
}

static bool loads_pages(const struct graph *graph, const struct keys_config *readers, uint64_t user) {
    return user >= readers->first && user - readers->first < readers->count && graph_is_active(graph, user);
}

uint64_t feed_typical_follower(const struct scenario *scenario, uint64_t author) {
    const struct keys_config *readers = &scenario->workloads[0].keys;
    const struct graph *graph = graph_of(&scenario->graph);
    size_t count = 0, loading = 0;
    const uint32_t *followers = graph != NULL ? graph_followers(graph, author, &count) : NULL;
    for (size_t i = 0; i < count; i++) {
        loading += loads_pages(graph, readers, followers[i]);
    }
    for (size_t i = 0, passed = 0; i < count; i++) {
        if (loads_pages(graph, readers, followers[i]) && passed++ == loading / 2) {
            return followers[i];
        }
    }
    return readers->first;
}

static bool has_fixed_leader(const struct system_config *system) {
    return system->nodes > 1 && traits_parameter(system->model, "failover") != NULL &&
           has_setting(system, "failover=never") && system->model->has_leader;
}

/* ---- Where the data is ---- */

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
