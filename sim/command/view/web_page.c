/* spacelike page: writes scenarios and the whole laboratory into one file, for any browser. */
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/playable.h"
#include "sim/format/output.h"
#include "sim/process/commands.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char usual_name[] = "lab.html";

/* Writes the scenario and its challenge as one text that needs no other file. */
static void add_whole(const struct scenario *scenario, struct text *out) {
    if (scenario->challenge == NULL) {
        text_add(out, "%s", scenario->resolved);
        return;
    }
    text_add(out, "{\"challenge\": %s,%s", scenario->challenge->text, strchr(scenario->resolved, '{') + 1);
}

/* Adds the author's own text if it runs without other files; otherwise the resolved scenario. */
static bool add_scenario(const char *command, const char *path, struct playable *playable) {
    const struct scenario_options reading = {.models = built_in_models()};
    struct scenario *scenario = single_read(path, &reading), *alone = NULL;
    struct text errors = {0};
    size_t length = 0;
    char *text = scenario != NULL ? read_file(command, path, &length) : NULL;
    if (text != NULL) {
        alone = scenario_parse(text, length, "/nowhere/page.json", &reading, &errors);
        struct text whole = {0};
        add_whole(scenario, &whole);
        playable_add(playable, path, alone != NULL ? text : whole.bytes);
        text_free(&whole);
    }
    bool is_good = text != NULL;
    scenario_free(alone);
    scenario_free(scenario);
    text_free(&errors);
    free(text);
    return is_good;
}

static enum exit_status write_page(const char *command, const struct playable *playable, const char *out) {
    struct text page = {0}, error = {0};
    bool is_written = playable_page(command, playable, &page) && output_write_file(out, &page, &error);
    if (is_written) {
        printf("Wrote %s (%.1f MB): open it in a browser\n", out, (double)page.length / 1e6);
    } else if (error.length > 0) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    text_free(&page);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status run_page(int argc, char **argv) {
    commands_are_needed(false); /* the page provides the nodes' program itself */
    const char *out = usual_name;
    const struct option_spec specs[] = {
        {.name = "--out", .takes_value = true, .value = &out, .output = OPTION_WRITES_FILE}, {.name = NULL}};
    int operands = options_parse(argc, argv, specs);
    if (operands < 1) {
        return operands < 0 ? EXIT_INPUT : usage_error(argv[0], "expected a scenario");
    }
    struct playable playable = {0};
    bool is_good = true;
    for (int i = 1; i <= operands; i++) {
        is_good = add_scenario(argv[0], argv[i], &playable) && is_good;
    }
    enum exit_status status = is_good ? write_page(argv[0], &playable, out) : EXIT_INPUT;
    playable_free(&playable);
    return status;
}

const struct command command_page = {
    .name = "page",
    .arguments = "SCENARIO... [--out FILE]",
    .summary = "write a web page that runs scenarios in any browser",
    .help = "The page is one file with the whole laboratory in it. It needs no server and no\n"
            "network, and sends nothing anywhere. Anyone who opens it can change the\n"
            "scenario, see the effect, and play the run.\n"
            "\n"
            "  --out FILE   where to write it (default: lab.html)\n"
            "\n"
            "example:\n"
            "  spacelike page scenarios/raft/leader-partition.json --out lab.html\n",
    .run = run_page,
};
