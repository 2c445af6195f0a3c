/* What the files of the model share. README.md says how they work together. */
#ifndef MODELS_SERVICE_INTERNAL_H
#define MODELS_SERVICE_INTERNAL_H

#include "models/ext/scaling/autoscaler.h"
#include "sim/ext/services/design/journal.h"
#include "sim/ext/services/design/wait_graph.h"

enum { TIMER_WAKE, TIMER_TICK, TIMER_SCALE };

struct server;
struct frame;
struct consumer;

typedef void frame_action(struct server *server, struct frame *frame);
typedef void frame_answer(struct server *server, struct frame *frame, const struct reply *reply);

/* What a request carries from step to step. */
struct carried {
    uint64_t key, id;
    int64_t value;
    int64_t answer; /* what the last read found; 0 if the key was empty */
    uint32_t value_bytes;
    bool has_read, has_found; /* in this frame, or in one inside it */
};

struct frame_queue {
    struct frame *first, *last;
};

/* One execution of a handler, or of the steps of a `background` or a `batch`. */
struct task {
    struct task *next; /* in the queue for a thread, or among the spare tasks */
    enum task_origin origin;
    uint32_t record; /* index in the journal */
    struct step_list steps;
    struct carried carried;    /* at its beginning */
    struct request request;    /* for TASK_CALLED; for TASK_BATCH only its deadline; otherwise zero */
    bool may_have_changed;     /* so a failure is not a definite one */
    struct consumer *consumer; /* for TASK_MESSAGE, with `part` */
    struct operation_part part;
    uint32_t place;                   /* for a consumer that acknowledges in order: the message's index in its reply */
    struct frame_queue members;       /* for TASK_BATCH */
    uint64_t request_key, request_id; /* with which its handler began */
    struct node_table reads;          /* struct last_read, for steps that are `is_remembered` */
};

struct last_read {
    uint64_t key; /* the store's */
    sim_time at;
    uint32_t version;
};

/* A transaction on a SQL database, in its current attempt. */
struct conversation {
    uint32_t number;            /* 0: no statement has been sent */
    bool is_talking;            /* one of its steps has the turn, and those in `waiting` come next */
    bool is_broken, is_aborted; /* a statement has failed; the database has aborted it, so it may run again */
    struct frame_queue waiting;
};

/* A change that a step wants to make. */
struct write {
    const struct design_step *step;
    enum operation_kind kind;
    uint64_t key, id; /* the table's key */
    int64_t value, expected;
    int64_t carried; /* the value that its message, element or change carries; for take: the element */
    uint32_t value_bytes;
    uint32_t version;      /* for OP_CAS: compared instead of `expected`; 0: none */
    struct last_read read; /* for the step `write` */
};

/* A step or a list of steps in progress. Frames form a tree for each task. */
struct frame {
    struct frame *parent;
    struct frame *next; /* in the one queue that it is in: ready, waiting for a connection, or in a batch */
    struct task *task;
    const struct design_step *step; /* NULL: the frame runs `list` */
    struct step_list list;
    struct carried carried;
    uint32_t references;         /* one until it ends, and one for each child that still exists */
    uint32_t begun, open, total; /* children, steps of the list, or elements */
    uint32_t succeeded, restarts;
    enum step_result result;     /* the first result of a child that ends this step */
    bool is_over, is_recovering; /* is_recovering: its `on_error` runs */
    bool is_recovery;            /* it is the `on_error` of its parent */
    bool has_connection, has_turn, is_renewing;

    uint64_t tag;        /* while it waits for a time, a core or a reply */
    frame_action *woken; /* when the time or the work is over */
    frame_action *connected;
    frame_answer *answered, *written;
    sim_time asked_at;
    uint32_t change; /* number of the first change of its operation in flight; 0: none */

    struct write *writes; /* what a transaction has collected */
    uint32_t write_count;
    int64_t *elements; /* for take */
    int64_t passed;    /* for a take with a lock: as in struct tx_elements */
    struct conversation conversation;
    struct carried initial; /* for a transaction that restarts */

    struct step_record record;
    uint32_t record_index;
};

struct connections {
    uint32_t used;
    struct frame_queue waiting;
};

struct open_batch {
    uint64_t step;
    uint32_t count;
    struct frame_queue members;
};

/* One thing that this node consumes. */
struct consumer {
    const struct handler *handler;
    const struct design_table *table;
    uint32_t threads, running;
    bool is_asking; /* a poll or an acknowledgement in order is in flight, or it pauses after a failed one */
    /* For a log or a table's changes: the messages of the last reply, which are acknowledged together. */
    struct delivery {
        struct operation_part part;
        uint64_t lane; /* messages of one lane are handled in order */
        enum { DELIVERY_WAITING, DELIVERY_RUNNING, DELIVERY_PAUSED, DELIVERY_DONE } state;
    } deliveries[PARTS_MOST];
    uint32_t count, done;
    int64_t acknowledged;      /* for a log: the parts of the last acknowledgement */
    uint32_t version;          /* of the list of changes, if the last read found nothing new; otherwise 0 */
    uint32_t acknowledging;    /* for a queue: acknowledgements in flight */
    bool is_closing, has_left; /* for a log: it has asked to leave its group; it has */
    bool is_leaving;           /* that request is in flight */
    node_id from;              /* the node that sent the messages */
};

/* The state of a node. */
struct server {
    struct node *node; /* set again by every handler */
    const struct service_params *params;
    const struct service *service;
    const struct service_design *design;
    struct journal *journal;

    struct frame_queue ready;
    struct waiter {
        struct frame *frame; /* NULL: the slot is free */
        uint32_t next_free;
    } * waiters;
    uint32_t waiter_count, free_waiter; /* free_waiter == waiter_count: none is free */
    struct wake_queue wakes;
    sim_time wakes_at; /* when TIMER_WAKE fires; SIM_NEVER: it is not armed */
    uint64_t last_tag;
    uint32_t frame_count;
    struct frame *spare_frames; /* lists of what has ended, to be used again */
    struct task *spare_tasks;

    uint32_t running, queued; /* tasks of endpoints */
    struct task *first_queued, *last_queued;
    struct connections *pools; /* by dependency */
    struct node_table batches; /* struct open_batch */
    struct consumer *consumers;
    uint32_t consumer_count;
    int64_t *last_ticks;        /* by ticker of the service */
    struct node_table closings; /* transactions that were given up, until the database knows it */
    bool is_stopping;
    bool is_standing_by; /* the autoscaler has stopped this node, or it is still warming up */
};

/* Tags with these bits belong to a consumer or to a connection that is closed, all others to a frame. */
#define TAG_CONSUMER (UINT64_C(1) << 63)
#define TAG_CLOSING (UINT64_C(1) << 62)

/* ---- frame.c ---- */
void frames_push(struct frame_queue *queue, struct frame *frame);
struct frame *frames_pop(struct frame_queue *queue); /* NULL: it is empty */
void frames_run(struct server *server);              /* until all frames wait; every handler ends with it */
void frame_begin_task(struct server *server, struct task *task);
struct frame *frame_add_list(struct server *server, struct frame *parent, struct step_list list);
void frame_add_step(struct server *server, struct frame *parent, uint32_t step);
/* Runs a branch of the step, which ends when the branch does. */
void frame_branch(struct server *server, struct frame *frame, struct step_list list);
void frame_end(struct server *server, struct frame *frame, enum step_result result); /* may free the frame */
void frame_fail(struct server *server, struct frame *frame);
void frame_note_read(struct frame *frame, int64_t found, uint32_t value_bytes);
uint32_t frame_step_index(const struct server *server, const struct frame *frame);

uint64_t frame_wait(struct server *server, struct frame *frame); /* returns its tag */
void frame_stop_waiting(struct server *server, struct frame *frame);
struct frame *frame_take_waiter(struct server *server, uint64_t tag); /* NULL: it no longer waits */
void frame_sleep(struct server *server, struct frame *frame, sim_time time, frame_action *woken);
void server_wake_after(struct server *server, uint64_t tag, sim_time time);
void server_on_wake(struct server *server);

/* ---- flow.c: steps that run other steps, or only take time ---- */
void flow_begin(struct server *server, struct frame *frame);
void flow_child_ended(struct server *server, struct frame *frame, enum step_result result);

/* ---- task.c ---- */
struct task *task_new(struct server *server, enum task_origin origin, uint32_t handler, struct carried carried);
void task_inherit(struct server *server, struct task *task, const struct task *from); /* its request and its reads */
void task_begin(struct server *server, struct task *task);
void task_ended(struct server *server, struct task *task, enum step_result result, const struct carried *carried);
void task_free(struct server *server, struct task *task);
void task_on_request(struct server *server, const struct request *request);
void task_on_tick(struct server *server);

/* ---- pool.c ---- */
/* Calls `connected` once the frame may use its step's dependency; the step fails if no connection comes in time. */
void pool_connect(struct server *server, struct frame *frame, frame_action *connected);
void pool_disconnect(struct server *server, struct frame *frame);

/* ---- call.c ---- */
/* Sends a request to the step's dependency. `answered` gets a successful reply; any other makes the step fail. */
void call_send(struct server *server, struct frame *frame, struct request request, frame_answer *answered);
sim_time call_deadline(const struct server *server, const struct frame *frame); /* that it inherits; 0: none */
void call_on_reply(struct server *server, const struct reply *reply);
void call_begin_step(struct server *server, struct frame *frame);

/* ---- table.c: steps on tables and topics ---- */
const struct design_table *table_of(const struct server *server, const struct design_step *step);
void table_begin_step(struct server *server, struct frame *frame);

/* ---- write.c ---- */
struct frame *write_transaction_of(const struct frame *frame); /* the transaction that collects its writes, or NULL */
/* The value of the frame's key after the writes that its transaction has collected. */
int64_t write_overlay(const struct frame *frame, int64_t stored);
/* Sends the write, or adds it to the frame's transaction. `written` gets a reply whose value is 0 if the write's
 * condition failed. */
void write_one(struct server *server, struct frame *frame, struct write write, frame_answer *written);
void write_restart(struct server *server, struct frame *frame); /* runs the transaction's block again */
void write_commit(struct server *server, struct frame *frame);
uint64_t write_changes_key(const struct service_design *design, const struct handler *consumer, size_t node);

/* ---- conversation.c ---- */
struct frame *conversation_of(const struct frame *frame); /* the transaction whose statement the step is, or NULL */
/* The number of the innermost transaction that waits for the frame, perhaps in a service that called this one; or 0. */
uint32_t conversation_around(const struct frame *frame);
void conversation_take_turn(struct server *server, struct frame *frame, frame_action *connected);
void conversation_end_turn(struct server *server, struct frame *frame);
void conversation_ask(struct server *server, struct frame *frame, struct request request, frame_answer *answered);
void conversation_fail(struct server *server, struct frame *frame, const struct reply *reply);    /* of any statement */
void conversation_end(struct server *server, struct frame *transaction, enum step_result result); /* of its block */
void conversation_on_wake(struct server *server, uint64_t tag);
void conversation_on_closed(struct server *server, const struct reply *reply);

/* ---- list.c ---- */
/* The elements of a list that have not been removed, oldest first, in the node's memory. Returns how many. */
uint32_t list_elements(struct node *node, int64_t list, int64_t **elements);
void list_on_read(struct server *server, struct frame *frame, const struct reply *reply); /* for a take */
void list_taken(struct server *server, struct frame *frame, enum step_result result);     /* its `do` has ended */

/* ---- consume.c and scale.c ---- */
void consume_start(struct server *server);
void consume_all(struct server *server);  /* polls wherever it may */
bool consume_stop(struct server *server); /* true once all have finished their messages, and left their groups */
void consume_on_reply(struct server *server, const struct reply *reply);
void consume_on_wake(struct server *server, uint64_t tag);
void consume_task_ended(struct server *server, const struct task *task, bool has_succeeded);
void scale_consumers(struct server *server); /* at the start, and when TIMER_SCALE fires */
struct scaling_rule consumers_rule(const struct service_params *params);

#endif
