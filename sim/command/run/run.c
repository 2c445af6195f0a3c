/* spacelike run: runs one scenario, and reports on one seed. */
#include "sim/analysis/analysis.h"
#include "sim/base/memory.h"
#include "sim/base/shell.h"
#include "sim/base/units.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/pages/playable.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_summary.h"
#include "sim/command/run/added_outputs.h"
#include "sim/command/run/branch.h"
#include "sim/command/run/control_process.h"
#include "sim/command/run/run_script.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/evaluate/evaluate.h"
#include "sim/evaluate/seed_sensitivity.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "sim/machine/inspect/step_watcher.h"
#include "sim/machine/outside.h"
#include "sim/report/design/load_words.h"
#include "sim/report/reasons.h"
#include "sim/report/summary/summary.h"
#include "sim/report/summary/summary_pages.h"
#include "sim/run/crash.h"
#include "sim/run/transcript/transcript.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "viz/report/html.h"
#include "viz/run/saved/saved_run.h"
#include "viz/run/saved/saved_timeline.h"

#include <dirent.h>
#include <fnmatch.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LONGEST_COMPARISON_S = 10 };

struct arguments {
    const char *out, *report;
    const char *const *sets;
    uint32_t set_count;
    bool json, check_determinism, verbose, player;
    struct added_outputs added;
    struct transcript *transcript;       /* NULL: none */
    struct seed_sensitivity sensitivity; /* if another seed has failed, the report is about that one */
};

/* The run, and the same one without --set. */
struct run_results {
    struct run_report report, unchanged_report;
    const struct arguments *arguments;
    struct run_options options; /* before the run adds its own */
    struct run *unchanged;      /* NULL: not compared */
    struct scenario *without;   /* its scenario */
    struct control_process control;
    double wall_s;
    int deterministic; /* -1: not checked */
    struct text replay;
    struct so_far so_far;       /* at the last look */
    struct text brief_words[2]; /* for stop_when_overdue, before and after the checks */
};

/*
 * Removes transactions that an older run with other workloads left in this folder. Only the file with the default name
 * is deleted, because the user may have created the others.
 */
static void remove_other_transactions(const char *folder, const struct output_file *files, uint32_t count) {
    struct dirent *entry;
    DIR *all = opendir(folder);
    while (all != NULL && (entry = readdir(all)) != NULL) {
        bool is_older = strcmp(entry->d_name, "pages.csv") == 0 || strcmp(entry->d_name, "transactions.edn") == 0 ||
                        fnmatch("transactions-*.edn", entry->d_name, 0) == 0;
        for (uint32_t i = 0; i < count && is_older; i++) {
            is_older = strcmp(entry->d_name, files[i].name) != 0;
        }
        struct text refusal = {0};
        if (is_older && strcmp(entry->d_name, "transactions.edn") == 0 &&
            outputs_may_write(folder, entry->d_name, &refusal)) {
            unlinkat(dirfd(all), entry->d_name, 0);
        } else if (is_older) {
            fprintf(stderr, "spacelike run: %s/%s is not from this run\n", folder, entry->d_name);
        }
        text_free(&refusal);
    }
    if (all != NULL) {
        closedir(all);
    }
}

static bool has_summary(const char *folder) {
    struct text path = {0};
    text_add(&path, "%s/summary.json", folder);
    bool is_there = access(path.bytes, F_OK) == 0;
    text_free(&path);
    return is_there;
}

/* The text no longer says that --set has changed it. So it must not expect the effects that the change has removed. */
static void add_scenario_as_run(const struct run *run, struct text *out) {
    cJSON *tree = derive_tree(run->scenario), *expect = cJSON_GetObjectItemCaseSensitive(tree, "expect");
    for (uint32_t i = run->result->expectation_count; i-- > 0;) {
        if (run->result->expectations[i].is_gone) {
            cJSON_DeleteItemFromArray(expect,
                                      (int)(run->result->expectations[i].expectation - run->scenario->expectations));
        }
    }
    derive_set_seed(tree, run->scenario->seed);
    derive_set_tie_salt(tree, run->options.tie_salt);
    json_print(tree, out);
    text_add(out, "\n");
    cJSON_Delete(tree);
}

/* Before the run, for the files that every run has. */
static bool can_save_run(const char *command, const char *folder) {
    static const char *const names[] = {"summary.json", "ops.csv",       "series.csv",  "attempts.csv",
                                        SAVED_SCENARIO, "timeline.json", "timeline.csv"};
    struct text error = {0};
    bool is_good = true;
    for (size_t i = 0; i < sizeof names / sizeof names[0] && is_good; i++) {
        is_good = outputs_may_write(folder, names[i], &error);
    }
    if (!is_good) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    text_free(&error);
    return is_good;
}

static enum exit_status write_results(struct run *run, const struct run_report *report,
                                      const struct arguments *arguments, struct text *summary) {
    const char *folder = arguments->out;
    struct output_file *files = memory_new(added_outputs_most_files(&arguments->added, run) + 8, sizeof *files);
    struct text error = {0};
    files[0].name = "summary.json";
    files[1].name = "ops.csv";
    files[2].name = "series.csv";
    text_add_bytes(&files[0].content, summary->bytes, summary->length);
    summary_operations(run, &files[1].content);
    summary_series(run, &files[2].content);
    files[3].name = "attempts.csv";
    summary_attempts(run, &files[3].content);
    files[4].name = SAVED_SCENARIO;
    add_scenario_as_run(run, &files[4].content);
    files[5].name = "timeline.json";
    files[6].name = "timeline.csv";
    saved_timeline_write(run, report, &files[5].content, &files[6].content);
    uint32_t count = 7 + added_outputs_add_files(&arguments->added, run, files + 7);
    if (measures_has_kind(run->measures, OP_LOAD)) {
        files[count].name = "pages.csv";
        summary_pages_csv(run, &files[count++].content);
    }
    if (has_summary(folder)) {
        folder = stopped_result_path(folder);
    }
    bool is_used = has_summary(folder);
    const char *overdue_words = stop_when_overdue(NULL); /* the folder gets all files, or none */
    bool is_written = outputs_write_results(folder, files, count, &error);
    stop_when_overdue(overdue_words);
    if (is_written && is_used) {
        remove_other_transactions(folder, files, count);
    }
    if (!is_written) {
        fprintf(stderr, "spacelike run: %s", error.bytes);
    }
    for (uint32_t i = 0; i < count; i++) {
        text_free(&files[i].content);
    }
    free(files);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status write_page(struct run *run, const struct arguments *arguments,
                                   const struct run_results *results, FILE *say_to) {
    struct text page = {0};
    struct html_source source = {.run = run,
                                 .report = &results->report,
                                 .utilisation = &run->analysis->utilisation,
                                 .origin = page_origin_of(results->replay.bytes, results->wall_s),
                                 .skips_replays = stop_signal() != 0};
    const struct phrase last_words =
        phrase_of("stopped while the page was drawn; the verdict: %s\n", verdict_name(result_verdict(run->result)));
    fflush(stdout);
    stop_abruptly(last_words.text);
    html_report(&source, &page);
    stop_abruptly(NULL);
    if (arguments->player) {
        struct playable playable = {0};
        playable_add_run(&playable, run->scenario->path, run->scenario, run->options.tie_salt);
        playable_add_to_report("run", &playable, &page);
        playable_free(&playable);
    }
    enum exit_status status = page_write("run", arguments->report, &page, say_to);
    text_free(&page);
    return status;
}

/* Where to say which files were written: stdout, unless it is meant for a program. */
static FILE *notes_stream(const struct arguments *arguments) {
    return arguments->json || arguments->added.demands.replaces_report ? stderr : stdout;
}

static enum exit_status show(struct run *run, const struct run_results *results, const struct arguments *arguments) {
    const char *replay = results->replay.bytes;
    struct text summary = {0};
    struct text members = {0};
    struct json_writer json = {.out = &members, .is_part = true};
    summary_add_utilisation(run, &run->analysis->utilisation, &json);
    report_put_report(run, &results->report, &json);
    added_outputs_conclude(&arguments->added, run, &json);
    const bool has_report = !arguments->added.demands.replaces_report;
    struct summary_host host = {.wall_s = results->wall_s,
                                .version = SPACELIKE_VERSION,
                                .build = build_description(),
                                .is_deterministic = results->deterministic,
                                .more = members.bytes};
    if (arguments->json || arguments->out != NULL) { /* it searches for consistency levels, which can take seconds */
        summary_json(run, replay, &host, &summary);
    }
    /* Faults are exported from runs that fail, too; a script that saves them should go on. */
    enum exit_status status = has_report ? exit_of_verdict(result_verdict(run->result)) : EXIT_HELD;
    const bool prints_report = !arguments->json && has_report && (arguments->transcript == NULL || arguments->verbose);
    if (run->player != NULL && !prints_report) {
        run_script_tell_problems(run);
    }
    if (arguments->json) {
        fwrite(summary.bytes, 1, summary.length, stdout);
    } else if (prints_report) {
        struct report_style style = {.colour = wants_colour(stdout),
                                     .wall_s = results->wall_s,
                                     .replay = replay,
                                     .is_whole = arguments->verbose,
                                     .unchanged = results->unchanged,
                                     .unchanged_report = &results->unchanged_report,
                                     .report = &results->report,
                                     .utilisation = &run->analysis->utilisation,
                                     .sensitivity = &arguments->sensitivity,
                                     .metrics = run->options.metrics,
                                     .print_added = added_outputs_report,
                                     .added = &arguments->added};
        if (run->player != NULL) {
            run_script_report(run, &style, stdout);
        } else {
            report_run(run, &style, stdout);
        }
        if (results->deterministic == 1) {
            printf("deterministic: a second run executed the same events\n");
        }
    }
    fflush(stdout); /* after a signal, there may be no time for the files */
    if (arguments->out != NULL) {
        status = exit_worse(status, write_results(run, &results->report, arguments, &summary));
    }
    if (prints_report && arguments->out != NULL && status != EXIT_INPUT) {
        printf("results: %s/summary.json, ops.csv, series.csv, attempts.csv%s\n", arguments->out,
               measures_has_kind(run->measures, OP_LOAD) ? ", pages.csv" : "");
    }
    FILE *say_to = notes_stream(arguments);
    if (arguments->report != NULL) {
        status = exit_worse(status, write_page(run, arguments, results, say_to));
    }
    if (arguments->out != NULL && status != EXIT_INPUT) {
        const struct command_moment saved = {MOMENT_RUN_SAVED, .name = arguments->out, .run = run, .to = say_to};
        status = exit_worse(status, additions_act(saved));
    }
    status = exit_worse(status,
                        additions_act((struct command_moment){.kind = MOMENT_RUN_REPORTED, .run = run, .to = say_to}));
    text_free(&summary);
    text_free(&members);
    return status;
}

/* The report compares the run with the same one without --set, unless that would take too long. */
static bool shows_unchanged(const struct run *changed, const struct run_results *results) {
    const struct arguments *arguments = results->arguments;
    const bool has_report = notes_stream(arguments) == stdout && (arguments->transcript == NULL || arguments->verbose);
    return changed->scenario->is_changed && has_report && results->wall_s <= LONGEST_COMPARISON_S;
}

/* Makes that run, and keeps it for the report. The verdict may depend on it too. */
static enum rerun_end find_unchanged(void *context, const struct run *changed, const struct run **unchanged) {
    struct run_results *results = context;
    if (stop_signal() == 0 && changed->player == NULL && !outside_has_given_up(changed->cluster)) {
        results->without = scenario_unchanged(changed->scenario, &changed->scenario->seed);
    }
    if (results->without != NULL) {
        struct run_options options = results->options;
        options.keep |= KEEP_ONLY_METRICS;
        options.checks |= CHECKS_NO_CLAIMS;
        results->unchanged =
            evaluate(results->without, &options, &(struct evaluation_plan){.setting = &changed->analysis->setting});
        run_report_take(results->unchanged, NULL, &results->unchanged_report);
        progress_clear();
    }
    if (stop_signal() != 0) {
        run_free(results->unchanged);
        results->unchanged = NULL;
        return RERUN_INTERRUPTED;
    }
    *unchanged = results->unchanged;
    return results->unchanged != NULL ? RERUN_RAN : RERUN_IMPOSSIBLE;
}

/* Prints a command that repeats the run up to this point. */
static void tell_stop(const struct run *run, const struct arguments *arguments) {
    struct text others = {0};
    for (uint32_t i = 0; i < arguments->set_count; i++) {
        if (strncmp(arguments->sets[i], "duration=", strlen("duration=")) != 0) {
            shell_word(&others, arguments->sets[i]);
            text_add(&others, " --set ");
        }
    }
    char ended[48], duration[48];
    if (run->ended > run->scenario->duration) {
        stopped_tell("stopped after %s, while your tests were still running",
                     units_write_duration(ended, sizeof ended, run->ended));
        text_free(&others);
        return;
    }
    stopped_tell("stopped after %s of %s; checked up to there", units_write_duration(ended, sizeof ended, run->ended),
                 units_write_duration(duration, sizeof duration, run->scenario->duration));
    stopped_begin_again("--set", "%sduration=%s", others.length > 0 ? others.bytes : "", ended);
    text_free(&others);
}

static bool needs_operations(const struct arguments *arguments) {
    return arguments->out != NULL || arguments->report != NULL || arguments->added.demands.needs_operations;
}

static void end_transcript(const struct arguments *arguments) {
    if (arguments->transcript != NULL) {
        const uint64_t count = transcript_end(arguments->transcript);
        printf("%s", count > 0 ? "\n" : "no step is among those that --transcript chooses\n\n");
    }
}

/* The run is cut off inside a step, so it has a story, but no figures. */
static _Noreturn void end_by_assertion(struct run *run, const struct arguments *arguments) {
    if (notes_stream(arguments) == stdout && arguments->transcript == NULL) {
        struct text replay = {0};
        summary_replay(run->scenario, arguments->sets, arguments->set_count, &run->options, &replay);
        const struct report_style style = {.colour = wants_colour(stdout), .replay = replay.bytes};
        if (run->player != NULL) {
            run_script_report(run, &style, stdout);
        } else {
            printf("%s · seed %llu\n", run->scenario->title, (unsigned long long)run->seed);
            report_story(run, &style, stdout);
        }
        printf("\n");
        text_free(&replay);
    }
    crash_end_by_assertion(run->cluster);
}

static bool watch_own_run(void *context, const struct run_progress *progress) {
    struct run_results *results = context;
    if (results->brief_words[0].length == 0) { /* later runs take the options of this one */
        results->so_far = progress->so_far;
    }
    if (progress->so_far.failed > 0) {
        control_process_begin(&results->control);
    }
    return stopped_watch_run(NULL, progress);
}

/* The report takes a twentieth of the run's time, which can be minutes. After a signal, these words may stand in. */
static void prepare_brief(const struct run *run, const struct arguments *arguments, bool is_checked,
                          struct run_results *results) {
    const struct so_far so_far = results->so_far;
    const sim_time duration = run->scenario->duration, now = world_now(run->world);
    struct text *words = &results->brief_words[is_checked];
    char share[32], latency[32], reached[48];
    text_add(words, "stopped after %s of %s; the other results would take too long",
             phrase_time(now < duration ? now : duration).text, phrase_time(duration).text);
    if (so_far.ok > 0) {
        text_add(words, "\n%s of %s requests succeeded", units_print_share(share, sizeof share, so_far.availability),
                 phrase_count((double)(so_far.ok + so_far.failed)).text);
    }
    if (!isnan(so_far.latency_p99_s)) {
        text_add(words, ", with a p99 of %s",
                 metric_print(latency, sizeof latency, "read.latency.p99", so_far.latency_p99_s));
    }
    if (is_checked) {
        const struct run_check *failure = run_first_failure(run);
        text_add(words, "\nchecks and expectations up to there: %s%s%s", verdict_name(result_verdict(run->result)),
                 failure != NULL ? ", first " : "", failure != NULL ? failure->label : "");
    }
    text_add(words, "\nrun instead: ");
    single_replay(run->scenario, arguments->sets, arguments->set_count, &run->options, words);
    if (now < duration) {
        text_add(words, " --set duration=%s", units_write_duration(reached, sizeof reached, now));
    }
    text_add(words, "\n");
    stop_when_overdue(words->bytes);
}

struct announcement {
    const struct arguments *arguments;
    const struct run_options *options;
};

static void announce_seed(void *context, const struct scenario *scenario) {
    const struct announcement *it = context;
    single_expect_crash(scenario, it->arguments->sets, it->arguments->set_count, it->options);
    progress_print("trying seed %llu", (unsigned long long)scenario->seed);
}

/* Returns whether another seed fails. */
static bool try_other_seeds(const struct run *run, struct arguments *arguments) {
    const bool has_tried = arguments->sensitivity.last_seed != arguments->sensitivity.first_seed;
    if (has_tried || arguments->added.demands.replaces_report) {
        return false;
    }
    arguments->sensitivity = seed_sensitivity_try(run, announce_seed, &(struct announcement){arguments, &run->options});
    progress_clear();
    single_expect_crash(run->scenario, arguments->sets, arguments->set_count, &run->options);
    return arguments->sensitivity.has_failed;
}

static void take_failing_seed(struct scenario *scenario, const struct seed_sensitivity *sensitivity) {
    if (sensitivity->has_failed) {
        scenario->seed = sensitivity->last_seed;
        scenario->origin.has_seed = true;
    }
}

/* A transcript is printed while the run goes on, so its seed is chosen before. */
static void choose_seed(struct scenario *scenario, struct arguments *arguments, struct run_options options) {
    options.keep |= KEEP_ONLY_METRICS;
    options.catches_assertions = true;
    single_expect_crash(scenario, arguments->sets, arguments->set_count, &options);
    struct run *run = evaluate(scenario, &options, NULL);
    try_other_seeds(run, arguments);
    progress_clear();
    run_free(run);
    take_failing_seed(scenario, &arguments->sensitivity);
    if (arguments->sensitivity.has_failed) {
        printf("%s\n\n", seed_sensitivity_words(&arguments->sensitivity).text);
    }
}

static enum exit_status report_all(struct run *run, struct run_results *results, const struct arguments *arguments) {
    enum exit_status status = EXIT_INPUT;
    summary_replay(run->scenario, arguments->sets, arguments->set_count, &run->options, &results->replay);
    const struct outside_end given_up = outside_given_up(run->cluster);
    if (given_up.obstacle == OBSTACLE_SETUP) {
        fprintf(stderr, "spacelike run: %s\n", given_up.reason);
    } else {
        status = show(run, results, arguments);
    }
    run_free(results->unchanged);
    results->unchanged = NULL;
    status = exit_worse(status, added_outputs_write(&arguments->added, run, notes_stream(arguments)));
    if (notes_stream(arguments) == stdout && given_up.obstacle != OBSTACLE_SETUP) {
        report_end(run, &results->report.findings, results->replay.bytes, stdout);
    }
    stop_when_overdue(NULL);
    if (run->was_stopped && !outside_has_given_up(run->cluster)) {
        tell_stop(run, arguments);
    } else if (!run->was_stopped && stop_signal() != 0) {
        stopped_tell("stopped after the run; the report lacks what needs further runs");
    }
    return status;
}

/* ---- The phases of a run ---- */

static enum exit_status check_determinism(const struct scenario *scenario, const struct run_options *options,
                                          struct run_results *results) {
    struct text report = {0};
    additions_act((struct command_moment){.kind = MOMENT_TWICE_BEGINS});
    results->deterministic = run_is_deterministic(scenario, options, &report);
    additions_act((struct command_moment){.kind = MOMENT_TWICE_ENDS});
    if (!results->deterministic) {
        fprintf(stderr, "spacelike run: not deterministic: %s", report.bytes);
    }
    text_free(&report);
    return results->deterministic ? EXIT_HELD : EXIT_OWN_FAULT;
}

static struct run *start_nodes(const struct scenario *scenario, const struct arguments *arguments,
                               struct run_options options, struct run_results *results) {
    options.keep |= !needs_operations(arguments) ? KEEP_ONLY_METRICS : 0;
    options.series_width = (options.keep & KEEP_ONLY_METRICS) != 0 ? report_series_width(scenario, stdout) : 0;
    options.catches_assertions = true;
    options.progress = watch_own_run;
    options.progress_context = results;
    options.watch = arguments->transcript != NULL ? transcript_watch : NULL;
    options.watch_context = arguments->transcript;
    additions_act((struct command_moment){.kind = MOMENT_RUN_BEGINS});
    stop_watch();
    stop_abruptly("stopped while the nodes were starting; nothing was simulated\n");
    const struct evaluation_plan plan = {
        .confirms_effects = true, .find_unchanged = find_unchanged, .context = results};
    struct run *run = evaluation_begin(scenario, &options, &plan);
    stop_abruptly(NULL);
    return run;
}

static enum exit_status simulate(struct run *run, const struct arguments *arguments, struct run_results *results) {
    added_outputs_watch(&arguments->added, run);
    if (arguments->transcript == NULL && !arguments->added.demands.needs_operations) {
        control_process_branch(&results->control, run);
    }
    if (!run->was_stopped) {
        run_until(run, run->scenario->duration);
    }
    run_finish_tests(run);
    const enum exit_status status = additions_act((struct command_moment){.kind = MOMENT_RUN_ENDS});
    progress_clear();
    end_transcript(arguments);
    return status;
}

static void judge(struct run *run, const struct arguments *arguments, struct run_results *results) {
    prepare_brief(run, arguments, false, results);
    evaluation_judge_rows(run);
    prepare_brief(run, arguments, true, results);
    progress_clear();
    if (cluster_failed_assertion(run->cluster) != NULL) {
        end_by_assertion(run, arguments);
    }
    run->options.catches_assertions = false; /* further runs take these options */
}

static void explain(struct run *run, struct run_results *results) {
    evaluation_finish(run);
    control_process_end(&results->control);
    run_report_take(run, diagnose_limits(run), &results->report);
    const struct run *unchanged;
    if (results->without == NULL && shows_unchanged(run, results)) {
        find_unchanged(results, run, &unchanged);
        crash_about(run->cluster);
    }
}

static void clean_up(struct run *run, struct run_results *results) {
    run_free(results->unchanged);
    scenario_free(results->without);
    text_free(&results->replay);
    stop_when_overdue(NULL);
    text_free(&results->brief_words[0]);
    text_free(&results->brief_words[1]);
    free(results);
    run_free(run);
    stop_unwatch();
}

/* If it finds that another seed fails, it reports nothing. */
static enum exit_status run_scenario(const struct scenario *scenario, struct arguments *arguments,
                                     const struct run_options *options) {
    struct run_results *results = memory_new(1, sizeof *results);
    results->deterministic = -1;
    results->arguments = arguments;
    results->options = *options;
    single_expect_crash(scenario, arguments->sets, arguments->set_count, options);
    enum exit_status status = arguments->check_determinism ? check_determinism(scenario, options, results) : EXIT_HELD;
    const double start = wall_seconds();
    struct run *run = start_nodes(scenario, arguments, *options, results);
    status = exit_worse(status, simulate(run, arguments, results));
    judge(run, arguments, results);
    results->wall_s = wall_seconds() - start;
    explain(run, results);
    if (!try_other_seeds(run, arguments)) {
        status = exit_worse(status, report_all(run, results, arguments));
    }
    clean_up(run, results);
    return status;
}

/* ---- The command ---- */

static struct arguments arguments_of(const struct invocation *line) {
    const struct option_list sets = option_list(line, "--set");
    return (struct arguments){.out = option_text(line, "--out"),
                              .report = option_text(line, "--report"),
                              .sets = sets.items,
                              .set_count = sets.count,
                              .json = option_given(line, "--json"),
                              .check_determinism = option_given(line, "--check-determinism"),
                              .verbose = option_given(line, "--verbose"),
                              .player = option_given(line, "--player")};
}

static bool begin_transcript(const struct invocation *line, const struct scenario *scenario,
                             struct arguments *arguments) {
    if (!option_given(line, "--transcript")) {
        return true;
    }
    struct text error = {0};
    arguments->transcript = transcript_new(scenario, option_list(line, "--transcript").items, stdout, &error);
    if (arguments->transcript == NULL) {
        usage_error(line->command, "--transcript %s", error.bytes);
    }
    text_free(&error);
    return arguments->transcript != NULL;
}

static enum exit_status run_with_luck(const struct invocation *line, struct scenario *scenario,
                                      struct arguments *arguments, const struct run_options *options) {
    if (arguments->transcript != NULL && seed_sensitivity_applies(scenario)) {
        choose_seed(scenario, arguments, *options);
    }
    const enum exit_status status = run_scenario(scenario, arguments, options);
    if (!arguments->sensitivity.has_failed || scenario->seed == arguments->sensitivity.last_seed) {
        return status;
    }
    take_failing_seed(scenario, &arguments->sensitivity);
    added_outputs_close(&arguments->added);
    const bool is_open = added_outputs_open(line, &arguments->added);
    return exit_worse(status, is_open ? run_scenario(scenario, arguments, options) : EXIT_INPUT);
}

static enum exit_status run_run(const struct invocation *line) {
    struct arguments arguments = arguments_of(line);
    const struct scenario_options reading = options_reading(line);
    const struct run_options options = {.keep = KEEP_STEPS,
                                        .progress = stopped_watch_run,
                                        .metrics = option_list(line, "--metric").items,
                                        .tie_salt = option_number(line, "--tie-salt"),
                                        .linear_steps = option_number(line, "--checker-steps")};
    if (option_given(line, "--at")) {
        const struct branching branching = {.line = line,
                                            .command = line->command,
                                            .path = line->operands[0],
                                            .reading = reading,
                                            .options = options,
                                            .at = option_duration(line, "--at"),
                                            .at_text = option_text(line, "--at"),
                                            .branches = option_list(line, "--branch").items,
                                            .branch_count = option_list(line, "--branch").count,
                                            .out = arguments.out,
                                            .json = arguments.json};
        return branch_run(&branching);
    }
    if (arguments.out != NULL && !can_save_run(line->command, arguments.out)) {
        return EXIT_INPUT;
    }
    struct scenario *scenario =
        added_outputs_open(line, &arguments.added) ? single_read_only_one(line->operands[0], &reading) : NULL;
    const bool is_ready =
        scenario != NULL && options_suit_scenario(line, scenario) && begin_transcript(line, scenario, &arguments);
    enum exit_status status = is_ready ? run_with_luck(line, scenario, &arguments, &options) : EXIT_INPUT;
    transcript_free(arguments.transcript);
    added_outputs_close(&arguments.added);
    scenario_free(scenario);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SEED},
    {ROW_SET_FOR("change a value of the scenario, and show what that changes")},
    {ROW_DESIGN},
    {ROW_CASE},
    {ROW_METRIC, .help = "also print this metric, such as read.latency.p999 or store/1/network.bytes"},
    {.name = "--verbose",
     .help = "also print all checks, the reasons for the PACELC label, more metrics, the defaults and the speed"},
    {ROW_JSON_FOR("print the summary as JSON instead of the report")},
    {.name = "--transcript",
     .type = OPTION_TEXT,
     .value = "WHICH",
     .repeats = true,
     .allows = "--seed --set --design --verbose --tie-salt --checker-steps --program",
     .help = "print each step instead of the report: " TRANSCRIPT_FORMS
             ". A step must match one filter of each kind that you give"},
    {ROW_OUT_FOLDER, .heading = "Files",
     .help = "write summary.json, ops.csv, series.csv, attempts.csv, the scenario and its timeline there; for feeds "
             "also pages.csv; for workloads "
             "of kinds append and rows also "
             "transactions.edn; for programs also their log, packets, files and cores"},
    {ROW_REPORT, .help = "write a page with pictures, tables and the story of each violation"},
    {ROW_PLAYER},
    {ROW_RESULT("--program-log", result_program_log), .needs = "--program",
     .help = "write the logs of real servers and their clients, merged in simulated time"},
    {ROW_RESULT("--program-calls", result_program_calls), .needs = "--program",
     .help = "write each system call of your programs with its result, like strace"},
    {ROW_REPLACE},
    {.name = "--at",
     .type = OPTION_DURATION,
     .value = "TIME",
     .heading = "What if?",
     .allows = "--seed --set --design --branch --tie-salt --checker-steps --json --program --out --replace",
     .help = "stop there, and show the state of every node and the messages in flight; with --out, each of your "
             "programs writes a core dump"},
    {.name = "--branch",
     .type = OPTION_TEXT,
     .value = "CHANGES",
     .repeats = true,
     .needs = "--at",
     .help = "continue from there with changes, next to the unchanged run. CHANGES are PATH=VALUE, separated by "
             "semicolons. faults=[...] adds faults; \"at\": \"+2s\" counts from the branch. These can change: latency, "
             "loss, duplicate, bandwidth, ordered, transport, links and messages of the network; disk.sync, service "
             "and queue of systems; arrivals, mix, value_size, deadline and retries of workloads; and seed, for other "
             "random numbers"},
    {.name = "--check-determinism",
     .heading = "Checking Spacelike itself",
     .help = "run twice at once, and report the first event that differs, with exit status 4"},
    {.name = "--tie-salt",
     .type = OPTION_NUMBER,
     .value = "N",
     .not_for_scripts = "its steps decide the order of all events",
     .help = "execute events at the same instant in another order"},
    {.name = "--checker-steps",
     .type = OPTION_NUMBER,
     .value = "N",
     .help = "limit of the linearizability checker, in steps of its search"},
    {0},
};

const struct command command_run = {
    .name = "run",
    .group = COMMANDS_RUN,
    .is_main = true,
    .arguments = "SCENARIO [options]",
    .summary = "run one scenario; report what happened and which checks held",
    .about = "Runs a scenario. The report shows what the clients of each region got, what\n"
             "happened, the checks and the findings. It ends with the verdict. If another seed\n"
             "might violate an expectation, run tries up to 20 seeds, and reports the first\n"
             "that fails. Give --seed to run only one. For a script (NAME.steps), it shows\n"
             "each step, and the checks.\n",
    .notes = "examples:\n"
             "  spacelike run scenarios/raft/leader-partition.json\n"
             "  spacelike run scenarios/raft/leader-partition.json --seed 7 \\\n"
             "      --set systems.store.nodes=3\n"
             "  spacelike run scenarios/raft/healthy.json --json | jq .metrics\n"
             "  spacelike run scenarios/raft/slow-disk.json --critical-path \\\n"
             "      --traces slow.perfetto.json\n"
             "  spacelike run scenarios/raft/leader-partition.json --metrics metrics.txt \\\n"
             "      --log log.jsonl\n"
             "  spacelike run scenarios/observability/one-bad-link.json --time-to-detect 100ms\n"
             "  spacelike run scenarios/raft/healthy.json --transcript 1s-1.01s \\\n"
             "      --transcript store/2\n"
             "  spacelike run scenarios/raft/healthy.json --at 12.5s\n"
             "  spacelike run scenarios/raft/healthy.json --at 12.5s \\\n"
             "      --branch 'faults=[{\"pause\": \"leader\"}]' \\\n"
             "      --branch 'network.loss=0.05; network.latency=2ms'\n",
    .operands = {ONE_SCENARIO},
    .options = rows,
    .additions = run_additions,
    .short_help = {.options =
                       "--seed --set --design --metric --verbose --json --transcript --report --critical-path --at",
                   .notes = "examples:\n"
                            "  spacelike run scenarios/raft/leader-partition.json\n"
                            "  spacelike run scenarios/raft/leader-partition.json --seed 7 \\\n"
                            "      --set systems.store.nodes=3\n"},
    .idle_flags = "--strict",
    .run = run_run,
    .takes_plugins = true,
    .takes_scripts = true,
};
