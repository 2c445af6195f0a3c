#include "sim/ext/services/report/handler_times.h"

#include "sim/base/memory.h"
#include "sim/ext/services/measure/effects.h"
#include "sim/load/judged.h"
#include "sim/measure/quantile.h"

#include <stdlib.h>

enum { SLOW_PERMILLE = 990 };

struct sum {
    double all, slow; /* nanoseconds */
    uint64_t failed;
};

struct account {
    const struct run *run;
    const struct journal *journal;
    /* Lists of step records, the one that ended last first: of each task, inside each step, and the rest of a list. */
    uint32_t *outermost, *inner, *next;
    struct sum *steps, *pools;     /* by step of the design */
    struct sum *outside, *threads; /* by handler */
    bool is_slow;                  /* the request that is being counted */
};

/* ---- Adding up ---- */

static uint32_t *new_lists(uint32_t count) {
    uint32_t *lists = memory_new(count, sizeof *lists);
    for (uint32_t i = 0; i < count; i++) {
        lists[i] = DESIGN_NONE;
    }
    return lists;
}

/* Puts the record at the front of its list. False if the one behind it ended later. */
static inline bool link_step(struct account *account, uint32_t index) {
    const struct step_record *steps = account->journal->steps, *record = &steps[index];
    uint32_t *list =
        record->parent != DESIGN_NONE ? &account->inner[record->parent] : &account->outermost[record->task];
    uint32_t behind = account->next[index] = *list;
    *list = index;
    return behind == DESIGN_NONE || steps[behind].ended <= record->ended;
}

static void link_sorted(struct account *account) {
    const struct journal *journal = account->journal;
    struct sort_entry *order = memory_new(2 * (size_t)journal->step_count, sizeof *order);
    for (uint32_t i = 0; i < journal->step_count; i++) {
        order[i] = (struct sort_entry){(uint64_t)journal->steps[i].ended, i};
    }
    sort_entries(order, order + journal->step_count, journal->step_count);
    free(account->outermost);
    free(account->inner);
    account->outermost = new_lists(journal->task_count);
    account->inner = new_lists(journal->step_count);
    for (uint32_t i = 0; i < journal->step_count; i++) {
        link_step(account, (uint32_t)order[i].what);
    }
    free(order);
}

/* Steps that run one after another need no sorting. */
static void link_steps(struct account *account) {
    const struct journal *journal = account->journal;
    account->outermost = new_lists(journal->task_count);
    account->inner = new_lists(journal->step_count);
    account->next = new_lists(journal->step_count);
    for (uint32_t i = 0; i < journal->step_count; i++) {
        if (!link_step(account, i)) {
            link_sorted(account);
            return;
        }
    }
}

static void add_time(const struct account *account, struct sum *sum, sim_time time) {
    sum->all += (double)time;
    sum->slow += account->is_slow ? (double)time : 0;
}

/* Goes backwards from `until`, always to the step that ended last. Returns the time of the steps that it passed. */
static sim_time add_list(const struct account *account, uint32_t first, sim_time until) {
    sim_time total = 0;
    for (uint32_t i = first; i != DESIGN_NONE; i = account->next[i]) {
        const struct step_record *record = &account->journal->steps[i];
        if (record->ended <= until) {
            uint32_t inner = account->inner[i];
            sim_time inside = inner != DESIGN_NONE ? add_list(account, inner, record->ended) : 0;
            sim_time own = record->ended - record->began - inside;
            sim_time pool = record->pool_wait < own ? record->pool_wait : own;
            add_time(account, &account->pools[record->step], pool);
            add_time(account, &account->steps[record->step], own - pool);
            total += record->ended - record->began;
            until = record->began;
        }
    }
    return total;
}

static bool has_failed_inside(const struct account *account, uint32_t index) {
    const struct journal *journal = account->journal;
    struct step_list on_error = journal->design->steps[journal->steps[index].step].on_error;
    for (uint32_t i = account->inner[index]; i != DESIGN_NONE; i = account->next[i]) {
        if (journal->steps[i].result == RESULT_FAILED && !step_list_has(on_error, journal->steps[i].step)) {
            return true;
        }
    }
    return false;
}

static void count_failures(const struct account *account) {
    const struct journal *journal = account->journal;
    sim_time warmup = account->run->scenario->warmup;
    for (uint32_t i = 0; i < journal->step_count; i++) {
        const struct step_record *record = &journal->steps[i];
        if (record->result == RESULT_FAILED && record->began >= warmup && !has_failed_inside(account, i)) {
            (record->got_no_connection ? account->pools : account->steps)[record->step].failed++;
        }
    }
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        account->threads[task->handler].failed +=
            task->is_judged && task->result == RESULT_FAILED && task->began == SIM_NEVER && task->arrived >= warmup;
    }
}

/* ---- The requests of a handler ---- */

/* Each has its latency as key, and the task that answered it. */
struct timed {
    struct sort_entry *items;
    uint32_t count;
};

static void add_timed(const struct account *account, struct timed *timed, sim_time from, sim_time until,
                      uint32_t task) {
    if (from >= account->run->scenario->warmup && task != DESIGN_NONE) {
        timed->items = memory_grow(timed->items, timed->count, sizeof *timed->items);
        timed->items[timed->count++] = (struct sort_entry){(uint64_t)(until - from), task};
    }
}

static bool has_answered(const struct task_record *task, uint32_t handler, enum task_origin origin) {
    return task->is_judged && task->handler == handler && task->origin == origin &&
           (task->result == RESULT_OK || task->result == RESULT_REJECTED);
}

static struct timed time_messages(const struct account *account, uint32_t handler) {
    const struct journal *journal = account->journal;
    struct timed timed = {0};
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (has_answered(task, handler, TASK_MESSAGE)) {
            add_timed(account, &timed, task->cause != 0 ? journal->changes[task->cause - 1].sent : task->arrived,
                      task->ended, i);
        }
    }
    return timed;
}

/* By operation of the history: the last task of the handler that answered before the operation ended. */
static uint32_t *find_answers(const struct account *account, uint32_t handler) {
    const struct history *history = load_judged(account->run->load);
    uint32_t *answers = new_lists(history->count);
    for (uint32_t i = 0; i < account->journal->task_count; i++) {
        const struct task_record *task = &account->journal->tasks[i];
        uint32_t index = history_find(history, task->id);
        if (has_answered(task, handler, TASK_CALLED) && index < history->count &&
            task->ended <= history->operations[index].completed) {
            answers[index] = i;
        }
    }
    return answers;
}

static struct timed time_requests(const struct account *account, uint32_t index) {
    const struct handler *handler = &account->journal->design->handlers[index];
    struct history history =
        requests_history(account->run->measures, (struct endpoint_choice){handler->endpoint, handler->system});
    uint32_t *answers = find_answers(account, index);
    struct timed timed = {0};
    for (uint32_t i = 0; i < history.count; i++) {
        const struct operation *it = &history.operations[i];
        if (it->outcome == OUTCOME_OK) {
            add_timed(account, &timed, it->invoked, it->completed,
                      it->workload == UINT16_MAX
                          ? it->sequence - 1
                          : answers[history_find(load_judged(account->run->load), (uint64_t)it->value)]);
        }
    }
    free(answers);
    free(history.operations);
    return timed;
}

/* ---- Results ---- */

static void add_part(struct handler_times *times, enum time_kind kind, const struct design_step *step,
                     const struct sum *sum) {
    if (sum->all > 0 || sum->failed > 0) {
        struct time_part part = {.kind = kind, .step = step, .failed = sum->failed};
        part.mean_s = times->count > 0 ? sum->all / times->count / 1e9 : 0;
        part.slow_s = times->count > 0 ? sum->slow / times->slow_count / 1e9 : 0;
        times->mean_s += part.mean_s;
        times->slow_s += part.slow_s;
        times->parts = memory_grow(times->parts, times->part_count, sizeof *times->parts);
        times->parts[times->part_count++] = part;
    }
}

static void add_parts(const struct account *account, struct handler_times *times, struct step_list list) {
    for (uint32_t i = list.first; i < list.first + list.count; i++) {
        const struct design_step *step = &account->journal->design->steps[i];
        add_part(times, TIME_POOL, step, &account->pools[i]);
        add_part(times, TIME_STEP, step, &account->steps[i]);
        add_parts(account, times, step->body);
        add_parts(account, times, step->other);
        add_parts(account, times, step->on_error);
    }
}

static struct handler_times times_of(struct account *account, uint32_t index) {
    const struct handler *handler = &account->journal->design->handlers[index];
    struct timed timed = handler->endpoint != 0 ? time_requests(account, index) : time_messages(account, index);
    struct handler_times times = {.handler = handler, .count = timed.count};
    if (timed.count > 0) {
        struct sort_entry *spare = memory_new(timed.count, sizeof *spare);
        sort_entries(timed.items, spare, timed.count);
        free(spare);
        times.slow_count = timed.count - (uint32_t)quantile_rank(timed.count, SLOW_PERMILLE) + 1;
    }
    for (uint32_t i = 0; i < timed.count; i++) {
        const struct task_record *task = &account->journal->tasks[timed.items[i].what];
        account->is_slow = i >= timed.count - times.slow_count;
        sim_time inside = add_list(account, account->outermost[timed.items[i].what], task->ended);
        add_time(account, &account->threads[index], task->began - task->arrived);
        add_time(account, &account->outside[index],
                 (sim_time)timed.items[i].key - inside - (task->began - task->arrived));
    }
    free(timed.items);
    add_part(&times, TIME_OUTSIDE, NULL, &account->outside[index]);
    add_part(&times, TIME_THREAD, NULL, &account->threads[index]);
    add_parts(account, &times, handler->steps);
    return times;
}

struct design_times design_times_of(const struct run *run) {
    struct account account = {.run = run, .journal = journal_with_steps(run->cluster)};
    struct design_times times = {0};
    if (account.journal == NULL) {
        return times;
    }
    const struct service_design *design = account.journal->design;
    account.steps = memory_new(2 * ((size_t)design->step_count + design->handler_count), sizeof *account.steps);
    account.pools = account.steps + design->step_count;
    account.outside = account.pools + design->step_count;
    account.threads = account.outside + design->handler_count;
    link_steps(&account);
    count_failures(&account);
    times.handlers = memory_new(design->handler_count, sizeof *times.handlers);
    for (uint32_t i = 0; i < design->handler_count; i++) {
        times.handlers[times.count] = times_of(&account, i);
        times.count += times.handlers[times.count].part_count > 0;
    }
    free(account.steps);
    free(account.outermost);
    free(account.inner);
    free(account.next);
    return times;
}

void design_times_free(struct design_times *times) {
    for (uint32_t i = 0; i < times->count; i++) {
        free(times->handlers[i].parts);
    }
    free(times->handlers);
    *times = (struct design_times){0};
}

/* ---- Words ---- */

void time_part_words(const struct handler *handler, const struct time_part *part, struct text *out) {
    if (part->kind == TIME_OUTSIDE && handler->endpoint == 0) {
        text_add(out, "until %s delivers", handler->name);
    } else if (part->kind == TIME_OUTSIDE) {
        text_add(out, "to and from the client, with retries");
    } else if (part->kind == TIME_THREAD) {
        text_add(out, "wait for a thread");
    } else {
        text_add(out, "%s%s", part->step->text,
                 part->kind == TIME_POOL                ? ": wait for a connection"
                 : part->step->kind == STEP_TRANSACTION ? ": commit"
                                                        : "");
    }
}
