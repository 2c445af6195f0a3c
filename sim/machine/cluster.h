/* A cluster: the simulated machines of a world, the network between them and the clients, and their faults.
 *
 * Built from a scenario's configuration, it boots the models' nodes, carries their messages, runs their disks,
 * clocks and cores, and applies faults. Clients are endpoints of the network: the load layer gives them a handler.
 * Observers of a run are notified through struct cluster_observer. */
#ifndef SIM_MACHINE_CLUSTER_H
#define SIM_MACHINE_CLUSTER_H

#include "sim/engine/world.h"
#include "sim/machine/config.h"

struct cluster;
struct packet;

struct cluster_config {
    const struct network_config *network;
    const struct system_config *systems;
    uint32_t system_count;
    const struct fault_config *faults;
    uint32_t fault_count;
    uint32_t node_count;
    uint32_t client_count;
    const uint32_t *client_regions;  /* one per client (endpoint node_count + i); NULL: none */
    const char *const *client_names; /* one per client: "client/1", "shop/3" */
    struct inputs inputs;
    const struct data_range *data; /* initial contents of stores; if ranges overlap, the first counts */
    uint32_t data_count;
    bool draws_phases; /* node_arm_periodic */
};

/* One copy of a message in flight; a duplicate has a notice of its own. A node's messages to itself do not use the
 * network and are not reported. */
struct message_notice {
    node_id from, to;
    const char *type; /* "raft.append", "request", "reply" */
    uint32_t encoded_bytes;
    sim_time arrives; /* arrival time; SIM_NEVER: the message is lost in flight, and `lost` is also called at once */
    const struct packet *packet; /* step_watcher.h; valid during the call */
};

/* Observers are called immediately, in the order in which they were added. Any function may be NULL. Message notices
 * cost nothing unless an observer subscribes to them. */
struct cluster_observer {
    void *context;
    void (*probe)(void *context, const struct probe *probe);
    uint32_t ignored_probes; /* bit 1 << kind for each kind that `probe` does not need */
    bool wants_steps;        /* `probe` also gets the kinds from PROBE_VOTERS on */
    void (*crashed)(void *context, node_id node);
    void (*booted)(void *context, node_id node, bool is_restart); /* the node has read its disk (cluster_boot_began) */
    void (*paused)(void *context, node_id node, bool begins);
    void (*fault)(void *context, uint32_t occurrence, bool starts); /* index for cluster_occurrence */
    void (*sent)(void *context, const struct message_notice *notice);
    /* The message has reached the machine; it may still wait for a core. */
    void (*delivered)(void *context, const struct message_notice *notice);
    void (*lost)(void *context, const struct message_notice *notice);
    /* A sync, or else the service of one input on a core, begins now. */
    void (*works)(void *context, node_id node, bool is_sync, sim_time takes);
    void (*violated)(void *context, const char *invariant); /* a model's own, or "assertion"; the first time */
};

/* Causes of events. The cause of an event is the event that scheduled it, except for work that waited in a machine:
 * that work continues with its old cause. When a wait begins, the recorder's `hold` returns an id for the running work,
 * never 0. Right before the work continues, `go_on` receives that id. The id 0 means that the event itself is the cause
 * again. */
enum wait_kind {
    WAIT_NONE,
    WAIT_INPUT, /* waits for a core */
    WAIT_SEND,  /* a message or reply waits for a write */
    /* The work waits for a sync. `go_on` is never called for this kind, because the disk's event represents all writes
     * that the sync covers. */
    WAIT_WRITE,
    WAIT_READ,      /* waits for a read from the disk */
    WAIT_SEGMENT,   /* a TCP segment waits in its connection until it has arrived */
    WAIT_CONNECTION /* a call waits for a free connection; afterwards, id 0 restores the previous cause */
};
struct cluster_recorder {
    void *context;
    uint64_t (*hold)(void *context, enum wait_kind what);
    void (*go_on)(void *context, enum wait_kind what, uint64_t name);
    void (*explain)(void *context, const struct request *request, const char *reason); /* as node_wait_ends */
};
/* An all-zero struct means no recorder, as at the start of a run. */
void cluster_record(struct cluster *cluster, struct cluster_recorder recorder);
uint64_t cluster_wait_begins(const struct cluster *cluster, enum wait_kind what);
void cluster_wait_ends(const struct cluster *cluster, enum wait_kind what, uint64_t name);

/* The kind of work that an event completes. */
enum account_kind {
    EVENT_SUMMARY_MESSAGE,
    EVENT_SUMMARY_SERVICE,
    EVENT_SUMMARY_DISK,
    EVENT_SUMMARY_TIMER,
    EVENT_SUMMARY_FAULT,
    EVENT_SUMMARY_CALLER
};
struct event_summary {
    enum account_kind kind;
    node_id node;     /* the node where the event happens; NODE_NONE: it happens at a client, or at no endpoint */
    node_id from;     /* sender of a message */
    const char *name; /* the message type or the timer's name; NULL for other events */
    uint64_t call;    /* the caller's id for the request, if a request or reply arrives; else 0 */
    int status;       /* enum reply_status, if a reply arrives; else -1 */
};
/* Call this before the event's handler runs. */
struct event_summary cluster_event_summary(const struct cluster *cluster, const struct event *event);

struct cluster *cluster_new(struct world *world, const struct cluster_config *config);
void cluster_observe(struct cluster *cluster, struct cluster_observer observer); /* at most 10 */
void cluster_stop_probing(struct cluster *cluster, const void *context);         /* its observer gets no more probes */

/* Boots every node at the current time (0), and schedules the faults. */
void cluster_start(struct cluster *cluster);

/* Call it when no more events will happen. Empties the logs of all disks, to make room for checks and metrics. */
void cluster_forget_logs(struct cluster *cluster);

/* Call it when the run is over. Frees what models keep outside the world. */
void cluster_release(const struct cluster *cluster);

/* Applies another configuration from now on; for use between two calls of world_run. The new configuration must have
 * the same systems, models, parameters, nodes, clients and faults. The network, disks, services and queues may differ.
 * New faults may be added at the end, but must not begin before now. The previous configuration has to outlive the
 * world as well. */
void cluster_change(struct cluster *cluster, const struct cluster_config *config);
/* Lets no fault begin; for use before the first one, between two calls of world_run. */
void cluster_cancel_faults(struct cluster *cluster);
/* Redraws when random faults begin and end, given the time that has passed; for use after world_choose_future, between
 * two calls of world_run. Messages, syncs, services and timers in progress keep their drawn times. */
void cluster_redraw(struct cluster *cluster);

struct world *cluster_world(const struct cluster *cluster);
const char *cluster_name(const struct cluster *cluster, node_id endpoint); /* "store/3", "client/12" */
const char *cluster_role_name(uint64_t role); /* "leader" for ROLE_LEADER; "" for ROLE_NONE and unknown roles */
uint32_t cluster_node_count(const struct cluster *cluster);
uint32_t cluster_system_of(const struct cluster *cluster, node_id node);
uint32_t cluster_region_of(const struct cluster *cluster, node_id endpoint); /* CONFIG_NO_REGION: none */
const struct cluster_config *cluster_configuration(const struct cluster *cluster);
const struct system_config *cluster_system(const struct cluster *cluster, uint32_t system);

/* What the nodes of a system have passed to node_report_exit. */
struct exits {
    uint32_t count;
    sim_time first_at;
    node_id first_node;
    const char *first_report;
};
struct exits cluster_exits(const struct cluster *cluster, uint32_t system);

/* The row of the model's table that describes a dependency. If the model lets the scenario name dependencies, the last
 * row describes all of them. */
const struct model_use *model_use_at(const struct model *model, uint32_t use);
bool model_passes_on(const struct model *model); /* whether it can forward its clients' operations to a dependency */

/* Returns the keeper of a system: the system that stores the data of its clients' operations. That is either the system
 * itself, or the only system to which it forwards the operations unchanged. */
uint32_t cluster_keeper(const struct cluster *cluster, uint32_t system);
/* Like cluster_keeper, but for one key, if the keeper spreads its keys over other systems; UINT32_MAX: unknown. */
uint32_t cluster_home(const struct cluster *cluster, uint32_t system, uint64_t key);
/* Marks all systems that may hold data from operations sent to `system`. `reached` has one flag per system. */
void cluster_reach(const struct cluster *cluster, uint32_t system, bool *reached);
/* Marks the system and its direct and indirect dependencies. `needed` has one flag per system. */
void cluster_depend(const struct cluster *cluster, uint32_t system, bool *needed);

/* ---- Nodes, seen from outside ---- */

bool cluster_is_up(const struct cluster *cluster, node_id node);
bool cluster_is_paused(const struct cluster *cluster, node_id node);
/* The node's role, according to its last probe. */
enum node_role cluster_role(const struct cluster *cluster, node_id node, uint64_t *term);
sim_time cluster_wall(const struct cluster *cluster, node_id endpoint); /* like node_wall, also for clients */
/* Like cluster_wall, but at an earlier time. At the instant of a change, it returns the value before the change. */
sim_time cluster_wall_at(const struct cluster *cluster, node_id endpoint, sim_time at);
/* The live leader with the highest term, or NODE_NONE. */
node_id cluster_leader(const struct cluster *cluster, uint32_t system);
/* The same, but one that has served nobody yields to an older leader that has, and that callers still reach. */
node_id cluster_serving_leader(const struct cluster *cluster, uint32_t system);
/* Reports which model handler is running; false if none is. Safe to call in a signal handler, for crash reports. */
struct running_handler {
    const char *model;   /* its name */
    const char *handler; /* as in struct model: "message" */
    const char *about;   /* the message type or the timer's name, or NULL */
    const char *node;
    sim_time at;
};
bool cluster_running(const struct cluster *cluster, struct running_handler *running);

/* Parts of operations, as in node_parts_add and node_parts. */
int64_t cluster_parts_add(struct cluster *cluster, const struct operation_part *parts, uint32_t count);
const struct operation_part *cluster_parts(const struct cluster *cluster, int64_t number, uint32_t *count);
/* Gets the last element of a list, and the list before that append. False if no transaction created this list. */
bool cluster_list(const struct cluster *cluster, int64_t list, int64_t *before, int64_t *element);

/* Prints the bits that an inspector got from `node`, as in "store/1, 2, 3"; "nobody" if no bit is set. Returns
 * `text`. */
const char *cluster_print_members(const struct cluster *cluster, node_id node, uint64_t bits, char *text, size_t size);
/* Does nothing if the node is down. */
void cluster_inspect(const struct cluster *cluster, node_id node, struct inspector *to);
/* `stage` gets the marks that handlers publish from now on (node_stage); NULL: no marks. */
void cluster_watch_stage(struct cluster *cluster, struct inspector *stage);
bool cluster_peek(const struct cluster *cluster, node_id node, uint64_t key, int64_t *value);
/* The model's `replicas`, according to the system's first node that is up. Returns 0 if all are down. */
size_t cluster_replicas(const struct cluster *cluster, node_id first, uint64_t key, uint32_t *indices, size_t room);
/* Whether a node holds a queue's or topic's message for a consumer group. `*is_known` is false if the node cannot
 * report that. */
bool cluster_holds(const struct cluster *cluster, node_id node, uint64_t topic, uint64_t group, int64_t message,
                   bool *is_known);
/* False if the leader of the node's system knows that the node is not a member. */
bool cluster_is_member(const struct cluster *cluster, node_id node);
/* Reports every write that the node has, including those that later writes replaced. This works only if the node's
 * model supports it. */
typedef void (*cluster_write_handler)(void *context, uint64_t session, uint64_t sequence);
void cluster_writes(const struct cluster *cluster, node_id node, cluster_write_handler tell, void *context);
/* All concurrent values that the node has for a key; at most `room`. Returns how many. */
size_t cluster_siblings(const struct cluster *cluster, node_id node, uint64_t key, int64_t *values, size_t room);

/* True if an active partition stops messages from a to b. */
bool cluster_is_cut(const struct cluster *cluster, node_id from, node_id to);
bool cluster_can_talk(const struct cluster *cluster, node_id a, node_id b); /* neither direction is cut */

/* Mean one-way latency from a to b in ns, without faults. */
double cluster_mean_latency(const struct cluster *cluster, node_id from, node_id to);

/* Sends a client's request to a node; the reply goes to the handler set here, at the client's endpoint. */
typedef void (*cluster_client_handler)(void *context, node_id client, const struct reply *reply);
void cluster_on_reply(struct cluster *cluster, cluster_client_handler handler, void *context);
void cluster_request(struct cluster *cluster, node_id client, node_id to, const struct request *request);
/* The same in two halves, which saves a copy: the first returns the request as it will travel, for last changes. */
struct request *cluster_begin_request(struct cluster *cluster, node_id client, const struct request *request);
void cluster_send_request(struct cluster *cluster, node_id to, struct request *begun);

/* Functions of the layer that calls other systems on behalf of nodes. */
struct call_hooks {
    void *context;
    /* Called right before the model's first handler, when the node's memory is empty. */
    void (*booted)(void *context, node_id node);
    void (*answered)(void *context, node_id node, const struct reply *reply); /* runs on a core of the node */
    void (*woken)(void *context, node_id node, uint64_t word); /* requested by cluster_wake; also runs on a core */
    /* A request to the node was cancelled. */
    void (*cancelled)(void *context, node_id node, node_id from, uint64_t call);
    /* For cluster_digest. `digest` hashes everything that the node waits for. `digest_call` hashes what the node would
     * do with a reply to `call`, and returns 0 if the node would ignore the reply. */
    uint64_t (*digest)(void *context, node_id node);
    uint64_t (*digest_call)(void *context, node_id node, uint64_t call);
};
void cluster_set_call_hooks(struct cluster *cluster, struct call_hooks call_hooks);
const struct call_hooks *cluster_call_hooks(const struct cluster *cluster);
const struct call_hooks *cluster_call_hooks_of(const struct node *node);
void cluster_wake(struct cluster *cluster, node_id node, uint64_t word); /* does nothing if the node is down */
/* Passes a reply to the node's model; for use in `answered` or `woken`. */
void cluster_answer(struct cluster *cluster, node_id node, const struct reply *reply);
uint32_t cluster_boots(const struct cluster *cluster, node_id node);
/* Ends the program if the node has no such dependency, or its model does not declare that it sends this operation. */
void cluster_check_use(const struct node *node, uint32_t use, const struct request *request);

/* Functions of the layer that records the effects of services (sim/design). They are called only for
 * operations that may have such an effect. An all-zero struct means none, as at the start of a run. */
struct effect_hooks {
    void *context;
    void (*sent)(void *context, const struct request *request); /* it has its session and sequence by now */
    /* `store` has the values after the operation; NULL: the model keeps them in its own way. */
    void (*applied)(void *context, node_id node, const struct request *operation, int64_t result,
                    const struct node_table *store);
    void (*confirmed)(void *context, node_id node, const struct request *request, int64_t result); /* by REPLY_OK */
    void (*lock)(void *context, node_id node, enum lock_event event, uint64_t key, const struct request *waiter,
                 const struct request *holder);
};
void cluster_set_effect_hooks(struct cluster *cluster, struct effect_hooks effect_hooks);
const struct effect_hooks *cluster_effect_hooks(const struct cluster *cluster);
struct cluster *cluster_of(const struct node *node);

/* Tells `to` that `from` no longer waits for a reply to its request `call`. If the request is still waiting for a core
 * at `to`, it is dropped. Work that has begun is not undone. */
void cluster_cancel(struct cluster *cluster, node_id from, node_id to, uint64_t call);

/* Records the node that a client's requests are routed to, for partitions that name {"clients": node}. */
void cluster_set_route(struct cluster *cluster, node_id client, node_id node);

/* Records that a client's process has crashed or restarted, for models that hold the state of a client library
 * (node_has_client_crashed). */
void cluster_set_client_crashed(struct cluster *cluster, node_id client, bool has_crashed);

/* ---- Direct faults, for tests ---- */
void cluster_crash(struct cluster *cluster, node_id node);
void cluster_restart(struct cluster *cluster, node_id node);
/* Ends an occurrence that has no planned end; for use between two calls of world_run. */
void cluster_end_occurrence(struct cluster *cluster, uint32_t index, sim_time at);
/* The time at which a node's machine started, before it read its disk. Call it from an observer's `booted` function. */
sim_time cluster_boot_began(const struct cluster *cluster, node_id node);

/* From now on no fault begins, and the counts of traffic stay as they are. */
void cluster_begin_settling(struct cluster *cluster);
/* The time at which that happened, or else the present. Metrics and checks of service end there. */
sim_time cluster_measured_until(const struct cluster *cluster);

/* ---- Records of the run ---- */

/* One occurrence of a fault: the nodes that it hit, and everything that it affected. */
struct fault_occurrence {
    uint32_t fault;            /* index in the configuration */
    sim_time due, start;       /* they differ if it has waited for a step */
    sim_time end;              /* SIM_NEVER while it lasts */
    uint64_t messages_stopped; /* messages that were lost, refused, or never sent because a write failed */
    uint64_t messages_changed; /* messages that were delayed, duplicated, or served more slowly */
    /* Number of nodes that crashed, were paused, restarted or cut off, or whose clock or disk was changed. For an
     * operator's request, it counts the members added or removed, or the leaders that took over. */
    uint64_t nodes;
    uint64_t disk_writes; /* writes and reads that were dropped, torn, delayed, failed or falsely acknowledged; durable
                             records that were lost or corrupted */
    const node_id *targets; /* nodes hit, ascending */
    uint32_t target_count;
    uint32_t client_count; /* clients whose clocks it changed */
    bool is_deaf;          /* in a one-way partition: true if the targets cannot receive, false if they cannot send */
    /* For a partition of at most 64 nodes, otherwise NULL. By node: a bit for each node that it cannot send to. */
    const uint64_t *cuts;
    /* By client: the nodes that it cannot send to, or hear from. NULL: no client is cut off, or `cuts` is NULL. */
    const uint64_t *client_cuts;
    uint64_t end_term; /* the highest term of a target when the fault ended */
};

uint32_t cluster_occurrence_count(const struct cluster *cluster);
const struct fault_occurrence *cluster_occurrence(const struct cluster *cluster, uint32_t index);
bool fault_hits_node(const struct fault_occurrence *occurrence, node_id node);
/* For an active occurrence of a partition, degrade or drop-messages: whether it acts on messages from `from` to
 * `to`. */
bool cluster_occurrence_acts(const struct cluster *cluster, uint32_t index, node_id from, node_id to);
/* A node has completed a step of the design. True: a fault has waited for this, and strikes at this instant, once the
 * node's handler has returned. */
bool cluster_step_ended(struct cluster *cluster, node_id node, uint32_t step);
/* The sum of the affected messages, nodes and disk writes. The nodes of a partition or degrade fault do not count by
 * themselves: a partition that stopped no message touched nothing. */
uint64_t fault_touched_total(const struct fault_config *fault, const struct fault_occurrence *occurrence);

/* Traffic since the start of the run, or since cluster_reset_traffic (the end of the warm-up). A node's messages to
 * itself are excluded. */
struct traffic {
    /* A message is lost if it is dropped by a partition, by random loss, by a node that is down, or by a full queue. */
    uint64_t messages_sent, messages_delivered, messages_lost, messages_duplicated;
    uint64_t bytes_sent, cross_region_bytes;
    uint64_t disk_writes, disk_bytes, disk_syncs;
    uint64_t queue_drops;
    uint64_t reads, writes; /* requests that were sent to the system, without their further attempts */
};
struct traffic cluster_traffic(const struct cluster *cluster); /* total of all systems */
/* Traffic by system. A message belongs to the system whose node sent it; a client's request belongs to the system that
 * receives it. */
const struct traffic *cluster_traffic_of_systems(const struct cluster *cluster);
/* Number of messages stopped by partitions, since the start. */
bool cluster_awaits_first_leader(const struct cluster *cluster, uint32_t system); /* see `is_awaited` */
uint64_t cluster_messages_cut(const struct cluster *cluster, uint32_t system);
void cluster_reset_traffic(struct cluster *cluster);

struct queue_measures {    /* statistics of a node's cores, since the last reset */
    double mean_length;    /* time-averaged number of waiting inputs */
    double mean_number;    /* time-averaged number of inputs waiting or in service */
    double mean_wait_s;    /* mean wait of inputs that began service */
    double mean_sojourn_s; /* mean time spent waiting and in service, for inputs that have left */
    double utilisation;    /* share of the cores that is busy */
    uint64_t arrivals, served, dropped;
};
struct queue_measures cluster_queue(const struct cluster *cluster, node_id node);

struct queue_line { /* the current state of the queue at a node's cores */
    uint32_t waiting, busy, cores;
    bool has_service; /* false: the node has no service times, so no input ever waits */
};
struct queue_line cluster_queue_line(const struct cluster *cluster, node_id node);

/* The work of a machine since the start of the run, over all its processes: the busy time of all its cores together,
 * and the number of syncs that its disk has begun. */
sim_time cluster_core_time(const struct cluster *cluster, node_id node);
uint64_t cluster_served(const struct cluster *cluster, node_id node); /* requests answered successfully so far */
uint64_t cluster_disk_syncs(const struct cluster *cluster, node_id node);

/* Little's law for a node's cores, since the reset. The integral of the number of inputs over time equals the total
 * time that inputs spent at the node: L T = (lambda T) W. This is exact, and includes inputs that are still there or
 * were lost in a crash. The two sums are counted separately: the first when the number changes, the second when an
 * input leaves. */
struct queue_balance {
    uint64_t inputs; /* inputs that arrived */
    bool is_balanced;
    double waiting_s, stay_waiting_s; /* waiting inputs only */
    double number_s, stay_s;          /* both sums cover all inputs, whether waiting or in service */
};
struct queue_balance cluster_queue_balance(const struct cluster *cluster, node_id node);

/* ---- Hashes of states, for exploring every order of events ---- */

/* Hashes of a state, for exploring: states with equal hashes count as the same. Times are left out. The functions
 * return false if a model has no digest; the hash is then meaningless. A node's hash covers its armed timers, and its
 * disk if a crash is still possible. Models and disks refer to the parts of operations by number; the hash of the parts
 * covers their content. A pending event's hash does not include its node. */
bool cluster_digest_node(const struct cluster *cluster, node_id id, bool has_crashes, uint64_t *hash);
bool cluster_digest_parts(const struct cluster *cluster, uint64_t *hash);
bool cluster_digest_event(const struct cluster *cluster, const struct event *event, uint64_t *hash);
/* Whether a message in flight can no longer have any effect. */
bool cluster_ignores(const struct cluster *cluster, const struct event *event);

/* ---- Describing events ---- */

/* True if the event is the delivery of a message; `*from` is the sender, and the event's node is the receiver. */
bool cluster_event_is_delivery(const struct event *event, node_id *from);

/* True if the event belongs to the cluster (a delivery, a node's timer, core or disk, or a fault); false if it belongs
 * to a client. */
bool cluster_event_is_own(const struct event *event);

/* Sets the text that describes events of a kind that a higher layer defines, such as "begins an operation". */
void cluster_name_kind(struct cluster *cluster, uint8_t kind, const char *what);

/* Describes an event in one line: "24.318 s deliver raft.append store/2 -> store/1 (312 B)". */
void cluster_describe(const struct cluster *cluster, sim_time at, const struct event *event, char *text, size_t size);

#endif
