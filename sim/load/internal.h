/* The clients and their operations, shared by the files that generate the load. */
#ifndef SIM_LOAD_INTERNAL_H
#define SIM_LOAD_INTERNAL_H

#include "sim/caller/caller.h"
#include "sim/engine/snapshot.h"
#include "sim/load/arrivals.h"
#include "sim/load/attempts.h"
#include "sim/load/judged.h"
#include "sim/load/keys.h"
#include "sim/load/load.h"
#include "sim/load/quota.h"

enum { EVENT_ARRIVAL = 16, EVENT_CONSUMER_CRASH = 19 };
enum { SEEN_KEYS = 64 };

/* The flags of EVENT_ARRIVAL. An additional arrival does not schedule the next one. */
enum { IS_BESIDES = 1, IS_PROBE = 2 };
enum { AIM_SHIFT = 32 }; /* above the client, an arrival's word has the number of its aim from 1, or its stream */

/* The next operation of a client. */
struct plan {
    enum operation_kind kind;
    uint64_t key;
    int64_t expected; /* for a cas */
    /* For a staleness workload: index in `after`, from 1; a write holds the index for the read that follows. */
    uint16_t offset;
    uint16_t endpoint; /* as in a request */
    bool is_half;      /* a read that will be followed by a cas */
    bool deletes;      /* a write of the value 0 */
    bool renews;       /* a cas that writes the same value that it expects */
    uint32_t version;  /* the version that a cas expects, if it compares versions; else 0 */
    /* The parts of a transaction or of an acknowledgement; for a receive: the maximum number of messages; for an order:
     * its amount. */
    int64_t parts;
    uint32_t appends; /* appends or writes among the parts */
    bool is_audit;    /* a read of the audit */
    bool is_repeat;   /* of a read of the audit that its node did not answer */
    bool is_probe;    /* then its kind, its endpoint and the `home` of its key are chosen before it is planned */
    uint8_t home;
    uint32_t first; /* id of the node to call first, plus 1; 0: the workload's route chooses */
};

/* The load's record of a client's call, indexed by the call's slot. */
struct invocation {
    struct plan plan;
    uint32_t index; /* index in the history */
    bool is_above_quota;
};

struct consumer;

/* The key that a client writes and reads back. */
struct own_key {
    uint64_t key;
    sim_time chosen_at;
    sim_time next_at;  /* the earliest time of the next step; SIM_NEVER: one is open */
    uint32_t steps;    /* that have succeeded on this key */
    uint32_t sequence; /* of the open step */
    bool is_chosen;
};

struct client {
    struct timer arrival;      /* for a consumer: its next step */
    struct consumer *consumer; /* NULL: the client is not a consumer */
    struct caller caller;
    uint64_t arrival_key, operation_key, arrivals, draws;
    uint32_t workload;
    uint32_t sequence;
    struct seen {
        uint64_t key;
        int64_t value;
    } seen[SEEN_KEYS];  /* the last value that the client saw for each key, which its cas expects */
    uint32_t *versions; /* versions of the keys in `seen`; NULL: not compared */
    uint32_t trials;    /* staleness workload: number of writes planned so far */
    struct own_key own;
    sim_time detour; /* the round trip to the place that it has moved to; 0: it has not moved */
};

struct workload_state {
    struct keys keys;
    struct arrivals arrivals;
    /* Number of changes made by all clients' transactions: per key for WORKLOAD_APPEND, in total for WORKLOAD_ROWS. */
    uint32_t *changes;
    struct feed *feed; /* for WORKLOAD_FEED */
    /* A client that sends messages in transactions has only one transaction open at a time. The next one waits, as if
     * for a connection. */
    struct call_policy one_by_one;
    struct limits limits;
    struct quota quota;
    bool has_started; /* its clients no longer wait for the systems */
    bool has_asked;
    sim_time last_asked;   /* when its latest operation began */
    sim_time last_ended;   /* when one last ended */
    sim_time last_counted; /* the latest beginning of one that has ended within the duration, plus 1; 0: none has */
};

struct load {
    struct cluster *cluster;
    struct world *world;
    struct arena *arena;
    const struct load_config *config;
    struct client *clients;
    uint32_t client_count;
    node_id first_client;
    struct workload_state *states;
    struct calls *calls;
    struct call_owner owner;
    struct invocation *invocations; /* by slot of the call */
    uint32_t invocation_capacity;
    struct absence *absences;
    uint32_t absence_count, absence_capacity;
    sim_time waited_until;
    struct load_ended ended;
    struct probe_stream *streams;
    uint32_t stream_count, stream_capacity;
    sim_time last_reply;      /* the instant of the latest success */
    uint32_t instant_replies; /* the successes at that instant that have a `reply_number` */
    struct client_attempts attempts;
    load_failure_handler on_failure;
    void *on_failure_context;
    struct history history;      /* the operations from number `released` on */
    struct history for_checkers; /* empty until load_checker_history is called */
    /* For processor_use.c. */
    double *busy_cores; /* by system, until the audit; NULL: none has begun */
    sim_time audit_began;
    /* For judged.c. */
    uint32_t released, sifted; /* numbers of operations */
    struct history judged;
    uint32_t number_capacity;
    uint64_t judged_below; /* a key is judged if its hash is below this; 0: all are */
    uint64_t *requests;    /* a bit for each operation: it is a judged request to an endpoint */
    uint32_t request_capacity;
};

static inline const struct workload_config *load_workload_of(const struct load *load, const struct client *client) {
    return &load->config->workloads[client->workload];
}

static inline uint32_t load_client_of(const struct load *load, const struct caller *caller) {
    return (uint32_t)((const struct client *)(const void *)((const char *)caller - offsetof(struct client, caller)) -
                      load->clients);
}

/* Where the client's users are, even if it has moved. */
static inline uint32_t load_origin_of(const struct load *load, const struct client *client) {
    return cluster_region_of(load->cluster, load->first_client + (node_id)(client - load->clients));
}

/* plan.c */
struct plan load_new_plan(struct load *load, struct client *client, struct plan plan); /* completes it */
/* The kind of a probe, or else one by the mix. */
enum operation_kind load_plan_kind(const struct workload_config *workload, const struct plan *plan, struct draw *draw);
enum operation_kind load_choose_kind(const struct workload_config *workload, struct draw *draw); /* by the mix */
uint64_t load_draw_key(struct load *load, const struct client *client, struct draw *draw, bool is_insert);
/* Remembers the value and version that the client saw for a key. */
void load_remember(struct client *client, const struct operation *operation, uint32_t version);
/* Functions that plan operations; the rows in workload_kind.c refer to them. */
void load_plan_on_keys(struct load *load, struct client *client, struct draw *draw, struct plan *plan); /* by the mix */
void load_plan_request(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
void load_plan_endpoint(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
void load_plan_counted(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
void load_plan_id(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
void load_plan_trial(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
bool load_plan_read_after(const struct workload_config *workload, const struct plan *done,
                          const struct operation *operation, struct plan *plan, sim_time *wait);
/* Plans the cas that follows a read, in workloads where each write is a read and then a cas. */
bool load_plan_swap(const struct workload_config *workload, const struct plan *done, const struct operation *operation,
                    struct plan *plan, sim_time *wait);

/* operation.c */
void load_invoke(struct load *load, uint32_t client, const struct plan *plan);
void load_plan(struct load *load, uint32_t client, const struct plan *plan, sim_time at); /* invokes it at that time */
void load_on_due(void *context, uint32_t slot);
void load_on_end(void *context, const struct call *call, const struct reply *reply);
struct operation *load_operation(const struct load *load, uint32_t index); /* NULL: not in the history */
void load_give_up(const struct load *load, uint32_t slot);                 /* the client crashed, and no longer waits */
uint16_t load_attempts(const struct call *call); /* number of attempts, as the history stores it */

/* transact.c */
void load_plan_transaction(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
/* Plans one message, or several that are sent in one transaction. */
void load_plan_messages(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
/* The value that the client's operation with this sequence writes. No other operation writes it. */
int64_t load_value(const struct load *load, uint32_t client, uint32_t sequence);
int64_t load_next_message(struct load *load, struct client *client); /* a new value each time */
/* Adds the messages of a transaction to the history as separate operations, right after the transaction. They end when
 * it ends. */
void load_note_messages(struct load *load, const struct operation *transaction);
uint32_t load_count_messages(const struct load *load, const struct operation *transaction);
void load_end_messages(struct load *load, uint32_t transaction);

/* feed.c */
void load_feed_init(struct load *load, uint32_t workload);
void load_feed_start(struct load *load, uint32_t workload); /* plans the audit */
void load_feed_plan(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
/* Whether the history keeps an operation. It keeps only a sample of the page loads, and each kept load represents
 * several. */
bool load_feed_keeps(struct load *load, const struct client *client, struct operation *operation);
void load_feed_succeeded(struct load *load, const struct client *client, struct operation *operation);

/* audit.c */
sim_time load_audit_at(const struct workload_config *workload, sim_time duration);
/* Clients stop early enough for the system to converge before the audit. */
sim_time load_audit_end(const struct workload_config *workload, sim_time duration);
void load_read_all_nodes(struct load *load, uint32_t workload); /* plans the audit of counters and sets */
/* Repeats such a read once if its node is up but did not answer, because one lost message would leave the audit open.
 */
void load_repeat_missed_read(struct load *load, uint32_t client, const struct plan *done, const struct operation *read);

/* orders.c */
void load_plan_order(struct load *load, struct client *client, struct draw *draw, struct plan *plan);
sim_time load_orders_end(const struct workload_config *workload, sim_time duration);

/* consume.c */
void load_consumer_init(struct load *load, uint32_t client, uint32_t number);
void load_consumer_start(struct load *load, uint32_t client);
void load_consumer_redraw(struct load *load, uint32_t client);
void load_consumer_go_on(struct load *load, uint32_t client);                    /* when its timer fires */
void load_consumer_answered(struct load *load, uint32_t client, uint32_t index); /* for an operation in the history */
bool load_consumer_is_busy_with(const struct load *load, uint32_t client, uint32_t index); /* an OP_HANDLE */
void load_consumer_on_crash(void *context, const struct event *event);
void load_consumer_save(const struct load *load, uint32_t client, struct snapshot *snapshot);

/* probes.c */
void load_probes_start(struct load *load, uint32_t workload);
/* For the event of a probe: schedules the next one of its stream, and gives the plan to complete. */
struct plan load_probe_due(struct load *load, const struct event *event);
/* The first time from `at` on at which the workload's own arrivals run; SIM_NEVER: there is none. */
sim_time load_next_real(const struct workload_config *workload, sim_time at);
void load_aim_at_own_key(struct load *load, struct client *client, struct plan *plan); /* if that is due */
void load_note_own_key(struct load *load, struct client *client, const struct operation *ended);

/* moves.c */
/* Moves the client if its time has come. Returns when it will, if it is still cut off; otherwise 0. */
sim_time load_follow_loss(struct load *load, struct client *client);

/* judged.c */
void load_judged_init(struct load *load);
void load_note_request(struct load *load, uint32_t number, uint64_t key);

/* load.c */
void load_arrange_arrival(struct load *load, uint32_t client, sim_time after);

#endif
