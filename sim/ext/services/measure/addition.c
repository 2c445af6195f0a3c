/* What services add to the metrics. */
#include "sim/ext/services/measure/design_metrics.h"
#include "sim/ext/services/measure/journal_pass.h"
#include "sim/ext/services/measure/metric_published.h"
#include "sim/ext/services/measure/table_data.h"
#include "sim/measure/additions.h"
#include "sim/measure/value.h"

static const struct metric *find_row(const struct metric_scope *scope, const char *name) {
    struct design_metric metric;
    if (scope == NULL) {
        return design_metric_row(name);
    }
    return design_metric_find(scope->design, scope->workloads, scope->workload_count, name, &metric) ? metric.row
                                                                                                     : NULL;
}

static bool value_by_name(const struct query *query, double *value) {
    const struct measures_config *config = query->measures->evidence.config;
    struct design_metric metric;
    if (!design_metric_find(journal_of(query->measures->cluster)->design, config->workloads, config->workload_count,
                            query->name, &metric)) {
        return false;
    }
    metric.region = query->region;
    metric.cut_off = query->cut_off;
    return design_metric_value(query->measures, &metric, query->filter.window, value);
}

/* Services also have a part in two kinds of general metrics: those of consumers, and the divergent keys. */
static bool value_of_services(const struct query *query, double *value) {
    uint64_t divergent = 0;
    if (query->row == NULL) {
        return value_by_name(query, value);
    }
    if (metric_is_in(operation_metrics, query->row)) {
        return design_consumers_value(query->measures, query->row, (enum operation_kind)query->filter.kind,
                                      query->filter.window, value);
    }
    if (query->row->value != value_final || !table_data_divergent(query->measures, query->filter.system, &divergent)) {
        return false;
    }
    *value = (double)divergent;
    return true;
}

static double larger(double a, double b) {
    return a > b ? a : b;
}

/* The share of a service's threads on this node that requests held in the period; 0 if they are unlimited. */
static double threads_busy(const struct cluster *cluster, node_id node, struct interval period) {
    const struct journal *journal = journal_of(cluster);
    const uint32_t system = cluster_system_of(cluster, node);
    if (journal == NULL || journal->design->services[system] == NULL) {
        return 0;
    }
    const struct service_params *params = cluster_system(cluster, system)->params;
    double busy = 0;
    for (uint32_t i = 0; i < journal->task_count && params->threads > 0; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (task->node == node && task->origin == TASK_CALLED) {
            const double time = (double)(task->ended < period.until ? task->ended : period.until) -
                                larger((double)task->began, (double)period.from);
            busy += larger(time, 0) / (double)params->threads;
        }
    }
    return busy / (double)(period.until - period.from);
}

static const struct metric_table prefixed[] = {{"ENDPOINT.", endpoint_metrics, METRIC_OF_ENDPOINT},
                                               {"TABLE/", table_metrics, METRIC_OF_TABLE},
                                               {"SERVICE/", service_metrics, METRIC_OF_SERVICE},
                                               {"SERVICE/USE.", pool_metrics, METRIC_OF_POOL},
                                               {0}};

const struct metric_addition metrics_of_services = {.tables = prefixed,
                                                    .find = find_row,
                                                    .each = design_metrics_each,
                                                    .value = value_of_services,
                                                    .take_records = journal_pass_take,
                                                    .count_messages = metric_published_count,
                                                    .add_ages = metric_published_add_ages,
                                                    .threads_busy = threads_busy};
