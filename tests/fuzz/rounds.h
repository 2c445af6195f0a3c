/* Which rounds a fuzzer makes. With FUZZ_ROUNDS, each commit makes a tenth of that number; tests/run says which. */
#ifndef TESTS_FUZZ_ROUNDS_H
#define TESTS_FUZZ_ROUNDS_H

#include "tests/support/amount.h"

#include <stdint.h>
#include <stdlib.h>

static inline uint64_t rounds_count(uint32_t usual) {
    const char *asked = getenv("FUZZ_ROUNDS");
    if (asked == NULL) {
        return amount_of_rounds(usual);
    }
    return strtoull(asked, NULL, 10) / (getenv("SPACELIKE_TURN") != NULL ? 10 : 1);
}

static inline uint64_t rounds_first(void) {
    const char *turn = getenv("SPACELIKE_TURN");
    return turn != NULL ? strtoull(turn, NULL, 10) * rounds_count(0) : 0;
}

#endif
