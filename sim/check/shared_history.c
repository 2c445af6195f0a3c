#include "sim/check/shared_history.h"

/* Operations that are spread over several systems are judged only for the system that spreads them. Workloads that use
 * those systems directly may or may not touch the same data. */
static bool may_meet(const struct cluster *cluster, uint32_t one, uint32_t other, bool *reached) {
    uint32_t count = cluster_configuration(cluster)->system_count;
    bool meets = false;
    cluster_reach(cluster, one, reached);
    cluster_reach(cluster, other, reached + count);
    for (uint32_t i = 0; i < count; i++) {
        meets = meets || (reached[i] && reached[count + i]);
    }
    return meets;
}

/* Assigns each operation to the first of the workloads that share its data. */
static const struct history *rename_workloads(struct arena *arena, const struct history *history, const uint16_t *first,
                                              uint32_t workload_count) {
    struct history *renamed = arena_alloc(arena, sizeof *renamed);
    *renamed = *history;
    renamed->operations = arena_alloc(arena, ((size_t)history->count + 1) * sizeof *renamed->operations);
    for (uint32_t i = 0; i < history->count; i++) {
        struct operation *operation = &renamed->operations[i];
        *operation = history->operations[i];
        operation->workload = operation->workload < workload_count ? first[operation->workload] : operation->workload;
    }
    return renamed;
}

struct shared_data data_share(struct arena *arena, const struct cluster *cluster, const struct history *history,
                              const struct workload_config *workloads, uint32_t workload_count) {
    size_t room = (size_t)workload_count + 1;
    struct shared_data data = {.history = history,
                               .first = arena_alloc(arena, room * sizeof *data.first),
                               .system = arena_alloc(arena, room * sizeof *data.system),
                               .is_shared = arena_alloc(arena, room * sizeof *data.is_shared),
                               .is_unclear = arena_alloc(arena, room * sizeof *data.is_unclear)};
    bool *reached = arena_alloc(arena, 2 * (size_t)cluster_configuration(cluster)->system_count * sizeof *reached);
    bool is_any_shared = false;
    for (uint32_t w = 0; w < workload_count; w++) {
        data.first[w] = (uint16_t)w;
        data.system[w] = cluster_keeper(cluster, workloads[w].target);
        for (uint32_t before = w; !workload_kinds[workloads[w].kind].is_apart && before-- > 0;) {
            const struct workload_description *kind = &workload_kinds[workloads[w].kind],
                                              *other = &workload_kinds[workloads[before].kind];
            if (other->is_apart || (kind != other && (kind->has_own_data || other->has_own_data))) {
                continue;
            }
            if (data.system[before] == data.system[w]) {
                data.first[w] = data.first[before];
                data.is_shared[w] = data.is_shared[before] = is_any_shared = true;
            } else if (may_meet(cluster, data.system[before], data.system[w], reached)) {
                data.is_unclear[w] = data.is_unclear[before] = true;
            }
        }
    }
    if (is_any_shared) {
        data.history = rename_workloads(arena, history, data.first, workload_count);
    }
    return data;
}
