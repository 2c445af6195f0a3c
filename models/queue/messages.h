/* Log entries, and the messages between nodes: flat structs; each message begins with a term. */
#ifndef MODELS_QUEUE_MESSAGES_H
#define MODELS_QUEUE_MESSAGES_H

#include "sim/spacelike.h"

enum { MQ_APPEND, MQ_APPENDED, MQ_VOTE, MQ_VOTED, MQ_SNAPSHOT, MQ_LETTER };

/* Sizes on the wire. A message has a header (length, type, sender, receiver, term) and 8 bytes for each further number.
 * An entry adds a fixed overhead to the size of its message. */
enum { MQ_HEADER_BYTES = 24, MQ_NUMBER_BYTES = 8, MQ_ENTRY_BYTES = 56, MQ_PART_BYTES = 16 };

enum mq_kind {
    MQ_SEND,
    MQ_RECEIVE,
    MQ_ACKNOWLEDGE,
    MQ_TICK,  /* advances the log's clock, because a timeout is due */
    MQ_BEGIN, /* the first entry of a leader */
    MQ_CLOSED /* the connection of the consumer `session` is closed */
};

/* An entry of the log. Each carries the time on the log's own clock, which stops while there is no leader: so all
 * copies agree on what is due (RabbitMQ's Ra gives its state machines the leader's time with each command, too). */
struct mq_entry {
    uint64_t term;
    sim_time time;
    uint64_t session, sequence, settled; /* copied from the client's request */
    uint64_t key;
    int64_t value, expected;
    uint64_t home;  /* MQ_SEND: for a dead letter, the queue that it was first sent to; else 0 */
    sim_time until; /* MQ_RECEIVE: when to reply that there are no messages */
    uint32_t value_bytes;
    uint32_t kind; /* enum mq_kind */
};

struct mq_append {
    uint64_t term;
    uint64_t before, term_before; /* index and term of the entry before these */
    uint64_t committed;
    uint64_t count; /* 0: a heartbeat */
    struct mq_entry entries[];
};

struct mq_appended {
    uint64_t term;
    uint64_t is_matching;
    /* On a match: last durable index that equals the leader's log; otherwise: where the logs may match. */
    uint64_t index;
    uint64_t before; /* copied from the message that this replies to */
};

struct mq_vote {
    uint64_t term;
    uint64_t last, last_term;
    uint64_t is_trial; /* a pre-vote, which only asks whether the vote would be granted; one bit of the header */
};

struct mq_voted {
    uint64_t term; /* in a grant: the requested term; in a refusal: the sender's term */
    uint64_t is_granted;
    uint64_t is_trial;
};

struct mq_letter { /* a dead letter, sent to the node that has the dead-letter queue */
    uint64_t term;
    int64_t message;
    uint64_t order, home;
    uint64_t value_bytes;
};

/* A snapshot of a node's whole state after an entry, in one block. It is written to the node's disk, and sent to
 * followers that need entries that are no longer in the log. */
struct mq_image {
    uint64_t term;         /* term of the node that sends or saves it */
    uint64_t first_record; /* on a node's own disk: the first log record after the image */
    uint64_t checksum;     /* checksum of everything after this field */
    uint64_t index, index_term, chain;
    uint64_t value_bytes;
    uint64_t word_count;
    uint64_t words[];
};

#endif
