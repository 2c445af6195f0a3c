/* A shop whose customers are the users of a graph. Nothing is stored: orders and posts are computed by hashing their
 * numbers. */
#include "sim/base/hash.h"
#include "sim/spacelike.h"

enum { OF_ITEMS = 1, OF_PRICES, OF_POSTS }; /* a separate hash for each */

static uint64_t drawn(uint64_t what, uint64_t number, uint64_t part) {
    return hash_mix(hash_mix(what * UINT64_C(0x9e3779b97f4a7c15) + number) + part);
}

/* The first orders, one per user, have random customers. Then all users buy in turn. */
struct shop_order shop_order(const struct graph *graph, uint64_t number) {
    uint32_t users = graph_users(graph);
    uint64_t customer = number > users ? number - 1 : drawn(OF_ITEMS, number, 0);
    struct shop_order order = {.customer = 1 + (uint32_t)(customer % users),
                               .count = 1 + (uint32_t)(drawn(OF_ITEMS, number, 1) % SHOP_MOST_ITEMS)};
    for (uint32_t i = 0; i < order.count; i++) {
        order.products[i] = 1 + (uint32_t)(drawn(OF_ITEMS, number, 2 + i) % users);
    }
    return order;
}

uint64_t shop_purchase(const struct graph *graph, uint64_t customer, uint32_t number) {
    return customer + (uint64_t)(SHOP_PURCHASES - number) * graph_users(graph);
}

int64_t shop_price(uint64_t product) {
    return 100 + (int64_t)(drawn(OF_PRICES, product, 0) % 10000);
}

/* Combines the post's position among the author's posts, random bits, and the author, so that no two posts are
 * equal. */
int64_t shop_post(uint64_t user, uint32_t number) {
    uint64_t turn = SHOP_POSTS - number;
    return (int64_t)((turn << 24 | drawn(OF_POSTS, user, number) >> 40) << 27 | user);
}
