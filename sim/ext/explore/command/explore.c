/* spacelike explore: tries every order of events of a small scenario. */
#include "sim/base/units.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/steps/shrink_to_steps.h"
#include "sim/ext/explore/command/explore_print.h"
#include "sim/host/cores.h"
#include "sim/host/stop.h"

#include <inttypes.h>
#include <stdlib.h>

static void show_progress(void *context, uint64_t states, uint32_t depth) {
    (void)context;
    progress_print("%" PRIu64 " states, %u steps deep", states, depth);
}

static void show_schedules(void *context, uint64_t schedules, uint32_t depth) {
    (void)context, (void)depth;
    progress_print("%" PRIu64 " schedules", schedules);
}

/* ---- Stages ---- */

struct telling {
    bool json;
    struct explore_stage stages[EXPLORE_STAGES];
    uint32_t count;
};

static void tell_stage(void *context, const struct explore_stage *stage) {
    struct telling *telling = context;
    telling->stages[telling->count++] = *stage;
    progress_clear();
    if (!telling->json) {
        explore_print_stage(stage, telling->count == 1);
    }
}

/* ---- The command ---- */

/* Writes the scenario of the violation, if there is one. False if the file cannot be written. */
static bool write_scenario(const struct invocation *line, const struct explored *explored, const struct text *written) {
    struct text path = {0};
    if (explored->step_count == 0 || !explored->is_written) {
        fprintf(stderr, "did not write %s: %s\n", option_text(line, "--out"),
                explored->step_count == 0
                    ? "no invariant breaks"
                    : "found no scenario that reproduces these steps; a name that ends with .steps gets a script");
        return true;
    }
    bool is_written = outputs_write_scenario(line, NULL, written, &path);
    text_free(&path);
    return is_written;
}

static bool write_script(const struct invocation *line, const struct scenario *scenario,
                         const struct explored *explored, const struct step_trace *trace) {
    enum { MOST_REPLAYS = 100000 };
    struct reduce_result result = {.outcome = REDUCE_NO_FAILURE};
    struct text path = {0};
    if (explored->step_count > 0) {
        result = reduce_trace(scenario, trace, explored->check, &(struct reduce_options){.most_replays = MOST_REPLAYS});
    }
    const bool has_script = result.outcome == REDUCE_WRITTEN;
    if (!has_script) {
        fprintf(stderr, "did not write %s: %s\n", option_text(line, "--out"),
                explored->step_count == 0 ? "no invariant breaks" : shrink_to_steps_obstacle(result.outcome));
    }
    const bool is_good = !has_script || outputs_write_script(line, &result.script, &path);
    if (path.length > 0 && !option_given(line, "--json")) {
        command_print(stdout, "run it: ", "run", path.bytes);
    }
    text_free(&path);
    text_free(&result.script);
    return is_good;
}

/* Without given bounds, there are always wider ones that do not fit. */
static void go_on_with_schedules(const struct scenario *scenario, struct explore_options options, bool has_bounds,
                                 struct explored *explored) {
    if (explored->step_count > 0 || explored->is_stopped || (has_bounds && explored->is_whole)) {
        return;
    }
    const uint32_t steps = options.bounds.steps;
    options.bounds = has_bounds ? options.bounds : explore_bounds_after_stages(scenario);
    options.bounds.steps = steps;
    options.progress = show_schedules;
    explore_schedules(scenario, &options, explored);
}

static enum exit_status leave_unjudged(const struct scenario *scenario, bool json) {
    const struct explored nothing = {.is_merged = true};
    explore_print_unjudged(scenario, json ? stderr : stdout);
    if (json) {
        explore_print_json(scenario, &(struct explore_bounds){0}, NULL, 0, &nothing);
    }
    return EXIT_INCONCLUSIVE;
}

static enum exit_status explore(const struct scenario *scenario, const struct explore_options *options,
                                const struct invocation *line) {
    bool json = option_given(line, "--json");
    bool has_bounds = option_given(line, "--operations") || option_given(line, "--timeouts") ||
                      option_given(line, "--crashes") || option_given(line, "--losses") ||
                      option_given(line, "--duplicates") || option_given(line, "--changes");
    struct explored *explored = calloc(1, sizeof *explored);
    struct telling telling = {.json = json};
    double start = wall_seconds();
    if (!json) {
        explore_print_title(scenario);
    }
    stop_watch();
    if (has_bounds) {
        explore_scenario(scenario, options, explored);
    } else {
        explore_in_stages(scenario, options, tell_stage, &telling, explored);
    }
    const double search_s = wall_seconds() - start;
    go_on_with_schedules(scenario, *options, has_bounds, explored);
    int stopped = stop_end();
    progress_clear();
    if (json) {
        explore_print_json(scenario, &options->bounds, telling.stages, telling.count, explored);
    } else {
        explore_print(scenario, options, !has_bounds, explored, search_s);
    }
    bool is_sure = explored->is_whole && explored->has_come_far;
    enum exit_status status = explored->step_count > 0 ? EXIT_BROKE : is_sure ? EXIT_HELD : EXIT_INCONCLUSIVE;
    if (options->written != NULL && !write_scenario(line, explored, options->written)) {
        status = EXIT_INPUT;
    }
    if (options->trace != NULL && !write_script(line, scenario, explored, options->trace)) {
        status = EXIT_INPUT;
    }
    if (stopped != 0) {
        stopped_tell("stopped after %" PRIu64 " states", explored->states);
        if (has_bounds) {
            stopped_begin_again("--states", "%" PRIu64, explored->states);
        } else {
            stopped_begin_again("--operations", "1 --timeouts 1");
        }
    }
    free(explored);
    stop_as(stopped);
    return status;
}

static bool is_small(const char *command, const struct scenario *scenario) {
    const struct system_config *largest = &scenario->systems[0];
    for (uint32_t i = 1; i < scenario->system_count; i++) {
        largest = scenario->systems[i].nodes > largest->nodes ? &scenario->systems[i] : largest;
    }
    if (scenario->node_count > EXPLORE_NODES) {
        usage_error(command,
                    "%s has %u nodes; expected at most %d, because every order is tried; use --set systems.%s.nodes=3",
                    scenario->path, scenario->node_count, EXPLORE_NODES, largest->name);
    }
    return scenario->node_count <= EXPLORE_NODES;
}

static bool can_change_members(const struct invocation *line, const struct scenario *scenario) {
    const bool can = option_number(line, "--changes") == 0 || explore_has_members(scenario);
    if (!can) {
        usage_error(line->command, "--changes: no model of %s can change its members; expected 0", scenario->path);
    }
    return can;
}

static enum exit_status run_explore(const struct invocation *line) {
    struct text written = {0};
    struct step_trace trace = {0};
    const bool wants_script = shrink_to_steps_is_asked(line);
    struct scenario_options reading = options_reading(line);
    reading.is_untimed = true;
    const struct explore_options options = {.bounds = {.operations = (uint32_t)option_number(line, "--operations"),
                                                       .timeouts = (uint32_t)option_number(line, "--timeouts"),
                                                       .crashes = (uint32_t)option_number(line, "--crashes"),
                                                       .losses = (uint32_t)option_number(line, "--losses"),
                                                       .duplicates = (uint32_t)option_number(line, "--duplicates"),
                                                       .changes = (uint32_t)option_number(line, "--changes"),
                                                       .steps = (uint32_t)option_number(line, "--steps")},
                                            .most_states = option_number(line, "--states"),
                                            .jobs = options_jobs(line) > 0 ? options_jobs(line) : cores_given(),
                                            .progress = show_progress,
                                            .schedules = option_number(line, "--schedules"),
                                            .trace = wants_script ? &trace : NULL,
                                            .written = option_given(line, "--out") && !wants_script ? &written : NULL,
                                            .models = built_in_models()};
    enum exit_status status = EXIT_INPUT;
    struct scenario *scenario = single_read_case(line->command, line->operands[0], &reading);
    if (scenario != NULL && is_small(line->command, scenario) && can_change_members(line, scenario)) {
        status = explore_can_judge(scenario) ? explore(scenario, &options, line)
                                             : leave_unjudged(scenario, option_given(line, "--json"));
    }
    scenario_free(scenario);
    text_free(&written);
    free(trace.steps);
    return status;
}

static const struct option_row rows[] = {
    {.name = "--operations",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 1000,
     .usual = "2",
     .heading = "Bounds",
     .help = "operations of clients; 0 explores elections alone, which is much faster"},
    {.name = "--timeouts", .type = OPTION_NUMBER, .value = "N", .most = 1000, .usual = "1", .help = "timers that fire"},
    {.name = "--crashes",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 100,
     .usual = "0",
     .help = "crashes, each possibly followed by a restart"},
    {.name = "--losses",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 1000,
     .usual = "0",
     .help = "messages that are lost"},
    {.name = "--duplicates",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 1000,
     .usual = "0",
     .help = "messages within a system that arrive once more"},
    {.name = "--changes",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 100,
     .usual = "0",
     .help = "changes of members, each of which adds or removes one or two nodes"},
    {.name = "--steps",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = EXPLORE_STEPS,
     .usual = "400",
     .heading = "Other options",
     .help = "longest execution"},
    {.name = "--states",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 1000000000,
     .usual = "2000000",
     .help = "stop after this many states; two million take about 150 MB"},
    {.name = "--schedules",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 1000000000,
     .usual = "10000",
     .help = "if there are too many states, sample this many executions"},
    ROWS_MANY_RUNS,
    {ROW_OUT_FILE(PATH_SCENARIO),
     .help = "write the violation as a script (NAME.steps) or a scenario: run exits with 1 until the bug is fixed"},
    {ROW_REPLACE, .needs = "--out"},
    {0},
};

const struct command command_explore = {
    .name = "explore",
    .group = COMMANDS_BUGS,
    .arguments = "SCENARIO [options]",
    .summary = "search all orders of events for one that violates an invariant",
    .about = "Tries every order in which messages arrive, timers fire, disks sync, and nodes\n"
             "crash and restart, within bounds. Equivalent states are explored once. It checks\n"
             "linearizability, and invariants such as election-safety and agreement. The\n"
             "output lists what was checked, and what was not tried.\n"
             "\n"
             "explore ignores the scenario's faults, and clients never time out. While a crash\n"
             "is still allowed, each disk sync is a separate event; after that, disks sync at\n"
             "once. Only the order of events counts, and messages may overtake each other.\n"
             "Bandwidths and service times are ignored, so features that depend on durations,\n"
             "such as leases, are not fully explored. Keep scenarios small: three nodes and\n"
             "one or two clients. Every addition multiplies the time.\n"
             "\n"
             "Bounds such as --crashes limit the search. If you set none, explore widens them\n"
             "in steps for some seconds, and says which steps it completed. If you set one\n"
             "bound, the others have their defaults. With several jobs, the number of states\n"
             "can differ a little from run to run.\n"
             "\n"
             "If there are too many states, explore samples executions (\"schedules\") that\n"
             "differ from the usual order in a few places. Sampling can find a violation, but\n"
             "cannot prove that there is none. The seed chooses what clients ask for, and a\n"
             "model's random numbers; it does not choose which timer fires.\n",
    .notes = "Exit status:\n"
             "  0  no order within the bounds breaks an invariant. If you set no bounds,\n"
             "     explore must complete a step in which requests can succeed\n"
             "  1  an order breaks an invariant\n"
             "  3  the search was incomplete, or nothing happened\n"
             "\n"
             "examples:\n"
             "  spacelike explore scenarios/raft/two-candidates.json\n"
             "  spacelike explore scenarios/raft/two-candidates.json \\\n"
             "      --set systems.store.params.bug=R02\n"
             "  spacelike explore scenarios/saga/one-order.json --operations 1 --crashes 2\n"
             "  spacelike explore scenarios/paxos/duel.json --timeouts 0 \\\n"
             "      --set systems.store.params.bug=P01\n",
    .operands = {ONE_SCENARIO},
    .options = rows,
    .short_help = {.options = "--operations --timeouts --crashes --losses --duplicates --changes --states "
                              "--set --out --json"},
    .run = run_explore,
    .takes_plugins = true,
};
