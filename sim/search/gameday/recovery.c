#include "sim/search/gameday/recovery.h"

#include "sim/analysis/service/counting.h"
#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/machine/fault/fault_kind.h"
#include "sim/measure/metric_name.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/guess.h"
#include "sim/search/gameday/used_systems.h"
#include "sim/search/trial/trial.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SLOWDOWN = 10, RECOVERED_PERCENT = 90 /* of the availability without faults */, PART_RECOVERED_PERCENT = 50 };

static const sim_time calm_time = 10 * SIM_SECOND, judged_time = 10 * SIM_SECOND;
static const double least_steady = 0.5;
static const double least_part_rate = 2; /* successes a second, for an endpoint to be judged alone */

const char *recovery_kind_name(enum recovery_kind kind) {
    static const char *const names[] = {"steady", "down", "late", "slow", "paused"};
    return names[kind];
}

/* ---- The faults ---- */

static sim_time longer_timeout(sim_time longest, const struct call_policy *policy) {
    sim_time timeout = policy != NULL ? policy->retries.timeout : SIM_NEVER;
    return timeout != SIM_NEVER && timeout > longest ? timeout : longest;
}

/* One second, or twice as long as any caller waits for an attempt. */
static sim_time delay_of(const struct scenario *scenario, uint32_t system) {
    uint32_t called = scenario->pods[system].balancer != UINT32_MAX ? scenario->pods[system].balancer : system;
    sim_time longest = SIM_SECOND / 2;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        for (uint32_t k = 0; k < scenario->systems[i].use_count; k++) {
            const struct use_config *use = &scenario->systems[i].uses[k];
            longest = use->system == called ? longer_timeout(longest, use->policy) : longest;
        }
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        longest =
            scenario->workloads[i].target == called ? longer_timeout(longest, &scenario->workloads[i].policy) : longest;
    }
    return 2 * (longest < RECOVERY_FAULT_TIME ? longest : RECOVERY_FAULT_TIME);
}

/* In a design of services, a store's first node stands for any. */
static bool loses_leader(const struct scenario *scenario, uint32_t system) {
    return scenario->systems[system].model->has_leader && scenario->systems[system].nodes > 1 &&
           scenario->design == NULL;
}

static void add_case(const struct scenario *scenario, struct recovery *recovery, enum recovery_kind kind,
                     uint32_t system) {
    const struct system_config *config = &scenario->systems[system];
    char delay[32];
    recovery->cases = memory_grow(recovery->cases, recovery->count, sizeof *recovery->cases);
    struct recovery_case *one = &recovery->cases[recovery->count++];
    *one = (struct recovery_case){.kind = kind, .system = system, .seed = UINT64_MAX};
    if (kind == RECOVERY_CRASH && loses_leader(scenario, system)) {
        snprintf(one->words, sizeof one->words, "the leader of %.130s is down", config->name);
    } else if (kind == RECOVERY_CRASH) {
        snprintf(one->words, sizeof one->words, "%s%.130s is down", config->nodes > 1 ? "a node of " : "",
                 config->name);
    } else if (kind == RECOVERY_DELAY) {
        snprintf(one->words, sizeof one->words, "messages from %.128s are %s late", config->name,
                 units_print_duration(delay, sizeof delay, (double)delay_of(scenario, system) / 1e9));
    } else if (kind == RECOVERY_SLOW) {
        snprintf(one->words, sizeof one->words, "%.130s is %d times slower", config->name, SLOWDOWN);
    } else if (kind == RECOVERY_PAUSE) {
        snprintf(one->words, sizeof one->words, "%.130s is paused", config->name);
    } else {
        snprintf(one->words, sizeof one->words, "no fault");
    }
}

/* A Kubernetes Service is not a machine, so it has no faults of its own. A slow node waits no longer than a fast one,
 * so a service that waits is paused. */
static void add_faults(const struct scenario *scenario, struct recovery *recovery) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        if (scenario_pods_behind(scenario, i) != UINT32_MAX || !recovery->is_used[i]) {
            continue;
        }
        add_case(scenario, recovery, RECOVERY_CRASH, i);
        add_case(scenario, recovery, RECOVERY_DELAY, i);
        if (system->has_key_service || system->has_costs ||
            dist_mean(system->has_request_service ? &system->request_service : &system->service) > 0 ||
            system->has_compute_step) {
            add_case(scenario, recovery, RECOVERY_SLOW, i);
        }
        if (system->has_wait_step) {
            add_case(scenario, recovery, RECOVERY_PAUSE, i);
        }
    }
}

/* ---- A case as a scenario ---- */

static struct interval fault_interval(const struct scenario *scenario) {
    return (struct interval){scenario->warmup + calm_time, scenario->warmup + calm_time + RECOVERY_FAULT_TIME};
}

static struct interval judged_interval(const struct scenario *scenario) {
    sim_time from = fault_interval(scenario).until + RECOVERY_WAIT;
    return (struct interval){from, from + judged_time};
}

/* The run must be long enough for the judged operations to end. */
static sim_time duration_of(const struct scenario *scenario) {
    sim_time longest = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        sim_time deadline = scenario->workloads[i].policy.deadline;
        longest = deadline > longest ? deadline : longest;
    }
    return judged_interval(scenario).until + (longest < RECOVERY_WAIT ? longest : RECOVERY_WAIT);
}

static cJSON *new_fault(const struct scenario *scenario, const struct recovery_case *one) {
    const char *system = scenario->systems[one->system].name;
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", recovery_kind_name(one->kind));
    json_set_time(fault, "at", fault_interval(scenario).from);
    json_set_time(fault, "for", RECOVERY_FAULT_TIME);
    if (one->kind == RECOVERY_CRASH) {
        struct text node = {0};
        text_add(&node, "%s/%s", system, loses_leader(scenario, one->system) ? "leader" : "1");
        cJSON_AddStringToObject(fault, fault_kinds[FAULT_CRASH].name, node.bytes);
        text_free(&node);
    } else if (one->kind == RECOVERY_DELAY) {
        cJSON *degrade = cJSON_AddObjectToObject(fault, fault_kinds[FAULT_DEGRADE].name);
        cJSON_AddStringToObject(degrade, "from", system);
        json_set_time(degrade, "delay", delay_of(scenario, one->system));
    } else if (one->kind == RECOVERY_PAUSE) {
        cJSON_AddStringToObject(fault, fault_kinds[FAULT_PAUSE].name, system);
    } else {
        cJSON *slow = cJSON_AddObjectToObject(fault, fault_kinds[FAULT_SLOW_NODE].name);
        cJSON_AddStringToObject(slow, "of", system);
        cJSON_AddNumberToObject(slow, "times", SLOWDOWN);
    }
    return fault;
}

static cJSON *new_expectation(const struct scenario *scenario, const struct recovery_goal *goal) {
    cJSON *expectation = cJSON_CreateObject();
    cJSON_AddStringToObject(expectation, "metric", goal->metric);
    cJSON *window = cJSON_AddObjectToObject(expectation, "window");
    json_set_time(window, "from", judged_interval(scenario).from);
    json_set_time(window, "to", judged_interval(scenario).until);
    cJSON_AddNumberToObject(expectation, "at_least", goal->least);
    return expectation;
}

void recovery_write(const struct scenario *scenario, const struct recovery *recovery, const struct recovery_case *one,
                    uint64_t seed, struct text *out) {
    cJSON *tree = derive_tree(scenario);
    char text[300];
    derive_drop(tree, KEY_DESCRIPTION | KEY_FAULTS | KEY_EXPECTATIONS);
    snprintf(text, sizeof text, "For %d s, %s", (int)(RECOVERY_FAULT_TIME / SIM_SECOND), one->words);
    cJSON_ReplaceItemInObjectCaseSensitive(tree, "title", cJSON_CreateString(text));
    json_set_time(tree, "duration", duration_of(scenario));
    derive_set_seed(tree, seed);
    if (one->kind != RECOVERY_NO_FAULT) {
        cJSON_AddItemToArray(cJSON_AddArrayToObject(tree, "faults"), new_fault(scenario, one));
        cJSON_AddItemToArray(cJSON_AddArrayToObject(tree, "expect"),
                             new_expectation(scenario, &recovery->goals[one->goal]));
        derive_mark_failure(tree);
    }
    guesses_keep_unchanged(tree, scenario->resolved);
    json_print(tree, out);
    text_add(out, "\n");
    cJSON_Delete(tree);
}

bool recovery_is_expected(const struct scenario *scenario, const struct expectation *expectation) {
    bool is_after = expectation->kind == EXPECT_METRIC && metric_is_availability_of_kind(expectation->subject) &&
                    expectation->window == NULL && scenario->fault_count > 0;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault_config *fault = &scenario->faults[i];
        is_after = is_after && fault->schedule == FAULT_ONCE && fault->length <= expectation->from - fault->at;
    }
    return is_after;
}

/* ---- One run ---- */

struct trying {
    const struct scenario *scenario;
    const struct model_list *models;
    const struct gameday_options *options;
    struct recovery *recovery;
    uint32_t first; /* case */
    uint64_t seeds, done, runs;
    bool ends_at_collapse;
    uint32_t *ended; /* by case from `first` on: its runs that have ended */
};

/* After it, a worker sends one flag for each system, for used_systems_mark. */
struct recovery_found {
    uint32_t goal;
    double during, after, served, served_after;
    char problem[300];
    struct recovery_goal goals[RECOVERY_MOST_GOALS]; /* of a run without a fault */
    uint32_t goal_count;
};

static double value_in(const struct run *run, const char *metric, struct interval interval) {
    double value = 0;
    return measures_value(run->measures, metric, &(struct window){.intervals = &interval, .count = 1}, &value) ? value
                                                                                                               : -1;
}

static double percent_of(int percent, double availability) {
    return (int)(percent * availability) / 100.0;
}

/* Whether `metric`, an availability, is that of operations of which enough succeed. */
static bool is_frequent(const struct run *run, const char *metric) {
    return value_in(run, metric_with_statistic(metric, "throughput").name, judged_interval(run->scenario)) >=
           least_part_rate;
}

/* The first goal is the availability of the first kind of operation that clients send. */
static void choose_goals(const struct run *run, struct recovery_found *finding) {
    for (uint32_t i = 0; i < measures_metric_count(run->measures) && finding->goal_count < RECOVERY_MOST_GOALS; i++) {
        const char *name = measures_metric_name(run->measures, i);
        struct recovery_goal *goal = &finding->goals[finding->goal_count];
        if (metric_is_availability_of_kind(name) && strlen(name) < sizeof goal->metric &&
            (finding->goal_count == 0 ? value_in(run, name, fault_interval(run->scenario)) >= 0
                                      : is_frequent(run, name))) {
            snprintf(goal->metric, sizeof goal->metric, "%s", name);
            goal->least = percent_of(PART_RECOVERED_PERCENT, value_in(run, name, judged_interval(run->scenario)));
            finding->goal_count++;
        }
    }
}

/* An endpoint that gets no requests afterwards has not collapsed for that reason. */
static uint32_t find_missed(const struct run *run, const struct recovery *recovery) {
    for (uint32_t i = 0; i < recovery->goal_count; i++) {
        double after = value_in(run, recovery->goals[i].metric, judged_interval(run->scenario));
        if (after < recovery->goals[i].least && (i == 0 || after >= 0)) {
            return i;
        }
    }
    return 0;
}

static double served_share(const struct period_cells *period) {
    const struct cell total = cells_total(period);
    return total.asked > 0 ? 1 - cell_failed_share(&total) : -1;
}

static void find_served_shares(const struct run *run, struct recovery_found *finding) {
    const struct interval judged = judged_interval(run->scenario);
    struct run_requests requests;
    struct period_cells *afterwards = memory_new(1, sizeof *afterwards);
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    struct run_cells *cells = memory_new(1, sizeof *cells);
    choice_setting_add(setting, run->scenario);
    cells_of_finished(run, setting, cells, &requests);
    counting_fill(&requests, &(struct period_times){.during = judged, .blamed = judged}, afterwards);
    finding->served = served_share(&cells->periods[run->scenario->fault_count > 0 ? 1 : NORMAL_PERIOD]);
    finding->served_after = served_share(afterwards);
    requests_free(&requests);
    free(afterwards);
    free(cells);
    free(setting);
}

static void judge_run(const struct run *run, const struct recovery *recovery, struct recovery_found *finding) {
    bool has_fault = run->scenario->fault_count > 0;
    if (has_fault) {
        finding->goal = find_missed(run, recovery);
    } else {
        choose_goals(run, finding);
    }
    const char *metric = has_fault ? recovery->goals[finding->goal].metric : finding->goals[0].metric;
    find_served_shares(run, finding);
    finding->during = metric[0] != '\0' ? value_in(run, metric, fault_interval(run->scenario)) : -1;
    finding->after = metric[0] != '\0' ? value_in(run, metric, judged_interval(run->scenario)) : -1;
}

static int try_case(void *context, uint64_t task, struct text *out) {
    static const char *const no_guesses[] = {"guesses=[]"}; /* checking them again would only take time */
    const struct trying *trying = context;
    const struct scenario_options reading = {.models = trying->models, .sets = no_guesses, .set_count = 1};
    struct recovery_found finding = {0};
    struct text text = {0}, errors = {0};
    bool *is_used = memory_new(trying->scenario->system_count, sizeof *is_used);
    recovery_write(trying->scenario, trying->recovery, &trying->recovery->cases[trying->first + task / trying->seeds],
                   trying->options->first + task % trying->seeds, &text);
    struct scenario *scenario = scenario_parse(text.bytes, text.length, trying->scenario->path, &reading, &errors);
    if (scenario != NULL) {
        trial_watch();
        struct run *run = evaluate(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
        judge_run(run, trying->recovery, &finding);
        used_systems_mark(run, is_used);
        run_free(run);
    } else {
        snprintf(finding.problem, sizeof finding.problem, "%.*s", (int)strcspn(errors.bytes, "\n"), errors.bytes);
    }
    text_add_bytes(out, (const char *)&finding, sizeof finding);
    text_add_bytes(out, (const char *)is_used, trying->scenario->system_count * sizeof *is_used);
    scenario_free(scenario);
    free(is_used);
    text_free(&text);
    text_free(&errors);
    return 0;
}

/* ---- All runs ---- */

/* Results arrive in any order. */
static void note_finding(struct recovery *recovery, struct recovery_case *one, uint64_t seed,
                         const struct recovery_found *finding) {
    bool has_collapsed = one->kind != RECOVERY_NO_FAULT && finding->after < recovery->goals[finding->goal].least;
    bool is_lower =
        one->seed == UINT64_MAX || finding->after < one->after || (finding->after == one->after && seed < one->seed);
    bool is_first = has_collapsed ? one->collapsed == 0 || seed <= one->seed : one->collapsed == 0 && seed <= one->seed;
    if (one->kind == RECOVERY_NO_FAULT ? is_lower : is_first) {
        one->seed = seed;
        one->goal = finding->goal;
        one->served = finding->served;
        one->served_after = finding->served_after;
        one->during = finding->during;
        one->after = finding->after;
    }
    if (one->kind == RECOVERY_NO_FAULT && is_lower) {
        memcpy(recovery->goals, finding->goals, sizeof recovery->goals);
        recovery->goal_count = finding->goal_count;
    }
    one->collapsed += has_collapsed;
}

/* The first case that collapses, once that is certain: the result must not depend on which worker is faster. */
static const struct recovery_case *first_collapse(const struct trying *trying) {
    for (uint32_t i = trying->first; i < trying->recovery->count; i++) {
        if (trying->recovery->cases[i].collapsed > 0) {
            return &trying->recovery->cases[i];
        }
        if (trying->ended[i - trying->first] < trying->seeds) {
            break;
        }
    }
    return NULL;
}

static bool record_case(void *context, const struct worker_result *result) {
    struct trying *trying = context;
    struct recovery *recovery = trying->recovery;
    struct recovery_case *one = &recovery->cases[trying->first + result->task / trying->seeds];
    struct recovery_found finding = {0};
    if (result->length == sizeof finding + trying->scenario->system_count * sizeof(bool)) {
        memcpy(&finding, result->bytes, sizeof finding);
    } else {
        snprintf(finding.problem, sizeof finding.problem, "%s",
                 worker_lacked_memory(result) ? TOO_LITTLE_MEMORY
                 : result->note[0] != '\0'    ? result->note
                                              : strsignal(result->signal));
    }
    if (finding.problem[0] != '\0') {
        snprintf(recovery->problem, sizeof recovery->problem, "the run \"%.70s\" did not end: %s", one->words,
                 finding.problem);
        return false;
    }
    for (uint32_t i = 0; one->kind == RECOVERY_NO_FAULT && i < trying->scenario->system_count; i++) {
        recovery->is_used[i] = recovery->is_used[i] || result->bytes[sizeof finding + i] != 0;
    }
    note_finding(recovery, one, trying->options->first + result->task % trying->seeds, &finding);
    trying->ended[result->task / trying->seeds]++;
    if (trying->options->progress != NULL) {
        trying->options->progress(++trying->done, trying->runs, trying->first);
    }
    return !trying->ends_at_collapse || first_collapse(trying) == NULL;
}

static void try_cases(struct trying *trying, uint32_t first) {
    trying->first = first;
    trying->done = 0;
    trying->runs = (trying->recovery->count - first) * trying->seeds;
    trying->ended = memory_new(trying->recovery->count - first, sizeof *trying->ended);
    workers_run(trying->runs, trying->options->jobs, try_case, record_case, trying);
    free(trying->ended);
}

static void put_first(struct recovery *recovery, const struct recovery_case *likely) {
    for (uint32_t i = 2; likely != NULL && i < recovery->count; i++) {
        const struct recovery_case one = recovery->cases[i];
        if (one.kind == likely->kind && one.system == likely->system) {
            recovery->cases[i] = recovery->cases[1];
            recovery->cases[1] = one;
        }
    }
}

static struct recovery play(struct trying trying, const struct recovery_case *likely) {
    struct recovery recovery = {.is_used = memory_new(trying.scenario->system_count, sizeof *recovery.is_used)};
    trying.recovery = &recovery;
    trying.seeds = trying.options->last - trying.options->first + 1;
    add_case(trying.scenario, &recovery, RECOVERY_NO_FAULT, 0);
    try_cases(&trying, 0);
    recovery.is_steady = recovery.cases[0].after >= least_steady;
    recovery.goals[0].least = recovery.is_steady ? percent_of(RECOVERED_PERCENT, recovery.cases[0].after) : 0;
    if (recovery.is_steady && recovery.problem[0] == '\0' && stop_signal() == 0) {
        add_faults(trying.scenario, &recovery);
        put_first(&recovery, likely);
        try_cases(&trying, 1);
    }
    return recovery;
}

struct recovery recovery_run(const struct scenario *scenario, const struct model_list *models,
                             const struct gameday_options *options) {
    return play((struct trying){.scenario = scenario, .models = models, .options = options}, NULL);
}

struct recovery recovery_find_collapse(const struct scenario *scenario, const struct model_list *models,
                                       const struct gameday_options *options, const struct recovery_case *likely,
                                       const struct recovery_case **found) {
    struct recovery recovery = play(
        (struct trying){.scenario = scenario, .models = models, .options = options, .ends_at_collapse = true}, likely);
    *found = NULL;
    for (uint32_t i = 0; i < recovery.count && *found == NULL; i++) {
        *found = recovery.cases[i].collapsed > 0 ? &recovery.cases[i] : NULL;
    }
    return recovery;
}

void recovery_free(struct recovery *recovery) {
    free(recovery->cases);
    free(recovery->is_used);
    *recovery = (struct recovery){0};
}

static uint64_t rank_of(const struct scenario *scenario, const struct recovery_case *one) {
    bool has_pods = scenario->pods[one->system].namespace != NULL;
    return (uint64_t)one->collapsed * 8 + (has_pods ? 4 : 0) + (RECOVERY_PAUSE - one->kind);
}

const struct recovery_case *recovery_worst(const struct scenario *scenario, const struct recovery *recovery) {
    const struct recovery_case *worst = NULL;
    for (uint32_t i = 0; i < recovery->count; i++) {
        const struct recovery_case *one = &recovery->cases[i];
        worst =
            one->collapsed > 0 && (worst == NULL || rank_of(scenario, one) > rank_of(scenario, worst)) ? one : worst;
    }
    return worst;
}
