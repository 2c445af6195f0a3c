/* What the systems of a scenario need in order to serve, as their models tell it (struct survival_plan), and which of
 * their nodes are thought to be lost. Only for sim/analysis. */
#ifndef SIM_ANALYSIS_SURVIVAL_NEEDS_H
#define SIM_ANALYSIS_SURVIVAL_NEEDS_H

#include "sim/scenario/scenario.h"

enum { SURVIVAL_REQUESTS = SURVIVAL_WRITE + 1 };

/* `least` of `count` nodes, which begin at `first` among the plan's members. */
struct threshold {
    uint32_t first, count, least;
};

struct used_system {
    uint32_t use;
    enum survival_request request;
};

struct way {
    bool *is_at; /* by the system's nodes; NULL: all */
    struct threshold *needs;
    struct used_system *uses;
    uint32_t need_count, use_count;
    uint64_t judged_loss; /* the number of the loss for which `has_nodes` holds */
    bool has_nodes;
};

struct system_plan {
    const struct system_config *system; /* NULL: not collected yet */
    bool is_told; /* otherwise the ways are the best case: what they do not survive is fatal, but more may be */
    struct way *ways;
    struct threshold *risks;
    node_id *members;
    uint32_t way_count, risk_count, member_count;
};

struct needs {
    const struct scenario *scenario;
    struct system_plan *plans; /* by system and request */
    bool *is_lost;             /* by node */
    node_id *lost;             /* in the order of their loss */
    uint32_t lost_count;
    bool loses_zones; /* the lost places are zones, also if one is all that its region has */
    uint64_t loss;    /* a number that changes with the lost nodes */
    /* Whether a last attempt is in time can depend on luck. Usually, backoffs have their mean length, and the nearest
     * node takes over. With bad luck, they are long, and the farthest one does. */
    bool is_unlucky, can_luck_matter;
};

struct needs *needs_new(const struct scenario *scenario);
void needs_free(struct needs *needs);

/* Asks the model when it is first called. */
struct system_plan *needs_plan(struct needs *needs, uint32_t system, enum survival_request request);
/* The dependency that this node of the system calls, and the request that it really sends. */
const struct use_config *needs_use(const struct system_config *system, uint32_t node, struct used_system *used);

/* Such a node stands for a library within the clients, and is never lost. */
bool needs_is_client(const struct scenario *scenario, node_id node);
void needs_lose(struct needs *needs, node_id node); /* it may be lost already */
void needs_lose_place(struct needs *needs, uint32_t place);
void needs_restore(struct needs *needs, uint32_t lost_count); /* all but the nodes that were lost first */

uint32_t needs_count_up(const struct needs *needs, const struct system_plan *plan, struct threshold threshold);
bool needs_has_nodes(const struct needs *needs, const struct system_plan *plan, struct way *way);

uint32_t needs_place_of(const struct system_config *system, uint32_t node); /* or CONFIG_NO_REGION */

#endif
