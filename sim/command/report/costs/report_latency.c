#include "sim/command/report/costs/report_latency.h"

#include "sim/command/base/additions.h"
#include "sim/command/base/terminal/table.h"
#include "sim/load/judged.h"
#include "sim/measure/feeds/pages.h"
#include "sim/report/metric_words.h"
#include "sim/run/setting.h"

#include <string.h>

enum { NUMBER_BYTES = 32, MOST_WORKLOADS = 6 };

static const struct {
    const char *metric;
    bool is_in_service; /* the table of service has it, for reads and for writes */
} columns[] = {{"latency.p50", true},
               {"latency.p99", true},
               {"latency.p999", false},
               {"latency.max", false},
               {"availability", true}};
enum { COLUMNS = sizeof columns / sizeof columns[0] };

struct latency_table {
    const struct run *run;
    bool has_parts; /* the rows divide those of the table of service */
    struct table cells;
};

/* The rows of endpoints replace that of requests, and the name of an endpoint hides a kind's metrics. */
static bool has_row(const struct run *run, enum operation_kind kind) {
    const struct service_outline *services = &run->scenario->services;
    const char *name = operation_name(kind);
    if (!measures_has_kind(run->measures, kind) || measures_is_other_name(run->measures, FILTER_ANY, kind)) {
        return false;
    }
    for (uint32_t i = 0; i < services->endpoint_count; i++) {
        if (strcmp(services->endpoints[i], name) == 0) {
            return false;
        }
    }
    return run->scenario->design == NULL || kind != OP_REQUEST;
}

static bool has_parts(const struct run *run) {
    uint32_t kinds[ACCESS_COUNT] = {0};
    bool has_consumers = false;
    for (enum operation_kind kind = 0; kind < OPERATION_COUNT; kind++) {
        if (has_row(run, kind)) {
            kinds[access_of(kind)]++;
            has_consumers |= operation_kinds[kind].is_of_consumer;
        }
    }
    return run->scenario->workload_count > 1 || run->scenario->design != NULL || has_consumers ||
           kinds[ACCESS_READ] > 1 || kinds[ACCESS_WRITE] > 1;
}

/* `subject` begins the names of its metrics. */
static void add_row(struct latency_table *table, const char *label, const char *subject) {
    const struct measures *measures = table->run->measures;
    const struct window *all = measures_find_window(measures, "all");
    double value;
    if (!measures_value(measures, phrase_of("%s.availability", subject).text, all, &value)) {
        return;
    }
    table_cell(&table->cells, "%s", label);
    for (size_t i = 0; i < COLUMNS; i++) {
        const struct phrase metric = phrase_of("%s.%s", subject, columns[i].metric);
        char text[NUMBER_BYTES];
        if (table->has_parts || !columns[i].is_in_service) {
            metric_print_bounded(text, sizeof text, table->run, metric.text, all);
            table_cell(&table->cells, "%s", text);
        }
    }
    table_end_row(&table->cells);
}

static void add_rows(void *context, const char *operation) {
    struct latency_table *table = context;
    const struct scenario *scenario = table->run->scenario;
    add_row(table, operation, operation);
    for (uint32_t i = 0; scenario->workload_count > 1 && i < scenario->workload_count && i < MOST_WORKLOADS; i++) {
        const char *name = scenario->workloads[i].name;
        add_row(table, phrase_of("%s of %.24s", operation, name).text, phrase_of("%s/%s", name, operation).text);
    }
}

void report_latencies(const struct run *run, const struct report_style *style, FILE *to) {
    struct latency_table table = {.run = run, .has_parts = has_parts(run)};
    if (load_count(run->load) == 0) {
        return;
    }
    table_cell(&table.cells, "%s", "");
    for (size_t i = 0; i < COLUMNS; i++) {
        if (table.has_parts || !columns[i].is_in_service) {
            table_cell(&table.cells, "%s", metric_label(phrase_of("read.%s", columns[i].metric).text));
        }
    }
    table_end_row(&table.cells);
    FOR_ADDITIONS(it, command_additions, each_endpoint) {
        (*it)->each_endpoint(run, add_rows, &table);
    }
    for (enum operation_kind kind = 0; kind < OPERATION_COUNT; kind++) {
        if (has_row(run, kind)) {
            add_rows(&table, operation_name(kind));
        }
    }
    report_heading(style, to,
                   table.has_parts ? "Requests by kind, in the whole run" : "The slowest requests, in the whole run");
    table_print(&table.cells, 2, to);
}
