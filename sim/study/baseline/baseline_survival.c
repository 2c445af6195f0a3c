/* What a design survives, in a baseline. It stores how many nodes, zones and regions may be lost, and how many are
 * fatal, but not their names. So a design may move to a place that is as safe. */
#include "sim/study/baseline/baseline_internal.h"

#include "sim/analysis/survival/survival.h"
#include "sim/report/design/survival_words.h"

#include <math.h>

static const char *const kind_names[ACCESS_COUNT] = {"reads", "writes"};

void baseline_put_survival(struct json_writer *json, const struct scenario *scenario) {
    const struct survival survival = survival_of(scenario);
    const struct survival_marks marks = survival_marks_of(&survival);
    json_begin_object(json, "survives");
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (marks.is_known[access]) {
            json_begin_object(json, kind_names[access]);
            for (int mark = 0; mark < SURVIVAL_MARKS; mark++) {
                json_put_count(json, survival_mark_names[mark], marks.counts[access][mark]);
            }
            json_end(json);
        }
    }
    json_put_bool(json, "placed", marks.has_places);
    json_put_bool(json, "can_lose_writes", marks.can_lose_writes);
    json_put_bool(json, "tight_deadline", marks.has_tight_deadline);
    json_put_string(json, "words", survival_words(scenario, &survival).text);
    json_end(json);
}

bool baseline_check_survival(struct stored_json *stored, const cJSON *scenario) {
    const cJSON *survives = json_get(scenario, "survives");
    if (survives != NULL && (!cJSON_IsObject(survives) || !cJSON_IsString(json_get(survives, "words")))) {
        return stored_json_fail(stored, scenario, survives, "\"survives\", an object with \"words\"");
    }
    for (int i = 0; i < ACCESS_COUNT * SURVIVAL_MARKS; i++) {
        const cJSON *kind = json_get(survives, kind_names[i / SURVIVAL_MARKS]);
        const cJSON *count = cJSON_IsObject(kind) ? json_get(kind, survival_mark_names[i % SURVIVAL_MARKS]) : NULL;
        const double value = cJSON_GetNumberValue(count);
        if (kind != NULL && !(value >= 0 && value <= UINT32_MAX && value == floor(value))) {
            return stored_json_fail(stored, survives, count != NULL ? count : kind,
                                    "whole numbers for nodes, zones, regions, fatal_zones and fatal_regions");
        }
    }
    return true;
}

void baseline_compare_survival(const cJSON *kept, const struct scenario *scenario, struct baseline_scope *scope) {
    const cJSON *survives = json_get(kept, "survives");
    if (survives == NULL) {
        return;
    }
    struct survival_marks before = {.has_places = cJSON_IsTrue(json_get(survives, "placed")),
                                    .can_lose_writes = cJSON_IsTrue(json_get(survives, "can_lose_writes")),
                                    .has_tight_deadline = !cJSON_IsFalse(json_get(survives, "tight_deadline"))};
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        const cJSON *kind = json_get(survives, kind_names[access]);
        before.is_known[access] = kind != NULL;
        for (int mark = 0; mark < SURVIVAL_MARKS && kind != NULL; mark++) {
            before.counts[access][mark] = (uint32_t)json_get(kind, survival_mark_names[mark])->valuedouble;
        }
    }
    const struct survival now = survival_of(scenario);
    scope->survives_less = survival_loss_words(scenario, &before, &now);
    scope->survived = phrase_of("%s", json_get(survives, "words")->valuestring);
    scope->survives = survival_words(scenario, &now);
}
