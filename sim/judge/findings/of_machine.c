/* The finding that a free processor or port decides the answer: how busy the typical machine would be with the work
 * that this run has counted. A busy leader would batch, so for Raft and Paxos that is an upper bound. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/feed_facts.h"

#include <math.h>

struct strain {
    double share;
    enum finding_form part;
    node_id node;
};

static void keep_greater(struct strain *greatest, struct strain strain) {
    if (strain.share > greatest->share) {
        *greatest = strain;
    }
}

/* A time for requests alone leaves the replicas' work free. */
static bool has_ideal_processor(const struct system_config *system) {
    const struct message_type *messages = system->type_services != NULL ? system->model->messages : NULL;
    for (uint32_t i = 0; messages != NULL && messages[i].name != NULL; i++) {
        if (system->type_has_service[i]) {
            return false;
        }
    }
    return !system->has_default_service;
}

static bool has_ideal_port(const struct scenario *scenario, const struct system_config *system) {
    return system->port_bits_per_second == 0 && scenario->network.base.bits_per_second == 0;
}

static struct strain find_strain(const struct run *run, uint32_t index, bool is_feed_store) {
    const struct scenario *scenario = run->scenario;
    const struct system_config *system = &scenario->systems[index];
    const struct processor_costs *costs = &typical_machine.costs;
    const double core_time = fmax(system->cores, typical_machine.cores) * SIM_SECOND;
    const bool is_ideal = has_ideal_processor(system);
    struct strain greatest = {0};
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        const struct node_work *work = &run->analysis->utilisation.rates[node];
        const double *counts = work->counts;
        if (is_ideal && is_feed_store && !system->has_key_service) {
            const double time =
                (counts[WORK_READS] + counts[WORK_WRITES]) * FEED_STORE_REQUEST + counts[WORK_KEYS] * FEED_STORE_KEY;
            keep_greater(&greatest, (struct strain){time / core_time, FOUND_CORES, node});
        }
        if (is_ideal && !is_feed_store && system->is_replicated) {
            keep_greater(&greatest, (struct strain){work_time(work, costs) / core_time, FOUND_CORES, node});
            keep_greater(&greatest, (struct strain){work_log_time(work, costs) / SIM_SECOND, FOUND_LOG, node});
        }
        if (is_ideal && !is_feed_store && system->is_replicated && system->has_request_service) {
            /* A time for requests says that the system's own cores are meant. The free work would need them too. */
            const double free_time = counts[WORK_MESSAGES] * (double)costs->message + work_log_time(work, costs);
            keep_greater(&greatest, (struct strain){free_time / system->cores / SIM_SECOND, FOUND_CORES, node});
        }
        if (has_ideal_port(scenario, system)) {
            const double bits = 8 * fmax(counts[WORK_BYTES_IN], counts[WORK_BYTES_OUT]);
            keep_greater(&greatest, (struct strain){bits / typical_machine.bits_per_second, FOUND_PORT, node});
        }
    }
    return greatest;
}

void detect_machine(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    if (!scenario->machine.is_assumed || run->analysis->utilisation.rates == NULL) {
        return;
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        const bool is_feed_store = machine_is_feed_store(scenario, i);
        if (!system->is_replicated && !is_feed_store && !system_is_feed(system)) {
            continue;
        }
        const struct strain strain = find_strain(run, i, is_feed_store);
        if (strain.share > 1) {
            finding_add(run, (struct finding){FINDING_IDEAL_MACHINE, strain.part, .index = strain.node,
                                              .figure = strain.share});
        }
    }
}
