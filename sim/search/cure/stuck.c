/* An outage that never ends can be a deadlock of the model, which any setting that changes the timing would dodge. The
 * run itself cannot tell, because it may be too short or overloaded. So it gets the tests with which a hunt accuses a
 * model: more time, and a fresh cluster that has only the lasting faults. */
#include "sim/search/cure/cure_runs.h"

#include "sim/check/progress/majority.h"
#include "sim/diagnose/curable.h"
#include "sim/host/workers.h"
#include "sim/scenario/derive.h"
#include "sim/search/trial/excuse.h"

static bool has_open_outage(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->fact.kind == FINDING_OUTAGE && it->fact.is_bound) {
            return true;
        }
    }
    return false;
}

static struct change demand_service(struct arena *arena, const struct scenario *scenario) {
    const sim_time timeout = majority_rule(&scenario->systems[scenario->workloads[0].target]).timeout;
    const sim_time more = 10 * (timeout > SIM_SECOND ? timeout : SIM_SECOND); /* than the check allows */
    struct change change = {.words = "", .products = ""};
    change_add_set(arena, &change, "expect=[{\"check\":\"" CURE_STUCK_CHECK "\"}]");
    change_add_set(arena, &change, arena_format(arena, "duration=%s", change_time(arena, scenario->duration + more)));
    return change;
}

static int try_claim(void *context, uint64_t task, struct text *out) {
    const struct cure_search *search = context;
    (void)task;
    struct scenario *longer =
        derive_with_settings(search->goal.scenario, search->stuck_run.sets, search->stuck_run.set_count, NULL);
    if (longer != NULL) {
        enum excuse excuse;
        trial_watch();
        const struct trial trial =
            excuse_trial(longer, &(struct excuse_options){.has_ending = true, .has_own_clients = true}, &excuse);
        if (excuse == EXCUSE_NONE && trial.is_unserved) {
            text_add(out, "stuck");
        }
    }
    scenario_free(longer);
    return 0;
}

static bool take_claim(void *context, const struct worker_result *result) {
    struct cure_search *search = context;
    search->is_stuck = result->length > 0;
    return true;
}

/* A copy that is too slow for a limit also keeps a majority from serving, but a setting does mend that. */
void cure_look_for_deadlock(struct cure_search *search, const struct cure_result *own) {
    const bool is_suspect = has_open_outage(&own->report.findings) && !own->has_leader && !own->lacks_copy;
    if (is_suspect && curable_is_guaranteed(search->goal.scenario, check_find(CURE_STUCK_CHECK))) {
        search->stuck_run = demand_service(&search->arena, search->goal.scenario);
        workers_run(1, 1, try_claim, take_claim, search);
    }
}
