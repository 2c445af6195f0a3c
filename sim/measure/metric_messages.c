/* Metrics of messages: how many were lost, duplicated or out of order, and how long they took. For a workload with
 * consumers, they cover the messages that its consumers should get. For a workload without consumers, they cover the
 * messages that it sent. The times of delivery for the whole run also cover the messages that services publish. */
#include "sim/base/memory.h"
#include "sim/design/journal.h"
#include "sim/measure/value.h"

#include <stdlib.h>

static bool only_sends(const struct filter *filter) {
    struct filter received = {filter->evidence, NULL, OP_RECEIVE, filter->workload, FILTER_ANY};
    return filter->workload == FILTER_ANY || !filter_occurs(&received);
}

static bool is_chosen(const struct query *query, const struct messages *messages, const struct message_fate *fate,
                      bool is_by_sender) {
    struct filter filter = query->filter;
    if (!is_by_sender) {
        filter.workload = FILTER_ANY;
    }
    return filter_matches_operation(&filter, fate->sent) &&
           (is_by_sender || messages->groups[fate->group].workload == query->filter.workload);
}

static bool is_counted(const struct query *query, const struct message_fate *fate, const struct operation *sent) {
    switch (query->argument) {
    case MESSAGES_LOST:
        return fate->state == MESSAGE_LOST;
    case MESSAGES_DOUBLED:
        return fate->handled > 1;
    case MESSAGES_BEGUN_AGAIN:
        return fate->cut > 0 && fate->handled + fate->cut > 1;
    case MESSAGES_REORDERED:
        return fate->is_late;
    case MESSAGES_WAITING:
        return fate->state == MESSAGE_WAITS;
    default:
        return sent->outcome == OUTCOME_OK;
    }
}

bool value_messages(const struct query *query, double *value) {
    const struct messages *messages = measures_messages(query->measures);
    bool is_by_sender = only_sends(&query->filter);
    uint32_t count = 0, wanted = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        if (is_chosen(query, messages, fate, is_by_sender)) {
            count++;
            wanted += is_counted(query, fate, &query->filter.evidence->history->operations[fate->sent]);
        }
    }
    *value = wanted;
    return count > 0;
}

struct ages {
    int64_t *items;
    uint32_t count, capacity;
    double sum;
};

static void add_age(struct ages *ages, int64_t age) {
    ages->items = memory_reserve(ages->items, ages->count, &ages->capacity, sizeof *ages->items);
    ages->items[ages->count++] = age;
    ages->sum += (double)age;
}

static void add_of_workloads(const struct query *query, struct ages *ages) {
    const struct messages *messages = measures_messages(query->measures);
    const struct operation *operations = query->filter.evidence->history->operations;
    bool is_by_sender = only_sends(&query->filter);
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        if ((fate->handled > 0 || fate->state == MESSAGE_WAITS) && is_chosen(query, messages, fate, is_by_sender)) {
            sim_time until = fate->handled > 0 ? operations[fate->at].completed : query->filter.evidence->ended;
            add_age(ages, until - operations[fate->sent].invoked);
        }
    }
}

/* The messages of one topic, for the consumer of this rank, or for all its consumers if they compete. */
static void add_of_topic(const struct query *query, uint32_t table, uint32_t rank, struct ages *ages) {
    const struct journal *journal = journal_of(query->measures->cluster);
    const struct service_design *design = journal->design;
    sim_time *handled = memory_new(journal->change_count + 1, sizeof *handled); /* by number of the change; 0: never */
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        bool is_done = task->result == RESULT_DONE || task->result == RESULT_OK || task->result == RESULT_REJECTED;
        bool is_its = !design->tables[table].has_groups || design->handlers[task->handler].rank == rank;
        if (task->origin == TASK_MESSAGE && is_done && is_its &&
            (handled[task->cause] == 0 || task->ended < handled[task->cause])) {
            handled[task->cause] = task->ended;
        }
    }
    for (uint32_t i = 0; i < journal->change_count; i++) {
        const struct change_record *change = &journal->changes[i];
        if (design->steps[change->step].table == table && change->applied != SIM_NEVER &&
            window_has(query->filter.window, change->sent)) {
            add_age(ages, (handled[i + 1] != 0 ? handled[i + 1] : query->filter.evidence->ended) - change->sent);
        }
    }
    free(handled);
}

static void add_of_services(const struct query *query, struct ages *ages) {
    const struct journal *journal = journal_of(query->measures->cluster);
    for (uint32_t i = 0; journal != NULL && i < journal->design->table_count; i++) {
        const struct design_table *table = &journal->design->tables[i];
        bool is_wanted =
            table->kind == TABLE_TOPIC && (query->filter.system == FILTER_ANY || query->filter.system == table->system);
        for (uint32_t rank = 0; is_wanted && rank < table->consumer_count && (rank == 0 || table->has_groups); rank++) {
            add_of_topic(query, i, rank, ages);
        }
    }
}

/* Messages that are still waiting count with their current age. Otherwise a backlog that never drains would not
 * show. */
bool value_delivery(const struct query *query, double *value) {
    struct ages ages = {0};
    add_of_workloads(query, &ages);
    if (query->filter.workload == FILTER_ANY) {
        add_of_services(query, &ages);
    }
    if (ages.count > 0) {
        bool is_mean = query->argument == LATENCY_MEAN;
        *value = (is_mean ? ages.sum / ages.count : (double)quantile_of(ages.items, ages.count, query->argument)) / 1e9;
    }
    free(ages.items);
    return ages.count > 0;
}
