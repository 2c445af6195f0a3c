/* Which operations of a client follow one another. An operation precedes another if it completed before the other
 * began. A client that never has two operations open at once continues when it has its reply, often at that very
 * moment: so its operations are in order even if one begins at the instant at which another completes. Such operations
 * of any other client are concurrent. */
#ifndef SIM_CHECK_CLIENT_ORDER_H
#define SIM_CHECK_CLIENT_ORDER_H

#include "sim/load/history.h"

/* For each operation, whether its client has only one open at a time. Free the result; NULL: memory is exhausted. */
bool *client_order_find(const struct history *history);

/* Whether any client begins an operation at the instant at which one of its earlier operations completes. */
bool client_order_has_ties(const struct history *history);

/* `takes_turns` is what client_order_find returned. */
static inline bool client_order_precedes(const struct history *history, const bool *takes_turns, uint32_t first,
                                         uint32_t next) {
    const struct operation *a = &history->operations[first], *b = &history->operations[next];
    return a->completed < b->invoked ||
           (a->completed == b->invoked && a->process == b->process && takes_turns[first] && first < next);
}

#endif
