/* The faults that hunts draw for real servers. Nothing is run. */
#include "tests/support/amount.h"
#include "tests/support/check_main.h"

#include "models/ext/program/model.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/programs/search/calm_run.h"
#include "sim/search/hunt/swarm.h"

#include <stdlib.h>
#include <string.h>

enum { APP, DB }; /* the systems */

static const struct model *const programs[] = {&program_model};
static const struct model_list models = {.models = programs, .count = 1};

static struct scenario *draw_after(const struct calm_run *calm, uint32_t servers, uint64_t seed, bool goes_beyond) {
    struct text text = {0}, errors = {0};
    text_add(&text,
             "{\"title\": \"Servers\", \"defaults\": \"textbook\", \"duration\": \"30s\", \"systems\": {"
             "\"db\": {\"model\": \"program\", \"nodes\": %u, \"params\": {\"role\": \"server\"}},"
             "\"app\": {\"model\": \"program\", \"nodes\": 2, \"params\": {\"role\": \"client\"}}},"
             "\"workload\": {\"kind\": \"kv\", \"target\": \"app\", \"arrivals\": {\"poisson\": \"9/s\"}, \"until\": "
             "\"24s\"},"
             "\"faults\": [{\"at\": \"6s\", \"crash\": \"db\"}], \"expect\": [{\"check\": \"linearizable\"}]}",
             servers);
    struct swarm_options options = {
        .models = &models, .scenario = text.bytes, .goes_beyond = goes_beyond, .calm = calm};
    struct scenario *scenario = swarm_draw(&options, seed, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&text);
    text_free(&errors);
    return scenario;
}

static struct scenario *draw(uint32_t servers, uint64_t seed, bool goes_beyond) {
    return draw_after(NULL, servers, seed, goes_beyond);
}

/* A start costs as much as 5 s of load, and idling is nearly free. The servers sync and send, but never rename. */
static const struct calm_run cheap = {
    .ready_at = SIM_SECOND,
    .start_cost = 5000,
    .loaded_cost_per_second = 1000,
    .idle_cost_per_second = 10,
    .systems = {[DB] = {.at_start = {[CALL_SYNC] = 8}, .per_second = {[CALL_SYNC] = 20, [CALL_SEND] = 100}}}};

static bool is_beyond(enum fault_kind kind) {
    return kind == FAULT_LYING_SYNC || kind == FAULT_FULL_DISK || kind == FAULT_LOSE_DISK || kind == FAULT_DISK_ERROR;
}

static sim_time end_of(const struct fault_config *fault) {
    const sim_time last_start = fault->at + fault->on.within + (fault->count > 0 ? fault->count - 1 : 0) * fault->every;
    return last_start + (fault->length != SIM_NEVER ? fault->length : 0);
}

/* The scenario's first fault is at 6 s, and its load ends 6 s before its end. */
START_TEST(faults_come_when_servers_are_ready_and_leave_time_to_recover) {
    uint32_t beyond = 0;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct scenario *scenario = draw_after(_i > 0 ? &cheap : NULL, _i < 2 ? 1 : 3, seed, _i == 3);
        const sim_time until = scenario->workloads[0].until;
        ck_assert_int_ge(until, 24 * SIM_SECOND);
        ck_assert_int_eq(scenario->duration - until, 6 * SIM_SECOND);
        for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
            ck_assert_int_ge(it->at, 6 * SIM_SECOND);
            ck_assert_int_ge(until - end_of(it), it->length != SIM_NEVER ? it->length : SIM_SECOND);
            beyond += is_beyond(it->kind);
        }
        scenario_free(scenario);
    }
    ck_assert(_i == 3 ? beyond > 100 : beyond == 0);
}
END_TEST

static long count_rounds(const struct calm_run *calm) {
    long count = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct scenario *scenario = draw_after(calm, 3, seed, false);
        count += strtol(scenario->faults[scenario->fault_count - 1].name + strlen("round-"), NULL, 10);
        scenario_free(scenario);
    }
    return count;
}

START_TEST(a_costly_start_is_followed_by_more_rounds) {
    struct calm_run costly = cheap;
    costly.start_cost *= 3;
    ck_assert_int_gt(count_rounds(&costly), 2 * count_rounds(&cheap));
}
END_TEST

/* The load is nearly free, and the server's start is all of the run's. So the budget is 8 restarts, and a last round
 * may add four: two for its own fault, and two for another. */
START_TEST(restarts_count_towards_the_cost_of_a_run) {
    struct calm_run calm = cheap;
    calm.loaded_cost_per_second = calm.idle_cost_per_second = 0.001;
    calm.systems[DB].start_cost = calm.start_cost;
    uint32_t most = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct scenario *scenario = draw_after(&calm, 1, seed, false);
        uint32_t restarts = 0;
        for (uint32_t i = 0; i < scenario->fault_count; i++) {
            restarts += fault_harms(scenario->faults[i].kind, HARM_DOWN);
        }
        most = restarts > most ? restarts : most;
        scenario_free(scenario);
    }
    ck_assert_uint_ge(most, 8);
    ck_assert_uint_le(most, 7 + 4);
}
END_TEST

START_TEST(outages_last_from_milliseconds_to_minutes_if_idling_is_cheap) {
    struct calm_run calm = cheap;
    calm.idle_cost_per_second = _i == 0 ? 10 : 1000;
    sim_time shortest = SIM_NEVER, longest = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct scenario *scenario = draw_after(&calm, 3, seed, false);
        for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
            if (it->kind == FAULT_CRASH) {
                shortest = it->length < shortest ? it->length : shortest;
                longest = it->length > longest ? it->length : longest;
            }
        }
        scenario_free(scenario);
    }
    ck_assert_int_lt(shortest, 10 * SIM_MILLISECOND);
    ck_assert(_i == 0 ? longest > 120 * SIM_SECOND : longest <= 60 * SIM_SECOND);
}
END_TEST

START_TEST(faults_wait_only_for_calls_that_occur_and_clients_never_go_down) {
    uint32_t aimed[CALL_KIND_COUNT] = {0}, paused_clients = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct scenario *scenario = draw_after(&cheap, 3, seed, false);
        for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
            const bool is_on_client = it->targets.count > 0 && it->targets.members[0].system == APP;
            ck_assert(!is_on_client || it->kind == FAULT_PAUSE);
            paused_clients += is_on_client;
            aimed[it->on.call] += it->on.is_call;
        }
        scenario_free(scenario);
    }
    ck_assert(aimed[CALL_SYNC] > 10 && aimed[CALL_SEND] > 10 && aimed[CALL_RENAME] == 0 && paused_clients > 10);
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

/* A generated Compose scenario, whose tests end at 6 s, with more keys. */
static struct scenario *draw_application(const char *more, uint64_t seed) {
    struct text text = {0}, errors = {0};
    struct calm_run calm = cheap;
    calm.tests_end_at = 6 * SIM_SECOND;
    text_add(&text,
             "{\"defaults\": \"textbook\", \"duration\": \"10s\", %s \"systems\": {"
             "\"db\": {\"model\": \"program\", \"params\": {\"role\": \"server\"}, \"clock\": {\"offset\": \"-7us\"}},"
             "\"app\": {\"model\": \"program\", \"params\": {\"role\": \"test\"}}},"
             "\"faults\": [{\"name\": \"own\", \"at\": \"2s\", \"for\": \"1s\", \"full-disk\": \"db\"}]}",
             more);
    const struct swarm_options options = {
        .models = &models, .scenario = text.bytes, .calm = &calm, .varies_own_faults = true};
    struct scenario *scenario = swarm_draw(&options, seed, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&text);
    text_free(&errors);
    return scenario;
}

START_TEST(a_short_application_gets_long_outages_and_some_cover_a_full_hour) {
    const sim_time hour = 3600 * SIM_SECOND;
    uint32_t long_ones = 0, at_full_hour = 0;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct scenario *scenario = draw_application("", seed);
        const sim_time *offsets = scenario->systems[APP].clock_offsets, time_of_day = offsets != NULL ? offsets[0] : 0;
        ck_assert_int_eq(scenario->systems[DB].clock_offsets[0], time_of_day - 7 * SIM_MICROSECOND);
        for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
            if (it->length != SIM_NEVER && it->length >= 30 * SIM_SECOND) {
                ck_assert_int_ge(scenario->duration - end_of(it), it->length);
                long_ones++;
                at_full_hour += (time_of_day + it->at) / hour != (time_of_day + end_of(it)) / hour;
            }
        }
        scenario_free(scenario);
    }
    ck_assert(long_ones >= 12 && at_full_hour >= long_ones / 4); /* by chance, fewer than one in twelve would */
}
END_TEST

static bool is_same_round(const struct fault_config *a, const struct fault_config *b) {
    return strtol(a->name + strlen("round-"), NULL, 10) == strtol(b->name + strlen("round-"), NULL, 10);
}

static const struct fault_config *first_of_last_round(const struct scenario *scenario) {
    const struct fault_config *first = &scenario->faults[scenario->fault_count - 1];
    while (first > scenario->faults && is_same_round(first - 1, first)) {
        first--;
    }
    return first;
}

START_TEST(outages_have_each_length_moment_and_second_fault) {
    enum { ANY_TIME, AT_SEND, AT_LAST_REQUEST, MOMENTS, ALONE = 0, WITHIN, AT_RETURN, SECONDS };
    uint32_t counts[MOMENTS][2][SECONDS] = {0};
    for (uint64_t seed = 1; seed <= 600; seed++) {
        struct scenario *scenario = draw_application("", seed);
        const struct fault_config *end = scenario->faults + scenario->fault_count;
        for (const struct fault_config *it = scenario->faults; seed % 5 != 0 && it < end; it++) {
            if (it->length == SIM_NEVER || (it > scenario->faults && is_same_round(it - 1, it))) {
                continue;
            }
            const bool is_last = it == scenario->faults && it->at > 5 * SIM_SECOND; /* others begin before 4 s */
            const bool is_alone = it + 1 == end || !is_same_round(it, it + 1);
            const bool is_at_return = !is_alone && it[1].at + SIM_MILLISECOND == it->at + it->length;
            counts[is_last          ? AT_LAST_REQUEST
                   : it->on.is_call ? AT_SEND
                                    : ANY_TIME][it->length >= 30 * SIM_SECOND][is_alone       ? ALONE
                                                                               : is_at_return ? AT_RETURN
                                                                                              : WITHIN]++;
        }
        scenario_free(scenario);
    }
    for (int moment = 0; moment < MOMENTS; moment++) {
        for (int second = 0; second < SECONDS; second++) {
            ck_assert_msg(counts[moment][true][second] > 0, "no long outage with %d and %d", moment, second);
            ck_assert(moment == AT_SEND || counts[moment][false][second] > 0);
        }
    }
}
END_TEST

START_TEST(some_seeds_strike_the_last_request) {
    const char *load = "\"workload\": {\"kind\": \"set\", \"target\": \"app\", \"arrivals\": {\"poisson\": \"9/s\"}, "
                       "\"until\": \"3s\"},";
    uint32_t count = 0;
    for (uint64_t seed = 1; seed <= 35; seed++) {
        struct scenario *scenario = draw_application(_i == 0 ? "" : load, seed);
        const sim_time end = _i == 0 ? 6 * SIM_SECOND : scenario->workloads[0].until;
        const sim_time lead = end - first_of_last_round(scenario)->at;
        count += lead > 0 && lead <= 300 * SIM_MILLISECOND;
        scenario_free(scenario);
    }
    ck_assert_uint_ge(count, 4); /* one in seven of the 28 that draw their faults */
}
END_TEST

START_TEST(every_fifth_seed_keeps_the_own_faults_and_makes_none_earlier) {
    sim_time last = 0;
    for (uint64_t seed = 1; seed <= 30; seed++) {
        struct scenario *scenario = draw_application("", seed);
        const struct fault_config *fault = &scenario->faults[0];
        ck_assert_int_eq(fault->kind == FAULT_FULL_DISK, seed % 5 == 0);
        if (seed % 5 == 0) {
            ck_assert(fault->at >= 2 * SIM_SECOND && end_of(fault) <= 3 * SIM_SECOND && fault->at != last);
            last = fault->at;
        }
        scenario_free(scenario);
    }
}
END_TEST

START_TEST(second_faults_aim_at_handshakes_elections_and_catching_up) {
    uint32_t handshakes = 0, elections = 0, catch_ups = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct scenario *scenario = draw_after(&cheap, 3, seed, false);
        for (uint32_t i = 1; i < scenario->fault_count; i++) {
            const struct fault_config *first = &scenario->faults[i - 1], *second = first + 1;
            const bool is_at_return = second->on.is_call && second->at + SIM_MILLISECOND == end_of(first);
            const bool is_at_sync = second->on.is_call && second->on.call == CALL_SYNC;
            handshakes += is_at_return && second->on.call == CALL_SEND && second->on.number <= 3;
            catch_ups += is_at_return && is_at_sync && first->length >= 4 * SIM_SECOND;
            elections += is_at_sync && second->at == first->at + first->length / 20 && end_of(second) <= end_of(first);
        }
        scenario_free(scenario);
    }
    ck_assert(handshakes >= 5 && elections >= 5 && catch_ups >= 5);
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
    tcase_add_test(cases, a_costly_start_is_followed_by_more_rounds);
    tcase_add_test(cases, restarts_count_towards_the_cost_of_a_run);
    tcase_add_loop_test(cases, outages_last_from_milliseconds_to_minutes_if_idling_is_cheap, 0, 2);
    tcase_add_test(cases, faults_wait_only_for_calls_that_occur_and_clients_never_go_down);
    tcase_add_test(cases, faults_aim_at_the_leader_only_if_a_program_names_it);
    tcase_add_test(cases, a_short_application_gets_long_outages_and_some_cover_a_full_hour);
    tcase_add_loop_test(cases, some_seeds_strike_the_last_request, 0, 2);
    tcase_add_test(cases, every_fifth_seed_keeps_the_own_faults_and_makes_none_earlier);
    tcase_add_test(cases, second_faults_aim_at_handshakes_elections_and_catching_up);
    if (!amount_is_few()) {
        tcase_add_test(cases, outages_have_each_length_moment_and_second_fault);
        tcase_add_test(cases, any_four_seeds_have_a_power_failure_and_a_long_partition);
        tcase_add_loop_test(cases, faults_come_when_servers_are_ready_and_leave_time_to_recover, 0, 4);
    }
    suite_add_tcase(suite, cases);
    return suite;
}
