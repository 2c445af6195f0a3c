/* The expectations in a baseline, and the findings that its scenario denies. Without one of them, or with a looser
 * bound, a test passes more easily. */
#include "sim/study/baseline/baseline_internal.h"

#include "sim/base/memory.h"
#include "sim/check/finding_kinds.h"
#include "sim/check/progress/progress.h"
#include "sim/report/expectation.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* An expectation is as strict as another with the same subject and window if its range lies within the other's. */
struct demand {
    struct phrase subject, window, words;
    double low, high; /* NAN: none. For a check: the share of the seeds, and the time limit in seconds */
};

struct demands {
    struct demand *items;
    uint32_t count;
};

static struct demand demand_of(const struct expectation *it) {
    static const char *const kinds[] = {
        [EXPECT_CHECK] = "check",   [EXPECT_METRIC] = "metric",       [EXPECT_FAULT] = "fault",
        [EXPECT_PACELC] = "pacelc", [EXPECT_SOMETIMES] = "sometimes", [EXPECT_STAY] = "stay_in"};
    assert(!it->needs_case); /* a baseline keeps its cases instead */
    struct text words = {0};
    expectation_words(it, &words);
    struct demand demand = {.subject = phrase_of("%s %s%s%s%s%s", kinds[it->kind],
                                                 it->kind == EXPECT_FAULT ? "touches" : it->subject,
                                                 it->about != NULL ? " " : "", it->about != NULL ? it->about_text : "",
                                                 it->is_violated ? " violated" : "", it->is_effect ? " effect" : ""),
                            .window = phrase_of("%s", it->window != NULL ? it->window : "all"),
                            .words = phrase_of("%s", words.bytes),
                            .low = it->has_low ? it->low : (double)NAN,
                            .high = it->has_high ? it->high : (double)NAN};
    text_free(&words);
    if (it->has_equal) {
        demand.low = demand.high = it->equal;
    }
    if (it->kind == EXPECT_FAULT) { /* its name may change, as that of a window does */
        demand.window = phrase_of("%s", it->subject);
    } else if (it->window == NULL && it->until != 0) {
        demand.window = phrase_span(it->from, it->until);
    }
    if (it->clients != NULL || it->keys != NULL) {
        demand.subject = phrase_of("%s from %s for %s", demand.subject.text, it->clients != NULL ? it->clients : "all",
                                   it->keys != NULL ? it->keys : "all");
    }
    if (it->kind == EXPECT_CHECK) {
        const sim_time usual = text_is_same(it->subject, "progress") ? PROGRESS_BOUND : 0;
        const sim_time limit = it->within > 0 ? it->within : usual;
        demand.low = it->seed_last != 0 ? it->share : 1;
        demand.high = limit > 0 ? (double)limit / 1e9 : (double)NAN;
    }
    return demand;
}

/* free() the items. */
static struct demands list_demands(const struct scenario *scenario) {
    struct demands list = {memory_new(scenario->expectation_count + scenario->denied.count, sizeof *list.items), 0};
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        list.items[list.count++] = demand_of(&scenario->expectations[i]);
    }
    for (uint32_t i = 0; i < scenario->denied.count; i++) {
        const struct phrase words = phrase_of("deny %s", finding_kinds[scenario->denied.kinds[i]].name);
        list.items[list.count++] = (struct demand){words, {"all"}, words, (double)NAN, (double)NAN};
    }
    return list;
}

void baseline_put_expectations(struct json_writer *json, const struct scenario *scenario) {
    const struct demands list = list_demands(scenario);
    json_begin_array_lines(json, "expectations");
    for (const struct demand *it = list.items; it < list.items + list.count; it++) {
        json_begin_object(json, NULL);
        json_put_string(json, "subject", it->subject.text);
        json_put_string(json, "window", it->window.text);
        json_put_number(json, "low", it->low);
        json_put_number(json, "high", it->high);
        json_put_string(json, "words", it->words.text);
        json_end(json);
    }
    json_end(json);
    free(list.items);
}

static bool is_bound(const cJSON *item) {
    return cJSON_IsNull(item) || cJSON_IsNumber(item);
}

bool baseline_check_expectations(struct stored_json *stored, const cJSON *scenario) {
    const cJSON *list = json_get(scenario, "expectations"), *item;
    if (list != NULL && !cJSON_IsArray(list)) {
        return stored_json_fail(stored, scenario, list, "\"expectations\", an array");
    }
    cJSON_ArrayForEach(item, list) {
        if (!cJSON_IsObject(item) || !cJSON_IsString(json_get(item, "subject")) ||
            !cJSON_IsString(json_get(item, "window")) || !cJSON_IsString(json_get(item, "words")) ||
            !is_bound(json_get(item, "low")) || !is_bound(json_get(item, "high"))) {
            return stored_json_fail(stored, list, item,
                                    "an object with \"subject\", \"window\", \"low\", \"high\" and \"words\"");
        }
    }
    return true;
}

bool baseline_guards_tests(const struct baseline *baseline, const char *name) {
    return json_get(json_get(json_get(baseline->stored.tree, "scenarios"), name), "expectations") != NULL;
}

/* Two expectations may each keep one end of a stored range. */
static bool is_still_demanded(const cJSON *stored, const char *window, const struct demands *list) {
    const double low = cJSON_GetNumberValue(json_get(stored, "low")),
                 high = cJSON_GetNumberValue(json_get(stored, "high"));
    bool has_low = false, has_high = false;
    for (const struct demand *it = list->items; it < list->items + list->count; it++) {
        if (strcmp(it->subject.text, json_get(stored, "subject")->valuestring) == 0 &&
            strcmp(it->window.text, window) == 0) {
            has_low = has_low || isnan(low) || it->low >= low;
            has_high = has_high || isnan(high) || it->high <= high;
        }
    }
    return has_low && has_high;
}

void baseline_compare_expectations(const cJSON *kept, const struct scenario *scenario, struct baseline_scope *scope) {
    const struct demands list = list_demands(scenario);
    const cJSON *item;
    cJSON_ArrayForEach(item, json_get(kept, "expectations")) {
        if (!is_still_demanded(item, baseline_find_window(scope, json_get(item, "window")->valuestring).text, &list)) {
            scope->weakened =
                (const char **)memory_grow((void *)scope->weakened, scope->weakened_count, sizeof *scope->weakened);
            scope->weakened[scope->weakened_count++] = json_get(item, "words")->valuestring;
        }
    }
    free(list.items);
}
