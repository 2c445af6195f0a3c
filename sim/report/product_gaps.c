#include "sim/report/product_gaps.h"

#include "sim/load/judged.h"
#include "sim/machine/fault/fault_kind.h"
#include "sim/measure/clients/loss.h"
#include "sim/measure/time/interval.h"
#include "sim/report/fault_words.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/product_name.h"
#include "sim/scenario/product/product_operations.h"
#include "sim/scenario/product/product_setting.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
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
static bool takes_away(const struct fault_occurrence *occurrence, const struct system_config *system, node_id node) {
    if (occurrence->cuts == NULL) {
        return fault_hits_node(occurrence, node);
    }
    uint32_t cut = 0;
    for (node_id other = system->first_node; other < system->first_node + system->nodes; other++) {
        cut += (uint32_t)((occurrence->cuts[node] >> other | occurrence->cuts[other] >> node) & 1);
    }
    return 2 * cut >= system->nodes;
}

static bool hits_leader(const struct run *run, const struct fault_occurrence *occurrence,
                        const struct system_config *system) {
    const node_id leader = leader_at(run, (uint32_t)(system - run->scenario->systems), occurrence->start - 1);
    return leader != NODE_NONE && takes_away(occurrence, system, leader);
}

static uint32_t conditions_of_fault(const struct run *run, const struct fault_occurrence *occurrence,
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
        hits_leader(run, occurrence, system)) {
        met |= GAP_LEADER_SILENT;
    }
    return met;
}

static uint32_t conditions_of_faults(const struct run *run, const struct system_config *system) {
    uint32_t met = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        met |= conditions_of_fault(run, cluster_occurrence(run->cluster, i), system);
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
    uint32_t met = GAP_ALWAYS | conditions_of_faults(run, system) | conditions_of_operations(run, index);
    if ((met & (GAP_DOWN | GAP_CUT)) == 0) { /* a redirect also counts as an attempt */
        met &= ~(uint32_t)GAP_REPEAT;
    }
    if (system->nodes == 1) { /* it has missed nothing */
        met &= ~(uint32_t)GAP_RETURN;
    }
    for (uint32_t i = 0; i < system->use_count; i++) {
        const uint32_t used = system->uses[i].system;
        if (used != UINT32_MAX &&
            (conditions_of_faults(run, &run->scenario->systems[used]) & (GAP_DOWN | GAP_CUT)) != 0) {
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
    if (measures_value_of(run->measures, index, phrase_of("%s.snapshot.outdated.count", system->model->name).text,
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

/* Fills one phrase after the other, and keeps the wanted one. */
struct parts {
    const char *product;
    uint32_t left; /* parts before the wanted one */
    bool is_complete;
    struct phrase words;
};

static void add_to_parts(struct parts *parts, const char *text) {
    if (parts->is_complete) {
        return;
    }
    if (strlen(parts->words.text) + strlen("; ") + strlen(text) >= sizeof parts->words.text) {
        if (parts->left == 0) {
            parts->is_complete = true;
            return;
        }
        parts->left--;
        parts->words.text[0] = '\0';
    }
    parts->words = parts->words.text[0] == '\0' ? phrase_of("Not modelled for %s: %s", parts->product, text)
                                                : phrase_of("%s; %s", parts->words.text, text);
}

static bool is_met(const struct product_gap *gap, uint32_t met, const struct traits *traits) {
    return (gap->conditions & met) != 0 && traits_apply(traits, gap->when);
}

static void add_differences(struct parts *parts, const struct product_operations *row, uint32_t met,
                            const struct traits *traits) {
    for (const struct product_cell *cell = row->cells; cell < row->cells + PRODUCT_OPERATION_COUNT; cell++) {
        for (uint32_t i = 0; i < product_cell_count(cell); i++) {
            if (is_met(&cell->differences[i].gap, met, traits)) {
                struct text words = {0};
                product_difference_add(&cell->differences[i], &words);
                add_to_parts(parts, words.bytes);
                text_free(&words);
            }
        }
    }
}

/* The system's translation of this row's setting; NULL: the scenario does not state it. */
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

static void add_rough_settings(struct parts *parts, const struct scenario *scenario, const char *system,
                               const struct product *product, uint32_t met) {
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *params = json_get(json_get(json_get(written, "systems"), system), "params");
    for (const struct product_setting *row = product->settings; row->name != NULL; row++) {
        if (row->rule == NULL || !row->rule->is_rough) {
            continue;
        }
        const cJSON *stated = find_translation(json_get(written, "translations"), system, product, row);
        const bool matters = (row->rule->matters & met) != 0 && !is_set_by_parameter(row->rule, params);
        char name[FORMULA_NAME_BYTES];
        if (stated != NULL ? cJSON_IsTrue(json_get(stated, "approximate")) : matters) {
            add_to_parts(parts, phrase_of("%s (%s)", product_row_name(row, name), row->note).text);
        }
    }
    cJSON_Delete(written);
}

static struct phrase gaps_of(const struct run *run, uint32_t index, const struct product *product, const cJSON *item,
                             uint32_t part) {
    const struct system_config *system = &run->scenario->systems[index];
    const struct traits traits = {.model = system->model, .params = system->params, .copies = system->nodes};
    uint32_t met = conditions_met(run, index);
    const struct traits written = {.model = system->model, .given = json_get(item, "params")};
    if ((met & (GAP_DOWN | GAP_CUT)) != 0 && traits_given(&written, "replicas") == NULL) {
        met |= GAP_USUAL_REPLICAS;
    }
    met |= conditions_of_sizes(run->scenario, index, product, (met & (GAP_DOWN | GAP_CUT)) != 0);
    char name[PRODUCT_NAME_BYTES];
    struct parts parts = {.product = product_name(json_get(item, "like")->valuestring, name), .left = part};
    add_rough_settings(&parts, run->scenario, system->name, product, met);
    for (const struct product_gap *gap = product->not_modelled; gap != NULL && gap->text != NULL; gap++) {
        if (is_met(gap, met, &traits)) {
            add_to_parts(&parts, gap->text);
        }
    }
    const struct product_operations *operations = product_operations_of(product);
    if (operations != NULL) {
        add_differences(&parts, operations, met, &traits);
    }
    return parts.left == 0 ? parts.words : (struct phrase){""};
}

struct phrase product_gaps_words(const struct run *run, uint32_t system, uint32_t part) {
    struct phrase words = {""};
    if (strstr(run->scenario->resolved, "\"like\"") == NULL) {
        return words;
    }
    cJSON *root = cJSON_Parse(run->scenario->resolved);
    const cJSON *item = json_get(json_get(root, "systems"), run->scenario->systems[system].name);
    const struct product *product = like_product(item);
    if (product != NULL) {
        words = gaps_of(run, system, product, item, part);
    }
    cJSON_Delete(root);
    return words;
}

/* ---- Verdicts ---- */

static bool names_any(const char *subject, const char *words) {
    for (const char *at = subject; *at != '\0'; at += strspn(at, "./")) {
        const size_t length = strcspn(at, "./");
        if (text_has_word(words, phrase_of("%.*s", (int)length, at).text)) {
            return true;
        }
        at += length;
    }
    return false;
}

static double seconds_within(const struct window *window, struct interval time) {
    return (double)window_length_within(window, time) / 1e9;
}

static bool causes(const struct run *run, const struct fault_occurrence *occurrence, const struct system_config *system,
                   const struct product_harm *harm) {
    return (conditions_of_fault(run, occurrence, system) & harm->gap.conditions) != 0;
}

/* How many of the first `nodes` nodes are missing when this occurrence has begun, by the faults that cause the harm. */
static uint32_t count_lost(const struct run *run, const struct fault_occurrence *occurrence,
                           const struct system_config *system, const struct product_harm *harm, uint32_t nodes) {
    uint32_t lost = 0;
    for (node_id node = system->first_node; node < system->first_node + nodes; node++) {
        bool is_lost = false;
        for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && !is_lost; i++) {
            const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
            const bool lasts = it->start <= occurrence->start && it->end > occurrence->start;
            is_lost = lasts && takes_away(it, system, node) && causes(run, it, system, harm);
        }
        lost += is_lost;
    }
    return lost;
}

/* A time in which the product would not serve, although its model does; or the reverse. */
struct stop {
    struct interval time; /* it may outlast the run */
    sim_time waits_from;  /* requests wait from then on, at first in the model too */
    double share;         /* of the requests that it holds up; 0: there is no stop */
};

/* The brokers lead equal shares of the partitions. */
static struct stop stop_of_clients(const struct run *run, const struct fault_occurrence *it,
                                   const struct system_config *system, const struct product_harm *harm) {
    const int64_t brokers = traits_integer(system, "brokers");
    assert(brokers > 0 && brokers <= system->nodes);
    const double leaders = fmin((double)brokers, (double)traits_integer(system, "partitions"));
    const sim_time until = it->end - it->start < harm->client_wait ? it->end : it->start + harm->client_wait;
    return (struct stop){{it->start + traits_integer(system, "broker_timeout"), until},
                         it->start,
                         fmin(count_lost(run, it, system, harm, (uint32_t)brokers) / leaders, 1)};
}

static struct stop stop_of(const struct run *run, const struct fault_occurrence *it, const struct system_config *system,
                           const struct product_harm *harm) {
    if (!causes(run, it, system, harm) ||
        (harm->needs_two_nodes && count_lost(run, it, system, harm, system->nodes) < 2)) {
        return (struct stop){.share = 0};
    }
    if (harm->client_wait > 0) {
        return stop_of_clients(run, it, system, harm);
    }
    if (harm->stays_down) {
        return (struct stop){{it->end, SIM_NEVER}, it->start, it->end < run->ended && hits_leader(run, it, system)};
    }
    if (harm->longer > 0) {
        const sim_time from = it->start + traits_integer(system, "election_timeout");
        const sim_time until = from + harm->longer < it->end ? from + harm->longer : it->end;
        return (struct stop){{from, until}, it->start, hits_leader(run, it, system)};
    }
    const bool model_waits_too = harm->sync_periods > 0 && system->disk_delay == 0;
    const sim_time from = it->start + (sim_time)(harm->sync_periods * (double)system->disk_delay);
    return (struct stop){{from, it->end}, from, !model_waits_too};
}

/* What the stops of a harm do to the metrics of a window. Times of requests are weighted by their share. */
struct stops {
    uint32_t count;
    double longest_s, total_s; /* of those that hold up all requests */
    double failing_s;          /* in which requests fail */
    double slow_s;             /* in which requests begin that wait longer than the goal allows */
    double recovery_s;         /* the time from the first fault until all is served again */
};

static sim_time shortest_deadline(const struct scenario *scenario) {
    sim_time shortest = SIM_NEVER;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const sim_time deadline = scenario->workloads[i].policy.deadline;
        shortest = deadline > 0 && deadline < shortest ? deadline : shortest;
    }
    return shortest;
}

static void add_stop(struct stops *stops, struct stop stop, const struct run *run, const struct product_harm *harm,
                     const struct run_expectation *judged, const struct window *window) {
    assert(stop.share > 0 && stop.share <= 1 && stop.waits_from <= stop.time.from && stop.time.from < stop.time.until);
    const sim_time until = stop.time.until < run->ended ? stop.time.until : run->ended;
    const double length_s = seconds_within(window, (struct interval){stop.time.from, until});
    const double wait_s = seconds_within(window, (struct interval){stop.waits_from, until});
    const double deadline_s = harm->client_wait > 0 ? (double)shortest_deadline(run->scenario) / 1e9 : 0;
    if (stop.share == 1 && length_s > 0) {
        stops->count++;
        stops->longest_s = fmax(stops->longest_s, length_s);
        stops->total_s += length_s;
    }
    stops->failing_s += stop.share * fmax(fmin(length_s, wait_s - deadline_s), 0);
    stops->slow_s += stop.share * fmax(wait_s - judged->expectation->high, 0);
    const double recovery_s = harm->longer > 0 ? judged->value + (double)(stop.time.until - stop.time.from) / 1e9
                                               : (double)(stop.time.until - loss_moment(run->measures)) / 1e9;
    stops->recovery_s = fmax(stops->recovery_s, recovery_s);
}

static struct stops measure_stops(const struct run *run, const struct system_config *system,
                                  const struct product_harm *harm, const struct run_expectation *judged,
                                  const struct window *window) {
    struct stops stops = {0};
    if ((conditions_of_faults(run, system) & harm->gap.conditions) == 0) {
        add_stop(&stops, (struct stop){{0, SIM_NEVER}, 0, 1}, run, harm, judged, window);
        return stops;
    }
    sim_time covered_until = 0; /* faults that overlap, such as the cut and the crash of one node, share a stop */
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        struct stop stop = stop_of(run, cluster_occurrence(run->cluster, i), system, harm);
        stop.time.from = stop.time.from > covered_until ? stop.time.from : covered_until;
        stop.waits_from = stop.waits_from > covered_until ? stop.waits_from : covered_until;
        if (stop.share > 0 && stop.time.from < stop.time.until) {
            add_stop(&stops, stop, run, harm, judged, window);
            covered_until = stop.time.until;
        }
    }
    return stops;
}

/* The share of the requests that may be slower than the metric: 0.01 for "write.latency.p99". NAN: it is no such one.
 */
static double find_tail(const char *metric) {
    const char *last = strrchr(metric, '.');
    if (last == NULL || !names_any(metric, "latency delivery")) {
        return (double)NAN;
    }
    if (last[1] == 'p' && last[2] >= '0' && last[2] <= '9') {
        double tail = 1, unit = 1;
        for (const char *digit = last + 2; *digit >= '0' && *digit <= '9'; digit++) {
            unit /= 10;
            tail -= (*digit - '0') * unit;
        }
        return tail;
    }
    return text_is_same(last, ".max") ? 0 : (double)NAN;
}

static bool could_turn_metric(const struct stops *stops, const struct product_harm *harm,
                              const struct run_expectation *judged, double window_s) {
    const struct expectation *goal = judged->expectation;
    const double sign = harm->is_benefit ? -1 : 1;
    if (goal->has_low && names_any(goal->subject, "availability")) {
        const double lost_s = text_is_same(goal->subject, "availability") ? stops->total_s : stops->failing_s;
        return (judged->value - sign * lost_s / window_s < goal->low) != (judged->value < goal->low);
    }
    if (goal->has_high && names_any(goal->subject, "outage")) {
        const bool only_lengthens = harm->longer > 0 && judged->value > 0;
        const double change = names_any(goal->subject, "count")   ? (only_lengthens ? 0 : stops->count)
                              : names_any(goal->subject, "total") ? stops->total_s
                                                                  : stops->longest_s;
        return (judged->value + sign * change > goal->high) != (judged->value > goal->high);
    }
    if (goal->has_high && text_is_same(goal->subject, METRIC_RTO)) {
        return stops->recovery_s > goal->high;
    }
    return goal->has_high && stops->slow_s / window_s > find_tail(goal->subject);
}

/* SIM_NEVER: the harm has no stop. */
static sim_time find_first_stop(const struct run *run, const struct system_config *system,
                                const struct product_harm *harm) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct stop stop = stop_of(run, cluster_occurrence(run->cluster, i), system, harm);
        first = stop.share > 0 && stop.time.from < first ? stop.time.from : first;
    }
    return first;
}

static bool could_turn(const struct run *run, const struct system_config *system, const struct product_harm *harm,
                       const struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (harm->turns != NULL) {
        const bool has_room = harm->longer > 0 && goal->kind == EXPECT_METRIC &&
                              metric_unit(goal->subject) == UNIT_SECONDS &&
                              judged->value + (double)harm->longer / 1e9 <= goal->high;
        return !has_room && !goal->is_violated && !goal->has_low && names_any(goal->subject, harm->turns) &&
               (!harm->stays_down || find_first_stop(run, system, harm) != SIM_NEVER);
    }
    const bool stops_reads = harm->longer > 0 || harm->client_wait > 0 || harm->stays_down;
    if (goal->kind != EXPECT_METRIC || (!stops_reads && names_any(goal->subject, "read"))) {
        return false;
    }
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, goal, &own, &interval);
    const double window_s = window != NULL ? seconds_within(window, (struct interval){0, run->ended}) : 0;
    if (window_s == 0) {
        return false;
    }
    const struct stops stops = measure_stops(run, system, harm, judged, window);
    return could_turn_metric(&stops, harm, judged, window_s);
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

/* A server that stays down takes no wrong step. */
static void doubt_violations(struct run *run, const struct system_config *system, const struct product_harm *harm) {
    const sim_time from = find_first_stop(run, system, harm);
    run->has_outlived_product |= from != SIM_NEVER;
    for (struct run_check *it = run->checks; it < run->checks + run->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && it->result.at >= from && !it->violation_expected &&
            text_has_word(harm->turns, it->name)) {
            it->result.verdict = VERDICT_INCONCLUSIVE;
            snprintf(it->result.detail, sizeof it->result.detail, "the model lacks %s", harm->gap.text);
        }
    }
}

static void doubt_expectations(struct run *run, uint32_t index, const struct product *product) {
    const struct system_config *system = &run->scenario->systems[index];
    const struct traits traits = {.model = system->model, .params = system->params, .copies = system->nodes};
    uint32_t met = GAP_ALWAYS | conditions_of_faults(run, system);
    met |= conditions_of_sizes(run->scenario, index, product, (met & (GAP_DOWN | GAP_CUT)) != 0);
    for (const struct product_harm *harm = product->harms; harm->gap.text != NULL; harm++) {
        if (!is_met(&harm->gap, met, &traits) || is_closed(run->scenario, system->name, product, harm)) {
            continue;
        }
        if (harm->stays_down && harm->is_benefit) {
            doubt_violations(run, system, harm);
        }
        const enum verdict doubted = harm->is_benefit ? VERDICT_VIOLATED : VERDICT_HOLDS;
        for (uint32_t i = 0; i < run->expectation_count; i++) {
            struct run_expectation *judged = &run->expectations[i];
            if (judged->verdict == doubted && !judged->expectation->is_effect &&
                could_turn(run, system, harm, judged)) {
                judged->verdict = VERDICT_INCONCLUSIVE;
                snprintf(judged->detail, sizeof judged->detail, "%s, because the model lacks %s",
                         judged->has_value ? "in doubt" : "it is in doubt", harm->gap.text);
            }
        }
    }
}

void product_gaps_doubt(struct run *run) {
    const struct scenario *scenario = run->scenario;
    if (scenario->resolved == NULL || strstr(scenario->resolved, "\"like\"") == NULL) {
        return;
    }
    cJSON *root = cJSON_Parse(scenario->resolved);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct product *product = like_product(json_get(json_get(root, "systems"), scenario->systems[i].name));
        if (product != NULL && product->harms != NULL) {
            doubt_expectations(run, i, product);
        }
    }
    cJSON_Delete(root);
}
