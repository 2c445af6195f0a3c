#include "sim/search/hunt/goal.h"

#include "sim/check/checks.h"
#include "sim/check/consistency/pacelc.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/read/reader.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

/* ---- Words ---- */

static const char *const bound_words[][2] = {
    {" at least ", "at_least"}, {" at most ", "at_most"}, {" exactly ", "equals"}};
enum { BOUNDS = sizeof bound_words / sizeof bound_words[0] };

/* Returns the start of the next bound and sets its kind; returns the end of the text if there is none. */
static const char *next_bound(const char *text, int *bound) {
    const char *next = text + strlen(text);
    *bound = BOUNDS;
    for (int i = 0; i < BOUNDS; i++) {
        const char *found = strstr(text, bound_words[i][0]);
        if (found != NULL && found < next) {
            next = found;
            *bound = i;
        }
    }
    return next;
}

static char *copy(const char *from, const char *end) {
    while (from < end && *from == ' ') {
        from++;
    }
    while (end > from && end[-1] == ' ') {
        end--;
    }
    return strndup(from, (size_t)(end - from));
}

static void add_value(cJSON *goal, const char *key, const char *from, const char *end) {
    char *text = copy(from, end), *rest;
    double number = strtod(text, &rest);
    if (rest != text && *rest == '\0') {
        cJSON_AddNumberToObject(goal, key, number);
    } else {
        cJSON_AddStringToObject(goal, key, text);
    }
    free(text);
}

/* " at least 90% and at most 95%" */
static void read_bounds(cJSON *goal, const char *at, int bound) {
    static const char joint[] = " and";
    while (bound < BOUNDS) {
        const char *value = at + strlen(bound_words[bound][0]), *key = bound_words[bound][1], *end;
        int next;
        at = end = next_bound(value, &next);
        if (next < BOUNDS && end - value > 4 && memcmp(end - 4, joint, 4) == 0) {
            end -= 4;
        }
        add_value(goal, key, value, end);
        bound = next;
    }
}

/* " in healing", ' during "healing"', " from 5s to 10s", or nothing; `end` is where the bounds begin. */
static bool read_window(cJSON *goal, const char *at, const char *end) {
    char *text = copy(at, end), *to = strstr(text, " to ");
    bool is_good = *text == '\0';
    if (strncmp(text, "in ", 3) == 0) {
        cJSON_AddStringToObject(goal, "window", text + 3);
        is_good = true;
    } else if (strncmp(text, "during \"", 8) == 0 && phrase_ends_with(text + 8, "\"")) {
        text[strlen(text) - 1] = '\0';
        cJSON_AddStringToObject(goal, "window", text + 8);
        is_good = true;
    } else if (strncmp(text, "from ", 5) == 0 && to != NULL) {
        cJSON *window = cJSON_AddObjectToObject(goal, "window");
        *to = '\0';
        cJSON_AddStringToObject(window, "from", text + 5);
        cJSON_AddStringToObject(window, "to", to + 4);
        is_good = true;
    }
    free(text);
    return is_good;
}

/* What a check of a design is about: " of edit", " in search.items", both, or " of db.items and search.items". */
static bool read_about(cJSON *goal, const struct check *check, const char *at, const char *end) {
    char *text = strndup(at, (size_t)(end - at));
    char *in = strstr(text, " in "), *second = strstr(text, " and ");
    bool has_of = strncmp(text, " of ", 4) == 0 && in != text + 3 && second != text + 3, is_good = has_of || in == text;
    if (in != NULL) {
        cJSON_AddStringToObject(goal, "in", in + 4);
        *in = '\0';
    }
    if (has_of && second != NULL) {
        *second = '\0';
        const char *const names[] = {text + 4, second + 5};
        if (check->about == CHECK_ABOUT_TABLES) {
            cJSON_AddItemToObject(goal, "of", cJSON_CreateStringArray(names, 2));
        } else {
            cJSON *of = cJSON_AddObjectToObject(goal, "of");
            cJSON_AddStringToObject(of, "read", names[0]);
            cJSON_AddStringToObject(of, "write", names[1]);
        }
    } else if (has_of) {
        cJSON_AddStringToObject(goal, "of", text + 4);
    }
    free(text);
    return is_good;
}

static bool asks_for_label(const char *rest) {
    return (strncmp(rest, " is the ", 8) == 0 || strncmp(rest, " should be the ", 15) == 0) &&
           (phrase_ends_with(rest, " the label") || phrase_ends_with(rest, " the PACELC label"));
}

static cJSON *read_json(const char *words) {
    cJSON *goal = cJSON_Parse(words);
    if (!cJSON_IsObject(goal)) {
        cJSON_Delete(goal);
        return NULL;
    }
    return goal;
}

cJSON *goal_read(const char *words, struct text *error) {
    words += strspn(words, " ");
    if (*words == '{') {
        cJSON *given = read_json(words);
        if (given == NULL) {
            text_add(error, "it is not a JSON object");
        }
        return given;
    }
    size_t length = strcspn(words, " ");
    char *subject = strndup(words, length);
    const char *rest = words + length, *holds = strrchr(rest, ' ');
    cJSON *goal = cJSON_CreateObject();
    int bound;
    const char *bounds = next_bound(rest, &bound);
    bool is_good = true;
    if (strcmp(subject, "sometimes") == 0 && rest[0] == ' ') {
        cJSON_AddStringToObject(goal, "sometimes", rest + 1);
    } else if (pacelc_is_label(subject) && (*rest == '\0' || asks_for_label(rest))) {
        cJSON_AddStringToObject(goal, "pacelc", subject);
    } else if (strcmp(rest, " holds") == 0 || (*rest == '\0' && check_find(subject) != NULL)) {
        cJSON_AddStringToObject(goal, "check", subject);
    } else if (check_find(subject) != NULL) {
        const char *end = holds != NULL && strcmp(holds, " holds") == 0 ? holds : rest + strlen(rest);
        cJSON_AddStringToObject(goal, "check", subject);
        is_good = read_about(goal, check_find(subject), rest, end);
    } else {
        cJSON_AddStringToObject(goal, "metric", subject);
        is_good = length > 0 && bound < BOUNDS && read_window(goal, rest, bounds);
        read_bounds(goal, bounds, bound);
    }
    free(subject);
    if (!is_good) {
        text_add(error,
                 "expected words such as \"write.availability in healing at least 90%%\", \"PA/EL is the label\", "
                 "\"sometimes two-leaders\" or "
                 "\"linearizable holds\"");
        cJSON_Delete(goal);
        return NULL;
    }
    return goal;
}

/* ---- Expectations of a scenario ---- */

static bool is_lasting_window(const cJSON *root, const cJSON *window) {
    const cJSON *phase;
    bool is_lasting = window == NULL || (cJSON_IsString(window) && strcmp(window->valuestring, WINDOW_NORMAL) == 0);
    for (int i = 0; cJSON_IsString(window) && reader_window_words[i] != NULL; i++) {
        is_lasting = is_lasting || strcmp(window->valuestring, reader_window_words[i]) == 0;
    }
    cJSON_ArrayForEach(phase, json_get(root, "phases")) {
        const cJSON *name = json_get(phase, "name");
        is_lasting = is_lasting || (cJSON_IsString(window) && cJSON_IsString(name) &&
                                    strcmp(window->valuestring, name->valuestring) == 0);
    }
    return is_lasting;
}

static bool is_lasting(const cJSON *root, const cJSON *item) {
    bool is_bound = json_get(item, "metric") != NULL, is_label = json_get(item, "pacelc") != NULL;
    bool is_reached = json_get(item, "sometimes") != NULL;
    const char *metric = cJSON_GetStringValue(json_get(item, "metric"));
    const bool is_of_healthy_run = metric != NULL && text_is_same(metric, METRIC_MONTHLY_COST);
    if (cJSON_IsTrue(json_get(item, "only_own_faults")) || is_of_healthy_run) {
        return false;
    }
    return ((is_label || is_reached) && json_get(item, "seeds") == NULL) ||
           (is_bound && is_lasting_window(root, json_get(item, "window")));
}

bool goal_can_take(const char *scenario, uint32_t expectation) {
    cJSON *root = cJSON_Parse(scenario);
    bool is_goal = is_lasting(root, cJSON_GetArrayItem(json_get(root, "expect"), (int)expectation));
    cJSON_Delete(root);
    return is_goal;
}

uint32_t goal_take(const char *scenario, cJSON *goals) {
    cJSON *root = cJSON_Parse(scenario);
    const cJSON *item;
    uint32_t left_out = 0;
    cJSON_ArrayForEach(item, json_get(root, "expect")) {
        bool is_goal = is_lasting(root, item);
        if (is_goal) {
            cJSON_AddItemToArray(goals, cJSON_Duplicate(item, true));
        }
        left_out += !is_goal && json_get(item, "check") == NULL;
    }
    cJSON_Delete(root);
    return left_out;
}
