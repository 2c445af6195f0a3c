/* The check of answers to queries, on graphs with few and with many followees. For comparison, the test sorts all
 * candidates for each answer. */
#include "sim/check/checks.h"

#include "sim/base/sort.h"
#include "sim/inputs/graph.h"
#include "tests/check/ended.h"
#include "tests/check/stored.h"

#include <string.h>

#include "tests/support/check_main.h"

enum { USERS = 40, SHOP = 1, CLIENT = ENDED_CLIENTS + 1 };

static bool follows[USERS + 1][USERS + 1];

static int64_t order_page(uint64_t number) {
    struct shop_order order = shop_order(ended.graph, number);
    int64_t list = operation_append(0, order.customer);
    for (uint32_t i = 0; i < order.count; i++) {
        list = operation_append(list, order.products[i]);
        list = operation_append(list, shop_price(order.products[i]));
    }
    return list;
}

static int64_t timeline(uint64_t user) {
    int64_t posts[USERS * SHOP_POSTS], list = 0;
    size_t count = 0;
    for (uint64_t other = 1; other <= USERS; other++) {
        for (uint32_t i = 0; i < SHOP_POSTS && follows[user][other]; i++) {
            posts[count++] = shop_post(other, i);
        }
    }
    sort_integers(posts, count);
    for (size_t i = 0; i < count && i < ANSWER_MOST; i++) {
        list = operation_append(list, posts[count - 1 - i]);
    }
    return list;
}

static int64_t suggestions(uint64_t user) {
    int64_t list = 0;
    uint32_t listed = 0, common[USERS + 1] = {0};
    for (uint32_t between = 1; between <= USERS; between++) {
        for (uint32_t other = 1; other <= USERS; other++) {
            common[other] += follows[user][between] && follows[between][other];
        }
    }
    for (uint32_t wanted = USERS; wanted > 0; wanted--) {
        for (uint32_t other = 1; other <= USERS; other++) {
            if (common[other] == wanted && other != user && !follows[user][other] && listed++ < ANSWER_MOST) {
                list = operation_append(list, other);
            }
        }
    }
    return list;
}

static int64_t start_page(uint64_t user) {
    int64_t list = operation_append(0, (int64_t)user);
    for (uint32_t i = 0; i < SHOP_PURCHASES; i++) {
        list = operation_append(list, order_page(shop_purchase(ended.graph, user, i)));
    }
    return operation_append(list, suggestions(user));
}

static struct check_result judge_answers(void) {
    const struct check_question question = {
        .check = check_find("right-answers"), .cluster = ended.cluster, .history = &ended.history, .workload = SHOP};
    struct check_result result;
    ck_assert(check_find("right-answers")->judge(&question, &result));
    return result;
}

/* Adds each user's answers twice, and three operations that do not count. Then makes two answers wrong. */
static void judge_kind(enum operation_kind kind, int64_t (*answer)(uint64_t key), uint32_t wrong) {
    ended_clear();
    for (uint32_t i = 0; i < 2 * USERS; i++) {
        struct operation *query = ended_add(CLIENT, kind, OUTCOME_OK, i * SIM_SECOND, (i + 1) * SIM_SECOND);
        query->key = 1 + i % USERS;
        query->result = answer(query->key);
    }
    ended_add(0, kind, OUTCOME_OK, 90 * SIM_SECOND, 91 * SIM_SECOND)->key = 1;
    ended_add(CLIENT, kind, OUTCOME_FAIL, 90 * SIM_SECOND, 91 * SIM_SECOND)->key = 1;
    ended_add(CLIENT, OP_READ, OUTCOME_OK, 90 * SIM_SECOND, 91 * SIM_SECOND);
    struct check_result result = judge_answers();
    ck_assert_str_eq(result.detail, "");
    ck_assert(result.verdict == VERDICT_HOLDS && result.at == -1 && result.looked_at == (uint64_t)2 * USERS);

    char expected[200];
    ended.history.operations[wrong].result++;
    ended.history.operations[wrong + 1].result++;
    snprintf(expected, sizeof expected, "shop/b got wrong rows at %u.000 s for the query \"%s\" about %u", wrong + 1,
             operation_name(kind), 1 + wrong % USERS);
    result = judge_answers();
    ck_assert_str_eq(result.detail, expected);
    ck_assert(result.verdict == VERDICT_VIOLATED && result.at == (wrong + 1) * SIM_SECOND);
    ck_assert_uint_eq(result.looked_at, wrong + 1);
}

START_TEST(answers_as_by_sorting) {
    static const uint32_t rarities[] = {30, 6, 2};
    static struct graph_edge edges[USERS * USERS];
    static struct graph *built;
    struct graph_config config = {.users = USERS, .active = 1, .edges = edges, .built = &built};
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 21), (uint64_t)_i);
    for (uint32_t user = 0; user < USERS; user++) {
        for (uint32_t other = 0; other < USERS; other++) {
            if (user != other && one_in(&draw, rarities[_i])) {
                edges[config.edge_count++] = (struct graph_edge){user, other};
            }
        }
    }
    ended.graph = graph_of(&config);
    memset(follows, 0, sizeof follows);
    for (uint64_t user = 1; user <= USERS; user++) {
        size_t count;
        const uint32_t *followees = graph_followees(ended.graph, user, &count);
        for (size_t i = 0; i < count; i++) {
            follows[user][followees[i]] = true;
        }
    }
    ended_begin(NULL);
    judge_kind(OP_ASK_ORDER, order_page, 0);
    judge_kind(OP_ASK_TIMELINE, timeline, 7);
    judge_kind(OP_ASK_FRIENDS, suggestions, USERS + 2);
    judge_kind(OP_ASK_HOME, start_page, USERS - 1);
    ended_free();
    graph_drop(&config);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("answers");
    TCase *tests = tcase_create("answers");
    tcase_add_loop_test(tests, answers_as_by_sorting, 0, 3);
    suite_add_tcase(suite, tests);
    return suite;
}
