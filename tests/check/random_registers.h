/* Random histories of registers, from stores of every quality: one copy, copies that lag, and copies that diverge. Some
 * results are then damaged. Times are on a coarse grid, so that many are equal. */
#ifndef TESTS_CHECK_RANDOM_REGISTERS_H
#define TESTS_CHECK_RANDOM_REGISTERS_H

#include "sim/base/draw.h"
#include "sim/load/history.h"

enum { REGISTERS_MOST = 1500 }; /* operations */

enum register_store {
    STORE_SINGLE,    /* linearizable */
    STORE_LAGGING,   /* clients read from a prefix of one log: sequential */
    STORE_GOSSIPING, /* each client has its own copy, and sometimes takes values from another one */
    STORE_COUNT
};

struct register_shape {
    uint32_t operations, keys, clients;
    enum register_store store;
    uint32_t kinds;   /* bit 1 << kind */
    uint32_t values;  /* number of different arguments; 0: every write has its own value */
    uint32_t overlap; /* how far an operation reaches beyond its instant, in operations */
    uint32_t info_percent, fail_percent, damages;
    int64_t initial;
    bool takes_turns;     /* each client has at most one open operation; more clients join if all are busy */
    bool has_others;      /* some operations belong to workload 1, or are not register operations */
    bool has_long_values; /* values name their writers, like those of simulated clients */
};

struct register_shape random_register_shape(struct draw *draw, uint32_t operations);
/* Valid until the next call. */
struct history *random_registers(struct draw *draw, const struct register_shape *shape);

#endif
