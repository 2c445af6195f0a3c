/* Outcomes of the messages that clients sent to queues and topics: whether each group of consumers received each of
 * them, how often, when and in which order. */
#ifndef SIM_MEASURE_MESSAGES_MESSAGES_H
#define SIM_MEASURE_MESSAGES_MESSAGES_H

#include "sim/measure/evidence.h"

enum message_state {
    MESSAGE_HANDLED,
    MESSAGE_WAITS, /* the system still has the message or its outcome, or a consumer is working on the message */
    MESSAGE_LOST,  /* the message was acknowledged, and is gone */
    /* The message was never acknowledged and is gone, but other messages of its transaction were received. */
    MESSAGE_TORN,
    MESSAGE_UNCLEAR, /* no node could report it */
    MESSAGE_NOT_OWED /* the group joined later, or the message was never acknowledged to its sender */
};

/* The outcome of one message for one group. */
struct message_fate {
    uint32_t sent;     /* index in the history of the operation that sent the message */
    uint32_t group;    /* index */
    uint32_t handled;  /* how often a consumer completed the work on the message */
    uint32_t cut;      /* how often a crash interrupted the work; interrupted work may still have taken effect */
    uint32_t received; /* how often a consumer received the message */
    uint32_t at;       /* index in the history of the first work on the message */
    bool is_late;      /* a later message from the same client, for the same key, was handled first */
    uint8_t state;     /* enum message_state */
};

struct message_group {
    uint32_t system; /* the system that keeps the messages */
    uint64_t topic, number;
    uint32_t workload; /* workload of the first consumer in the group that requested messages */
    sim_time since;    /* time of the group's first reply; the system knew the group by then */
    bool is_alone;     /* the topic has no other group */
    uint32_t first;    /* index of the group's first message; messages are in the order in which they were sent */
    uint32_t count;
    /* Number of messages that the group handled, but that no client sent, or whose sending certainly failed. */
    uint32_t strangers;
    uint32_t stranger; /* index in the history of the work on the first message counted in `strangers` */
};

struct messages {
    struct message_fate *fates;
    uint32_t count, capacity;
    struct message_group *groups;
    uint32_t group_count, group_capacity;
};

/* Whether the system still has the message for the group. `*is_known` is false if that is unknown. */
struct message_holders {
    const void *context;
    bool (*has)(const void *context, uint32_t system, uint64_t topic, uint64_t group, int64_t message, bool *is_known);
    /* Whether what a node sent when it acknowledged this operation may not have arrived yet. May be nullptr. */
    bool (*is_under_way)(const void *context, const struct operation *sent);
};

/* The index in the history of the transaction in which a message was sent; UINT32_MAX: none. */
uint32_t messages_transaction_of(const struct history *history, uint32_t sending);

struct messages messages_trace(const struct evidence *evidence, const struct message_holders *holders);
void messages_free(struct messages *messages);

#endif
