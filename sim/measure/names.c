/* The metrics that a summary lists: those that apply to this run, in the order of their groups. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/measure/additions.h"
#include "sim/measure/internal.h"
#include "sim/measure/systems/model_metrics.h"

#include <stdlib.h>
#include <string.h>

static void add_name(struct names *names, char *name) {
    names->items = memory_reserve(names->items, names->count, &names->capacity, sizeof *names->items);
    names->items[names->count++] = name;
}

static void add_operations(const struct measures *measures, struct names *names, const char *prefix,
                           uint32_t workload) {
    const char *slash = *prefix != '\0' ? "/" : "";
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        struct filter filter = {&measures->evidence, NULL, kind, workload, FILTER_ANY};
        bool is_of_consumers = kind == OP_RECEIVE || kind == OP_ACKNOWLEDGE || kind == OP_HANDLE;
        bool occurs = lazy_occurs(measures, &filter) ||
                      (is_of_consumers && workload == FILTER_ANY && measures->evidence.config->services_consume);
        for (uint32_t group = GROUP_SERVED; occurs && group <= GROUP_LATENCY; group++) {
            for (const struct metric *it = operation_metrics; it->name != NULL; it++) {
                if (it->group == group) {
                    const char *operation = operation_name((enum operation_kind)kind);
                    add_name(names, memory_format("%s%s%s.%s", prefix, slash, operation, it->name));
                }
            }
        }
    }
}

/* The offset as the scenario writes it. */
static const char *text_of_offset(const struct measures_config *config, sim_time offset) {
    for (uint32_t w = 0; w < config->workload_count; w++) {
        for (uint32_t i = 0; i < config->workloads[w].after_count; i++) {
            if (config->workloads[w].after[i] == offset && config->workloads[w].after_texts != NULL) {
                return config->workloads[w].after_texts[i];
            }
        }
    }
    return NULL;
}

/* Every offset that was tested, ascending. */
static void add_offsets(const struct measures *measures, const struct metric *metric, struct names *names) {
    sim_time *offsets;
    uint32_t count = staleness_offsets(&measures->evidence, &offsets);
    for (uint32_t i = 0; i < count; i++) {
        char text[64];
        const char *given = text_of_offset(measures->evidence.config, offsets[i]);
        given = given != NULL ? given : units_write_duration(text, sizeof text, offsets[i]);
        add_name(names, memory_format("%s%s", metric->name, given));
    }
    free(offsets);
}

static bool any_written(const struct measures *measures) {
    const struct history *history = measures->evidence.history;
    for (uint32_t i = 0; i < history->count; i++) {
        if (operation_may_have_written(&history->operations[i])) {
            return true;
        }
    }
    return false;
}

static bool any_has(const struct measures *measures, enum metric_group group) {
    const struct cluster_config *config = cluster_configuration(measures->cluster);
    for (uint32_t i = 0; i < config->system_count; i++) {
        const struct model *model = config->systems[i].model;
        bool converges = measures->sees[i] && measures->heal_count > 0;
        if ((group == GROUP_ELECTION && model->has_leader) || (group == GROUP_FINAL && model->peek != NULL) ||
            (group == GROUP_CONVERGENCE && converges)) {
            return true;
        }
    }
    return false;
}

static bool any_judges(const struct measures *measures) {
    for (uint32_t i = 0; i < measures->recorder->system_count; i++) {
        if (measures->recorder->detections.judges[i]) {
            return true;
        }
    }
    return false;
}

/* Also true if the crashes happened not to occur with this seed, so that means over seeds include such runs. */
static bool may_crash(const struct measures *measures) {
    const struct cluster_config *config = cluster_configuration(measures->cluster);
    bool may = measures->recorder->has_crashes;
    for (uint32_t i = 0; i < config->fault_count; i++) {
        may = may || fault_harms(config->faults[i].kind, HARM_DOWN);
    }
    return may;
}

static bool has_family(const struct measures *measures, enum operation_family family) {
    const struct measures_config *config = measures->evidence.config;
    bool has = false;
    for (uint32_t i = 0; i < config->workload_count; i++) {
        has = has || workload_kinds[config->workloads[i].kind].family == family;
    }
    return has;
}

static bool has_limit(const struct measures *measures) {
    const struct measures_config *config = measures->evidence.config;
    bool has = false;
    for (uint32_t i = 0; i < config->workload_count; i++) {
        has = has || config->workloads[i].limit.most > 0;
    }
    return has;
}

static bool has_operations(const struct measures *measures) {
    return tally_count(&(struct tally_choice){.tally = lazy_tally(measures, NULL), .source = TALLY_CLIENTS}).count > 0;
}

static bool makes_sense(const struct measures *measures, enum metric_group group) {
    const bool has_services = measures->evidence.config->design != NULL;
    switch (group) {
    case GROUP_STALENESS:
        return lazy_staleness(measures)->age.count > 0 && any_written(measures);
    case GROUP_PAGES:
        return has_family(measures, FAMILY_FEEDS);
    case GROUP_SIDES:
        return lazy_sides(measures)->count > 0;
    case GROUP_OFFSETS:
    case GROUP_VISIBILITY:
        return lazy_trials(measures)->count > 0;
    case GROUP_FINAL:
        return any_has(measures, group) && (any_written(measures) || has_services);
    case GROUP_MESSAGES:
        return measures_messages(measures)->count > 0 || has_services;
    case GROUP_IDS:
        return has_family(measures, FAMILY_IDS);
    case GROUP_SETS:
        return has_family(measures, FAMILY_SETS);
    case GROUP_LIMITS:
        return has_limit(measures);
    case GROUP_ORDERS:
        return has_family(measures, FAMILY_ORDERS);
    case GROUP_AVAILABILITY:
    case GROUP_OUTAGES:
        return has_operations(measures);
    case GROUP_BUDGET:
        return workloads_have_objective(measures->evidence.config->workloads,
                                        measures->evidence.config->workload_count);
    case GROUP_MAJORITY:
        return may_crash(measures);
    case GROUP_CONVERGENCE:
        return any_has(measures, group);
    case GROUP_ELECTION:
        return any_has(measures, group) || measures->recorder->tenure_count > 0;
    case GROUP_DETECTION:
        return any_judges(measures);
    case GROUP_TAKEOVERS:
        return measures->recorder->takeovers.count > 0;
    case GROUP_ON_REQUEST:
        return false;
    case GROUP_COST:
        return measures->evidence.config->tariffs != NULL && has_operations(measures);
    default:
        return true;
    }
}

static void add_of_design(void *context, const char *name) {
    struct names *names = context;
    for (uint32_t i = 0; strchr(name, '/') == NULL && metric_is_known(name) && i < names->count; i++) {
        if (strcmp(names->items[i], name) == 0) { /* an endpoint may have the name of a kind of operation */
            return;
        }
    }
    add_name(names, memory_format("%s", name));
}

static void add_group(const struct measures *measures, struct names *names, enum metric_group group) {
    for (const struct metric *it = other_metrics; it->name != NULL; it++) {
        if (it->group == group && metric_takes_offset(it)) {
            add_offsets(measures, it, names);
        } else if (it->group == group && (group == GROUP_STALENESS || group == GROUP_PAGES || group == GROUP_FINAL)) {
            add_of_design(names, it->name); /* an endpoint may have brought the name */
        } else if (it->group == group) {
            add_name(names, memory_format("%s", it->name));
        }
    }
}

/* If there are several systems, adds the queue and majority metrics of each. */
static void add_systems(const struct measures *measures, struct names *names) {
    const struct cluster_config *config = cluster_configuration(measures->cluster);
    for (uint32_t i = 0; config->system_count > 1 && i < config->system_count; i++) {
        for (const struct metric *it = other_metrics; it->name != NULL; it++) {
            if (it->group == GROUP_QUEUE || (it->group == GROUP_MAJORITY && makes_sense(measures, it->group))) {
                add_name(names, memory_format("%s/%s", config->systems[i].name, it->name));
            }
        }
    }
}

/* Adds the model metrics. Without samples, only the count and the sum have a value: 0, which means over runs need. */
static void add_own(const struct measures *measures, struct names *names) {
    const struct cluster_config *config = cluster_configuration(measures->cluster);
    struct model_metrics_series *const *systems = measures->recorder->model_metrics.systems;
    for (uint32_t i = 0; i < config->system_count; i++) {
        const struct model *model = config->systems[i].model;
        bool is_first = true;
        for (uint32_t other = 0; other < i; other++) { /* systems with the same model share the names */
            is_first = is_first && config->systems[other].model != model;
        }
        for (uint32_t m = 0; is_first && m < model_metrics_count(model); m++) {
            bool has_samples = false;
            for (uint32_t other = i; other < config->system_count; other++) {
                has_samples = has_samples || (config->systems[other].model == model && systems[other][m].count > 0);
            }
            for (uint32_t s = 0; model_metrics_statistics[s] != NULL && (has_samples || model_metrics_is_total(s));
                 s++) {
                add_name(names,
                         memory_format("%s.%s.%s", model->name, model->metrics[m].name, model_metrics_statistics[s]));
            }
        }
    }
}

/* If there are several workloads, adds the message outcomes of each. */
static void add_messages(const struct measures *measures, struct names *names) {
    const struct measures_config *config = measures->evidence.config;
    for (uint32_t i = 0; config->workload_count > 1 && i < config->workload_count; i++) {
        struct filter sent = {&measures->evidence, NULL, OP_SEND, i, FILTER_ANY}, received = sent;
        received.kind = OP_RECEIVE;
        bool has_any = lazy_occurs(measures, &sent) || lazy_occurs(measures, &received);
        for (const struct metric *it = other_metrics; it->name != NULL && has_any; it++) {
            if (it->group == GROUP_MESSAGES) {
                add_name(names, memory_format("%s/%s", config->workloads[i].name, it->name));
            }
        }
    }
}

/* If there are several workloads, adds the pages of each feed. */
static void add_pages(const struct measures *measures, struct names *names) {
    const struct measures_config *config = measures->evidence.config;
    for (uint32_t i = 0; config->workload_count > 1 && i < config->workload_count; i++) {
        for (const struct metric *it = other_metrics; it->name != NULL; it++) {
            if (it->group == GROUP_PAGES && config->workloads[i].mix[OP_LOAD] > 0) {
                add_name(names, memory_format("%s/%s", config->workloads[i].name, it->name));
            }
        }
    }
}

static void add_counted(const struct measures *measures, struct names *names) {
    const struct counted *counted = measures->edges->notes.counted;
    for (uint32_t i = 0; counted != NULL && i < counted->count; i++) {
        add_name(names, memory_format("%s", counted->metrics[i].name));
    }
}

struct names names_make(const struct measures *measures) {
    struct names names = {0};
    const struct measures_config *config = measures->evidence.config;
    add_operations(measures, &names, "", FILTER_ANY);
    for (uint32_t i = 0; config->workload_count > 1 && i < config->workload_count; i++) {
        add_operations(measures, &names, config->workloads[i].name, i);
    }
    if (config->design != NULL) {
        FOR_ADDITIONS(it, metric_additions, each) {
            (*it)->each(config->design, add_of_design, &names);
        }
    }
    add_messages(measures, &names);
    add_pages(measures, &names);
    for (uint32_t group = GROUP_LATENCY + 1; group <= GROUP_COST; group++) {
        if (makes_sense(measures, group)) {
            add_group(measures, &names, group);
        }
    }
    add_systems(measures, &names);
    add_own(measures, &names);
    add_counted(measures, &names);
    return names;
}
