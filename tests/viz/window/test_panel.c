/* The panel that builds a system, and the files of the window. */
#include "sim/base/extensions.h"
#include "sim/format/output.h"
#include "tests/support/amount.h"
#include "tests/viz/window/user.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LOAD "\"workload\": {\"kind\": \"kv\", \"clients\": 3, \"arrivals\": {\"poisson\": \"20/s\"}}"

static const char commented[] = "// What we run today.\n"
                                "{\"duration\": \"6s\", // long enough\n"
                                " \"systems\": {\"store\": {\"model\": \"raft\",\n"
                                "   \"nodes\": 3 /* one in each rack */}},\n " LOAD "}\n";

static char folder[] = "/tmp/spacelike-panel-XXXXXX";
static struct user *user;

static void enter_folder(void) {
    ck_assert_ptr_nonnull(mkdtemp(folder));
    ck_assert_int_eq(chdir(folder), 0);
}

static void leave_folder(void) {
    user_close(user);
    remove("base.json");
    remove("mine.json");
    ck_assert_int_eq(chdir("/"), 0);
    ck_assert_int_eq(rmdir(folder), 0); /* so nothing else was written */
}

static void write_text(const char *path, const char *content) {
    struct text text = {0};
    text_add(&text, "%s", content);
    ck_assert(output_write_file(path, &text, &text));
    text_free(&text);
}

static bool file_has(const char *path, const char *words) {
    char content[4096] = "";
    FILE *file = fopen(path, "r");
    ck_assert_ptr_nonnull(file);
    ck_assert_uint_gt(fread(content, 1, sizeof content - 1, file), 0);
    fclose(file);
    return strstr(content, words) != NULL;
}

static void open_text(const char *text) {
    struct text error = {0};
    user = user_open("ours.json", text, &error);
    ck_assert_msg(user != NULL, "%s", error.bytes);
}

static void press(const char *words) {
    ck_assert_msg(user_click(user, words), "nothing is called “%s” in: %s", words, user_hears(user, NULL));
}

static void fill_in(const char *words, const char *text) {
    press(words);
    user_type(user, text);
    user_press(user, PLAYER_ENTER);
}

static void expect_said(const char *words) {
    ck_assert_msg(strstr(user_hears(user, NULL), words) != NULL, "expected “%s” in: %s", words, user_hears(user, NULL));
}

static const char *text_now(void) {
    return document_now(player_session(user->player)->document)->text;
}

static const struct scenario *scenario_now(void) {
    return player_loaded_run(user->player)->scenario;
}

static uint64_t trace_of(const char *path, const char *design) {
    struct text error = {0};
    struct scenario *scenario =
        scenario_read(path, &(struct scenario_options){.models = &user->models, .design = design}, &error);
    ck_assert_msg(scenario != NULL, "%s", error.bytes);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    const uint64_t trace = run->trace_hash;
    run_free(run);
    scenario_free(scenario);
    text_free(&error);
    return trace;
}

START_TEST(each_field_changes_the_scenario_and_keeps_its_comments) {
    open_text(commented);
    press("Raise nodes");
    fill_in("Type users", "7");
    fill_in("Type reads", "25");
    fill_in("Type keys", "12");
    fill_in("Type election timeout", "450 ms");
    fill_in("Type duration", "4");
    press("Choose machines");
    press("2 cores");
    press("+ Add a fault");
    press("Crash store/2");
    fill_in("Type the start of", "2.5");
    fill_in("Type the end of", "3 s");
    fill_in("Type requests", "1,000"); /* last, because each later edit would simulate this load again */
    const struct scenario *scenario = scenario_now();
    ck_assert(scenario->node_count == 4 && scenario->workloads[0].clients == 7 &&
              scenario->workloads[0].keys.count == 12);
    ck_assert(scenario->duration == 4 * SIM_SECOND && scenario->systems[0].cores == 2);
    ck_assert(scenario->faults[0].at == 2500 * SIM_MILLISECOND && scenario->faults[0].length == 500 * SIM_MILLISECOND);
    ck_assert_double_eq_tol(edit_read_share(scenario), 0.25, 1e-9);
    ck_assert(strstr(text_now(), "\"1000/s\"") != NULL && strstr(text_now(), "\"450ms\"") != NULL);
    fill_in("Save as…", "mine");
    ck_assert(file_has("mine.json", "// What we run today.") && file_has("mine.json", "// long enough"));
    ck_assert(file_has("mine.json", "/* one in each rack */"));
    ck_assert_uint_eq(trace_of("mine.json", NULL), player_loaded_run(user->player)->run->trace_hash);
}
END_TEST

/* The parser numbers the parts of a text, and a new number must not be taken for one of them. */
START_TEST(a_new_seed_replaces_nothing_else) {
    open_text(commented);
    for (int seed = 2; seed < 12; seed++) {
        fill_in("Type seed", phrase_of("%d", seed).text);
        ck_assert(scenario_now()->seed == (uint64_t)seed && scenario_now()->workload_count == 1 &&
                  scenario_now()->duration == 6 * SIM_SECOND);
        ck_assert_ptr_nonnull(strstr(text_now(), "// long enough"));
        press("Undo");
    }
}
END_TEST

START_TEST(a_refused_edit_says_why_and_changes_nothing) {
    static const char *const tries[][3] = {{"Type nodes", "0", "Not possible"},
                                           {"Type nodes", "many", "expected a whole number"},
                                           {"Type users", "-3", "expected a whole number"},
                                           {"Type reads", "140", "expected a share from 0% to 100%"},
                                           {"Type requests", "fast", "Not possible"},
                                           {"Type duration", "", "expected a time"},
                                           {"Type election timeout", "1 ns", "Not possible"},
                                           {"Type seed", "99999999999999999999", "expected a whole number"},
                                           {"Add a city", "Atlantis", "Atlantis"}};
    open_text(commented);
    for (size_t i = 0; i < sizeof tries / sizeof tries[0]; i++) {
        press(tries[i][0]);
        user_press(user, PLAYER_ERASE);
        user_type(user, tries[i][1]);
        user_press(user, PLAYER_ENTER);
        expect_said(tries[i][2]);
        ck_assert_str_eq(text_now(), commented);
        ck_assert(player_is_typing(user->player));
        user_press(user, PLAYER_ESCAPE);
    }
}
END_TEST

START_TEST(a_value_from_elsewhere_is_read_only_and_says_why) {
    static const char *const cases[][3] = {
        {"{\"let\": {\"size\": 3}, \"duration\": \"4s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": "
         "\"$size\"}}, " LOAD "}",
         "Raise nodes", "This is $size, from “let”."},
        {"{\"extends\": \"base.json\"}", "Remove “", "comes from a file that the scenario extends"},
        {"{\"duration\": \"4s\", \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3}}, " LOAD
         ", \"designs\": {\"A\": {}, \"B\": {\"workload\": {\"clients\": 5}}}}",
         "Raise users", "The design “B” has its own value for this."}};
    write_text("base.json",
               "{\"defaults\": \"textbook\", \"duration\": \"4s\", \"systems\": {\"store\": {\"model\": \"raft\", "
               "\"nodes\": 3}}, " LOAD ", \"faults\": [{\"at\": \"2s\", \"crash\": \"store/1\"}]}");
    open_text(cases[_i][0]);
    press(cases[_i][1]);
    expect_said(cases[_i][2]);
    ck_assert_str_eq(text_now(), cases[_i][0]);
}
END_TEST

START_TEST(nodes_and_the_leader_go_where_they_are_put) {
    open_text(commented);
    fill_in("Add a city", "Tokyo");
    fill_in("Add a city", "sao");
    fill_in("Add a city", "eu-west-1b");
    ck_assert_uint_eq(edit_count_nodes(scenario_now(), "sa-east-1"), 1);
    fill_in("Type nodes in Tokyo", "2");
    press("Prefer a leader in Tokyo");
    const struct loaded_run *loaded = player_loaded_run(user->player);
    const struct facts *facts = loaded->facts;
    const node_id leader = facts->leaderships[facts->leadership_count - 1].leader;
    ck_assert_str_eq(facts->regions[facts->nodes[leader].region], "Tokyo");
    ck_assert_uint_eq(edit_count_nodes(loaded->scenario, "ap-northeast-1"), 2);
    ck_assert_uint_eq(edit_count_nodes(loaded->scenario, "eu-west-1b"), 1);
    press("Remove Tokyo");
    ck_assert_uint_eq(
        edit_count_nodes(scenario_now(), "ap-northeast-1") + edit_count_users(scenario_now(), "ap-northeast-1"), 0);
}
END_TEST

START_TEST(nothing_is_overwritten_or_discarded_without_asking) {
    write_text("mine.json", "precious");
    open_text(commented);
    press("Raise nodes");
    fill_in("Save as…", "mine.json");
    expect_said("“mine.json” exists already.");
    press("Keep it");
    ck_assert(file_has("mine.json", "precious"));
    press("Cancel");
    player_drop_file(user->player, "mine.json");
    user_draw(user);
    expect_said("Your changes are not saved.");
    press("Discard");
    expect_said("mine.json:1:1");
    ck_assert_uint_eq(scenario_now()->node_count, 4); /* that file is no scenario, so the changes stay */
    fill_in("Save as…", "mine.json");
    press("Replace it");
    press("Raise nodes");
    player_drop_file(user->player, "mine.json");
    user_draw(user);
    press("Discard");
    ck_assert_uint_eq(scenario_now()->node_count, 4);
    ck_assert(!player_asks_before_leaving(user->player));
}
END_TEST

START_TEST(save_as_obeys_the_ending) {
    static const char *const kinds[][3] = {
        {"PNG", "slide.png", "\x89PNG"}, {"SVG", "slide.svg", "<svg"}, {"PDF", "slide.pdf", "%PDF-"}};
    static const char *const tabs[] = {"Nodes", "Messages", "Compare", "Report"};
    const char *const *kind = kinds[_i % 3];
    open_text(commented);
    press("Raise nodes");
    press(tabs[_i]);
    fill_in("Save as…", "slide.jpg");
    expect_said("Found the ending “.jpg”");
    press("File name");
    user_type(user, "slide.jsonc");
    press(kind[0]);
    press("Save");
    expect_said("saved the picture");
    ck_assert(file_has(kind[1], kind[2]));
    ck_assert_int_eq(remove(kind[1]), 0);
    ck_assert_ptr_null(player_session(user->player)->document->saved_as);
    ck_assert(player_asks_before_leaving(user->player));
}
END_TEST

START_TEST(a_picture_has_the_tab_without_the_panel_and_the_buttons) {
    open_text(commented);
    const struct rect all = {0, 0, user->width, user->height};
    static const char *const controls[] = {"Write", "Undo", "Load", "automatic", "All traffic"};
    for (int is_picture = 0; is_picture < 2; is_picture++) {
        for (size_t i = 0; i < sizeof controls / sizeof controls[0]; i++) {
            ck_assert_msg(user_sees(user, all, controls[i]) != is_picture, "%s", controls[i]);
        }
        ck_assert(user_sees(user, all, "follower"));
        canvas_free(user->canvas);
        user->canvas = canvas_new(CANVAS_PNG, all.width, all.height, THEME_LIGHT, "");
        canvas_hide_controls(user->canvas);
        player_draw_tab(user->player, user->canvas);
    }
}
END_TEST

START_TEST(opening_a_file_keeps_its_trace) {
    static const char *const names[] = {"raft/five-regions.json", "new/designs.jsonc", "new/web-shop.jsonc",
                                        "station/md1.json"};
    const struct phrase path = phrase_of("%s/../scenarios/%s", getenv("TEST_ROOT"), names[_i]);
    open_text(commented);
    player_drop_file(user->player, path.text);
    user_work(user);
    const struct session *session = player_session(user->player);
    ck_assert_str_eq(session->document->path, path.text);
    for (uint32_t i = 0; i < session->run_count; i++) {
        const struct loaded_run *loaded = session->runs[i];
        ck_assert_uint_eq(loaded->run->trace_hash, trace_of(path.text, designs_chosen_name(loaded->scenario)));
    }
}
END_TEST

START_TEST(options_of_the_command_keep_the_comments) {
    struct text text = {0};
    open_text(commented);
    const struct scenario_options reading = {.models = &user->models,
                                             .sets = (const char *const[]){"systems.store.nodes=5"},
                                             .set_count = _i > 0,
                                             .has_seed = _i < 2,
                                             .seed = 7,
                                             .keeps_origin = true};
    struct scenario *scenario = scenario_parse(commented, strlen(commented), "ours.json", &reading, &text);
    document_text_of(scenario, 0, &text);
    ck_assert_ptr_nonnull(strstr(text.bytes, "// long enough"));
    ck_assert((strstr(text.bytes, "\"seed\": 7") != NULL) == (_i < 2) &&
              (strstr(text.bytes, "\"nodes\": 5") != NULL) == (_i > 0));
    scenario_free(scenario);
    text_free(&text);
}
END_TEST

static void stop_it(struct user *waiting) {
    waiting->meanwhile = NULL;
    user_draw(waiting);
    expect_said("simulating");
    ck_assert(
        user_sees(waiting, (struct rect){0, 0, waiting->width, waiting->height}, "store/3")); /* the last picture */
    player_press(waiting->player, PLAYER_ESCAPE);
}

START_TEST(a_long_run_takes_input_and_can_be_stopped) {
    open_text(commented);
    user->meanwhile = stop_it;
    fill_in("Type duration", "100 h");
    ck_assert_ptr_null((void *)(uintptr_t)user->meanwhile);
    ck_assert_str_eq(text_now(), commented);
    ck_assert_int_eq(scenario_now()->duration, 6 * SIM_SECOND);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("the panel");
    TCase *tests = tcase_create("panel");
    tcase_set_timeout(tests, 120);
    tcase_add_checked_fixture(tests, enter_folder, leave_folder);
    tcase_add_loop_test(tests, a_value_from_elsewhere_is_read_only_and_says_why, 0, 3);
    tcase_add_test(tests, nothing_is_overwritten_or_discarded_without_asking);
    tcase_add_loop_test(tests, save_as_obeys_the_ending, 0, amount_is_few() ? 1 : 4);
    tcase_add_test(tests, a_picture_has_the_tab_without_the_panel_and_the_buttons);
    tcase_add_loop_test(tests, options_of_the_command_keep_the_comments, 0, 3);
    tcase_add_test(tests, a_long_run_takes_input_and_can_be_stopped);
    if (!amount_is_few()) {
        tcase_add_test(tests, each_field_changes_the_scenario_and_keeps_its_comments);
        tcase_add_loop_test(tests, opening_a_file_keeps_its_trace, 0, has_extensions ? 4 : 1);
        tcase_add_test(tests, a_new_seed_replaces_nothing_else);
        tcase_add_test(tests, nodes_and_the_leader_go_where_they_are_put);
        tcase_add_test(tests, a_refused_edit_says_why_and_changes_nothing);
    }
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
