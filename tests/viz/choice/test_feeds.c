/* The screen of feeds: its layout, its words, its buttons and its dials. */
#include "tests/support/amount.h"
#include "viz/choice/feed_screen.h"

#include "models/registry.h"
#include "sim/study/choice/feed_answer.h"
#include "sim/study/choice/feed_edit.h"
#include "viz/charts/feed_inks.h"
#include "viz/choice/choice_gallery.h"
#include "viz/choice/choice_picture.h"

#include <string.h>

#include "tests/support/check_main.h"

static const char *const designs[] = {
    "\"push\": {\"model\": \"feed\", \"params\": {\"fanout\": \"push\"}}",
    "\"pull\": {\"model\": \"feed\", \"params\": {\"fanout\": \"pull\"}}",
    "\"hybrid\": {\"model\": \"feed\", \"params\": {\"fanout\": \"hybrid\", \"threshold\": 500}}",
    "\"By rates, whose long name needs two lines\": {\"model\": \"feed\", \"params\": {\"fanout\": \"rates\"}}",
    "\"low\": {\"model\": \"feed\", \"params\": {\"fanout\": \"hybrid\", \"threshold\": 20}}",
    "\"slow\": {\"model\": \"feed\", \"params\": {\"fanout\": \"push\", \"batch\": 1, \"window\": 1}}"};

static struct gallery open_feeds_in(bool is_page, int count, const char *celebrities) {
    static struct model_list models;
    struct text text = {0}, error = {0};
    models = (struct model_list){model_registry, model_registry_count};
    text_add(&text,
             "{\"duration\": \"16s\", // a comment\n\"inputs\": {\"graph\": {\"users\": 2000, "
             "\"followers\": {\"power\": {\"least\": 10, \"most\": 40}}, \"celebrities\": [%s], \"posts\": 2}},\n"
             "\"workload\": {\"kind\": \"feed\", \"clients\": {\"us-east-1\": 2, \"eu-west-1\": 1}, \"audited\": 5, "
             "\"arrivals\": {\"poisson\": \"20/s\"}, \"mix\": {\"load\": 0.8, \"post\": 0.2}, "
             "\"posters\": {\"zipf\": {\"exponent\": 1}}}, \"allow\": [\"single-point\"], \"designs\": {",
             celebrities);
    for (int i = 0; i < count; i++) {
        text_add(&text, "%s,", designs[i]);
    }
    text_add(&text, "}}");
    const struct scenario_options reading = {.models = &models, .has_seed = true, .seed = 1};
    const struct gallery gallery = is_page ? choice_gallery_open("feeds.json", text.bytes, &models, &error)
                                           : choice_gallery_with("feeds.json", text.bytes, &reading, &error);
    ck_assert_msg(gallery.kind != NULL, "%s", error.bytes);
    text_free(&text);
    return gallery;
}

static struct gallery open_feeds(int count, const char *celebrities) {
    return open_feeds_in(false, count, celebrities);
}

/* From task 0, as after GALLERY_RESTART. Returns the number of tasks. */
static uint64_t run_tasks(struct gallery gallery, uint64_t most) {
    const uint64_t count = gallery.kind->task_count(gallery.state);
    for (uint64_t task = 0; task < count && task < most; task++) {
        struct text out = {0};
        gallery.kind->run(gallery.state, task, &out);
        gallery.kind->take(gallery.state, task, out.bytes, out.length);
        text_free(&out);
    }
    return count;
}

static void expect_click(struct gallery gallery, uint32_t item, int at, enum gallery_action action, const char *part) {
    struct text text = {0};
    ck_assert_int_eq(gallery.kind->click(gallery.state, &(struct canvas_target){.node = item, .at = at}, &text),
                     action);
    ck_assert_msg(part != NULL ? text.length > 0 && strstr(text.bytes, part) != NULL : text.length == 0, "%s",
                  text.bytes);
    text_free(&text);
}

static struct canvas *draw_at_width(struct gallery gallery, double width) {
    struct canvas *canvas = canvas_new(CANVAS_MARKUP, width, gallery_height(gallery, width), THEME_LIGHT, "");
    gallery.kind->draw(gallery.state, canvas);
    return canvas;
}

static bool shows(struct gallery gallery, const char *part) {
    struct canvas *canvas = draw_at_width(gallery, 1900);
    bool is_found = false;
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        is_found = is_found || strstr(canvas_label(canvas, i)->text, part) != NULL;
    }
    canvas_free(canvas);
    return is_found;
}

static void expect_said(struct gallery gallery, const char *part) {
    struct text words = {0};
    gallery.kind->describe(gallery.state, NULL, &words);
    ck_assert_msg(strstr(words.bytes, part) != NULL, "%s", words.bytes);
    text_free(&words);
}

static void expect_tidy(struct gallery gallery) {
    static const double widths[] = {320, 699, 700, 1280, 2400};
    for (size_t w = 0; w < sizeof widths / sizeof widths[0]; w++) {
        struct canvas *canvas = draw_at_width(gallery, widths[w]);
        const struct rect whole = {0, 0, widths[w], canvas_height(canvas)};
        for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
            const struct label *label = canvas_label(canvas, i);
            if (!rect_contains(whole, label->rect) || label->was_shortened) {
                ck_abort_msg("at %g, \"%s\" is cut", widths[w], label->text);
            }
            for (uint32_t other = 0; other < i; other++) {
                if (rect_overlaps(label->rect, canvas_label(canvas, other)->rect)) {
                    ck_abort_msg("at %g, \"%s\" covers \"%s\"", widths[w], label->text,
                                 canvas_label(canvas, other)->text);
                }
            }
        }
        canvas_free(canvas);
    }
}

/* One to six designs with celebrities, and then one and three without. */
START_TEST(no_label_is_cut_or_covered) {
    const bool has_celebrities = _i < 6;
    const int count = has_celebrities ? 1 + _i : 2 * _i - 11;
    const struct gallery gallery = open_feeds(count, has_celebrities ? "1500, 900" : "");
    expect_tidy(gallery);
    run_tasks(gallery, UINT64_MAX);
    expect_tidy(gallery);
    ck_assert(shows(gallery, "Post as a celebrity") == has_celebrities);
    ck_assert(shows(gallery, "by celebrities") == has_celebrities);
    ck_assert(shows(gallery, "Which has fewest items?") == (count > 1));
    if (count % 3 == 0) {
        expect_click(gallery, FEED_ITEM_POST, has_celebrities ? AUTHOR_CELEBRITY : AUTHOR_ORDINARY, GALLERY_RESTART,
                     NULL);
        expect_click(gallery, FEED_ITEM_LOAD, 0, GALLERY_RESTART, NULL);
        run_tasks(gallery, UINT64_MAX);
        expect_tidy(gallery);
    }
    gallery.kind->free(gallery.state);
}
END_TEST

START_TEST(the_buttons_act_in_all_designs) {
    const struct gallery gallery = open_feeds(3, "1500, 900");
    run_tasks(gallery, 1);
    expect_click(gallery, FEED_ITEM_POST, AUTHOR_CELEBRITY, GALLERY_RESTART, NULL);
    ck_assert(shows(gallery, "Running"));
    ck_assert_uint_eq(run_tasks(gallery, UINT64_MAX), 3 + 2); /* the run that has ended is not repeated */
    ck_assert_uint_eq(choice_of_gallery(gallery)->rows[0].runs, 1);
    ck_assert_uint_eq(choice_of_gallery(gallery)->rows[2].runs, 1);
    expect_said(gallery, "a celebrity with 1,500 followers posts in Virginia");
    expect_said(gallery, "push: 1,500 timelines written.");
    expect_said(gallery, "pull: No timeline written. All can see the post after 4"); /* half of 75 ms, and syncs */
    expect_said(gallery, "hybrid: No timeline written.");

    expect_click(gallery, FEED_ITEM_LOAD, 0, GALLERY_RESTART, NULL);
    ck_assert_uint_eq(run_tasks(gallery, UINT64_MAX), 3);
    expect_said(gallery, "push: The page misses the post: ");
    expect_said(gallery, "pull: The page has the post.");
    expect_said(gallery, "hybrid: The page has the post. It read 1 timeline and ");

    expect_click(gallery, FEED_ITEM_POST, AUTHOR_ORDINARY, GALLERY_RESTART, NULL);
    run_tasks(gallery, UINT64_MAX);
    expect_said(gallery, "pull: No timeline written.");
    ck_assert(!shows(gallery, "1,500 timelines") && shows(gallery, " timelines written. All can see"));
    expect_click(gallery, FEED_ITEM_POST, AUTHOR_ORDINARY, GALLERY_RESTART, NULL);
    ck_assert_uint_eq(gallery.kind->task_count(gallery.state), 0);
    gallery.kind->free(gallery.state);
}
END_TEST

START_TEST(the_dials_edit_the_text) {
    struct gallery gallery = open_feeds(3, "1500, 900");
    expect_click(gallery, FEED_ITEM_LESS, DIAL_CELEBRITY, GALLERY_RESTART, "[1000, 900]");
    expect_click(gallery, FEED_ITEM_LESS, DIAL_CELEBRITY, GALLERY_RESTART, "[500, 500]");
    expect_click(gallery, FEED_ITEM_MORE, DIAL_CELEBRITY, GALLERY_RESTART, "[1000, 500]");
    expect_click(gallery, FEED_ITEM_MORE, DIAL_CELEBRITY, GALLERY_RESTART, "\"users\": 2500");
    ck_assert(shows(gallery, "the graph now has 2,500 users"));
    expect_click(gallery, FEED_ITEM_MORE, DIAL_LOADS, GALLERY_RESTART, "{\"load\": 0.833333, \"post\": 0.166667}");
    expect_click(gallery, FEED_ITEM_LESS, DIAL_LOADS, GALLERY_RESTART, "{\"load\": 0.75, \"post\": 0.25}");
    expect_click(gallery, FEED_ITEM_MORE, DIAL_THRESHOLD, GALLERY_RESTART, "\"threshold\": 1000}");
    ck_assert_double_eq(choice_of_gallery(gallery)->rows[2].feed.fetched_authors, 1);
    for (int i = 0; i < 5; i++) { /* 2, 1, 0.5, 0.3, 0.2 */
        expect_click(gallery, FEED_ITEM_LESS, DIAL_LOADS, GALLERY_RESTART, "// a comment");
    }
    expect_click(gallery, FEED_ITEM_LESS, DIAL_LOADS, GALLERY_RESTART, "\"post\": 0.909091");
    expect_click(gallery, FEED_ITEM_LESS, DIAL_LOADS, GALLERY_REDRAW, NULL);
    ck_assert(shows(gallery, "go no further"));
    gallery.kind->free(gallery.state);

    gallery = open_feeds(2, "");
    ck_assert(!shows(gallery, "hybrid pulls"));
    expect_click(gallery, FEED_ITEM_MORE, DIAL_CELEBRITY, GALLERY_RESTART, "\"celebrities\": [1000]");
    gallery.kind->free(gallery.state);
}
END_TEST

/* A window has its panel for these. */
START_TEST(regions_and_faults_are_one_click_away) {
    const struct gallery gallery = open_feeds_in(true, 2, "1500");
    ck_assert(shows(gallery, "Cut off Ireland") && !shows(gallery, "Median/p99"));
    expect_click(gallery, FEED_ITEM_TABLE, 0, GALLERY_REDRAW, NULL);
    ck_assert(shows(gallery, "Median/p99") && shows(gallery, "Push or pull?"));
    expect_click(gallery, CHOICE_FEEDS, 0, GALLERY_REDRAW, NULL);
    expect_click(gallery, CHOICE_ROW, 1, GALLERY_RACE, "pull");
    expect_click(gallery, FEED_ITEM_CUT, 1, GALLERY_RESTART, "\"isolate\": \"eu-west-1\"");
    ck_assert(shows(gallery, "While Ireland is cut off"));
    gallery.kind->free(gallery.state);
}
END_TEST

/* ---- Words, from made figures ---- */

static void add_row(struct choice *choice, const char *name, double writes, double reads) {
    struct choice_row *row = &choice->rows[choice->row_count++];
    row->name = phrase_of("%s", name);
    row->feed = (struct feed_design){.fanout = row->name, .users = 1000, .loads_per_post = 9};
    row->runs = 20;
    row->periods[NORMAL_PERIOD].has_happened = true;
    row->fan_out = fan_out_none();
    row->fan_out.writes = writes;
    row->fan_out.reads = reads;
    row->fan_out.work = (writes + 9 * reads) / 10;
    row->fan_out.curves[FAN_OUT_PAGES][5] = (struct fan_out_class){100, 40, reads / 1000, 32, 63};
    choice->period_count = 1;
}

START_TEST(the_words_follow_from_the_figures) {
    struct choice *choice = choice_new(20);
    add_row(choice, "push", 1300, 22);
    add_row(choice, "pull", 0, 124);
    add_row(choice, "hybrid", 500, 24);
    const struct feed_strip strip = feed_strip_of(choice);
    ck_assert_uint_eq(strip.count, 3);
    ck_assert(strip.stretches[0].designs == 2 && strip.stretches[1].designs == 4 && strip.stretches[2].designs == 1);
    ck_assert_double_eq_tol(strip.stretches[1].from, 500.0 / (124 - 24), 1e-9);
    ck_assert_double_eq_tol(strip.stretches[1].until, (1300.0 - 500) / (24 - 22), 1e-9);
    ck_assert_str_eq(feed_headline(choice).text,
                     "Hybrid does the least work here, and its pages are as fast as with push");

    choice->rows[2].feed.celebrities = 1;
    ck_assert_str_eq(feed_headline(choice).text, "No design can be recommended, because no celebrity has posted");
    choice->rows[2].feed.celebrities = 0;
    choice->rows[1].work_noise = choice->rows[2].work_noise = 30;
    ck_assert_str_eq(feed_headline(choice).text,
                     "Hybrid did the least work, but with 20 seeds, its lead over pull may be chance");
    choice->rows[1].work_noise = 0;
    choice->rows[2].fan_out.is_slowest_late = true;
    ck_assert_str_eq(feed_headline(choice).text, "Hybrid has not finished its work, so pull does the least work here");
    ck_assert_uint_eq(feed_strip_of(choice).count, 2);

    choice->row_count = 2;
    ck_assert_str_eq(feed_headline(choice).text,
                     "Pull does the least work here, but a page can take 124 ms, against 22 ms with push");
    add_row(choice, "rates", 0, 124);
    choice->rows[2].work_noise = 0;
    ck_assert_uint_eq(feed_strip_of(choice).stretches[0].designs, 2 | 4);
    ck_assert_ptr_nonnull(strstr(feed_headline(choice).text, "Pull and rates do the least work"));
    choice_free(choice);
}
END_TEST

START_TEST(push_is_orange_and_pull_is_blue_in_any_order) {
    const char *const names[] = {"pull", "rates", "fanout=push", "hybrid", "hybrid"}, *const others[] = {"raft"};
    enum ink inks[5];
    ck_assert(feed_inks_choose(names, 5, inks));
    ck_assert(inks[0] == INK_BLUE && inks[2] == INK_ORANGE && inks[3] == INK_GREEN);
    ck_assert(inks[1] != inks[4] && inks[4] != INK_GREEN);
    ck_assert(!feed_inks_choose(others, 1, inks));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("the screen of feeds");
    TCase *cases = tcase_create("feeds");
    tcase_add_loop_test(cases, no_label_is_cut_or_covered, 0, amount_is_few() ? 3 : 8);
    tcase_add_test(cases, the_buttons_act_in_all_designs);
    tcase_add_test(cases, the_dials_edit_the_text);
    tcase_add_test(cases, regions_and_faults_are_one_click_away);
    tcase_add_test(cases, the_words_follow_from_the_figures);
    tcase_add_test(cases, push_is_orange_and_pull_is_blue_in_any_order);
    suite_add_tcase(suite, cases);
    return suite;
}
