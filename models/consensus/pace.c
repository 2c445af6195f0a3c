#include "models/consensus/pace.h"

bool pace_allows(struct node *node, node_id to, sim_time heartbeat, uint32_t timer) {
    const sim_time most = heartbeat / 10 + 1;
    if (node_send_backlog(node, to) <= most) {
        return true;
    }
    if (!node_is_armed(node, timer)) {
        node_arm(node, timer, most);
    }
    return false;
}

/* A message to each peer takes about one heartbeat together. */
uint32_t pace_message_bytes(const struct node *node, node_id to, sim_time heartbeat) {
    const uint32_t most = UINT32_C(1) << 30; /* one more entry cannot overflow the size */
    const uint32_t bytes = node_send_capacity(node, to, heartbeat / (sim_time)node_count(node));
    return bytes < most ? bytes : most;
}
