/* Whatever a text contains, the readers of tables, escapes and UTF-16 end without a crash, and keep their laws.
 *
 * Damages a few samples, in the same way in every run. FUZZ_ROUNDS sets the number of rounds. Prints TAP. */
#include "sim/base/memory.h"
#include "sim/format/csv.h"
#include "sim/format/json_pull.h"
#include "tests/fuzz/mutate.h"
#include "tests/fuzz/rounds.h"

#include <cjson/cJSON.h>
#include <stdio.h>

enum { ROUNDS = 3000 };

static const char *const samples[] = {"time,n,body\r\n2,1,\"{\"\"a\"\":1,\n\"\"b\"\":2}\"\r\n3,4, \u00a0x \r\n",
                                      "# a comment\n\"n\";'a;b'\ttime\r1;\u6771\u4eac;2\r;;\r",
                                      "\"a\\n\\u00e9\\ud83c\\udf55\\\\\\\" \\ud83d\""};
static const char *const words[] = {
    ",",  ";",   "\t",      " ",       "\"",   "\"\"",     "'",    "\n",   "\r",   "\r\n", "#",
    "\\", "\\u", "\\ud83c", "\\udf55", "\xc2", "\xe2\x80", "\xff", "\xd8", "\xdc", "time", "99999999999999999999",
    "-1", NULL};

static void require(bool holds, const char *law, const char *text) {
    if (!holds) {
        fprintf(stderr, "not true: %s\n%s\n", law, text);
        abort();
    }
}

static void check_quoted_again(const struct csv_row *row, const char *text) {
    struct text line = {0};
    struct csv_row again = {0};
    for (uint32_t i = 0; i < row->width; i++) {
        text_add(&line, "%s\"", i > 0 ? "," : "");
        for (const char *at = row->cells[i].text; *at != '\0'; at++) {
            text_add(&line, *at == '"' ? "\"\"" : "%c", *at);
        }
        text_add(&line, "\"");
    }
    csv_read_row(&(const char *){line.bytes}, csv_separator(line.bytes), &again);
    require(again.width == row->width && again.open_quote == NULL, "a quoted row has as many cells", text);
    for (uint32_t i = 0; i < row->count && text_is_utf8(text, strlen(text), &(size_t){0}); i++) {
        require(strcmp(csv_text(&again, i), csv_text(row, i)) == 0, "a quoted cell is read back", text);
    }
    csv_row_free(&again);
    text_free(&line);
}

static void check_tables(const char *text, size_t length) {
    static const char *const names[] = {"time", "n", NULL};
    for (const char *separator = ",;\t \n"; *separator != '\0'; separator++) {
        struct csv_row row = {.takes_single_quotes = *separator == ';'};
        for (const char *at = text; csv_next_row(&at, *separator, &row);) {
            check_quoted_again(&row, text);
        }
        csv_row_free(&row);
    }
    struct csv_table table;
    struct text error = {0};
    csv_table_open(&table, text, length, names);
    while (csv_table_next(&table)) {
        csv_table_integer(&table, 0, &(int64_t){0});
        csv_table_unsigned(&table, 1, 9, &(uint64_t){0});
    }
    require(csv_table_close(&table, "table", &error) == (error.length == 0), "a refusal has a message", text);
    text_free(&error);
}

static void check_string(const char *text, size_t length) {
    struct json_pull pull = json_pull_of(text, length);
    char *ours = memory_new(length + 1, 1);
    cJSON *theirs = cJSON_ParseWithLength(text, length);
    if (json_pull_text(&pull, ours, length + 1) && cJSON_IsString(theirs)) {
        require(strcmp(ours, theirs->valuestring) == 0, "a string is what cJSON makes of it", text);
    }
    cJSON_Delete(theirs);
    free(ours);
}

static void check_characters(const char *text, size_t length) {
    struct text marked = {0}, decoded = {0};
    text_add(&marked, "\xff\xfe");
    text_add_bytes(&marked, text, length);
    if (text_add_utf16(&decoded, marked.bytes, marked.length)) {
        require(text_is_utf8(decoded.bytes, decoded.length, &(size_t){0}), "UTF-16 becomes UTF-8", text);
    }
    require(text_fit(text, (int)text_width(text)) == (int)strlen(text), "a text fits into its width", text);
    text_free(&marked);
    text_free(&decoded);
}

int main(void) {
    static char bytes[MUTATE_MOST_BYTES];
    const size_t count = sizeof samples / sizeof samples[0];
    printf("1..%zu\n", count);
    for (size_t i = 0; i < count; i++) {
        for (uint64_t round = 0; round < rounds_count(ROUNDS); round++) {
            struct draw draw = draw_at(draw_key(i, DRAW_TEST, 2), rounds_first() + round);
            size_t length = strlen(samples[i]);
            memcpy(bytes, samples[i], length);
            for (uint64_t change = 0; change < round % 6; change++) {
                length = mutate(&draw, bytes, length, words);
            }
            char *text = memcpy(memory_new(length + 1, 1), bytes, length); /* sanitizers then see a read past its end */
            check_tables(text, length);
            check_string(text, length);
            check_characters(text, length);
            free(text);
        }
        printf("ok %zu - sample %zu\n", i + 1, i + 1);
    }
    return 0;
}
