#include "sim/export/trace/slowest.h"

#include "sim/export/trace/choose.h"

#include <stdlib.h>

enum { P99 = 990 };

struct where where_of(const struct run *run) {
    struct choice tail = choose_tail(run, P99);
    struct critical_paths paths = critical_paths_of(run, tail.indices, tail.count);
    const struct history *history = load_history(run->load);
    struct where where = {0};
    double sums[OPERATION_COUNT] = {0};
    for (uint32_t i = 0; i < paths.count; i++) {
        const struct operation *operation = &history->operations[paths.items[i].index];
        sim_time latency = operation->completed - operation->invoked;
        int kind = operation->kind;
        where.least[kind] = where.counts[kind] == 0 || latency < where.least[kind] ? latency : where.least[kind];
        where.counts[kind]++;
        sums[kind] += (double)latency;
        for (int part = 0; part < PART_COUNT; part++) {
            where.shares[kind][part] += (double)critical_path_time(&paths.items[i], (enum part)part);
        }
    }
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        for (int part = 0; part < PART_COUNT; part++) {
            where.shares[kind][part] /= sums[kind] > 0 ? sums[kind] : 1;
        }
    }
    critical_paths_free(&paths);
    free(tail.indices);
    return where;
}

void where_json(const struct where *where, struct json_writer *json) {
    json_begin_array_lines(json, "where");
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        if (where->counts[kind] == 0) {
            continue;
        }
        json_begin_object(json, NULL);
        json_put_string(json, "kind", operation_name((enum operation_kind)kind));
        json_put_seconds(json, "p99_s", where->least[kind]);
        json_put_count(json, "operations", where->counts[kind]);
        json_begin_object(json, "shares");
        for (int part = 0; part < PART_COUNT; part++) {
            json_put_number(json, part_names[part], where->shares[kind][part]);
        }
        json_end(json);
        json_end(json);
    }
    json_end(json);
}
