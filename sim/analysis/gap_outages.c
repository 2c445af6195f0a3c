#include "sim/analysis/product_gaps.h"

#include "sim/measure/clients/loss.h"
#include "sim/measure/time/interval.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <math.h>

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

struct gap_outages gaps_measure_outages(const struct run *run, struct open_gap gap, const struct window *window,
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
