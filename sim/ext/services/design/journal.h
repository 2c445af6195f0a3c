/* The journal of a run with services: what their handlers did, and which effects that had. It is their history.
 *
 * Handlers report to it, and stores report the operations that they apply (node_applied). Metrics, checks, stories and
 * hunts read it. It lives in the world's state, outside all nodes, so it survives crashes and is part of snapshots.
 * Times are true times.
 *
 * If only a share of the keys is judged (sim/load/judged.h), the arrays of steps and changes have only the records of
 * judged requests and keys; in a lean run, so has that of tasks. The model does not notice that: it finds its records
 * through journal_task and journal_change. */
#ifndef SIM_EXT_SERVICES_DESIGN_JOURNAL_H
#define SIM_EXT_SERVICES_DESIGN_JOURNAL_H

#include "sim/ext/services/design/design.h"

struct cluster;
struct load;

enum task_origin { TASK_CALLED, TASK_TICK, TASK_MESSAGE, TASK_BACKGROUND, TASK_BATCH };

/* One execution of a handler, or of the steps of a `background` or a `batch`. A retry is another task. */
struct task_record {
    uint64_t id, key; /* id 0: a health check, or a message that no service sent */
    int64_t answer;
    sim_time arrived, began, ended; /* `began`: it got a thread. SIM_NEVER: not yet */
    uint32_t handler;
    node_id node;
    uint32_t cause; /* for TASK_MESSAGE: the index of the change that it handles, plus 1; 0: unknown */
    uint8_t origin; /* enum task_origin */
    uint8_t result; /* enum step_result */
    bool is_busy;   /* some of its steps still run, perhaps after it has answered */
    bool is_judged; /* otherwise the journal has none of its steps and changes */
};

/* One execution of a step. */
struct step_record {
    uint64_t id, key;
    int64_t value;         /* the request's value at its beginning; for a read that has ended: what it found, or 0 */
    sim_time began, ended; /* SIM_NEVER: not yet */
    sim_time pool_wait;    /* the part of its time in which it waited for a connection */
    uint32_t step, task;
    uint32_t parent; /* if steps are kept: the record of the step in the same task that it is inside, or DESIGN_NONE */
    node_id node;
    uint8_t result; /* enum step_result */
    bool got_no_connection;
    uint8_t reason; /* enum reply_reason, if its call has failed */
};

/* What a step asked a table, topic or provider to do. It is an effect once it is applied. Changes are numbered from 1.
 * A message, an element of a list and an entry in a table's changes are stored as the number of their change. */
struct change_record {
    uint64_t id, key;
    int64_t value;          /* the request's value; 0 for a deletion */
    sim_time sent, applied; /* SIM_NEVER: not known to be applied */
    /* For a `write`: when its request got the last read of this key (0: never), and the version that this found. */
    sim_time read_at;
    uint32_t read_version;
    uint32_t version; /* the key's, after the operation. Versions are 0 if the store does not tell them */
    uint32_t number;
    uint32_t step, task;
    node_id applier;
    uint32_t applier_boots;
    uint32_t handled;  /* bit 1 << rank for each consumer that has finished with it; for a list: 1 once it is taken */
    uint16_t times;    /* how often it was applied: a store that does not recognise retries applies each of them */
    uint8_t together;  /* for the first change of an operation: how many changes the operation has */
    uint8_t operation; /* enum operation_kind of that operation */
    bool is_refused;   /* it was certainly not applied: the call failed, or its condition did */
};

enum sample_kind {
    SAMPLE_POOL_WAIT, /* `subject` is journal_pool(system, use) */
    SAMPLE_READ,      /* `subject` is a table that has answered a read with success */
    SAMPLE_WRITE,     /* the same for a change, a message or a call */
    SAMPLE_BACKLOG,   /* `subject` is a table; `value` is what its slowest consumer has not finished, from now on */
    SAMPLE_CONSUMERS  /* `subject` is a system that scales; `value` is its consuming nodes, from now on */
};

struct journal_sample {
    sim_time at;
    int64_t value;
    uint32_t kind, subject;
};

static inline uint32_t journal_pool(uint32_t system, uint32_t use) {
    return system << 16 | use;
}

/* A consumer's poll of a topic, or its acknowledgement, that has ended with a reply or a timeout. */
struct exchange_record {
    sim_time began, ended;
    uint8_t kind; /* OP_RECEIVE or OP_ACKNOWLEDGE */
    bool is_ok;
};

/* A transaction, or a statement outside any, that waits for a lock or holds it. */
struct lock_party {
    uint64_t id;
    uint32_t handler;
    uint32_t record; /* of the step `transaction`, or DESIGN_NONE */
};

/* A statement that had to wait for a row. Others may have had the row in between, if they came earlier. */
struct lock_wait {
    struct lock_party waiter, holder;
    uint64_t key;          /* the table's */
    sim_time began, ended; /* SIM_NEVER: not yet */
    uint32_t table;
    node_id node;    /* the database's */
    uint8_t outcome; /* enum lock_event */
};

/* A transaction that waited in a cycle. */
struct deadlock_record {
    uint64_t id, holder_id; /* 0: unknown */
    uint64_t key;           /* the table's */
    sim_time at;
    uint32_t table, holder_table; /* what each of them waited for; the second may be DESIGN_NONE */
    node_id node;                 /* the database's */
    bool is_hidden;               /* the cycle passes through a service, so no database sees it */
};

/* A batch has an id of its own. Its effects count for each member. */
struct batch_member {
    uint64_t batch, member;
};

/* Called when a step begins, and again when it has ended, but not if its node crashes. It runs inside the node's
 * handler, so it may schedule events, but must not crash the node itself. */
typedef void (*step_observer)(void *context, const struct step_record *step);

struct journal {
    const struct service_design *design;
    struct cluster *cluster;
    struct task_record *tasks;         /* by arrival */
    struct step_record *steps;         /* by beginning; only if `keeps_steps` */
    struct change_record *changes;     /* by the time at which they were sent */
    struct journal_sample *samples;    /* by time */
    struct batch_member *members;      /* by batch */
    struct exchange_record *exchanges; /* by end */
    struct task_record *unjudged;      /* the tasks that are not in `tasks`, once they are no longer busy */
    struct lock_wait *lock_waits;      /* by beginning; only if `keeps_steps` */
    struct deadlock_record *deadlocks; /* by time */
    uint32_t lock_wait_count, deadlock_count;
    uint32_t task_count, step_count, change_count, sample_count, member_count, exchange_count, unjudged_count;
    uint32_t last_change; /* its number */
    bool *is_watched; /* by table: its store reports what it applies, so a change without a report was not applied */
    bool keeps_steps; /* may be set before the run starts */
    step_observer observer; /* may be set at any time; NULL: none */
    void *observer_context;
    struct wait_graph *waits;
    struct journal_state *state; /* private */
};

struct journal *journal_new(struct cluster *cluster, const struct service_design *design); /* before cluster_start */
struct journal *journal_of(const struct cluster *cluster); /* NULL: the run has no services */

void journal_judge_like(struct journal *journal, const struct load *load, bool is_lean); /* before cluster_start */
/* Whether the journal has all records of the request with this id, or all changes of this key. */
bool journal_judges(const struct journal *journal, uint64_t id_or_key);
/* The tasks that are not in `tasks` and are still busy, among others that are not busy. */
const struct task_record *journal_passing_tasks(const struct journal *journal, uint32_t *count);

/* ---- For the model ---- */

struct journal *journal_at(const struct node *node);
sim_time journal_now(const struct journal *journal);
/* The service's settings as they are now, which a branch may have changed. The design has those of the start. */
const struct system_config *journal_system(const struct journal *journal, const struct service *service);
bool journal_hides_deadline(const struct journal *journal, const struct service *service, uint32_t use);

uint32_t journal_add_task(struct journal *journal, struct task_record task); /* sets its times; returns its record */
struct task_record *journal_task(const struct journal *journal, uint32_t record); /* valid until the next is added */
void journal_set_cause(struct journal *journal, uint32_t record, uint32_t change);
void journal_free_task(struct journal *journal, uint32_t record); /* all its steps have ended */
/* `step` is the model's own copy. Returns the index for journal_end_step. */
uint32_t journal_begin_step(struct journal *journal, struct step_record *step);
/* True: a fault strikes the node after this step, so the task must not go on at this instant. */
bool journal_end_step(struct journal *journal, uint32_t index, struct step_record *step);
/* A `read` has its reply. Another task of the request may write the key later. */
void journal_note_read(struct journal *journal, const struct design_step *step, uint64_t id, uint64_t key,
                       uint32_t version);
uint32_t journal_add_change(struct journal *journal, struct change_record change); /* returns its number */
struct change_record *journal_change(const struct journal *journal,
                                     uint32_t number); /* valid until the next is added */
/* The change that a stored value stands for; NULL: none. */
const struct change_record *journal_content(const struct journal *journal, int64_t value);
/* A node has replied to an operation with an effect, with success. */
void journal_note_success(struct journal *journal, node_id node, const struct request *request, int64_t result);
void journal_refuse(struct journal *journal, uint32_t change); /* the operation that begins with this change failed */
void journal_receive(struct journal *journal, uint32_t change, node_id from); /* which proves that it was applied */
void journal_handle(struct journal *journal, uint32_t change, uint32_t rank);
int64_t journal_backlog(const struct journal *journal, uint32_t table, uint32_t rank);
void journal_add_sample(struct journal *journal, enum sample_kind kind, uint32_t subject, int64_t value);
void journal_add_exchange(struct journal *journal, enum operation_kind kind, sim_time took, bool is_ok);
uint64_t journal_new_batch(struct journal *journal); /* returns its id */
/* Returns its number, from 1. `record` is what journal_begin_step has returned for the step. */
uint32_t journal_new_transaction(struct journal *journal, uint32_t record);
void journal_add_member(struct journal *journal, uint64_t batch, uint64_t member);
uint32_t journal_count_loop(struct journal *journal, uint64_t id); /* how often it was called for this id */
bool journal_drain(struct node *node); /* the node refuses new requests; true once it has answered the others */
/* Ends the run, because the design has exceeded a limit. The check "no-exits" shows the sentence. */
void journal_stop(struct journal *journal, struct node *node, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Each step has its own draws, which all nodes share: its n-th execution gets the same numbers in every variant. */
uint64_t journal_draw_key(struct journal *journal, uint32_t step);
uint64_t journal_named_key(struct journal *journal, uint32_t step, uint64_t request); /* the same for one request */
sim_time journal_draw_time(struct journal *journal, uint32_t step);
uint32_t journal_draw_count(struct journal *journal, uint32_t step);
bool journal_draw_chance(struct journal *journal, uint32_t step);

/* For what the platform knows about a service, such as its autoscaler: a pointer that is NULL at first, and zeroed
 * memory. Both survive crashes. */
void **journal_platform(struct journal *journal, uint32_t system);
void *journal_alloc(struct journal *journal, size_t bytes);

#endif
