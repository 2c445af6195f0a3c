#include "sim/search/trial/quiet_time.h"

#include "sim/check/checks.h"
#include "sim/check/progress/majority.h"
#include "sim/format/json.h"
#include "sim/run/settle.h"
#include "sim/scenario/derive.h"

#include <assert.h>

bool quiet_time_may_mend(const struct run_check *check) {
    return claims_time_may_mend(check_find(check->name), &check->result);
}

static void set_ends(const struct scenario *scenario, bool needs_clients, cJSON *root) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        cJSON *workload = derive_workload(root, i);
        assert(workload != NULL);
        const sim_time until = scenario->workloads[i].until;
        if (needs_clients && until <= scenario->duration && json_get(workload, "until") != NULL) {
            json_set_time(workload, "until", until + run_progress_limit(scenario));
        } else if (!needs_clients && until >= scenario->duration) {
            json_set_time(workload, "until", scenario->duration);
        }
    }
}

/* stable-leader is a bound too: it allows two elections, however long the run is. */
static void remove_bounds(cJSON *root) {
    cJSON *expect = cJSON_GetObjectItemCaseSensitive(root, "expect");
    for (int i = cJSON_GetArraySize(expect); i-- > 0;) {
        const char *check = cJSON_GetStringValue(json_get(cJSON_GetArrayItem(expect, i), "check"));
        if (check == NULL || text_is_same(check, "stable-leader")) {
            cJSON_DeleteItemFromArray(expect, i);
        }
    }
}

/* The clients that ask last go on for the added time. */
static void lengthen_limit(const struct scenario *scenario, cJSON *root) {
    enum { TIMES = 8 };
    const struct workload_config *last = &scenario->workloads[0];
    for (uint32_t i = 1; i < scenario->workload_count; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        last = last->until == SIM_NEVER || (it->until >= last->until && it->until != SIM_NEVER) ? it : last;
    }
    const uint32_t system = majority_system(scenario->systems, scenario->system_count, last->target);
    sim_time limit = majority_usual_limit(&scenario->systems[system]);
    cJSON *expectation;
    cJSON_ArrayForEach(expectation, cJSON_GetObjectItemCaseSensitive(root, "expect")) {
        if (text_is_same(cJSON_GetStringValue(json_get(expectation, "check")), MAJORITY_CHECK)) {
            json_read_time(json_get(expectation, "within"), &limit);
            json_set_time(expectation, "within", TIMES * limit);
        }
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const sim_time until = scenario->workloads[i].until;
        if (until >= last->until && until != SIM_NEVER) {
            json_set_time(derive_workload(root, i), "until", until + (TIMES - 1) * limit);
        }
    }
    json_set_time(root, "duration", scenario->duration + (TIMES - 1) * limit);
}

void quiet_time_add(const struct scenario *scenario, const struct trial *failed, cJSON *root) {
    remove_bounds(root);
    if (failed->needs_longer_limit) {
        lengthen_limit(scenario, root);
        return;
    }
    set_ends(scenario, failed->needs_clients, root);
    if (failed->needs_clients) {
        /* Without clients, no operation could succeed. The check has a time limit of its own, which it now gets in
         * full. */
        json_set_time(root, "duration", scenario->duration + run_progress_limit(scenario));
        return;
    }
    json_set_time(root, "duration", scenario->duration + settle_quiet_time(scenario));
}

struct scenario *quiet_time_scenario(const struct scenario *scenario, const struct trial *failed) {
    cJSON *root = derive_tree(scenario);
    quiet_time_add(scenario, failed, root);
    struct scenario *longer = derive_read(scenario, root, NULL);
    cJSON_Delete(root);
    return longer;
}

struct trial quiet_time_trial(const struct scenario *scenario, uint64_t checker_steps) {
    const struct trial first = trial_of(scenario, checker_steps);
    struct scenario *longer = first.may_mend ? quiet_time_scenario(scenario, &first) : NULL;
    if (longer == NULL) {
        return first;
    }
    struct trial second = trial_of(longer, checker_steps);
    scenario_free(longer);
    if (second.fingerprint.text[0] == '\0' && first.misses_bound) {
        return trial_of_bounds(scenario, checker_steps);
    }
    if (second.expectation >= 0) { /* an expected violation is gone, which is no failure */
        second.fingerprint.text[0] = '\0';
        second.expectation = -1;
    }
    second.is_extended = true;
    second.needs_clients = first.needs_clients;
    second.goals_judged = first.goals_judged;
    second.events += first.events;
    return second;
}
