#include "sim/scenario/explain/controls.h"

#include "sim/base/units.h"
#include "sim/format/json.h"
#include "sim/scenario/explain/slider.h"

#include <stdio.h>
#include <string.h>

enum { PATH_BYTES = 256 };

struct control {
    const char *path, *group, *label, *kind, *meaning;
    const char *value; /* JSON */
    bool is_set;
    const struct parameter *limits; /* NULL: only the limits of its kind apply */
};

struct controls {
    struct text *out;
    uint32_t count;
};

/* ---- Writing ---- */

static void add_member(struct text *out, const char *key, const char *value) {
    text_add(out, ", \"%s\": ", key);
    text_add_json(out, value);
}

/* Turns "election_timeout" into "election timeout". */
static void add_label(struct text *out, const char *name) {
    struct text words = {0};
    for (; *name != '\0'; name++) {
        text_add_bytes(&words, *name == '_' ? " " : name, 1);
    }
    add_member(out, "label", words.bytes);
    text_free(&words);
}

static void add_limits(struct text *out, const struct parameter *limits) {
    if (limits->low != 0 || limits->high != 0) { /* durations in seconds */
        text_add(out, ", \"low\": ");
        text_add_json_number(out, limits->low);
        if (limits->high >= limits->low) {
            text_add(out, ", \"high\": ");
            text_add_json_number(out, limits->high);
        }
    }
    if (limits->type == PARAM_CHOICE) {
        text_add(out, ", \"choices\": [");
        for (size_t i = 0; limits->choices[i] != NULL; i++) {
            text_add(out, i > 0 ? ", " : "");
            text_add_json(out, limits->choices[i]);
        }
        text_add(out, "]");
    }
}

static void add_steps(struct text *out, const struct control *control) {
    struct text steps = {0};
    cJSON *value = cJSON_Parse(control->value);
    bool is_choice = control->limits != NULL && control->limits->type == PARAM_CHOICE; /* "2pc" */
    if (!is_choice && steps_add(control->kind, value, control->limits, &steps)) {
        text_add(out, ", \"steps\": %s", steps.bytes);
    }
    text_free(&steps);
    cJSON_Delete(value);
}

static void add_control(struct controls *controls, const struct control *control) {
    struct text *out = controls->out;
    text_add(out, "%s{\"path\": ", controls->count++ > 0 ? ",\n " : "");
    text_add_json(out, control->path);
    add_member(out, "group", control->group);
    add_label(out, control->label);
    add_member(out, "kind", control->kind);
    text_add(out, ", \"value\": %s, \"is_set\": %s", control->value, control->is_set ? "true" : "false");
    if (control->limits != NULL) {
        add_limits(out, control->limits);
    }
    add_steps(out, control);
    if (control->meaning != NULL) {
        add_member(out, "meaning", control->meaning);
    }
    text_add(out, "}");
}

/* Adds a control for a key, if the scenario's text sets it. */
static void add_present(struct controls *controls, const cJSON *object, const char *key, struct control control) {
    const cJSON *item = json_get(object, key);
    if (item == NULL || cJSON_IsObject(item)) {
        return;
    }
    struct text value = {0};
    json_print(item, &value);
    control.label = key;
    control.value = value.bytes;
    control.is_set = true;
    add_control(controls, &control);
    text_free(&value);
}

/* ---- The controls of a scenario ---- */

static const struct model *model_named(const struct model_list *models, const char *name) {
    for (uint32_t i = 0; i < models->count; i++) {
        if (strcmp(models->models[i]->name, name) == 0) {
            return models->models[i];
        }
    }
    return NULL;
}

static const char *kind_of(const struct parameter *parameter) {
    static const char *const kinds[] = {
        [PARAM_COUNT] = "count",
        [PARAM_REAL] = "real",
        [PARAM_SHARE] = "share",
        [PARAM_FLAG] = "flag",
        [PARAM_CHOICE] = "choice",
        [PARAM_DURATION] = "duration",
        [PARAM_BYTES] = "bytes",
        [PARAM_DURATION_RANGE] = "duration range",
        [PARAM_DISTRIBUTION] = "distribution",
    };
    return kinds[parameter->type];
}

/* Adds the parameters that the scenario sets, or, without `are_set`, those that it does not set. Skips `bug`, which is
 * for hunts. */
static void add_parameters(struct controls *controls, const cJSON *system, const struct model *model, bool are_set) {
    const cJSON *set = json_get(system, "params");
    for (const struct parameter *parameter = model->parameters; parameter != NULL && parameter->name != NULL;
         parameter++) {
        const cJSON *item = set != NULL ? json_get(set, parameter->name) : NULL;
        if ((item != NULL) != are_set || strcmp(parameter->name, "bug") == 0 || cJSON_IsObject(item) ||
            (item == NULL && parameter->preset == NULL)) {
            continue;
        }
        char path[PATH_BYTES];
        struct text value = {0};
        snprintf(path, sizeof path, "systems.%s.params.%s", system->string, parameter->name);
        if (item != NULL) {
            json_print(item, &value);
        } else {
            text_add(&value, "%s", parameter->preset);
        }
        add_control(controls, &(struct control){.path = path,
                                                .group = system->string,
                                                .label = parameter->name,
                                                .kind = kind_of(parameter),
                                                .meaning = parameter->meaning,
                                                .value = value.bytes,
                                                .is_set = are_set,
                                                .limits = parameter});
        text_free(&value);
    }
}

static void add_systems(struct controls *controls, const cJSON *root, const struct model_list *models, bool are_set) {
    const cJSON *system = NULL;
    cJSON_ArrayForEach(system, json_get(root, "systems")) {
        const cJSON *name = json_get(system, "model");
        const struct model *model = cJSON_IsString(name) ? model_named(models, name->valuestring) : NULL;
        if (model == NULL) {
            continue;
        }
        char path[PATH_BYTES];
        snprintf(path, sizeof path, "systems.%s.nodes", system->string);
        if (are_set) {
            add_present(controls, system, "nodes",
                        (struct control){.path = path, .group = system->string, .kind = "count"});
        }
        add_parameters(controls, system, model, are_set);
    }
}

/* Adds the control for the load: the arrival rate, or the number of closed-loop clients. */
static void add_load(struct controls *controls, const cJSON *workload, const char *at, const char *group) {
    const cJSON *arrivals = json_get(workload, "arrivals");
    char path[PATH_BYTES];
    for (const cJSON *kind = cJSON_IsObject(arrivals) ? arrivals->child : NULL; kind != NULL; kind = kind->next) {
        snprintf(path, sizeof path, "%s.arrivals.%s", at, kind->string);
        if (cJSON_IsString(kind) && strstr(kind->valuestring, "/") != NULL) {
            struct text value = {0};
            text_add_json(&value, kind->valuestring);
            add_control(controls, &(struct control){.path = path,
                                                    .group = group,
                                                    .label = "operations",
                                                    .kind = "rate",
                                                    .value = value.bytes,
                                                    .is_set = true});
            text_free(&value);
        }
    }
    static const struct { const char *key, *kind; } keys[] = {{"clients", "count"}, {"deadline", "duration"}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        snprintf(path, sizeof path, "%s.%s", at, keys[i].key);
        add_present(controls, workload, keys[i].key,
                    (struct control){.path = path, .group = group, .kind = keys[i].kind});
    }
}

static void add_loads(struct controls *controls, const cJSON *root) {
    const cJSON *workload = NULL;
    if (json_get(root, "workload") != NULL) {
        add_load(controls, json_get(root, "workload"), "workload", "clients");
    }
    cJSON_ArrayForEach(workload, json_get(root, "workloads")) {
        char path[PATH_BYTES];
        snprintf(path, sizeof path, "workloads.%s", workload->string);
        add_load(controls, workload, path, workload->string);
    }
}

/* Adds the duration that scales a distribution: the median in {"lognormal": {"median": "0.5ms", "sigma": 0.3}}. */
static void add_latency(struct controls *controls, const cJSON *latency) {
    struct text path = {0}, value = {0};
    text_add(&path, "network.latency");
    while (cJSON_IsObject(latency)) {
        latency = latency->child;
        while (latency != NULL && cJSON_IsNumber(latency)) {
            latency = latency->next;
        }
        if (latency != NULL) {
            text_add(&path, ".%s", latency->string);
        }
    }
    if (cJSON_IsString(latency)) {
        text_add_json(&value, latency->valuestring);
        add_control(controls, &(struct control){.path = path.bytes,
                                                .group = "network",
                                                .label = "latency",
                                                .kind = "duration",
                                                .value = value.bytes,
                                                .is_set = true});
    }
    text_free(&path);
    text_free(&value);
}

static void add_faults(struct controls *controls, const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault_config *fault = &scenario->faults[i];
        char path[PATH_BYTES], at[32];
        struct text label = {0};
        snprintf(path, sizeof path, "faults.%u", i);
        if (!fault_is_random(fault)) {
            text_add(&label, "%s: ", units_write_duration(at, sizeof at, fault->at));
        }
        text_add(&label, "%s", fault->name);
        add_control(controls, &(struct control){.path = path,
                                                .group = "faults",
                                                .label = label.bytes,
                                                .kind = "fault",
                                                .value = "true",
                                                .is_set = true});
        text_free(&label);
    }
}

void scenario_controls(const struct scenario *scenario, const struct model_list *models, struct text *out) {
    struct controls controls = {.out = out};
    cJSON *root = cJSON_Parse(scenario->resolved);
    const cJSON *network = json_get(root, "network");
    text_add(out, "[");
    add_systems(&controls, root, models, true);
    add_loads(&controls, root);
    if (network != NULL) {
        add_latency(&controls, json_get(network, "latency"));
        add_present(&controls, network, "loss",
                    (struct control){.path = "network.loss", .group = "network", .kind = "share"});
    }
    add_faults(&controls, scenario);
    add_systems(&controls, root, models, false);
    text_add(out, "]");
    cJSON_Delete(root);
}
