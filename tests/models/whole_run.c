#include "tests/models/whole_run.h"

#include "models/registry.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/result.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/run.h"

#include <check.h>
#include <math.h>
#include <string.h>

static struct scenario *parse(const char *text, uint64_t seed, struct text *errors) {
    struct model_list list = {model_registry, model_registry_count};
    struct scenario_options reading = {.models = &list, .has_seed = true, .seed = seed};
    return scenario_parse(text, strlen(text), "test.json", &reading, errors);
}

void whole_run_refused(const char *text, const char *problem) {
    struct text errors = {0};
    ck_assert_ptr_null(parse(text, 1, &errors));
    ck_assert_msg(strstr(errors.bytes, problem) != NULL, "%s", errors.bytes);
    text_free(&errors);
}

static struct scenario *read_scenario(const char *text, uint64_t seed) {
    struct text errors = {0};
    struct scenario *scenario = parse(text, seed, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    return scenario;
}

double whole_run(const char *text, uint64_t seed, const char *metric) {
    struct scenario *scenario = read_scenario(text, seed);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    double value = NAN;
    measures_value(run->measures, metric, measures_find_window(run->measures, "all"), &value);
    run_free(run);
    scenario_free(scenario);
    return value;
}

struct check_result whole_run_judged(const char *text, uint64_t seed, const char *check) {
    struct scenario *scenario = read_scenario(text, seed);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    struct check_result result = {.verdict = VERDICT_INCONCLUSIVE};
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        result = strcmp(run->result->checks[i].name, check) == 0 ? run->result->checks[i].result : result;
    }
    run_free(run);
    scenario_free(scenario);
    return result;
}

bool whole_run_claims(const char *text, const char *check) {
    struct scenario *scenario = read_scenario(text, 1);
    bool is_claimed = claimed_holds(scenario, check);
    scenario_free(scenario);
    return is_claimed;
}
