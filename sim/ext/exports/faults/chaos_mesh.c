/* Chaos Mesh (2.x): a Workflow that waits for each fault's time and then injects it. Pods are selected as the
 * scenario's "pods" say; otherwise node store/2 is the pod store-1, as a StatefulSet names its pods. Sources:
 * chaos-mesh/chaos-mesh, api/v1alpha1, config/crd/bases and controllers/chaosimpl. */
#include "sim/ext/exports/faults/schedule.h"

#include "sim/base/dist.h"
#include "sim/base/visible.h"
#include "sim/ext/exports/faults/pod_groups.h"
#include "sim/report/expectation.h"

#include <ctype.h>
#include <math.h>

enum { NO_SPACE = 28 /* ENOSPC of Linux */, MOST_WORKERS = 8192 };

/* The templates of one fault. */
struct templates {
    const struct schedule *schedule;
    const struct staged_fault *fault;
    uint32_t number, count;
    sim_time end; /* of the next template */
    struct impairment impairment;
    bool may_miss_services;
    struct text differences; /* lines for the fault's comment */
    struct text *out;
    const char *namespace; /* namespace of the first pods that a fault hits; NULL if there are none yet */
};

/* Chaos Mesh compares a delay with "0ms" as text, and would take "0.5ms" for none. */
static void add_duration(const char *key, sim_time time, struct text *out) {
    bool is_whole = time % SIM_MILLISECOND == 0;
    text_add(out, "%s: %.0f%s\n", key, ceil((double)time / (is_whole ? 1e6 : 1e3)), is_whole ? "ms" : "us");
}

static void begin_template(struct templates *templates, const char *kind) {
    sim_time start = templates->fault->start;
    text_add(templates->out, "    - name: fault-%u-%u\n      templateType: %s\n", templates->number, ++templates->count,
             kind);
    add_duration("      deadline", templates->end > start ? templates->end - start : SIM_SECOND, templates->out);
    bool is_short = kind[1] == 'O'; /* "ioChaos", but "podChaos" */
    text_add(templates->out, "      %c%c%s:\n", tolower((unsigned char)kind[0]), is_short ? 'o' : kind[1], kind + 2);
}

static void add_pods(struct templates *templates, const struct pod_group *group) {
    const struct run *run = templates->schedule->run;
    templates->namespace = templates->namespace != NULL ? templates->namespace : pod_group_namespace(run, group);
    pod_group_write(run, group, "        ", templates->out);
}

/* ---- Faults of links ---- */

/* Without a distribution, netem's jitter is uniform. */
static void add_netem(struct impairment impairment, struct text *out) {
    if (impairment.delay > 0) {
        add_duration("        delay:\n          latency", impairment.delay, out);
    }
    if (impairment.jitter > 0) {
        add_duration("          jitter", impairment.jitter, out);
    }
    if (impairment.loss > 0) {
        text_add(out, "        loss:\n          loss: \"%.4g\"\n", impairment.loss * 100);
    }
    if (impairment.duplicate > 0) {
        text_add(out, "        duplicate:\n          duplicate: \"%.4g\"\n", impairment.duplicate * 100);
    }
}

/* If `to` is NULL, the fault affects everything that the pods send. */
static void add_link_fault(struct templates *templates, const struct pod_group *from, const struct pod_group *to,
                           bool is_both) {
    bool is_partition = templates->fault->config->kind == FAULT_PARTITION;
    begin_template(templates, "NetworkChaos");
    text_add(templates->out, "        action: %s\n        direction: %s\n", is_partition ? "partition" : "netem",
             is_both ? "both" : "to");
    if (!is_partition) {
        add_netem(templates->impairment, templates->out);
    }
    add_pods(templates, from);
    if (to != NULL) {
        text_add(templates->out, "        target:\n");
        pod_group_write(templates->schedule->run, to, "          ", templates->out);
    }
    /* A partition also drops packets where they arrive. But netem acts in the sender, where a packet still has the
     * address of the Service. */
    if (to != NULL && !is_partition) {
        text_add(templates->out, "        # externalTargets: [SERVICE.");
        text_add_visible(templates->out, pod_group_namespace(templates->schedule->run, to));
        text_add(templates->out, ".svc.cluster.local]\n");
        templates->may_miss_services = true;
    }
}

/* For netem, externalTargets are only allowed in the direction "to". */
static void add_cut(struct templates *templates, const struct cut *cut) {
    struct pod_groups from = pod_groups_of_end(templates->schedule->run, cut, true),
                      to = pod_groups_of_end(templates->schedule->run, cut, false);
    bool is_split = cut->is_both && templates->fault->config->kind != FAULT_PARTITION;
    for (uint32_t i = 0; i < from.count; i++) {
        for (uint32_t k = 0; k < to.count; k++) {
            add_link_fault(templates, &from.items[i], &to.items[k], cut->is_both && !is_split);
            if (is_split) {
                add_link_fault(templates, &to.items[k], &from.items[i], false);
            }
        }
    }
    pod_groups_free(&from);
    pod_groups_free(&to);
}

/* A fault that affects all messages from some nodes needs no target. So it also hits replies to clients, which are not
 * pods. */
static void add_link_faults(struct templates *templates) {
    const struct staged_fault *fault = templates->fault;
    const struct selector_group *to = &fault->config->to;
    bool is_to_all = fault->config->kind == FAULT_DEGRADE && to->count == 1 && to->members[0].kind == SELECT_ALL;
    struct pod_groups senders = {0};
    templates->impairment = staged_impairment(fault, &templates->differences);
    staged_note_overlap(templates->schedule, fault, &templates->differences);
    for (uint32_t i = 0; i < fault->cut_count && !impairment_is_none(templates->impairment); i++) {
        const struct cut *cut = &fault->cuts[i];
        if (!is_to_all) {
            add_cut(templates, cut);
            continue;
        }
        pod_groups_add(&senders, templates->schedule->run, cut->from, cut->from_count);
        pod_groups_add(&senders, templates->schedule->run, cut->to, cut->is_both ? cut->to_count : 0);
    }
    for (uint32_t i = 0; i < senders.count; i++) {
        add_link_fault(templates, &senders.items[i], NULL, false);
    }
    pod_groups_free(&senders);
    if (fault->config->message != NULL && templates->count > 0) {
        text_add(&templates->differences, "It drops all types.\n");
    }
    if (fault->hits_clients) {
        text_add(&templates->differences, "Messages from %sclients are not affected: clients are not pods.\n",
                 is_to_all ? "" : "and to ");
    }
    if (templates->may_miss_services) {
        text_add(&templates->differences, "It misses calls through a Service that has a cluster IP. For those, fill in "
                                          "externalTargets below.\n");
    }
}

/* ---- Faults of nodes ---- */

/* Linux shares a container's processor time equally among its busy threads. So `times` - 1 workers for each core leave
 * the program 1 / `times` of it. */
static void add_stress(struct templates *templates, const struct pod_group *group) {
    double workers =
        templates->schedule->run->scenario->systems[group->system].cores * (templates->fault->config->times - 1);
    begin_template(templates, "StressChaos");
    text_add(templates->out, "        stressors:\n          cpu:\n            workers: %.0f\n            load: %.0f\n",
             workers < 1              ? 1
             : workers < MOST_WORKERS ? workers
                                      : MOST_WORKERS,
             workers < 1 ? 100 * workers : 100);
}

/* The simulation slows only syncs. Without "methods", IOChaos would delay every call. */
static void add_sync_delay(struct templates *templates, sim_time delay) {
    begin_template(templates, "IOChaos");
    add_duration("        action: latency\n        delay", delay, templates->out);
    text_add(templates->out, "        methods: [fsync]\n        volumePath: /data\n        percent: 100\n");
}

/* How much longer a sync of a slow disk takes. */
static sim_time slow_sync_delay(const struct templates *templates, const struct pod_group *group) {
    const struct system_config *system = &templates->schedule->run->scenario->systems[group->system];
    double delay = dist_mean(&system->disk_sync) * (fault_slowdown(templates->fault->config, system) - 1);
    return (sim_time)fmin(delay, (double)(templates->end - templates->fault->start));
}

/* Adds nothing if the tool cannot do it. The group's nodes are of one system. */
static void add_node_fault(struct templates *templates, const struct pod_group *group) {
    const struct staged_fault *fault = templates->fault;
    enum fault_kind kind = fault->config->kind;
    struct text *out = templates->out;
    if (staged_stops_nodes(fault)) {
        begin_template(templates, "PodChaos");
        text_add(out, "        action: %s\n", templates->end > fault->start ? "pod-failure" : "pod-kill");
        if (kind == FAULT_STOP_PROCESS && templates->end <= fault->start) {
            text_add(out, "        gracePeriod: %.0f\n", ceil(dist_mean(&fault->config->after) / 1e9));
        }
    } else if (kind == FAULT_SLOW_DISK && slow_sync_delay(templates, group) > 0) {
        add_sync_delay(templates, slow_sync_delay(templates, group));
    } else if (kind == FAULT_STALL_DISK) {
        add_sync_delay(templates, fault->end - fault->start);
    } else if (kind == FAULT_FULL_DISK) {
        begin_template(templates, "IOChaos");
        text_add(
            out,
            "        action: fault\n        errno: %d\n        methods: [write, fsync]\n        volumePath: /data\n"
            "        percent: 100\n",
            NO_SPACE);
    } else if (kind == FAULT_CLOCK_JUMP) {
        templates->end = templates->schedule->run->ended; /* the simulated clock never jumps back */
        begin_template(templates, "TimeChaos");
        add_duration("        timeOffset", fault->config->by, out);
    } else if (kind == FAULT_SLOW_NODE) {
        add_stress(templates, group);
    } else {
        return;
    }
    add_pods(templates, group);
}

/* Nodes share a template if they are of one system, and the fault ends for them at the same time. */
static void add_node_faults(struct templates *templates) {
    const struct staged_fault *fault = templates->fault;
    const struct schedule *schedule = templates->schedule;
    const struct cluster *cluster = schedule->run->cluster;
    for (uint32_t first = 0, next = 0; first < fault->target_count; first = next) {
        struct pod_groups groups = {0};
        templates->end = staged_end_for(schedule, fault, fault->targets[first]);
        while (next < fault->target_count &&
               cluster_system_of(cluster, fault->targets[next]) == cluster_system_of(cluster, fault->targets[first]) &&
               staged_end_for(schedule, fault, fault->targets[next]) == templates->end) {
            next++;
        }
        pod_groups_add(&groups, schedule->run, &fault->targets[first], next - first);
        for (uint32_t i = 0; i < groups.count; i++) {
            add_node_fault(templates, &groups.items[i]);
        }
        pod_groups_free(&groups);
    }
}

/* How the tool deviates from a fault of nodes, or why it has no template. */
static const char *node_difference(const struct staged_fault *fault, bool is_left_out) {
    switch (fault->config->kind) {
    case FAULT_CRASH:
    case FAULT_KILL_PROCESS:
    case FAULT_TORN_WRITE:
        return is_left_out ? "It hits no pod.\n"
               : fault->end > fault->start
                   ? "This is a graceful stop, not a crash: the program gets SIGTERM, and loses no "
                     "write.\nThe action pod-kill is abrupt, but the pod is replaced at once.\n"
                   : "Chaos Mesh only kills the pod, so no write is lost or torn.\n";
    case FAULT_STOP_PROCESS:
        return is_left_out ? "It hits no pod.\n"
               : fault->end > fault->start
                   ? "The program gets SIGTERM. Its grace is the pod's terminationGracePeriodSeconds.\n"
                   : "The pod is replaced at once.\n";
    case FAULT_RESTART:
        return "The pods start again because the fault that stopped them ends here.\n";
    case FAULT_SLOW_DISK:
        return is_left_out ? "It has no effect, also in the simulation: syncs take no longer. Give the system's disk a "
                             "\"sync\" time.\n"
                           : "It expects the data in the volume /data, and adds the same delay to each sync.\n";
    case FAULT_STALL_DISK:
        return "It expects the data in the volume /data. Each sync waits as long as the whole fault lasts.\n";
    case FAULT_FULL_DISK:
        return "It expects the data in the volume /data.\n";
    case FAULT_SLOW_NODE:
        return "It burns processor time. That slows the node down by about as much if the pod has as many CPUs as the "
               "node has cores.\n";
    case FAULT_CLOCK_JUMP:
        return "The clock jumps back when the run ends.\n";
    default:
        return "Chaos Mesh cannot do this.\n";
    }
}

/* ---- The workflow ---- */

/* Adds the fault's templates, and its comment to `notes`. */
static void add_fault(struct templates *templates, struct text *notes) {
    const struct staged_fault *fault = templates->fault;
    if (fault_kinds[fault->config->kind].acts_on == FAULT_ON_LINKS) {
        add_link_faults(templates);
    } else {
        add_node_faults(templates);
        text_add(&templates->differences, "%s", node_difference(fault, templates->count == 0));
    }
    schedule_note(fault, "#", templates->count == 0 && fault->config->kind != FAULT_RESTART, &templates->differences,
                  notes);
}

static void add_name(const char *title, struct text *out) {
    bool has_gap = true;
    for (size_t i = 0; i < 50 && title[i] != '\0'; i++) {
        bool is_plain = isalnum((unsigned char)title[i]) != 0 && (unsigned char)title[i] < 128;
        if (is_plain || !has_gap) {
            text_add(out, "%c", is_plain ? tolower((unsigned char)title[i]) : '-');
        }
        has_gap = !is_plain;
    }
    text_add(out, "%s", has_gap ? "faults" : "");
}

/* How pods are selected, and what to look for in the real system. */
static void add_heading(const struct run *run, struct text *out) {
    const struct scenario *scenario = run->scenario;
    struct text unknown = {0};
    uint32_t known = 0;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        known += scenario->pods[i].namespace != NULL;
        if (scenario->pods[i].namespace == NULL && scenario_pods_behind(scenario, i) == UINT32_MAX) {
            text_add(&unknown, "%s%s", unknown.length > 0 ? ", " : "", scenario->systems[i].name);
        }
    }
    text_add(out, "# Faults of a simulated run for Chaos Mesh 2: kubectl apply -f FILE\n");
    text_add(out, "# Chaos Mesh cuts each deadline down to a whole second, so a fault under 1 s may not happen.\n");
    if (known > 0) {
        text_add(out, "# Namespaces and labels are those under \"pods\" in the scenario. With mode fixed, Chaos Mesh "
                      "chooses the pods.\n");
    }
    if (known > 0 && unknown.length > 0) {
        text_add(out, "# The scenario does not name the pods of %s, so these are guessed:\n", unknown.bytes);
    }
    if (unknown.length > 0) {
        text_add(out, "# Node store/2 is the pod store-1 in the namespace default, as a StatefulSet names its pods.\n");
    }
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        if (run->result->expectations[i].verdict == VERDICT_VIOLATED &&
            run->result->expectations[i].expectation->kind == EXPECT_METRIC) {
            text_add(out, "# Apply it under the same load. In the simulation, this fails: ");
            struct text outcome = {0};
            expectation_outcome(&run->result->expectations[i], &outcome);
            text_add_visible(out, outcome.bytes);
            text_add(out, "\n");
            text_free(&outcome);
        }
    }
    text_free(&unknown);
}

void schedule_for_chaos_mesh(const struct schedule *schedule, struct text *out) {
    struct text templates = {0}, children = {0};
    const char *namespace = NULL;
    add_heading(schedule->run, out);
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct staged_fault *fault = &schedule->faults[i];
        struct templates of_fault = {.schedule = schedule,
                                     .fault = fault,
                                     .number = i + 1,
                                     .end = fault->end,
                                     .out = &templates,
                                     .namespace = namespace};
        add_fault(&of_fault, out);
        namespace = of_fault.namespace;
        uint32_t number = of_fault.number, parts = of_fault.count;
        if (parts == 0) {
            continue;
        }
        text_add(&children, "%sfault-%u", children.length > 0 ? ", " : "", number);
        text_add(&templates, "    - name: fault-%u\n      templateType: Serial\n      children: [wait-%u, now-%u]\n",
                 number, number, number);
        text_add(&templates, "    - name: wait-%u\n      templateType: Suspend\n", number);
        add_duration("      deadline", fault->start, &templates);
        text_add(&templates, "    - name: now-%u\n      templateType: Parallel\n      children: [", number);
        for (uint32_t part = 1; part <= parts; part++) {
            text_add(&templates, "%sfault-%u-%u", part > 1 ? ", " : "", number, part);
        }
        text_add(&templates, "]\n");
    }
    text_add(out, "apiVersion: chaos-mesh.org/v1alpha1\nkind: Workflow\nmetadata:\n  name: ");
    add_name(schedule->title, out);
    text_add(out, "\n  namespace: ");
    pod_write_text(namespace != NULL ? namespace : "default", out);
    text_add(out,
             "\nspec:\n  entry: all\n  templates:\n    - name: all\n      templateType: Parallel\n"
             "      children: [%s]\n%s",
             children.bytes != NULL ? children.bytes : "", templates.bytes != NULL ? templates.bytes : "");
    text_free(&templates);
    text_free(&children);
}
