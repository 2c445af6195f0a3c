/* spacelike models and spacelike schema. */
#include "sim/base/text.h"
#include "sim/command/base/command.h"

static enum exit_status run_models(const struct invocation *line) {
    bool json = option_given(line, "--json");
    const struct model_list *list = built_in_models();
    struct text out = {0};
    for (uint32_t i = 0; i < list->count; i++) {
        const struct model *model = list->models[i];
        if (!json) {
            text_add(&out, "%-10s %s\n", model->name, model->summary);
            continue;
        }
        text_add(&out, "%s{\"name\": ", i == 0 ? "[" : ",\n ");
        text_add_json(&out, model->name);
        text_add(&out, ", \"summary\": ");
        text_add_json(&out, model->summary);
        text_add(&out, ", \"source\": ");
        if (model->source != NULL) {
            text_add_json(&out, model->source);
        } else {
            text_add(&out, "null");
        }
        text_add(&out, "}");
    }
    text_add(&out, "%s", json ? "]\n" : "\nspacelike explain MODEL lists its parameters, messages and claims\n");
    fwrite(out.bytes, 1, out.length, stdout);
    text_free(&out);
    return EXIT_HELD;
}

static enum exit_status run_schema(const struct invocation *line) {
    (void)line;
    struct text out = {0};
    scenario_schema(built_in_models(), &out);
    fwrite(out.bytes, 1, out.length, stdout);
    text_free(&out);
    return EXIT_HELD;
}

static const struct option_row rows[] = {
    {ROW_JSON},
    {0},
};

const struct command command_models = {
    .name = "models",
    .group = COMMANDS_OTHERS,
    .arguments = "[--json]",
    .summary = "list the protocols and systems you can run",
    .about = "Lists the built-in models and those of plug-ins, one per line.\n",
    .options = rows,
    .run = run_models,
    .takes_plugins = true,
};

const struct command command_schema = {
    .name = "schema",
    .group = COMMANDS_OTHERS,
    .arguments = "",
    .summary = "print the JSON Schema of scenario files",
    .about = "Prints the JSON Schema (2020-12) of scenario files. Editors use it to complete\n"
             "keys and to check values.\n"
             "\n"
             "example: spacelike schema > schema.json\n",
    .run = run_schema,
    .takes_plugins = true,
};
