/* A finished run in which the test makes everything that checks look at: the clients' operations, and the data on
 * the nodes. There are two systems of three nodes, each with its own workload. Nothing happens in the run unless the
 * test makes it happen. */
#ifndef TESTS_CHECK_ENDED_H
#define TESTS_CHECK_ENDED_H

#include "sim/measure/internal.h"

enum {
    ENDED_SYSTEMS = 2,
    ENDED_NODES = 3,   /* of a system */
    ENDED_CLIENTS = 4, /* of a system */
    ENDED_KEYS = 8,
    ENDED_MOST = 128, /* operations */
    ENDED_S = 100     /* end of the run */
};

extern struct ended {
    struct world *world;
    struct cluster *cluster;
    struct measures *measures;
    struct history history;
    const struct graph *graph;    /* who follows whom; set it before the run begins, if a check needs it */
    bool is_removed[ENDED_NODES]; /* by index in a system: its leader, if it has one, does not count it as a member */
    struct node *nodes[ENDED_SYSTEMS * ENDED_NODES];
    int64_t values[ENDED_SYSTEMS * ENDED_NODES][ENDED_KEYS]; /* by node; 0: none */
    /* Bit m of [node][topic][group]: the node has message m for this group. */
    uint64_t messages[ENDED_SYSTEMS * ENDED_NODES][ENDED_KEYS][ENDED_KEYS];
} ended;

/* `fault` may be NULL. */
void ended_begin(const struct fault_config *fault);
void ended_run(sim_time until);
void ended_finish(void); /* runs to the end */
void ended_free(void);

/* Values that clients of this workload write have a lifetime, until ended_free. */
void ended_limit(uint32_t workload, sim_time lifetime);
/* Removes all operations, and all data from the nodes. */
void ended_clear(void);
/* Clients are numbered across both systems. The client determines the workload. */
struct operation *ended_add(uint32_t client, enum operation_kind kind, enum outcome outcome, sim_time invoked,
                            sim_time completed);
/* Call it after adding all operations, and before the checks. */
void ended_judge(void);
/* "1.200 s", as in verdicts; for whole milliseconds. Valid until the third following call. */
const char *ended_time(sim_time time);
const char *ended_client(const struct operation *operation); /* its name */

#endif
