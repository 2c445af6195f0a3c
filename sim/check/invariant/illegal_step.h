/* The first illegal step of a check, in its parts. The detail of the check's result has the same words as one text. */
#ifndef SIM_CHECK_INVARIANT_ILLEGAL_STEP_H
#define SIM_CHECK_INVARIANT_ILLEGAL_STEP_H

#include "sim/check/invariant/step.h"

enum { ILLEGAL_STEP_FACTS = 6, ILLEGAL_STEP_BYTES = 240 };

/* A sentence without its full stop. */
struct step_sentence {
    sim_time at; /* -1: it tells of a state, not of an event */
    char text[ILLEGAL_STEP_BYTES];
};

/* The entries of logs that a rule compares, and the lease that it is about. */
struct step_evidence {
    struct compared_entry {
        node_id node; /* NODE_NONE: the entries of all nodes at this index */
        uint64_t index;
    } entries[2];
    uint32_t entry_count;
    bool has_durable;
    uint64_t durable;     /* the nodes that have the first entry on disk, as bits */
    sim_time lease_ended; /* 0: no lease has ended */
};

struct illegal_step {
    const struct step_rule *rule;
    const char *danger; /* what can follow from such a step: a sentence without its full stop */
    node_id node;       /* that took it */
    node_id culprit;    /* whose state makes it wrong; mostly the same node. NODE_NONE: the rule cannot tell */
    struct step_sentence deed, facts[ILLEGAL_STEP_FACTS];
    uint32_t fact_count;
    struct step_evidence evidence;
};

const struct illegal_step *steps_illegal(const struct invariants *invariants, enum step_check check); /* NULL: none */
/* The same, but the check forgets it, and so finds the next one. Only for a run that gives no verdict. */
const struct illegal_step *steps_take_illegal(struct invariants *invariants, enum step_check check);

/* What the second event in the counterexample of an invariant is: "decides another value for that slot". NULL: none. */
const char *invariants_earlier_words(const struct invariants *invariants, enum invariant_kind kind);

#endif
