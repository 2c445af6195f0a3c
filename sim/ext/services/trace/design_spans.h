/* The spans of a request to a design: its handlers and their steps, also those of consumers and in the background. */
#ifndef SIM_EXT_SERVICES_TRACE_DESIGN_SPANS_H
#define SIM_EXT_SERVICES_TRACE_DESIGN_SPANS_H

#include "sim/ext/services/report/request_work.h"
#include "sim/trace/spans.h"

/* Adds the work to the spans of its critical path. Each of these moves into the step during which it happened. */
void design_spans_add(const struct run *run, const struct request_work *work, struct spans *spans);

#endif
