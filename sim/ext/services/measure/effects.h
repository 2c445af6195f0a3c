/* The outcomes of the requests of a design, from its journal and the final state: which effects they had, and whether
 * some of their work is still under way. The number of a change is its index in the journal here, plus 1. */
#ifndef SIM_MEASURE_DESIGNS_EFFECTS_H
#define SIM_MEASURE_DESIGNS_EFFECTS_H

#include "sim/ext/services/design/journal.h"
#include "sim/ext/services/measure/request_start.h"

enum change_fate {
    FATE_NONE,    /* it was not applied */
    FATE_APPLIED, /* and not undone, as far as the final state shows */
    FATE_UNDONE,  /* it was applied, and then lost in a fault */
    FATE_UNKNOWN
};

/* What one request did to one table. A batch's effects count for each of its members. */
struct request_effects {
    uint64_t id;
    int64_t least, most; /* bounds on the number of its effects; they differ if some fates are unknown */
    sim_time started;    /* when the request began */
    sim_time first;      /* time of its first effect; SIM_NEVER: none */
    uint32_t changes[2]; /* numbers of its first two changes that were applied, even if undone later; 0: none */
};

/* The effects on one table. Stored on the C heap. */
struct effects {
    struct request_effects *requests; /* those that tried to change the table, ascending by id */
    uint32_t request_count;
    uint32_t *changes; /* numbers of the table's changes, ascending by key and then by the time they were applied */
    uint8_t *fates;    /* enum change_fate, parallel to `changes` */
    /* Also parallel: the effects that a change adds if it is applied. They are negative if it takes back an earlier
     * change of its request and key. */
    int32_t *weights;
    uint32_t change_count;
    uint64_t *pending; /* ids, ascending, whose work can still reach the table at the end of the run */
    uint32_t pending_count;
};

/* A request that a check judges: a client's operation, a tick, or a call between services. */
struct judged_request {
    uint64_t id, key;
    sim_time started, ended;
    bool is_owed; /* it is a tick, or was answered `ok`, so it should have its effect */
    bool is_ok;
};

struct effects effects_make(const struct measures *measures, uint32_t table);
void effects_release(struct effects *effects);
const struct effects *measures_effects(const struct measures *measures, uint32_t table); /* computed on first use */
const struct request_effects *effects_of(const struct effects *effects, uint64_t id);    /* NULL: none */
bool effects_are_pending(const struct effects *effects, uint64_t id);
/* If `changes[index]` is a committed write that replaced another request's change, newer than what it had read: the
 * number of that change. Otherwise 0. */
uint32_t effects_overwritten(const struct journal *journal, const struct effects *effects, uint32_t index);

/* By handler: whether the choice includes it; free() the result. */
bool *requests_handlers(const struct service_design *design, struct endpoint_choice choice);
/* By workload: whether it calls one of these handlers; free() the result. NULL: none does. */
bool *requests_workloads(const struct measures *measures, const bool *handlers);
/* The judged requests to an endpoint, ascending by id, each once; free() the result. */
struct judged_request *requests_of(const struct measures *measures, struct endpoint_choice choice, uint32_t *count);
/* Its operations. If workloads call it, they are those of the history. Otherwise there is one for each of its tasks,
 * with the task's node as `process`. In both, `value` is the request's id. free() `operations`. */
struct history requests_history(const struct measures *measures, struct endpoint_choice choice);
struct history requests_on_judged_keys(const struct measures *measures, struct endpoint_choice choice); /* only these */

#endif
