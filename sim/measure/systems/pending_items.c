#include "sim/measure/systems/pending_items.h"

#include "sim/base/hash.h"

enum { MOST_METRICS = 64 };

static uint64_t key_of(uint32_t system, uint64_t item) {
    return hash_add(hash_mix(item), system);
}

void pending_items_probe(struct pending_items *all, struct arena *arena, uint32_t system, const struct probe *probe) {
    if (probe->a >= MOST_METRICS) {
        return;
    }
    uint32_t *place = number_map_add(&all->places, arena, key_of(system, probe->b));
    if (*place == 0) {
        all->items = arena_array_reserve(arena, all->items, all->count, &all->capacity, sizeof *all->items);
        all->items[all->count++] = (struct pending_item){.system = system, .node = probe->node};
        *place = all->count;
    }
    struct pending_item *item = &all->items[*place - 1];
    const uint64_t metric = UINT64_C(1) << probe->a;
    if (probe->kind == PROBE_PENDING) {
        item->pending |= metric;
        item->since = probe->c < (uint64_t)probe->at ? probe->at - (sim_time)probe->c : 0;
    } else if ((item->settled & metric) == 0) {
        item->settled |= metric;
        item->last_settled = probe->at;
    } else if ((item->repeated & metric) == 0) {
        item->repeated |= metric;
        item->last_repeated = probe->at;
    }
}

void pending_items_finish(const struct pending_items *all, struct model_metrics_samples *samples, sim_time now) {
    const sim_time last_instant = now - 1; /* windows do not include their ends */
    for (uint32_t i = 0; i < all->count; i++) {
        const struct pending_item *item = &all->items[i];
        for (uint64_t open = item->pending & ~item->settled; open != 0; open &= open - 1) {
            const uint32_t metric = (uint32_t)__builtin_ctzll(open);
            model_metrics_add(samples, item->system, metric, item->node, last_instant, now - item->since);
        }
    }
}

sim_time pending_items_settled_at(const struct pending_items *all, uint32_t system, uint64_t item) {
    const uint32_t place = number_map_find(&all->places, key_of(system, item));
    if (place == 0) {
        return 0;
    }
    const struct pending_item *found = &all->items[place - 1];
    return (found->pending & ~found->settled) != 0 ? SIM_NEVER : found->last_settled;
}

uint32_t pending_items_count_doubled(const struct pending_items *all, uint32_t system, sim_time until) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < all->count; i++) {
        const struct pending_item *item = &all->items[i];
        const bool is_doubled = item->pending != 0 && (item->pending & ~item->repeated) == 0;
        count += is_doubled && item->system == system && item->last_repeated < until;
    }
    return count;
}
