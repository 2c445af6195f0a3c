/* Runs the register checks on random histories, and compares the complete results with stored ones (stored.h). The
 * steps and bytes of the searches are compared too, because they determine which histories get a verdict within a
 * budget. */
#include "sim/check/consistency/client_order.h"
#include "sim/check/consistency/consistency.h"
#include "sim/check/consistency/session.h"
#include "sim/check/consistency/strongest_level.h"
#include "sim/check/linear/linear.h"
#include "sim/check/linear/linear_search.h"
#include "sim/check/linear/witness.h"

#include "sim/check/checks.h"
#include "tests/check/random_registers.h"
#include "tests/check/stored.h"

#include "tests/support/check_main.h"

enum { ENOUGH_BYTES = 1 << 24 };

/* Most histories are short; one in ten has up to `most` operations. */
static struct register_shape draw_shape(struct draw *draw, uint32_t most) {
    uint32_t operations = number_below(draw, one_in(draw, 10) ? most : 24);
    struct register_shape shape = random_register_shape(draw, operations);
    if (operations > 16 && (shape.kinds & (1 << OP_INCREMENT | 1 << OP_APPEND)) != 0) {
        shape.info_percent /= 1 + operations / 12; /* each unknown outcome multiplies the values that a key may have */
    }
    return shape;
}

static uint16_t draw_workload(struct draw *draw) {
    return one_in(draw, 3) ? UINT16_MAX : 0;
}

/* Lists the operations of workload 0 that may have happened, on one key or on all keys (UINT64_MAX). */
static uint32_t list_operations(const struct history *history, uint64_t key, uint32_t *indices) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if ((key == UINT64_MAX || operation->key == key) && operation->workload == 0 && operation->kind != OP_REQUEST &&
            operation->outcome != OUTCOME_FAIL) {
            indices[count++] = i;
        }
    }
    return count;
}

/* ---- Linearizability ---- */

static void store_picture(const struct witness *picture) {
    stored_text("picture", picture->what);
    stored_text("picture", picture->after);
    stored_text("picture", picture->values);
    STORED("picture", picture->has_times, picture->count, picture->left_out, picture->path_count);
    for (const struct witness_bar *bar = picture->bars; bar < picture->bars + picture->count; bar++) {
        stored_text("picture", bar->client);
        stored_text("picture", bar->label);
        STORED("picture", (uint64_t)bar->from, (uint64_t)bar->to, bar->place, bar->kind, bar->is_culprit,
               bar->is_in_conflict);
    }
}

static void store_linear(struct draw *draw, const struct history *history, const struct linear_options *options) {
    struct linear_witness witness;
    struct check_result result = linear_check(history, draw_workload(draw), options, &witness);
    stored_result("linearizable", &result);
    STORED("witness", witness.key, (uint64_t)witness.path_value, witness.culprit);
    stored_indices("witness", witness.prefix, witness.prefix_count);
    stored_indices("witness", witness.path, witness.path_count);
    stored_indices("witness", witness.conflict, witness.conflict_count);
    if (result.verdict == VERDICT_VIOLATED) {
        struct witness picture;
        ck_assert(witness_of_history(&picture, history, &witness));
        store_picture(&picture);
        witness_choose(&picture, 1 + number_below(draw, 8));
        store_picture(&picture);
        witness_free(&picture);
        ck_assert(picture.bars == NULL && picture.count == 0);
    }
    linear_witness_free(&witness);
    ck_assert(witness.path == NULL && witness.path_count == 0);
}

START_TEST(linearizability_and_its_witnesses) {
    for (uint64_t round = 0; round < 4000; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = draw_shape(&draw, 120);
        if (round % 20 == 0) { /* a longer history, in which many operations precede the conflict */
            shape = random_register_shape(&draw, 50 + number_below(&draw, 150));
            shape.keys = shape.damages = 1;
            shape.store = STORE_SINGLE;
            shape.info_percent /= 8;
            shape.overlap *= 3;
        }
        struct linear_options options = {.initial = shape.initial};
        options.max_steps = one_in(&draw, 4) ? 1 + number_below(&draw, 5 * shape.operations + 1) : 30000;
        options.max_bytes = one_in(&draw, 8) ? 1024 * number_below(&draw, 20) : 0;
        store_linear(&draw, random_registers(&draw, &shape), &options);
    }
    stored_compare("linear");
}
END_TEST

/* The checker works on the keys in turn; they share one budget of steps and memory. */
START_TEST(hard_keys_share_one_budget) {
    for (uint64_t round = 0; round < 40; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = {.operations = 400, .keys = 3, .clients = 5, .values = 12, .overlap = 50};
        shape.kinds = 1 << OP_READ | 1 << OP_WRITE | 1 << OP_CAS;
        struct linear_options options = {.max_steps = 20000 + number_below(&draw, 150000)};
        options.max_bytes = one_in(&draw, 2) ? 1024 * number_below(&draw, 200) : 0;
        shape.overlap = 15 + number_below(&draw, 40);
        struct check_result result = linear_check(random_registers(&draw, &shape), 0, &options, NULL);
        stored_result("linearizable", &result);
    }
    stored_compare("linear-budget");
}
END_TEST

/* Pauses the search a few times, as the checker does when it switches to other keys. */
static void store_search(struct draw *draw, const struct history *history, int64_t initial) {
    static uint32_t indices[REGISTERS_MOST];
    uint32_t count = list_operations(history, 0, indices);
    size_t max_bytes = one_in(draw, 8) ? 1024 * number_below(draw, 40) : ENOUGH_BYTES;
    struct linear_search *search = linear_search_new(history, indices, count, NULL, initial);
    enum linear_answer answer = LINEAR_RUNNING;
    for (uint64_t steps = 1 + number_below(draw, 8); answer == LINEAR_RUNNING && steps < 10000; steps *= 3) {
        answer = linear_search_advance(search, steps, max_bytes);
        STORED("search", answer, search->steps, search->furthest, search->placed, linear_seen_bytes(&search->seen));
    }
    STORED("plan", search->plan.step_count, search->plan.slot_count, search->plan.class_count,
           search->plan.value_count);
    for (uint32_t i = 0; i < search->placed; i++) {
        indices[i] = search->order[i].what;
    }
    stored_indices("order", indices, search->placed);
    linear_search_free(search);
}

START_TEST(steps_of_the_search_for_a_linearization) {
    for (uint64_t round = 0; round < 10000; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = random_register_shape(&draw, number_below(&draw, 40));
        shape.keys = 1;
        shape.store = one_in(&draw, 5) ? shape.store : STORE_SINGLE;
        shape.overlap += number_below(&draw, 6);
        if (round % 5 == 1) { /* only unanswered writes can explain why a cas was refused */
            shape.kinds = 1 << OP_WRITE | 1 << OP_CAS;
            shape.info_percent = 60;
            shape.overlap /= 4;
            shape.values *= 8;
        } else if (round % 50 == 0) { /* more than 64 operations are open, or pending */
            shape.operations = 400;
            shape.overlap = one_in(&draw, 2) ? 100 : shape.overlap;
        }
        store_search(&draw, random_registers(&draw, &shape), shape.initial);
    }
    stored_compare("linear-steps");
}
END_TEST

/* ---- Weaker levels ---- */

static void describe_briefly(void *context, uint32_t operation, char *text, size_t size) {
    (void)context;
    snprintf(text, size, "operation %u", operation);
}

static const struct causal_order_speaker brief = {describe_briefly, NULL};

START_TEST(sequential_and_causal_consistency) {
    for (uint64_t round = 0; round < 2000; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = draw_shape(&draw, 70);
        const struct history *history = random_registers(&draw, &shape);
        uint16_t workload = draw_workload(&draw);
        struct consistency_options options = {.initial = shape.initial};
        options.max_steps = one_in(&draw, 3)       ? 1 + number_below(&draw, 20 * shape.operations + 1)
                            : shape.operations < 8 ? 0
                                                   : 5000;
        options.max_bytes = one_in(&draw, 8) ? 4 * number_below(&draw, one_in(&draw, 2) ? 100 : 6000) : 0;
        options.speaker = one_in(&draw, 4) ? &brief : NULL;
        options.only_verdict = one_in(&draw, 4);
        for (enum consistency_model level = 0; level < CONSISTENCY_MODEL_COUNT; level++) {
            struct check_result result = consistency_check(history, workload, level, &options);
            stored_result(consistency_model_name(level), &result);
        }
    }
    stored_compare("consistency");
}
END_TEST

/* Stores the search's results without the shortcut for linearizable histories. */
static void store_steps(const struct history *history, enum consistency_model level,
                        struct consistency_options options) {
    static uint32_t indices[REGISTERS_MOST];
    struct check_result result = {.at = -1};
    struct consistency check = {history, level, options, options.max_steps, &result, UINT64_MAX};
    struct causal_order order;
    bool *takes_turns = client_order_find(history);
    uint32_t count = list_operations(history, UINT64_MAX, indices);
    ck_assert(
        causal_order_build(&order, history, takes_turns, indices, count, options.initial, ENOUGH_BYTES, UINT64_MAX));
    STORED("order", order.count, order.chain_count, order.key_count, order.edge_count);
    (level == CONSISTENCY_SEQUENTIAL ? sequential_judge : causal_judge)(&check, &order);
    stored_result(consistency_model_name(level), &result);
    STORED("steps", check.steps_left, order.steps, order.edge_count);
    causal_order_free(&order);
    free(takes_turns);
}

START_TEST(steps_of_sequential_and_causal_consistency) {
    for (uint64_t round = 0; round < 6000; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = draw_shape(&draw, 70);
        struct consistency_options options = {.max_steps = 3000, .initial = shape.initial, .speaker = &brief};
        options.max_bytes = ENOUGH_BYTES;
        options.only_verdict = one_in(&draw, 3);
        shape.damages /= 2;
        if (round % 100 == 0) { /* the tables of edges and of configurations grow */
            shape.operations = 300 + number_below(&draw, 900);
            shape.clients *= 5;
            options.max_steps = 100000;
            options.max_bytes = 16384 * (1 + number_below(&draw, 10));
        }
        const struct history *history = random_registers(&draw, &shape);
        store_steps(history, CONSISTENCY_SEQUENTIAL, options);
        store_steps(history, (enum consistency_model)(CONSISTENCY_CAUSAL + round % 3), options);
    }
    stored_compare("consistency-steps");
}
END_TEST

START_TEST(session_guarantees) {
    for (uint64_t round = 0; round < 6000; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = random_register_shape(&draw, number_below(&draw, 60));
        struct session_result results[SESSION_GUARANTEE_COUNT];
        shape.store = one_in(&draw, 2) ? shape.store : STORE_GOSSIPING;
        shape.values *= 4;
        shape.damages *= 10;
        shape.keys = one_in(&draw, 2) ? 1 : shape.keys;
        const struct history *history = random_registers(&draw, &shape);
        ck_assert(session_check(history, draw_workload(&draw), shape.initial, round % 4 == 0 ? NULL : &brief, results));
        for (enum session_guarantee guarantee = 0; guarantee < SESSION_GUARANTEE_COUNT; guarantee++) {
            stored_result(session_guarantee_name(guarantee), &results[guarantee].check);
            STORED("violations", results[guarantee].violations);
        }
    }
    stored_compare("sessions");
}
END_TEST

START_TEST(levels_of_windows) {
    for (uint64_t round = 0; round < 1500; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = draw_shape(&draw, 40);
        struct interval intervals[2];
        sim_time at = 0;
        for (int i = 0; i < 2; i++) {
            intervals[i].from = at += number_below(&draw, 5) * 50 * SIM_MILLISECOND;
            intervals[i].until = at += number_below(&draw, 16) * 50 * SIM_MILLISECOND;
        }
        const struct window window = {"some", intervals, 2};
        const bool own[] = {true, one_in(&draw, 3)}, writers[] = {false, !one_in(&draw, 3)};
        struct level_question question = {.workloads = own, .window = &window};
        shape.initial = 0;
        question.history = random_registers(&draw, &shape);
        question.writers = one_in(&draw, 3) ? NULL : writers;
        question.workload_count = one_in(&draw, 4) ? 1 : 2;
        question.knows_end = !one_in(&draw, 3);
        question.agrees_at_end = one_in(&draw, 2);
        question.max_steps = one_in(&draw, 3) ? 1 + number_below(&draw, 100) : 5000;
        struct level_result result = level_judge(&question);
        const char *row = result.is_decided ? level_name(result.level) : "undecided";
        STORED(row, result.answers, result.open, result.judged, result.held);
        stored_text(row, result.why);
        for (int i = 0; i < SESSION_GUARANTEE_COUNT; i++) {
            STORED(row, result.sessions[i], result.violations[i]);
        }
    }
    stored_compare("levels");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("stored registers");
    TCase *tests = tcase_create("registers");
    tcase_add_test(tests, linearizability_and_its_witnesses);
    tcase_add_test(tests, hard_keys_share_one_budget);
    tcase_add_test(tests, steps_of_the_search_for_a_linearization);
    tcase_add_test(tests, sequential_and_causal_consistency);
    tcase_add_test(tests, steps_of_sequential_and_causal_consistency);
    tcase_add_test(tests, session_guarantees);
    tcase_add_test(tests, levels_of_windows);
    suite_add_tcase(suite, tests);
    return suite;
}
