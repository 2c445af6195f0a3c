/* Whether a caller is served once it has settled after a loss. It tries the nodes that its route and its retries reach,
 * in the order of sim/caller, and each of those needs its own dependencies. Only for this folder. */
#ifndef SIM_ANALYSIS_SURVIVAL_CALLS_H
#define SIM_ANALYSIS_SURVIVAL_CALLS_H

#include "sim/analysis/survival/needs.h"

/* A client, or a node that calls a dependency. */
struct planned_call {
    const struct call_policy *policy; /* NULL: it finds any node that serves */
    uint32_t system;
    enum survival_request request;
    uint32_t place; /* of the caller; may be CONFIG_NO_REGION */
    uint32_t first; /* the node at which its route begins */
};

/* A node that has served a call, and how. */
struct server {
    const struct system_plan *plan;
    const struct way *way;
    uint32_t node;
    bool is_replaceable; /* if it is lost, the caller goes to its neighbours without using up an attempt */
};

enum { MOST_SERVERS = 32 };

struct call_outcome {
    struct server servers[MOST_SERVERS]; /* if the call is served: its own, then those of its dependencies */
    uint32_t count;
    const struct system_config *blamed; /* otherwise: the innermost system that lacks nodes */
};

/* Sets `call->first` for the caller with this number. Returns at how many nodes from there on its requests begin. */
uint32_t calls_find_first(const struct scenario *scenario, struct planned_call *call, uint32_t index);
bool calls_learn(const struct scenario *scenario, const struct planned_call *call); /* then `first` does not matter */
bool calls_skip_lost_nodes(const struct scenario *scenario,
                           const struct planned_call *call); /* once they have settled */

bool calls_are_served(struct needs *needs, const struct planned_call *call, struct call_outcome *outcome);

#endif
