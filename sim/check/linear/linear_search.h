/* The search for a linearization of one key, resumable after any number of steps.
 *
 * Wing and Gong's depth-first search with Lowe's list and cache of configurations (Lowe 2017), and five rules that keep
 * it small. Each is sound and complete; the proofs are beside the code.
 *   1. A step that keeps the value is placed as soon as it fits.
 *   2. A pending operation is used only just before a step that does not fit without it.
 *   3. The value is not replaced permanently while a step that needs it is still to come.
 *   4. When nothing needs the value any more, a write whose readers are all open is placed at once with its readers.
 *   5. A list's contents reveal the one chain of pending appends that led to it, so no other is tried. */
#ifndef SIM_CHECK_LINEAR_LINEAR_SEARCH_H
#define SIM_CHECK_LINEAR_LINEAR_SEARCH_H

#include "sim/check/linear/linear_plan.h"
#include "sim/check/linear/linear_seen.h"

enum linear_answer { LINEAR_RUNNING, LINEAR_FOUND, LINEAR_REFUTED, LINEAR_FULL };

enum { LINEAR_PENDING_BIT = 1 << 30 }; /* marks an index into the plan's pending operations */

struct linear_place {
    uint32_t what;              /* index of a step, or of a pending operation with LINEAR_PENDING_BIT */
    uint32_t class;             /* for pending operations */
    uint32_t passed;            /* completions passed before it was placed */
    struct linear_value before; /* value before it */
};

/* Pending operations of some classes, in order, and then a step. */
struct linear_move {
    uint32_t step;
    uint32_t first_class, class_count; /* range in `chains` */
};

struct linear_frame {
    uint32_t placed; /* length of `order` in this configuration */
    uint32_t first_move, next_move;
    uint32_t first_chain;
    uint32_t chain_length; /* length of the chains to try next; 0: none tried yet */
    bool goes_deeper;      /* chains of that length or longer may exist */
};

struct linear_search {
    struct linear_plan plan;
    struct linear_seen seen;
    uint32_t *next, *previous;  /* unplaced steps by invocation, a ring through index step_count */
    bool *is_placed;            /* by step */
    uint32_t passed;            /* number of completions before the first completion of an unplaced step */
    uint64_t *open;             /* slots of placed steps that are open */
    uint64_t *used;             /* pending operations used */
    struct linear_value value;  /* current value of the register */
    uint32_t avoiding;          /* unplaced steps that avoid a value */
    struct linear_place *order; /* the linearization so far */
    uint32_t placed;
    struct linear_frame *frames;
    uint32_t depth;
    struct linear_move *moves;
    uint32_t move_count, move_capacity;
    uint32_t *chains;
    uint32_t chain_count, chain_capacity;
    uint32_t *chain;       /* classes of the chain being built, the last one first */
    int64_t *goals;        /* the value that each operation of the chain must make */
    bool has_origin;       /* a list's chain was found, whether or not it begins at the current value */
    uint32_t furthest;     /* largest `passed` of any configuration */
    uint64_t steps, limit; /* steps done so far, and the step count at which to pause */
    bool is_out_of_memory;
};

/* See linear_plan_build. NULL when memory is exhausted. */
struct linear_search *linear_search_new(const struct history *history, const uint32_t *operations, uint32_t count,
                                        const bool *relaxed, int64_t initial);

/* Continues for about `max_steps` more steps (at least one), or until it has a verdict. `max_bytes` bounds the memory
 * for seen configurations of this search. */
enum linear_answer linear_search_advance(struct linear_search *search, uint64_t max_steps, size_t max_bytes);
void linear_search_free(struct linear_search *search);

/* ---- Shared by the search and its moves ---------------------------------------------------------------------- */

static inline bool linear_fits(const struct linear_step *step, int64_t value) {
    return step->need == NEED_NOTHING || (step->needs.value == value) == (step->need == NEED_EQUAL);
}

enum linear_moves_answer { MOVES_FOUND, MOVES_NONE, MOVES_PAUSED };

/* Adds the frame's next moves to the list of moves: first those without pending operations, then those with chains of
 * length one, two, and so on. Returns MOVES_PAUSED if the step limit is reached first, or if memory is exhausted.
 * Calling again with a higher limit restarts the same chains from scratch. */
enum linear_moves_answer linear_moves_find(struct linear_search *search, struct linear_frame *frame);

/* Whether a step still to come needs the value, and no operation could restore it once it is replaced. */
bool linear_is_bound(const struct linear_search *search, struct linear_value value);

/* Whether the class's next operation may take effect now. */
bool linear_is_available(const struct linear_search *search, const struct linear_class *class);

#endif
