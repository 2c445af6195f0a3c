#include "sim/ext/exports/trace/slowest.h"

#include "sim/base/memory.h"
#include "sim/ext/services/design/design.h"
#include "sim/trace/choose.h"

#include <stdlib.h>

enum { P99 = 990 };

static void add_paths(struct where_row *row, uint32_t group, const struct history *history,
                      const struct critical_paths *paths) {
    double sum = 0;
    for (uint32_t i = 0; i < paths->count; i++) {
        const struct operation *operation = &history->operations[paths->items[i].index];
        sim_time latency = operation->completed - operation->invoked;
        if (choose_group_of(operation) != group) {
            continue;
        }
        row->least = row->count == 0 || latency < row->least ? latency : row->least;
        row->count++;
        sum += (double)latency;
        for (int part = 0; part < PART_COUNT; part++) {
            row->shares[part] += (double)critical_path_time(&paths->items[i], (enum part)part);
        }
    }
    for (int part = 0; part < PART_COUNT; part++) {
        row->shares[part] /= sum > 0 ? sum : 1;
    }
}

struct where where_of(const struct run *run) {
    struct choice tail = choose_tail(run, P99);
    struct critical_paths paths = critical_paths_of(run, tail.indices, tail.count);
    const struct history *history = load_history(run->load);
    struct where where = {.rows = memory_new(choose_group_count(run), sizeof *where.rows)};
    for (uint32_t group = 0; group < choose_group_count(run); group++) {
        bool is_endpoint = group >= OPERATION_COUNT;
        struct where_row row = {.kind = operation_name(is_endpoint ? OP_REQUEST : (enum operation_kind)group),
                                .endpoint =
                                    is_endpoint ? run->scenario->design->endpoints[group - OPERATION_COUNT] : NULL};
        add_paths(&row, group, history, &paths);
        if (row.count > 0) {
            where.rows[where.count++] = row;
        }
    }
    critical_paths_free(&paths);
    free(tail.indices);
    return where;
}

void where_json(const struct where *where, struct json_writer *json) {
    json_begin_array_lines(json, "where");
    for (const struct where_row *row = where->rows; row < where->rows + where->count; row++) {
        json_begin_object(json, NULL);
        json_put_string(json, "kind", row->kind);
        if (row->endpoint != NULL) {
            json_put_string(json, "endpoint", row->endpoint);
        }
        json_put_seconds(json, "p99_s", row->least);
        json_put_count(json, "operations", row->count);
        json_begin_object(json, "shares");
        for (int part = 0; part < PART_COUNT; part++) {
            json_put_number(json, part_names[part], row->shares[part]);
        }
        json_end(json);
        json_end(json);
    }
    json_end(json);
}
