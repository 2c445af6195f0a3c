/* What services add to critical paths: the handlers and steps of a request, and what they waited for. */
#include "sim/base/memory.h"
#include "sim/ext/services/trace/design_spans.h"
#include "sim/trace/additions.h"

#include <stdlib.h>

static void add_wait(struct known_waits *waits, struct known_wait wait) {
    if (wait.until > wait.from) {
        waits->items = memory_grow(waits->items, waits->count, sizeof *waits->items);
        waits->items[waits->count++] = wait;
    }
}

static int by_end(const void *left, const void *right) {
    const struct known_wait *a = left, *b = right;
    return a->until != b->until ? (a->until > b->until) - (a->until < b->until)
           : a->from != b->from ? (a->from > b->from) - (a->from < b->from)
                                : (int)a->part - (int)b->part;
}

/* For a thread, for a connection, in a `wait`, and for a batch to begin. */
static struct known_waits waits_of(const struct request_work *work) {
    struct known_waits waits = {.has_replies = work->task_count > 0};
    for (uint32_t i = 0; i < work->task_count; i++) {
        const struct task_record *task = &work->journal->tasks[work->tasks[i]];
        add_wait(&waits, (struct known_wait){task->arrived, task->began, task->node, PART_BATCH});
    }
    for (uint32_t i = 0; i < work->step_count; i++) {
        const struct step_record *it = &work->journal->steps[work->steps[i]];
        enum step_kind kind = work->journal->design->steps[it->step].kind;
        sim_time until = kind == STEP_WAIT ? it->ended : it->began;
        for (uint32_t t = 0; kind == STEP_BATCH && t < work->task_count && until == it->began; t++) {
            const struct task_record *task = &work->journal->tasks[work->tasks[t]];
            until = task->origin == TASK_BATCH && task->ended == it->ended ? task->began : until;
        }
        add_wait(&waits, (struct known_wait){it->began, until, it->node, PART_BATCH});
        add_wait(&waits, (struct known_wait){it->began, it->began + it->pool_wait, it->node, PART_CONNECTION});
    }
    if (waits.count > 0) {
        qsort(waits.items, waits.count, sizeof *waits.items, by_end);
    }
    return waits;
}

static struct work_index *make_index(const struct run *run) {
    const struct journal *journal = journal_with_steps(run->cluster);
    if (journal == NULL) {
        return NULL;
    }
    struct work_index *index = memory_new(1, sizeof *index);
    *index = work_index_make(journal);
    return index;
}

static void free_index(struct work_index *index) {
    work_index_free(index);
    free(index);
}

static void free_work(struct request_work *work) {
    request_work_free(work);
    free(work);
}

static struct request_work *find_work(const struct work_index *index, uint32_t operation, struct known_waits *waits) {
    struct request_work *work = memory_new(1, sizeof *work);
    *work = request_work_of(index, HISTORY_FIRST_ID + operation);
    if (work->task_count == 0) {
        free_work(work);
        return NULL;
    }
    *waits = waits_of(work);
    return work;
}

const struct trace_addition traces_of_services = {.make_index = make_index,
                                                  .find_work = find_work,
                                                  .add_spans = design_spans_add,
                                                  .free_work = free_work,
                                                  .free_index = free_index};
