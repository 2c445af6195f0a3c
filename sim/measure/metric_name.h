/* The name of a metric, taken apart: "store/write.latency.p99" has an owner, an operation, a quantity and a statistic.
 * This is the only code that reads such a name. The metrics of models have no row, but they use the same words. */
#ifndef SIM_MEASURE_METRIC_NAME_H
#define SIM_MEASURE_METRIC_NAME_H

#include "sim/measure/metric.h"

/* The words of a name that decide something, as bits. */
enum metric_word : uint64_t {
    METRIC_READ = UINT64_C(1) << 0,
    METRIC_WRITE = UINT64_C(1) << 1,
    METRIC_MAJORITY = UINT64_C(1) << 2,
    METRIC_MINORITY = UINT64_C(1) << 3,

    METRIC_AVAILABILITY = UINT64_C(1) << 4,
    METRIC_NINES = UINT64_C(1) << 5,
    METRIC_OUTAGE = UINT64_C(1) << 6,
    METRIC_MTTR = UINT64_C(1) << 7,
    METRIC_MTBF = UINT64_C(1) << 8,
    METRIC_THROUGHPUT = UINT64_C(1) << 9,
    METRIC_LATENCY = UINT64_C(1) << 10,
    METRIC_DELIVERY = UINT64_C(1) << 11,
    METRIC_LOST = UINT64_C(1) << 12,
    METRIC_STALE = UINT64_C(1) << 13,
    METRIC_STALENESS = UINT64_C(1) << 14,
    METRIC_RECOVERY_POINT = UINT64_C(1) << 15,
    METRIC_QUEUE = UINT64_C(1) << 16,
    METRIC_BACKLOG = UINT64_C(1) << 17,
    METRIC_LAG = UINT64_C(1) << 18,
    METRIC_ELECTION = UINT64_C(1) << 19,
    METRIC_LEADERLESS = UINT64_C(1) << 20,
    METRIC_TIME = UINT64_C(1) << 21,
    METRIC_SHARE = UINT64_C(1) << 22,

    METRIC_P50 = UINT64_C(1) << 23,
    METRIC_P99 = UINT64_C(1) << 24,
    METRIC_P999 = UINT64_C(1) << 25,
    METRIC_MEAN = UINT64_C(1) << 26,
    METRIC_MAX = UINT64_C(1) << 27,
    METRIC_SUM = UINT64_C(1) << 28,
    METRIC_COUNT = UINT64_C(1) << 29,
    METRIC_TOTAL = UINT64_C(1) << 30,
    METRIC_LONGEST = UINT64_C(1) << 31,
    METRIC_P90 = UINT64_C(1) << 32,
};

struct metric_name {
    const char *whole;
    const char *own;  /* its end, without the workload, system or node that owns it: "write.latency.p99" */
    int owner_length; /* of that owner, at the start of `whole`; 0: it has none */
    int stem_length;  /* of `whole` without its last word and that word's dot; 0: it has no dot */
    int head_length;  /* of `whole` before its last two words: "store/write." */
    uint64_t words;   /* all that `whole` has */
    uint64_t first;   /* the first word of `own`; 0: it is none of the above */
    uint64_t last;    /* likewise */
    uint64_t before_last;
    bool is_one_word; /* `own` is */
    double tail;      /* the share of the samples above it: 0.01 for "p99", and 0 for "max". NAN: it is no quantile */
};

[[nodiscard]] struct metric_name metric_name_of(const char *name);

bool metric_has_word(const char *name, uint64_t words); /* any of these */
bool metric_ends_with(const char *name, uint64_t before,
                      uint64_t last);                           /* with any of `before`, and then any of `last` */
bool metric_is_availability_of_kind(const char *name);          /* of requests: "read.availability" */
bool metric_is_latency_of_kind(const char *name);               /* "read.latency.p99" */
bool metric_is_longest_election(const char *name, uint64_t by); /* by METRIC_TIME or METRIC_LEADERLESS */
bool metric_is(const char *name, const char *own);              /* for any owner */
bool metric_has_owner(const char *name);
bool metric_is_owned_by(const char *name, const char *owner);

/* The name of another metric of the same owner. */
struct metric_sibling {
    char name[256];
};
struct metric_sibling metric_sibling(const char *name, const char *own);
struct metric_sibling metric_with_statistic(const char *name, const char *statistic); /* in place of its last word */
/* In place of its last two words: "read.availability" for "read.latency.p99". */
struct metric_sibling metric_with_quantity(const char *name, const char *quantity);
struct metric_sibling metric_of_owner(const char *owner, const char *own);

#endif
