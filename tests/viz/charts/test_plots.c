/* The plots of CAP and PACELC show the cells of the table of service, and their limits are true. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/study/choice/words.h"
#include "tests/support/amount.h"
#include "tests/viz/made_facts.h"
#include "viz/charts/pacelc_plot.h"
#include "viz/charts/timeline/request_lanes.h"
#ifndef CORE_ALONE
#include "viz/ext/capacity/load_rows.h"
#endif

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

static const char three_regions[] = "\"us-east-1\": 5, \"eu-west-1\": 3, \"ap-northeast-1\": 2";
static const char cut[] = "{\"at\": \"5s\", \"for\": \"5s\", \"partition\": {\"isolate\": \"ap-northeast-1\"}}";
static const char uniform[] = "{\"uniform\": {\"count\": 10}}";

/* The last two can be stale. */
static const char *const designs[] = {"\"raft\"",
                                      "\"raft\", \"params\": {\"read_leases\": \"all\"}",
                                      "\"quorum\"",
                                      "\"epaxos\"",
                                      "\"leader\", \"params\": {\"replication\": \"async\", \"reads\": \"any\"}",
                                      "\"quorum\", \"params\": {\"r\": 1, \"w\": 1}"};
enum { DESIGNS = sizeof designs / sizeof designs[0] };

struct case_text {
    const char *network, *clients, *keys, *faults;
};

static const struct model_list *all_models(void) {
    static struct model_list models;
    models = (struct model_list){model_registry, model_registry_count};
    return &models;
}

static struct scenario *parse(const char *text) {
    struct text errors = {0};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), "plot.json", &(struct scenario_options){.models = all_models()}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    return scenario;
}

static struct scenario *read_design(struct case_text it, const char *design) {
    struct text text = {0};
    text_add(&text,
             "{\"defaults\": \"textbook\", \"duration\": \"13s\", %s \"workload\": {\"kind\": \"kv\", \"clients\": "
             "{%s}, \"arrivals\": "
             "{\"poisson\": \"100/s\"}, \"mix\": {\"read\": 0.8, \"write\": 0.2}, \"keys\": %s}, \"faults\": [%s], "
             "\"designs\": {\"it\": {\"model\": %s}}}",
             it.network, it.clients, it.keys, it.faults, design);
    struct scenario *scenario = parse(text.bytes);
    text_free(&text);
    return scenario;
}

static struct choice *compare(struct case_text it, uint32_t count) {
    struct choice *choice = choice_new(1);
    struct run_figures *figures = memory_new(1, sizeof *figures);
    struct scenario *scenarios[DESIGNS];
    for (uint32_t i = 0; i < count; i++) {
        scenarios[i] = read_design(it, designs[i]);
        choice_add_row(choice, phrase_of("Design %c", 'A' + i).text, scenarios[i]);
    }
    for (uint32_t i = 0; i < count; i++) {
        choice_run(scenarios[i], 1, &choice->setting, figures);
        choice_add_run(&choice->rows[i], 1, figures);
        scenario_free(scenarios[i]);
    }
    choice_pool(choice, 1);
    free(figures);
    return choice;
}

static uint32_t count_labels(const struct canvas *canvas, const char *part, bool is_whole) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        const char *text = canvas_label(canvas, i)->text;
        count += is_whole ? strcmp(text, part) == 0 : strstr(text, part) != NULL;
    }
    return count;
}

static void expect_tidy(const struct canvas *canvas) {
    struct text report = {0};
    ck_assert_msg(label_faults(canvas, &report) == 0, "%s", report.bytes);
    text_free(&report);
}

static struct canvas *draw_plot(const struct choice *choice, double width) {
    struct canvas *ruler = canvas_new(CANVAS_PNG, width, 1, THEME_LIGHT, "");
    const double height = pacelc_plot_height(ruler, choice, width);
    struct canvas *canvas = canvas_new(CANVAS_PNG, width, height, THEME_LIGHT, "");
    pacelc_plot_draw(canvas, (struct rect){0, 0, width, height}, choice);
    canvas_free(ruler);
    expect_tidy(canvas);
    return canvas;
}

/* ---- The PACELC plot ---- */

static struct point middle_of(struct rect rect) {
    return (struct point){rect.x + rect.width / 2, rect.y + rect.height / 2};
}

/* In each panel, the first target of a row is its mark. */
static struct point mark_of(const struct canvas *canvas, uint32_t row, bool is_right) {
    uint32_t count, i = 0;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    while (i < count && (targets[i].at != row || (targets[i].rect.x > canvas_width(canvas) / 2) != is_right)) {
        i++;
    }
    ck_assert_uint_lt(i, count);
    return middle_of(targets[i].rect);
}

/* The labels of the y axis are drawn before those of the x axis. */
static double tick_at(const struct canvas *canvas, const char *text, bool is_y) {
    double at = NAN;
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        const struct label *it = canvas_label(canvas, i);
        if (strcmp(it->text, text) == 0 && (!is_y || isnan(at))) {
            at = is_y ? middle_of(it->rect).y : middle_of(it->rect).x;
        }
    }
    return at;
}

/* Where a reader finds a value, from the labels of two ticks. The first has the value `base`, and the second one more.
 */
static double pixel_of(const struct canvas *canvas, double value, const char *first, const char *second, double base,
                       bool is_y) {
    const double from = tick_at(canvas, first, is_y);
    return from + (value - base) * (tick_at(canvas, second, is_y) - from);
}

START_TEST(its_marks_are_the_cells_of_the_table) {
    struct choice *choice = compare((struct case_text){"", three_regions, uniform, cut}, DESIGNS);
    const struct pacelc_spots spots = pacelc_spots_of(choice);
    ck_assert_uint_eq(spots.period, 1);
    for (uint32_t i = 0; i < DESIGNS; i++) {
        const struct period_cells *periods = choice->rows[i].seeds[0].figures->report.cells.periods;
        struct point slowest = {0, 0};
        double served = 1;
        for (uint32_t region = 0; region < choice->setting.region_count; region++) {
            const struct cell *normal = periods[NORMAL_PERIOD].cells[region], *fault = periods[1].cells[region];
            slowest = (struct point){fmax(slowest.x, normal[0].median_s), fmax(slowest.y, normal[1].median_s)};
            served = fmin(served, 1 - (fault[0].failed + fault[1].failed) / (fault[0].asked + fault[1].asked));
        }
        ck_assert(spots.normally[i].x == slowest.x && spots.normally[i].y == slowest.y);
        ck_assert_double_eq_tol(spots.in_fault[i].x, served, 1e-12);
        ck_assert_double_eq_tol(spots.in_fault[i].y, (double)periods[1].stale.stale / (double)periods[1].stale.reads,
                                1e-12);
    }
    struct canvas *canvas = draw_plot(choice, 1400);
    for (uint32_t i = 0; i < DESIGNS; i++) {
        const struct point left = mark_of(canvas, i, false), right = mark_of(canvas, i, true);
        ck_assert_double_eq_tol(left.x, pixel_of(canvas, spots.normally[i].x / 0.1, "100 ms", "200 ms", 1, false), 1.5);
        ck_assert_double_eq_tol(left.y, pixel_of(canvas, spots.normally[i].y / 0.1, "100 ms", "200 ms", 1, true), 1.5);
        ck_assert_double_eq_tol(right.x, pixel_of(canvas, spots.in_fault[i].x, "0%", "100%", 0, false), 1.5);
        ck_assert_double_eq_tol(right.y, pixel_of(canvas, spots.in_fault[i].y / 0.3, "0%", "30%", 0, true), 1.5);
        ck_assert_uint_eq(count_labels(canvas, choice->rows[i].name.text, true), 2);
    }
    ck_assert(has_label(canvas, "Everybody served, nothing stale") &&
              count_labels(canvas, "reads only; serves", false) > 0);
    ck_assert(count_labels(canvas, "clients in Tokyo are not served", false) == 0);
    ck_assert(!has_label(canvas, "1") && count_labels(canvas, "region-down", false) == 0);
    canvas_free(canvas);
    choice_free(choice);
}
END_TEST

START_TEST(a_design_has_no_mark_in_a_fault_during_which_a_region_sent_no_write) {
    struct choice *choice = compare((struct case_text){"", three_regions, uniform, cut}, 1);
    struct row_cell *cells = choice->rows[0].periods[1].cells[2];
    ck_assert(!isnan(pacelc_spots_of(choice).in_fault[0].x));
    cells[ACCESS_WRITE].failed = (double)NAN;
    ck_assert(isnan(pacelc_spots_of(choice).in_fault[0].x));
    cells[ACCESS_READ].failed = (double)NAN;
    ck_assert(isnan(pacelc_spots_of(choice).in_fault[0].x));
    choice_free(choice);
}
END_TEST

START_TEST(marks_have_numbers_where_their_names_cannot_fit) {
    static const double widths[] = {352, 800, 1400};
    struct choice *choice = compare((struct case_text){"", three_regions, uniform, cut}, 1);
    while (choice->row_count < DESIGNS_MOST) {
        choice->rows[choice->row_count] = choice->rows[0];
        choice->rows[choice->row_count].seeds = NULL;
        choice->rows[choice->row_count].survives_json = NULL;
        choice->rows[choice->row_count++].seed_count = 0;
    }
    for (size_t i = 0; i < sizeof widths / sizeof widths[0]; i++) {
        struct canvas *canvas = draw_plot(choice, widths[i]);
        for (uint32_t row = 1; row <= DESIGNS_MOST; row++) {
            ck_assert_msg(count_labels(canvas, phrase_of("%u", row).text, true) == 2, "%u at %g", row, widths[i]);
            ck_assert_msg(count_labels(canvas, phrase_of("%u:", row).text, false) > 0, "%u is not in the key", row);
        }
        canvas_free(canvas);
    }
    choice_free(choice);
}
END_TEST

/* The round trips break the triangle inequality in most cases, so a relay is faster than the direct way. */
START_TEST(no_linearizable_design_is_too_fast_to_be_fresh) {
    const int ab = 10 + _i * 37 % 60, bc = 20 + _i * 53 % 90, ac = 30 + _i * 101 % 250;
    const struct phrase network =
        phrase_of("\"network\": {\"regions\": {\"names\": [\"a\", \"b\", \"c\"], \"round_trip\": [[\"a\", \"b\", "
                  "\"%dms\"], [\"b\", \"c\", \"%dms\"], [\"a\", \"c\", \"%dms\"]]}},",
                  ab, bc, ac);
    struct choice *choice =
        compare((struct case_text){network.text, "\"a\": 3, \"b\": 1, \"c\": 1", uniform, ""}, DESIGNS);
    const struct pacelc_spots spots = pacelc_spots_of(choice);
    const double way_s = fmax(fmin(ac, ab + bc), fmax(fmin(ab, ac + bc), fmin(bc, ab + ac))) / 2000;
    ck_assert_double_eq_tol(choice->longest_way.time_s, way_s, 1e-9);
    ck_assert_uint_eq(spots.period, NORMAL_PERIOD);
    for (uint32_t i = 0; i < DESIGNS - 2; i++) {
        ck_assert(choice_is_never_stale(&choice->rows[i]) || i == 2); /* quorums need not be linearizable */
        ck_assert_double_ge(spots.normally[i].x + spots.normally[i].y, way_s);
    }
    ck_assert_double_lt(spots.normally[DESIGNS - 1].x + spots.normally[DESIGNS - 1].y, way_s);
    choice_free(choice);
}
END_TEST

START_TEST(limits_are_drawn_only_where_they_apply) {
    static const char spare_region[] =
        "\"network\": {\"regions\": [\"us-east-1\", \"eu-west-1\", \"ap-northeast-1\"]},";
    static const struct {
        struct case_text text;
        bool has_way, divides;
    } cases[] = {
        {{"", three_regions, uniform, cut}, true, true},
        {{"", three_regions, "{\"homes\": {\"count\": 30}}", cut}, false, false},
        {{"", three_regions, uniform, "{\"at\": \"5s\", \"for\": \"5s\", \"crash\": \"ap-northeast-1\"}"}, true, false},
        {{spare_region, "\"us-east-1\": 1, \"eu-west-1\": 1", uniform, cut}, true, false},
        {{spare_region, "\"ap-northeast-1\": 1", uniform, cut}, false, false}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct scenario *scenario = read_design(cases[i].text, designs[0]);
        const struct fault_periods periods = periods_find(scenario);
        ck_assert_msg((limits_longest_way(scenario).time_s > 0) == cases[i].has_way, "case %zu", i);
        ck_assert_msg(limits_divides_clients(scenario, &periods, 0) == cases[i].divides, "case %zu", i);
        scenario_free(scenario);
    }
}
END_TEST

/* ---- The timeline ---- */

START_TEST(the_marks_of_a_timeline_are_the_cells_of_the_table) {
    struct scenario *scenario = read_design((struct case_text){"", three_regions, uniform, cut}, designs[_i]);
    struct run_report *report = memory_new(1, sizeof *report);
    struct run *run = evaluate(scenario, &(struct run_options){0}, NULL);
    run_report_take(run, NULL, report);
    struct facts *facts = facts_of_run(run);
    const struct period_cells *fault = &report->cells.periods[1];
    double unserved[3][ACCESS_COUNT] = {{0}}, waited[3][ACCESS_COUNT] = {{0}};
    uint32_t stale = 0;
    ck_assert_uint_eq(facts->marks->lane_count, 3);
    for (const struct request_mark *it = facts->marks->items; it < facts->marks->items + facts->marks->count; it++) {
        const bool is_of_fault = fact_seconds(it->invoked) + (double)it->took_s >= 5;
        unserved[it->lane][it->group] += it->outcome != MARK_SERVED && is_of_fault;
        waited[it->lane][it->group] += it->outcome == MARK_WAITED;
    }
    for (uint32_t i = 0; i < 3 * ACCESS_COUNT; i++) {
        ck_assert_double_eq(unserved[i / 2][i % 2], fault->cells[i / 2][i % 2].failed);
        ck_assert_double_eq(waited[i / 2][i % 2], fault->cells[i / 2][i % 2].waited);
    }
    for (uint32_t i = 0; i < facts->marks->stale_count; i++) {
        stale += facts->marks->stale[i].invoked >= 5 * SIM_SECOND && facts->marks->stale[i].invoked < 10 * SIM_SECOND;
    }
    ck_assert(stale <= fault->stale.stale && fault->stale.stale <= facts->marks->stale_count);
    ck_assert((stale > 0) == (_i >= DESIGNS - 2) && (unserved[2][ACCESS_WRITE] > 0) == (_i < DESIGNS - 1));
    facts_free(facts);
    run_free(run);
    free(report);
    scenario_free(scenario);
}
END_TEST

static struct request_marks *make_marks(uint32_t count, uint32_t lanes) {
    struct request_marks *marks = memory_new(1, sizeof *marks);
    marks->items = memory_new(count, sizeof *marks->items);
    marks->stale = memory_new(1, sizeof *marks->stale);
    for (; marks->lane_count < lanes; marks->lane_count++) {
        marks->lanes[marks->lane_count].name = phrase_of("lane %u", marks->lane_count);
    }
    for (uint32_t i = 0; i < count; i++) {
        marks->items[marks->count++] = (struct request_mark){
            .invoked = i, .took_s = 0.001F * (float)(1 + i % 97), .weight = 1, .lane = (uint8_t)(i % lanes)};
    }
    return marks;
}

static uint32_t count_pixels(struct canvas *canvas, struct rect area, enum ink ink) {
    const struct colour colour = theme_colour(THEME_LIGHT, ink);
    int stride;
    const unsigned char *pixels = canvas_pixels(canvas, &stride);
    uint32_t count = 0;
    for (size_t y = (size_t)area.y; y < (size_t)(area.y + area.height); y++) {
        for (size_t x = (size_t)area.x; x < (size_t)(area.x + area.width); x++) {
            uint32_t pixel;
            memcpy(&pixel, pixels + y * (size_t)stride + 4 * x, sizeof pixel);
            count += fabs((pixel >> 16 & 255) / 255.0 - colour.red) + fabs((pixel >> 8 & 255) / 255.0 - colour.green) +
                         fabs((pixel & 255) / 255.0 - colour.blue) <
                     0.2;
        }
    }
    return count;
}

/* As points, as a density, and compact. The two are in the last of 16 lanes, which do not all fit. */
START_TEST(one_failure_and_one_stale_read_are_seen) {
    const uint32_t count = _i == 0 ? 1600 : 1000000;
    struct request_marks *marks = make_marks(count, 16);
    const struct lanes_view view = {.marks = marks,
                                    .plot = {150, 10, 800, _i == 2 ? 80 : 400},
                                    .until = count,
                                    .name_room = 150,
                                    .figure_room = 200};
    marks->items[count / 2 - 1].outcome = MARK_FAILED;
    marks->stale[marks->stale_count++] = marks->items[count / 4 - 1];
    struct canvas *canvas = canvas_new(CANVAS_PNG, 1150, 420, THEME_LIGHT, "");
    request_lanes_draw(canvas, &view);
    ck_assert(request_lanes_are_compact(&view) == (_i == 2));
    ck_assert(has_label(canvas, "lane 15") && count_labels(canvas, " others", false) == 1);
    ck_assert(has_label(canvas, "1 not served"));
    ck_assert_uint_eq(count_labels(canvas, "not served", true), _i != 2); /* only the lane with the failure has it */
    ck_assert_uint_gt(count_pixels(canvas, (struct rect){544, 10, 12, 400}, INK_VERMILION), 0);
    ck_assert_uint_gt(count_pixels(canvas, (struct rect){344, 10, 12, 400}, INK_PURPLE), 0);
    ck_assert_uint_eq(count_pixels(canvas, (struct rect){560, 10, 380, 400}, INK_VERMILION), 0);
    expect_tidy(canvas);
    canvas_free(canvas);
    request_marks_free(marks);
}
END_TEST

/* ---- Latency against load ---- */

#ifndef CORE_ALONE
/* The time in an M/M/1 queue is exponential with the rate 1000/s minus the load. The messages add 2 ms. */
START_TEST(the_curve_of_a_queue_follows_its_closed_form) {
    struct scenario *scenario = parse(
        "{\"defaults\": \"textbook\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, \"systems\": "
        "{\"web\": {\"model\": \"station\", "
        "\"cores\": 1, \"service\": {\"request\": {\"exponential\": {\"mean\": \"1ms\"}}}}}, \"workload\": {\"kind\": "
        "\"requests\", \"clients\": 50, \"arrivals\": {\"poisson\": \"100/s\"}}, \"expect\": [{\"metric\": "
        "\"request.latency.p99\", \"at_most\": \"12ms\"}]}");
    struct capacity capacity;
    struct load_curve *curve = memory_new(1, sizeof *curve);
    struct text errors = {0};
    const struct capacity_options options = {.models = all_models(), .first_seed = 1, .seed_count = 1};
    ck_assert(capacity_find(scenario, &options, &capacity, &errors));
    ck_assert(curve_measure(scenario, all_models(), &capacity, curve, &errors));
    ck_assert_uint_eq(curve->count, CURVE_MOST_POINTS);
    for (const struct curve_point *it = curve->points; it < curve->points + curve->count; it++) {
        const double median_s = log(2) / (1000 - it->load);
        ck_assert_double_eq_tol(it->median_s - 0.002, median_s, 0.15 * median_s); /* over 3 standard errors */
        ck_assert(it->failed == 0);
    }
    ck_assert(curve->points[3].p99_s < curve->most_p99_s && curve->most_p99_s < curve->points[curve->count - 1].p99_s);
    struct canvas *canvas = canvas_new(CANVAS_PNG, 1000, 700, THEME_LIGHT, "");
    load_curves_draw(canvas, (struct rect){0, 0, 1000, 700}, "A queue", curve);
    ck_assert(has_label(canvas, "the scenario allows 12 ms") && count_labels(canvas, "capacity 5", false) == 1);
    expect_tidy(canvas);
    canvas_free(canvas);
    free(curve);
    capacity_free(&capacity);
    scenario_free(scenario);
}
END_TEST

/* The capacities of two designs are equal, which would hide one curve behind the other in a shared panel. */
START_TEST(each_design_has_a_row_of_its_own) {
    static const char *const names[] = {"slow", "fast", "its twin"};
    static const double capacities[] = {2000, 90000, 90000};
    struct load_curve *curves = memory_new(3, sizeof *curves);
    for (uint32_t i = 0; i < 3; i++) {
        curves[i] =
            (struct load_curve){.name = phrase_of("%s", names[i]),
                                .timed = phrase_of("reads"),
                                .outcome = CAPACITY_FOUND,
                                .capacity = capacities[i],
                                .low = 0.8 * capacities[i],
                                .high = 1.2 * capacities[i],
                                .count = 2,
                                .points = {{0.1 * capacities[i], 0.002, 0.003, 0}, {capacities[i], 0.01, 0.1, 0}}};
    }
    const struct load_rows rows = {curves, 3, "without faults"};
    const double height = ceil(load_rows_height(&rows));
    struct canvas *canvas = canvas_new(CANVAS_PNG, 1000, (int)height, THEME_LIGHT, "");
    load_rows_draw(canvas, (struct rect){0, 0, 1000, height}, &rows);
    for (uint32_t i = 0; i < 3; i++) {
        ck_assert(has_label(canvas, names[i]));
    }
    const struct phrase title = load_rows_title(&rows);
    ck_assert(strstr(title.text, "fast") != NULL && strstr(title.text, "slow") == NULL);
    expect_tidy(canvas);
    canvas_free(canvas);
    static const double ranges[3][2] = {{83400, 99800}, {30300, 74900}, {84400, 98800}};
    for (uint32_t i = 0; i < 3; i++) {
        curves[i].name = phrase_of("%c", (char)('a' + i));
        curves[i].low = ranges[i][0];
        curves[i].high = ranges[i][1];
    }
    ck_assert_str_eq(load_rows_title(&rows).text, "“a” or “c” carries the most: 83,000 to 100,000 requests a second");
    free(curves);
}
END_TEST
#endif

static Suite *make_suite(void) {
    Suite *suite = suite_create("plots");
    TCase *tests = tcase_create("plots");
    tcase_set_timeout(tests, 600);
    if (has_extensions) {
        tcase_add_test(tests, its_marks_are_the_cells_of_the_table);
    }
    tcase_add_test(tests, a_design_has_no_mark_in_a_fault_during_which_a_region_sent_no_write);
    tcase_add_test(tests, marks_have_numbers_where_their_names_cannot_fit);
    if (has_extensions) {
        tcase_add_loop_test(tests, no_linearizable_design_is_too_fast_to_be_fresh, 0, amount_is_few() ? 1 : 6);
    }
    tcase_add_test(tests, limits_are_drawn_only_where_they_apply);
    for (int i = 0; i < (amount_is_few() ? 1 : DESIGNS); i++) {
        if (has_extensions || strstr(designs[i], "epaxos") == NULL) {
            tcase_add_loop_test(tests, the_marks_of_a_timeline_are_the_cells_of_the_table, i, i + 1);
        }
    }
#ifndef CORE_ALONE
    if (!amount_is_few()) {
        tcase_add_test(tests, the_curve_of_a_queue_follows_its_closed_form);
    }
    tcase_add_test(tests, each_design_has_a_row_of_its_own);
#endif
    if (!amount_is_few()) {
        tcase_add_loop_test(tests, one_failure_and_one_stale_read_are_seen, 0, 3);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
