/* spacelike sweep: runs a scenario over many seeds and parameter values, on all cores, into one table of results. */
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/stopped.h"
#include "sim/command/sweep/points_show.h"
#include "sim/command/sweep/sweeping.h"
#include "sim/host/stop.h"
#include "sim/study/sweep/requested_seeds.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct arguments {
    const char *shard, *db, *csv, *report;
    struct text again; /* the command as it was given */
    bool json;
};

/* ---- Shards ---- */

static bool environment_number(const char *name, uint64_t *value) {
    const char *text = getenv(name);
    char *end;
    if (text == NULL || text[0] < '0' || text[0] > '9') {
        return false;
    }
    *value = strtoull(text, &end, 10);
    return *end == '\0';
}

/*
 * The shard of a Slurm task is its task number modulo the number of shards, so a resubmitted task does the same part
 * again. Slurm reports how many tasks were submitted this time, which is the number of shards only if the array is
 * complete. So the number of shards stored in the file `db` takes precedence. On failure, prints a message and returns
 * false.
 */
static bool find_slurm_shard(const char *command, const char *db, uint64_t id, uint64_t *shard, uint64_t *shards) {
    uint64_t first = id, last = id, step = 1, count = 0;
    environment_number("SLURM_ARRAY_TASK_MIN", &first);
    environment_number("SLURM_ARRAY_TASK_MAX", &last);
    environment_number("SLURM_ARRAY_TASK_STEP", &step);
    environment_number("SLURM_ARRAY_TASK_COUNT", &count);
    if (step > 1) {
        *shards = *shards > 0 ? *shards : count;
        *shard = (id - first) / step + 1;
        return true;
    }
    uint64_t before = *shards == 0 ? requested_seeds_shards(db) : 0;
    *shards = before > 1 && last - first < before ? before : *shards;
    if (*shards == 0 && (last - first + 1 != count || (count == 1 && id > 1))) {
        usage_error(command,
                    "--shard auto: only part of the job array was submitted, so task %" PRIu64
                    " does not know its size; expected --shard auto/N",
                    id);
        return false;
    }
    *shards = *shards > 0 ? *shards : count;
    if (last - first >= *shards) {
        usage_error(command,
                    "--shard auto: the tasks %" PRIu64 " to %" PRIu64 " are too many for %" PRIu64
                    " shards; expected --array=1-%" PRIu64 ", or a part of it",
                    first, last, *shards, *shards);
        return false;
    }
    *shard = id % *shards > 0 ? id % *shards : *shards;
    return true;
}

/*
 * Takes the shard from the task index of a Slurm job array or a Kubernetes indexed job. Kubernetes does not report the
 * number of tasks.
 */
static bool find_shard(const char *command, const char *text, const char *db, uint64_t *shard, uint64_t *shards) {
    uint64_t id;
    if (environment_number("SLURM_ARRAY_TASK_ID", &id)) {
        return find_slurm_shard(command, db, id, shard, shards);
    }
    if (environment_number("JOB_COMPLETION_INDEX", &id)) {
        *shard = id + 1;
        return true;
    }
    usage_error(command, "--shard %s: neither SLURM_ARRAY_TASK_ID nor JOB_COMPLETION_INDEX is set", text);
    return false;
}

static enum exit_status read_shard(const char *command, const struct arguments *arguments,
                                   struct sweep_options *options) {
    uint64_t shard = 0, shards = 0;
    const char *text = arguments->shard, *slash = strchr(text, '/');
    if (slash != NULL && !option_read_number(command, "--shard", slash + 1, &shards)) {
        return EXIT_INPUT;
    }
    if (strncmp(text, "auto", 4) == 0 && (text[4] == '\0' || text[4] == '/')) {
        if (!find_shard(command, text, arguments->db, &shard, &shards)) {
            return EXIT_INPUT;
        }
    } else {
        char number[24];
        size_t length = slash != NULL ? (size_t)(slash - text) : 0;
        snprintf(number, sizeof number, "%.*s", (int)length, text);
        if (length == 0 || length >= sizeof number || !option_read_number(command, "--shard", number, &shard)) {
            return usage_error(command, "--shard %s: expected i/n (such as 1/4), auto or auto/n", text);
        }
    }
    if (shards == 0) {
        return usage_error(command, "--shard %s: the number of shards is not known; expected auto/n", text);
    }
    if (shard < 1 || shard > shards || shards > UINT32_MAX) {
        return usage_error(command, "--shard %s: this is shard %" PRIu64 " of %" PRIu64 "; expected 1 or higher", text,
                           shard, shards);
    }
    options->shard = (uint32_t)shard;
    options->shards = (uint32_t)shards;
    return EXIT_HELD;
}

/* ---- The command ---- */

/* Suggests running again with --db, and names the file after the scenario: "healthy.db" for "raft/healthy.json". */
static void tell_stop(const char *path) {
    const char *slash = strrchr(path, '/');
    struct text db = {0}, word = {0};
    path = slash != NULL ? slash + 1 : path;
    text_add(&db, "%.*s.db", (int)strcspn(path, "."), path);
    shell_word(&word, db.bytes);
    stopped_begin_again("--db", "%s", word.bytes);
    text_free(&db);
    text_free(&word);
}

static enum exit_status sweep_scenario(const struct sweep_plan *plan, const char *path,
                                       const struct arguments *arguments) {
    struct sweeping sweeping;
    double start = wall_seconds();
    enum exit_status status = sweeping_open(&sweeping, plan, path, true);
    if (status == EXIT_HELD && sweeping.scenario != NULL && single_refuses_cases(plan->command, sweeping.scenario)) {
        status = EXIT_INPUT;
    }
    status = status == EXIT_HELD ? sweep_check_owners(plan, sweeping.scenario) : status;
    if (status == EXIT_HELD) {
        sweeping.shows_part = arguments->db == NULL;
        status = sweeping_run(&sweeping, arguments->db != NULL ? arguments->db : SWEEP_UNKEPT);
    }
    if (status == EXIT_HELD) {
        if (!arguments->json && plan->metric_count == 0) {
            printf("%s\n%s, seeds %" PRIu64 " to %" PRIu64 "\n", sweeping.scenario->title, path,
                   plan->options.seed_first, plan->options.seed_last);
        }
        struct points_view view = {plan->metrics, plan->metric_count, plan->window != NULL ? plan->window : "all"};
        status = points_report(plan->command, sweeping.store, &view, arguments->json, arguments->csv);
        if (arguments->db == NULL && !arguments->json && plan->metric_count == 0) {
            printf(
                "\nThese results are not saved. With --db FILE they are saved, and the same command continues after an "
                "interruption.\n");
        }
        if (arguments->report != NULL) {
            struct many_choice choice = {plan->metrics, plan->metric_count, plan->window};
            struct page_origin origin = page_origin_of(arguments->again.bytes, wall_seconds() - start);
            status = exit_worse(status, page_write_store(plan->command, arguments->report, sweeping.store, &choice,
                                                         &origin, arguments->json ? stderr : stdout));
        }
    }
    sweeping_close(&sweeping);
    if (sweeping.stopped != 0) {
        fflush(stdout);
        tell_stop(path);
    }
    stop_as(sweeping.stopped);
    return status;
}

static enum exit_status run_sweep(const struct invocation *line) {
    struct arguments arguments = {.shard = option_text(line, "--shard"),
                                  .db = option_text(line, "--db"),
                                  .csv = option_text(line, "--csv"),
                                  .report = option_text(line, "--report"),
                                  .json = option_given(line, "--json")};
    struct sweep_plan plan;
    page_command(line, &arguments.again);
    enum exit_status status = sweep_plan_read(&plan, line);
    plan.options.uncovers_losses = plan.options.has_findings = plan.options.has_cells = true;
    if (status == EXIT_HELD && arguments.shard != NULL) {
        status = read_shard(line->command, &arguments, &plan.options);
    }
    status = status == EXIT_HELD ? sweep_scenario(&plan, line->operands[0], &arguments) : status;
    sweep_plan_free(&plan);
    text_free(&arguments.again);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SEEDS, .usual = "1-20", .help = "the seeds"},
    {.name = "--vary",
     .type = OPTION_TEXT,
     .value = "PATH=A,B,C",
     .repeats = true,
     .otherwise = "the scenario's \"vary\"",
     .help =
         "values for a path of the scenario; several options make a full grid. PATH=1ms..100ms:20:log is 20 values on "
         "a logarithmic scale, or without :log on a linear one; PATH=1..5 is whole numbers; none varies nothing"},
    ROWS_MANY_RUNS_FOR("change a value for all runs", "the first", "print the results of all points as JSON"),
    {ROW_METRIC, .help = "print one line for this metric, with quantiles over the seeds"},
    {ROW_WINDOW},
    {ROW_FILE("--db", PATH_DATABASE),
     .help = "save the results in this SQLite file, run by run. After an interruption, the same command continues. You "
             "can add more seeds later; only those of the current command are printed"},
    {.name = "--shard",
     .type = OPTION_TEXT,
     .value = "I/N",
     .needs = "--db",
     .help = "run only part I of N, counted from 1, for several machines; join the parts with spacelike merge. auto/N "
             "takes I from the task number in a Slurm job array, or from JOB_COMPLETION_INDEX in Kubernetes; a "
             "repeated task gets the same I. auto also takes N from a complete Slurm array"},
    {ROW_RESULT("--csv", result_sweep_csv), .help = "write a row per run, a column per metric"},
    {ROW_REPORT, .help = "write a page with line plots, heat maps, the Pareto front, tables, and what failed"},
    {ROW_REPLACE},
    {0},
};

const struct command command_sweep = {
    .name = "sweep",
    .group = COMMANDS_COMPARE,
    .arguments = "SCENARIO [options]",
    .summary = "run a scenario over many seeds and parameter values, on all cores",
    .about = "Runs the scenario with every seed at every point of a parameter grid, in worker\n"
             "processes. For each point, it prints each metric's mean and quantiles over the\n"
             "seeds, with a 95% interval (Student's t). It also prints how often each check\n"
             "held (with Wilson's interval), and the commands that repeat failed runs.\n",
    .notes = "Exit status: 1 if an invariant or expectation was violated in any run, 4 if a\n"
             "run crashed; the sweep continues in both cases.\n"
             "\n"
             "examples:\n"
             "  spacelike sweep scenarios/raft/leader-crash.json --seeds 1-100\n"
             "  spacelike sweep scenarios/raft/healthy.json --seeds 1-1000 \\\n"
             "      --metric election.first\n"
             "  spacelike sweep scenarios/raft/leader-crash.json --seeds 1-50 \\\n"
             "      --vary systems.store.nodes=3,5,7 --db nodes.db\n",
    .operands = {ONE_SCENARIO},
    .options = rows,
    .short_help = {.options = "--seeds --vary --set --design --metric --jobs --db --csv --report --json"},
    .idle_flags = "--strict",
    .run = run_sweep,
    .takes_plugins = true,
};
