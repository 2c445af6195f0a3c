/* Appends that have overtaken others, with keeps_early (early.c). */
#ifndef MODELS_RAFT_EARLY_H
#define MODELS_RAFT_EARLY_H

#include "sim/spacelike.h"

struct raft;

struct rf_early {           /* an append that has arrived before the entries that it follows */
    struct message message; /* owns its body */
    sim_time due_at;        /* when it is refused; SIM_NEVER: it has been */
};

bool rf_keep_early(struct node *node, struct raft *raft, const struct message *message); /* false: refuse it now */
void rf_take_early(struct node *node, struct raft *raft);                                /* called after an append */
void rf_early_timeout(struct node *node, struct raft *raft);

#endif
