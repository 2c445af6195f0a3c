/* Isolation of transactions, judged by their dependencies.
 *
 * Each level forbids certain cycles (Adya 1999; for snapshot isolation Cerone and Gotsman, Analysing snapshot
 * isolation, 2018: no cycle without two anti-dependencies in a row):
 *
 *   G0             only overwriting                                      forbidden from read uncommitted on
 *   G1c            overwriting and reading                               from read committed on
 *   G-single       the same with one anti-dependency                     from snapshot isolation on
 *   G-nonadjacent  several, but no two in a row                          from snapshot isolation on
 *   G2-item        any other                                             from serializable on
 *   G2             the same, with a key that was missing in a range      from serializable on
 *   G...-process   with the order within processes                       where sessions are strong
 *   G...-realtime  with real-time order                                  by strict serializability
 *
 * The absence of such cycles proves a level only if the order of all versions is known. If part of it is open, the
 * history holds if there is an order without such cycles (polygraph.h). */
#include "sim/base/memory.h"
#include "sim/ext/models/transaction/polygraph.h"
#include "sim/ext/models/transaction/txn.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum txn_order { ORDER_NONE, ORDER_PROCESS, ORDER_REALTIME, ORDER_COUNT };
enum shape { SHAPE_G0, SHAPE_G1C, SHAPE_G_SINGLE, SHAPE_G_NONADJACENT, SHAPE_G2_ITEM, SHAPE_G2, SHAPE_COUNT };

static const char *const names[SHAPE_COUNT][ORDER_COUNT] = {
    [SHAPE_G0] = {"G0", "G0-process", "G0-realtime"},
    [SHAPE_G1C] = {"G1c", "G1c-process", "G1c-realtime"},
    [SHAPE_G_SINGLE] = {"G-single", "G-single-process", "G-single-realtime"},
    [SHAPE_G_NONADJACENT] = {"G-nonadjacent", "G-nonadjacent-process", "G-nonadjacent-realtime"},
    [SHAPE_G2_ITEM] = {"G2-item", "G2-item-process", "G2-item-realtime"},
    [SHAPE_G2] = {"G2", "G2-process", "G2-realtime"},
};

static const enum judge_level weakest[SHAPE_COUNT] = {
    [SHAPE_G0] = LEVEL_READ_UNCOMMITTED,         [SHAPE_G1C] = LEVEL_READ_COMMITTED,
    [SHAPE_G_SINGLE] = LEVEL_SNAPSHOT_ISOLATION, [SHAPE_G_NONADJACENT] = LEVEL_SNAPSHOT_ISOLATION,
    [SHAPE_G2_ITEM] = LEVEL_SERIALIZABLE,        [SHAPE_G2] = LEVEL_SERIALIZABLE,
};

/* ---- Orders of processes and of real time ------------------------------------------------------------------------ */

static void add_process_order(struct txn_history *history) {
    uint32_t *last_of = memory_new(history->recorded->document.values.count, sizeof *last_of); /* transaction + 1 */
    for (uint32_t t = 0; t < history->txn_count; t++) {
        const struct txn *txn = &history->txns[t];
        if (txn->process == VALUE_NIL || txn->outcome == OUTCOME_FAIL) {
            continue;
        }
        uint32_t last = last_of[txn->process];
        if (last > 0) {
            graph_add(&history->graph, (struct edge){.from = last - 1, .to = t, .kind = EDGE_PROCESS});
        }
        if (txn->outcome == OUTCOME_OK) {
            last_of[txn->process] = t + 1;
        }
    }
    free(last_of);
}

/* Adds a chain with a helper node for each completion: a transaction follows the last helper before its invocation, and
 * so all transactions that had completed by then. */
static void add_realtime_order(struct txn_history *history) {
    uint32_t event_count = history->recorded->event_count;
    uint32_t *completed_at = memory_new((size_t)event_count + 1, sizeof *completed_at); /* transaction + 1 */
    uint32_t *helper_at = memory_new((size_t)event_count + 1, sizeof *helper_at);       /* last helper + 1 */
    struct graph *graph = &history->graph;
    struct edge on = {.kind = EDGE_ON, .carries = EDGE_REALTIME};
    for (uint32_t t = 0; t < history->txn_count; t++) {
        if (history->txns[t].outcome == OUTCOME_OK) {
            completed_at[history->txns[t].completed] = t + 1;
        }
    }
    for (uint32_t position = 1; position <= event_count; position++) {
        helper_at[position] = helper_at[position - 1];
        if (completed_at[position] > 0) {
            uint32_t helper = graph_add_node(graph);
            graph_add(graph, (struct edge){.from = completed_at[position] - 1, .to = helper, .kind = EDGE_REALTIME});
            if (helper_at[position] > 0) {
                on.from = helper_at[position] - 1;
                on.to = helper;
                graph_add(graph, on);
            }
            helper_at[position] = helper + 1;
        }
    }
    for (uint32_t t = 0; t < history->txn_count; t++) {
        const struct txn *txn = &history->txns[t];
        if (txn->outcome != OUTCOME_FAIL && helper_at[txn->invoked] > 0) {
            on.from = helper_at[txn->invoked] - 1;
            on.to = t;
            graph_add(graph, on);
        }
    }
    free(completed_at);
    free(helper_at);
}

/* ---- Describing cycles ------------------------------------------------------------------------------------------- */

static void write_edge(const struct txn_history *history, struct text *out, const struct edge *edge, uint32_t a,
                       uint32_t b) {
    bool has_lists = history->options->model == JUDGE_LIST_APPEND;
    bool is_causal = level_isolation(history->options->level) == ISOLATION_CAUSAL;
    const char *why = edge->tier != TIER_EXCLUSION ? ""
                      : is_causal                  ? " (a transaction that read the second depends on the first)"
                                                   : " (any other order also makes a cycle)";
    const char *wrote = has_lists ? "appended" : "wrote";
    char key[48] = "", before[48], after[48];
    if (edge->kind != EDGE_PROCESS && edge->kind != EDGE_REALTIME) {
        txn_name_key(history, edge->key, key, sizeof key);
    }
    txn_show(history, edge->before, before, sizeof before);
    txn_show(history, edge->after, after, sizeof after);
    switch ((enum edge_kind)edge->kind) {
    case EDGE_WW:
        text_add(out, "  T%u %s %s to key %s, and T%u %s %s after that%s", a, wrote, before, key, b, wrote, after, why);
        break;
    case EDGE_WR:
        text_add(out, "  T%u %s %s to key %s, and T%u read it", a, wrote, before, key, b);
        break;
    case EDGE_RW:
        if (edge->before == VALUE_NIL && edge->is_of_range) {
            text_add(out, "  T%u found no key %s in a range, and T%u wrote %s to it", a, key, b, after);
        } else if (edge->before == VALUE_NIL) {
            text_add(out, "  T%u read key %s in its initial state, to which T%u %s %s", a, key, b, wrote, after);
        } else {
            text_add(out, "  T%u read key %s when it %s %s, and T%u %s %s after that%s", a, key,
                     has_lists ? "ended in" : "was", before, b, wrote, after, why);
        }
        break;
    case EDGE_PROCESS:
        text_add(out, "  T%u came before T%u in the same process", a, b);
        break;
    case EDGE_REALTIME:
        text_add(out, "  T%u completed before T%u was invoked", a, b);
        break;
    }
    text_add(out, "\n");
}

static void write_cycle(const struct txn_history *history, struct text *out, const struct cycle *cycle) {
    for (uint32_t i = 0; i < cycle->count; i++) {
        char name[24];
        snprintf(name, sizeof name, "T%u, ", i + 1);
        txn_describe(history, out, name, cycle->edges[i].from);
    }
    for (uint32_t i = 0; i < cycle->count; i++) {
        write_edge(history, out, &cycle->edges[i], i + 1, (i + 1) % cycle->count + 1);
    }
}

/* ---- Searching --------------------------------------------------------------------------------------------------- */

struct search {
    struct txn_history *history;
    enum judge_level floor; /* no cycle of this search violates a weaker level */
    enum shape wanted;      /* a cycle of another shape is used only if that shape has not been found yet */
    bool is_found[SHAPE_COUNT];
    bool was_found[SHAPE_COUNT]; /* found by a search with fewer assumptions */
};

static enum shape shape_of(const struct cycle *cycle) {
    uint32_t reads = 0, writes_over_reads = 0, adjacent = 0, ranges = 0;
    for (uint32_t i = 0; i < cycle->count; i++) {
        bool is_rw = cycle->edges[i].kind == EDGE_RW;
        reads += cycle->edges[i].kind == EDGE_WR;
        writes_over_reads += is_rw;
        ranges += cycle->edges[i].is_of_range;
        adjacent += is_rw && cycle->edges[(i + 1) % cycle->count].kind == EDGE_RW;
    }
    return writes_over_reads == 0   ? reads == 0 ? SHAPE_G0 : SHAPE_G1C
           : writes_over_reads == 1 ? SHAPE_G_SINGLE
           : adjacent == 0          ? SHAPE_G_NONADJACENT
           : ranges == 0            ? SHAPE_G2_ITEM
                                    : SHAPE_G2;
}

static enum txn_order order_of(const struct cycle *cycle) {
    enum txn_order order = ORDER_NONE;
    for (uint32_t i = 0; i < cycle->count; i++) {
        if (cycle->edges[i].kind == EDGE_REALTIME) {
            return ORDER_REALTIME;
        }
        order = cycle->edges[i].kind == EDGE_PROCESS ? ORDER_PROCESS : order;
    }
    return order;
}

/* If causes determine the order of versions, a cycle is a causal conflict, whatever its shape. */
static const char *name_of(const struct search *search, const struct cycle *cycle) {
    bool is_causal = level_isolation(search->history->options->level) == ISOLATION_CAUSAL;
    for (uint32_t i = 0; i < cycle->count && is_causal; i++) {
        if (cycle->edges[i].tier == TIER_EXCLUSION) {
            return "causal conflict";
        }
    }
    return names[shape_of(cycle)][order_of(cycle)];
}

static void take_cycle(void *context, const struct cycle *cycle) {
    struct search *search = context;
    enum shape shape = shape_of(cycle);
    if (search->was_found[shape] || (shape != search->wanted && search->is_found[shape])) {
        return;
    }
    search->is_found[shape] = true;
    enum judge_level level = level_join(weakest[shape], search->floor);
    struct text *out = judgement_find(search->history->judgement, name_of(search, cycle), judge_level_names[level]);
    if (out != NULL) {
        write_cycle(search->history, out, cycle);
    }
}

static void search_shape(struct search *search, enum shape wanted, struct walk walk) {
    search->wanted = wanted;
    graph_find_cycles(&search->history->graph, walk, take_cycle, search);
}

/* Searches for all shapes that the level forbids, with edges of the given tiers and orders. */
static void search_shapes(struct search *search, enum isolation isolation, uint8_t orders, uint8_t most_tier) {
    uint8_t flow = EDGE_WW | EDGE_WR | orders, all = flow | EDGE_RW;
    memcpy(search->was_found, search->is_found, sizeof search->was_found);
    if (isolation >= ISOLATION_SNAPSHOT &&
        !graph_has_cycle(&search->history->graph, (struct walk){all, EDGE_RW, most_tier, WALK_ANY, WALK_ALL_READS})) {
        return; /* every shape is such a cycle */
    }
    search_shape(search, SHAPE_G0, (struct walk){EDGE_WW | orders, EDGE_WW, most_tier, WALK_ANY, WALK_ALL_READS});
    if (isolation >= ISOLATION_COMMITTED) {
        search_shape(search, SHAPE_G1C, (struct walk){flow, EDGE_WR, most_tier, WALK_ANY, WALK_ALL_READS});
    }
    if (isolation >= ISOLATION_SNAPSHOT) {
        search_shape(search, SHAPE_G_SINGLE, (struct walk){all, EDGE_RW, most_tier, WALK_ONE_RW, WALK_ALL_READS});
        if (!search->is_found[SHAPE_G_SINGLE]) {
            search_shape(search, SHAPE_G_NONADJACENT,
                         (struct walk){all, EDGE_RW, most_tier, WALK_NO_ADJACENT_RW, WALK_ALL_READS});
        }
    }
    if (isolation >= ISOLATION_SERIAL) {
        search_shape(search, SHAPE_G2_ITEM, (struct walk){all, EDGE_RW, most_tier, WALK_ANY, WALK_NO_RANGE});
        search_shape(search, SHAPE_G2, (struct walk){all, EDGE_RW, most_tier, WALK_ANY, WALK_SOME_RANGE});
    }
}

/* Uses the certain edges first, then gradually adds the edges that the level's guarantees imply. */
static void search_all(struct txn_history *history) {
    enum judge_level level = history->options->level;
    enum isolation isolation = level_isolation(level);
    struct search search = {.history = history, .floor = LEVEL_READ_UNCOMMITTED};
    search_shapes(&search, isolation, 0, TIER_INITIAL);
    if (isolation >= ISOLATION_SNAPSHOT && history->options->model == JUDGE_RW_REGISTER) {
        search.floor = LEVEL_SNAPSHOT_ISOLATION;
        search_shapes(&search, isolation, 0, TIER_UPDATE);
    }
    if (level_has_sessions(level)) {
        search.floor = isolation >= ISOLATION_SNAPSHOT ? LEVEL_STRONG_SESSION_SNAPSHOT_ISOLATION : level;
        search_shapes(&search, isolation, EDGE_PROCESS, TIER_PROCESS);
    }
    if (level_has_time(level)) {
        search.floor = LEVEL_STRICT_SERIALIZABLE;
        search_shapes(&search, isolation, EDGE_PROCESS | EDGE_REALTIME, TIER_REALTIME);
    }
}

/* ---- Violations that only an order of all versions shows --------------------------------------------------------- */

/* Searches for cycles that the edges of the proof close. */
static void search_proof(struct txn_history *history, enum judge_level level, const struct polygraph_proof *proof) {
    struct search search = {.history = history, .floor = level};
    uint8_t orders = (level_has_sessions(level) ? EDGE_PROCESS : 0) | (level_has_time(level) ? EDGE_REALTIME : 0);
    for (uint32_t i = 0; i < proof->count; i++) {
        graph_add(&history->graph, proof->edges[i]);
    }
    graph_sort(&history->graph);
    search_shapes(&search, level_isolation(level), orders, TIER_EXCLUSION);
}

static enum polygraph_answer refute(struct txn_history *history, enum judge_level level) {
    struct polygraph_proof proof = {0};
    enum polygraph_answer answer = polygraph_solve(history, level, history->options->max_steps, &proof);
    if (answer == POLYGRAPH_REFUTED) {
        search_proof(history, level, &proof);
    }
    free(proof.edges);
    return answer;
}

/* The serializable level with the same session guarantees. Snapshot isolation allows whatever it allows, and an order
 * of whole transactions can be easier to find. */
static enum judge_level serial_level(enum judge_level level) {
    return level_has_sessions(level) ? LEVEL_STRONG_SESSION_SERIALIZABLE : LEVEL_SERIALIZABLE;
}

static enum polygraph_answer solve(const struct txn_history *history, enum judge_level level) {
    struct polygraph_proof proof = {0};
    enum polygraph_answer answer = polygraph_solve(history, level, history->options->max_steps, &proof);
    free(proof.edges);
    return answer;
}

static void look_for_order(struct txn_history *history) {
    enum judge_level level = history->options->level;
    enum polygraph_answer answer = solve(history, level);
    bool may_be_serial = answer == POLYGRAPH_FULL && level_isolation(level) == ISOLATION_SNAPSHOT;
    if (may_be_serial && solve(history, serial_level(level)) == POLYGRAPH_SOLVED) {
        answer = POLYGRAPH_SOLVED;
    }
    if (answer == POLYGRAPH_FULL) {
        judgement_doubt(history->judgement, "The writes of some keys can have several orders, and the budget of steps "
                                            "ran out before it was clear whether one of them explains all reads.");
    }
    for (uint32_t weaker = 0; weaker <= level && answer == POLYGRAPH_REFUTED; weaker++) {
        bool is_candidate = level_isolation(weaker) >= ISOLATION_SNAPSHOT && level_includes(level, weaker);
        if (is_candidate && refute(history, weaker) == POLYGRAPH_REFUTED) {
            break;
        }
    }
}

static void look_for_causes(struct txn_history *history) {
    if (txn_look_at_causes(history)) {
        struct search search = {.history = history, .floor = LEVEL_TRANSACTIONAL_CAUSAL};
        graph_sort(&history->graph);
        search_shapes(&search, ISOLATION_CAUSAL, EDGE_PROCESS, TIER_EXCLUSION);
    }
}

enum judge_level txn_tier_level(uint8_t tier) {
    static const enum judge_level levels[] = {
        [TIER_INITIAL] = LEVEL_READ_UNCOMMITTED,
        [TIER_UPDATE] = LEVEL_SNAPSHOT_ISOLATION,
        [TIER_PROCESS] = LEVEL_STRONG_SESSION_SNAPSHOT_ISOLATION,
        [TIER_REALTIME] = LEVEL_STRICT_SERIALIZABLE,
        [TIER_EXCLUSION] = LEVEL_STRICT_SERIALIZABLE,
    };
    return levels[tier];
}

/* ---- The verdict ------------------------------------------------------------------------------------------------- */

static enum judge_level level_named(const char *name) {
    enum judge_level level = LEVEL_READ_UNCOMMITTED;
    while (strcmp(judge_level_names[level], name) != 0) {
        level++;
    }
    return level;
}

/* Drops findings that the level allows. */
static void drop_allowed(struct judgement *judgement, enum judge_level level) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        struct history_finding *finding = &judgement->findings[i];
        if (level_includes(level, level_named(finding->breaks))) {
            judgement->findings[kept++] = *finding;
            continue;
        }
        text_add(&judgement->note, "%s%s occurs (%llu), which %s allows.", judgement->note.length > 0 ? "\n" : "",
                 finding->name, (unsigned long long)finding->count, judge_level_names[level]);
        text_free(&finding->example);
    }
    judgement->finding_count = kept;
}

static void doubt_repeated_writes(struct txn_history *history) {
    for (uint32_t v = 0; v < history->version_count; v++) {
        const struct version *version = &history->versions[v];
        bool matters = version->is_read || history->options->model == JUDGE_LIST_APPEND;
        if (version->is_ambiguous && matters) {
            char key[48], value[48];
            judgement_doubt(history->judgement,
                            "%s of key %s was written several times, or is also the initial value: it is unknown which "
                            "write its readers saw.",
                            txn_show(history, version->value, value, sizeof value),
                            txn_show(history, version->key, key, sizeof key));
            return;
        }
    }
}

static bool judge_way(struct recorded *recorded, const struct judge_options *options, struct txn_way *way,
                      struct judgement *judgement, struct read_error *error) {
    struct txn_history history = {.recorded = recorded, .options = options, .judgement = judgement};
    bool is_read = txn_read_history(&history, way, error);
    if (is_read) {
        judgement->looked_at += history.txn_count;
        if (options->model == JUDGE_LIST_APPEND) {
            txn_look_at_lists(&history);
        } else {
            txn_look_at_registers(&history);
        }
        txn_look_for_vanished(&history);
        if (level_has_sessions(options->level)) {
            add_process_order(&history);
        }
        if (level_has_time(options->level)) {
            add_realtime_order(&history);
        }
        graph_sort(&history.graph);
        search_all(&history);
        drop_allowed(judgement, options->level);
        doubt_repeated_writes(&history);
        bool is_open = judgement->finding_count == 0 && judgement->verdict == VERDICT_HOLDS;
        if (is_open && level_isolation(options->level) == ISOLATION_CAUSAL) {
            look_for_causes(&history);
        } else if (is_open && level_isolation(options->level) >= ISOLATION_SNAPSHOT) {
            look_for_order(&history);
        }
    }
    txn_free_history(&history);
    return is_read;
}

bool judge_transactions(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
                        struct read_error *error) {
    struct txn_way way = {0};
    bool is_read = judge_way(recorded, options, &way, judgement, error);
    while (is_read && !judgement_has_held(judgement) && ++way.number < way.count) {
        struct judgement other = {0};
        is_read = judge_way(recorded, options, &way, &other, error);
        if (judgement_has_held(&other) || (other.finding_count == 0 && judgement->finding_count > 0)) {
            struct judgement worse = *judgement;
            *judgement = other;
            other = worse;
        }
        judgement_free(&other);
    }
    return is_read;
}
