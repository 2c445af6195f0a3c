#include "sim/analysis/utilisation.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/caller/node_calls.h"
#include "sim/machine/inspect/usage.h"
#include "sim/run/words/names.h"
#include "sim/scenario/places/regions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LEAST_LOOKS = 50, MOST_NODE_LOOKS = 4000000 };

/* A more basic resource is the cause if it is at most this much less full. */
static const double nearly_as_full = 0.05;

/* One resource of one node. */
struct meter {
    node_id node;
    enum resource_kind kind;
    const char *name; /* the dependency that a pool calls */
    uint32_t number;
    struct link_usage link; /* only its ends count */
    double share;
    uint32_t look; /* the last look that added to it */
};

struct utilisation_watch {
    const struct scenario *scenario;
    const struct cluster *cluster;
    struct meter *meters; /* ascending by compare_meters */
    uint32_t count;
    node_id node; /* the node that is being looked at */
    uint32_t look, looks;
    struct interval active;
    uint32_t step;                          /* the next one: the start of `active`, each look, and its end */
    sim_time period_began, *core_times;     /* by node, at that time */
    double *sent_bytes;                     /* likewise */
    struct node_work *rates;                /* by node */
    sim_time *crowded_times, *jammed_times; /* by system */
};

/* ---- Meters ---- */

static int compare_meters(const struct meter *a, const struct meter *b) {
    if (a->node != b->node) {
        return a->node < b->node ? -1 : 1;
    }
    if (a->kind != b->kind) {
        return a->kind < b->kind ? -1 : 1;
    }
    if (a->link.from != b->link.from) {
        return a->link.from < b->link.from ? -1 : 1;
    }
    if (a->link.to != b->link.to) {
        return a->link.to < b->link.to ? -1 : 1;
    }
    if (a->link.shared != b->link.shared) {
        return a->link.shared == NULL ? -1 : 1;
    }
    return a->number != b->number ? (a->number < b->number ? -1 : 1) : strcmp(a->name, b->name);
}

static struct meter *find_or_add_meter(struct utilisation_watch *watch, struct meter wanted) {
    uint32_t low = 0, high = watch->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (compare_meters(&watch->meters[middle], &wanted) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    if (low == watch->count || compare_meters(&watch->meters[low], &wanted) != 0) {
        watch->meters = memory_grow(watch->meters, watch->count, sizeof *watch->meters);
        memmove(&watch->meters[low + 1], &watch->meters[low], (watch->count++ - low) * sizeof *watch->meters);
        watch->meters[low] = wanted;
    }
    return &watch->meters[low];
}

static struct meter *meter_of(struct utilisation_watch *watch, enum resource_kind kind, const char *name,
                              uint32_t number) {
    return find_or_add_meter(watch, (struct meter){.node = watch->node, .kind = kind, .name = name, .number = number});
}

/* A resource counts once in each look, although two groups of consumers may tell of the same partition. */
static void note(struct utilisation_watch *watch, enum resource_kind kind, const char *name, uint32_t number,
                 double share) {
    struct meter *meter = share > 0 ? meter_of(watch, kind, name, number) : NULL;
    if (meter != NULL && meter->look != watch->look) {
        meter->look = watch->look;
        meter->share += share / watch->looks;
    }
}

static void on_usage(void *context, const char *name, uint32_t number, double share) {
    note(context, RESOURCE_OF_MODEL, name, number, share);
}

static const struct system_config *system_of(const struct utilisation_watch *watch, node_id node) {
    return cluster_system(watch->cluster, cluster_system_of(watch->cluster, node));
}

static void look(struct utilisation_watch *watch) {
    const struct cluster *cluster = watch->cluster;
    watch->look++;
    for (node_id node = 0; node < cluster_node_count(cluster); node++) {
        const struct system_config *system = system_of(watch, node);
        watch->node = node;
        note(watch, RESOURCE_PORT, "outgoing", 0, cluster_is_port_sending(cluster, node));
        for (uint32_t i = 0; i < system->use_count; i++) {
            const struct use_config *use = &system->uses[i];
            if (use->policy != NULL && use->policy->pool > 0) {
                note(watch, RESOURCE_POOL, use->name, 0,
                     (double)node_calls_connections(cluster, node, i) / use->policy->pool);
            }
        }
        cluster_tell_usage(cluster, node, on_usage, watch);
    }
}

/* Ends a period. It counts for each system in which a node's cores were full, or its port. */
static void end_period(struct utilisation_watch *watch, uint32_t system_count) {
    const sim_time now = world_now(cluster_world(watch->cluster)), length = now - watch->period_began;
    for (uint32_t index = 0; index < system_count; index++) {
        const struct system_config *system = cluster_system(watch->cluster, index);
        const double port_bytes = system->port_bits_per_second / 8 * (double)length / SIM_SECOND;
        bool is_crowded = false, is_jammed = false;
        for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
            const sim_time before = watch->core_times[node];
            watch->core_times[node] = cluster_core_time(watch->cluster, node);
            is_crowded =
                is_crowded || (double)(watch->core_times[node] - before) >= FULL_SHARE * system->cores * (double)length;
            const double sent = cluster_work(watch->cluster, node).counts[WORK_BYTES_OUT];
            is_jammed = is_jammed || (port_bytes > 0 && sent - watch->sent_bytes[node] >= FULL_SHARE * port_bytes);
            watch->sent_bytes[node] = sent;
        }
        watch->jammed_times[index] += is_jammed && watch->look > 0 ? length : 0;
        watch->crowded_times[index] += is_crowded && watch->look > 0 ? length : 0;
    }
    watch->period_began = now;
}

struct link_reading {
    struct utilisation_watch *watch;
    double factor;
};

/* A link counts for its sender's system, unless the sender is a client. */
static void on_link(void *context, const struct link_usage *usage) {
    const struct link_reading *reading = context;
    const node_id node = usage->from < cluster_node_count(reading->watch->cluster) ? usage->from : usage->to;
    const struct meter wanted = {.node = node, .kind = RESOURCE_LINK, .name = "link", .link = *usage};
    find_or_add_meter(reading->watch, wanted)->share += (double)usage->work * reading->factor;
}

/* Adds the busy times so far, each multiplied by `factor`. */
static void read_counters(struct utilisation_watch *watch, double factor) {
    cluster_tell_links(watch->cluster, on_link, &(struct link_reading){watch, factor});
    for (node_id node = 0; node < cluster_node_count(watch->cluster); node++) {
        const struct disk_work disk = cluster_disk_work(watch->cluster, node);
        double cores = (double)cluster_core_time(watch->cluster, node) / system_of(watch, node)->cores;
        watch->node = node;
        meter_of(watch, RESOURCE_CORES, "cores", 0)->share += cores * factor;
        const struct node_work work = cluster_work(watch->cluster, node);
        for (int kind = 0; kind < WORK_KINDS; kind++) {
            watch->rates[node].counts[kind] += work.counts[kind] * factor * SIM_SECOND;
        }
        if (system_of(watch, node)->has_costs) {
            meter_of(watch, RESOURCE_LOG, "log", 0)->share +=
                (double)cluster_core_work(watch->cluster, node, CORE_WORK_LOG) * factor;
        }
        meter_of(watch, RESOURCE_DISK, "disk", 0)->share += (double)disk.transfers * factor;
        meter_of(watch, RESOURCE_PORT, "incoming", 0)->share +=
            (double)cluster_port_receive_time(watch->cluster, node) * factor;
        meter_of(watch, RESOURCE_SYNCS, "syncs", 0)->share += (double)disk.syncs * factor;
    }
}

/* ---- Results ---- */

const struct resource *utilisation_find(const struct utilisation *utilisation, const struct resource *like) {
    for (uint32_t i = 0; i < utilisation->count; i++) {
        const struct resource *resource = &utilisation->resources[i];
        if (resource->system == like->system && strcmp(resource->name, like->name) == 0) {
            return resource;
        }
    }
    return NULL;
}

static struct resource_end end_of(const char *key, const char *name) {
    struct resource_end end;
    snprintf(end.key, sizeof end.key, "%s", key);
    snprintf(end.name, sizeof end.name, "%.*s", RESOURCE_NAME_BYTES - 1, name);
    return end;
}

static struct resource_end end_at(const struct utilisation_watch *watch, node_id end) {
    const char *key = cluster_name(watch->cluster, end);
    return end < cluster_node_count(watch->cluster) ? end_of(key, names_node(watch->scenario, end).text)
                                                    : end_of(key, key);
}

static void find_ends(const struct utilisation_watch *watch, const struct meter *meter, struct resource *resource) {
    const struct network_config *network = &watch->scenario->network;
    const struct link_usage *link = &meter->link;
    if (meter->kind != RESOURCE_LINK) {
        const char *system = system_of(watch, meter->node)->name;
        resource->ends[0] = meter->number > 0 ? end_of(system, system) : end_at(watch, meter->node);
    } else if (link->shared != nullptr) {
        const uint32_t from = link->shared->from.index, to = link->shared->to.index;
        resource->ends[0] = end_of(network->regions[from], region_place(network, from));
        resource->ends[1] = end_of(network->regions[to], region_place(network, to));
    } else {
        resource->ends[0] = end_at(watch, link->from);
        resource->ends[1] = end_at(watch, link->to);
    }
}

static void keep_fullest(struct utilisation *utilisation, const struct utilisation_watch *watch,
                         const struct meter *meter) {
    struct resource resource = {.kind = meter->kind,
                                .system = cluster_system_of(watch->cluster, meter->node),
                                .node = meter->node,
                                .number = meter->number,
                                .share = meter->share < 1 ? meter->share : 1};
    snprintf(resource.name, sizeof resource.name, "%s%s", meter->kind == RESOURCE_POOL ? USAGE_POOL_PREFIX : "",
             meter->name);
    find_ends(watch, meter, &resource);
    const struct resource *known = utilisation_find(utilisation, &resource);
    if (known == NULL) {
        utilisation->resources =
            memory_grow(utilisation->resources, utilisation->count, sizeof *utilisation->resources);
        utilisation->resources[utilisation->count++] = resource;
    } else if (resource.share > known->share) {
        utilisation->resources[known - utilisation->resources] = resource;
    }
}

static int fullest_first(const void *left, const void *right) {
    const struct resource *a = left, *b = right;
    if (a->share != b->share) {
        return a->share > b->share ? -1 : 1;
    }
    return a->system != b->system ? (a->system < b->system ? -1 : 1) : strcmp(a->name, b->name);
}

/* A partition is busy while its messages wait for a consumer's threads, so it is less basic than they are. */
static bool is_more_basic(const struct resource *resource, const struct resource *other) {
    if (resource->kind != other->kind) {
        return resource->kind < other->kind;
    }
    return resource->number == 0 && other->number > 0;
}

bool resource_may_wait_for(const struct resource *resource, const struct resource *other) {
    bool is_held = resource->kind >= RESOURCE_POOL;
    return is_held && is_more_basic(other, resource) && (other->kind < RESOURCE_POOL || resource->number > 0);
}

/* Syncs are the cause only if nothing else is half full. */
static void put_cause_first(const struct utilisation *utilisation) {
    struct resource *resources = utilisation->resources;
    uint32_t fullest = 0;
    while (fullest < utilisation->count && resources[fullest].kind == RESOURCE_SYNCS) {
        fullest++;
    }
    fullest = fullest < utilisation->count && resources[fullest].share >= 0.5 ? fullest : 0;
    uint32_t cause = fullest;
    for (uint32_t i = fullest; i < utilisation->count; i++) {
        bool is_near = resources[i].share >= resources[fullest].share * (1 - nearly_as_full);
        cause = is_near && is_more_basic(&resources[i], &resources[cause]) ? i : cause;
    }
    const struct resource first = resources[cause];
    memmove(&resources[1], &resources[0], cause * sizeof *resources);
    resources[0] = first;
}

static struct utilisation conclude(const struct utilisation_watch *watch) {
    struct utilisation utilisation = {0};
    for (uint32_t i = 0; i < watch->count; i++) {
        if (watch->meters[i].share > 1e-9) {
            keep_fullest(&utilisation, watch, &watch->meters[i]);
        }
    }
    if (utilisation.count > 0) {
        qsort(utilisation.resources, utilisation.count, sizeof *utilisation.resources, fullest_first);
        put_cause_first(&utilisation);
    }
    return utilisation;
}

/* ---- The run ---- */

/* From the first client's start to the last one's end, without the warm-up. */
static struct interval active_time(const struct scenario *scenario) {
    struct interval active = {scenario->duration, 0};
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        active.from = workload_steady_from(workload) < active.from ? workload_steady_from(workload) : active.from;
        active.until = workload->until > active.until ? workload->until : active.until;
    }
    active.from = active.from > scenario->warmup ? active.from : scenario->warmup;
    active.until = active.until < scenario->duration ? active.until : scenario->duration;
    return active.from < active.until ? active : (struct interval){scenario->warmup, scenario->duration};
}

struct utilisation_watch *utilisation_begin(const struct run *run, uint32_t most_looks) {
    return utilisation_begin_in(run, active_time(run->scenario), most_looks);
}

struct utilisation_watch *utilisation_begin_in(const struct run *run, struct interval time, uint32_t most_looks) {
    struct utilisation_watch *watch = memory_new(1, sizeof *watch);
    const uint32_t affordable = MOST_NODE_LOOKS / cluster_node_count(run->cluster);
    watch->scenario = run->scenario;
    watch->cluster = run->cluster;
    watch->active = time;
    watch->looks = affordable < most_looks ? affordable : most_looks;
    if (watch->looks < LEAST_LOOKS) {
        watch->looks = LEAST_LOOKS;
    }
    watch->core_times = memory_new(cluster_node_count(run->cluster), sizeof *watch->core_times);
    watch->sent_bytes = memory_new(cluster_node_count(run->cluster), sizeof *watch->sent_bytes);
    watch->rates = memory_new(cluster_node_count(run->cluster), sizeof *watch->rates);
    cluster_count_work(run->cluster);
    watch->crowded_times = memory_new(run->scenario->system_count, sizeof *watch->crowded_times);
    watch->jammed_times = memory_new(run->scenario->system_count, sizeof *watch->jammed_times);
    return watch;
}

/* Each look falls at an irregular moment of its interval, so that looks never keep step with periodic work. */
sim_time utilisation_next(const struct utilisation_watch *watch) {
    if (watch->step == 0) {
        return watch->active.from;
    }
    if (watch->step > watch->looks) {
        return watch->step == watch->looks + 1 ? watch->active.until : SIM_NEVER;
    }
    const double length = (double)(watch->active.until - watch->active.from);
    const double within = (double)(hash_mix(watch->step) % 1024) / 1024;
    return watch->active.from + (sim_time)(length * (watch->step - 1 + within) / watch->looks);
}

void utilisation_step(struct utilisation_watch *watch) {
    const double length = (double)(watch->active.until - watch->active.from);
    const uint32_t system_count = cluster_configuration(watch->cluster)->system_count;
    if (watch->step == 0) {
        end_period(watch, system_count);
        read_counters(watch, -1 / length);
    } else if (watch->step > watch->looks) {
        read_counters(watch, 1 / length);
    } else {
        look(watch);
        if (watch->step % (watch->looks / LEAST_LOOKS) == 0) {
            end_period(watch, system_count);
        }
    }
    watch->step++;
}

static void keep_most_crowded(struct utilisation *utilisation, uint32_t system, enum resource_kind kind,
                              sim_time time) {
    if (time > utilisation->crowded_time) {
        utilisation->crowded_system = system;
        utilisation->crowded_kind = kind;
        utilisation->crowded_time = time;
    }
}

struct utilisation utilisation_end(struct utilisation_watch *watch) {
    struct utilisation utilisation = {0};
    if (utilisation_next(watch) == SIM_NEVER) {
        utilisation = conclude(watch);
        utilisation.rates = watch->rates;
        watch->rates = NULL;
        for (uint32_t i = 0; i < cluster_configuration(watch->cluster)->system_count; i++) {
            keep_most_crowded(&utilisation, i, RESOURCE_CORES, watch->crowded_times[i]);
            keep_most_crowded(&utilisation, i, RESOURCE_PORT, watch->jammed_times[i]);
        }
    }
    free(watch->core_times);
    free(watch->sent_bytes);
    free(watch->crowded_times);
    free(watch->jammed_times);
    free(watch->rates);
    free(watch->meters);
    free(watch);
    return utilisation;
}

struct utilisation utilisation_measure(struct run *run) {
    struct utilisation_watch *watch = utilisation_begin(run, UTILISATION_MOST_LOOKS);
    while (utilisation_next(watch) != SIM_NEVER && !run->was_stopped) {
        run_until(run, utilisation_next(watch));
        utilisation_step(watch);
    }
    if (!run->was_stopped) {
        run_until(run, run->scenario->duration);
    }
    return utilisation_end(watch);
}

void utilisation_free(struct utilisation *utilisation) {
    free(utilisation->resources);
    free(utilisation->rates);
    *utilisation = (struct utilisation){0};
}
