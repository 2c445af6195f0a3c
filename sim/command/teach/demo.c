/* spacelike demo: two short runs, one of a correct protocol and one of a protocol with a bug. */
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/report/report.h"
#include "sim/run/summary.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static enum exit_status run_story(const char *name, const char *introduction) {
    struct text path = {0}, errors = {0}, replay = {0};
    text_add(&path, "%s/%s", scenario_folder(), name);
    struct scenario_options reading = {.models = built_in_models()};
    struct scenario *scenario = scenario_read(path.bytes, &reading, &errors);
    enum exit_status status = EXIT_OWN_FAULT;
    if (scenario == NULL) {
        fprintf(stderr, "spacelike demo: %s", errors.bytes != NULL ? errors.bytes : "a scenario is missing\n");
    } else {
        printf("%s\n\n", introduction);
        struct run_options options = {.keep_probes = true, .progress = is_terminal(stderr) ? progress_show : NULL};
        double start = wall_seconds();
        struct run *run = run_execute(scenario, &options);
        progress_clear();
        text_add(&replay, "spacelike run scenarios/%s", name);
        struct report_style style = {
            .colour = wants_colour(stdout), .wall_s = wall_seconds() - start, .replay = replay.bytes};
        report_run(run, &style, stdout);
        status = exit_of_verdict(run->verdict);
        run_free(run);
    }
    scenario_free(scenario);
    text_free(&path);
    text_free(&errors);
    text_free(&replay);
    return status;
}

static bool can_open_window(void) {
#ifdef SPACELIKE_WINDOW
    const char *x11 = getenv("DISPLAY"), *wayland = getenv("WAYLAND_DISPLAY");
    return (x11 != NULL && x11[0] != '\0') || (wayland != NULL && wayland[0] != '\0');
#else
    return false;
#endif
}

static enum exit_status run_demo(const struct invocation *line) {
    (void)line;
    enum exit_status first =
        run_story("raft/leader-partition.json",
                  "FIRST STORY. Five machines run Raft. Their leader is cut off from the others, and later another "
                  "leader\ncrashes. Clients should notice only a short delay. Do they?");
    printf("\n================================================================================================\n\n");
    enum exit_status second = run_story(
        "raft/vote-not-durable.json",
        "SECOND STORY. The same protocol with one line wrong: a server replies to a candidate before its vote is\n"
        "on disk (a real bug: hashicorp/raft#661). That does no harm until a server crashes at the worst moment.");
    printf("\nNow change something:  %sspacelike run scenarios/raft/leader-partition.json --set systems.store.nodes=3\n"
           "More scenarios:        ls %s/raft\n",
           program_folder(), access("scenarios/raft", R_OK) == 0 ? "scenarios" : scenario_folder());
    if (can_open_window()) {
        printf("Watch it in a window:  %sspacelike view scenarios/raft/leader-partition.json\n", program_folder());
    } else {
        printf("Watch it in a browser: %sspacelike page scenarios/raft/leader-partition.json   (then open lab.html)\n",
               program_folder());
    }
    return exit_worse(first, second);
}

const struct command command_demo = {
    .name = "demo",
    .group = COMMANDS_START,
    .arguments = "",
    .summary = "run two examples: a correct protocol, and one with a bug",
    .about = "Runs Raft twice and explains what happened. In the first run, the cluster loses\n"
             "its leader and recovers. The second run has a real bug, and elects two leaders\n"
             "in one term.\n",
    .run = run_demo,
};
