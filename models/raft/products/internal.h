/* The state of this folder's parts, and the functions that only they call. */
#ifndef MODELS_RAFT_PRODUCTS_INTERNAL_H
#define MODELS_RAFT_PRODUCTS_INTERNAL_H

#include "models/raft/products/products.h"
#include "models/raft/raft.h"

struct rf_proposals {           /* writes, numbered from 1 in the order of their arrival */
    struct node_table waiting;  /* by number */
    struct node_table attempts; /* the newest number of each operation */
    uint64_t ended, sent, last; /* all up to these numbers have a reply; are no longer held; exist */
};

struct rf_read_loop {
    struct rf_queue reads;
    uint32_t batch;   /* the reads at the front that are being served; 0: none */
    bool is_asking;   /* the batch has no read index yet */
    sim_time due_at;  /* when it fails without one */
    uint64_t index;   /* its read index */
    bool awaits_turn; /* the index has arrived during a sync of the log */
    node_id leader;   /* as of the last event */
};

struct rf_turn {
    disk_ticket ticket;       /* the sync that it waits for */
    disk_ticket taken, added; /* of its last entry; of the last sync that a turn has asked for */
    uint64_t last_to_apply;
};

struct rf_database {
    uint32_t syncs; /* that its commit still needs; 0: no commit is in progress */
    disk_ticket ticket;
    sim_time saved_at;          /* end of the last commit */
    struct rf_queue locked_out; /* reads that wait for the commit */
};

struct rf_products {
    struct rf_proposals proposals;
    struct rf_read_loop loop;
    bool is_dismissed; /* a leader has said that this node is no member, and none has contacted it since */
    struct rf_turn turn;
    struct rf_database database;
    /* By peer: when it last replied after a silence that would have closed its connection. */
    sim_time reconnected_at[];
};

bool rf_forwards(const struct node *node, const struct raft *raft); /* false: it redirects */
sim_time rf_request_timeout(const struct node *node);
void rf_hold_write(struct node *node, struct raft *raft, const struct request *request);
void rf_hold_read(struct node *node, struct raft *raft, const struct request *request);
disk_ticket rf_ask_for_sync(struct node *node, const struct raft *raft);

/* rf_products_go_on calls these. */
void rf_go_on_with_proposals(struct node *node, struct raft *raft);
void rf_take_turn(struct node *node, struct raft *raft);
void rf_go_on_with_loop(struct node *node, struct raft *raft);

#endif
