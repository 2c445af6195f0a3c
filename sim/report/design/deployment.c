#include "sim/report/design/deployment.h"

#include "sim/analysis/design_facts.h"
#include "sim/base/memory.h"
#include "sim/scenario/places/regions.h"
#include "sim/scenario/product/like.h"

#include <math.h>
#include <stdlib.h>

static void append(struct phrase *list, const char *joint, struct phrase item) {
    if (item.text[0] != '\0') {
        *list = phrase_of("%s%s%s", list->text, list->text[0] != '\0' ? joint : "", item.text);
    }
}

/* The regions that have this many servers, which it then clears: "2 each in Frankfurt and Virginia". */
static struct phrase take_regions(const struct network_config *network, uint32_t *counts, uint32_t count) {
    constexpr uint32_t most_named = 6;
    uint32_t all = 0, named = 0;
    struct phrase list = {""};
    for (uint32_t region = 0; region < network->region_count; region++) {
        all += counts[region] == count;
    }
    for (uint32_t region = 0; region < network->region_count; region++) {
        if (counts[region] == count) {
            append(&list, ++named == all ? " and " : ", ", phrase_of("%s", region_place(network, region)));
            counts[region] = 0;
        }
    }
    return phrase_of("%u %sin %s", count, all > 1 ? "each " : "",
                     all > most_named ? phrase_of("%u regions", all).text : list.text);
}

static bool has_groups(const struct system_config *system) {
    return system->model->home != nullptr && system->use_count > 1;
}

/* The servers of a group count as those of the system that splits its keys over the groups. */
static uint32_t owner_of(const struct scenario *scenario, const struct server_config *server) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        for (uint32_t use = 0; use < system->use_count && has_groups(system); use++) {
            if (system->uses[use].system == server->system) {
                return i;
            }
        }
    }
    return server->system;
}

static struct phrase zone_words(const struct scenario *scenario, uint32_t system, uint32_t regions) {
    bool *is_used = memory_new(scenario->network.region_count + scenario->network.implied_count + 1, sizeof *is_used);
    uint32_t zones = 0, servers = 0;
    for (const struct server_config *it = scenario->servers; it < scenario->servers + scenario->server_count; it++) {
        if (owner_of(scenario, it) == system && it->zone != CONFIG_NO_REGION) {
            zones += !is_used[it->zone];
            servers++;
            is_used[it->zone] = true;
        }
    }
    free(is_used);
    return servers > regions ? phrase_of(", over %u zone%s", zones, zones == 1 ? "" : "s") : (struct phrase){""};
}

/* "": all its nodes run on the servers of another system. */
static struct phrase system_words(const struct scenario *scenario, uint32_t system, bool is_serverless) {
    const struct network_config *network = &scenario->network;
    uint32_t *counts = memory_new(network->region_count + 1, sizeof *counts), servers = 0, regions = 0, most = 0;
    for (const struct server_config *it = scenario->servers; it < scenario->servers + scenario->server_count; it++) {
        servers += owner_of(scenario, it) == system;
        if (owner_of(scenario, it) == system && it->zone != CONFIG_NO_REGION) {
            const uint32_t count = ++counts[network_region_of(network, it->zone)];
            regions += count == 1;
            most = count > most ? count : most;
        }
    }
    struct phrase where = {""};
    for (uint32_t count = most; count > 0; count--) {
        for (uint32_t region = 0; region < network->region_count; region++) {
            append(&where, ", ", counts[region] == count ? take_regions(network, counts, count) : (struct phrase){""});
        }
    }
    free(counts);
    if (servers == 0) {
        return (struct phrase){""};
    }
    const char *noun = is_serverless ? "replica" : "server";
    return phrase_of("%u %s%s%s%s%s", servers, noun, servers == 1 ? "" : "s", regions > 0 ? ": " : "", where.text,
                     zone_words(scenario, system, regions).text);
}

static struct phrase leader_words(const struct scenario *scenario, const struct system_config *system) {
    if (has_groups(system)) {
        uint32_t groups = 0;
        for (uint32_t i = 0; i < system->use_count; i++) {
            groups += system->uses[i].system != UINT32_MAX;
        }
        return phrase_of("the keys are split over %u groups", groups);
    }
    const uint32_t leader = system->model->has_leader && system->nodes > 1 ? first_leader_of(system) : UINT32_MAX;
    if (leader == UINT32_MAX || system->regions == nullptr || system->regions[leader] == CONFIG_NO_REGION) {
        return (struct phrase){""};
    }
    return phrase_of("leader in %s",
                     region_place(&scenario->network, network_region_of(&scenario->network, system->regions[leader])));
}

static struct phrase data_words(const struct scenario *scenario) {
    double stored = 0, one_copy = 0;
    for (uint32_t i = 0; i < scenario->server_count; i++) {
        stored += scenario->servers[i].stored_bytes;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        one_copy = fmax(one_copy, system_existing_bytes(&scenario->systems[scenario->workloads[i].target]));
    }
    const double copies = one_copy > 0 ? stored / one_copy : 0;
    return copies > 1.01 ? phrase_of("%.3g copies of the data", copies) : (struct phrase){""};
}

struct phrase deployment_words(const struct scenario *scenario) {
    const uint32_t target = scenario->workload_count > 0 ? scenario->workloads[0].target : 0;
    cJSON *tree = cJSON_Parse(scenario->resolved);
    struct phrase words = {""};
    bool has_servers = false;
    for (uint32_t turn = 0; turn < scenario->system_count; turn++) {
        const uint32_t i = (target + turn) % scenario->system_count;
        const struct system_config *system = &scenario->systems[i];
        const struct product *product = like_product(json_get(json_get(tree, "systems"), system->name));
        const struct phrase own = system_words(scenario, i, product != nullptr && product->is_serverless);
        has_servers |= product == nullptr || !product->is_serverless;
        if (own.text[0] != '\0') {
            append(&words, "; ", turn == 0 ? own : phrase_of("%s has %s", system->name, own.text));
            append(&words, "; ", turn == 0 ? leader_words(scenario, system) : (struct phrase){""});
        }
    }
    cJSON_Delete(tree);
    append(&words, "; ", has_servers ? data_words(scenario) : phrase_of("no servers to pay for"));
    return words;
}
