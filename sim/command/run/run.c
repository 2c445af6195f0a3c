/* spacelike run: runs one scenario with one seed. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/check/isolation.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/page.h"
#include "sim/command/base/playable.h"
#include "sim/command/base/stopped.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_sampling.h"
#include "sim/command/report/report_unused.h"
#include "sim/command/report/traces.h"
#include "sim/command/run/branch.h"
#include "sim/command/run/operators.h"
#include "sim/export/faults/staging.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "sim/process/commands.h"
#include "sim/process/determinism.h"
#include "sim/run/crash.h"
#include "sim/run/summary.h"
#include "viz/report/html.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LONGEST_COMPARISON_S = 10 };

struct arguments {
    const char *faults_as;
    const char *seed, *out, *salt, *steps, *report, *at;
    const char **sets, **branches, **metrics;
    uint32_t set_count, branch_count, metric_count;
    bool json, check_determinism, where, verbose, player;
    struct traces_order traces;
    struct operators operators;
};

/* The files with each workload's transactions, for other checkers. */
static uint32_t add_transactions(const struct run *run, struct output_file *files) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        const struct workload_config *workload = &run->scenario->workloads[i];
        if (workload_has_transactions(workload)) {
            files[count].name = arena_format(world_state(run->world), "transactions%s%s.edn",
                                             workload->name[0] != '\0' ? "-" : "", workload->name);
            isolation_write(run->cluster, load_history(run->load), (uint16_t)i, &files[count++].content);
        }
    }
    return count;
}

/*
 * Removes transactions that an older run with other workloads left in this folder. Only the file with the default name
 * is deleted, because the user may have created the others.
 */
static void remove_other_transactions(const char *folder, const struct output_file *files, uint32_t count) {
    struct dirent *entry;
    DIR *all = opendir(folder);
    while (all != NULL && (entry = readdir(all)) != NULL) {
        bool is_older =
            strcmp(entry->d_name, "transactions.edn") == 0 || fnmatch("transactions-*.edn", entry->d_name, 0) == 0;
        for (uint32_t i = 0; i < count && is_older; i++) {
            is_older = strcmp(entry->d_name, files[i].name) != 0;
        }
        if (is_older && strcmp(entry->d_name, "transactions.edn") == 0) {
            unlinkat(dirfd(all), entry->d_name, 0);
        } else if (is_older) {
            fprintf(stderr, "spacelike run: %s/%s is not from this run\n", folder, entry->d_name);
        }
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

static enum exit_status write_results(const struct run *run, const char *folder, struct text *summary) {
    struct output_file *files = memory_new((size_t)run->scenario->workload_count + 3, sizeof *files);
    struct text error = {0};
    files[0].name = "summary.json";
    files[1].name = "ops.csv";
    files[2].name = "series.csv";
    text_add_bytes(&files[0].content, summary->bytes, summary->length);
    summary_operations(run, &files[1].content);
    summary_series(run, &files[2].content);
    uint32_t count = 3 + add_transactions(run, files + 3);
    bool is_used = has_summary(folder);
    bool is_written = output_write(folder, files, count, &error);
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

static enum exit_status write_page(struct run *run, const struct arguments *arguments, const char *replay,
                                   double wall_s, FILE *say_to) {
    struct text page = {0};
    struct html_source source = {.run = run, .origin = page_origin_of(replay, wall_s)};
    html_report(&source, &page);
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

/* Parts of the report that are only printed on request. */
struct answers {
    struct where where;
    struct telemetry_report seen;
    struct sampled sampled;
    struct text json; /* members of the summary */
};

static void find_answers(const struct run *run, const struct arguments *arguments, struct answers *answers) {
    *answers = (struct answers){.sampled = sampled_of(run, &arguments->traces)};
    struct json_writer json = {.out = &answers->json, .is_part = true};
    if (arguments->where) {
        answers->where = where_of(run);
        where_json(&answers->where, &json);
    }
    if (arguments->operators.seen != NULL) {
        answers->seen = operators_telemetry(&arguments->operators, run);
        telemetry_json(&answers->seen, &json);
    }
    if (answers->sampled.count > 0) {
        sampling_json(&answers->sampled, &json);
    }
}

static enum exit_status show(struct run *run, const struct run *unchanged, const struct arguments *arguments,
                             double wall_s, int deterministic) {
    struct text replay = {0}, summary = {0};
    struct answers answers;
    find_answers(run, arguments, &answers);
    summary_replay(run->scenario, arguments->sets, arguments->set_count, &run->options, &replay);
    struct summary_host host = {.wall_s = wall_s,
                                .version = SPACELIKE_VERSION,
                                .build = build_description(),
                                .is_deterministic = deterministic,
                                .more = answers.json.bytes};
    summary_json(run, replay.bytes, &host, &summary);
    enum exit_status status = exit_of_verdict(run->verdict);
    if (arguments->out != NULL) {
        status = exit_worse(status, write_results(run, arguments->out, &summary));
    }
    if (arguments->json) {
        fwrite(summary.bytes, 1, summary.length, stdout);
        report_unused(run, stderr);
    } else {
        struct report_style style = {.colour = wants_colour(stdout),
                                     .wall_s = wall_s,
                                     .replay = replay.bytes,
                                     .is_whole = arguments->verbose,
                                     .unchanged = unchanged,
                                     .metrics = run->options.metrics,
                                     .where = arguments->where ? &answers.where : NULL,
                                     .seen = arguments->operators.seen != NULL ? &answers.seen : NULL};
        report_run(run, &style, stdout);
        if (deterministic == 1) {
            printf("deterministic: a second run executed the same events\n");
        }
        if (arguments->out != NULL && status != EXIT_INPUT) {
            printf("results: %s/summary.json, ops.csv, series.csv\n", arguments->out);
        }
    }
    FILE *say_to = arguments->json ? stderr : stdout;
    if (arguments->traces.path != NULL) {
        status = exit_worse(status, traces_write(run, &arguments->traces, say_to));
        if (!arguments->json) {
            report_sampling(&answers.sampled, stdout);
        }
    }
    if (arguments->report != NULL) {
        status = exit_worse(status, write_page(run, arguments, replay.bytes, wall_s, say_to));
    }
    fprintf(stderr, "%s", program_take_notes());
    text_free(&replay);
    text_free(&summary);
    text_free(&answers.json);
    sampled_free(&answers.sampled);
    return status;
}

/*
 * Repeats the run without --set, for comparison. Returns NULL if the comparison would not be shown, or would take too
 * long.
 */
static struct run *run_unchanged(const struct scenario *scenario, const struct arguments *arguments,
                                 const struct run_options *options, double wall_s, struct scenario **without) {
    if (arguments->set_count == 0 || arguments->json || wall_s > LONGEST_COMPARISON_S) {
        return NULL;
    }
    struct text errors = {0};
    const struct scenario_options reading = {.models = built_in_models(), .has_seed = true, .seed = scenario->seed};
    *without = scenario_read(scenario->path, &reading, &errors);
    text_free(&errors); /* the scenario may be invalid without the changes */
    if (*without == NULL) {
        return NULL;
    }
    struct run *run = run_execute(*without, options);
    progress_clear();
    return run;
}

/* Prints a command that repeats the run up to this point. */
static void tell_stop(const struct run *run) {
    char ended[48], duration[48];
    stopped_tell("stopped after %s of %s; checked up to there", units_write_duration(ended, sizeof ended, run->ended),
                 units_write_duration(duration, sizeof duration, run->scenario->duration));
    stopped_begin_again("--set", "duration=%s", ended);
}

/* Prints only the fault schedule on stdout, so that it can be redirected to a file. */
static void write_faults(const struct staging *staging, const char *format) {
    struct text schedule = {0};
    staging_write(staging, format, &schedule);
    fwrite(schedule.bytes, 1, schedule.length, stdout);
    text_free(&schedule);
}

static bool check_faults_as(const char *command, const char *format) {
    size_t count = 0;
    while (staging_formats[count] != NULL && format != NULL && strcmp(staging_formats[count], format) != 0) {
        count++;
    }
    if (format != NULL && staging_formats[count] == NULL) {
        usage_error(command, "--faults-as: found \"%s\"; expected chaos-mesh, toxiproxy or jepsen", format);
    }
    return format == NULL || staging_formats[count] != NULL;
}

static enum exit_status run_scenario(const struct scenario *scenario, struct arguments *arguments,
                                     const struct run_options *options) {
    int deterministic = -1;
    enum exit_status status = EXIT_HELD;
    single_expect_crash(scenario, arguments->sets, arguments->set_count, options);
    if (arguments->check_determinism) {
        struct text report = {0};
        twins_watch(true);
        deterministic = run_is_deterministic(scenario, options, &report);
        twins_watch(false);
        if (!deterministic) {
            fprintf(stderr, "spacelike run: not deterministic: %s%s", report.bytes, program_take_notes());
            status = EXIT_OWN_FAULT;
        }
        text_free(&report);
    }
    double start = wall_seconds();
    struct run *run = run_prepare(scenario, options);
    stop_watch();
    struct staging *staging = arguments->faults_as != NULL ? staging_watch(run) : NULL;
    operators_watch(&arguments->operators, run);
    int stopped = stop_end();
    run_conclude(run);
    progress_clear();
    double wall_s = wall_seconds() - start;
    struct scenario *without = NULL;
    struct run *unchanged = stopped == 0 ? run_unchanged(scenario, arguments, options, wall_s, &without) : NULL;
    if (staging == NULL) {
        status = exit_worse(status, show(run, unchanged, arguments, wall_s, deterministic));
    } else {
        write_faults(staging, arguments->faults_as);
        staging_free(staging);
    }
    run_free(unchanged);
    scenario_free(without);
    status = exit_worse(status, operators_write(&arguments->operators, run, arguments->json ? stderr : stdout));
    if (run->was_stopped) {
        tell_stop(run);
    }
    run_free(run);
    stop_as(stopped);
    return status;
}

static bool check_moment(const char *command, const struct arguments *arguments) {
    if (arguments->branch_count > 0 && arguments->at == NULL) {
        usage_error(command, "--branch needs a moment; expected --at TIME too, such as --at 12.5s");
        return false;
    }
    if (arguments->at != NULL &&
        (arguments->out != NULL || arguments->report != NULL || arguments->check_determinism || arguments->where ||
         arguments->traces.path != NULL || arguments->operators.metrics != NULL || arguments->operators.log != NULL ||
         arguments->operators.seen != NULL)) {
        usage_error(command,
                    "--at can only be combined with --seed, --set, --branch, --tie-salt, --checker-steps and --json");
        return false;
    }
    return true;
}

static enum exit_status run_run(int argc, char **argv) {
    struct arguments arguments = {0};
    arguments.sets = calloc((size_t)argc, sizeof *arguments.sets);
    arguments.branches = calloc((size_t)argc, sizeof *arguments.branches);
    arguments.metrics = calloc((size_t)argc, sizeof *arguments.metrics);
    arguments.traces.wishes = calloc((size_t)argc, sizeof *arguments.traces.wishes);
    arguments.traces.command = arguments.operators.command = argv[0];
    const struct option_spec specs[] = {
        {.name = "--seed", .takes_value = true, .value = &arguments.seed},
        {.name = "--set", .takes_value = true, .values = arguments.sets, .value_count = &arguments.set_count},
        {.name = "--out", .takes_value = true, .output = OPTION_WRITES_FOLDER, .value = &arguments.out},
        {.name = "--report", .takes_value = true, .output = OPTION_WRITES_FILE, .value = &arguments.report},
        {.name = "--player", .flag = &arguments.player},
        {.name = "--tie-salt", .takes_value = true, .value = &arguments.salt},
        {.name = "--checker-steps", .takes_value = true, .value = &arguments.steps},
        {.name = "--at", .takes_value = true, .value = &arguments.at},
        {.name = "--branch", .takes_value = true, .values = arguments.branches, .value_count = &arguments.branch_count},
        {.name = "--metric",
         .takes_value = true,
         .values = arguments.metrics,
         .value_count = &arguments.metric_count,
         .is_metric = true},
        {.name = "--json", .flag = &arguments.json},
        {.name = "--verbose", .flag = &arguments.verbose},
        {.name = "--check-determinism", .flag = &arguments.check_determinism},
        {.name = "--where", .alias = "--critical-path", .flag = &arguments.where},
        {.name = "--traces", .takes_value = true, .output = OPTION_WRITES_FILE, .value = &arguments.traces.path},
        {.name = "--trace",
         .takes_value = true,
         .values = arguments.traces.wishes,
         .value_count = &arguments.traces.wish_count},
        {.name = "--trace-format", .takes_value = true, .value = &arguments.traces.format},
        {.name = "--trace-calls", .takes_value = true, .value = &arguments.traces.calls},
        {.name = "--trace-clocks", .takes_value = true, .value = &arguments.traces.clocks},
        {.name = "--metrics", .takes_value = true, .output = OPTION_WRITES_FILE, .value = &arguments.operators.metrics},
        {.name = "--every", .takes_value = true, .value = &arguments.operators.every},
        {.name = "--log", .takes_value = true, .output = OPTION_WRITES_FILE, .value = &arguments.operators.log},
        {.name = "--faults-as", .takes_value = true, .value = &arguments.faults_as},
        {.name = "--seen", .alias = "--time-to-detect", .takes_value = true, .value = &arguments.operators.seen},
        {.name = NULL},
    };
    enum exit_status status = EXIT_INPUT;
    int operands = options_parse(argc, argv, specs);
    struct scenario_options reading = {.models = built_in_models(),
                                       .sets = arguments.sets,
                                       .set_count = arguments.set_count,
                                       .has_seed = arguments.seed != NULL};
    struct run_options options = {.keep_probes = true, .progress = stopped_watch_run, .metrics = arguments.metrics};
    bool is_good = operands == 1;
    if (operands >= 0 && operands != 1) {
        usage_error(argv[0], operands == 0 ? "expected the path of a scenario" : "expected one scenario, not %d",
                    operands);
    }
    is_good = is_good && (arguments.seed == NULL || options_read_u64(argv[0], "--seed", arguments.seed, &reading.seed));
    is_good = is_good &&
              (arguments.salt == NULL || options_read_u64(argv[0], "--tie-salt", arguments.salt, &options.tie_salt));
    is_good = is_good && (arguments.steps == NULL ||
                          options_read_u64(argv[0], "--checker-steps", arguments.steps, &options.linear_steps));
    is_good = is_good && options_check_metrics(argv[0], arguments.metrics, arguments.metric_count) == EXIT_HELD;
    is_good = is_good && playable_check(argv[0], arguments.player, arguments.report);
    is_good = is_good && check_moment(argv[0], &arguments) && check_faults_as(argv[0], arguments.faults_as) &&
              traces_check(&arguments.traces) && operators_check(&arguments.operators);
    if (is_good && arguments.at != NULL) {
        struct branching branching = {.command = argv[0],
                                      .path = argv[1],
                                      .reading = reading,
                                      .options = options,
                                      .at = arguments.at,
                                      .branches = arguments.branches,
                                      .branch_count = arguments.branch_count,
                                      .json = arguments.json};
        status = branch_run(&branching);
    } else if (is_good) {
        struct scenario *scenario = single_read(argv[1], &reading);
        if (scenario != NULL) {
            status = run_scenario(scenario, &arguments, &options);
        }
        scenario_free(scenario);
    }
    free(arguments.sets);
    free(arguments.branches);
    free(arguments.metrics);
    free(arguments.traces.wishes);
    return status;
}

const struct command command_run = {
    .name = "run",
    .arguments = "SCENARIO [options]",
    .summary = "run one scenario; report what happened and which checks held",
    .help = "Runs a scenario with one seed. The report begins with the verdict and the\n"
            "numbers that matter, then tells what happened. The last lines repeat exactly the\n"
            "same run.\n"
            "\n"
            "  --seed N               use this seed instead of the scenario's\n"
            "  --set PATH=VALUE       change a value of the scenario, and show what that\n"
            "                         changes; may be given again\n"
            "  --metric NAME          also print this metric, such as read.latency.p999 or\n"
            "                         store/1/network.bytes; may be given again\n"
            "  --verbose              also print latencies by window, other metrics, all\n"
            "                         checks, and PACELC\n"
            "  --json                 print the summary as JSON instead of the report\n"
            "\n"
            "Files\n"
            "  --out DIR              write summary.json, ops.csv and series.csv there; for\n"
            "                         workloads of kinds append and rows also\n"
            "                         transactions.edn\n"
            "  --report FILE.html     write a page with pictures, tables and the story of\n"
            "                         each violation\n"
            "  --player               with --report: people can play the run in the page,\n"
            "                         which adds 1.3 MB\n"
            "  --metrics FILE         write what a monitoring system would scrape, as\n"
            "                         OpenMetrics text\n"
            "  --every DURATION       time between two scrapes, for --metrics and\n"
            "                         --time-to-detect (default 15s)\n"
            "  --log FILE             write the logs of nodes, clients and checkers as JSON\n"
            "                         lines, with each host's own time\n"
            "\n"
            "Where time goes\n"
            "  --critical-path        show what the slowest 1% of the operations waited for:\n"
            "                         a core, the network, a disk, ... (older name: --where)\n"
            "  --traces FILE          write traces of operations: OTLP JSON for Jaeger or\n"
            "                         Tempo; or trace events for ui.perfetto.dev, if the name\n"
            "                         contains \"perfetto\" or \"chrome\"\n"
            "  --trace WHICH          which operations: slowest (ten of each kind; the\n"
            "                         default), median, failed, or an index in ops.csv; or a\n"
            "                         sample: head=1% (a share of all) or tail=200ms (those\n"
            "                         that took that long or failed). The report shows what\n"
            "                         each sample keeps and costs; may be given again\n"
            "  --trace-format FORMAT  otlp or perfetto, whatever the file's name; otlp-lines:\n"
            "                         one object per line, for OpenTelemetry's collector\n"
            "  --trace-calls CALLS    critical: those that the operation waited for (the\n"
            "                         default); all: also the faster ones of parallel calls\n"
            "  --trace-clocks CLOCKS  true: true time; own: each node's own clock, so a span\n"
            "                         can end before it begins\n"
            "  --time-to-detect DURATION\n"
            "                         show which of metrics, logs and traces would have\n"
            "                         revealed the first fault, and when. Requests that take\n"
            "                         DURATION count as too slow (older name: --seen)\n"
            "\n"
            "What if?\n"
            "  --at TIME              stop there, and show the state of every node and the\n"
            "                         messages in flight\n"
            "  --branch CHANGES       with --at: continue from there with changes, next to\n"
            "                         the unchanged run; may be given again. CHANGES are\n"
            "                         PATH=VALUE, separated by semicolons. faults=[...] adds\n"
            "                         faults; \"at\": \"+2s\" counts from the branch. These can\n"
            "                         change: latency, loss, duplicate, bandwidth, ordered,\n"
            "                         transport, links and messages of the network;\n"
            "                         disk.sync, service and queue of systems; arrivals, mix,\n"
            "                         value_size, deadline and retries of workloads; and\n"
            "                         seed, for other random numbers\n"
            "\n"
            "On a real system\n"
            "  --faults-as FORMAT     print the faults of this run, with their times and\n"
            "                         nodes, as a file for chaos-mesh, toxiproxy or jepsen\n"
            "\n"
            "Checking Spacelike itself\n"
            "  --check-determinism    run twice at once, and report the first event that\n"
            "                         differs (exit status 4)\n"
            "  --tie-salt N           execute events at the same instant in another order\n"
            "  --checker-steps N      limit of the linearizability checker, in steps of its\n"
            "                         search\n"
            "\n"
            "examples:\n"
            "  spacelike run scenarios/raft/leader-partition.json\n"
            "  spacelike run scenarios/raft/leader-partition.json --seed 7 \\\n"
            "      --set systems.store.nodes=3\n"
            "  spacelike run scenarios/raft/healthy.json --json | jq .metrics\n"
            "  spacelike run scenarios/raft/slow-disk.json --critical-path \\\n"
            "      --traces slow.perfetto.json\n"
            "  spacelike run scenarios/raft/leader-partition.json --metrics metrics.txt \\\n"
            "      --log log.jsonl\n"
            "  spacelike run scenarios/observability/one-bad-link.json --time-to-detect 100ms\n"
            "  spacelike run scenarios/raft/healthy.json --at 12.5s\n"
            "  spacelike run scenarios/raft/healthy.json --at 12.5s \\\n"
            "      --branch 'faults=[{\"pause\": \"leader\"}]' \\\n"
            "      --branch 'network.loss=0.05; network.latency=2ms'\n",
    .run = run_run,
    .takes_plugins = true,
};
