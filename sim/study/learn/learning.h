/* The steps of learn_from, for this folder only. */
#ifndef SIM_STUDY_LEARN_LEARNING_H
#define SIM_STUDY_LEARN_LEARNING_H

#include "sim/base/sort.h"
#include "sim/study/learn/learn.h"

struct learning {
    const struct seen_spans *spans;
    const struct visits *visits;
    struct learned learned;
    uint32_t *service_of;             /* by word: index + 1 */
    struct sort_entry *order, *spare; /* room for all visits */
};

/* The service with this name, which is added if it is new. */
struct learned_service *learning_service(struct learning *learning, uint32_t word);

void learn_capacity(struct learning *learning); /* nodes, cores and service times (capacity.c) */
void learn_pools(struct learning *learning);    /* calls.c */
void learn_calls(struct learning *learning);    /* calls.c; after the pools */
void learn_loads(struct learning *learning);    /* loads.c */

/* retries.c */
void retries_add(struct learned_retries *retries, const struct visit *visit);
void retries_sort(struct learned_retries *retries);
void retries_free(struct learned_retries *retries);

#endif
