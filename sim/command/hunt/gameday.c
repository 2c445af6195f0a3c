/* spacelike gameday: which faults a system survives, alone and combined. */
#include "sim/search/gameday/gameday.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/hunt/gameday_atlas.h"
#include "sim/command/hunt/gameday_recovery.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/report/report_guesses.h"
#include "sim/format/json_write.h"
#include "sim/host/stop.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/designs.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_TOGETHER = 6, MOST_SEEDS = 1000 };

static void show_progress(uint64_t done, uint64_t runs, uint32_t size) {
    progress_print("%u at a time: %" PRIu64 " of %" PRIu64 " runs", size, done, runs);
}

/* ---- For people ---- */

static bool says_nothing(const struct gameday_set *set) {
    return set->broken == 0 && (set->is_idle || set->is_open || set->is_undecided);
}

static void print_unchecked(const struct gameday_set *set) {
    if (set->broken == 0 && set->unchecked[0] != '\0') {
        printf("          not checked: ");
        report_wrapped(stdout, set->unchecked, strlen("          not checked: "), strlen("          "));
    }
}

static const double many_failures = 0.05; /* a share of the requests */

static bool loses_writes(const struct gameday_set *set) {
    return set->lost_writes > 0 || set->may_hide_loss;
}

/* A set can hold although clients suffer, if nothing forbids that. */
static bool harms_clients(const struct gameday_set *set) {
    return set->broken == 0 && (set->failed > many_failures || loses_writes(set));
}

/* Notes that the steady state has too are told only there. */
static void print_findings(const struct gameday_set *set, const struct gameday_set *steady) {
    struct findings *own = memory_new(1, sizeof *own);
    own->runs = set->findings != NULL ? set->findings->runs : 0;
    for (uint32_t i = 0; set->findings != NULL && i < set->findings->count; i++) {
        const struct run_finding *it = &set->findings->items[i];
        const bool is_told = steady != NULL && steady->findings != NULL && it->fact.level == FINDING_NOTE &&
                             findings_find(steady->findings, it->fact.kind) != NULL;
        if (!is_told) {
            findings_pool_one(own, it);
        }
    }
    report_finding_lines(own, 10, stdout);
    free(own);
}

static void print_set(const struct scenario *scenario, const struct gameday_set *set, const struct gameday_set *steady,
                      uint64_t seeds) {
    struct text names = {0};
    gameday_add_names(scenario, set->faults, &names);
    printf("  %s  %s",
           set->broken > 0     ? "breaks"
           : set->is_idle      ? "idle  "
           : says_nothing(set) ? "open  "
                               : "holds ",
           names.bytes);
    text_free(&names);
    if (set->broken > 0) {
        printf("%s\n          %s", set->is_in_turn ? ", at their own times" : "", set->why);
        if (seeds > 1 && !set->is_in_turn) {
            printf("  (%u of %" PRIu64 " seeds, first %" PRIu64 ")", set->broken, seeds, set->seed);
        }
    } else if (set->is_idle) {
        printf(": affected nothing, so it proves nothing");
    } else if (set->is_open) {
        printf(": nothing could be judged");
    }
    printf("\n");
    print_unchecked(set);
    print_findings(set, steady);
}

static const char *heading_of(uint32_t size, char *text, size_t room) {
    static const char *const words[] = {"One at a time", "In pairs", "In threes"};
    snprintf(text, room, size <= 3 ? "%s" : "%s%u at a time", size <= 3 ? words[size - 1] : "", size);
    return text;
}

/*
 * Prints the results for fault sets of one size. Sets that hold, and sets that prove nothing, are listed individually
 * only if there are few; otherwise they are counted.
 */
static void print_size(const struct scenario *scenario, const struct gameday *day, uint32_t size, uint64_t seeds) {
    enum { FEW = 12 };
    uint32_t count = 0, broken = 0, idle = 0;
    char heading[32];
    for (uint32_t i = 0; i < day->count; i++) {
        count += day->sets[i].size == size;
        broken += day->sets[i].size == size && day->sets[i].broken > 0;
        idle += day->sets[i].size == size && says_nothing(&day->sets[i]);
    }
    if (count == 0) {
        return;
    }
    printf("\n%s\n", heading_of(size, heading, sizeof heading));
    for (uint32_t i = 0; i < day->count; i++) {
        const struct gameday_set *set = &day->sets[i];
        bool is_named = set->broken > 0 || (says_nothing(set) ? idle <= FEW : count <= FEW);
        if (set->size == size && is_named) {
            print_set(scenario, set, &day->sets[0], seeds);
        }
    }
    if (idle > FEW) {
        printf("  idle    %u sets that affected nothing, or left nothing to judge, so they prove nothing\n", idle);
    }
    if (count > FEW && broken + idle < count) {
        printf("  holds   all %u others\n", count - broken - idle);
    }
}

/* Whether any set of faults could have caused a violation. */
static bool has_tried(const struct gameday *day) {
    bool has = false;
    for (uint32_t i = 1; i < day->count; i++) {
        has = has || !says_nothing(&day->sets[i]);
    }
    return has;
}

/* The number of sets in which an expectation had no verdict. That is not a pass. */
static uint32_t count_undecided(const struct gameday *day) {
    uint32_t count = 0;
    for (uint32_t i = 1; i < day->count; i++) {
        count += gameday_is_undecided(&day->sets[i]);
    }
    return count;
}

static void print_harm(const struct gameday *day, uint32_t combinations, const char *harm) {
    if (combinations > 0) {
        printf("But %s, %s, and no expectation forbids that.\n",
               day->count == 2 ? "with that fault" : phrase_of("in %u of them", combinations).text, harm);
    }
}

/* Prints how many faults it takes to break the system, as far as this was tried. */
static void print_end(const struct scenario *scenario, const struct gameday *day, uint64_t seeds) {
    const struct gameday_set *broken = gameday_first_broken(day);
    uint32_t least = broken != NULL && !broken->is_whole ? broken->size : UINT32_MAX;
    if (broken == NULL && count_undecided(day) > 0) {
        printf("No verdict: nothing was seen to break, but something stays open in %u of the %u combinations",
               count_undecided(day), day->count - 1);
    } else if (broken == NULL && day->whole.is_undecided) {
        printf("No verdict, although no combination of up to %u of the %u faults breaks it", day->tried,
               gameday_fault_count(scenario));
    } else if (!has_tried(day)) {
        printf("No fault could have broken it");
    } else if (least == UINT32_MAX) {
        const uint32_t faults = gameday_fault_count(scenario);
        printf("%s: %s was tried", day->whole.broken > 0 ? "No combination breaks it" : "Nothing breaks it",
               faults == 1 ? "the only fault"
                           : phrase_of("every combination of up to %u of the %u faults", day->tried, faults).text);
    } else if (least == 1) {
        printf("One fault is enough. A larger combination is listed only if no part of it breaks the system");
    } else {
        printf("It takes %u faults %s: every smaller combination was tried", least,
               broken->is_in_turn || gameday_keeps_times(scenario) ? "at their own times" : "at the same time");
    }
    printf(", with %" PRIu64 " seed%s.\n", seeds,
           seeds == 1                           ? ""
           : gameday_fault_count(scenario) == 1 ? "s"
                                                : "s each");
    uint32_t open = 0, failing = 0, lossy = 0;
    for (uint32_t i = 1; i < day->count; i++) {
        failing += day->sets[i].failed > many_failures;
        lossy += loses_writes(&day->sets[i]);
        open += day->sets[i].broken == 0 && day->sets[i].unchecked[0] != '\0';
    }
    if (open > (broken == NULL ? count_undecided(day) : 0)) {
        printf("In %u of the %u combinations, something was not checked.\n", open, day->count - 1);
    }
    if (broken == NULL && count_undecided(day) == 0) {
        print_harm(day, lossy, "writes are lost");
        print_harm(day, failing, "many requests fail");
    }
    if (day->whole.broken > 0) {
        printf("All faults together, at the scenario's own times, do break it: `spacelike shrink` finds the faults "
               "that are needed.\n  %s  (seed %" PRIu64 ")\n",
               day->whole.why, day->whole.seed);
    } else if (day->whole.is_undecided && count_undecided(day) == 0) {
        printf("With all faults at the scenario's own times, this stays open:\n  %s\n", day->whole.unchecked);
    }
}

static void print_day(const struct scenario *scenario, const struct gameday *day, uint64_t seeds) {
    bool seeks_violation = scenario_expects_violation(scenario);
    printf("%s\n", scenario->title);
    if (seeks_violation) {
        printf("The scenario expects a violation, which counts as a failure here. Faults keep their own times.\n");
    } else if (gameday_repairs(scenario) != 0) {
        printf("Faults keep their own times, and every combination has the scenario's restarts.\n");
    } else if (gameday_keeps_times(scenario)) {
        printf("Faults keep their own times, because an expectation is about a fixed time.\n");
    }
    printf("\nSteady state\n  %s  %s",
           day->sets[0].broken > 0     ? "breaks"
           : day->sets[0].is_undecided ? "open  "
                                       : "holds ",
           day->sets[0].broken > 0            ? day->sets[0].why
           : seeks_violation                  ? "no violation without faults"
           : scenario->expectation_count == 0 ? "the models' claims, without faults"
                                              : "all expectations, without faults");
    printf("\n");
    print_unchecked(&day->sets[0]);
    print_findings(&day->sets[0], NULL);
    if (day->sets[0].broken > 0) {
        printf("\nAn expectation that fails without faults says nothing about faults.\n");
        return;
    }
    for (uint32_t size = 1; size <= day->tried + day->is_stopped; size++) {
        print_size(scenario, day, size, seeds);
    }
    printf("\n");
    print_end(scenario, day, seeds);
    if (gameday_first_broken(day) == NULL && has_tried(day)) {
        report_all_clear_guesses(scenario);
    }
}

/* ---- As JSON ---- */

static void print_json(const struct scenario *scenario, const struct gameday *day, uint64_t seeds,
                       const struct guess_search *guesses) {
    struct json_writer json = {.file = stdout};
    json_begin_object(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "scenario", scenario->path);
    json_put_count(&json, "seeds", seeds);
    json_put_count(&json, "tried", day->tried);
    json_begin_array_lines(&json, "sets");
    for (uint32_t i = 0; i < day->count; i++) {
        const struct gameday_set *set = &day->sets[i];
        json_begin_object(&json, NULL);
        json_begin_array(&json, "faults");
        for (uint32_t f = 0; f < scenario->fault_count; f++) {
            if ((set->faults >> f & 1) != 0) {
                json_put_string(&json, NULL, scenario->faults[f].name);
            }
        }
        json_end(&json);
        json_put_count(&json, "broken", set->broken);
        json_put_bool(&json, "touched", !set->is_idle);
        json_put_bool(&json, "judged", !set->is_open && !set->is_undecided);
        json_put_string(&json, "why", set->why);
        json_put_string(&json, "not_checked", set->unchecked);
        json_put_bool(&json, "harms_clients", harms_clients(set));
        json_put_number(&json, "lost_writes", set->lost_writes);
        json_put_bool(&json, "covered_loss", set->may_hide_loss);
        if (set->findings != NULL) {
            findings_put(set->findings, &json);
        }
        json_end(&json);
    }
    json_end(&json);
    json_begin_object(&json, "whole");
    json_put_count(&json, "broken", day->whole.broken);
    json_put_string(&json, "why", day->whole.why);
    json_put_string(&json, "not_checked", day->whole.unchecked);
    json_end(&json);
    report_guess_search_json(scenario, guesses, &json);
    json_end(&json);
}

/* ---- Guesses ---- */

struct judging {
    const struct gameday *day;
    const struct gameday_options *options;
};

/* A set that broke in `day`, although no part of it broke in `other`; NULL: none. */
static const struct gameday_set *find_broken_only_in(const struct gameday *day, const struct gameday *other) {
    for (uint32_t i = 0; i < day->count; i++) {
        const struct gameday_set *set = &day->sets[i];
        bool is_new = set->broken > 0 && set->size <= other->tried;
        for (uint32_t k = 0; k < other->count && is_new; k++) {
            is_new = other->sets[k].broken == 0 || (other->sets[k].faults & ~set->faults) != 0;
        }
        if (is_new) {
            return set;
        }
    }
    return gameday_first_broken(other) == NULL ? gameday_first_broken(day) : NULL;
}

static struct guess_verdict judge_variant(void *context, const struct scenario *variant, bool is_rough) {
    const struct judging *judging = context;
    struct gameday_options options = *judging->options;
    options.last = is_rough ? options.first : options.last;
    struct gameday day = gameday_run(variant, &options);
    const struct gameday_set *worse = find_broken_only_in(&day, judging->day);
    const struct gameday_set *set = worse != NULL ? worse : find_broken_only_in(judging->day, &day);
    const bool has_lost_verdict = gameday_first_broken(&day) == NULL && gameday_first_undecided(&day) != NULL &&
                                  (set != NULL || gameday_first_undecided(judging->day) == NULL);
    struct guess_verdict verdict = {.change = GUESS_SAME};
    if (day.lacks_memory || has_lost_verdict) {
        verdict.change = GUESS_NOT_JUDGED;
    } else if (set != NULL) {
        verdict.change = worse != NULL ? GUESS_WORSE : GUESS_BETTER;
    }
    struct text names = {0};
    if (set != NULL && set->size == 0) {
        snprintf(verdict.words, sizeof verdict.words, "The steady state %s", worse != NULL ? "breaks" : "holds");
    } else if (set != NULL) {
        gameday_add_names(variant, set->faults, &names);
        snprintf(verdict.words, sizeof verdict.words, "It %s \"%.200s\"", worse != NULL ? "breaks under" : "survives",
                 names.bytes);
    }
    text_free(&names);
    gameday_free(&day);
    return verdict;
}

/* ---- The command ---- */

/* Suggests one seed, or single faults, to save time. */
static void tell_stop(const struct gameday *day, const struct gameday_options *options) {
    stopped_tell("stopped: %s were not all tried", !day->is_stopped ? "the guesses"
                                                   : day->count > 0 ? "larger sets of faults"
                                                                    : "the seeds of the steady state");
    if (options->first < options->last) {
        stopped_begin_again("--seeds", "%" PRIu64, options->first);
    } else {
        stopped_begin_again("--together", "1");
    }
}

static enum exit_status play(const struct scenario *scenario, const struct gameday_options *options,
                             const struct invocation *line) {
    bool json = option_given(line, "--json");
    if (scenario->fault_count == 0 && scenario->workload_count > 0) {
        return option_given(line, "--together")
                   ? usage_error("gameday", "--together: %s has no faults to combine", scenario->path)
                   : gameday_recovery(scenario, options, line);
    }
    if (option_given(line, "--out")) {
        return usage_error("gameday", "--out: %s has faults, or no workload; expected a workload without faults",
                           scenario->path);
    }
    if (scenario->fault_count == 0 || scenario->fault_count > GAMEDAY_MOST_FAULTS) {
        return usage_error("gameday", "%s has %u faults; expected 1 to %d", scenario->path, scenario->fault_count,
                           GAMEDAY_MOST_FAULTS);
    }
    if (scenario->expectation_count == 0 && claimed_is_unknown(scenario)) {
        return usage_error("gameday", "%s has no expectations; expected some that hold without faults", scenario->path);
    }
    stop_watch();
    struct gameday day = gameday_run(scenario, options);
    struct guess_search guesses = {0};
    if (!day.lacks_memory) {
        struct judging judging = {&day, options};
        guesses =
            guess_search_run(scenario, &(struct guess_judge){judge_variant, &judging, options->first < options->last});
    }
    int stopped = stop_end();
    progress_clear();
    if (day.lacks_memory) {
        fprintf(
            stderr,
            "spacelike gameday: no verdict, because a run had too little memory; --jobs 1 leaves more for each run\n");
        gameday_free(&day);
        return EXIT_OWN_FAULT;
    }
    if (day.count > 0 && json) {
        print_json(scenario, &day, options->last - options->first + 1, &guesses);
    } else if (day.count > 0) {
        print_day(scenario, &day, options->last - options->first + 1);
        report_guess_search(scenario, &guesses, line);
    }
    if (stopped != 0) {
        tell_stop(&day, options);
    }
    bool is_sure = has_tried(&day) && gameday_first_undecided(&day) == NULL && !guess_search_doubts(scenario, &guesses);
    enum exit_status status = gameday_first_broken(&day) != NULL ? EXIT_BROKE : is_sure ? EXIT_HELD : EXIT_INCONCLUSIVE;
    guess_search_free(&guesses);
    gameday_free(&day);
    stop_as(stopped);
    return status;
}

static enum exit_status run_gameday(const struct invocation *line) {
    if (option_given(line, "--partitions")) {
        return gameday_atlas(line);
    }
    if (!outputs_check_as(line, "--out", PATH_SCENARIO)) {
        return EXIT_INPUT;
    }
    const struct scenario_options reading = options_reading(line);
    struct scenario *scenario = single_read_case(line->command, line->operands[0], &reading);
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    if (scenario->designs.count > 1 && !option_given(line, "--design")) {
        fprintf(stderr, "spacelike gameday: this is about the design \"%s\"; --design chooses one of the others\n",
                designs_chosen_name(scenario));
    }
    struct gameday_options options = gameday_usual_options(scenario, options_jobs(line));
    options.progress = show_progress;
    if (option_given(line, "--together")) {
        options.least = options.most = (uint32_t)option_number(line, "--together");
    }
    if (option_given(line, "--seeds")) {
        options.first = option_seeds(line, "--seeds").first;
        options.last = option_seeds(line, "--seeds").last;
    }
    enum exit_status status = play(scenario, &options, line);
    scenario_free(scenario);
    return status;
}

static const char *const directions[] = {"two-way", "one-way", NULL};

static const struct option_row rows[] = {
    {ROW_SEEDS, .most = MOST_SEEDS, .otherwise = "the scenario's own and the next two",
     .help = "seeds for each combination"},
    {.name = "--together",
     .type = OPTION_NUMBER,
     .value = "N",
     .least = 1,
     .most = MOST_TOGETHER,
     .help = "try up to N faults at the same time, even if fewer have broken the system"},
    ROWS_MANY_RUNS,
    {ROW_OUT_FILE(PATH_VARIES), .otherwise = "NAME.collapse.json",
     .help = "file for a collapse; with --partitions, a folder for the scenarios of all shapes"},
    {ROW_REPLACE, .needs = "--out --png --svg --pdf"},
    {.name = "--partitions",
     .type = OPTION_CHOICE,
     .value = "CUTS",
     .choices = directions,
     .alone = "two-way",
     .excludes = "--together",
     .heading = "An atlas of partitions",
     .help = "try every shape of cut links on every design, instead of the scenario's faults"},
    {ROW_FOR, .least = 1, .needs = "--partitions", .help = "try random shapes, and stop after this much real time"},
    {ROW_FILE("--baseline", PATH_INPUT), .needs = "--partitions",
     .help = "an earlier output of --json: shapes fail if they are worse than there, or unsafe"},
    {ROW_RESULT("--png", result_png), .needs = "--partitions", .help = "draw the atlas there"},
    {ROW_RESULT("--svg", result_svg), .needs = "--partitions", .help = "the same as SVG"},
    {ROW_RESULT("--pdf", result_pdf), .needs = "--partitions", .help = "the same as PDF"},
    {.name = "--view",
     .needs = "--partitions",
     .excludes = "--json --out --baseline --png --svg --pdf",
     .help = "show it in a window: a click plays a shape, and Esc returns"},
    {.name = "--dark", .needs = "--png --svg --pdf --view", .help = "use a dark background"},
    {0},
};

const struct command command_gameday = {
    .name = "gameday",
    .group = COMMANDS_BUGS,
    .arguments = "SCENARIO [options]",
    .summary = "find out which faults a system survives, alone and together",
    .about = "First, gameday checks that all expectations hold without faults. Then it injects\n"
             "each fault alone, and every pair. If nothing has broken the system yet, it tries\n"
             "every triple, and finally all faults as the scenario states them. It skips a\n"
             "combination if a subset already breaks the system.\n"
             "\n"
             "The faults of a combination start together, at the time of the scenario's first\n"
             "fault. If no fault has a fixed time, they start after a tenth of the run. A\n"
             "random fault lasts for its mean duration.\n"
             "\n"
             "If the scenario expects a violation, gameday looks for the faults that cause it.\n"
             "The faults then keep their own times, and expectations about metrics or faults\n"
             "are ignored.\n"
             "\n"
             "If a scenario has no faults, as after spacelike learn, gameday injects its own\n"
             "for 10 s: a crashed node, delayed messages, or a slow or paused system. If\n"
             "requests still fail a minute later, gameday reports a collapse, and saves a\n"
             "scenario that reproduces it. In this mode, it ignores \"expect\", but reports\n"
             "problems of the run without faults.\n"
             "\n"
             "If the scenario marks uncertain values as guesses, gameday varies each within\n"
             "its range, and says which values change the verdict.\n",
    .notes = "Exit status:\n"
             "  0  nothing breaks the system\n"
             "  1  something does. With --partitions: safety breaks, or a fully connected\n"
             "     quorum stops serving\n"
             "  3  no fault could have broken it, a run is inconclusive, or a guessed value\n"
             "     decides the verdict\n"
             "\n"
             "example:\n"
             "  spacelike gameday scenarios/availability/game-day.json\n",
    .operands = {ONE_SCENARIO},
    .options = rows,
    .short_help = {.options = "--seeds --together --set --design --out --json --partitions",
                   .about = "Finds out which faults a system survives. It runs the scenario without faults,\n"
                            "then with each fault alone, then with pairs and triples. It lists the smallest\n"
                            "combinations that break the scenario's expectations.\n"
                            "\n"
                            "If the scenario has no faults, gameday adds some: each system loses a node, or\n"
                            "is slow or paused, for 10 s. A minute later, operations must succeed again.\n"},
    .run = run_gameday,
    .takes_plugins = true,
};
