/* The users of a workload that states a "limit". A request is above its quota if its user has sent as many as the limit
 * allows in the period before it. A rate limiter that refuses such a request has given the right answer. */
#ifndef SIM_LOAD_QUOTA_H
#define SIM_LOAD_QUOTA_H

#include "sim/base/number_map.h"
#include "sim/load/config.h"
#include "sim/load/history.h"

/* An all-zero struct has seen no request. */
struct quota {
    struct quota_use {
        sim_time at;
        uint64_t user;
    } * uses;
    uint32_t oldest, count, capacity; /* those from `oldest` on lie within the period */
    struct number_map recent;         /* by user: how many of these it has */
};

/* Counts a request, and returns whether it is above the quota. Requests come in order of time. */
bool quota_add(struct quota *quota, struct arena *arena, const struct limit_config *limit, struct quota_use use);

/* Such a request is neither a success nor a failure. Only the metrics of limits count it. */
static inline bool quota_has_refused(const struct operation *operation) {
    return operation->kind == OP_REQUEST && operation->outcome == OUTCOME_FAIL && operation->expected != 0;
}

/* Metrics of service leave out these requests, and those that no system was asked. */
static inline bool operation_is_left_out(const struct operation *operation) {
    return quota_has_refused(operation) ||
           (operation->outcome == OUTCOME_FAIL && operation->offset == OPERATION_NOT_SENT);
}

#endif
