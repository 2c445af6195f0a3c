#include "sim/ext/services/report/request_work.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"

#include <stdlib.h>

const struct journal *journal_with_steps(const struct cluster *cluster) {
    const struct journal *journal = journal_of(cluster);
    return journal != NULL && journal->keeps_steps ? journal : NULL;
}

bool step_list_has(struct step_list list, uint32_t step) {
    return step >= list.first && step - list.first < list.count;
}

/* ---- The index ---- */

static void sort_by_id(struct sort_entry *entries, uint32_t count) {
    struct sort_entry *spare = memory_new(count, sizeof *spare);
    sort_entries(entries, spare, count);
    free(spare);
}

struct work_index work_index_make(const struct journal *journal) {
    struct work_index index = {.journal = journal,
                               .steps = memory_new(journal->step_count, sizeof *index.steps),
                               .tasks = memory_new(journal->task_count, sizeof *index.tasks),
                               .members = memory_new(journal->member_count, sizeof *index.members)};
    for (uint32_t i = 0; i < journal->step_count; i++) {
        index.steps[i] = (struct sort_entry){journal->steps[i].id, i};
    }
    for (uint32_t i = 0; i < journal->task_count; i++) {
        index.tasks[i] = (struct sort_entry){journal->tasks[i].id, i};
    }
    for (uint32_t i = 0; i < journal->member_count; i++) {
        index.members[i] = (struct sort_entry){journal->members[i].member, journal->members[i].batch};
    }
    sort_by_id(index.steps, journal->step_count);
    sort_by_id(index.tasks, journal->task_count);
    sort_by_id(index.members, journal->member_count);
    return index;
}

void work_index_free(struct work_index *index) {
    free(index->steps);
    free(index->tasks);
    free(index->members);
    *index = (struct work_index){0};
}

/* ---- One request ---- */

uint32_t work_first_with(const struct sort_entry *entries, uint32_t count, uint64_t id) {
    uint32_t low = 0;
    for (uint32_t high = count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (entries[middle].key < id) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static void add(uint32_t **numbers, uint32_t *count, uint64_t number) {
    *numbers = memory_grow(*numbers, *count, sizeof **numbers);
    (*numbers)[(*count)++] = (uint32_t)number;
}

/* Inside a `take`, the steps of a request run in the task of another one. */
static void collect(const struct work_index *index, uint64_t id, struct request_work *work) {
    const struct journal *journal = index->journal;
    for (uint32_t i = work_first_with(index->tasks, journal->task_count, id);
         i < journal->task_count && index->tasks[i].key == id; i++) {
        add(&work->tasks, &work->task_count, index->tasks[i].what);
    }
    for (uint32_t i = work_first_with(index->steps, journal->step_count, id);
         i < journal->step_count && index->steps[i].key == id; i++) {
        add(&work->steps, &work->step_count, index->steps[i].what);
        add(&work->tasks, &work->task_count, journal->steps[index->steps[i].what].task);
    }
    for (uint32_t i = work_first_with(index->members, journal->member_count, id);
         i < journal->member_count && index->members[i].key == id; i++) {
        collect(index, index->members[i].what, work);
    }
}

/* Sorts, and returns how many are distinct. */
static uint32_t put_in_order(uint32_t *numbers, uint32_t count) {
    uint32_t kept = 0;
    if (count > 0) {
        qsort(numbers, count, sizeof *numbers, compare_uint32s);
    }
    for (uint32_t i = 0; i < count; i++) {
        if (kept == 0 || numbers[kept - 1] != numbers[i]) {
            numbers[kept++] = numbers[i];
        }
    }
    return kept;
}

struct request_work request_work_of(const struct work_index *index, uint64_t id) {
    struct request_work work = {.journal = index->journal, .id = id};
    collect(index, id, &work);
    work.task_count = put_in_order(work.tasks, work.task_count);
    work.step_count = put_in_order(work.steps, work.step_count);
    return work;
}

bool request_work_owns(const struct request_work *work, const struct task_record *task) {
    return task->id == work->id || id_kind_of(task->id) == ID_BATCH;
}

void request_work_free(struct request_work *work) {
    free(work->tasks);
    free(work->steps);
    *work = (struct request_work){0};
}

/* ---- One step ---- */

static uint32_t first_change_from(const struct journal *journal, sim_time time) {
    uint32_t low = 0;
    for (uint32_t high = journal->change_count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (journal->changes[middle].sent < time) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* A step may try several times. A transaction sends the changes of its steps when it commits. */
static const struct change_record *change_of(const struct journal *journal, const struct step_record *record) {
    bool is_buffered = journal->design->steps[record->step].is_in_transaction;
    sim_time until = is_buffered ? journal->tasks[record->task].ended : record->ended;
    const struct change_record *found = NULL;
    for (uint32_t i = first_change_from(journal, record->began);
         i < journal->change_count && (journal->changes[i].sent < until || journal->changes[i].sent == record->began);
         i++) {
        const struct change_record *change = &journal->changes[i];
        if (change->task == record->task && change->step == record->step && change->key == record->key &&
            change->id == record->id) {
            found = change;
            if (is_buffered || change->times > 0) {
                break;
            }
        }
    }
    return found;
}

/* A step on a table has done its own part when one of its branches begins. */
struct own_part request_work_own_part(const struct request_work *work, uint32_t place) {
    const struct journal *journal = work->journal;
    const struct step_record *record = &journal->steps[work->steps[place]];
    const struct design_step *step = &journal->design->steps[record->step];
    struct own_part own = {.result = (enum step_result)record->result,
                           .ended = record->ended,
                           .found = record->value,
                           .change = step_has_effect(step) ? change_of(journal, record) : NULL};
    bool has_inner = step->body.count + step->other.count + step->on_error.count > 0;
    for (uint32_t i = place + 1; has_inner && i < work->step_count; i++) {
        const struct step_record *inner = &journal->steps[work->steps[i]];
        if (inner->began > record->ended) {
            break;
        }
        if (inner->parent == work->steps[place]) {
            own.result = step_list_has(step->on_error, inner->step) ? RESULT_FAILED : RESULT_DONE;
            own.ended = inner->began;
            own.found = step_list_has(step->body, inner->step) ? inner->value : 0;
            break;
        }
    }
    return own;
}
