#include "sim/ext/services/report/failures.h"

#include "sim/base/memory.h"
#include "sim/ext/services/design/nesting.h"
#include "sim/ext/services/report/request_work.h"
#include "sim/report/design/fault_words.h"

#include <stdlib.h>

struct analysis {
    const struct run *run;
    const struct journal *journal;
    struct sort_entry *lock_waits; /* by the id of the waiter */
    struct request_work work;
};

static struct failure_group blame(const struct design_step *step, enum failure_reason reason, uint32_t system) {
    return (struct failure_group){.step = step, .reason = reason, .system = system};
}

static sim_time earlier(sim_time a, sim_time b) {
    return a < b ? a : b;
}

static const struct step_record *record_at(const struct analysis *it, uint32_t place) {
    return &it->journal->steps[it->work.steps[place]];
}

/* ---- One step ---- */

static struct failure_group blame_task(const struct analysis *it, uint32_t index, sim_time until);

/* The request's last task at this endpoint; DESIGN_NONE: none. `call` is NULL for a client. */
static uint32_t last_task(const struct analysis *it, uint16_t endpoint, const struct design_step *call,
                          struct interval period) {
    uint32_t found = DESIGN_NONE;
    for (uint32_t i = 0; i < it->work.task_count; i++) {
        const struct task_record *task = &it->journal->tasks[it->work.tasks[i]];
        bool is_it = call == NULL && (found == DESIGN_NONE || it->journal->tasks[found].handler == task->handler);
        for (uint32_t k = 0; call != NULL && k < call->callee_count; k++) {
            is_it = is_it || call->callees[k] == task->handler;
        }
        if (is_it && task->origin == TASK_CALLED && it->journal->design->handlers[task->handler].endpoint == endpoint &&
            task->arrived >= period.from && task->arrived <= period.until) {
            found = it->work.tasks[i];
        }
    }
    return found;
}

/* Whether the step spent most of the period in waits for locks. */
static bool has_waited_for_lock(const struct analysis *it, const struct step_record *record, struct interval period) {
    const uint32_t count = it->journal->lock_wait_count;
    sim_time waited = 0;
    for (uint32_t i = work_first_with(it->lock_waits, count, record->id);
         i < count && it->lock_waits[i].key == record->id; i++) {
        const struct lock_wait *wait = &it->journal->lock_waits[it->lock_waits[i].what];
        if (wait->began >= period.from && wait->began < period.until) {
            waited += earlier(wait->ended, period.until) - wait->began;
        }
    }
    return 2 * waited > period.until - period.from;
}

static enum failure_reason reason_of_reply(enum reply_reason reason) {
    static const enum failure_reason reasons[] = {[REASON_UNTOLD] = FAILURE_ERROR,
                                                  [REASON_CONNECTIONS] = FAILURE_CONNECTIONS,
                                                  [REASON_QUEUE_FULL] = FAILURE_QUEUE_FULL,
                                                  [REASON_DEADLOCK] = FAILURE_DEADLOCK,
                                                  [REASON_LOCKED] = FAILURE_LOCK,
                                                  [REASON_CONFLICT] = FAILURE_CONFLICT,
                                                  [REASON_ENDED] = FAILURE_ENDED,
                                                  [REASON_TIMEOUT] = FAILURE_LATE,
                                                  [REASON_DOWN] = FAILURE_DOWN,
                                                  [REASON_NO_LEADER] = FAILURE_NO_LEADER,
                                                  [REASON_BREAKER] = FAILURE_BREAKER};
    return reason <= REASON_BREAKER ? reasons[reason] : FAILURE_ERROR;
}

static struct failure_group blame_step(const struct analysis *it, const struct step_record *record, sim_time until,
                                       enum failure_reason reason) {
    const struct service_design *design = it->journal->design;
    const struct design_step *step = &design->steps[record->step];
    const uint32_t own = design->handlers[step->handler].system;
    if (step->use == DESIGN_NONE) {
        return blame(step, step->kind == STEP_RETURN ? FAILURE_RETURNED : FAILURE_SLOW_STEP, own);
    }
    const uint32_t used = design_keeper(design, design->systems[own].uses[step->use].system);
    const struct interval period = {record->began + record->pool_wait, until};
    if (record->got_no_connection || (reason == FAILURE_LATE && record->pool_wait > period.until - period.from)) {
        return blame(step, FAILURE_POOL, used);
    }
    const bool may_be_deeper = reason == FAILURE_LATE || reason == FAILURE_ERROR || reason == FAILURE_QUEUE_FULL;
    const uint32_t callee =
        step->endpoint != 0 && may_be_deeper ? last_task(it, step->endpoint, step, period) : DESIGN_NONE;
    if (callee != DESIGN_NONE) {
        struct failure_group deeper = blame_task(it, callee, until);
        deeper.step = deeper.step != NULL ? deeper.step : step;
        return deeper;
    }
    return blame(step, reason == FAILURE_LATE && has_waited_for_lock(it, record, period) ? FAILURE_LOCK : reason, used);
}

/* ---- One task ---- */

static bool is_recovery(const struct service_design *design, uint32_t step) {
    for (; design->steps[step].parent != DESIGN_NONE; step = design->steps[step].parent) {
        if (step_list_has(design->steps[design->steps[step].parent].on_error, step)) {
            return true;
        }
    }
    return false;
}

/* A request also waits for the steps of its batch. */
static bool is_awaited(const struct analysis *it, const struct step_record *record, uint32_t task) {
    const struct task_record *own = &it->journal->tasks[record->task];
    return record->task == task || (own->origin == TASK_BATCH && own->handler == it->journal->tasks[task].handler);
}

/* The last step that failed by itself, and not because one inside it did; NULL: none. */
static const struct step_record *failed_step(const struct analysis *it, uint32_t task) {
    const struct service_design *design = it->journal->design;
    const struct step_record *found = NULL;
    for (uint32_t i = 0; i < it->work.step_count; i++) {
        const struct step_record *record = record_at(it, i);
        const struct design_step *step = &design->steps[record->step];
        const bool is_told = record->reason != REASON_UNTOLD || record->got_no_connection;
        bool has_failed =
            record->result == RESULT_FAILED && (is_told || step->kind == STEP_CALL || step->table != DESIGN_NONE);
        if (step->kind == STEP_RETURN) {
            has_failed = record->result == RESULT_ERROR && !is_recovery(design, record->step);
        }
        if (has_failed && is_awaited(it, record, task) && record->ended <= it->journal->tasks[task].ended &&
            (found == NULL || record->ended >= found->ended)) {
            found = record;
        }
    }
    return found;
}

/* The time of a step until then, without the steps inside it. */
static sim_time own_time(const struct analysis *it, uint32_t place, sim_time until) {
    const struct step_record *record = record_at(it, place);
    const struct design_step *step = &it->journal->design->steps[record->step];
    const bool has_inner = step->body.count + step->other.count + step->on_error.count > 0;
    sim_time time = earlier(record->ended, until) - record->began;
    for (uint32_t i = place + 1;
         has_inner && i < it->work.step_count && record_at(it, i)->began < earlier(record->ended, until); i++) {
        if (record_at(it, i)->parent == it->work.steps[place]) {
            time -= earlier(record_at(it, i)->ended, until) - record_at(it, i)->began;
        }
    }
    return step->kind == STEP_BATCH ? earlier(time, step->within) : time;
}

static struct failure_group blame_longest(const struct analysis *it, uint32_t index, sim_time until) {
    const struct task_record *task = &it->journal->tasks[index];
    const uint32_t system = it->journal->design->handlers[task->handler].system;
    const struct step_record *longest = NULL;
    sim_time most = earlier(task->began, until) - task->arrived;
    for (uint32_t i = 0; i < it->work.step_count; i++) {
        const sim_time time = is_awaited(it, record_at(it, i), index) ? own_time(it, i, until) : 0;
        if (time > most) {
            most = time;
            longest = record_at(it, i);
        }
    }
    if (longest == NULL) {
        return blame(NULL, task->began > task->arrived ? FAILURE_THREADS : FAILURE_LATE, system);
    }
    const struct design_step *step = &it->journal->design->steps[longest->step];
    if (step->kind == STEP_COMPUTE && cluster_queue(it->run->cluster, longest->node).mean_wait_s > 0 &&
        (double)most > 2 * dist_mean(&step->time)) {
        return blame(step, FAILURE_CORES, system);
    }
    return blame_step(it, longest, longest->began + most,
                      longest->reason == REASON_NO_LEADER ? FAILURE_NO_LEADER : FAILURE_LATE);
}

/* `until` is when its caller had the reply, or gave up. */
static struct failure_group blame_task(const struct analysis *it, uint32_t index, sim_time until) {
    const struct task_record *task = &it->journal->tasks[index];
    const uint32_t system = it->journal->design->handlers[task->handler].system;
    if (task->ended >= until) {
        return blame_longest(it, index, until);
    }
    if (task->result == RESULT_CRASHED) {
        return blame(NULL, FAILURE_CRASH, system);
    }
    if (task->began == SIM_NEVER) {
        return blame(NULL, FAILURE_THREADS, system);
    }
    if (task->result != RESULT_FAILED && task->result != RESULT_ERROR) {
        const bool was_slow = task->ended - task->arrived > until - task->ended;
        return was_slow ? blame_longest(it, index, until) : blame(NULL, FAILURE_LATE, system);
    }
    const struct step_record *record = failed_step(it, index);
    if (record == NULL) {
        return blame(NULL, FAILURE_ERROR, system);
    }
    return blame_step(it, record, record->ended, reason_of_reply((enum reply_reason)record->reason));
}

/* ---- All requests ---- */

static const struct fault_occurrence *fault_during(const struct run *run, uint32_t system,
                                                   const struct operation *operation) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *fault = cluster_occurrence(run->cluster, i);
        if (fault->start <= operation->completed && fault->end >= operation->invoked &&
            fault_hits_system(run, fault, system)) {
            return fault;
        }
    }
    return NULL;
}

/* Whether the queue for the cores of some node can explain a wait of this length. */
static bool has_queue(const struct run *run, uint32_t system, sim_time waited) {
    const struct system_config *config = &run->scenario->systems[system];
    const double telling = 0.01; /* a burst in a long run leaves only this share of its waits in the mean */
    for (node_id node = config->first_node; node < config->first_node + config->nodes; node++) {
        if (cluster_queue(run->cluster, node).mean_wait_s * 1e9 > telling * (double)waited) {
            return true;
        }
    }
    return false;
}

static struct failure_group blame_request(const struct analysis *it, const struct operation *operation) {
    const struct interval period = {operation->invoked, operation->completed};
    const uint32_t task = last_task(it, operation->offset, NULL, period);
    const uint32_t target =
        design_keeper(it->journal->design, it->run->scenario->workloads[operation->workload].target);
    struct failure_group found =
        task != DESIGN_NONE ? blame_task(it, task, period.until) : blame(NULL, FAILURE_UNREACHED, target);
    found.endpoint = operation->offset;
    found.period = (struct interval){period.from, period.from + 1};
    found.fault = fault_during(it->run, found.system, operation);
    const bool is_silent =
        found.reason == FAILURE_LATE || (found.reason == FAILURE_UNREACHED && operation->outcome != OUTCOME_FAIL);
    if (is_silent && found.fault == NULL && has_queue(it->run, found.system, period.until - period.from)) {
        found.reason = FAILURE_CORES;
    }
    return found;
}

static void count_failure(struct failures *failures, struct failure_group found) {
    failures->total++;
    for (uint32_t i = 0; i < failures->count; i++) {
        struct failure_group *group = &failures->groups[i];
        if (group->endpoint == found.endpoint && group->step == found.step && group->reason == found.reason &&
            group->system == found.system) {
            group->count++;
            group->period.until = found.period.until;
            group->fault = group->fault == found.fault ? group->fault : NULL;
            return;
        }
    }
    found.count = 1;
    failures->groups = memory_grow(failures->groups, failures->count, sizeof found);
    failures->groups[failures->count++] = found;
}

/* An insertion sort, which keeps equal groups in the order of their first requests. */
static void put_largest_first(const struct failures *failures) {
    for (uint32_t i = 1; i < failures->count; i++) {
        const struct failure_group group = failures->groups[i];
        uint32_t at = i;
        for (; at > 0 && failures->groups[at - 1].count < group.count; at--) {
            failures->groups[at] = failures->groups[at - 1];
        }
        failures->groups[at] = group;
    }
}

static struct sort_entry *sort_lock_waits(const struct journal *journal) {
    struct sort_entry *entries = memory_new(2 * (size_t)journal->lock_wait_count + 1, sizeof *entries);
    for (uint32_t i = 0; i < journal->lock_wait_count; i++) {
        entries[i] = (struct sort_entry){journal->lock_waits[i].waiter.id, i};
    }
    sort_entries(entries, entries + journal->lock_wait_count, journal->lock_wait_count);
    return entries;
}

struct failures failures_in(const struct run *run, struct interval period) {
    struct failures failures = {0};
    struct analysis it = {.run = run, .journal = journal_with_steps(run->cluster)};
    const struct history *history = load_history(run->load);
    struct work_index index = {0};
    for (uint32_t i = 0; it.journal != NULL && i < history->count && history->operations[i].invoked < period.until;
         i++) {
        const struct operation *operation = &history->operations[i];
        const bool is_within = operation->invoked >= period.from && operation->invoked >= run->scenario->warmup &&
                               operation->completed <= run->ended;
        if (operation->outcome == OUTCOME_OK || !is_within ||
            run->scenario->workloads[operation->workload].kind != WORKLOAD_API ||
            !journal_judges(it.journal, history_id(history, i))) {
            continue;
        }
        if (it.lock_waits == NULL) {
            index = work_index_make(it.journal);
            it.lock_waits = sort_lock_waits(it.journal);
        }
        it.work = request_work_of(&index, history_id(history, i));
        count_failure(&failures, blame_request(&it, operation));
        request_work_free(&it.work);
    }
    work_index_free(&index);
    free(it.lock_waits);
    put_largest_first(&failures);
    return failures;
}

/* ---- Caches ---- */

static struct cold_cache measure_cache(const struct run *run, const struct journal *journal, uint32_t step,
                                       struct interval period) {
    enum { SLICES = 20, FEW_READS = 20 };
    double reads[SLICES + 1] = {0}, misses[SLICES + 1] = {0}; /* the last is the period */
    for (uint32_t i = 0; i < journal->step_count; i++) {
        const struct step_record *record = &journal->steps[i];
        if (record->step != step || record->ended == SIM_NEVER || record->reason != REASON_UNTOLD) {
            continue;
        }
        const size_t slice = (size_t)(record->began / (run->ended / SLICES + 1));
        const bool is_within = record->began >= period.from && record->began < period.until;
        reads[slice]++;
        misses[slice] += record->value == 0;
        reads[SLICES] += is_within;
        misses[SLICES] += is_within && record->value == 0;
    }
    struct cold_cache cache = {.read = &journal->design->steps[step],
                               .misses = reads[SLICES] >= FEW_READS ? misses[SLICES] / reads[SLICES] : 0,
                               .best = 1};
    for (size_t i = 0; i < SLICES; i++) {
        if (reads[i] >= FEW_READS && misses[i] / reads[i] < cache.best) {
            cache.best = misses[i] / reads[i];
        }
    }
    return cache;
}

struct cold_cache failures_cold_cache(const struct run *run, struct interval period) {
    const double many = 0.2, nearly_all = 0.9;
    const struct journal *journal = journal_with_steps(run->cluster);
    for (uint32_t i = 0; journal != NULL && i < journal->design->step_count; i++) {
        if (design_reads_cache(journal->design, &journal->design->steps[i])) {
            const struct cold_cache cache = measure_cache(run, journal, i, period);
            if (cache.misses >= nearly_all || (cache.misses >= many && cache.misses >= 2 * cache.best)) {
                return cache;
            }
        }
    }
    return (struct cold_cache){0};
}
