/* The diagram of calls between systems: what it counts in a real run, and where it draws the parts. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "tests/viz/made_facts.h"
#include "viz/charts/architecture/architecture_layout.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- A run: clients send 100 requests per second to "front", which calls "back"; each request takes 2 ms there ----
 */

static struct scenario *read_chain(const char *faults) {
    const char *const sets[] = {
        "duration=5s",
        "warmup=1s",
        "expect=[]",
        "network={\"latency\": \"1ms\"}",
        "systems={\"front\": {\"model\": \"station\", \"uses\": {\"data\": {\"system\": \"back\", \"deadline\": "
        "\"2s\"}}}, "
        "\"back\": {\"model\": \"station\", \"nodes\": 2, \"service\": {\"request\": \"2ms\"}}}",
        "workload={\"kind\": \"requests\", \"target\": \"front\", \"clients\": 3, \"deadline\": \"3s\", "
        "\"arrivals\": {\"uniform\": \"100/s\"}}",
        faults};
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets, .set_count = sizeof sets / sizeof sets[0]};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/station/mm1.json", getenv("TEST_ROOT"));
    struct scenario *scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    return scenario;
}

START_TEST(requests_that_are_stuck_do_not_count_as_successes) {
    struct scenario *scenario = read_chain("faults=[{\"at\": \"2.5s\", \"for\": \"2s\", \"pause\": \"front\"}]");
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    struct architecture *architecture = architecture_of_run(run, 2750 * SIM_MILLISECOND);
    const double served_s = 2.5 - fact_seconds(architecture->from);
    ck_assert_double_eq(architecture->calls[0].failed, 0);
    ck_assert_double_eq_tol(architecture_succeeded(&architecture->calls[0]), served_s / (served_s + 0.25), 0.03);
    architecture_free(architecture);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

START_TEST(calls_are_counted_between_clients_and_systems) {
    struct scenario *scenario = read_chain("faults=[]");
    struct run_options options = {0};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    static const sim_time moments[] = {-1, 3 * SIM_SECOND};
    for (int i = 0; i < 2; i++) {
        struct architecture *architecture = architecture_of_run(run, moments[i]);
        ck_assert_uint_eq(architecture->part_count, 3);
        ck_assert_str_eq(architecture->parts[0].name, "clients");
        ck_assert_str_eq(architecture->parts[2].name, "back");
        ck_assert_uint_eq(architecture->parts[2].count, 2);
        ck_assert_str_eq(architecture->parts[2].notes[0].text, "10% busy"); /* 0.2 s of work for two cores */
        ck_assert_uint_eq(architecture->call_count, 2);
        ck_assert_uint_eq(architecture->parts[0].note_count, 0);
        ck_assert_double_eq(architecture->parts[1].served, 100);
        ck_assert_double_eq(architecture->parts[2].served, 100);
        for (uint32_t c = 0; c < 2; c++) {
            const struct architecture_call *call = &architecture->calls[c];
            ck_assert_uint_eq(call->from, c);
            ck_assert_uint_eq(call->to, c + 1);
            ck_assert_double_eq(call->rate, 100);
            ck_assert_double_eq(call->failed, 0);
            ck_assert(!architecture_waits(call));
        }
        architecture_free(architecture);
    }
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* There are no replies from 2 s on, and calls time out after 2 s. So at 3 s, the calls of one second are waiting,
 * counting both ends of that second. */
START_TEST(trouble_begins_at_the_last_system_whose_callers_wait) {
    struct scenario *scenario = read_chain("faults=[{\"at\": \"2s\", \"for\": \"10s\", \"crash\": \"back\"}]");
    struct run_options options = {0};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    struct architecture *architecture = architecture_of_run(run, 3 * SIM_SECOND);
    ck_assert(!architecture->parts[2].looks[0].is_up && !architecture->parts[2].looks[1].is_up);
    ck_assert(architecture->parts[1].looks[0].is_up);
    ck_assert_double_eq_tol(architecture->calls[1].waiting, 100, 1);
    ck_assert(architecture_waits(&architecture->calls[0]) && architecture_waits(&architecture->calls[1]));
    ck_assert_str_eq(architecture->parts[0].notes[0].text, "101 wait");
    ck_assert(architecture->parts[0].notes[0].is_bad);
    ck_assert(!architecture_is_cause(architecture, 1) && architecture_is_cause(architecture, 2));
    architecture_free(architecture);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* "front" needs 20 ms for each request and for each reply. It can handle 50 of them in total per second, but 100
 * requests arrive. "back" replies to every request that it gets, and its replies wait at "front". */
START_TEST(a_saturated_caller_is_the_cause_and_not_whom_it_asks) {
    struct scenario *scenario = read_chain("systems.front.service={\"request\": \"20ms\"}");
    struct run_options options = {0};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    struct architecture *architecture = architecture_of_run(run, 4 * SIM_SECOND);
    ck_assert_str_eq(architecture->parts[1].notes[0].text, "100% busy");
    ck_assert(architecture_waits(&architecture->calls[1]) && architecture->parts[2].served > 10);
    ck_assert(architecture_is_cause(architecture, 1) && !architecture_is_cause(architecture, 2));
    architecture_free(architecture);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* The history knows only the replies of "front". */
START_TEST(the_load_of_a_system_behind_another_is_shown) {
    struct scenario *scenario = read_chain("faults=[]");
    struct run_options options = {0};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    struct facts *facts = facts_of_run(run);
    struct canvas *canvas = canvas_new(CANVAS_PNG, 1000, 400, THEME_LIGHT, "test");
    load_draw(canvas, (struct rect){20, 20, 960, 360}, facts);
    ck_assert(!facts->nodes[0].is_inner && facts->nodes[1].is_inner);
    ck_assert_double_eq_tol(facts->nodes[1].rate + facts->nodes[2].rate, 100, 0.5);
    ck_assert(!has_label(canvas, "0/s"));
    canvas_free(canvas);
    facts_free(facts);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* ---- Made by hand: clients call the front, which calls cache and store; the cache calls the store as well ---- */

static const double widths[DETAIL_COUNT] = {150, 120, 100, 60};

enum { CLIENTS, FRONT, CACHE, STORE, PARTS };

static struct architecture_part parts[PARTS] = {{.name = "clients", .count = 7},
                                                {.name = "front", .model = "balancer"},
                                                {.name = "<cache> & co", .model = "cache"},
                                                {.name = "store", .model = "raft"}};

static struct architecture architecture_of(struct architecture_call *calls, uint32_t count) {
    static struct moment_look looks[] = {{.is_up = true, .role = ROLE_LEADER}, {.is_up = false}, {true, true, 0}};
    for (int i = FRONT; i < PARTS; i++) {
        parts[i].looks = looks;
        parts[i].count = 3;
    }
    return (struct architecture){
        .until = SIM_SECOND, .parts = parts, .part_count = PARTS, .calls = calls, .call_count = count};
}

START_TEST(calls_lead_to_the_right_and_past_the_boxes_between) {
    struct architecture_call calls[] = {{CLIENTS, FRONT, 100, 0, 0, 0, 0},
                                        {FRONT, STORE, 10, 0.5, 0, 0, 0},
                                        {FRONT, CACHE, 90, 0, 0, 0, 0},
                                        {CACHE, STORE, 20, 0, 0, 0, 0}};
    struct architecture architecture = architecture_of(calls, 4);
    struct rect area = {0, 0, 1500, 700};
    struct architecture_layout *layout = architecture_layout_new(&architecture, area, widths);
    for (uint32_t i = 0; i < PARTS; i++) {
        ck_assert_uint_eq(layout->cells[i].layer, i);
        ck_assert(rect_contains(area, layout->cells[i].rect));
    }
    struct point points[ARCHITECTURE_MOST_POINTS];
    uint32_t count;
    ck_assert(architecture_layout_line(layout, &architecture, 1, points, &count));
    ck_assert_uint_eq(count, 4);
    struct rect cache = layout->cells[CACHE].rect;
    ck_assert_double_eq(points[1].x, cache.x);
    ck_assert_double_eq(points[2].x, cache.x + cache.width);
    ck_assert(points[1].y < cache.y || points[1].y > cache.y + cache.height);
    architecture_layout_free(layout);
}
END_TEST

START_TEST(boxes_say_what_is_answered_and_lines_what_fails) {
    struct architecture_call calls[] = {{CLIENTS, FRONT, 100, 0.25, 0, 0, 0}, {FRONT, STORE, 80, 0.5, 0, 0, 0}};
    struct architecture architecture = architecture_of(calls, 2);
    parts[FRONT].served = 75;
    parts[STORE].served = 40;
    struct canvas *canvas = canvas_new(CANVAS_PNG, 1600, 900, THEME_LIGHT, "test");
    architecture_draw(canvas, (struct rect){20, 20, 1560, 860}, &architecture);
    static const char *const labels[] = {"75% succeed", "75/s", "40/s", "50% fail", "not called", "<cache> & co"};
    for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++) {
        ck_assert_msg(has_label(canvas, labels[i]), "%s", labels[i]);
    }
    canvas_free(canvas);
}
END_TEST

/* Two systems that call each other and themselves. */
START_TEST(a_circle_of_calls_has_an_end) {
    struct architecture_call calls[] = {{CLIENTS, FRONT, 100, 0, 0, 0, 0},
                                        {FRONT, STORE, 80, 0, 0, 0, 0},
                                        {STORE, FRONT, 80, 0, 20, 0, 0},
                                        {STORE, STORE, 1, 0, 0, 0, 0}};
    struct architecture architecture = architecture_of(calls, 4);
    struct text report = {0};
    struct canvas *canvas = canvas_new(CANVAS_PNG, 800, 450, THEME_DARK, "test");
    architecture_draw(canvas, (struct rect){20, 20, 760, 410}, &architecture);
    ck_assert_msg(label_faults(canvas, &report) == 0, "%s", report.bytes);
    ck_assert(find_label(canvas, "front")->rect.x < find_label(canvas, "store")->rect.x);
    canvas_free(canvas);
}
END_TEST

/* There are five lines of 22 pixels, 6 pixels apart. Three of them fit into 100 pixels. */
START_TEST(what_has_no_room_is_counted) {
    struct architecture_part many[5];
    for (int i = 0; i < 5; i++) {
        many[i] = (struct architecture_part){.name = "store", .model = "raft"};
    }
    struct architecture architecture = {.until = SIM_SECOND, .parts = many, .part_count = 5};
    struct architecture_layout *layout =
        architecture_layout_new(&architecture, (struct rect){0, 0, 800, 100}, (const double[]){900, 900, 900, 700});
    ck_assert_int_eq(layout->detail, DETAIL_LINE);
    ck_assert_uint_eq(layout->hidden, 2);
    ck_assert(!layout->cells[2].is_hidden && layout->cells[3].is_hidden);
    architecture_layout_free(layout);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("architecture");
    TCase *tests = tcase_create("architecture");
    if (has_extensions) {
        tcase_add_test(tests, calls_are_counted_between_clients_and_systems);
        tcase_add_test(tests, requests_that_are_stuck_do_not_count_as_successes);
        tcase_add_test(tests, trouble_begins_at_the_last_system_whose_callers_wait);
        tcase_add_test(tests, a_saturated_caller_is_the_cause_and_not_whom_it_asks);
        tcase_add_test(tests, the_load_of_a_system_behind_another_is_shown);
    }
    tcase_add_test(tests, calls_lead_to_the_right_and_past_the_boxes_between);
    tcase_add_test(tests, boxes_say_what_is_answered_and_lines_what_fails);
    tcase_add_test(tests, a_circle_of_calls_has_an_end);
    tcase_add_test(tests, what_has_no_room_is_counted);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
