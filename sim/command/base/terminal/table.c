#include "sim/command/base/terminal/table.h"

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/command/base/terminal/terminal.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

void table_cell(struct table *table, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(NULL, 0, format, arguments);
    va_end(arguments);
    char *cell = memory_new((size_t)length + 1, 1);
    va_start(arguments, format);
    vsnprintf(cell, (size_t)length + 1, format, arguments);
    va_end(arguments);
    table->cells = memory_grow(table->cells, table->cell_count, sizeof *table->cells);
    table->cells[table->cell_count++] = cell;
}

void table_end_row(struct table *table) {
    table->row_ends = memory_grow(table->row_ends, table->row_count, sizeof *table->row_ends);
    table->row_ends[table->row_count++] = table->cell_count;
}

/* Terminal marks take no width. */
static int width_of(const char *text) {
    size_t width = 0;
    while (*text != '\0') {
        if (terminal_is_mark(text)) {
            text += TERMINAL_MARK_BYTES;
        } else {
            width += text_next_width(&text);
        }
    }
    return (int)width;
}

static char alignment(const struct table *table, size_t column) {
    const char *align = table->align != NULL ? table->align : "lr";
    size_t length = strlen(align);
    return align[column < length ? column : length - 1];
}

void table_print(struct table *table, int indent, FILE *to) {
    int widths[TABLE_MOST_COLUMNS] = {0};
    for (size_t row = 0, cell = 0; row < table->row_count; row++) {
        for (size_t column = 0; cell < table->row_ends[row]; cell++, column++) {
            int width = width_of(table->cells[cell]);
            size_t place = column < TABLE_MOST_COLUMNS ? column : TABLE_MOST_COLUMNS - 1;
            widths[place] = width > widths[place] ? width : widths[place];
        }
    }
    for (size_t row = 0, cell = 0; row < table->row_count; row++) {
        size_t end = table->row_ends[row];
        while (end > cell && table->cells[end - 1][0] == '\0') { /* so that no line ends with spaces */
            end--;
        }
        fprintf(to, "%*s", indent, "");
        for (size_t column = 0; cell < end; cell++, column++) {
            size_t place = column < TABLE_MOST_COLUMNS ? column : TABLE_MOST_COLUMNS - 1;
            int padding = widths[place] - width_of(table->cells[cell]);
            bool is_right = alignment(table, column) == 'r', is_last = cell + 1 == end;
            fprintf(to, "%*s%s%*s%s", is_right ? padding : 0, "", table->cells[cell], is_right || is_last ? 0 : padding,
                    "", is_last ? "" : "  ");
        }
        fprintf(to, "\n");
        cell = table->row_ends[row];
    }
    for (size_t i = 0; i < table->cell_count; i++) {
        free(table->cells[i]);
    }
    free(table->cells);
    free(table->row_ends);
    *table = (struct table){.align = table->align};
}
