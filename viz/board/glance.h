/* A glance at a run at one moment: the calls of the second before it, and the state of each system. The run may still
 * be going on. */
#ifndef VIZ_BOARD_GLANCE_H
#define VIZ_BOARD_GLANCE_H

#include "viz/run/readings.h"

enum node_state { NODE_IS_UP, NODE_IS_LEADER, NODE_IS_SLOW, NODE_IS_CUT, NODE_IS_PAUSED, NODE_IS_DOWN };

struct glance_system {
    const struct architecture_part *part;
    uint32_t working;                     /* nodes that are neither down nor paused */
    const struct fault_occurrence *fault; /* the active one that matters most; NULL: none */
    node_id leader;                       /* NODE_NONE: none */
    bool lacks_leader;                    /* it has had one, or should by now */
    double asked, failed, waiting;        /* calls to it: per second, the share that fails, and those still open */
    bool has_waiting;                     /* they take longer than a second */
    double without_thread;                /* requests that wait for a thread of a service */
    uint32_t consumer;                    /* the first service that consumes from it; UINT32_MAX: none */
    double backlog, backlog_before;       /* of its topics and lists: now, and at the beginning of that second */
    sim_time backlog_since;               /* when the backlog was last small */
    bool has_backlog;                     /* consumers are at least half a second behind */
};

struct glance {
    const struct run *run;
    sim_time at;
    struct architecture *architecture;
    uint32_t first_system; /* among its parts */
    struct glance_system *systems;
    uint8_t *nodes; /* enum node_state */
};

/* There must be at least two readings. */
struct glance glance_at(const struct run *run, const struct readings *readings, sim_time at);
void glance_free(struct glance *glance);

#endif
