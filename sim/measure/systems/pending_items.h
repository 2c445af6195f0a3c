/* Items whose waits a model measures (PROBE_PENDING). Without them, a time metric would leave out its worst cases: the
 * items that still wait when the run ends. */
#ifndef SIM_MEASURE_SYSTEMS_PENDING_ITEMS_H
#define SIM_MEASURE_SYSTEMS_PENDING_ITEMS_H

#include "sim/base/number_map.h"
#include "sim/measure/systems/model_metrics.h"

struct pending_item {
    uint32_t system;
    node_id node;                 /* the first that reported it */
    uint64_t pending, settled;    /* bit 1 << metric for each wait that has begun, and that has ended */
    sim_time since, last_settled; /* when its waits began, and when one last ended for the first time */
    uint64_t repeated;            /* the same bits for each wait that has ended twice */
    sim_time last_repeated;       /* when one last ended for the second time */
};

/* In the world's state arena. An all-zero struct is empty. */
struct pending_items {
    struct pending_item *items;
    uint32_t count, capacity;
    struct number_map places; /* by a hash of system and item: its index, plus 1 */
};

void pending_items_probe(struct pending_items *all, struct arena *arena, uint32_t system, const struct probe *probe);
/* Adds a sample for each wait that has not ended. */
void pending_items_finish(const struct pending_items *all, struct model_metrics_samples *samples, sim_time now);
/* When all waits of an item had ended; SIM_NEVER: it still waits; 0: it never did. */
sim_time pending_items_settled_at(const struct pending_items *all, uint32_t system, uint64_t item);
/* The items of a system whose work was done twice before `until`: all their waits ended a second time. */
uint32_t pending_items_count_doubled(const struct pending_items *all, uint32_t system, sim_time until);

const struct pending_items *measures_pending_items(const struct measures *measures);

#endif
