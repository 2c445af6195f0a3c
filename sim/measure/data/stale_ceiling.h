/* An upper bound on staleness. The metrics count only the reads that are certainly stale (staleness.h). If writes of a
 * key overlap, clients cannot tell which is the newer one, so on a busy key the metrics miss most stale reads. */
#ifndef SIM_MEASURE_DATA_STALE_CEILING_H
#define SIM_MEASURE_DATA_STALE_CEILING_H

#include "sim/measure/measure.h"

/* A read may be stale if another write was acknowledged after the returned one began, and before the read began. Its
 * age then counts from the first such acknowledgement. A long run may forget the reads that returned the last
 * acknowledged write to begin (fresh_reads.h); these count as fresh. */
struct stale_ceiling {
    double least_share, most_share; /* of the judged reads; both are 0 if none is certainly stale */
    sim_time most_age;              /* the quantile that was asked for */
};

/* `workload` and `system` may be FILTER_ANY. */
struct stale_ceiling stale_ceiling_find(const struct measures *measures, const struct window *window, uint32_t workload,
                                        uint32_t system, uint32_t permille);

/* Whether there are stale reads, and the share that the metrics give may mislead. */
bool stale_ceiling_is_far(double least_share, double most_share);

/* The most that read.stale.share or read.staleness.STAT may be; `name` may have a prefix. False for other metrics, and
 * if the bounds on the share are not far apart. */
bool stale_ceiling_of_metric(const struct measures *measures, const char *name, const struct window *window,
                             double *most);

enum { STALE_CEILING_OLDEST = 1000 }; /* the permille of the oldest read */

#define STALE_CEILING_REASON "writes of a key overlap, so clients cannot tell which is newer"

#endif
