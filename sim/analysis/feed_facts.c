#include "sim/analysis/feed_facts.h"

#include "sim/inputs/celebrities.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"

#include <math.h>
#include <string.h>

bool feed_has_setting(const struct system_config *system, const char *setting) {
    return traits_apply(&(struct traits){.model = system->model, .params = system->params}, setting);
}

bool system_is_feed(const struct system_config *system) {
    return strcmp(system->model->name, "feed") == 0;
}

double feed_threshold(const struct system_config *system) {
    const bool is_hybrid = system_is_feed(system) && feed_has_setting(system, "fanout=hybrid");
    return is_hybrid ? (double)traits_integer(system, "threshold") : 0;
}

const char *feed_fanout(const struct system_config *feed) {
    const struct parameter *fanout = traits_parameter(feed->model, "fanout");
    int32_t choice;
    memcpy(&choice, (const char *)feed->params + fanout->offset, sizeof choice);
    return fanout->choices[choice];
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

/* ---- Where the data is ---- */
