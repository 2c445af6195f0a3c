/* The stage in a window: what it follows, its pace, clicks on it, and its legibility. */
#include "models/registry.h"
#include "tests/viz/made_facts.h"
#include "viz/charts/stage/stage_view.h"
#include "viz/window/player_internal.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CUT(form) "faults=[{\"at\": \"2s\", \"for\": \"2s\", \"partition\": " form "}]"

static struct player *player;
static struct model_list models;

static void open_player(const char *name, const char *faults, const char *more) {
    const char *const sets[] = {"duration=5s", "warmup=1s", "expect=[]", "answer=-", faults, more};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets, .set_count = more != NULL ? 6 : 5};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/%s.json", getenv("TEST_ROOT"), name);
    struct scenario *scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    player =
        player_new(loaded_run_new(scenario, &(struct run_options){0}), &(struct player_options){.models = &models});
    player->view.shows_architecture = false;
    ck_assert_ptr_nonnull(player->script);
}

static void open_raft(void) {
    open_player("raft/leader-partition", CUT("{\"isolate\": \"leader\"}"), NULL);
}

static void open_quorum(void) {
    open_player("quorum/sloppy-two-sides", CUT("{\"groups\": [[\"east\"], [\"west\"]]}"), NULL);
}

static void tear_down(void) {
    player_free(player);
    player = NULL;
}

static struct canvas *draw(void) {
    struct canvas *canvas = canvas_new(CANVAS_PNG, 1600, 900, THEME_LIGHT, "test");
    player_draw(player, canvas);
    return canvas;
}

static bool shows(const char *part) {
    struct canvas *canvas = draw();
    bool is_there = false;
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        is_there = is_there || strstr(canvas_label(canvas, i)->text, part) != NULL;
    }
    canvas_free(canvas);
    return is_there;
}

/* Clicks the last target of this kind, of `node` unless that is NODE_NONE. */
static struct canvas_target click(enum target_kind kind, node_id node) {
    struct canvas *canvas = draw();
    uint32_t count;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    while (count > 0 && (targets[count - 1].kind != kind || (node != NODE_NONE && targets[count - 1].node != node))) {
        count--;
    }
    ck_assert_uint_gt(count, 0);
    const struct canvas_target target = targets[count - 1];
    player_click(player, canvas, target.rect.x + target.rect.width / 2, target.rect.y + target.rect.height / 2);
    canvas_free(canvas);
    return target;
}

static void click_label(const char *text) {
    struct canvas *canvas = draw();
    const struct label *label = find_label(canvas, text);
    ck_assert_msg(label != NULL, "no label %s", text);
    player_click(player, canvas, label->rect.x + 2, label->rect.y + 2);
    canvas_free(canvas);
}

/* ---- What it follows, and how fast ---- */

START_TEST(the_key_e_steps_through_an_election) {
    static const char *const steps[] = {"asks for pre-votes for term 2", "votes for", "is elected leader of term 2"};
    size_t found = 0;
    open_raft();
    player_seek(player, 2 * SIM_SECOND);
    for (int i = 0; i < 12 && found < 3; i++) {
        player_type(player, 'e');
        found += shows(steps[found]);
    }
    ck_assert_uint_eq(found, 3);
    player_seek(player, player->script->main);
    player_press(player, PLAYER_PAGE);
    ck_assert(shows("will be overwritten") && shows("elected"));
}
END_TEST

START_TEST(a_deposed_leader_is_shown_to_answer_stale_reads) {
    open_player("raft/deposed-read", CUT("{\"isolate\": \"leader\"}"), NULL);
    player_seek(player, 3 * SIM_SECOND / 2);
    ck_assert(!shows("answered a stale read"));
    player_seek(player, player->script->stale_reads[0]->completed);
    ck_assert(shows("answered a stale read") && shows("old leader"));
}
END_TEST

START_TEST(a_message_of_the_election_can_be_followed) {
    open_raft();
    const sim_time elected = player->loaded->facts->leaderships[1].from;
    const double latency = playback_latency(player->loaded->playback, 0, 1) / 1e9;
    ck_assert_double_ge(latency / pace_speed(&player->playhead.pace, elected - 1), 0.2);
    ck_assert_double_lt(latency / pace_speed(&player->playhead.pace, SIM_SECOND), 0.01);
    ck_assert_int_eq(pace_advance(&player->playhead.pace, 0, 60),
                     player->loaded->facts->duration); /* a minute is enough */
}
END_TEST

START_TEST(it_follows_a_key_with_a_stale_read_or_the_one_that_the_user_chooses) {
    open_quorum();
    player_seek(player, player->script->main);
    ck_assert(shows("was acknowledged") && shows("The two sets do not overlap") && shows("stale read: "));
    const uint64_t own = player->script->key;
    click(TARGET_KEY, NODE_NONE);
    ck_assert(shows(phrase_of("Key %u on each replica", (unsigned)own + 1).text));
    player_type(player, '[');
    ck_assert_uint_eq(player->script->key, own);
    for (const char *keys = "/key 77"; *keys != '\0'; keys++) {
        player_type(player, *keys);
    }
    player_press(player, PLAYER_ENTER);
    ck_assert(shows("Key 77 on each replica"));
    player_type(player, '7');
    player_press(player, PLAYER_ENTER);
    ck_assert(shows("nothing happens to this key") && shows("Key 77 on each replica"));
    ck_assert(player_press(player, PLAYER_ESCAPE) && player_press(player, PLAYER_ESCAPE));
    ck_assert_uint_eq(player->script->key, own);
}
END_TEST

/* ---- By hand ---- */

START_TEST(a_write_and_a_read_go_through_the_chosen_nodes) {
    open_quorum();
    player_seek(player, 3 * SIM_SECOND);
    const uint64_t key = player->script->key;
    click(TARGET_NODE, 1);
    click_label(phrase_of("Write through %s", player->loaded->facts->nodes[1].label).text);
    const struct operation write = *player->loaded->sent;
    ck_assert(write.kind == OP_WRITE && write.key == key && write.served_by == 1 && write.outcome == OUTCOME_OK);
    ck_assert(player_is_playing(player) && shows("Your write of key"));
    ck_assert_double_ge(fact_seconds(write.completed - write.invoked) / player_speed(player), 0.5);
    player_seek(player, write.completed + 1);
    click(TARGET_NODE, 0); /* on the other side */
    click_label(phrase_of("Read through %s", player->loaded->facts->nodes[0].label).text);
    const struct operation *read = player->loaded->sent;
    ck_assert(read->kind == OP_READ && read->key == key && read->served_by == 0 && read->result != write.value);
    player_seek(player, read->completed);
    ck_assert(shows("Your read of key") && shows("was acknowledged"));
}
END_TEST

START_TEST(a_post_by_hand_is_followed_to_its_readers) {
    open_player("feed/push", "faults=[]", NULL);
    player_seek(player, 2 * SIM_SECOND);
    click(TARGET_NODE, 2);
    click_label("Post through feed/3");
    ck_assert_int_eq(player->loaded->sent->served_by, 2);
    ck_assert_int_eq((int64_t)player->script->key, player->loaded->sent->result);
    player_seek(player, player->script->main);
    ck_assert(shows("A post of user 1 has reached all"));
}
END_TEST

START_TEST(a_post_has_not_reached_a_region_whose_replica_lacks_it) {
    open_player("feed/read-locally", CUT("{\"isolate\": \"asia\"}"), "workload.until=4s");
    player_seek(player, 3 * SIM_SECOND);
    click(TARGET_NODE, 0);
    click_label("Post through feed in us");
    player_seek(player, player->script->main);
    ck_assert(shows("A post of user 1 is stored for") && shows("asia"));
    ck_assert(shows("a replica lacks it") && !shows("has reached all"));
}
END_TEST

static uint32_t count_transits(node_id to, sim_time ends, enum fate fate) {
    struct moment *moment = playback_moment(player->loaded->playback);
    uint32_t count = 0;
    for (uint32_t i = 0; i < moment->transit_count; i++) {
        const struct message_transit *it = &moment->transits[i];
        count += it->to == to && it->fate == fate && (ends < 0 || it->ends == ends);
    }
    moment_free(moment);
    return count;
}

START_TEST(a_click_on_a_message_drops_it_and_no_other) {
    open_player("paxos/duel", "faults=[]", NULL);
    player_seek(player, 2 * SIM_SECOND + 2 * SIM_MILLISECOND);
    const struct canvas_target message = click(TARGET_MESSAGE, NODE_NONE);
    const struct phrase title = phrase_of("drop prepare to %s", fact_node_name(player->loaded->facts, message.node));
    ck_assert(shows(title.text));
    ck_assert_uint_eq(player->loaded->facts->faults[0].touched, 1);
    ck_assert_uint_eq(count_transits(message.node, message.at, FATE_ARRIVES), 0);
    ck_assert_uint_eq(count_transits(message.node, -1, FATE_LOST_ON_THE_WAY), 1);
    player_type(player, '1');
    ck_assert_uint_eq(count_transits(message.node, message.at, FATE_ARRIVES), 1);
}
END_TEST

/* ---- Legibility ---- */

static const struct {
    const char *file, *system;
} crowds[] = {{"raft/leader-partition", "store"},
              {"paxos/leader-partition", "store"},
              {"quorum/healthy", "store"},
              {"feed/hybrid", "feed"}};

static void check_picture(double width, double height, enum theme theme, struct text *report) {
    struct canvas *canvas = canvas_new(CANVAS_PNG, width, height, theme, "test");
    struct moment *moment = playback_moment(player->loaded->playback);
    struct stage *stage = playback_stage(player->loaded->playback, moment, player->script);
    stage_draw(&(struct stage_view){canvas, player->loaded->facts, moment, stage, true, NULL, NULL, false, NULL, NULL},
               (struct rect){0, 0, width, height});
    uint32_t count, faults = label_faults(canvas, report);
    uint64_t nodes = 0;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (targets[i].kind == TARGET_NODE && rect_contains((struct rect){0, 0, width, height}, targets[i].rect)) {
            nodes |= UINT64_C(1) << targets[i].node;
        }
    }
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        faults += canvas_label(canvas, i)->was_shortened;
    }
    if (faults > 0 || (~nodes & ((UINT64_C(1) << player->script->node_count) - 1)) != 0) {
        text_add(report, "faults or hidden nodes at %.0fx%.0f, %.3f s\n", width, height, fact_seconds(moment->at));
    }
    stage_free(stage);
    moment_free(moment);
    canvas_free(canvas);
}

START_TEST(labels_stand_apart_from_3_to_25_nodes) {
    static const unsigned counts[] = {3, 9, 25};
    static const double sizes[][2] = {{322, 300}, {358, 560}, {700, 330}, {1228, 480}};
    const char *system = crowds[_i / 3].system;
    struct text report = {0};
    open_player(crowds[_i / 3].file, phrase_of(CUT("{\"isolate\": \"%s/2\"}"), system).text,
                phrase_of("systems.%s.nodes=%u", system, counts[_i % 3]).text);
    const sim_time times[] = {SIM_MILLISECOND, 3 * SIM_SECOND, player->script->main};
    for (size_t t = 0; t < sizeof times / sizeof times[0]; t++) {
        player_seek(player, times[t]);
        for (size_t i = 0; i < sizeof sizes / sizeof sizes[0]; i++) {
            check_picture(sizes[i][0], sizes[i][1], i % 2 == 0 ? THEME_DARK : THEME_LIGHT, &report);
        }
    }
    ck_assert_msg(report.length == 0, "%.1500s", report.bytes);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("staging");
    TCase *tests = tcase_create("staging");
    tcase_set_timeout(tests, 120);
    tcase_add_checked_fixture(tests, NULL, tear_down);
    tcase_add_test(tests, the_key_e_steps_through_an_election);
    tcase_add_test(tests, a_deposed_leader_is_shown_to_answer_stale_reads);
    tcase_add_test(tests, a_message_of_the_election_can_be_followed);
    tcase_add_test(tests, it_follows_a_key_with_a_stale_read_or_the_one_that_the_user_chooses);
    tcase_add_test(tests, a_write_and_a_read_go_through_the_chosen_nodes);
    tcase_add_test(tests, a_post_by_hand_is_followed_to_its_readers);
    tcase_add_test(tests, a_post_has_not_reached_a_region_whose_replica_lacks_it);
    tcase_add_test(tests, a_click_on_a_message_drops_it_and_no_other);
    tcase_add_loop_test(tests, labels_stand_apart_from_3_to_25_nodes, 0, 3 * sizeof crowds / sizeof crowds[0]);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
