/* A finished run in which the test creates everything that checks examine: the clients' operations, and the data on the
 * nodes. There are two systems of three nodes, each with its own workload. Nothing happens in the run unless the test
 * makes it happen. */
#ifndef TESTS_CHECK_ENDED_H
#define TESTS_CHECK_ENDED_H

#include "sim/measure/internal.h"

enum {
    ENDED_SYSTEMS = 2,
    ENDED_NODES = 3,       /* of a system */
    ENDED_MOST_NODES = 12, /* limit for both systems together, if the test changes the setup */
    ENDED_CLIENTS = 4,     /* of a system */
    ENDED_KEYS = 8,
    ENDED_MOST = 128, /* operations */
    ENDED_S = 100     /* end of the run */
};

extern struct ended {
    struct world *world;
    struct cluster *cluster;
    struct measures *measures;
    struct history history;
    const struct graph *graph; /* who follows whom; set it before the run begins, if a check needs it */
    /* By node index within a system: the system's leader, if any, does not count the node as a member. */
    bool is_removed[ENDED_MOST_NODES];
    struct node *nodes[ENDED_MOST_NODES];
    int64_t values[ENDED_MOST_NODES][ENDED_KEYS]; /* by node; 0: none */
    /* Bit m of [node][topic][group]: the node has message m for this group. */
    uint64_t messages[ENDED_MOST_NODES][ENDED_KEYS][ENDED_KEYS];
} ended;

/* `fault` may be NULL. */
void ended_begin(const struct fault_config *fault);
/* For runs with other faults, sizes, networks or models: change what ended_usual returns. */
struct ended_setup {
    const struct fault_config *faults;
    uint32_t fault_count;
    uint32_t nodes[ENDED_SYSTEMS];
    struct network_config network;
    struct model models[ENDED_SYSTEMS];
};
struct ended_setup ended_usual(void);
void ended_begin_with(const struct ended_setup *setup);
void ended_run(sim_time until);
void ended_finish(void); /* runs to the end */
void ended_free(void);

/* Gives a lifetime to the values that this workload's clients write. The setting lasts until ended_free. */
void ended_limit(uint32_t workload, sim_time lifetime);
/* Removes all operations, and all data from the nodes. */
void ended_clear(void);
/* Clients are numbered across both systems. The client determines the workload. */
struct operation *ended_add(uint32_t client, enum operation_kind kind, enum outcome outcome, sim_time invoked,
                            sim_time completed);
/* Call it after adding all operations, and before the checks. */
void ended_judge(void);
/* Formats whole milliseconds as verdicts do: "1.200 s". The text is valid until the third following call. */
const char *ended_time(sim_time time);
const char *ended_client(const struct operation *operation); /* its name */

#endif
