/* Metrics of messages: how many were lost, duplicated or out of order, and how long they took. For a workload with
 * consumers, they cover the messages that its consumers should get. For a workload without consumers, they cover the
 * messages that it sent. */
#include "sim/base/memory.h"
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

/* Messages that are still waiting count with their current age. Otherwise a backlog that never drains would not
 * show. */
bool value_delivery(const struct query *query, double *value) {
    const struct messages *messages = measures_messages(query->measures);
    const struct operation *operations = query->filter.evidence->history->operations;
    int64_t *ages = memory_new(messages->count, sizeof *ages);
    bool is_by_sender = only_sends(&query->filter);
    uint32_t count = 0;
    double sum = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        if ((fate->handled > 0 || fate->state == MESSAGE_WAITS) && is_chosen(query, messages, fate, is_by_sender)) {
            sim_time until = fate->handled > 0 ? operations[fate->at].completed : query->filter.evidence->ended;
            ages[count++] = until - operations[fate->sent].invoked;
            sum += (double)ages[count - 1];
        }
    }
    if (count > 0) {
        bool is_mean = query->argument == LATENCY_MEAN;
        *value = (is_mean ? sum / count : (double)quantile_of(ages, count, query->argument)) / 1e9;
    }
    free(ages);
    return count > 0;
}
