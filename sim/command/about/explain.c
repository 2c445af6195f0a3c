/* spacelike explain: describes models and scenario settings, and writes templates for new models. */
#include "models/templates/templates.h"
#include "sim/base/text.h"
#include "sim/check/finding_kinds.h"
#include "sim/command/about/commands.h"
#include "sim/command/about/help.h"
#include "sim/command/about/table_words.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/command.h"
#include "sim/format/describe.h"
#include "sim/format/json_write.h"
#include "sim/format/output.h"
#include "sim/measure/additions.h"
#include "sim/measure/direction.h"
#include "sim/measure/metric.h"
#include "sim/measure/systems/counted.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/explain/model_groups.h"
#include "sim/scenario/explain/regions.h"
#include "sim/scenario/explain/settings.h"
#include "sim/scenario/explain/terms.h"
#include "sim/scenario/product/products.h"
#include "sim/trace/critical_path.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

/* ---- Templates ---- */

static void print_steps(const char *name) {
    struct text headers = {0};
    shell_word(&headers, header_folder());
    const char *program = program_folder();
    printf("Build it, run it, check it:\n\n"
           "  cc -shared -fPIC -O2 -I %s %s.c -o %s.so\n"
           "  %sspacelike run --plugin ./%s.so %s.json\n"
           "  %sspacelike test --plugin ./%s.so %s.json --seeds 1-20\n"
           "  %sspacelike explain --plugin ./%s.so %s\n",
           headers.bytes, name, name, program, name, name, program, name, name, program, name, name);
    text_free(&headers);
}

/* False if writing the file would overwrite one that the user has edited. */
static bool is_free(const char *folder, const struct output_file *file, struct text *error) {
    struct text path = {0};
    text_add(&path, "%s/%s", folder, file->name);
    bool is_unchanged = output_check_unchanged(path.bytes, &file->content, "--replace replaces it", error);
    text_free(&path);
    return is_unchanged;
}

static enum exit_status write_template(const struct model_template *sample, const char *folder, bool replaces) {
    char names[2][64];
    struct text error = {0};
    snprintf(names[0], sizeof names[0], "%s.c", sample->name);
    snprintf(names[1], sizeof names[1], "%s.json", sample->name);
    struct output_file files[] = {{names[0], {0}}, {names[1], {0}}};
    text_add(&files[0].content, "%s", sample->source);
    text_add(&files[1].content, "%s", sample->scenario);
    bool is_written = (replaces || (is_free(folder, &files[0], &error) && is_free(folder, &files[1], &error))) &&
                      output_write(folder, files, 2, &error);
    if (is_written) {
        printf("Wrote %s/%s and %s/%s. ", folder, names[0], folder, names[1]);
        print_steps(sample->name);
    } else {
        fprintf(stderr, "spacelike explain: %s", error.bytes);
    }
    text_free(&files[0].content);
    text_free(&files[1].content);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status show_template(const char *command, const char *name, bool is_scenario, const char *folder,
                                      bool replaces) {
    struct text names = {0};
    for (const struct model_template *sample = model_templates; sample->name != NULL; sample++) {
        text_add(&names, "%s%s", names.length > 0 ? ", " : "", sample->name);
        if (strcmp(sample->name, name) == 0) {
            text_free(&names);
            if (folder != NULL) {
                return write_template(sample, folder, replaces);
            }
            fputs(is_scenario ? sample->scenario : sample->source, stdout);
            return EXIT_HELD;
        }
    }
    enum exit_status status =
        usage_error(command, "--template %s: there is no such template; expected one of %s", name, names.bytes);
    text_free(&names);
    return status;
}

/* ---- Metrics ---- */

static void explain_metrics_of(const struct description *to, const char *before, const struct metric *metrics) {
    static const char *const units[] = {"count", "seconds", "share", "rate", "bytes"}; /* in the order of enum unit */
    for (const struct metric *metric = metrics; metric->name != NULL; metric++) {
        char name[128];
        struct text words = {0};
        snprintf(name, sizeof name, "%s%s%s", before, metric->name, metric_takes_offset(metric) ? "5ms" : "");
        text_add(&words, "%s (%s)", metric->meaning, units[metric->unit]);
        describe_term(to, name, words.bytes);
        text_free(&words);
    }
}

static void explain_metrics(const struct description *to) {
    describe_words(to, 0,
                   "metrics: what every run measures, for \"expect\", summaries and sweeps. OP stands for an "
                   "operation: read, write, ...");
    text_add(to->out, "\n");
    explain_metrics_of(to, "OP.", operation_metrics);
    explain_metrics_of(to, "", other_metrics);
    text_add(to->out, "\n");
    FOR_ADDITIONS(it, metric_additions, tables) {
        describe_words(to, 0, "Metrics of services, whose endpoints also count as operations:");
        text_add(to->out, "\n");
        for (const struct metric_table *table = (*it)->tables; table->prefix != NULL; table++) {
            explain_metrics_of(to, table->prefix, table->rows);
        }
        text_add(to->out, "\n");
    }
    describe_words(to, 0,
                   "A run counts these only if \"expect\" or --metric names them. Prefix a metric with a system or "
                   "node to count only what that system or node sent or served, such as store/1/network.bytes:");
    text_add(to->out, "\n");
    for (const struct counted_row *row = counted_rows; row->name != NULL; row++) {
        describe_term(to, row->name, row->meaning);
    }
    text_add(to->out, "\nMetrics of one model: spacelike explain MODEL\n");
}

static bool explain_metric(const struct description *to, const char *name) {
    uint32_t kind;
    const struct metric *metric = metric_find(name, &kind);
    const char *slash = strrchr(name, '/');
    metric = metric != NULL ? metric : metric_find_prefixed(slash != NULL ? slash + 1 : name);
    if (metric == NULL) {
        return false;
    }
    struct text words = {0};
    text_add(&words, "%s: %s. %s. A metric", name, metric->meaning, direction_words(name));
    text_add(&words, "; for all metrics: spacelike explain metrics");
    describe_words(to, 0, words.bytes);
    text_free(&words);
    return true;
}

/* "network.bytes", "TYPE.bytes" */
static bool explain_counted(const struct description *to, const char *name) {
    bool is_known = false;
    for (const struct counted_row *row = counted_rows; row->name != NULL; row++) {
        if (strcmp(row->name, name) == 0) {
            struct text words = {0};
            text_add(&words, "%s: %s. %s. Runs count this metric only on request: spacelike explain metrics", name,
                     row->meaning, direction_words(name));
            describe_words(to, 0, words.bytes);
            text_free(&words);
            is_known = true;
        }
    }
    return is_known;
}

/* Explains a model metric such as "saga.settle.time", which may end with a statistic. */
static bool explain_own_metric(const struct description *to, const char *name) {
    const struct model_list *list = built_in_models();
    for (uint32_t i = 0; i < list->count; i++) {
        const struct model *model = list->models[i];
        size_t length = strlen(model->name);
        if (strncmp(model->name, name, length) != 0 || name[length] != '.' || model->metrics == NULL) {
            continue;
        }
        for (const struct model_metric *metric = model->metrics; metric->name != NULL; metric++) {
            const char *rest = name + length + 1;
            size_t own = strlen(metric->name);
            if (strncmp(rest, metric->name, own) == 0 && (rest[own] == '\0' || rest[own] == '.')) {
                struct text words = {0};
                char whole[256];
                snprintf(whole, sizeof whole, "%s%s", name, rest[own] == '\0' ? ".mean" : "");
                text_add(&words, "%s.%s: %s %s. A metric of one model: spacelike explain %s", model->name, metric->name,
                         metric->meaning, direction_words(whole), model->name);
                describe_words(to, 0, words.bytes);
                text_free(&words);
                return true;
            }
        }
    }
    return false;
}

/* Explains a kind of workload, such as "kv" or "questions", together with the other kinds. */
static bool explain_kind(const struct description *to, const char *name) {
    struct text all = {0}, quoted = {0};
    text_add(&quoted, "\"%s\"", name);
    bool is_known = scenario_explain_topic("kind", to->width, &all) && strstr(all.bytes, quoted.bytes) != NULL;
    if (is_known) {
        text_add(to->out, "%s", all.bytes);
    }
    text_free(&all);
    text_free(&quoted);
    return is_known;
}

/* Explains one kind of wait on the critical path, such as "for a core". "critical-path" explains them all. */
static bool explain_wait(const struct description *to, const char *name) {
    bool is_all = strcmp(name, "critical-path") == 0, is_known = is_all;
    if (is_all) {
        describe_words(to, 0, "critical-path: what operations spent their time on, for run --critical-path");
        text_add(to->out, "\n");
    }
    for (int part = 0; part < PART_COUNT; part++) {
        const bool is_old_name = text_is_same(name, phrase_of("for a %s", part_names[part]).text);
        if (is_all || is_old_name || strcmp(name, part_phrases[part]) == 0) {
            describe_term(to, part_phrases[part], part_meanings[part]);
            is_known = true;
        }
    }
    return is_known;
}

/* ---- Names ---- */

enum { MOST_NAMES = 2048, MOST_NEAR = 6 };

static void explain_findings(const struct description *to) {
    describe_words(to, 0,
                   "A finding is one fact about a run that you should know. Every command shows the same findings. A "
                   "failure or an undecided result changes the exit status; a warning or a note does not. Below are "
                   "the usual levels. Some warnings are failures unless the scenario expects them, and a scenario can "
                   "change a level with "
                   "\"allow\" and \"deny\". "
                   "`spacelike explain NAME` says what to do about one.");
    for (enum finding_level level = 0; level < FINDING_LEVELS; level++) {
        text_add(to->out, "\n%s\n", finding_level_names[level]);
        for (const struct finding_description *it = finding_kinds; it < finding_kinds + FINDING_KINDS; it++) {
            if (it->level == level) {
                describe_term(to, it->name, it->meaning);
            }
        }
    }
}

/* Some names, such as "pause", are also a fault or a key. Then both are explained. */
static bool explain_finding(const struct description *to, const char *name) {
    const enum finding_kind kind = finding_kind_named(name);
    if (strcmp(name, "findings") == 0) {
        explain_findings(to);
        return true;
    }
    if (kind == FINDING_KINDS) {
        return false;
    }
    const struct finding_description *it = &finding_kinds[kind];
    text_add(to->out, "%s%s: a finding (%s)\n", to->out->length > 0 ? "\n" : "", name, finding_level_names[it->level]);
    describe_words(to, 2, it->meaning);
    text_add(to->out, "\n");
    describe_words(to, 2, it->advice);
    if (it->expected_by != NULL) {
        text_add(to->out, "\n");
        describe_words(to, 2, "It can be a failure, with the exit status 1, unless the scenario expects it.");
    }
    if (!it->is_fixed) {
        text_add(to->out, "\n");
        describe_words(to, 2,
                       "It is a note if the scenario lists it in \"allow\", and a failure if it lists it in \"deny\".");
    }
    return true;
}

static enum exit_status unknown_name(const char *command, const char *name) {
    if (!has_extensions) {
        return extension_error(command, "topic", name);
    }
    const struct model_list *list = built_in_models();
    const char *names[MOST_NAMES] = {"metrics", "formats", "schemas", "critical-path", "products", "findings"},
               *near[MOST_NEAR];
    size_t count = 6;
    for (enum finding_kind kind = 0; kind < FINDING_KINDS; kind++) {
        names[count++] = finding_kinds[kind].name;
    }
    for (uint32_t i = 0; i < list->count && count < MOST_NAMES; i++) {
        names[count++] = list->models[i]->name;
    }
    for (const struct command *const *it = all_commands; *it != NULL && count < MOST_NAMES; it++) {
        names[count++] = (*it)->name;
    }
    count += scenario_topics(names + count, MOST_NAMES - count);
    size_t metric_count;
    const char **metrics = metric_list(&metric_count);
    for (size_t i = 0; i < metric_count && count < MOST_NAMES; i++) {
        names[count++] = metrics[i];
    }
    struct arena arena;
    arena_init(&arena, "the names of settings", (size_t)1 << 22);
    count += settings_list(&arena, names + count, MOST_NAMES - count);
    size_t found = text_near(name, names, count, near, MOST_NEAR);
    struct text list_of_near = {0};
    for (size_t i = 0; i < found; i++) {
        text_add(&list_of_near, "%s\"%s\"", i == 0 ? "" : i + 1 == found ? " or " : ", ", near[i]);
    }
    enum exit_status status =
        found > 0 ? usage_error(command, "\"%s\" is neither a model nor a part of a scenario; did you mean %s?", name,
                                list_of_near.bytes)
                  : usage_error(command,
                                "\"%s\" is neither a model nor a part of a scenario; spacelike models lists the models "
                                "(--plugin FILE.so adds your own), and spacelike explain scenario lists the parts",
                                name);
    text_free(&list_of_near);
    free(metrics);
    arena_free_all(&arena);
    return status;
}

/* Some names, such as "service" and "queue", are both a model and a scenario key. Then both are explained. */
static void explain_model(const struct model *model, const struct description *to) {
    struct text topic = {0};
    scenario_explain(model, to->width, to->out);
    if (scenario_explain_topic(model->name, to->width, &topic)) {
        text_add(to->out, "\n%s", topic.bytes);
    }
    text_free(&topic);
}

static bool explain_added(const char *name, const struct description *to) {
    FOR_ADDITIONS(it, command_additions, explain) {
        if ((*it)->explain(name, to)) {
            return true;
        }
    }
    return false;
}

static bool explain(const char *name, const struct description *to) {
    const struct model_list *list = built_in_models();
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->models[i]->name, name) == 0) {
            explain_model(list->models[i], to);
            return true;
        }
        if (scenario_explain_bugs(list->models[i], name, to->width, to->out)) {
            return true;
        }
    }
    if (strcmp(name, "metrics") == 0) {
        explain_metrics(to);
        return true;
    }
    if (strcmp(name, "regions") == 0) {
        scenario_explain_topic(name, to->width, to->out);
        explain_places(to);
        return true;
    }
    return scenario_explain_topic(name, to->width, to->out) || explain_metric(to, name) || explain_counted(to, name) ||
           explain_own_metric(to, name) || explain_kind(to, name) || explain_wait(to, name) ||
           explain_added(name, to) || product_explain(name, list, to);
}

/* "fsync" is both a word of operators and a setting of PostgreSQL. */
static bool explain_operators_word(const char *name, const struct description *to) {
    const bool is_term = terms_explain(name, to);
    return settings_explain(name, to) || is_term;
}

/* Some names, such as "check", are both a command and a scenario key. Then the key's description points to the help. */
static bool explain_command(const char *name, bool is_explained, struct text *out) {
    const struct command *command = find_command(name);
    if (command != NULL && is_explained) {
        text_add(out, "\nFor the command of this name: spacelike %s --help\n", name);
    } else if (command != NULL) {
        help_add_command(command, false, out);
    }
    return command != NULL;
}

static void list_models(enum model_group group, const struct description *to) {
    struct text names = {0};
    const struct model_list *list = built_in_models();
    for (uint32_t i = 0; i < list->count; i++) {
        if (model_group_of(list->models[i]->name) == group) {
            text_add(&names, "%s%s", names.length > 0 ? ", " : "", list->models[i]->name);
        }
    }
    if (names.length > 0) {
        describe_term(to, model_groups[group].one, names.bytes);
    }
    text_free(&names);
}

static void list_topics(void) {
    struct text out = {0};
    const struct description to = {&out, terminal_width(stdout)};
    struct text products = {0};
    product_names(&products);
    describe_words(&to, 0, "spacelike explain NAME describes one of these:");
    text_add(&out, "\n");
    for (enum model_group group = 0; group < MODEL_GROUP_COUNT; group++) {
        list_models(group, &to);
    }
    describe_term(&to, "a product", products.bytes);
    describe_term(&to, "an operator's word",
                  "a product's setting, such as tickTime; datacenter, rack, fsync, split brain");
    describe_term(&to, "a part of a scenario",
                  "scenario, systems, network, regions, workload, faults, expect, let, prices; any key");
    describe_term(&to, "what is measured", "metrics, checks, sometimes, critical-path; any metric or check");
    describe_term(&to, "a report's table", "table-words; any of them, such as stale, stop or recovery");
    describe_term(&to, "what a report finds", "findings; any finding, such as region-down");
    if (has_extensions) {
        describe_term(&to, "data formats", "formats, schemas");
    }
    describe_term(&to, "a command", "run, hunt, ...; spacelike help --all lists them");
    fwrite(out.bytes, 1, out.length, stdout);
    text_free(&products);
    text_free(&out);
}

static enum exit_status explain_as_json(const char *command, const char *name) {
    const struct model_list *list = built_in_models();
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->models[i]->name, name) == 0) {
            scenario_explain_json(list->models[i], &(struct json_writer){.file = stdout});
            return EXIT_HELD;
        }
    }
    return usage_error(command, "--json describes a model, and there is no model \"%s\"", name);
}

static enum exit_status show_round_trips(const struct invocation *line) {
    const size_t count = (size_t)line->operand_count - 1;
    if (strcmp(line->operands[0], "regions") != 0) {
        return usage_error(line->command, "expected one name, or \"regions\" and the names of regions");
    }
    if (count > EXPLAIN_MOST_REGIONS || option_given(line, "--json")) {
        return usage_error(line->command, "expected at most %d regions, and no --json", EXPLAIN_MOST_REGIONS);
    }
    struct text out = {0};
    enum exit_status status = EXIT_HELD;
    if (explain_round_trips((const char *const *)line->operands + 1, count, &out)) {
        fwrite(out.bytes, 1, out.length, stdout);
    } else {
        status = usage_error(line->command, "%s", out.bytes);
    }
    text_free(&out);
    return status;
}

/* A term may be several words, as in "split brain". */
static bool show_term(const struct invocation *line) {
    struct text term = {0}, out = {0};
    for (int i = 0; i < line->operand_count; i++) {
        text_add(&term, "%s ", line->operands[i]);
    }
    const bool is_known = !option_given(line, "--json") &&
                          explain_operators_word(term.bytes, &(struct description){&out, terminal_width(stdout)});
    fputs(is_known ? out.bytes : "", stdout);
    text_free(&term);
    text_free(&out);
    return is_known;
}

static enum exit_status run_explain(const struct invocation *line) {
    const char *name = line->operands[0];
    if (line->operand_count > 1) {
        return show_term(line) ? EXIT_HELD : show_round_trips(line);
    }
    if (option_given(line, "--template")) {
        return show_template(line->command, option_text(line, "--template"), option_given(line, "--scenario"),
                             option_text(line, "--out"), option_given(line, "--replace"));
    }
    if (name == NULL) {
        list_topics();
        return EXIT_HELD;
    }
    if (option_given(line, "--json")) {
        return explain_as_json(line->command, name);
    }
    struct text out = {0};
    const struct description to = {&out, terminal_width(stdout)};
    bool is_known = explain(name, &to);
    is_known = explain_finding(&to, name) || is_known;
    is_known = table_words_explain(name, &to) || is_known;
    is_known = explain_command(name, is_known, &out) || is_known;
    if (is_known && text_has_word("rto rpo", name)) { /* these keys need their example */
        text_add(&out, "\n");
        terms_explain(name, &to);
    }
    is_known = is_known || explain_operators_word(name, &to);
    fwrite(out.bytes != NULL ? out.bytes : "", 1, out.length, stdout);
    text_free(&out);
    return is_known ? EXIT_HELD : unknown_name(line->command, name);
}

static const struct option_row rows[] = {
    {ROW_JSON_FOR("print a model as JSON"), .needs = "NAME"},
    {.name = "--template",
     .type = OPTION_TEXT,
     .value = "NAME",
     .excludes = "NAME",
     .help = "print the source of a plug-in to start from: pingpong is the smallest that sends messages, "
             "primary-backup keeps data on disks, gateway calls another system"},
    {.name = "--scenario", .needs = "--template", .excludes = "--out", .help = "print the template's scenario instead"},
    {ROW_OUT_FOLDER, .needs = "--template",
     .help = "write source and scenario there, and say how to build, run and check them"},
    {ROW_REPLACE, .needs = "--out"},
    {0},
};

const struct command command_explain = {
    .name = "explain",
    .group = COMMANDS_RUN,
    .is_main = true,
    .arguments = "[NAME... [--json]] | --template NAME [options]",
    .summary = "describe a model, a scenario setting, a fault or a metric",
    .about = "Describes a model or a part of a scenario. Without a name, it lists the names.\n"
             "\n"
             "  a model            its parameters with type, default, range and meaning; its\n"
             "                     messages and timers; what it guarantees, under which\n"
             "                     faults, and what breaks the guarantees\n"
             "  a part of a scenario   scenario, network, systems, workload, faults, expect,\n"
             "                         prices, ...: the keys it can have\n"
             "  a kind of fault    crash, lose-disk, ...; a check, such as linearizable; or\n"
             "                     any key of a scenario\n"
             "  regions            the cloud regions and cities that are known by name; with\n"
             "                     some of these names, their estimated round trips\n"
             "  metrics, checks    what a run measures, and what it can check\n"
             "  table-words        the words of a report's table, such as stale and stop\n"
             "  raft.bugs, ...     the planted bugs that a model can switch on\n"
             "  redis, kafka, ...  the model that behaves like this product;\n"
             "                     products lists them\n"
             "  tickTime, rack, ...  a product's setting, or an operator's word: what to write\n"
             "  formats, schemas   JSON, Protocol Buffers, Avro, ...: the size of records, and\n"
             "                     what happens when their schema changes\n"
             "  a command          its help\n",
    .notes = "examples:\n"
             "  spacelike explain raft\n"
             "  spacelike explain network\n"
             "  spacelike explain lose-disk\n"
             "  spacelike explain --template pingpong > pingpong.c\n"
             "  spacelike explain --template primary-backup --out .\n",
    .operands = {.most = INT_MAX, .print_names = print_model_names},
    .options = rows,
    .run = run_explain,
    .takes_plugins = true,
};
