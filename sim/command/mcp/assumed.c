#include "sim/command/mcp/assumed.h"

#include "sim/command/base/command.h"
#include "sim/scenario/common_name.h"
#include "sim/scenario/like.h"

#include <cjson/cJSON.h>
#include <string.h>

static void add(struct text *out, const char *path, const char *value) {
    text_add(out, "%s%s=%s", out->length > 0 ? ", " : "", path, value);
}

/* A feature that is off by default needs no mention. */
static bool is_off(const char *preset) {
    static const char *const off[] = {"0", "\"0s\"", "\"0B\"", "\"none\"", "\"never\"", "false"};
    for (size_t i = 0; i < sizeof off / sizeof off[0]; i++) {
        if (strcmp(preset, off[i]) == 0) {
            return true;
        }
    }
    return false;
}

static void add_parameters(const struct system_config *system, const cJSON *given, struct text *out) {
    const cJSON *params = cJSON_GetObjectItemCaseSensitive(given, "params");
    for (const struct parameter *it = system->model->parameters; it != NULL && it->name != NULL; it++) {
        if (it->preset != NULL && !is_off(it->preset) && strcmp(it->name, "bug") != 0 &&
            common_name_given(params, system->model->name, it->name) == NULL) {
            struct text path = {0};
            text_add(&path, "%s.params.%s", system->name, it->name);
            add(out, path.bytes, it->preset);
            text_free(&path);
        }
    }
}

/* Adds the settings, other than model parameters, that affect results most. */
static void add_common(const cJSON *root, struct text *out) {
    static const struct {
        const char *part, *key, *value;
    } common[] = {{"network", "latency", "0.5 ms"},
                  {"network", "loss", "0"},
                  {"workload", "deadline", "1 s"},
                  {"workload", "retries", "none"}};
    for (size_t i = 0; i < sizeof common / sizeof common[0]; i++) {
        const cJSON *part = cJSON_GetObjectItemCaseSensitive(root, common[i].part);
        if (!cJSON_HasObjectItem(part, common[i].key) && (part != NULL || strcmp(common[i].part, "network") == 0)) {
            struct text path = {0};
            text_add(&path, "%s.%s", common[i].part, common[i].key);
            add(out, path.bytes, common[i].value);
            text_free(&path);
        }
    }
}

void assumed_add(const char *path, struct text *out) {
    struct text errors = {0}, found = {0};
    const struct scenario_options reading = {.models = built_in_models()};
    struct scenario *scenario = scenario_read(path, &reading, &errors);
    cJSON *root = scenario != NULL ? like_parse(scenario->resolved) : NULL;
    if (root != NULL) {
        add_common(root, &found);
        const cJSON *systems = cJSON_GetObjectItemCaseSensitive(root, "systems");
        for (uint32_t i = 0; i < scenario->system_count; i++) {
            const struct system_config *system = &scenario->systems[i];
            const cJSON *given = cJSON_GetObjectItemCaseSensitive(systems, system->name);
            if (!cJSON_HasObjectItem(given, "cores")) {
                struct text name = {0};
                text_add(&name, "%s.cores", system->name);
                add(&found, name.bytes, "1");
                text_free(&name);
            }
            if (!cJSON_HasObjectItem(given, "service")) {
                struct text name = {0};
                text_add(&name, "%s.service", system->name);
                add(&found, name.bytes, "0 ms");
                text_free(&name);
            }
            add_parameters(system, given, &found);
        }
    }
    if (found.length > 0) {
        text_add(out, "\nAssumed, because the scenario does not say: %s\n", found.bytes);
    }
    cJSON_Delete(root);
    scenario_free(scenario);
    text_free(&found);
    text_free(&errors);
}
