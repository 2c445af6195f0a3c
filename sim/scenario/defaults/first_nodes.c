/* How clients begin: with which node, and through which port. Their number must not decide a result.
 * These defaults have no setting, so they do not go into the tree. */
#include "sim/scenario/defaults/fair_defaults.h"

void fair_defaults_route_clients(struct reader *reader, struct workload_config *workload) {
    if (!reader->scenario->defaults.starts_clients || reader->source->problems.count > 0) {
        return;
    }
    workload->policy.knows_leader = true;
    workload->policy.takes_turns = true;
}

static uint32_t count_callers_in(const struct scenario *scenario, uint32_t system, uint32_t region) {
    uint32_t count = 0;
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        for (uint32_t i = 0; it->target == system && i < workload_endpoints(it); i++) {
            count += (it->client_regions != NULL ? it->client_regions[i] : CONFIG_NO_REGION) == region;
        }
    }
    return count;
}

/* A node that runs the client library stands for all clients of its region, so it has all their ports.
 * Depends on: the number of these clients, and the bandwidth of the network. */
void fair_defaults_give_client_ports(struct reader *reader) {
    const struct scenario *scenario = reader->scenario;
    for (uint32_t index = 0; index < scenario->system_count; index++) {
        struct system_config *system = &reader->systems[index];
        if (system->client_nodes == 0) {
            continue;
        }
        double *ports = reader_alloc(reader, system->client_nodes, sizeof *ports);
        for (uint32_t i = 0; i < system->client_nodes; i++) {
            const uint32_t node = system->nodes - system->client_nodes + i;
            const uint32_t region = system->regions != NULL ? system->regions[node] : CONFIG_NO_REGION;
            ports[i] = scenario->network.base.bits_per_second * count_callers_in(scenario, index, region);
        }
        system->client_ports = ports;
    }
}
