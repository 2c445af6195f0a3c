/* Replicas become nodes, and a CPU limit becomes cores. Probes become a balancer in front of the system, which does
 * the work of the Service and the kubelet, and is reached without delay. */
#include "sim/learn/manifests/deploy.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/learn/manifests/scenario_edit.h"
#include "sim/run/run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Spans count waiting for a disk or a lock as work. Where the manifests' cores would be busier than this, the traces
 * contradict them. */
static const double most_busy = 0.95;
static const sim_time measured_time = 10 * SIM_SECOND;

struct deploying {
    const struct deploy_order *order;
    const struct scenario *scenario;
    struct scenario_edit edit;
    struct deploy_match *matches;
    double *busy_cores;     /* by system: busy cores, summed over all its nodes */
    const char **balancers; /* by system: name of the balancer added in front of it; NULL: none */
    struct text *summary;
};

static const char *duration_of(struct deploying *deploying, sim_time time) {
    char text[64];
    return arena_text(&deploying->edit.source.arena, units_write_duration(text, sizeof text, time));
}

static uint32_t system_named(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0; name != NULL && i < scenario->system_count; i++) {
        if (strcmp(scenario->systems[i].name, name) == 0) {
            return i;
        }
    }
    return UINT32_MAX;
}

static const cJSON *item_of(const struct deploying *deploying, uint32_t system) {
    return json_get(json_get(deploying->edit.source.tree, "systems"), deploying->scenario->systems[system].name);
}

static bool calls(const struct system_config *caller, uint32_t called) {
    for (uint32_t i = 0; i < caller->use_count; i++) {
        if (caller->uses[i].system == called) {
            return true;
        }
    }
    return false;
}

/* ---- Nodes and cores ---- */

static void measure_busy_cores(struct deploying *deploying) {
    const struct scenario *scenario = deploying->scenario;
    struct run *run = run_prepare(scenario, &(struct run_options){0});
    sim_time until = scenario->duration < measured_time ? scenario->duration : measured_time;
    run_until(run, until);
    for (node_id node = 0; node < scenario->node_count; node++) {
        deploying->busy_cores[cluster_system_of(run->cluster, node)] +=
            (double)cluster_core_time(run->cluster, node) / (double)until;
    }
    run_conclude(run);
    run_free(run);
}

/* Returns the number of nodes. An autoscaler may have added some. */
static uint32_t set_nodes(struct deploying *deploying, uint32_t index, struct text *comment) {
    const struct system_config *system = &deploying->scenario->systems[index];
    const struct deployed *service = deploying->matches[index].service;
    uint32_t nodes = service->replicas;
    if (deploying->matches[index].is_part || !service->has_replicas) {
        text_add(comment, service->has_replicas ? " This is part of it." : " It gives no number of replicas.");
        return system->nodes;
    }
    if (service->most_replicas > 0) {
        text_add(comment, " It scales from %u to %u replicas; here the number is fixed.", nodes,
                 service->most_replicas);
        nodes = system->nodes < nodes                    ? nodes
                : system->nodes < service->most_replicas ? system->nodes
                                                         : service->most_replicas;
    } else {
        text_add(comment, " %u replica%s.", nodes, nodes == 1 ? "" : "s");
    }
    if (nodes < system->nodes && deploying->busy_cores[index] > most_busy * nodes * system->cores) {
        text_add(deploying->summary, "%s keeps the %u nodes of the traces: %u could not do the work that they show.\n",
                 system->name, system->nodes, nodes);
        return system->nodes;
    }
    if (deploying->order->traced != NULL && nodes != system->nodes) {
        text_add(comment, " The traces alone gave %u.", system->nodes);
    }
    scenario_edit_set(&deploying->edit, item_of(deploying, index), "nodes", "%u", nodes);
    return nodes;
}

static void set_cores(struct deploying *deploying, uint32_t index, uint32_t nodes, struct text *comment) {
    const struct system_config *system = &deploying->scenario->systems[index];
    const cJSON *item = item_of(deploying, index), *old = json_get(item, "cores");
    double cpus = deploying->matches[index].service->cpus;
    uint32_t cores = (uint32_t)cpus + (cpus > (uint32_t)cpus + 1e-9 || cpus < 1);
    if (cpus == 0) {
        text_add(comment, " No limit of CPUs.");
        return;
    }
    text_add(comment, " A limit of %.4g CPU%s%s.", cpus, cpus == 1 ? "" : "s",
             cores > cpus + 1e-9 ? ", rounded up to whole cores" : "");
    if (old == NULL || cores == system->cores) {
        return;
    }
    if (deploying->order->traced != NULL && cores > system->cores) {
        text_add(comment, " The traces show fewer requests at a time, so the number of cores from the traces is kept.");
    } else if (deploying->busy_cores[index] > most_busy * nodes * cores) {
        text_add(deploying->summary,
                 "%s keeps the cores of the traces: they show %.3g requests in service per node, more than %u core%s "
                 "can serve. So its spans include waiting.\n",
                 system->name, deploying->busy_cores[index] / nodes, cores, cores == 1 ? "" : "s");
    } else {
        scenario_edit_set(&deploying->edit, item, "cores", "%u", cores);
        scenario_edit_drop_comment(&deploying->edit, old);
    }
}

/* ---- Probes ---- */

static uint32_t at_most(uint32_t count, uint32_t most) {
    return count < most ? count : most;
}

/* The parameters of a balancer, each followed by a comma. Kubernetes never ignores a probe, not even if all pods fail.
 */
static void write_probes(struct deploying *deploying, const struct deployed *service, struct text *out) {
    const struct health_probe *ready = &service->readiness, *live = &service->liveness;
    const sim_time least = SIM_MILLISECOND;
    if (ready->is_given) {
        sim_time timeout = ready->timeout < ready->every ? ready->timeout : ready->every;
        text_add(out,
                 "\n        \"check\": \"shallow\", \"check_every\": \"%s\", \"check_timeout\": \"%s\", "
                 "\"check_fall\": %u, \"check_rise\": %u, \"panic\": 0,",
                 duration_of(deploying, ready->every > least ? ready->every : least), duration_of(deploying, timeout),
                 at_most(ready->failures, 1000), at_most(ready->successes, 1000));
    }
    if (live->is_given) {
        text_add(out, "\n        \"liveness_every\": \"%s\", \"liveness_timeout\": \"%s\", \"liveness_fall\": %u,",
                 duration_of(deploying, live->every),
                 duration_of(deploying, live->timeout < live->every ? live->timeout : live->every),
                 at_most(live->failures, 1000));
    }
    if (live->is_given && live->delay > 0) {
        text_add(out, " \"liveness_start_up\": \"%s\",", duration_of(deploying, live->delay));
    }
    text_add(out, "\n      ");
}

static bool is_called_in_turn(const struct scenario *scenario, uint32_t index) {
    bool is = false;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        for (uint32_t k = 0; k < scenario->systems[i].use_count; k++) {
            const struct use_config *use = &scenario->systems[i].uses[k];
            is = is || (use->system == index && use->policy != NULL && use->policy->route == ROUTE_ROUND_ROBIN);
        }
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        is = is || (scenario->workloads[i].target == index && scenario->workloads[i].policy.route == ROUTE_ROUND_ROBIN);
    }
    return is;
}

/* The parameters of a balancer that the traces show in front of the system; NULL: there is none. */
static const cJSON *find_traced_balancer(const struct deploying *deploying, uint32_t index) {
    for (uint32_t i = 0; i < deploying->scenario->system_count; i++) {
        const struct system_config *system = &deploying->scenario->systems[i];
        if (strcmp(system->model->name, "balancer") == 0 && calls(system, index)) {
            return json_get(item_of(deploying, i), "params");
        }
    }
    return NULL;
}

static void add_probes(struct deploying *deploying, uint32_t index, uint32_t nodes, struct text *comment,
                       struct text *balancer) {
    const struct deployed *service = deploying->matches[index].service;
    const char *name = deploying->scenario->systems[index].name;
    struct arena *arena = &deploying->edit.source.arena;
    if ((!service->readiness.is_given && !service->liveness.is_given) || deploying->matches[index].is_part) {
        return;
    }
    if (service->namespace == NULL && nodes == 1) {
        text_add(comment, " Its health check (every %s, %u failures) changes nothing with one replica.",
                 duration_of(deploying, service->readiness.every), service->readiness.failures);
        return;
    }
    const cJSON *traced = find_traced_balancer(deploying, index);
    struct text probes = {0};
    write_probes(deploying, service, &probes);
    if (traced != NULL) {
        text_add(comment, " The balancer that calls it runs its probes.");
        scenario_edit_prepend(&deploying->edit, traced, probes.bytes);
    } else {
        const char *own = arena_format(arena, "%s-probes", name);
        for (uint32_t number = 2; system_named(deploying->scenario, own) != UINT32_MAX; number++) {
            own = arena_format(arena, "%s-probes-%u", name, number);
        }
        deploying->balancers[index] = own;
        text_add(balancer,
                 "    \"%s\": { // %s\n      \"model\": \"balancer\", \"uses\": {\"servers\": \"%s\"},\n      "
                 "\"params\": {\"policy\": \"%s\", \"timeout\": \"1h\",%s},\n    },\n",
                 own,
                 service->namespace != NULL
                     ? "the Service and the probes; assumed: a probe asks only the process itself"
                     : "assumed: unhealthy replicas get no requests, as with Swarm; Compose only reports them",
                 name, is_called_in_turn(deploying->scenario, index) ? "round_robin" : "random", probes.bytes);
    }
    text_free(&probes);
}

static void deploy_system(struct deploying *deploying, uint32_t index) {
    const struct deployed *service = deploying->matches[index].service;
    struct text comment = {0}, lines = {0};
    char size[32];
    text_add(&comment, "The %s %s (%s).", service->kind, service->name, service->place);
    uint32_t nodes = set_nodes(deploying, index, &comment);
    set_cores(deploying, index, nodes, &comment);
    if (service->memory > 0) {
        text_add(&comment, " Its memory limit of %s is not simulated.",
                 units_print_bytes(size, sizeof size, service->memory));
    }
    if (service->route.place != NULL) {
        text_add(&comment,
                 " Its callers have the timeouts and retries of the VirtualService (%s); assumed: they retry after any "
                 "failure.",
                 service->route.place);
    }
    add_probes(deploying, index, nodes, &comment, &lines);
    scenario_edit_comment(&lines, "    // ", "    // ", comment.bytes);
    scenario_edit_add_lines(&deploying->edit, item_of(deploying, index), lines.bytes);
    text_free(&comment);
    text_free(&lines);
}

/* ---- Callers ---- */

/* Envoy waits for a random time of up to 25 ms before the first retry. */
static void set_mesh_route(struct deploying *deploying, const cJSON *caller, const struct mesh_route *route,
                           bool is_client) {
    struct scenario_edit *edit = &deploying->edit;
    const cJSON *retries = json_get(caller, "retries");
    if (route->deadline > 0 && !is_client) {
        scenario_edit_set(edit, caller, "deadline", "\"%s\"", duration_of(deploying, route->deadline));
    }
    const char *timeout = route->timeout > 0 ? duration_of(deploying, route->timeout) : NULL;
    if (retries == NULL && route->attempts > 1) {
        scenario_edit_set(edit, caller, "retries", "{\"attempts\": %u, \"backoff\": \"25ms\"%s%s%s}", route->attempts,
                          timeout != NULL ? ", \"timeout\": \"" : "", timeout != NULL ? timeout : "",
                          timeout != NULL ? "\"" : "");
    } else if (route->attempts > 1) {
        scenario_edit_set(edit, retries, "attempts", "%u", route->attempts);
        if (timeout != NULL) {
            scenario_edit_set(edit, retries, "timeout", "\"%s\"", timeout);
        }
    }
}

/* `caller` is a use or a workload that names the called system under `key`. */
static void redirect_caller(struct deploying *deploying, const cJSON *caller, const char *key) {
    uint32_t called = system_named(deploying->scenario, cJSON_GetStringValue(json_get(caller, key)));
    if (called == UINT32_MAX || deploying->matches[called].service == NULL) {
        return;
    }
    if (deploying->balancers[called] != NULL) {
        scenario_edit_set(&deploying->edit, caller, key, "\"%s\"", deploying->balancers[called]);
    }
    set_mesh_route(deploying, caller, &deploying->matches[called].service->route, strcmp(key, "target") == 0);
}

static void redirect_callers(struct deploying *deploying) {
    const cJSON *root = deploying->edit.source.tree, *system, *caller;
    cJSON_ArrayForEach(system, json_get(root, "systems")) {
        cJSON_ArrayForEach(caller, json_get(system, "uses")) {
            redirect_caller(deploying, caller, "system");
        }
    }
    cJSON_ArrayForEach(caller, json_get(root, "workloads")) {
        redirect_caller(deploying, caller, "target");
    }
    redirect_caller(deploying, json_get(root, "workload"), "target");
}

/* The latency between a caller and a system is now that between the caller and the balancer. */
static void redirect_links(struct deploying *deploying) {
    static const char *const ends[] = {"from", "to"};
    const struct scenario *scenario = deploying->scenario;
    const cJSON *network = json_get(deploying->edit.source.tree, "network"), *links = json_get(network, "links"), *link;
    struct text added = {0};
    cJSON_ArrayForEach(link, links) {
        for (int end = 0; end < 2; end++) {
            uint32_t here = system_named(scenario, cJSON_GetStringValue(json_get(link, ends[end])));
            uint32_t other = system_named(scenario, cJSON_GetStringValue(json_get(link, ends[1 - end])));
            if (here != UINT32_MAX && deploying->balancers[here] != NULL &&
                (other == UINT32_MAX || calls(&scenario->systems[other], here))) {
                scenario_edit_set(&deploying->edit, link, ends[end], "\"%s\"", deploying->balancers[here]);
            }
        }
    }
    text_add(&added, "%s", links == NULL ? "\"links\": [" : "");
    size_t empty = added.length;
    for (uint32_t i = 0; i < 2 * scenario->system_count; i++) {
        const char *pair[] = {deploying->balancers[i / 2], scenario->systems[i / 2].name};
        if (pair[0] != NULL) {
            text_add(&added, "\n      {\"from\": \"%s\", \"to\": \"%s\", \"latency\": \"0ms\"},", pair[i % 2],
                     pair[1 - i % 2]);
        }
    }
    if (added.length > empty) {
        text_add(&added, "%s", links == NULL ? "\n    ], " : "");
        scenario_edit_prepend(&deploying->edit, links != NULL ? links : network, added.bytes);
    }
    text_free(&added);
}

/* ---- Pods ---- */

static void write_pods_of(const struct deploying *deploying, uint32_t index, struct text *out) {
    const struct deploy_match *match = &deploying->matches[index];
    const struct deployed *service = match->service;
    const struct named_texts *labels = service->selector.count > 0 ? &service->selector : &service->labels;
    text_add(out, "    \"%s\": {\"namespace\": \"%s\"", deploying->scenario->systems[index].name, service->namespace);
    for (uint32_t i = 0; i < labels->count; i++) {
        text_add(out, i == 0 ? ", \"labels\": {" : ", ");
        text_add_json(out, labels->items[i].name);
        text_add(out, ": ");
        text_add_json(out, labels->items[i].text);
        text_add(out, "%s", i + 1 == labels->count ? "}" : "");
    }
    if (match->is_part) {
        text_add(out, ", \"count\": %u", service->replicas);
    } else if (strcmp(service->kind, "StatefulSet") == 0) {
        text_add(out, ", \"stateful_set\": \"%s\"", service->name);
    }
    if (deploying->balancers[index] != NULL) {
        text_add(out, ", \"balancer\": \"%s\"", deploying->balancers[index]);
    }
    text_add(out, "},\n");
}

static void add_pods(struct deploying *deploying) {
    struct text lines = {0};
    for (uint32_t i = 0; i < deploying->scenario->system_count; i++) {
        const struct deployed *service = deploying->matches[i].service;
        if (service != NULL && service->namespace != NULL) {
            text_add(&lines, "%s",
                     lines.length == 0 ? "\n  \"pods\": { // where spacelike run --faults-as chaos-mesh sends faults\n"
                                       : "");
            write_pods_of(deploying, i, &lines);
        }
    }
    if (lines.length > 0) {
        text_add(&lines, "  }\n");
        scenario_edit_append(&deploying->edit, lines.bytes);
    }
    text_free(&lines);
}

/* ---- All of it ---- */

static void add_summary(struct deploying *deploying) {
    const struct text *notes = &deploying->order->manifests->notes;
    struct text lines = {0};
    if (notes->length > 0) {
        text_add(deploying->summary, "%s", notes->bytes);
    }
    if (deploying->summary->length > 0) {
        text_add(&lines, "//\n// From the manifests:\n");
        scenario_edit_comment(&lines, "// - ", "//   ", deploying->summary->bytes);
        scenario_edit_add_lines(&deploying->edit, deploying->edit.source.tree, lines.bytes);
    }
    text_free(&lines);
}

bool deploy_apply(const struct deploy_order *order, const char *text, struct text *out, struct text *summary) {
    struct scenario *scenario = scenario_parse(text, strlen(text), "the learned scenario",
                                               &(struct scenario_options){.models = order->models}, summary);
    if (scenario == NULL) {
        return false;
    }
    struct deploying deploying = {.order = order,
                                  .scenario = scenario,
                                  .summary = summary,
                                  .matches = deploy_match_systems(order, scenario),
                                  .busy_cores = memory_new(scenario->system_count, sizeof *deploying.busy_cores),
                                  .balancers = memory_new(scenario->system_count, sizeof *deploying.balancers)};
    scenario_edit_begin(&deploying.edit, text);
    if (order->traced != NULL) {
        deploy_tell_matches(order, scenario, deploying.matches, summary);
        measure_busy_cores(&deploying);
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (deploying.matches[i].service != NULL) {
            deploy_system(&deploying, i);
        }
    }
    redirect_callers(&deploying);
    redirect_links(&deploying);
    add_pods(&deploying);
    add_summary(&deploying);
    scenario_edit_end(&deploying.edit, out);
    free(deploying.matches);
    free(deploying.busy_cores);
    free(deploying.balancers);
    scenario_free(scenario);
    return true;
}
