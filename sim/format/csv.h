/* Tables as spreadsheets, databases and people write them. Cells may be quoted, also over several lines (RFC 4180), and
 * lines end with LF, CR LF or CR. The text ends with a NUL. It is not changed, so it can be read again in another way.
 */
#ifndef SIM_FORMAT_CSV_H
#define SIM_FORMAT_CSV_H

#include "sim/base/text.h"

/* ---- Rows ---- */

struct csv_cell {
    const char *at;   /* where it begins in the file */
    const char *text; /* without quotes and surrounding spaces; line breaks and no-break spaces become spaces */
};

/* All zero before its first use. The next read into it replaces its texts. */
struct csv_row {
    struct csv_cell *cells;
    uint32_t count;           /* up to the last cell that is not empty */
    uint32_t width;           /* with the empty cells at the end */
    const char *open_quote;   /* a quote that is never closed; NULL: none */
    bool takes_single_quotes; /* set by the caller: 'a, b' is one cell, too */
    uint32_t capacity;
    struct text texts;
};

#define CSV_OPEN_QUOTE "this quote is never closed; expected \""
#define CSV_TOTAL "this is a row of totals; expected a table without it"

/* The first of comma, semicolon and tab that the row at `at` has outside quotes, or else ' '. */
char csv_separator(const char *at);

/* Where a table begins. Spreadsheets put a line "sep=;" above it, and people a title: lines with one cell, of which the
 * next row has several. `*separator` gets that of the table. */
const char *csv_skip_titles(const char *text, char *separator);

/* Reads the row at `*at`, and moves `*at` behind it. The separator ' ' stands for any white space, and '\n' for none.
 */
void csv_read_row(const char **at, char separator, struct csv_row *row);
/* The same for the next row that is neither empty nor a comment; false at the end. */
bool csv_next_row(const char **at, char separator, struct csv_row *row);
const char *csv_text(const struct csv_row *row, uint32_t column); /* "" beyond the row's end */
bool csv_is_total(const struct csv_row *row);                     /* as spreadsheets add one below a table */
void csv_row_free(struct csv_row *row);

/* For texts that are no tables: the next line, which gets a NUL in place. NULL at the end. */
char *csv_next_line(char **at);

/* ---- Tables whose first row names the columns ---- */

enum { CSV_MOST_NAMES = 16 };

/* After the first problem, no more rows are read. A column is the index of its name in `names`. */
struct csv_table {
    struct text_place place; /* of the current row, or of the problem */
    char problem[320];       /* "": none */
    /* The rest is for csv.c. */
    const char *next;
    char separator;
    const char *const *names;
    uint32_t name_count, positions[CSV_MOST_NAMES];
    struct csv_row row;
};

/* The header must have each of `names`, which end with NULL, once. It may have others, in any order. */
void csv_table_open(struct csv_table *table, const char *text, size_t length, const char *const *names);
bool csv_table_next(struct csv_table *table); /* false at the end, and after a problem */
const char *csv_table_text(const struct csv_table *table, uint32_t column);
/* These three return false with a problem at the cell. */
bool csv_table_fail(struct csv_table *table, uint32_t column, const char *expected);
bool csv_table_integer(struct csv_table *table, uint32_t column, int64_t *number);
bool csv_table_unsigned(struct csv_table *table, uint32_t column, uint64_t most, uint64_t *number);
/* Returns whether there was no problem. If `error` is not NULL, it gets "PATH:line:column: problem". */
bool csv_table_close(struct csv_table *table, const char *path, struct text *error);

#endif
