/* Restarts that another node requests, as if through an agent on the machine: the process is killed, and
 * starts again after a pause. */
#include "sim/machine/fault_effect.h"

enum { KILL, START }; /* flags of an EVENT_RESTART */

bool node_restart(struct node *node, node_id server, sim_time pause) {
    struct cluster *cluster = node->cluster;
    if (!cluster->nodes[server].is_up || cluster_is_cut(cluster, node->id, server)) {
        return false;
    }
    world_schedule(
        cluster->world, world_now(cluster->world),
        (struct event){
            .kind = EVENT_RESTART, .flags = KILL, .node = server, .word = (uint64_t)(pause > 0 ? pause : 0)});
    return true;
}

/* If a fault is keeping the process down at the end of the pause, the process starts when the fault ends. */
void process_restart(struct cluster *cluster, const struct event *event) {
    struct node *node = &cluster->nodes[event->node];
    if (event->flags == KILL && node->is_up) {
        node_kill(node);
        struct event start = *event;
        start.flags = START;
        world_schedule(cluster->world, time_add(world_now(cluster->world), (sim_time)event->word), start);
    } else if (event->flags == START && !node_is_alive(node) && !node->is_awaited &&
               !fault_holds_down(cluster, event->node, NULL, false)) {
        node_boot(node);
    }
}
