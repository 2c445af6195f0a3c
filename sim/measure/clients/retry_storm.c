#include "sim/measure/clients/retry_storm.h"

#include "sim/base/memory.h"
#include "sim/measure/additions.h"
#include "sim/measure/internal.h"

#include <stdlib.h>
#include <string.h>

static const double overloaded = 0.98; /* core utilisation at which a node counts as overloaded */
static const double fits = 0.9;        /* highest core utilisation at which a node can still serve its load */
static const double least_repeats = 1.5;

/* ---- While the run goes on ---- */

static struct node_call_counts **new_counts(const struct cluster *cluster) {
    struct arena *arena = world_state(cluster_world(cluster));
    uint32_t systems = cluster_configuration(cluster)->system_count;
    struct node_call_counts **counts = arena_alloc(arena, systems * sizeof *counts);
    for (uint32_t s = 0; s < systems; s++) {
        uint32_t uses = cluster_system(cluster, s)->use_count;
        counts[s] = uses > 0 ? arena_alloc(arena, uses * sizeof **counts) : NULL;
    }
    return counts;
}

struct retry_storm_watch *retry_storm_watch_new(const struct cluster *cluster) {
    struct arena *arena = world_state(cluster_world(cluster));
    struct retry_storm_watch *watch = arena_alloc(arena, sizeof *watch);
    watch->began = watch->ended = SIM_NEVER;
    return watch;
}

static void read_calls(const struct cluster *cluster, struct node_call_counts **counts) {
    for (uint32_t s = 0; s < cluster_configuration(cluster)->system_count; s++) {
        for (uint32_t i = 0; i < cluster_system(cluster, s)->use_count; i++) {
            counts[s][i] = node_calls_counts(cluster, s, i);
        }
    }
}

static void read_before(struct retry_storm_watch *watch, const struct cluster *cluster) {
    struct arena *arena = world_state(cluster_world(cluster));
    uint32_t nodes = cluster_node_count(cluster);
    watch->began = world_now(cluster_world(cluster));
    watch->busy_before = arena_alloc(arena, nodes * sizeof *watch->busy_before);
    watch->core_times = arena_alloc(arena, nodes * sizeof *watch->core_times);
    watch->calls_before = new_counts(cluster);
    watch->calls = new_counts(cluster);
    for (node_id node = 0; node < nodes; node++) {
        watch->busy_before[node] = cluster_queue(cluster, node).utilisation;
    }
    read_calls(cluster, watch->calls_before);
}

void retry_storm_note(struct retry_storm_watch *watch, const struct cluster *cluster, int change) {
    if (watch->began == SIM_NEVER) {
        read_before(watch, cluster);
    }
    watch->faults += (uint32_t)change;
    if (watch->faults > 0) {
        return;
    }
    watch->ended = world_now(cluster_world(cluster));
    for (node_id node = 0; node < cluster_node_count(cluster); node++) {
        watch->core_times[node] = cluster_core_time(cluster, node);
    }
    read_calls(cluster, watch->calls);
}

/* ---- After the run ---- */

/* Requests that clients or callers sent to a system, and their attempts. */
struct sent {
    double requests, attempts;
};

/* A part of the run: before the first cause, or since the last one. */
struct part {
    const struct measures *measures;
    bool is_after;
    double seconds, requests; /* of all clients */
    struct sent *clients;     /* by the system that they call */
};

static struct part part_make(const struct measures *measures, bool is_after) {
    const struct evidence *evidence = &measures->evidence;
    const struct retry_storm_watch *watch = measures->edges->retry_storms;
    sim_time from = is_after ? watch->ended : evidence->config->warmup,
             until = is_after ? evidence->ended : watch->began;
    struct part part = {.measures = measures, .is_after = is_after, .seconds = (double)(until - from) / 1e9};
    part.clients = memory_new(cluster_configuration(measures->cluster)->system_count, sizeof *part.clients);
    const struct window window = {NULL, &(struct interval){from, until}, 1};
    for (uint32_t w = 0; w < evidence->config->workload_count; w++) {
        struct sent *to = &part.clients[evidence_system_of(evidence, w)];
        for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
            const struct filter filter = {evidence, &window, kind, w, FILTER_ANY};
            struct tally_choice choice = lazy_clients(measures, &filter);
            struct tally_counts counts = evidence_is_asked(kind) ? tally_count(&choice) : (struct tally_counts){0};
            to->requests += (double)counts.count;
            to->attempts += (double)counts.attempts;
            part.requests += (double)counts.count;
        }
    }
    return part;
}

static struct sent sent_by(const struct part *part, uint32_t system, uint32_t use) {
    const struct retry_storm_watch *watch = part->measures->edges->retry_storms;
    if (!part->is_after) {
        const struct node_call_counts *until = &watch->calls_before[system][use];
        return (struct sent){(double)until->calls, (double)until->attempts};
    }
    const struct node_call_counts *from = &watch->calls[system][use];
    struct node_call_counts until = node_calls_counts(part->measures->cluster, system, use);
    return (struct sent){(double)(until.calls - from->calls), (double)(until.attempts - from->attempts)};
}

/* How many attempts reach a system per request. The retries of the callers along the path multiply. Each round
 * propagates the attempts through one more caller, and no path has more callers than there are systems. */
static double attempts_at(const struct part *part, uint32_t system) {
    const struct cluster *cluster = part->measures->cluster;
    uint32_t systems = cluster_configuration(cluster)->system_count;
    double *attempts = memory_new(systems, sizeof *attempts);
    struct sent *sums = memory_new(systems, sizeof *sums);
    for (uint32_t round = 0; round <= systems; round++) {
        for (uint32_t s = 0; s < systems; s++) {
            attempts[s] = sums[s].requests > 0 ? sums[s].attempts / sums[s].requests : 1;
        }
        memcpy(sums, part->clients, systems * sizeof *sums);
        for (uint32_t s = 0; s < systems; s++) {
            const struct system_config *caller = cluster_system(cluster, s);
            for (uint32_t i = 0; i < caller->use_count; i++) {
                if (caller->uses[i].policy != NULL && caller->uses[i].system != UINT32_MAX) {
                    struct sent sent = sent_by(part, s, i), *sum = &sums[caller->uses[i].system];
                    sum->requests += sent.requests;
                    sum->attempts += sent.attempts * attempts[s];
                }
            }
        }
    }
    double result = attempts[system];
    free(attempts);
    free(sums);
    return result;
}

static double larger(double a, double b) {
    return a > b ? a : b;
}

static double threads_busy(const struct cluster *cluster, node_id node, struct interval period) {
    double busy = 0;
    FOR_ADDITIONS(it, metric_additions, threads_busy) {
        busy = larger(busy, (*it)->threads_busy(cluster, node, period));
    }
    return busy;
}

/* The busiest node of a system before the first cause, and since the last one. False if a node is still down: then the
 * system has less capacity than it had. */
static bool find_busiest(const struct measures *measures, uint32_t system, struct retry_storm *storm) {
    const struct cluster *cluster = measures->cluster;
    const struct retry_storm_watch *watch = measures->edges->retry_storms;
    const struct system_config *config = cluster_system(cluster, system);
    double cores_time = (double)(measures->evidence.ended - watch->ended) * config->cores;
    for (node_id node = config->first_node; node < config->first_node + config->nodes; node++) {
        double busy = (double)(cluster_core_time(cluster, node) - watch->core_times[node]) / cores_time;
        if (!cluster_is_up(cluster, node)) {
            return false;
        }
        double before = watch->busy_before[node];
        if (busy < overloaded) {
            busy = larger(busy, threads_busy(cluster, node, (struct interval){watch->ended, measures->evidence.ended}));
            before = larger(before, threads_busy(cluster, node,
                                                 (struct interval){measures->evidence.config->warmup, watch->began}));
        }
        if (busy > storm->busy) {
            storm->busy = busy;
            storm->node = node;
        }
        storm->busy_before = larger(storm->busy_before, before);
    }
    return true;
}

bool measures_retry_storm(const struct measures *measures, uint32_t system, struct retry_storm *storm) {
    const struct retry_storm_watch *watch = measures->edges->retry_storms;
    *storm = (struct retry_storm){.since = watch->ended, .node = NODE_NONE};
    if (watch->faults > 0 || watch->ended == SIM_NEVER || watch->began <= measures->evidence.config->warmup ||
        measures->evidence.ended - watch->ended < RETRY_STORM_LASTS || !find_busiest(measures, system, storm) ||
        storm->busy < overloaded) {
        return false;
    }
    struct part before = part_make(measures, false), after = part_make(measures, true);
    storm->repeats = attempts_at(&after, system) / attempts_at(&before, system);
    double growth = before.requests > 0 ? after.requests / after.seconds / (before.requests / before.seconds) : 0;
    free(before.clients);
    free(after.clients);
    return growth > 0 && storm->busy_before * growth <= fits && storm->repeats >= least_repeats;
}
