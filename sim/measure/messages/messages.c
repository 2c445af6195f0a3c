#include "sim/measure/messages/messages.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/measure/messages/derived_messages.h"

#include <stdlib.h>

/* ---- Senders and consumers ---- */

struct sending {
    uint32_t system, operation;
    uint64_t topic;
    int64_t message;
};

struct tracing {
    const struct evidence *evidence;
    struct messages messages;
    struct sending *sendings; /* ordered by system, topic and message, because clients number their messages */
    uint32_t sending_count;
    struct derived_messages made;
};

static const struct operation *operation_at(const struct tracing *tracing, uint32_t number) {
    return &tracing->evidence->history->operations[number];
}

static int compare_sendings(const void *a, const void *b) {
    const struct sending *one = a, *other = b;
    int order = compare_then(compare_unsigned(one->system, other->system), compare_unsigned(one->topic, other->topic));
    return compare_then(order, compare_signed(one->message, other->message));
}

static void collect_sendings(struct tracing *tracing) {
    const struct history *history = tracing->evidence->history;
    tracing->sendings = memory_new(history->count, sizeof *tracing->sendings);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->kind == OP_SEND) {
            tracing->sendings[tracing->sending_count++] = (struct sending){
                evidence_keeper_of(tracing->evidence, operation->workload), i, operation->key, operation->value};
        }
    }
    if (tracing->sending_count > 0) {
        qsort(tracing->sendings, tracing->sending_count, sizeof *tracing->sendings, compare_sendings);
    }
}

/* The index of the topic's first send, or the index where it would be. */
static uint32_t find_topic(const struct tracing *tracing, uint32_t system, uint64_t topic) {
    struct sending wanted = {.system = system, .topic = topic, .message = INT64_MIN};
    uint32_t low = 0, high = tracing->sending_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (compare_sendings(&tracing->sendings[middle], &wanted) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static struct message_group *group_of(struct tracing *tracing, const struct operation *operation) {
    struct messages *messages = &tracing->messages;
    uint32_t system = evidence_keeper_of(tracing->evidence, operation->workload);
    bool is_alone = true;
    for (uint32_t i = 0; i < messages->group_count; i++) {
        struct message_group *group = &messages->groups[i];
        if (group->system == system && group->topic == operation->key) {
            if (group->number == (uint64_t)operation->expected) {
                return group;
            }
            group->is_alone = is_alone = false;
        }
    }
    messages->groups =
        memory_reserve(messages->groups, messages->group_count, &messages->group_capacity, sizeof *messages->groups);
    struct message_group *group = &messages->groups[messages->group_count++];
    *group = (struct message_group){.system = system,
                                    .topic = operation->key,
                                    .number = (uint64_t)operation->expected,
                                    .workload = operation->workload,
                                    .since = SIM_NEVER,
                                    .is_alone = is_alone};
    return group;
}

static void collect_groups(struct tracing *tracing) {
    const struct history *history = tracing->evidence->history;
    struct messages *messages = &tracing->messages;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->kind == OP_RECEIVE) {
            struct message_group *group = group_of(tracing, operation);
            bool is_earlier = operation->outcome == OUTCOME_OK && operation->completed < group->since;
            group->since = is_earlier ? operation->completed : group->since;
        }
    }
    for (uint32_t g = 0; g < messages->group_count; g++) {
        struct message_group *group = &messages->groups[g];
        uint32_t from = find_topic(tracing, group->system, group->topic);
        group->first = messages->count;
        for (uint32_t i = from; i < tracing->sending_count && tracing->sendings[i].system == group->system &&
                                tracing->sendings[i].topic == group->topic;
             i++) {
            messages->fates =
                memory_reserve(messages->fates, messages->count, &messages->capacity, sizeof *messages->fates);
            messages->fates[messages->count++] =
                (struct message_fate){.sent = tracing->sendings[i].operation, .group = g, .state = MESSAGE_NOT_OWED};
        }
        group->count = messages->count - group->first;
    }
}

/* ---- Work of consumers ---- */

static struct message_fate *find_fate(const struct tracing *tracing, const struct message_group *group,
                                      int64_t wanted) {
    uint32_t low = group->first, high = group->first + group->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        int64_t message = operation_at(tracing, tracing->messages.fates[middle].sent)->value;
        if (message == wanted) {
            return &tracing->messages.fates[middle];
        }
        if (message < wanted) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return NULL;
}

static void note_work(struct tracing *tracing) {
    const struct history *history = tracing->evidence->history;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *work = &history->operations[i];
        if (work->kind != OP_HANDLE) {
            continue;
        }
        struct message_fate *fate = find_fate(tracing, group_of(tracing, work), work->value);
        if (fate != NULL) {
            fate->received++;
        }
        if (fate == NULL || operation_at(tracing, fate->sent)->outcome == OUTCOME_FAIL) {
            struct message_group *group = group_of(tracing, work);
            group->stranger = group->strangers++ == 0 ? i : group->stranger;
            continue;
        }
        if (work->outcome == OUTCOME_OK) {
            bool is_first = fate->handled == 0 || work->completed < operation_at(tracing, fate->at)->completed;
            fate->at = is_first ? i : fate->at;
            fate->handled++;
            fate->state = MESSAGE_HANDLED;
        } else if (work->outcome == OUTCOME_INFO && work->completed != SIM_NEVER) {
            fate->cut++;
        } else if (work->outcome == OUTCOME_INFO && fate->handled == 0) {
            fate->state = MESSAGE_WAITS;
        }
    }
}

/* ---- Outcomes that consumers sent ---- */

static bool was_received(const struct tracing *tracing, uint32_t system, const struct operation *sent) {
    for (uint32_t g = 0; g < tracing->messages.group_count; g++) {
        const struct message_group *group = &tracing->messages.groups[g];
        const struct message_fate *fate =
            group->system == system && group->topic == sent->key ? find_fate(tracing, group, sent->value) : NULL;
        if (fate != NULL && fate->received > 0) {
            return true;
        }
    }
    return false;
}

/* Interrupted work took effect if its outcome exists anywhere. */
static void resolve_cuts(struct tracing *tracing, const struct message_holders *holders) {
    const struct history *history = tracing->evidence->history;
    for (uint32_t i = 0; i < history->count && tracing->made.count > 0; i++) {
        const struct operation *work = &history->operations[i];
        bool is_cut = work->kind == OP_HANDLE && work->outcome == OUTCOME_INFO && work->completed != SIM_NEVER;
        const struct operation *made = is_cut ? derived_messages_find(&tracing->made, history, i) : NULL;
        const struct message_group *group = made != NULL ? group_of(tracing, work) : NULL;
        struct message_fate *fate = group != NULL ? find_fate(tracing, group, work->value) : NULL;
        bool is_known = true;
        if (fate == NULL || fate->cut == 0) {
            continue;
        }
        if (was_received(tracing, group->system, made)) {
            fate->at = fate->handled == 0 ? i : fate->at;
            fate->handled++;
            fate->cut--;
            fate->state = MESSAGE_HANDLED;
        } else if (holders->has(holders->context, group->system, made->key, 0, made->value, &is_known)) {
            fate->state = fate->state == MESSAGE_NOT_OWED ? MESSAGE_WAITS : fate->state;
        } else if (is_known) {
            fate->cut--;
        } else {
            fate->state = fate->state == MESSAGE_NOT_OWED ? MESSAGE_UNCLEAR : fate->state;
        }
    }
}

/* ---- Order ---- */

/* Messages with the same path, in the order in which they were handled. */
struct step {
    uint32_t group, process;
    int64_t key;
    sim_time handled;
    uint32_t fate;
};

static int compare_steps(const void *a, const void *b) {
    const struct step *one = a, *other = b;
    if (one->group != other->group) {
        return one->group < other->group ? -1 : 1;
    }
    if (one->process != other->process) {
        return one->process < other->process ? -1 : 1;
    }
    if (one->key != other->key) {
        return one->key < other->key ? -1 : 1;
    }
    if (one->handled != other->handled) {
        return one->handled < other->handled ? -1 : 1;
    }
    return one->fate < other->fate ? -1 : 1;
}

/* Finds messages handled out of order. Two messages that were in flight at the same time may arrive in any order, and a
 * message without a reply may stay in flight for a long time. It is unknown when interrupted work took effect. An
 * outcome may also take effect some time before its consumer gets the reply. */
static void find_late(struct tracing *tracing) {
    struct messages *messages = &tracing->messages;
    struct step *steps = memory_new(messages->count, sizeof *steps);
    uint32_t count = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        const struct operation *sent = operation_at(tracing, fate->sent);
        if (fate->handled > 0 && operation_at(tracing, fate->at)->outcome == OUTCOME_OK) {
            const struct operation *work = operation_at(tracing, fate->at);
            sim_time handled = derived_messages_find(&tracing->made, tracing->evidence->history, fate->at) != NULL
                                   ? work->invoked
                                   : work->completed;
            steps[count++] = (struct step){fate->group, sent->process, sent->expected, handled, i};
        }
    }
    if (count > 0) {
        qsort(steps, count, sizeof *steps, compare_steps);
    }
    sim_time newest = -1; /* latest time at which any earlier message was sent */
    for (uint32_t i = 0; i < count; i++) {
        struct message_fate *fate = &messages->fates[steps[i].fate];
        const struct operation *sent = operation_at(tracing, fate->sent);
        bool is_new_way = i == 0 || steps[i].group != steps[i - 1].group || steps[i].process != steps[i - 1].process ||
                          steps[i].key != steps[i - 1].key;
        newest = is_new_way ? -1 : newest;
        fate->is_late = sent->outcome == OUTCOME_OK && newest > sent->completed;
        newest = sent->invoked > newest ? sent->invoked : newest;
    }
    free(steps);
}

/* ---- Remaining messages ---- */

/* Whether only part of a transaction arrived. Its messages are neighbours, both in the history and in a group's
 * list. */
static bool is_torn(const struct tracing *tracing, const struct message_fate *fate) {
    const struct message_group *group = &tracing->messages.groups[fate->group];
    const struct message_fate *first = &tracing->messages.fates[group->first], *end = first + group->count;
    uint32_t transaction = messages_transaction_of(tracing->evidence->history, fate->sent);
    bool is_received = false;
    for (int step = -1; step <= 1 && transaction != UINT32_MAX; step += 2) {
        for (const struct message_fate *other = fate + step;
             other >= first && other < end &&
             messages_transaction_of(tracing->evidence->history, other->sent) == transaction;
             other += step) {
            is_received = is_received || other->received > 0;
        }
    }
    return is_received;
}

/* Whether the group should get the message. If there are several groups, each should get only the messages sent since
 * the system first knew the group. */
static bool is_owed(const struct tracing *tracing, const struct message_fate *fate) {
    const struct message_group *group = &tracing->messages.groups[fate->group];
    const struct operation *sent = operation_at(tracing, fate->sent);
    return (group->is_alone || sent->invoked > group->since) &&
           (sent->outcome == OUTCOME_OK ||
            (sent->outcome == OUTCOME_INFO && fate->received == 0 && is_torn(tracing, fate)));
}

static void look_for_rest(struct tracing *tracing, const struct message_holders *holders) {
    struct messages *messages = &tracing->messages;
    for (uint32_t i = 0; i < messages->count; i++) {
        struct message_fate *fate = &messages->fates[i];
        const struct message_group *group = &messages->groups[fate->group];
        const struct operation *sent = operation_at(tracing, fate->sent);
        bool is_known = true;
        if (fate->state == MESSAGE_NOT_OWED && is_owed(tracing, fate)) {
            bool is_there =
                holders->has(holders->context, group->system, group->topic, group->number, sent->value, &is_known) ||
                (holders->is_under_way != nullptr && holders->is_under_way(holders->context, sent));
            fate->state = is_there                      ? MESSAGE_WAITS
                          : !is_known                   ? MESSAGE_UNCLEAR
                          : sent->outcome == OUTCOME_OK ? MESSAGE_LOST
                                                        : MESSAGE_TORN;
        }
    }
}

uint32_t messages_transaction_of(const struct history *history, uint32_t sending) {
    const struct operation *sent = &history->operations[sending], *before = sent;
    while (before > history->operations && before->kind == OP_SEND && before->process == sent->process &&
           before->invoked == sent->invoked) {
        before--;
    }
    bool is_in_one =
        before->kind == OP_TRANSACTION && before->process == sent->process && before->invoked == sent->invoked;
    return is_in_one ? (uint32_t)(before - history->operations) : UINT32_MAX;
}

struct messages messages_trace(const struct evidence *evidence, const struct message_holders *holders) {
    struct tracing tracing = {.evidence = evidence};
    collect_sendings(&tracing);
    collect_groups(&tracing);
    note_work(&tracing);
    tracing.made = derived_messages_collect(evidence->history);
    resolve_cuts(&tracing, holders);
    find_late(&tracing);
    look_for_rest(&tracing, holders);
    free(tracing.sendings);
    free(tracing.made.items);
    return tracing.messages;
}

void messages_free(struct messages *messages) {
    free(messages->fates);
    free(messages->groups);
    *messages = (struct messages){0};
}
