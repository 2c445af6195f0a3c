/* spacelike merge: combines the result files of a sweep that was split with --shard. */
#include "sim/base/text.h"
#include "sim/command/base/command.h"
#include "sim/command/sweep/points_show.h"

#include <inttypes.h>
#include <sys/stat.h>

/* Removes the output file from the inputs, because "*.db" also matches it when a merge is repeated. */
static int leave_out(const char *into, char **paths, int count) {
    struct stat target, status;
    int kept = 0;
    if (stat(into, &target) != 0) {
        return count;
    }
    for (int i = 0; i < count; i++) {
        if (stat(paths[i], &status) == 0 && status.st_dev == target.st_dev && status.st_ino == target.st_ino) {
            fprintf(stderr, "%s: skipped, because it is the output file\n", paths[i]);
        } else {
            paths[kept++] = paths[i];
        }
    }
    return kept;
}

/* Checks the inputs before the output is opened, because opening it creates the file. */
static bool can_read_all(char **paths, int count, struct text *error) {
    bool is_good = true;
    for (int i = 0; i < count && is_good; i++) {
        struct store *store = store_open_existing(paths[i], error);
        is_good = store != NULL;
        store_close(store);
    }
    return is_good;
}

static enum exit_status merge_files(const char *command, const char *into, char **paths, int count, bool json) {
    struct text error = {0};
    struct store *store = can_read_all(paths, count, &error) ? store_open(into, &error) : NULL;
    enum exit_status status = store != NULL ? EXIT_HELD : EXIT_INPUT;
    uint64_t total = 0;
    printf("%s", json && status == EXIT_HELD ? "[" : "");
    for (int i = 0; i < count && status == EXIT_HELD; i++) {
        uint64_t added = 0;
        if (!store_merge(store, paths[i], &added, &error)) {
            status = EXIT_INPUT;
        } else if (json) {
            struct text name = {0};
            text_add_json(&name, paths[i]);
            printf("%s{\"file\": %s, \"added\": %" PRIu64 "}", i == 0 ? "" : ", ", name.bytes, added);
            text_free(&name);
        } else {
            printf("%s: %" PRIu64 " runs added\n", paths[i], added);
        }
        total += added;
    }
    if (json) {
        printf("%s", store != NULL ? "]\n" : "");
    } else if (status == EXIT_HELD) {
        printf("%s: %" PRIu64 " runs added in total; to see them: %sspacelike query %s\n", into, total,
               program_folder(), into);
    }
    status = status == EXIT_HELD ? points_tell_gaps(store, &error) : status;
    if (error.length > 0) {
        fflush(stdout);
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    store_close(store);
    text_free(&error);
    return status;
}

static enum exit_status run_merge(int argc, char **argv) {
    const char *into = NULL;
    bool json = false;
    const struct option_spec specs[] = {
        {.name = "--into", .takes_value = true, .value = &into}, {.name = "--json", .flag = &json}, {.name = NULL}};
    int operands = options_parse(argc, argv, specs);
    if (operands < 0) {
        return EXIT_INPUT;
    }
    if (operands == 0 || into == NULL) {
        return usage_error(argv[0], "expected the files written by sweep --shard, and --into FILE");
    }
    operands = leave_out(into, argv + 1, operands);
    if (operands == 0) {
        return usage_error(argv[0], "expected at least one file other than the output file");
    }
    return merge_files(argv[0], into, argv + 1, operands, json);
}

const struct command command_merge = {
    .name = "merge",
    .arguments = "DB... --into FILE",
    .summary = "combine the results of a sweep that was split across machines",
    .help = "spacelike sweep --shard splits a sweep into parts (shards), each with its own\n"
            "DB file. merge combines these files.\n"
            "\n"
            "Copies the runs of all DB files into FILE, and creates it if necessary. The\n"
            "result has the same rows as a sweep that was not split. It is an error if the\n"
            "files differ in scenario, version, grid or settings, or if equal runs have\n"
            "different results. Lists the runs that the sweep should have and no file\n"
            "contains; the exit status is then 3.\n"
            "\n"
            "  --into FILE   the output file\n"
            "  --json        print what was added as JSON\n"
            "\n"
            "examples:\n"
            "  spacelike sweep scenarios/raft/leader-crash.json --seeds 1-20 --shard 1/2 \\\n"
            "      --db one.db\n"
            "  spacelike sweep scenarios/raft/leader-crash.json --seeds 1-20 --shard 2/2 \\\n"
            "      --db two.db\n"
            "  spacelike merge one.db two.db --into all.db\n",
    .run = run_merge,
};
