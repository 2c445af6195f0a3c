#include "sim/scenario/model_traits.h"

#include "sim/base/text.h"
#include "sim/scenario/common_name.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORD_BYTES = 128 };

/* For a model that declares nothing, as released plug-ins do. */
static const struct model_trait usual_traits[] = {
    {TRAIT_READS_NEARBY, NULL, "reads=any|bounded|session|quorum|local|sync|craq"},
    {TRAIT_READS_NEARBY, NULL, "follower_reads=true"},
    {TRAIT_READS_BY_LEASE, NULL, "reads=lease"},
    {TRAIT_NONE, NULL, NULL}};

const struct parameter *traits_parameter(const struct model *model, const char *name) {
    const char *own = common_name_own(model->name, name);
    for (const struct parameter *it = model->parameters; it != NULL && it->name != NULL; it++) {
        if (text_is_same(it->name, name) || text_is_same(it->name, own)) {
            return it;
        }
    }
    return NULL;
}

int64_t traits_integer(const struct system_config *system, const char *name) {
    const struct parameter *parameter = traits_parameter(system->model, name);
    int64_t value = 0;
    if (parameter != NULL) {
        memcpy(&value, (const char *)system->params + parameter->offset, sizeof value);
    }
    return value;
}

const cJSON *traits_given(const struct traits *traits, const char *name) {
    const struct parameter *own = traits_parameter(traits->model, name);
    return own != NULL ? common_name_given(traits->given, traits->model->name, own->name) : NULL;
}

static void write_read_value(const struct parameter *parameter, const void *params, char value[WORD_BYTES]) {
    const void *at = (const char *)params + parameter->offset;
    if (parameter->type == PARAM_CHOICE) {
        snprintf(value, WORD_BYTES, "%s", parameter->choices[*(const int32_t *)at]);
    } else if (parameter->type == PARAM_FLAG) {
        snprintf(value, WORD_BYTES, "%s", *(const bool *)at ? "true" : "false");
    } else if (parameter->type == PARAM_COUNT) {
        snprintf(value, WORD_BYTES, "%lld", (long long)*(const int64_t *)at);
    } else if (parameter->type == PARAM_NODES) {
        snprintf(value, WORD_BYTES, "%d", *(const uint64_t *)at != 0);
    }
}

/* A choice, a flag or a count as a word, and a set of nodes as 0 if it is empty or else 1; "" for anything else. */
static void write_value(const struct traits *traits, const char *name, char value[WORD_BYTES]) {
    const struct parameter *parameter = traits_parameter(traits->model, name);
    value[0] = '\0';
    if (parameter == NULL) {
        if (strcmp(name, "copies") == 0) {
            snprintf(value, WORD_BYTES, "%u", traits->copies);
        } else if (isdigit((unsigned char)name[0])) {
            snprintf(value, WORD_BYTES, "%s", name);
        }
        return;
    }
    if (traits->params != NULL) {
        write_read_value(parameter, traits->params, value);
        return;
    }
    cJSON *preset = cJSON_Parse(parameter->preset);
    const cJSON *item = traits_given(traits, name) != NULL ? traits_given(traits, name) : preset;
    if (parameter->type == PARAM_NODES) {
        snprintf(value, WORD_BYTES, "%d", item != NULL && (!cJSON_IsArray(item) || item->child != NULL));
    } else if (cJSON_IsString(item)) {
        snprintf(value, WORD_BYTES, "%s", item->valuestring);
    } else if (cJSON_IsBool(item)) {
        snprintf(value, WORD_BYTES, "%s", cJSON_IsTrue(item) ? "true" : "false");
    } else if (cJSON_IsNumber(item)) {
        snprintf(value, WORD_BYTES, "%.0f", item->valuedouble);
    }
    cJSON_Delete(preset);
}

/* `term` is "name=one|other", or "name<other" for two counts or numbers. This changes it. */
static bool is_met(const struct traits *traits, char *term) {
    char *right = term + strcspn(term, "=<"), value[WORD_BYTES], other[WORD_BYTES];
    const char relation = *right;
    if (relation == '\0') {
        return false;
    }
    *right++ = '\0';
    write_value(traits, term, value);
    if (relation == '<') {
        write_value(traits, right, other);
        return strtod(value, NULL) < strtod(other, NULL);
    }
    for (char *bar = strchr(right, '|'); bar != NULL; bar = strchr(bar, '|')) {
        *bar = ' ';
    }
    return value[0] != '\0' && text_has_word(right, value);
}

bool traits_apply(const struct traits *traits, const char *when) {
    for (const char *at = when; at != NULL && *at != '\0'; at += strspn(at, " ")) {
        char term[WORD_BYTES];
        const size_t length = strcspn(at, " ");
        snprintf(term, sizeof term, "%.*s", (int)length, at);
        if (!is_met(traits, term)) {
            return false;
        }
        at += length;
    }
    return true;
}

const struct model_trait *traits_next(const struct traits *traits, enum trait_kind kind,
                                      const struct model_trait *before) {
    const struct model_trait *first = traits->model->traits != NULL ? traits->model->traits : usual_traits;
    for (const struct model_trait *it = before != NULL ? before + 1 : first; it->kind != TRAIT_NONE; it++) {
        if (it->kind == kind && traits_apply(traits, it->when)) {
            return it;
        }
    }
    return NULL;
}

bool traits_have(const struct traits *traits, enum trait_kind kind) {
    return traits_next(traits, kind, NULL) != NULL;
}

sim_time traits_first_election(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    const struct model_trait *trait = traits_next(&traits, TRAIT_FIRST_ELECTION, NULL);
    return trait != NULL ? traits_integer(system, trait->parameter) : 0;
}

bool traits_need_lease(const struct traits *traits) {
    const struct model_trait *holders = traits_next(traits, TRAIT_READ_LEASES, NULL);
    char value[WORD_BYTES] = "";
    if (holders != NULL && holders->parameter != NULL) {
        write_value(traits, holders->parameter, value);
    }
    return strcmp(value, "1") == 0 || traits_have(traits, TRAIT_STALENESS_BOUND);
}

const char *traits_lease_setting(const struct model *model) {
    for (const struct model_trait *it = model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        if (it->kind == TRAIT_READS_BY_LEASE) {
            return it->when;
        }
    }
    return NULL;
}

int64_t traits_write_count(const struct system_config *system) {
    const int64_t w = traits_integer(system, "w"), least = traits_integer(system, "least_w");
    const int64_t count = least >= 0 ? least : traits_integer(system, "n") / 2 + 1;
    return w > count ? w : count;
}

uint32_t count_copies(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    const struct model_trait *replicas = traits_next(&traits, TRAIT_REPLICAS, NULL);
    if (replicas != NULL) {
        return (uint32_t)traits_integer(system, replicas->parameter);
    }
    return traits_have(&traits, TRAIT_COPIES) ? system->nodes - (uint32_t)traits_integer(system, "arbiters") : 0;
}
