/* What extensions add to the critical path of an operation: the work that it caused in services. See
 * sim/base/extensions.h. A path holds the work of one extension, so the core only asks the first row. */
#ifndef SIM_TRACE_ADDITIONS_H
#define SIM_TRACE_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/trace/spans.h"

struct work_index;

struct trace_addition {
    struct work_index *(*make_index)(const struct run *run); /* NULL: the run has recorded no work */
    /* The work of an operation, by its index in the history; NULL: it has none. free() the items of `waits`. */
    struct request_work *(*find_work)(const struct work_index *index, uint32_t operation, struct known_waits *waits);
    void (*add_spans)(const struct run *run, const struct request_work *work, struct spans *spans);
    void (*free_work)(struct request_work *work);
    void (*free_index)(struct work_index *index);
};
extern const struct trace_addition *const trace_additions[];

#endif
