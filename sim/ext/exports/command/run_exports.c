#include "sim/ext/exports/command/run_exports.h"

#include "sim/base/memory.h"
#include "sim/command/report/costs/report_medians.h"
#include "sim/ext/exports/command/operators.h"
#include "sim/ext/exports/command/report_critical_path.h"
#include "sim/ext/exports/command/report_detection.h"
#include "sim/ext/exports/command/report_sampling.h"
#include "sim/ext/exports/command/traces.h"
#include "sim/ext/exports/faults/staging.h"

#include <stdlib.h>

struct run_export {
    const char *faults_as; /* NULL: not requested */
    bool is_json, has_critical_path, is_concluded;
    struct traces_order traces;
    struct operators operators;
    struct staging *staging; /* only with `faults_as` */
    struct where where;
    struct medians medians;
    struct telemetry_report seen;
    struct sampled sampled;
};

static bool open_exports(const struct invocation *line, struct run_demands *demands, void **state) {
    const struct option_list wishes = option_list(line, "--trace");
    const struct run_export wanted = {.faults_as = option_text(line, "--faults-as"),
                                      .is_json = option_given(line, "--json"),
                                      .has_critical_path = option_given(line, "--critical-path"),
                                      .traces = {.command = line->command,
                                                 .path = option_text(line, "--traces"),
                                                 .format = option_text(line, "--trace-format"),
                                                 .calls = option_text(line, "--trace-calls"),
                                                 .clocks = option_text(line, "--trace-clocks"),
                                                 .wishes = wishes.items,
                                                 .wish_count = wishes.count},
                                      .operators = {.command = line->command,
                                                    .metrics = option_text(line, "--metrics"),
                                                    .log = option_text(line, "--log"),
                                                    .distance = option_duration(line, "--every"),
                                                    .slow = option_duration(line, "--time-to-detect")}};
    if (!traces_check(&wanted.traces)) {
        return false;
    }
    if (wanted.has_critical_path || wanted.traces.path != NULL || wanted.operators.metrics != NULL ||
        wanted.operators.slow > 0) {
        demands->needs_operations = true;
    }
    if (wanted.faults_as != NULL) {
        demands->replaces_report = true;
    }
    struct run_export *exports = memory_new(1, sizeof *exports);
    *exports = wanted;
    *state = exports;
    return true;
}

static void watch_exports(void *state, struct run *run) {
    struct run_export *exports = state;
    if (exports->faults_as != NULL) {
        exports->staging = staging_watch(run);
    }
    operators_watch(&exports->operators, run);
}

static void conclude_exports(void *state, const struct run *run, struct json_writer *summary) {
    struct run_export *exports = state;
    exports->is_concluded = true;
    exports->sampled = sampled_of(run, &exports->traces);
    if (exports->has_critical_path) {
        exports->where = where_of(run);
        where_json(&exports->where, summary);
        exports->medians = medians_of(run);
        medians_put(&exports->medians, summary);
    }
    if (exports->operators.slow > 0) {
        exports->seen = operators_telemetry(&exports->operators, run);
        telemetry_json(&exports->seen, summary);
    }
    if (exports->sampled.count > 0) {
        sampling_json(&exports->sampled, summary);
    }
}

static void report_exports(const void *state, const struct report_style *style, FILE *to) {
    const struct run_export *exports = state;
    if (exports->has_critical_path) {
        report_medians(&exports->medians, NULL, to);
        report_where(&exports->where, style, to);
    }
    if (exports->operators.slow > 0) {
        report_heading(style, to, "How operators could have noticed the first fault");
        report_telemetry(&exports->seen, 2, to);
    }
}

/* Prints only the fault schedule on stdout, so that it can be redirected to a file. */
static void write_faults(const struct staging *staging, const char *format) {
    struct text schedule = {0};
    staging_write(staging, format, &schedule);
    fwrite(schedule.bytes, 1, schedule.length, stdout);
    text_free(&schedule);
}

static enum exit_status write_exports(void *state, const struct run *run, FILE *say_to) {
    struct run_export *exports = state;
    enum exit_status status = EXIT_HELD;
    if (exports->traces.path != NULL && exports->is_concluded) {
        status = traces_write(run, &exports->traces, say_to);
        if (!exports->is_json) {
            report_sampling(&exports->sampled, say_to);
        }
    }
    if (exports->staging != NULL) {
        write_faults(exports->staging, exports->faults_as);
    }
    return exit_worse(status, operators_write(&exports->operators, run, say_to));
}

static void close_exports(void *state) {
    struct run_export *exports = state;
    staging_free(exports->staging);
    free(exports->where.rows);
    medians_free(&exports->medians);
    sampled_free(&exports->sampled);
    free(exports);
}

static const char *const trace_formats[] = {"otlp", "otlp-lines", "perfetto", NULL};
static const char *const trace_calls[] = {"critical", "all", NULL};
static const char *const trace_clocks[] = {"true", "own", NULL};

#define NO_WAITS "its requests wait for the next step, not for the system"
#define NO_SCHEDULE "its faults have an order, but no schedule"

static const struct result_kind result_metrics = {"a file of metrics", "#HELPup1ifthenodereplies|#TYPEspacelike_"};
static const struct result_kind result_log = {"a log of a run", "^[{]\"ts\":\"[^\"]*\",\"host\":\"[^\"]*\",\"level\":"};
static const struct result_kind result_traces = {"a file of traces",
                                                 "^[{]\"resourceSpans\":[[](]|.*\"scope\":[{]\"name\":\"spacelike\")|^["
                                                 "{]\"displayTimeUnit\":\"ns\",\"traceEvents\":"};

static const struct option_row export_rows[] = {
    {ROW_RESULT("--metrics", result_metrics), .heading = "Monitoring",
     .help = "write what a monitoring system would scrape, as OpenMetrics text"},
    {.name = "--every",
     .type = OPTION_DURATION,
     .value = "DURATION",
     .least = SCRAPE_LEAST,
     .otherwise = "15s",
     .needs = "--metrics --time-to-detect",
     .help = "time between two scrapes"},
    {ROW_RESULT("--log", result_log),
     .help = "write the logs of nodes, clients and checkers as JSON lines, with each host's own time"},
    {.name = "--critical-path",
     .alias = "--where",
     .heading = "Where time goes",
     .not_for_scripts = NO_WAITS,
     .help = "explain each median as round trips and waits, and show what the slowest 1% waited for"},
    {ROW_RESULT("--traces", result_traces), .not_for_scripts = NO_WAITS,
     .help = "write traces of operations: OTLP JSON for Jaeger or Tempo; or trace events for ui.perfetto.dev, if the "
             "name contains \"perfetto\" or \"chrome\""},
    {.name = "--trace",
     .type = OPTION_TEXT,
     .value = "WHICH",
     .repeats = true,
     .otherwise = "slowest",
     .needs = "--traces",
     .help = "which operations: slowest (ten of each kind), median, failed, or an index in ops.csv; or a sample: "
             "head=1% (a share of all) or tail=200ms (those that took that long or failed). The report shows what each "
             "sample keeps and costs"},
    {.name = "--trace-format",
     .type = OPTION_CHOICE,
     .value = "FORMAT",
     .choices = trace_formats,
     .otherwise = "by the file's name",
     .needs = "--traces",
     .help = "the format, where otlp-lines is one object per line, for OpenTelemetry's collector"},
    {.name = "--trace-calls",
     .type = OPTION_CHOICE,
     .value = "CALLS",
     .choices = trace_calls,
     .usual = "critical",
     .needs = "--traces",
     .help = "only the calls that the operation waited for, or also the faster ones of parallel calls"},
    {.name = "--trace-clocks",
     .type = OPTION_CHOICE,
     .value = "CLOCKS",
     .choices = trace_clocks,
     .usual = "true",
     .needs = "--traces",
     .help = "true time, or each node's own clock, by which a span can end before it begins"},
    {.name = "--time-to-detect",
     .alias = "--seen",
     .not_for_scripts = NO_SCHEDULE,
     .type = OPTION_DURATION,
     .value = "DURATION",
     .least = 1,
     .help = "show which of metrics, logs and traces would have revealed the first fault, and when. Requests that take "
             "DURATION count as too slow"},
    {.name = "--faults-as",
     .type = OPTION_CHOICE,
     .value = "FORMAT",
     .choices = staging_formats,
     .heading = "On a real system",
     .not_for_scripts = NO_SCHEDULE,
     .excludes = "--json --verbose --metric --critical-path --time-to-detect",
     .help =
         "instead of the report, print the faults of this run, with their times and nodes, as a file for another tool"},
    {0},
};

const struct run_addition run_exports = {.options = export_rows,
                                         .open = open_exports,
                                         .watch = watch_exports,
                                         .conclude = conclude_exports,
                                         .report = report_exports,
                                         .write = write_exports,
                                         .close = close_exports};
