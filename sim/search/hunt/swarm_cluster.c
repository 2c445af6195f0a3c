/* The machines, the network and the clients of a drawn scenario. */
#include "sim/base/maths.h"
#include "sim/base/units.h"
#include "sim/format/json.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Parameters of a model ---- */

sim_time swarm_draw_delay(const struct swarm *swarm, struct draw *draw, const struct parameter *parameter) {
    const double shortest_ms = 20, longest_ms = 1000;
    double low = 1e3 * parameter->low, high = 1e3 * parameter->high;
    double from = low > shortest_ms ? low : shortest_ms, to = high > 0 && high < longest_ms ? high : longest_ms;
    return swarm_time(draw, from * swarm->scale, (to > from ? to : from) * swarm->scale);
}

/* One factor scales all durations of a run, so that their relative order is preserved; each also varies a little on its
 * own. A range, from which nodes draw different values to avoid collisions, is often cut to its lower part. A feature
 * that is off by default (0s), such as health checks or a delay, is on in some runs. */
static void draw_duration(const struct swarm *swarm, struct draw *draw, const struct parameter *parameter,
                          bool is_hunted, cJSON *params) {
    cJSON *preset = cJSON_Parse(parameter->preset);
    double factor = swarm->scale * (swarm_chance(draw, 0.5) ? 1 : swarm_log_uniform(draw, 0.6, 1.7));
    bool is_range = cJSON_IsArray(preset);
    double width = is_range && swarm_chance(draw, 0.5) ? swarm_log_uniform(draw, 0.2, 1) : 1, first = 0;
    cJSON *drawn = cJSON_CreateArray();
    const cJSON *item = is_range ? preset->child : preset;
    for (; item != NULL; item = is_range ? item->next : NULL) {
        char text[40];
        int64_t value = 0;
        if (json_read_time(item, &value)) {
            double length = (double)value * factor;
            first = first == 0 ? length : first;
            units_write_duration(text, sizeof text, (sim_time)swarm_round(first + (length - first) * width));
            cJSON_AddItemToArray(drawn, cJSON_CreateString(text));
        }
    }
    if (is_range) {
        cJSON_AddItemToObject(params, parameter->name, drawn);
    } else if (is_hunted && first <= 0 && swarm_chance(draw, 0.3)) {
        json_set_time(params, parameter->name, swarm_draw_delay(swarm, draw, parameter));
        cJSON_Delete(drawn);
    } else {
        cJSON_AddItemToObject(params, parameter->name, cJSON_DetachItemFromArray(drawn, 0));
        cJSON_Delete(drawn);
    }
    cJSON_Delete(preset);
}

/* Usually draws the default, and often the lowest value, at which a pipeline or a batch hides the fewest bugs. A
 * feature that is off by default (0) is switched on with a small number, and small numbers (of replicas, of votes) are
 * sometimes slightly larger. */
static void draw_count(const struct swarm *swarm, struct draw *draw, const struct parameter *parameter, bool is_hunted,
                       cJSON *params) {
    const double small = 16, most_more = 3;
    const double interval = 1e6; /* a count that can be this high is one of operations, as between two snapshots */
    double preset = atof(parameter->preset), value = preset;
    double low = parameter->low >= 1 ? parameter->low : 1;
    double high = preset > 0 ? preset : parameter->high < small ? parameter->high : small;
    if (is_hunted && swarm->profile->copies && parameter->high >= interval && swarm_chance(draw, 0.9)) {
        cJSON_AddNumberToObject(params, parameter->name, (double)(int64_t)swarm_log_uniform(draw, 15, 60));
        return;
    }
    uint64_t drawn = draw_below(draw, 4), which = is_hunted && swarm->profile->is_small ? 1 : drawn;
    if (which == 1 && preset > 0) {
        value = is_hunted && parameter->low == 0 && swarm_chance(draw, 0.3) ? 0 : low;
    } else if ((which == 1 || which == 2) && high > low) {
        value = (double)(int64_t)swarm_log_uniform(draw, low, high + 1);
    } else if (which == 3 && preset > 0 && preset < small && swarm_chance(draw, 0.5)) {
        double more = preset + (double)draw_between(draw, 1, (int64_t)most_more);
        value = more < parameter->high || parameter->high <= parameter->low ? more : parameter->high;
    }
    cJSON_AddNumberToObject(params, parameter->name, value);
}

/* Draws pieces and pages so small that a few values need several of them. */
static void draw_bytes(const struct swarm *swarm, struct draw *draw, const struct parameter *parameter, cJSON *params) {
    char text[40], error[8];
    int64_t preset = 0;
    cJSON *given = cJSON_Parse(parameter->preset);
    bool is_read = cJSON_IsString(given) && units_read_bytes(given->valuestring, &preset, error, sizeof error);
    if (is_read && parameter->low >= 1 && (double)preset > parameter->low &&
        swarm_chance(draw, swarm->profile->is_small ? 1 : 0.2)) {
        double low = parameter->low, most = 16 * low < (double)preset ? 16 * low : (double)preset;
        snprintf(text, sizeof text, "%.0fB",
                 swarm_chance(draw, 0.5) ? low : swarm_round(swarm_log_uniform(draw, low, most)));
        cJSON_AddStringToObject(params, parameter->name, text);
    }
    cJSON_Delete(given);
}

/* Usually keeps the default, because a share means something different in each model. Some runs switch on a feature
 * that is off by default, or the reverse. */
static void draw_share(struct draw *draw, const struct parameter *parameter, bool is_hunted, cJSON *params) {
    double preset = atof(parameter->preset), on = (double)draw_between(draw, 1, 10) / 20;
    if (is_hunted && swarm_chance(draw, 0.4)) {
        cJSON_AddNumberToObject(params, parameter->name, preset > 0 ? parameter->low : on);
    }
}

/* Real numbers are mostly factors, such as a weight or a bound on the load. */
static void draw_real(struct draw *draw, const struct parameter *parameter, bool is_hunted, cJSON *params) {
    double factor = (double)draw_between(draw, 5, 16) / 4;
    bool is_allowed = factor >= parameter->low && (factor <= parameter->high || parameter->high <= parameter->low);
    if (is_hunted && is_allowed && swarm_chance(draw, 0.2)) {
        cJSON_AddNumberToObject(params, parameter->name, factor);
    }
}

static void draw_ranks(const struct swarm *swarm, struct draw *draw, const struct parameter *parameter, bool is_hunted,
                       cJSON *params) {
    if (!is_hunted || !swarm_chance(draw, 0.2)) {
        return;
    }
    cJSON *list = cJSON_AddArrayToObject(params, parameter->name);
    for (int64_t left = draw_between(draw, 1, 3); left > 0; left--) {
        cJSON_AddItemToArray(list, cJSON_CreateNumber((double)draw_between(draw, 1, swarm->systems[0].nodes)));
    }
}

/* Mostly fewer than half of the nodes, which any such parameter accepts. */
static void draw_nodes(const struct swarm *swarm, struct draw *draw, const struct parameter *parameter, bool is_hunted,
                       cJSON *params) {
    const int64_t nodes = swarm->systems[0].nodes;
    if (!is_hunted || !swarm_chance(draw, 0.2)) {
        return;
    }
    if (swarm_chance(draw, 0.25)) {
        cJSON_AddStringToObject(params, parameter->name, "all");
        return;
    }
    cJSON *list = cJSON_AddArrayToObject(params, parameter->name);
    for (int64_t left = draw_between(draw, 1, nodes > 2 ? (nodes - 1) / 2 : 1); left > 0; left--) {
        cJSON_AddItemToArray(list, cJSON_CreateNumber((double)draw_between(draw, 1, nodes)));
    }
}

/* A margin for clock drift is only tested if clocks may drift a lot. */
static void draw_drift_bound(struct swarm *swarm, const struct parameter *parameter, cJSON *params) {
    struct draw draw = swarm_topic(swarm, "drift bound");
    double preset = atof(parameter->preset), high = parameter->high, bound = preset;
    if (swarm->tried == parameter) {
        bound = swarm->tried_value;
    } else if (swarm->edge != NULL) {
        bound = swarm_round(swarm_log_uniform(&draw, high / 4, high));
    } else if (preset > 0 && swarm_chance(&draw, 0.5)) {
        bound = swarm_round(swarm_log_uniform(&draw, preset, high));
    }
    cJSON_AddNumberToObject(params, parameter->name, bound);
    swarm_allow_drift(swarm, bound);
}

static void draw_parameter(const struct swarm *swarm, const struct parameter *parameter, bool is_hunted,
                           cJSON *params) {
    char topic[80] = "parameter ";
    uint32_t choices = 0;
    strncat(topic, parameter->name, sizeof topic - sizeof "parameter ");
    struct draw draw = swarm_topic(swarm, topic);
    switch (parameter->type) {
    case PARAM_DURATION:
    case PARAM_DURATION_RANGE:
    case PARAM_DISTRIBUTION:
        draw_duration(swarm, &draw, parameter, is_hunted, params);
        break;
    case PARAM_COUNT:
        draw_count(swarm, &draw, parameter, is_hunted, params);
        break;
    case PARAM_FLAG:
        cJSON_AddBoolToObject(params, parameter->name,
                              (strcmp(parameter->preset, "true") == 0) != swarm_chance(&draw, 0.4));
        break;
    case PARAM_CHOICE:
        while (parameter->choices[choices] != NULL) {
            choices++;
        }
        cJSON_AddStringToObject(params, parameter->name, parameter->choices[draw_below(&draw, choices)]);
        break;
    case PARAM_BYTES:
        draw_bytes(swarm, &draw, parameter, params);
        break;
    case PARAM_SHARE:
        draw_share(&draw, parameter, is_hunted, params);
        break;
    case PARAM_RANKS:
        draw_ranks(swarm, &draw, parameter, is_hunted, params);
        break;
    case PARAM_NODES:
        draw_nodes(swarm, &draw, parameter, is_hunted, params);
        break;
    case PARAM_REAL:
        draw_real(&draw, parameter, is_hunted, params);
        break;
    }
}

static bool is_promise(const struct model *model, const struct parameter *parameter) {
    const char *const *name = model->promises;
    while (name != NULL && *name != NULL && strcmp(*name, parameter->name) != 0) {
        name++;
    }
    return name != NULL && *name != NULL;
}

bool swarm_keeps_presets(const struct swarm *swarm) {
    return swarm->attempt + 1 == SWARM_MOST_ATTEMPTS;
}

/* In some runs, one duration is much shorter or longer than the others suggest: messages that are redelivered at once,
 * or a cache that outlives everything else. */
static void draw_lone_duration(struct swarm *swarm, const struct model *model, cJSON *params) {
    struct draw draw = swarm_topic(swarm, "lone duration");
    const struct parameter *chosen = NULL;
    uint64_t count = 0;
    sim_time drawn = 0;
    const struct check *wanted = swarm->wanted != NULL ? check_find(swarm->wanted->check) : NULL;
    bool is_fitting = wanted != NULL && swarm_has_to_end(wanted);
    swarm->has_odd_value =
        swarm->tried != NULL && swarm->tried->type != PARAM_CHOICE && swarm->tried->type != PARAM_FLAG;
    if (!swarm_chance(&draw, 0.2) || is_fitting || swarm->tried != NULL || swarm->edge != NULL ||
        swarm->options->boundary != NULL) {
        return;
    }
    for (const struct parameter *each = model->parameters; each != NULL && each->name != NULL; each++) {
        bool is_drawn = each->type == PARAM_DURATION && json_read_time(json_get(params, each->name), &drawn);
        chosen = is_drawn && drawn > 0 && draw_below(&draw, ++count) == 0 ? each : chosen;
    }
    if (chosen == NULL) {
        return;
    }
    json_read_time(json_get(params, chosen->name), &drawn);
    double low = chosen->low * 1e9, high = chosen->high * 1e9;
    double length = (double)drawn *
                    (swarm_chance(&draw, 0.7) ? swarm_log_uniform(&draw, 0.005, 0.5) : swarm_log_uniform(&draw, 2, 10));
    length = length < low ? low : high > 0 && length > high ? high : length;
    const double shortest = 5e6; /* the duration may be a period, and then decides how long the run takes */
    length = length < shortest ? ((double)drawn < shortest ? (double)drawn : shortest) : length;
    json_set_time(params, chosen->name, (sim_time)swarm_round(length));
    swarm->has_odd_value = true;
}

/* False for the hunted model, also if clients call a system in front of it. */
static bool is_dependency(const struct swarm *swarm, const struct model *model) {
    return model != swarm->options->model && (swarm->behind == NULL || model != swarm->behind->model);
}

/* Only the user switches on deliberate bugs, and the user's settings apply to the hunted model, not to its
 * dependencies. Dependencies keep their claims, because the claims of the hunted model rely on them, and their
 * counts, which may not fit their few nodes. */
static cJSON *draw_parameters(struct swarm *swarm, const struct model *model) {
    bool is_hunted = model == swarm->options->model;
    cJSON *params = cJSON_CreateObject();
    struct draw promises = swarm_topic(swarm, "promises");
    bool keeps_promises = !is_hunted || swarm_chance(&promises, swarm->wanted != NULL ? 0.4 : 0.7);
    /* Changing all other parameters voids more claims than changing a few. */
    double share = swarm_chance(&promises, 0.5) ? 1 : 0.3;
    if (is_hunted && swarm->profile->combines) {
        keeps_promises = false;
        share = 1;
    }
    for (const struct parameter *parameter = model->parameters;
         parameter != NULL && parameter->name != NULL && !swarm_keeps_presets(swarm); parameter++) {
        bool is_kept = strcmp(parameter->name, "bug") == 0 ||
                       (is_promise(model, parameter) && (keeps_promises || !swarm_chance(&promises, share)));
        bool is_drift = strcmp(parameter->name, CLAIMED_DRIFT_PARAMETER) == 0;
        bool may_count_nodes = is_dependency(swarm, model) && parameter->type == PARAM_COUNT && !is_drift;
        if (is_kept || may_count_nodes || (is_hunted && swarm_is_set(swarm, parameter->name))) {
            continue;
        }
        if (is_drift) {
            draw_drift_bound(swarm, parameter, params);
        } else {
            draw_parameter(swarm, parameter, is_hunted, params);
        }
    }
    const char *lease = traits_lease_setting(model);
    if (lease != NULL && traits_need_lease(&(struct traits){.model = model, .given = params})) {
        swarm_set_companion(&(struct companion){.params = lease}, params);
    }
    if (is_hunted) {
        draw_lone_duration(swarm, model, params);
        swarm_fit_to_siege(swarm, params);
    }
    const cJSON *item, *fitted = is_hunted ? swarm->fitted : NULL;
    cJSON_ArrayForEach(item, fitted) {
        cJSON_DeleteItemFromObjectCaseSensitive(params, item->string);
        cJSON_AddItemToObject(params, item->string, cJSON_Duplicate(item, true));
    }
    swarm_keep_in_ranges(model, params);
    return params;
}

/* ---- Machines and network ---- */

/* Draws for the system that was added last. Each dependency of the first system has draws of its own. */
static struct draw topic_of_system(const struct swarm *swarm, const char *topic) {
    char own[160];
    if (swarm->system_count > 1) {
        snprintf(own, sizeof own, "%s of %s", topic, swarm->systems[swarm->system_count - 1].name);
    }
    return swarm_topic(swarm, swarm->system_count > 1 ? own : topic);
}

static void draw_clocks(const struct swarm *swarm, cJSON *system, uint32_t nodes) {
    struct draw draw = topic_of_system(swarm, "clocks");
    bool is_certain = swarm_drifts_beyond(swarm) || swarm->edge != NULL;
    if ((!swarm_chance(&draw, 0.5) && !is_certain) || swarm->drift_ppm <= 0) {
        return;
    }
    cJSON *clock = cJSON_AddObjectToObject(system, "clock"), *drifts = cJSON_AddArrayToObject(clock, "drift_ppm"),
          *offsets = cJSON_AddArrayToObject(clock, "offset");
    int64_t most = (int64_t)swarm->drift_ppm;
    bool is_extreme = swarm_chance(&draw, 0.5);
    for (uint32_t i = 0; i < nodes; i++) {
        char text[40];
        int64_t ppm = draw_between(&draw, -most, most);
        ppm = !is_extreme ? ppm : ppm < 0 ? -most : most;
        cJSON_AddItemToArray(drifts, cJSON_CreateNumber((double)ppm));
        units_write_duration(text, sizeof text, draw_between(&draw, -500, 500) * SIM_MILLISECOND);
        cJSON_AddItemToArray(offsets, cJSON_CreateString(text));
    }
}

/* In a few seeds, nodes do not wait for syncs. Machines then keep their power, unless the model tolerates the lost
 * writes. */
static void draw_patience(const struct swarm *swarm, cJSON *disk) {
    struct draw draw = topic_of_system(swarm, "patience");
    const bool may_lose_writes =
        swarm->options->boundary == NULL && swarm->edge == NULL && swarm->profile->ending == ENDING_NONE;
    if (may_lose_writes && swarm_chance(&draw, 0.08)) {
        json_set_time(cJSON_AddObjectToObject(disk, "when"), "every", swarm_time(&draw, 50, 2000));
    }
}

/* Whether the model's defaults fit a single node. */
static bool try_alone(const struct swarm *swarm, const struct model *model) {
    struct text text = {0}, errors = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {\"s\": {\"model\": \"%s\", \"nodes\": 1}}}",
        model->name);
    struct scenario *alone =
        scenario_parse(text.bytes, text.length, "alone.json",
                       &(struct scenario_options){.models = swarm->options->models, .is_draft = true}, &errors);
    bool is_valid = alone != NULL;
    scenario_free(alone);
    text_free(&text);
    text_free(&errors);
    return is_valid;
}

/* The answers so far. Each takes as long as a hundredth of a seed. */
enum { MOST_TRIED = 8 };
static struct {
    const struct model *model;
    bool is_valid;
} tried_alone[MOST_TRIED];

static bool may_be_alone(const struct swarm *swarm, const struct model *model) {
    uint32_t at = 0;
    while (at + 1 < MOST_TRIED && tried_alone[at].model != NULL && tried_alone[at].model != model) {
        at++;
    }
    if (tried_alone[at].model != model) {
        tried_alone[at].model = model;
        tried_alone[at].is_valid = try_alone(swarm, model);
    }
    return tried_alone[at].is_valid;
}

/* A dependency mostly has a single node. It can still be slow, away or unsure of an outcome, but its heartbeats do not
 * take most of the run's time. */
static uint32_t draw_size(const struct swarm *swarm, struct draw *draw, const struct model *model) {
    static const uint32_t sizes[] = {3, 3, 3, 3, 5, 5, 5, 5, 4, 7};
    if (model->is_single) {
        return 1;
    }
    if (is_dependency(swarm, model)) {
        return swarm_chance(draw, 0.8) && may_be_alone(swarm, model) ? 1 : 3;
    }
    const uint32_t spare = swarm_tests_extension(swarm) && !model->has_leader; /* a ring needs a node that can leave */
    if (swarm->profile->has_three_nodes) {
        return 3 + spare;
    }
    return sizes[draw_below(draw, sizeof sizes / sizeof sizes[0])] + spare;
}

static cJSON *draw_system(struct swarm *swarm, cJSON *systems, const char *name, const struct model *model) {
    struct swarm_system *drawn = &swarm->systems[swarm->system_count++];
    *drawn = (struct swarm_system){.name = name, .model = model, .has_leader = model->has_leader};
    struct draw draw = topic_of_system(swarm, "machines");
    drawn->nodes = draw_size(swarm, &draw, model);
    cJSON *system = cJSON_AddObjectToObject(systems, drawn->name);
    cJSON_AddStringToObject(system, "model", model->name);
    cJSON_AddNumberToObject(system, "nodes", drawn->nodes);
    cJSON_AddItemToObject(system, "params", draw_parameters(swarm, model));
    cJSON *disk = cJSON_AddObjectToObject(system, "disk"), *sync = cJSON_AddObjectToObject(disk, "sync");
    draw_patience(swarm, disk);
    sim_time sync_mean = swarm_time(&draw, 0.5 * swarm->scale, 20 * swarm->scale);
    json_set_time(cJSON_AddObjectToObject(sync, "exponential"), "mean", sync_mean);
    swarm->operation_s += (double)sync_mean / 1e9;
    if (swarm_chance(&draw, 0.3)) { /* without service times, slowing a node down has no effect */
        cJSON *service = cJSON_AddObjectToObject(system, "service");
        cJSON *request = cJSON_AddObjectToObject(service, "default");
        json_set_time(cJSON_AddObjectToObject(request, "exponential"), "mean", swarm_time(&draw, 0.02, 0.2));
    }
    draw_clocks(swarm, system, drawn->nodes);
    return system;
}

static bool receives(const struct model *model) {
    const struct model_use *use = model->uses;
    while (use->name != NULL && (use->operations & 1u << OP_RECEIVE) == 0) {
        use++;
    }
    return use->name != NULL;
}

/* A consumer works through its messages in order, and a transaction over several systems needs all of them. So each
 * lost reply would delay them by a whole timeout. */
static void add_use(const struct swarm *swarm, cJSON *uses, const char *name) {
    if (!receives(swarm->options->model) && swarm->options->model->home == NULL) {
        cJSON_AddStringToObject(uses, name, name);
        return;
    }
    struct draw draw = swarm_topic(swarm, "time-outs of uses");
    cJSON *use = cJSON_AddObjectToObject(uses, name), *retries = cJSON_AddObjectToObject(use, "retries");
    cJSON_AddStringToObject(use, "system", name);
    cJSON_AddNumberToObject(retries, "attempts", 10);
    json_set_time(retries, "timeout", swarm_time(&draw, 100 * swarm->scale, 300 * swarm->scale));
    json_set_time(retries, "backoff", swarm_time(&draw, 5, 50));
}

/* Names for dependencies whose number is up to the scenario. A few are enough to represent any number. */
static const char *const open_uses[] = {"one", "two", "three"};

static void draw_use(struct swarm *swarm, cJSON *systems, cJSON *hunted, const char *name, const struct model *used,
                     const struct companion *companion) {
    cJSON *uses = cJSON_GetObjectItemCaseSensitive(hunted, "uses");
    if (swarm->system_count < SWARM_MOST_SYSTEMS) {
        add_use(swarm, uses != NULL ? uses : cJSON_AddObjectToObject(hunted, "uses"), name);
        cJSON *system = draw_system(swarm, systems, name, used);
        if (companion != NULL) {
            swarm_set_companion(companion, cJSON_GetObjectItemCaseSensitive(system, "params"));
        }
    }
}

/* Few drawn parameters would leave such a store the guarantees that its user relies on, so it keeps its defaults. Its
 * nodes outnumber the replicas, and calls get few attempts, so that some keys fail while others do not. */
static void draw_other_use(struct swarm *swarm, cJSON *systems, cJSON *hunted, const char *name,
                           const struct model *used) {
    struct draw draw = swarm_topic(swarm, "attempts of other uses");
    draw_use(swarm, systems, hunted, name, used, NULL);
    cJSON *system = cJSON_GetObjectItemCaseSensitive(systems, name);
    cJSON *use = cJSON_GetObjectItemCaseSensitive(cJSON_GetObjectItemCaseSensitive(hunted, "uses"), name);
    cJSON *retries = cJSON_GetObjectItemCaseSensitive(use, "retries");
    if (system == NULL) {
        return;
    }
    struct swarm_system *drawn = &swarm->systems[swarm->system_count - 1];
    swarm->other = swarm->other != NULL ? swarm->other : drawn;
    drawn->nodes = 5;
    cJSON_ReplaceItemInObjectCaseSensitive(system, "nodes", cJSON_CreateNumber(drawn->nodes));
    cJSON_ReplaceItemInObjectCaseSensitive(system, "params", cJSON_CreateObject());
    cJSON_DeleteItemFromObjectCaseSensitive(system, "clock"); /* it has an entry for each drawn node */
    if (retries != NULL) {
        cJSON_ReplaceItemInObjectCaseSensitive(retries, "attempts",
                                               cJSON_CreateNumber((double)draw_between(&draw, 1, 2)));
    }
}

/* Also draws the dependencies that the model needs, each as a system of its own. */
void swarm_draw_systems(struct swarm *swarm) {
    const struct model *model = swarm->options->model;
    cJSON *systems = cJSON_AddObjectToObject(swarm->root, "systems");
    cJSON *hunted = draw_system(swarm, systems, swarm_hunted_name(model), model);
    const cJSON *params = cJSON_GetObjectItemCaseSensitive(hunted, "params");
    for (const struct model_use *use = model->uses; use != NULL && use->name != NULL; use++) {
        const struct model *other = swarm_choose_other(swarm, use);
        if (other != NULL) {
            draw_other_use(swarm, systems, hunted, use->name, other);
            continue;
        }
        const struct companion *companion;
        const struct model *used = swarm_choose_used(swarm, params, use, &companion);
        bool is_open = strcmp(use->name, "*") == 0;
        for (uint32_t i = 0; used != NULL && i < (is_open ? sizeof open_uses / sizeof open_uses[0] : 1); i++) {
            draw_use(swarm, systems, hunted, is_open ? open_uses[i] : use->name, used, companion);
        }
    }
}

/* A consumer has many requests in flight, and each waits its turn at a dependency that handles one at a time. A
 * consumer that retries before its turn would keep the dependency busy with duplicates forever. */
static void leave_time_for_turns(const struct swarm *swarm) {
    const double turns = 32;
    sim_time least = (sim_time)swarm_round(turns * swarm->operation_s * 1e9), timeout = 0;
    const cJSON *systems = cJSON_GetObjectItemCaseSensitive(swarm->root, "systems"), *use;
    const cJSON *uses = json_get(cJSON_GetObjectItemCaseSensitive(systems, swarm->systems[0].name), "uses");
    bool has_many = (swarm->options->model->operations & 1u << OP_LOAD) != 0;
    cJSON_ArrayForEach(use, uses) {
        cJSON *retries = cJSON_GetObjectItemCaseSensitive(use, "retries");
        if (has_many && json_read_time(json_get(retries, "timeout"), &timeout) && timeout < least) {
            json_set_time(retries, "timeout", least);
        }
    }
}

void swarm_draw_network(struct swarm *swarm) {
    static const double chances[] = {0, 0, 0.01, 0.05}, doubles[] = {0, 0, 0.02, 0.1};
    struct draw draw = swarm_topic(swarm, "network");
    cJSON *network = cJSON_AddObjectToObject(swarm->root, "network");
    cJSON *latency = cJSON_AddObjectToObject(network, "latency");
    cJSON *shape = cJSON_AddObjectToObject(latency, "lognormal");
    sim_time median = swarm_time(&draw, 0.3 * swarm->scale, 8 * swarm->scale);
    double sigma = swarm_chance(&draw, 0.5) ? 0.3 : 1.2;
    json_set_time(shape, "median", median);
    cJSON_AddNumberToObject(shape, "sigma", sigma);
    swarm->operation_s += 2 * (double)median / 1e9 * maths_exp(sigma * sigma / 2);
    uint64_t kinds =
        swarm_lingers(swarm->options->model) ? 3 : 4; /* a long silence must be real, not a series of lost messages */
    double loss = chances[draw_below(&draw, kinds)], duplicate = doubles[draw_below(&draw, 4)];
    /* A message is certainly stuck only if nothing else explains the delay: a lost reply may have carried it. */
    cJSON_AddNumberToObject(network, "loss", swarm_is_patient(swarm) ? 0 : loss);
    cJSON_AddNumberToObject(network, "duplicate", swarm_is_patient(swarm) ? 0 : duplicate);
    leave_time_for_turns(swarm);
}
