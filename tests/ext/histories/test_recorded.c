/* Tests the reading of recorded histories, and the graphs used to judge transactions. The tests recorded_histories and
 * recorded_random check the verdicts of each model on whole histories. */
#include "sim/ext/histories/recorded/judge.h"
#include "sim/ext/models/transaction/graph.h"
#include "sim/ext/models/transaction/topology.h"

#include "sim/base/draw.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct recorded recorded;
static struct read_error error;

static bool reads(const char *text) {
    memset(&error, 0, sizeof error);
    return recorded_read(&recorded, text, strlen(text), &error);
}

static void close_history(void) {
    recorded_free(&recorded);
}

static value_id value_of(const char *text) {
    struct document document;
    struct read_error ignored;
    ck_assert_msg(document_read(&document, text, strlen(text), SYNTAX_EDN, &ignored), "%s: %s", text, ignored.text);
    value_id value = datum_value(&document, &document.data[document.first]);
    const char *shown = values_text(&document.values, value);
    value_id kept = values_add(&recorded.document.values, document.values.items[value].kind, shown, strlen(shown));
    document_free(&document);
    return kept;
}

/* ---- Values --------------------------------------------------------------------------------------------------------
 */

START_TEST(equal_values_have_one_number) {
    static const char *const equal[][2] = {{"[1 2]", "(1, 2)"},
                                           {"#{1 2}", "#{2 1}"},
                                           {"{:a 1 :b 2}", "{:b 2, :a 1}"},
                                           {"5", "5N"},
                                           {"+5", "5"},
                                           {"#inst \"x\"", "\"x\""},
                                           {"\"\\u0041\"", "\"A\""},
                                           {"nil", "nil"},
                                           {"[#_ 7 1 2]", "[1 2]"}};
    static const char *const different[][2] = {
        {"1", "\"1\""},      {":a", "\"a\""},        {"[1 2]", "[2 1]"},
        {"[1 2]", "#{1 2}"}, {"nil", "\"nil\""},     {"[\"a\" \"b\"]", "[\"a b\"]"},
        {"1", "1.0"},        {"[[1] 2]", "[1 [2]]"}, {"\\a", ":a"}};
    ck_assert(reads("[]"));
    for (size_t i = 0; i < sizeof equal / sizeof equal[0]; i++) {
        ck_assert_msg(value_of(equal[i][0]) == value_of(equal[i][1]), "%s %s", equal[i][0], equal[i][1]);
    }
    for (size_t i = 0; i < sizeof different / sizeof different[0]; i++) {
        ck_assert_msg(value_of(different[i][0]) != value_of(different[i][1]), "%s %s", different[i][0],
                      different[i][1]);
    }
    close_history();
}
END_TEST

/* ---- Events --------------------------------------------------------------------------------------------------------
 */

START_TEST(a_text_stays_where_it_is_however_many_follow) {
    struct values values;
    values_init(&values);
    const char *first = values_text(&values, values_add(&values, VALUE_KIND_STRING, "the first", 9));
    for (int64_t i = 0; i < 100000; i++) {
        values_add_integer(&values, i);
    }
    ck_assert_str_eq(first, "the first");
    ck_assert_ptr_eq(first, values_text(&values, values_add(&values, VALUE_KIND_STRING, "the first", 9)));
    values_free(&values);
}
END_TEST

START_TEST(completion_belongs_to_the_invocation_of_its_process) {
    ck_assert(reads("{:process 1, :type :invoke, :f :write, :value 1}\n"
                    "{:process 2, :type :invoke, :f :read, :value nil}\n"
                    "{:process 1, :type :ok, :f :write, :value 1}\n"
                    "{:process 2, :type :ok, :f :read, :value 1}\n"));
    ck_assert_uint_eq(recorded.count, 2);
    ck_assert_uint_eq(recorded.operations[0].invoked, 1);
    ck_assert_uint_eq(recorded.operations[0].completed, 3);
    ck_assert_uint_eq(recorded.operations[1].completed, 4);
    ck_assert_uint_eq(recorded.operations[1].event->line, 2);
    close_history();
}
END_TEST

START_TEST(unknown_outcomes_stay_open) {
    ck_assert(reads("{:process 1, :type :invoke, :f :write, :value 1}\n"
                    "{:process 1, :type :info, :f :write, :value :timed-out}\n"
                    "{:process 2, :type :invoke, :f :write, :value 2}\n"));
    for (uint32_t i = 0; i < 2; i++) {
        ck_assert_int_eq(recorded.operations[i].outcome, OUTCOME_INFO);
        ck_assert_uint_eq(recorded.operations[i].completed, POSITION_NEVER);
    }
    int64_t value;
    ck_assert(datum_integer(&recorded.document, recorded_value(&recorded.operations[0]), &value));
    ck_assert_int_eq(value, 1); /* the value is taken from the invocation */
    close_history();
}
END_TEST

START_TEST(events_without_processes_are_paired_by_what_they_do) {
    ck_assert(reads("{:type :invoke, :f :read, :value nil}\n{:type :invoke, :f :write, :value 1}\n"
                    "{:type :invoke, :f :write, :value 2}\n{:type :ok, :f :write, :value 2}\n"
                    "{:type :ok, :f :write, :value 1}\n{:type :ok, :f :read, :value 2}\n"));
    ck_assert_uint_eq(recorded.count, 3);
    ck_assert_uint_eq(recorded.operations[0].completed, 6);
    ck_assert_uint_eq(recorded.operations[1].completed, 5);
    ck_assert_uint_eq(recorded.operations[2].completed, 4);
    close_history();
}
END_TEST

START_TEST(completion_without_invocation_precedes_the_file) {
    ck_assert(
        reads("{:process 1, :type :invoke, :f :read, :value nil}\n{:process 2, :type :ok, :f :write, :value 1}\n"));
    ck_assert_uint_eq(recorded.count, 2);
    ck_assert_uint_eq(recorded.operations[0].invoked, POSITION_BEFORE);
    ck_assert_uint_eq(recorded.operations[0].completed, 2);
    ck_assert_uint_eq(recorded.operations[1].invoked, 1);
    close_history();
}
END_TEST

START_TEST(nemesis_is_no_client) {
    ck_assert(reads("[{\"process\": \"nemesis\", \"type\": \"info\", \"f\": \"kill\"},"
                    " {\"process\": 0, \"type\": \"invoke\", \"f\": \"read\", \"value\": null}]"));
    ck_assert_uint_eq(recorded.count, 1);
    ck_assert_uint_eq(recorded.skipped, 1);
    close_history();
}
END_TEST

START_TEST(operations_that_touch_are_concurrent) {
    ck_assert(reads("index,process,kind,key,value,expected,result,invoked_ns,completed_ns,outcome\n"
                    "0,1,write,7,5,0,0,100,200,ok\n1,2,read,7,0,0,0,200,300,ok\n"));
    ck_assert_uint_lt(recorded.operations[1].invoked, recorded.operations[0].completed);
    close_history();
}
END_TEST

START_TEST(nesting_is_bounded) {
    enum { DEEP = 100000 };
    char *text = malloc(DEEP + 1);
    ck_assert_ptr_nonnull(text);
    memset(text, '[', DEEP);
    text[DEEP] = '\0';
    ck_assert(!reads(text));
    ck_assert_uint_eq(error.column, DATUM_MAX_DEPTH + 1);
    close_history();
    free(text);
}
END_TEST

START_TEST(budget_makes_the_verdict_inconclusive) {
    struct judge_options options = {.model = JUDGE_MULTI_REGISTER, .max_steps = 1};
    struct judgement judgement;
    ck_assert(reads("{:process 1, :type :invoke, :f :txn, :value [[:write :x 1] [:write :y 1]]}\n"
                    "{:process 2, :type :invoke, :f :txn, :value [[:write :x 2] [:write :y 2]]}\n"
                    "{:process 1, :type :ok, :f :txn, :value [[:write :x 1] [:write :y 1]]}\n"
                    "{:process 2, :type :ok, :f :txn, :value [[:write :x 2] [:write :y 2]]}\n"));
    ck_assert(judge(&recorded, &options, &judgement, &error));
    ck_assert_int_eq(judgement.verdict, VERDICT_INCONCLUSIVE);
    judgement_free(&judgement);
    options.max_steps = 0;
    ck_assert(judge(&recorded, &options, &judgement, &error));
    ck_assert_int_eq(judgement.verdict, VERDICT_HOLDS);
    judgement_free(&judgement);
    close_history();
}
END_TEST

/* ---- Graphs --------------------------------------------------------------------------------------------------------
 */

enum { NODES = 6, PLACES = 2 * NODES };

/* Whether there is a closed walk that obeys the rule. Computes the transitive closure. */
static bool walk_exists(const struct graph *graph, struct walk walk) {
    static bool leads[PLACES][PLACES];
    bool is_doubled = walk.rule == WALK_NO_ADJACENT_RW;
    memset(leads, 0, sizeof leads);
    /* First pass: the relation; second pass: its closure, and the required edges. */
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < graph->edge_count; i++) {
            const struct edge *edge = &graph->edges[i];
            bool is_rw = edge->kind == EDGE_RW;
            for (uint32_t by_rw = 0; by_rw < (is_doubled ? 2u : 1u); by_rw++) {
                uint32_t from = edge->from * 2 + by_rw, to = edge->to * 2 + (is_doubled && is_rw);
                if ((edge->kind & walk.kinds) == 0 || (is_doubled && is_rw && by_rw == 1)) {
                    continue;
                }
                if (pass == 1 && (edge->kind & walk.first_kind) != 0 && leads[to][from]) {
                    return true;
                }
                leads[from][to] = leads[from][to] || pass == 0;
            }
        }
        for (int k = 0; pass == 0 && k < PLACES; k++) {
            for (int i = 0; i < PLACES; i++) {
                for (int j = 0; j < PLACES; j++) {
                    leads[i][j] = leads[i][j] || (leads[i][k] && leads[k][j]);
                }
            }
        }
    }
    return false;
}

struct found {
    uint32_t count, shortest;
    struct walk walk;
};

/* The edges of a cycle must be connected, and obey its rule. */
static void take(void *context, const struct cycle *cycle) {
    struct found *found = context;
    bool has_first = false;
    for (uint32_t i = 0; i < cycle->count; i++) {
        const struct edge *edge = &cycle->edges[i], *next = &cycle->edges[(i + 1) % cycle->count];
        ck_assert_uint_eq(edge->to, next->from);
        ck_assert_uint_ne(edge->kind & found->walk.kinds, 0);
        has_first = has_first || (edge->kind & found->walk.first_kind) != 0;
        bool are_adjacent = edge->kind == EDGE_RW && next->kind == EDGE_RW;
        ck_assert(found->walk.rule != WALK_NO_ADJACENT_RW || !are_adjacent);
    }
    ck_assert(has_first);
    found->count++;
}

START_TEST(cycles_are_found_where_there_are_any) {
    static const struct walk walks[] = {{EDGE_WW, EDGE_WW, 0, WALK_ANY, 0},
                                        {EDGE_WW | EDGE_WR, EDGE_WR, 0, WALK_ANY, 0},
                                        {EDGE_WW | EDGE_WR | EDGE_RW, EDGE_RW, 0, WALK_NO_ADJACENT_RW, 0},
                                        {EDGE_WW | EDGE_WR | EDGE_RW, EDGE_RW, 0, WALK_ANY, 0}};
    static const uint8_t kinds[] = {EDGE_WW, EDGE_WR, EDGE_RW};
    uint32_t with = 0, without = 0;
    for (uint64_t round = 0; round < 4000; round++) {
        struct draw draw = draw_at(draw_key(3, DRAW_TEST, 0), round);
        struct graph graph;
        graph_init(&graph, NODES);
        for (uint64_t edges = 1 + draw_below(&draw, 12); edges > 0; edges--) {
            graph_add(&graph, (struct edge){.from = (uint32_t)draw_below(&draw, NODES),
                                            .to = (uint32_t)draw_below(&draw, NODES),
                                            .kind = kinds[draw_below(&draw, 3)]});
        }
        graph_sort(&graph);
        for (size_t w = 0; w < sizeof walks / sizeof walks[0]; w++) {
            struct found found = {.walk = walks[w]};
            bool exists = walk_exists(&graph, walks[w]);
            graph_find_cycles(&graph, walks[w], take, &found);
            ck_assert_msg(exists == (found.count > 0), "round %u, walk %u", (unsigned)round, (unsigned)w);
            with += exists;
            without += !exists;
        }
        graph_free(&graph);
    }
    ck_assert_uint_gt(with, 500);
    ck_assert_uint_gt(without, 500);
}
END_TEST

static void keep_shortest(void *context, const struct cycle *cycle) {
    struct found *found = context;
    found->shortest = cycle->count;
    found->count++;
}

START_TEST(the_cycle_is_the_shortest) {
    struct graph graph;
    graph_init(&graph, 100);
    for (uint32_t i = 0; i < 100; i++) { /* a detour, and a short cut */
        graph_add(&graph, (struct edge){.from = i, .to = (i + 1) % 100, .kind = EDGE_WW});
    }
    graph_add(&graph, (struct edge){.from = 43, .to = 40, .kind = EDGE_WR});
    graph_sort(&graph);
    struct found found = {0};
    graph_find_cycles(&graph, (struct walk){EDGE_WW | EDGE_WR, EDGE_WR, 0, WALK_ANY, 0}, keep_shortest, &found);
    ck_assert_uint_eq(found.count, 1);
    ck_assert_uint_eq(found.shortest, 4);
    graph_free(&graph);
}
END_TEST

/* With helper nodes, each target is reachable from each source, but no node is reachable from itself, even if each
 * occurs twice. */
START_TEST(helper_nodes_link_all_to_all) {
    enum { COUNT = 60 };
    struct graph graph;
    uint32_t from[COUNT], to[COUNT], *queue;
    value_id after[COUNT];
    graph_init(&graph, 3 * COUNT);
    for (uint32_t i = 0; i < COUNT; i++) {
        from[i] = 2 * i;
        to[i] = 3 * ((i / (uint32_t)(1 + _i) * 7) % COUNT); /* some are also sources */
        after[i] = to[i] + 1;
    }
    graph_link_all(&graph, (struct edge){.kind = EDGE_RW}, from, COUNT, to, after, COUNT);
    ck_assert_uint_lt(graph.edge_count, 8 * COUNT);
    graph_sort(&graph);
    queue = malloc(graph.node_count * sizeof *queue);
    ck_assert_ptr_nonnull(queue);
    for (uint32_t i = 0; i < COUNT; i++) {
        bool is_reached[10 * COUNT] = {false};
        uint32_t count = 0;
        queue[count++] = from[i];
        for (uint32_t head = 0; head < count; head++) {
            bool goes_on = queue[head] == from[i] ? head == 0 : queue[head] >= graph.transaction_count;
            for (uint32_t e = graph.first[queue[head]]; goes_on && e < graph.first[queue[head] + 1]; e++) {
                uint32_t next = graph.edges[e].to;
                if (!is_reached[next]) {
                    is_reached[next] = true;
                    queue[count++] = next;
                }
                ck_assert(next >= graph.transaction_count || graph.edges[e].after == next + 1);
            }
        }
        for (uint32_t k = 0; k < COUNT; k++) {
            ck_assert_msg(is_reached[to[k]] == (to[k] != from[i]), "%u to %u", from[i], to[k]);
        }
    }
    free(queue);
    graph_free(&graph);
}
END_TEST

/* ---- Growing graphs -----------------------------------------------------------------------------------------------
 */

enum { MOST_ARROWS = 100 };

static bool has_way[NODES][NODES];

static void find_ways(const struct arrow *arrows, uint32_t count) {
    memset(has_way, 0, sizeof has_way);
    for (uint32_t i = 0; i < NODES; i++) {
        has_way[i][i] = true;
    }
    for (uint32_t length = 0; length < NODES; length++) {
        for (uint32_t a = 0; a < count; a++) {
            for (uint32_t i = 0; i < NODES; i++) {
                has_way[i][arrows[a].to] |= has_way[i][arrows[a].from];
            }
        }
    }
}

/* The order respects every arrow, and paths are found if they exist. */
static void expect_topology(struct topology *topology, const struct arrow *arrows, uint32_t count) {
    find_ways(arrows, count);
    ck_assert_uint_eq(topology->arrow_count, count);
    for (uint32_t a = 0; a < count; a++) {
        ck_assert_uint_lt(topology->place[arrows[a].from], topology->place[arrows[a].to]);
        ck_assert_uint_eq(topology->arrows[a].reason, arrows[a].reason);
    }
    for (uint32_t from = 0; from < NODES; from++) {
        ck_assert_uint_eq(topology->node_at[topology->place[from]], from);
        for (uint32_t to = 0; to < NODES; to++) {
            ck_assert_int_eq(topology_way(topology, from, to), has_way[from][to]);
            for (uint32_t node = to; has_way[from][to] && node != from;) {
                const struct arrow *arrow = &arrows[topology->reached_by[node]];
                ck_assert_uint_eq(arrow->to, node);
                node = arrow->from;
            }
        }
    }
}

static void add_arrow(struct topology *topology, struct arrow *arrows, uint32_t *count, struct arrow arrow) {
    uint32_t before[NODES], first = 0;
    memcpy(before, topology->node_at, sizeof before);
    topology->first_moved = NODES;
    topology_add(topology, arrow.from, arrow.to, arrow.level, arrow.reason);
    arrows[(*count)++] = arrow;
    while (first < NODES && before[first] == topology->node_at[first]) {
        first++;
    }
    ck_assert_uint_eq(topology->first_moved, first);
}

/* Removes those arrows of this level or above whose index is at least `first`. */
static uint32_t keep_arrows(struct arrow *arrows, uint32_t count, uint32_t first, uint32_t level) {
    uint32_t kept = first;
    for (uint32_t a = first; a < count; a++) {
        if (arrows[a].level < level) {
            arrows[kept++] = arrows[a];
        }
    }
    return kept;
}

START_TEST(a_growing_graph_keeps_its_order) {
    static const uint32_t nodes[NODES] = {3, 1, 0, 2, 5, 4};
    for (uint64_t round = 0; round < 200; round++) {
        struct draw draw = draw_at(draw_key(3, DRAW_TEST, 0), round);
        struct arrow arrows[MOST_ARROWS];
        uint32_t count = 0;
        struct topology topology;
        topology_init(&topology, NODES);
        for (uint64_t i = draw_below(&draw, 9); i > 0; i--) {
            arrows[count] =
                (struct arrow){.from = (uint32_t)draw_below(&draw, NODES), .to = (uint32_t)draw_below(&draw, NODES)};
            topology_begin_with(&topology, arrows[count].from, arrows[count].to);
            count++;
        }
        find_ways(arrows, count);
        bool has_cycle = false;
        for (uint32_t a = 0; a < count; a++) {
            has_cycle = has_cycle || has_way[arrows[a].to][arrows[a].from];
        }
        ck_assert_int_eq(topology_order(&topology, nodes), !has_cycle);
        for (uint32_t step = 0; step < 20 && !has_cycle; step++) {
            expect_topology(&topology, arrows, count);
            struct arrow arrow = {.from = (uint32_t)draw_below(&draw, NODES),
                                  .to = (uint32_t)draw_below(&draw, NODES),
                                  .level = (uint32_t)draw_below(&draw, 3),
                                  .reason = step + 10};
            if (draw_below(&draw, 5) == 0) {
                uint32_t first = (uint32_t)draw_below(&draw, count + 1);
                topology_take_back(&topology, first, arrow.level);
                count = keep_arrows(arrows, count, first, arrow.level);
            } else if (!has_way[arrow.to][arrow.from]) {
                add_arrow(&topology, arrows, &count, arrow);
            }
        }
        topology_free(&topology);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("recorded");
    TCase *reading = tcase_create("reading");
    tcase_add_test(reading, equal_values_have_one_number);
    tcase_add_test(reading, a_text_stays_where_it_is_however_many_follow);
    tcase_add_test(reading, completion_belongs_to_the_invocation_of_its_process);
    tcase_add_test(reading, unknown_outcomes_stay_open);
    tcase_add_test(reading, events_without_processes_are_paired_by_what_they_do);
    tcase_add_test(reading, completion_without_invocation_precedes_the_file);
    tcase_add_test(reading, nemesis_is_no_client);
    tcase_add_test(reading, operations_that_touch_are_concurrent);
    tcase_add_test(reading, nesting_is_bounded);
    tcase_add_test(reading, budget_makes_the_verdict_inconclusive);
    suite_add_tcase(suite, reading);
    TCase *graphs = tcase_create("graphs");
    tcase_add_test(graphs, cycles_are_found_where_there_are_any);
    tcase_add_test(graphs, the_cycle_is_the_shortest);
    tcase_add_loop_test(graphs, helper_nodes_link_all_to_all, 0, 2);
    tcase_add_test(graphs, a_growing_graph_keeps_its_order);
    suite_add_tcase(suite, graphs);
    return suite;
}
