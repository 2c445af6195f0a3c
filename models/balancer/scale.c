/* Autoscaling, like Kubernetes' horizontal pod autoscaler: it periodically measures how many calls were open, and sets
 * the number of servers so that each has its target load. A new server takes a while to start serving; one that is
 * stopped keeps its connections for a while. */
#include "models/balancer/internal.h"

/* A server is stopped only after this many consecutive checks show that fewer would be enough. Otherwise a
 * fluctuating load would restart it immediately. */
enum { CALM_LOOKS = 10 };

static uint32_t count_wanted(const struct balancer_params *params, const struct pool *pool, uint32_t present) {
    double open = (double)pool->open_time / (double)params->scale_every;
    double exact = open / params->load;
    uint32_t least = params->least > 0 ? (uint32_t)params->least : 1, most = 2 * present;
    most = most < pool->count ? most : pool->count;
    uint32_t wanted = exact >= most ? most : (uint32_t)exact + 1;
    return wanted < least ? least : wanted > most ? most : wanted;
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
        uint32_t wanted = count_wanted(params, pool, present);
        pool->open_time = 0;
        pool->calm = wanted < present ? pool->calm + 1 : 0;
        if (wanted > present) {
            scale_start(node, pool, wanted - present);
        } else if (pool->calm >= CALM_LOOKS) {
            scale_stop(node, pool);
        } else {
            continue;
        }
        pool_refresh(node, pool);
    }
    pools_wait(node, balancer);
    node_arm(node, TIMER_SCALE, params->scale_every);
}
