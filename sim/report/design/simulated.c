/* The values come from the scenario as it was read, so they are those that a run uses. What its author wrote only
 * decides the marks. Parameters have the names and values that a scenario would give them. */
#include "sim/report/design/simulated.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/feed_facts.h"
#include "sim/base/memory.h"
#include "sim/caller/route.h"
#include "sim/check/progress/stability.h"
#include "sim/machine/family.h"
#include "sim/run/setting.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"
#include "sim/scenario/product/product_name.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { MOST_SYSTEMS = 4, MOST_PLACES = 6 }; /* more are only counted */

/* A system, and its entry in what the author wrote. */
struct subject {
    const struct scenario *scenario;
    const struct system_config *system;
    const cJSON *written; /* NULL: it was added */
};

static const char *mark_unless(bool is_written) {
    return is_written ? "" : "*";
}

static void append(struct phrase *list, const char *joint, struct phrase item) {
    if (item.text[0] != '\0') {
        *list = phrase_of("%s%s%s", list->text, list->text[0] != '\0' ? joint : "", item.text);
    }
}

/* A setting must give the same run when it is copied into a file, so 1.35 s is not rounded. */
static struct phrase exact_time(sim_time time) {
    const bool has_more_digits = time > SIM_SECOND && time < 100 * SIM_SECOND && time % (SIM_SECOND / 10) != 0;
    return has_more_digits ? phrase_of("%g s", (double)time / 1e9) : phrase_time(time);
}

static bool has_setting(const struct system_config *system, const char *setting) {
    return traits_apply(&(struct traits){.model = system->model, .params = system->params}, setting);
}

static bool is_parameter_written(const struct subject *it, const char *name) {
    return traits_given(&(struct traits){.model = it->system->model, .given = json_get(it->written, "params")}, name) !=
           NULL;
}

static uint32_t count_servers(const struct system_config *system) {
    return system->nodes - system->client_nodes;
}

static struct subject subject_of(const struct scenario *scenario, const cJSON *written, uint32_t index) {
    assert(index < scenario->system_count);
    const struct system_config *system = &scenario->systems[index];
    return (struct subject){scenario, system, json_get(json_get(written, "systems"), system->name)};
}

static uint32_t target_of(const struct scenario *scenario) {
    return scenario->workload_count > 0 ? scenario->workloads[0].target : 0;
}

/* ---- Nodes ---- */

/* `nodes` has a bit for each of the first 64 nodes; NODES_ALL also stands for the further ones. */
static uint32_t count_in(const struct system_config *system, uint64_t nodes, uint32_t region, uint32_t until) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < until && system->regions != NULL; i++) {
        count += system->regions[i] == region && (nodes == NODES_ALL || (i < 64 && (nodes >> i & 1) != 0));
    }
    return count;
}

/* The regions of some nodes, in the order of their first ones. */
struct spread {
    uint32_t regions[MOST_PLACES], nodes[MOST_PLACES];
    uint32_t count; /* may be more than MOST_PLACES */
    bool are_even;  /* each has as many nodes */
    bool are_homes; /* they are the regions that have clients */
};

static struct spread find_spread(const struct subject *it, uint64_t nodes) {
    const struct system_config *system = it->system;
    struct spread spread = {.are_even = true, .are_homes = true};
    bool *is_seen = memory_new(it->scenario->network.region_count + (size_t)1, sizeof *is_seen);
    for (uint32_t i = 0; system->regions != NULL && i < count_servers(system); i++) {
        const uint32_t region = system->regions[i];
        if (region == CONFIG_NO_REGION || is_seen[region]) {
            continue;
        }
        const uint32_t count = count_in(system, nodes, region, count_servers(system));
        if (count == 0) {
            continue;
        }
        is_seen[region] = true;
        if (spread.count < MOST_PLACES) {
            spread.regions[spread.count] = region;
            spread.nodes[spread.count] = count;
        }
        spread.count++;
        spread.are_even = spread.are_even && count == spread.nodes[0];
    }
    for (uint32_t region = 0; region < it->scenario->network.region_count; region++) {
        spread.are_homes = spread.are_homes && is_seen[region] == (region_clients(it->scenario, region) > 0);
    }
    free(is_seen);
    return spread;
}

static struct phrase list_places(const struct subject *it, const struct spread *spread, bool has_counts) {
    struct phrase list = {""};
    if (spread->count > MOST_PLACES) {
        return phrase_of("%u places", spread->count);
    }
    for (uint32_t i = 0; i < spread->count; i++) {
        const char *place = region_place(&it->scenario->network, spread->regions[i]);
        if (has_counts) {
            append(&list, ", ", phrase_of("%u in %s", spread->nodes[i], place));
        } else {
            append(&list, i + 1 == spread->count ? " and " : ", ", phrase_of("%s", place));
        }
    }
    return list;
}

/* "3 nodes* in Virginia, Ireland and Tokyo*", "5 nodes: 2 in Virginia, 2 in Oregon, 1 in Ireland" */
static struct phrase nodes_words(const struct subject *it) {
    const cJSON *placement = json_get(it->written, "placement");
    const bool is_counted = json_get(it->written, "nodes") != NULL || cJSON_IsArray(placement);
    const uint32_t count = count_servers(it->system);
    const struct spread spread = find_spread(it, NODES_ALL);
    const struct phrase nodes = phrase_of("%u node%s%s", count, count == 1 ? "" : "s", mark_unless(is_counted));
    const char *mark = mark_unless(placement != NULL);
    if (spread.count == 0) {
        return nodes;
    }
    if (spread.count > 1 && spread.are_even && spread.are_homes) {
        const struct network_config *network = &it->scenario->network;
        const bool is_zone = network_region_of(network, spread.regions[0]) != spread.regions[0];
        return phrase_of("%s, %u in each %s%s", nodes.text, spread.nodes[0], is_zone ? "zone" : "region", mark);
    }
    if (spread.count > 1 && spread.count <= MOST_PLACES && count > spread.count) {
        return phrase_of("%s: %s%s", nodes.text, list_places(it, &spread, true).text, mark);
    }
    return phrase_of("%s in %s%s", nodes.text, list_places(it, &spread, false).text, mark);
}

static struct phrase leader_in(const struct subject *it, uint32_t node, bool is_written) {
    if (it->system->regions[node] == CONFIG_NO_REGION) {
        return (struct phrase){""};
    }
    return phrase_of("leader in %s%s", region_place(&it->scenario->network, it->system->regions[node]),
                     mark_unless(is_written));
}

/* ", or else Ireland, or else Tokyo": the rest of the ranking, because the first place alone is another setting. */
static struct phrase successors_words(const struct subject *it) {
    const struct system_config *system = it->system;
    struct phrase list = {""};
    for (uint32_t rank = 1; rank < system->nodes; rank++) {
        uint32_t node = 0;
        while (node < system->nodes && stability_rank(system, node) != rank) {
            node++;
        }
        if (node < system->nodes && system->regions[node] != CONFIG_NO_REGION) {
            list = phrase_of("%s, or else %s", list.text, region_place(&it->scenario->network, system->regions[node]));
        }
    }
    return list;
}

/* "": an election decides the place. */
static struct phrase leader_words(const struct subject *it) {
    const struct system_config *system = it->system;
    const struct traits traits = {.model = system->model, .params = system->params};
    if (!system->model->has_leader || find_spread(it, NODES_ALL).count < 2) {
        return (struct phrase){""};
    }
    const uint32_t node = first_leader_of(system);
    if (node == UINT32_MAX) {
        return (struct phrase){""};
    }
    if (has_setting(system, "failover=never") || placed_leader(system) == UINT32_MAX) {
        return leader_in(it, node, json_get(it->written, "placement") != NULL);
    }
    const char *leaders = traits_next(&traits, TRAIT_LEADERS, NULL)->parameter;
    if (is_parameter_written(it, leaders)) {
        return leader_in(it, node, true);
    }
    return phrase_of("%s%s", leader_in(it, node, false).text, successors_words(it).text);
}

/* ---- Parameters ---- */

/* "150 to 300 ms", "700 ms to 1.4 s" */
static struct phrase range_words(const sim_time range[2]) {
    const struct phrase low = exact_time(range[0]), high = exact_time(range[1]);
    const size_t digits = strcspn(low.text, " ");
    if (range[0] == range[1]) {
        return low;
    }
    const size_t shown = phrase_ends_with(high.text, low.text + digits) ? digits : strlen(low.text);
    return phrase_of("%.*s to %s", (int)shown, low.text, high.text);
}

static struct phrase set_words(const struct subject *it, uint64_t nodes) {
    const struct spread spread = find_spread(it, nodes);
    if (nodes == NODES_ALL) {
        return phrase_of("all");
    }
    if (spread.count == 0) {
        return phrase_of("on %d of them", __builtin_popcountll(nodes));
    }
    return phrase_of("in %s", list_places(it, &spread, false).text);
}

/* "": a line has no room for a value of this type. */
static struct phrase value_words(const struct subject *it, const struct parameter *parameter) {
    const void *at = (const char *)it->system->params + parameter->offset;
    switch (parameter->type) {
    case PARAM_COUNT:
    case PARAM_BYTES:
        return phrase_of("%lld", (long long)*(const int64_t *)at);
    case PARAM_REAL:
    case PARAM_SHARE:
        return phrase_of("%g", *(const double *)at);
    case PARAM_FLAG:
        return phrase_of("%s", *(const bool *)at ? "true" : "false");
    case PARAM_CHOICE:
        return phrase_of("%s", parameter->choices[*(const int32_t *)at]);
    case PARAM_DURATION:
        return exact_time(*(const sim_time *)at);
    case PARAM_DURATION_RANGE:
        return range_words(at);
    case PARAM_NODES:
        return set_words(it, *(const uint64_t *)at);
    default:
        return (struct phrase){""};
    }
}

/* Without a number of copies, a write waits for as few followers as every majority must meet. */
static struct phrase copies_words(const struct subject *it) {
    const struct system_config *system = it->system;
    const int64_t followers = (int64_t)system->nodes - 1 - traits_integer(system, "arbiters");
    int64_t copies = traits_integer(system, "copies");
    if (copies == 0) {
        copies = has_setting(system, "standby=named|strict") ? 1 : (system->nodes - 1) / 2;
    }
    copies = copies < followers ? copies : followers;
    if (copies == 0) {
        return phrase_of("a write waits for no follower");
    }
    return phrase_of("a write waits for %lld of %lld follower%s", (long long)copies, (long long)followers,
                     followers == 1 ? "" : "s");
}

/* What a value implies for the latency, where its name does not tell. */
static struct phrase effect_words(const struct subject *it, const char *name) {
    const char *model = family_of_model(it->system->model->name);
    if (it->system->nodes == 1) {
        return (struct phrase){""};
    }
    if (strcmp(name, "reads") == 0 && text_has_word("raft paxos", model) &&
        has_setting(it->system, "reads=read_index|quorum")) {
        return phrase_of("reads ask a majority, in batches");
    }
    if (strcmp(name, "reads") == 0 && has_setting(it->system, "reads=log")) {
        return phrase_of("a read is replicated like a write");
    }
    if (strcmp(name, "replication") == 0 && strcmp(model, "leader") == 0 &&
        has_setting(it->system, "replication=semi_sync")) {
        return copies_words(it);
    }
    return (struct phrase){""};
}

/* "": a line has no room for it. */
static struct phrase parameter_words(const struct subject *it, const char *name) {
    const struct parameter *parameter = name != NULL ? traits_parameter(it->system->model, name) : NULL;
    if (parameter == NULL || value_words(it, parameter).text[0] == '\0') {
        return (struct phrase){""};
    }
    const struct phrase effect = effect_words(it, name);
    const char *joint = parameter->type == PARAM_CHOICE ? "=" : " "; /* two words would read as a sentence */
    return phrase_of("%s%s%s%s%s", name, joint, value_words(it, parameter).text,
                     mark_unless(is_parameter_written(it, name)),
                     effect.text[0] != '\0' ? phrase_of(" (%s)", effect.text).text : "");
}

static struct phrase parameters_words(const struct subject *it) {
    const struct traits traits = {.model = it->system->model, .params = it->system->params};
    struct phrase list = {""};
    for (const struct model_trait *trait = NULL; (trait = traits_next(&traits, TRAIT_DECISIVE, trait)) != NULL;) {
        append(&list, ", ", parameter_words(it, trait->parameter));
    }
    return list;
}

static bool has_trait(const struct subject *it, enum trait_kind kind, const struct parameter *parameter) {
    const struct traits traits = {.model = it->system->model, .params = it->system->params};
    const struct model_trait *trait = traits_next(&traits, kind, NULL);
    return trait != NULL && trait->parameter != NULL && traits_parameter(traits.model, trait->parameter) == parameter;
}

static void list_parameters(const struct subject *it, struct design_facts *facts) {
    const struct traits traits = {.model = it->system->model, .params = it->system->params};
    for (const struct model_trait *trait = NULL; (trait = traits_next(&traits, TRAIT_DECISIVE, trait)) != NULL;) {
        const struct phrase words = parameter_words(it, trait->parameter);
        if (words.text[0] == '\0') {
            continue;
        }
        const struct parameter *parameter = traits_parameter(traits.model, trait->parameter);
        const bool is_written = is_parameter_written(it, trait->parameter);
        if (has_trait(it, TRAIT_ELECTION_TIMEOUT, parameter)) {
            facts->of[FACT_OF_ELECTIONS] = phrase_of("an election starts after %s%s without a leader",
                                                     value_words(it, parameter).text, mark_unless(is_written));
        } else if (has_trait(it, TRAIT_TIMEOUT, parameter)) {
            facts->of[FACT_OF_TIMEOUT] = phrase_of("a node gives up a request after %s%s",
                                                   value_words(it, parameter).text, mark_unless(is_written));
        } else {
            append(&facts->of[is_written ? FACT_OF_WRITTEN_SETTINGS : FACT_OF_FILLED_SETTINGS], ", ", words);
        }
    }
}

/* ---- The machine ---- */

static struct phrase costs_words(const struct subject *it) {
    const struct processor_costs *costs = &it->system->costs;
    const char *others = json_get(it->written, "service") != NULL ? ", except those in the key \"service\"" : "";
    if (!it->system->has_costs) {
        return (struct phrase){""};
    }
    if (!it->scenario->machine.has_own_costs) {
        return phrase_of("processor times as measured on etcd*%s", others);
    }
    return phrase_of("costs in µs%s: read %g, write %g, message %g, entry %g, kilobyte %g", others,
                     (double)costs->read / 1e3, (double)costs->write / 1e3, (double)costs->message / 1e3,
                     (double)costs->entry / 1e3, (double)costs->kilobyte / 1e3);
}

struct phrase simulated_machine(const struct scenario *scenario) {
    const struct machine_config *machine = &scenario->machine;
    if (machine->is_ideal) {
        return (struct phrase){""};
    }
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const struct subject it = subject_of(scenario, written, target_of(scenario));
    const double own = it.system->port_bits_per_second, speed = own > 0 ? own : scenario->network.base.bits_per_second;
    const bool is_port_written = machine->has_own_port || own == 0 || json_get(it.written, "bandwidth") != NULL;
    struct phrase words = phrase_of("%u core%s%s, %g Gbit/s%s", it.system->cores, it.system->cores == 1 ? "" : "s",
                                    mark_unless(machine->has_own_cores || json_get(it.written, "cores") != NULL),
                                    speed / 1e9, mark_unless(is_port_written));
    append(&words, ", ", phrase_of("%s", it.system->uses_tcp ? "TCP*" : ""));
    append(&words, ", ", costs_words(&it));
    cJSON_Delete(written);
    return words;
}

/* ---- Designs ---- */

static struct phrase system_words(const struct subject *it, const char *joint, bool has_parameters) {
    struct phrase words = nodes_words(it);
    append(&words, joint, leader_words(it));
    if (has_parameters) {
        append(&words, joint, parameters_words(it));
    }
    return words;
}

/* The first system that a router passes its requests to stands for all of them. */
static struct phrase others_words(const struct scenario *scenario, const cJSON *written) {
    const struct system_config *target = &scenario->systems[target_of(scenario)];
    struct phrase list = {""};
    if (scenario->system_count <= MOST_SYSTEMS) {
        for (uint32_t i = 0; i < scenario->system_count; i++) {
            const struct subject other = subject_of(scenario, written, i);
            const bool has_parameters = other.system->nodes > 1 && scenario->design == NULL;
            if (other.system != target) {
                append(&list, "; ",
                       phrase_of("%s: %s", other.system->name, system_words(&other, ", ", has_parameters).text));
            }
        }
        return list;
    }
    list = phrase_of("%u more systems with %u nodes", scenario->system_count - 1, scenario->node_count - target->nodes);
    for (uint32_t i = 0; i < target->use_count && (target->model->home != NULL || system_is_feed(target)); i++) {
        if (target->uses[i].system != UINT32_MAX) {
            const struct subject first = subject_of(scenario, written, target->uses[i].system);
            return phrase_of("%s, such as %s: %s", list.text, first.system->name,
                             system_words(&first, ", ", true).text);
        }
    }
    return list;
}

static bool has_part(const char *name, const char *part) {
    while (*name != '\0' && strncasecmp(name, part, strlen(part)) != 0) {
        name++;
    }
    return *name != '\0';
}

/* Whether the line of the design or of its clients has this setting anyway, or it is only a text. */
static bool is_told(const struct subject *it, const char *path) {
    const struct traits traits = {.model = it->system->model, .params = it->system->params};
    for (const struct model_trait *trait = NULL; (trait = traits_next(&traits, TRAIT_DECISIVE, trait)) != NULL;) {
        if (trait->parameter != NULL && strcmp(path, phrase_of("params.%s", trait->parameter).text) == 0) {
            return true;
        }
    }
    return text_has_word("title question answer expect allow deny nodes placement workload.deadline "
                         "workload.retries.attempts workload.retries.timeout",
                         path);
}

/* "timestamps query, disk.sync 5ms". A model or a product is left out if the design's name has it. */
static struct phrase differences_words(const struct subject *it, const cJSON *differences) {
    struct phrase list = {""};
    for (const cJSON *item = differences != NULL ? differences->child : NULL; item != NULL; item = item->next) {
        const char *path = item->string, *text = cJSON_GetStringValue(item);
        const bool is_named =
            text != NULL && text_has_word("model like", path) && has_part(designs_chosen_name(it->scenario), text);
        if (is_named || is_told(it, path)) {
            continue;
        }
        char *value = cJSON_PrintUnformatted(item);
        path += strncmp(path, "params.", strlen("params.")) == 0 ? strlen("params.") : 0;
        if (cJSON_IsObject(item->child)) { /* a list of faults or steps is too long */
            append(&list, ", ", phrase_of("its own %s", path));
        } else {
            append(&list, ", ", phrase_of("%s %s", path, text != NULL ? text : value));
        }
        cJSON_free(value);
    }
    return list;
}

struct phrase simulated_kind(const struct scenario *scenario) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const struct subject target = subject_of(scenario, written, target_of(scenario));
    const char *like = cJSON_GetStringValue(json_get(target.written, "like"));
    char name[PRODUCT_NAME_BYTES];
    const struct phrase kind = phrase_of("%s", product_name(like != NULL ? like : target.system->model->name, name));
    cJSON_Delete(written);
    return scenario->design != NULL ? phrase_of("%s", target.system->name) : kind;
}

struct phrase simulated_design(const struct scenario *scenario) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const struct subject target = subject_of(scenario, written, target_of(scenario));
    struct phrase words = system_words(&target, "; ", true);
    append(&words, "; ", differences_words(&target, json_get(written, "differences")));
    append(&words, "; ", simulated_machine(scenario));
    append(&words, "; ", others_words(scenario, written));
    append(&words, "; ", phrase_of("%s", scenario->designs.stand_in));
    cJSON_Delete(written);
    return words;
}

struct phrase simulated_parameters(const struct scenario *scenario) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const struct subject target = subject_of(scenario, written, target_of(scenario));
    const struct phrase words = parameters_words(&target);
    cJSON_Delete(written);
    return words;
}

/* ---- Clients ---- */

static struct phrase load_words(const struct scenario *scenario, const cJSON *written) {
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    choice_setting_add(setting, scenario);
    const struct phrase load = setting->load;
    const bool ends_with_mix = phrase_ends_with(load.text, phrase_of("%% %ss", setting->nouns[ACCESS_READ].text).text);
    free(setting);
    if (scenario->workloads[0].arrivals == ARRIVALS_CLOSED) {
        return phrase_of("%s%s", load.text, mark_unless(json_get(written, "arrivals") != NULL));
    }
    return phrase_of("%s%s", load.text, mark_unless(!ends_with_mix || json_get(written, "mix") != NULL));
}

/* More than three attempts are only filled in to use up a deadline. */
static struct phrase attempts_words(const struct call_policy *policy, const cJSON *written) {
    const cJSON *retries = json_get(written, "retries");
    const uint32_t attempts = policy->retries.attempts;
    const bool is_endless = retries == NULL && attempts > 3;
    struct phrase words = phrase_of("%u attempt%s%s", attempts, attempts == 1 ? "" : "s",
                                    mark_unless(json_get(retries, "attempts") != NULL));
    if (is_endless) {
        words = phrase_of("retry");
    }
    if (policy->retries.timeout > 0 && policy->retries.timeout < policy->deadline) {
        append(&words, is_endless ? " after " : ", timeout ",
               phrase_of("%s%s", exact_time(policy->retries.timeout).text,
                         mark_unless(json_get(retries, "timeout") != NULL)));
    }
    if (policy->deadline != SIM_NEVER) {
        append(&words, ", ",
               phrase_of("deadline %s%s", exact_time(policy->deadline).text,
                         mark_unless(json_get(written, "deadline") != NULL)));
    }
    return words;
}

static struct phrase avoiding_words(const struct call_policy *policy, const cJSON *written) {
    const char *mark = mark_unless(json_get(written, "avoid_down") != NULL || json_get(written, "route") != NULL);
    const char *after_mark = mark_unless(json_get(written, "avoid_after") != NULL);
    if (route_learns(policy->route) || (policy->avoid_down > 0 && policy->avoid_after == 0)) {
        return phrase_of("clients skip nodes that are down%s", mark);
    }
    if (policy->avoid_down == 0) {
        return phrase_of("clients keep asking nodes that are down%s",
                         mark_unless(json_get(written, "avoid_down") != NULL));
    }
    if (policy->avoid_after == SIM_NEVER) {
        return phrase_of("clients keep asking silent nodes%s", after_mark);
    }
    return phrase_of("clients skip a node after %s of silence%s", exact_time(policy->avoid_after).text, after_mark);
}

/* Which node they ask after a failure only matters if there is a fault, and another node. */
static struct phrase policy_words(const struct scenario *scenario, uint32_t index, const cJSON *workloads) {
    const struct workload_config *workload = &scenario->workloads[index];
    const cJSON *written = cJSON_GetArrayItem(workloads, (int)index);
    struct phrase words = attempts_words(&workload->policy, written);
    if (workload->policy.writes_near > 0) {
        const uint32_t region = scenario->systems[workload->policy.writes_near - 1].regions[0];
        append(&words, "; ", phrase_of("posts go to %s*", region_place(&scenario->network, region)));
    }
    const struct system_config *target = &scenario->systems[workload->target];
    if (target->client_nodes > 0 && (target->port_bits_per_second > 0 || scenario->network.base.bits_per_second > 0)) {
        append(&words, "; ", phrase_of("the clients of a region share one client library, with its connections*"));
    }
    if (scenario->fault_count == 0 || count_servers(target) < 2) {
        return words;
    }
    append(&words, "; ", avoiding_words(&workload->policy, written));
    if (workload->policy.local_only) {
        append(&words, ", ",
               phrase_of("and stay in their region%s", mark_unless(json_get(written, "local_only") != NULL)));
    }
    return words;
}

static struct phrase policies_words(const struct scenario *scenario, const cJSON *workloads) {
    const struct phrase first = policy_words(scenario, 0, workloads);
    struct phrase words = first;
    for (uint32_t i = 1; i < scenario->workload_count; i++) {
        const struct phrase own = policy_words(scenario, i, workloads);
        if (strcmp(own.text, first.text) != 0) {
            append(&words, "; ", phrase_of("but %s: %s", scenario->workloads[i].name, own.text));
        }
    }
    return words;
}

struct phrase simulated_clients(const struct scenario *scenario) {
    if (scenario->workload_count == 0) {
        return (struct phrase){""};
    }
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *workloads = json_get(written, "workloads");
    struct phrase words = load_words(scenario, cJSON_GetArrayItem(workloads, 0));
    append(&words, "; ", policies_words(scenario, workloads));
    cJSON_Delete(written);
    return words;
}

/* ---- One by one ---- */

/* Only if a fault restarts a node, and the reading takes a second or more. */
static struct phrase reload_words(const struct scenario *scenario, const struct system_config *system) {
    const double bytes = system_existing_bytes(system);
    bool restarts = false;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        restarts = restarts || it->kind == FAULT_RESTART ||
                   (fault_harms(it->kind, HARM_DOWN) && it->length < scenario->duration);
    }
    const double seconds = system->disk_bits_per_second > 0 ? 8 * bytes / system->disk_bits_per_second : 0;
    if (system->restart != RESTART_LOADS_DATA || !restarts || seconds < 1) {
        return (struct phrase){""};
    }
    char text[48];
    return phrase_of("a restart reloads %s, in %s", units_print_bytes(text, sizeof text, bytes),
                     phrase_seconds(seconds).text);
}

void simulated_list_facts(const struct scenario *scenario, struct design_facts *facts) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const struct subject target = subject_of(scenario, written, target_of(scenario));
    const struct phrase nodes = nodes_words(&target);
    facts->of[FACT_OF_NODES] =
        scenario->system_count > 1 ? phrase_of("%s: %s", target.system->name, nodes.text) : nodes;
    facts->of[FACT_OF_LEADER] = leader_words(&target);
    facts->of[FACT_OF_OTHER_SYSTEMS] = others_words(scenario, written);
    list_parameters(&target, facts);
    facts->of[FACT_OF_DIFFERENCES] = differences_words(&target, json_get(written, "differences"));
    append(&facts->of[FACT_OF_DIFFERENCES], "; ", reload_words(scenario, target.system));
    append(&facts->of[FACT_OF_DIFFERENCES], "; ", phrase_of("%s", scenario->designs.stand_in));
    if (scenario->workload_count > 0) {
        facts->of[FACT_OF_CLIENTS] = policies_words(scenario, json_get(written, "workloads"));
    }
    cJSON_Delete(written);
}
