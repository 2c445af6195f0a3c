#include "sim/command/report/report_latency.h"

#include "sim/base/memory.h"
#include "sim/command/report/report_design.h"
#include "sim/measure/operations.h"
#include "sim/measure/quantile.h"
#include "sim/run/handler_times.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum {
    NUMBER_BYTES = 32,
    MOST_ROWS = 6,   /* per kind of row: faults, phases, workloads, regions */
    MOST_LABEL = 24, /* longer names are truncated */
    LEAST_WIDTH = 17
};

/* A row of the table: its label, and the window in which its operations were invoked. */
struct row {
    char label[MOST_LABEL + 16];
    const struct window *window;
    const char *workload; /* counts only this workload's operations; NULL: all */
    uint32_t region;      /* counts only operations of clients in this region; CONFIG_NO_REGION: all */
};

struct rows {
    struct row items[4 * MOST_ROWS + 3];
    uint32_t count;
    int name_width, label_width; /* widths of the operations' names and of the rows' labels */
};

/* A kind of operation, or an endpoint. */
struct subject {
    const char *name;
    uint32_t kind;
    uint16_t endpoint; /* 0: none */
};

static const char *const columns[] = {"latency.p50", "latency.p99", "latency.p999", "latency.max", "availability"};
enum { COLUMNS = sizeof columns / sizeof columns[0] };

/* ---- Choosing ---- */

static void add_row(const struct run *run, struct rows *rows, const char *before, const char *label,
                    const char *window_name) {
    const struct window *window = measures_find_window(run->measures, window_name);
    if (window != NULL && window->count > 0) {
        struct row *row = &rows->items[rows->count++];
        snprintf(row->label, sizeof row->label, "%s%.*s", before, MOST_LABEL, label);
        row->window = window;
        row->workload = NULL;
        row->region = CONFIG_NO_REGION;
    }
}

static uint32_t client_count(const struct run *run) {
    return run->scenario->endpoint_count - run->scenario->node_count;
}

static bool has_clients(const struct run *run, uint32_t region) {
    uint32_t first = cluster_node_count(run->cluster);
    for (uint32_t i = 0; i < client_count(run); i++) {
        if (cluster_region_of(run->cluster, first + i) == region) {
            return true;
        }
    }
    return false;
}

/* Adds a row for each workload and for each region with clients, if there are several. */
static void add_caller_rows(const struct run *run, struct rows *rows) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; scenario->workload_count > 1 && i < scenario->workload_count && i < MOST_ROWS; i++) {
        add_row(run, rows, "of ", scenario->workloads[i].name, "all");
        rows->items[rows->count - 1].workload = scenario->workloads[i].name;
    }
    uint32_t chosen = 0;
    for (uint32_t i = 0; i < scenario->network.region_count && chosen < MOST_ROWS; i++) {
        if (has_clients(run, i)) {
            add_row(run, rows, "from ", scenario->network.regions[i], "all");
            rows->items[rows->count - 1].region = i;
            chosen++;
        }
    }
    rows->count -= chosen == 1; /* a single row would be the same as "all" */
}

static void choose_rows(const struct run *run, struct rows *rows) {
    const struct scenario *scenario = run->scenario;
    add_row(run, rows, "", "all", "all");
    if (rows->count > 0) {
        add_caller_rows(run, rows);
    }
    for (uint32_t i = 0; i < scenario->phase_count && i < MOST_ROWS; i++) {
        add_row(run, rows, "during ", scenario->phases[i].name, scenario->phases[i].name);
    }
    for (uint32_t i = 0; i < scenario->fault_count && i < MOST_ROWS; i++) {
        add_row(run, rows, "during ", scenario->faults[i].name, scenario->faults[i].name);
    }
    const struct window *partition = measures_find_window(run->measures, "partition");
    if (partition != NULL && partition->count > 0) {
        add_row(run, rows, "", "healing", "healing");
        add_row(run, rows, "", "without partition", "connected");
    }
}

/* ---- Values ---- */

/*
 * Computes the metrics of `columns` for the clients in one region. Returns false if they sent no operation of this
 * kind.
 */
static bool measure_region(const struct run *run, const struct subject *subject, const struct row *row,
                           double values[COLUMNS]) {
    static const uint32_t permille[] = {500, 990, 999, 1000};
    const struct history *history = load_history(run->load);
    const struct measures_config config = {.workloads = run->scenario->workloads,
                                           .workload_count = run->scenario->workload_count};
    const struct evidence evidence = {.history = history, .config = &config, .ended = run->ended};
    int64_t *latencies = memory_new(history->count + 1, sizeof *latencies);
    uint32_t succeeded = 0, asked = 0, served = 0, clients = client_count(run);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (it->kind != subject->kind || (subject->endpoint != 0 && it->offset != subject->endpoint) ||
            it->process >= clients || !window_has(row->window, it->invoked) ||
            cluster_region_of(run->cluster, cluster_node_count(run->cluster) + it->process) != row->region) {
            continue;
        }
        enum operation_answer answer = operations_answer(&evidence, it);
        asked += answer != ANSWER_OPEN;
        served += answer == ANSWER_SERVED;
        if (it->outcome == OUTCOME_OK) {
            latencies[succeeded++] = it->completed - it->invoked;
        }
    }
    for (size_t i = 0; i + 1 < COLUMNS; i++) {
        values[i] = succeeded > 0 ? (double)quantile_of(latencies, succeeded, permille[i]) / 1e9 : (double)NAN;
    }
    values[COLUMNS - 1] = asked > 0 ? (double)served / asked : (double)NAN;
    free(latencies);
    return asked > 0;
}

static bool measure(const struct run *run, const char *operation, const struct row *row, double values[COLUMNS]) {
    for (size_t i = 0; i < COLUMNS; i++) {
        char metric[256];
        snprintf(metric, sizeof metric, "%s%s%s.%s", row->workload != NULL ? row->workload : "",
                 row->workload != NULL ? "/" : "", operation, columns[i]);
        if (!measures_value(run->measures, metric, row->window, &values[i])) {
            values[i] = NAN;
        }
    }
    return !isnan(values[COLUMNS - 1]);
}

static void report_row(const struct run *run, FILE *to, const struct subject *subject, const struct rows *rows,
                       const struct row *row) {
    const char *operation = subject->name;
    double values[COLUMNS];
    bool is_there = row->region != CONFIG_NO_REGION ? measure_region(run, subject, row, values)
                                                    : measure(run, operation, row, values);
    if (!is_there) {
        return;
    }
    fprintf(to, "  %-*s  %-*s", rows->name_width, operation, rows->label_width, row->label);
    for (size_t i = 0; i < COLUMNS; i++) {
        char metric[128], value[NUMBER_BYTES];
        snprintf(metric, sizeof metric, "%s.%s", operation, columns[i]);
        fprintf(to, "%9s", isnan(values[i]) ? "-" : metric_print(value, sizeof value, metric, values[i]));
    }
    fprintf(to, "\n");
}

static int width_of_names(const struct history *history) {
    size_t width = 9;
    for (uint32_t i = 0; i < history->count; i++) {
        size_t length = strlen(operation_name((enum operation_kind)history->operations[i].kind));
        width = length > width ? length : width;
    }
    return (int)width;
}

static void report_subject(const struct run *run, FILE *to, struct subject subject, const struct rows *rows) {
    for (uint32_t i = 0; i < rows->count; i++) {
        report_row(run, to, &subject, rows, &rows->items[i]);
    }
}

/* With `to` NULL, it only makes room for their names. */
static void report_endpoint_rows(const struct run *run, FILE *to, struct rows *rows) {
    const struct service_design *design = run->scenario->design;
    for (uint32_t i = 0; design != NULL && i < design->handler_count; i++) {
        struct text name = {0};
        if (design->handlers[i].endpoint == 0) {
            continue;
        }
        handler_words(design, &design->handlers[i], &name);
        rows->name_width = (int)name.length > rows->name_width ? (int)name.length : rows->name_width;
        if (to != NULL) {
            report_subject(run, to, (struct subject){name.bytes, OP_REQUEST, design->handlers[i].endpoint}, rows);
        }
        text_free(&name);
    }
}

void report_latencies(const struct run *run, const struct report_style *style, FILE *to) {
    struct rows rows = {.name_width = width_of_names(load_history(run->load)), .label_width = LEAST_WIDTH};
    if (load_history(run->load)->count == 0) {
        return;
    }
    choose_rows(run, &rows);
    report_endpoint_rows(run, NULL, &rows);
    for (uint32_t i = 0; i < rows.count; i++) {
        int length = (int)strlen(rows.items[i].label);
        rows.label_width = length > rows.label_width ? length : rows.label_width;
    }
    report_heading(style, to, "Latency and availability");
    fprintf(to, "  %-*s  %-*s", rows.name_width, "", rows.label_width, "");
    for (size_t i = 0; i < COLUMNS; i++) {
        char metric[64];
        snprintf(metric, sizeof metric, "read.%s", columns[i]);
        fprintf(to, "%9s", metric_label(metric));
    }
    fprintf(to, "\n");
    report_endpoint_rows(run, to, &rows);
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        if (!report_is_of_endpoints(run, (enum operation_kind)kind)) {
            report_subject(run, to, (struct subject){operation_name((enum operation_kind)kind), kind, 0}, &rows);
        }
    }
}
