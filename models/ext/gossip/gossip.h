/* Declarations shared by the files of the gossip model.
 *
 * It follows Demers and others, "Epidemic Algorithms for Replicated Database Maintenance" (PODC 1987; "Demers 1.4" is a
 * section of it). docs/reference/models/gossip.md has the details. */
#ifndef MODELS_GOSSIP_GOSSIP_H
#define MODELS_GOSSIP_GOSSIP_H

#include "sim/spacelike.h"

enum gossip_mode { GOSSIP_PUSH, GOSSIP_PULL, GOSSIP_PUSH_PULL };
enum gossip_spreading {
    GOSSIP_FOREVER, /* simple epidemics: a node keeps sending everything that it knows (anti-entropy) */
    GOSSIP_RUMOR    /* complex epidemics: a node loses interest in updates that others already know */
};
enum gossip_feedback { GOSSIP_FEEDBACK, GOSSIP_BLIND };
enum gossip_loss { GOSSIP_COUNTER, GOSSIP_COIN };
enum gossip_bug { GOSSIP_BUG_NONE, GOSSIP_BUG_G01 }; /* the update that arrives last wins, whatever its timestamp */

struct gossip_params {
    int32_t mode, spreading, feedback, loss; /* the enums above */
    int64_t k;                               /* number of counted calls after which a node stops spreading an update */
    int64_t fanout;                          /* partners per round */
    sim_time period;                         /* length of a round */
    bool aligned;                            /* all nodes begin their rounds at the same time */
    int32_t bug;
};

enum { GOSSIP_TIMER_ROUND };
enum { GOSSIP_MESSAGE_PUSH, GOSSIP_MESSAGE_PULL, GOSSIP_MESSAGE_ANSWER, GOSSIP_MESSAGE_FEEDBACK };
enum { GOSSIP_STREAM_PARTNER, GOSSIP_STREAM_COIN, GOSSIP_STREAM_PHASE };
enum { GOSSIP_METRIC_ROUNDS, GOSSIP_METRIC_DELAY, GOSSIP_METRIC_SENT, GOSSIP_METRIC_REDUNDANT };

/* An update, as stored on disk and sent in messages. Of two updates, the one with the later timestamp is newer; the
 * higher origin breaks a tie. */
struct gossip_update {
    uint64_t key;
    int64_t value;
    sim_time stamp;       /* wall-clock time at its origin */
    uint64_t birth_round; /* the round in which its origin wrote it */
    node_id origin;
    uint32_t value_bytes;
};

struct gossip_entry {
    struct gossip_update update;
    bool is_used, is_hot;
    /* Whether any node that pulled the update in this round needed it, or already knew it. */
    bool was_needed, was_known;
    uint32_t counter;     /* partners in a row that already knew it */
    uint64_t heard_round; /* the round in which this node first heard the update */
};

struct gossip_batch {
    uint32_t count;
    bool wants_answer, wants_feedback;
    struct gossip_update updates[];
};

struct gossip_verdict { /* whether the partner already knew the update */
    uint64_t key;
    sim_time stamp;
    node_id origin;
    bool was_known;
};

struct gossip_verdicts {
    uint32_t count;
    bool of_pull;
    struct gossip_verdict items[];
};

struct gossip {
    bool is_halted;               /* a disk write failed, so the node is silent until it restarts */
    struct gossip_entry *entries; /* open addressing by key */
    uint64_t count, capacity;
    disk_ticket ticket; /* ticket of the newest write */
};

static inline const struct gossip_params *gossip_params(const struct node *node) {
    return node_params(node);
}

/* spread.c */
uint64_t gossip_round(const struct node *node); /* the current round, by this node's clock */
void gossip_begin_rounds(struct node *node);
void gossip_on_round(struct node *node, struct gossip *gossip);
void gossip_on_batch(struct node *node, struct gossip *gossip, const struct message *message);
void gossip_on_pull(struct node *node, struct gossip *gossip, const struct message *message);
void gossip_on_feedback(struct node *node, struct gossip *gossip, const struct message *message);

/* store.c */
struct gossip_entry *gossip_find(const struct gossip *gossip, uint64_t key); /* NULL: the key is unknown */
uint64_t gossip_update_id(const struct gossip_update *update);               /* of its stopwatch */
bool gossip_is_newer(const struct gossip_update *a, const struct gossip_update *b);
/* Stores the update if it is newer than the known one; otherwise, returns false. */
bool gossip_take(struct node *node, struct gossip *gossip, const struct gossip_update *update);
void gossip_recover(struct node *node, struct gossip *gossip);

extern const struct model gossip_model;

#endif
