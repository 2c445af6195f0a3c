#include "sim/ext/services/report/lock_waits.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/ext/services/report/request_work.h"

#include <assert.h>
#include <stdlib.h>

static sim_time end_of(const struct run *run, sim_time ended) {
    return ended != SIM_NEVER ? ended : run->ended;
}

sim_time lock_wait_time(const struct run *run, const struct lock_wait *wait) {
    return end_of(run, wait->ended) - wait->began;
}

static struct lock_group *group_for(struct lock_groups *groups, const struct lock_wait *wait) {
    for (uint32_t i = 0; i < groups->count; i++) {
        struct lock_group *group = &groups->items[i];
        if (group->table == wait->table && group->waiter == wait->waiter.handler &&
            group->holder == wait->holder.handler) {
            return group;
        }
    }
    groups->items = memory_grow(groups->items, groups->count, sizeof *groups->items);
    groups->items[groups->count] = (struct lock_group){
        .table = wait->table, .waiter = wait->waiter.handler, .holder = wait->holder.handler, .example = wait};
    return &groups->items[groups->count++];
}

static void add_wait(const struct run *run, struct lock_group *group, const struct lock_wait *wait) {
    const bool is_deadlock = wait->outcome == LOCK_DEADLOCK;
    const sim_time time = lock_wait_time(run, wait);
    assert(time >= 0);
    if (group->deadlocks == 0 && (is_deadlock || time > lock_wait_time(run, group->example))) {
        group->example = wait;
    }
    group->count++;
    group->deadlocks += is_deadlock;
    group->failed += is_deadlock || wait->outcome == LOCK_GIVEN_UP;
    group->total += time;
}

static void add_shares(const struct run *run, const struct journal *journal, struct interval period,
                       struct lock_group *group) {
    double time = 0;
    uint32_t failures = 0;
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (task->handler == group->waiter && task->arrived < period.until && task->ended >= period.from) {
            time += (double)(end_of(run, task->ended) - task->arrived);
            failures += task->result == RESULT_FAILED || task->result == RESULT_ERROR || task->result == RESULT_CRASHED;
        }
    }
    group->time_share = time > 0 ? (double)group->total / time : 0;
    group->failure_share = failures > 0 ? (double)group->failed / failures : 0;
}

static int worst_first(const void *left, const void *right) {
    const struct lock_group *a = left, *b = right;
    if (a->failed != b->failed) {
        return a->failed > b->failed ? -1 : 1;
    }
    if (a->total != b->total) {
        return a->total > b->total ? -1 : 1;
    }
    return (a->example > b->example) - (a->example < b->example); /* their order in the journal */
}

struct lock_groups lock_groups_in(const struct run *run, struct interval period) {
    const struct journal *journal = journal_with_steps(run->cluster);
    struct lock_groups groups = {0};
    if (journal == NULL) {
        return groups;
    }
    for (uint32_t i = 0; i < journal->lock_wait_count; i++) {
        const struct lock_wait *wait = &journal->lock_waits[i];
        if (wait->began < period.until && wait->ended >= period.from) {
            add_wait(run, group_for(&groups, wait), wait);
        }
    }
    for (uint32_t i = 0; i < groups.count; i++) {
        add_shares(run, journal, period, &groups.items[i]);
    }
    if (groups.count > 0) {
        qsort(groups.items, groups.count, sizeof *groups.items, worst_first);
    }
    return groups;
}

struct lock_hold lock_hold_of(const struct run *run, uint32_t table, uint32_t handler, struct interval period) {
    enum { FEW_HANDOVERS = 20 };
    const struct journal *journal = journal_of(run->cluster);
    struct sort_entry *by_key = memory_new(2 * (size_t)journal->lock_wait_count + 1, sizeof *by_key);
    uint32_t count = 0, handovers = 0;
    for (uint32_t i = 0; i < journal->lock_wait_count; i++) {
        const struct lock_wait *wait = &journal->lock_waits[i];
        if (wait->table == table && wait->outcome == LOCK_GRANTED && wait->began < period.until &&
            wait->ended >= period.from) {
            by_key[count++] = (struct sort_entry){wait->key, i};
        }
    }
    sort_entries(by_key, by_key + count, count);
    sim_time total = 0;
    bool is_statement = true;
    for (uint32_t i = 1; i < count; i++) {
        const struct lock_wait *first = &journal->lock_waits[by_key[i - 1].what],
                               *next = &journal->lock_waits[by_key[i].what];
        const bool is_behind = next->key == first->key && next->began < first->ended && first->ended < next->ended;
        if (is_behind && first->waiter.handler == handler) {
            total += next->ended - first->ended;
            handovers++;
            is_statement = is_statement && first->waiter.record == DESIGN_NONE;
        }
    }
    free(by_key);
    return (struct lock_hold){handovers >= FEW_HANDOVERS ? total / handovers : 0, is_statement};
}

struct lock_groups lock_groups_of(const struct run *run) {
    return lock_groups_in(run, (struct interval){run->scenario->warmup, SIM_NEVER});
}
