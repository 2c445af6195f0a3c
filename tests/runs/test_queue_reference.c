/* Every scenario must have the same trace hash with the event queue as with the reference, a plain heap. Runs all
 * scenarios below the folders named on the command line to their end. The first argument is a file of the hashes that
 * the event queue is known to give; those runs are not repeated. */
#define _GNU_SOURCE /* nftw */
#include "models/registry.h"
#include "sim/format/file.h"
#include "sim/run/run.h"

#include <ftw.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static int tests;
static struct text known;

static uint64_t hash_of(const struct scenario *scenario, bool only_heap, uint64_t *events) {
    struct run_options options = {.only_heap = only_heap};
    struct run *run = run_prepare(scenario, &options);
    run_until(run, scenario->duration);
    uint64_t hash = world_hash(run->world);
    *events = world_events(run->world);
    run_free(run);
    return hash;
}

static bool is_known(const char *name, uint64_t hash) {
    char line[256];
    snprintf(line, sizeof line, "/%s %016" PRIx64 "\n", name, hash);
    return strstr(known.bytes, line) != NULL;
}

static int check_entry(const char *path, const struct stat *status, int type, struct FTW *place) {
    (void)status;
    size_t length = strlen(path);
    if (type != FTW_F || length < 5 || strcmp(path + length - 5, ".json") != 0 ||
        strcmp(path + place->base, "schema.json") == 0 || strcmp(path + place->base, "course.json") == 0) {
        return 0;
    }
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models};
    struct text errors = {0};
    struct scenario *scenario = scenario_read(path, &options, &errors);
    if (scenario != NULL && scenario_has_programs(scenario)) { /* only the command can start them */
        scenario_free(scenario);
        return 0;
    }
    uint64_t ladder = 0, heap = 1, events[2] = {0};
    if (scenario != NULL) {
        heap = hash_of(scenario, true, &events[1]);
        ladder = is_known(path + place->base, heap) ? heap : hash_of(scenario, false, &events[0]);
    }
    printf("%s %d - %s\n", ladder == heap ? "ok" : "not ok", ++tests, path);
    if (ladder != heap) {
        printf("# ladder: %016" PRIx64 " after %" PRIu64 " events, heap: %016" PRIx64 " after %" PRIu64 " %s\n", ladder,
               events[0], heap, events[1], errors.bytes != NULL ? errors.bytes : "");
    }
    scenario_free(scenario);
    text_free(&errors);
    return 0;
}

int main(int argc, char **argv) {
    enum { OPEN_FOLDERS = 16 };
    if (argc < 3 || !file_read_bytes(argv[1], 1 << 20, &known)) {
        printf("Bail out! expected a file of hashes, and a folder\n");
        return 2;
    }
    for (int i = 2; i < argc; i++) {
        nftw(argv[i], check_entry, OPEN_FOLDERS, FTW_PHYS);
    }
    printf("1..%d\n", tests);
    return 0;
}
