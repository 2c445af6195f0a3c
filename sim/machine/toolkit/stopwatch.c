/* Stopwatches of true time, for the metrics of models (spacelike/probes.h). */
#include "sim/base/hash.h"
#include "sim/base/number_map.h"
#include "sim/machine/internal.h"

struct stopwatches {
    struct number_map places; /* in `starts`, plus 1 */
    sim_time *starts;
    uint32_t count, capacity;
};

static uint64_t key_of_stopwatch(const struct node *node, uint64_t item) {
    return hash_add(hash_text(node->system->model->name), item);
}

void node_start_stopwatch(struct node *node, uint64_t item, const struct request *request) {
    struct cluster *cluster = node->cluster;
    if (cluster->stopwatches == nullptr) {
        cluster->stopwatches = arena_alloc(cluster->arena, sizeof *cluster->stopwatches);
    }
    struct stopwatches *all = cluster->stopwatches;
    uint32_t *place = number_map_add(&all->places, cluster->arena, key_of_stopwatch(node, item));
    if (*place == 0) {
        all->starts = arena_array_reserve(cluster->arena, all->starts, all->count, &all->capacity, sizeof *all->starts);
        all->starts[all->count++] = request != nullptr ? request->began : world_now(cluster->world);
        *place = all->count;
    }
}

sim_time node_read_stopwatch(const struct node *node, uint64_t item) {
    const struct stopwatches *all = node->cluster->stopwatches;
    const uint32_t place = all != nullptr ? number_map_find(&all->places, key_of_stopwatch(node, item)) : 0;
    return place != 0 ? world_now(node->cluster->world) - all->starts[place - 1] : 0;
}
