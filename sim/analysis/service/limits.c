#include "sim/analysis/service/limits.h"

#include "sim/base/memory.h"
#include "sim/run/setting.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>

static bool is_alike(const struct workload_config *one, const struct workload_config *other) {
    return one->target == other->target && one->keys.kind == other->keys.kind && one->keys.first == other->keys.first &&
           one->keys.count == other->keys.count;
}

bool limits_shares_keys(const struct scenario *scenario) {
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        const bool does_both = access_share(it, ACCESS_READ) > 0 && access_share(it, ACCESS_WRITE) > 0;
        if (workload_kinds[it->kind].family != FAMILY_REGISTERS || it->keys.kind == KEYS_HOMES || !does_both ||
            !is_alike(it, &scenario->workloads[0])) {
            return false;
        }
    }
    return scenario->workload_count > 0;
}

/* ---- Latency ---- */

/* ---- Partitions ---- */

static bool is_in_group(const struct scenario *scenario, struct selector_group group, uint32_t region) {
    for (uint32_t i = 0; i < group.count && region != CONFIG_NO_REGION; i++) {
        if (group.members[i].kind == SELECT_REGION &&
            network_is_within(&scenario->network, region, group.members[i].index)) {
            return true;
        }
    }
    return false;
}

/* Whether some client is in a region of the group or, without `is_inside`, in none. */
static bool has_client(const struct scenario *scenario, struct selector_group group, bool is_inside) {
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        for (uint32_t i = 0; i < it->clients; i++) {
            const uint32_t region = it->client_regions != NULL ? it->client_regions[i] : CONFIG_NO_REGION;
            if (is_in_group(scenario, group, region) == is_inside) {
                return true;
            }
        }
    }
    return false;
}

static bool takes_clients(const struct scenario *scenario, struct selector_group group) {
    for (uint32_t i = 0; i < group.count; i++) {
        if (group.members[i].kind == SELECT_CLIENTS_OF) {
            return true;
        }
    }
    return has_client(scenario, group, true);
}

static bool divides_clients(const struct scenario *scenario, const struct fault_config *fault) {
    if (fault->form == PARTITION_ISOLATE) {
        return takes_clients(scenario, fault->groups[0]) && has_client(scenario, fault->groups[0], false);
    }
    uint32_t sides = 0;
    for (uint32_t i = 0; fault->form == PARTITION_GROUPS && i < fault->group_count; i++) {
        sides += takes_clients(scenario, fault->groups[i]);
    }
    return sides >= 2;
}

bool limits_divides_clients(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index) {
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (it->kind == FAULT_PARTITION && periods_index(scenario, periods, it) == index &&
            divides_clients(scenario, it)) {
            return limits_shares_keys(scenario);
        }
    }
    return false;
}
