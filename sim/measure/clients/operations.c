/* Counting operations. */
#include "sim/measure/clients/operations.h"

#include "sim/load/quota.h"

static sim_time deadline_of(const struct evidence *evidence, const struct operation *operation) {
    const struct measures_config *config = evidence->config;
    sim_time deadline = SIM_NEVER;
    if (operation->workload < config->workload_count) {
        deadline = config->workloads[operation->workload].policy.deadline;
    }
    return deadline < SIM_NEVER - operation->invoked ? operation->invoked + deadline : SIM_NEVER;
}

enum operation_answer operations_answer(const struct evidence *evidence, const struct operation *operation) {
    sim_time deadline = deadline_of(evidence, operation);
    if (operation->outcome == OUTCOME_INFO && operation->completed == SIM_NEVER && deadline > evidence->ended) {
        return ANSWER_OPEN;
    }
    if (operation_is_left_out(operation)) {
        return ANSWER_REFUSED;
    }
    return operation->outcome == OUTCOME_OK && operation->completed <= deadline ? ANSWER_SERVED : ANSWER_NONE;
}

bool operations_availability(const struct tally_choice *choice, double *share) {
    struct tally_counts counts = tally_count(choice);
    *share = counts.asked > 0 ? (double)counts.served / (double)counts.asked : 0;
    return counts.asked > 0;
}

bool operations_latency(const struct tally_choice *choice, uint32_t statistic, double *seconds) {
    const double latency_ns = tally_latency(choice, NULL, statistic);
    *seconds = __builtin_isfinite(latency_ns) ? latency_ns / 1e9 : 0;
    return __builtin_isfinite(latency_ns);
}

bool operations_time_to_succeed(const struct tally_choice *choice, uint32_t statistic, double *seconds) {
    bool has_any = tally_statistic(choice, statistic, seconds);
    *seconds /= 1e9;
    return has_any;
}
