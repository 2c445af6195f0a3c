/* Whatever a file contains, reading it ends with its contents or with error messages, never with a crash. Tries stored
 * results, and the files of scenarios and reproductions.
 *
 * Takes folders with a sample of each kind, copies them, and damages one file at a time, in the same way in every
 * run. The environment variable FUZZ_ROUNDS sets the number of rounds. Prints TAP. The code that uses the contents
 * runs too, because damage that a reader accepts must not harm it. */
#include "models/registry.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/reproductions/study/reproduction.h"
#include "sim/search/trial/decisions.h"
#include "sim/study/baseline/baseline.h"
#include "sim/study/sweep/requested_seeds.h"
#include "tests/fuzz/mutate.h"
#include "tests/fuzz/rounds.h"
#include "viz/many/many.h"
#include "viz/run/saved/saved_run.h"

#include <gsl/gsl_errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ROUNDS = 400 };

static const char *const words[] = {"{",        "}",
                                    "[",        "]",
                                    ",",        ":",
                                    "\"",       "null",
                                    "true",     "-1",
                                    "0",        "1e308",
                                    "1e12",     "0.5",
                                    "\"\"",     "{}",
                                    "[]",       "\xff",
                                    "\n",       "\t",
                                    "-0.0",     "1e-300",
                                    "2",        "\"all\"",
                                    "\"1-4\"",  "99999999999999999999",
                                    "\"10ms\"", "\r",
                                    ";",        NULL};

static struct model_list models;

/* ---- One reader for each kind of file; each returns whether it accepted the file ---- */

static bool read_baseline(struct text *error) {
    struct baseline *baseline = baseline_read("sample.baseline", error);
    struct baseline_result result = {0};
    struct store *store = baseline != NULL ? store_open_existing("sweep.db", error) : NULL;
    if (store != NULL) {
        baseline_compare(baseline, store, &(struct baseline_scope){0}, BASELINE_BAND, &result, error);
    }
    baseline_free_result(&result);
    store_close(store);
    baseline_free(baseline);
    return baseline != NULL;
}

static bool read_comparison(struct text *error) {
    static char bytes[MUTATE_MOST_BYTES + 1];
    bytes[mutate_read("comparison.json", bytes)] = '\0';
    struct many *many = many_of_comparison("comparison.json", bytes, error);
    many_free(many);
    return many != NULL;
}

static bool read_sweep(struct text *error) {
    struct store *store = store_open_existing("sweep.db", error), *into = store_open(":memory:", error);
    struct many *many = store != NULL ? many_of_store(store, error) : NULL;
    struct requested_seeds_gaps gaps = {0};
    uint64_t added;
    if (store != NULL) {
        requested_seeds_find_gaps(store, &gaps, error);
        store_merge(into, "sweep.db", &added, error);
    }
    text_free(&gaps.words);
    many_free(many);
    store_close(store);
    store_close(into);
    return many != NULL;
}

static bool read_saved(const char *folder, const char *path, struct text *error) {
    struct saved_run *saved = saved_run_read(folder, error);
    struct scenario_options reading = {.models = &models};
    struct scenario *scenario = scenario_read(path, &reading, error);
    struct facts *facts = NULL;
    if (saved != NULL && scenario != NULL) {
        struct run_options none = {0};
        struct run *run = evaluation_begin(scenario, &none, &evaluation_of_rows);
        facts = saved_run_facts(saved, run, error);
        if (facts != NULL) {
            free(fact_outcomes(facts, 0, facts->duration, 50));
        }
        facts_free(facts);
        run_free(run);
    }
    scenario_free(scenario);
    saved_run_free(saved);
    return facts != NULL;
}

static bool read_run(struct text *error) {
    return read_saved("run", "small.json", error);
}

static bool read_run_with_table(struct text *error) {
    return read_saved("run-without-scenario/starters/feed", "run-without-scenario/starters/feed.json", error);
}

static bool read_run_with_timeline(struct text *error) {
    return read_saved("versioned/starters/raft", "versioned/starters/raft/" SAVED_SCENARIO, error);
}

static bool read_reproduction(struct text *error) {
    struct reproduction *reproduction = reproduction_read(".", "reproduction", &models, error);
    reproduction_free(reproduction);
    return reproduction != NULL;
}

static bool read_scenario(const char *path, struct text *error) {
    struct scenario_options reading = {.models = &models};
    struct scenario *scenario = scenario_read(path, &reading, error);
    scenario_free(scenario);
    return scenario != NULL;
}

static bool read_arrivals(struct text *error) {
    return read_scenario("traced.json", error);
}

static bool read_edges(struct text *error) {
    return read_scenario("followed.json", error);
}

/* The decisions are compared with a run, so any text is acceptable: it counts as a record that differs. */
static bool read_decisions(struct text *error) {
    struct scenario_options reading = {.models = &models};
    struct scenario *scenario = scenario_read("failing.json", &reading, error);
    static struct decisions_difference difference;
    decisions_compare(scenario, &difference);
    scenario_free(scenario);
    return true;
}

static const struct {
    const char *file;
    bool (*read)(struct text *error);
    uint32_t rounds_of_hundred; /* some take long */
} kinds[] = {{"sample.baseline", read_baseline, 100},
             {"comparison.json", read_comparison, 100},
             {"sweep.db", read_sweep, 100},
             {"run/summary.json", read_run, 25},
             {"run/ops.csv", read_run, 25},
             {"run/series.csv", read_run, 25},
             {"run-without-scenario/starters/feed/summary.json", read_run_with_table, 10},
             {"run-without-scenario/starters/feed/pages.csv", read_run_with_table, 10},
             {"versioned/starters/raft/timeline.json", read_run_with_timeline, 25},
             {"versioned/starters/raft/timeline.csv", read_run_with_timeline, 25},
             {"reproduction/reproduction.json", read_reproduction, 100},
             {"arrivals.csv", read_arrivals, 100},
             {"edges.csv", read_edges, 100},
             {"failing.decisions", read_decisions, 5}};

enum { KIND_COUNT = sizeof kinds / sizeof kinds[0] };

/* ---- Rounds ---- */

static void write_file(const char *path, const char *bytes, size_t size) {
    FILE *file = fopen(path, "wb");
    if (file == NULL || fwrite(bytes, 1, size, file) != size || fclose(file) != 0) {
        fprintf(stderr, "%s cannot be written\n", path);
        exit(2);
    }
}

static void check(int kind, bool must_be_good) {
    struct text error = {0};
    bool is_good = kinds[kind].read(&error);
    if ((!is_good && error.length == 0) || (!is_good && must_be_good)) {
        fprintf(stderr, "%s: refused with the message \"%s\"\n", kinds[kind].file,
                error.bytes != NULL ? error.bytes : "");
        abort();
    }
    text_free(&error);
}

static void fuzz(int kind, uint64_t rounds) {
    static char seed[MUTATE_MOST_BYTES], bytes[MUTATE_MOST_BYTES];
    size_t seed_size = mutate_read(kinds[kind].file, seed);
    check(kind, true);
    for (uint64_t round = 0; round < rounds; round++) {
        struct draw draw = draw_at(draw_key((uint64_t)kind + 1, DRAW_TEST, 2), rounds_first() + round);
        size_t size = seed_size;
        memcpy(bytes, seed, seed_size);
        for (uint64_t left = 1 + draw_below(&draw, 4); left > 0; left--) {
            size = mutate(&draw, bytes, size, words);
        }
        write_file(kinds[kind].file, bytes, size);
        check(kind, false);
    }
    write_file(kinds[kind].file, seed, seed_size);
}

/* Copies the folders' contents to a new folder, and makes it the working directory. */
static void enter_copy(char *folder, char **sources, int count) {
    bool is_there = mkdtemp(folder) != NULL;
    for (int i = 0; i < count && is_there; i++) {
        struct text command = {0};
        text_add(&command, "cp -r '%s'/. %s", sources[i], folder);
        is_there = system(command.bytes) == 0;
        text_free(&command);
    }
    if (!is_there || count == 0 || chdir(folder) != 0) {
        fprintf(stderr, "usage: fuzz_stored FOLDER...\n");
        exit(2);
    }
}

int main(int count, char **arguments) {
    char folder[] = "/tmp/fuzz.XXXXXX", command[64];
    uint64_t rounds = rounds_count(ROUNDS);
    enter_copy(folder, arguments + 1, count - 1);
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    gsl_set_error_handler_off();   /* as the program does */
    printf("1..%d\n", KIND_COUNT); /* first, so that a crash shows up as missing cases */
    for (int kind = 0; kind < KIND_COUNT; kind++) {
        uint64_t of_kind = rounds * kinds[kind].rounds_of_hundred / 100;
        fuzz(kind, of_kind);
        printf("ok %d - %" PRIu64 " mutations of %s\n", kind + 1, of_kind, kinds[kind].file);
        fflush(stdout);
    }
    snprintf(command, sizeof command, "rm -r %s", folder);
    return system(command) == 0 ? 0 : 2;
}
