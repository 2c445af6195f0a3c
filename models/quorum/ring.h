/* Consistent hashing: each node owns points on a ring, and a key belongs to the nodes whose points come next (Dynamo
 * 4.2, 4.3). */
#ifndef MODELS_QUORUM_RING_H
#define MODELS_QUORUM_RING_H

#include "models/consensus/node_set.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum quorum_placement { QUORUM_PLACE_RING, QUORUM_PLACE_REGIONS };

struct quorum_point {
    uint64_t position;
    uint32_t node;
};

struct quorum_ring {
    struct quorum_point *points; /* sorted by position */
    uint32_t point_count, node_count;
    uint32_t holder_count;   /* nodes that own points */
    uint32_t region_count;   /* distinct values in `regions` */
    const uint32_t *regions; /* region of each node */
    const uint32_t *zones;   /* zone of each node; NULL: no region has several */
};

enum { QUORUM_RING_ALWAYS = 1 }; /* salt of the ring that is the same in every run */

/* `points` has room for nodes * vnodes. A node's points depend only on the salt and its index. So a node that joins
 * takes keys from others, and moves none between them. */
struct quorum_ring quorum_ring_make(struct quorum_point *points, const uint32_t *regions, uint32_t nodes,
                                    uint32_t vnodes, uint64_t salt);

void quorum_ring_set_zones(struct quorum_ring *ring, const uint32_t *zones); /* by node */

/* Removes the points of all nodes except `members`: their keys go to the next nodes. */
void quorum_ring_keep(struct quorum_ring *ring, const struct node_set *members);

/* For each node: the share of the ring whose keys have it as their first replica. */
void quorum_ring_shares(const struct quorum_ring *ring, double *shares);

/* The share of the ring whose keys get a different first replica when `after` replaces `before`. `after` must include
 * all points of `before`. */
double quorum_ring_moved(const struct quorum_ring *before, const struct quorum_ring *after);

uint64_t quorum_ring_position(uint64_t key);
uint32_t quorum_ring_first_point(const struct quorum_ring *ring, uint64_t position); /* its index, going clockwise */

/* Fills `nodes` with the first `count` distinct nodes after the key's position, and returns how many it found. The
 * first `replicas` of them are the key's home replicas. With QUORUM_PLACE_REGIONS, these are spread over the regions as
 * evenly as possible, and then over their zones (like Cassandra's NetworkTopologyStrategy with racks), and the others
 * follow in the order of the ring. */
uint32_t quorum_ring_walk(const struct quorum_ring *ring, enum quorum_placement placement, uint64_t key,
                          uint32_t replicas, uint16_t *nodes, uint32_t count);
/* The same for the keys between the point with this index and the one before it. */
uint32_t quorum_ring_walk_from(const struct quorum_ring *ring, enum quorum_placement placement, uint32_t start,
                               uint32_t replicas, uint16_t *nodes, uint32_t count);

#endif
