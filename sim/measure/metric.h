/* Metrics: one table describes each of them, by name. Code that prints, compares, draws or explains a value reads the
 * metric's row. */
#ifndef SIM_MEASURE_METRIC_H
#define SIM_MEASURE_METRIC_H

#include "sim/base/units.h"
#include "sim/spacelike.h"

struct arena;

enum price_kind {
    PRICE_NODE_HOUR,
    PRICE_CROSS_REGION_GIB,
    PRICE_NETWORK_GIB,
    PRICE_DISK_GIB,
    PRICE_MILLION_SYNCS,
    PRICE_STORED_GIB_MONTH,
    PRICE_MILLION_READS,
    PRICE_MILLION_WRITES,
    PRICE_KINDS
};

#define HOURS_OF_MONTH 730.0 /* a twelfth of a year */

/* What one system pays for, apart from what a run counts. */
struct tariff {
    double prices[PRICE_KINDS]; /* in one currency */
    double servers, stored_bytes;
    /* The regions that each pay for all writes, if it is a service that is billed by the request and has no servers or
     * traffic. Otherwise 0. */
    uint32_t service_regions;
    bool lacks_prices;                /* for its requests, so its cost is unknown */
    bool lacks_server_price;          /* so a monthly cost may be higher */
    bool has_rates;                   /* otherwise the run counts its requests */
    double reads_per_s, writes_per_s; /* that the workloads state */
};

enum key_scope { SCOPE_ALL_KEYS, SCOPE_HOME_KEYS, SCOPE_FOREIGN_KEYS, SCOPE_KEYS_OF_HOME };

/* Limits a metric to some requests. An all-zero struct selects all. */
struct request_scope {
    const bool *places; /* of the clients, by region or zone; NULL: all */
    enum key_scope keys;
    uint32_t home; /* for SCOPE_KEYS_OF_HOME, as in struct keys_config */
};

enum better { BETTER_LESS, BETTER_MORE, BETTER_NEITHER };

/* The kinds of runs that metrics apply to, in the order in which a summary lists them. The table itself is in the order
 * of metric_list. */
enum metric_group {
    GROUP_SERVED, /* for each kind of operation */
    GROUP_LATENCY,
    GROUP_OFFSETS, /* this and the following groups are in other_metrics */
    GROUP_STALENESS,
    GROUP_PAGES,
    GROUP_VISIBILITY,
    GROUP_FINAL,
    GROUP_MESSAGES,
    GROUP_IDS,
    GROUP_SETS,
    GROUP_LIMITS,
    GROUP_ORDERS,
    GROUP_SIDES,
    GROUP_AVAILABILITY,
    GROUP_OUTAGES,
    GROUP_BUDGET,
    GROUP_MAJORITY,
    GROUP_CONVERGENCE,
    GROUP_ELECTION,
    GROUP_DETECTION,
    GROUP_TAKEOVERS,
    GROUP_TRAFFIC,
    GROUP_QUEUE,
    GROUP_COST,
    GROUP_ON_REQUEST /* a summary lists none of these */
};

enum { SCOPE_WORKLOAD = 1, SCOPE_SYSTEM = 2 }; /* kinds of prefix that a metric's name may have */

struct query;
/* A metric in plain sentences, as patterns of phrase_fill (sim/run/words/phrase.h). "{}" is a value or a bound, and
 * "{*}" is the requests, or the table. */
struct metric_words {
    const char *label;  /* NULL: the row's own */
    const char *goal;   /* what an expectation asks for */
    const char *result; /* what a value means; NULL: like `goal` */
};

struct metric {
    /* The metric's name. For a per-operation metric, it is the part after "OP.". A name that ends with a dot is
     * followed by an offset. */
    const char *name;
    enum unit unit;
    enum better better;
    const char *label;   /* its name in reports */
    const char *meaning; /* an explanation in one line */
    bool (*value)(const struct query *query, double *value);
    uint32_t argument; /* passed to `value`, whose declaration (value.h) says what it means */
    uint32_t scopes;
    enum metric_group group;
    const struct metric_words *words; /* NULL: sentences use the label */
};
extern const struct metric operation_metrics[]; /* each ends with a NULL name */
extern const struct metric other_metrics[];
bool metric_is_in(const struct metric *table, const struct metric *row);
bool metric_takes_offset(const struct metric *metric);

/* Finds a metric's row by its name without a workload's prefix, such as "read.latency.p99" or "consistency.at.5ms";
 * NULL if there is none. Sets `*kind` if the metric is for a kind of operation. */
const struct metric *metric_find(const char *name, uint32_t *kind);
bool metric_is_known(const char *name);
/* The row of a metric whose prefix a scenario chooses, such as an endpoint. `name` is without that prefix. */
const struct metric *metric_find_prefixed(const char *name);

/* Some metrics later got a better name, which is also accepted in all input. Results use the released name, so convert
 * names with this function before you compare them with results. `name` may have a workload's prefix. Returns `name`
 * itself, or a text that lasts as long as `arena`. */
const char *metric_released_name(const char *name, struct arena *arena);

/* In a feed, a load is a read and a post is a write. Writes "load.stale.share" for "read.stale.share", and so on; false
 * if `name` has no such counterpart. A run answers to both names, but lists and stores only the feed's. */
bool metric_name_in_feed(const char *name, char *text, size_t size);

bool metric_takes_scope(const char *name);     /* whether a struct request_scope applies; `name` may have a prefix */
bool metric_is_cost(const char *name);         /* whether it is an amount of money */
bool metric_needs_objective(const char *name); /* whether the metric belongs to an error budget */

/* Names for suggestions, with the kinds of operations and common offsets spelled out; free() only the list, not the
 * names. */
const char **metric_list(size_t *count);

/* These functions accept any name from the table or of a model metric, with or without a workload's prefix. */
enum unit metric_unit(const char *name);
const char *metric_label(const char *name);   /* for a model metric, the name itself */
bool metric_more_is_better(const char *name); /* a metric without a direction counts as a cost: less is better */
/* Whether it is known which direction is better; false for model metrics. */
bool metric_has_direction(const char *name);
/* Whether the metric is shown by default, because most questions are about it. */
bool metric_is_usual(const char *name);
/* Metrics that clients notice come before those of systems. */
enum metric_importance { METRIC_OF_CLIENTS, METRIC_OF_SYSTEMS, METRIC_UNUSUAL };
enum metric_importance metric_importance(const char *name);
bool metric_is_per_million(const char *name); /* its unit is a count, of a million cases */
/* Prints a value of the metric, such as "3.2 ms", or "-" for NaN. Returns `text`. */
char *metric_print(char *text, size_t size, const char *name, double value);

/* Whether `name` is a model metric with a statistic, such as "gossip.rounds.p99". Returns its index in the model's
 * table in `*metric`, and the statistic's index in model_metrics_statistics. */
bool metric_find_own(const char *name, const struct model *model, uint32_t *metric, uint32_t *statistic);
/* Whether `name` is a model metric, or a metric that a run counts on request (counted.h), such as
 * "raft.append.bytes". */
bool metric_is_of_model(const char *name, const struct model *model);
bool metric_is_scaled(const char *name); /* for model metrics: samples are billionths of the unit */

#endif
