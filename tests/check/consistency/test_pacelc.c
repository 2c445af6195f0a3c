/* Tests the PACELC label on hand-written numbers: every rule, and each way of narrowly missing it. */
#include "sim/check/consistency/pacelc.h"

#include "sim/base/draw.h"

#include <string.h>

#include "tests/support/check_main.h"

static struct partition_side side(uint64_t reads_served, uint64_t writes_served) {
    struct partition_side result = {.lives = true, .is_tested = true};
    result.asked[OP_READ] = result.asked[OP_WRITE] = 1000;
    result.served[OP_READ] = reads_served;
    result.served[OP_WRITE] = writes_served;
    return result;
}

static struct pacelc_evidence without_sides(void) {
    return (struct pacelc_evidence){.available_at = PACELC_AVAILABLE_AT,
                                    .runs = 1,
                                    .partitioned_runs = 1,
                                    .messages_stopped = 50,
                                    .reads = 1000,
                                    .chances = 300};
}

/* One side serves everything, and the other so many of 1000 reads and writes. */
static struct pacelc_evidence with_side(uint64_t reads_served, uint64_t writes_served) {
    const struct partition_side sides[] = {side(1000, 1000), side(reads_served, writes_served)};
    struct pacelc_evidence evidence = without_sides();
    pacelc_add_sides(&evidence, sides, 2, 0);
    evidence.refused_writes = 1000 - writes_served;
    evidence.two_writer_runs = writes_served > 0;
    return evidence;
}

/* One of its reasons must contain `words`. */
static void expect(struct pacelc_evidence evidence, const char *label, const char *words) {
    struct pacelc_verdict verdict = pacelc_judge(&evidence);
    ck_assert_str_eq(verdict.label, label);
    ck_assert_msg(strstr(verdict.partition_why, words) != NULL || strstr(verdict.else_why, words) != NULL, "%s; %s",
                  verdict.partition_why, verdict.else_why);
}

/* ---- Under a partition ---- */

START_TEST(sides_that_all_serve_99_percent_are_available) {
    expect(with_side(990, 1000), "PA/EC", "every side serves its requests (at worst 99%)");
    struct pacelc_evidence evidence = with_side(989, 1000);
    evidence.split_keys = evidence.lost_writes = evidence.nonlinear_runs = 1;
    expect(evidence, "P-/EC", "not every side serves its reads (at worst 98.9%)");
    evidence.available_at = 0.98;
    expect(evidence, "PA/EC", "98.9%");
}
END_TEST

START_TEST(each_breach_of_consistency_rules_out_pc) {
    const struct pacelc_evidence consistent = with_side(1000, 0);
    expect(consistent, "PC/EC", "not every side serves its writes (at worst 0%)");
    struct pacelc_evidence evidence = consistent;
    evidence.lost_writes = 3;
    expect(evidence, "P-/EC", "3 acknowledged writes are lost");
    evidence = consistent;
    evidence.split_keys = 1;
    expect(evidence, "P-/EC", "1 key takes writes on two sides");
    evidence = consistent;
    evidence.nonlinear_runs = 1;
    expect(evidence, "P-/EC", "not linearizable");
}
END_TEST

START_TEST(an_el_design_may_grow_staler) {
    struct pacelc_evidence evidence = with_side(1000, 0);
    evidence.nonlinear_runs = 1;
    evidence.partition_reads = 200;
    evidence.partition_stale_reads = 50;
    evidence.chances = 10;
    expect(evidence, "P?/E?", "depends on");
    evidence.missed = evidence.stale_reads = 1;
    expect(evidence, "PC/EL", "25% of the reads are stale");
}
END_TEST

START_TEST(two_sides_that_write_need_keys_that_they_compete_for) {
    struct pacelc_evidence evidence = with_side(0, 300);
    evidence.guarded_keys = 20;
    expect(evidence, "PC/EC", "no key takes writes on two sides");
    evidence.guarded_keys = 19;
    expect(evidence, "P?/EC", "Use fewer keys");
    evidence.claiming_runs = 1;
    expect(evidence, "P?/EC", "Use fewer keys"); /* the first side takes every key */
    evidence.open_writers = 0;
    expect(evidence, "PC/EC", "no key takes writes on two sides");
}
END_TEST

START_TEST(the_theorem_speaks_for_a_side_that_nobody_asked) {
    struct partition_side sides[] = {side(1000, 1000), {.lives = true}};
    struct pacelc_evidence evidence = without_sides();
    sides[0].is_tested = false;
    pacelc_add_sides(&evidence, sides, 2, 0);
    evidence.led_runs = 1;
    expect(evidence, "P?/EC", "no two sides were asked");
    evidence.claiming_runs = 1;
    expect(evidence, "PC/EC", "No client asked it");
    evidence.lost_writes = 1;
    expect(evidence, "P?/EC", "no two sides were asked");
    evidence.lost_writes = 0;
    evidence.nonlinear_runs = 1;
    expect(evidence, "P?/EC", "no two sides were asked");
}
END_TEST

START_TEST(what_was_not_seen_decides_nothing) {
    struct pacelc_evidence evidence = with_side(0, 0);
    evidence.refused_writes = 0;
    evidence.claiming_runs = 1;
    expect(evidence, "P?/EC", "no side has refused a write");
    evidence.led_runs = 1;
    expect(evidence, "PC/EC", "its requests");
    evidence.undecided_runs = 1;
    expect(evidence, "P?/EC", "budget");
    evidence.unchecked_replies = 1;
    expect(evidence, "P?/EC", "cannot judge");
    evidence.messages_stopped = 0;
    expect(evidence, "P?/EC", "the partition stopped no message");
    evidence.partitioned_runs = 0;
    expect(evidence, "P?/EC", "there was no partition");
    expect(without_sides(), "P?/EC", "no two sides were asked");
}
END_TEST

START_TEST(the_worst_of_the_live_sides_of_the_system_decides) {
    enum { SIDES = 4 };
    uint32_t seen[4] = {0};
    for (uint64_t round = 0; round < 3000; round++) {
        struct draw draw = draw_at(draw_key(1, DRAW_TEST, 4), round);
        struct partition_side sides[SIDES];
        uint64_t least = 1000;
        uint32_t judged = 0;
        bool is_tested = false;
        for (uint32_t i = 0; i < SIDES; i++) {
            const uint64_t reads = 1000 - draw_below(&draw, 13), writes = 1000 - draw_below(&draw, 13);
            sides[i] = side(reads, writes);
            sides[i].system = (uint32_t)draw_below(&draw, 2);
            sides[i].lives = draw_below(&draw, 6) > 0;
            sides[i].is_tested = draw_below(&draw, 2) > 0;
            if (sides[i].system == 1 && sides[i].lives) {
                judged++;
                is_tested = is_tested || sides[i].is_tested;
                least = reads < least ? reads : least;
                least = writes < least ? writes : least;
            }
        }
        struct pacelc_evidence evidence = without_sides();
        evidence.refused_writes = 1;
        const struct pacelc_worst worst = pacelc_add_sides(&evidence, sides, SIDES, 1);
        const enum pacelc_partition label = pacelc_judge(&evidence).partition;
        ck_assert_uint_eq(worst.sides_judged, judged);
        ck_assert(judged == 0 || sides[worst.side].served[worst.kind] == least);
        ck_assert((label == PACELC_CONSISTENT) == (least < 990));
        ck_assert((label == PACELC_AVAILABLE) == (least >= 990 && is_tested));
        seen[label]++;
    }
    ck_assert(seen[PACELC_CONSISTENT] > 50 && seen[PACELC_AVAILABLE] > 50 && seen[PACELC_PARTITION_UNDECIDED] > 50);
}
END_TEST

/* ---- Else ---- */

START_TEST(ec_needs_a_claim_or_300_chances_and_one_stale_read_refutes_it) {
    struct pacelc_evidence evidence = with_side(1000, 1000);
    expect(evidence, "PA/EC", "although 300 closely followed a write");
    evidence.chances = 299;
    expect(evidence, "PA/E?", "Use fewer keys");
    evidence.claiming_runs = 1;
    expect(evidence, "PA/EC", "claims linearizability");
    evidence.stale_reads = 20;
    expect(evidence, "PA/EC", "what a fault left behind");
    evidence.missed = 1;
    expect(evidence, "PA/EL", "20 of 1000 reads in normal operation are stale (2%)");
    evidence.reads = 0;
    expect(evidence, "PA/E?", "no read could be checked");
}
END_TEST

/* ---- Many runs ---- */

START_TEST(pooled_runs_decide_what_none_does_alone) {
    struct pacelc_evidence sum = {0}, one = with_side(0, 1000);
    expect(sum, "P?/E?", "no partition");
    one.chances = 150;
    pacelc_pool(&sum, &one);
    expect(sum, "P?/E?", "only 150");
    pacelc_pool(&sum, &one);
    expect(sum, "P?/EC", "none of 2000 reads");
    one = with_side(300, 1000);
    one.split_keys = one.missed = one.stale_reads = 1;
    pacelc_pool(&sum, &one);
    expect(sum, "P-/EL", "(at worst 10%)");
}
END_TEST

START_TEST(every_count_has_a_name) {
    size_t next = offsetof(struct pacelc_evidence, runs);
    for (const struct pacelc_count *count = pacelc_counts; count->name != NULL; count++) {
        ck_assert_uint_eq(count->offset, next);
        next += sizeof(uint64_t);
    }
    ck_assert_uint_eq(next, sizeof(struct pacelc_evidence));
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
    struct pacelc_evidence evidence = with_side(1000, 1000);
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
    evidence.partitioned_runs = 0;
    verdict = pacelc_judge(&evidence); /* P?/E? */
    ck_assert(!pacelc_has_label(&verdict, "PC/EC", &is_open) && is_open);
    evidence = with_side(1000, 1000);
    evidence.partitioned_runs = 0;
    verdict = pacelc_judge(&evidence); /* P?/EC */
    ck_assert(!pacelc_has_label(&verdict, "PC/EL", &is_open) && !is_open);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("pacelc");
    TCase *rules = tcase_create("rules");
    tcase_add_test(rules, sides_that_all_serve_99_percent_are_available);
    tcase_add_test(rules, each_breach_of_consistency_rules_out_pc);
    tcase_add_test(rules, an_el_design_may_grow_staler);
    tcase_add_test(rules, two_sides_that_write_need_keys_that_they_compete_for);
    tcase_add_test(rules, the_theorem_speaks_for_a_side_that_nobody_asked);
    tcase_add_test(rules, what_was_not_seen_decides_nothing);
    tcase_add_test(rules, the_worst_of_the_live_sides_of_the_system_decides);
    tcase_add_test(rules, ec_needs_a_claim_or_300_chances_and_one_stale_read_refutes_it);
    tcase_add_test(rules, pooled_runs_decide_what_none_does_alone);
    tcase_add_test(rules, every_count_has_a_name);
    tcase_add_test(rules, labels_that_may_be_expected);
    tcase_add_test(rules, half_a_label_says_nothing_about_the_other_half);
    suite_add_tcase(suite, rules);
    return suite;
}
