/* The course of a run as its users saw it, in equal slices of time: plain numbers, which outlive the run.
 *
 * A request counts in the slice in which it began. As in the table of service, a request that is still open when the
 * run ends is left out, unless its deadline has passed, and one that has waited out a fault counts as failed. */
#ifndef SIM_ANALYSIS_TIME_SERIES_H
#define SIM_ANALYSIS_TIME_SERIES_H

#include "sim/run/run.h"

enum { COURSE_SLICES = 200 };

struct time_slice {
    uint32_t ok, failed;
    double p99_s;   /* of the successful requests; NAN: none */
    double backlog; /* most messages that waited for the consumers of services */
};

struct time_series {
    sim_time duration;
    struct time_slice slices[COURSE_SLICES];
    bool has_backlog;
    /* These leave out the warm-up. */
    uint64_t ok, failed;
    uint64_t rejected;      /* of `ok` */
    uint64_t waited;        /* of `failed` */
    double p99_s;           /* NAN: none succeeded */
    double calm_s;          /* the median time in the slices that were fastest; NAN likewise */
    double rate;            /* requests per second, while clients sent any; the scenario's own number if it is near */
    struct interval active; /* from the first request to the last */
    uint64_t
        failed_at_start; /* of `failed`: those that began before every system had had a leader, and before any fault */
    sim_time started;    /* that time */
};

/* `has_waited` has a flag for each operation, or is NULL. table_time_series (sim/analysis/service/table.h) works them
 * out.
 */
struct time_series time_series_of(const struct run *run, const bool *has_waited);
sim_time time_series_started(const struct run *run);  /* only `started`, which a streaming run has too */
uint64_t time_series_failures(const struct run *run); /* including the warm-up; also for a streaming run */

sim_time time_series_time(const struct time_series *series, uint32_t slice); /* its beginning */
uint32_t time_series_slice_at(const struct time_series *series, sim_time at);

/* The time from which users would call a request slow: 20 times that of calm times, but from 0.1 s to 1 s. */
double time_series_slow_s(double calm_s);

/* The successful request that took longest, of those that began in the period; NULL: none. */
const struct operation *time_series_slowest(const struct run *run, struct interval period);

bool time_series_counts(const struct run *run,
                        const struct operation *operation); /* users asked for it, and it has ended */

#endif
