#include "sim/ext/programs/search/calm_run.h"

#include "sim/evaluate/evaluate.h"
#include "sim/host/workers.h"
#include "sim/machine/application.h"
#include "sim/machine/outside.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/real_server.h"
#include "sim/search/trial/trial.h"

#include <string.h>

static const sim_time loaded_time = 4 * SIM_SECOND, idle_time = 3 * SIM_SECOND, longest_tests = 30 * SIM_SECOND;
static const sim_time step = 100 * SIM_MILLISECOND;

struct calm_order {
    const struct scenario *scenario;
    sim_time from, until; /* of the load */
    struct calm_run *calm;
    bool is_done;
};

static void advance(struct run *run, sim_time until) {
    while (world_now(run->world) < until && !world_is_stopped(run->world)) {
        run_advance(run, until, UINT64_MAX);
    }
}

/* Since the run began. `system`: UINT32_MAX for all. */
static struct call_counts count_calls(const struct run *run, uint32_t system) {
    struct call_counts sum = {0};
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        const struct system_config *it = &run->scenario->systems[i];
        for (uint32_t node = 0; (system == UINT32_MAX || system == i) && node < it->nodes; node++) {
            const struct call_counts calls = outside_calls(run->cluster, it->first_node + node);
            sum.all += calls.all;
            for (int kind = 0; kind < CALL_KIND_COUNT; kind++) {
                sum.points[kind][CALL_BEFORE] += calls.points[kind][CALL_BEFORE];
            }
        }
    }
    return sum;
}

static void measure_start(struct run *run, const struct calm_order *order, struct calm_run *calm) {
    advance(run, order->from > step ? order->from : step);
    while (application_is_starting(run->cluster) && world_now(run->world) + step < run->scenario->duration &&
           !world_is_stopped(run->world)) {
        advance(run, world_now(run->world) + step);
    }
    calm->ready_at = world_now(run->world);
    calm->start_cost = (double)count_calls(run, UINT32_MAX).all;
    for (uint32_t i = 0; i < run->scenario->system_count && i < CALM_MOST_SYSTEMS; i++) {
        const struct call_counts calls = count_calls(run, i);
        calm->systems[i].start_cost = (double)calls.all;
        for (int kind = 0; kind < CALL_KIND_COUNT; kind++) {
            calm->systems[i].at_start[kind] = (double)calls.points[kind][CALL_BEFORE];
        }
    }
}

/* When the tests that are the load have ended; 0: there are none; SIM_NEVER: not yet. */
static sim_time end_of_tests(const struct run *run) {
    sim_time end = 0;
    for (node_id id = 0; id < run->scenario->node_count; id++) {
        const struct member member = application_member_of(run->cluster, id);
        if (member.is_load && member.test <= TEST_RUNS) {
            return SIM_NEVER;
        }
        if (member.is_load && member.ended_at > end) {
            end = member.ended_at;
        }
    }
    return end;
}

static void run_load(struct run *run, const struct calm_order *order, struct calm_run *calm) {
    if (run->scenario->workload_count > 0) {
        advance(run, order->until);
        return;
    }
    for (sim_time passed = step; passed <= longest_tests && calm->ready_at + passed <= order->until; passed += step) {
        advance(run, calm->ready_at + passed);
        if (passed >= loaded_time && end_of_tests(run) != SIM_NEVER) {
            calm->tests_end_at = end_of_tests(run);
            return;
        }
    }
}

static void measure_load(struct run *run, const struct calm_order *order, struct calm_run *calm) {
    run_load(run, order, calm);
    if (world_is_stopped(run->world)) {
        return;
    }
    const double seconds = (double)(world_now(run->world) - calm->ready_at) / SIM_SECOND;
    const double cost = (double)count_calls(run, UINT32_MAX).all;
    calm->loaded_cost_per_second = (cost - calm->start_cost) / seconds;
    for (uint32_t i = 0; i < run->scenario->system_count && i < CALM_MOST_SYSTEMS; i++) {
        const struct call_counts calls = count_calls(run, i);
        struct calm_system *system = &calm->systems[i];
        for (int kind = 0; kind < CALL_KIND_COUNT; kind++) {
            system->per_second[kind] = ((double)calls.points[kind][CALL_BEFORE] - system->at_start[kind]) / seconds;
        }
    }
    advance(run, world_now(run->world) + idle_time);
    calm->idle_cost_per_second = ((double)count_calls(run, UINT32_MAX).all - cost) * SIM_SECOND / (double)idle_time;
}

static int work(void *context, uint64_t task, struct text *out) {
    const struct calm_order *order = context;
    struct calm_run calm = {0};
    (void)task;
    trial_watch();
    struct run *run = evaluation_begin(
        order->scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS, .linear_steps = 1}, &evaluation_of_rows);
    measure_start(run, order, &calm);
    if (calm.ready_at + step < order->until) {
        measure_load(run, order, &calm);
    }
    run_free(run);
    text_add_bytes(out, (const char *)&calm, sizeof calm);
    return 0;
}

static bool receive(void *context, const struct worker_result *result) {
    struct calm_order *order = context;
    order->is_done = result->status == 0 && result->length == sizeof *order->calm;
    if (order->is_done) {
        memcpy(order->calm, result->bytes, sizeof *order->calm);
    }
    return true;
}

/* Its one fault never strikes. While it waits, every send is counted, also those of Go that would take a shortcut. */
static void make_calm(cJSON *root, const struct scenario *given, sim_time until) {
    derive_drop(root, KEY_FAULTS | KEY_EXPECTATIONS | KEY_DESCRIPTION | KEY_STUDY);
    cJSON *fault = cJSON_CreateObject(), *on = cJSON_AddObjectToObject(fault, "on");
    cJSON_AddStringToObject(on, "call", fault_call_names[CALL_SEND]);
    cJSON_AddNumberToObject(on, "number", 1e9);
    cJSON_AddStringToObject(fault, fault_kind_name(FAULT_PAUSE), "caller");
    cJSON_AddItemToArray(cJSON_AddArrayToObject(root, "faults"), fault);
    json_set_time(root, "duration", given->duration + idle_time);
    cJSON *workload = cJSON_GetObjectItemCaseSensitive(root, "workload");
    if (workload != NULL) {
        json_set_time(workload, "until", until);
    }
}

bool calm_run_take(const struct scenario *scenario, struct calm_run *calm) {
    struct calm_order order = {.until = scenario->duration, .calm = calm};
    if (scenario->workload_count > 0) {
        const struct workload_config *workload = &scenario->workloads[0];
        order.from = workload->from;
        order.until = workload->until < order.until ? workload->until : order.until;
        order.until = order.from + loaded_time < order.until ? order.from + loaded_time : order.until;
    }
    cJSON *root = derive_tree(scenario);
    struct scenario *calmed = NULL;
    if (real_server_is_near(root)) {
        make_calm(root, scenario, order.until);
        calmed = derive_read(scenario, root, NULL);
    }
    order.scenario = calmed;
    if (calmed != NULL) {
        workers_run(1, 1, work, receive, &order);
    }
    scenario_free(calmed);
    cJSON_Delete(root);
    return order.is_done;
}
