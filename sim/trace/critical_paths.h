/* The critical paths of chosen operations. To find them, the run is repeated with a recorder, which forgets steps that
 * cannot have caused any chosen operation. So the original run records nothing, yet paths can be requested
 * afterwards. */
#ifndef SIM_EXPORT_TRACE_CRITICAL_PATHS_H
#define SIM_EXPORT_TRACE_CRITICAL_PATHS_H

#include "sim/run/run.h"
#include "sim/trace/side_calls.h"

struct request_work; /* see additions.h */

struct critical_path {
    uint32_t index; /* in the history */
    struct path_segments segments;
    struct side_calls side_calls; /* only if `with_side_calls` asks for them */
    struct request_work *work;    /* of a request to services, in a run that has kept their steps; otherwise NULL */
};

struct critical_paths {
    struct critical_path *items; /* by index */
    uint32_t count;
};

/* `run` must be concluded. `indices` must be ascending and distinct, and name operations that have ended. The repeated
 * run stops when the last of them ends. Free with critical_paths_free. */
struct critical_paths critical_paths_of(const struct run *run, const uint32_t *indices, uint32_t count);
/* The same for a run whose faults were cancelled before its first event. */
struct critical_paths critical_paths_of_control(const struct run *control, const uint32_t *indices, uint32_t count);
void critical_paths_free(struct critical_paths *paths);
/* Like critical_paths_of, for many operations. Visits the paths in the order in which they end, and frees each when
 * `visit` returns. */
void critical_paths_each(const struct run *run, const uint32_t *indices, uint32_t count, bool with_side_calls,
                         void (*visit)(void *context, const struct critical_path *path), void *context);
/* Like critical_paths_each, but in the order of `indices`: a path is kept until the operations before it have ended. */
void critical_paths_in_order(const struct run *run, const uint32_t *indices, uint32_t count, bool with_side_calls,
                             void (*visit)(void *context, const struct critical_path *path), void *context);

/* Total time of the segments of this part. */
sim_time critical_path_time(const struct critical_path *path, enum part part);

#endif
