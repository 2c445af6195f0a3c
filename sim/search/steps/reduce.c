#include "sim/search/steps/reduce.h"

#include "sim/check/checks.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/host/stop.h"
#include "sim/report/reasons.h"
#include "sim/search/steps/reduction.h"
#include "sim/search/trial/script_tree.h"

#include <stdio.h>
#include <stdlib.h>

enum { FEW_STEPS = 600 }; /* with so few, each candidate is worth a second replay */

/* ---- Attempts ---- */

void reduction_copy_best(struct reduction *reduction) {
    reduction->candidate.count = 0;
    for (uint32_t i = 0; i < reduction->best.count; i++) {
        trace_add(&reduction->candidate, &reduction->best.steps[i]);
    }
}

static bool replay_candidate(struct reduction *reduction, bool takes_others, uint32_t most) {
    const struct reduce_options *options = reduction->options;
    const struct replay_order order = {
        .trace = &reduction->candidate, .takes_others = takes_others, .taken = &reduction->taken};
    const bool fails = replay_fails(reduction->replay, &order) && reduction->taken.count <= most;
    if (fails) {
        const struct step_trace before = reduction->best;
        reduction->best = reduction->taken;
        reduction->taken = before;
    }
    reduction->replays++;
    if (options->progress != NULL) {
        options->progress(reduction->replays, reduction->best.count);
    }
    reduction->is_over = reduction->replays >= options->most_replays || stop_signal() != 0;
    return fails;
}

bool reduction_try(struct reduction *reduction, uint32_t most) {
    return replay_candidate(reduction, false, most) ||
           (reduction->candidate.count <= FEW_STEPS && replay_candidate(reduction, true, most));
}

/* ---- The file ---- */

static bool file_fails(const struct reduction *reduction, const struct text *file) {
    const struct scenario_options reading = {.models = reduction->scenario->origin.models};
    struct scenario *scenario = scenario_parse(file->bytes, file->length, "shrunk" SCRIPT_ENDING, &reading, NULL);
    if (scenario == NULL) {
        return false;
    }
    struct run *run =
        evaluation_begin(scenario, &(struct run_options){.catches_assertions = true}, &evaluation_of_rows);
    run_advance(run, scenario->duration, UINT64_MAX); /* even after an interruption */
    evaluation_finish(run);
    const bool fails = replay_find_violated(run, reduction->check) != NULL;
    run_free(run);
    scenario_free(scenario);
    return fails;
}

/* The file names the check only if it must: a check that is asked for is inconclusive if the mended model gives it
 * nothing to judge. */
static bool write_script_file(struct reduction *reduction, struct text *out) {
    struct text lines = {0}, detail = {0};
    const struct replay_order order = {
        .trace = &reduction->best, .taken = &reduction->taken, .lines = &lines, .detail = &detail};
    bool is_written = false;
    const bool fails = replay_fails(reduction->replay, &order) && lines.length > 0;
    for (int names_check = 0; fails && !is_written && names_check < 2; names_check++) {
        text_free(out);
        text_add(out, "# %s is violated: %s\nsteps %d\nscenario ", reduction->check, detail.bytes, SCRIPT_FORMAT);
        json_print(reduction->tree, out);
        if (names_check) {
            text_add(out, "\ncheck %s", reduction->check);
        }
        text_add(out, "\n" SCRIPT_SKIP_LINE "\n\n%s", lines.bytes);
        is_written = file_fails(reduction, out);
    }
    text_free(&lines);
    text_free(&detail);
    return is_written;
}

/* ---- The whole ---- */

static enum reduce_outcome reduce_steps(struct reduction *reduction, const struct step_trace *trace, struct text *out) {
    for (uint32_t i = 0; i < trace->count; i++) {
        trace_add(&reduction->candidate, &trace->steps[i]);
    }
    if (reduction->replay == NULL ||
        (!replay_candidate(reduction, false, UINT32_MAX) && !replay_candidate(reduction, true, UINT32_MAX))) {
        return REDUCE_NOT_REPLAYED;
    }
    reduction_remove_steps(reduction);
    if (!reduction_drop_times(reduction)) {
        return REDUCE_NEEDS_TIMES;
    }
    if (stop_signal() == 0) {
        reduction_tidy(reduction);
    }
    return write_script_file(reduction, out) ? REDUCE_WRITTEN : REDUCE_NOT_REPLAYED;
}

struct reduce_result reduce_trace(const struct scenario *scenario, const struct step_trace *trace, const char *check,
                                  const struct reduce_options *options) {
    struct reduction reduction = {.scenario = scenario,
                                  .options = options,
                                  .check = check,
                                  .tree = script_tree_of(scenario),
                                  .node_count = scenario->node_count};
    reduction.replay = replay_new(scenario, reduction.tree, check);
    if (reduction.replay != NULL && trace->parts_owner != NULL) {
        replay_adopt_parts(reduction.replay, trace->parts_owner);
    }
    struct reduce_result result = {.before = trace->count};
    snprintf(result.check, sizeof result.check, "%s", check);
    result.outcome = reduce_steps(&reduction, trace, &result.script);
    result.after = reduction.best.count;
    result.replays = reduction.replays;
    result.ran_out = reduction.is_over || stop_signal() != 0;
    replay_free(reduction.replay);
    cJSON_Delete(reduction.tree);
    free(reduction.best.steps);
    free(reduction.candidate.steps);
    free(reduction.taken.steps);
    return result;
}

struct traced_run {
    struct step_trace trace;
    struct step_tracer *tracer;
};

static void watch_traced_run(void *context, struct run *run) {
    struct traced_run *traced = context;
    traced->tracer = step_tracer_new(run, &traced->trace);
}

static bool is_not_stopped(void *context, const struct run_progress *progress) {
    (void)context, (void)progress;
    return stop_signal() == 0;
}

/* Removing steps would change what such a line is about. */
static const struct run_expectation *find_unmet_lines(const struct run *run) {
    for (const struct run_expectation *it = run->result->expectations;
         it < run->result->expectations + run->result->expectation_count; it++) {
        if (it->expectation->kind == EXPECT_LINES && it->verdict == VERDICT_VIOLATED) {
            return it;
        }
    }
    return NULL;
}

static bool is_of_safety(const struct run_check *violated) {
    const struct check *check = check_find(violated->name);
    return check == NULL || text_is_same(check->name, "assertion") ||
           (!check->is_timely && !check->is_eventual && !check->has_time_limit &&
            (check->evidence == CHECK_PROBES || check->evidence == CHECK_HISTORY));
}

/* The run's failure if that is one of safety. Otherwise the earliest such violation, even if it is expected. */
static const struct run_check *violation_of_safety(const struct run *run) {
    const struct run_check *failure = run_first_failure(run), *first = NULL;
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && is_of_safety(it) &&
            (first == NULL || it->result.at < first->result.at)) {
            first = it;
        }
    }
    return failure != NULL && is_of_safety(failure) ? failure : first;
}

struct reduce_result reduce_failure(const struct scenario *scenario, const struct reduce_options *options) {
    struct traced_run traced = {0};
    struct run *run = evaluate(scenario,
                               &(struct run_options){.stop_at_violation = true,
                                                     .catches_assertions = true,
                                                     .watch = watch_traced_run,
                                                     .watch_context = &traced,
                                                     .progress = is_not_stopped},
                               &evaluation_of_rows);
    const struct run_check *violated = violation_of_safety(run);
    struct reduce_result result = {.outcome = result_verdict(run->result) == VERDICT_VIOLATED ? REDUCE_NOT_SAFETY
                                                                                              : REDUCE_NO_FAILURE};
    snprintf(result.check, sizeof result.check, "%s", violated != NULL ? violated->name : "");
    if (run->was_stopped) {
        result.outcome = violated != NULL ? REDUCE_NOT_REPLAYED : REDUCE_UNKNOWN;
        result.ran_out = true;
    } else if (violated == NULL && find_unmet_lines(run) != NULL) {
        result.outcome = REDUCE_UNMET_LINE;
        snprintf(result.check, sizeof result.check, "%s", find_unmet_lines(run)->expectation->subject);
        text_add(&result.script, "%s", reason_words(&find_unmet_lines(run)->reason).text);
    } else if (violated != NULL) {
        const struct reduce_result named = result;
        result = reduce_trace(scenario, &traced.trace, named.check, options);
    }
    run_free(run);
    step_tracer_free(traced.tracer);
    free(traced.trace.steps);
    return result;
}
