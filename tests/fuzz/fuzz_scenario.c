/* Whatever a file contains, reading it as a scenario ends with a scenario or with error messages, never with a crash.
 *
 * Compiled with -DFUZZ_WITH_LIBFUZZER, this is a target for libFuzzer. Otherwise its own main function damages the
 * scenarios given as arguments, in the same way in every run, and prints TAP: it flips bytes, and removes,
 * duplicates or replaces pieces. The environment variable FUZZ_ROUNDS sets the number of rounds. */
#include "tests/fuzz/mutate.h"
#include "tests/fuzz/rounds.h"
#include "tests/scenario/fake_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct text errors = {0};
    struct scenario_options options = {.models = &fake_models};
    struct scenario *scenario = scenario_parse((const char *)data, size, "fuzz.json", &options, &errors);
    if ((scenario == NULL) != (errors.length > 0)) {
        fprintf(stderr, "neither a scenario nor a message, or both\n");
        abort();
    }
    if (scenario != NULL) { /* a resolved scenario must be readable again, with the same result */
        struct scenario *again =
            scenario_parse(scenario->resolved, strlen(scenario->resolved), "again.json", &options, &errors);
        if (again == NULL || scenario_hash(again) != scenario_hash(scenario)) {
            fprintf(stderr, "the resolved text reads otherwise: %s\n", errors.bytes == NULL ? "" : errors.bytes);
            abort();
        }
        scenario_free(again);
    }
    scenario_free(scenario);
    text_free(&errors);
    return 0;
}

#ifndef FUZZ_WITH_LIBFUZZER

enum { ROUNDS = 3000 };

static const char *const words[] = {"{",           "}",           "[",
                                    "]",           ",",           ":",
                                    "\"",          "null",        "true",
                                    "-1",          "0",           "1e308",
                                    "16777216",    "1e12",        "0.5",
                                    "\"1ms\"",     "\"-1ms\"",    "\"$rtt\"",
                                    "\"leader\"",  "\"store/1\"", "\"store/9\"",
                                    "\"all\"",     "{}",          "[]",
                                    "\"\\u0041\"", "\xff",        "\"constant\"",
                                    "\"mixture\"", "\"random\"",  "\"east\"",
                                    "\"extends\"", "\"292y\"",    "\"9223372036854775807ns\"",
                                    NULL};

int main(int count, char **paths) {
    static char seed[MUTATE_MOST_BYTES], bytes[MUTATE_MOST_BYTES];
    uint64_t rounds = rounds_count(ROUNDS);
    printf("1..%d\n", count - 1); /* first, so that a crash shows up as missing cases */
    for (int i = 1; i < count; i++) {
        size_t seed_size = mutate_read(paths[i], seed);
        LLVMFuzzerTestOneInput((const uint8_t *)seed, seed_size);
        for (uint64_t round = 0; round < rounds; round++) {
            struct draw draw = draw_at(draw_key((uint64_t)i, DRAW_TEST, 0), rounds_first() + round);
            size_t size = seed_size;
            memcpy(bytes, seed, seed_size);
            for (uint64_t left = 1 + draw_below(&draw, 4); left > 0; left--) {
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
