#include "sim/analysis/product_gaps.h"

#include "sim/analysis/requests.h"
#include "sim/load/judged.h"
#include "sim/machine/fault/fault_kind.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/product_setting.h"

#include <assert.h>
#include <string.h>

/* Zones of one region count as one. */
static bool spans_regions(const struct run *run, const struct system_config *system) {
    const struct network_config *network = &run->scenario->network;
    const uint32_t first = network_region_of(network, cluster_region_of(run->cluster, system->first_node));
    for (uint32_t i = 1; i < system->nodes; i++) {
        if (network_region_of(network, cluster_region_of(run->cluster, system->first_node + i)) != first) {
            return true;
        }
    }
    return false;
}

static bool hits(const struct fault_occurrence *occurrence, const struct system_config *system) {
    for (uint32_t i = 0; i < occurrence->target_count; i++) {
        if (system_has_node(system, occurrence->targets[i])) {
            return true;
        }
    }
    return false;
}

/* A partition names only one of its sides. */
static bool cuts(const struct run *run, const struct fault_occurrence *occurrence, const struct system_config *system) {
    bool is_cut = hits(occurrence, system);
    for (uint32_t i = 0; occurrence->cuts != NULL && i < system->nodes && system->nodes > 1; i++) {
        const uint64_t own = (UINT64_MAX >> (64 - system->nodes)) << system->first_node;
        is_cut = is_cut || (occurrence->cuts[system->first_node + i] & own) != 0;
    }
    return is_cut && occurrence->start < run->ended;
}

static bool cuts_one_way(const struct fault_occurrence *occurrence, const struct system_config *system) {
    const node_id end = system->first_node + system->nodes;
    for (node_id a = system->first_node; occurrence->cuts != NULL && a < end; a++) {
        for (node_id b = a + 1; b < end; b++) {
            if ((occurrence->cuts[a] >> b & 1) != (occurrence->cuts[b] >> a & 1)) {
                return true;
            }
        }
    }
    return false;
}

static bool has_values_above(const struct scenario *scenario, uint32_t system, uint64_t bytes) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].target == system && scenario->workloads[i].value_bytes > bytes) {
            return true;
        }
    }
    return false;
}

/* For a fault that hits a node of the system. */
static uint32_t conditions_of_kind(enum fault_kind kind, bool has_ended) {
    static const uint32_t own[FAULT_KIND_COUNT] = {
        [FAULT_CRASH] = GAP_SILENT,    [FAULT_TORN_WRITE] = GAP_SILENT, [FAULT_LOSE_DISK] = GAP_LOST_DISK | GAP_SILENT,
        [FAULT_PAUSE] = GAP_SILENT,    [FAULT_STOP_PROCESS] = GAP_STOP, [FAULT_REPLACE] = GAP_REPLACE,
        [FAULT_MEMBER_ADD] = GAP_JOIN, [FAULT_LEARNER_ADD] = GAP_JOIN,  [FAULT_STALL_DISK] = GAP_STALL};
    uint32_t met = own[kind];
    if (!fault_harms(kind, HARM_DOWN | HARM_PAUSE)) {
        return met;
    }
    const bool keeps_disk = (met & (GAP_LOST_DISK | GAP_REPLACE)) == 0;
    if (has_ended && keeps_disk) {
        met |= GAP_RETURN;
    }
    if (has_ended && fault_harms(kind, HARM_DOWN)) {
        met |= keeps_disk && kind != FAULT_STOP_PROCESS ? GAP_RESTART | GAP_CRASH_RESTART : GAP_RESTART;
    }
    return met | GAP_DOWN;
}

/* A partition takes away the nodes that it cuts off from at least half of the system. */
bool gaps_takes_away(const struct fault_occurrence *occurrence, const struct system_config *system, node_id node) {
    if (occurrence->cuts == NULL) {
        return fault_hits_node(occurrence, node);
    }
    uint32_t cut = 0;
    for (node_id other = system->first_node; other < system->first_node + system->nodes; other++) {
        cut += (uint32_t)((occurrence->cuts[node] >> other | occurrence->cuts[other] >> node) & 1);
    }
    return 2 * cut >= system->nodes;
}

bool gaps_hits_leader(const struct run *run, const struct fault_occurrence *occurrence,
                      const struct system_config *system) {
    const node_id leader = leader_at(run, (uint32_t)(system - run->scenario->systems), occurrence->start - 1);
    return leader != NODE_NONE && gaps_takes_away(occurrence, system, leader);
}

uint32_t gaps_conditions_of_fault(const struct run *run, const struct fault_occurrence *occurrence,
                                  const struct system_config *system) {
    const enum fault_kind kind = run->scenario->faults[occurrence->fault].kind;
    uint32_t met = 0;
    if (fault_harms(kind, HARM_PARTITION) && cuts(run, occurrence, system)) {
        met |= cuts_one_way(occurrence, system) ? GAP_CUT | GAP_ONE_WAY : GAP_CUT;
        met |= occurrence->end < run->ended ? GAP_SILENT | GAP_RETURN : GAP_SILENT;
    }
    if (kind == FAULT_DEGRADE && run->scenario->faults[occurrence->fault].loss > 0) {
        met |= GAP_CONGESTION;
    }
    if (hits(occurrence, system)) {
        met |= conditions_of_kind(kind, occurrence->end < run->ended);
    }
    if (((met & GAP_CUT) != 0 || (kind == FAULT_PAUSE && (met & GAP_RETURN) != 0)) &&
        gaps_hits_leader(run, occurrence, system)) {
        met |= GAP_LEADER_SILENT;
    }
    return met;
}

uint32_t gaps_conditions_of_faults(const struct run *run, const struct system_config *system) {
    uint32_t met = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        met |= gaps_conditions_of_fault(run, cluster_occurrence(run->cluster, i), system);
    }
    return met;
}

static uint32_t conditions_of_operations(const struct run *run, uint32_t system) {
    const struct history *history = load_judged(run->load);
    uint32_t met = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (run->scenario->workloads[it->workload].target != system) {
            continue;
        }
        if (it->kind == OP_RECEIVE && it->offset > 0) {
            met |= GAP_CONSUMER_CRASH;
        }
        if (it->kind == OP_TRANSACTION) {
            met |= GAP_TRANSACTION;
        }
        if (it->attempts > 1 && (it->kind == OP_TRANSACTION || it->kind == OP_INCREMENT || it->kind == OP_APPEND)) {
            met |= GAP_REPEAT;
        }
    }
    return met;
}

/* For a system that has lost a node, or else has been cut. */
static uint32_t conditions_of_clients(const struct scenario *scenario, uint32_t system, bool is_down) {
    uint32_t met = 0;
    bool has_clients = false;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct call_policy *policy = &scenario->workloads[i].policy;
        if (scenario->workloads[i].target != system) {
            continue;
        }
        has_clients = true;
        if (policy->retries.attempts > 1) {
            met |= GAP_RETRY;
        } else if (is_down) {
            met |= GAP_NO_RETRY;
        }
        if (policy->route == ROUTE_LEADER) {
            met |= GAP_FOLLOWS_LEADER;
        } else if (is_down && policy->avoid_down == 0) {
            met |= GAP_NO_AVOIDING;
        }
    }
    return is_down && !has_clients ? GAP_SERVICE : met;
}

/* Through a workload, or through a system that uses it. */
static bool has_route_without_key(const struct scenario *scenario, uint32_t system) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].target == system && scenario->workloads[i].policy.route != ROUTE_REPLICA) {
            return true;
        }
    }
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        for (uint32_t i = 0; i < it->use_count; i++) {
            if (it->uses[i].system == system && it->uses[i].policy->route != ROUTE_REPLICA) {
                return true;
            }
        }
    }
    return false;
}

static uint32_t conditions_met(const struct run *run, uint32_t index) {
    const struct path_config *network = &run->scenario->network.base;
    const struct system_config *system = &run->scenario->systems[index];
    uint32_t met = GAP_ALWAYS | gaps_conditions_of_faults(run, system) | conditions_of_operations(run, index);
    if ((met & (GAP_DOWN | GAP_CUT)) == 0) { /* a redirect also counts as an attempt */
        met &= ~(uint32_t)GAP_REPEAT;
    }
    if (system->nodes == 1) { /* it has missed nothing */
        met &= ~(uint32_t)GAP_RETURN;
    }
    for (uint32_t i = 0; i < system->use_count; i++) {
        const uint32_t used = system->uses[i].system;
        if (used != UINT32_MAX &&
            (gaps_conditions_of_faults(run, &run->scenario->systems[used]) & (GAP_DOWN | GAP_CUT)) != 0) {
            met |= GAP_SERVER_DOWN;
        }
    }
    if ((met & (GAP_DOWN | GAP_CUT)) != 0) {
        met |= conditions_of_clients(run->scenario, index, (met & GAP_DOWN) != 0);
    }
    if (has_route_without_key(run->scenario, index)) {
        met |= GAP_NOT_BY_KEY;
    }
    if (spans_regions(run, system)) {
        met |= GAP_REGIONS;
    }
    const uint32_t first_window = 14600; /* bytes; RFC 6928 */
    if (network->loss > 0 || ((met & GAP_REGIONS) != 0 && has_values_above(run->scenario, index, first_window))) {
        met |= GAP_CONGESTION;
    }
    if ((met & (GAP_RESTART | GAP_CUT)) != 0 && (system->port_bits_per_second > 0 || network->bits_per_second > 0)) {
        met |= GAP_BANDWIDTH;
    }
    double outdated = 0;
    if (measures_value_of(run->measures, index,
                          arena_format(world_state(run->world), "%s.snapshot.outdated.count", system->model->name),
                          measures_find_window(run->measures, "all"), &outdated) &&
        outdated > 0) {
        met |= GAP_SNAPSHOT;
    }
    return met;
}

static double existing_bytes_of_node(const struct system_config *system) {
    const int64_t replicas = traits_integer(system, "n");
    double bytes = 0;
    for (uint32_t i = 0; i < system->existing_count; i++) {
        bytes += (double)system->existing[i].count * system->existing[i].value_bytes * system->existing_share;
    }
    return replicas > 0 ? bytes * (double)replicas / system->nodes : bytes;
}

static uint32_t conditions_of_sizes(const struct scenario *scenario, uint32_t index, const struct product *product,
                                    bool has_failed) {
    const struct system_config *system = &scenario->systems[index];
    const double bytes = existing_bytes_of_node(system);
    const double init_limit_s = (double)traits_integer(system, "init_limit") / SIM_SECOND;
    uint32_t met = 0;
    if (bytes > (double)product->most_data_bytes) {
        met |= GAP_MUCH_DATA;
    }
    if (has_failed && system->disk_bits_per_second > 0 && 8 * bytes / system->disk_bits_per_second > init_limit_s) {
        met |= GAP_LONG_SNAPSHOT;
    }
    return met;
}

static uint32_t all_conditions(const struct run *run, uint32_t system, const struct product *product,
                               const cJSON *item) {
    const uint32_t met = conditions_met(run, system);
    const bool has_failed = (met & (GAP_DOWN | GAP_CUT)) != 0;
    const struct traits written = {.model = run->scenario->systems[system].model, .given = json_get(item, "params")};
    const uint32_t of_replicas = has_failed && traits_given(&written, "replicas") == nullptr ? GAP_USUAL_REPLICAS : 0;
    return met | of_replicas | conditions_of_sizes(run->scenario, system, product, has_failed);
}

static bool is_met(const struct product_gap *gap, uint32_t met, const struct traits *traits) {
    return (gap->conditions & met) != 0 && traits_apply(traits, gap->when);
}

/* The system's translation of this row's setting; nullptr: the scenario does not state it. */
static const cJSON *find_translation(const cJSON *entries, const char *system, const struct product *product,
                                     const struct product_setting *row) {
    for (const cJSON *it = entries != NULL ? entries->child : NULL; it != NULL; it = it->next) {
        struct named_setting setting;
        if (text_is_same(json_get(it, "system")->valuestring, system) &&
            product_setting_find(product, json_get(it, "setting")->valuestring, &setting) && setting.usual == row) {
            return it;
        }
    }
    return NULL;
}

static bool is_set_by_parameter(const struct product_rule *rule, const cJSON *params) {
    for (const cJSON *it = params != NULL ? params->child : NULL; it != NULL; it = it->next) {
        if (formula_assigns(rule->formula, it->string)) {
            return true;
        }
    }
    return false;
}

struct visit {
    void (*visit)(void *context, struct met_gap met);
    void *context;
    const char *like;
    uint32_t count;
};

static void tell(struct visit *visit, struct met_gap met) {
    met.like = visit->like;
    visit->count++;
    if (visit->visit != nullptr) {
        visit->visit(visit->context, met);
    }
}

static void visit_rough_settings(struct visit *visit, const struct scenario *scenario, const char *system,
                                 const struct product *product, uint32_t met) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *params = json_get(json_get(json_get(written, "systems"), system), "params");
    for (const struct product_setting *row = product->settings; row->name != nullptr; row++) {
        if (row->rule == nullptr || !row->rule->is_rough) {
            continue;
        }
        const cJSON *stated = find_translation(json_get(written, "translations"), system, product, row);
        const bool matters = (row->rule->matters & met) != 0 && !is_set_by_parameter(row->rule, params);
        if (stated != nullptr ? cJSON_IsTrue(json_get(stated, "approximate")) : matters) {
            tell(visit, (struct met_gap){.setting = row});
        }
    }
    cJSON_Delete(written);
}

static void visit_product(struct visit *visit, const struct run *run, uint32_t index, const struct product *product,
                          uint32_t met) {
    const struct system_config *system = &run->scenario->systems[index];
    const struct traits traits = {.model = system->model, .params = system->params, .copies = system->nodes};
    visit_rough_settings(visit, run->scenario, system->name, product, met);
    for (const struct product_gap *gap = product->not_modelled; gap != nullptr && gap->text != nullptr; gap++) {
        if (is_met(gap, met, &traits)) {
            tell(visit, (struct met_gap){.gap = gap});
        }
    }
    const struct product_operations *operations = product_operations_of(product);
    for (uint32_t kind = 0; operations != nullptr && kind < PRODUCT_OPERATION_COUNT; kind++) {
        const struct product_cell *cell = &operations->cells[kind];
        for (uint32_t i = 0; i < product_cell_count(cell); i++) {
            if (is_met(&cell->differences[i].gap, met, &traits)) {
                tell(visit, (struct met_gap){.difference = &cell->differences[i]});
            }
        }
    }
}

static bool has_products(const struct scenario *scenario) {
    return scenario->resolved != nullptr && strstr(scenario->resolved, "\"like\"") != nullptr;
}

uint32_t gaps_visit_met(const struct run *run, uint32_t system, void (*visit)(void *context, struct met_gap met),
                        void *context) {
    if (!has_products(run->scenario)) {
        return 0;
    }
    struct visit visiting = {.visit = visit, .context = context};
    cJSON *root = cJSON_Parse(run->scenario->resolved);
    const cJSON *item = json_get(json_get(root, "systems"), run->scenario->systems[system].name);
    const struct product *product = like_product(item);
    if (product != nullptr) {
        visiting.like = json_get(item, "like")->valuestring;
        visit_product(&visiting, run, system, product, all_conditions(run, system, product, item));
    }
    cJSON_Delete(root);
    return visiting.count;
}

static bool is_closed(const struct scenario *scenario, const char *system, const struct product *product,
                      const struct product_harm *harm) {
    struct named_setting setting;
    if (harm->unless == NULL || !product_setting_find(product, harm->unless, &setting)) {
        assert(harm->unless == NULL);
        return false;
    }
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *stated = find_translation(json_get(written, "translations"), system, product, setting.usual);
    const bool is_on = stated != NULL && !product_value_is_off(json_get(stated, "value"));
    cJSON_Delete(written);
    return is_on;
}

static uint32_t add_open(const struct run *run, uint32_t index, const struct product *product, struct open_gap **gaps,
                         uint32_t count, uint32_t *capacity) {
    const struct system_config *system = &run->scenario->systems[index];
    const struct traits traits = {.model = system->model, .params = system->params, .copies = system->nodes};
    uint32_t met = GAP_ALWAYS | gaps_conditions_of_faults(run, system) | (spans_regions(run, system) ? GAP_REGIONS : 0);
    met |= conditions_of_sizes(run->scenario, index, product, (met & (GAP_DOWN | GAP_CUT)) != 0);
    for (const struct product_harm *harm = product->harms; harm->gap.text != nullptr; harm++) {
        if (is_met(&harm->gap, met, &traits) && !is_closed(run->scenario, system->name, product, harm)) {
            *gaps = arena_array_reserve(world_state(run->world), *gaps, count, capacity, sizeof **gaps);
            (*gaps)[count++] = (struct open_gap){system, harm};
        }
    }
    return count;
}

const struct open_gap *gaps_list_open(const struct run *run) {
    static const struct open_gap none = {};
    const struct scenario *scenario = run->scenario;
    if (!has_products(scenario)) {
        return &none;
    }
    struct open_gap *gaps = nullptr;
    uint32_t count = 0, capacity = 0;
    cJSON *root = cJSON_Parse(scenario->resolved);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct product *product = like_product(json_get(json_get(root, "systems"), scenario->systems[i].name));
        if (product != nullptr && product->harms != nullptr) {
            count = add_open(run, i, product, &gaps, count, &capacity);
        }
    }
    cJSON_Delete(root);
    gaps = arena_array_reserve(world_state(run->world), gaps, count, &capacity, sizeof *gaps);
    gaps[count] = none;
    return gaps;
}

bool gaps_lacks_groups(const struct run *run, uint32_t system) {
    cJSON *root = cJSON_Parse(run->scenario->resolved);
    const struct product *product =
        like_product(json_get(json_get(root, "systems"), run->scenario->systems[system].name));
    cJSON_Delete(root);
    return product != nullptr && product->has_many_groups;
}
