/* What the clients do. The scenario reader fills this in, and it is read-only during a run. */
#ifndef SIM_LOAD_CONFIG_H
#define SIM_LOAD_CONFIG_H

#include "sim/caller/policy.h"
#include "sim/load/workload_kind.h"

enum compared_by { COMPARED_BY_VALUE, COMPARED_BY_VERSION }; /* what a compare-and-set compares */

enum acknowledge {
    ACKNOWLEDGE_AFTER_WORK,
    ACKNOWLEDGE_BEFORE_WORK,
    ACKNOWLEDGE_NEVER,
    ACKNOWLEDGE_WITH_OUTCOME /* acknowledges messages in the same transaction that sends their outcomes */
};

/* Consumers of the messages that a workload's clients send (consume.c). */
struct consumers_config {
    uint32_t count;
    uint32_t groups, group; /* number of groups, and the first group; consumers are assigned round-robin */
    uint32_t batch;         /* maximum messages that a consumer receives at a time */
    int32_t acknowledge;    /* enum acknowledge */
    struct dist work;       /* time to process a message */
    struct dist lives;      /* time until a consumer crashes; the constant 0: never */
    sim_time absence;       /* time that a consumer is down after a crash */
    uint64_t outcome_topic; /* topic to which consumers send the outcome of each message; 0: they send no outcomes */
};

enum arrivals_kind { ARRIVALS_POISSON, ARRIVALS_UNIFORM, ARRIVALS_CLOSED, ARRIVALS_TRACE };

/* From `at` on, the rate is multiplied by `factor`, which changes linearly towards the next point. */
struct ramp_point {
    sim_time at;
    double factor;
};

enum keys_kind { KEYS_UNIFORM, KEYS_ZIPF, KEYS_HOTSPOT, KEYS_LATEST, KEYS_SEQUENTIAL, KEYS_HOMES };

struct keys_config {
    enum keys_kind kind;
    uint64_t first, count;           /* keys first..first+count-1 */
    double exponent;                 /* for zipf and latest */
    double hot_keys, hot_operations; /* for hotspot: this share of the keys gets this share of the operations */
    /* For homes: by region or zone, which of the `home_count` equal ranges of the keys it owns; and the share of a
     * client's operations that go to the keys of other regions. */
    const uint32_t *homes;
    uint32_t home_count;
    double foreign;
};

/* Which of the homes a key belongs to; 0 if keys have none. */
static inline uint32_t keys_home_of(const struct keys_config *keys, uint64_t key) {
    const bool has_home = keys->kind == KEYS_HOMES && key - keys->first < keys->count;
    return has_home ? (uint32_t)((key - keys->first) / (keys->count / keys->home_count)) : 0;
}

/* What users of a feed do (feed.c). Counters and sets also use the quiet period. */
struct feed_config {
    /* Distribution of the users who post; for all other operations, users come from the workload's `keys`. */
    struct keys_config posters;
    uint32_t page;         /* posts per page */
    double inactive_skips; /* share of an inactive user's loads that go to another user instead */
    /* Number of users whose pages are loaded and checked once more at the end, after a quiet period. */
    uint32_t audited;
    sim_time settles; /* length of that quiet period */
};

/* A rate limit: how often a user (key) may be served within any window of a given length. Only checks and metrics use
 * it; systems do not see it. */
struct limit_config {
    uint32_t most; /* 0: no limit */
    sim_time per;
};

/* A service level objective for the workload's clients. */
struct objective_config {
    double share;    /* share of the operations that must be good; 0: no objective */
    sim_time within; /* a good operation succeeds within this time; 0: within its deadline */
    sim_time period;
};

/* An additional operation that the scenario spells out. */
struct aim {
    bool is_set; /* false: the operation is drawn like any other */
    enum operation_kind kind;
    uint64_t key;
    node_id through; /* the node that the client calls first; NODE_NONE: the workload's route chooses */
    uint32_t client; /* its number within the workload */
};

enum real_load { REAL_LOAD_ALWAYS, REAL_LOAD_BRIEFLY, REAL_LOAD_NEVER };

#define LOAD_BEFORE_LOSS SIM_SECOND /* with REAL_LOAD_BRIEFLY */
#define LOAD_AFTER_LOSS (3 * SIM_SECOND)

/* Evenly spaced requests of each kind, from each place and for each home, which show when a loss is over (probes.c). */
struct probes_config {
    bool are_sent;
    bool reads_back;   /* each client also writes a key of its own, and reads it back */
    bool are_by_home;  /* the home of a key decides which system has it */
    int32_t real_load; /* enum real_load: when the workload's own arrivals run */
    sim_time loss;     /* the time of the first fault; SIM_NEVER: there is none */
    sim_time tail;     /* LOAD_AFTER_LOSS before the clients stop */
};

#define USUAL_RECONNECT (10 * SIM_SECOND) /* the shortest interval of Amazon Route 53's health checks */

/* What clients do whose place is isolated for good (moves.c). */
struct reconnect_config {
    bool moves;      /* false: they stay there */
    bool is_assumed; /* the scenario leaves the time open */
    sim_time after;
};

struct workload_config {
    const char *name; /* "" for the only workload */
    enum workload_kind kind;
    uint32_t target;  /* system */
    uint32_t clients; /* at least 1 */
    /* Client ids follow all node ids, workload by workload. Within a workload, clients come before consumers. */
    node_id first_client;
    const uint32_t *client_regions; /* by client, then by consumer; NULL or CONFIG_NO_REGION: none */

    enum arrivals_kind arrivals;
    double rate;       /* operations per second for the whole workload; unused in a closed workload */
    struct dist think; /* in a closed workload: time that each client waits between a reply and its next operation */
    const sim_time *trace; /* arrival times, ascending */
    uint32_t trace_count;
    const struct ramp_point *ramp;
    uint32_t ramp_count;
    const sim_time *besides; /* times of additional operations, assigned to the clients in rotation */
    const struct aim *aims;  /* parallel to `besides`, or NULL */
    uint32_t besides_count;
    sim_time from, until; /* operations are invoked in from <= t < until */
    /* Until this time, clients wait for the systems that begin with an election to have a leader; 0: they do not. */
    sim_time ready_by;

    /* Probability of each operation kind, summing to 1; for transactions, they apply to the parts. */
    double mix[OPERATION_COUNT];
    const double *endpoint_mix; /* for WORKLOAD_API: the share of each endpoint, by the number of its name */
    uint32_t endpoint_mix_count;
    double deletions;            /* deletions as a share of all operations; included in the share of writes */
    double insertions, renewals; /* shares of all operations; included in the share of compare-and-sets */
    uint32_t parts;              /* maximum parts of a transaction; for message workloads, 0 means no transactions */
    uint32_t least_parts;        /* minimum parts of a transaction without messages */
    bool has_distinct_keys;      /* no key occurs twice in a transaction */
    bool has_lasting_keys;       /* keys are not replaced after a number of changes */
    uint32_t writes_per_key;     /* that number; 0: the usual one of the kind */
    int32_t compare;             /* enum compared_by */
    sim_time lifetime;           /* lifetime of a written value; 0: unlimited */
    bool read_modify_write;      /* YCSB F: a write is a read, then a cas of what was read */
    double negative;             /* share of the additions to counters that are negative */
    struct keys_config keys;
    uint64_t existing_keys; /* number of keys, from the first on, that hold a value when the run begins */
    uint32_t value_bytes;
    struct call_policy policy;      /* an operation without a reply by its deadline ends with an unknown outcome */
    const sim_time *after;          /* WORKLOAD_STALENESS: reads at these offsets from the acknowledgement */
    const char *const *after_texts; /* the same offsets as the scenario writes them: "5ms"; NULL: unknown */
    uint32_t after_count;
    uint64_t topic; /* for queues and logs: where messages go; `keys` are then the messages' ordering keys */
    /* Share of the keys whose operations are checked (judged.h); for a feed: share of the loaded pages that are kept.
     */
    double judged;
    struct consumers_config consumers;
    struct feed_config feed;
    struct limit_config limit;
    struct objective_config objective;
    struct probes_config probes;
    struct reconnect_config reconnect;
};

/* Whether probes stand in for its own arrivals for some of the time. */
static inline bool workload_is_light(const struct workload_config *workload) {
    return workload->probes.are_sent && workload->probes.real_load != REAL_LOAD_ALWAYS;
}

/* When the load begins that lasts until the clients stop. */
static inline sim_time workload_steady_from(const struct workload_config *workload) {
    const struct probes_config *probes = &workload->probes;
    const bool has_tail =
        probes->real_load == REAL_LOAD_BRIEFLY && workload->from < probes->tail && probes->tail < workload->until;
    return has_tail ? probes->tail : workload->from;
}

/* A backlog outlasts an outage, and an audit needs all that was written. */
static inline bool workload_can_be_light(const struct workload_config *workload) {
    const struct workload_description *kind = &workload_kinds[workload->kind];
    return kind->family != FAMILY_MESSAGES && kind->usual_end == NULL && workload->arrivals != ARRIVALS_TRACE;
}

static inline bool workload_has_rate(const struct workload_config *workload) {
    return workload->arrivals == ARRIVALS_POISSON || workload->arrivals == ARRIVALS_UNIFORM;
}

static inline bool workload_has_messages(const struct workload_config *workload) {
    return workload_kinds[workload->kind].family == FAMILY_MESSAGES;
}

/* Whether the workload is checked for isolation, on data of its own. */
static inline bool workload_has_transactions(const struct workload_config *workload) {
    return workload_kinds[workload->kind].family == FAMILY_TRANSACTIONS;
}

/* Whether only a share of the workload's keys is judged. */
static inline bool workload_is_sampled(const struct workload_config *workload) {
    return workload->kind != WORKLOAD_FEED && workload->judged > 0 && workload->judged < 1;
}

/* How long an order may still be in flight. A node waits this long before it finishes an order that another node
 * began. */
#define ORDERS_PATIENCE (10 * SIM_SECOND)
enum { ORDER_PARTS_MOST = 32 }; /* maximum number of systems involved in an order; scenarios with more are rejected */

/* When clients stop by default. */
sim_time workload_usual_end(const struct workload_config *workload, sim_time duration);

bool workloads_call(const struct workload_config *workloads, uint32_t count, uint32_t system); /* whether any does */
bool workloads_have_objective(const struct workload_config *workloads, uint32_t count);

static inline uint32_t workload_endpoints(const struct workload_config *workload) {
    return workload->clients + workload->consumers.count;
}

struct phase_config {
    const char *name;
    sim_time at, length;
    double rate; /* factor on the arrival rate during the phase; with 1, the phase only defines a window for metrics */
};

#endif
