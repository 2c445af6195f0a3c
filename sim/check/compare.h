/* Helpers for qsort and bsearch comparators, and a search in sorted arrays. */
#ifndef SIM_CHECK_COMPARE_H
#define SIM_CHECK_COMPARE_H

#include <stddef.h>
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

/* The index of the first of `count` sorted items that is not below `wanted`; `count` if there is none. */
static inline uint32_t compare_find_first(const void *wanted, const void *items, uint32_t count, size_t size,
                                          int (*compare)(const void *item, const void *wanted)) {
    uint32_t low = 0, high = count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (compare((const char *)items + middle * size, wanted) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

#endif
