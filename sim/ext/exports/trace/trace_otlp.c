/* OTLP as JSON: https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding and opentelemetry-proto,
 * trace/v1/trace.proto. Ids are in hex, and integers of 64 bits are strings. */
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/ext/exports/monitoring/epoch.h"
#include "sim/ext/exports/trace/trace_json.h"
#include "sim/ext/services/report/request_work.h"
#include "sim/trace/sampling.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KIND_INTERNAL = 1, KIND_SERVER = 2, KIND_CLIENT = 3, KIND_CONSUMER = 5 };
enum { STATUS_UNSET = 0, STATUS_OK = 1, STATUS_ERROR = 2 };

static const uint64_t epoch_ns = EPOCH_S * UINT64_C(1000000000);

struct trace {
    const struct critical_path *path;
    struct spans spans;
    uint64_t id; /* half of the trace's id; the other half is the same for the whole run */
};

/* ---- Attributes ---- */

static void add_text(struct text *out, const char *separator, const char *key, const char *value) {
    text_add(out, "%s{\"key\": \"%s\", \"value\": {\"stringValue\": ", separator, key);
    text_add_json(out, value);
    text_add(out, "}}");
}

static void add_number(struct text *out, const char *separator, const char *key, uint64_t value) {
    text_add(out, "%s{\"key\": \"%s\", \"value\": {\"intValue\": \"%" PRIu64 "\"}}", separator, key, value);
}

static void add_operation(const struct run *run, const struct critical_path *path, struct text *out) {
    const struct operation *operation = &load_history(run->load)->operations[path->index];
    add_number(out, "", "spacelike.index", path->index);
    if (path->work != NULL) {
        add_number(out, ", ", "spacelike.request", id_number(path->work->id));
    }
    add_number(out, ", ", "spacelike.sequence", operation->sequence);
    add_number(out, ", ", "spacelike.key", operation->key);
    add_number(out, ", ", "spacelike.attempts", operation->attempts);
    for (int part = 0; part < PART_COUNT; part++) {
        char key[48];
        snprintf(key, sizeof key, "spacelike.%s.ns", part_names[part]);
        add_number(out, ", ", key, (uint64_t)critical_path_time(path, (enum part)part));
    }
}

/* ---- Spans ---- */

/* The protocol has no times before 1970, but a skewed clock may show one. */
static uint64_t unix_ns(sim_time at) {
    return at < -(sim_time)epoch_ns ? 0 : epoch_ns + (uint64_t)at;
}

static uint64_t id_of(const struct trace *trace, uint32_t span) {
    uint64_t id = hash_mix(trace->id + span);
    return id != 0 ? id : 1; /* 0 is not a valid id */
}

static int kind_of(const struct span *span) {
    static const int kinds[] = {[SPAN_OF_PATH] = KIND_CLIENT,
                                [SPAN_OF_ENDPOINT] = KIND_SERVER,
                                [SPAN_OF_CONSUMER] = KIND_CONSUMER,
                                [SPAN_OF_STEP] = KIND_INTERNAL};
    return span->part == PART_SERVICE ? KIND_SERVER : span->part == PART_COUNT ? kinds[span->role] : KIND_INTERNAL;
}

static void add_span(const struct run *run, const struct trace *trace, uint32_t index, struct text *out) {
    const struct span *span = &trace->spans.items[index];
    text_add(out, "{\"traceId\": \"%016" PRIx64 "%016" PRIx64 "\", \"spanId\": \"%016" PRIx64 "\", ",
             run->trace_hash | 1, trace->id, id_of(trace, index));
    if (span->parent != UINT32_MAX) {
        text_add(out, "\"parentSpanId\": \"%016" PRIx64 "\", ", id_of(trace, span->parent));
    }
    text_add(out, "\"name\": ");
    text_add_json(out, span->name);
    text_add(out,
             ", \"kind\": %d, \"startTimeUnixNano\": \"%" PRIu64 "\", \"endTimeUnixNano\": \"%" PRIu64
             "\", \"attributes\": [",
             kind_of(span), unix_ns(span->from), unix_ns(span->until));
    if (index == 0) {
        add_operation(run, trace->path, out);
    } else {
        add_text(out, "", "spacelike.part", span_category(span));
        if (span->path != NULL) {
            add_text(out, ", ", "spacelike.path", span->path);
        }
        if (span->peer != NODE_NONE) {
            add_text(out, ", ", "spacelike.peer", cluster_name(run->cluster, span->peer));
        }
        if (span->side_call > 0) {
            add_number(out, ", ", "spacelike.side_call", span->side_call);
        }
    }
    text_add(out, "], \"status\": {");
    if (span->status == SPAN_OK) {
        text_add(out, "\"code\": %d", STATUS_OK);
    } else if (span->status != SPAN_OPEN && span->status != SPAN_REDIRECTED) {
        text_add(out, "\"code\": %d, \"message\": \"%s\"", STATUS_ERROR, span_status_names[span->status]);
    }
    text_add(out, "}}");
}

/* ---- Resources ---- */

/* A service is a system, or the clients of a workload. The caller adds its spans, and closes three lists. */
static void begin_resource(const struct run *run, node_id node, struct text *out) {
    const char *name = cluster_name(run->cluster, node);
    char service[128];
    snprintf(service, sizeof service, "%.*s", (int)strcspn(name, "/"), name);
    text_add(out, "{\"resource\": {\"attributes\": [");
    add_text(out, "", "service.name", service);
    add_text(out, ", ", "service.instance.id", name);
    text_add(out, "]}, \"scopeSpans\": [{\"scope\": {\"name\": \"spacelike\"}, \"spans\": [");
}

/* The spans of one node. Spans of all nodes arrive interleaved, but the file lists them by node. */
struct resource {
    struct text newest;
    struct stored_part {
        off_t at; /* offset in the scratch file */
        size_t length;
    } * parts; /* the earlier spans */
    uint32_t part_count;
};

struct writer {
    const struct run *run;
    struct impossible *impossible;
    struct output_stream *stream;
    struct text text;
    struct resource *resources; /* by node; only for trace_otlp */
    size_t held;                /* bytes in their texts */
    FILE *scratch;
    off_t stored; /* bytes in the scratch file */
};

/* The caller must free() the items of the trace's spans. */
static struct trace make_trace(const struct writer *writer, const struct critical_path *path) {
    struct trace trace = {path, spans_of(writer->run, path), sampling_id(writer->run, path->index)};
    if (writer->impossible != NULL) {
        clocks_apply(writer->run, &trace.spans);
        clocks_count(&trace.spans, writer->impossible);
    }
    return trace;
}

static void store_parts(struct writer *writer) {
    writer->scratch = writer->scratch != NULL ? writer->scratch : output_open_scratch(writer->stream);
    for (node_id node = 0; node < writer->run->scenario->endpoint_count; node++) {
        struct resource *resource = &writer->resources[node];
        size_t length = resource->newest.length;
        if (length == 0) {
            continue;
        }
        if (writer->scratch == NULL || fwrite(resource->newest.bytes, 1, length, writer->scratch) != length) {
            output_fail(writer->stream);
        }
        resource->parts = memory_grow(resource->parts, resource->part_count, sizeof *resource->parts);
        resource->parts[resource->part_count++] = (struct stored_part){writer->stored, length};
        writer->stored += (off_t)length;
        text_free(&resource->newest);
    }
    writer->held = 0;
}

static void sort_spans(void *context, const struct critical_path *path) {
    struct writer *writer = context;
    if (writer->stream->reason != 0) {
        return;
    }
    struct trace trace = make_trace(writer, path);
    for (uint32_t i = 0; i < trace.spans.count; i++) {
        struct resource *resource = &writer->resources[trace.spans.items[i].node];
        size_t before = resource->newest.length;
        text_add(&resource->newest, "%s\n      ", before > 0 || resource->part_count > 0 ? "," : "");
        add_span(writer->run, &trace, i, &resource->newest);
        writer->held += resource->newest.length - before;
    }
    free(trace.spans.items);
    if (writer->held > TRACE_HELD_BYTES) {
        store_parts(writer);
    }
}

static void write_text(struct writer *writer) {
    output_add(writer->stream, writer->text.bytes, writer->text.length);
    writer->text.length = 0;
}

static void write_spans(const struct writer *writer, const struct resource *resource) {
    for (uint32_t i = 0; i < resource->part_count && writer->stream->reason == 0; i++) {
        const struct stored_part *part = &resource->parts[i];
        char *bytes = memory_resize(NULL, part->length, 1);
        if (fseeko(writer->scratch, part->at, SEEK_SET) != 0 ||
            fread(bytes, 1, part->length, writer->scratch) != part->length) {
            output_fail(writer->stream);
        }
        output_add(writer->stream, bytes, part->length);
        free(bytes);
    }
    output_add(writer->stream, resource->newest.bytes, resource->newest.length);
}

void trace_otlp(const struct run *run, const struct choice *choice, struct impossible *impossible,
                struct output_stream *stream) {
    struct writer writer = {.run = run, .impossible = impossible, .stream = stream};
    const char *separator = "\n    ";
    writer.resources = memory_new(run->scenario->endpoint_count, sizeof *writer.resources);
    critical_paths_in_order(run, choice->indices, choice->count, choice->with_side_calls, sort_spans, &writer);
    text_add(&writer.text, "{\"resourceSpans\": [");
    for (node_id node = 0; node < run->scenario->endpoint_count; node++) {
        struct resource *resource = &writer.resources[node];
        if (resource->newest.length > 0 || resource->part_count > 0) {
            text_add(&writer.text, "%s", separator);
            begin_resource(run, node, &writer.text);
            write_text(&writer);
            write_spans(&writer, resource);
            text_add(&writer.text, "]}]}");
            separator = ",\n    ";
        }
        text_free(&resource->newest);
        free(resource->parts);
    }
    text_add(&writer.text, "]}\n");
    write_text(&writer);
    if (writer.scratch != NULL) {
        fclose(writer.scratch);
    }
    text_free(&writer.text);
    free(writer.resources);
}

/* ---- One object per line ---- */

/* Writes an operation's spans on one node as one line, or as several if the line would be too long. */
static void add_lines(const struct run *run, const struct trace *trace, node_id node, struct text *out) {
    struct text span = {0};
    size_t begin = SIZE_MAX; /* where the current line begins */
    for (uint32_t i = 0; i < trace->spans.count; i++) {
        if (trace->spans.items[i].node != node) {
            continue;
        }
        span.length = 0;
        add_span(run, trace, i, &span);
        bool is_full = begin != SIZE_MAX && out->length - begin + span.length > TRACE_LINE_BYTES;
        if (begin == SIZE_MAX || is_full) {
            text_add(out, "%s", is_full ? "]}]}]}\n" : "");
            begin = out->length;
            text_add(out, "{\"resourceSpans\": [");
            begin_resource(run, node, out);
        } else {
            text_add(out, ", ");
        }
        text_add_bytes(out, span.bytes, span.length);
    }
    text_add(out, "%s", begin != SIZE_MAX ? "]}]}]}\n" : "");
    text_free(&span);
}

/* The lowest node from `least` on that has a span; NODE_NONE: none. */
static node_id next_node(const struct spans *spans, node_id least) {
    node_id next = NODE_NONE;
    for (uint32_t i = 0; i < spans->count; i++) {
        next = spans->items[i].node >= least && spans->items[i].node < next ? spans->items[i].node : next;
    }
    return next;
}

static void write_lines(void *context, const struct critical_path *path) {
    struct writer *writer = context;
    struct trace trace = make_trace(writer, path);
    for (node_id node = next_node(&trace.spans, 0); node != NODE_NONE; node = next_node(&trace.spans, node + 1)) {
        add_lines(writer->run, &trace, node, &writer->text);
    }
    write_text(writer);
    free(trace.spans.items);
}

void trace_otlp_lines(const struct run *run, const struct choice *choice, struct impossible *impossible,
                      struct output_stream *stream) {
    struct writer writer = {.run = run, .impossible = impossible, .stream = stream};
    critical_paths_in_order(run, choice->indices, choice->count, choice->with_side_calls, write_lines, &writer);
    text_free(&writer.text);
}
