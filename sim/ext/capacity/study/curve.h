/* Latency and failures against the load, from the tables of service of runs around a capacity. */
#ifndef SIM_STUDY_CAPACITY_CURVE_H
#define SIM_STUDY_CAPACITY_CURVE_H

#include "sim/ext/capacity/study/ranges.h"
#include "sim/run/setting.h"

enum { CURVE_MOST_POINTS = 12 };

/* The times are those of the slowest region without a fault; NAN: nothing was served. */
struct curve_point {
    double load;
    double median_s, p99_s;
    double failed; /* share of the requests, in the worst period */
};

struct load_curve {
    struct phrase name;
    struct phrase timed;          /* "reads", "reads or writes, whichever is slower" */
    struct phrase fills_first;    /* the resource; "": not known */
    struct phrase work, messages; /* what its node does: "56% of requests", "0.23 messages for each"; likewise */
    const char *fanout;           /* of a feed, in its model's own table; else "" */
    bool counts_clients, has_regions;
    enum capacity_outcome outcome;
    double capacity;
    double low, high; /* of a range over two fits, which `capacity` is only the middle of; 0: there is none */
    double most_median_s, most_p99_s, most_failed; /* what the scenario's expectations allow; 0: they do not say */
    struct curve_point points[CURVE_MOST_POINTS];  /* ascending */
    uint32_t count;
};

/* With the seed that `capacity` describes. It times the kind of request that an expectation limits. False, with
 * `errors`, if a signal has stopped it or the scenario is not valid at some load. */
bool curve_measure(const struct scenario *scenario, const struct model_list *models, const struct capacity *capacity,
                   struct load_curve *curve, struct text *errors);
#define CURVE_NEAR_LIMIT 0.9 /* of the capacity */
/* Likewise, with only that one point. */
bool curve_measure_near_limit(const struct scenario *scenario, const struct model_list *models,
                              const struct capacity *capacity, struct load_curve *curve, struct text *errors);
void curve_take_range(struct load_curve *curve, const struct capacity_range *range);

#endif
