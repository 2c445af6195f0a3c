/* spacelike why: finds the moment that decided a failure. */
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/hunt/failing.h"
#include "sim/command/hunt/late_print.h"
#include "sim/command/hunt/why/why_cures.h"
#include "sim/command/hunt/why/why_settings.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_guesses.h"
#include "sim/diagnose/curable.h"
#include "sim/format/json_write.h"
#include "sim/host/stop.h"
#include "sim/search/why/turning_point.h"
#include "viz/charts/turning.h"

#include <inttypes.h>
#include <stdlib.h>

struct arguments {
    const struct invocation *line;
    const char *png, *svg;
    bool json;
};

/* ---- For people ---- */

static void print_moment(const struct turning_point *turning, uint32_t index) {
    enum { WIDTH = 40 };
    const struct turning_moment *moment = &turning->moments[index];
    double share = (double)moment->failed / turning->futures;
    int length = (int)(share * WIDTH + 0.5);
    printf("  %12.9g s  %3.0f%%  ", (double)moment->at / 1e9, 100 * share);
    for (int i = 0; i < length; i++) {
        fputs("\u2588", stdout);
    }
    fputs(index == turning->before ? "\u258f  <- decided after this\n" : "\n", stdout);
}

/* Prints the confidence interval of the turning point, and what all branches have in common. */
static void print_certainty(const struct scenario *scenario, const struct turning_point *turning) {
    printf("\nNo moment decided it: nearly every branch fails, from the very start.\n");
    if (turning->moments[0].failed < turning->futures) {
        printf("More --futures may show why some do not fail.\n");
    }
    if (scenario->fault_count > 0) {
        printf("All branches have the same faults: `spacelike gameday` shows which of them cause the failure, and\n"
               "`spacelike shrink` removes everything that the failure does not need.\n");
    } else {
        printf("`spacelike shrink` removes everything that the failure does not need.\n");
    }
}

/* If branches that pass contain the same event, prints which of its random effects decided the failure. */
static void print_chance(const struct turning_point *turning) {
    char share[48] = "all";
    if (turning->happens < turning->holding) {
        snprintf(share, sizeof share, "%u of", turning->happens);
    }
    printf("Decided by the random outcome of one event:  %s\n  The event also happens in %s %u branches that do not "
           "fail. %s\n",
           turning->event, share, turning->holding,
           turning->drawn_count == 0   ? "Its random draws decided it."
           : turning->drawn_count == 1 ? "This effect decided it:"
                                       : "One or more of these effects decided it:");
    for (uint32_t i = 0; i < turning->drawn_count; i++) {
        char text[400];
        turning_tell_drawn(turning, i, text, sizeof text);
        printf("    %s\n", text);
    }
}

static void print_event(const struct turning_point *turning) {
    if (turning_is_chance(turning)) {
        print_chance(turning);
        return;
    }
    printf("Decided by one event:  %s\n", turning->event);
    for (uint32_t i = 0; i < TURNING_BROUGHT && turning->consequences[i][0] != '\0'; i++) {
        printf("%s%s\n", i == 0 ? "  its consequences:     " : "                        ", turning->consequences[i]);
    }
}

static void print_decision(const struct scenario *scenario, const struct turning_point *turning) {
    if (turning->before == UINT32_MAX && turning->is_stopped) {
        printf("\nThe moments tried so far do not show when it was decided.\n");
        return;
    }
    if (turning->before == UINT32_MAX && turning->moments[0].failed * 10 >= turning->futures * 9) {
        print_certainty(scenario, turning);
        return;
    }
    if (turning->before == UINT32_MAX) {
        printf("\nNo moment decided it: the share of failures never rises by more than random variation. More "
               "--futures would reveal smaller differences.\n");
        return;
    }
    const struct turning_moment *before = &turning->moments[turning->before],
                                *after = &turning->moments[turning->after];
    printf("\n");
    if (turning->event[0] != '\0') {
        print_event(turning);
    } else {
        printf("Decided %sbetween %.12g and %.12g s, in %" PRIu64 " events\n", turning->is_stopped ? "" : "gradually, ",
               (double)before->at / 1e9, (double)after->at / 1e9, after->events - before->events);
    }
    printf("Before it, %u of %u branches failed in this way; after it, %u.\n", before->failed, turning->futures,
           after->failed);
}

static void print_turning(const struct scenario *scenario, const struct turning_point *turning) {
    const struct fingerprint *fingerprint = &turning->trial.fingerprint;
    printf("%.*s", fingerprint_title(fingerprint), fingerprint->text);
    if (turning->trial.failed_at >= 0) {
        printf(" breaks at %.9g s", (double)turning->trial.failed_at / 1e9);
    }
    printf(", seed %" PRIu64
           "\n%s%s\nBranches from moments of this run, and how many of them fail in the same way by %.4g s:\n\n",
           scenario->seed, turning->trial.detail, turning->trial.detail[0] != '\0' ? "\n" : "",
           (double)turning->until / 1e9);
    for (uint32_t i = 0; i < turning->count; i++) {
        print_moment(turning, i);
    }
    print_decision(scenario, turning);
}

/* ---- As a picture ---- */

static bool draw_to(const char *path, enum canvas_form form, const struct facts *facts,
                    const struct turning_point *turning) {
    enum { WIDTH = 1000, HEIGHT = 460, MARGIN = 24 };
    struct canvas *canvas = canvas_new(form, WIDTH, HEIGHT, THEME_LIGHT, "The moment that decided it");
    turning_draw(canvas, (struct rect){MARGIN, MARGIN, WIDTH - 2 * MARGIN, HEIGHT - 2 * MARGIN}, facts, turning);
    return page_write_picture("why", path, canvas);
}

/* Repeats the failing run for its story and its picture. */
static bool show_run(const struct scenario *scenario, const struct turning_point *turning,
                     const struct arguments *arguments) {
    struct run_options options = {
        .keep = KEEP_STEPS, .checks = CHECKS_NO_CLAIMS, .stop_at_violation = true, .catches_assertions = true};
    sim_time decided_at = turning_decided_at(turning);
    struct report_style style = {.colour = wants_colour(stdout), .decided_at = decided_at > 0 ? decided_at : 0};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    struct facts *facts = facts_of_run(run);
    if (!arguments->json) {
        report_story(run, &style, stdout);
    }
    bool is_drawn = (arguments->png == NULL || draw_to(arguments->png, CANVAS_PNG, facts, turning)) &&
                    (arguments->svg == NULL || draw_to(arguments->svg, CANVAS_SVG, facts, turning));
    facts_free(facts);
    run_free(run);
    return is_drawn;
}

/* ---- As JSON ---- */

/* Writes the JSON member "drawn", which is null unless the event's own randomness decided the failure. */
static void print_drawn(const struct turning_point *turning, struct json_writer *json) {
    if (turning->event[0] == '\0' || !turning_is_chance(turning)) {
        json_put_null(json, "drawn");
        return;
    }
    json_begin_array(json, "drawn");
    for (uint32_t i = 0; i < turning->drawn_count; i++) {
        char text[400];
        turning_tell_drawn(turning, i, text, sizeof text);
        json_put_string(json, NULL, text);
    }
    json_end(json);
}

static void print_json(const struct scenario *scenario, const struct turning_point *turning,
                       const struct late_steps *late, const struct guess_search *guesses) {
    struct json_writer json = {.file = stdout};
    json_begin_object(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "scenario", scenario->path);
    json_put_seed(&json, "seed", scenario->seed);
    json_put_string(&json, "failure",
                    turning->trial.fingerprint.text[0] != '\0' ? turning->trial.fingerprint.text : NULL);
    json_put_count(&json, "futures", turning->futures);
    json_put_seconds(&json, "until_s", turning->until);
    json_begin_array_lines(&json, "moments");
    for (uint32_t i = 0; i < turning->count; i++) {
        const struct turning_moment *moment = &turning->moments[i];
        json_begin_object(&json, NULL);
        json_put_seconds(&json, "at_s", moment->at);
        json_put_count(&json, "events", moment->events);
        json_put_count(&json, "failed", moment->failed);
        json_end(&json);
    }
    json_end(&json);
    json_put_bool(&json, "stopped", turning->is_stopped);
    if (turning->before == UINT32_MAX) {
        json_put_null(&json, "decided");
    } else {
        json_begin_object(&json, "decided");
        json_put_seconds(&json, "after_s", turning->moments[turning->before].at);
        json_put_seconds(&json, "by_s", turning->moments[turning->after].at);
        json_put_string(&json, "event", turning->event[0] != '\0' ? turning->event : NULL);
        print_drawn(turning, &json);
        json_end(&json);
    }
    late_print_json(late, &json);
    report_guess_search_json(scenario, guesses, &json);
    json_end(&json);
}

/* ---- The command ---- */

/* Suggests fewer branches, which take less time but reveal only larger differences. */
static void tell_stop(const struct turning_point *turning) {
    enum { FEW_FUTURES = 8 };
    stopped_tell("stopped after %u of about %d moments", turning->count, TURNING_USUAL_MOMENTS);
    stopped_begin_again(turning->futures > FEW_FUTURES ? "--futures" : NULL, "%d", FEW_FUTURES);
}

static enum exit_status find(const struct scenario *scenario, const struct turning_options *options,
                             const struct arguments *arguments) {
    struct turning_point *turning = calloc(1, sizeof *turning);
    stop_watch();
    turning_find(scenario, options, turning);
    bool has_failed = turning->trial.fingerprint.text[0] != '\0';
    const bool goes_on = turning->count > 0 && !turning->is_stopped && !turning->is_late;
    const struct late_steps late = goes_on ? late_steps_find(scenario) : (struct late_steps){.count = 0};
    struct guess_search guesses = guess_search_run(scenario, &(struct guess_judge){failing_judge, &has_failed, false});
    int stopped = stop_end();
    progress_clear();
    enum exit_status status = has_failed ? EXIT_BROKE : failing_doubt("why", &turning->trial);
    if (arguments->json) {
        print_json(scenario, turning, &late, &guesses);
    } else if (status == EXIT_HELD && stopped == 0) {
        printf("%s with seed %" PRIu64 " does not fail, so there is nothing to explain\n", scenario->path,
               scenario->seed);
    } else if (has_failed && turning->count == 0 && stopped == 0 && !turning->is_late) {
        printf("%s\nNo moment can be found, because a crash of a model also ends the search; the message says where it "
               "crashed\n",
               turning->trial.fingerprint.text);
    } else if (turning->count > 0) {
        print_turning(scenario, turning);
        late_print(&late);
    }
    if (turning->is_late) {
        fprintf(arguments->json ? stderr : stdout, "--for ended the search after %u of about %d moments\n",
                turning->count, TURNING_USUAL_MOMENTS);
    }
    if (turning->count == 0 && (arguments->png != NULL || arguments->svg != NULL)) {
        fprintf(stderr, "spacelike why: no picture is written, because no moment of a failure was tried\n");
    }
    if (stopped != 0) {
        tell_stop(turning);
    } else if (turning->count > 0 && !show_run(scenario, turning, arguments)) {
        status = EXIT_INPUT;
    } else if (turning->count > 0 && turning->trial.expectation >= 0 && !arguments->json) {
        why_settings_suggest(scenario, scenario->path, arguments->line);
    }
    if (!arguments->json) {
        report_guess_search(scenario, &guesses, arguments->line);
    }
    status = status == EXIT_HELD && guess_search_doubts(scenario, &guesses) ? EXIT_INCONCLUSIVE : status;
    guess_search_free(&guesses);
    free(turning);
    stop_as(stopped);
    return status;
}

static enum exit_status run_why(const struct invocation *line) {
    const struct arguments arguments = {.line = line,
                                        .png = option_text(line, "--png"),
                                        .svg = option_text(line, "--svg"),
                                        .json = option_given(line, "--json")};
    const struct turning_options options = {
        .futures = option_given(line, "--futures") ? (uint32_t)option_number(line, "--futures") : 0,
        .seconds = (double)option_duration(line, "--for") / 1e9,
        .jobs = options_jobs(line),
        .progress = is_terminal(stderr) ? progress_show_futures : NULL};
    struct scenario *scenario = failing_read_as_written(line);
    enum exit_status status = EXIT_INPUT;
    if (scenario == NULL) {
        return status;
    }
    if (option_given(line, "--settings") && curable_scenario(scenario)) {
        status = why_cures(scenario, line);
    } else if (option_given(line, "--finding") || option_given(line, "--out")) {
        usage_error("why", "%s: expected a scenario whose clients call a store, a broker or a feed",
                    option_given(line, "--out") ? "--out" : "--finding");
    } else {
        scenario = failing_expect_claim(scenario);
        status = option_given(line, "--settings") ? why_settings(scenario, line, options.jobs, arguments.json)
                                                  : find(scenario, &options, &arguments);
    }
    scenario_free(scenario);
    return status;
}

static const struct option_row rows[] = {
    {.name = "--settings",
     .excludes = "--futures --png --svg",
     .help = "find changes of settings that cure the worst finding, and their price"},
    {.name = "--finding",
     .type = OPTION_TEXT,
     .value = "NAME",
     .needs = "--settings",
     .help = "cure this finding, check or metric instead"},
    {ROW_OUT_FILE(PATH_SCENARIO), .needs = "--settings", .help = "save the cures as designs of a scenario"},
    {ROW_REPLACE, .needs = "--out --png --svg"},
    {ROW_SEED},
    ROWS_MANY_RUNS,
    {.name = "--futures",
     .type = OPTION_NUMBER,
     .value = "N",
     .least = 4,
     .most = 10000,
     .usual = "24",
     .help = "branches from each moment: more of them reveal smaller differences"},
    {ROW_FOR, .least = 1, .otherwise = "none",
     .help = "time limit; the search then tries less, and gives its best answer"},
    {ROW_RESULT("--png", result_png), .help = "also draw a picture"},
    {ROW_RESULT("--svg", result_svg), .help = "the same as SVG"},
    {0},
};

const struct command command_why = {
    .name = "why",
    .group = COMMANDS_BUGS,
    .is_main = true,
    .arguments = "SCENARIO [options]",
    .summary = "find what to change, or the moment that decided a failure",
    .about = "With --settings, why looks for settings that remove the run's worst problem. It\n"
             "shows up to three such cures, and what each makes worse. If the report blames a\n"
             "limit, such as a timeout, why changes that first. A cure must work in 20 seeds,\n"
             "and also if the faults come later or hit other nodes. For services, why changes\n"
             "timeouts, retries and health probes, and a cure must pass spacelike gameday.\n"
             "\n"
             "Without --settings, it finds the moment that decided a failure. It rewinds the\n"
             "run to many moments, and continues from each with new random numbers. Each such\n"
             "continuation is a branch. Branches that start early rarely fail, and those that\n"
             "start late nearly always do. The failure was decided where the failure rate\n"
             "rises most. The search narrows this down, if possible to one event. If passing\n"
             "branches have that event too, its random outcome was decisive, such as a\n"
             "message's delay.\n"
             "\n"
             "A branch ends shortly after the time of the original failure: 20% later, but at\n"
             "least 1 s. Checks of the final state run then. If the scenario expects a\n"
             "violation, that violation counts as the failure. In the window of spacelike\n"
             "view, press Y for the same search.\n"
             "\n"
             "If the scenario marks uncertain values as guesses, why varies each within its\n"
             "range. It says which values change the failure, or make the cure fail.\n",
    .notes = "Exit status: 1 if the scenario fails, and 0 if not. It is 3 if the scenario\n"
             "fails only after a guessed value is changed.\n"
             "\n"
             "examples:\n"
             "  spacelike why scenarios/raft/vote-not-durable.json\n"
             "  spacelike hunt raft --set bug=R02 --out found && spacelike why found/*.json\n",
    .operands = {ONE_SCENARIO},
    .options = rows,
    .short_help = {.options = "--settings --finding --out --seed --set --design --for --json --png"},
    .run = run_why,
    .takes_plugins = true,
};
