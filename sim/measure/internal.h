/* Definitions that the files of this folder share about a run. Private to this folder. */
#ifndef SIM_MEASURE_INTERNAL_H
#define SIM_MEASURE_INTERNAL_H

#include "sim/measure/clients/budget.h"
#include "sim/measure/clients/loss.h"
#include "sim/measure/clients/retry_storm.h"
#include "sim/measure/data/held_writes.h"
#include "sim/measure/data/lost.h"
#include "sim/measure/data/staleness.h"
#include "sim/measure/feeds/pages.h"
#include "sim/measure/messages/messages.h"
#include "sim/measure/partitions/side_requests.h"
#include "sim/measure/pass.h"
#include "sim/measure/systems/election.h"
#include "sim/measure/time/window_edges.h"
#include "sim/measure/time/windows.h"

struct names {
    char **items;
    uint32_t count, capacity;
};

struct side_table {
    struct partition_side *items; /* the sides, followed by one entry per system for the clients on no side */
    uint32_t count;
    struct side_requests requests;
};

/* Caches the last selection from these samples for each window of the run. This helps because metrics request one
 * quantile for all windows before the next quantile. The last element is for any other window. */
struct choices {
    struct filter filter; /* its window is unused */
    const struct samples *samples;
    struct chosen *items; /* NULL: no selection yet */
    bool *are_made;
};

/* Results that need a pass over the whole history. Each is computed on its first use, because many are never used. They
 * are stored on the C heap. */
struct lazy_results {
    bool has_histories, has_staleness, has_trials, has_sides, has_names, has_messages;
    uint8_t *orders; /* by operation (orders.h); NULL: not computed yet */
    struct choices choices;
    struct pass *pass;       /* NULL: not made yet */
    struct pass *other_pass; /* for the last window that did not fit the run's own pass; may be NULL */
    struct key_histories key_histories;
    struct samples trials;
    struct judged_read *reads; /* by operation; NULL: not computed yet */
    struct staleness staleness;
    struct lost_list lost; /* for the clients of `lost_filter`, whose window is unused */
    struct filter lost_filter;
    bool has_lost;
    struct judged_pages pages;
    bool has_pages;
    struct messages messages;
    struct side_table sides;
    struct names names;
    struct loss_damage damage;
    bool has_damage;
    struct design_results *design;                       /* NULL: not computed yet */
    void (*free_design)(struct design_results *results); /* set with `design` */
    struct windows *windows;                             /* by system; an element without items is not computed yet */
    struct budget **budgets;                             /* by workload; NULL: not computed yet */
    struct held_writes *held;                            /* by system; NULL: not computed yet */
    struct model_metrics_answer *model_metrics;          /* by window; the last element is for any other window */
};

struct measures {
    struct cluster *cluster;
    struct load *load;
    struct recorder *recorder;
    struct feed_copies *feed_copies; /* NULL: no system is a feed */
    struct partition_sides *sides;
    struct window_edges *edges;
    struct evidence evidence;
    struct operation_taker taker;
    struct pass *pass; /* while it follows the run; otherwise NULL */
    /* measures_finish allocates the remaining members, on the C heap. */
    struct fault_occurrence *occurrences;
    struct windows windows;
    struct heal *heals; /* for systems whose convergence can be observed */
    uint32_t heal_count;
    bool *sees; /* by system */
    uint32_t asked_systems;
    struct lazy_results *lazy;
    struct succession *successions;
    uint32_t succession_count;
};

/* lazy.c */
const struct key_histories *lazy_key_histories(const struct measures *measures);
const struct samples *lazy_trials(const struct measures *measures);
const struct judged_read *lazy_reads(const struct measures *measures); /* by operation of the judged history */
const struct staleness *lazy_staleness(const struct measures *measures);
struct stale_count lazy_count_stale(const struct measures *measures, const struct filter *filter);
/* In any window. Valid until the next call. */
const struct lost_list *lazy_lost(const struct measures *measures, const struct filter *filter);
const struct held_writes *lazy_held_writes(const struct measures *measures, uint32_t system);
const struct side_table *lazy_sides(const struct measures *measures);
/* The `has` of struct message_holders; `context` is the cluster. */
bool lazy_is_held(const void *context, uint32_t system, uint64_t topic, uint64_t group, int64_t message,
                  bool *is_known);
/* Selects the values that match a filter from the samples of lazy_staleness, and adds the fresh reads. Valid until the
 * next call. */
const struct chosen *lazy_choose(const struct measures *measures, const struct samples *samples,
                                 const struct filter *filter);
/* A complete tally that the window fits; NULL stands for the whole run. Valid until the next call. */
struct tally *lazy_tally(const struct measures *measures, const struct window *window);
struct tally_choice lazy_clients(const struct measures *measures, const struct filter *filter); /* in its window */
bool lazy_occurs(const struct measures *measures, const struct filter *filter);                 /* in any window */
/* The reads that were left out of the judged history because they are fresh. */
uint64_t lazy_fresh_reads(const struct measures *measures, const struct filter *filter);
/* The last result for a model's own metrics in this window. */
struct model_metrics_answer *lazy_model_metrics(const struct measures *measures, const struct window *window);
const struct names *lazy_names(const struct measures *measures);
const struct windows *lazy_windows(const struct measures *measures, uint32_t system);
void lazy_free(struct measures *measures); /* call it before the windows are freed */

/* measure.c: the windows as the clients of one system see them; that system may heal before the others. With
 * FILTER_ANY, the windows of the whole run. */
struct windows measures_make_windows(const struct measures *measures, uint32_t system, uint32_t *asked_systems);

/* measure.c: after a run that has released no operation, all of them. */
const struct history *measures_all_operations(const struct measures *measures);

/* final.c: the values that a cluster's live nodes hold. `measures` must outlive the result. */
struct finals final_values(const struct measures *measures);

/* names.c: the metrics that a summary lists. */
struct names names_make(const struct measures *measures);

#endif
