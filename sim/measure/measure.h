/* Metrics of a run, by name and window, computed from the history, the probes and the cluster's counters.
 *
 * During the run, a recorder notes leadership, crashes, applied indices and faults. One pass over the operations,
 * during the run or after it, gives the usual metrics (tally.h). Those that compare the operations of a key are
 * computed from the judged history (sim/load/judged.h), on demand. Durations are in seconds. A metric without samples
 * has no value. */
#ifndef SIM_MEASURE_MEASURE_H
#define SIM_MEASURE_MEASURE_H

#include "sim/base/text.h"
#include "sim/load/load.h"
#include "sim/measure/metric.h"

struct service_design;

/* A time interval. A window may have several, which are ascending and disjoint. */
struct interval {
    sim_time from, until; /* from <= t < until */
};

struct window {
    const char *name; /* "all", "partition", "healing", "connected", "normal", a fault's or phase's name */
    const struct interval *intervals;
    uint32_t count;
};

/* The name is not reserved: a fault or a phase that has it keeps it. */
#define WINDOW_NORMAL "normal"

struct measures;

struct bill {
    double servers, traffic, storage, requests;
    double total; /* NAN: a price is missing */
};

/* The cost of a run that took this many hours. `tariffs` has one for each system. */
struct bill measures_bill(const struct cluster *cluster, const struct tariff *tariffs, double hours);

/* The nines of an availability: 3 if a share of 0.001 failed, which leaves 99.9%. */
double measures_nines(double failed_share);

/* Which operations on judged keys the checks of a run need, or whether they need all operations. */
enum operations_needed { NEEDS_WRITES, NEEDS_READS, NEEDS_ALL };

struct measures_config {
    const struct workload_config *workloads;
    uint32_t workload_count;
    const struct phase_config *phases;
    uint32_t phase_count;
    const struct fault_config *faults; /* the same as the cluster's */
    uint32_t fault_count;
    const struct tariff *tariffs;        /* by system; NULL: there are no prices */
    const struct service_design *design; /* for extensions; NULL: no system is a service */
    bool services_consume;               /* some service consumes a table or topic */
    /* Names of the metrics that will be read. A metric from counted.h is counted only if it is listed here. */
    const char *const *asked;
    uint32_t asked_count;
    sim_time warmup, duration, outage_after;
    /* A lean run forgets what it has measured, unless checks need it. Its metrics can only be read in its own windows
     * and in these intervals, and its series only with this width, if that is not 0. */
    bool is_lean;
    enum operations_needed needs;
    const struct interval *own_intervals;
    uint32_t own_interval_count;
    sim_time series_width;
    bool splits_homes;   /* some metric will be read for a part of the keys (struct request_scope) */
    uint32_t most_exact; /* for tests; 0: TALLY_MOST_EXACT */
};

/* Starts to observe the cluster; call it before cluster_start. */
struct measures *measures_new(struct cluster *cluster, struct load *load, const struct measures_config *config);

/* The next time at which the run must pause, after all events of that instant, to call measures_mark. That function
 * reads counters where windows begin and end, and compares replicas after a partition. After the first call, the end of
 * a partition interrupts world_run. Returns SIM_NEVER if no pause is needed. */
sim_time measures_next_mark(struct measures *measures);
void measures_mark(struct measures *measures);

/* Notes the cluster's counters, so that a custom window can begin or end now. */
void measures_note(struct measures *measures);

/* Results so far: of the operations of all clients since the warm-up, up to the first that is still open. The
 * p99 is within 0.1%, but before the end of the run it may leave out the last 16th of the operations. */
struct so_far {
    uint64_t ok, failed;
    double availability, latency_p99_s; /* NaN without samples; the second also if failures reach it */
};
/* Measures what has happened so far. Call it now and then, between two calls of world_run. */
struct so_far measures_follow(struct measures *measures);
/* A lean run forgets its operations. It first gives each one to `take`, in the order of their invocation. `is_fresh`
 * marks a read that is known to be fresh, and that the judged history lacks. Call this before the run begins. */
struct operation_taker {
    void (*take)(void *context, const struct operation *operation, bool is_fresh);
    void *context;
};
void measures_give_operations(struct measures *measures, struct operation_taker taker);
/* Undoes measures_follow in a run that is not lean. Call it before the world is saved, or its workloads change. */
void measures_forget(struct measures *measures);
size_t measures_bytes(const struct measures *measures); /* that measures_follow holds on the C heap */

/* Call it once, after the run and load_finish. It computes the windows; the rest is computed on first use. If the run
 * was stopped early, the run and its windows end at the world's current time. Call it before any of the functions
 * below. */
void measures_finish(struct measures *measures);

/* Frees the results of measures_finish, which are outside the world's arenas. Call it before world_free. */
void measures_free(struct measures *measures);

uint32_t measures_window_count(const struct measures *measures);
const struct window *measures_window(const struct measures *measures, uint32_t index);
const struct window *measures_find_window(const struct measures *measures, const char *name); /* NULL: none */
/* The window as the clients of one system see it: for them, a partition has healed when this system's replicas have
 * converged. */
const struct window *measures_find_window_of(const struct measures *measures, uint32_t system, const char *name);
/* Normal operation, as the clients of one system see it; UINT32_MAX: as all see it. */
const struct window *measures_normal_window(const struct measures *measures, uint32_t system);
/* A human-readable description of a window: "whole run", "without a partition"; for a fault or phase "during its-name".
 * Returns `text`. */
const char *measures_window_words(const char *name, char *text, size_t size);

/* The value of metric `name` ("read.latency.p99", "shop/write.availability") in a window; false if it has no samples or
 * does not apply to that window. The caller builds a `from`/`until` window itself; its name may be NULL. A prefix names
 * a workload or, if no workload has that name, a system. The metric then covers only its operations, queues or
 * elections. */
bool measures_value(const struct measures *measures, const char *name, const struct window *window, double *value);

/* Like measures_value, but for the clients, nodes and dependencies of one system, whatever the workloads are called.
 * `name` has no prefix. */
bool measures_value_of(const struct measures *measures, uint32_t system, const char *name, const struct window *window,
                       double *value);

/* Like measures_value, for some requests. Unless these are all, metric_takes_scope must accept the name. */
bool measures_value_for(const struct measures *measures, const struct request_scope *scope, const char *name,
                        const struct window *window, double *value);

/* A metric of an operation or an endpoint, such as "read.latency.p99", for the clients in one region. */
bool measures_value_in(const struct measures *measures, uint32_t region, const char *name, const struct window *window,
                       double *value);

/* The operations of a workload in the whole run. */
struct workload_counts {
    uint64_t count, ok, changes; /* as operation_changes says */
};
struct workload_counts measures_workload(const struct measures *measures, uint32_t workload);
bool measures_has_kind(const struct measures *measures, enum operation_kind kind); /* some client invoked one */

/* The names of the metrics that apply to this run, in a fixed order, as a summary lists them. */
uint32_t measures_metric_count(const struct measures *measures);
const char *measures_metric_name(const struct measures *measures, uint32_t index);

/* What one side of a partition did with its requests while it lasted (partitions/side_requests.h). */
struct partition_side {
    uint32_t system;
    const node_id *nodes; /* ascending; valid as long as the run */
    uint32_t node_count;
    bool lives;          /* at least one of the side's nodes was up at some point */
    uint32_t clients;    /* clients that invoked an operation */
    bool is_by_attempts; /* no client was confined to it, so the requests that reached its nodes count */
    bool is_by_time;     /* the load is closed, so shares are those of the clients' time */
    /* It was asked to read if its workloads read, and to write if they write; so was another side at the same time. */
    bool is_tested;
    uint64_t asked[OPERATION_COUNT], served[OPERATION_COUNT];
    double asked_s[OPERATION_COUNT], served_s[OPERATION_COUNT]; /* the clients' time that these stand for */
    /* Latencies of successful operations, in seconds; -1: none succeeded. */
    double latency_p50[OPERATION_COUNT], latency_p99[OPERATION_COUNT];
    uint64_t reads, stale_reads; /* reads that can be judged, and the stale ones among them */
};
/* The share that a side served of one kind of operation, or of all with UINT32_MAX; -1: it was not asked. */
double partition_side_share(const struct partition_side *side, uint32_t kind);
/* Sides in the order of their first appearance. `measures_side_other` is for the clients of a system that were on no
 * side. */
uint32_t measures_side_count(const struct measures *measures);
const struct partition_side *measures_side(const struct measures *measures, uint32_t index);
const struct partition_side *measures_side_other(const struct measures *measures, uint32_t system);

/* How the sides of a system dealt with writes. */
struct side_writes {
    uint64_t split_keys;   /* keys that took writes on two sides of one partition */
    uint64_t guarded_keys; /* keys that took writes on one side, and not on another side that was asked to */
    uint64_t refused;      /* writes that a side did not serve, unless it had no copy of the key */
    bool has_two_writers;  /* two sides of one partition took writes, to whichever keys */
};
struct side_writes measures_side_writes(const struct measures *measures, uint32_t system);

/* The reads of a system's clients in normal operation, and the writes of the same period of it. */
struct normal_reads {
    uint64_t missed;  /* reads that missed such a write */
    uint64_t chances; /* those, and the fresh reads that began within two round trips after such a write */
};
struct normal_reads measures_normal_reads(const struct measures *measures, uint32_t system);

/* Stale reads in a window, and the reads that can be judged, for one system's workloads. */
struct stale_reads {
    uint64_t reads, stale;
};
struct stale_reads measures_stale_reads(const struct measures *measures, const struct window *window, uint32_t system);

/* For each operation of load_history: how long the value of a stale read had been outdated, or one of these two.
 * The run must not be lean. free() the result. */
enum { READ_AGE_UNJUDGED = -2, READ_AGE_FRESH = -1 };
sim_time *measures_read_ages(const struct measures *measures);
sim_time *measures_judged_ages(const struct measures *measures); /* the same for load_judged, also in a lean run */

/* Whether an operation counts towards availability, because it asks for something and has ended or run out of time;
 * and whether it succeeded within its deadline. */
bool measures_is_decided(const struct measures *measures, const struct operation *operation);
bool measures_is_served(const struct measures *measures, const struct operation *operation);

/* The stale reads of the whole run, by rank from 0, the stalest first; NULL after the last. */
const struct operation *measures_stale_read(const struct measures *measures, uint32_t rank);

/* The read of one workload in a window that returned the oldest data. */
struct stalest_read {
    uint64_t judged;    /* number of reads in the window that can be judged; 0: there is no stalest read */
    uint64_t outdated;  /* reads whose data had been outdated for at least `least` */
    uint32_t operation; /* index in the judged history */
    sim_time age;       /* how long the read's data had certainly been outdated; 0: it was not outdated */
};
struct stalest_read measures_stalest_read(const struct measures *measures, const struct window *window,
                                          uint32_t workload, sim_time least);

/* The state of the data at the end, and the first example of an error. */
struct remains {
    uint64_t judged;  /* acknowledged writes whose outcome is known, or keys that were written and compared */
    uint64_t wrong;   /* lost writes, or keys that differ between nodes */
    uint64_t hidden;  /* lost writes that the final value does not reveal, because later writes replaced it */
    uint64_t fresh;   /* keys that differ, perhaps because copies are still in flight */
    uint64_t unknown; /* acknowledged writes on keys that no live node could report */
    uint64_t key;
    uint32_t system; /* the system of the example */
    uint32_t write;  /* index in the judged history of a lost write */
    int64_t value;   /* the value that the key has instead */
};
/* Acknowledged writes since the warm-up that are lost. False if no node could report its data, or nothing was
 * written. */
bool measures_lost(const struct measures *measures, struct remains *remains);
/* Keys on which live replicas differ; replication may take up to `patience`. Returns false in the same cases as
 * measures_lost. */
bool measures_divergent(const struct measures *measures, sim_time patience, struct remains *remains);
/* During the run: whether the replicas agree on all judged keys that were written, and can report their values. */
bool measures_are_settled(const struct measures *measures);
/* When the system's log last grew, or, without a log, when one of its nodes last learned a decision; 0: never. */
sim_time measures_worked_at(const struct measures *measures, uint32_t system);
/* Whether the system's log still grew in the last `patience` of the run, although no client began an operation then. */
bool measures_has_backlog(const struct measures *measures, uint32_t system, sim_time patience);
/* Keys that still have a value long after their lifetime (lost_outlived_keys). False if no key can be judged. */
bool measures_outlived(const struct measures *measures, sim_time since, sim_time patience, struct remains *remains);
/* The values of a key that count at the end: those of the leader, or else of all live nodes; free() them. `*count` is 0
 * if they are unknown. */
int64_t *measures_final_values(const struct measures *measures, uint32_t system, uint64_t key, uint32_t *count);
/* Whether every node of a queue or a log can tell that it does not hold the message. */
bool measures_lacks_message(const struct measures *measures, uint32_t system, uint64_t topic, uint64_t group,
                            int64_t message);
bool measures_shortest_latency(const struct measures *measures, double *seconds); /* false: no request has succeeded */
/* The final value of a counter. If several values may count, it is the largest. Returns false if the value is
 * unknown. */
bool measures_counter(const struct measures *measures, uint32_t system, uint64_t key, int64_t *value);

/* Message outcomes (messages.h), computed on first use. */
struct messages;
const struct messages *measures_messages(const struct measures *measures);

/* The error budget of a workload with an objective (budget.h). */
struct budget;
const struct budget *measures_budget(const struct measures *measures, uint32_t workload);

/* Leadership as observed, for stories, timelines and pictures. */
struct leadership {
    node_id leader;
    uint64_t term;
    sim_time from, until; /* `until` is when the node lost the role or crashed, or the run ended */
};
uint32_t measures_leadership_count(const struct measures *measures);
const struct leadership *measures_leadership(const struct measures *measures, uint32_t index);
/* When the last leadership began, but not before `since`. */
sim_time measures_last_election(const struct measures *measures, sim_time since);

/* After the run: the samples that a system reported for a model metric, in ascending order of value. */
const struct model_metrics_series *measures_own(const struct measures *measures, uint32_t system, uint32_t metric);

/* For a system whose nodes monitor one another: the number of cases in which a node currently considers a live node
 * failed. `*by` and `*about` are an example. False if no node has suspected another so far. */
bool measures_false_suspicions(const struct measures *measures, uint32_t system, uint32_t *count, node_id *by,
                               node_id *about);
/* How many of a system's nodes have been down for at least `least` while another node was up. `*unnoticed` is one such
 * node that no node has suspected, or NODE_NONE. */
uint32_t measures_gone(const struct measures *measures, uint32_t system, sim_time least, node_id *unnoticed);

/* Time series of the operations, in equal buckets: for plots and series.csv. */
struct series_bucket {
    sim_time from;
    uint32_t ok[OPERATION_COUNT], failed[OPERATION_COUNT], unknown[OPERATION_COUNT]; /* by invocation */
    double latency_p50[OPERATION_COUNT], latency_p99[OPERATION_COUNT];               /* seconds; -1 without samples */
    uint32_t stale_reads;
};
/* `*count` buckets of `width` over the whole run; free() the result. */
struct series_bucket *measures_series(const struct measures *measures, sim_time width, uint32_t *count);
/* The same, with only the counts of operations. */
struct series_bucket *measures_series_counts(const struct measures *measures, sim_time width, uint32_t *count);

#endif
