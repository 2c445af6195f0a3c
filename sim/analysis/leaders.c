#include "sim/analysis/leaders.h"

#include "sim/analysis/faults.h"
#include "sim/analysis/requests.h"
#include "sim/base/compare.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>

enum { MOST_NODES = 64, MOST_LEADERSHIPS = 500 }; /* more would take too long to compare */

static const sim_time noticeable = SIM_SECOND; /* a shorter state is part of a failover */
static const double noticeable_failures = 0.01;

static sim_time length_of(struct interval period) {
    return period.until - period.from;
}

/* ---- No leader ---- */

static struct interval term_within(const struct run *run, const struct leadership *leadership, struct interval period) {
    const sim_time until = leadership->until < run->ended ? leadership->until : run->ended;
    return (struct interval){leadership->from > period.from ? leadership->from : period.from,
                             until < period.until ? until : period.until};
}

struct leaderless leaders_find_gaps(const struct run *run, uint32_t system) {
    enum { PARTS_OF_RUN = 10 };
    if (!system_needs_leader(run, system)) {
        return (struct leaderless){};
    }
    const struct interval all = {run->scenario->warmup, run->ended};
    sim_time missing = 0, covered_until = all.from;
    uint32_t count = 0;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        const struct interval term = term_within(run, it, all);
        if (cluster_system_of(run->cluster, it->leader) == system && length_of(term) > 0) {
            missing += term.from > covered_until ? term.from - covered_until : 0;
            covered_until = term.until > covered_until ? term.until : covered_until;
            count++;
        }
    }
    missing += all.until - covered_until;
    if (missing < noticeable || missing < length_of(all) / PARTS_OF_RUN ||
        requests_failed_share(run) < noticeable_failures) {
        return (struct leaderless){};
    }
    return (struct leaderless){missing, count};
}

/* ---- A leader far away ---- */

static bool is_lost(const struct run *run, node_id node, sim_time at) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && cluster_occurrence(run->cluster, i)->start <= at;
         i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (at < it->end && fault_hits_node(it, node) && fault_does(run, it, HARM_DOWN | HARM_PAUSE | HARM_PARTITION)) {
            return true;
        }
    }
    return false;
}

static double round_trip(const struct run *run, node_id a, node_id b) {
    return cluster_mean_latency(run->cluster, a, b) + cluster_mean_latency(run->cluster, b, a);
}

sim_time quorum_round_trip(const struct run *run, const struct system_config *system, node_id node, sim_time at) {
    sim_time trips[MOST_NODES];
    if (system->nodes > MOST_NODES || is_lost(run, node, at)) {
        return SIM_NEVER;
    }
    for (uint32_t i = 0; i < system->nodes; i++) {
        const node_id other = system->first_node + i;
        const double trip = round_trip(run, node, other);
        trips[i] = is_lost(run, other, at) || trip > (double)run->ended ? SIM_NEVER : (sim_time)trip;
    }
    trips[node - system->first_node] = 0;
    qsort(trips, system->nodes, sizeof *trips, compare_int64s);
    return trips[system->nodes / 2];
}

/* The mean round trip of the system's clients to a node; 0: it has none. */
static sim_time client_round_trip(const struct run *run, uint32_t system, node_id node) {
    double sum = 0, count = 0;
    for (uint32_t w = 0; w < run->scenario->workload_count; w++) {
        const struct workload_config *it = &run->scenario->workloads[w];
        for (uint32_t i = 0; it->target == system && it->client_regions != NULL && i < it->clients; i++) {
            sum += round_trip(run, it->first_client + i, node);
            count++;
        }
    }
    return count > 0 ? (sim_time)(sum / count) : 0;
}

static sim_time distance_of(const struct seat *seat) {
    return seat->to_clients + seat->to_majority;
}

/* False: the leadership is another system's, or too short to matter. */
static bool find_seat(const struct run *run, uint32_t system, uint32_t index, struct seat *seat) {
    const struct leadership *it = measures_leadership(run->measures, index);
    *seat = (struct seat){it->leader, term_within(run, it, (struct interval){run->scenario->warmup, run->ended}), 0, 0};
    if (cluster_system_of(run->cluster, it->leader) != system || length_of(seat->period) < noticeable) {
        return false;
    }
    seat->to_clients = client_round_trip(run, system, it->leader);
    seat->to_majority = quorum_round_trip(run, &run->scenario->systems[system], it->leader, -1); /* before any fault */
    return seat->to_clients > 0 && seat->to_majority != SIM_NEVER;
}

/* Half as far again, and by a time that users can notice. */
static bool is_much_farther(const struct seat *one, const struct seat *other) {
    const sim_time least_difference = 5 * SIM_MILLISECOND, difference = distance_of(one) - distance_of(other);
    return difference >= least_difference && difference >= distance_of(other) / 2;
}

bool leaders_find_far(const struct run *run, uint32_t system, struct far_leader *found) {
    const uint32_t count = measures_leadership_count(run->measures);
    if (!system_is_led(&run->scenario->systems[system]) || count > MOST_LEADERSHIPS) {
        return false;
    }
    struct seat nearest = {.leader = NODE_NONE}, far = {.leader = NODE_NONE}, seat;
    for (uint32_t i = 0; i < count; i++) {
        if (find_seat(run, system, i, &seat) &&
            (nearest.leader == NODE_NONE || distance_of(&seat) < distance_of(&nearest))) {
            nearest = seat;
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        if (!find_seat(run, system, i, &seat)) {
            continue;
        }
        if (is_much_farther(&seat, &nearest) && length_of(seat.period) > length_of(far.period)) {
            far = seat;
        }
    }
    *found = (struct far_leader){far, nearest};
    return far.leader != NODE_NONE;
}

bool system_needs_leader(const struct run *run, uint32_t system) {
    if (!system_is_led(&run->scenario->systems[system])) {
        return false;
    }
    if (run->ended == 0) {
        return true;
    }
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        if (cluster_system_of(run->cluster, measures_leadership(run->measures, i)->leader) == system) {
            return true;
        }
    }
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (it->outcome == OUTCOME_OK && operation_kinds[it->kind].writes &&
            run->scenario->workloads[it->workload].target == system) {
            return false;
        }
    }
    return true;
}
