#include "sim/ext/explore/search/explore.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/explore/search/explore_internal.h"
#include "sim/machine/inspect/own_invariants.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static bool is_asked_by_clients(const struct run *run, node_id node) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].target == cluster_system_of(run->cluster, node)) {
            return true;
        }
    }
    return false;
}

static void note_probe(void *context, const struct probe *probe) {
    struct explorer *explorer = context;
    struct explored *explored = explorer->explored;
    explored->has_come_far = explored->has_come_far || probe->kind == PROBE_DECIDE || probe->kind == PROBE_COMMIT ||
                             probe->kind == PROBE_ENTER || (probe->kind == PROBE_ROLE && probe->a == ROLE_LEADER);
    explored->has_elections = explored->has_elections || (probe->kind == PROBE_ROLE && probe->a == ROLE_CANDIDATE &&
                                                          is_asked_by_clients(explorer->run, probe->node));
    if (probe->kind != PROBE_MEASURE && (INVARIANT_PROMISE_PROBES >> probe->kind & 1) == 0) {
        const uint64_t words[] = {(uint64_t)probe->node << 32 | probe->kind, probe->a, probe->b, probe->c};
        explorer->probes = hash_words(explorer->probes, words, 4);
    }
    if (explorer->line != NULL) {
        explore_tell_probe(explorer, probe);
    }
}

/* The scenario need not expect the invariant. But its claim may exclude these parameters. */
static void note_violation(void *context, const char *invariant) {
    const struct run *run = ((const struct explorer *)context)->run;
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        const struct own_verdict *verdict = cluster_own_verdict(run->cluster, i, invariant);
        if (verdict != NULL && verdict->problem != NULL && explore_judges_own(&run->scenario->systems[i], invariant)) {
            world_stop(run->world);
        }
    }
}

/* If a worker crashes, this process searches again alone, so that a model that crashes is reported as in any run. */
static void search(struct explorer *explorer) {
    const struct explored before = *explorer->explored;
    explore_search(explorer);
    if (explorer->end == SEARCH_FAILED) {
        *explorer->explored = before;
        explorer->jobs = 1;
        explore_search(explorer);
    }
}

/* A failing path. */
struct failure {
    struct choice path[EXPLORE_STEPS];
    uint32_t length, made; /* number of all steps, and of those that were not urgent */
    bool is_repeatable;    /* one process found it, within a limit on its length */
};

static void keep_failure(const struct explorer *explorer, struct failure *failure) {
    *failure = (struct failure){.length = explorer->path_length,
                                .is_repeatable = !explorer->was_shared && explorer->most != UINT32_MAX};
    memcpy(failure->path, explorer->path, sizeof failure->path);
    for (uint32_t i = 0; i < failure->length; i++) {
        failure->made += !failure->path[i].is_urgent;
    }
}

static void search_within(struct explorer *explorer, uint32_t most, struct failure *failure) {
    explorer->most = most;
    explorer->explored->states = 0;
    search(explorer);
    if (explorer->end == SEARCH_FOUND) {
        keep_failure(explorer, failure);
    }
}

/* The first failing execution found may be long. To find the shortest, this tries all executions again, with a growing
 * limit on their length. A single process does the last search, so that the reported steps are always the same. */
static void find_shortest(struct explorer *explorer) {
    struct explored *explored = explorer->explored;
    const struct explored before = *explored;
    struct failure failure;
    keep_failure(explorer, &failure);
    explorer->end = SEARCH_GOES_ON;
    for (uint32_t most = 1; most < failure.made && explorer->end == SEARCH_GOES_ON; most++) {
        search_within(explorer, most, &failure);
    }
    bool is_shortest = explorer->end != SEARCH_GAVE_UP;
    if (is_shortest && !failure.is_repeatable) {
        explorer->jobs = 1;
        search_within(explorer, failure.made, &failure);
    }
    explore_path_cut(explorer, 0);
    memcpy(explorer->path, failure.path, sizeof failure.path);
    explorer->path_length = failure.length;
    *explored = before;
    explored->is_shortest = is_shortest;
}

/* The effect of a reply depends on the receiver's open calls, and the sender's state does not show those. */
static bool has_calls_between_systems(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (scenario->systems[i].use_count > 0) {
            return true;
        }
    }
    return false;
}

/* Without clients, two nodes that have done nothing cannot be told apart. */
static bool has_equal_nodes(const struct scenario *scenario, const struct explore_options *options) {
    const struct system_config *system = &scenario->systems[0];
    return (options->without & EXPLORE_EQUALS) == 0 && options->bounds.operations == 0 &&
           options->bounds.changes == 0 && scenario->system_count == 1 && system->model->has_equal_nodes != NULL &&
           system->model->has_equal_nodes(system->params);
}

static struct explorer *explorer_new(const struct scenario *plain, const struct explore_options *options,
                                     struct explored *explored) {
    assert(plain->node_count <= EXPLORE_NODES);
    struct explorer *explorer = memory_new(1, sizeof *explorer);
    explorer->run = evaluation_begin(
        plain, &(struct run_options){.checks = CHECKS_NO_CLAIMS | CHECKS_ALL_LAWS, .stop_at_violation = true},
        &evaluation_of_rows);
    explorer->options = options;
    explorer->explored = explored;
    explorer->node_count = plain->node_count;
    explorer->longest = options->bounds.steps > 0 ? options->bounds.steps : EXPLORE_STEPS;
    explorer->most = UINT32_MAX;
    explorer->has_own_invariants = explore_has_own_invariants(plain);
    explorer->judges_history = explore_judges_history(plain, &options->bounds);
    cluster_observe(explorer->run->cluster,
                    (struct cluster_observer){.context = explorer, .probe = note_probe, .violated = note_violation});
    return explorer;
}

static void explorer_free(struct explorer *explorer) {
    explore_path_free(explorer);
    effects_free(explorer->effects);
    run_free(explorer->run);
    free(explorer);
}

void explore_scenario(const struct scenario *scenario, const struct explore_options *options,
                      struct explored *explored) {
    struct plain_scenario plain;
    explore_simplify(scenario, &plain);
    *explored = (struct explored){.is_merged = true};
    struct explorer *explorer = explorer_new(&plain.scenario, options, explored);
    explorer->jobs = options->came_to == NULL ? options->jobs : 1;
    explorer->has_equals = has_equal_nodes(scenario, options);
    /* What an invariant remembers does not follow from the effects at single nodes. */
    if (explore_saves(explorer, EXPLORE_EFFECTS) && !has_calls_between_systems(scenario) &&
        !explore_has_own_memories(scenario)) {
        explorer->effects = effects_new();
    }
    struct snapshot *start = run_save(explorer->run, NULL);
    explore_path_begin(explorer);
    search(explorer);
    explored->is_exhausted = explorer->end == SEARCH_GOES_ON && !explored->was_cut;
    explored->is_whole = explored->is_exhausted && explored->mispredicted == 0;
    if (explorer->end == SEARCH_FOUND) {
        find_shortest(explorer);
        explore_retrace(explorer, start);
    }
    explorer_free(explorer);
    explore_free_simplified(&plain);
}

void explore_schedules(const struct scenario *scenario, const struct explore_options *options,
                       struct explored *explored) {
    assert(explored->step_count == 0);
    struct plain_scenario plain;
    explore_simplify(scenario, &plain);
    struct explorer *explorer = explorer_new(&plain.scenario, options, explored);
    const struct snapshot *start = run_save(explorer->run, NULL);
    explored->schedule_bounds = options->bounds;
    explore_try_schedules(explorer, start);
    if (explorer->end == SEARCH_FOUND) {
        explored->is_of_schedule = true;
        explored->is_whole = explored->is_shortest = false;
        explore_retrace(explorer, start);
    }
    explorer_free(explorer);
    explore_free_simplified(&plain);
}
