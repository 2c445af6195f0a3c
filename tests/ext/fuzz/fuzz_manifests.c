/* Whatever a file contains, reading it as a manifest ends with services or with a message that locates the error, never
 * with a crash. The scenario made from these services must be valid. So must the scenario and the
 * list of programs into which a Compose file is translated.
 *
 * Compiled with -DFUZZ_WITH_LIBFUZZER, this is a target for libFuzzer. Otherwise its own main function damages the
 * files given as arguments, in the same way in every run, and prints TAP. The environment variable FUZZ_ROUNDS sets the
 * number of rounds. */
#include "models/registry.h"
#include "sim/ext/learn/manifests/deploy.h"
#include "sim/ext/programs/compose/application.h"
#include "sim/ext/programs/compose/entry_variables.h"
#include "sim/format/json.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/source.h"
#include "tests/fuzz/mutate.h"
#include "tests/fuzz/rounds.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void fail(const char *what, const struct text *message) {
    fprintf(stderr, "%s: %s\n", what, message->bytes != NULL ? message->bytes : "");
    abort();
}

static void check_scenario(const struct manifests *manifests) {
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct text deployed = {0}, messages = {0};
    struct draft draft;
    deploy_outline(manifests, "damaged.yaml", &draft);
    deploy_apply(manifests, &draft, &messages);
    draft_write(&draft, NULL, &deployed);
    struct scenario *scenario = scenario_parse(deployed.bytes, deployed.length, "learned.json",
                                               &(struct scenario_options){.models = &models}, &messages);
    if (scenario == NULL) {
        fprintf(stderr, "%s", deployed.bytes);
        fail("the scenario is not valid", &messages);
    }
    scenario_free(scenario);
    draft_free(&draft);
    text_free(&deployed);
    text_free(&messages);
}

static void check_application(const uint8_t *data, size_t size, const char *project, bool has_images) {
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    const struct compose_file file = {"no-such-folder/damaged.yaml", (const char *)data, size};
    const struct application_request request = {.files = &file,
                                                .file_count = 1,
                                                .has_images = has_images,
                                                .project = project,
                                                .folder = "/sim",
                                                .packages = ""};
    struct application application;
    struct text messages = {0};
    if (application_translate(&request, &application, &messages)) {
        struct scenario *scenario =
            scenario_parse(application.scenario.bytes, application.scenario.length, "scenario.json",
                           &(struct scenario_options){.models = &models}, &messages);
        if (scenario == NULL) {
            fail("the translated scenario is not valid", &messages);
        }
        scenario_free(scenario);
        struct source source;
        source_init(&source);
        cJSON *programs =
            json_parse(application.programs.bytes, application.programs.length,
                       problems_add_file(&source.problems, "programs.json", false), &source.places, &source.problems);
        if (programs == NULL || cJSON_GetArraySize(programs) != (int)application.systems) {
            fail("the list of programs is not valid", &application.programs);
        }
        for (cJSON *entry = programs->child; entry != NULL; entry = entry->next) {
            struct text warnings = {0}, error = {0};
            if (!entry_fill_variables(entry, "programs.json", &source.places, &warnings, &error) && error.length == 0) {
                fail("its variables are refused without a message", &application.programs);
            }
            text_free(&warnings);
            text_free(&error);
        }
        cJSON_Delete(programs);
        source_free(&source);
    } else if (messages.length == 0 || strstr(messages.bytes, "expected") == NULL) {
        fail("the translation does not say what was expected", &messages);
    }
    application_free(&application);
    text_free(&messages);
}

/* The same bytes as a Dockerfile, or as a file of variables. The last of the keys gets its path. */
static void check_other_file(const uint8_t *data, size_t size, const char *keys) {
    char folder[] = "/tmp/spacelike-fuzz-XXXXXX", path[64], compose[160];
    snprintf(path, sizeof path, "%s/Dockerfile", mkdtemp(folder) != NULL ? folder : "");
    snprintf(compose, sizeof compose, "services: {a: {%s: %s}}", keys, path);
    FILE *file = fopen(path, "wb");
    if (file == NULL || fwrite(data, 1, size, file) != size || fclose(file) != 0) {
        fail("cannot write a Dockerfile", &(struct text){0});
    }
    check_application((const uint8_t *)compose, strlen(compose), folder, false);
    remove(path);
    remove(folder);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    check_application(data, size, "/no-such-folder", false);
    check_application(data, size, "/no-such-folder", true);
    check_other_file(data, size, "build: ., x-unused");
    check_other_file(data, size, "image: redis, env_file");
    struct manifests *manifests = manifests_new(NULL);
    struct text error = {0};
    manifests_recognise((const char *)data, size);
    bool is_good = manifests_read(manifests, "no-such-folder/damaged.yaml", (const char *)data, size, &error) &&
                   manifests_finish(manifests, &error);
    if (is_good != (error.length == 0)) {
        fail("neither services nor a message, or both", &error);
    }
    if (!is_good && strstr(error.bytes, "expected") == NULL) {
        fail("the message does not say what was expected", &error);
    }
    if (is_good && manifests->count > 0) {
        check_scenario(manifests);
    }
    manifests_free(manifests);
    text_free(&error);
    return 0;
}

#ifndef FUZZ_WITH_LIBFUZZER

enum { ROUNDS = 200 };

static const char *const words[] = {
    "{",       "}",      "[",     "]",     ", ",        ": ",      "- ",      "\n",         "\n  ",
    "\n---\n", "\"",     "&a ",   "*a",    "<<: ",      "*labels", "!reset ", "!override ", "${",
    "${A:-",   "${A:?}", "$$",    "$PATH", "\3750\376", "'",       "null",    "0",          "-1",
    "1e308",   "nan",    "10000", "1ns",   "1h",        "all",     "web",     "db",         "extends: web",
    "\xff",    "\\0",    NULL};

int main(int count, char **paths) {
    static char seed[MUTATE_MOST_BYTES], bytes[MUTATE_MOST_BYTES];
    uint64_t rounds = rounds_count(ROUNDS);
    printf("1..%d\n", count - 1); /* first, so that a crash shows up as missing cases */
    for (int i = 1; i < count; i++) {
        size_t seed_size = mutate_read(paths[i], seed);
        LLVMFuzzerTestOneInput((const uint8_t *)seed, seed_size);
        for (uint64_t round = 0; round < rounds; round++) {
            struct draw draw = draw_at(draw_key((uint64_t)i, DRAW_TEST, 2), rounds_first() + round);
            size_t size = seed_size;
            memcpy(bytes, seed, seed_size);
            for (uint64_t left = 1 + draw_below(&draw, 2); left > 0; left--) {
                size = mutate(&draw, bytes, size, words);
            }
            LLVMFuzzerTestOneInput((const uint8_t *)bytes, size);
        }
        printf("ok %d - %llu mutations of seed %d\n", i, (unsigned long long)rounds, i);
        fflush(stdout);
    }
    return 0;
}

#endif
