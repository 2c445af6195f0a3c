#include "sim/ext/exports/faults/staging.h"

#include "sim/base/memory.h"
#include "sim/ext/exports/faults/schedule.h"
#include "sim/report/story/story.h"

#include <stdlib.h>
#include <string.h>

const char *const staging_formats[] = {"chaos-mesh", "toxiproxy", "jepsen", NULL};

static void (*const writers[])(const struct schedule *schedule, struct text *out) = {
    schedule_for_chaos_mesh, schedule_for_toxiproxy, schedule_for_jepsen};

/* The links that each occurrence acts on, by its index. */
struct staging {
    struct run *run;
    struct links {
        struct cut *cuts;
        uint32_t count;
        bool hits_clients;
    } * links;
    uint32_t count;
};

/* ---- Which links ---- */

/* The nodes that `from` cannot reach because of the fault. Returns their number. */
static uint32_t find_unreached(const struct cluster *cluster, uint32_t occurrence, node_id from, node_id *to) {
    uint32_t count = 0;
    for (node_id node = 0; node < cluster_node_count(cluster); node++) {
        if (node != from && cluster_occurrence_acts(cluster, occurrence, from, node)) {
            to[count++] = node;
        }
    }
    return count;
}

static bool are_equal(const node_id *a, uint32_t a_count, const node_id *b, uint32_t b_count) {
    return a_count == b_count && memcmp(a, b, a_count * sizeof *a) == 0;
}

/* If the fault acts on both directions between the same sets of nodes, one cut represents both. */
static void join_directions(struct links *links) {
    for (uint32_t i = 0; i < links->count; i++) {
        struct cut *cut = &links->cuts[i];
        for (uint32_t j = i + 1; j < links->count; j++) {
            struct cut *other = &links->cuts[j];
            if (are_equal(cut->from, cut->from_count, other->to, other->to_count) &&
                are_equal(cut->to, cut->to_count, other->from, other->from_count)) {
                cut->is_both = true;
                free(other->from);
                free(other->to);
                *other = links->cuts[--links->count];
                break;
            }
        }
    }
}

/* Nodes that the fault separates from the same set of nodes share one cut. */
static void find_cuts(const struct cluster *cluster, uint32_t occurrence, struct links *links) {
    uint32_t nodes = cluster_node_count(cluster);
    node_id *to = memory_new(nodes + 1, sizeof *to);
    for (node_id from = 0; from < nodes; from++) {
        uint32_t count = find_unreached(cluster, occurrence, from, to), at = 0;
        while (at < links->count && !are_equal(links->cuts[at].to, links->cuts[at].to_count, to, count)) {
            at++;
        }
        if (count == 0) {
            continue;
        }
        if (at == links->count) {
            links->cuts = memory_grow(links->cuts, links->count, sizeof *links->cuts);
            links->cuts[links->count++] = (struct cut){
                .from = memory_new(nodes, sizeof *to), .to = memory_new(nodes, sizeof *to), .to_count = count};
            memcpy(links->cuts[at].to, to, count * sizeof *to);
        }
        links->cuts[at].from[links->cuts[at].from_count++] = from;
    }
    free(to);
    join_directions(links);
}

static bool hits_clients(const struct cluster *cluster, uint32_t occurrence) {
    uint32_t nodes = cluster_node_count(cluster), endpoints = nodes + cluster_configuration(cluster)->client_count;
    for (node_id client = nodes; client < endpoints; client++) {
        for (node_id node = 0; node < nodes; node++) {
            if (cluster_occurrence_acts(cluster, occurrence, client, node) ||
                cluster_occurrence_acts(cluster, occurrence, node, client)) {
                return true;
            }
        }
    }
    return false;
}

static void on_fault(void *context, uint32_t occurrence, bool starts) {
    struct staging *staging = context;
    const struct cluster *cluster = staging->run->cluster;
    while (staging->count <= occurrence) {
        staging->links = memory_grow(staging->links, staging->count, sizeof *staging->links);
        staging->links[staging->count++] = (struct links){0};
    }
    const struct fault_config *fault = &staging->run->scenario->faults[cluster_occurrence(cluster, occurrence)->fault];
    if (starts && fault_kinds[fault->kind].acts_on == FAULT_ON_LINKS) {
        find_cuts(cluster, occurrence, &staging->links[occurrence]);
        staging->links[occurrence].hits_clients = hits_clients(cluster, occurrence);
    }
}

struct staging *staging_watch(struct run *run) {
    struct staging *staging = memory_new(1, sizeof *staging);
    staging->run = run;
    cluster_observe(run->cluster, (struct cluster_observer){.context = staging, .fault = on_fault});
    return staging;
}

void staging_free(struct staging *staging) {
    for (uint32_t i = 0; staging != NULL && i < staging->count; i++) {
        for (uint32_t j = 0; j < staging->links[i].count; j++) {
            free(staging->links[i].cuts[j].from);
            free(staging->links[i].cuts[j].to);
        }
        free(staging->links[i].cuts);
    }
    if (staging != NULL) {
        free(staging->links);
    }
    free(staging);
}

/* ---- The schedule ---- */

static int compare(const void *a, const void *b) {
    const struct staged_fault *left = a, *right = b;
    return left->start != right->start ? (left->start > right->start) - (left->start < right->start)
                                       : strcmp(left->config->name, right->config->name);
}

void staging_write(const struct staging *staging, const char *format, struct text *out) {
    const struct run *run = staging->run;
    uint32_t count = cluster_occurrence_count(run->cluster), at = 0;
    struct schedule schedule = {.run = run, .title = run->scenario->title, .count = count};
    schedule.faults = memory_new(count + 1, sizeof *schedule.faults);
    for (uint32_t i = 0; i < count; i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        char story[256];
        story_fault(run, occurrence, story, sizeof story);
        const struct links *links = i < staging->count ? &staging->links[i] : &(struct links){0};
        schedule.faults[i] = (struct staged_fault){.config = &run->scenario->faults[occurrence->fault],
                                                   .story = strdup(story),
                                                   .start = occurrence->start,
                                                   .end = occurrence->end == SIM_NEVER ? run->ended : occurrence->end,
                                                   .is_until_end = occurrence->end == SIM_NEVER,
                                                   .targets = occurrence->targets,
                                                   .target_count = occurrence->target_count,
                                                   .cuts = links->cuts,
                                                   .cut_count = links->count,
                                                   .hits_clients = links->hits_clients};
    }
    if (count > 1) {
        qsort(schedule.faults, count, sizeof *schedule.faults, compare);
    }
    while (strcmp(staging_formats[at], format) != 0) {
        at++;
    }
    writers[at](&schedule, out);
    for (uint32_t i = 0; i < count; i++) {
        free((char *)(uintptr_t)schedule.faults[i].story); // NOLINT(performance-no-int-to-ptr)
    }
    free(schedule.faults);
}
