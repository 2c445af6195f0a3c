/* Retries that wait at a leader for the entry of their first attempt (retries.c). */
#ifndef MODELS_RAFT_RETRIES_H
#define MODELS_RAFT_RETRIES_H

#include "sim/spacelike.h"

struct raft;

struct rf_held { /* the retries that wait for one entry, in the order of their arrival */
    uint64_t index;
    struct request *requests;
    uint32_t count, capacity;
};

struct rf_retries {
    struct node_table held;       /* struct rf_held, by index */
    uint32_t count;               /* requests in `held` */
    struct node_table operations; /* where operations are in the log; it includes all that are not applied */
    uint64_t listed_index;        /* the last entry that `operations` knows */
};

/* Lets a retry wait for the entry of an earlier attempt. False if no such entry waits to be applied. */
bool rf_hold_retry(struct node *node, struct raft *raft, const struct request *request);
/* Removes the retries that wait for an entry. The caller answers them, and frees `requests`. */
struct rf_held rf_take_retries(struct node *node, struct raft *raft, uint64_t index);
void rf_end_retries(struct node *node, struct raft *raft); /* called when a former leader has answered all */

#endif
