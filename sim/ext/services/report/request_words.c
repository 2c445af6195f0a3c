#include "sim/ext/services/report/request_words.h"

#include "sim/base/units.h"
#include "sim/judge/result.h"

#include <string.h>

enum { MOST_TASKS = 6, MOST_PHRASES = 6 }; /* in a sentence, and for one task */

static const struct verb {
    const char *done, *to_do;
    const char *refused; /* if the condition of its change failed */
} verbs[STEP_KIND_COUNT] = {
    [STEP_READ] = {"read", "read", NULL},
    [STEP_WRITE] = {"wrote", "write", NULL},
    [STEP_APPEND] = {"appended to", "append to", NULL},
    [STEP_DELETE] = {"deleted the key in", "delete the key in", NULL},
    [STEP_INSERT] = {"inserted into", "insert into", "found the key taken in"},
    [STEP_INCREMENT] = {"incremented", "increment", "found the limit reached in"},
    [STEP_LEASE] = {"got the lease in", "get the lease in", "found the lease taken in"},
    [STEP_TAKE] = {"looked for elements in", "take from", NULL},
    [STEP_PUBLISH] = {"published to", "publish to", NULL},
    [STEP_CALL] = {"called", "call", NULL},
};

const struct operation *request_operation(const struct run *run, uint64_t id) {
    const struct history *history = load_history(run->load);
    uint32_t index = history_find(history, id);
    return index < history->count ? &history->operations[index] : NULL;
}

static const struct step_record *record_at(const struct request_work *work, uint32_t place) {
    return &work->journal->steps[work->steps[place]];
}

static const struct task_record *task_at(const struct request_work *work, uint32_t place) {
    return &work->journal->tasks[work->tasks[place]];
}

/* "db.items" of "read db.items" */
static const char *object_of(const struct design_step *step) {
    const char *space = strchr(step->text, ' ');
    return space != NULL ? space + 1 : step->text;
}

static void add_value(int64_t value, struct text *out) {
    char words[ID_WORDS_BYTES];
    enum id_kind kind = id_kind_of((uint64_t)value);
    text_add(out, "%s%s", kind == ID_REQUEST || kind == ID_TICK ? "the value of " : "",
             value == 0 ? "nothing" : id_words(words, (uint64_t)value));
}

/* ---- Steps ---- */

static void add_change(const struct design_step *step, const struct own_part *own, struct text *out) {
    const struct change_record *change = own->change;
    if (step->kind == STEP_WRITE && change->value != (int64_t)change->id) {
        text_add(out, "wrote ");
        add_value(change->value, out);
        text_add(out, " to %s", object_of(step));
    } else {
        text_add(out, "%s %s", step->by < 0 ? "decremented" : verbs[step->kind].done, object_of(step));
    }
    if (change->times > 1) {
        text_add(out, " (applied %u times)", change->times);
    }
    text_add(out, "%s", own->result == RESULT_FAILED ? " (but got no confirmation)" : "");
}

static void add_action(const struct service_design *design, const struct design_step *step, const struct own_part *own,
                       struct text *out) {
    const struct verb *verb = &verbs[step->kind];
    const char *object = object_of(step);
    if (own->change != NULL && own->change->times > 0) {
        add_change(step, own, out);
    } else if (own->result == RESULT_FAILED) {
        text_add(out, "failed to %s %s", verb->to_do, object);
    } else if (own->result == RESULT_CRASHED || own->result == RESULT_OPEN) {
        text_add(out, "began to %s %s", verb->to_do, object);
    } else if (step->kind == STEP_READ) {
        bool misses_lock = step->lock != ROW_LOCK_NONE && step->lock != ROW_LOCK_SKIP && own->found == 0 &&
                           !design->tables[step->table].has_counters;
        text_add(out, "found ");
        add_value(own->found, out);
        text_add(out, " in %s%s", object, misses_lock ? " (so it had no row to lock)" : "");
    } else if (step->kind == STEP_CALL) {
        text_add(out, "called %s%s", object,
                 own->result == RESULT_REJECTED ? " (rejected)"
                 : own->change != NULL          ? " (no new effect)"
                                                : "");
    } else if (step->is_in_transaction && step_has_effect(step)) {
        text_add(out, "tried to %s %s (not committed)", verb->to_do, object);
    } else {
        text_add(out, "%s %s", verb->refused != NULL ? verb->refused : verb->done, object);
    }
}

static void add_lock_wait(const struct journal *journal, const struct step_record *record, const struct own_part *own,
                          struct text *out) {
    char id[ID_WORDS_BYTES];
    for (uint32_t i = 0; i < journal->lock_wait_count && journal->lock_waits[i].began <= own->ended; i++) {
        const struct lock_wait *wait = &journal->lock_waits[i];
        if (wait->waiter.id == record->id && wait->began >= record->began && wait->key == record->key &&
            wait->table == journal->design->steps[record->step].table && wait->holder.id != 0) {
            text_add(out, " (%s %s)",
                     wait->outcome == LOCK_DEADLOCK ? "in a deadlock with" : "it waited for the lock of",
                     id_words(id, wait->holder.id));
            return;
        }
    }
}

void request_step_words(const struct request_work *work, uint32_t place, struct text *out) {
    const struct step_record *record = record_at(work, place);
    const struct design_step *step = &work->journal->design->steps[record->step];
    const struct own_part own = request_work_own_part(work, place);
    char time[32];
    if (record->got_no_connection) {
        text_add(out, "got no connection for \"%s\"", step->text);
    } else if (verbs[step->kind].done != NULL) {
        add_action(work->journal->design, step, &own, out);
        add_lock_wait(work->journal, record, &own, out);
    } else if ((step->kind == STEP_COMPUTE || step->kind == STEP_WAIT) && own.ended != SIM_NEVER) {
        text_add(out, "%s for %s", step->kind == STEP_WAIT ? "waited" : "computed",
                 units_print_duration(time, sizeof time, (double)(own.ended - record->began) / 1e9));
    } else if (step->kind == STEP_RETURN && step->result == RESULT_ERROR) {
        text_add(out, "returned an error");
    }
}

/* ---- Tasks ---- */

/* The last task before this one that had the same to do; NULL: none. */
static const struct task_record *earlier_run(const struct request_work *work, uint32_t place) {
    const struct task_record *task = task_at(work, place);
    while (place-- > 0) {
        const struct task_record *other = task_at(work, place);
        if (other->handler == task->handler && other->origin == task->origin && other->cause == task->cause &&
            other->key == task->key) {
            return other;
        }
    }
    return NULL;
}

void request_arrival_words(const struct request_work *work, uint32_t place, struct text *out) {
    const struct task_record *task = task_at(work, place);
    const char *name = work->journal->design->handlers[task->handler].name;
    const char *again = earlier_run(work, place) != NULL ? " again" : "";
    if (task->origin == TASK_BACKGROUND) {
        text_add(out, "went on in the background");
    } else if (task->origin == TASK_BATCH) {
        text_add(out, "ran it in a batch");
    } else if (!request_work_owns(work, task)) {
        text_add(out, "took it from a list%s", again);
    } else if (task->began == SIM_NEVER) {
        text_add(out, "had no thread for %s", name);
    } else if (task->origin == TASK_MESSAGE) {
        text_add(out, "received it from %s%s", name, again);
    } else {
        text_add(out, "ran %s%s", name, again);
    }
}

/* The first step of the list, from `from` on, that would have changed something or called another system. */
static const struct design_step *next_action(const struct service_design *design, struct step_list list,
                                             uint32_t from) {
    for (uint32_t i = from; step_list_has(list, i); i++) {
        const struct design_step *step = &design->steps[i], *inner = NULL;
        if (step_has_effect(step) || step->kind == STEP_CALL) {
            return step;
        }
        if (step->table == DESIGN_NONE && step->kind != STEP_CHANCE) {
            inner = next_action(design, step->body, step->body.first);
        }
        if (inner != NULL) {
            return inner;
        }
    }
    return NULL;
}

static const struct design_step *action_after(const struct service_design *design, uint32_t index) {
    const struct design_step *next = NULL;
    for (; next == NULL && index != DESIGN_NONE; index = design->steps[index].parent) {
        const struct design_step *step = &design->steps[index];
        const struct design_step *outer = step->parent != DESIGN_NONE ? &design->steps[step->parent] : NULL;
        next = next_action(design,
                           outer == NULL                        ? design->handlers[step->handler].steps
                           : step_list_has(outer->body, index)  ? outer->body
                           : step_list_has(outer->other, index) ? outer->other
                                                                : outer->on_error,
                           index + 1);
        if (outer != NULL && outer->kind == STEP_BACKGROUND) {
            break;
        }
    }
    return next;
}

void request_crash_words(const struct request_work *work, uint32_t place, struct text *out) {
    const struct service_design *design = work->journal->design;
    const struct design_step *next = NULL;
    for (uint32_t i = work->step_count; i-- > 0;) {
        const struct step_record *record = record_at(work, i);
        if (record->task == work->tasks[place] && record->result == RESULT_CRASHED) {
            const struct design_step *step = &design->steps[record->step];
            const struct change_record *change = request_work_own_part(work, i).change;
            if (step->is_in_transaction) {
                text_add(out, "crashed before it committed");
                return;
            }
            bool is_undone = step_has_effect(step) && (change == NULL || change->times == 0);
            next = is_undone ? step : action_after(design, record->step);
            break;
        }
    }
    enum task_origin origin = task_at(work, place)->origin;
    if (next != NULL) {
        text_add(out, "crashed before it %s %s", verbs[next->kind].done, object_of(next));
    } else {
        text_add(out, "crashed before it %s",
                 origin == TASK_MESSAGE  ? "acknowledged"
                 : origin == TASK_CALLED ? "answered"
                                         : "finished");
    }
}

/* Whether the last handler that the client reached has failed in time to tell it. */
static bool has_error_come(const struct request_work *work, const struct operation *operation) {
    for (uint32_t i = work->task_count; i-- > 0;) {
        const struct task_record *task = task_at(work, i);
        if (task->handler == task_at(work, 0)->handler && task->origin == TASK_CALLED) {
            return (task->result == RESULT_FAILED || task->result == RESULT_ERROR) && task->began != SIM_NEVER &&
                   task->ended < operation->completed;
        }
    }
    return false;
}

void request_answer_words(const struct request_work *work, const struct operation *operation, struct text *out) {
    if (operation->outcome != OUTCOME_OK) {
        text_add(out, "%s",
                 operation->outcome == OUTCOME_FAIL || has_error_come(work, operation) ? "got an error"
                                                                                       : "got no answer");
    } else if (operation->expected != 0 || operation->result == 0) {
        text_add(out, "got the answer %s", operation->expected != 0 ? "rejected" : "ok");
    } else {
        text_add(out, "got ");
        add_value(operation->result, out);
    }
}

const struct change_record *request_undelivered(const struct request_work *work) {
    const struct journal *journal = work->journal;
    for (uint32_t i = 0; i < work->step_count; i++) {
        const struct change_record *change = request_work_own_part(work, i).change;
        if (change == NULL || change->times == 0 ||
            journal->design->tables[journal->design->steps[change->step].table].consumer_count == 0) {
            continue;
        }
        bool is_received = false;
        for (uint32_t t = 0; t < work->task_count && !is_received; t++) {
            is_received = task_at(work, t)->cause == (uint32_t)(change - journal->changes) + 1;
        }
        if (!is_received) {
            return change;
        }
    }
    return NULL;
}

/* ---- The sentence ---- */

/* Steps that only take time are left out, and so are repetitions. Returns how many phrases there are, with `first`. */
static uint32_t add_phrases(const struct request_work *work, uint32_t task, const char *first, struct text *out) {
    struct text phrases[MOST_PHRASES + 1] = {{0}};
    uint32_t count = 0;
    if (first != NULL) {
        text_add(&phrases[count++], "%s", first);
    }
    for (uint32_t i = 0; i < work->step_count && count <= MOST_PHRASES; i++) {
        const struct step_record *record = record_at(work, i);
        enum step_kind kind = work->journal->design->steps[record->step].kind;
        if (record->task != task || kind == STEP_COMPUTE || kind == STEP_WAIT) {
            continue;
        }
        request_step_words(work, i, &phrases[count]);
        bool is_new = phrases[count].length > 0;
        for (uint32_t k = 0; k < count && is_new; k++) {
            is_new = strcmp(phrases[k].bytes, phrases[count].bytes) != 0;
        }
        if (is_new) {
            count++;
        } else {
            text_free(&phrases[count]);
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        text_add(out, "%s%s",
                 i == 0          ? " "
                 : i + 1 < count ? ", "
                                 : " and ",
                 i < MOST_PHRASES ? phrases[i].bytes : "ran more steps");
        text_free(&phrases[i]);
    }
    return count;
}

static bool has_crashed_between(const struct run *run, node_id node, sim_time from, sim_time until) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        bool is_then = run->scenario->faults[it->fault].kind == FAULT_CRASH && it->start > from && it->start < until;
        if (is_then && fault_hits_node(it, node)) {
            return true;
        }
    }
    return false;
}

static void add_task(const struct run *run, const struct request_work *work, uint32_t place, struct text *out) {
    const struct task_record *task = task_at(work, place), *earlier = earlier_run(work, place);
    const char *node = cluster_name(run->cluster, task->node);
    struct text arrival = {0};
    if (earlier != NULL && task->origin == TASK_MESSAGE &&
        has_crashed_between(run, earlier->node, earlier->ended, task->arrived)) {
        text_add(out, "; then %s crashed", cluster_name(run->cluster, earlier->node));
    }
    if (place > 0 || task->began == SIM_NEVER) {
        text_add(out, "%s %s", place > 0 ? ";" : ":", node);
        request_arrival_words(work, place, &arrival);
    }
    if (add_phrases(work, work->tasks[place], arrival.bytes, out) == 0) {
        text_add(out, " reached %s", node);
    }
    text_free(&arrival);
    if (task->result == RESULT_CRASHED) {
        text_add(out, "; %s ", node);
        request_crash_words(work, place, out);
    }
}

static void add_subject(const struct run *run, const struct request_work *work, struct text *out) {
    const struct service_design *design = work->journal->design;
    const struct operation *operation = request_operation(run, work->id);
    char words[ID_WORDS_BYTES];
    text_add(out, "%s", id_words(words, work->id));
    if (operation != NULL) {
        text_add(out, " (%s)", design->endpoints[operation->offset - 1]);
    } else if (id_kind_of(work->id) == ID_TICK) {
        text_add(out, " (%s)", design->handlers[design->tickers[id_ticker(work->id)].handler].name);
    }
    text_add(out, "%s", work->task_count == 0 ? " ran on no node" : "");
}

/* The client's answer comes after the tasks that it could wait for. */
void request_sentence(const struct run *run, const struct request_work *work, struct text *out) {
    const struct operation *operation = request_operation(run, work->id);
    const struct change_record *undelivered = request_undelivered(work);
    uint32_t told = work->task_count < MOST_TASKS ? work->task_count : MOST_TASKS, answer_after = 0;
    for (uint32_t i = 0; operation != NULL && i < told; i++) {
        const struct task_record *task = task_at(work, i);
        bool is_awaited = task->origin == TASK_CALLED || task->origin == TASK_BATCH;
        answer_after = is_awaited && task->arrived < operation->completed ? i + 1 : answer_after;
    }
    add_subject(run, work, out);
    for (uint32_t i = 0; i <= told; i++) {
        if (operation != NULL && i == answer_after) {
            text_add(out, "; its client ");
            request_answer_words(work, operation, out);
        }
        if (i < told) {
            add_task(run, work, i, out);
        }
    }
    if (told < work->task_count) {
        text_add(out, "; handlers ran %u more time%s", work->task_count - told,
                 work->task_count - told == 1 ? "" : "s");
    }
    if (undelivered != NULL) {
        text_add(out, "; no consumer received it from %s", object_of(&work->journal->design->steps[undelivered->step]));
    }
}
