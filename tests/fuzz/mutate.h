/* Damages the bytes of a file, in the same way for the same draws: flips bits, and removes, duplicates or replaces
 * pieces. */
#ifndef TESTS_FUZZ_MUTATE_H
#define TESTS_FUZZ_MUTATE_H

#include "sim/base/draw.h"

#include <stddef.h>

enum { MUTATE_MOST_BYTES = 1 << 20 };

/* Reads the file, up to half of MUTATE_MOST_BYTES; exits if the file cannot be read. */
size_t mutate_read(const char *path, char *bytes);

/* Makes one change to the `size` bytes in a buffer of MUTATE_MOST_BYTES, and returns the new size. `words` ends with
 * NULL. */
size_t mutate(struct draw *draw, char *bytes, size_t size, const char *const *words);

#endif
