/* Cycles of waits that no single database can see. A transaction also waits for all that runs inside its block: for
 * statements to other databases, and for calls of services that have transactions of their own.
 *
 * Transactions have their numbers, and statements outside a conversation those of their changes. `around` is the
 * innermost transaction that waits for them, or 0. Most designs nest nothing, and then no wait is stored. */
#ifndef SIM_EXT_SERVICES_DESIGN_WAIT_GRAPH_H
#define SIM_EXT_SERVICES_DESIGN_WAIT_GRAPH_H

#include "sim/base/arena.h"
#include "sim/ext/services/design/design.h"

struct wait_graph *wait_graph_new(struct arena *arena, const struct service_design *design);

void wait_graph_add_transaction(struct wait_graph *graph, uint32_t number, uint32_t around);
void wait_graph_end_transaction(struct wait_graph *graph, uint32_t number);
void wait_graph_add_statement(struct wait_graph *graph, uint32_t change, uint32_t around);
void wait_graph_end_statement(struct wait_graph *graph, uint32_t change);

/* `waiter` waits for `key` until `holder` ends. True if that closes a new cycle through the block of a transaction;
 * `*next_key` then gets the key that the holder's side waits for. */
bool wait_graph_add_wait(struct wait_graph *graph, const struct request *waiter, const struct request *holder,
                         uint64_t key, uint64_t *next_key);
void wait_graph_end_wait(struct wait_graph *graph, const struct request *waiter);

/* Notes an answered statement that may lock its row, whether or not it changes it. */
void wait_graph_add_lock(struct wait_graph *graph, uint32_t table, uint64_t key, uint64_t id);
/* How many of them followed another request's on the same row. It remembers only some rows, so there may be more. */
uint64_t wait_graph_contested(const struct wait_graph *graph, uint32_t table);

#endif
