#include "sim/command/hunt/failing.h"

#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/format/json.h"
#include "sim/search/trial/trial.h"

#include <stdio.h>

/*
 * Writes an "expect=[...]" setting that requires the checks with expected violations to hold, so that the run counts as
 * failed. Returns false if no violation is expected.
 */
static bool expect_to_hold(const struct scenario *scenario, struct text *set) {
    bool is_any = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        is_any = is_any || scenario->expectations[i].is_violated;
    }
    if (!is_any) {
        return false;
    }
    cJSON *tree = cJSON_Parse(scenario->resolved);
    cJSON *expect = cJSON_GetObjectItemCaseSensitive(tree, "expect");
    for (cJSON *item = expect->child; item != NULL; item = item->next) {
        cJSON_DeleteItemFromObjectCaseSensitive(item, "is");
    }
    text_add(set, "expect=");
    json_print(expect, set);
    cJSON_Delete(tree);
    return true;
}

enum failure { FAILS_NOT, FAILS_TO_BE_VIOLATED, FAILS_OTHERWISE };

static enum failure failure_of(const struct scenario *scenario) {
    struct trial trial = trial_of_scenario(scenario);
    bool is_check = trial.expectation >= 0 && scenario->expectations[trial.expectation].kind == EXPECT_CHECK;
    return trial.fingerprint.text[0] == '\0' ? FAILS_NOT : is_check ? FAILS_TO_BE_VIOLATED : FAILS_OTHERWISE;
}

struct scenario *failing_read(int operands, char **argv, const struct failing_order *order, bool says_so) {
    struct scenario_options reading = {.models = built_in_models(),
                                       .sets = order->sets,
                                       .set_count = order->set_count,
                                       .has_seed = order->seed != NULL};
    if (operands >= 0 && operands != 1) {
        usage_error(argv[0], operands == 0 ? "expected the path of a scenario" : "expected one scenario, not %d",
                    operands);
    }
    if (operands != 1 || (order->seed != NULL && !options_read_u64(argv[0], "--seed", order->seed, &reading.seed))) {
        return NULL;
    }
    struct scenario *scenario = single_read(argv[1], &reading);
    struct text set = {0};
    enum failure failure = scenario != NULL && expect_to_hold(scenario, &set) ? failure_of(scenario) : FAILS_OTHERWISE;
    if (failure != FAILS_OTHERWISE) {
        if (says_so) {
            printf(failure == FAILS_NOT
                       ? "%s expects a violation, which counts as a failure here\n"
                       : "%s expects a violation that does not happen; `spacelike run` reports that as violated\n",
                   argv[1]);
        }
        order->sets[reading.set_count++] = set.bytes;
        scenario_free(scenario);
        scenario = single_read(argv[1], &reading);
    }
    text_free(&set);
    return scenario;
}
