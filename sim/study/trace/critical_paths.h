/* The critical paths of chosen operations. To find them, the run is repeated with a recorder, which forgets steps that
 * cannot have caused any chosen operation. So a run itself records nothing, and paths can still be requested
 * afterwards. */
#ifndef SIM_STUDY_TRACE_CRITICAL_PATHS_H
#define SIM_STUDY_TRACE_CRITICAL_PATHS_H

#include "sim/study/run/run.h"
#include "sim/study/trace/side_calls.h"

struct critical_path {
    uint32_t index; /* in the history */
    struct path_segments segments;
    struct side_calls side_calls; /* only if `with_side_calls` asks for them */
};

struct critical_paths {
    struct critical_path *items; /* by index */
    uint32_t count;
};

/* `run` has been concluded. `indices`: ascending, each once, of operations that have ended; the run goes on only until
 * the last of them has. Free with critical_paths_free. */
struct critical_paths critical_paths_of(const struct run *run, const uint32_t *indices, uint32_t count);
void critical_paths_free(struct critical_paths *paths);
/* The same for many operations, in the order of their ends: each path is freed when `visit` returns. */
void critical_paths_each(const struct run *run, const uint32_t *indices, uint32_t count, bool with_side_calls,
                         void (*visit)(void *context, const struct critical_path *path), void *context);
/* Like critical_paths_each, but in the order of `indices`: a path is kept until the operations before it have ended. */
void critical_paths_in_order(const struct run *run, const uint32_t *indices, uint32_t count, bool with_side_calls,
                             void (*visit)(void *context, const struct critical_path *path), void *context);

sim_time critical_path_time(const struct critical_path *path, enum part part); /* the sum of these segments */

#endif
