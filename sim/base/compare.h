/* Helpers for qsort and bsearch comparators, and a search in sorted arrays. */
#ifndef SIM_BASE_COMPARE_H
#define SIM_BASE_COMPARE_H

#include <stddef.h>
#include <stdint.h>

static inline int compare_unsigned(uint64_t a, uint64_t b) {
    return (a > b) - (a < b);
}

static inline int compare_signed(int64_t a, int64_t b) {
    return (a > b) - (a < b);
}

static inline int compare_real(double a, double b) {
    return (a > b) - (a < b);
}

/* The second comparison decides if the first one is a tie. */
static inline int compare_then(int first, int second) {
    return first != 0 ? first : second;
}

/* Comparators for arrays of plain numbers, in ascending order. */
static inline int compare_uint32s(const void *a, const void *b) {
    return compare_unsigned(*(const uint32_t *)a, *(const uint32_t *)b);
}

static inline int compare_uint64s(const void *a, const void *b) {
    return compare_unsigned(*(const uint64_t *)a, *(const uint64_t *)b);
}

static inline int compare_int64s(const void *a, const void *b) {
    return compare_signed(*(const int64_t *)a, *(const int64_t *)b);
}

static inline int compare_doubles(const void *a, const void *b) {
    return compare_real(*(const double *)a, *(const double *)b);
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
