#include "sim/ext/services/measure/published.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/measure/internal.h"

#include <stdlib.h>

static uint32_t topic_of(const struct journal *journal, const struct published_fate *fate) {
    return journal->design->steps[journal->changes[fate->change - 1].step].table;
}

bool published_is_handled_by(const struct task_record *task) {
    return task->origin == TASK_MESSAGE &&
           (task->result == RESULT_DONE || task->result == RESULT_OK || task->result == RESULT_REJECTED);
}

static void note_task(struct published_fate *fate, const struct task_record *task) {
    if (published_is_handled_by(task)) {
        fate->at = fate->handled == 0 || task->ended < fate->at ? task->ended : fate->at;
        fate->handled++;
    }
    fate->cut += task->result == RESULT_CRASHED;
    fate->is_running = fate->is_running || task->result == RESULT_OPEN;
}

/* The messages of one topic, for the consumer of this rank, or for all its consumers if they compete. */
static void add_topic(const struct journal *journal, uint32_t index, uint32_t rank, struct published *all) {
    const struct service_design *design = journal->design;
    const struct design_table *table = &design->tables[index];
    uint32_t group = table->has_groups ? design->handlers[table->consumers[rank]].system + 1 : 0;
    uint32_t *places = memory_new(journal->change_count + 1, sizeof *places); /* by change: its fate's index plus 1 */
    for (uint32_t i = 0; i < journal->change_count; i++) {
        if (design->steps[journal->changes[i].step].table == index && journal->changes[i].applied != SIM_NEVER) {
            all->fates = memory_reserve(all->fates, all->count, &all->capacity, sizeof *all->fates);
            all->fates[all->count++] = (struct published_fate){.change = i + 1, .group = group};
            places[i + 1] = all->count;
        }
    }
    for (uint32_t i = 0; i < journal->task_count && all->count > 0; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (task->origin == TASK_MESSAGE && places[task->cause] != 0 &&
            (!table->has_groups || design->handlers[task->handler].rank == rank)) {
            note_task(&all->fates[places[task->cause] - 1], task);
        }
    }
    free(places);
}

struct published published_trace(const struct journal *journal) {
    struct published all = {0};
    for (uint32_t i = 0; journal != NULL && i < journal->design->table_count; i++) {
        const struct design_table *table = &journal->design->tables[i];
        for (uint32_t rank = 0;
             table->kind == TABLE_TOPIC && rank < table->consumer_count && (rank == 0 || table->has_groups); rank++) {
            add_topic(journal, i, rank, &all);
        }
    }
    return all;
}

/* ---- Order ---- */

/* A handled message, with the path within which its order counts. */
struct arrival {
    uint32_t topic;
    node_id publisher;
    uint64_t key;
    struct published_fate *fate;
};

static int compare_paths(const struct arrival *one, const struct arrival *other) {
    int order = compare_then(compare_unsigned(one->topic, other->topic),
                             compare_unsigned(one->fate->group, other->fate->group));
    order = compare_then(order, compare_unsigned(one->publisher, other->publisher));
    return compare_then(order, compare_unsigned(one->key, other->key));
}

static int compare_arrivals(const void *a, const void *b) {
    const struct arrival *one = a, *other = b;
    int order = compare_then(compare_paths(one, other), compare_signed(one->fate->at, other->fate->at));
    return compare_then(order, compare_unsigned(one->fate->change, other->fate->change));
}

/* Two messages that were on their way to the topic at the same time may arrive in any order. */
void published_mark_late(const struct journal *journal, struct published *published) {
    struct arrival *arrivals = memory_new(published->count + 1, sizeof *arrivals);
    uint32_t count = 0;
    for (uint32_t i = 0; i < published->count; i++) {
        struct published_fate *fate = &published->fates[i];
        const struct change_record *change = &journal->changes[fate->change - 1];
        if (fate->handled > 0) {
            arrivals[count++] =
                (struct arrival){topic_of(journal, fate), journal->tasks[change->task].node, change->key, fate};
        }
    }
    qsort(arrivals, count, sizeof *arrivals, compare_arrivals);
    sim_time newest = -1; /* the latest time at which one of the path's earlier arrivals was sent */
    for (uint32_t i = 0; i < count; i++) {
        const struct change_record *change = &journal->changes[arrivals[i].fate->change - 1];
        newest = i > 0 && compare_paths(&arrivals[i - 1], &arrivals[i]) == 0 ? newest : -1;
        arrivals[i].fate->is_late = newest > change->applied;
        newest = change->sent > newest ? change->sent : newest;
    }
    free(arrivals);
}

/* ---- Remaining messages ---- */

uint32_t published_system(const struct journal *journal, const struct published_fate *fate) {
    return journal->design->tables[topic_of(journal, fate)].system;
}

bool published_is_held(const struct journal *journal, const struct published_fate *fate, bool *is_known) {
    const struct design_table *table = &journal->design->tables[topic_of(journal, fate)];
    return lazy_is_held(journal->cluster, table->system, table->first_key, fate->group,
                        (int64_t)id_make(ID_MESSAGE, journal->changes[fate->change - 1].number), is_known);
}

uint32_t published_repeats(const struct journal *journal) {
    const struct published published = published_trace(journal);
    uint32_t count = 0;
    for (uint32_t i = 0; i < published.count; i++) {
        count += published.fates[i].handled + published.fates[i].cut > 1;
    }
    free(published.fates);
    return count;
}
