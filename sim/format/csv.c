#include "sim/format/csv.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

/* ---- Rows ---- */

static bool is_line_end(char byte) {
    return byte == '\0' || byte == '\n' || byte == '\r';
}

static bool is_cell_end(char byte, char separator) {
    return is_line_end(byte) || byte == separator || (separator == ' ' && byte == '\t');
}

static const char *after_line_end(const char *at) {
    return at + (at[0] == '\r' && at[1] == '\n' ? 2 : at[0] != '\0');
}

/* The bytes of the space, no-break space or control character at `at`; 0: there is none. */
static size_t blank_length(const char *at) {
    if ((unsigned char)*at < 0x80) {
        return *at != '\0' && *at <= ' ';
    }
    return strncmp(at, "\u00a0", 2) == 0 ? 2 : strncmp(at, "\u202f", 3) == 0 ? 3 : 0;
}

static const char *skip_blanks(const char *at, char separator) {
    while (blank_length(at) > 0 && !is_line_end(*at) && !(*at == '\t' && separator == '\t')) {
        at += blank_length(at);
    }
    return at;
}

char csv_separator(const char *at) {
    static const char separators[] = ",;\t ";
    size_t best = strlen(separators) - 1;
    for (bool is_quoted = false; *at != '\0' && (is_quoted || !is_line_end(*at)); at++) {
        const size_t rank = strcspn(separators, (char[]){*at, '\0'});
        is_quoted ^= *at == '"';
        best = !is_quoted && rank < best ? rank : best;
    }
    return separators[best];
}

/* The quote that opens the cell at `at`, or NUL. An apostrophe without a partner in its line is part of a name. */
static char opening_quote(const struct csv_row *row, const char *at) {
    const bool is_single = row->takes_single_quotes && *at == '\'' && at[1 + strcspn(at + 1, "'\r\n")] == '\'';
    return (char)(*at == '"' || is_single ? *at : '\0');
}

/* Adds the text of the cell at `at` to the row's texts, with its NUL. Returns where the cell ends. */
static const char *read_cell(const char *at, char separator, struct csv_row *row) {
    struct text *texts = &row->texts;
    const char *begin = at;
    const size_t start = texts->length;
    char quote = opening_quote(row, at);
    for (at += quote != '\0'; *at != '\0' && (quote != '\0' || !is_cell_end(*at, separator));) {
        size_t length = blank_length(at);
        if (length > 0) {
            text_add_bytes(texts, " ", texts->length > start);
        } else if (*at == quote) {
            length = at[1] == quote ? 2 : 1;
            text_add_bytes(texts, at, length - 1);
            quote = (char)(length == 2 ? quote : '\0');
        } else {
            for (length = 1; at[length] > ' ' && at[length] < 0x7f && at[length] != quote && at[length] != separator;) {
                length++;
            }
            text_add_bytes(texts, at, length);
        }
        at += length;
    }
    while (texts->length > start && texts->bytes[texts->length - 1] == ' ') {
        texts->length--;
    }
    text_add_bytes(texts, "", 1);
    row->open_quote = quote != '\0' ? begin : row->open_quote;
    return at;
}

void csv_read_row(const char **at, char separator, struct csv_row *row) {
    const char *next = *at;
    row->count = row->width = 0;
    row->texts.length = 0;
    row->open_quote = NULL;
    do {
        next = skip_blanks(next + (row->width > 0), separator);
        row->cells = memory_reserve(row->cells, row->width, &row->capacity, sizeof *row->cells);
        row->cells[row->width++].at = next;
        next = read_cell(next, separator, row);
    } while (!is_line_end(*next));
    *at = after_line_end(next);
    const char *text = row->texts.bytes;
    for (uint32_t i = 0; i < row->width; i++, text += strlen(text) + 1) {
        row->cells[i].text = text;
        row->count = *text != '\0' ? i + 1 : row->count;
    }
}

bool csv_next_row(const char **at, char separator, struct csv_row *row) {
    row->count = 0;
    while (row->count == 0 && **at != '\0') {
        const char *next = skip_blanks(*at, separator);
        const bool is_comment = (*next == '#' && next[1] != separator) || *next == '%' || strncmp(next, "# ", 2) == 0 ||
                                strncmp(next, "```", 3) == 0;
        if (is_comment) {
            *at = after_line_end(next + strcspn(next, "\r\n"));
        } else {
            csv_read_row(at, separator, row);
        }
    }
    return row->count > 0;
}

const char *csv_skip_titles(const char *text, char *separator) {
    constexpr int most_lines = 10;
    [[gnu::cleanup(csv_row_free)]] struct csv_row row = {};
    const bool is_stated = strncasecmp(text, "sep=", 4) == 0 && !is_line_end(text[4]) && is_line_end(text[5]);
    const char *start = is_stated ? after_line_end(text + 5) : text, *next = start;
    for (int i = 0; i < most_lines && *next != '\0'; i++) {
        const char *line = next;
        *separator = (char)(is_stated ? text[4] : csv_separator(line));
        csv_read_row(&next, (char)(*separator == ' ' ? '\n' : *separator), &row);
        if (row.count > 1) {
            return line;
        }
    }
    *separator = (char)(is_stated ? text[4] : csv_separator(start));
    return start;
}

const char *csv_text(const struct csv_row *row, uint32_t column) {
    return column < row->count ? row->cells[column].text : "";
}

bool csv_is_total(const struct csv_row *row) {
    const char *first = csv_text(row, 0);
    return strcasecmp(first, "total") == 0 || strcasecmp(first, "grand total") == 0 || strcasecmp(first, "sum") == 0;
}

void csv_row_free(struct csv_row *row) {
    free(row->cells);
    text_free(&row->texts);
    *row = (struct csv_row){0};
}

char *csv_next_line(char **at) {
    char *line = *at, *end = line + strcspn(line, "\r\n");
    if (*line == '\0') {
        return NULL;
    }
    *at = end + (after_line_end(end) - end);
    *end = '\0';
    return line;
}

/* ---- Tables ---- */

__attribute__((format(printf, 3, 4))) static bool fail_table(struct csv_table *table, const char *at,
                                                             const char *format, ...) {
    if (table->problem[0] == '\0') {
        va_list arguments;
        va_start(arguments, format);
        vsnprintf(table->problem, sizeof table->problem, format, arguments);
        va_end(arguments);
        text_place_advance(&table->place, at);
    }
    return false;
}

static bool read_filled_row(struct csv_table *table) {
    table->row.count = 0;
    while (table->problem[0] == '\0' && table->row.count == 0 && *table->next != '\0') {
        text_place_advance(&table->place, table->next);
        csv_read_row(&table->next, table->separator, &table->row);
        if (table->row.open_quote != NULL) {
            return fail_table(table, table->row.open_quote, CSV_OPEN_QUOTE);
        }
    }
    return table->row.count > 0;
}

static void find_position(struct csv_table *table, uint32_t column) {
    const char *name = table->names[column];
    bool is_found = false;
    for (uint32_t i = 0; i < table->row.count; i++) {
        if (strcasecmp(table->row.cells[i].text, name) == 0) {
            if (is_found) {
                fail_table(table, table->row.cells[i].at, "found a second column \"%s\"; expected only one", name);
            }
            table->positions[column] = i;
            is_found = true;
        }
    }
    if (!is_found) {
        struct text all = {0};
        for (uint32_t i = 0; table->names[i] != NULL; i++) {
            text_add(&all, "%s%s", i > 0 ? ", " : "", table->names[i]);
        }
        fail_table(table, table->place.at, "the header has no column \"%s\"; expected the columns %s", name, all.bytes);
        text_free(&all);
    }
}

void csv_table_open(struct csv_table *table, const char *text, size_t length, const char *const *names) {
    *table = (struct csv_table){.place = {text, 1, 1}, .next = text, .names = names};
    if (strlen(text) < length) {
        fail_table(table, text + strlen(text), "found a NUL; expected text in UTF-8");
    }
    table->next = csv_skip_titles(text, &table->separator);
    read_filled_row(table);
    for (; names[table->name_count] != NULL; table->name_count++) {
        assert(table->name_count < CSV_MOST_NAMES);
        find_position(table, table->name_count);
    }
}

bool csv_table_next(struct csv_table *table) {
    if (!read_filled_row(table)) {
        return false;
    }
    if (csv_is_total(&table->row)) {
        return fail_table(table, table->place.at, CSV_TOTAL);
    }
    for (uint32_t i = 0; i < table->name_count; i++) {
        if (table->positions[i] >= table->row.width) {
            return fail_table(table, table->place.at, "the line ends before its column \"%s\"", table->names[i]);
        }
    }
    return true;
}

const char *csv_table_text(const struct csv_table *table, uint32_t column) {
    return csv_text(&table->row, table->positions[column]);
}

bool csv_table_fail(struct csv_table *table, uint32_t column, const char *expected) {
    return fail_table(table, table->row.cells[table->positions[column]].at, "%s: found \"%.60s\"; expected %s",
                      table->names[column], csv_table_text(table, column), expected);
}

/* A spreadsheet writes a long number with an exponent, and drops its last digits. */
static bool fail_number(struct csv_table *table, uint32_t column, const char *expected) {
    const bool is_rounded = strstr(csv_table_text(table, column), "E+") != NULL;
    return csv_table_fail(table, column,
                          is_rounded ? "a whole number with all its digits, not a rounded one" : expected);
}

bool csv_table_integer(struct csv_table *table, uint32_t column, int64_t *number) {
    const char *text = csv_table_text(table, column);
    char *end;
    errno = 0;
    *number = strtoll(text, &end, 10);
    return (end > text && *end == '\0' && errno == 0) || fail_number(table, column, "a whole number");
}

bool csv_table_unsigned(struct csv_table *table, uint32_t column, uint64_t most, uint64_t *number) {
    const char *text = csv_table_text(table, column);
    char *end, expected[64];
    errno = 0;
    *number = strtoull(text, &end, 10);
    if (end > text && *end == '\0' && errno == 0 && *text != '-' && *number <= most) {
        return true;
    }
    snprintf(expected, sizeof expected, "a whole number from 0 to %" PRIu64, most);
    return fail_number(table, column, expected);
}

bool csv_table_close(struct csv_table *table, const char *path, struct text *error) {
    if (table->problem[0] != '\0' && error != NULL) {
        text_add(error, "%s:%u:%u: %s\n", path, table->place.line, table->place.column, table->problem);
    }
    csv_row_free(&table->row);
    return table->problem[0] == '\0';
}
