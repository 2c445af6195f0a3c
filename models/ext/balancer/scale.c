/* Autoscaling: starts and stops servers as the shared rule says (models/ext/scaling). The load is the mean number of
 * open calls. A new server takes a while to start serving; one that is stopped keeps its connections for a while. */
#include "models/ext/balancer/internal.h"

#include <assert.h>

struct scaling_rule scale_rule(const struct balancer_params *params) {
    return (struct scaling_rule){.least = params->least,
                                 .load = params->load,
                                 .cpu = params->cpu,
                                 .scale_every = params->scale_every,
                                 .scale_down_after = params->scale_down_after};
}

static enum scaled_stage stage_of(const void *context, uint32_t index) {
    const struct pool *pool = context;
    enum stage stage = pool->servers[index].stage;
    return stage == STAGE_SERVING ? SCALED_SERVING : stage == STAGE_WARMING ? SCALED_STARTING : SCALED_OFF;
}

static struct scaled_group group_of(const struct node *node, const struct pool *pool) {
    const struct balancer_params *params = node_params(node);
    return (struct scaled_group){.first = pool->first,
                                 .count = pool->count,
                                 .stage = stage_of,
                                 .context = pool,
                                 .load = (double)pool->open_time / (double)params->scale_every};
}

void scale_begin(struct node *node, struct balancer *balancer) {
    const struct balancer_params *params = node_params(node);
    for (uint32_t use = 0; use < USE_COUNT; use++) {
        const struct scaled_group group = group_of(node, &balancer->pools[use]);
        autoscaler_start(node, &balancer->pools[use].autoscaler, &group);
    }
    node_arm_periodic(node, TIMER_SCALE, params->scale_every);
}

/* Servers that are still draining return to service immediately; others have to boot. */
void scale_start(struct node *node, struct pool *pool, uint32_t count) {
    const struct balancer_params *params = node_params(node);
    for (uint32_t i = 0; i < pool->count && count > 0; i++) {
        struct server *server = &pool->servers[i];
        if (server->stage == STAGE_DRAINING) {
            server->stage = STAGE_SERVING;
            server->stage_ends = 0;
            count--;
        }
    }
    for (uint32_t i = 0; i < pool->count && count > 0; i++) {
        struct server *server = &pool->servers[i];
        if (server->stage == STAGE_STANDBY) {
            server->stage = STAGE_WARMING;
            server->stage_ends = node_monotonic(node) + params->warm_up + 1;
            server->is_down = false;
            count--;
        }
    }
    assert(count == 0); /* no more are asked for than stand by */
}

void scale_stop(struct node *node, struct pool *pool) {
    const struct balancer_params *params = node_params(node);
    for (uint32_t i = pool->count; i-- > 0;) {
        struct server *server = &pool->servers[i];
        if (server->stage == STAGE_SERVING) {
            server->stage = STAGE_DRAINING;
            server->stage_ends = node_monotonic(node) + params->drain + 1;
            return;
        }
    }
}

/* Servers that do not serve yet go first. */
static void stop_several(struct node *node, struct pool *pool, uint32_t count) {
    for (uint32_t i = pool->count; i-- > 0 && count > 0;) {
        if (pool->servers[i].stage == STAGE_WARMING) {
            pool->servers[i].stage = STAGE_STANDBY;
            pool->servers[i].stage_ends = 0;
            count--;
        }
    }
    for (; count > 0; count--) {
        scale_stop(node, pool);
    }
}

void scale_look(struct node *node, struct balancer *balancer) {
    const struct balancer_params *params = node_params(node);
    for (uint32_t use = 0; use < USE_COUNT; use++) {
        struct pool *pool = &balancer->pools[use];
        uint32_t present = 0;
        for (uint32_t i = 0; i < pool->count; i++) {
            present += pool->servers[i].stage == STAGE_SERVING || pool->servers[i].stage == STAGE_WARMING;
        }
        bool is_upgraded = balancer->pools[USE_NEXT].count > 0 && (use == USE_SERVERS || use == USE_NEXT);
        if (present == 0 || is_upgraded) {
            continue;
        }
        pool_count_open(node, pool);
        const struct scaled_group group = group_of(node, pool);
        uint32_t wanted = autoscaler_decide(node, &pool->autoscaler, scale_rule(params), &group);
        assert(wanted >= params->least || wanted == pool->count);
        pool->open_time = 0;
        if (wanted > present) {
            scale_start(node, pool, wanted - present);
        } else if (wanted < present) {
            stop_several(node, pool, present - wanted);
        } else {
            continue;
        }
        pool_refresh(node, pool);
    }
    pools_wait(node, balancer);
    node_arm(node, TIMER_SCALE, params->scale_every);
}
