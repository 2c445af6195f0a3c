/* Invariants over probes. They are judged incrementally after each event, using only what models publish.
 *
 * Raft's five invariants (Ongaro and Ousterhout 2014, figure 3), usable by every replicated log that publishes the same
 * probes:
 *   election-safety        at most one leader in a term
 *   leader-append-only     a leader never removes or overwrites entries of its own log
 *   log-matching           entries of the same index and term in two logs: all entries up to there are the same
 *   leader-completeness    an entry committed in a term is in the log of every leader of a later term
 *   state-machine-safety   no two nodes apply different entries at the same index; none skips an index
 *
 * Two invariants of consensus on one value per slot, for protocols that decide slots in any order (Lamport, The
 * part-time parliament, 1998):
 *   agreement              a slot is decided for one value only
 *   validity               a slot is decided for a value that was proposed for it
 *
 * One invariant of all protocols that vote or promise:
 *   promises-kept          no promise or vote that a node has counted goes back, not even after a restart
 *
 * One invariant of locks, judged by the work that is done under them:
 *   mutual-exclusion       no two holders work on the same thing at the same time
 *
 * Each costs O(1) amortised per probe: a mirror of each node's log keeps a chain hash of every prefix, so that
 * comparing two logs up to an index is comparing two words. Logs are per system: indices of different systems are
 * unrelated.
 *
 * A node that takes, installs or recovers from a snapshot reports it (PROBE_SNAPSHOT), and its log counts as having all
 * entries that the snapshot covers. State-machine-safety then also requires that the snapshot covers the committed log,
 * and that the states of two nodes at the same index are equal. Log-matching also requires that the entries kept after
 * the snapshot continue its log. */
#ifndef SIM_CHECK_INVARIANT_INVARIANT_H
#define SIM_CHECK_INVARIANT_INVARIANT_H

#include "sim/base/arena.h"
#include "sim/check/verdict.h"

enum invariant_kind {
    INVARIANT_ELECTION_SAFETY,
    INVARIANT_LEADER_APPEND_ONLY,
    INVARIANT_LOG_MATCHING,
    INVARIANT_LEADER_COMPLETENESS,
    INVARIANT_STATE_MACHINE_SAFETY,
    INVARIANT_AGREEMENT,
    INVARIANT_VALIDITY,
    INVARIANT_MUTUAL_EXCLUSION,
    INVARIANT_PROMISES_KEPT,
    INVARIANT_COUNT
};

/* The probes that only promises-kept reads, as bits 1 << kind. */
enum { INVARIANT_PROMISE_PROBES = 1 << PROBE_PROMISE | 1 << PROBE_COUNT_PROMISE | 1 << PROBE_COUNT_VOTE };

struct invariants; /* all state is in the arena */

/* Creates the invariants for one system, with nodes `first` to `first + count - 1`. `name_of` returns a node's name for
 * violation details. */
struct invariants *invariants_new(struct arena *arena, node_id first, uint32_t count,
                                  const char *(*name_of)(const void *context, node_id node), const void *context);

/* Judges one probe. Probes of nodes outside the range are ignored. Returns the set (bits 1 << kind) of invariants that
 * this probe violates; only the first violation of each is reported and kept. */
uint32_t invariants_judge(struct invariants *invariants, const struct probe *probe);

/* Call it when a node crashes: it is no longer leader, and its log is what it publishes after its restart. */
void invariants_crashed(struct invariants *invariants, node_id node);

/* A digest for searches that try every order of events. Two executions with the same digest get the same verdicts,
 * whatever happens next. */
uint64_t invariants_digest(const struct invariants *invariants);

/* Frees the memory of past probes. After this, only invariants_result may be called. */
void invariants_finish(struct invariants *invariants);

struct check_result invariants_result(const struct invariants *invariants, enum invariant_kind kind);

/* The term of the entry that a node of the system has at an index; 0 if it has none. */
uint64_t invariants_term_at(const struct invariants *invariants, node_id node, uint64_t index);

#endif
