/* Heap memory for use outside a run. If memory runs out, the program ends. A world has arenas instead
 * (sim/base/arena.h). */
#ifndef SIM_BASE_MEMORY_H
#define SIM_BASE_MEMORY_H

#include <stddef.h>
#include <stdint.h>

/* Returns zeroed memory, which the caller releases with free(). Never NULL, even for 0 elements. */
void *memory_new(size_t count, size_t size);

/* Like realloc, but never NULL. New bytes are not set. */
void *memory_resize(void *old, size_t count, size_t size);

/* Makes room for one more element in an array of `count` elements. The array starts as NULL, and doubles at every power
 * of two from 8 on. */
void *memory_grow(void *array, size_t count, size_t size);

/* Makes room for element `count` of an array with `*capacity` elements, by doubling it. Returns the array. */
void *memory_reserve(void *array, uint32_t count, uint32_t *capacity, size_t size);

/* These functions return a copy of a text, or of its first `length` bytes. */
char *memory_text(const char *text);
char *memory_part(const char *text, size_t length);

char *memory_format(const char *format, ...) __attribute__((format(printf, 1, 2))); /* a new text */

#endif
