/* The player behind a window, tested without a window: time, keys, clicks, and what is drawn. */
#include "models/registry.h"
#include "sim/base/draw.h"
#include "tests/support/amount.h"
#include "tests/viz/made_facts.h"
#include "viz/run/excerpt.h"
#include "viz/run/story_words.h"
#include "viz/window/player_internal.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct player *player;

static struct model_list models;

static const struct facts *facts_now(void) {
    return player_loaded_run(player)->facts;
}

static void open_player(const char *name, const char *const *sets, uint32_t set_count) {
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets, .set_count = set_count};
    struct run_options running = {0};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/%s", getenv("TEST_ROOT"), name);
    struct scenario *scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct loaded_run *loaded = loaded_run_new(scenario, &running);
    player = player_new(loaded, &(struct player_options){.models = &models});
}

static void set_up(void) {
    static const char faults[] = "faults=[{\"name\": \"cut\", \"at\": \"4s\", \"for\": \"4s\", "
                                 "\"partition\": {\"isolate\": \"leader\"}}]";
    const char *const sets[] = {"duration=12s",
                                faults,
                                "expect=[]",
                                "warmup=1s",
                                "seed=8",
                                "defaults=textbook",
                                "workload.arrivals.poisson=110/s"};
    open_player("raft/leader-partition.json", sets, 7);         /* store/1 succeeds store/2 */
    player_seek(player, 6 * SIM_SECOND);                        /* the middle of the fault */
    for (const char *keys = "nnnniii"; *keys != '\0'; keys++) { /* chooses the new leader, and returns to the story */
        player_type(player, *keys);
    }
}

static void tear_down(void) {
    player_free(player);
}

/* Opens a run with a violation instead of the one from set_up. */
static void open_violated(const char *expect) {
    const char *const sets[] = {"duration=8s", expect, "defaults=textbook", "allow=[\"fails-without-fault\"]"};
    tear_down();
    open_player("raft/vote-not-durable.json", sets, 4);
}

static struct canvas *draw(double width, double height) {
    struct canvas *canvas = canvas_new(CANVAS_PNG, width, height, THEME_LIGHT, "test");
    player_draw(player, canvas);
    return canvas;
}

static bool shows(const char *label) {
    struct canvas *canvas = draw(1600, 900);
    bool is_there = has_label(canvas, label);
    canvas_free(canvas);
    return is_there;
}

/* Whether a label begins like this; its end may be cut off if there is no room. */
static bool shows_start(const char *start) {
    struct canvas *canvas = draw(1600, 900);
    bool is_there = false;
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        is_there = is_there || strncmp(canvas_label(canvas, i)->text, start, strlen(start)) == 0;
    }
    canvas_free(canvas);
    return is_there;
}

/* The panel has times too. */
static const struct label *find_tick(const struct canvas *canvas, const char *text) {
    for (uint32_t i = canvas_label_count(canvas); i-- > 0;) {
        const struct label *label = canvas_label(canvas, i);
        if (strcmp(label->text, text) == 0 && rect_overlaps(player->drawn.layout.timeline, label->rect)) {
            return label;
        }
    }
    return NULL;
}

static bool shows_tick(const char *text) {
    struct canvas *canvas = draw(1600, 900);
    const bool is_there = find_tick(canvas, text) != NULL;
    canvas_free(canvas);
    return is_there;
}

static struct point place_of(const char *node) {
    struct canvas *canvas = draw(1600, 900);
    uint32_t count, i = 0;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    while (i < count &&
           (targets[i].kind != TARGET_NODE || strcmp(facts_now()->nodes[targets[i].node].name, node) != 0)) {
        i++;
    }
    ck_assert_uint_lt(i, count);
    struct point place = {targets[i].rect.x + targets[i].rect.width / 2,
                          targets[i].rect.y + targets[i].rect.height / 2};
    canvas_free(canvas);
    return place;
}

static void click_label(const char *text) {
    struct canvas *canvas = draw(1600, 900);
    const struct label *label = find_label(canvas, text);
    ck_assert_msg(label != NULL, "%s", text);
    player_click(player, canvas, label->rect.x + 2, label->rect.y + 2);
    player_release(player, canvas);
    canvas_free(canvas);
}

/* The first target of a kind, from the top. */
static bool find_target(const struct canvas *canvas, enum target_kind kind, double *x, double *y) {
    for (*y = 60; *y < canvas_height(canvas); *y += 3) {
        for (*x = 350; *x < 1200; *x += 3) {
            const struct canvas_target *target = canvas_target_at(canvas, *x, *y);
            if (target != NULL && target->kind == kind) {
                return true;
            }
        }
    }
    return false;
}

START_TEST(it_shows_the_nodes_and_the_story) {
    ck_assert(!player_is_playing(player));
    ck_assert(shows("Heal the cut") && shows("Story"));
    ck_assert(shows("The leader store/2 is cut off") && !shows("Last events"));
    for (int page = 0; page < 2; page++) {
        player_press(player, PLAYER_PAGE);
    }
    ck_assert(shows("Last events"));
}
END_TEST

START_TEST(a_failing_run_opens_at_what_broke) {
    open_violated("expect=[]");
    struct canvas *canvas = draw(1600, 900);
    ck_assert(shows_start("VIOLATED") && has_label(canvas, "A node goes back on a vote or promise"));
    ck_assert(!shows_start("failure") && !shows_start("Failure"));
    ck_assert_int_eq(player_now(player), 1367665257);
    canvas_free(canvas);
    player_seek(player, 0);
    player_press(player, PLAYER_NEXT_VIOLATION);
    ck_assert_int_eq(player_now(player), 1367665257);
}
END_TEST

START_TEST(an_expected_violation_is_no_green_verdict) {
    open_violated("expect=[{\"check\": \"election-safety\", \"is\": \"violated\"}]");
    ck_assert(shows_start("VIOLATED, as expected") && !shows_start("HOLDS") && !shows("VIOLATED"));
}
END_TEST

/* Runs until the search that the key Y started is finished, however long that takes. */
static void find_out_why(void) {
    player_type(player, 'y');
    while (!why_worker_news(player_loaded_run(player)->why_worker)->is_over) {
        player_tick(player, 1);
        usleep(1000);
    }
}

static void check_labels(double width, double height) {
    struct text report = {0};
    struct canvas *canvas = draw(width, height);
    ck_assert_msg(label_faults(canvas, &report) == 0, "%.0fx%.0f:\n%s", width, height, report.bytes);
    canvas_free(canvas);
    text_free(&report);
}

/* The search also works if the violation was expected. */
START_TEST(the_moment_that_decided_a_failure_is_found_and_a_key_away) {
    open_violated("expect=[{\"check\": \"election-safety\", \"is\": \"violated\"}]");
    ck_assert(!shows("futures"));
    player_type(player, 'y');
    ck_assert(shows("futures") && shows_start("searching for the moment that decided it"));
    find_out_why();
    ck_assert(player_has_news(player));
    ck_assert(shows_start(
        "decided at 2.676 s, fault voter-blinks begins and crashes store/3: before it, 3 of 24 branches fail"));
    ck_assert(!player_has_news(player));
    ck_assert(shows("decided"));                                       /* on the timeline */
    ck_assert(shows_start("decided here: fault voter-blinks begins")); /* in the story */
    ck_assert_int_eq(player_now(player), 2675824578);                  /* the playback time jumps to that moment */
    for (int mode = 0; mode < 2; mode++) {
        check_labels(1600, 900);
        check_labels(900, 600);
        check_labels(640, 400);
        player_show_tab(player, mode == 0 ? TAB_MESSAGES : TAB_NODES);
    }
    player_seek(player, 2675824578);
    player_press(player, PLAYER_PAGE); /* the message view replaces the story, and also shows the moment */
    ck_assert(!shows_start("decided here: fault voter-blinks begins"));
    player_press(player, PLAYER_SWITCH);
    ck_assert(shows_start("decided here: fault voter-blinks begins"));
}
END_TEST

START_TEST(the_playhead_does_not_jump_if_the_user_has_moved_it) {
    open_violated("expect=[]");
    player_type(player, 'y');
    player_seek(player, SIM_SECOND);
    find_out_why();
    ck_assert_int_eq(player_now(player), SIM_SECOND);
    player_type(player, 'y');
    ck_assert_int_eq(player_now(player), 2675824578);
}
END_TEST

START_TEST(a_run_that_does_not_fail_has_no_such_moment) {
    player_type(player, 'y');
    ck_assert(shows("this run does not fail, so no moment decided it") && !shows("futures"));
    ck_assert_ptr_null(player_loaded_run(player)->why_worker);
}
END_TEST

START_TEST(a_search_can_be_abandoned_and_begun_again) {
    open_violated("expect=[]");
    for (int i = 0; i < 2; i++) {
        player_type(player, 'y');
        ck_assert(shows("futures"));
        player_type(player, 'Y');
        ck_assert(!shows("futures"));
        ck_assert_ptr_null(player_loaded_run(player)->why_worker);
    }
    player_type(player, 'y');
    player_type(player, 'm'); /* with another seed, the result is gone */
    ck_assert(!shows("futures"));
}
END_TEST

START_TEST(a_click_on_a_line_of_the_story_goes_there) {
    struct canvas *canvas = draw(1600, 900);
    const struct label *line =
        find_label(canvas, story_time(&player->loaded->facts->story, &(struct story_line){.at = 4 * SIM_SECOND})
                               .text); /* its words are on the timeline, too */
    ck_assert_ptr_nonnull(line);
    player_click(player, canvas, line->rect.x + 5, line->rect.y + 5);
    ck_assert_int_eq(player_now(player), 4 * SIM_SECOND);
    canvas_free(canvas);
    player_press(player, PLAYER_NEXT_STORY);
    ck_assert_int_gt(player_now(player), 4 * SIM_SECOND);
    player_press(player, PLAYER_LAST_STORY);
    ck_assert_int_eq(player_now(player), 4 * SIM_SECOND);
    player_press(player, PLAYER_NEXT_FAULT);
    ck_assert_int_eq(player_now(player), 4 * SIM_SECOND); /* there is no other violation */
}
END_TEST

/* Zooms around the pointer: the time below it stays in place. */
START_TEST(the_wheel_goes_down_to_a_microsecond_and_back) {
    struct canvas *canvas = draw(1600, 900);
    const struct label *tick = find_tick(canvas, "8 s");
    double x = tick->rect.x + tick->rect.width / 2, y = tick->rect.y - 40;
    for (int i = 0; i < 100; i++) {
        player_wheel(player, canvas, x, y, 1);
    }
    canvas_free(canvas);
    canvas = draw(1600, 900);
    player_click(player, canvas, x, y);
    ck_assert_int_gt(player_now(player), 7990 * SIM_MILLISECOND);
    ck_assert_int_lt(player_now(player), 8010 * SIM_MILLISECOND);
    sim_time there = player_now(player);
    player_click(player, canvas, x + 300, y);
    ck_assert_int_gt(player_now(player), there);
    ck_assert_int_lt(player_now(player), there + SIM_MICROSECOND);
    struct text report = {0};
    ck_assert_msg(label_faults(canvas, &report) == 0, "%s", report.bytes);
    text_free(&report);
    canvas_free(canvas);
    player_type(player, 'f');
    ck_assert(shows_tick("12 s"));
}
END_TEST

START_TEST(a_part_of_a_run_has_the_same_operations_faults_and_leaders) {
    const sim_time from = 3 * SIM_SECOND, until = 7 * SIM_SECOND;
    struct facts *part = excerpt_of(facts_now(), from, until);
    struct fact_outcomes *there = fact_outcomes(facts_now(), from, until, 16);
    struct fact_outcomes *here = fact_outcomes(part, 0, until - from, 16);
    ck_assert_int_eq(memcmp(there, here, 16 * sizeof *here), 0);
    ck_assert_uint_gt(here[0].ok, 0);
    ck_assert_uint_eq(part->fault_count, 1);
    ck_assert_int_eq(part->faults[0].from, SIM_SECOND);
    ck_assert_int_eq(part->faults[0].until, until - from);
    ck_assert_uint_eq(part->leadership_count, 2);
    ck_assert_int_eq(part->leaderships[1].from, facts_now()->leaderships[1].from - from);
    free(there);
    free(here);
    excerpt_free(part);
}
END_TEST

START_TEST(the_timeline_moves_and_follows_the_playhead) {
    for (const char *keys = "wwww"; *keys != '\0'; keys++) {
        player_type(player, *keys);
    }
    ck_assert(shows_tick("6.0 s") && !shows_tick("7 s"));
    for (const char *keys = "dddddddd"; *keys != '\0'; keys++) {
        player_type(player, *keys);
    }
    ck_assert(!shows_tick("6.0 s") && shows_tick("6.5 s"));
    player_seek(player, 10 * SIM_SECOND);
    ck_assert(shows_tick("10.0 s"));
}
END_TEST

START_TEST(a_search_finds_terms_and_crashes) {
    player_type(player, '/');
    for (const char *words = "leader term 2"; *words != '\0'; words++) {
        player_type(player, *words);
    }
    player_press(player, PLAYER_ENTER);
    ck_assert(
        shows("search: leader term 2_   store/1 is elected leader of term 2, because store/3 and store/4 vote for it"));
    ck_assert_int_eq(player_now(player), facts_now()->leaderships[1].from);
    ck_assert(player_press(player, PLAYER_ESCAPE) && !player_press(player, PLAYER_ESCAPE));
    player_type(player, '/');
    player_type(player, 'q'); /* typed into the search, not used as a key */
    player_press(player, PLAYER_ENTER);
    ck_assert(shows("search: q_   nothing found in the story"));
}
END_TEST

START_TEST(the_pointer_says_what_was_the_case) {
    player_seek(player, SIM_SECOND / 2); /* so that the clock differs from the axis */
    struct canvas *canvas = draw(1600, 900);
    const struct label *tick = find_tick(canvas, "6 s");
    ck_assert(player_point(player, canvas, tick->rect.x + tick->rect.width / 2, tick->rect.y - 40));
    canvas_free(canvas);
    ck_assert(shows("store/1 is leader, term 2"));
    canvas = draw(1600, 900);
    ck_assert(player_point(player, canvas, 5, 5) && !player_point(player, canvas, 5, 5));
    canvas_free(canvas);
}
END_TEST

START_TEST(help_names_the_keys_and_closes_first) {
    player_type(player, '?');
    ck_assert(shows("this help"));
    ck_assert(shows("find the moment that decided the failure; stop the search"));
    struct canvas *low = draw(640, 400);
    const struct label *first = find_label(low, "Time"), *last = find_label(low, "this help");
    ck_assert(first != NULL && last != NULL && last->rect.x > first->rect.x + 300); /* in the second column */
    canvas_free(low);
    ck_assert(player_press(player, PLAYER_ESCAPE));
    ck_assert(!shows("this help"));
}
END_TEST

START_TEST(another_seed_is_a_key_away) {
    ck_assert(shows("8"));
    uint64_t was = player_loaded_run(player)->run->trace_hash;
    player_type(player, 'm');
    ck_assert(shows("the same scenario with other luck (seed 9)") && player_loaded_run(player)->scenario->seed == 9);
    ck_assert_uint_ne(player_loaded_run(player)->run->trace_hash, was);
    player_type(player, 'M');
    ck_assert_uint_eq(player_loaded_run(player)->run->trace_hash, was);
    for (int i = 0; i < 9; i++) { /* there is nothing before 0 */
        player_type(player, 'M');
    }
    ck_assert_uint_eq(player_loaded_run(player)->scenario->seed, 0);
}
END_TEST

START_TEST(time_passes_as_fast_as_is_said) {
    ck_assert(!player_tick(player, 1)); /* it is paused */
    for (int i = 0; i < 9; i++) {       /* from 0.6 s per second */
        player_press(player, PLAYER_SLOWER);
    }
    player_press(player, PLAYER_PAUSE);
    ck_assert(player_tick(player, 1) && shows("1 ms per second"));
    ck_assert_int_eq(player_now(player), 6 * SIM_SECOND + SIM_MILLISECOND);
    player_press(player, PLAYER_FASTER);
    player_tick(player, 1);
    ck_assert_int_eq(player_now(player), 6 * SIM_SECOND + 3 * SIM_MILLISECOND);
    for (int i = 0; i < 12; i++) {
        player_press(player, PLAYER_FASTER);
    }
    player_tick(player, 10);
    ck_assert(!player_is_playing(player) && shows_start("The run has ended"));
}
END_TEST

START_TEST(a_step_is_one_event) {
    sim_time before = player_now(player);
    player_press(player, PLAYER_STEP);
    ck_assert_int_gt(player_now(player), before);
    ck_assert_int_lt(player_now(player), before + SIM_SECOND / 10);
}
END_TEST

START_TEST(going_back_gives_the_same_run) {
    struct canvas *first = draw(1600, 900);
    player_seek(player, 11 * SIM_SECOND);
    ck_assert(shows("11 s"));
    player_seek(player, 6 * SIM_SECOND);
    struct canvas *again = draw(1600, 900);
    ck_assert_uint_eq(canvas_label_count(first), canvas_label_count(again));
    for (uint32_t i = 0; i < canvas_label_count(first); i++) {
        ck_assert_str_eq(canvas_label(first, i)->text, canvas_label(again, i)->text);
    }
    canvas_free(first);
    canvas_free(again);
}
END_TEST

START_TEST(a_step_back_undoes_a_step) {
    sim_time before;
    player_press(player, PLAYER_STEP);
    before = player_now(player);
    player_press(player, PLAYER_STEP);
    player_press(player, PLAYER_STEP_BACK);
    ck_assert_int_eq(player_now(player), before);
}
END_TEST

START_TEST(a_fade_wants_frames_though_the_run_is_paused) {
    canvas_free(draw(1600, 900));
    ck_assert(!player_is_moving(player) && !player_tick(player, 1));
    player_seek(player, 0); /* there is no leader yet, and nothing is cut off */
    canvas_free(draw(1600, 900));
    ck_assert(player_is_moving(player));
    ck_assert(player_tick(player, 0.06) && player_is_moving(player));
    ck_assert(player_tick(player, 0.07) && !player_is_moving(player));
    ck_assert(!player_tick(player, 1));
}
END_TEST

START_TEST(a_click_on_the_timeline_goes_there) {
    struct canvas *canvas = draw(1600, 900);
    const struct label *tick = find_tick(canvas, "8 s");
    ck_assert_ptr_nonnull(tick);
    player_click(player, canvas, tick->rect.x + tick->rect.width / 2, tick->rect.y - 40);
    ck_assert_double_eq_tol((double)player_now(player) / 1e9, 8, 0.05);
    canvas_free(canvas);
}
END_TEST

START_TEST(a_drag_moves_the_playhead_and_nothing_else) {
    double x, y;
    struct canvas *canvas = draw(1600, 900);
    const struct label *tick = find_tick(canvas, "8 s");
    x = tick->rect.x + tick->rect.width / 2;
    y = tick->rect.y - 40;
    player_click(player, canvas, x - 200, y);
    player_drag(player, canvas, x, 100); /* the pointer leaves the handle */
    ck_assert_double_eq_tol((double)player_now(player) / 1e9, 8, 0.05);
    player_release(player, canvas);
    canvas_free(canvas);
    canvas = draw(1600, 900);
    ck_assert(find_target(canvas, TARGET_NODE, &x, &y));
    sim_time before = player_now(player);
    player_drag(player, canvas, x, y);
    ck_assert_int_eq(player_now(player), before);
    canvas_free(canvas);
}
END_TEST

START_TEST(a_click_on_a_node_opens_it) {
    double x, y;
    char name[64];
    struct canvas *canvas = draw(1600, 900);
    ck_assert(find_target(canvas, TARGET_NODE, &x, &y));
    uint32_t node = canvas_target_at(canvas, x, y)->node;
    player_press(player, PLAYER_NEXT);
    player_click(player, canvas, x, y);
    canvas_free(canvas);
    canvas = draw(1600, 900);
    snprintf(name, sizeof name, "%s", facts_now()->nodes[node].name);
    bool is_open = false;
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        const struct label *label = canvas_label(canvas, i);
        is_open = is_open || (strcmp(label->text, name) == 0 && label->rect.x > 980 && label->rect.y < 80);
    }
    ck_assert_msg(is_open, "%s is not in the inspector", name);
    canvas_free(canvas);
}
END_TEST

START_TEST(of_several_systems_it_shows_who_calls_whom_and_behind_a_click_the_nodes) {
    static const char *const sets[] = {"duration=12s", "expect=[]", "faults=[]"};
    ck_assert(!shows_start("calls in the previous second"));
    tear_down();
    open_player("saga/orchestrated.json", sets, 3);
    player_seek(player, 7 * SIM_SECOND + SIM_MILLISECOND);
    ck_assert(shows_start("calls in the previous second"));
    struct canvas *canvas = draw(1600, 900);
    struct rect bank = find_label(canvas, "bank")->rect;
    player_click(player, canvas, bank.x + 2, bank.y + 2);
    canvas_free(canvas);
    ck_assert(shows("Crash bank/1")); /* a box with one node need not open */
    player_press(player, PLAYER_SWITCH);
    ck_assert(!shows_start("calls in the previous second") && shows("bank/1"));
    player_press(player, PLAYER_SWITCH); /* to the space-time diagram */
    ck_assert(!shows_start("calls in the previous second"));
    for (int tab = TAB_MESSAGES; tab <= TAB_REPORT; tab++) {
        player_press(player, PLAYER_SWITCH);
    }
    ck_assert(shows_start("calls in the previous second"));
}
END_TEST

START_TEST(a_click_on_an_event_shows_its_past) {
    double x, y;
    player_press(player, PLAYER_SWITCH);
    click_label("All traffic");
    struct canvas *canvas = draw(1600, 900);
    ck_assert(has_label(canvas, "time runs downwards; a cross is a lost message"));
    ck_assert(find_target(canvas, TARGET_EVENT, &x, &y));
    player_click(player, canvas, x, y);
    canvas_free(canvas);
    ck_assert(shows("bold: possible causes of the marked event") && shows("this event"));
    player_press(player, PLAYER_SWITCH);
    ck_assert(!shows("this event"));
}
END_TEST

/* ---- Following a message ---- */

START_TEST(a_message_is_followed_to_its_cause_and_back) {
    double x = 0, y = 0;
    struct canvas *canvas = NULL;
    player_seek(player, 10 * SIM_SECOND);
    for (const char *keys = "iiii"; *keys != '\0'; keys++) { /* with the page of messages open, a click drops nothing */
        player_type(player, *keys);
    }
    for (int i = 0; i < 300; i++) { /* until a message is in flight */
        canvas = draw(1600, 900);
        if (find_target(canvas, TARGET_MESSAGE, &x, &y)) {
            break;
        }
        canvas_free(canvas);
        canvas = NULL;
        player_press(player, PLAYER_STEP);
    }
    ck_assert_ptr_nonnull(canvas);
    player_click(player, canvas, x, y);
    canvas_free(canvas);
    ck_assert(shows("Caused by   Up") && shows("Caused   Down") && shows("Part of an operation"));
    sim_time before = player_now(player);
    player_press(player, PLAYER_CAUSE);
    ck_assert_int_lt(player_now(player), before);
    player_press(player, PLAYER_EFFECT);
    ck_assert_int_gt(player_now(player), before - SIM_MILLISECOND);
    player_type(player, 'o');
    ck_assert(shows("time since the start"));
    canvas = draw(1600, 900);
    ck_assert(find_target(canvas, TARGET_EVENT, &x, &y)); /* a span */
    canvas_free(canvas);
    ck_assert(player_press(player, PLAYER_ESCAPE));
    ck_assert(!shows("time since the start"));
}
END_TEST

/* ---- Injecting faults by hand ---- */

static uint64_t hash_here(void) {
    return playback_hash(player_loaded_run(player)->playback);
}

/* Runs the saved scenario like `spacelike run`. */
static uint64_t hash_of_kept(const char *path) {
    struct scenario_options options = {.models = &models};
    struct run_options running = {0};
    struct text errors = {0};
    struct scenario *scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct run *run = evaluate(scenario, &running, &evaluation_of_rows);
    uint64_t hash = run->trace_hash;
    run_free(run);
    scenario_free(scenario);
    return hash;
}

/* Draws a line around a node, or between two groups. */
static void draw_line(const struct point *points, size_t count) {
    struct canvas *canvas = draw(1600, 900);
    player_click(player, canvas, points[0].x, points[0].y);
    for (size_t i = 0; i < count; i++) {
        player_drag(player, canvas, points[i].x, points[i].y);
    }
    player_release(player, canvas);
    canvas_free(canvas);
}

START_TEST(a_branch_has_the_same_past_and_another_future) {
    uint64_t before = hash_here(), was = player_loaded_run(player)->run->trace_hash;
    player_seek(player, 10 * SIM_SECOND);
    player_type(player, 'c');
    ck_assert(shows_start("crash store/1: run 2") && shows_start("The leader store/1"));
    ck_assert_int_eq(player_now(player), 10 * SIM_SECOND);
    ck_assert_uint_ne(player_loaded_run(player)->run->trace_hash, was);
    player_seek(player, 6 * SIM_SECOND);
    ck_assert_uint_eq(hash_here(), before);
    player_type(player, '1');
    ck_assert_uint_eq(player_loaded_run(player)->run->trace_hash, was);
    player_type(player, '2');
    player_press(player, PLAYER_ERASE);
    ck_assert(!shows_start("The leader store/1") && player->session->document->count == 1);
}
END_TEST

START_TEST(what_was_done_by_hand_is_kept_as_a_scenario_with_the_same_trace) {
    char folder[] = "/tmp/spacelike-by-hand-XXXXXX";
    ck_assert_ptr_nonnull(mkdtemp(folder));
    ck_assert_int_eq(chdir(folder), 0);
    player_seek(player, 9 * SIM_SECOND);
    player_type(player, 'p');
    player_seek(player, 9500 * SIM_MILLISECOND);
    double between = (place_of("store/5").y + place_of("store/4").y) / 2;
    const struct point line[] = {{370, between}, {700, between + 5}, {1100, between}};
    draw_line(line, 3);
    ck_assert(shows_start("cut off store/3, store/4: run 3"));
    player_seek(player, 10 * SIM_SECOND + 1);
    player_type(player, 'r');
    player_type(player, 't');
    player_type(player, 'k');
    ck_assert(shows_start("saved: spacelike run leader-partition-by-hand.json   trace "));
    ck_assert_uint_eq(hash_of_kept("leader-partition-by-hand.json"), player_loaded_run(player)->run->trace_hash);
    ck_assert_int_eq(remove("leader-partition-by-hand.json"), 0);
    ck_assert_int_eq(chdir("/"), 0);
    ck_assert_int_eq(rmdir(folder), 0);
}
END_TEST

START_TEST(a_line_around_a_node_cuts_it_off_alone) {
    double x = place_of("store/3").x, y = place_of("store/3").y;
    const struct point loop[] = {
        {x - 80, y - 50}, {x + 90, y - 50}, {x + 90, y + 60}, {x - 80, y + 60}, {x - 80, y - 45}};
    draw_line(loop, 5);
    ck_assert(shows_start("cut off store/3: run 2"));
    const struct point click[] = {{x - 80, y - 50}, {x - 78, y - 49}};
    player_type(player, '1');
    draw_line(click, 2);
    ck_assert(player->session->document->count == 2);
}
END_TEST

START_TEST(what_lasts_is_ended_by_hand) {
    player_seek(player, 5 * SIM_SECOND);
    ck_assert(shows("Heal the cut"));
    player_type(player, 'h');
    player_seek(player, 5 * SIM_SECOND + 1);
    ck_assert(!shows("Heal the cut"));
    ck_assert_int_eq(player_loaded_run(player)->facts->faults[0].until, 5 * SIM_SECOND);
    player_type(player, 'p');
    player_seek(player, 6 * SIM_SECOND);
    ck_assert(playback_is_paused(player_loaded_run(player)->playback, 0));
    player_type(player, 'p'); /* goes on */
    player_seek(player, 6 * SIM_SECOND + 1);
    ck_assert(!playback_is_paused(player_loaded_run(player)->playback, 0));
}
END_TEST

START_TEST(a_link_is_slowed_between_two_nodes) {
    player_type(player, 'l');
    struct point other = place_of("store/4");
    struct canvas *canvas = draw(1600, 900);
    player_click(player, canvas, other.x, other.y);
    canvas_free(canvas);
    ck_assert(shows_start("slow link store/1 - store/4: run 2"));
}
END_TEST

START_TEST(timers_are_fired_at_once_and_one_by_one) {
    player_seek(player, 10 * SIM_SECOND);
    ck_assert_uint_ne(playback_leader(player_loaded_run(player)->playback, 0), 1);
    player_type(player, 'n'); /* store/2 */
    player_type(player, 'g');
    ck_assert(shows_start("fire timers election at the same time: run 2"));
    player_type(player, '1');
    player_type(player, 'j');
    ck_assert(shows_start("fire timers election one by one: run 3"));
}
END_TEST

START_TEST(a_click_on_a_countdown_ends_it) {
    struct canvas *canvas = draw(1600, 900);
    uint32_t count, i = 0;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    while (i < count && targets[i].kind != TARGET_COUNTDOWN) {
        i++;
    }
    ck_assert_uint_lt(i, count);
    char expected[64];
    snprintf(expected, sizeof expected, "fire timer election of store/%u: run 2", targets[i].node + 1);
    player_click(player, canvas, targets[i].rect.x + 4, targets[i].rect.y + targets[i].rect.height / 2);
    canvas_free(canvas);
    ck_assert(shows_start(expected));
}
END_TEST

/* Number of different pixels in two canvases of 1600x900. */
static uint32_t differences(struct canvas *one, struct canvas *other) {
    int stride;
    uint32_t count = 0;
    const unsigned char *pixels = canvas_pixels(one, &stride), *others = canvas_pixels(other, &stride);
    for (int i = 0; i < 900 * stride; i += 4) {
        count += memcmp(pixels + i, others + i, 3) != 0;
    }
    return count;
}

START_TEST(redrawn_parts_equal_those_of_a_complete_picture) {
    struct rect changed[PLAYER_PLACES];
    struct canvas *canvas = draw(1600, 900);
    const struct label *tick = find_tick(canvas, "8 s");
    ck_assert(player_point(player, canvas, tick->rect.x, tick->rect.y - 60));
    player_press(player, PLAYER_PAUSE);
    for (int i = 0; i < 30; i += amount_is_all() ? 1 : 4) {
        for (int k = 0; k < i / 4; k++) {
            player_press(player, i % 3 == 0 ? PLAYER_SLOWER : PLAYER_FASTER);
        }
        player_tick(player, 0.11);
        if (player_has_news(player)) { /* the run has ended; a window draws everything then */
            player_press(player, PLAYER_PAUSE);
            canvas_free(canvas);
            canvas = draw(1600, 900);
        }
        uint32_t count = player_redraw(player, canvas, changed);
        ck_assert(count > 3 && count <= PLAYER_PLACES);
        struct canvas *whole = draw(1600, 900);
        ck_assert_uint_eq(canvas_label_count(canvas), canvas_label_count(whole));
        ck_assert_uint_eq(differences(canvas, whole), 0);
        canvas_free(canvas);
        canvas = whole;
        player_press(player, i % 7 == 0 ? PLAYER_CLOSER : PLAYER_NOTHING);
    }
    canvas_free(canvas);
}
END_TEST

/* Clicks, drags and types at random. With sanitizers, this finds memory errors. */
START_TEST(nothing_that_people_do_in_any_order_breaks_it) {
    static const char keys[] = "eExXvV/?nibhwsadfcputgjrl123oMm.,+- ";
    struct draw chance = draw_at(draw_key(1, DRAW_ARRIVAL, 1), 0);
    for (int i = 0; i < (amount_is_all() ? 60 : 20); i++) {
        struct canvas *canvas = draw(1600, 900);
        double x = (double)draw_below(&chance, 1600), y = (double)draw_below(&chance, 900);
        player_click(player, canvas, x, y);
        player_drag(player, canvas, (double)draw_below(&chance, 1600), y + 20);
        player_release(player, canvas);
        player_wheel(player, canvas, x, 800, (double)draw_below(&chance, 9) - 4);
        canvas_free(canvas);
        player_type(player, keys[draw_below(&chance, sizeof keys - 1)]);
        enum player_key key = (enum player_key)draw_below(&chance, PLAYER_ESCAPE);
        player_press(player, key == PLAYER_SAVE ? PLAYER_NOTHING : key); /* that key writes files */
        player_tick(player, 0.05);
    }
    canvas_free(draw(640, 400));
}
END_TEST

START_TEST(no_label_meets_another_or_is_cut_off) {
    static const double sizes[][2] = {{1600, 900}, {1366, 768}, {1280, 720}, {800, 450}, {640, 400}};
    enum { SIZES = sizeof sizes / sizeof sizes[0] };
    static const sim_time times[] = {0, 4 * SIM_SECOND + SIM_SECOND / 5, 12 * SIM_SECOND};
    for (int mode = 0; mode < 2; mode++) {
        for (int t = 0; t < 3; t++) {
            player_seek(player, times[t]);
            for (int i = 0; i < SIZES; i++) {
                struct text report = {0};
                struct canvas *canvas = draw(sizes[i][0], sizes[i][1]);
                ck_assert_msg(label_faults(canvas, &report) == 0, "%.0fx%.0f:\n%s", sizes[i][0], sizes[i][1],
                              report.bytes);
                canvas_free(canvas);
                text_free(&report);
            }
        }
        player_press(player, PLAYER_SWITCH);
    }
}
END_TEST

START_TEST(no_label_meets_another_on_any_page_of_what_broke) {
    static const double sizes[][2] = {{1600, 900}, {900, 600}};
    open_violated("expect=[]");
    player_type(player, 'c');
    player_type(player, 'r');
    for (int page = 0; page < 4; page++) {
        for (int i = 0; i < 2; i++) {
            struct text report = {0};
            struct canvas *canvas = draw(sizes[i][0], sizes[i][1]);
            ck_assert_msg(label_faults(canvas, &report) == 0, "page %d, %.0fx%.0f:\n%s", page, sizes[i][0], sizes[i][1],
                          report.bytes);
            canvas_free(canvas);
            text_free(&report);
        }
        player_press(player, PLAYER_PAGE);
    }
}
END_TEST

static void click_node(const char *name) {
    struct point place = place_of(name);
    struct canvas *canvas = draw(1600, 900);
    player_click(player, canvas, place.x + 10, place.y);
    player_release(player, canvas);
    canvas_free(canvas);
}

START_TEST(it_opens_before_the_fault_and_plays_it_slowly) {
    tear_down();
    open_player("raft/leader-partition.json", (const char *const[]){"duration=24s", "faults.1=null"}, 2);
    ck_assert(player_now(player) > 19 * SIM_SECOND && player_now(player) < 20 * SIM_SECOND);
    player_play(player, true);
    sim_time before = player_now(player);
    player_tick(player, 0.1);
    sim_time calm = player_now(player) - before;
    player_seek(player, 20 * SIM_SECOND);
    player_tick(player, 0.1);
    ck_assert_int_lt(4 * (player_now(player) - 20 * SIM_SECOND), calm);
}
END_TEST

START_TEST(a_click_on_a_node_offers_faults_and_a_fault_plays_on) {
    static const char *const offers[] = {"Crash store/3", "Slow down store/3", "Cut off store/3"};
    static const enum fault_kind kinds[] = {FAULT_CRASH, FAULT_DEGRADE, FAULT_PARTITION};
    player_play(player, true);
    click_node("store/3");
    ck_assert(!player_is_playing(player));
    check_labels(1600, 900);
    ck_assert(player_press(player, PLAYER_ESCAPE) && player_is_playing(player) && !shows(offers[_i]));
    player_play(player, false);
    click_node("store/3");
    click_label(offers[_i]);
    const struct fact_fault *added = &player_loaded_run(player)->facts->faults[1];
    ck_assert(added->kind == kinds[_i] && added->from == 6 * SIM_SECOND && added->touched > 0);
    ck_assert(player_is_playing(player));
}
END_TEST

/* Only the third expectation may disappear. The second is a goal, although it asks for a value that is usually bad. */
START_TEST(an_injected_fault_keeps_the_goals) {
    const char *const sets[] = {"duration=4s", "warmup=1s", "faults=[]", "systems.store.nodes=1",
                                ("expect=[{\"metric\": \"read.availability\", \"at_least\": 0.9}, "
                                 "{\"metric\": \"read.latency.p50\", \"at_least\": \"0.1ms\"}, "
                                 "{\"metric\": \"write.availability\", \"at_least\": 0.9, \"effect\": true}]")};
    tear_down();
    open_player("raft/leader-partition.json", sets, 5);
    ck_assert(shows("HOLDS"));
    player_seek(player, 2 * SIM_SECOND);
    player_type(player, 'c');
    click_label("Report");
    ck_assert(shows_start("VIOLATED") && shows("At least 90% of the reads succeed: missed"));
    const struct run *run = player_loaded_run(player)->run;
    ck_assert_uint_eq(run->result->expectation_count, 3);
    ck_assert(!run->result->expectations[0].is_gone && !run->result->expectations[1].is_gone &&
              run->result->expectations[2].is_gone);
}
END_TEST

static void assert_only_first_effect_is_gone(void) {
    const struct run *run = player_loaded_run(player)->run;
    ck_assert(run->result->expectations[0].is_gone && !run->result->expectations[1].is_gone);
    ck_assert(run->result->expectations[1].verdict == VERDICT_VIOLATED && shows_start("VIOLATED"));
}

/* As written, a request takes 20 ms. So the scenario has the first effect, and never had the second. */
START_TEST(only_an_effect_of_the_unchanged_scenario_can_be_gone) {
    const char *text = "{\"defaults\": \"textbook\", \"duration\": \"2s\", \"network\": {\"latency\": \"10ms\"},"
                       "\"systems\": {\"desk\": {\"model\": \"station\"}},"
                       "\"workload\": {\"kind\": \"requests\", \"arrivals\": {\"poisson\": \"50/s\"}}, \"expect\": ["
                       "{\"metric\": \"request.latency.p50\", \"at_least\": \"15ms\", \"effect\": true},"
                       "{\"metric\": \"request.latency.p50\", \"at_least\": \"900ms\", \"effect\": true}]}";
    const struct scenario_options reading = {
        .models = &models, .sets = (const char *const[]){"network.latency=1ms"}, .set_count = 1};
    struct scenario *scenario = scenario_parse(text, strlen(text), "no-such-file.json", &reading, NULL);
    ck_assert_ptr_nonnull(scenario);
    player_free(player);
    player =
        player_new(loaded_run_new(scenario, &(struct run_options){0}), &(struct player_options){.models = &models});
    assert_only_first_effect_is_gone();
    player_type(player, 'm');
    ck_assert_uint_eq(player_loaded_run(player)->run->seed, 2);
    assert_only_first_effect_is_gone();
    player_seek(player, 1900 * SIM_MILLISECOND);
    player_type(player, 'c');
    ck_assert_uint_eq(player_loaded_run(player)->scenario->fault_count, 1);
    assert_only_first_effect_is_gone();
}
END_TEST

static void open_shop(void) {
    tear_down();
    open_player("new/web-shop.jsonc", (const char *const[]){"duration=9s", "warmup=1s", "faults.0.at=4s", "expect=[]"},
                4);
    player_seek(player, 5 * SIM_SECOND);
}

START_TEST(a_box_opens_into_its_own_nodes) {
    open_shop();
    click_label("database");
    ck_assert(shows("database/2") && !shows("service/2") && shows("Logs"));
    ck_assert(player_press(player, PLAYER_ESCAPE) && shows("balancer"));
    player_show_system(player, "service");
    ck_assert(!shows("database/2") && shows("service/2") && shows("other systems"));
}
END_TEST

START_TEST(requests_move_between_systems_while_it_plays) {
    open_shop();
    for (int i = 0; i < 40; i++) { /* so slowly that nothing else changes */
        player_press(player, PLAYER_SLOWER);
    }
    struct canvas *before = draw(1600, 900);
    player_play(player, true);
    player_tick(player, 0.2);
    player_play(player, false);
    struct canvas *after = draw(1600, 900);
    ck_assert_uint_gt(differences(before, after), 200);
    canvas_free(before);
    canvas_free(after);
}
END_TEST

static void check_whole_labels(double width, double height, struct text *report) {
    size_t before = report->length;
    struct canvas *canvas = draw(width, height);
    label_faults(canvas, report);
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        if (canvas_label(canvas, i)->was_shortened) {
            text_add(report, "%s\n", canvas_label(canvas, i)->text);
        }
    }
    if (report->length > before) {
        text_add(report, "at %.0fx%.0f\n", width, height);
    }
    canvas_free(canvas);
}

START_TEST(no_label_is_shortened_at_any_width) {
    static const double sizes[][2] = {{354, 520}, {390, 800},  {640, 400},  {760, 600},
                                      {900, 600}, {1000, 600}, {1130, 700}, {1600, 900}};
    struct text report = {0};
    if (_i == 1) {
        open_violated("expect=[]");
    } else if (_i == 2 || _i == 3) {
        open_shop();
    } else if (_i == 4) {
        tear_down();
        open_player("new/url-shortener.jsonc",
                    (const char *const[]){"duration=4s", "warmup=1s", "faults=[]", "phases=[]", "expect=[]"}, 5);
    }
    if (_i == 3) {
        player_show_system(player, "database");
    }
    for (int view = 0; view < (_i == 2 || _i == 4 ? 3 : 2); view++) {
        for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
            check_whole_labels(sizes[i][0], sizes[i][1], &report);
        }
        player_press(player, PLAYER_SWITCH);
    }
    ck_assert_msg(report.length == 0, "%.1500s", report.bytes);
}
END_TEST

/* Virginia has two nodes, so that its fault is named after the region. */
static void open_regions(void) {
    static const char text[] =
        "{\"defaults\": \"textbook\", \"duration\": \"12s\", \"network\": {\"regions\": \"ec2-five\"}, "
        "\"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 5, "
        "\"placement\": [\"us-east\", \"us-east\", \"eu-west\", \"eu-west\", \"ap-northeast\"]}}, "
        "\"workload\": {\"kind\": \"kv\", \"clients\": {\"us-east\": 5, \"eu-west\": 3, \"ap-northeast\": 2}, "
        "\"arrivals\": {\"poisson\": \"200/s\"}}, "
        "\"faults\": [{\"at\": \"7s\", \"for\": \"3s\", \"partition\": {\"isolate\": \"us-east\"}}]}";
    struct text errors = {0};
    tear_down();
    struct scenario *scenario =
        scenario_parse(text, strlen(text), "regions.json", &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    struct loaded_run *loaded = loaded_run_new(scenario, &(struct run_options){0});
    ck_assert_str_eq(loaded->facts->faults[0].words, "us-east is cut off");
    player = player_new(loaded, &(struct player_options){.models = &models});
}

START_TEST(a_region_has_one_name_everywhere) {
    open_regions();
    for (int run = 0; run < 2; run++) { /* the original, and one with a crash by hand */
        player_seek(player, 8 * SIM_SECOND);
        ck_assert(shows("Virginia is cut off"));
        const struct sentence *told = &player->loaded->sentence; /* the late crash gets the lead of the second */
        ck_assert_ptr_nonnull(strstr(run == 0 ? told->rest.text : told->cause.text, "while Virginia is cut off"));
        struct canvas *canvas = draw(1600, 900);
        for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
            const char *text = canvas_label(canvas, i)->text;
            ck_assert_msg(strstr(text, "us-east") == NULL && strstr(text, "eu-west") == NULL, "%s", text);
        }
        canvas_free(canvas);
        player_seek(player, 11900 * SIM_MILLISECOND);
        player_press(player, PLAYER_CRASH);
    }
}
END_TEST

START_TEST(a_write_by_hand_stands_out_and_pauses_at_its_answer) {
    open_regions();
    player_seek(player, 5 * SIM_SECOND);
    player->view.node = 4;
    player_press(player, PLAYER_WRITE);
    player_play(player, true);
    const struct operation *write = player->loaded->sent;
    const node_id client = facts_now()->node_count + write->process;
    uint32_t requests = 0, replies = 0, appends = 0, others = 0;
    ck_assert_int_eq(write->outcome, OUTCOME_OK);
    for (sim_time at = write->invoked; at < write->completed; at += 5 * SIM_MILLISECOND) {
        player_seek(player, at);
        struct moment *moment = playback_moment(player->loaded->playback);
        bool *is_own = own_request_messages(player, moment);
        uint32_t own = 0;
        for (uint32_t i = 0; i < moment->transit_count; i++) {
            const struct message_transit *it = &moment->transits[i];
            own += is_own[i];
            others += !is_own[i];
            requests += is_own[i] && it->from == client && it->sent == write->invoked;
            replies += is_own[i] && it->to == client && it->ends == write->completed;
            appends += is_own[i] && strcmp(it->type, "raft.append") == 0;
            ck_assert(!is_own[i] || it->to < facts_now()->node_count || it->to == client);
            ck_assert(!is_own[i] || it->from < facts_now()->node_count || it->from == client);
        }
        ck_assert_uint_le(own, 2 * 4); /* two rounds to the four followers */
        free(is_own);
        moment_free(moment);
    }
    ck_assert(requests > 0 && replies > 0 && appends > 0 && others > appends);
    player_seek(player, write->invoked);
    for (int frame = 0; frame < 1000 && player_is_playing(player); frame++) {
        player_tick(player, 0.1);
    }
    ck_assert_int_eq(player_now(player), write->completed);
    ck_assert(!player_is_playing(player) && shows_start("paused at the end of your write"));
    player_press(player, PLAYER_PAUSE);
    player_tick(player, 0.1);
    ck_assert(player_is_playing(player) && !own_request_is_open(player));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("player");
    TCase *tests = tcase_create("player");
    tcase_set_timeout(tests, 120);
    tcase_add_checked_fixture(tests, set_up, tear_down);
    tcase_add_test(tests, a_click_on_a_countdown_ends_it);
    tcase_add_test(tests, it_shows_the_nodes_and_the_story);
    tcase_add_test(tests, a_failing_run_opens_at_what_broke);
    tcase_add_test(tests, an_expected_violation_is_no_green_verdict);
    tcase_add_test(tests, the_moment_that_decided_a_failure_is_found_and_a_key_away);
    tcase_add_test(tests, the_playhead_does_not_jump_if_the_user_has_moved_it);
    tcase_add_test(tests, a_run_that_does_not_fail_has_no_such_moment);
    tcase_add_test(tests, a_search_can_be_abandoned_and_begun_again);
    tcase_add_test(tests, a_click_on_a_line_of_the_story_goes_there);
    tcase_add_test(tests, the_wheel_goes_down_to_a_microsecond_and_back);
    tcase_add_test(tests, a_part_of_a_run_has_the_same_operations_faults_and_leaders);
    tcase_add_test(tests, the_timeline_moves_and_follows_the_playhead);
    tcase_add_test(tests, a_search_finds_terms_and_crashes);
    tcase_add_test(tests, the_pointer_says_what_was_the_case);
    tcase_add_test(tests, help_names_the_keys_and_closes_first);
    tcase_add_test(tests, a_message_is_followed_to_its_cause_and_back);
    tcase_add_test(tests, a_branch_has_the_same_past_and_another_future);
    tcase_add_test(tests, what_was_done_by_hand_is_kept_as_a_scenario_with_the_same_trace);
    tcase_add_test(tests, a_line_around_a_node_cuts_it_off_alone);
    tcase_add_test(tests, what_lasts_is_ended_by_hand);
    tcase_add_test(tests, a_link_is_slowed_between_two_nodes);
    tcase_add_test(tests, timers_are_fired_at_once_and_one_by_one);
    tcase_add_test(tests, redrawn_parts_equal_those_of_a_complete_picture);
    tcase_add_test(tests, another_seed_is_a_key_away);
    tcase_add_test(tests, time_passes_as_fast_as_is_said);
    tcase_add_test(tests, a_step_is_one_event);
    tcase_add_test(tests, a_step_back_undoes_a_step);
    tcase_add_test(tests, a_fade_wants_frames_though_the_run_is_paused);
    tcase_add_test(tests, going_back_gives_the_same_run);
    tcase_add_test(tests, a_click_on_the_timeline_goes_there);
    tcase_add_test(tests, a_drag_moves_the_playhead_and_nothing_else);
    tcase_add_test(tests, a_click_on_a_node_opens_it);
    tcase_add_test(tests, a_click_on_an_event_shows_its_past);
    tcase_add_test(tests, of_several_systems_it_shows_who_calls_whom_and_behind_a_click_the_nodes);
    tcase_add_test(tests, nothing_that_people_do_in_any_order_breaks_it);
    tcase_add_test(tests, no_label_meets_another_or_is_cut_off);
    tcase_add_test(tests, no_label_meets_another_on_any_page_of_what_broke);
    tcase_add_test(tests, it_opens_before_the_fault_and_plays_it_slowly);
    tcase_add_loop_test(tests, a_click_on_a_node_offers_faults_and_a_fault_plays_on, 0, 3);
    tcase_add_test(tests, an_injected_fault_keeps_the_goals);
    tcase_add_test(tests, only_an_effect_of_the_unchanged_scenario_can_be_gone);
    tcase_add_test(tests, a_region_has_one_name_everywhere);
    tcase_add_test(tests, a_write_by_hand_stands_out_and_pauses_at_its_answer);
    tcase_add_test(tests, a_box_opens_into_its_own_nodes);
    tcase_add_test(tests, requests_move_between_systems_while_it_plays);
    tcase_add_loop_test(tests, no_label_is_shortened_at_any_width, 0, 5);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
