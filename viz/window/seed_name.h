/* Names of seeds, because words are easier to remember than numbers. */
#ifndef VIZ_WINDOW_SEED_NAME_H
#define VIZ_WINDOW_SEED_NAME_H

#include <stdint.h>

/* Returns a word such as "storm". A seed always has the same name, and consecutive seeds have different names. */
const char *seed_name(uint64_t seed);

#endif
