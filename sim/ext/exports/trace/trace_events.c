/* Chrome's trace event format: complete events ("X") on threads, which nest by time, and names ("M"). Times are in
 * microseconds of simulated time. */
#include "sim/base/units.h"
#include "sim/ext/exports/trace/trace_json.h"
#include "sim/ext/services/report/request_work.h"
#include "sim/format/json_write.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static void add_name(struct json_writer *json, const char *what, uint32_t process, uint64_t thread, const char *name) {
    json_begin_object(json, NULL);
    json_put_string(json, "ph", "M");
    json_put_string(json, "name", what);
    json_put_count(json, "pid", process);
    json_put_count(json, "tid", thread);
    json_begin_object(json, "args");
    json_put_string(json, "name", name);
    json_end(json);
    json_end(json);
}

/* Nanoseconds as microseconds, exactly. */
static void add_time(struct json_writer *json, const char *key, sim_time ns) {
    char number[32];
    snprintf(number, sizeof number, "%" PRId64 ".%03" PRId64, ns / 1000, ns % 1000);
    json_put_raw(json, key, number);
}

/* Spans on a thread have to nest, so each lane has its own threads. */
static uint64_t thread_of(const struct run *run, const struct span *span) {
    return (uint64_t)span->lane * run->scenario->endpoint_count + span->node + 1;
}

static bool is_first_of_thread(const struct spans *spans, uint32_t index) {
    const struct span *span = &spans->items[index];
    for (uint32_t i = index; i-- > 0 && spans->items[i].lane >= span->lane;) {
        if (spans->items[i].node == span->node && spans->items[i].lane == span->lane) {
            return false;
        }
    }
    return true;
}

static void add_operation(const struct run *run, const struct critical_path *path, uint32_t process,
                          struct json_writer *json) {
    struct spans spans = spans_of(run, path);
    char name[200], latency[32];
    units_print_duration(latency, sizeof latency, (double)(spans.items[0].until - spans.items[0].from) / 1e9);
    snprintf(name, sizeof name, "%s %u, %s", spans.items[0].name, path->index, latency);
    if (path->work != NULL) {
        char id[ID_WORDS_BYTES];
        snprintf(name, sizeof name, "%.64s, %s, %s", spans.items[0].name, id_words(id, path->work->id), latency);
    }
    add_name(json, "process_name", process, 0, name);
    for (uint32_t i = 0; i < spans.count; i++) {
        const struct span *span = &spans.items[i];
        if (is_first_of_thread(&spans, i)) {
            add_name(json, "thread_name", process, thread_of(run, span), cluster_name(run->cluster, span->node));
        }
        json_begin_object(json, NULL);
        json_put_string(json, "ph", "X");
        json_put_string(json, "name", span->name);
        json_put_string(json, "cat", span_category(span));
        json_put_count(json, "pid", process);
        json_put_count(json, "tid", thread_of(run, span));
        add_time(json, "ts", span->from);
        add_time(json, "dur", span->until - span->from);
        json_begin_object(json, "args");
        if (span->part == PART_COUNT) {
            json_put_string(json, "status", span_status_names[span->status]);
        }
        if (span->path != NULL) {
            json_put_string(json, "path", span->path);
        }
        json_end(json);
        json_end(json);
    }
    free(spans.items);
}

struct writer {
    const struct run *run;
    struct output_stream *stream;
    struct text text;
    struct json_writer json; /* writes into `text` */
    uint32_t count;          /* number of operations so far */
};

static void write_path(void *context, const struct critical_path *path) {
    struct writer *writer = context;
    add_operation(writer->run, path, ++writer->count, &writer->json);
    output_add(writer->stream, writer->text.bytes, writer->text.length);
    writer->text.length = 0;
}

void trace_events(const struct run *run, const struct choice *choice, struct output_stream *stream) {
    struct writer writer = {.run = run, .stream = stream, .json = {.out = &writer.text}};
    json_begin_object(&writer.json, NULL);
    json_put_string(&writer.json, "displayTimeUnit", "ns");
    json_begin_array_lines(&writer.json, "traceEvents");
    critical_paths_in_order(run, choice->indices, choice->count, choice->with_side_calls, write_path, &writer);
    json_end(&writer.json);
    json_end(&writer.json);
    output_add(stream, writer.text.bytes, writer.text.length);
    text_free(&writer.text);
}
