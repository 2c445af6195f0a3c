/* The data that metrics are computed from after a run, and filters that select a part of it. It is plain data, so that
 * tests can build it by hand, without a cluster. */
#ifndef SIM_MEASURE_EVIDENCE_H
#define SIM_MEASURE_EVIDENCE_H

#include "sim/measure/time/interval.h"

/* The times at which faults began and ended, ascending. */
struct fault_edge {
    sim_time at;
    bool starts;
};

struct fault_edges {
    struct fault_edge *items;
    uint32_t count, capacity;
};

struct evidence {
    const struct history *history; /* the judged one */
    const struct measures_config *config;
    const struct fault_occurrence *occurrences;
    uint32_t occurrence_count;
    sim_time ended;     /* end of the run */
    sim_time inspected; /* when the nodes' data is read: later, if the run has gone on to settle */
    /* By workload: the system that stores its data; NULL: each workload's data is in the system that it calls. */
    const uint32_t *keepers;
    const bool *has_no_data;               /* by workload: no system stores what it writes; NULL: all have data */
    const struct fault_edges *fault_edges; /* NULL: none */
};

/* The time at which an operation counts in named windows. That is its invocation, unless a fault catches it in flight:
 * then it is the start of that fault. An operation stays with the warm-up, and with a fault that it outlasts; so does a
 * success that spent most of its time before the fault. Windows without a name, such as the buckets of a series, always
 * go by the invocation. */
sim_time evidence_counts_at(const struct evidence *evidence, const struct operation *operation);

#define FILTER_ANY UINT32_MAX

/* Selects operations by window, and optionally by kind and by workload or system. */
struct filter {
    const struct evidence *evidence;
    const struct window *window;
    /* FILTER_ANY matches all values; for `kind`, it matches all kinds that evidence_is_asked accepts. */
    uint32_t kind, workload, system;
};

/* These functions run for every operation and every metric. They are inline, so that such loops need no calls. */
static inline uint32_t evidence_system_of(const struct evidence *evidence, uint32_t workload) {
    const struct measures_config *config = evidence->config;
    return workload < config->workload_count ? config->workloads[workload].target : 0;
}

/* The system that stores a workload's data. Workloads whose data is in the same system share keys. */
static inline uint32_t evidence_keeper_of(const struct evidence *evidence, uint32_t workload) {
    bool is_known = evidence->keepers != NULL && workload < evidence->config->workload_count;
    return is_known ? evidence->keepers[workload] : evidence_system_of(evidence, workload);
}

/* Whether an operation asks the system for something that can succeed or fail. Waiting for a message, or working on
 * one, does not. */
static inline bool evidence_is_asked(uint32_t kind) {
    return !operation_kinds[kind].is_of_consumer;
}

/* Whether an operation counts by itself. For a transaction of messages, its messages count instead. */
static inline bool evidence_is_counted(const struct evidence *evidence, uint32_t kind, uint32_t workload) {
    const struct measures_config *config = evidence->config;
    return evidence_is_asked(kind) && (kind != OP_TRANSACTION || workload >= config->workload_count ||
                                       !workload_has_messages(&config->workloads[workload]));
}

static inline bool filter_has_kind(const struct filter *filter, uint32_t kind, uint32_t workload) {
    return (filter->kind == kind ||
            (filter->kind == FILTER_ANY && evidence_is_counted(filter->evidence, kind, workload))) &&
           (filter->workload == FILTER_ANY || filter->workload == workload) &&
           (filter->system == FILTER_ANY || filter->system == evidence_system_of(filter->evidence, workload));
}

static inline bool filter_matches(const struct filter *filter, sim_time invoked, uint32_t kind, uint32_t workload) {
    return filter_has_kind(filter, kind, workload) && window_has(filter->window, invoked);
}

static inline bool evidence_is_in(const struct evidence *evidence, const struct window *window,
                                  const struct operation *operation) {
    return window_has(window, window->name != NULL ? evidence_counts_at(evidence, operation) : operation->invoked);
}

static inline bool filter_matches_operation(const struct filter *filter, uint32_t operation) {
    const struct operation *it = &filter->evidence->history->operations[operation];
    return filter_has_kind(filter, it->kind, it->workload) && evidence_is_in(filter->evidence, filter->window, it);
}

/* Whether an operation may have changed data: it did, or its outcome is unknown. */
bool operation_may_have_written(const struct operation *operation);
bool operation_has_written(const struct operation *operation); /* the write was acknowledged */

#endif
