/* spacelike view: draws one run or many, in a window or to files. */
#include "sim/command/view/view.h"

#include "sim/command/base/outputs.h"
#include "sim/command/base/pages/link.h"
#include "sim/command/base/picture_options.h"
#include "sim/scenario/designs.h"
#include "viz/session/usual_scenario.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

enum { USUAL_WIDTH = 1600, USUAL_HEIGHT = 900 };

static const char *const extensions[] = {[CANVAS_PNG] = "png", [CANVAS_SVG] = "svg", [CANVAS_PDF] = "pdf"};

/* ---- Arguments ---- */

static bool read_size(const char *command, const char *text, struct view_order *order) {
    enum { LEAST_WIDTH = 400, LEAST_HEIGHT = 240, MOST = 16000 };
    unsigned width, height;
    int used = 0;
    if (sscanf(text, "%5ux%5u%n", &width, &height, &used) != 2 || text[used] != '\0' || width < LEAST_WIDTH ||
        height < LEAST_HEIGHT || width > MOST || height > MOST) {
        usage_error(command,
                    "--size %s: expected a width and a height in pixels, from %dx%d to %dx%d, such as 1600x900", text,
                    LEAST_WIDTH, LEAST_HEIGHT, MOST, MOST);
        return false;
    }
    order->width = width;
    order->height = height;
    return true;
}

/* "--out a.png" without --charts means --png a.png. */
static bool is_picture(const char *path, enum canvas_form *form) {
    const char *dot = strrchr(path, '.');
    for (int i = 0; dot != NULL && i < PICTURE_FORMS; i++) {
        if (strcasecmp(dot + 1, extensions[i]) == 0) {
            *form = (enum canvas_form)i;
            return true;
        }
    }
    return false;
}

static bool read_form(const struct invocation *line, struct view_order *order) {
    const char *out = option_text(line, "--out"), *chart = option_text(line, "--chart");
    order->form = (enum canvas_form)option_choice(line, "--format");
    if (option_given(line, "--slides")) {
        order->wants_slides = true;
        order->form = CANVAS_PDF;
        order->path = option_text(line, "--slides");
        order->charts = "stage"; /* each slide is one */
        return true;
    }
    if (option_given(line, "--charts")) {
        order->out = out;
        order->charts = option_text(line, "--charts");
        return outputs_check_as(line, "--out", PATH_FOLDER);
    }
    if (out != NULL && !is_picture(out, &order->form)) {
        usage_error(line->command,
                    "expected an output: --png FILE, --svg FILE or --pdf FILE; or --charts all --out DIR");
        return false;
    }
    if (chart != NULL && (strchr(chart, ',') != NULL || strcmp(chart, "all") == 0)) {
        usage_error(line->command, "--chart %s: expected one chart; for several, use --charts %s --out DIR", chart,
                    chart);
        return false;
    }
    order->path = out;
    for (int i = 0; i < PICTURE_FORMS; i++) {
        const char *path = picture_path(line, (enum canvas_form)i);
        if (path != NULL) {
            order->path = path;
            order->form = (enum canvas_form)i;
        }
    }
    order->opens_window = order->path == NULL;
    order->charts = chart;
    return out == NULL || outputs_check_result(line, "--out", result_kind_named(out));
}

/* Before a long run. */
static bool can_draw(const struct view_order *order) {
    const char *refusal = order->opens_window ? NULL : canvas_refusal(order->form);
    if (refusal != NULL) {
        usage_error(order->command, "%s", refusal);
    }
    return refusal == NULL;
}

/* ---- Choosing pictures ---- */

const char *view_chart_name(const char *given) {
    return strcmp(given, "reach") == 0 ? "fan-out" : given;
}

static bool list_one(const struct view_order *order, const char *name, const char *const *names, uint32_t count,
                     const char *const *others, uint32_t other_count, const char *hint, bool *is_listed) {
    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(names[i], name) == 0) {
            return is_listed[i] = true;
        }
    }
    for (uint32_t i = 0; i < other_count; i++) {
        if (strcmp(others[i], name) == 0) {
            usage_error(order->command, "the chart \"%s\" %s", name, hint);
            return false;
        }
    }
    const char *near = text_suggest(name, names, count);
    if (near != NULL) {
        usage_error(order->command, "there is no chart \"%s\"; did you mean \"%s\"?", name, near);
    } else {
        struct text all = {0};
        for (uint32_t i = 0; i < count; i++) {
            text_add(&all, "%s%s", i > 0 ? ", " : "", names[i]);
        }
        usage_error(order->command, "there is no chart \"%s\"; expected one of %s", name, all.bytes);
        text_free(&all);
    }
    return false;
}

bool view_list(const struct view_order *order, const char *const *names, uint32_t count, uint32_t usual,
               const char *const *others, uint32_t other_count, const char *hint, bool *is_listed) {
    memset(is_listed, 0, count * sizeof *is_listed);
    if (order->charts == NULL) {
        return is_listed[usual] = true;
    }
    if (strcmp(order->charts, "all") == 0) {
        memset(is_listed, true, count * sizeof *is_listed);
        return true;
    }
    for (const char *list = order->charts; *list != '\0';) {
        char name[64];
        size_t length = strcspn(list, ",");
        snprintf(name, sizeof name, "%.*s", (int)(length < sizeof name ? length : sizeof name - 1), list);
        if (!list_one(order, view_chart_name(name), names, count, others, other_count, hint, is_listed)) {
            return false;
        }
        list += length + (list[length] == ',');
    }
    return true;
}

/* ---- Drawing and writing ---- */

struct canvas *view_canvas(const struct view_order *order, const char *title) {
    /* Larger pictures have larger letters, for slides and 4K screens. */
    double scale = fmax(fmin(order->width / USUAL_WIDTH, order->height / USUAL_HEIGHT), 1);
    return canvas_new_scaled(order->form, order->width, order->height, scale, order->theme, title);
}

/* Scripts rely on these files, so "all" writes them even if they have nothing to show. */
static bool is_always_written(const char *name) {
    return text_has_word("overview stage space-time timeline latency tail latency-over-time availability staleness "
                         "elections load pacelc witness sweep heat-map pareto designs over-seeds",
                         name);
}

/* Scripts draw it for each design, and a design without stale reads is no error. */
static bool may_be_empty(const char *name) {
    return strcmp(name, "staleness") == 0;
}

static struct text *add_file(struct view_pictures *pictures, const struct view_order *order, const char *name) {
    assert(pictures->count < VIEW_MOST_PICTURES);
    char *file = pictures->names[pictures->count];
    snprintf(file, sizeof pictures->names[0], "%s.%s", name, extensions[order->form]);
    pictures->files[pictures->count].name = file;
    return &pictures->files[pictures->count++].content;
}

enum exit_status view_add(struct view_pictures *pictures, const struct view_order *order, const char *name,
                          struct canvas *canvas) {
    const bool wants_all = order->charts != NULL && strcmp(order->charts, "all") == 0;
    const bool wants_old_name = wants_all || (order->charts != NULL && strstr(order->charts, "reach") != NULL);
    if (order->path != NULL && canvas_is_empty(canvas) && !may_be_empty(name)) {
        fprintf(stderr, "spacelike %s: the chart \"%s\" has nothing to show: %s\n", order->command, name,
                canvas_why_empty(canvas));
        canvas_free(canvas);
        return EXIT_INPUT;
    }
    if (wants_all && canvas_is_empty(canvas) && !is_always_written(name)) {
        canvas_free(canvas);
        return EXIT_HELD;
    }
    struct text error = {0}, *content = add_file(pictures, order, name);
    bool is_drawn = canvas_finish(canvas, content, &error);
    if (!is_drawn) {
        fprintf(stderr, "spacelike view: %s", error.bytes);
    } else if (order->path == NULL && wants_old_name && strcmp(name, "fan-out") == 0) {
        text_add_bytes(add_file(pictures, order, "reach"), content->bytes, content->length);
    }
    canvas_free(canvas);
    text_free(&error);
    return is_drawn ? EXIT_HELD : EXIT_OWN_FAULT;
}

enum exit_status view_write(struct view_pictures *pictures, const struct view_order *order) {
    struct text error = {0};
    if (order->path != NULL && pictures->count == 0) { /* view_add has said why */
        return EXIT_INPUT;
    }
    bool is_written = order->path != NULL ? output_write_file(order->path, &pictures->files[0].content, &error)
                                          : outputs_write_results(order->out, pictures->files, pictures->count, &error);
    if (!is_written) {
        fprintf(stderr, "spacelike view: %s", error.bytes);
    }
    for (size_t i = 0; i < pictures->count; i++) {
        text_free(&pictures->files[i].content);
    }
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

/* ---- The type of the operand ---- */

static bool is_comparison(const char *bytes) {
    cJSON *json = cJSON_Parse(bytes);
    bool is_it = cJSON_HasObjectItem(json, "designs") &&
                 (cJSON_HasObjectItem(json, "metrics") || cJSON_IsArray(cJSON_GetObjectItem(json, "designs")));
    cJSON_Delete(json);
    return is_it;
}

static bool is_sqlite(const char *path) {
    static const char magic[] = "SQLite format 3";
    char start[sizeof magic] = "";
    FILE *file = fopen(path, "rb");
    bool is_it =
        file != NULL && fread(start, 1, sizeof start, file) == sizeof start && memcmp(start, magic, sizeof magic) == 0;
    if (file != NULL) {
        fclose(file);
    }
    return is_it;
}

/* A pipe can only be read once, and must contain a scenario. */
static enum exit_status view_operand(struct view_order *order) {
    struct stat status;
    size_t length;
    if (is_link(order->operand)) {
        return view_scenario(order);
    }
    if (stat(order->operand, &status) != 0) {
        return usage_error(order->command, "%s: there is no such file or folder", order->operand);
    }
    if (!S_ISDIR(status.st_mode) && !S_ISREG(status.st_mode)) {
        return view_scenario(order);
    }
    if (S_ISDIR(status.st_mode)) {
        return view_folder(order);
    }
    if (is_sqlite(order->operand)) {
        return view_sweep(order);
    }
    char *bytes = read_file(order->command, order->operand, &length);
    if (bytes == NULL) {
        return EXIT_INPUT;
    }
    enum exit_status result = is_comparison(bytes) ? view_comparison(order, bytes) : view_scenario(order);
    free(bytes);
    return result;
}

/* Only a single run can be shown in a window. Anything else must be drawn to a file. */
static enum exit_status view_window_of(const struct view_order *order) {
    if (is_sqlite(order->operand) || order->metric_count > 0 || order->window != NULL) {
        return usage_error(order->command, "expected an output: --png FILE, --svg FILE or --pdf FILE; or --charts all "
                                           "--out DIR (only a scenario or a saved run can be shown in a window)");
    }
    return view_window(order);
}

static enum exit_status view_usual_race(const struct view_order *order) {
    const struct scenario_options *reading = &order->reading;
    if (!order->opens_window || order->wants_why || order->metric_count > 0 || order->window != NULL ||
        designs_count_changes(reading->sets, reading->set_count) < reading->set_count) {
        return usage_error(order->command, "expected a scenario, the folder of a saved run, or results of many runs");
    }
    return view_text_in_window(order, "race.json", usual_scenario);
}

static enum exit_status run_view(const struct invocation *line) {
    struct view_order order = {.line = line,
                               .command = line->command,
                               .operand = line->operand_count > 0 ? line->operands[0] : NULL,
                               .theme = picture_theme(line),
                               .has_size = option_given(line, "--size"),
                               .has_at = option_given(line, "--at"),
                               .at_text = option_text(line, "--at"),
                               .at = option_duration(line, "--at"),
                               .span = option_duration(line, "--span"),
                               .node = option_text(line, "--node"),
                               .operation = option_text(line, "--operation"),
                               .wants_why = option_given(line, "--why"),
                               .closes_after = option_duration(line, "--for"),
                               .tells_frames = option_given(line, "--frame-times"),
                               .metrics = option_list(line, "--metric").items,
                               .metric_count = option_list(line, "--metric").count,
                               .window = option_text(line, "--window"),
                               .reading = options_reading(line)};
    if (!read_form(line, &order) || !can_draw(&order) ||
        !read_size(line->command, option_text(line, "--size"), &order)) {
        return EXIT_INPUT;
    }
    enum exit_status status;
    if (order.operand == NULL) {
        return view_usual_race(&order);
    }
    if (view_choice(&order, &status)) {
        return status;
    }
    return order.opens_window ? view_window_of(&order) : view_operand(&order);
}

#define ANY_OUTPUT "--png --svg --pdf --out"

static const struct option_row rows[] = {
    {ROW_RESULT("--png", result_png), .excludes = "--svg --pdf --charts --out", .help = "write the picture there"},
    {ROW_RESULT("--svg", result_svg), .excludes = "--pdf --charts --out", .help = "the same as SVG"},
    {ROW_RESULT("--pdf", result_pdf), .excludes = "--charts --out", .help = "the same as PDF"},
    {ROW_RESULT("--slides", result_pdf),
     .excludes = ANY_OUTPUT " --chart --charts --size --at --why --for --frame-times",
     .help = "write the story of the run as a PDF, with one page for each moment"},
    {ROW_REPLACE},
    {.name = "--chart",
     .type = OPTION_TEXT,
     .value = "NAME",
     .needs = ANY_OUTPUT,
     .help = "draw this chart instead of the usual one; the names are below"},
    {.name = "--charts",
     .type = OPTION_TEXT,
     .value = "LIST",
     .needs = "--out",
     .excludes = "--chart",
     .help = "draw several charts, each as NAME.png: \"all\", or names with commas"},
    {.name = "--out",
     .type = OPTION_TEXT,
     .value = "DIR",
     .path = PATH_VARIES,
     .help = "the folder for --charts, or one file such as x.png"},
    {.name = "--format",
     .type = OPTION_CHOICE,
     .value = "FORMAT",
     .choices = extensions,
     .most = PICTURE_FORMS,
     .usual = "png",
     .needs = "--charts",
     .help = "format of the charts"},
    {.name = "--size",
     .type = OPTION_TEXT,
     .value = "WIDTHxHEIGHT",
     .usual = "1600x900",
     .help = "size in pixels; larger pictures have larger text"},
    {.name = "--dark", .help = "use a dark background"},
    {ROW_FOR, .excludes = ANY_OUTPUT, .help = "close the window after this much real time"},
    {.name = "--frame-times", .excludes = ANY_OUTPUT, .help = "when the window closes, print how long its frames took"},
    {.name = "--at",
     .type = OPTION_DURATION,
     .value = "TIME",
     .heading = "One run",
     .help = "the moment to show in the window, in stage and in architecture, and the end of space-time: 12.5s"},
    {.name = "--span",
     .type = OPTION_DURATION,
     .value = "TIME",
     .otherwise = "about a hundred messages",
     .needs = ANY_OUTPUT,
     .help = "length of space-time"},
    {.name = "--node",
     .type = OPTION_TEXT,
     .value = "NAME",
     .needs = ANY_OUTPUT,
     .help = "in space-time, explain the last event of this node: store/3"},
    {.name = "--why",
     .not_for_scripts = "its steps leave nothing to chance",
     .help = "find the moment that decided the failure, like spacelike why, and mark it in space-time or the window"},
    {.name = "--operation",
     .type = OPTION_TEXT,
     .value = "WHICH",
     .otherwise = "slowest",
     .not_for_scripts = "its requests wait for the next step, not for the system",
     .needs = ANY_OUTPUT,
     .help = "operation for the waterfall: slowest, median, failed, or an index in ops.csv"},
    {ROW_SEED},
    {ROW_SET},
    {ROW_DESIGN},
    {ROW_CASE},
    {ROW_METRIC, .heading = "Many runs", .help = "draw this metric instead of the usual ones; pareto takes two"},
    {ROW_WINDOW},
    {0},
};

const struct command command_view = {
    .name = "view",
    .group = COMMANDS_RUN,
    .is_main = true,
    .arguments = "[SCENARIO|LINK|DIR|DB|FILE.json] [--png FILE] [options]",
    .summary = "play a run in a window, or draw charts of runs to a file",
    .about = "Without arguments, view opens a window with two designs side by side. There you\n"
             "can write, read, cut the network, and build your own system.\n"
             "\n"
             "The same window shows the run of a SCENARIO, or a run saved by spacelike run\n"
             "--out DIR. You can play it, zoom, search, follow a message, and inject faults;\n"
             "press ? for all keys. With an output file, it draws a picture instead, and needs\n"
             "no display. It can also draw the results of many runs: of a sweep (DB, written\n"
             "by spacelike sweep --db), or of a comparison (FILE.json, printed by spacelike\n"
             "compare --json). If the scenario has \"designs\", view compares them. --design or\n"
             "--chart shows one design, but the charts pacelc and fan-out always show all.\n",
    .notes = "charts of a run: overview (the usual one), stage, architecture (calls between\n"
             "systems), space-time, timeline, latency, tail, latency-over-time, availability,\n"
             "staleness, elections, load, messages, message-lives (the slowest messages),\n"
             "message-places, fan-out, budget (error budget), pacelc, witness (why the\n"
             "operations are not linearizable), waterfall (where the time of one operation\n"
             "went). If a saved run lacks the data for a chart, view repeats the run. The\n"
             "chart says so if the repeated run differs from the saved one.\n"
             "\n"
             "charts of many runs: sweep (lines over a parameter), heat-map (two parameters),\n"
             "pareto, pacelc, designs, over-seeds\n"
             "\n"
             "examples (the last needs spacelike sweep scenarios/raft/healthy.json --vary\n"
             "systems.store.nodes=3,5 --db nodes.db):\n"
             "  spacelike view\n"
             "  spacelike view scenarios/raft/leader-partition.json\n"
             "  spacelike view scenarios/raft/leader-partition.json --png overview.png\n"
             "  spacelike view scenarios/raft/leader-partition.json --chart stage \\\n"
             "      --at 20.5s --svg stage.svg --dark\n"
             "  spacelike view scenarios/raft/leader-partition.json --charts all \\\n"
             "      --out pictures\n"
             "  spacelike view nodes.db --chart sweep --metric write.latency.p99 \\\n"
             "      --png nodes.png\n",
    .operands = {.most = 1, .too_many = "one scenario, folder or file of results"},
    .options = rows,
    .short_help = {.options = "--png --svg --chart --dark --at --why --seed --set --design",
                   .about = "Without a scenario, it opens a window with two designs on a map. You can write,\n"
                            "read, cut the network, and change their settings.\n"
                            "\n"
                            "With a scenario, it plays the run. You can follow a message and inject faults;\n"
                            "press ? for all keys. A scenario with \"designs\" shows their comparison.\n"
                            "With --png or --svg, it draws a picture instead, and needs no display.\n",
                   .notes = "Some charts: overview, space-time, timeline, latency, availability, staleness.\n"
                            "The full help lists all of them.\n"
                            "\n"
                            "examples:\n"
                            "  spacelike view\n"
                            "  spacelike view scenarios/raft/leader-partition.json\n"
                            "  spacelike view scenarios/raft/leader-partition.json --png overview.png\n"},
    .run = run_view,
    .takes_plugins = true,
    .takes_scripts = true,
};
