/* Memory of a run: one address range per arena, handed out by a bump pointer and by free lists of size classes.
 *
 * An arena reserves its whole range when it is made, keeps it for its lifetime, and frees it in one step. All of a
 * run's data lives in arenas, so a run can be copied and restored as bytes. Allocation in the event loop goes through
 * arena_alloc and arena_free, which reuse memory by size class and hardly ever call the system.
 *
 * The most recently allocated block grows in place, so an array with an arena of its own never moves. */
#ifndef SIM_BASE_ARENA_H
#define SIM_BASE_ARENA_H

#include "sim/base/range.h"

#include <stddef.h>
#include <stdint.h>

enum { ARENA_CLASSES = 64 }; /* enough size classes for a block of 64 GiB */

struct arena {
    uint8_t *base; /* start of the range; 64-byte aligned */
    /* Number of bytes allocated so far, including free blocks. The rest of the range is zero, so code that lowers
     * `used` must clear what it releases. */
    size_t used;
    size_t reserved;                 /* size of the range */
    size_t mapped;                   /* accessible part of the range */
    const char *name;                /* the arena's name, for the report when it is exhausted */
    void *free_lists[ARENA_CLASSES]; /* each block begins with the address of the next; the rest of it is undefined */
};

/* Reserves `bytes` of addresses (not of memory: pages are allocated when they are touched). Ends the program with a
 * report if the system refuses. */
void arena_init(struct arena *arena, const char *name, size_t bytes);
void arena_free_all(struct arena *arena);

/* Makes an arena from part of a range: `bytes` from `start` on, both multiples of RANGE_PAGE. The caller still owns the
 * range: do not call arena_free_all. */
void arena_init_in(struct arena *arena, const char *name, struct range range, size_t start, size_t bytes);

/* Calls `visit` for each free block of at least `least` bytes. Only the first pointer in a block is meaningful. */
void arena_each_free(const struct arena *arena, size_t least, void (*visit)(void *context, void *block, size_t bytes),
                     void *context);

/* Returns `bytes` of zeroed memory, 16-byte aligned (64 for 64 and above 96); never NULL. Ends the program with a
 * report (exit 4) when the arena is exhausted. */
void *arena_alloc(struct arena *arena, size_t bytes);
void *arena_take(struct arena *arena, size_t bytes); /* not zeroed: the caller writes all of it */

/* Frees a block for reuse in its size class. `bytes` is the size that it was allocated with. */
void arena_free(struct arena *arena, void *memory, size_t bytes);

/* Changes the size of memory (NULL has size 0), and moves it if necessary. Bytes beyond the old size are zero. */
void *arena_grow(struct arena *arena, void *memory, size_t old_bytes, size_t new_bytes);

/* Makes room for element `count` of an array of `capacity` elements by doubling. Returns the array. A large array that
 * is read at random is faster with arena_grow, which leaves it on large pages. */
void *arena_array_reserve(struct arena *arena, void *array, uint32_t count, uint32_t *capacity, size_t element);

char *arena_text(struct arena *arena, const char *text); /* a copy */
char *arena_format(struct arena *arena, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
