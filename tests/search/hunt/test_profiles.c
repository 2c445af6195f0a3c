/* Profiles: which seeds get which, what the ones that stress a store draw, and what a hunted scenario keeps. */
#include "tests/support/amount.h"
#include "tests/support/check_main.h"

#include "models/raft/raft.h"
#include "sim/search/hunt/swarm.h"
#include "sim/search/hunt/swarm_profiles.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SEEDS = 600 };

static struct model stranger; /* Raft's code under another name, and without its family */
static const struct model *const both[] = {&rf_model, &stranger};
static const struct model_list models = {.models = both, .count = 2};

static void make_stranger(void) {
    stranger = rf_model;
    stranger.name = "stranger";
    stranger.family = NULL;
}

static struct scenario *draw(const struct swarm_options *options, uint64_t seed) {
    struct text errors = {0};
    struct scenario *scenario = swarm_draw(options, seed, &errors);
    ck_assert_msg(scenario != NULL, "seed %llu: %s", (unsigned long long)seed, errors.bytes);
    text_free(&errors);
    return scenario;
}

static bool has_profile(const struct swarm_options *options, uint64_t seed, const char *name) {
    const char *profile = swarm_find_origin(options, seed).profile;
    return profile != NULL && strcmp(profile, name) == 0;
}

static const struct fault_config *find_fault(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (strcmp(scenario->faults[i].name, name) == 0) {
            return &scenario->faults[i];
        }
    }
    return NULL;
}

/* The rows without an ending that fit Raft have 121 shares of 7/12 of these seeds, and the others 10 of the rest.
 * Each count may be four standard deviations off, which happens by chance once in about 1,000 sets of seeds. */
START_TEST(each_profile_gets_its_share_of_the_seeds) {
    static const char unfit[] = "lost-node long-wait stuck-posts long-idle";
    const struct swarm_options options = {.models = &models, .model = &rf_model};
    uint32_t counts[32] = {0}, seeds = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const char *name = seed % 10 != 0 ? swarm_find_origin(&options, seed).profile : NULL; /* those try values */
        for (uint32_t i = 0; name != NULL && swarm_profiles[i].name != NULL; i++) {
            counts[i] += strcmp(swarm_profiles[i].name, name) == 0;
        }
        seeds += name != NULL;
    }
    for (uint32_t i = 0; swarm_profiles[i].name != NULL; i++) {
        const double each = swarm_profiles[i].ending == ENDING_NONE ? 7.0 / 12 / 121 : 5.0 / 12 / 10;
        const double share = text_has_word(unfit, swarm_profiles[i].name) ? 0 : swarm_profiles[i].share * each;
        ck_assert_msg(fabs(counts[i] - seeds * share) <= 4 * sqrt(seeds * share * (1 - share)), "%s has %u of %u seeds",
                      swarm_profiles[i].name, counts[i], seeds);
    }
}
END_TEST

static const struct {
    const char *profile, *text, *fault;
} stresses[] = {{"narrow-ports", "\"bandwidth\"", NULL},
                {"late-messages", "\"clients\": 32", "late"},
                {"long-copies", "\"existing_keys\"", "copy-1"},
                {"rapid-restarts", "\"round-robin\"", "restarts"}};

START_TEST(any_store_gets_the_load_and_the_faults_of_a_stress) {
    const struct swarm_options options = {.models = &models, .model = &stranger};
    uint32_t seeds = 0, with_fault = 0;
    for (uint64_t seed = 1; seeds < 5 && seed <= SEEDS; seed++) {
        if (has_profile(&options, seed, stresses[_i].profile)) {
            struct scenario *scenario = draw(&options, seed);
            ck_assert_ptr_nonnull(strstr(scenario->resolved, stresses[_i].text));
            with_fault += stresses[_i].fault == NULL || find_fault(scenario, stresses[_i].fault) != NULL;
            seeds++;
            scenario_free(scenario);
        }
    }
    ck_assert_uint_eq(seeds, 5);
    ck_assert_uint_ge(with_fault, 3); /* the claim under test may not tolerate it */
}
END_TEST

#define SCENARIO(MORE)                                                                                                 \
    "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"15s\", \"systems\": {\"store\": {\"model\": "      \
    "\"raft\", \"nodes\": 5}}, "                                                                                       \
    "\"workload\": {\"kind\": \"kv\", \"clients\": 7, \"arrivals\": {\"poisson\": \"9/s\"}" MORE "}}"

START_TEST(a_hunted_scenario_gets_faults_but_no_ports_data_or_clients) {
    const bool has_data = _i == 1;
    const struct swarm_options options = {.models = &models,
                                          .scenario = has_data ? SCENARIO(", \"existing_keys\": 1000") : SCENARIO("")};
    uint32_t late = 0, restarts = 0, copies = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct scenario *scenario = draw(&options, seed);
        ck_assert_uint_eq(scenario->systems[0].nodes, 5);
        ck_assert_uint_eq(scenario->workloads[0].clients, 7);
        ck_assert_double_eq(scenario->workloads[0].rate, 9);
        ck_assert_ptr_null(strstr(scenario->resolved, "bandwidth"));
        ck_assert_int_eq(strstr(scenario->resolved, "existing_keys") != NULL, has_data);
        late += find_fault(scenario, "late") != NULL;
        restarts += find_fault(scenario, "restarts") != NULL;
        copies += find_fault(scenario, "copy-1") != NULL;
        scenario_free(scenario);
    }
    ck_assert(late > 0 && restarts > 0);
    ck_assert_int_eq(copies > 0, has_data);
}
END_TEST

START_TEST(the_manual_has_each_profile_with_its_shares) {
    struct text path = {0};
    text_add(&path, "%s/../sim/search/README.md", getenv("TEST_ROOT"));
    FILE *page = fopen(path.bytes, "r");
    ck_assert_ptr_nonnull(page);
    const struct profile *row = swarm_profiles;
    char line[1000], start[64], end[64];
    while (row->name != NULL && fgets(line, sizeof line, page) != NULL) {
        snprintf(start, sizeof start, "| `%s` |", row->name);
        snprintf(end, sizeof end, row->scenario_share > 0 ? "| %u | %u |\n" : "| %u | |\n", row->share,
                 row->scenario_share);
        if (strncmp(line, start, strlen(start)) == 0) {
            ck_assert_msg(strstr(line, end) != NULL, "%s should end in %s", row->name, end);
            row++;
        }
    }
    ck_assert_msg(row->name == NULL, "%s is missing", row->name);
    fclose(page);
    text_free(&path);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("profiles");
    TCase *cases = tcase_create("profiles");
    tcase_add_unchecked_fixture(cases, make_stranger, NULL);
    tcase_add_loop_test(cases, a_hunted_scenario_gets_faults_but_no_ports_data_or_clients, amount_is_few() ? 1 : 0, 2);
    tcase_add_test(cases, the_manual_has_each_profile_with_its_shares);
    if (!amount_is_few()) {
        tcase_add_test(cases, each_profile_gets_its_share_of_the_seeds);
        tcase_add_loop_test(cases, any_store_gets_the_load_and_the_faults_of_a_stress, 0,
                            sizeof stresses / sizeof stresses[0]);
    }
    suite_add_tcase(suite, cases);
    return suite;
}
