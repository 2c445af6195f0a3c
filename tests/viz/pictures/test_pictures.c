/* Every picture of several made-up runs: no label overlaps another or is cut off, in light and dark, large and
 * small. */
#include "tests/viz/made_facts.h"
#include "viz/run/replay/scene.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct made_shape usual = {.nodes = 5,
                                        .systems = 1,
                                        .clients = 20,
                                        .operations = 30000,
                                        .faults = 2,
                                        .leaderships = 3,
                                        .is_cut = true,
                                        .transits = 40};

static const struct made_shape shapes[] = {
    {.nodes = 5,
     .systems = 1,
     .clients = 20,
     .operations = 30000,
     .faults = 2,
     .leaderships = 3,
     .is_cut = true,
     .transits = 40},
    {.nodes = 3, .systems = 1, .clients = 1, .operations = 30, .faults = 12, .leaderships = 12, .transits = 3},
    {.nodes = 5,
     .systems = 1,
     .regions = 5,
     .clients = 50,
     .operations = 5000,
     .faults = 1,
     .leaderships = 2,
     .is_cut = true,
     .transits = 60},
    {.nodes = 9, .systems = 3, .clients = 7, .operations = 5000, .faults = 5, .leaderships = 40, .transits = 100},
    {.nodes = 100,
     .systems = 1,
     .regions = 4,
     .clients = 400,
     .operations = 5000,
     .faults = 900,
     .leaderships = 2000,
     .transits = 2000},
    {.nodes = 40,
     .systems = 12,
     .clients = 3,
     .operations = 500,
     .faults = 1,
     .leaderships = 2,
     .is_cut = true,
     .transits = 10},
    {.nodes = 3000, .systems = 2, .clients = 10, .operations = 100, .transits = 500},
    {.nodes = 1, .systems = 1, .clients = 1, .operations = 1},
    {.nodes = 2,
     .systems = 1,
     .clients = 0,
     .title = "A title that is so long that no page of a usual width could ever hold it in one line, however hard it "
              "tried, so "
              "that it has to be shortened somewhere, and somebody has to see to it that it is"},
};
enum { SHAPES = sizeof shapes / sizeof shapes[0] };

static const struct {
    double width, height;
    enum theme theme;
} pages[] = {{1600, 900, THEME_LIGHT}, {800, 450, THEME_DARK}, {400, 600, THEME_LIGHT}};

static struct canvas *draw(const char *name, const struct made *made, double width, double height, enum theme theme) {
    struct canvas *canvas = canvas_new(CANVAS_PNG, width, height, theme, "test");
    picture_draw(canvas, picture_find(name), &made->data);
    return canvas;
}

START_TEST(no_label_meets_another_or_is_cut_off) {
    struct made *made = made_new(&shapes[_i]);
    for (uint32_t p = 0; p < picture_count; p++) {
        for (size_t page = 0; page < sizeof pages / sizeof pages[0]; page++) {
            struct text report = {0};
            struct canvas *canvas =
                draw(pictures[p].name, made, pages[page].width, pages[page].height, pages[page].theme);
            ck_assert_msg(label_faults(canvas, &report) == 0, "shape %d, %s at %.0fx%.0f:\n%s", _i, pictures[p].name,
                          pages[page].width, pages[page].height, report.bytes);
            ck_assert_uint_gt(canvas_label_count(canvas), 1);
            text_free(&report);
            canvas_free(canvas);
        }
    }
    made_free(made);
}
END_TEST

START_TEST(empty_runs_say_so) {
    static const struct {
        const char *picture, *label;
    } expected[] = {
        {"stage", "there are no nodes"},
        {"space-time", "nothing happened in this period"},
        {"latency", "no operation succeeded after the warm-up"},
        {"tail", "no operation succeeded after the warm-up"},
        {"latency-over-time", "no request ended after the warm-up"},
        {"availability", "no operations: the scenario has no workload"},
        {"staleness", "no read can be checked: the workload never reads what it wrote"},
        {"elections", "this run had no leader"},
        {"messages", "no messages were sent to consumers"},
        {"message-lives", "no messages were sent to consumers"},
        {"message-places", "no message was handled"},
        {"load", "no operations: the scenario has no workload"},
        {"architecture", "not called"},
        {"pacelc", "this run had no partition, or no clients during it"},
        {"waterfall", "no operation succeeded after the warm-up"},
    };
    struct made_shape nothing = {.systems = 1};
    struct made *made = made_new(&nothing);
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        struct canvas *canvas = draw(expected[i].picture, made, 800, 450, THEME_LIGHT);
        ck_assert_msg(has_label(canvas, expected[i].label), "%s does not say: %s", expected[i].picture,
                      expected[i].label);
        canvas_free(canvas);
    }
    for (uint32_t p = 0; p < picture_count; p++) {
        struct text report = {0};
        struct canvas *canvas = draw(pictures[p].name, made, 800, 450, THEME_LIGHT);
        ck_assert_msg(label_faults(canvas, &report) == 0, "%s: %s", pictures[p].name, report.bytes);
        canvas_free(canvas);
        text_free(&report);
    }
    made_free(made);
}
END_TEST

START_TEST(faults_stand_where_they_happened) {
    struct made *made = made_new(&usual);
    struct canvas *canvas = draw("latency-over-time", made, 1600, 900, THEME_LIGHT);
    const struct label *first = find_label(canvas, "fault-1"), *second = find_label(canvas, "fault-2");
    const struct label *twenty = find_label(canvas, "20 s"), *forty = find_label(canvas, "40 s");
    ck_assert(first != NULL && second != NULL && twenty != NULL && forty != NULL);
    /* The bands begin at 20 s and 40 s. A name starts 6 pixels into its band, and a tick's label is centred. */
    ck_assert_double_eq_tol(first->rect.x - 6, twenty->rect.x + twenty->rect.width / 2, 2);
    ck_assert_double_eq_tol(second->rect.x - 6, forty->rect.x + forty->rect.width / 2, 2);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(cluster_view_names_nodes_terms_logs_and_clients) {
    struct made *made = made_new(&usual);
    struct canvas *canvas = draw("stage", made, 1600, 900, THEME_LIGHT);
    static const char *const labels[] = {"store/1",           "store/5",         "term 1234",     "1,234,567",
                                         "20 clients",        "partition",       "leader: crown", "down: a cross",
                                         "candidate: dashed", "paused: two bars"};
    for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++) {
        ck_assert_msg(has_label(canvas, labels[i]), "the cluster view does not show: %s", labels[i]);
    }
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(load_tells_rates_and_how_busy_cores_were) {
    struct made *made = made_new(&usual);
    struct canvas *canvas = draw("load", made, 1600, 900, THEME_LIGHT);
    ck_assert(has_label(canvas, "store/3"));
    ck_assert(has_label(canvas, "24.6%")); /* for the third node */
    ck_assert(has_label(canvas, "no service time"));
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(axes_carry_units) {
    struct made *made = made_new(&usual);
    struct canvas *canvas = draw("latency", made, 1600, 900, THEME_LIGHT);
    ck_assert(has_label(canvas, "1 ms"));
    ck_assert(has_label(canvas, "100%"));
    ck_assert(has_label(canvas, "0%"));
    ck_assert(has_label(canvas, "latency, logarithmic"));
    canvas_free(canvas);
    made_free(made);
}
END_TEST

/* 300 steps, each a microsecond longer than the one before. */
START_TEST(a_waterfall_says_what_it_leaves_out) {
    enum { STEPS = 300 };
    struct span items[STEPS + 1] = {{.name = "append", .parent = UINT32_MAX, .part = PART_COUNT, .status = SPAN_OK}};
    struct spans spans = {.index = 7, .items = items, .count = STEPS + 1};
    items[0].place = "client/1";
    for (int i = 1; i <= STEPS; i++) {
        items[i] = (struct span){.name = "a message with a long name to a node with a long name, too",
                                 .part = (enum part)(i % PART_COUNT),
                                 .depth = (uint32_t)(1 + i % 9),
                                 .from = items[i - 1].part == PART_COUNT ? 0 : items[i - 1].until,
                                 .place = "a-store-with-a-long-name/1"};
        items[i].until = items[0].until = items[i].from + i * SIM_MICROSECOND;
    }
    for (size_t page = 0; page < sizeof pages / sizeof pages[0]; page++) {
        struct text report = {0};
        struct canvas *canvas =
            canvas_new(CANVAS_PNG, pages[page].width, pages[page].height, pages[page].theme, "test");
        waterfall_draw(canvas, (struct rect){20, 20, pages[page].width - 40, pages[page].height - 40}, &spans);
        ck_assert_msg(label_faults(canvas, &report) == 0, "%s", report.bytes);
        ck_assert(has_label(canvas, "300 µs") && !has_label(canvas, "1 µs"));
        text_free(&report);
        canvas_free(canvas);
    }
}
END_TEST

static int ascending(const void *a, const void *b) {
    double one = *(const double *)a, other = *(const double *)b;
    return one < other ? -1 : one > other;
}

/* The expected values of a column, found by going through all samples. */
static void check_column(const struct sample *samples, size_t count, double from, double until, bool is_last,
                         const struct column *column) {
    double *values = malloc((count + 1) * sizeof *values);
    size_t own = 0;
    ck_assert_ptr_nonnull(values);
    for (size_t i = 0; i < count; i++) {
        if (samples[i].at >= from && (samples[i].at < until || (is_last && samples[i].at <= until))) {
            values[own++] = samples[i].value;
        }
    }
    qsort(values, own, sizeof *values, ascending);
    ck_assert_uint_eq(column->count, own);
    if (own > 0) {
        ck_assert(column->least == values[0] && column->most == values[own - 1]);
        ck_assert(column->p50 == values[(own + 1) / 2 - 1]);
        ck_assert(column->p99 == values[(own * 99 + 99) / 100 - 1]);
    }
    free(values);
}

START_TEST(a_million_operations_are_reduced_without_a_lie) {
    enum { COLUMNS = 64 };
    struct made_shape large = usual;
    large.operations = 1000000;
    struct made *made = made_new(&large);
    size_t count;
    struct sample *samples = fact_latencies(&made->facts, GROUP_READS, true, &count);
    double seconds = fact_seconds(made->facts.duration);
    struct column *columns = reduce_samples(samples, count, 0, seconds, COLUMNS);
    ck_assert_uint_gt(count, 400000);
    for (int c = 0; c < COLUMNS; c++) { /* 60 s in 64 parts, so the boundaries are exact */
        check_column(samples, count, seconds * c / COLUMNS, seconds * (c + 1) / COLUMNS, c + 1 == COLUMNS, &columns[c]);
    }
    free(columns);
    free(samples);
    made_free(made);
}
END_TEST

START_TEST(one_slow_operation_in_a_million_is_seen) {
    struct made_shape large = usual;
    large.operations = 1000000;
    struct made *made = made_new(&large);
    struct operation *operations = (struct operation *)(uintptr_t)made->facts.operations;
    static const char *const names[] = {"latency", "tail", "latency-over-time"};
    operations[500000].outcome = OUTCOME_OK;
    operations[500000].completed = operations[500000].invoked + 9 * SIM_SECOND;
    made_renew(made);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct canvas *canvas = draw(names[i], made, 1600, 900, THEME_LIGHT);
        ck_assert_msg(has_label(canvas, "10 s"), "%s does not reach to the slowest", names[i]);
        canvas_free(canvas);
    }
    made_free(made);
}
END_TEST

START_TEST(causal_past_is_what_messages_carry) {
    /* a -> b arrives at 20, and b -> c, sent at 30, arrives at 40. So at 50, c knows a's events up to 10, and b's up to
     * 30. c -> a arrives too late, d -> c is lost, and a -> d has no effect on c. */
    static const struct message_transit transits[] = {
        {.sent = 10, .ends = 20, .from = 0, .to = 1, .type = "m"},
        {.sent = 12, .ends = 60, .from = 0, .to = 1, .type = "m"},
        {.sent = 15, .ends = 35, .from = 3, .to = 2, .type = "m", .fate = FATE_LOST_AT_ARRIVAL},
        {.sent = 16, .ends = 18, .from = 0, .to = 3, .type = "m"},
        {.sent = 30, .ends = 40, .from = 1, .to = 2, .type = "m"},
        {.sent = 45, .ends = 55, .from = 2, .to = 0, .type = "m"},
    };
    static const char *const names[] = {"a", "b", "c", "d"};
    struct trace_slice slice = {.until = 100,
                                .transits = transits,
                                .transit_count = 6,
                                .names = names,
                                .node_count = 4,
                                .has_chosen = true,
                                .chosen_node = 2,
                                .chosen_at = 50};
    sim_time horizons[4];
    bool has_effect[6];
    trace_slice_causal_past(&slice, horizons, has_effect);
    ck_assert_int_eq(horizons[0], 10);
    ck_assert_int_eq(horizons[1], 30);
    ck_assert_int_eq(horizons[2], 50);
    ck_assert_int_eq(horizons[3], -1);
    static const bool expected[] = {true, false, false, false, true, false};
    ck_assert_mem_eq(has_effect, expected, sizeof expected);
}
END_TEST

START_TEST(the_past_of_all_participants_in_a_violation_counts) {
    /* c votes for a, forgets it, and votes for b, so both become leader. */
    static const struct message_transit transits[] = {
        {.sent = 10, .ends = 50, .from = 2, .to = 0, .type = "vote"},
        {.sent = 20, .ends = 30, .from = 2, .to = 1, .type = "vote"},
    };
    static const char *const names[] = {"a", "b", "c"};
    struct trace_slice slice = {.until = 100,
                                .transits = transits,
                                .transit_count = 2,
                                .names = names,
                                .node_count = 3,
                                .has_chosen = true,
                                .chosen_node = 0,
                                .chosen_at = 50,
                                .others = {{.node = 1, .at = 40}},
                                .other_count = 1};
    sim_time horizons[3];
    bool has_effect[2];
    trace_slice_causal_past(&slice, horizons, has_effect);
    ck_assert(has_effect[0] && has_effect[1]);
    ck_assert_int_eq(horizons[1], 40);
    ck_assert_int_eq(horizons[2], 20);
}
END_TEST

START_TEST(a_violation_names_the_participants_and_their_times) {
    struct made *made = made_new(&usual);
    struct scene_wish wish = {.at = 45 * SIM_SECOND};
    struct check_result result = {0};
    verdict_name_node(&result, 1, 201500032);
    verdict_name_node(&result, 0, wish.at);
    verdict_name_reply(&result,
                       &(struct operation){.process = 2, .outcome = OUTCOME_OK, .completed = 1600 * SIM_MILLISECOND});
    verdict_name_sending(&result, &(struct operation){.process = 3998});
    verdict_name_node(&result, NODE_NONE, 5);
    scene_add_violation_context(&wish, &made->facts, &result);
    ck_assert_uint_eq(wish.other_count, 3);
    ck_assert(wish.others[0].node == 1 && wish.others[0].at == 201500032);
    ck_assert(wish.others[1].node == 0 && wish.others[1].at == wish.at);
    ck_assert(wish.others[2].node == made->facts.node_count + 2 && wish.others[2].at == 1600 * SIM_MILLISECOND);
    ck_assert_int_eq(wish.fault, 40 * SIM_SECOND);
    made_free(made);
}
END_TEST

/* The picture marks each reply of the counterexample, and selects the deciding event. */
START_TEST(what_decided_a_late_failure_is_drawn_with_the_answers_it_names) {
    struct made *made = made_new(&usual);
    const struct operation *lost = &made->facts.operations[0];
    while (lost->outcome != OUTCOME_OK) {
        lost++;
    }
    char label[48], asked[32];
    struct check_result result = {0};
    verdict_name_reply(&result, lost);
    made->facts.violation = &result;
    struct scene_wish wish = scene_of_decision(&made->facts, lost->completed + SIM_MILLISECOND, 1);
    ck_assert(wish.chosen == 1 && wish.chosen_is_now && wish.at == lost->completed + SIM_MILLISECOND);
    ck_assert_uint_ge(wish.other_count, 1);
    ck_assert(wish.others[0].node == made->facts.node_count + lost->process && wish.others[0].at == lost->completed);
    operation_print((enum operation_kind)lost->kind, lost->key, asked, sizeof asked);
    snprintf(label, sizeof label, "reply: %s", asked);
    ck_assert_str_eq(wish.others[0].label, label);
    made->facts.violation = NULL;
    made_free(made);
}
END_TEST

START_TEST(a_picture_of_what_decided_a_failure_names_it) {
    struct made *made = made_new(&usual);
    made->slice.failure = "no-lost-writes is violated at the end";
    struct canvas *canvas = draw("space-time", made, 1600, 900, THEME_LIGHT);
    ck_assert(has_label(canvas, "What led to it: no-lost-writes is violated at the end"));
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(markup_of_every_picture_is_bounded_and_well_formed) {
    struct made *made = made_new(&shapes[_i]);
    for (uint32_t p = 0; p < picture_count; p++) {
        struct text bytes = {0}, error = {0};
        char problem[128];
        struct canvas *canvas = canvas_new(CANVAS_MARKUP, 1080, 600, THEME_LIGHT, pictures[p].name);
        picture_draw(canvas, &pictures[p], &made->data);
        ck_assert(canvas_finish(canvas, &bytes, &error));
        ck_assert_msg(is_well_formed(bytes.bytes, problem, sizeof problem), "%s: %s", pictures[p].name, problem);
        ck_assert_msg(bytes.length < 700000, "%s has %zu bytes", pictures[p].name, bytes.length);
        canvas_free(canvas);
        text_free(&bytes);
    }
    made_free(made);
}
END_TEST

START_TEST(clients_do_not_know_what_another_client_knows) {
    /* Client 1 (endpoint 1) gets a message from node 0. Client 2 (endpoint 2) sends it a request later. No effect
     * passes between the clients. */
    static const struct message_transit transits[] = {
        {.sent = 10, .ends = 20, .from = 0, .to = 1, .type = "reply"},
        {.sent = 25, .ends = 40, .from = 2, .to = 0, .type = "request"},
    };
    static const char *const names[] = {"a"};
    struct trace_slice slice = {.until = 100,
                                .transits = transits,
                                .transit_count = 2,
                                .names = names,
                                .node_count = 1,
                                .has_chosen = true,
                                .chosen_node = 0,
                                .chosen_at = 50};
    sim_time horizons[1];
    bool has_effect[2];
    trace_slice_causal_past(&slice, horizons, has_effect);
    ck_assert(!has_effect[0] && has_effect[1]);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("pictures");
    TCase *tests = tcase_create("pictures");
    tcase_set_timeout(tests, 120);
    tcase_add_loop_test(tests, no_label_meets_another_or_is_cut_off, 0, SHAPES);
    tcase_add_loop_test(tests, markup_of_every_picture_is_bounded_and_well_formed, 0, SHAPES);
    tcase_add_test(tests, a_waterfall_says_what_it_leaves_out);
    tcase_add_test(tests, empty_runs_say_so);
    tcase_add_test(tests, faults_stand_where_they_happened);
    tcase_add_test(tests, cluster_view_names_nodes_terms_logs_and_clients);
    tcase_add_test(tests, load_tells_rates_and_how_busy_cores_were);
    tcase_add_test(tests, axes_carry_units);
    tcase_add_test(tests, a_million_operations_are_reduced_without_a_lie);
    tcase_add_test(tests, one_slow_operation_in_a_million_is_seen);
    tcase_add_test(tests, causal_past_is_what_messages_carry);
    tcase_add_test(tests, the_past_of_all_participants_in_a_violation_counts);
    tcase_add_test(tests, a_violation_names_the_participants_and_their_times);
    tcase_add_test(tests, a_picture_of_what_decided_a_failure_names_it);
    tcase_add_test(tests, what_decided_a_late_failure_is_drawn_with_the_answers_it_names);
    tcase_add_test(tests, clients_do_not_know_what_another_client_knows);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
