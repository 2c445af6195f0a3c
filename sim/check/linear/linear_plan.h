/* What each operation of one key needs and produces: the form in which the search sees a history.
 *
 * An operation with a known result is a step, and has a precondition and an effect. It needs a specific value (a read,
 * a successful cas, an increment, an append), avoids a specific value (a failed cas), or has no precondition (a write).
 * It either keeps the value or makes a specific new one. A write, cas, increment or append that has no result and may
 * still happen is `pending`. */
#ifndef SIM_CHECK_LINEAR_LINEAR_PLAN_H
#define SIM_CHECK_LINEAR_LINEAR_PLAN_H

#include "sim/load/history.h"

enum { VALUE_DULL = -1 }; /* the number for any value that no operation on the key needs, avoids or expects */

enum linear_need { NEED_NOTHING, NEED_EQUAL, NEED_OTHER };

/* A value of the register, with its number among the key's interesting values. */
struct linear_value {
    int64_t value;
    int32_t number;
};

/* A completed operation. */
struct linear_step {
    uint32_t operation; /* index in the history */
    enum linear_need need;
    struct linear_value needs, makes; /* `makes` is valid only if the step changes the value */
    bool keeps;
    uint32_t opens;  /* number of completions before its invocation; it can be placed after all of them */
    uint32_t closes; /* its position in the order of completions */
    uint32_t slot;   /* bit that represents it while it is open; reused by later operations */
};

/* An operation that may take effect at any time after its invocation, or never. */
struct linear_pending {
    uint32_t operation;
    uint32_t opens;
};

/* Pending operations with the same effect. Whichever of them takes effect, the one invoked first can stand in for it,
 * because it is available whenever the others are: so they are used in the order of invocation. */
struct linear_class {
    enum operation_kind kind;
    int64_t value;
    struct linear_value makes;    /* for writes and cas */
    struct linear_value expected; /* for cas */
    uint32_t first, count;        /* range in `members` */
    uint32_t used;
    int32_t next_maker; /* the next class that makes the same interesting value, or -1 */
};

/* Counts of the remaining operations that concern an interesting value. The search updates them. */
struct linear_interest {
    int64_t value;
    uint32_t needed;       /* steps that need it */
    uint32_t needed_to_go; /* steps that need it and then change it */
    uint32_t avoided;      /* steps that avoid it */
    uint32_t makers;       /* steps and pending operations that make it */
    uint32_t last_opens;   /* largest `opens` of the steps that need it */
    bool expected;         /* a pending cas expects it */
    bool is_known;         /* for lists: a step makes it, or it is the initial one */
    int32_t maker_classes; /* classes of pending writes and cas that make it: head of a list, or -1 */
};

struct linear_plan {
    struct linear_step *steps; /* in order of invocation */
    uint32_t step_count;
    uint32_t *closing; /* steps in order of completion */
    uint32_t slot_count;
    struct linear_pending *pending; /* in order of invocation */
    uint32_t pending_count;
    struct linear_class *classes;
    uint32_t class_count;
    uint32_t *members; /* members of the classes: indices into `pending` */
    struct linear_interest *values;
    uint32_t value_count;
    uint32_t *places; /* hash table of values: 1 + the number of a value; 0: empty. Its size is a power of two */
    uint32_t place_count;
    struct linear_value initial;
    bool has_shifts;       /* there are pending increments or appends: what they make depends on when they happen */
    bool only_appends;     /* only appends and reads, on a list whose digests identify its elements in order */
    bool only_grows;       /* only_appends, or only reads and positive increments: no value occurs twice */
    bool has_pending_risk; /* a pending operation makes a value that a step avoids */
    uint32_t avoiding;     /* steps that avoid a value: failed cas */
};

/* Builds the plan of `count` operations of one key; `operations` are their indices in order of invocation. Operations
 * with relaxed[i] (NULL: none) count as pending though they completed. False when memory is exhausted. Free the plan in
 * either case. */
bool linear_plan_build(struct linear_plan *plan, const struct history *history, const uint32_t *operations,
                       uint32_t count, const bool *relaxed, int64_t initial);
void linear_plan_free(struct linear_plan *plan);

/* Pairs the value with its number among the interesting values. */
struct linear_value linear_plan_value(const struct linear_plan *plan, int64_t value);

#endif
