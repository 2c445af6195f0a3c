/* Numbers, checks and metrics in words for people. */
#include "sim/base/extensions.h"
#include "sim/check/checks.h"
#include "sim/report/check_words.h"
#include "sim/report/metric_words.h"
#include "tests/support/check_main.h"

#include <stdlib.h>
#include <string.h>

static void expect(const struct phrase phrase, const char *text) {
    ck_assert_str_eq(phrase.text, text);
}

START_TEST(numbers_have_few_digits) {
    expect(phrase_count(1480), "1,480");
    expect(phrase_count(-1234567), "-1,234,567");
    expect(phrase_count(999.6), "1,000");
    expect(phrase_seconds(0.00614), "6.1 ms");
    expect(phrase_seconds(0.00996), "10 ms");
    expect(phrase_seconds(0.9998), "1 s");
    expect(phrase_clock(27500 * SIM_MILLISECOND), "27.5 s");
    expect(phrase_clock(130 * SIM_SECOND), "2 min 10 s");
    expect(phrase_span(10 * SIM_SECOND, 20 * SIM_SECOND), "from 10 s to 20 s");
    expect(phrase_span(30 * SIM_SECOND, 30010 * SIM_MILLISECOND), "for 10 ms at 30 s");
    expect(phrase_span(7200 * SIM_SECOND, 7230 * SIM_SECOND), "for 30 s at 2 h");
    expect(phrase_share(0.8213), "82%");
    expect(phrase_share(0.9995), "99.95%");
}
END_TEST

START_TEST(a_long_text_ends_after_a_whole_word) {
    struct text text = {0};
    for (int i = 0; i < 200; i++) {
        text_add(&text, "wörd ");
    }
    const struct phrase phrase = phrase_of("%s", text.bytes);
    ck_assert(phrase_ends_with(phrase.text, " wörd ..."));
    text_free(&text);
}
END_TEST

START_TEST(every_check_has_words_for_met_and_missed) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        const struct phrase met = check_met_words(NULL, check->name, NULL),
                            missed = check_broken_words(NULL, check->name, NULL);
        ck_assert_str_ne(met.text, missed.text);
        ck_assert_msg(strchr(met.text, ' ') != NULL && strpbrk(missed.text, "{|}") == NULL, "%s", check->name);
    }
}
END_TEST

START_TEST(the_author_s_noun_gets_the_number) {
    static const struct {
        uint64_t count;
        const char *goal, *words;
    } cases[] = {{212, "no click is counted twice", "212 clicks are counted twice"},
                 {1, "every confirmed order is handled", "1 confirmed order is not handled"},
                 {1480, NULL, "1,480 messages are lost"},
                 {3, "no query is dropped", "3 messages are lost"},
                 {3, "none is sent twice", "3 messages are lost"},
                 {0, "no click is dropped", "a message is lost"}};
    static struct run_check check = {.name = "at-least-once"};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        check.result.count = cases[i].count;
        expect(check_missed_words(&(struct run){0}, &check, cases[i].goal), cases[i].words);
    }
}
END_TEST

START_TEST(no_metric_shows_its_name) {
    size_t count;
    const char **names = metric_list(&count);
    ck_assert_uint_gt(count, 100);
    for (size_t i = 0; i < count; i++) {
        const struct expectation goal = {.kind = EXPECT_METRIC, .subject = names[i], .has_high = true, .high = 2};
        const struct phrase all[] = {metric_label_words(names[i]), metric_goal_words(&goal),
                                     metric_result_words(&goal, 0.5, "5")};
        for (size_t k = 0; k < 3; k++) {
            const char *dot = strchr(all[k].text, '.');
            ck_assert_msg((dot == NULL || (dot[1] >= '0' && dot[1] <= '9')) && strpbrk(all[k].text, "_{|}") == NULL,
                          "%s", all[k].text);
        }
    }
    free((void *)names);
    expect(metric_label_words("cache.stampede.max"), "largest stampede");
    if (has_extensions) {
        expect(metric_label_words("stats.clicks/backlog.max"), "greatest backlog in stats.clicks");
    }
}
END_TEST

START_TEST(a_result_takes_the_place_of_the_bound) {
    struct expectation goal = {.kind = EXPECT_METRIC, .subject = "resolve.latency.p99", .has_high = true, .high = 0.02};
    expect(metric_goal_words(&goal), "99% of the resolve requests take at most 20 ms");
    expect(metric_result_words(&goal, 0.031, "31 ms"), "1% of the resolve requests take over 31 ms");
    goal.goal = "99% of the redirects take at most 20 ms on a normal day";
    expect(metric_result_words(&goal, 0.031, "31 ms"), "1% of the redirects take over 31 ms on a normal day");
    goal =
        (struct expectation){.subject = "db.sold/effect.count", .has_low = true, .goal = "at least 190 seats are sold"};
    expect(metric_result_words(&goal, 150, "150"), "only 150 seats are sold");
    goal = (struct expectation){.kind = EXPECT_METRIC, .subject = "write.lost", .has_high = true};
    expect(metric_goal_words(&goal), "no acknowledged writes are lost");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("words");
    TCase *tests = tcase_create("words");
    tcase_add_test(tests, numbers_have_few_digits);
    tcase_add_test(tests, a_long_text_ends_after_a_whole_word);
    tcase_add_test(tests, every_check_has_words_for_met_and_missed);
    tcase_add_test(tests, the_author_s_noun_gets_the_number);
    if (has_extensions) {
        tcase_add_test(tests, no_metric_shows_its_name);
    }
    if (has_extensions) { /* endpoints are an extension */
        tcase_add_test(tests, a_result_takes_the_place_of_the_bound);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
