/* Learns how callers choose one of several nodes. Each policy predicts how often a request misses the nodes with the
 * fewest open requests. If a share f of the nodes has the fewest, a random choice misses with probability 1 - f, the
 * better of two nodes with (1 - f)^2, and a comparison of all nodes never. Round-robin is easy to recognise. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/learn.h"

#include <stdlib.h>

enum { MOST_NODES = 64, LEAST_MISSES = 20, LEAST_TURNS = 100 };

struct choosing { /* choices among the nodes of one service */
    uint32_t nodes[MOST_NODES];
    uint32_t next[MOST_NODES]; /* by node: the node that was chosen after it last time */
    uint32_t open[MOST_NODES];
    uint32_t count, last;
    uint32_t choices, turns, misses;
    double of_random, of_two;
};

/* The index of a node, or MOST_NODES if there are too many nodes. */
static uint32_t place_of(struct choosing *choosing, uint32_t node) {
    for (uint32_t i = 0; i < choosing->count; i++) {
        if (choosing->nodes[i] == node) {
            return i;
        }
    }
    if (choosing->count < MOST_NODES) {
        choosing->next[choosing->count] = MOST_NODES;
        choosing->nodes[choosing->count++] = node;
        return choosing->count - 1;
    }
    return MOST_NODES;
}

static void choose(struct choosing *choosing, uint32_t chosen, uint32_t nodes) {
    uint32_t fewest = UINT32_MAX, with_fewest = 0;
    for (uint32_t i = 0; i < choosing->count; i++) {
        with_fewest = choosing->open[i] < fewest ? 1 : with_fewest + (choosing->open[i] == fewest);
        fewest = choosing->open[i] < fewest ? choosing->open[i] : fewest;
    }
    if (choosing->count == nodes) { /* every node has been seen */
        double others = 1 - (double)with_fewest / nodes;
        choosing->misses += choosing->open[chosen] > fewest;
        choosing->of_random += others;
        choosing->of_two += others * others;
    }
    if (choosing->choices++ > 0) {
        choosing->turns += choosing->next[choosing->last] == chosen;
        choosing->next[choosing->last] = chosen;
    }
    choosing->last = chosen;
}

static enum learned_policy policy_of(const struct choosing *choosing) {
    double misses = choosing->misses;
    if (choosing->choices >= LEAST_TURNS && choosing->turns > 0.9 * choosing->choices) {
        return POLICY_IN_TURN;
    }
    if (choosing->of_random < LEAST_MISSES || misses > (choosing->of_random + choosing->of_two) / 2) {
        return POLICY_RANDOM;
    }
    return misses > choosing->of_two / 2 ? POLICY_BETTER_OF_TWO : POLICY_FEWEST_OPEN;
}

void learn_policies(const struct visits *visits, const uint32_t *service_of, struct learned *learned) {
    struct choosing *services = memory_new(learned->service_count, sizeof *services);
    struct sort_entry *events = memory_new(2 * (uint64_t)visits->count, sizeof *events);
    struct sort_entry *spare = memory_new(2 * (uint64_t)visits->count, sizeof *spare);
    uint32_t count = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (learned->services[service_of[visit->service] - 1].nodes_seen > 1) {
            events[count++] = (struct sort_entry){.key = sort_key_of(visit->called), .what = 2 * (uint64_t)i};
            events[count++] = (struct sort_entry){.key = sort_key_of(visit->returned), .what = 2 * (uint64_t)i + 1};
        }
    }
    sort_entries(events, spare, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct visit *visit = &visits->items[events[i].what / 2];
        uint32_t service = service_of[visit->service] - 1;
        struct choosing *choosing = &services[service];
        uint32_t chosen = place_of(choosing, visit->node);
        bool is_end = (events[i].what & 1) != 0;
        if (chosen == MOST_NODES) {
            continue;
        }
        if (!is_end) {
            choose(choosing, chosen, learned->services[service].nodes_seen);
            choosing->open[chosen]++;
        } else if (choosing->open[chosen] > 0) {
            choosing->open[chosen]--;
        }
    }
    for (uint32_t i = 0; i < learned->service_count; i++) {
        learned->services[i].policy = policy_of(&services[i]);
    }
    free(services);
    free(events);
    free(spare);
}
