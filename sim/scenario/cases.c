#include "sim/scenario/cases.h"

#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/measure/clients/loss.h"
#include "sim/measure/metric_name.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CALM_BEFORE_LOSS (2 * SIM_SECOND)
#define SHORTEST_WATCH (10 * SIM_SECOND)
#define NEVER_RESTARTS "1000h"

/* Each region's clients must ask for each home's keys often enough to show when these are served again. */
#define LEAST_FOREIGN 0.1
#define LEAST_RATE 100.0

/* ---- What a scenario has ---- */

const char *cases_named_by(const char *setting) {
    const size_t length = strlen(CASE_SETTING);
    return strncmp(setting, CASE_SETTING, length) == 0 ? setting + length : NULL;
}

const char *cases_chosen(const char *const *sets, uint32_t count) {
    const char *name = NULL;
    for (uint32_t i = count; i > 0 && name == NULL; i--) {
        name = cases_named_by(sets[i - 1]);
    }
    return name;
}

bool cases_are_needed(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].needs_case) {
            return true;
        }
    }
    return false;
}

static bool is_of_healthy_run(const struct expectation *it) {
    return it->kind == EXPECT_STAY || (it->kind == EXPECT_METRIC && text_is_same(it->subject, METRIC_MONTHLY_COST));
}

bool cases_has_requirements(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].needs_case || is_of_healthy_run(&scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

static bool has_varying_load(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        has = has || scenario->phases[i].rate != 1;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has = has || scenario->workloads[i].ramp_count > 0;
    }
    return has;
}

bool cases_has_experiment(const struct scenario *scenario) {
    return scenario->fault_count + scenario->phase_count > 0 || has_varying_load(scenario);
}

static bool is_always_meant(const struct expectation *it) {
    const bool has_window = it->window != NULL ? !text_has_word("all normal connected", it->window) : it->until != 0;
    return !has_window && !it->is_effect && !it->is_violated && !it->is_for_own_faults && it->seed_last == 0;
}

bool cases_bounds_service(const struct expectation *it) {
    if (it->kind != EXPECT_METRIC || !is_always_meant(it)) {
        return false;
    }
    if (metric_has_word(it->subject, METRIC_LATENCY | METRIC_DELIVERY)) {
        return it->has_high && !it->has_low;
    }
    return metric_has_word(it->subject, METRIC_AVAILABILITY | METRIC_NINES) && it->has_low && !it->has_high;
}

/* ---- The list ---- */

struct case_list {
    struct scenario_case *items;
    uint32_t count, capacity;
};

static void add_case(struct case_list *list, struct scenario_case added, const char *prefix, const char *name,
                     const char *suffix) {
    snprintf(added.name, sizeof added.name, "%s%s%s", prefix, name, suffix);
    for (uint32_t i = 0; i < list->count; i++) {
        if (text_is_same(list->items[i].name, added.name)) {
            return;
        }
    }
    list->items = memory_reserve(list->items, list->count, &list->capacity, sizeof *list->items);
    list->items[list->count++] = added;
}

static void name_node(const struct scenario *scenario, node_id node, char name[static CASE_NAME_BYTES]) {
    const struct system_config *system = scenario_system_of(scenario, node);
    snprintf(name, CASE_NAME_BYTES, "%s/%u", system->name, node - system->first_node + 1);
}

static bool is_server(const struct scenario *scenario, node_id node) {
    const struct system_config *system = scenario_system_of(scenario, node);
    return node - system->first_node < system->nodes - system->client_nodes;
}

/* What is lost with this node. The nodes of a region that are in none of its zones count as one zone. */
static uint32_t unit_of(const struct scenario *scenario, enum loss_unit unit, node_id node) {
    const struct system_config *system = scenario_system_of(scenario, node);
    if (unit == LOSS_OF_NODE) {
        return node;
    }
    const uint32_t place = system->regions[node - system->first_node];
    return unit == LOSS_OF_REGION ? network_region_of(&scenario->network, place) : place;
}

static void add_losses(const struct scenario *scenario, uint32_t requirement, struct case_list *list) {
    const enum loss_unit unit = scenario->expectations[requirement].unit;
    for (node_id node = 0; node < scenario->node_count; node++) {
        if (!is_server(scenario, node)) {
            continue;
        }
        const struct scenario_case loss = {
            .kind = CASE_LOSS, .requirement = requirement, .lost = unit_of(scenario, unit, node)};
        char name[CASE_NAME_BYTES];
        name_node(scenario, node, name);
        const bool lacks_zone = unit == LOSS_OF_ZONE && network_region_of(&scenario->network, loss.lost) == loss.lost;
        add_case(list, loss, CASE_LOSS_PREFIX, unit == LOSS_OF_NODE ? name : scenario->network.regions[loss.lost],
                 lacks_zone ? "-zone" : "");
    }
}

static struct case_list list_cases(const struct scenario *scenario, bool with_idle) {
    struct case_list list = {0};
    const bool has_experiment = cases_has_experiment(scenario);
    bool needs_healthy = !has_experiment;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        needs_healthy |= is_of_healthy_run(&scenario->expectations[i]);
    }
    if (has_experiment || with_idle) {
        add_case(&list, (struct scenario_case){.kind = CASE_AS_WRITTEN}, "", CASE_OWN_RUN, "");
    }
    if (needs_healthy || with_idle) {
        add_case(&list, (struct scenario_case){.kind = CASE_HEALTHY}, "", "healthy", "");
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->kind == EXPECT_SURVIVE) {
            add_losses(scenario, i, &list);
        } else if (it->kind == EXPECT_LOAD) {
            add_case(&list, (struct scenario_case){.kind = CASE_LOAD, .requirement = i}, "load-", it->subject, "");
        }
    }
    return list;
}

struct scenario_case *cases_list(const struct scenario *scenario, uint32_t *count) {
    const struct case_list list = list_cases(scenario, false);
    assert(list.count > 0);
    *count = list.count;
    return list.items;
}

/* ---- Expectations ---- */

/* The limit on the RPO says which writes may be lost, and that on the RTO how long requests may fail. */
static bool holds_after_loss(const struct expectation *it) {
    return it->kind == EXPECT_CHECK && is_always_meant(it) &&
           text_has_word("linearizable read-your-writes monotonic-reads monotonic-writes writes-follow-reads",
                         it->subject);
}

/* How many of the case's expectations come from this one. */
static uint32_t count_heirs(const struct scenario *scenario, const struct scenario_case *which, uint32_t index) {
    const struct expectation *it = &scenario->expectations[index];
    if (which->kind == CASE_LOSS) {
        return index == which->requirement ? 1 + (it->rpo != SIM_NEVER) : holds_after_loss(it);
    }
    if (which->kind == CASE_LOAD) {
        return cases_bounds_service(it);
    }
    return which->kind == CASE_HEALTHY && cases_has_experiment(scenario) ? is_of_healthy_run(it) : !it->needs_case;
}

uint32_t cases_origin_of(const struct scenario *scenario, const struct scenario_case *which, uint32_t own) {
    uint32_t index = 0;
    for (uint32_t heirs = count_heirs(scenario, which, 0); heirs <= own; heirs += count_heirs(scenario, which, index)) {
        index++;
        assert(index < scenario->expectation_count);
    }
    return index;
}

static void add_limit(cJSON *expect, const char *metric, sim_time limit) {
    cJSON *added = cJSON_CreateObject();
    cJSON_AddStringToObject(added, "metric", metric);
    json_set_time(added, "at_most", limit);
    cJSON_AddItemToArray(expect, added);
}

static void keep_expectations(const struct scenario *scenario, const struct scenario_case *which, cJSON *tree) {
    cJSON *written = cJSON_DetachItemFromObjectCaseSensitive(tree, "expect");
    cJSON *kept = cJSON_AddArrayToObject(tree, "expect");
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        const uint32_t heirs = count_heirs(scenario, which, i);
        if (heirs > 0 && it->kind != EXPECT_SURVIVE) {
            cJSON_AddItemToArray(kept, cJSON_Duplicate(cJSON_GetArrayItem(written, (int)i), true));
        } else if (heirs > 0) {
            add_limit(kept, METRIC_RTO, it->rto);
        }
        if (heirs > 1) {
            add_limit(kept, METRIC_RPO, it->rpo);
        }
    }
    cJSON_Delete(written);
}

/* ---- Load ---- */

static bool has_rate(const struct workload_config *workload) {
    return workload->arrivals == ARRIVALS_POISSON || workload->arrivals == ARRIVALS_UNIFORM;
}

static void set_rate(cJSON *item, const struct workload_config *workload, double rate) {
    assert(has_rate(workload));
    char text[64];
    snprintf(text, sizeof text, rate == (double)(uint64_t)rate ? "%.0f/s" : "%.9f/s", rate);
    cJSON_ReplaceItemInObjectCaseSensitive(cJSON_GetObjectItemCaseSensitive(item, "arrivals"),
                                           workload->arrivals == ARRIVALS_POISSON ? "poisson" : "uniform",
                                           cJSON_CreateString(text));
}

bool cases_replace_machine(const struct scenario *scenario) {
    return scenario->machine.is_assumed;
}

static void raise_load(const struct scenario *scenario, double factor, cJSON *tree) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        set_rate(derive_workload(tree, i), &scenario->workloads[i], factor * scenario->workloads[i].rate);
    }
    if (cases_replace_machine(scenario)) {
        cJSON_DeleteItemFromObjectCaseSensitive(tree, "machine");
        cJSON_AddStringToObject(tree, "machine", "typical");
    }
}

/* ---- Loss ---- */

static void add_probes(const struct scenario *scenario, const struct workload_config *workload, cJSON *item) {
    double total = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        total += has_rate(&scenario->workloads[i]) ? scenario->workloads[i].rate : LEAST_RATE;
    }
    if (workload->keys.kind == KEYS_HOMES && workload->keys.home_count > 1 && workload->keys.foreign < LEAST_FOREIGN) {
        cJSON *homes = cJSON_GetObjectItemCaseSensitive(cJSON_GetObjectItemCaseSensitive(item, "keys"), "homes");
        cJSON_DeleteItemFromObjectCaseSensitive(homes, "foreign");
        cJSON_AddNumberToObject(homes, "foreign", LEAST_FOREIGN);
    }
    if (workload->kind == WORKLOAD_KV && has_rate(workload) && total < LEAST_RATE) {
        set_rate(item, workload, LEAST_RATE * (workload->rate / total));
    }
}

static sim_time slowest_failover(const struct scenario *scenario) {
    sim_time slowest = 0;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        slowest = scenario->systems[i].failover > slowest ? scenario->systems[i].failover : slowest;
    }
    return slowest;
}

/* When the load is highest, if it varies; else 0. */
static sim_time time_of_peak(const struct scenario *scenario) {
    sim_time at = 0;
    double peak = 1;
    for (const struct phase_config *it = scenario->phases; it < scenario->phases + scenario->phase_count; it++) {
        const sim_time length = it->length < scenario->duration - it->at ? it->length : scenario->duration - it->at;
        at = it->rate > peak ? it->at + length / 2 : at;
        peak = it->rate > peak ? it->rate : peak;
    }
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        peak = it->ramp_count > 0 && at == 0 ? 0 : peak; /* a ramp may stay below 1 */
        for (const struct ramp_point *point = it->ramp; point < it->ramp + it->ramp_count; point++) {
            const bool stays = point + 1 == it->ramp + it->ramp_count || point[1].factor == point->factor;
            at = point->factor > peak ? point->at + (stays ? CALM_BEFORE_LOSS : 0) : at;
            peak = point->factor > peak ? point->factor : peak;
        }
    }
    return at;
}

/* Leases are renewed about three times in a failover time, and the seeds spread over one such period. Multiples of the
 * golden ratio do that evenly, however many there are. Without a warm-up, the first election must be over. */
static sim_time moment_of_loss(const struct scenario *scenario, uint64_t seed) {
    const sim_time failover = slowest_failover(scenario);
    sim_time start = scenario->warmup > 0 ? scenario->warmup : 2 * failover;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        start = scenario->workloads[i].from > start ? scenario->workloads[i].from : start;
    }
    const sim_time before_peak = time_of_peak(scenario) - CALM_BEFORE_LOSS;
    start = before_peak > start ? before_peak : start;
    const sim_time thousandths = (sim_time)(seed % 1000 * 618 % 1000);
    const sim_time moment = start + CALM_BEFORE_LOSS + failover / 3 / 1000 * thousandths;
    return moment - moment % SIM_MILLISECOND;
}

/* Most systems recover in the first two thirds of this run. If one does not, the judge repeats it for longer. */
static sim_time duration_of_loss(const struct scenario *scenario, sim_time moment) {
    const sim_time own = 2 * slowest_failover(scenario) + 2 * SIM_SECOND;
    const sim_time watched_until = moment + (own > SHORTEST_WATCH ? own : SHORTEST_WATCH);
    sim_time duration = (watched_until / SIM_SECOND + 1) * SIM_SECOND;
    duration = has_varying_load(scenario) && scenario->duration > duration ? scenario->duration : duration;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        while (workload_usual_end(&scenario->workloads[i], duration) < watched_until) {
            duration += SIM_SECOND;
        }
    }
    return duration;
}

static bool takes_clients(const struct scenario *scenario, enum loss_unit unit, uint32_t lost) {
    const struct network_config *network = &scenario->network;
    if (unit == LOSS_OF_NODE || (unit == LOSS_OF_ZONE && network_region_of(network, lost) == lost)) {
        return false;
    }
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        for (uint32_t i = 0; i < it->clients; i++) {
            if (it->client_regions == NULL || !network_is_within(network, it->client_regions[i], lost)) {
                return true;
            }
        }
    }
    return false; /* its users are the only ones, so they must be served from elsewhere */
}

static cJSON *name_lost(const struct scenario *scenario, enum loss_unit unit, uint32_t lost) {
    if (takes_clients(scenario, unit, lost)) {
        return cJSON_CreateString(scenario->network.regions[lost]);
    }
    cJSON *nodes = cJSON_CreateArray();
    for (node_id node = 0; node < scenario->node_count; node++) {
        char name[CASE_NAME_BYTES];
        if (is_server(scenario, node) && unit_of(scenario, unit, node) == lost) {
            name_node(scenario, node, name);
            cJSON_AddItemToArray(nodes, cJSON_CreateString(name));
        }
    }
    return nodes;
}

static cJSON *add_fault(cJSON *faults, const char *name, sim_time at) {
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddItemToArray(faults, fault);
    cJSON_AddStringToObject(fault, "name", name);
    json_set_time(fault, "at", at);
    return fault;
}

static void allow_what_limits_judge(cJSON *tree) {
    static const char *const findings[] = {"writes-lost",   "copies-destroyed", "work-lost",   "outage",
                                           "region-down",   "reads-down",       "writes-down", "requests-fail",
                                           "requests-hang", "no-recovery"};
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "deny");
    cJSON *allowed = cJSON_GetObjectItemCaseSensitive(tree, "allow");
    allowed = allowed != NULL ? allowed : cJSON_AddArrayToObject(tree, "allow");
    for (size_t i = 0; i < sizeof findings / sizeof findings[0]; i++) {
        cJSON_AddItemToArray(allowed, cJSON_CreateString(findings[i]));
    }
}

/* A crash alone would deliver the messages in flight, and a cut alone would let the old leader answer. */
static void add_loss(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed, cJSON *tree) {
    const enum loss_unit unit = scenario->expectations[which->requirement].unit;
    const sim_time moment = moment_of_loss(scenario, seed);
    json_set_time(tree, "duration", duration_of_loss(scenario, moment));
    derive_set_seed(tree, seed);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        add_probes(scenario, &scenario->workloads[i], derive_workload(tree, i));
    }
    cJSON *faults = cJSON_AddArrayToObject(tree, "faults");
    cJSON *cut = cJSON_AddObjectToObject(add_fault(faults, "cut", moment), fault_kind_name(FAULT_PARTITION));
    if (takes_clients(scenario, unit, which->lost)) {
        cJSON_AddItemToObject(cut, "isolate", name_lost(scenario, unit, which->lost));
    } else { /* isolated nodes would take the clients of their region along */
        cJSON *link = cJSON_CreateArray();
        cJSON_AddItemToArray(link, name_lost(scenario, unit, which->lost));
        cJSON_AddItemToArray(link, cJSON_CreateString("all"));
        cJSON_AddItemToArray(cJSON_AddArrayToObject(cut, "links"), link);
    }
    cJSON *destruction = add_fault(faults, "loss", moment);
    cJSON_AddStringToObject(destruction, "for", NEVER_RESTARTS);
    cJSON_AddItemToObject(destruction, fault_kind_name(FAULT_LOSE_DISK), name_lost(scenario, unit, which->lost));
    allow_what_limits_judge(tree);
}

/* ---- Deriving ---- */

static const char *copy_text(struct scenario *owner, const char *text) {
    return text != NULL ? arena_text(&owner->arena, text) : NULL;
}

/* A case is still one of the file's designs. */
static void inherit(struct scenario *derived, const struct scenario *parent) {
    struct named_designs *designs = &derived->designs;
    const char **names = (const char **)arena_alloc(&derived->arena, parent->designs.count * sizeof *names);
    for (uint32_t i = 0; i < parent->designs.count; i++) {
        names[i] = copy_text(derived, parent->designs.names[i]);
    }
    designs->names = names;
    designs->count = parent->designs.count;
    designs->chosen = parent->designs.chosen;
    designs->written = copy_text(derived, parent->designs.written);
    designs->settled = parent->designs.settled;
    derived->is_changed = parent->is_changed;
    derived->is_case = true;
    derived->written_hash = parent->written_hash;
    derived->warnings = copy_text(derived, parent->warnings);
    const struct expectation *placed = derived->expectations;
    scenario_inherit_origin(derived, parent);
    derived->expectations = placed;
}

static void place_expectations(struct scenario *derived, const struct scenario *parent,
                               const struct scenario_case *which) {
    struct expectation *placed = arena_alloc(&derived->arena, derived->expectation_count * sizeof *placed);
    for (uint32_t i = 0; i < derived->expectation_count; i++) {
        const struct expectation *origin = &parent->expectations[cases_origin_of(parent, which, i)];
        placed[i] = derived->expectations[i];
        placed[i].line = origin->line;
        placed[i].column = origin->column;
    }
    derived->expectations = placed;
}

static void copy_member(const cJSON *from, const char *key, cJSON *to) {
    if (json_get(from, key) != NULL) {
        cJSON_AddItemToObject(to, key, cJSON_Duplicate(json_get(from, key), true));
    }
}

/* The peaks are part of today's load, which a requirement multiplies, prices, or meets with a loss. */
static void keep_peaks(const struct scenario *scenario, cJSON *tree) {
    cJSON *written = derive_tree(scenario);
    copy_member(written, "phases", tree);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const cJSON *from = derive_workload(written, i);
        cJSON *to = derive_workload(tree, i);
        copy_member(from, "ramp", to);
        copy_member(json_get(from, "arrivals"), "ramp", cJSON_GetObjectItemCaseSensitive(to, "arrivals"));
    }
    cJSON_Delete(written);
}

static bool states_rate(const struct scenario *scenario, const struct scenario_case *which) {
    return which->kind == CASE_LOAD && scenario->expectations[which->requirement].is_rate;
}

static cJSON *make_tree(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed) {
    cJSON *tree = derive_tree(scenario);
    keep_expectations(scenario, which, tree);
    if (which->kind != CASE_AS_WRITTEN && (which->kind != CASE_HEALTHY || cases_has_experiment(scenario))) {
        derive_drop(tree, KEY_EXPERIMENT & ~KEY_EXPECTATIONS);
        if (has_varying_load(scenario) && !states_rate(scenario, which)) {
            keep_peaks(scenario, tree);
        }
        char *title = memory_format("%s · %s", scenario->title, which->name);
        derive_set_title(tree, title);
        free(title);
    }
    if (which->kind == CASE_LOAD) {
        raise_load(scenario, scenario->expectations[which->requirement].factor, tree);
    } else if (which->kind == CASE_LOSS) {
        add_loss(scenario, which, seed, tree);
    }
    return tree;
}

static struct scenario *read_case(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed,
                                  const char *const *sets, uint32_t set_count, struct text *errors) {
    cJSON *tree = make_tree(scenario, which, seed);
    struct scenario *derived = derive_read(scenario, tree, errors);
    cJSON_Delete(tree);
    if (derived == NULL) {
        return NULL;
    }
    assert(!cases_are_needed(derived));
    place_expectations(derived, scenario, which);
    if (set_count > 0) {
        struct scenario *unchanged = derived;
        derived = derive_with_settings(unchanged, sets, set_count, errors);
        scenario_free(unchanged);
    }
    if (derived != NULL) {
        inherit(derived, scenario);
        derived->seed = seed;
    }
    return derived;
}

struct scenario *cases_derive(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed,
                              struct text *errors) {
    return read_case(scenario, which, seed, NULL, 0, errors);
}

bool cases_take_setting(const struct scenario_options *options, uint32_t index) {
    const char *set = options->sets[index];
    return cases_chosen(options->sets, index) != NULL &&
           (derive_drops_setting(set, KEY_EXPERIMENT) || strncmp(set, "duration=", strlen("duration=")) == 0);
}

struct scenario *cases_choose(struct scenario *scenario, const struct scenario_options *options, struct text *errors) {
    const char *name = cases_chosen(options->sets, options->set_count);
    const char **sets = (const char **)memory_new(options->set_count, sizeof *sets);
    uint32_t set_count = 0;
    for (uint32_t i = 0; i < options->set_count; i++) {
        if (cases_take_setting(options, i)) {
            sets[set_count++] = options->sets[i];
        }
    }
    const struct case_list list = list_cases(scenario, true);
    uint32_t index = 0;
    while (index < list.count && !text_is_same(list.items[index].name, name)) {
        index++;
    }
    struct scenario *chosen = NULL;
    if (scenario->script != NULL && errors != NULL) {
        text_add(errors, "%s: a script has no cases; expected no --case\n", scenario->path);
    } else if (scenario->script == NULL && index < list.count) {
        chosen = read_case(scenario, &list.items[index], scenario->seed, sets, set_count, errors);
    } else if (errors != NULL) {
        text_add(errors, "%s: --case %.100s: there is no such case; expected one of", scenario->path, name);
        for (uint32_t i = 0; i < list.count; i++) {
            text_add(errors, "%s %s", i > 0 ? "," : "", list.items[i].name);
        }
        text_add(errors, "\n");
    }
    free((void *)sets);
    free(list.items);
    scenario_free(scenario);
    return chosen;
}

void cases_leave_out(struct scenario *scenario) {
    struct expectation *kept = arena_alloc(&scenario->arena, scenario->expectation_count * sizeof *kept);
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (!scenario->expectations[i].needs_case) {
            kept[count++] = scenario->expectations[i];
        }
    }
    scenario->expectations = kept;
    scenario->expectation_count = count;
}
