#include "sim/ext/services/design/wait_graph.h"

#include "sim/base/number_map.h"
#include "sim/ext/services/design/nesting.h"

/* A party is a transaction's number, or a change's with this bit. */
#define STATEMENT (UINT64_C(1) << 32)

struct wait {
    uint64_t waiter, holder, key;
    bool is_counted;    /* it is part of a cycle that has been reported */
    bool is_visited[2]; /* in the current search: before it has passed through a block, and after */
};

enum { RECENT_ROWS = 61 };

struct table_locks {
    struct {
        uint64_t key, id;
    } recent[RECENT_ROWS];
    uint64_t contested;
};

struct wait_graph {
    struct arena *arena;
    bool is_needed;
    struct number_map around; /* by open party: the transaction around it, plus 1 */
    struct wait *waits;
    uint32_t count, capacity;
    struct table_locks *locks; /* by table */
};

static bool is_nested(const struct service_design *design, const struct design_step *step) {
    const bool is_sql = step->table != DESIGN_NONE && design->tables[step->table].is_sql;
    if (!step->is_in_transaction) {
        return false;
    }
    return step->endpoint != 0 || step->is_conversation || (is_sql && design_transaction_of(design, step) == NULL);
}

struct wait_graph *wait_graph_new(struct arena *arena, const struct service_design *design) {
    struct wait_graph *graph = arena_alloc(arena, sizeof *graph);
    graph->arena = arena;
    graph->locks = arena_alloc(arena, (design->table_count + (size_t)1) * sizeof *graph->locks);
    for (uint32_t i = 0; i < design->step_count; i++) {
        graph->is_needed = graph->is_needed || is_nested(design, &design->steps[i]);
    }
    return graph;
}

void wait_graph_add_lock(struct wait_graph *graph, uint32_t table, uint64_t key, uint64_t id) {
    struct table_locks *locks = &graph->locks[table];
    const size_t place = (size_t)(key % RECENT_ROWS);
    const uint64_t earlier = locks->recent[place].key == key ? locks->recent[place].id : 0;
    if (earlier != 0 && earlier != id) {
        locks->contested++;
    }
    locks->recent[place].key = key;
    locks->recent[place].id = id;
}

uint64_t wait_graph_contested(const struct wait_graph *graph, uint32_t table) {
    return graph->locks[table].contested;
}

/* ---- Parties ---- */

static uint64_t party_of(const struct request *request) {
    return request->transaction != 0 ? request->transaction : STATEMENT | request->effect;
}

static bool is_open(const struct wait_graph *graph, uint64_t party) {
    return number_map_find(&graph->around, party) != 0;
}

static void add_party(struct wait_graph *graph, uint64_t party, uint32_t around) {
    if (graph->is_needed) {
        *number_map_add(&graph->around, graph->arena, party) = around + 1;
    }
}

/* 0 is no party. */
static void remove_waits(struct wait_graph *graph, uint64_t waiter, uint64_t holder) {
    for (uint32_t i = graph->count; i-- > 0;) {
        if (graph->waits[i].waiter == waiter || graph->waits[i].holder == holder) {
            graph->waits[i] = graph->waits[--graph->count];
        }
    }
}

static void end_party(struct wait_graph *graph, uint64_t party) {
    if (number_map_take(&graph->around, party) != 0) {
        remove_waits(graph, party, party);
    }
}

void wait_graph_add_transaction(struct wait_graph *graph, uint32_t number, uint32_t around) {
    add_party(graph, number, around);
}

void wait_graph_end_transaction(struct wait_graph *graph, uint32_t number) {
    end_party(graph, number);
}

void wait_graph_add_statement(struct wait_graph *graph, uint32_t change, uint32_t around) {
    add_party(graph, STATEMENT | change, around);
}

void wait_graph_end_statement(struct wait_graph *graph, uint32_t change) {
    end_party(graph, STATEMENT | change);
}

/* ---- Cycles ---- */

/* Whether `party` is `outer`, or runs inside its block. */
static bool is_within(const struct wait_graph *graph, uint64_t party, uint64_t outer) {
    while (party != outer && is_open(graph, party)) {
        party = number_map_find(&graph->around, party) - 1;
    }
    return party == outer;
}

/* The wait after `from` on a way to `goal` that passes through a block; NULL: there is none. A way without a block lies
 * within one database, which reports it itself. */
static const struct wait *find_way(struct wait_graph *graph, const struct wait *from, const struct wait *goal,
                                   bool has_passed) {
    for (struct wait *next = graph->waits; next < graph->waits + graph->count; next++) {
        const bool passes = has_passed || next->waiter != from->holder;
        if (next->is_counted || next->is_visited[passes] || !is_within(graph, next->waiter, from->holder)) {
            continue;
        }
        next->is_visited[passes] = true;
        if (next == goal ? passes : find_way(graph, next, goal, passes) != NULL) {
            next->is_counted = true;
            return next;
        }
    }
    return NULL;
}

bool wait_graph_add_wait(struct wait_graph *graph, const struct request *waiter, const struct request *holder,
                         uint64_t key, uint64_t *next_key) {
    const struct wait wait = {.waiter = party_of(waiter), .holder = party_of(holder), .key = key};
    if (!is_open(graph, wait.waiter) || !is_open(graph, wait.holder)) {
        return false;
    }
    for (uint32_t i = 0; i < graph->count; i++) {
        struct wait *other = &graph->waits[i];
        if (other->waiter == wait.waiter && other->holder == wait.holder) {
            return false;
        }
        other->is_visited[0] = other->is_visited[1] = false;
    }
    graph->waits = arena_array_reserve(graph->arena, graph->waits, graph->count, &graph->capacity, sizeof wait);
    struct wait *added = &graph->waits[graph->count++];
    *added = wait;
    const struct wait *next = find_way(graph, added, added, false);
    if (next != NULL) {
        *next_key = next->key;
    }
    return next != NULL;
}

void wait_graph_end_wait(struct wait_graph *graph, const struct request *waiter) {
    remove_waits(graph, party_of(waiter), 0);
}
