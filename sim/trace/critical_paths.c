#include "sim/trace/critical_paths.h"

#include "sim/base/memory.h"
#include "sim/run/crash.h"
#include "sim/trace/additions.h"

#include <stdio.h>
#include <stdlib.h>

enum { FEW_STEPS = 4096 };

/* An operation in progress. */
struct open {
    uint32_t place; /* in paths.items */
    step_name root;
};

struct pursuit {
    const struct run *first; /* the run that is repeated */
    struct run *run;
    struct steps *steps;
    struct critical_paths paths;
    struct work_index *work; /* of the first run; NULL: none */
    uint32_t invoked;        /* number of operations so far */
    uint32_t begun, ended;   /* how many of the chosen operations have begun, and have ended */
    struct open *open;       /* by their beginning */
    uint32_t open_count;
    step_name forget_at; /* old steps are forgotten when this many are known */
    void (*visit)(void *context, const struct critical_path *path); /* NULL: the paths are kept */
    void *context;
    bool is_in_order, with_side_calls, is_of_control;
    uint32_t visited; /* number of paths visited so far, if they are visited in order */
};

static void free_work(struct critical_path *path) {
    if (path->work != NULL) {
        trace_additions[0]->free_work(path->work);
        path->work = NULL;
    }
}

static void visit_path(const struct pursuit *pursuit, struct critical_path *path) {
    pursuit->visit(pursuit->context, path);
    free(path->segments.items);
    path->segments = (struct path_segments){0};
    side_calls_free(&path->side_calls);
    free_work(path);
}

static void visit_paths_before(struct pursuit *pursuit, uint32_t place) {
    while (pursuit->is_in_order && pursuit->visited < place) {
        visit_path(pursuit, &pursuit->paths.items[pursuit->visited++]);
    }
}

static void end_path(struct pursuit *pursuit, const struct open *open, const struct operation *operation) {
    const struct scenario *scenario = pursuit->run->scenario;
    struct critical_path *path = &pursuit->paths.items[open->place];
    if (operation->completed != load_history(pursuit->first->load)->operations[path->index].completed) {
        fprintf(stderr, "spacelike: operation %u finished at a different time when the run was repeated\n",
                path->index);
        exit(4);
    }
    struct known_waits waits = {0};
    if (pursuit->work != NULL) {
        path->work = trace_additions[0]->find_work(pursuit->work, path->index, &waits);
    }
    step_name end = steps_last(pursuit->steps);
    bool *is_own = pursuit->with_side_calls ? memory_new((size_t)(end - open->root + 1), sizeof *is_own) : NULL;
    path->segments = critical_path_find(pursuit->steps, pursuit->run->cluster,
                                        scenario->node_count + operation->process, open->root, end, waits, is_own);
    if (pursuit->with_side_calls) {
        path->side_calls = side_calls_find(pursuit->steps, pursuit->run->cluster, open->root, end, is_own);
    }
    free(is_own);
    free(waits.items);
    pursuit->ended++;
    if (pursuit->visit != NULL && !pursuit->is_in_order) {
        visit_path(pursuit, path);
    }
}

/* Operations end at their clients only. */
static void end_paths(struct pursuit *pursuit, const struct history *history) {
    node_id node = steps_at(pursuit->steps, steps_last(pursuit->steps))->account.node;
    if (node < pursuit->run->scenario->node_count) {
        return;
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < pursuit->open_count; i++) {
        const struct open open = pursuit->open[i];
        const struct operation *operation = &history->operations[pursuit->paths.items[open.place].index];
        if (operation->completed != SIM_NEVER) {
            end_path(pursuit, &open, operation);
        } else {
            pursuit->open[kept++] = open;
        }
    }
    pursuit->open_count = kept;
    visit_paths_before(pursuit, kept > 0 ? pursuit->open[0].place : pursuit->begun);
}

static void forget(struct pursuit *pursuit) {
    step_name last = steps_last(pursuit->steps);
    if (pursuit->open_count == 0) {
        steps_forget(pursuit->steps, last + 1);
    } else if (last >= pursuit->forget_at) {
        step_name root = pursuit->open[0].root;
        steps_forget(pursuit->steps, root);
        pursuit->forget_at = last + FEW_STEPS + (last - root);
    }
}

static void on_event_ended(void *context) {
    struct pursuit *pursuit = context;
    const struct history *history = load_history(pursuit->run->load);
    end_paths(pursuit, history);
    if (history->count > pursuit->invoked) {
        pursuit->invoked = history->count;
        steps_note_invocation(pursuit->steps);
    }
    while (pursuit->begun < pursuit->paths.count && pursuit->paths.items[pursuit->begun].index < history->count) {
        pursuit->open = memory_grow(pursuit->open, pursuit->open_count, sizeof *pursuit->open);
        pursuit->open[pursuit->open_count++] = (struct open){pursuit->begun++, steps_last(pursuit->steps)};
    }
    forget(pursuit);
    if (pursuit->ended == pursuit->paths.count) {
        world_stop(pursuit->run->world);
    }
}

static void pursue(struct pursuit *pursuit, const uint32_t *indices, uint32_t count) {
    const struct run *run = pursuit->first;
    struct run_options options = {.tie_salt = run->options.tie_salt,
                                  .progress = run->options.progress,
                                  .progress_context = run->options.progress_context};
    pursuit->paths = (struct critical_paths){.items = memory_new(count, sizeof(struct critical_path)), .count = count};
    for (uint32_t i = 0; i < count; i++) {
        pursuit->paths.items[i].index = indices[i];
    }
    if (count > 0 && run->player == NULL) { /* a script's requests are no events, and wait for its next step */
        pursuit->work = trace_additions[0] != NULL ? trace_additions[0]->make_index(run) : NULL;
        pursuit->run = run_prepare(run->scenario, &options);
        pursuit->steps = steps_new(pursuit->run->cluster, on_event_ended, pursuit);
        if (pursuit->is_of_control) {
            cluster_cancel_faults(pursuit->run->cluster);
        }
        run_until(pursuit->run, run->scenario->duration);
        if (pursuit->ended < count) { /* an operation may end while the run settles */
            run_finish_tests(pursuit->run);
        }
        if (pursuit->ended < count) { /* an operation may end in the very last event */
            on_event_ended(pursuit);
        }
        if (pursuit->work != NULL) {
            trace_additions[0]->free_index(pursuit->work);
        }
        steps_free(pursuit->steps);
        run_free(pursuit->run);
        crash_about(run->cluster);
    }
    free(pursuit->open);
}

struct critical_paths critical_paths_of(const struct run *run, const uint32_t *indices, uint32_t count) {
    struct pursuit pursuit = {.first = run};
    pursue(&pursuit, indices, count);
    return pursuit.paths;
}

struct critical_paths critical_paths_of_control(const struct run *control, const uint32_t *indices, uint32_t count) {
    struct pursuit pursuit = {.first = control, .is_of_control = true};
    pursue(&pursuit, indices, count);
    return pursuit.paths;
}

void critical_paths_each(const struct run *run, const uint32_t *indices, uint32_t count, bool with_side_calls,
                         void (*visit)(void *context, const struct critical_path *path), void *context) {
    struct pursuit pursuit = {.first = run, .visit = visit, .context = context, .with_side_calls = with_side_calls};
    pursue(&pursuit, indices, count);
    critical_paths_free(&pursuit.paths);
}

void critical_paths_in_order(const struct run *run, const uint32_t *indices, uint32_t count, bool with_side_calls,
                             void (*visit)(void *context, const struct critical_path *path), void *context) {
    struct pursuit pursuit = {
        .first = run, .visit = visit, .context = context, .with_side_calls = with_side_calls, .is_in_order = true};
    pursue(&pursuit, indices, count);
    visit_paths_before(&pursuit, count);
    critical_paths_free(&pursuit.paths);
}

void critical_paths_free(struct critical_paths *paths) {
    for (uint32_t i = 0; i < paths->count; i++) {
        free(paths->items[i].segments.items);
        free_work(&paths->items[i]);
    }
    free(paths->items);
    *paths = (struct critical_paths){0};
}

sim_time critical_path_time(const struct critical_path *path, enum part part) {
    sim_time sum = 0;
    for (uint32_t i = 0; i < path->segments.count; i++) {
        const struct path_segment *segment = &path->segments.items[i];
        sum += segment->part == part ? segment->until - segment->from : 0;
    }
    return sum;
}
