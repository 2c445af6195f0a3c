/* The window with scenarios that are drawn at random: its texts in all tabs, and any clicks and keys in any order.
 *
 * SPACELIKE_PICTURES names a folder for the screens. TEST_ALL draws 30 scenarios and 2,000 inputs, not 3 and 100. */
#include "sim/base/draw.h"
#include "sim/format/output.h"
#include "tests/support/amount.h"
#include "tests/viz/made_facts.h"
#include "tests/viz/window/user.h"
#include "viz/window/player_internal.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define PICK(chance, list) (list)[draw_below(chance, sizeof(list) / sizeof(list)[0])]

enum { PLACES = 6, INPUTS = 100 };

static const char *const place_lists[][PLACES] = {
    {"us-east-1", "eu-central-1", "ap-northeast-1", "us-west-2", "ap-southeast-2", "sa-east-1"},
    {"af-south-1", "us-west-1", "ap-southeast-1", "ca-central-1", "eu-north-1", "ap-south-1"},
    {"us-east-1a", "us-east-1b", "us-east-1c", "eu-west-1a", "eu-west-1b", "eu-west-1c"}};

static void add_faults(struct draw *chance, const char *const *regions, uint32_t region_count, struct text *text) {
    static const char *const kinds[] = {"'crash': 'store/1'", "'pause': 'minority'",
                                        "'partition': {'isolate': 'minority'}", "'stall-disk': 'all'"};
    text_add(text, "'faults': [");
    for (uint64_t i = 0, count = draw_below(chance, 4); i < count; i++) {
        text_add(text, "%s{'at': '%ds', 'for': '%ds', ", i > 0 ? ", " : "", 3 + (int)i, 1 + (int)draw_below(chance, 3));
        if (region_count > 1 && draw_below(chance, 2) == 0) {
            text_add(text, "'partition': {'isolate': '%s'}}", regions[draw_below(chance, region_count)]);
        } else {
            text_add(text, "%s}", PICK(chance, kinds));
        }
    }
    text_add(text, "]");
}

/* One system or up to four designs, of 1 to 9 nodes in up to 6 places. */
static void draw_scenario(struct draw *chance, struct text *text) {
    static const char *const titles[] = {"Orders", "The accounts of our customers in Europe and Asia, after the move"};
    static const char *const models[] = {"raft", "paxos", "quorum", "leader"};
    static const char *const names[] = {"Raft", "Paxos, as the other team has built it", "Quorums", "One leader"};
    const char *const *regions = PICK(chance, place_lists);
    const uint32_t region_count = (uint32_t)draw_below(chance, PLACES + 1), nodes = 1 + (uint32_t)draw_below(chance, 9);
    const uint64_t first = draw_below(chance, 4), designs = draw_below(chance, 2) * (2 + draw_below(chance, 3));
    const bool is_feed = designs == 0 && draw_below(chance, 5) == 0;
    text_add(text, "{'title': '%s', 'duration': '9s', 'warmup': '2s', '%s': {", PICK(chance, titles),
             designs > 0 ? "designs" : "systems");
    for (uint64_t i = 0; i < (designs > 0 ? designs : 1); i++) {
        text_add(text, "%s'%s': {'model': '%s', 'nodes': %u", i > 0 ? ", " : "",
                 designs > 0 ? names[(first + i) % 4] : "store", is_feed ? "feed" : models[(first + i) % 4], nodes);
        for (uint32_t node = 0; node < nodes && region_count > 0; node++) {
            text_add(text, "%s'%s'%s", node == 0 ? ", 'placement': [" : ", ", regions[node % region_count],
                     node + 1 == nodes ? "]" : "");
        }
        text_add(text, "}");
    }
    text_add(text, "}, %s'workload': {'kind': '%s', 'arrivals': {'poisson': '30/s'}, 'clients': %s",
             is_feed ? "'inputs': {'graph': {'users': 200}}, " : "", is_feed ? "feed" : "kv",
             region_count > 0 ? "{" : "3");
    for (uint32_t i = 0; i < region_count; i++) {
        text_add(text, "'%s': 2%s", regions[i], i + 1 < region_count ? ", " : "}");
    }
    text_add(text, "}, ");
    add_faults(chance, regions, region_count, text);
    text_add(text, "}");
    for (char *at = strchr(text->bytes, '\''); at != NULL; at = strchr(at, '\'')) {
        *at = '"';
    }
}

static struct user *open_drawn(struct draw *chance) {
    struct text text = {0}, error = {0};
    draw_scenario(chance, &text);
    struct user *user = user_open("drawn.json", text.bytes, &error);
    ck_assert_msg(user != NULL, "%s%s", error.bytes, text.bytes);
    text_free(&text);
    text_free(&error);
    return user;
}

static void check_screen(struct user *user, const char *name, struct text *report) {
    const char *kept_in = getenv("SPACELIKE_PICTURES");
    const size_t before = report->length;
    struct text bytes = {0};
    label_faults(user->canvas, report);
    for (uint32_t i = 0; i < canvas_label_count(user->canvas); i++) {
        if (canvas_label(user->canvas, i)->was_shortened) {
            text_add(report, "\"%s\" is shortened\n", canvas_label(user->canvas, i)->text);
        }
    }
    if (report->length > before) {
        text_add(report, "in %s\n", name);
    }
    if (kept_in != NULL && canvas_finish(user->canvas, &bytes, report)) {
        output_write_file(phrase_of("%s/%s.png", kept_in, name).text, &bytes, report);
    }
    text_free(&bytes);
}

START_TEST(no_text_overlaps_or_is_cut_off) {
    static const char *const tabs[] = {"Nodes", "Messages", "Compare", "Report"};
    struct draw chance = draw_at(draw_key(1, DRAW_ARRIVAL, (uint64_t)_i), 0);
    struct user *user = open_drawn(&chance);
    struct text report = {0};
    for (int i = 0; i < 8; i++) {
        user->width = i < 4 ? 1280 : 1600;
        user->height = i < 4 ? 800 : 900;
        player_seek(user->player, (sim_time)(2500 + draw_below(&chance, 5000)) * SIM_MILLISECOND);
        user_draw(user);
        ck_assert(user_click(user, tabs[i % 4]));
        user_rest(user);
        check_screen(user, phrase_of("%d-%s-%.0f", _i, tabs[i % 4], user->width).text, &report);
    }
    ck_assert_msg(report.length == 0, "%.1500s", report.bytes);
    user_close(user);
}
END_TEST

/* ---- Any input ---- */

static struct draw monkey;

static struct point any_point(const struct user *user) {
    const double x = (double)draw_below(&monkey, (uint64_t)user->width);
    return (struct point){x, (double)draw_below(&monkey, (uint64_t)user->height)};
}

/* What is on top is likelier, so that menus are used. */
static struct point any_target(const struct user *user) {
    uint32_t count;
    const struct canvas_target *targets = canvas_targets(user->canvas, &count);
    const uint32_t among = player_is_covered(user->player) && count > 12 ? 12 : count;
    const struct rect box = targets[count - 1 - draw_below(&monkey, among)].rect;
    return (struct point){box.x + box.width / 2, box.y + box.height / 2};
}

static void give_key(struct user *user) {
    static const char *const texts[] = {"0",    "1",     "3",   "7",     "12",         "-1",   "2.5",
                                        "1e99", "40 ms", "end", "Tokyo", "eu-west-1b", "ü\"{", ""};
    static const char keys[] = "eExXvV/?nibhwsadfcputgjrl123oMm.,+- []";
    const enum player_key key = (enum player_key)draw_below(&monkey, PLAYER_OPEN + 1);
    if (player_is_typing(user->player)) {
        user_type(user, PICK(&monkey, texts));
        user_press(user, PLAYER_ENTER);
    } else if (key % 2 == 0) {
        player_type(user->player, keys[draw_below(&monkey, sizeof keys - 1)]);
    } else {
        player_press(user->player, (enum player_key)draw_below(&monkey, PLAYER_SAVE)); /* it writes no files */
    }
    player_press(user->player,
                 key != PLAYER_SAVE && key != PLAYER_WHY && draw_below(&monkey, 4) == 0 ? key : PLAYER_NOTHING);
}

static void give_input(struct user *user) {
    const uint64_t kind = draw_below(&monkey, 12);
    const struct point at = kind < 8 ? any_target(user) : any_point(user), to = any_point(user);
    if (user->player->files.dialog != NULL) {
        player_press(user->player, PLAYER_ESCAPE);
    } else if (kind < 2 || player_is_typing(user->player)) {
        give_key(user);
    } else if (kind == 11) {
        player_wheel(user->player, user->canvas, at.x, at.y, (double)draw_below(&monkey, 9) - 4);
    } else {
        player_point(user->player, user->canvas, at.x, at.y);
        player_click(user->player, user->canvas, at.x, at.y);
        player_drag(user->player, user->canvas, kind < 8 ? at.x : to.x, kind < 8 ? at.y : to.y);
        player_release(user->player, user->canvas);
    }
    player_tick(user->player, draw_below(&monkey, 2) == 0 ? 0.1 : 3);
    user_draw(user);
}

static void give_input_sometimes(struct user *user) {
    if (draw_below(&monkey, 4) == 0) {
        give_input(user);
    }
}

/* Inputs also come while the picture is old, while it is a preview, and in the middle of runs. */
START_TEST(any_input_breaks_nothing_and_can_be_undone) {
    static const double sizes[][2] = {{1600, 900}, {1280, 800}, {900, 600}, {390, 800}};
    monkey = draw_at(draw_key(2, DRAW_ARRIVAL, (uint64_t)_i), 0);
    struct user *user = open_drawn(&monkey);
    const struct session *session = player_session(user->player);
    const struct phrase design = column_name(user->player, 0);
    const uint64_t trace = session->runs[0]->run->trace_hash;
    user->width = sizes[_i % 4][0];
    user->height = sizes[_i % 4][1];
    user->form = _i % 3 == 0 ? CANVAS_PNG : CANVAS_MARKUP; /* which is quicker */
    user->is_hasty = true;
    user->meanwhile = give_input_sometimes;
    user_draw(user);
    for (int i = 0; i < INPUTS; i++) {
        give_input(user);
        for (uint64_t turns = draw_below(&monkey, 4); turns > 0 && player_need(user->player) != SESSION_READY;
             turns--) {
            player_work(user->player);
            user_draw(user);
        }
        ck_assert_str_ne(user_hears(user, NULL), "");
    }
    user->meanwhile = NULL;
    while (session->document->now > 0) {
        changes_undo(user->player);
    }
    changes_show(user->player, design.text, NULL);
    user_work(user);
    ck_assert_uint_eq(session->runs[0]->run->trace_hash, trace);
    user_close(user);
}
END_TEST

/* A click may save the scenario. */
static char folder[] = "/tmp/spacelike-drawn-XXXXXX";

static void enter_folder(void) {
    ck_assert_ptr_nonnull(mkdtemp(folder));
    ck_assert_int_eq(chdir(folder), 0);
}

static void leave_folder(void) {
    remove("drawn-by-hand.json");
    ck_assert_int_eq(chdir("/"), 0);
    ck_assert_int_eq(rmdir(folder), 0);
}

static Suite *make_suite(void) {
    const bool is_all = amount_is_all();
    Suite *suite = suite_create("drawn scenarios");
    TCase *texts = tcase_create("texts"), *inputs = tcase_create("inputs");
    tcase_set_timeout(texts, 600);
    tcase_set_timeout(inputs, 600);
    tcase_add_checked_fixture(inputs, enter_folder, leave_folder);
    tcase_add_loop_test(texts, no_text_overlaps_or_is_cut_off, 0, is_all ? 30 : 3);
    tcase_add_loop_test(inputs, any_input_breaks_nothing_and_can_be_undone, 0, is_all ? 2000 / INPUTS : 1);
    suite_add_tcase(suite, texts);
    suite_add_tcase(suite, inputs);
    return suite;
}

#include "tests/support/check_main.h"
