/* How many seeds, rounds and rows a test in C takes.
 *
 * TEST_ALL asks for more than usual; tests in the suite "full" set it. TEST_FEW asks for fewer, and leaves out the
 * longest cases. Only the stage with sanitizers of .ci/run sets it, so the release build runs those cases, and
 * tests/run --full runs them with sanitizers. */
#ifndef TESTS_SUPPORT_AMOUNT_H
#define TESTS_SUPPORT_AMOUNT_H

#include <stdint.h>
#include <stdlib.h>

static inline bool amount_is_all(void) {
    return getenv("TEST_ALL") != nullptr;
}

static inline bool amount_is_few(void) {
    return getenv("TEST_FEW") != nullptr;
}

/* The usual number of rounds, or an eighth of it with TEST_FEW. */
static inline uint32_t amount_of_rounds(uint32_t usual) {
    return amount_is_few() ? (usual + 7) / 8 : usual;
}

#endif
