#include "sim/report/summary/summary.h"

#include "sim/caller/node_calls.h"
#include "sim/load/judged.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/read/alias.h"

#include "sim/base/shell.h"
#include "sim/judge/pacelc.h"
#include "sim/load/attempts.h"
#include "sim/machine/application.h"
#include "sim/machine/outside.h"
#include "sim/report/additions.h"
#include "sim/report/answer.h"
#include "sim/report/check_scope.h"
#include "sim/report/reasons.h"
#include "sim/report/summary/pacelc_json.h"
#include "sim/report/summary/summary_budget.h"
#include "sim/report/summary/summary_pages.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/guess.h"
#include "sim/scenario/product/translations.h"

#include <assert.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

static double seconds(sim_time time) {
    return (double)time / 1e9;
}

void summary_add_option(struct text *out, const char *option, const char *value) {
    text_add(out, " %s ", option);
    shell_word(out, value);
}

/* These come from the command line, so one list serves the whole process. */
static struct text plugins;

void summary_add_plugin(const char *path) {
    text_add(&plugins, " --plugin ");
    shell_word(&plugins, path);
}

void summary_add_program(const char *program) {
    text_add(&plugins, " --program ");
    shell_word(&plugins, program);
}

const char *summary_plugins(void) {
    return plugins.bytes != NULL ? plugins.bytes : "";
}

void summary_replay_of(const char *path, uint64_t seed, const char *const *sets, uint32_t set_count, struct text *out) {
    text_add(out, "spacelike run ");
    shell_path(out, path);
    text_add(out, " --seed %llu", (unsigned long long)seed);
    for (uint32_t i = 0; i < set_count; i++) {
        if (designs_named_by(sets[i]) != NULL) {
            summary_add_option(out, "--design", designs_named_by(sets[i]));
            continue;
        }
        if (cases_named_by(sets[i]) != NULL) {
            summary_add_option(out, "--case", cases_named_by(sets[i]));
            continue;
        }
        struct text set = {0};
        alias_replace_in_path(sets[i], &set);
        summary_add_option(out, "--set", set.bytes);
        text_free(&set);
    }
    text_add(out, "%s", summary_plugins());
}

void summary_replay(const struct scenario *scenario, const char *const *sets, uint32_t set_count,
                    const struct run_options *options, struct text *out) {
    summary_replay_of(scenario->path, scenario->seed, sets, set_count, out);
    if (options->tie_salt != 0) {
        text_add(out, " --tie-salt %llu", (unsigned long long)options->tie_salt);
    }
    if (options->linear_steps != 0) {
        text_add(out, " --checker-steps %llu", (unsigned long long)options->linear_steps);
    }
}

/* ---- JSON ---- */

static void add_metrics(const struct run *run, struct json_writer *json) {
    json_begin_object_lines(json, "metrics");
    for (uint32_t m = 0; m < measures_metric_count(run->measures); m++) {
        const char *name = measures_metric_name(run->measures, m);
        json_begin_object(json, name);
        for (uint32_t w = 0; w < measures_window_count(run->measures); w++) {
            const struct window *window = measures_window(run->measures, w);
            double value;
            bool has_value = measures_value(run->measures, name, window, &value);
            if (has_value || strcmp(window->name, "all") == 0) {
                json_put_number(json, window->name, has_value ? value : NAN);
            }
        }
        json_end(json);
    }
    json_end(json);
}

static void add_events(const struct run *run, const struct check_result *result, struct json_writer *json) {
    json_begin_array(json, "events");
    for (uint32_t i = 0; i < result->event_count; i++) {
        const node_id who = verdict_event_endpoint(&result->events[i], run->scenario->node_count);
        json_begin_object(json, NULL);
        json_put_seconds(json, "at_s", result->events[i].at);
        json_put_string(json, "node", who != NODE_NONE ? cluster_name(run->cluster, who) : NULL);
        json_end(json);
    }
    json_end(json);
}

/* Keys are strings, because a number of JSON cannot hold each of them. Only checks of services name requests. */
static void add_ids(const struct check_result *result, struct json_writer *json) {
    assert(result->requests[0] == 0);
    json_begin_array(json, "keys");
    for (uint32_t i = 0; i < result->key_count; i++) {
        json_put_format(json, NULL, "%" PRIu64, result->keys[i]);
    }
    json_end(json);
    json_begin_array(json, "requests");
    json_end(json);
}

static void add_violation(const struct run *run, const struct run_check *check, struct json_writer *json) {
    const struct check_result *result = &check->result;
    json_begin_object(json, "violation");
    json_put_string(json, "kind", violation_kind_name(result->kind));
    json_put_number(json, "count", result->count > 0 ? (double)result->count : (double)NAN);
    add_events(run, result, json);
    if (check->about == NULL) {
        add_ids(result, json);
    } else {
        FOR_ADDITIONS(it, wording_additions, put_ids) {
            (*it)->put_ids(result, json);
        }
    }
    json_end(json);
}

static void add_checks(const struct run *run, struct json_writer *json) {
    json_begin_array_lines(json, "checks");
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        json_begin_object(json, NULL);
        json_put_string(json, "name", check->name);
        if (check->about != NULL) {
            json_put_string(json, "about", check->about_text);
        }
        if (check->assertion != NULL) {
            json_put_string(json, "about", check->assertion);
        }
        if (check->system != UINT32_MAX && run->scenario->system_count > 1) {
            json_put_string(json, "system", run->scenario->systems[check->system].name);
        }
        if (check->data != UINT32_MAX) {
            json_put_string(json, "data_of", run->scenario->systems[check->data].name);
        } else if (check->workload != UINT16_MAX && run->scenario->workload_count > 1) {
            json_put_string(json, "workload", run->scenario->workloads[check->workload].name);
        }
        json_put_string(json, "verdict", verdict_name(check->result.verdict));
        json_put_count(json, "looked_at", check->result.looked_at);
        json_put_count(json, "chances", verdict_chances(&check->result));
        if (check->is_claim) {
            json_put_bool(json, "claim", true);
        }
        if (check_scope_condition(run, check) != nullptr) {
            json_put_string(json, "condition", check_scope_condition(run, check));
        }
        json_put_string(json, "detail", check_detail(run, check).text);
        json_put_number(json, "at_s", check->result.at < 0 ? NAN : seconds(check->result.at));
        if (check->result.verdict == VERDICT_VIOLATED) {
            add_violation(run, check, json);
        }
        FOR_ADDITIONS(it, wording_additions, put) {
            (*it)->put(run, check, json);
        }
        json_end(json);
    }
    json_end(json);
}

static void add_unchecked(const struct run *run, struct json_writer *json) {
    json_begin_array_lines(json, "not_checked");
    for (uint32_t i = 0; i < run->result->unchecked_count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "name", run->result->unchecked[i].name);
        json_put_string(json, "system", run->scenario->systems[run->result->unchecked[i].system].name);
        json_put_string(json, "detail", unchecked_claim_words(&run->result->unchecked[i]).text);
        json_end(json);
    }
    json_end(json);
}

static void add_bounds(const struct expectation *expectation, struct json_writer *json) {
    if (expectation->has_low) {
        json_put_number(json, "at_least", expectation->low);
    }
    if (expectation->has_high) {
        json_put_number(json, "at_most", expectation->high);
    }
    if (expectation->has_equal) {
        json_put_number(json, "equals", expectation->equal);
    }
}

static void add_expectations(const struct run *run, struct json_writer *json) {
    static const char *const kinds[] = {
        [EXPECT_CHECK] = "check",     [EXPECT_METRIC] = "metric",       [EXPECT_FAULT] = "fault",
        [EXPECT_PACELC] = "pacelc",   [EXPECT_SOMETIMES] = "sometimes", [EXPECT_LINES] = "script",
        [EXPECT_SURVIVE] = "survive", [EXPECT_LOAD] = "load",           [EXPECT_STAY] = "stay_in"};
    json_begin_array_lines(json, "expectations");
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        const struct expectation *expectation = judged->expectation;
        json_begin_object(json, NULL);
        json_put_string(json, kinds[expectation->kind], expectation->subject);
        if (expectation->about != NULL) {
            json_put_string(json, "about", expectation->about_text);
        }
        if (expectation->clients != NULL) {
            json_put_string(json, "clients", expectation->clients);
        }
        if (expectation->keys != NULL) {
            json_put_string(json, "keys", expectation->keys);
        }
        if (expectation->is_violated) {
            json_put_string(json, "is", "violated");
        }
        if (expectation->window != NULL) {
            json_put_string(json, "window", expectation->window);
        }
        add_bounds(expectation, json);
        if (expectation->kind == EXPECT_METRIC || expectation->kind == EXPECT_FAULT) {
            json_put_number(json, "value", judged->has_value ? judged->value : NAN);
        }
        if (judged->bounds.low.value < judged->bounds.high.value) {
            json_put_number(json, "low", judged->bounds.low.value);
            json_put_number(json, "high", isinf(judged->bounds.high.value) ? (double)NAN : judged->bounds.high.value);
        }
        json_put_string(json, "verdict", verdict_name(judged->verdict));
        if (judged->is_gone) {
            json_put_bool(json, "gone", true);
        }
        if (judged->reason.code != REASON_NONE) {
            json_put_string(json, "detail", reason_words(&judged->reason).text);
        }
        json_end(json);
    }
    json_end(json);
}

static void add_faults(const struct run *run, struct json_writer *json) {
    json_begin_array_lines(json, "faults");
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
        json_begin_object(json, NULL);
        json_put_string(json, "name", fault->name);
        json_put_string(json, "kind", fault_kind_name(fault->kind));
        json_put_seconds(json, "at_s", occurrence->start);
        json_put_number(json, "until_s", occurrence->end == SIM_NEVER ? NAN : seconds(occurrence->end));
        json_begin_array(json, "targets");
        for (uint32_t t = 0; t < occurrence->target_count; t++) {
            json_put_string(json, NULL, cluster_name(run->cluster, occurrence->targets[t]));
        }
        json_end(json);
        json_begin_object(json, "touched");
        json_put_count(json, "total", fault_touched_total(fault, occurrence));
        json_put_count(json, "messages_stopped", occurrence->messages_stopped);
        json_put_count(json, "messages_changed", occurrence->messages_changed);
        json_put_count(json, "nodes", occurrence->nodes);
        json_put_count(json, "disk_writes", occurrence->disk_writes);
        json_end(json);
        json_end(json);
    }
    json_end(json);
}

/* Adds crashes of consumers; runs without any have no such member. */
static void add_absences(const struct run *run, struct json_writer *json) {
    uint32_t count;
    const struct absence *absences = load_absences(run->load, &count);
    if (count == 0) {
        return;
    }
    json_begin_array_lines(json, "absences");
    for (uint32_t i = 0; i < count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "consumer", cluster_name(run->cluster, absences[i].consumer));
        json_put_seconds(json, "at_s", absences[i].from);
        json_put_seconds(json, "until_s", absences[i].until);
        json_end(json);
    }
    json_end(json);
}

static void add_hidden_exits(const struct run *run, struct json_writer *json) {
    if (!scenario_has_programs(run->scenario)) {
        return;
    }
    json_begin_array_lines(json, "hidden_exits");
    for (node_id node = 0; node < run->scenario->node_count; node++) {
        const struct member member = application_member_of(run->cluster, node);
        if (member.hidden_exits > 0) {
            json_begin_object(json, NULL);
            json_put_string(json, "node", cluster_name(run->cluster, node));
            json_put_count(json, "count", member.hidden_exits);
            json_put_seconds(json, "at_s", member.hidden_exit_at);
            json_put_string(json, "cause", member.hidden_exit);
            json_end(json);
        }
    }
    json_end(json);
}

static void add_refusals(const struct run *run, struct json_writer *json) {
    const struct outside_log refusals = outside_refusals(run->cluster);
    if (refusals.count == 0) {
        return;
    }
    json_begin_array_lines(json, "refused");
    for (const struct outside_line *it = refusals.lines; it < refusals.lines + refusals.count; it++) {
        json_begin_object(json, NULL);
        json_put_string(json, "node", it->name);
        json_put_seconds(json, "at_s", it->at);
        json_put_string(json, "call", it->text);
        json_end(json);
    }
    json_end(json);
}

static void add_uses(const struct run *run, struct json_writer *json) {
    json_begin_array_lines(json, "uses");
    for (uint32_t s = 0; s < run->scenario->system_count; s++) {
        const struct system_config *system = &run->scenario->systems[s];
        for (uint32_t i = 0; i < system->use_count; i++) {
            struct node_call_counts counts = node_calls_counts(run->cluster, s, i);
            if (system->uses[i].system == UINT32_MAX) {
                continue;
            }
            json_begin_object(json, NULL);
            json_put_string(json, "system", system->name);
            json_put_string(json, "use", system->uses[i].name);
            json_put_count(json, "calls", counts.calls);
            json_put_count(json, "attempts", counts.attempts);
            json_put_count(json, "failed", counts.failed);
            json_put_count(json, "unknown", counts.unknown);
            json_put_count(json, "not_asked", counts.unasked);
            json_end(json);
        }
    }
    json_end(json);
}

static void add_translations(const struct scenario *scenario, struct json_writer *json) {
    cJSON *entries = translations_of(scenario);
    if (entries != NULL) {
        char *text = cJSON_PrintUnformatted(entries);
        json_put_raw(json, "translations", text);
        cJSON_free(text);
    }
    cJSON_Delete(entries);
}

static void add_guesses(const struct scenario *scenario, struct json_writer *json) {
    if (scenario->guess_count > 0) {
        json_begin_array(json, "guesses");
        for (uint32_t i = 0; i < scenario->guess_count; i++) {
            json_put_string(json, NULL, scenario->guesses[i].setting);
        }
        json_end(json);
    }
}

static void add_share(const struct run *run, struct json_writer *json) {
    if (load_is_sampled(run->load)) {
        json_begin_object(json, "judged");
        json_put_number(json, "share_of_keys", load_judged_share(run->load));
        json_put_count(json, "operations", load_judged(run->load)->count);
        json_put_count(json, "of", load_count(run->load));
        json_end(json);
    }
}

void summary_json(struct run *run, const char *replay, const struct summary_host *host, struct text *out) {
    struct json_writer json = {.out = out};
    json_begin_object_lines(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "scenario", run->scenario->path);
    json_put_string(&json, "title", run->scenario->title);
    struct text answer = {0};
    if (answer_of_run(run, &answer) != NULL) {
        json_put_string(&json, "answer", answer.bytes);
    }
    text_free(&answer);
    json_put_seed(&json, "seed", run->seed);
    json_put_format(&json, "trace_hash", "%016llx", (unsigned long long)run->trace_hash);
    json_put_string(&json, "verdict", verdict_name(result_verdict(run->result)));
    const struct phrase advice = missing_evidence_advice(run);
    const char *lack = advice.text[0] != '\0' ? advice.text : NULL;
    if (lack != NULL) {
        json_put_string(&json, "lack", lack);
    }
    json_put_seconds(&json, "simulated_s", run->ended);
    json_put_count(&json, "events", run->events);
    add_share(run, &json);
    add_metrics(run, &json);
    pacelc_json(run, &json);
    add_checks(run, &json);
    add_unchecked(run, &json);
    add_expectations(run, &json);
    add_faults(run, &json);
    add_absences(run, &json);
    add_refusals(run, &json);
    add_hidden_exits(run, &json);
    add_uses(run, &json);
    add_guesses(run->scenario, &json);
    add_translations(run->scenario, &json);
    summary_add_pages(run, &json);
    summary_add_budgets(run, &json);
    FOR_ADDITIONS(it, wording_additions, put) {
        (*it)->put(run, NULL, &json);
    }
    json_put_part(&json, host->more);
    json_put_string(&json, "replay", replay);
    if (host->is_deterministic >= 0) {
        json_put_bool(&json, "deterministic", host->is_deterministic);
    }
    json_begin_object(&json, "host");
    json_put_number(&json, "wall_s", host->wall_s);
    json_put_string(&json, "version", host->version);
    json_put_string(&json, "build", host->build);
    json_end(&json);
    json_end(&json);
}

/* ---- CSV ---- */

static void add_operation(const struct run *run, uint32_t index, const struct operation *operation, struct text *out) {
    const char *kind = operation->is_expiry ? EXPIRY_NAME : operation_name((enum operation_kind)operation->kind);
    text_add(out, "%u,%u,%s,%llu,%lld,%lld,%lld,%lld,", index, operation->process, kind,
             (unsigned long long)operation->key, (long long)operation->value, (long long)operation->expected,
             (long long)operation->result, (long long)operation->invoked);
    if (operation->completed != SIM_NEVER) {
        text_add(out, "%lld", (long long)operation->completed);
    }
    text_add(out, ",%s,%u,%s,%s\n", outcome_name((enum outcome)operation->outcome), operation->attempts,
             operation->served_by == NODE_NONE ? "" : cluster_name(run->cluster, operation->served_by),
             run->scenario->workloads[operation->workload].name);
}

/* The last lines are the values that may have expired, which are necessary to judge the rest. */
void summary_operations(const struct run *run, struct text *out) {
    const struct history *history = load_history(run->load), *judged = load_checker_history(run->load);
    uint32_t count = 0;
    text_add(
        out,
        "index,process,kind,key,value,expected,result,invoked_ns,completed_ns,outcome,attempts,served_by,workload\n");
    for (; count < history->count; count++) {
        add_operation(run, count, &history->operations[count], out);
    }
    for (uint32_t i = 0; i < judged->count; i++) {
        if (judged->operations[i].is_expiry) {
            add_operation(run, count++, &judged->operations[i], out);
        }
    }
}

void summary_attempts(const struct run *run, struct text *out) {
    static const char *const reasons[] = {[ATTEMPT_FIRST] = "first",
                                          [ATTEMPT_REDIRECT] = "redirect",
                                          [ATTEMPT_RETRY] = "retry",
                                          [ATTEMPT_HEDGE] = "hedge"};
    static const char *const targets[] = {
        [ATTEMPT_REACHABLE] = "reachable", [ATTEMPT_CUT_OFF] = "cut-off", [ATTEMPT_DOWN] = "down"};
    const struct client_attempts *attempts = load_recorded_attempts(run->load);
    text_add(out, "operation,sent_ns,reason,node,node_state\n");
    for (uint32_t i = 0; i < attempts->count; i++) {
        const struct client_attempt *it = &attempts->items[i];
        text_add(out, "%u,%lld,%s,%s,%s\n", it->operation, (long long)it->sent, reasons[it->reason],
                 cluster_name(run->cluster, it->node), targets[it->target]);
    }
}

void summary_series(const struct run *run, struct text *out) {
    bool occurs[OPERATION_COUNT] = {false};
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; i < history->count; i++) {
        occurs[history->operations[i].kind] = true;
    }
    sim_time width = run->scenario->duration / 200 > 0 ? run->scenario->duration / 200 : 1;
    uint32_t count = 0;
    struct series_bucket *buckets = measures_series(run->measures, width, &count);
    text_add(out, "from_s");
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        const char *name = operation_name((enum operation_kind)kind);
        if (occurs[kind]) {
            text_add(out, ",%s_ok,%s_failed,%s_unknown,%s_p50_s,%s_p99_s", name, name, name, name, name);
        }
    }
    text_add(out, ",stale_reads\n");
    for (uint32_t i = 0; i < count; i++) {
        text_add_json_number(out, seconds(buckets[i].from));
        for (int kind = 0; kind < OPERATION_COUNT; kind++) {
            if (!occurs[kind]) {
                continue;
            }
            text_add(out, ",%u,%u,%u,", buckets[i].ok[kind], buckets[i].failed[kind], buckets[i].unknown[kind]);
            if (buckets[i].latency_p50[kind] >= 0) {
                text_add_json_number(out, buckets[i].latency_p50[kind]);
            }
            text_add(out, ",");
            if (buckets[i].latency_p99[kind] >= 0) {
                text_add_json_number(out, buckets[i].latency_p99[kind]);
            }
        }
        text_add(out, ",%u\n", buckets[i].stale_reads);
    }
    free(buckets);
}
