/* The steps of learn_from, for this folder only. */
#ifndef SIM_LEARN_TRACES_LEARNING_H
#define SIM_LEARN_TRACES_LEARNING_H

#include "sim/base/sort.h"
#include "sim/learn/traces/learn.h"

/* Overload at the service where the most requests nearly timed out in a queue. */
struct overload {
    uint32_t unanswered, slow; /* attempts that timed out because of the overload, and those that nearly did */
    sim_time queued;           /* a slow request waited longer than this in queues */
};

struct learning {
    const struct seen_spans *spans;
    const struct visits *visits;
    struct learned learned;
    struct overload overload;
    uint32_t *service_of;             /* by word: the service's index + 1 */
    struct sort_entry *order, *spare; /* room for all visits */
};

/* The service with this name, which is added if it is new. */
struct learned_service *learning_service(struct learning *learning, uint32_t word);

void learn_capacity(struct learning *learning); /* nodes, cores and service times (capacity.c) */
void learn_pools(struct learning *learning);    /* calls.c */
void learn_calls(struct learning *learning);    /* calls.c; after the pools */
void learn_failures(struct learning *learning); /* failures.c; after the capacity, before the calls */
void learn_loads(struct learning *learning);    /* loads.c */

/* Fills in `shares` and the paths of all services (paths.c). `calls` lists all calls that count, sorted by caller and
 * then by service. */
void learn_shares(struct learning *learning, const struct sort_entry *calls, uint32_t count);

/* Counts the call number `nth`, from 0, of one visit. */
void call_counts_add(struct call_counts *counts, uint32_t nth);
void learned_paths_free(struct learned_service *service);

/* retries.c */
void retries_add(struct learned_retries *retries, const struct visit *visit);
void retries_finish(struct learned_retries *retries); /* call it after the last retry was added */
void retries_free(struct learned_retries *retries);

#endif
