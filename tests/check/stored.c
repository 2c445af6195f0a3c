#include "tests/check/stored.h"

#include "sim/base/text.h"

#include <assert.h>
#include <check.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_ROWS = 64 };

static struct row {
    const char *name;
    uint32_t verdicts[3];
    uint64_t hash;
} rows[MOST_ROWS];
static uint32_t row_count;
static uint64_t present_round;
static FILE *printed; /* NULL if results are not printed */

void __real_qsort(void *items, size_t count, size_t size, int (*compare)(const void *, const void *));
void __wrap_qsort(void *items, size_t count, size_t size, int (*compare)(const void *, const void *));

/* Most C libraries keep equal items in their order, but not all. This wrapper reverses them, so the stored results
 * change if a comparison leaves a tie that matters. */
void __wrap_qsort(void *items, size_t count, size_t size, int (*compare)(const void *, const void *)) {
    char *bytes = items, spare[256];
    assert(size <= sizeof spare);
    for (size_t i = 0; i < count / 2; i++) {
        memcpy(spare, bytes + i * size, size);
        memcpy(bytes + i * size, bytes + (count - 1 - i) * size, size);
        memcpy(bytes + (count - 1 - i) * size, spare, size);
    }
    __real_qsort(items, count, size, compare);
}

struct draw stored_round(uint64_t round) {
    if (round == 0 && printed == NULL && getenv("SPACELIKE_PRINT") != NULL) {
        printed = fopen(getenv("SPACELIKE_PRINT"), "a");
        ck_assert_msg(printed != NULL, "cannot write %s", getenv("SPACELIKE_PRINT"));
    }
    present_round = round;
    return draw_at(draw_key(1, DRAW_TEST, 20), round);
}

static struct row *find_row(const char *name) {
    for (uint32_t i = 0; i < row_count; i++) {
        if (strcmp(rows[i].name, name) == 0) {
            return &rows[i];
        }
    }
    assert(row_count < MOST_ROWS);
    rows[row_count] = (struct row){.name = name};
    return &rows[row_count++];
}

static void add_word(struct row *row, uint64_t word) {
    row->hash = hash_add(row->hash, word);
}

void stored_numbers(const char *row, const uint64_t *numbers, size_t count) {
    add_word(find_row(row), hash_words(count, numbers, count));
    if (printed != NULL) {
        fprintf(printed, "%s %" PRIu64 ":", row, present_round);
        for (size_t i = 0; i < count; i++) {
            fprintf(printed, " %" PRId64, (int64_t)numbers[i]);
        }
        fputc('\n', printed);
    }
}

void stored_indices(const char *row, const uint32_t *indices, size_t count) {
    uint64_t *numbers = calloc(count + 1, sizeof *numbers);
    for (size_t i = 0; i < count; i++) {
        numbers[i] = indices[i];
    }
    stored_numbers(row, numbers, count);
    free(numbers);
}

void stored_text(const char *row, const char *text) {
    add_word(find_row(row), hash_text(text));
    if (printed != NULL && text[0] != '\0') {
        fprintf(printed, "%s %" PRIu64 ": %s\n", row, present_round, text);
    }
}

void stored_result(const char *row, const struct check_result *result) {
    find_row(row)->verdicts[result->verdict]++;
    STORED(row, result->verdict, (uint64_t)result->at, result->looked_at);
    stored_text(row, result->detail);
}

static void print_row(const struct row *row, struct text *out) {
    text_add(out, "%s: ", row->name);
    for (int verdict = 0; verdict < 3; verdict++) {
        if (row->verdicts[verdict] > 0) {
            text_add(out, "%u %s, ", row->verdicts[verdict], verdict_name((enum verdict)verdict));
        }
    }
    text_add(out, "hash %016" PRIx64 "\n", row->hash);
}

void stored_compare(const char *name) {
    char path[4096], line[256];
    bool rewrites = getenv("SPACELIKE_REWRITE") != NULL;
    if (printed != NULL) {
        fclose(printed);
        printed = NULL;
    }
    ck_assert_msg(getenv("TEST_ROOT") != NULL, "TEST_ROOT must name the folder of the tests");
    snprintf(path, sizeof path, "%s/data/verdicts/%s.txt", getenv("TEST_ROOT"), name);
    FILE *file = fopen(path, rewrites ? "w" : "r");
    ck_assert_msg(file != NULL, "cannot open %s", path);
    for (uint32_t i = 0; i < row_count; i++) {
        struct text found = {0};
        print_row(&rows[i], &found);
        if (rewrites) {
            fputs(found.bytes, file);
        } else {
            ck_assert_str_eq(found.bytes, fgets(line, sizeof line, file) != NULL ? line : "");
        }
        text_free(&found);
    }
    ck_assert_msg(rewrites || fgets(line, sizeof line, file) == NULL, "%s has more rows", path);
    fclose(file);
    row_count = 0;
}

bool one_in(struct draw *draw, uint64_t times) {
    return draw_below(draw, times) == 0;
}

uint32_t number_below(struct draw *draw, uint64_t bound) {
    return (uint32_t)draw_below(draw, bound);
}
