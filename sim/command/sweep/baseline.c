/* spacelike baseline: saves the metrics of scenarios, and compares them with later ones. */
#include "sim/command/sweep/baseline.h"

#include "sim/base/memory.h"
#include "sim/base/shell.h"
#include "sim/command/base/github.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/paths.h"
#include "sim/command/base/stopped.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/sweep/baseline_words.h"
#include "sim/command/sweep/sweeping.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "sim/report/summary/summary.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/designs.h"
#include "sim/study/sweep/points.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { USUAL_SEEDS = 5 }; /* from 1 on */

/* Rows of the table in a GitHub job's summary. */
struct summary_rows {
    struct text text;
    uint32_t count;
};

struct arguments {
    const char *command, *file, *from;
    double band;
    bool large, json;
    bool chooses_seeds;                 /* the user has named none, so a scenario is saved with as many as it needs */
    struct baseline_listener *listener; /* NULL: the results are printed */
    struct sweep_plan *plan;
    struct baseline *kept;     /* the saved baseline; NULL while a new one is being saved */
    struct option_list sets;   /* of the user */
    struct text failures;      /* what became worse, for the end of the report */
    struct text out;           /* the new baseline, or the findings as JSON */
    struct json_writer writer; /* writes into `out` */
    char **paths;
    int path_count;
    bool is_blind;             /* it has too few seeds for some scenario */
    uint32_t unknown;          /* number of scenarios that the baseline lacks */
    uint32_t without_regions;  /* number of scenarios whose figures by region it lacks */
    uint32_t without_losses;   /* number of scenarios whose covered losses it lacks */
    uint32_t without_stops;    /* number of scenarios whose stops it lacks */
    uint32_t without_scope;    /* number of scenarios whose guarantees it lacks */
    uint32_t without_survival; /* number of scenarios for which it lacks what they survive */
    uint32_t narrowed;         /* number of scenarios that have dropped a fault, a region or an expectation */
    uint32_t gone;             /* number of scenarios and designs whose absence fails the check */
    uint32_t undecided;        /* number of figures */
    const char **compared;     /* the names under which it has the scenarios that were compared */
    uint32_t compared_count;
    uint32_t scenarios; /* number of scenarios done so far */
    struct summary_rows worse, better, others;
    int stopped; /* the signal that stopped it; 0: none */
};

/* ---- Findings ---- */

static bool is_compared(const struct baseline_result *result) {
    return result->compared > 0 && !result->is_blind;
}

static bool is_worse(const struct baseline_outcome *outcome) {
    for (uint32_t i = 0; i < outcome->result.finding_count; i++) {
        if (baseline_fails(&outcome->result.findings[i])) {
            return true;
        }
    }
    return outcome->scope.lost_count > 0 || outcome->scope.survives_less.text[0] != '\0' || outcome->labels.count > 0;
}

/* Under other rules, nothing tells whether the user's change or Spacelike's has made a figure worse. */
static enum exit_status status_of(const struct baseline_outcome *outcome) {
    const struct baseline_result *result = &outcome->result;
    if (is_worse(outcome)) {
        return result->has_other_rules ? EXIT_INCONCLUSIVE : EXIT_BROKE;
    }
    const bool tests_less =
        (outcome->scope.is_stored && outcome->scope.dropped_count > 0) || outcome->scope.weakened_count > 0;
    return is_compared(result) && !tests_less && outcome->lack.text[0] == '\0' ? EXIT_HELD : EXIT_INCONCLUSIVE;
}

static void put_changes(struct json_writer *json, const struct baseline_result *result, bool are_undecided) {
    json_begin_array(json, are_undecided ? "undecided" : "findings");
    for (const struct baseline_finding *it = result->findings; it < result->findings + result->finding_count; it++) {
        if ((it->change == BASELINE_UNDECIDED) == are_undecided) {
            json_begin_object(json, NULL);
            json_put_string(json, "change", baseline_change_word(it->change));
            json_put_string(json, "metric", it->metric);
            json_put_string(json, "window", it->window);
            json_put_number(json, "was", it->was);
            json_put_number(json, "is", it->is);
            json_put_bool(json, "corrected", false);
            json_end(json);
        }
    }
    json_end(json);
}

static void put_scope(struct json_writer *json, const struct baseline_scope *scope) {
    json_begin_array(json, "lost_guarantees");
    for (uint32_t i = 0; i < scope->lost_count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "system", scope->lost[i].system);
        json_put_string(json, "check", scope->lost[i].check);
        json_put_string(json, "only_if",
                        scope->lost[i].condition.text[0] != '\0' ? scope->lost[i].condition.text : NULL);
        json_begin_array(json, "faults");
        for (uint32_t left = scope->lost[i].kinds; left != 0; left &= left - 1) {
            json_put_string(json, NULL, fault_kind_name((enum fault_kind)__builtin_ctz(left)));
        }
        json_end(json);
        json_end(json);
    }
    json_end(json);
    json_put_string(json, "survives_less", scope->survives_less.text[0] != '\0' ? scope->survives_less.text : NULL);
    json_put_string(json, "changed_fault", scope->changed_fault);
    json_begin_array(json, "not_compared");
    for (uint32_t i = 0; i < scope->dropped_count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "kind", scope->dropped[i].what);
        json_put_string(json, "name", scope->dropped[i].name);
        json_end(json);
    }
    for (uint32_t i = 0; i < scope->weakened_count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "kind", "expectation");
        json_put_string(json, "name", scope->weakened[i]);
        json_end(json);
    }
    json_end(json);
}

static void add_json(struct json_writer *json, const struct baseline_outcome *outcome, const struct findings *findings,
                     uint64_t crashed) {
    const struct baseline_result *result = &outcome->result;
    const struct baseline_labels *labels = &outcome->labels;
    json_begin_object(json, NULL);
    json_put_string(json, "scenario", outcome->name);
    json_put_bool(json, "known", result->is_known);
    json_put_string(json, "kept_as", result->kept_as);
    json_put_bool(json, "changed", result->is_changed);
    json_put_bool(json, "corrected", false); /* scripts read this member and the next two */
    json_begin_array(json, "corrections");
    json_end(json);
    json_put_bool(json, "version_changed", false);
    json_put_bool(json, "other_rules", result->has_other_rules);
    json_put_bool(json, "exact", result->is_exact);
    json_put_count(json, "compared", result->compared);
    json_put_count(json, "crashed", crashed);
    json_begin_object(json, "runs"); /* the released member "findings" lists what has changed */
    findings_put(findings, json);
    json_end(json);
    json_begin_array(json, "labels");
    for (uint32_t i = 0; i < labels->count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "system", labels->items[i].system);
        json_put_string(json, "was", labels->items[i].was);
        json_put_string(json, "is", labels->items[i].is);
        json_put_bool(json, "corrected", false);
        json_end(json);
    }
    json_end(json);
    put_changes(json, result, false);
    put_changes(json, result, true);
    put_scope(json, &outcome->scope);
    json_end(json);
}

static void print_outcome(const struct baseline_outcome *outcome, const struct findings *findings,
                          struct text *failures) {
    struct text lines = {0};
    baseline_add_heading(outcome, &lines);
    baseline_add_changes(outcome, false, "  ", &lines);
    fputs(lines.bytes, stdout);
    report_finding_lines(findings, 2, stdout);
    if (is_worse(outcome)) {
        text_add(failures, "\n%s %s:\n", outcome->name,
                 status_of(outcome) == EXIT_BROKE ? "fails the check" : "is inconclusive");
        baseline_add_changes(outcome, true, "  ", failures);
    }
    text_free(&lines);
}

static void tell_listener(const struct arguments *arguments, const struct baseline_outcome *outcome, double wall_s) {
    struct baseline_listener *listener = arguments->listener;
    const enum exit_status status = status_of(outcome);
    struct text lines = {0};
    baseline_add_changes(outcome, true, "", &lines);
    if (status != EXIT_BROKE) {
        baseline_add_heading(outcome, &lines);
    } else {
        baseline_add_dropped(outcome, &lines);
    }
    if (status != EXIT_HELD) {
        text_add(&lines, "replay: ");
        command_add(&lines, "baseline check", outcome->scenario->path);
        summary_add_option(&lines, "--file", arguments->file);
        single_add_sets(arguments->sets, &lines);
        text_add(&lines, "%s%s\n", arguments->large ? " --large" : "", summary_plugins());
    } else if (outcome->result.finding_count + outcome->labels.count > 0 || outcome->result.is_changed) {
        baseline_add_heading(outcome, &listener->notes);
        baseline_add_doublings(outcome, &listener->notes);
    }
    baseline_add_changes(outcome, false, "", &lines);
    listener->compared += outcome->result.is_known;
    listener->judged(listener->context, outcome->name, status, baseline_brief(outcome).text, lines.bytes, wall_s);
    text_free(&lines);
}

enum { SUMMARY_COLUMNS = 6, MOST_SUMMARY_ROWS = 100 }; /* of each kind; GitHub drops a summary above 1 MiB */

static void add_row(struct summary_rows *rows, const char *const cells[SUMMARY_COLUMNS]) {
    if (rows->count++ < MOST_SUMMARY_ROWS) {
        github_add_row(&rows->text, cells, SUMMARY_COLUMNS);
    }
}

static void add_scope_rows(struct arguments *arguments, const struct baseline_outcome *outcome) {
    const struct baseline_scope *scope = &outcome->scope;
    if (scope->survives_less.text[0] != '\0') {
        const struct phrase what = phrase_of("%s: survives the loss of", baseline_survivor(outcome));
        add_row(&arguments->worse,
                (const char *[]){"worse", outcome->name, what.text, "", scope->survived.text, scope->survives.text});
    }
    for (uint32_t i = 0; i < scope->lost_count; i++) {
        struct baseline_words words;
        if (baseline_lost_words(scope, i, &words)) {
            const struct phrase what = phrase_of("%s: %s", scope->lost[i].system, words.figure.text);
            add_row(&arguments->worse, (const char *[]){"worse", outcome->name, what.text, words.when.text,
                                                        words.was.text, words.is.text});
        }
    }
    for (uint32_t i = 0; i < scope->dropped_count; i++) {
        const char *result = scope->is_stored ? "no longer compared, which fails the job" : "no longer compared";
        const struct phrase what = phrase_of("the %s %s", scope->dropped[i].what, scope->dropped[i].name);
        add_row(&arguments->others, (const char *[]){result, outcome->name, "", what.text, "", ""});
    }
    for (uint32_t i = 0; i < scope->weakened_count; i++) {
        add_row(&arguments->others, (const char *[]){"no longer expected, which fails the job", outcome->name,
                                                     scope->weakened[i], "", "", ""});
    }
}

static void add_rows(struct arguments *arguments, const struct baseline_outcome *outcome) {
    const struct baseline_result *result = &outcome->result;
    const char *path = outcome->name;
    add_scope_rows(arguments, outcome);
    for (uint32_t i = 0; i < outcome->labels.count; i++) {
        const struct baseline_label *it = &outcome->labels.items[i];
        add_row(&arguments->worse,
                (const char *[]){"changed", path, "PACELC label", "", baseline_label_words(it->was).text,
                                 baseline_label_words(it->is).text});
    }
    if (!is_compared(result)) {
        add_row(&arguments->others, (const char *[]){"not compared, which fails the job", path, "", "", "", ""});
    } else if (result->is_changed && result->knows_changes) {
        add_row(&arguments->others, (const char *[]){"scenario changed", path, "", "", "", ""});
    }
    for (uint32_t i = 0; i < result->finding_count; i++) {
        const struct baseline_finding *it = &result->findings[i];
        arguments->undecided += it->change == BASELINE_UNDECIDED;
        if (!baseline_is_listed(outcome, it)) {
            continue;
        }
        struct summary_rows *harmless = it->change == BASELINE_BETTER ? &arguments->better : &arguments->others;
        const struct baseline_words words = baseline_words_of(outcome->scenario, it);
        add_row(baseline_fails(it) ? &arguments->worse : harmless,
                (const char *[]){baseline_change_word(it->change), path, words.figure.text, words.when.text,
                                 words.was.text, words.is.text});
    }
}

static void add_summary(const struct arguments *arguments, const struct text *cures, struct text *out) {
    const struct summary_rows *const kinds[] = {&arguments->worse, &arguments->better, &arguments->others};
    if (arguments->stopped != 0 && arguments->scenarios == 0) {
        text_add(out, "\n### Spacelike's baseline: stopped before anything was compared\n");
        return;
    }
    text_add(out, "\n### Spacelike's baseline: %u worse, %u better", kinds[0]->count, kinds[1]->count);
    if (arguments->undecided > 0) {
        text_add(out, ", %u moved but undecided", arguments->undecided);
    }
    text_add(out, "%s\n\n", arguments->stopped != 0 ? " (partial: it was stopped)" : "");
    if (kinds[0]->count + kinds[1]->count + kinds[2]->count > 0) {
        text_add(out, "| result | scenario | metric | window | was | is |\n|---|---|---|---|--:|--:|\n");
    }
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        text_add(out, "%s", kinds[i]->count > 0 ? kinds[i]->text.bytes : "");
        if (kinds[i]->count > MOST_SUMMARY_ROWS) {
            text_add(out, "| and %u more | | | | | |\n", kinds[i]->count - MOST_SUMMARY_ROWS);
        }
    }
    github_add_code(out, cures->length > 0 ? cures->bytes : "");
}

/* ---- What was not compared ---- */

/* A scenario of the baseline is gone if its file is, or if its file was compared without this design. */
static bool is_gone(const struct arguments *arguments, const char *name) {
    const size_t length = baseline_path_length(name);
    bool has_sibling = false;
    for (uint32_t i = 0; i < arguments->compared_count; i++) {
        const char *other = arguments->compared[i];
        if (strcmp(other, name) == 0) {
            return false;
        }
        has_sibling = has_sibling || (strncmp(other, name, length) == 0 && other[length] == ' ');
    }
    char *path = memory_format("%.*s", (int)length, name);
    const bool exists = access(path, F_OK) == 0;
    free(path);
    return !exists || has_sibling;
}

/* Whether the scenario with this name in the baseline was one of the checked files, or below a checked folder. */
static bool was_among_paths(const struct arguments *arguments, const char *name) {
    const size_t length = baseline_path_length(name);
    bool is_among = false;
    for (size_t end = 0; end <= length && !is_among; end++) {
        const bool is_here = end == 0 && name[0] != '/' && strncmp(name, "../", strlen("../")) != 0;
        if (!is_here && end < length && name[end] != '/') {
            continue;
        }
        char *path = is_here ? memory_text(".") : memory_format("%.*s", (int)end, name);
        for (int i = 0; i < arguments->path_count; i++) {
            is_among = is_among || baseline_is_same_name(path, arguments->paths[i]);
        }
        free(path);
    }
    return is_among;
}

/* A deleted scenario or design tests nothing any more. An older baseline only mentions it. */
static enum exit_status judge_gone(struct arguments *arguments) {
    const char *name;
    for (uint32_t i = 0; (name = baseline_scenario(arguments->kept, i)) != NULL; i++) {
        if (!baseline_guards_tests(arguments->kept, name) || !is_gone(arguments, name) ||
            !was_among_paths(arguments, name)) {
            continue;
        }
        arguments->gone++;
        add_row(&arguments->others, (const char *[]){"gone, which fails the job", name, "", "", "", ""});
        if (arguments->listener != NULL) {
            const struct phrase brief = phrase_of("%s is in the baseline, but is gone", name);
            arguments->listener->judged(arguments->listener->context, name, EXIT_INCONCLUSIVE, brief.text,
                                        phrase_of("%s\n", brief.text).text, 0);
        }
    }
    return arguments->gone > 0 ? EXIT_INCONCLUSIVE : EXIT_HELD;
}

static void add_save_command(const struct arguments *arguments, struct text *out) {
    const struct sweep_plan *plan = arguments->plan;
    command_add(out, "baseline save", arguments->paths[0]);
    for (int i = 1; i < arguments->path_count; i++) {
        text_add(out, " ");
        shell_word(out, arguments->paths[i]);
    }
    text_add(out, " --file ");
    shell_word(out, arguments->file);
    const bool are_too_few =
        plan->options.seed_last - plan->options.seed_first + 1 < USUAL_SEEDS && arguments->is_blind;
    if (!are_too_few && (plan->options.seed_first != 1 || plan->options.seed_last != USUAL_SEEDS)) {
        text_add(out, " --seeds %" PRIu64 "-%" PRIu64, plan->options.seed_first, plan->options.seed_last);
    }
    text_add(out, "%s", arguments->large ? " --large" : "");
    for (uint32_t i = 0; i < plan->metric_count; i++) {
        text_add(out, " --metric ");
        shell_word(out, plan->metrics[i]);
    }
    text_add(out, "%s\n", summary_plugins());
}

/* Adds a line for each reason to save the baseline again, and then the command. */
static void add_cures(struct arguments *arguments, struct text *out) {
    const char *name;
    for (uint32_t i = 0; (name = baseline_scenario(arguments->kept, i)) != NULL && arguments->stopped == 0; i++) {
        if (is_gone(arguments, name)) {
            text_add(out, "%s is in the baseline, but is gone.\n", name);
        }
    }
    if (arguments->unknown > 0) {
        text_add(out, "The baseline lacks %" PRIu32 " scenario%s, or has too few seeds.\n", arguments->unknown,
                 arguments->unknown == 1 ? "" : "s");
    }
    if (arguments->narrowed > 0) {
        text_add(out, "%" PRIu32 " scenario%s less than when the baseline was saved.\n", arguments->narrowed,
                 arguments->narrowed == 1 ? " tests" : "s test");
    }
    if (arguments->without_scope > 0) {
        text_add(out, "The baseline has no guarantees, so a changed scenario can give one up unnoticed.\n");
    }
    if (arguments->without_survival > 0) {
        text_add(out, "The baseline does not say what the designs survive, so one can survive less unnoticed.\n");
    }
    if (arguments->without_regions > 0) {
        text_add(out, "The baseline has no figures by region, so one region can become worse unnoticed.\n");
    }
    if (arguments->without_losses > 0) {
        text_add(out, "The baseline lacks the losses that later writes hide, so they can grow unnoticed.\n");
    }
    if (arguments->without_stops > 0) {
        text_add(out, "The baseline has no stalls and no warnings, so a failover can become slower unnoticed.\n");
    }
    if (baseline_has_other_rules(arguments->kept)) {
        text_add(out,
                 "Another release, with other rules, has saved the baseline. So a worse figure is inconclusive.\n");
    }
    if (out->length > 0 || arguments->worse.count > 0) {
        const char *reason = arguments->narrowed + arguments->gone > 0 ? "If you accept that" : "To mend that";
        text_add(out, "%s, %ssave the baseline again:\n  ",
                 arguments->worse.count > 0 ? "If you accept what became worse" : reason,
                 arguments->sets.count > 0 ? "write the values of --set into the scenarios, and " : "");
        add_save_command(arguments, out);
    }
}

static void note_compared(struct arguments *arguments, const struct baseline_outcome *outcome) {
    const struct baseline_result *result = &outcome->result;
    arguments->unknown += !is_compared(result);
    arguments->narrowed += outcome->scope.dropped_count + outcome->scope.weakened_count > 0;
    arguments->without_scope += result->is_changed && !outcome->scope.is_stored;
    arguments->without_survival += result->is_changed && outcome->scope.is_stored &&
                                   outcome->scope.survived.text[0] == '\0' && outcome->scenario->workload_count > 0;
    arguments->is_blind |= result->is_blind;
    arguments->without_stops += result->lacks_stops;
    arguments->without_regions += result->lacks_regions;
    arguments->without_losses += result->lacks_losses;
    if (result->is_known) {
        arguments->compared = memory_grow(arguments->compared, arguments->compared_count, sizeof *arguments->compared);
        arguments->compared[arguments->compared_count++] = result->kept_as;
    }
}

/* ---- One scenario ---- */

static bool has_worse_metric(const struct baseline_result *result) {
    for (uint32_t i = 0; i < result->finding_count; i++) {
        if (result->findings[i].change == BASELINE_WORSE) {
            return true;
        }
    }
    return false;
}

/* Adds seeds for as long as a figure needs them, unless another one has already failed the check. */
static bool compare_enough(const struct arguments *arguments, struct sweeping *sweeping,
                           struct baseline_outcome *outcome, struct text *error) {
    struct baseline_result *result = &outcome->result;
    const uint64_t saved = baseline_seed_count(arguments->kept, sweeping->store);
    if (saved > sweeping->result.runs && !sweeping_extend(sweeping, saved)) {
        return false;
    }
    outcome->scope = baseline_compare_scope(arguments->kept, sweeping->store, sweeping->scenario);
    bool is_good =
        baseline_compare(arguments->kept, sweeping->store, &outcome->scope, arguments->band, result, error) &&
        baseline_compare_labels(arguments->kept, sweeping->store, &outcome->labels, error);
    while (is_good && result->wanted > 0 && !result->is_blind && sweeping->result.crashed == 0 &&
           !has_worse_metric(result) && sweeping_extend(sweeping, result->wanted)) {
        baseline_free_result(result);
        is_good = baseline_compare(arguments->kept, sweeping->store, &outcome->scope, arguments->band, result, error);
    }
    return is_good;
}

static enum exit_status compare_one(struct arguments *arguments, struct sweeping *sweeping, struct text *error) {
    const double start_s = wall_seconds() - sweeping->wall_s;
    char *path = baseline_name(sweeping->store);
    struct baseline_outcome outcome = {.name = path, .scenario = sweeping->scenario};
    enum exit_status status = EXIT_INPUT;
    struct point_summary *summaries = NULL;
    uint64_t points = 0;
    const bool is_good = compare_enough(arguments, sweeping, &outcome, error) &&
                         points_read(sweeping->store, &summaries, &points, error);
    if (is_good && sweeping->stopped == 0 && points > 0) {
        const struct run_finding *lack = findings_find_lack(summaries->findings);
        if (lack != NULL && outcome.result.is_known && baseline_guards_tests(arguments->kept, outcome.result.kept_as)) {
            outcome.lack = lack->subject;
        }
        status = status_of(&outcome);
        note_compared(arguments, &outcome);
        add_rows(arguments, &outcome);
        if (arguments->listener != NULL) {
            tell_listener(arguments, &outcome, wall_seconds() - start_s);
        } else if (arguments->json) {
            add_json(&arguments->writer, &outcome, summaries->findings, sweeping->result.crashed);
        } else {
            print_outcome(&outcome, summaries->findings, &arguments->failures);
        }
        arguments->scenarios++;
    }
    points_free(summaries, points);
    free(path);
    free(outcome.labels.items);
    baseline_free_scope(&outcome.scope);
    baseline_free_result(&outcome.result);
    return sweeping->stopped != 0 ? EXIT_HELD : status;
}

/* More runs show the spread better, and may then ask for still more. */
static bool run_enough_to_save(struct sweeping *sweeping, struct text *error) {
    while (sweeping->result.crashed == 0) {
        uint64_t wanted;
        if (!baseline_seeds_wanted(sweeping->store, &wanted, error)) {
            return false;
        }
        if (wanted <= sweeping->result.runs) {
            return true;
        }
        if (!sweeping_extend(sweeping, wanted)) {
            return false;
        }
    }
    return true;
}

/* A scenario whose runs test nothing is saved, but no check of it will pass. */
static enum exit_status tell_lack(const struct sweeping *sweeping, struct text *error) {
    struct point_summary *summaries = NULL;
    uint64_t points = 0;
    enum exit_status status = points_read(sweeping->store, &summaries, &points, error) ? EXIT_HELD : EXIT_INPUT;
    const struct run_finding *lack = status == EXIT_HELD && points > 0 ? findings_find_lack(summaries->findings) : NULL;
    if (lack != NULL) {
        fprintf(stderr, "%s: %s\n", sweeping->options.path, lack->subject.text);
        status = EXIT_INCONCLUSIVE;
    }
    points_free(summaries, points);
    return status;
}

/*
 * A scenario is not saved if one of its runs crashed, because a later check would treat the missing values as normal.
 */
static enum exit_status save_or_compare(struct arguments *arguments, struct sweeping *sweeping) {
    struct text error = {0};
    enum exit_status status = EXIT_HELD;
    if (sweeping->stopped != 0) {
        return status;
    }
    if (arguments->kept != NULL) { /* may add seeds */
        status = compare_one(arguments, sweeping, &error);
    } else if (arguments->chooses_seeds && !run_enough_to_save(sweeping, &error)) {
        status = EXIT_INPUT;
    }
    if (sweeping->result.violated > 0 && arguments->listener == NULL) {
        fflush(stdout);
        fprintf(stderr,
                "%s: %" PRIu64 " of %" PRIu64 " runs are violated. A baseline only compares metrics; use test\n",
                sweeping->options.path, sweeping->result.violated, sweeping->result.runs);
    }
    uint64_t crashed = sweeping->result.crashed;
    if (crashed > 0) {
        fflush(stdout);
        fprintf(stderr, "%s: %" PRIu64 " of %" PRIu64 " runs crashed%s; to see them, use spacelike sweep\n",
                sweeping->options.path, crashed, sweeping->result.runs,
                arguments->kept == NULL ? ", so this scenario is not in the baseline" : "");
        status = exit_worse(status, EXIT_OWN_FAULT);
    } else if (arguments->kept == NULL && status == EXIT_HELD) {
        bool is_added = baseline_add(&arguments->writer, sweeping->store, sweeping->scenario, &error);
        status = is_added ? tell_lack(sweeping, &error) : EXIT_INPUT;
        arguments->scenarios++;
    }
    if (error.length > 0) {
        fprintf(stderr, "spacelike %s: %s", arguments->command, error.bytes);
    }
    text_free(&error);
    return status;
}

static enum exit_status take_scenario(struct arguments *arguments, const struct sweep_plan *plan, const char *path);

static enum exit_status take_designs(struct arguments *arguments, const struct scenario *scenario) {
    enum exit_status status = EXIT_HELD;
    for (uint32_t i = 0; i < scenario->designs.count && status != EXIT_INPUT && arguments->stopped == 0; i++) {
        struct sweep_plan plan = *arguments->plan;
        plan.options.design = scenario->designs.names[i];
        status = exit_worse(status, take_scenario(arguments, &plan, scenario->path));
    }
    return status;
}

/* Each case is a scenario of the baseline. All seeds of a loss share its moment. */
static enum exit_status take_cases(struct arguments *arguments, const struct sweep_plan *plan,
                                   const struct scenario *scenario) {
    uint32_t count;
    struct scenario_case *cases = cases_list(scenario, &count);
    const char **sets = (const char **)memory_new(plan->options.set_count + 2, sizeof *sets);
    struct sweep_plan of_case = *plan;
    for (uint32_t i = 0; i < plan->options.set_count; i++) {
        sets[i] = plan->options.sets[i];
    }
    of_case.options.sets = sets;
    of_case.options.set_count++;
    enum exit_status status = EXIT_HELD;
    for (uint32_t i = 0; i < count && status != EXIT_INPUT && arguments->stopped == 0; i++) {
        const struct phrase setting = phrase_of(CASE_SETTING "%s", i == 0 ? CASE_OWN_RUN : cases[i].name);
        sets[plan->options.set_count] = setting.text;
        status = exit_worse(status, take_scenario(arguments, &of_case, scenario->path));
    }
    free((void *)sets);
    free(cases);
    return status;
}

static enum exit_status take_scenario(struct arguments *arguments, const struct sweep_plan *plan, const char *path) {
    struct sweeping sweeping = {0};
    enum exit_status status = sweeping_open(&sweeping, plan, path, false);
    bool is_read = status == EXIT_HELD && sweeping.scenario != NULL;
    if (is_read && sweeping.scenario->is_large && !arguments->large) {
        fprintf(stderr, "%s: skipped, because it is large; --large includes it\n", path);
    } else if (is_read && sweeping.scenario->designs.count > 0 && plan->options.design == NULL) {
        status = take_designs(arguments, sweeping.scenario);
    } else if (is_read && cases_are_needed(sweeping.scenario)) {
        status = take_cases(arguments, plan, sweeping.scenario);
    } else if (is_read) {
        sweeping.shows_part = sweeping.takes_more = true;
        status = sweeping_run(&sweeping, SWEEP_UNKEPT);
        status = status == EXIT_HELD ? save_or_compare(arguments, &sweeping) : status;
        arguments->stopped = sweeping.stopped;
    }
    sweeping_close(&sweeping);
    return status;
}

/* ---- The command ---- */

static enum exit_status write_baseline(struct arguments *arguments) {
    struct text error = {0};
    baseline_end(&arguments->writer);
    bool is_written = output_write_file(arguments->file, &arguments->out, &error);
    if (is_written) {
        printf("%s: %" PRIu32 " scenario%s\n", arguments->file, arguments->scenarios,
               arguments->scenarios == 1 ? "" : "s");
    } else {
        fprintf(stderr, "spacelike %s: %s", arguments->command, error.bytes);
    }
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

/* An incomplete baseline is not written, because later checks would treat it as complete. */
static void tell_stop(const struct arguments *arguments, const struct path_list *list, size_t done) {
    stopped_tell("stopped after %zu of %zu scenarios%s%s", done, list->count,
                 arguments->kept == NULL ? "; not written: " : "", arguments->kept == NULL ? arguments->file : "");
    if (arguments->kept != NULL) {
        struct text path = {0};
        shell_word(&path, list->paths[done]);
        stopped_go_on("--from", "%s", path.bytes);
        text_free(&path);
    } else {
        stopped_begin_again(NULL, "%s", "");
    }
}

static enum exit_status take_all(struct arguments *arguments, const struct path_list *list) {
    enum exit_status status = EXIT_HELD, last = EXIT_HELD;
    const struct sweep_options *options = &arguments->plan->options;
    arguments->writer = (struct json_writer){.out = &arguments->out};
    if (arguments->kept == NULL) {
        baseline_begin(&arguments->writer, SPACELIKE_VERSION, build_commit(), options->seed_first, options->seed_last);
    } else {
        json_begin_array_lines(&arguments->writer, NULL);
    }
    size_t done = 0;
    stop_watch(); /* a signal may also come between two scenarios */
    while (done < list->count && last != EXIT_INPUT && arguments->stopped == 0) {
        last = take_scenario(arguments, arguments->plan, list->paths[done]);
        status = exit_worse(status, last);
        done += arguments->stopped == 0;
        /* The check has already failed, so further scenarios need no extra seeds to rule out random variation. */
        if (arguments->kept != NULL && status == EXIT_BROKE) {
            baseline_choose(arguments->kept, arguments->plan->metrics, arguments->plan->metric_count, 1);
        }
    }
    stop_end();
    struct text cures = {0};
    if (arguments->kept != NULL && last != EXIT_INPUT && arguments->stopped == 0) {
        status = exit_worse(status, judge_gone(arguments));
    }
    if (arguments->kept != NULL && last != EXIT_INPUT) {
        add_cures(arguments, &cures);
    }
    if (arguments->listener != NULL) {
        add_summary(arguments, &cures, &arguments->listener->summary);
        text_add(&arguments->listener->notes, "%s", cures.length > 0 ? cures.bytes : "");
        text_free(&cures);
        return arguments->scenarios == 0 ? exit_worse(status, EXIT_INCONCLUSIVE) : status;
    }
    if (arguments->kept != NULL && github_is_here()) {
        struct text summary = {0};
        add_summary(arguments, &cures, &summary);
        github_add_to_summary(&summary);
        text_free(&summary);
    }
    if (arguments->kept != NULL && arguments->json) {
        json_end(&arguments->writer);
        fputs(arguments->out.bytes, stdout);
    }
    fputs(arguments->failures.length > 0 ? arguments->failures.bytes : "", stdout);
    fflush(stdout);
    fputs(cures.length > 0 ? cures.bytes : "", stderr);
    text_free(&cures);
    if (arguments->stopped != 0) {
        tell_stop(arguments, list, done);
        return status;
    }
    if (last == EXIT_INPUT) {
        return status;
    }
    if (arguments->scenarios == 0) {
        fprintf(stderr, "spacelike %s: nothing was %s\n", arguments->command,
                arguments->kept != NULL ? "compared" : "saved");
        return exit_worse(status, EXIT_INCONCLUSIVE);
    }
    return arguments->kept == NULL ? exit_worse(status, write_baseline(arguments)) : status;
}

static void tell_unreadable(struct arguments *arguments, struct text *error) {
    if (access(arguments->file, F_OK) != 0) {
        text_add(error, "To write it: ");
        add_save_command(arguments, error);
    }
    if (arguments->listener == NULL) {
        fprintf(stderr, "spacelike %s: %s", arguments->command, error->bytes);
        return;
    }
    arguments->listener->judged(arguments->listener->context, arguments->file, EXIT_INPUT, "", error->bytes, 0);
    text_add(&arguments->listener->summary, "\n### Spacelike's baseline cannot be read\n");
    github_add_code(&arguments->listener->summary, error->bytes);
}

static enum exit_status save_or_check(struct arguments *arguments, bool is_check, char **paths, int count) {
    struct text error = {0};
    struct path_list list = {0};
    enum exit_status status = EXIT_HELD;
    struct sweep_options *options = &arguments->plan->options;
    arguments->paths = paths;
    arguments->path_count = count;
    arguments->plan->skips_lacking = options->is_by_region = options->uncovers_losses = options->has_findings = true;
    if (is_check) {
        arguments->kept = baseline_read(arguments->file, &error);
        if (arguments->kept == NULL) {
            tell_unreadable(arguments, &error);
            status = EXIT_INPUT;
        } else {
            baseline_seeds(arguments->kept, &options->seed_first, &options->seed_last);
            options->sets = arguments->sets.items;
            options->set_count = arguments->sets.count;
        }
    }
    status = status == EXIT_HELD ? paths_find(arguments->command, &list, paths, count) : status;
    status = status == EXIT_HELD && arguments->from != NULL
                 ? paths_begin_with(arguments->command, &list, arguments->from)
                 : status;
    if (status == EXIT_HELD && is_check) {
        baseline_choose(arguments->kept, arguments->plan->metrics, arguments->plan->metric_count, list.count);
    }
    status = status == EXIT_HELD ? take_all(arguments, &list) : status;
    baseline_free(arguments->kept);
    paths_free(&list);
    text_free(&arguments->failures);
    free(arguments->compared);
    text_free(&arguments->out);
    text_free(&arguments->worse.text);
    text_free(&arguments->better.text);
    text_free(&arguments->others.text);
    text_free(&error);
    if (arguments->listener == NULL) {
        stop_as(arguments->stopped);
    }
    return status;
}

/* It saves if `listener` is NULL. */
static enum exit_status carry_out(const struct baseline_order *order, struct baseline_listener *listener) {
    struct sweep_plan plan = {.command = order->command,
                              .is_quiet = true,
                              .options = {.models = built_in_models(),
                                          .seed_first = 1,
                                          .seed_last = USUAL_SEEDS,
                                          .shard = 1,
                                          .shards = 1,
                                          .jobs = order->jobs}};
    struct arguments arguments = {.command = order->command,
                                  .file = order->file,
                                  .sets = order->sets,
                                  .band = BASELINE_BAND,
                                  .large = order->with_large,
                                  .chooses_seeds = true,
                                  .listener = listener,
                                  .plan = &plan};
    return save_or_check(&arguments, listener != NULL, order->paths, order->path_count);
}

enum exit_status baseline_save_for(const struct baseline_order *order) {
    return carry_out(order, NULL);
}

enum exit_status baseline_check_for(const struct baseline_order *order, struct baseline_listener *listener) {
    assert(listener != NULL);
    return carry_out(order, listener);
}

enum exit_status baseline_check_sets(const struct invocation *line) {
    const struct option_list sets = option_list(line, "--set");
    for (uint32_t i = 0; i < sets.count; i++) {
        if (designs_named_by(sets.items[i]) != NULL) {
            return usage_error(line->command, "--set %s: this command runs all designs; expected the path of a value",
                               sets.items[i]);
        }
    }
    return EXIT_HELD;
}

static enum exit_status run_baseline(const struct invocation *line) {
    bool is_check = strcmp(line->operands[0], "check") == 0;
    if (!is_check && strcmp(line->operands[0], "save") != 0) {
        return usage_error(line->command, "found \"%s\"; expected save or check", line->operands[0]);
    }
    if (baseline_check_sets(line) != EXIT_HELD) {
        return EXIT_INPUT;
    }
    if (!is_check && !outputs_check_result(line, "--file", &result_baseline)) {
        return EXIT_INPUT;
    }
    struct sweep_plan plan;
    struct arguments arguments = {.command = line->command,
                                  .file = option_text(line, "--file"),
                                  .from = option_text(line, "--from"),
                                  .sets = option_list(line, "--set"),
                                  .band = option_given(line, "--band") ? option_share(line, "--band") : BASELINE_BAND,
                                  .large = option_given(line, "--large"),
                                  .json = option_given(line, "--json"),
                                  .chooses_seeds = !option_given(line, "--seeds"),
                                  .plan = &plan};
    enum exit_status status = sweep_plan_read(&plan, line);
    if (status == EXIT_HELD) {
        status = save_or_check(&arguments, is_check, line->operands + 1, line->operand_count - 1);
    }
    sweep_plan_free(&plan);
    return status;
}

static const struct option_row rows[] = {
    {ROW_FILE("--file", PATH_VARIES), .is_required = true, .help = "the baseline"},
    {ROW_REPLACE},
    {ROW_SEEDS, .usual = "1-5", .needs = "save",
     .help = "exactly these seeds; without it, a scenario whose failover varies gets more, up to 40"},
    {.name = "--band",
     .type = OPTION_SHARE,
     .value = "SHARE",
     .needs = "check",
     .help = "the tolerance, instead of 10%; the tolerance of success rates scales with it"},
    {ROW_METRIC, .help = "compare this metric, in all windows, instead of the usual ones; save needs it too if runs "
                         "count it only on request"},
    {ROW_FILE("--from", PATH_INPUT), .help = "start with this scenario"},
    {ROW_SET_FOR("change a value of each scenario"), .needs = "check"},
    {ROW_JOBS},
    {.name = "--large", .help = "also run the scenarios of \"size\": \"large\""},
    {ROW_JSON_FOR("print the findings as JSON"), .needs = "check"},
    {0},
};

const struct command command_baseline = {
    .name = "baseline",
    .group = COMMANDS_OTHERS,
    .arguments = "save|check PATH... --file FILE [options]",
    .summary = "save the metrics of scenarios, and find what has changed since",
    .about = "save runs the scenarios under the paths with a few seeds and writes all their\n"
             "metrics to FILE. check runs them again and compares. If neither the scenario nor\n"
             "Spacelike has changed, all values must be identical. Otherwise, check compares\n"
             "each region's latencies and failures, normally and during each fault. It also\n"
             "compares outages, the time without a leader, and the messages per operation. A\n"
             "new warning in most runs is a regression too.\n"
             "\n"
             "A metric has changed if its mean moved by more than chance explains, and by more\n"
             "than a tolerance (--band) of 10%. If that is unclear, check runs more seeds. For\n"
             "a success rate, the tolerance is half of the failure rate: 99.8% may fall to\n"
             "99.7%. This tolerance is at least 0.01 and at most 1 percentage point.\n",
    .notes = "Exit status:\n"
             "  0  nothing is worse; improvements are listed\n"
             "  1  a metric is worse, missing, or not identical when it must be; a guarantee\n"
             "     is weaker; or a PACELC label changed\n"
             "  3  a scenario is new, or a scenario, design, expectation, fault or region is\n"
             "     gone\n"
             "  4  a run crashed; save skips its scenario\n"
             "\n"
             "examples:\n"
             "  spacelike baseline save scenarios/raft --file raft.baseline\n"
             "  spacelike baseline check scenarios/raft --file raft.baseline\n",
    .operands = {.least = 2, .most = INT_MAX, .missing = "save or check, scenarios or folders, and --file FILE"},
    .options = rows,
    .short_help = {.options = "--file --seeds --band --metric --set --jobs --json",
                   .about = "save runs the scenarios under the paths, and writes their metrics to FILE.\n"
                            "check runs them again, and fails if a metric is worse or a guarantee is lost.\n"},
    .run = run_baseline,
    .takes_plugins = true,
};
