/* Parts of comparisons for qsort and bsearch. Each returns a number below 0, 0, or a number above 0. */
#ifndef SIM_CHECK_COMPARE_H
#define SIM_CHECK_COMPARE_H

#include <stdint.h>

static inline int compare_unsigned(uint64_t a, uint64_t b) {
    return (a > b) - (a < b);
}

static inline int compare_signed(int64_t a, int64_t b) {
    return (a > b) - (a < b);
}

/* The second comparison decides if the first one is a tie. */
static inline int compare_then(int first, int second) {
    return first != 0 ? first : second;
}

#endif
