/* What pictures must not claim: peaks before their cause, mixtures that were never measured, colours without a name,
 * or a part as if it were the whole. */
#include "tests/viz/made_facts.h"
#include "tests/viz/made_many.h"
#include "viz/charts/charts.h"
#include "viz/charts/cluster/enclosure.h"
#include "viz/charts/messages/message_key.h"
#include "viz/charts_many/charts_many.h"
#include "viz/run/pipeline.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_POINTS = 4000 };

static struct canvas *draw(const char *name, struct made *made, enum canvas_form form) {
    made_renew(made);
    struct canvas *canvas = canvas_new(form, 800, 450, THEME_LIGHT, "test");
    picture_draw(canvas, picture_find(name), &made->data);
    return canvas;
}

static struct text markup_of(struct canvas *canvas) {
    struct text bytes = {0}, error = {0};
    ck_assert(canvas_finish(canvas, &bytes, &error));
    return bytes;
}

/* Reads the points of a path in the markup, starting just after its d=". */
static uint32_t read_path(const char *path, struct point *points) {
    uint32_t count = 0;
    while (*path != '"' && *path != 'Z' && count < MOST_POINTS) {
        char *end;
        path += *path == 'M' || *path == 'L' || *path == ' ';
        points[count].x = strtod(path, &end);
        ck_assert(end != path && *end == ' ');
        points[count++].y = strtod(end + 1, &end);
        path = end;
    }
    return count;
}

/* The points of the next path with this attribute; returns 0 if there is no such path. */
static uint32_t next_path(const char **markup, const char *attribute, struct point *points) {
    const char *path;
    while ((path = strstr(*markup, "<path d=\"")) != NULL) {
        const char *end = strstr(path, "/>"), *found = strstr(path, attribute);
        *markup = end;
        if (found != NULL && found < end) {
            return read_path(path + strlen("<path d=\""), points);
        }
    }
    return 0;
}

START_TEST(slices_end_at_round_times) {
    static const struct {
        double length, most, seconds;
        uint32_t count;
    } cases[] = {{60, 200, 0.5, 120}, {60, 120, 0.5, 120},  {60, 119, 1, 60},
                 {10, 99, 0.2, 50},   {0.013, 5, 0.005, 3}, {3600, 300, 20, 180}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct slices slices = slices_of(cases[i].length, cases[i].most);
        ck_assert_double_eq_tol(slices.seconds, cases[i].seconds, 1e-12);
        ck_assert_uint_eq(slices.count, cases[i].count);
    }
    /* A rate over the tiny slice at the end of 60.01 s would show a peak that never existed. */
    struct slices slices = slices_of(60.01, 120);
    ck_assert_double_eq(slice_length(slices, 59, 60.01), 1);
    ck_assert(slices.count == 61 && isnan(slice_length(slices, 60, 60.01)));
    ck_assert_double_eq_tol(slice_length(slices_of(60.5, 120), 60, 60.5), 0.5, 1e-9);
}
END_TEST

START_TEST(a_peak_does_not_begin_before_its_fault) {
    struct made_shape shape = {.nodes = 3, .systems = 1, .clients = 1, .operations = 60000, .faults = 2};
    struct made *made = made_new(&shape);
    struct operation *operations = (struct operation *)(uintptr_t)made->facts.operations;
    sim_time fault = made->facts.faults[0].from;
    for (uint32_t i = 0; i < made->facts.operation_count; i++) {
        bool is_slow = operations[i].invoked >= fault && operations[i].invoked < fault + SIM_SECOND / 5;
        operations[i].kind = OP_WRITE;
        operations[i].completed = operations[i].invoked + (is_slow ? 500 : 2) * SIM_MILLISECOND;
    }
    struct canvas *canvas = draw("latency-over-time", made, CANVAS_MARKUP);
    const struct label *tick = find_label(canvas, "20 s"), *fast = find_label(canvas, "10 ms");
    ck_assert(tick != NULL && fast != NULL && fault == 20 * SIM_SECOND);
    double at = tick->rect.x + tick->rect.width / 2, level = fast->rect.y;
    struct text markup = markup_of(canvas);
    const char *rest = markup.bytes;
    struct point points[MOST_POINTS];
    uint32_t peaks = 0, count;
    while ((count = next_path(&rest, "s-orange", points)) > 0) {
        for (uint32_t i = 0; i < count; i++) {
            ck_assert_msg(points[i].y > level || points[i].x > at - 1.5, "a peak at %f, the fault is at %f",
                          points[i].x, at);
            peaks += points[i].y < level;
        }
    }
    ck_assert_uint_gt(peaks, 0);
    text_free(&markup);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(near_and_far_clients_are_two_bands) {
    struct made_shape shape = {.nodes = 3, .systems = 1, .clients = 2, .operations = 60000};
    struct made *made = made_new(&shape);
    struct operation *operations = (struct operation *)(uintptr_t)made->facts.operations;
    for (uint32_t i = 0; i < made->facts.operation_count; i++) {
        operations[i].kind = OP_WRITE;
        operations[i].outcome = OUTCOME_OK;
        operations[i].completed = operations[i].invoked + (i % 2 == 0 ? 2 : 500) * SIM_MILLISECOND;
    }
    struct canvas *canvas = draw("latency-over-time", made, CANVAS_MARKUP);
    const struct label *low = find_label(canvas, "10 ms"), *high = find_label(canvas, "100 ms");
    ck_assert(low != NULL && high != NULL);
    double upper = high->rect.y + high->rect.height, lower = low->rect.y;
    struct text markup = markup_of(canvas);
    const char *rest = markup.bytes;
    struct point points[MOST_POINTS];
    uint32_t near = 0, far = 0, count;
    while ((count = next_path(&rest, "s-orange", points)) > 0) {
        for (uint32_t i = 0; i < count; i++) {
            ck_assert_msg(points[i].y < upper || points[i].y > lower, "something between the bands");
            near += points[i].y > lower;
            far += points[i].y < upper;
        }
    }
    ck_assert(near > 0 && far > 0);
    text_free(&markup);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

static uint32_t count_hanging(struct made *made) {
    made_renew(made);
    struct fact_outcomes *all = fact_outcomes(&made->facts, 0, made->facts.duration, 1);
    const uint32_t count = all->waited;
    free(all);
    return count;
}

START_TEST(an_outcome_is_shown_at_its_start_and_a_rate_at_its_end) {
    static const struct {
        sim_time invoked_s, completed_s; /* -1: never */
        enum outcome outcome;
    } given[] = {{9, 11, OUTCOME_OK}, {12, 22, OUTCOME_INFO}, {45, -1, OUTCOME_INFO}, {59, -1, OUTCOME_INFO}};
    struct made *made = made_new(&(struct made_shape){.nodes = 1, .systems = 1, .clients = 1, .operations = 4});
    struct operation *operations = (struct operation *)(uintptr_t)made->facts.operations;
    for (size_t i = 0; i < sizeof given / sizeof given[0]; i++) {
        operations[i].kind = OP_WRITE;
        operations[i].outcome = (uint8_t)given[i].outcome;
        operations[i].invoked = given[i].invoked_s * SIM_SECOND;
        operations[i].completed = given[i].completed_s < 0 ? SIM_NEVER : given[i].completed_s * SIM_SECOND;
    }
    facts_take_hanging(&made->facts);
    const struct slices slices = {.seconds = 10, .count = 6};
    /* The last operation has waited for less time than a success took, so it does not hang. */
    const struct fact_outcomes expected[6] = {[0] = {.ok = 1}, [1] = {.failed = 1}, [4] = {.waited = 1}};
    made_renew(made);
    struct fact_outcomes *outcomes = fact_slice_outcomes(&made->facts, slices);
    double *rates = fact_success_rates(&made->facts, slices);
    ck_assert_mem_eq(outcomes, expected, sizeof expected);
    ck_assert_double_eq(rates[0], 0);
    ck_assert_double_eq_tol(rates[1], 0.1, 1e-12);
    ck_assert_uint_eq(count_hanging(made), 1);
    /* Half a second is no hang, however quick the successes are. */
    operations[0].completed = operations[0].invoked + SIM_MILLISECOND;
    operations[3].invoked = made->facts.duration - SIM_SECOND / 2;
    facts_take_hanging(&made->facts);
    ck_assert_uint_eq(count_hanging(made), 1);
    /* A success that has waited for an earlier outage does not hide a wait of 15 s. */
    operations[0].completed = operations[0].invoked + 30 * SIM_SECOND;
    operations[1].outcome = OUTCOME_OK;
    operations[1].completed = operations[1].invoked + SIM_MILLISECOND;
    facts_take_hanging(&made->facts);
    ck_assert_uint_eq(count_hanging(made), 1);
    free(outcomes);
    free(rates);
    made_free(made);
}
END_TEST

START_TEST(a_time_without_a_leader_counts_if_it_never_ends) {
    struct made *made = made_new(&(struct made_shape){.nodes = 3, .systems = 1, .clients = 1, .leaderships = 1});
    struct leadership *leadership = (struct leadership *)(uintptr_t)made->facts.leaderships;
    leadership->from = SIM_SECOND;
    leadership->until = 45 * SIM_SECOND;
    struct canvas *canvas = draw("elections", made, CANVAS_MARKUP);
    struct text markup = markup_of(canvas);
    ck_assert_ptr_nonnull(strstr(markup.bytes, "at least 15 s"));
    text_free(&markup);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(a_single_operation_is_seen) {
    static const char *const names[] = {"latency-over-time", "latency", "tail", "timeline"};
    struct made_shape shape = {.nodes = 1, .systems = 1, .clients = 1, .operations = 1};
    struct made *made = made_new(&shape);
    struct operation *operation = (struct operation *)(uintptr_t)made->facts.operations;
    operation->outcome = OUTCOME_OK;
    operation->kind = OP_WRITE;
    operation->invoked = 8 * SIM_SECOND;
    operation->completed = operation->invoked + 20 * SIM_MILLISECOND;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct canvas *canvas = draw(names[i], made, CANVAS_MARKUP);
        for (uint32_t l = 0; l < canvas_label_count(canvas); l++) {
            const char *text = canvas_label(canvas, l)->text;
            ck_assert_msg(strchr(text, '%') == NULL || strtod(text, NULL) <= 100, "%s says %s", names[i], text);
        }
        struct text markup = markup_of(canvas);
        const char *rest = markup.bytes;
        struct point points[MOST_POINTS];
        uint32_t count, lines = 0;
        while ((count = next_path(&rest, "s-orange", points)) > 0) {
            lines += count > 1 && hypot(points[count - 1].x - points[0].x, points[count - 1].y - points[0].y) >= 2;
        }
        ck_assert_msg(lines > 0, "%s shows no operation", names[i]);
        text_free(&markup);
        canvas_free(canvas);
    }
    made_free(made);
}
END_TEST

START_TEST(a_pareto_front_is_a_staircase) {
    static const struct many_shape shape = {.points = 12, .runs = 5};
    static const char *const pairs[][2] = {{"write.latency.p50", "messages_per_op"},
                                           {"write.availability", "read.stale.share"}};
    for (int p = 0; p < 2; p++) {
        struct many *many = made_many(&shape);
        struct many_choice choice = {pairs[p], 2, NULL};
        struct canvas *canvas = canvas_new(CANVAS_MARKUP, 800, 450, THEME_LIGHT, "test");
        /* Each point is better in one metric and worse in another, so all are on the Pareto front. */
        for (uint32_t i = 0; i < many->metric_count; i++) {
            for (uint32_t k = 0; k < many->point_count; k++) {
                bool is_falling = strcmp(many->metrics[i].name, pairs[0][1]) == 0;
                double value = 0.1 + 0.01 * (is_falling ? many->point_count - k : k);
                many->metrics[i].values[k].mean = value;
                many->metrics[i].values[k].low = many->metrics[i].values[k].high = value;
            }
        }
        pareto_draw(canvas, (struct rect){0, 0, 800, 450}, many, &choice);
        struct text markup = markup_of(canvas);
        const char *rest = markup.bytes;
        struct point points[MOST_POINTS];
        uint32_t count = next_path(&rest, "dasharray", points);
        ck_assert_uint_eq(count, 2 * many->point_count - 1);
        for (uint32_t i = 1; i < count; i++) {
            bool is_level = fabs(points[i].y - points[i - 1].y) < 0.2,
                 is_upright = fabs(points[i].x - points[i - 1].x) < 0.2;
            ck_assert_msg(is_level || is_upright, "from %f,%f to %f,%f", points[i - 1].x, points[i - 1].y, points[i].x,
                          points[i].y);
        }
        text_free(&markup);
        canvas_free(canvas);
        many_free(many);
    }
}
END_TEST

START_TEST(an_expected_violation_is_the_headline) {
    struct made_shape shape = {.nodes = 3, .systems = 1, .clients = 1, .operations = 10};
    struct made *made = made_new(&shape);
    made->facts.verdict = VERDICT_HOLDS;
    for (int i = 0; i < 2; i++) {
        made->facts.has_violation = i == 1;
        struct canvas *canvas = draw("overview", made, CANVAS_PNG);
        ck_assert(has_label(canvas, "HOLDS") == (i == 0));
        ck_assert(has_label(canvas, "VIOLATED, as expected") == (i == 1));
        canvas_free(canvas);
    }
    made_free(made);
}
END_TEST

START_TEST(each_objective_has_its_own_budget) {
    struct budget_point points[] = {{0, 1}, {4 * SIM_SECOND, 0.5}};
    struct budget budget = {.asked = 10, .bad = 1, .left = 0.5, .points = points, .point_count = 2};
    struct objective_config objective = {.share = 0.99, .period = 10 * SIM_SECOND};
    struct fact_budget budgets[] = {{&budget, &objective, "buyers"}, {&budget, &objective, "browsers"}};
    struct made_shape shape = {.nodes = 3, .systems = 1, .clients = 1, .operations = 10};
    struct made *made = made_new(&shape);
    made->facts.budgets = budgets;
    made->facts.budget_count = 2;
    for (int i = 0; i < 2; i++) {
        bool has_room = i == 0;
        struct canvas *canvas = canvas_new(CANVAS_PNG, 800, has_room ? 450 : 260, THEME_LIGHT, "test");
        struct text report = {0};
        picture_draw(canvas, picture_find("budget"), &made->data);
        ck_assert(has_label(canvas, "Error budget left of buyers"));
        ck_assert(has_label(canvas, "Error budget left of browsers") == has_room);
        ck_assert(has_label(canvas, "no room for 1 more objectives; make the picture taller") == !has_room);
        ck_assert_msg(label_faults(canvas, &report) == 0, "%s", report.bytes);
        canvas_free(canvas);
        text_free(&report);
    }
    made_free(made);
}
END_TEST

START_TEST(what_has_a_colour_has_its_name) {
    static const char *const types[] = {"one.with.a.long.name", "two", "three.is.long.too", "four"};
    static const uint32_t counts[] = {4, 9, 1, 6};
    struct message_transit transits[20];
    uint32_t count = 0;
    for (int t = 0; t < 4; t++) {
        for (uint32_t i = 0; i < counts[t]; i++) {
            transits[count++] = (struct message_transit){.type = types[t]};
        }
    }
    struct fact_message known[] = {{.name = "four", .family = 1},
                                   {.name = "two", .family = 2},
                                   {.name = "two.back", .family = 2, .is_answer = true}};
    struct facts facts = {.messages = known, .message_count = 3};
    struct message_key key = message_key_of(&facts, transits, count);
    struct canvas *canvas = canvas_new(CANVAS_PNG, 800, 450, THEME_LIGHT, "test");
    ck_assert_uint_eq(key.type_count, 4);
    double whole = message_key_fit(canvas, &key, 800);
    ck_assert_uint_eq(key.type_count, 4); /* it had room */
    ck_assert_double_le(message_key_fit(canvas, &key, whole - 1), whole - 1);
    ck_assert_uint_lt(key.type_count, 4);
    uint32_t total = key.others;
    for (uint32_t t = 0; t < key.type_count; t++) {
        total += key.types[t].count;
    }
    ck_assert_uint_eq(total, count);
    ck_assert_int_eq(message_key_look(&key, "three.is.long.too").ink, INK_TEXT); /* the rarest */
    struct message_transit later[] = {{.type = "two.back"}, {.type = "two"}}; /* another moment has the same colours */
    struct message_key other = message_key_of(&facts, later, 2);
    ck_assert_int_eq(message_key_look(&other, "two").ink, message_key_look(&key, "two").ink);
    ck_assert_int_eq(message_key_look(&other, "two.back").ink, message_key_look(&key, "two").ink);
    ck_assert_int_ne(message_key_look(&key, "four").ink, message_key_look(&key, "two").ink);
    message_key_draw(canvas, &key, 0, 20);
    ck_assert(has_label(canvas, "two (9)"));
    canvas_free(canvas);
}
END_TEST

START_TEST(among_thousands_the_chosen_one_is_there_and_a_part_is_called_a_part) {
    struct made_shape shape = {.nodes = 3000, .systems = 1, .clients = 10, .operations = 100, .transits = 500};
    struct made *made = made_new(&shape);
    made->slice.chosen_node = 2999;
    struct canvas *canvas = draw("space-time", made, CANVAS_PNG);
    const struct label *chosen = find_label(canvas, "store/3 is leader of term 1234");
    ck_assert_ptr_nonnull(chosen);
    ck_assert(has_label(canvas, "store/") && has_label(canvas, "3000"));
    canvas_free(canvas);
    canvas = draw("stage", made, CANVAS_PNG);
    ck_assert(has_label(canvas, "500 messages in flight are not drawn"));
    canvas_free(canvas);
    canvas = draw("load", made, CANVAS_PNG);
    bool says_rest = false;
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        const char *text = canvas_label(canvas, i)->text;
        says_rest = says_rest || strncmp(text, "every other (29", strlen("every other (29")) == 0;
    }
    ck_assert(says_rest);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(of_many_messages_it_draws_some_and_says_so) {
    struct made_shape shape = {.nodes = 100, .systems = 1, .transits = 500};
    struct made *made = made_new(&shape);
    struct canvas *canvas = draw("stage", made, CANVAS_PNG);
    ck_assert(has_label(canvas, "400 of 500 messages drawn"));
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(a_thousand_nodes_show_when_each_was_reached_and_which_are_suspected) {
    struct made_shape shape = {.nodes = 1000, .systems = 1};
    struct made *made = made_new(&shape);
    for (uint32_t i = 0; i < 1000; i++) {
        made->moment.nodes[i].reported_at = i < 900 ? (sim_time)i * SIM_SECOND / 100 : -1;
    }
    struct canvas *canvas = draw("stage", made, CANVAS_PNG);
    ck_assert(has_label(canvas, "stronger: reached earlier; half of them by 4.49 s, 900 of 1000 by 8.99 s"));
    canvas_free(canvas);
    made->moment.nodes[7].given_up_by = 999;
    canvas = draw("stage", made, CANVAS_PNG);
    ck_assert(has_label(canvas, "red: suspected or considered failed; stronger: by more nodes (1, by at most 999)"));
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(a_chain_is_a_row_from_its_head_to_its_tail) {
    struct made_shape shape = {.nodes = 4, .systems = 1};
    struct made *made = made_new(&shape);
    const node_id line[] = {2, 0, 3};
    memcpy(made->moment.pipeline, line, sizeof line);
    made->moment.pipeline_count = 3;
    struct canvas *canvas = draw("stage", made, CANVAS_PNG);
    const struct label *head = find_label(canvas, "store/3"), *middle = find_label(canvas, "store/1"),
                       *tail = find_label(canvas, "store/4"), *other = find_label(canvas, "store/2");
    ck_assert(head != NULL && middle != NULL && tail != NULL && other != NULL);
    ck_assert(head->rect.x < middle->rect.x && middle->rect.x < tail->rect.x);
    ck_assert_double_eq_tol(head->rect.y, tail->rect.y, 1);
    ck_assert_double_lt(other->rect.y, head->rect.y - 50);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(a_pipeline_is_found_by_what_is_passed_on) {
    struct message_transit transits[60];
    const struct message_transit *newest[60];
    node_id line[MOMENT_MOST_PIPELINE];
    for (uint32_t i = 0; i < 60; i++) { /* 5 -> 4 -> 6, and smaller replies back */
        static const node_id from[] = {5, 4, 4, 6}, to[] = {4, 6, 5, 4};
        bool is_answer = i % 4 >= 2;
        transits[i] = (struct message_transit){
            .from = from[i % 4], .to = to[i % 4], .type = is_answer ? "ack" : "update", .bytes = is_answer ? 20 : 200};
        newest[i] = &transits[i];
    }
    ck_assert_uint_eq(pipeline_find(newest, 60, 4, 4, line), 3);
    ck_assert(line[0] == 5 && line[1] == 4 && line[2] == 6);
    for (uint32_t i = 0; i < 60; i++) { /* one node calls two others, and both reply: this is no pipeline */
        transits[i].from = i % 4 < 2 ? 4 : 5 + i % 2;
        transits[i].to = i % 4 < 2 ? 5 + i % 2 : 4;
    }
    ck_assert_uint_eq(pipeline_find(newest, 60, 4, 4, line), 0);
}
END_TEST

START_TEST(a_cut_has_one_wall_not_two) {
    struct made_shape shape = {.nodes = 4, .systems = 1, .is_cut = true};
    struct made *made = made_new(&shape);
    for (uint32_t i = 0; i < 16; i++) { /* separates the first two from the last two */
        made->moment.cuts[i] = (i / 4 < 2) != (i % 4 < 2);
    }
    struct canvas *canvas = draw("stage", made, CANVAS_MARKUP);
    struct text markup = markup_of(canvas);
    uint32_t walls = 0;
    for (const char *at = markup.bytes; (at = strstr(at, "class=\"s-vermilion\" stroke-width=\"4\"")) != NULL; at++) {
        walls++;
    }
    ck_assert_uint_eq(walls, 2); /* around the first two, and in the legend */
    text_free(&markup);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(an_enclosure_holds_what_is_near_its_hull) {
    struct point points[] = {{10, 10}, {0, 0}, {5, 5}, {10, 0}, {0, 10}, {5, 0}};
    const struct enclosure square = enclosure_around(points, 6, 2), circle = enclosure_around(points, 1, 3);
    ck_assert_uint_eq(square.count, 4);
    ck_assert(enclosure_holds(&square, (struct point){5, 5}) && enclosure_holds(&square, (struct point){11.9, 5}));
    ck_assert(!enclosure_holds(&square, (struct point){12.1, 5}) &&
              !enclosure_holds(&square, (struct point){11.5, 11.5}));
    ck_assert(enclosure_holds(&circle, (struct point){2, 2}) && !enclosure_holds(&circle, (struct point){2.2, 2.2}));
    free(square.corners);
    free(circle.corners);
}
END_TEST

/* The first two of five nodes are cut off, together or each alone. The first has sent a message to the fourth. */
START_TEST(a_group_has_one_wall_and_a_lost_message_ends_there) {
    const bool is_together = _i == 0;
    struct made *made = made_new(&(struct made_shape){.nodes = 5, .systems = 1, .is_cut = true, .transits = 1});
    for (uint32_t i = 0; i < 25; i++) {
        const uint32_t a = i / 5, b = i % 5;
        made->moment.cuts[i] = is_together ? (a < 2) != (b < 2) : a != b && (a < 2 || b < 2);
    }
    const struct message_transit *own = made->moment.transits, lost = {.type = "x.y",
                                                                       .from = 0,
                                                                       .to = 3,
                                                                       .sent = made->moment.at - 99,
                                                                       .ends = made->moment.at + 1,
                                                                       .fate = FATE_LOST_ON_THE_WAY};
    made->moment.transits = &lost;
    struct canvas *canvas = draw("stage", made, CANVAS_MARKUP);
    made->moment.transits = own;
    uint32_t count, walls = 0;
    const struct canvas_target *message = canvas_targets(canvas, &count);
    while (message->kind != TARGET_EVENT) {
        ck_assert_uint_gt(--count, 0);
        message++;
    }
    const struct point cross = {message->rect.x + message->rect.width / 2, message->rect.y + message->rect.height / 2};
    struct text markup = markup_of(canvas);
    const char *first = strstr(markup.bytes, "class=\"s-vermilion\" stroke-width=\"4\"");
    for (const char *at = first; (at = strstr(at, "class=\"s-vermilion\" stroke-width=\"4\"")) != NULL; at++) {
        walls++;
    }
    ck_assert_uint_eq(walls, is_together ? 2 : 3); /* the legend has one, too */
    if (is_together) {
        static struct point wall[MOST_POINTS];
        while (strncmp(first, " d=\"", 4) != 0) {
            first--;
        }
        const uint32_t corners = read_path(first + 4, wall);
        const struct enclosure inside = enclosure_around(wall, corners, 0);
        ck_assert(enclosure_holds(&inside, cross));
        const struct point beyond = {cross.x, cross.y + 16}; /* the fourth node is below the first */
        ck_assert(!enclosure_holds(&inside, beyond));
        free(inside.corners);
    }
    text_free(&markup);
    canvas_free(canvas);
    made_free(made);
}
END_TEST

START_TEST(a_message_lost_on_its_way_ends_on_no_other_node) {
    static const struct message_transit transits[] = {
        {.sent = 10, .ends = 90, .from = 0, .to = 2, .type = "m", .fate = FATE_LOST_ON_THE_WAY}};
    static const char *const names[] = {"a", "b", "c"};
    struct trace_slice slice = {
        .until = 100, .transits = transits, .transit_count = 1, .names = names, .node_count = 3};
    struct facts nothing = {0};
    struct canvas *canvas = canvas_new(CANVAS_MARKUP, 800, 450, THEME_LIGHT, "test");
    space_time_draw(canvas, (struct rect){0, 0, 800, 450}, &nothing, &slice);
    const struct label *other = find_label(canvas, "b");
    double lane = other->rect.x + other->rect.width / 2;
    struct text markup = markup_of(canvas);
    const char *rest = markup.bytes;
    struct point points[MOST_POINTS];
    uint32_t strokes = 0;
    while (next_path(&rest, "s-vermilion", points) == 2) {
        ck_assert_double_gt(fabs((points[0].x + points[1].x) / 2 - lane), 20);
        strokes++;
    }
    ck_assert_uint_eq(strokes, 2); /* of the cross */
    text_free(&markup);
    canvas_free(canvas);
}
END_TEST

/* "b" is paused from 30 to 80, and a message arrives at 40. It waits beside the lane for four fifths of the pause. */
START_TEST(a_message_to_a_paused_node_is_drawn_to_where_it_is_handled) {
    static const struct message_transit transits[] = {{.sent = 10, .ends = 40, .from = 0, .to = 1, .type = "m"}};
    static const struct pause pauses[] = {{.from = 30, .until = 80, .node = 1}};
    static const char *const names[] = {"a", "b"};
    struct trace_slice slice = {.until = 100,
                                .transits = transits,
                                .transit_count = 1,
                                .pauses = pauses,
                                .pause_count = 1,
                                .names = names,
                                .node_count = 2};
    struct facts nothing = {0};
    struct canvas *canvas = canvas_new(CANVAS_MARKUP, 800, 450, THEME_LIGHT, "test");
    space_time_draw(canvas, (struct rect){0, 0, 800, 450}, &nothing, &slice);
    const struct label *label = find_label(canvas, "b");
    ck_assert_ptr_nonnull(find_label(canvas, "paused"));
    double lane = label->rect.x + label->rect.width / 2, paused = 0, waited = 0;
    struct text markup = markup_of(canvas);
    const char *rest = markup.bytes;
    struct point points[MOST_POINTS];
    for (uint32_t count; (count = next_path(&rest, "class=\"s-", points)) > 0;) {
        double aside = fabs(points[0].x - lane), length = points[1].y - points[0].y;
        bool is_upright = count == 2 && points[0].x == points[1].x;
        paused = is_upright && aside > 1.5 && aside < 4 ? length : paused;
        waited = is_upright && aside > 6 && aside < 10 ? length : waited;
    }
    ck_assert_double_gt(paused, 100);
    ck_assert_double_eq_tol(waited / paused, 0.8, 0.01);
    text_free(&markup);
    canvas_free(canvas);
}
END_TEST

/* However large the run, a picture has about as many strokes as it has columns of pixels. */
START_TEST(a_million_of_anything_takes_few_strokes) {
    static const struct made_shape many[] = {
        {.nodes = 5, .systems = 1, .clients = 20, .operations = 1000000, .faults = 2, .leaderships = 3},
        {.nodes = 5, .systems = 1, .clients = 20, .operations = 100, .faults = 1000000, .leaderships = 1000000}};
    static const char *const names[] = {"overview",  "latency-over-time", "availability",
                                        "staleness", "elections",         "tail"};
    struct made *made = made_new(&many[_i]);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct canvas *canvas = draw(names[i], made, CANVAS_MARKUP);
        struct text markup = markup_of(canvas);
        ck_assert_msg(markup.length < 1000000, "%s takes %zu bytes", names[i], markup.length);
        text_free(&markup);
        canvas_free(canvas);
    }
    made_free(made);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("honest");
    TCase *tests = tcase_create("honest");
    tcase_set_timeout(tests, 600);
    tcase_add_test(tests, a_message_to_a_paused_node_is_drawn_to_where_it_is_handled);
    tcase_add_test(tests, slices_end_at_round_times);
    tcase_add_test(tests, a_peak_does_not_begin_before_its_fault);
    tcase_add_test(tests, near_and_far_clients_are_two_bands);
    tcase_add_test(tests, a_single_operation_is_seen);
    tcase_add_test(tests, an_outcome_is_shown_at_its_start_and_a_rate_at_its_end);
    tcase_add_test(tests, a_time_without_a_leader_counts_if_it_never_ends);
    tcase_add_test(tests, a_pareto_front_is_a_staircase);
    tcase_add_test(tests, an_expected_violation_is_the_headline);
    tcase_add_test(tests, each_objective_has_its_own_budget);
    tcase_add_test(tests, what_has_a_colour_has_its_name);
    tcase_add_test(tests, among_thousands_the_chosen_one_is_there_and_a_part_is_called_a_part);
    tcase_add_test(tests, of_many_messages_it_draws_some_and_says_so);
    tcase_add_test(tests, a_thousand_nodes_show_when_each_was_reached_and_which_are_suspected);
    tcase_add_test(tests, a_chain_is_a_row_from_its_head_to_its_tail);
    tcase_add_test(tests, a_pipeline_is_found_by_what_is_passed_on);
    tcase_add_test(tests, a_cut_has_one_wall_not_two);
    tcase_add_test(tests, an_enclosure_holds_what_is_near_its_hull);
    tcase_add_loop_test(tests, a_group_has_one_wall_and_a_lost_message_ends_there, 0, 2);
    tcase_add_test(tests, a_message_lost_on_its_way_ends_on_no_other_node);
    tcase_add_loop_test(tests, a_million_of_anything_takes_few_strokes, 0, 2);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
