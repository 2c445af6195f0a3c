/* The history of each key: its operations, its kind of data, and which operation wrote a value.
 *
 * A key is judged if its versions can be told apart. In a register, each version has its own value: that of a write or
 * cas, or the result of an increment or append. (If an increment and a write produce the same value, the operation that
 * was acknowledged later counts.) A counter that has only positive increments grows with each version. Keys with other
 * increments are not judged. Workloads whose data is in different systems do not share keys. */
#ifndef SIM_MEASURE_DATA_KEY_HISTORY_H
#define SIM_MEASURE_DATA_KEY_HISTORY_H

#include "sim/measure/evidence.h"

enum key_history_kind { KEY_REGISTER, KEY_COUNTER, KEY_UNORDERED };

/* A write that may have happened. */
struct version {
    int64_t value; /* the value that a read returns */
    uint32_t operation;
    bool is_acked;
    sim_time acked_at; /* time of the acknowledgement; valid only if the write was acknowledged */
    uint32_t place;    /* index among the key's acknowledged writes, in order of invocation */
};

struct key_history {
    uint64_t key;
    uint32_t system; /* the system that stores it */
    enum key_history_kind kind;
    const uint32_t *operations; /* operations on the key, without failed ones, in order of invocation */
    uint32_t count;
    const uint32_t *acked; /* acknowledged writes, in order of invocation */
    uint32_t acked_count;
    const struct version *versions; /* for a register: ordered by value */
    uint32_t version_count;
    /* After the key was deleted, an increment without a reply may have started again from 0, and repeated any old value
     * up to this one. 0: none. */
    int64_t repeats_up_to;
    bool expires; /* some write gives it a lifetime */
};

/* The histories of all keys, ordered by system and key. The other arrays hold the data that they point into. */
struct key_histories {
    struct key_history *items;
    uint32_t count;
    uint32_t *operations, *acked;
    struct version *versions;
    uint32_t operation_count, acked_count, version_count;
    /* By operation: the number of its key's history, from 1, if it is one of its reads; else 0. Key by key, each read
     * is a miss of the cache, so they are best judged in the order of the whole history. */
    uint32_t *key_of_read;
};

struct key_histories
key_histories_make(const struct evidence *evidence); /* free with key_histories_free; the history must not change */
void key_histories_free(struct key_histories *key_histories);

/* Finds the version that has this value; NULL if its writer is unknown. The value 0 means that the key is empty:
 * deleted, or not written yet. */
const struct version *key_history_find_version(const struct key_history *key_history, int64_t value);

/* The first acknowledged write (index in `acked`) that is certainly newer than the version, that is, invoked after the
 * version was acknowledged. The same instant counts as after: messages take time, so a write acknowledged at t happened
 * before t, and one invoked at t happens after it.
 *
 * A NULL version is the key's initial state, so all writes are newer. A version that was never acknowledged may take
 * effect at any time, so no write is certainly newer, and the result is acked_count. */
uint32_t key_history_first_newer(const struct evidence *evidence, const struct key_history *key_history,
                                 const struct version *version);

#endif
