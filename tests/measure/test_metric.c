#include "sim/base/arena.h"
#include "sim/format/format_value.h"
#include "sim/measure/metric.h"
#include "sim/measure/systems/model_metrics.h"
#ifndef CORE_ALONE
#include "sim/ext/services/measure/design_metrics.h"
#endif

#include "sim/measure/direction.h"
#include "tests/support/check_main.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

START_TEST(every_row_says_all_there_is_to_know) {
    static const struct metric *const tables[] = {operation_metrics, other_metrics};
    for (int i = 0; i < 2; i++) {
        for (const struct metric *it = tables[i]; it->name != NULL; it++) {
            ck_assert_msg(it->label != NULL && it->label[0] != '\0', "%s has no label", it->name);
            ck_assert_msg(it->meaning != NULL && it->meaning[0] != '\0', "%s has no meaning", it->name);
            ck_assert_msg(it->value != NULL, "%s is not computed", it->name);
            ck_assert_msg(it->unit <= UNIT_BYTES && it->better <= BETTER_NEITHER, "%s", it->name);
            ck_assert_msg((it->group <= GROUP_LATENCY) == (i == 0), "%s is in a group of the other table", it->name);
            for (const struct metric *other = tables[i]; other != it; other++) {
                ck_assert_str_ne(other->name, it->name);
                ck_assert_str_ne(other->label, it->label);
            }
        }
    }
}
END_TEST

START_TEST(every_listed_name_leads_to_its_row) {
    size_t count;
    const char **names = metric_list(&count);
    ck_assert_uint_eq(count, 9 * (OPERATION_COUNT - 1) + 99 + 6);
    ck_assert_str_eq(names[0], "read.latency.mean");
    ck_assert_str_eq(names[count - 1], "orders.duplicates"); /* aliases come last */
    for (size_t i = 0; i < count; i++) {
        uint32_t kind = OPERATION_COUNT;
        const struct metric *metric = metric_find(names[i], &kind);
        ck_assert_msg(metric != NULL && metric_is_known(names[i]), "%s", names[i]);
        bool is_alias = i >= count - 6;
        ck_assert_msg(is_alias || strstr(names[i], metric->name) != NULL, "%s", names[i]);
        ck_assert_msg((kind < OPERATION_COUNT) == (metric->group <= GROUP_LATENCY), "%s", names[i]);
        ck_assert_str_eq(metric_label(names[i]), metric->label);
    }
    free(names);
}
END_TEST

START_TEST(an_alias_leads_to_the_released_name) {
    struct arena arena;
    arena_init(&arena, "a test", 1 << 16);
    ck_assert_str_eq(metric_released_name("messages.duplicates", &arena), "messages.doubled");
    ck_assert_str_eq(metric_released_name("shop/ids.out_of_order.max", &arena), "shop/ids.late.max");
    ck_assert_str_eq(metric_released_name("shop/ids.late.max", &arena), "shop/ids.late.max");
    ck_assert_str_eq(metric_released_name("raft.duplicates", &arena), "raft.duplicates");
    arena_free_all(&arena);
}
END_TEST

START_TEST(consistency_is_known_at_any_offset) {
    ck_assert(metric_is_known("consistency.at.12.5ms"));
    ck_assert(!metric_is_known("consistency.at."));
    ck_assert(!metric_is_known("consistency.at.5"));
    ck_assert(!metric_is_known("consistency.at.-5ms"));
}
END_TEST

START_TEST(names_of_nothing_are_unknown) {
    static const char *const names[] = {"",
                                        "read",
                                        "read.latency",
                                        "read.latency.p98",
                                        "shop/read.latency.p99",
                                        "reads.latency.p99",
                                        "write.stale.share",
                                        "election.time"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        ck_assert_msg(!metric_is_known(names[i]), "%s", names[i]);
    }
}
END_TEST

START_TEST(people_read_values_in_the_unit_of_the_metric) {
    static const struct {
        const char *name;
        double value;
        const char *text;
    } read[] = {{"read.latency.p99", 0.0032, "3.2 ms"},
                {"shop/cas.latency.max", 2, "2 s"},
                {"mtbf", 5400, "1.5 h"},
                {"write.availability", 0.9995, "99.95%"},
                {"shop/read.availability", 1, "100%"},
                {"consistency.at.5ms", 0.664, "66.4%"},
                {"read.throughput", 560, "560/s"},
                {"write.lost", 4100, "4.1 k"},
                {"bytes_per_op", 203, "203 B"},
                {"cross_region_bytes", 4096, "4 KiB"},
                {"gossip.delay.time.p99", 0.5, "500 ms"},
                {"gossip.rounds.p99", 12, "12"},
                {"read.latency.p50", (double)NAN, "-"}};
    char text[32];
    for (size_t i = 0; i < sizeof read / sizeof read[0]; i++) {
        ck_assert_str_eq(metric_print(text, sizeof text, read[i].name, read[i].value), read[i].text);
    }
}
END_TEST

START_TEST(terminal_and_page_print_the_same_value) {
    static const double values[] = {0, 0.00005, 0.9995, 203, 5400, 1e6, -12, (double)NAN, (double)INFINITY};
    size_t count;
    const char **names = metric_list(&count);
    for (size_t i = 0; i < count * (sizeof values / sizeof values[0]); i++) {
        const char *name = names[i % count];
        char terminal[32], page[32];
        metric_print(terminal, sizeof terminal, name, values[i / count]);
        format_measured_value(page, sizeof page, metric_unit(name), values[i / count]);
        char *micro = strstr(page, "µs"); /* terminals get "us" */
        if (micro != NULL) {
            memcpy(micro, "us", sizeof "us");
        }
        ck_assert_str_eq(terminal, page);
    }
    free(names);
}
END_TEST

START_TEST(more_is_better_of_what_one_wants_and_less_of_costs) {
    static const char *const more[] = {"consistency.at.0ms", "shop/write.availability", "read.throughput", "mtbf",
                                       "side.availability"};
    static const char *const less[] = {"read.latency.p99", "read.stale.share", "bytes_per_op", "gossip.rounds.p99"};
    for (size_t i = 0; i < sizeof more / sizeof more[0]; i++) {
        ck_assert_msg(metric_more_is_better(more[i]), "%s", more[i]);
    }
    for (size_t i = 0; i < sizeof less / sizeof less[0]; i++) {
        ck_assert_msg(!metric_more_is_better(less[i]), "%s", less[i]);
    }
}
END_TEST

START_TEST(what_most_questions_are_about_is_usual) {
    ck_assert(metric_is_usual("read.latency.p50") && metric_is_usual("shop/friends.latency.p99"));
    ck_assert(!metric_is_usual("read.latency.max") && !metric_is_usual("mttr"));
    ck_assert(metric_has_direction("mttr") && !metric_has_direction("read.judged"));
}
END_TEST

START_TEST(metrics_of_a_model_have_its_name_and_a_statistic) {
    static const struct model_metric metrics[] = {{"rounds", ""}, {"delay.time", ""}, {NULL, NULL}};
    static const struct model model = {.name = "gossip", .metrics = metrics}, plain = {.name = "gossip"};
    uint32_t metric = 9, statistic = 9;
    ck_assert(metric_find_own("gossip.rounds.p99", &model, &metric, &statistic));
    ck_assert_uint_eq(metric, 0);
    ck_assert_str_eq(model_metrics_statistics[statistic], "p99");
    ck_assert(metric_find_own("gossip.delay.time.mean", &model, &metric, &statistic) && metric == 1);
    ck_assert(!metric_find_own("gossip.rounds.p98", &model, &metric, &statistic));
    ck_assert(!metric_find_own("gossip.rounds", &model, &metric, &statistic));
    ck_assert(!metric_find_own("gossip.round.p99", &model, &metric, &statistic));
    ck_assert(!metric_find_own("raft.rounds.p99", &model, &metric, &statistic));
    ck_assert(!metric_find_own("gossip.rounds.p99", &plain, &metric, &statistic));
    ck_assert(metric_unit("gossip.delay.time.p99") == UNIT_SECONDS &&
              metric_unit("gossip.delay.time.count") == UNIT_COUNT);
    ck_assert(metric_unit("gossip.rounds.p99") == UNIT_COUNT);
    ck_assert(metric_find_own("gossip.rounds.variation", &model, &metric, &statistic));
    ck_assert(metric_unit("gossip.delay.time.variation") == UNIT_COUNT &&
              !metric_is_scaled("gossip.delay.time.variation"));
    ck_assert(metric_unit("quorum.moved.share.mean") == UNIT_SHARE && metric_is_scaled("quorum.moved.share.mean"));
    ck_assert(metric_unit("quorum.moved.share.count") == UNIT_COUNT &&
              metric_unit("quorum.owned.share.variation") == UNIT_COUNT);
}
END_TEST

struct sample {
    int64_t value;
    sim_time at;
    uint32_t system, metric;
    node_id node;
};

static struct arena samples_arena;
static struct model_metrics_samples samples;

static void begin_samples(const struct cluster_config *config, const struct sample *items, uint32_t count) {
    arena_init(&samples_arena, "the test", (size_t)1 << 30);
    model_metrics_begin(&samples, &samples_arena, config);
    for (uint32_t i = 0; i < count; i++) {
        model_metrics_add(&samples, items[i].system, items[i].metric, items[i].node, items[i].at, items[i].value);
    }
    model_metrics_finish(&samples);
}

static bool ask(const char *name, const struct filter *filter, double *value) {
    struct model_metrics_answer fresh = {0};
    return model_metrics_value(&samples, name, filter, &fresh, value);
}

/* Metric 0 has the samples 5, 1 and 3 ns in one system, and 100 in another. */
START_TEST(samples_of_a_model_make_numbers) {
    static const struct model_metric metrics[] = {{"rounds", ""}, {"delay.time", ""}, {NULL, NULL}};
    static const struct model model = {.name = "gossip", .metrics = metrics};
    static const struct system_config systems[] = {{.name = "a", .model = &model, .nodes = 2},
                                                   {.name = "b", .model = &model, .nodes = 1, .first_node = 2}};
    static const struct cluster_config config = {.systems = systems, .system_count = 2};
    static const struct sample items[] = {
        {5, 10, 0, 0, 0}, {1, 20, 0, 0, 1}, {100, 20, 1, 0, 2}, {2000000000, 20, 0, 1, 0}, {3, 30, 0, 0, 1}};
    begin_samples(&config, items, 5);
    struct interval interval = {0, 30};
    struct window window = {"all", &interval, 1};
    struct filter filter = {NULL, &window, FILTER_ANY, FILTER_ANY, FILTER_ANY}, first = filter;
    double value;
    first.system = 0;
    ck_assert(ask("gossip.rounds.count", &first, &value) && value == 2); /* without the sample at 30 */
    ck_assert(ask("gossip.rounds.sum", &first, &value) && value == 6);
    ck_assert(ask("gossip.rounds.max", &first, &value) && value == 5);
    ck_assert(ask("gossip.rounds.max", &filter, &value) && value == 100);
    ck_assert(ask("gossip.delay.time.mean", &filter, &value) && value == 2);
    interval.until = 0;
    ck_assert(ask("gossip.rounds.count", &first, &value) && value == 0);
    ck_assert(!ask("gossip.rounds.mean", &first, &value));
    arena_free_all(&samples_arena);
}
END_TEST

/* In system a, node 0 reports 2 + 4, node 1 reports 2, and node 2 nothing; b is another system. The mean is 8/3, and
 * the variance (100 + 4 + 64)/27. */
START_TEST(nodes_that_report_nothing_count_in_how_unevenly_a_metric_falls_on_them) {
    static const struct model_metric metrics[] = {{"kept", ""}, {"owned.share", ""}, {NULL, NULL}};
    static const struct model model = {.name = "ring", .metrics = metrics};
    static const struct system_config systems[] = {
        {.name = "a", .model = &model, .nodes = 3, .first_node = 0},
        {.name = "b", .model = &model, .nodes = 2, .first_node = 3},
    };
    static const struct cluster_config config = {.systems = systems, .system_count = 2};
    static const struct sample items[] = {
        {2, 1, 0, 0, 0}, {2, 1, 0, 0, 1}, {9, 1, 1, 0, 3}, {250000000, 1, 1, 1, 4}, {4, 2, 0, 0, 0}};
    begin_samples(&config, items, 5);
    struct interval interval = {0, 30};
    struct window window = {"all", &interval, 1};
    struct filter first = {NULL, &window, FILTER_ANY, 0, FILTER_ANY}, second = first, all = first;
    first.system = 0;
    second.system = 1;
    all.system = FILTER_ANY;
    double value;
    ck_assert(ask("ring.kept.variation", &first, &value));
    ck_assert_double_eq_tol(value, sqrt(168.0 / 27) / (8.0 / 3), 1e-12);
    ck_assert(ask("ring.kept.variation", &second, &value));
    ck_assert_double_eq_tol(value, 1, 1e-12); /* 9 and 0 */
    ck_assert(ask("ring.kept.variation", &all, &value));
    ck_assert_double_eq_tol(value, sqrt((36 + 4 + 0 + 81 + 0) / 5.0 - 3.4 * 3.4) / 3.4, 1e-12);
    ck_assert(ask("ring.owned.share.mean", &second, &value) && value == 0.25);
    ck_assert(!ask("ring.owned.share.variation", &first, &value));
    arena_free_all(&samples_arena);
}
END_TEST

/* Two nodes alternate in reporting a sample every millisecond: the time since the last full second, plus 7 ns. There
 * are twice as many samples as are stored exactly, and a window ends in the middle of the second half. */
START_TEST(of_very_many_samples_only_quantiles_may_be_off) {
    static const struct model_metric metrics[] = {{"delay.time", ""}, {NULL, NULL}};
    static const struct model model = {.name = "ring", .metrics = metrics};
    static const struct system_config systems[] = {{.name = "a", .model = &model, .nodes = 2}};
    static const struct cluster_config config = {.systems = systems, .system_count = 1};
    enum { COUNT = 2 * MODEL_METRICS_EXACT, BORDER = COUNT / 4 * 3 };
    struct traffic_note border = {.at = (sim_time)BORDER * SIM_MILLISECOND};
    struct traffic_notes borders = {.items = &border, .count = 1};
    begin_samples(&config, NULL, 0);
    samples.borders = &borders;
    struct interval interval = {border.at, (sim_time)COUNT * SIM_MILLISECOND};
    struct window window = {"late", &interval, 1};
    struct filter filter = {NULL, &window, FILTER_ANY, FILTER_ANY, FILTER_ANY};
    double sum = 0, sums[2] = {0}, value;
    for (sim_time i = 0; i < COUNT; i++) {
        int64_t sample = i % 1000 * SIM_MILLISECOND + 7;
        model_metrics_add(&samples, 0, 0, (node_id)(i % 2), i * SIM_MILLISECOND, sample);
        sum += i >= BORDER ? (double)sample : 0;
        sums[i % 2] += i >= BORDER ? (double)sample : 0;
    }
    model_metrics_finish(&samples);
    ck_assert(ask("ring.delay.time.count", &filter, &value) && value == COUNT - BORDER);
    ck_assert(ask("ring.delay.time.sum", &filter, &value) && value == sum / 1e9);
    ck_assert(ask("ring.delay.time.min", &filter, &value) && value == 7e-9);
    ck_assert(ask("ring.delay.time.max", &filter, &value) && value == 0.999000007);
    ck_assert(ask("ring.delay.time.variation", &filter, &value));
    ck_assert_double_eq_tol(value, fabs(sums[0] - sums[1]) / sum, 1e-12);
    ck_assert(ask("ring.delay.time.p50", &filter, &value));
    ck_assert_double_eq_tol(value, 0.5, 0.5 * MODEL_METRICS_ERROR + 0.002);
    ck_assert(ask("ring.delay.time.p99", &filter, &value));
    ck_assert_double_eq_tol(value, 0.99, 0.99 * MODEL_METRICS_ERROR + 0.002);
    interval = (struct interval){0, border.at};
    ck_assert(ask("ring.delay.time.count", &filter, &value) && value == BORDER);
    /* Allows extra space for the edges of the two windows. */
    ck_assert_uint_lt(samples.systems[0][0].count, MODEL_METRICS_EXACT + 4 * 8192);
    arena_free_all(&samples_arena);
}
END_TEST

#ifndef CORE_ALONE
START_TEST(every_metric_has_a_direction_or_says_why_not) {
    const struct metric *const tables[] = {operation_metrics, other_metrics,   endpoint_metrics,
                                           table_metrics,     service_metrics, pool_metrics};
    const char *const prefixes[] = {"read.", "", "get.", "db.items/", "api/", "api/db."};
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
        for (const struct metric *row = tables[i]; row->name != NULL; row++) {
            char name[128];
            snprintf(name, sizeof name, "%s%s%s", prefixes[i], row->name, metric_takes_offset(row) ? "5ms" : "");
            ck_assert_msg(direction_of(name) == row->better && direction_words(name) != NULL, "%s", name);
        }
    }
    ck_assert_int_eq(direction_of("feed.delivery.time.p99"), BETTER_LESS);
    ck_assert_int_eq(direction_of("pages/cache.hit.share.mean"), BETTER_MORE);
    ck_assert_int_eq(direction_of("feed.delivery.time.count"), BETTER_NEITHER);
    ck_assert_int_eq(direction_of("mine.uptime.mean"), BETTER_NEITHER);
}
END_TEST
#endif

static Suite *make_suite(void) {
    Suite *suite = suite_create("metric");
    TCase *tcase = tcase_create("metric");
    tcase_add_test(tcase, every_row_says_all_there_is_to_know);
    tcase_add_test(tcase, metrics_of_a_model_have_its_name_and_a_statistic);
    tcase_add_test(tcase, what_most_questions_are_about_is_usual);
    tcase_add_test(tcase, samples_of_a_model_make_numbers);
    tcase_add_test(tcase, nodes_that_report_nothing_count_in_how_unevenly_a_metric_falls_on_them);
    tcase_add_test(tcase, of_very_many_samples_only_quantiles_may_be_off);
    tcase_add_test(tcase, every_listed_name_leads_to_its_row);
    tcase_add_test(tcase, an_alias_leads_to_the_released_name);
    tcase_add_test(tcase, consistency_is_known_at_any_offset);
    tcase_add_test(tcase, names_of_nothing_are_unknown);
    tcase_add_test(tcase, people_read_values_in_the_unit_of_the_metric);
    tcase_add_test(tcase, terminal_and_page_print_the_same_value);
    tcase_add_test(tcase, more_is_better_of_what_one_wants_and_less_of_costs);
#ifndef CORE_ALONE
    tcase_add_test(tcase, every_metric_has_a_direction_or_says_why_not);
#endif
    suite_add_tcase(suite, tcase);
    return suite;
}
