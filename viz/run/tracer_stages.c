/* Chooses what the stages of a moment show: which key, and which part of the logs. */
#include "sim/base/memory.h"
#include "viz/run/tracer_internal.h"

#include <assert.h>

static uint64_t key_to_follow(const struct tracer *tracer, const uint64_t *followed) {
    if (followed != NULL) {
        return *followed;
    }
    const struct history *history = load_history(tracer->run->load);
    uint64_t key = history->count > 0 ? history->operations[0].key : 0;
    sim_time latest = 0;
    for (node_id id = 0; id < tracer->node_count; id++) {
        if (tracer->nodes[id].proposed_at > latest) {
            latest = tracer->nodes[id].proposed_at;
            key = tracer->nodes[id].proposed;
        }
    }
    return key;
}

void tracer_add_stages(const struct tracer *tracer, struct moment *moment, const uint64_t *followed) {
    assert(moment->stages == NULL && moment->at == world_now(tracer->run->world));
    uint64_t key = key_to_follow(tracer, followed);
    moment->stage_count = tracer->run->scenario->system_count;
    moment->stages = memory_new(moment->stage_count, sizeof *moment->stages);
    for (uint32_t system = 0; system < moment->stage_count; system++) {
        uint64_t low = UINT64_MAX, high = 0;
        for (node_id id = 0; id < moment->node_count; id++) {
            const struct moment_node *node = &moment->nodes[id];
            if (cluster_system_of(tracer->run->cluster, id) == system && node->look.is_up && node->has_log) {
                low = node->commit < low ? node->commit : low;
                high = node->commit > high ? node->commit : high;
            }
        }
        moment->stages[system] = stage_take(tracer->run, system, key, low < high ? low : high, high);
    }
}
