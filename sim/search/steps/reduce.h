/* Turns a failure into a short script.
 *
 * The run is replayed as steps. Then steps are removed as long as the same check is violated: halves first, then
 * single ones (Zeller's delta debugging), and with each one those that become impossible. A step whose message is gone
 * may take another one of its kind, as in Scott and others, Minimizing Faulty Executions of Distributed Systems, NSDI
 * 2016. Nodes, syncs and the details of requests go in the same way. The result depends only on the scenario. */
#ifndef SIM_SEARCH_STEPS_REDUCE_H
#define SIM_SEARCH_STEPS_REDUCE_H

#include "sim/search/steps/trace.h"

enum reduce_outcome {
    REDUCE_WRITTEN,
    REDUCE_NO_FAILURE,
    REDUCE_UNKNOWN,     /* the first run was stopped */
    REDUCE_UNMET_LINE,  /* a script fails only by an expected or denied line */
    REDUCE_NOT_SAFETY,  /* no check of safety fails, but something that is about time or about the end of the run */
    REDUCE_NEEDS_TIMES, /* the steps fail only at their original times */
    REDUCE_NOT_REPLAYED /* not even then */
};

struct reduce_options {
    uint64_t most_replays;
    void (*progress)(uint64_t replays, uint32_t steps); /* NULL: no callback */
};

struct reduce_result {
    enum reduce_outcome outcome;
    char check[64];
    struct text script;     /* the file, with REDUCE_WRITTEN; or the unmet line. Free it with text_free */
    uint32_t before, after; /* steps */
    uint64_t replays;
    bool ran_out; /* of replays, or it was stopped */
};

/* Both end early if the work is stopped (sim/host/stop.h). They then give a script only if it is short already. */
struct reduce_result reduce_failure(const struct scenario *scenario, const struct reduce_options *options);
/* The same for steps that violate `check` in this scenario. */
struct reduce_result reduce_trace(const struct scenario *scenario, const struct step_trace *trace, const char *check,
                                  const struct reduce_options *options);

#endif
