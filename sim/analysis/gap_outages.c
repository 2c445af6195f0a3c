#include "sim/analysis/product_gaps.h"

#include "sim/measure/clients/loss.h"
#include "sim/measure/direction.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/measure/time/interval.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <math.h>

/* What these do to the metrics of a window. Times of requests are weighted by their share. */
struct gap_outages {
    uint32_t count;
    double longest_s, total_s; /* of those that hold up all requests */
    double failing_s;          /* in which requests fail */
    double slow_s;             /* in which requests begin that wait longer than `allowed_s` */
    double recovery_s;         /* the time from the first fault until all is served again */
};

static double seconds_within(const struct window *window, struct interval time) {
    return (double)window_length_within(window, time) / 1e9;
}

static bool causes(const struct run *run, const struct fault_occurrence *occurrence, const struct system_config *system,
                   const struct product_harm *harm) {
    return (gaps_conditions_of_fault(run, occurrence, system) & harm->gap.conditions) != 0;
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
            is_lost = lasts && gaps_takes_away(it, system, node) && causes(run, it, system, harm);
        }
        lost += is_lost;
    }
    return lost;
}

/* A time in which the product would not serve, although its model does; or the reverse. */
struct gap_outage {
    struct interval time; /* it may outlast the run */
    sim_time waits_from;  /* requests wait from then on, at first in the model too */
    double share;         /* of the requests that it holds up; 0: there is no outage */
};

/* The brokers lead equal shares of the partitions. */
static struct gap_outage outage_of_clients(const struct run *run, const struct fault_occurrence *it,
                                           const struct system_config *system, const struct product_harm *harm) {
    const int64_t brokers = traits_integer(system, "brokers");
    assert(brokers > 0 && brokers <= system->nodes);
    const double leaders = fmin((double)brokers, (double)traits_integer(system, "partitions"));
    const sim_time until = it->end - it->start < harm->client_wait ? it->end : it->start + harm->client_wait;
    return (struct gap_outage){{it->start + traits_integer(system, "broker_timeout"), until},
                               it->start,
                               fmin(count_lost(run, it, system, harm, (uint32_t)brokers) / leaders, 1)};
}

static struct gap_outage outage_of(const struct run *run, const struct fault_occurrence *it,
                                   const struct system_config *system, const struct product_harm *harm) {
    if (!causes(run, it, system, harm) ||
        (harm->needs_two_nodes && count_lost(run, it, system, harm, system->nodes) < 2)) {
        return (struct gap_outage){.share = 0};
    }
    if (harm->client_wait > 0) {
        return outage_of_clients(run, it, system, harm);
    }
    if (harm->stays_down) {
        return (struct gap_outage){
            {it->end, SIM_NEVER}, it->start, it->end < run->ended && gaps_hits_leader(run, it, system)};
    }
    if (harm->longer > 0) {
        const sim_time from = it->start + traits_integer(system, "election_timeout");
        const sim_time until = from + harm->longer < it->end ? from + harm->longer : it->end;
        return (struct gap_outage){{from, until}, it->start, gaps_hits_leader(run, it, system)};
    }
    const bool model_waits_too = harm->sync_periods > 0 && system->disk_delay == 0;
    const sim_time from = it->start + (sim_time)(harm->sync_periods * (double)system->disk_delay);
    return (struct gap_outage){{from, it->end}, from, !model_waits_too};
}

static sim_time shortest_deadline(const struct scenario *scenario) {
    sim_time shortest = SIM_NEVER;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const sim_time deadline = scenario->workloads[i].policy.deadline;
        shortest = deadline > 0 && deadline < shortest ? deadline : shortest;
    }
    return shortest;
}

static void add_outage(struct gap_outages *outages, struct gap_outage outage, const struct run *run,
                       const struct product_harm *harm, const struct window *window, double allowed_s,
                       double recovered_s) {
    assert(outage.share > 0 && outage.share <= 1 && outage.waits_from <= outage.time.from &&
           outage.time.from < outage.time.until);
    const sim_time until = outage.time.until < run->ended ? outage.time.until : run->ended;
    const double length_s = seconds_within(window, (struct interval){outage.time.from, until});
    const double wait_s = seconds_within(window, (struct interval){outage.waits_from, until});
    const double deadline_s = harm->client_wait > 0 ? (double)shortest_deadline(run->scenario) / 1e9 : 0;
    if (outage.share == 1 && length_s > 0) {
        outages->count++;
        outages->longest_s = fmax(outages->longest_s, length_s);
        outages->total_s += length_s;
    }
    outages->failing_s += outage.share * fmax(fmin(length_s, wait_s - deadline_s), 0);
    outages->slow_s += outage.share * fmax(wait_s - allowed_s, 0);
    const double recovery_s = harm->longer > 0 ? recovered_s + (double)(outage.time.until - outage.time.from) / 1e9
                                               : (double)(outage.time.until - loss_moment(run->measures)) / 1e9;
    outages->recovery_s = fmax(outages->recovery_s, recovery_s);
}

/* `recovered_s` is the time from the first fault until all is served again, in the model. */
static struct gap_outages measure_outages(const struct run *run, struct open_gap gap, const struct window *window,
                                          double allowed_s, double recovered_s) {
    const struct system_config *system = gap.system;
    const struct product_harm *harm = gap.harm;
    struct gap_outages outages = {0};
    if ((gaps_conditions_of_faults(run, system) & harm->gap.conditions) == 0) {
        add_outage(&outages, (struct gap_outage){{0, SIM_NEVER}, 0, 1}, run, harm, window, allowed_s, recovered_s);
        return outages;
    }
    sim_time covered_until = 0; /* faults that overlap, such as the cut and the crash of one node, share an outage */
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        struct gap_outage outage = outage_of(run, cluster_occurrence(run->cluster, i), system, harm);
        outage.time.from = outage.time.from > covered_until ? outage.time.from : covered_until;
        outage.waits_from = outage.waits_from > covered_until ? outage.waits_from : covered_until;
        if (outage.share > 0 && outage.time.from < outage.time.until) {
            add_outage(&outages, outage, run, harm, window, allowed_s, recovered_s);
            covered_until = outage.time.until;
        }
    }
    return outages;
}

sim_time gaps_first_outage(const struct run *run, struct open_gap gap) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct gap_outage outage = outage_of(run, cluster_occurrence(run->cluster, i), gap.system, gap.harm);
        first = outage.share > 0 && outage.time.from < first ? outage.time.from : first;
    }
    return first;
}

/* ---- Figures ---- */

static bool is_at_work(const struct run *run, struct open_gap gap) {
    return !gap.harm->stays_down || gaps_first_outage(run, gap) != SIM_NEVER;
}

bool gaps_can_turn_check(const struct run *run, struct open_gap gap, const char *check) {
    return gap.harm->turns != nullptr && text_has_word(gap.harm->turns, check) && is_at_work(run, gap);
}

static bool has_lost_region(const struct run *run, const struct system_config *system) {
    const struct network_config *network = &run->scenario->network;
    for (uint32_t i = 0; i < system->nodes; i++) {
        bool is_lost = true;
        for (uint32_t k = 0; k < system->nodes && is_lost; k++) {
            is_lost = !cluster_is_up(run->cluster, system->first_node + k) ||
                      network_region_of(network, system_zone_of(system, k)) !=
                          network_region_of(network, system_zone_of(system, i));
        }
        if (is_lost) {
            return true;
        }
    }
    return false;
}

/* For a harm that names the metrics that it turns. */
static double move_named(const struct run *run, struct open_gap gap, const char *metric, double value) {
    const struct product_harm *harm = gap.harm;
    const bool is_safe =
        harm->is_between_regions && metric_has_word(metric, METRIC_RECOVERY_POINT) && !has_lost_region(run, gap.system);
    if (!metric_has_word(metric, harm->turns_metrics) || !is_at_work(run, gap) || is_safe) {
        return value;
    }
    if (harm->write_factor > 0) {
        return metric_has_word(metric, METRIC_READ) ? value : harm->write_factor * value;
    }
    const bool lowers = metric_more_is_better(metric) != harm->is_benefit;
    if (harm->longer > 0 && metric_unit(metric) == UNIT_SECONDS) {
        return lowers ? fmax(value - (double)harm->longer / 1e9, 0) : value + (double)harm->longer / 1e9;
    }
    return lowers ? 0 : metric_unit(metric) == UNIT_SHARE ? 1 : (double)INFINITY;
}

/* The wait that the outages give to the slowest share `tail` of the requests, in seconds; 0: they hold up fewer. */
static double wait_at_tail(const struct run *run, struct open_gap gap, const struct window *window, double window_s,
                           double tail) {
    constexpr int halvings = 40;
    double low = 0, high = window_s;
    for (int i = 0; i < halvings; i++) {
        const double middle = (low + high) / 2;
        *(measure_outages(run, gap, window, middle, 0).slow_s / window_s > tail ? &low : &high) = middle;
    }
    return low;
}

/* The mean of the waits over all requests. The share that waits for longer is convex, so trapezoids overstate it. */
static double mean_wait(const struct run *run, struct open_gap gap, const struct window *window, double window_s) {
    constexpr int steps = 32;
    const double step_s = wait_at_tail(run, gap, window, window_s, 0) / steps;
    double sum_s = 0;
    for (int i = 0; i < steps; i++) {
        sum_s += (i == 0 ? 0.5 : 1) * step_s * measure_outages(run, gap, window, i * step_s, 0).slow_s / window_s;
    }
    return sum_s;
}

static double move_wait(const struct run *run, struct open_gap gap, struct metric_name name,
                        const struct window *window, double window_s, double value) {
    const bool is_mean = name.last == METRIC_MEAN;
    const double wait_s =
        is_mean ? mean_wait(run, gap, window, window_s) : wait_at_tail(run, gap, window, window_s, name.tail);
    if (gap.harm->is_benefit) {
        return wait_s > 0 ? 0 : value;
    }
    return is_mean ? value + wait_s : fmax(value, wait_s);
}

double gaps_move_figure(const struct run *run, struct open_gap gap, const char *metric, const struct window *window,
                        double value) {
    const struct product_harm *harm = gap.harm;
    if (harm->turns != nullptr) {
        return move_named(run, gap, metric, value);
    }
    const struct metric_name name = metric_name_of(metric);
    const bool stops_reads = harm->longer > 0 || harm->client_wait > 0 || harm->stays_down;
    const double window_s = seconds_within(window, (struct interval){0, run->ended});
    if (window_s == 0 || (!stops_reads && metric_has_word(metric, METRIC_READ))) {
        return value;
    }
    const struct gap_outages outages = measure_outages(run, gap, window, 0, value);
    const double sign = harm->is_benefit ? -1 : 1;
    if ((name.words & METRIC_AVAILABILITY) != 0) {
        const double lost_s = text_is_same(name.whole, "availability") ? outages.total_s : outages.failing_s;
        return fmin(fmax(value - sign * lost_s / window_s, 0), 1);
    }
    if ((name.words & METRIC_OUTAGE) != 0) {
        const bool only_lengthens = harm->longer > 0 && value > 0;
        const double change = (name.words & METRIC_COUNT) != 0   ? (only_lengthens ? 0 : outages.count)
                              : (name.words & METRIC_TOTAL) != 0 ? outages.total_s
                                                                 : outages.longest_s;
        return fmax(value + sign * change, 0);
    }
    if (expectation_is_rto(&(struct expectation){.kind = EXPECT_METRIC, .subject = metric})) {
        return harm->is_benefit && outages.recovery_s > 0 ? 0 : fmax(value, outages.recovery_s);
    }
    const bool is_of_waits =
        (name.words & (METRIC_LATENCY | METRIC_DELIVERY)) != 0 && metric_unit(metric) == UNIT_SECONDS;
    return is_of_waits && outages.slow_s > 0 ? move_wait(run, gap, name, window, window_s, value) : value;
}
