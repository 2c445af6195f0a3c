/* spacelike merge: combines the result files of a sweep that was split with --shard. */
#include "sim/base/text.h"
#include "sim/command/base/command.h"
#include "sim/command/sweep/points_show.h"
#include "sim/format/json_write.h"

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
    struct json_writer writer = {.file = stdout};
    if (json && store != NULL) {
        json_begin_array(&writer, NULL);
    }
    for (int i = 0; i < count && status == EXIT_HELD; i++) {
        uint64_t added = 0;
        if (!store_merge(store, paths[i], &added, &error)) {
            status = EXIT_INPUT;
        } else if (json) {
            json_begin_object(&writer, NULL);
            json_put_string(&writer, "file", paths[i]);
            json_put_count(&writer, "added", added);
            json_end(&writer);
        } else {
            printf("%s: %" PRIu64 " runs added\n", paths[i], added);
        }
        total += added;
    }
    if (json && store != NULL) {
        json_end(&writer);
    } else if (status == EXIT_HELD) {
        printf("%s: %" PRIu64 " runs added in total; ", into, total);
        command_print(stdout, "to see them: ", "query", into);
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

static enum exit_status run_merge(const struct invocation *line) {
    const char *into = option_text(line, "--into");
    int count = leave_out(into, line->operands, line->operand_count);
    if (count == 0) {
        return usage_error(line->command, "expected at least one file other than the output file");
    }
    return merge_files(line->command, into, line->operands, count, option_given(line, "--json"));
}

static const struct option_row rows[] = {
    {ROW_FILE("--into", PATH_DATABASE), .is_required = true, .help = "the output file"},
    {ROW_JSON_FOR("print what was added as JSON")},
    {0},
};

const struct command command_merge = {
    .name = "merge",
    .group = COMMANDS_OTHERS,
    .arguments = "DB... --into FILE",
    .summary = "combine the results of a sweep that was split across machines",
    .about = "spacelike sweep --shard splits a sweep into parts (shards), each with its own\n"
             "DB file. merge combines these files.\n"
             "\n"
             "Copies the runs of all DB files into FILE, and creates it if necessary. The\n"
             "result has the same rows as a sweep that was not split. It is an error if the\n"
             "files differ in scenario, version, grid or settings, or if equal runs have\n"
             "different results. If runs of the sweep are missing from all files, merge lists\n"
             "them, and exits with 3.\n",
    .notes = "examples:\n"
             "  spacelike sweep scenarios/raft/leader-crash.json --seeds 1-20 --shard 1/2 \\\n"
             "      --db one.db\n"
             "  spacelike sweep scenarios/raft/leader-crash.json --seeds 1-20 --shard 2/2 \\\n"
             "      --db two.db\n"
             "  spacelike merge one.db two.db --into all.db\n",
    .operands = {.least = 1, .most = INT_MAX, .missing = "the files written by sweep --shard, and --into FILE"},
    .options = rows,
    .run = run_merge,
};
