/* The state of a region's leader, its messages, and the functions that the files of this folder share.
 *
 * Every node leads its region: it accepts writes on its own, acknowledges them when they are on its own disk, and
 * replicates them afterwards. Values that were written at the same time in two regions conflict;
 * docs/reference/models/multileader.md says what happens then. */
#ifndef MODELS_MULTILEADER_MULTILEADER_H
#define MODELS_MULTILEADER_MULTILEADER_H

#include "models/ext/multileader/crdt.h"
#include "sim/spacelike/laws.h"

enum multileader_conflicts {
    MULTILEADER_LAST_WRITE,
    MULTILEADER_SIBLINGS,
    MULTILEADER_REGISTER,
    MULTILEADER_COUNTER,
    MULTILEADER_SET,
    MULTILEADER_LIST /* not a choice: the keys of OP_PUT and OP_ELEMENTS always merge by union */
};
enum multileader_topology { MULTILEADER_ALL, MULTILEADER_RING, MULTILEADER_STAR };
enum multileader_bug {
    MULTILEADER_BUG_NONE,
    MULTILEADER_BUG_S03,
    MULTILEADER_BUG_Q06
}; /* results/bugs shows each of them */

struct multileader_params {
    int32_t conflicts; /* enum multileader_conflicts */
    int32_t topology;  /* enum multileader_topology */
    sim_time retry;
    int32_t bug; /* enum multileader_bug */
};

enum { MULTILEADER_TIMER_RETRY };

/* A key's value; the parameter `conflicts` says which member is used. */
union multileader_value {
    struct multileader_register one; /* for MULTILEADER_LAST_WRITE and MULTILEADER_REGISTER */
    struct multileader_siblings siblings;
    struct multileader_counter counter;
    struct multileader_orset set;
    struct multileader_list {
        int64_t elements; /* ascending */
        uint32_t count, element_bytes;
    } list;
};

/* A change, on disk and in messages. Its length depends on the kind of value. */
struct multileader_update {
    uint64_t key;
    uint64_t version; /* version of the sender's copy; the acknowledgement names it */
    uint32_t origin;  /* index of the node that made the newest change; only used by S03 */
    uint32_t is_list;
    union multileader_value value;
};

struct multileader_ack {
    uint64_t key, version;
};

enum { MULTILEADER_UPDATE, MULTILEADER_ACK };
enum { MULTILEADER_HEADER_BYTES = 24, MULTILEADER_NUMBER_BYTES = 8 };

struct multileader_link { /* a neighbour's replication state for one key */
    uint64_t owed;        /* the version that this node has to send to the neighbour */
    uint64_t acked;       /* the version that the neighbour has on disk, as far as this node knows */
    sim_time sent_at;     /* when the newest update was sent, on this node's clock */
};

struct multileader_key {
    uint64_t key;
    uint64_t version; /* grows with each change; 0: never written */
    uint64_t origin;  /* node that made the newest change */
    disk_ticket ticket;
    bool is_list;
    union multileader_value value;
    struct multileader_link links[MULTILEADER_MOST_REPLICAS];
};

struct multileader_node {
    struct node_table keys; /* struct multileader_key */
    sim_time latest;        /* highest timestamp given or seen: a hybrid clock (for MULTILEADER_REGISTER) */
    bool is_silent[MULTILEADER_MOST_REPLICAS]; /* by neighbour: it has acknowledged nothing since the last retry */
    int32_t conflicts;
    bool is_halted;   /* a disk write failed, so the node is silent until it restarts */
    uint64_t dropped; /* local writes that were discarded immediately, because the stored timestamp was later */
};

const struct multileader_params *multileader_params(const struct node *node);
bool multileader_has_bug(const struct node *node, enum multileader_bug bug);

/* ---- keys.c ---- */
enum multileader_conflicts multileader_kind(const struct node *node, bool is_list); /* of a key's value */
struct multileader_update multileader_update_of(const struct multileader_key *key);
struct multileader_key *multileader_key_at(const struct multileader_node *ml, uint32_t number);
struct multileader_key *multileader_key_of(struct node *node, struct multileader_node *ml, uint64_t key);
void multileader_recover_keys(struct node *node, struct multileader_node *ml);
void multileader_store_key(struct node *node, struct multileader_key *key); /* writes it to disk, and sets its ticket */
void multileader_mark_key(const struct node *node, const struct multileader_key *key); /* for the stage */

/* ---- value.c: a common interface for all kinds of values ---- */
size_t multileader_value_bytes(enum multileader_conflicts conflicts); /* size in memory */
uint32_t multileader_value_encoded(enum multileader_conflicts conflicts, const union multileader_value *value,
                                   size_t nodes); /* size on the wire */
/* True if the value changed. */
bool multileader_value_merge(struct node *node, enum multileader_conflicts conflicts, union multileader_value *to,
                             const union multileader_value *from);
int64_t multileader_value_read(enum multileader_conflicts conflicts, const union multileader_value *value,
                               uint32_t *value_bytes);
/* Applies a client's operation; false if this kind of value does not support it. */
bool multileader_value_apply(struct node *node, struct multileader_node *ml, union multileader_value *to,
                             const struct request *request, int64_t *result);

/* ---- exchange.c ---- */
bool multileader_is_neighbour(const struct node *node, size_t index); /* whether this node sends updates to it */
/* Sends a change to the neighbours that should get it from this node. `from` is the node that the change came from, or
 * this node's index for a local change. */
void multileader_spread(struct node *node, struct multileader_key *key, size_t from);
void multileader_on_update(struct node *node, struct multileader_node *ml, const struct message *message);
void multileader_on_ack(struct node *node, struct multileader_node *ml, const struct message *message);
void multileader_retry(struct node *node, struct multileader_node *ml);

/* ---- laws.c ---- */
extern const struct model_laws multileader_laws;
void multileader_judge_ack(const struct node *node, const struct multileader_node *ml,
                           const struct multileader_ack *ack);

extern const struct model multileader_model;

#endif
