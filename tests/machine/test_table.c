/* Tables of a model: entries are found by key and keep their order, even after many removals. Also the tables of
 * client sessions, and the state of a store, which consists of both. */
#include "tests/support/check_main.h"

#include "sim/base/draw.h"
#include "tests/machine/lab.h"

#include <string.h>

struct thing {
    uint64_t key;
    int64_t value;
};

enum { KEYS = 500 };

static struct lab lab;
static struct node_table table;

static void set_up(void) {
    lab_prepare(&lab, 1, 0);
    lab_start(&lab, 1);
    table = (struct node_table){0};
}

static void tear_down(void) {
    node_table_clear(lab.nodes[0], &table);
    lab_free(&lab);
}

static struct thing *add(uint64_t key) {
    return node_table_add(lab.nodes[0], &table, key, sizeof(struct thing));
}

START_TEST(entries_keep_the_order_in_which_they_came) {
    ck_assert_ptr_null(node_table_find(&table, 7));
    for (uint64_t i = 0; i < KEYS; i++) {
        struct thing *thing = add(i * 0x9e3779b97f4a7c15u);
        ck_assert_int_eq(thing->value, 0);
        thing->value = (int64_t)i + 1;
    }
    ck_assert_uint_eq(table.count, KEYS);
    for (uint64_t i = 0; i < KEYS; i++) {
        const struct thing *thing = (const struct thing *)table.entries + i;
        ck_assert_int_eq(thing->value, (int64_t)i + 1);
        ck_assert_ptr_eq(add(thing->key), thing);
    }
    ck_assert_uint_eq(table.count, KEYS);
}
END_TEST

/* Adds, finds and removes random keys in a table so small that its slots collide. An array of the existing keys serves
 * as the reference. */
START_TEST(what_was_removed_is_gone_and_the_rest_is_found) {
    enum { SMALL = 40 };
    int64_t values[SMALL] = {0};
    uint32_t count = 0;
    struct draw draw = draw_at(draw_key(1, DRAW_SWARM, 1), 0);
    for (int64_t step = 1; step <= 20000; step++) {
        uint64_t key = draw_below(&draw, SMALL);
        struct thing *thing = node_table_find(&table, key);
        ck_assert_int_eq(thing != NULL ? thing->value : 0, values[key]);
        if (thing != NULL && draw_below(&draw, 2) == 0) {
            node_table_remove(lab.nodes[0], &table, thing);
            values[key] = 0;
            count--;
        } else {
            count += thing == NULL;
            add(key)->value = values[key] = step;
        }
        ck_assert_uint_eq(table.count, count);
    }
}
END_TEST

/* The newest three keys stay, as the requests in progress do at a server. */
START_TEST(after_a_burst_the_index_shrinks_and_finds_the_same) {
    enum { BURST = 20000, STAYING = 3 };
    for (uint64_t key = 0; key < BURST; key++) {
        add(key)->value = -(int64_t)key;
    }
    for (uint64_t key = 0; key < BURST + 100; key++) {
        if (key + STAYING >= BURST) {
            add(key + STAYING)->value = -(int64_t)(key + STAYING);
        }
        struct thing *thing = node_table_find(&table, key);
        ck_assert(thing != NULL && thing->value == -(int64_t)key);
        node_table_remove(lab.nodes[0], &table, thing);
        ck_assert_ptr_null(node_table_find(&table, key));
    }
    ck_assert_uint_eq(table.count, STAYING);
    ck_assert_uint_le(table.place_count, 512);
}
END_TEST

START_TEST(a_session_answers_retries_until_they_are_settled) {
    struct client_session *session = node_table_add(lab.nodes[0], &table, 9, sizeof *session);
    int64_t value = 0;
    for (uint64_t sequence = 1; sequence <= 20; sequence++) {
        ck_assert_int_eq(session_find(session, sequence, &value), SESSION_NEW);
        session_keep(lab.nodes[0], session, sequence, (int64_t)sequence * 10);
    }
    session_settle(session, 12);
    session_settle(session, 3); /* a settled operation stays settled */
    ck_assert_int_eq(session_find(session, 12, &value), SESSION_FORGOTTEN);
    ck_assert_int_eq(session_find(session, 13, &value), SESSION_DONE);
    ck_assert_int_eq(value, 130);
    ck_assert_int_eq(session_find(session, 21, &value), SESSION_NEW);
    ck_assert_uint_eq(session->count, 8);
    sessions_clear(lab.nodes[0], &table);
    ck_assert_uint_eq(table.count, 0);
}
END_TEST

static uint64_t visited[KEYS];
static uint32_t visit_count;

static void note_visit(struct node *node, void *state, void *entry) {
    (void)state;
    visited[visit_count++] = ((const struct thing *)entry)->key;
    node_table_remove(node, &table, entry);
}

/* Each entry's value is its due time. One in three is due, and was added to the queue twice. */
START_TEST(a_wake_queue_visits_the_due_entries_once_in_the_order_of_the_table) {
    struct node *node = lab.nodes[0];
    struct wake_queue queue = {0};
    sim_time now = node_monotonic(node);
    for (uint64_t key = 0; key < 30; key++) {
        sim_time distance = (sim_time)(key * 7 % 30);
        add(key)->value = key % 3 == 0 ? now - distance : now + distance;
        wake_add(node, &queue, key, add(key)->value);
        wake_add(node, &queue, key, key % 3 == 0 ? now : now + 100);
    }
    wake_add(node, &queue, 99, now); /* has no entry */
    visit_count = 0;
    wake_each_due(node, NULL, &queue, &table, _i == 0 ? WAKE_FORWARDS : WAKE_BACKWARDS, note_visit);
    ck_assert_uint_eq(visit_count, 10);
    for (uint64_t i = 0; i < 10; i++) {
        ck_assert_uint_eq(visited[i], _i == 0 ? 3 * i : 27 - 3 * i);
    }
    ck_assert_int_eq(wake_next(&queue, &table, offsetof(struct thing, value)), now + 1);
    add(13)->value = SIM_NEVER;
    node_table_remove(node, &table, add(26));
    ck_assert_int_eq(wake_next(&queue, &table, offsetof(struct thing, value)), now + 4);
    node_table_clear(node, &table);
    ck_assert_int_eq(wake_next(&queue, &table, offsetof(struct thing, value)), SIM_NEVER);
}
END_TEST

START_TEST(a_list_knows_the_greatest_element_before_its_end) {
    static const int64_t appended[] = {5, 9, 2, 12, 3}, before_the_last[] = {12, 12, 9, 9, 5, 0, 0};
    int64_t list = 0, elements[6], greatest;
    for (size_t i = 0; i < 5; i++) {
        list = node_list_append(lab.nodes[0], list, appended[i]);
    }
    for (size_t most = 0; most <= 6; most++) {
        ck_assert_uint_eq(node_list_end(lab.nodes[0], list, elements, most, &greatest), most < 5 ? most : 5);
        ck_assert_int_eq(greatest, before_the_last[most]);
    }
}
END_TEST

/* ---- The state of a store ---- */

/* A saved state has two counts, five words per value, four per session and two per result. */
enum { FIRST_SESSION = 2 + 2 * 5, SECOND_SESSION = FIRST_SESSION + 4 + 2 * 2, SAVED_WORDS = SECOND_SESSION + 4 + 2 };

static const struct request applied[] = {
    {.kind = OP_WRITE, .session = 70, .sequence = 1, .key = 3, .value = 30, .value_bytes = 100, .lifetime = 9000},
    {.kind = OP_INCREMENT, .session = 70, .sequence = 2, .key = 3, .value = 4, .value_bytes = 100},
    {.kind = OP_INCREMENT, .session = 80, .sequence = 5, .key = 6, .value = -8, .value_bytes = 11},
    {.kind = OP_INCREMENT, .session = 70, .sequence = 3, .settled = 1, .key = 3, .value = 1, .value_bytes = 200},
};

static struct stored_state state_of(size_t count) {
    struct stored_state state = {0};
    for (size_t i = 0; i < count; i++) {
        stored_state_apply(lab.nodes[0], &state, &applied[i]);
    }
    return state;
}

static void save_all(uint64_t words[static SAVED_WORDS]) {
    struct stored_state state = state_of(4);
    size_t bytes;
    uint64_t value_bytes;
    const void *saved = stored_state_save(lab.nodes[0], &state, &bytes, &value_bytes);
    ck_assert_uint_eq(bytes, SAVED_WORDS * sizeof *words);
    ck_assert_uint_eq(value_bytes, 211);
    memcpy(words, saved, bytes);
}

START_TEST(a_loaded_state_has_the_values_and_answers_the_retries) {
    static const int64_t results[] = {0, 34, -8, 35};
    struct stored_state state = state_of(4), loaded = {0};
    struct request other = {.kind = OP_WRITE, .session = 90, .sequence = 1, .key = 9, .value = 1};
    struct reply reply;
    uint64_t words[SAVED_WORDS];
    save_all(words);
    stored_state_apply(lab.nodes[0], &loaded, &other);
    ck_assert(stored_state_load(lab.nodes[0], &loaded, words, sizeof words));
    ck_assert(!stored_state_recall(&loaded, &other, &reply));
    for (size_t i = 0; i < 4; i++) {
        ck_assert(stored_state_recall(&loaded, &applied[i], &reply));
        ck_assert(reply.status == (i == 0 ? REPLY_UNKNOWN : REPLY_OK) && reply.value == results[i]);
        reply = stored_state_apply(lab.nodes[0], &loaded, &applied[i]);
        ck_assert(reply.status == (i == 0 ? REPLY_UNKNOWN : REPLY_OK) && reply.value == results[i]);
    }
    const struct stored_value *value = node_table_find(&loaded.values, 3);
    ck_assert(value->value == 35 && value->value_bytes == 200 && value->lifetime == 9000);
    ck_assert(value->version == 4 && value->lived_since == 2);
    ck_assert(loaded.values.count == 2 && loaded.sessions.count == 2);
    ck_assert_uint_eq(stored_state_hash(&loaded), stored_state_hash(&state));
}
END_TEST

static void expect_rejected(const uint64_t *words, size_t bytes) {
    struct stored_state state = state_of(1);
    uint64_t before = stored_state_hash(&state);
    ck_assert_msg(!stored_state_load(lab.nodes[0], &state, words, bytes), "%zu bytes were loaded", bytes);
    ck_assert_uint_eq(stored_state_hash(&state), before);
}

START_TEST(a_saved_state_of_another_length_is_rejected) {
    uint64_t words[SAVED_WORDS + 6] = {0};
    save_all(words);
    expect_rejected(NULL, SAVED_WORDS * sizeof *words);
    for (size_t bytes = 0; bytes <= sizeof words; bytes++) {
        if (bytes != SAVED_WORDS * sizeof *words) {
            expect_rejected(words, bytes);
        }
    }
}
END_TEST

/* A wrong count does not match the length. Any other wrong word gives a state with a different hash. */
START_TEST(every_damaged_word_of_a_saved_state_shows) {
    static const uint64_t flipped[] = {1, 64, UINT64_C(1) << 31};
    struct stored_state whole = state_of(4);
    for (size_t i = 0; i < 3 * SAVED_WORDS; i++) {
        struct stored_state loaded = {0};
        uint64_t words[SAVED_WORDS];
        size_t at = i / 3;
        save_all(words);
        words[at] ^= flipped[i % 3];
        if (at < 2 || at == FIRST_SESSION + 3 || at == SECOND_SESSION + 3) {
            expect_rejected(words, sizeof words);
        } else {
            ck_assert(stored_state_load(lab.nodes[0], &loaded, words, sizeof words));
            ck_assert_msg(stored_state_hash(&loaded) != stored_state_hash(&whole), "word %zu", at);
        }
    }
}
END_TEST

START_TEST(shared_memory_belongs_to_a_system_and_a_key_and_survives_a_crash) {
    struct lab two;
    lab_prepare(&two, 2, 0);
    lab_add_system(&two, "other", 1);
    lab_start(&two, 1);
    int64_t *number = node_shared(two.nodes[0], 7, sizeof *number);
    ck_assert_int_eq(*number, 0);
    *number = 42;
    cluster_crash(two.cluster, 0);
    ck_assert_ptr_eq(node_shared(two.nodes[1], 7, sizeof *number), number);
    ck_assert_int_eq(*number, 42);
    ck_assert_ptr_ne(node_shared(two.nodes[1], 8, sizeof *number), number);
    ck_assert_ptr_ne(node_shared(two.nodes[2], 7, sizeof *number), number);
    lab_free(&two);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("tables");
    TCase *tcase = tcase_create("tables");
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase, entries_keep_the_order_in_which_they_came);
    tcase_add_test(tcase, what_was_removed_is_gone_and_the_rest_is_found);
    tcase_add_test(tcase, after_a_burst_the_index_shrinks_and_finds_the_same);
    tcase_add_test(tcase, a_session_answers_retries_until_they_are_settled);
    tcase_add_loop_test(tcase, a_wake_queue_visits_the_due_entries_once_in_the_order_of_the_table, 0, 2);
    tcase_add_test(tcase, a_list_knows_the_greatest_element_before_its_end);
    tcase_add_test(tcase, a_loaded_state_has_the_values_and_answers_the_retries);
    tcase_add_test(tcase, a_saved_state_of_another_length_is_rejected);
    tcase_add_test(tcase, every_damaged_word_of_a_saved_state_shows);
    tcase_add_test(tcase, shared_memory_belongs_to_a_system_and_a_key_and_survives_a_crash);
    suite_add_tcase(suite, tcase);
    return suite;
}
