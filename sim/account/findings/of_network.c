/* The finding about traffic that would take another time in a real system: bulk data under loss. */
#include "sim/account/findings/detectors.h"

#include "sim/machine/disk/copy.h"

enum { PACKET_BYTES = 1500 }; /* of Ethernet */

static bool has_lossy_tcp(const struct scenario *scenario, const struct system_config *system) {
    const struct network_config *network = &scenario->network;
    bool has_tcp = system->uses_tcp || network->base.transport == TRANSPORT_TCP, has_loss = network->base.loss > 0;
    for (uint32_t i = 0; i < network->link_count + network->message_count; i++) {
        const struct path_config *path =
            i < network->link_count ? &network->links[i].path : &network->messages[i - network->link_count].path;
        has_tcp = has_tcp || path->transport == TRANSPORT_TCP;
        has_loss = has_loss || path->loss > 0;
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        has_loss = has_loss || scenario->faults[i].loss > 0;
    }
    return has_tcp && has_loss;
}

static bool sends_bulk_data(const struct run *run, uint32_t system) {
    uint32_t count;
    const struct copy_record *copies = cluster_copies(run->cluster, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (cluster_system_of(run->cluster, copies[i].from) == system) {
            return true;
        }
    }
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        const struct workload_config *workload = &run->scenario->workloads[i];
        if (workload->target == system && workload->value_bytes > PACKET_BYTES) {
            return true;
        }
    }
    return false;
}

void detect_network(const struct inquiry *inquiry, struct findings *findings) {
    const struct run *run = inquiry->run;
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        const struct system_config *system = &run->scenario->systems[i];
        const bool is_program = system->model->check_system != NULL;
        if (!is_program && has_lossy_tcp(run->scenario, system) && sends_bulk_data(run, i)) {
            findings_add(findings, &(struct run_finding){.kind = FINDING_NO_CONGESTION,
                                                         .subject = phrase_of("%s", system->name)});
        }
    }
}
