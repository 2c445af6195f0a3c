/* A service that writes orders to its database and announces them with events, and the consumers of the events.
 *
 *   system      key                            value
 *   orders      the order's number             its amount
 *   orders      OUTBOX_LIST + node             rows of the outbox: the events of this node's orders, as a list
 *   orders      OUTBOX_SENT + node             the last of them that was sent; with shared relays, see shared.c
 *   shipments   OUTBOX_SHIPMENTS + the order   its amount, once its event has arrived
 *   shipments   OUTBOX_INBOX + the event       1 once the event has arrived
 *
 * The keys do not overlap, so one store can serve as both systems. An event is a number that refers to its content
 * (node_parts). */
#ifndef MODELS_OUTBOX_OUTBOX_H
#define MODELS_OUTBOX_OUTBOX_H

#include "sim/spacelike.h"

#define OUTBOX_LIST (UINT64_C(1) << 48)
#define OUTBOX_SENT (UINT64_C(2) << 48)
#define OUTBOX_IDS (UINT64_C(3) << 48)
#define OUTBOX_INBOX (UINT64_C(4) << 48)
#define OUTBOX_SHIPMENTS (UINT64_C(5) << 48)
enum { OUTBOX_TOPIC = 1 };

enum outbox_publish { OUTBOX_WRITE_FIRST, OUTBOX_EVENT_FIRST, OUTBOX_POLLED, OUTBOX_CAPTURED };
enum outbox_relays { OUTBOX_PARTITIONED, OUTBOX_LOCKED, OUTBOX_UNLOCKED };
enum outbox_bug { OUTBOX_BUG_NONE, OUTBOX_BUG_O01, OUTBOX_BUG_O02 };

struct outbox_params {
    int32_t publish; /* enum outbox_publish */
    int32_t relays;  /* enum outbox_relays */
    int64_t batch, batches_per_poll, receive_batch;
    sim_time lock_time;
    bool inbox;
    sim_time interval, patience;
    int32_t bug; /* enum outbox_bug */
};

enum { OUTBOX_ORDERS, OUTBOX_EVENTS, OUTBOX_SHIPPED };
enum { OUTBOX_TIMER_RELAY, OUTBOX_TIMER_RECEIVE };
enum { OUTBOX_STREAM_IDS };
enum { OUTBOX_METRIC_DELIVERY, OUTBOX_METRIC_SENT, OUTBOX_METRIC_KNOWN, OUTBOX_METRIC_TAKEN_OVER };

enum { OUTBOX_BATCH_MOST = 1000, OUTBOX_RELAYS_MOST = PARTS_MOST / 2 };

/* Tags of calls. The calls for clients' orders use tags from OUTBOX_TAGS upwards. */
enum {
    OUTBOX_TAG_SENT,     /* reads the last of this node's rows that was sent */
    OUTBOX_TAG_LIST,     /* reads the outbox */
    OUTBOX_TAG_NOTED,    /* records progress */
    OUTBOX_TAG_RECEIVED, /* receives from the queue */
    OUTBOX_TAG_DONE,     /* acknowledges */
    OUTBOX_TAG_SEND = PARTS_MOST,
    OUTBOX_TAG_SHIP = OUTBOX_TAG_SEND + OUTBOX_BATCH_MOST,
    OUTBOX_TAGS = OUTBOX_TAG_SHIP + PARTS_MOST
};

/* A batch of events that are forwarded together. Failed events are forwarded again. */
struct outbox_batch {
    int64_t events[OUTBOX_BATCH_MOST]; /* 0: done */
    uint32_t count, open, done;
};

/* Rows of one node that follow the event `after` (0: from the first), up to the event `last` (0: no limit). */
struct outbox_rows {
    int64_t after, last;
};

struct outbox_order {
    uint64_t id;
    struct request request; /* the client's request */
    uint32_t step;
};

struct outbox {
    struct node_table orders;
    uint64_t last_id;

    /* The relay. */
    struct outbox_batch sending;
    int64_t sent;    /* last event that was sent, or is being sent */
    int64_t batches; /* batches sent since the last pause */
    /* Used if the relay has its own rows. */
    bool knows_sent;
    int64_t list;     /* the outbox, as last read */
    uint32_t version; /* version of the outbox */
    int64_t greatest; /* O02: greatest id that was sent */
    /* Used if the relays share all rows. In that case, `sent` is reset to 0 once the database has recorded it. */
    uint32_t writer;       /* index of the node whose rows the relay looks at */
    uint32_t writers_left; /* writers to visit before the relay pauses, including this one */
    bool is_drained;       /* the last batch contained all of this writer's new rows */
    int64_t taking;        /* last event of the batch that the relay tries to take */
    uint32_t taken_over;   /* events in that batch that another relay had locked */

    /* The consumer. */
    int64_t received; /* messages as the queue delivered them; 0: none */
    struct outbox_batch shipping;
};

const struct outbox_params *outbox_params(const struct node *node);
void outbox_measure(struct node *node, uint32_t metric, int64_t value);
sim_time outbox_deadline(const struct node *node);

/* ---- order.c ---- */
/* Builds an order's event from its `key`, `value` and `clock`. Equal orders have equal events. */
int64_t outbox_event(struct node *node, const struct request *order, int64_t id);
/* Returns the order in an event, with the event's id in `expected`. Sets `*at` to the time of the order, on the
 * client's clock. */
struct operation_part outbox_content(const struct node *node, int64_t event, sim_time *at);
sim_time outbox_age(const struct node *node, int64_t event); /* the true time since its order; only to measure */
struct request outbox_message(int64_t event);                /* builds the request that sends the event to the queue */
void outbox_begin(struct node *node, struct outbox *outbox, const struct request *request);
void outbox_on_order(struct node *node, struct outbox *outbox, struct outbox_order *order, const struct reply *reply);

/* ---- relay.c: from the outbox to the queue ---- */
void outbox_relay(struct node *node, struct outbox *outbox); /* begins, or continues after a pause */
void outbox_on_relay(struct node *node, struct outbox *outbox, const struct reply *reply);
void outbox_send(struct node *node, struct outbox *outbox); /* sends the rest of the batch */
void outbox_pause(struct node *node, struct outbox *outbox);
bool outbox_is_poll_over(const struct node *node,
                         const struct outbox *outbox); /* it has sent all batches that it may */
void outbox_ask_database(struct node *node, struct request question, uint64_t tag);

/* ---- shared.c: several relays on one outbox ---- */
void outbox_look_for_rows(struct node *node);
void outbox_on_rows(struct node *node, struct outbox *outbox, const struct reply *reply);
void outbox_on_batch(struct node *node, struct outbox *outbox); /* called when the whole batch has been sent */

/* ---- inbox.c: from the queue to the shipments ---- */
void outbox_receive(struct node *node, struct outbox *outbox); /* begins, or continues after a pause */
void outbox_on_receive(struct node *node, struct outbox *outbox, const struct reply *reply);

/* ---- batch.c ---- */
/* Stores the events of `list` that follow `after` in `*events`, newest first. The array is allocated in the node's
 * memory. */
size_t outbox_find_rows(struct node *node, int64_t list, int64_t after, int64_t **events);
/* Fills the batch with the oldest of these rows. Returns the last row examined, or `rows.after` if there was none.
 * `*greatest` is the greatest id so far, for O02. */
int64_t outbox_fill(struct node *node, struct outbox_batch *batch, int64_t list, struct outbox_rows rows,
                    int64_t *greatest);
typedef void outbox_pass(struct node *node, int64_t event, uint64_t tag);
void outbox_batch_go(struct node *node, struct outbox_batch *batch, outbox_pass *pass, uint64_t first_tag);
/* Returns true if this was the last reply that the batch waited for. Each event is then either done or has to be
 * forwarded again. */
bool outbox_batch_answered(struct outbox_batch *batch, uint64_t index, bool is_done);
bool outbox_batch_is_done(const struct outbox_batch *batch);

/* ---- parameters.c ---- */
extern const struct parameter outbox_parameters[];
extern const struct claim outbox_claims[];
extern const struct boundary outbox_boundaries[];
extern const struct companion outbox_companions[];
extern const char *const outbox_promises[];
const char *outbox_check_params(const void *params, size_t nodes);
const char *outbox_check_use(const void *params, uint32_t use, const struct model *used);
bool outbox_claim_stands(const struct claim *claim, const void *params, size_t nodes);

extern const struct model outbox_model;

#endif
