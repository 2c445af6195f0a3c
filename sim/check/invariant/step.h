/* Rules about single steps, judged from probes. An invariant fails when the harm is done, which may need rare luck. A
 * specification forbids the step that can lead there.
 *
 *   raft-steps    the guards of Ongaro's raft.tla, and the rules of the dissertation for changes of membership
 *   paxos-steps   the guards of Lamport's Paxos.tla, with flexible quorums
 *   lease-reads   a read under a lease misses no write, and no other leader can have been elected
 *   ring-steps    while a ring changes, nodes keep in step, hand all keys over, and wait for no more than they must
 *   changes-end   a change of members ends; it is judged when the run is over (sim/check/progress/changes.h)
 *
 * The specifications have no disks. Here, a vote, entry, promise or acceptance counts for others once it is durable.
 * The rules of Raft judge a system that publishes PROBE_VOTERS, and those of Paxos one that publishes PROBE_QUORUMS. */
#ifndef SIM_CHECK_INVARIANT_STEP_H
#define SIM_CHECK_INVARIANT_STEP_H

#include "sim/check/invariant/invariant.h"

/* The numbers follow those of the invariants, so that one set of bits can hold both. */
enum step_check {
    STEP_CHECK_RAFT = INVARIANT_COUNT,
    STEP_CHECK_PAXOS,
    STEP_CHECK_LEASE,
    STEP_CHECK_RING,
    STEP_CHECK_CHANGE,
    STEP_CHECK_END
};
enum { STEP_CHECKS = 1 << STEP_CHECK_RAFT | 1 << STEP_CHECK_PAXOS | 1 << STEP_CHECK_LEASE };
enum { STEP_CHECKS_OF_CHANGES = 1 << STEP_CHECK_RING | 1 << STEP_CHECK_CHANGE }; /* idle unless members change */

enum { STEP_MOST_NODES = 64 }; /* a larger system is not judged, because probes name nodes by the bits of one word */

struct step_rule {
    const char *name; /* the action of the specification, and its guard: "AdvanceCommitIndex.term" */
    enum step_check check;
    const char *source; /* paper and section */
    const char *words;  /* a sentence without its capital and full stop */
};

extern const struct step_rule step_rules[]; /* ends with a NULL name */

/* Switches the rules on, before the first probe. `waived` names rules to leave out, separated by spaces; NULL: none. */
void steps_begin(struct invariants *invariants, const char *waived);

/* Call it for each probe of the system, before invariants_judge. It does nothing unless the rules are on. */
void steps_judge(struct invariants *invariants, const struct probe *probe);

/* The first illegal step. The first line of its detail says what the node did; the rule and the facts follow. */
struct check_result steps_result(const struct invariants *invariants, enum step_check check);

#endif
