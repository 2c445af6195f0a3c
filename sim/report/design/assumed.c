#include "sim/report/design/assumed.h"

#include "sim/format/json.h"
#include "sim/report/design/simulated.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"

#include <string.h>

bool assumed_is_marked(const char *words) {
    return strchr(words, '*') != NULL;
}

struct phrase assumed_unmark(const char *words) {
    struct phrase plain = phrase_of("%s", words);
    char *to = plain.text;
    for (const char *at = plain.text; *at != '\0'; at++) {
        if (*at != '*') {
            *to++ = *at;
        }
    }
    *to = '\0';
    return plain;
}

uint32_t assumed_replicas(const struct scenario *scenario) {
    if (scenario->workload_count == 0 || scenario->designs.own_defaults[0] == '\0') {
        return 0;
    }
    const struct system_config *system = &scenario->systems[scenario->workloads[0].target];
    const struct model_trait *trait =
        traits_next(&(struct traits){.model = system->model, .params = system->params}, TRAIT_REPLICAS, NULL);
    if (trait == NULL) {
        return 0;
    }
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *params = json_get(json_get(json_get(written, "systems"), system->name), "params");
    const bool is_written =
        traits_given(&(struct traits){.model = system->model, .given = params}, trait->parameter) != NULL;
    cJSON_Delete(written);
    return is_written ? 0 : (uint32_t)traits_integer(system, trait->parameter);
}

static struct phrase keys_words(const struct scenario *scenario) {
    if (scenario->workload_count == 0 || workload_kinds[scenario->workloads[0].kind].family != FAMILY_REGISTERS) {
        return (struct phrase){""};
    }
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *keys = json_get(cJSON_GetArrayItem(json_get(written, "workloads"), 0), "keys");
    const bool is_written = keys != NULL && (!cJSON_IsObject(keys) || json_get(keys->child, "count") != NULL);
    const uint64_t count = scenario->workloads[0].keys.count;
    cJSON_Delete(written);
    return phrase_of("%s key%s%s", phrase_count((double)count).text, count == 1 ? "" : "s", is_written ? "" : "*");
}

static bool has_free_machine(const struct scenario *scenario) {
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        const bool has_times = it->has_default_service || it->has_request_service || it->has_key_service ||
                               it->type_services != NULL || dist_mean(&it->service) > 0;
        if (has_times || it->has_costs || it->port_bits_per_second > 0) {
            return false;
        }
    }
    return scenario->design == NULL && scenario->network.base.bits_per_second == 0;
}

/* A partition does not count, because nothing that is sent again gets through it either. */
static bool loses_messages(const struct scenario *scenario) {
    const struct network_config *network = &scenario->network;
    bool loses = network->base.loss > 0;
    for (uint32_t i = 0; i < network->link_count; i++) {
        loses = loses || network->links[i].path.loss > 0;
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        loses = loses || network->messages[i].path.loss > 0;
    }
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        loses = loses || (it->kind == FAULT_DEGRADE && it->loss > 0);
    }
    return loses;
}

static struct phrase transport_words(const struct scenario *scenario) {
    if (!loses_messages(scenario) || scenario->workload_count == 0) {
        return (struct phrase){""};
    }
    cJSON *root = cJSON_Parse(scenario->resolved);
    const char *mark = json_get(json_get(root, "network"), "transport") != NULL ? "" : "*";
    cJSON_Delete(root);
    if (scenario->systems[scenario->workloads[0].target].uses_tcp ||
        scenario->network.base.transport != TRANSPORT_DATAGRAM) {
        return phrase_of("transport tcp%s, which sends lost messages again at full speed", mark);
    }
    return phrase_of("transport datagram%s, so lost messages are not sent again, as they would be with tcp", mark);
}

void assumed_list_facts(const struct scenario *scenario, struct design_facts *facts) {
    *facts = (struct design_facts){0};
    simulated_list_facts(scenario, facts);
    facts->of[FACT_OF_KEYS] = keys_words(scenario);
    if (regions_are_estimated(&scenario->network)) {
        facts->of[FACT_OF_ROUND_TRIPS] = phrase_of("estimated round trips*");
    }
    facts->of[FACT_OF_MACHINE] = has_free_machine(scenario) ? phrase_of("unlimited CPU and NIC bandwidth%s",
                                                                        scenario->machine.is_assumed ? "*" : "")
                                                            : simulated_machine(scenario);
    facts->of[FACT_OF_TRANSPORT] = transport_words(scenario);
}
