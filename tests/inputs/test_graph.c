/* The follower graph: both directions agree, the distributions are right, and users are numbered by their number of
 * followers. */
#include "sim/inputs/graph.h"

#include "sim/inputs/celebrities.h"
#include "sim/inputs/generator.h"
#include "tests/support/amount.h"
#include "tests/support/check_main.h"

#include <math.h>
#include <string.h>

static struct graph *built;

static struct graph_config usual(uint32_t users) {
    return (struct graph_config){.users = users, .exponent = 2.2, .least = 5, .active = 1, .seed = 1, .built = &built};
}

static bool has(const uint32_t *others, size_t count, uint32_t user) {
    for (size_t i = 0; i < count; i++) {
        if (others[i] == user) {
            return true;
        }
    }
    return false;
}

START_TEST(both_directions_agree_and_no_edge_occurs_twice) {
    struct graph_config config = usual(300);
    const struct graph *graph = graph_of(&config);
    uint64_t edges = 0, inverted = 0;
    for (uint32_t user = 1; user <= 300; user++) {
        size_t count, back, next;
        const uint32_t *followers = graph_followers(graph, user, &count);
        edges += count;
        ck_assert_uint_ge(count, 5);
        graph_followers(graph, user + 1, &next);
        ck_assert_uint_ge(count, next);
        for (size_t i = 0; i < count; i++) {
            const uint32_t *followees = graph_followees(graph, followers[i], &back);
            ck_assert_uint_ne(followers[i], user);
            ck_assert(!has(followers + i + 1, count - i - 1, followers[i]));
            ck_assert(has(followees, back, user));
        }
        const uint32_t *followees = graph_followees(graph, user, &back);
        inverted += back;
        for (size_t i = 1; i < back; i++) {
            ck_assert_uint_lt(followees[i - 1], followees[i]);
        }
    }
    ck_assert_uint_eq(edges, inverted);
    graph_drop(&config);
}
END_TEST

/* With 10^5 draws from a power law, the share with at least k followers is (k / least)^(1 - exponent), within 5
 * standard deviations. */
START_TEST(followers_obey_their_law) {
    enum { USERS = 100000 };
    struct graph_config config = usual(USERS);
    const struct graph *graph = graph_of(&config);
    for (uint32_t k = 10; k <= 1000; k *= 10) {
        uint32_t found = 0;
        for (uint32_t user = 1; user <= USERS; user++) {
            size_t count;
            graph_followers(graph, user, &count);
            found += count >= k;
        }
        double bound = pow(USERS / 5.0, -1.2), share = (pow(k / 5.0, -1.2) - bound) / (1 - bound);
        ck_assert_double_le(fabs(found - share * USERS), 5 * sqrt(USERS * share));
    }
    graph_drop(&config);
}
END_TEST

/* The bound on the followers keeps the standard deviation of the sum below 1%. */
START_TEST(the_expected_edges_are_those_that_are_built) {
    const uint32_t celebrities[] = {15000, 300}, heavy_readers[] = {9000, 9000};
    struct graph_config config = usual(20000);
    config.law = (enum graph_law)_i;
    config.median = 8;
    config.sigma = 1;
    config.celebrities = celebrities;
    config.heavy_readers = heavy_readers;
    config.celebrity_count = config.heavy_reader_count = 2;
    double edges = 0;
    for (uint32_t user = 1; user <= config.users; user++) {
        edges += (double)graph_follower_count(graph_of(&config), user);
    }
    ck_assert_double_eq_tol(graph_expected_edges(&config) / edges, 1, 0.04);
    graph_drop(&config);
}
END_TEST

/* Just too large to be listed whole, and dense, so that many authors find themselves in their own stretch. */
START_TEST(computed_followees_are_the_inverse_of_the_followers) {
    enum { USERS = 9000 };
    const uint32_t celebrities[] = {USERS - 1}, heavy_readers[] = {4000, 0, 17};
    struct graph_config config = usual(USERS);
    config.least = _i == 0 ? 1000 : 100; /* one author in each band, or several in most */
    config.exponent = _i == 0 ? 2.2 : 0.9;
    config.celebrities = celebrities;
    config.celebrity_count = 1;
    config.heavy_readers = heavy_readers;
    config.heavy_reader_count = 3;
    struct generator *generator = generator_new(&config);
    ck_assert(!generator_is_small(generator));
    generator_free(generator);
    const struct graph *graph = graph_of(&config);
    static uint32_t matched[USERS + 1]; /* by reader: its followees so far, which are in ascending order */
    memset(matched, 0, sizeof matched);
    size_t count, back, wrong = 0;
    for (uint32_t author = 1; author <= USERS; author++) {
        const uint32_t *followers = graph_followers(graph, author, &count);
        wrong += count != graph_follower_count(graph, author) || count < graph_follower_count(graph, author + 1);
        for (size_t i = 0; i < count; i++) {
            const uint32_t reader = followers[i], *followees = graph_followees(graph, reader, &back);
            wrong += reader == author || matched[reader] >= back || followees[matched[reader]++] != author;
        }
    }
    for (uint32_t reader = 1; reader <= USERS; reader++) {
        graph_followees(graph, reader, &back);
        wrong += matched[reader] != back;
    }
    ck_assert_uint_eq(wrong, 0);
    ck_assert_uint_eq(matched[USERS], 4000);
    graph_drop(&config);
}
END_TEST

/* The share with at least k followers is within 5 standard deviations of the law's, on both sides of the last rank
 * that is drawn. */
START_TEST(the_followers_of_300_million_users_obey_their_law) {
    enum { USERS = 300000000 };
    struct graph_config config = usual(USERS);
    config.law = (enum graph_law)_i;
    config.median = 30;
    config.sigma = 2;
    const struct graph *graph = graph_of(&config);
    for (uint32_t k = 10; k <= 100000; k *= 10) {
        const double share = _i == GRAPH_POWER ? pow(k / 5.0, -1.2) : erfc(log((k - 0.5) / 30) / 2 / sqrt(2)) / 2;
        ck_assert_double_le(fabs(graph_users_with(graph, k) - share * USERS), 5 * sqrt(USERS * share));
    }
    graph_drop(&config);
}
END_TEST

/* With independent edges, a reader's followees have a Poisson distribution, whose variance is its mean. For 4,000
 * readers, the bounds are 5 standard deviations away. */
START_TEST(readers_among_300_million_users_follow_as_if_by_chance) {
    enum { USERS = 300000000, READERS = 4000 };
    struct graph_config config = usual(USERS);
    config.most = 100000;
    const struct graph *graph = graph_of(&config);
    double sum = 0, squares = 0;
    for (uint32_t i = 0; i < READERS; i++) {
        const uint32_t reader = i % 2 == 0 ? 1 + i : USERS - i;
        size_t count, back;
        const uint32_t *followees = graph_followees(graph, reader, &count);
        sum += (double)count;
        squares += (double)(count * count);
        for (size_t k = 0; i < 20 && k < count; k++) {
            const uint32_t *followers = graph_followers(graph, followees[k], &back);
            ck_assert(has(followers, back, reader));
        }
    }
    const double mean = sum / READERS, variance = squares / READERS - mean * mean;
    ck_assert_double_eq_tol(mean / (graph_expected_edges(&config) / USERS), 1, 0.03);
    ck_assert_double_ge(variance / mean, 7.0 / 8 * 0.88);
    ck_assert_double_le(variance / mean, 1.12);
    graph_drop(&config);
}
END_TEST

START_TEST(lists_stay_until_the_last_run_ends) {
    const uint32_t celebrities[] = {20000000}; /* more bytes than are kept between runs */
    struct graph_config config = usual(30000000);
    config.celebrities = celebrities;
    config.celebrity_count = 1;
    const struct graph *graph = graph_of(&config);
    size_t count;
    graph_begin_run();
    const uint32_t *followers = graph_followers(graph, 1, &count), last = followers[count - 1];
    graph_begin_run();
    graph_end_run();
    ck_assert_uint_eq(followers[count - 1], last);
    graph_end_run();
    followers = graph_followers(graph, 1, &count);
    ck_assert_uint_eq(count, celebrities[0]);
    ck_assert_uint_eq(followers[count - 1], last);
    graph_drop(&config);
}
END_TEST

START_TEST(celebrities_have_what_they_are_said_to) {
    const uint32_t celebrities[] = {999, 500, 5000};
    struct graph_config config = usual(1000);
    config.most = 50;
    config.celebrities = celebrities;
    config.celebrity_count = 3;
    const struct graph *graph = graph_of(&config);
    const size_t wanted[] = {999, 999, 500};
    for (uint32_t i = 0; i < 4; i++) {
        size_t count;
        graph_followers(graph, i + 1, &count);
        ck_assert(i < 3 ? count == wanted[i] : count <= 50);
    }
    graph_drop(&config);
}
END_TEST

START_TEST(a_share_of_the_users_is_active) {
    struct graph_config config = usual(10000);
    config.active = 0.3;
    const struct graph *graph = graph_of(&config);
    uint32_t active = 0;
    for (uint32_t user = 1; user <= 10000; user++) {
        active += graph_is_active(graph, user);
    }
    ck_assert_uint_ge(active, 2700);
    ck_assert_uint_le(active, 3300);
    graph_drop(&config);
}
END_TEST

START_TEST(given_edges_keep_their_names) {
    static const struct graph_edge edges[] = {{0, 2}, {1, 2}, {2, 1}};
    static const char *const names[] = {"anna", "ben", "carl"};
    struct graph_config config = {
        .users = 3, .active = 1, .edges = edges, .edge_count = 3, .names = names, .built = &built};
    const struct graph *graph = graph_of(&config);
    size_t count;
    ck_assert_str_eq(graph_name(graph, 1), "carl");
    ck_assert_str_eq(graph_name(graph, 3), "anna");
    const uint32_t *followers = graph_followers(graph, 1, &count);
    ck_assert(count == 2 && has(followers, 2, 2) && has(followers, 2, 3));
    graph_followers(graph, 4, &count);
    ck_assert_uint_eq(count, 0);
    graph_drop(&config);
}
END_TEST

static const uint32_t *first_followers(const struct graph_config *config) {
    size_t count;
    return graph_followers(graph_of(config), 1, &count);
}

START_TEST(scenarios_with_the_same_edges_share_them_and_keep_their_own_settings) {
    struct graph *built_other = NULL;
    struct graph_config one = usual(300), other = usual(300);
    other.built = &built_other;
    other.old_posts = 3;
    const uint32_t *followers = first_followers(&one), follower = followers[0];
    ck_assert_ptr_eq(first_followers(&other), followers);
    ck_assert_uint_eq(graph_old_posts(graph_of(&one)), 0);
    ck_assert_uint_eq(graph_old_posts(graph_of(&other)), 3);
    graph_drop(&one);
    one.seed = 2;
    ck_assert_ptr_ne(first_followers(&one), followers);
    ck_assert_uint_eq(first_followers(&other)[0], follower);
    graph_drop(&one);
    graph_drop(&other);
}
END_TEST

START_TEST(a_graph_outlives_the_copy_of_the_settings_that_built_it) {
    struct graph_config config = usual(300);
    config.old_posts = 3;
    struct graph_config copy = config;
    graph_of(&copy);
    memset(&copy, 0, sizeof copy);
    ck_assert_uint_eq(graph_old_posts(graph_of(&config)), 3);
    graph_drop(&config);
}
END_TEST

START_TEST(each_setting_of_the_edges_gives_other_edges) {
    static const uint32_t hundred[] = {100};
    struct graph *built_other = NULL;
    struct graph_config one = usual(300), other = usual(_i == 0 ? 301 : 300);
    other.built = &built_other;
    other.law = _i == 1 ? GRAPH_LOGNORMAL : GRAPH_POWER;
    other.exponent += _i == 2;
    other.median += _i == 3;
    other.sigma += _i == 4;
    other.least += _i == 5;
    other.most = _i == 6 ? 20 : 0;
    other.celebrities = other.heavy_readers = hundred;
    other.celebrity_count = _i == 7;
    other.heavy_reader_count = _i == 8;
    ck_assert_ptr_ne(first_followers(&one), first_followers(&other));
    graph_drop(&one);
    graph_drop(&other);
}
END_TEST

static Suite *make_suite(void) {
    TCase *tests = tcase_create("graph");
    tcase_add_test(tests, both_directions_agree_and_no_edge_occurs_twice);
    tcase_add_test(tests, followers_obey_their_law);
    tcase_add_loop_test(tests, the_expected_edges_are_those_that_are_built, GRAPH_POWER, GRAPH_LOGNORMAL + 1);
    tcase_add_loop_test(tests, the_followers_of_300_million_users_obey_their_law, GRAPH_POWER, GRAPH_LOGNORMAL + 1);
    tcase_add_test(tests, lists_stay_until_the_last_run_ends);
    tcase_add_test(tests, readers_among_300_million_users_follow_as_if_by_chance);
    tcase_add_test(tests, celebrities_have_what_they_are_said_to);
    tcase_add_test(tests, a_share_of_the_users_is_active);
    tcase_add_test(tests, given_edges_keep_their_names);
    tcase_add_test(tests, scenarios_with_the_same_edges_share_them_and_keep_their_own_settings);
    tcase_add_test(tests, a_graph_outlives_the_copy_of_the_settings_that_built_it);
    tcase_add_loop_test(tests, each_setting_of_the_edges_gives_other_edges, 0, 9);
    if (!amount_is_few()) {
        tcase_add_loop_test(tests, computed_followees_are_the_inverse_of_the_followers, amount_is_all() ? 0 : 1, 2);
    }
    Suite *suite = suite_create("who follows whom");
    suite_add_tcase(suite, tests);
    return suite;
}
