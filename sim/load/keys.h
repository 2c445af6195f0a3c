/* Which key an operation works on. */
#ifndef SIM_LOAD_KEYS_H
#define SIM_LOAD_KEYS_H

#include "sim/base/draw.h"
#include "sim/load/config.h"

/* A key chooser. It is prepared once, and then returns a key for each draw. */
struct keys {
    const struct keys_config *config;
    double zipf_low, zipf_high, zipf_squeeze; /* constants for the rejection-inversion */
    uint64_t newest;                          /* for `latest` and `sequential`: keys handed out so far */
};

void keys_init(struct keys *keys, const struct keys_config *config);

uint64_t keys_hot_count(const struct keys_config *config); /* for a hotspot: the first this many keys are hot */

/* The key of an operation. With `latest`, a write (`is_insert`) makes a new key, and reads choose among existing keys,
 * the newest most often. `sequential` cycles through all keys in order. */
uint64_t keys_choose(struct keys *keys, struct draw *draw, bool is_insert);

/* A rank from 0 to count-1 with probability proportional to 1 / (rank + 1)^exponent, for exponent >= 0. */
uint64_t keys_draw_zipf(const struct keys *keys, struct draw *draw);

/* For keys with homes, and a client in this region or zone. */
uint64_t keys_choose_by_home(const struct keys_config *config, uint32_t region, struct draw *draw);
bool keys_is_foreign(const struct keys_config *config, uint32_t region, uint64_t key); /* false for other keys */

uint64_t keys_choose_of_home(const struct keys_config *config, uint64_t home, struct draw *draw);

#endif
