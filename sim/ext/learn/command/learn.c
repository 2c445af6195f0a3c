/* spacelike learn: builds a scenario from the traces and manifests of a real system. */
#include "sim/ext/learn/traces/learn.h"
#include "sim/command/base/command.h"
#include "sim/ext/learn/command/learn_files.h"
#include "sim/ext/learn/manifests/deploy.h"
#include "sim/format/output.h"

#include <string.h>

static enum exit_status write_scenario(const char *command, const struct text *scenario, const char *to) {
    struct text error = {0};
    if (to == NULL) {
        fwrite(scenario->bytes, 1, scenario->length, stdout);
        return EXIT_HELD;
    }
    bool is_written = output_check_unchanged(to, scenario, "use --out FILE to choose another file", &error) &&
                      output_write_file(to, scenario, &error);
    if (is_written) {
        printf("Wrote %s. ", to);
        command_print(stdout, "Read its first lines, then: ", "run", to);
        command_print(stdout, "To see whether it recovers from faults: ", "gameday", to);
    } else {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

struct learn_line {
    const char *command, *names, *to; /* `names` lists the input files and folders, for the title */
    double share;
    sim_time skip;
};

static void add_manifests(const void *manifests, struct draft *draft, struct text *notes) {
    deploy_apply(manifests, draft, notes);
}

static void learn_manifests(const struct manifests *manifests, const char *names, struct learned *learned) {
    struct draft draft;
    deploy_outline(manifests, names, &draft);
    deploy_apply(manifests, &draft, &learned->report);
    draft_write(&draft, NULL, &learned->scenario);
    draft_free(&draft);
}

static enum exit_status learn(const struct learn_line *line, struct learn_files *files) {
    bool has_traces = files->spans.count > 0, has_manifests = files->manifests != NULL && files->manifests->files > 0;
    const struct learn_order order = {.files = line->names,
                                      .share = line->share,
                                      .models = built_in_models(),
                                      .adjust = has_manifests ? add_manifests : NULL,
                                      .context = files->manifests};
    struct learned learned = {0};
    struct text error = {0};
    enum exit_status status = EXIT_INPUT;
    spans_skip(&files->spans, line->skip);
    if (has_manifests && files->manifests->count == 0) {
        usage_error(line->command,
                    "%s: found no service that runs%s%s; expected a Compose service, or a Deployment, StatefulSet, "
                    "DaemonSet or Pod",
                    line->names, files->namespace != NULL ? " in the namespace " : "",
                    files->namespace != NULL ? files->namespace : "");
        fputs(files->manifests->notes.length > 0 ? files->manifests->notes.bytes : "", stderr);
    } else if (has_traces && !learn_traces(&files->spans, &order, &learned, &error)) {
        fprintf(stderr, "spacelike %s: %s", line->command, error.bytes);
    } else {
        if (!has_traces) {
            learn_manifests(files->manifests, line->names, &learned);
        }
        text_add(&learned.report, "%s", files->left_out.length > 0 ? files->left_out.bytes : "");
        fputs(learned.report.length > 0 ? learned.report.bytes : "", line->to != NULL ? stdout : stderr);
        status = write_scenario(line->command, &learned.scenario, line->to);
    }
    learned_free(&learned);
    text_free(&error);
    return status;
}

/* Adds the last part of a path: "traces" for "monday/traces/". */
static void add_last_part(struct text *names, const char *path) {
    size_t end = strlen(path);
    while (end > 1 && path[end - 1] == '/') {
        end--;
    }
    size_t begin = end;
    while (begin > 0 && path[begin - 1] != '/') {
        begin--;
    }
    text_add(names, "%s%.*s", names->length > 0 ? ", " : "", (int)(end - begin), path + begin);
}

/* Prints a message and returns false if an option needs traces, and there are none. */
static bool uses_all_options(const struct invocation *line, const struct learn_files *files) {
    if (files->spans.count == 0 && (option_given(line, "--share") || option_given(line, "--skip"))) {
        usage_error(line->command, "--share and --skip are about traces, and these files have none");
        return false;
    }
    bool has_kubernetes = false;
    for (uint32_t i = 0; files->manifests != NULL && i < files->manifests->count; i++) {
        has_kubernetes = has_kubernetes || files->manifests->services[i]->namespace != NULL;
    }
    if (files->namespace != NULL && !has_kubernetes && (files->manifests == NULL || files->manifests->count > 0)) {
        fprintf(stderr, "spacelike %s: warning: --namespace has no effect; these files have no Kubernetes objects\n",
                line->command);
    }
    return true;
}

static enum exit_status run_learn(const struct invocation *line) {
    struct learn_line order = {.command = line->command,
                               .to = option_text(line, "--out"),
                               .share = option_share(line, "--share"),
                               .skip = option_duration(line, "--skip")};
    struct learn_files files = {.namespace = option_text(line, "--namespace")};
    struct text error = {0}, names = {0};
    bool is_good = true;
    for (int i = 0; i < line->operand_count && is_good; i++) {
        add_last_part(&names, line->operands[i]);
        is_good = learn_files_read(&files, line->operands[i], &error);
    }
    enum exit_status status = EXIT_INPUT;
    if (is_good && (files.manifests == NULL || manifests_finish(files.manifests, &error))) {
        order.names = names.bytes;
        status = uses_all_options(line, &files) ? learn(&order, &files) : EXIT_INPUT;
    } else {
        fprintf(stderr, "spacelike %s: %s", line->command, error.bytes);
    }
    learn_files_free(&files);
    text_free(&error);
    text_free(&names);
    return status;
}

static const struct option_row rows[] = {
    {ROW_OUT_FILE(PATH_SCENARIO), .otherwise = "standard output", .help = "write the scenario there"},
    {.name = "--share",
     .type = OPTION_SHARE,
     .value = "SHARE",
     .most = 1,
     .usual = "100%",
     .help = "the traces cover this share of all requests, such as 10%"},
    {.name = "--skip",
     .type = OPTION_DURATION,
     .value = "TIME",
     .help = "skip the requests at the start, such as the 30s in which caches filled"},
    {.name = "--namespace",
     .type = OPTION_TEXT,
     .value = "NAME",
     .help = "read only this Kubernetes namespace; objects without a namespace count as part of it"},
    {0},
};

const struct command command_learn = {
    .name = "learn",
    .group = COMMANDS_START,
    .arguments = "FILES... [options]",
    .summary = "write a scenario of your system from its traces and manifests",
    .about = "Reads traces of OpenTelemetry (OTLP as JSON), Jaeger and Zipkin, optionally\n"
             "gzipped. Writes a scenario of services, with their endpoints, calls, times,\n"
             "errors, pools and arrivals. Values that traces do not show are marked as\n"
             "guesses. Then it runs the scenario, and prints the rate, success, p50 and p99 of\n"
             "each endpoint beside those of the traces. If the simulation differs from the\n"
             "traces, the output begins with a warning.\n"
             "\n"
             "Docker Compose and Kubernetes files (YAML or JSON) add replicas, cores and\n"
             "probes to the services with the same names. If you give no traces, the scenario\n"
             "has assumed times and an assumed load. Folders are searched recursively.\n",
    .notes = "examples:\n"
             "  spacelike learn traces.json --out shop.json\n"
             "  spacelike learn traces/ deploy/ --namespace shop --out deployed.json\n"
             "  spacelike learn docker-compose.yml --out composed.json\n"
             "  spacelike learn monday.json.gz tuesday.json.gz --share 1% > week.json\n",
    .operands = {.least = 1, .most = INT_MAX, .missing = "at least one file or folder of traces or manifests"},
    .options = rows,
    .run = run_learn,
};
