/* Autoscaling of consumers. The autoscaler is part of the platform: it reads the length of the queues from outside, and
 * does not crash with a node. The first node that is due makes its decision. */
#include "models/ext/service/internal.h"

struct platform {
    struct autoscaler autoscaler;
    sim_time now, decided_at; /* true times, like those in `ready_at` */
    uint32_t wanted;          /* number of nodes that run, from the first on */
    sim_time ready_at[];      /* by node: when it has warmed up */
};

struct scaling_rule consumers_rule(const struct service_params *params) {
    return (struct scaling_rule){params->least, params->load, params->cpu, params->scale_every,
                                 params->scale_down_after};
}

static enum scaled_stage stage_of(const void *context, uint32_t index) {
    const struct platform *platform = context;
    return index >= platform->wanted                   ? SCALED_OFF
           : platform->ready_at[index] > platform->now ? SCALED_STARTING
                                                       : SCALED_SERVING;
}

static struct platform *new_platform(struct server *server, uint32_t system) {
    uint32_t nodes = (uint32_t)node_count(server->node);
    struct platform *platform = journal_alloc(server->journal, sizeof *platform + nodes * sizeof(sim_time));
    platform->autoscaler.servers = journal_alloc(server->journal, (nodes + 1) * sizeof *platform->autoscaler.servers);
    platform->wanted = server->params->least > 0 ? (uint32_t)server->params->least : nodes;
    journal_add_sample(server->journal, SAMPLE_CONSUMERS, system, platform->wanted);
    return platform;
}

static void decide(struct server *server, struct platform *platform, uint32_t system) {
    struct scaled_group group = {node_peer(server->node, 0), (uint32_t)node_count(server->node), stage_of, platform, 0};
    for (uint32_t i = 0; i < server->consumer_count; i++) {
        const struct handler *handler = server->consumers[i].handler;
        group.load += (double)journal_backlog(server->journal, handler->table, handler->rank);
    }
    uint32_t wanted = autoscaler_decide(server->node, &platform->autoscaler, consumers_rule(server->params), &group);
    for (uint32_t i = platform->wanted; i < wanted; i++) {
        platform->ready_at[i] = platform->now + server->params->warm_up;
    }
    if (wanted != platform->wanted) {
        journal_add_sample(server->journal, SAMPLE_CONSUMERS, system, wanted);
    }
    platform->wanted = wanted;
}

void scale_consumers(struct server *server) {
    const struct service_params *params = server->params;
    if (!service_scales(params)) {
        consume_all(server);
        return;
    }
    uint32_t system = (uint32_t)(server->service->system - server->design->systems);
    uint32_t self = (uint32_t)node_index(server->node);
    void **kept = journal_platform(server->journal, system);
    struct platform *platform = *kept = *kept != NULL ? *kept : new_platform(server, system);
    const sim_time now = platform->now = journal_now(server->journal);
    const sim_time early = params->scale_every - node_phase(server->node, params->scale_every);
    const sim_time period = now - (now + early) % params->scale_every;
    if (period > platform->decided_at && scaling_is_on(consumers_rule(params))) {
        platform->decided_at = period;
        decide(server, platform, system);
    }
    sim_time next = period + params->scale_every;
    if (stage_of(platform, self) == SCALED_STARTING && platform->ready_at[self] < next) {
        next = platform->ready_at[self];
    }
    server->is_standing_by = stage_of(platform, self) != SCALED_SERVING;
    node_arm(server->node, TIMER_SCALE, next - now);
    consume_all(server);
}
