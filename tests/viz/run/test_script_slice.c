/* The diagram of a script shows each message as its steps have treated it, not as the network had planned. */
#include "models/registry.h"
#include "viz/run/replay/scene.h"

#include <check.h>
#include <string.h>

static const char script[] = "steps 1\nmodel raft\nnodes 4\nparam pre_vote=false\nset duration=10s\n"
                             "timeout 1 election\ntimeout 1 election\n"
                             "deliver 1 2 vote\ndrop 1 3 vote\nduplicate 1 4 vote\nwrite 2\ndeliver 1 4 vote\n";

/* Counts the first votes that node 1 has sent to this node, and that have ended so. */
static uint32_t count_votes(const struct trace_slice *slice, node_id to, enum fate fate, sim_time second_election) {
    uint32_t count = 0;
    for (const struct message_transit *it = slice->transits; it < slice->transits + slice->transit_count; it++) {
        count += it->from == 0 && it->to == to && it->sent < second_election && it->fate == fate &&
                 it->ends >= second_election && it->ends <= slice->until;
    }
    return count;
}

START_TEST(messages_end_when_their_steps_say_so) {
    const struct model_list models = {model_registry, model_registry_count};
    struct scenario *scenario =
        scenario_parse(script, strlen(script), "a.steps", &(struct scenario_options){.models = &models}, NULL);
    ck_assert_ptr_nonnull(scenario);
    const struct scene_wish wish = {.at = 2 * SIM_SECOND, .chosen = NODE_NONE, .wants_slice = true};
    struct scene *scene = scene_new(scenario, 0, &wish);
    const struct trace_slice *slice = scene->slice;
    sim_time second_election = 0;
    for (const struct message_transit *it = slice->transits; it < slice->transits + slice->transit_count; it++) {
        second_election = it->from == 0 && it->sent > second_election ? it->sent : second_election;
    }
    ck_assert_uint_eq(count_votes(slice, 1, FATE_ARRIVES, second_election), 1);
    ck_assert_uint_eq(count_votes(slice, 2, FATE_LOST_ON_THE_WAY, second_election), 1);
    ck_assert_uint_eq(count_votes(slice, 3, FATE_ARRIVES, second_election), 2);
    for (const struct message_transit *it = slice->transits; it < slice->transits + slice->transit_count; it++) {
        ck_assert(it->from != 0 || it->sent < second_election || it->ends > slice->until); /* no step delivers these */
    }
    scene_free(scene);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("script slice");
    TCase *tcase = tcase_create("script slice");
    tcase_add_test(tcase, messages_end_when_their_steps_say_so);
    suite_add_tcase(suite, tcase);
    return suite;
}

#include "tests/support/check_main.h"
