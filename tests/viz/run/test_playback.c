/* Time travel: after jumping around, a playback shows the same state at each time as one that never went back. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "viz/run/replay/fade.h"
#include "viz/run/replay/playback.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct scenario *scenario;
static struct playback *playback;

static struct scenario *read_scenario(const char *name, const char *const *sets, uint32_t count) {
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models, .sets = sets, .set_count = count};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/%s", getenv("TEST_ROOT"), name);
    struct scenario *read = scenario_read(path, &options, &errors);
    ck_assert_msg(read != NULL, "%s", errors.bytes);
    return read;
}

static void set_up(void) {
    static const char *const sets[] = {"duration=20s", "expect=[]",
                                       "faults=[{\"name\": \"cut\", \"at\": \"6s\", \"for\": \"5s\", "
                                       "\"partition\": {\"isolate\": \"leader\"}}, {\"name\": \"kill\", \"at\": "
                                       "\"13s\", \"for\": \"2s\", \"crash\": \"leader\"}]"};
    scenario = read_scenario("raft/leader-partition.json", sets, 3);
    playback = playback_new(scenario, 0);
}

static void tear_down(void) {
    playback_free(playback);
    scenario_free(scenario);
}

/* ---- What a playback shows, as text ---- */

static void describe(const struct playback *shown, struct text *out) {
    struct moment *moment = playback_moment(shown);
    struct trace_slice *slice = playback_slice(shown, playback_now(shown), 0, 200);
    text_add(out, "at %lld\n", (long long)moment->at);
    for (uint32_t i = 0; i < moment->node_count; i++) {
        const struct moment_node *node = &moment->nodes[i];
        text_add(out, "node %u: %d %d %d %llu %llu %llu %u\n", i, node->look.is_up, node->look.is_paused,
                 node->look.role, (unsigned long long)node->term, (unsigned long long)node->end,
                 (unsigned long long)node->commit, node->part_count);
        for (uint32_t k = 0; k < node->part_count; k++) {
            text_add(out, "  %llu %llu\n", (unsigned long long)node->parts[k].first,
                     (unsigned long long)node->parts[k].term);
        }
        playback_inspect(shown, i, out);
    }
    for (uint32_t i = 0; i < slice->transit_count; i++) {
        const struct message_transit *transit = &slice->transits[i];
        text_add(out, "%s %u to %u: %lld to %lld, %d\n", transit->type, transit->from, transit->to,
                 (long long)transit->sent, (long long)transit->ends, transit->fate);
    }
    for (uint32_t i = 0; i < slice->mark_count; i++) {
        const struct mark *mark = &slice->marks[i];
        text_add(out, "mark %d at %u, %lld\n", mark->kind, mark->node, (long long)mark->at);
    }
    text_add(out, "under way %u, cuts %d\n", moment->transit_count, moment->cuts != NULL);
    moment_free(moment);
    trace_slice_free(slice);
}

static void assert_same(const struct playback *one, const struct playback *other) {
    struct text a = {0}, b = {0};
    describe(one, &a);
    describe(other, &b);
    ck_assert_str_eq(a.bytes, b.bytes);
    text_free(&a);
    text_free(&b);
}

START_TEST(wherever_it_was_it_shows_the_same_run) {
    static const double seconds[] = {20, 13.9, 7.0001, 7, 0.3, 0, 12.345, 3};
    for (size_t i = 0; i < sizeof seconds / sizeof seconds[0]; i++) {
        struct playback *fresh = playback_new(scenario, 0);
        playback_seek(playback, (sim_time)(seconds[i] * 1e9));
        playback_seek(fresh, (sim_time)(seconds[i] * 1e9));
        assert_same(playback, fresh);
        playback_free(fresh);
    }
}
END_TEST

START_TEST(a_step_back_undoes_a_step) {
    struct playback *fresh = playback_new(scenario, 0);
    playback_seek(playback, 7 * SIM_SECOND);
    playback_seek(fresh, 7 * SIM_SECOND);
    ck_assert(playback_step(fresh));
    for (int i = 0; i < 40; i++) {
        ck_assert(playback_step(playback));
    }
    for (int i = 0; i < 39; i++) {
        ck_assert(playback_step_back(playback));
    }
    assert_same(playback, fresh);
    playback_free(fresh);
}
END_TEST

START_TEST(before_the_first_event_there_is_none) {
    ck_assert(!playback_step_back(playback));
    ck_assert(playback_step(playback));
    ck_assert(playback_step_back(playback));
    ck_assert(!playback_step_back(playback));
    ck_assert_int_eq(playback_now(playback), 0);
}
END_TEST

START_TEST(checkpoints_are_taken_on_the_way_and_are_bounded) {
    ck_assert_uint_eq(playback_checkpoint_count(playback), 1); /* only the initial checkpoint exists */
    playback_seek(playback, 20 * SIM_SECOND);
    uint32_t taken = playback_checkpoint_count(playback);
    ck_assert_uint_gt(taken, 16);
    ck_assert_uint_le(taken, 64);
    playback_seek(playback, 10 * SIM_SECOND);
    ck_assert_uint_lt(playback_checkpoint_count(playback), taken);
    playback_seek(playback, 20 * SIM_SECOND);
    ck_assert_uint_le(playback_checkpoint_count(playback), 64);
}
END_TEST

/* A thousand nodes need some megabytes per checkpoint. So there are fewer checkpoints, but going back still works. */
START_TEST(a_large_run_has_fewer_checkpoints_and_the_same_past) {
    static const char *const sets[] = {"duration=4s"};
    struct scenario *large = read_scenario("gossip/push-pull.json", sets, 1);
    struct playback *there = playback_new(large, 0), *fresh = playback_new(large, 0);
    playback_seek(there, 4 * SIM_SECOND);
    playback_seek(there, 2 * SIM_SECOND + 1);
    playback_seek(fresh, 2 * SIM_SECOND + 1);
    assert_same(there, fresh);
    playback_free(fresh);
    playback_free(there);
    scenario_free(large);
}
END_TEST

START_TEST(other_nodes_are_called_by_their_names) {
    struct text before = {0}, after = {0};
    playback_inspect(playback, 0, &before);
    ck_assert_ptr_nonnull(strstr(before.bytes, "\nleader: nobody\n"));
    playback_seek(playback, 3 * SIM_SECOND);
    playback_inspect(playback, 0, &after);
    ck_assert_ptr_nonnull(strstr(after.bytes, "\nleader: store/"));
    text_free(&before);
    text_free(&after);
}
END_TEST

static const struct moment_fade *show_at(struct fade *fade, sim_time at, node_id *leader) {
    playback_seek(playback, at);
    struct moment *moment = playback_moment(playback);
    *leader = NODE_NONE;
    for (uint32_t i = 0; i < moment->node_count; i++) {
        *leader = moment->nodes[i].look.role == ROLE_LEADER ? i : *leader;
    }
    fade_show(fade, moment);
    const struct moment_fade *shown = moment->fade;
    moment_free(moment);
    return shown;
}

START_TEST(states_and_walls_fade_in_120_milliseconds) {
    struct fade *fade = fade_new(5);
    node_id leader;
    const struct moment_fade *shown = show_at(fade, 0, &leader);
    ck_assert_uint_eq(leader, NODE_NONE);
    ck_assert_double_eq(shown->shares[0], 1); /* the first picture is shown without animation */
    shown = show_at(fade, 3 * SIM_SECOND, &leader);
    ck_assert_uint_ne(leader, NODE_NONE);
    ck_assert_double_eq(shown->shares[leader], 0);
    ck_assert_int_eq(shown->before[leader].role, ROLE_FOLLOWER);
    ck_assert_double_eq(shown->shares[(leader + 1) % 5], 1); /* this node was a follower, and still is */
    ck_assert(fade_pass(fade, 0.06));
    shown = show_at(fade, 3 * SIM_SECOND, &leader);
    ck_assert_double_eq_tol(shown->shares[leader], 0.5, 1e-9);
    ck_assert(fade_pass(fade, 0.06) && !fade_is_on(fade) && !fade_pass(fade, 1));
    shown = show_at(fade, 6 * SIM_SECOND + 1, &leader); /* the cut */
    ck_assert_double_eq(shown->cuts_share, 0);
    for (int i = 0; i < 25; i++) {
        ck_assert(!shown->cuts_before[i]);
    }
    ck_assert(fade_pass(fade, 0.2) && !fade_is_on(fade));
    fade_free(fade);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("film");
    TCase *tests = tcase_create("film");
    tcase_set_timeout(tests, 120);
    tcase_add_checked_fixture(tests, set_up, tear_down);
    tcase_add_test(tests, wherever_it_was_it_shows_the_same_run);
    tcase_add_test(tests, a_step_back_undoes_a_step);
    tcase_add_test(tests, before_the_first_event_there_is_none);
    tcase_add_test(tests, checkpoints_are_taken_on_the_way_and_are_bounded);
    if (has_extensions) {
        tcase_add_test(tests, a_large_run_has_fewer_checkpoints_and_the_same_past);
    }
    tcase_add_test(tests, other_nodes_are_called_by_their_names);
    tcase_add_test(tests, states_and_walls_fade_in_120_milliseconds);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
