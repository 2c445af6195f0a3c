/* The window says what the page says: its verdict, findings, goals and names, backlogs, and the sides of partitions. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "sim/format/json.h"
#include "sim/report/answer.h"
#include "tests/viz/made_facts.h"
#include "viz/charts/charts.h"
#include "viz/charts/timeline/ribbon.h"
#include "viz/run/fact_sides.h"
#include "viz/window/player.h"
#ifndef CORE_ALONE
#include "viz/ext/workbench/board.h"
#endif

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct player *player;
static struct canvas *canvas; /* as drawn last */
static struct model_list models;

static const struct loaded_run *loaded(void) {
    return player_loaded_run(player);
}

static void draw(void) {
    canvas_free(canvas);
    canvas = canvas_new(CANVAS_PNG, 1600, 900, THEME_LIGHT, "test");
    player_draw(player, canvas);
}

/* `sets` ends with NULL. */
static void open_player(const char *name, const char *const *sets) {
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets};
    struct text errors = {0};
    while (sets != NULL && sets[options.set_count] != NULL) {
        options.set_count++;
    }
    struct scenario *scenario =
        scenario_read(phrase_of("%s/../scenarios/%s", getenv("TEST_ROOT"), name).text, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    player =
        player_new(loaded_run_new(scenario, &(struct run_options){0}), &(struct player_options){.models = &models});
    draw();
}

static void tear_down(void) {
    player_free(player);
    canvas_free(canvas);
    player = NULL;
    canvas = NULL;
}

static bool mentions_from(double left, const char *words) {
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        if (canvas_label(canvas, i)->rect.x >= left && strstr(canvas_label(canvas, i)->text, words) != NULL) {
            return true;
        }
    }
    return false;
}

static bool mentions(const char *words) {
    return mentions_from(0, words);
}

static bool mentions_beside_panel(const char *words) {
    return mentions_from(find_label(canvas, "Nodes")->rect.x - 10, words);
}

static void click(const char *text) {
    const struct label *label = find_label(canvas, text);
    ck_assert_msg(label != NULL, "%s", text);
    player_click(player, canvas, label->rect.x + 2, label->rect.y + 2);
    player_release(player, canvas);
    draw();
}

static void check_labels(void) {
    struct text report = {0};
    ck_assert_msg(label_faults(canvas, &report) == 0, "%s", report.bytes);
}

static const char *member(const cJSON *object, const char *key) {
    return cJSON_GetStringValue(json_get(object, key));
}

/* What the page gets, in a build with extensions. Free it with cJSON_Delete. */
static cJSON *page_board(void) {
    struct text text = {0};
#ifndef CORE_ALONE
    const struct board board = board_of(loaded()->run, loaded()->facts, &loaded()->readings);
    board_put_run(&board, NULL, NULL, &(struct json_writer){.out = &text});
#endif
    cJSON *root = cJSON_Parse(text.bytes);
    text_free(&text);
    return root;
}

static const cJSON *find_lane(const cJSON *board, const char *label) {
    const cJSON *lane;
    cJSON_ArrayForEach(lane, json_get(board, "lanes")) {
        if (strcmp(member(lane, "label"), label) == 0) {
            return lane;
        }
    }
    return NULL;
}

/* The sum over all slices, which say "9 of 10 served, 2 stale". */
static uint64_t stale_in_lane(const cJSON *board, const char *label) {
    const cJSON *words;
    uint64_t sum = 0;
    cJSON_ArrayForEach(words, json_get(find_lane(board, label), "words")) {
        const char *stale = strstr(words->valuestring, "served, ");
        sum += stale != NULL ? strtoull(stale + strlen("served, "), NULL, 10) : 0;
    }
    return sum;
}

static uint64_t stale_in_run(void) {
    const struct measures *measures = loaded()->run->measures;
    return measures_stale_reads(measures, measures_find_window(measures, "all"), 0).stale;
}

/* ---- A design ---- */

START_TEST(verdict_goals_and_products_are_those_of_the_page) {
    open_player("new/checkout.jsonc", NULL);
    cJSON *board = page_board();
    const cJSON *sentence = json_get(board, "sentence"), *goal;
    ck_assert(has_label(canvas, member(board, "verdict")));
    /* Billing waits for the bank, but no client waits for billing. */
    ck_assert(strstr(member(sentence, "cause"), "billing") == NULL &&
              strstr(member(sentence, "cause"), "bank") == NULL);
    ck_assert_int_eq(cJSON_GetArraySize(json_get(board, "goals")), 4);
    click(member(board, "verdict"));
    cJSON_ArrayForEach(goal, json_get(board, "goals")) {
        ck_assert(has_label(canvas, member(goal, "words")));
    }
    cJSON_Delete(board);
    click("Nodes");
    ck_assert(has_label(canvas, "PostgreSQL") && has_label(canvas, "Stripe"));
    ck_assert(has_label(canvas, "shop/1 is back") && !mentions("\"shop\" ends") && !mentions(" later"));
    ck_assert(!mentions("leader") && !mentions("term 1"));
    player_press(player, PLAYER_SWITCH);
    draw();
    ck_assert(has_label(canvas, "db/1") && !mentions("leader") && !mentions("term 1"));
}
END_TEST

START_TEST(a_crash_that_clients_do_not_notice_shows_as_a_backlog) {
    open_player("new/checkout.jsonc", NULL);
    player_seek(player, 8 * SIM_SECOND);
    draw();
    click("bank");
    ck_assert(has_label(canvas, "Last events") && has_label(canvas, "Stripe")); /* the menu covers neither */
    click("Crash bank/1");
    double backlog;
    const struct measures *measures = loaded()->run->measures;
    ck_assert(measures_value(measures, "db.orders/backlog.max", measures_find_window(measures, "all"), &backlog));
    ck_assert_double_gt(backlog, 300); /* 30 orders a second for 12 s */
    cJSON *board = page_board();
    const cJSON *sentence = json_get(board, "sentence");
    ck_assert_ptr_nonnull(strstr(member(sentence, "lead"), "The backlog of db.orders grows by "));
    ck_assert_ptr_nonnull(strstr(member(sentence, "lead"), "only after bank crashes"));
    ck_assert_str_ne(member(sentence, "cause"), "");
    ck_assert(mentions(member(board, "verdict")));
    cJSON_Delete(board);
    ck_assert(has_label(canvas, "backlog") && has_label(canvas, phrase_of("%.0f", backlog).text));
    ck_assert(has_label(canvas, "bank crashes") && !mentions("by-hand"));
    check_labels();
}
END_TEST

/* No check of this run is violated. */
START_TEST(a_finding_decides_the_verdict_of_the_window_and_the_page) {
    static const char text[] =
        "{\"defaults\": \"textbook\", \"duration\": \"15s\", \"deny\": [\"outage\"], \"systems\": {\"store\": "
        "{\"model\": \"raft\", \"nodes\": "
        "3}}, "
        "\"workload\": {\"kind\": \"kv\", \"clients\": 4, \"arrivals\": {\"poisson\": \"20/s\"}}, "
        "\"faults\": [{\"at\": \"4s\", \"for\": \"5s\", \"crash\": \"all\"}]}";
    struct text errors = {0};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), "outage.json", &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    player =
        player_new(loaded_run_new(scenario, &(struct run_options){0}), &(struct player_options){.models = &models});
    draw();
    ck_assert_ptr_null(run_first_failure(loaded()->run));
    ck_assert(has_label(canvas, "VIOLATED") && !mentions("HOLDS") && has_label(canvas, "Failure"));
    cJSON *board = page_board();
    const cJSON *finding = cJSON_GetArrayItem(json_get(board, "findings"), 0);
    ck_assert_ptr_nonnull(strstr(member(board, "verdict"), "VIOLATED"));
    ck_assert_str_eq(member(json_get(board, "sentence"), "tone"), "bad");
    ck_assert_str_eq(member(finding, "name"), "outage");
    ck_assert(has_label(canvas, member(finding, "text")));
    cJSON_Delete(board);
    check_labels();
}
END_TEST

START_TEST(it_ends_while_there_is_load_and_plays_again_from_the_opening) {
    open_player("new/checkout.jsonc", NULL);
    const sim_time opening = player_now(player);
    player_play(player, true);
    player_tick(player, 1e6);
    ck_assert(!player_is_playing(player) && player_now(player) > opening && player_now(player) < 20 * SIM_SECOND);
    player_play(player, true);
    ck_assert_int_eq(player_now(player), opening);
    player_seek(player, 30 * SIM_SECOND);
    draw();
    ck_assert(has_label(canvas, "200 clients") && has_label(canvas, "no requests") && !mentions("not called"));
}
END_TEST

START_TEST(it_ends_on_the_violation) {
    open_player("raft/vote-not-durable.json", (const char *const[]){"duration=8s", "defaults=textbook", NULL});
    player_play(player, true);
    player_tick(player, 1e6);
    ck_assert_int_eq(player_now(player), loaded()->facts->violation->at);
}
END_TEST

/* Two requests a second leave most moments empty. */
START_TEST(a_duel_needs_no_leader_and_ends_during_a_request) {
    open_player("paxos/duel.json", NULL);
    ck_assert(!mentions_beside_panel("leader"));
    ck_assert(mentions("right refuses ballot 1 of left") && mentions("is chosen for key"));
    player_play(player, true);
    player_tick(player, 1e6);
    uint32_t open = 0;
    for (uint32_t i = 0; i < loaded()->facts->operation_count; i++) {
        const struct operation *it = &loaded()->facts->operations[i];
        open += it->invoked < player_now(player) && player_now(player) < it->completed;
    }
    ck_assert_uint_eq(open, 2);
}
END_TEST

START_TEST(a_long_story_has_its_beginning_and_its_end) {
    open_player("new/checkout.jsonc", (const char *const[]){"faults.0.every=0.5s", "faults.0.count=30", NULL});
    click("Nodes");
    ck_assert(mentions("3.00") && mentions(" more events") && mentions("17.5"));
    check_labels();
}
END_TEST

START_TEST(a_part_of_a_page_repeats_nothing_that_the_page_shows) {
    open_player("raft/vote-not-durable.json", (const char *const[]){"duration=8s", NULL});
    ck_assert_uint_eq(stage_main_system(loaded()->run), 0);
    ck_assert(mentions("VIOLATED, as expected") && mentions("The rule"));
    player_show_system(player, "store");
    draw();
    ck_assert(!mentions("VIOLATED, as expected") && !mentions("The rule"));
}
END_TEST

/* ---- Partitions ---- */

START_TEST(each_side_shows_what_it_serves_and_what_is_stale) {
    open_player("pacelc/pnuts.json", NULL);
    const struct measures *measures = loaded()->run->measures;
    const struct fact_sides *sides = loaded()->facts->sides;
    cJSON *board = page_board();
    ck_assert_uint_eq(sides->count, 2);
    for (uint32_t i = 0; i < sides->count; i++) { /* the summary of a run counts them in a pass of its own */
        const struct partition_side *side = measures_side(measures, i);
        ck_assert_uint_eq(sides->rows[i].asked, side->asked[OP_READ] + side->asked[OP_WRITE]);
        ck_assert_uint_eq(sides->rows[i].served, side->served[OP_READ] + side->served[OP_WRITE]);
        ck_assert_uint_eq(sides->rows[i].stale, side->stale_reads);
    }
    ck_assert_uint_eq(stale_in_lane(board, "east") + stale_in_lane(board, "west"), stale_in_run());
    cJSON_Delete(board);
    ck_assert(has_label(canvas, "east") && has_label(canvas, "west") && mentions("writes not served for 15 s"));
    ck_assert(has_label(canvas, "stale read") && mentions("%"));
    check_labels();

    canvas_free(canvas);
    canvas = canvas_new(CANVAS_PNG, 1600, 900, THEME_LIGHT, "test");
    pacelc_draw_with_timeline(canvas, (struct rect){0, 0, 1600, 900}, loaded()->facts);
    ck_assert(mentions("No: one side serves none") && mentions("Yes, even without a partition"));
    ck_assert(has_label(canvas, "west") && has_label(canvas, "west 1 and west 2 are cut off"));
    check_labels();
    double median;
    ck_assert(measures_value(measures, "read.latency.p50", measures_find_window(measures, "connected"), &median));
    ck_assert(has_label(canvas, phrase_seconds(median).text));
}
END_TEST

/* Clients reach both sides, so the sides only differ in what they reply. */
START_TEST(a_leader_that_is_cut_off_serves_nothing) {
    open_player("raft/leader-partition.json", (const char *const[]){"duration=24s", "faults.1=null", NULL});
    const struct fact_sides *sides = loaded()->facts->sides;
    const uint32_t alone = strcmp(sides->rows[0].name.text, "store/2") == 0 ? 0 : 1;
    ck_assert_str_eq(sides->rows[alone].name.text, "store/2");
    ck_assert_uint_eq(sides->rows[alone].served, 0);
    ck_assert_uint_gt(sides->rows[1 - alone].served, 1000);
    ck_assert(has_label(canvas, "serves no request"));
}
END_TEST

START_TEST(many_sides_share_two_rows) {
    static const char faults[] = "faults=[{\"name\": \"cut\", \"at\": \"1s\", \"every\": \"1s\", \"for\": \"500ms\", "
                                 "\"partition\": {\"isolate\": \"leader\"}}]";
    open_player("raft/leader-partition.json",
                (const char *const[]){"duration=8s", "warmup=1s", faults, "expect=[]", NULL});
    ck_assert_uint_gt(measures_side_count(loaded()->run->measures), FACT_MOST_SIDES);
    ck_assert(has_label(canvas, "side minorities") && has_label(canvas, "side majority"));
    check_labels();
}
END_TEST

START_TEST(a_partition_into_three_groups_cuts_off_two_and_its_stale_reads_are_told) {
    open_player("quorum/sloppy-partition.json", NULL);
    ck_assert(has_label(canvas, "store/1 and store/2 are cut off"));
    ck_assert(has_label(canvas, "side store/1") && has_label(canvas, "side store/2") &&
              has_label(canvas, "side store/3, 4, 5"));
    cJSON *board = page_board();
    const struct measures *measures = loaded()->run->measures;
    ck_assert_uint_gt(stale_in_run(), 0);
    ck_assert_uint_eq(stale_in_lane(board, "all clients"), stale_in_run());
    for (uint32_t i = 0; i < measures_side_count(measures); i++) {
        ck_assert_uint_eq(stale_in_lane(board, loaded()->facts->sides->rows[i].name.text),
                          measures_side(measures, i)->stale_reads);
    }
    cJSON_Delete(board);
    struct text answer = {0};
    ck_assert_ptr_nonnull(
        strstr(answer_of_run(loaded()->run, &answer), "% of the reads during the partition are stale"));
    text_free(&answer);

    const struct label *tick = find_label(canvas, "20 s");
    ck_assert(player_point(player, canvas, tick->rect.x, tick->rect.y - 40));
    draw();
    ck_assert(mentions("operations that began here succeeded") && !mentions("operations within"));
}
END_TEST

/* ---- The ribbon ---- */

static uint32_t colour_at(size_t x) {
    int stride;
    const unsigned char *pixel = canvas_pixels(canvas, &stride);
    pixel += 5 * (size_t)stride + 4 * x;
    return (uint32_t)(pixel[0] << 16 | pixel[1] << 8 | pixel[2]);
}

/* Every fourth slice has an operation, except in a long pause. One operation fails. */
START_TEST(a_short_gap_between_operations_is_no_outage) {
    struct fact_outcomes outcomes[400] = {{0}};
    for (int i = 0; i < 400; i += 4) {
        outcomes[i].ok = i < 200 || i >= 300;
    }
    outcomes[100] = (struct fact_outcomes){.failed = 1};
    canvas = canvas_new(CANVAS_PNG, 400, 10, THEME_LIGHT, "test");
    ribbon_draw(canvas, (struct rect){0, 0, 400, 10}, outcomes, (struct slices){1, 400}, 400);
    const uint32_t paper = 0xffffff, ok = colour_at(0), failed = colour_at(100);
    ck_assert(ok != paper && failed != paper && ok != failed);
    ck_assert(colour_at(2) == ok && colour_at(98) == ok && colour_at(302) == ok);
    ck_assert(colour_at(102) == failed && colour_at(250) == paper);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("words");
    TCase *tests = tcase_create("words");
    tcase_set_timeout(tests, 120);
    tcase_add_checked_fixture(tests, NULL, tear_down);
    if (has_extensions) {
        tcase_add_test(tests, verdict_goals_and_products_are_those_of_the_page);
        tcase_add_test(tests, a_crash_that_clients_do_not_notice_shows_as_a_backlog);
        tcase_add_test(tests, a_finding_decides_the_verdict_of_the_window_and_the_page);
        tcase_add_test(tests, it_ends_while_there_is_load_and_plays_again_from_the_opening);
    }
    tcase_add_test(tests, it_ends_on_the_violation);
    tcase_add_test(tests, a_duel_needs_no_leader_and_ends_during_a_request);
    if (has_extensions) {
        tcase_add_test(tests, a_long_story_has_its_beginning_and_its_end);
    }
    tcase_add_test(tests, a_part_of_a_page_repeats_nothing_that_the_page_shows);
    if (has_extensions) {
        tcase_add_test(tests, each_side_shows_what_it_serves_and_what_is_stale);
    }
    tcase_add_test(tests, a_leader_that_is_cut_off_serves_nothing);
    tcase_add_test(tests, many_sides_share_two_rows);
    if (has_extensions) {
        tcase_add_test(tests, a_partition_into_three_groups_cuts_off_two_and_its_stale_reads_are_told);
    }
    tcase_add_test(tests, a_short_gap_between_operations_is_no_outage);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
