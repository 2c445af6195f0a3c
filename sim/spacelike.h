/* The interface between Spacelike and a model: everything that a protocol or system needs to run in a simulated world.
 *
 * A model is a state machine. It only sees its own state and the handle of the node that it runs on, and takes its
 * time, random numbers and memory only from that node. The simulator calls its handlers for each event (boot, message,
 * timer, request, reply, completed disk write), and it acts through the node_* functions below.
 *
 * Rules: handlers run to completion, one at a time per world. A handler may call any node_* function on its handle,
 * but must not keep the handle or its other pointers after it returns. A crash destroys volatile state (the state
 * struct and node_alloc memory). Writes whose disk ticket was reported as done survive, unless a fault makes the
 * disk lie or corrupts its data, or the scenario lets disks sync later. Times are in nanoseconds, sizes in bytes.
 *
 * This file has struct model. It includes the rest by topic; a replicated store needs the first group. The tables of
 * fields, invariants and helpers for small protocols are apart: include <spacelike/protocol.h> for them. */
#ifndef SPACELIKE_H
#define SPACELIKE_H

#include "spacelike/base.h"

#ifdef __cplusplus
extern "C" {
#endif

#include "spacelike/description.h"
#include "spacelike/disk.h"
#include "spacelike/messages.h"
#include "spacelike/node.h"
#include "spacelike/requests.h"
#include "spacelike/traits.h"

/* For larger protocols. */
#include "spacelike/admin.h"
#include "spacelike/copies.h"
#include "spacelike/fifo.h"
#include "spacelike/inspect.h"
#include "spacelike/log.h"
#include "spacelike/probes.h"
#include "spacelike/store.h"
#include "spacelike/tables.h"

/* For other kinds of systems. */
#include "spacelike/calls.h"
#include "spacelike/inputs.h"
#include "spacelike/parts.h"
#include "spacelike/sql.h"

#define SPACELIKE_ABI 30

struct message_words;
struct model_invariant;
struct model_laws;
struct model_layout;

/* A model. Start with `abi`, `name`, `summary` and these five:
 *
 *   state_bytes  the size of a node's state
 *   operations   the operations that it supports
 *   start        a node boots
 *   request      an operation arrives
 *   message      a message from another node arrives
 *
 * The others may be left out (0, NULL). In groups:
 *
 *   handlers       timer, reply, recover, join, admin, release, work_done, closed, stop, request_begins,
 *                  deferred, copied
 *   disk           disk_done, disk_read, records
 *   parameters     params_bytes, parameters, check_params, check_system, longest_run, advise, advise_run,
 *                  acts_at_client
 *   names          messages, layouts, describe, timers, metrics, stories, source, family
 *   claims         claims, claim_stands, claim_bounds, boundaries, promises, quorum_rule, traits, waived_rules,
 *                  allows_stale_reads
 *   own checks     invariants, rare_states, laws
 *   abilities      has_leader, has_versions, has_lifetimes, has_groups, has_fences, is_spread, is_single,
 *                  has_small_values, has_bounds, has_offsets, starts_empty, notices_closed
 *   other systems  uses, check_use, check_used, companions, home
 *   views          inspect, peek, siblings, holds, member, writes, id_text, usage, replicas
 *   survival       plan_survival
 *   exploration    digest, ignores, has_equal_nodes
 *   search         offer, offer_rank
 *
 * C++ initialises members in the order of their declaration, so their order must not change: add new ones at the
 * end. */
struct model {
    uint32_t abi; /* SPACELIKE_ABI */
    const char *name;
    const char *summary; /* one line */
    const char *source;  /* paper and section */
    size_t state_bytes;
    size_t params_bytes;
    const struct parameter *parameters;  /* ends with a NULL name */
    const struct message_type *messages; /* ends with a NULL name */
    const char *const *timers;           /* names; ends with NULL */
    const char *const *records;          /* names of the disk's named records; ends with NULL */
    const struct claim *claims;          /* ends with a NULL check */
    const struct boundary *boundaries;   /* ends with a NULL check; NULL: none are known */
    const struct model_metric *metrics;  /* ends with a NULL name; NULL: none */
    uint32_t operations;                 /* bit 1 << kind for each operation_kind that `request` supports */
    bool has_leader;                     /* the system has a leader, which clients that route by "leader" can find */

    /* Checks conditions that involve several parameters: returns NULL, or a static sentence that says what is wrong.
     * "{nodes}" in the sentence is replaced by the number of nodes. */
    const char *(*check_params)(const void *params, size_t nodes);

    /* Whether a claim applies with these parameters. It implements the condition that `unless` describes. NULL: all
     * claims always apply. `bug` must not void a claim here, because a hunt looks for the claims that the bug
     * breaks. */
    bool (*claim_stands)(const struct claim *claim, const void *params, size_t nodes);

    /* Names of the parameters that decide what is claimed, rather than how the model achieves it. Hunts mostly leave
     * them at their defaults, with which the claims are strongest. Ends with NULL; NULL: none. */
    const char *const *promises;

    /* Whether the model's code runs in the client. If so, the node that a client calls is treated as part of the
     * client's machine. Requests and replies between the two take no time and use no network. But a message from such a
     * node to itself does use the network, because it represents a message from the client to that node. NULL:
     * never. */
    bool (*acts_at_client)(const void *params);

    /* Called at the first boot, and at the boot after a disk loss; the node cannot tell the two apart. The state is
     * zeroed, and the disk is empty. */
    void (*start)(struct node *node, void *state);
    /* Called at the boot after a crash. The state is zeroed, and the disk holds what survived. NULL: `start` is called
     * instead. */
    void (*recover)(struct node *node, void *state);
    void (*message)(struct node *node, void *state, const struct message *message);
    void (*timer)(struct node *node, void *state, uint32_t timer);
    void (*request)(struct node *node, void *state, const struct request *request);
    void (*reply)(struct node *node, void *state, const struct reply *reply);
    /* An operator's request, from the faults member-add, learner-add, member-remove, transfer-leader and replace.
     * NULL: not supported. */
    enum admin_answer (*admin)(struct node *node, void *state, const struct admin_request *request);
    /* All writes up to `ticket` are durable, except those reported as failed. If `failed` is set, the call reports only
     * the write `ticket`, which will never be durable. */
    void (*disk_done)(struct node *node, void *state, disk_ticket ticket, bool failed);

    /* Read-only views of a state, for users and metrics. Any of them may be NULL. */
    void (*inspect)(const void *state, struct inspector *to);
    /* The value that this node would hold for `key` if everything stopped now. If the node should have a value but has
     * none, it returns true with the value 0, so that it differs from its replicas. It returns false if this node is
     * not responsible for the key. */
    bool (*peek)(const void *state, uint64_t key, int64_t *value);
    /* For systems that keep concurrent values: writes all values of the key, at most `room`, and returns how many.
     * NULL: there is only the value from `peek`. */
    size_t (*siblings)(const void *state, uint64_t key, int64_t *values, size_t room);

    /* Describes a surprising effect of these parameters. Returns a static sentence, which is shown as a note next to
     * the results, or NULL if there is none. The handler may be NULL. */
    const char *(*advise)(const void *params, size_t nodes);
    /* At a leader: the role of the system's node number `index`: ROLE_FOLLOWER if it has a vote, ROLE_LEARNER, or
     * ROLE_NONE. NULL: operators have to rely on the replies of `admin`. */
    enum node_role (*member)(const void *state, size_t index);

    /* Called at the boot of a new machine with an empty disk. The machine replaces one that was removed from the system
     * (the fault "replace"), and is about to be added as a member. It has the next incarnation (node_incarnation).
     * NULL: `start` is called instead. */
    void (*join)(struct node *node, void *state);
    const struct model_use *uses; /* ends with a NULL name; NULL: the scenario may assign any systems (see node_use) */
    bool has_versions;            /* the model supports `version` in requests, and returns it in replies */
    bool has_lifetimes;           /* it supports `lifetime` in requests */
    /* For queues and topics: whether this node has the message, and can still deliver or redeliver it to `group`. */
    bool (*holds)(const void *state, uint64_t key, uint64_t group, int64_t message);
    bool has_groups; /* for topics: the model supports several consumer groups, each of which gets every message */
    bool is_spread;  /* keys are spread over the nodes: node_place */
    bool has_fences; /* it supports `fence` in requests */
    /* Whether the model `used` is suitable for dependency number `use` with these parameters (`used` is NULL if none is
     * given). Returns NULL, or a static sentence that says what is wrong. The handler may be NULL: then any model that
     * supports the operations in `uses` is suitable. */
    const char *(*check_use)(const void *params, uint32_t use, const struct model *used);
    /* Like check_use, for the parameters of the dependency. The handler may be NULL. */
    const char *(*check_used)(const void *params, uint32_t use, const struct model *used, const void *used_params);
    const struct companion *companions; /* ends with a NULL model; NULL: none */
    bool is_single;                     /* a system of this model has only one node */
    /* For a model that spreads requests over several systems: sets `*use` to the dependency that has this key,
     * according to this node, and `*since` to how recent that information is. If nodes disagree, the one with the
     * greatest `since` counts. False: unknown. NULL: checks cannot tell where the data is. */
    bool (*home)(const void *state, const void *params, uint64_t key, uint32_t *use, uint64_t *since);
    /* A read that node_disk_read started has finished. */
    void (*disk_read)(struct node *node, void *state, uint64_t read);
    /* Like `advise`, for the effects of these parameters in this run. The handler may be NULL. */
    const char *(*advise_run)(const void *params, const struct run_plan *plan);
    const struct metric_story *stories; /* ends with a NULL text; NULL: none */
    /* For `spacelike explore`, which tries every order of events: hashes everything in a state that can still affect
     * the run, except times. If `message` is not NULL, it hashes the message instead. Two states with the same hash
     * count as equal. Returns false if this state cannot be hashed. NULL: no state can be hashed. */
    bool (*digest)(const struct node *node, const void *state, const struct message *message, uint64_t *hash);
    /* Also for `spacelike explore`: whether the receiver will ignore `message`, which is in flight. Return true only if
     * the receiver will neither act nor reply, no matter when the message arrives, and even if the receiver crashes
     * first. An example is a reply that only counts in an earlier term. NULL: never. */
    bool (*ignores)(const struct node *node, const void *state, const struct message *message);
    /* Also for `spacelike explore`: whether all nodes of a system with these parameters are equivalent. If two of them
     * are swapped everywhere, the system continues as before, except for their names. The handler may be NULL: the
     * nodes then count as different. */
    bool (*has_equal_nodes)(const void *params);
    /* For a model whose log is never trimmed: reports every write that this node has, including those that later
     * ones replaced, so that a check can find acknowledged writes that were discarded. NULL: only the final values
     * are known. */
    void (*writes)(const void *state, void (*tell)(void *context, uint64_t session, uint64_t sequence), void *context);
    /* Whether the model can run a system of this name. Returns NULL, or a static sentence that says what is wrong.
     * "{system}" in the sentence is replaced by the name. The handler may be NULL. */
    const char *(*check_system)(const char *name);
    /* Clients write only small numbers, because the nodes cannot handle large ones. */
    bool has_small_values;
    /* Called when the run is over. Frees what the first pointer of node_lasting points to; not called if that is
     * NULL. */
    void (*release)(void *lasting);
    /* For models whose ids are numbers that represent strings: returns the string, valid until the next call. May be
     * NULL. */
    const char *(*id_text)(int64_t id);
    /* For reports of what is full: tells which share of each limited thing is in use at this moment. `name` is static:
     * "threads". `number` tells several of one name apart, from 1; 0: there is only one. May be NULL. */
    void (*usage)(const void *state, const void *params,
                  void (*tell)(void *context, const char *name, uint32_t number, double share), void *context);
    void (*work_done)(struct node *node, void *state, uint64_t tag); /* work that node_work began has finished */
    bool has_bounds; /* it supports increments with a bound (OPERATION_FULL) */
    /* For topics: a consumer acknowledges all messages of a reply together, and with them all earlier ones. */
    bool has_offsets;
    bool starts_empty; /* for stores: it never has the scenario's initial data */
    /* The process of `peer` has ended, and its machine has closed the connection. `peer` is a node or a client that has
     * sent something to this node, or a node that did so through a balancer. The notice travels like a message, so it
     * may be late, repeated or lost. A machine that crashes or pauses sends none. */
    void (*closed)(struct node *node, void *state, node_id peer);
    bool (*notices_closed)(const void *params); /* whether `closed` is called with these parameters; NULL: it is */
    /* The process is asked to stop (the fault stop-process). It is called again and again, until it returns true; then
     * the process exits. Requests still arrive meanwhile. NULL: a node of a model with a leader exits at once; any
     * other node refuses new requests, and exits when it has replied to the earlier ones. */
    bool (*stop)(struct node *node, void *state);
    /* A request gets a core, and its service time begins; `request` is called when that is over. A database takes its
     * snapshot here. The handler must send nothing. It may be NULL, and is not called without a service time. */
    void (*request_begins)(struct node *node, void *state, const struct request *request);
    /* For the check majority-serves and the atlas of partitions. NULL: a majority of all nodes. */
    struct quorum_rule (*quorum_rule)(const void *params, size_t nodes);
    const struct model_trait *traits; /* ends with TRAIT_NONE; NULL: none */
    /* The rules about steps that the model is known to break with these parameters, by the names that reports give
     * them, separated by spaces. They are not judged, and hunts say so. NULL, or a result of NULL: none. */
    const char *(*waived_rules)(const void *params);
    /* Offers designs to `compare --search`. NULL: the search does not try this model. */
    void (*offer)(struct design_wish *wish);
    uint32_t offer_rank; /* of two equally good designs, the search shows the one whose model has the lower rank */
    /* Whether these parameters let a read miss an acknowledged write although there is no fault. The nodes are in
     * `regions` regions, at least 1. If so, the PACELC label is EL. NULL, or false: the label is measured. */
    bool (*allows_stale_reads)(const void *params, size_t nodes, size_t regions);
    void (*deferred)(struct node *node, void *state);           /* see node_defer */
    void (*copied)(struct node *node, void *state, node_id to); /* a copy may be complete: ask node_copy again */
    /* The fields of its messages, its state and what it writes (spacelike/fields.h). NULL: messages show their size. */
    const struct model_layout *layouts;
    /* For messages that no table can describe, such as JSON: fills in `words`, which is zeroed. May be NULL. */
    void (*describe)(const struct message *message, struct message_words *words);
    const struct model_invariant *invariants; /* spacelike/invariants.h; ends with a NULL name; NULL: none */
    const char *const *rare_states;           /* for node_reached; ends with NULL; NULL: none */
    const struct claim_bound *claim_bounds;   /* ends with a NULL check; NULL: none */
    /* The built-in model whose sources this one began with. What Spacelike knows about that model then holds for this
     * one too: products for "like", common names of parameters, and its words and pictures. NULL: none. */
    const char *family;
    /* Fills in the plan, from which reports say what a design survives. NULL, or false: that is not known. */
    bool (*plan_survival)(const void *params, struct survival_plan *plan);
    /* For the route "key": writes the indices of at most `room` nodes that store the key, as far as this node knows,
     * and returns their number. Callers then ask one of those, as token-aware drivers do. NULL: they learn from
     * redirects. */
    size_t (*replicas)(const void *state, uint64_t key, uint32_t *indices, size_t room);
    const struct model_laws *laws; /* spacelike/laws.h; NULL: only the marks of its state are judged */
    sim_time longest_run;          /* a longer scenario is refused, because ids would overflow; 0: no limit */
};

/* ---- Models in separate libraries ------------------------------------------------------------------------------- */

/* A plug-in is a shared library that `--plugin` loads. It exports this struct as `spacelike_plugin`:
 *
 *   const struct plugin spacelike_plugin = {SPACELIKE_ABI, sizeof(struct model), models};
 *
 * The program provides the functions declared here, so a plug-in is linked without any library of Spacelike. */
struct plugin {
    uint32_t abi;                      /* SPACELIKE_ABI of the header that it was built with */
    uint32_t model_bytes;              /* sizeof(struct model) in that header */
    const struct model *const *models; /* at least one; ends with NULL */
};

extern const struct plugin spacelike_plugin; /* only a plug-in defines it */

#ifdef __cplusplus
}
#endif

#endif
