/* spacelike page: writes scenarios and the whole laboratory into one file, for any browser. */
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/pages/playable.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/teaching/scenario/challenge.h"
#include "sim/format/output.h"
#include "sim/scenario/source.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Writes the scenario and its challenge as one text that needs no other file. */
static void add_whole(const struct scenario *scenario, struct text *out) {
    if (scenario->challenge == NULL) {
        text_add(out, "%s", scenario->resolved);
        return;
    }
    text_add(out, "{\"challenge\": %s,%s", scenario->challenge->text, strchr(scenario->resolved, '{') + 1);
}

/* What a browser lacks for this system, or NULL if it can run it. */
static const char *missing_in_browser(const struct system_config *system) {
    if (strcmp(system->model->name, "libraft") == 0) {
        return "is the library libraft, which a page does not include";
    }
    for (const struct parameter *it = system->model->parameters; it != NULL && it->name != NULL; it++) {
        if (strcmp(system->model->name, "program") == 0 && strcmp(it->name, "role") == 0) {
            int32_t role;
            memcpy(&role, (const char *)system->params + it->offset, sizeof role);
            return strcmp(it->choices[role], "node") == 0 ? NULL : "is a real process, which a browser cannot start";
        }
    }
    return NULL;
}

static bool runs_in_browser(const char *command, const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const char *reason = missing_in_browser(&scenario->systems[i]);
        if (reason != NULL) {
            fprintf(stderr, "spacelike %s: %s: the system \"%s\" %s; \"spacelike view\" plays it in a window\n",
                    command, scenario->path, scenario->systems[i].name, reason);
            return false;
        }
    }
    return true;
}

/* A resolved scenario has only one design, so only the files that this one extends, and its table of round trips, are
 * merged in. */
static void add_merged(const struct scenario *scenario, const char *text, struct text *out) {
    struct source source;
    source_init(&source);
    source_load(&source, scenario->path, text, strlen(text));
    cJSON *network = cJSON_GetObjectItemCaseSensitive(source.tree, "network");
    if (cJSON_IsString(json_get(json_get(network, "regions"), "round_trip"))) {
        cJSON *resolved = cJSON_Parse(scenario->resolved);
        cJSON_ReplaceItemInObjectCaseSensitive(
            network, "regions", cJSON_Duplicate(json_get(json_get(resolved, "network"), "regions"), true));
        cJSON_Delete(resolved);
    }
    json_print(source.tree, out);
    source_free(&source);
}

/* Adds the author's own text if it runs without other files; otherwise the resolved scenario. */
static bool add_scenario(const char *command, const char *path, struct playable *playable) {
    const struct scenario_options reading = {.models = built_in_models()};
    struct scenario *scenario = single_read(path, &reading), *alone = NULL;
    struct text errors = {0};
    size_t length = 0;
    char *text = scenario != NULL && runs_in_browser(command, scenario) ? read_file(command, path, &length) : NULL;
    if (text != NULL) {
        alone = scenario_parse(text, length, "/nowhere/page.json", &reading, &errors);
        struct text whole = {0};
        if (scenario->designs.count > 0) {
            add_merged(scenario, text, &whole);
        } else {
            add_whole(scenario, &whole);
        }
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

static enum exit_status run_page(const struct invocation *line) {
    commands_are_needed(false); /* the page provides the nodes' program itself */
    struct playable playable = {0};
    bool is_good = true;
    for (int i = 0; i < line->operand_count; i++) {
        is_good = add_scenario(line->command, line->operands[i], &playable) && is_good;
    }
    enum exit_status status = is_good ? write_page(line->command, &playable, option_text(line, "--out")) : EXIT_INPUT;
    playable_free(&playable);
    return status;
}

static const struct result_kind result_laboratory = {"a page", "^<!doctypehtml>.*<title>Spacelike</title>"};

static const struct option_row rows[] = {
    {ROW_RESULT("--out", result_laboratory), .usual = "lab.html", .help = "where to write it"},
    {ROW_REPLACE},
    {0},
};

const struct command command_page = {
    .name = "page",
    .group = COMMANDS_RUN,
    .arguments = "[SCENARIO...] [--out FILE]",
    .summary = "write a web page that runs scenarios in any browser",
    .about = "The page is one HTML file that contains the simulator. It needs no server and no\n"
             "network, and sends nothing anywhere. Anyone who opens it can change the\n"
             "scenario, see the effect, and play the run. Without a scenario, the page opens\n"
             "an empty diagram, in which you can draw a design.\n",
    .notes = "example:\n"
             "  spacelike page scenarios/raft/leader-partition.json --out lab.html\n",
    .operands = {.most = INT_MAX},
    .options = rows,
    .run = run_page,
};
