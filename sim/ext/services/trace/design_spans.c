#include "sim/ext/services/trace/design_spans.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"

#include <stdio.h>
#include <stdlib.h>

/* While the tree grows, a parent may come after its children. */
struct tree {
    const struct run *run;
    const struct request_work *work;
    struct spans spans;
    uint32_t path_count; /* the spans of the critical path come first, then one for each step */
    uint32_t *of_tasks;  /* by place in the work: the task's span; 0: it has none */
    uint32_t *waits;     /* by span: its child that is a wait for a thread or a connection; 0: none */
};

static uint32_t add(struct tree *tree, struct span span, const char *name) {
    struct spans *spans = &tree->spans;
    span.part = PART_COUNT;
    span.peer = NODE_NONE;
    span.place = cluster_name(tree->run->cluster, span.node);
    span.until = span.until < tree->run->ended ? span.until : tree->run->ended;
    snprintf(span.name, sizeof span.name, "%s", name);
    spans->items = memory_grow(spans->items, spans->count, sizeof *spans->items);
    spans->items[spans->count] = span;
    return spans->count++;
}

static enum span_status status_of(enum step_result result) {
    return result == RESULT_OPEN                               ? SPAN_OPEN
           : result == RESULT_CRASHED                          ? SPAN_CRASHED
           : result == RESULT_FAILED || result == RESULT_ERROR ? SPAN_FAILED
                                                               : SPAN_OK;
}

/* The place of a number among ascending ones; DESIGN_NONE: it is not there. */
static uint32_t place_of(const uint32_t *numbers, uint32_t count, uint32_t number) {
    const uint32_t *found = bsearch(&number, numbers, count, sizeof number, compare_uint32s);
    return found != NULL ? (uint32_t)(found - numbers) : DESIGN_NONE;
}

static const struct step_record *record_at(const struct tree *tree, uint32_t place) {
    return &tree->work->journal->steps[tree->work->steps[place]];
}

static uint32_t count_begun(const struct tree *tree, sim_time time) {
    uint32_t low = 0;
    for (uint32_t high = tree->work->step_count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (record_at(tree, middle)->began <= time) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* ---- Handlers ---- */

static bool has_caused(const struct journal *journal, const struct step_record *record,
                       const struct task_record *task) {
    const struct design_step *step = &journal->design->steps[record->step];
    if (task->origin == TASK_MESSAGE) {
        const struct change_record *change = task->cause != 0 ? &journal->changes[task->cause - 1] : NULL;
        return change != NULL && change->task == record->task && change->step == record->step &&
               change->key == record->key && change->sent >= record->began;
    }
    if (task->origin == TASK_BACKGROUND || task->origin == TASK_BATCH) {
        return step->kind == (task->origin == TASK_BATCH ? STEP_BATCH : STEP_BACKGROUND) && record->node == task->node;
    }
    bool calls = false;
    for (uint32_t i = 0; i < step->callee_count; i++) {
        calls = calls || step->callees[i] == task->handler;
    }
    return calls && record->key == task->key;
}

static bool is_taken(const struct tree *tree, uint32_t call, uint32_t place) {
    while (place-- > 0) {
        if (tree->of_tasks[place] != 0 && tree->spans.items[tree->of_tasks[place]].parent == call) {
            return true;
        }
    }
    return false;
}

/* The call on the critical path that brought the task's request, or else the step that caused the task, or else the
 * operation. */
static uint32_t parent_of_task(const struct tree *tree, uint32_t place) {
    const struct task_record *task = &tree->work->journal->tasks[tree->work->tasks[place]];
    for (uint32_t i = tree->path_count; task->origin == TASK_CALLED && i-- > 1;) {
        const struct span *call = &tree->spans.items[i];
        if (call->peer == task->node && call->part == PART_COUNT && call->from <= task->arrived &&
            task->arrived <= call->until && !is_taken(tree, i, place)) {
            return i;
        }
    }
    for (uint32_t i = count_begun(tree, task->arrived); i-- > 0;) {
        const struct step_record *record = record_at(tree, i);
        if (record->task < tree->work->tasks[place] && has_caused(tree->work->journal, record, task)) {
            return tree->path_count + i;
        }
    }
    return 0;
}

/* A task that took the request from a list belongs to another request, and gets no span. */
static void add_task(struct tree *tree, uint32_t place) {
    const struct journal *journal = tree->work->journal;
    const struct task_record *task = &journal->tasks[tree->work->tasks[place]];
    const struct handler *handler = &journal->design->handlers[task->handler];
    if (!request_work_owns(tree->work, task)) {
        return;
    }
    struct span span = {.role = task->origin == TASK_MESSAGE  ? SPAN_OF_CONSUMER
                                : task->origin == TASK_CALLED ? SPAN_OF_ENDPOINT
                                                              : SPAN_OF_STEP,
                        .path = handler->place.path,
                        .parent = parent_of_task(tree, place),
                        .status = status_of((enum step_result)task->result),
                        .from = task->arrived,
                        .until = task->ended,
                        .node = task->node};
    char name[sizeof span.name];
    snprintf(name, sizeof name, "%s %s",
             task->origin == TASK_MESSAGE      ? "consume"
             : task->origin == TASK_BACKGROUND ? "background of"
             : task->origin == TASK_BATCH      ? "batch of"
                                               : "handle",
             handler->name);
    tree->of_tasks[place] = add(tree, span, name);
    if (task->began > task->arrived && task->ended > task->arrived) {
        tree->waits[tree->of_tasks[place]] =
            add(tree,
                (struct span){.role = SPAN_OF_STEP,
                              .parent = tree->of_tasks[place],
                              .from = task->arrived,
                              .until = task->began < task->ended ? task->began : task->ended,
                              .node = task->node},
                "wait for a thread");
    }
}

/* ---- Steps ---- */

static void add_step(struct tree *tree, uint32_t place) {
    const struct step_record *record = record_at(tree, place);
    const struct design_step *step = &tree->work->journal->design->steps[record->step];
    add(tree,
        (struct span){.role = SPAN_OF_STEP,
                      .path = step->place.path,
                      .status = status_of((enum step_result)record->result),
                      .from = record->began,
                      .until = record->ended,
                      .node = record->node},
        step->text);
}

static void connect_step(struct tree *tree, uint32_t place) {
    const struct request_work *work = tree->work;
    const struct step_record *record = record_at(tree, place);
    uint32_t outer = place_of(work->steps, work->step_count, record->parent), own = tree->path_count + place;
    tree->spans.items[own].parent = outer != DESIGN_NONE
                                        ? tree->path_count + outer
                                        : tree->of_tasks[place_of(work->tasks, work->task_count, record->task)];
    if (record->pool_wait > 0) {
        tree->waits[own] = add(tree,
                               (struct span){.role = SPAN_OF_STEP,
                                             .parent = own,
                                             .from = record->began,
                                             .until = record->began + record->pool_wait,
                                             .node = record->node},
                               "wait for a connection");
    }
}

static bool contains(const struct span *outer, const struct span *inner) {
    return outer->node == inner->node && outer->from <= inner->from && inner->until <= outer->until;
}

/* The innermost step of the task during which the span happened, or else the task. Of steps that began together, that
 * is the shortest. */
static uint32_t step_around(const struct tree *tree, uint32_t task, const struct span *span) {
    const struct span *items = tree->spans.items;
    uint32_t best = tree->of_tasks[task];
    for (uint32_t i = count_begun(tree, span->from); i-- > 0;) {
        const struct span *step = &items[tree->path_count + i];
        bool has_best = best != tree->of_tasks[task];
        if (step->from < items[best].from) {
            break;
        }
        if (record_at(tree, i)->task == tree->work->tasks[task] && contains(step, span) &&
            (!has_best || step->until < items[best].until)) {
            best = tree->path_count + i;
        }
    }
    return tree->waits[best] != 0 && contains(&items[tree->waits[best]], span) ? tree->waits[best] : best;
}

static void move_into_steps(struct tree *tree) {
    for (uint32_t i = 1; i < tree->path_count; i++) {
        struct span *span = &tree->spans.items[i];
        for (uint32_t task = 0; task < tree->work->task_count; task++) {
            const struct span *handler = &tree->spans.items[tree->of_tasks[task]];
            if (handler->role == SPAN_OF_ENDPOINT && handler->parent == span->parent && contains(handler, span)) {
                span->parent = step_around(tree, task, span);
                break;
            }
        }
    }
}

/* ---- Their order ---- */

struct ordering {
    const struct span *items;
    uint32_t *first, *next; /* lists of children, by their start; 0: no more */
    struct spans ordered;
    uint32_t lanes;
};

/* A span stays in its parent's lane if it nests there. */
static void add_in_order(struct ordering *ordering, uint32_t index, struct span span) {
    uint32_t place = ordering->ordered.count++;
    sim_time busy_until = span.from;
    ordering->ordered.items[place] = span;
    for (uint32_t i = ordering->first[index]; i != 0; i = ordering->next[i]) {
        struct span child = ordering->items[i];
        child.parent = place;
        child.depth = span.depth + 1;
        child.is_detached = child.from < span.from || child.until > span.until;
        bool nests = !child.is_detached && child.from >= busy_until;
        child.lane = nests ? span.lane : ++ordering->lanes;
        busy_until = nests ? child.until : busy_until;
        add_in_order(ordering, i, child);
    }
}

static struct spans put_in_order(const struct spans *spans) {
    struct ordering ordering = {
        .items = spans->items,
        .first = memory_new(2 * (size_t)spans->count, sizeof *ordering.first),
        .ordered = {.index = spans->index, .items = memory_new(spans->count, sizeof *spans->items)}};
    struct sort_entry *starts = memory_new(2 * (size_t)spans->count, sizeof *starts);
    ordering.next = ordering.first + spans->count;
    for (uint32_t i = 1; i < spans->count; i++) { /* of spans that start together, one that takes no time is first */
        const struct span *span = &spans->items[i];
        starts[i - 1] = (struct sort_entry){2 * (uint64_t)span->from + (span->until > span->from), i};
    }
    sort_entries(starts, starts + spans->count, spans->count - 1);
    for (uint32_t i = spans->count - 1; i-- > 0;) {
        uint32_t child = (uint32_t)starts[i].what, parent = spans->items[child].parent;
        ordering.next[child] = ordering.first[parent];
        ordering.first[parent] = child;
    }
    add_in_order(&ordering, 0, spans->items[0]);
    free(starts);
    free(ordering.first);
    return ordering.ordered;
}

void design_spans_add(const struct run *run, const struct request_work *work, struct spans *spans) {
    struct tree tree = {
        .run = run,
        .work = work,
        .spans = *spans,
        .path_count = spans->count,
        .of_tasks = memory_new(work->task_count, sizeof *tree.of_tasks),
        .waits = memory_new(spans->count + work->step_count + 2 * (size_t)work->task_count, sizeof *tree.waits)};
    for (uint32_t i = 0; i < work->step_count; i++) {
        add_step(&tree, i);
    }
    for (uint32_t i = 0; i < work->task_count; i++) {
        add_task(&tree, i);
    }
    for (uint32_t i = 0; i < work->step_count; i++) {
        connect_step(&tree, i);
    }
    move_into_steps(&tree);
    *spans = put_in_order(&tree.spans);
    free(tree.spans.items);
    free(tree.of_tasks);
    free(tree.waits);
}
