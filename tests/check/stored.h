/* Compares the complete results of many random inputs with stored ones. A file in tests/data/verdicts has one row for
 * each check: how often each verdict occurred, and a hash of all numbers and texts.
 *
 * This shows that a result has changed, not that it is right: the comparisons with brute force do that. To see what has
 * changed, set SPACELIKE_PRINT to the name of a file, run the test before and after the change, and compare the two
 * files. SPACELIKE_REWRITE stores the new rows. */
#ifndef TESTS_CHECK_STORED_H
#define TESTS_CHECK_STORED_H

#include "sim/base/draw.h"
#include "sim/check/verdict.h"

/* Begins the next input, and returns its draws. Use at most one draw in an expression or initializer, unless C defines
 * their order. */
struct draw stored_round(uint64_t round);

/* Each of these functions adds to the row with this name. The name must stay valid. */
void stored_result(const char *row, const struct check_result *result);
void stored_text(const char *row, const char *text);
void stored_numbers(const char *row, const uint64_t *numbers, size_t count);
void stored_indices(const char *row, const uint32_t *indices, size_t count);
#define STORED(row, ...)                                                                                               \
    stored_numbers(row, (const uint64_t[]){__VA_ARGS__}, sizeof((const uint64_t[]){__VA_ARGS__}) / sizeof(uint64_t))

/* Fails the case if the rows differ from those in tests/data/verdicts/NAME.txt. */
void stored_compare(const char *name);

/* True once in `times`, on average. */
bool one_in(struct draw *draw, uint64_t times);
uint32_t number_below(struct draw *draw, uint64_t bound);
#define ONE_OF(draw, choices) ((choices)[draw_below(draw, sizeof(choices) / sizeof((choices)[0]))])

#endif
