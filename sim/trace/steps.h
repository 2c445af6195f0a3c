/* Records the cause of each step during a run.
 *
 * A step is an event, or the part of an event in which a machine resumes waiting work. Each step records the next
 * sequence number at its beginning, so an event's own sequence number shows which step scheduled it. Steps have names
 * from 1 on, in the order in which they happen; the oldest can be forgotten. */
#ifndef SIM_EXPORT_TRACE_STEPS_H
#define SIM_EXPORT_TRACE_STEPS_H

#include "sim/machine/cluster.h"

typedef uint64_t step_name; /* 0: unknown */

struct step {
    uint64_t first;    /* the next sequence number when it began */
    uint64_t sequence; /* of its event */
    sim_time at;
    struct event_summary account; /* of its event */
    enum wait_kind held;          /* the waiting work that continues here; WAIT_NONE: the event itself */
    step_name since;              /* for waiting work: the step in which it began to wait */
    step_name before;             /* the previous step at the same node */
    node_id asked;                /* the node that a request was sent to; NODE_NONE: no request */
    node_id in_new_role;          /* a node that became leader, follower or candidate; NODE_NONE: none */
    bool has_written;             /* the node has written to its disk */
    bool is_invocation;           /* a client invoked an operation, so no earlier step can be its cause */
    bool is_lost;                 /* its message was stopped on arrival */
    const char *reason;           /* what node_wait_ends has said without a request; or NULL */
};

/* A call of node_wait_ends for a request. */
struct step_note {
    step_name step;
    node_id from;
    uint64_t call;
    const char *reason;
};

struct steps;

/* Records steps from now on. The cluster's world must have no other watcher. Calls `ended` after each event. */
struct steps *steps_new(struct cluster *cluster, void (*ended)(void *context), void *context);
void steps_free(struct steps *steps);

step_name steps_last(const struct steps *steps); /* the newest one */
/* Returns a step, which must not have been forgotten. The pointer is valid until the next step. */
const struct step *steps_at(const struct steps *steps, step_name name);
bool steps_has(const struct steps *steps, step_name name);
/* The notes from this step on, oldest first. They are valid until the next one. */
const struct step_note *steps_notes(const struct steps *steps, step_name from, uint32_t *count);
void steps_note_invocation(struct steps *steps); /* in the newest step */
void steps_forget(struct steps *steps, step_name before);

/* Whether both steps are message events with the same sender and receiver. A message that passes through ports causes
 * several such events. */
bool steps_are_same_route(const struct step *one, const struct step *other);

/* The step that scheduled this step's event. */
step_name steps_scheduler(const struct steps *steps, const struct step *step);

#endif
