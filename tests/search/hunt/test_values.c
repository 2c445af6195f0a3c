/* A hunt tries each choice of each parameter, and both ends of each range. The test reads the values from the drawn
 * scenarios of every model. Each exception needs a reason, and tests/data/drawn/values.txt lists them all. */
#include "sim/base/extensions.h"
#include "tests/support/check_main.h"

#include "models/registry.h"
#include "sim/search/hunt/swarm.h"
#include "sim/search/hunt/swarm_values.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_PARAMETERS = 96, MOST_ROUNDS = 4 };

/* What the scenarios have shown of a parameter. Index 0 is the lower end, and 1 the upper one. */
struct seen {
    uint64_t choices; /* bits */
    bool ends[2];
    const char *refusals[2]; /* what the model says to the value just beyond a drawn one */
};

static bool is_listed(const struct parameter *parameter) {
    return parameter->type == PARAM_CHOICE || parameter->type == PARAM_FLAG;
}

static const char *refusal_of(const struct system_config *system, const struct parameter *parameter, int64_t step) {
    if (system->model->check_params == NULL) {
        return NULL;
    }
    char *params = malloc(system->model->params_bytes);
    memcpy(params, system->params, system->model->params_bytes);
    int64_t *numbers = (void *)(params + parameter->offset);
    for (int i = 0; i < (parameter->type == PARAM_DURATION_RANGE ? 2 : 1); i++) {
        numbers[i] += step;
    }
    const char *refusal = system->model->check_params(params, system->nodes);
    free(params);
    return refusal;
}

static void look_at(const struct system_config *system, const struct parameter *parameter, struct seen *seen) {
    const void *at = (const char *)system->params + parameter->offset;
    if (parameter->type == PARAM_RANKS) {
        seen->ends[*(const uint32_t *const *)at != NULL] = true;
        return;
    }
    if (parameter->type == PARAM_NODES) {
        seen->ends[*(const uint64_t *)at != 0] = true;
        return;
    }
    if (is_listed(parameter)) {
        seen->choices |= UINT64_C(1) << (parameter->type == PARAM_FLAG ? *(const bool *)at : *(const int32_t *)at);
        return;
    }
    bool is_real = parameter->type == PARAM_REAL || parameter->type == PARAM_SHARE;
    bool is_drawn = parameter->type == PARAM_DISTRIBUTION;
    double value = is_real    ? *(const double *)at
                   : is_drawn ? dist_mean(*(const struct dist *const *)at)
                              : (double)*(const int64_t *)at;
    for (int end = 0; end < 2; end++) {
        double wanted = swarm_end_of(system->model, parameter, end == 1).value;
        seen->ends[end] = seen->ends[end] || (value >= wanted && value <= wanted);
        if (!is_real && !is_drawn && seen->refusals[end] == NULL && (end == 1 ? value < wanted : value > wanted)) {
            seen->refusals[end] = refusal_of(system, parameter, end == 1 ? 1 : -1);
        }
    }
}

/* Adds the exceptions to `list`, and returns how many have no reason. */
static uint32_t list_exceptions(const struct model *model, const struct parameter *parameter, const struct seen *seen,
                                struct text *list) {
    uint32_t missing = 0;
    if (parameter->type == PARAM_RANKS || parameter->type == PARAM_NODES) {
        return !seen->ends[0] + !seen->ends[1]; /* with and without a list */
    }
    if (strcmp(parameter->name, "bug") == 0) {
        ck_assert_uint_eq(seen->choices, 1); /* only users switch on deliberate bugs */
        return 0;
    }
    for (uint32_t i = 0;
         is_listed(parameter) && (parameter->type == PARAM_FLAG ? i < 2 : parameter->choices[i] != NULL); i++) {
        if ((seen->choices >> i & 1) == 0) {
            bool is_refused = strcmp(model->name, "application") == 0 && parameter->type == PARAM_CHOICE &&
                              strcmp(parameter->choices[i], "none") == 0;
            text_add(list, "%s %s, choice %u: %s\n", model->name, parameter->name, i + 1,
                     is_refused ? "the model refuses it" : "NEVER DRAWN");
            missing += !is_refused;
        }
    }
    for (int i = 0; !is_listed(parameter) && i < 2; i++) {
        struct swarm_end end = swarm_end_of(model, parameter, i == 1);
        bool is_missing = end.exists && !seen->ends[i] && seen->refusals[i] == NULL;
        const char *why = !end.exists     ? "there is none"
                          : is_missing    ? "NEVER DRAWN"
                          : seen->ends[i] ? end.why
                                          : "the model refuses it; the nearest value that it accepts is drawn";
        if (why != NULL) {
            text_add(list, "%s %s, %s end: %s\n", model->name, parameter->name, i == 1 ? "upper" : "lower", why);
        }
        missing += is_missing;
    }
    return missing;
}

static void look_at_seed(const struct swarm_options *options, uint64_t seed, struct seen *seen) {
    struct text errors = {0};
    struct scenario *scenario = swarm_draw(options, seed, &errors);
    ck_assert_msg(scenario != NULL, "%s, seed %llu: %s", options->model->name, (unsigned long long)seed, errors.bytes);
    for (uint32_t i = 0; scenario->systems[0].model == options->model && options->model->parameters[i].name != NULL;
         i++) {
        ck_assert_uint_lt(i, MOST_PARAMETERS);
        look_at(&scenario->systems[0], &options->model->parameters[i], &seen[i]);
    }
    scenario_free(scenario);
    text_free(&errors);
}

static void list_model(const struct model *model, struct text *list) {
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    const struct swarm_options options = {.models = &models, .model = model};
    struct seen seen[MOST_PARAMETERS] = {{0}};
    uint64_t seed = 0;
    size_t before = list->length;
    uint32_t missing = 1;
    for (int round = 0; round < MOST_ROUNDS && missing > 0; round++) {
        for (uint32_t turn = 0; turn < swarm_turn_count(model); turn++) {
            look_at_seed(&options, seed += SWARM_TURN, seen);
        }
        list->length = before;
        missing = 0;
        for (uint32_t i = 0; model->parameters[i].name != NULL; i++) {
            missing += list_exceptions(model, &model->parameters[i], &seen[i], list);
        }
    }
}

/* The lines of a model that this build lacks stay as they are. */
static void copy_lines(const char *stored, const char *name, struct text *list) {
    for (const char *line = stored; *line != '\0'; line += strcspn(line, "\n") + 1) {
        if (strncmp(line, name, strlen(name)) == 0 && line[strlen(name)] == ' ') {
            text_add(list, "%.*s\n", (int)strcspn(line, "\n"), line);
        }
    }
}

START_TEST(each_choice_and_both_ends_are_drawn) {
    static char stored[1 << 16];
    struct text list = {0}, path = {0};
    text_add(&path, "%s/data/drawn/values.txt", getenv("TEST_ROOT"));
    FILE *file = fopen(path.bytes, "r");
    ck_assert(file != NULL && fread(stored, 1, sizeof stored - 1, file) > 0 && fclose(file) == 0);
    for (uint32_t i = 0; i < model_registry_count; i++) {
        const struct model *model = model_registry[i];
        if (model_lacks(model) != NULL) {
            copy_lines(stored, model->name, &list);
        } else if (strcmp(model->name, "program") != 0 && model->parameters != NULL) { /* that needs a user's program */
            list_model(model, &list);
        }
    }
    text_add(&list, "%s", "");
    if (getenv("SPACELIKE_REWRITE") != NULL) {
        file = fopen(path.bytes, "w");
        ck_assert(file != NULL && fwrite(list.bytes, 1, list.length, file) == list.length && fclose(file) == 0);
    } else if (has_extensions) { /* the stored list has all models */
        ck_assert_msg(strcmp(stored, list.bytes) == 0, "%s differs; rewrite it and read the difference", path.bytes);
    }
    ck_assert_msg(strstr(list.bytes, "NEVER DRAWN") == NULL, "a value is never drawn; rewrite %s to see which",
                  path.bytes);
    text_free(&list);
    text_free(&path);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("values");
    TCase *cases = tcase_create("values");
    tcase_set_timeout(cases, 300);
    tcase_add_test(cases, each_choice_and_both_ends_are_drawn);
    suite_add_tcase(suite, cases);
    return suite;
}
