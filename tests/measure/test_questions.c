/* Queries the scripted run's metrics, by workload and by system, in any order. Also tests the metrics of random ids. */
#include "sim/base/draw.h"
#include "sim/base/extensions.h"
#include "tests/measure/scripted.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

/* Two of three late replies exceed the budget of the second workload, whichever workload is requested first. */
START_TEST(each_workload_has_a_budget_of_its_own) {
    for (int i = 0; i < 2; i++) {
        scripted_run(i == 1);
        scripted.workloads[scripted.place[PAY]].objective =
            (struct objective_config){.share = 0.5, .period = 20 * SIM_SECOND};
        const char *const first = i == 0 ? "kv/budget.left" : "pay/budget.left";
        scripted_expect(first, "all", i == 0 ? 1 - 4 / 1.6 : 1 - 2 / 2.5);
        scripted_expect("kv/budget.left", "all", 1 - 4 / 1.6);
        scripted_expect("pay/budget.left", "all", 1 - 2 / 2.5); /* one of five orders failed, and one had no reply */
        scripted_expect("store/budget.left", "all", 1 - 4 / 1.6);
        scripted_expect("shop/budget.left", "all", 1 - 2 / 2.5);
        scripted_expect("pay/budget.burn", "all", 0.8);
        scripted_expect("budget.left", "all",
                        i == 0 ? 1 - 4 / 1.6 : 1 - 2 / 2.5); /* the value of the first workload that has a budget */
        scripted_end();
    }
}
END_TEST

/* A workload with consumers counts the messages that they should get; other workloads count the messages they sent. */
START_TEST(messages_count_for_senders_and_for_consumers) {
    scripted_run(false);
    for (uint32_t i = 0; i < scripted.history.count; i++) {
        struct operation *it = &scripted.history.operations[i];
        it->workload = it->kind == OP_SEND && it->value <= 4 ? scripted.place[PAY] : it->workload;
    }
    scripted_expect("pay/messages.sent", "all", 4);
    scripted_expect("pay/messages.reordered", "all", 0);
    scripted_expect("pay/messages.delivery.max", "all", 6.82);
    scripted_expect("mail/messages.sent", "all", 6);
    scripted_expect("mail/messages.reordered", "all", 1);
    scripted_expect("messages.sent", "all", 6);
    scripted_expect("kv/messages.sent", "all", (double)NAN);
    scripted_end();
}
END_TEST

/* ---- Cached results ---- */

struct value {
    bool has_any;
    double value;
};

static struct value ask(const char *name, const struct window *window) {
    struct value found = {.value = 0};
    found.has_any = measures_value(scripted.measures, name, window, &found.value);
    found.value = found.has_any ? found.value : 0;
    return found;
}

static void forget(void) {
    lazy_free(scripted.measures);
    scripted.measures->lazy = calloc(1, sizeof *scripted.measures->lazy);
}

/* Queries each metric in each window, first with an empty cache and then in random order. Two of the windows do not
 * belong to the run. */
START_TEST(answers_do_not_depend_on_earlier_questions) {
    enum { MOST_NAMES = 500, OWN = 2, QUESTIONS = 5000 };
    static const char *const scoped[] = {
        "store/side.availability", "shop/write.lost",        "store/outage.count",       "kv/outage.longest",
        "pay/order.latency.max",   "shop/order.latency.max", "store/read.latency.p50",   "shop/convergence.time",
        "store/disk.syncs",        "kv/read.judged",         "store/read.staleness.max", "kv/budget.left"};
    static char names[MOST_NAMES][64];
    static struct value wanted[MOST_NAMES][20];
    struct interval early = {1500 * MS, 9000 * MS}, late = {9000 * MS, 17000 * MS};
    const struct window own[OWN] = {{"early", &early, 1}, {NULL, &late, 1}};
    uint32_t count = 0, windows;
    scripted_run(false);
    windows = measures_window_count(scripted.measures) + OWN;
    for (uint32_t i = 0; i < measures_metric_count(scripted.measures); i++) {
        snprintf(names[count++], sizeof *names, "%s", measures_metric_name(scripted.measures, i));
    }
    for (size_t i = 0; i < sizeof scoped / sizeof scoped[0]; i++) {
        snprintf(names[count++], sizeof *names, "%s", scoped[i]);
    }
    for (uint32_t i = 0; i < count * windows; i++) {
        uint32_t w = i % windows;
        forget();
        wanted[i / windows][w] =
            ask(names[i / windows], w < OWN ? &own[w] : measures_window(scripted.measures, w - OWN));
    }
    struct draw draw = draw_at(draw_key(10, DRAW_TEST, 1), 0);
    for (uint32_t i = 0, n = 0; i < QUESTIONS; i++) {
        /* Often queries the same metric in another window. */
        n = draw_below(&draw, 2) == 0 ? (uint32_t)draw_below(&draw, count) : n;
        uint32_t w = (uint32_t)draw_below(&draw, windows);
        struct value found = ask(names[n], w < OWN ? &own[w] : measures_window(scripted.measures, w - OWN));
        ck_assert_msg(found.has_any == wanted[n][w].has_any && found.value == wanted[n][w].value,
                      "%s in window %u was %g and is %g", names[n], w, wanted[n][w].value, found.value);
    }
    scripted_end();
}
END_TEST

/* ---- Random ids ---- */

enum { RANDOM_IDS = 300 };
static struct operation issued[RANDOM_IDS];
static uint64_t ids[RANDOM_IDS];

/* Number of ids that clients received before this one. Pages hold 100 different ids, in ascending order. */
static uint32_t place_of(uint32_t index) {
    uint32_t place = 0;
    for (uint32_t i = 0; i < RANDOM_IDS; i++) {
        place += issued[i].completed < issued[index].completed;
    }
    return place;
}

static uint32_t page_of(uint32_t index) {
    uint32_t smaller = 0;
    for (uint64_t id = 0; id < ids[index]; id++) {
        uint32_t i = 0;
        while (i < RANDOM_IDS && ids[i] != id) {
            i++;
        }
        smaller += i < RANDOM_IDS;
    }
    return smaller / 100;
}

/* Ids are usually greater than the last one, and no two replies arrive at the same time. */
static void issue(struct draw *draw) {
    for (uint32_t i = 0; i < RANDOM_IDS; i++) {
        int64_t id = (int64_t)i * 2 + draw_between(draw, 0, draw_below(draw, 30) == 0 ? 300 : 5);
        ids[i] = (uint64_t)id;
        issued[i] = (struct operation){.invoked = (2000 + 10 * i) * MS, .kind = OP_ID};
        issued[i].completed = issued[i].invoked + draw_between(draw, 0, 3) * 10 * MS + i + 1;
        issued[i].result = cluster_parts_add(scripted.cluster, &(struct operation_part){.value = id}, 1);
    }
    scripted.history = (struct history){.operations = issued, .count = RANDOM_IDS};
    scripted.measures->evidence.history = &scripted.history;
}

START_TEST(figures_of_random_ids_follow_from_each_pair) {
    struct draw draw = draw_at(draw_key(9, DRAW_TEST, 1), 0);
    uint32_t places[RANDOM_IDS], pages[RANDOM_IDS], doubled = 0, late = 0, far = 0;
    sim_time longest = 0;
    uint64_t least = UINT64_MAX, greatest = 0;
    scripted_run(false);
    issue(&draw);
    for (uint32_t i = 0; i < RANDOM_IDS; i++) {
        places[i] = place_of(i);
        pages[i] = page_of(i);
        least = ids[i] < least ? ids[i] : least;
        greatest = ids[i] > greatest ? ids[i] : greatest;
    }
    for (uint32_t i = 0; i < RANDOM_IDS; i++) {
        sim_time since = SIM_NEVER; /* when a client first had a greater id */
        bool is_new = true, is_far = true;
        for (uint32_t k = 0; k < RANDOM_IDS; k++) {
            since = ids[k] > ids[i] && issued[k].completed < since ? issued[k].completed : since;
            is_new = is_new && (k >= i || ids[k] != ids[i]);
            is_far = is_far && !(places[k] < places[i] && places[i] - places[k] <= 100 && pages[k] == pages[i]);
        }
        sim_time length = since < issued[i].invoked ? issued[i].invoked - since : 0;
        doubled += !is_new;
        far += is_far;
        late += length > 0;
        longest = length > longest ? length : longest;
    }
    scripted_expect("ids.doubled", "all", doubled);
    scripted_expect("ids.late.share", "all", (double)late / RANDOM_IDS);
    scripted_expect("ids.late.max", "all", (double)longest / 1e9);
    scripted_expect("ids.far.share", "all", (double)far / RANDOM_IDS);
    scripted_expect("ids.missing.share", "all", 1 - (double)(RANDOM_IDS - doubled) / (double)(greatest - least + 1));
    ck_assert_msg(doubled > 10 && late > 10 && far > 2, "%u, %u and %u", doubled, late, far);
    scripted_end();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("questions");
    TCase *tests = tcase_create("questions");
    tcase_add_test(tests, each_workload_has_a_budget_of_its_own);
    tcase_add_test(tests, messages_count_for_senders_and_for_consumers);
    tcase_add_test(tests, answers_do_not_depend_on_earlier_questions);
    if (has_extensions) {
        tcase_add_test(tests, figures_of_random_ids_follow_from_each_pair);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
