/* The orders that customers place, and when they stop. */
#include "sim/load/internal.h"

enum { MOST_AMOUNT = 100 };

/* Each client numbers its own orders; the numbers are unique across all clients. */
void load_plan_order(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    uint64_t index = (uint64_t)(client - load->clients);
    plan->kind = OP_ORDER;
    plan->key = (uint64_t)client->sequence * load->client_count + index + 1;
    plan->expected = (int64_t)load_draw_key(load, client, draw, false) + 1;
    plan->parts = draw_between(draw, 1, MOST_AMOUNT);
}

/* Clients stop early, by at most a quarter of the run, so that open orders can finish. */
sim_time load_orders_end(const struct workload_config *workload, sim_time duration) {
    (void)workload;
    return duration - (duration / 4 < ORDERS_PATIENCE ? duration / 4 : ORDERS_PATIENCE);
}
