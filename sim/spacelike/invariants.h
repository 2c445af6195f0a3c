/* A model's own invariants, and the rare states that a hunt must reach. */
#ifndef SPACELIKE_INVARIANTS_H
#define SPACELIKE_INVARIANTS_H

#include "../spacelike.h"

#ifdef __cplusplus
extern "C" {
#endif

struct observer; /* sees all nodes of one system, and cannot change them */

/* An invariant is a check like those of Spacelike: "expect" and claims can name it. If no claim does, it must hold in
 * every run, whatever the faults are.
 *
 * `check` runs after each step of a node, once for each key of that step: the key of its request, the KEY_FIELDs of its
 * message, and those of the entries whose timers have fired. After a step without a key, such as a restart, it runs for
 * all keys that steps have had so far. It first runs when all nodes of the system have started. If it never asks for
 * the state of a node that is up, it has had no chance to fail, and is inconclusive. */
struct model_invariant {
    const char *name;                                  /* "one-value-per-ballot" */
    void (*check)(struct observer *all, uint64_t key); /* NULL: only node_violate reports it */
    const char *meaning;                               /* a sentence without its full stop; may be NULL */
    bool ignores_key;                                  /* it runs once after each step, with the key 0 */
    bool runs_after_crash;                             /* a crash counts as a step without a key */
    /* It runs only once, for all keys: at the end of a run whose faults ended at least 3.5 s earlier. A node that a
     * fault still harms then counts as down. So it can say what holds in the end. */
    bool runs_at_end;
    size_t memory_bytes; /* for observer_memory; at most 64 KiB */
};

size_t observer_count(const struct observer *all);                    /* number of nodes */
const void *observer_state(const struct observer *all, size_t index); /* NULL: this node is down */
const char *observer_name(const struct observer *all, size_t index);  /* "store/2" */
const void *observer_params(const struct observer *all);
/* The invariant's own memory for this key, which begins as zeros and survives crashes. Keep no pointers and no times in
 * it: `explore` compares its bytes. */
void *observer_memory(struct observer *all);
/* Says what is wrong, as printf would. Only the first violation of each invariant is kept. */
void observer_violate(struct observer *all, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* The same from a handler, for an invariant of the model's table. */
void node_violate(struct node *node, const char *invariant, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* The node is in one of the model's `rare_states`. A hunt says which of them no run has reached. */
void node_reached(struct node *node, const char *state);

#ifdef __cplusplus
}
#endif

#endif
