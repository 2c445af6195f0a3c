/* Arrivals outside of a world. */
#ifndef TESTS_LOAD_PREPARED_H
#define TESTS_LOAD_PREPARED_H

#include "sim/load/arrivals.h"

/* Valid until the next call. */
static inline const struct arrivals *prepared(const struct workload_config *of, const struct load_config *load) {
    static struct arena arena;
    static struct arrivals arrivals;
    if (arena.base == NULL) {
        arena_init(&arena, "the arrivals", (size_t)1 << 26);
    }
    arrivals = arrivals_prepare(&arena, of, load);
    return &arrivals;
}

#endif
