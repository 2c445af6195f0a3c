#include "sim/command/mcp/tools.h"

#include "sim/base/hash.h"
#include "sim/command/mcp/assumed.h"
#include "sim/command/mcp/child.h"
#include "sim/format/output.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* Scenarios that the assistant sends as text are saved here, so that the printed command can repeat the run. */
static const char folder[] = "spacelike-scenarios";

enum { MOST_ARGUMENTS = 5, MOST_LIST = 20, ANSWER_BYTES = 6000, EXPLANATION_BYTES = 30000 };

enum argument_kind {
    ARGUMENT_SCENARIO, /* a path, or the scenario itself */
    ARGUMENT_TEXT,
    ARGUMENT_HISTORY, /* the text of a file */
    ARGUMENT_SETTINGS /* an array of "PATH=VALUE" */
};

struct argument {
    const char *name, *meaning;
    enum argument_kind kind;
    const char *option; /* the command's option for this argument; NULL: it is an operand */
    const char *usual;  /* value if it is not given; NULL: none */
    bool is_needed;
};

/* Arguments that several tools have. */
#define SCENARIO                                                                                                       \
    { "scenario", "the path of a scenario file, or a scenario as a JSON object", ARGUMENT_SCENARIO, NULL, NULL, true }
#define SETTINGS                                                                                                       \
    {                                                                                                                  \
        "set",                                                                                                         \
            "values to change before the run, such as [\"systems.db.nodes=5\", \"workload.arrivals.poisson=200/s\"]",  \
            ARGUMENT_SETTINGS, "--set", NULL, false                                                                    \
    }
#define SEED                                                                                                           \
    { "seed", "the seed of the run (default: the scenario's own)", ARGUMENT_TEXT, "--seed", NULL, false }

static const struct tool {
    const char *name, *meaning;
    const char *command;
    struct argument arguments[MOST_ARGUMENTS];
    uint32_t seconds;
    bool tells_assumed;
} tools[] = {
    {"models",
     "List the systems that can be simulated: databases, caches, queues, consensus protocols, services.",
     "models",
     {{0}},
     10,
     false},
    {"explain",
     "Explain a model with its parameters, defaults and guarantees, or a part of the scenario language: scenario, "
     "network, faults, workload, expect.",
     "explain",
     {{"topic", "a model such as \"raft\", or a part such as \"workload\"", ARGUMENT_TEXT, NULL, NULL, true}},
     10,
     false},
    {"example",
     "Return a complete scenario to start from.",
     "schema",
     {{"name", "web-shop, event-pipeline, job-queue or multi-region-store", ARGUMENT_TEXT, NULL, NULL, true}},
     10,
     false},
    {"validate",
     "Check a scenario for mistakes, with line, column and what was expected.",
     "validate",
     {SCENARIO, SETTINGS},
     20,
     false},
    {"run",
     "Simulate a scenario: availability, latencies, what happened, and which expectations hold.",
     "run",
     {SCENARIO, SETTINGS, SEED},
     120,
     true},
    {"compare",
     "Compare two designs on the same seeds, and list the metrics that differ, with confidence intervals.",
     "compare",
     {SCENARIO,
      {"other", "the second scenario, in the same form as the first", ARGUMENT_SCENARIO, NULL, NULL, true},
      {"seeds", "such as \"1-10\"", ARGUMENT_TEXT, "--seeds", "1-5", false}},
     240,
     false},
    {"hunt",
     "Search for failures of a design under random faults: crashes, partitions, slow disks, clock skew.",
     "hunt",
     {SCENARIO,
      {"expect", "an additional expectation, such as \"write.availability at least 99%\"", ARGUMENT_TEXT, "--expect",
       NULL, false},
      {"time", "how long to search", ARGUMENT_TEXT, "--for", "30s", false}},
     240,
     false},
    {"why",
     "Find the moment that decided a failed run, and what happened before it.",
     "why",
     {SCENARIO, SETTINGS, SEED},
     240,
     false},
    {"check_history",
     "Check a recorded history of a real system, in Jepsen's format: is it linearizable, serializable, complete?",
     "check",
     {{"history", "lines such as {:process 0, :type :invoke, :f :write, :value 1}", ARGUMENT_HISTORY, NULL, NULL, true},
      {"model", "register, cas-register, set, counter, queue, list-append and others", ARGUMENT_TEXT, "--model", NULL,
       true}},
     120,
     false},
    {0},
};

/* ---- The list ---- */

static cJSON *schema_of(const struct tool *tool) {
    cJSON *schema = cJSON_CreateObject(), *needed = cJSON_CreateArray();
    cJSON_AddStringToObject(schema, "type", "object");
    cJSON *properties = cJSON_AddObjectToObject(schema, "properties");
    for (int i = 0; i < MOST_ARGUMENTS && tool->arguments[i].name != NULL; i++) {
        const struct argument *argument = &tool->arguments[i];
        cJSON *property = cJSON_AddObjectToObject(properties, argument->name);
        if (argument->kind == ARGUMENT_SETTINGS) {
            cJSON_AddStringToObject(property, "type", "array");
            cJSON_AddStringToObject(cJSON_AddObjectToObject(property, "items"), "type", "string");
        } else if (argument->kind == ARGUMENT_SCENARIO) {
            cJSON *types = cJSON_AddArrayToObject(property, "type");
            cJSON_AddItemToArray(types, cJSON_CreateString("string"));
            cJSON_AddItemToArray(types, cJSON_CreateString("object"));
        } else {
            cJSON_AddStringToObject(property, "type", "string");
        }
        cJSON_AddStringToObject(property, "description", argument->meaning);
        if (argument->is_needed) {
            cJSON_AddItemToArray(needed, cJSON_CreateString(argument->name));
        }
    }
    cJSON_AddItemToObject(schema, "required", needed);
    return schema;
}

cJSON *tools_list(void) {
    cJSON *list = cJSON_CreateArray();
    for (const struct tool *tool = tools; tool->name != NULL; tool++) {
        cJSON *item = cJSON_CreateObject();
        cJSON_AddStringToObject(item, "name", tool->name);
        cJSON_AddStringToObject(item, "description", tool->meaning);
        cJSON_AddItemToObject(item, "inputSchema", schema_of(tool));
        cJSON_AddItemToArray(list, item);
    }
    return list;
}

/* ---- Files ---- */

static bool write_file(const char *path, const char *content, struct text *out) {
    struct text text = {0}, error = {0};
    mkdir(folder, 0777);
    text_add(&text, "%s\n", content);
    bool is_written = output_write_file(path, &text, &error);
    text_add(out, "%s", is_written ? "" : error.bytes);
    text_free(&text);
    text_free(&error);
    return is_written;
}

/*
 * Builds a path from the title and a hash of the content: "spacelike-scenarios/a-shop-at-noon-1f0c9a3b.json". So a new
 * version never overwrites the scenario of an earlier answer. free() the result.
 */
static char *path_for(const cJSON *scenario, const char *content) {
    const char *title = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(scenario, "title"));
    struct text path = {0};
    text_add(&path, "%s/", folder);
    size_t start = path.length;
    for (; title != NULL && *title != '\0' && path.length < start + 60; title++) {
        bool is_plain = isalnum((unsigned char)*title) != 0;
        if (is_plain || (path.length > start && path.bytes[path.length - 1] != '-')) {
            text_add(&path, "%c", is_plain ? tolower((unsigned char)*title) : '-');
        }
    }
    text_add(&path, "%s-%08x.json", path.length == start ? "scenario" : "", (uint32_t)hash_text(content));
    return path.bytes;
}

/* Returns the path of the scenario; free() it. On failure, adds a message to `out` and returns NULL. */
static char *take_scenario(const cJSON *value, struct text *out) {
    if (cJSON_IsString(value) && value->valuestring[0] != '{') {
        return strdup(value->valuestring);
    }
    cJSON *parsed = cJSON_IsString(value) ? cJSON_Parse(value->valuestring) : NULL;
    const cJSON *scenario = parsed != NULL ? parsed : value;
    char *path = NULL, *content = cJSON_IsObject(scenario) ? cJSON_Print(scenario) : NULL;
    if (content == NULL) {
        text_add(out, "scenario: expected a path, or a scenario as a JSON object\n");
    } else {
        path = path_for(scenario, content);
        if (!write_file(path, content, out)) {
            free(path);
            path = NULL;
        }
    }
    cJSON_free(content);
    cJSON_Delete(parsed);
    return path;
}

/* ---- Calls ---- */

struct words {
    char *words[MOST_ARGUMENTS * 2 + MOST_LIST * 2 + 4];
    size_t count;
    char *scenario;
};

static void add_word(struct words *words, const char *word) {
    if (words->count < sizeof words->words / sizeof words->words[0] - 1) {
        words->words[words->count++] = strdup(word);
    }
}

static void add_option(struct words *words, const struct argument *argument, const char *value) {
    if (argument->option != NULL) {
        add_word(words, argument->option);
    }
    add_word(words, value);
}

static bool add_argument(struct words *words, const struct argument *argument, const cJSON *value, struct text *out) {
    const cJSON *item;
    char *path;
    if (argument->option == NULL && argument->kind != ARGUMENT_HISTORY && cJSON_IsString(value) &&
        value->valuestring[0] == '-') {
        text_add(out, "%s: found \"%s\", which looks like an option; expected %s\n", argument->name, value->valuestring,
                 argument->meaning);
        return false;
    }
    switch (argument->kind) {
    case ARGUMENT_SCENARIO:
        path = take_scenario(value, out);
        if (path == NULL) {
            return false;
        }
        add_word(words, path);
        if (words->scenario == NULL) {
            words->scenario = path;
        } else {
            free(path);
        }
        return true;
    case ARGUMENT_SETTINGS:
        cJSON_ArrayForEach(item, value) {
            if (cJSON_IsString(item)) {
                add_option(words, argument, item->valuestring);
            }
        }
        return true;
    case ARGUMENT_HISTORY: {
        struct text file = {0};
        text_add(&file, "%s/history.edn", folder);
        bool is_written = cJSON_IsString(value) && write_file(file.bytes, value->valuestring, out);
        add_word(words, file.bytes);
        text_free(&file);
        return is_written;
    }
    default:
        if (cJSON_IsNumber(value)) {
            struct text number = {0};
            text_add_json_number(&number, value->valuedouble);
            add_option(words, argument, number.bytes);
            text_free(&number);
            return true;
        }
        if (!cJSON_IsString(value)) {
            text_add(out, "%s: expected %s\n", argument->name, argument->meaning);
            return false;
        }
        add_option(words, argument, value->valuestring);
        return true;
    }
}

static bool add_arguments(struct words *words, const struct tool *tool, const cJSON *arguments, struct text *out) {
    bool is_good = true;
    add_word(words, tool->command);
    for (int i = 0; i < MOST_ARGUMENTS && tool->arguments[i].name != NULL && is_good; i++) {
        const struct argument *argument = &tool->arguments[i];
        const cJSON *value = cJSON_GetObjectItemCaseSensitive(arguments, argument->name);
        if (value != NULL && !cJSON_IsNull(value)) {
            is_good = add_argument(words, argument, value, out);
        } else if (argument->usual != NULL) {
            add_option(words, argument, argument->usual);
        } else if (argument->is_needed) {
            text_add(out, "%s is missing; expected %s\n", argument->name, argument->meaning);
            is_good = false;
        }
    }
    return is_good;
}

/*
 * By default, a hunt checks only what the models guarantee. This adds the checks that the scenario expects, because an
 * assistant wants those too.
 */
static void add_expected_checks(struct words *words) {
    size_t length;
    char *content = read_file("mcp", words->scenario, &length);
    cJSON *root = content != NULL ? cJSON_ParseWithLength(content, length) : NULL;
    const cJSON *item;
    cJSON_ArrayForEach(item, cJSON_GetObjectItemCaseSensitive(root, "expect")) {
        const char *check = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(item, "check"));
        if (check != NULL && !cJSON_HasObjectItem(item, "is")) {
            struct text expected = {0};
            text_add(&expected, "%s holds", check);
            add_word(words, "--expect");
            add_word(words, expected.bytes);
            text_free(&expected);
        }
    }
    cJSON_Delete(root);
    free(content);
}

static bool is_known(const struct tool *tool, const char *name) {
    for (int i = 0; i < MOST_ARGUMENTS && tool->arguments[i].name != NULL; i++) {
        if (strcmp(tool->arguments[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

static bool check_names(const struct tool *tool, const cJSON *arguments, struct text *out) {
    const cJSON *item;
    cJSON_ArrayForEach(item, arguments) {
        if (!is_known(tool, item->string)) {
            text_add(out, "%s: the tool %s has no such argument\n", item->string, tool->name);
            return false;
        }
    }
    return true;
}

/* Keeps only the beginning and the end of a long answer. Explanations have a higher limit. */
static void add_shortened(struct text *out, const struct text *answer, const struct tool *tool) {
    size_t end = ANSWER_BYTES / 4;
    if (answer->length <= (strcmp(tool->name, "explain") == 0 ? EXPLANATION_BYTES : ANSWER_BYTES)) {
        text_add(out, "%s", answer->bytes);
        return;
    }
    text_add(out, "%.*s\n[... %zu characters left out ...]\n%s", ANSWER_BYTES - (int)end, answer->bytes,
             answer->length - ANSWER_BYTES, answer->bytes + answer->length - end);
}

static void add_command(const struct words *words, struct text *out) {
    text_add(out, "\nRepeat it: %sspacelike", program_folder());
    for (size_t i = 0; i < words->count; i++) {
        text_add(out, " ");
        shell_word(out, words->words[i]);
    }
    text_add(out, "\n");
}

static bool show_example(const cJSON *arguments, struct text *out) {
    const char *name = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(arguments, "name"));
    struct text path = {0};
    size_t length;
    text_add(&path, "%s/new/%s.jsonc", scenario_folder(), name != NULL && strchr(name, '/') == NULL ? name : "");
    char *content = read_file("mcp", path.bytes, &length);
    text_add(out, "%s",
             content != NULL ? content : "name: expected web-shop, event-pipeline, job-queue or multi-region-store");
    text_free(&path);
    free(content);
    return content != NULL;
}

bool tools_call(const char *name, const cJSON *arguments, struct text *out) {
    const struct tool *tool = tools;
    struct words words = {0};
    struct text answer = {0};
    while (tool->name != NULL && strcmp(tool->name, name) != 0) {
        tool++;
    }
    if (tool->name == NULL) {
        text_add(out, "there is no tool \"%s\"\n", name);
        return false;
    }
    if (strcmp(name, "example") == 0) {
        return show_example(arguments, out);
    }
    bool is_good = check_names(tool, arguments, out) && add_arguments(&words, tool, arguments, out);
    if (is_good && strcmp(name, "hunt") == 0) {
        add_expected_checks(&words);
    }
    if (is_good) {
        int status = child_run((const char *const *)(uintptr_t)words.words, tool->seconds, &answer);
        is_good = status >= 0 && status != EXIT_INPUT && status != EXIT_OWN_FAULT;
        add_shortened(out, &answer, tool);
        if (is_good && tool->tells_assumed) {
            assumed_add(words.scenario, out);
        }
        add_command(&words, out);
    }
    for (size_t i = 0; i < words.count; i++) {
        free(words.words[i]);
    }
    free(words.scenario);
    text_free(&answer);
    return is_good;
}
