/* Keys that expire, and keys that are watched (expiry.c). */
#ifndef MODELS_RAFT_EXPIRY_H
#define MODELS_RAFT_EXPIRY_H

#include "sim/spacelike.h"

struct raft;

/* Called when the key may have changed, because an operation on it was applied. */
void rf_on_change(struct node *node, struct raft *raft, uint64_t key);
void rf_begin_expiry(struct node *node, struct raft *raft); /* called at a new leader */
void rf_expire(struct node *node, struct raft *raft);

#endif
