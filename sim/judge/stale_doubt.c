#include "sim/judge/stale_doubt.h"

#include "sim/check/trait_values.h"
#include "sim/measure/data/stale_ceiling.h"
#include "sim/measure/evidence.h"
#include "sim/measure/metric.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"

#include <stdio.h>
#include <string.h>

enum { NUMBER_BYTES = 32, OLDEST = 1000 /* permille */ };

/* 0: none. A single leader's bounded reads make no claim that a check judges, but they have a bound too. */
static sim_time own_bound(const struct scenario *scenario, uint32_t index) {
    const struct system_config *system = &scenario->systems[index];
    const struct parameter *parameter = traits_parameter(system->model, "staleness_bound");
    if (parameter != NULL && parameter->type == PARAM_DURATION &&
        traits_apply(&(struct traits){.model = system->model, .params = system->params}, "reads=bounded")) {
        sim_time bound;
        memcpy(&bound, (const char *)system->params + parameter->offset, sizeof bound);
        return bound;
    }
    return claimed_by(scenario, index, "bounded-staleness") ? trait_staleness_bound(scenario->systems, system) : 0;
}

static bool claims_age(const struct scenario *scenario, uint32_t system, double limit_s) {
    const sim_time bound = own_bound(scenario, system);
    return bound > 0 && (double)bound / 1e9 <= limit_s;
}

static bool all_claim_age(const struct scenario *scenario, double limit_s) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (!claims_age(scenario, scenario->workloads[i].target, limit_s)) {
            return false;
        }
    }
    return true;
}

double stale_doubt_share(const struct run *run, const struct window *window, uint32_t system) {
    if (claimed_holds(run->scenario, "linearizable")) {
        return 0;
    }
    const struct stale_ceiling ceiling = stale_ceiling_find(run->measures, window, FILTER_ANY, system, OLDEST);
    return stale_ceiling_is_far(ceiling.least_share, ceiling.most_share) ? ceiling.most_share : 0;
}

void stale_doubt_metric(const struct run *run, const struct window *window, struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    double most;
    if (!goal->has_high || !stale_ceiling_of_metric(run->measures, goal->subject, window, &most) ||
        most <= goal->high || claimed_holds(run->scenario, "linearizable")) {
        return;
    }
    const enum unit unit = metric_unit(goal->subject);
    if (unit == UNIT_SECONDS && all_claim_age(run->scenario, goal->high)) {
        return;
    }
    char text[NUMBER_BYTES];
    judged->verdict = VERDICT_INCONCLUSIVE;
    snprintf(judged->detail, sizeof judged->detail, "a lower bound, and it may be up to %s: " STALE_CEILING_REASON,
             units_print(text, sizeof text, unit, most));
}

void stale_doubt_check(const struct run *run, uint16_t workload, sim_time within, struct check_result *result) {
    if (claimed_holds(run->scenario, "linearizable") ||
        claims_age(run->scenario, run->scenario->workloads[workload].target, (double)within / 1e9)) {
        return;
    }
    const struct interval always = {0, SIM_NEVER};
    const struct window window = {.intervals = &always, .count = 1};
    const struct stale_ceiling ceiling = stale_ceiling_find(run->measures, &window, workload, FILTER_ANY, OLDEST);
    if (stale_ceiling_is_far(ceiling.least_share, ceiling.most_share) && ceiling.most_age > within) {
        char age[NUMBER_BYTES];
        result->verdict = VERDICT_INCONCLUSIVE;
        verdict_add(result, "a value may have been outdated for up to %s: " STALE_CEILING_REASON,
                    units_print_duration(age, sizeof age, (double)ceiling.most_age / 1e9));
    }
}
