/* spacelike reproduce: compares simulated results with published figures and closed-form results. */
#include "sim/base/memory.h"
#include "sim/ext/reproductions/command/reproduce_files.h"
#include "sim/ext/reproductions/command/reproduce_plot.h"
#include "sim/format/file.h"
#include "sim/format/json.h"
#include "sim/format/output.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <math.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* ---- Running ---- */

static enum exit_status open_sweep(const struct reproduce_work *work, uint32_t index, struct sweep_plan *plan) {
    const struct experiment *experiment = &work->reproduction->experiments[index];
    struct sweeping *sweeping = &work->sweeps[index];
    bool is_quick = work->arguments->quick;
    struct text errors = {0};
    *sweeping = (struct sweeping){.plan = plan, .replaces = true, .grid = experiment->grid};
    sweeping->options = (struct sweep_options){
        .path = experiment->scenario,
        .models = built_in_models(),
        .sets = is_quick ? experiment->quick_sets : experiment->sets,
        .set_count = is_quick ? experiment->quick_set_count : experiment->set_count,
        .grid = &experiment->grid,
        .seed_first = experiment->first,
        .seed_last = is_quick ? experiment->quick_last : experiment->last,
        .shard = 1,
        .shards = 1,
        .jobs = work->arguments->jobs,
        .kept = experiment->kept,
        .extra = experiment->extra,
        .ignores_effects = true,
    };
    struct sweep_options at_no_point = sweeping->options;
    struct grid none = {0};
    at_no_point.grid = &none;
    sweeping->scenario = sweep_read(&at_no_point, 0, &errors);
    if (sweeping->scenario == NULL) {
        fprintf(stderr, "%s", errors.bytes);
    }
    text_free(&errors);
    return sweeping->scenario != NULL ? EXIT_HELD : EXIT_INPUT;
}

/*
 * Locks the folder of runs: two processes would do the same work twice, and different builds would discard each other's
 * runs. The lock ends with the process. An flock lock would not, because workers inherit it and briefly outlive the
 * process.
 */
static enum exit_status lock_runs(const struct reproduce_work *work, const char *runs) {
    struct text path = {0};
    text_add(&path, "%s/lock", runs);
    int file = open(path.bytes, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    enum exit_status status = EXIT_HELD;
    if (file < 0) {
        status = usage_error(work->arguments->command, "%s: %s", path.bytes, strerror(errno));
    } else if (fcntl(file, F_SETLK, &lock) != 0) {
        status = usage_error(work->arguments->command, "%s: another process is already reproducing this result",
                             work->reproduction->folder);
    }
    text_free(&path);
    return status;
}

static enum exit_status run_experiments(const struct reproduce_work *work) {
    const struct reproduction *reproduction = work->reproduction;
    struct text runs = {0}, error = {0};
    struct sweep_plan plan = {.command = work->arguments->command};
    enum exit_status status = EXIT_HELD;
    text_add(&runs, "%s/runs", reproduction->folder);
    bool is_kept = !work->arguments->quick && !work->arguments->check; /* --check must not rely on earlier runs */
    if (is_kept && !output_write(runs.bytes, NULL, 0, &error)) {
        reproduce_complain(work->arguments, &error);
        status = EXIT_INPUT;
    } else if (is_kept) {
        status = lock_runs(work, runs.bytes);
    }
    for (uint32_t i = 0; i < reproduction->experiment_count && status == EXIT_HELD; i++) {
        struct text db = {0}, label = {0};
        const char *name = reproduction->experiments[i].name;
        text_add(&db, "%s/%s.db", runs.bytes, name);
        text_add(&label, "%s, %s", reproduction->name, name);
        status = open_sweep(work, i, &plan);
        work->sweeps[i].label = label.bytes;
        status = status == EXIT_HELD ? sweeping_run(&work->sweeps[i], is_kept ? db.bytes : SWEEP_UNKEPT) : status;
        text_free(&db);
        text_free(&label);
    }
    text_free(&runs);
    text_free(&error);
    return status;
}

static bool measure(struct reproduce_work *work, struct text *error) {
    const struct reproduction *reproduction = work->reproduction;
    struct store **stores = memory_new(reproduction->experiment_count, sizeof *stores);
    work->measured = memory_new(reproduction->figure_count, sizeof *work->measured);
    for (uint32_t i = 0; i < reproduction->experiment_count; i++) {
        stores[i] = work->sweeps[i].store;
    }
    bool is_good = reproduction_measure(reproduction, stores, work->measured, error) &&
                   reproduction_samples_csv(reproduction, stores, &work->samples, error);
    reproduction_page(reproduction, work->measured, &work->page);
    reproduction_figures_csv(reproduction, work->measured, &work->figures);
    free(stores);
    return is_good;
}

/* ---- Output ---- */

static const char *given_name(const struct figure *figure) {
    if (figure_has_bound(figure)) {
        return "bound";
    }
    return figure->theory != NULL ? "closed form" : "published";
}

static void print_figures(const struct reproduce_work *work) {
    const struct reproduction *reproduction = work->reproduction;
    printf("%s: %s\n", reproduction->name, reproduction->title);
    for (uint32_t i = 0; i < reproduction->figure_count; i++) {
        const struct figure *figure = &reproduction->figures[i];
        const struct measured *measured = &work->measured[i];
        struct text line = {0};

        text_add(&line, "  %-19s %s: ", figure_finding_words(figure, measured->finding), figure->name);
        figure_show(figure, measured->ours.value, &measured->ours, &line);
        if (measured->ours.low == measured->ours.low) {
            text_add(&line, " (");
            figure_show(figure, measured->ours.low, &measured->ours, &line);
            text_add(&line, " to ");
            figure_show(figure, measured->ours.high, &measured->ours, &line);
            text_add(&line, ")");
        }
        if (figure->has_given) {
            text_add(&line, "; %s ", given_name(figure));
            figure_show(figure, figure->given, figure->theory != NULL ? &measured->ours : NULL, &line);
        }
        printf("%s; %" PRIu64 " runs\n", line.bytes, measured->runs);
        text_free(&line);
    }
}

/* --quick makes few runs, so undecided figures do not count as a failure. */
static enum exit_status status_of(const struct reproduce_work *work) {
    enum agreement finding = reproduction_finding(work->reproduction, work->measured);
    return finding == FINDING_CONTRADICTS                       ? EXIT_BROKE
           : finding == FINDING_OPEN && !work->arguments->quick ? EXIT_INCONCLUSIVE
                                                                : EXIT_HELD;
}

/* ---- Single reproductions, and all of them ---- */

static void free_work(struct reproduce_work *work) {
    for (uint32_t i = 0; i < work->reproduction->experiment_count; i++) {
        store_close(work->sweeps[i].store);
        scenario_free(work->sweeps[i].scenario); /* the reproduction owns the grid */
    }
    text_free(&work->page);
    text_free(&work->figures);
    text_free(&work->samples);
    free(work->sweeps);
    free(work->measured);
    reproduction_free(work->reproduction);
}

static enum exit_status reproduce(const struct reproduce_arguments *arguments, const char *name,
                                  struct json_writer *json) {
    struct text error = {0};
    struct reproduce_work work = {.arguments = arguments};
    work.reproduction = reproduction_read(arguments->folder, name, built_in_models(), &error);
    if (work.reproduction == NULL) {
        fprintf(stderr, "%s", error.bytes);
        text_free(&error);
        return EXIT_INPUT;
    }
    for (uint32_t i = 0; i < work.reproduction->figure_count && arguments->quick; i++) {
        work.reproduction->figures[i].precision = INFINITY; /* with few runs, intervals may be of any width */
    }
    work.sweeps = memory_new(work.reproduction->experiment_count, sizeof *work.sweeps);
    enum exit_status status = EXIT_HELD;
    if (arguments->list) {
        printf("%-20s %s\n", name, work.reproduction->title);
    } else if (arguments->plots) {
        status = reproduce_plot_again(&work);
    } else {
        status = run_experiments(&work);
        if (status == EXIT_HELD && !measure(&work, &error)) {
            reproduce_complain(arguments, &error);
            status = EXIT_INPUT;
        }
        if (status == EXIT_HELD) {
            status = status_of(&work);
            if (arguments->json) {
                reproduction_json(work.reproduction, work.measured, json);
            } else {
                print_figures(&work);
            }
            status = arguments->quick ? status : exit_worse(status, reproduce_keep_files(&work));
            status = arguments->quick || arguments->check ? status : exit_worse(status, reproduce_keep_times(&work));
            fflush(stdout);
        }
    }
    text_free(&error);
    free_work(&work);
    return status;
}

static int has_reproduction(const struct dirent *entry) {
    return entry->d_name[0] != '.';
}

struct names {
    char **items;
    uint32_t count;
};

static void free_names(struct names *names) {
    for (uint32_t i = 0; i < names->count; i++) {
        free(names->items[i]);
    }
    free(names->items);
}

/* The folders that contain a reproduction, in alphabetical order. */
static struct names find_names(const char *folder) {
    struct dirent **entries = NULL;
    int count = scandir(folder, &entries, has_reproduction, alphasort);
    struct names names = {calloc((size_t)(count > 0 ? count : 1), sizeof *names.items), 0};
    for (int i = 0; i < count && names.items != NULL; i++) {
        struct text path = {0};
        text_add(&path, "%s/%s/reproduction.json", folder, entries[i]->d_name);
        FILE *file = fopen(path.bytes, "rb");
        if (file != NULL) {
            names.items[names.count++] = strdup(entries[i]->d_name);
            fclose(file);
        }
        text_free(&path);
        free(entries[i]);
    }
    free(entries);
    return names;
}

/* Adds the reproduction's row to the table of all, from its figures.csv. */
static void add_index_row(const char *folder, const char *name, struct text *rows) {
    struct text path = {0}, csv = {0}, ignored = {0};
    struct reproduction *reproduction = reproduction_read(folder, name, built_in_models(), &ignored);
    if (reproduction == NULL) {
        reproduction_index_row(name, name, NULL, rows);
        text_free(&ignored);
        return;
    }
    struct measured *measured = memory_new(reproduction->figure_count, sizeof *measured);
    struct score score = {0};
    text_add(&path, "%s/figures.csv", reproduction->folder);
    const char *problem;
    csv.bytes = file_read(path.bytes, JSON_MOST_BYTES, &csv.length, &problem);
    bool is_measured = csv.bytes != NULL && reproduce_read_figures(reproduction, csv.bytes, measured, &ignored);
    if (is_measured) {
        score = reproduction_score(reproduction, measured);
    }
    reproduction_index_row(name, reproduction->title, is_measured ? &score : NULL, rows);
    free(measured);
    text_free(&path);
    text_free(&csv);
    text_free(&ignored);
    reproduction_free(reproduction);
}

/* The text around the table of all: that of README.md itself, unless the folder has a head.md. */
static void read_around(const char *folder, struct text *around) {
    static const char *const files[] = {"head.md", "README.md"};
    for (size_t i = 0; i < sizeof files / sizeof files[0] && around->length == 0; i++) {
        struct text path = {0};
        text_add(&path, "%s/%s", folder, files[i]);
        file_read_bytes(path.bytes, SIZE_MAX, around);
        text_free(&path);
    }
    if (around->length == 0) {
        text_add(around, "# Results\n");
    }
}

static enum exit_status keep_index(const struct reproduce_arguments *arguments, const struct names *all) {
    struct output_file index = {.name = "README.md"};
    struct text error = {0}, around = {0}, rows = {0};
    for (uint32_t i = 0; i < all->count; i++) {
        add_index_row(arguments->folder, all->items[i], &rows);
    }
    read_around(arguments->folder, &around);
    reproduction_index(around.bytes, rows.bytes, &index.content);
    enum exit_status status = EXIT_HELD;
    if (arguments->check) {
        status = reproduce_compare_file(arguments->folder, index.name, &index.content);
    } else if (!output_write(arguments->folder, &index, 1, &error)) {
        reproduce_complain(arguments, &error);
        status = EXIT_INPUT;
    }
    text_free(&index.content);
    text_free(&around);
    text_free(&rows);
    text_free(&error);
    return status;
}

static enum exit_status check_name(const struct reproduce_arguments *arguments, const struct names *all,
                                   const char *name) {
    for (uint32_t i = 0; i < all->count; i++) {
        if (strcmp(all->items[i], name) == 0) {
            return EXIT_HELD;
        }
    }
    const char *near = text_suggest(name, (const char *const *)all->items, all->count);
    return usage_error(arguments->command, "%s: there is no reproduction \"%s\"%s%s%s; --list names them",
                       arguments->folder, name, near != NULL ? "; did you mean \"" : "", near != NULL ? near : "",
                       near != NULL ? "\"?" : "");
}

static enum exit_status reproduce_all(const struct reproduce_arguments *arguments, char **chosen, int count) {
    struct names all = find_names(arguments->folder);
    enum exit_status status = EXIT_HELD;
    struct text figures = {0};
    struct json_writer json = {.out = &figures};
    json_begin_array_lines(&json, NULL);
    for (int i = 0; i < count && status == EXIT_HELD; i++) {
        status = check_name(arguments, &all, chosen[i]);
    }
    if (all.count == 0) {
        status = usage_error(arguments->command, "%s: found no reproductions in this folder", arguments->folder);
    }
    bool goes_on = status == EXIT_HELD;
    for (uint32_t i = 0; i < (count > 0 ? (uint32_t)count : all.count) && goes_on; i++) {
        status = exit_worse(status, reproduce(arguments, count > 0 ? chosen[i] : all.items[i], &json));
        goes_on = status != EXIT_INPUT;
    }
    if (goes_on && !arguments->quick && !arguments->list && !arguments->plots) {
        status = exit_worse(status, keep_index(arguments, &all));
    }
    if (goes_on && arguments->json && !arguments->list && !arguments->plots) {
        json_end(&json);
        fputs(figures.bytes, stdout);
    }
    text_free(&figures);
    free_names(&all);
    return status;
}

extern char **environ; /* POSIX requires programs to declare it */

/* Installed results are shared by all users, so new measurements go to a copy. */
static const char *own_results(const struct reproduce_arguments *arguments) {
    static char copy[] = "results";
    char *const words[] = {"cp", "-R", (char *)results_folder(), copy, NULL};
    pid_t process;
    int status = 0;
    if (!is_installed() || arguments->quick || arguments->list) {
        return results_folder();
    }
    if (access(copy, F_OK) == 0) {
        return copy;
    }
    if (posix_spawnp(&process, words[0], NULL, NULL, words, environ) != 0 || waitpid(process, &status, 0) < 0 ||
        status != 0) {
        usage_error(arguments->command, "cannot copy %s to ./%s, where the tables go", results_folder(), copy);
        return NULL;
    }
    fprintf(stderr, "copied %s to ./%s, where the tables go\n", results_folder(), copy);
    return copy;
}

static enum exit_status run_reproduce(const struct invocation *line) {
    struct reproduce_arguments arguments = {.command = line->command,
                                            .quick = option_given(line, "--quick"),
                                            .list = option_given(line, "--list"),
                                            .check = option_given(line, "--check"),
                                            .json = option_given(line, "--json"),
                                            .plots = option_given(line, "--plots"),
                                            .jobs = options_jobs(line)};
    arguments.folder = option_given(line, "--results") ? option_text(line, "--results") : own_results(&arguments);
    return arguments.folder == NULL ? EXIT_INPUT : reproduce_all(&arguments, line->operands, line->operand_count);
}

static const struct option_row rows[] = {
    {.name = "--list", .allows = "--results --jobs", .help = "list the reproductions"},
    {.name = "--quick",
     .excludes = "--check",
     .help = "check with a few seeds each whether figures still agree; writes nothing"},
    {.name = "--check", .help = "compare with the existing files instead of writing them"},
    {.name = "--plots",
     .allows = "--results --jobs --replace",
     .help = "run nothing, and redraw figures.svg from figures.csv"},
    {ROW_JSON_FOR("print the figures as JSON")},
    {.name = "--results",
     .type = OPTION_TEXT,
     .value = "DIR",
     .path = PATH_DATABASE,
     .otherwise = "results/ of the source tree, or a copy of the installed ones in the current folder",
     .help = "use another folder of reproductions"},
    {ROW_REPLACE},
    {ROW_JOBS},
    {0},
};

const struct command command_reproduce = {
    .name = "reproduce",
    .group = COMMANDS_OTHERS,
    .arguments = "[NAME]... [options]",
    .summary = "compare simulated results with published figures and theory",
    .about = "Runs all reproductions in results/, or the named ones, and writes their tables.\n"
             "Each row compares a result from a paper or from theory with Spacelike's\n"
             "measurement, which has a 99.9% interval. The same version always writes the same\n"
             "bytes, except in host-times.tsv, which says how long the runs took. Finished\n"
             "runs are kept in NAME/runs/, so the same command continues after an\n"
             "interruption.\n",
    .notes = "To add a reproduction, see results/README.md.\n"
             "\n"
             "Exit status: 1 if a figure disagrees or if --check finds a changed file; 3 if\n"
             "there were too few runs to decide.\n"
             "\n"
             "examples:\n"
             "  spacelike reproduce --list\n"
             "  spacelike reproduce mm1 --quick\n"
             "  spacelike reproduce\n",
    .operands = {.most = INT_MAX},
    .options = rows,
    .run = run_reproduce,
    .takes_plugins = true,
};
