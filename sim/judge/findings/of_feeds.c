/* Findings about a feed: posts that it pushes twice, and what the model leaves out. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/feed_facts.h"
#include "sim/load/judged.h"
#include "sim/measure/systems/pending_items.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* A page reads further back than its length only to replace posts that it must leave out, or that came out of order. */
static bool can_reach_cap(const struct workload_config *workload, int64_t cap) {
    return workload->mix[OP_RETRACT] > 0 || workload->mix[OP_UNFOLLOW] > 0 || cap < 2 * (int64_t)workload->feed.page;
}

static void add_idle_cap(const struct run *run, uint32_t system) {
    const struct scenario *scenario = run->scenario;
    const struct system_config *feed = &scenario->systems[system];
    const int64_t cap = traits_integer(feed, "cap");
    if (cap == strtoll(traits_parameter(feed->model, "cap")->preset, NULL, 10)) {
        return;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (can_reach_cap(&scenario->workloads[i], cap)) {
            return;
        }
    }
    finding_add(run, (struct finding){.kind = FINDING_ADVICE, .form = FOUND_IDLE_CAP, .index = system});
}

static void add_visibility(const struct run *run, uint32_t feed) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (system_uses(&scenario->systems[feed], i) &&
            traits_parameter(scenario->systems[i].model, "visibility") != nullptr) {
            finding_add(run, (struct finding){FINDING_ADVICE, FOUND_VISIBILITY, .index = feed});
            return;
        }
    }
}

/* After a fault, a post is rightly pushed again. Before one, that inflates the cost of fan-out. */
static void add_doubled_pushes(const struct run *run, uint32_t system) {
    const sim_time until =
        cluster_occurrence_count(run->cluster) > 0 ? cluster_occurrence(run->cluster, 0)->start : SIM_NEVER;
    const uint32_t count = pending_items_count_doubled(measures_pending_items(run->measures), system, until);
    if (count > 0) {
        finding_add(run, (struct finding){.kind = FINDING_WORK_DOUBLED, .form = FOUND_PUSHES, .value = count});
        add_visibility(run, system);
    }
}

static bool limits_metric(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].kind == EXPECT_METRIC && !scenario->expectations[i].is_effect) {
            return true;
        }
    }
    return false;
}

/* Their posts cost most, so a limit that holds without one shows little. A comparison judges that over all its seeds.
 * Celebrities are the first users. Even a sampled history has all posts. */
static void add_idle_celebrities(const struct run *run) {
    const struct history *history = load_judged(run->load);
    const uint32_t celebrities = run->scenario->graph.celebrity_count;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (it->kind == OP_POST && it->key <= celebrities && it->invoked >= run->scenario->warmup) {
            return;
        }
    }
    const bool is_alone = !run_is_compared(run);
    if (celebrities > 0 && is_alone && measures_has_kind(run->measures, OP_POST) && limits_metric(run->scenario)) {
        finding_add(run, (struct finding){.kind = FINDING_UNDECIDED, .form = FOUND_NO_CELEBRITY});
    }
}

/* The followers of the most popular celebrity whose posts are pushed; 0: there is none. */
static double most_pushed(const struct scenario *scenario, const struct system_config *feed) {
    const bool pushes_all = traits_apply(&(struct traits){.model = feed->model, .params = feed->params}, "fanout=push");
    double most = 0;
    for (uint32_t i = 0; i < scenario->graph.celebrity_count; i++) {
        if (pushes_all || scenario->graph.celebrities[i] < feed_threshold(feed)) {
            most = fmax(most, scenario->graph.celebrities[i]);
        }
    }
    return most;
}

static void add_far_workers(const struct run *run, const struct system_config *feed) {
    assert(text_is_same(feed->uses[0].name, "timelines"));
    const uint32_t store = feed->uses[0].system;
    if (store == UINT32_MAX || feed->regions == NULL) {
        return;
    }
    const node_id writer = cluster_leader(run->cluster, store);
    if (writer == NODE_NONE) { /* each worker then writes to the nodes that are nearest to it */
        return;
    }
    double nearest_s = INFINITY, farthest_s = 0;
    for (node_id node = feed->first_node; node < feed->first_node + feed->nodes; node++) {
        const double trip_s = 2 * cluster_mean_latency(run->cluster, node, writer) / SIM_SECOND;
        nearest_s = fmin(nearest_s, trip_s);
        farthest_s = fmax(farthest_s, trip_s);
    }
    const double at_once = (double)(traits_integer(feed, "batch") * traits_integer(feed, "window"));
    const double rounds = ceil(most_pushed(run->scenario, feed) / at_once);
    if (rounds > 1 && rounds * (farthest_s - nearest_s) >= PAUSE_S) {
        finding_add(run, (struct finding){.kind = FINDING_FAR_WORKERS,
                                          .index = (uint32_t)(feed - run->scenario->systems),
                                          .figure = rounds,
                                          .seconds = farthest_s});
    }
}

void detect_feeds(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (system_is_feed(&scenario->systems[i])) {
            add_idle_cap(run, i);
            add_idle_celebrities(run);
            add_doubled_pushes(run, i);
            add_far_workers(run, &scenario->systems[i]);
        }
    }
}
