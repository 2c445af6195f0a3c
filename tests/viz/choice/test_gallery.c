/* The picture of designs at all widths, and what clicks on it do. */
#include "sim/base/extensions.h"
#include "tests/support/amount.h"
#include "viz/choice/choice_gallery.h"

#include "models/registry.h"
#include "viz/choice/choice_picture.h"

#include <check.h>
#include <string.h>

static const char two_regions[] = "\"east-us\": 2, \"west-europe\": 1";
static const char eight_regions[] =
    "\"east-us\": 2, \"west-us-2\": 1, \"brazil-south\": 1, \"west-europe\": 1, \"central-india\": 1, "
    "\"southeast-asia\": 1, \"japan-east\": 1, \"australia-east\": 1";

static const char four_faults[] = ", {\"at\": \"1s\", \"for\": \"1s\", \"crash\": \"store/1\"}, {\"at\": \"3s\", "
                                  "\"for\": \"1s\", \"pause\": \"all\"}, "
                                  "{\"at\": \"11s\", \"lose-disk\": \"all\"}";

static struct gallery open_designs(const char *clients, int count, const char *more_faults) {
    static const char *const designs[] = {"\"raft\"", "\"quorum\", \"params\": {\"r\": 1, \"w\": 1}", "\"epaxos\"",
                                          "\"leader\", \"params\": {\"reads\": \"any\"}"};
    static struct model_list models;
    struct text text = {0}, error = {0};
    models = (struct model_list){model_registry, model_registry_count};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"duration\": \"12s\", // a comment\n\"network\": {\"regions\": "
        "\"azure-eight\"}, \"workload\": {\"kind\": "
        "\"kv\", \"clients\": {%s}, \"arrivals\": {\"poisson\": \"50/s\"}, \"keys\": {\"uniform\": {\"count\": 20}}}, "
        "\"faults\": [{\"at\": \"5s\", \"for\": \"5s\", \"partition\": \"east-us\"}%s], \"designs\": {",
        clients, more_faults);
    for (int i = 0; i < count; i++) {
        text_add(&text, "\"Design %d%s\": {\"model\": %s},", i,
                 i == 1 ? ", whose long name needs more than one line" : "", designs[i % 4]);
    }
    text_add(&text, "}}");
    const struct gallery gallery = choice_gallery_open("designs.json", text.bytes, &models, &error);
    ck_assert_msg(gallery.kind != NULL, "%s", error.bytes);
    text_free(&text);
    return gallery;
}

static void expect_tidy(struct gallery gallery, double width) {
    const struct rect whole = {0, 0, width, gallery_height(gallery, width)};
    struct canvas *canvas = canvas_new(CANVAS_MARKUP, width, whole.height, THEME_LIGHT, "");
    gallery.kind->draw(gallery.state, canvas);
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        const struct label *label = canvas_label(canvas, i);
        ck_assert_msg(rect_contains(whole, label->rect) && !label->was_shortened, "at %g, \"%s\" is cut", width,
                      label->text);
        for (uint32_t other = 0; other < i; other++) {
            if (rect_overlaps(label->rect, canvas_label(canvas, other)->rect)) {
                ck_abort_msg("at %g, \"%s\" covers \"%s\"", width, label->text, canvas_label(canvas, other)->text);
            }
        }
    }
    canvas_free(canvas);
}

START_TEST(no_label_is_cut_or_covered) {
    static const double widths[] = {320, 400, 899, 900, 1199, 1200, 1360, 1900};
    const int count = _i == 0 ? 15 : 4;
    const struct gallery gallery =
        open_designs(_i == 0 ? two_regions : eight_regions, count, _i == 2 ? four_faults : "");
    expect_tidy(gallery, 1200);
    for (uint64_t task = 0; task < (uint64_t)count; task++) {
        struct text out = {0};
        gallery.kind->run(gallery.state, task, &out);
        gallery.kind->take(gallery.state, task, out.bytes, out.length);
        text_free(&out);
    }
    for (size_t i = 0; i < sizeof widths / sizeof widths[0]; i++) {
        expect_tidy(gallery, widths[i]);
    }
    gallery.kind->free(gallery.state);
}
END_TEST

static void expect_click(struct gallery gallery, enum choice_item item, int index, enum gallery_action action,
                         const char *part) {
    struct text text = {0};
    ck_assert_int_eq(gallery.kind->click(gallery.state, &(struct canvas_target){.node = item, .at = index}, &text),
                     action);
    ck_assert_msg(part != NULL ? strstr(text.bytes, part) != NULL : text.length == 0, "%s", text.bytes);
    text_free(&text);
}

START_TEST(clicks_edit_the_text_and_play_designs) {
    const struct gallery gallery = open_designs(two_regions, 2, "");
    expect_click(gallery, CHOICE_CUT, 0, GALLERY_REDRAW, NULL);
    expect_click(gallery, CHOICE_CUT, 6, GALLERY_RESTART, "// a comment");
    expect_click(gallery, CHOICE_MORE, 6, GALLERY_RESTART, "\"japan-east\": 1");
    expect_click(gallery, CHOICE_FEWER, 3, GALLERY_RESTART, "{\"east-us\": 2, \"japan-east\": 1}");
    expect_click(gallery, CHOICE_PRESET, 0, GALLERY_RESTART, "{\"us-east\": 2, \"ap-northeast\": 1}");
    ck_assert_str_eq(choice_of_gallery(gallery)->setting.fault.text, "Tokyo is cut off");
    expect_click(gallery, CHOICE_ROW, 1, GALLERY_RACE, "Design 1, whose");
    expect_click(gallery, CHOICE_FEWER, 0, GALLERY_RESTART, "\"us-east\": 1");
    expect_click(gallery, CHOICE_FEWER, 0, GALLERY_RESTART, "{\"ap-northeast\": 1}");
    expect_click(gallery, CHOICE_FEWER, 3, GALLERY_REDRAW, NULL); /* the last client stays */
    gallery.kind->free(gallery.state);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("the picture of designs");
    TCase *cases = tcase_create("gallery");
    if (has_extensions) {
        tcase_add_loop_test(cases, no_label_is_cut_or_covered, amount_is_few() ? 2 : 0, 3);
    }
    tcase_add_test(cases, clicks_edit_the_text_and_play_designs);
    suite_add_tcase(suite, cases);
    return suite;
}

#include "tests/support/check_main.h"
