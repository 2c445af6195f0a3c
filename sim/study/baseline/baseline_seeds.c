/* How many seeds a baseline needs. A run has thousands of requests, but only one failover, whose length depends on
 * random timeouts. A check can add runs of the new build, but never of the old one. So the old ones must be enough.
 * Likewise, a run of a feed has only a few posts by celebrities, or none. */
#include "sim/study/baseline/baseline.h"

#include "sim/measure/metric_name.h"
#include "sim/run/words/phrase.h"
#include "sim/statistics/statistics.h"
#include "sim/study/sweep/points.h"

#include <math.h>
#include <string.h>

#define SHORTEST_FAILOVER_S 0.05
#define LEAST_SPREAD 0.02  /* of the mean; with less, all runs before a change lie apart from all after it */
#define NOTICED_RISE 0.3   /* of the mean; timeouts that are half as long again make a stop about this much longer */
#define STANDARD_ERRORS 7  /* the rank test needs about five, and the rise varies by chance too */
enum { LEAST_SEEDS = 15 }; /* fewer say too little about the spread */
enum { RUNS_WITH_CELEBRITIES = 10 };

static bool is_failover(const struct point_metric *metric) {
    if (record_is_of_table(metric->window)) {
        return strcmp(metric->name, "outage.longest") == 0;
    }
    return metric_is_longest_election(metric->name, METRIC_TIME) && strcmp(metric->window, "all") == 0;
}

static uint64_t seeds_for(const struct point_metric *metric) {
    if (metric->count < 2) {
        return metric->count > 0 ? LEAST_SEEDS : 0;
    }
    const double mean = statistics_mean(metric->values, metric->count);
    const double deviation = sqrt(statistics_variance(metric->values, metric->count));
    if (mean < SHORTEST_FAILOVER_S || deviation < LEAST_SPREAD * mean) {
        return 0;
    }
    const double root = STANDARD_ERRORS * deviation / (NOTICED_RISE * mean);
    return (uint64_t)fmin(fmax(ceil(root * root), LEAST_SEEDS), BASELINE_MOST_SAVED);
}

/* Enough runs with a celebrity's post. If none of the first has one, more would hardly help. */
static uint64_t seeds_for_celebrities(const struct point_metric *metric, uint64_t runs) {
    if (metric->count == 0) {
        return 0;
    }
    return (uint64_t)fmin(ceil((double)(RUNS_WITH_CELEBRITIES * runs) / (double)metric->count), BASELINE_MOST_SAVED);
}

bool baseline_seeds_wanted(struct store *store, uint64_t *wanted, struct text *error) {
    struct point_summary *points = NULL;
    uint64_t count = 0;
    const bool is_good = points_read(store, &points, &count, error);
    *wanted = 0;
    for (uint32_t i = 0; is_good && count > 0 && i < points->metric_count; i++) {
        const struct point_metric *metric = &points->metrics[i];
        uint64_t seeds = is_failover(metric) ? seeds_for(metric) : 0;
        if (strcmp(metric->name, RECORD_CELEBRITY_WRITES) == 0) {
            seeds = seeds_for_celebrities(metric, points->runs);
        }
        *wanted = seeds > *wanted ? seeds : *wanted;
    }
    points_free(points, count);
    return is_good;
}
