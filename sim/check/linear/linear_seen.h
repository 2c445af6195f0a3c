/* The configurations that a search has abandoned as dead ends, or is exploring.
 *
 * A configuration is (completions passed, open steps placed, value, pending operations used). All steps that completed
 * before the first unplaced completion are placed, so one bit for each open step is enough: an entry takes a few words
 * however long the history is. If a configuration equals a known one but used more pending operations, it can do
 * nothing that the known one cannot; so it counts as seen. */
#ifndef SIM_CHECK_LINEAR_LINEAR_SEEN_H
#define SIM_CHECK_LINEAR_LINEAR_SEEN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct linear_configuration {
    uint32_t passed;
    int64_t value;
    const uint64_t *open; /* open_words words */
    const uint64_t *used; /* used_words words, the last of them not zero */
    uint32_t used_words;
};

struct linear_seen {
    uint64_t *words; /* entries, one after another; offset 0 is no entry */
    size_t word_count, word_capacity;
    uint32_t *buckets; /* offset of the bucket's newest entry */
    uint32_t bucket_count, entry_count;
    uint32_t open_words;
};

enum linear_seen_answer { SEEN_NEW, SEEN_BEFORE, SEEN_FULL };

/* Adds the configuration unless it is dominated. `*steps` grows by the number of entries compared. SEEN_FULL: memory is
 * exhausted, or more than `max_bytes` would be in use. */
enum linear_seen_answer linear_seen_add(struct linear_seen *seen, const struct linear_configuration *configuration,
                                        size_t max_bytes, uint64_t *steps);
size_t linear_seen_bytes(const struct linear_seen *seen);
void linear_seen_free(struct linear_seen *seen);

#endif
