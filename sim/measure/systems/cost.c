/* The cost of a run: messages, bytes, syncs, queueing, and money if there are prices. */
#include "sim/measure/time/interval.h"
#include "sim/measure/value.h"

#include <stdlib.h>
#include <string.h>

static uint64_t count_done(const struct query *query) {
    struct tally_choice choice = value_clients(query);
    return tally_count(&choice).done;
}

static double per_operation(const struct query *query, uint64_t amount, bool *has_any) {
    uint64_t done = count_done(query);
    *has_any = done > 0;
    return done > 0 ? (double)amount / (double)done : 0;
}

/* Traffic of a system and its dependencies. */
bool cost_traffic(const struct query *query, double *value) {
    const struct measures *measures = query->measures;
    const struct evidence *evidence = &measures->evidence;
    struct traffic traffic;
    bool has_any = true;
    bool *needed = value_dependencies(query);
    bool is_known = traffic_of_window(&measures->edges->notes, measures->cluster, query->filter.window,
                                      evidence->config->warmup, evidence->ended, needed, &traffic);
    free(needed);
    if (!is_known) {
        return false;
    }
    switch ((enum traffic_metric)query->argument) {
    case TRAFFIC_MESSAGES_PER_OP:
        *value = per_operation(query, traffic.messages_sent, &has_any);
        break;
    case TRAFFIC_BYTES_PER_OP:
        *value = per_operation(query, traffic.bytes_sent, &has_any);
        break;
    case TRAFFIC_CROSS_REGION_BYTES:
        *value = (double)traffic.cross_region_bytes;
        break;
    case TRAFFIC_CROSS_REGION_BYTES_PER_OP:
        *value = per_operation(query, traffic.cross_region_bytes, &has_any);
        break;
    case TRAFFIC_DISK_SYNCS:
        *value = (double)traffic.disk_syncs;
        break;
    }
    return has_any;
}

/* Returns the mean over all nodes, or the sum for counts of inputs. Times are weighted by the number of inputs that
 * each node served. */
bool cost_queue(const struct query *query, double *value) {
    const struct cluster *cluster = query->measures->cluster;
    double sum = 0, weight = 0;
    for (node_id node = 0; node < cluster_node_count(cluster); node++) {
        if (query->filter.system != FILTER_ANY && cluster_system_of(cluster, node) != query->filter.system) {
            continue;
        }
        struct queue_measures queue = cluster_queue(cluster, node);
        double of[] = {[QUEUE_LENGTH] = queue.mean_length,      [QUEUE_WAIT] = queue.mean_wait_s,
                       [QUEUE_NUMBER] = queue.mean_number,      [QUEUE_SOJOURN] = queue.mean_sojourn_s,
                       [QUEUE_UTILISATION] = queue.utilisation, [QUEUE_INPUTS] = (double)queue.arrivals};
        bool is_time = query->argument == QUEUE_WAIT || query->argument == QUEUE_SOJOURN;
        double share = is_time ? (double)queue.served : 1;
        sum += share > 0 ? of[query->argument] * share : 0;
        weight += share;
    }
    *value = weight > 0 && query->argument != QUEUE_INPUTS ? sum / weight : sum;
    return query->is_all && weight > 0;
}

struct bill measures_bill(const struct cluster *cluster, const struct tariff *tariffs, double hours) {
    constexpr double gib = 1073741824.0;
    struct bill bill = {};
    for (uint32_t i = 0; i < cluster_configuration(cluster)->system_count; i++) {
        const struct tariff *it = &tariffs[i];
        const double *prices = it->prices;
        const struct traffic used = cluster_traffic_of_systems(cluster)[i];
        const double reads = it->has_rates ? it->reads_per_s * 3600 * hours : (double)used.reads;
        const double writes = it->has_rates ? it->writes_per_s * 3600 * hours : (double)used.writes;
        if (it->service_regions == 0) {
            bill.servers += prices[PRICE_NODE_HOUR] * it->servers * hours;
            bill.traffic += (prices[PRICE_CROSS_REGION_GIB] * (double)used.cross_region_bytes +
                             prices[PRICE_NETWORK_GIB] * (double)used.bytes_sent) /
                            gib;
            bill.storage += prices[PRICE_DISK_GIB] * (double)used.disk_bytes / gib +
                            prices[PRICE_MILLION_SYNCS] * (double)used.disk_syncs / 1e6;
        }
        bill.storage += prices[PRICE_STORED_GIB_MONTH] * it->stored_bytes / gib * hours / HOURS_OF_MONTH;
        bill.requests += (prices[PRICE_MILLION_READS] * reads +
                          prices[PRICE_MILLION_WRITES] * writes * (it->service_regions > 0 ? it->service_regions : 1)) /
                         1e6;
        bill.total = it->lacks_prices ? __builtin_nan("") : bill.total;
    }
    bill.total += bill.servers + bill.traffic + bill.storage + bill.requests;
    return bill;
}

/* False: it has no price. */
static bool find_money(const struct query *query, double *hours, double *money) {
    const struct tariff *tariffs = query->filter.evidence->config->tariffs;
    const struct interval loaded = {query->measures->load != NULL ? load_waited_until(query->measures->load) : 0,
                                    SIM_NEVER};
    *hours = (double)window_length_within(query->filter.window, loaded) / 3.6e12;
    *money = tariffs != NULL ? measures_bill(query->measures->cluster, tariffs, *hours).total : 0;
    return query->is_all && tariffs != NULL && !__builtin_isnan(*money);
}

bool cost_per_million(const struct query *query, double *value) {
    double hours, money;
    const uint64_t done = count_done(query);
    const bool has_value = find_money(query, &hours, &money) && done > 0;
    *value = has_value ? money / (double)done * 1e6 : 0;
    return has_value;
}

bool cost_per_hour(const struct query *query, double *value) {
    double hours, money;
    const bool has_value = find_money(query, &hours, &money) && hours > 0;
    *value = has_value ? money / hours : 0;
    return has_value;
}

bool cost_per_month(const struct query *query, double *value) {
    const bool has_value = cost_per_hour(query, value);
    *value *= HOURS_OF_MONTH;
    return has_value;
}
