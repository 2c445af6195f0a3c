/* spacelike learn: builds a scenario from the traces and manifests of a real system. */
#include "sim/learn/traces/learn.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/learn/learn_files.h"
#include "sim/format/output.h"
#include "sim/learn/manifests/deploy.h"

#include <stdlib.h>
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

/* False if no span shows a request. */
static bool learn_traces(struct seen_spans *spans, double share, const char *names, struct text *scenario) {
    struct visits visits = visits_of(spans);
    if (share == 1) {
        visits_add_hidden(&visits);
    }
    visits_split_nodes(&visits);
    struct learned learned = learn_from(spans, &visits);
    bool has_load = learned.load_count > 0;
    if (has_load) {
        learned_write(&learned, spans, &visits, share, names, scenario);
    }
    learned_free(&learned);
    visits_free(&visits);
    return has_load;
}

/* The names of the services that have spans, or that spans call. The caller frees the array. */
static const char **list_services(const struct seen_spans *spans, uint32_t *count) {
    bool *is_service = memory_new(spans->words.count, sizeof *is_service);
    const char **names = memory_new(spans->words.count, sizeof *names);
    for (uint32_t i = 0; i < spans->count; i++) {
        is_service[spans->items[i].service] = is_service[spans->items[i].peer] = true;
    }
    for (uint32_t word = SPANS_NO_WORD + 1; word < spans->words.count; word++) {
        if (is_service[word]) {
            names[(*count)++] = spans->words.items[word];
        }
    }
    free(is_service);
    return names;
}

/* Replaces `scenario`. */
static bool add_manifests(const struct learn_files *files, struct text *scenario, struct text *summary) {
    struct deploy_order order = {.manifests = files->manifests, .models = built_in_models()};
    const char **traced = files->spans.count > 0 ? list_services(&files->spans, &order.traced_count) : NULL;
    struct text deployed = {0};
    order.traced = traced;
    bool is_good = deploy_apply(&order, scenario->bytes, &deployed, summary);
    text_free(scenario);
    *scenario = deployed;
    free(traced);
    return is_good;
}

struct learn_order {
    const char *command, *names, *to; /* `names` lists the input files and folders, for the title */
    double share;
    sim_time skip;
};

static enum exit_status learn(const struct learn_order *order, struct learn_files *files) {
    struct text scenario = {0}, summary = {0};
    bool has_traces = files->spans.count > 0, has_manifests = files->manifests != NULL && files->manifests->files > 0;
    enum exit_status status = EXIT_INPUT;
    spans_skip(&files->spans, order->skip);
    if (has_manifests && files->manifests->count == 0) {
        usage_error(order->command,
                    "%s: found no service that runs%s%s; expected a Compose service, or a Deployment, StatefulSet, "
                    "DaemonSet or Pod",
                    order->names, files->namespace != NULL ? " in the namespace " : "",
                    files->namespace != NULL ? files->namespace : "");
        fputs(files->manifests->notes.length > 0 ? files->manifests->notes.bytes : "", stderr);
    } else if (has_traces && !learn_traces(&files->spans, order->share, order->names, &scenario)) {
        usage_error(order->command,
                    "%s: no span shows a service that handles a request; expected server and client spans",
                    order->names);
    } else {
        if (!has_traces) {
            deploy_outline(files->manifests, order->names, &scenario);
        }
        bool is_good = !has_manifests || add_manifests(files, &scenario, &summary);
        text_add(&summary, "%s", files->left_out.length > 0 ? files->left_out.bytes : "");
        fputs(summary.length > 0 ? summary.bytes : "", is_good && order->to != NULL ? stdout : stderr);
        status = is_good ? write_scenario(order->command, &scenario, order->to) : EXIT_INPUT;
    }
    text_free(&scenario);
    text_free(&summary);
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
    return true;
}

static enum exit_status run_learn(const struct invocation *line) {
    struct learn_order order = {.command = line->command,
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
    .about = "Reads OpenTelemetry traces (OTLP as JSON: one object, or one on each line) and\n"
             "Jaeger traces (JSON), optionally gzipped. Writes a scenario with the\n"
             "services, their calls (how often, and whether in parallel), service times,\n"
             "errors and arrivals. Comments say how many spans each value comes from,\n"
             "and what traces cannot tell.\n"
             "\n"
             "Docker Compose and Kubernetes files (YAML or JSON) add replicas, cores and\n"
             "probes to the services with the same names. Without traces, they give a\n"
             "scenario to start from, with assumed times and load. A folder stands for all\n"
             "traces and manifests in it and below it.\n",
    .notes = "examples:\n"
             "  spacelike learn traces.json --out shop.json\n"
             "  spacelike learn traces/ deploy/ --namespace shop --out deployed.json\n"
             "  spacelike learn docker-compose.yml --out composed.json\n"
             "  spacelike learn monday.json.gz tuesday.json.gz --share 1% > week.json\n",
    .operands = {.least = 1, .most = INT_MAX, .missing = "at least one file or folder of traces or manifests"},
    .options = rows,
    .run = run_learn,
};
