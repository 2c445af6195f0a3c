/* The audit at the end of a run. Clients stop, and after a quiet period they read once more. Data that is missing then
 * is permanently lost. */
#include "sim/load/internal.h"

/* The audit starts two deadlines before the end of the run, or after three quarters of a short run. */
sim_time load_audit_at(const struct workload_config *workload, sim_time duration) {
    sim_time deadline = workload->policy.deadline;
    return duration - (deadline < duration / 8 ? 2 * deadline : duration / 4);
}

sim_time load_settles(const struct workload_config *workload, sim_time duration) {
    return workload->feed.settles < duration / 4 ? workload->feed.settles : duration / 4;
}

sim_time load_audit_end(const struct workload_config *workload, sim_time duration) {
    return load_audit_at(workload, duration) - load_settles(workload, duration);
}

/* Reads every key from every node of the system, within the first half of the time that is left. The reads go to the
 * clients in rotation. */
void load_read_all_nodes(struct load *load, uint32_t workload) {
    const struct workload_config *config = &load->config->workloads[workload];
    const struct system_config *system = &cluster_configuration(load->cluster)->systems[config->target];
    sim_time from = load_audit_at(config, load->config->duration), left = load->config->duration - from;
    uint64_t count = config->keys.count * system->nodes;
    for (uint64_t i = 0; i < count; i++) {
        struct plan plan = {.kind = workload_kinds[config->kind].family == FAMILY_SETS ? OP_ELEMENTS : OP_SUM,
                            .key = config->keys.first + i / system->nodes,
                            .first = 1 + system->first_node + (node_id)(i % system->nodes),
                            .is_audit = true};
        uint32_t client = (uint32_t)(config->first_client - load->first_client) + (uint32_t)(i % config->clients);
        load_plan(load, client, &plan, from + (sim_time)((double)left / 2 * (double)i / (double)count));
    }
}

void load_repeat_missed_read(struct load *load, uint32_t client, const struct plan *done,
                             const struct operation *read) {
    if (!done->is_audit || done->first == 0 || done->is_repeat) {
        return;
    }
    const node_id node = done->first - 1;
    const bool is_answered = read->outcome == OUTCOME_OK && read->served_by == node;
    if (!is_answered && cluster_is_up(load->cluster, node) && read->completed < load->config->duration) {
        struct plan again = *done;
        again.is_repeat = true;
        load_plan(load, client, &again, read->completed);
    }
}
