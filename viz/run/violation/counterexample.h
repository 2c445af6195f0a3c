/* What pictures tell of a run's violation. It comes from the checker's own counterexample: the nodes, operations
 * and facts that its result names. If a broken rule leads to that harm, they tell of the step that breaks it. */
#ifndef VIZ_RUN_COUNTEREXAMPLE_H
#define VIZ_RUN_COUNTEREXAMPLE_H

#include "sim/check/invariant/illegal_step.h"
#include "sim/report/story/story.h"
#include "sim/run/words/phrase.h"
#include "viz/run/replay/tracer.h"

enum { COUNTEREXAMPLE_STATES = 6 };

struct counterexample {
    const struct run_check *check;
    struct check_result result; /* of that check, at its earliest violation */
    sim_time at;                /* of the wrong step; or else of the harm */
    bool is_of_step;
    struct phrase headline, explanation, rule;   /* the explanation may be "" */
    node_id node;                                /* that took the wrong step, or gave the wrong reply; or NODE_NONE */
    node_id culprit;                             /* that has broken a rule; NODE_NONE: no rule names one */
    struct phrase states[COUNTEREXAMPLE_STATES]; /* of `culprit`, or else of `node`; the first says most */
    uint32_t state_count;
    struct step_evidence evidence;
    const struct operation *page; /* of a feed: the load that is wrong; or NULL */
    bool has_message;
    struct message_transit message; /* that `node` was handling */
    struct story_line step;         /* the wrong step, with its messages; without a text if none is known */
    node_id step_node;              /* of a feed, whose step is earlier than `at`: the node that took it */
    struct story story;             /* what led to it, and its harm; empty: the usual story of the run says more */
};

/* Of the first violation that the scenario does not expect, or else of the first one. NULL: there is none, or the run
 * is of services, whose requests have a story of their own. It may repeat the run several times. free() the result. */
struct counterexample *counterexample_of(const struct run *run);
bool counterexample_has_story(const struct run *run); /* it is quick */
bool counterexample_is_told_by(const struct counterexample *it, const struct story_line *line);

void counterexample_add_cause(struct counterexample *it, sim_time at, struct phrase words);

/* Adds the message, if it has none so far. The slice includes the moment of the violation. */
void counterexample_find_message(struct counterexample *it, const struct trace_slice *slice);

#endif
