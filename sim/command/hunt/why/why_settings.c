#include "sim/command/hunt/why/why_settings.h"

#include "sim/base/memory.h"
#include "sim/command/hunt/why/why_cure.h"
#include "sim/command/hunt/why/why_report.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_guesses.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/stop.h"
#include "sim/report/reasons.h"
#include "sim/report/summary/summary.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* ---- Commands ---- */

/* Writes a command such as "spacelike run shop.json", with the options that selected this run. */
static void add_command(const char *command, const char *path, const struct invocation *line, struct text *out) {
    command_add(out, command, path);
    if (line != NULL && option_given(line, "--seed")) {
        summary_add_option(out, "--seed", option_text(line, "--seed"));
    }
    for (uint32_t i = 0; line != NULL && i < option_list(line, "--set").count; i++) {
        summary_add_option(out, "--set", option_list(line, "--set").items[i]);
    }
    text_add(out, "%s", summary_plugins());
}

void why_settings_suggest(const struct scenario *scenario, const char *path, const struct invocation *line) {
    struct text command = {0};
    if (call_settings_exist(scenario)) {
        add_command("why", path, line, &command);
        printf("To see whether a timeout or retries cause it: %s --settings\n", command.bytes);
    }
    text_free(&command);
}

static void print_commands(const struct scenario *scenario, const struct invocation *line,
                           const struct tried_setting *cause, const struct cure *cure) {
    struct text lines = {0}, file = {0};
    if (cause != NULL || cure->change.set_count > 0) {
        text_add(&lines, "To see the run hold: ");
        add_command("run", scenario->path, line, &lines);
        for (uint32_t i = 0; i < cure->change.set_count; i++) {
            summary_add_option(&lines, "--set", cure->change.sets[i]);
        }
        for (uint32_t i = 0; cure->change.set_count == 0 && i < cause->setting->path_count; i++) {
            struct text set = {0};
            text_add(&set, "%s=%s", cause->setting->paths[i], cause->best.value);
            summary_add_option(&lines, "--set", set.bytes);
            text_free(&set);
        }
        text_add(&lines, "\n");
    }
    if (scenario->fault_count > 0) {
        const char *slash = strrchr(scenario->path, '/'), *name = slash != NULL ? slash + 1 : scenario->path;
        size_t length = strlen(name);
        length -= length > 5 && strcmp(name + length - 5, ".json") == 0 ? 5 : 0;
        text_add(&file, "%.*s.chaos.yaml", (int)(length < 100 ? length : 100), name);
        text_add(&lines,
                 "To repeat the faults in staging%s: ", lines.length > 0 ? ", before and after the change" : "");
        add_command("run", scenario->path, line, &lines);
        text_add(&lines, " --faults-as chaos-mesh > ");
        shell_word(&lines, file.bytes);
        text_add(&lines, "\n");
    }
    printf("%s%s", lines.length > 0 ? "\n" : "", lines.length > 0 ? lines.bytes : "");
    text_free(&lines);
    text_free(&file);
}

/* ---- For people ---- */

static void add_caller(const struct tried_setting *tried, struct text *out) {
    text_add(out, "%s%s%s", tried->setting->is_workload ? "clients" : "",
             tried->setting->is_workload && tried->setting->caller != NULL ? " of " : "",
             tried->setting->caller != NULL ? tried->setting->caller : "");
}

static void add_change(const struct tried_setting *tried, struct text *out) {
    add_caller(tried, out);
    text_add(out, " to %s: %s %s instead of %s", tried->setting->called, setting_kind_name(tried->setting->kind),
             tried->best.value, tried->setting->old);
}

enum row_kind { ROW_CURES, ROW_HOLDS, ROW_FAILS, ROW_KINDS };

static enum row_kind row_kind_of(const struct tried_setting *tried) {
    return strcmp(tried->cure, tried->best.value) == 0 ? ROW_CURES : tried->best.held > 0 ? ROW_HOLDS : ROW_FAILS;
}

static void print_row(const struct call_cures *calls, const struct tried_setting *tried, int width) {
    enum { VERDICT_WIDTH = 9 };
    static const char *const verdicts[] = {"cures", "holds", "fails"};
    struct text change = {0};
    add_change(tried, &change);
    printf("  %s  %-*s  %7s", verdicts[row_kind_of(tried)], text_field(change.bytes, width), change.bytes,
           tried->best.result);
    if (tried->best.held > 0 && calls->seed_count > 1) {
        printf("  (%u of %u seeds)", tried->best.held, calls->seed_count);
    }
    if (tried->defeat[0] != '\0') {
        text_free(&change);
        text_add(&change, "but %s%s%s", tried->defeat, tried->cure[0] != '\0' ? "; not so with " : "", tried->cure);
        printf("\n%*s", VERDICT_WIDTH, "");
        report_wrapped(stdout, change.bytes, VERDICT_WIDTH, VERDICT_WIDTH);
    } else {
        printf("\n");
    }
    text_free(&change);
}

static void print_table(const struct call_cures *calls) {
    int width = 0;
    printf("\nThe same seed and faults, with one setting changed\n");
    for (uint32_t i = 0; i < calls->settings.count; i++) {
        struct text change = {0};
        add_change(&calls->tried[i], &change);
        width = (int)text_width(change.bytes) > width ? (int)text_width(change.bytes) : width;
        text_free(&change);
    }
    for (enum row_kind kind = ROW_CURES; kind < ROW_KINDS; kind++) {
        for (uint32_t i = 0; i < calls->settings.count; i++) {
            if (calls->tried[i].best.value[0] != '\0' && row_kind_of(&calls->tried[i]) == kind) {
                print_row(calls, &calls->tried[i], width);
            }
        }
    }
}

static void add_cause(const struct call_cures *calls, const struct tried_setting *cause, struct text *out) {
    if (cause->setting->kind == SETTING_LIVENESS || cause->setting->kind == SETTING_READINESS) {
        text_add(out, "The cause: %s is %s after it misses %s %s.", cause->setting->called,
                 cause->setting->kind == SETTING_LIVENESS ? "restarted" : "taken out of service", cause->setting->old,
                 setting_kind_name(cause->setting->kind));
    } else {
        text_add(out, "The cause: the %s of %s%s on calls from ",
                 cause->setting->kind == SETTING_ATTEMPTS ? "limit" : setting_kind_name(cause->setting->kind),
                 cause->setting->old, cause->setting->kind == SETTING_ATTEMPTS ? " attempts" : "");
        add_caller(cause, out);
        text_add(out, " to %s.", cause->setting->called);
    }
    text_add(out, " With %s and nothing else changed, the same run holds.", cause->best.value);
    if (cause->best.held < calls->seed_count) {
        text_add(out, " But it still fails with %u of %u seeds, so that is not enough.",
                 calls->seed_count - cause->best.held, calls->seed_count);
    }
}

static const char *const catches[] = {
    [SETTING_TIMEOUT] = "A call that gets no reply waits longer",
    [SETTING_DEADLINE] = "A call that gets no reply waits longer",
    [SETTING_LIVENESS] = "A node that hangs is restarted later",
    [SETTING_READINESS] = "A node that has failed gets requests for longer",
    [SETTING_ATTEMPTS] = "Some calls fail that a further attempt would have saved",
    [SETTING_HEDGE] = "A slow node delays its calls for longer",
    [SETTING_BUDGET] = "When many calls fail at once, most of them get no further attempt",
    [SETTING_CANCEL] = "The called system must be able to drop work that is cancelled"};

static void print_cure(const struct cure *cure, const char *game_day) {
    struct text name = {0};
    struct remarks remarks = {.count = 0};
    text_add(&name, "%s %s for ", setting_kind_name(cure->kind), cure->value);
    if (cure->tried != NULL) {
        text_add(&name, "calls from ");
        add_caller(cure->tried, &name);
        text_add(&name, " to %s", cure->tried->setting->called);
    } else {
        text_add(&name, "all calls that retry");
        why_add_remark(&remarks, phrase_of("A change for one of them is not enough"));
    }
    if (game_day != NULL) {
        why_add_remark(&remarks, phrase_of("It survives the whole game day: %s", game_day));
    }
    const bool is_shorter = cure->tried != NULL && cure->tried->best.is_shorter;
    why_add_remark(&remarks,
                   phrase_of("%s", is_shorter ? "Shorter stalls now make an attempt fail" : catches[cure->kind]));
    why_report_offer(name.bytes, &remarks, cure->change.sets, cure->change.set_count);
    text_free(&name);
}

/* The table has those beyond the first few. */
static void print_cures(const struct call_cures *calls, const struct why_cure *found) {
    enum { MOST_SHOWN = 3 };
    why_report_heading("Cures");
    print_cure(&found->cure, found->game_day);
    for (uint32_t i = 0, shown = 1; i < calls->settings.count && shown < MOST_SHOWN; i++) {
        const struct tried_setting *tried = &calls->tried[i];
        if (tried != found->cure.tried && tried->cure[0] != '\0') {
            struct cure other = call_cures_of(calls, tried);
            print_cure(&other, found->game_day);
            shown++;
        }
    }
}

static const char *explain_lack(const struct call_cures *calls, const struct why_cure *found) {
    if (calls->settings.count == 0) {
        return "No caller has a timeout or retries";
    }
    if (call_cures_cause(calls) == NULL) {
        return "No single change to a timeout or retry limit prevents it";
    }
    return found->game_day != NULL ? "No change that was tried survives the whole game day"
                                   : "No change that was tried holds with all failing seeds";
}

static void print_search(const struct scenario *scenario, const struct invocation *line, const struct call_cures *calls,
                         const struct why_cure *found, bool is_partial) {
    const struct tried_setting *cause = call_cures_cause(calls);
    why_report_goal(scenario, calls->failure);
    if (found->cure.change.set_count > 0) {
        print_cures(calls, found);
    } else {
        why_report_no_cure(is_partial ? WHY_STOPPED : explain_lack(calls, found));
    }
    if (cause != NULL) {
        struct text words = {0};
        add_cause(calls, cause, &words);
        printf("\n");
        report_wrapped(stdout, words.bytes, 0, 0);
        text_free(&words);
    } else if (found->cure.change.set_count == 0 && !is_partial) {
        printf("`spacelike why` without --settings finds the moment that decided it.\n");
    }
    if (calls->settings.count > 0) {
        print_table(calls);
    }
    if (!is_partial) {
        printf("Among the next %d seeds, %u %s in the same way.\n", SETTING_SEEDS - 1, calls->seed_count - 1,
               calls->seed_count == 2 ? "fails" : "fail");
    }
    report_guess_search(scenario, &found->guesses, line);
    print_commands(scenario, line, cause, &found->cure);
}

/* ---- As JSON ---- */

static void add_setting_json(const struct tried_setting *tried, const char *key, struct json_writer *json) {
    json_begin_object(json, key);
    json_put_string(json, "setting", setting_kind_name(tried->setting->kind));
    json_put_string(json, "caller", tried->setting->caller != NULL ? tried->setting->caller : "");
    json_put_string(json, "called", tried->setting->called);
    json_put_string(json, "was", tried->setting->old);
    json_put_string(json, "value", tried->best.value);
    json_put_string(json, "result", tried->best.result);
    json_put_count(json, "held", tried->best.held);
    json_put_string(json, "cures_with", tried->cure[0] != '\0' ? tried->cure : NULL);
    json_put_string(json, "but", tried->defeat[0] != '\0' ? tried->defeat : NULL);
    json_begin_array(json, "paths");
    for (uint32_t i = 0; i < tried->setting->path_count; i++) {
        json_put_string(json, NULL, tried->setting->paths[i]);
    }
    json_end(json);
    json_end(json);
}

void why_settings_put_changes(const struct call_cures *calls, struct json_writer *json) {
    const struct tried_setting *cause = call_cures_cause(calls);
    json_begin_array_lines(json, "changes");
    for (uint32_t i = 0; i < calls->settings.count && calls->seed_count > 0; i++) {
        add_setting_json(&calls->tried[i], NULL, json);
    }
    json_end(json);
    if (cause != NULL) {
        add_setting_json(cause, "cause", json);
    } else {
        json_put_null(json, "cause");
    }
}

static void add_cure_json(const struct why_cure *found, struct json_writer *json) {
    const struct cure *cure = &found->cure;
    if (cure->change.set_count == 0) {
        json_put_null(json, "cure");
        return;
    }
    json_begin_object(json, "cure");
    json_put_string(json, "setting", setting_kind_name(cure->kind));
    json_put_string(json, "value", cure->value);
    json_put_strings(json, "set", cure->change.sets, cure->change.set_count);
    json_put_string(json, "survives", found->game_day);
    json_end(json);
}

static void print_json(const struct scenario *scenario, const struct call_cures *calls, const struct why_cure *found,
                       bool is_partial) {
    struct json_writer json = {.file = stdout};
    json_begin_object(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "scenario", scenario->path);
    json_put_seed(&json, "seed", scenario->seed);
    json_put_count(&json, "failing_seeds", calls->seed_count);
    json_put_string(&json, "failure", calls->seed_count > 0 ? calls->failure : NULL);
    json_put_bool(&json, "stopped", is_partial);
    why_settings_put_changes(calls, &json);
    add_cure_json(found, &json);
    report_guess_search_json(scenario, &found->guesses, &json);
    json_end(&json);
}

/* This search only explains a failure. A warning about the clients' service is still something to explain. */
static void tell_no_failure(const struct scenario *scenario) {
    struct run_report *report = memory_new(1, sizeof *report);
    const struct run_finding *worst = NULL;
    if (!scenario_has_programs(scenario)) { /* they take too long for another run */
        struct run *run = evaluate(scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS}, NULL);
        run_report_take(run, NULL, report);
        run_free(run);
        worst = findings_find_worst(&report->findings);
    }
    if (worst == NULL || scenario->workload_count == 0) {
        why_report_no_goal(scenario);
    } else {
        const char *name = finding_kinds[worst->fact.kind].name;
        struct text words = {0};
        text_add(&words, "%s with seed %" PRIu64 " does not fail, but it has the finding %s: %s. ", scenario->path,
                 scenario->seed, name, finding_words(worst).text);
        text_add(&words,
                 "--settings does not search the nodes and parameters of the model %s. To try other values, use "
                 "spacelike compare --vary.",
                 scenario->systems[scenario->workloads[0].target].model->name);
        report_wrapped(stdout, words.bytes, 0, 0);
        text_free(&words);
    }
    free(report);
}

/* Says so if the run tests nothing. */
static bool lacks_evidence(const struct scenario *scenario) {
    if (scenario_has_programs(scenario)) { /* they take too long for another run */
        return false;
    }
    struct run *run = evaluate(scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS}, &evaluation_of_rows);
    const struct reason *reason = result_missing_evidence(run->result);
    if (reason != NULL) {
        fprintf(stderr, "spacelike why: no verdict, because %s\n", reason_words(reason).text);
    }
    run_free(run);
    return reason != NULL;
}

enum exit_status why_settings(const struct scenario *scenario, const struct invocation *line, uint32_t jobs,
                              bool json) {
    why_stop_watch(line);
    struct cure_search *search = memory_new(1, sizeof *search);
    search->jobs = jobs;
    cure_search_open(search, scenario);
    struct call_cures calls = call_cures_try(search);
    struct why_cure found = calls.is_incomplete ? (struct why_cure){0} : why_cure_find(&calls);
    const struct why_stop stop = why_stop_end();
    const bool is_partial = stop.signal != 0 || stop.is_late;
    enum exit_status status = calls.seed_count > 0                            ? EXIT_BROKE
                              : guess_search_doubts(scenario, &found.guesses) ? EXIT_INCONCLUSIVE
                                                                              : EXIT_HELD;
    if (is_partial && calls.seed_count == 0) {
        status = EXIT_INCONCLUSIVE;
    } else if (calls.seed_count == 0 && !calls.is_incomplete && lacks_evidence(scenario)) {
        status = EXIT_INCONCLUSIVE;
    } else if (!is_partial && (calls.is_incomplete || found.is_incomplete)) {
        fprintf(stderr, "spacelike why: no result, because a run crashed or had too little memory; --jobs 1 leaves "
                        "more for each run\n");
        status = EXIT_OWN_FAULT;
    } else if (json) {
        print_json(scenario, &calls, &found, is_partial);
    } else if (calls.seed_count == 0) {
        tell_no_failure(scenario);
        report_guess_search(scenario, &found.guesses, line);
    } else {
        print_search(scenario, line, &calls, &found, is_partial);
    }
    why_cure_free(&found);
    cure_search_free(search);
    free(search);
    why_report_stop(stop, line, "before all settings were tried");
    stop_as(stop.signal);
    return status;
}
