#include "sim/report/design/longest_way.h"

#include "sim/base/memory.h"
#include "sim/run/setting.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>

/* Links and types of messages with a latency of their own may be faster than the regions' round trips. So may a node
 * without a region. */
static bool has_shortcuts(const struct scenario *scenario) {
    const struct network_config *network = &scenario->network;
    bool has_any = false;
    for (uint32_t i = 0; i < network->link_count; i++) {
        has_any |= (network->links[i].path.given & PATH_LATENCY) != 0;
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        has_any |= (network->messages[i].path.given & PATH_LATENCY) != 0;
    }
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        for (uint32_t i = 0; i < it->nodes; i++) {
            has_any |= it->regions == NULL || it->regions[i] == CONFIG_NO_REGION;
        }
    }
    return has_any;
}

/* Dijkstra's algorithm. Returns the least time of a message to each region; free() it. */
static sim_time *fastest_ways(const struct network_config *network, uint32_t from) {
    const uint32_t count = network->region_count;
    sim_time *times = memory_new(count, sizeof *times);
    bool *is_final = memory_new(count, sizeof *is_final);
    for (uint32_t to = 0; to < count; to++) {
        times[to] = to == from ? 0 : SIM_NEVER;
    }
    for (uint32_t via = from; via < count;) {
        uint32_t nearest = count;
        is_final[via] = true;
        for (uint32_t to = 0; to < count; to++) {
            const sim_time relayed = times[via] + network->round_trip[(size_t)via * count + to] / 2;
            if (relayed < times[to]) {
                times[to] = relayed;
            }
            if (!is_final[to] && (nearest == count || times[to] < times[nearest])) {
                nearest = to;
            }
        }
        via = nearest;
    }
    free(is_final);
    return times;
}

struct longest_way limits_longest_way(const struct scenario *scenario) {
    const struct network_config *network = &scenario->network;
    struct longest_way way = {0};
    if (!limits_shares_keys(scenario) || has_shortcuts(scenario)) {
        return way;
    }
    uint32_t homes[CHOICE_MOST_REGIONS - 1], count = 0; /* further ones share a column, and so have no median */
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    choice_setting_add(setting, scenario);
    for (uint32_t region = 0; region < network->region_count && count < CHOICE_MOST_REGIONS - 1; region++) {
        const uint32_t column = choice_region_index(setting, scenario, region);
        if (column < setting->region_count && setting->regions[column].name.text[0] != '\0') {
            homes[count++] = region;
        }
    }
    free(setting);
    for (uint32_t from = 0; from < count; from++) {
        sim_time *times = fastest_ways(network, homes[from]);
        for (uint32_t to = 0; to < count; to++) {
            const double time_s = (double)times[homes[to]] / 1e9;
            if (time_s > way.time_s) {
                way = (struct longest_way){time_s, phrase_of("%s", region_place(network, homes[from])),
                                           phrase_of("%s", region_place(network, homes[to]))};
            }
        }
        free(times);
    }
    return way;
}
