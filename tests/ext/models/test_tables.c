/* The tables of all built-in models are valid, as those of a plug-in have to be. Their claims stand under the
 * conditions that they state in words, and their parameters have the limits that their messages name. */
#include "models/registry.h"
#include "sim/scenario/scenario.h"
#include "tests/support/check_main.h"

#include <string.h>

START_TEST(the_tables_of_built_in_models_are_sound) {
    ck_assert_uint_gt(model_registry_count, 2);
    for (uint32_t i = 0; i < model_registry_count; i++) {
        if (model_lacks(model_registry[i]) != NULL) {
            continue;
        }
        struct text error = {0};
        ck_assert_uint_eq(model_registry[i]->abi, SPACELIKE_ABI);
        ck_assert_msg(model_check(model_registry[i], &error), "%s", error.bytes);
    }
}
END_TEST

START_TEST(names_of_models_differ) {
    for (uint32_t i = 0; i < model_registry_count; i++) {
        for (uint32_t j = 0; j < i; j++) {
            ck_assert_str_ne(model_registry[i]->name, model_registry[j]->name);
        }
    }
}
END_TEST

/* ---- Claims and limits: tests/data/claims.txt and limits.txt say what their lines mean ---- */

enum { MOST_CLAIMS = 32, MOST_SETTINGS = 16, LINE_BYTES = 512 };

struct design {
    const struct model *model;
    char settings[2 * LINE_BYTES];
    bool is_void[MOST_CLAIMS];
};

static const struct model *model_named(const char *name) {
    for (uint32_t i = 0; i < model_registry_count; i++) {
        if (strcmp(model_registry[i]->name, name) == 0) {
            return model_registry[i];
        }
    }
    return NULL;
}

static void read_changes(struct design *design, char *words) {
    char *rest;
    for (char *word = strtok_r(words, " \n", &rest); word != NULL; word = strtok_r(NULL, " \n", &rest)) {
        size_t length = strcspn(word + 1, "#");
        long wanted = word[1 + length] == '#' ? strtol(word + 2 + length, NULL, 10) : 0, seen = 0;
        for (uint32_t i = 0; design->model->claims[i].check != NULL; i++) {
            const char *check = design->model->claims[i].check;
            ck_assert_uint_lt(i, MOST_CLAIMS);
            bool is_named = word[1] == '*' || (strlen(check) == length && strncmp(check, word + 1, length) == 0);
            if (is_named && (++seen == wanted || wanted == 0)) {
                design->is_void[i] = word[0] == '-';
            }
        }
        ck_assert_msg(seen > 0 && seen >= wanted, "%s has no claim %s", design->model->name, word + 1);
    }
}

/* The system stands alone, because neither its claims nor its limits depend on the systems that it uses. `settings` are
 * words such as "nodes=5" and "heartbeat=20ms". The result is valid until the next call; NULL: it is refused. */
static struct scenario *read_alone(const struct model *model, char *settings, struct text *errors) {
    static struct model alone;
    static const struct model *const models[] = {&alone};
    static const struct model_list list = {models, 1};
    alone = *model;
    alone.uses = NULL, alone.check_use = NULL, alone.check_used = NULL, alone.check_system = NULL;
    char text[LINE_BYTES], paths[MOST_SETTINGS][LINE_BYTES], *rest;
    snprintf(text, sizeof text,
             "{\"title\": \"alone\", \"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {\"it\": "
             "{\"model\": \"%s\", \"nodes\": %d}}}",
             alone.name, alone.is_single ? 1 : 3);
    const char *sets[MOST_SETTINGS];
    struct scenario_options options = {.models = &list, .sets = sets};
    for (char *word = strtok_r(settings, " ", &rest); word != NULL; word = strtok_r(NULL, " ", &rest)) {
        ck_assert_uint_lt(options.set_count, MOST_SETTINGS);
        snprintf(paths[options.set_count], LINE_BYTES, "systems.it.%s%s",
                 strncmp(word, "nodes=", 6) == 0 ? "" : "params.", word);
        sets[options.set_count] = paths[options.set_count];
        options.set_count++;
    }
    return scenario_parse(text, strlen(text), "alone.json", &options, errors);
}

static FILE *open_data(const char *name) {
    char path[4096];
    snprintf(path, sizeof path, "%s/data/%s", getenv("TEST_ROOT"), name);
    FILE *file = fopen(path, "r");
    ck_assert_msg(file != NULL, "cannot open %s", path);
    return file;
}

static void expect_claims(struct design design, unsigned line, struct text *wrong) {
    const struct model *model = design.model;
    struct text errors = {0};
    struct scenario *scenario = read_alone(model, design.settings, &errors);
    ck_assert_msg(scenario != NULL, "data/claims.txt:%u: %s", line, errors.bytes);
    for (uint32_t i = 0; model->claims[i].check != NULL; i++) {
        if (model->claim_stands(&model->claims[i], scenario->systems[0].params, scenario->systems[0].nodes) ==
            design.is_void[i]) {
            text_add(wrong, "line %u: %s %s; ", line, model->claims[i].check, design.is_void[i] ? "stands" : "is void");
        }
    }
    scenario_free(scenario);
    text_free(&errors);
}

START_TEST(claims_stand_unless_their_words_say_otherwise) {
    const struct model *model = model_registry[_i];
    char line[LINE_BYTES];
    FILE *file = open_data("claims.txt");
    struct design base = {0};
    struct text wrong = {0};
    unsigned tried = 0;
    for (unsigned number = 1; fgets(line, sizeof line, file) != NULL; number++) {
        char *changes = strrchr(line, ':'), *settings = line;
        if (line[0] == '#' || changes == NULL) {
            continue;
        }
        *changes++ = '\0';
        bool is_base = line[0] != ' ';
        if (is_base) {
            base = (struct design){.model = model_named(strtok_r(line, " ", &settings))};
        }
        if (base.model != model) {
            continue;
        }
        struct design design = base;
        size_t length = strlen(design.settings);
        snprintf(design.settings + length, sizeof design.settings - length, " %s", settings != NULL ? settings : "");
        read_changes(&design, changes);
        base = is_base ? design : base;
        expect_claims(design, number, &wrong);
        tried++;
    }
    fclose(file);
    ck_assert_msg(tried > 0, "data/claims.txt has no line for %s", model->name);
    ck_assert_msg(wrong.length == 0, "%s: data/claims.txt: %s", model->name, wrong.bytes);
}
END_TEST

static void expect_limit(const struct model *model, char *settings, const char *expected, unsigned line,
                         struct text *wrong) {
    struct text errors = {0};
    struct scenario *scenario = read_alone(model, settings, &errors);
    const char *said = errors.bytes;
    if (scenario != NULL) {
        said = model->advise != NULL ? model->advise(scenario->systems[0].params, scenario->systems[0].nodes) : NULL;
    }
    bool is_right = expected[0] == '\0' ? said == NULL
                                        : said != NULL && (scenario == NULL) == (expected[0] == '!') &&
                                              strstr(said, expected + 2) != NULL;
    if (!is_right) {
        text_add(wrong, "line %u: %s; ", line, said != NULL ? said : "accepted without a note");
    }
    if (scenario != NULL) {
        scenario_free(scenario);
    }
    text_free(&errors);
}

START_TEST(parameters_are_refused_or_get_a_note_exactly_beyond_their_limits) {
    char line[LINE_BYTES];
    FILE *file = open_data("limits.txt");
    struct text wrong = {0};
    for (unsigned number = 1; fgets(line, sizeof line, file) != NULL; number++) {
        line[strcspn(line, "\n")] = '\0';
        char *expected = strchr(line, ':'), *settings;
        if (line[0] == '#' || expected == NULL) {
            continue;
        }
        *expected++ = '\0';
        const struct model *model = model_named(strtok_r(line, " ", &settings));
        ck_assert_msg(model != NULL, "data/limits.txt:%u: no such model", number);
        if (model_lacks(model) == NULL) {
            expect_limit(model, settings, expected + strspn(expected, " "), number, &wrong);
        }
    }
    fclose(file);
    ck_assert_msg(wrong.length == 0, "data/limits.txt: %.2000s", wrong.bytes);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("tables");
    TCase *tables = tcase_create("tables");
    tcase_add_test(tables, the_tables_of_built_in_models_are_sound);
    tcase_add_test(tables, names_of_models_differ);
    tcase_add_test(tables, parameters_are_refused_or_get_a_note_exactly_beyond_their_limits);
    for (int i = 0; i < (int)model_registry_count; i++) {
        if (model_registry[i]->claim_stands != NULL && model_lacks(model_registry[i]) == NULL) {
            tcase_add_loop_test(tables, claims_stand_unless_their_words_say_otherwise, i, i + 1);
        }
    }
    suite_add_tcase(suite, tables);
    return suite;
}
