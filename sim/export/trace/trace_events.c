/* Chrome's trace event format: complete events ("X") on threads, which nest by time, and names ("M"). Times are in
 * microseconds of simulated time. */
#include "sim/base/units.h"
#include "sim/export/trace/trace_json.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* Nanoseconds as microseconds, exactly. */
static void add_time(struct text *out, const char *key, sim_time ns) {
    text_add(out, "\"%s\": %" PRId64 ".%03" PRId64 ", ", key, ns / 1000, ns % 1000);
}

static void add_name(struct text *out, const char *what, uint32_t process, uint64_t thread, const char *name) {
    text_add(out, "%s\n  {\"ph\": \"M\", \"name\": \"%s\", \"pid\": %u, \"tid\": %" PRIu64 ", \"args\": {\"name\": ",
             process == 1 && thread == 0 ? "" : ",", what, process, thread);
    text_add_json(out, name);
    text_add(out, "}}");
}

/* Spans on a thread have to nest, so each side call has its own threads. */
static uint64_t thread_of(const struct run *run, const struct span *span) {
    return (uint64_t)span->side_call * run->scenario->endpoint_count + span->node + 1;
}

static bool is_first_of_thread(const struct spans *spans, uint32_t index) {
    const struct span *span = &spans->items[index];
    for (uint32_t i = index; i-- > 0 && spans->items[i].side_call == span->side_call;) {
        if (spans->items[i].node == span->node) {
            return false;
        }
    }
    return true;
}

static void add_operation(const struct run *run, const struct critical_path *path, uint32_t process, struct text *out) {
    struct spans spans = spans_of(run, path);
    char name[160], latency[32];
    units_print_duration(latency, sizeof latency, (double)(spans.items[0].until - spans.items[0].from) / 1e9);
    snprintf(name, sizeof name, "%s %u, %s", spans.items[0].name, path->index, latency);
    add_name(out, "process_name", process, 0, name);
    for (uint32_t i = 0; i < spans.count; i++) {
        const struct span *span = &spans.items[i];
        if (is_first_of_thread(&spans, i)) {
            add_name(out, "thread_name", process, thread_of(run, span), cluster_name(run->cluster, span->node));
        }
        text_add(out, ",\n  {\"ph\": \"X\", \"name\": ");
        text_add_json(out, span->name);
        text_add(out, ", \"cat\": \"%s\", \"pid\": %u, \"tid\": %" PRIu64 ", ",
                 span->part == PART_COUNT ? "call" : part_names[span->part], process, thread_of(run, span));
        add_time(out, "ts", span->from);
        add_time(out, "dur", span->until - span->from);
        text_add(out, "\"args\": {");
        if (span->part == PART_COUNT) {
            text_add(out, "\"status\": \"%s\"", span_status_names[span->status]);
        }
        text_add(out, "}}");
    }
    free(spans.items);
}

struct writer {
    const struct run *run;
    struct output_stream *stream;
    struct text text;
    uint32_t count; /* number of operations so far */
};

static void write_path(void *context, const struct critical_path *path) {
    struct writer *writer = context;
    writer->text.length = 0;
    add_operation(writer->run, path, ++writer->count, &writer->text);
    output_add(writer->stream, writer->text.bytes, writer->text.length);
}

void trace_events(const struct run *run, const struct choice *choice, struct output_stream *stream) {
    static const char head[] = "{\"displayTimeUnit\": \"ns\", \"traceEvents\": [", tail[] = "\n]}\n";
    struct writer writer = {.run = run, .stream = stream};
    output_add(stream, head, sizeof head - 1);
    critical_paths_in_order(run, choice->indices, choice->count, choice->with_side_calls, write_path, &writer);
    output_add(stream, tail, sizeof tail - 1);
    text_free(&writer.text);
}
