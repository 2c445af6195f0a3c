#include "sim/command/test/job.h"

#include "sim/base/memory.h"
#include "sim/command/base/github.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/plugin.h"
#include "sim/command/hunt/hunt.h"
#include "sim/command/sweep/baseline.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "sim/report/summary/summary.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/script/script.h"
#include "sim/study/baseline/baseline.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* ---- Options ---- */

bool job_is_asked(const struct invocation *line) {
    return option_given(line, "--baseline") || option_given(line, "--hunt");
}

/* The next name in a list with blanks or commas between them. Its length is 0 at the end. */
static const char *next_name(const char *at, size_t *length) {
    at += strspn(at, " ,");
    *length = strcspn(at, " ,");
    return at;
}

static const struct model *find_model(const char *name, size_t length) {
    const struct model_list *list = built_in_models();
    for (uint32_t i = 0; i < list->count; i++) {
        if (strlen(list->models[i]->name) == length && strncmp(list->models[i]->name, name, length) == 0) {
            return list->models[i];
        }
    }
    return NULL;
}

static const char *named_models(const struct invocation *line) {
    return option_given(line, "--models") ? option_text(line, "--models") : "";
}

enum exit_status job_check_options(const struct invocation *line) {
    static const char *const of_hunts[] = {"--models", "--hunt-seeds", "--out"};
    for (size_t i = 0; i < sizeof of_hunts / sizeof of_hunts[0]; i++) {
        if (option_given(line, of_hunts[i]) && option_duration(line, "--hunt") == 0) {
            return usage_error(line->command, "%s is for hunts, but --hunt gives no time for them", of_hunts[i]);
        }
    }
    size_t length;
    for (const char *at = next_name(named_models(line), &length); length > 0; at = next_name(at + length, &length)) {
        if (find_model(at, length) == NULL) {
            return usage_error(line->command, "--models: there is no model \"%.*s\"; spacelike models lists them",
                               (int)length, at);
        }
    }
    return baseline_check_sets(line);
}

/* ---- Points ---- */

/* `path` must outlive the test. The point takes `label`. */
static struct test_point *add_step(struct test *test, const char *path, char *label, enum exit_status status,
                                   const char *lines) {
    size_t about = 0; /* the one after the last file is empty */
    while (about < test->files.count && test->files.paths[about] != path) {
        about++;
    }
    test->points = memory_grow(test->points, test->point_count, sizeof *test->points);
    struct test_point *point = &test->points[test->point_count++];
    *point = (struct test_point){.path = path,
                                 .about = about,
                                 .expectation = UINT32_MAX,
                                 .design_label = label,
                                 .is_done = true,
                                 .status = status,
                                 .output = memory_text(lines)};
    test->step_count++;
    test->failed += status != EXIT_HELD;
    test->worst = exit_worse(test->worst, status);
    return point;
}

/* "in a hunt", after the name of the design if there is one; free() it. */
static char *label_step(const char *design, const char *step) {
    return design != NULL ? memory_format("\"%s\" %s", design, step) : memory_text(step);
}

/* Whether the further steps take the scenario of this point, or would have done so without an interruption. A
 * script has no metrics, and leaves a hunt nothing to choose. */
static bool is_taken(const struct test_point *point) {
    return (point->skipped == NULL || test_was_stopped(point)) && point->status != EXIT_INPUT &&
           !script_is_path(point->path);
}

/* For a failure that no command has told. */
static void tell_github(const struct test *test, const struct test_point *point) {
    const struct github_failure failure = {.path = point->path, .label = point->design_label, .output = point->output};
    if (github_is_here()) {
        github_tell("Spacelike: a step failed", &failure, 1, test->is_json);
    }
}

/* ---- The baseline ---- */

#define AGAINST_BASELINE "against the baseline"

struct comparing {
    struct test *test;
    const char *file;
    enum exit_status worst;
};

static void take_comparison(void *context, const char *name, enum exit_status status, const char *brief,
                            const char *lines, double wall_s) {
    if (status == EXIT_INPUT && stop_signal() != 0) { /* the signal may have interrupted the reading */
        return;
    }
    struct comparing *comparing = context;
    const struct path_list *files = &comparing->test->files;
    const size_t length = baseline_path_length(name);
    const char *setting = name[length] != '\0' ? strchr(name + length, '=') : NULL, *path = comparing->file;
    for (size_t i = 0; i < files->count; i++) {
        if (strlen(files->paths[i]) == length && strncmp(files->paths[i], name, length) == 0) {
            path = files->paths[i];
        }
    }
    char *label =
        label_step(setting != NULL ? setting + 1 : NULL, path != comparing->file ? AGAINST_BASELINE : "as a baseline");
    struct test_point *point = add_step(comparing->test, path, label, status, lines);
    point->wall_s = wall_s;
    point->brief = memory_text(brief);
    comparing->worst = exit_worse(comparing->worst, status);
}

static void compare(struct test *test, const struct invocation *line, struct text *summary) {
    const struct baseline_order order = {.command = line->command,
                                         .file = option_text(line, "--baseline"),
                                         .paths = line->operands,
                                         .path_count = line->operand_count,
                                         .sets = test->sets,
                                         .jobs = options_jobs(line),
                                         .with_large = test->with_large};
    struct comparing comparing = {.test = test, .file = order.file};
    struct baseline_listener listener = {.judged = take_comparison, .context = &comparing};
    const enum exit_status status = baseline_check_for(&order, &listener);
    if (exit_worse(status, comparing.worst) != comparing.worst && stop_signal() == 0) {
        struct text lines = {0};
        text_add(&lines,
                 "%s\nreplay: ", status == EXIT_OWN_FAULT ? "a run crashed" : "not every scenario could be compared");
        command_add(&lines, "baseline check", order.paths[0]);
        for (int i = 1; i < order.path_count; i++) {
            text_add(&lines, " ");
            shell_word(&lines, order.paths[i]);
        }
        summary_add_option(&lines, "--file", order.file);
        single_add_sets(order.sets, &lines);
        text_add(&lines, "%s\n", summary_plugins());
        tell_github(test, add_step(test, order.file, memory_text("as a baseline"), status, lines.bytes));
        text_free(&lines);
    }
    text_add(&test->notes, "%s", listener.notes.length > 0 ? listener.notes.bytes : "");
    text_add(&test->totals, " · %u compared with the baseline", listener.compared);
    text_free(&listener.notes);
    *summary = listener.summary;
}

static bool has_step(const struct test *test, const char *path, const char *label) {
    for (size_t i = test->point_count - test->step_count; i < test->point_count; i++) {
        if (test->points[i].path == path && strcmp(test->points[i].design_label, label) == 0) {
            return true;
        }
    }
    return false;
}

static void skip_comparisons(struct test *test, const struct test_pools *pools) {
    for (uint32_t i = 0; i < pools->count; i++) {
        const struct test_point first = test->points[pools->items[i].first];
        char *label = label_step(first.named_design, AGAINST_BASELINE);
        if (is_taken(&first) && !has_step(test, first.path, label)) {
            add_step(test, first.path, label, EXIT_HELD, "")->skipped = TEST_STOPPED;
        } else {
            free(label);
        }
    }
}

/* ---- Hunts ---- */

struct prey {
    const char *operand, *design;
    bool is_model;
    char *name;                   /* of its results */
    const struct test_pool *pool; /* of the scenario's own runs; NULL for a model */
    struct phrase assumed;        /* by its hunt, if that has passed */
};

struct preys {
    struct prey *items;
    uint32_t count;
};

/* "raft/cut.json" below the folder "scenarios" is "raft_cut". */
static char *name_results(const struct invocation *line, const char *operand, const char *design) {
    const char *slash = strrchr(operand, '/'), *rest = slash != NULL ? slash + 1 : operand;
    for (int i = 0; i < line->operand_count; i++) {
        size_t length = strlen(line->operands[i]);
        length -= length > 0 && line->operands[i][length - 1] == '/';
        if (strncmp(operand, line->operands[i], length) == 0 && operand[length] == '/') {
            rest = operand + length + 1;
        }
    }
    const size_t stem = strlen(rest) - (phrase_ends_with(rest, ".json") ? strlen(".json") : 0);
    char *name = memory_format("%.*s%s%s", (int)stem, rest, design != NULL ? "-" : "", design != NULL ? design : "");
    for (char *at = name; *at != '\0'; at++) {
        const bool is_letter = (*at >= 'a' && *at <= 'z') || (*at >= 'A' && *at <= 'Z');
        if (!is_letter && strchr("0123456789._-", *at) == NULL) {
            *at = '_';
        }
    }
    return name;
}

static bool has_name(const struct preys *preys, const char *name) {
    for (uint32_t i = 0; i < preys->count; i++) {
        if (strcmp(preys->items[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

static void add_prey(struct preys *preys, const struct invocation *line, struct prey prey) {
    for (const struct prey *it = preys->items; it != NULL && it < preys->items + preys->count; it++) {
        if (it->operand == prey.operand && (prey.design == NULL || text_is_same(it->design, prey.design))) {
            return;
        }
    }
    prey.name = name_results(line, prey.operand, prey.design);
    while (has_name(preys, prey.name)) {
        char *longer = memory_format("%s_", prey.name);
        free(prey.name);
        prey.name = longer;
    }
    preys->items = memory_grow(preys->items, preys->count, sizeof *preys->items);
    preys->items[preys->count++] = prey;
}

/* Each scenario or design that ran, the models of --models, and those of plug-ins. */
static struct preys list_preys(const struct test *test, const struct test_pools *pools, const struct invocation *line) {
    const struct model_list *models = built_in_models();
    struct preys preys = {0};
    for (uint32_t i = 0; i < pools->count; i++) {
        const struct test_point *it = &test->points[pools->items[i].first];
        if (is_taken(it)) {
            add_prey(&preys, line,
                     (struct prey){.operand = it->path, .design = it->named_design, .pool = &pools->items[i]});
        }
    }
    size_t length;
    for (const char *at = next_name(named_models(line), &length); length > 0; at = next_name(at + length, &length)) {
        const struct model *model = find_model(at, length);
        assert(model != NULL); /* job_check_options has seen to that */
        add_prey(&preys, line, (struct prey){.operand = model->name, .is_model = true});
    }
    for (uint32_t i = 0; i < models->count; i++) {
        if (plugins_have(models->models[i])) {
            add_prey(&preys, line, (struct prey){.operand = models->models[i]->name, .is_model = true});
        }
    }
    return preys;
}

/* Returns the number of its runs; 0 if it tested nothing. */
static uint64_t hunt_one(struct test *test, const struct invocation *line, struct prey *prey, uint32_t seconds) {
    const char *folder = option_text(line, "--out");
    char *out = folder != NULL ? memory_format("%s/%s", folder, prey->name) : NULL;
    char *report = folder != NULL ? memory_format("%s/hunt-%s.html", folder, prey->name) : NULL;
    struct hunt_order order = {.operand = prey->operand,
                               .design = prey->design,
                               .seeds = option_seeds(line, "--hunt-seeds"),
                               .seconds = seconds,
                               .jobs = options_jobs(line),
                               .out = out,
                               .report = report,
                               .is_stdout_taken = test->is_json};
    if (!prey->is_model) {
        order.sets = test->sets;
        order.known = prey->pool->findings;
    }
    struct hunt_outcome outcome = {0};
    const double start_s = wall_seconds();
    const enum exit_status status = hunt_for(&order, &outcome);
    const bool is_untested = status == EXIT_INCONCLUSIVE;
    char *label = label_step(prey->design, "in a hunt");
    struct test_point *point = add_step(test, prey->operand, label, is_untested ? EXIT_HELD : status,
                                        outcome.lines.length > 0 ? outcome.lines.bytes : "");
    point->wall_s = wall_seconds() - start_s;
    point->skipped = is_untested ? "the hunt tested nothing" : NULL;
    point->is_repeat = outcome.is_known;
    if (point->status == EXIT_HELD && stop_signal() != 0) {
        point->skipped = TEST_STOPPED;
    } else if (point->status == EXIT_HELD && outcome.lines.length > 0) {
        text_add(&test->notes, "%s %s: %s", prey->operand, label, outcome.lines.bytes);
    } else if (point->status != EXIT_HELD && !outcome.has_told_github) {
        tell_github(test, point);
    }
    if (point->status == EXIT_HELD && point->skipped == NULL && outcome.assumed.text[0] != '\0') {
        prey->assumed = outcome.assumed;
        text_add(&outcome.lines, "assumed: %s\n", outcome.assumed.text);
        free(point->output);
        point->output = memory_text(outcome.lines.bytes);
    }
    text_free(&outcome.lines);
    free(out);
    free(report);
    return is_untested ? 0 : outcome.runs;
}

/* Hunts with the same assumptions share their lines. */
static void add_assumptions(const struct preys *preys, struct text *out) {
    for (uint32_t i = 0; i < preys->count; i++) {
        const struct prey *prey = &preys->items[i];
        uint32_t earlier = 0, later = 0;
        for (uint32_t k = 0; k < preys->count; k++) {
            const bool is_same = text_is_same(preys->items[k].assumed.text, prey->assumed.text);
            earlier += is_same && k < i;
            later += is_same && k > i;
        }
        if (prey->assumed.text[0] == '\0' || earlier > 0) {
            continue;
        }
        text_add(out, "The hunt%s of %s", later > 0 ? "s" : "", prey->pool->name);
        if (later > 0) {
            text_add(out, " and %u more", later);
        }
        text_add(out, " assumed:\n  %s\n", prey->assumed.text);
    }
}

/* One hunt may have nothing to check, but not all of them. */
static void hunt_all(struct test *test, const struct test_pools *pools, const struct invocation *line,
                     struct text *assumptions) {
    struct preys preys = list_preys(test, pools, line);
    struct text error = {0};
    if (option_given(line, "--out") && !output_write(option_text(line, "--out"), NULL, 0, &error)) {
        fprintf(stderr, "spacelike %s: %s", line->command, error.bytes); /* each hunt then fails to write its page */
    }
    text_free(&error);
    const sim_time whole_s = option_duration(line, "--hunt") / SIM_SECOND;
    const sim_time each_s = preys.count > 0 && whole_s > preys.count ? whole_s / preys.count : 1;
    uint64_t runs = 0;
    uint32_t done = 0;
    for (; done < preys.count && stop_signal() == 0; done++) {
        runs += hunt_one(test, line, &preys.items[done], each_s < UINT32_MAX ? (uint32_t)each_s : UINT32_MAX);
    }
    for (uint32_t i = done; i < preys.count; i++) {
        const struct prey *prey = &preys.items[i];
        add_step(test, prey->operand, label_step(prey->design, "in a hunt"), EXIT_HELD, "")->skipped = TEST_STOPPED;
    }
    add_assumptions(&preys, assumptions);
    if (runs == 0 && stop_signal() == 0 && test->worst != EXIT_INPUT) {
        tell_github(test, add_step(test, line->operands[0], memory_text("in hunts"), EXIT_INCONCLUSIVE,
                                   "no hunt had anything to check\n"));
    }
    text_add(&test->totals, " · %u hunt%s of %s run%s", done, done == 1 ? "" : "s", phrase_count((double)runs).text,
             runs == 1 ? "" : "s");
    for (uint32_t i = 0; i < preys.count; i++) {
        free(preys.items[i].name);
    }
    free(preys.items);
}

/* ---- All steps ---- */

static void add_skipped_steps(const struct test *test, struct text *summary) {
    enum { MOST_NAMED = 100 };
    struct text lines = {0};
    uint32_t count = 0;
    for (size_t i = test->point_count - test->step_count; i < test->point_count; i++) {
        const struct test_point *it = &test->points[i];
        if (it->skipped != NULL && count++ < MOST_NAMED) {
            text_add(&lines, "%s %s: %s\n", it->path, it->design_label, it->skipped);
        }
    }
    if (count > 0) {
        text_add(summary, "\n### Spacelike's job is partial: %u step%s skipped\n", count, count == 1 ? "" : "s");
        github_add_code(summary, lines.bytes);
    }
    text_free(&lines);
}

/* GitHub's summary gets the failures first, then the baseline, and then what passed. */
void job_run(struct test *test, const struct invocation *line) {
    const bool has_failed = test->failed > 0;
    struct text summary = {0}, assumptions = {0};
    struct test_pools pools = test_pools_of(test);
    if (github_is_here() && has_failed) {
        test_tell_github(test);
    }
    if (option_given(line, "--baseline") && stop_signal() == 0) {
        compare(test, line, &summary);
    }
    if (option_given(line, "--baseline") && stop_signal() != 0) {
        skip_comparisons(test, &pools);
    }
    if (option_duration(line, "--hunt") > 0) {
        hunt_all(test, &pools, line, &assumptions);
    }
    add_skipped_steps(test, &summary);
    if (assumptions.length > 0) {
        text_add(&assumptions, "To hunt without these assumptions, run spacelike hunt SCENARIO --beyond.\n");
        text_add(&test->notes, "%s", assumptions.bytes);
        text_add(&summary, "\n### What Spacelike's hunts assumed\n");
        github_add_code(&summary, assumptions.bytes);
    }
    if (github_is_here() && summary.length > 0) {
        github_add_to_summary(&summary);
    }
    if (github_is_here() && !has_failed) {
        test_tell_github(test);
    }
    test_pools_free(&pools);
    text_free(&assumptions);
    text_free(&summary);
}
