/* A small test cluster that runs a toy model that records everything that happens to it.
 *
 * Fill a struct lab with lab_prepare, change its configuration, then call lab_start. Between two calls of lab_run, the
 * test acts through the node handles, as handlers would. lab_tell makes a node act inside a handler. */
#ifndef TESTS_MACHINE_LAB_H
#define TESTS_MACHINE_LAB_H

#include "sim/machine/cluster.h"

enum { LAB_NODES = 24, LAB_CLIENTS = 8, LAB_SYSTEMS = 2, LAB_SEEN = 200000 };

enum toy_message { TOY_PING, TOY_PONG, TOY_TELL };
enum toy_timer { TOY_A, TOY_B };

enum toy_task {
    TASK_APPEND,       /* argument, to the log */
    TASK_APPEND_SEND,  /* appends, and pings node `to` with the value once it is durable */
    TASK_APPEND_REPLY, /* appends, and replies to the last request once it is durable */
    TASK_PUT,          /* record 0 := argument */
    TASK_TRUNCATE,     /* truncates the log from number `argument` on */
    TASK_TRIM,         /* trims the log before number `argument` */
    TASK_READ,         /* `argument` pieces of 1000 bytes */
    TASK_PAGE,         /* page `to` := argument */
    TASK_COUNT_UP      /* volatile counter += argument */
};

enum what {
    SAW_DISK_FAILED, /* value: the ticket */
    SAW_START,
    SAW_RECOVER,
    SAW_PING,
    SAW_TIMER,
    SAW_REQUEST,
    SAW_DISK,
    SAW_REPLY,
    SAW_REPLY_OF_CALL,
    SAW_READ /* value: its name */
};

struct seen {
    sim_time at;
    node_id node;
    node_id from; /* sender of a message or request; for replies at clients, the replying node */
    enum what what;
    /* Depends on the event: the number of a ping, the id of a timer, a disk ticket, the call of a request, the number
     * of log records after a recovery, or the status of a reply. */
    uint64_t value;
};

struct lab {
    struct world *world;
    struct cluster *cluster;
    struct cluster_config config;
    struct network_config network;
    struct system_config systems[LAB_SYSTEMS];
    struct fault_config faults[8];
    uint32_t client_regions[LAB_CLIENTS];
    const char *client_names[LAB_CLIENTS];
    struct node *nodes[LAB_NODES];
    struct request last_request[LAB_NODES];
    bool answers; /* true: replies to requests at once with REPLY_OK; false: never replies */
    struct seen *seen;
    uint32_t seen_count;
};

/* Configures one system "toy" of `nodes` nodes, and `clients` clients. The latency is 1 ms, and nothing else takes
 * time. */
void lab_prepare(struct lab *lab, uint32_t nodes, uint32_t clients);
void lab_add_system(struct lab *lab, const char *name, uint32_t nodes);
struct fault_config *lab_add_fault(struct lab *lab, const char *name, enum fault_kind kind, sim_time at,
                                   sim_time length);

void lab_start(struct lab *lab, uint64_t seed); /* boots; SAW_START is seen */
void lab_run(struct lab *lab, sim_time until);
void lab_free(struct lab *lab);

void lab_ping(struct lab *lab, node_id from, node_id to, uint64_t number, uint32_t bytes);
void lab_tell(struct lab *lab, node_id node, enum toy_task task, uint64_t argument, node_id to);
void lab_ask(struct lab *lab, uint32_t client, node_id to, uint64_t call);

/* Counts these events at a node; pass UINT32_MAX to count them at all nodes. */
uint32_t lab_count(const struct lab *lab, enum what what, node_id node);
/* Time of the first such event with this value; -1 if there was none. */
sim_time lab_when(const struct lab *lab, enum what what, node_id node, uint64_t value);
void lab_forget(struct lab *lab); /* forgets everything recorded so far */

/* The volatile counter of a node that is up. */
uint64_t lab_counter(const struct lab *lab, node_id node);

extern const struct model toy_model;          /* logs, timers, records */
extern const struct model toy_without_timers; /* the same model without tables of timers and records */

#endif
