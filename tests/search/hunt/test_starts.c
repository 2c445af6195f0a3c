/* Seeds that start from the shipped scenarios. */
#include "sim/base/extensions.h"
#include "tests/support/check_main.h"

#include "models/raft/raft.h"
#include "models/registry.h"
#include "sim/machine/laws/laws.h"
#include "sim/run/checks/claimed.h"
#include "sim/search/hunt/swarm.h"

#include <stdlib.h>
#include <string.h>

#define MODELS (&(const struct model_list){.models = model_registry, .count = model_registry_count})

static const char started[] = "Started from ";

static bool is_lacking(const char *name) {
    bool lacks = false;
    for (uint32_t i = 0; i < model_registry_count; i++) {
        lacks = lacks || (strcmp(model_registry[i]->name, name) == 0 && model_lacks(model_registry[i]) != NULL);
    }
    return lacks;
}

START_TEST(every_start_is_a_valid_scenario) {
    uint32_t count = 0;
    for (const struct swarm_start *start = swarm_shipped; start->model != NULL; start++, count++) {
        struct text errors = {0};
        struct scenario *scenario = scenario_parse(start->text, strlen(start->text), "start.json",
                                                   &(struct scenario_options){.models = MODELS}, &errors);
        bool needs_its_bug =
            scenario == NULL && strstr(errors.bytes, "(bug \"") != NULL; /* and is used if that is set */
        ck_assert_msg(scenario != NULL || needs_its_bug || is_lacking(start->model), "%.80s: %.300s", start->text,
                      errors.bytes);
        ck_assert_ptr_null(strstr(start->text, "\"bug\""));
        scenario_free(scenario);
        text_free(&errors);
    }
    ck_assert_uint_gt(count, 200);
}
END_TEST

/* Returns how many of Raft's seeds up to 1000 have a shipped scenario with its own faults, and with drawn ones. */
static void count_starts(const struct swarm_options *options, uint32_t *own, uint32_t *drawn) {
    for (uint64_t seed = 5; seed <= 1000; seed += 10) {
        struct text errors = {0};
        struct scenario *scenario = swarm_draw(options, seed, &errors);
        ck_assert_msg(scenario != NULL, "%s", errors.bytes);
        const struct rf_params *params = scenario->systems[0].params;
        ck_assert(params->batch == 7 && params->bug == RF_BUG_R02);
        ck_assert_uint_eq(scenario->seed, seed);
        if (strncmp(scenario->title, started, strlen(started)) == 0) {
            bool has_own = strstr(scenario->resolved, "\"cut\"") != NULL;
            *own += has_own;
            *drawn += strstr(scenario->resolved, "\"aimed-1-1\"") != NULL;
            for (uint32_t i = 0; i < scenario->expectation_count; i++) {
                const char *check = scenario->expectations[i].subject;
                ck_assert_msg(claimed_holds(scenario, check) || law_find(check) != LAW_COUNT, "%s", scenario->title);
            }
        }
        scenario_free(scenario);
        text_free(&errors);
    }
}

static const char *const settings[] = {"batch=7", "bug=R02"};

START_TEST(starts_obey_the_user_and_expect_only_what_is_claimed) {
    uint32_t own = 0, drawn = 0;
    count_starts(
        &(struct swarm_options){
            .models = MODELS, .model = &rf_model, .params = settings, .param_count = 2, .starts = swarm_shipped},
        &own, &drawn);
    ck_assert_uint_gt(own, 0);
    ck_assert_uint_gt(drawn, 0);
}
END_TEST

/* A goal such as an availability would judge the scenario's own faults, some of which never end. */
START_TEST(a_hunt_for_goals_uses_no_starts) {
    uint32_t own = 0, drawn = 0;
    count_starts(&(struct swarm_options){.models = MODELS,
                                         .model = &rf_model,
                                         .params = settings,
                                         .param_count = 2,
                                         .starts = swarm_shipped,
                                         .goals = "[{\"metric\": \"write.availability\", \"at_least\": 0.1}]"},
                 &own, &drawn);
    ck_assert_uint_eq(own + drawn, 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("starts");
    TCase *cases = tcase_create("starts");
    tcase_set_timeout(cases, 120);
    if (has_extensions) {
        tcase_add_test(cases, every_start_is_a_valid_scenario);
    }
    tcase_add_test(cases, starts_obey_the_user_and_expect_only_what_is_claimed);
    tcase_add_test(cases, a_hunt_for_goals_uses_no_starts);
    suite_add_tcase(suite, cases);
    return suite;
}
