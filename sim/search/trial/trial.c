#include "sim/search/trial/trial.h"

#include "sim/check/progress/majority.h"
#include "sim/check/progress/progress.h"
#include "sim/check/progress/quorums.h"

#include "sim/check/checks.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/host/worker_process.h"
#include "sim/host/workers.h"
#include "sim/judge/vacuous.h"
#include "sim/machine/application.h"
#include "sim/machine/inspect/step_watcher.h"
#include "sim/machine/outside.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"
#include "sim/report/run_report.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/crash.h"
#include "sim/run/words/names.h"
#include "sim/scenario/derive.h"
#include "sim/search/trial/assertion_tally.h"
#include "sim/search/trial/quiet_time.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

void trial_watch(void) {
    crash_after(TRIAL_SECONDS, TRIAL_SECONDS * TRIAL_SLOWEST_MACHINE);
}

static bool has_judged_check(const struct run *run) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct check_result *result = &run->result->checks[i].result;
        if (result->verdict != VERDICT_INCONCLUSIVE && result->looked_at > 0 &&
            !vacuous_is_idle_check(run, &run->result->checks[i])) {
            return true;
        }
    }
    return false;
}

static bool is_answered(const struct run_expectation *one) {
    switch (one->expectation->kind) {
    case EXPECT_SOMETIMES:
        return one->verdict == VERDICT_HOLDS;
    case EXPECT_CHECK:
    case EXPECT_PACELC:
    case EXPECT_STAY:
    case EXPECT_LINES:
        return one->verdict != VERDICT_INCONCLUSIVE;
    default:
        return one->has_value;
    }
}

static uint64_t goals_judged(const struct run *run) {
    uint64_t judged = 0;
    for (uint32_t i = 0; i < run->result->expectation_count && i < 64; i++) {
        judged |= (uint64_t)is_answered(&run->result->expectations[run->result->expectation_count - 1 - i]) << i;
    }
    return judged;
}

/* The actual result: "found 98%". */
static void describe_found(const struct run_expectation *broken, struct trial *trial) {
    struct text result = {0};
    expectation_result(broken, &result);
    if (result.length > 0) {
        snprintf(trial->detail, sizeof trial->detail, "found %s", result.bytes);
    }
    text_free(&result);
}

struct run_options trial_options(const struct scenario *scenario, uint64_t checker_steps) {
    bool expects_violation = false, expects_more = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        expects_violation = expects_violation || scenario->expectations[i].is_violated;
        expects_more = expects_more || scenario->expectations[i].kind != EXPECT_CHECK;
    }
    return (struct run_options){.checks = scenario->script == NULL ? CHECKS_NO_CLAIMS : 0,
                                .stop_at_violation = !expects_violation || !expects_more,
                                .catches_assertions = true, /* a script need not name them */
                                .linear_steps = checker_steps};
}

static void note_programs(const struct run *run, struct trial *trial) {
    for (node_id id = 0; id < run->scenario->node_count; id++) {
        const struct member member = application_member_of(run->cluster, id);
        if (member.hidden_exits > 0 && trial->hidden_exits == 0) {
            snprintf(trial->detail, sizeof trial->detail, "%s %s", cluster_name(run->cluster, id), member.hidden_exit);
        }
        trial->hidden_exits += member.hidden_exits;
    }
    const struct outside_end end = outside_given_up(run->cluster);
    if (end.obstacle != OBSTACLE_NONE) {
        const int first_line = (int)strcspn(end.reason, "\n");
        trial->is_inconclusive = true;
        trial->has_bad_setup = end.obstacle == OBSTACLE_SETUP;
        snprintf(trial->open_check, sizeof trial->open_check, "the run");
        snprintf(trial->open_why, sizeof trial->open_why, "%.*s", first_line, end.reason);
        snprintf(trial->detail, sizeof trial->detail, "%.*s", first_line, end.reason);
    }
}

static void note_end(const struct run *run, struct trial *trial) {
    const struct scenario *scenario = run->scenario;
    if (scenario->workload_count == 0) {
        return;
    }
    const uint32_t last = scenario->workload_count - 1;
    const uint32_t system =
        majority_system(scenario->systems, scenario->system_count, scenario->workloads[last].target);
    trial->has_live_quorum = quorums_is_one_live(run->cluster, &scenario->systems[system]);
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        const bool is_of_end = (text_is_same(it->name, MAJORITY_CHECK) && it->workload == last) ||
                               text_has_word("convergence expiry", it->name);
        if (is_of_end && it->result.verdict == VERDICT_HOLDS) {
            trial->has_judged_end = true;
        }
    }
}

enum judged { JUDGES_BOUNDS, JUDGES_CHECKS /* and bounds */, JUDGES_FINDINGS /* and all that */ };

static struct trial read_trial(const struct run *run, bool has_checks, const struct run_finding *finding) {
    const struct scenario *scenario = run->scenario;
    struct trial trial = {.is_readable = true, .failed_at = -1, .seed = scenario->seed, .runs = 1, .expectation = -1};
    const struct run_check *check = has_checks ? run_first_failure(run) : NULL;
    sim_time healed;
    trial.fingerprint = has_checks ? fingerprint_of(run) : fingerprint_of_bound(fingerprint_bound(run));
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *open = &run->result->checks[i];
        if (open->result.verdict != VERDICT_INCONCLUSIVE) {
            check_set_add(&trial.checks_judged, open->name);
        }
        if (open->is_vacuous) {
            check_set_add(&trial.checks_empty, open->name);
        }
        const bool is_named = !trial.is_inconclusive || text_is_same(open->name, "assertion");
        if (open->result.verdict == VERDICT_INCONCLUSIVE && !open->is_vacuous && is_named) {
            trial.is_inconclusive = true;
            snprintf(trial.open_check, sizeof trial.open_check, "%s", open->name);
            const struct check_detail why = check_detail(run, open);
            snprintf(trial.open_why, sizeof trial.open_why, "%.*s", why.first_line, why.text);
        }
    }
    trial.lacks_chance = result_verdict(run->result) == VERDICT_INCONCLUSIVE;
    trial.is_untested = result_missing_evidence(run->result) != NULL;
    note_programs(run, &trial);
    note_end(run, &trial);
    assertion_tally_keep(run->cluster);
    trial.goals_judged = goals_judged(run);
    trial.is_judged = has_judged_check(run) || trial.goals_judged != 0;
    trial.reached = states_reached(run->states);
    trial.ended = run->ended;
    trial.calm = progress_is_healed(run->cluster, &healed) && healed <= run->ended ? run->ended - healed : -1;
    trial.events = run->events;
    trial.operations = load_history(run->load)->count;
    const struct load_ended ended = load_ended(run->load);
    trial.served = ended.ok;
    trial.unserved = ended.fail + ended.unknown;
    const struct failed_assertion *failed = cluster_failed_assertion(run->cluster);
    if (failed != NULL) {
        trial.fingerprint = fingerprint_of(run);
        trial.failed_at = failed->at;
        snprintf(trial.detail, sizeof trial.detail, "%s" CRASH_PLACE "%s", failed->report, failed->place);
    } else if (check != NULL) {
        trial.failed_at = check->result.at;
        trial.may_mend = quiet_time_may_mend(check) && !scenario_has_programs(scenario);
        trial.needs_clients = check_find(check->name)->needs == CHECK_NEEDS_RECOVERY;
        trial.is_timely = check_find(check->name)->is_timely;
        trial.is_overloaded = check->result.is_overloaded;
        trial.is_unserved = text_is_same(check->name, MAJORITY_CHECK);
        trial.is_of_load_test = strcmp(check->name, "tests-pass") == 0 && check->result.kind == VIOLATION_EXIT &&
                                application_member_of(run->cluster, check->result.events[0].who).is_load;
        trial.misses_bound = fingerprint_bound(run) != NULL;
        const struct check_detail detail = check_detail_with_names(run, check);
        snprintf(trial.detail, sizeof trial.detail, "%.*s", detail.first_line, detail.text);
    } else {
        const struct run_expectation *broken = has_checks ? fingerprint_expectation(run) : fingerprint_bound(run);
        trial.expectation = broken != NULL ? (int32_t)(broken->expectation - scenario->expectations) : -1;
        if (broken != NULL) {
            describe_found(broken, &trial);
        } else if (finding->fact.kind != FINDING_KINDS) {
            trial.fingerprint = fingerprint_of_finding(finding->fact.kind);
            snprintf(trial.detail, sizeof trial.detail, "%s", finding_words(finding).text);
        }
    }
    return trial;
}

struct trial trial_of_run(const struct run *run) {
    return read_trial(run, true, &(struct run_finding){.fact.kind = FINDING_KINDS});
}

static struct trial try_run(const struct scenario *scenario, uint64_t checker_steps, enum judged judged) {
    struct run_options options = trial_options(scenario, checker_steps);
    struct run *run = evaluate(scenario, &options, judged == JUDGES_FINDINGS ? NULL : &evaluation_of_rows);
    const struct run_finding finding =
        judged == JUDGES_FINDINGS ? run_report_failure_of(run) : (struct run_finding){.fact.kind = FINDING_KINDS};
    const struct trial trial = read_trial(run, judged != JUDGES_BOUNDS, &finding);
    run_free(run);
    return trial;
}

struct trial trial_of(const struct scenario *scenario, uint64_t checker_steps) {
    return try_run(scenario, checker_steps, JUDGES_CHECKS);
}

struct trial trial_of_bounds(const struct scenario *scenario, uint64_t checker_steps) {
    return try_run(scenario, checker_steps, JUDGES_BOUNDS);
}

struct ordered {
    const struct scenario *scenario; /* used instead of a scenario text */
    const char *text;
    size_t length;
    const struct trial_order *order;
    uint32_t shares;  /* the seeds are divided into this many ranges, one for each task */
    uint32_t decider; /* the first share that is known to end the search; at first the last one */
    bool is_done[MOST_WORKERS];
    struct trial trial; /* of the decider, once that is done */
};

/* Run 0 has the scenario's own seed. */
static uint64_t first_run_of(const struct ordered *ordered, uint64_t share) {
    return (ordered->order->more + 1) * share / ordered->shares;
}

static bool is_wanted(const struct ordered *ordered, const struct trial *trial) {
    const struct fingerprint *wanted = ordered->order->wanted;
    return wanted == NULL ? trial->fingerprint.text[0] != '\0' : fingerprint_is_same(wanted, &trial->fingerprint);
}

static int work(void *context, uint64_t task, struct text *out) {
    struct ordered *ordered = context;
    const enum judged judged = ordered->order->judges_findings ? JUDGES_FINDINGS : JUDGES_CHECKS;
    if (ordered->scenario != NULL) {
        trial_watch();
        struct trial only = try_run(ordered->scenario, 0, judged);
        text_add_bytes(out, (const char *)&only, sizeof only);
        return 0;
    }
    struct text errors = {0};
    struct scenario_options options = {.models = ordered->order->models};
    struct scenario *scenario = scenario_parse(ordered->text, ordered->length, "trial.json", &options, &errors);
    struct trial trial;
    memset(&trial, 0, sizeof trial);
    trial.failed_at = -1;
    trial.expectation = -1;
    for (uint64_t i = first_run_of(ordered, task); scenario != NULL && i < first_run_of(ordered, task + 1); i++) {
        trial_watch();
        scenario->seed = i > 0 ? i : scenario->seed;
        if (ordered->order->has_quiet_time) {
            trial = quiet_time_trial(scenario, ordered->order->checker_steps);
        } else {
            trial = try_run(scenario, ordered->order->checker_steps, judged);
        }
        trial.runs = i + 1;
        if (is_wanted(ordered, &trial)) {
            break;
        }
    }
    text_add_bytes(out, (const char *)&trial, sizeof trial);
    return 0;
}

static const struct trial no_trial = {.failed_at = -1, .expectation = -1};

static struct trial trial_of_worker(const struct worker_result *result) {
    struct trial trial = no_trial;
    if (worker_lacked_memory(result)) {
        trial = (struct trial){.is_readable = true,
                               .is_inconclusive = true,
                               .lacks_memory = true,
                               .failed_at = -1,
                               .expectation = -1,
                               .runs = 1};
        snprintf(trial.open_check, sizeof trial.open_check, "the run");
        snprintf(trial.open_why, sizeof trial.open_why, TOO_LITTLE_MEMORY);
    } else if (result->status < 0) {
        trial = (struct trial){.is_readable = true,
                               .failed_at = -1,
                               .expectation = -1,
                               .runs = 1,
                               .fingerprint = fingerprint_of_crash(result->signal, result->note)};
        snprintf(trial.detail, sizeof trial.detail, "%s", result->note);
    } else if (result->length == sizeof trial) {
        memcpy(&trial, result->bytes, sizeof trial);
    }
    return trial;
}

static bool is_decided(const struct ordered *ordered) {
    for (uint32_t share = 0; share <= ordered->decider; share++) {
        if (!ordered->is_done[share]) {
            return false;
        }
    }
    return true;
}

/* One process that runs all seeds in order would end with the first wanted failure, or the first crash. */
static bool receive_trial(void *context, const struct worker_result *result) {
    struct ordered *ordered = context;
    const struct trial trial = trial_of_worker(result);
    const bool ends_search = result->length != sizeof trial || is_wanted(ordered, &trial);
    assert(result->task < ordered->shares);
    ordered->is_done[result->task] = true;
    if (result->task == ordered->decider || (result->task < ordered->decider && ends_search)) {
        ordered->decider = (uint32_t)result->task;
        ordered->trial = trial;
    }
    return !is_decided(ordered);
}

static struct trial run_ordered(struct ordered *ordered) {
    const struct trial_order *order = ordered->order;
    const uint32_t workers = order->workers < MOST_WORKERS ? order->workers : MOST_WORKERS;
    ordered->shares = workers == 0 ? 1 : workers <= order->more ? workers : (uint32_t)order->more + 1;
    ordered->decider = ordered->shares - 1;
    workers_run(ordered->shares, ordered->shares, work, receive_trial, ordered);
    return is_decided(ordered) ? ordered->trial : no_trial; /* a signal may have stopped it */
}

struct trial trial_of_scenario(const struct scenario *scenario, bool judges_findings) {
    const struct trial_order order = {.judges_findings = judges_findings};
    return run_ordered(&(struct ordered){.scenario = scenario, .order = &order});
}

struct trial trial_run_seeds(const char *text, size_t length, const struct trial_order *order) {
    return run_ordered(&(struct ordered){.text = text, .length = length, .order = order});
}

struct trial trial_run(const char *text, size_t length, const struct model_list *models) {
    const struct trial_order order = {.models = models, .checker_steps = TRIAL_CHECKER_STEPS};
    return trial_run_seeds(text, length, &order);
}

/* ---- Claims ---- */

struct claim_search {
    const struct scenario *scenario;
    char check[FINGERPRINT_BYTES]; /* empty: no claim is the run's failure */
};

static int find_broken_claim(void *context, uint64_t task, struct text *out) {
    (void)task;
    const struct claim_search *search = context;
    trial_watch();
    struct run *run =
        evaluate(search->scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS, .stop_at_violation = true},
                 &evaluation_of_rows);
    const struct run_check *failure = run_first_failure(run);
    text_add(out, "%s", failure != NULL && failure->is_claim ? failure->name : "");
    run_free(run);
    return 0;
}

static bool receive_claim(void *context, const struct worker_result *result) {
    struct claim_search *search = context;
    if (result->status == 0 && result->length > 0) {
        snprintf(search->check, sizeof search->check, "%.*s", (int)result->length, result->bytes);
    }
    return true;
}

struct scenario *trial_expect_broken_claim(const struct scenario *scenario) {
    struct claim_search search = {.scenario = scenario};
    if (!claimed_is_unknown(scenario)) {
        workers_run(1, 1, find_broken_claim, receive_claim, &search);
    }
    if (search.check[0] == '\0') {
        return NULL;
    }
    cJSON *root = derive_tree(scenario);
    derive_add_check(root, search.check);
    struct scenario *expecting = derive_read(scenario, root, NULL);
    cJSON_Delete(root);
    return expecting;
}

/* ---- After the failure ---- */

void trial_expect_only(const struct trial *trial, const struct scenario *scenario, cJSON *root) {
    char check[FINGERPRINT_BYTES];
    int32_t index = trial->expectation >= 0 ? trial->expectation : fingerprint_asked_by(&trial->fingerprint, scenario);
    cJSON *expect = cJSON_CreateArray();
    if (index >= 0) {
        cJSON_AddItemToArray(expect, cJSON_Duplicate(cJSON_GetArrayItem(json_get(root, "expect"), index), true));
    } else if (!fingerprint_is_crash(&trial->fingerprint) && !fingerprint_is_finding(&trial->fingerprint)) {
        cJSON *wanted = cJSON_CreateObject();
        cJSON_AddStringToObject(wanted, "check", fingerprint_check_name(&trial->fingerprint, check, sizeof check));
        cJSON_AddItemToArray(expect, wanted);
    }
    cJSON_DeleteItemFromObjectCaseSensitive(root, "expect");
    cJSON_AddItemToObject(root, "expect", expect);
}

static int run_to_end(void *context, uint64_t task, struct text *out) {
    (void)task, (void)out;
    const struct run_options options = {.checks = CHECKS_NO_CLAIMS, .linear_steps = 1};
    trial_watch();
    run_free(evaluate(*(const struct scenario *const *)context, &options, &evaluation_of_rows));
    return 0;
}

static bool receive_end(void *context, const struct worker_result *result) {
    const struct scenario **scenario = context;
    *scenario = result->status == 0 ? *scenario : NULL;
    return true;
}

bool trial_reaches_end(const struct scenario *scenario) {
    workers_run(1, 1, run_to_end, receive_end, &scenario);
    return scenario != NULL;
}
