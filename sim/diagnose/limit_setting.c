#include "sim/diagnose/limit_setting.h"

#include "sim/scenario/common_name.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/product_setting.h"

#include <assert.h>
#include <stdio.h>

#define LARGEST_VALUE (INT64_C(1) << 52)

/* ---- Parameters ---- */

static bool is_given(const struct product *product, const cJSON *translations, const char *system, const char *name) {
    struct named_setting setting;
    for (const cJSON *it = translations != NULL ? translations->child : NULL; it != NULL; it = it->next) {
        if (text_is_same(json_get(it, "system")->valuestring, system) &&
            product_setting_find(product, json_get(it, "setting")->valuestring, &setting) &&
            text_is_same(setting.name, name)) {
            return true;
        }
    }
    return false;
}

/* An amount needs a formula. A row with one value of it only says how the product works. */
static bool decides(const struct product *product, const struct product_setting *row, const char *parameter,
                    bool is_amount) {
    char name[FORMULA_NAME_BYTES];
    struct named_setting setting;
    if (row->rule != NULL && row->rule->formula != NULL && formula_assigns(row->rule->formula, parameter)) {
        return true;
    }
    return !is_amount && row->params != NULL && strstr(row->params, phrase_of("\"%s\":", parameter).text) != NULL &&
           product_setting_find(product, product_row_name(row, name), &setting) && setting.is_settable;
}

/* Several settings can decide one parameter. The one that the scenario gives comes first. */
static void name_in_product(const struct product *product, const cJSON *translations, const char *system,
                            const char *parameter, bool is_amount, struct limit_setting *setting) {
    bool is_named = false;
    for (const struct product_setting *row = NULL; (row = product_next_row(product, NULL, row)) != NULL;) {
        char name[FORMULA_NAME_BYTES];
        if (!decides(product, row, parameter, is_amount)) {
            continue;
        }
        const bool is_written = is_given(product, translations, system, product_row_name(row, name));
        if (!is_named || is_written) {
            snprintf(setting->name, sizeof setting->name, "%.*s", (int)sizeof setting->name - 1, name);
        }
        setting->is_written = setting->is_written || is_written;
        is_named = true;
    }
}

static bool read_value(const struct system_config *system, const struct parameter *parameter,
                       struct limit_setting *setting) {
    const bool is_time = parameter->type == PARAM_DURATION || parameter->type == PARAM_DURATION_RANGE;
    if (!is_time && parameter->type != PARAM_COUNT && parameter->type != PARAM_BYTES) {
        return false;
    }
    const int64_t *value = (const void *)((const char *)system->params + parameter->offset);
    const double high = parameter->high * (is_time ? 1e9 : 1);
    setting->unit = is_time ? UNIT_SECONDS : parameter->type == PARAM_BYTES ? UNIT_BYTES : UNIT_COUNT;
    setting->value = value[0];
    setting->range_end = parameter->type == PARAM_DURATION_RANGE ? value[1] : 0;
    setting->most = parameter->low < parameter->high && high < (double)LARGEST_VALUE ? (int64_t)high : LARGEST_VALUE;
    return true;
}

static const cJSON *system_in(const cJSON *root, const struct system_config *system) {
    return json_get(json_get(root, "systems"), system->name);
}

static bool find_parameter(const struct scenario *scenario, const cJSON *written, const struct limit_hits *hits,
                           struct limit_setting *setting) {
    const struct system_config *system = &scenario->systems[hits->owner];
    const struct parameter *parameter = traits_parameter(system->model, hits->parameter);
    if (parameter == NULL || !read_value(system, parameter, setting)) {
        return false;
    }
    cJSON *resolved = cJSON_Parse(scenario->resolved);
    const char *model = system->model->name;
    const cJSON *params = json_get(system_in(written, system), "params");
    const cJSON *given = common_name_given(params, model, parameter->name);
    const cJSON *kept = common_name_given(json_get(system_in(resolved, system), "params"), model, parameter->name);
    const struct product *product = like_product(system_in(resolved, system));
    setting->path = phrase_of("systems.%s.params.%s", system->name, kept != NULL ? kept->string : parameter->name);
    setting->owner = scenario->system_count > 1 ? phrase_of("%s's ", system->name) : (struct phrase){""};
    setting->is_written = given != NULL;
    if (given != NULL || product == NULL) {
        snprintf(setting->name, sizeof setting->name, "%s", given != NULL ? given->string : parameter->name);
    }
    if (product != NULL) {
        name_in_product(product, json_get(written, "translations"), system->name, parameter->name, true, setting);
    }
    cJSON_Delete(resolved);
    return setting->name[0] != '\0';
}

struct phrase limit_setting_name(const struct scenario *scenario, const struct system_config *system,
                                 const char *parameter, bool *is_written) {
    struct limit_setting setting = {.value = 0};
    cJSON *written = cJSON_Parse(scenario->designs.written), *resolved = cJSON_Parse(scenario->resolved);
    const struct product *product = like_product(system_in(resolved, system));
    const cJSON *given =
        common_name_given(json_get(system_in(written, system), "params"), system->model->name, parameter);
    if (given != NULL || product == NULL) {
        snprintf(setting.name, sizeof setting.name, "%s", given != NULL ? given->string : parameter);
    }
    if (product != NULL) {
        name_in_product(product, json_get(written, "translations"), system->name, parameter, false, &setting);
    }
    *is_written = setting.is_written || given != NULL;
    cJSON_Delete(written);
    cJSON_Delete(resolved);
    return phrase_of("%s", setting.name);
}

/* ---- Clients ---- */

static void find_of_clients(const struct scenario *scenario, const cJSON *written, const struct limit_hits *hits,
                            struct limit_setting *setting) {
    enum { MOST_ATTEMPTS = 100 };
    const char *name = scenario->workloads[hits->owner].name, *dot = strchr(hits->parameter, '.');
    const cJSON *workload = cJSON_GetArrayItem(json_get(written, "workloads"), (int)hits->owner);
    const bool is_count = text_is_same(hits->parameter, "retries.attempts");
    snprintf(setting->name, sizeof setting->name, "%s", hits->parameter);
    setting->path = phrase_of("workload%s%s.%s", name[0] != '\0' ? "s." : "", name, hits->parameter);
    setting->owner = name[0] != '\0' ? phrase_of("%s's ", name) : phrase_of("the clients' ");
    setting->unit = is_count ? UNIT_COUNT : UNIT_SECONDS;
    setting->value = hits->allowed;
    setting->most = is_count ? MOST_ATTEMPTS : scenario->duration;
    setting->is_written =
        (dot != NULL ? json_get(json_get(workload, "retries"), dot + 1) : json_get(workload, hits->parameter)) != NULL;
}

bool limit_setting_find(const struct scenario *scenario, const struct limit_hits *hits, struct limit_setting *setting) {
    assert(hits->kind != HIT_RETRIED);
    cJSON *written = cJSON_Parse(scenario->designs.written);
    bool is_found = true;
    *setting = (struct limit_setting){.value = 0};
    if (hits->kind == HIT_BY_CLIENT) {
        find_of_clients(scenario, written, hits, setting);
    } else {
        is_found = find_parameter(scenario, written, hits, setting);
    }
    cJSON_Delete(written);
    return is_found;
}

/* ---- Words ---- */

struct phrase limit_setting_write(const struct limit_setting *setting, int64_t value) {
    const char *path = setting->path.text;
    if (setting->range_end > 0) {
        const double end =
            (double)value * (setting->value > 0 ? (double)setting->range_end / (double)setting->value : 2);
        return phrase_of("%s=[\"%lldns\",\"%.0fns\"]", path, (long long)value, end);
    }
    const char *unit = setting->unit == UNIT_SECONDS ? "ns" : setting->unit == UNIT_BYTES ? "B" : "";
    return phrase_of("%s=%lld%s", path, (long long)value, unit);
}
