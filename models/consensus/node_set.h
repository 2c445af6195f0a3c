/* A set of nodes of one system, indexed in the order of node_peer. It is for systems with too many nodes for a one-word
 * bit mask. */
#ifndef MODELS_CONSENSUS_NODE_SET_H
#define MODELS_CONSENSUS_NODE_SET_H

#include <stdbool.h>
#include <stdint.h>

enum { NODE_SET_MOST = 1024, NODE_SET_WORDS = NODE_SET_MOST / 64 };

struct node_set { /* zero: empty */
    uint64_t words[NODE_SET_WORDS];
};

static inline void node_set_add(struct node_set *set, uint32_t index) {
    set->words[index / 64] |= UINT64_C(1) << index % 64;
}

static inline void node_set_remove(struct node_set *set, uint32_t index) {
    set->words[index / 64] &= ~(UINT64_C(1) << index % 64);
}

static inline bool node_set_has(const struct node_set *set, uint32_t index) {
    return (set->words[index / 64] >> index % 64 & 1) != 0;
}

bool node_set_equal(const struct node_set *a, const struct node_set *b);
uint32_t node_set_count(const struct node_set *set);
/* Returns the lowest member that is at least `from`, or NODE_SET_MOST if there is none. */
uint32_t node_set_next(const struct node_set *set, uint32_t from);
struct node_set node_set_union(const struct node_set *a, const struct node_set *b);
struct node_set node_set_without(const struct node_set *set, const struct node_set *others);

#endif
