/* spacelike check: judges histories recorded elsewhere. */
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/picture_options.h"
#include "sim/ext/histories/command/check_page.h"
#include "sim/ext/histories/command/history_json.h"
#include "sim/ext/histories/recorded/judge.h"
#include "sim/format/file.h"
#include "sim/format/json_write.h"
#include "viz/charts/witness.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct check_run {
    struct judge_options options;
    bool is_json;
    enum theme theme;
    const char *svg, *png;   /* files for pictures of the counterexample, or NULL */
    struct check_page *page; /* or NULL */
    struct text out;
    struct json_writer json; /* writes into `out` */
};

static void add_lines(struct text *out, const struct text *lines, const char *indent) {
    for (const char *line = lines->bytes; line != NULL && *line != '\0';) {
        size_t length = strcspn(line, "\n");
        text_add(out, "%s%.*s\n", indent, (int)length, line);
        line += length + (line[length] == '\n');
    }
}

static const char *bytes_of(const struct text *text) {
    return text->bytes != NULL ? text->bytes : "";
}

static void print_text(struct check_run *run, const char *path, const struct judgement *judgement) {
    struct text *out = &run->out;
    text_add(out, "%s: %s", path, verdict_name(judgement->verdict));
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        const struct history_finding *finding = &judgement->findings[i];
        text_add(out, "%s%s", i == 0 ? " (" : ", ", finding->name);
        if (finding->count > 1) {
            text_add(out, " %" PRIu64 " times", finding->count);
        }
    }
    text_add(out, "%s\n", judgement->finding_count > 0 ? ")" : "");
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        const struct history_finding *finding = &judgement->findings[i];
        text_add(out, "  %s", finding->name);
        if (finding->breaks != NULL) {
            text_add(out, ", which %s forbids", finding->breaks);
        }
        text_add(out, ":\n");
        add_lines(out, &finding->example, "    ");
    }
    add_lines(out, &judgement->note, "  ");
}

/* The conflicting operations, with the times (in nanoseconds) or events of the file at which they start and end. */
static void print_json_witness(struct json_writer *json, const struct witness *witness) {
    if (witness->count == 0) {
        json_put_null(json, "witness");
        return;
    }
    json_begin_object(json, "witness");
    json_put_string(json, "impossible", witness->what);
    json_put_count(json, "prefix", witness->count + witness->left_out);
    json_put_count(json, "longest_order", witness->path_count);
    json_begin_array(json, "conflict");
    for (uint32_t i = 0; i < witness->count; i++) {
        const struct witness_bar *bar = &witness->bars[i];
        if (bar->is_culprit || bar->is_in_conflict) {
            json_begin_object(json, NULL);
            json_put_string(json, "client", bar->client);
            json_put_string(json, "operation", bar->label);
            json_put_integer(json, "from", bar->from);
            if (bar->to == SIM_NEVER) {
                json_put_null(json, "to");
            } else {
                json_put_integer(json, "to", bar->to);
            }
            json_end(json);
        }
    }
    json_end(json);
    json_end(json);
}

static void print_json(struct check_run *run, const char *path, const struct judgement *judgement) {
    struct json_writer *json = &run->json;
    json_begin_object(json, NULL);
    json_put_string(json, "file", path);
    json_put_string(json, "model", judge_model_names[run->options.model]);
    if (run->options.model == JUDGE_LIST_APPEND || run->options.model == JUDGE_RW_REGISTER) {
        json_put_string(json, "level", judge_level_names[run->options.level]);
    } else if (run->options.model == JUDGE_REGISTER || run->options.model == JUDGE_CAS_REGISTER) {
        json_put_string(json, "level", judge_register_level_name(run->options.register_level));
    }
    json_put_string(json, "verdict", verdict_name(judgement->verdict));
    json_put_count(json, "operations", judgement->looked_at);
    json_begin_array(json, "anomalies");
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        const struct history_finding *finding = &judgement->findings[i];
        json_begin_object(json, NULL);
        json_put_string(json, "name", finding->name);
        json_put_count(json, "count", finding->count);
        if (finding->breaks != NULL) {
            json_put_string(json, "breaks", finding->breaks);
        }
        json_put_string(json, "example", bytes_of(&finding->example));
        json_end(json);
    }
    json_end(json);
    print_json_witness(json, &judgement->witness);
    json_put_string(json, "note", bytes_of(&judgement->note));
    json_end(json);
}

static void print_unreadable(struct check_run *run, const char *path, const struct read_error *error) {
    char where[40] = "";
    if (error->line > 0) {
        snprintf(where, sizeof where, ":%" PRIu32 ":%" PRIu32, error->line, error->column);
    }
    fflush(stdout);
    fprintf(stderr, "%s%s: %s\n", path, where, error->text);
    if (run->is_json) {
        struct json_writer *json = &run->json;
        json_begin_object(json, NULL);
        json_put_string(json, "file", path);
        json_put_null(json, "verdict");
        json_begin_object(json, "error");
        json_put_count(json, "line", error->line);
        json_put_count(json, "column", error->column);
        json_put_string(json, "text", error->text);
        json_end(json);
        json_end(json);
    }
}

/* ---- The picture ------------------------------------------------------------------------------------------------- */

static bool draw_to(const struct check_run *run, const struct witness *witness, const char *path,
                    enum canvas_form form) {
    enum { WIDTH = 1200, MARGIN = 24 };
    double height = witness_height(witness);
    struct canvas *canvas = canvas_new(form, WIDTH, height + 2 * MARGIN, run->theme, "Why it is not linearizable");
    witness_draw(canvas, (struct rect){MARGIN, MARGIN, WIDTH - 2 * MARGIN, height}, witness);
    return page_write_picture("check", path, canvas);
}

static enum exit_status draw(const struct check_run *run, const char *path, const struct judgement *judgement) {
    if (run->svg == NULL && run->png == NULL) {
        return EXIT_HELD;
    }
    if (judgement->witness.count == 0) {
        fprintf(stderr, "%s: nothing to draw: linearizability rules out no operation\n", path);
        return EXIT_HELD;
    }
    bool is_drawn = (run->svg == NULL || draw_to(run, &judgement->witness, run->svg, CANVAS_SVG)) &&
                    (run->png == NULL || draw_to(run, &judgement->witness, run->png, CANVAS_PNG));
    return is_drawn ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status check_file(struct check_run *run, const char *path) {
    struct recorded recorded = {0};
    struct judgement judgement = {0};
    struct read_error error = {0};
    enum exit_status status = EXIT_INPUT;
    size_t length;
    const char *problem = NULL;
    char *bytes = file_read(path, UINT32_MAX - 1, &length, &problem);
    if (bytes == NULL) {
        read_fail(&error, NULL, "%s", problem);
    }
    if (bytes == NULL || !history_is_sound(path, bytes, length, &error) ||
        !recorded_read(&recorded, bytes, length, &error) || !judge(&recorded, &run->options, &judgement, &error)) {
        print_unreadable(run, path, &error);
        if (run->page != NULL) {
            check_page_add_unreadable(run->page, path, &error);
        }
    } else {
        (run->is_json ? print_json : print_text)(run, path, &judgement);
        status = exit_worse(exit_of_verdict(judgement.verdict), draw(run, path, &judgement));
        if (run->page != NULL) {
            check_page_add(run->page, path, &judgement);
        }
    }
    fwrite(bytes_of(&run->out), 1, run->out.length, stdout);
    run->out.length = 0;
    judgement_free(&judgement);
    recorded_free(&recorded);
    free(bytes);
    return status;
}

/* ---- Options ----------------------------------------------------------------------------------------------------- */

static bool read_level_among(const struct invocation *line, const char *const *names, uint32_t count, uint32_t *place) {
    const struct option_row row = {.type = OPTION_CHOICE, .choices = names, .most = count};
    union option_value value = {0};
    bool is_read = option_read_value(line->command, "--level", &row, option_text(line, "--level"), &value);
    *place = (uint32_t)value.number;
    return is_read;
}

/* For transactions, an isolation level; for registers, a consistency level. */
static bool read_level(const struct invocation *line, struct judge_options *options) {
    if (options->model == JUDGE_LIST_APPEND || options->model == JUDGE_RW_REGISTER) {
        uint32_t place = LEVEL_STRICT_SERIALIZABLE;
        bool is_read = !option_given(line, "--level") || read_level_among(line, judge_level_names, LEVEL_COUNT, &place);
        options->level = (enum judge_level)place;
        return is_read;
    }
    const char *names[JUDGE_REGISTER_LEVEL_COUNT];
    for (uint32_t i = 0; i < JUDGE_REGISTER_LEVEL_COUNT; i++) {
        names[i] = judge_register_level_name(i);
    }
    return !option_given(line, "--level") ||
           read_level_among(line, names, JUDGE_REGISTER_LEVEL_COUNT, &options->register_level);
}

static struct judge_options judge_options_of(const struct invocation *line) {
    return (struct judge_options){.model = (enum judge_model)option_choice(line, "--model"),
                                  .initial = option_text(line, "--initial"),
                                  .is_strict = option_given(line, "--strict"),
                                  .is_keyed = option_given(line, "--keyed"),
                                  .is_unordered = option_given(line, "--unordered"),
                                  .is_drained = option_given(line, "--drained"),
                                  .is_final = option_given(line, "--final"),
                                  .is_linearizable = option_given(line, "--linearizable"),
                                  .has_total = option_given(line, "--total"),
                                  .total = option_integer(line, "--total"),
                                  .allows_negative_balances = option_given(line, "--negative-balances"),
                                  .group = (uint32_t)option_number(line, "--group"),
                                  .max_steps = option_number(line, "--steps")};
}

static enum exit_status run_check(const struct invocation *line) {
    const char *report = option_text(line, "--report");
    struct check_run run = {.options = judge_options_of(line),
                            .is_json = option_given(line, "--json"),
                            .theme = picture_theme(line),
                            .svg = option_text(line, "--svg"),
                            .png = option_text(line, "--png")};
    if (line->operand_count > 1 && (run.svg != NULL || run.png != NULL)) {
        return usage_error(line->command, "--svg and --png draw one history; found %d", line->operand_count);
    }
    if (!read_level(line, &run.options)) {
        return EXIT_INPUT;
    }
    run.page = report != NULL ? check_page_new() : NULL;
    double start = wall_seconds();
    enum exit_status status = EXIT_HELD;
    run.json.out = &run.out;
    if (run.is_json) {
        json_begin_array_lines(&run.json, NULL);
    }
    for (int i = 0; i < line->operand_count; i++) {
        status = exit_worse(status, check_file(&run, line->operands[i]));
    }
    if (run.is_json) {
        json_end(&run.json);
        fputs(run.out.bytes, stdout);
    }
    if (report != NULL) {
        struct text again = {0};
        page_command(line, &again);
        struct page_origin origin = page_origin_of(again.bytes, wall_seconds() - start);
        status = exit_worse(status, check_page_write(run.page, report, option_text(line, "--model"), &origin,
                                                     run.is_json ? stderr : stdout));
        text_free(&again);
    }
    check_page_free(run.page);
    text_free(&run.out);
    return status;
}

static const struct option_row rows[] = {
    {.name = "--model",
     .type = OPTION_CHOICE,
     .value = "NAME",
     .choices = judge_model_names,
     .most = JUDGE_MODEL_COUNT,
     .is_required = true,
     .help = "what the operations work on"},
    {.name = "--level",
     .type = OPTION_TEXT,
     .value = "LEVEL",
     .otherwise = "the strongest",
     .needs = "--model=register --model=cas-register --model=list-append --model=rw-register",
     .help = "for transactions: read-uncommitted, read-committed, transactional-causal, snapshot-isolation, "
             "strong-session-snapshot-isolation, serializable, strong-session-serializable or strict-serializable. For "
             "registers: linearizable; sequential (one order explains all results and keeps each client's order); "
             "sequential-per-key; causal, which is causal-memory (one order per client) or causal-convergence (the "
             "last writer wins); sessions, or one of its parts: read-your-writes, monotonic-reads, monotonic-writes, "
             "writes-follow-reads"},
    {.name = "--initial",
     .type = OPTION_TEXT,
     .value = "VALUE",
     .otherwise = "nil; or 0, if only that explains the history, and the output says so; for kv \"\", for counters 0",
     .excludes = "--model=mutex --model=queue --model=log --model=set --model=set-full --model=bank --model=long-fork "
                 "--model=unique-ids",
     .help = "initial value, as EDN"},
    {.name = "--strict",
     .needs = "--model=register --model=cas-register --model=multi-register",
     .help = "a read of nil found no value, and a failed cas found another value, as in Porcupine. By default neither "
             "proves anything, as in Knossos"},
    {.name = "--keyed",
     .help = "values are pairs [KEY VALUE], and each key is checked by itself (jepsen.independent). This is detected "
             "from the jepsen.independent tag, or if every value is a pair and there is a read of [KEY nil] or a cas "
             "of [KEY [OLD NEW]]"},
    {.name = "--unordered", .needs = "--model=queue", .help = "elements may leave in any order"},
    {.name = "--drained",
     .needs = "--model=queue --model=log",
     .help = "everything that entered must have left by the end of the history"},
    {.name = "--final", .needs = "--model=counter", .help = "only reads marked :final? count"},
    {.name = "--linearizable", .needs = "--model=set-full", .help = "stale reads are violations too"},
    {.name = "--total",
     .type = OPTION_INTEGER,
     .value = "N",
     .otherwise = "that of the first read",
     .needs = "--model=bank",
     .help = "the expected total"},
    {.name = "--negative-balances", .needs = "--model=bank", .help = "accounts may be overdrawn"},
    {.name = "--group",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = UINT32_MAX,
     .otherwise = "as many as the first read",
     .needs = "--model=long-fork",
     .help = "keys that each read covers"},
    {.name = "--steps",
     .type = OPTION_NUMBER,
     .value = "N",
     .otherwise = "200 million, and more for many transactions",
     .help = "step limit of a search"},
    {ROW_REPORT, .help = "write a page with all verdicts and findings"},
    {ROW_JSON},
    {ROW_RESULT("--svg", result_svg),
     .help = "draw why a history is not linearizable: operations as bars over time, the impossible one marked, and the "
             "longest order that explains the others"},
    {ROW_RESULT("--png", result_png), .help = "the same as PNG"},
    {ROW_REPLACE},
    {.name = "--dark", .needs = "--svg --png", .help = "use a dark background"},
    {0},
};

const struct command command_check = {
    .name = "check",
    .group = COMMANDS_BUGS,
    .arguments = "HISTORY... --model NAME [options]",
    .summary = "find consistency bugs in recorded operations, such as Jepsen logs",
    .about = "Checks each history against one model, and prints a verdict per file: holds,\n"
             "violated (with the error and the operations that show it), or inconclusive. It\n"
             "reads Jepsen's EDN, JSON and logs (history.txt; lines such as `3 :ok :read 1`),\n"
             "Porcupine's kv files, dumps of sessions (lines such as\n"
             "`r(KEY,VALUE,SESSION,TXN)`, dbcop's JSON), and the ops.csv of spacelike run\n"
             "--out. Files may be compressed with gzip. For formats, models and levels, see\n"
             "docs/how-to/check-a-history.md.\n"
             "\n"
             "  register, cas-register, multi-register, kv, mutex: linearizability\n"
             "  queue: lost, duplicated, reordered and phantom elements\n"
             "  log: the same for partitions whose records have offsets (Jepsen's kafka)\n"
             "  set, set-full, counter, bank, long-fork, unique-ids: like Jepsen's checkers\n"
             "  list-append, rw-register: isolation of transactions\n",
    .notes = "exit status: 0 all histories hold; 1 a history is violated; 3 a history is\n"
             "inconclusive; 2 a file cannot be read. The worst result counts.\n"
             "\n"
             "examples (the first needs spacelike run scenarios/raft/healthy.json --out\n"
             "healthy):\n"
             "  spacelike check healthy/ops.csv --model kv\n"
             "  spacelike check history.edn --model cas-register --initial 0\n",
    .operands = {.least = 1, .most = INT_MAX, .missing = "files and --model"},
    .options = rows,
    .short_help = {.options = "--model --level --initial --keyed --report --json --svg"},
    .run = run_check,
};
