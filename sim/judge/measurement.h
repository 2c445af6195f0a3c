/* The figure of a metric, with both its ends. This is where a metric's blind spots are made up for; bounds.h judges. */
#ifndef SIM_JUDGE_MEASUREMENT_H
#define SIM_JUDGE_MEASUREMENT_H

#include "sim/judge/bounds.h"
#include "sim/run/run.h"

struct measurement {
    bool is_known; /* false: the metric has no samples, and the rest means nothing */
    double value;  /* as measured, or what the figure is known to have reached; infinite if failures reach a latency */
    struct bounds bounds;
    const char *clients; /* the worst region, if the limit is for each */
};

/* A limit for each region, as the limit for the one with this name. With nullptr, it stays as it is. */
struct expectation limit_for_clients(const struct run *run, const struct expectation *limit, const char *clients);

/* What may move the ends of a figure, as bits. */
enum widening : unsigned {
    WIDEN_UNFINISHED = 1,   /* requests and outages that have not ended */
    WIDEN_OVERLAPS = 2,     /* writes that overlap hide stale reads */
    WIDEN_GAPS = 4,         /* the model lacks some behaviour of its product */
    WIDEN_CLOSED_LOAD = 8,  /* blocked clients hardly ask, so a count of requests understates an outage */
    WIDEN_UNSERVED = 16,    /* sim/analysis/service/unserved.h, as far as the run has been analysed */
    WIDEN_HIDDEN_LOSS = 32, /* later writes hide lost ones; this takes reruns */
    WIDEN_IN_TABLES = WIDEN_UNFINISHED | WIDEN_OVERLAPS | WIDEN_GAPS,
    WIDEN_ALL = WIDEN_IN_TABLES | WIDEN_CLOSED_LOAD | WIDEN_UNSERVED | WIDEN_HIDDEN_LOSS
};

/* An effect describes the simulated run itself, so its figure is exact. */
[[nodiscard]] struct measurement measurement_of_limit(const struct run *run, const struct expectation *limit,
                                                      unsigned causes);
[[nodiscard]] struct measurement measurement_of_metric(const struct run *run, const char *metric,
                                                       const struct window *window);
/* For a limit whose figure is no metric of this run, such as an RTO. */
void measurement_add_gaps(const struct run *run, const struct expectation *limit, struct measurement *figure);

/* The least bound on staleness that the system claims; SIM_NEVER: none. */
sim_time measurement_claimed_staleness(const struct scenario *scenario, uint32_t system);

#endif
