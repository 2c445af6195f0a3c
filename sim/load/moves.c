/* Users outlive their region. Some time after it is isolated for good, each of its clients goes on in the nearest place
 * that has clients and is not lost. It keeps its session and its keys, and calls from the endpoint of a client there.
 * Each of its operations takes the round trip between the two places longer. A client that stays, but
 * keeps to the servers of a lost region, turns to the next region after the same time. */
#include "sim/caller/down_nodes.h"
#include "sim/load/internal.h"

#include <assert.h>

static bool isolates(const struct cluster_config *config, const struct fault_config *fault, uint32_t place) {
    const bool is_final =
        fault->kind == FAULT_PARTITION && fault->form == PARTITION_ISOLATE && fault->length == SIM_NEVER;
    for (uint32_t i = 0; is_final && i < fault->groups[0].count; i++) {
        const struct selector *member = &fault->groups[0].members[i];
        if (member->kind == SELECT_REGION && network_is_within(config->network, place, member->index)) {
            return true;
        }
    }
    return false;
}

sim_time load_lost_at(const struct cluster *cluster, uint32_t place) {
    const struct cluster_config *config = cluster_configuration(cluster);
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(cluster, i);
        if (isolates(config, &config->faults[it->fault], place)) {
            return it->start;
        }
    }
    return SIM_NEVER;
}

/* SIM_NEVER: `host` cannot take the client. */
static sim_time round_trip_to(const struct load *load, const struct client *client, const struct client *host) {
    const struct network_config *network = cluster_configuration(load->cluster)->network;
    const uint32_t place = load_origin_of(load, host);
    if (host->consumer != nullptr || place == CONFIG_NO_REGION || load_lost_at(load->cluster, place) != SIM_NEVER) {
        return SIM_NEVER;
    }
    return network->round_trip[(size_t)load_origin_of(load, client) * network->region_count + place];
}

/* The nearest clients take turns, those of its own workload first. nullptr: there are none. */
static const struct client *find_host(const struct load *load, const struct client *client) {
    const struct client *const end = load->clients + load->client_count;
    sim_time least = SIM_NEVER;
    uint32_t counts[2] = {}; /* of any workload, and of its own */
    for (const struct client *it = load->clients; it < end; it++) {
        const sim_time trip = round_trip_to(load, client, it);
        if (trip < least) {
            least = trip;
            counts[0] = counts[1] = 0;
        }
        counts[0] += trip == least;
        counts[1] += trip == least && it->workload == client->workload;
    }
    if (least == SIM_NEVER) {
        return nullptr;
    }
    const struct client *host = load->clients;
    uint32_t turn = (uint32_t)(client - load->clients) % counts[counts[1] > 0];
    while (round_trip_to(load, client, host) != least || (counts[1] > 0 && host->workload != client->workload) ||
           turn-- > 0) {
        host++;
        assert(host < end);
    }
    return host;
}

sim_time load_follow_loss(struct load *load, struct client *client) {
    const sim_time lost_at = load_lost_at(load->cluster, cluster_region_of(load->cluster, client->caller.endpoint));
    const struct workload_config *workload = load_workload_of(load, client);
    if (lost_at == SIM_NEVER && world_now(load->world) - workload->reconnect.after >= workload->probes.loss) {
        down_nodes_leave_dead_region(&client->caller, load->cluster);
    }
    if (lost_at == SIM_NEVER || client->consumer != nullptr) {
        return 0;
    }
    const sim_time moves_at = lost_at + workload->reconnect.after;
    if (world_now(load->world) < moves_at) {
        return moves_at;
    }
    const struct client *host = find_host(load, client);
    if (host != nullptr) {
        caller_move(load->calls, &client->caller, &host->caller);
        client->detour = round_trip_to(load, client, host);
    }
    return 0;
}
