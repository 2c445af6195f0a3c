/* The failed requests of a design, counted by the step and the reason.
 *
 * Each request counts once, for its last attempt. If a call of another service failed, the step is the one that failed
 * there. If time ran out, it is the step or the wait that took longest. */
#ifndef SIM_EXT_SERVICES_REPORT_FAILURES_H
#define SIM_EXT_SERVICES_REPORT_FAILURES_H

#include "sim/ext/services/design/journal.h"
#include "sim/run/run.h"

enum failure_reason {
    FAILURE_ERROR, /* a system replied with one */
    FAILURE_CONNECTIONS,
    FAILURE_QUEUE_FULL,
    FAILURE_DEADLOCK,
    FAILURE_LOCK,
    FAILURE_CONFLICT,
    FAILURE_ENDED,
    FAILURE_LATE,
    FAILURE_DOWN,
    FAILURE_NO_LEADER,
    FAILURE_BREAKER,
    FAILURE_POOL,
    FAILURE_THREADS,
    FAILURE_CORES,
    FAILURE_SLOW_STEP,
    FAILURE_RETURNED,
    FAILURE_CRASH,
    FAILURE_UNREACHED,
    FAILURE_REASON_COUNT
};

struct failure_group {
    uint16_t endpoint;              /* that the clients called */
    const struct design_step *step; /* NULL: none had begun, or none is to blame */
    enum failure_reason reason;
    uint32_t system; /* that the reason is about */
    uint32_t count;
    struct interval period;               /* from the start of the first request to that of the last */
    const struct fault_occurrence *fault; /* that hit `system` during each of these requests; NULL: none */
};

struct failures {
    struct failure_group *groups; /* the largest first; the caller frees them */
    uint32_t count, total;
};

/* Of the judged requests that began in the period, after the warm-up. Empty if the run has kept no steps. */
struct failures failures_in(const struct run *run, struct interval period);

/* A cache that misses far more often in the period than at its best, or nearly always. */
struct cold_cache {
    const struct design_step *read; /* NULL: there is none */
    double misses, best;            /* shares of its reads */
};

struct cold_cache failures_cold_cache(const struct run *run, struct interval period);

#endif
