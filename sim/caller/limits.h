/* Limits that all calls of one caller share: a retry budget, a circuit breaker and a connection pool. Here a caller is
 * either all clients of a workload, or one node that calls one dependency. */
#ifndef SIM_CALLER_LIMITS_H
#define SIM_CALLER_LIMITS_H

#include "sim/base/arena.h"
#include "sim/caller/policy.h"

struct breaker {
    uint8_t *failed; /* ring buffer of the last attempts: 1 for a failed one */
    uint32_t at, count, failures;
    sim_time open_until; /* 0: closed */
    bool is_probing;     /* the single trial attempt of a half-open breaker is in flight */
};

struct limits {
    double retry_tokens;
    struct breaker breaker;
    uint32_t under_way;                   /* attempts that hold a connection */
    uint32_t first_waiting, last_waiting; /* queue of calls that wait for a connection, by slot; UINT32_MAX: none */
};

/* `limits` must be all zero or already initialised. If it is already initialised, this resets it. */
void limits_init(struct limits *limits, struct arena *arena, const struct call_policy *policy);

void limits_note_call(struct limits *limits, const struct call_policy *policy);  /* counts a first attempt */
bool limits_take_retry(struct limits *limits, const struct call_policy *policy); /* false: the budget is spent */

/* Whether an attempt may be made. Sets `*is_probe` if it is the trial attempt that tests whether the system has
 * recovered. */
bool limits_may_ask(struct limits *limits, const struct call_policy *policy, sim_time now, bool *is_probe);
void limits_note_outcome(struct limits *limits, const struct call_policy *policy, sim_time now, bool has_failed,
                         bool was_probe);

#endif
