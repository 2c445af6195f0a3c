/* Removes from a scenario what an exploration does not need. Bandwidths and service times would only add steps in which
 * nothing happens. Random losses are replaced by the bound on losses. */
#include "sim/base/memory.h"
#include "sim/ext/explore/search/explore_internal.h"

#include <stdlib.h>
#include <string.h>

static void *copy_of(const void *items, size_t count, size_t size) {
    void *copy = memory_new(count, size);
    if (count > 0) {
        memcpy(copy, items, count * size);
    }
    return copy;
}

static void make_plain(struct path_config *path) {
    path->bits_per_second = path->loss = path->duplicate = 0;
    path->transport = TRANSPORT_DATAGRAM;
    path->ordered = false;
}

void explore_simplify(const struct scenario *scenario, struct plain_scenario *plain) {
    struct network_config *network = &plain->scenario.network;
    plain->scenario = *scenario;
    plain->systems = copy_of(scenario->systems, scenario->system_count, sizeof *plain->systems);
    plain->links = copy_of(network->links, network->link_count, sizeof *plain->links);
    plain->messages = copy_of(network->messages, network->message_count, sizeof *plain->messages);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        struct system_config *system = &plain->systems[i];
        system->port_bits_per_second = 0;
        system->uses_tcp = false;
        if (dist_mean(&system->disk_sync) <= 0) {
            system->disk_sync = dist_constant(EXPLORE_SYNC);
        }
        system->service = dist_constant(0);
        system->type_services = NULL;
        system->has_request_service = system->has_reply_service = system->has_timer_service = false;
        system->has_key_service = system->has_costs = false;
    }
    make_plain(&network->base);
    for (uint32_t i = 0; i < network->link_count; i++) {
        make_plain(&plain->links[i].path);
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        make_plain(&plain->messages[i].path);
    }
    plain->scenario.systems = plain->systems;
    network->links = plain->links;
    network->messages = plain->messages;
}

void explore_free_simplified(struct plain_scenario *plain) {
    free(plain->systems);
    free(plain->links);
    free(plain->messages);
}
