/* spacelike models and spacelike schema. */
#include "sim/base/text.h"
#include "sim/command/base/command.h"
#include "sim/format/json_write.h"
#include "sim/scenario/explain/model_groups.h"

static void print_json(const struct model_list *list) {
    struct json_writer json = {.file = stdout};
    json_begin_array_lines(&json, NULL);
    for (uint32_t i = 0; i < list->count; i++) {
        json_begin_object(&json, NULL);
        json_put_string(&json, "name", list->models[i]->name);
        json_put_string(&json, "summary", list->models[i]->summary);
        json_put_string(&json, "source", list->models[i]->source);
        json_end(&json);
    }
    json_end(&json);
}

static void print_group(const struct model_list *list, enum model_group group) {
    bool is_empty = true;
    for (uint32_t i = 0; i < list->count; i++) {
        if (model_group_of(list->models[i]->name) != group) {
            continue;
        }
        if (is_empty) {
            printf("%s:\n", model_groups[group].heading);
        }
        is_empty = false;
        printf("%-12s %s\n", list->models[i]->name, list->models[i]->summary);
    }
    if (!is_empty) {
        printf("\n");
    }
}

static enum exit_status run_models(const struct invocation *line) {
    bool json = option_given(line, "--json");
    const struct model_list *list = built_in_models();
    if (json) {
        print_json(list);
        return EXIT_HELD;
    }
    for (enum model_group group = 0; group < MODEL_GROUP_COUNT; group++) {
        print_group(list, group);
    }
    printf("spacelike explain MODEL lists its parameters, messages and claims\n");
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
    .about = "Lists the built-in models by topic, and the models of your plug-ins.\n",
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
