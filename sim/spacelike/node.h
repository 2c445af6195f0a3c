/* What a node has: its place in the system, clocks and timers, random numbers, cores and memory. */
#ifndef SPACELIKE_NODE_H
#define SPACELIKE_NODE_H

#include "base.h"

/* ---- This node and its system ------------------------------------------------------------------------------- */

node_id node_self(const struct node *node);
const void *node_params(const struct node *node); /* the system's parameters, filled in from the model's table */
size_t node_count(const struct node *node);       /* number of nodes in this system */
size_t node_index(const struct node *node);       /* this node's index in its system, from 0 */
node_id node_peer(const struct node *node, size_t index);
/* Inverse of node_peer; node_count if the node belongs to another system. */
size_t node_peer_index(const struct node *node, node_id peer);
/* The fault "replace" gives a node's name to a new machine. The incarnation tells these machines apart: it begins at 0,
 * grows with each replacement, and survives restarts. */
uint32_t node_incarnation(const struct node *node);
/* The region of a node of this system, as a number from 0; UINT32_MAX: none. */
uint32_t node_region(const struct node *node, size_t index);
uint32_t node_zone(const struct node *node, size_t index); /* likewise; a node without a zone has its region's number */
/* A number that all nodes of this system know from the start, like a cluster id set by operators. It depends on the
 * seed and the system's name, and survives restarts. */
uint64_t node_system_id(const struct node *node);
const char *node_system_name(const struct node *node); /* as in the scenario */
/* Per-node pointers that survive crashes; initially NULL. They are for models that keep something outside the simulated
 * world, such as a real process. When the run is over, the model's `release` receives the first pointer. */
enum { NODE_LASTING = 2 };
void **node_lasting(struct node *node);
/* Reports that the node's software has exited although no fault stopped it. This violates the check "no-exits". The
 * system's first `report` becomes the explanation: one line that says what happened, then lines with evidence. */
void node_report_exit(struct node *node, const char *report);
/* Whether this client's process is down. For models whose nodes hold the state of a library that runs in the
 * client's process, and crashes with it. The client may be a calling node. */
bool node_has_client_crashed(const struct node *node, node_id client);
bool node_is_client_paused(const struct node *node, node_id client);
/* How often a calling node has started, from 1; 0 for a client of a workload, which starts a new session instead. */
uint32_t node_client_boots(const struct node *node, node_id client);

/* ---- Time and random draws ---------------------------------------------------------------------------------- */

/* Monotonic clock: it never goes back, but runs fast or slow if the node's clock drifts. */
sim_time node_monotonic(const struct node *node);
sim_time node_wall(const struct node *node); /* wall clock: it may be skewed, and may jump in either direction */

/* Arms timer `timer` (its index in the model's table) to fire after `delay` on the node's monotonic clock. If the timer
 * is already armed, the new time replaces the old one. Re-arming is very cheap. */
void node_arm(struct node *node, uint32_t timer, sim_time delay);
/* The same for a timer that repeats, such as a heartbeat. A real system has run for long when a fault comes, so the
 * first period of a run is cut short at random, unless the defaults are "textbook". */
void node_arm_periodic(struct node *node, uint32_t timer, sim_time period);
/* For periodic work without a timer of its own: a time from 1 ns to `period`, which depends only on the seed and on the
 * system. It is `period` with the defaults "textbook". */
sim_time node_phase(const struct node *node, sim_time period);
void node_cancel(struct node *node, uint32_t timer);
bool node_is_armed(const struct node *node, uint32_t timer);

/* Draws a uniform number from `low` to `high`, inclusive, from this node's stream `stream` (0 to 7, chosen by the
 * model). The number depends on the seed, the node's name, and the number of earlier draws from the stream, including
 * those before restarts. */
int64_t node_draw(struct node *node, uint32_t stream, int64_t low, int64_t high);
/* Draws from a distribution of times, given by a parameter of type PARAM_DISTRIBUTION. */
struct dist;
sim_time node_draw_time(struct node *node, uint32_t stream, const struct dist *times);

/* ---- Work on a core ------------------------------------------------------------------------------------------- */

/* Waits for a core, like any input, and occupies it for `time`. Then the handler work_done gets `tag`. */
void node_work(struct node *node, sim_time time, uint64_t tag);

/* For work that is cheaper in batches. If inputs wait for a core, it returns true, and the handler `deferred` is
 * called after them. Until then, further calls return true and change nothing. False: do the work now. */
bool node_defer(struct node *node);

/* ---- Volatile memory ---------------------------------------------------------------------------------------- */

/* Zeroed memory of this node, lost in a crash. Never NULL: if a run's memory is exhausted, it ends with a report. */
void *node_alloc(struct node *node, size_t bytes);
void *node_resize(struct node *node, void *memory, size_t bytes); /* as realloc; new bytes are zero */
void node_free(struct node *node, void *memory);                  /* NULL is allowed */

/* Memory that all nodes of this system share, for a large table that each of them would compute alike, such as a ring.
 * Equal `key` and `bytes` give the same memory. It is zero at first, survives crashes, and is never freed. The node
 * that finds it empty fills it. It must not change after that, or nodes would communicate without messages. */
void *node_shared(struct node *node, uint64_t key, size_t bytes);

#endif
