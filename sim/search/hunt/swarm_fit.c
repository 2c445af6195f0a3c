/* Finds parameters under which a model makes the chosen claim, with one of its features on.
 *
 * Independent draws void most claims, and those that remain are mostly claims of a system whose features are off: a
 * store without replicas loses nothing in a failover. So this draws whole sets of parameters until one of them makes
 * the claim and has a given feature, such as replicas or a delay. Only the model's own `claim_stands` and
 * `check_params` are called, so hundreds of sets take no longer than a short part of the run. */
#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/run/checks/claimed.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_FIELDS = 96, MOST_SETS = 500, MOST_FEATURES_TRIED = 3, MOST_OF_A_FEATURE = 4 };

struct fitted_field {
    const struct parameter *parameter;
    int64_t drawn, preset; /* count, time in ns, index of a choice, or 0 and 1 for a flag */
    bool has_to_be_on;     /* the feature that this set switches on */
};

struct fit {
    const struct swarm *swarm;
    const struct system_config *system;
    struct draw draw;
    struct fitted_field fields[MOST_FIELDS];
    uint32_t count;
    char *params; /* the set that is being tried */
};

static int64_t get(const struct parameter *parameter, const void *params) {
    const void *at = (const char *)params + parameter->offset;
    switch (parameter->type) {
    case PARAM_FLAG:
        return *(const bool *)at;
    case PARAM_CHOICE:
        return *(const int32_t *)at;
    default:
        return *(const int64_t *)at;
    }
}

static void put(const struct parameter *parameter, void *params, int64_t value) {
    void *at = (char *)params + parameter->offset;
    switch (parameter->type) {
    case PARAM_FLAG:
        *(bool *)at = value != 0;
        break;
    case PARAM_CHOICE:
        *(int32_t *)at = (int32_t)value;
        break;
    default:
        *(int64_t *)at = value;
    }
}

static uint32_t choices_of(const struct parameter *parameter) {
    uint32_t count = 0;
    while (parameter->choices[count] != NULL) {
        count++;
    }
    return count;
}

static int64_t preset_of(const struct parameter *parameter) {
    int64_t value = 0;
    cJSON *preset = cJSON_Parse(parameter->preset);
    if (parameter->type == PARAM_DURATION) {
        json_read_time(preset, &value);
    } else if (parameter->type == PARAM_CHOICE && cJSON_IsString(preset)) {
        while (parameter->choices[value] != NULL && strcmp(parameter->choices[value], preset->valuestring) != 0) {
            value++;
        }
    } else {
        value = cJSON_IsNumber(preset) ? (int64_t)preset->valuedouble : cJSON_IsTrue(preset);
    }
    cJSON_Delete(preset);
    return value;
}

/* The user's settings stay, and only users switch on deliberate bugs. */
static void list_fields(struct fit *fit) {
    for (const struct parameter *parameter = fit->system->model->parameters;
         parameter != NULL && parameter->name != NULL && fit->count < MOST_FIELDS; parameter++) {
        bool is_free = parameter->type == PARAM_COUNT || parameter->type == PARAM_FLAG ||
                       parameter->type == PARAM_CHOICE || parameter->type == PARAM_DURATION;
        if (is_free && strcmp(parameter->name, "bug") != 0 && strcmp(parameter->name, CLAIMED_DRIFT_PARAMETER) != 0 &&
            !swarm_is_set(fit->swarm, parameter->name)) {
            fit->fields[fit->count++] = (struct fitted_field){
                .parameter = parameter, .drawn = get(parameter, fit->system->params), .preset = preset_of(parameter)};
        }
    }
}

/* A feature that is off by default: a number or time of 0. */
static bool is_feature(const struct fitted_field *field) {
    return field->preset == 0 && (field->parameter->type == PARAM_COUNT || field->parameter->type == PARAM_DURATION);
}

static int64_t draw_on(struct fit *fit, const struct fitted_field *field) {
    const struct parameter *parameter = field->parameter;
    if (parameter->type == PARAM_DURATION) {
        return swarm_draw_delay(fit->swarm, &fit->draw, parameter);
    }
    double most = parameter->high > 0 && parameter->high < MOST_OF_A_FEATURE ? parameter->high : MOST_OF_A_FEATURE;
    return (int64_t)swarm_log_uniform(&fit->draw, 1, most + 1);
}

/* In the quiet time at the end of a run, one working repair would hide that another is broken. So a claim of
 * convergence is also tried without each periodic task that 0 switches off. */
static bool may_be_switched_off(const struct fit *fit, const struct fitted_field *field) {
    const struct parameter *parameter = field->parameter;
    return strcmp(fit->swarm->wanted->check, "convergence") == 0 && parameter->type == PARAM_DURATION &&
           parameter->low == 0 && field->preset > 0;
}

/* Each parameter keeps its drawn value, gets its default, or is drawn again. */
static int64_t draw_value(struct fit *fit, const struct fitted_field *field) {
    const struct parameter *parameter = field->parameter;
    uint64_t which = draw_below(&fit->draw, 3);
    if (which < 2) {
        return which == 0 ? field->drawn : field->preset;
    }
    if (may_be_switched_off(fit, field)) {
        /* A claim that covers crashes may need frequent repairs, because a crash loses what waits for a rare one. */
        const bool repairs_often = fit->swarm->profile->ending == ENDING_RESTS && swarm_chance(&fit->draw, 0.5);
        return repairs_often ? swarm_time(&fit->draw, 30, 50) : 0;
    }
    return parameter->type == PARAM_FLAG     ? (int64_t)draw_below(&fit->draw, 2)
           : parameter->type == PARAM_CHOICE ? (int64_t)draw_below(&fit->draw, choices_of(parameter))
           : is_feature(field)               ? draw_on(fit, field)
                                             : field->drawn;
}

static bool stands(const struct fit *fit) {
    const struct model *model = fit->system->model;
    return (model->check_params == NULL || model->check_params(fit->params, fit->system->nodes) == NULL) &&
           (model->claim_stands == NULL || model->claim_stands(fit->swarm->wanted, fit->params, fit->system->nodes));
}

static bool find_set(struct fit *fit) {
    for (uint32_t set = 0; set < MOST_SETS; set++) {
        for (uint32_t i = 0; i < fit->count; i++) {
            const struct fitted_field *field = &fit->fields[i];
            put(field->parameter, fit->params, field->has_to_be_on ? draw_on(fit, field) : draw_value(fit, field));
        }
        if (stands(fit)) {
            return true;
        }
    }
    return false;
}

static uint32_t choose_feature(struct fit *fit) {
    uint64_t seen = 0;
    uint32_t chosen = UINT32_MAX;
    for (uint32_t i = 0; i < fit->count; i++) {
        chosen = is_feature(&fit->fields[i]) && draw_below(&fit->draw, ++seen) == 0 ? i : chosen;
    }
    return chosen;
}

static cJSON *tell_changes(const struct fit *fit) {
    cJSON *changes = cJSON_CreateObject();
    for (uint32_t i = 0; i < fit->count; i++) {
        const struct parameter *parameter = fit->fields[i].parameter;
        int64_t value = get(parameter, fit->params);
        if (value == fit->fields[i].drawn) {
            continue;
        }
        if (parameter->type == PARAM_DURATION) {
            json_set_time(changes, parameter->name, value);
        } else if (parameter->type == PARAM_CHOICE) {
            cJSON_AddStringToObject(changes, parameter->name, parameter->choices[value]);
        } else if (parameter->type == PARAM_FLAG) {
            cJSON_AddBoolToObject(changes, parameter->name, value != 0);
        } else {
            cJSON_AddNumberToObject(changes, parameter->name, (double)value);
        }
    }
    return changes;
}

bool swarm_fit_claim(struct swarm *swarm, const struct scenario *draft) {
    struct fit fit = {.swarm = swarm, .system = &draft->systems[0], .draw = swarm_topic(swarm, "fit")};
    if (swarm->wanted == NULL || swarm->fitted != NULL || fit.system->params == NULL || swarm_keeps_presets(swarm)) {
        return false;
    }
    size_t bytes = fit.system->model->params_bytes;
    fit.params = memory_new(bytes + 1, 1);
    memcpy(fit.params, fit.system->params, bytes);
    list_fields(&fit);
    bool wants_feature = swarm_chance(&fit.draw, 0.7), was_standing = stands(&fit), is_found = false;
    for (int i = 0; wants_feature && !is_found && i < MOST_FEATURES_TRIED; i++) {
        uint32_t feature = choose_feature(&fit);
        if (feature != UINT32_MAX) {
            fit.fields[feature].has_to_be_on = true;
            is_found = find_set(&fit);
            fit.fields[feature].has_to_be_on = false;
        }
    }
    is_found = is_found || (!was_standing && find_set(&fit));
    swarm->fitted = is_found ? tell_changes(&fit) : NULL;
    free(fit.params);
    return is_found;
}
