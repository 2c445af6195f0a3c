/* The layout of the window with one run and with two, for generated clusters of the four models: 1 to 6 regions or
 * zones, and 1 to 9 nodes. Each is drawn before, during and after a partition, in windows from 1280 x 720 to 2560 x
 * 1440.
 *
 * SPACELIKE_PICTURES names a folder for the screens. TEST_ALL draws all clusters and races, and not a sample. */
#include "models/registry.h"
#include "tests/support/amount.h"
#include "tests/viz/made_facts.h"
#include "viz/charts/stage/stage_internal.h"
#include "viz/window/player_internal.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PLACES = 6, NODES = 9 };

static const char *const regions[2][PLACES] = {
    {"us-east-1", "sa-east-1", "eu-central-1", "ap-southeast-1", "us-west-1", "ap-southeast-2"},
    {"us-east-1a", "us-east-1b", "us-east-1c", "eu-west-1a", "eu-west-1b", "eu-west-1c"}};

static struct model_list models;

/* A place without a node still has users. */
static struct player *open_cluster(const char *model, uint32_t places_used, uint32_t nodes, bool has_zones) {
    const bool is_feed = strcmp(model, "feed") == 0;
    struct text text = {0}, placement = {0}, errors = {0};
    for (uint32_t i = 0; i < nodes; i++) {
        text_add(&placement, "%s'%s'", i > 0 ? ", " : "", regions[has_zones][i % places_used]);
    }
    text_add(
        &text,
        "{'title': '%s', 'duration': '9s', 'warmup': '2s', 'systems': {'it': {'model': '%s', "
        "'nodes': %u, 'placement': [%s]}}, 'workload': {'kind': '%s', 'arrivals': {'poisson': '60/s'}, 'clients': {",
        model, model, nodes, placement.bytes, is_feed ? "feed" : "kv");
    for (uint32_t i = 0; i < places_used; i++) {
        text_add(&text, "%s'%s': 2", i > 0 ? ", " : "", regions[has_zones][i]);
    }
    text_add(&text, "}}, 'faults': [{'at': '4s', 'for': '3s', 'partition': {'isolate': '%s'}}]}",
             places_used > 1 && nodes % 3 != 0 ? regions[has_zones][0] : "it/1");
    for (char *at = strchr(text.bytes, '\''); at != NULL; at = strchr(at, '\'')) {
        *at = '"';
    }
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct scenario *scenario =
        scenario_parse(text.bytes, text.length, "test.json", &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&text);
    text_free(&placement);
    text_free(&errors);
    return player_new(loaded_run_new(scenario, &(struct run_options){0}), &(struct player_options){.models = &models});
}

static bool is_named_nearby(const struct canvas *canvas, struct rect node, const char *name) {
    const struct rect around = {node.x - 20, node.y - 40, node.width + 40, node.height + 70};
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        if (strcmp(canvas_label(canvas, i)->text, name) == 0 && rect_overlaps(around, canvas_label(canvas, i)->rect)) {
            return true;
        }
    }
    return false;
}

/* A text is wholly inside a box, or wholly outside. */
static void check_box(const struct canvas *canvas, struct rect box, struct text *report) {
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        const struct label *label = canvas_label(canvas, i);
        if (rect_overlaps(box, label->rect) && !rect_contains(box, label->rect)) {
            text_add(report, "\"%s\" crosses the edge of a box\n", label->text);
        }
    }
}

static void check_nodes(const struct player *player, const struct canvas *canvas, struct text *report) {
    const struct stage_view view = {.facts = player->loaded->facts, .stage = &(struct stage){.script = player->script}};
    const bool has_votes = has_label(canvas, "Elections") || has_label(canvas, "Ballots");
    uint32_t count;
    const struct canvas_target *targets = canvas_targets(canvas, &count);
    for (node_id id = player->script->first; id < player->script->first + player->script->node_count; id++) {
        const char *name = fact_node_name(view.facts, id);
        bool is_named = false;
        for (const struct canvas_target *it = targets; it < targets + count; it++) {
            if (it->kind == TARGET_NODE && it->node == id) {
                is_named = is_named || is_named_nearby(canvas, it->rect, name);
                check_box(canvas, it->rect, report);
            }
        }
        if (!is_named || (has_votes && !has_label(canvas, stage_short_name(&view, id).text))) {
            text_add(report, "%s has no name %s\n", name, is_named ? "above its votes" : "on the stage");
        }
        for (node_id other = player->script->first; other < id; other++) {
            ck_assert(strcmp(stage_short_name(&view, id).text, stage_short_name(&view, other).text) != 0);
        }
    }
}

/* Without messages, whose names pass over the edges of cards. */
static void check_cards(const struct player *player, struct rect area, struct text *report) {
    struct canvas *canvas = canvas_new(CANVAS_MARKUP, area.width, area.height, THEME_LIGHT, "test");
    struct moment *moment = playback_moment(player->loaded->playback);
    struct stage *stage = playback_stage(player->loaded->playback, moment, player->script);
    const struct stage_view view = {.canvas = canvas, .facts = player->loaded->facts, .moment = moment, .stage = stage};
    struct stage_cluster *it = stage_cluster_new(&view, player->script->system, area, true);
    ck_assert_ptr_nonnull(it);
    stage_draw_nodes(it);
    for (uint32_t place = 0; place < it->map.count; place++) {
        map_draw_title(canvas, &it->map, area, place, INK_TEXT);
        check_box(canvas, it->map.places[place].box, report);
        ck_assert(rect_contains(area, it->map.places[place].box));
        for (uint32_t other = 0; other < place; other++) {
            ck_assert(!rect_overlaps(it->map.places[place].box, it->map.places[other].box));
        }
    }
    stage_cluster_free(it);
    stage_free(stage);
    moment_free(moment);
    canvas_free(canvas);
}

static void keep_picture(struct canvas *canvas, const char *name) {
    const char *folder = getenv("SPACELIKE_PICTURES");
    struct text bytes = {0};
    if (folder != NULL && canvas_finish(canvas, &bytes, &bytes)) {
        FILE *file = fopen(phrase_of("%s/%s.png", folder, name).text, "wb");
        ck_assert_ptr_nonnull(file);
        fwrite(bytes.bytes, 1, bytes.length, file);
        fclose(file);
    }
    text_free(&bytes);
}

static void check_screen(struct player *player, double width, const char *name, struct text *report) {
    const double height = width * 9 / 16, scale = player_scale(width, height);
    const size_t before = report->length;
    struct canvas *canvas = canvas_new_scaled(CANVAS_PNG, width, height, scale, THEME_LIGHT, "test");
    fade_free(player->columns[0].fade);
    player->columns[0].fade = fade_new(player->loaded->facts->node_count);
    player_draw(player, canvas);
    label_faults(canvas, report);
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        if (canvas_type_size(canvas_label(canvas, i)->style) * scale < 11) {
            text_add(report, "\"%s\" is too small\n", canvas_label(canvas, i)->text);
        }
    }
    check_nodes(player, canvas, report);
    check_cards(player, (struct rect){0, 0, canvas_width(canvas) * 0.58, canvas_height(canvas) * 0.44}, report);
    if (report->length > before) {
        text_add(report, "in %s at %.0f\n", name, width);
    }
    keep_picture(canvas, phrase_of("%s-%.0f", name, width).text);
    canvas_free(canvas);
}

START_TEST(texts_stand_apart_and_each_node_has_its_name) {
    static const char *const names[] = {"raft", "paxos", "quorum", "feed"};
    static const double widths[] = {1280, 1600, 1920, 2560};
    static const sim_time moments_ms[] = {3000, 4900, 6500, 7300};
    const int step = amount_is_all() ? 1 : 17;
    struct text report = {0};
    for (int i = PLACES * NODES - 1 - _i % step; i >= 0; i -= step) {
        const uint32_t places_used = 1 + (uint32_t)i % PLACES, nodes = 1 + (uint32_t)i / PLACES;
        struct player *player = open_cluster(names[_i], places_used, nodes, i % 5 == 0);
        for (int k = 0; k < 4; k++) {
            player_seek(player, moments_ms[(i + k) % 4] * SIM_MILLISECOND);
            player->view.shows_routine = k == 2;
            check_screen(player, widths[k], phrase_of("%s-%u-in-%u", names[_i], nodes, places_used).text, &report);
        }
        player_free(player);
    }
    ck_assert_msg(report.length == 0, "%.1500s", report.bytes);
}
END_TEST

START_TEST(the_texts_of_a_race_stand_apart) {
    const int places_used = 1 + _i % PLACES, nodes = _i < PLACES ? 3 : NODES;
    struct text scenario = {0}, report = {0};
    text_add(&scenario,
             "{\"defaults\": \"textbook\", \"duration\": \"8s\", \"designs\": {\"A\": {\"model\": \"raft\", \"nodes\": "
             "%d}, \"B\": {\"model\": "
             "\"quorum\"}}, \"workload\": {\"kind\": \"kv\", \"arrivals\": {\"poisson\": \"20/s\"}, \"clients\": {",
             nodes);
    for (int i = 0; i < places_used; i++) {
        text_add(&scenario, "%s\"%s\": 2", i > 0 ? ", " : "", regions[_i == 2][i]);
    }
    text_add(&scenario, "}}}");
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    struct player *player = player_open("race.json", &(struct document_version){.text = scenario.bytes},
                                        &(struct player_options){.models = &models}, &report);
    ck_assert_msg(player != NULL, "%s", report.bytes);
    player_show_tab(player, TAB_NODES);
    for (int width = 1280; width <= 2560; width *= 2) {
        const double height = width * 9.0 / 16, scale = player_scale(width, height);
        struct canvas *canvas = canvas_new_scaled(CANVAS_PNG, width, height, scale, THEME_LIGHT, "test");
        player_draw(player, canvas);
        keep_picture(canvas, phrase_of("race-%d-in-%d-%d", nodes, places_used, width).text);
        ck_assert_double_ge(canvas_type_size(TYPE_AXIS) * scale, 11);
        ck_assert_msg(label_faults(canvas, &report) == 0, "%.1500s", report.bytes);
        canvas_free(canvas);
    }
    player_free(player);
    text_free(&scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("layout");
    TCase *tests = tcase_create("layout");
    tcase_set_timeout(tests, 600);
    tcase_add_loop_test(tests, texts_stand_apart_and_each_node_has_its_name, 0, 4);
    TCase *races = tcase_create("races");
    tcase_set_timeout(races, 600);
    for (int i = 2 * PLACES - 1; i >= 0; i -= amount_is_all() ? 1 : 3) {
        tcase_add_loop_test(races, the_texts_of_a_race_stand_apart, i, i + 1);
    }
    suite_add_tcase(suite, races);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
