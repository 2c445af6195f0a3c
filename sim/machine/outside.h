/* For a model whose nodes keep their connections and files outside the simulated world, in real processes: what the
 * machine under such a node does, beyond what spacelike.h tells. */
#ifndef SIM_MACHINE_OUTSIDE_H
#define SIM_MACHINE_OUTSIDE_H

#include "sim/base/call_point.h"
#include "sim/spacelike.h"

struct cluster;
struct life; /* sim/ext/programs/process/replay/input_log.h */

enum outside_harm {
    OUTSIDE_KILL,
    OUTSIDE_POWER,
    OUTSIDE_TORN,
    OUTSIDE_WIPE,
    OUTSIDE_CORRUPT,
    OUTSIDE_UNREADABLE,
    OUTSIDE_RESET,
    OUTSIDE_RESET_LAST
};

/* The node may be down during these calls, so it may have no state. */
struct outside_hooks {
    /* Comes before the fault's effect on the node. `key` is for random draws, and `count` is the number of records to
     * corrupt. Returns false if the fault does not reach anything outside. */
    bool (*harm)(struct node *node, enum outside_harm harm, uint64_t key, uint32_t count);
    /* A message has reached a machine that has power, but whose process is down. */
    void (*refuse)(struct node *node, const struct message *message);
    /* A message has reached a paused node. False: it has to wait for the end of the pause. */
    bool (*receive_paused)(struct node *node, void *state, const struct message *message);
    /* The node's pause has begun, or its alarm has rung. `state` is NULL if the node is down. */
    void (*alarm)(struct node *node, void *state);
    /* The node is up, and its wall clock has jumped, or what it waits for may have happened (application.h). */
    void (*wake)(struct node *node);
    struct life *(*life)(struct node *node); /* NULL: its program has never started */
    bool delivers_in_order; /* for topics: its protocol promises that each consumer gets all messages, in order */
};

void outside_attach(struct node *node, const struct outside_hooks *hooks); /* for all nodes of this node's model */

/* Sets the machine's one alarm to a time on its monotonic clock; SIM_NEVER: none. Unlike a timer, it rings while the
 * node is paused or down, as long as the machine has power. */
void outside_set_alarm(struct node *node, sim_time at);
bool outside_is_paused(const struct node *node);

bool outside_delivers_in_order(const struct cluster *cluster, uint32_t system); /* false without hooks */

struct life *outside_life(struct cluster *cluster, node_id id); /* NULL: it has run no program */

/* Nodes of different systems may exchange messages if they have the same model. */
uint32_t outside_node_count(const struct node *node);
const struct node *outside_peer(const struct node *node, node_id id); /* NULL: no node of the same model has this id */

struct outside_link {
    bool loses;             /* some packets, at present */
    double bits_per_second; /* of the slowest of the link and its two ports; 0: no limit */
};
struct outside_link outside_link(struct node *node, node_id to);

/* Reports the node as the leader, in the next term. Terms count these reports, in all systems together. */
void outside_lead(struct node *node);
/* The same for another node, unless it is down or leads already. */
void outside_name_leader(struct node *witness, node_id leader);

/* Stops like a model without the handler `stop`, and returns what that handler would (restart.c). */
bool outside_drain(struct node *node);

/* The logs of all nodes, in the order of time. */
struct outside_log {
    const struct outside_line {
        sim_time at;
        node_id node;
        const char *name; /* of the node */
        const char *text; /* valid UTF-8, without control characters */
    } * lines;
    uint32_t count;
};
enum { OUTSIDE_LOG_MIB = 256 }; /* later lines are left out, and the log says so */
void outside_add_line(struct node *node, const char *line, size_t length);
struct outside_log outside_log(const struct cluster *cluster); /* valid until the run goes on */

/* The calls and paths that the simulator has refused to programs. Each is listed once for a node. */
void outside_add_refusal(struct node *node, const char *line, size_t length);
struct outside_log outside_refusals(const struct cluster *cluster);

enum outside_obstacle {
    OBSTACLE_NONE,
    OBSTACLE_RUN,
    OBSTACLE_SETUP /* of the real machine, so other runs would meet it too */
};
struct outside_end {
    enum outside_obstacle obstacle;
    const char *reason; /* a sentence, and perhaps more lines */
};
/* Ends the run, because the simulator cannot go on with this node's program. That is no verdict about the program. */
void outside_give_up(struct node *node, enum outside_obstacle obstacle, const char *reason);
struct outside_end outside_given_up(const struct cluster *cluster);
bool outside_has_given_up(const struct cluster *cluster);

const char *const *outside_variables(const struct node *node); /* those that the scenario chooses; NULL: none */

sim_time outside_now(const struct node *node);        /* the true time */
disk_ticket outside_durable(const struct node *node); /* the last write that a power failure would keep */
bool outside_is_disk_full(const struct node *node);
bool outside_is_disk_failing(const struct node *node);

/* Before the program runs: sets where it has to halt for a fault. False: nowhere. */
bool outside_awaited_calls(struct node *node, struct call_halts *halts);
void outside_add_calls(struct node *node, const struct call_counts *made);   /* after it has run */
struct call_counts outside_calls(const struct cluster *cluster, node_id id); /* since the run began */

#endif
