/* Toxiproxy: a shell script that adds and removes toxics with toxiproxy-cli. Each proxy carries the connections from
 * one node to another: store/1 connects to store-1_store-2 to reach store/2. Source: Shopify/toxiproxy, README. */
#include "sim/export/faults/schedule.h"
#include "sim/export/faults/steps.h"

#include "sim/base/dist.h"

#include <math.h>
#include <stdio.h>

static void add_proxy(const struct schedule *schedule, node_id from, node_id to, struct text *out) {
    const node_id ends[] = {from, to};
    for (int i = 0; i < 2; i++) {
        const struct system_config *system =
            cluster_system(schedule->run->cluster, cluster_system_of(schedule->run->cluster, ends[i]));
        text_add(out, "%s%s-%u", i > 0 ? "_" : "", system->name, ends[i] - system->first_node + 1);
    }
}

/* The toxic of a fault: its kind and attributes; NULL: there is none. */
static const char *toxic_of(const struct staged_fault *fault, char *text, size_t size) {
    const struct fault_config *config = fault->config;
    if (config->kind == FAULT_PARTITION) {
        return "timeout -a timeout=0"; /* data no longer arrives, but the connection stays open */
    }
    if (config->kind != FAULT_DEGRADE || dist_mean(&config->delay) <= 0) {
        return NULL;
    }
    snprintf(text, size, "latency -a latency=%.0f", ceil(dist_mean(&config->delay) / (double)SIM_MILLISECOND));
    return text;
}

static void poison(const struct schedule *schedule, struct steps *steps, uint32_t number,
                   const struct staged_fault *fault, const char *toxic, node_id from, node_id to) {
    struct text proxy = {0}, begin = {0}, end = {0};
    add_proxy(schedule, from, to, &proxy);
    text_add(&begin, "toxiproxy-cli toxic add -n fault-%u -t %s %s", number, toxic, proxy.bytes);
    text_add(&end, "toxiproxy-cli toxic remove -n fault-%u %s", number, proxy.bytes);
    staged_steps_add(steps, fault->start, begin.bytes);
    staged_steps_add(steps, fault->end, end.bytes);
    text_free(&proxy);
}

static void add_cut(const struct schedule *schedule, struct steps *steps, uint32_t number,
                    const struct staged_fault *fault, const char *toxic, const struct cut *cut) {
    for (uint32_t i = 0; i < cut->from_count; i++) {
        for (uint32_t j = 0; j < cut->to_count; j++) {
            poison(schedule, steps, number, fault, toxic, cut->from[i], cut->to[j]);
            if (cut->is_both) {
                poison(schedule, steps, number, fault, toxic, cut->to[j], cut->from[i]);
            }
        }
    }
}

static void add_nodes(const struct schedule *schedule, const struct staged_fault *fault, struct text *out) {
    for (uint32_t i = 0; i < fault->target_count; i++) {
        text_add(out, " %s", cluster_name(schedule->run->cluster, fault->targets[i]));
    }
}

/* Toxiproxy cannot stop processes, so the script calls functions that the user fills in. */
static bool add_process(const struct schedule *schedule, struct steps *steps, const struct staged_fault *fault) {
    const char *begin, *end;
    switch (fault->config->kind) {
    case FAULT_CRASH:
    case FAULT_KILL_PROCESS:
    case FAULT_RESTART:
    case FAULT_TORN_WRITE:
        begin = "stop_node", end = "start_node";
        break;
    case FAULT_PAUSE:
        begin = "pause_node", end = "resume_node";
        break;
    default:
        return false;
    }
    struct text first = {0}, last = {0};
    text_add(&first, "%s", begin);
    text_add(&last, "%s", end);
    add_nodes(schedule, fault, &first);
    add_nodes(schedule, fault, &last);
    staged_steps_add(steps, fault->start, first.bytes);
    staged_steps_add(steps, fault->end, last.bytes);
    return true;
}

void schedule_for_toxiproxy(const struct schedule *schedule, struct text *out) {
    struct steps steps = {0};
    text_add(
        out,
        "#!/bin/sh\n# Faults of a simulated run for Toxiproxy. The proxy store-1_store-2 is what store/1 connects to\n"
        "# in order to reach store/2. Toxics act on replies of these connections, too.\n");
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct staged_fault *fault = &schedule->faults[i];
        char text[64];
        const char *toxic = toxic_of(fault, text, sizeof text);
        for (uint32_t j = 0; j < fault->cut_count && toxic != NULL; j++) {
            add_cut(schedule, &steps, i + 1, fault, toxic, &fault->cuts[j]);
        }
        bool is_process = toxic == NULL && add_process(schedule, &steps, fault);
        bool is_partly =
            fault->config->kind == FAULT_DEGRADE && (fault->config->loss > 0 || fault->config->duplicate > 0);
        schedule_note(schedule, fault, toxic != NULL || is_process ? "#" : "# left out,",
                      toxic == NULL && !is_process ? "Toxiproxy cannot do this"
                      : is_process                 ? "fill in the functions below"
                      : is_partly                  ? "Toxiproxy only delays, and neither loses nor repeats messages"
                                                   : "",
                      out);
    }
    text_add(out, "set -eu\nstop_node() { echo \"stop $*\"; }\nstart_node() { echo \"start $*\"; }\n"
                  "pause_node() { echo \"pause $*\"; }\nresume_node() { echo \"resume $*\"; }\n\n");
    bool has_steps = steps.count > 0;
    staged_steps_write(&steps, "sleep ", "", "\n", out);
    text_add(out, "%s", has_steps ? "\n" : "");
}
