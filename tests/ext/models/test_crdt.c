/* Merging is commutative, associative and idempotent. The test uses states that replicas can really reach, produced by
 * random operations and merges on four replicas. The laws must hold for any three states. */
#include "models/ext/multileader/crdt.h"
#include "sim/base/draw.h"
#include "tests/support/check_main.h"

#include <string.h>

enum { REPLICAS = 4, STEPS = 60, HISTORIES = 400, TRIPLES = 20, KEPT = REPLICAS * STEPS };

union state {
    struct multileader_register one;
    struct multileader_siblings siblings;
    struct multileader_counter counter;
    struct multileader_orset set;
};

/* A type of value: `act` performs a random operation at a replica, `merge` merges two replicas. */
struct kind {
    const char *name;
    size_t bytes;
    void (*act)(union state *state, uint32_t replica, struct draw *draw, int64_t step);
    void (*merge)(union state *to, const union state *from);
};

/* ---- Kinds ---- */

static void act_register(union state *state, uint32_t replica, struct draw *draw, int64_t step) {
    /* Timestamps from skewed clocks, which are often equal. */
    struct multileader_register write = {
        .value = step + 1, .stamp = draw_between(draw, 1, 8) + step / 8, .replica = replica};
    multileader_register_write(&state->one, &write);
}

static void merge_register(union state *to, const union state *from) {
    multileader_register_merge(&to->one, &from->one);
}

static void act_siblings(union state *state, uint32_t replica, struct draw *draw, int64_t step) {
    multileader_siblings_write(&state->siblings, replica, step + 1, draw_between(draw, 1, 100), 8);
}

static void merge_siblings(union state *to, const union state *from) {
    multileader_siblings_merge(&to->siblings, &from->siblings);
}

static void act_counter(union state *state, uint32_t replica, struct draw *draw, int64_t step) {
    (void)step;
    multileader_counter_add(&state->counter, replica, draw_between(draw, -5, 9));
}

static void merge_counter(union state *to, const union state *from) {
    multileader_counter_merge(&to->counter, &from->counter);
}

static void act_set(union state *state, uint32_t replica, struct draw *draw, int64_t step) {
    uint32_t element = (uint32_t)draw_between(draw, 0, 3);
    (void)step;
    if (draw_between(draw, 0, 2) > 0) {
        multileader_orset_add(&state->set, replica, element);
    } else {
        multileader_orset_remove(&state->set, element);
    }
}

static void merge_set(union state *to, const union state *from) {
    multileader_orset_merge(&to->set, &from->set, false);
}

static void merge_set_carelessly(union state *to, const union state *from) {
    multileader_orset_merge(&to->set, &from->set, true);
}

static const struct kind kinds[] = {
    {"register", sizeof(struct multileader_register), act_register, merge_register},
    {"siblings", sizeof(struct multileader_siblings), act_siblings, merge_siblings},
    {"counter", sizeof(struct multileader_counter), act_counter, merge_counter},
    {"set", sizeof(struct multileader_orset), act_set, merge_set},
};
static const struct kind careless = {"careless set", sizeof(struct multileader_orset), act_set, merge_set_carelessly};

/* ---- Histories ---- */

static uint32_t generate(const struct kind *kind, struct draw *draw, union state *kept) {
    union state replicas[REPLICAS];
    uint32_t count = 0;
    memset(replicas, 0, sizeof replicas);
    for (int64_t step = 0; step < STEPS; step++) {
        uint32_t at = (uint32_t)draw_between(draw, 0, REPLICAS - 1),
                 from = (uint32_t)draw_between(draw, 0, REPLICAS - 1);
        if (draw_between(draw, 0, 1) == 0 || from == at) {
            kind->act(&replicas[at], at, draw, step);
        } else {
            kind->merge(&replicas[at], &replicas[from]);
        }
        kept[count++] = replicas[at];
    }
    return count;
}

static union state merged(const struct kind *kind, const union state *a, const union state *b) {
    union state result = *a;
    kind->merge(&result, b);
    return result;
}

static bool is_same(const struct kind *kind, const union state *a, const union state *b) {
    return memcmp(a, b, kind->bytes) == 0;
}

struct broken {
    uint32_t commutative, associative, idempotent, tried;
};

static struct broken try_laws(const struct kind *kind) {
    struct broken broken = {0};
    static union state kept[KEPT];
    for (uint64_t history = 0; history < HISTORIES; history++) {
        struct draw draw = draw_at(draw_key(7, DRAW_MODEL, history), 0);
        uint32_t count = generate(kind, &draw, kept);
        for (int i = 0; i < TRIPLES; i++) {
            const union state *a = &kept[draw_below(&draw, count)], *b = &kept[draw_below(&draw, count)],
                              *c = &kept[draw_below(&draw, count)];
            union state ab = merged(kind, a, b), ba = merged(kind, b, a), bc = merged(kind, b, c);
            union state left = merged(kind, &ab, c), right = merged(kind, a, &bc), again = merged(kind, &ab, b);
            union state twice = merged(kind, a, a);
            broken.commutative += !is_same(kind, &ab, &ba);
            broken.associative += !is_same(kind, &left, &right);
            broken.idempotent += !is_same(kind, &again, &ab) || !is_same(kind, &twice, a);
            broken.tried++;
        }
    }
    return broken;
}

START_TEST(merging_keeps_the_laws) {
    const struct kind *kind = &kinds[_i];
    struct broken broken = try_laws(kind);
    ck_assert_uint_eq(broken.tried, HISTORIES * TRIPLES);
    ck_assert_msg(broken.commutative == 0 && broken.associative == 0 && broken.idempotent == 0,
                  "%s: of %u triples %u do not commute, %u do not associate, %u are not idempotent", kind->name,
                  broken.tried, broken.commutative, broken.associative, broken.idempotent);
}
END_TEST

START_TEST(a_set_that_does_not_compare_dots_breaks_them) {
    struct broken broken = try_laws(&careless);
    ck_assert_uint_gt(broken.commutative, 100);
    ck_assert_uint_gt(broken.associative, 100);
}
END_TEST

/* ---- Meaning of the values ---- */

START_TEST(of_two_writes_the_later_stays_and_ties_go_to_the_higher_replica) {
    struct multileader_register a = {.value = 1, .stamp = 5, .replica = 0}, b = {.value = 2, .stamp = 5, .replica = 1};
    multileader_register_merge(&a, &b);
    ck_assert_int_eq(a.value, 2);
    struct multileader_register early = {.value = 3, .stamp = 4, .replica = 2};
    ck_assert(!multileader_register_write(&a, &early)); /* acknowledged, and lost */
    ck_assert_int_eq(a.value, 2);
    struct multileader_register again = {.value = 4, .stamp = 5, .replica = 1};
    ck_assert(multileader_register_write(&a, &again)); /* a clock that stopped */
    multileader_register_merge(&a, &b);
    ck_assert_int_eq(a.value, 4);
}
END_TEST

START_TEST(writes_that_know_of_one_another_leave_no_siblings) {
    struct multileader_siblings a = {0}, b = {0};
    multileader_siblings_write(&a, 0, 10, 1, 8);
    multileader_siblings_write(&b, 1, 20, 2, 8);
    multileader_siblings_merge(&a, &b);
    ck_assert_uint_eq(multileader_siblings_count(&a), 2);
    ck_assert_int_eq(multileader_siblings_shown(&a)->value, 20);
    multileader_siblings_write(&a, 0, 30, 0, 8); /* this replica has seen both writes, although its clock is behind */
    multileader_siblings_merge(&b, &a);
    ck_assert_uint_eq(multileader_siblings_count(&b), 1);
    ck_assert_int_eq(multileader_siblings_shown(&b)->value, 30);
}
END_TEST

START_TEST(counts_of_all_replicas_add_up) {
    struct multileader_counter a = {0}, b = {0};
    multileader_counter_add(&a, 0, 5);
    multileader_counter_add(&b, 1, -2);
    multileader_counter_merge(&b, &a);
    multileader_counter_merge(&b, &a);
    ck_assert_int_eq(multileader_counter_value(&b), 3);
}
END_TEST

START_TEST(what_was_removed_stays_removed_unless_it_was_added_unseen) {
    struct multileader_orset a = {0}, b = {0};
    multileader_orset_add(&a, 0, 3);
    multileader_orset_merge(&b, &a, false);
    ck_assert(multileader_orset_remove(&b, 3));
    struct multileader_orset late = a; /* a message that is still in flight */
    multileader_orset_merge(&a, &b, false);
    ck_assert(!multileader_orset_has(&a, 3));
    multileader_orset_merge(&a, &late, false);
    ck_assert(!multileader_orset_has(&a, 3));
    multileader_orset_add(&late, 1, 3); /* at a third replica, concurrent with the removal */
    multileader_orset_merge(&a, &late, false);
    ck_assert(multileader_orset_has(&a, 3));
    ck_assert(!multileader_orset_remove(&a, 2));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("crdt");
    TCase *laws = tcase_create("laws");
    tcase_add_loop_test(laws, merging_keeps_the_laws, 0, sizeof kinds / sizeof kinds[0]);
    tcase_add_test(laws, a_set_that_does_not_compare_dots_breaks_them);
    suite_add_tcase(suite, laws);
    TCase *values = tcase_create("values");
    tcase_add_test(values, of_two_writes_the_later_stays_and_ties_go_to_the_higher_replica);
    tcase_add_test(values, writes_that_know_of_one_another_leave_no_siblings);
    tcase_add_test(values, counts_of_all_replicas_add_up);
    tcase_add_test(values, what_was_removed_stays_removed_unless_it_was_added_unseen);
    suite_add_tcase(suite, values);
    return suite;
}
