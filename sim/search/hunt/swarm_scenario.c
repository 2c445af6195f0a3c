/* A hunted scenario keeps its systems, network and clients; drawn faults replace its own. */
#include "sim/check/progress/progress.h"
#include "sim/format/json.h"
#include "sim/judge/claims.h"
#include "sim/run/settle.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/real_server.h"
#include "sim/search/hunt/swarm_internal.h"

#include <string.h>

static sim_time time_of(const cJSON *object, const char *key, sim_time otherwise) {
    int64_t time = otherwise;
    json_read_time(json_get(object, key), &time);
    return time;
}

static void do_for_workloads(struct swarm *swarm, void (*visit)(struct swarm *swarm, cJSON *workload)) {
    for (uint32_t i = 0; derive_workload(swarm->root, i) != NULL; i++) {
        visit(swarm, derive_workload(swarm->root, i));
    }
}

static void see_silence(struct swarm *swarm, cJSON *workload) {
    sim_time quiet_period = swarm->end - time_of(workload, "until", swarm->end);
    swarm->quiet_period = quiet_period < swarm->quiet_period ? quiet_period : swarm->quiet_period;
}

/* Counters, sets and feeds are read once more at the end. Faults must end a quiet period before that, and a feed must
 * have pushed the posts that they left in its queue. A start judges nothing that has to end. */
static void see_final_reads(struct swarm *swarm, cJSON *workload) {
    const cJSON *kind = json_get(workload, "kind");
    for (uint32_t i = 0; i < WORKLOAD_KIND_COUNT && cJSON_IsString(kind); i++) {
        bool has_them = workload_kinds[i].family == FAMILY_COUNTERS || workload_kinds[i].family == FAMILY_SETS;
        const bool is_feed = workload_kinds[i].family == FAMILY_FEEDS && !swarm->is_from_start;
        if ((has_them || is_feed) && strcmp(workload_kinds[i].name, kind->valuestring) == 0) {
            sim_time needed =
                time_of(workload, "settles", 5 * SIM_SECOND) + 2 * time_of(workload, "deadline", SIM_SECOND);
            needed += is_feed ? REDELIVERY : 0;
            swarm->quiet_period = needed > swarm->quiet_period ? needed : swarm->quiet_period;
        }
    }
}

/* Clients that stop just after the last fault would only meet the election that follows it. */
static void outlast_faults(struct swarm *swarm, cJSON *workload) {
    const sim_time until = time_of(workload, "until", swarm->end), stop = swarm->end - swarm->quiet_period;
    if (until < stop) {
        json_set_time(workload, "until", stop);
    }
}

/* If all clients would stop before the last fault, those that stop last go on. */
static void meet_faults(struct swarm *swarm) {
    sim_time last = 0;
    for (uint32_t i = 0; derive_workload(swarm->root, i) != NULL; i++) {
        const sim_time until = time_of(derive_workload(swarm->root, i), "until", swarm->end);
        last = until > last ? until : last;
    }
    for (uint32_t i = 0; derive_workload(swarm->root, i) != NULL && last < swarm->faults_end; i++) {
        if (time_of(derive_workload(swarm->root, i), "until", swarm->end) == last) {
            outlast_faults(swarm, derive_workload(swarm->root, i));
        }
    }
}

/* 0: the scenario is not valid, which its draft will say. */
static sim_time find_failover(const struct swarm *swarm) {
    const struct swarm_options *options = swarm->options;
    struct scenario *given =
        scenario_of_tree(swarm->root, options->scenario_path != NULL ? options->scenario_path : "drawn.json",
                         &(struct scenario_options){.models = options->models, .is_draft = true});
    const sim_time failover = given != NULL ? run_failover_time(given) : 0;
    scenario_free(given);
    return failover;
}

/* The usual times suit a system that fails over within a second, and grow with a slower one. Short faults find other
 * bugs than long ones, and their runs are quicker. So half of the seeds have a scale in between. */
static void draw_scale(struct swarm *swarm, double slowness) {
    struct draw draw = swarm_topic(swarm, "scale");
    const double scale = swarm_chance(&draw, 0.5) ? slowness : swarm_log_uniform(&draw, 1, slowness);
    swarm->scale = slowness > 1 ? swarm_round(100 * scale) / 100 : 1;
}

static sim_time later(sim_time one, sim_time other) {
    return one > other ? one : other;
}

/* A program prints its role if its author expects a check that rests on roles. */
static bool names_leader(const cJSON *system, const cJSON *expected) {
    return real_program_is(system) &&
           (swarm_find_given(expected, "raft-steps") != NULL || swarm_find_given(expected, "election-safety") != NULL);
}

static void take_systems(struct swarm *swarm, const cJSON *expected) {
    const cJSON *item;
    cJSON_ArrayForEach(item, json_get(swarm->root, "systems")) {
        cJSON *whole = cJSON_Duplicate(item, true);
        like_write_out(whole);
        const cJSON *model = json_get(whole, "model"), *nodes = json_get(whole, "nodes");
        if (swarm->system_count < SWARM_MOST_SYSTEMS && cJSON_IsString(model)) {
            const struct model *found = model_list_find(swarm->options->models, model->valuestring);
            swarm->systems[swarm->system_count++] = (struct swarm_system){
                .name = item->string,
                .model = found,
                .nodes = cJSON_IsNumber(nodes) ? (uint32_t)nodes->valuedouble / like_servers_per_node(whole) : 1,
                .has_leader = (found != NULL && found->has_leader) || names_leader(whole, expected)};
        }
        cJSON_Delete(whole);
    }
}

/* Shortens a long scenario: many short runs find more than a few long ones. But faults, and the time to recover from
 * them, last for several failovers. The time between the end of its clients and the end of the run stays the same. */
void swarm_take_scenario(struct swarm *swarm, const cJSON *expected) {
    const sim_time failover =
        swarm->is_from_start ? 0 : find_failover(swarm); /* a start judges nothing that has to end */
    const double slowness = failover > SIM_SECOND ? (double)failover / SIM_SECOND : 1;
    const sim_time longest = 20 * SIM_SECOND, recovery = (sim_time)swarm_round(QUIET_END * slowness);
    const sim_time soonest = SWARM_FAULTS_BEGIN + 500 * SIM_MILLISECOND; /* earliest end of the faults */
    bool has_plan = json_get(swarm->root, "phases") != NULL || json_get(swarm->root, "workloads") != NULL;
    sim_time duration = time_of(swarm->root, "duration", 0);
    swarm->end = swarm->quiet_period = duration;
    do_for_workloads(swarm, see_silence);
    swarm->quiet_period = swarm->quiet_period > recovery ? swarm->quiet_period : recovery;
    do_for_workloads(swarm, see_final_reads);
    draw_scale(swarm, slowness);
    swarm->end = duration > longest && !has_plan ? longest : duration;
    swarm->faults_end = swarm->end / 3 * 2 > soonest ? swarm->end / 3 * 2 : soonest;
    swarm->faults_end = later(swarm->faults_end, 3 * failover);
    if (swarm->scale > 1) {
        swarm->faults_end = later(swarm->faults_end, (sim_time)swarm_round((double)longest * 2 / 3 * swarm->scale));
    }
    if (swarm->end < swarm->faults_end + recovery + swarm->quiet_period) {
        swarm->end = swarm->faults_end + recovery + swarm->quiet_period;
    }
    if (!swarm->is_from_start && swarm_expects_what_needs(expected, CHECK_NEEDS_RECOVERY)) {
        do_for_workloads(swarm, outlast_faults);
    } else if (!swarm->is_from_start) {
        meet_faults(swarm);
    }
    take_systems(swarm, expected);
    swarm_choose_profile(swarm, expected);
    if (swarm->profile->ending != ENDING_NONE) {
        swarm_draw_end_of_faults(swarm);
    }
    swarm->loses_node = swarm->profile->need == CHECK_NEEDS_LOSS;
    swarm->end += swarm->loses_node ? DETECTION_BOUND : 0;
    derive_drop(swarm->root, KEY_FAULTS);
    cJSON_DeleteItemFromObjectCaseSensitive(swarm->root, "vary");
    cJSON_DeleteItemFromObjectCaseSensitive(swarm->root, "warmup");
    cJSON_DeleteItemFromObjectCaseSensitive(swarm->root, "duration");
    json_set_time(swarm->root, "duration", swarm->end);
}

/* Stops clients at the quiet period, because replicas can only converge once writes have stopped. Workloads that end
 * earlier or begin later stay as they are. */
static void stop_workload(struct swarm *swarm, cJSON *workload) {
    sim_time stop = swarm->end - swarm->quiet_period;
    if (time_of(workload, "from", 0) < stop && time_of(workload, "until", swarm->end) > stop) {
        cJSON_DeleteItemFromObjectCaseSensitive(workload, "until");
        json_set_time(workload, "until", stop);
    }
}

void swarm_stop_clients(struct swarm *swarm) {
    do_for_workloads(swarm, stop_workload);
}

/* TCP hides loss and reordering from a protocol. The author has not asked for that, so the hunt tries both. */
void swarm_draw_transport(struct swarm *swarm, const struct scenario *draft) {
    bool has_filled_tcp = false;
    for (uint32_t i = 0; i < draft->system_count; i++) {
        has_filled_tcp = has_filled_tcp || draft->systems[i].uses_tcp;
    }
    struct draw draw = swarm_topic(swarm, "transport");
    if (has_filled_tcp && swarm_chance(&draw, 0.5)) {
        derive_use_datagrams(swarm->root);
    }
}

bool swarm_has_servers(const struct swarm *swarm) {
    const cJSON *system;
    bool has_only_clients = true;
    cJSON_ArrayForEach(system, json_get(swarm->root, "systems")) {
        has_only_clients = has_only_clients && real_client_is(system);
    }
    return real_server_count(swarm->root) > 0 || (has_only_clients && real_server_is_near(swarm->root));
}

bool swarm_draw_added(struct swarm *swarm, enum drawing_stage stage, const struct scenario *draft,
                      const cJSON *expected) {
    FOR_ADDITIONS(it, hunt_additions, draw) {
        if ((*it)->draw(swarm, stage, draft, expected)) {
            return true;
        }
    }
    return false;
}
