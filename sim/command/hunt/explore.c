/* spacelike explore: tries every order of events of a small scenario. */
#include "sim/base/units.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/stopped.h"
#include "sim/command/hunt/explore_print.h"
#include "sim/format/output.h"
#include "sim/host/cores.h"
#include "sim/host/stop.h"
#include "sim/host/worker_process.h"

#include <inttypes.h>
#include <stdlib.h>

static void show_progress(void *context, uint64_t states, uint32_t depth) {
    (void)context;
    fprintf(stderr, TERMINAL_START "  %" PRIu64 " states, %u steps deep " TERMINAL_CLEAR_REST, states, depth);
    fflush(stderr);
}

static void clear_progress(const struct explore_options *options) {
    if (options->progress != NULL) {
        fprintf(stderr, TERMINAL_CLEAR);
    }
}

/* ---- Stages ---- */

struct telling {
    const struct explore_options *options;
    bool json;
    struct explore_stage stages[EXPLORE_STAGES];
    uint32_t count;
};

static void tell_stage(void *context, const struct explore_stage *stage) {
    struct telling *telling = context;
    telling->stages[telling->count++] = *stage;
    clear_progress(telling->options);
    if (!telling->json) {
        explore_print_stage(stage, telling->count == 1);
    }
}

/* ---- The command ---- */

/* Writes the scenario of the violation, if there is one. False if the file cannot be written. */
static bool write_scenario(const char *path, const struct explored *explored, const struct text *written) {
    struct text error = {0};
    if (explored->step_count == 0 || !explored->is_written) {
        fprintf(stderr, "did not write %s: %s\n", path,
                explored->step_count == 0 ? "no invariant breaks" : "found no scenario that reproduces these steps");
        return true;
    }
    bool is_written = output_write_file(path, written, &error);
    if (!is_written) {
        fprintf(stderr, "%s\n", error.bytes);
    }
    text_free(&error);
    return is_written;
}

static enum exit_status leave_unjudged(const struct scenario *scenario, bool json) {
    const struct explored nothing = {.is_merged = true};
    explore_print_unjudged(scenario, json ? stderr : stdout);
    if (json) {
        explore_print_json(scenario, NULL, 0, &nothing);
    }
    return EXIT_INCONCLUSIVE;
}

static enum exit_status explore(const struct scenario *scenario, const struct explore_options *options, bool has_bounds,
                                bool json, const char *path) {
    struct explored *explored = calloc(1, sizeof *explored);
    struct telling telling = {.options = options, .json = json};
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
    int stopped = stop_end();
    clear_progress(options);
    if (json) {
        explore_print_json(scenario, telling.stages, telling.count, explored);
    } else {
        explore_print(scenario, options, !has_bounds, explored, wall_seconds() - start);
    }
    bool is_sure = explored->is_whole && explored->has_come_far;
    enum exit_status status = explored->step_count > 0 ? EXIT_BROKE : is_sure ? EXIT_HELD : EXIT_INCONCLUSIVE;
    if (path != NULL && !write_scenario(path, explored, options->written)) {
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

static enum exit_status run_explore(int argc, char **argv) {
    enum { OPERATIONS, TIMEOUTS, CRASHES, LOSSES, STEPS, STATES, JOBS, NUMBERS };
    static const char *const names[NUMBERS] = {"--operations", "--timeouts", "--crashes", "--losses",
                                               "--steps",      "--states",   "--jobs"};
    static const uint64_t most[NUMBERS] = {1000, 1000, 100, 1000, EXPLORE_STEPS, 1000000000, MOST_WORKERS};
    const char *texts[NUMBERS] = {0}, *path = NULL, **sets = calloc((size_t)argc, sizeof *sets);
    uint64_t numbers[NUMBERS] = {2, 1, 0, 0, EXPLORE_STEPS, 2000000, 0};
    uint32_t set_count = 0;
    bool json = false, is_read = true, has_bounds = false;
    const struct option_spec specs[] = {
        {.name = names[OPERATIONS], .takes_value = true, .value = &texts[OPERATIONS]},
        {.name = names[TIMEOUTS], .takes_value = true, .value = &texts[TIMEOUTS]},
        {.name = names[CRASHES], .takes_value = true, .value = &texts[CRASHES]},
        {.name = names[LOSSES], .takes_value = true, .value = &texts[LOSSES]},
        {.name = names[STEPS], .takes_value = true, .value = &texts[STEPS]},
        {.name = names[STATES], .takes_value = true, .value = &texts[STATES]},
        {.name = names[JOBS], .takes_value = true, .value = &texts[JOBS]},
        {.name = "--set", .takes_value = true, .values = sets, .value_count = &set_count},
        {.name = "--out", .takes_value = true, .output = OPTION_WRITES_FILE, .value = &path},
        {.name = "--json", .flag = &json},
        {.name = NULL},
    };
    int operands = options_parse(argc, argv, specs);
    for (int i = 0; i < NUMBERS && operands >= 0 && is_read; i++) {
        is_read = texts[i] == NULL || options_read_u64(argv[0], names[i], texts[i], &numbers[i]);
        has_bounds = has_bounds || (i < STEPS && texts[i] != NULL);
        if (is_read && numbers[i] > most[i]) {
            usage_error(argv[0], "%s %s: expected at most %" PRIu64, names[i], texts[i], most[i]);
            is_read = false;
        }
    }
    enum exit_status status = EXIT_INPUT;
    struct scenario_options reading = {.models = built_in_models(), .sets = sets, .set_count = set_count};
    struct text written = {0};
    if (operands >= 0 && operands != 1) {
        usage_error(argv[0], operands == 0 ? "expected the path of a scenario" : "expected one scenario, not %d",
                    operands);
    } else if (operands == 1 && is_read) {
        const struct explore_options options = {.bounds = {.operations = (uint32_t)numbers[OPERATIONS],
                                                           .timeouts = (uint32_t)numbers[TIMEOUTS],
                                                           .crashes = (uint32_t)numbers[CRASHES],
                                                           .losses = (uint32_t)numbers[LOSSES],
                                                           .steps = (uint32_t)numbers[STEPS]},
                                                .most_states = numbers[STATES],
                                                .jobs = numbers[JOBS] > 0 ? (uint32_t)numbers[JOBS] : cores_given(),
                                                .progress = is_terminal(stderr) ? show_progress : NULL,
                                                .written = path != NULL ? &written : NULL,
                                                .models = built_in_models()};
        struct scenario *scenario = single_read(argv[1], &reading);
        if (scenario != NULL && is_small(argv[0], scenario)) {
            status = explore_can_judge(scenario) ? explore(scenario, &options, has_bounds, json, path)
                                                 : leave_unjudged(scenario, json);
        }
        scenario_free(scenario);
    }
    text_free(&written);
    free(sets);
    return status;
}

const struct command command_explore = {
    .name = "explore",
    .arguments = "SCENARIO [options]",
    .summary = "search all orders of events for one that violates an invariant",
    .help = "Tries every order in which messages arrive, timers fire, disks sync, and nodes\n"
            "crash and restart, within bounds. Equivalent states are explored once. It checks\n"
            "the invariants about what nodes report (election-safety, agreement, ...). It\n"
            "lists the invariants that it checks, and what else the scenario expects.\n"
            "\n"
            "The scenario's own faults do not happen, and clients wait forever for their\n"
            "first reply. Disks take time as long as a node may still crash, and sync at once\n"
            "after that. Only the order of events counts: bandwidths and service times are\n"
            "ignored, messages may overtake each other, and anything that depends on\n"
            "durations, such as leases, is not fully explored. Keep scenarios small: three\n"
            "nodes and one or two clients. Every addition multiplies the time.\n"
            "\n"
            "If you set no bounds, it starts with narrow bounds, widens them in steps, and\n"
            "reports for each step whether everything was tried. That takes some seconds.\n"
            "If you set one bound, the others have these defaults:\n"
            "\n"
            "  --operations N   operations of clients (default 2); 0 explores elections\n"
            "                   alone, which is much faster\n"
            "  --timeouts N     timers that fire (default 1)\n"
            "  --crashes N      crashes, each possibly followed by a restart (default 0)\n"
            "  --losses N       messages that are lost (default 0)\n"
            "\n"
            "  --steps N        longest execution (default and maximum 400)\n"
            "  --states N       stop after this many states (default 2 million, which take\n"
            "                   about 150 MB)\n"
            "  --jobs N         worker processes (default: one per core); with several, the\n"
            "                   counts can differ a little from run to run\n"
            "  --set PATH=V     change a value of the scenario; may be given again\n"
            "  --out FILE       write a scenario that reproduces the violation: run exits\n"
            "                   with 1 until the bug is fixed\n"
            "  --json           print JSON\n"
            "\n"
            "Exit status: 0 if no order breaks an invariant, 1 if one does, 3 if not\n"
            "everything was tried or nothing happened. Without bounds: 0 if everything was\n"
            "tried within some bounds that let clients work.\n"
            "\n"
            "examples:\n"
            "  spacelike explore scenarios/raft/two-candidates.json\n"
            "  spacelike explore scenarios/raft/two-candidates.json \\\n"
            "      --set systems.store.params.bug=R02\n"
            "  spacelike explore scenarios/saga/one-order.json --operations 1 --crashes 2\n"
            "  spacelike explore scenarios/paxos/duel.json --timeouts 0 \\\n"
            "      --set systems.store.params.bug=P01\n",
    .run = run_explore,
    .takes_plugins = true,
};
