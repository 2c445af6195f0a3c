/* Chaos Mesh (2.x): a Workflow that waits for each fault's time and then injects it. Pods are selected as the
 * scenario's "pods" say; otherwise node store/2 is the pod store-1, as a StatefulSet names its pods. Sources:
 * chaos-mesh/chaos-mesh, api/v1alpha1 and config/crd/bases. */
#include "sim/export/faults/schedule.h"

#include "sim/base/dist.h"
#include "sim/export/faults/pod_groups.h"
#include "sim/run/expectation.h"

#include <ctype.h>
#include <string.h>

enum { MOST_ERRNO = 28 /* no space left on device */, MOST_WORKERS = 8192 };

/* The templates of one fault. */
struct templates {
    const struct schedule *schedule;
    const struct staged_fault *fault;
    uint32_t number, count;
    struct text *out;
    const char *namespace; /* namespace of the first pods that a fault hits; NULL if there are none yet */
};

static void begin_template(struct templates *templates, const char *kind) {
    const struct staged_fault *fault = templates->fault;
    sim_time length = fault->end > fault->start ? fault->end - fault->start : SIM_SECOND;
    text_add(templates->out, "    - name: fault-%u-%u\n      templateType: %s\n      deadline: %.0fms\n",
             templates->number, ++templates->count, kind, (double)length / (double)SIM_MILLISECOND);
    bool is_short = kind[1] == 'O'; /* "ioChaos", but "podChaos" */
    text_add(templates->out, "      %c%c%s:\n", tolower((unsigned char)kind[0]), is_short ? 'o' : kind[1], kind + 2);
}

static void add_pods(struct templates *templates, const struct pod_group *group) {
    const struct run *run = templates->schedule->run;
    templates->namespace = templates->namespace != NULL ? templates->namespace : pod_group_namespace(run, group);
    pod_group_write(run, group, "        ", templates->out);
}

/* ---- Faults of links ---- */

static void add_netem(const struct fault_config *config, struct text *out) {
    double delay = dist_mean(&config->delay),
           loss = config->kind == FAULT_DROP_MESSAGES ? config->probability : config->loss;
    if (delay > 0) {
        text_add(out, "        delay:\n          latency: %.3fms\n", delay / (double)SIM_MILLISECOND);
    }
    if (loss > 0) {
        text_add(out, "        loss:\n          loss: \"%.4g\"\n", loss * 100);
    }
    if (config->duplicate > 0) {
        text_add(out, "        duplicate:\n          duplicate: \"%.4g\"\n", config->duplicate * 100);
    }
}

/* If `to` is NULL, the fault affects everything that the pods send. */
static void add_link_fault(struct templates *templates, const struct pod_group *from, const struct pod_group *to,
                           bool is_both) {
    const struct fault_config *config = templates->fault->config;
    begin_template(templates, "NetworkChaos");
    text_add(templates->out, "        %s\n        direction: %s\n",
             config->kind == FAULT_PARTITION ? "action: partition" : "action: netem", is_both ? "both" : "to");
    if (config->kind != FAULT_PARTITION) {
        add_netem(config, templates->out);
    }
    add_pods(templates, from);
    if (to != NULL) {
        text_add(templates->out, "        target:\n");
        pod_group_write(templates->schedule->run, to, "          ", templates->out);
    }
}

static void add_cut(struct templates *templates, const struct cut *cut) {
    struct pod_groups from = pod_groups_of_end(templates->schedule->run, cut, true),
                      to = pod_groups_of_end(templates->schedule->run, cut, false);
    for (uint32_t i = 0; i < from.count; i++) {
        for (uint32_t k = 0; k < to.count; k++) {
            add_link_fault(templates, &from.items[i], &to.items[k], cut->is_both);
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
    for (uint32_t i = 0; i < fault->cut_count; i++) {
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

/* Adds nothing if the tool cannot do it. */
static void add_node_fault(struct templates *templates, const struct pod_group *group) {
    const struct staged_fault *fault = templates->fault;
    const struct fault_config *config = fault->config;
    struct text *out = templates->out;
    switch (config->kind) {
    case FAULT_CRASH:
    case FAULT_KILL_PROCESS:
    case FAULT_RESTART:
    case FAULT_TORN_WRITE:
        begin_template(templates, "PodChaos");
        text_add(out, "        action: %s\n", fault->end > fault->start ? "pod-failure" : "pod-kill");
        break;
    case FAULT_SLOW_DISK:
    case FAULT_STALL_DISK:
        begin_template(templates, "IOChaos");
        text_add(out,
                 "        action: latency\n        delay: %.3fms\n        volumePath: /data\n        percent: 100\n",
                 (double)(config->kind == FAULT_STALL_DISK ? fault->end - fault->start
                                                           : staged_disk_delay(templates->schedule, fault)) /
                     (double)SIM_MILLISECOND);
        break;
    case FAULT_FULL_DISK:
        begin_template(templates, "IOChaos");
        text_add(
            out,
            "        action: fault\n        errno: %d\n        methods: [WRITE, FSYNC]\n        volumePath: /data\n"
            "        percent: 100\n",
            MOST_ERRNO);
        break;
    case FAULT_CLOCK_JUMP:
        begin_template(templates, "TimeChaos");
        text_add(out, "        timeOffset: %.0fms\n", (double)config->by / (double)SIM_MILLISECOND);
        break;
    case FAULT_SLOW_NODE:
        add_stress(templates, group);
        break;
    default:
        return;
    }
    add_pods(templates, group);
}

/* ---- The workflow ---- */

static void add_fault(struct templates *templates) {
    const struct staged_fault *fault = templates->fault;
    enum fault_kind kind = fault->config->kind;
    struct pod_groups groups = {0};
    if (kind == FAULT_PARTITION || kind == FAULT_DEGRADE || kind == FAULT_DROP_MESSAGES) {
        add_link_faults(templates);
        return;
    }
    pod_groups_add(&groups, templates->schedule->run, fault->targets, fault->target_count);
    for (uint32_t i = 0; i < groups.count; i++) {
        add_node_fault(templates, &groups.items[i]);
    }
    pod_groups_free(&groups);
}

/* Describes how the tool deviates from the fault; "" if it does not. */
static const char *difference(const struct staged_fault *fault) {
    switch (fault->config->kind) {
    case FAULT_TORN_WRITE:
        return "Chaos Mesh only kills the pod, and causes no torn write";
    case FAULT_SLOW_DISK:
    case FAULT_STALL_DISK:
    case FAULT_FULL_DISK:
        return "it expects the data in the volume /data";
    case FAULT_SLOW_NODE:
        return "it burns processor time, which slows the node down by about as much if the pod has as many CPUs as the "
               "node has cores";
    case FAULT_DROP_MESSAGES:
        return fault->config->message != NULL ? "Chaos Mesh cannot tell message types apart, so it drops all types"
                                              : "";
    case FAULT_CLOCK_JUMP:
        return "the clock jumps back when the fault ends";
    default:
        return "";
    }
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
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        if (run->expectations[i].verdict == VERDICT_VIOLATED &&
            run->expectations[i].expectation->kind == EXPECT_METRIC) {
            text_add(out, "# Apply it under the same load. In the simulation, this fails: ");
            expectation_outcome(&run->expectations[i], out);
            text_add(out, "\n");
        }
    }
    text_free(&unknown);
}

void schedule_for_chaos_mesh(const struct schedule *schedule, struct text *out) {
    struct text templates = {0}, children = {0};
    struct templates of_fault = {.schedule = schedule, .out = &templates};
    add_heading(schedule->run, out);
    for (uint32_t i = 0; i < schedule->count; i++) {
        const struct staged_fault *fault = &schedule->faults[i];
        of_fault.fault = fault;
        of_fault.number = i + 1;
        of_fault.count = 0;
        add_fault(&of_fault);
        uint32_t number = of_fault.number, parts = of_fault.count;
        if (parts == 0) {
            schedule_note(schedule, fault, "# left out,", "Chaos Mesh cannot do this", out);
            continue;
        }
        schedule_note(schedule, fault, "#", difference(fault), out);
        text_add(&children, "%sfault-%u", children.length > 0 ? ", " : "", number);
        text_add(&templates, "    - name: fault-%u\n      templateType: Serial\n      children: [wait-%u, now-%u]\n",
                 number, number, number);
        text_add(&templates, "    - name: wait-%u\n      templateType: Suspend\n      deadline: %.0fms\n", number,
                 (double)fault->start / (double)SIM_MILLISECOND);
        text_add(&templates, "    - name: now-%u\n      templateType: Parallel\n      children: [", number);
        for (uint32_t part = 1; part <= parts; part++) {
            text_add(&templates, "%sfault-%u-%u", part > 1 ? ", " : "", number, part);
        }
        text_add(&templates, "]\n");
    }
    text_add(out, "apiVersion: chaos-mesh.org/v1alpha1\nkind: Workflow\nmetadata:\n  name: ");
    add_name(schedule->title, out);
    text_add(out, "\n  namespace: ");
    pod_write_text(of_fault.namespace != NULL ? of_fault.namespace : "default", out);
    text_add(out,
             "\nspec:\n  entry: all\n  templates:\n    - name: all\n      templateType: Parallel\n"
             "      children: [%s]\n%s",
             children.bytes != NULL ? children.bytes : "", templates.bytes != NULL ? templates.bytes : "");
    text_free(&templates);
    text_free(&children);
}
