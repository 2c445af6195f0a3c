/* The configuration of the simulated machines and the network. The scenario reader fills it in, and it is read-only
 * during a run. Durations are in nanoseconds. Names of nodes, systems, regions and message types are resolved to
 * indices. */
#ifndef SIM_MACHINE_CONFIG_H
#define SIM_MACHINE_CONFIG_H

#include "sim/base/call_point.h"
#include "sim/base/dist.h"
#include "sim/machine/fault/fault_kind.h"
#include "sim/spacelike.h"

#define CONFIG_NO_REGION UINT32_MAX

/* ---- Systems ---- */

enum full_queue_policy {
    FULL_DROP,
    FULL_REJECT
}; /* reject: a request gets REPLY_FAIL at once; other messages are dropped */

enum queue_order { QUEUE_FIRST_IN, QUEUE_LAST_IN };

/* late-count: a bug that the check of Little's law must find. The number of inputs at a node's cores is integrated over
 * time. With this bug, the integral is updated when an input arrives, but not when an input leaves. */
enum queue_bug { QUEUE_BUG_NONE, QUEUE_BUG_LATE_COUNT };

/* Dependencies are in the order of the model's table, including those that the scenario omits. If the model has no
 * table, they are in the order of the scenario. */
struct use_config {
    const char *name; /* the model's name for it */
    uint32_t system;  /* index of the system; UINT32_MAX: the scenario assigns none */
    /* How nodes call the dependency (sim/caller); NULL: they use only node_send_request. */
    const struct call_policy *policy;
    /* Share of requests that call the dependency, and number of calls per request. Only for models that let the
     * scenario name their dependencies. */
    double share;
    uint32_t count;
    bool asks_followers; /* as in struct use_info */
    /* With a system for each region: by node, the dependency that it calls in place of this one. Otherwise NULL. */
    const uint32_t *by_node;
};

/* Keys that hold a value when the run begins: first..first+count-1. */
struct data_range {
    uint64_t first, count;
    uint32_t value_bytes;
    bool is_everywhere; /* also in a model that starts empty, as old posts are */
};

/* What a restart reads, apart from the log since the last checkpoint. */
enum restart_kind {
    RESTART_READS_RECORDS, /* the records that the model has written */
    RESTART_LOADS_DATA,    /* those, and the store's other data (node_disk_checkpoint) */
    RESTART_OPENS_FILES    /* no values: they stay on the disk until they are needed */
};

/* The processor time that a replicated store needs for each piece of its work. */
struct processor_costs {
    sim_time read, write;     /* a client's request, with its reply */
    sim_time message;         /* to or from a peer */
    sim_time entry, kilobyte; /* of its log; this work is serial */
};

struct system_config {
    const char *name;
    const struct model *model;
    const void *params;                   /* model->params_bytes */
    uint32_t nodes;                       /* at least 1 */
    bool is_awaited;                      /* "ready" clients, and faults on its roles, wait for its first leader */
    sim_time failover;                    /* its time to fail over (sim/scenario/failover.h) */
    node_id first_node;                   /* ids are consecutive; systems in the order of the scenario */
    bool is_service;                      /* it runs steps that the scenario describes */
    bool has_compute_step, has_wait_step; /* among those steps */
    /* The last of the `nodes` that only run the clients' library. Faults treat them as clients, unless they name one.
     */
    uint32_t client_nodes;
    /* For each of those: the speed of all its clients' ports together; 0: unlimited. NULL: it has a server's port. */
    const double *client_ports;

    const uint32_t *regions; /* one per node; NULL or CONFIG_NO_REGION: none */
    const uint32_t *zones;   /* the same, but a node in a region with implied zones has one of those */

    /* Time from the start of a sync until the data is durable. Syncs run one at a time, so later writes wait for the
     * next sync. */
    struct dist disk_sync;
    struct dist disk_read; /* time to read one piece on a running node, in addition to the time to transfer its bytes */
    double disk_bits_per_second; /* bandwidth for syncs and reads; 0: unlimited */
    /* How long the operating system may cache a write before it syncs; such a write counts as done at once. 0: every
     * write requests a sync, and is done when the sync ends. */
    sim_time disk_delay;
    bool disk_syncs_state;     /* with `disk_delay`: named records are durable as soon as they are done */
    sim_time checkpoint_every; /* longest time between two checkpoints; 0: no limit */
    int64_t checkpoint_bytes;  /* longest log between two; 0: no limit */
    enum restart_kind restart;

    const sim_time *clock_offsets; /* wall clock minus true time, one per node; NULL: 0 */
    const double *clock_drifts;    /* parts per million, one per node; NULL: 0 */

    double port_bits_per_second; /* speed of each node's port, in each direction; 0: the network's base speed */

    bool uses_tcp; /* its links have TRANSPORT_RECONNECTING_TCP, because the scenario states no transport */

    /* The stated "existing_keys" that reach the system, without overlaps, and the share of them that it holds. */
    const struct data_range *existing;
    uint32_t existing_count;
    double existing_share;
    bool is_restored;          /* a node that has lost that data gets it from a peer before its process starts */
    uint64_t restore_throttle; /* bytes a second that each peer may send for that; 0: no limit */
    bool is_replicated;        /* a replicated store: requests and its protocol take turns at the cores */

    uint32_t cores;
    struct dist service;              /* default service time, for inputs without a service time of their own */
    const struct dist *type_services; /* one per message type of the model; NULL: `service` for all */
    const bool *type_has_service;     /* by message type: whether its entry in `type_services` applies */
    /* Service times of requests, and of replies from other systems. */
    struct dist request_service, reply_service;
    struct dist timer_service; /* service time of timers and of disk completions */
    struct dist key_service;   /* additional service time for each key of a request */
    bool has_default_service, has_request_service, has_reply_service, has_timer_service, has_key_service;
    bool has_costs;
    struct processor_costs costs; /* an input with a stated service time takes that instead */
    uint32_t queue_limit;         /* maximum waiting messages, not counting those in service */
    int64_t value_limit_bytes;    /* a node rejects the write of a larger value; 0: no limit */
    enum full_queue_policy when_full;
    enum queue_order queue_order; /* order in which requests are served */
    enum queue_bug queue_bug;

    const char *const *variables; /* for programs: "NAME=value"; ends with NULL; NULL: none */

    const struct use_config *uses;
    uint32_t use_count;
};

static inline bool system_has_node(const struct system_config *system, node_id node) {
    return node - system->first_node < system->nodes;
}

/* The index of the system that has this node, which must not be a client. */
static inline uint32_t systems_find_node(const struct system_config *systems, node_id node) {
    uint32_t index = 0;
    while (!system_has_node(&systems[index], node)) {
        index++;
    }
    return index;
}

static inline bool system_uses(const struct system_config *user, uint32_t system) {
    for (uint32_t i = 0; i < user->use_count; i++) {
        if (user->uses[i].system == system) {
            return true;
        }
    }
    return false;
}

static inline uint32_t system_zone_of(const struct system_config *system, uint32_t node) {
    const uint32_t *zones = system->zones != NULL ? system->zones : system->regions;
    return zones != NULL ? zones[node] : CONFIG_NO_REGION;
}

static inline double system_existing_bytes(const struct system_config *system) { /* of one copy */
    double bytes = 0;
    for (uint32_t i = 0; i < system->existing_count; i++) {
        bytes += (double)system->existing[i].count * system->existing[i].value_bytes * system->existing_share;
    }
    return bytes;
}

static inline bool system_has_checkpoints(const struct system_config *system) {
    return system->checkpoint_every > 0 || system->checkpoint_bytes > 0;
}

/* ---- Network ---- */

/* Bits for the properties that are set. More specific settings take precedence, property by property. */
enum {
    PATH_LATENCY = 1,
    PATH_LOSS = 2,
    PATH_DUPLICATE = 4,
    PATH_BANDWIDTH = 8,
    PATH_ORDERED = 16,
    PATH_TRANSPORT = 32
};

enum transport {
    TRANSPORT_DATAGRAM,
    TRANSPORT_TCP,
    TRANSPORT_RECONNECTING_TCP /* as products use it: they replace a connection that is stuck. No scenario names it */
};

struct path_config {
    uint32_t given;         /* PATH_* bits */
    struct dist latency;    /* one way */
    double loss, duplicate; /* probability per message */
    /* For a link or message type, 0 means the speed of the ports. In the network's base settings, this is the speed of
     * the ports, and 0 means unlimited. */
    double bits_per_second;
    bool ordered;      /* messages between each pair of endpoints arrive in the order in which they were sent */
    int32_t transport; /* enum transport: whether lost messages are retransmitted */
    /* In the path of two endpoints: the entry of "links", from 1, whose bandwidth they share with others; 0: none. */
    uint32_t shared_link;
};

enum selector_kind {
    SELECT_NODE,       /* index: node id */
    SELECT_SYSTEM,     /* index: system */
    SELECT_REGION,     /* the nodes and clients of the region or zone `index` */
    SELECT_CLIENTS,    /* all clients of all workloads */
    SELECT_CLIENTS_OF, /* clients whose requests are routed to node `index` at that moment */
    /* Nodes that claim to be leader in the highest term, in system `system` (UINT32_MAX: in any system). */
    SELECT_LEADER,
    SELECT_FOLLOWERS, /* live nodes of the system(s) that are not the leader; with index 1, a random one of them */
    SELECT_MINORITY,  /* the largest possible minority of a system's nodes, chosen at random */
    SELECT_MAJORITY,  /* the smallest possible majority of a system's nodes, chosen at random */
    SELECT_RANDOM,    /* `index` distinct random nodes */
    SELECT_ALL,       /* every node */
    SELECT_SENDER,    /* of the message that the fault has waited for; or the node that has made its call */
    SELECT_RECEIVER
};

struct selector {
    enum selector_kind kind;
    uint32_t index;
    /* The system, for kinds that refer to one. UINT32_MAX means the first system; for leader and followers, it means
     * any system. */
    uint32_t system;
};

static inline bool selector_has_clients(const struct selector *selector) {
    return selector->kind == SELECT_CLIENTS || selector->kind == SELECT_CLIENTS_OF || selector->kind == SELECT_REGION;
}

struct link_config {
    struct selector from, to; /* one direction of a link; each end is SELECT_NODE, _SYSTEM, _REGION or _CLIENTS */
    struct path_config path;
};

/* Whether all pairs of endpoints share the link's bandwidth; otherwise each pair has all of it. */
static inline bool link_is_shared(const struct link_config *link) {
    return link->path.bits_per_second > 0 && link->from.kind == SELECT_REGION && link->to.kind == SELECT_REGION;
}

struct message_path_config {
    const char *type; /* "raft.append", "request", "reply" */
    struct path_config path;
};

struct network_config {
    struct path_config base; /* has all properties set */
    const char *const *regions;
    uint32_t region_count;            /* zones included */
    uint32_t implied_count;           /* of the zones after those; 0: no region has any */
    const uint32_t *zone_regions;     /* for a zone: its region; for a region: itself. NULL: there are no zones */
    const struct region_notes *notes; /* for readers (sim/scenario/places/regions.h); a run does not use them */
    /* Round-trip times, a region_count by region_count matrix stored row by row; one direction takes half. */
    const sim_time *round_trip;
    struct dist region_jitter;       /* added to each one-way latency between regions or within one */
    const struct link_config *links; /* later links override earlier ones */
    uint32_t link_count;
    const struct message_path_config *messages;
    uint32_t message_count;
    sim_time tcp_rto_min; /* minimum retransmission timeout; 0: 200 ms */
    /* Retransmission timeout of a connection that has no measured round trip yet; 0: the same as after a handshake. */
    sim_time tcp_rto_initial;
};

static inline bool network_limits_links(const struct network_config *network) {
    bool has_limit = false;
    for (uint32_t i = 0; i < network->link_count; i++) {
        has_limit = has_limit || network->links[i].path.bits_per_second > 0;
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        has_limit = has_limit || network->messages[i].path.bits_per_second > 0;
    }
    return has_limit;
}

/* A cloud's region has three zones, even if the scenario names none. Such implied zones only say which nodes are lost
 * together, and have no latencies of their own. Their numbers, and their names, follow those of the network's places.
 */
enum { IMPLIED_ZONES = 3 };

static inline uint32_t network_implied_zone(const struct network_config *network, uint32_t region, uint32_t turn) {
    return network->region_count + IMPLIED_ZONES * region + turn % IMPLIED_ZONES;
}

/* The region of a zone. A region, and CONFIG_NO_REGION, stay as they are. */
static inline uint32_t network_region_of(const struct network_config *network, uint32_t zone) {
    if (zone >= network->region_count) {
        return zone != CONFIG_NO_REGION ? (zone - network->region_count) / IMPLIED_ZONES : zone;
    }
    return network->zone_regions != NULL ? network->zone_regions[zone] : zone;
}

/* Whether `inner` is `outer`, or one of its zones. */
static inline bool network_is_within(const struct network_config *network, uint32_t inner, uint32_t outer) {
    return inner == outer || network_region_of(network, inner) == outer;
}

/* ---- Faults ---- */

enum partition_form {
    PARTITION_GROUPS,
    PARTITION_ISOLATE,
    PARTITION_HALVES,
    PARTITION_RING,
    PARTITION_BRIDGE,
    PARTITION_ONE_WAY,
    PARTITION_LINKS
};

enum { PARTITION_MOST_LINKS = 64 };

struct selector_group {
    const struct selector *members;
    uint32_t count;
};

enum fault_schedule { FAULT_ONCE, FAULT_EVERY, FAULT_RANDOM };

/* An occurrence that is due waits until a message of this type arrives anywhere, or for a program's system call. */
struct fault_trigger {
    const char *message; /* NULL: the fault waits for no message */
    sim_time within;     /* the occurrence is dropped if it has waited longer; 0: never */
    sim_time delay;      /* from the arrival to the start */
    bool is_call;
    int32_t call, side;       /* enum call_kind, and enum call_side */
    uint32_t number;          /* among such calls since the occurrence was due, from 1 */
    struct selector_group of; /* the nodes whose calls count; without members: all */
};

struct fault_config {
    const char *name; /* unique name; the reader calls unnamed partitions "partition-1" and so on */
    enum fault_kind kind;

    enum fault_schedule schedule;
    sim_time at;            /* first start for FAULT_ONCE and FAULT_EVERY; earliest start for FAULT_RANDOM */
    sim_time length;        /* duration; SIM_NEVER: until the end of the run or, for a crash, until a restart */
    sim_time every, jitter; /* each start is delayed by a uniform draw of 0..jitter */
    uint32_t count;         /* maximum occurrences of FAULT_EVERY; 0: no limit */
    /* Distributions that replace the fixed times; NULL: the fixed time applies. */
    const struct dist *drawn_length, *drawn_every, *drawn_jitter;
    bool waits_first;               /* with drawn_every: the first start is one drawn interval after `at` */
    bool is_each;                   /* each node that the fault hits has its own occurrence, and so its own length */
    sim_time mean_gap, mean_length; /* for FAULT_RANDOM; both are exponential */
    uint32_t most;                  /* FAULT_RANDOM: maximum concurrent occurrences; 0 means 1 */
    /* A flag for each step of the design; NULL: the fault is not aimed. An occurrence that is due waits until one of
     * its targets completes such a step, and then strikes that node alone. */
    const bool *after_steps;
    const char *after_text; /* as it was written: "order: write db.orders" */
    struct fault_trigger on;

    enum partition_form form;
    /* For PARTITION_GROUPS. ISOLATE only uses groups[0], and ONE_WAY cuts messages from groups[0] to groups[1]. */
    const struct selector_group *groups;
    uint32_t group_count;
    /* PARTITION_LINKS cuts messages from groups[2 * i] to groups[2 * i + 1]; with bit i, also those that go back. */
    uint64_t both_ways;

    struct selector_group targets; /* targets of a fault without a direction; for degrade: `from` */
    struct selector_group to;      /* for degrade */
    double times;                  /* slow-disk, slow-node */
    sim_time sync;                 /* slow-disk: the mean time of a sync, in place of `times`; 0: none */
    double ppm;                    /* clock-drift: the drift while the fault lasts */
    sim_time by;                   /* clock-jump */
    double loss, duplicate;        /* degrade: probabilities that combine with the link's own, as independent events */
    struct dist delay;             /* degrade, added to the latency */
    struct dist replay_after;      /* degrade: delay added to the latency of a message's second copy */
    bool is_detected;              /* corrupt-disk: reads report the corruption */
    uint32_t records;              /* corrupt-disk: number of records to corrupt on each disk */
    const char *message;           /* drop-messages: type; NULL: all */
    double probability;            /* drop-messages */
    const char *timer;             /* fire-timer: its name; NULL: all */
    struct dist after;             /* fire-timer */
    bool is_last_used;             /* reset-connection */
};

/* Describes the fault for stories: "crashes {}". Each form of partition has its own text; other kinds have the text
 * in their row. */
const char *fault_story(const struct fault_config *fault);

extern const char *const fault_call_names[CALL_KIND_COUNT + 1], *const fault_side_names[CALL_SIDE_COUNT + 1];

/* The factor by which slow-disk or slow-node slows a node of this system; at least 1. */
double fault_slowdown(const struct fault_config *fault, const struct system_config *system);
bool fault_skews_clients(const struct fault_config *fault); /* whether it is a fault of clocks that names clients */
bool fault_is_random(const struct fault_config *fault);     /* whether any of the fault's times is random */

#endif
