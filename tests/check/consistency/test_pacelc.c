/* Tests the PACELC label on hand-written numbers: every rule, and each way of narrowly missing it. */
#include "sim/check/consistency/pacelc.h"

#include "sim/base/draw.h"
#include "sim/machine/operation.h"
#include "tests/check/stored.h"

#include <stdio.h>
#include <string.h>

#include "tests/check_main.h"

static struct partition_side sides[4];

static struct level_result level(enum consistency_level value) {
    return (struct level_result){.level = value, .is_decided = true, .answers = 100};
}

static struct partition_side side(uint64_t reads_served, uint64_t writes_served) {
    struct partition_side result = {.lives = true};
    result.asked[OP_READ] = result.asked[OP_WRITE] = 1000;
    result.served[OP_READ] = reads_served;
    result.served[OP_WRITE] = writes_served;
    return result;
}

/* Two sides that serve all requests, with 1000 reads on each and none of them stale. */
static struct pacelc_evidence healthy(void) {
    sides[0] = side(1000, 1000);
    sides[1] = side(1000, 1000);
    return (struct pacelc_evidence){.has_partition = true,
                                    .messages_stopped = 50,
                                    .sides = sides,
                                    .side_count = 2,
                                    .available_at = PACELC_AVAILABLE_AT,
                                    .partition_level = level(LEVEL_LINEARIZABLE),
                                    .else_level = level(LEVEL_LINEARIZABLE),
                                    .reads = 1000,
                                    .stale_high = 0.003};
}

static void expect_label(const struct pacelc_evidence *evidence, const char *label) {
    struct pacelc_verdict verdict = pacelc_judge(evidence);
    ck_assert_str_eq(verdict.label, label);
    ck_assert_str_ne(verdict.partition_why, "");
    ck_assert_str_ne(verdict.else_why, "");
}

/* ---- Under a partition ---- */

START_TEST(sides_that_all_serve_99_percent_are_available) {
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(990, 1000);
    expect_label(&evidence, "PA/EC");
    ck_assert_uint_eq(pacelc_judge(&evidence).sides_judged, 2);
}
END_TEST

/* Clients on the majority side are always served, however often the partition moves. */
START_TEST(a_single_side_says_nothing_about_availability) {
    static const node_id first[] = {0, 1, 2}, second[] = {2, 3, 4}, third[] = {3, 4};
    struct pacelc_evidence evidence = healthy();
    evidence.side_count = 1;
    expect_label(&evidence, "P?/EC");
    evidence.side_count = 2;
    sides[0].nodes = first;
    sides[1].nodes = second;
    sides[0].node_count = sides[1].node_count = 3;
    expect_label(&evidence, "P?/EC");
    sides[1].nodes = third;
    sides[1].node_count = 2;
    expect_label(&evidence, "PA/EC");
    sides[0] = side(100, 100); /* now the side that rejects requests has clients */
    evidence.side_count = 1;
    expect_label(&evidence, "PC/EC");
}
END_TEST

START_TEST(a_side_just_short_of_it_is_not) {
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(989, 1000);
    expect_label(&evidence, "PC/EC");
    evidence.available_at = 0.98;
    expect_label(&evidence, "PA/EC");
}
END_TEST

START_TEST(each_kind_of_operation_has_to_be_served) {
    struct pacelc_evidence evidence = healthy();
    sides[0].asked[OP_READ] = sides[0].served[OP_READ] = 1000000; /* many reads do not hide that all writes fail */
    sides[0].served[OP_WRITE] = 0;
    expect_label(&evidence, "PC/EC");
    struct pacelc_verdict verdict = pacelc_judge(&evidence);
    ck_assert_uint_eq(verdict.worst_side, 0);
    ck_assert_uint_eq(verdict.worst_kind, OP_WRITE);
    ck_assert(verdict.worst_share == 0);
}
END_TEST

START_TEST(short_and_as_consistent_as_without_is_consistent) {
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(0, 0);
    evidence.partition_level = evidence.else_level = level(LEVEL_SESSION);
    evidence.stale_reads = 10;
    evidence.stale_low = 0.005;
    expect_label(&evidence, "PC/EL");
}
END_TEST

START_TEST(short_and_less_consistent_is_neither) {
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(1000, 0);
    evidence.partition_level = level(LEVEL_EVENTUAL);
    expect_label(&evidence, "P-/EC");
    ck_assert_str_eq(pacelc_partition_name(pacelc_judge(&evidence).partition), "neither");
}
END_TEST

START_TEST(short_and_losing_what_was_acknowledged_is_neither) {
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(1000, 850);
    evidence.lost_writes = 1;
    expect_label(&evidence, "P-/EC");
}
END_TEST

START_TEST(available_and_less_consistent_is_available) {
    struct pacelc_evidence evidence = healthy();
    evidence.partition_level = level(LEVEL_DIVERGENT);
    expect_label(&evidence, "PA/EC");
}
END_TEST

START_TEST(without_clients_on_a_side_nothing_is_decided) {
    struct pacelc_evidence evidence = healthy();
    memset(sides[0].asked, 0, sizeof sides[0].asked);
    memset(sides[1].asked, 0, sizeof sides[1].asked);
    expect_label(&evidence, "P?/EC");
    evidence.side_count = 0;
    expect_label(&evidence, "P?/EC");
}
END_TEST

START_TEST(a_side_without_clients_or_live_nodes_does_not_count) {
    struct pacelc_evidence evidence = healthy();
    sides[0] = side(0, 0);
    sides[0].lives = false;
    sides[1] = (struct partition_side){.lives = true};
    sides[2] = sides[3] = side(1000, 1000);
    evidence.side_count = 4;
    expect_label(&evidence, "PA/EC");
    ck_assert_uint_eq(pacelc_judge(&evidence).sides_judged, 2);
}
END_TEST

START_TEST(sides_of_another_system_do_not_count) {
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(0, 0);
    sides[1].system = 1;
    sides[2] = side(1000, 1000);
    evidence.side_count = 3;
    expect_label(&evidence, "PA/EC");
}
END_TEST

START_TEST(a_partition_that_touched_nothing_decides_nothing) {
    struct pacelc_evidence evidence = healthy();
    evidence.messages_stopped = 0;
    expect_label(&evidence, "P?/EC");
    evidence.has_partition = false;
    expect_label(&evidence, "P?/EC");
}
END_TEST

START_TEST(levels_that_are_not_known_cannot_be_compared) {
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(0, 0);
    evidence.partition_level.is_decided = false;
    expect_label(&evidence, "P?/EC");
    evidence = healthy();
    sides[1] = side(0, 0);
    evidence.partition_level = level(LEVEL_SESSION);
    evidence.else_level.is_decided = false;
    expect_label(&evidence, "P?/E?");
    evidence.partition_level = level(LEVEL_LINEARIZABLE); /* there is no higher level */
    expect_label(&evidence, "PC/E?");
}
END_TEST

START_TEST(a_partition_without_replies_is_consistent) {
    struct pacelc_evidence evidence = healthy();
    sides[0] = sides[1] = side(0, 0);
    evidence.partition_level = (struct level_result){.answers = 0};
    expect_label(&evidence, "PC/EC");
}
END_TEST

/* ---- Else ---- */

START_TEST(stale_reads_are_latency) {
    struct pacelc_evidence evidence = healthy();
    evidence.stale_reads = 10;
    evidence.stale_low = 0.005;
    expect_label(&evidence, "PA/EL");
}
END_TEST

START_TEST(stale_reads_that_could_be_none_decide_nothing) {
    struct pacelc_evidence evidence = healthy();
    evidence.stale_reads = 1;
    evidence.stale_low = 0;
    expect_label(&evidence, "PA/E?");
}
END_TEST

START_TEST(fresh_reads_that_are_not_linearizable_decide_nothing) {
    struct pacelc_evidence evidence = healthy();
    evidence.else_level = level(LEVEL_SESSION);
    expect_label(&evidence, "PA/E?");
    evidence.else_level.is_decided = false;
    expect_label(&evidence, "PA/E?");
}
END_TEST

START_TEST(without_reads_nothing_is_decided) {
    struct pacelc_evidence evidence = healthy();
    evidence.reads = 0;
    expect_label(&evidence, "PA/E?");
}
END_TEST

/* ---- Labels ---- */

START_TEST(labels_that_may_be_expected) {
    static const char *const good[] = {"PA", "PC", "P-", "P?", "EL", "EC", "E?", "PA/EL", "PC/EC", "P-/E?"};
    static const char *const bad[] = {"",      "P",      "E",    "PX",    "PA/", "PA/PC",
                                      "EL/PA", "PA/ELC", "PAEL", "pa/el", "A",   "PAA"};
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        ck_assert_msg(pacelc_is_label(good[i]), "%s", good[i]);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        ck_assert_msg(!pacelc_is_label(bad[i]), "%s", bad[i]);
    }
}
END_TEST

START_TEST(half_a_label_says_nothing_about_the_other_half) {
    struct pacelc_evidence evidence = healthy();
    struct pacelc_verdict verdict = pacelc_judge(&evidence); /* PA/EC */
    bool is_open;
    ck_assert(pacelc_has_label(&verdict, "PA", &is_open) && !is_open);
    ck_assert(pacelc_has_label(&verdict, "EC", &is_open));
    ck_assert(pacelc_has_label(&verdict, "PA/EC", &is_open));
    ck_assert(!pacelc_has_label(&verdict, "PC/EC", &is_open) && !is_open);
    ck_assert(!pacelc_has_label(&verdict, "EL", &is_open) && !is_open);
    evidence.reads = 0;
    verdict = pacelc_judge(&evidence); /* PA/E? */
    ck_assert(!pacelc_has_label(&verdict, "PA/EC", &is_open) && is_open);
    ck_assert(!pacelc_has_label(&verdict, "PC/EC", &is_open) && !is_open);
    ck_assert(pacelc_has_label(&verdict, "E?", &is_open));
    evidence.has_partition = false;
    verdict = pacelc_judge(&evidence); /* P?/E? */
    ck_assert(!pacelc_has_label(&verdict, "PC/EC", &is_open) && is_open);
    evidence = healthy();
    evidence.has_partition = false;
    verdict = pacelc_judge(&evidence); /* P?/EC */
    ck_assert(!pacelc_has_label(&verdict, "PC/EL", &is_open) && !is_open);
}
END_TEST

/* ---- Any sides ---- */

enum { NODES = 4, SIDES = 4, ROUNDS = 3000 };

/* Each node is one bit. Two sides are disjoint if they share no bit. */
static void draw_sides(struct draw *draw, struct pacelc_evidence *evidence, uint32_t *nodes) {
    static node_id lists[SIDES][NODES];
    evidence->side_count = (uint32_t)draw_below(draw, SIDES + 1);
    for (uint32_t i = 0; i < evidence->side_count; i++) {
        sides[i] = (struct partition_side){.system = draw_below(draw, 4) == 0, .nodes = lists[i]};
        sides[i].lives = draw_below(draw, 6) > 0;
        nodes[i] = 1 + (uint32_t)draw_below(draw, (1 << NODES) - 1);
        for (node_id node = 0; node < NODES; node++) {
            if (nodes[i] >> node & 1) {
                lists[i][sides[i].node_count++] = node;
            }
        }
        for (int kind = OP_READ; kind <= OP_CAS && draw_below(draw, 6) > 0; kind++) {
            sides[i].asked[kind] = draw_below(draw, 3) * 10;
            sides[i].served[kind] = sides[i].asked[kind] - (draw_below(draw, 12) == 0 ? sides[i].asked[kind] / 10 : 0);
        }
    }
}

START_TEST(random_sides_as_by_sets) {
    uint32_t seen[4] = {0};
    for (uint64_t round = 0; round < ROUNDS; round++) {
        struct draw draw = draw_at(draw_key(1, DRAW_TEST, 4), round);
        struct pacelc_evidence evidence = healthy();
        uint32_t nodes[SIDES], judged = 0, worst_side = UINT32_MAX, worst_kind = 0;
        double worst = 2;
        bool are_apart = false;
        draw_sides(&draw, &evidence, nodes);
        evidence.system = (uint32_t)round % 2;
        for (uint32_t i = 0; i < evidence.side_count; i++) {
            uint64_t asked = sides[i].asked[OP_READ] + sides[i].asked[OP_WRITE] + sides[i].asked[OP_CAS];
            bool is_judged = sides[i].system == evidence.system && sides[i].lives && asked > 0;
            nodes[i] = is_judged ? nodes[i] : (1 << NODES) - 1; /* it overlaps with every side */
            judged += is_judged;
            for (uint32_t k = 0; k < i; k++) {
                are_apart = are_apart || (nodes[i] & nodes[k]) == 0;
            }
            for (uint32_t kind = 0; kind < OPERATION_COUNT && is_judged; kind++) {
                double share =
                    sides[i].asked[kind] == 0 ? 2 : (double)sides[i].served[kind] / (double)sides[i].asked[kind];
                worst_side = share < worst ? i : worst_side;
                worst_kind = share < worst ? kind : worst_kind;
                worst = share < worst ? share : worst;
            }
        }
        struct pacelc_verdict verdict = pacelc_judge(&evidence);
        ck_assert_uint_eq(verdict.sides_judged, judged);
        ck_assert_uint_eq(verdict.worst_side, worst_side);
        ck_assert_uint_eq(verdict.worst_kind, worst_kind);
        enum pacelc_partition label = worst < PACELC_AVAILABLE_AT ? PACELC_CONSISTENT
                                      : are_apart                 ? PACELC_AVAILABLE
                                                                  : PACELC_PARTITION_UNDECIDED;
        ck_assert_msg(verdict.partition == label, "round %d: %s", (int)round, verdict.partition_why);
        seen[label]++;
        if (label != PACELC_PARTITION_UNDECIDED) {
            char numbers[64];
            snprintf(numbers, sizeof numbers, " %d of %d %s", (int)sides[worst_side].served[worst_kind],
                     (int)sides[worst_side].asked[worst_kind], operation_plural((enum operation_kind)worst_kind));
            ck_assert_msg(strstr(verdict.partition_why, numbers) != NULL, "\"%s\" lacks \"%s\"", verdict.partition_why,
                          numbers);
        }
    }
    ck_assert(seen[PACELC_CONSISTENT] > 50 && seen[PACELC_AVAILABLE] > 50 && seen[PACELC_PARTITION_UNDECIDED] > 50);
}
END_TEST

/* ---- Words ---- */

static void expect_words(const struct pacelc_evidence *evidence, const char *partition, const char *otherwise) {
    struct pacelc_verdict verdict = pacelc_judge(evidence);
    ck_assert_str_eq(verdict.partition_why, partition);
    ck_assert_str_eq(verdict.else_why, otherwise);
}

START_TEST(each_label_has_its_reason) {
    static const char fresh[] =
        "linearizable, and none of 1000 reads was stale (with 95% confidence, at most 0.3% are)";
    struct pacelc_evidence evidence = healthy();
    sides[1] = side(1000, 995);
    expect_words(&evidence,
                 "every side with clients serves at least 99% of every kind of operation (at worst 995 of 1000 writes)",
                 fresh);
    evidence.side_count = 1;
    expect_words(&evidence, "all clients were on the side that served them. Place some on the other side too.", fresh);
    sides[0].lives = false;
    expect_words(&evidence,
                 "no client is on one side only. Place clients in regions, or name them in the partition's groups.",
                 fresh);
    evidence = healthy();
    sides[1] = side(700, 800);
    expect_words(&evidence, "one side serves 700 of 1000 reads; replies stay linearizable", fresh);
    evidence.partition_level = level(LEVEL_SESSION);
    snprintf(evidence.partition_level.why, sizeof evidence.partition_level.why, "a stale read");
    expect_words(
        &evidence,
        "one side serves 700 of 1000 reads; and replies are only session, although they are linearizable without a "
        "partition (a stale read)",
        fresh);
    evidence.lost_writes = 3;
    expect_words(&evidence,
                 "one side serves 700 of 1000 reads; and 3 writes acknowledged during the partition are lost", fresh);
    evidence = healthy();
    evidence.messages_stopped = 0;
    evidence.stale_reads = 20;
    expect_words(&evidence, "the partition stopped no message", "20 of 1000 reads were stale, too few to be sure");
    evidence.has_partition = false;
    evidence.stale_low = 0.01;
    evidence.stale_high = 0.03;
    expect_words(&evidence, "there was no partition", "20 of 1000 reads were stale: 2% (95%: 1 to 3)");
}
END_TEST

static struct level_result draw_level(struct draw *draw, const char *why) {
    struct level_result result = level((enum consistency_level)(LEVEL_LINEARIZABLE - number_below(draw, 3)));
    result.is_decided = !one_in(draw, 3);
    result.answers = number_below(draw, 5);
    snprintf(result.why, sizeof result.why, "%s", why);
    return result;
}

START_TEST(labels_and_reasons_are_the_stored_ones) {
    static const char *const labels[] = {"PA", "PC", "P-", "P?", "EL", "EC", "E?", "PA/EL", "PC/EC", "P?/EL", "PA/E?"};
    for (uint64_t round = 0; round < ROUNDS; round++) {
        struct draw draw = stored_round(round);
        struct pacelc_evidence evidence = healthy();
        uint32_t nodes[SIDES];
        draw_sides(&draw, &evidence, nodes);
        evidence.has_partition = !one_in(&draw, 10);
        evidence.messages_stopped = number_below(&draw, 10);
        evidence.available_at = number_below(&draw, 5) / 4.0;
        evidence.partition_level = draw_level(&draw, "during");
        evidence.else_level = draw_level(&draw, "without");
        evidence.lost_writes = one_in(&draw, 3) ? number_below(&draw, 3) : 0;
        evidence.reads = number_below(&draw, 8);
        evidence.stale_reads = number_below(&draw, 3);
        evidence.stale_low = number_below(&draw, 2) / 8.0;
        struct pacelc_verdict verdict = pacelc_judge(&evidence);
        stored_text("labels", verdict.label);
        stored_text("labels", pacelc_partition_name(verdict.partition));
        stored_text("labels", pacelc_else_name(verdict.otherwise));
        stored_text("reasons", verdict.partition_why);
        stored_text("reasons", verdict.else_why);
        STORED("worst side", verdict.sides_judged, verdict.worst_side, (uint64_t)(verdict.worst_share * 1024));
        for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++) {
            bool is_open, has_it = pacelc_has_label(&verdict, labels[i], &is_open);
            STORED("expected labels", has_it, is_open);
        }
    }
    for (uint32_t i = 0; i < 8 * 8 * 8 * 8 * 8; i++) { /* all texts of up to five of these characters */
        char text[6] = "";
        for (uint32_t k = 0; k < 5; k++) {
            text[k] = "PAE/L?x"[i >> 3 * k & 7];
        }
        if (pacelc_is_label(text)) {
            stored_text("valid labels", text);
        }
    }
    stored_compare("pacelc");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("pacelc");
    TCase *rules = tcase_create("rules");
    tcase_add_test(rules, sides_that_all_serve_99_percent_are_available);
    tcase_add_test(rules, a_single_side_says_nothing_about_availability);
    tcase_add_test(rules, a_side_just_short_of_it_is_not);
    tcase_add_test(rules, each_kind_of_operation_has_to_be_served);
    tcase_add_test(rules, short_and_as_consistent_as_without_is_consistent);
    tcase_add_test(rules, short_and_less_consistent_is_neither);
    tcase_add_test(rules, short_and_losing_what_was_acknowledged_is_neither);
    tcase_add_test(rules, available_and_less_consistent_is_available);
    tcase_add_test(rules, without_clients_on_a_side_nothing_is_decided);
    tcase_add_test(rules, a_side_without_clients_or_live_nodes_does_not_count);
    tcase_add_test(rules, sides_of_another_system_do_not_count);
    tcase_add_test(rules, a_partition_that_touched_nothing_decides_nothing);
    tcase_add_test(rules, levels_that_are_not_known_cannot_be_compared);
    tcase_add_test(rules, a_partition_without_replies_is_consistent);
    tcase_add_test(rules, stale_reads_are_latency);
    tcase_add_test(rules, stale_reads_that_could_be_none_decide_nothing);
    tcase_add_test(rules, fresh_reads_that_are_not_linearizable_decide_nothing);
    tcase_add_test(rules, without_reads_nothing_is_decided);
    tcase_add_test(rules, labels_that_may_be_expected);
    tcase_add_test(rules, half_a_label_says_nothing_about_the_other_half);
    tcase_add_test(rules, random_sides_as_by_sets);
    tcase_add_test(rules, labels_and_reasons_are_the_stored_ones);
    tcase_add_test(rules, each_label_has_its_reason);
    suite_add_tcase(suite, rules);
    return suite;
}
