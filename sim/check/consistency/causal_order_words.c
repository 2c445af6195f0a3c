/* Describes the contradictions of an order: a short cycle of operations, each with the reason why it follows the one
 * before it. */
#include "sim/check/consistency/causal_order.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_STARTS = 64, OPERATION_BYTES = 200 };

/* Limit on the edges that the searches for a cycle may examine. With some ten thousand operations, every starting node
 * is tried. Larger histories try fewer, so that explaining takes no longer than judging. */
enum { MOST_EDGES = 1 << 25 };

/* ---- Operations ----------------------------------------------------------------------------------------------------
 */

static void describe_plainly(void *context, uint32_t index, char *text, size_t size) {
    const struct history *history = context;
    const struct operation *operation = &history->operations[index];
    char invoked[VERDICT_TIME_BYTES], completed[VERDICT_TIME_BYTES], what[80];
    if (operation->kind == OP_READ) {
        snprintf(what, sizeof what, "read %" PRId64 " of", operation->result);
    } else if (operation->kind == OP_CAS) {
        snprintf(what, sizeof what, "set %" PRId64 " to %" PRId64 "%s at", operation->expected, operation->value,
                 operation->outcome == OUTCOME_OK && operation->result == 0 ? " without success" : "");
    } else if (operation->kind == OP_WRITE) {
        snprintf(what, sizeof what, "wrote %" PRId64 " to", operation->value);
    } else if (operation->outcome == OUTCOME_OK) {
        snprintf(what, sizeof what, "%s %" PRId64 ", giving %" PRId64 ", at",
                 operation->kind == OP_INCREMENT ? "added" : "appended", operation->value, operation->result);
    } else {
        snprintf(what, sizeof what, "%s %" PRId64 " at", operation->kind == OP_INCREMENT ? "added" : "appended",
                 operation->value);
    }
    verdict_time(invoked, operation->invoked);
    if (operation->outcome == OUTCOME_OK) {
        snprintf(text, size, "client %" PRIu32 " %s key %" PRIu64 ", from %s to %s", operation->process + 1, what,
                 operation->key, invoked, verdict_time(completed, operation->completed));
    } else {
        snprintf(text, size, "client %" PRIu32 " %s key %" PRIu64 ", from %s, without a reply", operation->process + 1,
                 what, operation->key, invoked);
    }
}

struct causal_order_speaker causal_order_speaker_of(const struct history *history) {
    return (struct causal_order_speaker){describe_plainly, (void *)(uintptr_t)history};
}

/* ---- Paths ---------------------------------------------------------------------------------------------------------
 */

struct path {
    uint32_t *edges; /* in path order */
    uint32_t length, cost;
};

/* Per-node scratch memory for a path search. */
struct walk {
    uint32_t *way;   /* the next edge of the path; UINT32_MAX: not reached */
    uint32_t *costs; /* cost of the path from there */
    uint32_t *queue; /* two words per node */
};

/* Finds the path of edges from `from` to `to` that changes clients least often: staying with the same client costs
 * nothing. With from == to it finds a cycle. False when there is none, or none cheaper than `limit`. */
static bool find_path(const struct causal_order *order, uint32_t from, uint32_t to, uint32_t limit,
                      const struct walk *walk, struct path *path) {
    memset(walk->way, 0xff, ((size_t)order->count + 1) * sizeof *walk->way);
    memset(walk->costs, 0xff, ((size_t)order->count + 1) * sizeof *walk->costs);
    uint32_t middle = order->count, head = middle, tail = middle; /* zero-cost edges are pushed at the front */
    bool is_first = true;
    walk->queue[tail++] = to;
    while (head < tail) {
        uint32_t node = walk->queue[head++];
        uint32_t cost = is_first ? 0 : walk->costs[node];
        if (!is_first && node == from) {
            break;
        }
        is_first = false;
        for (uint32_t i = order->first_incoming[node]; i < order->first_incoming[node + 1]; i++) {
            uint32_t edge = order->incoming[i], source = order->edges[edge].from;
            bool is_free = order->edges[edge].link == LINK_PROGRAM;
            if (cost + !is_free >= walk->costs[source] || cost + !is_free >= limit) {
                continue;
            }
            bool is_new = walk->costs[source] == UINT32_MAX;
            walk->costs[source] = cost + !is_free;
            walk->way[source] = edge;
            if (is_free && head > 0) {
                walk->queue[--head] = source;
            } else if (is_new) {
                walk->queue[tail++] = source;
            }
        }
    }
    if (walk->way[from] == UINT32_MAX) {
        return false;
    }
    path->length = 0;
    path->cost = walk->costs[from];
    for (uint32_t node = from; path->length == 0 || node != to;) {
        path->edges[path->length++] = walk->way[node];
        node = order->edges[walk->way[node]].to;
    }
    return true;
}

/* Finds the shortest cycle through one of a few candidate nodes: the node at which causal_order_close found a cycle,
 * and the targets of the last inferred edges, since a new cycle must contain a new edge. */
static bool find_circle(const struct causal_order *order, struct path *path, const struct walk *walk, uint32_t *best) {
    uint32_t length = 0, cost = UINT32_MAX, edge = order->edge_count, affordable = MOST_EDGES / (order->edge_count + 1);
    for (uint32_t start = 0; start < MOST_STARTS && (start == 0 || edge > 0); start++) {
        if (length > 0 && start >= affordable) {
            break;
        }
        uint32_t node = start == 0 ? order->on_circle : order->edges[--edge].to;
        if (find_path(order, node, node, cost, walk, path)) {
            length = path->length;
            cost = path->cost;
            memcpy(best, path->edges, length * sizeof *best);
        }
    }
    path->length = length;
    memcpy(path->edges, best, length * sizeof *best);
    return length > 0;
}

/* ---- Telling -------------------------------------------------------------------------------------------------------
 */

struct telling {
    const struct causal_order *order;
    const struct causal_order_speaker *speaker;
    struct check_result *result;
};

static const char *describe(const struct telling *telling, uint32_t node, char text[static OPERATION_BYTES]) {
    const struct causal_order *order = telling->order;
    const struct operation *operation = &order->history->operations[order->nodes[node].operation];
    telling->speaker->describe(telling->speaker->context, order->nodes[node].operation, text, OPERATION_BYTES);
    verdict_name_reply(telling->result, operation);
    if (operation->outcome == OUTCOME_OK && operation->completed > telling->result->at) {
        telling->result->at = operation->completed;
    }
    return text;
}

/* Says why the edge's target, operation `number` of the explanation, follows the one before it. */
static void tell_reason(const struct telling *telling, const struct causal_order_edge *edge, uint32_t number) {
    char text[OPERATION_BYTES];
    switch (edge->link) {
    case LINK_PROGRAM:
        verdict_add(telling->result, "by the same client after (%" PRIu32 ")", number);
        break;
    case LINK_READS:
        verdict_add(telling->result, "it read the value of (%" PRIu32 ")", number);
        break;
    case LINK_REPLACED:
        verdict_add(telling->result, "it replaced the value of (%" PRIu32 "), as this operation saw: %s", number,
                    describe(telling, edge->witness, text));
        break;
    case LINK_UNSEEN:
        verdict_add(telling->result, "(%" PRIu32 ") still read the value that this replaced", number);
        break;
    }
}

static void tell_path(const struct telling *telling, const struct path *path, bool is_circle) {
    const struct causal_order *order = telling->order;
    char text[OPERATION_BYTES];
    uint32_t number = 1;
    verdict_add(telling->result, "\n  (1) %s", describe(telling, order->edges[path->edges[0]].from, text));
    for (uint32_t i = 0; i < path->length; i++) {
        const struct causal_order_edge *edge = &order->edges[path->edges[i]];
        bool is_last = i + 1 == path->length;
        if (!is_last && edge->link == LINK_PROGRAM && order->edges[path->edges[i + 1]].link == LINK_PROGRAM) {
            continue; /* the client's next operations continue the path */
        }
        if (is_last && is_circle) {
            verdict_add(telling->result, "\n  but (1) must come after (%" PRIu32 "): ", number);
        } else {
            verdict_add(telling->result, "\n  (%" PRIu32 ") %s: ", number + 1, describe(telling, edge->to, text));
        }
        tell_reason(telling, edge, number++);
    }
}

void causal_order_tell(const struct causal_order *order, const struct causal_order_conflict *conflict,
                       const struct causal_order_speaker *speaker, struct check_result *result) {
    size_t room = (size_t)order->count + 1;
    struct path path = {.edges = malloc(room * sizeof *path.edges)};
    struct walk walk = {malloc(room * sizeof *walk.way), malloc(room * sizeof *walk.costs),
                        malloc(3 * room * sizeof *walk.queue)};
    uint32_t *best = malloc(room * sizeof *best);
    struct telling telling = {order, speaker, result};
    if (path.edges != NULL && walk.way != NULL && walk.costs != NULL && walk.queue != NULL && best != NULL) {
        if (conflict->is_initial) {
            if (find_path(order, conflict->write, conflict->read, UINT32_MAX, &walk, &path)) {
                tell_path(&telling, &path, false);
                verdict_add(result, "\n  but the last one read the initial value.");
            }
        } else if (find_circle(order, &path, &walk, best)) {
            tell_path(&telling, &path, true);
        }
    }
    free(path.edges);
    free(walk.way);
    free(walk.costs);
    free(walk.queue);
    free(best);
}
