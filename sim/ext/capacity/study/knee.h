/* The load at which a replicated store stops keeping up, from a few short runs under a steady load without faults.
 *
 * Busy shares alone mislead: a leader's cores are full long before its limit, because it batches only when it must. So
 * they only aim a run just above the limit. The share of its requests that the busiest node then serves gives the
 * limit, and a run just below confirms it. */
#ifndef SIM_EXT_CAPACITY_STUDY_KNEE_H
#define SIM_EXT_CAPACITY_STUDY_KNEE_H

#include "sim/ext/capacity/study/capacity.h"

struct knee {
    double held, failed; /* 0: there is no such load; without `held`, nothing is known */
    double unserved;     /* at `failed`: the greatest share of the requests that pile up; 1: it is not known */
    struct utilisation utilisation; /* at `held` */
    struct scenario *brief;         /* the short run at `held` */
    double settling_s;              /* its warm-up under load */
    uint32_t runs;
};

/* `start` is the first load after a light one; 0: it follows from that run. Nothing is known if the scenario is more
 * than one store under an open load, if its whole runs are short anyway, or if the search was stopped. */
struct knee knee_find(const struct scenario *scenario, const struct capacity_options *options, uint64_t seed,
                      double start);
/* Whether another seed carries a load that knee_find has found, in one short run. */
bool knee_holds(const struct scenario *scenario, const struct capacity_options *options, uint64_t seed, double load,
                double settling_s);
void knee_free(struct knee *knee);

double knee_count_unfinished(const struct run *run); /* the requests that are open, or have had no success */

#endif
