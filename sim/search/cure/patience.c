/* A system can meet stalls in two ways: it replaces the stalled leader sooner, or everybody waits for it. The second
 * way needs a longer deadline, so it is no cure. But a reader should know it, and so it is tried here. */
#include "sim/search/cure/cure_runs.h"

#include "sim/analysis/design_facts.h"
#include "sim/base/memory.h"
#include "sim/scenario/common_name.h"
#include "sim/scenario/model_traits.h"
#include "sim/search/cure/restate.h"

#include <stdlib.h>

enum { PATIENCE_SEEDS = 5 };

/* 0: there is none, or a fault is of another kind or has no fixed length. */
static sim_time longest_stall(const struct scenario *scenario) {
    sim_time longest = 0;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        const bool stalls = it->kind == FAULT_PAUSE || it->kind == FAULT_STALL_DISK;
        if (!stalls || it->length >= scenario->duration || it->drawn_length != NULL || it->schedule == FAULT_RANDOM) {
            return 0;
        }
        longest = it->length > longest ? it->length : longest;
    }
    return longest;
}

static struct change write_change(struct arena *arena, const struct scenario *scenario, sim_time timeout,
                                  sim_time deadline) {
    const struct system_config *system = &scenario->systems[scenario->workloads[0].target];
    const struct traits traits = {.model = system->model, .params = system->params};
    const char *name =
        traits_parameter(system->model, traits_next(&traits, TRAIT_ELECTION_TIMEOUT, NULL)->parameter)->name;
    const bool is_range = traits_parameter(system->model, name)->type == PARAM_DURATION_RANGE;
    const char *least = change_time(arena, timeout);
    const char *value =
        is_range ? arena_format(arena, "[\"%s\",\"%s\"]", least, change_time(arena, 2 * timeout)) : least;
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *given = common_name_given(json_get(json_get(json_get(written, "systems"), system->name), "params"),
                                           system->model->name, name);
    struct change change = {
        .words = arena_format(arena, "%s %s", name, least), .products = "", .system = scenario->workloads[0].target};
    change_add_set(
        arena, &change,
        arena_format(arena, "systems.%s.params.%s=%s", system->name, given != NULL ? given->string : name, value));
    cJSON_Delete(written);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].policy.deadline < deadline) {
            change_add_set(arena, &change,
                           arena_format(arena, "%s.deadline=%s", change_workload_path(arena, &scenario->workloads[i]),
                                        change_time(arena, deadline)));
        }
    }
    if (change.set_count > 1) {
        change.words = arena_format(arena, "%s, and clients' deadline %s", change.words, change_time(arena, deadline));
    }
    return restate_change(arena, scenario, &change) ? change : (struct change){.set_count = 0};
}

static bool only_waits(const struct cure_result *result) {
    const struct run_cells *cells = &result->report.cells;
    double asked = 0;
    for (uint32_t i = 0; i < cells->period_count; i++) {
        const struct cell total = cells_total(&cells->periods[i]);
        if (total.failed > total.waited) {
            return false;
        }
        asked += cells->periods[i].has_touched ? total.asked : 0;
    }
    return result->exists && result->elections == 0 && asked > 0;
}

/* False: the product allows no such timeout, or it does not work. */
static bool try_timeout(struct cure_search *search, sim_time stall, sim_time timeout) {
    const struct scenario *scenario = search->goal.scenario;
    struct patience patience = {write_change(&search->arena, scenario, timeout, change_round(2 * stall)), stall,
                                timeout, PATIENCE_SEEDS};
    struct scenario *changed =
        patience.change.set_count > 0 ? cure_search_apply(search, &patience.change, NULL, 0) : NULL;
    if (changed == NULL) {
        return false;
    }
    cure_wait_for_start(search, &patience.change, changed);
    scenario_free(changed);
    struct cure_run *runs = memory_new(PATIENCE_SEEDS, sizeof *runs);
    for (uint32_t i = 0; i < PATIENCE_SEEDS; i++) {
        runs[i] = (struct cure_run){.change = &patience.change, .seed = scenario->seed + i};
    }
    cure_runs_do(search, runs, PATIENCE_SEEDS);
    bool works = true;
    for (uint32_t i = 0; i < PATIENCE_SEEDS; i++) {
        works = works && only_waits(&runs[i].result);
    }
    if (works) {
        search->patience = patience;
    }
    free(runs);
    return works;
}

void cure_try_patience(struct cure_search *search) {
    const struct scenario *scenario = search->goal.scenario;
    const sim_time stall = longest_stall(scenario);
    const sim_time timeout = least_election_timeout(&scenario->systems[scenario->workloads[0].target]);
    if (timeout == 0 || stall < timeout || search->elections == 0 ||
        !finding_kinds[search->goal.finding.fact.kind].denies_service) {
        return;
    }
    if (!try_timeout(search, stall, 2 * stall)) { /* a leader may step down after only half of the timeout */
        try_timeout(search, stall, 4 * stall);
    }
}
