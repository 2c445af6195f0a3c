#include "sim/study/sweep/sweep.h"

#include "sim/analysis/service/unserved.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/cores.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/report/run_report.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Items are listed in rounds, so that the first run need not wait for a list of millions. Jobs idle at the end of a
 * round for half a batch on average: less than 1% of the round. */
enum { MOST_BATCH = 64, BATCHES_PER_JOB = 8, ROUND_PER_JOB = 64 * MOST_BATCH };

struct item {
    uint64_t point, seed;
};

struct sweep {
    const struct sweep_options *options;
    struct store *store;
    struct item *items; /* remaining items of this round, in order */
    bool *is_done;      /* beside them */
    uint64_t count;
    uint64_t next; /* number of the first item that no round has listed */
    uint64_t jobs;
    uint64_t batch; /* runs a task */
    struct sweep_progress progress;
    struct text *error;
    bool is_stopped;
};

struct scenario *sweep_read(const struct sweep_options *options, uint64_t point, struct text *errors) {
    struct grid grid = *options->grid;
    const char *design = options->design;
    if (options->varies_designs) {
        design = grid_value(&grid, point, 0);
        memmove(&grid.axes[0], &grid.axes[1], --grid.axis_count * sizeof grid.axes[0]);
        point %= grid_point_count(&grid);
    }
    const char **sets = grid_sets(&grid, point, options->sets, options->set_count);
    struct scenario_options reading = {
        .models = options->models, .sets = sets, .set_count = options->set_count + grid.axis_count, .design = design};
    struct scenario *scenario = scenario_read(options->path, &reading, errors);
    grid_free_sets(&grid, sets, options->set_count);
    return scenario;
}

/* ---- In a worker ---- */

/* The scenario as its author wrote it, with its own seed. It runs only if an effect seems to be gone. */
struct unchanged {
    bool is_read;
    struct scenario *scenario;
    struct run *run;
};

static enum rerun_end find_unchanged(void *context, const struct run *changed, const struct run **found) {
    struct unchanged *unchanged = context;
    if (unchanged == NULL) { /* the sweep ignores effects */
        return RERUN_NO_BUDGET;
    }
    if (!unchanged->is_read) {
        unchanged->is_read = true;
        unchanged->scenario = scenario_unchanged(changed->scenario, NULL);
        if (unchanged->scenario != NULL) {
            unchanged->run = evaluate(unchanged->scenario,
                                      &(struct run_options){.keep = KEEP_ONLY_METRICS, .checks = CHECKS_NO_CLAIMS},
                                      &evaluation_of_rows);
        }
    }
    *found = unchanged->run;
    return unchanged->run != NULL ? RERUN_RAN : RERUN_IMPOSSIBLE;
}

static void forget_unchanged(struct unchanged *unchanged) {
    run_free(unchanged->run);
    scenario_free(unchanged->scenario);
    *unchanged = (struct unchanged){0};
}

static void write_run(const struct sweep_options *sweep, struct scenario *scenario, uint64_t point, uint64_t seed,
                      struct unchanged *unchanged, struct text *out) {
    struct run_options options = {.keep = sweep->extra == NULL && sweep->attachment == NULL ? KEEP_ONLY_METRICS : 0,
                                  .checks = CHECKS_DEFER_SOMETIMES,
                                  .metrics = sweep->kept != NULL ? sweep->kept : sweep->metrics};
    scenario->seed = seed; /* the seed affects nothing else in the scenario */
    struct evaluation_plan plan = {.skips_findings = !sweep->has_findings && !limits_need_table(scenario),
                                   .confirms_effects = true,
                                   .find_unchanged = find_unchanged,
                                   .context = sweep->ignores_effects ? NULL : unchanged};
    if (sweep->attachment != NULL) {
        sweep->attachment->adjust(sweep->attachment->context, &options, &plan);
    }
    struct run *run = evaluate(scenario, &options, &plan);
    struct run_report *report = NULL;
    if (sweep->attachment != NULL) {
        sweep->attachment->write(sweep->attachment->context, run, out);
    }
    point_write(run, point, sweep->kept, sweep->extra, out);
    if (sweep->attachment == NULL && sweep->has_findings) {
        report = memory_new(1, sizeof *report);
        run_report_take(run, NULL, report);
        point_write_findings(&report->findings, out);
        if (sweep->has_cells) {
            point_write_cells(&report->cells, out);
        }
        if (sweep->is_by_region) {
            point_write_table(scenario, &report->cells, out);
            point_write_authors(scenario, &report->cells, out);
        }
    }
    free(report);
    if (sweep->is_by_region) {
        point_write_regions(run, out);
    }
    if (sweep->uncovers_losses) {
        point_write_covered_loss(run, out);
    }
    run_free(run);
}

void sweep_record(struct scenario *scenario, uint64_t point, uint64_t seed, struct record *record) {
    const struct sweep_options all = {.is_by_region = true, .uncovers_losses = true, .has_findings = true};
    struct text out = {0};
    struct unchanged unchanged = {0};
    write_run(&all, scenario, point, seed, &unchanged, &out);
    forget_unchanged(&unchanged);
    if (!point_read(out.bytes, out.length, record)) {
        abort(); /* cannot happen: this program wrote the text */
    }
    text_free(&out);
}

static int run_batch(void *context, uint64_t task, struct worker_parts *parts) {
    struct sweep *sweep = context;
    struct scenario *scenario = NULL;
    struct unchanged unchanged = {0};
    uint64_t point = UINT64_MAX;
    struct text out = {0}, errors = {0};
    uint64_t end = (task + 1) * sweep->batch;
    for (uint64_t i = task * sweep->batch; i < end && i < sweep->count; i++) {
        const struct item *item = &sweep->items[i];
        if (item->point != point) {
            forget_unchanged(&unchanged); /* the next point may be another design */
            scenario_free(scenario);
            scenario = sweep_read(sweep->options, item->point, &errors);
            point = item->point;
        }
        if (scenario == NULL) {
            fprintf(stderr, "%s", errors.bytes); /* it was readable when the sweep began */
            return 1;
        }
        out.length = 0;
        write_run(sweep->options, scenario, item->point, item->seed, &unchanged, &out);
        worker_part(parts, out.bytes, out.length);
    }
    forget_unchanged(&unchanged);
    scenario_free(scenario);
    text_free(&out);
    return 0;
}

/* ---- In the parent ---- */

static bool count_run(struct sweep *sweep, const char *verdict) {
    sweep->progress.done++;
    sweep->progress.violated += strcmp(verdict, "violated") == 0;
    sweep->progress.crashed += strcmp(verdict, "crashed") == 0;
    const struct sweep_options *options = sweep->options;
    sweep->is_stopped = options->progress != NULL && !options->progress(options->progress_context, &sweep->progress);
    return !sweep->is_stopped;
}

static bool keep(struct sweep *sweep, const struct record *record) {
    if (!store_put(sweep->store, record, sweep->error)) {
        sweep->is_stopped = true;
        return false;
    }
    return count_run(sweep, record->verdict);
}

/* The parts of a batch arrive in order. */
static uint64_t first_open(const struct sweep *sweep, uint64_t task) {
    uint64_t i = task * sweep->batch, end = i + sweep->batch < sweep->count ? i + sweep->batch : sweep->count;
    while (i < end && sweep->is_done[i]) {
        i++;
    }
    return i < end ? i : UINT64_MAX;
}

static bool run_done(void *context, uint64_t task, const char *bytes, size_t length) {
    struct sweep *sweep = context;
    struct record record;
    uint64_t place = first_open(sweep, task);
    const struct sweep_attachment *attachment = sweep->options->attachment;
    const size_t attached = attachment != NULL ? attachment->bytes : 0;
    if (place == UINT64_MAX || length < attached || !point_read(bytes + attached, length - attached, &record)) {
        text_add(sweep->error, "a worker process sent an invalid result\n");
        sweep->is_stopped = true;
        return false;
    }
    sweep->is_done[place] = true;
    if (attachment != NULL) {
        attachment->take(attachment->context, record.point, record.seed, bytes);
    }
    bool goes_on = keep(sweep, &record);
    record_free(&record);
    return goes_on;
}

/* If a worker process ends, the first unfinished run of its batch is the one that crashed it. */
static bool batch_done(void *context, const struct worker_result *result) {
    struct sweep *sweep = context;
    uint64_t place = first_open(sweep, result->task);
    if (place == UINT64_MAX) {
        return true;
    }
    char detail[640];
    if (result->status < 0 && result->note[0] != '\0') {
        snprintf(detail, sizeof detail, "%s", result->note);
    } else if (result->status < 0) {
        snprintf(detail, sizeof detail, "ended by signal %d (%s)", result->signal, strsignal(result->signal));
    } else {
        snprintf(detail, sizeof detail, "ended with status %d", result->status);
    }
    sweep->is_done[place] = true;
    struct record record = {.point = sweep->items[place].point,
                            .seed = sweep->items[place].seed,
                            .verdict = "crashed",
                            .detail = detail,
                            .simulated_s = NAN};
    return keep(sweep, &record);
}

static bool settle(void *context) {
    const struct sweep *sweep = context;
    store_settle(sweep->store);
    return true;
}

/* Checks that every point is readable before the first run, because an error after hours of work would be annoying. */
static bool check_points(const struct sweep_options *options, struct text *error) {
    for (uint64_t point = 0; point < grid_point_count(options->grid); point++) {
        struct scenario *scenario = sweep_read(options, point, error);
        if (scenario == NULL) {
            for (uint32_t a = 0; a < options->grid->axis_count; a++) {
                text_add(error, "%s%s=%s", a == 0 ? "with " : ", ", options->grid->axes[a].path,
                         grid_value(options->grid, point, a));
            }
            text_add(error, options->grid->axis_count > 0 ? "\n" : "");
            return false;
        }
        scenario_free(scenario);
    }
    return true;
}

/* Builds the graph before the workers are forked, so that all of them inherit it, unless the points differ in it. */
static void build_graph(const struct sweep_options *options, struct text *error) {
    for (uint32_t a = 0; a < options->grid->axis_count; a++) {
        if (strncmp(options->grid->axes[a].path, "inputs", strlen("inputs")) == 0) {
            return;
        }
    }
    struct scenario *scenario = sweep_read(options, 0, error);
    if (scenario != NULL) {
        graph_of(&scenario->graph);
    }
    scenario_free(scenario);
}

static uint64_t seed_count(const struct sweep_options *options) {
    return options->seed_last - options->seed_first + 1;
}

static uint64_t item_count(const struct sweep_options *options) {
    return seed_count(options) * grid_point_count(options->grid);
}

static bool count_items(struct sweep *sweep) {
    const struct sweep_options *options = sweep->options;
    uint64_t all = item_count(options);
    uint64_t mine = all < options->shard ? 0 : (all - options->shard) / options->shards + 1;
    bool is_counted = store_count_shard(sweep->store, options->seed_first, options->seed_last, options->shard,
                                        options->shards, &sweep->progress.before, sweep->error);
    const uint64_t skipped = seed_count(options) * (uint64_t)__builtin_popcountll(options->skipped_points);
    assert(skipped == 0 || (options->shards == 1 && sweep->progress.before == 0));
    sweep->progress.runs = mine - sweep->progress.before - skipped;
    return is_counted;
}

/* False if no item is left. */
static bool list_round(struct sweep *sweep) {
    const struct sweep_options *options = sweep->options;
    uint64_t seeds = seed_count(options), all = item_count(options);
    uint64_t left = sweep->progress.runs - sweep->progress.done, most = sweep->jobs * ROUND_PER_JOB;
    most = left < most ? left : most;
    sweep->items = memory_resize(sweep->items, most + 1, sizeof *sweep->items);
    sweep->is_done = memory_resize(sweep->is_done, most + 1, sizeof *sweep->is_done);
    for (; sweep->next < all && sweep->count < most; sweep->next += options->shards) {
        struct item item = {sweep->next / seeds, options->seed_first + sweep->next % seeds};
        const bool is_skipped = item.point < 64 && (options->skipped_points >> item.point & 1) != 0;
        if (!is_skipped && !store_has(sweep->store, item.point, item.seed)) {
            sweep->is_done[sweep->count] = false;
            sweep->items[sweep->count++] = item;
        }
    }
    return sweep->count > 0;
}

static void drop_done(struct sweep *sweep) {
    uint64_t kept = 0;
    for (uint64_t i = 0; i < sweep->count; i++) {
        if (!sweep->is_done[i]) {
            sweep->items[kept++] = sweep->items[i];
        }
    }
    memset(sweep->is_done, 0, sweep->count * sizeof *sweep->is_done);
    sweep->count = kept;
}

static void run_items(struct sweep *sweep) {
    uint64_t jobs = sweep->jobs;
    const struct worker_part_task task = {
        .run = run_batch, .part = run_done, .done = batch_done, .context = sweep, .idle = settle};
    while (!sweep->is_stopped && stop_signal() == 0 && (sweep->count > 0 || list_round(sweep))) {
        sweep->batch = sweep->count / (jobs * BATCHES_PER_JOB);
        sweep->batch = sweep->batch < 1 ? 1 : sweep->batch > MOST_BATCH ? MOST_BATCH : sweep->batch;
        workers_run_parts((sweep->count + sweep->batch - 1) / sweep->batch, (uint32_t)jobs, &task);
        drop_done(sweep);
    }
}

bool sweep_run(struct store *store, const struct sweep_options *options, struct sweep_progress *result,
               struct text *error) {
    struct sweep sweep = {.options = options,
                          .store = store,
                          .next = options->shard - 1,
                          .jobs = options->jobs > 0 ? options->jobs : cores_given(),
                          .error = error};
    *result = (struct sweep_progress){0};
    if (!check_points(options, error) || !count_items(&sweep)) {
        return false;
    }
    size_t messages = error->length;
    if (sweep.progress.runs > 1) {
        build_graph(options, error);
    }
    run_items(&sweep);
    *result = sweep.progress;
    free(sweep.items);
    free(sweep.is_done);
    return error->length == messages;
}
