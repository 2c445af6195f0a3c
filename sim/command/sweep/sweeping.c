#include "sim/command/sweep/sweeping.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/command/base/requirements.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/base/varied_replicas.h"
#include "sim/format/json_write.h"
#include "sim/host/cores.h"
#include "sim/host/stop.h"
#include "sim/measure/metric_name.h"
#include "sim/measure/systems/counted.h"
#include "sim/report/summary/summary.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/read/alias.h"
#include "sim/study/sweep/requested_seeds.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* ---- Plans ---- */

void sweep_plan_free(struct sweep_plan *plan) {
    free(plan->counted);
}

static bool is_counted(const char *metric) {
    const struct model_list *list = built_in_models();
    bool is = false;
    for (uint32_t i = 0; i < list->count; i++) {
        is = is || counted_is_known(metric_name_of(metric).own, list->models[i]);
    }
    return is;
}

void sweep_plan_count(struct sweep_plan *plan, const char *const *metrics, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        if (is_counted(metrics[i])) {
            plan->counted = memory_resize(plan->counted, (size_t)plan->counted_count + 2, sizeof *plan->counted);
            plan->counted[plan->counted_count++] = metrics[i];
            plan->counted[plan->counted_count] = NULL;
            plan->options.metrics = plan->counted;
        }
    }
}

static struct option_list list_if_any(const struct invocation *line, const char *name) {
    return option_exists(line, name) ? option_list(line, name) : (struct option_list){0};
}

enum exit_status sweep_plan_read(struct sweep_plan *plan, const struct invocation *line) {
    const struct option_list vary = list_if_any(line, "--vary"), sets = list_if_any(line, "--set"),
                             metrics = option_list(line, "--metric");
    const struct seed_range seeds = option_seeds(line, "--seeds");
    *plan = (struct sweep_plan){.command = line->command,
                                .window = option_exists(line, "--window") ? option_text(line, "--window") : NULL,
                                .vary = vary.items,
                                .vary_count = vary.count,
                                .metrics = metrics.items,
                                .metric_count = metrics.count,
                                .options = {.models = built_in_models(),
                                            .sets = sets.items,
                                            .set_count = sets.count,
                                            .seed_first = seeds.first,
                                            .seed_last = seeds.last,
                                            .shard = 1,
                                            .shards = 1,
                                            .jobs = options_jobs(line)}};
    if (seeds.last > SWEEP_LAST_SEED || seeds.last - seeds.first >= UINT32_MAX) {
        return usage_error(plan->command, "--seeds %s: expected at most 2^32 seeds below 2^63",
                           option_text(line, "--seeds"));
    }
    sweep_plan_count(plan, plan->metrics, plan->metric_count);
    return EXIT_HELD;
}

/* ---- Progress ---- */

struct progress {
    double started;
    const char *advice; /* for the end of the line, if the wait is long; NULL: none */
};

static bool show_progress(void *context, const struct sweep_progress *sweep) {
    const struct progress *progress = context;
    if (sweep->done == 0 || !progress_is_due()) {
        return true;
    }
    double rate = (double)sweep->done / (wall_seconds() - progress->started + 1e-9);
    const double left_s = (double)(sweep->runs - sweep->done) / rate, long_s = 20;
    char left[32], failures[64] = "";
    units_print_duration(left, sizeof left, left_s);
    if (sweep->violated + sweep->crashed > 0) {
        snprintf(failures, sizeof failures, ", %" PRIu64 " violated, %" PRIu64 " crashed", sweep->violated,
                 sweep->crashed);
    }
    progress_print("%" PRIu64 " of %" PRIu64 " runs, %.3g per second, %s left%s%s", sweep->done, sweep->runs, rate,
                   left, failures, progress->advice != NULL && left_s >= long_s ? progress->advice : "");
    return true;
}

static void show_end(const char *path, const struct sweep_progress *sweep, double wall_s) {
    progress_clear();
    char wall[32], each[32];
    fprintf(stderr, "%s: %" PRIu64 " runs in %s", path, sweep->done, units_print_duration(wall, sizeof wall, wall_s));
    if (sweep->done > 0) {
        fprintf(stderr, ", %s per run", units_print_duration(each, sizeof each, wall_s / (double)sweep->done));
    }
    if (sweep->before > 0) {
        fprintf(stderr, "; %" PRIu64 " already existed", sweep->before);
    }
    fprintf(stderr, "\n");
}

/* ---- Sweeps ---- */

static bool is_window(const struct scenario *scenario, const char *name) {
    static const char *const fixed[] = {"all", "partition", "healing", "connected"};
    bool is_found = strcmp(name, WINDOW_NORMAL) == 0;
    for (int i = 0; i < 4; i++) {
        is_found = is_found || strcmp(name, fixed[i]) == 0;
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        is_found = is_found || strcmp(name, scenario->faults[i].name) == 0;
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        is_found = is_found || strcmp(name, scenario->phases[i].name) == 0;
    }
    return is_found;
}

static bool is_owner(const struct scenario *scenario, const char *name, size_t length, struct text *all) {
    uint32_t first_system = scenario->workload_count, first_table = first_system + scenario->system_count;
    bool is_found = false;
    for (uint32_t i = 0; i < first_table + scenario->services.table_count; i++) {
        const char *owner = i < first_system  ? scenario->workloads[i].name
                            : i < first_table ? scenario->systems[i - first_system].name
                                              : scenario->services.tables[i - first_table].name;
        text_add(all, "%s%s", all->length > 0 && owner[0] != '\0' ? ", " : "", owner);
        is_found = is_found || (strlen(owner) == length && strncmp(owner, name, length) == 0);
    }
    return is_found;
}

enum exit_status sweep_check_owners(const struct sweep_plan *plan, const struct scenario *scenario) {
    enum exit_status status = EXIT_HELD;
    for (uint32_t i = 0; i < plan->metric_count && status == EXIT_HELD; i++) {
        const char *metric = plan->metrics[i], *slash = strchr(metric, '/');
        struct text all = {0};
        if (slash != NULL && !is_owner(scenario, metric, (size_t)(slash - metric), &all)) {
            char name[128];
            snprintf(name, sizeof name, "%.*s", (int)(slash - metric), metric);
            status = is_window(scenario, name)
                         ? usage_error(plan->command, "--metric %s: %s is a window; expected --metric %s --window %s",
                                       metric, name, slash + 1, name)
                         : usage_error(plan->command, "--metric %s: there is no \"%s\"; expected one of %s", metric,
                                       name, all.bytes);
        }
        text_free(&all);
    }
    return status;
}

static enum exit_status fill_grid(struct sweeping *sweeping, bool with_vary) {
    const struct sweep_plan *plan = sweeping->plan;
    struct text error = {0};
    bool is_none = plan->vary_count == 1 && strcmp(plan->vary[0], "none") == 0;
    bool is_good =
        plan->vary_count > 0 || !with_vary || grid_add_scenario(&sweeping->grid, sweeping->scenario->resolved, &error);
    for (uint32_t i = 0; i < plan->vary_count && is_good && !is_none; i++) {
        struct text vary = {0};
        alias_replace_in_path(plan->vary[i], &vary);
        is_good = grid_add(&sweeping->grid, vary.bytes, &error);
        text_free(&vary);
    }
    enum exit_status status = is_good ? EXIT_HELD : usage_error(plan->command, "--vary %s", error.bytes);
    text_free(&error);
    return status;
}

/* Each design is compared only with itself. Of a large grid, a sample is read. */
static void warn_of_varied_replicas(const struct sweeping *sweeping) {
    enum { MOST_READ = 199 };
    const struct named_designs *designs = &sweeping->scenario->designs;
    const uint64_t points = grid_point_count(&sweeping->grid), count = points < MOST_READ ? points : MOST_READ;
    const bool has_all = sweeping->options.design == NULL && designs->count > 1;
    for (uint32_t design = 0; design < (has_all ? designs->count : 1) && points > 1; design++) {
        struct sweep_options options = sweeping->options;
        struct varied_replicas varied = {0};
        options.design = has_all ? designs->names[design] : options.design;
        for (uint64_t i = 0; i < count && (i == 0 || varied.most > 0); i++) {
            struct scenario *row = sweep_read(&options, i * (points - 1) / (count - 1), NULL);
            if (row != NULL) { /* otherwise its run reports the mistake */
                varied_replicas_add(&varied, row);
            }
            scenario_free(row);
        }
        varied_replicas_finish(&varied);
    }
}

enum exit_status sweeping_open(struct sweeping *sweeping, const struct sweep_plan *plan, const char *path,
                               bool with_vary) {
    struct text errors = {0};
    struct grid none = {0};
    *sweeping = (struct sweeping){.plan = plan, .options = plan->options};
    sweeping->options.path = path;
    sweeping->options.grid = &none;
    sweeping->scenario = sweep_read(&sweeping->options, 0, &errors);
    sweeping->options.grid = &sweeping->grid;
    enum exit_status status = EXIT_INPUT;
    const char *lack = sweeping->scenario == NULL && plan->skips_lacking ? lack_in_errors(&errors) : NULL;
    if (lack != NULL) {
        fprintf(stderr, "%s: skipped: %s\n", path, lack);
        status = EXIT_HELD;
    } else if (sweeping->scenario == NULL) {
        fprintf(stderr, "%s", errors.bytes != NULL ? errors.bytes : "cannot read the scenario\n");
    } else if (plan->window != NULL && !is_window(sweeping->scenario, plan->window)) {
        usage_error(plan->command,
                    "--window %s: expected all, partition, healing, connected, normal, a fault or a phase",
                    plan->window);
    } else {
        fprintf(stderr, "%s", sweeping->scenario->warnings);
        status = fill_grid(sweeping, with_vary);
    }
    if (status == EXIT_HELD && sweeping->scenario != NULL) {
        warn_of_varied_replicas(sweeping);
    }
    text_free(&errors);
    return status;
}

/* Writes settings with their released names, so that a sweep can be continued with either name. */
static void write_sets(struct text *out, const struct sweep_options *options) {
    struct json_writer json = {.out = out, .is_part = true};
    json_begin_array(&json, NULL);
    for (uint32_t i = 0; i < options->set_count; i++) {
        struct text set = {0};
        alias_replace_in_path(options->sets[i], &set);
        json_put_string(&json, NULL, set.bytes);
        text_free(&set);
    }
    if (options->design != NULL) {
        char *stored = memory_format(DESIGN_SETTING "%s", options->design);
        json_put_string(&json, NULL, stored);
        free(stored);
    }
    json_end(&json);
}

/* `items` ends with NULL, and may itself be NULL if there are none. */
static void write_list(struct text *out, const char *const *items) {
    if (items == NULL) {
        return;
    }
    struct json_writer json = {.out = out, .is_part = true};
    json_begin_array(&json, NULL);
    for (uint32_t i = 0; items[i] != NULL; i++) {
        json_put_string(&json, NULL, items[i]);
    }
    json_end(&json);
}

static void write_measures(struct text *out, const struct sweep_options *options) {
    text_add(out, "%s%s", options->extra != NULL ? options->extra->name : "", options->extra != NULL ? " and " : "");
    write_list(out, options->kept);
    write_list(out, options->metrics);
}

static bool claim(const struct sweeping *sweeping, struct text *error) {
    const struct scenario *scenario = sweeping->scenario;
    struct text sets = {0}, vary = {0}, measures = {0};
    char hash[32];
    snprintf(hash, sizeof hash, "%016" PRIx64, scenario_hash(scenario));
    write_sets(&sets, &sweeping->options);
    grid_write(&sweeping->grid, &vary);
    write_measures(&measures, &sweeping->options);
    struct provenance provenance = {
        .version = SPACELIKE_VERSION,
        .commit = build_commit(),
        .scenario = scenario->path,
        .plugins = summary_plugins(),
        .scenario_hash = hash,
        .scenario_text = scenario->resolved,
        .sets = sets.bytes,
        .vary = vary.bytes,
        .measures = measures.bytes,
    };
    bool is_ours = store_claim(sweeping->store, &provenance, &sweeping->grid, error);
    text_free(&sets);
    text_free(&vary);
    text_free(&measures);
    return is_ours;
}

static void remove_store(const char *db) {
    static const char *const endings[] = {"", "-wal", "-shm"};
    for (int i = 0; i < 3; i++) {
        struct text path = {0};
        text_add(&path, "%s%s", db, endings[i]);
        remove(path.bytes);
        text_free(&path);
    }
}

static bool open_store(struct sweeping *sweeping, const char *db, struct text *error) {
    sweeping->store = store_open(db, error);
    if (sweeping->store == NULL) {
        return false;
    }
    bool is_ours = claim(sweeping, error);
    if (!is_ours && sweeping->replaces) {
        store_close(sweeping->store);
        remove_store(db);
        text_free(error);
        sweeping->store = store_open(db, error);
        is_ours = sweeping->store != NULL && claim(sweeping, error);
    }
    return is_ours;
}

/* After an interruption: moves all finished runs into one file, which can be copied. */
static void stop(struct sweeping *sweeping, const char *db) {
    store_close(sweeping->store);
    sweeping->store = NULL;
    if (strcmp(db, SWEEP_UNKEPT) != 0) {
        progress_clear();
        fprintf(stderr, "%s: stopped after %" PRIu64 " runs, saved in %s; the same command runs the rest\n",
                sweeping->options.path, sweeping->result.done, db);
        stopped_go_on(NULL, "%s", "");
    }
    stop_unwatch(); /* ends the process */
}

enum exit_status sweeping_run(struct sweeping *sweeping, const char *db) {
    struct text error = {0};
    struct progress progress = {.started = wall_seconds()};
    sweeping->options.progress = is_terminal(stderr) ? show_progress : NULL;
    sweeping->options.progress_context = &progress;
    const struct sweep_options *options = &sweeping->options;
    stop_watch();
    bool is_good =
        open_store(sweeping, db, &error) &&
        requested_seeds_add(sweeping->store, options->seed_first, options->seed_last, options->shards, &error) &&
        sweep_run(sweeping->store, options, &sweeping->result, &error);
    if (stop_signal() != 0 && !sweeping->shows_part) {
        stop(sweeping, db);
    }
    sweeping->stopped = stop_end();
    is_good = is_good && (sweeping->takes_more ||
                          requested_seeds_only(sweeping->store, options->seed_first, options->seed_last, &error));
    sweeping->wall_s = wall_seconds() - progress.started;
    if (is_good) {
        if (sweeping->stopped != 0) {
            progress_clear();
            fprintf(stderr, "%s: stopped after %" PRIu64 " of %" PRIu64 " runs%s\n", options->path,
                    sweeping->result.done, sweeping->result.runs,
                    sweeping->takes_more ? "" : "; these are their results");
        }
        if (sweeping->plan->is_quiet) {
            progress_clear();
        } else {
            show_end(sweeping->label != NULL ? sweeping->label : sweeping->options.path, &sweeping->result,
                     sweeping->wall_s);
        }
    } else {
        progress_clear();
        fprintf(stderr, "spacelike %s: %s", sweeping->plan->command, error.bytes);
    }
    text_free(&error);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}

/* ---- In turns ---- */

struct turns {
    uint64_t workers;
    bool may_tell_wait;
    struct progress progress;
    struct sweep_progress all; /* of the turns that are over, but `runs` counts all turns */
};

/* It is said once, and also where no terminal shows the progress. */
static void tell_long_wait(struct turns *turns, const struct sweep_progress *all) {
    const double telling_s = 3, long_s = 120;
    const double passed_s = wall_seconds() - turns->progress.started;
    if (!turns->may_tell_wait || passed_s < telling_s || all->done < turns->workers) {
        return;
    }
    const double whole_s = passed_s * (double)all->runs / (double)all->done;
    if (whole_s - passed_s >= long_s) {
        progress_clear();
        fprintf(stderr, "these %" PRIu64 " runs will take about %.0f minutes; fewer seeds are quicker: --seeds %s\n",
                all->runs, whole_s / 60, turns->progress.advice != NULL ? "auto" : "1");
        turns->may_tell_wait = false;
    }
}

static bool show_turns(void *context, const struct sweep_progress *turn) {
    struct turns *turns = context;
    struct sweep_progress all = turns->all;
    all.done += turn->done;
    all.violated += turn->violated;
    all.crashed += turn->crashed;
    tell_long_wait(turns, &all);
    return show_progress(&turns->progress, &all);
}

static bool take_turn(struct sweeping *sweeping, struct seed_range seeds, struct turns *turns, struct text *error) {
    struct sweep_options options = sweeping->options;
    struct sweep_progress turn;
    double started = wall_seconds();
    options.seed_first = seeds.first;
    options.seed_last = seeds.last;
    options.progress = show_turns;
    options.progress_context = turns;
    bool is_good = sweep_run(sweeping->store, &options, &turn, error);
    sweeping->wall_s += wall_seconds() - started;
    sweeping->result.done += turn.done;
    turns->all.done += turn.done;
    turns->all.violated += turn.violated;
    turns->all.crashed += turn.crashed;
    return is_good;
}

static uint64_t count_points(const struct sweeping *sweepings, uint32_t count) {
    uint64_t points = 0;
    for (const struct sweeping *it = sweepings; it < sweepings + count; it++) {
        points += grid_point_count(&it->grid) - (uint64_t)__builtin_popcountll(it->options.skipped_points);
    }
    return points;
}

/*
 * Workers idle at the end of a turn, and an interruption wastes the last turn. So turns start with one seed for each
 * worker, and grow until they take about a second, or an eighth of the time so far.
 */
static bool take_turns(struct sweeping *sweepings, uint32_t count, uint64_t wanted, uint64_t *seeds,
                       struct turns *turns, struct text *error) {
    const struct sweep_options *options = &sweepings[0].options;
    uint64_t length = turns->workers;
    bool is_good = true;
    turns->all.runs += (wanted - *seeds) * count_points(sweepings, count);
    while (*seeds < wanted && is_good && stop_signal() == 0) {
        double started = wall_seconds();
        length = length < wanted - *seeds ? length : wanted - *seeds;
        const struct seed_range turn = {options->seed_first + *seeds, options->seed_first + *seeds + length - 1};
        for (uint32_t i = 0; i < count && is_good && stop_signal() == 0; i++) {
            is_good = take_turn(&sweepings[i], turn, turns, error);
        }
        *seeds += stop_signal() == 0 ? length : 0;
        double took_s = wall_seconds() - started;
        length *= took_s < 0.5 || took_s < (started - turns->progress.started) / 16 ? 2 : 1;
    }
    return is_good;
}

static bool take_all_turns(struct sweeping *sweepings, uint32_t count, const struct sweeping_pause *pause,
                           uint64_t *seeds, struct text *error) {
    enum { AUTO_MOST_SEEDS = 20 };
    const struct sweep_options *options = &sweepings[0].options;
    const uint64_t wanted = options->seed_last - options->seed_first + 1;
    struct turns turns = {.workers = options->jobs > 0 ? options->jobs : cores_given(),
                          .may_tell_wait = wanted > 1,
                          .progress.started = wall_seconds()};
    if (pause == NULL) {
        turns.progress.advice = wanted >= AUTO_MOST_SEEDS ? "; --seeds auto is quicker" : NULL;
        return take_turns(sweepings, count, wanted, seeds, &turns, error);
    }
    assert(pause->seeds < wanted);
    if (!take_turns(sweepings, count, pause->seeds, seeds, &turns, error)) {
        return false;
    }
    if (*seeds < pause->seeds) {
        return true; /* it was stopped */
    }
    pause->skip_points(pause->context, sweepings, count);
    return count_points(sweepings, count) == 0 || take_turns(sweepings, count, wanted, seeds, &turns, error);
}

enum exit_status sweeping_run_in_turns(struct sweeping *sweepings, uint32_t count, const struct sweeping_pause *pause,
                                       uint64_t *seeds) {
    const struct sweep_options *options = &sweepings[0].options;
    struct text error = {0};
    bool is_good = true;
    *seeds = 0;
    stop_watch();
    for (uint32_t i = 0; i < count && is_good; i++) {
        is_good = open_store(&sweepings[i], SWEEP_UNKEPT, &error);
    }
    is_good = is_good && take_all_turns(sweepings, count, pause, seeds, &error);
    int stopped = stop_end();
    for (uint32_t i = 0; i < count; i++) {
        struct sweeping *sweeping = &sweepings[i];
        sweeping->stopped = stopped;
        if (is_good && *seeds > 0) {
            is_good =
                requested_seeds_only(sweeping->store, options->seed_first, options->seed_first + *seeds - 1, &error);
            show_end(sweeping->options.path, &sweeping->result, sweeping->wall_s);
        }
    }
    if (!is_good) {
        progress_clear();
        fprintf(stderr, "spacelike %s: %s", sweepings[0].plan->command, error.bytes);
    }
    text_free(&error);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}

/* ---- More seeds ---- */

bool sweeping_extend(struct sweeping *sweeping, uint64_t seeds) {
    struct sweep_options *options = &sweeping->options;
    struct text error = {0};
    struct sweep_progress more;
    struct progress progress = {.started = wall_seconds()};
    uint64_t before = options->seed_last, most = SWEEP_LAST_SEED - options->seed_first;
    options->seed_last = options->seed_first + (seeds - 1 < most ? seeds - 1 : most);
    options->progress_context = &progress;
    if (options->seed_last <= before) {
        options->seed_last = before;
        return false;
    }
    stop_watch();
    bool is_good = sweep_run(sweeping->store, options, &more, &error);
    sweeping->stopped = stop_end();
    sweeping->result.runs += more.runs;
    sweeping->result.crashed += more.crashed;
    sweeping->result.violated += more.violated;
    progress_clear();
    if (is_good && !sweeping->plan->is_quiet) {
        fprintf(stderr, "%s: %" PRIu64 " more runs, up to seed %" PRIu64 "\n",
                sweeping->label != NULL ? sweeping->label : options->path, more.done, options->seed_last);
    }
    fprintf(stderr, "%s", is_good ? "" : error.bytes);
    text_free(&error);
    return is_good && sweeping->stopped == 0;
}

void sweeping_close(struct sweeping *sweeping) {
    store_close(sweeping->store);
    scenario_free(sweeping->scenario);
    grid_free(&sweeping->grid);
}
