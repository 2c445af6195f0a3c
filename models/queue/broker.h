/* The replicated state of a broker: queues, their messages, and the consumers that wait for them. It is the same on all
 * copies, since it depends only on the log: no part of it may depend on the node that holds it.
 *
 * All of it is in tables whose entries hold no pointers, but refer to each other by key. So a table can be saved, sent
 * and restored unchanged. */
#ifndef MODELS_QUEUE_BROKER_H
#define MODELS_QUEUE_BROKER_H

#include "models/queue/messages.h"

/* A link in a list of entries of one table. Keys order the entries by age: lower keys are older. */
struct mq_link {
    uint64_t id;
    uint64_t before, after; /* 0: none */
};

struct mq_list {
    uint64_t first, last; /* 0: empty */
    uint64_t count;
};

enum mq_place {
    MQ_READY,     /* available to consumers */
    MQ_DELAYED,   /* not yet due */
    MQ_UNDER_WAY, /* delivered, but not acknowledged */
    MQ_BEHIND     /* blocked by an unfinished earlier message with the same order key */
};

struct mq_message {
    struct mq_link link;
    uint64_t queue;
    uint64_t home;   /* the queue that it was first sent to; a dead letter is in another one */
    int64_t value;   /* the message itself */
    uint64_t order;  /* messages with the same nonzero value stay in order */
    sim_time sent;   /* send time; all times are on the log's clock */
    sim_time due;    /* when a delayed message, or one in flight, becomes available */
    uint64_t holder; /* session that a message in flight was delivered to */
    uint32_t value_bytes;
    uint16_t deliveries;
    uint8_t place; /* enum mq_place */
    uint8_t is_urgent;
};

/* A queue, or the messages of a topic that one group of subscribers has yet to get. */
struct mq_queue {
    uint64_t id; /* computed from key and group */
    uint64_t key, group;
    uint64_t next;           /* in a topic: id of the next group's queue; 0: none */
    struct mq_list ready[2]; /* by is_urgent */
    struct mq_list delayed, under_way, polls;
    uint64_t behind;  /* messages blocked by an earlier one with the same order key */
    sim_time seen_at; /* when a consumer of the group last polled */
};

/* A consumer that is waiting for messages. */
struct mq_poll {
    struct mq_link link; /* link.id is the index of the poll's log entry */
    uint64_t session, sequence;
    uint64_t most;
    sim_time until;
};

/* Messages of one queue that stay in order: only the first of them is in a list of the queue. */
struct mq_order {
    uint64_t id;
    struct mq_list behind;
};

struct mq_count {
    uint64_t id;
    uint64_t count;
};

enum { MQ_MESSAGES, MQ_QUEUES, MQ_POLLS, MQ_ORDERS, MQ_HELD, MQ_KEPT, MQ_TABLES };

struct mq_broker {
    struct node_table tables[MQ_TABLES]; /* MQ_HELD: unacknowledged messages of a session at a queue; MQ_KEPT: copies of
                                            a message, by the queue that it was sent to */
    struct stored_state clients;         /* the clients' sessions */
    sim_time time;
    uint64_t last_id; /* the last message id */
};

/* ---- list.c ---- */
void mq_list_push(const struct node_table *table, struct mq_list *list, struct mq_link *link);
void mq_list_insert(const struct node_table *table, struct mq_list *list, struct mq_link *link); /* by age */
void mq_list_remove(const struct node_table *table, struct mq_list *list, struct mq_link *link);

/* ---- image.c ---- */
struct mq_image *mq_save(struct node *node, const struct mq_broker *broker); /* the image is not sealed yet */
void mq_seal(struct mq_image *image);
size_t mq_image_bytes(const struct mq_image *image);
/* False if the image is damaged. */
bool mq_load(struct node *node, struct mq_broker *broker, const struct mq_image *image, size_t bytes);

#endif
