/* The faults that hunts draw for real servers. Nothing is run. */
#include "tests/check_main.h"

#include "models/program/model.h"
#include "sim/process/commands.h"
#include "sim/search/hunt/swarm.h"

#include <string.h>

static const struct model *const programs[] = {&program_model};
static const struct model_list models = {.models = programs, .count = 1};

static struct scenario *draw(uint32_t servers, uint64_t seed, bool goes_beyond) {
    struct text text = {0}, errors = {0};
    text_add(&text,
             "{\"title\": \"Servers\", \"duration\": \"30s\", \"systems\": {"
             "\"db\": {\"model\": \"program\", \"nodes\": %u, \"params\": {\"role\": \"server\"}},"
             "\"app\": {\"model\": \"program\", \"nodes\": 2, \"params\": {\"role\": \"client\"}}},"
             "\"workload\": {\"kind\": \"kv\", \"target\": \"app\", \"arrivals\": {\"poisson\": \"9/s\"}, \"until\": "
             "\"24s\"},"
             "\"faults\": [{\"at\": \"6s\", \"crash\": \"db\"}], \"expect\": [{\"check\": \"linearizable\"}]}",
             servers);
    struct swarm_options options = {.models = &models, .scenario = text.bytes, .goes_beyond = goes_beyond};
    struct scenario *scenario = swarm_draw(&options, seed, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&text);
    text_free(&errors);
    return scenario;
}

static bool is_beyond(enum fault_kind kind) {
    return kind == FAULT_LYING_SYNC || kind == FAULT_FULL_DISK || kind == FAULT_LOSE_DISK;
}

/* From the scenario's first fault, two thirds of the time until the load ends. */
START_TEST(faults_come_when_servers_are_ready_and_leave_time_to_recover) {
    uint32_t beyond = 0;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct scenario *scenario = draw(_i == 0 ? 1 : 3, seed, _i == 2);
        ck_assert_int_eq(scenario->duration, 30 * SIM_SECOND);
        ck_assert(scenario->fault_count >= 1 && scenario->fault_count <= 3);
        for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
            ck_assert_int_ge(it->at, 6 * SIM_SECOND);
            ck_assert_int_le(it->at + it->length, 18010 * SIM_MILLISECOND);
            beyond += is_beyond(it->kind);
        }
        scenario_free(scenario);
    }
    ck_assert(_i == 2 ? beyond > 100 : beyond == 0);
}
END_TEST

START_TEST(any_four_seeds_have_a_power_failure_and_a_long_partition) {
    for (uint64_t first = 1; first <= 50; first++) {
        bool has_crash = false, has_partition = false;
        for (uint64_t seed = first; seed < first + 4; seed++) {
            struct scenario *scenario = draw(3, seed, false);
            const struct fault_config *fault = &scenario->faults[0];
            has_crash =
                has_crash || (fault->kind == FAULT_CRASH && strstr(scenario->resolved, "\"crash\": \"db\"") != NULL);
            has_partition = has_partition || (fault->kind == FAULT_PARTITION && fault->length >= 6 * SIM_SECOND);
            scenario_free(scenario);
        }
        ck_assert(has_crash && has_partition);
    }
}
END_TEST

static uint32_t count_aimed_at_leader(void) {
    uint32_t count = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct scenario *scenario = draw(3, seed, false);
        count += strstr(scenario->resolved, "db/leader") != NULL;
        scenario_free(scenario);
    }
    return count;
}

START_TEST(faults_aim_at_the_leader_only_if_a_program_names_it) {
    char error[512];
    ck_assert_uint_eq(count_aimed_at_leader(), 0);
    if (commands_set("app", "true", ".", &(struct command_settings){.leader = "the leader is"}, error,
                     sizeof error)) { /* not every machine runs programs */
        ck_assert(commands_set("app", "true again", ".", NULL, error, sizeof error));
        ck_assert_uint_gt(count_aimed_at_leader(), 40);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("faults for real servers");
    TCase *cases = tcase_create("drawn");
    tcase_add_loop_test(cases, faults_come_when_servers_are_ready_and_leave_time_to_recover, 0, 3);
    tcase_add_test(cases, any_four_seeds_have_a_power_failure_and_a_long_partition);
    tcase_add_test(cases, faults_aim_at_the_leader_only_if_a_program_names_it);
    suite_add_tcase(suite, cases);
    return suite;
}
