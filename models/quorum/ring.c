#include "models/quorum/ring.h"

#include "sim/spacelike.h"

#include <assert.h>
#include <stdlib.h>

static int compare_points(const void *left, const void *right) {
    const struct quorum_point *a = left, *b = right;
    if (a->position != b->position) {
        return a->position < b->position ? -1 : 1;
    }
    return (a->node > b->node) - (a->node < b->node);
}

static uint32_t count_regions(const uint32_t *regions, uint32_t nodes) {
    uint32_t count = 0;
    for (uint32_t node = 0; regions != NULL && node < nodes; node++) {
        uint32_t first = 0;
        while (regions[first] != regions[node]) {
            first++;
        }
        count += first == node;
    }
    return count;
}

struct quorum_ring quorum_ring_make(struct quorum_point *points, const uint32_t *regions, uint32_t nodes,
                                    uint32_t vnodes, uint64_t salt) {
    for (uint32_t node = 0; node < nodes; node++) {
        for (uint32_t i = 0; i < vnodes; i++) {
            uint64_t position = probe_hash(probe_hash(salt, node), i);
            points[node * vnodes + i] = (struct quorum_point){position, node};
        }
    }
    qsort(points, (size_t)nodes * vnodes, sizeof *points, compare_points);
    return (struct quorum_ring){points, nodes * vnodes, nodes, nodes, count_regions(regions, nodes), regions, NULL};
}

void quorum_ring_set_zones(struct quorum_ring *ring, const uint32_t *zones) {
    ring->zones = count_regions(zones, ring->node_count) > ring->region_count ? zones : NULL;
}

void quorum_ring_keep(struct quorum_ring *ring, const struct node_set *members) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < ring->point_count; i++) {
        if (node_set_has(members, ring->points[i].node)) {
            ring->points[kept++] = ring->points[i];
        }
    }
    /* Dynamo 4.2: each member keeps all its points. */
    assert((uint64_t)kept * ring->holder_count == (uint64_t)ring->point_count * node_set_count(members));
    ring->point_count = kept;
    ring->holder_count = node_set_count(members);
}

uint64_t quorum_ring_position(uint64_t key) {
    return probe_hash(2, key);
}

/* Positions are hashes, so the points are spread evenly, and the distance to a position tells how many lie between. */
uint32_t quorum_ring_first_point(const struct quorum_ring *ring, uint64_t position) {
    enum { GUESSES = 2 };
    const int64_t count = ring->point_count, wanted = (int64_t)(position >> 40);
    if (count == 0) {
        return 0;
    }
    int64_t at = wanted * count / (1 << 24);
    for (int i = 0; i < GUESSES; i++) {
        at += (wanted - (int64_t)(ring->points[at].position >> 40)) * count / (1 << 24);
        at = at < 0 ? 0 : at;
        at = at >= count ? count - 1 : at;
    }
    while (at > 0 && ring->points[at - 1].position >= position) {
        at--;
    }
    while (at < count && ring->points[at].position < position) {
        at++;
    }
    return at < count ? (uint32_t)at : 0;
}

/* The part of the ring between the previous point and this one. */
static double arc(const struct quorum_ring *ring, uint32_t point) {
    uint32_t before = (point == 0 ? ring->point_count : point) - 1;
    uint64_t length = ring->points[point].position - ring->points[before].position;
    return before == point ? 1 : (double)length / 0x1p64;
}

void quorum_ring_shares(const struct quorum_ring *ring, double *shares) {
    for (uint32_t node = 0; node < ring->node_count; node++) {
        shares[node] = 0;
    }
    for (uint32_t i = 0; i < ring->point_count; i++) {
        shares[ring->points[i].node] += arc(ring, i);
    }
}

double quorum_ring_moved(const struct quorum_ring *before, const struct quorum_ring *after) {
    double share = 0;
    for (uint32_t i = 0; i < after->point_count; i++) {
        const struct quorum_point *point = &after->points[i];
        share +=
            before->points[quorum_ring_first_point(before, point->position)].node != point->node ? arc(after, i) : 0;
    }
    return share;
}

/* `places` has the region or the zone of each node. */
static uint32_t count_beside(const uint32_t *places, uint32_t node, const uint16_t *nodes, uint32_t count) {
    uint32_t found = 0;
    for (uint32_t i = 0; i < count; i++) {
        found += places[nodes[i]] == places[node];
    }
    return found;
}

struct crowding { /* the most chosen nodes that a further one may have beside it; UINT32_MAX: any number */
    uint32_t region, zone;
};

static bool has_room(const struct quorum_ring *ring, struct crowding most, uint32_t node, const uint16_t *nodes,
                     uint32_t count) {
    if (most.region != UINT32_MAX && count_beside(ring->regions, node, nodes, count) > most.region) {
        return false;
    }
    return most.zone == UINT32_MAX || count_beside(ring->zones, node, nodes, count) <= most.zone;
}

/* The different nodes in the order in which the ring has them from some point on, as far as they have been needed. */
struct ring_order {
    struct node_set seen, chosen;
    uint32_t next_point, count;
    uint16_t *nodes;
};

static uint32_t node_at(const struct quorum_ring *ring, struct ring_order *order, uint32_t index) {
    while (order->count <= index) {
        const uint32_t node = ring->points[order->next_point].node;
        order->next_point = order->next_point + 1 < ring->point_count ? order->next_point + 1 : 0;
        if (!node_set_has(&order->seen, node)) {
            node_set_add(&order->seen, node);
            order->nodes[order->count++] = (uint16_t)node;
        }
    }
    return order->nodes[index];
}

/* Adds each new node whose region and zone have room. */
static uint32_t walk(const struct quorum_ring *ring, struct ring_order *order, struct crowding most, uint16_t *nodes,
                     uint32_t found, uint32_t count) {
    for (uint32_t i = 0; i < ring->holder_count && found < count; i++) {
        const uint32_t node = node_at(ring, order, i);
        if (!node_set_has(&order->chosen, node) && has_room(ring, most, node, nodes, found)) {
            node_set_add(&order->chosen, node);
            nodes[found++] = (uint16_t)node;
        }
    }
    return found;
}

uint32_t quorum_ring_walk(const struct quorum_ring *ring, enum quorum_placement placement, uint64_t key,
                          uint32_t replicas, uint16_t *nodes, uint32_t count) {
    return quorum_ring_walk_from(ring, placement, quorum_ring_first_point(ring, quorum_ring_position(key)), replicas,
                                 nodes, count);
}

uint32_t quorum_ring_walk_from(const struct quorum_ring *ring, enum quorum_placement placement, uint32_t start,
                               uint32_t replicas, uint16_t *nodes, uint32_t count) {
    uint16_t ordered[8 * sizeof(struct node_set)];
    struct ring_order order = {.next_point = start, .nodes = ordered};
    uint32_t found = 0;
    count = count < ring->holder_count ? count : ring->holder_count;
    replicas = replicas < count ? replicas : count;
    /* One node from each region, then a second from each, and so on. */
    for (uint32_t most = 0; placement == QUORUM_PLACE_REGIONS && found < replicas; most++) {
        assert(ring->region_count > 0);
        const uint32_t full_round = found + ring->region_count; /* the rest of the ring could add nothing */
        const uint32_t wanted = full_round < replicas ? full_round : replicas;
        for (uint32_t in_zone = 0; ring->zones != NULL && in_zone < most; in_zone++) {
            found = walk(ring, &order, (struct crowding){most, in_zone}, nodes, found, wanted);
        }
        found = walk(ring, &order, (struct crowding){most, UINT32_MAX}, nodes, found, wanted);
    }
    found = walk(ring, &order, (struct crowding){UINT32_MAX, UINT32_MAX}, nodes, found, count);
    assert(found == count); /* Dynamo 4.3: the preference list has that many distinct nodes */
    return found;
}
