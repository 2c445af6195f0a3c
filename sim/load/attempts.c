#include "sim/load/attempts.h"

#include "sim/load/internal.h"
#include "sim/load/judged.h"

static enum attempt_reason reason_of(const struct call *call) {
    if (call->asked_before != NODE_NONE) {
        return ATTEMPT_HEDGE;
    }
    if (call->hops > 0) {
        return ATTEMPT_REDIRECT;
    }
    return call->tries > 1 ? ATTEMPT_RETRY : ATTEMPT_FIRST;
}

static enum attempt_target target_of(const struct cluster *cluster, node_id client, node_id node) {
    if (!cluster_can_talk(cluster, client, node)) {
        return ATTEMPT_CUT_OFF;
    }
    return cluster_is_up(cluster, node) && !cluster_is_paused(cluster, node) ? ATTEMPT_REACHABLE : ATTEMPT_DOWN;
}

static void record_attempt(void *context, const struct call *call) {
    struct load *load = context;
    const struct operation *operation = load_operation(load, call->index);
    if (operation == NULL || !load_judges(load, operation)) {
        return;
    }
    struct client_attempts *all = &load->attempts;
    all->items = arena_array_reserve(load->arena, all->items, all->count, &all->capacity, sizeof *all->items);
    all->items[all->count++] =
        (struct client_attempt){.sent = call->sent,
                                .operation = call->index,
                                .node = call->asked,
                                .reason = (uint8_t)reason_of(call),
                                .target = (uint8_t)target_of(load->cluster, call->caller->endpoint, call->asked)};
}

void load_record_attempts(struct load *load, bool is_on) {
    const bool starts = is_on && load->owner.sent == NULL;
    load->owner.sent = is_on ? record_attempt : NULL;
    for (uint32_t slot = 0; starts && slot < calls_count(load->calls); slot++) {
        const struct call *call = calls_at(load->calls, slot);
        if (call->state == CALL_ASKING && call->caller->owner == &load->owner) {
            record_attempt(load, call);
        }
    }
}

const struct client_attempts *load_recorded_attempts(const struct load *load) {
    return &load->attempts;
}
