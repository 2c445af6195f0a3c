/* Jepsen: a namespace with a nemesis and a generator that repeats the schedule. Node n2 is the second node of the
 * scenario, as Jepsen's tests usually name them. Sources: jepsen-io/jepsen, jepsen.nemesis, jepsen.nemesis.combined and
 * jepsen.nemesis.time. */
#include "sim/export/faults/schedule.h"
#include "sim/export/faults/steps.h"

#include <string.h>

/* ---- Nodes ---- */

static void add_nodes(const node_id *nodes, uint32_t count, struct text *out) {
    for (uint32_t i = 0; i < count; i++) {
        text_add(out, "%s\"n%u\"", i > 0 ? " " : "", nodes[i] + 1);
    }
}

static void on_nodes(struct steps *steps, sim_time at, const char *name, const struct staged_fault *fault) {
    struct text operation = {0};
    text_add(&operation, "{:type :info, :f %s, :value [", name);
    add_nodes(fault->targets, fault->target_count, &operation);
    text_add(&operation, "]}");
    staged_steps_add(steps, at, operation.bytes);
}

/* ---- Partitions ---- */

static bool is_at_work(const struct staged_fault *fault, sim_time at) {
    return fault->config->kind == FAULT_PARTITION && fault->start <= at && (at < fault->end || fault->is_until_end);
}

static bool is_blocked(const struct cut *cut, node_id from, node_id to) {
    bool is_from = false, is_to = false, is_from_back = false, is_to_back = false;
    for (uint32_t i = 0; i < cut->from_count; i++) {
        is_from = is_from || cut->from[i] == from;
        is_to_back = is_to_back || cut->from[i] == to;
    }
    for (uint32_t i = 0; i < cut->to_count; i++) {
        is_to = is_to || cut->to[i] == to;
        is_from_back = is_from_back || cut->to[i] == from;
    }
    return (is_from && is_to) || (cut->is_both && is_from_back && is_to_back);
}

/* Jepsen heals all partitions at once. So after each change, it is given all links that are cut at that time: for each
 * node, the nodes whose messages it drops. */
static void set_partitions(const struct schedule *schedule, struct steps *steps, sim_time at) {
    uint32_t nodes = cluster_node_count(schedule->run->cluster);
    struct text grudge = {0};
    for (node_id to = 0; to < nodes; to++) {
        uint32_t before = 0;
        for (node_id from = 0; from < nodes; from++) {
            bool is_cut = false;
            for (uint32_t i = 0; i < schedule->count; i++) {
                const struct staged_fault *fault = &schedule->faults[i];
                for (uint32_t j = 0; j < fault->cut_count && is_at_work(fault, at); j++) {
                    is_cut = is_cut || is_blocked(&fault->cuts[j], from, to);
                }
            }
            if (is_cut) {
                if (before == 0) {
                    text_add(&grudge, "%s\"n%u\" #{", grudge.length > 0 ? ", " : "", to + 1);
                }
                text_add(&grudge, "%s\"n%u\"", before++ > 0 ? " " : "", from + 1);
            }
        }
        text_add(&grudge, "%s", before > 0 ? "}" : "");
    }
    staged_steps_add(steps, at, strdup("{:type :info, :f :stop-partition}"));
    if (grudge.length > 0) {
        struct text operation = {0};
        text_add(&operation, "{:type :info, :f :start-partition, :value {%s}}", grudge.bytes);
        staged_steps_add(steps, at, operation.bytes);
    }
    text_free(&grudge);
}

/* ---- Faults ---- */

static void jump(struct steps *steps, const struct staged_fault *fault) {
    struct text operation = {0};
    text_add(&operation, "{:type :info, :f :bump-clock, :value {");
    for (uint32_t i = 0; i < fault->target_count; i++) {
        text_add(&operation, "%s\"n%u\" %.0f", i > 0 ? ", " : "", fault->targets[i] + 1,
                 (double)fault->config->by / (double)SIM_MILLISECOND);
    }
    text_add(&operation, "}}");
    staged_steps_add(steps, fault->start, operation.bytes);
}

/* Returns false if Jepsen has no nemesis for the fault. */
static bool add_fault(const struct schedule *schedule, struct steps *steps, const struct staged_fault *fault) {
    switch (fault->config->kind) {
    case FAULT_PARTITION:
        set_partitions(schedule, steps, fault->start);
        if (!fault->is_until_end) {
            set_partitions(schedule, steps, fault->end);
        }
        return true;
    case FAULT_CRASH:
    case FAULT_KILL_PROCESS:
    case FAULT_RESTART:
    case FAULT_TORN_WRITE:
        on_nodes(steps, fault->start, ":kill", fault);
        if (!fault->is_until_end) {
            on_nodes(steps, fault->end, ":start", fault);
        }
        return true;
    case FAULT_PAUSE:
        on_nodes(steps, fault->start, ":pause", fault);
        on_nodes(steps, fault->end, ":resume", fault);
        return true;
    case FAULT_CLOCK_JUMP:
        jump(steps, fault);
        return true;
    default:
        return false;
    }
}

void schedule_for_jepsen(const struct schedule *schedule, struct text *out) {
    struct steps steps = {0};
    text_add(out, ";; Faults of a simulated run for Jepsen. Node n2 is the scenario's second node. In your test:\n"
                  ";;   (let [faults (faults/package db)]\n"
                  ";;     (assoc test :nemesis (:nemesis faults)\n"
                  ";;                 :generator (gen/nemesis (:generator faults) client-generator)))\n");
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct staged_fault *fault = &schedule->faults[i];
        bool is_done = add_fault(schedule, &steps, fault);
        schedule_note(schedule, fault, is_done ? ";;" : ";; left out,",
                      !is_done                                  ? "Jepsen has no general nemesis for this"
                      : fault->config->kind == FAULT_TORN_WRITE ? "the process is killed, and no write is torn"
                                                                : "",
                      out);
    }
    text_add(out,
             "(ns faults\n  (:require [jepsen [generator :as gen] [nemesis :as nemesis]]\n"
             "            [jepsen.nemesis [combined :as combined] [time :as time]]))\n\n"
             "(defn package [db]\n"
             "  {:nemesis (nemesis/compose {{:start-partition :start, :stop-partition :stop} (nemesis/partitioner)\n"
             "                              #{:start :kill :pause :resume} (combined/db-nemesis db)\n"
             "                              {:bump-clock :bump} (time/clock-nemesis)})\n"
             "   :generator [");
    staged_steps_write(&steps, "(gen/sleep ", ")", "\n               ", out);
    text_add(out, "]})\n");
}
