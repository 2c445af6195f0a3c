/* Outcomes of the messages that clients sent to queues and topics: whether each group of consumers received each of
 * them, how often, when and in which order. */
#ifndef SIM_MEASURE_MESSAGES_H
#define SIM_MEASURE_MESSAGES_H

#include "sim/measure/evidence.h"

enum message_state {
    MESSAGE_HANDLED,
    MESSAGE_WAITS,   /* the system still has it, or its outcome; or a consumer is working on it */
    MESSAGE_LOST,    /* it was acknowledged, and is gone */
    MESSAGE_TORN,    /* it was never acknowledged and is gone, but other messages of its transaction were received */
    MESSAGE_UNCLEAR, /* no node could report it */
    MESSAGE_NOT_OWED /* the group joined later, or the message was never acknowledged to its sender */
};

/* The outcome of one message for one group. */
struct message_fate {
    uint32_t sent;     /* index of its send in the history */
    uint32_t group;    /* index */
    uint32_t handled;  /* how often the work on it was completed */
    uint32_t cut;      /* how often a crash interrupted that work, which may still have taken effect */
    uint32_t received; /* how often a consumer got it */
    uint32_t at;       /* index in the history of the first work on it */
    bool is_late;      /* a later message from the same client, for the same key, was handled first */
    uint8_t state;     /* enum message_state */
};

struct message_group {
    uint32_t system; /* the system that keeps the messages */
    uint64_t topic, number;
    uint32_t workload; /* workload of the first consumer in the group that requested messages */
    sim_time since;    /* time of the group's first reply; the system knew the group by then */
    bool is_alone;     /* the topic has no other group */
    uint32_t first;    /* index of its first message; they are in send order */
    uint32_t count;
    uint32_t strangers; /* messages that it handled, but that no client sent, or whose sending certainly failed */
    uint32_t stranger;  /* index in the history of the work on the first such message */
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
};

/* The index in the history of the transaction in which a message was sent; UINT32_MAX: none. */
uint32_t messages_transaction_of(const struct history *history, uint32_t sending);

struct messages messages_trace(const struct evidence *evidence, const struct message_holders *holders);
void messages_free(struct messages *messages);

#endif
