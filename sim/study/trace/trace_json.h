/* Traces in the formats of other tools. Each function repeats the run, and writes the chosen operations as they end, so
 * that the traces need not fit into memory. */
#ifndef SIM_STUDY_TRACE_TRACE_JSON_H
#define SIM_STUDY_TRACE_TRACE_JSON_H

#include "sim/study/run/output.h"
#include "sim/study/trace/choose.h"
#include "sim/study/trace/clocks.h"

/* OTLP's JSON (OpenTelemetry's protocol), with a trace for each operation and a resource for each node: for Jaeger,
 * Tempo or a collector. With `impossible`, the times are those of the nodes' own clocks, and spans that look
 * impossible are counted there; NULL: true times. Beyond TRACE_HELD_BYTES, spans wait in a scratch file until the
 * spans of the nodes before theirs are written. */
enum { TRACE_HELD_BYTES = 8 << 20 };
void trace_otlp(const struct run *run, const struct choice *choice, struct impossible *impossible,
                struct output_stream *stream);

/* The same with an object on each line, as OpenTelemetry's collector reads files (specification,
 * protocol/file-exporter). By default, it cuts lines at 1 MiB (`max_log_size`). */
enum { TRACE_LINE_BYTES = 1000000 };
void trace_otlp_lines(const struct run *run, const struct choice *choice, struct impossible *impossible,
                      struct output_stream *stream);

/* Chrome's trace events, with a process for each operation and a thread for each node: for Perfetto (ui.perfetto.dev)
 * and Chrome. */
void trace_events(const struct run *run, const struct choice *choice, struct output_stream *stream);

#endif
