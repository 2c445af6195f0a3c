/* Judges recorded histories: one rule per model, as Knossos, Jepsen and Elle define them.
 *
 *   register, cas-register   linearizability; a read of nil says nothing, nor does a cas that failed (Knossos), unless
 *                            strict, as logs are judged (Porcupine)
 *   multi-register           the same for operations that read and write several registers at once
 *   kv                       get, put, append on strings by key; never written is "" (Porcupine)
 *   mutex                    acquire and release of a lock without owners
 *   queue                    first in, first out; or only: no element is made up, repeated or lost
 *   log                      partitions whose records have offsets (Jepsen's kafka)
 *   set, set-full            added elements are in the final read; in every read from some time on (Jepsen)
 *   counter                  each read lies between the certain and the possible sum of additions (Jepsen)
 *   bank                     every read has the same total (Jepsen)
 *   unique-ids               no id is generated twice
 *   long-fork                no two reads see two writes in opposite orders (Jepsen)
 *   list-append, rw-register transactions, by their dependencies (Adya 1999; Kingsbury and Alvaro, Elle, VLDB 2020) */
#ifndef SIM_CHECK_RECORDED_JUDGE_H
#define SIM_CHECK_RECORDED_JUDGE_H

#include "sim/base/text.h"
#include "sim/check/consistency/consistency.h"
#include "sim/check/consistency/session.h"
#include "sim/check/linear/witness.h"
#include "sim/check/verdict.h"
#include "sim/ext/histories/history/recorded.h"
#include "sim/ext/models/transaction/isolation.h"

enum judge_model {
    JUDGE_REGISTER,
    JUDGE_CAS_REGISTER,
    JUDGE_MULTI_REGISTER,
    JUDGE_KV,
    JUDGE_MUTEX,
    JUDGE_QUEUE,
    JUDGE_SET,
    JUDGE_SET_FULL,
    JUDGE_COUNTER,
    JUDGE_LIST_APPEND,
    JUDGE_RW_REGISTER,
    JUDGE_BANK,
    JUDGE_LONG_FORK,
    JUDGE_UNIQUE_IDS,
    JUDGE_LOG,
    JUDGE_MODEL_COUNT
};

extern const char *const judge_model_names[JUDGE_MODEL_COUNT];

/* Consistency levels of registers, in this order: linearizable, the levels of consistency.h, all session guarantees of
 * session.h together, then each guarantee alone. */
enum {
    JUDGE_LINEARIZABLE,
    JUDGE_FIRST_CONSISTENCY,
    JUDGE_SESSIONS = JUDGE_FIRST_CONSISTENCY + CONSISTENCY_MODEL_COUNT,
    JUDGE_FIRST_SESSION,
    JUDGE_REGISTER_LEVEL_COUNT = JUDGE_FIRST_SESSION + SESSION_GUARANTEE_COUNT
};

const char *judge_register_level_name(uint32_t level);

struct judge_options {
    enum judge_model model;
    uint32_t register_level; /* for register and cas-register */
    enum judge_level level;  /* for transactions */
    const char *initial;  /* initial value as EDN; NULL means nil or 0 for registers, 0 for counters, and "" for kv */
    bool is_strict;       /* for registers: a read of nil means no value, and a failed cas means a different value */
    bool is_keyed;        /* values are [KEY VALUE] pairs; each key is judged by itself (jepsen.independent) */
    bool is_unordered;    /* for queues: elements may come out in any order */
    bool is_drained;      /* for queues and logs: every element must have come out when the history ends */
    bool is_final;        /* for counters: only reads marked `:final?` count */
    bool is_linearizable; /* for set-full: a stale read is a violation too */
    bool has_total;
    int64_t total; /* for bank */
    bool allows_negative_balances;
    uint32_t group;     /* for long-fork: number of keys per read; 0 means as many as in the first read */
    uint64_t max_steps; /* step limit of a search; 0: 200 million */
};

/* One kind of violation in a history. */
struct history_finding {
    const char *name;   /* "G-single", "lost" */
    const char *breaks; /* the weakest level of isolation that it violates; NULL for other models */
    uint64_t count;
    struct text example; /* lines separated by '\n' */
    /* For transactions: the positions at which those of the example were invoked, and its keys that are numbers. */
    uint32_t invocations[VERDICT_EVENTS];
    int64_t keys[VERDICT_KEYS];
    uint32_t invocation_count, key_count;
};

struct judgement {
    enum verdict verdict;
    uint64_t looked_at; /* operations judged */
    struct history_finding *findings;
    uint32_t finding_count, finding_capacity;
    struct witness witness; /* for the first object that is not linearizable; else empty */
    struct text note;       /* remarks: why the verdict is inconclusive; counts that are not violations */
};

/* False if the history does not fit this model: the error says where. Free the judgement in both cases. */
bool judge(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
           struct read_error *error);
void judgement_free(struct judgement *judgement);

bool judgement_has_held(const struct judgement *judgement);

/* ---- Shared by the judges ---------------------------------------------------------------------------------------- */

bool judge_is_one_of(const char *name, const char *const *names); /* the last of `names` is NULL */

/* Counts one more case of the finding. For the first case, returns the text in which to describe it; otherwise NULL. */
struct text *judgement_find(struct judgement *judgement, const char *name, const char *breaks);

/* Makes the verdict inconclusive, unless it is already worse, and says why. */
void judgement_doubt(struct judgement *judgement, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Parses a scalar written as EDN into its value_id. On failure, returns false and sets the error. */
bool judge_read_scalar(struct recorded *recorded, const char *text, value_id *value, struct read_error *error);

/* "this model has no :f \"frob\"; ..." */
bool judge_fail_function(struct recorded *recorded, uint32_t operation, const char *expected, struct read_error *error);

/* Why no order explains the operations; all numbers are indices of recorded operations. */
struct order_failure {
    uint32_t culprit;       /* every order fails at its completion */
    const uint32_t *others; /* the smallest failing prefix, or all operations */
    uint32_t other_count;
    const uint32_t *path; /* the longest order that fits */
    uint32_t path_count;
    const uint32_t *conflict; /* operations that contradict each other; may be empty */
    uint32_t conflict_count;
    int64_t path_value; /* the value_id at the end of the longest order; -1 if unknown */
    bool needs_later;   /* operations that began after the culprit may have ruled out orders */
};

/* Describes the failure, and keeps it as the judgement's witness. */
void judge_explain_order(struct recorded *recorded, struct judgement *judgement, struct text *out,
                         const struct order_failure *failure);

/* Judges registers that begin with options->initial. */
typedef bool register_judge(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);

/* Judges registers for which no initial value is given: they begin with nil, or with 0 if only that explains the
 * history. Notes which results were ambiguous. */
bool judge_from_initial(register_judge *judge_all, struct recorded *, const struct judge_options *, struct judgement *,
                        struct read_error *);

bool judge_registers(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_multi_register(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_kv(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_mutex(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_queue(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_log(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_set(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_set_full(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_counter(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_bank(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_long_fork(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_unique_ids(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
bool judge_transactions(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);

#endif
